//! Reads a Chinese text clause by clause, for flood, fire, total loss and major repairs. The text is
//! a workshop's repair record, or a remark in a dealer's list.
//!
//! One word proves little: 无泡水痕迹 denies a flood, 涉水险 is an insurance, and 大灯进水 is a leaking lamp. So each alarming
//! term is read with its neighbours. A text that can be read both ways is [`Certainty::Doubtful`], and a person decides.

mod terms;

use serde::Deserialize;
use tongguan_vocabulary::half_width;

pub use terms::{RemarkWord, list_remark_words, remove_known_terms};
use terms::{TermOccurrence, TermRole, find_terms_in_clause};

/// A clause ends at these characters. The enumeration comma does not end it, because a negation covers a whole list.
const CLAUSE_ENDS: [char; 9] = [',', '。', ';', '!', '?', '\n', '\r', '\t', '|'];

/// The farthest that one term acts on another, in terms. It keeps the time linear in the length of a text.
const MAX_REACH: usize = 24;

/// A kind of damage, major repair or use that a repair text can reveal.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum RepairEventKind {
    /// Damage to a part that bears the body.
    Structural,
    /// The car stood in water.
    Flood,
    /// The car burnt.
    Fire,
    /// An insurer wrote the car off.
    TotalLoss,
    /// Deployed or replaced airbags.
    Airbag,
    /// A repaired or replaced traction battery.
    Battery,
    /// A replaced engine.
    Engine,
    /// A replaced odometer.
    Meter,
    /// Use as taxi, hire or driving-school car.
    Commercial,
}

impl RepairEventKind {
    /// True for damage that can bar a car. A doubt about it needs a person.
    pub fn is_damage(self) -> bool {
        matches!(
            self,
            Self::Structural | Self::Flood | Self::Fire | Self::TotalLoss
        )
    }
}

/// How firmly a text asserts an event.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Certainty {
    /// The text can be read both ways.
    Doubtful,
    /// The text states it.
    Certain,
}

/// A kind of damage or repair that a text mentions, with the word that shows it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RepairEventMention {
    /// The kind of damage or repair.
    pub indicator: RepairEventKind,
    /// How firmly the text says so.
    pub certainty: Certainty,
    /// The term that shows it.
    pub word: &'static str,
}

/// How firmly one term asserts its damage or repair, before the other clauses are considered.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum AssertionStrength {
    Stated,
    Suspected,
    /// Only a typical consequence is named.
    Hinted,
    /// The workshop was asked to look for it.
    Questioned,
    Denied,
}

/// Finds the kinds of damage and major repair that a Chinese repair text states or suggests. A suspicion is dropped if a
/// later clause denies it.
pub fn find_repair_event_mentions(text: &str) -> Vec<RepairEventMention> {
    let text: String = text
        .chars()
        .filter(|character| *character != '\u{FEFF}')
        .map(half_width)
        .collect();
    let clauses: Vec<Vec<TermOccurrence>> = text
        .split(CLAUSE_ENDS)
        .map(|clause| find_terms_in_clause(clause.trim()))
        .collect();

    let has_role = |role: TermRole| {
        clauses
            .iter()
            .flatten()
            .any(|token| token.term.role == role)
    };
    let has_claim = has_role(TermRole::Claim);
    let has_everyday_leak = has_role(TermRole::EverydayLeak);

    // Read backwards, because a later clause can clear an earlier doubt, as in "suspected flood; checked, no flood".
    let mut mentions = Vec::new();
    let mut denied_later = Vec::new();
    let mut all_clear_later = false;
    for tokens in clauses.iter().rev() {
        for (index, token) in tokens.iter().enumerate().rev() {
            all_clear_later |= token.term.role == TermRole::AllClear;
            let Some((indicator, statement)) =
                TermWithNeighbours::around_token(tokens, index).interpret_term(has_claim)
            else {
                continue;
            };

            let certainty = match statement {
                AssertionStrength::Denied => {
                    if !denied_later.contains(&indicator) {
                        denied_later.push(indicator);
                    }
                    continue;
                }
                // An everyday leak, such as a sunroof's, may explain the water.
                AssertionStrength::Stated
                    if indicator == RepairEventKind::Flood && has_everyday_leak =>
                {
                    Certainty::Doubtful
                }
                AssertionStrength::Stated => Certainty::Certain,
                // What is not stated as a fact is dropped if the text denies it, finds all in order, or explains it by a leak.
                _ if denied_later.contains(&indicator) => continue,
                AssertionStrength::Questioned | AssertionStrength::Hinted if all_clear_later => {
                    continue;
                }
                AssertionStrength::Hinted
                    if indicator == RepairEventKind::Flood && has_everyday_leak =>
                {
                    continue;
                }
                _ => Certainty::Doubtful,
            };

            mentions.push(RepairEventMention {
                indicator,
                certainty,
                word: &token.term.word,
            });
        }
    }

    mentions.reverse();
    mentions
}

