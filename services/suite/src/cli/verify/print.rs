//! Prints the result for an officer: the verdict, the headline, the car, the age of the data, then the checks.

use tongguan_certificate::sources::Recorder;
use tongguan_certificate::{MatchResult, Outcome, Reason, Report, Verdict};
use tongguan_language::Language;
use tongguan_language::findings::describe_finding;
use tongguan_language::user_text::quote;
use unicode_width::UnicodeWidthStr;

use super::trust::ROOT_KEY_GIVEN;
use super::{TestRefusal, Verification};
use crate::cli::{join_texts, output};
use crate::report::pad_to_width;

/// What the certificate calls itself, with waived steps, changed facts and findings.
fn describe_headline(verification: &Verification) -> Vec<String> {
    let Some(headline) = verification.to_headline() else {
        return Vec::new();
    };

    let title = vec![headline.kind.describe(Language::English)];
    [
        title,
        headline.notes(Language::English),
        describe_findings(verification),
    ]
    .concat()
}

/// Says if the signed decision is an override, and lists the conditions that are still to be met.
fn describe_decision(verification: &Verification) -> Vec<String> {
    let outcome = verification
        .report
        .record
        .as_ref()
        .map(|record| record.decision.outcome);
    let mut lines = Vec::new();
    match outcome {
        Some(Outcome::PermittedByOverride) => {
            lines.push("PERMITTED BY OVERRIDE: the rules alone did not permit it".to_owned());
        }
        Some(Outcome::Conditional) if verification.conditions.is_empty() => {
            lines.push("CONDITIONAL: the conditions were not seen. Read the printed certificate, or verify online".to_owned());
        }
        _ => {}
    }

    lines.extend(
        verification
            .conditions
            .iter()
            .map(|condition| format!("CONDITION: {condition}")),
    );
    lines
}

/// The findings about the car, or the note that they were not seen.
fn describe_findings(verification: &Verification) -> Vec<String> {
    if verification.issuer_says.is_none() && verification.report.record.is_some() {
        return vec![
            "findings NOT seen: only the issuer knows of damage or a theft. Verify online"
                .to_owned(),
        ];
    }

    verification
        .car_findings
        .iter()
        .map(|finding| {
            let day = tongguan_cars::evidence::day_of_finding(finding);
            let sentence =
                describe_finding(&finding.kind, &finding.source, &day, Language::English);
            format!("FINDING: {sentence}")
        })
        .collect()
}

/// Prints the verdict with its explanation, the comparison with the car, the age of the status, the sources, and each check.
pub(super) fn print_verification(verification: &Verification, is_online: bool) {
    let report = &verification.report;

    let verdict = serde_json::to_value(report.verdict).unwrap_or_default();
    let verdict = verdict.as_str().unwrap_or_default();
    output::print_line(&format!("{verdict} ({})", report.reason.code()));
    match verification.refused {
        Some(TestRefusal::TestCertificate) => output::print_line("REFUSED by --refuse-test"),
        Some(TestRefusal::TestNotChecked) => {
            output::print_line("NOT ACCEPTED by --refuse-test: verify online");
        }
        None => {}
    }

    // Whoever may let the car pass reads first who stands behind it. Anybody else reads first what is wrong.
    let explanation = Vec::from_iter(explain_verdict(report).map(str::to_owned));
    let mut paragraphs = [
        [
            describe_headline(verification),
            describe_decision(verification),
        ]
        .concat(),
        [explanation, tabulate_comparisons(report)].concat(),
    ];
    if !report.verdict.allows_passage() {
        paragraphs.reverse();
    }
    for line in paragraphs.concat() {
        output::print_line(&line);
    }
    if let Some(declaration) = &verification.reserved_for {
        let declaration = quote(declaration, Language::English);
        output::print_line(&format!(
            "reserved by your office for declaration {declaration}"
        ));
    }
    if let Some(line) = describe_export(verification) {
        output::print_line(&line);
    }
    if report.record.is_some() {
        output::print_line(&describe_status_age(report));
    }

    match verification.issuer_says.as_deref() {
        Some("VALID" | "EXPORTED") => {}
        Some(verdict) => output::print_line(&format!("the issuer says now: {verdict}")),
        None if is_online && report.record.is_some() => {
            output::print_line("the issuer could not be asked about this certificate now");
        }
        None => {}
    }
    match verification.photograph_matches {
        Some(true) => output::print_line("the photograph is the one that the certificate states"),
        Some(false) => output::print_line("the photograph is NOT one that the certificate states"),
        None => {}
    }

    if report.record.is_some() {
        if let Some(signed_at) = verification.sources_signed_at {
            output::print_line(&format!(
                "sources as the issuer signed them on {signed_at}:"
            ));
        }
        for line in super::sources::describe_sources(verification.sources.as_ref()) {
            output::print_line(&line);
        }
    }

    print_checks(verification);
}

/// Prints each check, the data on which the checks relied, and what is left for a person to compare.
fn print_checks(verification: &Verification) {
    let report = &verification.report;
    for check in &report.checks {
        let reason = check
            .reason
            .map(|reason| format!(": {}", reason.code()))
            .unwrap_or_default();
        output::print_line(&format!("  {:?} {:?}{reason}", check.name, check.outcome));
    }

    let freshness = &report.freshness;
    let age = age_in_words(freshness.bundle_age);
    output::print_line(&format!("  checked for {}", freshness.checked_at));
    output::print_line(&format!(
        "  trust bundle edition {}, {age} old, to be renewed by {}",
        freshness.bundle_version, freshness.bundle_expires_at
    ));
    if verification.root_key != ROOT_KEY_GIVEN {
        let origin = verification.root_key;
        output::print_line(&format!(
            "  root key {origin}: to be sure that it is the issuer's, get it from another source and pass it with --root"
        ));
    }

    for field in &report.compare_with_car {
        output::print_line(&format!(
            "  compare with the car: {} {}",
            field.field, field.stated
        ));
    }
}

