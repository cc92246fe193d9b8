//! Describes a rule in one sentence: its own text, or a sentence built from its requirement if the pack lacks the language.

use tongguan_language::{Message, message, text};
use tongguan_rules::{Fact, Pack, Rule};

use crate::Language;
use crate::words;

/// Maximum length of a sentence in bytes of UTF-8, because a short answer has 2 kB. A longer text is cut at the last word or
/// clause that fits.
const MAX_SENTENCE_BYTES: usize = 240;

/// Requirements that need no value to be described, by the beginning of their expression.
const FIXED_REQUIREMENTS: [(&str, Message); 9] = [
    (
        r#"vehicle.steering == "LHD""#,
        message!("answer-rule-left-hand-drive"),
    ),
    (
        r#"vehicle.steering == "RHD""#,
        message!("answer-rule-right-hand-drive"),
    ),
    (
        r#"vehicle.powertrain == "BEV""#,
        message!("answer-rule-electric"),
    ),
    ("!vehicle.ever_registered", message!("answer-rule-new")),
    ("none_of(vehicle.damage", message!("answer-rule-damage")),
    (
        "none_of(vehicle.title_brand",
        message!("answer-rule-title-brand"),
    ),
    (
        "any_of(vehicle.specifications",
        message!("answer-rule-specifications"),
    ),
    (
        "vehicle.fuel_km_per_litre >=",
        message!("answer-rule-fuel-economy"),
    ),
    (
        "vehicle.battery_soh_percent >=",
        message!("answer-rule-battery-health"),
    ),
];

/// The marks that end a sentence and a clause in a script.
#[derive(Clone, Copy)]
struct Punctuation {
    full_stop: char,
    semicolon: char,
    /// A long sentence is cut at this mark.
    clause_break: char,
    /// Whether a mark ends a sentence only before a space. Otherwise it belongs to a number or an abbreviation.
    needs_space: bool,
}

const WESTERN: Punctuation = Punctuation {
    full_stop: '.',
    semicolon: ';',
    clause_break: ' ',
    needs_space: true,
};
const CHINESE: Punctuation = Punctuation {
    full_stop: '。',
    semicolon: '；',
    clause_break: '，',
    needs_space: false,
};

/// Describes a rule in one sentence, in the language of the reader.
pub fn describe_rule(pack: &Pack, rule: &Rule, language: Language) -> String {
    // These are the keys of a rule's `text` in a pack.
    match (language.code(), &rule.russian) {
        ("en", _) => first_sentence(&rule.text.en, WESTERN),
        ("zh", _) => first_sentence(&rule.text.zh, CHINESE),
        ("ru", Some(russian)) => first_sentence(russian, WESTERN),
        _ => describe_untranslated_rule(pack, rule, language),
    }
}

/// The first sentence of a text, cut to [`MAX_SENTENCE_BYTES`].
fn first_sentence(text: &str, punctuation: Punctuation) -> String {
    let sentence = &text[..find_sentence_end(text, punctuation)];
    if sentence.len() <= MAX_SENTENCE_BYTES {
        let full_stop = punctuation.full_stop;
        return format!("{}{full_stop}", sentence.trim_end_matches(full_stop));
    }

    let beginning = &sentence[..sentence.floor_char_boundary(MAX_SENTENCE_BYTES)];
    let end = beginning
        .rfind(punctuation.clause_break)
        .unwrap_or(beginning.len());
    format!("{}…", &beginning[..end])
}

/// The position of the first full stop or semicolon outside brackets, or else the length of the text.
fn find_sentence_end(text: &str, punctuation: Punctuation) -> usize {
    let mut open_brackets = 0_u32;

    for (position, character) in text.char_indices() {
        match character {
            '(' | '（' => open_brackets += 1,
            // The bracket of "a)" closes nothing.
            ')' | '）' => open_brackets = open_brackets.saturating_sub(1),
            _ => {}
        }

        let is_end_mark = character == punctuation.full_stop || character == punctuation.semicolon;
        let next = text[position + character.len_utf8()..].chars().next();
        let is_inside_word =
            punctuation.needs_space && next.is_some_and(|next| !next.is_whitespace());
        if is_end_mark && open_brackets == 0 && !is_inside_word {
            return position;
        }
    }

    text.len()
}

/// Describes a rule that has no text in this language: from its requirement or its documents if possible, otherwise by
/// quoting the English text.
fn describe_untranslated_rule(pack: &Pack, rule: &Rule, language: Language) -> String {
    if let Some(requirement) = &rule.require
        && let Some(sentence) = describe_requirement(requirement, language)
    {
        return sentence;
    }

    if rule.require.is_none() && !rule.needs.is_empty() {
        let names: Vec<String> = rule
            .needs
            .iter()
            .filter_map(|code| words::document_name(Some(pack), code, language))
            .collect();
        let documents = names.join(text!(language, "answer-detail-separator"));
        return text!(language, "answer-rule-documents", documents = documents);
    }

    let english = first_sentence(&rule.text.en, WESTERN);
    text!(
        language,
        "answer-rule-in-english",
        category = rule.category.as_str(),
        text = english
    )
}

