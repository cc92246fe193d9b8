//! Tests of what stands against a certified car, and of which answers settle it.

use time::macros::date;
use tongguan_vocabulary::CN_EXPORT;

use super::*;
use crate::cases::State;
use crate::cases::decision::EvidenceReference;
use crate::cases::evidence::{InspectionEvidence, MarketVerdict, VehicleEvidence};
use crate::cases::verdict::EvidenceOrigin;
use crate::samples::sample_case;
use crate::samples::sample_decision;

/// A case that was certified on the inspection `first`, with what is known about it now.
struct Situation {
    case: Case,
    inspection: &'static str,
    market: MarketVerdict,
    changed_values: ChangedValues,
    day: Date,
}

impl Situation {
    fn unchanged() -> Self {
        let decision = Decision {
            evidence: vec![EvidenceReference {
                kind: EvidenceOrigin::Inspection,
                id: "first".into(),
                sha256: String::new(),
            }],
            ..sample_decision(DecisionOutcome::Ready)
        };
        Self {
            case: Case {
                state: State::Certified,
                decision: Some(decision),
                ..sample_case()
            },
            inspection: "first",
            market: permitting_verdict("KZ"),
            changed_values: ChangedValues::default(),
            day: date!(2026 - 03 - 02),
        }
    }

    fn add_unmet_rule(&mut self, outcome: &str, rule: &str, verdict: &str) {
        self.market.outcome = outcome.into();
        self.market.reasons.push(RuleReason {
            rule: rule.into(),
            verdict: verdict.into(),
            effect: "PROHIBIT".into(),
            decisive: true,
            ..RuleReason::default()
        });
    }

    fn judge(&self) -> Judgement {
        let gathered = GatheredEvidence {
            vehicle: Some(VehicleEvidence::default()),
            inspection: Some(InspectionEvidence {
                id: self.inspection.into(),
                ..InspectionEvidence::default()
            }),
            ..GatheredEvidence::default()
        };
        let verdicts = vec![permitting_verdict(CN_EXPORT), self.market.clone()];

        judge_car(&JudgementInput {
            tenant: &"acme".parse().unwrap(),
            case: &self.case,
            gathered: &gathered,
            blocker: None,
            rules: Some(RulesResult {
                reconciliation: &Reconciliation::default(),
                facts: &FactMap::new(),
                evaluation: &RulesEvaluation::Verdicts(verdicts),
                changed_values: &self.changed_values,
                planned_trip: None,
            }),
            day: self.day,
        })
    }

    fn open_weights(&self) -> Vec<Weight> {
        let judgement = self.judge();
        judgement
            .open_objections(&self.case)
            .into_iter()
            .map(Objection::weight)
            .collect()
    }
}

fn permitting_verdict(market: &str) -> MarketVerdict {
    MarketVerdict {
        market: market.into(),
        outcome: "PERMITTED".into(),
        ..MarketVerdict::default()
    }
}

#[test]
fn answer_settles_only_the_questions_that_were_open() {
    let mut situation = Situation {
        inspection: "second",
        ..Situation::unchanged()
    };
    situation.add_unmet_rule("UNDETERMINED", "KZ-1", "UNKNOWN");
    situation.judge().settle_questions(&mut situation.case);
    assert_eq!(situation.open_weights(), []);

    situation.add_unmet_rule("UNDETERMINED", "KZ-2", "UNKNOWN");

    let change = situation.judge().approve(&situation.case).unwrap_err();
    assert!(
        change.reason.starts_with("KZ-2") && !change.reason.contains("KZ-1"),
        "{change:?}"
    );
}

#[test]
fn ban_behind_a_replaced_inspection_is_no_open_question() {
    let mut situation = Situation {
        inspection: "second",
        ..Situation::unchanged()
    };
    situation.add_unmet_rule("PROHIBITED", "KZ-1", "VIOLATED");

    situation.judge().settle_questions(&mut situation.case);

    assert_eq!(situation.open_weights(), [Weight::Ban]);
}

#[test]
fn change_accepted_under_an_earlier_release_covers_its_questions_but_no_ban() {
    let mut situation = Situation {
        inspection: "second",
        ..Situation::unchanged()
    };
    let change = "the inspection first was replaced by second".to_owned();
    situation
        .case
        .officer_answers
        .record_reinstatement(Some(change), [].into());

    situation.add_unmet_rule("UNDETERMINED", "KZ-1", "UNKNOWN");
    assert_eq!(situation.open_weights(), []);

    situation.add_unmet_rule("PROHIBITED", "KZ-2", "VIOLATED");
    assert_eq!(situation.open_weights(), [Weight::Ban]);
}

#[test]
fn new_last_day_to_ship_bans_the_car_from_the_next_day() {
    let mut situation = Situation::unchanged();
    situation.market.ship_by = Some(date!(2026 - 03 - 02));
    assert_eq!(situation.open_weights(), []);

    situation.day = date!(2026 - 03 - 03);

    assert_eq!(situation.open_weights(), [Weight::Ban]);
}

#[test]
fn changed_value_of_a_certified_car_goes_to_an_authority_if_it_avoids_a_ban() {
    let mut situation = Situation::unchanged();
    situation.changed_values.corrections.push(Correction {
        is_confirmed_by_author: false,
        fact: "vehicle.steering".into(),
        before: "RHD".into(),
        after: "LHD".into(),
        status: CorrectionStatus::Open,
        confirmed_by: String::new(),
        author: None,
        known_files: [].into(),
    });
    assert_eq!(situation.open_weights(), []);

    situation.changed_values.avoid_ban = true;

    assert_eq!(situation.open_weights(), [Weight::Authority]);
}

#[test]
fn approval_does_not_cover_a_case_that_was_suspended_meanwhile() {
    let mut situation = Situation::unchanged();
    let approval = situation.judge().approve(&situation.case).unwrap();
    assert_eq!(approval.ensure_covers(&situation.case), Ok(()));

    situation
        .case
        .record_change_after_decision(&ChangeAfterDecision::question(Ground::Deregistered));

    assert_eq!(approval.ensure_covers(&situation.case), Err(StaleJudgement));
}
