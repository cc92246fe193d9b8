//! Reads dossiers from a car list: one row per car, one column per field, such as `documents.0.kind`.

use std::path::{Path, PathBuf};

use serde_json::{Map, Value, json};
use tongguan_cars::listed::stated_mortgage;
use tongguan_language::Language;
use tongguan_lists::{
    CarRow, Cell, FieldKind, List, ListError, Listing, Options, ReadPlan, Value as Read, api,
};
use tongguan_rpc::wire;
use tongguan_vocabulary::{Clock, PartialDate};

use super::{declared, documents, field_paths};
use crate::cli::join_texts;
use crate::cli::list_args::{describe_proposals, fault_prevents_registration};
use crate::cli::row_messages::RowMessages;
use crate::dossier::{self, Dossier};
use crate::texts::text;

/// Maximum entries of a list in a dossier, because a column can name any index.
const MAX_ENTRIES: usize = 100;

/// Characters of the file name in a car's name. The last ones are used, because they often name the month. The IDs of a car's
/// requests have at most 64 characters.
const MAX_STEM_CHARS: usize = 40;

/// Fields of a list outside `VehicleDetails`, and their paths in a dossier.
const FIELD_PATHS: [(&str, &str); 20] = [
    ("destination", "destination"),
    ("transfer_date", "transfer.date"),
    ("value_usd", "trip.value_usd"),
    ("commodity_code", "trip.commodity_code"),
    ("exporter_code", "exporter.code"),
    ("exporter_name", "exporter.name"),
    ("exporter_kind", "exporter.kind"),
    ("filing_valid_until", "exporter.filing_valid_until"),
    ("contract_date", "trip.contract_date"),
    ("departure", "trip.departure"),
    ("arrival", "trip.arrival"),
    ("entry_mode", "trip.entry_mode"),
    ("bill_of_lading", "trip.bill_of_lading"),
    ("declaration", "trip.declaration"),
    (
        "registration_at_destination",
        "trip.registration_at_destination",
    ),
    ("importer_kind", "facts.importer.kind"),
    ("importer_purpose", "facts.importer.purpose"),
    ("exporter_credit", "facts.exporter.credit_state"),
    (
        "exporter_violations",
        "facts.exporter.unrectified_violations",
    ),
    ("exporter_appraisers", "facts.exporter.appraisers"),
];
/// Fields that need conversion: readings, the police status, and statements about the documents.
const CONVERTED_FIELDS: [&str; 7] = [
    "odometer",
    "odometer_date",
    "police_status",
    "papers",
    "papers_sealed",
    "after_sales_terms",
    "contract_number",
];

/// Content of a car list.
#[derive(Default)]
pub(super) struct DossierList {
    pub(super) dossiers: Vec<Dossier>,
    /// Unreadable rows: each reason with its lines.
    pub(super) row_errors: Vec<String>,
    /// Notes on omitted, converted, assumed and suspicious values.
    pub(super) notes: Vec<String>,
    pub(super) language: Language,
    pub(super) headings: Vec<String>,
    /// The original cells of each dossier, by its name.
    pub(super) original_cells: Vec<(String, Vec<String>)>,
    /// The original cells of unreadable rows, each with the reasons.
    pub(super) unreadable_rows: Vec<(Vec<String>, String)>,
}

const READ_PLAN: ReadPlan = ReadPlan {
    custom_column: field_for_column_heading,
    needs_vin: true,
    ..ReadPlan::LISTINGS
};

/// The field and type of a column whose heading is a path in a dossier. If a car list has its own field for that path, that
/// field is returned, so that its everyday words are accepted: 贸易 for `exporter.kind`.
pub(super) fn field_for_column_heading(heading: &str) -> Option<(String, FieldKind)> {
    let (path, kind) = field_paths::field_for_path_heading(heading)?;
    let list_field = FIELD_PATHS
        .iter()
        .find(|(_, field_path)| *field_path == path)
        .and_then(|(name, _)| tongguan_lists::find_field(name));

    Some(match list_field {
        Some(field)
            if matches!(
                field.kind,
                FieldKind::Word(_) | FieldKind::Digits | FieldKind::Capitals
            ) =>
        {
            (field.name.to_owned(), field.kind)
        }
        _ => (path, kind),
    })
}

