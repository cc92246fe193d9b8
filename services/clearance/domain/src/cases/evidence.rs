//! Evidence from other services in this service's own types, stored as it was read for a decision.

use serde::{Deserialize, Serialize};
use time::Date;
use tongguan_certificate::demands::Words;
pub use tongguan_vocabulary::evidence::{
    CarFinding, FactMap, GatheredEvidence, Inspection as InspectionEvidence, InspectionHistory,
    Maintenance as MaintenanceEvidence, Notice, Prohibition, Reading, Transfer,
    Vehicle as VehicleEvidence,
};
use tongguan_vocabulary::stored_text::FactBrackets;

use super::verdict::{MarketOutcome, RuleEffect, RuleVerdict};

/// One market's answer.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct MarketVerdict {
    /// Market code.
    pub market: String,
    /// What the market's pack concludes.
    pub outcome: MarketOutcome,
    /// Reasons.
    pub reasons: Vec<RuleReason>,
    /// Facts still to be supplied.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub missing_facts: Vec<MissingFact>,
    /// Documents still to be produced.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub missing_documents: Vec<NeededDocument>,
    /// Last day on which the outcome still holds.
    pub ship_by: Option<Date>,
    /// The event of the trip that this day refers to, such as `trip.arrival`.
    pub ship_by_event: String,
    /// Last day on which the pack allows the application for the licence.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub apply_by: Option<Date>,
    /// Version of the pack.
    pub version: String,
    /// SHA-256 of the pack, hex.
    pub digest: String,
    /// Version of the evaluator.
    pub engine: String,
    /// Id of the evaluator's recorded decision.
    pub decision: String,
}

/// Result of one rule.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct RuleReason {
    /// Id of the rule.
    pub rule: String,
    /// Whether the car meets the rule.
    pub verdict: RuleVerdict,
    /// What follows if it does not.
    pub effect: RuleEffect,
    /// True if this rule determined the outcome.
    pub decisive: bool,
    /// Text in English.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub en: String,
    /// Text in Chinese.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub zh: String,
    /// Text in Russian, if there is one. Shown to readers, never stored.
    #[serde(skip)]
    pub ru: String,
    /// Category of the rule, such as `age`. It comes with the texts, and is never stored.
    #[serde(skip)]
    pub category: String,
    /// The legal instrument.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub instrument: String,
    /// Web address of the instrument.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub url: String,
    /// Confidence: high, medium or low.
    pub confidence: String,
    /// Facts used, each as `name = value`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub facts: Vec<String>,
    /// Missing facts that would settle the rule.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub missing_facts: Vec<String>,
    /// Missing documents that would meet the requirement.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub missing_documents: Vec<String>,
    /// The names of those documents. They come with the texts.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub document_names: Option<Box<Words>>,
    /// Who can meet the requirement.
    pub cure: String,
}

impl RuleReason {
    /// True for a rule of China's law.
    pub fn is_of_china(&self) -> bool {
        self.rule.starts_with("CN-")
    }

    /// The English text, which then holds for every car.
    pub fn english_without_facts(&self) -> &str {
        FactBrackets::ENGLISH.remove_facts(&self.en)
    }

    /// The Chinese text, which then holds for every car.
    pub fn chinese_without_facts(&self) -> &str {
        FactBrackets::CHINESE.remove_facts(&self.zh)
    }

    /// The Russian text, which then holds for every car.
    pub fn russian_without_facts(&self) -> &str {
        FactBrackets::ENGLISH.remove_facts(&self.ru)
    }

    /// A short name for a requirement: the documents that it asks for, or else its text.
    pub fn to_name(&self) -> Words {
        let names = self.document_names.as_deref().cloned().unwrap_or_default();
        let or_text = |name: String, text: &str| {
            if name.is_empty() {
                text.to_owned()
            } else {
                name
            }
        };
        Words {
            en: or_text(names.en, self.english_without_facts()),
            zh: or_text(names.zh, self.chinese_without_facts()),
            ru: or_text(names.ru, self.russian_without_facts()),
        }
    }

    /// True if the car violates a rule that prohibits its export or registration, and this rule determined the outcome.
    pub fn is_ban(&self) -> bool {
        self.decisive
            && self.verdict == RuleVerdict::Violated
            && matches!(
                self.effect,
                RuleEffect::Prohibit | RuleEffect::NotRegistrable
            )
    }

    /// Returns true if only codes are stored. The texts are in the pack that decided.
    pub fn lacks_texts(&self) -> bool {
        self.en.is_empty()
    }

    /// Copies the texts of the same rule from `source`. The stored result does not change.
    pub fn copy_texts(&mut self, source: Self) {
        self.en = source.en;
        self.zh = source.zh;
        self.ru = source.ru;
        self.instrument = source.instrument;
        self.url = source.url;
        self.document_names = source.document_names;
        self.facts = source.facts;
    }
}

/// A fact still to be supplied.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct MissingFact {
    /// Its name.
    pub name: String,
    /// Rules that need it.
    pub rules: Vec<String>,
    /// In English.
    pub en: String,
    /// In Chinese.
    pub zh: String,
}

/// A document still to be produced.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct NeededDocument {
    /// Its code.
    pub code: String,
    /// Who can produce it.
    pub who: String,
    /// Step before which it is needed; empty if the rule does not say.
    pub when: String,
    /// Rules that ask for it.
    pub rules: Vec<String>,
    /// Event that it must precede. Empty unless it is available, but was issued too late or has no date of issue. `None` in older
    /// stored verdicts.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub late_for: Option<String>,
}

/// Verdicts of the evaluator, or the reason why it refused the facts.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RulesEvaluation {
    /// One verdict per market, China's first.
    Verdicts(Vec<MarketVerdict>),
    /// The facts were refused, or there is no such market.
    Refused {
        /// Stable code, such as MARKET_UNKNOWN.
        code: String,
        /// Error message, one sentence.
        message: String,
        /// Wrong facts, as `name: what is wrong`.
        fields: Vec<String>,
    },
}

impl RulesEvaluation {
    /// The verdicts, China's first; none if the facts were refused.
    pub fn verdicts(&self) -> &[MarketVerdict] {
        match self {
            Self::Verdicts(verdicts) => verdicts,
            Self::Refused { .. } => &[],
        }
    }

    /// True if China's pack or the market's prohibits the export.
    pub fn is_prohibited(&self) -> bool {
        let mut verdicts = self.verdicts().iter();
        verdicts.any(|verdict| verdict.outcome == MarketOutcome::Prohibited)
    }

    /// The facts without those that were refused; `None` if none of them was.
    pub fn remove_refused_facts(&self, facts: &FactMap) -> Option<FactMap> {
        let Self::Refused { fields, .. } = self else {
            return None;
        };

        let mut readable = facts.clone();
        for field in fields {
            let path = field.strip_prefix("facts.").unwrap_or(field);
            readable.retain(|name, _| {
                !path
                    .strip_prefix(name.as_str())
                    .is_some_and(|rest| rest.starts_with([':', '[', '.']))
            });
        }
        (readable.len() < facts.len()).then_some(readable)
    }
}
