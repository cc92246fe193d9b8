//! `tongguan backup`: copies the roles' databases, keys and evidence into a new folder.

use std::path::PathBuf;

use clap::Args;
use time::format_description::well_known::Rfc3339;
use tongguan_runtime::lost_data::connect_to_existing_database;
use tongguan_runtime::lost_data::keys::find_lost_keys;
use tongguan_vocabulary::Clock;

use super::{CommandError, named_or_all_roles, output};
use crate::backup::missing_evidence;
use crate::{Role, Settings, backup};

#[derive(Debug, Args)]
pub(super) struct BackupArgs {
    /// Folder to create; must be new or empty.
    folder: PathBuf,
    /// Service to back up; repeat the option for several. By default, all are backed up.
    #[arg(long = "service", value_name = "SERVICE")]
    roles: Vec<Role>,
    /// Print the result as JSON.
    #[arg(long)]
    json: bool,
}

impl BackupArgs {
    pub(super) async fn run(self, settings: Settings) -> Result<(), CommandError> {
        let roles = named_or_all_roles(self.roles);
        let made_at = Clock::system().now().format(&Rfc3339)?;
        let evidence = missing_evidence::list_expected(&settings, &roles).await;
        let manifest = backup::create_backup(&settings, &roles, &self.folder, &made_at).await?;

        missing_evidence::write_list(&self.folder, &manifest, evidence)?;
        if let Some(warning) = missing_evidence::read_warning(&self.folder) {
            output::print_notice(&warning);
        }

        for &role in &roles {
            if let Some(database) = connect_to_existing_database(&settings, role).await {
                for key in find_lost_keys(&settings, role, &database).await {
                    let problem = key.describe(tongguan_language::Language::English);
                    output::print_notice(&format!(
                        "NOT in the backup, so keep the earlier ones: {problem}"
                    ));
                }
                tongguan_storage::close(&database).await;
            }
        }

        if self.json {
            output::print_json(&manifest);
            return Ok(());
        }

        for entry in &manifest.files {
            output::print_line(&format!("{:>12}  {}", entry.bytes, entry.path));
        }
        output::print_line(&format!(
            "{} files in {}. The folder contains keys: protect it as well as the keys themselves. Restore it with tongguan restore.",
            manifest.files.len(),
            self.folder.display()
        ));

        if !manifest.broken_links.is_empty() {
            let broken_links = manifest.broken_links.join(", ");
            output::print_line(&format!(
                "NOT in the backup, because these links are broken: {broken_links}"
            ));
        }

        let bucket = &settings.inspection.service.evidence_bucket.name;
        if !bucket.is_empty() && roles.contains(&Role::Inspection) {
            output::print_line(&format!(
                "NOT in the backup: evidence in the bucket {bucket}. Keep object versions in the bucket."
            ));
        }

        let bucket = &settings.clearance.service.document_bucket.name;
        if !bucket.is_empty() && roles.contains(&Role::Clearance) {
            output::print_line(&format!(
                "NOT in the backup: files of documents in the bucket {bucket}. Keep object versions in the bucket."
            ));
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use tongguan_runtime::Installation as _;
    use tongguan_vocabulary::Ids;

    use super::*;

    #[tokio::test]
    async fn backup_inside_the_data_folder_is_excluded_from_the_next_backup() {
        let data = std::env::temp_dir().join(format!("tongguan-nested-{}", Ids::random().next()));
        let settings = Settings::in_folder(&data);
        std::fs::create_dir(&data).unwrap();
        std::fs::write(settings.issuer_key(), "a key").unwrap();

        for day in ["monday", "tuesday"] {
            let manifest = backup::create_backup(&settings, &[], &data.join(day), "now").await;
            let files = manifest.unwrap().files;
            let paths: Vec<&str> = files.iter().map(|file| file.path.as_str()).collect();
            assert_eq!(paths, ["files/issuer.p8"], "{day}");
        }

        std::fs::remove_dir_all(data).unwrap();
    }
}
