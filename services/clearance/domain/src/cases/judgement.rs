//! The one judgement of a car: a pure function of its current evidence, the rules in force and the day.
//!
//! A submission is decided by [`decide_case`]. Every later step asks [`judge_car`], which decides the car in the same way and
//! names what stands against it beyond its decision. Only a [`Judgement`] makes an [`Approval`].

mod approval;
mod objection;
#[cfg(test)]
mod tests;

use std::borrow::Cow;
use std::collections::BTreeSet;

use time::Date;
use tongguan_facts::Fact;
use tongguan_vocabulary::evidence::FindingKind;
use tongguan_vocabulary::{PartialDate, Tenant};

use super::blocker::BlockerKind;
use super::case::{Case, VehicleSummary, is_about_sale};
use super::correction::{ChangedValues, Correction, CorrectionStatus};
use super::current_judgement::{CurrentJudgement, PlannedTrip};
use super::decision::{
    ChangeAfterDecision, Decision, DecisionInput, DecisionOutcome, DecisionResult, ENGINE, Reason,
    ReasonSeverity, decide_case, find_change_after_decision,
};
use super::evidence::{
    FactMap, GatheredEvidence, MaintenanceEvidence, RuleReason, RulesEvaluation,
};
use super::ground::Ground;
use super::reconcile::Reconciliation;
use super::{checks, sandbox};
pub use approval::{Approval, CaseStamp, StaleJudgement};
pub use objection::{Objection, Weight};

/// Everything by which a car is judged.
#[derive(Clone, Copy)]
pub struct JudgementInput<'a> {
    /// The tenant of the case.
    pub tenant: &'a Tenant,
    /// The case, with the decision in force.
    pub case: &'a Case,
    /// The current evidence.
    pub gathered: &'a GatheredEvidence,
    /// The stop orders and export bans that no officer has waived.
    pub blocker: Option<&'a ChangeAfterDecision>,
    /// `None` only if the rules cannot change the result: evidence and packs are those of the decision, or the evidence alone
    /// bans the car.
    pub rules: Option<RulesResult<'a>>,
    /// Today in China.
    pub day: Date,
}

/// The result of the rules in force for the current evidence.
#[derive(Clone, Copy)]
pub struct RulesResult<'a> {
    /// The comparison of the documents with the records.
    pub reconciliation: &'a Reconciliation,
    /// The facts that the rules read.
    pub facts: &'a FactMap,
    /// The verdicts of the rule packs.
    pub evaluation: &'a RulesEvaluation,
    /// The values that changed since the decision.
    pub changed_values: &'a ChangedValues,
    /// The trip that the contract plans today, if the licensed case was decided for another.
    pub planned_trip: Option<PlannedTrip>,
}

/// The objections to a car on one day, beyond the reasons that its decision knew.
#[derive(Debug, Clone)]
pub struct Judgement {
    stamp: CaseStamp,
    /// Also those that officers have settled.
    objections: Vec<Objection>,
    blocker: Option<ChangeAfterDecision>,
    evaluation: Option<RulesEvaluation>,
    vehicle: Option<VehicleSummary>,
    corrections: Vec<Correction>,
    avoids_ban_by_changes: bool,
    ship_by: Option<Date>,
    /// `None` if the rules were not asked, or if they say what the decision says.
    news: Option<CurrentJudgement>,
}

/// Judges a car. Only the service's `cases::service::judge` may call this, because it reads all
/// current evidence first.
pub fn judge_car(input: &JudgementInput<'_>) -> Judgement {
    let JudgementInput { case, gathered, .. } = *input;
    let decision = case.decision.as_ref();

    let change = decision.and_then(|decision| find_change_after_decision(decision, gathered));
    let mut judgement = Judgement {
        stamp: CaseStamp::of(case),
        objections: change
            .into_iter()
            .flat_map(Objection::from_change)
            .collect(),
        blocker: input.blocker.cloned(),
        evaluation: None,
        vehicle: VehicleSummary::from_evidence(gathered),
        corrections: Vec::new(),
        avoids_ban_by_changes: false,
        ship_by: decision.and_then(|decision| decision.ship_by),
        news: None,
    };
    let removed_theft = find_removed_theft(case, &judgement.objections);
    judgement.objections.extend(removed_theft);
    judgement
        .objections
        .extend(find_damage_on_record(case, gathered));
    let Some(rules) = input.rules else {
        return judgement;
    };

    let mut result = decide_again(input, rules);
    let for_planned_trip = rules
        .planned_trip
        .and_then(|trip| trip.find_last_day_to_ship(rules.evaluation, rules.facts));
    result.ship_by = for_planned_trip.or(result.ship_by);

    let objections = &mut judgement.objections;
    objections.extend(find_new_reasons(input, &result, rules.evaluation));
    objections.extend(find_missed_shipping_day(case, &result, input.day));
    objections.extend(find_unconfirmed_corrections(case, rules.changed_values));
    objections.extend(find_car_unlike_its_application(
        case,
        judgement.vehicle.as_ref(),
    ));

    let has_new_evidence = case.is_certified()
        && (!judgement.objections.is_empty() || judgement.vehicle != case.vehicle);
    Judgement {
        evaluation: Some(rules.evaluation.clone()),
        corrections: rules.changed_values.corrections.clone(),
        avoids_ban_by_changes: rules.changed_values.avoid_ban,
        ship_by: result.ship_by,
        news: CurrentJudgement::find_news(case, &result, rules.planned_trip, has_new_evidence),
        ..judgement
    }
}

