//! Checks for what an inspector stated, and what a change of the registry or of the report has removed since.

use std::collections::BTreeSet;

use serde_json::{Value, json};
use time::{Date, Duration};
use tongguan_language::Language;
use tongguan_language::findings::name_finding;
use tongguan_vocabulary::evidence::{
    AttestedRegistration, FindingKind, FindingSource, summarise_findings,
};

use super::Explanation;
use super::field::{CaseValues, INSPECTED};
use crate::cases::evidence::{CarFinding, GatheredEvidence, InspectionEvidence};

/// Days for which a report without a last day counts. This is our own limit: no source says how long a report is valid.
const MAX_REPORT_AGE_DAYS: i64 = 180;
/// A last day that lies further after the test does not lift that limit, because the exporter may have typed it.
const MAX_STATED_VALIDITY_DAYS: i64 = 366;

/// The kinds of lasting damage that inspectors found.
pub fn list_inspected_damage(gathered: &GatheredEvidence) -> BTreeSet<FindingKind> {
    let damage = gathered.inspected_damage();
    damage.filter_map(FindingKind::of_damage).collect()
}

/// Reports the flood, fire or structural damage that an inspector found, in any report that stands. A paraphrase of the export
/// standard calls such damage a failure. That is too weak a source for a ban, so an officer decides.
pub(super) fn find_inspected_damage(values: &CaseValues<'_>) -> Option<Explanation> {
    let kinds = list_inspected_damage(values.gathered?);
    let name_all = |language, separator| {
        let names: Vec<String> = kinds
            .iter()
            .map(|kind| name_finding(kind.as_str(), language).to_lowercase())
            .collect();
        names.join(separator)
    };

    (!kinds.is_empty()).then(|| Explanation {
        facts: kinds
            .iter()
            .map(|kind| ("inspected damage".to_owned(), kind.as_str().to_owned()))
            .collect(),
        en: format!(
            "an inspection report states damage that the export standard may not allow ({})",
            name_all(Language::English, "; ")
        ),
        zh: format!(
            "检测报告载有出口质量标准可能不允许的损伤（{}）",
            name_all(Language::Chinese, "；")
        ),
    })
}

/// The last day on which a report without a credible last day of its own counts for an application.
pub fn find_age_limit_of_report(inspection: &InspectionEvidence) -> Option<Date> {
    let tested_on = inspection.date?.last();
    let has_credible_end = inspection.valid_until.is_some_and(|last_day| {
        (last_day.first() - tested_on).whole_days() <= MAX_STATED_VALIDITY_DAYS
    });
    (!has_credible_end).then(|| tested_on.saturating_add(Duration::days(MAX_REPORT_AGE_DAYS)))
}

/// Reports that a report without a credible last day is too old on the day of the application.
pub(super) fn find_old_report(values: &CaseValues<'_>) -> Option<Explanation> {
    let case = values.case?;
    let inspection = values.gathered?.inspection.as_ref()?;
    let tested_on = inspection.date?;
    let age_limit = find_age_limit_of_report(inspection)?;

    // A planned day that has passed does not make the report younger.
    let applied_on = case.application_date().max(case.submitted_on)?;
    let days = (applied_on - tested_on.last()).whole_days();

    (applied_on > age_limit).then(|| {
        let en = format!(
            "the inspection report of {tested_on} names no last day within a year, and is {days} days old at the application; \
             {MAX_REPORT_AGE_DAYS} days are Tongguan's own limit, not a legal one"
        );
        let zh = format!(
            "{tested_on}的检测报告未注明一年以内的有效期，至申请日已有{days}天；{MAX_REPORT_AGE_DAYS}天为本系统自定的期限，并非法定期限"
        );
        Explanation::from_fields(values, &[&INSPECTED], en, zh)
    })
}

/// Reports the values of the registry that the inspection report contradicts.
pub(super) fn find_registry_unlike_inspection(values: &CaseValues<'_>) -> Option<Explanation> {
    let gathered = values.gathered?;
    let vehicle = gathered.vehicle.as_ref()?;
    let inspection = gathered.inspection.as_ref()?;

    let mut differences = Vec::new();
    if let Some(attested) = &inspection.registration {
        let registered = AttestedRegistration {
            first_registered: vehicle.first_registered,
            manufactured: vehicle.manufactured,
            use_nature: vehicle.use_nature.clone(),
            steering: vehicle.steering.clone(),
        };
        for field in attested.find_differences(&registered) {
            differences.push(Difference {
                field,
                registered: json!(registered)[field].take(),
                inspected: json!(attested)[field].take(),
            });
        }
    }
    if let Some((registered, tested)) = vehicle.axle_count.zip(inspection.axles)
        && registered != tested
    {
        differences.push(Difference {
            field: "axles",
            registered: registered.into(),
            inspected: tested.into(),
        });
    }
    if differences.is_empty() {
        return None;
    }

    let (en, zh): (Vec<_>, Vec<_>) = differences.iter().map(Difference::describe).unzip();
    Some(Explanation {
        facts: differences.iter().flat_map(Difference::to_facts).collect(),
        en: en.join("; "),
        zh: zh.join("；"),
    })
}

