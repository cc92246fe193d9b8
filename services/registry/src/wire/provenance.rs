//! Encodes who wrote, corrected or visited a vehicle.

use std::collections::BTreeMap;

use tongguan_api::registry::v1 as pb;
use tongguan_rpc::wire;
use tongguan_storage::outbox;
use tongguan_vocabulary::evidence::Author;

use crate::domain::FieldCorrection;
use crate::service::OfficerAccessPage;
use crate::store::list_accessed_vins;

pub(super) fn encode_author(author: Author) -> i32 {
    let author = match author {
        Author::Unknown => pb::Author::Unspecified,
        Author::Exporter => pb::Author::Exporter,
        Author::Authority => pb::Author::Authority,
        Author::OutsideRegister => pb::Author::OutsideRegister,
    };
    author.into()
}

pub(super) fn encode_authors(authors: BTreeMap<String, Author>) -> Vec<pb::ValueAuthor> {
    authors
        .into_iter()
        .map(|(field, author)| pb::ValueAuthor {
            field,
            author: encode_author(author),
        })
        .collect()
}

impl From<FieldCorrection> for pb::Correction {
    fn from(correction: FieldCorrection) -> Self {
        Self {
            field: correction.field,
            before: correction.before,
            after: correction.after,
            author: encode_author(correction.author),
            actor: correction.actor,
            document: correction.document,
            time: Some(wire::timestamp(correction.at)),
            version: correction.version.unsigned_abs(),
        }
    }
}

impl From<OfficerAccessPage> for pb::ListVehicleVisitsResponse {
    fn from(page: OfficerAccessPage) -> Self {
        Self {
            visits: page.visits.into_iter().map(encode_officer_access).collect(),
            next_after: page.next_after,
            latest_number: page.latest_number,
        }
    }
}

fn encode_officer_access(access: outbox::StoredEvent) -> pb::VehicleVisit {
    let text = |name: &str| access.payload[name].as_str().unwrap_or_default().to_owned();
    pb::VehicleVisit {
        tenant_wide: list_accessed_vins(&access).is_empty(),
        number: access.seq.unsigned_abs(),
        office: text("office"),
        actor: text("actor"),
        write: access.payload["write"] == true,
        method: access.kind,
        vin: access.aggregate,
        time: Some(wire::timestamp(access.at)),
    }
}
