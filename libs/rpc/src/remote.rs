//! Client of a service behind sockets, which sends calls to the healthy addresses of the host name in turn.
//!
//! If a name has many addresses (a headless service), this module balances single calls. A load balancer with one address
//! balances whole connections. Servers close connections at a maximum age, so that a new replica gets its share.
//! A call goes to the next address only if no server processed it. That is so if the connection could not be made or was just
//! closing. Any other call is never sent twice. If no address takes the call, the name is resolved again at once, because it may
//! point to another host by then. Every call ends by its deadline, whatever the name server and the connections do.

use std::io;
use std::net::SocketAddr;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, PoisonError, RwLock, Weak};
use std::time::Duration;

use futures::future::{BoxFuture, join_all};
use http::Uri;
use tokio::sync::Mutex;
use tokio::time::{Instant, sleep, timeout, timeout_at};
use tongguan_meters::{AVOIDED_REPLICAS, label};
use tonic::transport::Endpoint;
use tonic::{Code, Status};

use crate::connector::CONNECT_TIMEOUT;
use crate::replica::{Replica, ReplicaHealth};
use crate::resend::{ReplayableBody, is_connect_failure, server_did_not_process_call};
use crate::stall::StallLimitedBody;
use crate::transport::{Body, PeerTls, root_cause, status_from_transport_error};
use crate::{LogThrottle, deadline};

/// How long the addresses of a name stay valid.
const ADDRESS_TTL: Duration = Duration::from_secs(5);
/// The same after a call that no address took. Not zero, because in an outage every call would resolve the name.
const ADDRESS_TTL_AFTER_FAILURE: Duration = Duration::from_millis(250);
/// Timeout for resolving a name.
const RESOLVE_TIMEOUT: Duration = Duration::from_secs(2);
/// How long a call waits for new addresses if it can use the old ones.
const REFRESH_WAIT: Duration = Duration::from_millis(200);
/// Pause between two health checks of a replica.
const PROBE_INTERVAL: Duration = Duration::from_secs(1);
/// Interval between pings while calls are open on a silent connection.
const PING_INTERVAL: Duration = Duration::from_secs(10);
/// A connection ends if a ping is not answered within this time.
const PING_TIMEOUT: Duration = Duration::from_secs(10);
/// Number of further attempts for a call that met closing connections. One closing connection can turn a call away twice.
const ATTEMPTS_WHILE_CLOSING: usize = 4;

/// Returns the current addresses of a service.
pub(crate) type AddressResolver =
    Arc<dyn Fn() -> BoxFuture<'static, io::Result<Vec<SocketAddr>>> + Send + Sync>;

/// Reads the current TLS settings.
pub(crate) type TlsSettingsLoader = Box<dyn Fn() -> io::Result<PeerTls> + Send + Sync>;

type Replicas = Arc<[Arc<Replica>]>;

/// Client of all replicas of a service.
pub(crate) struct LoadBalancingClient {
    uri: Uri,
    /// The host name on the peers' certificates.
    pub(crate) host: String,
    pub(crate) port: u16,
    /// The name of the service in logs and errors, such as `registry`.
    service: Option<&'static str>,
    tls: Option<TlsSettingsLoader>,
    resolve: AddressResolver,
    resolved: RwLock<ResolvedReplicas>,
    /// TLS settings of the existing connections. The lock is held while the name is resolved, so that only one caller resolves
    /// it.
    active_tls: Mutex<PeerTls>,
    next_replica: AtomicUsize,
    warnings: LogThrottle,
}

#[derive(Default)]
struct ResolvedReplicas {
    replicas: Replicas,
    resolved_at: Option<Instant>,
}

