//! Compares a judged report with the registered vehicle, the body's own verdict, and the required photographs.

use tongguan_rpc::{Violation, violation};
use tongguan_vocabulary::FieldFault;

use super::validation::ReportValidator;
use crate::config::MismatchPolicy;
use crate::domain::anomaly::{AnomalyKind, SuspiciousPattern};
use crate::domain::assess::Assessment;
use crate::domain::inspection::{Inspection, VerdictComparison, compare_verdicts};
use crate::domain::inspection_body::InspectionBody;
use crate::domain::notice::{Notice, NoticeCode};
use crate::domain::registry_comparison::{RegisteredVehicle, find_differences_from_registry};
use crate::domain::report::{FindingResult, Report};
use crate::domain::verdict::{ItemVerdict, Verdict};
use crate::error::{Error, UnconfirmedDifference};

/// The shot with the pages of the report; it does not show the vehicle.
const REPORT_PAGES_SHOT: &str = "report";

impl ReportValidator {
    /// Lists what a report lacks without being invalid: checks, uploaded files, required photographs, and the battery's id.
    /// A partial retest is not a complete inspection, and needs no full set of photographs.
    pub(super) fn collect_completeness_notices(
        &self,
        report: &Report,
        assessment: &Assessment,
        stored_hashes: &[String],
        is_complete_inspection: bool,
    ) -> Vec<Notice> {
        let mut notices = Vec::new();

        let unchecked: Vec<&str> = report
            .findings
            .iter()
            .filter(|finding| finding.found == FindingResult::NotApplicable)
            .map(|finding| finding.item.as_str())
            .filter(|id| {
                let mut results = assessment.items.iter();
                results.any(|result| result.item == *id && result.is_unanswered())
            })
            .collect();
        if !unchecked.is_empty() {
            let text = format!(
                "these items cannot be absent, so \"not applicable\" counts as not checked: {}",
                unchecked.join(", ")
            );
            notices.push(Notice::new(NoticeCode::ItemCannotBeAbsent, text));
        }

        let unstored_count = report
            .evidence
            .iter()
            .filter(|evidence| !stored_hashes.contains(&evidence.sha256))
            .count();
        if unstored_count > 0 {
            let text =
                format!("the bytes of {unstored_count} piece(s) of evidence are not stored here");
            notices.push(Notice::new(NoticeCode::EvidenceNotStored, text));
        }

        let missing = self.find_missing_photos(report);
        if is_complete_inspection && !missing.is_empty() {
            let text = format!("no evidence shows {}", missing.join(", "));
            notices.push(Notice::new(NoticeCode::ShotsMissing, text));
        }

        if report.vehicle.powertrain.is_plug_in() && report.vehicle.battery_id.is_empty() {
            let text = "the traction battery is not identified";
            notices.push(Notice::new(NoticeCode::BatteryIdMissing, text));
        }

        notices
    }

    /// The kinds of photographs that the catalogue asks for and the report lacks.
    pub(super) fn find_missing_photos(&self, report: &Report) -> Vec<&str> {
        self.catalogues
            .in_force_on(report.test_date())
            .shots
            .iter()
            .map(String::as_str)
            .filter(|shot| {
                report
                    .evidence
                    .iter()
                    .all(|evidence| evidence.shot != *shot)
            })
            .collect()
    }

    /// Hashes of the report's files that are documents, not photographs of the vehicle: scanned report pages, and anything
    /// whose kind (`shot`) is not among the catalogue's required photographs. Many reports may share one document.
    pub(super) fn hashes_of_non_vehicle_evidence(&self, report: &Report) -> Vec<String> {
        let shots = &self.catalogues.in_force_on(report.test_date()).shots;
        report
            .evidence
            .iter()
            .filter(|evidence| {
                evidence.shot == REPORT_PAGES_SHOT || !shots.contains(&evidence.shot)
            })
            .map(|evidence| evidence.sha256.clone())
            .collect()
    }

    /// Detects a correction that a body submits while it is suspended. That is allowed, but a person must check the
    /// correction.
    pub(super) fn detect_correction_by_suspended_body(
        &self,
        inspection: &Inspection,
        body: &InspectionBody,
    ) -> Option<SuspiciousPattern> {
        let replaced = inspection.supersedes?;
        let suspension = body.suspension_on(self.clock_and_ids.clock.today_in_china())?;
        let explanation = format!(
            "the body is suspended since {} and corrects what it reported before: {}",
            suspension.from, suspension.reason
        );
        Some(SuspiciousPattern {
            requires_review: true,
            related: vec![replaced],
            ..SuspiciousPattern::new(AnomalyKind::CorrectedInSuspension, explanation)
        })
    }

