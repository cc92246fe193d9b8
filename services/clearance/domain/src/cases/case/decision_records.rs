//! What the decision of a case read from clearance's own records. The case stores it, so that the
//! decision can be replayed after those records have changed.

use super::DeclaredFacts;
use crate::cases::blocker::ExportBlocker;
use crate::cases::compliance::ComplianceStatus;
use crate::cases::own_records::{ObsoleteScan, OwnRecords};
use crate::cases::sources::Provenance;

/// The records as they were when the case was judged.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct DecisionRecords {
    pub(super) compliance: Option<ComplianceStatus>,
    pub(super) admitted_bars: DeclaredFacts,
    pub(super) obsolete_scans: Vec<ObsoleteScan>,
    pub(super) provenance: Option<Provenance>,
    pub(super) blockers: Vec<ExportBlocker>,
}

impl DecisionRecords {
    /// The exporter's recorded compliance status.
    pub fn compliance(&self) -> Option<&ComplianceStatus> {
        self.compliance.as_ref()
    }

    /// The bars that the company or the case admitted.
    pub fn admitted_bars(&self) -> &DeclaredFacts {
        &self.admitted_bars
    }

    /// The case's scans of void or replaced papers.
    pub fn obsolete_scans(&self) -> &[ObsoleteScan] {
        &self.obsolete_scans
    }

    /// Stored files and the author of the compliance status; `None` if an older version judged the
    /// case.
    pub fn provenance(&self) -> Option<&Provenance> {
        self.provenance.as_ref()
    }

    /// Stop orders, bans and alarms that stood against the car when the engine decided.
    pub fn blockers(&self) -> &[ExportBlocker] {
        &self.blockers
    }

    /// True if both have the same compliance status, admitted bars and obsolete scans.
    pub fn has_same_exporter_records(&self, other: &Self) -> bool {
        self.compliance == other.compliance
            && self.admitted_bars == other.admitted_bars
            && self.obsolete_scans == other.obsolete_scans
    }

    /// Takes what the records say today about the exporter and its papers.
    pub(in crate::cases) fn update_from(&mut self, records: &OwnRecords) {
        self.compliance.clone_from(&records.compliance);
        self.admitted_bars.clone_from(&records.admitted_bars);
        self.obsolete_scans.clone_from(&records.obsolete_scans);
        if records.needs_files || self.provenance.is_some() {
            self.provenance.get_or_insert_default().needs_files = records.needs_files;
        }
    }

    /// Records the compliance status that a judgement read.
    pub fn record_compliance(&mut self, status: Option<ComplianceStatus>) {
        self.compliance = status;
    }

    /// Records which files were stored when the evidence was gathered.
    pub fn record_provenance(&mut self, provenance: Provenance) {
        self.provenance = Some(provenance);
    }

    /// Records what stands against the car at its submission.
    pub fn record_blockers(&mut self, blockers: Vec<ExportBlocker>) {
        self.blockers = blockers;
    }

    /// Adds a blocker to those of the submission.
    pub fn add_blocker(&mut self, blocker: ExportBlocker) {
        self.blockers.push(blocker);
    }

    /// Reduces them to what the car's other cases may read. Each submission derives the rest anew.
    pub(in crate::cases) fn into_history(self) -> Self {
        Self {
            blockers: self.blockers,
            ..Self::default()
        }
    }
}
