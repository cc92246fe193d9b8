//! Converts the request log to and from proto.

use std::time::Duration;

use tongguan_access::Caller;
use tongguan_api::gateway::v1 as pb;
use tongguan_rpc::{Violations, wire};
use tongguan_vocabulary::FieldFault;

use crate::Error;
use crate::events::request_log::store::{LoggedRequest, RequestLogFilter};
use crate::paging::PageRequest;
use crate::rights::owner_key;

const MAX_REQUEST_ID_CHARS: usize = 100;

/// Reads the filter and the page. If a tenant has several parties, each sees only its own requests.
pub(crate) fn parse_list_request(
    caller: &Caller,
    request: &pb::ListRequestsRequest,
) -> Result<(RequestLogFilter, PageRequest), Error> {
    let size = request.page_size;
    let mut violations = Violations::default();
    let request_id =
        violations.optional_text("request_id", &request.request_id, MAX_REQUEST_ID_CHARS);
    violations.check((0..=1_000).contains(&size), "page_size", || {
        FieldFault::out_of_range(
            0,
            1_000,
            format!("is {size}; 1 to 1,000 are taken, 0 means 50"),
        )
    });
    violations.finish()?;

    let failed = if request.failed { "failed" } else { "" };
    let query = ["requests", caller.tenant.as_str(), &request_id, failed];
    let page = PageRequest::parse(&query, &request.page_token, size, 1_000)?;

    let query = RequestLogFilter {
        exporter: owner_key(caller),
        request_id,
        failed: request.failed,
        before: page.after,
        limit: page.fetch_limit,
    };
    Ok((query, page))
}

/// Converts a page of the request log. Paths and error messages can contain VINs, so they are left out for a caller who may not
/// see VINs.
pub(crate) fn encode_page(
    page: &PageRequest,
    requests: Vec<LoggedRequest>,
    caller_may_see_vins: bool,
) -> pb::ListRequestsResponse {
    let (requests, next_page_token) = page.cut_to_page_with_next_token(requests, |last| last.id);

    let hide_unless_allowed = |text: String| {
        if caller_may_see_vins {
            text
        } else {
            String::new()
        }
    };
    let requests = requests.into_iter().map(|request| pb::LoggedRequest {
        request_id: request.request_id,
        time: Some(wire::timestamp(request.received_at.0)),
        caller: request.caller,
        method: request.method,
        path: hide_unless_allowed(request.path),
        status: request.http_status as u32,
        code: request.code as i32,
        message: hide_unless_allowed(request.message),
        duration: Some(Duration::from_micros(request.duration_micros as u64).into()),
    });

    pb::ListRequestsResponse {
        requests: requests.collect(),
        next_page_token,
    }
}
