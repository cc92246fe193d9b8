//! The exporter's company, which is entered once.

use axum::body::Body;
use http::Response;
use serde_json::{Value, json};
use tongguan_api::FieldMask;
use tongguan_api::clearance::v1::{Company, CreditState, GetCompanyRequest, SaveCompanyRequest};
use tongguan_api::google::r#type::Date;
use tongguan_api::registry::v1::TransferPendingExport;
use tongguan_language::Language;

use super::form_page::{FormPage, Link, label_choices, redirect_target_after_save};
use crate::address::{self, Address as _, Url};
use crate::api::{ApiError, default_if_refused};
use crate::controls::{Control, Form, Input};
use crate::page::redirect_to;
use crate::pages::{Page, PageContext};
use crate::texts::text;

pub(super) const YEAR_IN_SERIES: &str = "{year}";
const KINDS: [&str; 2] = ["KIND_TRADING", "KIND_PRODUCER"];
const CREDIT_STATES: [&str; 7] = [
    "CREDIT_STATE_CLEAN",
    "CREDIT_STATE_INTERVIEWED",
    "CREDIT_STATE_RECTIFICATION_ORDERED",
    "CREDIT_STATE_RECTIFICATION_DONE",
    "CREDIT_STATE_RECTIFICATION_NOT_DONE",
    "CREDIT_STATE_SERIOUS_DISHONESTY",
    "CREDIT_STATE_APPLICATIONS_STOPPED",
];

/// The user's company as JSON, whose paths name the controls of the form; null if none is stored.
async fn fetch_company_json(context: &PageContext) -> Result<Value, ApiError> {
    let query = GetCompanyRequest::default();
    default_if_refused(context.gateway.call_for_json(&query).await)
}

/// Address of the company's form, which then leads back to the current page.
pub(super) fn link_to_company(context: &PageContext) -> Url {
    address::Company.with_query(&[("next", &context.request.return_path)])
}

/// True if the company has all that the rules ask of an exporter.
pub(super) fn is_complete(company: &Company) -> bool {
    company.filing_valid_until.is_some()
        && company.credit_state() != CreditState::Unspecified
        && company.unrectified_violations.is_some()
}

/// Builds the registry's record that a car was transferred to this company for export on `day`.
pub(super) fn build_export_transfer_record(company: &Company, day: Date) -> TransferPendingExport {
    TransferPendingExport {
        exporter: company.code.clone(),
        exporter_name: company.name.clone(),
        date: Some(day),
        filing_valid_until: company.filing_valid_until,
        ..Default::default()
    }
}

/// Shows the form of the exporter's company with its stored values.
pub(super) async fn show_form(_: address::Company, context: PageContext) -> Page {
    let mut company = fetch_company_json(&context).await?;
    let stored_code = company["code"].as_str().unwrap_or_default().to_owned();
    if company.is_null() {
        company = json!({ "code": context.user.organisation, "kind": KINDS[0] });
    }

    let mut form = build_form(&context, &stored_code);
    form.fill_from_json(&json!({ "company": company }));
    Ok(render_form(&context, form, &stored_code))
}

/// Saves the form of the exporter's company, or shows it again with its errors.
pub(super) async fn save(_: address::Company, context: PageContext) -> Page {
    let company = fetch_company_json(&context).await?;
    let stored_code = company["code"].as_str().unwrap_or_default().to_owned();
    let is_confirmed = !company["unrectifiedViolations"].is_null();
    let stored = json!({ "company": company });

    let mut form = build_form(&context, &stored_code);
    form.fill_from_json(&stored);
    form.read_submitted_fields(&context.request.fields);
    if !form.check() {
        return Ok(render_form(&context, form, &stored_code));
    }

    let saved = redirect_to(redirect_target_after_save(&context, address::Home));
    // The first time, an empty checkbox is a statement too.
    if is_confirmed && !form.is_touched() {
        return Ok(saved);
    }

    let request = SaveCompanyRequest {
        update_mask: Some(mask_of_all_fields()),
        ..form.to_request_over(stored)?
    };
    Ok(match form.accept(context.gateway.call(&request).await)? {
        Some(_) => saved,
        None => render_form(&context, form, &stored_code),
    })
}

