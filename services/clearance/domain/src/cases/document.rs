//! Documents of a case: kind, issuer, validity and content.

use serde::{Deserialize, Serialize};
use time::{Date, OffsetDateTime};
use tongguan_vocabulary::evidence::Reading;
use tongguan_vocabulary::{Country, Odometer, PartialDate, Vin};
use uuid::Uuid;

use crate::named_enum::named_enum;

/// Code of a printout of the national maintenance-record system.
pub const MAINTENANCE_PRINTOUT: &str = "maintenance-printout";

named_enum! {
    /// Kind of a document, as listed in No. 6 of 2024 and the licence guides.
    DocumentKind {
        /// Export contract with after-sales terms.
        Contract "CONTRACT",
        /// Registration certificate (机动车登记证书).
        RegistrationCertificate "REGISTRATION_CERTIFICATE",
        /// Inspection report according to WM/T 8-2022 or WM/T 9-2022.
        InspectionReport "INSPECTION_REPORT",
        /// The inspection body's declaration on its compliance status.
        InspectionBodyDeclaration "INSPECTION_BODY_DECLARATION",
        /// The exporter's declaration on the destination's access standard.
        DestinationStandardDeclaration "DESTINATION_STANDARD_DECLARATION",
        /// Manufacturer's after-sales confirmation (售后维修服务确认书).
        AfterSalesConfirmation "AFTER_SALES_CONFIRMATION",
        /// Proof that a modification is genuine.
        ModificationProof "MODIFICATION_PROOF",
        /// Mandate of the exporter to an agent.
        Mandate "MANDATE",
        /// Commercial invoice.
        Invoice "INVOICE",
        /// Chinese translation of the contract.
        ContractTranslation "CONTRACT_TRANSLATION",
        /// Any other paper a rule asks for.
        Other "OTHER",
    }
}

impl DocumentKind {
    /// Code used by the rule packs; empty for [`Self::Other`], whose documents carry their own.
    pub const fn code(self) -> &'static str {
        match self {
            Self::Contract => "sales-contract",
            Self::RegistrationCertificate => "registration-certificate",
            Self::InspectionReport => "inspection-report",
            Self::InspectionBodyDeclaration => "inspection-body-declaration",
            Self::DestinationStandardDeclaration => "exporter-declaration",
            Self::AfterSalesConfirmation => "after-sales-confirmation",
            Self::ModificationProof => "modification-proof",
            Self::Mandate => "exporter-mandate",
            Self::Invoice => "commercial-invoice",
            Self::ContractTranslation => "contract-translation",
            Self::Other => "",
        }
    }

    /// The kind with this code; [`Self::Other`] if no kind has it.
    pub fn from_code(code: &str) -> Self {
        let kind = Self::ALL.into_iter().find(|kind| kind.code() == code);
        kind.unwrap_or(Self::Other)
    }

    /// Name of the source in reported differences.
    pub const fn source_name(self) -> &'static str {
        match self {
            Self::Other => "OTHER_DOCUMENT",
            kind => kind.as_str(),
        }
    }
}

/// Most characters of the name of a file.
pub const MAX_FILE_NAME_CHARS: usize = 255;

/// Kind of organisation that issued a document.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum IssuerKind {
    /// Not stated.
    Unstated,
    /// A manufacturer listed in the MIIT Announcement.
    Manufacturer,
    /// A manufacturer's sales subsidiary or overseas department.
    SalesSubsidiary,
    /// A dealer, at home or abroad.
    Dealer,
    /// A maker of modified vehicles.
    Modifier,
    /// The exporter.
    Exporter,
    /// An inspection body.
    InspectionBody,
    /// An authority.
    Authority,
    /// Anybody else.
    Other,
}

