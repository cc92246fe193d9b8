//! The known facts about one vehicle and one trip: a slot for every fact, and the available documents.

mod document;
mod json;
mod show;

pub use document::Document;
pub use json::FactError;
pub use show::FactDisplay;
pub(crate) use show::format_name_and_value;

use std::borrow::Cow;
use std::collections::HashMap;
use std::sync::{Arc, LazyLock};

use tongguan_charges::{Currency, CurrencyError, RateError, Rates};
use tongguan_facts::{FACTS, Fact, Kind};
use tongguan_vocabulary::{FieldFault, PartialDate, latin_name_of_make};

use crate::day;
use crate::emission::Stage;
use crate::events::VOYAGE;
use crate::nearest::did_you_mean_hint;
use crate::slot::{Slot, hash_text_to_id};

/// The facts of one vehicle, one trip and its people, each known, partly known or unknown.
///
/// Made empty with [`Facts::new`] and filled with the setters, or from JSON with
/// [`Facts::from_json`]. Every value is checked against the schema; nothing out of range gets in.
#[derive(Debug, Clone, PartialEq)]
pub struct Facts {
    // Boxed, because facts are moved much more often than they are cloned.
    slots: Box<[Slot; FACTS.len()]>,
    // Shared, because the facts of one car are cloned for many plans and markets.
    texts: Arc<Vec<(Fact, Box<str>)>>,
    documents: Arc<Vec<Document>>,
    /// Set only for the replay of a decision that an earlier version made.
    judges_bans_separately: bool,
}

/// Converts metric horsepower to kilowatts, both in thousandths.
///
/// The result has two decimals, like the limits of the Russian tables: 130 hp are 95.615 kW, and must not pass 95.61.
fn horsepower_to_kilowatts(horsepower: i64) -> i64 {
    /// One metric horsepower is 0.73549875 kW.
    const KW_PER_HORSEPOWER_E8: i64 = 73_549_875;
    const DIVISOR: i64 = 1_000_000_000;

    let rounded_hundredths = (horsepower * KW_PER_HORSEPOWER_E8 + DIVISOR / 2) / DIVISOR;
    rounded_hundredths * 10
}

