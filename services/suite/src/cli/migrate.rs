//! `tongguan migrate`: migrates the database schemas of the roles.

use clap::Args;
use tongguan_storage::examine::count_pending_migrations;
use tongguan_storage::{Error, StorageFormat, connect, migrate};
use tongguan_vocabulary::Clock;

use super::language::LanguageArgs;
use super::{CommandError, named_or_all_roles, output};
use crate::backup::schedule::BackupSchedule;
use crate::lost_data::{Advice, ensure_databases_are_whole, marker};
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
    /// Migrate although the automatic backup cannot be made. Make a backup of your own first.
    #[arg(long)]
    without_backup: bool,
    #[command(flatten)]
    language_args: LanguageArgs,
}

impl MigrateArgs {
    pub(super) async fn run(self, settings: Settings) -> Result<(), CommandError> {
        let roles = named_or_all_roles(self.roles.clone());
        let to_error = |advice: Advice| {
            CommandError::Unreachable(advice.in_language(self.language_args.language()))
        };
        ensure_databases_are_whole(&settings, &roles)
            .await
            .map_err(to_error)?;

        if let Some(backups) = BackupSchedule::for_roles(&settings, &Role::ALL, &Clock::system()) {
            match Box::pin(backups.prepare_migration()).await {
                Ok(Some(copy)) => {
                    output::print_notice(&format!("made the backup {}", copy.display()));
                }
                Ok(None) => {}
                Err(_) if self.without_backup => output::print_notice("migrating without a backup"),
                Err(advice) => return Err(to_error(advice)),
            }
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
