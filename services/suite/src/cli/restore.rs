//! `tongguan restore`: restores a backup into empty databases, and checks them.

mod external;

use std::collections::HashSet;
use std::fmt::Display;
use std::path::{Path, PathBuf};

use clap::Args;
use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;
use tongguan_clearance::restored::{
    ask_for_next_numbers, check_all_cars_again, continue_with_new_log_key, hold_after_loss,
    lift_hold_after_loss, needs_preparation_after_loss, record_preparation_after_loss,
    resume_issuing, set_log_in_doubt, suspend_issuing,
};
use tongguan_language::Language;
use tongguan_runtime::Installation as _;
use tongguan_runtime::cli::LanguageArgs;
use tongguan_runtime::format_error_chain;
use tongguan_runtime::lost_data::{MANUAL, marker, record_loss};
use tongguan_storage::{Database, losses, process_mark};
use tongguan_vocabulary::{Clock, is_from_future};

use super::verify::age_in_words;
use super::{CommandError, named_or_all_roles, open_existing_database, output};
use crate::backup::automatic::BackupFolder;
use crate::backup::{Manifest, UnfinishedRestore};
use crate::doctor::{Severity, check_database};
use crate::lost_data::describe_lost_entries;
use crate::texts::text;
use crate::{Role, Settings, backup};

#[derive(Debug, Args)]
pub(super) struct RestoreArgs {
    /// Folder of the backup.
    #[arg(group = "source", required_unless_present_any = ["original_is_stopped", "acknowledge_loss", "external"])]
    folder: Option<PathBuf>,
    /// Confirm that the original installation is stopped, so that this copy may issue certificates.
    ///
    /// Until then, the copy issues, reserves and uses none, and numbers and revises no invoice. If a folder is given, the backup is restored first.
    #[arg(long)]
    original_is_stopped: bool,
    /// Only check the files of the backup, without restoring them.
    #[arg(long, requires = "folder")]
    check: bool,
    /// Service to restore beside the others; repeat the option for several. By default, all that the backup has.
    #[arg(long = "service", value_name = "SERVICE", requires = "source")]
    roles: Vec<Role>,
    /// Restore everything but the damaged files, and name these. A damaged database is never left out.
    #[arg(long, requires = "folder", conflicts_with = "check")]
    skip_damaged: bool,
    /// Confirm that you have entered again what was lost. Clearance then vouches for certificates again, and old backups expire again.
    ///
    /// Every restore needs this.
    #[arg(long, conflicts_with = "folder")]
    acknowledge_loss: bool,
    /// Record that you have restored the databases with your own tools, such as a snapshot or a point-in-time recovery.
    ///
    /// Stop the services first.
    #[arg(
        long,
        group = "source",
        requires = "original_is_stopped",
        conflicts_with = "acknowledge_loss"
    )]
    external: bool,
    #[command(flatten)]
    language_args: LanguageArgs,
}

impl RestoreArgs {
    /// Verifies a backup, restores it, and checks the restored databases. Without a folder, it only allows an earlier restored
    /// copy to issue certificates.
    pub(super) async fn run(self, settings: Settings) -> Result<(), CommandError> {
        let language = self.language_args.language();
        if self.external {
            return Box::pin(external::record_restore(&settings, self.roles, language)).await;
        }
        let Some(folder) = &self.folder else {
            if self.original_is_stopped {
                allow_issuing(&settings, language).await?;
            }
            if self.acknowledge_loss {
                acknowledge_losses(&settings, language).await?;
            }
            return Ok(());
        };

        let manifest = self.select_files(&settings, folder, language)?;
        if let Some(warning) = backup::missing_evidence::read_warning(folder) {
            output::print_notice(&warning);
        }
        if self.check {
            return Ok(());
        }
        let restore = backup::restore_backup(&settings, folder, &manifest)
            .await
            .map_err(|error| describe_failed_restore(&settings, &error, language))?;

        let roles = manifest.roles();
        let has_clearance = roles.contains(&Role::Clearance);
        let clock = Clock::system();

        // A database that cannot be opened cannot be checked further.
        refuse_faults(
            &migrate_and_check_databases(&settings, &roles, &clock, language).await,
            language,
        )?;
        record_restore_as_loss(&settings, &roles, &clock).await?;
        if has_clearance {
            let database = Box::pin(prepare_clearance(
                &settings,
                Some(restore),
                &manifest.made_at,
                language,
            ))
            .await?;
            if self.original_is_stopped {
                resume_issuing(&database).await?;
            }
        } else {
            restore.finish()?;
        }

        output::print_line(text!(language, "cli-restore-done"));
        print_way_on(&roles, language);
        if has_clearance && !self.original_is_stopped {
            output::print_line(text!(language, "cli-restore-held-back"));
        }
        Ok(())
    }

