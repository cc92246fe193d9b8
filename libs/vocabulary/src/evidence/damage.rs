//! Merges damage shown by the evidence into the declared damage, so that a declared "none" never hides a record.

use serde_json::{Value, json};
use tongguan_facts::Fact;

use super::known_set_members;

use super::{FactMap, GatheredEvidence};

/// Name of the fact that holds damage.
pub const DAMAGE_FACT: &str = Fact::Damage.name();

/// Merges the damage that repair records and the inspection show into the fact `vehicle.damage`.
pub(super) fn add_damage(facts: &mut FactMap, gathered: &GatheredEvidence) {
    let evident_damage = damage_in_evidence(gathered);
    if evident_damage.is_empty() {
        return;
    }

    let shown = json!({ "has": evident_damage, "not": [] });
    let combined_damage = merge_damage(facts.get(DAMAGE_FACT), &shown);
    facts.insert(DAMAGE_FACT.to_owned(), combined_damage);
}

/// Adds the kinds of damage that are present in `shown` to those in `known`. Each value is either a complete list, or an object
/// with the kinds that are present (`has`) and ruled out (`not`). The result has the form of `known`, if there is one.
pub fn merge_damage(known: Option<&Value>, shown: &Value) -> Value {
    let Some(known) = known else {
        return shown.clone();
    };

    let mut present = known_set_members(known).to_vec();
    for kind in known_set_members(shown).to_vec() {
        if !present.contains(&kind) {
            present.push(kind);
        }
    }
    if known.is_array() {
        return Value::Array(present);
    }

    let mut absent = known["not"].as_array().cloned().unwrap_or_default();
    absent.retain(|kind| !present.contains(kind));
    json!({ "has": present, "not": absent })
}

impl GatheredEvidence {
    /// The kinds of damage that inspectors found, in the current report or an earlier one. A kind may occur twice.
    pub fn inspected_damage(&self) -> impl Iterator<Item = &str> {
        // Evidence that an earlier release gathered has no findings.
        let current = self.inspection.iter().flat_map(|report| &report.damage);
        let established = self
            .findings
            .iter()
            .filter(|finding| finding.is_established())
            .filter_map(|finding| finding.kind.to_damage());

        current
            .map(String::as_str)
            .chain(established.map(|kind| -> &str { kind }))
    }
}

/// The kinds of damage that the inspections and the repair records show, sorted and without duplicates.
fn damage_in_evidence(gathered: &GatheredEvidence) -> Vec<&str> {
    let mut kinds: Vec<&str> = gathered.inspected_damage().collect();

    if let Some(records) = &gathered.maintenance {
        let is_total_loss = records
            .findings
            .iter()
            .any(|finding| finding.code == "TOTAL_LOSS");
        let signs = [
            (is_total_loss, "total_loss"),
            (records.structural, "structural"),
            (records.flood, "flood"),
            (records.fire, "fire"),
        ];
        kinds.extend(
            signs
                .into_iter()
                .filter(|(is_shown, _)| *is_shown)
                .map(|(_, kind)| kind),
        );
    }

    kinds.sort_unstable();
    kinds.dedup();
    kinds
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::evidence::{Inspection, Maintenance};

    fn merged_with_declared(declared: Option<Value>) -> Value {
        let mut facts: FactMap = declared
            .map(|value| (DAMAGE_FACT.to_owned(), value))
            .into_iter()
            .collect();
        let gathered = GatheredEvidence {
            other_reports: crate::evidence::OtherReports::default(),
            vehicle: None,
            findings: Vec::new(),
            inspection: Some(Inspection {
                damage: vec!["structural".into()],
                ..Inspection::default()
            }),
            maintenance: Some(Maintenance {
                flood: true,
                ..Maintenance::default()
            }),
            stored_answers: Vec::new(),
        };
        add_damage(&mut facts, &gathered);
        facts[DAMAGE_FACT].clone()
    }

    #[test]
    fn declared_no_damage_does_not_hide_recorded_damage() {
        assert_eq!(
            merged_with_declared(Some(json!([]))),
            json!(["flood", "structural"])
        );
        assert_eq!(
            merged_with_declared(Some(json!(["hail"]))),
            json!(["hail", "flood", "structural"])
        );
    }

    #[test]
    fn other_kinds_of_damage_stay_unknown_when_one_is_recorded() {
        assert_eq!(
            merged_with_declared(None),
            json!({ "has": ["flood", "structural"], "not": [] })
        );
        let bounds = json!({ "has": ["flood"], "not": ["structural", "fire"] });
        assert_eq!(
            merged_with_declared(Some(bounds)),
            json!({ "has": ["flood", "structural"], "not": ["fire"] })
        );
    }
}
