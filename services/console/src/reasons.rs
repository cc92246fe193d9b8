//! The reasons of a decision in the reader's words.
//!
//! A rule's text often states the ban, such as "Barred: obtained by theft". Shown for a car of which a fact is only unknown, it
//! would read as an accusation. So a rule that waits for a fact is not shown as a reason, and every other one says its result.

use tongguan_answer::words::find_fact_label;
use tongguan_api::clearance::v1::decision::Outcome;
use tongguan_api::clearance::v1::reason::Weight;
use tongguan_api::clearance::v1::{Decision, Reason};
use tongguan_api::destinations::v1::{Effect, Rule};
use tongguan_certificate::Digest;
use tongguan_language::{Arguments, Language};
use tongguan_vocabulary::stored_text::{
    ChangedFact, FactBrackets, read_value_of, split_named_value,
};

use crate::cases::ReasonExt as _;
use crate::documents::DocumentNames;
use crate::locale::Locale;
use crate::rules::{CHINA_EXPORT, RuleIndex};
use crate::texts::{TEXTS, text};

/// Id of the reason for a missing document. Pages list these documents by themselves.
const DOCUMENT_MISSING: &str = "DOC-MISSING";

/// The endings of a hold's id, which say who made the record.
const HOLD_ORIGINS: [&str; 6] = [
    "BY-AUTHORITY",
    "IN-TENANT",
    "ELSEWHERE",
    "IN-REGISTER",
    "UNORDERED",
    "IN-REPORTS",
];

/// One reason as a page shows it.
pub(crate) struct ReasonCard {
    /// The result of the rule in words, and the style class for its colour.
    pub(crate) result: &'static str,
    pub(crate) class: &'static str,
    pub(crate) text: String,
    /// The facts of the car that the rule read, in words.
    pub(crate) facts: String,
    /// The service's English sentence, if it says more than `text`.
    pub(crate) original: String,
    pub(crate) rule_id: String,
    pub(crate) instrument: String,
    pub(crate) source_link: Option<String>,
    pub(crate) source_kind: Option<String>,
}

impl ReasonCard {
    pub(crate) fn says_same_as(&self, other: &Self) -> bool {
        self.text == other.text && self.original == other.original
    }
}

/// The reasons of a decision, by their effect.
#[derive(Default)]
pub(crate) struct ReasonCards {
    /// Reasons that refuse the car or ask for something.
    pub(crate) blocking: Vec<ReasonCard>,
    /// Rules of the destination that are not met, and do not stand in the way of the licence.
    pub(crate) conditions: Vec<ReasonCard>,
    pub(crate) informative: Vec<ReasonCard>,
    /// Number of rules that cannot be checked until a missing fact is known.
    pub(crate) awaiting_facts: usize,
}

impl ReasonCards {
    /// Sorts the reasons of a decision into blocking and informative ones, in the user's language. Only counts rules that wait
    /// for a fact, and leaves out missing documents.
    pub(crate) fn new(
        decision: &Decision,
        locale: &Locale,
        names: &DocumentNames,
        rules: &RuleIndex,
    ) -> Self {
        let mut cards = Self::default();

        for reason in &decision.reasons {
            if rule_awaits_missing_fact(decision, reason) {
                cards.awaiting_facts += 1;
                continue;
            }
            if reason.rule_id == DOCUMENT_MISSING {
                continue;
            }

            let card = build_reason_card(reason, decision, locale, names, rules);
            match reason.weight() {
                Weight::Asks if decision.outcome() == Outcome::Ready => {
                    cards.blocking.push(ReasonCard {
                        result: text!(locale.language, "console-result-settled"),
                        class: "away",
                        ..card
                    });
                }
                Weight::Refuses | Weight::Asks => cards.blocking.push(card),
                _ if is_open_condition(reason, rules) => cards.conditions.push(card),
                Weight::Tells | Weight::Unspecified => cards.informative.push(card),
            }
        }
        cards
    }
}

fn is_open_condition(reason: &Reason, rules: &RuleIndex) -> bool {
    let is_condition = |rule: &Rule| {
        rule.market != CHINA_EXPORT
            && matches!(
                rule.otherwise(),
                Effect::Prohibit | Effect::NotRegistrable | Effect::Require | Effect::Refer
            )
    };
    matches!(
        reason.result.as_str(),
        "VIOLATED" | "UNDETERMINED" | "UNKNOWN"
    ) && rules.find_rule(&reason.rule_id).is_some_and(is_condition)
}

/// One line on why a case does not proceed, for lists; empty if no reason is certain.
pub(crate) fn summarize_decision(decision: &Decision, locale: &Locale) -> String {
    let describe_first = |weight: Weight| {
        let reason = decision
            .reasons
            .iter()
            .find(|reason| reason.weight() == weight)?;
        Some(describe_reason(reason, locale))
    };
    if let Some(refusal) = describe_first(Weight::Refuses) {
        return refusal;
    }

    let facts = decision.missing_facts.len();
    let documents = decision
        .missing_documents
        .iter()
        .filter(|document| document.blocks)
        .count();
    if let Some(suspicion) = decision.reasons.iter().find(|reason| reason.is_suspicion()) {
        return describe_reason(suspicion, locale);
    }
    if facts + documents == 0 {
        return describe_first(Weight::Asks).unwrap_or_default();
    }
    text!(
        locale.language,
        "console-missing-count",
        facts = facts,
        documents = documents
    )
}