    /// The manifest with only the files to restore, all of which are unchanged.
    fn select_files(
        &self,
        settings: &Settings,
        folder: &Path,
        language: Language,
    ) -> Result<Manifest, CommandError> {
        if !folder.join(backup::MANIFEST_FILE).exists()
            && let Some(copy) =
                BackupFolder::new(settings).find_newest_before(Clock::system().now())
        {
            let (folder, newest) = (
                folder.display().to_string(),
                copy.path.display().to_string(),
            );
            output::print_notice(&text!(
                language,
                "cli-restore-no-backup",
                folder = folder,
                newest = newest
            ));
        }
        if let Some(copy) = BackupFolder::new(settings).find_later_copy(folder) {
            let newest = copy.path.display().to_string();
            output::print_notice(&text!(
                language,
                "cli-restore-later-backup",
                newest = newest
            ));
        }
        let mut manifest = backup::read_manifest(folder)
            .map_err(|error| CommandError::Input(error.describe_with_causes(language)))?;

        if let Some(role) = self
            .roles
            .iter()
            .find(|role| !manifest.roles().contains(role))
        {
            return Err(CommandError::Input(text!(
                language,
                "cli-restore-no-database",
                role = role.name()
            )));
        }
        if !self.roles.is_empty() {
            manifest.retain_roles(settings, &self.roles);
        }

        let damaged = backup::find_damaged_files(folder, &manifest);
        let problems: Vec<String> = damaged.iter().map(|file| file.describe(language)).collect();
        let is_database_damaged = damaged.iter().any(|file| file.entry.role.is_some());
        if is_database_damaged || !damaged.is_empty() && !self.skip_damaged {
            let way_on = if is_database_damaged {
                text!(language, "cli-restore-damaged-database")
            } else {
                text!(language, "cli-restore-damaged-files")
            };
            let problems = backup::Error::Broken(problems).describe_with_causes(language);
            return Err(CommandError::Input(format!("{problems}\n{way_on}")));
        }

        for problem in problems {
            output::print_line(&text!(language, "cli-restore-skipped", problem = problem));
        }
        let damaged_paths: HashSet<&str> = damaged
            .iter()
            .map(|file| file.entry.path.as_str())
            .collect();
        manifest
            .files
            .retain(|entry| !damaged_paths.contains(entry.path.as_str()));
        output::print_line(&text!(
            language,
            "cli-restore-unchanged",
            count = manifest.files.len().to_string(),
            time = &manifest.made_at,
            version = &manifest.program
        ));
        Ok(manifest)
    }
}

