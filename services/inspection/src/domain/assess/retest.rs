//! Retests after a failure: only items that did not pass are tested again. Other results come from the earlier inspection.

use time::{Date, Duration};
use tongguan_vocabulary::{FieldFault, PartialDate};
use uuid::Uuid;

use super::{ItemResult, ReportErrors, positions};
use crate::domain::FieldError;
use crate::domain::catalogue::{Catalogue, InspectionItem, ItemKind, ItemRequirement};
use crate::domain::condition::VehicleFacts;
use crate::domain::inspection::{Inspection, InspectionState};
use crate::domain::inspection_body::InspectionBody;
use crate::domain::item_verdict::judge_value_against_limits;
use crate::domain::omission::Omission;
use crate::domain::report::{Report, Vehicle};
use crate::domain::verdict::ItemVerdict;

/// Computed from all axles, so the repair of one axle changes this ratio.
pub(super) const TOTAL_RATIO: &str = "brake.total_ratio";

/// Results of an earlier inspection of the same vehicle.
#[derive(Debug, Clone, Copy)]
pub(crate) struct EarlierInspectionResults<'a> {
    pub(crate) id: Uuid,
    pub(crate) items: &'a [ItemResult],
    pub(crate) vehicle: &'a Vehicle,
    /// The report that repeats the inspection; `None` for the form of such a report.
    pub(crate) retest: Option<&'a Report>,
}

impl<'a> EarlierInspectionResults<'a> {
    /// Takes the results of an inspection.
    pub(crate) fn from_inspection(inspection: &'a Inspection) -> Self {
        Self {
            id: inspection.id,
            items: &inspection.assessment.items,
            vehicle: &inspection.report.vehicle,
            retest: None,
        }
    }

    /// Results that did not pass.
    pub(super) fn failed_or_referred_results(self) -> impl Iterator<Item = &'a ItemResult> {
        self.items
            .iter()
            .filter(|result| result.verdict >= ItemVerdict::Refer)
    }

    /// Results that are valid without a new test.
    pub(super) fn reusable_results(self) -> impl Iterator<Item = &'a ItemResult> {
        self.items
            .iter()
            .filter(move |result| self.is_reusable(result))
    }

    /// True if an earlier result still counts: no failure requires a new test of it, and the retest has no newer brake forces.
    fn is_reusable(self, result: &ItemResult) -> bool {
        let is_invalidated = self
            .failed_or_referred_results()
            .any(|failure| failure_invalidates_result(failure, result));
        !is_invalidated && !self.is_outdated_by_new_brake_forces(result)
    }

    /// True if the retest has new brake forces for the axle of this brake result, even if the axle passed before. New forces of
    /// any axle also change the ratio of the whole vehicle.
    fn is_outdated_by_new_brake_forces(self, result: &ItemResult) -> bool {
        let Some(retest) = self.retest else {
            return false;
        };
        if !result.item.starts_with("brake.") {
            return false;
        }

        let depends_on_all_axles = result.item == TOTAL_RATIO;
        retest
            .axles_with_brake_forces()
            .any(|axle| depends_on_all_axles || axle == result.position)
    }

    /// The earlier results of an item at a position. Twin tyres and double lamps have two.
    fn results_at_position(
        self,
        item: &str,
        position: &str,
    ) -> impl Iterator<Item = &'a ItemResult> {
        self.items.iter().filter(move |result| {
            result.item == item && positions::is_position_or_its_twin(&result.position, position)
        })
    }

    /// Copies the earlier results of an item at a position for a retest; empty if one of them must be tested again.
    pub(super) fn reuse_results(self, item: &InspectionItem, position: &str) -> Vec<ItemResult> {
        if self.needs_retest(item, position) {
            return Vec::new();
        }
        self.results_at_position(&item.id, position)
            .map(|result| self.copy_with_source_inspection(result))
            .collect()
    }

    /// Copies a result and records which inspection measured it. A result that was reused before keeps its first source.
    pub(super) fn copy_with_source_inspection(self, result: &ItemResult) -> ItemResult {
        let mut result = result.clone();
        result.taken_from.get_or_insert(self.id);
        result
    }

    /// True if the earlier inspection answered the item by another one, such as a road test in place of a bench test.
    pub(super) fn has_reusable_substitute_for(self, item: &InspectionItem) -> bool {
        let has_item = self.items.iter().any(|result| result.item == item.id);
        !has_item
            && self
                .reusable_results()
                .any(|result| is_measured_substitute_for(result, item))
    }

    /// Completes the results of a retest: adds each valid earlier result that `items` lacks. Adds an error for each changed
    /// vehicle fact that would worsen a reused result, and for each failed item that was not tested again.
    pub(super) fn reuse_remaining_results(
        self,
        catalogue: &Catalogue,
        vehicle: &Vehicle,
        items: &mut Vec<ItemResult>,
        errors: &mut ReportErrors,
    ) {
        for result in self.reusable_results() {
            if !contains_same_item_and_position(items, result) {
                items.push(self.copy_with_source_inspection(result));
            }
        }
        errors
            .invalid
            .extend(find_vehicle_changes_that_worsen_reused_results(
                catalogue,
                items,
                self.vehicle,
                vehicle,
            ));

        errors
            .missing
            .extend(self.find_missing_retests(catalogue, vehicle, items));
    }

    /// Returns an error for each optional item that did not pass earlier, and that the retest's results (`items`) answer
    /// neither directly nor by a substitute test. Missing items that are not optional are reported elsewhere, as for any
    /// report.
    fn find_missing_retests(
        self,
        catalogue: &Catalogue,
        vehicle: &Vehicle,
        items: &[ItemResult],
    ) -> Vec<FieldError> {
        let facts = VehicleFacts::from_vehicle(vehicle, None);

        let mut missing = Vec::new();
        for failure in self.failed_or_referred_results() {
            if was_referred_for_missing_vehicle_fact(failure) {
                continue;
            }
            let Some(item) = catalogue
                .item(&failure.item)
                .filter(|item| item.applies_to(&facts))
            else {
                continue;
            };
            let is_retested = contains_same_item_and_position(items, failure)
                || items.iter().any(|result| {
                    result.taken_from.is_none() && is_measured_substitute_for(result, item)
                });

            if !is_retested && item.presence == ItemRequirement::Optional {
                missing.push(missing_retest_error(item, failure));
            }
        }
        missing
    }

    /// True if the item must be tested again at this position, because an earlier result there is no longer valid.
    pub(crate) fn needs_retest(self, item: &InspectionItem, position: &str) -> bool {
        self.results_at_position(&item.id, position)
            .any(|result| !self.is_reusable(result) || was_not_checked(item, result))
    }
}

