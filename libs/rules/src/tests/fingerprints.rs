//! Which differences between two cars a fingerprint keeps.

use serde_json::{Value as Json, json};

use super::load_pack;
use crate::Facts;

/// Whether two cars have the same fingerprint for a pack with one ban.
fn are_alike(requirement: &str, first: &Json, second: &Json) -> bool {
    let pack = load_pack(&[&format!("require: '{requirement}'\notherwise: prohibit")]);
    let fingerprint = |facts| pack.fingerprint(&Facts::from_json(facts).unwrap()).unwrap();

    fingerprint(first) == fingerprint(second)
}

#[test]
fn cars_are_alike_on_the_same_side_of_a_limit() {
    let limit = "vehicle.engine_cc <= 1900";
    let engine = |cc: i64| json!({ "vehicle.engine_cc": cc, "vehicle.odometer_km": cc * 10 });

    assert!(are_alike(limit, &engine(1_498), &engine(1_900)));
    assert!(!are_alike(limit, &engine(1_900), &engine(1_901)));
    assert!(!are_alike(limit, &engine(1_498), &json!({})));
}

#[test]
fn condition_inside_a_number_counts_like_any_other_test() {
    let limit = "(vehicle.seats > 7 ? vehicle.axles : 2) <= 3";
    let car = |seats: i64| json!({ "vehicle.seats": seats, "vehicle.axles": 4 });

    assert!(are_alike(limit, &car(4), &car(5)));
    assert!(!are_alike(limit, &car(5), &car(8)));
}

#[test]
fn dates_and_operands_count_with_their_whole_value() {
    for (requirement, fact, first, second) in [
        (
            "years(vehicle.manufactured, trip.arrival) <= 8",
            "vehicle.manufactured",
            json!("2024-01"),
            json!("2024-02"),
        ),
        (
            "vehicle.model_year >= 2015",
            "vehicle.model_year",
            json!(2020),
            json!(2021),
        ),
        (
            "vehicle.seats < 9",
            "trip.departure",
            json!("2027-01-01"),
            json!("2027-01-02"),
        ),
        (
            "vehicle.seats > vehicle.axles",
            "vehicle.seats",
            json!(5),
            json!(7),
        ),
    ] {
        let is_alike = are_alike(
            requirement,
            &json!({ fact: first }),
            &json!({ fact: second }),
        );

        assert!(!is_alike, "{requirement}");
    }
}

#[test]
fn facts_that_only_a_fee_or_a_warning_reads_are_left_out() {
    for (otherwise, is_alike) in [("levy", true), ("warn", true), ("refer", false)] {
        let pack = load_pack(&[&format!(
            "require: vehicle.seats < 6\notherwise: {otherwise}"
        )]);
        let fingerprint = |seats: i64| {
            pack.fingerprint(&Facts::from_json(&json!({ "vehicle.seats": seats })).unwrap())
        };

        assert_eq!(fingerprint(5) == fingerprint(7), is_alike, "{otherwise}");
    }
}

#[test]
fn fee_in_place_of_a_ban_counts_even_if_its_source_is_too_weak_to_demand_it() {
    let pack = load_pack(&[
        "applies: vehicle.seats > 5\nrequire: false\notherwise: levy\n\
        instead_of: ban\nsource: { title: S, confidence: high, evidence: background }",
    ]);

    assert_eq!(pack.program().admission_rules(), 1);
}

#[test]
fn car_with_a_document_has_no_fingerprint() {
    let pack = load_pack(&["require: vehicle.seats < 9\notherwise: prohibit"]);
    let facts = Facts::from_json(&json!({ "documents": ["import-permit"] })).unwrap();

    assert_eq!(pack.fingerprint(&facts), None);
}
