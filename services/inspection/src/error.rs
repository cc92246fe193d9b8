//! Errors of the inspection intake and their gRPC codes.

use tongguan_api::common::v1::ErrorReason;
use tongguan_files::media::FileRefusal;
use tongguan_rpc::{
    Failure, Invalid, PageTokenError, PeerError, Violation, storage_error_code, violation,
};
use tongguan_storage as storage;
use tongguan_vocabulary::FieldFault;
use tonic::{Code, Status};
use uuid::Uuid;

/// A field in which the inspected vehicle differs from the registered one. It has no values, because the body may not read the
/// registered one.
#[derive(Debug)]
pub struct UnconfirmedDifference {
    /// The field of the report's vehicle.
    pub field: String,
    /// The checklist item that the body marks as not met if the car is at fault.
    pub identity_item: &'static str,
}

/// Error of the inspection intake.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// The tenant has no inspection body with this id.
    #[error("inspection body {0} is not known")]
    BodyNotFound(Uuid),
    /// The tenant has no inspection with this id.
    #[error("inspection {0} is not known")]
    InspectionNotFound(Uuid),
    /// There is no catalogue with this standard and version.
    #[error("there is no catalogue of {standard} in version {version:?}; there are {known}")]
    CatalogueNotFound {
        /// The requested standard.
        standard: String,
        /// The requested version.
        version: String,
        /// Standards and versions that exist.
        known: String,
    },
    /// The organisation is already registered as an inspection body.
    #[error("organisation {0} is registered as an inspection body already")]
    BodyTaken(String),
    /// The body already has a report with this number.
    #[error(
        "this body has report {0:?} already; a corrected or resubmitted report needs a number of its own"
    )]
    ReportTaken(String),
    /// The body changed since it was read.
    #[error("the inspection body changed: its etag is {current}, not {requested:?}; read it again")]
    EtagMismatch {
        /// The etag in the request.
        requested: String,
        /// The current etag.
        current: String,
    },
    /// The body changed several times while its report was judged.
    #[error("the body's accreditation changed while the report was judged")]
    BodyChanged,
    /// Other inspections of the vehicle were stored or changed several times while a retest was judged.
    #[error(
        "other inspections of the vehicle changed while the report was judged: send the report again"
    )]
    EarlierChanged,
    /// The body was not accredited for this on the test date, or is suspended.
    #[error("the body may not report this test: {0}")]
    NotAccredited(String),
    /// The caller belongs to another organisation.
    #[error("the caller belongs to another organisation than this inspection body")]
    NotTheBody,
    /// A company's officer would act on the cars of other companies.
    #[error(
        "your token names one company, and this concerns others: ask an officer of the whole tenant or of an authority"
    )]
    OfficerOfOneCompany,
    /// The request needs an officer of an authority.
    #[error(
        "only an officer of an authority admits a body, and not in a sandbox; leave out tenant and admitted_by to register your own"
    )]
    NotAnAuthority,
    /// Somebody other than an authority would dismiss findings.
    #[error(
        "only an officer of an authority dismisses findings: ask one, or ask the body to supersede or withdraw its report with a reason"
    )]
    FindingsNeedAuthority,
    /// The caller would change what an authority did.
    #[error("an authority {0}, and only an authority changes that: ask the authority")]
    RecordedByAuthority(&'static str),
    /// Mandatory items are missing.
    #[error(
        "the report is incomplete: {} item(s) that Tongguan's catalogue asks for are missing; measured values may be left out \
         if the finding of safety.periodic_inspection is conforming",
        .0.len()
    )]
    Incomplete(Vec<Violation>),
    /// The body's verdict contradicts the computed one.
    #[error("the report claims the verdict {claimed}, but the computed verdict is {computed}")]
    VerdictMismatch {
        /// Verdict of the body.
        claimed: &'static str,
        /// Computed verdict.
        computed: &'static str,
        /// Items that decide the verdict.
        items: Vec<Violation>,
    },
    /// The inspected vehicle differs from the registered one in these fields, and the report does not fail it for that.
    #[error(
        "these fields of the vehicle differ from the registry: {}",
        .0.iter().map(|difference| difference.field.as_str()).collect::<Vec<_>>().join(", ")
    )]
    VehicleMismatch(Vec<UnconfirmedDifference>),
    /// The vehicle is not in the registry.
    #[error("the vehicle of the report is not registered")]
    VehicleNotRegistered,
    /// The inspection is withdrawn or superseded.
    #[error("inspection {id} is {state}")]
    NotCurrent {
        /// Id of the inspection.
        id: Uuid,
        /// Current state.
        state: &'static str,
    },
    /// The file is not accepted as evidence.
    #[error("the evidence is refused: {0}")]
    EvidenceRefused(FileRefusal),
    /// The tenant has no such draft, or the caller may not see the draft.
    #[error("draft {0} is not known")]
    DraftNotFound(Uuid),
    /// The program that reads plates took too long.
    #[error(
        "the photograph could not be read in time: send a smaller one, allow more with inspection.service.vin_reader_ms, or type the VIN"
    )]
    ReaderSlow,
    /// The program that reads plates is not installed.
    #[error(
        "{0:?} is not installed: install the Debian package tesseract-ocr, or name the program in \
         inspection.service.vin_reader; until then type the VIN"
    )]
    NoVinReader(String),
    /// The tenant has no such evidence.
    #[error("evidence {0} is not stored here")]
    EvidenceNotFound(String),
    /// The limit of concurrent uploads is reached.
    #[error("too many uploads run at once")]
    Busy,
    /// The folder or bucket for evidence cannot be used.
    #[error("the evidence store cannot be used")]
    Objects(#[from] tongguan_files::StoreError),
    /// A picture could not be processed, because of a fault on our side.
    #[error("the picture cannot be processed; the log of the inspection service has the reason")]
    Picture(#[source] Box<dyn std::error::Error + Send + Sync>),
    /// The printable report could not be written.
    #[error("the report cannot be written")]
    Papers(#[from] tongguan_papers::Error),
    /// The operator's template of the report has a mistake.
    #[error("inspection.service.papers_folder cannot be used: {0}")]
    PapersFolder(tongguan_papers::Error),
    /// The signature of the report is missing or invalid.
    #[error("the report's signature is refused: {why}")]
    SignatureRefused {
        /// Name of the error.
        cause: &'static str,
        /// Reason in one sentence.
        why: String,
        /// SHA-256 of the bytes to sign.
        report_sha256: String,
    },
    /// The tenant has no such anomaly.
    #[error("anomaly {0} is not known")]
    AnomalyNotFound(Uuid),
    /// The anomaly already has the state that the review would set.
    #[error("anomaly {id} is {state} already")]
    AlreadyReviewed {
        /// Id of the anomaly.
        id: Uuid,
        /// Current state.
        state: &'static str,
        /// States that a review may set.
        legal: Vec<String>,
    },
    /// Fields of the request are invalid.
    #[error(transparent)]
    Invalid(#[from] Invalid),
    /// The page token is invalid.
    #[error(transparent)]
    Page(#[from] PageTokenError),
    /// A database operation failed.
    #[error(transparent)]
    Storage(#[from] storage::Error),
    /// A request to the registry failed.
    #[error(transparent)]
    Peer(#[from] PeerError),
    /// The bundled catalogue is damaged.
    #[error("the inspection catalogue is damaged: {0}")]
    Catalogue(String),
}

impl Error {
    fn code_and_reason(&self) -> (Code, ErrorReason) {
        match self {
            Self::BodyNotFound(_)
            | Self::InspectionNotFound(_)
            | Self::AnomalyNotFound(_)
            | Self::DraftNotFound(_)
            | Self::EvidenceNotFound(_)
            | Self::CatalogueNotFound { .. } => (Code::NotFound, ErrorReason::NotFound),
            Self::NoVinReader(_) => (Code::Unimplemented, ErrorReason::NotImplemented),
            Self::BodyTaken(_) | Self::ReportTaken(_) => {
                (Code::AlreadyExists, ErrorReason::AlreadyExists)
            }
            Self::EtagMismatch { .. } => (Code::Aborted, ErrorReason::EtagMismatch),
            Self::BodyChanged | Self::EarlierChanged => {
                (Code::Aborted, ErrorReason::RequestInFlight)
            }
            Self::NotTheBody => (Code::PermissionDenied, ErrorReason::NotTheBody),
            Self::NotAnAuthority | Self::OfficerOfOneCompany | Self::FindingsNeedAuthority => {
                (Code::PermissionDenied, ErrorReason::NotAnAuthority)
            }
            Self::RecordedByAuthority(_) => {
                (Code::PermissionDenied, ErrorReason::RecordedByAuthority)
            }
            Self::NotAccredited(_) => (Code::FailedPrecondition, ErrorReason::BodyNotAccredited),
            Self::VehicleMismatch(_) => (Code::FailedPrecondition, ErrorReason::VehicleMismatch),
            Self::VehicleNotRegistered => {
                (Code::FailedPrecondition, ErrorReason::VehicleNotRegistered)
            }
            Self::NotCurrent { .. } => {
                (Code::FailedPrecondition, ErrorReason::InspectionNotCurrent)
            }
            Self::AlreadyReviewed { .. } => {
                (Code::FailedPrecondition, ErrorReason::IllegalTransition)
            }
            Self::SignatureRefused { .. } => (Code::InvalidArgument, ErrorReason::SignatureRefused),
            Self::Incomplete(_) => (Code::InvalidArgument, ErrorReason::ReportIncomplete),
            Self::VerdictMismatch { .. } => (Code::InvalidArgument, ErrorReason::VerdictMismatch),
            Self::EvidenceRefused(_) => (Code::InvalidArgument, ErrorReason::EvidenceRefused),
            Self::Invalid(_) => (Code::InvalidArgument, ErrorReason::InvalidFields),
            Self::Page(_) => (Code::InvalidArgument, ErrorReason::PageTokenInvalid),
            Self::Busy => (Code::ResourceExhausted, ErrorReason::QuotaExceeded),
            Self::ReaderSlow => (Code::DeadlineExceeded, ErrorReason::DeadlineExceeded),
            Self::Objects(_) => (Code::Unavailable, ErrorReason::StorageUnavailable),
            Self::Storage(error) => storage_error_code(error.failure_kind()),
            Self::Peer(error) => (error.code(), error.reason()),
            Self::Catalogue(_) | Self::Picture(_) | Self::Papers(_) | Self::PapersFolder(_) => {
                (Code::Internal, ErrorReason::Internal)
            }
        }
    }
}

impl Failure for Error {
    fn code(&self) -> Code {
        self.code_and_reason().0
    }

    fn reason(&self) -> ErrorReason {
        self.code_and_reason().1
    }

    fn metadata(&self) -> Vec<(&'static str, String)> {
        match self {
            Self::VerdictMismatch {
                claimed, computed, ..
            } => vec![
                ("claimed", (*claimed).to_owned()),
                ("computed", (*computed).to_owned()),
            ],
            Self::EvidenceRefused(refusal) => refusal.metadata(),
            Self::NotAccredited(reason) => {
                vec![("why", reason.clone())]
            }
            Self::SignatureRefused {
                cause,
                why: reason,
                report_sha256,
            } => vec![
                ("cause", (*cause).to_owned()),
                ("why", reason.clone()),
                ("report_sha256", report_sha256.clone()),
            ],
            Self::NotCurrent { state, .. } | Self::AlreadyReviewed { state, .. } => {
                vec![("state", (*state).to_owned())]
            }
            Self::Peer(error) => error.metadata(),
            _ => Vec::new(),
        }
    }

    fn violations(&self) -> Vec<Violation> {
        match self {
            Self::Invalid(invalid) => invalid.violations(),
            Self::Incomplete(missing) => missing.clone(),
            Self::VerdictMismatch { items, .. } => items.clone(),
            Self::SignatureRefused { why, .. } => {
                vec![violation("signature", FieldFault::unmet_condition(why))]
            }
            Self::VehicleMismatch(differences) => differences
                .iter()
                .map(|UnconfirmedDifference { field, identity_item }| {
                    let description = format!(
                        "differs from the registry: if the car differs from its registration certificate, mark \
                         {identity_item} as nonconforming; otherwise the exporter must correct the registry"
                    );
                    violation(
                        format!("report.vehicle.{field}"),
                        FieldFault::differs_from_registry(description),
                    )
                })
                .collect(),
            _ => Vec::new(),
        }
    }

    fn legal_transitions(&self) -> Vec<String> {
        match self {
            Self::AlreadyReviewed { legal, .. } => legal.clone(),
            _ => Vec::new(),
        }
    }
}

impl From<Error> for Status {
    fn from(error: Error) -> Self {
        tongguan_rpc::status(&error)
    }
}
