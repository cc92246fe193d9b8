//! Clearance decides whether a car may leave China, and keeps its case, licence batch, single-use certificate and exit.

mod buyer_links;
mod cases;
mod certificates;
pub mod config;
mod error;
#[cfg(feature = "fail-points")]
pub mod failpoints;
#[cfg(not(feature = "fail-points"))]
mod failpoints;
pub mod invariants;
mod licences;
mod lost_keys;
mod manufacturers;
mod metrics;
mod papers;
mod peers;
pub mod restored;
mod rpc;
mod sales;
#[cfg(test)]
mod samples;
mod services;
mod startup;
mod supervision;
mod trade;
mod wire;
mod worker;

use std::sync::Arc;
use std::time::Duration;

pub use cases::archive::{MASTER_KEY, OLD_MASTER_KEY, document_key_file};
pub use certificates::error::IssuerError;
pub use certificates::fsck;
pub use certificates::issuer::log_name;
pub use certificates::keys::root_key_file;
pub use config::Config;
pub use error::{Error, FeatureError};
pub use peers::Peers;

use tokio::sync::Notify;
use tongguan_access::Access;
use tongguan_api::clearance::v1::export_clearance_server::{self, ExportClearanceServer};
use tongguan_api::clearance::v1::export_papers_server::{self, ExportPapersServer};
use tongguan_api::clearance::v1::export_trade_server::{self, ExportTradeServer};
use tongguan_clearance_domain as domain;
use tongguan_rpc::{Channel, Routes, ServiceStartup, Tasks, local};
use tongguan_storage::process_mark::RememberedMark;
use tongguan_storage::{Database, Migrations};
use tongguan_vocabulary::ClockAndIds;
use tower::ServiceExt as _;

use cases::archive;
use cases::service::callers::Callers;
use certificates::{issuer, keys};
use papers::rpc::PapersHandlers;
use rpc::trade::TradeHandlers;
use services::Services;
use worker::knowledge::watch_knowledge;
use worker::publish_mandates::run_mandate_publisher;
use worker::publish_stop_orders::run_stop_order_publisher;
use worker::queue_length::sample_queue_length;
use worker::{follow, run_worker};

use crate::sales::service::follow_ups::run_follow_ups;

/// Writes, reads and deletes a test object in the bucket of documents.
pub async fn try_document_bucket(config: &Config) -> Result<(), Error> {
    let objects = tongguan_files::FileStore::in_bucket(&config.document_bucket)?;
    Ok(objects.self_test().await?)
}

/// The database migrations of this service.
pub fn migrations() -> Migrations {
    tongguan_storage::migrations!()
}

/// Creates the missing keys in the configured folder, as the first start does.
pub fn create_keys(config: &Config) -> Result<(), Error> {
    keys::IssuerKeys::open(config)?;
    Ok(archive::create_master_key(config)?)
}

/// Builds the service on a migrated database, and starts its background tasks.
pub fn serve<'a>(
    config: Config,
    database: Database,
    peers: Peers,
    access: &'a Access,
    clock_and_ids: ClockAndIds,
    tasks: &'a Tasks,
) -> ServiceStartup<'a, Error> {
    let mark = RememberedMark::default();
    serve_with_mark(config, database, mark, peers, access, clock_and_ids, tasks)
}

/// Like [`serve`], in a process that keeps a mark in the database.
fn serve_with_mark<'a>(
    config: Config,
    database: Database,
    mark: RememberedMark,
    peers: Peers,
    access: &'a Access,
    clock_and_ids: ClockAndIds,
    tasks: &'a Tasks,
) -> ServiceStartup<'a, Error> {
    Box::pin(async move {
        let watch_interval = Duration::from_millis(config.watch_interval_ms);
        let max_message_bytes = config.max_message_bytes;

        let services =
            Services::open(config, database, peers, access, clock_and_ids, tasks).await?;
        services.callers.load_tenants_without_authority().await?;
        let knowledge = &services.worker.issuer.knowledge;
        knowledge.follow_mark(mark);
        knowledge.read_hold_and_losses().await?;

        start_background_tasks(&services, watch_interval, tasks);
        Ok(route_services(services, access, tasks, max_message_bytes))
    })
}

/// Starts the tasks that run until the process stops.
fn start_background_tasks(services: &Services, watch_interval: Duration, tasks: &Tasks) {
    let stopping = tasks.stopping().cancelled_owned();
    let watches = services.cases.stream_watch.clone();
    tasks.spawn("clearance watches", watches.serve(watch_interval, stopping));

    let callers = Callers::clone(&services.callers);
    tasks.spawn(
        "clearance declarations",
        callers.poll_tenants_without_authority(),
    );

    let supervision = Arc::clone(&services.supervision);
    let stopping = tasks.stopping();
    tasks.spawn("clearance origins", async move {
        if let Some(Err(error)) = stopping.run_until_cancelled(supervision.backfill_origins()).await {
            tracing::warn!(%error, "older cases lack maker and seller; the next count fills them in");
        }
    });

    // Each worker is one task, which can use only one core. So one worker runs per core.
    let worker = &*services.worker;
    for _ in 0..std::thread::available_parallelism().map_or(1, usize::from) {
        tasks.spawn("clearance worker", run_worker(worker.clone()));
    }
    tasks.spawn("clearance stops", run_stop_order_publisher(worker.clone()));
    tasks.spawn(
        "clearance mandates",
        run_mandate_publisher(services.cases.clone()),
    );

    tasks.spawn(
        "clearance sales",
        run_follow_ups(services.sales.clone(), tasks.clone()),
    );

    tasks.spawn("clearance scans", Arc::clone(&services.files).run_reader());

    let first_tenant = Arc::new(Notify::new());
    let followers = follow::follow_peer_events(worker.clone(), Arc::clone(&first_tenant));
    tasks.spawn("clearance followers", followers);
    tasks.spawn(
        "clearance witnesses",
        issuer::run_witness_updates(worker.issuer.clone(), &worker.config, tasks),
    );
    let packs = follow::watch_rule_packs(worker.clone(), first_tenant);
    tasks.spawn("clearance packs", packs);
    tasks.spawn("clearance knowledge", watch_knowledge(worker.clone()));
    tasks.spawn("clearance measures", sample_queue_length(worker.clone()));
}

/// Joins the gRPC services of clearance into one channel.
fn route_services(services: Services, access: &Access, tasks: &Tasks, max_bytes: usize) -> Channel {
    let trade = TradeHandlers {
        running: rpc::repeats::RunningWrites::default(),
        service: Arc::clone(&services.trade),
        buyer_links: Arc::clone(&services.buyer_links),
        papers: Arc::clone(&services.papers),
        sales: Arc::clone(&services.sales),
    };
    let papers = PapersHandlers {
        service: Arc::clone(&services.papers),
    };

    let clearance = ExportClearanceServer::new(services).max_decoding_message_size(max_bytes);
    let trade = ExportTradeServer::new(trade).max_decoding_message_size(max_bytes);
    let papers = ExportPapersServer::new(papers).max_decoding_message_size(max_bytes);

    let channels = [
        (
            export_papers_server::SERVICE_NAME,
            local(access.guard(papers), tasks),
        ),
        (
            export_clearance_server::SERVICE_NAME,
            local(access.guard(clearance), tasks),
        ),
        (
            export_trade_server::SERVICE_NAME,
            local(access.guard(trade), tasks),
        ),
    ];
    let routes = Routes::new(channels.map(|(name, channel)| (name.to_owned(), channel)));
    Channel::from_service(routes.map_err(|never| match never {}))
}
