//! A report as the body signed it: measurements and findings, vehicle, time and inspector.

use aws_lc_rs::digest::{SHA256, digest};
use serde::{Deserialize, Serialize};
use time::{Date, OffsetDateTime};
use tongguan_vocabulary::{FieldFault, Odometer, PartialDate, Vin};
use uuid::Uuid;

use super::FieldError;
use super::attestation::AttestedRegistration;
use super::vehicle::{Category, Chemistry, Fuel, Powertrain};
use super::verdict::Verdict;

/// The vehicle as an inspection report describes it.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct Vehicle {
    /// VIN as read from the vehicle.
    pub(crate) vin: Vin,
    pub(crate) category: Category,
    /// Engine or motor number; empty for trailers.
    pub(crate) engine_number: String,
    /// Colour letters of GA/T 24.
    pub(crate) colour: String,
    /// Plate; empty if handed in.
    pub(crate) plate: String,
    pub(crate) powertrain: Powertrain,
    /// Fuel, if the powertrain burns any.
    pub(crate) fuel: Option<Fuel>,
    pub(crate) curb_mass_kg: Option<u32>,
    pub(crate) gross_mass_kg: Option<u32>,
    /// Number of axles, 2 to 10; trailers may have 1.
    pub(crate) axles: u8,
    pub(crate) front_axles: u8,
    /// Main head lamps.
    pub(crate) headlamps: Option<u32>,
    pub(crate) max_speed_kmh: Option<u32>,
    /// Odometer reading; absent only for trailers.
    pub(crate) odometer: Option<Odometer>,
    /// True if the client sent a reading of 0 explicitly. Any other 0 means that no reading is stated.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) odometer_shows_zero: bool,
    /// True if the report leaves out the number of axles. Only needed while the report is judged, and not stored.
    #[serde(skip)]
    pub(crate) axles_assumed: bool,
    /// Traction battery id; empty if there is none or it cannot be read.
    pub(crate) battery_id: String,
    pub(crate) chemistry: Option<Chemistry>,
    pub(crate) laden: bool,
}

/// A measured value.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct Measurement {
    /// Id of the catalogue item.
    pub(crate) item: String,
    pub(crate) position: String,
    /// Measured value; 0 if no value is stated, see [`Measurement::stated_value`].
    #[serde(with = "super::lossless_float")]
    pub(crate) value: f64,
    pub(crate) unit: String,
    /// True if the client sent a value of 0 explicitly. Released clients cannot do that, and reports stored before lack this
    /// field: their 0 means that no value is stated.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_zero: bool,
}

impl Measurement {
    /// The value, if one is stated.
    pub(crate) fn stated_value(&self) -> Option<f64> {
        (self.value != 0.0 || self.is_zero).then_some(self.value)
    }
}

/// Result of a finding.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum FindingResult {
    Conforming,
    Nonconforming,
    /// The vehicle does not have this part.
    NotApplicable,
}

/// An inspector's finding.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Finding {
    /// Id of the catalogue item.
    pub(crate) item: String,
    pub(crate) found: FindingResult,
    pub(crate) note: String,
}

/// A photograph or document attached to a report, identified by the SHA-256 of its bytes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Evidence {
    /// 64 lower-case hexadecimal digits.
    pub(crate) sha256: String,
    pub(crate) shot: String,
}

/// An inspection report.
#[expect(
    clippy::struct_field_names,
    reason = "the body's `report number` is a term"
)]
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct Report {
    pub(crate) body: Uuid,
    pub(crate) report_number: String,
    pub(crate) standard: String,
    /// Exact day of the test.
    pub(crate) date: PartialDate,
    /// Start and end of the test.
    pub(crate) times: Option<(OffsetDateTime, OffsetDateTime)>,
    /// The body's code for the inspector.
    pub(crate) inspector: String,
    pub(crate) vehicle: Vehicle,
    pub(crate) measurements: Vec<Measurement>,
    pub(crate) findings: Vec<Finding>,
    pub(crate) evidence: Vec<Evidence>,
    /// Verdict that the body states.
    pub(crate) claimed: Option<Verdict>,
    /// The inspection that this one repeats.
    pub(crate) reinspection_of: Option<Uuid>,
    /// Last day of use, as stated by the body.
    pub(crate) valid_until: Option<PartialDate>,
    /// Client's unified social credit code; empty if not stated.
    pub(crate) client: String,
    /// Attested values of the registration certificate. Left out if absent, so that a repeated request keeps its hash.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) registration: Option<AttestedRegistration>,
}

impl Vehicle {
    /// The odometer reading, if one is stated.
    pub(crate) fn stated_odometer(&self) -> Option<Odometer> {
        self.odometer
            .filter(|odometer| odometer.value > 0 || self.odometer_shows_zero)
    }

