//! The odometer readings of a car, and the one filter for those that officers have settled.

use std::borrow::Cow;
use std::collections::BTreeSet;

use tongguan_facts::Fact;
use tongguan_vocabulary::evidence::{
    CarReading, OdometerDrop, OdometerHistory, Reading, ReadingOrigin,
};

use super::{CarHistory, Settlement, identify_entry};
use crate::cases::domain::evidence::{GatheredEvidence, InspectionEvidence};
use crate::cases::domain::{Case, Document};

const READING: &str = "reading";

/// The id of a reading's entry. All copies of a reading share it.
pub(super) fn identify_reading(reading: &Reading) -> String {
    let day = reading.date.map(|day| day.to_string()).unwrap_or_default();
    identify_entry(READING, &[&day, &reading.odometer.to_km().to_string()])
}

/// The readings that no longer count against a car.
#[derive(Debug, Clone, Default)]
pub struct SettledReadings(BTreeSet<String>);

impl SettledReadings {
    /// Selects the readings among the ids of settled entries. The mileage that the case states
    /// now always counts, because its papers print it.
    pub fn new(settled: &BTreeSet<String>, case: &Case, gathered: &GatheredEvidence) -> Self {
        let mut ids = settled.clone();
        ids.retain(|id| id.starts_with(READING));
        if !ids.is_empty() {
            for stated in case.list_stated_readings(gathered) {
                ids.remove(&identify_reading(&stated));
            }
        }
        Self(ids)
    }

    /// Like [`Self::new`], for the settlements as they stand today.
    pub fn of_today(settlements: &[Settlement], case: &Case, gathered: &GatheredEvidence) -> Self {
        let settled = case.list_valid_settlements(settlements, gathered);
        Self::new(&settled, case, gathered)
    }

    /// True if the reading is settled.
    pub fn covers(&self, reading: &Reading) -> bool {
        !self.0.is_empty() && self.0.contains(&identify_reading(reading))
    }

    pub(super) fn covers_drop(&self, drop: &OdometerDrop) -> bool {
        self.covers(&drop.before) || self.covers(&drop.now)
    }

    /// The evidence without the settled readings.
    pub fn remove_from<'a>(&self, gathered: &'a GatheredEvidence) -> Cow<'a, GatheredEvidence> {
        if self.0.is_empty() {
            return Cow::Borrowed(gathered);
        }

        let mut rest = gathered.clone();
        if let Some(vehicle) = &mut rest.vehicle {
            vehicle.readings.retain(|reading| !self.covers(reading));
        }
        if let Some(records) = &mut rest.maintenance {
            records.went_back.take_if(|drop| self.covers_drop(drop));
        }
        let of_reports = &mut rest.other_reports.readings;
        of_reports.retain(|entry| !self.covers(&entry.reading));
        Cow::Owned(rest)
    }
}

/// The two readings of a drop, as entries of a history. Repair records are read only for a
/// submission, and the registry forgets a disputed reading once it is corrected.
pub(super) fn list_readings_of_drop(drop: &OdometerDrop) -> [CarReading; 2] {
    [&drop.before, &drop.now].map(|reading| match reading.source.as_str() {
        "SHOP" | "HEADQUARTERS" => CarReading::new(reading.clone(), ReadingOrigin::RepairRecords),
        _ => CarReading::new(reading.clone(), ReadingOrigin::Registry).taken_back(),
    })
}

fn add_missing_readings(history: &mut Vec<CarReading>, drop: &OdometerDrop) {
    for of_drop in list_readings_of_drop(drop) {
        if !history.iter().any(|entry| entry.repeats(&of_drop.reading)) {
            history.push(of_drop);
        }
    }
}

impl Case {
    /// The readings of the current reports, or else the registry's newest.
    pub(super) fn list_stated_readings(&self, gathered: &GatheredEvidence) -> Vec<Reading> {
        let on_paper = self.paper_report().and_then(Document::to_inspection);
        let mut stated: Vec<Reading> = gathered
            .inspection
            .iter()
            .chain(&on_paper)
            .filter_map(InspectionEvidence::reading)
            .collect();

        if stated.is_empty() {
            let mut registered = gathered.vehicle.iter().flat_map(|car| &car.readings);
            stated.extend(registered.rfind(|reading| !reading.disputed).cloned());
        }
        stated
    }

    /// The readings of printouts and reports on paper, and those that the car's past adds.
    fn list_own_readings(&self) -> impl Iterator<Item = CarReading> {
        self.printed_readings(Document::is_current)
            .into_iter()
            .chain(self.submitted_readings())
            .chain(self.paper_readings_for(self))
            .chain(self.earlier_evidence.readings.iter().cloned())
    }

    pub(super) fn build_odometer_history(
        &self,
        gathered: &GatheredEvidence,
        settled: &SettledReadings,
    ) -> OdometerHistory {
        let own = self
            .list_own_readings()
            .filter(|entry| !settled.covers(&entry.reading));
        OdometerHistory::new(&settled.remove_from(gathered), own)
    }

