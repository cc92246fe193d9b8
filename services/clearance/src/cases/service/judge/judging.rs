//! Collects the input of [`judge_car`], and asks the rules only if they can change its result.

use std::borrow::Cow;

use futures::{FutureExt as _, StreamExt as _, TryStreamExt as _};
use time::Date;
use tongguan_certificate::demands::Demands;
use tongguan_rpc::PeerError;
use tongguan_vocabulary::Odometer;
use tongguan_vocabulary::{CN_EXPORT, Tenant};

use super::Judge;
use super::car_history::HistoryUse;
use super::current_evidence::{CurrentEvidence, PackDigests};
use super::evidence_set::{EvidenceSet, StepOutput};
use crate::cases::error::CaseError;
use crate::domain::cases::Case;
use crate::domain::cases::car_history::STRANGERS_CLAIM;
use crate::domain::cases::current_judgement::CurrentJudgement;
use crate::domain::cases::decision::Decision;
use crate::domain::cases::evidence::InspectionEvidence;
use crate::domain::cases::evidence::{
    FactMap, GatheredEvidence, MaintenanceEvidence, RulesEvaluation,
};
use crate::domain::cases::journal::{StepKind, StepOutcome};
use crate::domain::cases::judgement::{Judgement, JudgementInput, RulesResult, judge_car};
use crate::domain::cases::reconcile::reconcile_sources;
use crate::domain::cases::sources::Basis;
use crate::error::Error;
use crate::peers::CarToLookUp;

/// How many cars are judged concurrently.
pub(super) const MAX_CONCURRENT: usize = 8;

/// Why a car is judged. This chooses how the rules are asked, never what counts against the car.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Purpose {
    /// The result may replace the decision, so the rules service records it.
    Review,
    /// A caller acts on the result at once, so a pack that was published a moment ago counts.
    Action,
    /// As for an action, with the result of every rule.
    Declaration,
}

/// The input that all cars of one review or call share.
#[derive(Clone, Copy)]
pub(super) struct JudgingContext<'a> {
    pub(super) tenant: &'a Tenant,
    pub(super) in_force: &'a PackDigests,
    pub(super) purpose: Purpose,
    pub(super) day: Date,
}

/// A judgement with the evidence behind it.
pub(crate) struct JudgedCase {
    pub(crate) judgement: Judgement,
    /// `None` if the rules were not asked.
    pub(super) evidence: Option<Box<EvidenceSet>>,
    /// The last day and the conditions of the car, if they are not those of its decision.
    pub(crate) current: Option<CurrentJudgement>,
    /// False if the database has other ones.
    pub(crate) is_current_stored: bool,
    /// The inspection whose body must still confirm values; empty if there is none.
    pub(crate) inspection_to_confirm: String,
}

impl JudgedCase {
    fn new(
        case: &Case,
        judged_by: &CurrentEvidence,
        judgement: Judgement,
        evidence: Option<Box<EvidenceSet>>,
        demands: Option<Box<Demands>>,
    ) -> Self {
        let stored = judged_by.records.stored_judgement.as_ref();

        // A ban that was found without the rules says nothing about them.
        let knows_rules = evidence.is_some() || judgement.find_ban().is_none();
        let is_followed = case.state.is_cleared_for_export() && !case.way_out.is_certificate_used();
        let current = if knows_rules && is_followed {
            judgement.news().map(|news| CurrentJudgement {
                demands,
                ..news.clone()
            })
        } else {
            stored.cloned()
        };

        Self {
            is_current_stored: current.as_ref() == stored,
            current,
            inspection_to_confirm: judged_by.inspection_to_confirm(case).unwrap_or_default(),
            judgement,
            evidence,
        }
    }
}

