//! The clerk enters the results of inspection reports whose files are attached: the body once, and one row for each car.

mod form;
mod mileage;

use axum::body::Body;
use http::Response;
use tongguan_api::clearance::v1::{BatchAttachScansRequest, Car, Document};

use self::form::{build_form, is_row_sent, read_scans};
use self::mileage::check_mileages;
use super::form_page::{FormPage, Link};
use super::outcome::BulkActionOutcome;
use super::selection::{CarExt as _, Vehicles, fetch_selected_cars, fetch_vehicles};
use super::steps::url_with_selected_cars;
use crate::address;
use crate::api::ApiError;
use crate::controls::Form;
use crate::documents::entered_result_of;
use crate::page::redirect_to;
use crate::pages::{Page, PageContext};
use crate::texts::text;

/// The selected cars, by what their reports need.
struct SelectedReports {
    to_enter: Vec<Car>,
    others: Vec<Car>,
    vehicles: Vehicles,
}

impl SelectedReports {
    /// A result that is entered already is corrected for one car at a time, because the form names one body.
    async fn fetch(context: &PageContext) -> Result<Self, ApiError> {
        let cars = fetch_selected_cars(context).await?;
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

    async fn build_form(&self, context: &PageContext) -> Result<Form, ApiError> {
        let company = context.gateway.find_company().await?.unwrap_or_default();
        Ok(build_form(
            context,
            &self.to_enter,
            &self.vehicles,
            &company,
            self.find_last_entry(context).await,
        ))
    }

    /// The report that was entered last for the first car. A new scan or a second test mostly comes from the same body.
    async fn find_last_entry(&self, context: &PageContext) -> Option<Document> {
        let case = context
            .gateway
            .get_case(&self.to_enter.first()?.case_id)
            .await
            .ok()?;
        case.documents
            .into_iter()
            .rfind(|document| entered_result_of(document).is_some())
    }

    fn render(&self, context: &PageContext, form: Form) -> Response<Body> {
        let language = context.request.language;
        let upload_for =
            |cars: Vec<&Car>| url_with_selected_cars(address::PaperReportFiles.into(), &cars);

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
            page.notes.push(Link::new(upload_for(without_file), note));
        }
        page.into_response()
    }
}

pub(super) async fn show_form(_: address::PaperReports, context: PageContext) -> Page {
    let reports = SelectedReports::fetch(&context).await?;
    if reports.to_enter.is_empty() {
        let cars: Vec<&Car> = reports.others.iter().collect();
        return Ok(redirect_to(url_with_selected_cars(
            address::PaperReportFiles.into(),
            &cars,
        )));
    }

    Ok(reports.render(&context, reports.build_form(&context).await?))
}

/// Attaches the file of each filled row again, with its values.
pub(super) async fn save(_: address::PaperReports, context: PageContext) -> Page {
    let reports = SelectedReports::fetch(&context).await?;
    let mut form = reports.build_form(&context).await?;
    form.read_submitted_fields(&context.request.fields);

    let scans = read_scans(&mut form, &reports.to_enter, &context);
    form = check_mileages(form, &reports.to_enter, &reports.vehicles, &context);
    if !form.check() {
        return Ok(reports.render(&context, form));
    }

    let mut outcome = BulkActionOutcome::new(context.request.language).with_notice_for("reports");
    if !scans.is_empty() {
        match outcome
            .post_batch_and_record_results(&context, &BatchAttachScansRequest { scans })
            .await
        {
            Err(ApiError::Refused(refusal)) => {
                form.show_refusal(&refusal);
                return Ok(reports.render(&context, form));
            }
            response => response?,
        }
    }
    Ok(outcome.into_response(&context))
}
