//! The page on which a user takes one step for many cars: a form, and the cars that it applies to.

use askama::Template;
use http::StatusCode;
use tongguan_api::clearance::v1::Stage;

use super::selection::CarRow;
use crate::address::{self, Address as _, Url};
use crate::controls::Form;
use crate::page::{Layout, render_page};
use crate::pages::selection::find_ready_cars;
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
        for car in &failures {
            form.mark_controls(&car.violations, &car.case_id);
        }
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

/// Lets the user choose among the cars that have not left. None is ticked, because the step ends a sale.
pub(in crate::pages) async fn offer_cars_to_move(context: &PageContext) -> Page {
    const STAGES: [Stage; 5] = [
        Stage::Preparation,
        Stage::Inspection,
        Stage::Refused,
        Stage::LicenceApplication,
        Stage::Licensed,
    ];

    let locale = context.request.locale();
    let cars = find_ready_cars(context, &STAGES, |_| true).await?;
    let rows = cars.iter().map(|car| CarRow {
        is_ticked: false,
        ..CarRow::new(car, &locale)
    });

    let title = text!(locale.language, "exporter-move-title");
    let step = BulkStep {
        part: "cars",
        title,
        lead: text!(locale.language, "console-choose-cases"),
        empty_hint: "",
        action: address::OpenStep.with_query(&[("step", address::MoveCars::ROUTE)]),
        button: title,
    };
    step.show(context, Form::new(locale.language), rows.collect())
}
