//! The vehicle registry answers which vehicle this is, who owns it, its encumbrances, and what was known when.

mod config;
pub mod domain;
mod error;
mod rpc;
mod service;
mod startup;
mod store;
mod wire;

pub use config::Config;
pub use error::Error;

use std::time::Duration;

use tongguan_access::Access;
use tongguan_api::registry::v1::vehicle_registry_server::VehicleRegistryServer;
use tongguan_rpc::{ServiceStartup, Tasks, local};
use tongguan_storage::seal::{load_configured_key, load_older_keys};
use tongguan_storage::{Database, Migrations, StreamWatch, Vault};
use tongguan_vocabulary::ClockAndIds;

/// Database migrations of this service.
pub fn migrations() -> Migrations {
    tongguan_storage::migrations!()
}

/// Builds the service over a migrated database.
pub fn serve<'a>(
    config: Config,
    database: Database,
    access: &'a Access,
    clock_and_ids: ClockAndIds,
    tasks: &'a Tasks,
) -> ServiceStartup<'a, Error> {
    Box::pin(async move {
        let vault = open_owner_vault(&config, &database, tasks).await?;

        let stream_watch = StreamWatch::new(&database, store::STREAM);
        let poll_interval = Duration::from_millis(config.watch_interval_ms);
        let stopping = tasks.stopping().cancelled_owned();
        tasks.spawn(
            "registry watches",
            stream_watch.clone().serve(poll_interval, stopping),
        );

        let (store, committer, read_worker) =
            store::Store::new(database, vault, clock_and_ids.ids.clone());
        tasks.spawn_essential("registry writer", |task_lock| committer.serve(task_lock));
        tasks.spawn_essential("registry reader", |task_lock| read_worker.serve(task_lock));

        let service =
            service::Service::new(&config, store, stream_watch, clock_and_ids, tasks.clone())?;
        tasks.spawn(
            "registry backfill",
            service.clone().backfill_bans_periodically(),
        );
        let server = VehicleRegistryServer::new(rpc::GrpcHandlers { service })
            .max_decoding_message_size(config.max_message_bytes);
        Ok(local(access.guard(server), tasks))
    })
}

/// Opens the vault that holds owners' personal data, with the configured keys. If there are old keys, a background task
/// encrypts all data again under the current one.
async fn open_owner_vault(
    config: &Config,
    database: &Database,
    tasks: &Tasks,
) -> Result<Vault, Error> {
    let current = load_configured_key(&config.vault_key, config.vault_key_file.as_deref())?;
    if config.vault_key.is_empty() && config.vault_key_file.is_none() {
        return Ok(Vault::new(&current)?);
    }

    let older = load_older_keys(&config.vault_old_key, &config.vault_old_key_files)?;
    let is_rotating = !older.is_empty();
    let masters: Vec<_> = std::iter::once(current).chain(older).collect();
    let vault = Vault::open(database, &masters)?;

    // With a wrong key, the service would store owners that no other replica can read.
    vault.check().await?;

    if is_rotating {
        spawn_key_rotation(vault.clone(), database.clone(), tasks);
    }
    Ok(vault)
}

/// Encrypts the keys of all persons under the current master key, in the background.
fn spawn_key_rotation(vault: Vault, database: Database, tasks: &Tasks) {
    let stopping = tasks.stopping();

    tasks.spawn("vault rewrap", async move {
        let rewrapped = tokio::select! {
            rewrapped = vault.rewrap(&database) => rewrapped,
            () = stopping.cancelled() => return,
        };
        match rewrapped {
            Ok(persons) => tracing::info!(
                persons,
                "the vault keys are encrypted under the current master key; once every replica has logged this, older keys can go"
            ),
            Err(error) => tracing::error!(
                %error,
                "the vault keys could not be encrypted under the current master key; the next start tries again"
            ),
        }
    });
}
