//! Tells the size of an engine from other decimals, such as a fuel use or the version of a platform.

use crate::values::phrases::is_non_chinese_letter;

/// Litres, and the words that stand for them after the size of an engine.
const ENGINE_WORDS: &str = "l|t|л|升|litre|litres|liter|liters|литра|литров|ltr|td|tl|d|i|turbo|турбо|\
    tsi|tfsi|tdi|tci|dci|hdi|cdi|crdi|gdi|tgdi|mpi|fsi|thp|vvt|ecoboost|v|engine|двигатель|\
    petrol|gasoline|diesel|hybrid|hev|phev|бензин|бензиновый|дизель|дизельный|гибрид|\
    at|mt|amt|cvt|dct|dsg|auto|automatic|manual|акпп|мкпп|ат|мт|автомат|自动|手动";

/// Words after which litres are a fuel use.
const FUEL_USE_WORDS: [&str; 8] = [
    "油耗",
    "百公里",
    "consumption",
    "economy",
    "fuel use",
    "расход",
    "расход топлива",
    "расходом",
];

/// Words after which a decimal without a unit may be a version.
const VERSION_WORDS: [&str; 6] = ["dm", "dm-i", "dilink", "platform", "version", "平台"];

/// Other things that a decimal with one digit may count.
pub(super) const OTHER_UNITS: [&str; 23] = [
    "w",
    "k",
    "m",
    "s",
    "kw",
    "kwh",
    "km",
    "sec",
    "secs",
    "second",
    "seconds",
    "inch",
    "ft",
    "ton",
    "тыс",
    "млн",
    "м",
    "т",
    "квт",
    "сек",
    "секунд",
    "секунды",
    "секунду",
];

/// True if the text after a number begins with litres, or with a word about the engine or gearbox.
pub(super) fn begins_with_engine_word(after: &str) -> bool {
    let after = after.trim_start_matches([' ', '-']);
    after.starts_with('(')
        || ENGINE_WORDS.split('|').any(|word| {
            after.strip_prefix(word).is_some_and(|rest| {
                !(word.ends_with(is_non_chinese_letter) && rest.starts_with(is_non_chinese_letter))
            })
        })
}

/// True if a decimal between these texts in lower case is a fuel use, as in 油耗6.5L.
pub(super) fn is_fuel_use(before: &str, after: &str) -> bool {
    let label = before.trim_end_matches([' ', ':', '约', '仅', '为']);
    // "Low fuel use 1.6L" praises an engine of that size.
    let has_label = FUEL_USE_WORDS
        .iter()
        .filter_map(|word| label.strip_suffix(word))
        .any(|rest| !rest.ends_with('低') && !rest.ends_with("low "));

    let after_unit = after
        .trim_start()
        .trim_start_matches(|letter| is_non_chinese_letter(letter) || letter == '升')
        .trim_start();
    let is_per_distance = ["/", "per", "на", "每"]
        .iter()
        .filter_map(|per| after_unit.strip_prefix(per))
        .any(begins_with_100_km);

    has_label || is_per_distance
}

/// True if the text after a slash makes the number before it a fuel use.
pub(crate) fn begins_with_100_km(text: &str) -> bool {
    let text = text.trim_start();
    let begins_with_km = |rest: &str| {
        let unit: String = rest.trim_start().chars().take(2).collect();
        rest.is_empty() || ["km", "км", "公里"].contains(&unit.to_lowercase().as_str())
    };
    text.starts_with("百公里") || text.strip_prefix("100").is_some_and(begins_with_km)
}

/// True for a decimal such as that of "DM-i 5.0". No car of these platforms has a large engine.
pub(super) fn is_version(before: &str, after: &str, cc: f64) -> bool {
    const MAX_CC_OF_PLATFORM: f64 = 2_000.0;

    let label = before.trim_end();
    cc > MAX_CC_OF_PLATFORM
        && VERSION_WORDS.iter().any(|word| label.ends_with(word))
        && !begins_with_engine_word(after)
}
