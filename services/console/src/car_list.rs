//! Counts, filters and sorts the cars of a list with their answers.

use std::collections::{HashMap, VecDeque};
use std::sync::{Arc, Mutex, PoisonError};

use tongguan_answer::{AnswerOrder, AnswerRank};
use tongguan_api::common::v1::{CarAnswer, MarketAnswer, Problem};
use tongguan_api::gateway::v1::{ReadReadinessResultsRequest, ReadinessRow};
use tongguan_language::Language;
use tongguan_rpc::reason_name;

use crate::answers::{AnswerKind, CarAnswerExt as _, MarketAnswerExt as _};
use crate::api::{ApiError, GatewayClient};
use crate::locale::Locale;
use crate::texts::TEXTS;

/// Maximum number of lists in the cache.
const MAX_LISTS: usize = 4;
/// Maximum number of cars in a cached list; longer lists are read again for each page.
const MAX_CARS: usize = 20_000;
/// Separator between line of the file, VIN, and make with model, in the keys of jobs that the console of release 732d9e0 started.
const LEGACY_KEY_SEPARATOR: &str = " · ";
const LEGACY_MISSING_VIN: &str = "–";

/// One car of a list.
#[derive(Debug, Default)]
pub(crate) struct ListedCar {
    /// Row number in the job, from 0.
    pub(crate) row: u64,
    /// Line of the file, or the caller's own reference if the job has no file.
    pub(crate) line: String,
    /// The user's own reference, such as a stock number; empty if the list has none.
    pub(crate) key: String,
    pub(crate) vin: String,
    pub(crate) name: String,
    /// Code of the destination that the list names for this car; empty if there is none.
    pub(crate) destination: String,
    /// Cells that were left out or are doubtful.
    pub(crate) notes: Vec<String>,
    pub(crate) answer: CarAnswer,
    /// Why the car was refused; empty otherwise.
    pub(crate) problem: String,
}

impl ListedCar {
    /// The answer for the car's own destination.
    pub(crate) fn answer_at_destination(&self) -> Option<&MarketAnswer> {
        self.answer.find_market(&self.destination)
    }

    /// The market that filters look at: the chosen one, or else the car's own destination. Empty means all markets.
    fn chosen_or_own_market<'a>(&'a self, chosen_market: &'a str) -> &'a str {
        match self.answer_at_destination() {
            Some(own_destination) if chosen_market.is_empty() => &own_destination.market,
            _ => chosen_market,
        }
    }

    /// The car's place by the chosen market, or else by its own destination, or else by its best market.
    fn rank(&self, order: AnswerOrder, chosen_market: &str) -> AnswerRank {
        match self.chosen_or_own_market(chosen_market) {
            "" => order.key(&self.answer, &self.answer.markets),
            code => order.key(&self.answer, self.answer.find_market(code)),
        }
    }

    fn has_notes(&self) -> bool {
        !self.notes.is_empty() || !self.answer.remarks.is_empty()
    }
}

/// Explains why the API refused one car of a list. Details that exist only in English follow a translated summary.
fn describe_problem(problem: Problem, language: Language) -> String {
    let locale = Locale::new(language);
    let is_translated = |violation| locale.translate_fault(violation).is_some();
    if !locale.is_english() && problem.field_violations.first().is_some_and(is_translated) {
        return locale.describe_problem(&problem);
    }

    let reason = reason_name(problem.reason());
    let particulars = match problem.field_violations.first() {
        Some(violation) => format!("{}: {}", violation.field, violation.description),
        None => problem.message,
    };

    match TEXTS.for_code("refusal", reason) {
        Some(message) if language != Language::English => {
            format!("{} ({particulars})", message.text(language))
        }
        _ => particulars,
    }
}

