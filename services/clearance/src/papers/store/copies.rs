//! The stored copies of issued papers.

use std::collections::BTreeSet;

use time::OffsetDateTime;
use tongguan_papers::{COPY_FORMAT, FinishedPaper};
use tongguan_storage::packed::to_json;
use tongguan_storage::{self as storage, Instant, Result, Tx, execute, on};
use tongguan_vocabulary::Tenant;

use super::{PaperStore, rewrite_print};
use crate::domain::papers::PrintedPaper;
use crate::error::Error;

impl PaperStore {
    /// The copy of a print's revision; `None` if version 0.3.0 issued it, or if it was erased.
    pub(crate) async fn find_copy(
        &self,
        tenant: &Tenant,
        print: &PrintedPaper,
    ) -> Result<Option<FinishedPaper>, Error> {
        const READ: &str = "select format, content from paper_copies where tenant_id = $1 and paper_id = $2 and revision = $3";

        let row: Option<(i32, String)> = on!(&self.db, |pool| sqlx::query_as(READ)
            .bind(tenant.as_str())
            .bind(print.paper_id())
            .bind(i64::from(print.revision()))
            .fetch_optional(pool)
            .await)?;
        Ok(row
            .map(|(format, content)| FinishedPaper::from_stored(format, &content))
            .transpose()?)
    }

    /// Stores these records in place of the earlier ones, and deletes their copies. `whole_papers` are marked as erased.
    pub(crate) async fn erase_copies(
        &self,
        tenant: &Tenant,
        prints: &[PrintedPaper],
        whole_papers: &BTreeSet<String>,
        now: OffsetDateTime,
    ) -> Result<()> {
        const DELETE: &str =
            "delete from paper_copies where tenant_id = $1 and paper_id = $2 and revision = $3";
        const MARK: &str = "
            insert into paper_marks (tenant_id, paper_id, erased_at)
            values ($1, $2, $3)
            on conflict (tenant_id, paper_id) do update set erased_at = coalesce(paper_marks.erased_at, excluded.erased_at)";

        storage::transaction!(self.db, storage::Error, |tx| {
            for print in prints {
                rewrite_print(tx, tenant, print).await?;
                execute!(&mut *tx, |c| sqlx::query(DELETE)
                    .bind(tenant.as_str())
                    .bind(print.paper_id())
                    .bind(i64::from(print.revision()))
                    .execute(&mut **c))?;
            }
            for paper_id in whole_papers {
                execute!(&mut *tx, |c| sqlx::query(MARK)
                    .bind(tenant.as_str())
                    .bind(paper_id)
                    .bind(Instant(now))
                    .execute(&mut **c))?;
            }
            Ok(())
        })
    }

    pub(crate) async fn save_copy(
        &self,
        tenant: &Tenant,
        print: &PrintedPaper,
        copy: &FinishedPaper,
    ) -> Result<()> {
        storage::transaction!(self.db, storage::Error, |tx| {
            insert_copy(tx, tenant, print, copy).await
        })
    }
}

/// Stores the copy of a revision, unless it has one or its paper was erased meanwhile.
pub(super) async fn insert_copy(
    tx: &mut Tx,
    tenant: &Tenant,
    print: &PrintedPaper,
    copy: &FinishedPaper,
) -> Result<()> {
    const INSERT: &str = "
        insert into paper_copies (tenant_id, paper_id, revision, format, content)
        select $1, $2, $3, $4, $5
        where not exists (select 1 from paper_marks where tenant_id = $1 and paper_id = $2 and erased_at is not null)
        on conflict (tenant_id, paper_id, revision) do nothing";

    let content = to_json(copy)?;
    execute!(&mut *tx, |c| sqlx::query(INSERT)
        .bind(tenant.as_str())
        .bind(print.paper_id())
        .bind(i64::from(print.revision()))
        .bind(COPY_FORMAT)
        .bind(&content)
        .execute(&mut **c))?;
    Ok(())
}
