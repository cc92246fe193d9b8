//! `POST /v1/inspections:batchSubmit`: a report that is not valid JSON fails alone, without the rest of the upload.

use http::request::Parts;
use http::{Response, StatusCode};
use http_body_util::{BodyExt as _, Full};
use serde_json::{Value, json};
use tongguan_rpc::{Body, Failure as _, Violation};
use tonic::{Code, Status};

use super::super::catalogue::catalogue;
use super::super::failure;
use super::super::response::response_with_content_type;
use super::super::rest::{RestTranscoder, message, read_body};

pub(super) const PATH: &str = "/v1/inspections:batchSubmit";
const SINGLE_REPORT_PATH: &str = "/v1/inspections";

/// Submits a batch of inspection reports. If the batch is refused because some reports cannot be read, it is sent again without
/// them, and each of those gets an error in its place.
pub(super) async fn submit_report_batch(
    rest: &RestTranscoder,
    parts: Parts,
    body: Body,
) -> Response<Body> {
    let method = catalogue().find_rest_method("POST", PATH);
    let bytes = match read_body(body, rest.max_body_bytes).await {
        Ok(bytes) => bytes,
        Err(error) => return failure::grpc_status_to_http_response(&error.into()),
    };

    let body = Body::new(Full::new(bytes.clone()));
    let response = rest.handle_call(method, parts.clone(), body).await;
    if response.status() != StatusCode::BAD_REQUEST {
        return response;
    }

    let Some((readable, problems)) = split_into_readable_reports_and_problems(&bytes) else {
        return response;
    };
    let results: Vec<Value> = if readable.is_empty() {
        Vec::new()
    } else {
        let readable = json!({ "inspections": readable }).to_string();
        let response = rest
            .handle_call(method, parts, Body::new(Full::new(readable.into())))
            .await;
        if !response.status().is_success() {
            return response;
        }
        let Ok(response) = response.into_body().collect().await else {
            return failure::grpc_status_to_http_response(&Status::internal(
                "the answer to the upload could not be read",
            ));
        };
        let mut response: Value = serde_json::from_slice(&response.to_bytes()).unwrap_or_default();
        serde_json::from_value(response["results"].take()).unwrap_or_default()
    };

    // One result for each report, in the original order.
    let mut results = results.into_iter();
    let merged = problems.into_iter().map(|problem| match problem {
        Some(problem) => json!({ "problem": problem }),
        None => results.next().unwrap_or_else(|| json!({})),
    });
    let merged = json!({ "results": merged.collect::<Vec<_>>() }).to_string();
    response_with_content_type("application/json", Body::new(Full::from(merged)))
}

/// Parses each inspection report of a batch by itself. Returns the readable reports, and for every report in order its problem
/// or `None`. The whole result is `None` if all reports are readable, or the body is no batch at all.
fn split_into_readable_reports_and_problems(
    body: &[u8],
) -> Option<(Vec<Value>, Vec<Option<Value>>)> {
    let mut body: Value = serde_json::from_str(&message::decode_json_body(body).ok()?).ok()?;
    let Value::Array(reports) = body.get_mut("inspections")?.take() else {
        return None;
    };
    let problems: Vec<Option<Value>> = reports.iter().map(find_report_parse_problem).collect();
    let readable: Vec<Value> = reports
        .into_iter()
        .zip(&problems)
        .filter(|(_, problem)| problem.is_none())
        .map(|(report, _)| report)
        .collect();

    (readable.len() < problems.len()).then_some((readable, problems))
}

/// Returns the problem of an unreadable report, as `tongguan.common.v1.Problem`.
fn find_report_parse_problem(report: &Value) -> Option<Value> {
    let input = &catalogue()
        .find_rest_method("POST", SINGLE_REPORT_PATH)?
        .input;
    let Value::Object(fields) = report else {
        return Some(problem_json("the report must be an object", &[]));
    };

    let error = message::json_to_dynamic_message(input, fields.clone()).err()?;
    let violations = error.violations();
    let message = match violations.as_slice() {
        [only] if !only.field.is_empty() => format!("{} {}", only.field, only.description),
        _ => error.to_string(),
    };
    Some(problem_json(&message, &violations))
}

fn problem_json(message: &str, violations: &[Violation]) -> Value {
    let violations = violations
        .iter()
        .map(|violation| { let Violation { field, description, reason, arguments } = violation; json!({ "field": field, "description": description, "reason": reason, "arguments": arguments }) });

    json!({
        "code": Code::InvalidArgument as i32,
        "reason": "ERROR_REASON_INVALID_FIELDS",
        "message": message,
        "fieldViolations": violations.collect::<Vec<_>>(),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn decimal_comma_is_reported_with_field_and_corrected_number() {
        let report = |value: Value| {
            json!({ "report": { "measurements": [
                { "item": "brake.axle_ratio", "value": 61.5, "unit": "%" },
                { "item": "brake.axle_ratio", "value": value, "unit": "%" },
            ]}})
        };
        assert_eq!(find_report_parse_problem(&report(json!(62.5))), None);

        let problem = find_report_parse_problem(&report(json!("62,5"))).unwrap();
        let violation = &problem["fieldViolations"][0];
        assert_eq!(violation["field"], "report.measurements[1].value");
        assert_eq!(
            violation["description"],
            "is \"62,5\", which is no number: write 62.5"
        );
    }
}
