//! Corrects the company's mistyped credit code.

use axum::body::Body;
use http::Response;
use tongguan_api::clearance::v1::{Car, Company, ListCarsRequest};
use tongguan_api::gateway::v1::CorrectCompanyCodeRequest;
use tongguan_api::registry::v1::{RecordTransferPendingExportRequest, TransferPendingExport};

use super::form_page::FormPage;
use super::outcome::BulkActionOutcome;
use crate::address;
use crate::api::{ApiError, default_if_refused};
use crate::controls::{Control, Form, Shape};
use crate::page::redirect_to;
use crate::pages::selection::MAX_CARS;
use crate::pages::{Page, PageContext};
use crate::texts::text;

const CODE: &str = "company_code";

pub(super) async fn show_form(_: address::CompanyCode, context: PageContext) -> Page {
    let company = context.gateway.find_company().await?.unwrap_or_default();
    render_form(&context, &company, build_form(&context, &company)).await
}

/// Corrects the code, and then the transfers that name the old one. Sending the form again completes an interrupted correction.
pub(super) async fn correct(_: address::CompanyCode, context: PageContext) -> Page {
    let company = context.gateway.find_company().await?.unwrap_or_default();
    let mut form = build_form(&context, &company);
    form.read_submitted_fields(&context.request.fields);
    if !form.check() {
        return render_form(&context, &company, form).await;
    }

    let request: CorrectCompanyCodeRequest = form.to_request()?;
    if form.accept(context.gateway.call(&request).await)?.is_none() {
        return render_form(&context, &company, form).await;
    }

    let query = ListCarsRequest {
        page_size: MAX_CARS as i32,
        ..Default::default()
    };
    let (cars, _) = context.gateway.list_across_pages(query, usize::MAX).await?;
    let mut outcome =
        BulkActionOutcome::new(context.request.language).with_notice_for("company-code");
    for car in &cars {
        let response = correct_transfer(&context, car, &company).await;
        outcome.add_response(car, response)?;
    }

    if cars.is_empty() {
        return Ok(redirect_to(address::Company));
    }
    Ok(outcome.into_response(&context))
}

/// Records the transfer of a car again, if it names this company with another code than the car's. If only the undoing
/// succeeds, the transfer is among the car's tasks again.
async fn correct_transfer(
    context: &PageContext,
    car: &Car,
    company: &Company,
) -> Result<(), ApiError> {
    let vehicle = default_if_refused(context.gateway.get_vehicle(&car.vin).await)?;
    let is_wrong = |transfer: &TransferPendingExport| {
        transfer.exporter != car.exporter_code
            && (transfer.exporter == company.code || transfer.exporter_name == company.name)
    };
    let Some(wrong) = vehicle.transfer.filter(is_wrong) else {
        return Ok(());
    };

    let reason = text!(context.request.language, "exporter-code-title");
    let undo = RecordTransferPendingExportRequest {
        vin: car.vin.clone(),
        transfer: Some(wrong.clone()),
        document: reason.to_owned(),
        undo_because: reason.to_owned(),
        ..Default::default()
    };
    let record = RecordTransferPendingExportRequest {
        vin: car.vin.clone(),
        transfer: Some(TransferPendingExport {
            exporter: car.exporter_code.clone(),
            ..wrong
        }),
        ..Default::default()
    };

    context.post_idempotent_change(&undo).await?;
    context.post_idempotent_change(&record).await?;
    Ok(())
}

fn build_form(context: &PageContext, company: &Company) -> Form {
    let language = context.request.language;
    let control = Control::number(
        Shape::CreditCode,
        CODE,
        text!(language, "exporter-company-code"),
    )
    .explaining(
        "ROLE_NOT_GRANTABLE",
        text!(language, "exporter-code-by-operator"),
    );
    Form::new(language).section("", [control.with_stored_value(&company.code).required()])
}

async fn render_form(
    context: &PageContext,
    company: &Company,
    form: Form,
) -> Result<Response<Body>, ApiError> {
    let language = context.request.language;
    let title = text!(language, "exporter-code-title");
    let query = ListCarsRequest {
        page_size: 1,
        with_certificate: true,
        ..Default::default()
    };
    let certified = context.gateway.call(&query).await?;
    let may_correct = ["accounts.manage", "clearance.decide"]
        .iter()
        .all(|scope| context.user.has_scope(scope));

    let obstacle = if !company.reports_own_steps {
        text!(language, "exporter-code-by-operator")
    } else if !certified.cars.is_empty() {
        text!(language, "exporter-code-after-licence")
    } else if may_correct {
        let mut page = FormPage::new(context, "company", title, form, title);
        text!(language, "exporter-code-lead").clone_into(&mut page.lead);
        return Ok(page.into_response());
    } else {
        text!(language, "exporter-code-by-administrator")
    };
    Ok(FormPage::explain_obstacle(context, "company", title, obstacle).into_response())
}
