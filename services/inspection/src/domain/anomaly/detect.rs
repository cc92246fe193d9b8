//! Detects signs of fraud in an inspection report. Each function compares the report with related inspections, and explains
//! its result with figures.

use tongguan_vocabulary::PartialDate;
use uuid::Uuid;

use super::{
    AnomalyDetectionContext, AnomalyFigure, AnomalyKind, AnomalyThresholds, RelatedInspection,
    SimilarPhotoPair, SuspiciousPattern,
};
use crate::domain::picture;
use crate::domain::report::{Evidence, Report};

/// Runs every fraud check on an inspection report, and returns the patterns that it shows.
pub(crate) fn detect_suspicious_patterns(
    report: &Report,
    context: &AnomalyDetectionContext,
    thresholds: &AnomalyThresholds,
) -> Vec<SuspiciousPattern> {
    let patterns = [
        detect_impossible_test_rate(report, context, thresholds),
        detect_long_pass_streak(context, thresholds),
        detect_measurements_copied_within_tenant(report, context),
        detect_odometer_rollback(report, context),
        detect_retracted_failures(report, context),
    ];

    patterns
        .into_iter()
        .flatten()
        .chain(detect_reused_evidence(report, context))
        .chain(detect_duplicate_photos(report, context))
        .chain(detect_copies_across_tenants(report, context))
        .collect()
}

/// Detects an inspector who starts tests too close together, or reports too many in a day.
fn detect_impossible_test_rate(
    report: &Report,
    context: &AnomalyDetectionContext,
    thresholds: &AnomalyThresholds,
) -> Option<SuspiciousPattern> {
    detect_tests_too_close_in_time(report, context, thresholds)
        .or_else(|| detect_too_many_tests_per_day(report, context, thresholds))
}

/// The number of tests by the report's inspector on its day, including the report itself.
fn count_inspector_tests_on_same_day(context: &AnomalyDetectionContext) -> u32 {
    context.same_day.len() as u32 + 1
}

fn build_daily_test_count_figure(test_count: u32, thresholds: &AnomalyThresholds) -> AnomalyFigure {
    AnomalyFigure::new(
        "tests_of_the_day",
        test_count,
        Some(thresholds.tests_per_day),
        "1",
    )
}

/// Detects other tests that the inspector started within a few minutes of this one.
fn detect_tests_too_close_in_time(
    report: &Report,
    context: &AnomalyDetectionContext,
    thresholds: &AnomalyThresholds,
) -> Option<SuspiciousPattern> {
    let (started_at, _ended_at) = report.times?;
    let min_minutes = thresholds.minutes_between_tests;
    let min_seconds = i64::from(min_minutes) * 60;

    let close_tests: Vec<(i64, Uuid)> = context
        .same_day
        .iter()
        .filter_map(|other| {
            let seconds_apart = (started_at - other.started_at?).whole_seconds().abs();
            (seconds_apart < min_seconds).then_some((seconds_apart, other.id))
        })
        .collect();

    let nearest_seconds = close_tests.iter().map(|(seconds, _)| *seconds).min()?;
    let nearest_minutes = nearest_seconds as f64 / 60.0;

    let inspector = &report.inspector;
    let test_count = count_inspector_tests_on_same_day(context);
    let explanation = format!(
        "inspector {inspector} began {} other test(s) within {min_minutes} minutes of this one on {}, the nearest \
             {nearest_minutes:.1} minutes away, and reported {test_count} test(s) of that day",
        close_tests.len(),
        report.date
    );
    Some(SuspiciousPattern {
        related: close_tests.iter().map(|(_, id)| *id).collect(),
        figures: vec![
            AnomalyFigure::count("tests_too_close", close_tests.len()),
            AnomalyFigure::new(
                "minutes_to_the_nearest",
                nearest_minutes,
                Some(f64::from(min_minutes)),
                "min",
            ),
            build_daily_test_count_figure(test_count, thresholds),
        ],
        ..SuspiciousPattern::new(AnomalyKind::ImpossiblePace, explanation)
    })
}

