//! Answers one row of a list. Rows do not depend on each other, so any thread can do it.

use serde_json::{Value, json};
use tongguan_answer::{CarAnswer, Estimates, is_refused, list_notes_on_row};
use tongguan_lists::{
    CarRow, DerivedFact, Listing, remove_prices_from_title, warn_of_price_in_key,
};
use tongguan_results::AnsweredCar;
use tongguan_rules::{Fact, Facts};

use super::list::parse_listing_facts;
use super::local::LocalJudge;
use super::{CheckArgs, charges, verdicts};
use crate::cli::{join_texts, output};
use crate::texts::text;

/// Checks the rows of one list, with the options and rules that they share.
pub(super) struct RowChecker<'a> {
    pub(super) check: &'a CheckArgs,
    pub(super) judge: &'a LocalJudge<'a>,
    pub(super) markets: Vec<String>,
    /// True if each car is printed with its full answer, as text or as JSON.
    pub(super) prints_cars: bool,
}

/// The output of one row, apart from its answer.
#[derive(Default)]
pub(super) struct RowOutput {
    pub(super) notes: Vec<String>,
    pub(super) printed: Option<String>,
    /// True if the car got values from the catalogue of models.
    pub(super) is_completed: bool,
    pub(super) is_prohibited: bool,
}

impl RowChecker<'_> {
    pub(super) fn check_row(&self, row: CarRow) -> (AnsweredCar, RowOutput) {
        let mut listing = Listing::from_row(&row, self.judge.today.into());
        let mut notes = to_strings(&listing.notes);
        if self.judge.pricing.is_some() {
            let read_fact = |fact: Fact| listing.facts.get(fact.name())?.as_f64();
            listing.name = remove_prices_from_title(&listing.name, read_fact);
            notes.extend(warn_of_price_in_key(
                &listing.key,
                read_fact,
                self.judge.language,
            ));
        }

        let mut row_output = RowOutput {
            notes: notes.clone(),
            ..RowOutput::default()
        };
        let answer = parse_listing_facts(&listing)
            .map(|facts| self.answer_car(&listing, &facts, &mut row_output));

        let car = AnsweredCar {
            line: listing.line,
            notes,
            derived: to_strings(&listing.derived),
            key: listing.key,
            name: listing.name,
            cells: row.written,
            answer,
        };
        (car, row_output)
    }

    /// Answers one car for the requested markets and its own destination.
    fn answer_car(
        &self,
        listing: &Listing,
        stated: &Facts,
        row_output: &mut RowOutput,
    ) -> CarAnswer {
        let markets = self.list_markets(listing, &mut row_output.notes);
        let facts = &self
            .judge
            .with_catalogue_values(&listing.name, stated, |name| listing.facts.get(name));
        let vin = listing.vin.parse().ok();
        let answer = self.judge.answer(facts, vin.as_ref(), &markets);

        row_output
            .notes
            .extend(list_notes_on_row(&answer).map(str::to_owned));
        row_output.is_completed = facts.is_known(Fact::CatalogueValues);
        row_output.is_prohibited = is_refused(&answer)
            || verdicts::is_prohibited_by_any_pack(
                self.judge.catalogue,
                &self.judge.cache,
                stated,
                &markets,
            );

        // Only the printed copy is sorted. The returned answer keeps the order of the request, which the workbook's columns
        // follow.
        if self.prints_cars {
            let mut shown = answer.clone();
            self.check.sort_markets(&mut shown);
            let estimate = || self.judge.estimate(facts, vin.as_ref(), &shown);
            row_output.printed = Some(if self.check.json {
                self.format_as_json(listing, stated, &markets, &shown, estimate)
            } else {
                self.format_as_text(listing, &shown, estimate)
            });
        }
        answer
    }

    /// The requested markets, followed by the car's own destination. A destination without rules is left out and noted.
    fn list_markets(&self, listing: &Listing, notes: &mut Vec<String>) -> Vec<String> {
        let mut markets = self.markets.clone();
        match &listing.destination {
            Some(destination) if self.judge.catalogue.find(destination).is_none() => {
                notes.push(text!(
                    self.judge.language,
                    "cli-check-no-rules",
                    market = destination
                ));
            }
            Some(destination) if !markets.contains(destination) => {
                markets.push(destination.clone());
            }
            _ => {}
        }
        markets
    }

    /// One car as an element of a JSON array.
    fn format_as_json(
        &self,
        listing: &Listing,
        stated_facts: &Facts,
        markets: &[String],
        answer: &CarAnswer,
        estimate: impl FnOnce() -> Estimates,
    ) -> String {
        // With `--to`, scripts expect the same verdicts for every car, so the car's own destination is not added.
        let markets = if self.check.to.is_empty() {
            markets
        } else {
            &self.markets
        };
        let verdicts = verdicts::evaluate_markets(self.judge.catalogue, stated_facts, markets);
        let mut answers = verdicts::verdicts_to_json(&verdicts, answer);
        // The answer has the summary of the charges. All their lines would multiply the output of a long list.
        if self.check.why {
            charges::add_estimates_to_json(&mut answers, &estimate().main);
        }

        let mut object = json!({
            "line": listing.line, "vin": listing.vin, "key": listing.key, "name": listing.name,
        });
        // `json!` would copy the verdicts, which are most of the output.
        object["answers"] = answers.into();
        object["answer"] = json!(answer);
        // The facts from the cells include the purchase price.
        if !self.check.cost_args.is_for_buyer() {
            object["facts"] = json!(listing.facts);
            object["derived"] = listing.derived.iter().map(derived_fact_to_json).collect();
            object["notes"] = json!(to_strings(&listing.notes));
        }

        format!("\n{object:#}").replace('\n', "\n  ")
    }

    /// The answer about one car; with `--why` also the facts that were derived from its cells.
    fn format_as_text(
        &self,
        listing: &Listing,
        answer: &CarAnswer,
        estimate: impl FnOnce() -> Estimates,
    ) -> String {
        let line = format!(
            "{} {}",
            text!(self.judge.language, "cli-check-heading-line"),
            listing.line
        );
        let parts = [
            &line,
            users_own_car_key(listing).unwrap_or_default(),
            &listing.vin,
            &listing.name,
        ];
        let name = join_texts(parts.iter().filter(|part| !part.is_empty()), " · ");

        let mut text = self.check.format_answer(&name, answer, estimate);

        if self.check.why && !self.check.cost_args.is_for_buyer() && !listing.derived.is_empty() {
            text += &output::format_line(text!(self.judge.language, "cli-check-derived"));
            for derived in &listing.derived {
                text += &output::format_line(&format!("  - {derived}"));
            }
        }
        text + "\n"
    }
}

fn derived_fact_to_json(derived: &DerivedFact) -> Value {
    json!({
        "fact": derived.fact, "value": derived.value, "column": derived.column,
        "explanation": derived.explanation,
    })
}

/// The user's own reference for the car; `None` if the reader fell back on the VIN or the line.
fn users_own_car_key(listing: &Listing) -> Option<&str> {
    let is_fallback = listing.key == listing.vin || listing.key == format!("line {}", listing.line);
    (!is_fallback).then_some(listing.key.as_str())
}

fn to_strings(items: &[impl ToString]) -> Vec<String> {
    items.iter().map(ToString::to_string).collect()
}
