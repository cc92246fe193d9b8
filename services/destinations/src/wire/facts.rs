//! Decodes facts from a `google.protobuf.Struct` and checks them against the fact schema.

use pbjson_types::value::Kind;
use pbjson_types::{Struct, Value};
use tongguan_rpc::{Violations, wire};
use tongguan_rules::{FACTS, Fact, FactError, FactSet, Facts};
use tongguan_vocabulary::FieldFault;

/// Maximum number of names for one vehicle: each fact of the schema in two parts, such as `has` and `not` of a set.
const MAX_NAMES: usize = 2 * FACTS.len();
/// Maximum number of errors that are listed. gRPC sends them in trailers, which clients limit to 16 KiB.
const MAX_LISTED_ERRORS: usize = 50;

/// Decodes facts and adds derived ones. Reports every error under `field`.
pub(crate) fn decode_facts(
    violations: &mut Violations,
    field: &str,
    facts: Option<Struct>,
) -> Option<Facts> {
    let facts = violations.required(field, facts)?;

    let names = count_fact_names(&facts);
    if names > MAX_NAMES {
        violations.add(
            field,
            FieldFault::too_many(
                MAX_NAMES,
                format!("has {names} names; at most {MAX_NAMES} are taken"),
            ),
        );
        return None;
    }

    // Try the fast reader first. If it meets anything unusual or invalid, the slower JSON reader below starts over, and
    // lists the errors.
    let mut reader = FastFactReader::default();
    if reader.read_object(&facts).is_some() {
        reader.facts.derive_implied_facts();
        return Some(reader.facts);
    }

    let mut facts = wire::value_to_json(facts.into());
    // A `Struct` is a hash map, so sort by name to list errors in a fixed order.
    facts.sort_all_objects();
    match Facts::from_json(&facts) {
        Ok(mut facts) => {
            facts.derive_implied_facts();
            Some(facts)
        }
        Err(faults) => {
            let unlisted = faults.len().saturating_sub(MAX_LISTED_ERRORS);
            for FactError { path, fault } in faults.into_iter().take(MAX_LISTED_ERRORS) {
                violations.add(format!("{field}.{path}"), fault);
            }
            violations.check(unlisted == 0, field, || {
                FieldFault::further_faults(format!("has {unlisted} more faults"))
            });
            None
        }
    }
}

/// Counts the names in facts, including names in nested objects.
fn count_fact_names(facts: &Struct) -> usize {
    let count_nested = |value: &Value| match &value.kind {
        Some(Kind::StructValue(inner)) => count_fact_names(inner),
        _ => 0,
    };
    facts.fields.len() + facts.fields.values().map(count_nested).sum::<usize>()
}

/// Fast path for valid facts, without a conversion to JSON, which costs more than the evaluation.
///
/// Stops at the first unusual value. [`Facts::from_json`] then reads all facts and lists the errors.
#[derive(Default)]
struct FastFactReader {
    facts: Facts,
    /// Facts that were read. If one is stated twice (flat and nested), the JSON path decides, because a hash map has no fixed
    /// order.
    stated: FactSet,
    path: String,
}

/// Accepts an emission stage of any family.
const EMISSION_STANDARD: &str = "vehicle.emission_standard";
const EMISSION_STAGES: [Fact; 4] = [
    Fact::EmissionChina,
    Fact::EmissionEuro,
    Fact::EmissionJapan,
    Fact::EmissionUs,
];

impl FastFactReader {
    /// Reads every member of an object, and extends the dotted path by its key. `None` means that the JSON path must take
    /// over.
    fn read_object(&mut self, object: &Struct) -> Option<()> {
        let parent_len = self.path.len();
        for (key, value) in &object.fields {
            if parent_len > 0 {
                self.path.push('.');
            }
            self.path.push_str(key);
            self.read_value(value)?;
            self.path.truncate(parent_len);
        }
        Some(())
    }

