//! Checks the keys of an installation in the same way as the roles do at their start.

use std::path::Path;

use tongguan_clearance::fsck;
use tongguan_language::Language;
use tongguan_runtime::Installation as _;
use tongguan_runtime::cli::token::read_token_issuer;
use tongguan_runtime::format_error_chain;
use tongguan_runtime::lost_data::keys::find_lost_keys;
use tongguan_runtime::lost_data::{MANUAL, connect_to_existing_database};
use tongguan_storage::{self as storage, Database, Vault};

use super::{Finding, Severity};
use crate::texts::text;
use crate::{Role, Settings};

/// Checks the file of the token issuer's key, and whether the program can use the key.
pub(super) fn check_issuer_key(path: &Path, language: Language) -> Finding {
    let part = text!(language, "cli-doctor-token-key");
    match (
        check_secret_file(part, path, language),
        read_token_issuer(path),
    ) {
        (finding, Err(error)) if finding.severity == Severity::Good => {
            Finding::problem(part, format!("{}: {error}", path.display()))
        }
        (finding, _) => finding,
    }
}

/// Checks that a secret file exists and that others cannot read it. Its group may read it, as with secrets that Kubernetes
/// mounts.
pub(super) fn check_secret_file(checked_part: &str, path: &Path, language: Language) -> Finding {
    let name = path.display();
    let Ok(metadata) = std::fs::metadata(path) else {
        let message = text!(language, "cli-doctor-no-key", name = name.to_string());
        return Finding::notice(checked_part, message);
    };

    if cfg!(windows) {
        return check_place_of_secret(checked_part, path, language);
    }

    #[cfg(unix)]
    {
        const GROUP_WRITE_OR_ANY_OTHER_ACCESS: u32 = 0o027;

        let mode = std::os::unix::fs::PermissionsExt::mode(&metadata.permissions()) & 0o777;
        if mode & GROUP_WRITE_OR_ANY_OTHER_ACCESS != 0 {
            let message = text!(
                language,
                "cli-doctor-open-key",
                name = name.to_string(),
                mode = format!("{mode:o}")
            );
            return Finding::problem(checked_part, message);
        }
    }

    Finding::passed(
        checked_part,
        text!(
            language,
            "cli-doctor-closed-key",
            name = name.to_string(),
            bytes = metadata.len().to_string()
        ),
    )
}

/// On Windows a file inherits the permissions of its folder, and by default only a user's profile is closed to other users.
fn check_place_of_secret(checked_part: &str, path: &Path, language: Language) -> Finding {
    let name = path.display().to_string();
    let profile = std::env::home_dir().and_then(|folder| folder.canonicalize().ok());

    match (path.canonicalize(), profile) {
        (Ok(path), Some(profile)) if path.starts_with(&profile) => Finding::passed(
            checked_part,
            text!(language, "cli-doctor-key-in-profile", name = name),
        ),
        _ => Finding::notice(
            checked_part,
            text!(language, "cli-doctor-key-outside-profile", name = name),
        ),
    }
}

/// Checks that a role's keys can be read and open its stored data. Reports nothing if all is well.
///
/// Reports no unreadable database, because another check does this.
pub(super) async fn check_encryption_keys(
    settings: &Settings,
    role: Role,
    language: Language,
) -> Vec<Finding> {
    let database = connect_to_existing_database(settings, role).await;
    let lost_keys = match &database {
        Some(database) => find_lost_keys(settings, role, database).await,
        None => Vec::new(),
    };
    if lost_keys.is_empty() {
        return check_configured_key(settings, role, database.as_ref())
            .await
            .into_iter()
            .collect();
    }

    let part = match settings.service(role).encryption_key() {
        Some(config) => format!("{role}.service.{}", config.setting),
        None => text!(language, "cli-doctor-lost-key").to_owned(),
    };
    lost_keys
        .iter()
        .map(|key| Finding::problem(&part, format!("{} ({MANUAL})", key.describe(language))))
        .collect()
}

/// Finds a key that is malformed, or that is set as a value and does not open the owners' vault.
async fn check_configured_key(
    settings: &Settings,
    role: Role,
    database: Option<&Database>,
) -> Option<Finding> {
    let key_config = settings.service(role).encryption_key()?;

    let try_keys = async {
        let keys = key_config.load_keys()?;
        match database.filter(|_| role == Role::Registry) {
            Some(database) => Vault::open(database, &keys)?.check_read_only().await,
            None => Ok(()),
        }
    };

    match try_keys.await {
        Err(
            error @ (storage::Error::Key(_)
            | storage::Error::KeyFile(_)
            | storage::Error::MasterKey { .. }),
        ) => {
            let part = format!("{role}.service.{}", key_config.setting);
            Some(Finding::problem(part, format_error_chain(&error)))
        }
        _ => None,
    }
}