fn path_in_dossier(name: &str) -> Option<&'static str> {
    FIELD_PATHS
        .iter()
        .find(|(field, _)| *field == name)
        .map(|(_, path)| *path)
}

/// True for a field of a list that has its own place in a dossier. The other fields reach it as declared facts.
fn is_dossier_field(name: &str) -> bool {
    api::is_vehicle_field(name)
        || CONVERTED_FIELDS.contains(&name)
        || path_in_dossier(name).is_some()
        || field_paths::field_for_path_heading(name).is_some_and(|(path, _)| path == name)
}

/// Reads one dossier from each row of a car list, and names it after file and line. An unreadable row is recorded and does not
/// affect the others.
pub(super) fn read_dossiers(
    path: &Path,
    options: &Options,
    default_destination: Option<&str>,
) -> Result<DossierList, ListError> {
    let mut list = List::open_with(path, READ_PLAN, options)?;
    let language = list.language();
    let today = Clock::system().today_in_china().into();

    let stem = shortened_file_stem(path);

    let mut dossier_list = DossierList {
        language,
        ..DossierList::default()
    };
    let mut row_notes = RowMessages::default();
    let mut row_errors = RowMessages::default();
    for row in list.by_ref() {
        let row = row?;
        let day = match row.get("today") {
            Some(Read::Date(day)) => *day,
            _ => today,
        };
        let dossier_row = DossierRow {
            listing: Listing::from_row(&row, day),
            row: &row,
            list: path,
            language,
            day,
        };

        let name = format!("{stem}-{}", row.line);
        match dossier_row.to_dossier(&name, default_destination) {
            Ok(dossier) => {
                for note in &dossier_row.listing.notes {
                    row_notes.add(row.line, &note.to_string());
                }
                dossier_list.dossiers.push(dossier);
                dossier_list.original_cells.push((name, row.written));
            }
            Err(message) => {
                row_errors.add(row.line, &message);
                dossier_list.unreadable_rows.push((row.written, message));
            }
        }
    }

    dossier_list.headings = list.headings().to_vec();
    dossier_list.row_errors = row_errors.into_messages(language);
    dossier_list.notes = list.notes();
    dossier_list.notes.extend(row_notes.into_messages(language));
    dossier_list
        .notes
        .extend(describe_proposals(&list.proposals(), language));
    Ok(dossier_list)
}

/// The last [`MAX_STEM_CHARS`] characters of a file's name, without its extension.
fn shortened_file_stem(path: &Path) -> String {
    let stem = path.file_stem().unwrap_or_default().to_string_lossy();
    let excess = stem.chars().count().saturating_sub(MAX_STEM_CHARS);
    stem.chars().skip(excess).collect()
}

/// A row with the context that its dossier needs.
struct DossierRow<'a> {
    row: &'a CarRow,
    listing: Listing,
    /// The file of the list.
    list: &'a Path,
    language: Language,
    /// The day of the application.
    day: PartialDate,
}

impl DossierRow<'_> {
    /// Builds the row's dossier under this name. The error says why the row cannot be used.
    fn to_dossier(&self, name: &str, default_destination: Option<&str>) -> Result<Dossier, String> {
        let row = self.row;
        let faults = row
            .faults
            .iter()
            .filter(|fault| fault_prevents_registration(fault, is_dossier_field));
        let faults = join_texts(faults, "; ");
        if !faults.is_empty() {
            return Err(faults);
        }

        let mut dossier_json = json!({ "name": name, "title": { "en": name, "zh": name } });
        copy_cells_to_dossier(&mut dossier_json, row)?;
        if let Some(default_destination) =
            default_destination.filter(|_| dossier_json["destination"].is_null())
        {
            dossier_json["destination"] = json!(default_destination);
        }
        if let Some(problem) = describe_missing_column(&dossier_json, self.language) {
            return Err(problem.to_owned());
        }

        if let Some(Read::Odometer { .. }) = row.get("odometer") {
            add_odometer_reading(&mut dossier_json, row)?;
        }
        if transfer_lacks_exporter(&dossier_json) {
            copy_exporter_to_transfer(&mut dossier_json);
        }
        if let Some(folder) = find_documents_folder(row, self.list) {
            documents::attach_documents_from_folder(&mut dossier_json, &folder, row)?;
        }

        let mut dossier = dossier::parse(name, &dossier_json.to_string())
            .map_err(|error| format!("{}: {}", error.field, error.message))?;
        self.add_restrictions(&mut dossier);
        declared::add_declared_facts(&mut dossier, &self.listing, self.language)?;
        Ok(dossier)
    }

    /// Adds the police status and the mortgage that the row states.
    fn add_restrictions(&self, dossier: &mut Dossier) {
        let letters = tongguan_lists::api::police_status_letters(self.row);
        if !letters.is_empty() {
            dossier.status_letters = letters;
        }

        let mortgage = stated_mortgage(&self.listing.facts, Some(wire::date(self.day)));
        dossier.encumbrances.extend(mortgage);
    }
}