impl ListedCar {
    /// Converts one result row of a list's checking job into a car for the table. Older jobs have no source row; their key
    /// holds line, VIN and name.
    pub(crate) fn from_row(line: ReadinessRow, language: Language) -> Self {
        let readiness = line.readiness.unwrap_or_default();
        let key = readiness.key;
        let mut car = Self {
            row: line.row,
            vin: readiness.vin,
            answer: readiness.answer.unwrap_or_default(),
            problem: line
                .problem
                .map_or_default(|problem| describe_problem(problem, language)),
            ..Self::default()
        };

        if let Some(source) = line.source {
            // If the list has no column of its own references, the key only repeats the VIN or the line number, and is not
            // shown.
            if key != car.vin && key != format!("line {}", source.line) {
                car.key = key;
            }
            if !source.faults.is_empty() {
                car.problem = source.faults.join("; ");
            }
            car.line = source.line.to_string();
            car.name = source.name;
            car.destination = source.destination;
            car.notes = source.notes;
        } else if let [line, vin, name] =
            key.splitn(3, LEGACY_KEY_SEPARATOR).collect::<Vec<_>>()[..]
        {
            line.clone_into(&mut car.line);
            name.clone_into(&mut car.name);
            car.vin = vin.replace(LEGACY_MISSING_VIN, "");
        } else {
            car.line = key;
        }
        car
    }
}

/// Reads the first cars of a job with their answers.
pub(crate) async fn fetch_cars(
    gateway: &GatewayClient,
    job_id: &str,
    language: Language,
    max_cars: usize,
) -> Result<Vec<ListedCar>, ApiError> {
    let query = ReadReadinessResultsRequest {
        job: job_id.to_owned(),
        short: true,
        language: language.code().to_owned(),
        max_rows: max_cars as u64,
        ..Default::default()
    };

    let mut cars = Vec::new();
    let add_car = |line: ReadinessRow| {
        cars.push(ListedCar::from_row(line, language));
        cars.len() < max_cars
    };
    gateway.read_stream(&query, add_car).await?;
    Ok(cars)
}

/// The cars of a list, with counts that are computed once when the list is read.
pub(crate) struct AnsweredList {
    pub(crate) cars: Vec<ListedCar>,
    /// The most frequent missing items, each with the number of cars that lack it.
    pub(crate) missing: Vec<(String, usize)>,
}

impl From<Vec<ListedCar>> for AnsweredList {
    fn from(cars: Vec<ListedCar>) -> Self {
        Self {
            missing: most_common_missing_facts(&cars),
            cars,
        }
    }
}

/// Cache of lists by a tag that changes with their content. Callers must first read the job with the user's token.
#[derive(Default)]
pub(crate) struct ListCache(Mutex<VecDeque<(String, Arc<AnsweredList>)>>);

impl ListCache {
    pub(crate) fn get(&self, tag: &str) -> Option<Arc<AnsweredList>> {
        let lists = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let matching = lists.iter().find(|(cached_tag, _)| cached_tag == tag);
        matching.map(|(_, list)| Arc::clone(list))
    }

    pub(crate) fn insert(&self, tag: String, cars: Vec<ListedCar>) -> Arc<AnsweredList> {
        let list = Arc::new(AnsweredList::from(cars));
        if list.cars.len() <= MAX_CARS {
            let mut lists = self.0.lock().unwrap_or_else(PoisonError::into_inner);
            lists.truncate(MAX_LISTS - 1);
            lists.push_front((tag, Arc::clone(&list)));
        }
        list
    }
}

/// Filter and order of the shown cars.
#[derive(Debug, Clone, Default)]
pub(crate) struct CarFilter {
    /// Code of an [`AnswerKind`], `mistake`, or `noted` for cars with notes; empty means all.
    pub(crate) answer: String,
    /// Market of the answer; empty means the car's own destination, or else the best answer of all markets.
    pub(crate) market: String,
    /// Part of a VIN, key, name or line.
    pub(crate) text: String,
    pub(crate) order: CarOrder,
}

/// Order of the shown cars.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum CarOrder {
    #[default]
    Line,
    Answer,
    Deadline,
    Charges,
}

