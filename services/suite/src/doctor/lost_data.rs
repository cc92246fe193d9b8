//! Reports lost data, a wrong clock, the automatic backups, and the free space.

use time::Duration;
use tongguan_language::Language;
use tongguan_runtime::Installation as _;
use tongguan_runtime::lost_data::clock::{describe_clock_jump, find_clock_jump};
use tongguan_runtime::lost_data::{
    MANUAL, connect_to_existing_database, list_losses, marker, measure_free_space,
};
use tongguan_storage::Database;
use tongguan_storage::erased_pages::is_truncation_pending;
use tongguan_vocabulary::{Clock, day_in_china, format_time_in_china, is_from_future};

use super::{Finding, Severity};
use crate::backup::automatic::{BackupFolder, DAILY_COPIES, Occasion};
use crate::backup::schedule::is_embedded;
use crate::lost_data::{FILES, describe_lost_entries};
use crate::texts::text;
use crate::{Role, Settings};

const MAX_BACKUP_AGE: Duration = Duration::days(2);
const LOW_SPACE_MIB: u64 = 1_024;
const NO_SPACE_MIB: u64 = 16;

/// Reports an unfinished restore, lost data, an unfinished erasure and a jump of the clock. Reports no unreadable database, because
/// another check does this.
pub(super) async fn check_stored_data(
    settings: &Settings,
    roles: &[Role],
    clock: &Clock,
    language: Language,
) -> Vec<Finding> {
    let mut databases = Vec::new();
    for &role in roles {
        databases.extend(
            connect_to_existing_database(settings, role)
                .await
                .map(|database| (role, database)),
        );
    }

    let mut losses = Vec::new();
    if let Err(advice) = marker::ensure_no_restore_is_unfinished(settings, roles) {
        losses.push(advice.in_language(language));
    }
    losses.extend(describe_losses(settings, &databases, language).await);
    let mut findings: Vec<Finding> = losses
        .iter()
        .map(|loss| {
            Finding::problem(
                text!(language, "cli-doctor-lost-data"),
                format!("{loss} ({MANUAL})"),
            )
        })
        .collect();

    for (role, database) in &databases {
        if is_truncation_pending(database).await.unwrap_or_default() {
            let part = text!(language, "cli-doctor-database", role = role.name());
            findings.push(Finding::notice(
                part,
                text!(language, "cli-doctor-erased-pages"),
            ));
        }
    }
    // The computer may really have been off, or its clock may just have been corrected.
    if let Some(jump) = find_clock_jump(&databases, clock).await {
        findings.push(Finding::notice(
            text!(language, "cli-doctor-clock"),
            describe_clock_jump(&jump, language),
        ));
    }
    findings
}

async fn describe_losses(
    settings: &Settings,
    databases: &[(Role, Database)],
    language: Language,
) -> Vec<String> {
    let mut messages = Vec::new();
    for (role, database) in databases {
        if marker::is_ahead_of(settings, *role, database)
            .await
            .unwrap_or_default()
        {
            messages.push(if settings.sqlite_file(*role).is_some() {
                text!(language, "cli-doctor-older-database", role = role.name())
            } else {
                text!(language, "cli-doctor-older-postgres", role = role.name())
            });
        }
    }

    if let Some((_, database)) = databases.iter().find(|(role, _)| *role == Role::Clearance)
        && tongguan_clearance::restored::needs_preparation_after_loss(database)
            .await
            .unwrap_or_default()
    {
        messages.push(text!(language, "cli-restore-external-first").to_owned());
    }

    let losses = list_losses(databases).await.unwrap_or_default();
    if databases.iter().any(|(role, _)| *role == Role::Inspection) {
        messages.extend(describe_missing_evidence(
            settings,
            losses.contains_key(FILES),
            language,
        ));
    }

    for (service, noticed_at) in losses {
        let time = format_time_in_china(noticed_at);
        let loss = match service.parse::<Role>() {
            Ok(role) => text!(
                language,
                "cli-doctor-went-back",
                role = role.name(),
                time = time,
                entries = describe_lost_entries(role, language)
            ),
            Err(_) if service == FILES => text!(language, "cli-doctor-lost-files", time = time),
            Err(_all) => text!(
                language,
                "cli-doctor-began-empty",
                time = time,
                folder = settings.backup_folder().display().to_string()
            ),
        };
        let mut message = text!(language, "cli-doctor-acknowledge", loss = loss);
        if service == Role::Registry.name() {
            message = format!(
                "{message}. {}",
                text!(language, "cli-doctor-reasons-may-be-lost")
            );
        }
        messages.push(message);
    }
    messages
}

/// Once the loss is on record, the newest copy lacks the files too, so the earlier ones are searched.
fn describe_missing_evidence(
    settings: &Settings,
    is_recorded: bool,
    language: Language,
) -> Option<String> {
    let backups = BackupFolder::new(settings);
    let missing = backups
        .list_copies()
        .iter()
        .rev()
        .filter(|copy| copy.is_own && (is_recorded || copy.occasion == Occasion::Daily))
        .take(if is_recorded { usize::MAX } else { 1 })
        .find_map(|copy| backups.find_missing_evidence(copy))?;

    Some(text!(
        language,
        "cli-doctor-missing-evidence",
        count = missing.count.to_string(),
        folder = settings
            .inspection
            .service
            .evidence_folder
            .display()
            .to_string(),
        backup = missing.backup.display().to_string()
    ))
}

