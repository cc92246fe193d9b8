//! The data of its vehicle that a case stores for licence schedule, certificate and statistics.

use serde::{Deserialize, Serialize};
use time::Date;
use tongguan_vocabulary::{Odometer, PartialDate};

use crate::cases::evidence::GatheredEvidence;

/// Vehicle data that the case stores after evidence gathering.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct VehicleSummary {
    /// Brand.
    pub brand: String,
    /// Model.
    pub model: String,
    /// Manufacturer.
    pub manufacturer: String,
    /// Colour letters.
    pub colour: String,
    /// UNECE category.
    pub category: String,
    /// Powertrain.
    pub powertrain: String,
    /// Model year.
    pub model_year: Option<u32>,
    /// First registration.
    pub first_registered: Option<PartialDate>,
    /// Date of the annotation 转让待出口 (transfer pending export).
    pub transfer_pending_export: Option<PartialDate>,
    /// Engine number.
    pub engine_number: String,
    /// Battery number.
    pub battery_id: String,
    /// SHA-256 of the inspection photograph in hex; empty if there is none.
    pub photograph: String,
    /// Last day of the inspection report.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub report_until: Option<Date>,
    /// The odometer in kilometres: the inspector's reading, else the registry's newest.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub odometer_km: Option<u32>,
    /// True if somebody changed the first registration in the registry.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_registration_corrected: bool,
    /// Credit code of the company that sold the vehicle to the exporter.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub seller_code: String,
    /// Name of that company.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub seller_name: String,
}

impl VehicleSummary {
    /// `None` if the registry does not know the vehicle.
    pub fn from_evidence(gathered: &GatheredEvidence) -> Option<Self> {
        let vehicle = gathered.vehicle.as_ref()?;
        let inspection = gathered.inspection.as_ref();
        let transfer = vehicle.transfer.as_ref();
        let newest_reading = vehicle.readings.iter().rfind(|reading| !reading.disputed);
        let odometer = inspection
            .and_then(|report| report.odometer)
            .or(newest_reading.map(|reading| reading.odometer));

        Some(Self {
            odometer_km: odometer.map(Odometer::to_km),
            is_registration_corrected: vehicle.corrections_of("first_registered").next().is_some(),
            seller_code: transfer.map_or_default(|transfer| transfer.seller_code.clone()),
            seller_name: transfer.map_or_default(|transfer| transfer.seller_name.clone()),
            brand: vehicle.brand.clone(),
            model: vehicle.model.clone(),
            manufacturer: vehicle.manufacturer.clone(),
            colour: vehicle.colour.clone(),
            category: vehicle.category.clone(),
            powertrain: vehicle.powertrain.clone(),
            model_year: vehicle.model_year,
            first_registered: vehicle.first_registered,
            transfer_pending_export: vehicle.transfer.as_ref().and_then(|transfer| transfer.date),
            engine_number: vehicle.engine_number.clone(),
            battery_id: vehicle.battery_id.clone(),
            photograph: inspection.map_or_default(|inspection| inspection.photograph.clone()),
            report_until: inspection.and_then(|report| Some(report.valid_until?.last())),
        })
    }

    /// Names the values of a licence schedule in which two descriptions of a car differ; `None` if they agree.
    pub fn name_other_licensed_values(&self, other: &Self) -> Option<String> {
        let differing: Vec<&str> = [
            ("brand", self.brand != other.brand),
            ("model", self.model != other.model),
            ("manufacturer", self.manufacturer != other.manufacturer),
            (
                "first registration",
                self.first_registered != other.first_registered,
            ),
            (
                "date of the transfer",
                self.transfer_pending_export != other.transfer_pending_export,
            ),
        ]
        .into_iter()
        .filter_map(|(name, differs)| differs.then_some(name))
        .collect();

        (!differing.is_empty()).then(|| differing.join(", "))
    }

    /// The manufacturer, or the brand if the registry names none.
    pub fn maker(&self) -> &str {
        if self.manufacturer.is_empty() {
            &self.brand
        } else {
            &self.manufacturer
        }
    }
}
