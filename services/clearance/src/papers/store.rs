//! The records of printed papers.

mod copies;
pub(crate) mod issuing;
pub(crate) mod register;
pub(crate) mod sale_records;
mod scans;

use std::cmp::Reverse;
use std::collections::BTreeSet;

use sqlx::types::Json;
use time::OffsetDateTime;
use tongguan_papers::Kind;
use tongguan_storage::{
    self as storage, Database, Instant, Result, Tx, build_query, chunks, execute, on, push_list,
};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use crate::cases::store::CaseStore;
use crate::domain::papers::PrintedPaper;
use crate::domain::papers::history::{PaperMarks, StoredPrint};

const READ_PRINTS: &str = "
    select p.body, p.latest_id, p.printed_at, p.scan_sha256, p.scanned_at, m.voided_at, m.void_reason, m.erased_at
    from paper_prints p
    left join paper_marks m on m.tenant_id = p.tenant_id and m.paper_id = coalesce(p.body ->> 'first_print', p.number)
    where ";

/// Completes [`READ_PRINTS`] to the prints that name one of some cases, with the other revisions of their papers.
macro_rules! push_prints_of_cases {
    ($query:ident, $tenant:expr, $case_ids:expr, $kind:expr) => {{
        for step in [
            "p.tenant_id = ",
            " and coalesce(p.body ->> 'first_print', p.number) in (
                  select coalesce(body ->> 'first_print', number) from paper_prints where tenant_id = ",
            " and number in (select number from paper_print_cases where tenant_id = ",
        ] {
            $query.push(step).push_bind($tenant.as_str());
        }
        $query.push(" and case_id in (");
        push_list(&mut $query, $case_ids.iter().copied());
        $query.push("))");
        if let Some(kind) = $kind.map(Kind::as_str) {
            $query.push(" and p.body ->> 'kind' = ").push_bind(kind);
        }
    }};
}

#[derive(sqlx::FromRow)]
struct PrintRow {
    #[sqlx(json)]
    body: PrintedPaper,
    latest_id: Uuid,
    printed_at: Instant,
    scan_sha256: Option<String>,
    scanned_at: Option<Instant>,
    voided_at: Option<Instant>,
    void_reason: Option<String>,
    erased_at: Option<Instant>,
}

impl From<PrintRow> for StoredPrint {
    fn from(row: PrintRow) -> Self {
        Self {
            print: row.body,
            printed_at: row.printed_at.0,
            scan_sha256: row.scan_sha256,
            scanned_at: row.scanned_at.map(|time| time.0),
            marks: PaperMarks {
                voided_at: row.voided_at.map(|time| time.0),
                void_reason: row.void_reason.unwrap_or_default(),
                is_erased: row.erased_at.is_some(),
            },
        }
    }
}

fn sort_newest_first(mut rows: Vec<PrintRow>) -> Vec<StoredPrint> {
    rows.sort_by_key(|row| Reverse(row.latest_id));
    rows.dedup_by(|first, second| first.body.number == second.body.number);
    rows.into_iter().map(Into::into).collect()
}

/// A print that is about to be recorded.
pub(crate) struct NewPrint {
    pub(crate) tenant: Tenant,
    pub(crate) print: PrintedPaper,
    /// Orders the prints.
    pub(crate) id: Uuid,
    pub(crate) time: OffsetDateTime,
}

/// The SQL of prints.
#[derive(Clone)]
pub(crate) struct PaperStore {
    db: Database,
}

impl PaperStore {
    pub(crate) fn new(case_store: &CaseStore) -> Self {
        Self {
            db: case_store.db.clone(),
        }
    }

    pub(crate) async fn record_print(&self, new: &NewPrint) -> Result<()> {
        storage::transaction!(self.db, storage::Error, |tx| {
            save_print(tx, new, &new.print).await
        })
    }

    /// False for a tenant that writes all its papers elsewhere.
    pub(crate) async fn has_prints(&self, tenant: &Tenant) -> Result<bool> {
        const FIND: &str = "select number from paper_print_cases where tenant_id = $1 limit 1";

        let print: Option<String> = on!(&self.db, |pool| sqlx::query_scalar(FIND)
            .bind(tenant.as_str())
            .fetch_optional(pool)
            .await)?;
        Ok(print.is_some())
    }

