//! `tongguan rates`: updates, loads and lists the central banks' exchange rates.

mod files;
mod store;
mod update;

use std::path::PathBuf;

use clap::builder::Resettable;
use clap::{Arg, Args, Subcommand};
use tongguan_answer::format_day;
use tongguan_api::destinations::v1 as pb;
use tongguan_runtime::cli::LanguageArgs;

pub(super) use self::files::{read_rate_file, read_saved_rates};
use self::store::RateStore;
use self::update::UpdateArgs;
use super::token::BearerTokenArgs;
use super::{CommandError, join_texts, output};
use crate::Settings;
use crate::texts::text;

/// The currencies that the text shows of each table; `--json` has all.
const SHOWN_CURRENCIES: [&str; 3] = ["CNY", "EUR", "USD"];

#[derive(Debug, Args)]
pub(super) struct RatesArgs {
    #[command(subcommand)]
    command: RatesCommand,
}

#[derive(Debug, Subcommand)]
enum RatesCommand {
    /// Fetch today's rates from the central banks of Russia, Kazakhstan, Kyrgyzstan and the euro area.
    ///
    /// With --tenant or --token they are loaded into a running suite. Otherwise they are saved in the data folder, where
    /// `tongguan check FILE` finds them. If a bank fails, its last rates stay in use.
    #[command(mut_arg("tenant", make_optional))]
    Update {
        #[command(flatten)]
        update: UpdateArgs,
        #[command(flatten)]
        suite: SuiteArgs,
    },
    /// Load daily XML files of the central banks of Russia, Kazakhstan, Kyrgyzstan, Azerbaijan or the euro area.
    ///
    /// The rates apply to every tenant, so this needs a rule editor of a tenant that publishes rules.
    Load {
        /// Files as the banks publish them.
        #[arg(required = true, value_name = "FILE")]
        files: Vec<PathBuf>,
        #[command(flatten)]
        jumps: JumpArgs,
        #[command(flatten)]
        suite: SuiteArgs,
    },
    /// List the rates that estimates use: the latest day of each bank.
    ///
    /// With --tenant or --token they are those of a running suite, otherwise those of the data folder.
    #[command(mut_arg("tenant", make_optional))]
    List {
        #[command(flatten)]
        suite: SuiteArgs,
    },
}

#[derive(Debug, Clone, Copy, Args)]
struct JumpArgs {
    /// Also take a file in which a rate has risen or fallen more than 1.25 times.
    #[arg(long)]
    accept_jumps: bool,
}

#[derive(Debug, Args)]
struct SuiteArgs {
    /// Address of the suite; by default `server.listen` of the configuration.
    #[arg(long, value_name = "URL")]
    server: Option<String>,
    /// Print the tables with all currencies as JSON.
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    bearer: BearerTokenArgs,
    #[command(flatten)]
    language_args: LanguageArgs,
}

fn make_optional(argument: Arg) -> Arg {
    argument.required_unless_present(Resettable::Reset)
}

impl RatesArgs {
    pub(super) async fn run(self, settings: &Settings) -> Result<(), CommandError> {
        let (RatesCommand::Update { suite, .. }
        | RatesCommand::Load { suite, .. }
        | RatesCommand::List { suite }) = &self.command;
        let mut store = RateStore::open(suite, settings)?;

        match &self.command {
            RatesCommand::Update { update, .. } => update.run(&mut store, suite).await,
            RatesCommand::Load { files, jumps, .. } => {
                suite.load_files(&mut store, files, *jumps).await
            }
            RatesCommand::List { .. } => suite.list_tables(&mut store).await,
        }
    }
}

impl SuiteArgs {
    /// Loads the files in order, until the suite refuses one. Loads none if one cannot be read.
    async fn load_files(
        &self,
        store: &mut RateStore,
        paths: &[PathBuf],
        jumps: JumpArgs,
    ) -> Result<(), CommandError> {
        let files: Vec<_> = paths.iter().map(|path| read_rate_file(path)).collect();
        let problems = join_texts(files.iter().filter_map(|file| file.as_ref().err()), "\n");
        if !problems.is_empty() {
            return Err(CommandError::Input(problems));
        }

        let language = self.language_args.language();
        let mut tables = Vec::new();
        for file in files.into_iter().flatten() {
            let table = store.save(file, jumps, language).await;
            if table.is_err() && !tables.is_empty() {
                self.print_tables(&tables);
            }
            tables.push(table?);
        }
        self.print_tables(&tables);
        Ok(())
    }

    async fn list_tables(&self, store: &mut RateStore) -> Result<(), CommandError> {
        let language = self.language_args.language();
        let listed = store.list(language).await?;

        self.print_tables(&listed.tables);
        if let Some(reference) = listed.reference.filter(|_| !self.json) {
            let day = format_day(&reference.day, language);
            output::print_line(&text!(
                language,
                "cli-rates-reference",
                day = day,
                source = reference.source
            ));
        }
        Ok(())
    }

    fn print_tables(&self, tables: &[pb::ExchangeRateTable]) {
        output::print_json_or_text(self.json, &tables, || {
            tables.iter().map(format_main_rates).collect()
        });
    }
}

/// The bank, the day, the main rates as `--rate` takes them, and the number of the others.
fn format_main_rates(table: &pb::ExchangeRateTable) -> String {
    let mut rates: Vec<String> = table
        .prices
        .iter()
        .filter(|price| SHOWN_CURRENCIES.contains(&price.currency.as_str()))
        .map(|price| format!("{}/{}={}", price.currency, table.base, price.value))
        .collect();
    let others = table.prices.len() - rates.len();
    if others > 0 {
        rates.push(format!("(+{others})"));
    }

    format!("{}  {}  {}\n", table.source, table.day, rates.join(" "))
}