/// Decides the car as a submission would.
fn decide_again(input: &JudgementInput<'_>, rules: RulesResult<'_>) -> DecisionResult {
    let case = input.case;

    // An issued certificate is judged by the version of the checks that its decision used, until a report adds damage.
    let damage = checks::list_inspected_damage(input.gathered);
    let checks = match &case.decision {
        Some(decision)
            if case.is_certified() && damage.is_subset(&decision.list_known_damage()) =>
        {
            decision.checks
        }
        _ => checks::VERSION,
    };
    let gathered = view_evidence_for_checks(input.gathered, checks);
    let result = decide_case(&DecisionInput {
        case,
        gathered: &gathered,
        reconciliation: rules.reconciliation,
        facts: rules.facts,
        judgement: rules.evaluation,
        checks,
    });
    sandbox::apply_forced_outcome(input.tenant, case.vin, result)
}

/// Checks before version 6 count an exporter's corrected readings too, and officers answered them with those values.
fn view_evidence_for_checks(gathered: &GatheredEvidence, checks: u32) -> Cow<'_, GatheredEvidence> {
    let mut evidence = Cow::Borrowed(gathered);
    let has_corrected = gathered
        .vehicle
        .as_ref()
        .is_some_and(|vehicle| !vehicle.corrected_readings.is_empty());
    if checks < 6
        && has_corrected
        && let Some(vehicle) = &mut evidence.to_mut().vehicle
    {
        vehicle
            .readings
            .splice(..0, vehicle.corrected_readings.drain(..));
        vehicle
            .readings
            .sort_by_key(|reading| reading.date.map(PartialDate::first));
    }
    evidence
}

/// Finds the reasons that the decision lacked, or that weigh more now. Officers who decided have answered the others.
fn find_new_reasons(
    input: &JudgementInput<'_>,
    result: &DecisionResult,
    evaluation: &RulesEvaluation,
) -> Vec<Objection> {
    if result.outcome == DecisionOutcome::Ready {
        return Vec::new();
    }

    let decision = input.case.decision.as_ref();
    let version = decision.map_or(0, |decision| decision.checks);
    let has_inspection = input.gathered.inspection.is_some();

    // More severe reasons sort first.
    let known_reasons = decision.map_or(&[][..], |decision| &decision.reasons);
    let was_known = |reason: &Reason| {
        known_reasons.iter().any(|known| {
            // Officers answered a question about the sale only for the days and the buyer that they saw.
            let is_same_question =
                !input.case.has_unjudged_trip || cited_terms(known).eq(cited_terms(reason));
            let has_same_values = known.rule.facts == reason.rule.facts
                || !checks::is_answered_by_value(version, reason.rule_id());
            known.rule_id() == reason.rule_id()
                && known.severity <= reason.severity
                && is_same_question
                && has_same_values
        })
    };
    let mut objections: Vec<Objection> = result
        .reasons
        .iter()
        .filter(|reason| reason.severity != ReasonSeverity::Informational && !was_known(reason))
        .map(|reason| Objection::from_reason(reason, evaluation, has_inspection))
        .collect();

    // A pack can refuse or ask without naming a rule.
    let names_ban = result
        .reasons
        .iter()
        .any(|reason| reason.severity == ReasonSeverity::Refuses);
    let is_unnamed_ban = result.outcome == DecisionOutcome::Refused && !names_ban;
    if is_unnamed_ban && !decision.is_some_and(Decision::is_prohibited) {
        objections.push(Objection::new(Weight::Ban, Ground::UnnamedBan));
    }
    if objections.is_empty() && decision.is_some_and(|decision| decision.decided_by == ENGINE) {
        objections.push(Objection::new(Weight::OneOfficer, Ground::UnnamedQuestion));
    }
    objections
}

