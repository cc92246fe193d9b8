//! Tests of whole reports; the worked examples of the catalogue are in `examples`.

mod examples;
mod properties;
mod retests;
mod unchecked;
mod unstated;

use time::macros::datetime;
use tongguan_vocabulary::Odometer;
use uuid::Uuid;

use super::*;
use crate::domain::catalogue::CatalogueVersions;
use crate::domain::report::{Finding, Measurement};
use crate::domain::vehicle::{Category, Fuel, Powertrain};

fn latest_catalogue() -> &'static Catalogue {
    static BUNDLED: std::sync::OnceLock<std::sync::Arc<CatalogueVersions>> =
        std::sync::OnceLock::new();
    let bundled = BUNDLED.get_or_init(|| CatalogueVersions::bundled().unwrap());
    bundled.find_version("").unwrap()
}

/// Judges a report that repeats no other.
fn assess(
    catalogue: &Catalogue,
    standard: &InspectionStandard,
    report: &Report,
) -> Result<Assessment, ReportErrors> {
    super::assess_report(catalogue, standard, report, None)
}

fn sample_vehicle(category: Category) -> Vehicle {
    let trailer = category.is_trailer();
    Vehicle {
        vin: "LSVWY4180KN246094".parse().unwrap(),
        category,
        engine_number: if trailer {
            String::new()
        } else {
            "EA211-1".to_owned()
        },
        colour: "A".to_owned(),
        plate: String::new(),
        powertrain: if trailer {
            Powertrain::None
        } else {
            Powertrain::Ice
        },
        fuel: (!trailer).then_some(Fuel::Petrol),
        curb_mass_kg: None,
        gross_mass_kg: None,
        axles: 2,
        front_axles: u8::from(!trailer),
        headlamps: None,
        max_speed_kmh: None,
        odometer: (!trailer).then(|| Odometer::km(81_000)),
        odometer_shows_zero: false,
        axles_assumed: false,
        battery_id: String::new(),
        chemistry: None,
        laden: false,
    }
}

fn empty_report(vehicle: Vehicle) -> Report {
    Report {
        body: Uuid::nil(),
        report_number: "R-1".to_owned(),
        standard: if vehicle.category == Category::M1 {
            "WM/T 8-2022"
        } else {
            "WM/T 9-2022"
        }
        .to_owned(),
        date: "2026-02-27".parse().unwrap(),
        times: Some((
            datetime!(2026-02-27 1:00 UTC),
            datetime!(2026-02-27 1:30 UTC),
        )),
        inspector: "I-7".to_owned(),
        vehicle,
        measurements: Vec::new(),
        findings: Vec::new(),
        evidence: Vec::new(),
        claimed: None,
        reinspection_of: None,
        valid_until: None,
        client: String::new(),
        registration: None,
    }
}

fn add_measurement(report: &mut Report, item: &str, position: &str, value: f64, unit: &str) {
    report.measurements.push(Measurement {
        item: item.to_owned(),
        position: position.to_owned(),
        value,
        unit: unit.to_owned(),
        is_zero: value == 0.0,
    });
}

/// A complete report in which every value passes.
fn passing_report(category: Category) -> Report {
    let mut vehicle = sample_vehicle(category);
    vehicle.curb_mass_kg = Some(1_400);
    vehicle.headlamps = Some(2);
    vehicle.max_speed_kmh = Some(170);
    let mut report = empty_report(vehicle);

    for axle in ["axle1", "axle2"] {
        add_measurement(&mut report, "brake.axle_ratio", axle, 65.0, "%");
        add_measurement(&mut report, "brake.imbalance", axle, 8.0, "%");
        for side in ["left", "right"] {
            let wheel = format!("{axle}.{side}");
            add_measurement(&mut report, "tyre.tread", &wheel, 5.0, "mm");
        }
    }

    if !category.is_trailer() {
        for side in ["left", "right"] {
            add_measurement(&mut report, "headlamp.high_beam", side, 22.0, "kcd");
        }
        add_measurement(&mut report, "brake.parking_ratio", "", 25.0, "%");
        add_measurement(&mut report, "emission.idle_co", "", 0.2, "%");
    }

    let vehicle = report.vehicle.clone();
    let facts = VehicleFacts::from_vehicle(&vehicle, None);
    for item in &latest_catalogue().items {
        if item.kind == ItemKind::Checked
            && item.applies_to(&facts)
            && item.id != PERIODIC_INSPECTION
        {
            add_conforming_finding(&mut report, &item.id);
        }
    }
    report
}

fn add_conforming_finding(report: &mut Report, item: &str) {
    report.findings.push(Finding {
        item: item.to_owned(),
        found: FindingResult::Conforming,
        note: String::new(),
    });
}

