//! Readable names of codes: outlooks, markets, makes, documents, facts, steps, suppliers and times.
//!
//! Rule packs and the fact schema have English and Chinese names. The catalogue adds other languages, and the words that only
//! answers use. A name that has no translation appears in English.

use std::collections::HashMap;
use std::sync::LazyLock;

use tongguan_api::common::v1::{Need, Outlook, SourceKind};
use tongguan_language::{SHARED_TEXTS, text};
use tongguan_rules::words::word_names;
use tongguan_rules::{COMMON, Fact, Pack};
use tongguan_vocabulary::{is_chinese, latin_and_chinese_names_of_make};

use crate::Language;
use crate::codes::{
    CHECK_COLUMN, CHECK_DAMAGE, CHECK_ODOMETER, CHECK_VIN, CONFIRMATION, NO_RULES, PRIVATE_IMPORT,
    RENEW_FILING, RENEW_LICENCE, REPAIR,
};

/// The names of each country by its code, in the order of [`COUNTRY_NAME_LANGUAGES`].
static COUNTRY_NAMES: LazyLock<HashMap<String, Vec<String>>> = LazyLock::new(|| {
    // With a broken file, answers would have English names. The tests read the file.
    let names = include_str!("../../certificate/countries.json");
    serde_json::from_str(names).unwrap_or_default()
});
const COUNTRY_NAME_LANGUAGES: [&str; 6] = ["en", "zh", "ru", "ar", "fr", "es"];

/// The outlook in the reader's words; empty if there is none.
pub fn outlook_name(outlook: Outlook, language: Language) -> &'static str {
    match outlook {
        Outlook::Routine => text!(language, "answer-outlook-routine"),
        Outlook::Doubtful => text!(language, "answer-outlook-doubtful"),
        Outlook::Unlikely => text!(language, "answer-outlook-unlikely"),
        Outlook::Unspecified => "",
    }
}

/// The kind of a source in the reader's words; `None` if it is not stated.
pub fn source_kind_name(kind: SourceKind, language: Language) -> Option<&'static str> {
    let code = kind.as_str_name().trim_start_matches("SOURCE_KIND_");
    find_message_for_code("answer-source-kind", code, language)
}

/// Selects from data that has an English and a Chinese text; `None` for any other language.
pub(crate) fn select_translation<'a>(
    english: &'a str,
    chinese: &'a str,
    language: Language,
) -> Option<&'a str> {
    match language.code() {
        "en" => Some(english),
        "zh" => Some(chinese),
        _ => None,
    }
}

/// A market's name.
pub fn market_name(pack: &Pack, language: Language) -> String {
    let name = select_translation(&pack.name.en, &pack.name.zh, language)
        .or_else(|| country_name(&pack.market, language))
        .unwrap_or(&pack.name.en);

    text!(
        language,
        "answer-market-name",
        code = &pack.market,
        name = name
    )
}

/// The name of a country by its ISO code, if the table has it in this language.
fn country_name(code: &str, language: Language) -> Option<&'static str> {
    let index = COUNTRY_NAME_LANGUAGES
        .iter()
        .position(|code| *code == language.code())?;
    Some(COUNTRY_NAMES.get(code)?.get(index)?)
}

/// The name of a make: in Chinese for Chinese readers, else in Latin letters. An unknown make stays unchanged.
pub fn make_name(name: &str, language: Language) -> &str {
    let name = name.trim();
    let Some((latin, chinese)) = latin_and_chinese_names_of_make(name) else {
        return name;
    };

    // A Chinese name may say more than the one in the table, such as 东风日产.
    let chinese = if name.contains(is_chinese) {
        name
    } else {
        chinese
    };
    select_translation(latin, chinese, language).unwrap_or(latin)
}

