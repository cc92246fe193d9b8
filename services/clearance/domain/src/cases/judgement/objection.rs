//! One thing that stands against a car: a ban, or an open question and who may settle it.

use crate::cases::case::Case;
use crate::cases::decision::{ChangeAfterDecision, Reason, ReasonSeverity};
use crate::cases::evidence::{RuleReason, RulesEvaluation};
use crate::cases::ground::Ground;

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
    cause: Cause,
}

#[derive(Debug, Clone)]
enum Cause {
    /// A rule of a pack, or a check of this service. It gets its texts after the judgement.
    Rule {
        key: String,
        rule: Box<RuleReason>,
    },
    Ground(Ground),
}

impl Objection {
    pub(super) fn new(weight: Weight, ground: Ground) -> Self {
        let cause = Cause::Ground(ground);
        Self { weight, cause }
    }

    pub(super) fn from_change(change: ChangeAfterDecision) -> impl Iterator<Item = Self> {
        let weight = if change.bans_export {
            Weight::Ban
        } else {
            Weight::OneOfficer
        };
        let grounds = change.grounds.into_iter();
        grounds.map(move |ground| Self::new(weight, ground))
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
            cause: Cause::Rule { key, rule },
        }
    }

    /// Who can settle it.
    pub fn weight(&self) -> Weight {
        self.weight
    }

    /// The id of its rule, or else its sentence.
    pub fn name(&self) -> String {
        self.rule()
            .map_or_else(|| self.describe(), |rule| rule.rule.clone())
    }

    pub(super) fn to_ground(&self) -> Ground {
        match &self.cause {
            Cause::Rule { rule, .. } => Ground::Rule {
                id: rule.rule.clone(),
                text: rule.en.clone(),
            },
            Cause::Ground(ground) => ground.clone(),
        }
    }

    pub(super) fn describe(&self) -> String {
        self.to_ground().to_string()
    }

    /// The text under which a case stores the officers' answer.
    pub(super) fn key(&self) -> String {
        match &self.cause {
            Cause::Rule { key, .. } => key.clone(),
            Cause::Ground(ground) => ground.to_string(),
        }
    }

    pub(super) fn is_settled_in(&self, case: &Case) -> bool {
        if case.officer_answers.settled_questions().is_empty() {
            return case.officer_answers.accepted_change() == Some(&self.describe());
        }
        case.officer_answers
            .settled_questions()
            .contains(&self.key())
    }

    /// True for the question that remains when the mark of a theft is removed.
    pub fn is_removed_theft(&self) -> bool {
        matches!(&self.cause, Cause::Ground(ground) if *ground == Ground::removed_theft())
    }

    /// True for damage that a later lookup has found in the repair records.
    pub fn is_damage_on_record(&self) -> bool {
        matches!(self.cause, Cause::Ground(Ground::DamageOnRecord { .. }))
    }

    pub(super) fn is_change_of_evidence(&self) -> bool {
        matches!(&self.cause, Cause::Ground(ground) if ground.is_change_of_evidence())
    }

    /// The rule or check that objects; `None` for another ground.
    pub fn rule(&self) -> Option<&RuleReason> {
        match &self.cause {
            Cause::Rule { rule, .. } => Some(rule),
            Cause::Ground(_) => None,
        }
    }

    pub(super) fn rule_mut(&mut self) -> Option<&mut RuleReason> {
        match &mut self.cause {
            Cause::Rule { rule, .. } => Some(rule),
            Cause::Ground(_) => None,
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

#[cfg(test)]
mod tests {
    use tongguan_vocabulary::evidence::FindingKind;

    use super::*;
    use crate::cases::evidence::MarketVerdict;

    /// Cases of version 0.6.0 have their officers' answers under these very texts.
    #[test]
    fn keys_of_stored_answers_never_change() {
        let text = str::to_owned;
        let frozen = [
            (
                Ground::VehicleUnregistered,
                "the vehicle is no longer in the registry",
            ),
            (
                Ground::InspectionWithdrawn { id: text("a1") },
                "the inspection a1 was withdrawn",
            ),
            (
                Ground::InspectionToConfirm {
                    report_number: text("R-1"),
                },
                "the body is asked to confirm values that inspection report R-1 may not state",
            ),
            (
                Ground::InspectionReplaced {
                    old_id: text("a1"),
                    new_id: text("b2"),
                },
                "the inspection a1 was replaced by b2",
            ),
            (
                Ground::InspectionUnderReview { id: text("a1") },
                "inspection a1 is under review since the decision",
            ),
            (
                Ground::DamageOnRecord {
                    kind: FindingKind::Flood,
                },
                "the repair records now show FLOOD",
            ),
            (
                Ground::UnnamedQuestion,
                "the rules ask for more than they did",
            ),
            (
                Ground::FavourableChange {
                    fact: text("vehicle.steering"),
                },
                "vehicle.steering was changed in the exporter's favour",
            ),
            (
                Ground::UnlikeApplication {
                    values: text("brand, model"),
                },
                "the car differs from its licence application in brand, model",
            ),
        ];

        for (ground, key) in frozen {
            assert_eq!(Objection::new(Weight::OneOfficer, ground).key(), key);
        }
    }

    #[test]
    fn key_of_a_rule_has_its_verdict_and_that_of_a_check_its_values() {
        let rule = RuleReason {
            rule: "KZ-1".into(),
            verdict: "UNKNOWN".into(),
            facts: vec!["a = 1".into(), "b = 2".into()],
            en: "It is too old.".into(),
            ..RuleReason::default()
        };
        let reason = Reason {
            severity: ReasonSeverity::NeedsInformation,
            rule: rule.clone(),
        };

        for (rules_of_pack, key) in [
            (vec![rule], "KZ-1 [UNKNOWN]"),
            (Vec::new(), "KZ-1 [a = 1, b = 2]"),
        ] {
            let evaluation = RulesEvaluation::Verdicts(vec![MarketVerdict {
                reasons: rules_of_pack,
                ..MarketVerdict::default()
            }]);

            let objection = Objection::from_reason(&reason, &evaluation, true);

            assert_eq!(objection.key(), key);
            assert_eq!(
                objection.describe(),
                "KZ-1 decides otherwise now: It is too old."
            );
        }
    }
}
