//! The comparison of one case, field by field.

use tongguan_vocabulary::evidence::is_different_part_number;
use tongguan_vocabulary::{PartialDate, Vin};
use uuid::Uuid;

use super::reference::{ReferenceValues, SourcedValue};
use super::{Difference, DifferenceKind, DocumentFault, Reconciliation, Severity};
use crate::cases::case::Case;
use crate::cases::document::Document;
use crate::cases::evidence::VehicleEvidence;
use crate::cases::text::{TextSimilarity, compare_texts};

/// A value that is compared with the reference, and where it was read.
#[derive(Clone, Copy)]
pub(super) struct ObservedValue<T> {
    pub(super) source: &'static str,
    pub(super) value: T,
    pub(super) document: Option<Uuid>,
}

impl<'a> ObservedValue<&'a str> {
    /// A text from another service, which no document of the case states.
    pub(super) fn from_other_service(source: &'static str, value: &'a str) -> Self {
        Self {
            source,
            value,
            document: None,
        }
    }
}

/// Collects the agreements, differences and faults that comparing the sources of one case finds.
#[derive(Default)]
pub(super) struct Reconciler {
    differences: Vec<Difference>,
    agreed_fields: Vec<&'static str>,
    pub(super) faults: Vec<DocumentFault>,
}

impl Reconciler {
    /// Compares each value that a document states with the reference values and the case, and records the results.
    pub(super) fn compare_document(
        &mut self,
        case: &Case,
        document: &Document,
        reference: &ReferenceValues,
    ) {
        let stated = &document.statements;
        let source = document.kind.source_name();
        let from_document = Some(document.id);

        let exporter = ("CASE", case.exporter.name.clone());
        for (field, expected, actual) in [
            ("owner_name", &exporter, &stated.owner_name),
            ("brand", &reference.brand, &stated.brand),
            ("model", &reference.model, &stated.model),
            (
                "engine_number",
                &reference.engine_number,
                &stated.engine_number,
            ),
            (
                "manufacturer",
                &reference.manufacturer,
                &stated.manufacturer,
            ),
            ("battery_id", &reference.battery_id, &stated.battery_id),
            ("colour", &reference.colour, &stated.colour),
        ] {
            self.compare_text(
                field,
                expected,
                ObservedValue {
                    source,
                    value: actual,
                    document: from_document,
                },
            );
        }

        for (field, expected, actual) in [
            (
                "first_registered",
                reference.first_registered,
                stated.first_registered,
            ),
            (
                "transfer_pending_export",
                reference.transfer,
                stated.transfer_pending_export,
            ),
            ("manufactured", reference.manufactured, stated.manufactured),
        ] {
            self.compare_date(
                field,
                expected,
                ObservedValue {
                    source,
                    value: actual,
                    document: from_document,
                },
            );
        }

        if !stated.vins.is_empty() {
            let expected = ("CASE", case.vin.to_string());
            let listed: Vec<&str> = stated.vins.iter().map(Vin::as_str).collect();
            let actual = ObservedValue {
                source,
                value: listed.join(", "),
                document: from_document,
            };
            self.record_comparison("vin", stated.vins.contains(&case.vin), expected, actual);
        }
        if let Some(country) = stated.destination {
            let expected = ("CASE", case.destination.to_string());
            let actual = ObservedValue {
                source,
                value: country.to_string(),
                document: from_document,
            };
            self.record_comparison("destination", country == case.destination, expected, actual);
        }
    }

    /// Compares a text with its reference value and records the result. Does nothing if one is empty or both have the same
    /// source.
    pub(super) fn compare_text(
        &mut self,
        field: &'static str,
        expected: &SourcedValue<String>,
        actual: ObservedValue<&str>,
    ) {
        let ObservedValue {
            source,
            value,
            document,
        } = actual;
        let (expected_source, expected_value) = expected;
        if expected_value.is_empty() || value.is_empty() || *expected_source == source {
            return;
        }

        // The inspection service ignores the separators of a part number too.
        let is_same_part = matches!(field, "engine_number" | "battery_id")
            && !is_different_part_number(expected_value, value);
        let similarity = match compare_texts(expected_value, value) {
            TextSimilarity::Different if is_same_part => TextSimilarity::SameAfterNormalising,
            similarity => similarity,
        };

        let (severity, message) = match similarity {
            TextSimilarity::Same => return self.record_agreement(field),
            TextSimilarity::SameAfterNormalising => {
                self.record_agreement(field);
                let message = DifferenceKind::Spelling.to_message(field);
                (Severity::Note, message)
            }
            TextSimilarity::OtherScript => {
                (Severity::Warning, DifferenceKind::Script.to_message(field))
            }
            TextSimilarity::Different => (
                severity_of_difference_in(field),
                DifferenceKind::Value.to_message(field),
            ),
        };
        let actual = ObservedValue {
            source,
            value: value.to_owned(),
            document,
        };
        self.record_difference(field, severity, expected.clone(), actual, message);
    }

