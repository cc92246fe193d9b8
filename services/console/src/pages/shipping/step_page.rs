//! The page on which a user takes one step for many cars: a form, and the cars that it applies to.

use askama::Template;
use http::StatusCode;

use super::selection::{CarRow, MAX_CARS};
use crate::address::{self, Url};
use crate::api_date::ApiDate;
use crate::controls::Form;
use crate::page::{Layout, render_page};
use crate::pages::{Page, PageContext};
use crate::texts::text;

/// What a step is called, and where its form is sent.
pub(super) struct BulkStep {
    /// Section of the navigation.
    pub(super) part: &'static str,
    pub(super) title: &'static str,
    pub(super) lead: &'static str,
    /// What to do first if no car can take the step.
    pub(super) empty_hint: &'static str,
    pub(super) action: Url,
    pub(super) button: &'static str,
}

#[derive(Template)]
#[template(path = "shipping/step.html")]
struct StepPage {
    layout: Layout,
    step: BulkStep,
    /// What was done for other cars just now; empty if nothing was.
    notice: String,
    form: Form,
    rows: Vec<CarRow>,
}

impl StepPage {
    fn has_eligible_cars(&self) -> bool {
        self.rows.iter().any(|row| row.is_eligible)
    }

    fn count_ticked_cars(&self) -> usize {
        self.rows
            .iter()
            .filter(|row| row.is_eligible && row.is_ticked)
            .count()
    }

    fn is_full(&self) -> bool {
        self.rows.len() >= MAX_CARS
    }
}

impl BulkStep {
    pub(super) fn show(self, context: &PageContext, form: Form, rows: Vec<CarRow>) -> Page {
        self.show_with_notice(context, form, rows, String::new())
    }

    /// Shows the form again for the cars that failed, with what the user typed.
    pub(super) fn show_failures(
        self,
        context: &PageContext,
        mut form: Form,
        failures: Vec<CarRow>,
        successes: usize,
    ) -> Page {
        let language = context.request.language;
        form.add_problem(&text!(
            language,
            "shipping-cars-failed",
            count = failures.len()
        ));

        let notice = match successes {
            0 => String::new(),
            count => text!(language, "shipping-cars-succeeded", count = count),
        };
        self.show_with_notice(context, form, failures, notice)
    }

    #[expect(
        clippy::unnecessary_wraps,
        reason = "handlers return it as their result"
    )]
    fn show_with_notice(
        self,
        context: &PageContext,
        form: Form,
        rows: Vec<CarRow>,
        notice: String,
    ) -> Page {
        let has_errors = form.has_errors();
        let mut response = render_page(&StepPage {
            layout: context.layout(self.part),
            step: self,
            notice,
            form,
            rows,
        });

        if has_errors {
            *response.status_mut() = StatusCode::BAD_REQUEST;
        }
        Ok(response)
    }
}

/// Marks a day that lies after today in China.
pub(super) fn refuse_future_day(context: &PageContext, form: &mut Form, name: &str) {
    let today = ApiDate::parse(&context.user.today);
    if ApiDate::parse(form.value(name)) > today {
        form.add_error(
            name,
            text!(context.request.language, "shipping-day-in-future"),
        );
    }
}
