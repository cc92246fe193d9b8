//! "0-km used cars": new cars that were registered only to be exported as used. Supervisors watch them.

pub use tongguan_certificate::demands::ZERO_KM;

use super::Case;

/// The highest mileage that a supervisor can ask for. A trader can drive a car past [`ZERO_KM`].
pub const MAX_WATCHED_KM: u32 = 5_000;

/// Up to this many days after its first registration, a car needs the manufacturer's confirmation.
pub const CONFIRMATION_DAYS: i64 = 180;

/// Up to this many days, a car without mileage was probably parked until it needed no confirmation.
pub const JUST_PAST_DAYS: i64 = 240;

/// Age and mileage of a car that supervisors watch.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct NearlyNewCar {
    /// Days from first registration to licence application. For a registration known only to the month, the fewest possible.
    pub days: Option<i64>,
    /// The lowest mileage with which the car was submitted.
    pub odometer_km: Option<u32>,
    /// True if somebody changed the first registration.
    pub is_registration_corrected: bool,
}

impl NearlyNewCar {
    /// Returns age and mileage if supervisors watch this car: it has hardly been driven, is young with an unknown mileage, or had
    /// its first registration changed. Otherwise `None`.
    pub fn from_case(case: &Case) -> Option<Self> {
        // Anybody can submit a case for any VIN, and would read another exporter's seller and mileage in the list.
        if case.is_about_strangers_car() {
            return None;
        }

        let vehicle = case.vehicle.as_ref()?;
        let days = match (vehicle.first_registered, case.application_date()) {
            (Some(registered_on), Some(applied_on)) => {
                Some((applied_on - registered_on.last()).whole_days().max(0))
            }
            _ => None,
        };

        let odometer_km = case.supervised_km();
        let is_nearly_new = match odometer_km {
            Some(km) => km <= MAX_WATCHED_KM,
            None => !case.has_new_meter && days.is_some_and(|days| days <= JUST_PAST_DAYS),
        };

        // The case's own corrections count too, because the registry misses a change if the car was registered anew or an older
        // replica made it.
        let is_registration_corrected =
            vehicle.is_registration_corrected || case.was_first_registration_corrected();

        (is_nearly_new || is_registration_corrected).then_some(Self {
            days,
            odometer_km,
            is_registration_corrected,
        })
    }
}
