//! Retests: within the allowed days, results that passed before are taken over.

use std::collections::HashMap;

use tongguan_vocabulary::{PartialDate, Vin};
use uuid::Uuid;

use crate::domain::assess::retest::{EarlierInspectionResults, partial_retest_deadline};
use crate::domain::assess::{Assessment, ReportErrors, assess_report};
use crate::domain::catalogue::{Catalogue, InspectionStandard};
use crate::domain::inspection::Inspection;
use crate::domain::inspection_body::InspectionBody;
use crate::domain::report::Report;
use crate::store::InspectionVersions;

/// An assessment, and the last day on which results of an earlier inspection are valid, if it uses some.
pub(super) type AssessmentWithRetestDeadline = (Assessment, Option<PartialDate>);

/// Why a report cannot be judged, neither alone nor with the results of an earlier inspection.
#[derive(Default)]
pub(super) struct AssessmentFailure {
    pub(super) errors: ReportErrors,
    /// Why the results of the repeated inspection may not be reused.
    pub(super) retest_refusal: Option<String>,
}

/// The inspection that a report repeats, with what decides whether its results may be reused.
#[derive(Clone, Copy)]
pub(super) struct RepeatedInspection<'a> {
    pub(super) first: &'a Inspection,
    /// The body of the new report.
    pub(super) body: &'a InspectionBody,
    /// The newest inspection of the vehicle between the two tests.
    pub(super) newest: Option<&'a Inspection>,
}

/// Judges a report on its own. If it is incomplete and a partial retest is allowed, judges it again with the missing
/// results taken from the inspection that it repeats.
pub(super) fn assess_with_earlier_results(
    catalogue: &Catalogue,
    standard: &InspectionStandard,
    report: &Report,
    repeated: Option<RepeatedInspection>,
) -> Result<AssessmentWithRetestDeadline, AssessmentFailure> {
    let alone = assess_report(catalogue, standard, report, None);
    let is_complete = alone.as_ref().is_ok_and(Assessment::is_complete);

    let mut refusal = None;
    if let Some(RepeatedInspection {
        first,
        body,
        newest,
    }) = repeated
        && !is_complete
        && body.retest_days > 0
    {
        match partial_retest_deadline(
            first,
            newest,
            body,
            &standard.id,
            catalogue,
            report.test_date(),
        ) {
            Ok(deadline) => {
                return assess_report(
                    catalogue,
                    standard,
                    report,
                    Some(EarlierInspectionResults::from_inspection(first)),
                )
                .map(|combined| (combined, Some(deadline.into())))
                .map_err(|errors| AssessmentFailure {
                    errors,
                    retest_refusal: None,
                });
            }
            Err(reason) => {
                refusal = Some(format!(
                    "items that passed before must be tested again: {reason}"
                ));
            }
        }
    }

    alone
        .map(|assessment| (assessment, None))
        .map_err(|errors| AssessmentFailure {
            errors,
            retest_refusal: refusal,
        })
}

/// The versions of the vehicle's inspections on which a partial retest relies, so that the commit can detect a change
/// meanwhile. `None` if the report reuses no earlier results.
pub(super) fn versions_that_retest_depends_on(
    retest: &Inspection,
    earlier: &HashMap<Uuid, Inspection>,
    current: &HashMap<Vin, Vec<Inspection>>,
) -> Option<InspectionVersions> {
    // Only a report that reuses results has this date.
    retest.retest_until?;
    let first = earlier.get(&retest.report.reinspection_of?)?;

    let of_vehicle = current.get(&retest.report.vehicle.vin);
    let mut versions = list_versions(of_vehicle.map_or(&[], Vec::as_slice));
    // The first inspection was read before the others, and may have changed between the two reads.
    versions.insert(first.id, first.version);
    Some(versions)
}

/// The version of each of these inspections.
pub(super) fn list_versions(inspections: &[Inspection]) -> InspectionVersions {
    inspections
        .iter()
        .map(|inspection| (inspection.id, inspection.version))
        .collect()
}
