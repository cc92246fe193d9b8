//! Use cases of the files of documents: upload, open, list and erase.

use std::sync::Arc;

use bytes::Bytes;
use tokio::sync::{Semaphore, SemaphorePermit};
use tongguan_access::{Caller, Role};
use tongguan_certificate::Digest;
use tongguan_files::media::{self, FileFault, FileRefusal, MediaType};
use tongguan_rpc::{Tasks, run_blocking};
use tongguan_storage::vault::{AccessRecord, VaultAccess};
use tongguan_storage::{self as storage, Instant};
use tongguan_vocabulary::{Clock, Ids};
use tracing::instrument;
use uuid::Uuid;

use super::Cases;
use super::callers::Callers;
use super::rights::{ensure_may_prepare_case, ensure_may_read_files, may_see_company};
use crate::cases::archive::{self, DocumentArchive};
use crate::cases::error::{CaseError, FileError};
use crate::cases::store::document_files::{
    DocumentFile, DocumentFileStore, EncryptedFile, FileId, content_to_column,
};
use crate::config::Config;
use crate::domain::cases::Case;
use crate::error::Error;

/// A larger file counts as two uploads.
const LARGE_FILE_BYTES: usize = 16 * 1024 * 1024;

/// What the first message of an upload says.
pub(crate) struct UploadHeader {
    pub(crate) sha256: String,
    /// A case of the exporter; `None` if the caller is the exporter.
    pub(crate) case_id: Option<Uuid>,
    /// 0 if not known in advance.
    pub(crate) size_bytes: u64,
}

/// An upload in progress.
pub(crate) struct Upload<'a> {
    id: FileId,
    /// True if a submitted case names the file already.
    is_attached: bool,
    limit: usize,
    bytes: Vec<u8>,
    permit: SemaphorePermit<'a>,
    /// Gives a large file its second permit.
    uploads: &'a Semaphore,
}

impl Upload<'_> {
    /// Adds the next bytes. Refuses the file as soon as it is too large.
    pub(crate) fn append(&mut self, chunk: &[u8]) -> Result<(), Error> {
        if self.bytes.len() + chunk.len() > self.limit {
            return Err(file_too_large_error(self.limit));
        }
        if self.bytes.len() + chunk.len() > LARGE_FILE_BYTES && self.permit.num_permits() == 1 {
            self.permit.merge(
                self.uploads
                    .try_acquire()
                    .map_err(|_| FileError::UploadsBusy)?,
            );
        }

        self.bytes.extend_from_slice(chunk);
        Ok(())
    }
}

/// A file as it was uploaded.
pub(crate) struct OpenedFile {
    pub(crate) media_type: String,
    pub(crate) bytes: Bytes,
}

/// The use cases of the files of documents.
#[derive(Clone)]
pub(crate) struct DocumentFiles {
    pub(crate) store: DocumentFileStore,
    pub(crate) callers: Arc<Callers>,
    pub(crate) cases: Arc<Cases>,
    pub(crate) archive: Arc<DocumentArchive>,
    pub(crate) config: Arc<Config>,
    pub(crate) clock: Clock,
    pub(crate) ids: Ids,
    pub(crate) tasks: Tasks,
}

impl DocumentFiles {
    /// Starts the upload of a document's file. Fails if its announced size is too large, if the caller may not upload for this
    /// exporter, or if too many uploads are running.
    #[instrument(skip_all)]
    pub(crate) async fn begin_upload(
        &self,
        caller: &Caller,
        header: UploadHeader,
    ) -> Result<Upload<'_>, Error> {
        let limit = self.config.max_document_bytes;
        if header.size_bytes > limit as u64 {
            return Err(file_too_large_error(limit));
        }

        let case = match header.case_id {
            Some(case_id) => Some(self.cases.get_case(caller, case_id).await?),
            None => None,
        };
        let id = FileId {
            tenant: caller.tenant.clone(),
            exporter: self.exporter_of_upload(caller, case.as_ref())?,
            sha256: header.sha256,
        };
        let is_attached = case.is_some_and(|case| {
            case.submitted_at.is_some() && case.file_hashes().contains(&id.sha256)
        });
        self.archive
            .ensure_master_key_is_secret(&self.store.db)
            .await?;

