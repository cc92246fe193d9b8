//! The full answer: every rule with its value, its text, its facts, and everything that is missing.

use std::borrow::Cow;

use serde::Serialize;
use tongguan_facts::{FACTS, Fact};
use tongguan_vocabulary::stored_text::FactBrackets;

use crate::bilingual::Bilingual;
use crate::decide::{Outcome, RuleJudgement, Value, ValueReason, decide, judge_rule};
use crate::facts::format_name_and_value;
use crate::facts::{FactDisplay, Facts};
use crate::pack::{Confidence, DocumentDef, DoubtReason, Pack, Rule, RuleEffect, Status};

/// The answer for one vehicle, one trip and one market.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct Verdict {
    /// The market.
    pub market: String,
    /// The version of its pack.
    pub version: String,
    /// The digest of its pack.
    pub digest: String,
    /// The version of the language that answered.
    pub engine: Cow<'static, str>,
    /// The combined result of all rules.
    pub outcome: Outcome,
    /// Ids of the rules that determine the outcome.
    pub reasons: Vec<String>,
    /// Every rule, in pack order.
    pub rules: Vec<RuleVerdict>,
    /// Missing facts that would decide the unknown rules.
    pub missing_facts: Vec<MissingFact>,
    /// Documents still to be produced.
    pub missing_documents: Vec<MissingDocument>,
    /// One character per rule, in pack order, including the rules left out of `rules`.
    #[serde(skip)]
    pub(crate) judgement_codes: String,
}

/// The verdict of one rule.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct RuleVerdict {
    /// Its id.
    pub id: String,
    /// The pack it comes from.
    pub from: String,
    /// Its category.
    pub category: String,
    /// Its value.
    pub value: Value,
    /// Why it has this value.
    pub because: ValueReason,
    /// Its effect on the outcome.
    pub effect: RuleEffect,
    /// Its text, with the facts that were read.
    pub text: Bilingual,
    /// The facts it reads, with their values.
    pub facts: Vec<FactDisplay>,
    /// Facts that would decide it.
    pub missing: Vec<&'static str>,
    /// Facts that could show an exemption from a violation.
    pub could_exempt: Vec<&'static str>,
    /// Its status.
    pub status: Status,
    /// How reliable its source is.
    pub confidence: Confidence,
    /// Why it may not prohibit by itself.
    pub doubts: Vec<DoubtReason>,
    /// The instrument or page it is based on.
    pub source: String,
    /// The URL of the source.
    pub url: Option<String>,
    /// The day the source was read.
    pub read: Option<String>,
}

impl RuleVerdict {
    /// True if the rule is not satisfied, or has an effect on the outcome.
    pub fn needs_attention(&self) -> bool {
        self.value != Value::Satisfied || self.effect != RuleEffect::None
    }
}

/// A fact that is missing or not exact enough.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct MissingFact {
    /// The fact, with its value where it is known but not exact enough.
    #[serde(flatten)]
    pub fact: FactDisplay,
    /// True if the known value is a range that contains the rule's limit.
    pub straddles: bool,
    /// Rules that need it.
    pub rules: Vec<String>,
}

/// A missing document, or the first of several alternatives.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct MissingDocument {
    /// Its code.
    pub code: String,
    /// Its name; for several alternatives, the names of all.
    pub name: Bilingual,
    /// Who produces it.
    pub who: String,
    /// By which step it is needed.
    pub when: String,
    /// Rules that ask for it.
    pub rules: Vec<String>,
    /// The event that it must precede, if it is available but was issued too late.
    #[serde(skip)]
    pub late_for: Option<&'static str>,
}

/// The result that an example expects of a rule.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ExpectedResult {
    /// A value; for a doubtful rule the value before doubt counts too.
    Value(Value),
    /// Satisfied because it does not concern this case.
    NotApplicable,
}

impl ExpectedResult {
    /// The words of `expect:`.
    pub const WORDS: &[(&str, Self)] = &[
        ("satisfied", Self::Value(Value::Satisfied)),
        ("violated", Self::Value(Value::Violated)),
        ("unknown", Self::Value(Value::Unknown)),
        ("undetermined", Self::Value(Value::Undetermined)),
        ("not_applicable", Self::NotApplicable),
    ];
}

/// The level of detail of an answer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DetailLevel {
    /// Every rule, as a record needs it.
    Every,
    /// Only rules that are not satisfied or have an effect: enough for an overview.
    Open,
    /// Like `Open`, but without texts, sources and the facts read; missing facts are included. For
    /// records that are put into words only when somebody reads them.
    Codes,
    /// Like `Codes`, but without missing facts. For many cars at once.
    Bare,
}

/// Evaluates every rule of a pack and explains the answer.
pub fn evaluate(pack: &Pack, facts: &Facts) -> Verdict {
    evaluate_with_detail(pack, facts, DetailLevel::Every)
}

