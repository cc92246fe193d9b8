//! The stored files of a case's documents.

use std::collections::BTreeMap;

use axum::body::Body;
use bytes::Bytes;
use http::Response;
use tongguan_api::clearance::v1::{Document, DocumentFile, ListDocumentFilesRequest};
use tongguan_files::media::MediaType;

use super::{Page, PageContext, validate_id};
use crate::address;
use crate::api::{ApiError, default_if_refused};
use crate::content::download_response;
use crate::documents::DocumentNames;

/// The case's files that can be opened, by their hashes. Empty if the gateway is too old to store files.
pub(super) async fn list_stored_files(
    context: &PageContext,
    case_id: &str,
) -> Result<BTreeMap<String, DocumentFile>, ApiError> {
    let query = ListDocumentFilesRequest {
        case_id: case_id.to_owned(),
    };
    let response = default_if_refused(context.gateway.call(&query).await)?;

    Ok(response
        .files
        .into_iter()
        .filter(|file| file.erase_time.is_none())
        .map(|file| (file.sha256.clone(), file))
        .collect())
}

/// Uploads the file of a document, and returns the code of its fault; empty if it has none. A refusal of the file is no error,
/// because the document can be attached by its hash alone. A rate limit is one.
pub(super) async fn upload_document_file(
    context: &PageContext,
    case_id: &str,
    file: Bytes,
) -> Result<String, ApiError> {
    let stored = context.gateway.store_document_file(case_id, file).await;
    if let Err(ApiError::Refused(refusal)) = &stored
        && let Some(fault) = refusal.metadata.get("file_fault")
    {
        return Ok(fault.clone());
    }
    default_if_refused(stored).map(|_| String::new())
}

/// Downloads the file of a document.
pub(super) async fn download_document_file(
    address::CaseDocument(case_id, document_id): address::CaseDocument,
    context: PageContext,
) -> Page {
    let case_id = validate_id(&case_id)?;
    let bytes = context
        .gateway
        .get_document_file(case_id, validate_id(&document_id)?)
        .await?;

    let case = context.gateway.get_case(case_id).await?;
    let names = DocumentNames::fetch(
        &context.gateway,
        context.request.language,
        &case.destination,
    )
    .await;
    let find = |documents: Vec<Document>| {
        documents
            .into_iter()
            .find(|document| document.document_id == document_id)
    };
    let document = match find(case.documents) {
        None => find(context.gateway.get_car(case_id).await?.filed_documents),
        attached => attached,
    };
    let title = document.map(|document| names.name_of(&document.code));

    let name = format!("{} {}", title.unwrap_or_default(), case.vin);
    Ok(download_scan_file(name.trim(), bytes))
}

/// A stored scan as a download. It is never shown as a page of this host, because another user sent it.
pub(super) fn download_scan_file(name: &str, bytes: Bytes) -> Response<Body> {
    let media_type =
        MediaType::detect(&bytes).map_or("application/octet-stream", MediaType::as_str);
    download_response(media_type, &name_scan_file(name, &bytes), bytes)
}

/// Adds the ending of the file's real type.
pub(super) fn name_scan_file(name: &str, bytes: &[u8]) -> String {
    format!(
        "{name}.{}",
        MediaType::detect(bytes).map_or("bin", MediaType::extension)
    )
}
