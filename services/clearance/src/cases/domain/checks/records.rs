//! Checks of what the repair records say about damage.

use super::Explanation;
use super::field::CaseValues;
use crate::cases::domain::evidence::MaintenanceEvidence;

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

/// Reports flood, fire or structural damage that the repair records show and the inspection report does not.
pub(super) fn find_damage_missed_by_inspection(values: &CaseValues<'_>) -> Option<Explanation> {
    let records = repair_records(values)?;
    let gathered = values
        .gathered
        .filter(|gathered| gathered.inspection.is_some())?;

    let kinds = [
        (records.flood, "flood", "泡水"),
        (records.fire, "fire", "火烧"),
        (records.structural, "structural", "结构损伤"),
    ];
    let (_, kind, kind_zh) = kinds.into_iter().find(|(is_on_record, kind, _)| {
        *is_on_record && !gathered.inspected_damage().any(|damage| damage == *kind)
    })?;

    Some(Explanation {
        facts: vec![("maintenance damage".to_owned(), kind.to_string())],
        en: format!("the repair records show {kind} damage, but the inspection report does not"),
        zh: format!("维修记录显示{kind_zh}，检测报告却未记载"),
    })
}

fn repair_records<'a>(values: &CaseValues<'a>) -> Option<&'a MaintenanceEvidence> {
    values.gathered?.maintenance.as_ref()
}

fn repair_records_have_finding(values: &CaseValues<'_>, code: &str) -> bool {
    repair_records(values)
        .is_some_and(|records| records.findings.iter().any(|finding| finding.code == code))
}
