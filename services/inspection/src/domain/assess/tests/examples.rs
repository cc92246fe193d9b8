//! Tests the worked examples of every catalogue file, and that a new clause needs only data.

use serde::Deserialize;
use time::macros::date;

use super::*;
use crate::domain::vehicle::Chemistry;

const BUNDLED: &str = include_str!("../../../../catalogue/2027.1.1.yaml");

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Example {
    given: ExampleVehicle,
    #[serde(default)]
    position: String,
    value: Option<f64>,
    result: Option<FindingResult>,
    expect: ItemVerdict,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ExampleVehicle {
    category: Category,
    powertrain: Option<Powertrain>,
    fuel: Option<Fuel>,
    chemistry: Option<Chemistry>,
    curb_mass_kg: Option<u32>,
    gross_mass_kg: Option<u32>,
    headlamps: Option<u32>,
    max_speed_kmh: Option<u32>,
    axle_ratio: Option<f64>,
}

/// Runs all examples of a catalogue and returns their number.
fn run_examples(catalogue: &Catalogue) -> usize {
    let mut count = 0;
    for item in &catalogue.items {
        for example in &item.examples {
            let text = format!("{}: {example}", item.id);
            let example: Example =
                serde_json::from_value(example.clone()).unwrap_or_else(|e| panic!("{text}: {e}"));

            let mut vehicle = sample_vehicle(example.given.category);
            vehicle.powertrain = example.given.powertrain.unwrap_or(vehicle.powertrain);
            vehicle.fuel = example.given.fuel.or(vehicle.fuel);
            vehicle.chemistry = example.given.chemistry;
            vehicle.curb_mass_kg = example.given.curb_mass_kg;
            vehicle.gross_mass_kg = example.given.gross_mass_kg;
            vehicle.headlamps = example.given.headlamps;
            vehicle.max_speed_kmh = example.given.max_speed_kmh;

            let mut report = empty_report(vehicle);
            let position = example.position.as_str();
            if let Some(number) = example.value {
                add_measurement(&mut report, &item.id, position, number, &item.unit);
            }
            if let Some(ratio) = example.given.axle_ratio {
                add_measurement(&mut report, "brake.axle_ratio", position, ratio, "%");
            }
            if let Some(found) = example.result {
                report.findings.push(Finding {
                    item: item.id.clone(),
                    found,
                    note: String::new(),
                });
            }

            // Only this item counts; the others are missing on purpose.
            let mut errors = Vec::new();
            let values = read_measured_values(catalogue, &report, None, &mut errors);
            assert_eq!(errors, [], "{text}");
            let items = if item.kind == ItemKind::Checked {
                Vec::from_iter(assess_checklist_item(item, &report, None).unwrap())
            } else {
                assess_measured_item(catalogue, item, &report, &values, None).results
            };

            let judged = items.iter().find(|result| result.position == position);
            let verdict = judged.map(|result| result.verdict);
            assert_eq!(verdict, Some(example.expect), "{text}");
            count += 1;
        }
    }
    count
}

#[test]
fn examples_in_every_catalogue_version_give_their_expected_verdicts() {
    let bundled = CatalogueVersions::bundled().unwrap();
    let replaced: Vec<&String> = bundled
        .all_versions()
        .filter_map(|catalogue| catalogue.replaces.as_ref())
        .collect();
    for catalogue in bundled.all_versions() {
        if !replaced.contains(&&catalogue.version) {
            let count = run_examples(catalogue);
            assert!(count >= catalogue.items.len(), "{count}");
        }
    }
}

#[test]
fn replaced_catalogue_version_stays_readable_but_is_not_used_for_new_reports() {
    let bundled = CatalogueVersions::bundled().unwrap();
    let before = bundled.find_version("2026.11.1").unwrap();
    let now = bundled.find_version("").unwrap();
    assert_eq!(bundled.in_force_on(date!(2023 - 01 - 01)), now);

    let breach = |catalogue: &Catalogue, id: &str| {
        let item = catalogue.item(id).unwrap();
        (item.limits[0].verdict_if_exceeded(), item.since.clone())
    };
    let warned = ItemVerdict::Warn;
    let refers = ItemVerdict::Refer;
    assert_eq!(
        breach(before, "emission.idle_hc"),
        (warned, "2026.11.1".into())
    );
    assert_eq!(
        breach(now, "emission.idle_hc"),
        (refers, "2026.12.1".into())
    );

    let same = (ItemVerdict::Fail, "2026.11.1".into());
    assert_eq!(breach(before, "headlamp.low_beam_left"), same);
    assert_eq!(breach(now, "headlamp.low_beam_left"), same);
    assert!(before.item("vehicle.odometer").is_none());
}

/// The bundled file with one more clause, written as a person would edit it.
fn with_clause(confidence: &str, limit: &str, examples: &str) -> String {
    let clause = format!(
        r#"
  - id: towbar.ball_wear
    kind: measured
    presence: optional
    for: {{ category: [M1] }}
    unit: mm
    plausible: [40, 60]
    text: {{ en: Diameter of the ball of the tow bar, zh: 牵引球直径, ru: Диаметр шара фаркопа }}
    source: a made-up standard, clause 4.2
    confidence: {confidence}
    since: 2027.2.1
    limits: [{{ {limit}, confidence: {confidence}, source: "a made-up standard, table 3" }}]
    examples: {examples}
"#
    );
    BUNDLED
        .replace("version: 2027.1.1", "version: 2027.2.1")
        .replace("replaces: 2026.12.1\n", "")
        .replace("effective_from: 2022-12-01", "effective_from: 2027-01-01")
        + &clause
}

fn report_with_worn_towbar(day: &str) -> Report {
    let mut report = passing_report(Category::M1);
    add_measurement(&mut report, "towbar.ball_wear", "", 48.0, "mm");
    report.date = day.parse().unwrap();
    report
}

const EXAMPLES: &str = "[{ given: { category: M1 }, value: 50, expect: pass }, { given: { category: M1 }, value: 48, expect: fail }]";

#[test]
fn item_added_to_the_catalogue_applies_from_its_effective_date() {
    let later = with_clause("B", "min: 49", EXAMPLES);
    let catalogues = CatalogueVersions::parse(&[&later, BUNDLED]).unwrap();
    let names: Vec<_> = catalogues
        .all_versions()
        .map(|catalogue| catalogue.version.as_str())
        .collect();
    assert_eq!(names, ["2027.1.1", "2027.2.1"]);

    let before = catalogues.in_force_on(date!(2026 - 12 - 31));
    let after = catalogues.in_force_on(date!(2027 - 01 - 01));
    assert_eq!(run_examples(after), run_examples(before) + 2);
    let judged = |catalogue: &Catalogue, report: &Report| {
        assess(
            catalogue,
            catalogue.standard("WM/T 8-2022").unwrap(),
            report,
        )
    };

    assert_eq!(
        judged(after, &report_with_worn_towbar("2027-01-01"))
            .unwrap()
            .verdict,
        Verdict::Failed
    );
    let unknown = judged(before, &report_with_worn_towbar("2026-12-31")).unwrap_err();
    assert!(
        unknown.invalid[0]
            .fault
            .description
            .contains("towbar.ball_wear")
    );
    let item = after.item("towbar.ball_wear").unwrap();
    assert_eq!(item.since, "2027.2.1");
}

#[test]
fn unconfirmed_limit_needs_review_and_cannot_be_configured_to_fail() {
    let refers = EXAMPLES.replace("fail", "refer");
    let text = with_clause("C", "min: 49", &refers);
    let catalogue = Catalogue::parse(&text).unwrap();
    run_examples(&catalogue);
    let standard = catalogue.standard("WM/T 8-2022").unwrap();
    let judged = assess(&catalogue, standard, &report_with_worn_towbar("2027-01-01")).unwrap();
    assert_eq!(judged.verdict, Verdict::Referred);

    let forced = with_clause("C", "min: 49, breach: fail", &refers);
    let refused = Catalogue::parse(&forced).unwrap_err();
    assert!(refused.contains("confidence C never fails"), "{refused}");
}

#[test]
fn catalogue_item_without_example_source_or_unit_is_refused() {
    let good = with_clause("B", "min: 49", EXAMPLES);
    for (from, to, why) in [
        (EXAMPLES, "[]", "no example"),
        (
            "unit: mm\n    plausible: [40, 60]",
            "unit: furlong\n    plausible: [40, 60]",
            "unit",
        ),
        ("    source: a made-up standard, clause 4.2\n", "", "source"),
        ("min: 49, ", "", "without min and max"),
        ("towbar.ball_wear", "brake.axle_ratio", "twice"),
    ] {
        assert!(good.contains(from), "{from}");
        let refused = CatalogueVersions::parse(&[&good.replace(from, to)]).unwrap_err();
        assert!(refused.contains(why), "{why}: {refused}");
    }

    assert!(
        CatalogueVersions::parse(&[BUNDLED, BUNDLED]).is_err(),
        "two versions of one day"
    );
    assert!(CatalogueVersions::parse(&[]).is_err());
}
