//! Evidence about one vehicle from the registry, inspection and maintenance services, and its conversion into rule-pack facts.
//! Readiness checks and decisions share this conversion, so both see the same facts.
//!
//! `vehicle`, `inspection` and `maintenance` each hold one kind of evidence and the facts that it states.

mod authorship;
mod codes;
mod contradicted;
mod damage;
mod declared_history;
mod export_ban;
mod facts;
mod finding;
mod inspection;
mod inspection_history;
mod list_doubt;
mod maintenance;
mod odometer_drop;
mod odometer_history;
mod vehicle;

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::{Mileage, Odometer, PartialDate};

pub use authorship::{Author, Correction};
pub use codes::{
    body_type_from_code, colour_from_code, inspection_standard_id, inspection_standard_name,
    prohibition_name_by_number, vehicle_use_from_code,
};
pub use contradicted::{is_different_part_number, normalise_identifier};
pub use damage::{DAMAGE_FACT, merge_damage};
pub use declared_history::DeclaredHistory;
pub use export_ban::{BanKind, BanOrigin, ExportBan};
pub use facts::{
    FactCollector, add_export_prohibition, facts_from_evidence, known_set_members,
    merge_declared_facts,
};
pub use finding::{
    CarFinding, DAMAGE_FOUND, FindingKind, FindingSource, identity_item_of_field,
    summarise_findings,
};
pub use inspection::{
    AdmittedBy, AttestedRegistration, Inspection, IssuingBody, ReportForm, inspection_facts,
};
pub use inspection_history::{InspectionHistory, OtherReports};
pub use list_doubt::ListDoubt;
pub use maintenance::{Maintenance, maintenance_facts};
pub use odometer_drop::{
    OdometerDrop, find_odometer_drop, is_significantly_lower, reading_tolerance_km,
};
pub use odometer_history::{CarReading, OdometerHistory, ReadingOrigin};
pub use vehicle::{Prohibition, Transfer, Vehicle, vehicle_facts};

/// True for a reason that goes away when the exporter attaches the right file, or corrects what it
/// typed from one.
pub fn is_mended_by_right_file(rule_id: &str) -> bool {
    const WRONG_FILES: [&str; 5] = [
        "CHECK-BLANK-FILE",
        "CHECK-FILE-NOT-SEEN",
        "CHECK-ONE-FILE-FOR-MANY",
        "HOLD-SHARED-FILE-IN-TENANT",
        "HOLD-SHARED-NUMBER-IN-TENANT",
    ];
    WRONG_FILES.contains(&rule_id) || rule_id.ends_with("-DIFFERS")
}

/// One odometer reading.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reading {
    /// Odometer value and unit.
    pub odometer: Odometer,
    /// Date of the reading.
    pub date: Option<PartialDate>,
    /// REGISTRATION, INSPECTION, MAINTENANCE, DECLARED or TELEMATICS; SHOP or HEADQUARTERS in maintenance records.
    pub source: String,
    /// Document that states the reading.
    pub document: String,
    /// True if the registry refused the reading because the odometer value went down.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub disputed: bool,
    /// True for a seller's round number. False in evidence that an earlier release gathered, whose decisions must still follow.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub rounded: bool,
    /// True if the exporter's side entered the reading in the registry, under the name of another source.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_entered_by_exporter: bool,
}

impl Reading {
    /// Creates an undisputed reading, and notes if it is a seller's round number.
    pub fn new(
        odometer: Odometer,
        date: Option<PartialDate>,
        source: String,
        document: String,
    ) -> Self {
        Self {
            rounded: source == "DECLARED" && Mileage::declared(odometer).step_km() > 0,
            odometer,
            date,
            source,
            document,
            disputed: false,
            is_entered_by_exporter: false,
        }
    }

    /// True if only the word of the seller or the exporter stands behind the reading.
    pub fn is_exporters_word(&self) -> bool {
        self.source == "DECLARED" || self.is_entered_by_exporter
    }

    /// The distances that the reading can stand for.
    pub fn mileage(&self) -> Mileage {
        if self.rounded {
            Mileage::declared(self.odometer)
        } else {
            Mileage::exact(self.odometer)
        }
    }
}

/// A finding that a person should check.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Notice {
    /// Stable code.
    pub code: String,
    /// True if the finding is hard evidence.
    #[serde(rename = "hard")]
    pub is_hard_evidence: bool,
    /// Description in one sentence.
    pub message: String,
}

/// Facts sorted by name, so that equal facts serialise to equal bytes.
pub type FactMap = BTreeMap<String, Value>;

/// Evidence gathered for one submission.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct GatheredEvidence {
    /// The vehicle, if the registry knows it.
    pub vehicle: Option<Vehicle>,
    /// The current inspection, if there is one.
    pub inspection: Option<Inspection>,
    /// The findings of all reports on the car.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub findings: Vec<CarFinding>,
    /// The readings and findings of the car's other reports, withdrawn and superseded ones included.
    #[serde(skip_serializing_if = "OtherReports::is_empty")]
    pub other_reports: OtherReports,
    /// The maintenance history, if it was requested.
    pub maintenance: Option<Maintenance>,
    /// The content ids of all answers that the maintenance service has stored for the car.
    #[serde(skip)]
    pub stored_answers: Vec<String>,
}
