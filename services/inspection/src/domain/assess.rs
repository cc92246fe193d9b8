//! Judges a whole report by the catalogue alone: a verdict for each item, and one for the report.

pub(crate) mod positions;
pub(crate) mod retest;
mod values;

use serde::{Deserialize, Serialize};
use tongguan_vocabulary::FieldFault;

use super::FieldError;
use super::catalogue::{Catalogue, InspectionItem, InspectionStandard, ItemKind, ItemRequirement};
use super::condition::VehicleFacts;
use super::item_verdict::{ItemResult, judge_value_against_limits};
use super::omission::Omission;
use super::report::{Finding, FindingResult, Report, Vehicle};
use super::verdict::{ItemVerdict, Verdict};
use retest::EarlierInspectionResults;
use values::{MeasuredValues, read_measured_values};

/// The item that asks for the axles. It applies only to categories that often have more than two.
const AXLES_ITEM: &str = "vehicle.axles";
/// The finding with which a report may leave out the bench tests.
pub(crate) const PERIODIC_INSPECTION: &str = "safety.periodic_inspection";

/// The result of judging an inspection report: a verdict for each item, and one for the whole.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct Assessment {
    /// Version of the catalogue.
    pub(crate) catalogue: String,
    pub(crate) items: Vec<ItemResult>,
    pub(crate) verdict: Verdict,
}

impl Assessment {
    /// True if the report leaves out nothing that the catalogue asks for.
    pub(crate) fn is_complete(&self) -> bool {
        !self.items.iter().any(ItemResult::is_unanswered)
    }

    /// Refers the axles of a heavy vehicle to a person, although the inspector confirmed them. The caller found that nobody has
    /// stated their number, so the inspector confirmed only our assumption.
    pub(crate) fn refer_assumed_axles(&mut self, catalogue: &Catalogue) {
        let is_confirmed = self
            .items
            .iter()
            .any(|result| result.item == AXLES_ITEM && result.verdict == ItemVerdict::Pass);
        if is_confirmed && let Some(item) = catalogue.item(AXLES_ITEM) {
            self.set_result(ItemResult::omitted(
                item,
                "",
                ItemVerdict::Refer,
                Omission::AxleCount,
            ));
        }
    }

    /// Refers the number of axles to a person.
    pub(crate) fn refer_axles(&mut self, catalogue: &Catalogue, reason: &str) {
        if let Some(item) = catalogue.item(AXLES_ITEM) {
            self.set_result(ItemResult::new(item, "", ItemVerdict::Refer, reason));
        }
    }

    /// True if the report leaves out a measurement because the periodic inspection is valid.
    pub(crate) fn has_exempt_items(&self) -> bool {
        self.items.iter().any(ItemResult::is_exempt)
    }

    /// The values that did not pass.
    pub(crate) fn measured_defects(&self) -> impl Iterator<Item = &ItemResult> {
        self.items
            .iter()
            .filter(|result| result.verdict >= ItemVerdict::Refer && result.value.is_some())
    }

    /// Refers a value that did not pass in an earlier report, unless this one measures it again. A valid periodic inspection does
    /// not show that such a defect was repaired.
    pub(crate) fn refer_unmeasured_defect(&mut self, catalogue: &Catalogue, defect: &ItemResult) {
        const REASON: &str =
            "not measured, although it did not pass in an earlier report: measure it";

        if !self.measures_again(catalogue, defect)
            && let Some(item) = catalogue.item(&defect.item)
        {
            self.set_result(ItemResult::new(
                item,
                &defect.position,
                ItemVerdict::Refer,
                REASON,
            ));
        }
    }

    /// True if the report has a judged value of this item at this position, or a whole other test of the same thing.
    pub(crate) fn measures_again(&self, catalogue: &Catalogue, defect: &ItemResult) -> bool {
        let Some(item) = catalogue.item(&defect.item) else {
            return true;
        };
        let is_judged = |result: &&ItemResult| {
            result.value.is_some() && result.verdict != ItemVerdict::NotApplicable
        };

        let has_own_value = self.items.iter().filter(is_judged).any(|result| {
            let is_same_position =
                positions::is_position_or_its_twin(&result.position, &defect.position)
                    || positions::is_position_or_its_twin(&defect.position, &result.position);
            (result.item == item.id && is_same_position) || item.substitutes.contains(&result.item)
        });

        // A road test stands for all brake values of the bench, so only all of them stand for it.
        let replaced: Vec<&ItemResult> = self
            .items
            .iter()
            .filter(|result| {
                let other = catalogue.item(&result.item);
                other.is_some_and(|other| other.substitutes.contains(&item.id))
            })
            .collect();
        let has_whole_other_test =
            replaced.iter().any(is_judged) && !replaced.iter().any(|result| result.is_unanswered());

        has_own_value || has_whole_other_test
    }

