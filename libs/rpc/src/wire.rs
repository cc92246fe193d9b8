//! Converts shared types between proto messages and Rust types, for all services.

use pbjson_types::value::Kind;
use pbjson_types::{Struct, Timestamp, Value};
use serde_json::Value as Json;
use time::OffsetDateTime;
use tongguan_api::common::v1 as pb;
use tongguan_api::google::r#type::Date;
use tongguan_vocabulary::{FieldFault, Odometer, OdometerUnit, PartialDate, PartialDateError};

/// Converts a date into `google.type.Date`; unknown parts are 0.
pub fn date(date: PartialDate) -> Date {
    Date {
        year: date.year(),
        month: i32::from(date.month()),
        day: i32::from(date.day()),
    }
}

/// Converts a `google.type.Date` into a date.
pub fn partial_date(date: &Date) -> Result<PartialDate, PartialDateError> {
    PartialDate::from_parts(date.year.into(), date.month.into(), date.day.into())
}

/// Converts an instant into `google.protobuf.Timestamp`.
pub fn timestamp(instant: OffsetDateTime) -> Timestamp {
    Timestamp {
        seconds: instant.unix_timestamp(),
        nanos: instant.nanosecond() as i32,
    }
}

/// Converts a timestamp into an instant, to the microsecond; `None` if it is out of range.
pub fn instant(timestamp: &Timestamp) -> Option<OffsetDateTime> {
    let nanos = u32::try_from(timestamp.nanos)
        .ok()
        .filter(|nanos| *nanos < 1_000_000_000)?;
    let micros = nanos / 1_000 * 1_000;
    OffsetDateTime::from_unix_timestamp(timestamp.seconds)
        .ok()?
        .replace_nanosecond(micros)
        .ok()
}

/// Converts an odometer reading into its proto message.
pub fn odometer(odometer: Odometer) -> pb::Odometer {
    pb::Odometer {
        value: Some(odometer.value),
        unit: match odometer.unit {
            OdometerUnit::Km => pb::odometer::Unit::Km,
            OdometerUnit::Mile => pb::odometer::Unit::Mile,
        }
        .into(),
    }
}

/// Converts an odometer reading, or returns what is wrong with it. A missing number is read as 0, because some clients can not
/// send a 0.
pub fn parse_odometer(odometer: &pb::Odometer) -> Result<Odometer, FieldFault> {
    let unit = match odometer.unit() {
        pb::odometer::Unit::Km => OdometerUnit::Km,
        pb::odometer::Unit::Mile => OdometerUnit::Mile,
        pb::odometer::Unit::Unspecified => {
            return Err(FieldFault::wrong_unit("needs a unit: UNIT_KM or UNIT_MILE"));
        }
    };
    let value = odometer.value.unwrap_or_default();
    if value > Odometer::MAX {
        return Err(FieldFault::too_large(
            Odometer::MAX,
            "is more than 9,999,999",
        ));
    }
    Ok(Odometer { value, unit })
}

/// The name of a proto enum value without its prefix; empty if it is unspecified.
pub fn enum_name(name: &'static str, prefix: &str) -> String {
    let word = name.strip_prefix(prefix).unwrap_or(name);
    if word == "UNSPECIFIED" {
        String::new()
    } else {
        word.to_owned()
    }
}

/// Converts the fields of a JSON object, or other named values, to a protobuf object.
pub fn object<'a>(fields: impl IntoIterator<Item = (&'a String, &'a Json)>) -> Struct {
    fields
        .into_iter()
        .map(|(name, value)| (name.clone(), value_from_json(value)))
        .collect()
}

/// Converts any JSON value.
pub fn value_from_json(json: &Json) -> Value {
    match json {
        Json::Null => Kind::NullValue(0).into(),
        Json::Bool(flag) => (*flag).into(),
        Json::Number(number) => number.as_f64().unwrap_or_default().into(),
        Json::String(text) => text.clone().into(),
        Json::Array(list) => list.iter().map(value_from_json).collect::<Vec<_>>().into(),
        Json::Object(fields) => object(fields).into(),
    }
}

/// Converts a protobuf value to JSON. Numbers that are not finite become null, and objects have no fixed order.
pub fn value_to_json(value: Value) -> Json {
    match value.kind {
        None | Some(Kind::NullValue(_)) => Json::Null,
        Some(Kind::BoolValue(flag)) => flag.into(),
        Some(Kind::NumberValue(number)) => {
            as_integer(number).map_or_else(|| number.into(), Json::from)
        }
        Some(Kind::StringValue(text)) => text.into(),
        Some(Kind::ListValue(list)) => list.values.into_iter().map(value_to_json).collect(),
        Some(Kind::StructValue(inner)) => inner
            .fields
            .into_iter()
            .map(|(name, value)| (name, value_to_json(value)))
            .collect(),
    }
}

/// Converts whole numbers back to integers, because a protobuf value has only doubles.
pub fn as_integer(number: f64) -> Option<i64> {
    // A double holds every integer up to 2^53, which is a little more than this.
    const MAX_EXACT: f64 = 9.0e15;

    (number.fract() == 0.0 && number.abs() < MAX_EXACT).then_some(number as i64)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn json_round_trips_through_protobuf_values() {
        let facts = json!({
            "seats": 5, "power_kw": 81.5, "far": 9.1e15, "stolen": false, "make": null,
            "damage": { "has": ["flood", -1], "not": [] },
        });
        assert_eq!(value_to_json(value_from_json(&facts)), facts);
        assert_eq!(value_to_json(f64::NAN.into()), Json::Null);
    }
}
