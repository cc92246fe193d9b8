//! Encodes verdicts as protobuf, with their reasons and the advice on what a person can do, and by when.

use tongguan_api::common::v1 as common;
use tongguan_api::destinations::v1 as pb;
use tongguan_api::google::r#type::Date;
use tongguan_rpc::wire;
use tongguan_rules::{
    Bilingual, Confidence, DetailLevel, DoubtReason, FactDisplay, LastDays, MissingFact, Otherwise,
    Outcome, Pack, Remedy, RemedyStep, Rule, RuleEffect, RuleVerdict, ShippingDeadline, SourceKind,
    Status, Value, ValueReason,
};
use tongguan_vocabulary::PartialDate;

use super::facts;
use crate::domain::{MarketEvaluation, steps_to_permission};
use crate::service::ReplayedDecision;

/// Encodes the evaluation of one market, with as much about its rules as `detail` asks for.
pub(crate) fn encode_verdict(
    mut answer: MarketEvaluation,
    detail: DetailLevel,
) -> pb::MarketVerdict {
    let (decision, decided_at) = answer.recorded.take().unzip();
    let with_texts = matches!(detail, DetailLevel::Every | DetailLevel::Open);
    let missing_documents = encode_missing_documents(&answer, with_texts);
    let rules = std::mem::take(&mut answer.verdict.rules);
    let evaluated = &answer.verdict;

    let encode_missing_fact = |missing: &MissingFact| pb::MissingFact {
        name: missing.fact.fact.to_owned(),
        label: with_texts.then(|| encode_fact_label(&missing.fact)),
        rules: missing.rules.clone(),
        straddling_value: missing.fact.value.clone().unwrap_or_default(),
    };
    let mut verdict = pb::MarketVerdict {
        market: evaluated.market.clone(),
        outcome: encode_outcome(evaluated.outcome).into(),
        reasons: encode_reasons(&answer, rules, detail),
        missing_facts: evaluated
            .missing_facts
            .iter()
            .map(encode_missing_fact)
            .collect(),
        missing_documents,
        pack: Some(encode_pack_ref(&answer.pack)),
        engine_version: evaluated.engine.to_string(),
        answer_digest: answer.digest.clone(),
        effort: steps_to_permission(evaluated),
        decision: decision.unwrap_or_default(),
        decide_time: decided_at.map(wire::timestamp),
        ..pb::MarketVerdict::default()
    };

    if let Some(leaving) = &answer.china_export {
        verdict.china_outcome = encode_outcome(leaving.outcome).into();
        verdict.china_rules.clone_from(&leaving.rules);
    }
    if let Some(advice) = &answer.advice {
        add_last_days(&mut verdict, &advice.last_days);
        verdict.ways_to_eligible = advice.remedies.iter().map(encode_remedy).collect();
    }
    verdict
}

/// Encodes the rules that the level of detail asks for, decisive ones first.
fn encode_reasons(
    answer: &MarketEvaluation,
    mut rules: Vec<RuleVerdict>,
    detail: DetailLevel,
) -> Vec<pb::Reason> {
    let is_decisive = |rule: &RuleVerdict| answer.verdict.reasons.contains(&rule.id);
    rules.retain(|rule| match detail {
        DetailLevel::Every => true,
        DetailLevel::Bare => is_decisive(rule),
        DetailLevel::Open | DetailLevel::Codes => rule.needs_attention(),
    });
    rules.sort_by_cached_key(|rule| !is_decisive(rule));

    rules
        .into_iter()
        .map(|rule| match detail {
            DetailLevel::Bare => {
                encode_reason_without_details(answer, &rule, answer.pack.rule(&rule.id))
            }
            DetailLevel::Codes => encode_reason_without_texts(answer, &rule),
            DetailLevel::Every | DetailLevel::Open => encode_full_reason(answer, rule),
        })
        .collect()
}

/// Encodes the id, verdict and effect of a rule.
fn encode_reason_without_details(
    answer: &MarketEvaluation,
    result: &RuleVerdict,
    rule: Option<&Rule>,
) -> pb::Reason {
    let does_not_apply = matches!(
        result.because,
        ValueReason::NotApplicable | ValueReason::Exempt | ValueReason::NotLive
    );

    pb::Reason {
        rule: result.id.clone(),
        verdict: match result.value {
            Value::Satisfied if does_not_apply => pb::RuleVerdict::NotApplicable,
            Value::Satisfied => pb::RuleVerdict::Satisfied,
            Value::Violated => pb::RuleVerdict::Violated,
            Value::Unknown => pb::RuleVerdict::Unknown,
            Value::Undetermined => pb::RuleVerdict::Undetermined,
        }
        .into(),
        effect: rule
            .map_or(pb::Effect::Unspecified, |rule| {
                encode_effect(rule.otherwise)
            })
            .into(),
        decisive: answer.verdict.reasons.contains(&result.id),
        ..pb::Reason::default()
    }
}

