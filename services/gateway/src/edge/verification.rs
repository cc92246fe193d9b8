//! The page at `/` of a gateway that runs without the console: a form that verifies a certificate, and its result.
//!
//! Where the console shares the port, it answers `/` itself. The small QR code of a printed certificate opens
//! `/?certificate=ID`. An id proves nothing, so the page asks for the text of the large code, which has the signature.

use std::collections::HashMap;

use http::request::Parts;
use http::{Method, Response, header};
use pbjson_types::Timestamp;
use serde_json::Value;
use tongguan_api::clearance::v1::export_clearance_client::ExportClearanceClient;
use tongguan_api::clearance::v1::sources::Recorder;
use tongguan_api::clearance::v1::verify_certificate_request::Presented;
use tongguan_api::clearance::v1::{self as pb, Side, Verdict, comparison};
use tongguan_api::common::v1::CarFinding;
use tongguan_border::demands::read_demands;
use tongguan_border::headline::{read_headline, translate_warning};
use tongguan_border::wire::read_decision;
use tongguan_border::{Reason, Signal};
use tongguan_language::findings::describe_finding;
use tongguan_language::user_text::quote;
use tongguan_language::{Language, Message, SHARED_TEXTS, message, text};
use tongguan_rpc::{Body, Routes, wire};
use tonic::metadata::MetadataMap;
use tonic::{Request, Status};

use super::failure;
use super::response::{response_with_content_type, with_header};
use super::rest::{forwarded_headers, read_body};
use super::text::escape_html;
use crate::Error;

const CLEARANCE: &str = "tongguan.clearance.v1.ExportClearance";
const STYLE: &str = include_str!("verification/style.css");

/// The page runs no script, loads nothing, and sends its form only to this host.
const CONTENT_SECURITY_POLICY: &str = "default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'";

/// A QR code holds 4,296 characters, and percent-encoding can triple them.
const MAX_FORM_BYTES: usize = 16 * 1024;

/// The signed values of a car that a person can compare, by their names in the signed record.
const CAR_FIELDS: [(&str, Message); 6] = [
    ("vin", message!("gateway-field-vin")),
    ("make", message!("gateway-field-make")),
    ("model", message!("gateway-field-model")),
    ("colour", message!("gateway-field-colour")),
    ("engine_tail", message!("gateway-field-engine-tail")),
    ("battery_tail", message!("gateway-field-battery-tail")),
];

fn render_banner(signal: Signal, sentences: &[&str], language: Language) -> String {
    let colour = match signal {
        Signal::Release => "green",
        Signal::CheckFirst => "amber",
        Signal::Stop => "red",
    };
    let sentences: Vec<String> = sentences
        .iter()
        .map(|sentence| escape_html(sentence))
        .collect();

    format!(
        "<p class='banner {colour}'><strong>{}</strong>{}</p>",
        signal.label(language),
        sentences.join("<br>")
    )
}

/// Renders the decision, the verdict and the certificate's headline.
fn render_decision_and_headline(verification: &pb::Verification, language: Language) -> String {
    let decision = read_decision(verification);
    let mut sentences = decision.list_objections(language);
    sentences.push(decision.severity().instruction(language));

    let mut html = render_banner(decision.signal(), &sentences, language);
    html += &html_paragraph(&explain_verdict(verification, language));
    if verification.record_json.is_empty() {
        return html;
    }

    let headline = read_headline(verification.headline.as_ref(), verification.simulated);
    html += &html_paragraph(&headline.kind.describe(language));
    for note in headline.notes(language) {
        html += &render_caution(&note);
    }
    html
}

pub(super) fn is_verification_form_post(parts: &Parts) -> bool {
    parts.method == Method::POST && parts.uri.path() == "/"
}

/// Returns the empty form.
pub(super) fn empty_form_page(parts: &Parts) -> Response<Body> {
    let language = preferred_language(parts);
    let query = parts.uri.query().unwrap_or_default();

    // Anybody can make a link, so the page repeats nothing but an id.
    let hint = form_urlencoded::parse(query.as_bytes())
        .find(|(name, _)| name == "certificate")
        .and_then(|(_, id)| id.parse::<uuid::Uuid>().ok())
        .map(|id| {
            html_paragraph(&text!(
                language,
                "gateway-verify-large-code",
                certificate = id.to_string()
            ))
        });

    render_page(&hint.unwrap_or_default(), language)
}

