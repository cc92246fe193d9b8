//! Converts rows to the JSON of the API: a vehicle of the registry, or the facts of a listing.

use std::sync::Arc;

use serde_json::{Map, Value as Json, json};
use tongguan_vocabulary::{GUESSED_FIELDS, PartialDate};

use crate::cars::listing::RowFacts;
pub use crate::cars::listing::find_doubts;
use crate::cars::row::CarRow;
pub use crate::values::fields::is_vehicle_field;
use crate::values::value::Value;
pub use crate::values::value_json::{
    date_to_json, field_to_json, registry_code_to_fact_word, value_to_fact_json,
};

/// A row as a vehicle to register.
#[derive(Debug, Clone, PartialEq)]
pub struct Vehicle {
    /// The `VehicleDetails` message as JSON.
    pub details: Map<String, Json>,
    /// The mileage as a declared `OdometerReading`.
    pub reading: Option<Json>,
    /// The fields that the row states.
    pub stated: Vec<Arc<str>>,
}

/// Converts a row to a vehicle. A mileage without a date counts as read on `today`. A size class such as 1.5T is left out.
pub fn row_to_vehicle(row: &CarRow, today: PartialDate) -> Vehicle {
    let mut details = Map::new();
    let mut stated = Vec::with_capacity(row.cells.len());
    let mut odometer = None;
    let mut read_on = today;

    for cell in &row.cells {
        match (&*cell.field, &cell.value) {
            ("odometer", _) if row.has_unlabelled_mileage => {}
            ("odometer", cell_value) => odometer = Some(field_to_json("odometer", cell_value)),
            ("odometer_date", Value::Date(date)) => read_on = *date,
            ("engine_cc", _) if row.has_rounded_displacement() => {}
            (name, cell_value) if is_vehicle_field(name) => {
                details.insert(name.to_owned(), field_to_json(name, cell_value));
                if !row.is_derived(name) {
                    stated.push(cell.field.clone());
                }
            }
            _ => {}
        }
    }

    if !row.guessed_fields.is_empty() {
        details.insert(GUESSED_FIELDS.to_owned(), json!(row.guessed_fields));
    }

    let reading = odometer.map(
        |odometer| json!({ "odometer": odometer, "date": date_to_json(read_on), "source": "SOURCE_DECLARED" }),
    );
    Vehicle {
        details,
        reading,
        stated,
    }
}

/// The letters of the police status; empty if the row states none.
pub fn police_status_letters(row: &CarRow) -> Vec<String> {
    let letters = row.text("police_status").unwrap_or_default();
    letters.chars().map(String::from).collect()
}

/// The facts that a row states, in the words of the fact schema.
pub fn row_to_facts(row: &CarRow) -> Map<String, Json> {
    RowFacts::from_row(row).facts
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{List, ReadPlan};

    const PLAN: ReadPlan = ReadPlan {
        wants_field: |name| is_vehicle_field(name) || matches!(name, "emission_stage" | "odometer"),
        custom_column: |_| None,
        needs_vin: true,
    };

    const PLAN_WITH_TITLES: ReadPlan = ReadPlan {
        wants_field: |name| is_vehicle_field(name) || name == "title",
        ..PLAN
    };

    #[test]
    fn row_converts_to_a_vehicle_and_to_facts() {
        let text = "车架号,品牌,方向盘,燃料,表显里程(万公里),排放标准,车牌号\nLSVTGE018N0001030,大众牌,左,汽油,4.52,国VI,沪A12345\n";
        let row = List::read(text.as_bytes(), PLAN)
            .unwrap()
            .next()
            .unwrap()
            .unwrap();

        let today = "2026-03-02".parse().unwrap();
        let vehicle = row_to_vehicle(&row, today);

        assert_eq!(vehicle.details["steering"], "STEERING_LEFT");
        // A value that the list does not state must never be compared with the registry.
        assert_eq!(vehicle.details["powertrain"], "POWERTRAIN_ICE");
        assert!(!vehicle.stated.iter().any(|field| &**field == "powertrain"));
        assert_eq!(vehicle.reading.unwrap()["odometer"]["value"], 45_200);

        let facts = Json::Object(row_to_facts(&row));
        let expected = json!({
            "vehicle.make": "大众牌", "vehicle.steering": "LHD", "vehicle.fuel": "petrol",
            "vehicle.powertrain": "ICE",
            "vehicle.odometer_km": 45_200, "vehicle.emission_standard.china": "china.6",
        });
        assert_eq!(facts, expected);
    }

    #[test]
    fn values_from_a_sales_title_are_marked_as_guessed() {
        let guessed_fields = |headings: &str, cells: &str| {
            let text = format!("车架号,{headings}\nLSVTGE018N0001030,{cells}\n");
            let mut list = List::read(text.as_bytes(), PLAN_WITH_TITLES).unwrap();
            let vehicle = row_to_vehicle(
                &list.next().unwrap().unwrap(),
                "2026-03-02".parse().unwrap(),
            );
            vehicle.details.get("guessed_fields").cloned()
        };

        assert_eq!(
            guessed_fields("品牌,车型", "大众,迈腾"),
            Some(json!(["model"]))
        );
        assert_eq!(guessed_fields("品牌,型号", "大众,迈腾"), None);
        assert_eq!(
            guessed_fields("车型", "比亚迪 唐 2022款 DM-i 7座"),
            Some(json!(["brand", "model", "powertrain", "seats"]))
        );
        assert_eq!(
            guessed_fields(
                "品牌,型号,燃料,标题",
                "大众汽车牌,SVW71521AB,汽油,朗逸 2022款 1.5L"
            ),
            None
        );
    }

    #[test]
    fn imported_label_in_the_make_sets_the_imported_flag() {
        for make in ["大众(进口)", "大众（进口）", "进口大众"] {
            let text = format!("车架号,品牌\nLSVTGE018N0001030,{make}\n");
            let mut list = List::read(text.as_bytes(), PLAN).unwrap();
            let row = list.next().unwrap().unwrap();

            let details = row_to_vehicle(&row, "2026-03-02".parse().unwrap()).details;
            assert_eq!(
                Json::Object(details),
                json!({ "brand": "大众", "imported": true, "vin": row.vin() })
            );
        }
    }
}