/// Why a value was refused for a fact.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ValueError {
    /// A text that is not a currency.
    #[error(transparent)]
    Currency(#[from] CurrencyError),
    /// A text that does not state exchange rates.
    #[error(transparent)]
    ExchangeRates(#[from] RateError),
    /// The fact has another type.
    #[error("must be of type {expected}, not {given}")]
    Type {
        /// The type of the schema.
        expected: &'static str,
        /// What was given.
        given: String,
    },
    /// A number outside the range of the schema.
    #[error("{given} is outside {min} to {max}")]
    Range {
        /// What was given.
        given: String,
        /// Least value allowed.
        min: i64,
        /// Greatest value allowed.
        max: i64,
    },
    /// A word that is not in the list.
    #[error("{given:?} is not an allowed value{hint}")]
    Word {
        /// What was given.
        given: String,
        /// A question that names the nearest word of the list; empty if no word is near.
        hint: String,
    },
    /// An invalid date.
    #[error(transparent)]
    Date(#[from] tongguan_vocabulary::PartialDateError),
    /// An invalid emission stage, or a stage of another family.
    #[error("{given:?} is not an emission stage of this family")]
    Stage {
        /// What was given.
        given: String,
    },
    /// An empty text, or one above 200 characters.
    #[error("a text has 1 to 200 characters")]
    Text,
}

impl From<ValueError> for FieldFault {
    fn from(error: ValueError) -> Self {
        let description = error.to_string();
        match error {
            ValueError::Currency(error) => error.into(),
            ValueError::Date(error) => error.into(),
            ValueError::ExchangeRates(_) => Self::wrong_format("USD/KZT=505", description),
            ValueError::Type { .. } => Self::malformed(description),
            ValueError::Range { min, max, .. } => Self::out_of_range(min, max, description),
            ValueError::Word { .. } | ValueError::Stage { .. } => Self::unknown_value(description),
            ValueError::Text => Self::too_long(200, description),
        }
    }
}

/// The slot of each fact while nothing is known about it.
static UNKNOWN_SLOTS: [Slot; FACTS.len()] = {
    let mut slots = [Slot::exact(0); FACTS.len()];
    let mut index = 0;
    while index < FACTS.len() {
        slots[index] = Slot::unknown(FACTS[index].kind);
        index += 1;
    }
    slots
};

/// Every possible country code by its slot value. Facts therefore need no text for a country, and change it cheaply.
static COUNTRY_CODES: LazyLock<HashMap<i64, String>> = LazyLock::new(|| {
    ('A'..='Z')
        .flat_map(|first| ('A'..='Z').map(move |second| format!("{first}{second}")))
        .map(|code| (hash_text_to_id(&code), code))
        .collect()
});

impl Default for Facts {
    fn default() -> Self {
        Self::new()
    }
}

impl Facts {
    /// Creates facts that are all unknown.
    pub fn new() -> Self {
        Self {
            slots: Box::new(UNKNOWN_SLOTS),
            texts: Arc::default(),
            documents: Arc::default(),
            judges_bans_separately: false,
        }
    }

    /// The interval of values that a fact may have.
    #[inline]
    pub fn slot(&self, fact: Fact) -> Slot {
        self.slots[fact as usize]
    }

    /// Whether anything is known about a fact.
    #[inline]
    pub fn is_known(&self, fact: Fact) -> bool {
        self.slot(fact) != UNKNOWN_SLOTS[fact as usize]
    }

    /// The word of a code fact that is known; `None` for other facts.
    pub fn word(&self, fact: Fact) -> Option<&'static str> {
        let Kind::Code(words) = fact.kind() else {
            return None;
        };

        let slot = self.slot(fact);
        let index = usize::try_from(slot.lo).ok().filter(|_| slot.is_exact())?;
        words.get(index).copied()
    }

    /// Forgets what is known about a fact.
    pub fn forget(&mut self, fact: Fact) {
        self.set_slot(fact, UNKNOWN_SLOTS[fact as usize]);
    }

    /// Derives facts from stated facts, and forgets facts that would pass a rule by mistake:
    /// - A car with a first registration date has been registered.
    /// - A make gets the Latin name by which the packs list it. A make that cannot be compared with the packs becomes unknown.
    /// - A date of manufacture or registration after the trip becomes unknown, because it would pass every age limit.
    ///
    /// Only for new input. Replays and examples use exactly the facts that they contain.
    pub fn derive_implied_facts(&mut self) {
        for date in [Fact::Manufactured, Fact::FirstRegistered] {
            let earliest = self.slot(date).lo;
            if VOYAGE.iter().any(|step| self.slot(*step).hi < earliest) {
                self.forget(date);
            }
        }

        if self.is_known(Fact::FirstRegistered) && !self.is_known(Fact::EverRegistered) {
            self.slots[Fact::EverRegistered as usize] = Slot::exact(1);
        }

        if self.is_known(Fact::PowerHp) && !self.is_known(Fact::PowerKw) {
            self.slots[Fact::PowerKw as usize] =
                Slot::exact(horsepower_to_kilowatts(self.slot(Fact::PowerHp).lo));
        }

        let Some(stated_make) = self.text(Fact::Make) else {
            return;
        };
        let latin_name = latin_name_of_make(stated_make);
        if latin_name.as_deref() == Some(stated_make) {
            return;
        }
        if latin_name.is_none_or(|latin_name| self.set_text(Fact::Make, &latin_name).is_err()) {
            self.forget(Fact::Make);
        }
    }

    /// The facts with `trip.destination` set to `market`; unchanged if `market` is not a country code.
    pub fn with_destination(&self, market: &str) -> Cow<'_, Self> {
        let destination = Slot::exact(hash_text_to_id(market));
        if !is_country_code_in_any_case(market) || self.slot(Fact::Destination) == destination {
            return Cow::Borrowed(self);
        }

        let mut facts = self.clone();
        facts.set_slot(Fact::Destination, destination);
        Cow::Owned(facts)
    }

    /// Sets a flag.
    pub fn set_flag(&mut self, fact: Fact, value: bool) -> Result<(), ValueError> {
        if fact.kind() != Kind::Flag {
            return Err(type_error(fact.kind(), "a bool"));
        }
        self.set_slot(fact, Slot::exact(i64::from(value)));
        Ok(())
    }

    /// Sets a whole number; also accepted for a number fact.
    pub fn set_int(&mut self, fact: Fact, value: i64) -> Result<(), ValueError> {
        let (min, max, scale) = match fact.kind() {
            Kind::Int(min, max) => (min, max, 1),
            Kind::Number(min, max) => (min, max, 1_000),
            kind => return Err(type_error(kind, "a whole number")),
        };

        if !(min..=max).contains(&value) {
            let given = value.to_string();
            return Err(ValueError::Range { given, min, max });
        }

        self.set_slot(fact, Slot::exact(value * scale));
        Ok(())
    }

    /// Sets a number, kept to three decimals.
    pub fn set_number(&mut self, fact: Fact, value: f64) -> Result<(), ValueError> {
        let Kind::Number(min, max) = fact.kind() else {
            return Err(type_error(fact.kind(), "a decimal number"));
        };

        if !(min as f64..=max as f64).contains(&value) {
            let given = value.to_string();
            return Err(ValueError::Range { given, min, max });
        }

        self.set_slot(fact, Slot::exact((value * 1_000.0).round() as i64));
        Ok(())
    }

    /// Sets a date, known to the day, the month or the year.
    pub fn set_date(&mut self, fact: Fact, value: PartialDate) -> Result<(), ValueError> {
        if fact.kind() != Kind::Date {
            return Err(type_error(fact.kind(), "a date"));
        }
        self.set_slot(fact, day::interval(value));
        Ok(())
    }

    /// Sets a date, a number or a code to a range, both ends included, packed as in [`Slot`].
    /// Only for derived facts, which are never recorded: a record contains the facts as they were stated.
    pub fn set_between(&mut self, fact: Fact, first: i64, last: i64) -> Result<(), ValueError> {
        match fact.kind() {
            Kind::Date | Kind::Int(..) | Kind::Number(..) | Kind::Code(_) if first <= last => {
                self.set_slot(
                    fact,
                    Slot {
                        lo: first,
                        hi: last,
                    },
                );
                Ok(())
            }
            kind => Err(type_error(kind, "a span")),
        }
    }

    /// Sets a fact from text: a code word, a country, a stage, a date or free text.
    ///
    /// For a set, `value` becomes its one member; see [`Facts::set_members`].
    pub fn set_text(&mut self, fact: Fact, value: &str) -> Result<(), ValueError> {
        match fact {
            Fact::Currency | Fact::PurchaseCurrency | Fact::AssessedCurrency => {
                value.trim().parse::<Currency>()?;
            }
            Fact::ExchangeRates => {
                Rates::parse(value, time::Date::MIN)?;
            }
            _ => {}
        }

        let slot = match fact.kind() {
            Kind::Code(words) => Slot::exact(find_word_index(words, value)?),
            Kind::Set(_) => return self.set_members(fact, &[value]),
            Kind::Date => return self.set_date(fact, value.parse()?),
            Kind::Stage(family) => {
                let stage = Stage::parse(value).ok();
                let Some(stage) = stage.filter(|stage| stage.family == family) else {
                    let given = value.to_owned();
                    return Err(ValueError::Stage { given });
                };
                self.set_stage(stage);
                return Ok(());
            }
            // The hash is the same in any letter case.
            Kind::Country if is_country_code_in_any_case(value) => {
                Slot::exact(hash_text_to_id(value))
            }
            Kind::Text if (1..=200).contains(&value.trim().chars().count()) => {
                Slot::exact(hash_text_to_id(value))
            }
            Kind::Text => return Err(ValueError::Text),
            kind => return Err(type_error(kind, "text")),
        };

        self.set_slot(fact, slot);
        if fact.kind() == Kind::Text {
            Arc::make_mut(&mut self.texts).push((fact, value.trim().into()));
        }
        Ok(())
    }

    /// Sets a set to exactly these members; nothing else is in it.
    pub fn set_members(&mut self, fact: Fact, members: &[&str]) -> Result<(), ValueError> {
        self.set_slot(fact, Slot::exact(members_to_bit_mask(fact, members)?));
        Ok(())
    }

    /// Sets what is surely in a set and what is surely not; the rest stays unknown.
    pub fn set_bounds(
        &mut self,
        fact: Fact,
        present_members: &[&str],
        absent_members: &[&str],
    ) -> Result<(), ValueError> {
        // `lo` is the bit mask of the certain members, `hi` that of the possible members. `i64::MAX` keeps the sign bit
        // clear.
        let lo = members_to_bit_mask(fact, present_members)?;
        let hi = lo | (i64::MAX & !members_to_bit_mask(fact, absent_members)?);
        self.set_slot(fact, Slot { lo, hi });
        Ok(())
    }

    /// Sets an emission stage in the slot of its own family.
    pub fn set_stage(&mut self, stage: Stage) {
        let Stage { family, lo, hi } = stage;
        self.set_slot(emission_stage_fact(family), Slot { lo, hi });
    }

    /// Adds a document, keeping the list sorted. Several may share a code, such as a permit and its renewal. A document
    /// that is only expected (`assumed_in_time`) replaces all others with its code.
    pub fn add_document(&mut self, document: Document) {
        let documents = Arc::make_mut(&mut self.documents);
        if document.assumed_in_time {
            documents.retain(|other| other.id != document.id);
        }

        match documents.binary_search_by(|other| other.sort_key().cmp(&document.sort_key())) {
            Ok(index) => documents[index] = document,
            Err(index) => documents.insert(index, document),
        }
    }

    /// Replaces the documents by those of other facts.
    pub fn copy_documents_from(&mut self, other: &Self) {
        self.documents = Arc::clone(&other.documents);
    }

    /// Treats documents without an issue date as issued in time. Use it only while the events that they must precede are
    /// still in the future.
    pub fn accept_undated_documents(&mut self) {
        // The list is shared, so it is copied only if something changes.
        if self
            .documents
            .iter()
            .any(|document| !document.assumed_in_time)
        {
            for document in Arc::make_mut(&mut self.documents) {
                document.assumed_in_time = true;
            }
        }
    }

    /// Treats every document as valid after its last day, as earlier versions of the language did.
    pub(crate) fn accept_expired_documents(&mut self) {
        for document in Arc::make_mut(&mut self.documents) {
            document.ignores_expiry = true;
        }
    }

    /// Turns off the search for [joint bans](crate::joint_bans), which earlier versions of the language lacked.
    pub(crate) fn judge_bans_separately(&mut self) {
        self.judges_bans_separately = true;
    }

    pub(crate) fn judges_bans_separately(&self) -> bool {
        self.judges_bans_separately
    }

    /// The available documents, sorted by code; of one code, the newest is the last.
    pub fn documents(&self) -> &[Document] {
        &self.documents
    }

    /// Whether any document has a date. A document without one counts or fails whichever days the events of the trip have.
    pub(crate) fn has_dated_documents(&self) -> bool {
        self.documents.iter().any(|document| {
            document.latest_possible_issue_day().is_some() || document.expires.is_some()
        })
    }

    /// The available documents with this id, the newest last.
    #[inline]
    pub(crate) fn documents_with_id(&self, id: i64) -> impl Iterator<Item = &Document> {
        self.documents
            .iter()
            .filter(move |document| document.id == id)
    }

    /// Sets the interval of a fact without any check, and drops the text that belonged to its previous value.
    pub(crate) fn set_slot(&mut self, fact: Fact, slot: Slot) {
        if self.texts.iter().any(|(text_fact, _)| *text_fact == fact) {
            Arc::make_mut(&mut self.texts).retain(|(text_fact, _)| *text_fact != fact);
        }
        self.slots[fact as usize] = slot;
    }

    /// The text of a country or a free text; `None` for other facts and where nothing is known.
    pub fn text(&self, fact: Fact) -> Option<&str> {
        if fact.kind() == Kind::Country {
            return COUNTRY_CODES.get(&self.slot(fact).lo).map(String::as_str);
        }

        self.texts
            .iter()
            .find(|(text_fact, _)| *text_fact == fact)
            .map(|(_, text)| &**text)
    }
}

