//! Labels of the API's codes.

use serde_json::Value;
use tongguan_answer::words::{find_fact_label, source_kind_name};
use tongguan_api::common::v1::{FieldViolation, SourceKind};
use tongguan_vocabulary::parse_day;

use super::Locale;
use crate::texts::{TEXTS, text};

/// Defines a method of [`Locale`] for each kind of code. The id of a code's message is the prefix and the code.
macro_rules! code_labels {
    ($($method:ident => $prefix:literal,)+) => {
        impl Locale {$(
            pub(crate) fn $method<'a>(&self, code: &'a str) -> &'a str {
                self.label_or_code($prefix, code)
            }
        )+}
    };
}

code_labels! {
    car_fact_label => "console-car-fact",
    short_answer_label => "console-short-answer",
    case_state_label => "console-case-state",
    certificate_verdict_label => "console-certificate",
    case_event_label => "console-case-event",
    certificate_state_label => "console-certificate",
    bar_label => "authority-bar",
    batch_state_label => "console-batch",
    compared_field_label => "console-compared-field",
    compared_source_label => "console-compared-source",
    endpoint_state_label => "console-endpoint",
    delivery_state_label => "console-delivery",
    odometer_verdict_label => "console-odometer",
    reading_source_label => "console",
    explanation_label => "console-explanation",
    lookup_outcome_label => "console-lookup",
    source_state_label => "console-source-state",
    inspection_verdict_label => "console-inspection-verdict",
    powertrain_label => "console-powertrain",
    item_verdict_label => "console-item-verdict",
}

impl Locale {
    fn find_label(&self, prefix: &str, code: &str) -> Option<&'static str> {
        TEXTS
            .for_code(prefix, code)
            .map(|message| message.text(self.language))
    }

    /// The label of a code, or the code itself if this version does not know it.
    pub(super) fn label_or_code<'a>(&self, prefix: &str, code: &'a str) -> &'a str {
        self.find_label(prefix, code).unwrap_or(code)
    }

    /// Name of a kind of source; `None` if the gateway did not state the kind.
    pub(crate) fn source_kind_label(&self, kind: SourceKind) -> Option<&'static str> {
        source_kind_name(kind, self.language)
    }

    /// The kind of a rule's source as a phrase, such as "source: legal text".
    pub(crate) fn describe_source_kind(&self, kind: SourceKind) -> Option<String> {
        let label = self.source_kind_label(kind)?;
        Some(text!(self.language, "console-rule-source", kind = label))
    }

    /// How a field differs between two documents. Without a known kind, the API's English message stays.
    pub(crate) fn describe_difference<'a>(&self, kind: &str, message: &'a str) -> &'a str {
        self.find_label("console-difference", kind)
            .unwrap_or(message)
    }

    /// The label of a field such as `vehicles[3].use_nature` or `cars[0].facts.vehicle.doors`.
    pub(crate) fn label_field_path(&self, path: &str) -> Option<&'static str> {
        let fact = path.split_once("facts.").map_or(path, |(_, fact)| fact);
        let last_name = path.rsplit('.').next().unwrap_or_default();

        find_fact_label(fact, self.language)
            .or_else(|| self.find_label("console-compared-field", last_name))
            .or_else(|| self.find_label("console-field", last_name))
            .or_else(|| {
                let mut names = path.split(['.', '[']);
                names.find_map(|name| self.find_label("exporter-field", name))
            })
    }

    /// A value before or after a correction, in words. A set of damages comes as JSON.
    pub(crate) fn format_changed_value(&self, value: &str) -> String {
        let json: Value = serde_json::from_str(value).unwrap_or_default();
        let words = match json.get("has").unwrap_or(&json).as_array() {
            Some(codes) => {
                let labels: Vec<&str> = codes
                    .iter()
                    .filter_map(Value::as_str)
                    .map(|code| self.find_label("console-damage", code).unwrap_or(code))
                    .collect();
                labels.join(", ")
            }
            None if parse_day(value).is_some() => self.format_date(value),
            None => value.to_owned(),
        };
        if words.is_empty() {
            "–".to_owned()
        } else {
            words
        }
    }

    /// Describes an invalid field with its label.
    pub(crate) fn describe_violation(&self, violation: &FieldViolation) -> String {
        let problem = self.describe_fault(violation);

        match self.label_field_path(&violation.field) {
            Some(label) => text!(
                self.language,
                "console-violation",
                field = label,
                problem = problem
            ),
            None => problem,
        }
    }

    /// A finding on a certificate in words; `None` if it says no more than the verdict.
    pub(crate) fn describe_finding(&self, code: &str) -> Option<&'static str> {
        self.find_label("console-certificate-finding", code)
    }

    /// The effect of a test VIN, or the API's own description if this version does not know the code.
    pub(crate) fn describe_test_vin<'a>(&self, code: &str, description: &'a str) -> &'a str {
        self.find_label("console-forced", code)
            .unwrap_or(description)
    }

    /// Label of a form field about the vehicle or the report; empty for other fields.
    pub(crate) fn report_field_label(&self, name: &str) -> &'static str {
        match name {
            "body" => text!(self.language, "console-inspection-body"),
            "number" => text!(self.language, "console-report-number"),
            "inspector" => text!(self.language, "console-inspector"),
            "date" => text!(self.language, "console-tested-on"),
            "vin" => text!(self.language, "console-vin"),
            "engine" => text!(self.language, "console-engine-number"),
            "colour" => text!(self.language, "console-colour"),
            "battery" => text!(self.language, "console-battery-number"),
            "odometer" | "odometer_unit" => text!(self.language, "console-odometer-shows"),
            "curb" => text!(self.language, "console-curb-mass"),
            "gross" => text!(self.language, "console-gross-mass"),
            "headlamps" => text!(self.language, "console-headlamps"),
            "first_registered" => text!(self.language, "certificate-first-registration"),
            "steering" => text!(self.language, "shipping-steering"),
            "speed" => text!(self.language, "console-top-speed"),
            _ => "",
        }
    }
}

