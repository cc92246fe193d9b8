//! Converts the rows of a car list to vehicles of the registry.

use std::collections::HashSet;
use std::path::Path;
use std::sync::Arc;

use serde_json::Value;
use tongguan_api::registry::v1 as pb;
use tongguan_cars::listed::{ListedVehicle, stated_mortgage};
use tongguan_language::Language;
use tongguan_lists::{CarRow, CellFault, List, Options, ReadPlan, api};
use tongguan_rpc::wire;
use tongguan_rules::Fact;
use tongguan_vocabulary::evidence::DeclaredHistory;
use tongguan_vocabulary::{Clock, PartialDate};

use super::headings::column_heading_for_field;
use crate::cli::join_texts;
use crate::cli::list_args::{describe_list_error, describe_proposals, fault_prevents_registration};
use crate::texts::text;

/// Fields besides those of the vehicle that reach the registry, or that only name the car.
const REGISTERED_FIELDS: [&str; 16] = [
    Fact::Damage.name(),
    Fact::PreviousUse.name(),
    Fact::OdometerTampered.name(),
    Fact::UnreadColumn.name(),
    "odometer",
    "odometer_date",
    "police_status",
    Fact::Stolen.name(),
    Fact::StatusLetters.name(),
    Fact::Encumbered.name(),
    "transfer_date",
    "exporter_code",
    "exporter_name",
    "filing_valid_until",
    "key",
    "title",
];

/// An unusable row: its VIN, as far as it is readable, and every reason.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct UnreadableRow {
    pub(super) vin: String,
    /// Reason for programs: INVALID_FIELDS, as in the registry, if only the VIN is invalid; otherwise UNREADABLE.
    pub(super) code: &'static str,
    pub(super) reason: String,
}

impl UnreadableRow {
    fn new(vin: &str, reason: String) -> Self {
        Self {
            vin: vin.to_owned(),
            code: "UNREADABLE",
            reason,
        }
    }

    /// A row with cells that cannot be read. If the VIN is one of them, it is kept as it was written.
    fn from_faults(row: &CarRow, faults: &[&CellFault]) -> Self {
        let vin_fault = faults.iter().find(|fault| fault.field == "vin");
        let vin = vin_fault.map_or(row.vin(), |fault| &fault.value);

        let mut unreadable = Self::new(vin, join_texts(faults, "; "));
        if vin_fault.is_some() && faults.len() == 1 {
            unreadable.code = "INVALID_FIELDS";
        }
        unreadable
    }
}

/// Result of a row, with its line and warnings.
pub(super) struct ConvertedRow {
    pub(super) line: u64,
    pub(super) car: Result<ListedVehicle, UnreadableRow>,
    pub(super) warnings: Vec<String>,
}

/// The rows of a file, in order.
pub(super) struct VehicleRows {
    list: List,
    headings: Arc<[String]>,
    today: PartialDate,
    /// Fields that the list states and the registry has no place for, in the order of their first appearance.
    export_fields: Vec<Arc<str>>,
    seen_fields: HashSet<Arc<str>>,
    has_unrecorded_transfer: bool,
}

const READ_PLAN: ReadPlan = ReadPlan {
    needs_vin: true,
    ..ReadPlan::LISTINGS
};

impl VehicleRows {
    /// Opens a file; the error describes a problem with the whole file.
    pub(super) fn open(path: &Path, options: &Options) -> Result<Self, String> {
        let list = List::open_with(path, READ_PLAN, options).map_err(|refused| {
            describe_list_error(path, &refused, options.language.unwrap_or_default())
        })?;

        Ok(Self {
            headings: list.headings().into(),
            list,
            today: Clock::system().today_in_china().into(),
            export_fields: Vec::new(),
            seen_fields: HashSet::new(),
            has_unrecorded_transfer: false,
        })
    }

    /// Approximate number of rows.
    pub(super) fn estimated_row_count(&self) -> u64 {
        self.list.lines()
    }