/// Detects an inspector who reports more tests in one day than the threshold allows.
fn detect_too_many_tests_per_day(
    report: &Report,
    context: &AnomalyDetectionContext,
    thresholds: &AnomalyThresholds,
) -> Option<SuspiciousPattern> {
    let test_count = count_inspector_tests_on_same_day(context);
    let max_tests = thresholds.tests_per_day;
    if test_count <= max_tests {
        return None;
    }

    let explanation = format!(
        "inspector {} reported {test_count} tests on {}, more than {max_tests}",
        report.inspector, report.date
    );
    Some(SuspiciousPattern {
        figures: vec![build_daily_test_count_figure(test_count, thresholds)],
        ..SuspiciousPattern::new(AnomalyKind::ImpossiblePace, explanation)
    })
}

/// Detects an inspection body that passes very many vehicles in a row.
fn detect_long_pass_streak(
    context: &AnomalyDetectionContext,
    thresholds: &AnomalyThresholds,
) -> Option<SuspiciousPattern> {
    let streak = context.passes_in_a_row;
    let limit = thresholds.passes_in_a_row;

    // Raised only at each multiple of the limit, so that a good body does not flood the review queue.
    let reaches_limit = limit > 0 && streak > 0 && streak.is_multiple_of(limit);
    reaches_limit.then(|| SuspiciousPattern {
        figures: vec![AnomalyFigure::new("passes_in_a_row", streak, Some(limit), "1")],
        ..SuspiciousPattern::new(
            AnomalyKind::AllPass,
            format!(
                "the last {streak} reports of this body passed without one failure or referral; {limit} in a row are looked at"
            ),
        )
    })
}

/// From this many values on, two reports are not equal by chance, even for two new cars of one model. A road test stays below
/// it: its few round values (deceleration, lamps, idle) do repeat.
const MIN_DISTINCTIVE_VALUES: usize = 6;

/// True if the report has too many measured values to equal another by chance.
fn has_enough_values_to_prove_copying(report: &Report) -> bool {
    // New tyres of one kind have the same tread depth.
    let count = report
        .measurements
        .iter()
        .filter(|measurement| measurement.item != "tyre.tread")
        .count();
    count >= MIN_DISTINCTIVE_VALUES
}

/// Detects other vehicles of this tenant whose reports have exactly the same measured values.
fn detect_measurements_copied_within_tenant(
    report: &Report,
    context: &AnomalyDetectionContext,
) -> Option<SuspiciousPattern> {
    let others: Vec<&RelatedInspection> = context
        .same_values
        .iter()
        .filter(|other| is_other_car_in_same_tenant(report, other))
        .collect();

    (!others.is_empty()).then(|| SuspiciousPattern {
        requires_review: has_enough_values_to_prove_copying(report),
        related: others.iter().map(|other| other.id).collect(),
        figures: vec![
            AnomalyFigure::count("equal_values", report.measurements.len()),
            AnomalyFigure::count("reports_of_other_vehicles", others.len()),
        ],
        ..SuspiciousPattern::new(
            AnomalyKind::ClonedValues,
            format!(
                "all {} measured values equal those of {} report(s) of other vehicles, such as {}",
                report.measurements.len(),
                others.len(),
                others[0].vin
            ),
        )
    })
}

