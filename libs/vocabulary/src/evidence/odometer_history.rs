//! The odometer history of a car: every reading, also those that were taken back.

use serde::{Deserialize, Serialize};

use super::odometer_drop::reading_day;
use super::{GatheredEvidence, Inspection, OdometerDrop, Reading, is_significantly_lower};

/// The record in which a reading stands. Of equal readings, a history keeps the one that sorts first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum ReadingOrigin {
    /// An inspection report.
    Report,
    /// An inspection report that the exporter entered from paper.
    PaperReport,
    /// The registry, in which the exporter can name any source.
    Registry,
    /// The exporter's printout of the repair records.
    Printout,
    /// The repair records.
    RepairRecords,
    /// A report that the car's holder did not order.
    UnorderedReport,
    /// A record of another tenant.
    OtherTenant,
}

impl ReadingOrigin {
    /// The code in the API, such as `REPORT`.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Report => "REPORT",
            Self::PaperReport => "PAPER_REPORT",
            Self::Registry => "REGISTRY",
            Self::Printout => "PRINTOUT",
            Self::RepairRecords => "REPAIR_RECORDS",
            Self::UnorderedReport => "UNORDERED_REPORT",
            Self::OtherTenant => "OTHER_TENANT",
        }
    }

    /// The origin with this code. One that only a later version knows counts as a stranger's.
    pub fn from_code(code: &str) -> Self {
        [
            Self::Report,
            Self::PaperReport,
            Self::Registry,
            Self::Printout,
            Self::RepairRecords,
            Self::UnorderedReport,
        ]
        .into_iter()
        .find(|origin| origin.as_str() == code)
        .unwrap_or(Self::OtherTenant)
    }

    /// True if a rival may stand behind it. Such a reading asks an authority at a submission, and is in no history.
    pub const fn is_stranger(self) -> bool {
        matches!(self, Self::UnorderedReport | Self::OtherTenant)
    }
}

/// A reading, with the record in which it stands.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CarReading {
    /// The reading.
    pub reading: Reading,
    /// Its record.
    pub origin: ReadingOrigin,
    /// True if that record was withdrawn, replaced or removed, or has an earlier VIN of the car.
    pub is_taken_back: bool,
    /// True if it was settled as a mistake. Only a history that is shown to readers says so.
    #[serde(skip)]
    pub is_settled: bool,
}

impl CarReading {
    /// A reading that stands.
    pub fn new(reading: Reading, origin: ReadingOrigin) -> Self {
        Self {
            reading,
            origin,
            is_taken_back: false,
            is_settled: false,
        }
    }

    /// The same reading, marked as taken back.
    #[must_use]
    pub fn taken_back(self) -> Self {
        Self {
            is_taken_back: true,
            ..self
        }
    }

    /// True if both state the same distance for the same day.
    pub fn repeats(&self, other: &Reading) -> bool {
        self.reading.date == other.date && self.reading.odometer.to_km() == other.odometer.to_km()
    }

    fn is_from_report(&self) -> bool {
        matches!(
            self.origin,
            ReadingOrigin::Report | ReadingOrigin::PaperReport
        )
    }

    /// True for a report's reading, and for one that the registry has from another party than the seller. The slips of repair shops
    /// in printouts and records are left to the analysis of the maintenance service.
    fn is_firm(&self) -> bool {
        match self.origin {
            ReadingOrigin::Report | ReadingOrigin::PaperReport => true,
            ReadingOrigin::Registry => self.reading.source != "DECLARED",
            _ => false,
        }
    }
}

impl GatheredEvidence {
    /// The readings of the registry and of all reports, with their copies.
    pub fn list_readings(&self) -> impl Iterator<Item = CarReading> {
        let registered = self
            .vehicle
            .iter()
            .flat_map(|vehicle| &vehicle.readings)
            .map(|reading| CarReading::new(reading.clone(), ReadingOrigin::Registry));
        let inspected = self.inspection.iter().filter_map(Inspection::car_reading);

        registered
            .chain(inspected)
            .chain(self.other_reports.readings.iter().cloned())
    }
}

/// The readings of one car, oldest first. Within a day, those that were taken back come first.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct OdometerHistory(Vec<CarReading>);

impl OdometerHistory {
    /// Joins the readings of the registry and of all reports with `further` ones. Copies of a reading count once.
    pub fn new(gathered: &GatheredEvidence, further: impl IntoIterator<Item = CarReading>) -> Self {
        let mut entries: Vec<CarReading> = gathered
            .list_readings()
            .chain(further)
            .filter(|entry| !entry.origin.is_stranger())
            .collect();

        // A report outranks its copies even if it was taken back, or an exporter could turn it into its own word.
        entries.sort_by_key(|entry| {
            let is_report = entry.origin == ReadingOrigin::Report;
            (
                entry.reading.date,
                entry.reading.odometer.to_km(),
                !is_report,
                entry.is_taken_back,
                entry.origin,
            )
        });
        entries.dedup_by(|copy, kept| kept.repeats(&copy.reading));
        entries.sort_by_key(|entry| (reading_day(&entry.reading), !entry.is_taken_back));
        Self(entries)
    }

