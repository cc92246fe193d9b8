//! Prints the result for an officer: the verdict and the headline, then the questions of the verification page.

use tongguan_api::clearance::v1::Condition;
use tongguan_border::demands::read_demands;
use tongguan_border::{Decision, Severity};
use tongguan_certificate::sources::Recorder;
use tongguan_certificate::{MatchResult, Outcome, Reason, Report, Verdict};
use tongguan_language::Language;
use tongguan_language::findings::describe_finding;
use tongguan_language::user_text::quote;
use unicode_width::UnicodeWidthStr;

use super::Verification;
use super::trust::ROOT_KEY_GIVEN;
use crate::cli::{join_texts, output};
use crate::report::pad_to_width;
use crate::texts::{message, text};

/// What the certificate calls itself, with waived steps, changed facts and findings.
fn describe_headline(verification: &Verification, language: Language) -> Vec<String> {
    let Some(headline) = verification.to_headline() else {
        return Vec::new();
    };

    let mut title = headline.kind.describe(language);
    if verification.root_key != ROOT_KEY_GIVEN {
        title = text!(language, "cli-verify-unproven", headline = title);
    }
    [
        vec![title],
        headline.notes(language),
        describe_findings(verification, language),
    ]
    .concat()
}

/// Says if the signed decision is an override, and lists the conditions that are still to be met.
fn describe_decision(verification: &Verification, language: Language) -> Vec<String> {
    let outcome = verification
        .report
        .record
        .as_ref()
        .map(|record| record.decision.outcome);
    let mut lines = Vec::new();
    match outcome {
        Some(Outcome::PermittedByOverride) => {
            lines.push(text!(language, "cli-verify-override").to_owned());
        }
        Some(Outcome::Conditional) if verification.conditions.is_empty() => {
            lines.push(text!(language, "cli-verify-conditions-unseen").to_owned());
        }
        _ => {}
    }

    lines.extend(
        verification
            .conditions
            .iter()
            .map(|condition| text!(language, "cli-verify-condition", condition = condition)),
    );
    lines
}

fn describe_demands(verification: &Verification, language: Language) -> Vec<String> {
    read_demands(&verification.demands, language)
        .into_iter()
        .map(|line| {
            let (kind, level) = (line.kind.label(language), line.level.label(language));
            format!("{kind} [{level}] {}", line.text)
        })
        .collect()
}

/// English stands in for a missing translation.
pub(super) fn choose_translation(text: Condition, language: Language) -> String {
    match language {
        Language::Chinese if !text.zh.is_empty() => text.zh,
        _ => text.en,
    }
}

/// The findings about the car, or the note that they were not seen.
fn describe_findings(verification: &Verification, language: Language) -> Vec<String> {
    if verification.issuer_says.is_none() && verification.report.record.is_some() {
        return vec![text!(language, "cli-verify-findings-unseen").to_owned()];
    }

    verification
        .car_findings
        .iter()
        .map(|finding| {
            let day = tongguan_cars::evidence::day_of_finding(finding);
            let sentence = describe_finding(&finding.kind, &finding.source, &day, language);
            text!(language, "cli-verify-finding", sentence = &sentence)
        })
        .collect()
}

/// Prints the verdict, and answers the questions of the verification page. `shows_checks` adds each single check.
pub(super) fn print_verification(
    verification: &Verification,
    is_online: bool,
    shows_checks: bool,
    language: Language,
) {
    let report = &verification.report;
    let mut lines = describe_verdict(verification, language);

    if report.record.is_some() {
        let sections = [
            (
                message!("certificate-question-genuine"),
                describe_status(verification, is_online, language),
            ),
            (
                message!("certificate-question-car"),
                describe_car(verification, language),
            ),
            (
                message!("certificate-question-who"),
                describe_signed_sources(verification, language),
            ),
            (
                message!("certificate-question-found"),
                [
                    describe_findings(verification, language),
                    describe_decision(verification, language),
                ]
                .concat(),
            ),
            (
                message!("demand-heading"),
                describe_demands(verification, language),
            ),
        ];
        for (question, answers) in sections
            .into_iter()
            .filter(|(_, answers)| !answers.is_empty())
        {
            lines.extend([String::new(), question.text(language).to_owned()]);
            lines.extend(answers.iter().map(|answer| format!("  {answer}")));
        }
    }

    // Without a record, only the checks say what is wrong.
    if report.record.is_none() {
        lines.extend(describe_checks(report, language));
        lines.extend(caution_about_root_key(verification, language));
    } else if shows_checks {
        lines.push(String::new());
        lines.extend(describe_checks(report, language));
    }

    // The last lines are those that stay on the screen.
    lines.extend([
        String::new(),
        text!(language, "certificate-question-action").to_owned(),
    ]);
    lines.extend(describe_action(&verification.decision, language).map(|line| format!("  {line}")));

    for line in lines {
        output::print_line(&line);
    }
}

