//! Evidence that a correction took back, and the odometer history that includes it.
//!
//! A case stores what its car's other cases and earlier VINs showed, so that its decision can be replayed from the case alone.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use tongguan_vocabulary::evidence::{CarReading, OdometerDrop, OdometerHistory, ReadingOrigin};
use uuid::Uuid;

use super::case::Case;
use super::document::{Document, MAINTENANCE_PRINTOUT};

use super::evidence::{CarFinding, GatheredEvidence, Reading};

/// The evidence that the past of a car adds to its current records.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct EarlierEvidence {
    /// The readings of printouts and reports on paper in other cases, and those under earlier VINs.
    pub readings: Vec<CarReading>,
    /// The first two readings that contradicted each other in a submission. No reading that is added later settles them.
    pub odometer_drop: Option<Box<OdometerDrop>>,
    /// The findings under earlier VINs.
    pub findings: Vec<CarFinding>,
    /// The findings of reports on paper in other cases.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub paper_findings: Vec<CarFinding>,
    /// The mileages with which the car was submitted in this tenant, if they are low or come from the registry.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub submitted_mileages: Vec<CarReading>,
    /// The ids of the history's entries that no longer count.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub settled: BTreeSet<String>,
    /// True if an officer has ended the alarm that a stranger claims the car.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_claim_settled: bool,
}

impl EarlierEvidence {
    /// True for nearly every car.
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }
}

impl Case {
    /// The ids of the documents that were part of any submission.
    pub fn submitted_documents(&self) -> BTreeSet<Uuid> {
        self.all_decided_submissions()
            .into_iter()
            .flat_map(|submission| submission.documents)
            .collect()
    }

    /// SHA-256 of the files that were part of any submission.
    pub(super) fn submitted_file_hashes(&self) -> BTreeSet<String> {
        let submitted = self.submitted_documents();
        self.documents
            .iter()
            .filter(|document| submitted.contains(&document.id))
            .map(|document| document.sha256.clone())
            .collect()
    }

    /// The readings of every printout that was submitted. One that was removed before any submission costs nothing.
    pub(super) fn submitted_readings(&self) -> Vec<CarReading> {
        // Nearly no case has a printout, which saves the copies of its submissions.
        if self
            .documents
            .iter()
            .all(|document| document.code != MAINTENANCE_PRINTOUT)
        {
            return Vec::new();
        }

        let submitted = self.submitted_documents();
        self.printed_readings(|printout| submitted.contains(&printout.id))
    }

    /// The readings of the selected printouts. All but the newest printout count as taken back.
    fn printed_readings(&self, is_selected: impl Fn(&Document) -> bool) -> Vec<CarReading> {
        let newest = self.maintenance_printout().map(|printout| printout.id);
        self.documents
            .iter()
            .filter(|document| document.code == MAINTENANCE_PRINTOUT && is_selected(document))
            .flat_map(|printout| {
                printout
                    .statements
                    .odometer_readings
                    .iter()
                    .map(move |printed| CarReading {
                        reading: Reading::new(
                            printed.odometer,
                            Some(printed.date.into()),
                            "MAINTENANCE".to_owned(),
                            String::new(),
                        ),
                        origin: ReadingOrigin::Printout,
                        is_taken_back: Some(printout.id) != newest,
                    })
            })
            .collect()
    }

    fn odometer_history(&self, gathered: &GatheredEvidence) -> OdometerHistory {
        let further = self
            .printed_readings(Document::is_current)
            .into_iter()
            .chain(self.submitted_readings())
            .chain(self.paper_readings_for(self))
            .chain(self.earlier_evidence.readings.iter().cloned());
        OdometerHistory::new(gathered, further)
    }

    /// Two readings that show that the odometer went back, among all that the car ever had.
    pub fn find_odometer_drop(&self, gathered: &GatheredEvidence) -> Option<OdometerDrop> {
        let submitted_before = self
            .earlier_evidence
            .odometer_drop
            .as_deref()
            .filter(|_| !gathered.was_meter_replaced());
        let in_history = self.odometer_history(gathered).find_drop(gathered);

        // The graver drop counts, so that an officer's answer to a small one does not cover it.
        in_history
            .into_iter()
            .chain(gathered.odometer_drop())
            .max_by_key(|found| found.before.odometer.to_km())
            .or_else(|| submitted_before.cloned())
    }

    /// The odometer history for officers and buyers, oldest first. The lower reading of a drop is marked as disputed.
    pub fn disclose_odometer_history(&self, gathered: &GatheredEvidence) -> Vec<CarReading> {
        let mut readings = self.odometer_history(gathered).into_readings();
        let Some(OdometerDrop { before, now }) = self.find_odometer_drop(gathered) else {
            return readings;
        };

        // Repair records are read only for a submission, and the registry forgets a disputed reading once it is corrected.
        for reading in [&before, &now] {
            if !readings.iter().any(|entry| entry.repeats(reading)) {
                readings.push(match reading.source.as_str() {
                    "SHOP" | "HEADQUARTERS" => {
                        CarReading::new(reading.clone(), ReadingOrigin::RepairRecords)
                    }
                    _ => CarReading::new(reading.clone(), ReadingOrigin::Registry).taken_back(),
                });
            }
        }
        for entry in &mut readings {
            entry.reading.disputed |= entry.repeats(&now);
        }
        readings.sort_by_key(|entry| entry.reading.date);
        readings
    }

    /// True if another exporter held the car when this case was decided. Anybody can submit any VIN, so such a case says nothing
    /// about the car, and its exporter must learn nothing from it.
    pub fn is_about_strangers_car(&self) -> bool {
        self.decision
            .as_ref()
            .is_some_and(|decision| decision.reconciliation.has_other_holder())
    }
}