#[cfg(test)]
mod tests {
    use tongguan_language::Language;

    use super::*;

    #[test]
    fn events_and_fields_of_the_clearance_service_have_labels() {
        let locale = Locale::new(Language::Chinese);

        for event in [
            "POSTPONED",
            "UNBATCHED",
            "VEHICLE_CHANGED",
            "EVIDENCE_CHANGED",
            "EVIDENCE_CHANGED_AFTER_USE",
            "EVIDENCE_CLEARED_AFTER_USE",
            "INSPECTION_TO_CONFIRM",
            "INSPECTION_CONFIRMED",
            "CAR_COMPARED",
            "DECLARATION_CORRECTED",
            "USE_UNDONE",
            "ARRIVED",
            "ARRIVAL_TAKEN_BACK",
            "IMPORT_ACCEPTED",
            "IMPORT_REFUSED",
            "IMPORT_OTHER_CAR",
        ] {
            assert_ne!(locale.case_event_label(event), event);
        }
        for field in ["manufacturer", "manufactured", "battery_id"] {
            assert_ne!(locale.compared_field_label(field), field);
        }
    }

    #[test]
    fn every_enum_value_has_a_label() {
        for (prefix, name) in [
            ("console", "tongguan.clearance.v1.CaseState"),
            ("answer", "tongguan.common.v1.SourceKind"),
            ("console-certificate", "tongguan.clearance.v1.Verdict"),
            (
                "console-certificate",
                "tongguan.clearance.v1.Certificate.State",
            ),
            ("console-batch", "tongguan.clearance.v1.LicenceBatch.State"),
            ("console-endpoint", "tongguan.gateway.v1.Endpoint.State"),
            ("console-delivery", "tongguan.gateway.v1.Delivery.State"),
            ("console-inspection", "tongguan.inspection.v1.Verdict"),
            ("console", "tongguan.inspection.v1.ItemVerdict"),
            (
                "console-odometer",
                "tongguan.maintenance.v1.OdometerAnalysis.Verdict",
            ),
            ("console", "tongguan.maintenance.v1.ReadingSource"),
            (
                "console-explanation",
                "tongguan.maintenance.v1.Explanation.Kind",
            ),
            ("console-lookup", "tongguan.maintenance.v1.Outcome"),
            (
                "console-source",
                "tongguan.maintenance.v1.SourceHealth.State",
            ),
        ] {
            let enumeration = tongguan_api::descriptors().get_enum_by_name(name).unwrap();

            for value in enumeration.values().filter(|value| value.number() != 0) {
                assert!(
                    TEXTS.for_code(prefix, value.name()).is_some(),
                    "{}",
                    value.full_name()
                );
            }
        }
    }
}
