//! Tests of checks that nobody made, and of values that a valid periodic inspection makes optional.

use super::*;

fn verdict_of_item(assessment: &Assessment, item: &str) -> ItemVerdict {
    let result = assessment.items.iter().find(|result| result.item == item);
    result.unwrap().verdict
}

fn report_without_figures(category: Category) -> Report {
    let mut report = passing_report(category);
    report.measurements.clear();
    add_conforming_finding(&mut report, PERIODIC_INSPECTION);
    report
}

#[test]
fn not_applicable_passes_only_for_an_item_that_can_be_absent() {
    let car = passing_report(Category::N3);

    for (index, finding) in car.findings.iter().enumerate() {
        let mut report = car.clone();
        report.findings[index].found = FindingResult::NotApplicable;

        let verdict = assess_alone(&report).map(|assessment| assessment.verdict);

        let expected = match finding.item.as_str() {
            "emission.obd" => Some(Verdict::Passed),
            "identity.vin" | "identity.engine_number" | "identity.appearance" => None,
            _ => Some(Verdict::Referred),
        };
        assert_eq!(verdict.ok(), expected, "{}", finding.item);
    }
}

#[test]
fn valid_periodic_inspection_makes_the_bench_figures_optional() {
    for category in [Category::M1, Category::N3, Category::O4] {
        let mut report = report_without_figures(category);

        let valid = assess_alone(&report).unwrap();
        report.findings.last_mut().unwrap().found = FindingResult::Nonconforming;
        let ended = assess_alone(&report).unwrap_err();

        assert_eq!(valid.verdict, Verdict::Passed, "{category}");
        let mut tyres = valid
            .items
            .iter()
            .filter(|result| result.item == "tyre.tread");
        assert!(tyres.clone().count() == 4 && tyres.all(ItemResult::is_exempt));
        assert!(!ended.missing.is_empty(), "{category}");
    }
}

#[test]
fn stated_figure_is_judged_although_the_periodic_inspection_is_valid() {
    let mut car = report_without_figures(Category::M1);
    add_measurement(&mut car, "tyre.tread", "axle2.left", 1.1, "mm");

    assert_eq!(assess_alone(&car).unwrap().verdict, Verdict::Failed);
}

#[test]
fn stated_brake_forces_need_their_ratios_although_the_periodic_inspection_is_valid() {
    let mut car = report_without_figures(Category::M1);
    add_measurement(&mut car, "brake.force_left", "axle1", 400.0, "daN");
    add_measurement(&mut car, "brake.force_right", "axle1", 5.0, "daN");

    let errors = assess_alone(&car).unwrap_err();

    assert_eq!(errors.missing.len(), 2, "{errors:?}");
}

#[test]
fn one_bench_value_does_not_repeat_a_road_test() {
    let mut weak = report_without_figures(Category::M1);
    add_measurement(&mut weak, "brake.mfdd", "", 1.5, "m/s2");
    let weak = assess_alone(&weak).unwrap();
    let road_test = weak.measured_defects().next().unwrap();
    let mut partial = report_without_figures(Category::M1);
    add_measurement(&mut partial, "brake.imbalance", "axle2", 5.0, "%");

    let [partial, whole] = [partial, passing_report(Category::M1)].map(|report| {
        let assessment = assess_alone(&report).unwrap();
        assessment.measures_again(latest_catalogue(), road_test)
    });

    assert_eq!((partial, whole), (false, true));
}

#[test]
fn value_that_did_not_pass_must_be_measured_again() {
    let mut worn = passing_report(Category::M1);
    set_measurement(&mut worn, "tyre.tread", "axle2.left", 1.1);
    let failed = assess_alone(&worn).unwrap();
    let assess_after = |report: &Report, earlier: &Assessment| {
        let mut assessment = assess_alone(report).unwrap();
        for defect in earlier.measured_defects() {
            assessment.refer_unmeasured_defect(latest_catalogue(), defect);
        }
        assessment
    };
    let mut report = report_without_figures(Category::M1);

    let second = assess_after(&report, &failed);
    add_measurement(&mut report, "tyre.tread", "axle2.left", 7.0, "mm");
    let repaired = assess_after(&report, &failed);

    assert_eq!(
        [second.verdict, repaired.verdict],
        [Verdict::Referred, Verdict::Passed]
    );
}

#[test]
fn retest_does_not_reuse_a_check_that_an_older_catalogue_let_pass_unmade() {
    let mut weak = passing_report(Category::M1);
    set_measurement(&mut weak, "headlamp.high_beam", "left", 5.0);
    let mut first = assess_alone(&weak).unwrap();
    let belts = first
        .items
        .iter_mut()
        .find(|result| result.item == "safety.seat_belts");
    belts.unwrap().verdict = ItemVerdict::NotApplicable;
    let mut again = passing_report(Category::M1);
    again.findings.clear();
    let earlier = EarlierInspectionResults {
        id: Uuid::from_u128(1),
        items: &first.items,
        vehicle: &weak.vehicle,
        retest: None,
    };

    let catalogue = latest_catalogue();
    let standard = catalogue.standard(&again.standard).unwrap();
    let second = assess_report(catalogue, standard, &again, Some(earlier)).unwrap();

    assert_eq!(
        verdict_of_item(&second, "safety.seat_belts"),
        ItemVerdict::Refer
    );
    assert_eq!(verdict_of_item(&second, "safety.leaks"), ItemVerdict::Pass);
    assert!(
        catalogue.accepts_results_of("2026.12.1") && !catalogue.accepts_results_of("2026.11.1")
    );
}
