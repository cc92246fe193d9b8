//! What this service's own database says today about a car, and whether its case was judged by that.

use serde::{Deserialize, Serialize};
use time::Date;

use super::blocker::ExportBlocker;
use super::compliance::ComplianceStatus;
use super::current_judgement::{CurrentJudgement, PlannedTrip};
use super::decision::ChangeAfterDecision;
use super::{Case, DeclaredFacts};

/// A document whose file is the scan of a paper that was voided or revised since.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ObsoleteScan {
    /// The code of the document.
    pub code: String,
    /// The number at the foot of the scanned pages.
    pub print_number: String,
    /// False if a revision has replaced the paper.
    pub is_void: bool,
}

/// Every input of a judgement that neither the case nor a peer holds.
#[derive(Debug, Clone, Default)]
pub struct OwnRecords {
    /// The exporter's recorded compliance status.
    pub compliance: Option<ComplianceStatus>,
    /// The bars that the company or the case admits.
    pub admitted_bars: DeclaredFacts,
    /// The trip that the contract plans today, if the licensed case was decided for another.
    pub planned_trip: Option<PlannedTrip>,
    /// The buyer's kind and purpose in today's contract, if the licensed case was decided for others.
    pub changed_buyer_facts: DeclaredFacts,
    /// The scans that hold the car for an officer.
    pub obsolete_scans: Vec<ObsoleteScan>,
    /// True if documents count only with their files.
    pub needs_files: bool,
    /// The stop orders of the car, and the settlements that were taken back.
    pub blockers: Vec<ExportBlocker>,
    /// A ban that officers had no right to lift.
    pub overridden_ban: Option<ChangeAfterDecision>,
    /// What the rules said when the car was last judged, if its decision says something else.
    pub stored_judgement: Option<CurrentJudgement>,
}

impl OwnRecords {
    /// True if the case was decided on these records, and for an application on this day.
    ///
    /// The pattern has no `..`, so a new input does not compile until it is compared.
    pub fn matches(&self, case: &Case, application_day: Option<Date>) -> bool {
        let Self {
            compliance,
            admitted_bars,
            planned_trip,
            changed_buyer_facts,
            obsolete_scans,
            needs_files,
            blockers,
            overridden_ban,
            // This is a result, not an input.
            stored_judgement: _,
        } = self;

        // A case that was read without its decision was last judged for its own day.
        let is_for_day = case.decision.as_ref().map_or_else(
            || case.application_date() == application_day,
            |decision| decision.is_for_application_date(application_day),
        );

        is_for_day
            && !case.has_unjudged_trip
            && compliance.as_ref() == case.decision_records.compliance()
            && admitted_bars == case.decision_records.admitted_bars()
            && planned_trip.is_none()
            && changed_buyer_facts.is_empty()
            && obsolete_scans == case.decision_records.obsolete_scans()
            && (!needs_files || case.needs_files())
            && blockers
                .iter()
                .all(|blocker| case.has_waived_blocker(blocker))
            && overridden_ban.is_none()
    }

    /// True if the exporter's standing or the buyer is not what the case has.
    pub fn has_other_parties(&self, case: &Case) -> bool {
        self.compliance.as_ref() != case.decision_records.compliance()
            || self.admitted_bars != *case.decision_records.admitted_bars()
            || !self.changed_buyer_facts.is_empty()
    }

    /// Gives a case the records that its decision reads. The case stores them, so that the decision
    /// can be replayed.
    pub fn copy_into(&self, case: &mut Case) {
        case.decision_records.update_from(self);
        case.declared.extend(self.changed_buyer_facts.clone());
    }
}
