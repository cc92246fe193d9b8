//! The archive of document files: their encryption, and the optional bucket that holds their bytes.
//!
//! Each file is encrypted under a key of its own, which the vault holds. The master key of the vault is `documents.key` in the
//! folder of the issuer's keys. The first start of an installation creates it with those keys. In an older installation, the first
//! file creates it with SQLite. With PostgreSQL the operator provides it, because replicas would each create another one, and no
//! file is stored until then.

use std::path::{Path, PathBuf};

use tokio::sync::{Notify, OnceCell, Semaphore};
use tongguan_files::FileStore;
use tongguan_storage::seal::{
    KEY_BYTES, Sealer, generate_key, load_configured_key, load_older_keys,
};
use tongguan_storage::{self as storage, Database, On, Vault};

use crate::cases::error::FileError;
use crate::config::Config;
use crate::error::Error;

/// File of the master key for documents.
pub const MASTER_KEY: &str = "documents.key";
/// File of the master key that the current one replaces.
pub const OLD_MASTER_KEY: &str = "documents.old.key";
/// The master key of tests, whose keys stay in memory. Files that were stored without a master key open with it too.
const PUBLIC_MASTER_KEY: [u8; KEY_BYTES] = [0; KEY_BYTES];
/// Uploads at the same time. Each holds its file in memory, twice while it is encrypted.
const MAX_UPLOADS: usize = 8;
/// Pages that are drawn at the same time. Further ones wait.
const MAX_PAGE_VIEWS: usize = 2;

/// Stores the uploaded files of documents encrypted, in the database or in a bucket.
pub(crate) struct DocumentArchive {
    /// `None` if the database holds the files.
    pub(crate) bucket: Option<FileStore>,
    pub(crate) uploads: Semaphore,
    pub(crate) page_views: Semaphore,
    /// Signals that a file waits to be read.
    pub(crate) wake_reader: Notify,
    /// `None` if keys stay in memory.
    key_folder: Option<PathBuf>,
    /// False in tests, whose keys end with the process.
    needs_master_key: bool,
    vault: OnceCell<OpenVault>,
}

/// The opened vault of per-file keys, and whether a secret master key protects it.
struct OpenVault {
    vault: Vault,
    has_master_key: bool,
}

/// The file of the master key that encrypts the files of documents; `None` if no folder of keys is set.
pub fn document_key_file(config: &Config) -> Option<PathBuf> {
    (!config.keys.is_empty()).then(|| Path::new(&config.keys).join(MASTER_KEY))
}

/// True if this start creates the issuer's keys as files. All replicas must get these files, so they get the master key too.
pub(crate) fn will_create_issuer_keys(config: &Config) -> bool {
    let has_keys = std::fs::read_dir(&config.keys).is_ok_and(|mut files| files.next().is_some());
    !config.keys.is_empty() && config.pkcs11.module.is_empty() && !has_keys
}

/// Creates the file of the master key for documents, unless it exists or no folder of keys is set.
pub(crate) fn create_master_key(config: &Config) -> Result<(), storage::Error> {
    load_configured_key("", document_key_file(config).as_deref()).map(drop)
}

/// The file of the master key, if the keys in its folder do not open the stored files. Creates nothing.
pub(crate) async fn find_lost_master_key(
    config: &Config,
    database: &Database,
) -> Result<Option<PathBuf>, storage::Error> {
    let Some(current) = document_key_file(config) else {
        return Ok(None);
    };
    let mut files = vec![current.clone(), current.with_file_name(OLD_MASTER_KEY)];
    files.retain(|file| file.exists());
    let mut master_keys = load_older_keys(&[], &files)?;
    master_keys.push(PUBLIC_MASTER_KEY);

    let opens = Vault::open(database, &master_keys)?
        .opens_stored_data()
        .await?;
    Ok((!opens).then_some(current))
}

impl DocumentArchive {
    /// Sets up the archive of document files from the configuration. It reads no key and contacts no bucket yet.
    pub(crate) fn new(config: &Config) -> Result<Self, Error> {
        let bucket = &config.document_bucket;
        let objects = (!bucket.name.is_empty())
            .then(|| FileStore::in_bucket(bucket))
            .transpose()?;

        Ok(Self {
            bucket: objects,
            uploads: Semaphore::new(MAX_UPLOADS),
            page_views: Semaphore::new(MAX_PAGE_VIEWS),
            wake_reader: Notify::new(),
            key_folder: (!config.keys.is_empty()).then(|| PathBuf::from(&config.keys)),
            needs_master_key: config.has_persistent_keys(),
            vault: OnceCell::new(),
        })
    }

