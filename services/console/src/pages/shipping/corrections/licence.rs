//! Corrects the number of a licence, or takes the licence back.

use tongguan_api::clearance::v1::certificate::State as CertificateState;
use tongguan_api::clearance::v1::licence_batch::State;
use tongguan_api::clearance::v1::{
    Car, CorrectLicenceNumberRequest, CorrectReportedLicenceRequest, LicenceBatch, Stage,
    TakeBackLicenceRequest,
};

use super::{CorrectionPage, build_number_form, is_taking_back, list_rows};
use crate::address;
use crate::api::ApiError;
use crate::controls::{Form, Shape};
use crate::page::redirect_to;
use crate::pages::shipping::licence_recorder::{LicenceRecorder, fetch_licence_recorder_role};
use crate::pages::shipping::selection::fetch_cars;
use crate::pages::shipping::with_success_notice;
use crate::pages::small_forms::fields;
use crate::pages::{Page, PageContext, validate_id};
use crate::texts::text;

const NUMBER: &str = "licence_number";

pub(in crate::pages::shipping) async fn show_form(
    address::CorrectLicence(id): address::CorrectLicence,
    context: PageContext,
) -> Page {
    let recorder = fetch_licence_recorder_role(&context).await?;
    Ok(match build_page(&context, &id, recorder).await? {
        Some(page) => page.into_response(),
        None => redirect_to(address::Batch(&id)),
    })
}

pub(in crate::pages::shipping) async fn correct(
    address::CorrectLicence(id): address::CorrectLicence,
    context: PageContext,
) -> Page {
    let recorder = fetch_licence_recorder_role(&context).await?;
    let Some(mut page) = build_page(&context, &id, recorder).await? else {
        return Ok(redirect_to(address::Batch(&id)));
    };

    if is_taking_back(&context) {
        return take_back(&context, &id, page).await;
    }

    let Some(form) = page.read_number(&context) else {
        return Ok(page.into_response());
    };
    if !form.is_touched() && !has_car_with_other_number(&context, &id).await? {
        return Ok(redirect_to(address::Batch(&id)));
    }

    let response = if recorder == LicenceRecorder::Officer {
        let request = CorrectLicenceNumberRequest {
            batch_id: id.clone(),
            ..form.to_request()?
        };
        context.post_change_without_key(&request).await
    } else {
        let request = CorrectReportedLicenceRequest {
            batch_id: id.clone(),
            ..form.to_request()?
        };
        context.post_change_without_key(&request).await
    };
    Ok(match form.accept_at(NUMBER, response)? {
        Some(_) => redirect_to(with_success_notice(
            address::Batch(&id),
            "licence-corrected",
            1,
        )),
        None => page.into_response(),
    })
}

async fn take_back(context: &PageContext, id: &str, mut page: CorrectionPage) -> Page {
    if let Some(form) = &mut page.reason {
        form.read_submitted_fields(&context.request.fields);
        if !form.check() {
            return Ok(page.into_response());
        }
    }

    let request = TakeBackLicenceRequest {
        batch_id: id.to_owned(),
        reason: context.request.field("reason").to_owned(),
        ..Default::default()
    };
    let response = context.post_change_without_key(&request).await;
    let accepted = match &mut page.reason {
        Some(form) => form.accept(response)?,
        None => Some(response?),
    };
    Ok(match accepted {
        Some(_) => redirect_to(with_success_notice(
            address::Batch(id),
            "licence-taken-back",
            1,
        )),
        None => page.into_response(),
    })
}

/// True after an interrupted correction, which the same number completes.
async fn has_car_with_other_number(context: &PageContext, id: &str) -> Result<bool, ApiError> {
    let (batch, cars) = fetch_batch_with_cars(context, id).await?;
    let differs =
        |car: &Car| !car.licence_number.is_empty() && car.licence_number != batch.licence_number;
    Ok(cars.iter().any(differs))
}

async fn fetch_batch_with_cars(
    context: &PageContext,
    id: &str,
) -> Result<(LicenceBatch, Vec<Car>), ApiError> {
    let batch = context.gateway.get_licence_batch(validate_id(id)?).await?;

    let ids: Vec<&str> = batch
        .schedule
        .iter()
        .map(|line| line.case_id.as_str())
        .collect();
    let mut cars = fetch_cars(context, &ids).await?;
    cars.retain(|car| car.batch_id == id && car.stage() != Stage::Closed);
    Ok((batch, cars))
}

/// `None` if the batch has no licence.
async fn build_page(
    context: &PageContext,
    id: &str,
    recorder: LicenceRecorder,
) -> Result<Option<CorrectionPage>, ApiError> {
    let language = context.request.language;
    let (batch, cars) = fetch_batch_with_cars(context, id).await?;
    if batch.state() != State::Licensed {
        return Ok(None);
    }

    let is_unused = |car: &Car| {
        matches!(
            car.certificate_state(),
            CertificateState::Live | CertificateState::Unspecified
        )
    };
    let by_officer = text!(language, "shipping-correct-licence-by-officer");
    let allowed = if recorder == LicenceRecorder::SomebodyElse {
        Err(by_officer)
    } else if cars.iter().all(is_unused) {
        Ok(())
    } else {
        Err(text!(language, "shipping-correct-licence-used"))
    };

    let label = text!(language, "console-field-licence-number");
    let hint = text!(language, "shipping-correct-licence-hint");
    Ok(Some(CorrectionPage {
        layout: context.layout("batches"),
        title: text!(language, "shipping-correct-licence"),
        action: address::CorrectLicence(id).into(),
        cars: list_rows(context, &cars),
        number: allowed.map(|()| {
            build_number_form(
                context,
                Shape::Licence,
                NUMBER,
                label,
                &batch.licence_number,
                hint,
            )
        }),
        confirmation: Some(text!(
            language,
            "shipping-take-back-confirm",
            count = cars.len()
        )),
        take_back_title: text!(language, "shipping-take-back-licence"),
        take_back: allowed.map(|()| text!(language, "shipping-take-back-licence-hint")),
        reason: (recorder == LicenceRecorder::Officer)
            .then(|| Form::new(language).section("", [fields::reason(language)])),
    }))
}
