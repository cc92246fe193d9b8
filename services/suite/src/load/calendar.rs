//! Moves a sample to another day, for a server that reads the system clock.

use serde_json::{Map, Value, json};
use time::macros::format_description;
use time::{Date, Duration};
use tongguan_vocabulary::{PartialDate, Vin};

/// Index of the model year in a VIN.
const VIN_YEAR_INDEX: usize = 9;

/// The JSON text of a sample with all dates moved, so that the car has the same age and its documents are as fresh. Returns
/// `None` if the text is no sample.
pub(crate) fn move_sample(text: &str, offset: Duration) -> Option<String> {
    let mut sample: Value = serde_json::from_str(text).ok()?;
    let year_built = |sample: &Value| {
        sample
            .pointer("/vehicle/manufactured/year")
            .and_then(Value::as_i64)
    };

    let year_before = year_built(&sample);
    move_dates_in_json(&mut sample, offset);
    let years = year_built(&sample)
        .zip(year_before)
        .map_or(0, |(after, before)| after - before);

    depart_within_year(&mut sample)?;

    // The model year, which the VIN states too, follows the year of manufacture.
    if let Some(model_year) = sample.pointer_mut("/vehicle/model_year") {
        *model_year = (model_year.as_i64()? + years).into();
    }
    let vin = sample.pointer("/vehicle/vin")?.as_str()?;
    Some(sample.to_string().replace(vin, &move_vin_year(vin, years)?))
}

/// An export licence ends with its year, so a car that would leave in the next year leaves on 31 December.
fn depart_within_year(sample: &mut Value) -> Option<()> {
    let year = sample
        .get("today")?
        .as_str()?
        .parse::<PartialDate>()
        .ok()?
        .year();

    for path in ["/trip/departure", "/trip/bill_of_lading"] {
        if let Some(date) = sample.pointer_mut(path)
            && date["year"].as_i64() > Some(i64::from(year))
        {
            *date = json!({"year": year, "month": 12, "day": 31});
        }
    }

    let last_day = format!("{year}-12-31");
    if let Some(Value::String(loading)) = sample.pointer_mut("/facts/trip.loading")
        && *loading > last_day
    {
        *loading = last_day;
    }
    Some(())
}

fn move_vin_year(vin: &str, years: i64) -> Option<String> {
    let code = vin.get(VIN_YEAR_INDEX..=VIN_YEAR_INDEX)?;
    let position = Vin::MODEL_YEAR_CODES.find(code)? as i64;
    let moved = (position + years).rem_euclid(Vin::MODEL_YEAR_CODES.len() as i64) as usize;

    let mut vin = vin.to_owned();
    vin.replace_range(
        VIN_YEAR_INDEX..=VIN_YEAR_INDEX,
        &Vin::MODEL_YEAR_CODES[moved..=moved],
    );
    Some(vin)
}

/// Moves a date and keeps its precision. A month or a year moves as its middle does.
pub(super) fn move_date(date: PartialDate, offset: Duration) -> PartialDate {
    let middle = date.first() + (date.last() - date.first()) / 2_i32;
    let moved = middle + offset;

    let month = if date.month() == 0 {
        0
    } else {
        u8::from(moved.month())
    };
    let day = if date.day() == 0 { 0 } else { moved.day() };
    PartialDate::from_parts(moved.year().into(), month.into(), day.into()).unwrap_or(date)
}

/// Moves all dates: those of the API, texts such as `2026-03-02`, and texts such as `20260302` of the maintenance records.
pub(super) fn move_dates_in_json(value: &mut Value, offset: Duration) {
    match value {
        Value::Object(fields) if fields.contains_key("year") => move_date_fields(fields, offset),
        Value::Object(fields) => {
            for field in fields.values_mut() {
                move_dates_in_json(field, offset);
            }
        }
        Value::Array(items) => {
            for item in items {
                move_dates_in_json(item, offset);
            }
        }
        Value::String(text) => {
            if let Some(moved) = move_date_text(text, offset) {
                *text = moved;
            }
        }
        Value::Null | Value::Bool(_) | Value::Number(_) => {}
    }
}

fn move_date_fields(fields: &mut Map<String, Value>, offset: Duration) {
    let [year, month, day] =
        ["year", "month", "day"].map(|name| fields.get(name).and_then(Value::as_i64).unwrap_or(0));
    let Ok(date) = PartialDate::from_parts(year, month, day) else {
        return;
    };

    let moved = move_date(date, offset);
    fields.insert("year".to_owned(), moved.year().into());
    fields.insert("month".to_owned(), moved.month().into());
    fields.insert("day".to_owned(), moved.day().into());
}

fn move_date_text(text: &str, offset: Duration) -> Option<String> {
    let formats = [
        format_description!("[year]-[month]-[day]"),
        format_description!("[year][month][day]"),
    ];
    formats.into_iter().find_map(|format| {
        let date = Date::parse(text, format).ok()?;
        date.checked_add(offset)?.format(format).ok()
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn moved_sample_has_a_matching_model_year_and_departs_within_the_year() {
        let sample = json!({
            "today": "2026-03-02",
            "intake": "20230215",
            "trip": {"departure": {"year": 2026, "month": 3, "day": 20}},
            "vehicle": {"vin": "LSVTGD014N0000001", "model_year": 2022, "manufactured": {"year": 2022, "month": 5}},
        });

        let moved = move_sample(&sample.to_string(), Duration::days(299)).unwrap();

        let expected = json!({
            "today": "2026-12-26",
            "intake": "20231211",
            "trip": {"departure": {"year": 2026, "month": 12, "day": 31}},
            "vehicle": {"vin": "LSVTGD014P0000001", "model_year": 2023, "manufactured": {"year": 2023, "month": 3, "day": 0}},
        });
        assert_eq!(serde_json::from_str::<Value>(&moved).unwrap(), expected);
    }
}