impl LoadBalancingClient {
    /// Creates the client of the service at `uri`, without connecting. `tls` applies to `https`, and to `grpc` beyond loopback, and `resolve` replaces
    /// the DNS look-up. `None` if the address or the TLS settings cannot be used.
    pub(crate) fn new(
        uri: &str,
        tls: Option<TlsSettingsLoader>,
        resolve: Option<AddressResolver>,
    ) -> Option<Self> {
        let uri: Uri = uri.parse().ok()?;
        let host = uri.host()?.trim_matches(['[', ']']).to_owned();
        let is_plaintext = match uri.scheme_str()? {
            "http" => true,
            "grpc" => tongguan_vocabulary::is_loopback_host(&host),
            "https" => false,
            // tonic would connect without encryption, even to `grpcs`.
            _ => return None,
        };
        let port = uri
            .port_u16()
            .unwrap_or(if is_plaintext { 80 } else { 443 });

        let default_tls: TlsSettingsLoader = Box::new(|| Ok(PeerTls::default()));
        let tls = (!is_plaintext).then(|| tls.unwrap_or(default_tls));
        let active_tls = match &tls {
            Some(read_tls) => read_tls().ok()?,
            None => PeerTls::default(),
        };

        let name = host.clone();
        let by_name: AddressResolver = Arc::new(move || {
            let name = name.clone();
            Box::pin(async move { Ok(tokio::net::lookup_host((name, port)).await?.collect()) })
        });

        let mut remote = Self {
            uri,
            host,
            port,
            service: None,
            tls,
            resolve: resolve.unwrap_or(by_name),
            resolved: RwLock::default(),
            active_tls: Mutex::default(),
            next_replica: AtomicUsize::default(),
            warnings: LogThrottle::default(),
        };

        // Refuses invalid certificates and keys now, not at the first call.
        let placeholder = SocketAddr::from(([127, 0, 0, 1], port));
        remote.build_endpoint(placeholder, &active_tls)?;
        remote.active_tls = Mutex::new(active_tls);
        Some(remote)
    }

    pub(crate) fn with_service_name(mut self, service: &'static str) -> Self {
        self.service = Some(service);
        self
    }

    fn format_address(&self) -> String {
        format!("{}:{}", self.host, self.port)
    }

    /// Configures the connection to one replica. With TLS, its certificate must name the service's host. `None` if the TLS
    /// settings are invalid.
    fn build_endpoint(&self, address: SocketAddr, active_tls: &PeerTls) -> Option<Endpoint> {
        let scheme = self.uri.scheme_str()?;
        let endpoint = Endpoint::from_shared(format!("{scheme}://{address}")).ok()?;
        let endpoint = match &self.tls {
            Some(_) => {
                let tls = active_tls.client_config().domain_name(&*self.host);
                endpoint.tls_config(tls).ok()?
            }
            None => endpoint,
        };

        Some(
            endpoint
                .origin(self.uri.clone())
                // This includes the TLS handshake.
                .connect_timeout(CONNECT_TIMEOUT * 2)
                .http2_keep_alive_interval(PING_INTERVAL)
                .keep_alive_timeout(PING_TIMEOUT),
        )
    }

    /// Reads the TLS settings again and returns true if they changed. Unusable settings, such as a half-written certificate,
    /// leave the old ones in force.
    fn reload_tls(&self, active_tls: &mut PeerTls, address: SocketAddr) -> bool {
        let Some(read_tls) = &self.tls else {
            return false;
        };

        let cause = match read_tls() {
            Ok(new_tls) if new_tls == *active_tls => return false,
            Ok(new_tls) if self.build_endpoint(address, &new_tls).is_some() => {
                *active_tls = new_tls;
                return true;
            }
            Ok(_) => "the certificate and the key do not belong together".to_owned(),
            Err(error) => error.to_string(),
        };

        if self.warnings.should_log() {
            tracing::warn!(peer = %self.host, cause, "our certificate could not be reloaded; the old one stays in use");
        }
        false
    }