impl CurrentEvidence {
    /// Judges by the evidence alone. The result is complete only if it bans the car, or if the evidence matches the decision.
    fn judge_without_rules(&self, tenant: &Tenant, case: &Case, day: Date) -> Judgement {
        judge_car(&JudgementInput {
            tenant,
            case,
            gathered: &self.gathered,
            blocker: self.find_blocker(case).as_ref(),
            rules: None,
            day,
        })
    }

    /// The shortcut for most cases: judges one whose evidence and rule packs are still those of its decision, and against which
    /// nothing stands. It needs no documents, and asks no service.
    pub(crate) fn judge_if_unchanged(
        &self,
        tenant: &Tenant,
        case: &Case,
        in_force: &PackDigests,
        day: Date,
    ) -> Option<JudgedCase> {
        if !self.matches_decision(case, in_force) {
            return None;
        }
        let judgement = self.judge_without_rules(tenant, case, day);
        judgement.approve(case).ok()?;
        Some(JudgedCase::new(case, self, judgement, None, None))
    }
}

impl Judge {
    /// Like [`Judge::judge_afresh`], for one case whose evidence is not read yet.
    pub(crate) async fn judge_for_action(
        &self,
        tenant: &Tenant,
        case: &Case,
        day: Date,
    ) -> Result<Judgement, Error> {
        let current = self.read_evidence_of_cases(tenant, &[case]).await?;
        let judged = self
            .judge_afresh(tenant, &[case], current, day)
            .await?
            .pop();
        Ok(judged
            .ok_or(CaseError::NotFound { id: case.id })??
            .judgement)
    }

    /// Judges the cars of complete cases for a guard or a page, in order, and stores nothing. If a service is down, a car gets
    /// that outage, unless the evidence that could be read bans it.
    ///
    /// A car that awaits its application is judged for the one that it would get now.
    pub(crate) async fn judge_afresh(
        &self,
        tenant: &Tenant,
        cases: &[&Case],
        current: Vec<CurrentEvidence>,
        day: Date,
    ) -> Result<Vec<Result<JudgedCase, PeerError>>, Error> {
        if cases.is_empty() {
            return Ok(Vec::new());
        }
        let purpose = Purpose::Action;
        let packs = &self.read_packs_in_force(tenant, &current, purpose).await;

        let mut judgements = Vec::with_capacity(cases.len());
        for (case, evidence) in cases.iter().zip(current) {
            let judging = async move {
                let mut case = Cow::Borrowed(*case);
                if case.awaits_application() {
                    case.to_mut().applied_on = case.application_date().max(Some(day));
                }

                let outage = match packs {
                    Ok(in_force) => {
                        let context = JudgingContext {
                            tenant,
                            in_force,
                            purpose,
                            day,
                        };
                        match self.judge_case(context, &case, &evidence).await {
                            Err(Error::Peer(outage)) => outage,
                            judged => return judged.map(Ok),
                        }
                    }
                    Err(outage) => outage.clone(),
                };
                let bans = evidence.judge_without_rules(tenant, &case, day).into_bans();
                Ok(bans
                    .map(|bans| JudgedCase::new(&case, &evidence, bans, None, None))
                    .ok_or(outage))
            };
            judgements.push(judging.boxed());
        }
        futures::stream::iter(judgements)
            .buffered(MAX_CONCURRENT)
            .try_collect()
            .await
    }

    /// The decision that the judged evidence would get; `None` if the rules were not asked.
    pub(crate) fn build_current_decision(
        &self,
        tenant: &Tenant,
        case: &Case,
        judged: &JudgedCase,
    ) -> Option<Decision> {
        self.build_decision(tenant, case, judged.evidence.as_deref()?.clone())
    }

