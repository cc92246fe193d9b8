//! The issuer's keys: files in a folder, key pairs in a PKCS#11 token, or, for tests, keys in memory.
//!
//! To replace the issuer's key without interruption, first announce the next key: add `issuer-es256.next.pk8` beside the current
//! key, or set the label `next_issuer`. The trust bundle then contains it. Once every verifier has that edition, make the next
//! key the current one, and restart every clearance process within a day. The old key stays in the bundle, so that its signatures
//! stay valid. It signs no status lists any more, and after that day no certificates. So replacing a stolen key also withdraws
//! it.

mod pkcs11;
mod queue;

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};

use tongguan_certificate::{Algorithm, FileKey, KeyId, PublicKey, Signature, Signer};
use tongguan_storage::secret::read_or_create;

use crate::certificates::error::IssuerError;
use crate::config::Config;
use crate::error::Error;
use pkcs11::Pkcs11Token;
use queue::SigningQueue;

/// File of the key that signs certificates and status lists.
const SIGNING_KEY_FILE: &str = "issuer-es256.pk8";
/// File of the announced next key.
const NEXT_KEY_FILE: &str = "issuer-es256.next.pk8";
/// File of the key that signs trust bundles.
const ROOT_KEY_FILE: &str = "root-es256.pk8";
/// File of the key that signs the log.
const LOG_KEY_FILE: &str = "log-ed25519.pk8";

/// The reason why signing is blocked, if there is one. Every key of the issuer checks it.
pub(crate) type SigningBlockReason = Arc<OnceLock<String>>;

/// A key of the issuer: a file, a key in memory or a key in a token.
#[derive(Clone)]
pub(crate) struct IssuerKey {
    signer: Arc<dyn Signer>,
    block: SigningBlockReason,
    /// The signing thread of a key in a token.
    queue: Option<SigningQueue>,
}

impl IssuerKey {
    fn from_file_key(key: FileKey, block: &SigningBlockReason) -> Self {
        Self {
            signer: Arc::new(key),
            block: block.clone(),
            queue: None,
        }
    }

    /// A key whose signatures can be slow. They run on a separate thread.
    pub(crate) fn with_signing_thread(
        signer: impl Signer + 'static,
        name: &str,
        block: &SigningBlockReason,
    ) -> Result<Self, Error> {
        let queue = SigningQueue::start(name).map_err(|source| IssuerError::Key {
            file: name.to_owned(),
            source,
        })?;
        Ok(Self {
            signer: Arc::new(signer),
            block: block.clone(),
            queue: Some(queue),
        })
    }

    /// Runs work that signs with this key. Keys in a token sign on a separate thread, because a slow token would block other
    /// calls on the async executor.
    pub(crate) async fn run_signing<T: Send + 'static>(
        &self,
        work: impl FnOnce(&Self) -> tongguan_certificate::Result<T> + Send + 'static,
    ) -> Result<T, Error> {
        let Some(queue) = &self.queue else {
            return Ok(work(self)?);
        };
        let key = self.clone();
        Ok(queue.run(move || work(&key)).await??)
    }
}

impl Signer for IssuerKey {
    fn key_id(&self) -> &KeyId {
        self.signer.key_id()
    }

    fn public_key(&self) -> &PublicKey {
        self.signer.public_key()
    }

    fn sign(&self, message: &[u8]) -> tongguan_certificate::Result<Signature> {
        // The check is here, so that no signature can bypass it.
        match self.block.get() {
            None => self.signer.sign(message),
            Some(reason) => Err(tongguan_certificate::Error::SignerUnavailable(
                reason.clone(),
            )),
        }
    }
}

/// The keys of the issuer, one for each purpose.
pub(crate) struct IssuerKeys {
    /// Signs certificates and status lists (ES256).
    pub(crate) issuer: IssuerKey,
    /// The next key for certificates and status lists. The trust bundle announces it before its first use.
    pub(crate) next: Option<IssuerKey>,
    /// Signs trust bundles (ES256); verifiers pin it.
    pub(crate) root: IssuerKey,
    /// Signs checkpoints of the log (Ed25519, as C2SP signed notes define).
    pub(crate) log: IssuerKey,
    /// The reason why signing is blocked; empty while signing is allowed.
    pub(crate) block: SigningBlockReason,
}

impl IssuerKeys {
    /// Opens the keys. Keys with a configured token label come from the token, all others from the folder. Missing key files are
    /// created. Without a folder, new keys stay in memory.
    pub(crate) fn open(config: &Config) -> Result<Self, Error> {
        Self::load(config, true)
    }

    /// Opens the existing keys without creating any, for read-only commands. The error lists all missing files.
    pub(crate) fn open_existing(config: &Config) -> Result<Self, Error> {
        Self::load(config, false)
    }

