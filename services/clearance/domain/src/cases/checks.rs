//! Checks for contradictions: values of a case that cannot all be true, or that a person should look at.
//!
//! `table` holds one entry per check, and `field` the values that checks compare. To add a check, add an entry.
//! Each contradiction becomes a reason of the decision, with all compared values.

mod field;
mod files;
mod inspected;
mod records;
mod self_declared;
mod table;

use time::Date;
use tongguan_vocabulary::evidence::FindingKind;
use tongguan_vocabulary::stored_text::{join_named_value, split_named_value};

pub use self::inspected::{find_age_limit_of_report, list_inspected_damage};
pub(crate) use self::table::{
    FILE_NOT_SEEN, FILE_NOT_STORED, FINDING_ON_PAPER, INSPECTED_DAMAGE, REPORT_TOO_OLD,
};
use super::case::{Case, Trip};
use super::evidence::{FactMap, GatheredEvidence, RuleReason};
use super::reason::{BilingualSentence, Reason, ReasonSeverity};
use super::reconcile::{Difference, Severity};
use super::verdict::{RuleEffect, RuleVerdict};
use field::{CaseValues, CheckedField};

/// Prefix of the rule id in every reason that comes from a check.
pub const RULE_ID_PREFIX: &str = "CHECK-";

/// Version of the checks, stored with every decision. Decisions made before the checks existed have version 0.
///
/// Increase it by one when you add checks. Each check names its first version, so that old decisions are replayed with their own
/// checks.
pub const VERSION: u32 = 10;

/// The first version that sees what corrections took back, and that looks at the files of all needed documents.
const SEES_CORRECTIONS_SINCE: u32 = 5;

/// The first version that leaves settled readings out, and measures a rise from the registry.
const SEES_SETTLED_READINGS_SINCE: u32 = 8;

/// The first version that compares declared damage with the inspection report.
const SEES_DECLARED_DAMAGE_SINCE: u32 = 10;

/// Code of the document that shows an exporter's filing.
pub const FILING_APPROVAL: &str = "filing-approval";
/// Code of the document that shows a car's emission stage.
pub const EMISSION_CERTIFICATE: &str = "emission-certificate";

/// Severity of a contradiction. It determines who can still release the vehicle.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ContradictionSeverity {
    /// Impossible: two officers must agree to release the vehicle.
    Impossible,
    /// Doubtful: an officer decides.
    Doubtful,
    /// Unusual: the decision mentions it.
    Unusual,
}

/// The step that resolves a contradiction.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Remedy {
    /// The exporter corrects the trip.
    Trip,
    /// Nothing is wrong: the exporter applies later, or ships earlier.
    Wait,
    /// The registration certificate is read again and the registry corrected.
    Registration,
    /// The inspection body corrects its report, or tests again.
    Inspection,
    /// The exporter explains it in a document with this code; an officer reads the document and decides.
    Document(&'static str),
    /// An inspection body other than the exporter inspects the car.
    ThirdParty,
    /// The exporter attaches each document's own file.
    OwnFiles,
    /// The exporter attaches a scan that can be read.
    ReadableFile,
    /// The exporter attaches the scan of a valid paper.
    ValidPaper,
    /// The exporter uploads the files, or an authority's officer says that the papers were seen.
    StoredFile,
    /// The uploader confirms that the file shows the paper.
    ConfirmedFile,
    /// The exporter answers the question about its list.
    Answer,
    /// Only a person's decision.
    Decision,
}

