//! Reads a dossier's JSON with values as people write them: 汽油, 17.05.2022, "5", 2026.0, null for unknown.

use serde_json::{Map, Value};
use tongguan_lists::{FieldKind, Language, api, read_value};
use tongguan_rules::nearest_name;

use super::dossier_list;
use super::field_paths::{self, join_field_path};
use crate::dossier::{self, Dossier, DossierError};

/// A dossier, and the names of the fields that were left out.
pub(super) type DossierWithIgnoredFields = (Dossier, Vec<String>);

/// The field that is left out if it holds a size class such as 1.5T.
pub(super) const DISPLACEMENT_PATH: &str = "vehicle.engine_cc";

/// Problems that were found while reading.
#[derive(Default)]
struct ReadProblems {
    /// Unknown names, which are left out.
    ignored_fields: Vec<String>,
    /// Texts that do not fit the type of their field: path and reason.
    invalid_texts: Vec<(String, String)>,
}

/// Converts the everyday notations in the fields of a document, such as a date as text. Fails if a field is unknown.
pub(super) fn normalise_document(document: &mut Value) -> Result<(), String> {
    const PATH: &str = "documents.0";

    let mut problems = ReadProblems::default();
    normalise_value(PATH, document, &mut problems);

    if problems.ignored_fields.is_empty() {
        return Ok(());
    }
    let names = problems
        .ignored_fields
        .join(", ")
        .replace(&format!("{PATH}."), "");
    Err(format!("a document has no such field: {names}"))
}

/// Reads a dossier; an error names the line in the text.
pub(super) fn parse_lenient_dossier(
    file_name: &str,
    text: &str,
) -> Result<DossierWithIgnoredFields, DossierError> {
    let Ok(mut json) = serde_json::from_str::<Value>(text) else {
        return dossier::parse(file_name, text).map(|dossier| (dossier, Vec::new()));
    };

    let mut problems = ReadProblems::default();
    name_kind_of_hybrid(&mut json);
    normalise_value("", &mut json, &mut problems);
    let error = match dossier::parse(file_name, &json.to_string()) {
        Ok(dossier) => return Ok((dossier, problems.ignored_fields)),
        Err(error) => error,
    };

    // Parse the original text, because its errors have the right line and column.
    let mut error = dossier::parse(file_name, text).err().unwrap_or(error);
    // The parser writes `a[0].b`, and the problems have `a.0.b`.
    let path = error.field.replace('[', ".").replace(']', "");
    if let Some((_, reason)) = problems
        .invalid_texts
        .into_iter()
        .find(|(invalid_path, _)| *invalid_path == path)
    {
        error.message = reason;
    }
    Err(error)
}

/// Replaces a powertrain such as "hybrid" by the kind that the car's model names.
fn name_kind_of_hybrid(dossier: &mut Value) {
    let model = dossier["vehicle"]["model"]
        .as_str()
        .unwrap_or_default()
        .to_owned();

    for pointer in [
        "/vehicle/powertrain",
        "/inspection/vehicle/powertrain",
        "/facts/vehicle.powertrain",
        "/facts/vehicle/powertrain",
    ] {
        if let Some(powertrain) = dossier.pointer_mut(pointer)
            && let Some(code) = powertrain
                .as_str()
                .and_then(|text| tongguan_lists::powertrain_of_hybrid(text, &model))
        {
            *powertrain = code.into();
        }
    }
}

/// Removes `null` and unknown names. A name that looks like a misspelt field stays, so that it is refused.
fn remove_unknown_fields(path: &str, fields: &mut Map<String, Value>, problems: &mut ReadProblems) {
    let allowed_names = field_paths::allowed_field_names(path);
    fields.retain(|name, value| {
        let is_unknown = !allowed_names.is_empty()
            && !allowed_names.contains(&name.as_str())
            && nearest_name(name, allowed_names.iter().copied()).is_none();
        if is_unknown {
            problems.ignored_fields.push(join_field_path(path, name));
        }
        !is_unknown && !value.is_null()
    });
}

