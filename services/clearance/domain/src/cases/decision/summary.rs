//! The part of a decision that is needed to issue its certificate, and to compare it with current evidence.

use serde::Deserialize;
use serde_json::Value;
use time::{Date, OffsetDateTime};
use tongguan_facts::Fact;
use uuid::Uuid;

use super::{Decider, Decision, DecisionOutcome, EvidenceReference, RulePackReference};
use crate::cases::reconcile::Reconciliation;
use crate::cases::verdict::MarketOutcome;

/// A decision without its reasons and most of its facts. It is never stored or shown.
#[derive(Debug, Deserialize)]
#[serde(from = "StoredDecision")]
pub struct DecisionSummary(pub Decision);

#[derive(Deserialize)]
struct StoredDecision {
    id: Uuid,
    outcome: DecisionOutcome,
    ship_by: Option<Date>,
    apply_by: Option<Date>,
    packs: Vec<RulePackReference>,
    engine: String,
    #[serde(default)]
    checks: u32,
    evidence: Vec<EvidenceReference>,
    facts: FactsForReevaluation,
    #[serde(default)]
    #[serde(rename = "backing")]
    fact_sources: Option<crate::cases::sources::FactSources>,
    decided_by: String,
    decider: Option<Decider>,
    decided_at: OffsetDateTime,
    by_override: bool,
    market_verdict: MarketOutcome,
    china_verdict: MarketOutcome,
    reconciliation: Reconciliation,
    simulated: bool,
}

/// The facts that [`Decision::is_for_application_date`] and [`super::find_change_after_decision`] compare.
#[derive(Deserialize)]
struct FactsForReevaluation {
    #[serde(rename = "trip.application_date")]
    applied: Option<Value>,
    #[serde(rename = "registry.prohibited")]
    prohibited: Option<Value>,
    #[serde(rename = "inspection.passed")]
    passed: Option<Value>,
}

impl From<StoredDecision> for DecisionSummary {
    fn from(row: StoredDecision) -> Self {
        let facts = [
            (Fact::ApplicationDate.name(), row.facts.applied),
            (Fact::Prohibitions.name(), row.facts.prohibited),
            (Fact::InspectionPassed.name(), row.facts.passed),
        ];
        let to_fact = |(name, value): (&str, Option<Value>)| Some((name.to_owned(), value?));

        Self(Decision {
            id: row.id,
            outcome: row.outcome,
            reasons: Vec::new(),
            missing_facts: Vec::new(),
            missing_documents: Vec::new(),
            ship_by: row.ship_by,
            apply_by: row.apply_by,
            packs: row.packs,
            evaluations: Vec::new(),
            engine: row.engine,
            checks: row.checks,
            evidence: row.evidence,
            facts: facts.into_iter().filter_map(to_fact).collect(),
            fact_sources: row.fact_sources,
            inputs_sha256: String::new(),
            decided_by: row.decided_by,
            decider: row.decider,
            officer_reason: String::new(),
            decided_at: row.decided_at,
            by_override: row.by_override,
            market_verdict: row.market_verdict,
            china_verdict: row.china_verdict,
            reconciliation: row.reconciliation,
            simulated: row.simulated,
        })
    }
}
