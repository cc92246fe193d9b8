//! Turns a dealer's text into a table, if each car is a line.

use std::sync::LazyLock;

use regex::{Captures, Regex};

use crate::formats::records::Record;
use crate::values::makes::find_make;
use crate::values::mentions::{
    MentionPolarity, TextTopic, find_hint_at_restriction, find_mentions,
};
use crate::values::parts::classify_value;
use crate::values::phrases::{compile, contains_any, normalise_case};
use crate::values::title::parse_title;
use crate::values::title_prices::{PRICE_LABELS, remove_prices_from_title};
use crate::values::value::Value;

/// A date without a label is only a guess, and an amount may be the purchase price. So their columns have no names.
const HEADINGS: [&str; 4] = ["Title", "#2", "#3", "Remarks"];
const SPECIFICATIONS: [&str; 3] = ["model_year", "engine_cc", "power_kw"];

static LINE_NUMBER: LazyLock<Regex> = LazyLock::new(|| compile(r"^[0-9]{1,3}(?:\. |[、)）])"));
static MONTH: LazyLock<Regex> =
    LazyLock::new(|| compile("[0-9]+年[0-9]+月(?:[0-9]+日)?(?:上牌|出厂|生产|到期|年检|过户)?"));
/// A label with the first sign of its number. Spaces within the label are optional, so that it matches after they are removed.
static LABEL: LazyLock<Regex> = LazyLock::new(|| {
    compile(&format!(
        r"(?xi) (?: {} | [付收了价欠本钱金供程显费税进底驶险检购买] | 新车 | 落地 | [到入]手 | [贷欠尾]款 | 到期
            | deposit | msrp | (?:list|new|original)\ ?price ) [\ :：=~≈约]* [$¥￥€0-9]",
        PRICE_LABELS.replace(r"\ ", r"\ ?")
    ))
});
static SPACED_UNIT: LazyLock<Regex> =
    LazyLock::new(|| compile(r"(?i)[0-9] +(?:km|км|mi|kw|hp|cc|万|公里)|[0-9万元] +[收买][的来]"));
static SALE_PRICE: LazyLock<Regex> = LazyLock::new(|| {
    compile(
        r"(?i)^(?:售价?|卖|[现报特]价|批发价?|一口价|价格?|price|цена)?[:：]?([$¥￥€]?[0-9][0-9.,万w]*(?:元|美元|\$|usd|rmb|cny)?)(?:包\p{Han}+)?$",
    )
});
/// A number that is no year, no name of a model and no engine size.
static OTHER_NUMBER: LazyLock<Regex> = LazyLock::new(|| {
    compile(
        r"(?:^|\p{Han})(?:[0-9]{5,}|[0-9]+,[0-9]{3}|(?:[4-9]|[0-9]{2,})\.[0-9]+)$|[收底进本钱][0-9]",
    )
});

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
    let values: usize = parse_title(line)
        .iter()
        .map(|cell| match &*cell.field {
            "model_year" => 2,
            "year" | "engine_cc" | "power_kw" | "odometer" => 1,
            _ => 0,
        })
        .sum();
    let signs = [
        LINE_NUMBER.is_match(line),
        MONTH.is_match(line),
        find_make(line).is_some(),
    ];

    if values + signs.into_iter().filter(|sign| *sign).count() < 2 {
        return false;
    }

    // A report about the car above may have a month, a mileage, an amount and a make too.
    let [is_numbered, _, has_make] = signs;
    let is_offer = || {
        let [_, _, prices] = split_car(line);
        is_numbered || states_any(line, &["odometer"]) && !prices.is_empty()
    };
    !reports_event(line) || states_any(line, &SPECIFICATIONS) || has_make && is_offer()
}

fn reports_event(line: &str) -> bool {
    contains_any(
        &normalise_case(line),
        "保养|维修|更换|金融|servic|repair|ремонт",
    ) || find_hint_at_restriction(line, TextTopic::History).is_some()
        || find_mentions(line, TextTopic::History)
            .iter()
            .any(|mention| mention.polarity != MentionPolarity::Denied)
}

fn states_any(text: &str, fields: &[&str]) -> bool {
    parse_title(text)
        .iter()
        .any(|cell| fields.contains(&&*cell.field))
}

/// True for a word with a number that neither describes the car nor is its sale price.
fn is_other_amount(word: &str) -> bool {
    let is_about_car = || {
        find_make(word).is_some()
            || states_any(word, &SPECIFICATIONS)
            || states_any(word, &["odometer"])
    };

    !SALE_PRICE.is_match(word)
        && (OTHER_NUMBER.is_match(word) || LABEL.is_match(word) && !is_about_car())
}

/// The cells before the remarks. A buyer reads the title, so it keeps no amount.
fn split_car(line: &str) -> [String; 3] {
    let unnumbered = LINE_NUMBER.replace(line, "");
    let spaced = MONTH.replace_all(&unnumbered, " $0 ");
    let join = |words: &Captures<'_>| words[0].replace(' ', "");
    let labelled = LABEL.replace_all(&spaced, join);
    let text = SPACED_UNIT.replace_all(&labelled, join);

    let mut title = Vec::new();
    let mut dates = Vec::new();
    let mut prices = Vec::new();
    let mut has_measure = false;
    for word in text
        .split(|mark: char| mark.is_whitespace() || mark == '，')
        .map(|word| word.trim_end_matches([',', ';']))
        .filter(|word| !word.is_empty())
    {
        match classify_value(word).map(|cell| cell.value) {
            Some(Value::Date(date)) if word.ends_with("上牌") => {
                title.push(format!("{date}上牌"));
            }
            Some(Value::Date(_)) => dates.push(word),
            Some(_) => {
                has_measure |= word.starts_with(|first: char| first.is_ascii_digit());
                title.push(word.to_owned());
            }
            None if is_other_amount(word) => {}
            // Before any mileage or engine size, 4.0 may be litres as well as ten thousands.
            None if word.len() == "4.0".len() && OTHER_NUMBER.is_match(word) && !has_measure => {}
            None => match SALE_PRICE
                .captures(word)
                .filter(|_| word.parse::<f64>().is_err() || OTHER_NUMBER.is_match(word))
            {
                Some(price) => prices.push(price.extract::<1>().1[0]),
                None => title.push(remove_prices_from_title(word, |_| None)),
            },
        }
    }

    title.retain(|word| !word.is_empty());
    [title.join(" "), dates.join("; "), prices.join("; ")]
}