    /// Language of the messages about the list.
    pub(super) fn language(&self) -> Language {
        self.list.language()
    }

    /// Notes on omitted, converted and assumed values, and the reader's proposals. A note can be repeated in a later call.
    pub(super) fn take_notes(&mut self) -> Vec<String> {
        let language = self.language();
        let mut notes = self.list.notes();

        let export_fields = std::mem::take(&mut self.export_fields);
        if !export_fields.is_empty() {
            let headings =
                export_fields
                    .iter()
                    .map(|field| match tongguan_lists::find_field(field) {
                        Some(_) if !field.contains('.') => {
                            column_heading_for_field(field, language)
                        }
                        _ => field,
                    });
            let headings = join_texts(headings, text!(language, "cli-list-separator"));
            notes.push(text!(
                language,
                "cli-import-unregistered-fields",
                headings = headings
            ));
        }

        if self.has_unrecorded_transfer {
            notes.push(text!(language, "cli-import-transfer-not-recorded").to_owned());
        }

        notes.extend(describe_proposals(&self.list.proposals(), language));
        notes
    }

    /// Converts a row to a vehicle. A faulty cell either makes the whole row unreadable, or is left out with a warning.
    fn convert_row(&mut self, row: &CarRow) -> ConvertedRow {
        let is_stored = |field: &str| api::is_vehicle_field(field) || field.starts_with("odometer");
        let doubts = api::find_doubts(row, self.today);
        let (mut blocking_faults, tolerated_faults): (Vec<&CellFault>, Vec<&CellFault>) = row
            .faults
            .iter()
            .partition(|fault| fault_prevents_registration(fault, is_stored));
        blocking_faults.extend(&doubts);

        let car = if blocking_faults.is_empty() {
            vehicle_from_row(row, self.headings.clone(), self.today)
                .map_err(|error| UnreadableRow::new(row.vin(), error.to_string()))
        } else {
            Err(UnreadableRow::from_faults(row, &blocking_faults))
        };
        if let Ok(car) = &car {
            self.note_fields_the_registry_lacks(row, car);
        }

        let warnings = row.warnings.iter().chain(tolerated_faults);
        ConvertedRow {
            line: row.line,
            car,
            warnings: warnings.map(ToString::to_string).collect(),
        }
    }

    /// Remembers what the row states and the registry does not get.
    fn note_fields_the_registry_lacks(&mut self, row: &CarRow, car: &ListedVehicle) {
        self.has_unrecorded_transfer |=
            car.transfer.is_none() && row.get("transfer_date").is_some();

        for cell in &row.cells {
            let is_new = !self.seen_fields.contains(&cell.field)
                && self.seen_fields.insert(cell.field.clone());
            if is_new
                && !api::is_vehicle_field(&cell.field)
                && !REGISTERED_FIELDS.contains(&&*cell.field)
            {
                self.export_fields.push(cell.field.clone());
            }
        }
    }
}

impl Iterator for VehicleRows {
    type Item = ConvertedRow;

    fn next(&mut self) -> Option<ConvertedRow> {
        Some(match self.list.next()? {
            Ok(row) => self.convert_row(&row),
            Err(error) => ConvertedRow {
                line: 0,
                car: Err(UnreadableRow::new("", error.to_string())),
                warnings: Vec::new(),
            },
        })
    }
}

/// Converts a row to a vehicle. A mileage without a date gets the day of the import.
fn vehicle_from_row(
    row: &CarRow,
    headings: Arc<[String]>,
    today: PartialDate,
) -> Result<ListedVehicle, serde_json::Error> {
    let vehicle = api::row_to_vehicle(row, today);
    let facts = api::row_to_facts(row);

    Ok(ListedVehicle {
        details: serde_json::from_value(Value::Object(vehicle.details))?,
        reading: vehicle.reading.map(serde_json::from_value).transpose()?,
        status_letters: api::police_status_letters(row),
        mortgage: stated_mortgage(&facts, Some(wire::date(today))),
        history: DeclaredHistory::from_facts(&facts, row.doubts.clone()),
        headings,
        transfer: transfer_from_row(row, today),
        stated: vehicle.stated,
    })
}

