//! Writes an amount of money in words, as an invoice repeats its total.

use chinese_number::{ChineseCase, ChineseVariant, from_u64_to_chinese_ten_thousand};
use rust_decimal::Decimal;

use crate::text::Text;

/// A Russian noun after 1, after 2 and after 5.
type RussianForms = [&'static str; 3];

struct CurrencyNames {
    code: &'static str,
    zh: &'static str,
    en: &'static str,
    ru: RussianForms,
    ru_hundredth: RussianForms,
}

const CENTS: RussianForms = ["цент", "цента", "центов"];

/// Any other currency is named by its code.
const CURRENCIES: [CurrencyNames; 4] = [
    CurrencyNames {
        code: "USD",
        zh: "美元",
        en: "US dollars",
        ru: ["доллар США", "доллара США", "долларов США"],
        ru_hundredth: CENTS,
    },
    CurrencyNames {
        code: "EUR",
        zh: "欧元",
        en: "Euros",
        ru: ["евро"; 3],
        ru_hundredth: CENTS,
    },
    CurrencyNames {
        code: "CNY",
        zh: "人民币",
        en: "Chinese yuan",
        ru: ["китайский юань", "китайских юаня", "китайских юаней"],
        ru_hundredth: ["фэнь", "фэня", "фэней"],
    },
    CurrencyNames {
        code: "RUB",
        zh: "卢布",
        en: "Russian roubles",
        ru: ["российский рубль", "российских рубля", "российских рублей"],
        ru_hundredth: ["копейка", "копейки", "копеек"],
    },
];

/// `None` for a negative amount, or one that is too large.
pub(crate) fn amount_in_words(amount: Decimal, currency: &str, decimals: u32) -> Option<Text> {
    // This is how the figure beside the words is rounded.
    let figure = format!("{amount:.0$}", decimals as usize);
    let (whole, fraction) = figure.split_once('.').unwrap_or((&figure, ""));
    let whole: u64 = whole.parse().ok()?;
    let names = CURRENCIES.iter().find(|names| names.code == currency);

    Some(Text {
        zh: in_chinese(whole, fraction, names.map_or(currency, |names| names.zh)),
        en: in_english(whole, fraction, names.map_or(currency, |names| names.en)),
        ru: in_russian(whole.try_into().ok()?, fraction, currency, names),
    })
}

/// Writes the digits after the decimal point as `50/100` or `125/1000`.
fn as_common_fraction(digits: &str) -> String {
    format!("{digits}/1{}", "0".repeat(digits.len()))
}

/// In the capital numerals of Chinese bookkeeping, which no added stroke can change.
fn in_chinese(whole: u64, fraction: &str, currency: &str) -> String {
    let numeral = |number| {
        from_u64_to_chinese_ten_thousand(ChineseVariant::Simple, ChineseCase::Upper, number)
    };

    // In speech ten is 拾, but on a voucher it is 壹拾.
    let mut units = numeral(whole);
    if units.starts_with('拾') {
        units.insert(0, '壹');
    }
    let mut rest = String::new();
    for (digit, unit) in fraction
        .trim_end_matches('0')
        .bytes()
        .zip("角分厘毫".chars())
    {
        if digit != b'0' {
            rest.push_str(&numeral(u64::from(digit - b'0')));
            rest.push(unit);
        } else if !rest.ends_with('零') {
            rest.push('零');
        }
    }
    if rest.is_empty() {
        rest.push('整');
    }
    format!("{currency} {units}元{rest}")
}

fn in_english(whole: u64, fraction: &str, currency: &str) -> String {
    let units = num2en::u64_to_words(whole);
    match fraction.trim_end_matches('0') {
        "" => format!("{currency} {units} only"),
        _ => format!(
            "{currency} {units} and {} only",
            as_common_fraction(fraction)
        ),
    }
}

fn in_russian(whole: i64, fraction: &str, code: &str, names: Option<&CurrencyNames>) -> String {
    let decline = |number, [one, two, five]: RussianForms| chislo::decline(number, one, two, five);

    let units = chislo::int_to_words(whole);
    let text = match names {
        Some(names) => format!(
            "{units} {} {fraction} {}",
            decline(whole, names.ru),
            decline(fraction.parse().unwrap_or_default(), names.ru_hundredth)
        ),
        None if fraction.is_empty() => format!("{units} {code}"),
        None => format!("{units} и {} {code}", as_common_fraction(fraction)),
    };

    let mut letters = text.chars();
    let capital = letters.next().into_iter().flat_map(char::to_uppercase);
    capital.chain(letters).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn words(amount: &str, currency: &str) -> Text {
        amount_in_words(amount.parse().unwrap(), currency, 2).unwrap()
    }

    #[test]
    fn amount_is_written_in_three_languages() {
        let dollars = words("22401.5", "USD");

        assert_eq!(dollars.zh, "美元 贰万贰仟肆佰零壹元伍角");
        assert_eq!(
            dollars.en,
            "US dollars twenty-two thousand four hundred one and 50/100 only"
        );
        assert_eq!(
            dollars.ru,
            "Двадцать две тысячи четыреста один доллар США 50 центов"
        );
    }

    #[test]
    fn chinese_amount_follows_the_rules_of_vouchers() {
        assert_eq!(words("130000", "CNY").zh, "人民币 壹拾叁万元整");
        assert_eq!(words("1000500.03", "CNY").zh, "人民币 壹佰万零伍佰元零叁分");
    }

    #[test]
    fn unlisted_currency_is_named_by_its_code() {
        let dirhams = words("2000", "AED");

        assert_eq!(dirhams.en, "AED two thousand only");
        assert_eq!(dirhams.ru, "Две тысячи и 00/100 AED");
    }
}
