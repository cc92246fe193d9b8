//! Tests of repeated inspections in which only the failed items are tested again.

use std::sync::LazyLock;

use super::*;

/// A truck with twin tyres on its second axle. One inner tyre has the given tread, and the brakes of the first axle are weak.
fn twin_tyre_truck(tread: f64) -> Report {
    let mut truck = passing_report(Category::N3);
    set_measurement(&mut truck, "brake.axle_ratio", "axle1", 50.0);
    truck
        .measurements
        .retain(|entry| entry.item != "tyre.tread" || entry.position.starts_with("axle1"));
    for (position, tread) in [
        ("axle2.left.inner", tread),
        ("axle2.left.outer", 5.0),
        ("axle2.right.inner", 5.0),
        ("axle2.right.outer", 5.0),
    ] {
        add_measurement(&mut truck, "tyre.tread", position, tread, "mm");
    }
    truck
}

/// Judges a report with only the brakes of the first axle, and these treads, after the first report.
fn assess_retest(first: &Assessment, treads: &[&str]) -> Result<Assessment, ReportErrors> {
    let mut again = passing_report(Category::N3);
    again.findings.clear();
    again
        .measurements
        .retain(|entry| entry.item.starts_with("brake.") && entry.position == "axle1");
    for position in treads {
        add_measurement(&mut again, "tyre.tread", position, 6.0, "mm");
    }
    let catalogue = latest_catalogue();
    let standard = catalogue.standard(&again.standard).unwrap();
    super::super::assess_report(catalogue, standard, &again, Some(earlier_results(first)))
}

fn earlier_results(first: &Assessment) -> EarlierInspectionResults<'_> {
    static TRUCK: LazyLock<Vehicle> = LazyLock::new(|| sample_vehicle(Category::N3));
    EarlierInspectionResults {
        id: Uuid::from_u128(1),
        items: &first.items,
        vehicle: &TRUCK,
        retest: None,
    }
}

#[test]
fn retest_reuses_results_of_twin_tyres_that_passed() {
    let first = assess_alone(&twin_tyre_truck(5.0)).unwrap();
    assert_eq!(first.verdict, Verdict::Failed);
    assert!(
        !earlier_results(&first)
            .needs_retest(latest_catalogue().item("tyre.tread").unwrap(), "axle2.left")
    );

    let second = assess_retest(&first, &[]).unwrap();
    assert_eq!(second.verdict, Verdict::Passed);
    let twins = second
        .items
        .iter()
        .filter(|entry| entry.position.starts_with("axle2.") && entry.taken_from.is_some());
    assert_eq!(twins.count(), 4);
}

#[test]
fn a_worn_twin_tyre_is_tested_again() {
    let first = assess_alone(&twin_tyre_truck(1.0)).unwrap();
    let earlier = earlier_results(&first);
    assert!(earlier.needs_retest(latest_catalogue().item("tyre.tread").unwrap(), "axle2.left"));
    assert!(!earlier.needs_retest(
        latest_catalogue().item("tyre.tread").unwrap(),
        "axle2.right"
    ));

    let missing = assess_retest(&first, &[]).unwrap_err().missing;
    assert_eq!(missing.len(), 1, "{missing:?}");
    let description = &missing[0].fault.description;
    assert!(description.starts_with("tyre.tread at axle2.left is missing"));

    let second = assess_retest(&first, &["axle2.left.inner"]).unwrap();
    assert_eq!(second.verdict, Verdict::Passed);
}

/// Replaces the brake ratios of an axle with the force of each wheel, and the load of the axle if it was weighed.
fn set_bench_forces(report: &mut Report, axle: &str, force: f64, load: Option<f64>) {
    report
        .measurements
        .retain(|entry| entry.position != axle || !entry.item.starts_with("brake."));
    for side in ["brake.force_left", "brake.force_right"] {
        add_measurement(report, side, axle, force, "daN");
    }
    add_measurement(report, "brake.difference", axle, 10.0, "daN");
    if let Some(load) = load {
        add_measurement(report, "axle.load", axle, load, "kg");
    }
}

