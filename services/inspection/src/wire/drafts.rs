//! Drafts: the report is stored as sent, and decoded when it is submitted.

use tongguan_api::inspection::v1 as pb;
use tongguan_rpc::{Invalid, Violation, Violations, wire};
use tongguan_storage as storage;
use tongguan_vocabulary::FieldFault;
use uuid::Uuid;

use crate::error::Error;
use crate::service::SubmitRequest;
use crate::store::{DraftRow, NewDraft, draft_idempotency_key};

/// Most bytes of a report in a draft.
const MAX_DRAFT_BYTES: usize = 512 * 1024;

/// Decodes a draft to store.
pub(crate) fn decode_draft(message: pb::SaveInspectionDraftRequest) -> Result<NewDraft, Invalid> {
    let mut violations = Violations::default();
    let Some(draft) = violations.required("draft", message.draft) else {
        return violations.finish_with(None);
    };

    let id: Option<Uuid> = violations.parse("draft.id", &draft.id);
    let revision = i64::try_from(draft.revision).unwrap_or_default();
    violations.check(revision > 0, "draft.revision", || {
        FieldFault::required("is required: start at 1 and increase it with each change")
    });

    let report = violations.required("draft.report", draft.report);
    let body = report.as_ref().map_or("", |report| &report.body);
    let body: Option<Uuid> = violations.parse("draft.report.body", body);

    let json = serde_json::to_string(&report).unwrap_or_default();
    // Unknown enum values cannot be written as JSON, and times after the year 9999 cannot be read again.
    let readable = serde_json::from_str::<Option<pb::InspectionReport>>(&json).is_ok();
    violations.check(readable, "draft.report", || {
        FieldFault::malformed("has an unknown enum value, or a time outside the years 0 to 9999")
    });
    violations.check(json.len() <= MAX_DRAFT_BYTES, "draft.report", || {
        FieldFault::too_many_bytes(
            MAX_DRAFT_BYTES,
            format!("has more than {MAX_DRAFT_BYTES} bytes as JSON"),
        )
    });

    let (id, body) = violations.finish_with(id.zip(body))?;
    Ok(NewDraft {
        id,
        body,
        revision,
        report: json,
    })
}

/// Parses the report of a stored draft; `None` once the draft is submitted, because its text is then deleted.
fn parse_stored_report(draft: &DraftRow) -> storage::Result<Option<pb::InspectionReport>> {
    if draft.report.is_empty() {
        return Ok(None);
    }
    serde_json::from_str(&draft.report)
        .map(Some)
        .map_err(|error| storage::Error::corrupt("inspection_drafts.report", error))
}

/// Turns a draft into a submission, whose idempotency key is the same however often it is sent.
pub(crate) fn draft_to_submission(
    draft: &DraftRow,
    signature: String,
    validate_only: bool,
) -> Result<SubmitRequest, Error> {
    let request = pb::SubmitInspectionRequest {
        request_id: draft_idempotency_key(draft.id),
        report: parse_stored_report(draft)?,
        validate_only,
        signature,
    };
    let (submitted, _) = super::decode_submission(request)?;
    Ok(submitted)
}

/// Encodes a stored draft, without its report if that is damaged.
pub(crate) fn encode_draft(draft: &DraftRow, missing: Vec<Violation>) -> pb::InspectionDraft {
    pb::InspectionDraft {
        id: draft.id.to_string(),
        revision: draft.revision.unsigned_abs(),
        report: parse_stored_report(draft).unwrap_or_default(),
        missing,
        inspection: super::responses::encode_optional_id(draft.inspection_id),
        update_time: Some(wire::timestamp(draft.updated_at.0)),
    }
}
