//! One thing that stands against a car: a ban, or an open question and who may settle it.

use crate::cases::domain::case::Case;
use crate::cases::domain::decision::{ChangeAfterDecision, Reason, ReasonSeverity};
use crate::cases::domain::evidence::{RuleReason, RulesEvaluation};

/// The requirements that the inspection precedes the licence application and that its report is attached. They were met for the
/// licence. No re-inspection of a certified car can meet them, so they add nothing to the question of the replaced report.
const UNMET_BY_EVERY_REINSPECTION: [&str; 3] =
    ["CN-DOC-5", "CN-INS-3", "CHECK-INSPECTED-IN-FUTURE"];

/// Who can settle an objection. The heaviest sorts first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Weight {
    /// Nobody: its cause must end.
    Ban,
    /// Two officers of an authority, or of the tenant where no authority exists.
    Authority,
    /// Any two officers.
    TwoOfficers,
    /// Any officer.
    OneOfficer,
}

/// A ban or an open question.
#[derive(Debug, Clone)]
pub struct Objection {
    weight: Weight,
    ground: Ground,
}

#[derive(Debug, Clone)]
enum Ground {
    /// The vehicle or its inspection is not that of the decision.
    ChangeOfEvidence(String),
    /// A rule of a pack, or a check of this service.
    Rule {
        key: String,
        rule: Box<RuleReason>,
    },
    Other(String),
}

impl Objection {
    pub(super) fn new(weight: Weight, text: impl Into<String>) -> Self {
        let ground = Ground::Other(text.into());
        Self { weight, ground }
    }

    pub(super) fn from_change(change: ChangeAfterDecision) -> Self {
        Self {
            weight: if change.bans_export {
                Weight::Ban
            } else {
                Weight::OneOfficer
            },
            ground: Ground::ChangeOfEvidence(change.reason),
        }
    }

    /// The reason weighs as much as it would at a submission.
    pub(super) fn from_reason(
        reason: &Reason,
        evaluation: &RulesEvaluation,
        has_inspection: bool,
    ) -> Self {
        let verdicts = evaluation.verdicts();
        let weight = if reason.severity == ReasonSeverity::Refuses {
            Weight::Ban
        } else if has_inspection && UNMET_BY_EVERY_REINSPECTION.contains(&reason.rule_id()) {
            Weight::OneOfficer
        } else if reason.needs_authority() || verdicts.is_empty() {
            Weight::Authority
        } else if reason.needs_two_officers() {
            Weight::TwoOfficers
        } else {
            Weight::OneOfficer
        };

        // A check with other values is another question. A pack does not always send the values that its rule read.
        let rule = Box::new(reason.rule.clone());
        let is_from_pack = verdicts
            .iter()
            .flat_map(|verdict| &verdict.reasons)
            .any(|pack_rule| pack_rule.rule == rule.rule);
        let values = if is_from_pack {
            rule.verdict.as_str().to_owned()
        } else {
            rule.facts.join(", ")
        };
        let key = format!("{} [{values}]", rule.rule);

        Self {
            weight,
            ground: Ground::Rule { key, rule },
        }
    }

    /// Who can settle it.
    pub fn weight(&self) -> Weight {
        self.weight
    }

    /// The id of its rule, or else its sentence.
    pub fn name(&self) -> &str {
        match &self.ground {
            Ground::Rule { rule, .. } => &rule.rule,
            Ground::ChangeOfEvidence(text) | Ground::Other(text) => text,
        }
    }

    pub(super) fn describe(&self) -> String {
        match &self.ground {
            Ground::Rule { rule, .. } => {
                format!("{} decides otherwise now: {}", rule.rule, rule.en)
            }
            Ground::ChangeOfEvidence(text) | Ground::Other(text) => text.clone(),
        }
    }

    /// The text under which a case stores the officers' answer.
    pub(super) fn key(&self) -> String {
        match &self.ground {
            Ground::Rule { key, .. } => key.clone(),
            Ground::ChangeOfEvidence(text) | Ground::Other(text) => text.clone(),
        }
    }

    pub(super) fn is_settled_in(&self, case: &Case) -> bool {
        if case.settled_questions.is_empty() {
            return case.accepted_change == Some(self.describe());
        }
        case.settled_questions.contains(&self.key())
    }

    pub(super) fn is_change_of_evidence(&self) -> bool {
        matches!(self.ground, Ground::ChangeOfEvidence(_))
    }

    /// The rule or check that objects; `None` for another ground.
    pub fn rule(&self) -> Option<&RuleReason> {
        match &self.ground {
            Ground::Rule { rule, .. } => Some(rule),
            Ground::ChangeOfEvidence(_) | Ground::Other(_) => None,
        }
    }

    pub(super) fn rule_mut(&mut self) -> Option<&mut RuleReason> {
        match &mut self.ground {
            Ground::Rule { rule, .. } => Some(rule),
            Ground::ChangeOfEvidence(_) | Ground::Other(_) => None,
        }
    }
}

/// Describes the first objection and the first ban in full, and names the others.
pub(super) fn describe_objections(objections: &[&Objection]) -> Vec<String> {
    let first_ban = objections
        .iter()
        .position(|objection| objection.weight == Weight::Ban);

    let mut sentences = Vec::new();
    let mut names = Vec::new();
    for (index, objection) in objections.iter().enumerate() {
        if index == 0 || Some(index) == first_ban {
            sentences.push(objection.describe());
        } else if !names.contains(&objection.name()) {
            names.push(objection.name());
        }
    }

    if !names.is_empty() {
        sentences.push(format!("also open: {}", names.join(", ")));
    }
    sentences
}
