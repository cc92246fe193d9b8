//! The refusals of renewals.

use tongguan_api::common::v1::ErrorReason;
use tongguan_rpc::Failure;
use tonic::Code;

use crate::error::FeatureError;

/// Why a case cannot be renewed.
#[derive(Debug, thiserror::Error)]
pub(crate) enum SaleError {
    /// Only an expired case is renewed.
    #[error(
        "the case is {state}, and only an expired case can be renewed; with revoke_certificate, a certified or an invalidated one too"
    )]
    NotExpired { state: &'static str },
    /// The certificate has expired by a clock that has jumped, so its case has not ended yet.
    #[error(
        "the certificate's last day has passed, but the computer's clock has jumped ahead, so the case expires only after eight hours of running time: check the date; if it is right, wait, or set revoke_certificate for a car that has not left"
    )]
    ExpiryHeldByClock,
}

impl FeatureError for SaleError {}

impl Failure for SaleError {
    fn code(&self) -> Code {
        Code::FailedPrecondition
    }

    fn reason(&self) -> ErrorReason {
        ErrorReason::IllegalTransition
    }
}