/// Verifies the certificate in a submitted form, and shows the result above an empty form.
pub(super) async fn verify_certificate(
    routes: &Routes,
    parts: &Parts,
    body: Body,
) -> Response<Body> {
    let language = preferred_language(parts);

    match verify_form_with_clearance_service(routes, parts, body).await {
        Ok(verification) => render_page(
            &render_verification_result(&verification, language),
            language,
        ),
        Err(status) => {
            // A failed call says nothing about the certificate, so it must not look like a refusal of the car.
            let cause = failure::summarize_status(&status).message;
            let sentences = [Reason::NotChecked.text(language), &cause];
            let banner = render_banner(Signal::CheckFirst, &sentences, language);
            let mut response = render_page(&banner, language);
            *response.status_mut() = failure::grpc_status_to_http_response(&status).status();
            response
        }
    }
}

async fn verify_form_with_clearance_service(
    routes: &Routes,
    parts: &Parts,
    body: Body,
) -> Result<pb::Verification, Status> {
    let form = read_body(body, MAX_FORM_BYTES).await?;
    let mut request = Request::new(parse_form(&form));
    *request.metadata_mut() = MetadataMap::from_headers(forwarded_headers(&parts.headers));

    let channel = routes.get(CLEARANCE).ok_or(Error::NotServed)?;
    let response = ExportClearanceClient::new(channel.clone())
        .verify_certificate(request)
        .await?;
    Ok(response.into_inner())
}

fn parse_form(form: &[u8]) -> pb::VerifyCertificateRequest {
    let fields: HashMap<_, _> = form_urlencoded::parse(form).collect();
    let field = |name: &str| fields.get(name).map_or("", |value| value.trim()).to_owned();

    let seen = pb::SeenOnCar {
        vin: field("vin"),
        colour: field("colour"),
        engine_tail: field("engine"),
        ..Default::default()
    };
    let side = if field("side") == "import" {
        Side::Import
    } else {
        Side::Export
    };

    pb::VerifyCertificateRequest {
        presented: Some(Presented::QrText(field("qr"))),
        seen: Some(seen).filter(|seen| *seen != pb::SeenOnCar::default()),
        side: side.into(),
        ..Default::default()
    }
}

fn preferred_language(parts: &Parts) -> Language {
    parts
        .headers
        .get(header::ACCEPT_LANGUAGE)
        .and_then(|value| Language::from_accept_language(value.to_str().ok()?))
        .unwrap_or_default()
}

/// Returns the page with this HTML above its form.
fn render_page(content: &str, language: Language) -> Response<Body> {
    let html = format!(
        include_str!("verification/page.html"),
        language = language.code(),
        style = STYLE,
        content = content,
        title = text!(language, "gateway-verify-title"),
        qr_text = text!(language, "gateway-verify-qr-text"),
        vin = text!(language, "gateway-verify-vin"),
        colour = text!(language, "gateway-verify-colour"),
        engine = text!(language, "gateway-verify-engine"),
        export = text!(language, "gateway-verify-export"),
        import = text!(language, "gateway-verify-import"),
        no_permit = text!(language, "gateway-verify-no-permit"),
        manual = text!(language, "gateway-verify-manual"),
    );

    let response = response_with_content_type("text/html; charset=utf-8", Body::new(html));
    let response = with_header(
        response,
        header::CONTENT_SECURITY_POLICY,
        CONTENT_SECURITY_POLICY,
    );
    let response = with_header(response, header::X_CONTENT_TYPE_OPTIONS, "nosniff");
    with_header(response, header::CACHE_CONTROL, "no-store")
}

/// Renders the result as HTML: a coloured banner with the decision, the signed data of the car, its export, and the age of the
/// status.
fn render_verification_result(verification: &pb::Verification, language: Language) -> String {
    let mut html = render_decision_and_headline(verification, language);

    for warning in &verification.warnings {
        html += &render_caution(translate_warning(warning, language));
    }
    for finding in &verification.car_findings {
        html += &render_finding(finding, language);
    }

    if let Ok(record) = serde_json::from_str::<Value>(&verification.record_json) {
        html += &render_car_table(&record["vehicle"], &verification.comparisons, language);
        let country = record["destination"].as_str().unwrap_or_default();
        html += &html_paragraph(&text!(
            language,
            "gateway-verify-destination",
            country = country
        ));
    }
    for line in read_demands(&verification.demands, language) {
        let (kind, level) = (line.kind.label(language), line.level.label(language));
        html += &html_paragraph(&format!("{kind} [{level}] {}", line.text));
    }
    for condition in &verification.conditions {
        let condition = if language == Language::Chinese {
            &condition.zh
        } else {
            &condition.en
        };
        html += &html_paragraph(&text!(
            language,
            "gateway-verify-condition",
            condition = condition.as_str()
        ));
    }
    if let Some(export) = &verification.export {
        let day = format_day(export.clear_time.as_ref()).unwrap_or_default();
        let recorder = match verification.sources.as_ref().map(pb::Sources::customs_use) {
            Some(Recorder::Authority) => text!(language, "certificate-recorder-authority"),
            Some(Recorder::Exporter) => text!(language, "certificate-recorder-exporter"),
            _ => text!(language, "certificate-recorder-unknown"),
        };
        html += &html_paragraph(&text!(
            language,
            "gateway-verify-cleared",
            recorder = recorder,
            day = day,
            declaration = quote(&export.declaration_number, language)
        ));
    }

    html += &html_paragraph(&describe_revocation_status_age(verification, language));
    html + &html_paragraph(&format!(
        "{} {}",
        verification.certificate_id,
        verification.findings.join(", ")
    ))
}