/// Evaluates every rule of a pack with the requested level of detail, which never changes the outcome.
pub fn evaluate_with_detail(pack: &Pack, facts: &Facts, detail: DetailLevel) -> Verdict {
    let decision = decide(pack.program(), facts);
    let mut texts =
        matches!(detail, DetailLevel::Every | DetailLevel::Open).then(|| FactTextCache::new(facts));
    let mut verdict = Verdict {
        market: pack.market.clone(),
        version: pack.version.to_string(),
        digest: pack.digest.clone(),
        engine: crate::engine_version().into(),
        outcome: decision.outcome,
        reasons: Vec::new(),
        rules: Vec::with_capacity(pack.rules.len()),
        missing_facts: Vec::new(),
        missing_documents: Vec::new(),
        judgement_codes: String::with_capacity(pack.rules.len()),
    };

    for (index, (rule, code)) in pack.rules.iter().zip(&pack.program().rules).enumerate() {
        let mut judgement = judge_rule(pack.program(), code, facts);
        if judgement.value == Value::Unknown && decision.violated >> index & 1 == 1 {
            judgement = judgement.into_joint_ban();
        }
        verdict
            .judgement_codes
            .push(encode_judgement_as_char(&judgement));
        let decides_outcome = decision.deciding >> index & 1 == 1;
        if decides_outcome {
            verdict.reasons.push(rule.id.clone());
        }

        if judgement.value == Value::Unknown && judgement.effect > RuleEffect::None {
            for fact in judgement.missing.iter() {
                add_missing_fact(&mut verdict.missing_facts, facts, fact, &rule.id);
            }
        }
        for_each_missing_document(pack, facts, rule, &judgement, |codes| {
            add_missing_document(&mut verdict.missing_documents, pack, facts, codes, &rule.id);
        });

        if !judgement.is_open() && detail != DetailLevel::Every {
            continue;
        }

        let mut rule_verdict = verdict_without_texts(rule, &judgement);
        if detail != DetailLevel::Bare {
            rule_verdict.missing = judgement.missing.iter().map(Fact::name).collect();
            if judgement.value_before_doubt == Value::Violated {
                rule_verdict.could_exempt = unknown_exemption_facts(rule, facts);
            }
        }
        if let Some(texts) = &mut texts {
            add_explanation(&mut rule_verdict, rule, texts);
        }
        verdict.rules.push(rule_verdict);
    }

    verdict
}

/// Encodes a rule's value and the reason for it as one character.
fn encode_judgement_as_char(judgement: &RuleJudgement) -> char {
    // The order of the enum variants is part of the canonical bytes: changing it requires a new engine version.
    const REASONS_PER_VALUE: u8 = 8;
    char::from(b'0' + judgement.value as u8 * REASONS_PER_VALUE + judgement.because as u8)
}

/// The names of the unknown facts that could exempt a vehicle from the rule.
fn unknown_exemption_facts(rule: &Rule, facts: &Facts) -> Vec<&'static str> {
    rule.exemption_facts
        .iter()
        .filter(|fact| !facts.is_known(*fact))
        .map(Fact::name)
        .collect()
}

/// Calls `visit` for the documents that one rule still needs: those that it always requires, those whose date it could not
/// check, and those that would mend its violation. Each call gets the code of one document, or the codes of alternatives.
pub(crate) fn for_each_missing_document<'a>(
    pack: &Pack,
    facts: &Facts,
    rule: &'a Rule,
    judgement: &RuleJudgement,
    mut visit: impl FnMut(&'a [String]),
) {
    // A rule that is unknown although no fact is missing can only lack the date of a document.
    let lacks_date = judgement.value == Value::Unknown && judgement.missing.is_empty();
    if judgement.effect > RuleEffect::None && (judgement.lacks_documents || lacks_date) {
        let codes = if judgement.lacks_documents {
            &rule.needs
        } else {
            &rule.named_documents
        };
        for code in codes {
            if lacks_date || !pack.has_valid_document(facts, code) {
                visit(std::slice::from_ref(code));
            }
        }
    }

    // Effects up to `Levy` leave the car permitted, so no document is needed to mend them.
    if judgement.value_before_doubt == Value::Violated && judgement.effect > RuleEffect::Levy {
        // A rule may accept any document of a group. A group with a document that the rule requires in any case is left out.
        let is_settled =
            |code: &String| pack.has_valid_document(facts, code) || rule.needs.contains(code);
        for group in &rule.document_groups {
            if !group.iter().any(is_settled) {
                visit(group.as_slice());
            }
        }
    }
}

/// Records that a rule needs a fact. A fact that several rules need is listed once.
fn add_missing_fact(
    missing_facts: &mut Vec<MissingFact>,
    facts: &Facts,
    fact: Fact,
    rule_id: &str,
) {
    match missing_facts
        .iter_mut()
        .find(|missing| missing.fact.fact == fact.name())
    {
        Some(missing) => missing.rules.push(rule_id.to_owned()),
        None => missing_facts.push(MissingFact {
            fact: facts.show(fact),
            // A fact that is stated and still missing is too vague: its range includes the rule's limit.
            straddles: facts.is_known(fact),
            rules: vec![rule_id.to_owned()],
        }),
    }
}

