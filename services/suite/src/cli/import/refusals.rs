//! Says why the registry refused a row, with the headings of a car list and in its language.

use tongguan_api::common::v1::{ErrorReason, Problem};
use tongguan_cars::listed::ListedVehicle;
use tongguan_cars::listed::comparison::has_value_for_field;
use tongguan_language::violations::KnownViolation;
use tongguan_language::{Language, Message};

use super::headings::{column_heading_for_field, last_path_segment};
use crate::cli::join_texts;
use crate::cli::list_args::format_shell_flag;
use crate::texts::{message, text};

/// Required fields that are often the same for all cars, each with an example for `--default`.
const USUAL_VALUES: [(&str, Message); 3] = [
    ("vehicle_type", message!("cli-import-usual-vehicle-type")),
    ("category", message!("cli-import-usual-category")),
    ("use_nature", message!("cli-import-usual-use-nature")),
];

/// The fields that the registry requires and the car lacks.
pub(super) fn missing_required_fields(problem: &Problem, car: &ListedVehicle) -> Vec<&'static str> {
    problem
        .field_violations
        .iter()
        .filter(|violation| violation.field.starts_with("vehicles["))
        .filter_map(|violation| tongguan_lists::find_field(last_path_segment(&violation.field)))
        .map(|field| field.name)
        .filter(|field| !has_value_for_field(&car.details, field))
        .collect()
}

/// Describes why the registry refused a row, with the list's own column headings. `missing_required_fields` are the required fields that
/// the row lacks.
pub(super) fn describe_row_refusal(
    problem: &Problem,
    missing_fields: &[&str],
    language: Language,
) -> String {
    if problem.field_violations.is_empty() {
        return describe_reason(problem, language);
    }

    let mut parts = Vec::new();
    if !missing_fields.is_empty() {
        let headings = missing_fields
            .iter()
            .map(|field| column_heading_for_field(field, language));
        let headings = join_texts(headings, text!(language, "cli-list-separator"));
        parts.push(text!(
            language,
            "cli-import-missing-fields",
            headings = headings
        ));
    }

    let invalid = problem
        .field_violations
        .iter()
        .filter(|violation| !missing_fields.contains(&last_path_segment(&violation.field)));
    for violation in invalid {
        let heading = column_heading_for_field(&violation.field, language);
        let description = KnownViolation::read(&violation.reason, &violation.arguments)
            .filter(|_| language != Language::English)
            .and_then(|known| known.translate(language))
            .unwrap_or_else(|| violation.description.clone());
        parts.push(text!(
            language,
            "cli-import-invalid-field",
            heading = heading,
            description = description
        ));
    }

    parts.join(text!(language, "cli-clause-separator"))
}

/// The registry's own message, after a translation of its reason where there is one.
fn describe_reason(problem: &Problem, language: Language) -> String {
    let message = &problem.message;
    match problem.reason() {
        ErrorReason::VinTaken => text!(language, "cli-import-vin-taken", message = message),
        ErrorReason::NotAUsedCar => text!(language, "cli-import-not-a-used-car", message = message),
        _ => message.clone(),
    }
}

/// Tells the user how to supply the fields that rows lacked.
pub(super) fn suggest_default_options(missing_fields: &[&str], language: Language) -> String {
    let flags = USUAL_VALUES
        .iter()
        .filter(|(field, _)| missing_fields.contains(field))
        // The category follows from the vehicle type.
        .filter(|(field, _)| *field != "category" || !missing_fields.contains(&"vehicle_type"))
        .map(|(_, example)| format_shell_flag("default", example.text(language)));
    let flags = join_texts(flags, " ");

    if flags.is_empty() {
        return text!(language, "cli-import-complete-rows").to_owned();
    }
    text!(language, "cli-import-add-columns", flags = flags)
}
