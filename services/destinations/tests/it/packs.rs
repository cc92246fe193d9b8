//! The packs in the program: all load, and all have sources and examples.

use std::collections::BTreeSet;

use time::Date;
use tongguan_destinations::embedded_catalogue;
use tongguan_rules::{Facts, HORIZON_DAYS, Pack, ShippingDeadline, decide, ship_by};

fn built_in_packs() -> Vec<&'static Pack> {
    match embedded_catalogue() {
        Ok(catalogue) => catalogue.iter().map(|pack| &**pack).collect(),
        Err(problems) => panic!(
            "{}",
            problems
                .iter()
                .map(ToString::to_string)
                .collect::<Vec<_>>()
                .join("\n")
        ),
    }
}

#[test]
fn every_pack_loads_and_its_examples_hold() {
    let run: usize = built_in_packs()
        .iter()
        .map(|pack| pack.run_examples().run)
        .sum();
    assert!(run > 500, "{run}");
}

#[test]
fn example_pack_in_the_guide_loads_and_passes_its_examples() {
    let guide = include_str!("../../../../docs/reference/rule-packs.md");
    let (_, rest) = guide.split_once("```yaml\n").unwrap();
    let (text, _) = rest.split_once("```").unwrap();
    let pack = Pack::load(text, &()).unwrap();
    let report = pack.run_examples();
    assert_eq!((report.run, report.thin.len()), (10, 0));
    assert_eq!(report.unclear, Vec::<String>::new());
}

#[test]
fn every_rule_has_three_examples() {
    let thin: Vec<String> = built_in_packs()
        .iter()
        .flat_map(|pack| pack.run_examples().thin)
        .collect();
    assert!(thin.is_empty(), "{thin:?}");
}

#[test]
fn fewer_than_a_tenth_of_rules_need_manual_review() {
    let own = || {
        built_in_packs()
            .into_iter()
            .flat_map(|pack| pack.rules.iter().filter(|rule| rule.from == pack.market))
    };
    let total = own().count();
    let manual = own().filter(|rule| rule.not_expressible.is_some()).count();

    assert!(manual * 10 < total, "{manual} of {total}");
}

#[test]
fn every_rule_has_english_and_chinese_text_and_a_retrieval_date_for_its_url() {
    for pack in built_in_packs() {
        for rule in &pack.rules {
            // Only a page that was read has a day of reading.
            let source = &rule.source;
            assert_eq!(source.read.is_some(), source.url.is_some(), "{}", rule.id);

            assert!(
                rule.text.zh.chars().any(|letter| letter > '\u{3000}'),
                "{} has no Chinese text",
                rule.id
            );
            assert!(
                rule.text.en.split(' ').count() > 2,
                "{} has no English text",
                rule.id
            );
        }
    }
}

#[test]
fn every_rule_has_russian_text() {
    let is_cyrillic = |letter: char| ('а'..='я').contains(&letter);
    let untranslated: BTreeSet<String> = built_in_packs()
        .iter()
        .flat_map(|pack| &pack.rules)
        .filter(|rule| {
            !rule
                .russian
                .as_ref()
                .is_some_and(|text| text.contains(is_cyrillic))
        })
        .map(|rule| rule.id.clone())
        .collect();

    assert!(untranslated.is_empty(), "no Russian text: {untranslated:?}");
}

#[test]
fn pack_file_is_named_after_its_market() {
    let folder = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("packs");
    let files: BTreeSet<String> = std::fs::read_dir(folder)
        .unwrap()
        .filter_map(|entry| {
            entry
                .unwrap()
                .file_name()
                .to_str()?
                .strip_suffix(".yaml")
                .map(str::to_owned)
        })
        .collect();
    let markets: BTreeSet<String> = built_in_packs()
        .iter()
        .map(|pack| pack.market.clone())
        .collect();
    assert_eq!(files, markets);
}

#[test]
fn china_export_pack_has_all_ten_prohibitions() {
    let china = built_in_packs()
        .into_iter()
        .find(|pack| pack.market == "CN-EXPORT")
        .unwrap();
    for number in 1..=10 {
        assert!(
            china.rule(&format!("CN-BAN-{number}")).is_some(),
            "situation {number}"
        );
    }
}

/// `ship_by` checks only the days on which a test of the pack changes. For every pack, it must not miss a day.
#[test]
fn shipping_deadline_matches_a_day_by_day_evaluation() {
    let car = serde_json::json!({
        "vehicle": { "first_registered": "2020-02-29", "manufactured": "2019", "category": "M1", "powertrain": "ICE" },
        "documents": [{ "code": "import-permit", "issued": "2027-01-20" }],
    });
    let car = Facts::from_json(&car).unwrap();

    let mut deadlines = 0;
    for pack in built_in_packs() {
        for event in pack.events.iter().take(2) {
            let facts_on = |day: Date| {
                let mut facts = car.clone();
                facts.set_date(*event, day.into()).unwrap();
                facts
            };
            let outcome = |day: Date| decide(pack.program(), &facts_on(day)).outcome;

            let first = time::macros::date!(2026 - 12 - 18);
            let now = outcome(first);
            let days: Vec<_> = std::iter::successors(first.next_day(), |day| day.next_day())
                .take(HORIZON_DAYS as usize)
                .map(|day| (day, outcome(day)))
                .collect();
            let worse = days.iter().find(|(_, then)| *then > now);
            let other = worse.or_else(|| days.iter().find(|(_, then)| *then != now));
            let expected = other
                .and_then(|(day, _)| day.previous_day())
                .map(|day| day.to_string());

            let actual = match ship_by(pack, &facts_on(first), *event) {
                ShippingDeadline::Until { last_day, .. } => Some(last_day),
                ShippingDeadline::Holds { .. } | ShippingDeadline::NoDate { .. } => None,
            };
            assert_eq!(actual, expected, "{} {event:?}", pack.market);
            deadlines += usize::from(actual.is_some());
        }
    }
    assert!(deadlines > 5, "{deadlines}");
}
