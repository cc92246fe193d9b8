//! Files of documents. A row holds the encrypted bytes or names them in the bucket; the vault holds the file's key.

use std::collections::{BTreeMap, BTreeSet};

use tongguan_certificate::Digest;
use tongguan_files::media::FileContent;
use tongguan_storage::vault::{self, AccessRecord, PersonalData, VaultAccess};
use tongguan_storage::{
    self as storage, Database, Instant, Result, Tx, Vault, build_query, chunks, execute, on,
    outbox, push_list,
};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::officer_accesses::OfficerAccess;
use super::scan_readings::delete_reading;
use super::{CaseStore, ChangeContext};
use crate::domain::cases::Case;
use crate::domain::cases::sources::Provenance;

/// Most accesses that are listed for one file.
const MAX_ACCESSES: u32 = 1_000;

pub(super) const READ_SEALED: &str = "
    select sealed
    from document_files
    where tenant_id = $1 and sha256 = $2 and exporter = $3";

/// Identifies a file. Each exporter has its own files, so that nobody opens another's file by naming its hash.
#[derive(Debug, Clone)]
pub(crate) struct FileId {
    pub(crate) tenant: Tenant,
    pub(crate) exporter: String,
    pub(crate) sha256: String,
}

impl FileId {
    /// The id under which the vault holds the file's key and records each access.
    pub(crate) fn vault_id(&self) -> Uuid {
        let digest = Digest::of_parts(&[self.exporter.as_bytes(), b"/", self.sha256.as_bytes()]);
        let mut bytes = uuid::Bytes::default();
        bytes.copy_from_slice(&digest.0[..size_of::<uuid::Bytes>()]);
        uuid::Builder::from_custom_bytes(bytes).into_uuid()
    }
}

/// The description of a stored or erased file.
#[derive(Debug, Clone, sqlx::FromRow)]
pub(crate) struct DocumentFile {
    pub(crate) sha256: String,
    pub(crate) exporter: String,
    pub(crate) media_type: String,
    pub(crate) size_bytes: i64,
    pub(crate) stored_at: Instant,
    pub(crate) erased_at: Option<Instant>,
    /// Name of the encrypted bytes in the bucket; `None` if the database holds them.
    pub(crate) object_name: Option<String>,
    /// See [`content_to_column`].
    pub(crate) content: String,
}

impl DocumentFile {
    /// True if we could not look into the file.
    pub(crate) fn is_unseen(&self) -> bool {
        self.is_confirmed() || self.content == content_to_column(FileContent::Unseen)
    }

    pub(crate) fn is_confirmed(&self) -> bool {
        self.content == CONFIRMED
    }

    pub(crate) fn id(&self, tenant: &Tenant) -> FileId {
        FileId {
            tenant: tenant.clone(),
            exporter: self.exporter.clone(),
            sha256: self.sha256.clone(),
        }
    }
}

/// The value of the column `content` for an unseen file that its uploader has confirmed.
const CONFIRMED: &str = "confirmed";

/// The value of the column `content`.
pub(crate) const fn content_to_column(content: FileContent) -> &'static str {
    match content {
        FileContent::Blank => "blank",
        FileContent::OwnPrint => "own_print",
        FileContent::Unread => "",
        FileContent::Unseen => "unseen",
    }
}

/// The key of a file, and its encrypted bytes unless they are in the bucket.
pub(crate) struct EncryptedFile {
    pub(crate) key: Vec<u8>,
    pub(crate) sealed: Option<Vec<u8>>,
}

/// The SQL of the files of documents.
#[derive(Clone)]
pub(crate) struct DocumentFileStore {
    pub(crate) db: Database,
}

impl DocumentFileStore {
    pub(crate) fn new(case_store: &CaseStore) -> Self {
        Self {
            db: case_store.db.clone(),
        }
    }

