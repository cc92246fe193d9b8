//! Joins the facts of all evidence about one vehicle, which the rule packs read.
//! Unknown values are left out, because an unknown value is not a pass.

use serde_json::{Value, json};
use tongguan_facts::Fact;

use super::codes::body_type_from_code;
use super::{
    FactMap, FindingKind, GatheredEvidence, contradicted, damage, inspection_facts,
    maintenance_facts, vehicle_facts,
};
use crate::{PartialDate, Vin};

/// Returns the facts that the evidence states, by name, without declared facts. The inspection's odometer reading takes
/// precedence over the registry's.
pub fn facts_from_evidence(vin: Vin, gathered: &GatheredEvidence) -> FactMap {
    let mut facts = FactMap::new();
    if let Some(vehicle) = &gathered.vehicle {
        facts.extend(vehicle_facts(vin, vehicle));
    }
    if let Some(inspection) = &gathered.inspection {
        facts.extend(inspection_facts(inspection));
        if inspection.verdict == "FAILED" {
            add_export_prohibition(&mut facts, "inspection_failed");
        }
    }
    let has_false_identity = gathered
        .findings
        .iter()
        .any(|finding| finding.kind == FindingKind::FalseIdentity && finding.is_established());
    if has_false_identity {
        add_export_prohibition(&mut facts, "certificate_mismatch");
    }
    if let Some(maintenance) = &gathered.maintenance {
        facts.extend(maintenance_facts(maintenance));
    }
    facts
}

/// Completes `facts`, which come from evidence, with the facts that the exporter declared. Evidence takes precedence: it
/// corrects contradicted values, and adds damage that was not declared.
pub fn merge_declared_facts(facts: &mut FactMap, declared: &FactMap, gathered: &GatheredEvidence) {
    for (name, value) in declared {
        facts.entry(name.clone()).or_insert_with(|| value.clone());
    }

    if let Some(vehicle) = &gathered.vehicle {
        vehicle.history.add_to(facts);
    }
    contradicted::correct_contradicted_facts(facts, gathered);
    damage::add_damage(facts, gathered);

    // The registered type code gives only a rough body type, so it is used only if nothing else states one.
    let body = gathered
        .vehicle
        .as_ref()
        .map_or("", |vehicle| body_type_from_code(&vehicle.vehicle_type));
    if !body.is_empty() {
        facts
            .entry(Fact::Body.name().to_owned())
            .or_insert_with(|| body.into());
    }
}

/// Adds a legal ground that forbids export, such as `inspection_failed`, to the fact `registry.prohibited`. That fact is a
/// list, or an object with the list under `has`. Does nothing if there is no data from the registry.
pub fn add_export_prohibition(facts: &mut FactMap, situation: &str) {
    let list = match facts.get_mut(Fact::Prohibitions.name()) {
        Some(Value::Object(bounds)) => bounds.get_mut("has"),
        plain_list => plain_list,
    };
    if let Some(list) = list.and_then(Value::as_array_mut)
        && !list.contains(&json!(situation))
    {
        list.push(json!(situation));
        list.sort_by(|a, b| a.as_str().cmp(&b.as_str()));
    }
}

/// Facts while they are collected. An unknown value is left out.
#[derive(Debug, Default)]
pub struct FactCollector(pub FactMap);

impl FactCollector {
    /// Sets a fact.
    pub fn set(&mut self, fact: Fact, value: impl Into<Value>) {
        self.0.insert(fact.name().to_owned(), value.into());
    }

    /// Sets a fact if its value is known.
    pub fn set_optional<T: Into<Value>>(&mut self, fact: Fact, value: Option<T>) {
        if let Some(value) = value {
            self.set(fact, value);
        }
    }

    /// Sets a fact unless its text is empty.
    pub fn set_text(&mut self, fact: Fact, value: &str) {
        if !value.is_empty() {
            self.set(fact, value);
        }
    }

