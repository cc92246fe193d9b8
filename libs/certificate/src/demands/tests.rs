//! Tests of the levels and the sentences of the four demands.

use tongguan_language::Language::English;

use super::*;

fn ordinary_car() -> Demands {
    Demands {
        inspection: Inspection::Report(Report {
            standard: Some("WM/T 8-2022".to_owned()),
            day: "2026-02-10".parse().ok(),
            has_passed: Some(true),
            sender: Sender::Body {
                name: "Ili Tests".to_owned(),
                is_admitted_by_authority: true,
            },
            form: Some(ReportForm {
                is_signed: false,
                has_measured_values: true,
                has_photographs: true,
            }),
        }),
        repair_records: RepairRecords {
            outcome: LookupOutcome::Found,
            source: "shanghai".to_owned(),
            day: "2026-03-02".parse().ok(),
            visits: Some(5),
            ..RepairRecords::default()
        },
        destination: Destination {
            market: "KZ".parse().unwrap(),
            rules_version: "2026.1.1".to_owned(),
            is_permitted: Some(true),
            unattested_facts: vec!["vehicle.steering".to_owned()],
            conditions: vec![Words {
                en: "vehicle passport".to_owned(),
                ..Words::default()
            }],
        },
        usage: Usage {
            days: Some(1356),
            odometer_km: Some(52_340),
            ..Usage::default()
        },
        conditions_of_china: vec![Words {
            en: "inspection report".to_owned(),
            ..Words::default()
        }],
        changed: Vec::new(),
    }
}

fn change_report(change: impl FnOnce(&mut Report)) -> Line {
    let mut car = ordinary_car();
    if let Inspection::Report(report) = &mut car.inspection {
        change(report);
    }
    let [inspection, ..] = car.lines_in(English);
    inspection
}

#[test]
fn each_demand_has_one_level_and_one_sentence() {
    let lines = ordinary_car().lines_in(English);

    assert_eq!(
        lines.map(|line| format!("{}: {}", line.level.label(English), line.text)),
        [
            "attested: It passed WM/T 8-2022 on 2026-02-10; an authority admitted the body, “Ili Tests”; the report was sent without the body's signature; it has measured values and photographs.",
            "attested: Looked up at “shanghai” on 2026-03-02; 5 visits to workshops.",
            "on the exporter's word: It meets the rules of Kazakhstan, version 2026.1.1; not attested: steering side; still needed: vehicle passport.",
            "attested: 1356 days from first registration to licence application, and 52,340 km; above the 500 km up to which supervisors watch a car.",
        ]
    );
}

#[test]
fn inspection_is_attested_only_as_an_independent_bodys_pass() {
    let on_paper = change_report(|report| report.sender = Sender::Exporter);
    let failed = change_report(|report| report.has_passed = Some(false));
    let referred = change_report(|report| report.has_passed = None);

    assert_eq!(on_paper.level, Level::ExportersWord);
    assert_eq!(failed.level, Level::NotMet);
    assert_eq!(referred.level, Level::NotChecked);
}

#[test]
fn report_without_a_value_or_a_photograph_is_a_bare_statement() {
    let line = change_report(|report| report.form = Some(ReportForm::default()));

    assert!(line.is_notable);
    assert!(line.text.contains("bare statement"), "{}", line.text);
}

#[test]
fn young_car_without_its_makers_letter_does_not_meet_the_fourth_demand() {
    let mut car = ordinary_car();
    car.usage.has_makers_letter = Some(false);

    let [.., usage] = car.lines_in(English);

    assert_eq!(usage.level, Level::NotMet);
}

#[test]
fn only_the_lines_that_are_no_longer_true_follow_todays_evidence() {
    let mut car = ordinary_car();
    let mut today = ordinary_car();
    today.repair_records.visits = Some(6);
    today.usage.days = Some(61);
    today.usage.has_makers_letter = Some(false);

    car.follow(&today);

    let lines = car.lines_in(English);
    assert_eq!(lines[..3], ordinary_car().lines_in(English)[..3]);
    let [.., usage] = lines;
    assert_eq!((usage.level, usage.is_notable), (Level::NotMet, true));
    assert!(usage.text.starts_with("61 days"), "{}", usage.text);
    assert!(usage.text.ends_with("since the certificate was issued."));
}
