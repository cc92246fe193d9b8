//! How a process starts clearance, and how clearance recovers from lost data.

use std::path::{Path, PathBuf};

use time::OffsetDateTime;
use tongguan_api::clearance::v1::GetCheckpointRequest;
use tongguan_api::clearance::v1::export_clearance_client::ExportClearanceClient;
use tongguan_rpc::{Channel, ErrorReason, PeerError, reason_name};
use tongguan_runtime::lost_data::MANUAL;
use tongguan_runtime::{
    ComposeError, Readiness, Role, RunningService, Service, StartContext, async_trait,
    format_error_chain,
};
use tongguan_storage::{self as storage, Database, Migrations};

use crate::certificates::keys::signing_key_file;
use crate::certificates::store::log::LogStore;
use crate::{Config, Peers, document_key_file, restored, root_key_file};

#[async_trait]
impl Service for Config {
    fn role(&self) -> Role {
        Role::Clearance
    }

    fn migrations(&self) -> Migrations {
        crate::migrations()
    }

    async fn start(&self, context: StartContext<'_>) -> Result<RunningService, ComposeError> {
        let config = self.clone().with_console_at(context.shared.console_url);
        let peers = Peers {
            registry: context.peers.get(Role::Registry)?,
            inspection: context.peers.get(Role::Inspection)?,
            maintenance: context.peers.get(Role::Maintenance)?,
            destinations: context.peers.get(Role::Destinations)?,
        };
        let serving = crate::serve_with_mark(
            config,
            context.database,
            context.mark,
            peers,
            context.access,
            context.clock_and_ids,
            context.tasks,
        );
        RunningService::from_result(self.role(), serving.await)
    }

    fn fill_default_paths(&mut self, data_folder: &Path) {
        if self.keys == Self::default().keys {
            self.keys = data_folder.join("clearance-keys").display().to_string();
        }
    }

    fn persistent_path(&self) -> Option<(&'static str, PathBuf)> {
        (!self.keys.is_empty()).then(|| ("clearance-keys", PathBuf::from(&self.keys)))
    }

    /// Not ready if a witness saw a log that the stored one does not continue. All other errors are
    /// ignored here.
    async fn check_readiness(&self, own: Channel) -> Readiness {
        let mut client = ExportClearanceClient::new(own);
        let Err(status) = client.get_checkpoint(GetCheckpointRequest {}).await else {
            return Ok(());
        };

        match PeerError::from_status("clearance", &status) {
            PeerError::Refused {
                reason, message, ..
            } if reason == reason_name(ErrorReason::LogBarred) => Err(message),
            _ => Ok(()),
        }
    }

    async fn recover(
        &self,
        database: &Database,
        is_older_copy: bool,
        now: OffsetDateTime,
    ) -> storage::Result<()> {
        if is_older_copy {
            restored::ask_for_next_numbers(database, now).await?;
            restored::set_log_in_doubt(database, true).await?;
        }

        // A witness refuses a log that lacks entries, so the doubt matters only without one.
        if self.witnesses.is_empty() && restored::is_log_in_doubt(database).await? {
            replace_log_key(self, database, now).await?;
            restored::set_log_in_doubt(database, false).await?;
        }
        Ok(())
    }

    /// A database without a trust bundle is a new one. Any other may lack certificates, even all of them.
    async fn hold_after_loss(&self, database: &Database) -> storage::Result<()> {
        if LogStore::new(database.clone())
            .latest_trust_bundle()
            .await?
            .is_none()
        {
            return Ok(());
        }
        restored::hold_after_loss(database).await
    }

    async fn handle_clock_set_back(&self, database: &Database) -> storage::Result<()> {
        restored::check_all_cars_again(database).await
    }

    async fn is_unreleased_copy(&self, database: &Database) -> storage::Result<bool> {
        restored::is_issuing_suspended(database).await
    }

    async fn find_lost_keys(&self, database: &Database) -> Vec<PathBuf> {
        crate::lost_keys::find_lost_keys(self, database)
            .await
            .unwrap_or_default()
    }

    /// On PostgreSQL, clearance creates no key for documents, and other replicas may sign.
    fn list_irreplaceable_keys(&self, is_sqlite: bool) -> Vec<PathBuf> {
        let document_key = document_key_file(self).filter(|_| is_sqlite);
        root_key_file(self)
            .into_iter()
            .chain(document_key)
            .chain(signing_key_file(self).filter(|_| !is_sqlite))
            .collect()
    }

    fn key_folder(&self) -> Option<&str> {
        Some(&self.keys)
    }
}

/// Nobody reads the advice of a start in time, so a key that cannot be replaced holds the copy back.
async fn replace_log_key(
    config: &Config,
    database: &Database,
    now: OffsetDateTime,
) -> storage::Result<()> {
    let replacing = restored::continue_with_new_log_key(config, database.clone(), now);
    let problem = match Box::pin(replacing).await {
        Ok(Some(_former_key)) => return Ok(()),
        Ok(None) => "it is in a PKCS#11 token".to_owned(),
        Err(error) => format_error_chain(&error),
    };
    tracing::error!(
        problem,
        "cannot replace the log's key, so no certificate is issued; see {MANUAL}"
    );
    restored::suspend_issuing(database, now).await
}
