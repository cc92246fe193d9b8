//! Bans that refuse a vehicle together, whatever its missing facts are.

use serde_json::{Value as Json, json};

use super::{evaluate_rules, load_pack};
use crate::{Fact, Facts, Outcome, Record, earliest_deadline, evaluate};

const OTHERS_THREE_YEARS: &str = "applies: '!any_of(importer.status, [\"student\", \"diplomat\"])'\n\
    require: years(vehicle.first_registered, trip.arrival) <= 3\notherwise: prohibit";
const STUDENTS_FIVE_YEARS: &str = "applies: any_of(importer.status, [\"student\", \"diplomat\"])\n\
    require: years(vehicle.first_registered, trip.arrival) <= 5\notherwise: prohibit\nif_unknown: conditional";

fn car_registered(day: &str) -> Json {
    json!({ "vehicle.first_registered": day, "trip.arrival": "2027-02-10" })
}

#[test]
fn car_that_every_importer_would_be_refused_is_prohibited() {
    let unrelated = "require: vehicle.steering == \"LHD\"\notherwise: prohibit";
    let rules = [unrelated, OTHERS_THREE_YEARS, STUDENTS_FIVE_YEARS];

    let old = evaluate_rules(&rules, car_registered("2014-05"));
    let younger = evaluate_rules(&rules, car_registered("2023-05"));

    assert_eq!(old.outcome, Outcome::Prohibited);
    assert_eq!(old.reasons, ["R1", "R2"]);
    assert_eq!(younger.outcome, Outcome::Undetermined);
}

#[test]
fn ban_that_the_refusal_can_do_without_is_no_reason() {
    let ban = |scope| format!("applies: '{scope}'\nrequire: false\notherwise: prohibit");
    let two_seats = ban("vehicle.seats == 2");
    let few_seats = ban("vehicle.seats <= 9");
    let many_seats = ban("vehicle.seats >= 10");

    let verdict = evaluate_rules(&[&two_seats, &few_seats, &many_seats], json!({}));

    assert_eq!(verdict.reasons, ["R1", "R2"]);
}

#[test]
fn bans_that_cover_all_values_of_any_kind_of_fact_prohibit() {
    for (first_scope, second_scope) in [
        ("vehicle.stolen", "!vehicle.stolen"),
        ("vehicle.seats <= 9", "vehicle.seats >= 10"),
        ("vehicle.power_kw < 117.5", "vehicle.power_kw > 100"),
        (
            "vehicle.steering == \"LHD\"",
            "vehicle.steering in [\"RHD\", \"centre\"]",
        ),
        (
            "vehicle.make in [\"BMW\", \"Audi\"]",
            "vehicle.make != \"BMW\"",
        ),
        (
            "vehicle.origin_country == \"CN\"",
            "vehicle.origin_country != \"CN\"",
        ),
        (
            "year(vehicle.manufactured) < 2020",
            "year(vehicle.manufactured) >= 2020",
        ),
        (
            "vehicle.manufactured < date(\"2020-05-01\")",
            "vehicle.manufactured > date(\"2020-04-30\")",
        ),
        (
            "vehicle.emission_standard >= stage(\"euro.4\")",
            "vehicle.emission_standard < stage(\"euro.5\")",
        ),
    ] {
        let ban = |scope| format!("applies: '{scope}'\nrequire: false\notherwise: prohibit");

        let verdict = evaluate_rules(&[&ban(first_scope), &ban(second_scope)], json!({}));

        assert_eq!(verdict.outcome, Outcome::Prohibited, "{first_scope}");
    }
}

#[test]
fn one_value_between_two_bans_keeps_the_outcome_open() {
    for (first_scope, second_scope) in [
        ("vehicle.seats < 9", "vehicle.seats > 9"),
        ("vehicle.steering == \"LHD\"", "vehicle.steering == \"RHD\""),
        (
            "year(vehicle.manufactured) < 2020",
            "year(vehicle.manufactured) > 2020",
        ),
        (
            "vehicle.manufactured < date(\"2020-05-01\")",
            "vehicle.manufactured > date(\"2020-05-01\")",
        ),
    ] {
        let ban = |scope| format!("applies: '{scope}'\nrequire: false\notherwise: prohibit");

        let verdict = evaluate_rules(&[&ban(first_scope), &ban(second_scope)], json!({}));

        assert_eq!(verdict.outcome, Outcome::Undetermined, "{first_scope}");
    }
}

