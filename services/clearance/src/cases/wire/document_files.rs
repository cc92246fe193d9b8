//! Converts the files of documents from and to protobuf.

use bytes::Bytes;
use tongguan_api::clearance::v1 as pb;
use tongguan_certificate::Digest;
use tongguan_rpc::{Invalid, Violations, wire};
use tongguan_scans::PageContent;
use tongguan_storage::vault::AccessRecord;
use tongguan_vocabulary::{FieldFault, Tenant};
use uuid::Uuid;

use crate::cases::service::document_files::{OpenedFile, UploadHeader};
use crate::cases::service::scan_pages::{PageRequest, PageView};
use crate::cases::store::document_files::{DocumentFile, FileId};

const MAX_PURPOSE_CHARS: usize = 200;

/// Most bytes of a file in one message.
const MAX_CHUNK_BYTES: usize = 1024 * 1024;

/// A request to open the file of a document.
pub(crate) struct ReadFileRequest {
    pub(crate) case_id: Uuid,
    pub(crate) document_id: Uuid,
    pub(crate) purpose: String,
}

pub(crate) fn decode_upload_header(
    message: &pb::UploadDocumentFileRequest,
) -> Result<UploadHeader, Invalid> {
    let mut violations = Violations::default();
    let header = UploadHeader {
        sha256: decode_hash(&mut violations, "sha256", &message.sha256),
        case_id: violations.optional_parse("case_id", &message.case_id),
        size_bytes: message.size_bytes,
    };
    violations.finish_with(Some(header))
}

pub(crate) fn decode_read_request(
    message: &pb::ReadDocumentFileRequest,
) -> Result<ReadFileRequest, Invalid> {
    let mut violations = Violations::default();
    let mut read = ReadFileRequest {
        case_id: crate::wire::decode_uuid(&mut violations, "case_id", &message.case_id),
        document_id: crate::wire::decode_uuid(&mut violations, "document_id", &message.document_id),
        purpose: violations.optional_text("purpose", &message.purpose, MAX_PURPOSE_CHARS),
    };

    if read.purpose.is_empty() {
        "examine the case".clone_into(&mut read.purpose);
    }
    violations.finish_with(Some(read))
}

/// Returns the file to erase, and the reason.
pub(crate) fn decode_erasure(
    tenant: &Tenant,
    message: &pb::EraseDocumentFileRequest,
) -> Result<(FileId, String), Invalid> {
    let mut violations = Violations::default();
    let id = FileId {
        tenant: tenant.clone(),
        exporter: violations.credit_code("exporter_code", &message.exporter_code),
        sha256: decode_hash(&mut violations, "sha256", &message.sha256),
    };
    let reason = crate::wire::decode_reason(&mut violations, &message.reason, 10);
    violations.finish_with(Some((id, reason)))
}

pub(crate) fn decode_hash(violations: &mut Violations, field: &str, text: &str) -> String {
    let hash = text.to_ascii_lowercase();
    violations.check(hash.parse::<Digest>().is_ok(), field, || {
        FieldFault::invalid_sha256(
            "is not a SHA-256 of 64 hex characters; `sha256sum FILE` prints it",
        )
    });
    hash
}

impl From<DocumentFile> for pb::DocumentFile {
    fn from(file: DocumentFile) -> Self {
        Self {
            unseen: file.is_unseen(),
            confirmed: file.is_confirmed(),
            sha256: file.sha256,
            exporter_code: file.exporter,
            media_type: file.media_type,
            size_bytes: file.size_bytes.unsigned_abs(),
            store_time: Some(wire::timestamp(file.stored_at.0)),
            erase_time: file.erased_at.map(|at| wire::timestamp(at.0)),
            accesses: Vec::new(),
        }
    }
}

pub(crate) fn encode_file_list(
    files: Vec<(DocumentFile, Vec<AccessRecord>)>,
) -> pb::ListDocumentFilesResponse {
    let encode_access = |access: AccessRecord| pb::DocumentFileAccess {
        action: access.action,
        actor: access.actor,
        purpose: access.purpose,
        access_time: Some(wire::timestamp(access.looked_at.0)),
    };

    let files = files
        .into_iter()
        .map(|(file, accesses)| pb::DocumentFile {
            accesses: accesses.into_iter().map(encode_access).collect(),
            ..file.into()
        })
        .collect();
    pb::ListDocumentFilesResponse { files }
}

/// Splits a file into messages. The first one also describes the file.
pub(crate) fn encode_chunks(file: OpenedFile) -> Vec<pb::ReadDocumentFileResponse> {
    let bytes: Bytes = file.bytes;
    let mut messages: Vec<_> = bytes
        .chunks(MAX_CHUNK_BYTES)
        .map(|chunk| pb::ReadDocumentFileResponse {
            chunk: bytes.slice_ref(chunk),
            ..Default::default()
        })
        .collect();

    if let Some(first) = messages.first_mut() {
        first.media_type = file.media_type;
        first.size_bytes = bytes.len() as u64;
    }
    messages
}

pub(crate) fn decode_page_request(
    message: pb::ReadDocumentPageRequest,
) -> Result<PageRequest, Invalid> {
    let ReadFileRequest {
        case_id,
        document_id,
        purpose,
    } = decode_read_request(&pb::ReadDocumentFileRequest {
        case_id: message.case_id,
        document_id: message.document_id,
        purpose: message.purpose,
    })?;
    Ok(PageRequest {
        case_id,
        document_id,
        purpose,
        number: message.page_number,
        quarter_turns: message.quarter_turns,
    })
}

impl From<PageView> for pb::DocumentPage {
    fn from(view: PageView) -> Self {
        let mut message = Self {
            program_missing: matches!(view, PageView::ProgramMissing),
            ..Self::default()
        };
        if let PageView::Opened(page) = view {
            message.page_number = page.number;
            message.page_count = page.count;
            match page.content {
                Some(PageContent::Picture(jpeg)) => message.picture = jpeg.into(),
                Some(PageContent::Text(text)) => message.text = text,
                None => {}
            }
        }
        message
    }
}
