//! The fields in which an inspected car differs from what its exporter entered.

use tongguan_api::common::v1::FieldViolation;
use tongguan_api::inspection::v1 as inspection;
use tongguan_vocabulary::ViolationKind;
use tongguan_vocabulary::evidence::identity_item_of_field;

use super::INPUT_FIELDS;
use crate::locale::{Locale, read_violation};
use crate::texts::text;

/// The check of the engine number. Unlike a wrong colour, a failure stays with the car.
pub(crate) const ENGINE_NUMBER_ITEM: &str = "identity.engine_number";

/// A field for which the gateway does not accept a report yet.
pub(crate) struct VehicleDifference {
    /// The input of the form; empty if the form has none for this field.
    pub(crate) input: &'static str,
    pub(crate) label: String,
    /// The check that the inspector fails if the car is at fault.
    pub(crate) identity_item: &'static str,
}

impl VehicleDifference {
    /// `None` if the violation is of another kind.
    pub(crate) fn from_violation(violation: &FieldViolation, locale: &Locale) -> Option<Self> {
        let field = violation.field.strip_prefix("report.vehicle.")?;
        let kind = read_violation(violation)?.kind;

        (kind == ViolationKind::DiffersFromRegistry).then(|| Self {
            input: find_input(field),
            label: label_field(field, locale),
            identity_item: identity_item_of_field(field),
        })
    }
}

/// The name of a differing field of a stored report, with the value that the inspector read.
pub(crate) fn describe_read_value(
    difference: &inspection::VehicleDifference,
    locale: &Locale,
) -> String {
    let colour = locale
        .colour_choices()
        .into_iter()
        .find(|(code, _)| difference.field == "colour" && *code == difference.reported);
    let value = colour.map_or(difference.reported.as_str(), |(_, name)| name);

    format!("{}: {value}", label_field(&difference.field, locale))
}

fn find_input(field: &str) -> &'static str {
    INPUT_FIELDS
        .iter()
        .find(|(_, path)| path.strip_prefix("vehicle.") == Some(field))
        .map_or("", |(input, _)| input)
}

fn label_field(field: &str, locale: &Locale) -> String {
    let language = locale.language;
    match (field, find_input(field)) {
        ("axles", _) => text!(language, "console-axles"),
        (_, "") => locale
            .label_field_path(&format!("vehicle.{field}"))
            .unwrap_or(field),
        (_, input) => locale.report_field_label(input),
    }
    .to_owned()
}
