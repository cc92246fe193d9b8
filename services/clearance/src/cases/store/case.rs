//! Database rows of a case; documents and decision have their own rows, because they are large and seldom change.

use sqlx::types::Json;
use sqlx::{ColumnIndex, Decode, FromRow, Row, Type};
use time::{Date, OffsetDateTime};
use tongguan_storage::{
    self as storage, On, Packed, PushRows as _, Result, Tx, build_query, chunks_for_bulk_insert,
    decode_record, on,
};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::case_keys::key_columns;
use super::decision_body::restore_document_digests;
use super::{AuditEvent, CaseStore, ChangeContext};
use crate::cases::error::CaseError;
use crate::domain::cases::decision::Decision;
use crate::domain::cases::journal::JournalEntry;
use crate::domain::cases::zero_km::NearlyNewCar;
use crate::domain::cases::{Case, Document, State};
use crate::error::Error;

/// The columns of a record that is stored apart from its case, or the join that reads it.
macro_rules! part_sql {
    (columns papers) => {
        ", case when p.packed is null then p.body end as papers, p.packed as papers_packed"
    };
    (columns decision) => {
        ", c.journal_packed, case when d.packed is null and d.step is null then d.body end as decision, \
         coalesce(d.packed, (select s.packed from case_steps s \
         where s.tenant_id = d.tenant_id and s.case_id = d.case_id and s.number = d.step)) as decision_packed"
    };
    (join papers) => {
        " left join case_papers p on p.tenant_id = c.tenant_id and p.case_id = c.id"
    };
    (join decision) => {
        " left join case_decisions d on d.tenant_id = c.tenant_id and d.case_id = c.id"
    };
}

/// Builds a query for cases with these separately stored records. A record after which `if` follows is read only for cases that
/// meet this condition. The conditions that select the cases must be appended.
macro_rules! read {
    ($($record:ident $(if $when:literal)?),* $(; $of:literal)?) => {
        concat!(
            "select case when c.packed is null then c.body end as body, c.packed as body_packed",
            $(part_sql!(columns $record),)*
            " from cases c",
            $(part_sql!(join $record), $(" and ", $when,)?)*
            " where ",
            $($of)?
        )
    };
}

/// Reads complete cases; the conditions of the query follow.
pub(super) const SELECT_CASES: &str = read!(papers, decision);
const SELECT_CASE: &str = read!(papers, decision; "c.tenant_id = $1 and c.id = $2");
/// Reads cases without decisions and journals, which are most of the data.
const SELECT_WITH_DOCUMENTS: &str = read!(papers);
/// Reads cases without decisions, journals and documents.
pub(super) const SELECT_WITHOUT_PARTS: &str = read!();
/// Reads claimed cases with what most of their work needs: the documents until the licence, and the decision once it permits.
pub(super) const SELECT_CLAIMED: &str = read!(
    papers if "c.state in ('SUBMITTED', 'GATHERING', 'PARKED', 'READY')",
    decision if "c.state in ('READY', 'LICENSED', 'CERTIFIED', 'RESERVED', 'EXITED')"
);

/// The rows of a case. A body written before migration 0103 contains documents and decision itself.
#[derive(sqlx::FromRow)]
pub(super) struct CaseRow {
    #[sqlx(flatten)]
    body: CaseBody,
    #[sqlx(default)]
    journal_packed: Option<Packed<Vec<JournalEntry>>>,
    #[sqlx(default)]
    #[sqlx(rename = "papers")]
    documents: Option<Json<Vec<Document>>>,
    #[sqlx(default)]
    #[sqlx(rename = "papers_packed")]
    documents_packed: Option<Packed<Vec<Document>>>,
    #[sqlx(default)]
    decision: Option<Json<Option<Decision>>>,
    #[sqlx(default)]
    decision_packed: Option<Packed<Option<Decision>>>,
}

/// A case without documents and decision, from the column that contains it: text or packed.
pub(super) struct CaseBody(Case);

impl<'r, R: Row> FromRow<'r, R> for CaseBody
where
    &'static str: ColumnIndex<R>,
    Json<Case>: Decode<'r, R::Database> + Type<R::Database>,
    Option<Packed<Case>>: Decode<'r, R::Database> + Type<R::Database>,
{
    fn from_row(row: &'r R) -> sqlx::Result<Self> {
        let packed: Option<Packed<Case>> = row.try_get("body_packed")?;
        match packed {
            Some(packed) => Ok(Self(packed.0)),
            None => Ok(Self(row.try_get::<Json<Case>, _>("body")?.0)),
        }
    }
}

