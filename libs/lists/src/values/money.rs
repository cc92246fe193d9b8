//! The fields of prices, freight and assessed values, and the words for currencies.

use std::sync::LazyLock;

use regex::Regex;
use tongguan_rules::Fact;

use crate::values::phrases::{
    PhraseMatcher, compile, contains_any, is_non_chinese_letter, normalise_case,
};
use crate::values::spelling::normalize;

pub(crate) const PRICE: &str = Fact::Price.name();
pub(crate) const PURCHASE_PRICE: &str = Fact::PurchasePrice.name();
pub(crate) const PURCHASE_CURRENCY: &str = Fact::PurchaseCurrency.name();
pub(crate) const FREIGHT: &str = Fact::Freight.name();
pub(crate) const CURRENCY: &str = Fact::Currency.name();
/// The price in US dollars that is declared for the export.
pub(crate) const EXPORT_VALUE: &str = "value_usd";
pub(crate) const CUSTOMS_VALUE: &str = Fact::CustomsValue.name();
pub(crate) const LIST_PRICE: &str = Fact::ListPrice.name();
/// No car costs less in any currency. A smaller price counts ten thousands or thousands.
pub(crate) const MIN_PRICE: f64 = 500.0;

/// Each currency: its code, roughly how many of its units a US dollar is worth, and its words in lower case. The worth only
/// tells a possible price from an impossible one.
#[rustfmt::skip]
const CURRENCIES: [(&str, f64, &str); 43] = [
    ("CNY", 7.0, "cny|rmb|yuan|¥|￥|cn¥|人民币|元|юаней|юанях|юаня|юань|юани"),
    ("USD", 1.0, "usd|us$|us $|$|美元|美金|долларов|долларах|доллары|доллар|долл|dollars|dollar|usdollars|us dollars"),
    ("EUR", 1.0, "eur|euros|euro|€|欧元|евро"),
    ("RUB", 90.0, "rub|rur|₽|roubles|rubles|卢布|рублей|рублях|рубли|рубль|руб|р"),
    ("KZT", 500.0, "kzt|₸|tenge|坚戈|тенге|тг"),
    ("AED", 4.0, "aed|dirhams|dirham|迪拉姆|дирхам|дирхамов|дирхамах"),
    ("ALL", 90.0, "lek|lekë|leke"),
    ("AMD", 400.0, "amd|֏|драм"),
    ("ARS", 1_200.0, "ars"),
    ("AUD", 1.5, "aud|a$|au$|澳元"),
    ("AZN", 2.0, "azn|₼"),
    ("BYN", 3.0, "byn|бел. руб|бел.руб|белруб"),
    ("CAD", 1.5, "cad|c$|ca$|加元"),
    ("CHF", 1.0, "chf"),
    ("CLP", 950.0, "clp"),
    ("COP", 4_000.0, "cop"),
    ("DOP", 60.0, "dop|rd$"),
    ("DZD", 130.0, "dzd"),
    ("EGP", 50.0, "egp"),
    ("GBP", 1.0, "gbp|£|英镑"),
    ("GEL", 3.0, "gel|₾|лари"),
    ("GHS", 12.0, "ghs|gh₵|₵"),
    ("HKD", 8.0, "hkd|hk$|港元|港币"),
    ("INR", 90.0, "inr|₹"),
    ("JMD", 160.0, "jmd|j$"),
    ("JPY", 150.0, "jpy|jp¥|yen|円|日元|иен"),
    ("KES", 130.0, "kes|ksh"),
    ("KGS", 90.0, "kgs|сом|сомов|сомах"),
    ("KRW", 1_400.0, "krw|₩|원|韩元|вон"),
    ("MAD", 10.0, "mad"),
    ("MNT", 3_500.0, "mnt|₮|图格里克|тугриков"),
    ("MXN", 19.0, "mxn|mx$"),
    ("NGN", 1_500.0, "ngn|₦|naira|奈拉"),
    ("NZD", 1.7, "nzd|nz$"),
    ("PLN", 4.0, "pln|zł"),
    ("SAR", 4.0, "sar"),
    ("SGD", 1.3, "sgd|s$|sg$"),
    ("TJS", 10.0, "tjs|сомони"),
    ("TTD", 7.0, "ttd|tt$"),
    ("TWD", 32.0, "twd|nt$|新台币"),
    ("UAH", 40.0, "uah|₴|грн"),
    ("UYU", 40.0, "uyu"),
    ("UZS", 12_500.0, "uzs|сум|сумов|сумах"),
];

