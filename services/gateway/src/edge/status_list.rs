//! Serves a status list at the URI that certificates name, in the form that the Token Status List specifies.

use http::request::Parts;
use http::{Method, Response, header};
use http_body_util::Full;
use tongguan_api::clearance::v1::GetStatusListRequest;
use tongguan_api::clearance::v1::export_clearance_client::ExportClearanceClient;
use tongguan_rpc::{Body, Routes};
use tonic::Status;

use super::response::{response_with_content_type, with_header};

const PATH_PREFIX: &str = "/.well-known/tongguan/status/";
const CLEARANCE: &str = "tongguan.clearance.v1.ExportClearance";

/// Returns the number of the list that a request asks for.
pub(super) fn requested_status_list_number(parts: &Parts) -> Option<u32> {
    let is_read = parts.method == Method::GET;
    let number = parts.uri.path().strip_prefix(PATH_PREFIX)?;
    number.parse().ok().filter(|_| is_read)
}

/// Fetches a signed status list from the clearance service. Verifiers read in it whether a certificate was revoked or
/// suspended.
pub(super) async fn serve_status_list(
    routes: &Routes,
    number: u32,
) -> Result<Response<Body>, Status> {
    let channel = routes
        .get(CLEARANCE)
        .cloned()
        .ok_or_else(|| Status::unavailable("clearance is not served here"))?;
    let request = GetStatusListRequest {
        list: format!("status/{number}"),
    };
    let list = ExportClearanceClient::new(channel)
        .get_status_list(request)
        .await?
        .into_inner();

    let body = Body::new(Full::new(list.token));
    let response = response_with_content_type("application/statuslist+cwt", body);
    // Anyone may check a certificate, also from a web page.
    Ok(with_header(
        response,
        header::ACCESS_CONTROL_ALLOW_ORIGIN,
        "*",
    ))
}
