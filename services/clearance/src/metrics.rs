//! Metrics for the dashboards: decisions, refusing rules and clearing times.

use tongguan_meters::{CLEARANCE_DURATION, DECISIONS, RULES_REFUSED, label};

use crate::domain::cases::Case;
use crate::domain::cases::decision::{Decision, DecisionOutcome, ENGINE, ReasonSeverity};

/// Counts a stored decision.
pub(crate) fn record_decision(decision: &Decision) {
    let outcome = match decision.outcome {
        DecisionOutcome::Ready => "READY",
        DecisionOutcome::Refused => "REFUSED",
        DecisionOutcome::NeedsInformation => "NEEDS_INFORMATION",
    };
    let is_by_engine = decision.decided_by == ENGINE;
    let decider = if is_by_engine { "engine" } else { "officer" };
    DECISIONS.add(1, &[label("outcome", outcome), label("by", decider)]);

    // An officer's refusal still contains the engine's reasons, but the officer did not refuse because of them.
    if is_by_engine && decision.outcome == DecisionOutcome::Refused {
        let refusals = decision
            .reasons
            .iter()
            .filter(|reason| reason.severity == ReasonSeverity::Refuses);
        for reason in refusals {
            RULES_REFUSED.add(1, &[label("rule", reason.rule.rule.clone())]);
        }
    }
}

/// Counts the decision after an officer's call, unless it is still the engine's decision.
pub(crate) fn record_officer_decision(case: &Case) {
    if let Some(decision) = &case.decision
        && decision.decided_by != ENGINE
    {
        record_decision(decision);
    }
}

/// Records the time from a case's first submission to its first certificate.
pub(crate) fn record_clearing_time(duration: time::Duration) {
    CLEARANCE_DURATION.record(duration.as_seconds_f64(), &[]);
}