/// Copies each cell that has a place in a dossier into the dossier's JSON.
fn copy_cells_to_dossier(dossier_json: &mut Value, row: &CarRow) -> Result<(), String> {
    for cell in row
        .cells
        .iter()
        .filter(|cell| is_dossier_field(&cell.field))
    {
        let Some((path, value)) = cell_to_path_and_value(cell) else {
            continue;
        };
        set_at_path(dossier_json, &path, value)
            .ok_or_else(|| format!("{}: index too high or conflicting column", cell.field))?;
    }

    if !row.guessed_fields.is_empty() {
        set_at_path(
            dossier_json,
            &["vehicle", "guessed_fields"],
            json!(row.guessed_fields),
        );
    }
    Ok(())
}

/// True if the dossier dates the car's transfer to an exporter, as annotated on its registration certificate, but does not name
/// that exporter.
fn transfer_lacks_exporter(dossier_json: &Value) -> bool {
    let transfer = &dossier_json["transfer"];
    transfer["date"].is_object() && transfer["exporter"].is_null()
}

/// Makes the transfer annotation name the exporter of the list.
fn copy_exporter_to_transfer(dossier_json: &mut Value) {
    let exporter = dossier_json["exporter"].clone();
    let transfer = &mut dossier_json["transfer"];
    transfer["exporter"] = exporter["code"].clone();
    transfer["exporter_name"] = exporter["name"].clone();
    transfer["filing_valid_until"] = exporter["filing_valid_until"].clone();
}

/// Describes a missing column without which no case can be opened, and the remedy.
fn describe_missing_column(dossier_json: &Value, language: Language) -> Option<&'static str> {
    let exporter = &dossier_json["exporter"];
    let is_incomplete = exporter["code"].is_null() || exporter["name"].is_null();

    // The transfer annotation takes code and name from the exporter of the list.
    if exporter.is_null() || (is_incomplete && transfer_lacks_exporter(dossier_json)) {
        return Some(text!(language, "cli-clear-exporter-incomplete"));
    }

    dossier_json["destination"]
        .is_null()
        .then(|| text!(language, "cli-clear-no-destination"))
}

/// The folder with a car's documents: the one that the list names, or else the one named after the VIN.
fn find_documents_folder(row: &CarRow, list_file: &Path) -> Option<PathBuf> {
    let base = list_file.parent().unwrap_or(Path::new(""));
    if let Some(Read::Text(folder)) = row.get("papers") {
        return Some(base.join(folder));
    }

    let vin_folder = base.join(row.vin());
    (!row.vin().is_empty() && vin_folder.is_dir()).then_some(vin_folder)
}

/// The path to a field, and its value in the dossier's JSON; `None` for a field that needs a conversion of its own.
fn cell_to_path_and_value(cell: &Cell) -> Option<(Vec<&str>, Value)> {
    let name = &*cell.field;
    if CONVERTED_FIELDS.contains(&name) {
        return None;
    }

    let name = path_in_dossier(name).unwrap_or(name);
    // A fact's name, such as `importer.kind`, is one key despite its dots. A cell that holds a JSON array gives a set.
    if let Some(fact) = name.strip_prefix("facts.") {
        let list = match &cell.value {
            Read::Text(text) if text.starts_with('[') => serde_json::from_str(text).ok(),
            _ => None,
        };
        let value = list.unwrap_or_else(|| api::value_to_fact_json(&cell.value));
        return Some((vec!["facts", fact], value));
    }

    let value = match (name, &cell.value) {
        ("today", Read::Date(date)) => json!(date.to_string()),
        (_, value) => api::field_to_json(&cell.field, value),
    };
    if api::is_vehicle_field(name) {
        return Some((vec!["vehicle", name], value));
    }
    Some((name.split('.').collect(), value))
}

