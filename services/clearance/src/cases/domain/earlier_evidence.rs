//! Evidence that a correction took back, and the odometer history that includes it.
//!
//! A case stores what its car's other cases and earlier VINs showed, so that its decision can be replayed from the case alone.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use tongguan_vocabulary::evidence::{CarReading, OdometerDrop, OdometerHistory, ReadingOrigin};
use uuid::Uuid;

use super::case::Case;
use super::document::{Document, MAINTENANCE_PRINTOUT};
use super::earlier_vin::EarlierVin;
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
}

impl EarlierEvidence {
    /// True for nearly every car.
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    /// Collects the past of a submitted case from the other cases of its VIN, and from its earlier VINs.
    pub fn collect(
        case: &Case,
        gathered: &GatheredEvidence,
        other_cases: &[&Case],
        earlier_vins: &[EarlierVin],
    ) -> Self {
        let earlier_cases = || {
            other_cases
                .iter()
                .copied()
                .chain(earlier_vins.iter().flat_map(|earlier| &earlier.cases))
        };

        // Anybody can open a draft for any VIN, so another exporter's papers count only if it submitted them as the holder.
        let holders_cases = || {
            earlier_cases().filter(|other| {
                other.exporter.code == case.exporter.code || other.decision.is_some()
            })
        };

        let readings = earlier_cases()
            .flat_map(Case::submitted_readings)
            .chain(holders_cases().flat_map(|other| other.paper_readings_for(case)))
            .chain(earlier_vins.iter().flat_map(EarlierVin::readings))
            .map(CarReading::taken_back);
        let odometer_drop = earlier_cases()
            .chain([case])
            .find_map(|case| case.earlier_evidence.odometer_drop.clone())
            .or_else(|| gathered.odometer_drop().map(Box::new));

        Self {
            readings: OdometerHistory::new(&GatheredEvidence::default(), readings).into_readings(),
            odometer_drop,
            findings: earlier_vins.iter().flat_map(EarlierVin::findings).collect(),
            paper_findings: holders_cases()
                .flat_map(|other| other.paper_findings_for(case))
                .collect(),
        }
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

    /// The readings of every printout that was submitted. One that was removed before any submission costs nothing.
    fn submitted_readings(&self) -> Vec<CarReading> {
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
