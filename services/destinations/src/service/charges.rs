//! Estimates of import charges, and the exchange rates that they use.

use std::sync::Arc;

use time::Date;
use tongguan_access::Caller;
use tongguan_answer::{
    ChargeRequest, EstimateChargesResponse, Language, Pricing, Tariffs, VinFacts, estimate_charges,
};
use tongguan_charges::{RateTable, Rates};
use tongguan_rpc::Violations;
use tongguan_rules::{Facts, Pack, tariff_code};
use tongguan_vocabulary::{CN_EXPORT, FieldFault};
use tracing::instrument;

use super::Service;
use crate::banks::describe_jumps;
use crate::domain::PackSchedule;
use crate::error::Error;

/// A request to estimate one car's charges in several markets.
pub(crate) struct EstimateRequest {
    pub(crate) facts: Facts,
    pub(crate) markets: Vec<String>,
    pub(crate) language: Language,
    pub(crate) sort_by_total: bool,
    pub(crate) tariff_digests: Vec<String>,
    pub(crate) pricing: Option<Arc<Pricing>>,
}

/// The tariffs of a schedule, except for those whose version the caller chose.
struct PinnedTariffs<'a> {
    pins: &'a [Arc<Pack>],
    schedule: &'a PackSchedule,
}

impl Tariffs for PinnedTariffs<'_> {
    fn find_tariff(&self, market: &str, declared_on: Date) -> Option<&Pack> {
        let code = tariff_code(market);
        match self.pins.iter().find(|pin| pin.market == code) {
            Some(pin) => Some(pin),
            None => self.schedule.find_tariff(market, declared_on),
        }
    }

    fn exchange_rates(&self) -> &Rates {
        self.schedule.exchange_rates()
    }
}

impl Service {
    /// Estimates one car's charges in each market, line by line.
    #[instrument(skip_all)]
    pub(crate) async fn estimate_charges(
        &self,
        request: EstimateRequest,
    ) -> Result<EstimateChargesResponse, Error> {
        let schedule = self.pack_schedule().await?;
        let packs = Self::select_packs(schedule.packs_in_force(), &request.markets)?;
        let pins = self.find_pinned_tariffs(&request.tariff_digests).await?;

        let markets = packs
            .iter()
            .filter(|pack| pack.market != CN_EXPORT)
            .map(AsRef::as_ref);
        let tariffs = PinnedTariffs {
            pins: &pins,
            schedule: &schedule,
        };
        let charge_request = ChargeRequest {
            facts: &request.facts,
            vin: VinFacts::default(),
            today: self.world.clock.today_in_china(),
            language: request.language,
            sort_by_total: request.sort_by_total,
            pricing: request.pricing.as_deref(),
        };

        Ok(estimate_charges(markets, &tariffs, charge_request))
    }

    /// The tariffs with the digests that the caller chose. A digest of a rule pack is an invalid field.
    async fn find_pinned_tariffs(&self, digests: &[String]) -> Result<Vec<Arc<Pack>>, Error> {
        let mut violations = Violations::default();
        let mut pins = Vec::with_capacity(digests.len());

        for (index, digest) in digests.iter().enumerate() {
            let pack = self.find_pack_by_digest(digest).await?;
            if pack.tariff.is_none() {
                violations.add(
                    format!("tariff_digests[{index}]"),
                    FieldFault::malformed(format!(
                        "is the digest of the rules of {}; use `tariff.digest` of an estimate",
                        pack.market
                    )),
                );
            }
            pins.push(pack);
        }

        violations.finish()?;
        Ok(pins)
    }

    /// Stores a bank's rates. This process uses them at once, the others after `refresh_seconds`.
    #[instrument(skip_all)]
    pub(crate) async fn load_exchange_rates(
        &self,
        caller: &Caller,
        table: &RateTable,
        accepts_jumps: bool,
    ) -> Result<(), Error> {
        if !self.can_publish(caller) {
            return Err(Error::TenantMayNotPublish(caller.tenant.clone()));
        }

        let today = self.world.clock.today_in_china();
        let mut violations = Violations::default();
        violations.check(!table.is_too_far_ahead(today), "file", || {
            FieldFault::in_future(
                table.day,
                today,
                format!(
                    "has the rates of {}, but today is {today}; load the file of the current day",
                    table.day
                ),
            )
        });
        violations.finish()?;

        if !accepts_jumps
            && let Some(jumps) = describe_jumps(table, &self.store.latest_exchange_rates().await?)
        {
            return Err(Error::RatesJump(jumps));
        }

        self.store
            .save_rate_table(caller.tenant.as_str(), &caller.subject, table, self.now())
            .await?;
        self.reload_publications().await
    }

    /// The rates that estimates use.
    pub(crate) async fn list_exchange_rates(&self) -> Result<Rates, Error> {
        Ok(self.catalogue().await?.exchange_rates().clone())
    }
}

/// The digests of all that the charges in these markets depend on: tariffs in force or scheduled, and exchange rates.
pub(super) fn join_tariff_and_rate_digests(
    schedule: &PackSchedule,
    markets: &[Arc<Pack>],
) -> String {
    let mut input = schedule.packs_in_force().rates_digest().to_owned();

    for market in markets {
        let versions = schedule.list_versions(&tariff_code(&market.market));
        for tariff in versions.in_force.into_iter().chain(versions.scheduled) {
            input.push_str(&tariff.digest);
        }
    }

    input
}
