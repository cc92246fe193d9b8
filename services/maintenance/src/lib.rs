//! Looks up vehicles at providers and in provinces' systems: repair history, its age, and whether the odometer is plausible.
//! An outage is an outcome of its own, never an empty history.

mod config;
pub mod domain;
mod encryption;
mod error;
mod fetch;
mod peers;
mod provider_trial;
pub mod raw_responses;
mod recalls;
mod rpc;
mod service;
pub mod simulator;
mod startup;
mod store;
mod upstream;
mod wire;
mod worker;

pub use config::{Config, OrderPurpose, RecallConfig, SourceConfig};
pub use error::Error;
pub use provider_trial::{ProviderTrial, TrialState};
pub use recalls::Recall;
pub use simulator::simulate;
pub use store::can_decrypt_raw_answers;
pub use upstream::login::{Login, try_login};
pub use upstream::provinces::describe_profile;

use std::sync::Arc;
use std::time::Duration;

use tongguan_access::Access;
use tongguan_api::maintenance::v1::maintenance_lookup_server::MaintenanceLookupServer;
use tongguan_rpc::{ServiceStartup, Tasks, local};
use tongguan_storage::{Database, Migrations, StreamWatch};
use tongguan_vocabulary::ClockAndIds;

use self::service::Service;

/// How often the service looks for new answers, for all their followers together.
const POLL_INTERVAL: Duration = Duration::from_millis(250);

/// Database migrations of this service.
pub fn migrations() -> Migrations {
    tongguan_storage::migrations!()
}

/// Creates the service on a migrated database and starts its worker.
pub fn serve<'a>(
    config: Config,
    database: Database,
    access: &'a Access,
    clock_and_ids: ClockAndIds,
    tasks: &'a Tasks,
) -> ServiceStartup<'a, Error> {
    Box::pin(async move {
        let answer_watch = StreamWatch::new(&database, store::ANSWER_STREAM);
        let stopping = tasks.stopping().cancelled_owned();
        tasks.spawn(
            "maintenance watches",
            answer_watch.clone().serve(POLL_INTERVAL, stopping),
        );

        let store = store::Store::start(database, tasks);
        if config.needs_key_rotation() {
            let sealer = encryption::build_encryptor(&config)?;
            let store = store.clone();
            let stopping = tasks.stopping();
            tasks.spawn("raw answers resealed", async move {
                let resealed = encryption::reencrypt_raw_answers_and_log(&sealer, &store);
                let _stopped = stopping.run_until_cancelled(resealed).await;
            });
        }

        let owner = clock_and_ids.ids.next().to_string();
        let service = Arc::new(Service::new(config, store, clock_and_ids, tasks.clone())?);
        worker::spawn_lookup_worker(service.clone(), owner, access.clone(), tasks);

        let handlers = rpc::GrpcHandlers {
            service,
            answer_watch,
            tasks: tasks.clone(),
        };
        let server = MaintenanceLookupServer::new(handlers).max_decoding_message_size(256 * 1024);
        Ok(local(access.guard(server), tasks))
    })
}
