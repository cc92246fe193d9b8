//! The gateway: the public API in JSON and gRPC on one port, with answers combined from all services.
//!
//! Its features are `edge`, `accounts`, `readiness`, `events`, `audit`, `sandbox` and `api_docs`. They share the other modules.
//! This file builds each feature and starts its workers.

mod accounts;
mod api_docs;
mod audit;
mod config;
mod edge;
mod error;
mod events;
mod hash_chain;
mod idempotency;
mod list_memory;
mod memory_limit;
mod paging;
mod peers;
mod readiness;
mod retention;
mod rights;
mod rule_versions;
mod sandbox;
mod secret;
mod startup;
mod store;
mod unix_micros;
mod version;

pub use accounts::domain::AccountError;
pub use accounts::service::OperatorAccounts;
pub use config::{
    Config, NatsConfig, ParseQuotaMultiplierError, Quota, Quotas, SignInConfig,
    TenantQuotaMultiplier,
};
pub use edge::caller::{BackupStatus, InstallationStatus};
pub use edge::{HttpApi, HttpDependencies, ReadinessProbe};
pub use error::Error;
pub use events::broker::login::{BrokerReport, check_broker_connection};
pub use peers::Peers;
pub use readiness::domain::{JobChangeError, JobState, SimulatedFault};
pub use version::Version;

use std::sync::Arc;

use aws_lc_rs::hmac;
use tongguan_access::Access;
use tongguan_api::gateway::v1::accounts_server::AccountsServer;
use tongguan_api::gateway::v1::audit_server::AuditServer;
use tongguan_api::gateway::v1::events_server::EventsServer;
use tongguan_api::gateway::v1::sandbox_server::SandboxServer;
use tongguan_api::gateway::v1::webhooks_server::WebhooksServer;
use tongguan_rpc::{Channel, Routes, ServiceStartup, Tasks, local};
use tongguan_storage::seal::{Sealer, load_configured_key, load_older_keys};
use tongguan_storage::{Database, Migrations};
use tongguan_vocabulary::{ClockAndIds, Ids};
use tower::ServiceExt as _;

use crate::accounts::peers::AccountPeerClients;
use crate::accounts::rpc::AccountHandlers;
use crate::accounts::service::{AccountService, Argon2Hasher};
use crate::accounts::store::AccountStore;
use crate::api_docs::routes::serve_page;
use crate::audit::domain::CrossBorderThresholds;
use crate::audit::peers::OfficerAccessClients;
use crate::audit::rpc::AuditHandlers;
use crate::audit::service::AuditService;
use crate::audit::store::AuditStore;
use crate::edge::build_server;
use crate::events::broker::NatsPublisher;
use crate::events::metrics::update_backlog_metrics_periodically;
use crate::events::peers::FeedClients;
use crate::events::request_log::RequestLogService;
use crate::events::request_log::store::RequestStore;
use crate::events::rpc::EventHandlers;
use crate::events::rpc::webhooks::WebhookHandlers;
use crate::events::rule_changes::RuleChangeAnnouncer;
use crate::events::service::EventLog;
use crate::events::store::EventStore;
use crate::events::webhooks::WebhookService;
use crate::events::wire::webhooks::webhook_body;
use crate::peers::reading_identity;
use crate::readiness::catalogues::CatalogueService;
use crate::readiness::jobs::JobService;
use crate::readiness::peers::PeerClients;
use crate::readiness::rpc::ReadinessHandlers;
use crate::readiness::service::ReadinessService;
use crate::readiness::store::{CatalogueStore, JobStore};
use crate::readiness::wire::jobs::storage_format::listing_to_json;
use crate::retention::RetentionWorker;
use crate::sandbox::rpc::SandboxHandlers;
use crate::sandbox::service::SandboxService;
use crate::sandbox::store::SandboxStore;

/// Full proto names of the gateway's own services. The channel of [`serve`] answers all of them.
pub const SERVICES: [&str; 6] = [
    "tongguan.gateway.v1.ExportReadiness",
    "tongguan.gateway.v1.Events",
    "tongguan.gateway.v1.Webhooks",
    "tongguan.gateway.v1.Sandbox",
    "tongguan.gateway.v1.Audit",
    "tongguan.gateway.v1.Accounts",
];

