//! Adds a text in the caller's language to a refusal, as `google.rpc.LocalizedMessage`. The English `message` stays as it is.

use http::{HeaderMap, Response, header};
use http_body_util::BodyExt as _;
use tongguan_language::violations::KnownViolation;
use tongguan_language::{Arguments, Language, SHARED_TEXTS, text};
use tongguan_rpc::{Body, Violation, read_violations};
use tonic::{Code, Status};
use tonic_types::{ErrorDetails, ErrorInfo, LocalizedMessage, StatusExt as _};

use super::failure::{self, JsonErrorStatus};

/// Returns the language that a request asks for, in a header or in gRPC metadata.
pub(super) fn requested_language(headers: &HeaderMap) -> Option<Language> {
    let header = headers.get(header::ACCEPT_LANGUAGE)?;
    Language::from_accept_language(header.to_str().ok()?)
}

/// Localizes a response that is a refusal from its beginning, in any protocol.
pub(super) fn localize_response(response: &mut Response<Body>, language: Language) {
    match response.extensions().get::<JsonErrorStatus>() {
        Some(JsonErrorStatus(status)) => {
            *response.body_mut() = failure::status_to_json_body(&localize_status(status, language));
        }
        None => localize_grpc_status(response.headers_mut(), language),
    }
}

/// Localizes the refusal that may end a gRPC stream.
pub(super) fn localize_trailers(body: Body, language: Language) -> Body {
    Body::new(body.map_frame(move |mut frame| {
        if let Some(trailers) = frame.trailers_mut() {
            localize_grpc_status(trailers, language);
        }
        frame
    }))
}

/// Adds translated texts to the gRPC error in these headers or trailers. If the status grows too large,
/// `limit_status_size` first drops the translations of its wrong fields.
fn localize_grpc_status(headers: &mut HeaderMap, language: Language) {
    let Some(status) = Status::from_header_map(headers).filter(|status| status.code() != Code::Ok)
    else {
        return;
    };

    if let Err(error) = localize_status(&status, language).add_header(headers) {
        tracing::debug!(%error, "a refusal stays in English");
    }
}

/// Returns the status with texts for its reason and for its wrong fields.
fn localize_status(status: &Status, language: Language) -> Status {
    let mut details = details_with_localized_reason(status, language);

    if let Some(bad_request) = details.bad_request() {
        let mut violations = bad_request.field_violations.clone();
        let (with_arguments, _) = read_violations(&details);
        for (violation, Violation { arguments, .. }) in violations.iter_mut().zip(with_arguments) {
            violation.localized_message = KnownViolation::read(&violation.reason, &arguments)
                .and_then(|known| known.translate(language))
                .map(|text| LocalizedMessage::new(language.code(), text));
        }
        details.set_bad_request(violations);
    }

    Status::with_error_details(status.code(), status.message(), details)
}

fn details_with_localized_reason(status: &Status, language: Language) -> ErrorDetails {
    let mut details = failure::error_details_with_default_reason(status);
    let text = details
        .error_info()
        .and_then(|info| localized_reason_text(info, language));

    if let Some(text) = text {
        details.set_localized_message(language.code(), text);
    }
    details
}

/// Says what is wrong and what to do next; `None` for a reason that only a newer service knows.
fn localized_reason_text(info: &ErrorInfo, language: Language) -> Option<String> {
    let mut text = info
        .metadata
        .get("file_fault")
        .and_then(|fault| SHARED_TEXTS.for_code("file-fault", fault))
        .or_else(|| SHARED_TEXTS.for_code("refusal", &info.reason))?
        .text(language)
        .to_owned();

    // Each item of metadata that has a translation adds a sentence, in a fixed order.
    let mut metadata = Vec::from_iter(&info.metadata);
    metadata.sort();
    for (key, value) in metadata {
        if let Some(message) = SHARED_TEXTS.for_code("refusal-metadata", key)
            && !value.is_empty()
        {
            let sentence = message.format(language, &Arguments::from_iter([("value", value)]));
            text = text!(
                language,
                "refusal-with-metadata",
                text = text,
                sentence = sentence
            );
        }
    }

    Some(text)
}

#[cfg(test)]
mod tests {
    use http_body::Frame;
    use http_body_util::StreamBody;
    use tongguan_rpc::{MAX_PUBLIC_STATUS_BYTES, Violations, limit_status_size};

    use super::*;

    fn refuse_missing_fields(count: usize) -> HeaderMap {
        let mut violations = Violations::default();
        for index in 0..count {
            violations.text(&format!("vehicles[{index}].brand"), "", 40);
        }

        let mut headers = HeaderMap::new();
        Status::from(violations.finish().unwrap_err())
            .add_header(&mut headers)
            .unwrap();
        headers
    }

    #[test]
    fn every_error_reason_has_a_cause_and_a_next_step_in_each_language() {
        let reasons = tongguan_api::descriptors()
            .get_enum_by_name("tongguan.common.v1.ErrorReason")
            .unwrap();

        let mut lacking = Vec::new();
        for reason in reasons.values().filter(|reason| reason.number() != 0) {
            let name = reason.name().trim_start_matches("ERROR_REASON_");
            let message = SHARED_TEXTS.for_code("refusal", name);

            for language in Language::offered() {
                let text = message.map_or("", |message| message.text(language));
                let sentences = text.split_terminator(['.', '。']).count();
                let is_translated = language == Language::English
                    || message.is_some_and(|message| message.text(Language::English) != text);
                if sentences < 2 || !is_translated {
                    lacking.push(format!("{name} in {}", language.code()));
                }
            }
        }

        assert_eq!(lacking, [""; 0], "write two sentences in refusals.ftl");
    }

    #[tokio::test]
    async fn refusal_at_the_end_of_a_stream_is_localized() {
        let frames = [
            Frame::data(bytes::Bytes::from_static(b"first message")),
            Frame::trailers(refuse_missing_fields(1)),
        ];
        let body = Body::new(StreamBody::new(futures::stream::iter(
            frames.map(Ok::<_, Status>),
        )));

        let received = localize_trailers(body, Language::Chinese)
            .collect()
            .await
            .unwrap();

        let status = Status::from_header_map(received.trailers().unwrap()).unwrap();
        let localized = status.get_details_localized_message().unwrap();
        assert!(localized.message.starts_with("部分字段缺失或有误"));
        assert_eq!(received.to_bytes(), "first message");
    }

    #[test]
    fn many_wrong_fields_stay_within_the_metadata_limit_of_grpc_clients() {
        let mut headers = refuse_missing_fields(80);

        localize_grpc_status(&mut headers, Language::Russian);
        let mut response = Response::new(Body::empty());
        *response.headers_mut() = headers;
        let headers = limit_status_size(response, MAX_PUBLIC_STATUS_BYTES)
            .into_parts()
            .0
            .headers;

        assert!(headers["grpc-status-details-bin"].len() < 7_000);
        let details = Status::from_header_map(&headers)
            .unwrap()
            .get_error_details();
        assert_eq!(details.bad_request().unwrap().field_violations.len(), 80);
        assert_eq!(details.localized_message().unwrap().locale, "ru");
    }
}
