//! The current evidence of decided cases, and whether they are still exactly as they were decided.

use std::collections::{BTreeMap, BTreeSet};

use tongguan_certificate::Digest;
use tongguan_rpc::PeerError;
use tongguan_vocabulary::{PartialDate, Tenant, Vin};
use uuid::Uuid;

use super::Judge;
use super::evidence_set::to_json;
use super::judging::Purpose;
use crate::cases::domain::authorities::find_ban_overridden_without_authority;
use crate::cases::domain::blocker::{BlockerKind, ExportBlocker};
use crate::cases::domain::car_history::Reopening;
use crate::cases::domain::compliance::ComplianceStatus;
use crate::cases::domain::current_judgement::{CurrentJudgement, PlannedTrip};
use crate::cases::domain::decision::{ChangeAfterDecision, RulePackReference};
use crate::cases::domain::evidence::GatheredEvidence;
use crate::cases::domain::journal::StepKind;
use crate::cases::domain::verdict::EvidenceOrigin;
use crate::cases::domain::{Case, DeclaredFacts, blocker, checks, findings, stop_order};
use crate::error::Error;
use crate::peers::ActiveRulePack;

/// Digests of the rule packs in force, by market. Markets with a version confirmed for later are left out, because each car's
/// arrival decides which version applies.
pub(crate) type PackDigests = BTreeMap<String, String>;

/// The current evidence of a case. Maintenance records are not read again.
#[derive(Clone)]
pub(crate) struct CurrentEvidence {
    pub(super) gathered: GatheredEvidence,
    pub(super) compliance: Option<ComplianceStatus>,
    pub(super) admitted_bars: DeclaredFacts,
    /// The trip that the contract plans today, if the licensed case was decided for another.
    pub(super) planned_trip: Option<PlannedTrip>,
    /// The buyer's kind and purpose in today's contract, if the licensed case was decided for others.
    pub(super) changed_buyer_facts: DeclaredFacts,
    pub(super) stored_judgement: Option<CurrentJudgement>,
    /// Stop orders, and the bans and alarms of the registry.
    blockers: Vec<ExportBlocker>,
    /// A ban that officers had no right to lift.
    overridden_ban: Option<ChangeAfterDecision>,
}

impl CurrentEvidence {
    /// The blockers that no officer has waived, or else a ban that officers had no right to lift.
    pub(super) fn find_blocker(&self, case: &Case) -> Option<ChangeAfterDecision> {
        let mut blockers = self.blockers.clone();
        blockers.extend(findings::to_blockers(&self.gathered.findings));

        let change = blocker::change_caused_by_blockers(case, blockers);
        change.or_else(|| self.overridden_ban.clone())
    }

    /// True if the vehicle, inspection, compliance status, trip, application date, checks and rule packs are still those with which
    /// the case was decided. Evaluating the rules again would then give the same decision.
    pub(super) fn matches_decision(&self, case: &Case, in_force: &PackDigests) -> bool {
        let Some(decision) = &case.decision else {
            return false;
        };
        let matches_journal = |kind, output: String| {
            let digest = Digest::of(output.as_bytes()).to_string();
            case.find_completed_step(kind)
                .is_some_and(|step| step.output_sha256 == digest)
        };
        let is_still_in_force = |reference: &RulePackReference| {
            in_force.get(&reference.market) == Some(&reference.sha256)
        };

        // A case of an older version has not stored the last day of its inspection report, which limits the certificate. Until it
        // is certified, it counts as changed, so that the day gets stored.
        let report_end = self
            .gathered
            .inspection
            .as_ref()
            .and_then(|report| report.valid_until.map(PartialDate::last));
        let stored_report_end = case
            .vehicle
            .as_ref()
            .and_then(|vehicle| vehicle.report_until);

        let has_same_report_end = case.certificate.is_some() || stored_report_end == report_end;
        // Only an issued certificate keeps the checks of its decision.
        let has_same_checks = case.certificate.is_some() || decision.checks >= checks::VERSION;
        let has_same_packs =
            !decision.packs.is_empty() && decision.packs.iter().all(is_still_in_force);

        has_same_report_end
            && has_same_checks
            && has_same_packs
            && !case.has_unjudged_trip
            && self.planned_trip.is_none()
            && self.changed_buyer_facts.is_empty()
            && case.compliance == self.compliance
            && case.admitted_bars == self.admitted_bars
            && decision.is_for_application_date(case.application_date())
            && matches_journal(StepKind::Registry, to_json(&self.gathered.vehicle))
            && matches_journal(
                StepKind::Inspection,
                to_json(&self.gathered.inspection_history()),
            )
    }

    /// Returns the id of the inspection behind a certificate, if the inspection body has since been asked to confirm values in
    /// its report.
    pub(super) fn inspection_to_confirm(&self, case: &Case) -> Option<String> {
        let decision = case.decision.as_ref().filter(|_| case.is_certified())?;
        let decided_on = decision
            .evidence
            .iter()
            .find(|reference| reference.kind == EvidenceOrigin::Inspection);
        let inspection = self.gathered.inspection.as_ref();
        decided_on
            .filter(|reference| {
                inspection.is_some_and(|current| current.awaits_confirmation_of(&reference.id))
            })
            .map(|reference| reference.id.clone())
    }
}

