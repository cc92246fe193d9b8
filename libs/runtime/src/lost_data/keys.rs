//! Finds keys that stored data need and that are gone, so that no start puts a new key in their place.

use std::path::{Path, PathBuf};

use tongguan_language::{Language, text};
use tongguan_storage::seal::{KEY_BYTES, generate_key, load_configured_key, load_older_keys};
use tongguan_storage::{self as storage, Database};

use super::{Advice, MANUAL, marker};
use crate::{Installation, Role};

/// The settings of the key with which a role encrypts stored data.
pub struct EncryptionKeyConfig<'a> {
    /// The name of the setting that has the key as a value.
    pub setting: &'static str,
    /// That value; empty if the key is in a file.
    pub hex: &'a str,
    /// The file of the key.
    pub file: Option<&'a Path>,
    /// Earlier keys, as values.
    pub old_hex: &'a [String],
    /// The files of earlier keys.
    pub old_files: &'a [PathBuf],
}

impl<'a> EncryptionKeyConfig<'a> {
    /// The file of the current key; `None` if the key is set as a value.
    pub fn key_file(&self) -> Option<&'a Path> {
        self.file.filter(|_| self.hex.is_empty())
    }

    /// The keys with which the role would start, the current one first. Creates no file.
    pub fn load_keys(&self) -> storage::Result<Vec<[u8; KEY_BYTES]>> {
        let current = match self.key_file() {
            Some(file) if !file.exists() => generate_key()?,
            _ => load_configured_key(self.hex, self.file)?,
        };
        let older = load_older_keys(self.old_hex, self.old_files)?;
        Ok(std::iter::once(current).chain(older).collect())
    }
}

/// A key file that is missing, or that is not the one which the stored data need.
#[derive(Debug)]
pub struct LostKey {
    /// The place of the key.
    pub file: PathBuf,
    /// How to get it back.
    pub remedy: Advice,
}

impl LostKey {
    fn new(settings: &dyn Installation, file: PathBuf) -> Self {
        let remedy = settings.advise_on_lost_key(&file);
        Self { file, remedy }
    }

    /// Names the file and its backup.
    pub fn describe(&self, language: Language) -> String {
        let file = self.file.display().to_string();
        let problem = if self.file.exists() {
            text!(language, "cli-recovery-wrong-key", file = file)
        } else {
            text!(language, "cli-recovery-missing-key", file = file)
        };
        format!("{problem} {}", self.remedy.in_language(language))
    }
}

/// The lost keys of a role. An unreadable key or database gives none, because its own error says more.
pub async fn find_lost_keys(
    settings: &dyn Installation,
    role: Role,
    database: &Database,
) -> Vec<LostKey> {
    let Some(service) = settings.find_service(role) else {
        return Vec::new();
    };
    let files = service.find_lost_keys(database).await;
    files
        .into_iter()
        .map(|file| LostKey::new(settings, file))
        .collect()
}

/// Fails if the start would create a key in the place of one that stored data need. Creates nothing.
pub(crate) async fn ensure_none_is_missing(
    settings: &dyn Installation,
    roles: &[Role],
) -> Result<(), Advice> {
    let mut missing_keys = Vec::new();
    for service in settings.select_services(roles) {
        let role = service.role();
        let mut files = service.list_irreplaceable_keys(settings.sqlite_file(role).is_some());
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

/// The token issuer's key, if it is missing although these roles have served. Deleting it is also how it is rotated, so this stops
/// no start.
pub fn find_missing_token_key(settings: &dyn Installation, roles: &[Role]) -> Option<LostKey> {
    let file = settings.issuer_key();
    let is_missing = settings.identity_file().is_none() && !file.exists();
    (is_missing && roles.iter().any(|role| marker::has_served(settings, *role)))
        .then(|| LostKey::new(settings, file))
}