    /// Sets a date if it is known.
    pub fn set_date(&mut self, fact: Fact, value: Option<PartialDate>) {
        self.set_optional(fact, value.map(|date| date.to_string()));
    }
}

/// The words that a fact with a set certainly contains. Such a fact is an exact list, or an object
/// with the lists `has` and `not`.
pub fn known_set_members(set: &Value) -> &[Value] {
    let list = set.get("has").unwrap_or(set);
    list.as_array().map_or(&[], Vec::as_slice)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::evidence::{Inspection, Maintenance, Prohibition, Vehicle};

    fn vin() -> Vin {
        "LSVWY4180KN246094".parse().unwrap()
    }

    fn sample_evidence() -> GatheredEvidence {
        GatheredEvidence {
            other_reports: crate::evidence::OtherReports::default(),
            vehicle: Some(Vehicle {
                vehicle_type: "K33".into(),
                emission_stage: "china.6b".into(),
                status_known: true,
                prohibitions: vec![Prohibition {
                    number: 2,
                    ..Prohibition::default()
                }],
                ..Vehicle::default()
            }),
            inspection: Some(Inspection {
                verdict: "FAILED".into(),
                battery_soh_percent: Some(82.4),
                ..Inspection::default()
            }),
            findings: Vec::new(),
            maintenance: Some(Maintenance {
                outcome: "found".into(),
                flood: true,
                ..Maintenance::default()
            }),
            stored_answers: Vec::new(),
        }
    }

    #[test]
    fn evidence_overrides_declared_facts() {
        let declared = FactMap::from([
            ("vehicle.battery_soh_percent".to_owned(), json!(96)),
            ("vehicle.damage".to_owned(), json!([])),
            ("vehicle.body".to_owned(), json!("estate")),
            ("vehicle.emission_standard.euro".to_owned(), json!("euro.6")),
        ]);

        let mut facts = facts_from_evidence(vin(), &sample_evidence());
        merge_declared_facts(&mut facts, &declared, &sample_evidence());

        assert_eq!(facts["vehicle.battery_soh_percent"], json!(82.4));
        assert_eq!(facts["vehicle.damage"], json!(["flood"]));
        assert_eq!(facts["vehicle.body"], "estate", "a type code is only rough");
        assert_eq!(facts["vehicle.emission_standard.euro"], "euro.6");
        assert_eq!(facts["vehicle.emission_standard.china"], "china.6b");
    }

    #[test]
    fn registered_make_is_used_only_if_it_has_a_latin_name() {
        for (registered, make) in [("宝马牌", "BMW"), ("某某牌", "Hyundai")] {
            let gathered = GatheredEvidence {
                vehicle: Some(Vehicle {
                    brand: registered.into(),
                    ..Vehicle::default()
                }),
                ..GatheredEvidence::default()
            };
            let declared = FactMap::from([("vehicle.make".to_owned(), json!("Hyundai"))]);
            let mut facts = facts_from_evidence(vin(), &gathered);
            merge_declared_facts(&mut facts, &declared, &gathered);
            assert_eq!(facts["vehicle.make"], make, "{registered}");
        }
    }

    #[test]
    fn failed_inspection_is_added_to_the_export_prohibitions() {
        let facts = facts_from_evidence(vin(), &sample_evidence());
        assert_eq!(
            facts["registry.prohibited"],
            json!(["encumbered_or_supervised", "inspection_failed"])
        );

        let mut unread = sample_evidence();
        unread.vehicle.as_mut().unwrap().status_known = false;
        assert_eq!(
            facts_from_evidence(vin(), &unread)["registry.prohibited"],
            json!({ "has": ["encumbered_or_supervised", "inspection_failed"], "not": [] })
        );
    }

    #[test]
    fn empty_evidence_yields_an_empty_set_of_facts() {
        assert!(facts_from_evidence(vin(), &GatheredEvidence::default()).is_empty());
    }
}