/// Converts, in place and at any depth, each text that stands for a date, a number, yes or no, or a code. `path` is the dotted
/// path of `value` in the dossier.
fn normalise_value(path: &str, value: &mut Value, problems: &mut ReadProblems) {
    match value {
        Value::Object(fields) => {
            remove_unknown_fields(path, fields, problems);
            for (name, value) in fields.iter_mut() {
                if !matches!(name.as_str(), "simulated_records" | "expect") {
                    normalise_value(&join_field_path(path, name), value, problems);
                }
            }
            // Texts such as n/a became null.
            fields.retain(|_, value| !value.is_null());
        }
        Value::Array(list) => {
            for (index, value) in list.iter_mut().enumerate() {
                normalise_value(&join_field_path(path, &index.to_string()), value, problems);
            }
        }
        // Some programs write whole numbers as 2026.0.
        Value::Number(number) if number.is_f64() => {
            let is_integer_field = match field_paths::field_for_path_heading(path) {
                Some((_, FieldKind::Number(quantity))) => quantity.whole,
                _ => false,
            };
            if is_integer_field
                && let Some(float) = number.as_f64()
                && float.fract() == 0.0
            {
                *value = (float as i64).into();
            }
        }
        Value::String(text) => {
            // Exports with fixed column widths fill up texts with NUL or spaces.
            let text = text.trim_matches(|character: char| {
                character.is_control() || character.is_whitespace()
            });

            if path == DISPLACEMENT_PATH && is_size_class(text) {
                problems.ignored_fields.push(path.to_owned());
                *value = Value::Null;
                return;
            }

            *value = convert_text_to_field_type(path, text).unwrap_or_else(|reason| {
                problems
                    .invalid_texts
                    .push((path.to_owned(), format!("{text:?} {reason}")));
                text.into()
            });
        }
        _ => {}
    }
}

/// True for a displacement in litres, which is not the figure of the registration certificate.
fn is_size_class(text: &str) -> bool {
    let value = read_value(
        FieldKind::Number(tongguan_lists::VOLUME),
        text,
        Language::English,
    );
    matches!(value, Ok(Some(tongguan_lists::Value::Number(cc))) if tongguan_lists::is_size_class(text, cc))
}

/// Converts a text to the type of its field. The error says why the text does not fit the type.
fn convert_text_to_field_type(field_path: &str, text: &str) -> Result<Value, String> {
    let Some((name, kind)) = find_field_and_type(field_path) else {
        return Ok(text.into());
    };
    if matches!(kind, FieldKind::Text | FieldKind::Code) {
        return Ok(text.into());
    }

    match read_value(kind, text, Language::English) {
        Ok(Some(value)) if name.starts_with("facts.") || name == "today" => {
            Ok(api::value_to_fact_json(&value))
        }
        Ok(Some(value)) => Ok(api::field_to_json(&name, &value)),
        Ok(None) if text.is_empty() => Ok(text.into()),
        Ok(None) => Ok(Value::Null),
        Err(reason) => code_for_everyday_word(&name, kind, text)
            .map(Value::from)
            .ok_or(reason),
    }
}

/// The field at a path, and its type.
fn find_field_and_type(path: &str) -> Option<(String, FieldKind)> {
    match dossier_list::field_for_column_heading(path) {
        Some((_, kind @ (FieldKind::Digits | FieldKind::Capitals))) => {
            Some((path.to_owned(), kind))
        }
        _ => field_paths::field_for_path_heading(path),
    }
}