/// The values of the trip and the buyer that a reason cites, each as `name = value`.
fn cited_terms(reason: &Reason) -> impl Iterator<Item = &String> {
    reason
        .rule
        .facts
        .iter()
        .filter(|fact| is_about_sale(fact) && !fact.starts_with(Fact::ApplicationDate.name()))
}

/// Objects if new evidence, new rules or a longer voyage have moved the last day to ship of a certified car before `day`. The last day that the
/// decision knew ends the certificate by itself.
fn find_missed_shipping_day(case: &Case, result: &DecisionResult, day: Date) -> Option<Objection> {
    let last_day = result.ship_by?;
    let decided_last_day = case.decision.as_ref()?.ship_by;

    let awaits_shipping = case.is_certified() && !case.way_out.is_certificate_used();
    let has_moved = decided_last_day.is_none_or(|decided| last_day < decided);
    (awaits_shipping && has_moved && last_day < day)
        .then(|| Objection::new(Weight::Ban, Ground::MissedLastDay { last_day }))
}

/// Objects to values that were changed in the exporter's favour. A certificate keeps its values and its last day, so its exporter
/// gains only by a change that avoids a ban.
fn find_unconfirmed_corrections(case: &Case, changed: &ChangedValues) -> Vec<Objection> {
    if case.is_certified() && !changed.avoid_ban {
        return Vec::new();
    }

    changed
        .corrections
        .iter()
        .filter(|correction| correction.status == CorrectionStatus::Open)
        .map(|correction| {
            let fact = correction.fact.clone();
            Objection::new(Weight::Authority, Ground::FavourableChange { fact })
        })
        .collect()
}

/// Objects to damage in the repair records that the decision did not know, also where no rule minds
/// it. Only an officer ends a suspension for such damage.
fn find_damage_on_record(case: &Case, gathered: &GatheredEvidence) -> Vec<Objection> {
    let Some(decision) = &case.decision else {
        return Vec::new();
    };

    let kinds: BTreeSet<FindingKind> = gathered
        .maintenance
        .iter()
        .flat_map(MaintenanceEvidence::list_damage)
        .filter(|kind| decision.list_recorded_damage().all(|known| known != *kind))
        .chain(case.list_suspending_damage())
        .collect();
    kinds
        .into_iter()
        .map(|kind| Objection::new(Weight::OneOfficer, Ground::DamageOnRecord { kind }))
        .collect()
}

/// Objects if a certificate was suspended for a theft whose mark is gone. A mark that only an
/// authority can remove is a blocker, and its removal needs no confirmation.
fn find_removed_theft(case: &Case, objections: &[Objection]) -> Option<Objection> {
    let question = Ground::removed_theft();
    let was_marked = case
        .late_blockers()
        .iter()
        .all(|blocker| blocker.kind != BlockerKind::Stolen)
        && case.grounds_of_suspension().iter().any(Ground::is_theft);
    let is_marked = objections
        .iter()
        .any(|objection| objection.to_ground().is_theft());

    let awaits_export = case.is_certified() && !case.way_out.is_certificate_used();
    (awaits_export
        && !is_marked
        && (was_marked || case.grounds_of_suspension().contains(&question)))
    .then(|| Objection::new(Weight::Authority, question))
}

/// Objects if the car that would be certified is not the one in its licence batch. An issued certificate keeps the licence's
/// values.
fn find_car_unlike_its_application(
    case: &Case,
    current: Option<&VehicleSummary>,
) -> Option<Objection> {
    if case.batch.is_none() || case.certificate().is_some() {
        return None;
    }

    let values = case
        .vehicle
        .as_ref()?
        .name_other_licensed_values(current?)?;
    Some(Objection::new(
        Weight::Authority,
        Ground::UnlikeApplication { values },
    ))
}

impl Judgement {
    /// A judgement with only this against the car, for tests of what follows from one.
    #[cfg(test)]
    pub(crate) fn for_test(case: &Case, change: Option<ChangeAfterDecision>) -> Self {
        let objections = change.into_iter().flat_map(Objection::from_change);
        Self {
            stamp: CaseStamp::of(case),
            objections: objections.collect(),
            blocker: None,
            evaluation: None,
            vehicle: None,
            corrections: Vec::new(),
            avoids_ban_by_changes: false,
            ship_by: None,
            news: None,
        }
    }

