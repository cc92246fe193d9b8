//! Reads a certificate in all its forms, and finds out which next steps a caller may take.

pub(crate) mod verification;

use tongguan_access::{Caller, Requirement, method_requirement};
use tongguan_api::clearance::v1 as pb;

use crate::certificates::service::Certificates;
use crate::certificates::wire;
use crate::error::Error;

/// Returns a certificate with its sources, and with the renderings that the request asks for: credential, signed statement of
/// sources, HTML and PDF. `find_latin_name` gives the exporter's name in Latin letters for its credit code.
pub(crate) async fn get_certificate<F: Future<Output = Result<String, Error>>>(
    service: &Certificates,
    caller: &Caller,
    request: pb::GetCertificateRequest,
    find_latin_name: impl FnOnce(String) -> F,
) -> Result<pb::Certificate, Error> {
    let id = wire::decode_certificate_id(&request.certificate_id)?;
    let issued = service.get_certificate(caller, id).await?;
    let credential = service
        .sign_credential_if_requested(&issued, request.with_credential)
        .await?;

    let background = service.certificate_background(caller, &issued).await?;
    let statement = match &background {
        Some(background) if request.with_sources_statement => {
            service
                .sign_sources(&issued, background.basis.sources.clone())
                .await?
        }
        _ => Vec::new(),
    };
    let latin_name = if request.with_html || request.with_pdf {
        let signed = tongguan_certificate::Certificate::from_cose(&issued.cose)?;
        find_latin_name(signed.record().exporter.clone()).await?
    } else {
        String::new()
    };
    let (html, pdf) = service
        .render_html_and_pdf(
            caller,
            &issued,
            background.as_ref(),
            latin_name,
            request.with_html,
            request.with_pdf,
        )
        .await?;

    let caveats = service.read_caveats(&caller.tenant, &issued).await?;
    let encoded = wire::encode_background(background.as_ref());
    Ok(pb::Certificate {
        warnings: wire::warnings::encode_caveats(&caveats),
        html,
        pdf: pdf.into(),
        credential,
        headline: encoded.headline,
        sources: encoded.sources,
        demands: encoded.demands,
        sources_statement: statement.into(),
        ..issued.into()
    })
}

/// True if the caller's token allows a method of this service. A check names only such methods as next steps.
pub(crate) fn is_method_allowed(caller: &Caller, rpc: &str) -> bool {
    match method_requirement(&format!("/tongguan.clearance.v1.ExportClearance/{rpc}")) {
        Some(Requirement::Scope(scope)) => caller.scopes.allows(scope),
        Some(Requirement::Nothing) => true,
        None => false,
    }
}