/// Detects an odometer that shows less than the highest earlier reading.
fn detect_odometer_rollback(
    report: &Report,
    context: &AnomalyDetectionContext,
) -> Option<SuspiciousPattern> {
    let current = report.odometer()?;
    let highest = context
        .readings
        .iter()
        .filter(|reading| reading.day.last() <= report.test_date())
        .max_by_key(|reading| reading.odometer.to_km())?;

    let rollback_km = highest.odometer.to_km().saturating_sub(current.to_km());
    if rollback_km == 0 {
        return None;
    }

    let explanation = format!(
        "the odometer shows {current} and showed {} on {}: {rollback_km} km less",
        highest.odometer, highest.day
    );
    Some(SuspiciousPattern {
        related: highest.inspection.into_iter().collect(),
        figures: vec![
            AnomalyFigure::new(
                "odometer",
                current.to_km(),
                Some(highest.odometer.to_km()),
                "km",
            ),
            AnomalyFigure::new("went_back", rollback_km, Some(0), "km"),
        ],
        ..SuspiciousPattern::new(AnomalyKind::OdometerWentBack, explanation)
    })
}

/// Detects that the inspection body withdrew or replaced a failed inspection of this vehicle from the report's day or
/// later. Such a failure may have been removed so that this report counts as the newest.
fn detect_retracted_failures(
    report: &Report,
    context: &AnomalyDetectionContext,
) -> Option<SuspiciousPattern> {
    let later_failures: Vec<_> = context
        .retracted_failures
        .iter()
        .filter(|(day, _)| day.first() >= report.test_date())
        .copied()
        .collect();
    (!later_failures.is_empty()).then(|| build_retracted_failures_pattern(&later_failures))
}

/// Builds the anomaly for an inspection that counts only because failed inspections were withdrawn. `failures` holds the
/// test day and id of each.
pub(crate) fn build_retracted_failures_pattern(
    failures: &[(PartialDate, Uuid)],
) -> SuspiciousPattern {
    let days: Vec<_> = failures.iter().map(|(day, _)| day.to_string()).collect();
    SuspiciousPattern {
        requires_review: true,
        related: failures.iter().map(|(_, id)| *id).collect(),
        figures: vec![AnomalyFigure::count("failures_taken_back", failures.len())],
        ..SuspiciousPattern::new(
            AnomalyKind::FailureTakenBack,
            format!(
                "the vehicle failed on {}, which its body took back; this inspection counts in its place",
                days.join(", ")
            ),
        )
    }
}

/// Builds the anomaly for a retest that reuses results of `inspection`, which was tested on `day` and then withdrawn or
/// superseded.
pub(crate) fn build_reused_retracted_results_pattern(
    day: PartialDate,
    inspection: Uuid,
) -> SuspiciousPattern {
    let text = format!("some results are from the inspection on {day}, which its body took back");
    SuspiciousPattern {
        requires_review: true,
        related: vec![inspection],
        ..SuspiciousPattern::new(AnomalyKind::FailureTakenBack, text)
    }
}

/// Builds the anomaly for a pass without figures, after `inspection` of an earlier `day` has arrived with a value that did not pass.
pub(crate) fn build_unmeasured_defect_pattern(
    day: PartialDate,
    inspection: Uuid,
) -> SuspiciousPattern {
    let text = format!("this report does not measure a value that did not pass on {day}");
    SuspiciousPattern {
        requires_review: true,
        related: vec![inspection],
        ..SuspiciousPattern::new(AnomalyKind::VerdictMismatch, text)
    }
}

/// One pattern for each file that a report of another vehicle also uses.
fn detect_reused_evidence(
    report: &Report,
    context: &AnomalyDetectionContext,
) -> Vec<SuspiciousPattern> {
    report
        .evidence
        .iter()
        .filter_map(|evidence| detect_file_reused_within_tenant(report, evidence, context))
        .collect()
}