    /// Puts a referral in the place of the result for its item and position.
    fn set_result(&mut self, referral: ItemResult) {
        match self
            .items
            .iter_mut()
            .find(|result| result.item == referral.item && result.position == referral.position)
        {
            Some(result) => *result = referral,
            None => self.items.push(referral),
        }
        self.verdict = overall_verdict(&self.items);
    }
}

/// Why a report cannot be judged: all wrong fields and all missing items.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct ReportErrors {
    pub(crate) invalid: Vec<FieldError>,
    /// Mandatory items that are missing.
    pub(crate) missing: Vec<FieldError>,
}

/// Judges a report by a standard of the catalogue. Missing results are taken from an earlier inspection, if one is given.
pub(crate) fn assess_report(
    catalogue: &Catalogue,
    standard: &InspectionStandard,
    report: &Report,
    earlier: Option<EarlierInspectionResults>,
) -> Result<Assessment, ReportErrors> {
    let mut errors = ReportErrors::default();
    if !standard.categories.contains(&report.vehicle.category) {
        let text = format!(
            "{} is not for category {}",
            standard.id, report.vehicle.category
        );
        errors.invalid.push(FieldError::new(
            "standard",
            FieldFault::differs_from_category(report.vehicle.category, text),
        ));
    }
    errors.invalid.extend(report.vehicle.validate());

    let earlier = earlier.map(|earlier| EarlierInspectionResults {
        retest: Some(report),
        ..earlier
    });
    let values = read_measured_values(catalogue, report, earlier, &mut errors.invalid);

    let mut items = Vec::new();
    for item in &catalogue.items {
        match item.kind {
            ItemKind::Checked => match assess_checklist_item(item, report, earlier) {
                Ok(result) => items.extend(result),
                Err(missing) => errors.missing.push(missing),
            },
            ItemKind::Measured | ItemKind::Recorded => {
                let assessment = assess_measured_item(catalogue, item, report, &values, earlier);
                items.extend(assessment.results);
                errors.missing.extend(assessment.missing);
            }
        }
    }
    if let Some(earlier) = earlier {
        earlier.reuse_remaining_results(catalogue, &report.vehicle, &mut items, &mut errors);
    }

    if errors != ReportErrors::default() {
        return Err(errors);
    }

    let verdict = overall_verdict(&items);
    Ok(Assessment {
        catalogue: catalogue.version.clone(),
        items,
        verdict,
    })
}

/// The verdict of a report follows its worst item. A report without items is referred to a person.
fn overall_verdict(items: &[ItemResult]) -> Verdict {
    let worst = items.iter().map(|item| item.verdict).max();
    match worst.unwrap_or(ItemVerdict::Refer) {
        ItemVerdict::Fail => Verdict::Failed,
        ItemVerdict::Refer => Verdict::Referred,
        ItemVerdict::Warn => Verdict::PassedWithWarnings,
        ItemVerdict::Pass | ItemVerdict::Recorded | ItemVerdict::NotApplicable => Verdict::Passed,
    }
}

/// Judges an item that the inspector answers with a finding. Returns `None` if the item needs no result, and an error if a
/// mandatory answer is missing.
fn assess_checklist_item(
    item: &InspectionItem,
    report: &Report,
    earlier: Option<EarlierInspectionResults>,
) -> Result<Option<ItemResult>, FieldError> {
    let finding = report
        .findings
        .iter()
        .find(|finding| finding.item == item.id);

    if !item.applies_to(&VehicleFacts::from_vehicle(&report.vehicle, None)) {
        // An item for other kinds of vehicle is listed only if the inspector answered it anyway.
        let not_applicable = ItemResult::new(item, "", ItemVerdict::NotApplicable, "");
        return Ok(finding.is_some().then_some(not_applicable));
    }

    let is_unanswered = finding.is_none_or(|finding| finding.found == FindingResult::NotApplicable);
    if is_unanswered && let Some(omission) = find_missing_vehicle_fact(item, &report.vehicle) {
        return Ok(Some(ItemResult::omitted(
            item,
            "",
            ItemVerdict::Refer,
            omission,
        )));
    }

    match finding {
        Some(finding) => judge_inspector_finding(item, finding).map(Some),
        None => judge_missing_finding(item, earlier),
    }
}

