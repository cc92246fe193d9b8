//! Notices lost data, and tells the operator.
//!
//! A marker beside each SQLite file shows that the file is missing or older than it was. On both engines, the followers of a
//! service's events notice that it went back in time. Each loss is stored in the database of the service that noticed it.

mod advice;
pub(crate) mod clock;
pub(crate) mod keys;
pub(crate) mod marker;
pub(crate) mod open_files;
pub(crate) mod watch;

use std::collections::BTreeMap;

use time::OffsetDateTime;
use tongguan_clearance::restored::{
    ask_for_next_numbers, continue_with_new_log_key, is_log_in_doubt, set_log_in_doubt,
    suspend_issuing,
};
use tongguan_language::Language;
pub(crate) use tongguan_storage::losses::ALL_SERVICES;
use tongguan_storage::{self as storage, Database, losses};

pub(crate) use self::advice::Advice;
use crate::backup::ensure_no_restore_is_unfinished;
use crate::compose::format_error_chain;
use crate::texts::text;
use crate::{Role, Settings};

/// The page of the manual that leads from each loss back to work.
pub(crate) const MANUAL: &str = "docs/operation/lost-data.md";

/// Stands for the name of a service if evidence or a key is gone that a backup still has.
pub(crate) const FILES: &str = "files";

/// Fails if these roles must not start on their data. Creates nothing.
pub(crate) async fn ensure_data_are_whole(
    settings: &Settings,
    roles: &[Role],
) -> Result<(), Advice> {
    ensure_databases_are_whole(settings, roles).await?;
    keys::ensure_none_is_missing(settings, roles).await
}

/// Fails if a database of these roles is missing, or was only partly restored. Creates nothing.
pub(crate) async fn ensure_databases_are_whole(
    settings: &Settings,
    roles: &[Role],
) -> Result<(), Advice> {
    ensure_no_restore_is_unfinished(settings, roles)?;
    marker::ensure_none_is_missing(settings, roles).await
}

/// Connects to a role's database without creating it. `None` if that fails.
pub(crate) async fn connect_to_existing_database(
    settings: &Settings,
    role: Role,
) -> Option<Database> {
    storage::connect(&settings.existing_database(role).ok()?)
        .await
        .ok()
}

/// The services whose loss is not acknowledged, each with the time at which it was first noticed.
pub(crate) async fn list_losses(
    databases: &[(Role, Database)],
) -> storage::Result<BTreeMap<String, OffsetDateTime>> {
    let mut by_service = BTreeMap::new();
    for (_, database) in databases {
        for loss in losses::list(database).await? {
            let first = by_service.entry(loss.service).or_insert(loss.noticed_at);
            *first = loss.noticed_at.min(*first);
        }
    }
    Ok(by_service)
}

/// What people must enter again after this service has gone back in time.
pub(crate) fn describe_lost_entries(role: Role, language: Language) -> &'static str {
    match role {
        Role::Registry => text!(language, "cli-recovery-entries-registry"),
        Role::Inspection => text!(language, "cli-recovery-entries-inspection"),
        Role::Maintenance => text!(language, "cli-recovery-entries-maintenance"),
        Role::Destinations => text!(language, "cli-recovery-entries-destinations"),
        Role::Clearance => text!(language, "cli-recovery-entries-clearance"),
        Role::Gateway => text!(language, "cli-recovery-entries-gateway"),
    }
}

/// Records a loss if a role's database is older than its marker. Call it before the role starts.
pub(crate) async fn check_for_older_copy(
    settings: &Settings,
    role: Role,
    database: &Database,
    now: OffsetDateTime,
) -> storage::Result<()> {
    if marker::record_loss_if_ahead(settings, role, database, now).await? && role == Role::Clearance
    {
        ask_for_next_numbers(database, now).await?;
        set_log_in_doubt(database, true).await?;
    }

    // A witness refuses a log that lacks entries, so the doubt matters only without one.
    let config = &settings.clearance.service;
    if role == Role::Clearance && config.witnesses.is_empty() && is_log_in_doubt(database).await? {
        replace_log_key(config, database, now).await?;
        set_log_in_doubt(database, false).await?;
    }

    marker::advance(settings, role, database).await;
    Ok(())
}

/// Nobody reads the advice of a start in time, so a key that cannot be replaced holds the copy back.
async fn replace_log_key(
    config: &tongguan_clearance::Config,
    database: &Database,
    now: OffsetDateTime,
) -> storage::Result<()> {
    let problem = match Box::pin(continue_with_new_log_key(config, database.clone(), now)).await {
        Ok(Some(_former_key)) => return Ok(()),
        Ok(None) => "it is in a PKCS#11 token".to_owned(),
        Err(error) => format_error_chain(&error),
    };
    tracing::error!(
        problem,
        "cannot replace the log's key, so no certificate is issued; see {MANUAL}"
    );
    suspend_issuing(database, now).await
}

/// The free bytes on the fullest disk that has a SQLite database of these roles.
pub(crate) fn measure_free_space(
    settings: &Settings,
    roles: impl Iterator<Item = Role>,
) -> Option<u64> {
    roles
        .filter_map(|role| settings.sqlite_file(role))
        .flat_map(fs4::available_space)
        .min()
}