/// The mask of a form that shows a whole record, so that a field which the user empties is cleared.
pub(super) fn mask_of_all_fields() -> FieldMask {
    FieldMask {
        paths: vec!["*".to_owned()],
    }
}

pub(super) fn series_control(name: &str, label: &str, language: Language) -> Control {
    Control::text(name, label).explaining(name, text!(language, "exporter-company-series-shape"))
}

fn render_form(context: &PageContext, form: Form, stored_code: &str) -> Response<Body> {
    let language = context.request.language;
    let title = text!(language, "exporter-nav-company");

    let mut page = FormPage::new(
        context,
        "company",
        title,
        form,
        text!(language, "exporter-save"),
    );
    text!(language, "exporter-company-lead").clone_into(&mut page.lead);
    if !stored_code.is_empty() {
        page.lead = format!(
            "{} {stored_code} · {}",
            text!(language, "exporter-company-code"),
            page.lead
        );
        page.links.push(Link::new(
            address::CompanyCode,
            text!(language, "exporter-code-title"),
        ));
        page.links.push(Link::new(
            address::CompanyClauses,
            text!(language, "exporter-clauses-of-company"),
        ));
    }
    page.into_response()
}

/// Builds the company's form: its identity, its standing with the authorities, and details for printed documents.
fn build_form(context: &PageContext, stored_code: &str) -> Form {
    let language = context.request.language;

    let mut identity = vec![
        Control::text("company.name", text!(language, "exporter-company-name"))
            .with_hint(text!(language, "exporter-company-name-hint"))
            .required(),
        Control::select(
            "company.kind",
            text!(language, "exporter-company-kind"),
            label_choices("exporter-company", &KINDS, language),
        )
        .required(),
    ];

    // The code of a stored company is a key, and has a page of its own.
    if stored_code.is_empty() {
        let label = text!(language, "exporter-company-code");
        identity.insert(
            1,
            Control::new(Input::Code, "company.code", label)
                .explaining(
                    "NOT_EXPORTER_OF_RECORD",
                    text!(language, "exporter-company-other-code"),
                )
                .required(),
        );
    }

    let standing = [
        Control::date(
            "company.filing_valid_until",
            text!(language, "exporter-company-filing"),
        )
        .required(),
        Control::select(
            "company.credit_state",
            text!(language, "exporter-company-credit"),
            label_choices("exporter", &CREDIT_STATES, language),
        )
        .required(),
        Control::new(
            Input::Integer,
            "company.appraisers",
            text!(language, "exporter-company-appraisers"),
        )
        .required(),
        Control::checkbox(
            "company.unrectified_violations",
            text!(language, "exporter-company-violations"),
        ),
    ];

    let for_papers = [
        Control::text(
            "company.commerce_authority",
            text!(language, "exporter-company-authority"),
        )
        .with_hint(text!(language, "exporter-company-authority-hint")),
        Control::text("company.address", text!(language, "exporter-address")),
        Control::text("company.phone", text!(language, "exporter-company-phone")),
        Control::text(
            "company.name_en",
            text!(language, "exporter-company-name-en"),
        ),
        Control::text(
            "company.address_en",
            text!(language, "exporter-company-address-en"),
        ),
        Control::text(
            "company.bank_details",
            text!(language, "exporter-company-bank"),
        ),
        series_control(
            "company.invoice_series",
            text!(language, "exporter-company-invoice-series"),
            language,
        )
        .with_hint(&describe_series("INV", language)),
        series_control(
            "company.proforma_series",
            text!(language, "exporter-company-proforma-series"),
            language,
        )
        .with_hint(&describe_series("PI", language)),
    ];

    Form::new(language)
        .section(text!(language, "exporter-company-identity"), identity)
        .section(text!(language, "exporter-company-standing"), standing)
        .section(text!(language, "exporter-for-papers"), for_papers)
}

/// Explains the first number of a series, with the usual one as its example.
fn describe_series(letters: &str, language: Language) -> String {
    let example = format!("{letters}-{YEAR_IN_SERIES}-0001");
    text!(
        language,
        "exporter-company-series-hint",
        example = example,
        year = YEAR_IN_SERIES
    )
}
