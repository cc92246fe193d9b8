//! Collects the input of [`judge_car`], and asks the rules only if they can change its result.

use futures::{FutureExt as _, StreamExt as _, TryStreamExt as _};
use time::Date;
use tongguan_vocabulary::{CN_EXPORT, Tenant};

use super::Judge;
use super::current_evidence::{CurrentEvidence, PackDigests};
use super::evidence_set::{EvidenceSet, StepOutput};
use crate::cases::domain::Case;
use crate::cases::domain::car_history::STRANGERS_CLAIM;
use crate::cases::domain::decision::Decision;
use crate::cases::domain::evidence::{FactMap, RulesEvaluation};
use crate::cases::domain::journal::{StepKind, StepOutcome};
use crate::cases::domain::judgement::{Judgement, JudgementInput, RulesResult, judge_car};
use crate::cases::domain::reconcile::reconcile_sources;
use crate::error::Error;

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
pub(super) struct JudgedCase {
    pub(super) judgement: Judgement,
    /// `None` if the rules were not asked.
    pub(super) evidence: Option<Box<EvidenceSet>>,
}

impl CurrentEvidence {
    /// Judges by the evidence alone. The result is complete only if it bans the car, or if the evidence matches the decision.
    pub(super) fn judge_without_rules(&self, tenant: &Tenant, case: &Case, day: Date) -> Judgement {
        judge_car(&JudgementInput {
            tenant,
            case,
            gathered: &self.gathered,
            blocker: self.find_blocker(case).as_ref(),
            rules: None,
            day,
        })
    }
}

impl Judge {
    /// Judges the car of a complete case for a caller who acts on the result. Fails if a service is down, unless the evidence
    /// that could be read bans the car.
    pub(crate) async fn judge_for_action(
        &self,
        tenant: &Tenant,
        case: &Case,
        day: Date,
    ) -> Result<Judgement, Error> {
        let purpose = Purpose::Action;
        let mut current = self.read_vehicles_and_blockers(tenant, &[case]).await?;
        let packs = self
            .add_inspections_and_read_packs(tenant, &[case], &mut current, purpose)
            .await;
        let evidence = current.pop().ok_or(Error::CaseNotFound { id: case.id })?;

        let in_force = match packs {
            Ok(in_force) => in_force,
            Err(outage) => {
                let judgement = evidence.judge_without_rules(tenant, case, day);
                return judgement.into_bans().ok_or_else(|| outage.into());
            }
        };
        let context = JudgingContext {
            tenant,
            in_force: &in_force,
            purpose,
            day,
        };
        Ok(self
            .judge_case(context, case, evidence)
            .boxed()
            .await?
            .judgement)
    }

    /// Describes the evidence that stands against a car which is said to have left on `exit_day`. The rules are not asked, because their
    /// changes up to the certificate's expiry have suspended it, and later ones do not reach back.
    pub(crate) async fn find_objection_to_exported_car(
        &self,
        tenant: &Tenant,
        case: &Case,
        exit_day: Date,
    ) -> Result<Option<String>, Error> {
        let exported = Case {
            is_certificate_used: true,
            ..case.clone()
        };
        let (mut current, _) = self
            .read_current_evidence(tenant, &[&exported], Purpose::Action)
            .await?;
        let mut evidence = current.pop().ok_or(Error::CaseNotFound { id: case.id })?;

        // The deregistration that follows an export does not stand against it.
        if let Some(vehicle) = &mut evidence.gathered.vehicle {
            vehicle.deregistered.take_if(|day| day.last() >= exit_day);
        }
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
        let (current, in_force) = self.read_current_evidence(tenant, cases, purpose).await?;
        let context = JudgingContext {
            tenant,
            in_force: &in_force,
            purpose,
            day,
        };

        let mut judgements = Vec::with_capacity(cases.len());
        for (case, mut evidence) in cases.iter().zip(current) {
            // The deregistration that follows an export does not stand against it.
            if case.is_certificate_used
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

    /// Judges the car of a complete case by its current evidence. Stores the last day and the conditions of a permitted car that
    /// has not left, if they have changed.
    pub(super) async fn judge_case(
        &self,
        context: JudgingContext<'_>,
        case: &Case,
        mut current: CurrentEvidence,
    ) -> Result<JudgedCase, Error> {
        let stored = current.stored_judgement.take();
        let judged = self.judge_current_evidence(context, case, current).await?;

        let is_followed = case.state.is_cleared_for_export() && !case.is_certificate_used;
        // A ban by the evidence alone says nothing about the rules.
        let knows_rules = judged.evidence.is_some() || judged.judgement.find_legal_ban().is_none();
        let news = judged.judgement.news();
        if is_followed
            && knows_rules
            && context.purpose != Purpose::Declaration
            && news != stored.as_ref()
        {
            self.store
                .save_current_judgement(context.tenant, case.id, news)
                .await?;
        }
        Ok(judged)
    }

    async fn judge_current_evidence(
        &self,
        context: JudgingContext<'_>,
        case: &Case,
        mut current: CurrentEvidence,
    ) -> Result<JudgedCase, Error> {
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
                return Ok(JudgedCase {
                    judgement,
                    evidence: None,
                });
            }
        }

        if case.compliance != current.compliance
            || case.admitted_bars != current.admitted_bars
            || !current.changed_buyer_facts.is_empty()
        {
            let mut with_new_status = Case {
                compliance: current.compliance.clone(),
                admitted_bars: current.admitted_bars.clone(),
                ..case.clone()
            };
            with_new_status
                .declared
                .extend(current.changed_buyer_facts.clone());
            let judged = self
                .judge_with_rules(context, &with_new_status, current.clone())
                .await?;

            // Once the licence is granted, a new standing of the exporter or a new buyer objects only if it bans the export.
            let only_asks = judged.judgement.find_legal_ban().is_none()
                && !judged.judgement.open_objections(case).is_empty();
            if case.licence.is_none() || !only_asks {
                return Ok(judged);
            }
        }
        self.judge_with_rules(context, case, current).await
    }

    async fn judge_with_rules(
        &self,
        context: JudgingContext<'_>,
        case: &Case,
        current: CurrentEvidence,
    ) -> Result<JudgedCase, Error> {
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
            compliance: case.compliance.clone(),
            gathered,
            ..EvidenceSet::default()
        });

        // Maintenance records are looked up only for a submission, so what the last one found still counts.
        if let Some(records) = self
            .read_latest_answer(tenant, case, StepKind::Maintenance)
            .await?
        {
            evidence.add_output(records, case);
        }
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
                planned_trip: current.planned_trip,
            }),
            day: context.day,
        });
        let packs = evidence.rule_pack_references();
        self.peers
            .add_rule_texts(tenant, &evidence.facts, &packs, judgement.cited_rules_mut())
            .await?;

        evidence.corrections = changed_values.corrections;
        Ok(JudgedCase {
            judgement,
            evidence: Some(evidence),
        })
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
            let skip_texts = self.stores_reason_codes();
            return Ok(self
                .peers
                .evaluate_case(tenant, facts, case, skip_texts)
                .await?);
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