/// The transfer to the exporter of the list; `None` if it is only planned, or not stated completely.
fn transfer_from_row(row: &CarRow, today: PartialDate) -> Option<pb::TransferPendingExport> {
    let text = |field: &str| match row.get(field)? {
        tongguan_lists::Value::Text(text) => Some(text.clone()),
        _ => None,
    };
    let exact_day = |field: &str| match row.get(field)? {
        tongguan_lists::Value::Date(date) if date.first() == date.last() => Some(*date),
        _ => None,
    };
    let date = exact_day("transfer_date").filter(|date| date.last() <= today.last())?;

    Some(pb::TransferPendingExport {
        exporter: text("exporter_code")?,
        exporter_name: text("exporter_name")?,
        date: Some(wire::date(date)),
        filing_valid_until: Some(wire::date(exact_day("filing_valid_until")?)),
        ..Default::default()
    })
}

#[cfg(test)]
mod tests {
    use tongguan_api::common::v1 as common;
    use tongguan_api::google::r#type::Date;
    use tongguan_api::registry::v1::odometer_reading::Source;
    use tongguan_vocabulary::Ids;

    use super::*;

    fn read_rows(
        name: &str,
        text: &str,
    ) -> Result<Vec<Result<ListedVehicle, UnreadableRow>>, String> {
        let path = std::env::temp_dir().join(format!("{}-{name}", Ids::random().next()));
        std::fs::write(&path, text).unwrap();
        let rows = VehicleRows::open(&path, &Options::default())
            .map(|rows| rows.map(|entry| entry.car).collect());
        std::fs::remove_file(path).unwrap();
        rows
    }

    fn read_details(name: &str, text: &str) -> Vec<pb::VehicleDetails> {
        let rows = read_rows(name, text).unwrap();
        rows.into_iter().map(|row| row.unwrap().details).collect()
    }

    #[test]
    fn csv_and_json_lines_give_the_same_vehicle() {
        let csv = "\u{feff}VIN,Brand,category,firstRegistered,seats,imported,fuel\nLSVWY4180KN246094,\"大众, 上海\",m1,2019-08,5,no,\n";
        let json = "{\"vin\":\"LSVWY4180KN246094\",\"brand\":\"大众, 上海\",\"category\":\"VEHICLE_CATEGORY_M1\",\"first_registered\":{\"year\":2019,\"month\":8},\"seats\":5}\n\n";
        let expected = pb::VehicleDetails {
            vin: "LSVWY4180KN246094".into(),
            brand: "大众, 上海".into(),
            category: common::VehicleCategory::M1.into(),
            first_registered: Some(Date {
                year: 2_019,
                month: 8,
                day: 0,
            }),
            seats: Some(5),
            ..Default::default()
        };

        assert_eq!(read_details("a.csv", csv), std::slice::from_ref(&expected));
        assert_eq!(read_details("a.ndjson", json), [expected]);
    }

    #[test]
    fn feed_in_xml_gives_the_same_vehicle_as_csv() {
        let csv = "vin,brand,model,steering\nLSVWY4180KN246094,Acme,One,left\n";
        let xml = "<data><cars><car><vin>LSVWY4180KN246094</vin><mark_id>Acme</mark_id>\
            <folder_id>One</folder_id><wheel>левый</wheel></car></cars></data>";

        assert_eq!(read_details("b.xml", xml), read_details("b.csv", csv));
    }

