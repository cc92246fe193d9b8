//! Puts the names and values of fields into the language of a message.

use serde_json::Value as Json;
use tongguan_language::{Language, text};
use tongguan_rules::words::word_names;
use tongguan_rules::{Fact, Kind as FactKind};
use tongguan_vocabulary::FieldFault;

use crate::values::fact_fields::{
    ALL_FIELDS, first_word_table_entry_for_value, list_field_for_fact,
};

/// Selects among the words that the reader knows. A message in any other language shows the English words, which it can read.
pub(crate) fn select_text_for_language<'a>(
    zh: &'a str,
    en: &'a str,
    ru: &'a str,
    language: Language,
) -> &'a str {
    match language.code() {
        "zh" => zh,
        "ru" => ru,
        _ => en,
    }
}

/// The name of a field or of a fact for people.
pub(crate) fn field_label(name: &str, language: Language) -> String {
    let field =
        list_field_for_fact(name).or_else(|| ALL_FIELDS.iter().rfind(|field| field.name == name));
    let heading = field.map_or(name, |field| field.heading(language));

    text!(
        language,
        "lists-field-label",
        field = name.replace('.', "-"),
        heading = heading
    )
}

/// The value of a fact in words.
pub(crate) fn describe_value(fact: Fact, value: &Json, language: Language) -> String {
    match value {
        Json::Bool(true) => text!(language, "lists-value-yes").to_owned(),
        Json::Bool(false) => text!(language, "lists-value-no").to_owned(),
        Json::String(code) => describe_code(fact, code, language),
        Json::Array(members) => {
            let words: Vec<String> = members
                .iter()
                .map(|member| describe_value(fact, member, language))
                .collect();
            words.join(text!(language, "lists-choice-separator"))
        }
        Json::Object(_) if value["has"].get(0).is_some() => {
            describe_value(fact, &value["has"], language)
        }
        Json::Object(_) => text!(
            language,
            "lists-value-not",
            values = describe_value(fact, &value["not"], language)
        ),
        Json::Number(_) | Json::Null => value.to_string(),
    }
}

/// The name of a code or an emission stage in the language of the message; the code itself if it has none.
fn describe_code(fact: Fact, code: &str, language: Language) -> String {
    if let FactKind::Stage(_) = fact.kind()
        && let Some((family, level)) = code.split_once('.')
    {
        return text!(
            language,
            "lists-value-emission-stage",
            family = family,
            level = level
        );
    }

    if let Some(name) =
        first_word_table_entry_for_value(fact, code).and_then(|word| word.name(language))
    {
        return name.to_owned();
    }

    let codes = fact.kind().words();
    let Some(code) = codes.iter().find(|listed| **listed == code) else {
        return code.to_owned();
    };
    let (english, chinese) = word_names(codes, code);
    let name = select_text_for_language(chinese, english, english, language);
    text!(language, "lists-value-name", code = *code, name = name)
}

/// Why the schema refuses the value of a fact. `reasons` are the schema's own, in English.
pub(crate) fn describe_refused_value(
    fact: &str,
    reasons: &[FieldFault],
    language: Language,
) -> String {
    let reasons = reasons
        .iter()
        .map(ToString::to_string)
        .collect::<Vec<_>>()
        .join("; ");

    match Fact::from_name(fact).map(Fact::kind) {
        Some(FactKind::Int(minimum, maximum) | FactKind::Number(minimum, maximum)) => {
            text!(
                language,
                "lists-cell-outside-schema-range",
                minimum = minimum,
                maximum = maximum
            )
        }
        _ => text!(language, "lists-cell-refused-by-schema", reasons = reasons),
    }
}
