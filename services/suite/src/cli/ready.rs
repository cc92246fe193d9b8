//! `tongguan ready`: whether a process can serve, for health checks of containers and for scripts.
//!
//! Exit codes: 0 ready · 1 not ready, with the reasons · 2 wrong usage · 3 no answer.

use std::time::Duration;

use clap::Args;
use http::{Request, StatusCode};
use tongguan_rpc::{Body, Channel};
use tower::ServiceExt;

use super::{CommandError, local_url, open_channel, output};
use crate::Settings;

/// Timeout, usually shorter than that of health checks.
const TIMEOUT: Duration = Duration::from_secs(2);
/// Maximum size of the reasons that are read, in bytes.
const MAX_BODY_BYTES: usize = 64 * 1024;

#[derive(Debug, Args)]
pub(super) struct ReadyArgs {
    /// Address of the process's operators' port; by default `admin.listen` of the configuration.
    #[arg(long, value_name = "URL")]
    server: Option<String>,
}

impl ReadyArgs {
    pub(super) async fn run(self, settings: &Settings) -> Result<(), CommandError> {
        let address = self.server.unwrap_or_else(|| local_url(&settings.admin.0));
        let response = tokio::time::timeout(
            TIMEOUT,
            get_page(open_channel(&address, settings)?, "/readyz"),
        )
        .await;
        let Ok(Some((status, body))) = response else {
            let problem = "no answer: it is not running, it is still starting, or it listens elsewhere (`admin.listen`)";
            return Err(CommandError::Unreachable(format!("{address}: {problem}")));
        };

        output::print(&body);
        match status {
            StatusCode::OK => Ok(()),
            StatusCode::SERVICE_UNAVAILABLE => Err(CommandError::No),
            _ => Err(CommandError::Input(format!(
                "{address} is not the operators' port of a process (`admin.listen`)"
            ))),
        }
    }
}

/// Status and text of a short page; `None` if the port does not respond.
pub(super) async fn get_page(channel: Channel, path: &'static str) -> Option<(StatusCode, String)> {
    let mut request = Request::new(Body::empty());
    *request.uri_mut() = http::Uri::from_static(path);
    let response = channel.oneshot(request).await.ok()?;

    let status = response.status();
    let body = axum::body::Body::new(response.into_body());
    let bytes = axum::body::to_bytes(body, MAX_BODY_BYTES).await.ok()?;
    Some((status, String::from_utf8_lossy(&bytes).into_owned()))
}
