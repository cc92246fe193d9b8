//! Encodes events: changes of inspections and bodies, and visits of officers.

use crate::store::list_accessed_inspections;
use tongguan_api::inspection::v1 as pb;
use tongguan_rpc::wire;
use tongguan_storage::outbox::StoredEvent;
use tongguan_vocabulary::StreamCursor;

/// A text in the details of an event; empty if the event does not have it.
fn payload_field_as_text(event: &StoredEvent, name: &str) -> String {
    event.payload[name].as_str().unwrap_or_default().to_owned()
}

pub(crate) fn encode_event(event: StoredEvent, cursor: StreamCursor) -> pb::InspectionEvent {
    pb::InspectionEvent {
        vin: payload_field_as_text(&event, "vin"),
        kind: event.kind,
        subject: event.aggregate,
        record_time: Some(wire::timestamp(event.at)),
        resume_token: cursor.token,
        event_id: cursor.event_id,
    }
}

/// Encodes a page of accesses; `after` is the number in the request.
pub(crate) fn encode_officer_accesses(
    accesses: Vec<StoredEvent>,
    next_after: u64,
    latest_number: u64,
) -> pb::ListInspectionVisitsResponse {
    let accesses = accesses.into_iter().map(|access| pb::InspectionVisit {
        tenant_wide: list_accessed_inspections(&access).is_empty(),
        number: access.seq.unsigned_abs(),
        office: payload_field_as_text(&access, "office"),
        actor: payload_field_as_text(&access, "actor"),
        method: access.kind,
        inspection: access.aggregate,
        time: Some(wire::timestamp(access.at)),
    });
    pb::ListInspectionVisitsResponse {
        visits: accesses.collect(),
        latest_number,
        next_after,
    }
}
