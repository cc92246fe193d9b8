//! `tongguan migrate`: migrates the database schemas of the roles.

use clap::Args;
use tongguan_runtime::cli::LanguageArgs;
use tongguan_runtime::cli::migrate::migrate_service;
use tongguan_runtime::lost_data::{Advice, ensure_databases_are_whole};
use tongguan_vocabulary::Clock;

use super::{CommandError, named_or_all_roles, output};
use crate::backup::schedule::BackupSchedule;
use crate::{Role, Settings};

#[derive(Debug, Args)]
pub(super) struct MigrateArgs {
    /// Services whose databases are updated; by default all.
    #[arg(value_name = "SERVICE")]
    roles: Vec<Role>,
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
            migrate_service(&settings, settings.service(role)).await?;
        }
        Ok(())
    }
}
