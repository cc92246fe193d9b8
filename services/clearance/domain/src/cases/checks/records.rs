//! Checks of what the repair records and the exporter say about damage.

use serde_json::Value;
use tongguan_facts::Fact;
use tongguan_vocabulary::evidence::known_set_members;

use super::field::CaseValues;
use super::{Explanation, SEES_DECLARED_DAMAGE_SINCE};
use crate::cases::evidence::MaintenanceEvidence;

/// A kind of damage that an inspection report must not lack.
struct GraveDamage {
    code: &'static str,
    zh: &'static str,
    /// The words of `vehicle.damage` that state it.
    words: &'static [&'static str],
    is_on_record: fn(&MaintenanceEvidence) -> bool,
}

const GRAVE_DAMAGE: [GraveDamage; 4] = [
    GraveDamage {
        code: "flood",
        zh: "泡水",
        words: &["flood", "water"],
        is_on_record: |records| records.flood,
    },
    GraveDamage {
        code: "fire",
        zh: "火烧",
        words: &["fire"],
        is_on_record: |records| records.fire,
    },
    GraveDamage {
        code: "structural",
        zh: "结构损伤",
        words: &["structural", "major_accident", "cut_chassis"],
        is_on_record: |records| records.structural,
    },
    // A total loss in the repair records holds the car whatever the report says.
    GraveDamage {
        code: "total_loss",
        zh: "全损",
        words: &["total_loss"],
        is_on_record: |_| false,
    },
];

/// Reports that the repair records show a total loss. Few markets have a rule for that, so an officer decides.
pub(super) fn find_total_loss(values: &CaseValues<'_>) -> Option<Explanation> {
    repair_records_have_finding(values, "TOTAL_LOSS").then(|| Explanation {
        facts: vec![("maintenance finding".to_owned(), "TOTAL_LOSS".to_owned())],
        en: "the repair records say that the vehicle was a total loss".to_owned(),
        zh: "维修记录显示车辆曾被认定全损".to_owned(),
    })
}

/// Reports a repair record whose wording may or may not mean serious damage.
pub(super) fn find_unclear_damage(values: &CaseValues<'_>) -> Option<Explanation> {
    repair_records_have_finding(values, "UNCLEAR_DAMAGE").then(|| Explanation {
        facts: vec![(
            "maintenance finding".to_owned(),
            "UNCLEAR_DAMAGE".to_owned(),
        )],
        en: "a repair record may mean flood, fire, total loss or structural damage".to_owned(),
        zh: "有维修记录可能涉及泡水、火烧、全损或结构损伤".to_owned(),
    })
}

/// Reports damage that the inspection report lacks, whether the repair records or the exporter state it.
pub(super) fn find_damage_missed_by_inspection(values: &CaseValues<'_>) -> Option<Explanation> {
    let gathered = values
        .gathered
        .filter(|gathered| gathered.inspection.is_some())?;
    let records = repair_records(values);
    let declared = list_declared_damage(values);

    GRAVE_DAMAGE.iter().find_map(|damage| {
        let GraveDamage { code, zh, .. } = damage;
        if gathered.inspected_damage().any(|found| found == *code) {
            return None;
        }

        let (fact, source, source_zh) = if records.is_some_and(damage.is_on_record) {
            (
                "maintenance damage",
                "the repair records show",
                "维修记录显示",
            )
        } else if damage.words.iter().any(|word| declared.contains(word)) {
            (
                "declared damage",
                "the exporter's data show",
                "出口企业申报的资料显示",
            )
        } else {
            return None;
        };
        Some(Explanation {
            facts: vec![(fact.to_owned(), (*code).to_owned())],
            en: format!(
                "{source} {} damage, but the inspection report does not",
                code.replace('_', " ")
            ),
            zh: format!("{source_zh}{zh}，检测报告却未记载"),
        })
    })
}

/// The words of `vehicle.damage` that the exporter has entered, in the registry or in the case.
fn list_declared_damage<'a>(values: &CaseValues<'a>) -> Vec<&'a str> {
    if values.version < SEES_DECLARED_DAMAGE_SINCE {
        return Vec::new();
    }

    let vehicle = values
        .gathered
        .and_then(|gathered| gathered.vehicle.as_ref());
    let in_registry = vehicle
        .into_iter()
        .flat_map(|vehicle| &vehicle.history.damage);
    let in_case = values
        .case
        .and_then(|case| case.declared.get(Fact::Damage.name()))
        .into_iter()
        .flat_map(known_set_members)
        .filter_map(Value::as_str);
    in_registry.map(String::as_str).chain(in_case).collect()
}

fn repair_records<'a>(values: &CaseValues<'a>) -> Option<&'a MaintenanceEvidence> {
    values.gathered?.maintenance.as_ref()
}

fn repair_records_have_finding(values: &CaseValues<'_>, code: &str) -> bool {
    repair_records(values)
        .is_some_and(|records| records.findings.iter().any(|finding| finding.code == code))
}