/// The comparison that a check makes.
#[derive(Debug, Clone, Copy)]
enum CheckRule {
    /// The second date is before the first.
    Order(CheckedField, CheckedField),
    /// More than this number of days lie between two dates.
    DaysApart(CheckedField, CheckedField, i64),
    /// The number of years between two dates is outside this range.
    YearsApart(CheckedField, CheckedField, [i32; 2]),
    /// The first number is above the second.
    Above(CheckedField, CheckedField),
    /// A number is outside its limits, for the selected vehicles.
    Outside(CheckedField, [f64; 2], VehicleSelector),
    /// A value is stated, although the selected vehicles cannot have one.
    Stated(CheckedField, VehicleSelector),
    /// The date is before the year in which such vehicles first existed.
    Before(CheckedField, i32, VehicleSelector),
    /// For comparisons that no other variant expresses: returns the compared values and the sentence in both languages.
    Custom(fn(&CaseValues<'_>) -> Option<Explanation>),
}

/// Selects all vehicles, or those whose field holds one of the given words.
#[derive(Debug, Clone, Copy)]
enum VehicleSelector {
    All,
    Matching(CheckedField, &'static [&'static str]),
}

/// Compared values, each as `name = value`, and the explanation in English and Chinese.
#[derive(Debug, Clone, PartialEq, Eq)]
struct Explanation {
    facts: Vec<(String, String)>,
    en: String,
    zh: String,
}

/// One check.
#[derive(Debug, Clone, Copy)]
struct ConsistencyCheck {
    id: &'static str,
    since: u32,
    severity: ContradictionSeverity,
    rule: CheckRule,
    remedy: Remedy,
}

/// A detected contradiction.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Contradiction {
    /// Id of the check, such as `ARRIVAL-BEFORE-DEPARTURE`.
    pub check: &'static str,
    /// Severity, after an explanation by the exporter was taken into account.
    pub severity: ContradictionSeverity,
    /// The step that resolves it.
    pub remedy: Remedy,
    /// The field to check first.
    pub field: &'static str,
    /// The name and the value of everything that was compared.
    pub facts: Vec<(String, String)>,
    /// Explanation in English.
    pub en: String,
    /// Explanation in Chinese.
    pub zh: String,
}

impl Contradiction {
    /// False for a car that only waits for the day of its application, and for the checks that compare no values.
    pub fn is_difference_in_papers(&self) -> bool {
        self.remedy != Remedy::Wait
            && ![
                table::BLANK_FILE,
                FILE_NOT_STORED,
                FILE_NOT_SEEN,
                table::LIST_UNCLEAR,
                table::OBSOLETE_SCAN,
                FINDING_ON_PAPER,
                table::FINDING_TAKEN_BACK,
                INSPECTED_DAMAGE,
                REPORT_TOO_OLD,
            ]
            .contains(&self.check)
    }
}

/// Finds all contradictions in the evidence of a case, with the checks of this version.
pub fn find_contradictions(
    version: u32,
    case: &Case,
    gathered: &GatheredEvidence,
    facts: &FactMap,
) -> Vec<Contradiction> {
    // Version 0 stands for a decision that was made before any check existed.
    if version == 0 {
        return Vec::new();
    }
    run_consistency_checks(
        version,
        &CaseValues::from_case(version, case, gathered, facts),
    )
}

/// Finds impossible dates in a planned trip.
pub fn find_impossible_dates(trip: &Trip) -> Vec<Contradiction> {
    let mut contradictions = run_consistency_checks(VERSION, &CaseValues::from_trip(trip));
    contradictions
        .retain(|contradiction| contradiction.severity == ContradictionSeverity::Impossible);
    contradictions
}

/// True if this is the id of a reason that the days of a trip cannot be right.
pub fn is_impossible_trip(rule_id: &str) -> bool {
    table::CHECKS.iter().any(|check| {
        check.remedy == Remedy::Trip
            && check.severity == ContradictionSeverity::Impossible
            && rule_id.strip_prefix(RULE_ID_PREFIX) == Some(check.id)
    })
}

/// True if this is the id of the reason that a needed document has no stored file.
pub fn is_about_missing_file(rule_id: &str) -> bool {
    rule_id.strip_prefix(RULE_ID_PREFIX) == Some(FILE_NOT_STORED)
}

/// True if this is the id of a reason that the repair records show damage.
pub fn is_about_repair_records(rule_id: &str) -> bool {
    rule_id.starts_with("CHECK-RECORDS-")
}

/// True if this is the id of the reason that an inspection report states flood, fire or structural damage.
pub fn is_inspected_damage(rule_id: &str) -> bool {
    rule_id.strip_prefix(RULE_ID_PREFIX) == Some(INSPECTED_DAMAGE)
}

/// True if this reason asks about damage in a report that its body has not taken back. That includes a report on paper
/// which the exporter has replaced.
pub fn asks_about_reported_damage(rule: &RuleReason) -> bool {
    let check = rule.rule.strip_prefix(RULE_ID_PREFIX);
    let cites_damage = rule
        .facts
        .iter()
        .filter_map(|fact| split_named_value(fact))
        .any(|(_, code)| FindingKind::from_code(code).to_damage().is_some());

    cites_damage && matches!(check, Some(INSPECTED_DAMAGE | FINDING_ON_PAPER))
}

