//! The refusals of officers' calls.

use tongguan_api::common::v1::ErrorReason;
use tongguan_rpc::Failure;
use tonic::Code;

use crate::domain::supervision::OfficerActionError;
use crate::error::{Error, FeatureError};

/// Why an officer's call is refused.
#[derive(Debug, thiserror::Error)]
pub(crate) enum SupervisionError {
    /// There is no proposal to drop.
    #[error("no override of this case waits for a second person")]
    NoPendingOverride,
    /// The entry is unknown, or settled already.
    #[error(
        "the history of this car has no open entry with this entry_id: read it with GetCarHistory"
    )]
    NoOpenEntry,
    /// The entry is unknown, or not settled.
    #[error(
        "the history of this car has no settled entry with this entry_id: read it with GetCarHistory"
    )]
    NoSettledEntry,
    /// Only offices of authorities may subscribe to cases of others.
    #[error("only offices of authorities can subscribe; one abroad needs a country in its token")]
    NotAnAuthority,
    /// A second person must confirm the override.
    #[error("a second person must confirm; {first} proposed it")]
    SecondPersonRequired { first: String },
    /// The pending override has another outcome.
    #[error("the pending override has another outcome")]
    OverrideDiffers,
}

impl FeatureError for SupervisionError {}

impl Failure for SupervisionError {
    fn code(&self) -> Code {
        match self {
            Self::NoPendingOverride
            | Self::NoOpenEntry
            | Self::NoSettledEntry
            | Self::SecondPersonRequired { .. }
            | Self::OverrideDiffers => Code::FailedPrecondition,
            Self::NotAnAuthority => Code::PermissionDenied,
        }
    }

    fn reason(&self) -> ErrorReason {
        match self {
            Self::NoPendingOverride | Self::NoOpenEntry | Self::NoSettledEntry => {
                ErrorReason::IllegalTransition
            }
            Self::NotAnAuthority => ErrorReason::NotAnAuthority,
            Self::SecondPersonRequired { .. } => ErrorReason::SecondPersonRequired,
            Self::OverrideDiffers => ErrorReason::OverrideDiffers,
        }
    }
}

impl From<OfficerActionError> for Error {
    fn from(rejection: OfficerActionError) -> Self {
        match rejection {
            OfficerActionError::Illegal(illegal) => illegal.into(),
            OfficerActionError::Objection(objection) => objection.into(),
            OfficerActionError::Certificate(refusal) => refusal.into(),
            OfficerActionError::Reinstatement(error) => error.into(),
            OfficerActionError::Stale(stale) => stale.into(),
            OfficerActionError::SamePerson(first) => {
                SupervisionError::SecondPersonRequired { first }.into()
            }
            OfficerActionError::OverrideDiffers => SupervisionError::OverrideDiffers.into(),
        }
    }
}