    /// Stores a file with its key, unless it is stored already. Returns the file as it is stored now.
    pub(crate) async fn insert_file(
        &self,
        vault: &Vault,
        id: &FileId,
        file: &DocumentFile,
        secret: &EncryptedFile,
    ) -> Result<DocumentFile> {
        const INSERT: &str = "
            insert into document_files (tenant_id, sha256, exporter, media_type, size_bytes, stored_at, object_name, sealed, content)
            values ($1, $2, $3, $4, $5, $6, $7, $8, $9)
            on conflict (tenant_id, sha256, exporter) do update
            set stored_at = excluded.stored_at, erased_at = null, object_name = excluded.object_name, sealed = excluded.sealed,
                content = excluded.content
            where document_files.erased_at is not null";
        // A file that an earlier version took for blank must count when it is sent again.
        const CLEAR_BLANK: &str = "
            update document_files
            set content = '', stored_at = $4
            where tenant_id = $1 and sha256 = $2 and exporter = $3 and content = 'blank'";
        const CHARGE_QUOTA: &str = "
            insert into unattached_files (tenant_id, exporter, sha256, size_bytes)
            values ($1, $2, $3, $4)";

        storage::transaction!(self.db, storage::Error, |tx| {
            let inserted = execute!(&mut *tx, |connection| sqlx::query(INSERT)
                .bind(id.tenant.as_str())
                .bind(&id.sha256)
                .bind(&id.exporter)
                .bind(&file.media_type)
                .bind(file.size_bytes)
                .bind(file.stored_at)
                .bind(file.object_name.as_deref())
                .bind(secret.sealed.as_deref())
                .bind(&file.content)
                .execute(&mut **connection))?;
            // No row is written if the file is stored already and was not erased. It then keeps its key and is not charged again.
            if inserted == 1 {
                vault
                    .put(tx, &id.tenant, id.vault_id(), &secret.key, file.stored_at.0)
                    .await?;
                execute!(&mut *tx, |connection| sqlx::query(CHARGE_QUOTA)
                    .bind(id.tenant.as_str())
                    .bind(&id.exporter)
                    .bind(&id.sha256)
                    .bind(file.size_bytes)
                    .execute(&mut **connection))?;
            } else if file.content.is_empty() {
                execute!(&mut *tx, |connection| sqlx::query(CLEAR_BLANK)
                    .bind(id.tenant.as_str())
                    .bind(&id.sha256)
                    .bind(&id.exporter)
                    .bind(file.stored_at)
                    .execute(&mut **connection))?;
            }

            let stored = find_file(tx, id).await?;
            stored.ok_or_else(|| {
                storage::Error::corrupt("document_files", "a stored file is missing")
            })
        })
    }

    /// Records that an unseen file shows its paper. Returns the file; `None` if it was never stored.
    pub(crate) async fn confirm_file(&self, id: &FileId) -> Result<Option<DocumentFile>> {
        const CONFIRM: &str = "
            update document_files
            set content = 'confirmed'
            where tenant_id = $1 and sha256 = $2 and exporter = $3 and content = 'unseen'";

        storage::transaction!(self.db, storage::Error, |tx| {
            execute!(&mut *tx, |connection| sqlx::query(CONFIRM)
                .bind(id.tenant.as_str())
                .bind(&id.sha256)
                .bind(&id.exporter)
                .execute(&mut **connection))?;
            find_file(tx, id).await
        })
    }

    /// Reads a file of a case with its key, and records the read in the same transaction. `None` if it is not stored.
    pub(crate) async fn open_file(
        &self,
        vault: &Vault,
        id: &FileId,
        case_id: Uuid,
        context: &ChangeContext,
        access: &VaultAccess,
    ) -> Result<Option<(DocumentFile, EncryptedFile)>> {
        storage::transaction!(self.db, storage::Error, |tx| {
            let Some(file) = find_file(tx, id)
                .await?
                .filter(|file| file.erased_at.is_none())
            else {
                return Ok(None);
            };
            let sealed: Option<Vec<u8>> =
                on!(&mut *tx, |connection| sqlx::query_scalar(READ_SEALED)
                    .bind(id.tenant.as_str())
                    .bind(&id.sha256)
                    .bind(&id.exporter)
                    .fetch_one(&mut **connection)
                    .await)?;
            let PersonalData::Data(key) = vault.read(tx, &id.tenant, id.vault_id(), access).await?
            else {
                return Ok(None);
            };

            if let Some(office) = &context.office {
                let visit = OfficerAccess {
                    office: office.to_string(),
                    actor: context.actor.clone(),
                    reason: access.purpose.clone(),
                    exporter: id.exporter.clone(),
                    ..OfficerAccess::default()
                };
                let event = visit.to_event(
                    access.id,
                    &id.tenant,
                    case_id.to_string(),
                    "ReadDocumentFile",
                    context,
                );
                outbox::append_all(tx, &[event]).await?;
            }
            Ok(Some((file, EncryptedFile { key, sealed })))
        })
    }

