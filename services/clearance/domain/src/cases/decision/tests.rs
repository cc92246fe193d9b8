//! Tests which verdicts lead to which outcome.

use tongguan_vocabulary::CN_EXPORT;

use super::*;
use crate::cases::evidence::{
    InspectionEvidence, MarketVerdict, NeededDocument, Notice, RuleReason, VehicleEvidence,
};
use crate::samples::sample_case;
use crate::samples::sample_decision;

fn market_verdict(market: &str, outcome: &str) -> MarketVerdict {
    MarketVerdict {
        market: market.into(),
        outcome: outcome.into(),
        ..MarketVerdict::default()
    }
}

fn rule_reason(verdict: &str, effect: &str) -> RuleReason {
    RuleReason {
        rule: "R-1".into(),
        verdict: verdict.into(),
        effect: effect.into(),
        decisive: true,
        ..RuleReason::default()
    }
}

/// Evidence of a vehicle and its inspection without any finding.
fn complete_evidence() -> GatheredEvidence {
    GatheredEvidence {
        findings: Vec::new(),
        other_reports: tongguan_vocabulary::evidence::OtherReports::default(),
        vehicle: Some(VehicleEvidence::default()),
        inspection: Some(InspectionEvidence::default()),
        maintenance: None,
        stored_answers: Vec::new(),
    }
}

fn permitting_evaluation() -> RulesEvaluation {
    let packs = [CN_EXPORT, "KZ"].map(|market| market_verdict(market, "PERMITTED"));
    RulesEvaluation::Verdicts(packs.into())
}

fn decide_sample_case(
    gathered: &GatheredEvidence,
    judgement: &RulesEvaluation,
    facts: &FactMap,
    checks: u32,
) -> DecisionResult {
    decide_case(&DecisionInput {
        case: &sample_case(),
        gathered,
        reconciliation: &Reconciliation::default(),
        facts,
        judgement,
        checks,
    })
}

fn rule_on_verdicts(china: MarketVerdict, market: MarketVerdict) -> DecisionResult {
    let trip = [("departure", "2027-11-24"), ("arrival", "2027-12-24")];
    let facts = trip.map(|(event, day)| (format!("trip.{event}"), day.into()));
    let judgement = RulesEvaluation::Verdicts(vec![china, market]);
    decide_sample_case(&complete_evidence(), &judgement, &facts.into(), 0)
}

#[test]
fn stricter_of_the_china_and_destination_verdicts_decides() {
    use DecisionOutcome::{NeedsInformation, Ready, Refused};
    let words = ["PERMITTED", "CONDITIONAL", "UNDETERMINED", "PROHIBITED", ""];
    let expected = [Ready, Ready, NeedsInformation, Refused, NeedsInformation];
    for (china, at_home) in words.iter().zip(expected) {
        for (market, abroad) in words.iter().zip(expected) {
            let worse = if [at_home, abroad].contains(&Refused) {
                Refused
            } else if [at_home, abroad].contains(&NeedsInformation) {
                NeedsInformation
            } else {
                Ready
            };
            assert_eq!(
                rule_on_verdicts(
                    market_verdict(CN_EXPORT, china),
                    market_verdict("KZ", market)
                )
                .outcome,
                worse,
                "{china} / {market}"
            );
        }
    }
}

#[test]
fn only_documents_due_before_the_licence_block_the_case() {
    let with = |market: &str, when: &str| {
        let document = NeededDocument {
            code: "some-paper".into(),
            when: when.into(),
            who: "importer".into(),
            rules: vec!["R-1".into()],
            ..NeededDocument::default()
        };
        let needs = RuleReason {
            missing_documents: vec!["some-paper".into()],
            ..rule_reason("VIOLATED", "REQUIRE")
        };
        MarketVerdict {
            missing_documents: vec![document],
            reasons: vec![needs],
            ..market_verdict(market, "CONDITIONAL")
        }
    };

    let now = rule_on_verdicts(
        with(CN_EXPORT, "before_licence"),
        market_verdict("KZ", "PERMITTED"),
    );
    assert_eq!(now.outcome, DecisionOutcome::NeedsInformation);
    assert!(now.missing_documents[0].blocks);

    let later = rule_on_verdicts(
        market_verdict(CN_EXPORT, "PERMITTED"),
        with("KZ", "before_clearance"),
    );
    assert_eq!(later.outcome, DecisionOutcome::Ready);
    assert!(!later.missing_documents[0].blocks);
    assert_eq!(later.reasons[0].severity, ReasonSeverity::Informational);
}