    /// Two readings that show that the odometer went back, among all that the car ever had.
    pub fn find_odometer_drop(
        &self,
        gathered: &GatheredEvidence,
        settled: &SettledReadings,
    ) -> Option<OdometerDrop> {
        let submitted_before = self
            .earlier_evidence
            .odometer_drop
            .as_deref()
            .filter(|drop| !gathered.was_meter_replaced() && !settled.covers_drop(drop));
        let history = self.build_odometer_history(gathered, settled);

        // The graver drop counts, so that an officer's answer to a small one does not cover it.
        history
            .find_drop(gathered)
            .into_iter()
            .chain(settled.remove_from(gathered).odometer_drop())
            .max_by_key(|found| found.before.odometer.to_km())
            .or_else(|| submitted_before.cloned())
    }

    /// Every reading, settled ones too, oldest first. The lower one of a drop is disputed.
    pub(super) fn list_all_readings(
        &self,
        gathered: &GatheredEvidence,
        settled: &SettledReadings,
    ) -> Vec<CarReading> {
        let mut readings = OdometerHistory::new(gathered, self.list_own_readings()).into_readings();
        let count = readings.len();

        let submitted_before = self.earlier_evidence.odometer_drop.as_deref();
        if let Some(drop) = submitted_before.filter(|drop| settled.covers_drop(drop)) {
            add_missing_readings(&mut readings, drop);
        }
        let open_drop = self.find_odometer_drop(gathered, settled);
        if let Some(drop) = &open_drop {
            add_missing_readings(&mut readings, drop);
            for entry in &mut readings {
                entry.reading.disputed |= entry.repeats(&drop.now);
            }
        }

        if open_drop.is_some() || readings.len() > count {
            readings.sort_by_key(|entry| entry.reading.date);
        }
        readings
    }

    /// The ids of the readings that a company may not settle: every copy of such a reading must be
    /// its own entry, and a paper that states it must be removed or replaced.
    pub(super) fn list_readings_of_others(&self, gathered: &GatheredEvidence) -> BTreeSet<String> {
        let mut readings: Vec<CarReading> = gathered
            .list_readings()
            .chain(self.printed_readings(Document::is_current))
            .chain(self.paper_readings_for(self))
            .chain(self.earlier_evidence.readings.iter().cloned())
            .collect();

        // A look-up returns a printout's reading as a shop's, so only real records count as one.
        if let Some(drop) = &self.earlier_evidence.odometer_drop
            && self.has_found_repair_records()
        {
            let of_drop = list_readings_of_drop(drop).into_iter();
            readings.extend(of_drop.filter(|entry| entry.origin == ReadingOrigin::RepairRecords));
        }

        readings
            .iter()
            .filter(|entry| !is_companys_own(entry))
            .map(|entry| identify_reading(&entry.reading))
            .collect()
    }

    fn has_found_repair_records(&self) -> bool {
        let outcome = self
            .decision
            .as_ref()
            .and_then(|decision| decision.facts.get(Fact::LookupOutcome.name())?.as_str());
        matches!(outcome, Some("found" | "found_partial"))
    }

    /// The ids of the settled entries. A company's settlement of a reading ends when another party
    /// states that reading too.
    pub(super) fn list_valid_settlements(
        &self,
        settlements: &[Settlement],
        gathered: &GatheredEvidence,
    ) -> BTreeSet<String> {
        if settlements.is_empty() {
            return BTreeSet::new();
        }

        let of_others = self.list_readings_of_others(gathered);
        settlements
            .iter()
            .filter(|settlement| settlement.by_authority || !of_others.contains(&settlement.entry))
            .map(|settlement| settlement.entry.clone())
            .collect()
    }
}

/// True for a reading that the company entered, and that no attached paper states.
pub(super) fn is_companys_own(entry: &CarReading) -> bool {
    match entry.origin {
        ReadingOrigin::Registry => entry.reading.is_exporters_word(),
        ReadingOrigin::PaperReport | ReadingOrigin::Printout => entry.is_taken_back,
        _ => false,
    }
}

impl CarHistory {
    pub(super) fn find_settled_readings(
        &self,
        present: &Case,
        gathered: &GatheredEvidence,
    ) -> SettledReadings {
        SettledReadings::of_today(&self.records.settlements, present, gathered)
    }

    /// The odometer history for officers and buyers, oldest first. A reading that an authority
    /// has settled is left out. One that the company has settled stays, as taken back.
    pub fn disclose_odometer_history(
        &self,
        present: &Case,
        gathered: &GatheredEvidence,
    ) -> Vec<CarReading> {
        let settled = self.find_settled_readings(present, gathered);
        let mut readings = present.list_all_readings(gathered, &settled);

        readings.retain_mut(|entry| {
            if !settled.covers(&entry.reading) {
                return true;
            }
            entry.is_taken_back = true;
            !self.is_settled_by_authority(&identify_reading(&entry.reading))
        });
        readings
    }
}