/// The sentence for a requirement that is one of the usual comparisons.
fn describe_requirement(requirement: &str, language: Language) -> Option<String> {
    if let Some((_, message)) = FIXED_REQUIREMENTS
        .iter()
        .find(|(start, _)| requirement.starts_with(start))
    {
        return Some(message.text(language).to_owned());
    }

    if let Some(rest) = requirement.strip_prefix(r#"vehicle.emission_standard >= stage("euro."#) {
        let class = rest.split('"').next()?;
        return Some(text!(language, "answer-rule-emission-class", class = class));
    }

    if let Some(year) = requirement.strip_prefix("year(vehicle.manufactured) >= ") {
        let year: u32 = year.trim().parse().ok()?;
        return Some(text!(language, "answer-rule-made-since", year = year));
    }

    describe_age_limit(requirement, language)
}

/// The sentence for a requirement such as `years(vehicle.manufactured, trip.arrival) <= 8`.
fn describe_age_limit(requirement: &str, language: Language) -> Option<String> {
    let (function, arguments) = requirement.split_once('(')?;
    let counting = match function {
        "calendar_years" => "calendar",
        "years" => "exact",
        _ => return None,
    };

    let start = if arguments.starts_with(Fact::Manufactured.name()) {
        "manufacture"
    } else if arguments.starts_with(Fact::FirstRegistered.name()) {
        "registration"
    } else {
        return None;
    };

    // Only a number may follow the comparison sign.
    let (_, bound) = arguments.rsplit_once(") <")?;
    let (limit, bound) = match bound.strip_prefix('=') {
        Some(bound) => ("inclusive", bound),
        None => ("exclusive", bound),
    };
    let years: u32 = bound.trim().parse().ok()?;

    Some(text!(
        language,
        "answer-rule-age-limit",
        limit = limit,
        years = years,
        start = start,
        counting = counting
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn in_russian(requirement: &str) -> Option<String> {
        describe_requirement(requirement, Language::Russian)
    }

    #[test]
    fn first_sentence_does_not_end_in_a_number_or_in_brackets() {
        assert_eq!(
            first_sentence("At most 3.5 t. Others not.", WESTERN),
            "At most 3.5 t."
        );
        assert_eq!(first_sentence("限5年；其他除外。", CHINESE), "限5年。");

        let remark = "The scheme (for one owner; left-hand drive) is closed.";
        assert_eq!(first_sentence(remark, WESTERN), remark);

        let listed = "a) At most 5 years; b) no buses.";
        assert_eq!(first_sentence(listed, WESTERN), "a) At most 5 years.");
        let listed = "a) Cars (new; used) pass; b) no buses.";
        assert_eq!(first_sentence(listed, WESTERN), "a) Cars (new; used) pass.");

        let long = "word ".repeat(100);
        assert!(first_sentence(&long, WESTERN).len() <= MAX_SENTENCE_BYTES + '…'.len_utf8());
    }

    #[test]
    fn usual_requirements_are_described_in_russian() {
        for (requirement, expected) in [
            (
                "years(vehicle.manufactured, trip.arrival) <= 8",
                "Не старше 8 лет от даты выпуска, день в день.",
            ),
            (
                "calendar_years(vehicle.first_registered, trip.arrival) < 22",
                "Моложе 22 лет от первой регистрации, по календарным годам.",
            ),
            (
                "years(vehicle.manufactured, trip.arrival) <= 21",
                "Не старше 21 года от даты выпуска, день в день.",
            ),
            (
                r#"vehicle.emission_standard >= stage("euro.5") || x"#,
                "Нужен экологический класс не ниже Евро-5.",
            ),
            (
                "year(vehicle.manufactured) >= 2013",
                "Только машины, выпущенные с 2013 года.",
            ),
        ] {
            assert_eq!(
                in_russian(requirement).as_deref(),
                Some(expected),
                "{requirement}"
            );
        }

        assert_eq!(
            in_russian("years(vehicle.manufactured, trip.arrival) <= 3 || true"),
            None
        );
        let earlier = "earliest(vehicle.manufactured, vehicle.first_registered)";
        let requirement = format!("years({earlier}, trip.arrival) < 5");
        assert_eq!(in_russian(&requirement), None);
        assert_eq!(in_russian("trip.quota_open"), None);
    }
}