/// The fact that holds the emission stage of a family of standards.
pub(crate) fn emission_stage_fact(family: crate::Family) -> Fact {
    use crate::Family;
    match family {
        Family::China => Fact::EmissionChina,
        Family::Euro => Fact::EmissionEuro,
        Family::Japan => Fact::EmissionJapan,
        Family::Us => Fact::EmissionUs,
    }
}

/// Whether a text has the form of an ISO 3166-1 alpha-2 code.
pub(crate) fn is_country_code(text: &str) -> bool {
    text.len() == 2 && text.bytes().all(|b| b.is_ascii_uppercase())
}

fn is_country_code_in_any_case(text: &str) -> bool {
    text.len() == 2 && text.bytes().all(|byte| byte.is_ascii_alphabetic())
}

/// The error for a value whose type does not fit a fact of this kind.
fn type_error(expected: Kind, given_type: &str) -> ValueError {
    ValueError::Type {
        expected: expected.name(),
        given: given_type.to_owned(),
    }
}

/// The position of a word in its closed list.
pub(crate) fn find_word_index(allowed_words: &[&str], word: &str) -> Result<i64, ValueError> {
    allowed_words
        .iter()
        .position(|candidate| *candidate == word)
        .map(|index| index as i64)
        .ok_or_else(|| ValueError::Word {
            given: word.to_owned(),
            hint: did_you_mean_hint(word, allowed_words.iter().copied()),
        })
}

/// Encodes members of a set fact as a bit mask, with one bit for each word of its list.
fn members_to_bit_mask(fact: Fact, members: &[&str]) -> Result<i64, ValueError> {
    let Kind::Set(words) = fact.kind() else {
        return Err(type_error(fact.kind(), "a list"));
    };
    members.iter().try_fold(0, |bits, member| {
        Ok(bits | 1 << find_word_index(words, member)?)
    })
}
