//! `tongguan restore`: restores a backup into empty databases, and checks them.

use std::path::PathBuf;

use clap::Args;
use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;
use tongguan_clearance::restored::{
    ask_for_next_numbers, check_all_cars_again, continue_with_new_log_key, resume_issuing,
    suspend_issuing,
};
use tongguan_language::Language;
use tongguan_storage::{Database, losses};
use tongguan_vocabulary::Clock;

use super::verify::age_in_words;
use super::{CommandError, named_or_all_roles, open_existing_database, output};
use crate::backup::automatic::BackupFolder;
use crate::compose::{format_error_chain, open_and_migrate};
use crate::doctor::{Severity, check_database};
use crate::lost_data::{MANUAL, describe_lost_entries, marker};
use crate::{Role, Settings, backup};

#[derive(Debug, Args)]
pub(super) struct RestoreArgs {
    /// Folder of the backup.
    #[arg(required_unless_present_any = ["original_is_stopped", "acknowledge_loss"])]
    folder: Option<PathBuf>,
    /// Confirm that the original installation is stopped, so that this copy may issue certificates.
    ///
    /// Until then, the copy issues, reserves and uses none, and numbers no invoice. If a folder is given, the backup is restored first.
    #[arg(long)]
    original_is_stopped: bool,
    /// Only check the files of the backup, without restoring them.
    #[arg(long, requires = "folder")]
    check: bool,
    /// Service to restore beside the others; repeat the option for several. By default, all that the backup has.
    #[arg(long = "service", value_name = "SERVICE", requires = "folder")]
    roles: Vec<Role>,
    /// Confirm that you have entered again what was lost. This ends the warnings, and old backups expire again.
    #[arg(long, conflicts_with = "folder")]
    acknowledge_loss: bool,
}

impl RestoreArgs {
    /// Verifies a backup, restores it, and checks the restored databases. Without a folder, it only allows an earlier restored
    /// copy to issue certificates.
    pub(super) async fn run(self, settings: Settings) -> Result<(), CommandError> {
        let Some(folder) = &self.folder else {
            if self.original_is_stopped {
                allow_issuing(&settings).await?;
            }
            if self.acknowledge_loss {
                acknowledge_losses(&settings).await?;
            }
            return Ok(());
        };

        if !folder.join(backup::MANIFEST_FILE).exists()
            && let Some(copy) =
                BackupFolder::new(&settings).find_newest_before(Clock::system().now())
        {
            output::print_notice(&format!(
                "{} is not a backup; the newest automatic one is {}",
                folder.display(),
                copy.path.display()
            ));
        }
        let mut manifest = backup::verify_backup(folder).map_err(CommandError::invalid_input)?;
        output::print_line(&format!(
            "the {} files of the backup of {} are unchanged (tongguan {})",
            manifest.files.len(),
            manifest.made_at,
            manifest.program
        ));
        if self.check {
            return Ok(());
        }

        if let Some(role) = self
            .roles
            .iter()
            .find(|role| !manifest.roles().contains(role))
        {
            return Err(CommandError::Input(format!(
                "the backup has no database of {role}"
            )));
        }
        if !self.roles.is_empty() {
            manifest.retain_roles(&settings, &self.roles);
        }

        let restored = backup::restore_backup(&settings, folder, &manifest).await;
        restored.map_err(|error| match error {
            // Running the command again would not help.
            backup::Error::Occupied(_) | backup::Error::KeysDiffer(_) => {
                CommandError::invalid_input(error)
            }
            _ => error.into(),
        })?;

        let roles = manifest.roles();
        let has_clearance = roles.contains(&Role::Clearance);
        let clock = Clock::system();

        // A database that cannot be opened cannot be checked further.
        let mut faults = migrate_and_check_databases(&settings, &roles, &clock).await;
        if has_clearance && faults.is_empty() {
            faults = self
                .prepare_restored_clearance(&settings, &manifest.made_at, &clock)
                .await?;
        }

        for fault in &faults {
            output::print_line(&format!("WRONG   {fault}"));
        }
        if !faults.is_empty() {
            output::print_line(
                "refused: do not start the suite with this copy. Remove the restored databases, and restore another backup.",
            );
            return Err(CommandError::No);
        }

        output::print_line("restored, and every database opens.");
        print_lost_entries(&roles);
        if has_clearance && !self.original_is_stopped {
            output::print_line(
                "This copy verifies and decides, but issues no certificates, uses none and numbers no invoice, because the original may still do so. After you have stopped \
                 the original, run tongguan restore --original-is-stopped",
            );
        }
        Ok(())
    }

    /// Allows or forbids the copy to issue certificates, and returns the faults of its transparency log.
    async fn prepare_restored_clearance(
        &self,
        settings: &Settings,
        backup_time: &str,
        clock: &Clock,
    ) -> Result<Vec<String>, CommandError> {
        // Set this before the checks: if one of them ends in an error, the copy remains and can be started.
        let database = open_existing_database(settings, Role::Clearance).await?;
        suspend_issuing(&database, clock.now()).await?;
        print_next_numbers(&database, clock).await?;

        let findings = super::log::check_clearance_database(settings).await?;
        output::print_line(&format!(
            "log of {} entries, {} certificates, {} trust bundles and the issuer's keys: checked",
            findings.entries, findings.certificates, findings.trust_bundles
        ));

        // Without a witness, nobody knows which certificates were issued after the backup, so new ones must not reuse their
        // status entries or continue their log.
        let has_no_witness = settings.clearance.service.witnesses.is_empty();
        if findings.faults.is_empty() && findings.trust_bundles > 0 && has_no_witness {
            start_new_status_list_and_log_key(settings, backup_time, clock.now()).await?;
        }
        if findings.faults.is_empty() && self.original_is_stopped {
            resume_issuing(&database).await?;
        }
        Ok(findings.faults.iter().map(ToString::to_string).collect())
    }
}

