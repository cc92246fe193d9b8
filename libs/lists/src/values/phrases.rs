//! Finds known words and phrases in free text of any of the three languages.

use aho_corasick::{AhoCorasick, AhoCorasickKind, MatchKind};
use regex::Regex;
use tongguan_vocabulary::half_width;

use crate::values::spelling::is_chinese;

/// A table of phrases, each with its meaning.
pub(crate) struct PhraseMatcher<T> {
    searcher: AhoCorasick,
    entries: Vec<PhraseEntry<T>>,
}

/// The data of one phrase, at the index of its search pattern.
struct PhraseEntry<T> {
    meaning: T,
    /// True if any ending may follow, as Russian words need.
    is_stem: bool,
}

/// A phrase in a text, with its range in bytes.
#[derive(Debug, Clone, Copy)]
pub(crate) struct PhraseMatch<T> {
    pub(crate) meaning: T,
    pub(crate) start: usize,
    pub(crate) end: usize,
}

impl<T: Copy> PhraseMatcher<T> {
    /// Builds a table from phrases in lower case that are separated by `|`. A phrase that ends in `*` is a stem.
    pub(crate) fn new(table: impl IntoIterator<Item = (T, &'static str)>) -> Self {
        let mut patterns = Vec::new();
        let mut entries = Vec::new();
        for (meaning, phrases) in table {
            for phrase in phrases.split('|').filter(|phrase| !phrase.is_empty()) {
                patterns.push(phrase.trim_end_matches('*'));
                entries.push(PhraseEntry {
                    meaning,
                    is_stem: phrase.ends_with('*'),
                });
            }
        }

        #[expect(clippy::expect_used, reason = "only billions of phrases fail")]
        let searcher = AhoCorasick::builder()
            .match_kind(MatchKind::LeftmostLongest)
            .kind(Some(AhoCorasickKind::NoncontiguousNFA))
            .build(patterns)
            .expect("the tables are small");

        Self { searcher, entries }
    }

    /// The phrases in a text that [`normalise_case`] has processed. Latin and Cyrillic phrases count only as whole words.
    pub(crate) fn find(&self, text: &str) -> Vec<PhraseMatch<T>> {
        let mut matches: Vec<PhraseMatch<T>> = Vec::new();
        for candidate in self.searcher.find_iter(text) {
            let entry = &self.entries[candidate.pattern().as_usize()];
            let start = candidate.start();
            if is_inside_word_or_number(text, start) {
                continue;
            }

            let mut end = candidate.end();
            if entry.is_stem {
                let ending = text[end..].find(|next| !is_non_chinese_letter(next));
                end = ending.map_or(text.len(), |length| end + length);
            }

            let overlaps = matches.last().is_some_and(|last| last.end > start);
            if !overlaps && !is_inside_word_or_number(text, end) {
                matches.push(PhraseMatch {
                    meaning: entry.meaning,
                    start,
                    end,
                });
            }
        }
        matches
    }

    /// The meanings of the phrases in a text, in their order.
    pub(crate) fn find_meanings(&self, text: &str) -> Vec<T> {
        self.find(text)
            .iter()
            .map(|phrase| phrase.meaning)
            .collect()
    }

    /// The text without its phrases.
    pub(crate) fn remove(&self, text: &str) -> String {
        let mut rest = String::new();
        let mut position = 0;
        for candidate in self.find(text) {
            rest.push_str(&text[position..candidate.start]);
            position = candidate.end;
        }
        rest + &text[position..]
    }
}

/// True if a text has one of these parts, even inside a word. The parts are separated by `|`.
pub(crate) fn contains_any(text: &str, parts: &str) -> bool {
    parts.split('|').any(|part| text.contains(part))
}

/// Compiles a pattern of this crate.
#[expect(
    clippy::expect_used,
    reason = "the patterns are constants, which the tests compile"
)]
pub(crate) fn compile(pattern: &str) -> Regex {
    Regex::new(pattern).expect("the pattern is valid")
}

/// A text in lower case and half width, with е for ё.
pub(crate) fn normalise_case(text: &str) -> String {
    text.chars()
        .map(half_width)
        .flat_map(char::to_lowercase)
        .map(|character| match character {
            'ё' => 'е',
            '\u{a0}' | '\u{202f}' | '\u{2009}' => ' ',
            '’' => '\'',
            other => other,
        })
        .collect()
}

/// True for a letter of a script that separates its words by spaces.
pub(crate) fn is_non_chinese_letter(character: char) -> bool {
    character.is_alphabetic() && !is_chinese(character)
}

/// True if the position lies inside a word or a number.
fn is_inside_word_or_number(text: &str, position: usize) -> bool {
    let before = text[..position].chars().next_back();
    let after = text[position..].chars().next();
    before.zip(after).is_some_and(|(before, after)| {
        is_non_chinese_letter(before) && is_non_chinese_letter(after)
            || before.is_ascii_digit() && after.is_ascii_digit()
    })
}

/// True if a text begins with this word, and not with a longer one: "5 minutes" has no "mi".
pub(crate) fn begins_with_word(text: &str, word: &str) -> bool {
    text.strip_prefix(word).is_some_and(|rest| {
        !(word.ends_with(is_non_chinese_letter) && rest.starts_with(is_non_chinese_letter))
    })
}
