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
