//! One boxed channel type for local and remote services, so that callers need not know where a service runs.

use std::collections::HashMap;
use std::convert::Infallible;
use std::io;
use std::net::SocketAddr;
use std::sync::Arc;
use std::task::{Context, Poll};

use futures::future::BoxFuture;
use tonic::{Code, Status};
use tower::util::BoxCloneSyncService;
use tower::{Service, ServiceExt};

use crate::guard::DeadlineAndPanicGuard;
use crate::remote::{LoadBalancingClient, TlsSettingsLoader};
use crate::transport::{Body, PeerTls};
use crate::{ObservedCall, PeerError, Tasks, deadline, redact_address, trace};

/// The boxed service to which a [`Channel`] passes calls, for a layer between the two.
pub type BoxedTransport = BoxCloneSyncService<http::Request<Body>, http::Response<Body>, Status>;

/// Transport to a service, in this process or behind a socket. Generated clients accept it.
#[derive(Clone)]
pub struct Channel(BoxedTransport);

/// A future that starts a service. It is boxed so that the service's own crate compiles it once. Otherwise every binary that
/// starts the service would compile all of it again.
pub type ServiceStartup<'a, E> = BoxFuture<'a, Result<Channel, E>>;

/// Creates a channel to a service of this process, behind the same guard that sockets get. Its writes run as `tasks`.
///
/// Clears the request extensions, so that a service receives only metadata, as over a socket.
pub fn local<S>(server: S, tasks: &Tasks) -> Channel
where
    S: Service<http::Request<Body>, Response = http::Response<Body>, Error = Infallible>
        + Clone
        + Send
        + Sync
        + 'static,
    S::Future: Send + 'static,
{
    let guard = DeadlineAndPanicGuard {
        server,
        tasks: tasks.clone(),
    };
    let guarded = guard.map_request(|mut request: http::Request<Body>| {
        request.extensions_mut().clear();
        request
    });
    Channel(BoxCloneSyncService::new(
        guarded.map_err(|never: Infallible| match never {}),
    ))
}

/// Creates a channel to a service behind sockets. It connects on first use and reconnects by itself.
///
/// `uri` is `http://host:port`, or `https://host:port` of a server whose certificate a known authority signed. For other
/// authorities see [`remote_with`]. If the host has several addresses, each is a replica, and the healthy ones take calls in turn.
/// The channel resolves the name again every five seconds, so new replicas soon get calls and removed ones get none. Behind a
/// load balancer with one address, the server's maximum connection age gives new replicas their share.
pub fn remote(uri: &str) -> Result<Channel, PeerError> {
    remote_with(uri, None)
}

/// Like [`remote`], with the given TLS settings if `uri` is `https://host:port`.
pub fn remote_with(uri: &str, tls: Option<&PeerTls>) -> Result<Channel, PeerError> {
    remote_channel(
        uri,
        LoadBalancingClient::new(uri, tls.map(constant_tls_loader), None),
    )
}

/// Like [`remote_with`], but reads the TLS settings again whenever it resolves the name. Certificates are replaced while a
/// process runs. Logs and errors call the peer `service`.
pub fn remote_with_tls_reload<F>(
    service: &'static str,
    uri: &str,
    tls: F,
) -> Result<Channel, PeerError>
where
    F: Fn() -> io::Result<PeerTls> + Send + Sync + 'static,
{
    let client = LoadBalancingClient::new(uri, Some(Box::new(tls)), None);
    remote_channel(uri, client.map(|client| client.with_service_name(service)))
}

/// Like [`remote_with`], but takes the replicas' addresses from `resolve` instead of the host's name.
pub fn remote_with_resolver<F>(
    uri: &str,
    tls: Option<&PeerTls>,
    resolve: F,
) -> Result<Channel, PeerError>
where
    F: Fn() -> BoxFuture<'static, io::Result<Vec<SocketAddr>>> + Send + Sync + 'static,
{
    let tls = tls.map(constant_tls_loader);
    remote_channel(
        uri,
        LoadBalancingClient::new(uri, tls, Some(Arc::new(resolve))),
    )
}

/// Returns a loader that always gives these TLS settings.
fn constant_tls_loader(tls: &PeerTls) -> TlsSettingsLoader {
    let tls = tls.clone();
    Box::new(move || Ok(tls.clone()))
}