/// Signs and words that several currencies share, each with those currencies.
const SHARED_WORDS: [(&str, &[&str]); 6] = [
    (
        "$|dollars|dollar|долларов|долларах|доллары|доллар|долл",
        &[
            "USD", "ARS", "AUD", "CAD", "CLP", "COP", "DOP", "HKD", "JMD", "MXN", "NZD", "SGD",
            "TTD", "TWD", "UYU",
        ],
    ),
    ("¥|￥", &["CNY", "JPY"]),
    (
        "roubles|rubles|рублей|рублях|рубли|рубль|руб|р",
        &["RUB", "BYN"],
    ),
    ("£", &["GBP", "EGP"]),
    ("сом|сомов|сомах", &["KGS", "UZS"]),
    (
        "dirhams|dirham|迪拉姆|дирхам|дирхамов|дирхамах",
        &["AED", "MAD"],
    ),
];

/// True for the fields of the sale price and the purchase price.
pub(crate) fn is_price_of_car(field: &str) -> bool {
    matches!(field, PRICE | PURCHASE_PRICE)
}

/// True for the heading of a purchase price, with whatever unit or remark.
pub fn names_purchase_price(heading: &str) -> bool {
    const PURCHASE: &str = "采购|进价|进货|成本价|车辆成本|收购|收车|购入|买入|拿车|purchas|buying|buyprice|costprice|dealercost|acquisition|закуп|покупки|себестоим";
    const PRICES: &str = "价|成本|金额|万|price|cost|цен|стоим|закупка";
    const OTHER_AMOUNTS: &str = "新车|同类|运费|差价|评价|usual|original|purchasetax|похожих";
    const OTHER_SUBJECTS: &str = "币种|货币|单位|日期|currency|currencycode|date|валюта|дата";

    let letters = normalize(heading);
    let before_remark = normalize(heading.split(['(', '（']).next().unwrap_or_default());
    contains_any(&letters, PURCHASE)
        && contains_any(&letters, PRICES)
        && !contains_any(&before_remark, OTHER_AMOUNTS)
        && !OTHER_SUBJECTS
            .split('|')
            .any(|word| letters.starts_with(word) || letters.ends_with(word))
}

/// The currencies that a sign or a word can mean; `None` if it means only one.
pub(crate) fn currencies_sharing(word: &str) -> Option<&'static [&'static str]> {
    SHARED_WORDS
        .iter()
        .find(|(words, _)| words.split('|').any(|shared| shared == word))
        .map(|(_, codes)| *codes)
}

/// True if a text in lower case makes an amount a rate, such as that of a lease.
pub(crate) fn names_rate(text: &str) -> bool {
    static WORDS: LazyLock<PhraseMatcher<()>> = LazyLock::new(|| {
        PhraseMatcher::new([(
            (),
            "mon|mo|month*|p1m|pcm|week*|wee|day|daily|ann|per year|lease*|rent*|月供|每月|/月|月租|мес|месяц*|ежемесячн*|сутки",
        )])
    });
    !WORDS.find(text).is_empty()
}

/// True if a remark says that the listed price is a down payment, and does not merely offer one.
pub(crate) fn calls_price_a_deposit(text: &str) -> bool {
    static STATEMENT: LazyLock<Regex> = LazyLock::new(|| {
        compile(concat!(
            "价格?[仅只均]?[为是系](?:分期|按揭)?首付|^首付价格?$|",
            "price (?:shown )?is (?:only |just )?(?:the |a )?(?:down ?payment|deposit)|",
            "(?:цена\\W+(?:это )?|указан )перв(?:оначальн)?ый взнос",
        ))
    });
    STATEMENT.is_match(&normalise_case(text))
}

/// The first amount of a text that gives one price in several currencies, such as `$9,400 (822 500 сом)`.
pub(crate) fn first_of_several_currencies(text: &str) -> Option<&str> {
    let mut parts = text
        .split(['\n', '(', ')', '（', '）', '/', '|', ';', '≈', '='])
        .map(str::trim)
        .filter(|part| !part.is_empty());
    let currency_of = |part: &str| {
        let (code, _) = find_currency(&normalise_case(part))?;
        part.contains(|digit: char| digit.is_ascii_digit())
            .then_some(code)
    };

    let first = parts.next()?;
    let second = parts.next()?;
    (currency_of(first)? != currency_of(second)?).then_some(first)
}

