//! A declaration as it stands, and the refusal that names its faults.

use tongguan_border::Reason;
use tongguan_border::declaration::{DeclarationDecision, Fault, Step};
use tongguan_certificate::Comparison;
use tongguan_language::Language;
use tongguan_rpc::Violation;
use tongguan_vocabulary::Vin;

use super::DeclarationRequest;
use crate::certificates::error::CertificateError;
use crate::certificates::service::sources::Background;
use crate::certificates::store::IssuedCertificate;
use crate::domain::cases::evidence::CarFinding;
use crate::domain::certificates::caveats::Caveats;
use crate::domain::licences::Batch;
use crate::error::Error;

pub(crate) struct DeclarationStatus {
    pub(crate) step: Step,
    pub(crate) number: String,
    /// `None` if the number finds no licence, or several.
    pub(crate) licence: Option<Batch>,
    pub(crate) decision: DeclarationDecision,
    /// In the order of the decision's lines.
    pub(crate) lines: Vec<DeclarationLine>,
    /// True if the request states an exit, and a car has one with another day or port.
    pub(crate) has_other_exit: bool,
}

/// One car of a declaration or of its licence.
#[derive(Default)]
pub(crate) struct DeclarationLine {
    /// `None` if the request does not name the car.
    pub(crate) row: Option<usize>,
    /// `None` if its QR text is no genuine certificate.
    pub(crate) vin: Option<Vin>,
    pub(crate) issued: Option<IssuedCertificate>,
    pub(crate) comparisons: Vec<Comparison>,
    pub(crate) findings: Vec<CarFinding>,
    pub(crate) caveats: Caveats,
    pub(crate) background: Option<Background>,
}

impl DeclarationStatus {
    /// A check says why no licence was found. Every other step is refused for that.
    pub(super) fn without_licence(
        request: &DeclarationRequest,
        reason: Reason,
    ) -> Result<Self, Error> {
        let status = Self {
            step: request.action.step(),
            number: request.declaration.number.clone(),
            licence: None,
            decision: DeclarationDecision {
                reasons: vec![reason],
                lines: Vec::new(),
            },
            lines: Vec::new(),
            has_other_exit: false,
        };
        match status.decision.list_lines_to_change(status.step) {
            Ok(_) => Ok(status),
            Err(faults) => Err(status.to_refusal(&faults)),
        }
    }

    pub(super) fn to_refusal(&self, faults: &[Fault]) -> Error {
        Error::from(CertificateError::DeclarationRefused {
            faults: faults
                .iter()
                .map(|fault| self.describe_fault(*fault))
                .collect(),
        })
    }

    fn describe_fault(&self, fault: Fault) -> Violation {
        let sentence = fault.reason.text(Language::English);
        let (field, description) = match fault.line.map(|index| &self.lines[index]) {
            Some(DeclarationLine { row: Some(row), .. }) => {
                (format!("cars[{row}]"), sentence.to_owned())
            }
            Some(line) => {
                let ending = line.vin.as_ref().map_or("", Vin::ending);
                (
                    "cars".to_owned(),
                    format!("VIN ending in {ending}: {sentence}"),
                )
            }
            None => {
                let (field, licensed) = self.find_field(fault.reason);
                let value = licensed.map(|value| format!(" The licence has {value}."));
                (
                    field.to_owned(),
                    format!("{sentence}{}", value.unwrap_or_default()),
                )
            }
        };

        Violation {
            field: format!("declaration.{field}"),
            reason: fault.reason.code().to_owned(),
            description,
            ..Violation::default()
        }
    }

    /// The field that a reason of the declaration itself concerns, and the licence's value for it.
    fn find_field(&self, reason: Reason) -> (&'static str, Option<String>) {
        let Some(batch) = &self.licence else {
            return ("licence_number", None);
        };
        match reason {
            Reason::ExporterDiffers => ("exporter_code", Some(batch.exporter.clone())),
            Reason::DestinationDiffers => ("destination", Some(batch.destination.to_string())),
            Reason::CommodityCodeDiffers => ("commodity_code", Some(batch.commodity_code.clone())),
            Reason::QuantityDiffers => (
                "quantity",
                batch
                    .licence
                    .as_ref()
                    .map(|licence| licence.quantity.to_string()),
            ),
            _ => ("declaration_number", None),
        }
    }
}
