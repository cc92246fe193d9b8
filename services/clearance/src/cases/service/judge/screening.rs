//! Looks beyond a case before it is decided: at the stop orders and export bans of its car, its earlier submissions and VINs, and
//! reused files.

use std::collections::{BTreeMap, BTreeSet};

use tongguan_rpc::PeerError;
use tongguan_vocabulary::evidence::ReadingOrigin;
use tongguan_vocabulary::{Tenant, Vin};

use super::Judge;
use super::evidence_set::EvidenceSet;
use crate::cases::domain::blocker::{BlockerKind, BlockerOrigin, ExportBlocker};
use crate::cases::domain::correction::{
    self, ChangedValues, Correction, CorrectionStatus, CurrentSubmission, EarlierSubmission, Gain,
    SubmissionChanges,
};
use crate::cases::domain::decision::{self, DecisionInput};
use crate::cases::domain::earlier_evidence::EarlierEvidence;
use crate::cases::domain::evidence::{FactMap, GatheredEvidence, RulesEvaluation};
use crate::cases::domain::reconcile::Reconciliation;
use crate::cases::domain::stop_order::{self, StopOrder};
use crate::cases::domain::{Case, findings, paper_report, sandbox};
use crate::cases::store::car_history::{FileOwner, vehicle_specific_files};
use crate::cases::store::exports::DisputedExport;
use crate::error::Error;

/// Extra evaluations for one submission. Further changes count as favourable without one.
const MAX_EVALUATIONS: usize = 16;

/// Stop orders, file owners and other cases of the cars of a group of cases.
pub(crate) struct CarHistories {
    stops: Vec<StopOrder>,
    /// By the SHA-256 of the file.
    file_owners: BTreeMap<String, FileOwner>,
    other_cases: BTreeMap<Tenant, Vec<Case>>,
    disputed_exports: Vec<DisputedExport>,
}

/// Blockers and corrections that count against a case, apart from the rules.
#[derive(Default)]
pub(crate) struct ScreeningFindings {
    pub(crate) blockers: Vec<ExportBlocker>,
    pub(crate) corrections: Vec<Correction>,
    pub(crate) earlier_evidence: EarlierEvidence,
}

impl Judge {
    /// Reads what is known about these cars outside their cases: stop orders, the cars for which their files were used, and their
    /// other cases. The magic VINs of a sandbox have no history.
    pub(crate) async fn read_car_histories(
        &self,
        tenant: &Tenant,
        cases: &[&Case],
    ) -> Result<CarHistories, Error> {
        let real_cars: Vec<&Case> = cases
            .iter()
            .copied()
            .filter(|case| sandbox::forced_state(tenant, case.vin).is_none())
            .collect();

        let vins: Vec<Vin> = real_cars.iter().map(|case| case.vin).collect();
        let other_cases = self
            .store
            .find_other_cases_of_vehicles(tenant, &vins, &real_cars)
            .await?;
        let vins_in_other_tenants: Vec<Vin> = other_cases
            .iter()
            .filter(|(owner, _)| *owner != tenant)
            .flat_map(|(_, cases)| cases.iter().map(|case| case.vin))
            .collect();

        Ok(CarHistories {
            stops: self.read_stop_orders(&vins).await?,
            file_owners: self.store.find_file_owners(tenant, &real_cars).await?,
            other_cases,
            disputed_exports: self
                .store
                .find_disputed_exports(tenant, &vins_in_other_tenants)
                .await?,
        })
    }

    /// The stop orders of the cars of these cases, those of earlier releases included.
    pub(crate) async fn current_stop_orders(
        &self,
        tenant: &Tenant,
        cases: &[&Case],
    ) -> Result<Vec<StopOrder>, Error> {
        let vins: Vec<Vin> = cases
            .iter()
            .map(|case| case.vin)
            .filter(|vin| sandbox::forced_state(tenant, *vin).is_none())
            .collect();
        self.read_stop_orders(&vins).await
    }

    pub(super) async fn read_stop_orders(&self, vins: &[Vin]) -> Result<Vec<StopOrder>, Error> {
        self.store
            .backfill_legacy_stop_orders(vins, &self.callers.authorities())
            .await?;
        Ok(self.store.list_stop_orders(vins).await?)
    }

