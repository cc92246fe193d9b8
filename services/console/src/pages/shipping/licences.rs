//! One form for the licences of all batches that wait for theirs.

use askama::Template;
use http::StatusCode;
use tongguan_api::clearance::v1::licence_batch::State;
use tongguan_api::clearance::v1::{
    LicenceBatch, ListLicenceBatchesRequest, RecordLicenceRequest, ReportLicenceRequest,
};
use tongguan_vocabulary::ViolationKind;

use super::batches::{
    awaits_licence, batch_title, first_vin, identify_submission, list_warnings, translate_warnings,
};
use super::licence_recorder::{LicenceRecorder, fetch_licence_recorder_role};
use super::with_success_notice;
use crate::address::{self, Url};
use crate::api::ApiError;
use crate::controls::{Control, Form, Shape};
use crate::page::{Layout, redirect_to, render_page};
use crate::pages::exporter::outcome::render_warnings;
use crate::pages::{Page, PageContext, validate_id};
use crate::texts::text;

#[derive(Template)]
#[template(path = "shipping/licences.html")]
struct LicencesPage {
    layout: Layout,
    notice: String,
    recorder: LicenceRecorder,
    batch_ids: Vec<String>,
    quantity: Option<u32>,
    /// The submission that the officer read; empty if the form does not come from an application.
    submission: String,
    form: Form,
}

/// The batches that wait for a licence, with what the user needs to enter it.
struct BatchesAwaitingLicence {
    batches: Vec<LicenceBatch>,
    recorder: LicenceRecorder,
    usual_issuer: String,
}

impl BatchesAwaitingLicence {
    /// Reads the batches that the request names, or else all.
    async fn fetch(context: &PageContext) -> Result<Self, ApiError> {
        let company = context.gateway.find_company().await?;
        let recorder = fetch_licence_recorder_role(context).await?;

        let mut batches: Vec<LicenceBatch> = Vec::new();
        let ids: Vec<&str> = context.request.all("batch").collect();
        for id in &ids {
            batches.push(context.gateway.get_licence_batch(validate_id(id)?).await?);
        }
        if ids.is_empty() {
            for state in [State::Submitted, State::Open] {
                let query = ListLicenceBatchesRequest {
                    state: state.into(),
                    page_size: 200,
                    ..Default::default()
                };
                batches.extend(context.gateway.call(&query).await?.batches);
            }
        }

        // The archive of their papers has the batches in this order too.
        batches.sort_by(|left, right| left.batch_id.cmp(&right.batch_id));

        // An officer cannot close the exporter's batch.
        let may_submit = context.user.has_scope("clearance.submit");
        batches
            .retain(|batch| awaits_licence(batch) && (may_submit || batch.state() != State::Open));

        Ok(Self {
            batches,
            recorder,
            usual_issuer: company.unwrap_or_default().commerce_authority,
        })
    }

    /// A form with a licence number for each waiting batch, and one issuer and period of validity for all.
    fn build_form(&self, context: &PageContext) -> Form {
        let locale = context.request.locale();
        let language = locale.language;

        let numbers = self.batches.iter().map(|batch| {
            let first_vin = first_vin(batch);
            let mut hint = vec![text!(
                language,
                "shipping-licence-number-hint",
                code = batch.commodity_code.as_str(),
                vin = first_vin
            )];
            hint.extend(list_warnings(batch, &locale));

            Control::number(
                Shape::Licence,
                &licence_number_field_name(batch),
                &batch_title(batch, &locale),
            )
            .with_hint(&hint.join(" "))
            .explaining("LICENCE_RULE", text!(language, "shipping-licence-refused"))
            .explaining(
                "SECOND_PERSON_REQUIRED",
                text!(language, "authority-number-in-use"),
            )
            .explaining("BATCH_RULE", text!(language, "shipping-batch-refused"))
        });
        let shared = [
            Control::text("issuer", text!(language, "shipping-licence-issuer"))
                .required()
                .with_value(&self.usual_issuer),
            Control::date("issued", text!(language, "console-field-issued"))
                // An end that nobody entered follows from the day of issue.
                .concerning(ViolationKind::InPast.code())
                .required()
                .with_value(&context.user.today),
            Control::date("valid_until", text!(language, "console-field-valid-until"))
                .concerning(ViolationKind::LicenceTooLong.code())
                .with_hint(text!(language, "shipping-licence-valid-until-hint")),
        ];
        let reason = Control::text(
            "override_reason",
            text!(language, "shipping-licence-override-reason"),
        )
        .with_hint(text!(language, "shipping-licence-override-hint"));

        Form::new(language)
            .section(text!(language, "console-field-licence-number"), numbers)
            .section(text!(language, "shipping-licence-shared"), shared)
            .collapsed_section(text!(language, "shipping-licence-lapsed-papers"), [reason])
    }

