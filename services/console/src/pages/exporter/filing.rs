//! Files a bill of lading, a licence or a declaration with cars.

use askama::Template;
use axum::body::Body;
use tongguan_api::clearance::v1::{BatchAttachScansRequest, Scan};

use super::outcome::BulkActionOutcome;
use super::selection::{describe_selection, fetch_selected_cars};
use crate::address::{self, Url};
use crate::api::{not_found, refusal_error};
use crate::documents::DocumentNames;
use crate::form;
use crate::page::{Layout, render_page};
use crate::pages::selection::url_with_cars;
use crate::pages::{Page, PageContext};
use crate::texts::text;

const CODES: [&str; 3] = ["bill-of-lading", "export-licence", "export-declaration"];
const MAX_FORM_BYTES: u64 = 33 << 20;

#[derive(Template)]
#[template(path = "exporter/filing.html")]
struct FilingPage {
    layout: Layout,
    path: Url,
    selection: String,
    /// The code and the name of each document.
    documents: [(&'static str, String); 3],
}

pub(super) async fn show_form(_: address::FileDocuments, context: PageContext) -> Page {
    let language = context.request.language;
    let cars = fetch_selected_cars(&context).await?;
    let first = cars.first().ok_or_else(not_found)?;
    let names = DocumentNames::fetch(&context.gateway, language, &first.destination).await;

    Ok(render_page(&FilingPage {
        layout: context.layout("cars"),
        path: url_with_cars(
            address::FileDocuments.into(),
            &cars.iter().collect::<Vec<_>>(),
        ),
        selection: describe_selection(&cars, language),
        documents: CODES.map(|code| (code, names.name_of(code))),
    }))
}

pub(super) async fn file_documents(
    _: address::FileDocuments,
    context: PageContext,
    body: Body,
) -> Page {
    let language = context.request.language;
    let form = form::read_multipart(&context.request, body, MAX_FORM_BYTES).await?;
    let cars = fetch_selected_cars(&context).await?;
    let first = cars.first().ok_or_else(not_found)?;
    if form.files.is_empty() {
        return Err(refusal_error(
            400,
            text!(language, "console-document-missing"),
        ));
    }

    let mut outcome = BulkActionOutcome::new(language).with_notice_for("documents");
    for file in form
        .files
        .iter()
        .filter(|file| CODES.contains(&file.field.as_str()))
    {
        let sha256 = match context
            .gateway
            .store_document_file(&first.case_id, file.bytes.clone())
            .await
        {
            Ok(sha256) => sha256,
            Err(error) => {
                outcome.add_refusal(&file.name, "", Err(error))?;
                continue;
            }
        };
        let scan = Scan {
            sha256,
            code: file.field.clone(),
            file_name: file.name.clone(),
            case_ids: cars.iter().map(|car| car.case_id.clone()).collect(),
            ..Default::default()
        };
        outcome
            .post_batch_and_record_results(
                &context,
                &BatchAttachScansRequest {
                    scans: vec![scan],
                    ..Default::default()
                },
            )
            .await?;
    }
    Ok(outcome.into_response(&context))
}
