//! `tongguan token`: creates a token of this installation's own issuer.

use std::io::ErrorKind;
use std::time::Duration;

use clap::Args;
use tongguan_access::{Access, Grant, Role};
use tongguan_vocabulary::{Tenant, is_credit_code};

use super::{CommandError, output};
use crate::{Settings, keys};

#[derive(Debug, Args)]
pub(super) struct TokenArgs {
    /// Role of the token's holder; repeat the option for several roles.
    ///
    /// Roles: exporter, marketplace_agent, inspection_body, licence_officer, customs_officer, rule_editor, auditor, operator,
    /// integrator, account_admin.
    #[arg(long, required = true)]
    role: Vec<Role>,
    /// Tenant for which the holder acts.
    #[arg(long)]
    tenant: Tenant,
    /// Name of the person or program that holds the token.
    #[arg(long, default_value = "cli")]
    subject: String,
    /// Unified social credit code of the holder's organisation; exporters need it to submit cases.
    #[arg(long)]
    organisation: Option<String>,
    /// Mark the holder as a natural person; it takes two persons to override a decision.
    #[arg(long)]
    person: bool,
    /// Country in which the holder is, such as KZ. The audit log counts what is shown to callers abroad.
    #[arg(long, value_name = "COUNTRY", value_parser = parse_country)]
    region: Option<String>,
    /// Number of hours for which the token is valid, at most 720.
    #[arg(long, default_value_t = 12, value_parser = clap::value_parser!(u64).range(1..=720))]
    hours: u64,
}

/// Options that identify the caller to a running suite.
#[derive(Debug, Args)]
pub(super) struct BearerTokenArgs {
    /// Access token, as printed by `tongguan token`.
    #[arg(long, env = "TONGGUAN_TOKEN", hide_env_values = true)]
    token: Option<String>,
    /// Without --token: tenant to act for, with a new token signed with the key of this installation.
    #[arg(long, conflicts_with = "token", required_unless_present = "token")]
    tenant: Option<Tenant>,
}

impl BearerTokenArgs {
    /// False only for a command that also works without a suite.
    pub(super) fn is_given(&self) -> bool {
        self.token.is_some() || self.tenant.is_some()
    }

    /// The given token, or a new one of this installation's issuer with this role.
    pub(super) fn given_or_new_token(
        &self,
        settings: &Settings,
        role: Role,
    ) -> Result<String, CommandError> {
        let Some(tenant) = &self.tenant else {
            // A token from a file can end with a line break, which no request may contain.
            let token = self.token.as_deref().unwrap_or_default();
            return Ok(token.trim().to_owned());
        };
        Ok(load_token_issuer(settings)?.mint_token(&Grant::new(tenant.clone(), "cli").role(role)))
    }
}

/// This installation's own issuer. A missing key is an error, because no suite would trust a new key.
pub(super) fn load_token_issuer(settings: &Settings) -> Result<Access, CommandError> {
    let path = settings.issuer_key();
    keys::read_token_issuer(&path).map_err(|error| {
        let path = path.display();
        let is_missing = error.kind() == ErrorKind::NotFound;
        CommandError::Unreachable(if is_missing && settings.identity_file().is_some() {
            "this process has an identity of its own and no issuer key: run this where the gateway runs".to_owned()
        } else if is_missing {
            format!(
                "no issuer key at {path}: run this in the folder where the suite is started, or pass its configuration file with --config"
            )
        } else {
            format!("{path}: {error}")
        })
    })
}

fn parse_country(text: &str) -> Result<String, &'static str> {
    if text.len() == 2 && text.bytes().all(|letter| letter.is_ascii_alphabetic()) {
        Ok(text.to_ascii_uppercase())
    } else {
        Err("use the two letters of a country, such as KZ")
    }
}

impl TokenArgs {
    pub(super) fn run(self, settings: &Settings) -> Result<(), CommandError> {
        // Only a warning, because an installation may have stored such a code.
        if let Some(code) = self
            .organisation
            .as_ref()
            .filter(|code| !is_credit_code(code))
        {
            output::print_notice(&format!(
                "warning: --organisation {code:?} is not a unified social credit code (18 characters, the last a check character)"
            ));
        }

        output::print_line(&self.mint_token(settings)?);
        Ok(())
    }

    pub(super) fn mint_token(self, settings: &Settings) -> Result<String, CommandError> {
        let access = load_token_issuer(settings)?;
        let mut grant =
            Grant::new(self.tenant, self.subject).lifetime(Duration::from_secs(self.hours * 3_600));
        grant.roles = self.role;
        grant.organisation = self.organisation;
        grant.person = self.person;
        grant.region = self.region;
        Ok(access.mint_token(&grant))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn trailing_line_break_is_removed_from_a_token() {
        let bearer = BearerTokenArgs {
            token: Some("a.b.c\r\n".to_owned()),
            tenant: None,
        };

        let token = bearer.given_or_new_token(&Settings::default(), Role::Exporter);
        assert_eq!(token.unwrap(), "a.b.c");
    }

    #[test]
    fn missing_or_invalid_issuer_key_is_reported_and_never_created() {
        let name = format!("tongguan-token-{}", std::process::id());
        let settings = Settings::in_folder(&std::env::temp_dir().join(name));
        let refused = || match load_token_issuer(&settings) {
            Err(CommandError::Unreachable(message)) => message,
            other => panic!("{:?}", other.err()),
        };
        assert!(refused().contains("no issuer key at"), "{}", refused());
        assert!(!settings.data.folder.exists());

        std::fs::create_dir_all(&settings.data.folder).unwrap();
        std::fs::write(settings.issuer_key(), "-----BEGIN PRIVATE KEY-----").unwrap();
        assert!(refused().contains("openssl pkcs8"), "{}", refused());

        let key = tongguan_access::generate_key().unwrap();
        std::fs::write(settings.issuer_key(), key).unwrap();
        assert!(load_token_issuer(&settings).is_ok());
        std::fs::remove_dir_all(&settings.data.folder).unwrap();
    }
}
