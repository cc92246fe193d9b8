//! Facts by dotted name, listed by a marketplace or known by a service.

use std::collections::BTreeMap;

use serde_json::Value;
use tongguan_facts::Fact;
use tongguan_vocabulary::evidence::known_set_members;
use tongguan_vocabulary::evidence::{self, GatheredEvidence};
use tongguan_vocabulary::{Vin, latin_name_of_make};

/// Facts by dotted name, such as `vehicle.first_registered`. Unknown facts are absent.
pub(crate) type Facts = BTreeMap<String, Value>;

/// A fact that the listing and a service state differently.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct FactContradiction {
    pub(crate) fact: String,
    pub(crate) listed: String,
    pub(crate) known: String,
    pub(crate) source: &'static str,
}

/// Flattens nested objects to dotted names: `{"vehicle": {"make": "BYD"}}` becomes `vehicle.make`. If a fact is given both
/// nested and dotted, the dotted one wins, because it sorts last.
pub(crate) fn flatten_facts(facts: impl IntoIterator<Item = (String, Value)>) -> Facts {
    let mut facts: Vec<_> = facts.into_iter().collect();
    facts.sort_by(|(left, _), (right, _)| left.cmp(right));

    let mut flat = Vec::with_capacity(facts.len());
    for (name, value) in facts {
        insert_flattened_fact(name, value, &mut flat);
    }
    Facts::from_iter(flat)
}

/// Inserts a fact into `flat`, or each member of an object under `name.member`. An object with `has` or `not` is the value of a
/// set fact and stays whole; null is dropped.
fn insert_flattened_fact(name: String, value: Value, flat: &mut Vec<(String, Value)>) {
    match value {
        Value::Object(mut inner)
            if !(inner.is_empty() || inner.contains_key("has") || inner.contains_key("not")) =>
        {
            inner.sort_keys();
            for (part, value) in inner {
                insert_flattened_fact([name.as_str(), &part].join("."), value, flat);
            }
        }
        Value::Null => {}
        value => {
            flat.push((name, value));
        }
    }
}

/// Overwrites the `facts` of a seller's listing with what the registry, the inspection and the maintenance records say about
/// the car. Returns each fact on which the listing and one of these sources disagree.
pub(crate) fn merge_evidence_into_facts(
    facts: &mut Facts,
    vin: Vin,
    gathered: &GatheredEvidence,
) -> Vec<FactContradiction> {
    let mut contradictions = Vec::new();
    if let Some(vehicle) = &gathered.vehicle {
        contradictions.extend(override_with_service_facts(
            facts,
            evidence::vehicle_facts(vin, vehicle),
            "registry",
        ));
    }
    if let Some(inspection) = &gathered.inspection {
        let service_facts = evidence::inspection_facts(inspection);
        contradictions.extend(override_with_service_facts(
            facts,
            service_facts,
            "inspection",
        ));
    }
    if let Some(records) = &gathered.maintenance {
        let service_facts = evidence::maintenance_facts(records);
        contradictions.extend(override_with_service_facts(
            facts,
            service_facts,
            "maintenance",
        ));
    }

    // The steps above find the contradictions. This one sets the final values, from all sources together.
    facts.extend(evidence::facts_from_evidence(vin, gathered));

    // Damage is merged from several sources, so it is compared only after the merge.
    let listed = facts.get(Fact::Damage.name()).cloned();
    evidence::merge_declared_facts(facts, &Facts::new(), gathered);
    if let Some((listed, recorded)) = listed.zip(facts.get(Fact::Damage.name()))
        && listed != *recorded
    {
        let inspected = gathered.inspection.as_ref();
        contradictions.push(FactContradiction {
            fact: Fact::Damage.name().to_owned(),
            listed: fact_value_to_text(&listed),
            known: fact_value_to_text(recorded),
            source: match inspected {
                Some(inspection) if !inspection.damage.is_empty() => "inspection",
                _ if gathered
                    .vehicle
                    .as_ref()
                    .is_some_and(|vehicle| !vehicle.history.damage.is_empty()) =>
                {
                    "registry"
                }
                _ => "maintenance",
            },
        });
    }

    contradictions
}

/// Adds facts from a service, which replace those of the listing. Returns the differences.
fn override_with_service_facts(
    facts: &mut Facts,
    service_facts: Facts,
    service_name: &'static str,
) -> Vec<FactContradiction> {
    let mut contradictions = Vec::new();
    for (fact, value) in service_facts {
        if let Some(listed) = facts
            .get(&fact)
            .filter(|listed| !fact_values_agree(&fact, listed, &value))
        {
            contradictions.push(FactContradiction {
                fact: fact.clone(),
                listed: fact_value_to_text(listed),
                known: fact_value_to_text(&value),
                source: service_name,
            });
        }

        facts.insert(fact, value);
    }
    contradictions
}

