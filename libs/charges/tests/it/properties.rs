//! Properties of every shipped tariff, on random cars.

use proptest::prelude::*;
use proptest::sample::select;
use time::Duration;
use time::macros::date;
use tongguan_charges::{Amount, Body, Car, Decimal, Estimate, Powertrain};

use crate::shipped::{TARIFFS, money, rouble_rates};

const POWERTRAINS: [Powertrain; 6] = [
    Powertrain::Engine,
    Powertrain::MildHybrid,
    Powertrain::Hybrid,
    Powertrain::PlugInHybrid,
    Powertrain::SeriesHybrid,
    Powertrain::Battery,
];

prop_compose! {
    /// A car of which everything is known, inside the assumptions that the tariffs state for freight and 30-minute power.
    fn known_car()(
        days_ahead in 0..400_i64,
        age_in_days in 0..6_000_i64,
        powertrain in select(&POWERTRAINS[..]),
        engine_cc in 600..6_000_i64,
        power_kw in 30..450_i64,
        lasting_percent in 25..=54_i64,
        price in 5_000..3_000_000_i64,
        freight in 0..=3_000_i64,
        flags: [bool; 5],
    ) -> Car {
        let declared_on = date!(2026 - 08 - 01) + Duration::days(days_ahead);
        let manufactured = declared_on - Duration::days(age_in_days);
        Car {
            manufactured: Some(manufactured..=manufactured),
            powertrain: Some(powertrain),
            engine_cc: Some(Amount::exactly(if powertrain == Powertrain::Battery { Decimal::ZERO } else { engine_cc.into() })),
            power_kw: Some(Amount::exactly(power_kw.into())),
            power_30min_kw: Some(Amount::exactly(Decimal::new(power_kw * lasting_percent, 2))),
            battery_kwh: Some(Amount::exactly(60.into())),
            is_diesel: Some(flags[0]),
            is_right_hand_drive: Some(flags[1]),
            is_used: Some(flags[2]),
            is_private_import: Some(flags[3]),
            is_quota_open: Some(flags[4]),
            price: Some(money(price, "CNY")),
            freight: Some(money(freight, "USD")),
            ..Car::new("M1", declared_on)
        }
    }
}

prop_compose! {
    /// A truck, a bus or a trailer of which everything is known.
    fn known_commercial_vehicle()(
        car in known_car(),
        (category, body, gross_mass_kg) in prop_oneof![
            (Just("N1"), Just(Body::Truck), 1_000..=3_500_i64),
            (Just("N2"), Just(Body::Truck), 3_501..=12_000_i64),
            (Just("N3"), select(&[Body::Truck, Body::TractorUnit][..]), 12_001..=60_000_i64),
            (Just("M3"), Just(Body::Bus), 5_001..=18_000_i64),
            (Just("O4"), Just(Body::Trailer), 10_001..=40_000_i64),
        ],
        is_licensed_carrier: bool,
    ) -> Car {
        Car {
            category: category.to_owned(),
            body: Some(body),
            gross_mass_kg: Some(Amount::exactly(gross_mass_kg.into())),
            is_licensed_carrier,
            ..car
        }
    }
}

/// The same car with the chosen facts left out or widened.
fn forget_facts(car: &Car, chosen: &[usize]) -> Car {
    let mut car = car.clone();
    for fact in chosen {
        match fact {
            0 => car.manufactured = None,
            1 => {
                car.manufactured = car.manufactured.map(|days| {
                    *days.start() - Duration::days(400)..=*days.end() + Duration::days(90)
                });
            }
            2 => car.powertrain = None,
            3 => car.engine_cc = None,
            4 => {
                car.engine_cc = car.engine_cc.map(|cc| Amount {
                    high: cc.high.map(|high| high + Decimal::from(300)),
                    ..cc
                });
            }
            5 => car.power_kw = None,
            6 => car.power_30min_kw = None,
            7 => car.battery_kwh = None,
            8 => car.is_diesel = None,
            9 => car.is_right_hand_drive = None,
            10 => car.is_used = None,
            11 => car.is_private_import = None,
            12 => car.is_quota_open = None,
            13 => car.price = None,
            14 => car.body = None,
            15 => car.gross_mass_kg = None,
            _ => car.freight = None,
        }
    }
    car
}

fn find_amount(estimate: &Estimate<'_>, id: &str) -> Amount {
    let line = estimate.lines.iter().find(|line| line.id == id);
    line.map_or(Amount::exactly(Decimal::ZERO), |line| line.amount)
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 500, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn range_for_vague_facts_contains_the_amount_for_exact_facts(
        mut car in prop_oneof![known_car(), known_commercial_vehicle()],
        forgotten in prop::collection::vec(0..17_usize, 1..4),
    ) {
        let rates = rouble_rates();

        for (market, tariff) in TARIFFS.iter() {
            car.route = None;
            let Ok(known) = tariff.estimate(&car, &rates) else {
                prop_assert_ne!(&car.category, "M1");
                continue;
            };
            car.route = known.route.map(|route| route.id.clone());
            let open = tariff.estimate(&forget_facts(&car, &forgotten), &rates).unwrap();

            for line in known.lines.iter().chain(&open.lines) {
                let range = find_amount(&open, line.id);
                let amount = find_amount(&known, line.id);
                prop_assert!(range.contains(amount), "{market} {}: {amount} is not in {range}", line.id);
            }
            if let Some(range) = open.total {
                prop_assert!(range.contains(known.total.unwrap()), "{market}");
            }
        }
    }

    #[test]
    fn likely_total_and_its_other_amount_lie_within_the_range(
        car in prop_oneof![known_car(), known_commercial_vehicle()],
        forgotten in prop::collection::vec(0..17_usize, 0..4),
    ) {
        let rates = rouble_rates();
        let vague = forget_facts(&car, &forgotten);

        for (market, tariff) in TARIFFS.iter() {
            let Ok(estimate) = tariff.estimate_amounts(&vague, &rates) else { continue };
            let Ok(likely) = tariff.find_likely_total(&vague, &rates, &estimate) else {
                prop_assert!(estimate.total.and_then(Amount::as_exact).is_none(), "{market}");
                continue;
            };

            for amount in likely.other.map(|other| other.amount).into_iter().chain([likely.amount]) {
                prop_assert!(estimate.total.unwrap().contains(Amount::exactly(amount)), "{market}");
            }
        }
    }

    #[test]
    fn total_is_the_sum_of_its_lines(car in known_car(), forgotten in prop::collection::vec(0..17_usize, 0..3)) {
        let rates = rouble_rates();

        for tariff in TARIFFS.values() {
            let estimate = tariff.estimate(&forget_facts(&car, &forgotten), &rates).unwrap();
            let Some(total) = estimate.total else { continue };

            prop_assert!(estimate.lines.iter().all(|line| line.currency == estimate.currency && line.amount.low >= Decimal::ZERO));
            prop_assert_eq!(total.low, estimate.lines.iter().map(|line| line.amount.low).sum::<Decimal>());
            prop_assert_eq!(total.high, estimate.lines.iter().map(|line| line.amount.high).sum::<Option<Decimal>>());
        }
    }
}
