//! Finds keys that stored data need and that are gone, so that no start puts a new key in their place.

use std::path::{Path, PathBuf};

use tongguan_language::Language;
use tongguan_storage::seal::{
    KEY_BYTES, Sealer, generate_key, load_configured_key, load_older_keys,
};
use tongguan_storage::{self as storage, Database, Vault};

use super::{Advice, MANUAL, marker};
use crate::backup::automatic::BackupFolder;
use crate::texts::text;
use crate::{Role, Settings};

/// The settings of the key with which a role encrypts stored data.
pub(crate) struct EncryptionKeyConfig<'a> {
    pub(crate) setting: &'static str,
    hex: &'a str,
    file: Option<&'a Path>,
    old_hex: &'a [String],
    old_files: &'a [PathBuf],
}

impl<'a> EncryptionKeyConfig<'a> {
    /// `None` if the role has no such settings.
    pub(crate) fn for_role(settings: &'a Settings, role: Role) -> Option<Self> {
        let registry = &settings.registry.service;
        let maintenance = &settings.maintenance.service;
        let gateway = &settings.gateway.service;

        match role {
            Role::Registry => Some(Self {
                setting: "vault_key",
                hex: &registry.vault_key,
                file: registry.vault_key_file.as_deref(),
                old_hex: &registry.vault_old_key,
                old_files: &registry.vault_old_key_files,
            }),
            Role::Maintenance => Some(Self {
                setting: "raw_key",
                hex: &maintenance.raw_key,
                file: maintenance.raw_key_file.as_deref(),
                old_hex: &maintenance.raw_old_key,
                old_files: &maintenance.raw_old_key_files,
            }),
            Role::Gateway => Some(Self {
                setting: "webhook_key",
                hex: &gateway.webhook_key,
                file: gateway.webhook_key_file.as_deref(),
                old_hex: &gateway.webhook_old_key,
                old_files: &gateway.webhook_old_key_files,
            }),
            Role::Inspection | Role::Destinations | Role::Clearance => None,
        }
    }

    /// The file of the current key; `None` if the key is set as a value.
    fn key_file(&self) -> Option<&'a Path> {
        self.file.filter(|_| self.hex.is_empty())
    }

    /// The keys with which the role would start, the current one first. Creates no file.
    pub(crate) fn load_keys(&self) -> storage::Result<Vec<[u8; KEY_BYTES]>> {
        let current = match self.key_file() {
            Some(file) if !file.exists() => generate_key()?,
            _ => load_configured_key(self.hex, self.file)?,
        };
        let older = load_older_keys(self.old_hex, self.old_files)?;
        Ok(std::iter::once(current).chain(older).collect())
    }
}

/// A key file that is missing, or that is not the one which the stored data need.
#[derive(Debug, Clone)]
pub(crate) struct LostKey {
    pub(crate) file: PathBuf,
    /// The newest backup of that file which differs from it.
    pub(crate) backup: Option<PathBuf>,
}

impl LostKey {
    fn new(settings: &Settings, file: PathBuf) -> Self {
        let backup = BackupFolder::new(settings).find_other_version(&file);
        Self { file, backup }
    }

    /// Names the file and its backup.
    pub(crate) fn describe(&self, language: Language) -> String {
        let file = self.file.display().to_string();
        let problem = if self.file.exists() {
            text!(language, "cli-recovery-wrong-key", file = file)
        } else {
            text!(language, "cli-recovery-missing-key", file = file)
        };
        format!("{problem} {}", self.describe_remedy(language))
    }

    pub(crate) fn describe_remedy(&self, language: Language) -> String {
        // Documents that were uploaded since need the present key.
        let is_second_document_key =
            self.file.ends_with(tongguan_clearance::MASTER_KEY) && self.file.exists();
        match &self.backup {
            Some(backup) if is_second_document_key => text!(
                language,
                "cli-recovery-add-old-key",
                backup = backup.display().to_string(),
                file = self
                    .file
                    .with_file_name(tongguan_clearance::OLD_MASTER_KEY)
                    .display()
                    .to_string()
            ),
            Some(backup) => text!(
                language,
                "cli-recovery-copy-key",
                backup = backup.display().to_string()
            ),
            None => text!(language, "cli-recovery-key-not-in-backups").to_owned(),
        }
    }
}