impl CaseRow {
    pub(super) fn into_case(self) -> Case {
        self.into_tracked().case
    }

    /// Assembles a case from its body and from the journal, documents and decision that are stored apart. Also notes what was
    /// read, so that a later write stores only the parts that changed.
    pub(super) fn into_tracked(self) -> TrackedCase {
        let mut case = self.body.0;
        let mut parts = DocumentsAndDecision::default();

        // A process that still writes an earlier format puts the whole journal into the body again.
        if let Some(Packed(steps)) = self.journal_packed.filter(|_| case.steps.is_empty()) {
            parts.steps = steps.len();
            case.steps = steps;
        }

        if let Some(documents) = decode_record(self.documents, self.documents_packed) {
            parts.documents = document_states(&documents);
            case.documents = documents;
        }

        if let Some(decision) = decode_record(self.decision, self.decision_packed) {
            parts.decision = decision_id(decision.as_ref());
            case.decision = decision;
        }
        if let Some(decision) = &mut case.decision {
            restore_document_digests(decision, &case.documents);
        }

        TrackedCase::with_stored_parts(case, parts)
    }
}

/// A case to be written, with the values that its rows contain now.
#[derive(Debug, Clone)]
pub(crate) struct TrackedCase {
    pub(crate) case: Case,
    pub(crate) stored: StoredValues,
}

/// Values that the case's rows in the database contain.
#[derive(Debug, Clone)]
pub(crate) struct StoredValues {
    pub(super) version: u64,
    state: State,
    pub(super) due: Option<OffsetDateTime>,
    exporter: String,
    deregister_by: Option<Date>,
    inspection_to_confirm: String,
    pub(super) is_watched: bool,
    mandate_revision: u32,
    parts: DocumentsAndDecision,
}

/// The parts of a case that are stored apart from its body; empty if a part is not stored apart or was not read.
#[derive(Debug, Clone, Default)]
struct DocumentsAndDecision {
    documents: Vec<DocumentState>,
    decision: Option<Uuid>,
    /// Number of notes in the journal, which only grows.
    steps: usize,
}

/// The parts of a stored document that can change.
#[derive(Debug, Clone, PartialEq, Eq)]
struct DocumentState {
    id: Uuid,
    replaced_by: Option<Uuid>,
    has_file_name: bool,
}

fn document_states(documents: &[Document]) -> Vec<DocumentState> {
    documents
        .iter()
        .map(|document| DocumentState {
            id: document.id,
            replaced_by: document.replaced_by,
            has_file_name: !document.file_name.is_empty(),
        })
        .collect()
}

/// Comparing ids is enough, because a stored decision never changes.
fn decision_id(decision: Option<&Decision>) -> Option<Uuid> {
    decision.map(|decision| decision.id)
}

impl TrackedCase {
    fn with_stored_parts(case: Case, parts: DocumentsAndDecision) -> Self {
        let stored = StoredValues {
            version: case.version,
            state: case.state,
            due: case.next_processing_time(),
            exporter: case.exporter.code.clone(),
            deregister_by: case.way_out.deregister_by(),
            inspection_to_confirm: case.inspection_to_confirm.clone(),
            is_watched: NearlyNewCar::from_case(&case).is_some(),
            mandate_revision: case.mandates.revision(),
            parts,
        };
        Self { case, stored }
    }

    /// Returns the case as it is after storing, ready for the next change.
    pub(crate) fn mark_as_stored(self) -> Self {
        let parts = DocumentsAndDecision {
            documents: document_states(&self.case.documents),
            decision: decision_id(self.case.decision.as_ref()),
            steps: self.case.steps.len(),
        };
        Self::with_stored_parts(self.case, parts)
    }

    pub(super) fn documents_changed(&self) -> bool {
        self.stored.parts.documents != document_states(&self.case.documents)
    }

    pub(super) fn mandates_changed(&self) -> bool {
        self.stored.mandate_revision != self.case.mandates.revision()
    }

    pub(super) fn journal_changed(&self) -> bool {
        self.stored.parts.steps != self.case.steps.len()
    }

    pub(super) fn decision_changed(&self) -> bool {
        self.stored.parts.decision != decision_id(self.case.decision.as_ref())
    }

