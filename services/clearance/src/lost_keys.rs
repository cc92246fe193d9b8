//! Finds the key files that stored data need, and that are gone. A start would put new keys in their place.

use std::path::PathBuf;

use tongguan_certificate::TrustBundle;
use tongguan_storage::{Database, process_mark};

use crate::cases::archive::find_lost_master_key;
use crate::certificates::issuer::bundle::former_roots;
use crate::certificates::keys::{root_key_file, signing_key_file};
use crate::certificates::store::log::LogStore;
use crate::config::Config;
use crate::error::Error;

/// The key files without which the stored documents or the trust bundle cannot be used. Creates nothing.
///
/// The trust bundle keeps the public halves of the keys that sign certificates and the log, so a lone process may replace them.
/// A new key for certificates would end that of the other replicas, so it counts as lost while one of them runs.
pub(crate) async fn find_lost_keys(
    config: &Config,
    database: &Database,
) -> Result<Vec<PathBuf>, Error> {
    let root_key = find_lost_root_key(config, database).await?;
    let master_key = find_lost_master_key(config, database).await?;
    let signing_key = match signing_key_file(config).filter(|file| !file.exists()) {
        Some(file) => process_mark::is_served(database).await?.then_some(file),
        None => None,
    };
    Ok(root_key
        .into_iter()
        .chain(master_key)
        .chain(signing_key)
        .collect())
}

/// A root that the configuration names as a former one was replaced on purpose.
async fn find_lost_root_key(
    config: &Config,
    database: &Database,
) -> Result<Option<PathBuf>, Error> {
    let Some(file) = root_key_file(config).filter(|file| !file.exists()) else {
        return Ok(None);
    };
    let Some(bundle) = LogStore::new(database.clone())
        .latest_trust_bundle()
        .await?
    else {
        return Ok(None);
    };

    Ok(TrustBundle::open(&bundle, &former_roots(config)?)
        .is_err()
        .then_some(file))
}
