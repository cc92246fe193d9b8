//! The steps by which customs corrects an exit that it recorded, or takes an exit or an arrival back.

use tongguan_api::clearance::v1::{
    CorrectExitRequest, TakeBackArrivalRequest, TakeBackExitRequest,
};

use super::reasoned_step::{MIN_DECISION_CHARS, ReasonedStep};
use crate::address::{self, Url};
use crate::api_date::ApiDate;
use crate::controls::Control;
use crate::page::redirect_to;
use crate::pages::{Page, PageContext, validate_id};
use crate::texts::text;

pub(super) async fn correct_exit(
    address::CorrectRecordedExit(case_id): address::CorrectRecordedExit,
    context: PageContext,
) -> Page {
    let context = &context;
    let language = context.request.language;
    let case = context.gateway.get_case(validate_id(&case_id)?).await?;
    let Some(recorded_day) = case.exited else {
        return Ok(redirect_to(address::Car(case_id)));
    };

    let day = Control::date("date", text!(language, "authority-exit-day"))
        .required()
        .with_value(&ApiDate::from(recorded_day).to_string());
    let port = Control::text("port", text!(language, "authority-exit-port"));
    let step = ReasonedStep {
        name: text!(language, "authority-correct-exit"),
        subject: case.vin,
        consequence: text!(language, "authority-correct-exit-lead").to_owned(),
        controls: vec![day, port],
        min_reason_chars: MIN_DECISION_CHARS,
        next_page: address::Car(&case_id).into(),
    };
    step.run(context, |form, reason| {
        let request = CorrectExitRequest {
            case_id,
            date: form.day("date"),
            port: form.value("port").to_owned(),
            reason,
            ..Default::default()
        };
        async move { context.post_idempotent_change(&request).await }
    })
    .await
}

pub(super) async fn take_back_exit(
    address::TakeBackRecordedExit(case_id): address::TakeBackRecordedExit,
    context: PageContext,
) -> Page {
    let context = &context;
    let language = context.request.language;
    let case = context.gateway.get_case(validate_id(&case_id)?).await?;
    if case.exited.is_none() {
        // Somebody has taken the exit back already.
        return Ok(redirect_to(address::Car(case_id)));
    }

    let step = ReasonedStep {
        name: text!(language, "authority-take-back-exit"),
        subject: case.vin,
        consequence: text!(language, "authority-take-back-exit-lead").to_owned(),
        controls: Vec::new(),
        min_reason_chars: MIN_DECISION_CHARS,
        next_page: address::Car(&case_id).into(),
    };
    step.run(context, |_, reason| async move {
        let request = TakeBackExitRequest {
            case_id,
            reason,
            ..Default::default()
        };
        context.post_idempotent_change(&request).await
    })
    .await
}

/// An office abroad cannot read the case, so the page names only the certificate.
pub(super) async fn take_back_arrival(
    address::TakeBackArrival(certificate_id): address::TakeBackArrival,
    context: PageContext,
) -> Page {
    let context = &context;
    let language = context.request.language;

    let step = ReasonedStep {
        name: text!(language, "authority-take-back-arrival"),
        subject: validate_id(&certificate_id)?.to_owned(),
        consequence: text!(language, "authority-take-back-arrival-lead").to_owned(),
        controls: Vec::new(),
        min_reason_chars: MIN_DECISION_CHARS,
        next_page: Url::from(address::Border).with_query(&[("done", "arrival")]),
    };
    step.run(context, |_, reason| async move {
        let request = TakeBackArrivalRequest {
            certificate_id,
            reason,
            ..Default::default()
        };
        context.post_idempotent_change(&request).await
    })
    .await
}
