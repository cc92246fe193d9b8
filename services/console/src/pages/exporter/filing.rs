//! Files shipping documents with cars, and the papers that their destination still asks for.

use askama::Template;
use axum::body::Body;
use tongguan_api::clearance::v1::{BatchAttachScansRequest, Car, ListCarsRequest, Scan, TaskKind};

use super::outcome::BulkActionOutcome;
use super::selection::{CarExt as _, describe_selection, fetch_selected_cars};
use crate::address::{self, Url};
use crate::api::{ApiError, not_found, refusal_error};
use crate::documents::DocumentNames;
use crate::form;
use crate::page::{Layout, render_page};
use crate::pages::selection::url_with_cars;
use crate::pages::{Page, PageContext};
use crate::texts::text;

const SHIPPING_CODES: [&str; 3] = ["bill-of-lading", "export-licence", "export-declaration"];
const MAX_FORM_BYTES: u64 = 33 << 20;

#[derive(Template)]
#[template(path = "exporter/filing.html")]
struct FilingPage {
    layout: Layout,
    path: Url,
    selection: String,
    /// The code and the name of each document.
    documents: Vec<(String, String)>,
}

/// The codes of the documents that can be filed with these cars.
async fn list_codes(context: &PageContext, cars: &[Car]) -> Result<Vec<String>, ApiError> {
    let query = ListCarsRequest {
        page_size: 200,
        case_ids: cars.iter().map(|car| car.case_id.clone()).collect(),
        with_tasks: true,
        ..Default::default()
    };
    let cars = context.gateway.call(&query).await?.cars;

    let mut codes = SHIPPING_CODES.map(str::to_owned).to_vec();
    let tasks = cars
        .into_iter()
        .filter(|car| !car.is_in_preparation())
        .flat_map(|car| car.tasks);
    for task in tasks.filter(|task| task.kind() == TaskKind::Documents) {
        for requirement in task.requirements {
            if !codes.contains(&requirement.code) {
                codes.push(requirement.code);
            }
        }
    }
    Ok(codes)
}

pub(super) async fn show_form(_: address::FileDocuments, context: PageContext) -> Page {
    let language = context.request.language;
    let cars = fetch_selected_cars(&context).await?;
    let first = cars.first().ok_or_else(not_found)?;
    let names = DocumentNames::fetch(&context.gateway, language, &first.destination).await;

    let codes = list_codes(&context, &cars).await?;

    Ok(render_page(&FilingPage {
        layout: context.layout("cars"),
        path: url_with_cars(
            address::FileDocuments.into(),
            &cars.iter().collect::<Vec<_>>(),
        ),
        selection: describe_selection(&cars, language),
        documents: codes
            .iter()
            .map(|code| (code.clone(), names.name_of(code)))
            .collect(),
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

    let codes = list_codes(&context, &cars).await?;
    let mut outcome = BulkActionOutcome::new(language).with_notice_for("documents");
    for file in form.files.iter().filter(|file| codes.contains(&file.field)) {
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
