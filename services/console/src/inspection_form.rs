//! The inspection form of one vehicle, and its conversion to a report.

mod difference;
mod kind;

use tongguan_api::common::v1::{FieldViolation, Odometer, Steering, odometer};
use tongguan_api::inspection::v1::{
    Evidence, Finding, FormField, FormShot, InspectedVehicle, InspectionForm, InspectionReport,
    Measurement, RegistrationAttestation, catalogue_item, finding,
};

use crate::api_date::{ApiDate, format_api_date};
use crate::form::MultipartForm;
use crate::locale::{Locale, read_violation};

pub(crate) use difference::{ENGINE_NUMBER_ITEM, VehicleDifference, describe_read_value};
pub(crate) use kind::{AXLES_ITEM, VehicleKind};

/// Helpers with which the templates display an [`InspectionForm`].
pub(crate) trait InspectionFormExt {
    fn localized_title(&self, locale: &Locale) -> &str;

    /// Items that the inspector answers with a finding.
    fn checked_fields(&self) -> impl Iterator<Item = &FormField>;

    /// Items that the inspector measures. `optional` selects either the optional or the other ones.
    fn measured_fields(&self, optional: bool) -> impl Iterator<Item = &FormField>;

    /// True if the form has the check that makes the measured values optional. The form of a partial retest may lack it.
    fn offers_periodic_inspection(&self) -> bool;
}

impl InspectionFormExt for InspectionForm {
    fn localized_title(&self, locale: &Locale) -> &str {
        locale.select_translation(&self.title_en, &self.title_zh, &self.title_ru)
    }

    fn checked_fields(&self) -> impl Iterator<Item = &FormField> {
        self.fields.iter().filter(|field| field.is_checked())
    }

    fn measured_fields(&self, optional: bool) -> impl Iterator<Item = &FormField> {
        let values = self.fields.iter().filter(|field| !field.is_checked());
        values.filter(move |field| {
            (field.presence() == catalogue_item::Presence::Optional) == optional
        })
    }

    fn offers_periodic_inspection(&self) -> bool {
        self.checked_fields()
            .any(|field| field.item == "safety.periodic_inspection")
    }
}

/// Helpers with which the templates display a [`FormField`].
pub(crate) trait FormFieldExt {
    fn is_checked(&self) -> bool;

    /// Name of the item in the form, such as `tyre.tread@axle1.left`.
    fn input_name(&self) -> String;

    fn localized_text(&self, locale: &Locale) -> &str;

    /// Value of `inputmode`. The number keyboard of telephones has no minus sign.
    fn input_mode(&self) -> &'static str;
}

impl FormFieldExt for FormField {
    fn is_checked(&self) -> bool {
        self.kind() == catalogue_item::Kind::Checked
    }

    fn input_name(&self) -> String {
        format!("{}@{}", self.item, self.position)
    }

    fn localized_text(&self, locale: &Locale) -> &str {
        locale.select_translation(&self.text_en, &self.text_zh, &self.text_ru)
    }

    fn input_mode(&self) -> &'static str {
        if self.lowest.is_some_and(|lowest| lowest < 0.0) {
            "text"
        } else {
            "decimal"
        }
    }
}

/// Helpers with which the templates display a [`FormShot`].
pub(crate) trait FormShotExt {
    fn localized_text(&self, locale: &Locale) -> &str;

    /// Form field with the hashes of the photographs.
    fn input_name(&self) -> String;

    /// True if several photographs are allowed, because a report can have several pages.
    fn is_many(&self) -> bool;
}

impl FormShotExt for FormShot {
    fn localized_text(&self, locale: &Locale) -> &str {
        locale.select_translation(&self.text_en, &self.text_zh, &self.text_ru)
    }

    fn input_name(&self) -> String {
        format!("shot:{}", self.shot)
    }

    fn is_many(&self) -> bool {
        self.shot == "report"
    }
}