    /// Loads each key from the PKCS#11 token if it has a label there, and else from its file. With `may_create`, missing keys are
    /// generated; without it they are an error.
    fn load(config: &Config, may_create: bool) -> Result<Self, Error> {
        let folder = config.keys.as_str();
        let token_config = &config.pkcs11;
        let token = match token_config.module.as_str() {
            "" => None,
            _ => Some(Pkcs11Token::open(token_config)?),
        };

        let signing_block = SigningBlockReason::default();
        let mut missing_files = Vec::new();
        let mut load_key = |label: &str, name: &str, algorithm| {
            if let Some(token) = token.as_ref().filter(|_| !label.is_empty()) {
                return IssuerKey::with_signing_thread(
                    token.find_key(label, algorithm)?,
                    label,
                    &signing_block,
                )
                .map(Some);
            }

            let path = Path::new(folder).join(name);
            // Without a folder, a generated key lives only in memory.
            let file = match (folder.is_empty(), may_create) {
                (true, true) => Some(FileKey::generate(algorithm)?),
                (false, true) => Some(read_or_create_key_file(&path, algorithm)?),
                (true, false) => None,
                (false, false) => read_key_file(&path, algorithm)?,
            };
            if file.is_none() {
                missing_files.push(path.display().to_string());
            }
            Ok::<_, Error>(file.map(|file| IssuerKey::from_file_key(file, &signing_block)))
        };

        let issuer = load_key(&token_config.issuer, SIGNING_KEY_FILE, Algorithm::Es256)?;
        let root = load_key(&token_config.root, ROOT_KEY_FILE, Algorithm::Es256)?;
        let log = load_key(&token_config.log, LOG_KEY_FILE, Algorithm::Ed25519)?;

        let next = match &token {
            Some(token) if !token_config.next_issuer.is_empty() => {
                let next = token.find_key(&token_config.next_issuer, Algorithm::Es256)?;
                Some(IssuerKey::with_signing_thread(
                    next,
                    &token_config.next_issuer,
                    &signing_block,
                )?)
            }
            _ if !folder.is_empty() => {
                read_key_file(&Path::new(folder).join(NEXT_KEY_FILE), Algorithm::Es256)?
                    .map(|file| IssuerKey::from_file_key(file, &signing_block))
            }
            _ => None,
        };

        match (issuer, root, log) {
            (Some(issuer), Some(root), Some(log)) => Ok(Self {
                issuer,
                next,
                root,
                log,
                block: signing_block,
            }),
            _ => Err(IssuerError::KeysMissing {
                files: missing_files,
            }
            .into()),
        }
    }
}

/// The file of the key that signs trust bundles; `None` if that key is in a token or in memory.
pub fn root_key_file(config: &Config) -> Option<PathBuf> {
    find_key_file(config, &config.pkcs11.root, ROOT_KEY_FILE)
}

/// The file of the key that signs certificates; `None` if that key is in a token or in memory.
pub(crate) fn signing_key_file(config: &Config) -> Option<PathBuf> {
    find_key_file(config, &config.pkcs11.issuer, SIGNING_KEY_FILE)
}

fn find_key_file(config: &Config, label_in_token: &str, name: &str) -> Option<PathBuf> {
    let is_in_token = !config.pkcs11.module.is_empty() && !label_in_token.is_empty();
    (!is_in_token && !config.keys.is_empty()).then(|| Path::new(&config.keys).join(name))
}

/// Renames the file of the log key, so that the next start creates a new key. Returns the file's new path, or `None` if a token
/// holds the key.
pub(crate) fn retire_log_key(config: &Config) -> Result<Option<PathBuf>, Error> {
    if !config.pkcs11.module.is_empty() && !config.pkcs11.log.is_empty() {
        return Ok(None);
    }
    let key = Path::new(&config.keys).join(LOG_KEY_FILE);
    let former_path = key.with_extension("former.pk8");
    tongguan_storage::durable::rename(&key, &former_path)
        .map_err(|source| key_file_error(&key, source))?;
    Ok(Some(former_path))
}

/// Reads a key file; returns `None` if it does not exist.
fn read_key_file(path: &Path, algorithm: Algorithm) -> Result<Option<FileKey>, Error> {
    match fs::read(path) {
        Ok(der) => parse_key_file(path, algorithm, &der).map(Some),
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => Ok(None),
        Err(source) => Err(key_file_error(path, source)),
    }
}

fn read_or_create_key_file(path: &Path, algorithm: Algorithm) -> Result<FileKey, Error> {
    let make = || FileKey::generate(algorithm)?.to_pkcs8();
    let der = read_or_create(path, make).map_err(|source| key_file_error(path, source))?;
    parse_key_file(path, algorithm, &der)
}

fn parse_key_file(path: &Path, algorithm: Algorithm, der: &[u8]) -> Result<FileKey, Error> {
    let damaged = |error| std::io::Error::new(std::io::ErrorKind::InvalidData, error);
    FileKey::from_pkcs8(algorithm, der).map_err(|error| key_file_error(path, damaged(error)))
}

fn key_file_error(path: &Path, source: std::io::Error) -> Error {
    Error::from(IssuerError::Key {
        file: path.display().to_string(),
        source,
    })
}
