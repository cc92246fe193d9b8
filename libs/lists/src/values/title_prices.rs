//! Removes the prices that sellers note in the title of a car, because a buyer reads that title.

use std::sync::LazyLock;

use regex::{Captures, Regex};
use tongguan_language::{Language, text};
use tongguan_rules::Fact;
use tongguan_vocabulary::Vin;

use crate::quotes::in_quotes;
use crate::values::phrases::compile;
use crate::values::price_labels::build_price_label_pattern;
use crate::values::written::clean_cell;

/// Sellers round the price that they note.
const TOLERANCE: f64 = 0.02;

/// A number with the words around it that make it a price, or something else.
static NUMBER: LazyLock<Regex> = LazyLock::new(|| {
    compile(
        &r"(?xi)
        (?<label>
            {PRICE_LABELS}
            [\ :：=~≈约]* )?
        (?<hint> [收底进] )?
        (?<sign> (?:[¥￥$€₽] | (?-u:\b)(?:us\$|cny|rmb|usd|eur|rub)) \ ? )?
        (?: (?<digits> [0-9]{1,3}(?:[，'’_][0-9]{3})+ | [0-9]+(?:[.,][0-9]+)* )
            (?<groups> (?:\s[0-9]{3}(?-u:\b))+ )?
          | [一二两三四五六七八九十百点壹贰叁肆伍陆柒捌玖拾佰]+[万萬][零一二两三四五六七八九十百千壹贰叁肆伍陆柒捌玖拾佰仟]* )
        (?: (?<myriads> \ ?[万萬](?:[0-9]+千?)? | w[0-9]*(?-u:\b) ) | (?<thousands> k(?-u:\b) | \ ?тыс[а-я]*\.? ) )?
        (?: (?<measure> \ ?(?:多?公里(?<few>数?[很超极]?[少低])?|千米|км|(?:km|kms|mi|miles|cc|ml|kg|kw|kwh|hp|ps|mm)(?-u:\b)) | [款年座] | 千瓦 | 千克 | 收[藏官] | [lt](?-u:\b) )
          | % | (?<scale> \ ?[百千佰仟][元块]? )
          | (?<currency> 元?收的? | [元块$€₽¥￥] | \ [$€₽](?:$|[\ ,]) | \ ?(?:美元|美金|人民币|юан[а-я]*|руб[а-я]*|долл[а-я]*|(?:cny|rmb|yuan|usd|eur|rub)(?-u:\b)) ) )?"
            .replace("{PRICE_LABELS}", &build_price_label_pattern()),
    )
});

/// A title without sums of money, and without any bare number that is one of the prices which `read_fact` gives.
pub fn remove_prices_from_title(title: &str, read_fact: impl Fn(Fact) -> Option<f64>) -> String {
    let prices: Vec<f64> = [Fact::PurchasePrice, Fact::Price]
        .into_iter()
        .filter_map(&read_fact)
        .collect();
    let mileage = read_fact(Fact::OdometerKm);
    let title = clean_cell(title);

    let mut cleaned = String::new();
    let mut position = 0;
    while let Some(mut number) = NUMBER.captures_at(&title, position) {
        // In "K3 610 km" and "61234 150 hp", the digits after the space are a number of their own.
        if let Some(groups) = number.name("groups")
            && (number["digits"].len() > 3 || !is_price(&number, &prices))
            && let Some(alone) = NUMBER.captures_at(&title[..groups.start()], position)
        {
            number = alone;
        }

        let whole = number.get_match();
        let end = number
            .name("measure")
            .map_or(whole.end(), |measure| measure.start());
        let kept_until =
            if is_price(&number, &prices) || is_price_before_measure(&number, &prices, mileage) {
                whole.start()
            } else {
                end
            };
        cleaned += &title[position..kept_until];
        position = end;
    }
    cleaned += &title[position..];
    if cleaned == title {
        return title;
    }

    let words: Vec<&str> = cleaned.split_whitespace().collect();
    let tidy = ["()", "（）", "[]", "【】"]
        .iter()
        .fold(words.join(" "), |text, brackets| text.replace(brackets, ""));
    tidy.trim_matches([' ', ',', '，', '/', '|', '-'])
        .to_owned()
}

/// True if a text has a sum of money.
pub(crate) fn has_amount(text: &str) -> bool {
    remove_prices_from_title(text, |_| None) != clean_cell(text)
}

/// A warning if the key of a car shows its purchase price. The key must stay, because programs find their cars by it.
pub fn warn_of_price_in_key(
    key: &str,
    read_fact: impl Fn(Fact) -> Option<f64>,
    language: Language,
) -> Option<String> {
    let price = read_fact(Fact::PurchasePrice)
        .or(read_fact(Fact::Price))
        .filter(|price| *price > 0.0)?;
    // A car without a key of its own has its line or its VIN.
    if key.starts_with("line ") || key.parse::<Vin>().is_ok() {
        return None;
    }

    let shows_price = NUMBER.captures_iter(&clean_cell(key)).any(|number| {
        let Some(digits) = number.name("digits").map(|digits| digits.as_str()) else {
            return true;
        };
        let has_unit = ["myriads", "thousands", "scale", "label", "hint"]
            .iter()
            .any(|part| number.name(part).is_some());

        if has_unit || digits.contains(['.', ',']) {
            spells_price(digits, false, price) || is_price_in_any_unit(&number, price)
        } else {
            // Among running numbers, some are always near a price.
            digits.contains(&price.to_string())
                || digits.len() > 2 && digits == (price / 100.0).to_string()
        }
    });
    shows_price.then(|| text!(language, "costs-doubt-key", key = in_quotes(key, language)))
}

fn is_price(number: &Captures<'_>, prices: &[f64]) -> bool {
    let has = |part: &str| number.name(part).is_some();
    if has("measure") && !has("label") && !has("sign") {
        let digits = number.name("digits").map_or("", |digits| digits.as_str());
        return prices
            .iter()
            .any(|price| *price > 0.0 && price.to_string() == digits);
    }
    if ["label", "sign", "myriads", "currency"]
        .into_iter()
        .any(has)
        || !has("digits")
    {
        return true;
    }

    let digits = &number["digits"];
    if (has("scale") || has("hint"))
        && prices
            .iter()
            .any(|price| is_price_in_any_unit(number, *price))
    {
        return true;
    }
    let with_groups = [
        digits,
        number.name("groups").map_or("", |groups| groups.as_str()),
    ]
    .concat();
    prices.iter().any(|price| {
        [digits, &with_groups]
            .into_iter()
            .chain(digits.split([',', '.']))
            .any(|digits| spells_price(digits, has("thousands"), *price))
    })
}

/// True for a price in ten thousands that only seems to be the mileage, as in "6.1万 公里数实表".
fn is_price_before_measure(number: &Captures<'_>, prices: &[f64], mileage: Option<f64>) -> bool {
    let is_near = |amount: f64| is_price_in_any_unit(number, amount);
    // 公里少 means "low mileage", and need not be the unit of the number before it.
    let is_mileage = number.name("few").is_none() && mileage.is_some_and(is_near);

    number.name("myriads").is_some() && prices.iter().copied().any(is_near) && !is_mileage
}

/// True if a number is near this price in hundreds, thousands or ten thousands. 6万5 is 6.5.
fn is_price_in_any_unit(number: &Captures<'_>, price: f64) -> bool {
    let part = |name| number.name(name).map_or("", |part| part.as_str());
    let decimals = part("myriads").trim_matches(|letter: char| !letter.is_ascii_digit());
    let value: f64 = format!("{}.{decimals}", part("digits"))
        .trim_end_matches('.')
        .parse()
        .unwrap_or_default();

    [100.0, 1_000.0, 10_000.0]
        .iter()
        .any(|unit| (value * unit - price).abs() < TOLERANCE * price)
}

/// True if the digits are near this price: whole, or with decimals in thousands or ten thousands.
fn spells_price(digits: &str, counts_thousands: bool, price: f64) -> bool {
    let is_near = |amount: f64| (amount - price).abs() < TOLERANCE * price;
    let whole = digits.replace(|mark: char| !mark.is_ascii_digit(), "");
    let decimal = digits.replace(',', ".").parse::<f64>().unwrap_or_default();

    // A year and an engine's litres stay, unless they are the very price.
    let may_describe_car =
        (1990.0..2040.0).contains(&decimal) || digits.len() == 3 && decimal < 4.1;
    if may_describe_car && !counts_thousands {
        return (decimal - price).abs() < 1.0;
    }

    let may_be_scaled = counts_thousands || whole != digits;
    whole.parse().is_ok_and(is_near)
        || digits.replace(',', "").parse().is_ok_and(is_near)
        || may_be_scaled && (is_near(decimal * 1_000.0) || is_near(decimal * 10_000.0))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn clean(title: &str) -> String {
        remove_prices_from_title(title, |_| Some(58_765.0))
    }

    #[test]
    fn title_loses_a_price_in_any_spelling() {
        let spellings = "7.6万|¥76,000|76000元|收车价58765|进价：5.5|58765|58,765|58 765|58.765|58,765.00|５８７６５|5.8765|5.88|5.9w|5万8|\
            利润8%|赚5700|(收588)|底5.9w|588百|58.8千|59千元|58.8k|8300 $|cost ~8300|59000|(cost 8,300 USD)|RMB58765|закупка 58 765 юаней|五万八千七百六十五|【成本5.9万元】";

        for price in spellings.split('|') {
            assert_eq!(
                clean(&format!("远行 2022款 K3 {price}")),
                "远行 2022款 K3",
                "{price}"
            );
        }
    }

    #[test]
    fn price_before_a_measure_is_removed_too() {
        for (title, expected) in [
            ("远行 收车价5.9万 公里数少", "远行 公里数少"),
            ("远行 5.9万 公里少", "远行 公里少"),
            ("Acme cost 58765 150 hp", "Acme 150 hp"),
            ("Acme 58765年底清仓", "Acme 年底清仓"),
        ] {
            assert_eq!(clean(title), expected);
        }
    }

    #[test]
    fn key_with_the_purchase_price_gets_a_warning() {
        for (key, shows_price) in [
            ("B7-58700", true),
            ("B7-5.87w", true),
            ("B587", true),
            ("B-5万9", true),
            ("B-收58500", true),
            ("B7-58701", false),
            ("line 587", false),
        ] {
            let warning = warn_of_price_in_key(key, |_| Some(58_700.0), Language::English);

            assert_eq!(warning.is_some(), shows_price, "{key}");
        }
    }

    #[test]
    fn title_keeps_its_other_numbers() {
        for title in [
            "远行 3.2万公里 2.0T",
            "远行 3万公里低价转让",
            "比亚迪 2021款 元Pro",
            "远行 2021收藏版",
            "Acme 3008 1.6, 2021, 58 500 км",
            "Acme 6 4WD 110kW 59k miles",
        ] {
            assert_eq!(clean(title), title);
        }
    }
}
