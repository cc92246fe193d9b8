//! The page of a step that an officer takes with a stated reason. It says what follows from the
//! step, and keeps the reason if the step fails.

use http::Method;

use crate::address::Url;
use crate::api::ApiError;
use crate::controls::{Control, Form, Input};
use crate::page::redirect_to;
use crate::pages::exporter::form_page::FormPage;
use crate::pages::{Page, PageContext};
use crate::texts::text;

// The API's limits for reasons.
pub(super) const MIN_OVERRIDE_CHARS: usize = 20;
pub(super) const MIN_DECISION_CHARS: usize = 10;
/// The limit of the registry, which is below that of clearance.
const MAX_REASON_CHARS: usize = 500;

/// The form of one step.
pub(super) struct ReasonedStep {
    /// Names the step on the heading and on the button.
    pub(super) name: &'static str,
    /// The car or the application.
    pub(super) subject: String,
    pub(super) consequence: String,
    /// The controls besides the reason.
    pub(super) controls: Vec<Control>,
    pub(super) min_reason_chars: usize,
    pub(super) next_page: Url,
}

impl ReasonedStep {
    /// Shows the form, or takes the step with `send` if a valid form was posted.
    pub(super) async fn run<F, T>(
        self,
        context: &PageContext,
        send: impl FnOnce(&Form, String) -> F,
    ) -> Page
    where
        F: Future<Output = Result<T, ApiError>>,
    {
        let language = context.request.language;
        let length = text!(
            language,
            "authority-reason-length",
            min = self.min_reason_chars,
            max = MAX_REASON_CHARS
        );
        let reason = Control::new(Input::Sentence, "reason", text!(language, "console-reason"))
            .required()
            .with_hint(&length);
        let mut form =
            Form::new(language).section(&self.subject, self.controls.into_iter().chain([reason]));

        if context.request.method == Method::POST {
            form.read_submitted_fields(&context.request.fields);
            form.check();
            let reason = form.value("reason").to_owned();
            let count = reason.chars().count();
            if count > 0 && !(self.min_reason_chars..=MAX_REASON_CHARS).contains(&count) {
                form.add_error(
                    "reason",
                    &text!(language, "authority-reason-has", count = count),
                );
            }

            if !form.has_errors() {
                let response = send(&form, reason).await;
                if form.accept(response)?.is_some() {
                    return Ok(redirect_to(self.next_page));
                }
            }
        }

        let mut page = FormPage::new(context, "desk", self.name, form, self.name);
        page.lead = self.consequence;
        Ok(page.into_response())
    }
}
