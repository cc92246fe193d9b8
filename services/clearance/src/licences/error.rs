//! The refusals of licence batches.

use tongguan_api::common::v1::ErrorReason;
use tongguan_rpc::{Failure, Violation, violation};
use tongguan_vocabulary::FieldFault;
use tonic::Code;
use uuid::Uuid;

use crate::error::FeatureError;

/// Why a call about a licence batch is refused.
#[derive(Debug, thiserror::Error)]
pub(crate) enum LicenceError {
    /// The tenant has no such batch.
    #[error("licence batch {id} does not exist")]
    BatchNotFound { id: Uuid },
    /// The state of the batch does not allow the step.
    #[error("a batch in state {state} does not allow {step}")]
    BatchIllegal {
        state: &'static str,
        step: &'static str,
        legal: Vec<String>,
    },
    /// The change breaks a rule of licence batches.
    #[error("this breaks a rule of licence batches: {}", join_faults(.problems))]
    BatchRule { problems: Vec<FieldFault> },
    /// The licence or the declaration does not match the batch or the case.
    #[error("the licence or declaration does not match: {}", join_faults(.problems))]
    LicenceRule { problems: Vec<FieldFault> },
}

impl FeatureError for LicenceError {}

impl Failure for LicenceError {
    fn code(&self) -> Code {
        match self {
            Self::BatchNotFound { .. } => Code::NotFound,
            Self::BatchIllegal { .. } | Self::BatchRule { .. } | Self::LicenceRule { .. } => {
                Code::FailedPrecondition
            }
        }
    }

    fn reason(&self) -> ErrorReason {
        match self {
            Self::BatchNotFound { .. } => ErrorReason::NotFound,
            Self::BatchIllegal { .. } => ErrorReason::IllegalTransition,
            Self::BatchRule { .. } => ErrorReason::BatchRule,
            Self::LicenceRule { .. } => ErrorReason::LicenceRule,
        }
    }

    fn violations(&self) -> Vec<Violation> {
        let (field, faults) = match self {
            Self::BatchRule { problems } => ("case_ids", problems),
            Self::LicenceRule { problems } => ("licence", problems),
            _ => return Vec::new(),
        };
        faults
            .iter()
            .map(|fault| violation(field, fault.clone()))
            .collect()
    }

    fn legal_transitions(&self) -> Vec<String> {
        match self {
            Self::BatchIllegal { legal, .. } => legal.clone(),
            _ => Vec::new(),
        }
    }
}

impl LicenceError {
    pub(crate) fn number_taken() -> Self {
        Self::LicenceRule {
            problems: vec![FieldFault::number_taken(
                "the licence number is recorded for another batch; if that was a mistake, take it back there with TakeBackLicence",
            )],
        }
    }
}

fn join_faults(faults: &[FieldFault]) -> String {
    let descriptions: Vec<String> = faults.iter().map(ToString::to_string).collect();
    descriptions.join("; ")
}
