//! Actions on cases: add facts and documents, submit and decide.

use std::collections::BTreeMap;

use axum::body::Body;
use serde_json::{Map, Value};
use tongguan_api::clearance::v1::decision::Outcome;
use tongguan_api::clearance::v1::document::{IssuerKind, Kind};
use tongguan_api::clearance::v1::{
    AttachDocumentRequest, BatchSubmitCarsRequest, BatchUpdateCarsRequest, CarResults, CarUpdate,
    ConfirmMandateRequest, DecideCaseRequest, Document, GetCaseRequest, OverrideDecisionRequest,
    RevokeMandateRequest, Statements, Trip, WithdrawCaseRequest,
};
use tongguan_api::google::r#type::Date;
use tongguan_certificate::Digest;
use tongguan_rules::Fact;

use super::{Page, PageContext, validate_id};
use crate::address;
use crate::api::{ApiError, RestCall, field_error, to_struct};
use crate::api_date::{ApiDate, parse_api_date};
use crate::controls::{Control, Input};
use crate::documents;
use crate::form;
use crate::form::MultipartForm;
use crate::locale::Locale;
use crate::missing_facts::parse_fact_value;
use crate::page::redirect_to;
use crate::pages::small_forms::SmallForm;
use crate::texts::text;

/// Maximum size of a document in bytes.
const MAX_FORM_BYTES: u64 = 33 << 20;
/// Prefix of form fields that contain facts.
const FACT_FIELD_PREFIX: &str = "fact:";

/// Submits a case, with the facts that the user typed.
pub(super) async fn submit_case(
    address::SubmitCase(case_id): address::SubmitCase,
    context: PageContext,
) -> Page {
    if let Some(update) = build_update(&context, validate_id(&case_id)?).await? {
        ensure_car_succeeded(&context, context.send_idempotent_call(update).await?)?;
    }

    let submission = BatchSubmitCarsRequest {
        case_ids: vec![case_id.clone()],
        ..Default::default()
    };
    ensure_car_succeeded(&context, context.post_idempotent_change(&submission).await?)?;
    Ok(redirect_to(address::Car(case_id)))
}

fn ensure_car_succeeded(context: &PageContext, response: CarResults) -> Result<(), ApiError> {
    let problem = response
        .results
        .into_iter()
        .find_map(|result| result.problem);
    problem.map_or(Ok(()), |problem| {
        let refusal = context.request.locale().translate_problem(&problem);
        Err(ApiError::Refused(refusal))
    })
}

pub(super) async fn withdraw_case(
    address::WithdrawCase(case_id): address::WithdrawCase,
    context: PageContext,
) -> Page {
    let body = WithdrawCaseRequest {
        case_id: validate_id(&case_id)?.to_owned(),
        reason: context.request.field("reason").to_owned(),
        ..Default::default()
    };
    context.post_idempotent_change(&body).await?;
    Ok(redirect_to(address::Car(case_id)))
}

/// Confirms the mandate whose document the form names, or else revokes that of its agent.
pub(super) async fn change_mandate(
    address::ChangeMandate(case_id): address::ChangeMandate,
    context: PageContext,
) -> Page {
    let document_id = context.request.field("confirm").to_owned();
    if document_id.is_empty() {
        let body = RevokeMandateRequest {
            case_id: validate_id(&case_id)?.to_owned(),
            agent_code: context.request.field("agent").to_owned(),
            ..Default::default()
        };
        context.post_idempotent_change(&body).await?;
    } else {
        let body = ConfirmMandateRequest {
            case_id: validate_id(&case_id)?.to_owned(),
            document_id,
            ..Default::default()
        };
        context.post_idempotent_change(&body).await?;
    }
    Ok(redirect_to(address::Car(case_id)))
}

pub(super) async fn decide_case(
    address::DecideCase(case_id): address::DecideCase,
    context: PageContext,
) -> Page {
    let body = DecideCaseRequest {
        case_id: validate_id(&case_id)?.to_owned(),
        outcome: chosen_outcome(&context).into(),
        reason: context.request.field("reason").to_owned(),
        ..Default::default()
    };
    context.post_idempotent_change(&body).await?;
    Ok(redirect_to(address::Car(case_id)))
}

