//! `tongguan account`: links for the operator, to set up the installation or to let a person back in.

use clap::{Args, Subcommand};
use tongguan_gateway::OperatorAccounts;
use tongguan_language::Language;
use tongguan_runtime::cli::LanguageArgs;
use tongguan_vocabulary::{ClockAndIds, Tenant};

use super::{CommandError, local_url, open_existing_database, output};
use crate::program_name::program_name;
use crate::texts::text;
use crate::{Role, Settings};

/// Tenant of the company that the set-up creates, unless the operator names another one.
pub(super) const DEFAULT_TENANT: &str = "company";

#[derive(Debug, Args)]
pub(super) struct AccountArgs {
    #[command(subcommand)]
    command: AccountCommand,
}

#[derive(Debug, Subcommand)]
enum AccountCommand {
    /// Print a link to the set-up of a company's own installation: its company and its first account.
    ///
    /// The set-up declares that no authority works for the tenant. It is possible until the installation has an account.
    SetUp {
        /// Tenant of the company. Name the one that your tokens use, to see its data.
        #[arg(long, default_value = DEFAULT_TENANT)]
        tenant: Tenant,
        #[command(flatten)]
        language_args: LanguageArgs,
    },
    /// Print a link with which a person chooses a new password.
    ResetPassword {
        /// Login of the person; may be left out if the installation has one administrator.
        login: Option<String>,
        #[command(flatten)]
        language_args: LanguageArgs,
    },
}

impl AccountArgs {
    pub(super) async fn run(self, settings: Settings) -> Result<(), CommandError> {
        let database = open_existing_database(&settings, Role::Gateway).await?;
        let accounts = OperatorAccounts::new(database, ClockAndIds::default());
        let origin = console_origin(&settings, &local_url(&settings.server));

        match self.command {
            AccountCommand::SetUp {
                tenant,
                language_args,
            } => print_set_up_link(&accounts, &origin, tenant, language_args.language()).await,
            AccountCommand::ResetPassword {
                login,
                language_args,
            } => {
                print_password_reset_link(&accounts, &origin, login, language_args.language()).await
            }
        }
    }
}

/// Prints the link with which the first account is created. Fails if the installation already has an account.
async fn print_set_up_link(
    accounts: &OperatorAccounts,
    origin: &str,
    tenant: Tenant,
    language: Language,
) -> Result<(), CommandError> {
    let Some(secret) = accounts.create_set_up_secret(tenant).await? else {
        let command = format!("{} account reset-password", program_name());
        let problem = text!(language, "accounts-cli-already-set-up", command = command);
        return Err(CommandError::Input(problem));
    };

    output::print_notice(text!(language, "accounts-start-set-up"));
    output::print_line(&set_up_link(origin, &secret, language));
    Ok(())
}

/// Prints a link with which a person chooses a new password. Without a `login`, the link is for the only administrator.
async fn print_password_reset_link(
    accounts: &OperatorAccounts,
    origin: &str,
    login: Option<String>,
    language: Language,
) -> Result<(), CommandError> {
    if !accounts.is_set_up().await? {
        return Err(CommandError::Input(describe_set_up_command(language)));
    }

    let administrators = accounts.list_administrators().await?;
    let login = match (login, administrators.as_slice()) {
        (Some(login), _) => login,
        (None, [only]) => only.clone(),
        // No account has an empty login, so the error below lists the administrators to choose from.
        (None, _) => String::new(),
    };

    let Some(secret) = accounts.create_reset_secret(&login).await? else {
        let logins = administrators.join(", ");
        let problem = text!(language, "accounts-cli-unknown-login", logins = logins);
        return Err(CommandError::Input(problem));
    };

    output::print_notice(text!(language, "accounts-cli-reset"));
    output::print_line(&format!("{origin}/console/invitations/{secret}"));
    Ok(())
}

/// Says which command prints a link to the set-up.
pub(super) fn describe_set_up_command(language: Language) -> String {
    let command = format!("{} account set-up", program_name());
    text!(language, "accounts-start-command", command = command)
}

/// The address at which people open the console: the configured one, or else that of the port.
pub(super) fn console_origin(settings: &Settings, port_url: &str) -> String {
    match settings.console.public_url.trim_end_matches('/') {
        "" => port_url.to_owned(),
        public_url => public_url.to_owned(),
    }
}

/// The link to the set-up. English is also the language of a terminal without a locale, so then the browser decides.
pub(super) fn set_up_link(origin: &str, secret: &str, language: Language) -> String {
    let link = format!("{origin}/console/set-up/{secret}");
    if language == Language::English {
        link
    } else {
        format!("{link}?lang={}", language.code())
    }
}
