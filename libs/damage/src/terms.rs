//! Splits a clause of a repair text into the terms of `data/terms.json`.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use aho_corasick::{AhoCorasick, MatchKind};
use serde::Deserialize;

use super::RepairEventKind;

const TABLE: &str = include_str!("../data/terms.json");

/// `None` only if the table is broken, which a test rules out.
static LEXICON: LazyLock<Option<RepairLexicon>> = LazyLock::new(|| RepairLexicon::parse(TABLE));

/// What a term does in a clause.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum TermRole {
    /// States the event by itself: 泡水 (flooded), 自燃 (caught fire).
    Event(RepairEventKind),
    /// Often follows from the event, but has harmless causes too: 地毯烘干.
    Hint(RepairEventKind),
    /// Water or heat reached a part, and that part decides: 进水, 烧毁.
    Exposure(RepairEventKind),
    /// Usually means something else, and counts only for a vital part. Workshops call a misfire 失火.
    FaintExposure(RepairEventKind),
    /// The name of an insurance against the event: 涉水险.
    Insurance(RepairEventKind),
    /// A part whose repair or replacement is the event: 纵梁.
    Part(RepairEventKind),
    /// An outer panel that is welded to the body: 后翼子板.
    Panel,
    /// A part that fails in everyday use: 大灯, 保险丝.
    MinorPart,
    /// A vital area of the car that has no other role: 机舱.
    Area,
    /// A harmless compound that contains an alarming word: 进水管.
    Plain,
    /// Joins terms without changing them: 及, 痕迹, 左前.
    Link,
    Negation,
    Suspicion,
    Question,
    Prevention,
    Risk,
    AllClear,
    Claim,
    /// A harmless reason for a wet carpet: 天窗漏水.
    EverydayLeak,
    Cutting,
    Damage,
    Replacement,
    Repair,
    Check,
    Routine,
}

/// A term as it stands in a clause.
#[derive(Debug, Clone, Copy)]
pub(super) struct TermOccurrence {
    pub(super) term: &'static LexiconTerm,
    /// True if no unknown text stands between this token and the one before it, or the start of the clause.
    pub(super) joins_previous: bool,
    /// True if no unknown text stands between this token and the next one, or the end of the clause.
    pub(super) joins_next: bool,
}

#[derive(Debug)]
pub(super) struct LexiconTerm {
    pub(super) word: String,
    pub(super) role: TermRole,
    /// The events for which water or fire in this place is damage to the car.
    pub(super) vital_for: Vec<RepairEventKind>,
}

struct RepairLexicon {
    terms: Vec<LexiconTerm>,
    table: TermTable,
    matcher: AhoCorasick,
}

/// Words separated by spaces, for each kind of event.
type WordsByEventKind = BTreeMap<RepairEventKind, String>;

#[derive(Deserialize)]
struct TermTable {
    event: WordsByEventKind,
    event_in_remark: WordsByEventKind,
    event_in_history: WordsByEventKind,
    hint: WordsByEventKind,
    exposure: WordsByEventKind,
    faint_exposure: WordsByEventKind,
    vital: WordsByEventKind,
    insurance: WordsByEventKind,
    part: WordsByEventKind,
    panel: String,
    minor_part: String,
    plain: String,
    link: String,
    negation: String,
    suspicion: String,
    question: String,
    prevention: String,
    risk: String,
    all_clear: String,
    claim: String,
    everyday_leak: String,
    cutting: String,
    damage: String,
    replacement: String,
    repair: String,
    check: String,
    routine: String,
}

impl TermTable {
    /// Pairs each list of words in the table with the role that its words have in a clause.
    fn words_by_role(&self) -> Vec<(TermRole, &str)> {
        fn with_role(
            words: &WordsByEventKind,
            role: fn(RepairEventKind) -> TermRole,
        ) -> impl Iterator<Item = (TermRole, &str)> {
            words
                .iter()
                .map(move |(indicator, words)| (role(*indicator), words.as_str()))
        }

        let mut lists = vec![
            (TermRole::Panel, self.panel.as_str()),
            (TermRole::MinorPart, &self.minor_part),
            (TermRole::Plain, &self.plain),
            (TermRole::Link, &self.link),
            (TermRole::Negation, &self.negation),
            (TermRole::Suspicion, &self.suspicion),
            (TermRole::Question, &self.question),
            (TermRole::Prevention, &self.prevention),
            (TermRole::Risk, &self.risk),
            (TermRole::AllClear, &self.all_clear),
            (TermRole::Claim, &self.claim),
            (TermRole::EverydayLeak, &self.everyday_leak),
            (TermRole::Cutting, &self.cutting),
            (TermRole::Damage, &self.damage),
            (TermRole::Replacement, &self.replacement),
            (TermRole::Repair, &self.repair),
            (TermRole::Check, &self.check),
            (TermRole::Routine, &self.routine),
        ];

        lists.extend(with_role(&self.event, TermRole::Event));
        lists.extend(with_role(&self.hint, TermRole::Hint));
        lists.extend(with_role(&self.exposure, TermRole::Exposure));
        lists.extend(with_role(&self.faint_exposure, TermRole::FaintExposure));
        lists.extend(with_role(&self.insurance, TermRole::Insurance));
        lists.extend(with_role(&self.part, TermRole::Part));
        lists
    }
}