/// The database migrations of this service.
pub fn migrations() -> Migrations {
    tongguan_storage::migrations!()
}

/// Builds the gateway's own services; one channel answers all of [`SERVICES`].
pub fn serve<'a>(
    config: Config,
    database: Database,
    peers: Peers,
    access: &'a Access,
    clock_and_ids: ClockAndIds,
    tasks: &'a Tasks,
) -> ServiceStartup<'a, Error> {
    Box::pin(async move {
        let account_peers = AccountPeerClients::new(&peers, access);
        let identity = reading_identity(access);
        let event_store = open_event_store(&database, &clock_and_ids.ids);
        let job_store = open_job_store(&database, &clock_and_ids.ids);
        let request_store = RequestStore::new(database.clone());

        let readiness_peers = PeerClients::new(peers.clone(), identity.clone());
        let service = ReadinessService::new(&config, readiness_peers, clock_and_ids.clone());

        // Jobs, deliveries and logs belong to the gateway, so the clock of a sandbox must not move them.
        let clock_and_ids = ClockAndIds {
            clock: clock_and_ids.clock.without_offset(),
            ids: clock_and_ids.ids,
        };
        let clock = clock_and_ids.clock.clone();

        let jobs = JobService {
            store: job_store.clone(),
            service: service.clone(),
            catalogues: CatalogueService::new(
                CatalogueStore {
                    db: database.clone(),
                },
                clock.clone(),
                tasks.clone(),
            ),
            clock_and_ids: clock_and_ids.clone(),
            tasks: tasks.clone(),
            wake: Arc::default(),
        };
        tasks.spawn("readiness jobs", jobs.clone().run_workers(tasks.stopping()));

        let key = load_configured_key(&config.webhook_key, config.webhook_key_file.as_deref())?;
        let old_keys = load_older_keys(&config.webhook_old_key, &config.webhook_old_key_files)?;
        let sealer = Sealer::with_older_keys(&key, &old_keys)?;
        let webhooks =
            WebhookService::new(event_store.clone(), clock_and_ids.clone(), &config, sealer)?;
        webhooks.ensure_signing_keys_decrypt(&config).await?;
        if config.has_webhook_key() && !old_keys.is_empty() {
            tasks.spawn(
                "webhook secrets resealed",
                webhooks.clone().reencrypt_signing_keys(),
            );
        }

        let retention = RetentionWorker {
            events: event_store.clone(),
            jobs: job_store,
            requests: request_store.clone(),
            clock: clock.clone(),
            keep_events_days: config.keep_events_days,
            keep_events: config.keep_events,
            keep_jobs_days: config.keep_jobs_days,
            keep_requests_days: config.keep_requests_days,
        };
        tasks.spawn("event retention", retention.run(tasks.stopping()));

        let auditing = AuditService {
            store: AuditStore::new(database.clone()),
            peers: OfficerAccessClients {
                peers: peers.clone(),
                identity: identity.clone(),
            },
            clock: clock.clone(),
            thresholds: CrossBorderThresholds {
                contract: config.export_contract_threshold,
                assessment: config.export_assessment_threshold,
            },
        };

        let sandboxes = SandboxService {
            store: SandboxStore::new(database.clone()),
            access: access.clone(),
            clock_and_ids: clock_and_ids.clone(),
            master_key: hmac::Key::new(hmac::HMAC_SHA256, &key),
            clock_lock: Arc::default(),
        };
        sandboxes.load_clock_offsets().await?;
        tasks.spawn(
            "sandbox clocks",
            sandboxes.clone().poll_clock_offsets(tasks.stopping()),
        );

        let accounts = AccountService {
            store: AccountStore::new(database),
            peers: account_peers,
            passwords: Argon2Hasher::default(),
            sign_in_config: config.sign_in,
            clock_and_ids: clock_and_ids.clone(),
        };

        let has_broker = !config.nats.servers.is_empty();
        tasks.spawn(
            "gateway measures",
            update_backlog_metrics_periodically(
                event_store.clone(),
                clock.clone(),
                has_broker,
                tasks.stopping(),
            ),
        );

        let feed_clients = FeedClients { peers, identity };
        let announcer = RuleChangeAnnouncer {
            store: event_store.clone(),
            clients: feed_clients.clone(),
            clock: clock.clone(),
        };
        tasks.spawn("rule changes", announcer.run(tasks.stopping()));

        let log = EventLog::new(
            event_store.clone(),
            feed_clients,
            clock_and_ids.clone(),
            webhooks.sender_waker(),
            config.keep_events_days,
        );
        if has_broker {
            let publisher = NatsPublisher {
                store: event_store,
                clock_and_ids,
                config: config.nats,
                new_events: log.subscribe_to_new_events(),
            };
            tasks.spawn("event broker", publisher.run(tasks.stopping()));
        }
        tasks.spawn("webhooks", webhooks.clone().run_sender(tasks.stopping()));
        tasks.spawn(
            "event feeds",
            log.clone().copy_all_feeds_until_shutdown(tasks.clone()),
        );

        let handlers = Handlers {
            readiness: ReadinessHandlers {
                service,
                jobs,
                tasks: tasks.clone(),
            },
            events: EventHandlers {
                log: log.clone(),
                requests: RequestLogService {
                    store: request_store,
                },
                tasks: tasks.clone(),
            },
            webhooks: WebhookHandlers {
                webhooks,
                log,
                clock,
            },
            sandbox: SandboxHandlers { sandboxes },
            audit: AuditHandlers { auditing },
            accounts: AccountHandlers { accounts },
        };
        Ok(route_services(
            handlers,
            access,
            tasks,
            config.max_message_bytes,
        ))
    })
}

