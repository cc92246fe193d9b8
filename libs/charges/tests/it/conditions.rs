//! Conditions of a tariff, with facts that are known and facts that are missing.

use serde_json::json;
use time::macros::date;
use tongguan_charges::{Assumption, Car, CarFact, Circumstance, Rates, Tariff};

use crate::shipped::{exact_amount, money};

/// A tariff whose only charge is 100 shillings if the condition holds.
fn tariff_with_condition(condition: &str) -> Tariff {
    let tariff = json!({
        "currency": "KES", "categories": ["M1"], "from": "2026-01-01", "to": "2026-12-31", "review": "2026-06-01",
        "names": { "duty": { "en": "duty" } },
        "notes": { "readings": { "en": "The sources differ." } },
        "values": { "applies": condition },
        "sources": { "page": { "kind": "secondary", "title": "A page", "url": "https://example.org" } },
        "lines": [{ "id": "duty", "when": "applies", "amount": 100, "sources": ["page"], "confidence": "medium" }],
    });
    Tariff::compile(&tariff, &[]).unwrap()
}

/// A used car of 1,500 cc with a price in yuan. Its fuel and its steering are not known.
fn partly_known_car() -> Car {
    Car {
        is_used: Some(true),
        engine_cc: Some(exact_amount("1500")),
        price: Some(money(80_000, "CNY")),
        ..Car::new("M1", date!(2026 - 06 - 01))
    }
}

#[test]
fn condition_is_open_only_if_a_missing_fact_or_a_conflict_can_change_it() {
    let cases: [(&str, &str, &[CarFact]); 10] = [
        ("engine_cc <= 1500 && engine_cc >= 1500", "100", &[]),
        ("engine_cc < 1500 || engine_cc > 1500", "0", &[]),
        ("diesel && !used", "0", &[]),
        ("diesel || used", "100", &[]),
        ("diesel && used", "0 to 100", &[CarFact::Fuel]),
        ("diesel ? used : true", "100", &[]),
        ("diesel ? used : false", "0 to 100", &[CarFact::Fuel]),
        (
            "used ? right_hand_drive : diesel",
            "0 to 100",
            &[CarFact::Steering],
        ),
        (r#"either(used, true, "readings")"#, "100", &[]),
        (r#"either(used, false, "readings")"#, "0 to 100", &[]),
    ];
    let rates = Rates::default();

    for (condition, total, missing_facts) in cases {
        let tariff = tariff_with_condition(condition);

        let estimate = tariff.estimate(&partly_known_car(), &rates).unwrap();

        assert_eq!(estimate.total.unwrap().to_string(), total, "{condition}");
        assert_eq!(estimate.missing_facts, missing_facts, "{condition}");
    }
}

#[test]
fn exchange_rate_is_not_named_for_a_comparison_that_cannot_matter() {
    let rates = Rates::parse("CNY/KES=18", date!(2026 - 06 - 01)).unwrap();
    let count_used_rates = |condition: &str| {
        let tariff = tariff_with_condition(condition);
        let estimate = tariff.estimate(&partly_known_car(), &rates).unwrap();
        estimate.used_rates.len()
    };

    assert_eq!(count_used_rates("used && price > 1000"), 1);
    assert_eq!(count_used_rates("!used && price > 1000"), 0);
}

#[test]
fn other_total_names_the_same_day_however_the_limit_of_age_is_written() {
    let car = Car {
        manufactured: Some(date!(2023 - 01 - 01)..=date!(2023 - 12 - 31)),
        ..partly_known_car()
    };
    let rates = Rates::default();

    for (condition, last_day) in [
        ("age <= 3", date!(2023 - 05 - 31)),
        ("age < 3", date!(2023 - 06 - 01)),
        ("3 >= age", date!(2023 - 05 - 31)),
        ("age * 2 <= 6 && age < 9", date!(2023 - 05 - 31)),
        ("given(age, 0) <= 3", date!(2023 - 05 - 31)),
    ] {
        let tariff = tariff_with_condition(condition);
        let estimate = tariff.estimate(&car, &rates).unwrap();

        let other = tariff
            .find_likely_total(&car, &rates, &estimate)
            .unwrap()
            .other
            .unwrap();

        assert_eq!(
            other.circumstance,
            Circumstance::AtMost(Assumption::Manufactured(last_day)),
            "{condition}"
        );
    }
}
