//! The current evidence of decided cases, and whether they are still exactly as they were decided.

use std::collections::{BTreeMap, BTreeSet};

use tongguan_certificate::Digest;
use tongguan_rpc::PeerError;
use tongguan_vocabulary::{PartialDate, Tenant, Vin};

use super::Judge;
use super::evidence_set::to_json;
use super::judging::Purpose;
use crate::domain::cases::blocker::BlockerKind;
use crate::domain::cases::decision::{ChangeAfterDecision, RulePackReference};
use crate::domain::cases::evidence::GatheredEvidence;
use crate::domain::cases::journal::StepKind;
use crate::domain::cases::own_records::OwnRecords;
use crate::domain::cases::verdict::EvidenceOrigin;
use crate::domain::cases::{Case, blocker, checks, findings};
use crate::error::Error;
use crate::peers::{ActiveRulePack, default_on_outage};

/// Digests of the rule packs in force, by market. Markets with a version confirmed for later are left out, because each car's
/// arrival decides which version applies.
pub(crate) type PackDigests = BTreeMap<String, String>;

/// The evidence about a car, as far as the other services answered.
#[derive(Clone)]
pub(crate) struct AvailableEvidence {
    pub(crate) gathered: GatheredEvidence,
    /// The services that did not answer.
    pub(crate) unreachable: Vec<&'static str>,
    /// The failure of the first of them.
    pub(crate) outage: Option<PeerError>,
}

/// The current evidence of a case. Of its repair records it has only the ids of the stored answers.
#[derive(Clone)]
pub(crate) struct CurrentEvidence {
    pub(super) gathered: GatheredEvidence,
    pub(super) records: OwnRecords,
    pub(super) outage: Option<PeerError>,
}

impl CurrentEvidence {
    pub(crate) fn new(records: OwnRecords, available: AvailableEvidence) -> Self {
        Self {
            gathered: available.gathered,
            records,
            outage: available.outage,
        }
    }

    pub(crate) fn gathered(&self) -> &GatheredEvidence {
        &self.gathered
    }

    /// The blockers that no officer has waived, or else a ban that officers had no right to lift.
    pub(super) fn find_blocker(&self, case: &Case) -> Option<ChangeAfterDecision> {
        let mut blockers = self.records.blockers.clone();
        blockers.extend(blocker::find_registry_blockers(
            self.gathered.vehicle.as_ref(),
        ));
        // The export under this case does not stand against it.
        blockers.retain(|blocker| {
            !case.way_out.is_certificate_used() || blocker.kind != BlockerKind::Exported
        });
        blockers.extend(findings::to_blockers(&self.gathered.findings));

        let change = blocker::change_caused_by_blockers(case, blockers);
        change.or_else(|| self.records.overridden_ban.clone())
    }

    /// True if the vehicle, the inspection, the repair records, our own records, the checks and the rule packs are still those with which the case
    /// was decided. Evaluating the rules again would then give the same decision.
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

        let has_same_report_end = case.certificate().is_some() || stored_report_end == report_end;
        // Only an issued certificate keeps the checks of its decision.
        let has_same_checks = case.certificate().is_some() || decision.checks >= checks::VERSION;
        let has_same_packs =
            !decision.packs.is_empty() && decision.packs.iter().all(is_still_in_force);

        has_same_report_end
            && has_same_checks
            && has_same_packs
            && decision
                .particulars
                .covers_answers(&self.gathered.stored_answers)
            && self.records.matches(case, case.application_date())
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
    /// Reads what the other services have stored about some cars, in order. If a service is down, its part is left out.
    pub(crate) async fn read_available_evidence(
        &self,
        tenant: &Tenant,
        vins: &[Vin],
    ) -> Vec<AvailableEvidence> {
        if vins.is_empty() {
            return Vec::new();
        }
        let (vehicles, histories, answers) = futures::join!(
            self.peers.get_vehicles(tenant, vins),
            self.peers.find_inspections(tenant, vins),
            self.peers.find_stored_answers(tenant, vins)
        );
        let outage = vehicles
            .as_ref()
            .err()
            .or(histories.as_ref().err())
            .or(answers.as_ref().err())
            .cloned();

        let mut unreachable = Vec::new();
        let mut vehicles = default_on_outage(vehicles, "registry", &mut unreachable).into_iter();
        let mut histories =
            default_on_outage(histories, "inspection", &mut unreachable).into_iter();
        let mut answers = default_on_outage(answers, "maintenance", &mut unreachable).into_iter();
        vins.iter()
            .map(|_| AvailableEvidence {
                gathered: GatheredEvidence {
                    stored_answers: answers.next().unwrap_or_default(),
                    ..GatheredEvidence::from_records(
                        vehicles.next().flatten(),
                        histories.next().unwrap_or_default(),
                    )
                },
                unreachable: unreachable.clone(),
                outage: outage.clone(),
            })
            .collect()
    }

    /// Like [`Judge::read_available_evidence`], for one car.
    pub(crate) async fn read_available_evidence_of(
        &self,
        tenant: &Tenant,
        vin: Vin,
    ) -> AvailableEvidence {
        let mut evidence = self.read_available_evidence(tenant, &[vin]).await;
        evidence.swap_remove(0)
    }

    /// Reads the evidence of one tenant's cases, in order, as far as the services answer.
    pub(super) async fn read_evidence_of_cases(
        &self,
        tenant: &Tenant,
        cases: &[&Case],
    ) -> Result<Vec<CurrentEvidence>, Error> {
        let vins: Vec<Vin> = cases.iter().map(|case| case.vin).collect();
        let available = self.read_available_evidence(tenant, &vins).await;
        let records = self.read_own_records(tenant, cases).await?;

        Ok(records
            .into_iter()
            .zip(available)
            .map(|(records, available)| CurrentEvidence::new(records, available))
            .collect())
    }

    /// Reads the whole evidence of one tenant's cases, in order, and the rule packs in force. Fails if a service is down.
    pub(crate) async fn read_current_evidence(
        &self,
        tenant: &Tenant,
        cases: &[&Case],
        purpose: Purpose,
    ) -> Result<(Vec<CurrentEvidence>, PackDigests), Error> {
        let current = self.read_evidence_of_cases(tenant, cases).await?;
        let in_force = self.read_packs_in_force(tenant, &current, purpose).await?;
        Ok((current, in_force))
    }

    /// Reads the rule packs by which this evidence is judged. Fails at once if a part of it is missing.
    pub(super) async fn read_packs_in_force(
        &self,
        tenant: &Tenant,
        current: &[CurrentEvidence],
        purpose: Purpose,
    ) -> Result<PackDigests, PeerError> {
        if let Some(outage) = current.iter().find_map(|evidence| evidence.outage.clone()) {
            return Err(outage);
        }
        let bypass_cache = purpose != Purpose::Review;
        let packs = self.peers.list_packs(tenant, bypass_cache).await?;
        Ok(digests_of_stable_packs(packs))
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