/// Reports the findings of withdrawn and superseded reports, and those under earlier VINs. An exporter may control the account of a
/// body that it invited.
pub(super) fn find_retracted_findings(values: &CaseValues<'_>) -> Option<Explanation> {
    let gathered = values.gathered?;
    let stands = |kind| gathered.findings.iter().any(|finding| finding.kind == kind);
    let under_earlier_vins = values
        .case?
        .earlier_evidence
        .findings
        .iter()
        .filter(|finding| !stands(finding.kind));
    let retracted: Vec<_> = gathered
        .other_reports
        .retracted_findings
        .iter()
        .chain(under_earlier_vins)
        .collect();
    let name_all = |language| -> Vec<&str> {
        retracted
            .iter()
            .map(|finding| name_finding(finding.kind.as_str(), language))
            .collect()
    };

    (!retracted.is_empty()).then(|| Explanation {
        facts: cite_findings("retracted finding", retracted.iter().copied()),
        en: format!(
            "a report with a finding was withdrawn or superseded, or names an earlier VIN of the car ({})",
            name_all(Language::English).join("; ")
        ),
        zh: format!(
            "载有问题的检测报告已被撤回、更正，或记在原车架号下（{}）",
            name_all(Language::Chinese).join("；")
        ),
    })
}

fn cite_findings<'a>(
    label: &str,
    findings: impl IntoIterator<Item = &'a CarFinding>,
) -> Vec<(String, String)> {
    findings
        .into_iter()
        .map(|finding| {
            (
                format!("{label} {}", finding.day()),
                finding.kind.as_str().to_string(),
            )
        })
        .collect()
}

/// Reports the findings of reports on paper that the rules do not judge, because another report counts as the inspection.
pub(super) fn find_findings_of_other_papers(values: &CaseValues<'_>) -> Option<Explanation> {
    let (case, gathered) = (values.case?, values.gathered?);

    let mut judged = gathered.findings.clone();
    if let Some(report) = case.counting_paper_report(gathered) {
        judged.extend(report.to_findings(FindingSource::Exporter));
    }

    let mut findings = summarise_findings(case.paper_findings(&case.earlier_evidence));
    findings.retain(|finding| judged.iter().all(|other| other.kind != finding.kind));
    let name_all = |language| {
        let names: Vec<String> = findings
            .iter()
            .map(|finding| {
                format!(
                    "{} {}",
                    finding.day(),
                    name_finding(finding.kind.as_str(), language)
                )
            })
            .collect();
        names.join("; ")
    };

    (!findings.is_empty()).then(|| Explanation {
        facts: cite_findings("finding on paper", &findings),
        en: format!(
            "a report on paper was entered with a finding that the present report lacks ({})",
            name_all(Language::English)
        ),
        zh: format!(
            "该车录入过载有问题的纸质检测报告（{}），现行报告未记载该问题",
            name_all(Language::Chinese)
        ),
    })
}

struct Difference {
    field: &'static str,
    registered: Value,
    inspected: Value,
}

impl Difference {
    /// The difference in English and in Chinese.
    fn describe(&self) -> (String, String) {
        let (en, zh) = match self.field {
            "first_registered" => ("the first registration", "初次登记日期"),
            "manufactured" => ("the ex-factory date", "出厂日期"),
            "use_nature" => ("the use", "使用性质"),
            "steering" => ("the steering side", "方向盘位置"),
            "axles" => ("the number of axles", "车轴数"),
            field => (field, field),
        };
        let Self {
            registered,
            inspected,
            ..
        } = self;
        (
            format!(
                "{en} is {registered} in the registry, but {inspected} in the inspection report"
            ),
            format!("{zh}登记为{registered}，检测报告却记载为{inspected}"),
        )
    }

    fn to_facts(&self) -> [(String, String); 2] {
        let Self {
            field,
            registered,
            inspected,
        } = self;
        [
            (format!("vehicle.{field}"), registered.to_string()),
            (format!("inspection.{field}"), inspected.to_string()),
        ]
    }
}