/// True if a text says that the odometer was replaced.
pub fn states_odometer_replacement(text: &str) -> bool {
    find_repair_event_mentions(text).iter().any(|mention| {
        mention.indicator == RepairEventKind::Meter && mention.certainty == Certainty::Certain
    })
}

/// One term of a clause, with the terms that can act on it.
#[derive(Clone, Copy)]
struct TermWithNeighbours<'a> {
    before: &'a [TermOccurrence],
    token: &'a TermOccurrence,
    after: &'a [TermOccurrence],
}

impl<'a> TermWithNeighbours<'a> {
    fn around_token(tokens: &'a [TermOccurrence], index: usize) -> Self {
        let end = tokens.len().min(index + 1 + MAX_REACH);
        Self {
            before: &tokens[index.saturating_sub(MAX_REACH)..index],
            token: &tokens[index],
            after: &tokens[index + 1..end],
        }
    }

    /// Decides which damage or repair the term speaks of, and how firmly, given negations and questions around it. `None`
    /// if it is harmless here. `has_claim` is true if the text mentions an insurance claim.
    fn interpret_term(self, has_claim: bool) -> Option<(RepairEventKind, AssertionStrength)> {
        let (indicator, statement) = match self.token.term.role {
            TermRole::Event(indicator) => (indicator, AssertionStrength::Stated),
            TermRole::Hint(indicator) => (indicator, AssertionStrength::Hinted),
            TermRole::Exposure(indicator) => {
                (indicator, self.interpret_water_or_fire_term(indicator)?)
            }
            TermRole::FaintExposure(indicator)
                if self.interpret_water_or_fire_term(indicator)
                    == Some(AssertionStrength::Stated) =>
            {
                (indicator, AssertionStrength::Suspected)
            }
            TermRole::Insurance(indicator) if has_claim => {
                (indicator, AssertionStrength::Suspected)
            }
            TermRole::Part(RepairEventKind::Structural) => (
                RepairEventKind::Structural,
                self.interpret_structural_part()?,
            ),
            TermRole::Part(indicator) => (indicator, self.interpret_major_component(indicator)?),
            TermRole::Panel => (RepairEventKind::Structural, self.interpret_body_panel()?),
            _ => return None,
        };

        if self.is_denied() {
            return Some((indicator, AssertionStrength::Denied));
        }

        // The role of the first following term that is not part of a list such as "flood, fire and accident".
        let next_role = self
            .roles_of_adjacent_following_terms()
            .find(|role| !can_continue_damage_list(*role));
        if self.is_hypothetical(next_role) {
            return None;
        }

        // In 泡水检测 (flood check) the flood is only the subject of a check. In 泡水车检测 (check of a flooded car) it is a fact
        // about the car (车).
        let is_subject_of_check = next_role == Some(TermRole::Check)
            && matches!(self.token.term.role, TermRole::Event(_))
            && !self.token.term.word.ends_with('车');
        let is_questioned =
            self.is_preceded_by(TermRole::Question) || next_role == Some(TermRole::Question);

        let statement = if is_subject_of_check || is_questioned {
            AssertionStrength::Questioned
        } else if self.is_preceded_by(TermRole::Suspicion) || next_role == Some(TermRole::Suspicion)
        {
            AssertionStrength::Suspected
        } else {
            statement
        };
        Some((indicator, statement))
    }

    /// Interprets a word such as "water entered" by the nearest part that the clause names. In a vital part it is damage to
    /// the car (`Stated`), in a minor one such as a lamp it is harmless (`None`), and otherwise only a hint.
    fn interpret_water_or_fire_term(self, indicator: RepairEventKind) -> Option<AssertionStrength> {
        let is_place = |token: &&TermOccurrence| {
            matches!(
                token.term.role,
                TermRole::Area | TermRole::MinorPart | TermRole::Panel | TermRole::Part(_)
            )
        };
        let place = self
            .before
            .iter()
            .rfind(is_place)
            .or_else(|| self.after.iter().find(is_place));

        match place {
            Some(place) if place.term.role == TermRole::MinorPart => None,
            // `joins_next` is false if unknown text follows the part. That text may name something small inside it, as in
            // 机舱线束 (engine bay wiring).
            Some(place) if place.term.vital_for.contains(&indicator) && place.joins_next => {
                Some(AssertionStrength::Stated)
            }
            _ => Some(AssertionStrength::Hinted),
        }
    }

