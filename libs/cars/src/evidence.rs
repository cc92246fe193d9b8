//! Converts the answers of peer services about one vehicle from proto messages into evidence.
//! Decisions and readiness checks share these conversions.

mod findings;
mod repair_records;
mod reports;
mod vehicle;

use tongguan_api::destinations::v1 as destinations;
use tongguan_api::google::r#type::Date;
use tongguan_rpc::wire::partial_date;
use tongguan_vocabulary::PartialDate;

pub use findings::{day_of_finding, encode_car_readings, encode_findings, has_confirmed_damage};
pub use repair_records::{
    PRINTOUT_PARTY, build_history_request, convert_history, convert_history_without,
    downsample_odometer_readings, has_configured_source, to_reading_source,
};
pub use reports::{convert_inspection, convert_inspection_history};
pub use vehicle::{
    convert_alerts, convert_export_bans, convert_vehicle, decode_doubt, decode_history,
    encode_doubt, encode_history,
};

fn convert_date(date: Option<Date>) -> Option<PartialDate> {
    date.and_then(|date| partial_date(&date).ok())
}

/// The last day on which a car can be shipped before a destination's verdict gets worse, for example because the car passes an
/// age limit. `None` if the verdict stays or gets better.
pub fn ship_by(verdict: &destinations::MarketVerdict) -> Option<PartialDate> {
    use destinations::Outcome::{Conditional, Permitted, Prohibited, Undetermined, Unspecified};
    // Ordered from best to worst; an unspecified outcome counts as the worst.
    let rank = |outcome| match outcome {
        Permitted => 0,
        Conditional => 1,
        Undetermined => 2,
        Prohibited => 3,
        Unspecified => 4,
    };

    let gets_worse = rank(verdict.outcome_after()) > rank(verdict.outcome());
    convert_date(verdict.ship_by).filter(|_| gets_worse)
}

#[cfg(test)]
mod tests;
