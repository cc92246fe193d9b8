//! The days of the trip that nobody stated.

use time::Date;
use tongguan_rules::{Fact, FactSet, Facts, day};
use tongguan_vocabulary::{ApplicationPeriod, ExportLimits, licence_due_day};

use super::CarWithAssumptions;
use crate::dates::add_days;
use crate::deadline::set_exact_date;

/// Assumed days from the licence application to the arrival, for the licence and the transport, if no trip is planned.
const USUAL_TRIP_DAYS: i64 = 45;
/// Number of these days that the transport takes.
const TRANSPORT_DAYS: i64 = 20;
/// Steps of the trip before the transport.
pub(crate) const DEPARTURE_EVENTS: [Fact; 3] = [Fact::Loading, Fact::BillOfLading, Fact::Departure];
/// Steps of the trip at the destination.
pub(crate) const DESTINATION_EVENTS: [Fact; 6] = [
    Fact::Entry,
    Fact::Declaration,
    Fact::Clearance,
    Fact::InspectionAtDestination,
    Fact::RegistrationAtDestination,
    Fact::RecordedAtCustoms,
];
/// The events that show until when the licence must last, the most exact first.
const EXPORT_EVENTS: [Fact; 4] = [
    Fact::ExportClearance,
    Fact::Departure,
    Fact::BillOfLading,
    Fact::Loading,
];

/// The days on which a car can arrive, if nobody stated one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct AssumedArrival {
    /// The day after it can have left, as at a land border.
    pub(crate) earliest: Date,
    /// The day after the usual transport, if it leaves as soon as it can.
    pub(crate) without_delay: Date,
    /// The day that is assumed.
    pub(crate) usual: Date,
    /// The steps of the trip that are dated from the arrival.
    inferred_events: FactSet,
}

/// The first day on which the stated trip has the car leave China.
pub(crate) fn stated_departure(stated: &Facts) -> Option<Date> {
    let event = EXPORT_EVENTS
        .into_iter()
        .find(|event| stated.is_known(*event))?;
    day::to_date(stated.slot(event).lo)
}

impl CarWithAssumptions {
    /// Fills in the dates of the trip that nobody stated. The licence is applied for on the first day from which it lasts until the
    /// departure, and the car arrives after the usual time. The other steps are dated from that arrival.
    pub(super) fn assume_trip_dates(&mut self, today: Date) {
        // The gateway fills in "today" and "CN" before it calls. They are forgotten and assumed again, so that the answer
        // lists them as assumptions for every caller.
        if self.exact_date(Fact::ApplicationDate) == Some(today) {
            self.facts.forget(Fact::ApplicationDate);
        }
        if self.facts.text(Fact::DispatchCountry) == Some("CN") {
            self.facts.forget(Fact::DispatchCountry);
        }

        let limits = ExportLimits {
            departure: stated_departure(&self.facts).map(Into::into),
            ..ExportLimits::default()
        };
        let first_day = ApplicationPeriod::plan(today, limits).and_then(|period| period.not_before);
        self.assume_text(
            Fact::ApplicationDate,
            &first_day.unwrap_or(today).to_string(),
        );
        self.assume_text(Fact::DispatchCountry, "CN");

        let application = self.exact_date(Fact::ApplicationDate).unwrap_or(today);
        let shipment = DEPARTURE_EVENTS
            .into_iter()
            .filter_map(|event| day::to_date(self.known_range(event)?.hi))
            .max();
        // While application and shipment are still ahead, a document that exists already was issued in time.
        if application >= today && shipment.is_none_or(|shipment| shipment >= today) {
            self.facts.accept_undated_documents();
        }

        let first_departure = stated_departure(&self.facts);
        let usual = match shipment.max(first_departure) {
            Some(shipment) => add_days(shipment, TRANSPORT_DAYS).max(today),
            None => add_days(application.max(today), USUAL_TRIP_DAYS),
        };
        self.assume_text(Fact::Arrival, &usual.to_string());

        if self.assumptions.contains(&Fact::Arrival) {
            let first_possible_day = |event| day::to_date(self.known_range(event)?.lo);
            let leaves = EXPORT_EVENTS
                .into_iter()
                .filter_map(first_possible_day)
                .max()
                .unwrap_or_else(|| licence_due_day(application).max(today));
            let earliest = add_days(leaves, 1).max(today);

            self.assumed_arrival = Some(AssumedArrival {
                earliest: first_possible_day(Fact::Entry)
                    .map_or(earliest, |entry| entry.max(earliest)),
                without_delay: add_days(leaves, TRANSPORT_DAYS),
                usual,
                inferred_events: DEPARTURE_EVENTS
                    .into_iter()
                    .chain(DESTINATION_EVENTS)
                    .filter(|event| !self.facts.is_known(*event))
                    .collect(),
            });
        }
        self.infer_dates_from_arrival(application);

        // "-" stands for no particular region. A region with rules of its own must be asked for by name.
        self.infer_silently_if_unknown(Fact::Region, |facts| facts.set_text(Fact::Region, "-"));
    }

    /// These dates follow from the arrival, so the answer mentions only the arrival.
    fn infer_dates_from_arrival(&mut self, application: Date) {
        let arrival = self.facts.slot(Fact::Arrival);
        // The usual transport time before the arrival, but not before the application or after the arrival.
        let departure_for = |arrival| {
            day::add_days(arrival, -TRANSPORT_DAYS)
                .max(day::from_date(application))
                .min(arrival)
        };

        for event in DEPARTURE_EVENTS {
            self.infer_range_silently(event, departure_for(arrival.lo), departure_for(arrival.hi));
        }
        for event in DESTINATION_EVENTS {
            self.infer_range_silently(event, arrival.lo, arrival.hi);
        }
    }

    /// The same car with its assumed arrival on another day. A stated arrival stays.
    pub(crate) fn arriving_on(&self, arrival: Date) -> Self {
        let mut car = self.clone();
        let Some(assumed) = self.assumed_arrival else {
            return car;
        };

        for event in assumed.inferred_events.iter() {
            car.facts.forget(event);
        }
        set_exact_date(&mut car.facts, Fact::Arrival, day::from_date(arrival));
        car.infer_dates_from_arrival(self.exact_date(Fact::ApplicationDate).unwrap_or(arrival));
        car
    }

    /// The day of the application, if it is only assumed.
    pub(crate) fn assumed_application(&self) -> Option<Date> {
        self.exact_date(Fact::ApplicationDate)
            .filter(|_| self.assumptions.contains(&Fact::ApplicationDate))
    }
}
