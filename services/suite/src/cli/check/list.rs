//! Checks each car of a list, prints a summary and a table, and writes the workbook of answers.

use std::path::Path;

use serde_json::{Value, json};
use time::Date;
use tongguan_answer::{CarAnswer, is_refused, list_data_warnings};
use tongguan_language::Language;
use tongguan_lists::{
    DerivedFact, List, ListError, Listing, Options, ReadPlan, remove_prices_from_title,
};
use tongguan_results::{AnsweredCar, AnsweredList, answers_workbook};
use tongguan_rules::Facts;
use tongguan_vocabulary::Clock;

use super::local::{CompletedCar, LocalJudge};
use super::{CheckArgs, CommandError, charges, succeed_if, verdicts};
use crate::cli::list_args::{describe_list_error, describe_proposals};
use crate::cli::row_messages::RowMessages;
use crate::cli::{join_texts, output};
use crate::report::{AnsweredListing, ReportFormatter};
use crate::texts::text;

/// Maximum number of notes on single rows, and of unreadable rows, that are printed if the workbook has the others.
const MAX_ROW_MESSAGES: usize = 8;

/// A car of a list.
pub(in crate::cli) struct CarFacts {
    pub(in crate::cli) line: u64,
    pub(in crate::cli) vin: String,
    pub(in crate::cli) facts: Facts,
}

/// Reads the cars of a list; one unreadable row makes the list fail.
pub(in crate::cli) fn read_car_facts(path: &Path) -> Result<Vec<CarFacts>, CommandError> {
    let today = Clock::system().today_in_china();
    let mut cars = Vec::new();

    for row in open_list(path, &Options::default())? {
        let listing = Listing::from_row(&row.map_err(list_error_mapper(path))?, today.into());
        let mut facts = parse_listing_facts(&listing)
            .map_err(|reason| format!("line {}: {reason}", listing.line))
            .map_err(CommandError::file_error_mapper(path))?;
        facts.derive_implied_facts();

        cars.push(CarFacts {
            line: listing.line,
            vin: listing.vin,
            facts,
        });
    }
    Ok(cars)
}

pub(super) fn open_list(path: &Path, options: &Options) -> Result<List, CommandError> {
    List::open_with(path, ReadPlan::LISTINGS, options).map_err(list_error_mapper(path))
}

/// Returns a function for `map_err` that reports an unreadable list with the options that would make it readable.
pub(super) fn list_error_mapper(path: &Path) -> impl Fn(ListError) -> CommandError {
    move |error| CommandError::Input(describe_list_error(path, &error))
}

/// The facts of a listing as they are stated, or why the listing gets no answer.
pub(super) fn parse_listing_facts(listing: &Listing) -> Result<Facts, String> {
    if !listing.faults.is_empty() {
        return Err(join_texts(&listing.faults, "; "));
    }
    Facts::from_json(&Value::Object(listing.facts.clone()))
        .map_err(|errors| join_texts(&errors, "; "))
}

/// A row of the list: what it states, and its cells as the user wrote them.
struct ListingWithCells {
    listing: Listing,
    cells: Vec<String>,
}

/// The state of one run over a list.
struct ListCheckRun<'a> {
    check: &'a CheckArgs,
    judge: &'a LocalJudge<'a>,
    markets: Vec<String>,
    language: Language,
    /// True if each car is printed with its full answer.
    prints_cars: bool,
    answered: usize,
    /// The number of cars that got values from the catalogue of models.
    completed: usize,
    has_prohibited_car: bool,
    notes: RowMessages,
    errors: RowMessages,
}

