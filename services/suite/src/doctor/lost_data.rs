//! Reports lost data, the automatic backups, and the free space.

use time::Duration;
use tongguan_language::Language;
use tongguan_vocabulary::{Clock, day_in_china, format_time_in_china};

use super::{Finding, Severity, connect_to_existing_database};
use crate::backup::automatic::{BackupCopy, BackupFolder};
use crate::backup::schedule::is_embedded;
use crate::lost_data::{MANUAL, describe_lost_entries, list_losses, marker, measure_free_space};
use crate::texts::text;
use crate::{Role, Settings};

const MAX_BACKUP_AGE: Duration = Duration::days(2);
const LOW_SPACE_MIB: u64 = 1_024;
const NO_SPACE_MIB: u64 = 16;

/// Reports no unreadable database, because another check does this.
pub(super) async fn check_losses(
    settings: &Settings,
    roles: &[Role],
    language: Language,
) -> Vec<Finding> {
    let mut messages = Vec::new();
    let mut databases = Vec::new();
    for &role in roles {
        let Some(database) = connect_to_existing_database(settings, role).await else {
            continue;
        };
        if marker::is_ahead_of(settings, role, &database)
            .await
            .unwrap_or_default()
        {
            messages.push(text!(
                language,
                "cli-doctor-older-database",
                role = role.to_string()
            ));
        }
        databases.push((role, database));
    }

    for (service, noticed_at) in list_losses(&databases).await.unwrap_or_default() {
        let time = format_time_in_china(noticed_at);
        let loss = match service.parse::<Role>() {
            Ok(role) => text!(
                language,
                "cli-doctor-went-back",
                role = role.to_string(),
                time = &time,
                entries = describe_lost_entries(role)
            ),
            Err(_all) => text!(
                language,
                "cli-doctor-began-empty",
                time = &time,
                folder = settings.backup_folder().display().to_string()
            ),
        };
        messages.push(text!(language, "cli-doctor-acknowledge", loss = &loss));
    }
    messages
        .iter()
        .map(|message| {
            Finding::problem(
                text!(language, "cli-doctor-lost-data"),
                format!("{message} ({MANUAL})"),
            )
        })
        .collect()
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

    if roles
        .iter()
        .all(|role| settings.existing_database(*role).is_err())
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

    let folder = settings.backup_folder().display().to_string();
    let (own, others): (Vec<_>, Vec<_>) = BackupFolder::new(settings)
        .list_copies()
        .into_iter()
        .partition(|copy| copy.is_own);
    let mut findings = vec![
        match own.last().zip(own.iter().map(BackupCopy::expires_at).max()) {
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
        },
    ];

    if settings.backup.folder.as_os_str().is_empty() {
        findings.push(Finding::notice(
            part,
            text!(language, "cli-doctor-same-disk"),
        ));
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
