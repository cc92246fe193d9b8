//! The blockers that follow from the history of a car. Their ids never change, because officers' waivers name them.

use tongguan_vocabulary::evidence::{
    CarFinding, FindingSource, is_significantly_lower, summarise_findings,
};

use super::mileage::is_impossible_rise;
use super::{CarHistory, CustomsDifference, identify_entry};
use crate::cases::Case;
use crate::cases::blocker::{BlockerKind, BlockerOrigin, ExportBlocker, classify_registry_alarm};
use crate::cases::evidence::{GatheredEvidence, InspectionEvidence};
use crate::cases::findings::to_blockers;
use crate::cases::stop_order::find_stop_order_and_registry_blockers;

/// The registry's alarm that a stranger entered the car's identifiers. Anybody can do that, so it asks an officer only at a
/// submission, and ends no permission.
pub const STRANGERS_CLAIM: &str = "CLAIMED_BY_OTHER_PARTY";

const DIFFERENCE: &str = "difference";

impl CustomsDifference {
    /// The id of its entry, and of its blocker.
    pub fn id(&self) -> String {
        let mut fields: Vec<_> = self.fields.iter().cloned().collect();
        // A settlement does not cover what customs sees afterwards.
        if self.ended_before > 0 {
            fields.push(self.ended_before.to_string());
        }
        identify_entry(DIFFERENCE, &[&self.case.to_string(), &fields.join(" ")])
    }
}

impl ExportBlocker {
    /// True if an authority saw a car that differs from an earlier certificate.
    pub fn is_customs_difference(&self) -> bool {
        self.id.starts_with(DIFFERENCE)
    }
}

impl CarHistory {
    /// The stops and bars of the car, and the questions that its other cases and earlier VINs raise.
    pub fn find_blockers(&self, present: &Case, gathered: &GatheredEvidence) -> Vec<ExportBlocker> {
        let mut blockers = find_stop_order_and_registry_blockers(
            &self.records.stops,
            &self.tenant,
            present,
            gathered.vehicle.as_ref(),
        );
        blockers.extend(self.questions.iter().cloned());
        for other in self.cases_elsewhere() {
            blockers.extend(other.to_award_blocker());
            blockers.extend(self.ask_about_findings_elsewhere(other));
            blockers.extend(self.ask_about_readings_elsewhere(other, present, gathered));
        }

        // Another tenant's case may know of a difference under an earlier VIN, which only that tenant can follow.
        let inherited = self
            .all_cases(present)
            .flat_map(|known| known.case.decision_records.blockers())
            .filter(|blocker| blocker.is_customs_difference())
            .map(|blocker| blocker.id.clone());
        let mut alarms: Vec<String> = self
            .records
            .differences
            .iter()
            .map(CustomsDifference::id)
            .chain(inherited)
            .filter(|id| !self.is_settled(id))
            .collect();
        alarms.sort();
        alarms.dedup();
        if self.records.has_more_cases {
            alarms.push(format!("more-cases-than-{}", present.id));
        }

        blockers.extend(
            alarms
                .into_iter()
                .map(|id| ExportBlocker::new(id, BlockerKind::Alarm, BlockerOrigin::Register)),
        );
        blockers
    }

    fn ask_about_findings_elsewhere(&self, other: &Case) -> Vec<ExportBlocker> {
        let mut on_paper = other.paper_findings(&other.earlier_evidence);
        on_paper.retain(|finding| !self.is_settled(&finding.id));

        let findings: Vec<CarFinding> = summarise_findings(on_paper)
            .into_iter()
            .map(|finding| CarFinding {
                id: format!("{}-{}", other.id, finding.kind.as_str()),
                source: FindingSource::OtherTenant,
                ..finding
            })
            .collect();
        to_blockers(&findings).collect()
    }

    fn ask_about_readings_elsewhere(
        &self,
        other: &Case,
        present: &Case,
        gathered: &GatheredEvidence,
    ) -> Vec<ExportBlocker> {
        let mut causes = Vec::new();
        let settled = self.find_settled_readings(present, gathered);
        let submitted_drop = other.earlier_evidence.odometer_drop.as_deref();
        if submitted_drop.is_some_and(|drop| !settled.covers_drop(drop))
            && present.find_odometer_drop(gathered, &settled).is_none()
        {
            causes.push("odometer-in");
        }

        if let Some(now) = gathered
            .inspection
            .as_ref()
            .and_then(InspectionEvidence::reading)
        {
            if other
                .paper_readings_for(other)
                .iter()
                .filter(|entry| !settled.covers(&entry.reading))
                .any(|entry| is_significantly_lower(&now, &entry.reading))
            {
                causes.push("odometer-on-paper");
            }
            if self
                .list_low_readings(other, present)
                .iter()
                .any(|entry| is_impossible_rise(&entry.reading, &now))
            {
                causes.push("odometer-rise");
            }
        }

        causes
            .into_iter()
            .map(|cause| {
                ExportBlocker::new(
                    format!("{cause}-{}", other.id),
                    BlockerKind::Alarm,
                    BlockerOrigin::OtherTenant,
                )
            })
            .collect()
    }

    /// The id under which a hold is settled. The officer has checked this exporter's car with these numbers, so neither a clone
    /// nor another engine gains by it.
    pub(super) fn identify_hold(&self, present: &Case, cause: &str) -> String {
        let (engine, battery) = present.vehicle.as_ref().map_or(("", ""), |vehicle| {
            (&vehicle.engine_number, &vehicle.battery_id)
        });
        // An alarm about a shared number does not name the other car, and a later alarm may concern a stolen car.
        let only_case = classify_registry_alarm(cause).map_or_default(|_| present.id.to_string());
        identify_entry(
            "hold",
            &[
                cause,
                &only_case,
                self.tenant.as_str(),
                &present.exporter.code,
                present.vin.as_str(),
                engine,
                battery,
            ],
        )
    }
}
