//! Readiness of roles, reported over `grpc.health.v1`; the check of a role includes its database.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use tongguan_meters::{READY, label};
use tongguan_rpc::{Channel, Tasks};
use tonic_health::ServingStatus;
use tonic_health::server::HealthReporter;

/// A role is not ready if its check takes longer.
const CHECK_TIMEOUT: Duration = Duration::from_secs(5);
/// A request holds only the name of a service.
const MAX_REQUEST_BYTES: usize = 16 << 10;

/// Readiness of every role (service) that this process runs; cheap to clone. The empty name stands for all roles together.
#[derive(Clone)]
pub struct Health {
    reporter: HealthReporter,
    channel: Channel,
    roles: Arc<Mutex<BTreeMap<String, Readiness>>>,
    /// True once the process stops; it is never ready again.
    stopped: Arc<AtomicBool>,
}

/// Ok if a role can serve now; otherwise the reason, for its operator.
pub type Readiness = Result<(), String>;

impl Health {
    /// The full name of the service.
    pub const SERVICE: &str = "grpc.health.v1.Health";

    /// Creates the service; no role is ready yet.
    pub async fn new() -> Self {
        let (reporter, server) = tonic_health::server::health_reporter();
        reporter
            .set_service_status("", ServingStatus::NotServing)
            .await;
        Self {
            reporter,
            channel: Channel::from_server(server.max_decoding_message_size(MAX_REQUEST_BYTES)),
            roles: Arc::default(),
            stopped: Arc::default(),
        }
    }

    /// The service `grpc.health.v1.Health`.
    pub fn channel(&self) -> Channel {
        self.channel.clone()
    }

    /// Reports whether `role` (a full proto service name) can serve now.
    pub async fn set(&self, role: &str, ready: bool) {
        let reason = || "it cannot serve".to_owned();
        self.report(role, ready.then_some(()).ok_or_else(reason))
            .await;
    }

    /// Like [`Health::set`], with the reason if the role can not serve.
    pub async fn report(&self, role: &str, readiness: Readiness) {
        if self.stopped.load(Ordering::Acquire) {
            return;
        }

        let ready = readiness.is_ok();
        // The metric is not set on shutdown: its last value stays visible for minutes, and would look like a failure.
        READY.set(ready.into(), &[label("rpc.service", role.to_owned())]);

        let all_ready = {
            let mut roles = self.roles.lock().unwrap_or_else(PoisonError::into_inner);
            roles.insert(role.to_owned(), readiness);
            roles.values().all(Result::is_ok)
        };

        self.reporter
            .set_service_status(role, to_serving_status(ready))
            .await;
        self.reporter
            .set_service_status("", to_serving_status(all_ready))
            .await;
    }

    /// True if at least one role has reported, and every role that reported is ready.
    pub fn is_ready(&self) -> bool {
        let roles = self.roles.lock().unwrap_or_else(PoisonError::into_inner);
        !roles.is_empty() && roles.values().all(Result::is_ok)
    }

    /// Lists every role that is not ready, with the reason; for operators, not for the public.
    pub fn unready_roles(&self) -> Vec<(String, String)> {
        let roles = self.roles.lock().unwrap_or_else(PoisonError::into_inner);
        roles
            .iter()
            .filter_map(|(role, readiness)| Some((role.clone(), readiness.as_ref().err()?.clone())))
            .collect()
    }

    /// Runs `check_readiness` now and then every `interval` until the process stops, and reports the result for all `services`
    /// of one role. The check should include the role's database.
    pub async fn watch<C, F>(
        &self,
        tasks: &Tasks,
        services: &'static [&'static str],
        interval: Duration,
        mut check_readiness: C,
    ) where
        C: FnMut() -> F + Send + 'static,
        F: Future<Output = Readiness> + Send,
    {
        let readiness = check_readiness().await;
        for service in services {
            self.report(service, readiness.clone()).await;
        }

        let health = self.clone();
        let stopping = tasks.stopping();
        tasks.spawn("health", async move {
            // Starts as ready, so that the log also names a role that is not ready from the start.
            let mut previous = Ok(());
            while stopping
                .run_until_cancelled(tokio::time::sleep(interval))
                .await
                .is_some()
            {
                let readiness = tokio::time::timeout(CHECK_TIMEOUT, check_readiness())
                    .await
                    .unwrap_or_else(|_| {
                        Err(
                            "its database, or another system that it needs, does not answer"
                                .to_owned(),
                        )
                    });
                if stopping.is_cancelled() {
                    break;
                }

                if previous != readiness {
                    let why = readiness.as_ref().err().map(String::as_str);
                    tracing::warn!(
                        role = services.first(),
                        ready = why.is_none(),
                        why,
                        "readiness changed"
                    );
                }
                for service in services {
                    health.report(service, readiness.clone()).await;
                }
                previous = readiness;
            }
        });
    }

    /// Ends all `Watch` calls, which would otherwise keep the process from stopping.
    pub(crate) async fn end_watches(&self) {
        let mut reporter = self.reporter.clone();
        let names = self.unready_roles().into_iter().map(|(name, _)| name);
        for name in names.chain([String::new()]) {
            reporter.clear_service_status(&name).await;
        }
    }

    /// Reports that no role is ready any more, so that load balancers use other replicas while open calls finish.
    pub async fn stop(&self) {
        self.stopped.store(true, Ordering::Release);
        let names: Vec<String> = {
            let mut roles = self.roles.lock().unwrap_or_else(PoisonError::into_inner);
            let stopping =
                |readiness: &mut Readiness| *readiness = Err("it is stopping".to_owned());
            roles.values_mut().for_each(stopping);
            roles.keys().cloned().collect()
        };

        for name in names.iter().map(String::as_str).chain([""]) {
            self.reporter
                .set_service_status(name, ServingStatus::NotServing)
                .await;
        }
    }
}

fn to_serving_status(ready: bool) -> ServingStatus {
    if ready {
        ServingStatus::Serving
    } else {
        ServingStatus::NotServing
    }
}
