//! Errors as data: a gRPC code, a reason from the public catalogue, and details that an integrator can act on.

use std::collections::{BTreeMap, HashMap};
use std::error::Error;
use std::iter::successors;
use std::time::Duration;

use tongguan_api::common::v1::{ErrorReason, Problem};
use tongguan_vocabulary::StorageErrorKind;
use tonic::{Code, Status};
use tonic_types::{ErrorDetails, StatusExt};

use crate::status_size::{limit_text, shorten_violation};
use crate::violation_details::write_violations;
use crate::{Violation, redact_message};

/// Describes a service's `Error` to callers. The `Display` text is the message.
pub trait Failure: Error {
    /// The gRPC code.
    fn code(&self) -> Code;
    /// The reason in the public catalogue.
    fn reason(&self) -> ErrorReason;
    /// Details of the error as key and value, such as `("market", "KE")`; never personal data.
    fn metadata(&self) -> Vec<(&'static str, String)> {
        Vec::new()
    }
    /// Metadata of a peer's refusal, under the peer's keys. On equal keys, [`Failure::metadata`] takes precedence.
    fn peer_metadata(&self) -> BTreeMap<String, String> {
        BTreeMap::new()
    }
    /// Every wrong field of the request.
    fn violations(&self) -> Vec<Violation> {
        Vec::new()
    }
    /// The legal transitions, if the caller asked for an illegal one.
    fn legal_transitions(&self) -> Vec<String> {
        Vec::new()
    }
    /// How long to wait before a retry can help; `UNAVAILABLE` and `RESOURCE_EXHAUSTED` get a second by default.
    fn retry_after(&self) -> Option<Duration> {
        matches!(self.code(), Code::Unavailable | Code::ResourceExhausted)
            .then_some(Duration::from_secs(1))
    }
}

/// Maps a storage failure to a gRPC code and a reason.
pub fn storage_error_code(kind: StorageErrorKind) -> (Code, ErrorReason) {
    match kind {
        StorageErrorKind::Unavailable => (Code::Unavailable, ErrorReason::StorageUnavailable),
        StorageErrorKind::Contended => (Code::Aborted, ErrorReason::RequestInFlight),
        StorageErrorKind::KeyReused => (Code::InvalidArgument, ErrorReason::IdempotencyKeyReused),
        StorageErrorKind::Taken => (Code::AlreadyExists, ErrorReason::AlreadyExists),
        StorageErrorKind::InvalidText => (Code::InvalidArgument, ErrorReason::MessageUnreadable),
        StorageErrorKind::PositionLost => (Code::OutOfRange, ErrorReason::PositionLost),
        StorageErrorKind::Internal => (Code::Internal, ErrorReason::Internal),
    }
}

/// Converts a failure into a gRPC status with details. Causes are logged here once and never sent.
pub fn status(failure: &impl Failure) -> Status {
    let problem = problem(failure);

    let mut details = ErrorDetails::new();
    details.set_error_info(reason_name(failure.reason()), "tongguan", problem.metadata);
    write_violations(&mut details, &problem.field_violations);
    for step in failure.legal_transitions() {
        details.add_precondition_failure_violation(
            "LEGAL_TRANSITION",
            step,
            "this step is legal from here",
        );
    }
    if let Some(wait) = failure.retry_after() {
        details.set_retry_info(Some(wait));
    }

    Status::with_error_details(failure.code(), problem.message, details)
}

/// Converts a failure into a `Problem`, which reports one failed item in the response to a bulk request.
pub fn problem(failure: &impl Failure) -> Problem {
    log_causes(failure, failure.code());

    let violations = failure
        .violations()
        .into_iter()
        .map(|violation| shorten_violation(violation, limit_text));
    Problem {
        code: failure.code() as i32,
        reason: failure.reason() as i32,
        message: limit_text(&failure.to_string()),
        field_violations: violations.collect(),
        metadata: merged_metadata(failure),
    }
}

/// Metadata of a failure; its own entries take precedence over those of a peer.
fn merged_metadata(failure: &impl Failure) -> HashMap<String, String> {
    let own = failure
        .metadata()
        .into_iter()
        .map(|(key, value)| (key.to_owned(), value));
    failure
        .peer_metadata()
        .into_iter()
        .chain(own)
        .map(|(key, value)| (key, limit_text(&value)))
        .collect()
}

/// The reason's name without its prefix, such as `VIN_TAKEN`.
pub fn reason_name(reason: ErrorReason) -> &'static str {
    let name = reason.as_str_name();
    name.strip_prefix("ERROR_REASON_").unwrap_or(name)
}

/// Logs a failure with its chain of causes, if its code says that the server is at fault.
fn log_causes(failure: &impl Failure, code: Code) {
    if !matches!(
        code,
        Code::Internal | Code::Unavailable | Code::Unknown | Code::DataLoss
    ) {
        return;
    }

    let causes: Vec<String> = successors(failure.source(), |&cause| cause.source())
        .map(ToString::to_string)
        .collect();
    tracing::warn!(%failure, ?code, causes = redact_message(&causes.join(": ")), "a call failed");
}
