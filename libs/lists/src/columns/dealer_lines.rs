//! Turns a dealer's text into a table, if each car is a line.

use std::sync::LazyLock;

use regex::Regex;

use crate::formats::records::Record;
use crate::values::makes::find_make;
use crate::values::parts::classify_value;
use crate::values::phrases::compile;
use crate::values::title::parse_title;
use crate::values::title_prices::remove_prices_from_title;
use crate::values::value::Value;

/// A date without a label is only a guess, and an amount may be the purchase price. So their columns have no names.
const HEADINGS: [&str; 4] = ["Title", "#2", "#3", "Remarks"];

static LINE_NUMBER: LazyLock<Regex> = LazyLock::new(|| compile(r"^[0-9]{1,3}(?:\. |[、)）])"));
static MONTH: LazyLock<Regex> =
    LazyLock::new(|| compile("[0-9]+年[0-9]+月(?:[0-9]+日)?(?:上牌|出厂|生产|到期|年检|过户)?"));
/// A space that parts a number from its label or its unit.
static INNER_SPACE: LazyLock<Regex> = LazyLock::new(|| {
    compile(
        r"(?i)([付收了价格欠本钱金供程显费进底驶险检]|新车|收车|贷款|到期|cost|paid|deposit) +([$¥￥0-9])|([0-9]) +(km|км|mi|kw|hp|cc|万|公里)",
    )
});
static SALE_PRICE: LazyLock<Regex> = LazyLock::new(|| {
    compile(
        r"(?i)^(?:售价?|卖|[现报特]价|批发价?|一口价|价格?)?[:：]?([$¥￥€]?[0-9][0-9.,万w]*(?:元|美元|\$|usd|rmb|cny)?)(?:包\p{Han}+)?$",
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

    values + signs.into_iter().filter(|sign| *sign).count() > 1
}

/// The cells before the remarks. A buyer reads the title, so it keeps no amount.
fn split_car(line: &str) -> [String; 3] {
    let unnumbered = LINE_NUMBER.replace(line, "");
    let spaced = MONTH.replace_all(&unnumbered, " $0 ");
    let text = INNER_SPACE.replace_all(&spaced, "$1$2$3$4");

    let mut title = Vec::new();
    let mut dates = Vec::new();
    let mut prices = Vec::new();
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
            Some(_) => title.push(word.to_owned()),
            None if OTHER_NUMBER.is_match(word) && !SALE_PRICE.is_match(word) => {}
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
