//! Turns a dealer's text into a table, if each car is a line.

mod amounts;

use std::sync::LazyLock;

use regex::Regex;
use tongguan_vocabulary::latin_and_chinese_names_of_make;

use self::amounts::{
    Amount, join_numbers_to_their_words, may_be_litres, may_be_sale_price, read_amount,
};
use crate::formats::records::Record;
use crate::values::makes::find_make;
use crate::values::mentions::{
    MentionPolarity, TextTopic, find_hint_at_restriction, find_mentions,
};
use crate::values::parts::classify_value;
use crate::values::phrases::{compile, contains_any, normalise_case};
use crate::values::spelling::is_chinese;
use crate::values::title::parse_title;
use crate::values::title_prices::remove_prices_from_title;
use crate::values::value::Value;

/// A date without a label is only a guess, and an amount may be the purchase price. So their columns have no names.
const HEADINGS: [&str; 4] = ["Title", "#2", "#3", "Remarks"];
const SPECIFICATIONS: [&str; 3] = ["model_year", "engine_cc", "power_kw"];

static LINE_NUMBER: LazyLock<Regex> = LazyLock::new(|| compile(r"^[0-9]{1,3}(?:\. |[、)）])"));
static MONTH: LazyLock<Regex> =
    LazyLock::new(|| compile("[0-9]+年[0-9]+月(?:[0-9]+日)?(?:上牌|出厂|生产|到期|年检|过户)?"));

/// The headings and the rows of a text; `None` if no line is a car.
pub(crate) fn read_lines(text: &str) -> Option<Vec<Record>> {
    let mut records = vec![Record::new(0, HEADINGS.iter().collect())];
    for (number, line) in (1..)
        .zip(text.lines().map(str::trim))
        .filter(|(_, line)| !line.is_empty())
    {
        let cells = if describes_car(line) {
            split_car(line)
        } else {
            Default::default()
        };
        records.push(Record::new(
            number,
            cells.iter().map(String::as_str).chain([line]).collect(),
        ));
    }

    records[1..]
        .iter()
        .any(|record| !record.get(0).is_empty())
        .then_some(records)
}

/// True if a line has two signs of a car. Remarks also name makes, as in "serviced by Toyota".
pub(super) fn describes_car(line: &str) -> bool {
    let cells = parse_title(line);
    let values: usize = cells
        .iter()
        .map(|cell| match &*cell.field {
            "model_year" => 2,
            "year" | "engine_cc" | "power_kw" | "odometer" => 1,
            _ => 0,
        })
        .sum();
    let is_numbered = LINE_NUMBER.is_match(line);
    let has_make = find_make(line).is_some();
    let signs = [is_numbered, MONTH.is_match(line), has_make];
    if values + signs.into_iter().filter(|sign| *sign).count() < 2 {
        return false;
    }

    // A report about the car above may have a month, a mileage, an amount and a make too.
    let states = |field: &str| cells.iter().any(|cell| &*cell.field == field);
    if !reports_event(line) || SPECIFICATIONS.into_iter().any(states) {
        return true;
    }
    has_make && (is_numbered || states("odometer") && has_price(line) || begins_with_car(line))
}

/// True if a line names a model before it reports an event. A bar may still be about the car above, unless a price precedes it.
fn begins_with_car(line: &str) -> bool {
    let spaced = MONTH.replace_all(line, " ");
    let words: Vec<&str> = split_into_words(&spaced)
        .take_while(|word| !reports_event(word))
        .collect();
    let beginning = words.join(" ");

    let names_model = find_make(&beginning).is_some()
        && words.iter().any(|word| {
            !is_name_of_make(word) && classify_value(word).is_none() && !may_be_sale_price(word)
        });
    names_model && (has_price(&beginning) || !reports_restriction(line))
}

fn has_price(line: &str) -> bool {
    let [_, _, prices] = split_car(line);
    !prices.is_empty()
}

/// True for a text about a workshop, a lender or a restriction.
fn reports_event(text: &str) -> bool {
    contains_any(
        &normalise_case(text),
        "保养|维修|更换|金融|4s|售后|servic|repair|dealer|financ|ремонт|дилер",
    ) || reports_restriction(text)
}

fn reports_restriction(text: &str) -> bool {
    find_hint_at_restriction(text, TextTopic::History).is_some()
        || find_mentions(text, TextTopic::History)
            .iter()
            .any(|mention| mention.polarity != MentionPolarity::Denied)
}

/// True for a make alone, without a model.
fn is_name_of_make(word: &str) -> bool {
    // The table also knows a make by some of its Chinese models, such as 飞度.
    latin_and_chinese_names_of_make(word)
        .is_some_and(|(_, chinese)| word == chinese || !word.starts_with(is_chinese))
}

/// Dealers use commas as they use spaces, so a comma does not separate an amount from its label.
fn split_into_words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|mark: char| mark.is_whitespace() || mark == '，')
        .map(|word| word.trim_end_matches([',', ';']))
        .filter(|word| !word.is_empty())
}

/// The cells before the remarks. A buyer reads the title, so it keeps no amount.
fn split_car(line: &str) -> [String; 3] {
    let unnumbered = LINE_NUMBER.replace(line, "");
    let text = join_numbers_to_their_words(&MONTH.replace_all(&unnumbered, " $0 "));
    let words: Vec<&str> = split_into_words(&text).collect();

    let mut title = Vec::new();
    let mut dates = Vec::new();
    let mut prices = Vec::new();
    let mut has_measure = false;
    for (index, &word) in words.iter().enumerate() {
        match classify_value(word).map(|cell| cell.value) {
            Some(Value::Date(date)) if word.ends_with("上牌") => {
                title.push(format!("{date}上牌"));
            }
            Some(Value::Date(_)) => dates.push(word),
            Some(_) => {
                has_measure |= word.starts_with(|first: char| first.is_ascii_digit());
                title.push(word.to_owned());
            }
            // Before any mileage or engine size, 4.0 may be litres as well as ten thousands.
            None if may_be_litres(word) && !has_measure => {}
            None => match read_amount(&words[..index], word, &words[index + 1..]) {
                Some(Amount::SalePrice(price)) => prices.push(price),
                Some(Amount::Other) => {}
                None => title.push(remove_prices_from_title(word, |_| None)),
            },
        }
    }

    title.retain(|word| !word.is_empty());
    [title.join(" "), dates.join("; "), prices.join("; ")]
}