/// A document's name, by its code in a pack or among the common documents.
pub fn document_name(pack: Option<&Pack>, code: &str, language: Language) -> Option<String> {
    let (english, chinese) = if let Some(document) = pack.and_then(|pack| pack.document(code)) {
        (document.name.en.as_str(), document.name.zh.as_str())
    } else {
        let (_, english, chinese, ..) = COMMON.iter().find(|(common, ..)| *common == code)?;
        (*english, *chinese)
    };

    let name = select_translation(english, chinese, language).unwrap_or(english);
    Some(text!(
        language,
        "answer-document-name",
        code = code,
        name = name
    ))
}

/// A fact's name, with the place to find the fact if a seller is asked for it.
pub fn fact_label(fact: Fact, language: Language) -> &'static str {
    let definition = fact.def();
    find_message_for_code("answer-fact", definition.name, language)
        .or_else(|| select_translation(definition.en, definition.zh, language))
        .unwrap_or(definition.en)
}

/// The name of one of the `allowed` values of a fact; the code itself if it is not among them.
pub fn value_name(allowed: &[&'static str], code: &str, language: Language) -> String {
    let Some(known) = allowed.iter().find(|listed| **listed == code) else {
        return code.to_owned();
    };

    let (english, chinese) = word_names(allowed, known);
    let name = select_translation(english, chinese, language).unwrap_or(english);
    text!(language, "answer-value-name", code = code, name = name)
}

/// A fact's name by its name in the schema, such as `vehicle.steering`.
pub fn find_fact_label(name: &str, language: Language) -> Option<&'static str> {
    Some(fact_label(Fact::from_name(name)?, language))
}

/// The name of the party that supplies a document or takes a step, such as the importer; empty for an unknown code.
pub fn supplier_name(party_code: &str, language: Language) -> String {
    find_message_for_code("answer-supplier", party_code, language)
        .unwrap_or_default()
        .to_owned()
}

/// When something is needed, such as "before loading"; empty for an unknown code.
pub fn timing_name(timing_code: &str, language: Language) -> String {
    find_message_for_code("answer-timing", timing_code, language)
        .unwrap_or_default()
        .to_owned()
}

/// The translated message with the id `prefix-code`, if the catalogue has one.
fn find_message_for_code(
    message_prefix: &str,
    code: &str,
    language: Language,
) -> Option<&'static str> {
    SHARED_TEXTS
        .for_code(message_prefix, code)
        .map(|message| message.text(language))
}

/// The words of an item. A shortened answer gives the exporter's usual steps only by their codes.
pub fn need_description(need: &Need, language: Language) -> &str {
    if !need.what.is_empty() {
        return &need.what;
    }
    find_message_for_code("answer-step", &need.code, language).unwrap_or_default()
}

/// The texts of several steps, facts or conditions as one list.
pub fn join_need_texts(needs: &[Need], language: Language) -> String {
    let texts: Vec<&str> = needs
        .iter()
        .map(|need| need_description(need, language))
        .collect();
    texts.join(text!(language, "answer-list-separator"))
}

/// A step in words.
pub(crate) struct StepDescription {
    pub(crate) action: String,
    pub(crate) supplier: String,
    pub(crate) timing: String,
}

/// Describes a step that is neither a fact nor a document; `None` for other codes.
pub(crate) fn describe_step(code: &str, language: Language) -> Option<StepDescription> {
    let (supplier, timing) = match code {
        "filing" | RENEW_FILING | "transfer" | "maintenance-record" => {
            ("exporter", "before_licence")
        }
        "inspection" => ("inspection_body", "before_licence"),
        "licence" | RENEW_LICENCE => ("exporter", "before_loading"),
        CONFIRMATION | NO_RULES | PRIVATE_IMPORT => ("importer", "before_purchase"),
        CHECK_COLUMN | CHECK_DAMAGE | CHECK_ODOMETER | CHECK_VIN | REPAIR => {
            ("seller", "before_purchase")
        }
        _ => return None,
    };

    Some(StepDescription {
        action: find_message_for_code("answer-step", code, language)?.to_owned(),
        supplier: supplier_name(supplier, language),
        timing: timing_name(timing, language),
    })
}