/// Checks the transparency log, finishes the restore of a backup, and separates new certificates from lost ones.
/// Returns the database, which issues nothing until `resume_issuing`.
async fn prepare_clearance(
    settings: &Settings,
    restore: Option<UnfinishedRestore>,
    backup_time: &str,
    language: Language,
) -> Result<Database, CommandError> {
    // Set this before the checks, because the operator may start the copy although one of them fails.
    let now = Clock::system().now();
    let database = open_existing_database(settings, Role::Clearance).await?;
    suspend_issuing(&database, now).await?;
    print_next_numbers(&database, now, language).await?;

    let findings = super::log::check_clearance_database(settings).await?;
    output::print_line(&text!(
        language,
        "cli-restore-log-checked",
        entries = findings.entries.to_string(),
        certificates = findings.certificates.to_string(),
        bundles = findings.trust_bundles.to_string()
    ));
    refuse_faults(&findings.faults, language)?;

    // Without a witness, nobody knows which certificates were issued after the backup, so new ones must not reuse their
    // status entries or continue their log. If this command is cut off before it has replaced the key, the start does it.
    let needs_new_log_key =
        findings.trust_bundles > 0 && settings.clearance.service.witnesses.is_empty();
    set_log_in_doubt(&database, needs_new_log_key).await?;
    restore.map_or(Ok(()), UnfinishedRestore::finish)?;
    if needs_new_log_key {
        let result = start_new_status_list_and_log_key(settings, backup_time, now, language).await;
        set_log_in_doubt(&database, false).await?;
        result?;
    }

    record_preparation_after_loss(&database).await?;
    Ok(database)
}

/// Says what to enter again, and how the hold ends.
fn print_way_on(roles: &[Role], language: Language) {
    output::print_line(&text!(language, "cli-restore-enter-again", manual = MANUAL));
    for &role in roles {
        output::print_line(&format!(
            "  {role}: {}",
            describe_lost_entries(role, language)
        ));
    }

    output::print_line(if roles.contains(&Role::Clearance) {
        text!(language, "cli-restore-held")
    } else {
        text!(language, "cli-restore-peer-held")
    });
}

fn describe_failed_restore(
    settings: &Settings,
    error: &backup::Error,
    language: Language,
) -> CommandError {
    let problem = error.describe_with_causes(language);
    match error {
        // Running the command again would not help.
        backup::Error::Occupied(_) | backup::Error::KeysDiffer(_) => CommandError::Input(problem),
        _ if marker::ensure_no_restore_is_unfinished(settings, &Role::ALL).is_err() => {
            CommandError::Unreachable(format!(
                "{problem}\n{}",
                text!(language, "cli-restore-repeat")
            ))
        }
        _ => CommandError::Unreachable(problem),
    }
}

/// Prints the faults of the restored data, and fails if there are any.
fn refuse_faults(faults: &[impl Display], language: Language) -> Result<(), CommandError> {
    if faults.is_empty() {
        return Ok(());
    }
    for fault in faults {
        output::print_line(&format!("WRONG   {fault}"));
    }
    output::print_line(text!(language, "cli-restore-refused"));
    Err(CommandError::No)
}

/// Migrates the restored databases, and returns their faults.
async fn migrate_and_check_databases(
    settings: &Settings,
    roles: &[Role],
    clock: &Clock,
    language: Language,
) -> Vec<String> {
    let mut faults = Vec::new();

    for &role in roles {
        // An older program may have made the backup. No other process uses the copy yet.
        if let Err(error) = backup::open_and_migrate(settings, role).await {
            let part = text!(language, "cli-doctor-database", role = role.name());
            faults.push(format!("{part}: {}", format_error_chain(&error)));
        }

        for finding in check_database(settings, role, clock, language).await {
            if finding.severity == Severity::Wrong {
                faults.push(format!("{}: {}", finding.part, finding.message));
            }
        }
    }
    faults
}

/// Allows this copy to issue certificates, after the original was stopped.
async fn allow_issuing(settings: &Settings, language: Language) -> Result<(), CommandError> {
    let was_blocked =
        resume_issuing(&open_existing_database(settings, Role::Clearance).await?).await?;
    output::print_line(if was_blocked {
        text!(language, "cli-restore-released")
    } else {
        text!(language, "cli-restore-released-already")
    });
    Ok(())
}