/// The verdict with its warnings, its explanation, the headline and the findings.
fn describe_verdict(verification: &Verification, language: Language) -> Vec<String> {
    let report = &verification.report;

    let verdict = serde_json::to_value(report.verdict).unwrap_or_default();
    let verdict = verdict.as_str().unwrap_or_default();
    let mut lines = vec![format!("{verdict} ({})", report.reason.code())];
    lines.extend(
        verification.warnings.iter().map(|warning| {
            tongguan_border::headline::translate_warning(warning, language).to_owned()
        }),
    );

    // Whoever may let the car pass reads first who stands behind it. Anybody else reads first what is wrong.
    let may_pass = verification.decision.severity() <= Severity::Doubt;
    let is_yes_with_warning =
        report.verdict.allows_passage() && !(may_pass && verification.warnings.is_empty());
    let explanation = explain_verdict(report, language).filter(|_| !is_yes_with_warning);
    let explanation = Vec::from_iter(explanation.map(str::to_owned));
    let mut paragraphs = [
        describe_headline(verification, language),
        [explanation, tabulate_comparisons(report, language)].concat(),
    ];
    if !may_pass {
        paragraphs.reverse();
    }
    [lines, paragraphs.concat()].concat()
}

/// Describes the certificate's status, the age of the status list, and the origin of the root key.
fn describe_status(
    verification: &Verification,
    is_online: bool,
    language: Language,
) -> Vec<String> {
    let mut lines = Vec::new();
    if let Some(declaration) = &verification.reserved_for {
        let declaration = quote(declaration, language);
        lines.push(text!(
            language,
            "cli-verify-own-reservation",
            declaration = &declaration
        ));
    }
    lines.extend(describe_export(verification, language));
    lines.push(describe_status_age(&verification.report, language));

    match verification.issuer_says.as_deref() {
        Some("VALID" | "EXPORTED") => {}
        Some(verdict) => lines.push(text!(language, "cli-verify-issuer-says", verdict = verdict)),
        None if is_online => lines.push(text!(language, "cli-verify-issuer-silent").to_owned()),
        None => {}
    }
    lines.extend(caution_about_root_key(verification, language));
    lines
}

fn caution_about_root_key(verification: &Verification, language: Language) -> Option<String> {
    let origin = verification.root_key;
    (origin != ROOT_KEY_GIVEN).then(|| text!(language, "cli-verify-root-key", origin = origin))
}

/// The signed values that a person compares with the car, and the result for a photograph.
fn describe_car(verification: &Verification, language: Language) -> Vec<String> {
    let mut lines: Vec<String> = verification
        .report
        .compare_with_car
        .iter()
        .filter_map(|value| {
            let label = match value.field {
                "vin" => message!("certificate-vin"),
                "make" => message!("certificate-make"),
                "model" => message!("certificate-model"),
                "colour" => message!("certificate-colour"),
                "model_year" => message!("certificate-model-year"),
                "engine_number_ends_with" => message!("certificate-engine-tail"),
                "battery_number_ends_with" => message!("certificate-battery-tail"),
                "destination" => message!("certificate-destination"),
                // No person can compare the digest of a photograph.
                _ => return None,
            };
            Some(format!("{}: {}", label.text(language), value.stated))
        })
        .collect();

    match verification.photograph_matches {
        Some(true) => lines.push(text!(language, "cli-verify-photograph-matches").to_owned()),
        Some(false) => lines.push(text!(language, "cli-verify-photograph-differs").to_owned()),
        None => {}
    }
    lines
}

