//! `tongguan load checks`: single checks against a server in a process of its own.

use std::path::PathBuf;

use clap::Args;
use tongguan_vocabulary::CN_EXPORT;

use super::comparison::{ComparisonArgs, Work, compare_programs, measure_this_program};
use super::list::read_stock;
use super::{CommandError, StorageArgs, positive_number_parser};
use crate::cli::list_args::ListArgs;
use crate::load::checks::CheckWork;
use crate::load::stock::Stock;

#[derive(Debug, Args)]
pub(super) struct ChecksArgs {
    #[command(flatten)]
    storage: StorageArgs,
    /// Number of checks.
    #[arg(long, default_value_t = 20_000, value_parser = positive_number_parser(10_000_000))]
    checks: u32,
    /// Most different cars; the checks go through them in turn.
    #[arg(long, default_value_t = 20_000, value_parser = positive_number_parser(100_000))]
    cars: u32,
    /// Number of checks that run at the same time.
    #[arg(long, default_value_t = 16, value_parser = positive_number_parser(10_000))]
    callers: u32,
    /// Markets to check each car for, separated by commas.
    #[arg(long, value_delimiter = ',', default_value = "KZ", value_parser = crate::cli::rules::market_parser())]
    markets: Vec<String>,
    /// Take the cars from this car list; by default they are generated.
    #[arg(long, value_name = "FILE")]
    list: Option<PathBuf>,
    /// Register the cars, and ask by VIN for full verdicts instead of short answers.
    #[arg(long, conflicts_with = "list")]
    registered: bool,
    #[command(flatten)]
    comparison: ComparisonArgs,
    #[command(flatten)]
    list_args: ListArgs,
}

impl ChecksArgs {
    pub(super) async fn run(mut self) -> Result<(), CommandError> {
        self.markets.sort();
        self.markets.dedup();
        self.markets.retain(|market| market != CN_EXPORT);

        let work = Work::Checks(CheckWork {
            stock: match &self.list {
                Some(path) => Some(read_stock(path, &self.list_args)?),
                None => (!self.registered).then_some(Stock::Generated),
            },
            cars: self.cars,
            checks: self.checks,
            callers: self.callers,
            markets: self.markets,
        });
        match &self.comparison.against {
            Some(program) => {
                compare_programs(program, self.comparison.rounds, &self.storage, work).await
            }
            None => measure_this_program(&self.storage, work).await,
        }
    }
}
