//! The token with which a command calls a running suite.

use clap::Args;
use tongguan_access::{Grant, Role};
pub(super) use tongguan_runtime::cli::token::load_token_issuer;
use tongguan_vocabulary::Tenant;

use super::CommandError;
use crate::Settings;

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
        let grant = Grant::new(tenant.clone(), "cli");
        let grant = match role {
            // The command names no company, so it acts as the tenant's staff, with an exporter's scopes.
            Role::Exporter => role.scopes().iter().copied().fold(grant, Grant::scope),
            _ => grant.role(role),
        };
        Ok(load_token_issuer(settings)?.mint_token(&grant))
    }
}

#[cfg(test)]
mod tests {
    use tongguan_runtime::Installation as _;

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
