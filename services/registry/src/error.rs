//! Errors of the registry, and the gRPC status of each.

use tongguan_api::common::v1::ErrorReason;
use tongguan_rpc::{Failure, Invalid, PageTokenError, Violation, storage_error_code, violation};
use tongguan_storage as storage;
use tongguan_vocabulary::{FieldFault, Vin};
use tonic::{Code, Status};

use crate::domain::MAX_TEMPORARY_PLATE_VALIDITY;
use crate::domain::{ChangeRefusal, SUPERVISE_SCOPE};

/// Why the registry refused a request.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// The tenant has no such vehicle.
    #[error("vehicle {} is not registered", .0.as_str())]
    VehicleNotFound(Vin),
    /// The tenant has this VIN already.
    #[error("VIN {} is registered already", .0.as_str())]
    VinTaken(Vin),
    /// The vehicle changed since it was read.
    #[error("the vehicle is at etag {current} now, not at {requested}")]
    EtagMismatch {
        /// Etag in the request.
        requested: String,
        /// Current etag.
        current: String,
    },
    /// The vehicle's state forbids the change.
    #[error(transparent)]
    Refused(#[from] ChangeRefusal),
    /// Rows of the import before this message are missing, beginning with this one.
    #[error("rows before this message are missing: continue the import with row {0}")]
    ImportGap(u64),
    /// The vehicle has no recorded owner.
    #[error("vehicle {} has no recorded owner that you may read", .0.as_str())]
    NoOwner(Vin),
    /// The vault has no person with this id.
    #[error("there is no such person")]
    PersonNotFound,
    /// The caller is not an officer of an authority.
    #[error(
        "only an officer of an authority enters or lifts a bar; to mark your own vehicle, use RecordStatus or RecordEncumbrance"
    )]
    NotAnAuthority,
    /// The request has invalid fields.
    #[error(transparent)]
    Invalid(#[from] Invalid),
    /// A page token or resume token is invalid.
    #[error(transparent)]
    Page(#[from] PageTokenError),
    /// The database failed.
    #[error(transparent)]
    Storage(#[from] storage::Error),
    /// A table shipped with the service does not parse.
    #[error("the table {table} is damaged")]
    Table {
        /// File name.
        table: &'static str,
        /// The parse error.
        source: serde_json::Error,
    },
}

impl Error {
    fn code_and_reason(&self) -> (Code, ErrorReason) {
        match self {
            Self::VehicleNotFound(_) | Self::NoOwner(_) | Self::PersonNotFound => {
                (Code::NotFound, ErrorReason::NotFound)
            }
            Self::NotAnAuthority => (Code::PermissionDenied, ErrorReason::NotAnAuthority),
            Self::VinTaken(_) => (Code::AlreadyExists, ErrorReason::VinTaken),
            Self::EtagMismatch { .. } => (Code::Aborted, ErrorReason::EtagMismatch),
            Self::ImportGap(_) => (Code::FailedPrecondition, ErrorReason::ImportGap),
            Self::Refused(refusal) => refusal_code_and_reason(refusal),
            Self::Invalid(_) => (Code::InvalidArgument, ErrorReason::InvalidFields),
            Self::Page(_) => (Code::InvalidArgument, ErrorReason::PageTokenInvalid),
            Self::Storage(error) => storage_error_code(error.failure_kind()),
            Self::Table { .. } => (Code::Internal, ErrorReason::Internal),
        }
    }
}

fn refusal_code_and_reason(refusal: &ChangeRefusal) -> (Code, ErrorReason) {
    let reason = match refusal {
        ChangeRefusal::NoEncumbrance { .. } | ChangeRefusal::NothingToUndo => {
            return (Code::NotFound, ErrorReason::NotFound);
        }
        ChangeRefusal::AnotherExporters | ChangeRefusal::NotTheHolder => {
            return (Code::PermissionDenied, ErrorReason::NotExporterOfRecord);
        }
        ChangeRefusal::MandateMissing => {
            return (Code::PermissionDenied, ErrorReason::MandateMissing);
        }
        ChangeRefusal::OfficersOnly { .. } => {
            return (Code::PermissionDenied, ErrorReason::ScopeMissing);
        }
        ChangeRefusal::RecordedByAuthority { .. } => {
            return (Code::PermissionDenied, ErrorReason::RecordedByAuthority);
        }
        ChangeRefusal::Deregistered => ErrorReason::VehicleDeregistered,
        ChangeRefusal::TransferPending { .. } => ErrorReason::TransferAlreadyPending,
        ChangeRefusal::FilingEnded { .. } => ErrorReason::ExporterNotFiled,
        ChangeRefusal::PlateTooLong { .. }
        | ChangeRefusal::TooEarly { .. }
        | ChangeRefusal::BeforeEncumbrance { .. }
        | ChangeRefusal::Future { .. } => ErrorReason::InvalidFields,
        ChangeRefusal::Lifted { .. } => ErrorReason::EncumbranceLifted,
        ChangeRefusal::OdometerWentBack { .. } => ErrorReason::OdometerWentBack,
        ChangeRefusal::NotAUsedCar { .. } => ErrorReason::NotAUsedCar,
        ChangeRefusal::IdentityNotLiving { .. } => ErrorReason::IdentityNotLiving,
    };
    (Code::FailedPrecondition, reason)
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
            Self::ImportGap(row) => vec![("next_row", row.to_string())],
            Self::Refused(ChangeRefusal::OfficersOnly { .. }) => {
                vec![("scope", SUPERVISE_SCOPE.to_owned())]
            }
            _ => Vec::new(),
        }
    }

    fn violations(&self) -> Vec<Violation> {
        match self {
            Self::Invalid(invalid) => invalid.violations(),
            Self::Refused(refusal) => Vec::from_iter(find_wrong_date(refusal)),
            _ => Vec::new(),
        }
    }
}

impl From<Error> for Status {
    fn from(error: Error) -> Self {
        tongguan_rpc::status(&error)
    }
}

/// The violation behind a refusal of a date that does not fit the vehicle's record.
fn find_wrong_date(refusal: &ChangeRefusal) -> Option<Violation> {
    let description = refusal.to_string();
    Some(match refusal {
        ChangeRefusal::TooEarly { date, registered } => violation(
            "date",
            FieldFault::before_registration(date, registered, description),
        ),
        ChangeRefusal::Future { date, today } => {
            violation("date", FieldFault::in_future(date, today, description))
        }
        ChangeRefusal::BeforeEncumbrance { date, since } => {
            violation("date", FieldFault::too_early(date, since, description))
        }
        ChangeRefusal::PlateTooLong { from, .. } => violation(
            "transfer.temporary_plate_until",
            FieldFault::too_late(*from + MAX_TEMPORARY_PLATE_VALIDITY, description),
        ),
        _ => return None,
    })
}
