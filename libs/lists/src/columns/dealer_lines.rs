//! Turns a dealer's text into a table, if each car is a line.

use std::sync::LazyLock;

use regex::{Captures, Regex};
use tongguan_vocabulary::latin_and_chinese_names_of_make;

use crate::formats::records::Record;
use crate::values::makes::find_make;
use crate::values::mentions::{
    MentionPolarity, TextTopic, find_hint_at_restriction, find_mentions,
};
use crate::values::parts::classify_value;
use crate::values::phrases::{compile, contains_any, normalise_case};
use crate::values::spelling::is_chinese;
use crate::values::title::parse_title;
use crate::values::title_prices::{PRICE_LABELS, mentions_purchase, remove_prices_from_title};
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
/// The words that call an amount the sale price. A bare "price" or 价格 may end another label, such as "auction price".
const SALE_LABELS: &str = "售价?|卖|[现报特]价|批发价?|一口价|asking|sale|selling|fob|exw";
static SALE_LABEL: LazyLock<Regex> =
    LazyLock::new(|| compile(&format!("(?i)^(?:{SALE_LABELS})[:：]?$")));
static SALE_PRICE: LazyLock<Regex> = LazyLock::new(|| {
    compile(&format!(
        r"(?i)^(?:(?<label>{SALE_LABELS})|价格?|price|цена)?[:：]?(?<amount>[$¥￥€]?[0-9][0-9.,万w]*(?:元|美元|\$|usd|rmb|cny)?)(?:包\p{{Han}}+)?$"
    ))
});
/// A word that makes the amount beside it another price, or a part of one.
static OTHER_LABEL: LazyLock<Regex> = LazyLock::new(|| {
    compile(
        r"(?i)^(?:新车|原车|官方|指导|拍卖|落地|[到入]手|首付|月供|[定订押]金|[贷欠尾]款|[收拿进买拍换][的来]?|deposit|down|monthly|auction|trade-in|msrp|аукцион\w*)$",
    )
});
/// A trim, a colour, a gearbox or the state of a car, which nobody uses as the label of an amount.
static DESCRIPTION: LazyLock<Regex> = LazyLock::new(|| {
    compile(
        r"(?i)(?:[版型色漆挡档驱座]|[顶高中低]配|[自手]动|一手车?|车况好|无事故|精品|实表)$|^(?:auto|automatic|manual|cvt|[24a]wd|white|black|silver|gr[ae]y|red|blue|акпп|мкпп)$",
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
            !is_name_of_make(word) && classify_value(word).is_none() && !SALE_PRICE.is_match(word)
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

fn states_any(text: &str, fields: &[&str]) -> bool {
    parse_title(text)
        .iter()
        .any(|cell| fields.contains(&&*cell.field))
}

/// True for a word that has the make, the year, the engine or the mileage of a car.
fn is_about_car(word: &str) -> bool {
    find_make(word).is_some()
        || states_any(word, &SPECIFICATIONS)
        || states_any(word, &["year", "odometer"])
}

/// True for a make alone, without a model.
fn is_name_of_make(word: &str) -> bool {
    // The table also knows a make by some of its Chinese models, such as 飞度.
    latin_and_chinese_names_of_make(word)
        .is_some_and(|(_, chinese)| word == chinese || !word.starts_with(is_chinese))
}

/// True for a word with a number that neither describes the car nor is its sale price.
fn is_other_amount(word: &str) -> bool {
    !SALE_PRICE.is_match(word)
        && (OTHER_NUMBER.is_match(word) || LABEL.is_match(word) && !is_about_car(word))
}

/// Dealers use commas as they use spaces, so a comma does not separate an amount from its label.
fn split_into_words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|mark: char| mark.is_whitespace() || mark == '，')
        .map(|word| word.trim_end_matches([',', ';']))
        .filter(|word| !word.is_empty())
}

/// True if the words before an amount may say that it is not the sale price. No list of such labels is complete, so every word
/// counts that is not known to be harmless.
fn may_end_with_other_label(words: &[&str]) -> bool {
    let may_describe_car = |word| !reports_event(word) && !mentions_purchase(word);

    match *words {
        [] => false,
        [.., make, model] if is_name_of_make(make) => !may_describe_car(model),
        [.., word] if is_about_car(word) || DESCRIPTION.is_match(word) => !may_describe_car(word),
        [.., word] => {
            classify_value(word).is_none()
                && !SALE_LABEL.is_match(word)
                && !SALE_PRICE.is_match(word)
                && !is_other_amount(word)
        }
    }
}

/// True if the words after an amount begin with its label, as in 5.1万 拿的 ("bought for 51,000").
fn begins_with_other_label(words: &[&str]) -> bool {
    let is_label = |word: &str| {
        let is_other_price =
            word.ends_with('价') && !word.ends_with("议价") && !SALE_LABEL.is_match(word);
        // 调来的 and 置换来 say how the dealer got the car.
        let is_origin = word.chars().count() <= 3 && word.ends_with(['的', '来']);
        (OTHER_LABEL.is_match(word) || mentions_purchase(word) || is_other_price || is_origin)
            && !word.contains(|digit: char| digit.is_ascii_digit())
    };

    match *words {
        ["at" | "as" | "from" | "на", "a" | "an" | "the", label, ..]
        | ["at" | "as" | "from" | "на", label, ..] => is_label(label),
        [_, amount, ..] if SALE_PRICE.is_match(amount) => false,
        [label, ..] => is_label(label),
        [] => false,
    }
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
    let words: Vec<&str> = split_into_words(&text).collect();
    for (index, &word) in words.iter().enumerate() {
        let is_doubtful = || {
            may_end_with_other_label(&words[..index])
                || begins_with_other_label(&words[index + 1..])
        };
        let is_bare_number = word.parse::<f64>().is_ok() && !OTHER_NUMBER.is_match(word);

        match classify_value(word).map(|cell| cell.value) {
            Some(Value::Date(date)) if word.ends_with("上牌") => {
                title.push(format!("{date}上牌"));
            }
            Some(Value::Date(_)) => dates.push(word),
            Some(_) => {
                has_measure |= word.starts_with(|first: char| first.is_ascii_digit());
                title.push(word.to_owned());
            }
            None if is_other_amount(word) || SALE_LABEL.is_match(word) => {}
            // Before any mileage or engine size, 4.0 may be litres as well as ten thousands.
            None if word.len() == "4.0".len() && OTHER_NUMBER.is_match(word) && !has_measure => {}
            None if is_bare_number && may_be_amount(word) && is_doubtful() => {}
            None => match SALE_PRICE.captures(word).filter(|_| !is_bare_number) {
                Some(price) if price.name("label").is_none() && is_doubtful() => {}
                // 新车 售价 is the price of a new car.
                Some(_)
                    if words[..index]
                        .last()
                        .is_some_and(|word| OTHER_LABEL.is_match(word)) => {}
                Some(price) => prices.push(price["amount"].to_owned()),
                None => title.push(remove_prices_from_title(word, |_| None)),
            },
        }
    }

    title.retain(|word| !word.is_empty());
    [title.join(" "), dates.join("; "), prices.join("; ")]
}

/// True for four digits that are no year.
fn may_be_amount(word: &str) -> bool {
    word.parse()
        .is_ok_and(|number: u32| number >= 1_000 && !(1980..2040).contains(&number))
}
