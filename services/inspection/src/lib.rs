//! Takes in reports of accredited inspection bodies, and judges whether the vehicles pass the standard.

mod config;
mod domain;
mod error;
mod peers;
mod rpc;
mod service;
mod startup;
mod store;
mod wire;

pub use config::{AnomalyThresholds, Bucket, Config, MismatchPolicy, SignaturePolicy};
pub use error::Error;
pub use peers::Peers;

use tongguan_access::Access;
use tongguan_api::inspection::v1::inspection_intake_server::{self, InspectionIntakeServer};
use tongguan_api::inspection::v1::inspection_papers_server::{self, InspectionPapersServer};
use tongguan_rpc::{Channel, Routes, ServiceStartup, Tasks, local};
use tongguan_storage::{Database, Migrations, StreamWatch};
use tongguan_vocabulary::ClockAndIds;
use tower::ServiceExt as _;

/// Writes, reads and deletes a small object in the evidence store, to check the store before the first photograph.
pub async fn test_evidence_store(config: &Config) -> Result<(), Error> {
    let objects = tongguan_files::FileStore::new(&config.evidence_bucket, &config.evidence_folder)?;
    Ok(objects.self_test().await?)
}

/// The SHA-256 of each stored photograph or other evidence, by which its file is named.
pub async fn list_evidence_digests(database: &Database) -> tongguan_storage::Result<Vec<String>> {
    store::list_evidence_digests(database).await
}

/// Database migrations of this service.
pub fn migrations() -> Migrations {
    tongguan_storage::migrations!()
}

/// Creates the service on a migrated database.
pub fn serve<'a>(
    config: Config,
    database: Database,
    peers: Peers,
    access: &'a Access,
    clock_and_ids: ClockAndIds,
    tasks: &'a Tasks,
) -> ServiceStartup<'a, Error> {
    Box::pin(async move {
        let max_message_bytes = config.max_message_bytes;
        let registry = peers::RegistryClient::new(peers, access);

        let stream_watch = StreamWatch::new(&database, store::STREAM);
        let stopping = tasks.stopping().cancelled_owned();
        tasks.spawn(
            "inspection watches",
            stream_watch.clone().serve(service::POLL_INTERVAL, stopping),
        );

        let (store, committer, read_worker) = store::Store::new(database);
        tasks.spawn_essential("inspection writer", |writer_lock| {
            committer.serve(writer_lock)
        });
        tasks.spawn_essential("inspection reader", |stop| read_worker.serve(stop));

        let service = service::Service::new(
            config,
            &store,
            stream_watch,
            &registry,
            &clock_and_ids,
            tasks.clone(),
        )?;
        tasks.spawn(
            "inspection referrals",
            service
                .referrals
                .clone()
                .scan_periodically_for_ambiguous_zeros(),
        );
        tasks.spawn(
            "inspection bars",
            service
                .failure_bans
                .clone()
                .sync_failed_inspection_bans_periodically(),
        );

        Ok(route_grpc_services(
            &service,
            access,
            tasks,
            max_message_bytes,
        ))
    })
}

/// Joins the gRPC services of inspection into one channel.
fn route_grpc_services(
    service: &service::Service,
    access: &Access,
    tasks: &Tasks,
    max_bytes: usize,
) -> Channel {
    let handlers = || rpc::GrpcHandlers {
        service: service.clone(),
    };
    let intake = InspectionIntakeServer::new(handlers()).max_decoding_message_size(max_bytes);
    let papers = InspectionPapersServer::new(handlers()).max_decoding_message_size(max_bytes);

    let channels = [
        (
            inspection_intake_server::SERVICE_NAME,
            local(access.guard(intake), tasks),
        ),
        (
            inspection_papers_server::SERVICE_NAME,
            local(access.guard(papers), tasks),
        ),
    ];
    let routes = Routes::new(channels.map(|(name, channel)| (name.to_owned(), channel)));
    Channel::from_service(routes.map_err(|never| match never {}))
}