#[test]
fn exemption_by_a_missing_fact_does_not_lift_a_joint_refusal() {
    let ban = |scope| format!("applies: '{scope}'\nrequire: false\notherwise: prohibit");
    let stolen = ban("vehicle.stolen");
    let others = format!("{}\nexempt: vehicle.seats < 5", ban("!vehicle.stolen"));
    let by_seats = ban("vehicle.seats > 20 && vehicle.seats < 30");

    let verdict = evaluate_rules(&[&stolen, &others, &by_seats], json!({}));

    assert_eq!(verdict.outcome, Outcome::Prohibited);
    assert_eq!(verdict.reasons, ["R0", "R1"]);
}

#[test]
fn ban_and_its_successor_prohibit_on_either_side_of_the_change() {
    let ban = "require: year(vehicle.manufactured) >= 2015\notherwise: prohibit";
    let until_june = format!("effective: {{ to: 2027-06-30, successor: R1 }}\n{ban}");
    let from_july = format!("effective: {{ from: 2027-07-01 }}\n{ban}");
    let facts = json!({ "vehicle.manufactured": "2010", "trip.arrival": "2027" });

    let verdict = evaluate_rules(&[&until_june, &from_july], facts);

    assert_eq!(verdict.outcome, Outcome::Prohibited);
}

#[test]
fn ban_with_a_weak_source_does_not_complete_a_refusal() {
    let weak = format!("{STUDENTS_FIVE_YEARS}\nsource: {{ title: S, confidence: low }}");

    let verdict = evaluate_rules(&[OTHERS_THREE_YEARS, &weak], car_registered("2014-05"));

    assert_eq!(verdict.outcome, Outcome::Undetermined);
}

#[test]
fn deadline_is_the_last_day_on_which_some_importer_is_admitted() {
    let no_others = "applies: '!any_of(importer.status, [\"student\", \"diplomat\"])'\n\
        require: false\notherwise: prohibit";
    let pack = load_pack(&[no_others, STUDENTS_FIVE_YEARS]);
    let facts = Facts::from_json(&car_registered("2023-05-17")).unwrap();

    let deadline = earliest_deadline(&pack, &facts);

    assert_eq!(deadline, Some((Fact::Arrival, "2028-05-17".to_owned())));
}

#[test]
fn decision_of_version_4_replays_with_the_bans_unknown() {
    let pack = load_pack(&[OTHERS_THREE_YEARS, STUDENTS_FIVE_YEARS]);
    let facts = Facts::from_json(&car_registered("2014-05")).unwrap();
    let record = Record::from_facts(&pack, &facts);
    let earlier = Record {
        engine: "tongguan-rules/4".to_owned(),
        ..record.clone()
    };

    let outcomes = [record, earlier].map(|record| record.replay(&pack).unwrap().outcome);

    assert_eq!(outcomes, [Outcome::Prohibited, Outcome::Undetermined]);
}

#[test]
fn ranges_that_differ_in_a_joint_ban_have_different_fingerprints() {
    let pack = load_pack(&[
        "applies: vehicle.seats in [4, 6]\nrequire: false\notherwise: prohibit",
        "applies: vehicle.seats == 5\nrequire: false\notherwise: prohibit",
    ]);
    let [narrow, wide] = [6, 7].map(|max_seats| {
        let mut facts = Facts::new();
        facts.set_between(Fact::Seats, 4, max_seats).unwrap();
        facts
    });

    assert_eq!(evaluate(&pack, &narrow).outcome, Outcome::Prohibited);
    assert_eq!(evaluate(&pack, &wide).outcome, Outcome::Undetermined);
    assert_ne!(pack.fingerprint(&narrow), pack.fingerprint(&wide));
}
