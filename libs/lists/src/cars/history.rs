//! Collects what the columns of a row say about theft, seizure, mortgage, scrapping, damage, former use and the odometer, and converts it to facts.

use std::sync::Arc;

use tongguan_rules::Fact;
use tongguan_vocabulary::evidence::ListDoubt;

use crate::cars::row::CarRow;
use crate::cars::statements::Place;
use crate::values::mentions::{
    self, MentionPolarity, Restriction, RestrictionMention, RestrictionQuestion, TextTopic,
};
use crate::values::spelling::normalize;
use crate::values::value::{SetMembers, Value, parse_yes_or_no};
use crate::values::words::{NO_RESTRICTION_WORDS, SALE_STATES};
use crate::values::written::is_blank_value;

/// The fact that names the columns which were not understood.
pub(crate) const UNREAD_COLUMN: &str = Fact::UnreadColumn.name();

/// The restrictions, such as theft or a mortgage, that the cells of one row affirm or deny.
#[derive(Debug, Clone, Default)]
pub(crate) struct StatedRestrictions {
    affirmed: Vec<AffirmedRestriction>,
    denied: Vec<Restriction>,
    /// The texts that were not understood.
    unread: Vec<ListDoubt>,
}

/// A restriction that a cell affirms, with that cell as evidence.
#[derive(Debug, Clone)]
struct AffirmedRestriction {
    restriction: Restriction,
    column: Arc<str>,
    text: String,
}

impl StatedRestrictions {
    /// Nothing but a doubt about the text at this place.
    pub(crate) fn doubting(place: &Place) -> Self {
        Self {
            unread: vec![ListDoubt::new(&place.column, place.is_line)],
            ..Self::default()
        }
    }

    /// Reads a cell under a heading that asks about restrictions, such as "Stolen?". The cell may hold yes or no, a count, or
    /// free text. Returns false if it is not understood.
    pub(crate) fn read_answer_to_question(
        &mut self,
        question: &RestrictionQuestion,
        heading: &Arc<str>,
        text: &str,
    ) -> bool {
        let normalized = normalize(text);
        let count = normalized
            .trim_end_matches(['次', '条', '起'])
            .parse::<u32>();
        // The cell as yes or no. A count above zero means yes; under a heading such as "No accidents" only a single digit
        // is taken that way.
        let answer = match count {
            Ok(_) if question.is_negated && normalized.len() > 1 => None,
            Ok(count) if !text.starts_with('-') => Some(count > 0),
            _ => parse_yes_or_no(text).or((normalized == "none").then_some(false)),
        };
        let denies_all = NO_RESTRICTION_WORDS.contains(&normalized);

        // The cell denies the restrictions: "no" under "Stolen?", "yes" under "Accident-free?", or a word such as "clean".
        if answer == Some(question.is_negated) || denies_all {
            if !question.has_other_words {
                self.deny_restrictions(&question.restrictions);
            }
            return true;
        }

        // "No" under "Accident-free?" affirms the accident. Under "No accidents" it may only repeat the heading.
        let is_not_free =
            answer == Some(false) && normalized != "none" && normalize(heading).contains("free");
        let affirms = answer == Some(true) || is_not_free;

        // That is clear only if the heading asks about exactly one restriction.
        if let (true, [restriction]) = (affirms, &question.restrictions[..])
            && !question.has_other_words
        {
            self.affirm_restriction(*restriction, heading, text);
            return true;
        }

        // A blank or a word such as "sold" says nothing about restrictions.
        if answer.is_none() && (is_blank_value(text) || SALE_STATES.contains(&normalized)) {
            return true;
        }

        let mentions = mentions::find_mentions(text, TextTopic::History);
        let has_mentions = !mentions.is_empty();
        let is_understood = has_mentions && self.record_mentions(mentions, heading, text).is_none();
        if !has_mentions {
            self.record_unreadable_column(heading);
        }
        is_understood
    }

    /// Reads free text. Returns the first clause that names or hints at a restriction without plainly affirming or denying it.
    pub(crate) fn read_remark(&mut self, heading: &Arc<str>, text: &str) -> Option<String> {
        let topic = TextTopic::of_remark(text);

        self.record_mentions(mentions::find_mentions(text, topic), heading, text)
            .or_else(|| {
                let hint = mentions::find_hint_at_restriction(text, topic)?;
                self.record_unreadable_column(heading);
                Some(hint)
            })
    }

