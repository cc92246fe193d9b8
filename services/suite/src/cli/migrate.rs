//! `tongguan migrate`: migrates the database schemas of the roles.

use clap::Args;
use tongguan_storage::examine::count_pending_migrations;
use tongguan_storage::{Error, StorageFormat, connect, migrate};
use tongguan_vocabulary::Clock;

use super::{CommandError, named_or_all_roles, output};
use crate::backup::schedule::BackupSchedule;
use crate::lost_data::marker;
use crate::program_version::refuse_older_programs;
use crate::{Role, Settings, compose};

#[derive(Debug, Args)]
pub(super) struct MigrateArgs {
    /// Services whose databases are updated; by default all.
    #[arg(value_name = "SERVICE")]
    roles: Vec<Role>,
    /// Confirm that no process of an earlier version uses these databases.
    ///
    /// From their next start on, the services then store large records packed, which early 0.1.0 cannot read. Later versions still start.
    #[arg(long)]
    no_earlier_version: bool,
    /// Mark the databases, so that a program older than this one refuses them.
    ///
    /// An older program can lose data that it does not know. Versions up to 0.4.0 do not read the mark.
    #[arg(long)]
    refuse_older_programs: bool,
}

impl MigrateArgs {
    pub(super) async fn run(self, settings: Settings) -> Result<(), CommandError> {
        let roles = named_or_all_roles(self.roles.clone());
        marker::ensure_none_is_missing(&settings, &roles).await?;
        if let Some(backups) = BackupSchedule::for_roles(&settings, &Role::ALL, &Clock::system())
            && let Some(outcome) = backups.prepare_migration().await
        {
            output::print_notice(&outcome);
        }

        for role in roles {
            let applied = self.migrate_role(&settings, role).await.map_err(|error| {
                CommandError::Unreachable(format!(
                    "{role}: {}",
                    compose::format_error_chain(&error)
                ))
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
        }
        Ok(())
    }

    /// Returns the number of migrations that the database lacked.
    async fn migrate_role(&self, settings: &Settings, role: Role) -> Result<usize, Error> {
        let database = connect(&settings.database(role)).await?;
        let migrations = compose::migrations(role);
        let pending = count_pending_migrations(&database, &migrations).await?;

        migrate(&database, &migrations).await?;
        marker::create(settings, role, &database).await;
        if self.refuse_older_programs {
            refuse_older_programs(&database).await?;
        }
        if self.no_earlier_version {
            StorageFormat::switch_to_newest(&database).await?;
        }
        Ok(pending)
    }
}
