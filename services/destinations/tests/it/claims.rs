//! An answer names the drafts, lapsed values and assumptions on which it rests. All cars are invented.

use serde_json::{Value, json};
use time::Date;
use time::macros::date;
use tongguan_answer::{Language, Tariffs as _, format_for_terminal};
use tongguan_charges::{Amount, Car, Currency, Money, Powertrain};
use tongguan_destinations::embedded_catalogue;
use tongguan_rules::Facts;

const NEW_YEAR: Date = date!(2027 - 01 - 01);

/// The text about a petrol car of 2023, with changed facts. Null removes a fact.
fn describe_car(market: &str, today: Date, changes: &Value) -> String {
    let mut stated = json!({
        "vehicle.category": "M1", "vehicle.fuel": "petrol", "vehicle.engine_cc": 1498, "vehicle.power_hp": 113,
        "vehicle.first_registered": "2023-01", "trip.price": 80_000,
    });
    let facts = stated.as_object_mut().unwrap();
    facts.extend(changes.as_object().unwrap().clone());
    facts.retain(|_, value| !value.is_null());

    let answer = embedded_catalogue().as_ref().unwrap().short_answer(
        &Facts::from_json(&stated).unwrap(),
        None,
        &[market.to_owned()],
        today,
        Language::English,
    );
    format_for_terminal(&answer, Language::English)
}

#[test]
fn ended_relief_is_named_only_for_the_cars_that_had_it() {
    const NOTE: &str = "no extension beyond 31 December 2026 was found";
    let electric = json!({ "vehicle.fuel": "electric", "vehicle.engine_cc": null });

    for market in ["AM", "KG", "BY"] {
        let text = describe_car(market, NEW_YEAR, &electric);

        assert!(text.contains(NOTE), "{text}");
        assert_eq!(text.contains("VAT relief"), market == "AM", "{text}");
        assert!(!describe_car(market, NEW_YEAR, &json!({})).contains(NOTE));
        assert!(!describe_car(market, date!(2026 - 10 - 01), &electric).contains(NOTE));
    }
}

#[test]
fn yearly_value_is_named_once_it_is_a_draft_or_out_of_date() {
    let (autumn, next_autumn) = (date!(2026 - 10 - 01), date!(2027 - 10 - 01));

    for (market, before, after, note) in [
        (
            "KZ",
            autumn,
            NEW_YEAR,
            "uses a draft of the calculation index of 2027",
        ),
        (
            "KZ",
            next_autumn,
            date!(2028 - 01 - 15),
            "index of 2027, which may be out of date",
        ),
        (
            "TJ",
            autumn,
            NEW_YEAR,
            "base unit of 2026, which may be out of date",
        ),
        ("UZ", NEW_YEAR, next_autumn, "base unit of September 2026"),
        ("BY", NEW_YEAR, next_autumn, "recycling fee of April 2026"),
    ] {
        let [earlier, later] = [before, after].map(|day| describe_car(market, day, &json!({})));

        assert!(!earlier.contains(note), "{earlier}");
        assert!(later.contains(note), "{later}");
    }
}

#[test]
fn draft_is_named_only_beside_a_figure_and_hides_no_other_note() {
    let electric = json!({ "vehicle.fuel": "electric", "vehicle.engine_cc": null, "importer.kind": "company" });

    let priced = describe_car("KZ", NEW_YEAR, &electric);
    let unpriced = describe_car("TJ", NEW_YEAR, &json!({ "trip.price": null }));

    assert!(
        priced.contains("includes the registration fee") && priced.contains("uses a draft"),
        "{priced}"
    );
    assert!(!unpriced.contains("base unit"), "{unpriced}");
}

#[test]
fn overdue_review_names_the_deciding_rule_and_the_market_of_the_tariff() {
    let [kenya, georgia] =
        ["KE", "GE"].map(|market| describe_car(market, date!(2027 - 07 - 01), &json!({})));

    assert!(kenya.contains("the steering rule of Kenya"), "{kenya}");
    assert!(
        georgia.contains("Georgia: The rates of the charges"),
        "{georgia}"
    );
}

#[test]
fn next_change_has_the_amount_after_the_birthday() {
    let catalogue = embedded_catalogue().as_ref().unwrap();
    let tariff = catalogue
        .find_tariff("RU", NEW_YEAR)
        .unwrap()
        .tariff
        .as_ref()
        .unwrap();
    let rates = catalogue.exchange_rates();
    let declared_on = |day| Car {
        manufactured: Some(date!(2024 - 06 - 01)..=date!(2024 - 06 - 30)),
        powertrain: Some(Powertrain::Engine),
        engine_cc: Some(Amount::exactly(1498.into())),
        power_kw: Some(Amount::exactly(83.into())),
        is_private_import: Some(false),
        price: Some(Money {
            amount: 80_000.into(),
            currency: Currency::CNY,
        }),
        ..Car::new("M1", day)
    };
    let car = declared_on(NEW_YEAR);

    let change = tariff
        .find_next_change(&car, rates, &tariff.estimate(&car, rates).unwrap())
        .unwrap();

    let in_august = tariff
        .estimate(&declared_on(date!(2027 - 08 - 01)), rates)
        .unwrap();
    assert_eq!(change.day, date!(2027 - 06 - 01));
    assert_eq!(
        change.estimate.unwrap().total.unwrap(),
        in_august.total.unwrap()
    );
}

#[test]
fn fees_alone_are_no_lower_limit() {
    let no_engine = json!({ "vehicle.fuel": null, "vehicle.engine_cc": null, "vehicle.power_hp": null, "importer.kind": "individual" });

    for market in ["RU", "GE"] {
        let text = describe_car(market, NEW_YEAR, &no_engine);

        assert!(
            !text.contains("at least") && text.contains("the charges depend on"),
            "{text}"
        );
    }
}

#[test]
fn emission_stage_is_called_assumed_unless_it_is_stated() {
    for stage in [None, Some("china.4")] {
        let text = describe_car(
            "RU",
            NEW_YEAR,
            &json!({ "vehicle.first_registered": "2013-05", "vehicle.emission_standard": stage }),
        );

        assert!(text.contains("As a China 4 car"), "{text}");
        assert_eq!(
            text.contains("That stage is only assumed"),
            stage.is_none(),
            "{text}"
        );
    }
}

#[test]
fn question_for_the_importers_standing_says_which_helps() {
    let text = describe_car("DZ", NEW_YEAR, &json!({}));

    assert!(
        text.contains("one of these: returning resident, diplomat"),
        "{text}"
    );
}

#[test]
fn verdict_and_charges_name_the_same_assumed_month() {
    let text = describe_car(
        "KZ",
        NEW_YEAR,
        &json!({ "vehicle.first_registered": "2023" }),
    );

    assert!(
        text.contains("The likely month is April 2023") && text.contains("made in April 2023"),
        "{text}"
    );
}

#[test]
fn lookup_of_maintenance_records_is_called_our_own_rule() {
    let china = embedded_catalogue()
        .as_ref()
        .unwrap()
        .find("CN-EXPORT")
        .unwrap();

    assert!(
        china
            .rule("CN-MNT-1")
            .unwrap()
            .text
            .en
            .starts_with("By Tongguan's own rule")
    );
}