fn describe_signed_sources(verification: &Verification, language: Language) -> Vec<String> {
    let signed = verification.sources_signed_at.map(|signed_at| {
        text!(
            language,
            "cli-verify-signed-sources",
            signed_at = signed_at.to_string()
        )
    });
    let sources = super::sources::describe_sources(verification.sources.as_ref(), language);
    signed.into_iter().chain(sources).collect()
}

/// The signal with its instruction, and then each reason that keeps the car from a plain release.
fn describe_action(decision: &Decision, language: Language) -> impl Iterator<Item = String> {
    let signal = decision.signal().label(language);
    let instruction = decision.severity().instruction(language);
    let objections = decision.list_objections(language).into_iter();

    std::iter::once(format!("{signal}: {instruction}"))
        .chain(objections.map(|text| format!("- {text}")))
}

/// Each check, and the data on which the checks relied.
fn describe_checks(report: &Report, language: Language) -> Vec<String> {
    let mut lines: Vec<String> = report
        .checks
        .iter()
        .map(|check| {
            let reason = check.reason.map(|reason| format!(": {}", reason.code()));
            format!(
                "  {:?} {:?}{}",
                check.name,
                check.outcome,
                reason.unwrap_or_default()
            )
        })
        .collect();

    let freshness = &report.freshness;
    lines.push(text!(
        language,
        "cli-verify-checked-for",
        time = freshness.checked_at.to_string()
    ));
    lines.push(text!(
        language,
        "cli-verify-bundle",
        edition = freshness.bundle_version.to_string(),
        age = &age_in_words(freshness.bundle_age, language),
        until = freshness.bundle_expires_at.to_string()
    ));
    lines
}

/// Explanation of a verdict, or the step that follows from it.
fn explain_verdict(report: &Report, language: Language) -> Option<&'static str> {
    if report.verdict != Verdict::Valid || report.comparisons.is_empty() {
        return explain_reason(report.reason, language);
    }

    let car_agrees = report
        .comparisons
        .iter()
        .all(|comparison| comparison.result == MatchResult::Agrees);
    Some(if car_agrees {
        text!(language, "cli-verify-car-agrees")
    } else {
        text!(language, "cli-verify-compare-marked")
    })
}

fn explain_reason(reason: Reason, language: Language) -> Option<&'static str> {
    Some(match reason {
        Reason::OtherCar => text!(language, "cli-verify-other-car"),
        Reason::Exported => {
            text!(language, "cli-verify-exported")
        }
        Reason::NotExported => text!(language, "cli-verify-not-exported"),
        Reason::Presented => text!(language, "cli-verify-presented"),
        Reason::Used => {
            text!(language, "cli-verify-used")
        }
        Reason::Reserved => {
            text!(language, "cli-verify-reserved")
        }
        Reason::ExportedOrPresented => text!(language, "cli-verify-exported-or-presented"),
        Reason::ExportNotListed => text!(language, "cli-verify-export-unlisted"),
        Reason::StatusStale => text!(language, "cli-verify-stale"),
        Reason::ImageUnreadable => {
            text!(language, "cli-verify-unreadable-picture")
        }
        Reason::UnsupportedVersion => text!(language, "cli-verify-newer-format"),
        Reason::UnknownKey | Reason::UnknownLog => {
            text!(language, "cli-verify-unknown-key")
        }
        Reason::Suspended => text!(language, "cli-verify-suspended"),
        Reason::StatusOfOtherList | Reason::StatusIndexOutside => {
            text!(language, "cli-verify-other-list")
        }
        Reason::StatusUnavailable => text!(language, "cli-verify-status-unknown"),
        Reason::TrustBundleExpired => text!(language, "cli-verify-old-bundle"),
        Reason::ClockDisagrees => {
            text!(language, "cli-verify-clock")
        }
        _ => return None,
    })
}

