//! Gives each car of a model its own facts, so that no two cars share an evaluation.
//!
//! All differences are small enough that a car keeps the final state of its sample.

use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};

use time::Duration;
use tongguan_api::google::r#type::Date;
use tongguan_rpc::wire;
use tongguan_rules::Fact;

use super::calendar::{move_date, move_dates_in_json};
use crate::dossier::Dossier;

/// Most days by which a car was registered earlier than its sample. Every sample was built before that.
const MAX_DAYS_EARLIER: u32 = 10;
/// Most days by which a car arrives later than its sample.
const MAX_DAYS_LATER: u32 = 9;
/// Most kilometres that a car has run more than its sample, since its last visit to a workshop.
const MAX_EXTRA_KM: u32 = 2_000;
/// Most cubic centimetres that an engine has less than the sample's. It stays within the commodity code.
const MAX_FEWER_CC: u32 = 40;

/// A number from 0 to `max` that looks random. The same car and purpose always get the same number.
pub(super) fn draw(car_number: u32, purpose: &str, max: u32) -> u32 {
    let hash = BuildHasherDefault::<DefaultHasher>::default().hash_one((car_number, purpose));
    (hash % (u64::from(max) + 1)) as u32
}

/// Changes the dates, mileage, engine and price of a copy of a sample.
pub(super) fn vary_facts(car: &mut Dossier, car_number: u32) {
    let days_earlier = draw(car_number, "registration", MAX_DAYS_EARLIER);
    register_earlier(car, Duration::days(days_earlier.into()));

    let days_later = draw(car_number, "trip", MAX_DAYS_LATER);
    arrive_later(car, Duration::days(days_later.into()));

    add_mileage(car, draw(car_number, "mileage", MAX_EXTRA_KM));

    if let Some(engine_cc) = &mut car.vehicle.engine_cc {
        *engine_cc = engine_cc.saturating_sub(draw(car_number, "engine", MAX_FEWER_CC));
    }
    if let Some(power_kw) = &mut car.vehicle.power_kw {
        let percent = 85 + draw(car_number, "power", 15);
        *power_kw = (*power_kw * f64::from(percent) / 100.0).round();
    }
    if let Some(trip) = &mut car.trip {
        let per_mille = 750 + draw(car_number, "price", 500);
        trip.value_usd = trip.value_usd * u64::from(per_mille) / 1_000;
    }
}

/// Moves the first registration wherever the dossier states it.
fn register_earlier(car: &mut Dossier, earlier_by: Duration) {
    let first_registered = car.vehicle.first_registered;
    let readings = car
        .odometer_readings
        .iter_mut()
        .map(|reading| &mut reading.date);
    let documents = car
        .documents
        .iter_mut()
        .filter_map(|document| document.statements.as_mut())
        .map(|statements| &mut statements.first_registered);

    let dates = std::iter::once(&mut car.vehicle.first_registered)
        .chain(readings)
        .chain(documents);
    for date in dates.filter(|date| **date == first_registered).flatten() {
        move_wire_date(date, -earlier_by);
    }
}

/// Moves the events at the destination.
fn arrive_later(car: &mut Dossier, later_by: Duration) {
    if let Some(trip) = &mut car.trip {
        let dates = [
            &mut trip.arrival,
            &mut trip.declaration,
            &mut trip.registration_at_destination,
        ];
        for date in dates.into_iter().flatten() {
            move_wire_date(date, later_by);
        }
    }

    if let Some(clearance) = car.facts.get_mut(Fact::Clearance.name()) {
        move_dates_in_json(clearance, later_by);
    }
}

/// Raises the inspection's reading, and the registry's readings after the one of the first registration.
fn add_mileage(car: &mut Dossier, extra_km: u32) {
    let registry_readings = car
        .odometer_readings
        .iter_mut()
        .skip(1)
        .filter_map(|reading| reading.odometer.as_mut());
    let inspection_reading = car
        .inspection
        .as_mut()
        .and_then(|report| report.vehicle.as_mut())
        .and_then(|vehicle| vehicle.odometer.as_mut());

    for odometer in registry_readings.chain(inspection_reading) {
        odometer.value = odometer.value.map(|km| km + extra_km);
    }
}

fn move_wire_date(date: &mut Date, offset: Duration) {
    if let Ok(parsed) = wire::partial_date(date) {
        *date = wire::date(move_date(parsed, offset));
    }
}

#[cfg(test)]
mod tests {
    use std::collections::HashSet;

    use crate::load::fleet::Fleet;

    #[test]
    fn cars_of_one_model_have_different_facts_on_which_their_documents_agree() {
        let fleet = Fleet::from_samples().unwrap();

        let cars = fleet.generate_cars(0, 0..200);

        let mut seen = HashSet::new();
        for car in cars {
            let statements = car
                .documents
                .iter()
                .flat_map(|document| &document.statements);
            for date in statements.filter_map(|statements| statements.first_registered) {
                assert_eq!(Some(date), car.vehicle.first_registered);
            }

            let facts = format!(
                "{:?} {:?} {:?} {:?}",
                car.vehicle.first_registered,
                car.vehicle.engine_cc,
                car.odometer_readings[1].odometer,
                car.trip
            );
            assert!(seen.insert(facts), "{}", car.name);
        }
    }
}