fn assess_alone(report: &Report) -> Result<Assessment, ReportErrors> {
    let catalogue = latest_catalogue();
    assess(
        catalogue,
        catalogue.standard(&report.standard).unwrap(),
        report,
    )
}

fn set_measurement(report: &mut Report, item: &str, position: &str, number: f64) {
    let measurement = report
        .measurements
        .iter_mut()
        .find(|m| m.item == item && m.position == position)
        .unwrap();
    measurement.value = number;
    measurement.is_zero = number == 0.0;
}

#[test]
fn complete_inspection_report_passes() {
    for category in [Category::M1, Category::N1, Category::N3, Category::O4] {
        let assessment = assess_alone(&passing_report(category)).unwrap();
        assert_eq!(
            assessment.verdict,
            Verdict::Passed,
            "{category}: {assessment:?}"
        );
        assert_eq!(assessment.catalogue, "2027.1.1");
    }
}

#[test]
fn all_missing_items_are_reported_together() {
    let mut empty = empty_report(sample_vehicle(Category::M1));
    empty.vehicle.curb_mass_kg = Some(1_400);

    let errors = assess_alone(&empty).unwrap_err();
    let text = format!("{:?}", errors.missing);
    for needed in [
        "identity.vin",
        "identity.engine_number",
        "brake.axle_ratio at axle2",
        "tyre.tread at axle1.left",
        "headlamp.high_beam at right",
    ] {
        assert!(text.contains(needed), "{needed} in {text}");
    }
    assert_eq!(errors.invalid, []);
    assert!(errors.missing.len() >= 12);
}

#[test]
fn all_invalid_measurements_are_reported_together() {
    let mut report = passing_report(Category::M1);
    report.measurements[0].unit = "kg".to_owned();
    report.measurements[1].value = f64::NAN;
    report.measurements[2].position = "axle9.left".to_owned();
    add_measurement(&mut report, "brake.magic", "", 1.0, "%");
    let duplicate = report.measurements[3].clone();
    report.measurements.push(duplicate);
    report.findings.push(report.findings[0].clone());

    let fields: Vec<_> = assess_alone(&report)
        .unwrap_err()
        .invalid
        .into_iter()
        .map(|error| error.field)
        .collect();
    let last = report.measurements.len() - 1;
    assert_eq!(
        fields,
        [
            "measurements[0].unit".to_owned(),
            "measurements[1].value".to_owned(),
            "measurements[2].position".to_owned(),
            format!("measurements[{}].item", last - 1),
            format!("measurements[{last}].position"),
            format!("findings[{}].item", report.findings.len() - 1),
        ]
    );
}

#[test]
fn value_between_two_interpretations_of_a_limit_needs_review() {
    for (ratio, expected) in [(55.0, true), (50.0, true), (49.9, false), (20.0, false)] {
        let mut truck = passing_report(Category::N1);
        set_measurement(&mut truck, "brake.axle_ratio", "axle2", ratio);
        let verdict = assess_alone(&truck).unwrap().verdict;
        assert_eq!(verdict.is_pass(), expected, "{ratio}");
        assert_ne!(verdict, Verdict::Failed, "{ratio}");
    }

    let mut truck = passing_report(Category::N1);
    set_measurement(&mut truck, "brake.axle_ratio", "axle2", 19.0);
    assert_eq!(assess_alone(&truck).unwrap().verdict, Verdict::Failed);
}

#[test]
fn value_outside_an_unconfirmed_limit_needs_review() {
    for (item, number, unit) in [
        ("steering.side_slip", 9.0, "m/km"),
        ("emission.idle_co", 4.0, "%"),
        ("brake.parking_ratio", 1.0, "%"),
        ("glass.transmittance", 0.0, "%"),
    ] {
        let mut car = passing_report(Category::M1);
        car.measurements.retain(|measured| measured.item != item);
        add_measurement(&mut car, item, "", number, unit);
        let judged = assess_alone(&car).unwrap();
        assert_eq!(judged.verdict, Verdict::Referred, "{item}");
        let result = judged.items.iter().find(|result| result.item == item);
        let reason = &result.unwrap().reason;
        assert!(reason.contains("no source confirms"), "{reason}");
    }
}

