//! The files behind the secrets. Each is created once, so that the same folder always gives the same secrets.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use tongguan_runtime::Installation as _;
use tongguan_storage::seal::load_configured_key;
use tongguan_storage::secret::read_or_create;

use super::KubernetesSecret;
use crate::cli::{CommandError, identity, token};
use crate::{Role, Settings};

/// The secrets that hold one key of 64 hex digits, and their files. The names are those of a data folder.
const SEALING_KEYS: [(&str, &str); 4] = [
    ("tongguan-registry-vault", "registry-vault.key"),
    ("tongguan-maintenance-raw", "maintenance-raw.key"),
    ("tongguan-gateway-webhooks", "gateway-webhooks.key"),
    ("tongguan-console", "console-sessions.key"),
];

/// The script that creates the logins and databases.
const DATABASES_SCRIPT: &str = "databases.sql";

/// The folder that holds the generated keys and passwords, laid out like a data folder.
pub(super) struct SecretFolder {
    settings: Settings,
}

impl SecretFolder {
    pub(super) fn new(folder: &Path) -> Self {
        Self {
            settings: Settings::in_folder(folder),
        }
    }

    /// The secrets with keys that sign or encrypt.
    pub(super) fn key_secrets(&self) -> Result<Vec<KubernetesSecret>, CommandError> {
        let path = self.settings.issuer_key();
        let issuer_key = read_or_create(&path, tongguan_access::generate_key)
            .map_err(CommandError::file_error_mapper(&path))?;
        let mut secrets = vec![
            KubernetesSecret::with_single_entry("tongguan-keys", "issuer.p8", issuer_key),
            self.clearance_secret()?,
        ];

        let issuer = token::load_token_issuer(&self.settings)?;
        for role in Role::ALL.into_iter().filter(|role| *role != Role::Gateway) {
            let path = self.folder().join(format!("identity-{role}.json"));
            let file = identity::read_or_create_identity(&path, &issuer, &[role.name()])?;
            let name = format!("tongguan-identity-{role}");
            secrets.push(KubernetesSecret::with_single_entry(
                name,
                "identity.json",
                file,
            ));
        }

        for (name, file) in SEALING_KEYS {
            secrets.push(KubernetesSecret::with_single_entry(
                name,
                "key",
                self.read_or_create_hex_key(file)?,
            ));
        }
        Ok(secrets)
    }

    /// The login and the URL of each role's database, and the script that creates them.
    pub(super) fn database_secrets(
        &self,
        host: &str,
        parameters: &str,
    ) -> Result<Vec<KubernetesSecret>, CommandError> {
        let mut secrets = Vec::new();
        let mut statements = Vec::new();

        for role in Role::ALL {
            let password = self.read_or_create_hex_key(&format!("database-{role}.password"))?;
            // The administrator of a managed service is no superuser, and must be a member of a role to give it a database.
            statements.push(format!(
                "create role {role} login password '{password}';\n\
                 grant {role} to current_user;\n\
                 create database {role} owner {role};\n\
                 revoke connect, temporary on database {role} from public;\n"
            ));

            let url = format!("postgres://{role}:{password}@{host}/{role}?{parameters}");
            let url = url.trim_end_matches('?');
            secrets.push(KubernetesSecret::with_single_entry(
                format!("tongguan-db-{role}"),
                "url",
                url,
            ));
            secrets.push(KubernetesSecret {
                name: format!("tongguan-login-{role}"),
                kind: "kubernetes.io/basic-auth",
                entries: BTreeMap::from([
                    ("username".to_owned(), role.name().into()),
                    ("password".to_owned(), password.into()),
                ]),
            });
        }

        let path = self.folder().join(DATABASES_SCRIPT);
        let script = read_or_create(&path, || {
            Ok::<_, std::io::Error>(statements.concat().into_bytes())
        })
        .map_err(CommandError::file_error_mapper(&path))?;
        secrets.push(KubernetesSecret::with_single_entry(
            "tongguan-databases",
            DATABASES_SCRIPT,
            script,
        ));
        Ok(secrets)
    }

    /// The keys that sign certificates and their log, and the key that encrypts documents.
    fn clearance_secret(&self) -> Result<KubernetesSecret, CommandError> {
        let config = &self.settings.clearance.service;
        tongguan_clearance::create_keys(config).map_err(CommandError::invalid_input)?;

        let folder = Path::new(&config.keys);
        let mut entries = BTreeMap::new();
        for entry in fs::read_dir(folder).map_err(CommandError::file_error_mapper(folder))? {
            let entry = entry.map_err(CommandError::file_error_mapper(folder))?;
            let path = entry.path();
            let key = fs::read(&path).map_err(CommandError::file_error_mapper(&path))?;
            entries.insert(entry.file_name().to_string_lossy().into_owned(), key);
        }

        Ok(KubernetesSecret {
            name: "tongguan-clearance-keys".to_owned(),
            kind: "Opaque",
            entries,
        })
    }

    /// The 64 random hex digits in this file of the folder.
    fn read_or_create_hex_key(&self, file_name: &str) -> Result<String, CommandError> {
        let path = self.folder().join(file_name);
        let key =
            load_configured_key("", Some(&path)).map_err(CommandError::file_error_mapper(&path))?;
        Ok(hex::encode(key))
    }

    fn folder(&self) -> &Path {
        &self.settings.data.folder
    }
}
