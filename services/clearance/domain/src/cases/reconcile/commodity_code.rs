//! Checks whether the commodity code contradicts the vehicle; a code without contradiction can still be wrong.

use super::Severity;
use super::reconciler::{ObservedValue, Reconciler};
use crate::cases::evidence::VehicleEvidence;

impl Reconciler {
    /// Checks that the customs commodity code (Harmonized System 2022) fits the vehicle's category, powertrain and displacement,
    /// and records the agreement or the difference.
    pub(super) fn compare_commodity_code(&mut self, code: &str, vehicle: &VehicleEvidence) {
        const HEADING_DIGITS: usize = 4;
        const SUBHEADING_END: usize = 6;
        const PASSENGER_CAR_HEADING: &str = "8703";

        let field = "commodity_code";
        let (Some(heading), Some(subheading)) = (
            code.get(..HEADING_DIGITS),
            code.get(HEADING_DIGITS..SUBHEADING_END),
        ) else {
            return;
        };

        let mut problem = check_tariff_heading(heading, vehicle);
        if problem.is_none() && heading == PASSENGER_CAR_HEADING {
            problem = check_powertrain_subheading(subheading, vehicle);
        }
        let Some((severity, explanation)) = problem.or_else(|| find_knock_down_kit_problem(code))
        else {
            return self.record_agreement(field);
        };

        let mut vehicle_properties = vec![
            vehicle.category.clone(),
            vehicle.powertrain.clone(),
            vehicle.fuel.clone(),
        ];
        vehicle_properties.extend(vehicle.engine_cc.map(|cc| format!("{cc} cm³")));
        vehicle_properties.retain(|property| !property.is_empty());

        let message = if severity == Severity::Blocking {
            format!("commodity_code contradicts the vehicle: {explanation}")
        } else {
            format!("a person should compare commodity_code with the vehicle: {explanation}")
        };
        let actual = ObservedValue {
            source: "CASE",
            value: code.to_owned(),
            document: None,
        };
        self.record_difference(
            field,
            severity,
            ("REGISTRY", vehicle_properties.join(", ")),
            actual,
            message,
        );
    }
}

type CommodityCodeProblem = Option<(Severity, String)>;

/// Warns if the commodity code is that of a knock-down kit (a car in parts) instead of a whole car. For cars with an engine and
/// no plug, China's codes end in 10 for a whole car and in 90 for a kit. It is only a warning, because these endings are known
/// only from tariffs up to 2025.
fn find_knock_down_kit_problem(code: &str) -> CommodityCodeProblem {
    let has_kit_codes = ["87032", "87033", "87034", "87035"]
        .iter()
        .any(|prefix| code.starts_with(prefix));
    let stem = code.strip_suffix("90").filter(|_| has_kit_codes)?;

    let explanation =
        format!("the ending 90 is for a knock-down kit (成套散件); a whole car has {stem}10");
    Some((Severity::Warning, explanation))
}

/// Checks the first four digits of a commodity code against the vehicle's UNECE category (M passengers, N goods, O trailers, L
/// motorcycles).
fn check_tariff_heading(heading: &str, vehicle: &VehicleEvidence) -> CommodityCodeProblem {
    let category = vehicle.category.as_str();
    if category.is_empty() {
        let message = "the registry names no category";
        return Some((Severity::Warning, message.to_owned()));
    }

    let is_class = |kind: char| category.starts_with(kind);
    // Chinese vehicle types (GA 802) of tractor units begin with Q.
    let is_tractor = vehicle.vehicle_type.starts_with('Q');
    let (goods, matches_vehicle) = match heading {
        "8701" => ("tractors", is_class('N') && is_tractor),
        "8702" => (
            "vehicles for ten or more persons",
            ["M2", "M3"].contains(&category),
        ),
        "8703" => ("cars", category == "M1"),
        "8704" => ("goods vehicles", is_class('N') && !is_tractor),
        "8705" => ("special purpose vehicles", is_class('N')),
        "8711" => ("motorcycles", is_class('L')),
        "8716" => ("trailers", is_class('O')),
        _ => ("other goods", false),
    };

    // Pick-ups and vans occur under both headings. Motor homes and ambulances count as cars of any size. Special purpose vehicles
    // can be based on a car or a bus.
    let is_debatable = matches!(
        (heading, category),
        ("8703", "N1" | "M2" | "M3") | ("8705", "M1" | "M2" | "M3")
    ) || heading == "8701" && is_class('N') && vehicle.vehicle_type.is_empty();
    let severity = if is_debatable {
        Severity::Warning
    } else {
        Severity::Blocking
    };
    (!matches_vehicle).then(|| (severity, format!("heading {heading} is for {goods}")))
}

/// Checks the fifth and sixth digit of a car's commodity code (8703.xx) against its powertrain and fuel, and then against its
/// displacement.
fn check_powertrain_subheading(
    subheading: &str,
    vehicle: &VehicleEvidence,
) -> CommodityCodeProblem {
    let first_digit = subheading.get(..1).unwrap_or_default();
    let described_powertrain = match first_digit {
        "2" => "a petrol engine alone",
        "3" => "a diesel engine alone",
        "4" => "a petrol hybrid without a plug",
        "5" => "a diesel hybrid without a plug",
        "6" => "a petrol plug-in hybrid",
        "7" => "a diesel plug-in hybrid",
        "8" => "an electric motor alone",
        _ => "other cars",
    };
    let problem = |severity| {
        Some((
            severity,
            format!("8703.{subheading} is for {described_powertrain}"),
        ))
    };

    // Each powertrain has one first digit for petrol and one for diesel.
    let [petrol_digit, diesel_digit] = match vehicle.powertrain.as_str() {
        "ICE" => ["2", "3"],
        "HEV" => ["4", "5"],
        "PHEV" | "EREV" => ["6", "7"],
        "BEV" => ["8", "8"],
        _ => return problem(Severity::Warning),
    };

    let is_diesel = vehicle.fuel == "diesel";
    let matches_powertrain = if vehicle.fuel.is_empty() {
        first_digit == petrol_digit || first_digit == diesel_digit
    } else if is_diesel {
        first_digit == diesel_digit
    } else {
        first_digit == petrol_digit
    };
    if !matches_powertrain {
        // Customs decides how to classify mild hybrids and range extenders.
        let is_debatable = match vehicle.powertrain.as_str() {
            "ICE" | "HEV" => {
                (if is_diesel { ["3", "5"] } else { ["2", "4"] }).contains(&first_digit)
            }
            "EREV" => first_digit == "8",
            _ => false,
        };
        let is_residual_subheading = !("2"..="8").contains(&first_digit);
        return problem(if is_debatable || is_residual_subheading {
            Severity::Warning
        } else {
            Severity::Blocking
        });
    }

    // The subheadings for an engine alone also state a range of displacement. Only a displacement outside it is a problem.
    let (above_cc, max_cc) = match subheading {
        "21" => (0, 1_000),
        "22" => (1_000, 1_500),
        "23" => (1_500, 3_000),
        "24" => (3_000, u32::MAX),
        "31" => (0, 1_500),
        "32" => (1_500, 2_500),
        "33" => (2_500, u32::MAX),
        _ => return None,
    };
    let cc = vehicle
        .engine_cc
        .filter(|cc| *cc <= above_cc || *cc > max_cc)?;
    let explanation = format!("8703.{subheading} is for another displacement than {cc} cm³");
    Some((Severity::Warning, explanation))
}
