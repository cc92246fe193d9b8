//! The limit of an item in words. Results store only these words, so they never change, and this module is their only reader.

use tongguan_papers::Text;

use super::catalogue::Limit;

/// The words in which a stored result states its limit, and the signs that print it in every language.
const LIMIT_SIGNS: [(&str, &str); 4] = [
    ("at least ", "≥ "),
    ("at most ", "≤ "),
    (" to ", " – "),
    ("no limit", "—"),
];

/// The unit of a ratio, which is not printed.
pub(super) const RATIO_UNIT: &str = "1";

/// The limit in words.
pub(crate) fn describe_limit(limit: &Limit, unit: &str) -> String {
    let main = describe_bounds(limit.min, limit.max, unit);
    match &limit.dispute {
        Some(dispute) => format!(
            "{main} (disputed: {})",
            describe_bounds(dispute.min, dispute.max, unit)
        ),
        None => main,
    }
}

fn describe_bounds(min: Option<f64>, max: Option<f64>, unit: &str) -> String {
    match (min, max) {
        (Some(min), Some(max)) => format!("{min} to {max} {unit}"),
        (Some(min), None) => format!("at least {min} {unit}"),
        (None, Some(max)) => format!("at most {max} {unit}"),
        (None, None) => "no limit".to_owned(),
    }
}

/// Rewrites a stored limit such as "at least 60 %" with signs, as "≥ 60 %", which need no translation.
pub(super) fn format_limit_for_print(limit: &str, unit: &str) -> Text {
    let mut limit = LIMIT_SIGNS
        .iter()
        .fold(limit.to_owned(), |limit, (words, sign)| {
            limit.replace(words, sign)
        });
    if unit == RATIO_UNIT {
        // A ratio has the unit "1", which is not printed: "≤ 3 1 (disputed: ≤ 4 1)" becomes "≤ 3 (disputed: ≤ 4)".
        limit = limit
            .strip_suffix(" 1")
            .unwrap_or(&limit)
            .replace(" 1 (", " (")
            .replace(" 1)", ")");
    }
    // Chinese, English and Russian. Only the word "disputed" is left to translate, and there is no separate Russian text.
    Text::new(&limit.replace("disputed:", "另有来源："), &limit, "")
}
