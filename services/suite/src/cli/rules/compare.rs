//! Compares two versions of a pack or tariff, and what they answer about a list of cars.

use std::fmt::Write as _;
use std::path::Path;

use serde::Serialize;
use tongguan_answer::{Answer, Language, MarketAnswer, VinFacts, judge_car, render_answer};
use tongguan_destinations::Catalogue;
use tongguan_rules::{Diff, FieldChange, Pack, diff};
use tongguan_vocabulary::Clock;

use super::{compare_charges, load_pack_files};
use crate::cli::check::{CarFacts, read_car_facts};
use crate::cli::{CommandError, output};

/// A car that gets another answer.
#[derive(Serialize)]
struct ChangedCar {
    line: u64,
    vin: String,
    name: String,
    before: ShortAnswer,
    after: ShortAnswer,
}

#[derive(Serialize, PartialEq)]
struct ShortAnswer {
    answer: &'static str,
    because: String,
    /// Missing items.
    needs: Vec<String>,
}

impl ShortAnswer {
    /// True if the answer or the missing items differ; the wording of the reason does not count.
    fn differs_from(&self, other: &Self) -> bool {
        self.answer != other.answer || self.needs != other.needs
    }
}

#[derive(Serialize)]
struct DiffReport<'a, Car> {
    #[serde(flatten)]
    changes: &'a Diff,
    /// Number of cars in the list.
    cars: usize,
    /// The cars that get another answer or other charges.
    changed: Vec<Car>,
}

/// Prints the differences between two pack files, or between the built-in pack and the only file. With a car list, it also
/// prints the cars whose answer or charges change.
pub(super) fn compare_pack_files(
    builtin_catalogue: &Catalogue,
    first_file: &Path,
    second_file: Option<&Path>,
    car_list: Option<&Path>,
    json: bool,
) -> Result<(), CommandError> {
    // With two files, the first is the old version. With one, it is the new version, and `older` is `None`.
    let older = second_file
        .map(|_| load_pack_files(builtin_catalogue, &[first_file]))
        .transpose()?;
    let newer = load_pack_files(builtin_catalogue, &[second_file.unwrap_or(first_file)])?;

    let market = &newer.markets[0];
    let (old_catalogue, old_market) = older.as_ref().map_or((builtin_catalogue, market), |older| {
        (&older.catalogue, &older.markets[0])
    });
    let (Some(old), Some(new)) = (old_catalogue.find(old_market), newer.catalogue.find(market))
    else {
        return Err(CommandError::Input(format!(
            "this program has no rules of {market} to compare with"
        )));
    };

    match car_list {
        Some(car_list) if new.tariff.is_some() => {
            let cars = read_car_facts(car_list)?;
            let changed = compare_charges::find_changed_charges(
                old_catalogue,
                &newer.catalogue,
                market,
                &cars,
            );
            let changes = diff(old, new);
            let report = DiffReport {
                changes: &changes,
                cars: cars.len(),
                changed,
            };
            output::print_json_or_text(json, &report, || {
                describe_pack_diff(&changes)
                    + &compare_charges::describe_changed_charges(&report.changed, cars.len())
            });
            Ok(())
        }
        _ => compare_packs(old, new, car_list, json),
    }
}

/// Prints what differs between two versions, and which cars of a list get another answer.
fn compare_packs(
    old: &Pack,
    new: &Pack,
    car_list: Option<&Path>,
    json: bool,
) -> Result<(), CommandError> {
    let changes = diff(old, new);
    let Some(car_list) = car_list else {
        output::print_json_or_text(json, &changes, || describe_pack_diff(&changes));
        return Ok(());
    };

    let cars = read_car_facts(car_list)?;
    let changed: Vec<ChangedCar> = cars
        .iter()
        .filter_map(|car| {
            let before = judge_with_single_pack(old, car);
            let after = judge_with_single_pack(new, car);
            before.differs_from(&after).then(|| ChangedCar {
                line: car.line,
                vin: car.vin.clone(),
                name: car.name.clone(),
                before,
                after,
            })
        })
        .collect();

    if json {
        output::print_json(&DiffReport {
            changes: &changes,
            cars: cars.len(),
            changed,
        });
        return Ok(());
    }

    let mut text = describe_pack_diff(&changes);
    let _infallible = writeln!(
        text,
        "\n{} of {} cars get another answer",
        changed.len(),
        cars.len()
    );
    for car in &changed {
        let _infallible = writeln!(
            text,
            "line {} {}: {} → {}. {}",
            car.line,
            if car.vin.is_empty() {
                &car.name
            } else {
                &car.vin
            },
            car.before.answer,
            car.after.answer,
            car.after.because
        );
        if car.before.needs != car.after.needs {
            let before = format_missing_items(&car.before.needs);
            let after = format_missing_items(&car.after.needs);
            let _infallible = writeln!(text, "  needs: {before} → {after}");
        }
    }
    output::print(&text);
    Ok(())
}

/// The short answer about a car from one version alone.
fn judge_with_single_pack(pack: &Pack, car: &CarFacts) -> ShortAnswer {
    let today = Clock::system().today_in_china();
    let answer = judge_car(None, [pack], &car.facts, VinFacts::default(), today);
    let mut answer = render_answer(answer, Language::English, |_, _| Some(pack));
    let market: MarketAnswer = answer.markets.pop().unwrap_or_default();

    ShortAnswer {
        answer: match market.answer() {
            Answer::Yes => "may go",
            Answer::YesIf => "may go if",
            Answer::No => "may not go",
            Answer::NeedFact => "need to know",
            Answer::Unavailable | Answer::Unspecified => "no answer",
        },
        because: market.because,
        needs: market.needs.into_iter().map(|need| need.what).collect(),
    }
}

