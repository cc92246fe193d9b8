//! The part of an invitation's form in which an inspector describes a new inspection body.

use tongguan_api::common::v1::VehicleCategory;
use tongguan_api::inspection::v1::accreditation::Scheme;
use tongguan_api::inspection::v1::{Accreditation, AccreditationScope, InspectionBody};
use tongguan_language::Language;

use super::credit_code_control;
use crate::controls::{Control, Form, Input};
use crate::texts::text;

const PASSENGER_STANDARD: &str = "WM/T 8-2022";
const COMMERCIAL_STANDARD: &str = "WM/T 9-2022";

/// The form controls for a new inspection body: its name, company number and accreditation.
pub(super) fn controls(language: Language) -> [Control; 7] {
    let schemes = [
        ("SCHEME_CMA", text!(language, "accounts-scheme-cma")),
        ("SCHEME_CNAS", text!(language, "accounts-scheme-cnas")),
        (
            "SCHEME_COMMODITY_INSPECTION",
            text!(language, "accounts-scheme-commodity-inspection"),
        ),
    ];
    let scheme = Control::select("scheme", text!(language, "accounts-scheme"), schemes)
        .with_value("SCHEME_CMA");

    let standards = [
        (
            PASSENGER_STANDARD,
            text!(language, "accounts-standard-passenger"),
        ),
        (
            COMMERCIAL_STANDARD,
            text!(language, "accounts-standard-commercial"),
        ),
    ];
    let standard = Control::new(
        Input::Checkboxes,
        "standard",
        text!(language, "accounts-standards"),
    )
    .with_choices(standards)
    .with_value(PASSENGER_STANDARD);

    [
        Control::text("body_name", text!(language, "accounts-body-name")).concerning("body.name"),
        credit_code_control(language, "body_code")
            .concerning("body.organisation")
            .concerning("BODY_REGISTERED"),
        scheme,
        Control::text(
            "accreditation_number",
            text!(language, "accounts-accreditation-number"),
        )
        .concerning("number"),
        Control::date("valid_from", text!(language, "accounts-valid-from")),
        Control::date("valid_until", text!(language, "accounts-valid-until")),
        standard,
    ]
    .map(Control::required)
}

/// Reads the inspection body from a form without errors.
pub(super) fn read_body(form: &Form) -> InspectionBody {
    let scopes = form
        .controls()
        .filter(|control| control.name == "standard")
        .flat_map(|control| &control.values)
        .map(|standard| AccreditationScope {
            standard: standard.clone(),
            categories: categories_covered_by_standard(standard),
        });
    let accreditation = Accreditation {
        scheme: Scheme::from_str_name(form.value("scheme"))
            .unwrap_or_default()
            .into(),
        number: form.value("accreditation_number").to_owned(),
        valid_from: form.day("valid_from"),
        valid_until: form.day("valid_until"),
        scopes: scopes.collect(),
    };

    InspectionBody {
        name: form.value("body_name").to_owned(),
        organisation: form.value("body_code").to_uppercase(),
        accreditations: vec![accreditation],
        ..Default::default()
    }
}

/// The vehicle categories to which a standard applies.
fn categories_covered_by_standard(standard: &str) -> Vec<i32> {
    use VehicleCategory::{M1, M2, M3, N1, N2, N3, O1, O2, O3, O4};

    if standard == PASSENGER_STANDARD {
        vec![M1.into()]
    } else {
        [M2, M3, N1, N2, N3, O1, O2, O3, O4].map(i32::from).into()
    }
}