        let permit = self
            .archive
            .uploads
            .try_acquire()
            .map_err(|_| FileError::UploadsBusy)?;
        Ok(Upload {
            id,
            is_attached,
            limit,
            bytes: Vec::new(),
            permit,
            uploads: &self.archive.uploads,
        })
    }

    /// The credit code of the exporter for whom a file is stored: that of the named case if the caller may prepare it, or else
    /// the caller's own.
    fn exporter_of_upload(&self, caller: &Caller, case: Option<&Case>) -> Result<String, Error> {
        let Some(case) = case else {
            let own_code = caller
                .organisation
                .clone()
                .filter(|_| !caller.has_role(Role::MarketplaceAgent));
            return own_code.ok_or_else(|| {
                FileRefusal::of_request(
                    "the token names no exporter: give the case_id of the case that needs the file",
                )
                .into()
            });
        };

        let today = self.clock.today_in_china();
        ensure_may_prepare_case(caller, case, today)?;
        Ok(case.exporter.code.clone())
    }

    /// Fails if this file, together with the exporter's other files that no submitted case names, would exceed the quota.
    async fn check_quota(&self, id: &FileId, size_bytes: i64) -> Result<(), Error> {
        let quota = self.config.max_unattached_bytes;
        let other_bytes = self.store.size_of_other_unattached_files(id).await?;
        if (other_bytes + size_bytes).unsigned_abs() <= quota {
            return Ok(());
        }
        let reason = format!(
            "the exporter has {other_bytes} bytes of files that no submitted case names, and {quota} are allowed \
             (clearance.service.max_unattached_bytes): submit their cases, or ask the operator to erase them"
        );
        Err(FileError::NotAccepted(reason).into())
    }

    /// Checks the whole file, and stores it. Storing the same file again changes nothing.
    #[instrument(skip_all)]
    pub(crate) async fn finish_upload(&self, upload: Upload<'_>) -> Result<DocumentFile, Error> {
        let Upload {
            id,
            is_attached,
            bytes,
            permit: _permit,
            ..
        } = upload;
        let size_bytes = bytes.len() as i64;
        if !is_attached {
            self.check_quota(&id, size_bytes).await?;
        }

        let sha256 = id.sha256.clone();
        let (media, content, (key, ciphertext)) = run_blocking(move || {
            let media = validate_uploaded_file(&sha256, &bytes)?;
            let content = media::classify_content(&bytes, media);
            Ok::<_, Error>((media, content, archive::encrypt_file(&sha256, &bytes)?))
        })
        .await?;

        let file = DocumentFile {
            sha256: id.sha256.clone(),
            exporter: id.exporter.clone(),
            media_type: media.as_str().to_owned(),
            size_bytes,
            stored_at: Instant(self.clock.now()),
            erased_at: None,
            object_name: None,
            content: content_to_column(content).to_owned(),
        };
        let service = self.clone();
        let storing = async move {
            let stored = service
                .store_encrypted_file(&id, file, key, ciphertext)
                .await?;
            if is_attached {
                let files = [(id.exporter.as_str(), id.sha256.as_str())];
                service
                    .store
                    .release_upload_quota(&id.tenant, &files)
                    .await?;
            }
            if service.find_tools().await.can_read(media) {
                service.request_readings(&[id]).await;
            }
            Ok(stored)
        };
        self.tasks.run_to_completion(storing).await
    }

    /// Stores an encrypted file in the database, or in the bucket if there is one. The bytes go first, so that no row names a
    /// missing object.
    async fn store_encrypted_file(
        &self,
        id: &FileId,
        mut file: DocumentFile,
        key: Vec<u8>,
        ciphertext: Vec<u8>,
    ) -> Result<DocumentFile, Error> {
        let vault = self.archive.open_vault(&self.store.db).await?;
        let Some(bucket) = &self.archive.bucket else {
            let secret = EncryptedFile {
                key,
                sealed: Some(ciphertext),
            };
            return Ok(self.store.insert_file(vault, id, &file, &secret).await?);
        };

        let name = Digest::of(&ciphertext).to_string();
        bucket
            .put(
                &id.tenant,
                &name,
                "application/octet-stream",
                ciphertext.into(),
            )
            .await?;
        file.object_name = Some(name.clone());
        let secret = EncryptedFile { key, sealed: None };
        let stored = self.store.insert_file(vault, id, &file, &secret).await?;

        // If the file was stored before, its row still names the earlier object, and the one just written is unused.
        if stored.object_name != file.object_name
            && let Err(error) = bucket.delete(&id.tenant, &name).await
        {
            tracing::warn!(%error, name, "an unused object stays in the bucket of documents");
        }
        Ok(stored)
    }

    /// Records the word of somebody who prepares the case that a file shows its paper.
    #[instrument(skip_all)]
    pub(crate) async fn confirm_file(
        &self,
        caller: &Caller,
        case_id: Uuid,
        document_id: Uuid,
    ) -> Result<DocumentFile, Error> {
        let case = self.cases.get_case(caller, case_id).await?;
        let document = case
            .documents
            .iter()
            .find(|document| document.id == document_id)
            .ok_or(CaseError::DocumentNotFound { id: document_id })?;
        let id = FileId {
            tenant: caller.tenant.clone(),
            exporter: self.exporter_of_upload(caller, Some(&case))?,
            sha256: document.sha256.clone(),
        };

        let file = self.store.confirm_file(&id).await?;
        file.filter(|file| file.erased_at.is_none())
            .ok_or_else(|| FileError::NotFound { sha256: id.sha256 }.into())
    }

    /// Returns the file of a document to somebody who decides about its case. The read is recorded before a byte leaves.
    #[instrument(skip_all)]
    pub(crate) async fn open_file(
        &self,
        caller: &Caller,
        case_id: Uuid,
        document_id: Uuid,
        purpose: String,
    ) -> Result<OpenedFile, Error> {
        let case = self.cases.get_case(caller, case_id).await?;
        let filed = self
            .store
            .list_filed_documents(&caller.tenant, case_id)
            .await?;

        let document = case
            .documents
            .iter()
            .chain(&filed)
            .find(|document| document.id == document_id)
            .ok_or(CaseError::DocumentNotFound { id: document_id })?;
        self.open_file_of_case(caller, &case, document.sha256.clone(), purpose)
            .await
    }

    /// Decrypts a file of the case's exporter, after recording in the access log who reads it and why.
    pub(crate) async fn open_file_of_case(
        &self,
        caller: &Caller,
        case: &Case,
        sha256: String,
        purpose: String,
    ) -> Result<OpenedFile, Error> {
        self.ensure_may_open_files(caller, case)?;
        self.decrypt_file(caller, case, sha256, purpose).await
    }

    pub(crate) fn ensure_may_open_files(&self, caller: &Caller, case: &Case) -> Result<(), Error> {
        ensure_may_read_files(caller, case)?;
        self.callers
            .ensure_officer_acts_for(caller, &case.exporter.code)
    }

    /// Stores the files of a case's documents for another exporter too. Each exporter's files have keys of their own.
    pub(crate) async fn copy_files_to_exporter(
        &self,
        caller: &Caller,
        case: &Case,
        exporter: &str,
    ) -> Result<(), Error> {
        const PURPOSE: &str = "the company's credit code was corrected";

        for document in case.current_documents() {
            let sha256 = document.sha256.clone();
            let file = match self
                .decrypt_file(caller, case, sha256.clone(), PURPOSE.to_owned())
                .await
            {
                Err(error) if let Some(FileError::NotFound { .. }) = error.downcast_ref() => {
                    continue;
                }
                opened => opened?,
            };

            let permit = self.archive.uploads.acquire().await;
            self.finish_upload(Upload {
                id: FileId {
                    tenant: caller.tenant.clone(),
                    exporter: exporter.to_owned(),
                    sha256,
                },
                is_attached: case.submitted_at.is_some(),
                limit: file.bytes.len(),
                bytes: file.bytes.into(),
                uploads: &self.archive.uploads,
                permit: permit.map_err(|_| FileError::UploadsBusy)?,
            })
            .await?;
        }
        Ok(())
    }

    async fn decrypt_file(
        &self,
        caller: &Caller,
        case: &Case,
        sha256: String,
        purpose: String,
    ) -> Result<OpenedFile, Error> {
        let case_id = case.id;
        let id = FileId {
            tenant: caller.tenant.clone(),
            exporter: case.exporter.code.clone(),
            sha256,
        };

        let vault = self.archive.open_vault(&self.store.db).await?;
        let access = self.build_access_record(caller, case_id.to_string(), purpose);
        let opened = self
            .store
            .open_file(
                vault,
                &id,
                case_id,
                &self.callers.change_context(caller),
                &access,
            )
            .await?;
        let (file, secret) = opened.ok_or_else(|| FileError::NotFound {
            sha256: id.sha256.clone(),
        })?;

        self.decrypt_stored_file(id, file, secret).await
    }

    pub(super) async fn decrypt_stored_file(
        &self,
        id: FileId,
        file: DocumentFile,
        secret: EncryptedFile,
    ) -> Result<OpenedFile, Error> {
        let sealed = match (secret.sealed, &file.object_name, &self.archive.bucket) {
            (Some(sealed), ..) => Bytes::from(sealed),
            (None, Some(name), Some(bucket)) => bucket.get(&id.tenant, name).await?,
            _ => {
                let problem =
                    "the file is in a bucket, but clearance.service.document_bucket is not set";
                return Err(storage::Error::corrupt("document_files.object_name", problem).into());
            }
        };
        let bytes =
            run_blocking(move || archive::decrypt_file(&id.sha256, &secret.key, &sealed)).await?;
        Ok(OpenedFile {
            media_type: file.media_type,
            bytes: bytes.into(),
        })
    }

    /// The files of a case's documents, each with its recorded accesses.
    #[instrument(skip_all)]
    pub(crate) async fn list_files(
        &self,
        caller: &Caller,
        case_id: Uuid,
    ) -> Result<Vec<(DocumentFile, Vec<AccessRecord>)>, Error> {
        let case = self.cases.get_case(caller, case_id).await?;
        let filed = self
            .store
            .list_filed_documents(&caller.tenant, case_id)
            .await?;

        let hashes = case
            .documents
            .iter()
            .chain(&filed)
            .map(|document| document.sha256.as_str())
            .collect();
        let mut files = self
            .store
            .find_files_by_hash(&caller.tenant, hashes)
            .await?;
        files.retain(|file| file.exporter == case.exporter.code);

        let mut listed = Vec::with_capacity(files.len());
        for file in files {
            let id = file.id(&caller.tenant);
            let mut accesses = self.store.list_file_accesses(&id).await?;
            // An agent can name any hash in a case that it opened.
            if !may_see_company(caller, &case) {
                accesses.retain(|access| access.about == case_id.to_string());
            }
            listed.push((file, accesses));
        }
        Ok(listed)
    }

    /// Destroys the key of a file, and then its bytes. A repeated call deletes what a failed one left in the bucket.
    #[instrument(skip_all)]
    pub(crate) async fn erase_file(
        &self,
        caller: &Caller,
        id: FileId,
        reason: String,
    ) -> Result<DocumentFile, Error> {
        let not_found = || {
            Error::from(FileError::NotFound {
                sha256: id.sha256.clone(),
            })
        };
        if !caller.can_see_party(&id.exporter) {
            return Err(not_found());
        }

        let vault = self.archive.open_vault(&self.store.db).await?;
        let access = self.build_access_record(caller, String::new(), reason);
        let file = self
            .store
            .erase_file(vault, &id, &access)
            .await?
            .ok_or_else(not_found)?;
        tongguan_storage::erased_pages::truncate_log(&self.store.db).await;

        if let (Some(bucket), Some(name)) = (&self.archive.bucket, &file.object_name) {
            bucket.delete(&id.tenant, name).await?;
        }
        Ok(file)
    }

    fn build_access_record(
        &self,
        caller: &Caller,
        case_id: String,
        purpose: String,
    ) -> VaultAccess {
        VaultAccess {
            id: self.ids.next(),
            actor: format!("{}/{}", caller.home_tenant(), caller.actor()),
            purpose,
            about: case_id,
            at: self.clock.now(),
        }
    }
}

/// Checks a file against its hash and by its structure, and returns its real type.
fn validate_uploaded_file(sha256: &str, bytes: &[u8]) -> Result<MediaType, Error> {
    let actual = Digest::of(bytes).to_string();
    if actual != sha256 {
        let size = bytes.len();
        let reason = format!(
            "the {size} bytes that arrived have the SHA-256 {actual}, not {sha256}: send the whole file again"
        );
        return Err(FileRefusal::of_request(reason).into());
    }

    let media = MediaType::detect(bytes)
        .ok_or_else(|| FileFault::UnknownType.because("it is not a PDF, OFD, JPEG, PNG or HEIC"))?;
    media::inspect(bytes, media)?;
    Ok(media)
}

fn file_too_large_error(limit: usize) -> Error {
    let reason = format!("it has more than {limit} bytes: scan it at a lower resolution");
    FileFault::TooLarge.because(reason).into()
}