    /// The print with this number: the tenant's own, or else another tenant's. The caller checks who may see its cases.
    pub(crate) async fn find_print(
        &self,
        tenant: &Tenant,
        number: &str,
    ) -> Result<Option<StoredPrint>> {
        let row: Option<PrintRow> = build_query!(
            &self.db,
            READ_PRINTS,
            |query| {
                query.push("p.number = ").push_bind(number);
                query
                    .push(" order by (p.tenant_id = ")
                    .push_bind(tenant.as_str())
                    .push(") desc limit 1");
            },
            |pool| query.build_query_as().fetch_optional(pool).await
        )?;
        Ok(row.map(Into::into))
    }

    /// The cases that the issued sales contracts of a contract have had; none if it was never issued.
    pub(crate) async fn list_cases_on_sales_contracts(
        &self,
        tenant: &Tenant,
        contract: Uuid,
    ) -> Result<Vec<Uuid>> {
        const READ: &str = "
            select body
            from paper_prints
            where tenant_id = $1 and body ->> 'contract' = $2";

        let prints: Vec<Json<PrintedPaper>> = on!(&self.db, |pool| sqlx::query_scalar(READ)
            .bind(tenant.as_str())
            .bind(contract.to_string())
            .fetch_all(pool)
            .await)?;
        let ids: BTreeSet<Uuid> = prints
            .into_iter()
            .flat_map(|print| print.0.case_ids)
            .collect();
        Ok(ids.into_iter().collect())
    }

    /// The prints that name one of these cases, with the other revisions of their papers, the newest first.
    pub(crate) async fn list_prints_of_cases(
        &self,
        tenant: &Tenant,
        case_ids: &[Uuid],
        only_kind: Option<Kind>,
    ) -> Result<Vec<StoredPrint>> {
        let mut rows: Vec<PrintRow> = Vec::new();
        for chunk in chunks(case_ids) {
            rows.append(&mut build_query!(
                &self.db,
                READ_PRINTS,
                |query| { push_prints_of_cases!(query, tenant, chunk, only_kind) },
                |pool| query.build_query_as().fetch_all(pool).await
            )?);
        }
        Ok(sort_newest_first(rows))
    }
}

/// Like [`PaperStore::list_prints_of_cases`], for the few cases of one request.
async fn read_prints_of_cases(
    tx: &mut Tx,
    tenant: &Tenant,
    case_ids: &[Uuid],
) -> Result<Vec<StoredPrint>> {
    let rows = build_query!(
        &mut *tx,
        READ_PRINTS,
        |query| { push_prints_of_cases!(query, tenant, case_ids, None) },
        |connection| query.build_query_as().fetch_all(&mut **connection).await
    )?;
    Ok(sort_newest_first(rows))
}

/// Saves a print. One with the same number keeps its date and its scan, and becomes the latest.
async fn save_print(tx: &mut Tx, new: &NewPrint, print: &PrintedPaper) -> Result<()> {
    const SAVE: &str = "
        insert into paper_prints (number, tenant_id, latest_id, printed_at, body)
        values ($1, $2, $3, $4, $5)
        on conflict (number, tenant_id) do update set latest_id = excluded.latest_id, printed_at = excluded.printed_at";
    const LINK_CASE: &str = "
        insert into paper_print_cases (tenant_id, case_id, number)
        values ($1, $2, $3)
        on conflict (tenant_id, case_id, number) do nothing";

    execute!(&mut *tx, |c| sqlx::query(SAVE)
        .bind(&print.number)
        .bind(new.tenant.as_str())
        .bind(new.id)
        .bind(Instant(new.time))
        .bind(Json(print))
        .execute(&mut **c))?;
    for case_id in &print.case_ids {
        execute!(&mut *tx, |c| sqlx::query(LINK_CASE)
            .bind(new.tenant.as_str())
            .bind(*case_id)
            .bind(&print.number)
            .execute(&mut **c))?;
    }
    Ok(())
}

async fn rewrite_print(tx: &mut Tx, tenant: &Tenant, print: &PrintedPaper) -> Result<()> {
    const UPDATE: &str = "update paper_prints set body = $3 where number = $1 and tenant_id = $2";

    execute!(&mut *tx, |c| sqlx::query(UPDATE)
        .bind(&print.number)
        .bind(tenant.as_str())
        .bind(Json(print))
        .execute(&mut **c))?;
    Ok(())
}