/// Wraps the client of a remote service in a channel. `remote` is `None` if `uri` could not be used, which becomes the error.
fn remote_channel(uri: &str, remote: Option<LoadBalancingClient>) -> Result<Channel, PeerError> {
    let remote = Arc::new(remote.ok_or_else(|| PeerError::Address(redact_address(uri)))?);
    if let Ok(runtime) = tokio::runtime::Handle::try_current() {
        runtime.spawn(LoadBalancingClient::watch_replicas(Arc::downgrade(&remote)));
    }

    let service = tower::service_fn(move |mut request| {
        let remote = remote.clone();
        let span = trace::start_client_span(&mut request, &remote.host, remote.port);
        let call = ObservedCall::to_peer(&request, span);
        async move { call.record_outcome(remote.call(request).await) }
    });
    Ok(Channel(BoxCloneSyncService::new(service)))
}

impl Channel {
    /// Wraps any gRPC service, such as a test layer that makes calls fail.
    pub fn from_service<S>(service: S) -> Self
    where
        S: Service<http::Request<Body>, Response = http::Response<Body>, Error = Status>
            + Clone
            + Send
            + Sync
            + 'static,
        S::Future: Send + 'static,
    {
        Self(BoxCloneSyncService::new(service))
    }

    /// Wraps a generated server without the guard, for health and reflection. Their streams last as
    /// long as their caller.
    pub fn from_server<S>(server: S) -> Self
    where
        S: Service<http::Request<Body>, Response = http::Response<Body>, Error = Infallible>
            + Clone
            + Send
            + Sync
            + 'static,
        S::Future: Send + 'static,
    {
        Self::from_service(server.map_err(|never: Infallible| match never {}))
    }

    /// Returns the inner service, which adds no trace and deadline headers. A layer that wraps a channel in a new channel uses
    /// it, so that the headers are added only once.
    pub fn into_transport(self) -> BoxedTransport {
        self.0
    }
}

impl Service<http::Request<Body>> for Channel {
    type Response = http::Response<Body>;
    type Error = Status;
    type Future = BoxFuture<'static, Result<Self::Response, Status>>;

    fn poll_ready(&mut self, context: &mut Context<'_>) -> Poll<Result<(), Status>> {
        self.0.poll_ready(context)
    }

    fn call(&mut self, mut request: http::Request<Body>) -> Self::Future {
        trace::inject_trace_context(request.headers_mut());
        deadline::propagate_to_request(&mut request);
        self.0.call(request)
    }
}

/// Routes each request to the channel of the service named in its path. An unknown service gets UNIMPLEMENTED.
#[derive(Clone, Default)]
pub struct Routes(Arc<HashMap<String, Channel>>);

impl Routes {
    /// Routes by full proto service name, such as `tongguan.registry.v1.VehicleRegistry`.
    pub fn new(channels: impl IntoIterator<Item = (String, Channel)>) -> Self {
        Self(Arc::new(channels.into_iter().collect()))
    }

    /// Returns these routes with one more.
    #[must_use]
    pub fn with_route(mut self, service: &str, channel: Channel) -> Self {
        Arc::make_mut(&mut self.0).insert(service.to_owned(), channel);
        self
    }

    /// The channel of a service, if there is a route.
    pub fn get(&self, service: &str) -> Option<&Channel> {
        self.0.get(service)
    }

    /// The names of all routed services, sorted.
    pub fn services(&self) -> Vec<&str> {
        let mut names: Vec<&str> = self.0.keys().map(String::as_str).collect();
        names.sort_unstable();
        names
    }
}

impl Service<http::Request<Body>> for Routes {
    type Response = http::Response<Body>;
    type Error = Infallible;
    type Future = BoxFuture<'static, Result<Self::Response, Infallible>>;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), Infallible>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, request: http::Request<Body>) -> Self::Future {
        let name = request.uri().path().split('/').nth(1).unwrap_or_default();
        let channel = self.0.get(name).cloned();
        Box::pin(async move {
            let response = match channel {
                Some(channel) => channel.oneshot(request).await,
                None => Err(Status::new(Code::Unimplemented, "no such service")),
            };
            Ok(response.unwrap_or_else(Status::into_http))
        })
    }
}