    /// Describes the evidence that stands against a car which is said to have left on `exit_day`. The rules are not asked, because their
    /// changes up to the certificate's expiry have suspended it, and later ones do not reach back.
    pub(crate) async fn find_objection_to_exported_car(
        &self,
        tenant: &Tenant,
        case: &Case,
        exit_day: Date,
    ) -> Result<Option<String>, Error> {
        let exported = case.clone().assume_certificate_used();
        let (mut current, _) = self
            .read_current_evidence(tenant, &[&exported], Purpose::Action)
            .await?;
        let mut evidence = current.pop().ok_or(CaseError::NotFound { id: case.id })?;

        // The deregistration that follows an export does not stand against it.
        if let Some(vehicle) = &mut evidence.gathered.vehicle {
            vehicle.deregistered.take_if(|day| day.last() >= exit_day);
        }
        evidence.gathered.maintenance =
            Box::pin(self.read_repair_records(tenant, case, &evidence.gathered)).await?;
        let judgement = evidence.judge_without_rules(tenant, &exported, exit_day);
        Ok(judgement
            .approve(&exported)
            .err()
            .map(|change| change.reason))
    }

    /// Judges the cars of complete cases for their declarations of conformity. Returns the judgements in order.
    pub(crate) async fn judge_for_declarations(
        &self,
        tenant: &Tenant,
        cases: &[&Case],
        day: Date,
    ) -> Result<Vec<Judgement>, Error> {
        let purpose = Purpose::Declaration;
        let (mut current, in_force) = self.read_current_evidence(tenant, cases, purpose).await?;
        let context = JudgingContext {
            tenant,
            in_force: &in_force,
            purpose,
            day,
        };

        let mut judgements = Vec::with_capacity(cases.len());
        for (case, evidence) in cases.iter().zip(&mut current) {
            // The deregistration that follows an export does not stand against it.
            if case.way_out.is_certificate_used()
                && let Some(vehicle) = &mut evidence.gathered.vehicle
            {
                vehicle.deregistered = None;
            }
            judgements.push(self.judge_case(context, case, evidence).boxed());
        }
        futures::stream::iter(judgements)
            .buffered(MAX_CONCURRENT)
            .map_ok(|judged| judged.judgement)
            .try_collect()
            .await
    }

    /// Judges the car of a complete case by its current evidence.
    pub(super) async fn judge_case(
        &self,
        context: JudgingContext<'_>,
        case: &Case,
        current: &CurrentEvidence,
    ) -> Result<JudgedCase, Error> {
        let (judgement, evidence) = self
            .judge_current_evidence(context, case, current.clone())
            .await?;
        let demands = evidence
            .as_deref()
            .filter(|_| case.is_certified() && judgement.news().is_some())
            .and_then(|evidence| self.state_todays_demands(context.tenant, case, evidence));
        Ok(JudgedCase::new(case, current, judgement, evidence, demands))
    }

    /// The four demands as an amendment of the certificate would state them.
    fn state_todays_demands(
        &self,
        tenant: &Tenant,
        case: &Case,
        evidence: &EvidenceSet,
    ) -> Option<Box<Demands>> {
        let mut amended = case.clone();
        amended.vehicle = evidence.vehicle_summary();
        let today = self.build_decision(tenant, &amended, evidence.clone())?;
        let basis = Basis::new(&amended, case.decision.as_ref()?, &today);
        Some(Box::new(basis.demands))
    }

