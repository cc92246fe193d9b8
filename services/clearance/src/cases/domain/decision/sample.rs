//! A decision for tests.

use time::macros::datetime;
use uuid::Uuid;

use super::{Decision, DecisionOutcome};
use crate::cases::domain::evidence::FactMap;
use crate::cases::domain::reconcile::Reconciliation;
use crate::cases::domain::verdict::MarketOutcome;

pub(crate) fn sample_decision(outcome: DecisionOutcome) -> Decision {
    Decision {
        id: Uuid::nil(),
        outcome,
        reasons: Vec::new(),
        missing_facts: Vec::new(),
        missing_documents: Vec::new(),
        ship_by: None,
        apply_by: None,
        packs: Vec::new(),
        evaluations: Vec::new(),
        engine: String::new(),
        checks: 0,
        evidence: Vec::new(),
        facts: FactMap::new(),
        fact_sources: None,
        inputs_sha256: String::new(),
        decided_by: "engine".into(),
        decider: None,
        officer_reason: String::new(),
        decided_at: datetime!(2026-03-02 04:00 UTC),
        by_override: false,
        market_verdict: MarketOutcome::default(),
        china_verdict: MarketOutcome::default(),
        reconciliation: Reconciliation::default(),
        simulated: true,
    }
}