/// Detects other vehicles of this tenant whose reports contain the same file.
fn detect_file_reused_within_tenant(
    report: &Report,
    evidence: &Evidence,
    context: &AnomalyDetectionContext,
) -> Option<SuspiciousPattern> {
    let others: Vec<&RelatedInspection> = context
        .same_evidence
        .iter()
        .filter(|(hash, _)| *hash == evidence.sha256)
        .map(|(_, other)| other)
        .filter(|other| is_other_car_in_same_tenant(report, other))
        .collect();
    let example = others.first()?;

    // A document, such as a calibration certificate, may rightly belong to many reports.
    let is_document = context.document_hashes.contains(&evidence.sha256);
    let explanation = format!(
        "the evidence {} ({}) belongs to {} report(s) of other vehicles too, such as {}",
        abbreviate_hash(&evidence.sha256),
        evidence.shot,
        others.len(),
        example.vin
    );
    Some(SuspiciousPattern {
        requires_review: !is_document,
        related: others.iter().map(|other| other.id).collect(),
        figures: vec![AnomalyFigure::count(
            "reports_of_other_vehicles",
            others.len(),
        )],
        evidence: vec![evidence.sha256.clone()],
        ..SuspiciousPattern::new(AnomalyKind::EvidenceReused, explanation)
    })
}

fn is_other_car_in_same_tenant(report: &Report, other: &RelatedInspection) -> bool {
    !other.in_other_tenant && other.vin != report.vehicle.vin
}

/// One pattern for each photograph that looks like another vehicle's. [`detect_reused_evidence`] handles equal bytes.
fn detect_duplicate_photos(
    report: &Report,
    context: &AnomalyDetectionContext,
) -> Vec<SuspiciousPattern> {
    report
        .evidence
        .iter()
        .filter_map(|photo| detect_duplicate_photo(report, photo, context))
        .collect()
}

/// Detects photographs of other vehicles in this tenant that look like `photo`, although their bytes differ. In each pair,
/// `mine` is this report's photograph and `theirs` the other; their distance is the number of bits in which their
/// perceptual hashes differ.
fn detect_duplicate_photo(
    report: &Report,
    photo: &Evidence,
    context: &AnomalyDetectionContext,
) -> Option<SuspiciousPattern> {
    let mut duplicates: Vec<&SimilarPhotoPair> = context
        .similar_photos
        .iter()
        .filter(|pair| pair.mine.sha256 == photo.sha256 && pair.theirs.sha256 != photo.sha256)
        .filter(|pair| is_other_car_in_same_tenant(report, &pair.other))
        .filter(|pair| pair.distance() <= picture::MAX_SAME_PICTURE_DISTANCE)
        .collect();
    duplicates.sort_by_key(|pair| (pair.distance(), pair.other.id));
    let nearest = duplicates.first()?;
    let distance = nearest.distance();

    // The report's own photograph comes first, then each look-alike once.
    let mut hashes = vec![photo.sha256.clone()];
    let mut related = Vec::new();
    for pair in &duplicates {
        if !hashes.contains(&pair.theirs.sha256) {
            hashes.push(pair.theirs.sha256.clone());
        }
        if !related.contains(&pair.other.id) {
            related.push(pair.other.id);
        }
    }

    let explanation = format!(
        "the photograph {} ({}) looks like {} of {}: their looks differ in {distance} of {} bits, and up to {} \
         are one picture packed, sized or cropped anew",
        abbreviate_hash(&photo.sha256),
        photo.shot,
        abbreviate_hash(&nearest.theirs.sha256),
        nearest.other.vin,
        picture::HASH_BITS,
        picture::MAX_SAME_PICTURE_DISTANCE,
    );
    Some(SuspiciousPattern {
        // Cars of one model and colour look alike to one camera, so only near copies cause a review.
        requires_review: distance <= picture::MAX_COPY_DISTANCE
            && !context.document_hashes.contains(&photo.sha256),
        related,
        figures: vec![
            AnomalyFigure::new(
                "differing_bits",
                distance,
                Some(picture::MAX_SAME_PICTURE_DISTANCE),
                "1",
            ),
            AnomalyFigure::count("photographs_of_other_vehicles", hashes.len() - 1),
        ],
        evidence: hashes,
        ..SuspiciousPattern::new(AnomalyKind::PhotoDuplicate, explanation)
    })
}