impl CheckArgs {
    /// Checks each car of a list. An unreadable row is reported and does not affect the other cars.
    pub(super) fn check_list(
        &self,
        path: &Path,
        judge: &LocalJudge<'_>,
    ) -> Result<(), CommandError> {
        self.result_args.validate_output_path(path)?;
        for other_input in self
            .cost_args
            .path()
            .into_iter()
            .chain(self.model_list.as_deref())
        {
            self.result_args.validate_output_path(other_input)?;
        }
        let options = self
            .list_args
            .to_read_options(Some(self.language_args.language()))?;

        // The whole list is read first, so that a damaged file is refused before any answer is printed.
        let mut list = open_list(path, &options)?;
        let cars =
            read_listings_with_cells(&mut list, judge.today).map_err(list_error_mapper(path))?;
        if cars.is_empty() {
            return Err(CommandError::file_error_mapper(path)("the list has no car"));
        }
        if self.to.is_empty() && cars.iter().all(|car| car.listing.destination.is_none()) {
            return Err(self.missing_markets_error());
        }

        let total = cars.len();
        let mut run = ListCheckRun {
            check: self,
            judge,
            markets: self.requested_markets(judge.catalogue),
            language: self.language_args.language(),
            prints_cars: !self.json && (self.all || self.why || total == 1),
            answered: 0,
            completed: 0,
            has_prohibited_car: false,
            notes: RowMessages::default(),
            errors: RowMessages::default(),
        };
        let (names, cars) = run.answer_all_cars(cars);

        let answers = AnsweredList {
            headings: list.headings().to_vec(),
            notes: list.notes(),
            cars,
            price_view: self.cost_args.view(),
        };
        run.print_notes(path, &list, &answers.notes);
        if !self.json && total > 1 {
            run.print_summary(&names, &answers.cars);
        }
        // The table does not name assumptions, so the count belongs to it.
        match self.describe_use_of_models(&judge.models, run.completed, total) {
            Some(counts) if self.json || run.prints_cars => output::print_notice(&counts),
            Some(counts) => output::print_line(&counts),
            None => {}
        }
        self.print_hints(
            judge.catalogue,
            answers.cars.iter().flat_map(|car| &car.answer),
        );
        if self.result_args.wants_workbook(self.json) {
            self.write_workbook(path, &answers)?;
        }

        match total - run.answered {
            0 => succeed_if(!run.has_prohibited_car),
            unreadable => Err(CommandError::Input(text!(
                run.language,
                "cli-check-unreadable-rows",
                count = unreadable
            ))),
        }
    }

    /// Writes the workbook. If the user did not ask for it by name, a failure does not change the exit code.
    fn write_workbook(&self, list: &Path, answers: &AnsweredList) -> Result<(), CommandError> {
        let language = self.language_args.language();
        let is_for_buyer = self.cost_args.is_for_buyer();
        let name_suffix = if is_for_buyer { "prices" } else { "answers" };
        let written = answers_workbook(answers, language)
            .map_err(std::io::Error::other)
            .and_then(|workbook| {
                self.result_args
                    .write_workbook(list, name_suffix, &workbook)
            });

        match written {
            Ok(_) if self.json => {}
            Ok(path) => {
                let path = path.display().to_string();
                output::print_line(&if is_for_buyer {
                    text!(language, "costs-buyer-workbook-written", path = path)
                } else {
                    text!(language, "cli-check-workbook-written", path = path)
                });
            }
            Err(error) => {
                let message = format!(
                    "the workbook cannot be written: {error}; name another file with --result"
                );
                if self.result_args.has_file_name() {
                    return Err(CommandError::Input(message));
                }
                output::print_error(&message);
            }
        }
        Ok(())
    }
}

fn read_listings_with_cells(
    list: &mut List,
    today: Date,
) -> Result<Vec<ListingWithCells>, ListError> {
    list.map(|row| {
        let row = row?;
        Ok(ListingWithCells {
            listing: Listing::from_row(&row, today.into()),
            cells: row.written,
        })
    })
    .collect()
}