/// Encodes the result of a rule without texts: its id, the names of the facts that it read, and what is missing.
fn encode_reason_without_texts(answer: &MarketEvaluation, result: &RuleVerdict) -> pb::Reason {
    let rule = answer.pack.rule(&result.id);
    let reads = rule.into_iter().flat_map(Rule::facts_read);

    pb::Reason {
        source: rule.map(|rule| pb::Source {
            confidence: encode_confidence(rule).into(),
            ..pb::Source::default()
        }),
        facts: reads
            .map(|fact| pb::FactRead {
                name: fact.name().to_owned(),
                ..pb::FactRead::default()
            })
            .collect(),
        missing_facts: to_strings(&result.missing),
        missing_documents: rule
            .map_or_else(Vec::new, |rule| required_documents(answer, rule, result)),
        cure_who: party_responsible_for_remedy(rule),
        could_exempt: to_strings(&result.could_exempt),
        ..encode_reason_without_details(answer, result, rule)
    }
}

fn to_strings(names: &[&str]) -> Vec<String> {
    names.iter().map(|name| (*name).to_owned()).collect()
}

/// Who can cure a violation of the rule, such as `exporter`; `none` if the rule names nobody.
pub(super) fn party_responsible_for_remedy(rule: Option<&Rule>) -> String {
    rule.and_then(|rule| rule.cure.as_ref())
        .map_or_else(|| "none".to_owned(), |cure| cure.who.clone())
}

fn encode_confidence(rule: &Rule) -> pb::Confidence {
    match rule.source.confidence {
        Confidence::High => pb::Confidence::High,
        Confidence::Medium => pb::Confidence::Medium,
        Confidence::Low => pb::Confidence::Low,
    }
}

/// Encodes the result of a rule with its text, its source, and the values of the facts that it read.
fn encode_full_reason(answer: &MarketEvaluation, result: RuleVerdict) -> pb::Reason {
    let rule = answer.pack.rule(&result.id);
    let without_details = encode_reason_without_details(answer, &result, rule);
    let fact = |fact: FactDisplay| pb::FactRead {
        name: fact.fact.to_owned(),
        label: Some(encode_fact_label(&fact)),
        known: fact.value.is_some(),
        value: fact.value.unwrap_or_default(),
    };

    pb::Reason {
        missing_documents: rule
            .map_or_else(Vec::new, |rule| required_documents(answer, rule, &result)),
        market: result.from,
        category: result.category,
        text: Some(pb::Text {
            en: result.text.en,
            zh: result.text.zh,
            ru: rule
                .and_then(|rule| rule.russian.clone())
                .unwrap_or_default(),
        }),
        source: rule.map(encode_source),
        status: encode_status(result.status).into(),
        facts: result.facts.into_iter().map(fact).collect(),
        missing_facts: to_strings(&result.missing),
        cure_who: party_responsible_for_remedy(rule),
        because: value_reason_code(result.because).to_owned(),
        measured_at: rule.map_or_else(String::new, |rule| rule.measured_at.to_owned()),
        could_exempt: to_strings(&result.could_exempt),
        ..without_details
    }
}

/// The documents that a rule still requires, and those that would resolve a violation.
fn required_documents(answer: &MarketEvaluation, rule: &Rule, result: &RuleVerdict) -> Vec<String> {
    if result.effect == RuleEffect::None {
        return Vec::new();
    }

    let mut codes = rule.needs.clone();
    if result.value == Value::Violated
        && let Some(cure) = &rule.cure
    {
        codes.extend(cure.documents.iter().cloned());
    }
    codes.retain(|code| !answer.pack.has_valid_document(&answer.facts, code));
    codes
}