    /// Returns all replicas, and resolves the name again if the addresses are older than `max_age`.
    async fn current_replicas(self: &Arc<Self>, max_age: Duration) -> Replicas {
        let (replicas, is_fresh) = self.cached_replicas(max_age);
        if is_fresh {
            return replicas;
        }

        // The caller passes a shorter `max_age` than `ADDRESS_TTL` only after all old addresses have failed.
        let may_use_old = !replicas.is_empty() && max_age == ADDRESS_TTL;
        // The lock is held while another call resolves the name. Use the old addresses instead of waiting for it.
        if may_use_old && self.active_tls.try_lock().is_err() {
            return replicas;
        }

        let remote = self.clone();
        #[expect(
            clippy::disallowed_methods,
            reason = "the task ends by its own timeout; later calls need its result even if this call ends first"
        )]
        let refresh = tokio::spawn(async move { remote.refresh_replicas(max_age).await });
        let wait = if may_use_old {
            REFRESH_WAIT
        } else {
            RESOLVE_TIMEOUT
        };
        let _still_resolving = timeout(wait, refresh).await;

        let (replicas, _is_fresh) = self.cached_replicas(max_age);
        replicas
    }

    /// Returns the known replicas, and true if they were resolved less than `max_age` ago. An empty list expires sooner.
    fn cached_replicas(&self, max_age: Duration) -> (Replicas, bool) {
        let resolved = self.resolved.read().unwrap_or_else(PoisonError::into_inner);
        let max_age = if resolved.replicas.is_empty() {
            ADDRESS_TTL_AFTER_FAILURE
        } else {
            max_age
        };

        let is_fresh = resolved
            .resolved_at
            .is_some_and(|time| time.elapsed() < max_age);
        (resolved.replicas.clone(), is_fresh)
    }

    /// Resolves the name. An address that stays keeps its channel and connection, unless the TLS settings changed.
    async fn refresh_replicas(&self, max_age: Duration) {
        let mut active_tls = self.active_tls.lock().await;

        // Another call may have resolved the name while this one waited for the lock.
        let (old, is_fresh) = self.cached_replicas(max_age);
        if is_fresh {
            return;
        }

        let addresses = match timeout(RESOLVE_TIMEOUT, (self.resolve)()).await {
            Ok(Ok(addresses)) if !addresses.is_empty() => addresses,
            outcome => {
                tracing::debug!(?outcome, "a peer's host name could not be resolved");
                // Otherwise every call would wait for another attempt.
                return self.store_replicas(old);
            }
        };

        let tls_changed = self.reload_tls(&mut active_tls, addresses[0]);
        let replicas = addresses
            .into_iter()
            .filter_map(|address| {
                let existing = old.iter().find(|replica| replica.address == address);
                match existing {
                    Some(replica) if !tls_changed => Some(replica.clone()),
                    _ => Some(Arc::new(Replica::new(
                        address,
                        self.build_endpoint(address, &active_tls)?,
                    ))),
                }
            })
            .collect();
        self.store_replicas(replicas);
    }

    /// Replaces the known replicas, which count as freshly resolved.
    fn store_replicas(&self, replicas: Replicas) {
        let mut resolved = self
            .resolved
            .write()
            .unwrap_or_else(PoisonError::into_inner);
        resolved.replicas = replicas;
        resolved.resolved_at = Some(Instant::now());
    }

    /// Returns the replicas in the order in which one call tries them: the healthiest ones in turn, and then the others. None
    /// is left out, so calls still flow if all are sick.
    fn order_replicas_for_call(&self, replicas: &[Arc<Replica>]) -> Vec<Arc<Replica>> {
        let mut ordered: Vec<_> = replicas
            .iter()
            .map(|replica| (replica.health(), replica))
            .collect();
        ordered.sort_by_key(|(health, _)| *health);

        let turn = self.next_replica.fetch_add(1, Ordering::Relaxed);
        if let Some(healthiest) = ordered
            .chunk_by_mut(|(first, _), (second, _)| first == second)
            .next()
        {
            healthiest.rotate_left(turn % healthiest.len());
        }
        ordered
            .into_iter()
            .map(|(_, replica)| replica.clone())
            .collect()
    }

    /// Checks the health of the replicas until the client is dropped. It does so without calls too, so that the first call
    /// after a pause already avoids a sick replica.
    pub(crate) async fn watch_replicas(client: Weak<Self>) {
        loop {
            sleep(PROBE_INTERVAL).await;
            let Some(client) = client.upgrade() else {
                return;
            };
            client.probe_replicas().await;
        }
    }

    async fn probe_replicas(self: &Arc<Self>) {
        let replicas = self.current_replicas(ADDRESS_TTL).await;
        // With one address, calls have no choice.
        let probed = if replicas.len() > 1 {
            &replicas[..]
        } else {
            &[]
        };

        let peer = self.format_address();
        join_all(
            probed
                .iter()
                .map(|replica| replica.update_health(self.service, &peer)),
        )
        .await;

        for health in ReplicaHealth::AVOIDED {
            let count = probed
                .iter()
                .filter(|replica| replica.health() == health)
                .count();
            AVOIDED_REPLICAS.set(
                count as u64,
                &[label("peer", peer.clone()), label("reason", health.label())],
            );
        }
    }

    /// Sends a request to one of the replicas, and fails when its deadline passes. Unless the response is a stream, the
    /// deadline also covers its body.
    pub(crate) async fn call(
        self: &Arc<Self>,
        request: http::Request<Body>,
    ) -> Result<http::Response<Body>, Status> {
        let deadline = deadline::of_outgoing_request(&request);
        let has_single_response = deadline::has_single_response(request.uri().path());

        let response = timeout_at(deadline, self.send_to_replicas(request, deadline))
            .await
            .map_err(|_| deadline::exceeded_status())??;

        if has_single_response {
            return Ok(response.map(|body| StallLimitedBody::wrap(body, deadline)));
        }
        Ok(response)
    }

    /// Sends a call to the next replica, and to the following ones as long as no replica processed it.
    async fn send_to_replicas(
        self: &Arc<Self>,
        request: http::Request<Body>,
        deadline: Instant,
    ) -> Result<http::Response<Body>, Status> {
        let mut replicas = self.order_replicas_for_call(&self.current_replicas(ADDRESS_TTL).await);
        let (mut head, body) = request.into_parts();
        let message = ReplayableBody::new(body);

        let mut cause = "its host name could not be resolved".to_owned();
        let mut failure = status_from_transport_error(self.service, &cause);
        let mut attempt = 0;
        let mut extra_attempts = 0;
        let mut resolved_again = false;

        while let Some(replica) = replicas.get(attempt % replicas.len().max(1)) {
            let error = match replica.send(head.clone(), &message).await {
                Ok(response) => return Ok(response),
                Err(error) => error,
            };

            cause = root_cause(&error);
            failure = status_from_transport_error(self.service, &cause);
            let unprocessed = server_did_not_process_call(&error);
            if failure.code() == Code::DeadlineExceeded || !message.may_retry(unprocessed) {
                break;
            }

            let time_left = deadline.saturating_duration_since(Instant::now());
            deadline::set_timeout(&mut head.headers, time_left);

            // A server that was reached and did not get the call is closing a connection, and will take the next one.
            if !is_connect_failure(&error) {
                extra_attempts = ATTEMPTS_WHILE_CLOSING;
            }

            attempt += 1;
            // Try each address once and the first one twice, because a connection that has just ended is then opened again.
            if attempt <= replicas.len() + extra_attempts {
                continue;
            }
            // All addresses have failed. Resolve the host name again, only once, and start over if that gives a new address.
            if resolved_again {
                break;
            }

            let new_replicas = self.current_replicas(ADDRESS_TTL_AFTER_FAILURE).await;
            let was_tried =
                |new: &Arc<Replica>| replicas.iter().any(|tried| tried.address == new.address);
            if new_replicas.iter().all(was_tried) {
                break;
            }
            replicas = self.order_replicas_for_call(&new_replicas);
            attempt = 0;
            extra_attempts = 0;
            resolved_again = true;
        }

        if failure.code() == Code::Unavailable {
            let (service, peer) = (self.service, self.format_address());
            if self.warnings.should_log() {
                tracing::warn!(service, peer, cause, "a peer cannot be reached");
            } else {
                tracing::debug!(service, peer, cause, "a peer cannot be reached");
            }
        }
        Err(failure)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_http_https_and_grpc_schemes_are_accepted() {
        for (uri, is_accepted) in [
            ("http://localhost:7070", true),
            ("grpc://localhost:7070", true),
            ("grpcs://localhost:7070", false),
            ("localhost:7070", false),
        ] {
            assert_eq!(
                LoadBalancingClient::new(uri, None, None).is_some(),
                is_accepted,
                "{uri}"
            );
        }
    }
}
