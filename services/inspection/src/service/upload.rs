//! Uploads of evidence: refused at the first error, and stored under their hash once complete.

use std::sync::Arc;

use bytes::Bytes;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tongguan_access::Caller;

use super::evidence::EvidenceFiles;
use crate::domain::evidence::{FileRefusal, MediaType, UploadStreamChecker, inspect};
use crate::domain::picture::PerceptualHash;
use crate::domain::report::sha256_hex;
use crate::error::Error;
use crate::store::StoredEvidence;

/// Most pictures that are decoded at once. Each may take 256 MB for a moment, however small its upload is.
pub(super) const MAX_CONCURRENT_PICTURES: usize = 2;

/// Most bytes that a resumable upload can lose when it breaks off.
const PART_BYTES: usize = 64 * 1024;

/// The first message of an upload, which describes the file.
#[derive(Debug, Clone)]
pub(crate) struct UploadHeader {
    /// Media type; `None` if earlier bytes of a resumed upload show it.
    pub(crate) media: Option<MediaType>,
    /// Size of the whole file in bytes, if known.
    pub(crate) size: Option<u64>,
    /// Expected SHA-256; empty if not known.
    pub(crate) sha256: String,
    /// Position at which a resumable upload starts or continues. `None` if the upload is not resumable.
    pub(crate) resume_offset: Option<u64>,
}

/// How much of a file has arrived.
pub(crate) struct UploadProgress {
    pub(crate) received_bytes: u64,
    /// True if the whole file is checked and stored.
    pub(crate) is_stored: bool,
}

/// An upload of a photograph or document that is in progress.
pub(crate) struct EvidenceUpload {
    media: MediaType,
    checker: UploadStreamChecker,
    /// Number of bytes already stored for a later resumption; `None` if the upload is not resumable.
    saved_bytes: Option<usize>,
    announced_size: Option<u64>,
    expected_sha256: String,
    /// Most bytes that the file may have: as announced, or as configured.
    max_size: u64,
    bytes: Vec<u8>,
    /// Counts towards the limit of concurrent uploads.
    _permit: OwnedSemaphorePermit,
}

/// Runs work that needs much memory, such as decoding a picture, on a blocking thread as soon as one of `permits` is free.
pub(super) async fn process_picture<T: Send + 'static>(
    permits: Arc<Semaphore>,
    work: impl FnOnce() -> Result<T, Error> + Send + 'static,
) -> Result<T, Error> {
    let permit = permits.acquire_owned().await.map_err(|_| Error::Busy)?;

    tongguan_rpc::run_blocking_with_permit(permit, work)
        .await
        .map_err(|error| Error::Picture(Box::new(error)))?
}

pub(super) fn invalid_evidence_error(reason: impl Into<String>) -> Error {
    Error::EvidenceRefused(FileRefusal::of_request(reason))
}

impl EvidenceUpload {
    /// Adds the next bytes; refuses a file that is too long or has another type.
    pub(crate) fn append(&mut self, chunk: &[u8]) -> Result<(), Error> {
        let total = (self.bytes.len() + chunk.len()) as u64;
        let max_size = self.max_size;
        if total > max_size {
            return Err(invalid_evidence_error(format!(
                "more than the {max_size} bytes announced or allowed"
            )));
        }
        self.bytes.extend_from_slice(chunk);
        self.checker
            .check(&self.bytes)
            .map_err(Error::EvidenceRefused)
    }

    /// Checks the whole file; returns its SHA-256 in lower-case hexadecimal, and its perceptual hash. Blocks the thread.
    fn verify_and_hash(&self) -> Result<(String, Option<PerceptualHash>), Error> {
        let size = self.bytes.len() as u64;
        if let Some(announced) = self.announced_size.filter(|announced| *announced != size) {
            return Err(invalid_evidence_error(format!(
                "the upload has {size} bytes, but header.size is {announced}"
            )));
        }

        let sha256 = sha256_hex(&self.bytes);
        if !self.expected_sha256.is_empty() && self.expected_sha256 != sha256 {
            return Err(invalid_evidence_error(format!(
                "the SHA-256 of the bytes is {sha256}, not the one expected"
            )));
        }

        inspect(&self.bytes, self.media).map_err(Error::EvidenceRefused)?;
        let perceptual_hash =
            PerceptualHash::from_file(&self.bytes, self.media).map_err(Error::EvidenceRefused)?;
        Ok((sha256, perceptual_hash))
    }
}

