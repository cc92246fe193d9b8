//! Stores the files of a dossier's documents.

use tongguan_api::clearance::v1 as clearance;
use tongguan_certificate::Digest;

use super::{Journey, JourneyError, Refusal, step_failure_error};
use crate::client::{is_refusal, with_bearer};

const STEP: &str = "UploadDocumentFile";
/// Maximum number of bytes of a file in one message.
const CHUNK_BYTES: usize = 1024 * 1024;

impl Journey<'_> {
    /// Uploads each file for a case. A file that is refused is noted, and its document counts with its hash alone.
    pub(super) async fn upload_document_files(
        &mut self,
        case_id: &str,
    ) -> Result<(), JourneyError> {
        let mut client = self.clearance_client();

        for path in &self.dossier.files {
            let refusal = match std::fs::read(path) {
                Ok(bytes) => {
                    let messages = futures::stream::iter(file_upload_messages(case_id, &bytes));
                    let request = with_bearer(&self.actors.exporter_token, messages);
                    match client.upload_document_file(request).await {
                        Ok(_) => continue,
                        Err(status) if is_refusal(status.code()) => {
                            Refusal::from_status(STEP, &status)
                        }
                        Err(status) => return Err(step_failure_error(STEP, status)),
                    }
                }
                Err(error) => Refusal {
                    step: STEP,
                    code: "InvalidArgument".to_owned(),
                    reason: String::new(),
                    message: error.to_string(),
                    fields: Vec::new(),
                },
            };

            self.refusals.push(Refusal {
                message: format!("{}: {}", path.display(), refusal.message),
                ..refusal
            });
        }
        Ok(())
    }
}

/// The messages that upload a file: a header with its hash and size, then its content in chunks.
pub(super) fn file_upload_messages(
    case_id: &str,
    bytes: &[u8],
) -> Vec<clearance::UploadDocumentFileRequest> {
    let header = clearance::UploadDocumentFileRequest {
        sha256: Digest::of(bytes).to_string(),
        case_id: case_id.to_owned(),
        size_bytes: bytes.len() as u64,
        ..Default::default()
    };
    let chunks = bytes
        .chunks(CHUNK_BYTES)
        .map(|chunk| clearance::UploadDocumentFileRequest {
            chunk: chunk.to_vec().into(),
            ..Default::default()
        });
    std::iter::once(header).chain(chunks).collect()
}
