//! The words that say what kind of price an amount is.

use std::sync::LazyLock;

use regex::Regex;

use crate::values::phrases::{compile, contains_any, normalise_case};

/// Words for what the dealer paid or earns.
const PURCHASE_WORDS: &str =
    "收车|收购|采购|进货|购入|买入|拿车|拿货|成本|收价|进价|底价|利润|毛利|赚|加价";
/// The same in English and Russian, as the beginnings of words.
const FOREIGN_PURCHASE_STEMS: &str =
    "margin|profit|purchase|cost|paid|bought|наценк|марж|закуп|себестоим|куплен";
/// Words for the price of a new car, or for a part of a price.
const OTHER_PRICE_WORDS: &str =
    "新车|原车|官方|指导|拍卖|落地|[到入]手|首付|月供|[定订押]金|[贷欠尾]款|deposit|msrp";
/// The words that call an amount the sale price. A bare "price" or 价格 may end another label, such as "auction price".
pub(crate) const SALE_LABELS: &str =
    "售价?|卖|[现报特]价|批发价?|一口价|asking|sale|selling|fob|exw";

static SALE_LABEL: LazyLock<Regex> =
    LazyLock::new(|| compile(&format!("(?i)^(?:{SALE_LABELS})[:：]?$")));
static OTHER_LABEL: LazyLock<Regex> = LazyLock::new(|| {
    compile(&format!(
        r"(?i)^(?:{OTHER_PRICE_WORDS}|[收拿进买拍换][的来]?|down|monthly|auction|trade-in|аукцион\w*)$"
    ))
});

/// The labels that always stand before an amount of money, as a pattern for the flags `xi`.
pub(crate) fn build_price_label_pattern() -> String {
    format!(
        r"(?: 净?(?:{PURCHASE_WORDS})价? | (?:新车|指导|批发|[售报车原差])价 | 价格
            | (?-u:\b)(?:(?:purchase|buying|buy|cost)\ price|price|margin|profit|markup|cost|paid|bought\ (?:for|at))
            | закуп[а-я]*(?:\ цена)? | цена(?:\ закупки)? | себестоимость | наценка | маржа | прибыль | куплен[ао]?\ за )"
    )
}

/// The labels of a number in a dealer's line, as a pattern for the flags `xi`. It also has the last signs of Chinese labels.
/// Spaces within a label are optional.
pub(crate) fn build_number_label_pattern() -> String {
    let price_labels = build_price_label_pattern().replace(r"\ ", r"\ ?");
    format!(
        r"(?: {price_labels} | {OTHER_PRICE_WORDS} | [付收了价欠本钱金供程显费税进底驶险检购买] | 到期 | (?:list|new|original)\ ?price )"
    )
}

/// True if a text may name a purchase price, which no answer should repeat.
pub(crate) fn mentions_purchase(text: &str) -> bool {
    let text = normalise_case(text);
    contains_any(&text, PURCHASE_WORDS) || contains_any(&text, FOREIGN_PURCHASE_STEMS)
}

pub(crate) fn is_sale_label(word: &str) -> bool {
    SALE_LABEL.is_match(word)
}

/// True for a word that makes the amount beside it another price than the sale price, or a part of one.
pub(crate) fn is_other_label(word: &str) -> bool {
    OTHER_LABEL.is_match(word)
}
