//! What a browser fetches to check certificates by itself.

use axum::body::Body;
use tongguan_api::clearance::v1::verify_certificate_request::Presented;
use tongguan_api::clearance::v1::{GetStatusListRequest, GetTrustBundleRequest};
use tongguan_api::rest::UnaryRequest;

use super::MAX_FORM_BYTES;
use crate::api::refusal_error;
use crate::content::content_response;
use crate::form::read_public_multipart;
use crate::pages::{Page, PublicContext};
use crate::pictures::ScanError;
use crate::texts::text;
use crate::{address, scan};

pub(in crate::pages) async fn serve_trust_bundle(
    _: address::TrustBundle,
    public: PublicContext,
) -> Page {
    serve_published_document(&public, &GetTrustBundleRequest {}).await
}

pub(in crate::pages) async fn serve_status_list(
    _: address::StatusList,
    public: PublicContext,
) -> Page {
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
pub(in crate::pages) async fn read_qr_code_from_photo(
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
