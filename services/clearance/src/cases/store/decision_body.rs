//! A decision as it is stored: writing leaves out the digests of documents, and reading puts them back.

use tongguan_storage::Result;
use tongguan_storage::packed::to_json;
use uuid::Uuid;

use crate::domain::cases::decision::EvidenceReference;
use crate::domain::cases::{Case, Decision, Document};

/// The decision as JSON, without the digests of documents, because the case keeps every document. The case is
/// the same afterwards.
pub(super) fn serialise_decision(case: &mut Case) -> Result<String> {
    let Some(decision) = case.decision.as_mut() else {
        return to_json(&case.decision);
    };

    for reference in &mut decision.evidence {
        if document_digest(&case.documents, reference) == Some(&reference.sha256) {
            reference.sha256.clear();
        }
    }

    let text = to_json(decision);
    restore_document_digests(decision, &case.documents);
    text
}

/// Puts back the digests that [`serialise_decision`] left out, as far as the documents were read.
pub(super) fn restore_document_digests(decision: &mut Decision, documents: &[Document]) {
    for reference in decision
        .evidence
        .iter_mut()
        .filter(|reference| reference.sha256.is_empty())
    {
        reference.sha256 = document_digest(documents, reference)
            .cloned()
            .unwrap_or_default();
    }
}

fn document_digest<'a>(
    documents: &'a [Document],
    reference: &EvidenceReference,
) -> Option<&'a String> {
    let id: Uuid = reference.id.parse().ok()?;
    let document = documents.iter().find(|document| document.id == id)?;
    Some(&document.sha256)
}
