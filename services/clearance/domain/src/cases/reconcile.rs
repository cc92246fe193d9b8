//! Compares documents, case and registry field by field, before anything is filed.
//!
//! Licence data must match the registration certificate (商贸函〔2025〕648号 一(二)). Declaration, licence and certificate must agree.
//! Differences in these fields block the case. Differences that a person should check give a warning.

mod commodity_code;
mod documents;
mod letter;
mod reconciler;
mod reference;

use serde::{Deserialize, Serialize};
use uuid::Uuid;

use super::after_sales_letter;
use super::case::Case;
use super::document::{Document, DocumentKind};
use super::evidence::{InspectionEvidence, VehicleEvidence};
use reconciler::{ObservedValue, Reconciler};
use reference::ReferenceValues;

/// Severity of a difference.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum Severity {
    /// The authority would refuse the licence.
    Blocking,
    /// A person should look.
    Warning,
    /// For information only.
    Note,
}

/// One field on which two sources differ.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Difference {
    /// The field.
    pub field: String,
    /// Severity of the difference.
    pub severity: Severity,
    /// The source that is taken as correct.
    pub expected_source: String,
    /// Its value.
    pub expected: String,
    /// The source that differs.
    pub actual_source: String,
    /// Its value.
    pub actual: String,
    /// Explanation of the difference.
    pub message: String,
    /// The document that differs.
    pub document: Option<Uuid>,
}

/// A document that is missing or not acceptable.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DocumentFault {
    /// Code of the document.
    pub code: String,
    /// Stable code of the fault.
    pub fault: String,
    /// Explanation, one sentence.
    pub message: String,
    /// The document; `None` if it is missing.
    pub document: Option<Uuid>,
    /// Severity of the fault.
    pub severity: Severity,
}

impl DocumentFault {
    /// Creates a fault of an attached document.
    pub fn for_document(
        document: &Document,
        severity: Severity,
        fault: &str,
        message: String,
    ) -> Self {
        Self {
            code: document.code.clone(),
            fault: fault.to_owned(),
            message,
            document: Some(document.id),
            severity,
        }
    }
}

/// The result of comparing the documents, the case, the registry and the inspection field by field.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reconciliation {
    /// Differences, worst first.
    pub differences: Vec<Difference>,
    /// Fields that were compared and agreed.
    #[serde(rename = "agreed")]
    pub agreed_fields: Vec<String>,
    /// Documents that are missing or not acceptable, worst first.
    pub faults: Vec<DocumentFault>,
    /// Version of the registry's vehicle that was compared; 0 if there was none.
    pub vehicle_version: u64,
    /// Sources that did not answer.
    pub unreachable: Vec<String>,
}

/// How two values of a field differ.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DifferenceKind {
    /// They are the same, written differently.
    Spelling,
    /// They are written in different scripts.
    Script,
    /// One is less exact than the other.
    Precision,
    /// They are not the same.
    Value,
}

impl DifferenceKind {
    /// The message of such a difference. It is hashed, so these words never change.
    fn to_message(self, field: &str) -> String {
        let words = match self {
            Self::Spelling => "is the same, written differently",
            Self::Script => "is written in another script: a person must compare it",
            Self::Precision => "agrees as far as it is known; one of the two is less exact",
            Self::Value => "differs",
        };
        format!("{field} {words}")
    }
}

impl Difference {
    /// `None` for a difference with a message of its own. The message is the stored form of the kind, because a new field would
    /// change the hash of a decision.
    pub fn kind(&self) -> Option<DifferenceKind> {
        use DifferenceKind::{Precision, Script, Spelling, Value};

        [Spelling, Script, Precision, Value]
            .into_iter()
            .find(|kind| kind.to_message(&self.field) == self.message)
    }

    fn is_about_holder(&self) -> bool {
        self.field == "exporter" && self.actual_source == "REGISTRY"
    }
}

impl Reconciliation {
    /// True if the registry shows that another exporter than the case's holds the car.
    pub fn has_other_holder(&self) -> bool {
        self.differences.iter().any(Difference::is_about_holder)
    }

    /// Leaves only the fact that another exporter holds the car, without its code.
    pub fn withhold_vehicle_data(&mut self) {
        self.agreed_fields.clear();
        self.faults.clear();
        self.differences.retain(Difference::is_about_holder);
        for difference in &mut self.differences {
            difference.actual.clear();
            "another exporter holds the car".clone_into(&mut difference.message);
        }
    }

    /// Returns true if no difference or fault is blocking.
    pub fn is_consistent(&self) -> bool {
        self.all_fields_agree()
            && !self
                .faults
                .iter()
                .any(|fault: &DocumentFault| fault.severity == Severity::Blocking)
    }

    /// Returns true if documents, case and registry agree field by field, even if a document has other faults.
    pub fn all_fields_agree(&self) -> bool {
        !self
            .differences
            .iter()
            .any(|difference: &Difference| difference.severity == Severity::Blocking)
    }

    /// Returns true if a document has a blocking fault.
    pub fn rejects_document(&self, document: Uuid) -> bool {
        self.faults
            .iter()
            .any(|fault| fault.document == Some(document) && fault.severity == Severity::Blocking)
    }

    /// Returns true if the inspector's reading of the car contradicts its registration certificate.
    pub fn has_inspection_mismatch(&self) -> bool {
        self.differences.iter().any(|difference| {
            difference.severity == Severity::Blocking
                && difference.actual_source == "INSPECTION"
                && difference.field == "engine_number"
        })
    }
}

/// Compares the documents, the case, the registry and the inspection field by field, and finds missing or unacceptable documents.
pub fn reconcile_sources(
    case: &Case,
    vehicle: Option<&VehicleEvidence>,
    inspection: Option<&InspectionEvidence>,
) -> Reconciliation {
    let mut reconciler = Reconciler::default();
    let reference = ReferenceValues::from_case(case, vehicle);
    let (_source, first_registered) = reference.first_registered;
    let (_source, transferred) = reference.transfer;
    let letter_needed = after_sales_letter::is_after_sales_letter_required(
        first_registered,
        transferred,
        case.application_date(),
    );

    for document in case.current_documents() {
        if letter_needed || document.kind != DocumentKind::AfterSalesConfirmation {
            reconciler.compare_document(case, document, &reference);
        }
    }
    if let Some(vehicle) = vehicle {
        reconciler.compare_commodity_code(&case.trip.commodity_code, vehicle);
    }

    let exporter_code = ("CASE", case.exporter.code.clone());
    let exporter_name = ("CASE", case.exporter.name.clone());
    if let Some(inspection) = inspection {
        let inspected = |text| ObservedValue::from_other_service("INSPECTION", text);
        reconciler.compare_text(
            "engine_number",
            &reference.engine_number,
            inspected(&inspection.engine_number),
        );
        reconciler.compare_text("colour", &reference.colour, inspected(&inspection.colour));
        reconciler.compare_text("exporter", &exporter_code, inspected(&inspection.client));
    }

    if let Some(holder) = vehicle.and_then(|vehicle| vehicle.holder()) {
        reconciler.compare_text(
            "exporter",
            &exporter_code,
            ObservedValue::from_other_service("REGISTRY", holder),
        );
    }
    if let Some(transfer) = vehicle.and_then(|vehicle| vehicle.transfer.as_ref()) {
        reconciler.compare_text(
            "owner_name",
            &exporter_name,
            ObservedValue::from_other_service("REGISTRY", &transfer.exporter_name),
        );
    }

    reconciler.record_document_faults(case, vehicle, inspection, letter_needed);
    reconciler.finish(vehicle)
}

#[cfg(test)]
mod tests;
