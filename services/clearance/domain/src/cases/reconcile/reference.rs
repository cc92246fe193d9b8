//! Reference values for the comparison of documents.

use tongguan_vocabulary::PartialDate;

use crate::cases::case::Case;
use crate::cases::document::{DocumentContent, DocumentKind};
use crate::cases::evidence::VehicleEvidence;

/// A value and its source.
pub(super) type SourcedValue<T> = (&'static str, T);

/// Reference values: from the registry, or else from the registration certificate.
pub(super) struct ReferenceValues {
    pub(super) brand: SourcedValue<String>,
    pub(super) model: SourcedValue<String>,
    pub(super) manufacturer: SourcedValue<String>,
    pub(super) engine_number: SourcedValue<String>,
    pub(super) battery_id: SourcedValue<String>,
    pub(super) colour: SourcedValue<String>,
    pub(super) first_registered: SourcedValue<Option<PartialDate>>,
    pub(super) transfer: SourcedValue<Option<PartialDate>>,
    pub(super) manufactured: SourcedValue<Option<PartialDate>>,
}

impl ReferenceValues {
    /// Takes each reference value from the registry, or else from the case's registration certificate, and notes which of them it
    /// came from.
    pub(super) fn from_case(case: &Case, vehicle: Option<&VehicleEvidence>) -> Self {
        let empty = DocumentContent::default();
        let certificate = case
            .latest_document(DocumentKind::RegistrationCertificate)
            .map_or(&empty, |document| &document.statements);

        // The registry's value counts. Where it has none, the registration certificate's value does.
        let text = |registered: fn(&VehicleEvidence) -> &String, printed: &String| {
            let registered_text = vehicle.map(registered).filter(|text| !text.is_empty());
            match registered_text {
                Some(text) => ("REGISTRY", text.clone()),
                None => ("REGISTRATION_CERTIFICATE", printed.clone()),
            }
        };
        let date = |registered: Option<PartialDate>, printed: Option<PartialDate>| {
            if registered.is_some() {
                ("REGISTRY", registered)
            } else {
                ("REGISTRATION_CERTIFICATE", printed)
            }
        };

        Self {
            brand: text(|vehicle| &vehicle.brand, &certificate.brand),
            model: text(|vehicle| &vehicle.model, &certificate.model),
            manufacturer: text(|vehicle| &vehicle.manufacturer, &certificate.manufacturer),
            engine_number: text(|vehicle| &vehicle.engine_number, &certificate.engine_number),
            battery_id: text(|vehicle| &vehicle.battery_id, &certificate.battery_id),
            colour: text(|vehicle| &vehicle.colour, &certificate.colour),
            first_registered: date(
                vehicle.and_then(|vehicle| vehicle.first_registered),
                certificate.first_registered,
            ),
            transfer: date(
                vehicle.and_then(|vehicle| vehicle.transfer.as_ref()?.date),
                certificate.transfer_pending_export,
            ),
            manufactured: date(
                vehicle.and_then(|vehicle| vehicle.manufactured),
                certificate.manufactured,
            ),
        }
    }
}