/// Explanation of a verdict, or the step that follows from it.
fn explain_verdict(report: &Report) -> Option<&'static str> {
    if report.verdict != Verdict::Valid || report.comparisons.is_empty() {
        return explain_reason(report.reason);
    }

    let car_agrees = report
        .comparisons
        .iter()
        .all(|comparison| comparison.result == MatchResult::Agrees);
    Some(if car_agrees {
        "Genuine, and the car agrees."
    } else {
        "Genuine. Compare the marked values with the car yourself."
    })
}

fn explain_reason(reason: Reason) -> Option<&'static str> {
    Some(match reason {
        Reason::OtherCar => "Genuine certificate, but not for this car.",
        Reason::Exported => {
            "Genuine: the car is recorded as having left China, and was not presented on arrival before."
        }
        Reason::NotExported => "Genuine, but no exit from China is recorded under it.",
        Reason::Presented => "Genuine, but it was presented on arrival before.",
        Reason::Used => {
            "Used: a car left China under it. Where that car arrives, verify with --side import."
        }
        Reason::Reserved => {
            "Genuine, and a customs office holds it for a declaration. If that is your office, verify with a current --token of its own."
        }
        Reason::ExportedOrPresented => "Exported or already presented: ask online.",
        Reason::ExportNotListed => "This status list knows of no export yet: ask online.",
        Reason::StatusStale => "The status list is too old: fetch a new one, or ask online.",
        Reason::ImageUnreadable => {
            "the picture may contain a valid code that could not be read: photograph only the large code, and verify that picture"
        }
        Reason::UnsupportedVersion => "Its format is newer than this program: update the program.",
        Reason::UnknownKey | Reason::UnknownLog => {
            "The trust bundle does not know who made it. If the bundle is old, fetch a new one."
        }
        Reason::Suspended => "Withdrawn for now: ask the issuer.",
        Reason::StatusOfOtherList | Reason::StatusIndexOutside => {
            "The status list does not cover it: fetch the list that it names, or ask online."
        }
        Reason::StatusUnavailable => "Its current status is unknown: ask the issuer.",
        Reason::TrustBundleExpired => "The trust bundle is too old: fetch a new one.",
        Reason::ClockDisagrees => {
            "It, its status list or the trust bundle is dated later than this check: correct the clock of this machine, or --at."
        }
        _ => return None,
    })
}

/// Signed values above those read on the car, in columns.
fn tabulate_comparisons(report: &Report) -> Vec<String> {
    if report.comparisons.is_empty() {
        return Vec::new();
    }

    let columns: Vec<[&str; 3]> = report
        .comparisons
        .iter()
        .map(|comparison| {
            let result = match comparison.result {
                MatchResult::Agrees => "agrees",
                MatchResult::Differs => "DIFFERS",
                MatchResult::PersonCompares => "compare for yourself",
            };
            [
                comparison.certificate.as_str(),
                comparison.seen.as_str(),
                result,
            ]
        })
        .collect();

    let mut lines = Vec::new();
    for (row, title) in ["signed for", "in front of you", ""]
        .into_iter()
        .enumerate()
    {
        let cells = columns.iter().map(|column| {
            let width = column.iter().map(|cell| cell.width()).max().unwrap_or(0);
            pad_to_width(column[row], width)
        });
        let line = format!("{title:<17}{}", join_texts(cells, "   "));
        lines.push(line.trim_end().to_owned());
    }
    lines
}

/// When the car left China, and when it was presented on arrival.
fn describe_export(verification: &Verification) -> Option<String> {
    let exported_at = verification.report.exported_at?;
    let declaration = verification.declaration.as_deref().unwrap_or_default();
    let recorder = match verification
        .sources
        .as_ref()
        .and_then(|sources| sources.customs_use)
    {
        Some(Recorder::Authority) => "recorded by the authority",
        Some(Recorder::Exporter) => "reported by the exporter",
        Some(Recorder::Unknown) | None => "author not recorded",
    };
    let departure = format!(
        "{recorder}: cleared Chinese customs on {exported_at} under declaration {}",
        quote(declaration, Language::English)
    );
    Some(match verification.report.presented_at {
        Some(presented) => format!("{departure}, presented on arrival on {presented}"),
        None => departure,
    })
}

/// Age of the status on which the verdict is based.
fn describe_status_age(report: &Report) -> String {
    let freshness = &report.freshness;
    if freshness.asked_online {
        return "status checked with the issuer now".to_owned();
    }
    match (
        freshness.status_age.map(age_in_words),
        freshness.status_fresh_until,
    ) {
        (Some(age), Some(until)) => format!("status list {age} old, usable until {until}"),
        _ => "no status: the certificate may be revoked, used or reserved".to_owned(),
    }
}

/// Formats an age for people.
pub(in crate::cli) fn age_in_words(seconds: i64) -> String {
    const MINUTE: i64 = 60;
    const HOUR: i64 = 60 * MINUTE;
    const DAY: i64 = 24 * HOUR;

    if seconds < 2 * MINUTE {
        // The issuer's clock may be some seconds ahead.
        format!("{} s", seconds.max(0))
    } else if seconds < 2 * HOUR {
        format!("{} min", seconds / MINUTE)
    } else if seconds < 2 * DAY {
        format!("{} h", seconds / HOUR)
    } else {
        format!("{} days", seconds / DAY)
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
            assert!(explain_reason(*reason).is_some(), "{}", reason.code());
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
            assert_eq!(age_in_words(seconds), age);
        }
    }
}
