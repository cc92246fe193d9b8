//! Findings about a history for rules and people, with the records and words that show them.

use std::collections::{BTreeMap, BTreeSet};

use tongguan_damage::{Certainty, RepairEventKind, RepairEventMention, find_repair_event_mentions};
use tongguan_language::{Message, message};

use super::keywords::mentions_regular_service;
use super::odometer::{OdometerAnalysis, Timeline, Verdict};
use super::other_car::ODOMETER_UNLIKE_THE_REST;
use super::provider::ReportedDamage;
use super::record::{RecordUsage, RepairRecord, counted_records};

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum FindingCode {
    OdometerRollback,
    OdometerOneReading,
    MeterReplaced,
    HistoryGap,
    StructuralRepair,
    FloodRepair,
    FireRepair,
    TotalLoss,
    /// A text may mean flood, fire, total loss or structural damage, so a person must read it.
    UnclearDamage,
    AirbagRepair,
    TractionBatteryReplaced,
    EngineReplaced,
    RecordChanged,
    RecordVanished,
    NewCarPattern,
    OtherCarRows,
    /// Like `OtherCarRows`, but some of the rows may show that the odometer was turned back at a sale.
    OtherPlateRows,
    CommercialUse,
    UnusualPace,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum FindingSeverity {
    Note,
    Warning,
    Serious,
}

impl FindingCode {
    pub(crate) fn severity(self) -> FindingSeverity {
        match self {
            Self::OdometerRollback
            | Self::FloodRepair
            | Self::FireRepair
            | Self::TotalLoss
            | Self::StructuralRepair
            | Self::RecordVanished => FindingSeverity::Serious,
            Self::OdometerOneReading
            | Self::UnclearDamage
            | Self::AirbagRepair
            | Self::EngineReplaced
            | Self::RecordChanged
            | Self::NewCarPattern
            | Self::OtherPlateRows
            | Self::MeterReplaced => FindingSeverity::Warning,
            Self::HistoryGap
            | Self::TractionBatteryReplaced
            | Self::OtherCarRows
            | Self::CommercialUse
            | Self::UnusualPace => FindingSeverity::Note,
        }
    }

    /// The finding in one sentence.
    pub(crate) fn message(self) -> Message {
        match self {
            Self::OdometerRollback => message!("maintenance-finding-odometer-rollback"),
            Self::OdometerOneReading => message!("maintenance-finding-odometer-one-reading"),
            Self::MeterReplaced => message!("maintenance-finding-meter-replaced"),
            Self::HistoryGap => message!("maintenance-finding-history-gap"),
            Self::StructuralRepair => message!("maintenance-finding-structural-repair"),
            Self::FloodRepair => message!("maintenance-finding-flood-repair"),
            Self::FireRepair => message!("maintenance-finding-fire-repair"),
            Self::TotalLoss => message!("maintenance-finding-total-loss"),
            Self::UnclearDamage => message!("maintenance-finding-unclear-damage"),
            Self::AirbagRepair => message!("maintenance-finding-airbag-repair"),
            Self::TractionBatteryReplaced => {
                message!("maintenance-finding-traction-battery-replaced")
            }
            Self::EngineReplaced => message!("maintenance-finding-engine-replaced"),
            Self::RecordChanged => message!("maintenance-finding-record-changed"),
            Self::RecordVanished => message!("maintenance-finding-record-vanished"),
            Self::NewCarPattern => message!("maintenance-finding-new-car-pattern"),
            Self::OtherCarRows => message!("maintenance-finding-other-car-rows"),
            Self::OtherPlateRows => message!("maintenance-finding-other-plate-rows"),
            Self::CommercialUse => message!("maintenance-finding-commercial-use"),
            Self::UnusualPace => message!("maintenance-finding-unusual-pace"),
        }
    }
}

/// A noteworthy fact in a maintenance history, such as flood repairs, with the records that show it.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Finding {
    pub(crate) code: FindingCode,
    /// Keys of the records that show the finding.
    pub(crate) records: Vec<String>,
    /// Words in the records that show the finding.
    pub(crate) words: Vec<String>,
}

impl Finding {
    fn without_keywords(code: FindingCode, records: Vec<String>) -> Self {
        Self {
            code,
            records,
            words: Vec::new(),
        }
    }
}

