//! Remarks about findings that the rules do not judge, because they were taken back or are not confirmed.

use tongguan_api::common::v1::CarAnswer;
use tongguan_language::findings::describe_finding;
use tongguan_language::text;
use tongguan_vocabulary::evidence::CarFinding;

use crate::Language;
use crate::codes::{UNCONFIRMED_FINDING, remark_with_value};
use crate::remark::render_remark;
use crate::view::write_lines;

/// Names each finding in a remark, and in the line of every market that may admit the car.
pub fn add_unconfirmed_findings(
    answer: &mut CarAnswer,
    findings: &[CarFinding],
    language: Option<Language>,
) {
    for finding in findings {
        let value = format!("{} {}", finding.kind.as_str(), finding.source.as_str());
        let mut remark = remark_with_value(UNCONFIRMED_FINDING, &value);
        if let Some(language) = language {
            render_remark(&mut remark, language);
        }
        answer.remarks.push(remark);
    }

    if let Some(language) = language.filter(|_| !findings.is_empty()) {
        write_lines(answer, language);
    }
}

pub(crate) fn describe_unconfirmed_finding(value: &str, language: Language) -> String {
    let (kind, source) = value.split_once(' ').unwrap_or((value, ""));
    text!(
        language,
        "answer-remark-unconfirmed-finding",
        finding = describe_finding(kind, source, "", language)
    )
}

/// The sentences of a rendered answer about such findings.
pub(crate) fn list_unconfirmed_findings(answer: &CarAnswer) -> impl Iterator<Item = String> {
    answer
        .remarks
        .iter()
        .filter(|remark| remark.code == UNCONFIRMED_FINDING)
        .map(|remark| remark.what.clone())
}