/// True if an officer's answer to this reason, in a decision with this version of the checks, holds only for the values that it
/// cites. A further report can add a graver drop or finding.
pub fn is_answered_by_value(version: u32, rule_id: &str) -> bool {
    version >= SEES_CORRECTIONS_SINCE
        && matches!(
            rule_id.strip_prefix("CHECK-"),
            Some(
                table::ODOMETER_WENT_BACK
                    | table::ODOMETER_ROSE
                    | table::FINDING_TAKEN_BACK
                    | table::OBSOLETE_SCAN
                    | INSPECTED_DAMAGE
            )
        )
}

/// Returns a contradiction if the licence, and with it the certificate, ends before the planned departure.
pub fn check_licence_covers_departure(trip: &Trip, licence_end: Date) -> Option<Contradiction> {
    let contradictions =
        run_consistency_checks(VERSION, &CaseValues::from_licensed_trip(trip, licence_end));
    contradictions
        .into_iter()
        .find(|contradiction| contradiction.check == table::SHORT_LICENCE)
}

/// Runs every check that exists in this version of the checks, and returns the contradictions. If the exporter attached the
/// explanation that a check asks for, an officer decides on it.
fn run_consistency_checks(version: u32, values: &CaseValues<'_>) -> Vec<Contradiction> {
    let mut contradictions = Vec::new();
    for check in table::CHECKS.iter().filter(|check| check.since <= version) {
        let Some((explanation, field)) = check.rule.find_violation(values) else {
            continue;
        };

        let is_explained =
            matches!(check.remedy, Remedy::Document(code) if values.has_document(code));
        let (severity, remedy) = if !is_explained {
            (check.severity, check.remedy)
        } else if version <= 1 {
            // In version 1, the exporter's own explanation was enough.
            (ContradictionSeverity::Unusual, check.remedy)
        } else {
            (check.severity, Remedy::Decision)
        };

        contradictions.push(Contradiction {
            check: check.id,
            severity,
            remedy,
            field,
            facts: explanation.facts,
            en: explanation.en,
            zh: explanation.zh,
        });
    }
    contradictions
}

