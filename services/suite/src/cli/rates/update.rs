//! `tongguan rates update`: fetches the central banks' files, and keeps those that are plausible.

use std::time::Duration;

use clap::Args;
use futures::future::join_all;
use reqwest::{Client, Url};
use tongguan_charges::{RateTable, Rates};
use tongguan_language::{Language, text};
use tongguan_vocabulary::Clock;

use super::SuiteArgs;
use super::files::{MAX_READ_BYTES, RateFile};
use super::store::{RateStore, parse_rates};
use crate::cli::{CommandError, join_texts, output};
use crate::compose::format_error_chain;

const BANK_ADDRESSES: [&str; 4] = [
    "https://www.cbr.ru/scripts/XML_daily.asp",
    "https://nationalbank.kz/rss/rates_all.xml",
    "https://www.nbkr.kg/XML/daily.xml",
    "https://www.ecb.europa.eu/stats/eurofxref/eurofxref-daily.xml",
];

#[derive(Debug, Args)]
pub(super) struct UpdateArgs {
    /// Address of a bank's daily file, such as on a mirror; repeat the option for several. Only these are then fetched.
    #[arg(long, value_name = "URL", default_values = BANK_ADDRESSES)]
    from: Vec<Url>,
    /// Seconds after which a download is given up.
    #[arg(long, value_name = "SECONDS", default_value_t = 20, value_parser = clap::value_parser!(u64).range(1..=600))]
    timeout: u64,
    /// Also take a file in which a rate has risen or fallen more than 1.25 times.
    #[arg(long)]
    accept_jumps: bool,
}

impl UpdateArgs {
    /// Saves every file that is good, and then fails if any other is not.
    pub(super) async fn run(
        &self,
        store: &mut RateStore,
        suite: &SuiteArgs,
    ) -> Result<(), CommandError> {
        let language = suite.language_args.language();
        let mut last_rates = parse_rates(&store.list(language).await?);

        let client = Client::builder()
            .timeout(Duration::from_secs(self.timeout))
            .user_agent(concat!("tongguan/", env!("CARGO_PKG_VERSION")))
            .build()?;
        let downloads = join_all(self.from.iter().map(|url| fetch_rate_file(&client, url))).await;

        let mut tables = Vec::new();
        let mut problems = Vec::new();
        for (url, download) in self.from.iter().zip(downloads) {
            let checked = download.and_then(|file| {
                self.check_plausible(&file.table, &last_rates, language)?;
                Ok(file)
            });
            match checked {
                Ok(file) => {
                    // Two addresses may serve the same bank.
                    last_rates.tables.push(file.table.clone());
                    tables.push(store.save(file).await?);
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

    /// One rate that jumps holds back its whole table, because a table has one day for all its rates.
    fn check_plausible(
        &self,
        table: &RateTable,
        last_rates: &Rates,
        language: Language,
    ) -> Result<(), String> {
        let day = table.day.to_string();
        let today = Clock::system().today_in_china();
        if RateTable::is_old(table.day, today) {
            return Err(text!(language, "cli-rates-stale", day = day));
        }
        if table.is_too_far_ahead(today) {
            return Err(text!(language, "cli-rates-ahead", day = day));
        }
        if last_rates
            .tables
            .iter()
            .any(|last| last.source == table.source && last.day > table.day)
        {
            return Err(text!(language, "cli-rates-older", day = day));
        }

        let jumps = last_rates.find_jumps(table);
        if jumps.is_empty() || self.accept_jumps {
            return Ok(());
        }
        let descriptions = jumps.iter().map(|jump| {
            let [last, new] = [jump.last, jump.new].map(|price| price.round_dp(4).normalize());
            format!("{}/{} {last} → {new}", jump.currency, table.base)
        });
        Err(text!(
            language,
            "cli-rates-jump",
            jumps = join_texts(descriptions, ", ")
        ))
    }
}

async fn fetch_rate_file(client: &Client, url: &Url) -> Result<RateFile, String> {
    let bytes = download(client, url)
        .await
        .map_err(|error| format_error_chain(&error.without_url()))?;
    let table = RateTable::from_bank_file(&bytes).map_err(|error| error.to_string())?;

    Ok(RateFile {
        origin: describe_address(url),
        bytes,
        table,
    })
}

/// Reads a response, but little more of it than a bank's file may have.
async fn download(client: &Client, url: &Url) -> reqwest::Result<Vec<u8>> {
    let mut response = client.get(url.clone()).send().await?.error_for_status()?;

    let mut bytes = Vec::new();
    while (bytes.len() as u64) < MAX_READ_BYTES
        && let Some(chunk) = response.chunk().await?
    {
        bytes.extend_from_slice(&chunk);
    }
    Ok(bytes)
}

/// The address without the password or key that a mirror may need.
fn describe_address(url: &Url) -> String {
    format!("{}{}", url.origin().ascii_serialization(), url.path())
}