impl CarOrder {
    /// Name in URLs.
    pub(crate) const fn code(self) -> &'static str {
        match self {
            Self::Line => "",
            Self::Answer => "answer",
            Self::Deadline => "deadline",
            Self::Charges => "charges",
        }
    }

    pub(crate) fn from_code(code: &str) -> Self {
        [Self::Answer, Self::Deadline, Self::Charges]
            .into_iter()
            .find(|order| order.code() == code)
            .unwrap_or_default()
    }
}

/// The code by which a car is filtered and counted: that of its answer for the market, or `mistake` if its row was refused.
pub(crate) fn filter_code_of_car(car: &ListedCar, market: &str) -> &'static str {
    if car.problem.is_empty() {
        car.answer
            .overall_answer(car.chosen_or_own_market(market))
            .code()
    } else {
        "mistake"
    }
}

impl CarFilter {
    /// The matching cars, in order.
    pub(crate) fn select_cars<'a>(&self, cars: &'a [ListedCar]) -> Vec<&'a ListedCar> {
        let search_text = self.text.to_uppercase();
        let matches_filter = |car: &&ListedCar| {
            let searched_fields = [&car.vin, &car.key, &car.name, &car.line];
            let has_answer = match self.answer.as_str() {
                "" => true,
                "noted" => car.has_notes(),
                answer => filter_code_of_car(car, &self.market) == answer,
            };
            has_answer
                && (search_text.is_empty()
                    || searched_fields
                        .iter()
                        .any(|field| field.to_uppercase().contains(&search_text)))
        };

        let mut cars: Vec<&ListedCar> = cars.iter().filter(matches_filter).collect();

        // Cars without a deadline or a total come last.
        match self.order {
            CarOrder::Line => {}
            CarOrder::Deadline => cars.sort_by_key(|car| {
                let day = car
                    .answer
                    .earliest_deadline(car.chosen_or_own_market(&self.market));
                (day.is_none(), day)
            }),
            CarOrder::Answer => {
                cars.sort_by_cached_key(|car| car.rank(AnswerOrder::Verdict, &self.market));
            }
            CarOrder::Charges => {
                cars.sort_by_cached_key(|car| car.rank(AnswerOrder::Charges, &self.market));
            }
        }
        cars
    }

    /// Counts the cars for each filter button: one for each kind of answer, then `mistake` for refused rows and `noted` for
    /// cars with notes. Counts of zero are left out.
    pub(crate) fn count_answers(&self, cars: &[ListedCar]) -> Vec<(&'static str, usize)> {
        let mut counts: HashMap<&str, usize> = HashMap::new();
        for car in cars {
            *counts
                .entry(filter_code_of_car(car, &self.market))
                .or_default() += 1;
            *counts.entry("noted").or_default() += usize::from(car.has_notes());
        }

        let codes = AnswerKind::ALL
            .map(AnswerKind::code)
            .into_iter()
            .chain(["mistake", "noted"]);
        let counted = codes.map(|code| (code, counts.get(code).copied().unwrap_or_default()));
        counted.filter(|(_, count)| *count > 0).collect()
    }
}