pub(super) async fn override_decision(
    address::OverrideDecision(case_id): address::OverrideDecision,
    context: PageContext,
) -> Page {
    let body = OverrideDecisionRequest {
        case_id: validate_id(&case_id)?.to_owned(),
        outcome: chosen_outcome(&context).into(),
        reason: context.request.field("reason").to_owned(),
        ..Default::default()
    };
    context.post_idempotent_change(&body).await?;
    Ok(redirect_to(address::Car(case_id)))
}

fn chosen_outcome(context: &PageContext) -> Outcome {
    match context.request.field("outcome") {
        "ready" => Outcome::Ready,
        _ => Outcome::Refused,
    }
}

/// Builds the update with the facts of the form; `None` if it has none. Dates of the trip are merged
/// into the stored trip, which is sent as a whole.
async fn build_update(
    context: &PageContext,
    case_id: &str,
) -> Result<Option<RestCall<BatchUpdateCarsRequest>>, ApiError> {
    let mut facts: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for (field, text) in &context.request.fields {
        let name = field.strip_prefix(FACT_FIELD_PREFIX);
        if let Some(name) = name.filter(|_| !text.trim().is_empty()) {
            facts.entry(name).or_default().push(text.trim());
        }
    }

    if facts.is_empty() {
        return Ok(None);
    }

    let mut declared = Map::new();
    let mut trip = Trip::default();
    for (name, values) in facts {
        let day = values.first().copied().and_then(parse_api_date);
        match trip_date_of_fact(&mut trip, name) {
            Some(date) if day.is_some() => *date = day,
            _ => {
                declared.insert(name.to_owned(), parse_fact_value(name, &values));
            }
        }
    }

    let update = CarUpdate {
        case_id: case_id.to_owned(),
        trip: (trip != Trip::default()).then_some(trip),
        facts: (!declared.is_empty()).then(|| to_struct(declared)),
        ..Default::default()
    };
    let mut call = RestCall::new(&BatchUpdateCarsRequest {
        cars: vec![update],
        ..Default::default()
    })?;

    // The stored trip stays JSON, because a message would drop the fields that only a newer gateway knows.
    if let Some(Value::Object(trip)) = call.body.pointer_mut("/cars/0/trip") {
        let query = GetCaseRequest {
            case_id: case_id.to_owned(),
            ..Default::default()
        };
        let case = context.gateway.call_for_json(&query).await?;
        for (field, stored) in case["trip"].as_object().into_iter().flatten() {
            trip.entry(field).or_insert_with(|| stored.clone());
        }
    }
    Ok(Some(call))
}

/// The field of the trip in which the API takes this fact; `None` for a fact that is declared.
fn trip_date_of_fact<'a>(trip: &'a mut Trip, fact: &str) -> Option<&'a mut Option<Date>> {
    Some(match Fact::from_name(fact)? {
        Fact::ApplicationDate => &mut trip.application_date,
        Fact::ContractDate => &mut trip.contract_date,
        Fact::BillOfLading => &mut trip.bill_of_lading,
        Fact::Departure => &mut trip.departure,
        Fact::Arrival => &mut trip.arrival,
        Fact::Declaration => &mut trip.declaration,
        Fact::RegistrationAtDestination => &mut trip.registration_at_destination,
        _ => return None,
    })
}

/// Stores the file of a document, and attaches the document to the case by the file's hash.
pub(super) async fn attach_document(
    address::CaseDocuments(case_id): address::CaseDocuments,
    context: PageContext,
    body: Body,
) -> Page {
    let case_id = validate_id(&case_id)?;
    let form = form::read_multipart(&context.request, body, MAX_FORM_BYTES).await?;
    match store_and_attach(&context, case_id, &form).await {
        Ok(fault) => Ok(redirect_to(
            address::Url::from(address::Car(case_id)).with_query(&[("file_fault", &fault)]),
        )),
        Err(error) => describe_document_form(&context.request.locale()).show_error(
            &context,
            form.fields(),
            error,
        ),
    }
}