/// Turns the inspector's finding into a result. "Not applicable" answers only an item that may be absent.
fn judge_inspector_finding(
    item: &InspectionItem,
    finding: &Finding,
) -> Result<ItemResult, FieldError> {
    let (verdict, reason) = match finding.found {
        FindingResult::Conforming => (ItemVerdict::Pass, ""),
        FindingResult::Nonconforming => {
            let reason = if finding.note.is_empty() {
                "found not in order"
            } else {
                &finding.note
            };
            (item.nonconforming.unwrap_or(ItemVerdict::Refer), reason)
        }
        FindingResult::NotApplicable if item.may_be_absent => (ItemVerdict::NotApplicable, ""),
        FindingResult::NotApplicable if item.presence == ItemRequirement::Mandatory => {
            let text = format!(
                "{} is mandatory: it cannot be reported as not applicable",
                item.id
            );
            return Err(FieldError::new(
                "findings",
                FieldFault::item_missing(&item.id, "", text),
            ));
        }
        FindingResult::NotApplicable => {
            let verdict = item.verdict_if_unanswered();
            return Ok(ItemResult::omitted(item, "", verdict, Omission::Item));
        }
    };

    Ok(ItemResult::new(item, "", verdict, reason))
}

/// Judges an item for which the report has no finding. A retest takes the result of the earlier inspection, if it is valid.
fn judge_missing_finding(
    item: &InspectionItem,
    earlier: Option<EarlierInspectionResults>,
) -> Result<Option<ItemResult>, FieldError> {
    let earlier_result = earlier.and_then(|earlier| earlier.reuse_results(item, "").pop());
    if earlier_result.is_some() {
        return Ok(earlier_result);
    }

    match item.presence {
        ItemRequirement::Optional => Ok(None),
        ItemRequirement::Expected => {
            let verdict = item.verdict_if_unanswered();
            Ok(Some(ItemResult::omitted(item, "", verdict, Omission::Item)))
        }
        ItemRequirement::Mandatory => {
            let text = format!("{} is missing: {}", item.id, item.text.en);
            Err(FieldError::new(
                "findings",
                FieldFault::item_missing(&item.id, "", text),
            ))
        }
    }
}

/// The reason to refer an item to a person because the report omits the odometer reading or the number of axles; `None` for
/// every other item.
fn find_missing_vehicle_fact(item: &InspectionItem, vehicle: &Vehicle) -> Option<Omission> {
    match item.id.as_str() {
        "vehicle.odometer" if vehicle.stated_odometer().is_none() => Some(Omission::Value),
        AXLES_ITEM if vehicle.axles_assumed => Some(Omission::AxleCount),
        _ => None,
    }
}

/// The outcome of judging one measured item.
struct MeasuredItemAssessment {
    /// One result for each position.
    results: Vec<ItemResult>,
    /// Positions at which a mandatory measurement is missing.
    missing: Vec<FieldError>,
}

/// Judges a measured item, such as tread depth, at each position of the vehicle. A position that a retest omits keeps its
/// result from the `earlier` inspection.
fn assess_measured_item(
    catalogue: &Catalogue,
    item: &InspectionItem,
    report: &Report,
    values: &MeasuredValues,
    earlier: Option<EarlierInspectionResults>,
) -> MeasuredItemAssessment {
    let vehicle = &report.vehicle;
    let mut assessment = MeasuredItemAssessment {
        results: compare_item_values_with_limits(item, vehicle, values),
        missing: Vec::new(),
    };

    if !item.applies_to(&VehicleFacts::from_vehicle(vehicle, None)) {
        for result in &mut assessment.results {
            result.verdict = ItemVerdict::NotApplicable;
        }
        return assessment;
    }

    let is_replaced = has_substitute_measurement(catalogue, item, vehicle, values)
        || earlier.is_some_and(|earlier| earlier.has_reusable_substitute_for(item));
    let is_required = item.presence != ItemRequirement::Optional && !is_replaced;

    // Positions that the report lists without a value.
    let blank_verdict = if is_required {
        item.verdict_if_unanswered()
    } else {
        ItemVerdict::Warn
    };
    for (_, position) in values.blank.iter().filter(|(id, _)| *id == item.id) {
        assessment.results.push(ItemResult::omitted(
            item,
            position,
            blank_verdict,
            Omission::Value,
        ));
    }
    if !is_required {
        return assessment;
    }

    let confirmed_substitute = item.substitutes.iter().find(|id| {
        let substitute = catalogue.item(id);
        substitute.is_some_and(|substitute| substitute.kind == ItemKind::Checked)
            && report.has_conforming_finding(id)
    });

    // Positions that the report does not list at all.
    for position in unmeasured_positions(item, vehicle, values) {
        let earlier_results =
            earlier.map_or_default(|earlier| earlier.reuse_results(item, &position));
        if !earlier_results.is_empty() {
            assessment.results.extend(earlier_results);
        } else if let Some(substitute) = confirmed_substitute
            && !has_bench_values(item, &position, values)
        {
            assessment
                .results
                .push(ItemResult::exempt(item, &position, substitute));
        } else if item.presence == ItemRequirement::Mandatory {
            assessment
                .missing
                .push(missing_measurement_error(item, &position));
        } else {
            let verdict = item.verdict_if_unanswered();
            assessment.results.push(ItemResult::omitted(
                item,
                &position,
                verdict,
                Omission::Item,
            ));
        }
    }
    assessment
}

