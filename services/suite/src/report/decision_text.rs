//! Prints all details of a decision: every reason with its rule, the refusals, and the check of the certificate.

use tongguan_api::clearance::v1::reason::Weight;
use tongguan_api::clearance::v1::{Decision, Reason};

use super::ReportFormatter;
use crate::answer::RuleReference;
use crate::journey::{IssuedCertificate, Outcome};
use crate::texts::text;

impl ReportFormatter<'_> {
    /// Writes why the case waits, all reasons of its decision, the refused steps, and the check of its certificate.
    pub(super) fn write_decision(&self, out: &mut String, outcome: &Outcome) {
        if let Some(case) = &outcome.case {
            if let Some(cause) = &case.parked_because {
                self.write_labelled_text(
                    out,
                    text!(self.language, "cli-label-waits"),
                    &cause.message,
                );
            }
            if let Some(decision) = &case.decision {
                self.write_reasons(out, decision);
            }
        }

        for refusal in &outcome.refusals {
            let summary = format!(
                "{} → {} {}: {}",
                refusal.step, refusal.code, refusal.reason, refusal.message
            );
            self.write_labelled_text(out, text!(self.language, "cli-label-refused"), &summary);
            for violation in &refusal.fields {
                self.write_labelled_text(out, "", violation);
            }
        }

        if let Some(issued) = &outcome.certificate {
            self.write_offline_check(out, issued);
        }
    }

    /// Reasons that refuse, then reasons that ask, then remarks.
    fn write_reasons(&self, out: &mut String, decision: &Decision) {
        let language = self.language;

        for (label, weights) in [
            (text!(language, "cli-label-refuses"), &[Weight::Refuses][..]),
            (text!(language, "cli-label-asks"), &[Weight::Asks]),
            (
                text!(language, "cli-label-notes"),
                &[Weight::Tells, Weight::Unspecified],
            ),
        ] {
            let paragraphs = decision
                .reasons
                .iter()
                .filter(|reason| weights.contains(&reason.weight()))
                .map(|reason| self.describe_reason(reason, decision));
            self.write_paragraphs(out, label, paragraphs);
        }
    }

    /// The text of a reason, and the bracket in which the rule engine appends the facts that it read.
    fn translate_reason<'a>(&self, reason: &'a Reason) -> (&'a str, &'static str) {
        // The API has one field for each of its languages.
        match self.language.code() {
            "zh" => (&reason.text_zh, "【"),
            "ru" if !reason.text_ru.is_empty() => (&reason.text_ru, " ["),
            _ => (&reason.text_en, " ["),
        }
    }

    /// The text of a reason without its facts.
    pub(super) fn rule_text<'a>(&self, reason: &'a Reason) -> &'a str {
        let (text, opening_bracket) = self.translate_reason(reason);
        text.split(opening_bracket).next().unwrap_or_default()
    }

    /// A remark has only the rule's text. Other reasons also name their facts and their legal instrument.
    fn describe_reason(&self, reason: &Reason, decision: &Decision) -> String {
        let (text, _) = self.translate_reason(reason);
        let rule_text = self.rule_text(reason);
        if matches!(reason.weight(), Weight::Tells | Weight::Unspecified) {
            return format!("{} {rule_text}", reason.rule_id);
        }

        let open_ban = RuleReference::for_reason(reason, decision, self.catalogue)
            .filter(|rule| rule.awaited_facts.is_some());
        let mut description = match open_ban {
            Some(rule) => format!("{} {}", rule.id, self.explain_open_ban(&rule, text)),
            // The text has no bracket with facts yet, so they are appended.
            None if rule_text == text && !reason.facts.is_empty() => {
                format!("{} {text} [{}]", reason.rule_id, reason.facts.join(", "))
            }
            None => format!("{} {text}", reason.rule_id),
        };
        if !reason.instrument.is_empty() {
            description = format!(
                "{description} ({}; {})",
                reason.instrument, reason.confidence
            );
        }
        description
    }

    /// Says what an undecided ban waits for. Its text follows if that states a requirement, such as an emission class; a text
    /// of the category `ban` states the offence instead.
    fn explain_open_ban(&self, reference: &RuleReference, rule_text: &str) -> String {
        let state = self.describe_rule(reference);
        let states_offence = self
            .find_pack(&reference.market)
            .and_then(|pack| pack.rule(&reference.id))
            .is_some_and(|rule| rule.category == "ban");

        if states_offence {
            state
        } else {
            format!("{state} · {rule_text}")
        }
    }

    /// Writes the result of verifying the certificate offline: verdict, each check, and the values to compare with the car.
    fn write_offline_check(&self, out: &mut String, issued: &IssuedCertificate) {
        let language = self.language;
        let report = &issued.offline;

        let summary = format!(
            "{}: {} bytes, entry {} of the log",
            issued.certificate_id, issued.bytes, issued.log_index
        );
        self.write_labelled_text(out, text!(language, "cli-label-certificate"), &summary);

        let verdict = format!("{:?}", report.verdict).to_uppercase();
        let verdict_with_reason = format!("{verdict} ({})", report.reason.code());
        self.write_labelled_text(
            out,
            text!(language, "cli-label-offline"),
            &verdict_with_reason,
        );

        let checks: Vec<String> = report
            .checks
            .iter()
            .map(|check| format!("{:?} {:?}", check.name, check.outcome).to_lowercase())
            .collect();
        self.write_labelled_text(out, "", &checks.join(" · "));

        let to_compare: Vec<String> = report
            .compare_with_car
            .iter()
            .map(|field| format!("{} {}", field.field, field.stated))
            .collect();
        self.write_labelled_text(
            out,
            text!(language, "cli-label-compare"),
            &to_compare.join(" · "),
        );
    }
}
