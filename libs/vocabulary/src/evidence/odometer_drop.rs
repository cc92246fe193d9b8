//! Detects that the newest odometer reading lies far below an older one.

use serde::{Deserialize, Serialize};
use time::Date;

use super::{CarReading, GatheredEvidence, Inspection, Reading, ReadingOrigin};
use crate::PartialDate;

/// Two readings of which the later one is lower.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OdometerDrop {
    /// The older, higher reading.
    pub before: Reading,
    /// The newest reading.
    pub now: Reading,
}

/// The drop from a reading of `km` that counts as an error of copying: 1 %, and at least 100 km.
pub fn reading_tolerance_km(km: u32) -> u32 {
    const MIN_TOLERANCE_KM: u32 = 100;

    let one_percent = km / 100;
    one_percent.max(MIN_TOLERANCE_KM)
}

/// The last day on which a reading can have been taken; its date may be only a month or a year.
pub(super) fn reading_day(reading: &Reading) -> Option<Date> {
    reading.date.map(PartialDate::last)
}

/// True if an authority, an accredited body or the vehicle itself took the reading. Other readings can not outvote it.
fn is_from_official_source(reading: &Reading) -> bool {
    matches!(
        reading.source.as_str(),
        "REGISTRATION" | "INSPECTION" | "TELEMATICS"
    )
}

/// True if the later reading is lower than the earlier one by more than rounding and the tolerance.
pub fn is_significantly_lower(later: &Reading, earlier: &Reading) -> bool {
    earlier.mileage().drop_km_to(later.mileage()) > reading_tolerance_km(earlier.odometer.to_km())
}

impl Reading {
    /// True if the seller's side states this reading in the place of its own higher one. A
    /// figure that falls by more than a tenth after more than a month is no slip: it may stand for
    /// a replaced meter.
    pub fn corrects(&self, earlier: &Self) -> bool {
        const MAX_DAYS: i64 = 31;
        // A shop notes the old and the new meter on one day.
        const MAX_KM_OF_NEW_METER: u32 = 5_000;

        let drop_km = earlier.mileage().drop_km_to(self.mileage());
        if drop_km == 0 || !self.restates(earlier) {
            return false;
        }
        if self.source != "DECLARED" {
            return self.odometer.to_km() > MAX_KM_OF_NEW_METER;
        }

        let is_soon = self
            .days_since(earlier)
            .is_some_and(|days| days <= MAX_DAYS);
        is_soon || drop_km <= earlier.odometer.to_km() / 10
    }

    /// True if the exporter's side entered both readings, either as its own figures or as the
    /// figure that one other source read on one day.
    pub fn restates(&self, earlier: &Self) -> bool {
        let are_exporters = [self, earlier]
            .iter()
            .all(|reading| reading.is_exporters_word() && !reading.disputed);
        let is_same_record = self.source == "DECLARED" || self.date == earlier.date;
        are_exporters && self.source == earlier.source && is_same_record
    }

    /// The most days that can lie between an earlier reading and this one; `None` if a date is missing.
    pub fn days_since(&self, earlier: &Self) -> Option<i64> {
        Some((self.date?.last() - earlier.date?.first()).whole_days())
    }
}

/// Detects an odometer that went back: returns the newest reading with the highest older one that lies clearly above it. `None`
/// if there is no such pair. The readings may be in any order. One that `is_exporters` refutes no other party's.
pub fn find_odometer_drop(
    readings: &[Reading],
    is_exporters: impl Fn(&Reading) -> bool,
) -> Option<OdometerDrop> {
    // A value of 0 may stand for a reading without a number.
    let newest = readings
        .iter()
        .filter(|reading| reading.date.is_some() && reading.odometer.value > 0)
        .max_by_key(|reading| (reading_day(reading), is_from_official_source(reading)))?;

    // A high reading from a shop or seller may be a typing error. It is ignored if a later reading is lower too, and comes from
    // another source than the newest.
    let is_refuted_by_later_reading = |high: &Reading| {
        readings.iter().any(|other| {
            reading_day(high) < reading_day(other)
                && other.source != newest.source
                && !other.disputed
                && (is_exporters(high) || !is_exporters(other))
                && is_significantly_lower(other, high)
        })
    };
    let contradicted = readings.iter().filter(|older| {
        older.date.is_some()
            && reading_day(older) <= reading_day(newest)
            && is_significantly_lower(newest, older)
            && (is_from_official_source(older) || !is_refuted_by_later_reading(older))
    });
    let before = contradicted.max_by_key(|older| older.odometer.to_km())?;

    Some(OdometerDrop {
        before: before.clone(),
        now: newest.clone(),
    })
}

impl GatheredEvidence {
    /// True if the repair records document that the meter was replaced.
    pub fn was_meter_replaced(&self) -> bool {
        self.maintenance
            .as_ref()
            .is_some_and(|records| records.odometer_verdict == "meter_replaced")
    }

    /// The readings of strangers that lie clearly above our newest one: those of other tenants, and those of reports that the
    /// car's holder did not order. Empty if the meter was replaced.
    pub fn find_higher_readings_of_strangers(&self) -> Vec<CarReading> {
        let Some(vehicle) = self.vehicle.as_ref().filter(|_| !self.was_meter_replaced()) else {
            return Vec::new();
        };
        let inspected = self.inspection.iter().filter_map(Inspection::reading);
        let newest = vehicle
            .readings
            .iter()
            .cloned()
            .chain(inspected)
            .filter(|reading| reading.odometer.value > 0 && !reading.disputed)
            .max_by_key(reading_day);
        let went_back_since = |before: &Reading| {
            newest.as_ref().is_some_and(|now| {
                reading_day(before) <= reading_day(now) && is_significantly_lower(now, before)
            })
        };

        vehicle
            .odometer_elsewhere
            .iter()
            .map(|reading| CarReading::new(reading.clone(), ReadingOrigin::OtherTenant))
            .chain(self.other_reports.readings.iter().cloned())
            .filter(|entry| entry.origin.is_stranger() && went_back_since(&entry.reading))
            .collect()
    }

