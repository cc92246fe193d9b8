//! gRPC's standard services on the public port: reflection and health. Like `/docs` and `/readyz`, they need no token.

use std::sync::Arc;
use std::time::Duration;

use futures::stream::{self, BoxStream};
use http::Request;
use tokio_util::sync::CancellationToken;
use tongguan_rpc::{Body, Channel, REFLECTION_SERVICES, Routes, build_reflection};
use tonic::Status;
use tonic_health::pb::health_check_response::ServingStatus;
use tonic_health::pb::health_server::{Health, HealthServer};
use tonic_health::pb::{HealthCheckRequest, HealthCheckResponse};
use tower::ServiceExt as _;

use super::ReadinessProbe;
use super::grpc_gzip::decompress_request;
use super::size_limit::SizeLimitedBody;

const HEALTH: &str = "grpc.health.v1.Health";

/// A request holds only the name of a service, a symbol or a file.
const MAX_REQUEST_BYTES: u64 = 16 << 10;
/// Interval at which `Watch` looks for a change.
const WATCH_INTERVAL: Duration = Duration::from_secs(1);

/// Returns `routes` with the standard services, which describe the services in `routes`.
pub(super) fn with_reflection_and_health(
    routes: &Routes,
    ready: ReadinessProbe,
    stopping: CancellationToken,
) -> Routes {
    let mut names = routes.services();
    names.push(HEALTH);
    let mut standard = build_reflection(&names);

    names.extend(REFLECTION_SERVICES);
    let health = HealthServer::new(GatewayHealth {
        services: names.into_iter().map(str::to_owned).collect(),
        ready,
        stopping,
    });
    standard.push((HEALTH.to_owned(), Channel::from_server(health)));

    standard
        .into_iter()
        .fold(routes.clone(), |routes, (name, channel)| {
            routes.with_route(&name, limit_request_size(channel))
        })
}

/// Wraps a channel so that it takes small requests only, compressed or not.
fn limit_request_size(channel: Channel) -> Channel {
    let limit_request = |request: Request<Body>| {
        decompress_request(request, MAX_REQUEST_BYTES, Arc::default()).map(|body| {
            Body::new(SizeLimitedBody::new(
                body,
                MAX_REQUEST_BYTES,
                Arc::default(),
            ))
        })
    };
    Channel::from_service(channel.into_transport().map_request(limit_request))
}

/// Reports the readiness of this process for each of its services. The reasons stay on the operators' port.
#[derive(Clone)]
struct GatewayHealth {
    services: Arc<[String]>,
    ready: ReadinessProbe,
    stopping: CancellationToken,
}

impl GatewayHealth {
    /// The empty name means the whole server.
    fn serving_status_of(&self, service: &str) -> ServingStatus {
        if !service.is_empty() && !self.services.iter().any(|name| name == service) {
            ServingStatus::ServiceUnknown
        } else if (self.ready)() {
            ServingStatus::Serving
        } else {
            ServingStatus::NotServing
        }
    }

    /// Waits until the status differs from `last`; `None` once the process stops.
    async fn wait_for_status_change(
        &self,
        service: &str,
        last: Option<ServingStatus>,
    ) -> Option<ServingStatus> {
        loop {
            let status = self.serving_status_of(service);
            if Some(status) != last {
                return Some(status);
            }
            if self.stopping.is_cancelled() {
                return None;
            }
            let _stopping = tokio::time::timeout(WATCH_INTERVAL, self.stopping.cancelled()).await;
        }
    }
}

fn health_response(status: ServingStatus) -> HealthCheckResponse {
    HealthCheckResponse {
        status: status.into(),
    }
}

#[tonic::async_trait]
impl Health for GatewayHealth {
    type WatchStream = BoxStream<'static, Result<HealthCheckResponse, Status>>;

    async fn check(
        &self,
        request: tonic::Request<HealthCheckRequest>,
    ) -> Result<tonic::Response<HealthCheckResponse>, Status> {
        match self.serving_status_of(&request.get_ref().service) {
            ServingStatus::ServiceUnknown => Err(Status::not_found("no service has this name")),
            status => Ok(tonic::Response::new(health_response(status))),
        }
    }

    async fn watch(
        &self,
        request: tonic::Request<HealthCheckRequest>,
    ) -> Result<tonic::Response<Self::WatchStream>, Status> {
        let health = self.clone();
        let service = request.into_inner().service;

        let changes = stream::unfold(None, move |last: Option<ServingStatus>| {
            let health = health.clone();
            let service = service.clone();
            async move {
                let status = health.wait_for_status_change(&service, last).await?;
                Some((Ok(health_response(status)), Some(status)))
            }
        });
        Ok(tonic::Response::new(Box::pin(changes)))
    }
}
