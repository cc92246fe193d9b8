//! The hardened server: one accept loop and one set of limits for every role and both protocols.
//!
//! The defaults of tonic and hyper are unsafe on a public port. One connection may open any number of streams, idle and half-open
//! connections stay for ever, and clients stay with the first replica they found. Here HTTP/2 (gRPC) and HTTP/1.1 (JSON) share
//! one port and each limit of [`ServerConfig`]. Bind first, then start up, then serve: a port conflict thus appears before
//! anything was written.

mod budget;
mod connection;
mod edge;
mod frames;
mod http1;
mod limits;
mod linger;
mod port;
mod refusal;
mod slots;
mod tls;

use std::convert::Infallible;
use std::io;
use std::net::SocketAddr;
use std::time::Duration;

use bytes::Bytes;
use http::{Request, Response};
use tokio::net::{TcpListener, TcpStream};
use tokio_util::task::TaskTracker;
use tongguan_access::Access;
use tongguan_meters::{REFUSALS, label};
use tongguan_rpc::{Body, MAX_PEER_STATUS_BYTES, limit_status_size};
use tower::{Service, ServiceExt};

pub use limits::ServerConfig;
pub use refusal::RefusalPage;
pub use tls::TlsConfig;

use crate::Error;
use crate::limit::AdaptiveLimit;
use crate::shutdown::Shutdown;
use connection::StreamExecutor;
use edge::LimitedService;
use port::Port;
use slots::ConnectionSlots;
use tls::OptionalTlsAcceptor;

/// A bound port that is not served yet.
pub struct Server {
    port: Port,
    address: SocketAddr,
    tls: OptionalTlsAcceptor,
    profile: ServerConfig,
    access: Option<Access>,
    refusal_page: Option<RefusalPage>,
}

impl Server {
    /// Reads the certificate, if any, and binds the port; clients that connect now wait in the kernel's queue.
    pub async fn bind(config: &ServerConfig) -> Result<Self, Error> {
        Self::reserve(config).await?.open()
    }

    /// Like [`Self::bind`], but clients are refused until [`Self::open`].
    pub(crate) async fn reserve(config: &ServerConfig) -> Result<Self, Error> {
        let tls = OptionalTlsAcceptor::new(&config.tls)?;
        let (port, address) = Port::reserve(&config.listen)
            .await
            .map_err(|cause| Error::Bind(config.listen.clone(), cause))?;
        Ok(Self {
            port,
            address,
            tls,
            profile: config.clone(),
            access: None,
            refusal_page: None,
        })
    }

    pub(crate) fn open(mut self) -> Result<Self, Error> {
        let bind_error = |cause| Error::Bind(self.profile.listen.clone(), cause);
        self.port = Port::Open(self.port.listen().map_err(bind_error)?);
        Ok(self)
    }

    /// Gives browsers a page in place of JSON when the listener itself refuses a request.
    #[must_use]
    pub fn with_refusal_page(mut self, page: RefusalPage) -> Self {
        self.refusal_page = Some(page);
        self
    }

    /// Under overload, serves calls by the urgency of their callers. Without this setting, all calls are equal.
    #[must_use]
    pub fn with_priorities(mut self, access: &Access) -> Self {
        self.access = Some(access.clone());
        self
    }

    /// The address of the listener; for port 0, with the port that the system chose.
    pub fn address(&self) -> SocketAddr {
        self.address
    }

    /// Serves until `stop` fires, then lets open calls finish. Returns when the last connection has ended.
    ///
    /// `service` gets every request of both protocols, with `tonic`'s `TcpConnectInfo` among its extensions.
    pub async fn serve<S, B>(self, service: S, stop: Shutdown)
    where
        S: Service<Request<Body>, Response = Response<B>, Error = Infallible>
            + Clone
            + Send
            + 'static,
        S::Future: Send,
        B: http_body::Body<Data = Bytes> + Send + 'static,
        B::Error: Into<Box<dyn std::error::Error + Send + Sync>>,
    {
        let listener = match self.port.listen() {
            Ok(listener) => listener,
            Err(error) => return tracing::error!(%error, "the port cannot be opened"),
        };
        let profile = self.profile;
        let slots =
            ConnectionSlots::new(profile.max_connections, profile.max_connections_per_address);
        let edge = LimitedService {
            service: service
                .map_response(|response: Response<B>| {
                    limit_status_size(response.map(Body::new), MAX_PEER_STATUS_BYTES)
                })
                .boxed_clone(),
            limit: AdaptiveLimit::new(profile.min_in_flight, profile.max_in_flight),
            access: self.access,
            refusal_page: self.refusal_page,
            max_body_bytes: profile.max_body_bytes,
            response_timeout: profile.answer,
        };

        let tracker = TaskTracker::new();
        let streams = StreamExecutor {
            tracker: tracker.clone(),
            hard_stop: stop.hard_stop_token(),
        };
        let builder = connection::http_connection_builder(&profile, streams);

        while let Some((socket, peer)) = accept(&listener, &stop).await {
            let Some(slot) = slots.try_acquire(peer.ip()) else {
                REFUSALS.add(1, &[label("reason", "connections")]);
                tracing::debug!("a connection over the limit was closed");
                continue;
            };

            let connection = connection::serve_connection(
                builder.clone(),
                socket,
                self.tls.clone(),
                edge.clone(),
                profile.clone(),
                stop.clone(),
            );
            tracker.spawn(async move {
                connection.await;
                drop(slot);
            });
        }

        // Frees the port for the next process while this one finishes its calls.
        drop(listener);
        tracker.close();
        tracker.wait().await;
    }
}

/// Accepts the next connection; `None` once the process stops.
async fn accept(listener: &TcpListener, stop: &Shutdown) -> Option<(TcpStream, SocketAddr)> {
    loop {
        let accepted = tokio::select! {
            biased;
            () = stop.wait_for_soft_stop() => return None,
            accepted = listener.accept() => accepted,
        };

        match accepted {
            Ok((socket, peer)) => {
                // Nagle's algorithm delays small answers. If turning it off fails, answers are only slower.
                let _slower = socket.set_nodelay(true);
                return Some((socket, peer));
            }
            Err(error) if is_connection_error(&error) => {}
            // Out of file descriptors or memory: give connections time to end instead of spinning.
            Err(error) => {
                tracing::warn!(%error, "connections cannot be accepted; trying again");
                tokio::select! {
                    () = stop.wait_for_soft_stop() => return None,
                    () = tokio::time::sleep(Duration::from_millis(100)) => {}
                }
            }
        }
    }
}

/// True for errors that concern only the connection just accepted.
fn is_connection_error(error: &io::Error) -> bool {
    use io::ErrorKind::{ConnectionAborted, ConnectionRefused, ConnectionReset, Interrupted};
    matches!(
        error.kind(),
        ConnectionAborted | ConnectionRefused | ConnectionReset | Interrupted
    )
}