    /// Interprets the name of a structural part, such as a side member. It counts if it was cut, damaged, repaired or
    /// replaced.
    fn interpret_structural_part(self) -> Option<AssertionStrength> {
        if self.names_only_an_accessory() {
            return None;
        }

        let work = self.work_stated_for_part();
        if work.contains(&TermRole::Cutting) || work.contains(&TermRole::Damage) {
            return Some(AssertionStrength::Stated);
        }

        let is_renewed = work.contains(&TermRole::Replacement) || work.contains(&TermRole::Repair);
        // If unknown text follows the name, the work may concern only something attached to the part.
        if is_renewed && !self.token.joins_next {
            Some(AssertionStrength::Suspected)
        } else {
            (is_renewed || self.is_entry_in_parts_list()).then_some(AssertionStrength::Stated)
        }
    }

    /// Interprets the name of a welded body panel: cutting it is structural damage, and replacing it is suspected to be,
    /// because that usually needs a cut. `None` for everyday work such as dents.
    fn interpret_body_panel(self) -> Option<AssertionStrength> {
        if self.names_only_an_accessory() {
            return None;
        }

        let work = self.work_stated_for_part();
        if work.contains(&TermRole::Cutting) {
            Some(AssertionStrength::Stated)
        } else {
            // If unknown text follows the name, it may be something attached to the panel that was replaced.
            let is_replaced = work.contains(&TermRole::Replacement) && self.token.joins_next;
            is_replaced.then_some(AssertionStrength::Suspected)
        }
    }

    /// Interprets the name of an airbag, traction battery, engine or odometer. It counts if the component itself was
    /// replaced, a battery repaired, or an airbag deployed.
    fn interpret_major_component(self, indicator: RepairEventKind) -> Option<AssertionStrength> {
        // If a minor part or unknown text follows the name, as in "engine mount", the component itself is not meant.
        if self.names_only_an_accessory() || !self.token.joins_next {
            return None;
        }

        let work = self.work_stated_for_part();
        let is_stated = work.contains(&TermRole::Replacement)
            || (indicator == RepairEventKind::Battery && work.contains(&TermRole::Repair))
            || (indicator == RepairEventKind::Airbag && work.contains(&TermRole::Damage))
            || self.is_entry_in_parts_list();
        is_stated.then_some(AssertionStrength::Stated)
    }

    /// True if a minor part follows the term, as in A柱饰板 (A-pillar trim) or 发动机支架 (engine mount). The major part then only
    /// says where the minor one sits.
    fn names_only_an_accessory(self) -> bool {
        let mut following = self.after.iter().take_while(|token| token.joins_previous);
        let head = following.find(|token| !is_position_word(token));
        head.is_some_and(|token| token.term.role == TermRole::MinorPart)
    }

    /// True if the clause reads like a line of an invoice: the part alone, or the part followed by 总成 (assembly) without a
    /// verb.
    fn is_entry_in_parts_list(self) -> bool {
        let others = || self.before.iter().chain(self.after);
        // `joins_previous` and `joins_next` are true if no unknown text stands on that side of a term. So the clause has
        // nothing but the part and filler words such as "front left".
        let stands_alone = self.token.joins_previous
            && self.token.joins_next
            && others().all(|token| {
                token.term.role == TermRole::Link && token.joins_previous && token.joins_next
            });

        let is_assembly = self
            .after
            .first()
            .is_some_and(|next| next.joins_previous && next.joins_next && next.term.word == "总成");
        let has_verb = others().any(|token| {
            is_work_or_damage_verb(token.term.role) || token.term.role == TermRole::AllClear
        });

        stands_alone || (is_assembly && !has_verb)
    }