    /// True if an indexed column other than `state` changed. Writing such a column also rewrites its indexes.
    pub(super) fn indexed_columns_changed(&self) -> bool {
        self.stored.exporter != self.case.exporter.code
            || self.stored.state.is_open() != self.case.state.is_open()
            || self.stored.deregister_by != self.case.way_out.deregister_by()
    }

    /// True if the rules that refuse the case have changed.
    pub(super) fn refusals_changed(&self) -> bool {
        let refused = self.case.state == State::Refused;
        let was_refused = self.stored.state == State::Refused;
        refused != was_refused || (refused && self.decision_changed())
    }

    /// True if the certificate now rests on another inspection that must be confirmed, or on none.
    pub(super) fn inspection_to_confirm_changed(&self) -> bool {
        self.stored.inspection_to_confirm != self.case.inspection_to_confirm
    }

    /// A case that has no rows yet.
    pub(crate) fn new(case: Case) -> Self {
        let mut new = Self::with_stored_parts(case, DocumentsAndDecision::default());
        new.stored.version = 0;
        new.stored.due = None;
        new.stored.mandate_revision = 0;
        new
    }

    /// Sets the version to the stored one plus `change_count`, so that a retried transaction gets the same version. Also
    /// registers the acting authority, which receives all events of the case from then on.
    pub(super) fn advance_version(&mut self, change_count: usize, context: &ChangeContext) {
        if let Some(office) = &context.office
            && !self.case.offices.contains(office)
        {
            self.case.offices.push(office.clone());
        }
        self.case.version = self.stored.version + change_count as u64;
        self.case.updated_at = context.at;
    }
}

/// An audit line: the event, and the state after it.
#[derive(Debug, Clone)]
pub(crate) struct AuditEntry {
    pub(crate) event: AuditEvent,
    pub(crate) state: State,
}

impl AuditEntry {
    pub(crate) fn new(case: &Case, event: AuditEvent) -> Self {
        Self {
            event,
            state: case.state,
        }
    }
}

/// Like [`CaseStore::find_case`], within a transaction. Locks nothing.
pub(super) async fn read_case(tx: &mut Tx, tenant: &Tenant, id: Uuid) -> Result<Option<Case>> {
    let row: Option<CaseRow> = on!(&mut *tx, |connection| sqlx::query_as(SELECT_CASE)
        .bind(tenant.as_str())
        .bind(id)
        .fetch_optional(&mut **connection)
        .await)?;
    Ok(row.map(CaseRow::into_case))
}

impl CaseStore {
    pub(crate) async fn find_case(&self, tenant: &Tenant, id: Uuid) -> Result<Option<Case>> {
        let row: Option<CaseRow> = on!(&self.db, |pool| sqlx::query_as(SELECT_CASE)
            .bind(tenant.as_str())
            .bind(id)
            .fetch_optional(pool)
            .await)?;
        Ok(row.map(CaseRow::into_case))
    }

    /// Reads cases of a tenant, in no order. Missing cases are left out.
    pub(crate) async fn find_cases(&self, tenant: &Tenant, ids: &[Uuid]) -> Result<Vec<Case>> {
        self.read_cases(tenant, ids, SELECT_CASES).await
    }

    /// Like [`CaseStore::find_cases`], but without documents and decisions.
    pub(crate) async fn find_cases_without_documents(
        &self,
        tenant: &Tenant,
        ids: &[Uuid],
    ) -> Result<Vec<Case>> {
        self.read_cases(tenant, ids, SELECT_WITHOUT_PARTS).await
    }

    /// Like [`CaseStore::find_cases`], but without decisions.
    pub(crate) async fn find_cases_without_decisions(
        &self,
        tenant: &Tenant,
        ids: &[Uuid],
    ) -> Result<Vec<Case>> {
        self.read_cases(tenant, ids, SELECT_WITH_DOCUMENTS).await
    }

    async fn read_cases(
        &self,
        tenant: &Tenant,
        ids: &[Uuid],
        select: &'static str,
    ) -> Result<Vec<Case>> {
        let keys: Vec<(&Tenant, Uuid)> = ids.iter().map(|id| (tenant, *id)).collect();
        let rows = self.read_case_rows(&keys, select).await?;
        Ok(rows.into_iter().map(CaseRow::into_case).collect())
    }

