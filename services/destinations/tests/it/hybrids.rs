//! The charges of hybrids, which follow the 30-minute power of their motors.

use serde_json::{Value, json};
use tongguan_answer::{Language, MarketAnswer};

use crate::likely_charges::answer_saloon;
use crate::sendable_answers::line_for;

/// A plug-in hybrid of four years with an engine of 110 hp, which is 80.9 kW.
fn answer_hybrid(market: &str, importer: &str, mut facts: Value) -> MarketAnswer {
    facts["vehicle.powertrain"] = json!("PHEV");
    facts["vehicle.power_hp"] = json!(110);
    facts["importer.kind"] = json!(importer);

    answer_saloon(&facts, &[market], Language::English)
        .markets
        .remove(0)
}

#[test]
fn peak_power_of_the_motors_gives_a_figure_and_the_threshold_that_it_decides() {
    let russia = answer_hybrid("RU", "individual", json!({ "vehicle.motor_power_kw": 120 }));

    // 536,490 duty, 13,541 customs fee, and a recycling fee of 1,492,800 for 134.9 kW.
    let charges = russia.charges.unwrap();
    let details = charges.likely_details.unwrap();
    assert_eq!(charges.likely.unwrap().value, "2000000");
    assert_eq!(details.assumed, ["a 30-minute power of 54 kW"]);
    assert_eq!(details.other_if, "vehicle.power_30min_kw <= 36.7");
    assert_eq!(details.lower_limit, None);
}

#[test]
fn stated_30_minute_power_beats_the_peak_power() {
    let russia = answer_hybrid(
        "RU",
        "individual",
        json!({ "vehicle.motor_power_kw": 120, "vehicle.power_30min_kw": 30 }),
    );

    assert_eq!(russia.charges.unwrap().likely.unwrap().value, "555231");
}

#[test]
fn hybrid_without_the_power_of_its_motors_gets_a_figure_on_each_side_of_their_limit() {
    for power in [None, Some(0)] {
        let russia = answer_hybrid(
            "RU",
            "individual",
            json!({ "vehicle.motor_power_kw": power }),
        );

        assert_eq!(russia.charges.unwrap().likely, None);
        assert_eq!(
            russia.line,
            "Russia: may go · import charges about 555,000 RUB (55,500 CNY) up to 81 kW of electric power, \
             from 2 million RUB (200,000 CNY) above 81 kW of electric power"
        );
    }
}

#[test]
fn duty_of_the_union_also_follows_the_assumed_power() {
    let kyrgyzstan = answer_hybrid("KG", "company", json!({ "vehicle.motor_power_kw": 200 }));

    let assumed = kyrgyzstan.charges.unwrap().likely_details.unwrap().assumed;
    assert!(
        assumed.contains(&"a 30-minute power of 90 kW".to_owned()),
        "{assumed:?}"
    );
}

#[test]
fn battery_car_may_state_its_power_as_that_of_its_motors() {
    let line_with = |fact: &str| {
        line_for(
            "RU",
            &json!({ "vehicle.fuel": "electric", "vehicle.engine_cc": null, "vehicle.power_hp": null, fact: 150 }),
        )
    };

    assert_eq!(
        line_with("vehicle.motor_power_kw"),
        line_with("vehicle.power_kw")
    );
}

#[test]
fn hybrid_of_no_stated_kind_gets_the_figure_that_all_kinds_share() {
    let line_with = |fact: &str, value: Value| {
        line_for(
            "DZ",
            &json!({ "vehicle.first_registered": "2025-06", "vehicle.engine_cc": 1498, fact: value }),
        )
    };

    let vague = line_with("vehicle.unspecified_hybrid", json!(true));

    assert!(vague.contains("import charges about"), "{vague}");
    assert_eq!(vague, line_with("vehicle.powertrain", json!("PHEV")));
}
