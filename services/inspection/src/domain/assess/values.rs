//! Converts the values of a report into the catalogue's units, and adds values computed from forces and loads.

use std::collections::BTreeSet;

use tongguan_vocabulary::FieldFault;

use super::positions;
use super::retest::{EarlierInspectionResults, TOTAL_RATIO};
use crate::domain::brake_ratios::{self, TOLERANCE, ValuesByItemAndPosition};
use crate::domain::catalogue::{Catalogue, InspectionItem, ItemKind, ItemRequirement};
use crate::domain::item_verdict::format_number;
use crate::domain::report::{FindingResult, Report};
use crate::domain::{FieldError, unit};

/// Items of an axle that can be computed from forces and loads.
const AXLE_RATIO: &str = "brake.axle_ratio";
const IMBALANCE: &str = "brake.imbalance";

/// Measured values of a report by item and position, in catalogue units.
#[derive(Debug, Clone, Default)]
pub(super) struct MeasuredValues {
    pub(super) stated: ValuesByItemAndPosition,
    /// The stated values, and those computed from forces and loads.
    pub(super) all: ValuesByItemAndPosition,
    /// Positions that were measured, but have no stated value.
    pub(super) blank: BTreeSet<(String, String)>,
}

/// Reads a report's measurements in the catalogue's units, and adds the brake ratios computed from them. Adds to `errors`
/// each unknown item, unit or position, duplicate, impossible number, and ratio that contradicts the forces and loads.
pub(super) fn read_measured_values(
    catalogue: &Catalogue,
    report: &Report,
    earlier: Option<EarlierInspectionResults>,
    errors: &mut Vec<FieldError>,
) -> MeasuredValues {
    let mut values = read_submitted_measurements(catalogue, report, errors);
    check_findings(catalogue, report, errors);
    add_computed_brake_ratios(catalogue, report, earlier, &mut values, errors);
    values
}

/// Converts each measurement into its item's unit, and adds an error for each invalid one.
fn read_submitted_measurements(
    catalogue: &Catalogue,
    report: &Report,
    errors: &mut Vec<FieldError>,
) -> MeasuredValues {
    let mut values = MeasuredValues::default();
    for (index, measurement) in report.measurements.iter().enumerate() {
        let mut add_error = |part: &str, fault: FieldFault| {
            errors.push(FieldError::new(
                format!("measurements[{index}].{part}"),
                fault,
            ));
        };

        let Some(item) = catalogue
            .item(&measurement.item)
            .filter(|item| item.kind != ItemKind::Checked)
        else {
            let fault = FieldFault::unknown_value(format!(
                "{:?} is not a measured item of the catalogue",
                measurement.item
            ));
            add_error("item", fault);
            continue;
        };

        if !positions::is_valid_position(item.place, &measurement.position, report.vehicle.axles) {
            let positions =
                positions::required_positions(item.place, report.vehicle.axles).join(", ");
            let fault = FieldFault::unknown_value(format!(
                "{:?} is not a position of {} (such as {positions:?})",
                measurement.position, item.id
            ));
            add_error("position", fault);
        }

        let Some(value) = unit::convert(measurement.value, &measurement.unit, &item.unit) else {
            let fault = FieldFault::wrong_unit(format!(
                "{:?} does not measure {}, which is in {}",
                measurement.unit, item.id, item.unit
            ));
            add_error("unit", fault);
            continue;
        };

        // A 0 counts as no value, unless the client marked it as measured or a finding confirms it.
        let is_blank =
            measurement.stated_value().is_none() && !report.has_conforming_finding(&item.id);
        if let Err(fault) = check_value_is_measurable(item, value, is_blank) {
            add_error("value", fault);
        }

        let key = (item.id.clone(), measurement.position.clone());
        let is_duplicate = values.stated.contains_key(&key) || values.blank.contains(&key);
        if is_blank {
            values.blank.insert(key);
        } else {
            values.stated.insert(key, value);
        }
        if is_duplicate {
            let fault = FieldFault::duplicate(format!(
                "{} at {:?} is given twice",
                item.id, measurement.position
            ));
            add_error("position", fault);
        }
    }
    values
}

/// Checks that the value lies in the range that an instrument can show. A measurement without a value (`is_blank`) arrives
/// as 0; if 0 is outside the range, the error says that the value is missing.
fn check_value_is_measurable(
    item: &InspectionItem,
    value: f64,
    is_blank: bool,
) -> Result<(), FieldFault> {
    let is_plausible = item
        .plausible
        .is_some_and(|(low, high)| (low..=high).contains(&value));
    if is_plausible {
        return Ok(());
    }
    if is_blank {
        return Err(FieldFault::required("is not stated"));
    }

    let (low, high) = item.plausible.unwrap_or_default();
    Err(FieldFault::out_of_range(
        low,
        high,
        format!(
            "{value} {} is not possible (an instrument shows {low} to {high})",
            item.unit
        ),
    ))
}

