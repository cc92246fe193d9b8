//! Files the documents that a car gets after its decision. They are the exporter's archive, and nobody judges them.

use tongguan_access::Caller;
use tongguan_vocabulary::FieldFault;
use uuid::Uuid;

use super::Trade;
use crate::cases::error::CaseError;
use crate::domain::cases::{Case, Document, DocumentKind};
use crate::error::Error;

/// Most filed documents that one car has at a time.
const MAX_FILED_DOCUMENTS: usize = 30;
/// The same with the removed ones, whose files stay stored.
const MAX_EVER_FILED: usize = 600;

/// True if the document is filed beside the case, instead of becoming its evidence. The papers of the licence application
/// are never filed, so that nobody takes a new one for a replacement.
pub(super) fn is_only_filed(document: &Document, case: &Case) -> bool {
    matches!(document.kind, DocumentKind::Other | DocumentKind::Invoice)
        && case.submitted_at.is_some()
        && !case.can_be_submitted()
}

impl Trade {
    /// A document can have several files, such as photographs of its pages, so none replaces another.
    pub(super) async fn file_document(
        &self,
        caller: &Caller,
        case: &Case,
        document: Document,
    ) -> Result<(), Error> {
        let tenant = &caller.tenant;
        let document = self
            .cases
            .set_document_metadata(&self.callers.change_context(caller), document);
        let filed = self
            .file_store
            .list_filed_documents(tenant, case.id)
            .await?;

        let is_repeated = |other: &Document| {
            other.is_current() && other.code == document.code && other.sha256 == document.sha256
        };
        if !filed.iter().any(is_repeated) {
            let current = filed
                .iter()
                .filter(|document| document.is_current())
                .count();
            for (count, limit) in [
                (current, MAX_FILED_DOCUMENTS),
                (filed.len(), MAX_EVER_FILED),
            ] {
                if count >= limit {
                    return Err(Error::invalid_field(
                        "case_ids",
                        FieldFault::too_many(limit, format!("has more than {limit} documents")),
                    ));
                }
            }
            self.file_store
                .save_filed_document(tenant, case.id, &document)
                .await?;
        }
        Ok(self
            .file_store
            .release_upload_quota(tenant, &[(&case.exporter.code, &document.sha256)])
            .await?)
    }

    pub(super) async fn remove_filed_document(
        &self,
        caller: &Caller,
        case: &Case,
        id: Uuid,
    ) -> Result<(), Error> {
        let filed = self
            .file_store
            .list_filed_documents(&caller.tenant, case.id)
            .await?;
        let mut document = filed
            .into_iter()
            .find(|document| document.id == id)
            .ok_or(CaseError::DocumentNotFound { id })?;

        document.replaced_by = Some(id);
        Ok(self
            .file_store
            .save_filed_document(&caller.tenant, case.id, &document)
            .await?)
    }
}
