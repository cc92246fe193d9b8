//! Decides by the grammar of a sentence whether it affirms, denies or doubts each restriction that it names.

use super::terms::{FILLERS, HEDGES, TERMS, TermMeaning};
use super::{MentionPolarity, Restriction, RestrictionMention, TextTopic, is_plain_clause};
use crate::values::phrases::PhraseMatch;
use crate::values::spelling::is_chinese;

/// Marks that end a clause.
const CLAUSE_MARKS: [char; 9] = [',', '|', '、', '/', '(', ')', '【', '】', '•'];

/// How strongly the text between two terms of a sentence separates them.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum GapBetweenTerms {
    /// Nothing, or only fillers and the marks of an enumeration.
    Tight,
    /// Only a comma, or a space in Chinese: the enumeration may go on, or a new statement may begin.
    Loose,
    /// Other words of the same clause.
    Words,
    /// A new clause.
    Clause,
}

impl GapBetweenTerms {
    /// Classifies the text between two terms of a sentence, from byte `start` to byte `end`.
    fn between(sentence: &str, start: usize, end: usize) -> Self {
        let rest = FILLERS.remove(&sentence[start..end]);
        let has_comma = rest.contains([',', '|']);
        if rest.contains(char::is_alphanumeric) {
            return if has_comma { Self::Clause } else { Self::Words };
        }

        let is_chinese_space = rest.contains(' ') && sentence[end..].starts_with(is_chinese);
        if has_comma || is_chinese_space {
            Self::Loose
        } else {
            Self::Tight
        }
    }
}

/// One sentence, with the known terms that were found in it.
pub(super) struct Sentence<'a> {
    text: &'a str,
    /// Its restrictions, negations and releases.
    terms: Vec<PhraseMatch<TermMeaning>>,
    has_doubt: bool,
    is_transfer_blocked: bool,
    /// The end of the part in which a clause can be plain: after a label such as "we check:", words are only listed.
    plain_until: usize,
}

impl<'a> Sentence<'a> {
    /// Finds the known terms of a sentence. Words with a second meaning count as restrictions only in a text about the car's
    /// history.
    pub(super) fn new(text: &'a str, topic: TextTopic) -> Self {
        let matches = TERMS.find(text);
        let has_doubt = matches
            .iter()
            .any(|term| term.meaning == TermMeaning::Doubt);
        let is_transfer_blocked = matches
            .iter()
            .any(|term| term.meaning == TermMeaning::BlockedTransfer);

        let terms = matches
            .into_iter()
            .filter_map(|term| match (term.meaning, topic) {
                (TermMeaning::AmbiguousRestriction(restriction), TextTopic::History) => {
                    Some(PhraseMatch {
                        meaning: TermMeaning::Restriction(restriction),
                        ..term
                    })
                }
                (
                    TermMeaning::AmbiguousRestriction(_)
                    | TermMeaning::Doubt
                    | TermMeaning::BlockedTransfer
                    | TermMeaning::Neutral,
                    _,
                ) => None,
                _ => Some(term),
            })
            .collect();

        Self {
            text,
            terms,
            has_doubt,
            is_transfer_blocked,
            plain_until: text
                .find(':')
                .filter(|colon| {
                    !is_plain_clause(
                        text[..*colon]
                            .rsplit(CLAUSE_MARKS)
                            .next()
                            .unwrap_or_default(),
                    )
                })
                .unwrap_or(text.len()),
        }
    }

    /// The clause in which a term stands. In Chinese, a space ends a clause too.
    fn clause_around(&self, term: &PhraseMatch<TermMeaning>) -> &'a str {
        /// No plain clause is longer on either side of its term, in characters.
        const MAX_CHARS: usize = 60;

        let is_chinese_term = self.text[term.start..].starts_with(is_chinese);
        let ends_clause = |character: char| {
            CLAUSE_MARKS.contains(&character) || is_chinese_term && character == ' '
        };
        let count_bytes = |characters: &mut dyn Iterator<Item = char>| -> usize {
            characters
                .take(MAX_CHARS)
                .take_while(|character| !ends_clause(*character))
                .map(char::len_utf8)
                .sum()
        };