    /// The readings, oldest first.
    pub fn into_readings(self) -> Vec<CarReading> {
        self.0
    }

    /// Finds a drop that involves a report or a reading that was taken back. No later reading refutes such a drop.
    pub fn find_drop(&self, gathered: &GatheredEvidence) -> Option<OdometerDrop> {
        // A replaced meter explains old readings, but not two inspections for this export.
        let entries: Vec<&CarReading> = self
            .0
            .iter()
            .filter(|entry| entry.reading.date.is_some() && entry.reading.odometer.value > 0)
            .filter(|entry| entry.is_from_report() || !gathered.was_meter_replaced())
            .collect();
        let find_between = |is_earlier: fn(&CarReading) -> bool,
                            is_later: fn(&CarReading) -> bool| {
            let mut highest: Option<&Reading> = None;
            entries.iter().find_map(|entry| {
                let found = highest
                    .filter(|_| is_later(entry))
                    .and_then(|before| to_drop(before, &entry.reading));
                if is_earlier(entry) {
                    highest = highest
                        .into_iter()
                        .chain([&entry.reading])
                        .max_by_key(|reading| reading.odometer.to_km());
                }
                found
            })
        };

        // A body chooses the day of its report, so the report that counts is compared with the others whatever their days.
        let find_above_current_report = || {
            let current = gathered.inspection.as_ref()?.reading()?;
            entries
                .iter()
                .filter(|entry| entry.is_from_report())
                .filter_map(|entry| to_drop(&entry.reading, &current))
                .max_by_key(|found| found.before.odometer.to_km())
        };

        find_above_current_report()
            .or_else(|| find_between(CarReading::is_firm, CarReading::is_from_report))
            .or_else(|| find_between(CarReading::is_from_report, CarReading::is_firm))
            .or_else(|| find_between(|entry| entry.is_taken_back, |_| true))
            .or_else(|| find_between(CarReading::is_firm, |entry| entry.is_taken_back))
    }
}

fn to_drop(before: &Reading, now: &Reading) -> Option<OdometerDrop> {
    is_significantly_lower(now, before).then(|| OdometerDrop {
        before: before.clone(),
        now: now.clone(),
    })
}

#[cfg(test)]
mod tests {
    use super::ReadingOrigin::{OtherTenant, Printout, Report};
    use super::*;
    use crate::Odometer;

    fn entry(origin: ReadingOrigin, km: u32, day: &str) -> CarReading {
        let reading = Reading::new(
            Odometer::km(km),
            day.parse().ok(),
            "SHOP".into(),
            String::new(),
        );
        CarReading::new(reading, origin)
    }

    /// The higher reading of the drop, for a car whose current report reads 52,760 km on 10 February.
    fn find_high_km(others: &[CarReading]) -> Option<u32> {
        let gathered = GatheredEvidence {
            inspection: Some(Inspection {
                odometer: Some(Odometer::km(52_760)),
                date: "2026-02-10".parse().ok(),
                ..Inspection::default()
            }),
            ..GatheredEvidence::default()
        };
        let found = OdometerHistory::new(&gathered, others.to_vec()).find_drop(&gathered)?;
        Some(found.before.odometer.to_km())
    }

    #[test]
    fn higher_report_is_a_drop_whatever_its_day_and_state() {
        for day in ["2026-01-21", "2026-02-10", "2026-02-20"] {
            let report = entry(Report, 148_312, day);
            let copy = entry(Printout, 148_312, day);

            assert_eq!(find_high_km(std::slice::from_ref(&report)), Some(148_312));
            assert_eq!(find_high_km(&[copy, report.taken_back()]), Some(148_312));
        }
    }

    #[test]
    fn removed_printout_shows_a_drop_that_the_car_has_since_overtaken() {
        let removed = entry(Printout, 45_000, "2023-05-01").taken_back();
        let kept = entry(Printout, 12_000, "2024-05-01");

        assert_eq!(find_high_km(&[removed, kept]), Some(45_000));
    }

    #[test]
    fn corrections_without_gain_and_strangers_show_no_drop() {
        let dropped_digit = entry(Report, 5_276, "2026-02-10").taken_back();
        let slip = entry(Printout, 452_310, "2024-05-01");

        assert_eq!(find_high_km(&[dropped_digit]), None);
        assert_eq!(find_high_km(&[slip.clone().taken_back(), slip]), None);
        assert_eq!(
            find_high_km(&[entry(OtherTenant, 148_312, "2026-01-21")]),
            None
        );
    }
}
