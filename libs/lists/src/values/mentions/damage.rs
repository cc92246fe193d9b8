//! Takes what a Chinese text says about grave damage from the reader of repair records.

use tongguan_damage::{
    Certainty, RepairEventKind, find_repair_event_mentions, list_remark_words, remove_known_terms,
};

use super::terms::{TERMS, TermMeaning};
use super::{MentionPolarity, Restriction, RestrictionMention, is_plain_clause};
use crate::values::spelling::is_chinese;

fn restriction_of(event: RepairEventKind) -> Option<Restriction> {
    match event {
        RepairEventKind::Flood => Some(Restriction::Flooded),
        RepairEventKind::Fire => Some(Restriction::Burnt),
        RepairEventKind::TotalLoss => Some(Restriction::TotalLoss),
        RepairEventKind::Structural => Some(Restriction::MajorAccident),
        _ => None,
    }
}

/// The Chinese words for grave damage, as terms of a remark.
pub(super) fn list_damage_terms() -> impl Iterator<Item = (TermMeaning, &'static str)> {
    list_remark_words()
        .into_iter()
        // In a list, 报废 says that the car is scrapped, which weighs more than a total loss.
        .filter(|term| !term.word.contains("报废"))
        .filter_map(|term| {
            let restriction = restriction_of(term.event)?;
            let meaning = if term.needs_history {
                TermMeaning::AmbiguousRestriction(restriction)
            } else {
                TermMeaning::Restriction(restriction)
            };
            Some((meaning, term.word))
        })
}

/// Affirms the damage that a sentence states with further words, as in 泡水已修复, and adds the
/// damage that it describes without naming it, as in 纵梁切割.
pub(super) fn read_damage_in_prose(sentence: &str, mentions: &mut Vec<RestrictionMention>) {
    /// Each finding is compared with each mention, so a longer sentence keeps its questions.
    const MAX_SENTENCE_BYTES: usize = 2_000;

    if sentence.len() > MAX_SENTENCE_BYTES || !sentence.contains(is_chinese) {
        return;
    }

    let has_label = sentence.contains(':');
    // After a label or beside unknown words, as in 检测项目:泡水 and 泡水车不收, it stays a question.
    let is_stated = |clause: &str, certainty| {
        certainty == Certainty::Certain
            && !has_label
            && is_plain_clause(&remove_known_terms(clause))
    };
    let has_doubt = TERMS
        .find(sentence)
        .iter()
        .any(|term| term.meaning == TermMeaning::Doubt);

    for clause in sentence.split([',', '|', ' ']) {
        let terms = TERMS.find(clause);
        for found in find_repair_event_mentions(clause) {
            let Some(restriction) = restriction_of(found.indicator) else {
                continue;
            };
            let is_affirmed = !has_doubt && is_stated(clause, found.certainty);

            // The grammar of the list has read such a word, or knows it to be harmless.
            let is_term = terms.iter().any(|term| {
                matches!(
                    term.meaning,
                    TermMeaning::Restriction(_) | TermMeaning::Neutral
                ) && (clause[term.start..term.end].contains(found.word)
                    || found.word.contains(&clause[term.start..term.end]))
            });
            let named = mentions.iter_mut().find(|mention| {
                mention.restriction == restriction && clause.contains(&mention.clause)
            });

            match named {
                Some(mention) if is_affirmed && mention.polarity == MentionPolarity::InProse => {
                    mention.polarity = MentionPolarity::Affirmed;
                }
                None if !is_term => mentions.push(RestrictionMention {
                    clause: clause.to_owned(),
                    restriction,
                    polarity: if is_affirmed {
                        MentionPolarity::Affirmed
                    } else {
                        MentionPolarity::Doubtful
                    },
                }),
                _ => {}
            }
        }
    }
}