/// Inputs of the form, and the fields of the report that they fill, as the gateway's errors name them.
const INPUT_FIELDS: [(&str, &str); 17] = [
    ("body", "body"),
    ("number", "report_number"),
    ("inspector", "inspector"),
    ("again", "reinspection_of"),
    ("date", "date"),
    ("odometer", "vehicle.odometer.value"),
    ("odometer_unit", "vehicle.odometer.unit"),
    ("vin", "vehicle.vin"),
    ("engine", "vehicle.engine_number"),
    ("colour", "vehicle.colour"),
    ("battery", "vehicle.battery_id"),
    ("curb", "vehicle.curb_mass_kg"),
    ("gross", "vehicle.gross_mass_kg"),
    ("headlamps", "vehicle.headlamps"),
    ("speed", "vehicle.max_speed_kmh"),
    ("first_registered", "registration.first_registered"),
    ("steering", "registration.steering"),
];

/// Parses a whole number; `48 200`, `48,200` and `48.200` are the same.
fn parse_whole_number(text: &str) -> Option<u32> {
    let is_separator =
        |character: char| character.is_whitespace() || ",.'\u{2019}".contains(character);
    let mut groups = text.trim().split(is_separator);
    let first = groups.next()?.to_owned();
    let digits = groups.try_fold(first, |digits, group| {
        (group.len() == 3).then(|| digits + group)
    });
    digits.filter(|digits| digits.len() <= 7)?.parse().ok()
}

/// Builds an inspection report from what the inspector submitted for each item and photograph of the checklist. Skips empty
/// items; measured values stay as typed.
pub(crate) fn build_report(
    checklist: &InspectionForm,
    kind: &VehicleKind,
    form: &MultipartForm,
) -> InspectionReport {
    let mut report = InspectionReport {
        standard: checklist.standard.clone(),
        body: form.field("body").to_owned(),
        report_number: form.field("number").to_owned(),
        inspector: form.field("inspector").to_owned(),
        reinspection_of: form.field("again").to_owned(),
        date: ApiDate::parse(form.field("date")).map(Into::into),
        vehicle: Some(build_vehicle(kind, form)),
        registration: build_registration_attestation(form),
        ..InspectionReport::default()
    };

    for field in &checklist.fields {
        let name = field.input_name();
        let text = form.field(&name);
        if text.is_empty() {
            continue;
        }

        if field.is_checked() {
            let result = finding::Result::from_str_name(&format!("RESULT_{text}"));
            report.findings.push(Finding {
                item: field.item.clone(),
                result: result.unwrap_or_default().into(),
                note: form.field(&format!("{name}:note")).to_owned(),
            });
        } else {
            report.measurements.push(Measurement {
                item: field.item.clone(),
                position: field.position.clone(),
                typed: text.to_owned(),
                unit: match form.field(&format!("{name}:unit")) {
                    "" => field.unit.clone(),
                    chosen => chosen.to_owned(),
                },
                value: None,
            });
        }
    }

    for shot in &checklist.shots {
        let name = shot.input_name();
        for sha256 in form.all(&name).filter(|sha256| !sha256.is_empty()) {
            report.evidence.push(Evidence {
                sha256: sha256.to_owned(),
                shot: shot.shot.clone(),
                ..Evidence::default()
            });
        }
    }
    report
}

/// The first registration and the steering side that the inspector confirms; `None` if both are left empty.
fn build_registration_attestation(form: &MultipartForm) -> Option<RegistrationAttestation> {
    let steering = Steering::from_str_name(form.field("steering"));
    let attestation = RegistrationAttestation {
        first_registered: ApiDate::parse(form.field("first_registered")).map(Into::into),
        steering: steering.unwrap_or_default().into(),
        ..RegistrationAttestation::default()
    };
    (attestation != RegistrationAttestation::default()).then_some(attestation)
}

/// Builds the vehicle of an inspection report from its kind and from the identifiers and figures in the form.
fn build_vehicle(kind: &VehicleKind, form: &MultipartForm) -> InspectedVehicle {
    let number = |name: &str| parse_whole_number(form.field(name));
    let unit = odometer::Unit::from_str_name(form.field("odometer_unit"));
    let odometer = Odometer {
        value: number("odometer"),
        unit: unit.unwrap_or_default().into(),
    };

    InspectedVehicle {
        vin: form.field("vin").to_uppercase(),
        engine_number: form.field("engine").to_owned(),
        colour: form.field("colour").to_owned(),
        battery_id: form.field("battery").to_owned(),
        // A unit without a number would be read as 0 km.
        odometer: odometer.value.is_some().then_some(odometer),
        curb_mass_kg: number("curb"),
        gross_mass_kg: number("gross"),
        headlamps: number("headlamps"),
        max_speed_kmh: number("speed"),
        ..kind.to_inspected_vehicle()
    }
}

