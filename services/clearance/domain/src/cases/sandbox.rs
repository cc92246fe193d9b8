//! Magic VINs that force a sandbox case into a given state; the gateway lists them.
//!
//! They force only PARKED and the outcome of the decision. Every other state follows from a call or from the sandbox's clock, as
//! it does elsewhere. Cases of other tenants are not affected, and a forced decision says so in its reasons.

use tongguan_vocabulary::{Tenant, Vin};

use super::decision::{DecisionOutcome, DecisionResult, Reason, ReasonSeverity};
use super::evidence::RuleReason;
use super::verdict::RuleVerdict;

/// State that a VIN forces.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ForcedState {
    /// The registry is never reached, so the case is parked again and again.
    Parked,
    /// The outcome of the decision, whatever the rules and documents say.
    Decided(DecisionOutcome),
}

/// Magic VINs with valid check digits and a maker that does not exist.
pub const MAGIC_VINS: [(&str, ForcedState); 4] = [
    ("000SANDB6R0000014", ForcedState::Parked),
    (
        "000SANDB8R0000015",
        ForcedState::Decided(DecisionOutcome::NeedsInformation),
    ),
    (
        "000SANDBXR0000016",
        ForcedState::Decided(DecisionOutcome::Ready),
    ),
    (
        "000SANDB1R0000017",
        ForcedState::Decided(DecisionOutcome::Refused),
    ),
];

/// The state forced on this tenant's case; `None` if the tenant is not a sandbox.
pub fn forced_state(tenant: &Tenant, vin: Vin) -> Option<ForcedState> {
    let entry = MAGIC_VINS
        .into_iter()
        .filter(|_| tenant.is_sandbox())
        .find(|(magic, _)| *magic == vin.as_str());
    entry.map(|(_, forced)| forced)
}

/// In a sandbox, replaces the outcome of a decision if the VIN is a magic one, and puts a reason that says so first.
pub fn apply_forced_outcome(
    tenant: &Tenant,
    vin: Vin,
    mut result: DecisionResult,
) -> DecisionResult {
    let Some(ForcedState::Decided(outcome)) = forced_state(tenant, vin) else {
        return result;
    };

    let severity = match outcome {
        DecisionOutcome::Ready => ReasonSeverity::Informational,
        DecisionOutcome::Refused => ReasonSeverity::Refuses,
        DecisionOutcome::NeedsInformation => ReasonSeverity::NeedsInformation,
    };
    let rule = RuleReason {
        rule: "SANDBOX-FORCED".to_owned(),
        verdict: RuleVerdict::Satisfied,
        decisive: true,
        en: "a magic VIN of the sandbox forces this outcome; no rule does".to_owned(),
        zh: "沙箱专用车架号强制得出此结论，并非规则所致".to_owned(),
        confidence: "high".to_owned(),
        ..RuleReason::default()
    };

    result.outcome = outcome;
    result.reasons.insert(0, Reason { severity, rule });
    result
}

#[cfg(test)]
mod tests {
    use tongguan_vocabulary::CheckDigit;

    use super::*;

    #[test]
    fn magic_vin_forces_a_state_only_in_sandboxes() {
        let sandbox = "sandbox-a".parse().unwrap();
        let real = "acme".parse().unwrap();
        for (text, expected) in MAGIC_VINS {
            let vin: Vin = text.parse().unwrap();
            assert_eq!(vin.check_digit(), CheckDigit::Matches, "{vin}");
            assert_eq!(forced_state(&sandbox, vin), Some(expected));
            assert_eq!(forced_state(&real, vin), None);
        }
        let other = "LSVWY4180KN246094".parse().unwrap();
        assert_eq!(forced_state(&sandbox, other), None);
    }

    #[test]
    fn outcome_forced_by_a_magic_vin_is_explained_in_the_first_reason() {
        let result = DecisionResult {
            outcome: DecisionOutcome::NeedsInformation,
            reasons: Vec::new(),
            missing_facts: Vec::new(),
            missing_documents: Vec::new(),
            ship_by: None,
            apply_by: None,
        };
        let refused = "000SANDB1R0000017".parse().unwrap();
        let forced = apply_forced_outcome(&"sandbox-a".parse().unwrap(), refused, result);
        assert_eq!(forced.outcome, DecisionOutcome::Refused);
        assert_eq!(forced.reasons[0].rule.rule, "SANDBOX-FORCED");
        assert_eq!(forced.reasons[0].severity, ReasonSeverity::Refuses);
    }
}
