//! Converts and checks the values that an exporter enters from an inspection report on paper.

use tongguan_api::clearance::v1 as pb;
use tongguan_rpc::Violations;
use tongguan_vocabulary::FieldFault;
use tongguan_vocabulary::evidence::normalise_identifier;

use crate::domain::cases::document::InspectionResult;
use crate::domain::cases::{DocumentContent, DocumentKind};

const DAMAGE_KINDS: [&str; 3] = ["fire", "flood", "structural"];
const STANDARDS: [&str; 2] = ["WM/T 8-2022", "WM/T 9-2022"];

/// The fields beside the statements that a report on paper needs, in a document or in a scan.
pub(crate) struct ReportHeader<'a> {
    pub(crate) code: &'a str,
    pub(crate) issuer: &'a str,
    pub(crate) number: &'a str,
    pub(crate) has_date: bool,
}

/// Checks that a report with a result has all that the rules read, and gives its standard the usual spelling.
pub(crate) fn check_paper_report(
    violations: &mut Violations,
    path: &str,
    header: &ReportHeader<'_>,
    statements: &mut DocumentContent,
) {
    if statements.inspection_result.is_none() {
        return;
    }
    if header.code != DocumentKind::InspectionReport.code() {
        violations.add(
            format!("{path}.statements.inspection_result"),
            FieldFault::contradictory("belongs only to an inspection-report"),
        );
        return;
    }

    for (name, is_stated) in [
        ("issuer", !header.issuer.trim().is_empty()),
        ("number", !header.number.trim().is_empty()),
        ("issued", header.has_date),
        ("statements.owner_name", !statements.owner_name.is_empty()),
        ("statements.standard", !statements.standard.is_empty()),
    ] {
        violations.required(&format!("{path}.{name}"), is_stated.then_some(()));
    }

    let typed = normalise_identifier(&statements.standard);
    if let Some(standard) = STANDARDS
        .into_iter()
        .find(|standard| normalise_identifier(standard) == typed)
    {
        standard.clone_into(&mut statements.standard);
    }
}

pub(super) fn decode_inspection_result(
    violations: &mut Violations,
    path: &str,
    message: &pb::InspectionResult,
) -> InspectionResult {
    let field = |name: &str| format!("{path}.{name}");

    let are_kinds_known = message
        .damage
        .iter()
        .all(|kind| DAMAGE_KINDS.contains(&kind.as_str()));
    violations.check(are_kinds_known, &field("damage"), || {
        FieldFault::not_one_of(&DAMAGE_KINDS)
    });
    let is_percentage = message
        .battery_health_percent
        .is_none_or(|percent| (1.0..=100.0).contains(&percent));
    violations.check(is_percentage, &field("battery_health_percent"), || {
        FieldFault::out_of_range(1, 100, "is not between 1 and 100")
    });

    InspectionResult {
        passed: violations
            .required(&field("passed"), message.passed)
            .unwrap_or_default(),
        identity_matches: violations
            .required(&field("identity_matches"), message.identity_matches)
            .unwrap_or_default(),
        damage: DAMAGE_KINDS
            .into_iter()
            .map(str::to_owned)
            .filter(|kind| message.damage.contains(kind))
            .collect(),
        accreditation_number: violations.text(
            &field("accreditation_number"),
            &message.accreditation_number,
            100,
        ),
        battery_health_percent: message.battery_health_percent,
    }
}

pub(super) fn encode_inspection_result(result: InspectionResult) -> pb::InspectionResult {
    pb::InspectionResult {
        passed: Some(result.passed),
        identity_matches: Some(result.identity_matches),
        damage: result.damage,
        accreditation_number: result.accreditation_number,
        battery_health_percent: result.battery_health_percent,
    }
}
