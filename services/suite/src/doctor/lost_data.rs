//! Reports lost data, the automatic backups, and the free space.

use time::Duration;
use tongguan_vocabulary::{Clock, day_in_china, format_time_in_china};

use super::{Finding, Severity, connect_to_existing_database};
use crate::backup::automatic::{BackupCopy, BackupFolder};
use crate::backup::schedule::is_embedded;
use crate::lost_data::{MANUAL, describe_lost_entries, list_losses, marker, measure_free_space};
use crate::{Role, Settings};

const MAX_BACKUP_AGE: Duration = Duration::days(2);
const LOW_SPACE_MIB: u64 = 1_024;
const NO_SPACE_MIB: u64 = 16;

/// Reports no unreadable database, because another check does this.
pub(super) async fn check_losses(settings: &Settings, roles: &[Role]) -> Vec<Finding> {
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
            messages.push(format!("the database of {role} is older than the one that was last in use: put the newer files back before the next start, if you have them"));
        }
        databases.push((role, database));
    }

    for (service, noticed_at) in list_losses(&databases).await.unwrap_or_default() {
        let time = format_time_in_china(noticed_at);
        let loss = match service.parse() {
            Ok(role) => format!(
                "{role} went back in time, as noticed on {time} (China): enter again its latest {}; then",
                describe_lost_entries(role)
            ),
            Err(_all) => format!(
                "this installation began empty on {time} (China), although {} has earlier backups: restore the last one before that time, or else",
                settings.backup_folder().display()
            ),
        };
        messages.push(format!("{loss} run tongguan restore --acknowledge-loss"));
    }
    messages
        .iter()
        .map(|message| Finding::problem("lost data", format!("{message} ({MANUAL})")))
        .collect()
}

pub(super) fn check_backups(settings: &Settings, roles: &[Role], clock: &Clock) -> Vec<Finding> {
    let part = "backups";
    if !is_embedded(settings, roles) {
        return Vec::new();
    }
    if !settings.backup.automatic {
        return vec![Finding::notice(
            part,
            "backup.automatic is off: run tongguan backup yourself, and delete earlier copies yourself",
        )];
    }

    if roles
        .iter()
        .all(|role| settings.existing_database(*role).is_err())
        && let Some(copy) = BackupFolder::new(settings).find_newest_before(clock.now())
    {
        return vec![Finding::problem(
            "lost data",
            format!(
                "there is no database, but there are backups: unless you mean to start afresh, run tongguan restore \"{}\" --original-is-stopped ({MANUAL})",
                copy.path.display()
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
                format!(
                    "{folder} has none yet: the running suite makes one each day, or its log says why not"
                ),
            ),
            Some((last, _)) if clock.now() - last.made_at > MAX_BACKUP_AGE => Finding::notice(
                part,
                format!(
                    "the last good copy is {} days old: {}; if the suite has run since, its log says why it made none",
                    (clock.now() - last.made_at).whole_days(),
                    last.path.display()
                ),
            ),
            Some((last, end)) => Finding::passed(
                part,
                format!(
                    "the last good copy is {}; data erased today leave the copies on {}, if the suite runs each day",
                    last.path.display(),
                    day_in_china(end)
                ),
            ),
        },
    ];

    if settings.backup.folder.as_os_str().is_empty() {
        findings.push(Finding::notice(part, "they are on the same disk as the data, which can fail: set backup.folder to another disk"));
    }
    if !others.is_empty() {
        findings.push(Finding::notice(part, format!("copies of another or an earlier installation in {folder}, which may have lost data and never expire: {}", others.len())));
    }
    findings
}

/// Checks the fullest disk that has a SQLite database.
pub(super) fn check_free_space(settings: &Settings, roles: &[Role]) -> Option<Finding> {
    let free_mib = measure_free_space(settings, roles.iter().copied())? >> 20;

    let (severity, advice) = match free_mib {
        0..NO_SPACE_MIB => (Severity::Wrong, ": the disk is full, so writes fail"),
        NO_SPACE_MIB..LOW_SPACE_MIB => (Severity::Notice, ": make room before writes fail"),
        _ => (Severity::Good, ""),
    };
    Some(Finding::new(
        severity,
        "free space",
        format!("{free_mib} MiB for the databases{advice}"),
    ))
}
