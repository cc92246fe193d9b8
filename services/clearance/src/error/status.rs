//! The gRPC code, reason and details of each error.

use tongguan_api::common::v1::ErrorReason;
use tongguan_certificate as certificate;
use tongguan_rpc::{Failure, Violation, storage_error_code, violation};
use tongguan_vocabulary::FieldFault;
use tonic::{Code, Status};

use super::Error;
use crate::domain::cases::case::PermissionObstacle;
use crate::domain::certificates::certificate::CertificateRefusal;

impl Error {
    /// The gRPC code, and the reason in the public catalogue.
    fn code_and_reason(&self) -> (Code, ErrorReason) {
        match self {
            Self::CaseNotFound { .. }
            | Self::BatchNotFound { .. }
            | Self::CertificateNotFound { .. }
            | Self::StandingNotFound { .. }
            | Self::DocumentNotFound { .. }
            | Self::FileNotFound { .. }
            | Self::PrintNotFound { .. }
            | Self::PrintNotScanned { .. }
            | Self::StatusListNotFound { .. }
            | Self::TradeRecordNotFound { .. }
            | Self::TileNotFound => (Code::NotFound, ErrorReason::NotFound),
            Self::BuyerLinkInvalid => (Code::NotFound, ErrorReason::BuyerLinkInvalid),
            Self::CompanyMissing => (Code::FailedPrecondition, ErrorReason::CompanyMissing),
            Self::ContractNumberTaken { .. } => {
                (Code::AlreadyExists, ErrorReason::ContractNumberTaken)
            }
            Self::VehicleNotRegistered { .. } => {
                (Code::FailedPrecondition, ErrorReason::VehicleNotRegistered)
            }
            Self::FileRefused(_) => (Code::InvalidArgument, ErrorReason::EvidenceRefused),
            Self::FileNotAccepted(_) => (Code::FailedPrecondition, ErrorReason::EvidenceRefused),
            Self::PaperIncomplete { .. } => {
                (Code::FailedPrecondition, ErrorReason::PaperIncomplete)
            }
            Self::PaperNotOffered { .. } => {
                (Code::FailedPrecondition, ErrorReason::PaperNotOffered)
            }
            Self::PaperOutdated { .. } => (Code::FailedPrecondition, ErrorReason::PaperOutdated),
            Self::UploadsBusy => (Code::ResourceExhausted, ErrorReason::QuotaExceeded),
            Self::Bucket(_) => (Code::Unavailable, ErrorReason::StorageUnavailable),
            Self::CaseOpen { .. } => (Code::AlreadyExists, ErrorReason::CaseOpen),
            Self::VehicleExported { .. } => (Code::AlreadyExists, ErrorReason::VehicleExported),
            Self::NotExporterOfRecord { .. } | Self::FileClosed => {
                (Code::PermissionDenied, ErrorReason::NotExporterOfRecord)
            }
            Self::MandateMissing { .. } => (Code::PermissionDenied, ErrorReason::MandateMissing),
            Self::NotAnAuthority => (Code::PermissionDenied, ErrorReason::NotAnAuthority),
            Self::PersonRequired => (Code::PermissionDenied, ErrorReason::SecondPersonRequired),
            Self::ChangedMeanwhile { .. } | Self::WriteConflict { .. } | Self::Stale(_) => {
                (Code::Aborted, ErrorReason::EtagMismatch)
            }
            Self::Illegal(_)
            | Self::NoPendingOverride
            | Self::NoOpenEntry
            | Self::NoSettledEntry
            | Self::NoRecordedExit
            | Self::NoRecordedArrival
            | Self::NotExpired { .. }
            | Self::ExpiryHeldByClock
            | Self::BatchIllegal { .. }
            | Self::Objection(PermissionObstacle::EvidenceChanged { .. }) => {
                (Code::FailedPrecondition, ErrorReason::IllegalTransition)
            }
            Self::BatchRule { .. } => (Code::FailedPrecondition, ErrorReason::BatchRule),
            Self::LicenceRule { .. } => (Code::FailedPrecondition, ErrorReason::LicenceRule),
            Self::DeclarationRefused { .. } => {
                (Code::FailedPrecondition, ErrorReason::DeclarationRefused)
            }
            Self::Certificate(refusal) => {
                (Code::FailedPrecondition, error_reason_of_refusal(refusal))
            }
            Self::CertificateNotUsed => (Code::FailedPrecondition, ErrorReason::CertificateNotUsed),
            Self::OtherDestination { .. } => {
                (Code::FailedPrecondition, ErrorReason::OtherDestination)
            }
            Self::ReportedStolen => (Code::FailedPrecondition, ErrorReason::ReportedStolen),
            Self::ReturnRefused => (Code::FailedPrecondition, ErrorReason::ReturnRefused),
            Self::Objection(
                PermissionObstacle::StoppedByAuthority
                | PermissionObstacle::RefusalProposedByAuthority
                | PermissionObstacle::BarredByAuthority
                | PermissionObstacle::NamedByLicence { .. }
                | PermissionObstacle::AmendmentFavoursExporter { .. }
                | PermissionObstacle::AuthorityRequired { .. },
            ) => (Code::FailedPrecondition, ErrorReason::AuthorityRequired),
            Self::Objection(PermissionObstacle::NewDocumentRequired { .. }) => {
                (Code::FailedPrecondition, ErrorReason::NewDocumentRequired)
            }
            Self::Objection(
                PermissionObstacle::RuleProhibits
                | PermissionObstacle::CertifiedCarBanned { .. }
                | PermissionObstacle::RequirementNotMet { .. }
                | PermissionObstacle::LegalBan,
            ) => (Code::FailedPrecondition, ErrorReason::RuleProhibits),
            Self::SecondPersonRequired { .. }
            | Self::Objection(
                PermissionObstacle::TwoOfficersRequired { .. }
                | PermissionObstacle::SecondRecordingRequired { .. }
                | PermissionObstacle::OfficerIsAuthor { .. },
            ) => (Code::FailedPrecondition, ErrorReason::SecondPersonRequired),
            Self::OverrideDiffers => (Code::FailedPrecondition, ErrorReason::OverrideDiffers),
            Self::RestoredCopy | Self::HeldAfterLoss => {
                (Code::FailedPrecondition, ErrorReason::RestoredCopy)
            }
            Self::Barred { .. } => (Code::FailedPrecondition, ErrorReason::LogBarred),
            Self::Invalid(_) => (Code::InvalidArgument, ErrorReason::InvalidFields),
            Self::Page(_) => (Code::InvalidArgument, ErrorReason::PageTokenInvalid),
            Self::Peer(error) => (error.code(), error.reason()),
            Self::Storage(error) => storage_error_code(error.failure_kind()),
            Self::Issuer(certificate::Error::SignerUnavailable(_)) => {
                (Code::Unavailable, ErrorReason::Internal)
            }
            Self::SignerBusy { .. } => (Code::Unavailable, ErrorReason::Overloaded),
            Self::NotCosigned => (Code::Unavailable, ErrorReason::PeerUnavailable),
            Self::Issuer(_)
            | Self::Key { .. }
            | Self::KeysMissing { .. }
            | Self::ListSize { .. }
            | Self::RootChanged
            | Self::VerificationPage { .. }
            | Self::StatusListAddress { .. }
            | Self::IssuerName(_)
            | Self::Manufacturers { .. }
            | Self::Papers(_)
            | Self::PapersFolder(_)
            | Self::LogDamaged
            | Self::WitnessDisagrees { .. } => (Code::Internal, ErrorReason::Internal),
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

impl Failure for Error {
    fn code(&self) -> Code {
        self.code_and_reason().0
    }

    fn reason(&self) -> ErrorReason {
        self.code_and_reason().1
    }

    fn violations(&self) -> Vec<Violation> {
        let of_faults = |field: &str, faults: &[FieldFault]| {
            faults
                .iter()
                .map(|fault| violation(field, fault.clone()))
                .collect()
        };
        let of_conditions = |field: &str, problems: &[String]| {
            problems
                .iter()
                .map(|problem| violation(field, FieldFault::unmet_condition(problem)))
                .collect()
        };

        match self {
            Self::Invalid(invalid) => invalid.violations(),
            Self::PaperIncomplete { missing: faults } | Self::DeclarationRefused { faults } => {
                faults.clone()
            }
            Self::BatchRule { problems } => of_faults("case_ids", problems),
            Self::LicenceRule { problems } => of_faults("licence", problems),
            Self::PaperNotOffered { problems } => of_conditions("case_ids", problems),
            Self::PaperOutdated { problems } => of_conditions("print_number", problems),
            Self::MandateMissing { problems } => of_conditions("mandate", problems),
            _ => Vec::new(),
        }
    }

    fn retry_after(&self) -> Option<std::time::Duration> {
        match self {
            Self::SignerBusy { .. } | Self::UploadsBusy => Some(std::time::Duration::from_secs(1)),
            Self::Peer(error) => error.retry_after(),
            _ => None,
        }
    }

    fn legal_transitions(&self) -> Vec<String> {
        match self {
            Self::Illegal(illegal) => illegal.describe_allowed_transitions(),
            Self::BatchIllegal { legal, .. } => legal.clone(),
            Self::Objection(PermissionObstacle::EvidenceChanged { .. }) => {
                vec!["SUBMIT → SUBMITTED (BatchSubmitCars)".to_owned()]
            }
            _ => Vec::new(),
        }
    }

    fn metadata(&self) -> Vec<(&'static str, String)> {
        match self {
            Self::Illegal(illegal) => {
                let mut metadata = vec![
                    ("state", illegal.state.to_string()),
                    ("event", illegal.event.to_string()),
                ];
                metadata.extend(
                    illegal
                        .next_call()
                        .map(|call| ("next_call", call.to_owned())),
                );
                metadata
            }
            Self::FileRefused(refusal) => refusal.metadata(),
            Self::FileNotAccepted(reason) => vec![
                ("why", reason.clone()),
                ("file_fault", "NO_STORAGE".to_owned()),
            ],
            Self::Certificate(CertificateRefusal::NotLive { state }) => {
                vec![("state", (*state).to_owned())]
            }
            Self::Certificate(CertificateRefusal::ExitAfterLastDay { last_day }) => {
                vec![
                    ("state", "EXPIRED".to_owned()),
                    ("last_day", last_day.to_string()),
                ]
            }
            Self::Certificate(CertificateRefusal::ExpiredUnderObjection { why }) => {
                vec![("state", "EXPIRED".to_owned()), ("why", why.clone())]
            }
            Self::Certificate(CertificateRefusal::OtherCar { fields }) => {
                vec![("fields", fields.clone())]
            }
            Self::Peer(error) => error.metadata(),
            _ => Vec::new(),
        }
    }
}

impl From<Error> for Status {
    fn from(error: Error) -> Self {
        tongguan_rpc::status(&error)
    }
}