/// One reason as a sentence, without its source.
pub(crate) fn describe_reason(reason: &Reason, locale: &Locale) -> String {
    let names = DocumentNames::common(locale.language);
    build_reason_card(
        reason,
        &Decision::default(),
        locale,
        &names,
        &RuleIndex::default(),
    )
    .text
}

fn find_own_sentence(id: &str, language: Language) -> Option<String> {
    TEXTS
        .for_code("console-reason", id)
        .or_else(|| TEXTS.for_code("maintenance-finding", id.strip_prefix("MAINTENANCE-")?))
        .filter(|message| message.variables().is_empty())
        .map(|message| message.text(language).to_owned())
}

/// A substitute for a rule's text that has no translation: the documents that the rule asks for, or a general sentence.
fn paraphrase_rule(
    decision: &Decision,
    reason: &Reason,
    locale: &Locale,
    names: &DocumentNames,
) -> String {
    let documents: Vec<String> = decision
        .missing_documents
        .iter()
        .filter(|document| document.rule_ids.contains(&reason.rule_id))
        .map(|document| names.name_of(&document.code))
        .collect();

    if documents.is_empty() {
        return text!(locale.language, "console-rule-untranslated").to_owned();
    }
    let separator = text!(locale.language, "certificate-list-separator");
    text!(
        locale.language,
        "console-rule-needs-documents",
        documents = documents.join(separator)
    )
}

/// True if a rule could not be checked because the decision lacks one of its facts.
fn rule_awaits_missing_fact(decision: &Decision, reason: &Reason) -> bool {
    reason.result == "UNKNOWN"
        && decision
            .missing_facts
            .iter()
            .any(|fact| fact.rule_ids.contains(&reason.rule_id))
}

/// Puts one reason of a decision into words: its result, its text in the user's language, and its legal source. A reason comes
/// from a rule, or from the service's own checks.
pub(crate) fn build_reason_card(
    reason: &Reason,
    decision: &Decision,
    locale: &Locale,
    names: &DocumentNames,
    rules: &RuleIndex,
) -> ReasonCard {
    let language = locale.language;
    let is_rule = rules.find_rule(&reason.rule_id).is_some() || !reason.instrument.is_empty();

    let (result, class) = match (reason.weight(), reason.result.as_str()) {
        (Weight::Refuses, _) => (text!(language, "console-result-violated"), "no"),
        (Weight::Asks, _) if !is_rule => (text!(language, "console-result-open"), "need"),
        _ if !is_rule => ("", ""),
        (_, "SATISFIED") => (text!(language, "console-result-satisfied"), "yes"),
        (_, "VIOLATED") => (text!(language, "console-result-open"), "need"),
        (_, "UNDETERMINED") => (text!(language, "console-result-undetermined"), "need"),
        _ => (text!(language, "console-result-unknown"), "away"),
    };

    let (mut text, mut original) = if is_rule {
        (reason.localized_text(locale).to_owned(), String::new())
    } else {
        let text = translate_service_reason(reason, locale, names);
        let original = if text == reason.text_en {
            ""
        } else {
            &reason.text_en
        };
        (text, original.to_owned())
    };

    let is_untranslated = !locale.is_english() && text == reason.text_en;
    if is_untranslated && !reason.text_en.is_empty() {
        text = paraphrase_rule(decision, reason, locale, names);
        original.clone_from(&reason.text_en);
    }

    let (sentence, facts) = split_off_facts(&text);
    let sentence = capitalise(&locale.to_plain_text(sentence));

    ReasonCard {
        result,
        class,
        text: name_changed_value(reason, &sentence, language).unwrap_or(sentence),
        facts: locale.to_plain_text(facts),
        original,
        rule_id: reason.rule_id.clone(),
        instrument: reason.instrument.clone(),
        source_link: reason.source_link().map(str::to_owned),
        source_kind: locale.describe_source_kind(rules.source_kind_of(reason)),
    }
}

/// Splits the text of a reason into its sentence, and the facts that follow it in brackets.
fn split_off_facts(text: &str) -> (&str, &str) {
    let sentence = FactBrackets::CHINESE.remove_facts(FactBrackets::ENGLISH.remove_facts(text));
    let facts = text[sentence.len()..]
        .trim()
        .trim_matches(['[', ']', '【', '】']);
    (sentence, facts)
}

fn capitalise(sentence: &str) -> String {
    let mut characters = sentence.chars();
    let first = characters.next().into_iter().flat_map(char::to_uppercase);
    first.chain(characters).collect()
}

