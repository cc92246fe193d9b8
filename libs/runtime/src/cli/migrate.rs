//! The command `migrate`: updates the database schema of a service.

use clap::Args;
use tongguan_storage::examine::count_pending_migrations;
use tongguan_storage::{Error, StorageFormat, connect};

use super::{CommandError, output};
use crate::lost_data::marker;
use crate::program_version::migrate_database;
use crate::{Installation, Service, format_error_chain};

/// Options of the command `migrate`.
#[derive(Debug, Args)]
pub struct MigrateOptions {
    /// Confirm that no process of an earlier version uses these databases.
    ///
    /// From their next start on, the services then store large records packed, which early 0.1.0 cannot read. Later versions still start.
    #[arg(long)]
    no_earlier_version: bool,
}

impl MigrateOptions {
    /// Migrates the database of one service, and prints the result.
    pub async fn migrate(
        &self,
        settings: &dyn Installation,
        service: &dyn Service,
    ) -> Result<(), CommandError> {
        let role = service.role();
        let applied = self.apply(settings, service).await.map_err(|error| {
            CommandError::Unreachable(format!("{role}: {}", format_error_chain(&error)))
        })?;

        let packing_note = if self.no_earlier_version {
            "; large records are stored packed from the next start on"
        } else {
            ""
        };
        let migration_note = match applied {
            0 => String::new(),
            1 => " now, after 1 migration".to_owned(),
            count => format!(" now, after {count} migrations"),
        };
        output::print_line(&format!("{role}: up to date{migration_note}{packing_note}"));
        Ok(())
    }

    /// Returns the number of migrations that the database lacked.
    async fn apply(
        &self,
        settings: &dyn Installation,
        service: &dyn Service,
    ) -> Result<usize, Error> {
        let role = service.role();
        let database = connect(&settings.database(role)).await?;
        let migrations = service.migrations();
        let pending = count_pending_migrations(&database, &migrations).await?;

        migrate_database(&database, &migrations).await?;
        marker::create(settings, role, &database).await;
        if self.no_earlier_version {
            StorageFormat::switch_to_newest(&database).await?;
        }
        Ok(pending)
    }
}