/// Adds an error for each finding that is given twice or is not allowed. Findings are for checklist items. For a measured
/// item only `Conforming` is allowed, which confirms that a value of 0 was really measured.
fn check_findings(catalogue: &Catalogue, report: &Report, errors: &mut Vec<FieldError>) {
    // The two ratios are computed from forces, so they need no measurement of their own.
    let is_measured = |id: &str| {
        [AXLE_RATIO, IMBALANCE].contains(&id)
            || report
                .measurements
                .iter()
                .any(|measurement| measurement.item == id)
    };

    for (index, finding) in report.findings.iter().enumerate() {
        let is_allowed = catalogue.item(&finding.item).is_some_and(|item| {
            item.kind == ItemKind::Checked
                || (finding.found == FindingResult::Conforming && is_measured(&finding.item))
        });
        let is_duplicate = report.findings[..index]
            .iter()
            .any(|other| other.item == finding.item);

        let fault = if !is_allowed {
            FieldFault::unknown_value(format!(
                "{:?} is not a checked item of the catalogue",
                finding.item
            ))
        } else if is_duplicate {
            FieldFault::duplicate(format!("{} is given twice", finding.item))
        } else {
            continue;
        };
        errors.push(FieldError::new(format!("findings[{index}].item"), fault));
    }
}

/// Computes the brake ratios from forces and loads, and adds those that the report does not state. A stated ratio that
/// contradicts the computed one is an error. A retest may omit loads; they then come from the `earlier` inspection.
fn add_computed_brake_ratios(
    catalogue: &Catalogue,
    report: &Report,
    earlier: Option<EarlierInspectionResults>,
    measured: &mut MeasuredValues,
    errors: &mut Vec<FieldError>,
) {
    measured.all = measured.stated.clone();
    if report.axles_with_brake_forces().next().is_none() {
        return;
    }

    let mut inputs = earlier.map_or_else(ValuesByItemAndPosition::new, reusable_earlier_values);
    inputs.extend(measured.stated.clone());
    let hint = if earlier.is_some() {
        "; loads that are not stated come from the earlier inspection"
    } else {
        ""
    };

    for BrakeRatio {
        item,
        position,
        value,
    } in compute_brake_ratios(report, &inputs)
    {
        let (Some(ratio), Some(definition)) = (value, catalogue.item(item)) else {
            continue;
        };
        let key = (item.to_owned(), position.clone());
        match measured.all.get(&key) {
            Some(stated) if (stated - ratio).abs() > TOLERANCE => errors.push(FieldError::new(
                format!("measurements[{item}@{position}]"),
                FieldFault::contradictory(format!(
                    "{} {unit} does not follow from the forces and loads, which give {} {unit}{hint}",
                    format_number(*stated),
                    format_number(ratio),
                    unit = definition.unit
                )),
            )),
            Some(_) => {}
            None => {
                measured.all.insert(key, ratio);
            }
        }
    }

    if !measured.blank.is_empty() {
        add_ratios_with_missing_inputs(catalogue, report, inputs, measured);
    }
}

/// Handles the required brake ratios that cannot be computed because a force or load is listed without a value. Such a
/// ratio is added to `measured.blank`, as having no value either. But if the inspector found it conforming, it is computed
/// with 0 for the missing inputs.
fn add_ratios_with_missing_inputs(
    catalogue: &Catalogue,
    report: &Report,
    mut inputs: ValuesByItemAndPosition,
    measured: &mut MeasuredValues,
) {
    inputs.extend(measured.blank.iter().map(|key| (key.clone(), 0.0)));

    for ratio in compute_brake_ratios(report, &inputs) {
        let (Some(value), Some(item)) = (ratio.value, catalogue.item(ratio.item)) else {
            continue;
        };
        let key = (item.id.clone(), ratio.position);
        if item.presence == ItemRequirement::Optional || measured.all.contains_key(&key) {
            continue;
        }

        if report.has_conforming_finding(&item.id) {
            measured.all.insert(key, value);
        } else {
            measured.blank.insert(key);
        }
    }
}

/// Values of an earlier inspection that a retest need not repeat: the loads, and the forces of axles whose brakes passed.
fn reusable_earlier_values(earlier: EarlierInspectionResults) -> ValuesByItemAndPosition {
    earlier
        .reusable_results()
        .filter_map(|result| {
            let key = (result.item.clone(), result.position.clone());
            Some((key, result.value?))
        })
        .collect()
}

/// A ratio that depends on brake forces of the report.
struct BrakeRatio {
    item: &'static str,
    position: String,
    /// `None` if another input, such as the load, is missing.
    value: Option<f64>,
}

/// Computes the brake ratio and the imbalance of each axle that has brake forces, and the ratio of the whole vehicle.
fn compute_brake_ratios(report: &Report, values: &ValuesByItemAndPosition) -> Vec<BrakeRatio> {
    let braked_axles: BTreeSet<&str> = report.axles_with_brake_forces().collect();

    let mut ratios = Vec::new();
    for axle in 1..=report.vehicle.axles {
        let position = format!("axle{axle}");
        if !braked_axles.contains(position.as_str()) {
            continue;
        }

        let is_front = axle <= report.vehicle.front_axles;
        ratios.push(BrakeRatio {
            item: AXLE_RATIO,
            value: brake_ratios::axle_braking_ratio(values, &position),
            position: position.clone(),
        });
        ratios.push(BrakeRatio {
            item: IMBALANCE,
            value: brake_ratios::brake_imbalance(values, &position, is_front),
            position,
        });
    }

    ratios.push(BrakeRatio {
        item: TOTAL_RATIO,
        value: brake_ratios::total_braking_ratio(values, report.vehicle.axles),
        position: String::new(),
    });
    ratios
}
