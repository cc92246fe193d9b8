//! The trip events that rules use as reference dates, in chronological order.

use tongguan_facts::Fact;

/// Events before the voyage. Moving one of them moves no other event.
const BEFORE_VOYAGE: &[Fact] = &[
    Fact::ContractDate,
    Fact::PaymentDate,
    Fact::CreditOpened,
    Fact::PermitApplied,
    Fact::VinPreregistered,
    Fact::ApplicationDate,
];

/// The steps of the voyage in order. Moving a step also moves the later steps.
pub(crate) const VOYAGE: &[Fact] = &[
    Fact::ExportClearance,
    Fact::Loading,
    Fact::BillOfLading,
    Fact::Departure,
    Fact::Arrival,
    Fact::Entry,
    Fact::RecordedAtCustoms,
    Fact::Declaration,
    Fact::Clearance,
    Fact::InspectionAtDestination,
    Fact::RegistrationAtDestination,
];

/// Every event, first to last.
pub(crate) fn all_trip_events() -> impl DoubleEndedIterator<Item = Fact> {
    BEFORE_VOYAGE.iter().chain(VOYAGE).copied()
}

/// Whether a fact is the date of an event of the trip.
pub(crate) fn is_trip_event(fact: Fact) -> bool {
    all_trip_events().any(|event| event == fact)
}

#[cfg(test)]
mod tests {
    use super::*;
    use tongguan_facts::{FACTS, Kind};

    #[test]
    fn every_date_of_a_trip_is_an_event() {
        let dates = FACTS
            .iter()
            .filter(|definition| {
                definition.kind == Kind::Date && definition.name.starts_with("trip.")
            })
            .filter(|definition| definition.fact != Fact::ExchangeRatesDate);
        for date in dates {
            assert!(is_trip_event(date.fact), "{}", date.name);
        }
        assert!(!is_trip_event(Fact::FirstRegistered));
    }
}
