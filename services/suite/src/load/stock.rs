//! The listings of a marketplace: generated ones, or the rows of a car list.

use std::ops::Range;

use serde_json::json;
use time::{Date, Duration};
use tongguan_api::gateway::v1 as pb;
use tongguan_rules::{Fact, Kind};

use super::fleet::with_check_digit;
use super::target::ChargeEstimation;
use super::variation::draw;

/// Facts that came with the import charges. A release without charges refuses a listing that states one.
const FACTS_SINCE_CHARGES: [&str; 19] = [
    Fact::AssessedBy.name(),
    Fact::AssessedCurrency.name(),
    Fact::Currency.name(),
    Fact::CustomsRoute.name(),
    Fact::CustomsValue.name(),
    Fact::ExchangeRates.name(),
    Fact::ExchangeRatesDate.name(),
    Fact::Freight.name(),
    Fact::ListPrice.name(),
    Fact::Price.name(),
    Fact::ContainerChassis.name(),
    Fact::EngineCcRounded.name(),
    Fact::PowerHp.name(),
    Fact::PowerWithoutUnit.name(),
    Fact::UnreadColumn.name(),
    Fact::UnreadFacts.name(),
    Fact::UnspecifiedHybrid.name(),
    Fact::UnspecifiedNewEnergy.name(),
    Fact::VinPlaceholder.name(),
];

/// Facts that a list can state, and that a release with charges may still refuse. No listing has them, because a comparison must
/// send both sides the same cars.
const FACTS_OF_LATER_RELEASES: [Fact; 4] = [
    Fact::Guesses,
    Fact::PriceIsDeposit,
    Fact::DrivenWheels,
    Fact::ModelId,
];

/// Where the listings of a run come from.
#[derive(Debug, Clone)]
pub enum Stock {
    /// Every listing is generated from its number.
    Generated,
    /// The rows of a car list.
    Listed(Vec<pb::Listing>),
}

impl Stock {
    /// The number of listings in each job. Each pass over a list is a job of its own, so that no job has a row twice.
    pub(super) fn job_sizes(&self, listing_count: u32) -> Vec<u32> {
        match self {
            Self::Generated => vec![listing_count],
            Self::Listed(rows) => (0..listing_count)
                .step_by(rows.len().max(1))
                .map(|first| (listing_count - first).min(rows.len() as u32))
                .collect(),
        }
    }

    /// The listings with these numbers in a job, for a suite that does or does not know charges.
    pub(super) fn listings(
        &self,
        numbers: Range<u32>,
        charges: ChargeEstimation,
    ) -> Vec<pb::Listing> {
        let mut listings: Vec<pb::Listing> = match self {
            Self::Generated => numbers.map(generate_listing).collect(),
            Self::Listed(rows) => numbers
                .filter_map(|number| rows.get(number as usize))
                .cloned()
                .collect(),
        };

        for facts in listings
            .iter_mut()
            .filter_map(|listing| listing.facts.as_mut())
        {
            for fact in FACTS_OF_LATER_RELEASES {
                facts.fields.remove(fact.name());
            }
            if charges == ChargeEstimation::LeftOut {
                facts
                    .fields
                    .retain(|name, _| !FACTS_SINCE_CHARGES.contains(&name.as_str()));
            }
        }
        listings
    }
}

/// The day on which the cars of a job arrive. Jobs repeat the same cars, so each has a day of its own. Otherwise the suite
/// would answer all but the first from its cache.
pub(super) fn arrival_of_job(today: Date, job_number: usize) -> Date {
    const FIRST_TRIP_DAYS: i64 = 45;
    const DIFFERENT_DAYS: usize = 200;

    let delay = (job_number % DIFFERENT_DAYS) as i64;
    today.saturating_add(Duration::days(FIRST_TRIP_DAYS + delay))
}

/// States this arrival for each listing that has no date of its trip.
pub(super) fn plan_arrival(listings: &mut [pb::Listing], arrival: Date) {
    let is_trip_date = |name: &String| {
        name.starts_with("trip.")
            && Fact::from_name(name).is_some_and(|fact| fact.kind() == Kind::Date)
    };

    for facts in listings
        .iter_mut()
        .filter_map(|listing| listing.facts.as_mut())
    {
        if !facts.fields.keys().any(is_trip_date) {
            let name = Fact::Arrival.name().to_owned();
            facts.fields.insert(name, arrival.to_string().into());
        }
    }
}