    /// Collects the verbs of work or damage, such as "cut" or "replace", that refer to this part and not to another one in
    /// the clause.
    fn work_stated_for_part(self) -> Vec<TermRole> {
        let mut work = Vec::new();

        // Verbs after the part, until the clause turns to a minor part: 左前纵梁变形校正 (side member bent, straightened).
        for (index, token) in self.after.iter().enumerate() {
            let context = Self::around_token(self.after, index);
            let object = context
                .roles_of_adjacent_following_terms()
                .find(|role| *role != TermRole::Link);
            match token.term.role {
                TermRole::MinorPart | TermRole::Negation | TermRole::AllClear => break,
                TermRole::Replacement | TermRole::Repair if object == Some(TermRole::MinorPart) => {
                    break;
                }
                role if is_work_or_damage_verb(role) => work.push(role),
                _ => {}
            }
        }

        // The nearest verb before the part, perhaps before a whole list: 更换前杠、左前纵梁 (replace bumper, side member). It does
        // not count if it belongs to another part, as in 更换前杠 A柱补漆 (replace bumper, repaint A-pillar), or if it is
        // negated.
        let verb = self
            .before
            .iter()
            .rposition(|token| is_work_or_damage_verb(token.term.role));
        if let Some(verb) = verb {
            let context = Self::around_token(self.before, verb);
            let has_own_subject = verb > 0 && is_vehicle_part(self.before[verb - 1].term.role);
            let has_other_object = !work.is_empty()
                && context
                    .after
                    .iter()
                    .any(|token| token.term.role == TermRole::MinorPart);
            if !has_own_subject && !has_other_object && !context.follows_negation() {
                work.push(context.token.term.role);
            }
        }

        work
    }

    /// True if a negation covers the term: before it, as in 无泡水、火烧痕迹 (no traces of flood or fire), or after it as in a
    /// checklist, 泡水痕迹:无 (flood traces: none).
    fn is_denied(self) -> bool {
        let first_after_list = self
            .after
            .iter()
            .position(|token| !can_continue_damage_list(token.term.role));
        // The list is followed by a negation and then only by filler words, with no unknown text anywhere in between.
        let ends_with_negation = first_after_list.is_some_and(|index| {
            let tail = &self.after[index + 1..];
            self.after[index].term.role == TermRole::Negation
                && self.after[..=index]
                    .iter()
                    .all(|token| token.joins_previous)
                && self.after[index..].iter().all(|token| token.joins_next)
                && tail.iter().all(|token| token.term.role == TermRole::Link)
        });

        ends_with_negation || self.follows_negation()
    }

    /// True if a negation stands before the term, directly or at the head of a list that contains it.
    fn follows_negation(self) -> bool {
        // Walk backwards until unknown text interrupts, skipping the other members of the list.
        let mut preceding = self
            .before
            .iter()
            .rev()
            .take_while(|token| token.joins_next);
        let head = preceding.find(|token| !can_continue_damage_list(token.term.role));
        head.is_some_and(|token| token.term.role == TermRole::Negation)
    }

    /// True if the term is only a warning, as in 防止自燃 (prevent self-ignition) or 存在起火风险 (risk of fire).
    fn is_hypothetical(self, next_role: Option<TermRole>) -> bool {
        next_role == Some(TermRole::Risk) || self.is_preceded_by(TermRole::Prevention)
    }

    fn is_preceded_by(self, role: TermRole) -> bool {
        self.before.iter().any(|token| token.term.role == role)
    }

    /// The roles of the following terms, as far as no unknown text interrupts them.
    fn roles_of_adjacent_following_terms(self) -> impl Iterator<Item = TermRole> {
        self.after
            .iter()
            .take_while(|token| token.joins_previous)
            .map(|token| token.term.role)
    }
}

/// True for a term that can stand in a list of kinds of damage, which one negation covers.
fn can_continue_damage_list(role: TermRole) -> bool {
    matches!(
        role,
        TermRole::Link
            | TermRole::Event(_)
            | TermRole::Hint(_)
            | TermRole::Exposure(_)
            | TermRole::Part(_)
            | TermRole::Panel
            | TermRole::Area
            | TermRole::Cutting
            | TermRole::Damage
    )
}

fn is_work_or_damage_verb(role: TermRole) -> bool {
    matches!(
        role,
        TermRole::Cutting
            | TermRole::Damage
            | TermRole::Replacement
            | TermRole::Repair
            | TermRole::Check
            | TermRole::Routine
    )
}

fn is_vehicle_part(role: TermRole) -> bool {
    matches!(
        role,
        TermRole::MinorPart | TermRole::Panel | TermRole::Part(_)
    )
}

/// True for a word such as "upper" or "left" that only locates a part: the 下 of B柱下饰板 (lower B-pillar trim).
fn is_position_word(token: &TermOccurrence) -> bool {
    matches!(
        token.term.word.as_str(),
        "上" | "下" | "内" | "外" | "前" | "后" | "左" | "右" | "侧" | "的"
    )
}

#[cfg(test)]
mod tests;