    /// Compares the inspected vehicle with the registered one. A difference for which the body fails the car is stored. Depending
    /// on the configuration, any other refuses the report, or refers it to a person and adds an anomaly to `patterns`.
    pub(super) fn compare_vehicle_with_registry(
        &self,
        inspection: &mut Inspection,
        registered: &RegisteredVehicle,
        patterns: &mut Vec<SuspiciousPattern>,
    ) -> Result<(), Error> {
        let report = &inspection.report;
        let mut differences = find_differences_from_registry(&report.vehicle, registered);
        if differences.is_empty() {
            return Ok(());
        }
        let fields: Vec<&str> = differences
            .iter()
            .map(|difference| difference.field.as_str())
            .collect();
        let text = format!(
            "the vehicle differs from the one registered in {}",
            fields.join(", ")
        );

        match self.config.on_vehicle_mismatch {
            MismatchPolicy::Record => {
                patterns.push(SuspiciousPattern::new(
                    AnomalyKind::VehicleMismatch,
                    text.clone(),
                ));
            }
            MismatchPolicy::Refuse => {
                let unconfirmed: Vec<_> = differences
                    .iter()
                    .filter(|difference| !difference.is_confirmed_by(report))
                    .map(|difference| UnconfirmedDifference {
                        field: difference.field.clone(),
                        identity_item: difference.identity_item(),
                    })
                    .collect();
                if !unconfirmed.is_empty() {
                    return Err(Error::VehicleMismatch(unconfirmed));
                }

                // A body must read each value on the car, and must not learn it from a dry run.
                for difference in &mut differences {
                    difference.registered.clear();
                }
            }
        }

        inspection.verdict = inspection.verdict.max(Verdict::Referred);
        inspection
            .notices
            .push(Notice::new(NoticeCode::VehicleMismatch, text));
        inspection.differences = differences;
        Ok(())
    }

    /// Compares the verdict that the body claims with the one computed from its measurements. Depending on the
    /// configuration, a contradiction refuses the report, or refers it to a person and adds an anomaly to `patterns`.
    pub(super) fn compare_claimed_with_computed_verdict(
        &self,
        inspection: &mut Inspection,
        patterns: &mut Vec<SuspiciousPattern>,
    ) -> Result<(), Error> {
        let computed = inspection.assessment.verdict;
        let Some(claimed) = inspection.report.claimed else {
            return Ok(());
        };

        let comparison = compare_verdicts(claimed, computed);
        let claimed = claimed.as_str();
        let computed = computed.as_str();
        let notices = &mut inspection.notices;

        match comparison {
            VerdictComparison::Agrees => return Ok(()),
            VerdictComparison::Stricter => {
                let text =
                    format!("the body states {claimed}, the measured values come to {computed}");
                notices.push(Notice::new(NoticeCode::BodyIsStricter, text));
            }
            // A body may fail a car by a clause of the standard that the catalogue lacks, so only a milder verdict is refused.
            VerdictComparison::Contradicts
                if self.config.on_verdict_mismatch == MismatchPolicy::Refuse
                    && inspection.assessment.verdict == Verdict::Failed =>
            {
                return Err(Error::VerdictMismatch {
                    claimed,
                    computed,
                    items: describe_failed_items(&inspection.assessment),
                });
            }
            VerdictComparison::Contradicts => {
                let text =
                    format!("the body claims {claimed}, the measured values come to {computed}");
                notices.push(Notice::new(NoticeCode::VerdictMismatch, text.clone()));
                patterns.push(SuspiciousPattern::new(AnomalyKind::VerdictMismatch, text));
            }
        }

        // Any disagreement turns a pass into a referral to a person. A failure stays, because it is the greater verdict.
        inspection.verdict = inspection.verdict.max(Verdict::Referred);
        Ok(())
    }
}

/// Sets a report aside if it could harm a holder who did not order it, so that nobody bans a rival's car or rewrites its mileage.
/// `current` are the car's other reports.
pub(super) fn compare_client_with_holder(
    inspection: &mut Inspection,
    body: &InspectionBody,
    registered: &RegisteredVehicle,
    current: &[Inspection],
) {
    if !inspection.lacks_order_of(&registered.holder, &body.invited_by)
        || !inspection.could_harm_holder(current)
    {
        return;
    }

    inspection.is_unordered = true;
    let text = "another company than the exporter that holds this car is the client or invited the body, so an officer decides on \
                any defects, and this report does not count as the car's inspection; if the client is mistyped, supersede the report";
    inspection
        .notices
        .push(Notice::new(NoticeCode::NotOrderedByHolder, text));
}

/// Explains a refused verdict: one violation for the claimed verdict, and one for each item that fails.
fn describe_failed_items(assessment: &Assessment) -> Vec<Violation> {
    let failures = assessment
        .items
        .iter()
        .filter(|item| item.verdict == ItemVerdict::Fail)
        .map(|item| {
            violation(
                if item.position.is_empty() {
                    format!("report[{}]", item.item)
                } else {
                    format!("report[{}@{}]", item.item, item.position)
                },
                FieldFault::item_failed(format!("{} (limit: {})", item.reason, item.limit)),
            )
        });
    let claimed = violation(
        "report.claimed_verdict",
        FieldFault::contradictory("differs from the computed verdict"),
    );

    std::iter::once(claimed).chain(failures).collect()
}
