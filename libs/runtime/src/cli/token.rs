//! The command `token`: creates a token of this installation's own issuer.

use std::fs;
use std::io::{self, ErrorKind};
use std::path::Path;
use std::time::Duration;

use clap::Args;
use tongguan_access::{Access, Grant, Role};
use tongguan_vocabulary::{Clock, Tenant, is_credit_code};

use super::{CommandError, output};
use crate::Installation;

/// Options of the command `token`.
#[derive(Debug, Args)]
pub struct TokenArgs {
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

/// The token issuer with the key in this file; the file is only read.
pub fn read_token_issuer(path: &Path) -> io::Result<Access> {
    let key = fs::read(path)?;
    Access::embedded(&key, Clock::system()).map_err(|error| {
        let remedy = "convert a PEM file with `openssl pkcs8 -topk8 -nocrypt -outform DER`";
        io::Error::new(
            io::ErrorKind::InvalidData,
            format!("{error} (DER): {remedy}"),
        )
    })
}

/// This installation's own issuer. A missing key is an error, because no suite would trust a new key.
pub fn load_token_issuer(settings: &dyn Installation) -> Result<Access, CommandError> {
    let path = settings.issuer_key();
    read_token_issuer(&path).map_err(|error| {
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
    /// Prints a new token.
    pub fn run(self, settings: &dyn Installation) -> Result<(), CommandError> {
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

    /// A new token with these options.
    pub fn mint_token(self, settings: &dyn Installation) -> Result<String, CommandError> {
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
