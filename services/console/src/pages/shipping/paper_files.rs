//! Downloads of papers, of their scans and of inspection reports.

use bytes::Bytes;
use tongguan_api::clearance::v1::{DownloadIssuedPaperRequest, PrintPaperRequest};

use super::archive::rename_entries;
use super::licence_archive;
use super::paper_rows::number_with_revision;
use super::papers::{PaperRecords, PaperScope};
use super::selection::name_cars_for_file;
use crate::address;
use crate::api::{ApiError, not_found};
use crate::content::download_response;
use crate::inspection_form::InspectionReportExt as _;
use crate::locale::Locale;
use crate::pages::document_files::download_scan_file;
use crate::pages::exporter::form_page::label_code;
use crate::pages::list::WORKBOOK_TYPE;
use crate::pages::{Page, PageContext, validate_id};
use crate::texts::text;

const PDF: &str = "application/pdf";

/// Downloads one paper, or a ZIP of all that are ready. The print of a draft is recorded, but nothing is issued.
pub(super) async fn download_paper(_: address::PaperFile, context: PageContext) -> Page {
    let request = &context.request;
    let media_type = match request.field("format") {
        "pdf" => PDF,
        "xlsx" => WORKBOOK_TYPE,
        "zip" => "application/zip",
        _ => return Err(not_found()),
    };

    let body = PrintPaperRequest {
        kind: request.field("kind").to_owned(),
        format: request.field("format").to_owned(),
        language: request.field("language").to_owned(),
        manufacturer: request.field("manufacturer").to_owned(),
        preview: !request.field("preview").is_empty(),

        ..Default::default()
    };
    let scope = PaperScope::from_request(&context)?;
    if let (PaperScope::Batch(id), "zip") = (&scope, request.field("format")) {
        let (name, entries) = licence_archive::list_entries(&context, id, body).await?;
        return licence_archive::download(&context, &name, entries).await;
    }
    let file = print_named_file(&context, &scope, body).await?;
    Ok(download_response(media_type, &file.name, file.content))
}

pub(super) struct PrintedFile {
    pub(super) name: String,
    pub(super) content: Bytes,
    /// The papers and cars after which it is named.
    pub(super) records: PaperRecords,
}

pub(super) async fn print_named_file(
    context: &PageContext,
    scope: &PaperScope,
    mut body: PrintPaperRequest,
) -> Result<PrintedFile, ApiError> {
    match scope {
        PaperScope::Batch(id) => body.batch_id.clone_from(id),
        PaperScope::Cases(ids) => body.case_ids.clone_from(ids),
        PaperScope::Contract(id) => body.contract_id.clone_from(id),
    }
    let file = context.gateway.call(&body).await?;

    let records = PaperRecords::fetch(context, scope).await?;
    let locale = context.request.locale();
    let rename = |api_name: &str| name_paper_file(api_name, &records, &locale);
    if body.format != "zip" {
        let name = rename(&file.file_name).unwrap_or(file.file_name);
        return Ok(PrintedFile {
            name,
            content: file.content,
            records,
        });
    }

    let title = text!(locale.language, "shipping-papers");
    let name = format!("{title} {}.zip", name_cars_for_file(&records.cars));
    let content = rename_entries(file.content, rename)?;
    Ok(PrintedFile {
        name,
        content,
        records,
    })
}

/// The title of a paper with its number, or else its cars, in place of the API's name, such as `invoice-3FA94C0B71D2.pdf`.
fn name_paper_file(api_name: &str, records: &PaperRecords, locale: &Locale) -> Option<String> {
    let (stem, extension) = api_name.rsplit_once('.')?;
    let Some((kind, print_number)) = stem.rsplit_once('-') else {
        return Some(format!(
            "{}.{extension}",
            label_code("shipping-archive-note", stem, locale.language)
        ));
    };

    let paper = records.papers.iter().find(|paper| paper.kind == kind)?;
    let title = locale.translate_paper_text(paper.title.as_ref());
    let number = paper.issued.iter().find_map(|issued| {
        let revision = issued
            .revisions
            .iter()
            .find(|revision| revision.print_number == print_number)?;
        Some(number_with_revision(
            &issued.paper_number,
            revision.revision,
            locale,
        ))
    });
    let subject = match number {
        Some(number) => number,
        None if paper.issued_by_printing => {
            text!(locale.language, "shipping-paper-not-issued").to_owned()
        }
        None => {
            let mut cars = records.cars.clone();
            cars.retain(|car| !car.sale_cancelled || paper.case_ids.contains(&car.case_id));
            name_cars_for_file(&cars)
        }
    };
    Some(format!("{title} {subject}.{extension}"))
}

/// Downloads one revision of an issued paper, as it was.
pub(super) async fn download_revision(
    address::PaperRevision(print_number): address::PaperRevision,
    context: PageContext,
) -> Page {
    let request = &context.request;
    let (extension, media_type) = match request.field("format") {
        "xlsx" => ("xlsx", WORKBOOK_TYPE),
        _ => ("pdf", PDF),
    };
    let query = DownloadIssuedPaperRequest {
        print_number: validate_id(&print_number)?.to_owned(),
        format: extension.to_owned(),
        language: request.field("language").to_owned(),
    };
    let file = context.gateway.call(&query).await?;

    let mut name = vec![
        label_code("shipping-file", request.field("kind"), request.language),
        number_with_revision(&file.paper_number, file.revision, &request.locale()),
    ];
    if !request.field("void").is_empty() {
        name.push(text!(request.language, "shipping-paper-void").to_owned());
    }
    Ok(download_response(
        media_type,
        &format!("{}.{extension}", name.join(" ")),
        file.content,
    ))
}

pub(super) async fn download_scan(
    address::PaperScan(print_number): address::PaperScan,
    context: PageContext,
) -> Page {
    let bytes = context
        .gateway
        .get_paper_scan(validate_id(&print_number)?)
        .await?;
    let name = text!(context.request.language, "shipping-scan-file-name");
    Ok(download_scan_file(name, bytes))
}

pub(super) async fn download_inspection_report(
    address::InspectionPdf(id): address::InspectionPdf,
    context: PageContext,
) -> Page {
    let inspection = context.gateway.get_inspection(validate_id(&id)?).await?;
    let bytes = context.gateway.get_inspection_pdf(&id).await?;

    let title = text!(context.request.language, "shipping-report-file-name");
    let vin = inspection.report.unwrap_or_default().input_value("vin");
    let name = format!("{title} {vin}.pdf");
    Ok(download_response(PDF, &name, bytes))
}
