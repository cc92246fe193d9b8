//! Page that verifies certificates in the browser, and the data that it needs. A browser that cannot sends the form to the border page.

use askama::Template;
use axum::body::Body;
use http::Response;
use serde_json::json;
use tongguan_api::clearance::v1::verify_certificate_request::Presented;
use tongguan_api::clearance::v1::{
    GetStatusListRequest, GetTrustBundleRequest, Side, VerifyCertificateRequest,
};
use tongguan_api::rest::UnaryRequest;
use tongguan_language::headline::HeadlineKind;

use super::border::{SeenOnCar, read_presented_certificate};
use super::{Page, PublicContext};
use crate::address;
use crate::api::refusal_error;
use crate::border::{BorderSignal, VerificationExt as _};
use crate::content::content_response;
use crate::form::read_public_multipart;
use crate::page::{Layout, render_page};
use crate::pictures::ScanError;
use crate::scan;
use crate::texts::text;

/// Maximum size of a form with a photograph, in bytes.
const MAX_FORM_BYTES: u64 = 32 << 20;

#[derive(Template)]
#[template(path = "verify.html")]
struct VerifyPage {
    layout: Layout,
    /// ID of the certificate, from the second QR code on its printed page.
    certificate: String,
    seen: SeenOnCar,
}

pub(super) async fn show_verify_page(
    _: address::Verify,
    PublicContext { request, .. }: PublicContext,
) -> Response<Body> {
    render_page(&VerifyPage {
        layout: Layout::new(&request, None, "verify"),
        certificate: request.field("certificate").to_owned(),
        seen: SeenOnCar::default(),
    })
}

pub(super) async fn serve_trust_bundle(_: address::TrustBundle, public: PublicContext) -> Page {
    serve_published_document(&public, &GetTrustBundleRequest {}).await
}

pub(super) async fn serve_status_list(_: address::StatusList, public: PublicContext) -> Page {
    serve_published_document(&public, &GetStatusListRequest::default()).await
}

/// Passes on a document as the gateway publishes it.
async fn serve_published_document(public: &PublicContext, query: &impl UnaryRequest) -> Page {
    let gateway = public.console.api.client_for(&public.request, "");
    Ok(content_response(
        "application/json",
        gateway.call_for_bytes(query).await?,
    ))
}

/// Reads the QR code in a photograph, for browsers that cannot do this.
pub(super) async fn read_qr_code_from_photo(
    _: address::ReadCode,
    PublicContext { request, .. }: PublicContext,
    body: Body,
) -> Page {
    let upload = read_public_multipart(&request, body, MAX_FORM_BYTES).await?;
    let no_code = || refusal_error(422, text!(request.language, "console-no-code"));
    let file = upload.files.last().ok_or_else(no_code)?;

    let text = match scan::read_presented_file(file.bytes.clone()).await {
        Err(ScanError::TooLarge) => {
            return Err(refusal_error(
                413,
                text!(request.language, "console-picture-too-large"),
            ));
        }
        Err(ScanError::Busy) => {
            return Err(refusal_error(
                503,
                text!(request.language, "console-pictures-busy"),
            ));
        }
        Ok(Presented::QrText(text)) => text,
        _ => return Err(no_code()),
    };
    Ok(content_response("text/plain; charset=utf-8", text))
}

/// Tells the page's script what only the issuer knows about a certificate: its headline, waived steps and findings.
pub(super) async fn read_headline_from_issuer(
    _: address::ReadHeadline,
    PublicContext { console, request }: PublicContext,
    body: Body,
) -> Page {
    let locale = request.locale();
    let upload = read_public_multipart(&request, body, MAX_FORM_BYTES).await?;
    let no_code = || refusal_error(422, text!(locale.language, "console-no-code"));
    let presented = read_presented_certificate(&upload)
        .await
        .map_err(|_| no_code())?;
    let side = if upload.field("side") == "IMPORT" {
        Side::Import
    } else {
        Side::Export
    };

    let request_body = VerifyCertificateRequest {
        presented: Some(presented),
        side: side.into(),
        ..Default::default()
    };
    let gateway = console.api.client_for(&request, "");
    let verification = gateway.call(&request_body).await?;

    let headline = verification.to_headline().ok_or_else(no_code)?;
    let mut notes = headline.notes(locale.language);
    notes.extend(
        verification
            .car_findings
            .iter()
            .map(|finding| locale.describe_car_finding(finding)),
    );
    notes.extend(
        verification
            .alert_names()
            .map(|alert| locale.border_alert_label(alert).to_string()),
    );
    let json = json!({
        "title": headline.kind.title(locale.language),
        "meaning": headline.kind.meaning(locale.language),
        "allowsRelease": headline.kind.allows_release(),
        "hasObjection": !verification.is_good(),
        "stops": verification.to_signal() == BorderSignal::Stop,
        "verdict": locale.certificate_verdict_label(verification.verdict().as_str_name()),
        "notes": notes,
    });
    Ok(content_response("application/json", json.to_string()))
}

#[cfg(test)]
mod tests {
    #[test]
    fn page_has_a_name_for_each_signed_value_that_its_script_shows() {
        let script = include_str!("../../files/check.js");
        let page = include_str!("../../templates/verify.html");
        let (_, values) = script.split_once("const SIGNED = { ").unwrap();
        let (values, _) = values.split_once(" }").unwrap();
        let values = values.split(", ").filter_map(|value| value.split_once(':'));
        let fields: Vec<&str> = values.map(|(field, _)| field).collect();
        assert!(fields.contains(&"destination"), "{fields:?}");
        for field in fields {
            let name = format!("data-code=\"{field}\"");
            assert!(page.contains(&name), "{field}");
        }
    }
}