/// A document of a case. It names its file by a hash; the file may be stored too.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Document {
    /// Identity.
    pub id: Uuid,
    /// Kind of document.
    pub kind: DocumentKind,
    /// Code used by the rule packs.
    pub code: String,
    /// Number on the document; empty if it has no number.
    pub number: String,
    /// Exact name of the issuing organisation; empty if not stated.
    pub issuer: String,
    /// Kind of the issuing organisation.
    pub issuer_kind: IssuerKind,
    /// Date of issue.
    pub issued: Option<Date>,
    /// Last day it is valid.
    pub valid_until: Option<Date>,
    /// SHA-256 of the file, 64 lower-case hex characters.
    pub sha256: String,
    /// Media type of the file.
    pub media_type: String,
    /// Size of the file in bytes.
    pub size_bytes: u64,
    /// True if it bears the issuer's official seal.
    pub sealed: bool,
    /// Content of the document.
    pub statements: DocumentContent,
    /// When it was attached.
    pub attached_at: OffsetDateTime,
    /// Who attached it.
    pub attached_by: String,
    /// The document that replaced it; its own id if it was removed.
    pub replaced_by: Option<Uuid>,
    /// Name of the file; empty if unknown.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub file_name: String,
}

/// Content of a document. Empty fields are not on the document.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct DocumentContent {
    /// Owner's or client's name, an organisation.
    pub owner_name: String,
    /// Every VIN on the paper.
    pub vins: Vec<Vin>,
    /// Brand.
    pub brand: String,
    /// Model.
    pub model: String,
    /// First registration.
    pub first_registered: Option<PartialDate>,
    /// Date of the annotation 转让待出口 (transfer pending export).
    pub transfer_pending_export: Option<PartialDate>,
    /// Destination.
    pub destination: Option<Country>,
    /// Engine or motor number.
    pub engine_number: String,
    /// Colour letters of GA/T 24, or a word.
    pub colour: String,
    /// Ex-factory date.
    pub manufactured: Option<PartialDate>,
    /// Odometer.
    pub odometer: Option<Odometer>,
    /// Whether a contract has after-sales terms.
    pub after_sales_terms: Option<bool>,
    /// Overseas service outlets.
    pub service_outlets: Vec<ServiceOutlet>,
    /// Traction battery number.
    pub battery_id: String,
    /// Manufacturer's name.
    pub manufacturer: String,
    /// Language of the document (BCP 47); empty if not stated.
    pub language: String,
    /// Standard named in an inspection report.
    pub standard: String,
    /// Content of a mandate.
    pub mandate: Option<super::mandate::Mandate>,
    /// Odometer readings in a printout of the maintenance records.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub odometer_readings: Vec<PrintedReading>,
    /// The result of an inspection report on paper.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub inspection_result: Option<InspectionResult>,
}

/// The result of an inspection report on paper, as the exporter entered it.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct InspectionResult {
    /// True if the car passed.
    pub passed: bool,
    /// True if VIN and engine number match the registration certificate.
    pub identity_matches: bool,
    /// Values of the fact `vehicle.damage`.
    pub damage: Vec<String>,
    /// Number of the body's accreditation.
    pub accreditation_number: String,
    /// State of health of the traction battery.
    pub battery_health_percent: Option<f64>,
}

/// An odometer reading in a printout of the maintenance records.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
pub struct PrintedReading {
    /// Day of the visit to the repair shop.
    pub date: Date,
    /// The reading on that day.
    pub odometer: Odometer,
}

impl PrintedReading {
    /// The reading as a repair shop's.
    pub fn to_reading(self) -> Reading {
        let source = "MAINTENANCE".to_owned();
        Reading::new(self.odometer, Some(self.date.into()), source, String::new())
    }
}

/// An overseas service outlet.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ServiceOutlet {
    /// Who provides the service.
    pub provider: String,
    /// Address.
    pub address: String,
    /// Country.
    pub country: Option<Country>,
}

impl Document {
    /// Returns true if no other document replaced this one.
    pub fn is_current(&self) -> bool {
        self.replaced_by.is_none()
    }

    /// Returns true if the document is valid on this day: issued by then, and not past its last day.
    pub fn is_valid_on(&self, day: Date) -> bool {
        let is_issued = self.issued.is_none_or(|issued| issued <= day);
        let is_expired = self.valid_until.is_some_and(|last_day| day > last_day);
        is_issued && !is_expired
    }
}