/// Adds the mileage as a declared reading. Its date comes from the list, or else from the dossier's day.
fn add_odometer_reading(dossier_json: &mut Value, row: &CarRow) -> Result<(), String> {
    let date = match (row.get("odometer_date"), row.get("today")) {
        (Some(Read::Date(date)), _) | (None, Some(Read::Date(date))) => *date,
        _ => Clock::system().today_in_china().into(),
    };
    let odometer = row
        .get("odometer")
        .map(|value| api::field_to_json("odometer", value));
    let reading = json!({ "odometer": odometer, "date": api::date_to_json(date), "source": "SOURCE_DECLARED" });

    let next_index = dossier_json["odometer_readings"]
        .as_array()
        .map_or(0, Vec::len)
        .to_string();
    set_at_path(dossier_json, &["odometer_readings", &next_index], reading)
        .ok_or_else(|| "too many odometer readings".to_owned())
}

/// Sets a value in nested JSON, creating objects and arrays on the way. A number in the path is an array index, as in
/// `documents`, `0`, `kind`. Returns `None` if an index is too high or a value of another type is in the way.
fn set_at_path(target: &mut Value, path: &[&str], value: Value) -> Option<()> {
    let Some((first, rest)) = path.split_first() else {
        *target = value;
        return Some(());
    };

    if let Ok(index) = first.parse::<usize>() {
        if target.is_null() {
            *target = Value::Array(Vec::new());
        }
        let list = target.as_array_mut().filter(|_| index < MAX_ENTRIES)?;
        if list.len() <= index {
            list.resize(index + 1, Value::Null);
        }
        set_at_path(list.get_mut(index)?, rest, value)
    } else {
        if target.is_null() {
            *target = Value::Object(Map::new());
        }
        let inner = target.as_object_mut()?.entry(*first);
        set_at_path(inner.or_insert(Value::Null), rest, value)
    }
}

#[cfg(test)]
mod tests {
    use tongguan_vocabulary::Ids;

    use super::*;

    fn read_csv(text: &str) -> Result<DossierList, ListError> {
        read_csv_with(text, &Options::default())
    }

    fn read_csv_with(text: &str, options: &Options) -> Result<DossierList, ListError> {
        let path = std::env::temp_dir().join(format!("{}-cars.csv", Ids::random().next()));
        std::fs::write(&path, text).unwrap();
        let table = read_dossiers(&path, options, None);
        std::fs::remove_file(path).unwrap();
        table
    }

    /// Converts a dossier to columns and cells.
    fn flatten_json(path: &str, value: &Value, cells: &mut Vec<(String, String)>) {
        match value {
            Value::Object(date) if date.contains_key("year") && date.len() > 1 => {
                let part = |name: &str| date.get(name).and_then(Value::as_u64);
                let mut text = part("year").unwrap().to_string();
                for part in [part("month"), part("day")].into_iter().flatten() {
                    text = format!("{text}-{part:02}");
                }
                cells.push((path.to_owned(), text));
            }
            Value::Object(fields) => fields.iter().for_each(|(name, value)| {
                flatten_json(&field_paths::join_field_path(path, name), value, cells);
            }),
            Value::Array(list) if !path.starts_with("facts.") => {
                for (index, value) in list.iter().enumerate() {
                    flatten_json(
                        &field_paths::join_field_path(path, &index.to_string()),
                        value,
                        cells,
                    );
                }
            }
            Value::String(text) => cells.push((path.to_owned(), text.clone())),
            other => cells.push((path.to_owned(), other.to_string())),
        }
    }