impl Judge {
    /// Reads the current evidence of one tenant's cases, in order, and the rule packs in force.
    pub(crate) async fn read_current_evidence(
        &self,
        tenant: &Tenant,
        cases: &[&Case],
        purpose: Purpose,
    ) -> Result<(Vec<CurrentEvidence>, PackDigests), Error> {
        let mut current = self.read_vehicles_and_blockers(tenant, cases).await?;
        let in_force = self
            .add_inspections_and_read_packs(tenant, cases, &mut current, purpose)
            .await?;
        Ok((current, in_force))
    }

    /// Reads what the registry and this service know about the cars. That can ban a car, but not approve it.
    pub(super) async fn read_vehicles_and_blockers(
        &self,
        tenant: &Tenant,
        cases: &[&Case],
    ) -> Result<Vec<CurrentEvidence>, Error> {
        let vins: Vec<Vin> = cases.iter().map(|case| case.vin).collect();
        let vehicles = self.peers.get_vehicles(tenant, &vins).await?;
        let compliance_statuses = self.store.find_compliance_of_cases(tenant, cases).await?;
        let stop_orders = self.current_stop_orders(tenant, cases).await?;
        let reopenings = self.read_reopenings(tenant, cases).await?;
        let authorities = self.callers.authorities();
        let terms = self.sales.find_terms(tenant, cases).await?;

        let ids: Vec<Uuid> = cases.iter().map(|case| case.id).collect();
        let mut judgements = self.store.find_current_judgements(tenant, &ids).await?;

        let mut current = Vec::with_capacity(cases.len());
        for (((case, vehicle), compliance), terms) in cases
            .iter()
            .zip(vehicles)
            .zip(compliance_statuses)
            .zip(terms)
        {
            let mut blockers = stop_order::find_stop_order_and_registry_blockers(
                &stop_orders,
                tenant,
                case,
                vehicle.as_ref(),
            );
            // One reopening can stand under several VINs of the car.
            let reopened: BTreeMap<Uuid, ExportBlocker> = reopenings
                .iter()
                .filter_map(|reopening| Some((reopening.id, reopening.to_blocker(case)?)))
                .collect();
            blockers.extend(reopened.into_values());
            // The export under this case does not stand against it.
            blockers.retain(|blocker| {
                !case.is_certificate_used || blocker.kind != BlockerKind::Exported
            });

            let mut contract = terms.contract;
            contract
                .buyer_facts
                .retain(|fact, value| case.declared.get(fact) != Some(value));

            current.push(CurrentEvidence {
                blockers,
                overridden_ban: find_ban_overridden_without_authority(case, tenant, &authorities),
                gathered: GatheredEvidence {
                    vehicle,
                    ..GatheredEvidence::default()
                },
                compliance,
                admitted_bars: terms.admitted_bars,
                planned_trip: contract.trip.filter(|trip| trip.differs_from(case)),
                changed_buyer_facts: contract.buyer_facts,
                stored_judgement: judgements.remove(&case.id),
            });
        }
        Ok(current)
    }

    /// Reads the settlements that were taken back. Only a case that relied on one needs them.
    async fn read_reopenings(
        &self,
        tenant: &Tenant,
        cases: &[&Case],
    ) -> Result<Vec<Reopening>, Error> {
        let vins: Vec<Vin> = cases
            .iter()
            .filter(|case| {
                !case.earlier_evidence.settled.is_empty() || !case.waived_blockers.is_empty()
            })
            .flat_map(|case| case.list_vins_of_settlements())
            .collect();
        Ok(self.store.list_reopenings(tenant, &vins).await?)
    }

    /// Completes the evidence with the inspections, and returns the rule packs in force.
    pub(super) async fn add_inspections_and_read_packs(
        &self,
        tenant: &Tenant,
        cases: &[&Case],
        current: &mut [CurrentEvidence],
        purpose: Purpose,
    ) -> Result<PackDigests, PeerError> {
        let vins: Vec<Vin> = cases.iter().map(|case| case.vin).collect();
        let inspections = self.peers.find_inspections(tenant, &vins).await?;
        for (evidence, history) in current.iter_mut().zip(inspections) {
            evidence.gathered.set_inspection_history(history);
        }

        let bypass_cache = purpose != Purpose::Review;
        Ok(digests_of_stable_packs(
            self.peers.list_packs(tenant, bypass_cache).await?,
        ))
    }
}

/// Leaves out a pack if it, or a pack that it builds on (a layer), has a version scheduled for later. It can decide differently
/// under the same digest, so its cases are always evaluated again.
fn digests_of_stable_packs(packs: Vec<ActiveRulePack>) -> PackDigests {
    let changing_markets: BTreeSet<String> = packs
        .iter()
        .filter(|pack| pack.has_scheduled_version)
        .map(|pack| pack.market.clone())
        .collect();
    let is_stable = |pack: &ActiveRulePack| {
        !pack.has_scheduled_version
            && !pack
                .layers
                .iter()
                .any(|layer| changing_markets.contains(layer))
    };

    packs
        .into_iter()
        .filter(is_stable)
        .map(|pack| (pack.market, pack.digest))
        .collect()
}