impl CheckRule {
    /// Tests the values of a case against this rule, whose variant names the contradiction to look for. If it is found, returns
    /// the explanation and the name of the field to correct (empty for a custom rule). `None` if the values are consistent or one
    /// is unknown.
    fn find_violation(&self, values: &CaseValues<'_>) -> Option<(Explanation, &'static str)> {
        match self {
            Self::Order(first, second) => {
                let first_value = values.date_of(first)?;
                let second_value = values.date_of(second)?;
                // A date may be known only to the month, so the order is wrong only if even the latest possible second date is
                // too early.
                let is_broken = second_value.last() < first_value.first();
                is_broken.then(|| {
                    let en = format!(
                        "{} {second_value} lies before {} {first_value}",
                        second.en, first.en
                    );
                    let zh = format!("{}{second_value}早于{}{first_value}", second.zh, first.zh);
                    (
                        Explanation::from_fields(values, &[first, second], en, zh),
                        second.name,
                    )
                })
            }

            Self::DaysApart(first, second, max) => {
                let first_value = values.date_of(first)?;
                let second_value = values.date_of(second)?;
                // The fewest days that can lie between two dates that may be known only to the month.
                let days = (second_value.first() - first_value.last()).whole_days();
                (days > *max).then(|| {
                    let en = format!(
                        "{} {second_value} lies {days} days after {} {first_value}, more than {max}",
                        second.en, first.en
                    );
                    let zh = format!(
                        "{}{second_value}距{}{first_value}达{days}天，超过{max}天",
                        second.zh, first.zh
                    );
                    (Explanation::from_fields(values, &[first, second], en, zh), second.name)
                })
            }

            Self::YearsApart(first, second, [min, max]) => {
                let first_value = values.year_of(first)?;
                let second_value = values.year_of(second)?;
                let years_apart = second_value - first_value;
                let is_broken = !(*min..=*max).contains(&years_apart);
                is_broken.then(|| {
                    let first_value = values.display_text_of(first);
                    let second_value = values.display_text_of(second);
                    let en = format!(
                        "{} {second_value} does not fit {} {first_value}",
                        second.en, first.en
                    );
                    let zh = format!("{}{second_value}与{}{first_value}不符", second.zh, first.zh);
                    (
                        Explanation::from_fields(values, &[first, second], en, zh),
                        second.name,
                    )
                })
            }

            Self::Above(first, second) => {
                let is_broken = values.number_of(first)? > values.number_of(second)?;
                is_broken.then(|| {
                    let first_value = values.display_text_of(first);
                    let second_value = values.display_text_of(second);
                    let en = format!(
                        "{} {first_value} is above {} {second_value}",
                        first.en, second.en
                    );
                    let zh = format!("{}{first_value}大于{}{second_value}", first.zh, second.zh);
                    (
                        Explanation::from_fields(values, &[first, second], en, zh),
                        first.name,
                    )
                })
            }

            Self::Outside(field, [min, max], selector) => {
                let is_broken = !(*min..=*max).contains(&values.number_of(field)?);
                let (selector_en, selector_zh) = selector.describe_if_selected(values)?;
                is_broken.then(|| {
                    let value = values.display_text_of(field);
                    let en = format!(
                        "{} {value} is outside {min} to {max}{selector_en}",
                        field.en
                    );
                    let zh = format!("{selector_zh}{}{value}超出{min}至{max}", field.zh);
                    (
                        Explanation::from_fields(values, &selector.fields_to_quote(field), en, zh),
                        field.name,
                    )
                })
            }

            Self::Stated(field, selector) => {
                let value = values.display_text_of(field);
                let (selector_en, selector_zh) = selector.describe_if_selected(values)?;
                (!value.is_empty()).then(|| {
                    let en = format!(
                        "{} {value} is stated{selector_en}, which has none",
                        field.en
                    );
                    let zh = format!("{selector_zh}不应有{}，却填写了{value}", field.zh);
                    (
                        Explanation::from_fields(values, &selector.fields_to_quote(field), en, zh),
                        field.name,
                    )
                })
            }

            Self::Before(field, year, selector) => {
                let day = values.date_of(field)?;
                let (selector_en, selector_zh) = selector.describe_if_selected(values)?;
                (day.last().year() < *year).then(|| {
                    let en = format!("{} {day} lies before {year}{selector_en}", field.en);
                    let zh = format!("{selector_zh}{}{day}早于{year}年", field.zh);
                    (
                        Explanation::from_fields(values, &selector.fields_to_quote(field), en, zh),
                        field.name,
                    )
                })
            }

            Self::Custom(find) => find(values).map(|explanation| (explanation, "")),
        }
    }
}

impl VehicleSelector {
    /// The English and Chinese phrases that name the selected vehicles in a message, such as " for category M1"; `None` if the
    /// selector does not select this vehicle.
    fn describe_if_selected(&self, values: &CaseValues<'_>) -> Option<(String, String)> {
        match self {
            Self::All => Some((String::new(), String::new())),
            Self::Matching(field, selected_codes) => {
                let code = values
                    .text_of(field)
                    .filter(|code| selected_codes.contains(code))?;
                let english = format!(" for {} {code}", field.en);
                let chinese = format!("{}{code}的", field.zh);
                Some((english, chinese))
            }
        }
    }

    /// The fields to quote in a message: the one that selected the vehicle, if any, and the checked one.
    fn fields_to_quote<'a>(&'a self, field: &'a CheckedField) -> Vec<&'a CheckedField> {
        match self {
            Self::All => vec![field],
            Self::Matching(which, _) => vec![which, field],
        }
    }
}

impl Explanation {
    /// Builds an explanation that quotes the values of these fields.
    fn from_fields(
        values: &CaseValues<'_>,
        fields: &[&CheckedField],
        en: String,
        zh: String,
    ) -> Self {
        Self {
            facts: fields
                .iter()
                .map(|field: &&CheckedField| {
                    (field.name.to_string(), values.display_text_of(field))
                })
                .collect(),
            en,
            zh,
        }
    }
}