    /// Records the restrictions that a text affirms or denies, and a doubt for each other mention. Returns the clause of the
    /// first such mention.
    fn record_mentions(
        &mut self,
        mentions: Vec<RestrictionMention>,
        heading: &Arc<str>,
        text: &str,
    ) -> Option<String> {
        let mut unclear_clause = None;
        for mention in mentions {
            match mention.polarity {
                MentionPolarity::Affirmed => {
                    self.affirm_restriction(mention.restriction, heading, text);
                }
                MentionPolarity::Denied => self.deny_restrictions(&[mention.restriction]),
                MentionPolarity::InProse | MentionPolarity::Doubtful => {
                    let doubt = ListDoubt::new(heading, false);
                    let facts = RestrictionFacts::for_restriction(mention.restriction);
                    self.record_doubt(if facts.set == Some(DAMAGE) {
                        doubt.asking(&mention.clause, facts.affirmed)
                    } else {
                        doubt
                    });
                    unclear_clause.get_or_insert(mention.clause);
                }
            }
        }
        unclear_clause
    }

    pub(crate) fn has_unreadable_column(&self) -> bool {
        !self.unread.is_empty()
    }

    /// True if a text affirms a restriction, or leaves one unclear.
    pub(crate) fn is_alarming(&self) -> bool {
        !self.affirmed.is_empty() || self.has_unreadable_column()
    }

    /// Records that the car has a restriction. The first cell that says so is kept as evidence.
    fn affirm_restriction(&mut self, restriction: Restriction, heading: &Arc<str>, text: &str) {
        if !self
            .affirmed
            .iter()
            .any(|affirmed| affirmed.restriction == restriction)
        {
            self.affirmed.push(AffirmedRestriction {
                restriction,
                column: heading.clone(),
                text: text.to_owned(),
            });
        }
    }

    /// Records that the car is free of these restrictions.
    fn deny_restrictions(&mut self, restrictions: &[Restriction]) {
        for restriction in restrictions {
            if !self.denied.contains(restriction) {
                self.denied.push(*restriction);
            }
        }
    }

    /// Records a column that can bar the car and was not understood.
    pub(crate) fn record_unreadable_column(&mut self, heading: &Arc<str>) {
        self.record_doubt(ListDoubt::new(heading, false));
    }

    /// Records one doubt for each place and kind of damage.
    fn record_doubt(&mut self, doubt: ListDoubt) {
        let is_same =
            |known: &ListDoubt| known.place == doubt.place && known.damage == doubt.damage;
        if !self.unread.iter().any(is_same) {
            self.unread.push(doubt);
        }
    }

    /// Notes that all its texts stand on a line outside the table.
    pub(crate) fn mark_as_line(&mut self) {
        for doubt in &mut self.unread {
            doubt.is_line = true;
        }
    }

    /// Adds what holds for all cars of the list.
    pub(crate) fn extend(&mut self, shared: &Self) {
        for affirmed in &shared.affirmed {
            self.affirm_restriction(affirmed.restriction, &affirmed.column, &affirmed.text);
        }
        self.deny_restrictions(&shared.denied);
        self.unread.extend(shared.unread.iter().cloned());
    }

    /// Writes the restrictions into the row as facts. If one column affirms a restriction and another denies it, it counts as
    /// affirmed.
    pub(crate) fn write_facts(&self, row: &mut CarRow) {
        for &restriction in &self.denied {
            let facts = RestrictionFacts::for_restriction(restriction);
            if let Some(flag) = facts.flag.filter(|flag| row.get(flag).is_none()) {
                row.set(flag, Value::Truth(!facts.flag_if_affirmed));
            }
            if let Some(set) = facts.set {
                let mut members = stated_set_members(row, set);
                for word in facts.denied {
                    members.exclude(word);
                }
                row.set(set, Value::Members(members));
            }
        }

        for AffirmedRestriction {
            restriction,
            column,
            text,
        } in &self.affirmed
        {
            let facts = RestrictionFacts::for_restriction(*restriction);
            if let Some(flag) = facts.flag {
                row.set(flag, Value::Truth(facts.flag_if_affirmed));
                row.record_source(flag, column, text);
            }
            if let Some(set) = facts.set {
                let mut members = stated_set_members(row, set);
                members.include(facts.affirmed);
                row.set(set, Value::Members(members));
                row.record_source(set, column, text);
            }
        }
        synchronise_police_status_fields(row);

        if !self.unread.is_empty() {
            row.doubts = self
                .unread
                .iter()
                .take(ListDoubt::MAX_COUNT)
                .cloned()
                .collect();
            row.set(
                UNREAD_COLUMN,
                Value::Text(ListDoubt::join_places(&row.doubts)),
            );
        }
    }
}

