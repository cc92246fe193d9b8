//! The signed-in user and its scopes.

use serde::Deserialize;

use crate::locale::Locale;
use crate::texts::text;

/// The scopes that an exporter has only for its own cars.
const EXPORTER_SCOPES: [&str; 2] = ["clearance.submit", "clearance.write"];

/// The signed-in user, as `GET /v1/caller` returns it.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
pub(crate) struct User {
    pub(crate) tenant: String,
    pub(crate) subject: String,
    pub(crate) organisation: String,
    /// Name of the company or inspection body; empty unless the user has an account.
    #[serde(rename = "organisationName")]
    pub(crate) organisation_name: String,
    /// True if the user has signed in with a password.
    pub(crate) account: bool,
    pub(crate) roles: Vec<String>,
    pub(crate) scopes: Vec<String>,
    /// Today's date in China, YYYY-MM-DD; requests are judged by this date.
    pub(crate) today: String,
    pub(crate) installation: InstallationStatus,
    /// True on a page about the cars of another exporter, which the user sees only as an officer.
    #[serde(skip)]
    pub(crate) is_visiting: bool,
    /// True if the user is a clerk and an officer, and something waits for an officer.
    #[serde(skip)]
    pub(crate) is_review_waiting: bool,
}

/// The state of the installation's data and backups, for the warnings on each page.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct InstallationStatus {
    pub(crate) restored_copy: bool,
    pub(crate) data_loss: bool,
    pub(crate) clock_jumped: bool,
    pub(crate) backup: Option<BackupStatus>,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct BackupStatus {
    pub(crate) last_time: String,
    pub(crate) skipped: bool,
    pub(crate) beside_data: bool,
}

impl User {
    /// The warnings that stand above every page.
    pub(crate) fn list_data_warnings(&self, locale: &Locale) -> Vec<&'static str> {
        let (status, language) = (&self.installation, locale.language);
        [
            (
                status.restored_copy,
                text!(language, "console-restored-copy"),
            ),
            (status.clock_jumped, text!(language, "console-clock-jumped")),
            (status.data_loss, text!(language, "console-data-loss")),
            (
                status.backup.as_ref().is_some_and(|backup| backup.skipped),
                text!(language, "console-backup-skipped"),
            ),
        ]
        .into_iter()
        .filter_map(|(applies, warning)| applies.then_some(warning))
        .collect()
    }

    /// The sentence about the last backup, for an administrator.
    pub(crate) fn describe_backup(&self, locale: &Locale) -> Option<String> {
        let backup = self.installation.backup.as_ref()?;
        let language = locale.language;
        let last = match backup.last_time.as_str() {
            "" => text!(language, "console-backup-none").to_owned(),
            time => text!(
                language,
                "console-backup-last",
                time = locale.format_time(time)
            ),
        };
        Some(if backup.beside_data {
            format!("{last} {}", text!(language, "console-backup-same-disk"))
        } else {
            last
        })
    }

    /// True if the user may call methods of this scope on the current page.
    pub(crate) fn has_scope(&self, scope: &str) -> bool {
        self.is_granted(scope) && !(self.is_visiting && EXPORTER_SCOPES.contains(&scope))
    }

    /// The credit code of the exporter for which the user acts; empty if the user is no exporter, or belongs to no company.
    pub(crate) fn own_exporter_code(&self) -> &str {
        if self.is_granted("clearance.submit") {
            &self.organisation
        } else {
            ""
        }
    }

    /// True for exporters, officers and the operator. A scan can name earlier owners, so the API opens it to nobody else.
    pub(crate) fn may_open_scans(&self) -> bool {
        let readers = ["exporter", "licence_officer", "customs_officer", "operator"];
        self.roles
            .iter()
            .any(|role| readers.contains(&role.as_str()))
    }

    /// True if the user may call methods of this scope.
    pub(crate) fn is_granted(&self, scope: &str) -> bool {
        let (service, verb) = scope.split_once('.').unwrap_or((scope, ""));
        self.scopes.iter().any(|granted| {
            let (granted_service, granted_verb) = granted.split_once('.').unwrap_or((granted, ""));
            (granted_service == "*" || granted_service == service)
                && (granted_verb == "*" || granted_verb == verb)
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn person_may_do_what_its_scopes_cover() {
        let user = |scopes: &[&str]| User {
            scopes: scopes.iter().map(ToString::to_string).collect(),
            ..User::default()
        };

        assert!(user(&["*.read"]).has_scope("clearance.read"));
        assert!(!user(&["*.read"]).has_scope("clearance.customs"));
        assert!(user(&["clearance.*"]).has_scope("clearance.customs"));
        assert!(!user(&["gateway.read"]).has_scope("clearance.read"));
        assert!(!user(&[]).has_scope("gateway.read"));
    }
}