/// Signed values above those read on the car, in columns.
fn tabulate_comparisons(report: &Report, language: Language) -> Vec<String> {
    if report.comparisons.is_empty() {
        return Vec::new();
    }

    let columns: Vec<[&str; 3]> = report
        .comparisons
        .iter()
        .map(|comparison| {
            let result = match comparison.result {
                MatchResult::Agrees => text!(language, "cli-verify-agrees"),
                MatchResult::Differs => text!(language, "cli-verify-differs"),
                MatchResult::PersonCompares => text!(language, "cli-verify-compare-yourself"),
            };
            [
                comparison.certificate.as_str(),
                comparison.seen.as_str(),
                result,
            ]
        })
        .collect();

    let mut lines = Vec::new();
    for (row, title) in [
        text!(language, "cli-verify-signed-for"),
        text!(language, "cli-verify-seen"),
        "",
    ]
    .into_iter()
    .enumerate()
    {
        let cells = columns.iter().map(|column| {
            let width = column.iter().map(|cell| cell.width()).max().unwrap_or(0);
            pad_to_width(column[row], width)
        });
        let line = pad_to_width(title, 17) + &join_texts(cells, "   ");
        lines.push(line.trim_end().to_owned());
    }
    lines
}

/// When the car left China, and when it was presented on arrival.
fn describe_export(verification: &Verification, language: Language) -> Option<String> {
    let exported_at = verification.report.exported_at?;
    let declaration = verification.declaration.as_deref().unwrap_or_default();
    let recorder = match verification
        .sources
        .as_ref()
        .and_then(|sources| sources.customs_use)
    {
        Some(Recorder::Authority) => text!(language, "cli-verify-by-authority"),
        Some(Recorder::Exporter) => text!(language, "cli-verify-by-exporter"),
        Some(Recorder::Unknown) | None => text!(language, "cli-verify-by-unknown"),
    };
    let departure = text!(
        language,
        "cli-verify-departure",
        recorder = recorder,
        exported_at = exported_at.to_string(),
        declaration = quote(declaration, language)
    );
    Some(match verification.report.presented_at {
        Some(presented) => text!(
            language,
            "cli-verify-arrival",
            departure = &departure,
            presented = presented.to_string()
        ),
        None => departure,
    })
}

/// Age of the status on which the verdict is based.
fn describe_status_age(report: &Report, language: Language) -> String {
    let freshness = &report.freshness;
    if freshness.asked_online {
        return text!(language, "cli-verify-status-online").to_owned();
    }
    match (
        freshness.status_age.map(|age| age_in_words(age, language)),
        freshness.status_fresh_until,
    ) {
        (Some(age), Some(until)) => text!(
            language,
            "cli-verify-status-age",
            age = &age,
            until = until.to_string()
        ),
        _ => text!(language, "cli-verify-no-status").to_owned(),
    }
}

/// Formats an age for people.
pub(in crate::cli) fn age_in_words(seconds: i64, language: Language) -> String {
    const MINUTE: i64 = 60;
    const HOUR: i64 = 60 * MINUTE;
    const DAY: i64 = 24 * HOUR;

    if seconds < 2 * MINUTE {
        // The issuer's clock may be some seconds ahead.
        text!(
            language,
            "cli-verify-seconds",
            count = seconds.max(0).to_string()
        )
    } else if seconds < 2 * HOUR {
        text!(
            language,
            "cli-verify-minutes",
            count = (seconds / MINUTE).to_string()
        )
    } else if seconds < 2 * DAY {
        text!(
            language,
            "cli-verify-hours",
            count = (seconds / HOUR).to_string()
        )
    } else {
        text!(
            language,
            "cli-verify-days",
            count = (seconds / DAY).to_string()
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_reason_for_an_inconclusive_verification_has_an_explanation() {
        let inconclusive = [Verdict::CouldNotCheck, Verdict::StaleStatus];
        // This command passes no checkpoint.
        let reasons = Reason::ALL
            .iter()
            .filter(|reason| **reason != Reason::CheckpointNotWitnessed);

        for reason in reasons.filter(|reason| inconclusive.contains(&reason.verdict())) {
            assert!(
                explain_reason(*reason, Language::English).is_some(),
                "{}",
                reason.code()
            );
        }
    }

    #[test]
    fn ages_have_a_suitable_unit_and_are_never_negative() {
        for (seconds, age) in [
            (-20, "0 s"),
            (119, "119 s"),
            (7_199, "119 min"),
            (172_800, "2 days"),
        ] {
            assert_eq!(age_in_words(seconds, Language::English), age);
        }
    }
}
