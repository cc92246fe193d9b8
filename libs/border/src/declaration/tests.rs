//! The table of a declaration's steps.

use super::Stage::{Cleared, Exited, Open, Reserved};
use super::*;

fn good_car(stage: Stage) -> LineDecision {
    car(Some(stage), &[Reason::Conditions])
}

fn revoked_car() -> LineDecision {
    car(None, &[Reason::Revoked])
}

fn car(stage: Option<Stage>, reasons: &[Reason]) -> LineDecision {
    LineDecision {
        decision: reasons.iter().copied().collect(),
        stage,
    }
}

fn declaration(reasons: &[Reason], lines: &[LineDecision]) -> DeclarationDecision {
    DeclarationDecision {
        reasons: reasons.to_vec(),
        lines: lines.to_vec(),
    }
}

/// The changed lines, such as `0 1`, or the faults, such as `1:REVOKED`.
fn summarize(decision: &DeclarationDecision, step: Step) -> String {
    let words: Vec<String> = match decision.list_lines_to_change(step) {
        Ok(lines) => lines.iter().map(ToString::to_string).collect(),
        Err(faults) => faults
            .iter()
            .map(|fault| match fault.line {
                Some(line) => format!("{line}:{}", fault.reason.code()),
                None => fault.reason.code().to_owned(),
            })
            .collect(),
    };
    words.join(" ")
}

#[test]
fn each_step_changes_the_cars_that_have_not_taken_it_or_names_all_faults() {
    const STEPS: [Step; 4] = [Step::Reserve, Step::Clear, Step::Cancel, Step::RecordExit];
    let stolen_car = car(Some(Cleared), &[Reason::BannedAfterUse]);
    let differing_car = car(Some(Reserved), &[Reason::OpenDifference]);
    let other_offices_car = car(Some(Open), &[Reason::Reserved]);

    for (decision, expected, next_step) in [
        (
            declaration(&[], &[good_car(Open), good_car(Open)]),
            ["0 1", "0:NOT_RESERVED 1:NOT_RESERVED", "", "NOT_CLEARED"],
            Some(Step::Reserve),
        ),
        (
            declaration(&[Reason::NumberReserved], &[good_car(Reserved)]),
            ["", "0", "0", "NOT_CLEARED"],
            Some(Step::Clear),
        ),
        (
            declaration(&[], &[good_car(Exited), good_car(Cleared)]),
            ["", "", "ALREADY_CLEARED", "1"],
            Some(Step::RecordExit),
        ),
        (
            declaration(&[], &[good_car(Exited)]),
            ["", "", "ALREADY_CLEARED", ""],
            None,
        ),
        (
            declaration(
                &[],
                &[good_car(Cleared), good_car(Reserved), good_car(Open)],
            ),
            ["2", "2:NOT_RESERVED", "1", "1:NOT_CLEARED 2:NOT_CLEARED"],
            Some(Step::Reserve),
        ),
        (
            declaration(&[], &[good_car(Reserved), revoked_car()]),
            ["1:REVOKED", "1:REVOKED", "0", "NOT_CLEARED"],
            Some(Step::Cancel),
        ),
        (
            declaration(&[], &[good_car(Cleared), stolen_car]),
            [
                "1:BANNED_AFTER_USE",
                "1:BANNED_AFTER_USE",
                "ALREADY_CLEARED",
                "0",
            ],
            Some(Step::RecordExit),
        ),
        (
            declaration(&[Reason::QuantityDiffers], &[good_car(Reserved)]),
            [
                "QUANTITY_DIFFERS",
                "QUANTITY_DIFFERS",
                "0",
                "QUANTITY_DIFFERS NOT_CLEARED",
            ],
            None,
        ),
        (
            declaration(&[], &[good_car(Cleared), good_car(Open), revoked_car()]),
            ["2:REVOKED", "1:NOT_RESERVED 2:REVOKED", "", "0"],
            Some(Step::RecordExit),
        ),
        (
            declaration(&[Reason::NumberReserved], &[good_car(Open)]),
            ["0", "0:NOT_RESERVED", "NUMBER_RESERVED", "NOT_CLEARED"],
            Some(Step::Reserve),
        ),
        (
            declaration(&[], &[differing_car]),
            ["0:OPEN_DIFFERENCE", "0:OPEN_DIFFERENCE", "0", "NOT_CLEARED"],
            Some(Step::Check),
        ),
        (
            declaration(&[], &[other_offices_car]),
            ["0:RESERVED", "0:RESERVED", "0:RESERVED", "NOT_CLEARED"],
            None,
        ),
        (
            declaration(&[Reason::LicenceUnknown], &[]),
            ["LICENCE_UNKNOWN"; 4],
            None,
        ),
    ] {
        assert_eq!(STEPS.map(|step| summarize(&decision, step)), expected);
        assert_eq!(summarize(&decision, Step::Check), "");
        assert_eq!(decision.next_step(), next_step, "{expected:?}");
    }
}
