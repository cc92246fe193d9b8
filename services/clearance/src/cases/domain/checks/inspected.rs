//! Checks for what an inspector stated, and what a change of the registry or of the report has removed since.

use serde_json::{Value, json};
use tongguan_language::Language;
use tongguan_language::findings::name_finding;
use tongguan_vocabulary::evidence::{AttestedRegistration, FindingSource};

use super::Explanation;
use super::field::CaseValues;
use crate::cases::domain::evidence::InspectionEvidence;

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

/// Reports the findings of withdrawn and superseded reports, of reports on paper that do not count, and under earlier VINs. An exporter
/// may control the account of a body that it invited.
pub(super) fn find_retracted_findings(values: &CaseValues<'_>) -> Option<Explanation> {
    let gathered = values.gathered?;
    let case = values.case?;

    // The rules judge the report on paper that counts as the inspection.
    let is_on_paper = gathered
        .inspection
        .as_ref()
        .is_some_and(InspectionEvidence::is_on_paper);
    let (judged, unjudged): (Vec<_>, Vec<_>) = case
        .paper_findings()
        .into_iter()
        .partition(|finding| is_on_paper && finding.source == FindingSource::Exporter);
    let stands = |kind| {
        gathered
            .findings
            .iter()
            .chain(&judged)
            .any(|finding| finding.kind == kind)
    };

    let outside_reports = case
        .earlier_evidence
        .findings
        .iter()
        .chain(&unjudged)
        .filter(|finding| !stands(finding.kind));
    let retracted: Vec<_> = gathered
        .other_reports
        .retracted_findings
        .iter()
        .chain(outside_reports)
        .collect();
    let name_all = |language| -> Vec<&str> {
        retracted
            .iter()
            .map(|finding| name_finding(finding.kind.as_str(), language))
            .collect()
    };

    (!retracted.is_empty()).then(|| Explanation {
        facts: retracted
            .iter()
            .map(|finding| {
                format!(
                    "retracted finding {} = {}",
                    finding.day(),
                    finding.kind.as_str()
                )
            })
            .collect(),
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

    fn to_facts(&self) -> [String; 2] {
        let Self {
            field,
            registered,
            inspected,
        } = self;
        [
            format!("vehicle.{field} = {registered}"),
            format!("inspection.{field} = {inspected}"),
        ]
    }
}