pub(super) fn check_backups(
    settings: &Settings,
    roles: &[Role],
    clock: &Clock,
    language: Language,
) -> Vec<Finding> {
    let part = text!(language, "cli-doctor-backups");
    if !is_embedded(settings, roles) {
        return Vec::new();
    }
    if !settings.backup.automatic {
        return vec![Finding::notice(
            part,
            text!(language, "cli-doctor-backups-off"),
        )];
    }

    let has_no_database = roles
        .iter()
        .all(|role| settings.existing_database(*role).is_err());
    if has_no_database
        && let Some(copy) = BackupFolder::new(settings).find_newest_before(clock.now())
    {
        return vec![Finding::problem(
            text!(language, "cli-doctor-lost-data"),
            text!(
                language,
                "cli-doctor-only-backups",
                path = copy.path.display().to_string(),
                manual = MANUAL
            ),
        )];
    }

    if let Err(reason) = BackupFolder::new(settings).ensure_disk_is_connected() {
        return vec![Finding::problem(part, reason.describe(language))];
    }

    let folder = settings.backup_folder().display().to_string();
    let is_configured = !settings.backup.folder.as_os_str().is_empty();
    if has_no_database && is_configured && !settings.backup.folder.exists() {
        return vec![Finding::notice(
            part,
            text!(language, "cli-doctor-no-backup-folder", folder = folder),
        )];
    }

    let (own, others): (Vec<_>, Vec<_>) = BackupFolder::new(settings)
        .list_copies()
        .into_iter()
        .partition(|copy| copy.is_own);
    let mut findings = vec![match own
        .last()
        .zip(own.iter().map(|copy| copy.expires_at(clock.now())).max())
    {
        None => Finding::notice(
            part,
            text!(language, "cli-doctor-no-backup", folder = &folder),
        ),
        Some((last, _)) if clock.now() - last.made_at > MAX_BACKUP_AGE => Finding::notice(
            part,
            text!(
                language,
                "cli-doctor-old-backup",
                days = (clock.now() - last.made_at).whole_days().to_string(),
                path = last.path.display().to_string()
            ),
        ),
        Some((last, end)) => Finding::passed(
            part,
            text!(
                language,
                "cli-doctor-last-backup",
                path = last.path.display().to_string(),
                day = day_in_china(end).to_string()
            ),
        ),
    }];

    for copy in own
        .iter()
        .filter(|copy| is_from_future(copy.made_at, clock.now()))
    {
        let path = copy.path.display().to_string();
        findings.push(Finding::notice(
            part,
            text!(language, "cli-doctor-future-backup", path = path),
        ));
    }
    if settings.backup.folder.as_os_str().is_empty() {
        let message = if settings.backup_folder() == settings.inner_backup_folder() {
            text!(language, "cli-doctor-backups-inside")
        } else {
            text!(language, "cli-doctor-same-disk")
        };
        findings.push(Finding::notice(part, message));
    }
    if !others.is_empty() {
        findings.push(Finding::notice(
            part,
            text!(
                language,
                "cli-doctor-other-backups",
                folder = &folder,
                count = others.len().to_string()
            ),
        ));
    }
    // A new key for tokens is named in its first week, because it may have replaced a lost one.
    if own
        .iter()
        .all(|copy| copy.occasion != Occasion::AfterEmptyStart)
        && own.len() < DAILY_COPIES
        && let Some(backup) = BackupFolder::new(settings).find_other_version(&settings.issuer_key())
        && settings.issuer_key().exists()
    {
        let (file, backup) = (
            settings.issuer_key().display().to_string(),
            backup.display().to_string(),
        );
        findings.push(Finding::notice(
            text!(language, "cli-doctor-token-key"),
            text!(
                language,
                "cli-doctor-new-token-key",
                file = file,
                backup = backup
            ),
        ));
    }
    findings
}

/// Checks the fullest disk that has a SQLite database.
pub(super) fn check_free_space(
    settings: &Settings,
    roles: &[Role],
    language: Language,
) -> Option<Finding> {
    let free_mib = measure_free_space(settings, roles.iter().copied())? >> 20;

    let (severity, advice) = match free_mib {
        0..NO_SPACE_MIB => (Severity::Wrong, text!(language, "cli-doctor-disk-full")),
        NO_SPACE_MIB..LOW_SPACE_MIB => (Severity::Notice, text!(language, "cli-doctor-disk-low")),
        _ => (Severity::Good, ""),
    };
    Some(Finding::new(
        severity,
        text!(language, "cli-doctor-free-space"),
        text!(
            language,
            "cli-doctor-space",
            free_mib = free_mib.to_string(),
            advice = advice
        ),
    ))
}
