//! Passes deadlines on with calls: a callee gets no more time than its caller has left. Only a write has time of its own.

use std::collections::HashSet;
use std::future::Future;
use std::sync::LazyLock;
use std::time::Duration;

use http::{HeaderMap, HeaderValue, Request};
use prost_reflect::MethodDescriptor;
use tokio::time::Instant;
use tonic::Status;

/// Default time of a call without a deadline. Methods that receive a stream or a whole ship's manifest get [`MAX_TIMEOUT`].
pub(crate) const DEFAULT_TIMEOUT: Duration = Duration::from_secs(5);
/// The longest time that a caller may ask for.
pub(crate) const MAX_TIMEOUT: Duration = Duration::from_mins(1);

/// For how long after its caller's deadline a write may go on calling peers.
const WRITE_GRACE_PERIOD: Duration = Duration::from_secs(30);

const HEADER: &str = "grpc-timeout";

tokio::task_local! {
    static DEADLINE: Deadline;
}

#[derive(Clone, Copy)]
struct Deadline {
    /// When the caller stops waiting.
    of_caller: Instant,
    /// When the last call of a peer must have ended.
    of_peers: Instant,
}

impl Deadline {
    /// A peer gets the caller's time, or else the default, as far as the deadline of peers allows.
    fn time_for_peer(&self) -> Duration {
        let now = Instant::now();
        self.of_caller
            .max(now + DEFAULT_TIMEOUT)
            .min(self.of_peers)
            .saturating_duration_since(now)
    }
}

/// Time for which the caller of the current call still waits; `None` outside a call.
pub fn remaining() -> Option<Duration> {
    DEADLINE
        .try_with(|deadline| deadline.of_caller.saturating_duration_since(Instant::now()))
        .ok()
}

/// Runs a call whose deadline is `timeout` from now.
pub(crate) async fn run_with_deadline<F: Future>(timeout: Duration, call: F) -> F::Output {
    let of_caller = Instant::now() + timeout;
    DEADLINE
        .scope(
            Deadline {
                of_caller,
                of_peers: of_caller,
            },
            call,
        )
        .await
}

/// Runs a write whose caller waits for `timeout`. It can still reach its peers after that.
pub(crate) fn run_with_grace_period<F: Future>(
    timeout: Duration,
    call: F,
) -> impl Future<Output = F::Output> {
    let of_caller = Instant::now() + timeout;
    DEADLINE.scope(
        Deadline {
            of_caller,
            of_peers: of_caller + WRITE_GRACE_PERIOD,
        },
        call,
    )
}

/// The time that a request asks for, at most [`MAX_TIMEOUT`]; the default if its header is missing or invalid.
pub(crate) fn effective_timeout<B>(request: &Request<B>) -> Duration {
    timeout_in_header(request.headers()).map_or_else(
        || default_timeout(request.uri().path()),
        |timeout| timeout.min(MAX_TIMEOUT),
    )
}

/// Sets the timeout of an outgoing request to our own remaining time, unless the request has a shorter one.
pub(crate) fn propagate_to_request<B>(request: &mut Request<B>) {
    let available = DEADLINE.try_with(Deadline::time_for_peer).ok();
    let time_left = match (timeout_in_header(request.headers()), available) {
        (Some(requested), Some(time_left)) => requested.min(time_left),
        (Some(timeout), None) | (None, Some(timeout)) => timeout,
        (None, None) => default_timeout(request.uri().path()),
    };
    set_timeout(request.headers_mut(), time_left);
}

/// Sets the `grpc-timeout` header, which tells the callee how much time it has.
pub(crate) fn set_timeout(headers: &mut HeaderMap, timeout: Duration) {
    // gRPC allows at most eight digits.
    let millis = timeout.as_millis().min(99_999_999);
    if let Ok(value) = HeaderValue::from_str(&format!("{millis}m")) {
        headers.insert(HEADER, value);
    }
}

/// The moment by which an outgoing request must be answered.
pub(crate) fn of_outgoing_request<B>(request: &Request<B>) -> Instant {
    let timeout = timeout_in_header(request.headers())
        .unwrap_or_else(|| default_timeout(request.uri().path()));
    Instant::now() + timeout
}

/// The status of a call whose deadline passed.
pub(crate) fn exceeded_status() -> Status {
    Status::deadline_exceeded("the deadline passed")
}