    pub(super) async fn read_case_rows(
        &self,
        case_keys: &[(&Tenant, Uuid)],
        select: &'static str,
    ) -> Result<Vec<CaseRow>> {
        let mut cases = Vec::with_capacity(case_keys.len());
        for chunk in storage::chunks(case_keys) {
            let rows: Vec<CaseRow> = build_query!(
                &self.db,
                select,
                |query| {
                    query.push("(c.tenant_id, c.id) in (");
                    query
                        .push_rows(key_columns(chunk.iter().copied()))
                        .push(")");
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;
            cases.extend(rows);
        }
        Ok(cases)
    }
}

/// Locks a case's row, then reads the case. On PostgreSQL, a read after the lock sees the related rows as the last writer left
/// them. On SQLite the transaction is the lock.
pub(crate) async fn lock_case(
    tx: &mut Tx,
    tenant: &Tenant,
    id: Uuid,
) -> Result<TrackedCase, Error> {
    const LOCK: &str = "select version from cases where tenant_id = $1 and id = $2 for update";
    if let On::Postgres(connection) = &mut *tx {
        let _version: Option<i64> = sqlx::query_scalar(LOCK)
            .bind(tenant.as_str())
            .bind(id)
            .fetch_optional(&mut **connection)
            .await
            .map_err(storage::Error::from)?;
    }

    let row: Option<CaseRow> = on!(&mut *tx, |connection| sqlx::query_as(SELECT_CASE)
        .bind(tenant.as_str())
        .bind(id)
        .fetch_optional(&mut **connection)
        .await)?;
    row.map(CaseRow::into_tracked)
        .ok_or_else(|| CaseError::NotFound { id }.into())
}

/// Locks the rows of cases in id order, and returns the cases in that order. Missing cases are left out. Decisions are neither
/// read nor changed. Documents are, but only those of the cases in `with_documents`.
pub(crate) async fn lock_cases(
    tx: &mut Tx,
    tenant: &Tenant,
    ids: &[Uuid],
    with_documents: &[Uuid],
) -> Result<Vec<TrackedCase>> {
    lock_case_rows(tx, tenant, ids).await?;

    let (ids_with_documents, other_ids): (Vec<Uuid>, Vec<Uuid>) = ids
        .iter()
        .copied()
        .partition(|id| with_documents.contains(id));
    let mut cases =
        read_locked_cases(tx, tenant, &ids_with_documents, SELECT_WITH_DOCUMENTS).await?;
    cases.extend(read_locked_cases(tx, tenant, &other_ids, SELECT_WITHOUT_PARTS).await?);

    cases.sort_unstable_by_key(|tracked| tracked.case.id);
    Ok(cases)
}

/// Like [`lock_cases`], but reads each case with all its parts.
pub(crate) async fn lock_whole_cases(
    tx: &mut Tx,
    tenant: &Tenant,
    ids: &[Uuid],
) -> Result<Vec<TrackedCase>> {
    lock_case_rows(tx, tenant, ids).await?;
    read_locked_cases(tx, tenant, ids, SELECT_CASES).await
}

/// Reads the parts of cases that `select` names, in no order.
async fn read_locked_cases(
    tx: &mut Tx,
    tenant: &Tenant,
    ids: &[Uuid],
    select: &'static str,
) -> Result<Vec<TrackedCase>> {
    let keys_of = |chunk: &[Uuid]| key_columns(chunk.iter().map(|id| (tenant, *id)));

    let mut cases = Vec::with_capacity(ids.len());
    for chunk in chunks_for_bulk_insert(tx, ids) {
        let rows: Vec<CaseRow> = build_query!(
            &mut *tx,
            select,
            |query| {
                query.push("(c.tenant_id, c.id) in (");
                query.push_rows(keys_of(chunk)).push(")");
            },
            |connection| query.build_query_as().fetch_all(&mut **connection).await
        )?;
        cases.extend(rows.into_iter().map(CaseRow::into_tracked));
    }
    Ok(cases)
}

/// Locks the rows of cases in id order. On SQLite the transaction is the lock.
pub(super) async fn lock_case_rows(tx: &mut Tx, tenant: &Tenant, ids: &[Uuid]) -> Result<()> {
    let keys_of = |chunk: &[Uuid]| key_columns(chunk.iter().map(|id| (tenant, *id)));
    if let On::Postgres(_) = tx {
        for chunk in chunks_for_bulk_insert(tx, ids) {
            let _locked: Vec<Uuid> = build_query!(
                &mut *tx,
                "select id from cases where (tenant_id, id) in (",
                |query| {
                    query.push_rows(keys_of(chunk));
                    query.push(") order by id for update");
                },
                |connection| query
                    .build_query_scalar()
                    .fetch_all(&mut **connection)
                    .await
            )?;
        }
    }
    Ok(())
}
