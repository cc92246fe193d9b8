//! Selects the version of a market's rules for a vehicle: the one in force on the day of the deciding event.

use std::sync::Arc;

use time::Date;
use tongguan_answer::Tariffs;
use tongguan_charges::Rates;
use tongguan_rules::{Facts, Pack, day, decide};

use super::Catalogue;

/// Packs in force now, and packs scheduled for later.
#[derive(Debug, Clone)]
pub(crate) struct PackSchedule {
    in_force: Arc<Catalogue>,
    /// Scheduled catalogues with their first day, earliest first.
    scheduled: Vec<(Date, Arc<Catalogue>)>,
    /// Markets whose version the caller chose.
    pinned: Vec<String>,
}

/// The version of a pack that is in force, and the confirmed ones that will follow it, earliest first.
pub(crate) struct PackVersions<'a> {
    pub(crate) in_force: Option<&'a Arc<Pack>>,
    pub(crate) scheduled: Vec<&'a Arc<Pack>>,
}

impl PackSchedule {
    pub(crate) fn new(in_force: Arc<Catalogue>, scheduled: Vec<(Date, Arc<Catalogue>)>) -> Self {
        Self {
            in_force,
            scheduled,
            pinned: Vec::new(),
        }
    }

    /// Ignores scheduled versions of the packs that the caller pinned.
    pub(crate) fn with_pinned_versions(mut self, pinned: &[Arc<Pack>]) -> Self {
        self.pinned
            .extend(pinned.iter().map(|pack| pack.market.clone()));
        self
    }

    /// The packs in force now.
    pub(crate) fn packs_in_force(&self) -> &Arc<Catalogue> {
        &self.in_force
    }

    /// The scheduled versions that differ from `pack`, each with its first day. Empty if the caller pinned this market's
    /// version.
    pub(crate) fn scheduled_versions<'a>(
        &'a self,
        pack: &'a Pack,
    ) -> impl Iterator<Item = (Date, &'a Arc<Pack>)> {
        self.scheduled
            .iter()
            .filter_map(|(first_day, packs)| Some((*first_day, packs.find(&pack.market)?)))
            .filter(|(_, later)| {
                later.digest != pack.digest && !self.pinned.contains(&later.market)
            })
    }

    /// The versions of the rule pack or the tariff with this code.
    pub(crate) fn list_versions(&self, code: &str) -> PackVersions<'_> {
        let in_force = self.in_force.find(code);
        let mut scheduled: Vec<_> = self
            .scheduled
            .iter()
            .filter_map(|(_, packs)| packs.find(code))
            .filter(|later| in_force.is_none_or(|pack| pack.digest != later.digest))
            .collect();
        // Every later catalogue has the pack, also one that changes only another market.
        scheduled.dedup_by(|later, earlier| later.digest == earlier.digest);

        PackVersions {
            in_force,
            scheduled,
        }
    }

    /// True if another version may replace `pack` before a trip.
    pub(crate) fn has_scheduled_version(&self, pack: &Pack) -> bool {
        self.scheduled_versions(pack).next().is_some()
    }

    /// Chooses between `pack` and its scheduled later versions by the date of the trip event that the pack names in
    /// `measured_at`, such as the arrival. Returns `pack` if that date is unknown. If it is only a month or a year and a
    /// new version starts within it, the version with the worse outcome counts.
    pub(crate) fn version_in_force_for_trip<'a>(
        &'a self,
        pack: &'a Arc<Pack>,
        facts: &Facts,
    ) -> &'a Arc<Pack> {
        let mut deciding_version = pack;
        if self.scheduled.is_empty() || !facts.is_known(pack.measured_at) {
            return deciding_version;
        }

        // `lo` and `hi` are the first and the last day that the date can mean.
        let event_days = facts.slot(pack.measured_at);
        for (first_day, scheduled_version) in self.scheduled_versions(pack) {
            let first_day = day::from_date(first_day);
            let is_stricter = || {
                let outcome = |pack: &Pack| decide(pack.program(), facts).outcome;
                outcome(scheduled_version) > outcome(deciding_version)
            };
            let starts_before_event = first_day <= event_days.lo;
            let may_start_before_event = first_day <= event_days.hi;
            if starts_before_event || (may_start_before_event && is_stricter()) {
                deciding_version = scheduled_version;
            }
        }
        deciding_version
    }
}

impl Tariffs for PackSchedule {
    fn find_tariff(&self, market: &str, declared_on: Date) -> Option<&Pack> {
        let scheduled = self
            .scheduled
            .iter()
            .rfind(|(first_day, _)| *first_day <= declared_on);
        scheduled
            .map_or(&self.in_force, |(_, catalogue)| catalogue)
            .find_tariff(market, declared_on)
    }

    fn exchange_rates(&self) -> &Rates {
        self.in_force.exchange_rates()
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use time::macros::date;

    use super::*;

    fn catalogue_with_mileage_limit(version: &str, max_km: u32) -> Arc<Catalogue> {
        let text = format!(
            "market: KE\nname: {{ en: Kenya, zh: 肯尼亚 }}\nversion: {version}\nrules:\n  - id: KE-1\n    category: mileage\n    \
             require: vehicle.odometer_km <= {max_km}\n    otherwise: prohibit\n    text: {{ en: a rule, zh: 规则 }}\n    \
             source: {{ title: a page, read: 2026-11-23, confidence: high }}\n"
        );
        let texts = BTreeMap::from([("KE".to_owned(), Arc::from(text.as_str()))]);
        Arc::new(Catalogue::compile(&texts, None).unwrap())
    }

    #[test]
    fn arrival_date_selects_the_pack_version() {
        let now = catalogue_with_mileage_limit("2026.1.1", 100);
        let scheduled = vec![(
            date!(2027 - 01 - 15),
            catalogue_with_mileage_limit("2027.1.1", 50),
        )];
        let schedule = PackSchedule::new(now.clone(), scheduled);
        let pack = now.find("KE").unwrap();
        let version = |arrival: &str, odometer: u32| {
            let facts =
                serde_json::json!({ "trip.arrival": arrival, "vehicle.odometer_km": odometer });
            let facts = Facts::from_json(&facts).unwrap();
            schedule
                .version_in_force_for_trip(pack, &facts)
                .version
                .to_string()
        };

        assert_eq!(version("2027-01-14", 10), "2026.1.1");
        assert_eq!(version("2027-01-15", 10), "2027.1.1");
        assert_eq!(version("2027-01", 10), "2026.1.1", "both permit it");
        assert_eq!(version("2027-01", 80), "2027.1.1", "the stricter one");
    }
}
