//! Evidence that a correction took back.
//!
//! A case stores what its car's other cases and earlier VINs showed, so that its decision can be replayed from the case alone.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use tongguan_vocabulary::Vin;
use tongguan_vocabulary::evidence::{CarReading, OdometerDrop, ReadingOrigin};
use uuid::Uuid;

use super::case::Case;
use super::document::{Document, MAINTENANCE_PRINTOUT};

use super::evidence::CarFinding;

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
    /// The earlier VINs under which entries were settled.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub settled_under: BTreeSet<Vin>,
    /// The ids of the settled or dismissed findings whose kind of damage a later submission stated
    /// again.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub restated_findings: BTreeSet<String>,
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
    pub(super) fn printed_readings(
        &self,
        is_selected: impl Fn(&Document) -> bool,
    ) -> Vec<CarReading> {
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
                        reading: printed.to_reading(),
                        origin: ReadingOrigin::Printout,
                        is_taken_back: Some(printout.id) != newest,
                        is_settled: false,
                    })
            })
            .collect()
    }

    /// True if another exporter held the car when this case was decided. Anybody can submit any VIN, so such a case says nothing
    /// about the car, and its exporter must learn nothing from it.
    pub fn is_about_strangers_car(&self) -> bool {
        self.decision
            .as_ref()
            .is_some_and(|decision| decision.reconciliation.has_other_holder())
    }
}