/// Judges a report after the first one, which did not pass.
fn assess_after_failure(first: &Report, again: &Report) -> Result<Assessment, ReportErrors> {
    let before = assess_alone(first).unwrap();
    assert_eq!(before.verdict, Verdict::Failed);
    let earlier = EarlierInspectionResults {
        vehicle: &first.vehicle,
        ..earlier_results(&before)
    };
    let catalogue = latest_catalogue();
    let standard = catalogue.standard(&again.standard).unwrap();
    super::super::assess_report(catalogue, standard, again, Some(earlier))
}

/// Finds the result of an item at a position.
fn find_result<'a>(assessment: &'a Assessment, item: &str, position: &str) -> &'a ItemResult {
    assessment
        .items
        .iter()
        .find(|result| result.item == item && result.position == position)
        .unwrap()
}

#[test]
fn retest_with_only_brake_forces_reuses_the_earlier_axle_load() {
    let mut sent = passing_report(Category::M1);
    set_bench_forces(&mut sent, "axle1", 200.0, Some(800.0));
    set_bench_forces(&mut sent, "axle2", 250.0, Some(800.0));

    let mut again = sent.clone();
    again.findings.clear();
    again.measurements.clear();
    add_measurement(&mut again, "brake.parking_ratio", "", 25.0, "%");
    let untested = assess_after_failure(&sent, &again);
    assert!(untested.is_err(), "the brakes were not tested again");

    set_bench_forces(&mut again, "axle1", 300.0, None);
    let second = assess_after_failure(&sent, &again).unwrap();
    assert_eq!(second.verdict, Verdict::Passed);
    let is_taken =
        |item: &str, position: &str| find_result(&second, item, position).taken_from.is_some();
    assert!(is_taken("axle.load", "axle1") && is_taken("brake.axle_ratio", "axle2"));
    assert!(!is_taken("brake.axle_ratio", "axle1") && !is_taken("brake.total_ratio", ""));
}

#[test]
fn retest_judges_new_brake_forces_even_if_the_axle_passed_before() {
    let mut unweighed = passing_report(Category::M1);
    set_measurement(&mut unweighed, "tyre.tread", "axle1.left", 1.0);
    let mut sent = unweighed.clone();
    set_bench_forces(&mut sent, "axle1", 300.0, Some(800.0));
    set_bench_forces(&mut sent, "axle2", 250.0, Some(800.0));

    let mut again = sent.clone();
    again.findings.clear();
    again.measurements.clear();
    add_measurement(&mut again, "tyre.tread", "axle1.left", 5.0, "mm");
    assert_eq!(
        assess_after_failure(&sent, &again).unwrap().verdict,
        Verdict::Passed
    );

    set_bench_forces(&mut again, "axle1", 200.0, None);
    let second = assess_after_failure(&sent, &again).unwrap();
    let ratio = find_result(&second, "brake.axle_ratio", "axle1");
    assert_eq!(ratio.verdict, ItemVerdict::Fail);
    let total = find_result(&second, "brake.total_ratio", "");
    assert_eq!(total.verdict, ItemVerdict::Refer);

    // Without the load of the axle, nobody can tell whether these forces are enough.
    let missing = assess_after_failure(&unweighed, &again)
        .unwrap_err()
        .missing;
    assert_eq!(missing.len(), 1, "{missing:?}");
    let description = &missing[0].fault.description;
    assert!(description.starts_with("brake.axle_ratio at axle1 is missing"));

    add_measurement(&mut again, "brake.axle_ratio", "axle1", 70.0, "%");
    let errors = assess_after_failure(&sent, &again).unwrap_err().invalid;
    assert_eq!(errors.len(), 1, "{errors:?}");
    assert!(errors[0].fault.description.contains("51.02"), "{errors:?}");
}
