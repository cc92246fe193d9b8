//! The reasons of a decision, as rules, checks, blockers and corrections give them.

use serde::{Deserialize, Serialize};

use super::evidence::RuleReason;
use super::verdict::{RuleEffect, RuleVerdict};

/// The effect of a reason on the outcome, the most severe first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum ReasonSeverity {
    /// Refuses the export.
    Refuses,
    /// Asks for information or a person's decision.
    #[serde(rename = "ASKS")]
    NeedsInformation,
    /// For information only.
    #[serde(rename = "TELLS")]
    Informational,
}

/// One reason for a decision: the result of a rule or check, and its effect on the outcome.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Reason {
    /// Its effect on the outcome.
    #[serde(rename = "weight")]
    pub severity: ReasonSeverity,
    /// The rule with its texts.
    pub rule: RuleReason,
}

impl Reason {
    /// The id of the rule or check behind this reason.
    pub fn rule_id(&self) -> &str {
        &self.rule.rule
    }
}

/// A sentence in the two languages that a decision stores.
pub(crate) struct BilingualSentence {
    pub(super) en: String,
    pub(super) zh: String,
}

impl BilingualSentence {
    pub(crate) fn new(en: &str, zh: &str) -> Self {
        Self {
            en: en.to_owned(),
            zh: zh.to_owned(),
        }
    }

    /// Builds a reason of a decision with this sentence as its text and `rule` as its id.
    pub(crate) fn into_reason(self, rule: String, severity: ReasonSeverity) -> Reason {
        let effect = match severity {
            ReasonSeverity::Refuses => RuleEffect::Prohibit,
            ReasonSeverity::NeedsInformation => RuleEffect::Refer,
            ReasonSeverity::Informational => RuleEffect::Warn,
        };
        let rule = RuleReason {
            rule,
            verdict: RuleVerdict::Violated,
            effect,
            decisive: severity != ReasonSeverity::Informational,
            en: self.en,
            zh: self.zh,
            confidence: "high".to_owned(),
            cure: "authority".to_owned(),
            ..RuleReason::default()
        };
        Reason { severity, rule }
    }
}
