//! Notices lost data, and tells the operator.
//!
//! A marker for each database shows that the database is missing or older than it was. The followers of a
//! service's events notice that too. Each loss is stored in the database of the service that noticed it.

mod advice;
pub mod clock;
pub mod keys;
pub mod marker;
pub(crate) mod open_files;
pub(crate) mod postgres_marker;
pub(crate) mod watch;

use std::collections::BTreeMap;
use std::path::PathBuf;

use time::OffsetDateTime;
use tongguan_language::text;
use tongguan_storage::{self as storage, Database, losses};

pub use self::advice::Advice;
pub use self::watch::DataStatus;
use crate::{Installation, Role};

/// The page of the manual that leads from each loss back to work.
pub const MANUAL: &str = "docs/operation/lost-data.md";

/// Fails if these roles must not start on their data. Creates nothing.
pub(crate) async fn ensure_data_are_whole(
    settings: &dyn Installation,
    roles: &[Role],
) -> Result<(), Advice> {
    ensure_databases_are_whole(settings, roles).await?;
    keys::ensure_none_is_missing(settings, roles).await
}

/// Fails if a role without a database URL belongs to a larger installation: another service uses
/// PostgreSQL, or the process serves only some roles, on the network. Such a replica would keep its
/// cars in a SQLite file that no other sees.
fn ensure_none_lacks_its_url(settings: &dyn Installation, roles: &[Role]) -> Result<(), Advice> {
    let has_postgres = Role::ALL.into_iter().any(|role| {
        settings
            .database(role)
            .describe_postgres_address()
            .is_some()
    });
    let listen = &settings.shared().server.listen;
    let host = listen
        .rsplit_once(':')
        .map_or(listen.as_str(), |(host, _)| host);
    let is_on_network = !tongguan_vocabulary::is_loopback_host(host);
    let is_replica = roles.len() < Role::ALL.len() && is_on_network;

    let lacking: Vec<(Role, PathBuf)> = settings
        .list_sections()
        .iter()
        .filter(|section| section.database.url.is_empty())
        .map(|section| section.service.role())
        .filter(|role| roles.contains(role))
        .filter_map(|role| Some((role, settings.sqlite_file(role)?)))
        .filter(|(_, file)| has_postgres || is_replica && !file.exists())
        .collect();
    if lacking.is_empty() {
        return Ok(());
    }

    Err(Advice::from_lines(move |language| {
        let describe = |(role, file): &(Role, PathBuf)| {
            text!(
                language,
                "cli-recovery-no-database-url",
                role = role.name(),
                file = file.display().to_string()
            )
        };
        lacking.iter().map(describe).collect()
    }))
}

/// Fails if a database of these roles is missing, or was only partly restored. Creates nothing.
pub async fn ensure_databases_are_whole(
    settings: &dyn Installation,
    roles: &[Role],
) -> Result<(), Advice> {
    marker::ensure_no_restore_is_unfinished(settings, roles)?;
    marker::ensure_none_has_lost_its_address(settings, roles)?;
    ensure_none_lacks_its_url(settings, roles)?;
    marker::ensure_none_is_missing(settings, roles).await
}

/// Connects to a role's database without creating it. `None` if that fails.
pub async fn connect_to_existing_database(
    settings: &dyn Installation,
    role: Role,
) -> Option<Database> {
    storage::connect(&settings.existing_database(role).ok()?)
        .await
        .ok()
}

/// Stores that a role has lost data. If clearance relies on that role, and this configuration reaches its database, it is told too.
pub async fn record_loss(
    settings: &dyn Installation,
    role: Role,
    database: &Database,
    now: OffsetDateTime,
) -> storage::Result<()> {
    if let Some(service) = settings.find_service(role) {
        service.skip_lost_numbers(database, now).await?;
    }
    losses::record(database, role.name(), now).await?;

    if Role::Clearance.dependencies().contains(&role)
        && let Some(clearance) = connect_to_existing_database(settings, Role::Clearance).await
    {
        if let Err(error) = losses::record(&clearance, role.name(), now).await {
            tracing::warn!(%error, %role, "clearance could not be told of a loss");
        }
        storage::close(&clearance).await;
    }
    Ok(())
}

/// Holds the role's service back, and records its loss.
pub async fn hold_and_record_loss(
    settings: &dyn Installation,
    role: Role,
    database: &Database,
    now: OffsetDateTime,
) -> storage::Result<()> {
    if let Some(service) = settings.find_service(role) {
        service.hold_after_loss(database).await?;
    }
    record_loss(settings, role, database, now).await
}

/// The services whose loss is not acknowledged, each with the time at which it was first noticed.
pub async fn list_losses(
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

/// True if one of these databases is a restored copy that waits for `restore --original-is-stopped`.
pub async fn is_unreleased_copy(
    settings: &dyn Installation,
    databases: &[(Role, Database)],
) -> storage::Result<bool> {
    for (role, database) in databases {
        if let Some(service) = settings.find_service(*role)
            && service.is_unreleased_copy(database).await?
        {
            return Ok(true);
        }
    }
    Ok(false)
}

/// The free bytes on the fullest disk that has a SQLite database of these roles.
pub fn measure_free_space(
    settings: &dyn Installation,
    roles: impl Iterator<Item = Role>,
) -> Option<u64> {
    roles
        .filter_map(|role| settings.sqlite_file(role))
        .flat_map(fs4::available_space)
        .min()
}
