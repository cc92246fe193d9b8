//! The fact schema: every fact a rule may read, with its type, its range and its name in two languages.
//!
//! All facts are in the table [`FACTS`] in `table.rs`; the words of code facts are in `words.rs`. To add a fact,
//! add a line to the table: the loader, the JSON reader, the checker and the error messages all use it.
//!
//! This crate depends on nothing, so that every other one can name a fact by [`Fact`]. Stored maps stay keyed by [`Fact::name`],
//! because their JSON is hashed in the order of the names.

mod declarable;
mod family;
mod incoterm;
mod table;
pub mod words;

pub use declarable::is_declarable;
pub use family::Family;
pub use incoterm::Incoterm;
pub use table::{FACTS, Fact};

/// A name that stands for several facts, one per emission family.
pub const EMISSION_STANDARD: &str = "vehicle.emission_standard";

/// The type of a fact.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Kind {
    /// `true` or `false`.
    Flag,
    /// A whole number between the two bounds, both allowed.
    Int(i64, i64),
    /// A number with at most three decimals between the two bounds, both allowed.
    Number(i64, i64),
    /// A civil date, possibly known only to the month or the year.
    Date,
    /// One word of a closed list.
    Code(&'static [&'static str]),
    /// Any number of words of a closed list of at most 63.
    Set(&'static [&'static str]),
    /// An ISO 3166-1 alpha-2 country code.
    Country,
    /// Free text, compared without regard to ASCII case and surrounding whitespace.
    Text,
    /// An emission stage of one family.
    Stage(Family),
}

impl Kind {
    /// The type's name in error messages and in the schema listing.
    pub fn name(self) -> &'static str {
        match self {
            Self::Flag => "bool",
            Self::Int(..) => "int",
            Self::Number(..) => "number",
            Self::Date => "date",
            Self::Code(_) => "code",
            Self::Set(_) => "set of codes",
            Self::Country => "country",
            Self::Text => "text",
            Self::Stage(_) => "emission stage",
        }
    }

    /// The words of a code or set fact; empty for the others.
    pub fn words(self) -> &'static [&'static str] {
        match self {
            Self::Code(words) | Self::Set(words) => words,
            _ => &[],
        }
    }
}

/// One line of the fact table.
#[derive(Debug, Clone, Copy)]
pub struct FactDef {
    /// The fact this line describes.
    pub fact: Fact,
    /// Its dotted name, as rules and JSON write it.
    pub name: &'static str,
    /// Its type.
    pub kind: Kind,
    /// What it is called in English.
    pub en: &'static str,
    /// What it is called in Chinese.
    pub zh: &'static str,
}

impl Fact {
    /// The table line of this fact.
    pub const fn def(self) -> &'static FactDef {
        &FACTS[self as usize]
    }

    /// Its dotted name.
    pub const fn name(self) -> &'static str {
        self.def().name
    }

    /// The first part of its name, such as `vehicle` or `exporter`.
    pub fn group(self) -> &'static str {
        let name = self.name();
        name.split_once('.').map_or(name, |(group, _)| group)
    }

    /// Its type.
    pub fn kind(self) -> Kind {
        self.def().kind
    }

    /// The fact with this dotted name.
    pub fn from_name(name: &str) -> Option<Self> {
        let mut bucket = hash_name_to_bucket(name);
        // A free entry ends the search; the table is never full.
        while let Some(def) = FACTS.get(usize::from(NAME_TABLE[bucket])) {
            if def.name == name {
                return Some(def.fact);
            }
            bucket = (bucket + 1) % NAME_TABLE.len();
        }
        None
    }
}

/// Hash table with linear probing from names to indices in [`FACTS`]; `u8::MAX` marks a free entry.
///
/// A matrix looks up millions of names per second, and a search through the fact table takes ten times as long.
const NAME_TABLE: [u8; 512] = {
    assert!(FACTS.len() < 256, "a fact is numbered by one byte");
    let mut table = [u8::MAX; 512];
    let mut index = 0;
    while index < FACTS.len() {
        let mut bucket = hash_name_to_bucket(FACTS[index].name);
        while table[bucket] != u8::MAX {
            bucket = (bucket + 1) % table.len();
        }
        table[bucket] = index as u8;
        index += 1;
    }
    table
};

/// FNV-1a, reduced to an index in [`NAME_TABLE`].
const fn hash_name_to_bucket(name: &str) -> usize {
    let bytes = name.as_bytes();
    let mut hash = 0x811c_9dc5_u32;
    let mut index = 0;
    while index < bytes.len() {
        hash = (hash ^ bytes[index] as u32).wrapping_mul(0x0100_0193);
        index += 1;
    }
    ((hash ^ (hash >> 16)) % 512) as usize
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_fact_is_found_by_its_index_and_name() {
        for (index, def) in FACTS.iter().enumerate() {
            assert_eq!(def.fact as usize, index);
            assert_eq!(Fact::from_name(def.name), Some(def.fact), "{}", def.name);
        }
        assert_eq!(Fact::from_name(""), None);
        assert_eq!(Fact::from_name("vehicle.seat"), None);
    }

    #[test]
    fn set_facts_have_at_most_63_words() {
        for def in FACTS {
            if let Kind::Set(words) = def.kind {
                assert!(words.len() <= 63, "{}", def.name);
            }
        }
    }
}
