//! A vehicle as the registry knows it, and the facts that it states.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::json;
use tongguan_facts::{EMISSION_STANDARD, Fact};

use super::codes::{colour_from_code, prohibition_name_by_number, vehicle_use_from_code};
use super::facts::FactCollector;
use super::{Author, Correction, DeclaredHistory, ExportBan, FactMap, Notice, Reading};
use crate::{PartialDate, Vin, latin_name_of_make};

/// A vehicle as the registry knows it.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Vehicle {
    /// Version of the registry record.
    pub version: u64,
    /// Brand as on the certificate.
    pub brand: String,
    /// Model as on the certificate.
    pub model: String,
    /// Manufacturer's exact name in the MIIT Announcement.
    pub manufacturer: String,
    /// True if that Announcement lists the manufacturer; `None` if no list is available.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub manufacturer_listed: Option<bool>,
    /// UNECE category, such as `M1`.
    pub category: String,
    /// Vehicle type code, such as `K33`.
    pub vehicle_type: String,
    /// Use nature letter of GA/T 24.
    pub use_nature: String,
    /// Colour letters of GA/T 24.
    pub colour: String,
    /// `ICE`, `BEV` and so on; `NONE` for trailers.
    pub powertrain: String,
    /// Fuel in lower case.
    pub fuel: String,
    /// `LHD` or `RHD`.
    pub steering: String,
    /// Engine or motor number.
    pub engine_number: String,
    /// Traction battery number.
    pub battery_id: String,
    /// Displacement, cubic centimetres.
    pub engine_cc: Option<u32>,
    /// Maximum power, kilowatts.
    pub power_kw: Option<f64>,
    /// Gross mass, kilograms.
    pub gross_mass_kg: Option<u32>,
    /// Curb mass, kilograms.
    pub curb_mass_kg: Option<u32>,
    /// Number of seats, including the driver's.
    pub seats: Option<u32>,
    /// Number of axles.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub axle_count: Option<u32>,
    /// The fields whose values come from a sales title. Only papers ask for this, so no decision stores it.
    #[serde(skip)]
    pub guessed_fields: Vec<String>,
    /// Emission stage with its family, such as `china.6b`.
    pub emission_stage: String,
    /// Ex-factory date.
    pub manufactured: Option<PartialDate>,
    /// Model year as stated on the title.
    pub model_year: Option<u32>,
    /// First registration.
    pub first_registered: Option<PartialDate>,
    /// True if the vehicle was imported into China.
    pub imported: bool,
    /// True if the vehicle was modified.
    pub modified: bool,
    /// Current plate, or the last one after the plates were handed in.
    pub plate: String,
    /// Annotation 转让待出口 (transfer pending export).
    pub transfer: Option<Transfer>,
    /// Encumbrances in force: MORTGAGE, PLEDGE, CUSTOMS_SUPERVISION, SEIZURE.
    #[serde(rename = "burdens")]
    pub encumbrances: Vec<String>,
    /// Police status letters in force.
    pub status_letters: Vec<String>,
    /// True if the registry has read the police status at least once.
    pub status_known: bool,
    /// Odometer readings, oldest first.
    pub readings: Vec<Reading>,
    /// Declared readings that their author has corrected. They count only if the car was submitted with them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub corrected_readings: Vec<Reading>,
    /// Prohibited situations that the registry found.
    pub prohibitions: Vec<Prohibition>,
    /// True if the scrapping rules set a year limit; `None` if a person must decide.
    pub scrap_limited: Option<bool>,
    /// End of the service life.
    pub scrap_limit: Option<PartialDate>,
    /// Day of deregistration.
    pub deregistered: Option<PartialDate>,
    /// Findings that a person should check.
    pub notices: Vec<Notice>,
    /// Bans that stand against the VIN in the installation's register, oldest first.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[serde(rename = "bars")]
    pub export_bans: Vec<ExportBan>,
    /// What the holder declares about its past.
    #[serde(skip_serializing_if = "DeclaredHistory::is_empty")]
    pub history: DeclaredHistory,
    /// Party that registered the vehicle; see [`Vehicle::author_of`].
    #[serde(skip_serializing_if = "Author::is_unknown")]
    pub registered_by: Author,
    /// Parties that wrote single values later, by field.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub authors: BTreeMap<String, Author>,
    /// Values that were changed after the registration, oldest first.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub corrections: Vec<Correction>,
    /// Highest reading that another tenant recorded for the VIN.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub odometer_elsewhere: Option<Reading>,
    /// Credit code of the exporter that registered the vehicle; empty once it is transferred, or if no exporter did.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub holder_before_transfer: String,
    /// Other VINs in the tenant that may be this car, by its engine number and the number of its registration certificate.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub earlier_vins: Vec<Vin>,
}

impl Vehicle {
    /// The exporter to which the vehicle is transferred, or else the one that registered it.
    pub fn holder(&self) -> Option<&str> {
        let holder = match &self.transfer {
            Some(transfer) => &transfer.exporter,
            None => &self.holder_before_transfer,
        };
        Some(holder.as_str()).filter(|code| !code.is_empty())
    }

    /// True if an exporter other than this one holds the vehicle.
    pub fn is_held_by_other_than(&self, exporter: &str) -> bool {
        self.holder().is_some_and(|holder| holder != exporter)
    }
}

/// The annotation 转让待出口 (transfer pending export).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Transfer {
    /// Exporter's unified social credit code.
    pub exporter: String,
    /// Exporter's registered name.
    pub exporter_name: String,
    /// Date of the annotation.
    pub date: Option<PartialDate>,
    /// Last day of the exporter's filing.
    pub filing_valid_until: Option<PartialDate>,
    /// Credit code of the company that sold the car to the exporter; empty if a person sold it, or if unknown.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub seller_code: String,
    /// Registered name of that company.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub seller_name: String,
}