    #[expect(
        clippy::unnecessary_wraps,
        reason = "handlers return it as their result"
    )]
    fn show(self, context: &PageContext, form: Form, notice: String) -> Page {
        let has_errors = form.has_errors();
        let mut response = render_page(&LicencesPage {
            layout: context.layout("batches"),
            notice,
            recorder: self.recorder,
            quantity: granted_quantity(context),
            submission: context.request.field("submission").to_owned(),
            batch_ids: self
                .batches
                .into_iter()
                .map(|batch| batch.batch_id)
                .collect(),
            form,
        });

        if has_errors {
            *response.status_mut() = StatusCode::BAD_REQUEST;
        }
        Ok(response)
    }
}

/// The number of cars that remained in the application when the officer read it.
fn granted_quantity(context: &PageContext) -> Option<u32> {
    context.request.field("quantity").parse().ok()
}

fn licence_number_field_name(batch: &LicenceBatch) -> String {
    format!("number:{}", batch.batch_id)
}

pub(super) async fn show_form(_: address::Licences, context: PageContext) -> Page {
    let waiting = BatchesAwaitingLicence::fetch(&context).await?;
    let form = waiting.build_form(&context);
    waiting.show(&context, form, String::new())
}

/// Enters the licence of each batch that has a number in the form.
pub(super) async fn enter_licences(_: address::Licences, context: PageContext) -> Page {
    let language = context.request.language;
    let mut waiting = BatchesAwaitingLicence::fetch(&context).await?;
    if waiting.batches.is_empty() {
        return Ok(redirect_to(address::Batches));
    }

    let mut form = waiting.build_form(&context);
    form.read_submitted_fields(&context.request.fields);
    form.check();
    form.refuse_duplicates("number");
    form.refuse_future_day("issued", &context.user.today);

    let numbered: Vec<LicenceBatch> = waiting
        .batches
        .iter()
        .filter(|batch| !form.value(&licence_number_field_name(batch)).is_empty())
        .cloned()
        .collect();
    let read_submission = context.request.field("submission");
    if !read_submission.is_empty()
        && numbered
            .iter()
            .any(|batch| identify_submission(batch) != read_submission)
    {
        form.add_problem(text!(language, "authority-application-changed"));
    }
    if numbered.is_empty() {
        form.add_problem(text!(language, "shipping-licence-number-missing"));
    }
    if form.has_errors() {
        return waiting.show(&context, form, String::new());
    }

    let mut refusals = Vec::new();
    let mut warnings = Vec::new();
    for batch in &numbered {
        let licence = ReportLicenceRequest {
            licence_number: form.value(&licence_number_field_name(batch)).to_owned(),
            quantity: granted_quantity(&context).unwrap_or(batch.declared_quantity),
            ..form.to_request()?
        };

        match send_licence(&context, waiting.recorder, batch, licence).await {
            Ok(licensed) => {
                waiting
                    .batches
                    .retain(|other| other.batch_id != batch.batch_id);
                warnings.extend(licensed.warnings);
            }
            Err(error) => refusals.push((licence_number_field_name(batch), error.into_refusal()?)),
        }
    }

    let count = numbered.len() - refusals.len();
    // The page of the batch shows the others.
    warnings.retain(|warning| warning.code.starts_with("SIGNED_PAPER"));
    if refusals.is_empty() && !warnings.is_empty() {
        let summary = text!(language, "shipping-done-licences", count = count);
        return Ok(render_warnings(&context, &summary, &warnings));
    }
    if refusals.is_empty() {
        let page: Url = if context.user.has_scope("clearance.submit") {
            address::Certificates.into()
        } else {
            address::Desk.into()
        };
        return Ok(redirect_to(with_success_notice(page, "licences", count)));
    }

    // The form comes back without the batches that have their licence now.
    let mut form = waiting.build_form(&context);
    form.read_submitted_fields(&context.request.fields);
    for (field, refusal) in refusals {
        form.show_refusal_at(&field, refusal);
    }
    form.notices
        .extend(translate_warnings(&warnings, &context.request.locale()));

    let notice = match count {
        0 => String::new(),
        count => text!(language, "shipping-done-licences", count = count),
    };
    waiting.show(&context, form, notice)
}

/// Sends the licence of one batch. An officer records it, and with it submits a batch that is still open; an exporter reports it.
async fn send_licence(
    context: &PageContext,
    recorder: LicenceRecorder,
    batch: &LicenceBatch,
    licence: ReportLicenceRequest,
) -> Result<LicenceBatch, ApiError> {
    let batch_id = batch.batch_id.clone();
    if recorder != LicenceRecorder::Officer {
        let report = ReportLicenceRequest {
            batch_id,
            ..licence
        };
        return context.post_idempotent_change(&report).await;
    }

    let record = RecordLicenceRequest {
        batch_id,
        licence_number: licence.licence_number,
        issuer: licence.issuer,
        issued: licence.issued,
        valid_until: licence.valid_until,
        quantity: licence.quantity,
        override_reason: licence.override_reason,
        submit_open_batch: batch.state() == State::Open,
        submit_time: batch
            .submit_time
            .filter(|_| batch.state() == State::Submitted),
        ..Default::default()
    };
    context.post_idempotent_change(&record).await
}
