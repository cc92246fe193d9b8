//! Converts the responses of the destination rules to domain types.

use tongguan_api::destinations::v1 as destinations;
use tongguan_cars::evidence;
use tongguan_certificate::demands::Words;
use tongguan_facts::Fact;
use tongguan_rpc::wire::enum_name;
use tongguan_vocabulary::PartialDate;
use tongguan_vocabulary::stored_text::join_refused_field;
use tonic::Status;
use tonic_types::StatusExt as _;

use crate::domain::cases::evidence::{
    MarketVerdict, MissingFact, NeededDocument, RuleReason, RulesEvaluation,
};

/// The last day of the application after which the car is refused or needs a person. One more document is no reason to hurry.
fn find_last_day_to_apply(verdict: &destinations::MarketVerdict) -> Option<time::Date> {
    use destinations::Outcome::{Prohibited, Undetermined};

    let last = verdict.last_days.iter().find(|last| {
        last.event == Fact::ApplicationDate.name()
            && matches!(last.outcome_after(), Prohibited | Undetermined)
    })?;
    tongguan_rpc::wire::partial_date(&last.day?).ok()?.exact()
}

/// Converts one market's verdict from the rules service's message into the type that a decision stores.
pub(super) fn decode_verdict(mut verdict: destinations::MarketVerdict) -> MarketVerdict {
    let pack = verdict.pack.take().unwrap_or_default();
    let split_text =
        |text: Option<destinations::Text>| text.map_or_default(|text| (text.en, text.zh));

    let reasons = std::mem::take(&mut verdict.reasons)
        .into_iter()
        .map(|reason| decode_reason(reason, &verdict.missing_documents))
        .collect();

    MarketVerdict {
        outcome: enum_name(verdict.outcome().as_str_name(), "OUTCOME_").into(),
        ship_by: evidence::ship_by(&verdict).and_then(PartialDate::exact),
        apply_by: find_last_day_to_apply(&verdict),
        ship_by_event: verdict.ship_by_event,
        market: verdict.market,
        reasons,
        missing_facts: verdict
            .missing_facts
            .into_iter()
            .map(|fact| {
                let (en, zh) = split_text(fact.label);
                MissingFact {
                    name: fact.name,
                    rules: fact.rules,
                    en,
                    zh,
                }
            })
            .collect(),
        missing_documents: verdict
            .missing_documents
            .into_iter()
            .map(|document| NeededDocument {
                code: document.code,
                who: document.who,
                when: document.when,
                rules: document.rules,
                late_for: Some(document.late_for),
            })
            .collect(),
        version: pack.version,
        digest: pack.digest,
        engine: verdict.engine_version,
        decision: verdict.decision,
    }
}

/// Converts one rule's result from the rules service's message. If it came without texts, only the names of its facts are kept.
fn decode_reason(
    mut reason: destinations::Reason,
    documents: &[destinations::MissingDocument],
) -> RuleReason {
    let is_without_texts = reason.text.is_none();
    let text = reason.text.take().unwrap_or_default();
    let source = reason.source.take().unwrap_or_default();
    let facts = std::mem::take(&mut reason.facts).into_iter().map(|fact| {
        if is_without_texts {
            return fact.name;
        }
        let value = if fact.known { &fact.value } else { "?" };
        format!("{} = {value}", fact.name)
    });

    RuleReason {
        verdict: enum_name(reason.verdict().as_str_name(), "RULE_VERDICT_").into(),
        effect: enum_name(reason.effect().as_str_name(), "EFFECT_").into(),
        decisive: reason.decisive,
        en: text.en,
        zh: text.zh,
        ru: text.ru,
        category: if is_without_texts {
            String::new()
        } else {
            reason.category
        },
        confidence: enum_name(source.confidence().as_str_name(), "CONFIDENCE_").to_lowercase(),
        instrument: source.instrument,
        url: source.url,
        facts: facts.collect(),
        document_names: name_documents(&reason.rule, documents).map(Box::new),
        rule: reason.rule,
        missing_facts: reason.missing_facts,
        missing_documents: reason.missing_documents,
        cure: reason.cure_who,
    }
}

/// The names of the documents that a rule asks for; `None` if there are none, or if they came
/// without texts.
fn name_documents(rule: &str, documents: &[destinations::MissingDocument]) -> Option<Words> {
    let of_rule = || {
        let documents = documents.iter();
        documents.filter(|document| document.rules.iter().any(|id| id == rule))
    };
    let separator = if of_rule().any(|document| document.alternative) {
        " / "
    } else {
        " · "
    };
    let join = |in_language: fn(&destinations::Text) -> &str| {
        let names: Vec<&str> = of_rule()
            .filter_map(|document| document.name.as_ref().map(in_language))
            .collect();
        if names.contains(&"") {
            String::new()
        } else {
            names.join(separator)
        }
    };

    let names = Words {
        en: join(|name| &name.en),
        zh: join(|name| &name.zh),
        ru: join(|name| &name.ru),
    };
    (!names.en.is_empty()).then_some(names)
}

/// Converts the error if the evaluator rejects the facts or the market. The case then asks its exporter to correct them.
pub(super) fn decode_refusal(status: &Status) -> RulesEvaluation {
    let details = status.get_error_details();
    let code = details
        .error_info()
        .map_or_else(|| "FACTS_REFUSED".to_owned(), |info| info.reason.clone());
    let fields = details.bad_request().map_or_default(|bad_request| {
        bad_request
            .field_violations
            .iter()
            .map(|violation| join_refused_field(&violation.field, &violation.description))
            .collect()
    });
    RulesEvaluation::Refused {
        code,
        message: status.message().to_owned(),
        fields,
    }
}