/// Changes between two fetches of a history.
#[derive(Debug, Clone, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub(crate) struct HistoryChanges {
    /// Current keys of records whose content changed.
    pub(crate) changed: Vec<String>,
    /// Former keys of records that vanished.
    pub(crate) vanished: Vec<String>,
    /// Keys and identities of records that partial answers left out.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) left_out: Vec<(String, String)>,
}

/// Finds the records that changed or vanished between two responses of one source. A record's `key` hashes its whole
/// content and its `identity` only the visit, so the same identity under a new key is an edited record.
///
/// Only a full response proves that a record vanished. Records that a partial one lacks are remembered in
/// [`HistoryChanges::left_out`], and passed back in as `left_out` for the next comparison.
pub(crate) fn detect_record_changes(
    previous: &[RepairRecord],
    left_out: &[(String, String)],
    current: &[RepairRecord],
    is_full_answer: bool,
) -> HistoryChanges {
    let listed = previous
        .iter()
        .map(|record| (&record.key, &record.identity));
    let left_out = left_out.iter().map(|(key, identity)| (key, identity));

    let mut changes = HistoryChanges::default();
    for (key, identity) in listed.chain(left_out) {
        if current.iter().any(|record| record.key == *key) {
            continue;
        }
        match current.iter().find(|record| record.identity == *identity) {
            Some(record) => changes.changed.push(record.key.clone()),
            None if is_full_answer => changes.vanished.push(key.clone()),
            None => changes.left_out.push((key.clone(), identity.clone())),
        }
    }
    changes
}

/// Kilometres up to which a registered car still looks new. Half of registrations abroad accept no more. The pattern on the
/// customs side is at most 50 km within three months; 500 leaves room for transport and storage.
const NEW_CAR_KM: u32 = 500;
/// Days after its first registration in which a car without odometer readings can still look new.
const NEW_CAR_DAYS: i64 = 365;
/// More days than these between two records are a finding.
const MAX_GAP_DAYS: u32 = 731;

/// Collects all findings about a history, the most serious first: from the odometer analysis, from changes between
/// responses, and from the repair texts.
pub(crate) fn collect_findings(
    records: &[RepairRecord],
    timeline: &Timeline,
    analysis: &OdometerAnalysis,
    changes: &HistoryChanges,
    longest_gap_days: u32,
    is_history_complete: bool,
) -> Vec<Finding> {
    let mut findings = Vec::new();
    let mut add_if = |applies: bool, code, record_keys: Vec<String>| {
        if applies {
            findings.push(Finding::without_keywords(code, record_keys));
        }
    };

    add_if(
        analysis.verdict == Verdict::Rollback,
        FindingCode::OdometerRollback,
        vec![],
    );
    add_if(
        analysis.verdict == Verdict::OneReading,
        FindingCode::OdometerOneReading,
        vec![],
    );
    add_if(
        longest_gap_days > MAX_GAP_DAYS,
        FindingCode::HistoryGap,
        vec![],
    );
    add_if(
        !changes.changed.is_empty(),
        FindingCode::RecordChanged,
        changes.changed.clone(),
    );
    add_if(
        !changes.vanished.is_empty(),
        FindingCode::RecordVanished,
        changes.vanished.clone(),
    );

    let excluded_keys: Vec<String> = records
        .iter()
        .filter(|record| record.usage == RecordUsage::SetAside)
        .map(|record| record.key.clone())
        .collect();
    add_if(
        !excluded_keys.is_empty(),
        finding_code_for_excluded_records(records),
        excluded_keys,
    );

    add_if(!analysis.pace.is_empty(), FindingCode::UnusualPace, vec![]);
    add_if(
        is_history_complete && looks_like_new_car(records, timeline, analysis),
        FindingCode::NewCarPattern,
        vec![],
    );

    findings.extend(collect_findings_from_repair_texts(records));
    let replacement_in_texts = findings
        .iter()
        .any(|finding| finding.code == FindingCode::MeterReplaced);
    if analysis.verdict == Verdict::MeterReplaced && !replacement_in_texts {
        findings.push(Finding::without_keywords(
            FindingCode::MeterReplaced,
            vec![],
        ));
    }

    sort_by_severity(&mut findings);
    findings
}

