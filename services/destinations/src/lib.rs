//! The destination rules answer whether a vehicle may enter a market on a date, why, until when, and what would change it.
//!
//! To add a market, write `packs/<CODE>.yaml` in the format documented in `tongguan_rules`. Give every rule its source and at
//! least three examples, and run this crate's tests. The build finds the file automatically.

pub mod banks;
mod config;
mod domain;
mod error;
mod rpc;
mod service;
mod startup;
mod store;
mod wire;

pub use config::{Config, RateSource};
pub use domain::{
    BundleError, BundleSigner, Catalogue, PackProblem, PublisherKey, declared_market,
    embedded_catalogue, open_bundle, steps_to_permission,
};
pub use error::Error;

use tongguan_access::Access;
use tongguan_api::destinations::v1::destination_rules_server::DestinationRulesServer;
use tongguan_rpc::{ServiceStartup, Tasks, local};
use tongguan_storage::{Database, Migrations};
use tongguan_vocabulary::ClockAndIds;

/// Database migrations of this service.
pub fn migrations() -> Migrations {
    tongguan_storage::migrations!()
}

/// The rules of an installation.
pub struct InstalledCatalogue {
    /// The packs, tariffs and rates that are in force.
    pub in_force: Catalogue,
    /// The market and version of each pack that its editors published, also if a built-in one has replaced it.
    pub published_versions: Vec<(String, String)>,
}

/// Reads the packs, tariffs and rates that are in force in an installation: those of the program, and the published ones.
pub async fn read_catalogue_in_force(
    built_in_catalogue: &Catalogue,
    database: Database,
    now: time::OffsetDateTime,
) -> Result<InstalledCatalogue, Error> {
    let (store, _committer) = store::Store::new(database);

    let publications = store.list_publications().await?;
    let in_force = publications
        .iter()
        .filter(|publication| publication.state(now) == domain::PublicationState::InForce);
    let (catalogue, _refused) = built_in_catalogue.with_published_packs(in_force.clone());
    Ok(InstalledCatalogue {
        in_force: catalogue.with_exchange_rates(store.latest_exchange_rates().await?),
        published_versions: in_force
            .map(|publication| (publication.market.clone(), publication.version.clone()))
            .collect(),
    })
}

/// Builds the service over a migrated database. Fails if a pack that comes with the program does not load.
pub fn serve<'a>(
    config: Config,
    database: Database,
    access: &'a Access,
    world: ClockAndIds,
    tasks: &'a Tasks,
) -> ServiceStartup<'a, Error> {
    Box::pin(async move {
        let max_message_bytes = config.max_message_bytes;

        let (store, committer) = store::Store::new(database);
        tasks.spawn_essential("destinations writer", |alone| committer.serve(alone));

        let service = service::Service::start(config, store, world, tasks.clone()).await?;
        service.spawn_rate_tasks();

        let server = DestinationRulesServer::new(rpc::GrpcHandlers { service })
            .max_decoding_message_size(max_message_bytes);
        Ok(local(access.guard(server), tasks))
    })
}