/// Checks that the keys that sign certificates match the published ones and are closed to others. Also checks that the log has
/// all entries that its witnesses saw.
///
/// Reports no unreadable database, because another check does this.
pub(super) async fn check_certificate_keys(
    settings: &Settings,
    language: Language,
) -> Vec<Finding> {
    let part = text!(language, "cli-doctor-certificate-keys");
    let mut findings = Vec::new();
    let mut witness_findings = Vec::new();
    if let Some(database) = connect_to_existing_database(settings, Role::Clearance).await {
        let report = fsck::check_keys_and_witnesses(&settings.clearance.service, database).await;
        if let Ok(Some(report)) = &report {
            witness_findings = findings_for_witnesses(report, language);
        }

        match report {
            Ok(None) | Err(tongguan_clearance::Error::Storage(_)) => {}
            Ok(Some(report)) if report.faults.is_empty() => {
                let message = text!(
                    language,
                    "cli-doctor-keys-match",
                    count = report.trust_bundles.to_string()
                );
                findings.push(Finding::passed(part, message));
            }
            Ok(Some(report)) => findings.extend(report.faults.iter().map(|fault| {
                if fault.part == fsck::RecordKind::Witness {
                    return Finding::problem(text!(language, "cli-doctor-log"), fault.to_string());
                }
                let message = text!(
                    language,
                    "cli-doctor-restore-keys",
                    fault = fault.to_string()
                );
                Finding::problem(part, message)
            })),
            Err(error) => findings.push(Finding::problem(part, format_error_chain(&error))),
        }
    }

    let has_witnesses = !settings.clearance.service.witnesses.is_empty();
    let is_log_refused = findings
        .iter()
        .any(|finding| finding.severity == Severity::Wrong);
    if has_witnesses && witness_findings.is_empty() && !is_log_refused {
        let message = text!(language, "cli-doctor-no-checkpoint");
        findings.push(Finding::notice(
            text!(language, "cli-doctor-witnesses"),
            message,
        ));
    }
    findings.extend(witness_findings);

    let entries = std::fs::read_dir(&settings.clearance.service.keys)
        .into_iter()
        .flatten()
        .flatten();
    let exposed_keys = entries
        .map(|entry| entry.path())
        .filter(|path| path.extension().is_some_and(|extension| extension == "pk8"))
        .map(|path| check_secret_file(part, &path, language))
        .filter(|finding| finding.severity == Severity::Wrong);
    findings.extend(exposed_keys);
    findings
}

/// Reports what each witness said about the last checkpoint, unless it found a fault.
fn findings_for_witnesses(report: &fsck::IntegrityReport, language: Language) -> Vec<Finding> {
    let agreeing = report.agreeing_witnesses.iter().map(|name| {
        Finding::passed(
            text!(language, "cli-doctor-witness"),
            text!(language, "cli-doctor-witness-agrees", name = name),
        )
    });
    let silent = report.silent_witnesses.iter().map(|problem| {
        Finding::problem(
            text!(language, "cli-doctor-witness"),
            text!(language, "cli-doctor-witness-silent", problem = problem),
        )
    });
    agreeing.chain(silent).collect()
}

/// Checks the file of the key that encrypts uploaded documents. A missing key is reported only for an installation on
/// PostgreSQL that has already started; otherwise the clearance service creates it, and the result is `None`.
pub(super) fn check_document_key(settings: &Settings, language: Language) -> Option<Finding> {
    let part = text!(language, "cli-doctor-document-key");
    let config = &settings.clearance.service;
    let file = tongguan_clearance::document_key_file(config);
    if let Some(file) = file.filter(|file| file.exists()) {
        return Some(check_secret_file(part, &file, language));
    }

    let is_sqlite = settings
        .database(Role::Clearance)
        .url
        .starts_with("sqlite:");
    let has_started = Path::new(&config.keys).exists() || !config.pkcs11.module.is_empty();
    let message = text!(language, "cli-doctor-no-document-key");
    (has_started && !is_sqlite).then(|| Finding::notice(part, message))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn missing_document_key_is_reported_on_postgres_only() {
        let folder =
            std::env::temp_dir().join(format!("tongguan-document-key-{}", std::process::id()));
        let mut settings = Settings::in_folder(&folder);
        std::fs::create_dir_all(&settings.clearance.service.keys).unwrap();

        let on_sqlite = check_document_key(&settings, Language::English);
        settings.database_mut(Role::Clearance).url = "postgres://localhost/clearance".to_owned();
        let on_postgres = check_document_key(&settings, Language::English);

        assert_eq!(on_sqlite, None);
        assert!(on_postgres.unwrap().message.contains("documents.key"));
        std::fs::remove_dir_all(folder).unwrap();
    }
}