    /// Finds the blockers on a case whose evidence is complete, and compares it with every earlier submission of its car.
    pub(crate) async fn screen_case(
        &self,
        tenant: &Tenant,
        case: &Case,
        evidence: &EvidenceSet,
        histories: &CarHistories,
    ) -> Result<ScreeningFindings, Error> {
        let mut findings = ScreeningFindings {
            blockers: find_blockers(tenant, case, &evidence.gathered, histories),
            corrections: case.corrections.clone(),
            earlier_evidence: EarlierEvidence::default(),
        };
        // Unconfirmed corrections are dropped here. The comparison below finds them again, unless the exporter has undone them.
        findings
            .corrections
            .retain(|correction| correction.status != CorrectionStatus::Open);

        let mut cases = vec![(tenant, case)];
        for (owner, other_cases) in &histories.other_cases {
            let of_this_car = other_cases.iter().filter(|other| other.vin == case.vin);
            cases.extend(of_this_car.map(|other| (owner, other)));
        }

        let in_tenant = histories
            .other_cases
            .get(tenant)
            .map_or(&[][..], Vec::as_slice);
        let mut past = self
            .read_past_of_car(tenant, case, in_tenant, &evidence.gathered)
            .await?;
        if self.callers.authorities().has_authority_for(tenant) {
            findings.blockers.extend(paper_report::ask_authority(
                case,
                &evidence.gathered,
                &past.evidence,
            ));
        }
        findings.earlier_evidence = past.evidence;
        findings.blockers.append(&mut past.blockers);
        cases.extend(
            past.earlier_vins
                .iter()
                .flat_map(|earlier| &earlier.cases)
                .map(|other| (tenant, other)),
        );

        // Only confirmations from this tenant's own cases count.
        let confirmed: Vec<Correction> = cases
            .iter()
            .filter(|(owner, _)| *owner == tenant)
            .flat_map(|(_, case)| &case.corrections)
            .filter(|correction| correction.status == CorrectionStatus::Confirmed)
            .cloned()
            .collect();

        let current = CurrentSubmission {
            case,
            gathered: &evidence.gathered,
            facts: &evidence.facts,
        };
        let mut evaluations = 0;
        for (owner, earlier_case) in cases {
            for submission in earlier_case.all_decided_submissions() {
                let earlier = EarlierSubmission {
                    case: earlier_case,
                    submission: &submission,
                    is_same_tenant: owner == tenant,
                };
                let changes = SubmissionChanges::between(earlier, current, &confirmed);

                let favours_exporter = if changes.are_all_confirmed() {
                    false
                } else {
                    evaluations += 1;
                    // Beyond the limit, changes count as favourable without asking the rules.
                    evaluations > MAX_EVALUATIONS
                        || self.find_gain(tenant, case, evidence, &changes).await? != Gain::Nothing
                };

                if earlier.is_same_tenant {
                    let corrections = changes.into_corrections(favours_exporter);
                    correction::merge_corrections(&mut findings.corrections, corrections);
                } else if favours_exporter {
                    let id = format!("facts-{}", earlier_case.id);
                    let blocker =
                        ExportBlocker::new(id, BlockerKind::OtherFacts, BlockerOrigin::OtherTenant);
                    findings.blockers.push(blocker);
                }
            }
        }

        // An officer who confirms a changed value must see that the VIN changed with it.
        let has_gain = findings
            .corrections
            .iter()
            .any(|correction| correction.status == CorrectionStatus::Open);
        let corrected_vins = past
            .earlier_vins
            .iter()
            .filter_map(|earlier| earlier.to_correction(case.vin, &evidence.gathered, has_gain))
            .map(|correction| correction.or_confirmed(&confirmed));
        correction::merge_corrections(&mut findings.corrections, corrected_vins.collect());
        Ok(findings)
    }

    /// Compares the current evidence of a decided case with the submission behind its decision.
    pub(super) async fn find_values_changed_since_decision(
        &self,
        tenant: &Tenant,
        case: &Case,
        evidence: &EvidenceSet,
    ) -> Result<ChangedValues, PeerError> {
        let Some(submission) = case
            .decision
            .as_ref()
            .and_then(correction::PastSubmission::from_decision)
        else {
            return Ok(ChangedValues::default());
        };
        let earlier = EarlierSubmission {
            case,
            submission: &submission,
            is_same_tenant: true,
        };
        let current = CurrentSubmission {
            case,
            gathered: &evidence.gathered,
            facts: &evidence.facts,
        };

        let mut confirmed = case.corrections.clone();
        confirmed.retain(|correction| correction.status == CorrectionStatus::Confirmed);

        let changes = SubmissionChanges::between(earlier, current, &confirmed);
        let gain = if changes.are_all_confirmed() {
            Gain::Nothing
        } else {
            self.find_gain(tenant, case, evidence, &changes).await?
        };
        Ok(ChangedValues {
            corrections: changes.into_corrections(gain != Gain::Nothing),
            avoid_ban: gain == Gain::AvoidedBan,
        })
    }