impl LexiconTerm {
    fn new(word: &str, role: TermRole) -> Self {
        Self {
            word: word.to_owned(),
            role,
            vital_for: Vec::new(),
        }
    }
}

impl RepairLexicon {
    /// Builds the lexicon and its matcher from the JSON table of terms; `None` if the table is invalid.
    fn parse(json: &str) -> Option<Self> {
        let table: TermTable = serde_json::from_str(json).ok()?;

        let mut terms = BTreeMap::new();
        for (role, words) in table.words_by_role() {
            for word in words.split(' ') {
                terms.insert(word, LexiconTerm::new(word, role));
            }
        }

        // A vital place keeps its role if it has one, and otherwise becomes an `Area`.
        for (indicator, words) in &table.vital {
            for word in words.split(' ') {
                let term = terms
                    .entry(word)
                    .or_insert_with(|| LexiconTerm::new(word, TermRole::Area));
                term.vital_for.push(*indicator);
            }
        }

        let matcher = AhoCorasick::builder()
            .match_kind(MatchKind::LeftmostLongest)
            .ascii_case_insensitive(true)
            .build(terms.keys())
            .ok()?;
        let terms = terms.into_values().collect();
        Some(Self {
            terms,
            table,
            matcher,
        })
    }
}

/// A word that names an event by itself in a dealer's remark.
#[derive(Debug, Clone, Copy)]
pub struct RemarkWord {
    /// The word.
    pub word: &'static str,
    /// The event that it names.
    pub event: RepairEventKind,
    /// True if it does so only in a text that is known to be about the car's history.
    pub needs_history: bool,
}

/// The words that name an event in a dealer's remark. A list needs them one by one, because it also
/// finds them in headings, and under one negation with a theft or a mortgage.
pub fn list_remark_words() -> Vec<RemarkWord> {
    let Some(RepairLexicon { table, .. }) = LEXICON.as_ref() else {
        return Vec::new();
    };

    let mut words = Vec::new();
    for (by_event, needs_history) in [
        (&table.event, false),
        (&table.event_in_remark, false),
        (&table.event_in_history, true),
    ] {
        for (&event, list) in by_event {
            words.extend(list.split(' ').map(|word| RemarkWord {
                word,
                event,
                needs_history,
            }));
        }
    }
    words
}

/// A clause without the terms that [`find_repair_event_mentions`](super::find_repair_event_mentions)
/// understands.
pub fn remove_known_terms(clause: &str) -> String {
    let mut rest = String::new();
    if let Some(lexicon) = LEXICON.as_ref() {
        lexicon
            .matcher
            .replace_all_with(clause, &mut rest, |_, _, _| true);
    }
    rest
}

/// The known terms of a clause, from left to right. Where terms overlap, the first and then the longest counts.
pub(super) fn find_terms_in_clause(clause: &str) -> Vec<TermOccurrence> {
    let Some(lexicon) = LEXICON.as_ref() else {
        return Vec::new();
    };

    let mut tokens: Vec<TermOccurrence> = Vec::new();
    let mut previous_end = 0;
    for occurrence in lexicon.matcher.find_iter(clause) {
        let joins_previous = occurrence.start() == previous_end;
        if let Some(previous) = tokens.last_mut() {
            previous.joins_next = joins_previous;
        }

        previous_end = occurrence.end();
        tokens.push(TermOccurrence {
            term: &lexicon.terms[occurrence.pattern().as_usize()],
            joins_previous,
            // Right for the last term. If another follows, the next round corrects it.
            joins_next: previous_end == clause.len(),
        });
    }

    tokens
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_term_of_the_table_has_one_role() {
        let table: TermTable = serde_json::from_str(TABLE).unwrap();
        let mut roles = BTreeMap::new();

        for (role, words) in table.words_by_role() {
            for word in words.split(' ') {
                assert!(!word.is_empty(), "two spaces in {role:?}");
                assert_eq!(roles.insert(word, role), None, "{word} is also {role:?}");
            }
        }

        assert!(LEXICON.is_some());
    }
}