    /// Destroys the key, the bytes and the reading of a file. Returns the erased file; `None` if it was never stored.
    pub(crate) async fn erase_file(
        &self,
        vault: &Vault,
        id: &FileId,
        access: &VaultAccess,
    ) -> Result<Option<DocumentFile>> {
        const ERASE: &str = "
            update document_files
            set erased_at = $4, sealed = null
            where tenant_id = $1 and sha256 = $2 and exporter = $3 and erased_at is null";

        storage::transaction!(self.db, storage::Error, |tx| {
            let erased = execute!(&mut *tx, |connection| sqlx::query(ERASE)
                .bind(id.tenant.as_str())
                .bind(&id.sha256)
                .bind(&id.exporter)
                .bind(Instant(access.at))
                .execute(&mut **connection))?;
            delete_reading(tx, id).await?;
            if erased == 1 {
                vault.erase(tx, &id.tenant, id.vault_id(), access).await?;
                delete_unattached_files(tx, &id.tenant, &[(&id.exporter, &id.sha256)]).await?;
            }
            find_file(tx, id).await
        })
    }

    /// The size of the exporter's files that no submitted case names, without this file.
    pub(crate) async fn size_of_other_unattached_files(&self, id: &FileId) -> Result<i64> {
        const SUM: &str = "
            select cast(coalesce(sum(size_bytes), 0) as bigint)
            from unattached_files
            where tenant_id = $1 and exporter = $2 and sha256 <> $3";

        on!(&self.db, |pool| sqlx::query_scalar(SUM)
            .bind(id.tenant.as_str())
            .bind(&id.exporter)
            .bind(&id.sha256)
            .fetch_one(pool)
            .await)
    }

    /// Stops counting these files, each given by exporter and hash, against the quota of unattached uploads.
    pub(crate) async fn release_upload_quota(
        &self,
        tenant: &Tenant,
        files: &[(&str, &str)],
    ) -> Result<()> {
        if files.is_empty() {
            return Ok(());
        }
        storage::transaction!(self.db, storage::Error, |tx| {
            delete_unattached_files(tx, tenant, files).await
        })
    }

