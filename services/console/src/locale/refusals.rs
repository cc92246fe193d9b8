//! Refusals and problems of the API in the user's words.

use tongguan_api::common::v1::{FieldViolation, Problem};
use tongguan_language::violations::KnownViolation;
use tongguan_rpc::reason_name;
use tongguan_vocabulary::ViolationKind;

use super::Locale;
use crate::api::ApiRefusal;
use crate::texts::{TEXTS, text};

/// The kind and the arguments of an invalid field; `None` if this version does not know them.
pub(crate) fn read_violation(violation: &FieldViolation) -> Option<KnownViolation> {
    KnownViolation::read(&violation.reason, &violation.arguments)
}

impl Locale {
    /// Describes the fault of a field in the user's language. Returns `None` if no such text exists.
    pub(crate) fn translate_fault(&self, violation: &FieldViolation) -> Option<String> {
        /// Kinds whose English description tells more than their sentence.
        const BROAD_KINDS: [ViolationKind; 5] = [
            ViolationKind::CarNotReady,
            ViolationKind::CarDoesNotFitBatch,
            ViolationKind::Contradictory,
            ViolationKind::Unchangeable,
            ViolationKind::UrlNotAllowed,
        ];

        read_violation(violation)
            .filter(|known| !(self.is_english() && BROAD_KINDS.contains(&known.kind)))
            .and_then(|known| known.translate(self.language))
            .or_else(|| {
                self.can_read(&violation.description)
                    .then(|| violation.description.clone())
            })
    }

    /// Like [`Self::translate_fault`], but falls back to a general sentence.
    pub(crate) fn describe_fault(&self, violation: &FieldViolation) -> String {
        self.translate_fault(violation)
            .unwrap_or_else(|| text!(self.language, "console-field-refused").to_owned())
    }

    /// The faults of a refused file. English ones stay, because nothing else would say what to change.
    pub(crate) fn list_file_faults(&self, refusal: &ApiRefusal) -> Vec<String> {
        if !refusal.fields.is_empty() {
            let describe = |violation: &FieldViolation| {
                self.translate_fault(violation)
                    .unwrap_or_else(|| violation.description.clone())
            };
            return refusal.fields.iter().map(describe).collect();
        }

        let mut faults = vec![refusal.message.clone()];
        if !self.can_read(&refusal.message) {
            faults.insert(
                0,
                text!(self.language, "console-file-unreadable").to_owned(),
            );
        }
        faults
    }

    /// True if the reason of a refusal tells the user more than its fields, which may be none.
    pub(crate) fn prefers_headline(&self, violations: &[FieldViolation]) -> bool {
        violations.iter().all(|violation| {
            violation.reason == ViolationKind::UnmetCondition.code()
                && !self.can_read(&violation.description)
        })
    }

    /// Explains in the user's language why a bulk request failed for one car. The gateway does not translate such problems.
    pub(crate) fn describe_problem(&self, problem: &Problem) -> String {
        self.describe_refusal(&self.translate_problem(problem))
    }

    /// The problem of one car, as if a call for that car alone had been refused.
    pub(crate) fn translate_problem(&self, problem: &Problem) -> ApiRefusal {
        let reason = reason_name(problem.reason());
        let headline = TEXTS
            .for_code("refusal", reason)
            .map_or(text!(self.language, "console-refused"), |message| {
                message.text(self.language)
            });

        ApiRefusal {
            status: 400,
            message: problem.message.clone(),
            localized_message: if self.is_english() && problem.field_violations.is_empty() {
                format!("{headline} ({})", problem.message)
            } else {
                headline.to_owned()
            },
            reason: reason.to_owned(),
            fields: problem.field_violations.clone(),
            metadata: problem.metadata.clone().into_iter().collect(),
        }
    }

    /// Replaces a translated refusal that names a technical scope or state with the general sentence for its reason. English
    /// readers keep the names.
    pub(crate) fn hide_technical_codes(&self, refusal: &mut ApiRefusal) {
        let has_codes = ["scope", "state"]
            .into_iter()
            .any(|key| refusal.metadata.contains_key(key));

        if has_codes
            && !self.is_english()
            && let Some(message) = TEXTS.for_code("refusal", &refusal.reason)
        {
            message
                .text(self.language)
                .clone_into(&mut refusal.localized_message);
        }
    }

    /// A refusal in one line.
    pub(crate) fn describe_refusal(&self, refusal: &ApiRefusal) -> String {
        self.describe_violations(refusal.headline(), &refusal.fields)
    }

    /// The invalid fields, or the headline if it says more.
    fn describe_violations(&self, headline: &str, violations: &[FieldViolation]) -> String {
        if self.prefers_headline(violations) {
            return headline.to_owned();
        }

        let mut descriptions: Vec<String> = violations
            .iter()
            .map(|violation| self.describe_violation(violation))
            .collect();
        descriptions.dedup();
        descriptions.join(" ")
    }
}
