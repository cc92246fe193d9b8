//! Errors of the gateway, with their gRPC codes and reasons.

use std::collections::BTreeMap;

use tongguan_api::common::v1::ErrorReason;
use tongguan_rpc::{
    Failure, Invalid, PeerDetails, PeerError, Violation, storage_error_code, violation,
};
use tongguan_storage as storage;
use tongguan_vocabulary::{FieldFault, StorageErrorKind};
use tonic::{Code, Status};

use crate::accounts::domain::AccountError;
use crate::audit::wire::legal_basis_names;
use crate::readiness::domain::{JobChangeError, SimulatedFault};

/// Why the gateway did not fulfil a request.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// Fields of the request are invalid.
    #[error(transparent)]
    Invalid(#[from] Invalid),
    /// The body of a REST call is larger than this number of bytes.
    #[error("the body is larger than {0} bytes")]
    BodyTooLarge(usize),
    /// Other uploads use the memory that this one needs.
    #[error("other uploads are being read; send the file again in a few seconds")]
    UploadsBusy,
    /// Reading a list would take more bytes of memory than this process has for one.
    #[error(
        "reading this file needs more than the {} MiB of memory that this server has for one list: split it, or send it as CSV or as JSON with one car a line",
        .0 >> 20
    )]
    ListNeedsTooMuchMemory(usize),
    /// Other uploads kept changing the catalogue of models.
    #[error("another upload has just changed the catalogue; send the file again")]
    CatalogueChanged,
    /// The stored catalogue of models could not be read. The log says why.
    #[error("the catalogue of models cannot be read now; try again")]
    CatalogueNotLoaded,
    /// The connection broke before the end of the body.
    #[error("the body did not arrive whole")]
    BodyIncomplete,
    /// The body of a REST call cannot be read as JSON.
    #[error("the body cannot be read as JSON: {0}")]
    NotJson(String),
    /// The message is nested too deeply. For gRPC calls, `libs/rpc` uses the same text.
    #[error("the message is nested too deeply; about 30 levels of a free-form value are read")]
    TooDeep,
    /// There is no rule pack for a requested market.
    #[error("{message}")]
    MarketUnknown {
        /// Message of the destination rules, with the nearest codes.
        message: String,
        /// Their error details: the market, and similar codes.
        details: Box<PeerDetails>,
    },
    /// The destination rules refuse a fact of the listing.
    #[error("{message}")]
    FactsRefused {
        /// Message of the destination rules.
        message: String,
        /// Their error details: every invalid fact.
        details: Box<PeerDetails>,
    },
    /// A service gave no usable answer.
    #[error(transparent)]
    Peer(#[from] PeerError),
    /// A request about an account, an invitation or a session is refused.
    #[error(transparent)]
    Account(#[from] AccountError),
    /// The tenant has no such job.
    #[error("there is no readiness job {0}")]
    JobNotFound(uuid::Uuid),
    /// The job refuses a part or a retry.
    #[error(transparent)]
    Job(#[from] JobChangeError),
    /// The workbook of a running job was requested, or the rows of a list whose job still runs.
    #[error("the job has checked {done} of {rows} cars; ask again when it is done")]
    JobRunning {
        /// Number of cars with a result.
        done: u64,
        /// Number of cars in the job.
        rows: u64,
    },
    /// An uploaded file cannot be read as a list of cars.
    #[error("{message}")]
    ListRefused {
        /// The reader's reason and cure.
        message: String,
        /// Names and values of options with which the file might be read.
        proposals: Vec<(&'static str, String)>,
    },
    /// The result for one car is larger than a message may be.
    #[error(
        "the result for this car has {size} bytes, more than 4 MiB; ask for the short answer or for fewer markets"
    )]
    RowTooLarge {
        /// Size of the result in bytes.
        size: usize,
    },
    /// The compression or the form of a body is damaged.
    #[error("the body cannot be unpacked: {0}")]
    BodyUnreadable(String),
    /// Work of the gateway itself ended without a result.
    #[error("a fault on our side")]
    Interrupted,
    /// The tenant has no such endpoint.
    #[error("there is no webhook endpoint {0}")]
    EndpointNotFound(uuid::Uuid),
    /// The tenant has no such delivery.
    #[error("there is no delivery {0}")]
    DeliveryNotFound(uuid::Uuid),
    /// The tenant has the maximum number of endpoints.
    #[error("a tenant has at most 20 webhook endpoints; delete one first")]
    TooManyEndpoints,
    /// A tenant that is not a sandbox asks for a function of the sandbox.
    #[error("the sandbox is for tenants whose name starts with sandbox-")]
    NotASandbox,
    /// A request would set a sandbox's clock back.
    #[error("a sandbox's clock only goes forwards; name a later instant, or reset the sandbox")]
    ClockWentBack,
    /// A request would set a sandbox's clock further ahead than this number of years.
    #[error("a sandbox's clock is at most {0} years ahead")]
    ClockTooFar(i64),
    /// A magic VIN of a sandbox forces this fault.
    #[error("a magic VIN of the sandbox forces this answer; nothing is wrong")]
    Forced(SimulatedFault),
    /// The tenant has no such API key.
    #[error("there is no API key {0}")]
    KeyNotFound(uuid::Uuid),
    /// The tenant has the maximum number of API keys.
    #[error("a sandbox has at most 20 live API keys; revoke one first")]
    TooManyKeys,
    /// The creator of a key does not have this role, which the key should have.
    #[error("a key can only have roles of its creator, who does not have {0}")]
    RoleNotHeld(tongguan_access::Role),
    /// A key with these roles would act in the whole tenant, and its creator acts only in its company.
    #[error(
        "a key with these roles alone acts for every company of the tenant: add the role exporter"
    )]
    KeyReachesBeyondCompany,
    /// The tenant has used up its quota, or the network has if the caller has no tenant.
    #[error("the quota for {class} calls is used up; retry in {} ms", .wait.as_millis())]
    QuotaExceeded {
        /// Kind of the calls.
        class: &'static str,
        /// Time until the next call is allowed.
        wait: std::time::Duration,
    },
    /// A message is larger than its method allows.
    #[error("the message has {size} bytes, this method takes {most} at once")]
    MessageTooLarge {
        /// Announced size in bytes.
        size: u64,
        /// Limit of the method in bytes.
        most: u64,
    },
    /// A call names this unknown legal basis for showing data abroad; at most 40 characters of it are kept.
    #[error("x-legal-basis is {0:?}; it must be one of {known}", known = legal_basis_names().collect::<Vec<_>>().join(", "))]
    BasisUnknown(String),
    /// Events after a cursor were deleted.
    #[error("some events after {after} were deleted; the oldest valid cursor is {oldest}")]
    CursorPruned {
        /// The requested cursor.
        after: u64,
        /// The oldest valid cursor.
        oldest: u64,
    },
    /// The log has no event with the number of a cursor.
    #[error(
        "the log has no event {after}: it was restored from an older copy, or the cursor belongs to another log; go on from \
         {newest}, and skip the ids that you know"
    )]
    CursorAhead {
        /// The requested cursor.
        after: u64,
        /// The newest valid cursor.
        newest: u64,
    },
    /// The log has another event under the number of a cursor.
    #[error(
        "the event {after} has another hash: the log was restored from an older copy, or the cursor belongs to another log; read \
         it again from 0, and skip the ids that you know"
    )]
    CursorOfOtherLog {
        /// The requested cursor.
        after: u64,
    },
    /// The audit log cannot record a call, so the gateway does not answer it.
    #[error("the call fails, because the audit log cannot record it; retry later")]
    NotRecorded,
    /// A page token is invalid.
    #[error(transparent)]
    Page(#[from] tongguan_rpc::PageTokenError),
    /// The system gave no random bytes for a key.
    #[error("cannot generate a signing key")]
    NoKey,
    /// The HTTP client that sends webhooks could not be built.
    #[error("the client that sends webhooks could not be built")]
    NoClient,
    /// The database failed.
    #[error(transparent)]
    Storage(#[from] storage::Error),
    /// This installation has no route to the service.
    #[error("this installation does not serve that service")]
    NotServed,
}

impl Error {
    /// Converts an error of the destination rules. The caller can correct an unknown market or a refused fact.
    pub(crate) fn from_rules_error(error: PeerError) -> Self {
        match error {
            PeerError::Refused {
                code: Code::NotFound,
                message,
                details,
                ..
            } => Self::MarketUnknown { message, details },
            PeerError::Refused {
                code: Code::InvalidArgument,
                mut message,
                mut details,
                ..
            } => {
                // The rules name fields of `facts`, but the caller sent a `listing`.
                for violation in &mut details.violations {
                    violation.field.insert_str(0, "listing.");
                }
                if !details.violations.is_empty() {
                    message = Invalid(details.violations.clone()).to_string();
                }
                Self::FactsRefused { message, details }
            }
            error => Self::Peer(error),
        }
    }

    /// True if a retry can help: another service was unavailable or overloaded.
    pub(crate) fn is_peer_outage(&self) -> bool {
        match self {
            Self::Peer(error) => error.code() == Code::Unavailable,
            _ => false,
        }
    }

    fn code_and_reason(&self) -> (Code, ErrorReason) {
        match self {
            Self::Invalid(_)
            | Self::BodyIncomplete
            | Self::NotJson(_)
            | Self::BodyUnreadable(_)
            | Self::ListRefused { .. }
            | Self::FactsRefused { .. }
            | Self::ClockTooFar(_)
            | Self::BasisUnknown(_)
            | Self::Job(JobChangeError::Gap { .. }) => {
                (Code::InvalidArgument, ErrorReason::InvalidFields)
            }
            Self::TooDeep => (Code::InvalidArgument, ErrorReason::MessageUnreadable),
            Self::Page(_) => (Code::InvalidArgument, ErrorReason::PageTokenInvalid),
            Self::CursorPruned { .. } => (Code::OutOfRange, ErrorReason::CursorPruned),
            Self::CursorAhead { .. } | Self::CursorOfOtherLog { .. } => {
                (Code::OutOfRange, ErrorReason::InvalidFields)
            }
            Self::MarketUnknown { .. } => (Code::NotFound, ErrorReason::MarketUnknown),
            Self::JobNotFound(_)
            | Self::EndpointNotFound(_)
            | Self::KeyNotFound(_)
            | Self::DeliveryNotFound(_) => (Code::NotFound, ErrorReason::NotFound),
            Self::TooManyEndpoints | Self::QuotaExceeded { .. } => {
                (Code::ResourceExhausted, ErrorReason::QuotaExceeded)
            }
            Self::TooManyKeys => (Code::ResourceExhausted, ErrorReason::TooManyKeys),
            Self::UploadsBusy | Self::CatalogueChanged => {
                (Code::ResourceExhausted, ErrorReason::Overloaded)
            }
            Self::MessageTooLarge { .. }
            | Self::BodyTooLarge(_)
            | Self::ListNeedsTooMuchMemory(_)
            | Self::RowTooLarge { .. } => (Code::ResourceExhausted, ErrorReason::MessageTooLarge),
            Self::NotASandbox => (Code::PermissionDenied, ErrorReason::NotASandbox),
            Self::RoleNotHeld(_) => (Code::PermissionDenied, ErrorReason::ScopeMissing),
            Self::KeyReachesBeyondCompany => {
                (Code::PermissionDenied, ErrorReason::RoleNotGrantable)
            }
            Self::ClockWentBack => (Code::FailedPrecondition, ErrorReason::ClockWentBack),
            Self::Job(JobChangeError::Open) => (Code::FailedPrecondition, ErrorReason::JobRunning),
            Self::Job(_) => (Code::FailedPrecondition, ErrorReason::OperationDone),
            Self::JobRunning { .. } => (Code::Aborted, ErrorReason::JobRunning),
            Self::NotRecorded | Self::CatalogueNotLoaded => {
                (Code::Unavailable, ErrorReason::StorageUnavailable)
            }
            Self::NoKey | Self::NoClient | Self::Interrupted => {
                (Code::Internal, ErrorReason::Internal)
            }
            Self::NotServed => (Code::Unimplemented, ErrorReason::NotImplemented),
            Self::Storage(error) => storage_error_code(error.failure_kind()),
            Self::Peer(error) => (error.code(), error.reason()),
            Self::Account(refusal) => code_and_reason_for_account_error(refusal),
            Self::Forced(fault) => code_and_reason_for_simulated_fault(*fault),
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
            Self::Peer(error) => error.metadata(),
            Self::QuotaExceeded { class, .. } => vec![("class", (*class).to_owned())],
            Self::MessageTooLarge { most, .. } => vec![("most_bytes", most.to_string())],
            Self::ListRefused { proposals, .. } => proposed_options_to_metadata(proposals),
            Self::CursorPruned { oldest, .. } => vec![("oldest_cursor", oldest.to_string())],
            Self::CursorAhead { newest, .. } => vec![("newest_cursor", newest.to_string())],
            _ => Vec::new(),
        }
    }

    fn peer_metadata(&self) -> BTreeMap<String, String> {
        match self {
            Self::Peer(error) => error.peer_metadata(),
            Self::MarketUnknown { details, .. } | Self::FactsRefused { details, .. } => {
                details.metadata.clone()
            }
            _ => BTreeMap::new(),
        }
    }

    fn violations(&self) -> Vec<Violation> {
        let field = match self {
            Self::Invalid(invalid) => return invalid.violations(),
            Self::FactsRefused { details, .. } if !details.violations.is_empty() => {
                return details.violations.clone();
            }
            Self::FactsRefused { .. } => "listing.facts",
            Self::NotJson(_) | Self::TooDeep => "",
            Self::Job(JobChangeError::Gap { .. }) => "first_row",
            Self::BasisUnknown(_) => "x-legal-basis",
            Self::CursorAhead { .. } => "after",
            Self::CursorOfOtherLog { .. } => "after_sha256",
            Self::Account(AccountError::InspectorRole) => "roles",
            Self::Account(AccountError::BodyIsCompany) => "body.organisation",
            Self::ClockTooFar(_) => "time",
            _ => return Vec::new(),
        };

        let description = self.to_string();
        let fault = match self {
            Self::BasisUnknown(_) => FieldFault::unknown_value(description),
            Self::Account(AccountError::InspectorRole) => FieldFault::contradictory(description),
            Self::Account(AccountError::BodyIsCompany) => FieldFault::body_is_company(description),
            _ => FieldFault::malformed(description),
        };
        vec![violation(field, fault)]
    }

    fn retry_after(&self) -> Option<std::time::Duration> {
        match self {
            Self::QuotaExceeded { wait, .. }
            | Self::Account(AccountError::TooManyAttempts(wait)) => Some(*wait),
            Self::JobRunning { .. } => Some(std::time::Duration::from_secs(1)),
            Self::UploadsBusy | Self::CatalogueChanged => {
                Some(tongguan_rpc::MemoryExhausted::RETRY_DELAY)
            }
            // A retry of the same request does not help.
            Self::ListNeedsTooMuchMemory(_)
            | Self::MessageTooLarge { .. }
            | Self::BodyTooLarge(_)
            | Self::TooManyKeys
            | Self::TooManyEndpoints => None,
            _ => matches!(self.code(), Code::Unavailable | Code::ResourceExhausted)
                .then_some(std::time::Duration::from_secs(1)),
        }
    }
}

/// Returns the options that might make a refused car list readable as error metadata: as lines for a form, and as a query
/// string.
fn proposed_options_to_metadata(
    proposals: &[(&'static str, String)],
) -> Vec<(&'static str, String)> {
    if proposals.is_empty() {
        return Vec::new();
    }

    let lines: Vec<String> = proposals
        .iter()
        .map(|(name, value)| format!("{name} {value}"))
        .collect();
    let query = form_urlencoded::Serializer::new(String::new())
        .extend_pairs(proposals)
        .finish();

    vec![("proposals", lines.join("\n")), ("query", query)]
}

fn code_and_reason_for_account_error(refusal: &AccountError) -> (Code, ErrorReason) {
    match refusal {
        AccountError::WrongPassword => (Code::Unauthenticated, ErrorReason::WrongPassword),
        AccountError::TooManyAttempts(_) => (Code::ResourceExhausted, ErrorReason::TooManyAttempts),
        AccountError::InvitationInvalid => (Code::NotFound, ErrorReason::InvitationInvalid),
        AccountError::LoginTaken => (Code::AlreadyExists, ErrorReason::LoginTaken),
        AccountError::NotFound | AccountError::BodyNotFound => {
            (Code::NotFound, ErrorReason::NotFound)
        }
        AccountError::OwnAccount => (Code::FailedPrecondition, ErrorReason::OwnAccount),
        AccountError::RoleNotGrantable(_)
        | AccountError::RolesReachBeyondCompany
        | AccountError::SharedTenant => (Code::PermissionDenied, ErrorReason::RoleNotGrantable),
        AccountError::InspectorRole | AccountError::BodyIsCompany => {
            (Code::InvalidArgument, ErrorReason::InvalidFields)
        }
        AccountError::TooManyAccounts => (Code::FailedPrecondition, ErrorReason::TooManyAccounts),
        AccountError::BodyRegistered => (Code::AlreadyExists, ErrorReason::BodyRegistered),
        AccountError::BodyOfAuthority => (Code::PermissionDenied, ErrorReason::BodyOfAuthority),
        AccountError::BodyOfAnotherCompany => {
            (Code::PermissionDenied, ErrorReason::BodyOfAnotherCompany)
        }
    }
}

/// Returns the code and reason that a real fault of this kind has.
fn code_and_reason_for_simulated_fault(fault: SimulatedFault) -> (Code, ErrorReason) {
    match fault {
        SimulatedFault::QuotaExceeded => (Code::ResourceExhausted, ErrorReason::QuotaExceeded),
        SimulatedFault::PeerUnavailable => (Code::Unavailable, ErrorReason::PeerUnavailable),
        SimulatedFault::StorageUnavailable => storage_error_code(StorageErrorKind::Unavailable),
        SimulatedFault::DeadlineExceeded => (Code::DeadlineExceeded, ErrorReason::DeadlineExceeded),
        SimulatedFault::Overloaded => (Code::ResourceExhausted, ErrorReason::Overloaded),
        SimulatedFault::RequestInFlight => storage_error_code(StorageErrorKind::Contended),
        SimulatedFault::Internal => storage_error_code(StorageErrorKind::Internal),
    }
}

impl From<Error> for Status {
    fn from(error: Error) -> Self {
        let mut status = tongguan_rpc::status(&error);
        // The source stays in this process. It keeps a forced error out of the metrics of failures.
        if let Error::Forced(_) = error {
            status.set_source(std::sync::Arc::new(error));
        }
        status
    }
}
