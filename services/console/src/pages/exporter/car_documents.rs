//! The documents of a car, each with its file, and the removal of a wrong one.

use tongguan_api::clearance::v1::document::Kind;
use tongguan_api::clearance::v1::{
    Case, ConfirmDocumentFileRequest, Document, ListCaseScansRequest, RemoveCarDocumentRequest,
};

use crate::address::{self, Address as _, Url};
use crate::api::ApiError;
use crate::documents::{DocumentNames, entered_result_of};
use crate::locale::Locale;
use crate::page::redirect_to;
use crate::pages::document_files::list_stored_files;
use crate::pages::scans::findings::describe_foreign_scans;
use crate::pages::{Page, PageContext, validate_id};

pub(super) struct DocumentRow {
    pub(super) name: String,
    /// Empty if the file has no name.
    pub(super) file_name: String,
    /// Its issuer and days.
    pub(super) particulars: String,
    /// `None` if no file is stored.
    pub(super) file: Option<Url>,
    /// True if clearance could not look into the file.
    pub(super) is_unseen: bool,
    /// `None` unless an unseen file waits for its confirmation.
    pub(super) confirmation: Option<Url>,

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
    let stored = list_stored_files(context, &case.case_id).await?;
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
            let file = stored.get(&document.sha256);

            DocumentRow {
                name: names.name_of(&document.code),
                file_name: document.file_name.clone(),
                particulars: describe_particulars(document, &locale),
                file: file.map(|_| address::ViewDocument(case_id, id).into()),
                is_unseen: file.is_some_and(|file| file.unseen),
                confirmation: file
                    .filter(|file| file.unseen && !file.confirmed)
                    .map(|_| address::ConfirmDocument(case_id, id).into()),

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

pub(super) async fn confirm_document(
    address::ConfirmDocument(case_id, document_id): address::ConfirmDocument,
    context: PageContext,
) -> Page {
    let request = ConfirmDocumentFileRequest {
        case_id: validate_id(&case_id)?.to_owned(),
        document_id: validate_id(&document_id)?.to_owned(),
    };
    context.gateway.call(&request).await?;

    Ok(redirect_to(
        address::Car(&case_id).with_query(&[("saved", "1")]),
    ))
}

pub(super) async fn remove_document(
    address::RemoveDocument(case_id, document_id): address::RemoveDocument,
    context: PageContext,
) -> Page {
    let request = RemoveCarDocumentRequest {
        case_id: validate_id(&case_id)?.to_owned(),
        document_id: validate_id(&document_id)?.to_owned(),
        ..Default::default()
    };
    context.gateway.call(&request).await?;

    Ok(redirect_to(
        address::Car(&case_id).with_query(&[("saved", "1"), ("done", "removal")]),
    ))
}

/// The scans that seem to be another car's, each as a sentence with its page in the viewer. The car is shown without them if
/// they cannot be listed.
pub(super) async fn list_foreign_scans(
    context: &PageContext,
    case: &Case,
    names: &DocumentNames,
) -> Vec<(String, Url)> {
    if case.documents.is_empty() || !context.user.may_open_scans() {
        return Vec::new();
    }
    let request = ListCaseScansRequest {
        case_id: case.case_id.clone(),
    };
    let list = context.gateway.call(&request).await.unwrap_or_default();
    list.cars
        .iter()
        .flat_map(|car| describe_foreign_scans(car, names, "", context.request.language))
        .collect()
}
