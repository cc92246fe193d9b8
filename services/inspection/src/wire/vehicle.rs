//! Decodes and encodes the vehicle of a report, with its category, powertrain and fuel.

use tongguan_api::common::v1 as common;
use tongguan_api::inspection::v1 as pb;
use tongguan_rpc::{Violations, wire};
use tongguan_vocabulary::{FieldFault, Vin};

use crate::domain::report::Vehicle;
use crate::domain::vehicle::{Category, Chemistry};

const MAX_COLOUR_CHARS: usize = 3;
const MAX_ENGINE_NUMBER_CHARS: usize = 40;
const MAX_PLATE_CHARS: usize = 20;
const MAX_BATTERY_ID_CHARS: usize = 64;

/// Placeholder for a VIN that cannot be read, so that every other field is still checked.
const PLACEHOLDER_VIN: &str = "00000000000000000";

/// Decodes a vehicle and notes every wrong field.
pub(super) fn decode_vehicle(
    violations: &mut Violations,
    message: pb::InspectedVehicle,
) -> Option<Vehicle> {
    let vin: Option<Vin> = violations.parse("report.vehicle.vin", &message.vin);
    let category: Option<Category> =
        violations.enumeration("report.vehicle.category", message.category);
    let powertrain = violations.enumeration("report.vehicle.powertrain", message.powertrain);
    let fuel = violations.optional_enumeration("report.vehicle.fuel", message.fuel);

    let colour = violations.text("report.vehicle.colour", &message.colour, MAX_COLOUR_CHARS);
    let has_valid_letters = colour.bytes().all(|letter| matches!(letter, b'A'..=b'J'));
    violations.check(has_valid_letters, "report.vehicle.colour", || {
        FieldFault::wrong_characters("A–J", "has letters outside A to J (GA/T 24)")
    });

    let odometer_shows_zero = message
        .odometer
        .is_some_and(|odometer| odometer.value == Some(0));
    let odometer = message.odometer.and_then(|odometer| {
        wire::parse_odometer(&odometer)
            .map_err(|text| violations.add("report.vehicle.odometer", text))
            .ok()
    });

    for (field, axles) in [
        ("report.vehicle.axles", message.axles),
        ("report.vehicle.front_axles", message.front_axles),
    ] {
        violations.check(axles <= 10, field, || {
            FieldFault::too_large(10, format!("{axles} are more than 10"))
        });
    }
    let has_valid_lamps = matches!(message.headlamps, None | Some(2 | 4));
    violations.check(has_valid_lamps, "report.vehicle.headlamps", || {
        FieldFault::not_a_choice("2, 4", "must be 2 or 4")
    });
    for (field, number, max) in [
        ("report.vehicle.curb_mass_kg", message.curb_mass_kg, 100_000),
        (
            "report.vehicle.gross_mass_kg",
            message.gross_mass_kg,
            200_000,
        ),
        ("report.vehicle.max_speed_kmh", message.max_speed_kmh, 500),
    ] {
        let fits = number.is_none_or(|number| (1..=max).contains(&number));
        violations.check(fits, field, || {
            FieldFault::out_of_range(1, max, format!("is not between 1 and {max}"))
        });
    }

    let chemistry: Option<Chemistry> = message.battery_chemistry.parse().ok();
    let is_known = message.battery_chemistry.is_empty() || chemistry.is_some();
    violations.check(is_known, "report.vehicle.battery_chemistry", || {
        FieldFault::not_a_choice("lfp, ternary, other", "is not lfp, ternary or other")
    });

    let engine_number = violations.optional_text(
        "report.vehicle.engine_number",
        &message.engine_number,
        MAX_ENGINE_NUMBER_CHARS,
    );
    let plate = violations.optional_text("report.vehicle.plate", &message.plate, MAX_PLATE_CHARS);
    let battery_id = violations.optional_text(
        "report.vehicle.battery_id",
        &message.battery_id,
        MAX_BATTERY_ID_CHARS,
    );

    let category = category?;
    let front_axles = if category.is_trailer() {
        0
    } else {
        message.front_axles.max(1)
    };
    Some(Vehicle {
        vin: vin.or_else(|| PLACEHOLDER_VIN.parse().ok())?,
        category,
        engine_number,
        colour,
        plate,
        powertrain: powertrain?,
        fuel,
        curb_mass_kg: message.curb_mass_kg,
        gross_mass_kg: message.gross_mass_kg,
        axles: if message.axles == 0 {
            2
        } else {
            message.axles as u8
        },
        front_axles: front_axles as u8,
        headlamps: message.headlamps,
        max_speed_kmh: message.max_speed_kmh,
        odometer,
        odometer_shows_zero,
        axles_assumed: message.axles == 0,
        battery_id,
        chemistry,
        laden: message.laden,
    })
}

impl From<Vehicle> for pb::InspectedVehicle {
    fn from(vehicle: Vehicle) -> Self {
        let stated = vehicle.stated_odometer().is_some();
        let odometer = vehicle.odometer.map(|odometer| {
            let shown = wire::odometer(odometer);
            common::Odometer {
                value: shown.value.filter(|_| stated),
                ..shown
            }
        });

        Self {
            vin: vehicle.vin.to_string(),
            category: vehicle.category.into(),
            engine_number: vehicle.engine_number,
            colour: vehicle.colour,
            plate: vehicle.plate,
            powertrain: vehicle.powertrain.into(),
            fuel: vehicle.fuel.map_or(0, Into::into),
            curb_mass_kg: vehicle.curb_mass_kg,
            gross_mass_kg: vehicle.gross_mass_kg,
            axles: vehicle.axles.into(),
            front_axles: vehicle.front_axles.into(),
            headlamps: vehicle.headlamps,
            max_speed_kmh: vehicle.max_speed_kmh,
            odometer,
            battery_id: vehicle.battery_id,
            battery_chemistry: vehicle.chemistry.map_or("", Chemistry::as_str).to_owned(),
            laden: vehicle.laden,
        }
    }
}