/// Adds the damage that a provider concludes, unless the records show it already.
pub(crate) fn add_reported_damage(findings: &mut Vec<Finding>, damage: &[ReportedDamage]) {
    for code in damage.iter().copied().map(FindingCode::from) {
        if !findings.iter().any(|finding| finding.code == code) {
            findings.push(Finding::without_keywords(code, Vec::new()));
        }
    }
    sort_by_severity(findings);
}

fn sort_by_severity(findings: &mut [Finding]) {
    findings.sort_by_key(|finding| std::cmp::Reverse(finding.code.severity() as u8));
}

/// Chooses the finding for records that were excluded as another car's. It is a warning if they could hide a rollback.
fn finding_code_for_excluded_records(records: &[RepairRecord]) -> FindingCode {
    let contradicts_odometer = records
        .iter()
        .flat_map(|record| &record.standing_codes)
        .any(|code| code == ODOMETER_UNLIKE_THE_REST);

    if contradicts_odometer {
        FindingCode::OtherPlateRows
    } else {
        FindingCode::OtherCarRows
    }
}

/// Searches the repair texts of the car's records for damage and major repairs. Returns one finding for each kind, with the
/// records and words that show it.
fn collect_findings_from_repair_texts(records: &[RepairRecord]) -> Vec<Finding> {
    // A folded record repeats a visit, but may describe other jobs of it.
    let mentions: Vec<(&RepairRecord, RepairEventMention)> = records
        .iter()
        .filter(|record| record.usage != RecordUsage::SetAside)
        .flat_map(|record| {
            let mentions = record.texts().flat_map(find_repair_event_mentions);
            mentions.map(move |mention| (record, mention))
        })
        .collect();

    let certain_events: BTreeSet<RepairEventKind> = mentions
        .iter()
        .filter(|(_, mention)| mention.certainty == Certainty::Certain)
        .map(|(_, mention)| mention.indicator)
        .collect();

    let mut findings: BTreeMap<FindingCode, Finding> = BTreeMap::new();
    for (record, mention) in mentions {
        // A doubtful mention counts as certain if another text states the same event. Otherwise doubtful damage goes to a
        // person, and other doubtful events, such as a replaced engine, are dropped.
        let code = if certain_events.contains(&mention.indicator) {
            FindingCode::from(mention.indicator)
        } else if mention.indicator.is_damage() {
            FindingCode::UnclearDamage
        } else {
            continue;
        };

        let finding = findings
            .entry(code)
            .or_insert_with(|| Finding::without_keywords(code, Vec::new()));
        if finding.records.last() != Some(&record.key) {
            finding.records.push(record.key.clone());
        }
        if !finding.words.iter().any(|word| word == mention.word) {
            finding.words.push(mention.word.to_owned());
        }
    }

    findings.into_values().collect()
}

impl From<RepairEventKind> for FindingCode {
    fn from(indicator: RepairEventKind) -> Self {
        match indicator {
            RepairEventKind::Structural => Self::StructuralRepair,
            RepairEventKind::Flood => Self::FloodRepair,
            RepairEventKind::Fire => Self::FireRepair,
            RepairEventKind::TotalLoss => Self::TotalLoss,
            RepairEventKind::Airbag => Self::AirbagRepair,
            RepairEventKind::Battery => Self::TractionBatteryReplaced,
            RepairEventKind::Engine => Self::EngineReplaced,
            RepairEventKind::Meter => Self::MeterReplaced,
            RepairEventKind::Commercial => Self::CommercialUse,
        }
    }
}

/// True if a registered car has no regular service and hardly any mileage, like a new car that was registered only for
/// export.
fn looks_like_new_car(
    records: &[RepairRecord],
    timeline: &Timeline,
    analysis: &OdometerAnalysis,
) -> bool {
    let Some(registered) = timeline.first_registered else {
        return false;
    };
    if registered.first() > timeline.as_of {
        return false;
    }

    let is_hardly_driven = match analysis.last_shown_km {
        Some(km) => km <= NEW_CAR_KM,
        // Without a reading, only a recently registered car can look new. An old car without readings just has no history.
        None => (timeline.as_of - registered.last()).whole_days() <= NEW_CAR_DAYS,
    };

    is_hardly_driven
        && !counted_records(records).any(|record| record.texts().any(mentions_regular_service))
}

#[cfg(test)]
mod tests;