    /// Approves the car, or says what stands against it. `case` holds the officers' answers.
    pub fn approve(&self, case: &Case) -> Result<Approval, ChangeAfterDecision> {
        let open = self.open_objections(case);
        let blocker = self.blocker.as_ref().filter(|change| {
            let is_waived = |blocker| case.has_waived_blocker(blocker);
            change.bans_export || !change.blockers.iter().all(is_waived)
        });
        if open.is_empty() && blocker.is_none() {
            return Ok(Approval::from_judgement(self));
        }

        let mut sentences = objection::describe_objections(&open);
        let mut grounds: Vec<Ground> = open.into_iter().map(Objection::to_ground).collect();
        if let Some(change) = blocker {
            sentences.push(change.reason.clone());
            grounds.extend(change.grounds.iter().cloned());
        }
        Err(ChangeAfterDecision {
            reason: sentences.join("; "),
            grounds,
            bans_export: self.find_ban().is_some(),
            blockers: blocker.map_or_default(|change| change.blockers.clone()),
        })
    }

    /// Describes what forbids the export: evidence, a rule, a stop order or an authority's entry in the registry.
    pub fn find_ban(&self) -> Option<String> {
        let blocker = self.blocker.as_ref().filter(|change| change.bans_export);
        self.find_legal_ban()
            .or_else(|| blocker.map(|change| change.reason.clone()))
    }

    /// Describes the evidence or rule that forbids the export, and that the decision did not know.
    pub fn find_legal_ban(&self) -> Option<String> {
        self.objections
            .iter()
            .find(|objection| objection.weight() == Weight::Ban)
            .map(Objection::describe)
    }

    /// The bans, and the questions that no officer has settled. An answer was given for the evidence of its time, so a further
    /// change of evidence opens all questions again.
    pub fn open_objections(&self, case: &Case) -> Vec<&Objection> {
        let change = self
            .objections
            .iter()
            .find(|objection| objection.is_change_of_evidence());
        let is_change_settled = change.map(|change| change.is_settled_in(case));

        // Earlier releases stored only the accepted change. It stands for its effects on the rules too.
        let is_settled = |objection: &Objection| match is_change_settled {
            Some(false) => false,
            Some(true) if case.officer_answers.settled_questions().is_empty() => true,
            Some(true) | None => objection.is_settled_in(case),
        };
        self.objections
            .iter()
            .filter(|objection| objection.weight() == Weight::Ban || !is_settled(objection))
            .collect()
    }

    /// The rules and checks among the open objections, as the reasons of a decision would name them.
    pub fn list_open_reasons(&self, case: &Case) -> Vec<Reason> {
        let to_reason = |objection: &Objection| {
            Some(Reason {
                severity: match objection.weight() {
                    Weight::Ban => ReasonSeverity::Refuses,
                    _ => ReasonSeverity::NeedsInformation,
                },
                rule: objection.rule()?.clone(),
            })
        };
        self.open_objections(case)
            .into_iter()
            .filter_map(to_reason)
            .collect()
    }

    /// Records in the case that officers have answered the questions of this judgement. A ban is no question.
    pub fn settle_questions(&self, case: &mut Case) {
        let questions = self
            .objections
            .iter()
            .filter(|objection| objection.weight() != Weight::Ban);

        // The statement of sources reads from `accepted_change` that there was a reinstatement.
        let first_question = questions.clone().next().map(Objection::describe);
        let change = first_question.or_else(|| case.suspended_because().map(str::to_owned));
        case.officer_answers
            .record_reinstatement(change, questions.map(Objection::key).collect());
    }

    /// The verdicts of the rule packs; `None` if the judgement did not need them.
    pub fn evaluation(&self) -> Option<&RulesEvaluation> {
        self.evaluation.as_ref()
    }

    /// Reduces a judgement on incomplete evidence to what holds whatever is missing. `None` if nothing bans the car.
    pub fn into_bans(mut self) -> Option<Self> {
        self.objections
            .retain(|objection| objection.weight() == Weight::Ban);
        self.find_ban().is_some().then_some(self)
    }

    /// True if the car escapes a ban only by changed values that nobody has confirmed, and no submission will ask for that.
    pub fn rests_on_unconfirmed_values(&self, case: &Case) -> bool {
        self.avoids_ban_by_changes && !case.can_be_submitted() && self.approve(case).is_err()
    }

    /// The last day and the conditions of the car, if they are not those of its decision.
    pub fn news(&self) -> Option<&CurrentJudgement> {
        self.news.as_ref()
    }

    /// The rules that object or set a condition, so that their texts can be filled in.
    pub fn cited_rules_mut(&mut self) -> Vec<&mut RuleReason> {
        let conditions = self.news.iter_mut().flat_map(|news| &mut news.conditions);
        self.objections
            .iter_mut()
            .filter_map(Objection::rule_mut)
            .chain(conditions)
            .collect()
    }
}
