//! The clerk enters the results of inspection reports whose files are attached: the body once, and one row for each car.

mod form;
mod last_body;
mod mileage;

use self::last_body::LastBody;
use axum::body::Body;
use http::Response;
use tongguan_api::clearance::v1::{BatchAttachScansRequest, Car};

use self::form::{build_form, is_row_sent, read_scans};
use self::mileage::check_mileages;
use super::form_page::{FormPage, Link};
use super::outcome::BulkActionOutcome;
use super::selection::{
    CarExt as _, Vehicles, fetch_selected_cars, fetch_selected_or_ready_cars, fetch_vehicles,
    is_uninspected,
};
use crate::address;
use crate::api::ApiError;
use crate::controls::Form;
use crate::page::redirect_to;
use crate::pages::selection::{explain_that_no_car_is_ready, selected_ids, url_with_cars};
use crate::pages::{Page, PageContext};
use crate::texts::text;

const MAX_NAMED_CARS: usize = 10;

/// The selected cars, by what their reports need.
struct SelectedReports {
    to_enter: Vec<Car>,
    others: Vec<Car>,
    vehicles: Vehicles,
}

impl SelectedReports {
    /// A result that is entered already is corrected for one car at a time, because the form names one body.
    async fn fetch(context: &PageContext, cars: Vec<Car>) -> Result<Self, ApiError> {
        let vehicles =
            fetch_vehicles(context, cars.iter().map(|car| car.vin.clone()).collect()).await?;

        let is_single = cars.len() == 1;
        // A form that is sent again corrects the rows that it has saved.
        let can_be_corrected = |car: &Car| {
            let has_usable_file = car.inspection_on_paper || !car.inspection_id.is_empty();
            (is_single && has_usable_file || is_row_sent(car, context))
                && car.is_in_preparation()
                && car.entered_result().is_some()
        };
        let (to_enter, others) = cars
            .into_iter()
            .partition(|car| car.awaits_report_result() || can_be_corrected(car));
        Ok(Self {
            to_enter,
            others,
            vehicles,
        })
    }

    async fn build_form(
        &self,
        context: &PageContext,
        last_body: &LastBody,
    ) -> Result<Form, ApiError> {
        let company = context.gateway.find_company().await?.unwrap_or_default();
        Ok(build_form(
            context,
            &self.to_enter,
            &self.vehicles,
            &company,
            last_body,
        ))
    }

    fn render(&self, context: &PageContext, form: Form) -> Response<Body> {
        let language = context.request.language;
        let upload_for = |cars: Vec<&Car>| url_with_cars(address::PaperReportFiles.into(), &cars);

        let mut page = FormPage::new(
            context,
            "cars",
            text!(language, "report-enter-results"),
            form,
            text!(language, "exporter-save"),
        )
        .for_cars(&self.to_enter);
        text!(language, "report-lead").clone_into(&mut page.lead);
        page.links.push(Link::new(
            upload_for(self.to_enter.iter().collect()),
            text!(language, "report-other-files"),
        ));

        let without_file: Vec<&Car> = self
            .others
            .iter()
            .filter(|car| car.needs_inspection())
            .collect();
        if !without_file.is_empty() {
            let note = text!(language, "report-files-missing", count = without_file.len());
            let vins: Vec<&str> = without_file
                .iter()
                .take(MAX_NAMED_CARS)
                .map(|car| car.vin.as_str())
                .collect();
            let note = format!("{note} {}", vins.join(", "));
            page.notes.push(Link::new(upload_for(without_file), note));
        }
        page.into_response()
    }
}

pub(super) async fn show_form(_: address::PaperReports, context: PageContext) -> Page {
    let Some(cars) = fetch_selected_or_ready_cars(&context, is_uninspected).await? else {
        return Ok(explain_that_no_car_is_ready(&context));
    };
    let reports = SelectedReports::fetch(&context, cars).await?;
    if reports.to_enter.is_empty() {
        if selected_ids(&context)?.is_empty() {
            return super::scans::show_report_upload(address::PaperReportFiles, context).await;
        }
        let cars: Vec<&Car> = reports.others.iter().collect();
        return Ok(redirect_to(url_with_cars(
            address::PaperReportFiles.into(),
            &cars,
        )));
    }

    let last_body = LastBody::find(&context, &reports.to_enter).await?;
    Ok(reports.render(&context, reports.build_form(&context, &last_body).await?))
}

/// Attaches the file of each filled row again, with its values.
pub(super) async fn save(_: address::PaperReports, context: PageContext) -> Page {
    let cars = fetch_selected_cars(&context).await?;
    let reports = SelectedReports::fetch(&context, cars).await?;
    let last_body = LastBody::find(&context, &reports.to_enter).await?;
    let mut form = reports.build_form(&context, &last_body).await?;
    form.read_submitted_fields(&context.request.fields);

    let scans = read_scans(&mut form, &reports.to_enter, &context);
    form = check_mileages(form, &reports.to_enter, &reports.vehicles, &context);
    if !form.check() {
        return Ok(reports.render(&context, form));
    }

    let mut outcome = BulkActionOutcome::new(context.request.language).with_notice_for("reports");
    if !scans.is_empty() {
        let rows: Vec<&Car> = scans
            .iter()
            .filter_map(|scan| {
                reports
                    .to_enter
                    .iter()
                    .find(|car| scan.case_ids.contains(&car.case_id))
            })
            .collect();
        outcome
            .post_rows(
                &context,
                &BatchAttachScansRequest {
                    scans,
                    ..Default::default()
                },
                &rows,
            )
            .await?;
    }

    let entered = reports
        .to_enter
        .iter()
        .filter(|car| outcome.is_done(&car.vin));
    if let Some(declaration) = last_body.reuse_declaration(&form, entered) {
        outcome
            .post_rows(
                &context,
                &BatchAttachScansRequest {
                    scans: vec![declaration],
                    ..Default::default()
                },
                &[],
            )
            .await?;
    }
    if !outcome.has_failures() {
        return Ok(outcome.into_response(&context));
    }

    outcome.show_in(&mut form);
    Ok(reports.render(&context, form))
}
