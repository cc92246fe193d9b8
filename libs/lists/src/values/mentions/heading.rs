//! Reads the heading of a column as a question about restrictions.

use std::sync::LazyLock;

use super::Restriction;
use super::terms::{TERMS, TermMeaning};
use crate::values::phrases::{PhraseMatcher, normalise_case};

/// Words of a heading that leave it a plain question about its restrictions.
static HEADING_FILLERS: LazyLock<PhraseMatcher<()>> = LazyLock::new(|| {
    PhraseMatcher::new([(
        (),
        "或|及|和|与|有|为|是|曾|已|被|过|发生|车辆|车|状态|情况|记录|历史|次数|排查|is|has|had|was|been|were|in|under|or|and|of|any|car|vehicle|status|state|flag|record*|report*|history|count|number|y|n|yes|check|в|на|и|или|под|ли|был*|есть|наличие|участие|статус|количество|история|да|авто|автомобиль",
    )])
});

/// The restrictions that a heading asks about.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct RestrictionQuestion {
    pub(crate) restrictions: Vec<Restriction>,
    /// True if "yes" denies the restrictions, as under 无事故.
    pub(crate) is_negated: bool,
    /// True if other words may change the meaning, as in 抵押金额.
    pub(crate) has_other_words: bool,
}

/// Reads a heading as a question about restrictions; `None` if it names none.
pub(crate) fn parse_restriction_heading(heading: &str) -> Option<RestrictionQuestion> {
    let text = normalise_case(&split_camel_and_snake_case(heading))
        .replace("yes/no", "")
        .replace("是/否", "")
        .replace("да/нет", "");

    let mut question = RestrictionQuestion {
        has_other_words: HEADING_FILLERS
            .remove(&TERMS.remove(&text))
            .contains(char::is_alphabetic),
        ..RestrictionQuestion::default()
    };

    // Words such as "water" and "collision" often name equipment. They count only alone, or together with "damage".
    let mut is_named = !question.has_other_words || text.contains("damage");
    for term in TERMS.find(&text) {
        match term.meaning {
            TermMeaning::Restriction(restriction)
            | TermMeaning::AmbiguousRestriction(restriction) => {
                is_named |= term.meaning == TermMeaning::Restriction(restriction);
                if !question.restrictions.contains(&restriction) {
                    question.restrictions.push(restriction);
                }
            }
            TermMeaning::Negation | TermMeaning::Release => question.is_negated = true,
            TermMeaning::Doubt | TermMeaning::BlockedTransfer | TermMeaning::Neutral => {}
        }
    }

    (is_named && !question.restrictions.is_empty()).then_some(question)
}

/// Puts spaces between the words of `isStolen` and `flood_damage`.
fn split_camel_and_snake_case(name: &str) -> String {
    let mut words = String::new();
    let mut follows_lower_case = false;
    for character in name.chars() {
        if follows_lower_case && character.is_uppercase() {
            words.push(' ');
        }
        words.push(if character == '_' { ' ' } else { character });
        follows_lower_case = character.is_lowercase();
    }
    words
}
