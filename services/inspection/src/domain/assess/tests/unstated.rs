//! Tests that missing values and missing answers never count as a pass.

use super::*;

/// Changes a measurement to the form of a client that leaves out a 0, or forgot the value.
fn clear_value(report: &mut Report, item: &str, position: &str) {
    set_measurement(report, item, position, 0.0);
    for measured in &mut report.measurements {
        measured.is_zero = false;
    }
}

/// Verdict of the report, with verdict and value of the item at its first position.
fn verdicts_of(report: &Report, item: &str) -> (Verdict, ItemVerdict, Option<f64>) {
    let judged = assess_alone(report).unwrap();
    let mut result = judged.items.iter().filter(|result| result.item == item);
    let result = result.find(|result| matches!(result.position.as_str(), "" | "axle1"));
    let result = result.unwrap_or_else(|| panic!("{item}: {judged:?}"));
    (judged.verdict, result.verdict, result.value)
}

#[test]
fn missing_mandatory_value_needs_review_and_explicit_zero_is_assessed() {
    let item = "brake.imbalance";
    let mut car = passing_report(Category::M1);
    set_measurement(&mut car, item, "axle1", 0.0);
    let zero = (Verdict::Passed, ItemVerdict::Pass, Some(0.0));
    assert_eq!(verdicts_of(&car, item), zero, "sent as 0");

    clear_value(&mut car, item, "axle1");
    let open = (Verdict::Referred, ItemVerdict::Refer, None);
    assert_eq!(verdicts_of(&car, item), open);

    add_conforming_finding(&mut car, item);
    assert_eq!(verdicts_of(&car, item), zero, "confirmed by a finding");

    // A confirmed 0 fails if the limit requires more.
    for (item, position) in [
        ("brake.axle_ratio", "axle2"),
        ("headlamp.high_beam", "left"),
        ("tyre.tread", "axle1.left"),
    ] {
        let mut car = passing_report(Category::M1);
        clear_value(&mut car, item, position);
        let unread = assess_alone(&car).unwrap();
        assert_eq!(unread.verdict, Verdict::Referred, "{item}");
        add_conforming_finding(&mut car, item);
        assert_eq!(
            assess_alone(&car).unwrap().verdict,
            Verdict::Failed,
            "{item}"
        );
    }
}

#[test]
fn ratio_from_a_missing_brake_force_needs_review() {
    let mut car = passing_report(Category::M1);
    let imbalance =
        |measured: &Measurement| measured.item == "brake.imbalance" && measured.position == "axle1";
    car.measurements.retain(|measured| !imbalance(measured));
    for (item, number, unit) in [
        ("brake.force_left", 260.0, "daN"),
        ("brake.force_right", 260.0, "daN"),
        ("brake.difference", 0.0, "daN"),
        ("axle.load", 816.0, "kg"),
    ] {
        add_measurement(&mut car, item, "axle1", number, unit);
    }

    let derived = |report: &Report| {
        let judged = assess_alone(report).unwrap();
        judged
            .items
            .into_iter()
            .find(|result| result.item == "brake.imbalance" && result.position == "axle1")
            .unwrap()
            .verdict
    };

    assert_eq!(derived(&car), ItemVerdict::Pass);
    clear_value(&mut car, "brake.difference", "axle1");
    assert_eq!(derived(&car), ItemVerdict::Refer);
    for confirmed in ["brake.difference", "brake.imbalance"] {
        let mut car = car.clone();
        add_conforming_finding(&mut car, confirmed);
        assert_eq!(derived(&car), ItemVerdict::Pass, "{confirmed}");
    }
}

#[test]
fn omitted_expected_item_needs_review() {
    let without = |category, item: &str| {
        let mut report = passing_report(category);
        report.measurements.retain(|measured| measured.item != item);
        report.findings.retain(|finding| finding.item != item);
        assess_alone(&report).unwrap().verdict
    };

    for item in [
        "emission.idle_co",
        "brake.parking_ratio",
        "safety.seat_belts",
        "identity.assembly",
        "emission.obd",
        "history.fire",
    ] {
        assert_eq!(without(Category::M1, item), Verdict::Referred, "{item}");
    }

    assert_eq!(without(Category::M1, "vehicle.odometer"), Verdict::Passed);

    let mut blank_exhaust = passing_report(Category::M1);
    clear_value(&mut blank_exhaust, "emission.idle_co", "");
    assert_eq!(
        assess_alone(&blank_exhaust).unwrap().verdict,
        Verdict::Referred
    );
}

#[test]
fn missing_optional_value_gives_a_warning_and_implausible_zero_is_refused() {
    let mut car = passing_report(Category::M1);
    add_measurement(&mut car, "steering.side_slip", "", 1.0, "m/km");
    clear_value(&mut car, "steering.side_slip", "");
    let warned = (Verdict::PassedWithWarnings, ItemVerdict::Warn, None);
    assert_eq!(verdicts_of(&car, "steering.side_slip"), warned);

    add_measurement(&mut car, "axle.load", "axle1", 1.0, "kg");
    clear_value(&mut car, "axle.load", "axle1");
    let errors = assess_alone(&car).unwrap_err().invalid;
    assert_eq!(errors[0].fault.description, "is not stated");
}

#[test]
fn missing_odometer_or_axle_count_needs_review() {
    let mut car = passing_report(Category::M1);
    car.findings
        .retain(|finding| finding.item != "vehicle.odometer");
    car.vehicle.odometer = Some(Odometer::km(0));
    assert_eq!(assess_alone(&car).unwrap().verdict, Verdict::Referred);
    car.vehicle.odometer_shows_zero = true;
    assert_eq!(assess_alone(&car).unwrap().verdict, Verdict::Passed);
    car.vehicle.odometer_shows_zero = false;
    add_conforming_finding(&mut car, "vehicle.odometer");
    assert_eq!(assess_alone(&car).unwrap().verdict, Verdict::Passed);

    for (category, expected) in [
        (Category::M1, Verdict::Passed),
        (Category::N1, Verdict::Passed),
        (Category::N3, Verdict::Referred),
        (Category::O4, Verdict::Referred),
    ] {
        let mut report = passing_report(category);
        report
            .findings
            .retain(|finding| finding.item != "vehicle.axles");
        report.vehicle.axles_assumed = true;
        assert_eq!(
            assess_alone(&report).unwrap().verdict,
            expected,
            "{category}"
        );
    }
}

#[test]
fn inspectors_finding_cannot_replace_a_required_measurement() {
    let mut car = passing_report(Category::M1);
    add_conforming_finding(&mut car, "glass.transmittance");
    let unmeasured = assess_alone(&car).unwrap_err().invalid;
    assert!(
        unmeasured[0]
            .fault
            .description
            .contains("glass.transmittance")
    );

    let mut car = passing_report(Category::M1);
    add_conforming_finding(&mut car, "tyre.tread");
    assert_eq!(assess_alone(&car).unwrap().verdict, Verdict::Passed);
    car.findings.last_mut().unwrap().found = FindingResult::Nonconforming;
    assert_eq!(assess_alone(&car).unwrap_err().invalid.len(), 1);
}