/// For a value that was changed after a submission, puts its name and both values before the text.
fn name_changed_value(reason: &Reason, text: &str, language: Language) -> Option<String> {
    let ChangedFact {
        name: fact,
        before,
        after,
    } = ChangedFact::from_facts(&reason.facts)?;
    let locale = Locale::new(language);
    if fact.starts_with("document.") && fact.ends_with(".destination") {
        return Some(text!(
            language,
            "exporter-file-of-earlier-sale",
            before = locale.country_name(before),
            after = locale.country_name(after)
        ));
    }

    let label = find_fact_label(fact, language)
        .or_else(|| Some(TEXTS.for_code("certificate-fact", fact)?.text(language)))
        .unwrap_or(fact);
    let text = translate_by_id(reason, text, language);
    let [before, after] = [before, after].map(|value| locale.format_changed_value(value));
    Some(format!("{label}: {before} → {after} · {text}"))
}

/// Translates a reason that comes from the service's own checks instead of a rule. Prefers the console's texts, because the
/// service's English one may name fields, its Chinese one is often general, and it has no Russian one.
fn translate_service_reason(reason: &Reason, locale: &Locale, names: &DocumentNames) -> String {
    let language = locale.language;
    if let Some(sentence) = find_own_sentence(&reason.rule_id, language) {
        return sentence;
    }

    if let Some(sentence) = describe_document_reason(reason, locale, names) {
        return sentence;
    }

    if locale.is_english() {
        return name_documents(reason, &reason.text_en, language);
    }

    let fallback = match locale.select_translation("", &reason.text_zh, &reason.text_ru) {
        "" => text!(language, "console-reason-untranslated"),
        translation => translation,
    };
    translate_by_id(reason, fallback, language)
}

/// The console's own sentence for a reason, or `fallback` if the language has none.
fn translate_by_id(reason: &Reason, fallback: &str, language: Language) -> String {
    let fallback = name_documents(reason, fallback, language);
    describe_hold(reason, language).unwrap_or_else(|| {
        text!(
            language,
            "console-service-reason",
            id = reason.rule_id.as_str(),
            text = fallback
        )
    })
}

/// Replaces the codes of the documents that a reason lists among its facts.
fn name_documents(reason: &Reason, text: &str, language: Language) -> String {
    let names = DocumentNames::common(language);
    reason
        .facts
        .iter()
        .filter_map(|fact| split_named_value(fact))
        .filter(|(_, value)| value.parse::<Digest>().is_ok())
        .fold(text.to_owned(), |text, (code, _)| {
            text.replace(code, &names.name_of(code))
        })
}

/// Words for a reason such as `HOLD-STOLEN-BY-AUTHORITY`.
fn describe_hold(reason: &Reason, language: Language) -> Option<String> {
    let code = reason.rule_id.strip_prefix("HOLD-")?;
    let (kind, origin) = HOLD_ORIGINS
        .into_iter()
        .find_map(|origin| Some((code.strip_suffix(origin)?.strip_suffix('-')?, origin)))?;
    let finding = TEXTS.for_code("console-hold-finding", kind)?.text(language);

    let is_cleared = reason.weight() == Weight::Tells;
    if kind == "SHARED-NUMBER" && !is_cleared {
        let mut facts = reason.facts.iter();
        return Some(
            match facts.find_map(|fact| read_value_of("other vin", fact)) {
                Some(vin) => text!(language, "console-shared-report-number-of", vin = vin),
                None => text!(language, "console-shared-report-number").to_owned(),
            },
        );
    }
    let sentence = TEXTS.for_code("console-hold", if is_cleared { "cleared" } else { origin })?;
    Some(sentence.format(language, &Arguments::from_iter([("finding", finding)])))
}

/// Words for `DOC-NOT-SEALED` and other faults of one document, and for `DOC-VIN-DIFFERS` and other differences between two.
fn describe_document_reason(
    reason: &Reason,
    locale: &Locale,
    names: &DocumentNames,
) -> Option<String> {
    let language = locale.language;
    let code = match reason.rule_id.as_str() {
        "CHECK-BLANK-FILE" => "BLANK-FILE",
        id => id.strip_prefix("DOC-")?,
    };
    let document = reason
        .facts
        .iter()
        .find_map(|fact| read_value_of("document", fact));

    if let Some(document) = document {
        let fault = TEXTS.for_code("cli-fault", code)?.text(language);
        return Some(text!(
            language,
            "console-reason-document",
            document = names.name_of(document),
            fault = fault
        ));
    }

    let field = TEXTS.for_code("console-compared-field", code.strip_suffix("-DIFFERS")?)?;
    Some(text!(
        language,
        "console-reason-differs",
        field = field.text(language)
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn documents_that_share_a_file_have_their_chinese_names() {
        let reason = Reason {
            text_zh: "registration-certificate与sales-contract为同一文件".to_owned(),
            facts: ["registration-certificate", "sales-contract"]
                .map(|code| format!("{code} = {}", Digest::of(b"scan")))
                .into(),
            ..Default::default()
        };

        assert_eq!(
            describe_reason(&reason, &Locale::new(Language::Chinese)),
            "机动车登记证书与销售合同为同一文件"
        );
    }
}
