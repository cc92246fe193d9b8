//! What only `tongguan` can say about lost data: which backup has a key, and what to enter again.

use std::path::Path;

use tongguan_clearance::{MASTER_KEY, OLD_MASTER_KEY};
use tongguan_language::Language;
use tongguan_runtime::lost_data::Advice;

use crate::backup::automatic::BackupFolder;
use crate::texts::text;
use crate::{Role, Settings};

/// Stands for the name of a service if evidence or a key is gone that a backup still has.
pub(crate) const FILES: &str = "files";

/// What people must enter again after this service has gone back in time.
pub(crate) fn describe_lost_entries(role: Role, language: Language) -> &'static str {
    match role {
        Role::Registry => text!(language, "cli-recovery-entries-registry"),
        Role::Inspection => text!(language, "cli-recovery-entries-inspection"),
        Role::Maintenance => text!(language, "cli-recovery-entries-maintenance"),
        Role::Destinations => text!(language, "cli-recovery-entries-destinations"),
        Role::Clearance => text!(language, "cli-recovery-entries-clearance"),
        Role::Gateway => text!(language, "cli-recovery-entries-gateway"),
    }
}

/// Names the newest backup of a key that differs from its file.
pub(crate) fn advise_on_lost_key(settings: &Settings, file: &Path) -> Advice {
    let Some(backup) = BackupFolder::new(settings).find_other_version(file) else {
        return Advice::new(|language| {
            text!(language, "cli-recovery-key-not-in-backups").to_owned()
        });
    };
    let backup = backup.display().to_string();

    // Documents that were uploaded since need the present key.
    if file.ends_with(MASTER_KEY) && file.exists() {
        let file = file.with_file_name(OLD_MASTER_KEY).display().to_string();
        return Advice::new(move |language| {
            text!(
                language,
                "cli-recovery-add-old-key",
                backup = &backup,
                file = &file
            )
        });
    }
    Advice::new(move |language| text!(language, "cli-recovery-copy-key", backup = &backup))
}
