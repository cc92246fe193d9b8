//! The documents of a car, each with its file, and the removal of a wrong one.

use tongguan_api::clearance::v1::document::Kind;
use tongguan_api::clearance::v1::{Case, Document, RemoveCarDocumentRequest};

use crate::address::{self, Address as _, Url};
use crate::api::ApiError;
use crate::documents::{DocumentNames, entered_result_of};
use crate::locale::Locale;
use crate::page::redirect_to;
use crate::pages::document_files::stored_hashes;
use crate::pages::{Page, PageContext, validate_id};

/// Types of file that a browser shows as a picture.
const PICTURE_TYPES: [&str; 2] = ["image/jpeg", "image/png"];

pub(super) struct DocumentRow {
    pub(super) name: String,
    /// Empty if the file has no name.
    pub(super) file_name: String,
    /// Its issuer and days.
    pub(super) particulars: String,
    /// `None` if no file is stored.
    pub(super) file: Option<Url>,
    pub(super) is_picture: bool,
    /// False if it was removed or replaced.
    pub(super) is_current: bool,
    /// `None` for a mandate, which is revoked instead.
    pub(super) removal: Option<Url>,
}

pub(super) async fn list_documents(
    context: &PageContext,
    case: &Case,
    names: &DocumentNames,
) -> Result<Vec<DocumentRow>, ApiError> {
    let stored = stored_hashes(context, &case.case_id).await?;
    let locale = context.request.locale();

    // The bare file of a report was not taken back when its result was entered.
    let has_result = |document: &Document| entered_result_of(document).is_some();
    let was_completed = |document: &Document| {
        !has_result(document)
            && case.documents.iter().any(|other| {
                other.document_id == document.replaced_by
                    && other.sha256 == document.sha256
                    && has_result(other)
            })
    };

    let rows = case
        .documents
        .iter()
        .filter(|document| !was_completed(document))
        .map(|document| {
            let (case_id, id) = (&case.case_id, &document.document_id);

            DocumentRow {
                name: names.name_of(&document.code),
                file_name: document.file_name.clone(),
                particulars: describe_particulars(document, &locale),
                file: stored
                    .contains(&document.sha256)
                    .then(|| address::CaseDocument(case_id, id).into()),
                is_picture: PICTURE_TYPES.contains(&document.media_type.as_str()),
                is_current: document.replaced_by.is_empty(),
                removal: (document.kind() != Kind::Mandate)
                    .then(|| address::RemoveDocument(case_id, id).into()),
            }
        });
    Ok(rows.collect())
}

fn describe_particulars(document: &Document, locale: &Locale) -> String {
    let mut days = locale.format_day(document.issued.as_ref());
    if document.valid_until.is_some() {
        days = format!(
            "{days} – {}",
            locale.format_day(document.valid_until.as_ref())
        );
    }

    let mut parts = vec![document.issuer.as_str(), days.as_str()];
    parts.retain(|part| !part.is_empty());
    parts.join(" · ")
}

pub(super) async fn remove_document(
    address::RemoveDocument(case_id, document_id): address::RemoveDocument,
    context: PageContext,
) -> Page {
    let request = RemoveCarDocumentRequest {
        case_id: validate_id(&case_id)?.to_owned(),
        document_id: validate_id(&document_id)?.to_owned(),
    };
    context.gateway.call(&request).await?;

    Ok(redirect_to(
        address::Car(&case_id).with_query(&[("saved", "1"), ("done", "removal")]),
    ))
}
