//! The share of 0-km cars among all submitted cars, by month, exporter, seller, maker and age.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use tongguan_access::Caller;

use super::Supervision;
use super::zero_km::ZeroKmRequest;
use crate::domain::cases::zero_km::{CONFIRMATION_DAYS, JUST_PAST_DAYS};
use crate::error::Error;
use crate::supervision::store::zero_km::{SimilarCars, ZeroKmFilter};

/// With the longest names, three lists of this length stay below gRPC's 4 MiB.
const MAX_GROUPS: usize = 1_000;
const DAYS_PER_BAND: i64 = 10;
/// All older cars share the last band.
const MAX_BANDED_DAYS: i64 = 360;

/// The cars of one month, exporter, seller or maker.
#[derive(Debug, Default)]
pub(crate) struct Share {
    pub(crate) key: String,
    pub(crate) name: String,
    pub(crate) cars: i64,
    pub(crate) zero_km: i64,
    pub(crate) exported: i64,
    pub(crate) exported_zero_km: i64,
    pub(crate) young: i64,
    pub(crate) just_past: i64,
    pub(crate) registration_corrected: i64,
}

impl Share {
    fn add(&mut self, similar: &SimilarCars) {
        self.cars += similar.cars;
        self.exported += similar.exported;
        self.registration_corrected += similar.registration_corrected;
        if !similar.is_zero_km {
            return;
        }

        self.zero_km += similar.cars;
        self.exported_zero_km += similar.exported;
        match similar.age {
            Some(..=CONFIRMATION_DAYS) => self.young += similar.cars,
            Some(days) if days <= JUST_PAST_DAYS => self.just_past += similar.cars,
            _ => {}
        }
    }
}

pub(crate) struct AgeBand {
    pub(crate) from_days: i64,
    pub(crate) until_days: Option<i64>,
    pub(crate) share: Share,
}

pub(crate) struct Shares {
    pub(crate) total: Share,
    pub(crate) months: Vec<Share>,
    pub(crate) exporters: Vec<Share>,
    pub(crate) sellers: Vec<Share>,
    pub(crate) makers: Vec<Share>,
    pub(crate) ages: Vec<AgeBand>,
    /// By the month of the exit.
    pub(crate) exits: BTreeMap<String, Exits>,
}

#[derive(Default)]
pub(crate) struct Exits {
    pub(crate) cars: i64,
    pub(crate) zero_km: i64,
}

impl Supervision {
    #[tracing::instrument(skip_all)]
    pub(crate) async fn count_zero_km_shares(
        &self,
        caller: &Caller,
        request: &ZeroKmRequest,
    ) -> Result<Shares, Error> {
        let filter = ZeroKmFilter {
            scope: self.scope_of_figures(caller, &request.list.exporter, true)?,
            ..self.build_zero_km_filter(caller, request)?
        };

        // During a rolling upgrade, older replicas go on writing cases without their origin.
        self.backfill_origins().await?;
        let mut counts = self
            .store
            .count_similar_cars(filter, DAYS_PER_BAND, MAX_BANDED_DAYS + DAYS_PER_BAND)
            .await?;

        let mut owners: Vec<_> = counts.iter().map(|similar| similar.owner.clone()).collect();

        let mut exits: BTreeMap<String, Exits> = BTreeMap::new();
        for count in self.store.count_exits(filter).await? {
            let of_month = exits.entry(count.exit_month).or_default();
            of_month.cars += count.cars;
            of_month.zero_km += count.zero_km;
            owners.push(count.owner);
        }

        self.callers
            .record_list_access(caller, "GetZeroKmShares", owners)
            .await?;

        // Each exporter's share keeps its own case. Everywhere else a car counts once.
        let exporters = sum_by(&counts, |cars| (&cars.owner.exporter, &cars.exporter_name));
        counts.retain(|cars| !cars.is_counted_elsewhere);

        Ok(Shares {
            total: sum_by(&counts, |_| ("", "")).pop().unwrap_or_default(),
            months: sum_by(&counts, |cars| (&cars.month, "")),
            exporters: rank(exporters),
            sellers: rank(sum_by(&counts, |cars| (&cars.seller, &cars.seller_name))),
            makers: rank(sum_by(&counts, |cars| (&cars.maker, &cars.maker))),
            ages: sum_by_age(&counts),
            exits,
        })
    }

    /// Gives all cases of earlier versions the columns by which they are counted.
    pub(crate) async fn backfill_origins(&self) -> Result<(), Error> {
        loop {
            let store = self.case_store.clone();
            let filling = async move { store.backfill_origins().await };
            if !self.tasks.run_to_completion(filling).await? {
                return Ok(());
            }
        }
    }
}

/// Sums the cars of each group, in the order of the groups' keys.
fn sum_by(counts: &[SimilarCars], key_and_name: fn(&SimilarCars) -> (&str, &str)) -> Vec<Share> {
    let mut shares: BTreeMap<&str, Share> = BTreeMap::new();
    for similar in counts {
        let (key, name) = key_and_name(similar);
        let share = shares.entry(key).or_insert_with(|| Share {
            key: key.to_owned(),
            name: name.to_owned(),
            ..Share::default()
        });
        share.add(similar);
    }
    shares.into_values().collect()
}

fn rank(mut shares: Vec<Share>) -> Vec<Share> {
    shares.sort_by_key(|share| Reverse((share.zero_km, share.registration_corrected, share.cars)));
    shares.truncate(MAX_GROUPS);
    shares
}

/// Sums the cars in the bands 0 to 10 days, 11 to 20 days, and so on. Cars of unknown age are left out.
fn sum_by_age(counts: &[SimilarCars]) -> Vec<AgeBand> {
    let mut bands: Vec<AgeBand> = (0..=MAX_BANDED_DAYS / DAYS_PER_BAND)
        .map(|index| AgeBand {
            from_days: if index == 0 {
                0
            } else {
                index * DAYS_PER_BAND + 1
            },
            until_days: Some((index + 1) * DAYS_PER_BAND).filter(|days| *days <= MAX_BANDED_DAYS),
            share: Share::default(),
        })
        .collect();

    for similar in counts {
        if let Some(days) = similar.age
            && let Some(band) = bands.iter_mut().rfind(|band| band.from_days <= days)
        {
            band.share.add(similar);
        }
    }
    bands
}
