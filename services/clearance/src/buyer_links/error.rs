//! The refusals of buyers' links.

use tongguan_api::common::v1::ErrorReason;
use tongguan_rpc::Failure;
use tonic::Code;

use crate::error::FeatureError;

/// Why a buyer's link is refused.
#[derive(Debug, thiserror::Error)]
pub(crate) enum LinkError {
    /// The secret opens no link.
    #[error("the link is unknown, has expired, or was withdrawn")]
    Invalid,
}

impl FeatureError for LinkError {}

impl Failure for LinkError {
    fn code(&self) -> Code {
        Code::NotFound
    }

    fn reason(&self) -> ErrorReason {
        ErrorReason::BuyerLinkInvalid
    }
}
