//! The days that a short answer names: for the application, the departure and the arrival.

use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use serde_json::{Value, json};
use time::macros::date;
use time::{Date, Duration};
use tongguan_answer::{CarAnswer, Language, Verdict, format_for_terminal};
use tongguan_destinations::embedded_catalogue;
use tongguan_rules::Facts;
use tongguan_vocabulary::{add_months, parse_day};

const TODAY: Date = date!(2026 - 12 - 28);

fn saloon(registered: &str) -> Value {
    json!({
        "vehicle.category": "M1", "vehicle.body": "sedan", "vehicle.fuel": "petrol", "vehicle.engine_cc": 1_497,
        "vehicle.seats": 5, "vehicle.manufactured": registered, "vehicle.first_registered": registered,
        "trip.price": 7_000, "trip.currency": "USD",
    })
}

/// An electric taxi, whose eight years no province may shorten.
fn taxi(registered: &str, departure: &str) -> Value {
    json!({
        "vehicle.category": "M1", "vehicle.body": "sedan", "vehicle.fuel": "electric", "vehicle.seats": 5,
        "vehicle.use_nature": "taxi", "vehicle.manufactured": registered, "vehicle.first_registered": registered,
        "trip.departure": departure,
    })
}

fn with(mut car: Value, fact: &str, value: &str) -> Value {
    car[fact] = value.into();
    car
}

fn answer_on(today: Date, car: &Value, market: &str) -> CarAnswer {
    let facts = Facts::from_json(car).unwrap();
    let catalogue = embedded_catalogue().as_ref().unwrap();
    catalogue.short_answer(&facts, None, &[market.to_owned()], today, Language::English)
}

fn text_for(car: &Value, market: &str) -> String {
    format_for_terminal(&answer_on(TODAY, car, market), Language::English)
}

fn export_verdict(answer: &CarAnswer) -> Verdict {
    Verdict::of(answer.leaving_china.as_ref().unwrap())
}

#[test]
fn departure_in_january_assumes_an_application_in_january() {
    let car = with(saloon("2022-05-09"), "trip.departure", "2027-01-14");

    let answer = answer_on(TODAY, &car, "RU");

    assert!(
        answer
            .assumed
            .contains(&"the licence is applied for on 1 January 2027".to_owned()),
        "{:?}",
        answer.assumed
    );
    assert_eq!(export_verdict(&answer), Verdict::MayGo);
    assert!(text_for(&car, "RU").contains("Apply for the licence from 1 January 2027"));
}

#[test]
fn departure_that_no_licence_can_reach_is_a_no_that_names_the_last_days() {
    let car = taxi("2020-02-20", "2027-11-20");

    let text = text_for(&car, "KG");

    assert!(text.contains("Leaving China: may not go"), "{text}");
    assert!(
        text.contains("by 19 February 2027, and clear it for export by 19 August 2027"),
        "{text}"
    );
}

#[test]
fn last_day_to_apply_is_a_working_day() {
    for registered in ["2020-01-01", "2020-01-03"] {
        let text = text_for(&taxi(registered, "2027-01-20"), "KG");

        assert!(text.contains("applied for by 31 December 2026"), "{text}");
        assert!(
            text.contains("clear the car for export by 31 December 2026"),
            "{text}"
        );
    }
}

#[test]
fn stated_departure_gets_the_last_day_that_leaves_the_authority_its_working_days() {
    for (car, advice) in [
        (taxi("2020-02-20", "2027-01-20"), "Apply by 15 January 2027"),
        (
            taxi("2020-01-01", "2027-01-20"),
            "Apply by 28 December 2026",
        ),
        (
            with(saloon("2020-01-01"), "vehicle.use_nature", "taxi"),
            "Apply by 28 December 2026",
        ),
        (
            taxi("2020-02-20", "2027-01-02"),
            "may come too late: it takes up to three working days, until 6 January 2027",
        ),
    ] {
        let text = text_for(&car, "KG");

        assert!(text.contains(advice), "{text}");
    }
}

#[test]
fn assumed_arrival_refuses_no_car_that_can_arrive_sooner() {
    let car = with(saloon("2022-01-25"), "importer.kind", "individual");

    let text = text_for(&car, "KZ");

    assert!(text.starts_with("Kazakhstan: may go"), "{text}");
    assert!(text.contains("It must arrive by 25 January 2027"), "{text}");
    assert!(text.contains("A company may import it."), "{text}");
    assert!(
        text.contains("Assumed: arrives by 25 January 2027"),
        "{text}"
    );
}

