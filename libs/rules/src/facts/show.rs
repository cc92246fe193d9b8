//! Formats facts as text for people, and as canonical JSON for replay.

use std::sync::LazyLock;

use serde::ser::SerializeMap;
use serde::{Serialize, Serializer};
use serde_json::{Value, json};
use tongguan_facts::words::word_names;
use tongguan_facts::{FACTS, Fact, Kind};

use super::{Document, Facts};
use crate::bilingual::Bilingual;
use crate::day;
use crate::emission::Stage;
use crate::slot::Slot;

/// A fact in readable form.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct FactDisplay {
    /// Its dotted name.
    pub fact: &'static str,
    /// Its English name.
    pub en: &'static str,
    /// Its Chinese name.
    pub zh: &'static str,
    /// Its value as written, or `None` where nothing is known.
    pub value: Option<String>,
}

impl Facts {
    /// A fact with its names and its value.
    pub fn show(&self, fact: Fact) -> FactDisplay {
        let definition = fact.def();
        let value = self.is_known(fact).then(|| match self.json_value(fact) {
            Value::String(text) => text,
            other => other.to_string(),
        });
        FactDisplay {
            fact: definition.name,
            en: definition.en,
            zh: definition.zh,
            value,
        }
    }

    /// A fact's value in plain words; `None` if nothing is known.
    pub(crate) fn describe(&self, fact: Fact) -> Option<Bilingual> {
        if !self.is_known(fact) {
            return None;
        }

        let slot = self.slot(fact);
        Some(match fact.kind() {
            Kind::Flag if slot.lo == 1 => Bilingual::new("yes", "是"),
            Kind::Flag => Bilingual::new("no", "否"),
            Kind::Code(words) => {
                let word = words.get(slot.lo as usize).copied().unwrap_or_default();
                let (en, zh) = word_names(words, word);
                Bilingual::new(en, zh)
            }
            Kind::Set(words) => describe_set_members(words, slot),
            _ => {
                let value = self.show(fact).value.unwrap_or_default();
                Bilingual::new(value.clone(), value)
            }
        })
    }

    /// All known facts as a JSON object with one key per fact, sorted by key.
    pub fn to_json(&self) -> Value {
        // Serialising plain data with string keys cannot fail.
        serde_json::to_value(self).unwrap_or_default()
    }

    /// The value of one fact in its canonical JSON form.
    fn json_value(&self, fact: Fact) -> Value {
        serde_json::to_value(CanonicalFactValue(self, fact)).unwrap_or_default()
    }
}

/// The name of a fact with its value, such as `seats: 5`.
pub(crate) fn format_name_and_value(fact: Fact, value: &Bilingual) -> Bilingual {
    let definition = fact.def();
    Bilingual::new(
        [definition.en, ": ", &value.en].concat(),
        [definition.zh, "：", &value.zh].concat(),
    )
}

/// All keys of the canonical form, sorted. The key `documents` belongs to no fact.
static KEYS: LazyLock<Vec<(&str, Option<Fact>)>> = LazyLock::new(|| {
    let facts = FACTS.iter().map(|def| (def.name, Some(def.fact)));
    let mut keys: Vec<(&str, Option<Fact>)> = facts.chain([("documents", None)]).collect();
    keys.sort_unstable_by_key(|(key, _)| *key);
    keys
});

/// Writes the canonical form, which records contain: see [`Facts::to_json`].
impl Serialize for Facts {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut object = serializer.serialize_map(None)?;
        for (key, fact) in &*KEYS {
            match fact {
                Some(fact) if self.is_known(*fact) => {
                    object.serialize_entry(key, &CanonicalFactValue(self, *fact))?;
                }
                None if !self.documents.is_empty() => {
                    object.serialize_entry(key, self.documents())?;
                }
                _ => {}
            }
        }
        object.end()
    }
}

/// The value of a fact in the canonical form.
struct CanonicalFactValue<'a>(&'a Facts, Fact);