impl ListCheckRun<'_> {
    /// Answers every car, and returns the cars' labels and their answers in the same order, sorted on request. Both
    /// lists are empty if the answers were only printed as JSON.
    fn answer_all_cars(&mut self, cars: Vec<ListingWithCells>) -> (Vec<String>, Vec<AnsweredCar>) {
        let prints_json = self.check.json;
        let keeps_answers = !prints_json || self.check.result_args.has_file_name();

        // A progress bar would tear the answers that are printed on the same terminal.
        let progress_bar =
            if (prints_json || self.prints_cars) && output::terminal_width().is_some() {
                indicatif::ProgressBar::hidden()
            } else {
                output::car_progress_bar(cars.len())
            };

        // The JSON array is printed car by car, because the verdicts of a long list do not fit into memory.
        if prints_json {
            output::print("[");
        }
        let mut names = Vec::new();
        let mut answers = Vec::new();
        for ListingWithCells { mut listing, cells } in cars {
            if self.judge.pricing.is_some() {
                listing.name = remove_prices_from_title(&listing.name, |fact| {
                    listing.facts.get(fact.name())?.as_f64()
                });
            }
            let answer = self.answer_car(&listing);
            progress_bar.inc(1);

            if keeps_answers {
                names.push(car_label(&listing));
                answers.push(AnsweredCar {
                    line: listing.line,
                    notes: to_strings(&listing.notes),
                    derived: to_strings(&listing.derived),
                    key: listing.key,
                    name: listing.name,
                    cells,
                    answer,
                });
            }
        }
        if prints_json {
            output::print_line("\n]");
        }

        progress_bar.finish_and_clear();

        let Some(order) = self.check.charge_args.order() else {
            return (names, answers);
        };
        let mut cars: Vec<_> = names.into_iter().zip(answers).collect();
        cars.sort_by_cached_key(|(_, car)| car.rank(order));
        cars.into_iter().unzip()
    }

    /// Answers one car for the requested markets and its own destination, and prints the car if that is wanted.
    fn answer_car(&mut self, listing: &Listing) -> Result<CarAnswer, String> {
        for note in &listing.notes {
            self.notes.add(listing.line, &note.to_string());
        }
        let facts = parse_listing_facts(listing)
            .inspect_err(|reason| self.errors.add(listing.line, reason))?;

        let markets = self.markets_for_listing(listing);
        let car = self
            .judge
            .complete(&listing.name, &facts, listing.vin.parse().ok());
        let answer = self.judge.answer(&car, &markets);
        for warning in list_data_warnings(&answer) {
            self.notes.add(listing.line, warning);
        }
        self.completed += usize::from(car.assumption.is_some());

        self.has_prohibited_car = self.has_prohibited_car
            || is_refused(&answer)
            || verdicts::is_prohibited_by_any_pack(self.judge.catalogue, &facts, &markets);

        // Only the printed copy is sorted. The returned answer keeps the order of the request, which the workbook's columns
        // follow.
        if self.check.json || self.prints_cars {
            let mut shown = answer.clone();
            self.check.sort_markets(&mut shown);
            if self.check.json {
                self.print_car_as_json(listing, &facts, &car, &markets, &shown);
            } else {
                self.print_car_as_text(listing, &car, &shown);
            }
        }
        self.answered += 1;
        Ok(answer)
    }

    /// The requested markets, followed by the car's own destination. A destination without rules is left out and noted.
    fn markets_for_listing(&mut self, listing: &Listing) -> Vec<String> {
        let mut markets = self.markets.clone();

        match &listing.destination {
            Some(destination) if self.judge.catalogue.find(destination).is_none() => {
                let note = text!(self.language, "cli-check-no-rules", market = destination);
                self.notes.add(listing.line, &note);
            }
            Some(destination) if !markets.contains(destination) => {
                markets.push(destination.clone());
            }
            _ => {}
        }
        markets
    }

    /// Prints one car as the next element of the JSON array that `answer_all_cars` has opened.
    fn print_car_as_json(
        &self,
        listing: &Listing,
        stated_facts: &Facts,
        car: &CompletedCar,
        markets: &[String],
        answer: &CarAnswer,
    ) {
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
            charges::add_estimates_to_json(&mut answers, &self.judge.estimate(car, answer).main);
        }

        let mut object = json!({
            "line": listing.line, "vin": listing.vin, "key": listing.key, "name": listing.name,
            "answers": answers, "answer": answer,
        });
        // What was read from the cells includes the purchase price.
        if !self.check.cost_args.is_for_buyer() {
            object["facts"] = json!(listing.facts);
            object["derived"] = listing.derived.iter().map(derived_fact_to_json).collect();
            object["notes"] = json!(to_strings(&listing.notes));
        }

        let separator = if self.answered == 0 { "" } else { "," };
        let indented = format!("\n{object:#}").replace('\n', "\n  ");
        output::print(&format!("{separator}{indented}"));
    }

    /// Prints the answer about one car; with `--why` also the facts that were derived from its cells.
    fn print_car_as_text(&self, listing: &Listing, car: &CompletedCar, answer: &CarAnswer) {
        let line = format!(
            "{} {}",
            text!(self.language, "cli-check-heading-line"),
            listing.line
        );
        let parts = [
            &line,
            users_own_car_key(listing).unwrap_or_default(),
            &listing.vin,
            &listing.name,
        ];
        let name = join_texts(parts.iter().filter(|part| !part.is_empty()), " · ");

        self.check
            .print_answer(&name, answer, || self.judge.estimate(car, answer));

        if self.check.why && !self.check.cost_args.is_for_buyer() && !listing.derived.is_empty() {
            output::print_line(text!(self.language, "cli-check-derived"));
            for derived in &listing.derived {
                output::print_line(&format!("  - {derived}"));
            }
        }
        output::print_line("");
    }

    /// Prints how the file was understood, the cells that were dropped, and the rows without an answer.
    fn print_notes(&mut self, path: &Path, list: &List, list_notes: &[String]) {
        let path = path.display();
        let notes = std::mem::take(&mut self.notes).into_messages(list.language());
        let errors = std::mem::take(&mut self.errors).into_messages(list.language());
        let proposals = describe_proposals(&list.proposals(), list.language());

        for note in list_notes
            .iter()
            .chain(&self.truncate_message_list(notes))
            .chain(&proposals)
        {
            output::print_notice(&format!("{path}: {note}"));
        }
        for error in self.truncate_message_list(errors) {
            output::print_error(&format!("{path}: {error}"));
        }
    }

    /// The first messages and the number of the others, unless the user or a program wants everything.
    fn truncate_message_list(&self, mut messages: Vec<String>) -> Vec<String> {
        if self.check.json || self.prints_cars || messages.len() <= MAX_ROW_MESSAGES {
            return messages;
        }

        let omitted = messages.split_off(MAX_ROW_MESSAGES).len();
        messages.push(text!(
            self.language,
            "cli-check-more-messages",
            count = omitted
        ));
        messages
    }

    /// Prints the numbers of cars by market and answer. Unless every car was printed in full, a table of the first cars
    /// follows.
    fn print_summary(&self, car_labels: &[String], cars: &[AnsweredCar]) {
        let listings: Vec<AnsweredListing<'_>> = cars
            .iter()
            .zip(car_labels)
            .filter_map(|(car, name)| {
                Some(AnsweredListing {
                    line: car.line,
                    name,
                    answer: car.answer.as_ref().ok()?,
                })
            })
            .collect();
        let formatter = ReportFormatter {
            language: self.language,
            columns: output::terminal_width(),
            catalogue: self.judge.catalogue,
        };

        output::print(&formatter.summarise_listings(&listings, cars.len() - listings.len()));
        if !self.prints_cars {
            output::print_line(&formatter.tabulate_listings(&listings));
        }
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

/// The name of the car in a table: its key or VIN, then its title.
fn car_label(listing: &Listing) -> String {
    let reference = users_own_car_key(listing).unwrap_or(&listing.vin);
    format!("{reference} {}", listing.name).trim().to_owned()
}

fn to_strings(items: &[impl ToString]) -> Vec<String> {
    items.iter().map(ToString::to_string).collect()
}
