//! `tongguan rates update`: fetches the central banks' files, and keeps those that are plausible.

use std::time::Duration;

use clap::Args;
use reqwest::Url;
use tongguan_destinations::banks::{BANK_ADDRESSES, RateUpdate, describe_address};
use tongguan_vocabulary::Clock;

use super::store::{RateStore, parse_rates};
use super::{JumpArgs, SuiteArgs};
use crate::cli::{CommandError, output};
use crate::texts::text;

#[derive(Debug, Args)]
pub(super) struct UpdateArgs {
    /// Address of a bank's daily file, such as on a mirror; repeat the option for several. Only these are then fetched.
    #[arg(long, value_name = "URL", default_values = BANK_ADDRESSES)]
    from: Vec<Url>,
    /// Seconds after which a download is given up.
    #[arg(long, value_name = "SECONDS", default_value_t = RateUpdate::DEFAULT_TIMEOUT.as_secs(), value_parser = clap::value_parser!(u64).range(1..=600))]
    timeout: u64,
    #[command(flatten)]
    jumps: JumpArgs,
}

impl UpdateArgs {
    /// Saves every file that is good, and then fails if any other is not.
    pub(super) async fn run(
        &self,
        store: &mut RateStore,
        suite: &SuiteArgs,
    ) -> Result<(), CommandError> {
        let language = suite.language_args.language();
        let last_rates = parse_rates(&store.list(language).await?);

        let update = RateUpdate {
            timeout: Duration::from_secs(self.timeout),
            accepts_jumps: self.jumps.accept_jumps,
            today: Clock::system().today_in_china(),
            language,
        };
        let downloads = update.fetch_plausible_files(&self.from, last_rates).await;

        let mut tables = Vec::new();
        let mut problems = Vec::new();
        for (url, download) in self.from.iter().zip(downloads) {
            match download {
                Ok(file) => {
                    problems.extend(file.held_back.as_deref().map(|jumps| {
                        text!(
                            language,
                            "cli-rates-left-out",
                            source = describe_address(url),
                            jumps = jumps
                        )
                    }));
                    tables.push(store.save(file, self.jumps, language).await?);
                }
                Err(reason) => problems.push(text!(
                    language,
                    "cli-rates-kept",
                    source = describe_address(url),
                    reason = reason
                )),
            }
        }

        suite.print_tables(&tables);
        if let RateStore::Folder(folder) = store
            && !tables.is_empty()
        {
            output::print_notice(&text!(
                language,
                "cli-rates-saved",
                folder = folder.display().to_string()
            ));
        }
        if problems.is_empty() {
            return Ok(());
        }
        Err(CommandError::Unreachable(problems.join("\n")))
    }
}