/// The three missing facts that hold up the most cars, each with the number of these cars.
fn most_common_missing_facts(cars: &[ListedCar]) -> Vec<(String, usize)> {
    let mut counts: HashMap<&str, usize> = HashMap::new();
    for car in cars {
        let mut needs: Vec<&str> = car
            .answer
            .leaving_china
            .iter()
            .chain(&car.answer.markets)
            .filter(|market| market.answer_kind() == AnswerKind::Need)
            .flat_map(|market| market.needs.iter().map(|need| need.what.as_str()))
            .filter(|what| !what.is_empty())
            .collect();
        needs.sort_unstable();
        needs.dedup();
        for need in needs {
            *counts.entry(need).or_default() += 1;
        }
    }

    let mut counts = Vec::from_iter(counts);
    counts.sort_by_key(|(need, count)| (std::cmp::Reverse(*count), *need));
    counts
        .into_iter()
        .take(3)
        .map(|(need, count)| (need.to_owned(), count))
        .collect()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn cars() -> Vec<ListedCar> {
        let market = |answer: &str, until: &str| json!({ "market": "KZ", "answer": answer, "until": until, "needs": [{ "what": "month of manufacture" }] });
        let line = |row: u64, answer: &str, until: &str| {
            let key = format!("{} · – · BYD Song {row}", row + 2);
            json!({ "row": row.to_string(), "readiness": { "key": key, "answer": { "markets": [market(answer, until)] } } })
        };
        let mut lines = vec![
            line(0, "ANSWER_YES", "2027-01-01"),
            line(1, "ANSWER_NEED_FACT", ""),
            line(2, "ANSWER_YES", "2026-05-01"),
        ];
        lines.push(json!({ "row": "3", "readiness": { "key": "ad-7" }, "problem": { "message": "no VIN" } }));
        lines.into_iter().map(read_car).collect()
    }

    fn read_car(line: serde_json::Value) -> ListedCar {
        ListedCar::from_row(crate::api::message_from_json(line), Language::English)
    }

    #[test]
    fn cars_are_counted_filtered_and_sorted() {
        let cars = cars();
        let car_filter = CarFilter {
            order: CarOrder::Deadline,
            ..CarFilter::default()
        };
        let rows = |car_filter: &CarFilter| {
            car_filter
                .select_cars(&cars)
                .iter()
                .map(|car| car.row)
                .collect::<Vec<_>>()
        };

        assert_eq!(rows(&car_filter), [2, 0, 1, 3]);
        assert_eq!(
            car_filter.count_answers(&cars),
            [("yes", 2), ("need", 1), ("mistake", 1)]
        );
        assert_eq!(
            rows(&CarFilter {
                answer: "mistake".into(),
                ..CarFilter::default()
            }),
            [3]
        );
        assert_eq!(
            rows(&CarFilter {
                text: "song 1".into(),
                ..CarFilter::default()
            }),
            [1]
        );
        assert_eq!(
            most_common_missing_facts(&cars),
            [("month of manufacture".to_owned(), 1)]
        );
        assert_eq!((cars[0].line.as_str(), cars[0].vin.as_str()), ("2", ""));
        assert_eq!(
            (cars[3].line.as_str(), cars[3].problem.as_str()),
            ("ad-7", "no VIN")
        );
    }

    #[test]
    fn car_with_a_destination_is_counted_by_the_answer_for_it() {
        let markets = json!([{ "market": "KZ", "answer": "ANSWER_YES" }, { "market": "KE", "answer": "ANSWER_NO" }]);
        let line = json!({
            "readiness": { "key": "S-17", "answer": { "markets": markets } },
            "source": { "line": 4, "destination": "KE" },
        });

        let car = read_car(line);

        assert_eq!(
            (filter_code_of_car(&car, ""), filter_code_of_car(&car, "KZ")),
            ("no", "yes")
        );
        assert_eq!((car.key.as_str(), car.line.as_str()), ("S-17", "4"));
    }

    #[test]
    fn cars_are_sorted_by_the_charges_of_the_chosen_market() {
        let car = |row: u64, total: Option<&str>| {
            let total = total.map(|value| json!({ "value": value, "currency": "RUB" }));
            let markets =
                json!([{ "market": "KZ" }, { "market": "RU", "charges": { "total": total } }]);
            read_car(json!({ "row": row, "readiness": { "answer": { "markets": markets } } }))
        };
        let cars = [
            car(0, None),
            car(1, Some("1200000")),
            car(2, Some("900000")),
        ];
        let filter = CarFilter {
            market: "RU".to_owned(),
            order: CarOrder::Charges,
            ..CarFilter::default()
        };

        let rows: Vec<u64> = filter
            .select_cars(&cars)
            .iter()
            .map(|car| car.row)
            .collect();

        assert_eq!(rows, [2, 1, 0]);
    }

    #[test]
    fn full_cache_evicts_the_oldest_list() {
        let cache = ListCache::default();
        for tag in 0..=MAX_LISTS {
            cache.insert(tag.to_string(), Vec::new());
        }
        assert!(cache.get("0").is_none());
        assert!(cache.get(&MAX_LISTS.to_string()).is_some());
    }
}
