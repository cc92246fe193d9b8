//! The reference rates beside stated ones. Only the dirham's peg, 3.6725 to the dollar, is taken as known.

use time::macros::date;
use tongguan_charges::{Money, Rates};

use crate::shipped::{money, rouble_rates};

fn convert_10_000(stated_rates: &str, from: &str, to: &str) -> String {
    let stated = Rates::parse(stated_rates, date!(2026 - 12 - 24)).unwrap();
    let money = Money {
        amount: 10_000.into(),
        currency: from.parse().unwrap(),
    };

    let converted = Rates::with_reference(stated.tables).convert(money, to.parse().unwrap());
    converted.unwrap().round().to_string()
}

#[test]
fn stated_rates_win_over_the_reference_even_across_two_tables() {
    assert_eq!(convert_10_000("", "USD", "AED"), "36725");
    assert_eq!(convert_10_000("USD/AED=4", "USD", "AED"), "40000");
    assert_eq!(
        convert_10_000("USD/CNY=10 CNY/AED=0.5", "USD", "AED"),
        "50000"
    );
}

#[test]
fn reference_supplies_only_the_missing_half_of_a_conversion() {
    assert_eq!(convert_10_000("USD/CNY=5", "CNY", "AED"), "7345");
}

#[test]
fn stated_rate_of_the_rouble_does_not_move_the_dirham() {
    assert_eq!(
        convert_10_000("CNY/RUB=99", "AED", "CNY"),
        convert_10_000("", "AED", "CNY")
    );
}

#[test]
fn stated_rate_wins_over_the_local_bank_in_either_direction() {
    let mut rates = Rates::parse("RUB/CNY=0.1", date!(2026 - 12 - 24)).unwrap();
    rates.tables.extend(rouble_rates().tables);

    let yuan = rates.convert(money(1_200, "RUB"), "CNY".parse().unwrap());

    assert_eq!(yuan, Some(120.into()));
}