#[test]
fn brake_ratios_are_computed_from_forces_and_stated_ratios_must_match() {
    let mut car = passing_report(Category::M1);
    car.measurements
        .retain(|m| !(m.item.starts_with("brake.") && m.position == "axle1"));
    for (item, number, unit) in [
        ("brake.force_left", 2.5, "kN"),
        ("brake.force_right", 240.0, "daN"),
        ("brake.difference", 20.0, "daN"),
        ("axle.load", 0.8, "t"),
    ] {
        add_measurement(&mut car, item, "axle1", number, unit);
    }

    let assessment = assess_alone(&car).unwrap();
    let ratio = assessment
        .items
        .iter()
        .find(|r| r.item == "brake.axle_ratio" && r.position == "axle1");
    let ratio = ratio.unwrap();
    assert!(ratio.derived && (ratio.value.unwrap() - 62.5).abs() < 1e-9);

    add_measurement(&mut car, "brake.axle_ratio", "axle1", 70.0, "%");
    let errors = assess_alone(&car).unwrap_err().invalid;
    assert_eq!(errors.len(), 1);
    assert!(errors[0].fault.description.contains("62.5"), "{errors:?}");
}

#[test]
fn road_test_can_replace_the_brake_bench_test() {
    let mut car = passing_report(Category::M1);
    car.measurements
        .retain(|m| !matches!(m.item.as_str(), "brake.axle_ratio" | "brake.imbalance"));
    assert!(assess_alone(&car).is_err());

    add_measurement(&mut car, "brake.mfdd", "", 6.4, "m/s2");
    assert!(assess_alone(&car).unwrap().verdict.is_pass());

    set_measurement(&mut car, "brake.mfdd", "", 0.0);
    assert_eq!(
        assess_alone(&car).unwrap_err().invalid.len(),
        1,
        "never measured"
    );

    let mut trailer = passing_report(Category::O4);
    trailer
        .measurements
        .retain(|m| !m.item.starts_with("brake."));
    add_measurement(&mut trailer, "brake.mfdd", "", 6.4, "m/s2");
    let missing = assess_alone(&trailer).unwrap_err().missing;
    assert_eq!(missing.len(), 4, "no road test is for trailers");
}

#[test]
fn measurement_at_one_position_leaves_other_positions_missing() {
    let mut short = passing_report(Category::M1);
    short.vehicle.axles = 1;
    short.measurements.retain(|m| !m.position.contains("axle2"));
    let errors = assess_alone(&short).unwrap_err().invalid;
    assert_eq!(errors[0].field, "vehicle.axles");

    for (category, item, from, to, missing) in [
        (Category::O4, "brake.axle_ratio", "axle1", "axle10", "axle1"),
        (
            Category::M1,
            "headlamp.high_beam",
            "left",
            "right.outer",
            "left",
        ),
        (
            Category::N3,
            "tyre.tread",
            "axle2.left",
            "axle2.left.outer",
            "axle2.left.inner",
        ),
    ] {
        let mut report = passing_report(category);
        report.vehicle.axles = 10;
        let mut measurements = report
            .measurements
            .iter_mut()
            .filter(|m| m.item == item && m.position == from);
        measurements.next().unwrap().position = to.to_owned();
        let expected = format!("{item} at {missing} is missing");
        let errors = assess_alone(&report).unwrap_err();
        let named = |errors: &FieldError| errors.fault.description.starts_with(&expected);
        assert!(errors.missing.iter().any(named), "{expected}: {errors:?}");
        assert_eq!(errors.invalid, []);
    }

    let mut four = passing_report(Category::M1);
    four.vehicle.headlamps = Some(4);
    for measured in &mut four.measurements {
        if measured.item == "headlamp.high_beam" {
            measured.position.push_str(".inner");
        }
    }
    let judged = assess_alone(&four).expect("the outer lamps have no main beam");
    assert!(judged.verdict.is_pass());
}

#[test]
fn standard_is_refused_for_a_category_that_it_does_not_cover() {
    let mut bus = passing_report(Category::M3);
    bus.vehicle.curb_mass_kg = Some(9_000);
    bus.standard = "WM/T 8-2022".to_owned();
    assert_eq!(assess_alone(&bus).unwrap_err().invalid[0].field, "standard");
}

#[test]
fn battery_state_of_health_is_recorded_for_an_electric_car() {
    let mut car = passing_report(Category::M1);
    car.vehicle.powertrain = Powertrain::Bev;
    car.vehicle.fuel = None;
    add_measurement(&mut car, "ev.state_of_health", "", 61.0, "%");

    let assessment = assess_alone(&car).unwrap();
    let health = assessment
        .items
        .iter()
        .find(|r| r.item == "ev.state_of_health")
        .unwrap();
    assert_eq!(health.verdict, ItemVerdict::Recorded);
    assert_eq!(health.value, Some(61.0));

    for result in &assessment.items {
        let emission = result.item.starts_with("emission.");
        let judged = result.verdict != ItemVerdict::NotApplicable;
        assert!(!(emission && judged), "{result:?}");
    }
}