/// Helpers with which the templates display an [`InspectionReport`], which may be unfinished.
pub(crate) trait InspectionReportExt {
    /// Value of an input of the form, to show it again.
    fn input_value(&self, name: &str) -> String;

    fn vehicle_kind(&self) -> VehicleKind;

    /// A measured value as typed, with its unit.
    fn typed_measurement(&self, field: &FormField) -> [&str; 2];

    /// A finding with its note.
    fn chosen_finding(&self, field: &FormField) -> [&str; 2];

    /// Hashes of the photographs of a shot.
    fn photograph_hashes(&self, shot: &str) -> Vec<&str>;

    /// Finds the name of the form's input for a field that the gateway refused, such as `measurements[0].typed`. Empty if
    /// there is no such input.
    fn violated_input(&self, checklist: &InspectionForm, violation: &FieldViolation) -> String;
}

impl InspectionReportExt for InspectionReport {
    fn input_value(&self, name: &str) -> String {
        let vehicle = self.vehicle.clone().unwrap_or_default();
        let odometer = vehicle.odometer.unwrap_or_default();
        let registration = self.registration.clone().unwrap_or_default();
        let format_number =
            |number: Option<u32>| number.map_or_default(|number| number.to_string());

        match name {
            "body" => self.body.clone(),
            "number" => self.report_number.clone(),
            "inspector" => self.inspector.clone(),
            "date" => self.date.as_ref().map_or_default(format_api_date),
            "vin" => vehicle.vin,
            "engine" => vehicle.engine_number,
            "colour" => vehicle.colour,
            "battery" => vehicle.battery_id,
            "odometer" => format_number(odometer.value),
            "odometer_unit" => odometer.unit().as_str_name().to_owned(),
            "curb" => format_number(vehicle.curb_mass_kg),
            "gross" => format_number(vehicle.gross_mass_kg),
            "headlamps" => format_number(vehicle.headlamps),
            "speed" => format_number(vehicle.max_speed_kmh),
            "first_registered" => registration
                .first_registered
                .as_ref()
                .map_or_default(format_api_date),
            "steering" => registration.steering().as_str_name().to_owned(),
            _ => String::new(),
        }
    }

    fn vehicle_kind(&self) -> VehicleKind {
        self.vehicle.as_ref().map_or_default(VehicleKind::from)
    }

    fn typed_measurement(&self, field: &FormField) -> [&str; 2] {
        self.measurements
            .iter()
            .find(|measured| measured.item == field.item && measured.position == field.position)
            .map_or_default(|measured| [measured.typed.as_str(), &measured.unit])
    }

    fn chosen_finding(&self, field: &FormField) -> [&str; 2] {
        self.findings
            .iter()
            .find(|finding| finding.item == field.item)
            .map_or_default(|finding| {
                let result = finding.result().as_str_name();
                [result.trim_start_matches("RESULT_"), &finding.note]
            })
    }

    fn photograph_hashes(&self, shot: &str) -> Vec<&str> {
        self.evidence
            .iter()
            .filter(|evidence| evidence.shot == shot)
            .map(|evidence| evidence.sha256.as_str())
            .collect()
    }