/// True if the report states brake forces of this axle. Only the ratios judge them, so these cannot be left out then.
fn has_bench_values(item: &InspectionItem, axle: &str, values: &MeasuredValues) -> bool {
    const BENCH_VALUES: [&str; 3] = ["brake.force_left", "brake.force_right", "brake.difference"];

    item.id.starts_with("brake.")
        && values
            .stated
            .keys()
            .any(|(id, position)| position == axle && BENCH_VALUES.contains(&id.as_str()))
}

/// Compares each stated or derived value of an item with its limits.
fn compare_item_values_with_limits(
    item: &InspectionItem,
    vehicle: &Vehicle,
    values: &MeasuredValues,
) -> Vec<ItemResult> {
    let mut results = Vec::new();
    for (key, value) in &values.all {
        let (item_id, position) = key;
        if *item_id != item.id {
            continue;
        }

        let facts = vehicle_facts_at_position(vehicle, position, values);
        results.push(ItemResult {
            derived: !values.stated.contains_key(key),
            ..judge_value_against_limits(item, position, &facts, *value)
        });
    }
    results
}

/// True if the report has a value of an item that may replace `item`, such as a road test in place of a bench test. The
/// substitute must apply to the vehicle: a road test for cars does not count for a trailer.
fn has_substitute_measurement(
    catalogue: &Catalogue,
    item: &InspectionItem,
    vehicle: &Vehicle,
    values: &MeasuredValues,
) -> bool {
    let facts = VehicleFacts::from_vehicle(vehicle, None);
    values
        .all
        .keys()
        .filter(|(item_id, _)| item.substitutes.contains(item_id))
        .filter_map(|(item_id, _)| catalogue.item(item_id))
        .any(|substitute| substitute.applies_to(&facts))
}

/// The vehicle facts that select the limit for a measurement at `position`. At an axle, they include its braking ratio.
fn vehicle_facts_at_position<'a>(
    vehicle: &'a Vehicle,
    position: &str,
    values: &MeasuredValues,
) -> VehicleFacts<'a> {
    let axle = positions::parse_axle_number(position);
    let axle_ratio = axle.and_then(|axle| {
        let key = ("brake.axle_ratio".to_owned(), format!("axle{axle}"));
        values.all.get(&key).copied()
    });

    VehicleFacts {
        axle_ratio,
        ..VehicleFacts::from_vehicle(vehicle, axle)
    }
}

/// Positions at which the item must be measured, and which the report does not mention.
fn unmeasured_positions(
    item: &InspectionItem,
    vehicle: &Vehicle,
    values: &MeasuredValues,
) -> Vec<String> {
    let is_measured = |position: &str| {
        let key = (item.id.clone(), position.to_owned());
        values.all.contains_key(&key) || values.blank.contains(&key)
    };

    positions::required_positions(item.place, vehicle.axles)
        .into_iter()
        .filter_map(|position| {
            positions::find_unmeasured_position(item.place, position, is_measured)
        })
        .collect()
}

/// The error for a mandatory measurement that the report lacks. `position` is empty for an item of the whole vehicle.
fn missing_measurement_error(item: &InspectionItem, position: &str) -> FieldError {
    let subject = if position.is_empty() {
        item.id.clone()
    } else {
        format!("{} at {position}", item.id)
    };
    FieldError::new(
        "measurements",
        FieldFault::item_missing(
            &item.id,
            position,
            format!("{subject} is missing: {} ({})", item.text.en, item.unit),
        ),
    )
}

#[cfg(test)]
mod tests;
