//! Lets clearance continue on a restored database copy if no witness can tell what the copy lacks.
//!
//! Certificates issued after the copy was made have indexes on the status list and in the log. If new certificates used the same
//! indexes, a revoked certificate could become valid, or a valid one revoked. The log's key would also sign two histories.

use std::path::PathBuf;

use time::OffsetDateTime;
use tongguan_storage::Database;

use crate::certificates::issuer::Issuer;
use crate::certificates::keys::retire_log_key;
use crate::certificates::store::log::LogStore;
use crate::config::Config;
use crate::error::Error;

/// Stops issuing certificates, because the original installation may still run and issue with the same key. All else continues.
pub async fn suspend_issuing(database: Database, now: OffsetDateTime) -> Result<(), Error> {
    Ok(LogStore::new(database).suspend_issuing(now).await?)
}

/// Allows certificates again, once the operator knows that the original is stopped. Returns true if they were held back.
pub async fn resume_issuing(database: Database) -> Result<bool, Error> {
    Ok(LogStore::new(database).resume_issuing().await?)
}

/// True from [`suspend_issuing`] until [`resume_issuing`].
pub async fn is_issuing_suspended(database: Database) -> Result<bool, Error> {
    Ok(LogStore::new(database).is_issuing_suspended().await?)
}

/// Closes the current status list and the next one, and gives the log a new key. Indexes without a certificate on these lists now
/// count as revoked. The trust bundle lists the new log key beside the former one.
///
/// Returns the path of the former key file. Returns `None` if a token holds the key; the operator must then configure another.
pub async fn continue_with_new_log_key(
    config: &Config,
    database: Database,
    now: OffsetDateTime,
) -> Result<Option<PathBuf>, Error> {
    let store = LogStore::new(database);
    let size = store
        .init_status_list_size(config.status_list_capacity())
        .await?;
    store.retire_status_lists_after_restore(size).await?;
    let former_key_path = retire_log_key(config)?;
    if former_key_path.is_some() {
        // Opening the issuer creates and announces the new key, with all checks of a normal start.
        Issuer::open(config, store, now).await?;
    }
    Ok(former_key_path)
}