/// Translates an everyday word to the code of an enum field, such as 汽油 in `inspection.vehicle.fuel`. It uses the vocabulary of
/// the car list's column with the same name.
fn code_for_everyday_word(path: &str, kind: FieldKind, text: &str) -> Option<String> {
    let FieldKind::OneOf(codes) = kind else {
        return None;
    };
    let last_path_part = path.rsplit('.').next()?;
    let field = tongguan_lists::find_field(last_path_part)?;
    if !matches!(field.kind, FieldKind::Word(_)) {
        return None;
    }

    let value = read_value(field.kind, text, Language::English)
        .ok()
        .flatten()?;
    let code = api::field_to_json(field.name, &value).as_str()?.to_owned();
    codes.contains(&code.as_str()).then_some(code)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lenient_parser_reads_every_sample_dossier_unchanged() {
        for (name, text) in dossier::samples() {
            let (dossier, ignored_fields) = parse_lenient_dossier(name, text).unwrap();
            let expected = dossier::parse(name, text).unwrap();
            assert_eq!(format!("{dossier:?}"), format!("{expected:?}"));
            assert_eq!(ignored_fields, [""; 0], "{name}");
        }
    }

    #[test]
    fn values_in_everyday_notation_give_the_same_dossier() {
        let (name, text) = dossier::samples()[0];
        let edited = text
            .replace(
                "\"VEHICLE_CATEGORY_M1\",\n    \"vehicle_type\"",
                "\"m1\",\n    \"vehicle_type\"",
            )
            .replace("\"FUEL_PETROL\"", "\"汽油\"")
            .replace(
                "{ \"year\": 2022, \"month\": 6, \"day\": 15 }",
                "\"2022年6月15日\"",
            )
            .replace("\"today\": \"2026-03-02\"", "\"today\": \"2026/3/2\"")
            .replace("\"SVW7147DRD\"", "\"SVW7147DRD\\u0000 \"");
        assert_ne!(edited, text);

        let expected = dossier::parse(name, text).unwrap();
        assert_eq!(
            format!("{:?}", parse_lenient_dossier(name, &edited).unwrap().0),
            format!("{expected:?}")
        );
    }

    #[test]
    fn destination_may_be_in_lower_case_and_a_size_class_is_no_displacement() {
        let (name, text) = dossier::samples()[0];
        let mut edited: Value = serde_json::from_str(text).unwrap();
        edited["destination"] = "ge".into();
        edited["vehicle"]["engine_cc"] = "1.4T".into();

        let (dossier, ignored_fields) = parse_lenient_dossier(name, &edited.to_string()).unwrap();

        assert_eq!(dossier.destination, "GE");
        assert_eq!(dossier.vehicle.engine_cc, None);
        assert_eq!(ignored_fields, [DISPLACEMENT_PATH]);
    }

    #[test]
    fn remarks_and_nulls_are_ignored_and_misspelt_field_is_refused() {
        let (name, text) = dossier::samples()[0];
        let expected = format!("{:?}", dossier::parse(name, text).unwrap());
        let edited = text
            .replacen(
                '{',
                "{ \"remarks\": \"new tyres\", \"encumbrances\": null,",
                1,
            )
            .replace("\"year\": 2022", "\"year\": 2022.0");

        let (dossier, ignored_fields) = parse_lenient_dossier(name, &edited).unwrap();

        assert_eq!(
            (format!("{dossier:?}"), ignored_fields),
            (expected, vec!["remarks".to_owned()])
        );

        let misspelt = text.replacen("\"exporter\"", "\"exportr\"", 1);
        assert!(parse_lenient_dossier(name, &misspelt).is_err());
    }

    #[test]
    fn ambiguous_date_is_refused_and_the_error_names_both_interpretations() {
        let (name, text) = dossier::samples()[0];
        let edited = text.replace("\"today\": \"2026-03-02\"", "\"today\": \"02/03/2026\"");

        let error = parse_lenient_dossier(name, &edited)
            .unwrap_err()
            .to_string();

        assert!(
            error.contains("today: \"02/03/2026\" can mean 2026-03-02 or 2026-02-03"),
            "{error}"
        );
    }

    #[test]
    fn grouped_digits_and_lower_case_codes_are_normalised() {
        let (name, text) = dossier::samples()[0];
        let expected = dossier::parse(name, text).unwrap();
        let trip = |dossier: &Dossier| dossier.trip.clone().unwrap();
        let code = trip(&expected).commodity_code;
        let exporter = &expected.exporter.code;
        let grouped = format!("{}.{} {}", &code[..4], &code[4..6], &code[6..]);
        let edited = text
            .replace(&code, &grouped)
            .replacen(exporter, &exporter.to_lowercase(), 1);
        assert_ne!(edited, text);

        let dossier = parse_lenient_dossier(name, &edited).unwrap().0;

        assert_eq!(
            (trip(&dossier).commodity_code, &dossier.exporter.code),
            (code, exporter)
        );
    }
}