    #[test]
    fn every_sample_as_a_csv_row_gives_the_same_dossier() {
        for (name, text) in dossier::samples() {
            let mut sample: Value = serde_json::from_str(text).unwrap();
            // Only the demo reads these fields.
            for field in ["simulated_records", "expect"] {
                sample.as_object_mut().unwrap().remove(field);
            }

            let mut cells = Vec::new();
            flatten_json("", &sample, &mut cells);
            let (columns, cells): (Vec<_>, Vec<_>) = cells.into_iter().unzip();
            let mut csv = csv::Writer::from_writer(Vec::new());
            csv.write_record(&columns).unwrap();
            csv.write_record(&cells).unwrap();
            let csv = String::from_utf8(csv.into_inner().unwrap()).unwrap();

            let mut list = read_csv(&csv).unwrap();

            assert_eq!(list.row_errors, Vec::<String>::new(), "{name}");
            // A list also declares the model as the type code.
            if sample["facts"]["vehicle.type_code"].is_null() {
                list.dossiers[0].facts.shift_remove("vehicle.type_code");
            }
            let expected = dossier::parse(name, &sample.to_string()).unwrap();
            assert_eq!(
                format!("{:?}", list.dossiers),
                format!("{:?}", [expected]),
                "{name}"
            );
        }
    }

    #[test]
    fn invalid_cell_fails_only_its_row_and_is_reported_in_the_lists_language() {
        let headings = "车架号,品牌,目的国,初次登记日期,表显里程(万公里),exporter.code,exporter.name,exporter.kind";
        let cars = "LSVTGE018N0001030,大众牌,哈萨克斯坦,2022.5.17,4.52,x,y,贸易\n\
            LSVTGE01XN0001031,大众牌,哈萨克斯坦,去年,4.52,x,y,TRADING\n";

        let list = read_csv(&format!("三月库存\n{headings}\n{cars}")).unwrap();

        assert_eq!(list.dossiers.len(), 1, "{:?}", list.row_errors);
        let car = &list.dossiers[0];
        assert_eq!(
            (car.destination.as_str(), car.odometer_readings.len()),
            ("KZ", 1)
        );
        assert!(
            list.row_errors[0].starts_with("第4行：初次登记日期：“去年”不是日期"),
            "{:?}",
            list.row_errors
        );
        assert!(
            list.notes.iter().any(|note| note.contains("三月库存")),
            "{:?}",
            list.notes
        );
    }

    #[test]
    fn missing_exporter_is_reported_once_for_all_rows() {
        let cars = "LSVTGE018N0001030,大众牌\n".repeat(7);

        let list = read_csv(&format!("车架号,品牌\n{cars}")).unwrap();

        assert_eq!((list.row_errors.len(), list.unreadable_rows.len()), (1, 7));
        let error = &list.row_errors[0];
        assert!(
            error.starts_with("第2, 3, 4, 5, 6 …行：出口商不完整"),
            "{error}"
        );
    }

    #[test]
    fn restriction_columns_are_copied_into_the_dossier() {
        let headings = "车架号,目的国,exporter.name,是否抵押,是否泡水,是否盗抢";

        let list = read_csv(&format!("{headings}\nLSVTGE018N0001030,AE,x,是,是,是\n")).unwrap();

        assert_eq!(list.row_errors, Vec::<String>::new());
        let car = &list.dossiers[0];
        assert_eq!(car.status_letters, ["C"]);
        assert_eq!(car.encumbrances.len(), 1);
        assert!(car.facts["vehicle.damage"].to_string().contains("flood"));
    }

    #[test]
    fn default_remark_and_type_code_become_declared_facts() {
        let defaults = "default vehicle.emission_standard.euro=euro.5";
        let options = Options::parse_lines(defaults, None).unwrap();
        let text = "车架号,目的国,exporter.name,型号,排放标准,备注\nLSVTGE018N0001030,KZ,x,CA4250P1K2,国五,调表车\n";

        let list = read_csv_with(text, &options).unwrap();

        let facts = &list.dossiers[0].facts;
        assert_eq!(facts["vehicle.emission_standard.euro"], "euro.5");
        assert_eq!(facts["vehicle.type_code"], "CA4250P1K2");
        assert_eq!(facts["vehicle.odometer_tampered"], true);
    }

    #[test]
    fn excessive_array_index_in_a_heading_is_refused() {
        let list = read_csv("vin,documents.99999.kind\nLSVTGE018N0001030,KIND_CONTRACT\n").unwrap();
        assert!(
            list.row_errors[0].contains("documents.99999.kind: index too high"),
            "{:?}",
            list.row_errors
        );
    }
}
