//! Facts that are sets, such as damage. A car is asked only about the members that the rules of its market name.

use std::collections::BTreeSet;

use serde_json::{Value, json};
use tongguan_api::clearance::v1::{Car, TaskKind};
use tongguan_api::destinations::v1::Rule;

use crate::controls::Control;
use crate::missing_facts::EMPTY_SET;
use crate::pages::exporter::car_grid::Question;
use crate::pages::exporter::selection::CarExt as _;
use crate::rules::RuleIndex;

/// The members of a set that the car is known to have (`has`) or not to have (`not`).
fn list_known_members(fact: &str, car: &Car, bound: &str) -> BTreeSet<String> {
    serde_json::from_value(json!(car.facts)[fact][bound].take()).unwrap_or_default()
}

/// Keeps the choices that the car's open rules name, and that are not answered yet. If there are none, the rules read all.
fn narrow_choices(mut control: Control, fact: &str, car: &Car, rules: &RuleIndex) -> Control {
    let open_rules: Vec<&Rule> = car
        .requirements(TaskKind::Facts)
        .iter()
        .filter(|requirement| requirement.code == fact)
        .flat_map(|requirement| &requirement.rule_ids)
        .filter_map(|id| rules.find_rule(id))
        .collect();
    let answered = &list_known_members(fact, car, "has") | &list_known_members(fact, car, "not");
    let is_open = |member: &str| {
        let quoted = format!("\"{member}\"");
        let mut expressions = open_rules
            .iter()
            .flat_map(|rule| [&rule.applies, &rule.unless, &rule.require]);
        !answered.contains(member) && expressions.any(|expression| expression.contains(&quoted))
    };

    if control.choices.iter().any(|(member, _)| is_open(member)) {
        control
            .choices
            .retain(|(member, _)| member == EMPTY_SET || is_open(member));
    }
    control
}

/// Asks the cars that lack the fact. The row for all cars has the choices of any of them.
pub(super) fn ask_for_set(
    control: &Control,
    fact: &str,
    cars: &[Car],
    rules: &RuleIndex,
) -> Question {
    let is_asked = |car: &Car| car.lacks(TaskKind::Facts, fact);
    let offered: BTreeSet<(String, String)> = cars
        .iter()
        .filter(|car| is_asked(car))
        .flat_map(|car| narrow_choices(control.clone(), fact, car, rules).choices)
        .collect();
    let mut common = control.clone();
    common.choices.retain(|choice| offered.contains(choice));

    Question::new(control.clone(), cars, is_asked)
        .for_each_car(cars, |cell, car| narrow_choices(cell, fact, car, rules))
        .with_common_answer(common)
}

/// The value of the fact. It denies only the members that the car's `cell` offered.
pub(super) fn read_set(fact: &str, car: &Car, cell: &Control, ticked: &[String]) -> Value {
    let mut present = list_known_members(fact, car, "has");
    let mut absent = list_known_members(fact, car, "not");

    present.extend(ticked.iter().cloned());
    absent.extend(cell.choices.iter().map(|(member, _)| member.clone()));
    present.remove(EMPTY_SET);
    absent.remove(EMPTY_SET);
    json!({ "has": present, "not": &absent - &present })
}
