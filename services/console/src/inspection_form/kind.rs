//! The kind of a vehicle, which decides the fields of the inspection form.

use tongguan_api::common::v1::{Fuel, Powertrain, VehicleCategory};
use tongguan_api::inspection::v1::InspectedVehicle;
use tongguan_api::registry::v1::VehicleDetails;

/// The item of the checklist that only vehicles have whose number of axles must be stated.
pub(crate) const AXLES_ITEM: &str = "vehicle.axles";

/// Properties that decide which fields a form has.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct VehicleKind {
    /// Vehicle category, such as `M1`.
    pub(crate) category: String,
    /// Powertrain, such as `BEV`.
    pub(crate) drive: String,
    /// Fuel, such as `PETROL`; empty if there is none or if it is unknown.
    pub(crate) fuel: String,
    /// Number of axles; empty if it is not stated.
    pub(crate) axles: String,
    /// ID of the failed inspection that is repeated.
    pub(crate) again: String,
}

impl VehicleKind {
    /// True if the vehicle burns fuel, and it is not known which.
    pub(crate) fn lacks_fuel(&self) -> bool {
        self.fuel.is_empty() && matches!(self.drive.as_str(), "ICE" | "HEV" | "PHEV" | "EREV")
    }

    /// Names and values for URLs and forms.
    pub(crate) fn query_pairs(&self) -> [(&'static str, &str); 5] {
        [
            ("category", &self.category),
            ("drive", &self.drive),
            ("fuel", &self.fuel),
            ("axles", &self.axles),
            ("again", &self.again),
        ]
    }

    /// Reads the kind from fields. Values that cannot be codes of the API count as empty.
    pub(crate) fn from_fields<'a>(field_value: impl Fn(&str) -> &'a str) -> Self {
        let read_code = |name: &str| {
            let text = field_value(name);
            let is_code = text
                .bytes()
                .all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
            if is_code {
                text.to_owned()
            } else {
                String::new()
            }
        };
        Self {
            category: read_code("category"),
            drive: read_code("drive"),
            fuel: read_code("fuel"),
            axles: read_code("axles"),
            again: read_code("again"),
        }
    }

    /// Converts the kind to the vehicle of a report.
    pub(crate) fn to_inspected_vehicle(&self) -> InspectedVehicle {
        let category =
            VehicleCategory::from_str_name(&format!("VEHICLE_CATEGORY_{}", self.category));
        let powertrain = Powertrain::from_str_name(&format!("POWERTRAIN_{}", self.drive));
        let fuel = Fuel::from_str_name(&format!("FUEL_{}", self.fuel));

        InspectedVehicle {
            category: category.unwrap_or_default().into(),
            powertrain: powertrain.unwrap_or_default().into(),
            fuel: fuel.unwrap_or_default().into(),
            axles: self.axles.parse().unwrap_or_default(),
            ..InspectedVehicle::default()
        }
    }
}

impl From<&InspectedVehicle> for VehicleKind {
    fn from(vehicle: &InspectedVehicle) -> Self {
        let short_code = |name: &str, prefix: &str| match name.trim_start_matches(prefix) {
            "UNSPECIFIED" => String::new(),
            code => code.to_owned(),
        };

        Self {
            category: short_code(vehicle.category().as_str_name(), "VEHICLE_CATEGORY_"),
            drive: short_code(vehicle.powertrain().as_str_name(), "POWERTRAIN_"),
            fuel: short_code(vehicle.fuel().as_str_name(), "FUEL_"),
            axles: match vehicle.axles {
                0 => String::new(),
                axles => axles.to_string(),
            },
            again: String::new(),
        }
    }
}

impl From<&VehicleDetails> for VehicleKind {
    fn from(details: &VehicleDetails) -> Self {
        Self::from(&InspectedVehicle {
            category: details.category,
            powertrain: details.powertrain,
            fuel: details.fuel,
            axles: details.axle_count.unwrap_or_default(),
            ..InspectedVehicle::default()
        })
    }
}