/// Records that these migrated databases lack whatever happened after their copy was made. Clearance
/// then vouches for no certificate until the operator acknowledges the loss.
async fn record_restore_as_loss(
    settings: &Settings,
    roles: &[Role],
    clock: &Clock,
) -> Result<(), CommandError> {
    for &role in roles {
        let database = open_existing_database(settings, role).await?;
        if role == Role::Clearance {
            hold_after_loss(&database).await?;
        }
        record_loss(settings, role, &database, clock.now()).await?;

        // These come last, because they end the alarm of the markers.
        process_mark::settle_losses(&database).await?;
        marker::advance(settings, role, &database).await;
    }
    Ok(())
}

/// Lets each company confirm its next numbers, and says which they would be.
async fn print_next_numbers(
    database: &Database,
    now: OffsetDateTime,
    language: Language,
) -> Result<(), CommandError> {
    output::print_line(text!(language, "cli-restore-numbers"));
    for next in ask_for_next_numbers(database, now).await? {
        let numbers = text!(
            language,
            "cli-restore-next-numbers",
            company = next.company,
            invoice = next.invoice,
            proforma = next.proforma
        );
        output::print_line(&format!("  {numbers}"));
    }
    Ok(())
}

/// The roles whose databases this configuration reaches. Without any, the first one's error says where to run the command.
fn list_reachable_roles(settings: &Settings) -> Vec<Role> {
    let mut roles = Role::ALL.to_vec();
    roles.retain(|role| settings.existing_database(*role).is_ok());
    named_or_all_roles(roles)
}

/// Ends the report of losses in the databases that this configuration reaches.
async fn acknowledge_losses(settings: &Settings, language: Language) -> Result<(), CommandError> {
    let mut databases = Vec::new();
    for role in list_reachable_roles(settings) {
        let database = open_existing_database(settings, role).await?;
        // The acknowledgement silences the markers of PostgreSQL, so it must not hide what the next start would notice.
        if settings.sqlite_file(role).is_none() {
            marker::record_loss_if_ahead(settings, role, &database, Clock::system().now()).await?;
        }
        if role == Role::Clearance && needs_preparation_after_loss(&database).await? {
            return Err(CommandError::Input(
                text!(language, "cli-restore-external-first").to_owned(),
            ));
        }
        databases.push((role, database));
    }

    let mut count = 0;
    for (role, database) in &databases {
        let mut acknowledged = losses::acknowledge(database).await?;
        if *role == Role::Clearance {
            acknowledged += u64::from(lift_hold_after_loss(database).await?);
            if acknowledged > 0 {
                check_all_cars_again(database).await?;
            }
        }
        count += acknowledged;
    }
    output::print_line(if count > 0 {
        text!(language, "cli-restore-acknowledged")
    } else {
        text!(language, "cli-restore-no-loss")
    });
    Ok(())
}

/// Separates new certificates from those that the original issued after the backup, and prints the consequences.
async fn start_new_status_list_and_log_key(
    settings: &Settings,
    made_at: &str,
    now: OffsetDateTime,
    language: Language,
) -> Result<(), CommandError> {
    let database = open_existing_database(settings, Role::Clearance).await?;
    let backup_time = OffsetDateTime::parse(made_at, &Rfc3339)
        .ok()
        .filter(|time| !is_from_future(*time, now));
    let age = match backup_time {
        Some(time) => text!(
            language,
            "cli-restore-age",
            age = age_in_words((now - time).whole_seconds(), language)
        ),
        None => text!(language, "cli-restore-unknown-age").to_owned(),
    };
    output::print_line(&text!(language, "cli-restore-no-witness", age = age));

    let old_key = continue_with_new_log_key(&settings.clearance.service, database, now)
        .await
        .map_err(|error| {
            CommandError::Unreachable(text!(
                language,
                "cli-restore-move-log-key",
                cause = format_error_chain(&error)
            ))
        })?;
    output::print_line(&match old_key {
        Some(path) => text!(
            language,
            "cli-restore-new-log-key",
            file = path.display().to_string()
        ),
        None => text!(language, "cli-restore-log-key-in-token").to_owned(),
    });
    Ok(())
}

