//! Fault modes of a simulated province, which the configuration calls moods. Real systems show each of them.

use std::time::Duration;

use axum::body::{Body, Bytes};
use axum::http::{Response, StatusCode};
use futures::StreamExt;
use serde::{Deserialize, Serialize};
use tokio_util::sync::CancellationToken;

use super::wire_formats::{
    SimulatedOperation, empty_list_response_without_total, refusal_response,
    simulated_http_response,
};

/// How a province behaves.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum FaultMode {
    /// Answers normally.
    #[default]
    Well,
    /// Answers after this many milliseconds.
    Slow(u64),
    /// Answers 503 on every path.
    Down,
    /// Accepts the request and never answers.
    Hang,
    /// Says that the quota is used up.
    Quota,
    /// Says that it is closed.
    OffHours,
    /// Refuses the first token that it issued.
    ExpiredToken,
    /// Answers HTTP 200 with an HTML page.
    Html,
    /// Answers HTTP 200 with random bytes.
    Garbage,
    /// Breaks the connection after half the answer.
    HalfBody,
    /// Adds a row of another car.
    RandomVin,
    /// Announces more rows than it sends.
    MissingRows,
    /// Says that the authorisation is still being checked.
    AuthPending,
    /// Says that the owner gave no authorisation.
    NotAuthorised,
    /// Says that it does not serve the vehicle.
    Unsupported,
    /// Rejects the request.
    BadInput,
    /// Sends an empty list without saying that there is no record.
    EmptyWithoutTotal,
    /// Of a hundred requests, 50 hang, 20 get 503 and 10 get random bytes; the seed decides which.
    Storm,
}

/// Names of all fault modes, as control requests spell them.
pub(super) const NAMES: [&str; 18] = [
    "well",
    "slow",
    "down",
    "hang",
    "quota",
    "off_hours",
    "expired_token",
    "html",
    "garbage",
    "half_body",
    "random_vin",
    "missing_rows",
    "auth_pending",
    "not_authorised",
    "unsupported",
    "bad_input",
    "empty_without_total",
    "storm",
];

/// Simulates a fault before the normal response is built. Returns the faulty response to send, or `None` to continue
/// normally, perhaps after a delay.
pub(super) async fn inject_fault_before_response(
    fault_mode: FaultMode,
    operation: &SimulatedOperation,
    random: u64,
    stopping: &CancellationToken,
) -> Option<Response<Body>> {
    // A storm hangs on 50 % of the requests, is down for 20 % and sends garbage for 10 %.
    let fault_mode = match (fault_mode, random % 100) {
        (FaultMode::Storm, 0..50) => FaultMode::Hang,
        (FaultMode::Storm, 50..70) => FaultMode::Down,
        (FaultMode::Storm, 70..80) => FaultMode::Garbage,
        (fault_mode, _) => fault_mode,
    };

    match fault_mode {
        FaultMode::Down => {
            return Some(simulated_http_response(
                StatusCode::SERVICE_UNAVAILABLE,
                "text/html",
                "<html>503 服务不可用 (simulated)</html>".into(),
            ));
        }
        FaultMode::Hang => {
            stopping.cancelled().await;
            return Some(simulated_http_response(
                StatusCode::SERVICE_UNAVAILABLE,
                "text/plain",
                Vec::new(),
            ));
        }
        FaultMode::Slow(millis) => tokio::select! {
            () = tokio::time::sleep(Duration::from_millis(millis)) => {}
            () = stopping.cancelled() => {}
        },
        _ => {}
    }

    if !operation.is_list_request() {
        return None;
    }
    Some(match fault_mode {
        FaultMode::Quota => refusal_response("今日查询次数已用完"),
        FaultMode::OffHours => refusal_response("非服务时间，服务时间为08:00-20:00"),
        FaultMode::AuthPending => refusal_response("车主授权待审核"),
        FaultMode::NotAuthorised => refusal_response("车主未授权"),
        FaultMode::Unsupported => refusal_response("暂不支持该品牌车辆"),
        FaultMode::BadInput => refusal_response("车辆识别代码格式不正确"),
        FaultMode::EmptyWithoutTotal => empty_list_response_without_total(),
        FaultMode::Html => simulated_http_response(
            StatusCode::OK,
            "text/html",
            "<html><head><title>系统维护</title></head><body>系统维护中 (simulated)</body></html>"
                .into(),
        ),
        FaultMode::Garbage => {
            simulated_http_response(StatusCode::OK, "application/json", garbage_bytes(random))
        }
        _ => return None,
    })
}

/// Sixty-four bytes made from a random number. None is ASCII, so they are never valid JSON.
fn garbage_bytes(random: u64) -> Vec<u8> {
    const NON_ASCII_BIT: u8 = 0x80;

    (0..u64::BITS)
        .map(|rotation| {
            let byte = (random.rotate_left(rotation) >> 3) as u8;
            byte | NON_ASCII_BIT
        })
        .collect()
}

/// In the fault mode `HalfBody`, replaces the body of a list response by the start of a JSON document, and then breaks the
/// connection.
pub(super) fn truncate_response_if_configured(
    fault_mode: FaultMode,
    operation: &SimulatedOperation,
    answer: Response<Body>,
) -> Response<Body> {
    if fault_mode != FaultMode::HalfBody || !operation.is_list_request() {
        return answer;
    }

    let (parts, _) = answer.into_parts();
    let half: Result<Bytes, std::io::Error> = Ok(Bytes::from_static(
        b"{\"code\":\"0\",\"items\":[{\"basicInfo\":{\"vin\"",
    ));
    // The break comes a moment later; otherwise nothing would be sent.
    let broken = futures::stream::once(async {
        tokio::time::sleep(Duration::from_millis(20)).await;
        Err(std::io::Error::other("the connection breaks (simulated)"))
    });
    let body = futures::stream::iter([half]).chain(broken);
    Response::from_parts(parts, Body::from_stream(body))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_fault_mode_name_parses() {
        for name in NAMES {
            let json = if name == "slow" {
                serde_json::json!({"slow": 100})
            } else {
                serde_json::json!(name)
            };
            assert!(serde_json::from_value::<FaultMode>(json).is_ok(), "{name}");
        }

        let error = serde_json::from_str::<FaultMode>("\"sunny\"").unwrap_err();
        assert_eq!(
            error.to_string().matches('`').count(),
            2 * (NAMES.len() + 1),
            "{error}"
        );
    }
}