fn generate_listing(number: u32) -> pb::Listing {
    pb::Listing {
        key: format!("ad-{number:08}"),
        vin: generate_vin(number),
        facts: serde_json::from_value(generate_facts(number)).ok(),
        ..Default::default()
    }
}

/// A different VIN for each listing, with the correct check digit.
fn generate_vin(number: u32) -> String {
    let makers = ["LSVAU2A3", "LGXC16DF", "LFV2A21K", "LVSHFFAC"];
    let maker = makers[number as usize % makers.len()];
    let plant = ["N2", "P1", "R3"][number as usize / 4_000_000 % 3];
    let serial = number / 4 % 1_000_000;
    with_check_digit(format!("{maker}0{plant}{serial:06}"))
}

/// The facts of a listing as a marketplace knows them. Model, age, engine, price and mileage are derived from `number`.
fn generate_facts(number: u32) -> serde_json::Value {
    const MAKES: [&str; 4] = ["大众", "比亚迪", "丰田", "福特"];
    const FUELS: [&str; 5] = ["petrol", "petrol", "petrol", "diesel", "electric"];
    const BODIES: [&str; 3] = ["sedan", "suv", "mpv"];

    let make = MAKES[number as usize % MAKES.len()];
    let fuel = FUELS[draw(number, "fuel", FUELS.len() as u32 - 1) as usize];
    let body = BODIES[draw(number, "body", BODIES.len() as u32 - 1) as usize];
    let model = format!("{body} {}", draw(number, "model", 40));
    let seats = if body == "mpv" { 7 } else { 5 };

    let year = 2012 + draw(number, "year", 13);
    let month = 1 + draw(number, "month", 11);
    let day = 1 + draw(number, "day", 27);
    let odometer_km = (2026 - year) * (4_000 + draw(number, "mileage", 16_000));

    let engine_cc = (fuel != "electric").then(|| 998 + draw(number, "engine", 2_500));
    let power_kw = 65 + draw(number, "power", 160);
    let price = 40_000 + 100 * draw(number, "price", 2_600);

    json!({
        "vehicle.make": make, "vehicle.model": model, "vehicle.fuel": fuel, "vehicle.body": body, "vehicle.seats": seats,
        "vehicle.first_registered": format!("{year}-{month:02}-{day:02}"), "vehicle.odometer_km": odometer_km,
        "vehicle.emission_standard": if year < 2020 { "china.5" } else { "china.6b" },
        "vehicle.engine_cc": engine_cc, "vehicle.power_kw": power_kw, "trip.price": price,
    })
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use tongguan_rules::Facts;
    use tongguan_vocabulary::Vin;

    use super::*;

    #[test]
    fn each_pass_over_a_list_is_a_job_of_its_own() {
        let list = Stock::Listed((0..4).map(generate_listing).collect());

        assert_eq!(list.job_sizes(10), [4, 4, 2]);
        assert_eq!(list.job_sizes(3), [3]);
        assert_eq!(Stock::Generated.job_sizes(10), [10]);
    }

    #[test]
    fn each_job_has_its_own_arrival_unless_a_listing_plans_its_trip() {
        let today = time::macros::date!(2026 - 12 - 01);
        let mut listings = Stock::Generated.listings(0..2, ChargeEstimation::Included);
        let planned_facts = &mut listings[1].facts.as_mut().unwrap().fields;
        planned_facts.insert("trip.departure".to_owned(), "2027-06-01".into());

        plan_arrival(&mut listings, arrival_of_job(today, 2));

        let arrivals: Vec<_> = listings
            .into_iter()
            .map(|listing| listing.facts.unwrap().fields.remove("trip.arrival"))
            .collect();
        assert_eq!(arrivals, [Some("2027-01-17".into()), None]);
    }

    #[test]
    fn suite_without_charges_gets_no_price() {
        let has_price = |charges| {
            let facts = Stock::Generated.listings(0..1, charges).remove(0).facts;
            facts.unwrap().fields.contains_key("trip.price")
        };

        assert!(has_price(ChargeEstimation::Included));
        assert!(!has_price(ChargeEstimation::LeftOut));
    }

    #[test]
    fn listings_have_unique_vins_and_valid_facts() {
        let numbers = || (0..2_000).chain(3_999_000..4_001_000);
        let vins: BTreeSet<String> = numbers().map(generate_vin).collect();
        assert_eq!(vins.len(), numbers().count());
        for number in numbers() {
            assert!(generate_vin(number).parse::<Vin>().is_ok());
            Facts::from_json(&generate_facts(number)).unwrap();
        }
    }
}
