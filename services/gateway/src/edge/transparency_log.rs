//! The transparency log as static files (C2SP tlog-tiles): `checkpoint` and `tile/…` under `/.well-known/tongguan/log/`.

use bytes::Bytes;
use http::request::Parts;
use http::{Method, Response, StatusCode, header};
use http_body_util::Full;
use tongguan_api::clearance::v1 as clearance;
use tongguan_api::clearance::v1::export_clearance_client::ExportClearanceClient;
use tongguan_rpc::{Body, Routes};
use tonic::Code;

use super::response::{response_with_content_type, with_header};

/// Path prefix of the log.
const LOG_PATH_PREFIX: &str = "/.well-known/tongguan/log/";
const CLEARANCE: &str = "tongguan.clearance.v1.ExportClearance";

/// Returns the file of the log that a request asks for.
pub(crate) fn requested_log_file(parts: &Parts) -> Option<String> {
    let is_read = parts.method == Method::GET;
    let path = parts.uri.path().strip_prefix(LOG_PATH_PREFIX)?;
    let is_log_file = path == "checkpoint" || path.starts_with("tile/");
    (is_read && is_log_file).then(|| path.to_owned())
}

/// Returns the checkpoint or a tile of the log, as a static file server would. Tiles may be cached for ever.
pub(crate) async fn serve_log_file(routes: &Routes, path: String) -> Response<Body> {
    let content = fetch_checkpoint_or_tile(routes, &path).await;
    let (media_type, cache_control) = match content {
        Err(_) => ("text/plain", "no-cache"),
        Ok(_) if path == "checkpoint" => ("text/plain; charset=utf-8", "no-cache"),
        // A tile never changes. A fuller version of a partial tile has another name.
        Ok(_) => (
            "application/octet-stream",
            "public, max-age=31536000, immutable",
        ),
    };
    let status = match content {
        Ok(_) => StatusCode::OK,
        Err(Code::NotFound | Code::InvalidArgument) => StatusCode::NOT_FOUND,
        Err(_) => StatusCode::SERVICE_UNAVAILABLE,
    };

    let body = Body::new(Full::new(content.unwrap_or_default()));
    let mut response = response_with_content_type(media_type, body);
    *response.status_mut() = status;
    let response = with_header(response, header::CACHE_CONTROL, cache_control);
    // Anyone may mirror the log, also from a web page.
    with_header(response, header::ACCESS_CONTROL_ALLOW_ORIGIN, "*")
}

async fn fetch_checkpoint_or_tile(routes: &Routes, path: &str) -> Result<Bytes, Code> {
    let channel = routes.get(CLEARANCE).cloned().ok_or(Code::Unavailable)?;
    let mut client = ExportClearanceClient::new(channel);

    if path == "checkpoint" {
        let checkpoint = client
            .get_checkpoint(clearance::GetCheckpointRequest {})
            .await
            .map_err(|status| status.code())?;
        return Ok(checkpoint.into_inner().note.into());
    }

    let request = clearance::GetLogTileRequest {
        path: path.to_owned(),
    };
    let tile = client
        .get_log_tile(request)
        .await
        .map_err(|status| status.code())?;
    Ok(tile.into_inner().content)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn file_for(method: Method, path: &str) -> Option<String> {
        let request = http::Request::builder().method(method).uri(path).body(());
        requested_log_file(&request.unwrap().into_parts().0)
    }

    #[test]
    fn only_checkpoint_and_tiles_are_served_as_log_files() {
        let tile = "/.well-known/tongguan/log/tile/entries/x001/000.p/7";
        assert_eq!(
            file_for(Method::GET, tile).as_deref(),
            Some("tile/entries/x001/000.p/7")
        );
        let checkpoint = "/.well-known/tongguan/log/checkpoint";
        assert_eq!(
            file_for(Method::GET, checkpoint).as_deref(),
            Some("checkpoint")
        );
        assert_eq!(file_for(Method::POST, checkpoint), None);
        assert_eq!(
            file_for(Method::GET, "/.well-known/tongguan/log/keys"),
            None
        );
        assert_eq!(
            file_for(Method::GET, "/.well-known/tongguan/checkpoint"),
            None
        );
    }
}