    fn violated_input(&self, checklist: &InspectionForm, violation: &FieldViolation) -> String {
        let path = violation.field.trim_start_matches("report.");

        // A missing item has no place in the report, so the arguments name it.
        if let Some(known) = read_violation(violation)
            && let Some(item) = known.argument("item")
        {
            let name = format!("{item}@{}", known.argument("position").unwrap_or_default());
            return if checklist
                .fields
                .iter()
                .any(|field| field.input_name() == name)
            {
                name
            } else {
                String::new()
            };
        }

        // An invalid item is named by its index: "measurements[0].typed".
        if let Some((list, rest)) = path.split_once('[') {
            let index = rest
                .split(']')
                .next()
                .and_then(|index| index.parse::<usize>().ok());
            let input = index.and_then(|index| match list {
                "evidence" => Some(format!("photo:{}", self.evidence.get(index)?.shot)),
                "findings" => Some(format!("{}@", self.findings.get(index)?.item)),
                _ => {
                    let measured = self.measurements.get(index)?;
                    Some(format!("{}@{}", measured.item, measured.position))
                }
            });
            return input.unwrap_or_default();
        }

        INPUT_FIELDS
            .iter()
            .find(|(_, report_field)| report_field.starts_with(path))
            .map_or("", |(input, _)| input)
            .to_owned()
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn sheet() -> InspectionForm {
        let field = |item: &str, position: &str, kind: &str| json!({ "item": item, "position": position, "kind": kind, "unit": "daN" });
        let fields = [
            field("identity.vin", "", "KIND_CHECKED"),
            field("brake.force_left", "axle1", "KIND_RECORDED"),
        ];
        let checklist = json!({ "standard": "WM/T 8-2022", "fields": fields, "shots": [{ "shot": "vin_plate" }] });
        crate::api::message_from_json(checklist)
    }

    #[test]
    fn form_becomes_a_report_and_is_shown_again_as_typed() {
        let form = MultipartForm::of(&[
            ("number", "R-1"),
            ("vin", "lsvau2a37n2100005"),
            ("date", "2026-03-02"),
            ("odometer", "48 200"),
            ("odometer_unit", "UNIT_KM"),
            ("identity.vin@", "NONCONFORMING"),
            ("identity.vin@:note", "scratched"),
            ("brake.force_left@axle1", "2,5"),
            ("brake.force_left@axle1:unit", "kN"),
            ("shot:vin_plate", "ab"),
        ]);
        let kind = VehicleKind::from_fields(|name| if name == "category" { "M1" } else { "" });

        let filled = build_report(&sheet(), &kind, &form);

        let sent = json!(filled);
        assert_eq!(sent["vehicle"]["category"], "VEHICLE_CATEGORY_M1");
        assert_eq!(sent["vehicle"]["odometer"]["value"], 48_200);
        let shown =
            ["number", "vin", "date", "odometer", "engine"].map(|name| filled.input_value(name));
        assert_eq!(
            shown,
            ["R-1", "LSVAU2A37N2100005", "2026-03-02", "48200", ""]
        );
        let checklist = sheet();
        assert_eq!(
            filled.typed_measurement(&checklist.fields[1]),
            ["2,5", "kN"]
        );
        assert_eq!(
            filled.chosen_finding(&checklist.fields[0]),
            ["NONCONFORMING", "scratched"]
        );
        assert_eq!(filled.photograph_hashes("vin_plate"), ["ab"]);
    }

    #[test]
    fn api_field_violation_is_mapped_to_its_form_input() {
        let measured = json!([{ "item": "brake.force_left", "position": "axle1" }]);
        let filled: InspectionReport =
            serde_json::from_value(json!({ "measurements": measured })).unwrap();
        let item = |name, position| [("item", name), ("position", position)];
        for (field, missing_item, name) in [
            ("report.report_number", None, "number"),
            ("report.date", None, "date"),
            ("report.vehicle.odometer", None, "odometer"),
            (
                "report.findings",
                Some(item("identity.vin", "")),
                "identity.vin@",
            ),
            (
                "report.measurements",
                Some(item("brake.force_left", "axle1")),
                "brake.force_left@axle1",
            ),
            (
                "report.measurements[0].typed",
                None,
                "brake.force_left@axle1",
            ),
            ("report.client", None, ""),
        ] {
            assert_eq!(
                filled.violated_input(
                    &sheet(),
                    &FieldViolation {
                        field: field.to_owned(),
                        reason: missing_item
                            .map_or("REQUIRED", |_| "ITEM_MISSING")
                            .to_owned(),
                        arguments: missing_item
                            .into_iter()
                            .flatten()
                            .map(|(name, value)| (name.to_owned(), value.to_owned()))
                            .collect(),
                        ..Default::default()
                    }
                ),
                name,
                "{field}"
            );
        }
    }

    #[test]
    fn whole_numbers_are_parsed_with_any_thousands_separator() {
        for (text, number) in [
            ("48200", 48_200),
            ("48 200", 48_200),
            ("48,200", 48_200),
            ("48.200", 48_200),
            ("0", 0),
        ] {
            assert_eq!(parse_whole_number(text), Some(number), "{text}");
        }
        for text in ["", "48,2", "many", "-5", "12345678"] {
            assert_eq!(parse_whole_number(text), None, "{text}");
        }
    }
}