/// The last good day of an event, as a clause.
pub(crate) fn describe_last_day(event: &str, day: &str, language: Language) -> String {
    match Fact::from_name(event) {
        Some(Fact::Arrival | Fact::Entry) => text!(language, "answer-until-arrival", day = day),
        Some(Fact::BillOfLading | Fact::Loading | Fact::Departure) => {
            text!(language, "answer-until-shipment", day = day)
        }
        Some(Fact::ApplicationDate) => text!(language, "answer-until-application", day = day),
        Some(Fact::RegistrationAtDestination) => {
            text!(language, "answer-until-registration", day = day)
        }
        Some(Fact::Clearance | Fact::Declaration) => {
            text!(language, "answer-until-clearance", day = day)
        }
        _ => text!(language, "answer-until-day", day = day),
    }
}

#[cfg(test)]
mod tests {
    use tongguan_rules::{FACTS, words as codes};

    use super::*;
    use crate::leaving::EXPORTER_STEPS;
    use crate::tests::belarus_pack;

    #[test]
    fn every_code_in_the_rule_packs_has_a_text() {
        for code in codes::WHO.iter().filter(|code| **code != "none") {
            assert!(!supplier_name(code, Language::Russian).is_empty(), "{code}");
        }
        for code in codes::WHEN {
            assert!(!timing_name(code, Language::Russian).is_empty(), "{code}");
        }
        for (code, _) in EXPORTER_STEPS {
            assert!(describe_step(code, Language::English).is_some(), "{code}");
        }
        for (code, english, ..) in COMMON {
            let russian = document_name(None, code, Language::Russian).unwrap();
            assert_ne!(russian, *english, "{code} has no Russian");
        }
    }

    #[test]
    fn every_fact_label_of_the_catalogue_belongs_to_a_fact() {
        let used: Vec<_> = FACTS
            .iter()
            .filter_map(|fact| SHARED_TEXTS.for_code("answer-fact", fact.name))
            .collect();

        for message in SHARED_TEXTS
            .messages()
            .filter(|message| message.id().starts_with("answer-fact-"))
        {
            assert!(used.contains(&message), "{}", message.id());
        }
    }

    #[test]
    fn unknown_fact_has_no_label() {
        let name = |fact| find_fact_label(fact, Language::English);
        assert_eq!(name("vehicle.steering"), Some("steering side"));
        assert_eq!(name("vehicle.wings"), None);
    }

    #[test]
    fn deadline_text_says_that_the_last_day_itself_is_allowed() {
        assert_eq!(
            describe_last_day("trip.arrival", "31 May 2027", Language::English),
            "if it arrives by 31 May 2027"
        );
        assert!(
            describe_last_day("trip.arrival", "2027年5月31日", Language::Chinese).contains("含")
        );
    }

    #[test]
    fn market_has_a_russian_name_and_falls_back_to_english() {
        let russian_name = |code: &str| {
            let mut pack = belarus_pack(&["require: false, otherwise: prohibit"]);
            code.clone_into(&mut pack.market);
            market_name(&pack, Language::Russian)
        };

        assert_eq!(russian_name("KZ"), "Казахстан");
        assert_eq!(russian_name("EAEU"), "ЕАЭС");
        assert_eq!(russian_name("CD"), "ДР Конго");
        assert_eq!(russian_name("QQ"), "Belarus");
    }

    #[test]
    fn make_is_named_in_the_readers_script() {
        assert_eq!(make_name("大众", Language::English), "Volkswagen");
        assert_eq!(make_name("BYD ", Language::Chinese), "比亚迪");
        assert_eq!(make_name("红旗", Language::Russian), "Hongqi");
        assert_eq!(make_name("东风日产", Language::Chinese), "东风日产");
        assert_eq!(make_name("东风日产", Language::English), "Nissan");
        assert_eq!(make_name("Somebody", Language::Chinese), "Somebody");
    }
}
