//! The refusals of certificates.

mod issuer;

use std::collections::BTreeSet;

use tongguan_api::common::v1::ErrorReason;
use tongguan_rpc::{Failure, Violation};
use tonic::Code;
use uuid::Uuid;

use crate::domain::certificates::approved::ApprovedStepError;
use crate::domain::certificates::certificate::CertificateRefusal;
use crate::error::{Error, FeatureError};
pub use issuer::IssuerError;

/// Why a call about a certificate is refused.
#[derive(Debug, thiserror::Error)]
pub(crate) enum CertificateError {
    /// The tenant has no such certificate.
    #[error("certificate {id} does not exist")]
    NotFound { id: Uuid },
    /// There is no such status list.
    #[error("status list {name:?} does not exist")]
    StatusListNotFound { name: String },
    /// The log has no such tile yet.
    #[error("the log has no such tile")]
    TileNotFound,
    /// There is no exit to correct.
    #[error("this case has no recorded exit")]
    NoRecordedExit,
    /// There is no arrival to take back.
    #[error("this certificate has no recorded arrival")]
    NoRecordedArrival,
    /// A step of an export declaration is refused for all its cars.
    #[error("the declaration is refused, and no car was changed: {}", join_codes(.faults))]
    DeclarationRefused { faults: Vec<Violation> },
    /// The certificate does not allow the step.
    #[error(transparent)]
    Refused(CertificateRefusal),
    /// Customs must consume the certificate before an exit or an arrival is recorded.
    #[error(
        "no export is recorded under the certificate. In China, consume it before you record the exit; on arrival, stop the car"
    )]
    NotUsed,
    /// A used car that cleared export may not return.
    #[error("a used car that cleared export cannot be returned (不得退运)")]
    ReturnRefused,
    /// The certificate was presented in another country than its destination.
    #[error(
        "the certificate is genuine, but for {destination}: only customs there records its arrival; the issuer was told"
    )]
    OtherDestination { destination: String },
    /// The car was reported stolen after its export.
    #[error(
        "the car was reported stolen in China after its export: hold it, and report the result with ReportImport"
    )]
    ReportedStolen,
}

impl FeatureError for CertificateError {}

impl Failure for CertificateError {
    fn code(&self) -> Code {
        match self {
            Self::NotFound { .. } | Self::StatusListNotFound { .. } | Self::TileNotFound => {
                Code::NotFound
            }
            Self::NoRecordedExit
            | Self::NoRecordedArrival
            | Self::DeclarationRefused { .. }
            | Self::Refused(_)
            | Self::NotUsed
            | Self::ReturnRefused
            | Self::OtherDestination { .. }
            | Self::ReportedStolen => Code::FailedPrecondition,
        }
    }

    fn reason(&self) -> ErrorReason {
        match self {
            Self::NotFound { .. } | Self::StatusListNotFound { .. } | Self::TileNotFound => {
                ErrorReason::NotFound
            }
            Self::NoRecordedExit | Self::NoRecordedArrival => ErrorReason::IllegalTransition,
            Self::DeclarationRefused { .. } => ErrorReason::DeclarationRefused,
            Self::Refused(refusal) => error_reason_of_refusal(refusal),
            Self::NotUsed => ErrorReason::CertificateNotUsed,
            Self::ReturnRefused => ErrorReason::ReturnRefused,
            Self::OtherDestination { .. } => ErrorReason::OtherDestination,
            Self::ReportedStolen => ErrorReason::ReportedStolen,
        }
    }

    fn violations(&self) -> Vec<Violation> {
        match self {
            Self::DeclarationRefused { faults } => faults.clone(),
            _ => Vec::new(),
        }
    }

    fn metadata(&self) -> Vec<(&'static str, String)> {
        match self {
            Self::Refused(CertificateRefusal::NotLive { state }) => {
                vec![("state", (*state).to_owned())]
            }
            Self::Refused(CertificateRefusal::ExitAfterLastDay { last_day }) => {
                vec![
                    ("state", "EXPIRED".to_owned()),
                    ("last_day", last_day.to_string()),
                ]
            }
            Self::Refused(CertificateRefusal::ExpiredUnderObjection { why }) => {
                vec![("state", "EXPIRED".to_owned()), ("why", why.clone())]
            }
            Self::Refused(CertificateRefusal::OtherCar { fields }) => {
                vec![("fields", fields.clone())]
            }
            _ => Vec::new(),
        }
    }
}

fn error_reason_of_refusal(refusal: &CertificateRefusal) -> ErrorReason {
    match refusal {
        CertificateRefusal::Reserved { .. } => ErrorReason::CertificateReserved,
        CertificateRefusal::Used
        | CertificateRefusal::RevokedOnlyAfterUse
        | CertificateRefusal::Presented
        | CertificateRefusal::Arrived
        | CertificateRefusal::ArrivalTakenBack => ErrorReason::CertificateUsed,
        CertificateRefusal::NotLive { .. }
        | CertificateRefusal::ExitAfterLastDay { .. }
        | CertificateRefusal::ExpiredUnderObjection { .. } => ErrorReason::CertificateNotLive,
        CertificateRefusal::RecordedByAuthority | CertificateRefusal::ArrivedAtOtherOffice => {
            ErrorReason::RecordedByAuthority
        }
        CertificateRefusal::NotHeld => ErrorReason::ReservationNotHeld,
        CertificateRefusal::NotUsed => ErrorReason::CertificateNotUsed,
        CertificateRefusal::OtherCar { .. } => ErrorReason::OtherCar,
    }
}

/// Each code once, because twenty cars often have the same fault.
fn join_codes(faults: &[Violation]) -> String {
    let codes: BTreeSet<&str> = faults.iter().map(|fault| fault.reason.as_str()).collect();
    Vec::from_iter(codes).join(", ")
}

impl From<CertificateRefusal> for Error {
    fn from(error: CertificateRefusal) -> Self {
        CertificateError::Refused(error).into()
    }
}

impl From<ApprovedStepError> for Error {
    fn from(error: ApprovedStepError) -> Self {
        match error {
            ApprovedStepError::Certificate(refusal) => refusal.into(),
            ApprovedStepError::Illegal(illegal) => illegal.into(),
            ApprovedStepError::Stale(stale) => stale.into(),
        }
    }
}