    /// Fields of the vehicle that are missing or contradict each other.
    pub(crate) fn validate(&self) -> Vec<FieldError> {
        let mut errors = Vec::new();
        let mut reject = |field: &str, fault: FieldFault| {
            errors.push(FieldError::new(format!("vehicle.{field}"), fault));
        };
        let category = self.category;
        let is_trailer = category.is_trailer();

        if !is_trailer && self.engine_number.is_empty() {
            reject(
                "engine_number",
                FieldFault::required("is required for all but trailers"),
            );
        }
        if !is_trailer && self.odometer.is_none() {
            reject(
                "odometer",
                FieldFault::required("is required for all but trailers"),
            );
        }

        if is_trailer != (self.powertrain == Powertrain::None) {
            reject(
                "powertrain",
                FieldFault::differs_from_category(
                    category,
                    format!("does not belong to category {category}"),
                ),
            );
        }
        if self.powertrain.burns_fuel() && self.fuel.is_none() {
            reject(
                "fuel",
                FieldFault::required("is required where fuel is burnt"),
            );
        }

        if !is_trailer && self.axles < 2 {
            reject(
                "axles",
                FieldFault::differs_from_category(
                    category,
                    format!("{} is not possible for category {category}", self.axles),
                ),
            );
        }
        if self.front_axles > self.axles {
            reject(
                "front_axles",
                FieldFault::too_large(self.axles, "are more than the axles"),
            );
        }

        if let Some(mass) = self.gross_mass_kg {
            let (above, at_most) = category.gross_mass_bounds();
            let is_too_light = above.is_some_and(|bound| mass <= bound);
            let is_too_heavy = at_most.is_some_and(|bound| mass > bound);
            if is_too_light || is_too_heavy {
                reject(
                    "gross_mass_kg",
                    FieldFault::differs_from_category(
                        category,
                        format!("{mass} kg does not belong to category {category}"),
                    ),
                );
            }
            if self.curb_mass_kg.is_some_and(|curb_mass| curb_mass > mass) {
                reject(
                    "curb_mass_kg",
                    FieldFault::too_large(mass, "is more than the gross mass"),
                );
            }
        }

        errors
    }
}

impl Report {
    pub(crate) fn test_date(&self) -> Date {
        self.date.first()
    }

    /// True if the inspector found this item in order. For a measured item without a value, that confirms a 0.
    pub(crate) fn has_conforming_finding(&self, item: &str) -> bool {
        self.findings
            .iter()
            .any(|finding| finding.item == item && finding.found == FindingResult::Conforming)
    }

    /// Axles for which the report gives braking forces.
    pub(crate) fn axles_with_brake_forces(&self) -> impl Iterator<Item = &str> {
        self.measurements
            .iter()
            .filter(|measurement| measurement.item.starts_with("brake.force_"))
            .map(|force| force.position.as_str())
    }

    /// The odometer reading, if one is stated or a finding confirms that it is 0.
    pub(crate) fn odometer(&self) -> Option<Odometer> {
        if self.has_conforming_finding("vehicle.odometer") {
            self.vehicle.odometer
        } else {
            self.vehicle.stated_odometer()
        }
    }

    /// The report without the marks that tell a measured 0 from a missing value; `None` if it has none.
    pub(crate) fn without_zeros(&self) -> Option<Self> {
        let has_zeros = self
            .measurements
            .iter()
            .any(|measurement| measurement.is_zero);
        if !has_zeros && !self.vehicle.odometer_shows_zero {
            return None;
        }

        let mut report = self.clone();
        report.vehicle.odometer_shows_zero = false;
        for measurement in &mut report.measurements {
            measurement.is_zero = false;
        }
        Some(report)
    }

    /// SHA-256 of the measured values alone, to find the same values under another vehicle. `None` with fewer than five values,
    /// which may be equal by chance.
    pub(crate) fn measurement_fingerprint(&self) -> Option<String> {
        const MIN_VALUES: usize = 5;
        if self.measurements.len() < MIN_VALUES {
            return None;
        }

        let mut lines: Vec<String> = self
            .measurements
            .iter()
            .map(|measurement| {
                format!(
                    "{}@{}={}{}",
                    measurement.item, measurement.position, measurement.value, measurement.unit
                )
            })
            .collect();
        lines.sort();
        Some(sha256_hex(lines.join("\n").as_bytes()))
    }
}

/// SHA-256 in lower-case hexadecimal.
pub(crate) fn sha256_hex(bytes: &[u8]) -> String {
    hex::encode(digest(&SHA256, bytes))
}
