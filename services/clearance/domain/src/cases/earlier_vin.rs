//! The records under a VIN that a car had before. That VIN may really have been mistyped, so it bans nothing: it asks an officer.

use tongguan_vocabulary::evidence::{CarReading, FindingSource, OdometerHistory};
use tongguan_vocabulary::{Tenant, Vin};

use super::blocker::{BlockerKind, BlockerOrigin, ExportBlocker, find_registry_blockers};
use super::case::Case;
use super::checks;
use super::correction::{Correction, CorrectionStatus};
use super::evidence::{CarFinding, GatheredEvidence};
use super::stop_order::StopOrder;
use super::verdict::InspectionVerdict;

/// The name under which a corrected VIN stands among the corrections of a case.
const VIN_CORRECTION: &str = "vin";

/// The records of a tenant under an earlier VIN of a car.
#[derive(Debug, Clone)]
pub struct EarlierVin {
    /// The VIN that the car had before.
    pub vin: Vin,
    /// Its vehicle and its reports.
    pub gathered: GatheredEvidence,
    /// Its cases, each as if it had named the present VIN.
    pub cases: Vec<Case>,
    /// Its stop orders.
    pub stops: Vec<StopOrder>,
}

impl EarlierVin {
    /// If the VIN is that of another exporter's car, keeps only what `exporter` itself submitted while the car was its own.
    pub fn withhold_strangers_records(&mut self, exporter: &str) {
        self.cases.retain(|case| !case.is_about_strangers_car());

        let vehicle = self.gathered.vehicle.as_ref();
        if vehicle.is_some_and(|vehicle| vehicle.is_held_by_other_than(exporter)) {
            self.gathered = GatheredEvidence::default();
            self.cases.retain(|case| case.exporter.code == exporter);
            self.stops
                .retain(|stop| self.cases.iter().any(|case| case.id == stop.case));
        }
    }

    /// The readings of its vehicle and its reports.
    pub fn readings(&self) -> Vec<CarReading> {
        OdometerHistory::new(&self.gathered, []).into_readings()
    }

    /// The findings of its reports, as taken back. Those of other tenants may be about a stranger's car, and are left out.
    pub fn findings(&self) -> impl Iterator<Item = CarFinding> {
        self.gathered
            .findings
            .iter()
            .chain(&self.gathered.other_reports.retracted_findings)
            .filter(|finding| finding.source != FindingSource::OtherTenant)
            .map(|finding| CarFinding {
                source: FindingSource::TakenBack,
                ..finding.clone()
            })
    }

    /// A question for an authority for each stop and bar that would refuse the car under this VIN.
    pub fn to_blockers(&self, tenant: &Tenant) -> impl Iterator<Item = ExportBlocker> {
        self.list_stops_and_bars(tenant)
            .filter(|blocker| {
                blocker.refuses_export() || blocker.origin == BlockerOrigin::Authority
            })
            .map(|blocker| ExportBlocker {
                kind: blocker.kind,
                ..ask_authority_about_earlier_vin(&blocker.id)
            })
    }

    /// True if an authority has stopped or barred this VIN.
    pub fn is_stopped_by_authority(&self, tenant: &Tenant) -> bool {
        self.list_stops_and_bars(tenant)
            .any(|blocker| blocker.origin == BlockerOrigin::Authority)
    }

    fn list_stops_and_bars(&self, tenant: &Tenant) -> impl Iterator<Item = ExportBlocker> {
        self.stops
            .iter()
            .filter_map(|stop| stop.to_blocker(tenant, self.vin))
            .chain(find_registry_blockers(self.gathered.vehicle.as_ref()))
    }

    /// The change of the VIN as a correction, which is open if the car sheds something by it, or `has_gain` from other changed
    /// values. `None` if it sheds nothing, and was never submitted under this VIN.
    pub fn to_correction(
        &self,
        present_vin: Vin,
        present: &GatheredEvidence,
        has_gain: bool,
    ) -> Option<Correction> {
        let was_submitted = self.cases.iter().any(|case| case.round > 0);
        let status = if self.is_worse_than(present) || was_submitted && has_gain {
            CorrectionStatus::Open
        } else if was_submitted {
            CorrectionStatus::Harmless
        } else {
            return None;
        };

        Some(Correction {
            fact: VIN_CORRECTION.to_owned(),
            before: self.vin.to_string(),
            after: present_vin.to_string(),
            status,
            confirmed_by: String::new(),
            is_confirmed_by_author: false,
            author: None,
            known_files: self.cases.iter().flat_map(Case::file_hashes).collect(),
        })
    }

    /// True if this VIN has something that the present one lacks: a finding, a failed or doubted report, a question about its
    /// repair records, a stop, a bar or an encumbrance.
    fn is_worse_than(&self, present: &GatheredEvidence) -> bool {
        let earlier = &self.gathered;
        let sheds_finding = earlier
            .findings
            .iter()
            .chain(&earlier.other_reports.retracted_findings)
            .any(|finding| {
                present
                    .findings
                    .iter()
                    .all(|kept| kept.kind != finding.kind)
            });
        let sheds_report = earlier.inspection.as_ref().is_some_and(|report| {
            report.under_review || InspectionVerdict::of(report) == InspectionVerdict::Failed
        });
        let sheds_restriction = earlier
            .vehicle
            .as_ref()
            .zip(present.vehicle.as_ref())
            .is_some_and(|(earlier, present)| {
                !earlier.export_bans.is_empty()
                    || earlier
                        .encumbrances
                        .iter()
                        .any(|kind| !present.encumbrances.contains(kind))
            });
        let sheds_records = self
            .cases
            .iter()
            .filter_map(|case| case.decision.as_ref())
            .flat_map(|decision| &decision.reasons)
            .any(|reason| checks::is_about_repair_records(reason.rule_id()));

        sheds_finding
            || sheds_records
            || sheds_report
            || sheds_restriction
            || self.stops.iter().any(StopOrder::is_in_force)
    }
}

/// A blocker that says only that the car conflicts with another record. `cause` identifies that record.
pub fn ask_authority_about_earlier_vin(cause: &str) -> ExportBlocker {
    ExportBlocker::new(
        format!("earlier-vin-{cause}"),
        BlockerKind::Alarm,
        BlockerOrigin::Register,
    )
}

impl Case {
    /// Puts another VIN in the place of the case's own, also in what was typed from its documents.
    pub fn replace_vin(&mut self, vin: Vin) {
        let old_vin = std::mem::replace(&mut self.vin, vin);
        let named = self
            .documents
            .iter_mut()
            .flat_map(|document| &mut document.statements.vins);
        for named_vin in named.filter(|named_vin| **named_vin == old_vin) {
            *named_vin = vin;
        }
    }
}