#[cfg(test)]
mod tests {
    use tongguan_storage::{connect, examine};
    use tongguan_vocabulary::Ids;

    use super::*;
    use crate::demo_env::DemoEnv;
    use crate::doctor::examine_all;
    use crate::dossier;

    /// Backs up one role, and restores it with other settings.
    async fn back_up_and_restore(
        from: &Settings,
        role: Role,
        into: Settings,
    ) -> Result<(), CommandError> {
        let copy = from.data.folder.join("copy");
        backup::create_backup(from, &[role], &copy, "2026-03-02T04:00:00Z")
            .await
            .unwrap();

        let restore = RestoreArgs {
            folder: Some(copy),
            original_is_stopped: false,
            check: false,
            roles: Vec::new(),
            skip_damaged: false,
            acknowledge_loss: false,
            external: false,
            language_args: LanguageArgs::default(),
        };
        let result = Box::pin(restore.run(into)).await;
        std::fs::remove_dir_all(&from.data.folder).unwrap();
        result
    }

    fn two_installations() -> [Settings; 2] {
        [(); 2].map(|()| {
            let name = format!("tongguan-restore-{}", Ids::random().next());
            Settings::in_folder(&std::env::temp_dir().join(name))
        })
    }

    #[tokio::test]
    async fn restore_migrates_the_backup_of_an_older_version() {
        let [old, new] = two_installations();
        // A database without any migration stands for one that lacks the last ones.
        connect(&old.database(Role::Registry)).await.unwrap();
        std::fs::write(old.issuer_key(), "a key").unwrap();

        back_up_and_restore(&old, Role::Registry, new.clone())
            .await
            .unwrap();

        let database = open_existing_database(&new, Role::Registry).await.unwrap();
        let examined = examine::examine_database(&database, &tongguan_registry::migrations()).await;
        assert_eq!(examined.unwrap().pending, [0; 0]);
        std::fs::remove_dir_all(new.data.folder).unwrap();
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn doctor_reports_a_restored_copy_until_it_may_issue_certificates() {
        let [old, new] = two_installations();
        let (name, text) = dossier::samples()[0];
        let car = dossier::parse(name, text).unwrap();
        let env = Box::pin(DemoEnv::set_up(old.clone(), &[car]))
            .await
            .unwrap();
        env.stop().await;
        let is_reported = async || {
            let findings = examine_all(
                &new,
                &[Role::Clearance],
                &Clock::system(),
                Language::English,
            )
            .await;
            findings.iter().any(|finding| {
                finding.severity == Severity::Wrong
                    && finding.message.contains("--original-is-stopped")
            })
        };

        back_up_and_restore(&old, Role::Clearance, new.clone())
            .await
            .unwrap();
        assert!(is_reported().await);

        allow_issuing(&new, Language::English).await.unwrap();
        assert!(!is_reported().await);
        std::fs::remove_dir_all(&new.data.folder).unwrap();
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn restored_copy_cannot_issue_certificates_even_if_the_restore_fails() {
        let [old, mut new] = two_installations();
        let (name, text) = dossier::samples()[0];
        let car = dossier::parse(name, text).unwrap();
        let env = Box::pin(DemoEnv::set_up(old.clone(), &[car]))
            .await
            .unwrap();
        env.stop().await;

        // The issuer refuses to open with status lists of another size than before.
        new.clearance.service.status_list_size = 8;
        let result = back_up_and_restore(&old, Role::Clearance, new.clone()).await;

        assert!(
            matches!(result, Err(CommandError::Unreachable(_))),
            "{result:?}"
        );
        let database = open_existing_database(&new, Role::Clearance).await.unwrap();
        assert!(
            resume_issuing(&database).await.unwrap(),
            "it was not held back"
        );
        std::fs::remove_dir_all(new.data.folder).unwrap();
    }
}