impl Remedy {
    /// Who resolves the contradiction and how, in English and Chinese.
    fn responsible_party_and_instruction(self) -> (&'static str, BilingualSentence) {
        let (who, en, zh) = match self {
            Self::Trip => (
                "exporter",
                "correct the trip and submit again",
                "请更正行程后重新提交",
            ),
            Self::Wait => (
                "exporter",
                "apply for the licence later, or ship earlier",
                "请推迟申领许可证，或提前发运",
            ),
            Self::Registration => (
                "exporter",
                "compare the registration certificate and correct the registry",
                "请核对登记证书并更正登记信息",
            ),
            Self::Inspection => (
                "inspection_body",
                "have the inspection body correct its report or test again",
                "请由检测机构更正报告或重新检测",
            ),
            Self::ThirdParty => (
                "inspection_body",
                "have a third party inspect the car",
                "请由第三方检测机构检测",
            ),
            Self::OwnFiles => (
                "exporter",
                "attach each document as its own file",
                "请分别上传每份单证的文件",
            ),
            Self::ReadableFile => (
                "exporter",
                "attach a readable scan in its place",
                "请改传清晰的扫描件",
            ),
            Self::ValidPaper => (
                "exporter",
                "have the valid paper signed, and attach its scan",
                "请签署现行有效的单证并上传其扫描件",
            ),
            Self::StoredFile => (
                "exporter",
                "upload each file, or show the papers to the authority",
                "请上传各份文件，或向主管部门出示单证",
            ),
            Self::ConfirmedFile => (
                "exporter",
                "confirm that the file shows the paper, or attach it as JPEG or PNG",
                "请确认文件内容确为该单证，或改传JPEG、PNG文件",
            ),
            Self::Answer => (
                "exporter",
                "say in the car's declared history whether it applies",
                "请在车辆的“清单注明的问题”中确认是否属实",
            ),
            Self::Document(code) => {
                let en = format!("attach a written explanation with evidence ({code})");
                let zh = format!("请提交书面说明和证据（{code}）");
                return ("exporter", BilingualSentence { en, zh });
            }
            Self::Decision => ("authority", "an officer must look at it", "须由人工审核"),
        };
        (who, BilingualSentence::new(en, zh))
    }
}

impl From<Contradiction> for Reason {
    fn from(contradiction: Contradiction) -> Self {
        let (responsible_party, remedy) = contradiction.remedy.responsible_party_and_instruction();
        // The effect determines who can waive the reason: `Require` needs two officers, `Refer` one. The fallback text tells the
        // exporter so.
        let (severity, effect, fallback_en, fallback_zh) = match contradiction.severity {
            ContradictionSeverity::Impossible => (
                ReasonSeverity::NeedsInformation,
                RuleEffect::Require,
                "; otherwise two officers decide",
                "；否则须由两名人员共同决定",
            ),
            ContradictionSeverity::Doubtful if contradiction.remedy == Remedy::Decision => {
                (ReasonSeverity::NeedsInformation, RuleEffect::Refer, "", "")
            }
            ContradictionSeverity::Doubtful => (
                ReasonSeverity::NeedsInformation,
                RuleEffect::Refer,
                "; otherwise an officer decides",
                "；否则由人工决定",
            ),
            ContradictionSeverity::Unusual => {
                (ReasonSeverity::Informational, RuleEffect::Warn, "", "")
            }
        };

        let missing_documents = match contradiction.remedy {
            Remedy::Document(code) if severity == ReasonSeverity::NeedsInformation => {
                vec![code.to_owned()]
            }
            _ => Vec::new(),
        };

        Self {
            severity,
            rule: RuleReason {
                rule: format!("{RULE_ID_PREFIX}{}", contradiction.check),
                verdict: RuleVerdict::Violated,
                effect,
                decisive: severity == ReasonSeverity::NeedsInformation,
                en: format!("{}: {}{fallback_en}", contradiction.en, remedy.en),
                zh: format!("{}：{}{fallback_zh}", contradiction.zh, remedy.zh),
                confidence: "high".to_owned(),
                facts: contradiction
                    .facts
                    .iter()
                    .map(|(name, value)| join_named_value(name, value))
                    .collect(),
                missing_documents,
                cure: responsible_party.to_owned(),
                ..RuleReason::default()
            },
        }
    }
}

impl From<Contradiction> for Difference {
    fn from(contradiction: Contradiction) -> Self {
        let severity = match contradiction.severity {
            ContradictionSeverity::Impossible | ContradictionSeverity::Doubtful => {
                Severity::Blocking
            }
            ContradictionSeverity::Unusual => Severity::Note,
        };

        let (expected_source, expected) = contradiction.facts.first().cloned().unwrap_or_default();
        let (actual_source, actual) = contradiction.facts.last().cloned().unwrap_or_default();

        Self {
            field: contradiction.field.to_owned(),
            severity,
            expected_source,
            expected,
            actual_source,
            actual,
            message: Reason::from(contradiction).rule.en,
            document: None,
        }
    }
}

#[cfg(test)]
mod tests;