fn render_finding(finding: &CarFinding, language: Language) -> String {
    let day = tongguan_cars::evidence::day_of_finding(finding);
    let sentence = describe_finding(&finding.kind, &finding.source, &day, language);
    render_caution(&sentence)
}

fn render_caution(sentence: &str) -> String {
    format!("<p class='banner amber'>{}</p>", escape_html(sentence))
}

/// Returns the verdict as a sentence. At the importing border, a used certificate names the day on which its car arrived
/// before.
fn explain_verdict(verification: &pb::Verification, language: Language) -> String {
    let arrival = verification
        .export
        .as_ref()
        .and_then(|export| format_day(export.arrival_time.as_ref()));
    if verification.verdict() == Verdict::Used
        && verification.side() == Side::Import
        && let Some(day) = arrival
    {
        return text!(language, "gateway-verify-arrived-before", day = day);
    }

    match verdict_message(verification.verdict()) {
        Some(message) => message.text(language).to_owned(),
        None => text!(
            language,
            "gateway-verify-unknown-verdict",
            verdict = verification.verdict
        ),
    }
}

fn verdict_message(verdict: Verdict) -> Option<Message> {
    SHARED_TEXTS.for_code("gateway", verdict.as_str_name())
}

/// Shows each signed value beside the one that was seen on the car.
fn render_car_table(
    signed_car: &Value,
    comparisons: &[pb::Comparison],
    language: Language,
) -> String {
    let mut html = format!(
        "<table><tr><th><th>{}<th>{}",
        text!(language, "gateway-verify-signed"),
        text!(language, "gateway-verify-seen")
    );

    for (field, title) in CAR_FIELDS {
        let signed = signed_car[field].as_str().filter(|value| !value.is_empty());
        let comparison = comparisons
            .iter()
            .find(|comparison| comparison.field == field);
        if signed.is_none() && comparison.is_none() {
            continue;
        }

        let signed = escape_html(signed.unwrap_or(text!(language, "gateway-verify-not-stated")));
        let seen = escape_html(&comparison.map_or_default(observed_value_with_match_symbol));
        html.extend([
            "<tr><th>",
            title.text(language),
            "<td>",
            &signed,
            "<td>",
            &seen,
        ]);
    }

    html + "</table>"
}

fn observed_value_with_match_symbol(comparison: &pb::Comparison) -> String {
    let symbol = match comparison.result() {
        comparison::Result::Agrees => '✓',
        comparison::Result::PersonCompares => '?',
        _ => '✗',
    };
    format!("{} {symbol}", comparison.seen)
}

/// Says when the certificate's revocation status was read and how old it is, or that there is none.
fn describe_revocation_status_age(verification: &pb::Verification, language: Language) -> String {
    let Some(at) = verification.status_time.as_ref().and_then(wire::instant) else {
        return text!(language, "gateway-verify-no-status").to_owned();
    };

    let time = format!("{} {:02}:{:02}", at.date(), at.hour(), at.minute());
    let seconds = verification
        .status_age
        .as_ref()
        .map_or(0, |age| age.seconds);
    text!(
        language,
        "gateway-verify-status",
        time = time,
        seconds = seconds
    )
}

fn format_day(time: Option<&Timestamp>) -> Option<String> {
    Some(wire::instant(time?)?.date().to_string())
}

fn html_paragraph(text: &str) -> String {
    format!("<p>{}</p>", escape_html(text))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn all_verdicts() -> impl Iterator<Item = Verdict> {
        (1..).map_while(|number| Verdict::try_from(number).ok())
    }

    #[test]
    fn every_verdict_has_an_explanation_text() {
        for verdict in all_verdicts() {
            assert!(verdict_message(verdict).is_some(), "{verdict:?}");
        }

        let other_car = verdict_message(Verdict::OtherCar).unwrap();
        assert_eq!(
            other_car.text(Language::English),
            "Genuine certificate, but for another car."
        );
    }
}
