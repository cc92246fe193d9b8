//! Keeps the exchange rates of a running service fresh, and reports their age.
//!
//! Each replica fetches the files itself. They have 10 kB, and storing one twice changes nothing.

use std::time::Duration;

use reqwest::Url;
use time::Date;
use tokio::time::{interval, sleep};
use tongguan_charges::Rates;
use tongguan_language::Language;
use tongguan_meters::{RATES_AGE, label};
use tracing::instrument;

use super::Service;
use crate::banks::{RateUpdate, describe_address};
use crate::config::RateSource;
use crate::error::Error;
use crate::store::Store;

/// An address that fails is tried again after this time.
const RETRY_INTERVAL: Duration = Duration::from_hours(1);
const ATTEMPTS_PER_DAY: usize = 24;
/// Without calls, the rates are read this often for the metric of their age.
const AGE_INTERVAL: Duration = Duration::from_mins(5);

impl Service {
    /// Starts the daily update, if it is configured, and the reports of the rates' age.
    pub(crate) fn spawn_rate_tasks(&self) {
        let service = self.clone();
        let stopping = self.tasks.stopping();
        self.tasks.spawn("exchange rates", async move {
            let work =
                futures::future::join(service.update_rates_daily(), service.keep_age_current());
            stopping.run_until_cancelled(work).await;
        });
    }

    async fn keep_age_current(&self) {
        loop {
            sleep(AGE_INTERVAL).await;
            if let Err(error) = self.catalogue().await {
                tracing::debug!(%error, "the age of the exchange rates could not be read");
            }
        }
    }

    async fn update_rates_daily(&self) {
        let addresses: Vec<Url> = self
            .config
            .update_rates_from
            .iter()
            .flat_map(RateSource::addresses)
            .collect();

        repeat_daily(addresses, |due| async move {
            self.update_rates(&due).await.unwrap_or_else(|error| {
                tracing::warn!(%error, "exchange rates could not be stored; trying again in an hour");
                due
            })
        }).await;
    }

    /// Stores every plausible file, and returns the addresses of the others.
    #[instrument(skip_all)]
    async fn update_rates(&self, addresses: &[Url]) -> Result<Vec<Url>, Error> {
        let update = RateUpdate {
            timeout: RateUpdate::DEFAULT_TIMEOUT,
            accepts_jumps: false,
            today: self.world.clock.today_in_china(),
            language: Language::English,
        };
        let downloads = update
            .fetch_plausible_files(addresses, self.store.latest_exchange_rates().await?)
            .await;

        let mut failed = Vec::new();
        for (url, download) in addresses.iter().zip(downloads) {
            match download {
                Ok(file) => {
                    self.store
                        .save_rate_table(
                            Store::DAILY_UPDATE,
                            Store::DAILY_UPDATE,
                            &file.table,
                            self.now(),
                        )
                        .await?;
                    tracing::info!(source = file.table.source, day = %file.table.day, "exchange rates were updated");
                    if let Some(jumps) = file.held_back {
                        tracing::warn!(
                            jumps,
                            "rates that jumped were left out; if they are right, run `tongguan rates update --accept-jumps --tenant TENANT`"
                        );
                    }
                }
                Err(reason) => {
                    tracing::warn!(
                        address = describe_address(url),
                        reason,
                        "the last exchange rates stay in use; trying again in an hour, or run `tongguan rates update --tenant TENANT`"
                    );
                    failed.push(url.clone());
                }
            }
        }

        self.reload_publications().await?;
        Ok(failed)
    }
}

/// Passes all items to `attempt` now and once a day. Those that it returns are passed again after an hour.
async fn repeat_daily<T: Clone, F: Future<Output = Vec<T>>>(
    items: Vec<T>,
    mut attempt: impl FnMut(Vec<T>) -> F,
) {
    let mut hours = interval(RETRY_INTERVAL);
    hours.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);

    while !items.is_empty() {
        let mut due = items.clone();
        for _ in 0..ATTEMPTS_PER_DAY {
            hours.tick().await;
            if !due.is_empty() {
                due = attempt(due).await;
            }
        }
    }
}

/// Reports the age of each table. The rates of the next working day have none.
pub(super) fn record_age_of_rates(rates: &Rates, today: Date) {
    let banks = rates
        .tables
        .iter()
        .map(|table| (table.source.as_str(), table.day));
    for (source, day) in banks.chain(rates.reference.map(|table| ("reference", table.day))) {
        let seconds = u64::try_from((today - day).whole_seconds()).unwrap_or(0);
        RATES_AGE.set(seconds, &[label("source", source.to_owned())]);
    }
}

#[cfg(test)]
mod tests {
    use tokio::time::{Instant, timeout};

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn failed_address_is_tried_hourly_and_all_are_fetched_daily() {
        let start = Instant::now();
        let mut attempts = Vec::new();

        let updates = repeat_daily(vec!["good", "flaky"], |due| {
            let hour = start.elapsed().as_secs() / 3_600;
            attempts.push((hour, due.len()));
            std::future::ready(if hour < 2 { vec!["flaky"] } else { Vec::new() })
        });
        timeout(Duration::from_hours(50), updates)
            .await
            .unwrap_err();

        assert_eq!(attempts, [(0, 2), (1, 1), (2, 1), (24, 2), (48, 2)]);
    }
}