    /// Fails if the installation has no master key, because a new file would then be encrypted under the publicly known default
    /// key.
    pub(crate) async fn ensure_master_key_is_secret(
        &self,
        database: &Database,
    ) -> Result<(), Error> {
        if self.can_keep_secrets(database).await? {
            return Ok(());
        }
        let reason = format!(
            "this installation has no key to encrypt it: the operator puts 64 random hex digits into {MASTER_KEY} in the folder \
             clearance.service.keys of every replica, and restarts them"
        );
        Err(FileError::NotAccepted(reason).into())
    }

    /// False if this installation needs a master key, and has only the publicly known one.
    pub(crate) async fn can_keep_secrets(
        &self,
        database: &Database,
    ) -> Result<bool, storage::Error> {
        Ok(!self.needs_master_key || self.open_and_rewrap_keys(database).await?.has_master_key)
    }

    /// The vault with the keys of the files.
    pub(crate) async fn open_vault(&self, database: &Database) -> Result<&Vault, storage::Error> {
        Ok(&self.open_and_rewrap_keys(database).await?.vault)
    }

    /// Opens the vault of per-file keys once. That first call also re-encrypts all these keys under the current master key.
    async fn open_and_rewrap_keys(
        &self,
        database: &Database,
    ) -> Result<&OpenVault, storage::Error> {
        self.vault
            .get_or_try_init(async || {
                let mut master_keys = match &self.key_folder {
                    Some(folder) => read_master_keys(folder, database)?,
                    None => Vec::new(),
                };
                let has_master_key = !master_keys.is_empty();
                // The publicly known key comes last, so that files stored without a master key can still be opened.
                master_keys.push(PUBLIC_MASTER_KEY);

                let vault = Vault::open(database, &master_keys)?;
                if has_master_key {
                    match vault.rewrap(database).await {
                        // One process has no replica that could hold the right key, so new files need not wait for it.
                        Err(error @ storage::Error::MasterKey { .. }) if matches!(database, On::Sqlite(_)) => {
                            tracing::error!(%error, "earlier files of documents need a lost key; `tongguan doctor` says what to do");
                        }
                        result => drop(result?),
                    }
                }
                Ok(OpenVault {
                    vault,
                    has_master_key,
                })
            })
            .await
    }
}

/// Reads the current master key and, during a rotation, the previous one. With SQLite a missing current key is created; with
/// PostgreSQL it is not, because each replica would create a different one.
fn read_master_keys(
    folder: &Path,
    database: &Database,
) -> Result<Vec<[u8; KEY_BYTES]>, storage::Error> {
    let current = folder.join(MASTER_KEY);
    let may_create = matches!(database, On::Sqlite(_));

    let mut master_keys = Vec::new();
    if current.exists() || may_create {
        master_keys.push(load_configured_key("", Some(&current))?);
    }
    let old = folder.join(OLD_MASTER_KEY);
    if old.exists() {
        master_keys.extend(load_older_keys(&[], &[old])?);
    }
    Ok(master_keys)
}

/// Encrypts a file under a new key. Returns the key and the encrypted bytes.
pub(crate) fn encrypt_file(
    sha256: &str,
    bytes: &[u8],
) -> Result<(Vec<u8>, Vec<u8>), storage::Error> {
    let key = generate_key()?;
    Ok((key.to_vec(), Sealer::new(&key)?.seal(sha256, bytes)?))
}

/// Decrypts a file. Fails if a byte was changed.
pub(crate) fn decrypt_file(
    sha256: &str,
    key: &[u8],
    ciphertext: &[u8],
) -> Result<Vec<u8>, storage::Error> {
    sealer_of_file(key)?.open(sha256, ciphertext)
}

/// Encrypts and decrypts under the key of one file.
pub(crate) fn sealer_of_file(key: &[u8]) -> Result<Sealer, storage::Error> {
    let key = key
        .try_into()
        .map_err(|_| storage::Error::corrupt("vault_records.sealed", "not a key"))?;
    Sealer::new(key)
}