    /// Sets the fact at the current path, or descends into a group of facts. `None` means that the JSON path must take over.
    fn read_value(&mut self, value: &Value) -> Option<()> {
        let fact = Fact::from_name(&self.path);
        // This one name can set the emission stage of any family, so all of them count as stated.
        if self.path == EMISSION_STANDARD {
            EMISSION_STAGES
                .into_iter()
                .try_for_each(|fact| self.mark_fact_as_stated(fact))?;
        } else if let Some(fact) = fact {
            self.mark_fact_as_stated(fact)?;
        }

        match (value.kind.as_ref()?, fact) {
            (Kind::BoolValue(flag), Some(fact)) => self.facts.set_flag(fact, *flag).ok(),
            (Kind::StringValue(text), Some(fact)) => self.facts.set_text(fact, text).ok(),
            (Kind::NumberValue(number), Some(fact)) => match wire::as_integer(*number) {
                Some(int) => self.facts.set_int(fact, int).ok(),
                None => self.facts.set_number(fact, *number).ok(),
            },
            // Only the JSON path knows whether an empty object is a valid group.
            (Kind::StructValue(inner), None)
                if !(self.path.is_empty() || inner.fields.is_empty()) =>
            {
                self.read_object(inner)
            }
            // Lists, documents, emission stages of any family and bounds of sets are rare, so they use the general reader.
            _ => {
                let value = wire::value_to_json(value.clone());
                self.facts.read_fact(&self.path, &value).ok()
            }
        }
    }

    /// Notes that a fact was stated. Returns `None` if it was stated before.
    fn mark_fact_as_stated(&mut self, fact: Fact) -> Option<()> {
        let is_first = !self.stated.contains(fact);
        self.stated.insert(fact);
        is_first.then_some(())
    }
}

/// Converts a JSON object to a `Struct`.
pub(crate) fn encode_facts(value: &serde_json::Value) -> Struct {
    wire::object(value.as_object().into_iter().flatten())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fast_path_reads_the_same_facts_as_the_json_path() {
        let cases = [
            serde_json::json!({}),
            serde_json::json!({ "vehicle": { "seats": 5, "power_kw": 81.5, "stolen": false, "first_registered": "2019-03" } }),
            serde_json::json!({ "vehicle.category": "M1", "vehicle.emission_standard": ["china.6b", "euro.6"], "trip": {} }),
            serde_json::json!({ "vehicle.emission_standard": { "china": "china.6b" }, "vehicle.model_year": 2021 }),
            serde_json::json!({ "vehicle.damage": { "has": ["fire"], "not": ["flood"] }, "vehicle.manufactured": 2019 }),
            serde_json::json!({ "vehicle.equipment": [], "documents": ["invoice", { "code": "coc", "issued": "2026-01" }] }),
            serde_json::json!({ "vehicle": null, "trip.arrival": null }),
        ];

        for case in cases {
            let mut reader = FastFactReader::default();
            let fast_result = reader.read_object(&encode_facts(&case));
            let json_result = Facts::from_json(&case);
            if fast_result.is_some() {
                assert_eq!(Ok(reader.facts), json_result, "{case}");
            }
        }
    }

    #[test]
    fn fact_stated_twice_falls_back_to_the_json_path() {
        for facts in [
            serde_json::json!({ "vehicle": { "seats": 5 }, "vehicle.seats": 6 }),
            serde_json::json!({ "vehicle.emission_standard": "euro.6", "vehicle.emission_standard.euro": "euro.5" }),
        ] {
            assert!(
                FastFactReader::default()
                    .read_object(&encode_facts(&facts))
                    .is_none()
            );
        }
    }

    #[test]
    fn invalid_facts_fall_back_to_the_json_path() {
        for facts in [
            serde_json::json!({ "vehicle.seats": -1 }),
            serde_json::json!({ "vehicle.seat": 1 }),
            serde_json::json!({ "vehicle.odometer_km": 0.5 }),
            serde_json::json!({ "vehicle": 3 }),
            serde_json::json!({ "vehicle.seats": { "a": { "b": 1 } } }),
            serde_json::json!({ "documents": { "code": "coc" } }),
            serde_json::json!({ "nothing": {} }),
            serde_json::json!({ "": { "vehicle.seats": 5 } }),
        ] {
            assert!(
                FastFactReader::default()
                    .read_object(&encode_facts(&facts))
                    .is_none()
            );
        }
    }
}
