//! The request log: calls of programs to the API, and their results.

use askama::Template;
use tongguan_api::gateway::v1::{ListRequestsRequest, LoggedRequest};

use super::{Page, PageContext};
use crate::address;
use crate::page::{Layout, render_page};
use crate::texts::text;

#[derive(Template)]
#[template(path = "requests.html")]
struct RequestsPage {
    layout: Layout,
    requests: Vec<LoggedRequest>,
    id: String,
    failed: bool,
    next: String,
}

/// Helpers with which the templates display a [`LoggedRequest`].
trait LoggedRequestExt {
    fn css_class(&self) -> &'static str;

    /// The HTTP status, or the gRPC code for gRPC calls, whose HTTP status is always 200.
    fn format_status(&self) -> String;

    /// Duration of the call in milliseconds.
    fn format_duration(&self) -> String;
}

impl LoggedRequestExt for LoggedRequest {
    fn css_class(&self) -> &'static str {
        if self.code == 0 { "yes" } else { "no" }
    }

    fn format_status(&self) -> String {
        if self.method == "gRPC" {
            format!("gRPC {}", self.code)
        } else {
            format!("HTTP {}", self.status)
        }
    }

    fn format_duration(&self) -> String {
        let duration = self.duration.unwrap_or_default();
        let seconds = duration.seconds as f64 + f64::from(duration.nanos) / 1e9;
        format!("{:.0} ms", (seconds * 1_000.0).ceil())
    }
}

/// Shows one page of the log of API requests, filtered by request id or to failed ones.
pub(super) async fn show_request_log(_: address::Requests, context: PageContext) -> Page {
    let request = &context.request;
    let id = request.field("id");
    let failed = !request.field("failed").is_empty();

    let query = ListRequestsRequest {
        request_id: id.to_owned(),
        failed,
        page_token: request.field("after").to_owned(),
        ..Default::default()
    };
    let response = context.gateway.call(&query).await?;

    Ok(render_page(&RequestsPage {
        layout: context.layout("integrator"),
        requests: response.requests,
        id: id.to_owned(),
        failed,
        next: response.next_page_token,
    }))
}