    #[test]
    fn chinese_headings_and_values_are_read_like_their_codes() {
        let plain = "vin,brand,engine_number,colour,use_nature,vehicle_type,category,first_registered,engine_cc,plate\n\
            LSVWY4180KN246094,大众牌,0012,AJ,A,K33,M1,2019-08-05,1498,京A12345\n";
        let chinese = "车辆识别代号/车架号,品牌,发动机号,车身颜色,使用性质,车辆类型,初次登记日期,排量(ml),号牌号码\r\n\
            ＬＳＶＷＹ4180ＫＮ246094,大众牌,\"=\"\"0012\"\"\",白黑色,非营运,小型轿车,2019/8/5,'1498,京Ａ12345\r\n";

        assert_eq!(read_details("k.csv", chinese), read_details("j.csv", plain));
    }

    #[test]
    fn mileage_column_becomes_a_declared_odometer_reading_with_the_date_in_the_list() {
        let text = "车架号,表显里程(万公里),抄表日期\nLSVWY4180KN246094,4.52,2026-03-01\n";

        let car = read_rows("m.csv", text).unwrap().remove(0).unwrap();

        let reading = car.reading.unwrap();
        assert_eq!(reading.source(), Source::Declared);
        assert_eq!(
            reading.odometer.and_then(|odometer| odometer.value),
            Some(45_200)
        );
        assert_eq!(
            reading.date.map(|date| (date.year, date.month)),
            Some((2_026, 3))
        );
    }

    #[test]
    fn unknown_word_in_an_optional_column_drops_only_its_cell() {
        let car = read_rows(
            "c.csv",
            "车架号,品牌,颜色\nLSVWY4180KN246094,大众牌,说不清\n",
        )
        .unwrap()
        .remove(0);

        let details = car.unwrap().details;
        assert_eq!(
            (details.brand.as_str(), details.colour.as_str()),
            ("大众牌", "")
        );
    }

    #[test]
    fn transfer_to_the_exporter_is_not_recorded_while_its_date_is_in_the_future() {
        let headings = "车架号,转让待出口日期,出口商代码,出口商,备案有效期";
        let transfer = |day: &str| {
            let text =
                format!("{headings}\nLSVWY4180KN246094,{day},91654004MA8TGD002K,丝途,2099-01-01\n");
            read_rows("t.csv", &text)
                .unwrap()
                .remove(0)
                .unwrap()
                .transfer
        };

        assert_eq!(
            transfer("2026-01-22").unwrap().exporter,
            "91654004MA8TGD002K"
        );
        assert_eq!(transfer("2026-01"), None);
        assert_eq!(transfer("2098-01-22"), None);
    }

    #[test]
    fn placeholder_vin_and_future_registration_are_refused() {
        let text = "VIN,First registered\n99999999999999999,2021-05\nLSVWY4180KN246094,2098-05\n";

        let rows = read_rows("d.csv", text).unwrap();

        let reason = |row: usize| rows[row].clone().unwrap_err().reason;
        assert!(reason(0).contains("placeholder"), "{rows:?}");
        assert!(reason(1).contains("in the future"), "{rows:?}");
    }

    #[test]
    fn corrupted_and_ambiguous_cells_are_refused() {
        for (column, cell) in [
            ("engine_number", "1.23E+59"),
            ("certificate_number", "310012345678.0"),
            ("brand", "#N/A"),
            ("power_kw", "NaN"),
            ("power_kw", "inf"),
            ("gross_mass_kg", "1.985"),
            ("gross_mass_kg", "2.000"),
            ("first_registered", "2019.1"),
            ("first_registered", "02/06/2018"),
        ] {
            let text = format!("vin,{column}\nLSVWY4180KN246094,{cell}\n");

            let read = read_rows("h.csv", &text).unwrap();
            let refused = read[0].clone().unwrap_err();
            assert_eq!(refused.vin, "LSVWY4180KN246094");
            assert!(
                refused.reason.contains(cell),
                "{column} {cell}: {refused:?}"
            );
        }
    }
}