/// One of the ten prohibited situations of section six of No. 6 of 2024.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Prohibition {
    /// 1 to 10.
    pub number: u32,
    /// Code of the situation.
    pub code: String,
    /// Fact that proves the situation.
    pub fact: String,
}

/// Facts that the registry states about a vehicle, by name.
pub fn vehicle_facts(vin: Vin, vehicle: &Vehicle) -> FactMap {
    let mut facts = FactCollector::default();
    add_identity_facts(&mut facts, vin, vehicle);
    add_technical_facts(&mut facts, vehicle);
    add_legal_facts(&mut facts, vehicle);
    facts.0
}

/// Adds the facts that identify a vehicle: category, use, make, origin, colour, steering side and dates.
fn add_identity_facts(facts: &mut FactCollector, vin: Vin, vehicle: &Vehicle) {
    facts.set_text(Fact::Category, &vehicle.category);
    facts.set_text(Fact::UseNature, vehicle_use_from_code(&vehicle.use_nature));
    facts.set_optional(Fact::Make, latin_name_of_make(&vehicle.brand));
    facts.set_text(Fact::Model, &vehicle.model);

    facts.set(Fact::Wmi, vin.wmi());
    // A VIN that begins with L was assigned in China.
    if !vehicle.imported && vin.as_str().starts_with('L') {
        facts.set(Fact::OriginCountry, "CN");
    }
    facts.set(Fact::LastRegistrationCountry, "CN");

    facts.set_text(Fact::Colour, colour_from_code(&vehicle.colour));
    facts.set_text(Fact::Steering, &vehicle.steering);
    facts.set_date(Fact::Manufactured, vehicle.manufactured);
    facts.set_date(Fact::FirstRegistered, vehicle.first_registered);
    facts.set_optional(Fact::EverRegistered, vehicle.first_registered.map(|_| true));
    facts.set_optional(Fact::TitleModelYear, vehicle.model_year);
    facts.set_optional(Fact::ModelYear, vehicle.model_year);
}

/// Adds the technical facts of a vehicle: seats, masses, engine, fuel, emission stage and odometer.
fn add_technical_facts(facts: &mut FactCollector, vehicle: &Vehicle) {
    facts.set_optional(Fact::Seats, vehicle.seats);
    facts.set_optional(Fact::Axles, vehicle.axle_count);
    facts.set_optional(Fact::GrossMassKg, vehicle.gross_mass_kg);
    facts.set_optional(Fact::CurbMassKg, vehicle.curb_mass_kg);
    facts.set_optional(Fact::EngineCc, vehicle.engine_cc);
    facts.set_optional(Fact::PowerKw, vehicle.power_kw);

    // A trailer has no engine, and the fact schema has no value for that.
    if vehicle.powertrain != "NONE" {
        facts.set_text(Fact::Powertrain, &vehicle.powertrain);
        facts.set(Fact::EngineNumberPresent, !vehicle.engine_number.is_empty());
    }
    facts.set_text(
        Fact::Fuel,
        if vehicle.powertrain == "BEV" {
            "electric"
        } else {
            &vehicle.fuel
        },
    );

    // Each emission family has its own fact, so a declared stage of another family is kept.
    if let Some((family, _)) = vehicle.emission_stage.split_once('.') {
        let name = format!("{EMISSION_STANDARD}.{family}");
        facts.0.insert(name, vehicle.emission_stage.as_str().into());
    }

    // A 0 in the registry may stand for a reading without a number, so it gives no fact.
    let newest = vehicle
        .readings
        .iter()
        .rfind(|reading| !reading.disputed)
        .filter(|reading| reading.odometer.value > 0);
    facts.set_optional(
        Fact::OdometerKm,
        newest.map(|reading| reading.odometer.to_km()),
    );
}

/// Adds the facts about a vehicle's legal status: encumbrances, scrapping, deregistration, and the grounds that forbid its
/// export.
fn add_legal_facts(facts: &mut FactCollector, vehicle: &Vehicle) {
    let has_encumbrance = |kind: &str| {
        vehicle
            .encumbrances
            .iter()
            .any(|encumbrance| encumbrance == kind)
    };
    facts.set(
        Fact::Encumbered,
        has_encumbrance("MORTGAGE") || has_encumbrance("PLEDGE"),
    );
    facts.set(
        Fact::CustomsSupervision,
        has_encumbrance("CUSTOMS_SUPERVISION"),
    );
    facts.set_date(
        Fact::TransferPendingExport,
        vehicle.transfer.as_ref().and_then(|transfer| transfer.date),
    );

    facts.set_optional(Fact::ScrapLimitApplies, vehicle.scrap_limited);
    facts.set_date(Fact::ScrapLimitDate, vehicle.scrap_limit);
    facts.set(Fact::Deregistered, vehicle.deregistered.is_some());
    facts.set_date(Fact::DeregistrationDate, vehicle.deregistered);
    facts.set(Fact::Modified, vehicle.modified);

    let mut situations: Vec<&str> = vehicle
        .prohibitions
        .iter()
        .filter_map(|prohibition| prohibition_name_by_number(prohibition.number))
        .collect();
    situations.sort_unstable();
    situations.dedup();

    if vehicle.status_known {
        facts.set(Fact::StatusLetters, json!(vehicle.status_letters));
        facts.set(Fact::Prohibitions, json!(situations));
        // The police status letter C means stolen.
        facts.set(
            Fact::Stolen,
            vehicle.status_letters.iter().any(|letter| letter == "C"),
        );
    } else {
        // The police status was never read: the found situations count, but no situation is ruled out.
        facts.set(Fact::Prohibitions, json!({ "has": situations, "not": [] }));
    }
}