#[test]
fn document_that_expires_too_early_is_reported_with_its_expiry_date() {
    let problem = |issued: Option<&str>, late_for: Option<&str>| {
        let permit = serde_json::json!({
            "code": "import-permit", "issued": issued, "expires": "2027-12-23",
        });
        let facts = FactMap::from([("documents".to_owned(), serde_json::json!([permit]))]);
        let needed = NeededDocument {
            code: "import-permit".into(),
            late_for: late_for.map(str::to_owned),
            ..NeededDocument::default()
        };
        let asking = MarketVerdict {
            missing_documents: vec![needed],
            ..market_verdict("KZ", "CONDITIONAL")
        };
        let judgement = RulesEvaluation::Verdicts(vec![asking]);
        let mut result = decide_sample_case(&complete_evidence(), &judgement, &facts, 0);
        result.missing_documents.remove(0).problem
    };

    let issued = Some("2027-11-02");
    assert!(problem(issued, Some("")).starts_with("expires on 2027-12-23"));
    assert!(problem(None, Some("")).starts_with("its date of issue is not stated, or it expires"));
    // Verdicts that were stored earlier name no event, but their rules left out no expired document.
    for late_for in [Some("trip.bill_of_lading"), None] {
        assert!(problem(issued, late_for).starts_with("was issued on 2027-11-02"));
    }
}

#[test]
fn undetermined_rule_blocks_the_case_for_china_but_not_for_the_destination() {
    let with = |market: &str| MarketVerdict {
        reasons: vec![rule_reason("UNKNOWN", "REQUIRE")],
        ..market_verdict(market, "CONDITIONAL")
    };
    assert_eq!(
        rule_on_verdicts(with(CN_EXPORT), market_verdict("KZ", "PERMITTED")).outcome,
        DecisionOutcome::NeedsInformation
    );
    assert_eq!(
        rule_on_verdicts(market_verdict(CN_EXPORT, "PERMITTED"), with("KZ")).outcome,
        DecisionOutcome::Ready
    );
}

#[test]
fn ship_by_date_comes_only_from_the_destination_rules() {
    let until = |market: &str, day: Option<Date>| MarketVerdict {
        ship_by: day,
        ..market_verdict(market, "PERMITTED")
    };
    let may = time::macros::date!(2026 - 05 - 01);
    let june = time::macros::date!(2026 - 06 - 01);
    let both = rule_on_verdicts(until(CN_EXPORT, Some(may)), until("KZ", Some(june)));
    assert_eq!(both.ship_by, Some(june));
    let china_alone = rule_on_verdicts(until(CN_EXPORT, Some(may)), until("KZ", None));
    assert_eq!(china_alone.ship_by, None);
}

#[test]
fn ship_by_date_subtracts_transit_time_from_the_arrival_deadline() {
    let last = time::macros::date!(2027 - 12 - 31);
    for (event, ship_by) in [
        ("trip.arrival", time::macros::date!(2027 - 12 - 01)),
        ("trip.departure", last),
        // This event is not planned, so no time is subtracted, and a reason says so.
        ("trip.declaration", last),
    ] {
        let kenya = MarketVerdict {
            ship_by: Some(last),
            ship_by_event: event.into(),
            ..market_verdict("KE", "PERMITTED")
        };
        let result = rule_on_verdicts(market_verdict(CN_EXPORT, "PERMITTED"), kenya);
        assert_eq!(result.ship_by, Some(ship_by), "{event}");
        let mentions = result
            .reasons
            .iter()
            .filter(|reason| reason.rule.en.contains(event));
        assert_eq!(mentions.count(), usize::from(event != "trip.departure"));
    }
}

#[test]
fn registry_notice_blocks_the_case_only_if_it_is_hard_evidence() {
    let weigh = |hard: bool| {
        let notice = Notice {
            code: "VIN_CHECK_DIGIT_WRONG".into(),
            is_hard_evidence: hard,
            message: "position 9 should be 0".into(),
        };
        let gathered = GatheredEvidence {
            vehicle: Some(VehicleEvidence {
                notices: vec![notice],
                ..VehicleEvidence::default()
            }),
            ..GatheredEvidence::default()
        };
        let result = decide_sample_case(&gathered, &permitting_evaluation(), &FactMap::new(), 0);
        let code = "REGISTRY-VIN-CHECK-DIGIT-WRONG";
        let found = result
            .reasons
            .iter()
            .find(|reason| reason.rule.rule == code);
        found.unwrap().severity
    };

    assert_eq!(weigh(true), ReasonSeverity::NeedsInformation);
    assert_eq!(weigh(false), ReasonSeverity::Informational);
}

