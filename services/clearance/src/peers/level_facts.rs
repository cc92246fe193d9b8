//! Keeps cases moving in a rolling upgrade, while an older rules service refuses the facts about levels.
//!
//! None of its rule packs can ask for these facts, so its answer without them is the same.

use tongguan_api::destinations::v1::EvaluateRequest;
use tonic::Status;
use tonic_types::StatusExt as _;

use crate::domain::cases::sources::{ATTESTED_FACT, DOCUMENTED_FACT};

/// True if an older rules service refused a request because it does not know the facts `case.attested` and `case.documented`.
pub(super) fn are_source_level_facts_rejected(status: &Status) -> bool {
    status.get_details_bad_request().is_some_and(|details| {
        details
            .field_violations
            .iter()
            .any(|violation| violation.field.ends_with(ATTESTED_FACT))
    })
}

/// Returns the request without the facts `case.attested` and `case.documented`.
pub(super) fn without_source_level_facts(mut request: EvaluateRequest) -> EvaluateRequest {
    if let Some(facts) = &mut request.facts {
        facts.fields.remove(ATTESTED_FACT);
        facts.fields.remove(DOCUMENTED_FACT);
    }
    request
}
