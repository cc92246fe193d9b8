//! Decodes uploads of evidence; encodes evidence that is read.

use futures::stream::{self, BoxStream, StreamExt as _};
use tongguan_api::inspection::v1 as pb;
use tongguan_rpc::{Invalid, Violations};
use tongguan_vocabulary::FieldFault;
use tonic::Status;

use super::is_sha256;
use crate::domain::evidence::MediaType;
use crate::service::{EvidenceFile, UploadHeader};

/// Most bytes in one message.
const MAX_CHUNK_BYTES: usize = 1024 * 1024;

/// Decodes the header of an upload.
pub(crate) fn decode_upload_header(
    message: Option<pb::UploadEvidenceRequest>,
) -> Result<UploadHeader, Invalid> {
    let mut violations = Violations::default();
    let part = message.and_then(|message| message.part);
    let Some(pb::upload_evidence_request::Part::Header(header)) = part else {
        violations.add(
            "header",
            FieldFault::required("is required in the first message"),
        );
        return violations.finish_with(None);
    };

    let media = header
        .media_type
        .parse()
        .ok()
        .filter(|media| *media != MediaType::Ofd);
    // For a resumed upload, the earlier bytes show the type.
    let is_inferred = header.media_type.is_empty() && header.offset > 0;
    violations.check(media.is_some() || is_inferred, "header.media_type", || {
        FieldFault::not_a_choice(
            "image/jpeg, image/heic, image/png, application/pdf",
            "is not image/jpeg, image/heic, image/png or application/pdf",
        )
    });

    let is_valid_hash = header.sha256.is_empty() || is_sha256(&header.sha256);
    violations.check(is_valid_hash, "header.sha256", || {
        FieldFault::invalid_sha256("is not 64 lower-case hexadecimal digits")
    });

    let is_resumable = header.resumable || header.offset > 0;
    let has_size_and_hash = header.size > 0 && !header.sha256.is_empty();
    violations.check(
        has_size_and_hash || !is_resumable,
        "header.resumable",
        || FieldFault::malformed("needs size and sha256"),
    );
    violations.check(header.offset <= header.size, "header.offset", || {
        FieldFault::too_large(
            header.size,
            format!("is beyond the {} bytes of the file", header.size),
        )
    });

    violations.finish()?;
    Ok(UploadHeader {
        media,
        size: (header.size > 0).then_some(header.size),
        sha256: header.sha256,
        resume_offset: is_resumable.then_some(header.offset),
    })
}

/// Decodes the bytes in a later message of an upload.
pub(crate) fn decode_chunk(message: pb::UploadEvidenceRequest) -> Result<bytes::Bytes, Invalid> {
    let mut violations = Violations::default();
    let Some(pb::upload_evidence_request::Part::Chunk(chunk)) = message.part else {
        violations.add(
            "chunk",
            FieldFault::required("is required in every message after the first"),
        );
        return violations.finish_with(None);
    };
    let fits = chunk.len() <= MAX_CHUNK_BYTES;
    violations.check(fits, "chunk", || {
        FieldFault::too_many_bytes(
            MAX_CHUNK_BYTES,
            format!("has more than {MAX_CHUNK_BYTES} bytes"),
        )
    });
    violations.finish_with(Some(chunk))
}

/// Parses the hash of requested evidence.
pub(crate) fn decode_sha256(text: &str) -> Result<String, Invalid> {
    let mut violations = Violations::default();
    let text = text.to_ascii_lowercase();
    violations.check(is_sha256(&text), "sha256", || {
        FieldFault::invalid_sha256("is not 64 hexadecimal digits")
    });
    violations.finish()?;
    Ok(text)
}

/// Splits evidence into messages; the first one describes the file.
pub(crate) fn encode_file_stream(
    file: EvidenceFile,
) -> BoxStream<'static, Result<pb::ReadEvidenceResponse, Status>> {
    let first = pb::ReadEvidenceResponse {
        media_type: file.media.as_str().to_owned(),
        size: file.bytes.len() as u64,
        ..Default::default()
    };
    let mut rest = file.bytes;
    let chunks = std::iter::from_fn(move || {
        let next = rest.split_to(rest.len().min(MAX_CHUNK_BYTES));
        (!next.is_empty()).then(|| pb::ReadEvidenceResponse {
            chunk: next,
            ..Default::default()
        })
    });

    stream::iter(std::iter::once(first).chain(chunks).map(Ok)).boxed()
}