fn format_missing_items(needs: &[String]) -> String {
    if needs.is_empty() {
        "nothing".to_owned()
    } else {
        needs.join(", ")
    }
}

/// Puts a rule's `otherwise` into words: the consequence for a car that does not meet the rule.
fn describe_consequence(consequence_code: &str) -> Option<&'static str> {
    Some(match consequence_code {
        "prohibit" => "may not go",
        "not_registrable" => "may not go, because it cannot be registered there",
        "require" => "may go once it is produced",
        "levy" => "may go, and money is due",
        "refer" => "waits for a person's decision",
        "warn" => "may go, with a warning",
        _ => return None,
    })
}

/// The differences between two versions of a pack as text: the fields of its head, then each added, removed or changed rule.
fn describe_pack_diff(changes: &Diff) -> String {
    let mut text = format!("{} → {}\n", changes.from, changes.to);
    let format_value = |value: &Option<serde_json::Value>| {
        value.as_ref().map_or("–".to_owned(), ToString::to_string)
    };

    for field in &changes.head {
        let old = format_value(&field.old);
        let new = format_value(&field.new);
        let _infallible = writeln!(text, "{}: {old} → {new}", field.field);
    }

    for rule in changes.rules.iter().chain(&changes.tariff) {
        let _infallible = writeln!(text, "{} {}", rule.kind, rule.id);
        for field in &rule.fields {
            if field.field == "examples" || rule.id == "examples" {
                text.push_str("  other examples\n");
                continue;
            }
            if field.field == "rows" {
                text.push_str(&describe_changed_rows(field));
                continue;
            }

            let old = format_value(&field.old);
            let new = format_value(&field.new);
            let _infallible = writeln!(text, "  {}: {old} → {new}", field.field);

            let consequence_of =
                |value: &Option<serde_json::Value>| describe_consequence(value.as_ref()?.as_str()?);
            if field.field == "otherwise"
                && let (Some(before), Some(after)) =
                    (consequence_of(&field.old), consequence_of(&field.new))
            {
                let _infallible = writeln!(
                    text,
                    "    a car that does not meet the rule {before} → {after}"
                );
            }
        }
    }
    text
}

/// The rows that only one version of a table has.
fn describe_changed_rows(change: &FieldChange) -> String {
    let [old, new] = [&change.old, &change.new].map(|rows| {
        rows.as_ref()
            .and_then(serde_json::Value::as_array)
            .map_or(&[][..], Vec::as_slice)
    });

    let removed = old
        .iter()
        .filter(|row| !new.contains(row))
        .map(|row| format!("  - {row}\n"));
    let added = new
        .iter()
        .filter(|row| !old.contains(row))
        .map(|row| format!("  + {row}\n"));
    removed.chain(added).collect()
}

#[cfg(test)]
mod tests {
    use tongguan_rules::Facts;

    use super::*;

    fn load_test_pack(version: &str, otherwise: &str) -> Pack {
        let text = format!(
            "market: KE\nname: {{ en: Kenya, zh: 肯尼亚 }}\nversion: {version}\nrules:\n  - id: KE-1\n    category: mileage\n    \
             require: vehicle.odometer_km <= 100\n    otherwise: {otherwise}\n    text: {{ en: Little used, zh: 少用 }}\n    \
             source: {{ title: a page, read: 2026-11-23, confidence: high }}\n"
        );
        Pack::load(&text, &()).unwrap()
    }

    #[test]
    fn tariff_diff_names_the_changed_charge_and_the_changed_table_rows() {
        let tariff = |percent: u32| {
            let text = format!(
                "market: XX-TARIFF\nkind: tariff\nname: {{ en: a, zh: 甲 }}\nextends: [COMMON-TARIFF]\nversion: 2026.1.1\ntariff:\n  \
                 sources: {{ page: {{ kind: secondary, title: a page, url: 'https://example.org/' }} }}\n  \
                 tables: {{ bands: {{ by: [engine_cc], columns: [share], rows: [[2000, 1], [any, {percent}]] }} }}\n  \
                 lines: [{{ id: duty, base: cif, percent: {percent}, sources: [page], confidence: low }}]\n"
            );
            Pack::load(
                &text,
                crate::cli::rules::builtin_catalogue().unwrap().layers(),
            )
            .unwrap()
        };

        let text = describe_pack_diff(&diff(&tariff(10), &tariff(15)));

        assert!(
            text.contains("changed lines.duty\n  percent: 10 → 15\n"),
            "{text}"
        );
        assert!(
            text.ends_with("changed tables.bands\n  - [\"any\",10]\n  + [\"any\",15]\n"),
            "{text}"
        );
    }

    #[test]
    fn diff_describes_a_rules_changed_consequence_and_its_effect_on_each_car() {
        let old = load_test_pack("2026.1.1", "prohibit");
        let new = load_test_pack("2026.1.2", "require");

        let text = describe_pack_diff(&diff(&old, &new));
        assert!(text.contains("otherwise: \"prohibit\" → \"require\""));
        assert!(text.contains("may not go → may go once it is produced"));
        for (word, _) in tongguan_rules::Otherwise::WORDS {
            assert!(describe_consequence(word).is_some(), "{word}");
        }

        let facts = serde_json::json!({ "vehicle.odometer_km": 200 });
        let car = CarFacts {
            name: String::new(),
            line: 2,
            vin: "LSVTGA219N2000001".to_owned(),
            facts: Facts::from_json(&facts).unwrap(),
        };
        let before = judge_with_single_pack(&old, &car);
        let after = judge_with_single_pack(&new, &car);
        assert!(before.differs_from(&after));
        assert_eq!((before.answer, after.answer), ("may not go", "may go if"));
        assert_eq!(after.needs, ["Little used."]);
    }
}
