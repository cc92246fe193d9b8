//! Refusals and problems of the API in the user's words.

use tongguan_api::common::v1::{FieldViolation, Problem};

use super::Locale;
use crate::api::ApiRefusal;
use crate::texts::{TEXTS, text};

impl Locale {
    /// Explains in the user's language why a bulk request failed for one car. The gateway does not translate such problems.
    pub(crate) fn describe_problem(&self, problem: &Problem) -> String {
        let reason = problem
            .reason()
            .as_str_name()
            .trim_start_matches("ERROR_REASON_");
        let headline = TEXTS
            .for_code("refusal", reason)
            .map_or(text!(self.language, "console-refused"), |message| {
                message.text(self.language)
            });

        let description = self.describe_violations(headline, &problem.field_violations);
        if self.is_english() && problem.field_violations.is_empty() {
            format!("{description} ({})", problem.message)
        } else {
            description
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

    /// The invalid fields, or the headline if there are none.
    fn describe_violations(&self, headline: &str, violations: &[FieldViolation]) -> String {
        if violations.is_empty() {
            return headline.to_owned();
        }

        let descriptions: Vec<String> = violations
            .iter()
            .map(|violation| self.describe_violation(violation))
            .collect();
        descriptions.join(" ")
    }
}
