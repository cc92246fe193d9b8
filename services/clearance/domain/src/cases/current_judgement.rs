//! What today's rules and trip say about a permitted car. It stands beside the decision, which a certificate has signed.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use time::{Date, Duration};
use tongguan_certificate::demands::Demands;
use tongguan_facts::Fact;
use tongguan_vocabulary::{CN_EXPORT, PartialDate};

use super::decision::{Decision, DecisionResult, Reason, RequestedDocument};
use super::evidence::{FactMap, RuleReason, RulesEvaluation};
use super::verdict::RuleEffect;
use super::{Case, State};

/// The events that come no earlier than the arrival.
const EVENTS_AT_DESTINATION: [Fact; 5] = [
    Fact::Arrival,
    Fact::Entry,
    Fact::Declaration,
    Fact::Clearance,
    Fact::RegistrationAtDestination,
];

/// The days that a car's contract plans today.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PlannedTrip {
    /// The day on which the car leaves China.
    pub departure: Date,
    /// The day on which it arrives.
    pub arrival: Date,
}

/// The trip and the buyer in today's version of a car's contract.
#[derive(Debug, Clone, Default)]
pub struct CurrentContract {
    /// `None` unless it has both days.
    pub trip: Option<PlannedTrip>,
    /// The kind and the purpose of the buyer, as far as it states them.
    pub buyer_facts: super::DeclaredFacts,
}

impl PlannedTrip {
    /// True if the case was decided for other days.
    pub fn differs_from(self, case: &Case) -> bool {
        case.trip.departure != Some(self.departure.into())
            || case.trip.arrival != Some(self.arrival.into())
    }

    /// The last day to ship for a voyage of this length; `None` unless the market sets a deadline for an event after the voyage.
    pub(super) fn find_last_day_to_ship(
        self,
        evaluation: &RulesEvaluation,
        facts: &FactMap,
    ) -> Option<Date> {
        let market = evaluation
            .verdicts()
            .iter()
            .find(|verdict| verdict.market != CN_EXPORT)?;
        let event = Fact::from_name(&market.ship_by_event)?;
        let voyage = (self.arrival - self.departure).max(Duration::ZERO);

        // An event such as the declaration follows the new arrival as it followed the one of the decision.
        let last_day_of = |fact: Fact| {
            facts
                .get(fact.name())?
                .as_str()?
                .parse()
                .ok()
                .map(PartialDate::last)
        };
        let time_after_arrival = last_day_of(event)
            .zip(last_day_of(Fact::Arrival))
            .map_or(Duration::ZERO, |(event, arrival)| {
                (event - arrival).max(Duration::ZERO)
            });

        let deadline = market
            .ship_by
            .filter(|_| EVENTS_AT_DESTINATION.contains(&event))?;
        Some(deadline.saturating_sub(voyage + time_after_arrival))
    }
}

/// The last day and the open requirements of a permitted car.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct CurrentJudgement {
    /// The submission that it belongs to.
    pub round: u32,
    /// The last day to ship.
    pub ship_by: Option<Date>,
    /// The planned departure.
    pub departure: Option<PartialDate>,
    /// The requirements that are still to be met.
    pub conditions: Vec<RuleReason>,
    /// The documents that they ask for.
    pub documents: Vec<RequestedDocument>,
    /// How a certified car meets the four demands by today's evidence.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub demands: Option<Box<Demands>>,
}

impl CurrentJudgement {
    /// The judgement by `result`; `None` if the decision of the case says the same, and
    /// the evidence is still that of the certificate.
    pub(super) fn find_news(
        case: &Case,
        result: &DecisionResult,
        planned: Option<PlannedTrip>,
        has_new_evidence: bool,
    ) -> Option<Self> {
        let decision = case.decision.as_ref()?;
        let judgement = Self {
            round: case.round,
            ship_by: result.ship_by,
            departure: planned
                .map(|trip| trip.departure.into())
                .or(case.trip.departure),
            conditions: list_conditions(&result.reasons).cloned().collect(),
            documents: result.missing_documents.clone(),
            demands: None,
        };
        (has_new_evidence || !judgement.repeats(decision)).then_some(judgement)
    }

    fn repeats(&self, decision: &Decision) -> bool {
        let ids = |rule: &RuleReason| rule.rule.clone();
        let codes = |documents: &[RequestedDocument]| -> BTreeSet<String> {
            documents
                .iter()
                .map(|document| document.code.clone())
                .collect()
        };

        self.ship_by == decision.ship_by
            && self
                .conditions
                .iter()
                .map(ids)
                .eq(list_conditions(&decision.reasons).map(ids))
            && codes(&self.documents) == codes(&decision.missing_documents)
    }
}

/// True for a requirement that a permitted car has still to meet.
pub fn is_condition(rule: &RuleReason) -> bool {
    rule.decisive && rule.effect == RuleEffect::Require
}

/// The requirements among the reasons that a permitted car has still to meet.
pub fn list_conditions(reasons: &[Reason]) -> impl Iterator<Item = &RuleReason> {
    reasons
        .iter()
        .map(|reason| &reason.rule)
        .filter(|rule| is_condition(rule))
}

impl Case {
    /// True from the licence until the certificate is used. Such a case keeps its trip, whatever its contract plans.
    pub fn awaits_exit_under_licence(&self) -> bool {
        (self.state == State::Licensed || self.is_certified())
            && !self.way_out.is_certificate_used()
    }
}