fn describe_document_form(locale: &Locale) -> SmallForm {
    let language = locale.language;
    SmallForm::new(
        text!(language, "console-attach"),
        [
            Control::file("paper", text!(language, "console-file")),
            Control::text("number", text!(language, "console-number")),
            Control::text("issuer", text!(language, "console-issuer")).required(),
            Control::select(
                "issuer_kind",
                text!(language, "console-issuer-kind"),
                locale.issuer_kind_choices(),
            ),
            Control::date("issued", text!(language, "console-issued")),
            Control::date("valid_until", text!(language, "console-last-day")),
            Control::new(
                Input::Code,
                "vin",
                text!(language, "console-vin-on-document"),
            )
            .concerning("vins")
            .required(),
            Control::checkbox("sealed", text!(language, "console-sealed")),
        ],
    )
}

/// Returns the code of the fault for which the file was not stored; empty if it was.
async fn store_and_attach(
    context: &PageContext,
    case_id: &str,
    form: &MultipartForm,
) -> Result<String, ApiError> {
    let language = context.request.language;
    let file = form
        .files
        .last()
        .ok_or_else(|| field_error("paper", text!(language, "console-document-missing")))?;
    if ApiDate::parse(form.field("issued")) > ApiDate::parse(&context.user.today) {
        return Err(field_error(
            "issued",
            text!(language, "shipping-day-in-future"),
        ));
    }

    let code = form.field("kind");
    let kind = documents::api_kind_for_code(code).unwrap_or(Kind::Other);
    let issuer_kind = IssuerKind::from_str_name(form.field("issuer_kind"))
        .ok_or_else(|| field_error("issuer_kind", text!(language, "exporter-form-not-a-choice")))?;
    let statements = Statements {
        vins: vec![form.field("vin").to_owned()],
        after_sales_terms: (kind == Kind::Contract).then(|| !form.field("after_sales").is_empty()),
        ..Default::default()
    };
    let document = Document {
        kind: kind.into(),
        code: if kind == Kind::Other { code } else { "" }.to_owned(),
        number: form.field("number").to_owned(),
        issuer: form.field("issuer").to_owned(),
        issuer_kind: issuer_kind.into(),
        issued: parse_api_date(form.field("issued")),
        valid_until: parse_api_date(form.field("valid_until")),
        sha256: Digest::of(&file.bytes).to_string(),
        media_type: file.media_type.clone(),
        file_name: form::shorten_file_name(&file.name),
        size_bytes: file.bytes.len() as u64,
        sealed: !form.field("sealed").is_empty(),
        statements: Some(statements),
        ..Default::default()
    };

    let replaces = validate_id(form.field("replaces"))?;
    let file_fault =
        super::document_files::upload_document_file(context, case_id, file.bytes.clone()).await?;
    let body = AttachDocumentRequest {
        case_id: case_id.to_owned(),
        document: Some(document),
        replaces: replaces.to_owned(),
        ..Default::default()
    };
    context.post_idempotent_change(&body).await?;
    Ok(file_fault)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn trip_date_is_converted_to_the_api_format() {
        let mut trip = Trip::default();
        let date = trip_date_of_fact(&mut trip, "trip.registration_at_destination").unwrap();
        *date = parse_api_date("2026-03-02");
        let request = tongguan_api::clearance::v1::OpenCaseRequest {
            trip: Some(trip),
            ..Default::default()
        };

        assert_eq!(
            RestCall::new(&request).unwrap().body["trip"],
            json!({ "registrationAtDestination": { "year": 2026, "month": 3, "day": 2 } })
        );
        assert_eq!(
            (parse_api_date("2026-03"), parse_api_date("soon-or-late")),
            (None, None)
        );
        assert!(trip_date_of_fact(&mut Trip::default(), "trip.price").is_none());
    }
}