/// True if the value of a fact in a listing is compatible with the value that a service has recorded. Text is compared ignoring
/// case, and a date agrees with a more precise one: `2021` agrees with `2021-03-15`.
fn fact_values_agree(fact_name: &str, listed: &Value, recorded: &Value) -> bool {
    match (listed, recorded) {
        (Value::Number(listed), Value::Number(recorded)) => listed.as_f64() == recorded.as_f64(),
        // A listing may give a date as the number of its year.
        (Value::Number(year), Value::String(recorded)) => recorded
            .strip_prefix(&year.to_string())
            .is_some_and(|rest| rest.is_empty() || rest.starts_with('-')),
        // A listing may name the make in Chinese; the registry has its Latin name.
        (Value::String(listed), Value::String(recorded)) if fact_name == Fact::Make.name() => {
            latin_name_of_make(listed).is_some_and(|listed| listed.eq_ignore_ascii_case(recorded))
        }
        (Value::String(listed), Value::String(recorded)) => {
            let is_more_precise = |long: &str, short: &str| {
                long.strip_prefix(short)
                    .is_some_and(|rest| rest.starts_with('-'))
            };
            listed.eq_ignore_ascii_case(recorded)
                || is_more_precise(listed, recorded)
                || is_more_precise(recorded, listed)
        }
        // A listing may describe a set only in part, by members that it `has` and members that it has `not`.
        (Value::Object(bounds), Value::Array(recorded)) => {
            let excluded = bounds.get("not").map_or(&[][..], known_set_members);
            let has_all_members = known_set_members(listed)
                .iter()
                .all(|member| recorded.contains(member));
            let has_excluded_member = excluded.iter().any(|member| recorded.contains(member));
            has_all_members && !has_excluded_member
        }
        _ => listed == recorded,
    }
}

/// Returns the value of a fact as text.
pub(crate) fn fact_value_to_text(value: &Value) -> String {
    value
        .as_str()
        .map_or_else(|| value.to_string(), str::to_owned)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn flat_facts(value: Value) -> Facts {
        flatten_facts(value.as_object().unwrap().clone())
    }

    #[test]
    fn nested_and_dotted_facts_are_equal_and_null_is_dropped() {
        let nested = flat_facts(
            json!({"vehicle": {"seats": 5, "emission_standard": {"china": "china.6b"}, "doors": null}}),
        );
        let dotted =
            flat_facts(json!({"vehicle.seats": 5, "vehicle.emission_standard.china": "china.6b"}));
        assert_eq!(nested, dotted);
        assert_eq!(
            flat_facts(json!({"registry.prohibited": {"has": [], "not": []}})).len(),
            1
        );
    }

    #[test]
    fn set_fact_with_a_not_list_is_not_flattened() {
        let bounds = json!({"not": ["flood"]});
        let facts = flat_facts(json!({"vehicle": {"damage": bounds}}));
        assert_eq!(facts["vehicle.damage"], bounds);
    }

    #[test]
    fn make_in_chinese_and_year_as_number_do_not_contradict_the_registry() {
        let mut facts =
            flat_facts(json!({"vehicle.make": "大众牌", "vehicle.first_registered": 2019}));
        let known = |make: &str, day: &str| {
            flat_facts(json!({"vehicle.make": make, "vehicle.first_registered": day}))
        };
        let same = known("Volkswagen", "2019-01-15");
        assert_eq!(
            override_with_service_facts(&mut facts.clone(), same, "registry"),
            []
        );
        let other = known("BMW", "2018-01-15");
        assert_eq!(
            override_with_service_facts(&mut facts, other, "registry").len(),
            2
        );
    }

    #[test]
    fn duplicate_fact_flattens_to_the_same_value_in_any_key_order() {
        let nested = || ("vehicle".to_owned(), json!({"seats": 5}));
        let dotted = || ("vehicle.seats".to_owned(), json!(7));
        for order in [[nested(), dotted()], [dotted(), nested()]] {
            assert_eq!(flatten_facts(order)["vehicle.seats"], 7);
        }
    }

    #[test]
    fn recorded_damage_overrides_a_clean_listing() {
        let mut facts =
            flat_facts(json!({"vehicle.damage": [], "vehicle.battery_soh_percent": 96}));
        let gathered = GatheredEvidence {
            findings: Vec::new(),
            other_reports: tongguan_vocabulary::evidence::OtherReports::default(),
            vehicle: None,
            inspection: Some(evidence::Inspection {
                battery_soh_percent: Some(82.4),
                ..Default::default()
            }),
            maintenance: Some(evidence::Maintenance {
                outcome: "found".into(),
                flood: true,
                ..Default::default()
            }),
            stored_answers: Vec::new(),
        };

        let contradictions =
            merge_evidence_into_facts(&mut facts, "LSVWY4180KN246094".parse().unwrap(), &gathered);

        assert_eq!(facts["vehicle.damage"], json!(["flood"]));
        assert_eq!(facts["vehicle.battery_soh_percent"], json!(82.4));
        let contradicted: Vec<&str> = contradictions
            .iter()
            .map(|contradiction| contradiction.fact.as_str())
            .collect();
        assert_eq!(
            contradicted,
            ["vehicle.battery_soh_percent", "vehicle.damage"]
        );
    }

    #[test]
    fn service_fact_overrides_listing_and_reports_contradiction() {
        let mut facts = flat_facts(
            json!({"vehicle.seats": 5, "vehicle.first_registered": "2019-01", "vehicle.make": "vw", "trip.arrival": "2026-05-01"}),
        );
        let known = flat_facts(
            json!({"vehicle.seats": 7.0, "vehicle.first_registered": "2019-01-15", "vehicle.make": "Volkswagen", "vehicle.doors": 5}),
        );

        let contradictions = override_with_service_facts(&mut facts, known, "registry");

        assert_eq!(contradictions.len(), 1);
        assert_eq!(
            (
                contradictions[0].fact.as_str(),
                contradictions[0].listed.as_str(),
                contradictions[0].known.as_str()
            ),
            ("vehicle.seats", "5", "7.0")
        );
        assert_eq!(facts["vehicle.first_registered"], "2019-01-15");
        assert_eq!(facts["trip.arrival"], "2026-05-01");
        assert_eq!(facts.len(), 5);
    }
}
