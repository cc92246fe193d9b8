//! The refusals of companies, contracts and cars.

use tongguan_api::common::v1::ErrorReason;
use tongguan_rpc::Failure;
use tongguan_vocabulary::Vin;
use tonic::Code;

use crate::error::FeatureError;

/// Why a call about a company, a contract or a car is refused.
#[derive(Debug, thiserror::Error)]
pub(crate) enum TradeError {
    /// The tenant has no such company, contract, inspection body or buyer's link.
    #[error("this {kind} does not exist")]
    RecordNotFound { kind: &'static str },
    /// The caller's company is not stored.
    #[error(
        "the organisation in the caller's token has no company here: store it with SaveCompany"
    )]
    CompanyMissing,
    /// The exporter has another contract with this number.
    #[error("there is already a contract with the number {number:?}")]
    ContractNumberTaken { number: String },
    /// The registry has no such vehicle, or another exporter holds it.
    #[error("VIN {} is not registered for this exporter: register it first", .vin.as_str())]
    VehicleNotRegistered { vin: Vin },
}

impl FeatureError for TradeError {}

impl Failure for TradeError {
    fn code(&self) -> Code {
        match self {
            Self::RecordNotFound { .. } => Code::NotFound,
            Self::CompanyMissing | Self::VehicleNotRegistered { .. } => Code::FailedPrecondition,
            Self::ContractNumberTaken { .. } => Code::AlreadyExists,
        }
    }

    fn reason(&self) -> ErrorReason {
        match self {
            Self::RecordNotFound { .. } => ErrorReason::NotFound,
            Self::CompanyMissing => ErrorReason::CompanyMissing,
            Self::ContractNumberTaken { .. } => ErrorReason::ContractNumberTaken,
            Self::VehicleNotRegistered { .. } => ErrorReason::VehicleNotRegistered,
        }
    }
}