/// The currency, with its multiple, that a line such as "All prices in USD" or 单位：万元 states for the prices of a table.
pub(crate) fn find_unit_of_prices(text: &str) -> Option<String> {
    static LABELS: LazyLock<PhraseMatcher<()>> = LazyLock::new(|| {
        PhraseMatcher::new([(
            (),
            "单位|价格|报价|售价|币种|计价|货币|price|prices|priced|currency|amounts|цен*|валют*|стоимост*",
        )])
    });
    static OTHER_AMOUNTS: LazyLock<PhraseMatcher<()>> = LazyLock::new(|| {
        PhraseMatcher::new([(
            (),
            "运费|海运|保险|保费|定金|订金|佣金|服务费|freight|shipping|insurance|deposit*|fee|fees|commission*|доставк*|фрахт*|страхов*|предоплат*|комисси*",
        )])
    });
    static MULTIPLES: LazyLock<PhraseMatcher<&str>> = LazyLock::new(|| {
        PhraseMatcher::new([
            ("万", "万"),
            ("thousand ", "thousand*|тыс*|千"),
            ("million ", "million*|млн"),
        ])
    });

    // A clause with a number names an amount or an exchange rate.
    let text = normalise_case(text);
    let clauses = text.split([',', ';', '(', ')', '|', '。', '/', '\n']);
    clauses
        .filter(|clause| !clause.contains(|digit: char| digit.is_ascii_digit()))
        .find_map(|clause| {
            let (_, word) = find_currency(clause)?;
            let rest = MULTIPLES
                .remove(&clause.replace(word, ""))
                .replace('元', "");
            let is_about_prices =
                !LABELS.find(&rest).is_empty() || !rest.contains(char::is_alphabetic);

            // "Prices include freight" is about prices, and "Freight is priced" is not.
            let first_label = LABELS.find(&rest).first().map_or(0, |label| label.start);
            if OTHER_AMOUNTS
                .find(&rest)
                .first()
                .is_some_and(|other| other.start <= first_label)
            {
                return None;
            }

            let multiple = MULTIPLES
                .find(clause)
                .first()
                .map_or("", |multiple| multiple.meaning);
            (is_about_prices && find_currency(&rest).is_none()).then(|| format!("{multiple}{word}"))
        })
}

/// True if a vehicle can cost this much. Any amount is possible in a currency whose worth is not known here.
pub(crate) fn is_possible_price(amount: f64, currency: &str) -> bool {
    const DOLLARS: std::ops::RangeInclusive<f64> = 50.0..=5_000_000.0;

    to_rough_dollars(amount, currency).is_none_or(|dollars| DOLLARS.contains(&dollars))
}

/// True if hardly any used vehicle costs this much.
pub(crate) fn is_above_usual_prices(amount: f64, currency: &str) -> bool {
    const MAX_USUAL_DOLLARS: f64 = 1_000_000.0;

    to_rough_dollars(amount, currency).is_some_and(|dollars| dollars > MAX_USUAL_DOLLARS)
}

pub(crate) fn to_rough_dollars(amount: f64, currency: &str) -> Option<f64> {
    let (_, per_dollar, _) = CURRENCIES.iter().find(|(code, ..)| *code == currency)?;
    Some(amount / per_dollar)
}

/// Every word for a currency, each after the currency's code.
pub(crate) fn currency_words() -> impl Iterator<Item = (&'static str, &'static str)> {
    static WORDS: LazyLock<Vec<(&str, &str)>> = LazyLock::new(|| {
        CURRENCIES
            .iter()
            .flat_map(|(code, _, words)| words.split('|').map(move |word| (*code, word)))
            .collect()
    });
    WORDS.iter().copied()
}

/// The currency that a text in lower case names, and the word for it. The longest word counts: 美元 and not 元.
pub(crate) fn find_currency(text: &str) -> Option<(&'static str, &'static str)> {
    if text
        .bytes()
        .all(|byte| byte.is_ascii_digit() || b"., ".contains(&byte))
    {
        return None;
    }

    currency_words()
        // Most words have a byte that the text lacks, which is faster to see than that it lacks the word.
        .filter(|(_, word)| word.bytes().all(|byte| text.as_bytes().contains(&byte)))
        .filter(|(_, word)| contains_whole_word(text, word))
        .max_by_key(|(_, word)| word.chars().count())
}

/// A text in lower case without its word for a currency.
pub(crate) fn remove_currency(text: &str) -> String {
    find_currency(text).map_or_else(|| text.to_owned(), |(_, word)| text.replace(word, ""))
}

/// True if the text has the word, but not as a part of a longer one, as "Europe" has "eur".
fn contains_whole_word(text: &str, word: &str) -> bool {
    text.match_indices(word).any(|(start, _)| {
        let continues_before = word.starts_with(is_non_chinese_letter)
            && text[..start].ends_with(is_non_chinese_letter);
        let continues_after = word.ends_with(is_non_chinese_letter)
            && text[start + word.len()..].starts_with(is_non_chinese_letter);
        !continues_before && !continues_after
    })
}

/// The code for a cell of a column of currencies, such as CNY for RMB; `None` if it is neither a known word nor three letters.
pub(crate) fn to_currency_code(text: &str) -> Option<String> {
    let name = normalise_case(text);
    let name = name.trim_end_matches('.');
    let is_code = name.len() == 3 && name.bytes().all(|byte| byte.is_ascii_alphabetic());

    match currency_words().find(|(_, word)| *word == name) {
        Some((code, _)) => Some(code.to_owned()),
        None => is_code.then(|| name.to_ascii_uppercase()),
    }
}