    /// Compares a date with its reference value and records the result. Does nothing if one is unknown or both have the same
    /// source.
    fn compare_date(
        &mut self,
        field: &'static str,
        expected: SourcedValue<Option<PartialDate>>,
        actual: ObservedValue<Option<PartialDate>>,
    ) {
        let ((source, Some(expected_date)), Some(actual_date)) = (expected, actual.value) else {
            return;
        };
        if source == actual.source {
            return;
        }
        if expected_date == actual_date {
            return self.record_agreement(field);
        }

        // A date known only to the month agrees with every day of that month.
        let overlap = expected_date.first() <= actual_date.last()
            && actual_date.first() <= expected_date.last();
        let (severity, message) = if overlap {
            self.record_agreement(field);
            (Severity::Note, DifferenceKind::Precision.to_message(field))
        } else {
            (
                severity_of_difference_in(field),
                DifferenceKind::Value.to_message(field),
            )
        };

        let expected = (source, expected_date.to_string());
        let actual = ObservedValue {
            source: actual.source,
            value: actual_date.to_string(),
            document: actual.document,
        };
        self.record_difference(field, severity, expected, actual, message);
    }

    fn record_comparison(
        &mut self,
        field: &'static str,
        same: bool,
        expected: SourcedValue<String>,
        actual: ObservedValue<String>,
    ) {
        if same {
            self.record_agreement(field);
        } else {
            let message = DifferenceKind::Value.to_message(field);
            self.record_difference(
                field,
                severity_of_difference_in(field),
                expected,
                actual,
                message,
            );
        }
    }

    pub(super) fn record_agreement(&mut self, field: &'static str) {
        if !self.agreed_fields.contains(&field) {
            self.agreed_fields.push(field);
        }
    }

    pub(super) fn record_difference(
        &mut self,
        field: &'static str,
        severity: Severity,
        expected: SourcedValue<String>,
        actual: ObservedValue<String>,
        message: String,
    ) {
        let (expected_source, expected_value) = expected;
        self.differences.push(Difference {
            field: field.to_owned(),
            severity,
            expected_source: expected_source.to_owned(),
            expected: expected_value,
            actual_source: actual.source.to_owned(),
            actual: actual.value,
            message,
            document: actual.document,
        });
    }

    /// Sorts the differences and faults by severity, and returns the result.
    pub(super) fn finish(mut self, vehicle: Option<&VehicleEvidence>) -> Reconciliation {
        let mut differences = self.differences;
        differences.sort_by(|left, right| {
            (left.severity, &left.field).cmp(&(right.severity, &right.field))
        });
        self.faults
            .sort_by(|left, right| (left.severity, &left.code).cmp(&(right.severity, &right.code)));

        // A field that differs in one document does not count as agreed, even if other documents agree.
        self.agreed_fields.retain(|field| {
            differences
                .iter()
                .filter(|difference| difference.field == *field)
                .all(|difference| difference.severity == Severity::Note)
        });
        self.agreed_fields.sort_unstable();

        Reconciliation {
            differences,
            agreed_fields: self.agreed_fields.into_iter().map(str::to_owned).collect(),
            faults: self.faults,
            vehicle_version: vehicle.map_or(0, |vehicle| vehicle.version),
            unreachable: Vec::new(),
        }
    }
}

/// Severity of a difference in this field. Most fields are data of the licence, which must match.
fn severity_of_difference_in(field: &str) -> Severity {
    match field {
        "manufacturer" | "battery_id" | "colour" | "manufactured" => Severity::Warning,
        _ => Severity::Blocking,
    }
}