/// Migrates the restored databases, and returns their faults.
async fn migrate_and_check_databases(
    settings: &Settings,
    roles: &[Role],
    clock: &Clock,
) -> Vec<String> {
    let mut faults = Vec::new();

    for &role in roles {
        // An older program may have made the backup. No other process uses the copy yet.
        if let Err(error) = adopt_database(settings, role, clock).await {
            faults.push(format!("{role} database: {}", format_error_chain(&error)));
        }

        for finding in check_database(settings, role, clock, Language::English).await {
            if finding.severity == Severity::Wrong {
                faults.push(format!("{}: {}", finding.part, finding.message));
            }
        }
    }
    faults
}

/// Allows this copy to issue certificates, after the original was stopped.
async fn allow_issuing(settings: &Settings) -> Result<(), CommandError> {
    let was_blocked =
        resume_issuing(&open_existing_database(settings, Role::Clearance).await?).await?;
    output::print_line(if was_blocked {
        "this copy may issue certificates now; cases that wait for a certificate are retried within an hour."
    } else {
        "nothing to do: this copy was already allowed to issue certificates."
    });
    Ok(())
}

/// Migrates a restored database, and gives it its marker. If it takes the place of a newer one, that is a loss.
async fn adopt_database(
    settings: &Settings,
    role: Role,
    clock: &Clock,
) -> tongguan_storage::Result<()> {
    let database = open_and_migrate(settings, role).await?;
    marker::record_loss_if_ahead(settings, role, &database, clock.now()).await?;
    marker::advance(settings, role, &database).await;
    Ok(())
}

fn print_lost_entries(roles: &[Role]) {
    output::print_line(&format!(
        "Enter again what happened after the backup ({MANUAL}), above all:"
    ));
    for role in roles {
        output::print_line(&format!("  {role}: {}", describe_lost_entries(*role)));
    }
}

/// Lets each company confirm its next numbers, and says which they would be.
async fn print_next_numbers(database: &Database, clock: &Clock) -> Result<(), CommandError> {
    output::print_line(
        "If invoices were issued after the backup, this copy would use their numbers again. The console asks each company before \
         its next invoice; a program sets the series with SaveCompany.",
    );
    for next in ask_for_next_numbers(database, clock.now()).await? {
        output::print_line(&format!(
            "  {} would go on with {} and {}",
            next.company, next.invoice, next.proforma
        ));
    }
    Ok(())
}

/// Ends the report of losses in the databases that this configuration reaches.
async fn acknowledge_losses(settings: &Settings) -> Result<(), CommandError> {
    let mut roles = Role::ALL.to_vec();
    roles.retain(|role| settings.existing_database(*role).is_ok());

    // Without any database, the first one's error says where to run the command.
    let mut count = 0;
    for role in named_or_all_roles(roles) {
        let database = open_existing_database(settings, role).await?;
        let acknowledged = losses::acknowledge(&database).await?;
        if role == Role::Clearance && acknowledged > 0 {
            check_all_cars_again(&database).await?;
        }
        count += acknowledged;
    }
    output::print_line(if count > 0 {
        "the loss is acknowledged."
    } else {
        "nothing to do: no loss is on record."
    });
    Ok(())
}

/// Separates new certificates from those that the original issued after the backup, and prints the consequences.
async fn start_new_status_list_and_log_key(
    settings: &Settings,
    made_at: &str,
    now: OffsetDateTime,
) -> Result<(), CommandError> {
    let database = open_existing_database(settings, Role::Clearance).await?;
    let age = OffsetDateTime::parse(made_at, &Rfc3339).map_or_else(
        |_| "of unknown age".to_owned(),
        |backup_time| {
            format!(
                "{} old",
                age_in_words((now - backup_time).whole_seconds(), Language::English)
            )
        },
    );
    output::print_line(&format!(
        "the copy is {age}, and no witness can tell what is missing. Certificates issued since then are unknown here and count as \
         revoked. Certificates used or revoked since then count as unused. Tell everyone who checks certificates."
    ));

    let old_key = continue_with_new_log_key(&settings.clearance.service, database, now).await.map_err(|error| {
        let error = format_error_chain(&error);
        CommandError::Unreachable(format!(
            "{error}: before you start the suite, move the log's key out of the keys folder; otherwise it signs two different logs"
        ))
    })?;
    output::print_line(&match old_key {
        Some(path) => format!(
            "new certificates are on another status list, and the log has a new key; the old key is in {}",
            path.display()
        ),
        None => "new certificates are on another status list. The log's key is in a PKCS#11 token: before you start the suite, create \
                 another key there, and set its label as `log` in [clearance.service.pkcs11]"
            .to_owned(),
    });
    Ok(())
}

#[cfg(test)]
mod tests {
    use tongguan_storage::{connect, examine};
    use tongguan_vocabulary::Ids;

    use super::*;
    use crate::compose::migrations;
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
            acknowledge_loss: false,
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
        let examined = examine::examine_database(&database, &migrations(Role::Registry)).await;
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

        allow_issuing(&new).await.unwrap();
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