/// Encodes the documents that are still required, followed by those that would cure a violated condition.
fn encode_missing_documents(
    answer: &MarketEvaluation,
    with_texts: bool,
) -> Vec<pb::MissingDocument> {
    let mut documents: Vec<pb::MissingDocument> = answer
        .verdict
        .missing_documents
        .iter()
        .map(|missing| pb::MissingDocument {
            code: missing.code.clone(),
            who: missing.who.clone(),
            when: missing.when.clone(),
            rules: missing.rules.clone(),
            name: with_texts.then(|| encode_text(&missing.name)),
            alternative: false,
            late_for: missing.late_for.unwrap_or_default().to_owned(),
        })
        .collect();

    // A violated condition also lists the documents that would cure it.
    let violated_conditions = answer
        .verdict
        .rules
        .iter()
        .filter(|rule| rule.value == Value::Violated && rule.effect == RuleEffect::Condition);
    for result in violated_conditions {
        let Some(cure) = answer
            .pack
            .rule(&result.id)
            .and_then(|rule| rule.cure.as_ref())
        else {
            continue;
        };

        let unlisted: Vec<&String> = cure
            .documents
            .iter()
            .filter(|code| documents.iter().all(|listed| listed.code != **code))
            .collect();
        for definition in unlisted
            .iter()
            .filter_map(|code| answer.pack.document(code))
        {
            let late_for = answer
                .pack
                .missed_deadline_event(&answer.facts, &definition.code);
            documents.push(pb::MissingDocument {
                code: definition.code.clone(),
                who: definition.who.clone(),
                when: definition.when.clone(),
                rules: vec![result.id.clone()],
                name: with_texts.then(|| encode_text(&definition.name)),
                alternative: cure.documents.len() > 1,
                late_for: late_for.unwrap_or_default().to_owned(),
            });
        }
    }
    documents
}

/// Adds the deadlines to the verdict: the last day before its outcome changes and the outcome after it, or else the day
/// through which no change was found. `over` names the trip event, such as the arrival, that the day refers to.
fn add_last_days(verdict: &mut pb::MarketVerdict, days: &LastDays) {
    verdict.last_days = days.each.iter().filter_map(encode_last_day).collect();

    match &days.first {
        ShippingDeadline::Until {
            over,
            last_day,
            then,
            ..
        } => {
            verdict.ship_by = encode_day(last_day);
            (*over).clone_into(&mut verdict.ship_by_event);
            verdict.outcome_after = encode_outcome(*then).into();
        }
        ShippingDeadline::Holds { over, through } => {
            verdict.holds_through = encode_day(through);
            (*over).clone_into(&mut verdict.ship_by_event);
        }
        ShippingDeadline::NoDate { over } => (*over).clone_into(&mut verdict.ship_by_event),
    }
}

/// Encodes the last day before the verdict changes; `None` if the search found no change.
fn encode_last_day(ship_by: &ShippingDeadline) -> Option<pb::LastDay> {
    let ShippingDeadline::Until {
        over,
        last_day,
        then,
        rules,
        ..
    } = ship_by
    else {
        return None;
    };

    Some(pb::LastDay {
        event: (*over).to_owned(),
        day: encode_day(last_day),
        outcome_after: encode_outcome(*then).into(),
        rules: rules.clone(),
    })
}

fn encode_remedy(remedy: &Remedy) -> pb::WayToEligible {
    pb::WayToEligible {
        changes: remedy.steps.iter().map(encode_remedy_step).collect(),
        outcome: encode_outcome(remedy.outcome).into(),
    }
}

/// Encodes one step of a remedy: a document to obtain, or a fact to change.
fn encode_remedy_step(step: &RemedyStep) -> pb::Change {
    let subject = step.what.clone();
    let (fact, document) = match step.kind {
        "document" => (String::new(), subject),
        _ => (subject, String::new()),
    };
    let value = match &step.to {
        Some(serde_json::Value::String(text)) => text.clone(),
        Some(other) => other.to_string(),
        None => String::new(),
    };

    pb::Change {
        rule: step.rule.clone(),
        fact,
        value,
        document,
        who: step.who.clone(),
        when: step.by.clone().unwrap_or_default(),
        text: step.text.as_ref().map(encode_text),
    }
}

/// Encodes a replayed decision: the new verdict beside the recorded facts and digest.
pub(crate) fn encode_replay(replayed: ReplayedDecision) -> pb::ReplayDecisionResponse {
    let ReplayedDecision {
        answer,
        decision,
        identical,
    } = replayed;
    pb::ReplayDecisionResponse {
        identical,
        recorded_answer_digest: decision.answer_digest,
        facts: Some(facts::encode_facts(&decision.record.facts)),
        recorded_engine_version: decision.record.engine,
        verdict: Some(encode_verdict(answer, DetailLevel::Open)),
    }
}