const STATUS: &str = Fact::StatusLetters.name();
const DAMAGE: &str = Fact::Damage.name();
const PREVIOUS_USE: &str = Fact::PreviousUse.name();

/// The facts that state a restriction.
struct RestrictionFacts {
    flag: Option<&'static str>,
    flag_if_affirmed: bool,
    set: Option<&'static str>,
    /// The member of the set if the restriction is affirmed.
    affirmed: &'static str,
    /// The words that are no members if the restriction is denied.
    denied: &'static [&'static str],
}

impl RestrictionFacts {
    /// The flag and the set members that state a restriction. The letters are police status codes.
    fn for_restriction(restriction: Restriction) -> Self {
        let in_set = |set, words: &'static [&'static str]| Self {
            flag: None,
            flag_if_affirmed: true,
            set: Some(set),
            affirmed: words[0],
            denied: words,
        };
        let as_flag = |flag: &'static str| Self {
            flag: Some(flag),
            flag_if_affirmed: true,
            set: None,
            affirmed: "",
            denied: &[],
        };

        match restriction {
            Restriction::Stolen => Self {
                flag: Some(Fact::Stolen.name()),
                ..in_set(STATUS, &["C"])
            },
            Restriction::Mortgaged => as_flag(Fact::Encumbered.name()),
            Restriction::FalseOdometer => as_flag(Fact::OdometerTampered.name()),
            Restriction::DamagedVin => Self {
                flag_if_affirmed: false,
                ..as_flag(Fact::VinIntact.name())
            },
            Restriction::DoesNotRun => Self {
                flag_if_affirmed: false,
                ..as_flag(Fact::Runs.name())
            },
            Restriction::Seized => in_set(STATUS, &["K", "L"]),
            Restriction::CustomsSupervision => in_set(STATUS, &["H"]),
            Restriction::Scrapped => in_set(STATUS, &["M", "P"]),
            Restriction::Flooded => in_set(DAMAGE, &["flood", "water"]),
            Restriction::Burnt => in_set(DAMAGE, &["fire"]),
            Restriction::Accident => in_set(
                DAMAGE,
                &["collision", "major_accident", "structural", "rollover"],
            ),
            Restriction::MajorAccident => in_set(DAMAGE, &["major_accident", "structural"]),
            Restriction::TotalLoss => in_set(DAMAGE, &["total_loss"]),
            Restriction::FormerTaxi => in_set(PREVIOUS_USE, &["taxi"]),
            Restriction::FormerRideHailing => in_set(PREVIOUS_USE, &["ride_hailing"]),
            Restriction::FormerRental => in_set(PREVIOUS_USE, &["rental"]),
            Restriction::FormerDrivingSchool => in_set(PREVIOUS_USE, &["driving_school"]),
            Restriction::FormerPolice => in_set(PREVIOUS_USE, &["police"]),
        }
    }
}

/// The members of a set fact that the row states so far.
pub(super) fn stated_set_members(row: &CarRow, set_fact_name: &str) -> SetMembers {
    match (row.get(set_fact_name), row.get("police_status")) {
        (Some(Value::Members(members)), _) => members.clone(),
        (_, Some(Value::Text(letters))) if set_fact_name == STATUS => {
            SetMembers::from_police_status(letters)
        }
        _ => SetMembers::default(),
    }
}

/// Makes the field `police_status`, the fact `registry.status` and the stolen flag agree, so that each shows every
/// restriction.
pub(super) fn synchronise_police_status_fields(row: &mut CarRow) {
    const NORMAL: &str = "A";
    const STOLEN: &str = "C";

    let mut status = stated_set_members(row, STATUS);
    if row.get(Fact::Stolen.name()) == Some(&Value::Truth(true)) {
        status.include(STOLEN);
    }
    if let Some(Value::Text(letters)) = row.get("police_status") {
        for letter in SetMembers::from_police_status(letters).has {
            status.include(letter);
        }
    }

    // The status "normal" cannot hold together with any other.
    status.has.retain(|letter| *letter != NORMAL);
    if !status.has.is_empty() {
        row.set("police_status", Value::Text(status.has.concat()));
        if status.has.contains(&STOLEN) {
            row.set(Fact::Stolen.name(), Value::Truth(true));
        }
        row.set(STATUS, Value::Members(status));
    }
}