    /// Returns the judgement, with its evidence if the rules were asked.
    async fn judge_current_evidence(
        &self,
        context: JudgingContext<'_>,
        case: &Case,
        mut current: CurrentEvidence,
    ) -> Result<(Judgement, Option<Box<EvidenceSet>>), Error> {
        // A certificate stays valid while the body is asked to confirm values, so the report counts as it was at the decision.
        if current.inspection_to_confirm(case).is_some()
            && let Some(StepOutput::Inspection(decided_on)) = self
                .read_latest_answer(context.tenant, case, StepKind::Inspection)
                .await?
        {
            current.gathered.inspection = decided_on.current;
        }
        let case = &*self
            .add_paper_report(context.tenant, case, &mut current.gathered)
            .await?;

        if context.purpose != Purpose::Declaration {
            let judgement = current.judge_without_rules(context.tenant, case, context.day);
            let is_unjudged = case.decision.as_ref().is_some_and(Decision::is_unjudged);
            if judgement.find_legal_ban().is_some()
                || !is_unjudged && current.matches_decision(case, context.in_force)
            {
                return Ok((judgement, None));
            }
        }

        let case = &*self.add_later_settlements(context.tenant, case).await?;
        let mut with_records = case.clone();
        current.records.copy_into(&mut with_records);
        let (mut judgement, mut evidence) = self
            .judge_with_rules(context, &with_records, current.clone())
            .await?;

        // Once the licence is granted, a new standing of the exporter or a new buyer objects only if it bans the export.
        let only_asks =
            judgement.find_legal_ban().is_none() && !judgement.open_objections(case).is_empty();
        if only_asks && case.licence.is_some() && current.records.has_other_parties(case) {
            (judgement, evidence) = self.judge_with_rules(context, case, current).await?;
        }
        Ok((judgement, Some(evidence)))
    }

