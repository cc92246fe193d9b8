//! Looks beyond a case before it is decided: at the stop orders and export bans of its car, its earlier submissions and VINs, and
//! reused files.

use std::collections::{BTreeMap, BTreeSet};

use tongguan_rpc::PeerError;
use tongguan_vocabulary::evidence::ReadingOrigin;
use tongguan_vocabulary::{Tenant, Vin};

use super::Judge;
use super::car_history::{CarRecordSet, HistoryUse};
use super::evidence_set::EvidenceSet;
use crate::cases::store::exports::DisputedExport;
use crate::cases::store::file_owners::{FileOwner, vehicle_specific_files};
use crate::domain::cases::blocker::{BlockerKind, BlockerOrigin, ExportBlocker};
use crate::domain::cases::car_history::CarHistory;
use crate::domain::cases::correction::{
    self, ChangedValues, Correction, CorrectionStatus, CurrentSubmission, EarlierSubmission, Gain,
    SubmissionChanges,
};
use crate::domain::cases::decision::{self, DecisionInput};
use crate::domain::cases::evidence::{FactMap, GatheredEvidence, RulesEvaluation};
use crate::domain::cases::reconcile::Reconciliation;
use crate::domain::cases::report_number::ReportNumberClaim;
use crate::domain::cases::stop_order::StopOrder;
use crate::domain::cases::{Case, findings, paper_report, sandbox};
use crate::error::Error;

/// Extra evaluations for one submission. Further changes count as favourable without one.
const MAX_EVALUATIONS: usize = 16;

/// The stored records about the cars and the files of a group of submitted cases.
pub(crate) struct ScreeningRecords {
    cars: CarRecordSet,
    /// By the digest of the file, or of the report's number.
    file_owners: BTreeMap<String, FileOwner>,
    disputed_exports: Vec<DisputedExport>,
}

impl Judge {
    /// Reads what is known about these cars outside their cases. The files of a sandbox's magic VINs belong to no car.
    pub(crate) async fn read_screening_records(
        &self,
        tenant: &Tenant,
        cases: &[&Case],
    ) -> Result<ScreeningRecords, Error> {
        let real_cars: Vec<&Case> = cases
            .iter()
            .copied()
            .filter(|case| sandbox::forced_state(tenant, case.vin).is_none())
            .collect();
        let cars = self
            .read_car_records(tenant, cases, HistoryUse::Submission)
            .await?;

        Ok(ScreeningRecords {
            file_owners: self.store.find_file_owners(tenant, &real_cars).await?,
            disputed_exports: self
                .store
                .find_disputed_exports(tenant, &cars.list_vins_in_other_tenants())
                .await?,
            cars,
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

    /// The history of a submitted car. Fails if a service is down.
    pub(crate) async fn read_whole_history(
        &self,
        records: &ScreeningRecords,
        case: &Case,
        gathered: &GatheredEvidence,
    ) -> Result<CarHistory, Error> {
        self.read_history_or_fail(&records.cars, case, gathered)
            .await
    }

    /// Gives a case whose evidence is complete its blockers, its corrections and its part of the car's history. On failure, the
    /// case stays as it was.
    pub(crate) async fn screen_case(
        &self,
        tenant: &Tenant,
        case: &mut Case,
        evidence: &EvidenceSet,
        records: &ScreeningRecords,
    ) -> Result<(), Error> {
        let gathered = &evidence.gathered;
        let history = self.read_whole_history(records, case, gathered).await?;

        let mut blockers = history.find_blockers(case, gathered);
        blockers.extend(find_blockers_in_evidence(tenant, case, gathered, records));
        case.corrections = self
            .compare_with_earlier_submissions(case, evidence, &history, &mut blockers)
            .await?;
        case.decision_records.record_blockers(blockers);
        history.record_submission(case, gathered, &evidence.facts);

        if self.callers.authorities().has_authority_for(tenant)
            && let Some(question) =
                paper_report::ask_authority(case, gathered, &case.earlier_evidence)
        {
            case.decision_records.add_blocker(question);
        }
        Ok(())
    }

    /// Returns the corrections of a case. A favourable change since another tenant's submission is added to the blockers instead.
    async fn compare_with_earlier_submissions(
        &self,
        case: &Case,
        evidence: &EvidenceSet,
        history: &CarHistory,
        blockers: &mut Vec<ExportBlocker>,
    ) -> Result<Vec<Correction>, Error> {
        let tenant = &history.tenant;
        let cases: Vec<(&Tenant, &Case)> = history
            .all_cases(case)
            .map(|known| (known.tenant, known.case))
            .collect();

        // Unconfirmed corrections are dropped here. The comparison below finds them again, unless the exporter has undone them.
        let mut corrections = case.corrections.clone();
        corrections.retain(|correction| correction.status != CorrectionStatus::Open);
        correction::merge_corrections(
            &mut corrections,
            history.find_mileage_corrections(case, &evidence.gathered),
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
                    correction::merge_corrections(
                        &mut corrections,
                        changes.into_corrections(favours_exporter),
                    );
                } else if favours_exporter {
                    let id = format!("facts-{}", earlier_case.id);
                    let blocker =
                        ExportBlocker::new(id, BlockerKind::OtherFacts, BlockerOrigin::OtherTenant);
                    blockers.push(blocker);
                }
            }
        }

        // An officer who confirms a changed value must see that the VIN changed with it.
        let has_gain = corrections
            .iter()
            .any(|correction| correction.status == CorrectionStatus::Open);
        let corrected_vins = history
            .earlier_vins
            .iter()
            .filter_map(|earlier| earlier.to_correction(case.vin, &evidence.gathered, has_gain))
            .map(|correction| correction.or_confirmed(&confirmed));
        correction::merge_corrections(&mut corrections, corrected_vins.collect());
        Ok(corrections)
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

/// Finds the blockers from reports and strangers' readings, from other tenants' certificates, and from files and numbers of another car.
fn find_blockers_in_evidence(
    tenant: &Tenant,
    case: &Case,
    gathered: &GatheredEvidence,
    records: &ScreeningRecords,
) -> Vec<ExportBlocker> {
    let mut blockers: Vec<ExportBlocker> = findings::to_blockers(&gathered.findings).collect();

    let disputed = records.disputed_exports.iter();
    blockers.extend(
        disputed
            .filter(|export| export.vin == case.vin)
            .map(|export| ExportBlocker::for_certified_case(export.case)),
    );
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
        .filter_map(|file| records.file_owners.get(file))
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

    // A body's own report names its car, so only the number of a report on paper can be another car's.
    let find_other_car = |digest: &str| {
        let owner = records.file_owners.get(digest)?;
        (owner.vin != case.vin).then_some(owner.vin)
    };
    if case.counting_paper_report(gathered).is_some()
        && let Some(claim) = ReportNumberClaim::of_case(tenant, case)
    {
        blockers.extend(claim.to_blocker(find_other_car));
    }
    blockers
}
