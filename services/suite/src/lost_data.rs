//! Notices lost data, and tells the operator.
//!
//! A marker beside each SQLite file shows that the file is missing or older than it was. On both engines, the followers of a
//! service's events notice that it went back in time. Each loss is stored in the database of the service that noticed it.

pub(crate) mod marker;
pub(crate) mod watch;

use std::collections::BTreeMap;

use time::OffsetDateTime;
use tongguan_clearance::restored::{
    ask_for_next_numbers, continue_with_new_log_key, is_log_in_doubt, set_log_in_doubt,
    suspend_issuing,
};
use tongguan_storage::{self as storage, Database, losses};

use crate::compose::format_error_chain;
use crate::{Role, Settings};

/// The page of the manual that leads from each loss back to work.
pub(crate) const MANUAL: &str = "docs/operation/lost-data.md";

/// Stands for the name of a service if an installation began empty, although backups exist.
pub(crate) const ALL_SERVICES: &str = "all";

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
pub(crate) const fn describe_lost_entries(role: Role) -> &'static str {
    match role {
        Role::Registry => "theft reports, seizures, bars, transfers and erasures of owners",
        Role::Inspection => "reports, their withdrawals, and suspensions of bodies",
        Role::Maintenance => "erasures of repair records",
        Role::Destinations => "published rule packs, above all emergency bans",
        Role::Clearance => {
            "uses, exits, cancelled sales, revocations, refusals, erasures, contracts, and issued and voided papers"
        }
        Role::Gateway => "closed accounts, changed passwords, revoked API keys and webhooks",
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