    /// Finds what the exporter gains by the changed values. For that, the rules judge the case once more with the old values.
    async fn find_gain(
        &self,
        tenant: &Tenant,
        case: &Case,
        evidence: &EvidenceSet,
        changes: &SubmissionChanges,
    ) -> Result<Gain, PeerError> {
        // If the rules refused the current facts, the case is not READY anyway.
        let Some(judgement @ RulesEvaluation::Verdicts(_)) = &evidence.judgement else {
            return Ok(Gain::Nothing);
        };
        let gathered = &evidence.gathered;
        let restored = changes.restore_old_values(CurrentSubmission {
            case,
            gathered,
            facts: &evidence.facts,
        });
        let old_judgement = self
            .peers
            .evaluate_without_recording(tenant, &restored.facts, case)
            .await?;

        // `checks: 0` turns the consistency checks off. They ask the exporter to correct impossible values, so doing that is no
        // gain.
        let decide = |case: &Case,
                      reconciliation: &Reconciliation,
                      facts: &FactMap,
                      judgement: &RulesEvaluation| {
            decision::decide_case(&DecisionInput {
                case,
                gathered,
                reconciliation,
                facts,
                judgement,
                checks: 0,
            })
        };
        let with_old_values = decide(
            &restored.case,
            &restored.reconciliation,
            &restored.facts,
            &old_judgement,
        );
        let with_new_values = decide(case, &evidence.reconciliation, &evidence.facts, judgement);
        Ok(correction::find_gain(&with_old_values, &with_new_values))
    }
}

/// Finds all blockers of a case: stop orders, registry entries, findings, other tenants' claims to the car, an odometer drop
/// across tenants, and files used for another car.
fn find_blockers(
    tenant: &Tenant,
    case: &Case,
    gathered: &GatheredEvidence,
    histories: &CarHistories,
) -> Vec<ExportBlocker> {
    let mut blockers = stop_order::find_stop_order_and_registry_blockers(
        &histories.stops,
        tenant,
        case,
        gathered.vehicle.as_ref(),
    );
    blockers.extend(findings::to_blockers(&gathered.findings));

    let disputed = histories.disputed_exports.iter();
    blockers.extend(
        disputed
            .filter(|export| export.vin == case.vin)
            .map(|export| ExportBlocker::for_certified_case(export.case)),
    );
    let other_tenants_cases = histories
        .other_cases
        .iter()
        .filter(|(owner, _)| *owner != tenant)
        .flat_map(|(_, cases)| cases);
    for other in other_tenants_cases.filter(|other| other.vin == case.vin) {
        blockers.extend(other.to_award_blocker());
        blockers.extend(paper_report::ask_about_other_tenants_case(other, gathered));
        if other.earlier_evidence.odometer_drop.is_some()
            && case.find_odometer_drop(gathered).is_none()
        {
            let id = format!("odometer-in-{}", other.id);
            blockers.push(ExportBlocker::new(
                id,
                BlockerKind::Alarm,
                BlockerOrigin::OtherTenant,
            ));
        }
    }

    for higher in gathered.find_higher_readings_of_strangers() {
        let id = format!("odometer-{}", higher.reading.odometer.to_km());
        let origin = match higher.origin {
            ReadingOrigin::UnorderedReport => BlockerOrigin::UnorderedReport,
            _ => BlockerOrigin::OtherTenant,
        };
        blockers.push(ExportBlocker::new(id, BlockerKind::Alarm, origin));
    }

    let files: BTreeSet<&str> = vehicle_specific_files(case).collect();
    let shared_files = files
        .into_iter()
        .filter_map(|file| histories.file_owners.get(file))
        .filter(|owner| owner.vin != case.vin);
    blockers.extend(shared_files.map(|owner| {
        let origin = if owner.tenant_id == *tenant {
            BlockerOrigin::OwnTenant
        } else {
            BlockerOrigin::OtherTenant
        };
        ExportBlocker::new(
            format!("file-{}", owner.sha256),
            BlockerKind::SharedFile,
            origin,
        )
    }));
    blockers
}
