//! Tells the sale price in a dealer's line from its other amounts.

use std::sync::LazyLock;

use regex::{Captures, Regex};

use super::{SPECIFICATIONS, is_name_of_make, reports_event};
use crate::values::makes::find_make;
use crate::values::parts::classify_value;
use crate::values::phrases::compile;
use crate::values::price_labels::{
    SALE_LABELS, build_number_label_pattern, is_other_label, is_sale_label, mentions_purchase,
};
use crate::values::title::parse_title;

/// A label with the first sign of its number.
static LABEL: LazyLock<Regex> = LazyLock::new(|| {
    compile(&format!(
        r"(?xi) {} [\ :：=~≈约]* [$¥￥€0-9]",
        build_number_label_pattern()
    ))
});
static SPACED_UNIT: LazyLock<Regex> =
    LazyLock::new(|| compile(r"(?i)[0-9] +(?:km|км|mi|kw|hp|cc|万|公里)|[0-9万元] +[收买][的来]"));
static SALE_PRICE: LazyLock<Regex> = LazyLock::new(|| {
    compile(&format!(
        r"(?i)^(?:(?<label>{SALE_LABELS})|价格?|price|цена)?[:：]?(?<amount>[$¥￥€]?[0-9][0-9.,万w]*(?:元|美元|\$|usd|rmb|cny)?)(?:包\p{{Han}}+)?$"
    ))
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

pub(super) enum Amount<'a> {
    SalePrice(&'a str),
    /// Another amount, a doubtful one, or the label of an amount.
    Other,
}

/// Removes the spaces between a number and its label or its unit, so that they are one word.
pub(super) fn join_numbers_to_their_words(text: &str) -> String {
    let join = |words: &Captures<'_>| words[0].replace(' ', "");
    SPACED_UNIT
        .replace_all(&LABEL.replace_all(text, join), join)
        .into_owned()
}

/// Reads a word between its neighbours. Returns `None` if it is no amount.
pub(super) fn read_amount<'a>(
    before: &[&str],
    word: &'a str,
    after: &[&str],
) -> Option<Amount<'a>> {
    if is_other_amount(word) || is_sale_label(word) {
        return Some(Amount::Other);
    }

    let is_doubtful = || may_end_with_other_label(before) || begins_with_other_label(after);
    let may_name_model = word.parse::<f64>().is_ok() && !OTHER_NUMBER.is_match(word);
    if may_name_model {
        return (may_be_amount(word) && is_doubtful()).then_some(Amount::Other);
    }

    let price = SALE_PRICE.captures(word)?;
    // Even a sale label does not count after another label: 新车 售价 is the price of a new car.
    let follows_other_label = before.last().is_some_and(|word| is_other_label(word));
    if follows_other_label || price.name("label").is_none() && is_doubtful() {
        Some(Amount::Other)
    } else {
        Some(Amount::SalePrice(price.name("amount")?.as_str()))
    }
}

/// True for an amount without a label, or with that of a sale price.
pub(super) fn may_be_sale_price(word: &str) -> bool {
    SALE_PRICE.is_match(word)
}

/// True for a number from 4.0 to 9.9.
pub(super) fn may_be_litres(word: &str) -> bool {
    word.len() == "4.0".len() && OTHER_NUMBER.is_match(word)
}

/// True for a word with a number that neither describes the car nor is its sale price.
fn is_other_amount(word: &str) -> bool {
    !SALE_PRICE.is_match(word)
        && (OTHER_NUMBER.is_match(word) || LABEL.is_match(word) && !is_about_car(word))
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
                && !is_sale_label(word)
                && !SALE_PRICE.is_match(word)
                && !is_other_amount(word)
        }
    }
}

/// True if the words after an amount begin with its label, as in 5.1万 拿的 ("bought for 51,000").
fn begins_with_other_label(words: &[&str]) -> bool {
    let is_label = |word: &str| {
        let is_other_price =
            word.ends_with('价') && !word.ends_with("议价") && !is_sale_label(word);
        // 调来的 and 置换来 say how the dealer got the car.
        let is_origin = word.chars().count() <= 3
            && word.ends_with(['的', '来'])
            && !DESCRIPTION.is_match(word.trim_end_matches('的'));
        (is_other_label(word) || mentions_purchase(word) || is_other_price || is_origin)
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

/// True for a word that has the make, the year, the engine or the mileage of a car.
fn is_about_car(word: &str) -> bool {
    find_make(word).is_some()
        || parse_title(word).iter().any(|cell| {
            SPECIFICATIONS.contains(&&*cell.field) || matches!(&*cell.field, "year" | "odometer")
        })
}

/// True for four digits that are no year.
fn may_be_amount(word: &str) -> bool {
    word.parse()
        .is_ok_and(|number: u32| number >= 1_000 && !(1980..2040).contains(&number))
}
