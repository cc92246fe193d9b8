//! Protects every service: limits running calls, body sizes and answer times, and catches panics.

use std::convert::Infallible;
use std::panic::AssertUnwindSafe;
use std::sync::Arc;
use std::time::Duration;

use futures::FutureExt;
use http::{HeaderMap, Request, Response, header};
use http_body::Body as _;
use http_body_util::Limited;
use hyper::body::Incoming;
use tongguan_access::{Access, Priority};
use tongguan_meters::{REFUSALS, label};
use tongguan_rpc::{Body, CallPermit, with_call_permit};
use tonic::transport::server::TcpConnectInfo;
use tower::ServiceExt;
use tower::util::BoxCloneService;

use super::budget::ConnectionBudget;
use super::refusal::{Refusal, RefusalPage};
use crate::limit::AdaptiveLimit;

const HEALTH_CHECK_PATH: &str = "/grpc.health.v1.Health/Check";

/// A service that a listener serves. It is boxed, so that only this crate compiles the code of connections.
pub(super) type BoxedHttpService = BoxCloneService<Request<Body>, Response<Body>, Infallible>;

/// The service of one listener with its limits; cheap to clone.
#[derive(Clone)]
pub(super) struct LimitedService {
    pub(super) service: BoxedHttpService,
    pub(super) limit: AdaptiveLimit,
    pub(super) access: Option<Access>,
    pub(super) refusal_page: Option<RefusalPage>,
    pub(super) max_body_bytes: usize,
    pub(super) response_timeout: Duration,
}

impl LimitedService {
    /// Answers one request. If it is refused, or its service panics or hangs, responds with an error in the request's own
    /// protocol: gRPC, JSON, or a page for a browser.
    pub(super) async fn handle_request(
        self,
        request: Request<Incoming>,
        peer: TcpConnectInfo,
        budget: ConnectionBudget,
    ) -> Result<Response<Body>, Infallible> {
        let call = budget.charge_call();
        let is_grpc_call = is_grpc(request.headers());
        let page = self
            .refusal_page
            .filter(|_| {
                wants_page(request.headers())
                    && !request.headers().contains_key(header::AUTHORIZATION)
            })
            .map(|render| (render, request.method().clone(), request.headers().clone()));

        let response = match self.call_within_limits(request, peer, is_grpc_call).await {
            Ok(response) => response,
            Err(refusal) => {
                REFUSALS.add(1, &[label("reason", refusal.label())]);
                if is_grpc_call {
                    refusal.as_grpc()
                } else if let Some((render, method, headers)) = page {
                    refusal.as_page(render(&method, &headers, refusal.http_status()))
                } else {
                    refusal.as_json()
                }
            }
        };

        call.mark_answered();
        Ok(response)
    }

    /// Passes a request to the service once the concurrency limit admits it. Refuses it if the server is overloaded, the body
    /// is too large, or the service panics or takes too long.
    async fn call_within_limits(
        self,
        request: Request<Incoming>,
        peer: TcpConnectInfo,
        is_grpc_call: bool,
    ) -> Result<Response<Body>, Refusal> {
        let (mut parts, body) = request.into_parts();
        let priority = match &self.access {
            // An invalid token counts as none.
            Some(access) => Priority::of(access.authenticate(&parts.headers).ok().as_deref()),
            None => Priority::Clearance,
        };
        // A health check does not queue behind calls, or a busy replica would look like a dead one. With credentials it does,
        // because the gateway looks them up in its database.
        let is_health_check = is_grpc_call
            && parts.uri.path() == HEALTH_CHECK_PATH
            && !parts.headers.contains_key(header::AUTHORIZATION);
        let permit = if is_health_check {
            None
        } else {
            Some(Arc::new(
                self.limit
                    .acquire(priority)
                    .await
                    .ok_or(Refusal::Overloaded)?,
            ))
        };

        let method = latency_key_of_path(parts.uri.path(), is_grpc_call).to_owned();
        parts.extensions.insert(peer);
        let is_too_large = body.size_hint().lower() > self.max_body_bytes as u64;
        // A gRPC body is a stream of messages, and each message is limited when it is decoded.
        let body = if is_grpc_call {
            Body::new(body)
        } else if is_too_large && !wants_page(&parts.headers) {
            return Err(Refusal::TooLarge {
                max: self.max_body_bytes,
            });
        } else {
            Body::new(Limited::new(body, self.max_body_bytes))
        };

        let call = with_call_permit(
            permit.clone().map(|permit| permit as CallPermit),
            self.service.oneshot(Request::from_parts(parts, body)),
        );
        match tokio::time::timeout(self.response_timeout, AssertUnwindSafe(call).catch_unwind())
            .await
        {
            // From the outside in, the three results are those of the timeout, of catching a panic, and of the service.
            Ok(Ok(Ok(response))) => {
                if let Some(permit) = permit {
                    permit.record_completion(&method);
                }
                Ok(response)
            }
            Ok(Ok(Err(never))) => match never {},
            Ok(Err(_)) => Err(Refusal::Panicked),
            Err(_) => Err(Refusal::TooSlow),
        }
    }
}

/// The name under which calls are timed: the gRPC method, or the collection of a REST path without the names after it.
fn latency_key_of_path(path: &str, is_grpc_call: bool) -> &str {
    let segments = if is_grpc_call { 2 } else { 3 };
    let end = path.match_indices('/').nth(segments);
    end.map_or(path, |(at, _)| &path[..at])
}

/// True if a browser will show the answer to a person. The service then meets the limit while it reads, and words the refusal.
fn wants_page(headers: &HeaderMap) -> bool {
    headers
        .get(header::ACCEPT)
        .is_some_and(|types| types.as_bytes().starts_with(b"text/html"))
}

/// True for gRPC and gRPC-Web, whose clients read the outcome in `grpc-status`. All other clients read the HTTP status.
fn is_grpc(headers: &HeaderMap) -> bool {
    headers
        .get(header::CONTENT_TYPE)
        .is_some_and(|kind| kind.as_bytes().starts_with(b"application/grpc"))
}