fn abbreviate_hash(sha256: &str) -> &str {
    &sha256[..sha256.len().min(12)]
}

/// All patterns that the report shares with other tenants' reports.
///
/// Only clear copies count, because the reviewer cannot open the other report. No pattern names that report or its vehicle.
fn detect_copies_across_tenants(
    report: &Report,
    context: &AnomalyDetectionContext,
) -> Vec<SuspiciousPattern> {
    let photographs = report
        .evidence
        .iter()
        .filter(|evidence| !context.document_hashes.contains(&evidence.sha256))
        .filter_map(|photograph| {
            detect_file_reused_across_tenants(report, photograph, context)
                .or_else(|| detect_photo_copied_across_tenants(report, photograph, context))
        });

    detect_measurements_copied_across_tenants(report, context)
        .into_iter()
        .chain(photographs)
        .collect()
}

/// True for a vehicle with another VIN in another tenant. The same VIN does not count, because a car that is sold to another
/// tenant may keep its photographs.
fn is_other_car_in_other_tenant(report: &Report, other: &RelatedInspection) -> bool {
    other.in_other_tenant && other.vin != report.vehicle.vin
}

/// Detects a vehicle of another tenant with exactly the same measured values.
fn detect_measurements_copied_across_tenants(
    report: &Report,
    context: &AnomalyDetectionContext,
) -> Option<SuspiciousPattern> {
    let is_copy = has_enough_values_to_prove_copying(report)
        && context
            .same_values
            .iter()
            .any(|other| is_other_car_in_other_tenant(report, other));

    is_copy.then(|| {
        let count = report.measurements.len();
        let explanation =
            format!("all {count} measured values equal those of another vehicle in another tenant");
        SuspiciousPattern {
            requires_review: true,
            figures: vec![AnomalyFigure::count("equal_values", count)],
            ..SuspiciousPattern::new(AnomalyKind::ClonedValues, explanation)
        }
    })
}

/// Detects a vehicle of another tenant whose report contains the same file.
fn detect_file_reused_across_tenants(
    report: &Report,
    photograph: &Evidence,
    context: &AnomalyDetectionContext,
) -> Option<SuspiciousPattern> {
    let is_reused = context.same_evidence.iter().any(|(hash, other)| {
        *hash == photograph.sha256 && is_other_car_in_other_tenant(report, other)
    });

    is_reused.then(|| {
        let explanation = format!(
            "the photograph {} ({}) also belongs to another vehicle in another tenant",
            abbreviate_hash(&photograph.sha256),
            photograph.shot
        );
        SuspiciousPattern {
            requires_review: true,
            evidence: vec![photograph.sha256.clone()],
            ..SuspiciousPattern::new(AnomalyKind::EvidenceReused, explanation)
        }
    })
}

/// Detects a vehicle of another tenant with a near copy of the photograph.
fn detect_photo_copied_across_tenants(
    report: &Report,
    photograph: &Evidence,
    context: &AnomalyDetectionContext,
) -> Option<SuspiciousPattern> {
    let distance = context
        .similar_photos
        .iter()
        .filter(|pair| pair.mine.sha256 == photograph.sha256)
        .filter(|pair| is_other_car_in_other_tenant(report, &pair.other))
        .map(SimilarPhotoPair::distance)
        .min()
        .filter(|distance| *distance <= picture::MAX_COPY_DISTANCE)?;

    let explanation = format!(
        "the photograph {} ({}) is a near copy of one of another vehicle in another tenant",
        abbreviate_hash(&photograph.sha256),
        photograph.shot
    );
    Some(SuspiciousPattern {
        requires_review: true,
        figures: vec![AnomalyFigure::new(
            "differing_bits",
            distance,
            Some(picture::MAX_COPY_DISTANCE),
            "1",
        )],
        evidence: vec![photograph.sha256.clone()],
        ..SuspiciousPattern::new(AnomalyKind::PhotoDuplicate, explanation)
    })
}
