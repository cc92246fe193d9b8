//! Converts the inspection service's reports to evidence.

use tongguan_api::inspection::v1 as inspection;
use tongguan_rpc::wire::{enum_name, parse_odometer};
use tongguan_vocabulary::evidence::{
    AdmittedBy, AttestedRegistration, FindingKind, Inspection, InspectionHistory, IssuingBody,
    OtherReports, ReportForm,
};

use super::convert_date;
use super::findings::{convert_car_reading, convert_finding};
use super::vehicle::steering_side_to_lhd_or_rhd;

/// The subject of the one file of a report that is no photograph.
const REPORT_SHOT: &str = "report";

/// Converts the inspection service's answer about one car.
pub fn convert_inspection_history(
    result: inspection::BatchFindInspectionsResult,
) -> InspectionHistory {
    InspectionHistory {
        current: result.inspection.map(convert_inspection),
        findings: result
            .car_findings
            .into_iter()
            .map(convert_finding)
            .collect(),
        other_reports: OtherReports {
            readings: result
                .other_readings
                .into_iter()
                .filter_map(convert_car_reading)
                .collect(),
            retracted_findings: result
                .retracted_findings
                .into_iter()
                .map(convert_finding)
                .collect(),
            dismissed_findings: result
                .dismissed_findings
                .iter()
                .map(|kind| FindingKind::from_code(kind))
                .collect(),
        },
    }
}

/// Converts the inspection service's message into the evidence that rules read, with at most 20 failed or referred items and
/// the front photograph.
pub fn convert_inspection(inspection: inspection::Inspection) -> Inspection {
    use inspection::ItemVerdict;
    let objections = inspection
        .items
        .iter()
        .filter(|item| matches!(item.verdict(), ItemVerdict::Fail | ItemVerdict::Refer))
        .map(|item| format!("{} {}: {}", item.item, item.position, item.reason).replace(" :", ":"))
        .take(20)
        .collect();

    let damage = if inspection.findings_dismissed_because.is_empty() {
        reported_damage(&inspection.items)
    } else {
        Vec::new()
    };
    let battery_soh_percent = inspection
        .items
        .iter()
        .find(|item| item.item == "ev.state_of_health")
        .and_then(|item| item.value);

    // The evidence has the damage as a value of its own, and its digest must not change.
    let verdict = match inspection.verdict() {
        inspection::Verdict::DamageFound => inspection::Verdict::PassedWithWarnings,
        verdict => verdict,
    };
    let verdict = enum_name(verdict.as_str_name(), "VERDICT_");
    let report = inspection.report.unwrap_or_default();
    let photograph = report
        .evidence
        .iter()
        .find(|evidence| evidence.shot == "front_left")
        .or_else(|| report.evidence.first())
        .map_or_default(|evidence| evidence.sha256.clone());
    let car = report.vehicle.unwrap_or_default();
    let form = inspection
        .has_measured_values
        .map(|has_measured_values| ReportForm {
            is_signed: inspection.signature.is_some(),
            has_measured_values,
            has_photographs: report.evidence.iter().any(|file| file.shot != REPORT_SHOT),
        });

    Inspection {
        id: inspection.id,
        report_number: report.report_number,
        standard: report.standard,
        date: convert_date(report.date),
        valid_until: convert_date(report.valid_until),
        verdict,
        client: report.client,
        sha256: inspection.report_sha256,
        under_review: inspection.under_review,
        accredited: !inspection.accreditations.is_empty(),
        odometer: car
            .odometer
            .as_ref()
            .filter(|odometer| odometer.value.is_some())
            .and_then(|odometer| parse_odometer(odometer).ok()),
        engine_number: car.engine_number,
        colour: car.colour,
        photograph,
        objections,
        damage,
        battery_id: car.battery_id,
        battery_soh_percent,
        confirmation_asked: inspection.confirmation_asked,
        confirms: inspection.confirms,
        body: inspection.issuing_body.map(convert_issuing_body),
        registration: report.registration.map(convert_attested_registration),
        axles: Some(car.axles).filter(|axles| *axles > 0),
        paper_issuer: None,
        form,
    }
}

/// The kinds of earlier damage that the inspector found: `structural`, `flood` or `fire`.
pub(super) fn reported_damage(items: &[inspection::ItemResult]) -> Vec<String> {
    use inspection::ItemVerdict::{Fail, Refer, Warn};

    // An item that the inspector left out can also get `Warn`. That is no sign of damage.
    items
        .iter()
        .filter(|item| matches!(item.verdict(), Warn | Refer | Fail) && !item.unanswered())
        .filter_map(|item| FindingKind::of_unmet_item(&item.item)?.to_damage())
        .map(str::to_owned)
        .collect()
}

fn convert_issuing_body(body: inspection::IssuingBody) -> IssuingBody {
    let admitted_by = if body.admitted_by() == inspection::AdmittedBy::Authority {
        AdmittedBy::Authority
    } else {
        AdmittedBy::OwnTenant
    };

    IssuingBody {
        name: body.name,
        organisation: body.organisation,
        is_admitted_but_unsigned: body.admitted_by_authority
            && admitted_by != AdmittedBy::Authority,
        admitted_by,
    }
}

fn convert_attested_registration(
    attested: inspection::RegistrationAttestation,
) -> AttestedRegistration {
    AttestedRegistration {
        steering: steering_side_to_lhd_or_rhd(&enum_name(
            attested.steering().as_str_name(),
            "STEERING_",
        )),
        first_registered: convert_date(attested.first_registered),
        manufactured: convert_date(attested.manufactured),
        use_nature: attested.use_nature,
    }
}