pub(crate) fn encode_pack_ref(pack: &Pack) -> pb::PackRef {
    pb::PackRef {
        market: pack.market.clone(),
        version: pack.version.to_string(),
        digest: pack.digest.clone(),
    }
}

pub(crate) fn encode_text(text: &Bilingual) -> pb::Text {
    pb::Text {
        en: text.en.clone(),
        zh: text.zh.clone(),
        ru: String::new(),
    }
}

/// The English and Chinese names of a fact.
fn encode_fact_label(fact: &FactDisplay) -> pb::Text {
    pb::Text {
        en: fact.en.to_owned(),
        zh: fact.zh.to_owned(),
        ru: String::new(),
    }
}

fn encode_source_kind(kind: Option<SourceKind>) -> common::SourceKind {
    match kind {
        Some(SourceKind::LegalText) => common::SourceKind::LegalText,
        Some(SourceKind::OfficialPage) => common::SourceKind::OfficialPage,
        Some(SourceKind::Secondary) => common::SourceKind::Secondary,
        Some(SourceKind::None) => common::SourceKind::None,
        None => common::SourceKind::Unspecified,
    }
}

/// Encodes the source of a rule. Its conflicts include the assumptions made in reading it, and the lack of any source.
pub(crate) fn encode_source(rule: &Rule) -> pb::Source {
    let source = &rule.source;
    let conflict_or_doubt = rule
        .doubts
        .contains(&DoubtReason::Background)
        .then(|| "background knowledge, without a source that was read".to_owned());

    pb::Source {
        kind: encode_source_kind(source.kind).into(),
        official_url: source.official_url.clone().unwrap_or_default(),
        instrument: source
            .instrument
            .clone()
            .or_else(|| source.title.clone())
            .unwrap_or_default(),
        url: source.url.clone().unwrap_or_default(),
        read: source.read.as_deref().and_then(encode_day),
        confidence: encode_confidence(rule).into(),
        conflicts: source
            .conflicts
            .iter()
            .chain(&source.assumed)
            .cloned()
            .chain(conflict_or_doubt)
            .collect(),
    }
}

/// Converts `YYYY-MM-DD` to the API's date; `None` for any other text.
pub(crate) fn encode_day(text: &str) -> Option<Date> {
    text.parse::<PartialDate>().ok().map(wire::date)
}

pub(crate) fn encode_outcome(outcome: Outcome) -> pb::Outcome {
    match outcome {
        Outcome::Permitted => pb::Outcome::Permitted,
        Outcome::Conditional => pb::Outcome::Conditional,
        Outcome::Prohibited => pb::Outcome::Prohibited,
        Outcome::Undetermined => pb::Outcome::Undetermined,
    }
}

pub(crate) fn encode_effect(otherwise: Otherwise) -> pb::Effect {
    match otherwise {
        Otherwise::Prohibit => pb::Effect::Prohibit,
        Otherwise::Require => pb::Effect::Require,
        Otherwise::Levy => pb::Effect::Levy,
        Otherwise::NotRegistrable => pb::Effect::NotRegistrable,
        Otherwise::Refer => pb::Effect::Refer,
        Otherwise::Warn => pb::Effect::Warn,
    }
}

pub(crate) fn encode_status(status: Status) -> pb::RuleStatus {
    match status {
        Status::InForce => pb::RuleStatus::InForce,
        Status::Announced => pb::RuleStatus::Announced,
        Status::Draft => pb::RuleStatus::Draft,
        Status::Stayed => pb::RuleStatus::Stayed,
        Status::Suspended => pb::RuleStatus::Suspended,
        Status::Superseded => pb::RuleStatus::Superseded,
        Status::Withdrawn => pb::RuleStatus::Withdrawn,
    }
}

/// The API's code for why a rule has its value.
fn value_reason_code(because: ValueReason) -> &'static str {
    match because {
        ValueReason::Facts => "facts",
        ValueReason::NotApplicable => "not_applicable",
        ValueReason::Exempt => "exempt",
        ValueReason::NotLive => "not_live",
        ValueReason::ExpiredWithoutSuccessor => "expired_without_successor",
        ValueReason::ReadingsDisagree => "readings_disagree",
        ValueReason::Doubtful => "doubtful",
        ValueReason::NotExpressible => "not_expressible",
    }
}
