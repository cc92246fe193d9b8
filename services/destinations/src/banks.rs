//! Fetches the central banks' daily files, and holds back those that are not plausible.

use std::time::Duration;

use futures::future::join_all;
use reqwest::Url;
use time::Date;
use tongguan_charges::{RateTable, Rates};
use tongguan_language::{Language, text};
use tongguan_rpc::{build_http_client, redact_address, root_cause};

/// The daily files of Russia, Kazakhstan, Kyrgyzstan and the euro area.
pub const BANK_ADDRESSES: [&str; 4] = [
    "https://www.cbr.ru/scripts/XML_daily.asp",
    "https://nationalbank.kz/rss/rates_all.xml",
    "https://www.nbkr.kg/XML/daily.xml",
    "https://www.ecb.europa.eu/stats/eurofxref/eurofxref-daily.xml",
];

/// Limit for reading a file. The reader of the rates refuses less than this with a message.
pub const MAX_READ_BYTES: u64 = 2 * 1024 * 1024;

/// A bank's file that can be used.
pub struct RateFile {
    /// Its path or address, for messages.
    pub origin: String,
    /// The file in the bank's format.
    pub bytes: Vec<u8>,
    /// Its rates.
    pub table: RateTable,
    /// Names the rates that were taken out because they jumped; `None` if the file is whole.
    pub held_back: Option<String>,
}

/// One update of the exchange rates, by the command or by a running service.
pub struct RateUpdate {
    /// The time after which a download is given up.
    pub timeout: Duration,
    /// True to take rates that are far from the last ones.
    pub accepts_jumps: bool,
    /// The day in China.
    pub today: Date,
    /// The language of the reasons.
    pub language: Language,
}

impl RateUpdate {
    /// The timeout unless a user states one.
    pub const DEFAULT_TIMEOUT: Duration = Duration::from_secs(20);

    /// Returns for each address its file, or the reason why the last rates must stay.
    pub async fn fetch_plausible_files(
        &self,
        addresses: &[Url],
        mut last_rates: Rates,
    ) -> Vec<Result<RateFile, String>> {
        let downloads = join_all(addresses.iter().map(|url| self.fetch_file(url))).await;

        downloads
            .into_iter()
            .map(|download| {
                let file = download?;
                self.check_day(&file.table, &last_rates)?;
                let file = self.hold_back_jumps(file, &last_rates)?;
                // Two addresses may serve the same bank.
                last_rates.tables.push(file.table.clone());
                Ok(file)
            })
            .collect()
    }

    async fn fetch_file(&self, url: &Url) -> Result<RateFile, String> {
        let bytes = download(url, self.timeout)
            .await
            .map_err(|error| root_cause(&error.without_url()))?;
        let table = RateTable::from_bank_file(&bytes).map_err(|error| error.to_string())?;

        Ok(RateFile {
            origin: describe_address(url),
            bytes,
            table,
            held_back: None,
        })
    }

    fn check_day(&self, table: &RateTable, last_rates: &Rates) -> Result<(), String> {
        let day = table.day.to_string();
        if RateTable::is_old(table.day, self.today) {
            return Err(text!(self.language, "cli-rates-stale", day = day));
        }
        if table.is_too_far_ahead(self.today) {
            return Err(text!(self.language, "cli-rates-ahead", day = day));
        }
        if last_rates
            .tables
            .iter()
            .any(|last| last.source == table.source && last.day > table.day)
        {
            return Err(text!(self.language, "cli-rates-older", day = day));
        }

        Ok(())
    }

    /// A table has one day for all its rates, so a rate that jumps is left out instead of keeping its last value.
    fn hold_back_jumps(&self, file: RateFile, last_rates: &Rates) -> Result<RateFile, String> {
        let Some(jumps) = describe_jumps(&file.table, last_rates).filter(|_| !self.accepts_jumps)
        else {
            return Ok(file);
        };

        let bytes = last_rates
            .find_isolated_jumps(&file.table)
            .and_then(|currencies| RateTable::remove_from_bank_file(&file.bytes, &currencies))
            .ok_or_else(|| text!(self.language, "cli-rates-jump", jumps = jumps.as_str()))?;
        Ok(RateFile {
            table: RateTable::from_bank_file(&bytes).map_err(|error| error.to_string())?,
            bytes,
            held_back: Some(jumps),
            ..file
        })
    }
}

/// Names the rates of a table that are far from the last ones; `None` if there are none.
pub(crate) fn describe_jumps(table: &RateTable, last_rates: &Rates) -> Option<String> {
    let descriptions: Vec<_> = last_rates
        .find_jumps(table)
        .iter()
        .map(|jump| {
            let [last, new] = [jump.last, jump.new].map(|price| price.round_dp(4).normalize());
            format!("{}/{} {last} → {new}", jump.currency, table.base)
        })
        .collect();
    (!descriptions.is_empty()).then(|| descriptions.join(", "))
}

/// Reads a response, but little more of it than a bank's file may have.
async fn download(url: &Url, timeout: Duration) -> reqwest::Result<Vec<u8>> {
    let client = build_http_client(|builder| {
        builder
            .timeout(timeout)
            .user_agent(concat!("tongguan/", env!("CARGO_PKG_VERSION")))
    })?;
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
pub fn describe_address(url: &Url) -> String {
    let redacted = redact_address(url.as_str());
    redacted.split('?').next().unwrap_or_default().to_owned()
}