impl Serialize for CanonicalFactValue<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Self(facts, fact) = *self;
        let slot = facts.slot(fact);
        match fact.kind() {
            Kind::Flag => serializer.serialize_bool(slot.lo == 1),
            Kind::Int(..) => serializer.serialize_i64(slot.lo),
            // Decimal numbers are stored in thousandths.
            Kind::Number(..) if slot.lo % 1_000 == 0 => serializer.serialize_i64(slot.lo / 1_000),
            Kind::Number(..) => serializer.serialize_f64(slot.lo as f64 / 1_000.0),
            Kind::Date => serializer.serialize_str(&day::format_interval(slot)),
            Kind::Code(words) => words.get(slot.lo as usize).serialize(serializer),
            Kind::Set(words) if slot.is_exact() => {
                words_in_bit_mask(words, slot.lo).serialize(serializer)
            }
            Kind::Set(words) => {
                // `lo` is the bit mask of the certain members, and `hi` that of the possible members.
                let bounds = json!({ "has": words_in_bit_mask(words, slot.lo), "not": words_in_bit_mask(words, !slot.hi) });
                bounds.serialize(serializer)
            }
            Kind::Country | Kind::Text => facts.text(fact).serialize(serializer),
            Kind::Stage(family) => {
                let Slot { lo, hi } = slot;
                serializer.collect_str(&Stage { family, lo, hi })
            }
        }
    }
}

/// The members of a set in plain words, and whether the others are known.
fn describe_set_members(words: &'static [&'static str], slot: Slot) -> Bilingual {
    // For a set, `lo` is the bit mask of its certain members, and `hi` that of its possible members.
    let present = join_word_names(words, slot.lo);
    let absent = join_word_names(words, !slot.hi);

    let has_no_certain_member = slot.lo == 0;
    match (slot.is_exact(), has_no_certain_member) {
        (true, true) => Bilingual::new("none", "无"),
        (true, false) => present,
        (false, true) => Bilingual::new(
            format!("not {}; the rest not known", absent.en),
            format!("无{}，其余未知", absent.zh),
        ),
        (false, false) => Bilingual::new(
            format!("{}; the rest not known", present.en),
            format!("{}，其余未知", present.zh),
        ),
    }
}

/// Names the words whose bits are set in the mask, as a readable list in both languages.
fn join_word_names(words: &'static [&'static str], bit_mask: i64) -> Bilingual {
    let (en, zh): (Vec<&str>, Vec<&str>) = words_in_bit_mask(words, bit_mask)
        .into_iter()
        .map(|word| word_names(words, word))
        .unzip();
    Bilingual::new(en.join(", "), zh.join("、"))
}

/// The words whose bits are set in the mask.
fn words_in_bit_mask(words: &[&'static str], bit_mask: i64) -> Vec<&'static str> {
    words
        .iter()
        .enumerate()
        .filter(|(index, _)| bit_mask >> index & 1 == 1)
        .map(|(_, word)| *word)
        .collect()
}

/// Writes a document without dates as its code.
impl Serialize for Document {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if self.latest_possible_issue_day().is_none() && self.expires.is_none() {
            return serializer.serialize_str(&self.code);
        }

        let mut object = serializer.serialize_map(None)?;
        object.serialize_entry("code", &self.code)?;
        for (key, date) in [
            ("issued", self.issued),
            ("seen", self.seen),
            ("expires", self.expires),
        ] {
            if let Some(date) = date {
                object.serialize_entry(key, &date.to_string())?;
            }
        }
        object.end()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn canonical_json_of_facts_is_stable() {
        let input = json!({
            "vehicle": { "seats": 5, "power_kw": 110.5, "stolen": false, "first_registered": "2019-05" },
            "vehicle.damage": { "has": ["flood"], "not": ["fire"] },
            "documents": ["ke-cor", { "code": "commercial-invoice", "issued": "2026-05" }],
            "trip.destination": "KE",
        });
        let facts = Facts::from_json(&input).unwrap();
        assert_eq!(
            serde_json::to_string(&facts).unwrap(),
            r#"{"documents":[{"code":"commercial-invoice","issued":"2026-05"},"ke-cor"],"trip.destination":"KE","vehicle.damage":{"has":["flood"],"not":["fire"]},"vehicle.first_registered":"2019-05","vehicle.power_kw":110.5,"vehicle.seats":5,"vehicle.stolen":false}"#
        );
    }
}