/// True if nobody made this check. Version 2026.12.1 of the catalogue let such a result pass.
fn was_not_checked(item: &InspectionItem, result: &ItemResult) -> bool {
    let is_wrongly_absent = result.verdict == ItemVerdict::NotApplicable && !item.may_be_absent;
    item.kind == ItemKind::Checked && (result.is_unanswered() || is_wrongly_absent)
}

fn contains_same_item_and_position(results: &[ItemResult], result: &ItemResult) -> bool {
    results
        .iter()
        .any(|other| other.item == result.item && other.position == result.position)
}

/// True if the result has a value of an item that may replace `item`.
fn is_measured_substitute_for(result: &ItemResult, item: &InspectionItem) -> bool {
    result.value.is_some() && item.substitutes.contains(&result.item)
}

/// True if the item was referred only because the report omitted a field of the vehicle. The vehicle in the new report
/// supplies that field, so no retest is needed.
fn was_referred_for_missing_vehicle_fact(result: &ItemResult) -> bool {
    result.item.starts_with("vehicle.")
        && matches!(result.omission(), Omission::Value | Omission::AxleCount)
}

/// The error for an item that did not pass in the earlier inspection, and that the retest omits.
fn missing_retest_error(item: &InspectionItem, failure: &ItemResult) -> FieldError {
    let field = if item.kind == ItemKind::Checked {
        "findings"
    } else {
        "measurements"
    };
    let subject = format!("{} {}", failure.item, failure.position);
    let description = format!(
        "{} did not pass in the earlier inspection and must be tested again: {}",
        subject.trim(),
        item.text.en
    );
    FieldError::new(
        field,
        FieldFault::retest_required(&failure.item, &failure.position, description),
    )
}

/// True if `result` must be tested again because of `failure`: it is the same item at the same position, or another
/// measurement of the same group there. For example, a failed `brake.imbalance` at an axle also invalidates that axle's
/// `brake.axle_ratio`.
fn failure_invalidates_result(failure: &ItemResult, result: &ItemResult) -> bool {
    let same_group = item_id_prefix(&failure.item) == item_id_prefix(&result.item);

    if failure.position == result.position {
        let both_measured = failure.value.is_some() && result.value.is_some();
        return failure.item == result.item || (both_measured && same_group);
    }

    // A brake failure at any axle also invalidates the ratio of the whole vehicle.
    same_group && result.item == TOTAL_RATIO
}

/// The first part of an item's id, such as `brake` of `brake.imbalance`.
fn item_id_prefix(item_id: &str) -> &str {
    item_id.split_once('.').map_or(item_id, |(group, _)| group)
}