    /// The stored and erased files of any exporter of the tenant that have one of these hashes.
    pub(crate) async fn find_files_by_hash(
        &self,
        tenant: &Tenant,
        hashes: BTreeSet<&str>,
    ) -> Result<Vec<DocumentFile>> {
        const READ: &str = "
            select sha256, exporter, media_type, size_bytes, stored_at, erased_at, object_name, content
            from document_files
            where tenant_id = ";

        let hashes: Vec<&str> = hashes.into_iter().collect();
        let mut files = Vec::new();
        for chunk in chunks(&hashes) {
            let rows: Vec<DocumentFile> = build_query!(
                &self.db,
                READ,
                |query| {
                    query.push_bind(tenant.as_str()).push(" and sha256 in (");
                    push_list(&mut query, chunk.iter().copied());
                    query.push(" order by sha256");
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;
            files.extend(rows);
        }
        Ok(files)
    }

    /// The recorded reads and erasures of a file, oldest first.
    pub(crate) async fn list_file_accesses(&self, id: &FileId) -> Result<Vec<AccessRecord>> {
        vault::list_accesses(
            &self.db,
            &id.tenant,
            Some(id.vault_id()),
            None,
            MAX_ACCESSES,
        )
        .await
    }

    /// Like [`Self::note_provenance`], for cases that are submitted: their files no longer count as unattached.
    pub(crate) async fn note_provenance_and_release_quota(
        &self,
        tenant: &Tenant,
        mut cases: Vec<&mut Case>,
    ) -> Result<()> {
        let files = self.note_provenance(tenant, &mut cases).await?;

        let attached: BTreeSet<(&str, &str)> = cases
            .iter()
            .flat_map(|case| {
                let exporter = case.exporter.code.as_str();
                case.documents
                    .iter()
                    .map(move |document| (exporter, document.sha256.as_str()))
            })
            .collect();
        let attached_files: Vec<(&str, &str)> = files
            .iter()
            .map(|file| (file.exporter.as_str(), file.sha256.as_str()))
            .filter(|file| attached.contains(file))
            .collect();
        self.release_upload_quota(tenant, &attached_files).await
    }

    /// Notes in each case which of its documents have a stored file, and whether an authority recorded its compliance status.
    /// Returns the stored files with the hashes of those documents.
    pub(crate) async fn note_provenance(
        &self,
        tenant: &Tenant,
        cases: &mut [&mut Case],
    ) -> Result<Vec<DocumentFile>> {
        let mut hashes = BTreeSet::new();
        let mut exporters_with_status = BTreeSet::new();
        for case in cases.iter() {
            hashes.extend(
                case.current_documents()
                    .map(|document| document.sha256.as_str()),
            );
            if case.decision_records.compliance().is_some() && !tenant.is_sandbox() {
                exporters_with_status.insert(case.exporter.code.as_str());
            }
        }
        let mut files = self.find_files_by_hash(tenant, hashes).await?;
        files.retain(|file| file.erased_at.is_none());
        let recorded_by_authority = self
            .find_exporters_with_official_status(exporters_with_status)
            .await?;

        let stored_files: BTreeMap<(&str, &str), &DocumentFile> = files
            .iter()
            .map(|file| ((file.exporter.as_str(), file.sha256.as_str()), file))
            .collect();
        for case in cases {
            let exporter = case.exporter.code.as_str();
            let mut provenance = Provenance {
                standing_by_authority: recorded_by_authority.contains(exporter),
                needs_files: case.needs_files(),
                ..Provenance::default()
            };
            for (index, document) in case.documents.iter().enumerate() {
                if let Some(file) = stored_files.get(&(exporter, document.sha256.as_str())) {
                    add_file_to_provenance(&mut provenance, index, file);
                }
            }
            case.decision_records.record_provenance(provenance);
        }
        Ok(files)
    }

    /// Those of the exporters for which an authority recorded a compliance status. Such a compliance status has the empty realm.
    async fn find_exporters_with_official_status(
        &self,
        exporters: BTreeSet<&str>,
    ) -> Result<BTreeSet<String>> {
        const READ: &str = "
            select distinct exporter
            from exporter_standings
            where realm = '' and exporter in (";

        let exporters: Vec<&str> = exporters.into_iter().collect();
        let mut official = BTreeSet::new();
        for chunk in chunks(&exporters) {
            let rows: Vec<String> = build_query!(
                &self.db,
                READ,
                |query| {
                    push_list(&mut query, chunk.iter().copied());
                },
                |pool| query.build_query_scalar().fetch_all(pool).await
            )?;
            official.extend(rows);
        }
        Ok(official)
    }
}

/// Notes the stored file of the document with this index.
fn add_file_to_provenance(provenance: &mut Provenance, index: usize, file: &DocumentFile) {
    if file.content == content_to_column(FileContent::Blank) {
        provenance.blank_files.push(index);
    } else if file.content == content_to_column(FileContent::OwnPrint) {
        provenance.own_prints.push(index);
    } else if file.is_unseen() && !file.is_confirmed() {
        provenance.unseen_files.push(index);
    } else {
        provenance.uploaded_documents.push(index);
        let microseconds = file.stored_at.0.unix_timestamp_nanos() / 1_000;
        provenance.upload_times.push(microseconds as i64);
    }
}

async fn delete_unattached_files(
    tx: &mut Tx,
    tenant: &Tenant,
    files: &[(&str, &str)],
) -> Result<()> {
    const DELETE: &str = "delete from unattached_files where (tenant_id, exporter, sha256) in (";

    for chunk in chunks(files) {
        build_query!(&mut *tx, DELETE, |query| {
            query.push_values(chunk, |mut row, (exporter, sha256)| {
                row.push_bind(tenant.as_str())
                    .push_bind(*exporter)
                    .push_bind(*sha256);
            });
            query.push(")");
        })?;
    }
    Ok(())
}

async fn find_file(tx: &mut Tx, id: &FileId) -> Result<Option<DocumentFile>> {
    const READ: &str = "
        select sha256, exporter, media_type, size_bytes, stored_at, erased_at, object_name, content
        from document_files
        where tenant_id = $1 and sha256 = $2 and exporter = $3";

    on!(&mut *tx, |connection| sqlx::query_as(READ)
        .bind(id.tenant.as_str())
        .bind(&id.sha256)
        .bind(&id.exporter)
        .fetch_optional(&mut **connection)
        .await)
}

/// The hashes of those current documents of a case whose file is stored, and is neither blank nor our own print.
pub(crate) async fn read_stored_hashes(
    tx: &mut Tx,
    tenant: &Tenant,
    case: &Case,
) -> Result<BTreeSet<String>> {
    const READ: &str = "
        select sha256
        from document_files
        where tenant_id = $1
          and exporter = $2
          and sha256 = $3
          and erased_at is null
          and content in ('', 'confirmed')";

    let mut hashes = BTreeSet::new();
    for document in case.current_documents() {
        let stored: Option<String> = on!(&mut *tx, |connection| sqlx::query_scalar(READ)
            .bind(tenant.as_str())
            .bind(case.exporter.code.as_str())
            .bind(document.sha256.as_str())
            .fetch_optional(&mut **connection)
            .await)?;
        hashes.extend(stored);
    }
    Ok(hashes)
}