/// Adds a missing document or a group of alternatives: the entry has the first code and the names of all.
fn add_missing_document(
    missing_documents: &mut Vec<MissingDocument>,
    pack: &Pack,
    facts: &Facts,
    alternative_codes: &[String],
    rule_id: &str,
) {
    let documents: Vec<&DocumentDef> = alternative_codes
        .iter()
        .filter_map(|code| pack.document(code))
        .collect();
    let Some(first) = documents.first() else {
        return;
    };

    if let Some(missing) = missing_documents
        .iter_mut()
        .find(|missing| missing.code == first.code)
    {
        if missing.rules.last().is_none_or(|last| last != rule_id) {
            missing.rules.push(rule_id.to_owned());
        }
        return;
    }

    let join_names = |in_language: fn(&Bilingual) -> &str, separator: &str| {
        let names: Vec<&str> = documents
            .iter()
            .map(|document| in_language(&document.name))
            .collect();
        names.join(separator)
    };
    missing_documents.push(MissingDocument {
        code: first.code.clone(),
        name: Bilingual::new(
            join_names(|name| &name.en, ", or "),
            join_names(|name| &name.zh, "或"),
        ),
        who: first.who.clone(),
        when: first.when.clone(),
        rules: vec![rule_id.to_owned()],
        late_for: pack.missed_deadline_event(facts, &first.code),
    });
}

/// The verdict of a rule without texts.
fn verdict_without_texts(rule: &Rule, judgement: &RuleJudgement) -> RuleVerdict {
    RuleVerdict {
        id: rule.id.clone(),
        from: rule.from.clone(),
        category: rule.category.clone(),
        value: judgement.value,
        because: judgement.because,
        effect: judgement.effect,
        text: Bilingual::default(),
        facts: Vec::new(),
        missing: Vec::new(),
        could_exempt: Vec::new(),
        status: rule.status,
        confidence: rule.source.confidence,
        doubts: Vec::new(),
        source: String::new(),
        url: None,
        read: None,
    }
}

/// Adds the texts, the sources and the facts to a verdict.
fn add_explanation(verdict: &mut RuleVerdict, rule: &Rule, texts: &mut FactTextCache<'_>) {
    let source = &rule.source;
    let source_name = source.instrument.as_ref().or(source.title.as_ref());

    verdict.text = rule_text_with_fact_values(rule, texts);
    verdict.facts = rule
        .reads
        .iter()
        .map(|fact| texts.get_or_format(fact).0.clone())
        .collect();
    verdict.doubts.clone_from(&rule.doubts);
    verdict.source = source_name.cloned().unwrap_or_default();
    verdict.url.clone_from(&source.url);
    verdict.read.clone_from(&source.read);
}

/// The rule's text with the facts it read, in both languages.
fn rule_text_with_fact_values(rule: &Rule, texts: &mut FactTextCache<'_>) -> Bilingual {
    const USUAL_BYTES_PER_FACT: usize = 64;

    let with_room = |text: &str| {
        String::with_capacity(text.len() + rule.reads.iter().count() * USUAL_BYTES_PER_FACT) + text
    };
    let mut text = Bilingual::new(with_room(&rule.text.en), with_room(&rule.text.zh));
    for (index, fact) in rule.reads.iter().enumerate() {
        let (_, sentence) = texts.get_or_format(fact);
        let (english_separator, chinese_separator) = if index == 0 {
            (FactBrackets::ENGLISH.opening, FactBrackets::CHINESE.opening)
        } else {
            ("; ", "；")
        };
        text.en.extend([english_separator, &sentence.en]);
        text.zh.extend([chinese_separator, &sentence.zh]);
    }

    if !rule.reads.is_empty() {
        text.en.push(FactBrackets::ENGLISH.closing);
        text.zh.push(FactBrackets::CHINESE.closing);
    }
    text
}

/// Facts in readable form. Each fact is formatted only once, even if many rules read it.
struct FactTextCache<'a> {
    facts: &'a Facts,
    /// Boxed, because a verdict reads few of all facts.
    cache: Vec<Option<Box<(FactDisplay, Bilingual)>>>,
}

impl<'a> FactTextCache<'a> {
    fn new(facts: &'a Facts) -> Self {
        Self {
            facts,
            cache: vec![None; FACTS.len()],
        }
    }

    /// The fact, and a sentence that names it with its value.
    fn get_or_format(&mut self, fact: Fact) -> &(FactDisplay, Bilingual) {
        self.cache[fact as usize].get_or_insert_with(|| {
            let value = self
                .facts
                .describe(fact)
                .unwrap_or_else(|| Bilingual::new("not known", "未知"));
            Box::new((self.facts.show(fact), format_name_and_value(fact, &value)))
        })
    }
}
