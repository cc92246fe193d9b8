//! Keeps the export prohibitions that a listing states about its own car, even if the services know of none.
//!
//! A register can be out of date, and nobody gains by calling their own car stolen.

use serde_json::Value;
use tongguan_facts::Fact;
use tongguan_vocabulary::evidence::known_set_members;

use super::Facts;

/// Facts that count against a car or its exporter if they are true.
const PROHIBITING_FLAGS: [&str; 7] = [
    Fact::OdometerTampered.name(),
    Fact::Stolen.name(),
    Fact::Encumbered.name(),
    Fact::CustomsSupervision.name(),
    Fact::Deregistered.name(),
    Fact::FloodOnRecord.name(),
    Fact::FireOnRecord.name(),
];

/// Sets whose words can bar a car. The listed damage is never replaced, so it is not among them.
const PROHIBITING_SETS: [&str; 2] = [Fact::StatusLetters.name(), Fact::Prohibitions.name()];

/// The police status letter of a car without any entry.
const NORMAL_STATUS: &str = "A";

/// Copies into `merged` every fact by which a seller's listing bars its own car from export, such as `vehicle.stolen`. Such an
/// admission counts even if the services' records, which otherwise override the listing, are clean.
pub(crate) fn keep_listed_prohibitions(listed: &Facts, merged: &mut Facts) {
    for flag in PROHIBITING_FLAGS {
        if listed.get(flag) == Some(&Value::Bool(true)) {
            merged.insert(flag.to_owned(), true.into());
        }
    }

    for set in PROHIBITING_SETS {
        let (Some(listed), Some(merged)) = (listed.get(set), merged.get_mut(set)) else {
            continue;
        };
        for member in known_set_members(listed) {
            if member != NORMAL_STATUS {
                add_set_member(merged, member);
            }
        }
    }
}

/// Adds a word to a set-valued fact, which is an exact list or an object with the lists `has` and `not`. The word leaves the
/// list `not`.
fn add_set_member(set: &mut Value, word: &Value) {
    if known_set_members(set).contains(word) {
        return;
    }

    let list = match set {
        Value::Object(bounds) => {
            if let Some(Value::Array(excluded)) = bounds.get_mut("not") {
                excluded.retain(|excluded| excluded != word);
            }
            bounds.entry("has").or_insert(Value::Array(Vec::new()))
        }
        exact => exact,
    };
    if let Value::Array(words) = list {
        words.push(word.clone());
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn facts(facts: Value) -> Facts {
        serde_json::from_value(facts).unwrap()
    }

    #[test]
    fn theft_and_seizure_in_a_listing_override_a_clean_registry() {
        let listed = facts(json!({
            "vehicle.stolen": true,
            "registry.encumbered": false,
            "registry.status": { "has": ["C"] },
            "registry.prohibited": ["sealed_or_seized"],
        }));
        let mut merged = facts(json!({
            "vehicle.stolen": false,
            "registry.encumbered": true,
            "registry.status": ["A"],
            "registry.prohibited": { "has": [], "not": ["sealed_or_seized"] },
        }));

        keep_listed_prohibitions(&listed, &mut merged);

        let expected = facts(json!({
            "vehicle.stolen": true,
            "registry.encumbered": true,
            "registry.status": ["A", "C"],
            "registry.prohibited": { "has": ["sealed_or_seized"], "not": [] },
        }));
        assert_eq!(merged, expected);
    }
}
