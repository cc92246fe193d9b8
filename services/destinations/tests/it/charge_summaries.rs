//! The charges in short answers: commercial vehicles, charges without an amount, and tariffs that have aged. All exchange
//! rates are invented.

use serde_json::{Value, json};
use time::Date;
use time::macros::date;
use tongguan_answer::{Answer, CarAnswer, ChargeSummary, Language, Tariffs, format_for_terminal};
use tongguan_destinations::embedded_catalogue;
use tongguan_rules::Facts;

const TODAY: Date = date!(2026 - 12 - 27);
const WARNING: &str = "large charges may be due and are not estimated";

fn answer_on(today: Date, stated: &Value, markets: &[&str], language: Language) -> CarAnswer {
    let facts = Facts::from_json(stated).unwrap();
    let markets: Vec<String> = markets.iter().map(ToString::to_string).collect();
    let catalogue = embedded_catalogue().as_ref().unwrap();

    catalogue.short_answer(&facts, None, &markets, today, language)
}

fn charges_in(market: &str, stated: &Value) -> ChargeSummary {
    let mut answer = answer_on(TODAY, stated, &[market], Language::English);
    *answer.markets.remove(0).charges.unwrap()
}

fn dump_truck() -> Value {
    json!({
        "vehicle.category": "N3", "vehicle.body": "dump_truck", "vehicle.fuel": "diesel", "vehicle.engine_cc": 9726,
        "vehicle.gross_mass_kg": 25_000, "vehicle.manufactured": "2019-04", "vehicle.first_registered": "2019-06",
        "trip.price": 16_000, "trip.currency": "USD", "trip.incoterm": "CPT", "trip.arrival": "2026-12-30",
        "trip.exchange_rates": "USD/KZT=500 EUR/BYN=3.5 USD/BYN=3 USD/UZS=12000",
    })
}

fn petrol_car() -> Value {
    json!({
        "vehicle.fuel": "petrol", "vehicle.engine_cc": 1998,
        "vehicle.manufactured": "2022-04", "vehicle.first_registered": "2022-06",
    })
}

#[test]
fn old_dump_truck_owes_kazakhstan_twice_its_price() {
    let charges = charges_in("KZ", &dump_truck());

    assert_eq!(charges.total.unwrap().value, "17501243");
    assert!(
        charges.text.contains("registration fee 10,812,500 KZT"),
        "{}",
        charges.text
    );
}

#[test]
fn truck_gets_a_total_or_a_warning_in_every_market_that_may_admit_it() {
    let catalogue = embedded_catalogue().as_ref().unwrap();
    let markets: Vec<&str> = catalogue.iter().map(|pack| pack.market.as_str()).collect();

    let answer = answer_on(TODAY, &dump_truck(), &markets, Language::English);

    for market in answer
        .markets
        .iter()
        .filter(|market| market.answer() != Answer::No)
    {
        let charges = market.charges.as_ref().unwrap();
        let has_tariff = ["KZ", "RU", "KG"].contains(&market.market.as_str());
        assert_eq!(charges.incomplete, !has_tariff, "{}", market.market);
        assert_eq!(
            charges.text.starts_with(WARNING),
            !has_tariff,
            "{}",
            market.market
        );
    }
    assert_eq!(
        format_for_terminal(&answer, Language::English)
            .matches(WARNING)
            .count(),
        1
    );
}

#[test]
fn charge_without_a_figure_is_named_before_those_that_are_known() {
    let charges = charges_in("BY", &dump_truck());

    let expected = format!("{WARNING}; without an amount: recycling fee; customs duty 34,041 BYN");
    assert_eq!(charges.text, expected);
}

#[test]
fn trailer_is_not_told_of_a_tax_on_its_engine() {
    let trailer = json!({
        "vehicle.category": "O4", "vehicle.body": "semi_trailer", "vehicle.first_registered": "2022-06",
    });

    let charges = charges_in("NG", &trailer);

    assert_eq!(
        charges.text,
        format!("{WARNING}; without an amount: customs duty, import levy")
    );
}

#[test]
fn converted_steering_triples_the_georgian_excise() {
    let mut car = petrol_car();
    car["vehicle.converted_steering"] = json!(true);

    let charges = charges_in("GE", &car);

    assert!(
        charges.text.contains("excise 9,000 GEL"),
        "{}",
        charges.text
    );
}

#[test]
fn arrival_after_the_last_day_of_a_tariff_gets_the_last_known_rates() {
    let mut car = petrol_car();
    car["trip.arrival"] = json!("2028-01-04");

    for (language, caveat) in [
        (Language::English, "at the last known rates"),
        (Language::Chinese, "按最近已知税率"),
        (Language::Russian, "по последним известным ставкам"),
    ] {
        let answer = answer_on(TODAY, &car, &["GE", "KZ"], language);

        let charges = answer.markets[0].charges.as_ref().unwrap();
        assert_eq!(charges.total.as_ref().unwrap().value, "3610");
        assert!(
            charges.last_known_rates && charges.text.contains(caveat),
            "{}",
            charges.text
        );
    }
    assert!(!charges_in("GE", &petrol_car()).last_known_rates);
}

#[test]
fn overdue_tariff_says_so_once() {
    let count_notices = |today, markets: &[&str]| {
        let answer = answer_on(today, &petrol_car(), markets, Language::English);
        format_for_terminal(&answer, Language::English)
            .matches("The rates of the charges had to be checked again by 15 January 2027")
            .count()
    };

    assert_eq!(count_notices(date!(2027 - 01 - 15), &["GE"]), 0);
    assert_eq!(count_notices(date!(2027 - 01 - 16), &["GE"]), 1);
    let many_markets = [
        "GE", "KZ", "KG", "RU", "BY", "UZ", "AZ", "AM", "AE", "SA", "UA", "NG", "GH",
    ];
    assert_eq!(count_notices(date!(2027 - 01 - 16), &many_markets), 1);
}

#[test]
fn reference_rates_have_the_currency_of_every_tariff() {
    let catalogue = embedded_catalogue().as_ref().unwrap();
    let reference = catalogue.exchange_rates().reference.unwrap();

    let currencies: Vec<_> = catalogue
        .iter()
        .filter_map(|pack| {
            catalogue
                .find_tariff(&pack.market, TODAY)?
                .tariff
                .as_ref()?
                .currency()
        })
        .collect();

    assert!(currencies.len() > 10);
    for currency in currencies {
        assert!(reference.prices.contains_key(&currency), "{currency}");
    }
}

#[test]
fn rates_older_than_two_weeks_get_one_warning() {
    for (day, warning_count) in [("2026-12-13", 0), ("2026-12-12", 1)] {
        let mut car = petrol_car();
        car["trip.price"] = json!(90_000);
        car["trip.exchange_rates"] = json!("CNY/KZT=70 USD/KZT=490 EUR/KZT=560 AED/KZT=133");
        car["trip.exchange_rates_date"] = json!(day);

        let answer = answer_on(TODAY, &car, &["KZ", "AE"], Language::English);

        let text = format_for_terminal(&answer, Language::English);
        assert_eq!(
            text.matches("may be out of date").count(),
            warning_count,
            "{text}"
        );
    }
}