#[test]
fn early_arrival_has_the_charges_of_its_day() {
    let car = with(saloon("2022-01-25"), "importer.kind", "individual");
    let planned = with(car.clone(), "trip.arrival", "2027-01-25");

    let [assumed, stated] =
        [car, planned].map(|car| answer_on(TODAY, &car, "KZ").markets.remove(0));

    assert_eq!(
        assumed.charges.unwrap().likely.unwrap(),
        stated.charges.unwrap().likely.unwrap()
    );
}

#[test]
fn early_arrival_is_doubtful_if_tight_and_refused_if_impossible_or_not_planned() {
    let private_car = |registered| with(saloon(registered), "importer.kind", "individual");

    for (car, verdict) in [
        (private_car("2022-01-08"), Verdict::Doubtful),
        (
            with(private_car("2022-01-25"), "trip.departure", "2027-01"),
            Verdict::MayGo,
        ),
        (
            with(private_car("2022-01-25"), "trip.entry", "2027-02-20"),
            Verdict::MayNotGo,
        ),
        (
            with(
                private_car("2022-01-25"),
                "trip.export_clearance",
                "2027-02-20",
            ),
            Verdict::MayNotGo,
        ),
        (private_car("2021-12-30"), Verdict::MayNotGo),
        (
            with(private_car("2022-01-25"), "trip.arrival", "2027-02-11"),
            Verdict::MayNotGo,
        ),
        (
            with(private_car("2022-01-25"), "trip.departure", "2027-01-25"),
            Verdict::MayNotGo,
        ),
    ] {
        assert_eq!(
            Verdict::of(&answer_on(TODAY, &car, "KZ").markets[0]),
            verdict,
            "{car}"
        );
    }
}

/// The day after `words` in an English text.
fn day_after(text: &str, words: &str) -> Option<Date> {
    let (_, rest) = text.split_once(words)?;
    let mut parts = rest.split([' ', ',', ':', '.', '\n']);
    let (day, month, year) = (parts.next()?, parts.next()?, parts.next()?);
    Date::from_calendar_date(year.parse().ok()?, month.parse().ok()?, day.parse().ok()?).ok()
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 200, rng_seed: RngSeed::Fixed(81), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn taxi_may_leave_on_the_first_and_the_last_day_to_apply(
        asked in -40_i64..200, barred_in in 1_i64..90, departs_in in 5_i64..260,
    ) {
        let today = TODAY + Duration::days(asked);
        let registered = add_months(today + Duration::days(barred_in), -7 * 12);
        let car = taxi(&registered.to_string(), &(today + Duration::days(departs_in)).to_string());
        let text = format_for_terminal(&answer_on(today, &car, "KG"), Language::English);

        let last_day = day_after(&text, "applied for by ").or_else(|| day_after(&text, "apply for the licence by ")).unwrap();
        let first_day = day_after(&text, "Apply for the licence from ").unwrap_or(today);
        prop_assert!(first_day <= last_day, "{text}");

        // The exporter moves the departure if the answer says so, and asks again on each of the two days.
        for day in [first_day, last_day] {
            let mut car = car.clone();
            if let Some(leave_by) = day_after(&text, "for export by ") {
                car = with(car, "trip.departure", &leave_by.to_string());
            }
            let verdict = export_verdict(&answer_on(day, &car, "KG"));
            prop_assert_eq!(verdict, Verdict::MayGo, "on {}: {}", day, text);
        }
    }

    #[test]
    fn market_does_not_refuse_a_car_on_the_last_day_that_it_names(
        asked in -60_i64..200, years in 3_i32..16, birthday_in in -10_i64..80,
        market in prop::sample::select(vec!["KZ", "KE", "KG", "SA", "JO", "NG", "GH", "AZ", "MU"]),
        importer in prop::sample::select(vec!["company", "individual"]),
    ) {
        let today = TODAY + Duration::days(asked);
        let registered = add_months(today + Duration::days(birthday_in), -years * 12);
        let car = with(saloon(&registered.to_string()), "importer.kind", importer);
        let answer = answer_on(today, &car, market);
        let text = format_for_terminal(&answer, Language::English);
        let named = &answer.markets[0];

        let last_days = [
            day_after(&text, "It must arrive by ").map(|day| ("trip.arrival", day)),
            parse_day(&named.until).map(|day| (named.until_event.as_str(), day)),
        ];
        for (event, day) in last_days.into_iter().flatten() {
            let planned = answer_on(today, &with(car.clone(), event, &day.to_string()), market);
            prop_assert!(!Verdict::of(&planned.markets[0]).is_refusal(), "{} on {}: {}", event, day, text);
        }
    }
}