/// The lost keys of a role. An unreadable key or database gives none, because its own error says more.
pub(crate) async fn find_lost_keys(
    settings: &Settings,
    role: Role,
    database: &Database,
) -> Vec<LostKey> {
    let files = if role == Role::Clearance {
        let config = &settings.clearance.service;
        tongguan_clearance::find_lost_keys(config, database)
            .await
            .unwrap_or_default()
    } else {
        find_lost_encryption_key(settings, role, database)
            .await
            .into_iter()
            .collect()
    };
    files
        .into_iter()
        .map(|file| LostKey::new(settings, file))
        .collect()
}

async fn find_lost_encryption_key(
    settings: &Settings,
    role: Role,
    database: &Database,
) -> Option<PathBuf> {
    let config = EncryptionKeyConfig::for_role(settings, role)?;
    let file = config.key_file()?;
    let keys = config.load_keys().ok()?;
    let (current, older) = keys.split_first()?;
    let sealer = Sealer::with_older_keys(current, older).ok()?;

    let opens_data = match role {
        Role::Registry => Vault::open(database, &keys)
            .ok()?
            .opens_stored_data()
            .await
            .ok()?,
        Role::Maintenance => tongguan_maintenance::can_decrypt_raw_answers(database, &sealer)
            .await
            .ok()?,
        Role::Gateway if !settings.gateway.service.webhook_key_lost => {
            tongguan_gateway::can_decrypt_webhook_secrets(database, &sealer)
                .await
                .ok()?
        }
        _ => true,
    };
    (!opens_data).then(|| file.to_owned())
}

/// Fails if the start would create a key in the place of one that stored data need. Creates nothing.
pub(crate) async fn ensure_none_is_missing(
    settings: &Settings,
    roles: &[Role],
) -> Result<(), Advice> {
    let mut missing_keys = Vec::new();
    for &role in roles {
        let mut files = list_keys_that_stop_a_start(settings, role);
        files.retain(|file| !file.exists());
        if files.is_empty() {
            continue;
        }

        if let Some(database) = super::connect_to_existing_database(settings, role).await {
            let lost_keys = find_lost_keys(settings, role, &database).await;
            missing_keys.extend(
                lost_keys
                    .into_iter()
                    .filter(|key| files.contains(&key.file)),
            );
            storage::close(&database).await;
        }
    }
    if missing_keys.is_empty() {
        return Ok(());
    }

    Err(Advice::from_lines(move |language| {
        let mut lines: Vec<String> = missing_keys
            .iter()
            .map(|key| key.describe(language))
            .collect();
        lines.push(text!(language, "cli-recovery-see", manual = MANUAL));
        lines
    }))
}

/// On PostgreSQL, clearance creates no key for documents, and a replica of maintenance can work without the raw answers of another.
fn list_keys_that_stop_a_start(settings: &Settings, role: Role) -> Vec<PathBuf> {
    let is_sqlite = settings.sqlite_file(role).is_some();
    match role {
        Role::Clearance => {
            let config = &settings.clearance.service;
            let document_key = tongguan_clearance::document_key_file(config).filter(|_| is_sqlite);
            tongguan_clearance::root_key_file(config)
                .into_iter()
                .chain(document_key)
                .collect()
        }
        Role::Maintenance if !is_sqlite => Vec::new(),
        _ => EncryptionKeyConfig::for_role(settings, role)
            .and_then(|config| config.key_file())
            .map(Path::to_owned)
            .into_iter()
            .collect(),
    }
}

/// The token issuer's key, if it is missing although these roles have served. Deleting it is also how it is rotated, so this stops
/// no start.
pub(crate) fn find_missing_token_key(settings: &Settings, roles: &[Role]) -> Option<LostKey> {
    let file = settings.issuer_key();
    let is_missing = settings.identity_file().is_none() && !file.exists();
    (is_missing && roles.iter().any(|role| marker::has_served(settings, *role)))
        .then(|| LostKey::new(settings, file))
}
