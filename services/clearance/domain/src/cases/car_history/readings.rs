//! The odometer readings of a car, and the one filter for those that officers have settled.

use std::borrow::Cow;
use std::collections::BTreeSet;

use tongguan_facts::Fact;
use tongguan_vocabulary::evidence::{
    CarReading, OdometerDrop, OdometerHistory, Reading, ReadingOrigin,
};

use super::{CarHistory, identify_entry};
use crate::cases::evidence::{GatheredEvidence, InspectionEvidence};
use crate::cases::{Case, Document};

const READING: &str = "reading";

/// The id of a reading's entry. All copies of a reading share it.
pub(super) fn identify_reading(reading: &Reading) -> String {
    let day = reading.date.map_or_default(|day| day.to_string());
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
        if let Some(report) = &mut rest.inspection
            && report
                .reading()
                .is_some_and(|reading| self.covers(&reading))
        {
            report.odometer = None;
        }
        if let Some(records) = &mut rest.maintenance {
            records.went_back.take_if(|drop| self.covers_drop(drop));
        }
        let of_reports = &mut rest.other_reports.readings;
        of_reports.retain(|entry| !self.covers(&entry.reading));
        Cow::Owned(rest)
    }
}

/// The two readings of a drop, as entries of a history. Repair records are not part of the
/// history, and the registry forgets a disputed reading once it is corrected.
pub(super) fn list_readings_of_drop(drop: &OdometerDrop) -> [CarReading; 2] {
    [&drop.before, &drop.now].map(|reading| match reading.source.as_str() {
        "SHOP" | "HEADQUARTERS" => CarReading::new(reading.clone(), ReadingOrigin::RepairRecords),
        _ => CarReading::new(reading.clone(), ReadingOrigin::Registry).taken_back(),
    })
}

/// The drop as the repair records have it, if a shop stated its higher reading too. The stored
/// drop then shows that this reading is not the company's alone.
pub(super) fn prefer_copy_of_repair_records<'a>(
    drop: &'a OdometerDrop,
    gathered: &'a GatheredEvidence,
) -> &'a OdometerDrop {
    let records = gathered.maintenance.as_ref();
    let has_same_reading = |other: &&OdometerDrop| {
        let [before, _] = list_readings_of_drop(other);
        before.origin == ReadingOrigin::RepairRecords && before.repeats(&drop.before)
    };
    records
        .and_then(|records| records.went_back.as_deref())
        .filter(has_same_reading)
        .unwrap_or(drop)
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

    /// True if the look-up of the decision found repair records. Otherwise a shop's reading in this
    /// case is a printout's, because a look-up returns those as a shop's too.
    fn has_repair_records(&self) -> bool {
        let facts = self.decision.as_ref().map(|decision| &decision.facts);
        let outcome = facts.and_then(|facts| facts.get(Fact::LookupOutcome.name())?.as_str());
        outcome.is_some_and(has_found_records)
    }

    fn find_drop_in_repair_records(&self) -> Option<&OdometerDrop> {
        let drop = self.earlier_evidence.odometer_drop.as_deref();
        drop.filter(|_| self.has_repair_records())
    }
}

fn has_found_records(lookup_outcome: &str) -> bool {
    matches!(lookup_outcome, "found" | "found_partial")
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
    /// True for a stored reading that names the repair records, although no look-up has found any.
    pub(super) fn is_copy_of_printout(&self, present: &Case, entry: &CarReading) -> bool {
        entry.origin == ReadingOrigin::RepairRecords
            && !self
                .holders_cases()
                .chain([present])
                .any(Case::has_repair_records)
    }

    /// The ids of the readings that a company may not settle: every copy of such a reading must be
    /// its own entry, and a paper that states it must be removed or replaced.
    pub(super) fn list_readings_of_others(
        &self,
        present: &Case,
        gathered: &GatheredEvidence,
    ) -> BTreeSet<String> {
        let looked_up = gathered
            .maintenance
            .iter()
            .filter(|records| has_found_records(&records.outcome))
            .filter_map(|records| records.went_back.as_deref());
        let of_repair_records = self
            .holders_cases()
            .chain([present])
            .filter_map(Case::find_drop_in_repair_records)
            .chain(looked_up)
            .flat_map(list_readings_of_drop)
            .filter(|entry| entry.origin == ReadingOrigin::RepairRecords);
        let under_earlier_vins = self
            .earlier_vins
            .iter()
            .flat_map(|earlier| earlier.gathered.list_readings());

        let of_earlier_cases = present
            .earlier_evidence
            .readings
            .iter()
            .filter(|entry| !self.is_copy_of_printout(present, entry));

        gathered
            .list_readings()
            .chain(present.printed_readings(Document::is_current))
            .chain(present.paper_readings_for(present))
            .chain(of_earlier_cases.cloned())
            .chain(under_earlier_vins)
            .chain(of_repair_records)
            .filter(|entry| !is_companys_own(entry))
            .map(|entry| identify_reading(&entry.reading))
            .collect()
    }

    /// The ids of the settled entries. A company's settlement of a reading ends when another party
    /// states that reading too.
    pub(super) fn list_valid_settlements(
        &self,
        present: &Case,
        gathered: &GatheredEvidence,
    ) -> BTreeSet<String> {
        let settlements = &self.records.settlements;
        if settlements.is_empty() {
            return BTreeSet::new();
        }

        let of_others = self.list_readings_of_others(present, gathered);
        settlements
            .iter()
            .filter(|settlement| settlement.by_authority || !of_others.contains(&settlement.entry))
            .map(|settlement| settlement.entry.clone())
            .collect()
    }

    /// The readings that no longer count today.
    pub fn find_settled_readings(
        &self,
        present: &Case,
        gathered: &GatheredEvidence,
    ) -> SettledReadings {
        let settled = self.list_valid_settlements(present, gathered);
        let mut readings = SettledReadings::new(&settled, present, gathered);

        // The stated mileage of a car that has left can no longer be corrected at its source.
        if present.way_out.exit().is_some() {
            let stated = present.list_stated_readings(gathered);
            let ids = stated.iter().map(identify_reading);
            readings
                .0
                .extend(ids.filter(|id| self.is_settled_by_authority(id)));
        }
        readings
    }

    /// The readings that an authority has settled. Only these are left out of repair records.
    pub fn find_readings_settled_by_authority(
        &self,
        present: &Case,
        gathered: &GatheredEvidence,
    ) -> SettledReadings {
        let mut settled = self.find_settled_readings(present, gathered);
        settled.0.retain(|id| self.is_settled_by_authority(id));
        settled
    }

    /// The odometer history for officers and buyers, oldest first. A reading that an authority
    /// has settled is left out, unless the papers print it. Other settled ones stay, marked as such.
    pub fn disclose_odometer_history(
        &self,
        present: &Case,
        gathered: &GatheredEvidence,
    ) -> Vec<CarReading> {
        let settled = self.find_settled_readings(present, gathered);
        let mut readings = present.list_all_readings(gathered, &settled);

        let stated = present.list_stated_readings(gathered);
        readings.retain_mut(|entry| {
            if !settled.covers(&entry.reading) {
                return true;
            }
            entry.is_taken_back = true;
            entry.is_settled = true;
            entry.reading.disputed = false;
            stated.iter().any(|reading| entry.repeats(reading))
                || !self.is_settled_by_authority(&identify_reading(&entry.reading))
        });
        readings
    }
}