#[test]
fn inspection_under_review_is_named_in_the_reasons() {
    for (under_review, outcome) in [
        (true, DecisionOutcome::NeedsInformation),
        (false, DecisionOutcome::Ready),
    ] {
        let inspection = InspectionEvidence {
            report_number: "J-7".into(),
            under_review,
            ..InspectionEvidence::default()
        };
        let gathered = GatheredEvidence {
            inspection: Some(inspection),
            ..complete_evidence()
        };
        let result = decide_sample_case(&gathered, &permitting_evaluation(), &FactMap::new(), 0);
        assert_eq!(result.outcome, outcome);
        let named = result.reasons.iter().any(|reason| {
            let rule = &reason.rule;
            rule.rule == UNDER_REVIEW && rule.en.contains("report J-7")
        });
        assert_eq!(named, under_review);
    }
}

#[test]
fn facts_rejected_by_the_rules_are_reported_as_needing_information() {
    let judgement = RulesEvaluation::Refused {
        code: "MARKET_UNKNOWN".into(),
        message: "no pack for XX".into(),
        fields: vec!["trip.x: no such fact".into()],
    };
    let mut gathered = GatheredEvidence {
        vehicle: Some(VehicleEvidence::default()),
        ..GatheredEvidence::default()
    };
    let ask = |gathered: &GatheredEvidence, judgement: &RulesEvaluation| {
        decide_sample_case(gathered, judgement, &FactMap::new(), 0)
    };
    let codes = |result: &DecisionResult| -> Vec<String> {
        result
            .reasons
            .iter()
            .map(|reason| reason.rule.rule.clone())
            .collect()
    };

    let result = ask(&gathered, &judgement);
    assert_eq!(result.outcome, DecisionOutcome::NeedsInformation);
    assert_eq!(codes(&result), ["INSPECTION-NONE", "MARKET_UNKNOWN"]);
    assert_eq!(result.reasons[1].rule.facts, ["trip.x: no such fact"]);

    // For an unregistered vehicle, only errors that no vehicle can fix are still reported.
    gathered.vehicle = None;
    let codes = |judgement| codes(&ask(&gathered, judgement));
    assert!(codes(&judgement).contains(&"MARKET_UNKNOWN".to_owned()));
    let unknown = [CN_EXPORT, "KZ"].map(|market| market_verdict(market, "UNDETERMINED"));
    let unknown = RulesEvaluation::Verdicts(unknown.into());
    assert_eq!(codes(&unknown), ["REGISTRY-NO-VEHICLE"]);
}

#[test]
fn vehicle_missing_from_the_registry_invalidates_only_a_decision_that_saw_it_there() {
    let mut decided = sample_decision(DecisionOutcome::Ready);
    assert_eq!(
        find_change_after_decision(&decided, &GatheredEvidence::default()),
        None
    );
    decided.evidence.push(EvidenceReference {
        kind: "REGISTRY".into(),
        id: "v3".into(),
        sha256: "ab".repeat(32),
    });
    let gone = find_change_after_decision(&decided, &GatheredEvidence::default()).unwrap();
    assert!(gone.reason.contains("no longer in the registry"));
}

#[test]
fn same_inputs_give_the_same_decision() {
    let one = || {
        rule_on_verdicts(
            market_verdict(CN_EXPORT, "UNDETERMINED"),
            market_verdict("KZ", "PROHIBITED"),
        )
    };
    assert_eq!(one(), one());
}

#[test]
fn doubtful_value_needs_an_officer_and_impossible_value_needs_two() {
    let decided = |seats: u32, health: f64, checks: u32| {
        let facts: [(&str, serde_json::Value); 3] = [
            ("vehicle.category", "M1".into()),
            ("vehicle.seats", seats.into()),
            ("vehicle.battery_soh_percent", health.into()),
        ];
        let facts: FactMap = facts.map(|(name, value)| (name.to_owned(), value)).into();
        let result = decide_sample_case(
            &complete_evidence(),
            &permitting_evaluation(),
            &facts,
            checks,
        );
        Decision {
            outcome: result.outcome,
            reasons: result.reasons,
            ..sample_decision(DecisionOutcome::Ready)
        }
    };

    let ready = decided(5, 95.2, checks::VERSION);
    assert_eq!(
        (ready.outcome, ready.requirements_one_officer_cannot_waive()),
        (DecisionOutcome::Ready, vec![])
    );
    let doubtful = decided(5, 100.126, checks::VERSION);
    assert_eq!(doubtful.outcome, DecisionOutcome::NeedsInformation);
    assert_eq!(
        doubtful.requirements_one_officer_cannot_waive(),
        Vec::<&str>::new()
    );
    let impossible = decided(55, 95.2, checks::VERSION);
    assert_eq!(impossible.outcome, DecisionOutcome::NeedsInformation);
    assert_eq!(
        impossible.requirements_one_officer_cannot_waive(),
        ["CHECK-SEATS-OF-CAR"]
    );
    // Decisions from before the checks are replayed without them.
    assert_eq!(decided(55, 100.126, 0).outcome, DecisionOutcome::Ready);
}