        let start = term.start - count_bytes(&mut self.text[..term.start].chars().rev());
        let end = term.end + count_bytes(&mut self.text[term.end..].chars());
        self.text[start..end].trim()
    }

    /// Decides for each restriction that the sentence names whether it is affirmed, denied or doubtful, from the terms around
    /// it.
    pub(super) fn classify_mentions(&self) -> Vec<RestrictionMention> {
        // An "or" shows that a list goes on: in "no flood, fire or accident" the "no" covers all three.
        let last_or_position = [" or ", " nor ", " или ", "或", "及"]
            .iter()
            .filter_map(|word| self.text.rfind(word))
            .max();

        let mut mentions: Vec<RestrictionMention> = Vec::new();
        // The index of a negation that denied the restriction before it, and so cannot deny the next one too.
        let mut used_negation = None;
        // The first mention of the enumeration that is being read.
        let mut enumeration_start = 0;
        for (index, term) in self.terms.iter().enumerate() {
            let TermMeaning::Restriction(restriction) = term.meaning else {
                continue;
            };

            let follows_used_negation = used_negation.is_some_and(|negation| negation + 1 == index);
            let polarity = if self.is_answered_yes(index) {
                MentionPolarity::Affirmed
            } else if self.is_said_not_to_be_free(term) {
                MentionPolarity::Doubtful
            } else if self.is_denied_afterwards(index) {
                used_negation = Some(index + 1);
                self.negate_enumeration(index, &mut mentions);
                MentionPolarity::Denied
            } else if index == 0 || follows_used_negation {
                MentionPolarity::Affirmed
            } else {
                let has_later_or = last_or_position.is_some_and(|position| position >= term.end);
                self.polarity_from_preceding_term(index, mentions.last(), has_later_or)
            };

            let clause = self.clause_around(term);
            let continues_prose = mentions.last().is_some_and(|previous| {
                previous.polarity == MentionPolarity::InProse
                    && matches!(
                        self.gap_before(index),
                        GapBetweenTerms::Tight | GapBetweenTerms::Loose
                    )
            });
            let is_plain =
                || is_plain_clause(clause) && !continues_prose && self.plain_until >= term.end;
            mentions.push(RestrictionMention {
                restriction,
                polarity: match polarity {
                    MentionPolarity::Affirmed if !is_plain() => MentionPolarity::InProse,
                    other => other,
                },
                clause: clause.to_owned(),
            });

            // In "seized, mortgaged / stolen cars are refused", the words after the last member speak of all members.
            let last = mentions.len() - 1;
            if last == 0 || self.gap_before(index) != GapBetweenTerms::Tight {
                enumeration_start = last;
            }
            if mentions[last].polarity == MentionPolarity::InProse {
                for member in &mut mentions[enumeration_start..last] {
                    if member.polarity == MentionPolarity::Affirmed {
                        member.polarity = MentionPolarity::InProse;
                    }
                }
                enumeration_start = last;
            }
        }

        if self.has_doubt {
            for mention in &mut mentions {
                if mention.polarity.is_not_denied() {
                    mention.polarity = MentionPolarity::Doubtful;
                }
            }
        }

        for mention in &mut mentions {
            // In "Flooded? No", the answer follows the question mark.
            let is_question =
                mention.clause.ends_with('?') && self.text.trim_end().ends_with(&mention.clause);
            if is_question || !HEDGES.find(&mention.clause).is_empty() {
                mention.polarity = MentionPolarity::Doubtful;
            }
        }

        // "Cannot be transferred" without a stated legal reason hints at a mortgage.
        let names_reason = mentions.iter().any(|mention| {
            mention.polarity == MentionPolarity::Affirmed && mention.restriction.is_legal_state()
        });
        if self.is_transfer_blocked && !names_reason {
            mentions.push(RestrictionMention {
                restriction: Restriction::Mortgaged,
                clause: self.text.trim().to_owned(),
                polarity: MentionPolarity::Doubtful,
            });
        }
        mentions
    }

    /// The gap between a term and the one before it.
    fn gap_before(&self, term_index: usize) -> GapBetweenTerms {
        GapBetweenTerms::between(
            self.text,
            self.terms[term_index - 1].end,
            self.terms[term_index].start,
        )
    }

    /// Decides whether a restriction that follows a negation or another restriction is affirmed or denied. A negation carries
    /// on through an enumeration, but not into a new clause.
    fn polarity_from_preceding_term(
        &self,
        term_index: usize,
        previous_mention: Option<&RestrictionMention>,
        has_later_or: bool,
    ) -> MentionPolarity {
        let previous = self.terms[term_index - 1];
        let gap = self.gap_before(term_index);

        if matches!(previous.meaning, TermMeaning::Restriction(_)) {
            return match (previous_mention.map(|mention| mention.polarity), gap) {
                (None | Some(MentionPolarity::Affirmed | MentionPolarity::InProse), _)
                | (_, GapBetweenTerms::Clause) => MentionPolarity::Affirmed,
                (Some(MentionPolarity::Denied), GapBetweenTerms::Tight) => MentionPolarity::Denied,
                (Some(MentionPolarity::Denied), GapBetweenTerms::Loose) if has_later_or => {
                    MentionPolarity::Denied
                }
                (Some(MentionPolarity::Denied), GapBetweenTerms::Loose)
                    if self.begins_new_statement(term_index) =>
                {
                    MentionPolarity::Affirmed
                }
                _ => MentionPolarity::Doubtful,
            };
        }

        let has_comma = self.text[previous.end..self.terms[term_index].start].contains(',');
        match gap {
            GapBetweenTerms::Tight => MentionPolarity::Denied,
            GapBetweenTerms::Clause => MentionPolarity::Affirmed,
            GapBetweenTerms::Loose if has_comma => MentionPolarity::Affirmed,
            GapBetweenTerms::Loose | GapBetweenTerms::Words => MentionPolarity::Doubtful,
        }
    }

    /// True if grammar shows that a restriction after a comma is a new statement, to which the earlier negation does not
    /// extend. In "no accidents, stolen" a participle follows a noun; in "без ДТП, под арестом" (no accidents, under
    /// seizure) a new preposition follows "без"; in 无抵押，有查封 a new verb follows.
    fn begins_new_statement(&self, term_index: usize) -> bool {
        let previous = self.terms[term_index - 1];
        let term = self.terms[term_index];
        let is_participle = |term: PhraseMatch<TermMeaning>| {
            let word = &self.text[term.start..term.end];
            word.ends_with("ed") || word == "stolen"
        };

        let after_comma = self.text[previous.end..term.end]
            .rsplit(',')
            .next()
            .unwrap_or_default()
            .trim_start();
        let has_preposition = after_comma.starts_with("под ") || after_comma.starts_with("в ");
        let follows_without = self.text[..previous.start].trim_end().ends_with("без");

        let has_chinese_verb = after_comma.starts_with(['有', '已', '被']);

        has_chinese_verb
            || has_preposition && follows_without
            || is_participle(term) && !is_participle(previous)
    }

    /// True for the term in "not accident-free".
    fn is_said_not_to_be_free(&self, term: &PhraseMatch<TermMeaning>) -> bool {
        let before = self.text[..term.start].trim_end();
        let after = self.text[term.end..].trim_start_matches([' ', '-']);
        after.starts_with("free") && (before.ends_with("not") || before.ends_with("n't"))
    }

    /// True if the term is followed by a word for yes, as in "flooded: yes".
    fn is_answered_yes(&self, term_index: usize) -> bool {
        let rest = self.text[self.terms[term_index].end..].trim_start_matches([' ', ':', '=']);
        ["是", "yes", "есть"].iter().any(|word| {
            rest.strip_prefix(word)
                .is_some_and(|rest| !rest.starts_with(char::is_alphabetic))
        })
    }

    /// True if the next term denies this restriction, as in "flooded: no" or "accident-free". A negation that belongs to the
    /// following words does not, as in "mortgaged, no transfer".
    fn is_denied_afterwards(&self, term_index: usize) -> bool {
        let Some(next) = self.terms.get(term_index + 1) else {
            return false;
        };
        let between = &self.text[self.terms[term_index].end..next.start];
        if between.contains(',')
            || !matches!(
                self.gap_before(term_index + 1),
                GapBetweenTerms::Tight | GapBetweenTerms::Loose
            )
        {
            return false;
        }

        let rest = &self.text[next.end..];
        let following = self.terms.get(term_index + 2);
        let up_to_following = following.map_or(rest, |term| &self.text[next.end..term.start]);
        let clause = up_to_following.split([',', '|']).next().unwrap_or_default();
        let has_words = FILLERS.remove(clause).contains(char::is_alphanumeric);
        let leads_to_term = following.is_some() && clause.len() == up_to_following.len();

        match next.meaning {
            // "flooded free delivery" is not "flood free".
            TermMeaning::Release if &self.text[next.start..next.end] == "free" => {
                !has_words
                    || between == "-"
                    || !self.text[..self.terms[term_index].end].ends_with("ed")
            }
            // A word such as "released" belongs to the next restriction instead, if it stands apart from this one and
            // directly before that one.
            TermMeaning::Release => has_words || !leads_to_term || between.is_empty(),
            TermMeaning::Negation if between.contains(':') => {
                !rest.starts_with(char::is_alphanumeric)
            }
            TermMeaning::Negation => !has_words && !leads_to_term,
            _ => false,
        }
    }

    /// Extends a negation at the end of an enumeration to its earlier members, as in 泡水、火烧均无 ("flood, fire: neither").
    /// Without a word for "all", they become doubtful.
    fn negate_enumeration(&self, last_term_index: usize, mentions: &mut [RestrictionMention]) {
        let between =
            &self.text[self.terms[last_term_index].end..self.terms[last_term_index + 1].start];
        if between.contains(':') {
            return;
        }

        let is_release = self.terms[last_term_index + 1].meaning == TermMeaning::Release;
        for (index, mention) in (1..=last_term_index).rev().zip(mentions.iter_mut().rev()) {
            let follows_restriction =
                matches!(self.terms[index - 1].meaning, TermMeaning::Restriction(_));
            if !follows_restriction || !mention.polarity.is_not_denied() {
                return;
            }
            mention.polarity = match self.gap_before(index) {
                GapBetweenTerms::Tight | GapBetweenTerms::Loose
                    if !is_release && between.contains(['均', '都']) =>
                {
                    MentionPolarity::Denied
                }
                GapBetweenTerms::Tight => MentionPolarity::Doubtful,
                _ => return,
            };
        }
    }
}