/// True if the method answers with one message. A stream of messages may outlast the deadline of its call.
pub(crate) fn has_single_response(path: &str) -> bool {
    static PATHS: LazyLock<HashSet<String>> =
        LazyLock::new(|| method_paths(|method| !method.is_server_streaming()));
    PATHS.contains(path)
}

fn timeout_in_header(headers: &HeaderMap) -> Option<Duration> {
    let value = headers.get(HEADER)?.to_str().ok()?;
    parse_timeout(value)
}

/// This method receives the manifest of a whole ship at once: thousands of certificates.
const VERIFY_MANIFEST_PATH: &str = "/tongguan.clearance.v1.ExportClearance/VerifyManifest";

/// The timeout of a call that states none. Uploads and the check of a whole ship's manifest get [`MAX_TIMEOUT`], because they
/// take as long as the sender's connection needs.
fn default_timeout(path: &str) -> Duration {
    static CLIENT_STREAMING_PATHS: LazyLock<HashSet<String>> =
        LazyLock::new(|| method_paths(MethodDescriptor::is_client_streaming));
    if path == VERIFY_MANIFEST_PATH || CLIENT_STREAMING_PATHS.contains(path) {
        MAX_TIMEOUT
    } else {
        DEFAULT_TIMEOUT
    }
}

/// The paths of the API's methods, such as `/tongguan.registry.v1.VehicleRegistry/GetVehicle`.
pub(crate) fn method_paths(include: fn(&MethodDescriptor) -> bool) -> HashSet<String> {
    tongguan_api::descriptors()
        .services()
        .flat_map(|service| service.methods().collect::<Vec<_>>())
        .filter(include)
        .map(|method| format!("/{}/{}", method.parent_service().full_name(), method.name()))
        .collect()
}

/// Parses the wire form of the gRPC specification: up to eight digits and a unit.
fn parse_timeout(text: &str) -> Option<Duration> {
    let (digits, unit) = text.split_at_checked(text.len().checked_sub(1)?)?;
    if digits.is_empty() || digits.len() > 8 || !digits.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }

    let amount: u64 = digits.parse().ok()?;
    match unit {
        "H" => Some(Duration::from_secs(amount.saturating_mul(3_600))),
        "M" => Some(Duration::from_secs(amount.saturating_mul(60))),
        "S" => Some(Duration::from_secs(amount)),
        "m" => Some(Duration::from_millis(amount)),
        "u" => Some(Duration::from_micros(amount)),
        "n" => Some(Duration::from_nanos(amount)),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn invalid_timeout_gets_the_default_and_a_long_one_is_clamped() {
        let timeout_for = |text: &str| {
            effective_timeout(&Request::get("/").header(HEADER, text).body(()).unwrap())
        };
        assert_eq!(timeout_for("250m"), Duration::from_millis(250));
        assert_eq!(timeout_for("9H"), MAX_TIMEOUT);
        for invalid in ["", "m", "1", "-1S", "999999999S", "1x", "１S"] {
            assert_eq!(parse_timeout(invalid), None, "{invalid}");
        }
        assert_eq!(timeout_for("abc"), DEFAULT_TIMEOUT);
    }

    #[test]
    fn uploads_and_manifests_default_to_the_maximum_timeout() {
        for (method, time) in [
            ("clearance.v1.ExportClearance/VerifyManifest", MAX_TIMEOUT),
            ("inspection.v1.InspectionIntake/UploadEvidence", MAX_TIMEOUT),
            (
                "inspection.v1.InspectionIntake/GetInspection",
                DEFAULT_TIMEOUT,
            ),
        ] {
            let mut request = Request::post(format!("/tongguan.{method}"))
                .body(())
                .unwrap();
            assert_eq!(effective_timeout(&request), time, "{method}");
            propagate_to_request(&mut request);
            assert_eq!(timeout_in_header(request.headers()), Some(time), "{method}");
        }
    }

    #[tokio::test]
    async fn outgoing_timeout_is_capped_by_the_remaining_time() {
        run_with_deadline(Duration::from_millis(500), async {
            let mut request = Request::get("/").header(HEADER, "30S").body(()).unwrap();
            propagate_to_request(&mut request);
            assert!(effective_timeout(&request) <= Duration::from_millis(500));
        })
        .await;
    }
}