impl EvidenceFiles {
    /// Starts or resumes an upload; refuses a file that is too long before any byte arrives.
    pub(crate) async fn begin_upload(
        &self,
        caller: &Caller,
        header: UploadHeader,
    ) -> Result<EvidenceUpload, Error> {
        const MAX_INITIAL_CAPACITY: u64 = 1024 * 1024;

        let limit = self.config.max_evidence_bytes as u64;
        if let Some(size) = header.size.filter(|size| *size > limit) {
            return Err(invalid_evidence_error(format!(
                "the file has {size} bytes; at most {limit} are allowed"
            )));
        }

        let permit = self
            .upload_permits
            .clone()
            .try_acquire_owned()
            .map_err(|_| Error::Busy)?;

        let mut earlier_bytes = Vec::new();
        if let Some(offset) = header.resume_offset.filter(|offset| *offset > 0) {
            let received = self
                .store
                .count_received_bytes(&caller.tenant, &header.sha256)
                .await?;
            if offset != received {
                return Err(invalid_evidence_error(format!(
                    "the upload must resume at offset {received}, not at {offset}"
                )));
            }
            earlier_bytes = self
                .store
                .read_upload_parts(&caller.tenant, &header.sha256, received)
                .await?;
        }

        let media = header
            .media
            .or_else(|| MediaType::detect(&earlier_bytes))
            .ok_or_else(|| invalid_evidence_error("the file is not a JPEG, HEIC, PNG or PDF"))?;
        let mut upload = EvidenceUpload {
            _permit: permit,
            media,
            checker: UploadStreamChecker::new(media),
            saved_bytes: header.resume_offset.map(|_| earlier_bytes.len()),
            announced_size: header.size,
            expected_sha256: header.sha256,
            max_size: header.size.unwrap_or(limit),
            // The announced size is trusted only up to the size of one message.
            bytes: Vec::with_capacity(header.size.unwrap_or(0).min(MAX_INITIAL_CAPACITY) as usize),
        };
        upload.append(&earlier_bytes)?;
        Ok(upload)
    }

    /// Saves the newly received bytes of a resumable upload once they fill a part. If the stream `has_ended` early, saves
    /// them however few they are.
    pub(crate) async fn save_upload_part(
        &self,
        caller: &Caller,
        upload: &mut EvidenceUpload,
        has_ended: bool,
    ) -> Result<(), Error> {
        let Some(saved_bytes) = upload.saved_bytes else {
            return Ok(());
        };
        let part = &upload.bytes[saved_bytes..];
        // A complete file needs no saved part, because it is about to be stored as a whole.
        let is_complete = upload.announced_size == Some(upload.bytes.len() as u64);
        let waits_for_more = part.len() < PART_BYTES && !has_ended;
        if is_complete || part.is_empty() || waits_for_more {
            return Ok(());
        }

        let context = self.callers.new_change_context(caller);
        self.store
            .save_upload_part(&context, &upload.expected_sha256, saved_bytes as u64, part)
            .await?;
        upload.saved_bytes = Some(upload.bytes.len());
        Ok(())
    }

    /// Tells a client how much of a file has arrived, so that it can resume the upload.
    pub(crate) async fn upload_progress(
        &self,
        caller: &Caller,
        sha256: &str,
    ) -> Result<UploadProgress, Error> {
        if let Some((_, size)) = self.store.find_evidence(&caller.tenant, sha256).await? {
            return Ok(UploadProgress {
                received_bytes: size,
                is_stored: true,
            });
        }

        let received_bytes = self
            .store
            .count_received_bytes(&caller.tenant, sha256)
            .await?;
        Ok(UploadProgress {
            received_bytes,
            is_stored: false,
        })
    }

    /// Finishes an upload: stores the bytes first, then the row that says they are stored.
    pub(crate) async fn finish_upload(
        &self,
        caller: &Caller,
        mut upload: EvidenceUpload,
    ) -> Result<StoredEvidence, Error> {
        let resumable = upload.saved_bytes.is_some();
        let arrived = upload.bytes.len() as u64;
        if resumable && upload.announced_size.is_some_and(|size| arrived < size) {
            self.save_upload_part(caller, &mut upload, true).await?;
            return Err(invalid_evidence_error(format!(
                "the upload is incomplete: resume it at offset {arrived}"
            )));
        }

        let expected_sha256 = upload.expected_sha256.clone();
        let stored = self.verify_and_store_upload(caller, upload).await;
        // The parts are no longer needed: the file is stored, or it is invalid.
        if resumable && matches!(stored, Ok(_) | Err(Error::EvidenceRefused(_))) {
            self.store
                .delete_upload_parts(&caller.tenant, &expected_sha256)
                .await?;
        }
        stored
    }

    /// Verifies a complete upload, writes its bytes to the object store, and records it in the database. Finishes even if
    /// the caller disconnects.
    async fn verify_and_store_upload(
        &self,
        caller: &Caller,
        upload: EvidenceUpload,
    ) -> Result<StoredEvidence, Error> {
        let context = self.callers.new_change_context(caller);
        let objects = self.objects.clone();
        let store = self.store.clone();
        let pictures = self.picture_permits.clone();
        let tenant = caller.tenant.clone();

        let work = async move {
            let media = upload.media;
            let (mut upload, (sha256, perceptual_hash)) = process_picture(pictures, move || {
                let hashes = upload.verify_and_hash()?;
                Ok((upload, hashes))
            })
            .await?;

            let bytes = Bytes::from(std::mem::take(&mut upload.bytes));
            let size = bytes.len() as u64;
            objects.put(&tenant, &sha256, media.as_str(), bytes).await?;
            store
                .record_evidence(&context, &sha256, media, size, perceptual_hash)
                .await
        };
        self.tasks.run_to_completion(work).await
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn panic_while_decoding_is_a_picture_error_and_frees_the_permit() {
        let pictures = Arc::new(Semaphore::new(1));
        let crash = || -> Result<(), Error> { panic!("on purpose") };
        let crashed = process_picture(pictures.clone(), crash).await;
        assert!(matches!(crashed, Err(Error::Picture(_))));
        assert_eq!(pictures.available_permits(), 1);
    }
}