/// Returns an error for each vehicle fact that the retest states differently, if the new value would give a worse verdict
/// to a result that is reused from the earlier inspection. This stops a vehicle from passing under a milder limit than its
/// own.
///
/// Only the head lamps and the maximum speed can change: the other facts that select limits are compared with the registry.
/// A fact that the retest leaves out keeps its earlier value.
fn find_vehicle_changes_that_worsen_reused_results(
    catalogue: &Catalogue,
    items: &[ItemResult],
    earlier_vehicle: &Vehicle,
    retested_vehicle: &Vehicle,
) -> Vec<FieldError> {
    let with_new_lamps = Vehicle {
        headlamps: retested_vehicle.headlamps.or(earlier_vehicle.headlamps),
        ..earlier_vehicle.clone()
    };
    let with_new_speed = Vehicle {
        max_speed_kmh: retested_vehicle
            .max_speed_kmh
            .or(earlier_vehicle.max_speed_kmh),
        ..earlier_vehicle.clone()
    };

    let verdict_for = |vehicle: &Vehicle, result: &ItemResult| {
        let facts =
            VehicleFacts::from_vehicle(vehicle, positions::parse_axle_number(&result.position));
        let item = catalogue.item(&result.item)?;
        Some(judge_value_against_limits(item, &result.position, &facts, result.value?).verdict)
    };

    [
        ("headlamps", with_new_lamps),
        ("max_speed_kmh", with_new_speed),
    ]
    .into_iter()
    .filter_map(|(field, vehicle)| {
        let worsened = items
            .iter()
            .filter(|result| result.taken_from.is_some())
            .find(|result| verdict_for(&vehicle, result) > verdict_for(earlier_vehicle, result))?;
        let description = format!(
            "differs from the earlier inspection: test {} again",
            worsened.item
        );
        Some(FieldError::new(
            format!("vehicle.{field}"),
            FieldFault::differs_from_earlier_report(description),
        ))
    })
    .collect()
}

/// Finds the newest inspection of the vehicle that came after `first` and was tested on `day` at the latest. Skips
/// `replaced`, the inspection that is being corrected. `current` holds the vehicle's current inspections, the newest first.
pub(crate) fn find_newest_inspection_after<'a>(
    first: &Inspection,
    current: &'a [Inspection],
    replaced: Option<Uuid>,
    day: Date,
) -> Option<&'a Inspection> {
    current
        .iter()
        .take_while(|inspection| inspection.id != first.id)
        .find(|inspection| Some(inspection.id) != replaced && inspection.report.test_date() <= day)
}

/// Decides whether, on `day`, the inspection body may retest only the items that failed in `first`. Returns the last day
/// for such a partial retest, or the reason why all items must be tested again. `newest` is the vehicle's newest inspection
/// after `first`.
pub(crate) fn partial_retest_deadline(
    first: &Inspection,
    newest: Option<&Inspection>,
    body: &InspectionBody,
    standard: &str,
    catalogue: &Catalogue,
    day: Date,
) -> Result<Date, String> {
    let report = &first.report;
    if report.body != body.id {
        return Err("the earlier inspection is from another inspection body".to_owned());
    }
    if report.standard != standard || !catalogue.accepts_results_of(&first.assessment.catalogue) {
        return Err("the earlier inspection used another standard or catalogue version".to_owned());
    }
    if first.state != InspectionState::Current {
        return Err(format!(
            "the earlier inspection is {}",
            first.state.as_str()
        ));
    }
    if first.under_review {
        return Err("the earlier inspection is under review".to_owned());
    }

    let earlier = EarlierInspectionResults::from_inspection(first);
    let mut later_failures = newest.into_iter().flat_map(|inspection| {
        EarlierInspectionResults::from_inspection(inspection).failed_or_referred_results()
    });
    // A later failure of an item that the retest would skip means that the earlier results no longer hold.
    if later_failures.any(|failure| earlier.is_reusable(failure)) {
        return Err("a later inspection of the vehicle found other faults".to_owned());
    }
    // Without a failed item, the report was referred as a whole, for example because the body stated another verdict.
    // Testing some items again does not settle that.
    if earlier.failed_or_referred_results().next().is_none() {
        return Err("no item of the earlier inspection failed or was referred".to_owned());
    }

    let allowed_days = catalogue
        .standard(standard)
        .and_then(|standard| standard.retest_days)
        .map_or(body.retest_days, |days| days.min(body.retest_days));
    if allowed_days == 0 {
        return Err("partial retests are not allowed (`retest_days` is 0)".to_owned());
    }

    // If `first` is itself a retest, the results that it reused keep their original deadline, so a series of retests
    // cannot extend it.
    let own_end = report
        .test_date()
        .saturating_add(Duration::days(allowed_days.into()));
    let end = first
        .retest_until
        .map(PartialDate::first)
        .map_or(own_end, |inherited_end| inherited_end.min(own_end));
    if day > end {
        return Err(format!("the retest period ended on {end}"));
    }
    Ok(end)
}
