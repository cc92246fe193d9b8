//! Asks a company for its next invoice numbers, after the installation was restored from a backup.

use axum::response::Response;
use serde_json::json;
use tongguan_api::clearance::v1::{Company, SaveCompanyRequest};

use super::company::{YEAR_IN_SERIES, series_control};
use super::form_page::{FormPage, redirect_target_after_save};
use crate::address;
use crate::controls::Form;
use crate::page::redirect_to;
use crate::pages::{Page, PageContext};
use crate::texts::text;

const INVOICE: &str = "company.invoice_series";
const PROFORMA: &str = "company.proforma_series";

pub(super) async fn show_form(_: address::NextNumbers, context: PageContext) -> Page {
    let company = context.gateway.find_company().await?.unwrap_or_default();
    if company.unconfirmed_invoice_number.is_empty() {
        return Ok(redirect_to(address::Company));
    }

    let mut form = build_form(&context);
    form.fill_from_json(&json!({ "company": {
        "invoiceSeries": company.unconfirmed_invoice_number,
        "proformaSeries": company.unconfirmed_proforma_number,
    }}));
    Ok(render_form(&context, form))
}

pub(super) async fn confirm(_: address::NextNumbers, context: PageContext) -> Page {
    let mut form = build_form(&context);
    form.read_submitted_fields(&context.request.fields);
    if !form.check() {
        return Ok(render_form(&context, form));
    }

    let company = context.gateway.find_company().await?.unwrap_or_default();
    let year = context.user.today.split('-').next().unwrap_or_default();
    let request = SaveCompanyRequest {
        etag: company.etag.clone(),
        company: Some(Company {
            invoice_series: continue_series(
                &company.unconfirmed_invoice_number,
                form.value(INVOICE),
                year,
            ),
            proforma_series: continue_series(
                &company.unconfirmed_proforma_number,
                form.value(PROFORMA),
                year,
            ),
            ..company
        }),
        confirms_numbers: true,
        update_mask: None,
    };
    Ok(match form.accept(context.gateway.call(&request).await)? {
        Some(_) => redirect_to(redirect_target_after_save(&context, address::Home)),
        None => render_form(&context, form),
    })
}

fn build_form(context: &PageContext) -> Form {
    let language = context.request.language;
    Form::new(language).section(
        "",
        [
            series_control(
                INVOICE,
                text!(language, "exporter-numbers-invoice"),
                language,
            )
            .required(),
            series_control(
                PROFORMA,
                text!(language, "exporter-numbers-proforma"),
                language,
            )
            .required(),
        ],
    )
}

fn render_form(context: &PageContext, form: Form) -> Response {
    let language = context.request.language;
    let mut page = FormPage::new(
        context,
        "company",
        text!(language, "exporter-numbers-title"),
        form,
        text!(language, "exporter-save"),
    );
    page.lead = text!(language, "exporter-numbers-lead", year = YEAR_IN_SERIES);
    page.into_response()
}

/// A clerk types a bare counter, or a number as it is printed. Both continue the proposed series.
fn continue_series(proposed: &str, typed: &str, year: &str) -> String {
    let pattern = proposed.trim_end_matches(|letter: char| letter.is_ascii_digit());
    let width = proposed.len() - pattern.len();
    let counter = typed
        .strip_prefix(&pattern.replace(YEAR_IN_SERIES, year))
        .unwrap_or(typed);
    counter.parse::<u32>().map_or_else(
        |_| typed.to_owned(),
        |counter| format!("{pattern}{counter:0width$}"),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn counter_and_printed_number_continue_the_series() {
        let read = |typed| continue_series("INV-{year}-0002", typed, "2027");

        assert_eq!(
            ["4", "INV-2027-0004", "INV-{year}-0004"].map(read),
            ["INV-{year}-0004"; 3]
        );
        assert_eq!(read("B-17"), "B-17");
    }
}
