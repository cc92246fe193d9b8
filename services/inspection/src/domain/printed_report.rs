//! The values of a printed inspection report, from what the body submitted and how it was judged.

use tongguan_language::findings::describe_unmet_item;
use tongguan_language::{Language, text};
use tongguan_papers::{Record, Text, Values};
use tongguan_vocabulary::evidence::{CarFinding, DAMAGE_FOUND, summarise_findings};

use super::catalogue::{Catalogue, ItemKind, LocalisedText};
use super::form::localised_item_label;
use super::inspection::{Inspection, InspectionState};
use super::item_verdict::{ItemResult, format_number};
use super::limit_text::{RATIO_UNIT, format_limit_for_print};
use super::registry_comparison::RegisteredVehicle;
use super::verdict::ItemVerdict;

impl From<&LocalisedText> for Text {
    fn from(text: &LocalisedText) -> Self {
        Self::new(&text.zh, &text.en, &text.ru)
    }
}

/// Collects the values that the template of the printed inspection report shows, except the body's name and the
/// photographs. Brand, model, alerts and the client's name come from the `registered` vehicle. `findings` are those of all
/// reports on the car.
pub(crate) fn build_printable_record(
    inspection: &Inspection,
    catalogue: &Catalogue,
    registered: Option<&RegisteredVehicle>,
    mut findings: Vec<CarFinding>,
) -> Record {
    let report = &inspection.report;
    let mut record = Record::default();
    let values = &mut record.values;

    values.set("report.number", report.report_number.as_str());
    values.set("report.date", report.date.to_string());
    values.set_optional("report.valid_until", report.valid_until);
    values.set("report.client", report.client.as_str());
    values.set("report.inspector", report.inspector.as_str());
    values.set_optional(
        "report.claimed_verdict",
        report
            .claimed
            .map(|verdict| verdict.as_str().to_uppercase()),
    );
    values.set_optional("report.caution", find_reason_not_to_use(inspection));
    values.set("report.catalogue", inspection.assessment.catalogue.as_str());
    values.set("report.sha256", inspection.report_sha256.as_str());
    values.set("body.accreditations", inspection.accreditations.join(", "));

    let mut standard = vec![Text::from(report.standard.as_str())];
    standard.extend(
        catalogue
            .standard(&report.standard)
            .map(|standard| Text::from(&standard.title)),
    );
    values.set("report.standard", Text::join(&standard, " "));

    let vehicle = &report.vehicle;
    values.set("car.vin", vehicle.vin.as_str());
    values.set("car.category", vehicle.category.to_string());
    values.set(
        "car.powertrain",
        format!("{:?}", vehicle.powertrain).to_uppercase(),
    );
    values.set("car.engine_number", vehicle.engine_number.as_str());
    values.set("car.battery_id", vehicle.battery_id.as_str());
    values.set("car.plate", vehicle.plate.as_str());
    // In reports of older clients, a 0 can stand for a reading that was left out.
    values.set_optional(
        "car.odometer",
        vehicle
            .odometer
            .filter(|odometer| odometer.value > 0 || vehicle.odometer_shows_zero),
    );

    if let Some(registered) = registered {
        findings.extend_from_slice(&registered.alerts);
        values.set("car.brand", registered.brand.as_str());
        values.set("car.model", registered.model.as_str());
        if !report.client.is_empty() && report.client == registered.exporter_code {
            values.set("exporter.name", registered.exporter_name.as_str());
        }
    }

    let result = if inspection.passes_damaged_car(&findings) {
        DAMAGE_FOUND.to_owned()
    } else {
        inspection.verdict.as_str().to_uppercase()
    };
    values.set("report.verdict", result);
    let sentences: Vec<Text> = summarise_findings(findings)
        .iter()
        .map(Text::of_finding)
        .collect();
    values.set("report.findings", Text::join(&sentences, "\n"));

    let rows = inspection
        .assessment
        .items
        .iter()
        .map(|result| build_result_row(inspection, catalogue, result));
    record.lists.insert("items", rows.collect());
    record
}

/// The caption for a kind of photograph, such as `front`. A kind that the catalogue does not know is its own caption.
pub(crate) fn photo_caption(catalogue: &Catalogue, shot: &str) -> Text {
    catalogue
        .shot_texts
        .get(shot)
        .map_or_else(|| shot.into(), Text::from)
}

/// Why the printed report must not be used, as a key that the template translates; `None` if it is valid.
fn find_reason_not_to_use(inspection: &Inspection) -> Option<&'static str> {
    match inspection.state {
        InspectionState::Withdrawn => Some("WITHDRAWN"),
        InspectionState::Superseded => Some("SUPERSEDED"),
        InspectionState::Current => inspection.under_review.then_some("UNDER_REVIEW"),
    }
}

/// Builds the row of the printed table for one item: name, value, limit, verdict and the inspector's note.
fn build_result_row(inspection: &Inspection, catalogue: &Catalogue, result: &ItemResult) -> Values {
    let name = name_result(inspection, catalogue, result);
    let verdict = match result.verdict {
        ItemVerdict::NotApplicable => "NOT_APPLICABLE",
        ItemVerdict::Recorded => "RECORDED",
        ItemVerdict::Pass => "PASS",
        ItemVerdict::Warn => "WARN",
        ItemVerdict::Refer => "REFER",
        ItemVerdict::Fail => "FAIL",
    };
    let unit = if result.unit == RATIO_UNIT {
        ""
    } else {
        result.unit.as_str()
    };
    let finding = inspection
        .report
        .findings
        .iter()
        .find(|finding| finding.item == result.item);

    let mut row = Values::default();
    row.set("item.name", name);
    row.set_optional(
        "item.value",
        result
            .value
            .map(|value| format!("{} {unit}", format_number(value))),
    );
    row.set(
        "item.limit",
        format_limit_for_print(&result.limit, &result.unit),
    );
    row.set("item.verdict", verdict);
    row.set_optional("item.note", finding.map(|finding| &finding.note));
    row
}

/// The name of an item in the printed table. The checklist names the sound state, so an item that is not met states its defect.
fn name_result(inspection: &Inspection, catalogue: &Catalogue, result: &ItemResult) -> Text {
    let Some(item) = catalogue.item(&result.item) else {
        return format!("{} {}", result.item, result.position).into();
    };

    let label = localised_item_label(item, &result.position);
    let describe = |label: &str, language| {
        if inspection.is_marked_not_met(result) {
            describe_unmet_item(&result.item, label, language)
        } else if item.kind != ItemKind::Checked && result.value.is_none() {
            text!(language, "inspection-item-not-measured", item = label)
        } else if result.is_unanswered() {
            text!(language, "inspection-item-not-checked", item = label)
        } else {
            label.to_owned()
        }
    };
    Text::new(
        &describe(&label.zh, Language::Chinese),
        &describe(&label.en, Language::English),
        &describe(&label.ru, Language::Russian),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn limits_are_printed_with_comparison_signs_instead_of_words() {
        assert_eq!(format_limit_for_print("at least 60 %", "%").zh, "≥ 60 %");
        assert_eq!(
            format_limit_for_print("0.95 to 1.05 1", "1").zh,
            "0.95 – 1.05"
        );
        assert_eq!(
            format_limit_for_print("at most 1 1 (disputed: at most 2 1)", "1").zh,
            "≤ 1 (另有来源： ≤ 2)"
        );
    }
}
