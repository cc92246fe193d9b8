//! Converts owners and vault accesses from and to protobuf.

use time::OffsetDateTime;
use tongguan_api::registry::v1 as pb;
use tongguan_rpc::{Invalid, Violations, wire};
use tongguan_vocabulary::{FieldFault, Vin};
use uuid::Uuid;

use crate::domain::Owner;
use crate::service::{ErasureRequest, OwnerAccessResult};
use crate::store::AccessRecord;

const MAX_NAME_CHARS: usize = 120;
const MAX_DOCUMENT_TYPE_CHARS: usize = 40;
const MAX_DOCUMENT_NUMBER_CHARS: usize = 60;
const MAX_PHONE_CHARS: usize = 40;
const MAX_ADDRESS_CHARS: usize = 300;
const MAX_REQUEST_ID_CHARS: usize = 64;

/// Decodes an optional owner. An empty message counts as absent.
pub(super) fn decode_owner(violations: &mut Violations, owner: Option<pb::Owner>) -> Option<Owner> {
    let owner = owner.filter(|owner| *owner != pb::Owner::default())?;
    let is_document_complete = owner.document_number.is_empty() == owner.document_type.is_empty();
    violations.check(is_document_complete, "owner.document_type", || {
        FieldFault::required_with(
            "document_number",
            "must be given together with document_number",
        )
    });

    Some(Owner {
        name: violations.text("owner.name", &owner.name, MAX_NAME_CHARS),
        document_type: violations.optional_text(
            "owner.document_type",
            &owner.document_type,
            MAX_DOCUMENT_TYPE_CHARS,
        ),
        document_number: violations.optional_text(
            "owner.document_number",
            &owner.document_number,
            MAX_DOCUMENT_NUMBER_CHARS,
        ),
        phone: violations.optional_text("owner.phone", &owner.phone, MAX_PHONE_CHARS),
        address: violations.optional_text("owner.address", &owner.address, MAX_ADDRESS_CHARS),
    })
}

/// Checks the text with which a caller justifies reading or erasing personal data.
fn decode_access_justification(violations: &mut Violations, field: &str, text: &str) -> String {
    const MIN_CHARS: usize = 3;
    const MAX_CHARS: usize = 200;

    let text = violations.text(field, text, MAX_CHARS);
    violations.check(text.chars().count() >= MIN_CHARS, field, || {
        FieldFault::too_short(
            MIN_CHARS,
            format!("must have at least {MIN_CHARS} characters"),
        )
    });
    text
}

pub(crate) fn decode_read_owner_request(
    request: &pb::ReadOwnerRequest,
) -> Result<(Vin, String), Invalid> {
    let mut violations = Violations::default();
    let vin = violations.parse("vin", &request.vin);
    let purpose = decode_access_justification(&mut violations, "purpose", &request.purpose);
    Ok((violations.finish_with(vin)?, purpose))
}

pub(crate) fn decode_erasure(request: &pb::ErasePersonRequest) -> Result<ErasureRequest, Invalid> {
    let mut violations = Violations::default();
    let request_id =
        violations.optional_text("request_id", &request.request_id, MAX_REQUEST_ID_CHARS);
    let person = violations.parse("person", &request.person);
    let reason = decode_access_justification(&mut violations, "reason", &request.reason);

    let person = violations.finish_with(person)?;
    Ok(ErasureRequest {
        request_id,
        person,
        reason,
    })
}

pub(crate) fn decode_owner_reads_filter(
    request: &pb::ListOwnerReadsRequest,
) -> Result<Option<Uuid>, Invalid> {
    let mut violations = Violations::default();
    let person = violations.optional_parse("person", &request.person);
    violations.check(request.page_size >= 0, "page_size", || {
        FieldFault::negative("is negative")
    });
    violations.finish()?;
    Ok(person)
}

pub(crate) fn encode_erasure_response(at: OffsetDateTime) -> pb::ErasePersonResponse {
    pb::ErasePersonResponse {
        erase_time: Some(wire::timestamp(at)),
    }
}

impl From<Owner> for pb::Owner {
    fn from(owner: Owner) -> Self {
        Self {
            name: owner.name,
            document_type: owner.document_type,
            document_number: owner.document_number,
            phone: owner.phone,
            address: owner.address,
        }
    }
}

impl From<OwnerAccessResult> for pb::ReadOwnerResponse {
    fn from(read: OwnerAccessResult) -> Self {
        let (owner, erased) = match read.owner {
            Ok(owner) => (Some(owner.into()), None),
            Err(erased) => (None, Some(wire::timestamp(erased))),
        };
        Self {
            person: read.person.to_string(),
            owner,
            erase_time: erased,
            read: read.access_id.to_string(),
        }
    }
}

pub(crate) fn encode_vault_access(access: AccessRecord) -> pb::OwnerRead {
    pb::OwnerRead {
        id: access.id.to_string(),
        person: access.person.to_string(),
        vin: access.about,
        action: access.action,
        actor: access.actor,
        purpose: access.purpose,
        read_time: Some(wire::timestamp(access.looked_at.0)),
    }
}
