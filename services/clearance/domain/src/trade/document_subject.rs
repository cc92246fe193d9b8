//! The subject of a document decides whether it follows its car to another buyer.

use crate::cases::checks::{EMISSION_CERTIFICATE, FILING_APPROVAL};
use crate::cases::document::MAINTENANCE_PRINTOUT;

const ABOUT_CAR: [&str; 20] = [
    EMISSION_CERTIFICATE,
    FILING_APPROVAL,
    MAINTENANCE_PRINTOUT,
    "appraisal",
    "battery-health-report",
    "battery-safety-certificate",
    "bw-police-clearance-export",
    "certificate-of-conformity",
    "container-semi-trailer",
    "foreign-registration",
    "maintenance-record",
    "manufacture-date-proof",
    "mu-auction-sheet",
    "no-lien-proof",
    "not-stolen-proof",
    "odometer-explanation",
    "police-clearance",
    "sa-three-history-reports",
    "scrap-clearance",
    "vehicle-history-report",
];

const ABOUT_CAR_IN_MARKET: [&str; 34] = [
    "ae-conformity",
    "ae-product-status",
    "am-national-assessment",
    "ao-antt-homologation",
    "au-sevs-model-report",
    "conformity-assessment",
    "eaeu-emission-test",
    "eaeu-sbkts",
    "eu-de-section-21",
    "eu-individual-approval",
    "gb-iva",
    "gcc-coc",
    "gh-coc",
    "in-cmvr-certificate",
    "in-homologation-conformity",
    "individual-approval",
    "iq-cosqc",
    "jo-interpol",
    "ke-cor",
    "ke-validated-papers",
    "kg-single-examination",
    "lk-emission-safety",
    "pe-emission-proof",
    "pre-shipment-inspection",
    "roadworthiness-certificate",
    "rs-examination",
    "ru-era-glonass",
    "ru-headlamps",
    "ru-zoets",
    "sa-ev-type",
    "sa-saso-notice",
    "th-unused-finding",
    "type-approval",
    "uz-conformity",
];

/// The subject of a document that has no kind of its own.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum DocumentSubject {
    /// The car or its exporter, wherever the car goes.
    Car,
    /// The car, as one destination tests or approves it.
    CarInMarket,
    /// The buyer, the sale or the shipment.
    Sale,
}

impl DocumentSubject {
    /// An unknown code counts as the sale's. A rule pack may define it as a permit of one buyer,
    /// which must not pass for the next buyer's.
    pub(super) fn of(code: &str) -> Self {
        if ABOUT_CAR.contains(&code) {
            Self::Car
        } else if ABOUT_CAR_IN_MARKET.contains(&code) {
            Self::CarInMarket
        } else {
            Self::Sale
        }
    }
}