/// Builds the HTTP server, and starts its background tasks.
pub fn build_http_api(config: &Config, dependencies: HttpDependencies) -> HttpApi {
    let jobs = open_job_store(&dependencies.database, &dependencies.ids);
    build_server(config, dependencies, jobs, serve_page)
}

/// False if there are webhook endpoints, and these keys do not decrypt their signing keys.
pub async fn can_decrypt_webhook_secrets(
    database: &Database,
    sealer: &Sealer,
) -> Result<bool, Error> {
    let store = open_event_store(database, &Ids::random());
    WebhookService::can_decrypt_signing_keys(&store, sealer).await
}

fn open_event_store(database: &Database, ids: &Ids) -> EventStore {
    EventStore::new(database.clone(), ids.clone(), webhook_body)
}

fn open_job_store(database: &Database, ids: &Ids) -> JobStore {
    JobStore::new(open_event_store(database, ids), listing_to_json)
}

/// The handlers of each of [`SERVICES`].
struct Handlers {
    readiness: ReadinessHandlers,
    events: EventHandlers,
    webhooks: WebhookHandlers,
    sandbox: SandboxHandlers,
    audit: AuditHandlers,
    accounts: AccountHandlers,
}

/// Puts each of [`SERVICES`] behind the access guard, and joins them in one channel.
fn route_services(handlers: Handlers, access: &Access, tasks: &Tasks, max_bytes: usize) -> Channel {
    let readiness = readiness::rpc::ReadinessServer {
        handlers: handlers.readiness.into(),
        max_request_bytes: max_bytes,
    };
    let events = EventsServer::new(handlers.events).max_decoding_message_size(max_bytes);
    let webhooks = WebhooksServer::new(handlers.webhooks).max_decoding_message_size(max_bytes);
    let sandbox = SandboxServer::new(handlers.sandbox).max_decoding_message_size(max_bytes);
    let accounts = AccountsServer::new(handlers.accounts).max_decoding_message_size(max_bytes);
    let audit = AuditServer::new(handlers.audit).max_decoding_message_size(max_bytes);

    let channels = [
        local(access.guard(readiness), tasks),
        local(access.guard(events), tasks),
        local(access.guard(webhooks), tasks),
        local(access.guard(sandbox), tasks),
        local(access.guard(audit), tasks),
        local(access.guard(accounts), tasks),
    ];
    let routes = Routes::new(SERVICES.map(str::to_owned).into_iter().zip(channels));
    Channel::from_service(routes.map_err(|never| match never {}))
}
