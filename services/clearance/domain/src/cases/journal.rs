//! Journal of evidence gathering: its steps and their outcomes.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use crate::named_enum::named_enum;

named_enum! {
    /// Kind of a gathering step. The steps of one submission run in this order.
    StepKind {
        /// The vehicle was read.
        Registry "REGISTRY",
        /// The inspections were read.
        Inspection "INSPECTION",
        /// The maintenance history was looked up.
        Maintenance "MAINTENANCE",
        /// The documents were compared.
        Reconciliation "RECONCILIATION",
        /// The packs were evaluated.
        Rules "RULES",
    }
}

named_enum! {
    /// Outcome of a step.
    StepOutcome {
        /// The other service answered, and the answer is stored.
        Answered "ANSWERED",
        /// The other service has no data.
        NothingFound "NOTHING_FOUND",
        /// The other service did not answer.
        Unreachable "UNREACHABLE",
        /// The other service refused the request.
        Refused "REFUSED",
    }
}

/// A journaled step, without its output.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct JournalEntry {
    /// Number in the case, from 1.
    pub number: u32,
    /// Number of the submission, from 1.
    pub round: u32,
    /// Kind of step.
    pub kind: StepKind,
    /// Outcome.
    pub outcome: StepOutcome,
    /// SHA-256 of the input, hex.
    pub input_sha256: String,
    /// SHA-256 of the output, hex.
    pub output_sha256: String,
    /// The version of the evidence that the step used.
    pub pinned: String,
    /// When it was stored.
    pub at: OffsetDateTime,
}
