//! `tongguan identity`: creates the identity of a process that must not hold the token issuer's key.

use std::fs;
use std::path::{Path, PathBuf};

use clap::Args;
use tongguan_access::{Access, ServiceIdentity};
use tongguan_runtime::Installation as _;
use tongguan_storage::secret;

use super::{CommandError, output, token};
use crate::{Role, Settings};

#[derive(Debug, Args)]
pub(super) struct IdentityArgs {
    /// Services that the process runs: registry, inspection, maintenance, destinations or clearance.
    #[arg(required = true, value_name = "SERVICE")]
    roles: Vec<Role>,
    /// File to write. An identity of the same services and issuer key stays; any other identity is replaced.
    #[arg(long, value_name = "FILE")]
    out: PathBuf,
    /// Create the token issuer's key if it does not exist yet, before the first start of an installation.
    #[arg(long)]
    create_issuer_key: bool,
}

impl IdentityArgs {
    pub(super) fn run(self, settings: &Settings) -> Result<(), CommandError> {
        if self.roles.contains(&Role::Gateway) {
            let problem = "the gateway issues tokens, so it keeps `access.issuer_key` and needs no identity: name only other services";
            return Err(CommandError::Input(problem.to_owned()));
        }

        if self.create_issuer_key {
            let path = settings.issuer_key();
            secret::read_or_create(&path, tongguan_access::generate_key)
                .map_err(CommandError::file_error_mapper(&path))?;
        }
        let issuer = token::load_token_issuer(settings)?;

        let mut services: Vec<&str> = self.roles.iter().map(|role| role.name()).collect();
        services.sort_unstable();
        services.dedup();

        read_or_create_identity(&self.out, &issuer, &services)?;

        output::print_line(&format!(
            "{} is the identity of {}. Keep it secret, and name it in `access.identity` of that process.",
            self.out.display(),
            services.join(", ")
        ));
        Ok(())
    }
}

/// Returns the identity of these services in the file, and creates it if the file has none or an outdated one.
pub(super) fn read_or_create_identity(
    path: &Path,
    issuer: &Access,
    services: &[&str],
) -> Result<Vec<u8>, CommandError> {
    remove_outdated_identity(path, issuer, services)?;

    let create = || {
        issuer
            .create_identity(services)
            .map(|identity| identity.to_bytes())
    };
    secret::read_or_create(path, create).map_err(CommandError::file_error_mapper(path))
}

/// Removes an identity of other services or of another issuer key. A file that is no identity is never touched.
fn remove_outdated_identity(
    path: &Path,
    issuer: &Access,
    services: &[&str],
) -> Result<(), CommandError> {
    if !path.exists() {
        return Ok(());
    }

    let file = fs::read(path).map_err(CommandError::file_error_mapper(path))?;
    let identity = ServiceIdentity::parse(&file).map_err(|_| {
        let path = path.display();
        CommandError::Input(format!(
            "{path} exists and is not an identity: remove it, or choose another --out"
        ))
    })?;

    if !identity.is_issued_by(issuer) || identity.services() != services {
        fs::remove_file(path).map_err(CommandError::file_error_mapper(path))?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn new_installation(name: &str) -> Settings {
        let name = format!("tongguan-identity-{name}-{}", std::process::id());
        Settings::in_folder(&std::env::temp_dir().join(name))
    }

    fn create_identity(
        settings: &Settings,
        role: Role,
        out: &Path,
    ) -> Result<Vec<u8>, CommandError> {
        let command = IdentityArgs {
            roles: vec![role],
            out: out.to_owned(),
            create_issuer_key: true,
        };
        command.run(settings).map(|()| fs::read(out).unwrap())
    }

    #[test]
    fn identity_file_is_reused_until_the_issuer_key_is_replaced() {
        let settings = new_installation("rotation");
        let out = settings.data.folder.join("identity.json");

        let first = create_identity(&settings, Role::Registry, &out).unwrap();
        let repeated = create_identity(&settings, Role::Registry, &out).unwrap();
        fs::remove_file(settings.issuer_key()).unwrap();
        let rotated = create_identity(&settings, Role::Registry, &out).unwrap();

        assert_eq!(repeated, first);
        let issuer = token::load_token_issuer(&settings).unwrap();
        assert!(
            ServiceIdentity::parse(&rotated)
                .unwrap()
                .is_issued_by(&issuer)
        );
        assert!(
            !ServiceIdentity::parse(&first)
                .unwrap()
                .is_issued_by(&issuer)
        );
        fs::remove_dir_all(&settings.data.folder).unwrap();
    }

    #[test]
    fn file_that_is_not_an_identity_is_not_overwritten() {
        let settings = new_installation("overwrite");

        let refused = create_identity(&settings, Role::Registry, &settings.issuer_key());

        assert!(
            matches!(refused, Err(CommandError::Input(_))),
            "{refused:?}"
        );
        token::load_token_issuer(&settings).unwrap();
        fs::remove_dir_all(&settings.data.folder).unwrap();
    }
}
