//! One replica of a remote service, and what `grpc.health.v1` says about it.
//!
//! The kernel accepts connections for a frozen process, and a process without its database still reads calls. So only an
//! answer to a health check shows that a replica can serve.

use std::convert::Infallible;
use std::error::Error as _;
use std::future::pending;
use std::net::SocketAddr;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use http::request::Parts;
use http::{Request, Response, Uri};
use tokio::time::{sleep, timeout};
use tonic::transport::{Channel, Endpoint};
use tonic_health::pb::HealthCheckRequest;
use tonic_health::pb::health_check_response::ServingStatus;
use tonic_health::pb::health_client::HealthClient;
use tower::ServiceExt as _;

use crate::Body;
use crate::connector::Connector;
use crate::resend::{ReplayableBody, is_connect_failure};

/// A replica is silent if it answers neither a health check nor any call within this time.
const PROBE_TIMEOUT: Duration = Duration::from_secs(1);
/// A call whose message is still unsent after this time may wait for a connection that has closed.
const STRANDED_AFTER: Duration = Duration::from_millis(200);

/// The state of a replica, from the best to the worst for a call.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ReplicaHealth {
    #[default]
    Serving,
    /// It says that it cannot serve, as without its database or while it stops.
    NotReady,
    /// It refuses connections.
    Closed,
    /// It does not answer. A call to it would wait until its deadline.
    Silent,
}

impl ReplicaHealth {
    /// The states in which calls prefer other replicas.
    pub(crate) const AVOIDED: [Self; 3] = [Self::NotReady, Self::Closed, Self::Silent];

    /// The name in logs and metrics.
    pub(crate) fn label(self) -> &'static str {
        match self {
            Self::Serving => "serving",
            Self::NotReady => "not_ready",
            Self::Closed => "closed",
            Self::Silent => "silent",
        }
    }
}

/// One address of a service.
pub(crate) struct Replica {
    pub(crate) address: SocketAddr,
    endpoint: Endpoint,
    channel: Channel,
    /// True if the replica has answered a call since the last health check began.
    has_answered: AtomicBool,
    probe: Mutex<ProbeState>,
}

#[derive(Default)]
struct ProbeState {
    health: ReplicaHealth,
    /// Health checks have their own connection, because the calls to a busy replica may use all streams of theirs.
    channel: Option<Channel>,
}

impl Replica {
    /// Connects at the first call.
    pub(crate) fn new(address: SocketAddr, endpoint: Endpoint) -> Self {
        Self {
            address,
            channel: connect_lazily(address, &endpoint),
            endpoint,
            has_answered: AtomicBool::default(),
            probe: Mutex::default(),
        }
    }

    pub(crate) async fn send(
        &self,
        head: Parts,
        message: &ReplayableBody,
    ) -> Result<Response<Body>, tonic::transport::Error> {
        let request = Request::from_parts(head, message.start_attempt());
        let response = tokio::select! {
            biased;
            response = self.channel.clone().oneshot(request) => response?,
            never = self.release_stranded_call(message) => match never {},
        };

        self.has_answered.store(true, Ordering::Relaxed);
        Ok(response)
    }

    /// Makes a call fail, and so be sent again, if it is stranded in the queue of a closed connection.
    ///
    /// hyper can queue a call just after its connection has closed and emptied that queue. Such a call
    /// fails only when tonic drops the connection, which it does at the channel's next call. A health
    /// check is that next call.
    async fn release_stranded_call(&self, message: &ReplayableBody) -> Infallible {
        sleep(STRANDED_AFTER).await;
        if message.is_unsent() {
            let mut client = HealthClient::new(self.channel.clone());
            let _any_outcome = Box::pin(client.check(HealthCheckRequest::default())).await;
        }
        pending().await
    }

    pub(crate) fn health(&self) -> ReplicaHealth {
        self.lock_probe().health
    }

    /// Checks the replica's health once, and logs a change under the names of its service and its host.
    pub(crate) async fn update_health(&self, service: Option<&str>, peer: &str) {
        let Some(health) = self.probe_health().await else {
            return;
        };
        if std::mem::replace(&mut self.lock_probe().health, health) == health {
            return;
        }

        let replica = self.address;
        if health == ReplicaHealth::Serving {
            tracing::info!(service, peer, %replica, "a replica gets calls again");
        } else {
            tracing::warn!(service, peer, %replica, reason = health.label(), "calls avoid a replica");
        }
    }

    /// Returns `None` if the check shows nothing, as when its connection has just reached its maximum age.
    async fn probe_health(&self) -> Option<ReplicaHealth> {
        let channel = self.lock_probe().channel.take();
        let channel = channel.unwrap_or_else(|| connect_lazily(self.address, &self.endpoint));
        let mut client = HealthClient::new(channel.clone());

        self.has_answered.store(false, Ordering::Relaxed);
        let Ok(outcome) = timeout(PROBE_TIMEOUT, client.check(HealthCheckRequest::default())).await
        else {
            // The next check opens a new connection, because this one may stay silent after the network has recovered.
            let is_only_busy = self.has_answered.load(Ordering::Relaxed);
            return (!is_only_busy).then_some(ReplicaHealth::Silent);
        };
        self.lock_probe().channel = Some(channel);

        match outcome {
            Ok(response) if response.get_ref().status() == ServingStatus::NotServing => {
                Some(ReplicaHealth::NotReady)
            }
            Err(status) if is_connect_failure(&status) => Some(ReplicaHealth::Closed),
            Err(status) if status.source().is_some() => None,
            // A refusal is an answer too, such as that of a proxy without the health service.
            Ok(_) | Err(_) => Some(ReplicaHealth::Serving),
        }
    }

    fn lock_probe(&self) -> MutexGuard<'_, ProbeState> {
        self.probe.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn connect_lazily(address: SocketAddr, endpoint: &Endpoint) -> Channel {
    let connector = Connector::new(address);
    endpoint
        .connect_with_connector_lazy(tower::service_fn(move |_: Uri| connector.clone().connect()))
}