    /// Returns two readings that contradict each other. Checks registry and inspection first, then all readings of the
    /// maintenance look-up. Returns `None` if a replacement of the meter is documented.
    pub fn odometer_drop(&self) -> Option<OdometerDrop> {
        let records = self.maintenance.as_ref();
        if self.was_meter_replaced() {
            return None;
        }

        let registered = self.vehicle.iter().flat_map(|vehicle| &vehicle.readings);
        let inspected = self.inspection.iter().filter_map(Inspection::reading);
        let official: Vec<Reading> = registered.cloned().chain(inspected).collect();
        find_odometer_drop(&official, |_| true).or_else(|| records?.went_back.as_deref().cloned())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Odometer;
    use crate::evidence::Maintenance;

    fn reading(km: u32, date: &str, source: &str) -> Reading {
        Reading::new(
            Odometer::km(km),
            date.parse().ok(),
            source.to_owned(),
            String::new(),
        )
    }

    #[test]
    fn odometer_drop_is_found_by_comparing_the_newest_reading_with_every_older_one() {
        type Row = (
            &'static str,
            &'static [(u32, &'static str, &'static str)],
            Option<(u32, u32)>,
        );
        let table: [Row; 11] = [
            (
                "the exporter does not refute a shop",
                &[
                    (88_000, "2025-10-01", "SHOP"),
                    (41_300, "2025-12-01", "DECLARED"),
                    (42_000, "2026-02-10", "INSPECTION"),
                ],
                Some((88_000, 42_000)),
            ),
            (
                "rising",
                &[
                    (12, "2022-06-15", "REGISTRATION"),
                    (40_000, "2026-02-10", "INSPECTION"),
                ],
                None,
            ),
            (
                "the inspector reads less than the police",
                &[
                    (61_700, "2026-01-20", "REGISTRATION"),
                    (31_200, "2026-02-10", "INSPECTION"),
                ],
                Some((61_700, 31_200)),
            ),
            (
                "order does not matter",
                &[
                    (31_200, "2026-02-10", "INSPECTION"),
                    (61_700, "2026-01-20", "REGISTRATION"),
                ],
                Some((61_700, 31_200)),
            ),
            (
                "careless copying",
                &[
                    (61_700, "2026-01-20", "REGISTRATION"),
                    (61_100, "2026-02-10", "INSPECTION"),
                ],
                None,
            ),
            (
                "the last visit to a shop is contradicted by the inspector alone",
                &[
                    (88_000, "2025-10-01", "SHOP"),
                    (42_000, "2026-02-10", "INSPECTION"),
                ],
                Some((88_000, 42_000)),
            ),
            (
                "a shop's slip that others corrected since",
                &[
                    (452_310, "2023-08-15", "SHOP"),
                    (53_400, "2024-03-20", "SHOP"),
                    (76_540, "2026-02-10", "INSPECTION"),
                ],
                None,
            ),
            (
                "an authority's number is not outvoted",
                &[
                    (99_800, "2024-05-10", "REGISTRATION"),
                    (92_000, "2025-05-10", "REGISTRATION"),
                    (92_100, "2026-02-10", "INSPECTION"),
                ],
                Some((99_800, 92_100)),
            ),
            (
                "the seller typed less than the inspector read",
                &[
                    (50_000, "2026-02-10", "INSPECTION"),
                    (20_000, "2026-02-20", "DECLARED"),
                ],
                Some((50_000, 20_000)),
            ),
            (
                "the seller rounded 11.56 to 12万",
                &[
                    (120_000, "2026-01-20", "DECLARED"),
                    (115_600, "2026-02-10", "INSPECTION"),
                ],
                None,
            ),
            ("one reading", &[(50_000, "2026-02-10", "INSPECTION")], None),
        ];

        for (name, readings, expected) in table {
            let readings: Vec<Reading> = readings
                .iter()
                .map(|(km, date, source)| reading(*km, date, source))
                .collect();
            let odometer_drop =
                find_odometer_drop(&readings, |reading| reading.source == "DECLARED")
                    .map(|drop| (drop.before.odometer.to_km(), drop.now.odometer.to_km()));
            assert_eq!(odometer_drop, expected, "{name}");
        }
    }

    #[test]
    fn odometer_drop_in_stored_evidence_is_reported_unless_the_meter_was_replaced() {
        let odometer_drop = OdometerDrop {
            before: reading(57_000, "2025-10-01", "SHOP"),
            now: reading(50_000, "2026-02-10", "SHOP"),
        };
        for (verdict, expected) in [
            // Earlier releases stored two readings with this verdict too. Their decisions must still follow from the evidence.
            ("consistent", Some(odometer_drop.clone())),
            ("meter_replaced", None),
        ] {
            let gathered = GatheredEvidence {
                maintenance: Some(Maintenance {
                    odometer_verdict: verdict.to_owned(),
                    went_back: Some(Box::new(odometer_drop.clone())),
                    ..Maintenance::default()
                }),
                ..GatheredEvidence::default()
            };
            assert_eq!(gathered.odometer_drop(), expected, "{verdict}");
        }
    }
}