    /// A certified case is never submitted again, so it learns here what an authority has settled
    /// since its decision.
    async fn add_later_settlements<'a>(
        &self,
        tenant: &Tenant,
        case: &'a Case,
    ) -> Result<Cow<'a, Case>, Error> {
        let mut case = Cow::Borrowed(case);
        if case.is_certified() {
            for settlement in self.store.list_settlements(tenant, &[case.vin]).await? {
                if settlement.by_authority {
                    case.to_mut()
                        .earlier_evidence
                        .settled
                        .insert(settlement.entry);
                }
            }
        }
        Ok(case)
    }

    async fn judge_with_rules(
        &self,
        context: JudgingContext<'_>,
        case: &Case,
        current: CurrentEvidence,
    ) -> Result<(Judgement, Box<EvidenceSet>), Error> {
        let tenant = context.tenant;
        let blocker = current.find_blocker(case);
        let mut gathered = current.gathered;
        if let Some(vehicle) = &mut gathered.vehicle {
            for claim in vehicle
                .notices
                .iter_mut()
                .filter(|notice| notice.code == STRANGERS_CLAIM)
            {
                claim.is_hard_evidence = false;
            }
        }
        let reconciliation = reconcile_sources(
            case,
            gathered.vehicle.as_ref(),
            gathered.inspection.as_ref(),
        );
        let mut evidence = Box::new(EvidenceSet {
            compliance: case.decision_records.compliance().cloned(),
            gathered,
            ..EvidenceSet::default()
        });

        let records = Box::pin(self.read_repair_records(tenant, case, &evidence.gathered)).await?;
        evidence.add_output(StepOutput::Maintenance(Box::new(records)), case);
        evidence.add_output(StepOutput::Reconciliation(reconciliation), case);

        let mut evaluation = self.evaluate_rules(context, case, &evidence.facts).await?;
        // A fact that the rules cannot read must not hide a ban that follows from the others.
        if let Some(readable) = evaluation.remove_refused_facts(&evidence.facts) {
            let of_readable = self
                .peers
                .evaluate_without_recording(tenant, &readable, case)
                .await?;
            if of_readable.is_prohibited() {
                (evaluation, evidence.facts) = (of_readable, readable);
            }
        }
        evidence.add_output(StepOutput::Rules(evaluation.clone()), case);
        let changed_values = self
            .find_values_changed_since_decision(tenant, case, &evidence)
            .await?;

        let mut judgement = judge_car(&JudgementInput {
            tenant,
            case,
            gathered: &evidence.gathered,
            blocker: blocker.as_ref(),
            rules: Some(RulesResult {
                reconciliation: &evidence.reconciliation,
                facts: &evidence.facts,
                evaluation: &evaluation,
                changed_values: &changed_values,
                planned_trip: current.records.planned_trip,
            }),
            day: context.day,
        });
        let packs = evidence.rule_pack_references();
        self.peers
            .add_rule_texts(tenant, &evidence.facts, &packs, judgement.cited_rules_mut())
            .await?;

        evidence.corrections = changed_values.corrections;
        Ok((judgement, evidence))
    }

    /// What the last submission found in the repair records, with what anybody's lookup has found
    /// since. It asks no source, and so orders nothing.
    async fn read_repair_records(
        &self,
        tenant: &Tenant,
        case: &Case,
        gathered: &GatheredEvidence,
    ) -> Result<Option<MaintenanceEvidence>, Error> {
        let mut submitted = match self
            .read_latest_answer(tenant, case, StepKind::Maintenance)
            .await?
        {
            Some(StepOutput::Maintenance(records)) => *records,
            _ => None,
        };
        if let Some(records) = &mut submitted
            && self
                .rests_on_corrected_reading(tenant, case, gathered, records)
                .await?
        {
            // The stored answers are then compared with today's readings.
            records.minimum_true_km = None;
            records.answers.clear();
        }

        let stored = &gathered.stored_answers;
        let is_covered = |id| {
            submitted
                .as_ref()
                .is_some_and(|records| records.answers.contains(id))
        };
        if stored.iter().all(is_covered) {
            return Ok(submitted);
        }

        let cars = self
            .read_car_records(tenant, &[case], HistoryUse::Disclosure)
            .await?;
        let history = &self.read_history_or_fail(&cars, case, gathered).await?;
        let car = CarToLookUp {
            case,
            gathered,
            history,
        };
        let mut records = submitted.unwrap_or_default();
        self.peers
            .add_stored_answers(tenant, car, stored, &mut records)
            .await?;
        Ok(Some(records))
    }

    /// True if the least distance in `records` is only the reading of the submission's report, and
    /// today's report has a lower one.
    async fn rests_on_corrected_reading(
        &self,
        tenant: &Tenant,
        case: &Case,
        gathered: &GatheredEvidence,
        records: &MaintenanceEvidence,
    ) -> Result<bool, Error> {
        let read_km = |report: Option<&InspectionEvidence>| report?.odometer.map(Odometer::to_km);
        let today_km = read_km(gathered.inspection.as_ref());
        if today_km.is_none_or(|km| Some(km) >= records.minimum_true_km) {
            return Ok(false);
        }

        let submitted = self
            .read_latest_answer(tenant, case, StepKind::Inspection)
            .await?;
        Ok(matches!(submitted, Some(StepOutput::Inspection(reports))
            if read_km(reports.current.as_ref()) >= records.minimum_true_km))
    }

    async fn evaluate_rules(
        &self,
        context: JudgingContext<'_>,
        case: &Case,
        facts: &FactMap,
    ) -> Result<RulesEvaluation, Error> {
        let JudgingContext {
            tenant, purpose, ..
        } = context;
        if purpose == Purpose::Review {
            return Ok(self.peers.evaluate_case(tenant, facts, case).await?);
        }

        let digests: Vec<String> = [CN_EXPORT, case.destination.as_str()]
            .into_iter()
            .filter_map(|market| context.in_force.get(market).cloned())
            .collect();
        let all_rules = purpose == Purpose::Declaration;
        Ok(self
            .peers
            .evaluate_with_packs(tenant, facts, case, &digests, all_rules)
            .await?)
    }

    /// The output of a step from the latest submission that got an answer to it.
    async fn read_latest_answer(
        &self,
        tenant: &Tenant,
        case: &Case,
        kind: StepKind,
    ) -> Result<Option<StepOutput>, Error> {
        let answered = case
            .steps
            .iter()
            .rfind(|step| step.kind == kind && step.outcome != StepOutcome::Unreachable);
        let Some(step) = answered else {
            return Ok(None);
        };

        let output = self
            .store
            .find_step_output(tenant, case.id, step.round, kind)
            .await?;
        output
            .map(|json| StepOutput::parse(kind, &json))
            .transpose()
    }
}
