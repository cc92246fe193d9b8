//! The records of printed papers.

use std::collections::BTreeSet;

use sqlx::types::Json;
use time::OffsetDateTime;
use tongguan_papers::Draft;
use tongguan_storage::{
    self as storage, Database, Instant, Result, Tx, build_query, execute, on, push_list,
};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use crate::cases::store::CaseStore;
use crate::papers::domain::PrintedPaper;
use crate::papers::domain::issue::{IssueHistory, KnownNumber};
use crate::trade::domain::number_series::NumberSeries;
use crate::trade::store::number_series::LockedSeries;

const READ_PRINTS: &str = "
    select body, printed_at, scan_sha256, scanned_at
    from paper_prints
    where tenant_id = ";

/// Completes [`READ_PRINTS`] to the prints that name one of some cases, or a case that shares a print with one of them, the
/// newest first. The latter are needed to find the revision of a paper from which a car was taken.
macro_rules! push_related_prints {
    ($query:ident, $tenant:expr, $case_ids:expr) => {{
        for step in [
            " and number in (select number from paper_print_cases where tenant_id = ",
            " and case_id in (select case_id from paper_print_cases where tenant_id = ",
            " and number in (select number from paper_print_cases where tenant_id = ",
            " and case_id in (",
        ] {
            $query.push_bind($tenant.as_str()).push(step);
        }
        push_list(&mut $query, $case_ids.iter().copied());
        $query.push("))) order by latest_id desc");
    }};
}

/// A print with its latest time and its scan.
#[derive(Debug, Clone, sqlx::FromRow)]
pub(crate) struct StoredPrint {
    #[sqlx(rename = "body", json)]
    pub(crate) print: PrintedPaper,
    pub(crate) printed_at: Instant,
    pub(crate) scan_sha256: Option<String>,
    pub(crate) scanned_at: Option<Instant>,
}

/// A print that is about to be recorded.
pub(crate) struct NewPrint {
    pub(crate) tenant: Tenant,
    pub(crate) print: PrintedPaper,
    /// Orders the prints.
    pub(crate) id: Uuid,
    pub(crate) time: OffsetDateTime,
}

/// The exporter and the series that number a new paper, and the cars that have dropped out of the earlier ones.
pub(crate) struct Numbering {
    pub(crate) exporter: String,
    pub(crate) series: NumberSeries,
    pub(crate) dropped_cars: BTreeSet<Uuid>,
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

    /// Gives a print its number and revision, records it, and returns it. A new number comes from the exporter's series.
    pub(crate) async fn issue_print(
        &self,
        new: &NewPrint,
        draft: &Draft,
        numbering: &Numbering,
    ) -> Result<PrintedPaper> {
        storage::transaction!(self.db, storage::Error, |tx| {
            // The lock comes first, so that two downloads at once cannot give one sale two numbers.
            let mut series =
                LockedSeries::lock(tx, &new.tenant, &numbering.exporter, &numbering.series).await?;
            let earlier: Vec<StoredPrint> = build_query!(
                &mut *tx,
                READ_PRINTS,
                |query| { push_related_prints!(query, new.tenant, new.print.case_ids) },
                |connection| query.build_query_as().fetch_all(&mut **connection).await
            )?;
            let history = IssueHistory::new(
                earlier.into_iter().map(|stored| stored.print),
                numbering.dropped_cars.clone(),
            );

            let number = match history.find_number(draft, &new.print) {
                Some(number) => number,
                None => KnownNumber::Own(take_untyped_number(tx, &mut series, new).await?),
            };
            if let KnownNumber::Own(own) = &number {
                series.mark_as_used(tx, own).await?;
            }

            let issued = history.issue(draft, new.print.clone(), &number);
            save_print(tx, new, &issued).await?;
            Ok(issued)
        })
    }

    pub(crate) async fn record_print_scan(
        &self,
        tenant: &Tenant,
        number: &str,
        sha256: &str,
        now: OffsetDateTime,
    ) -> Result<()> {
        const SAVE: &str = "
            update paper_prints
            set scan_sha256 = $3, scanned_at = $4
            where number = $1 and tenant_id = $2 and (scan_sha256 is null or scan_sha256 <> $3)";

        storage::transaction!(self.db, storage::Error, |tx| {
            execute!(&mut *tx, |c| sqlx::query(SAVE)
                .bind(number)
                .bind(tenant.as_str())
                .bind(sha256)
                .bind(Instant(now))
                .execute(&mut **c))?;
            Ok(())
        })
    }

    /// The print with this number: the tenant's own, or else another tenant's. The caller checks who may see its cases.
    pub(crate) async fn find_print(
        &self,
        tenant: &Tenant,
        number: &str,
    ) -> Result<Option<StoredPrint>> {
        const READ: &str = "
            select body, printed_at, scan_sha256, scanned_at
            from paper_prints
            where number = $1
            order by (tenant_id = $2) desc
            limit 1";

        on!(&self.db, |pool| sqlx::query_as(READ)
            .bind(number)
            .bind(tenant.as_str())
            .fetch_optional(pool)
            .await)
    }

    /// The prints that name one of these cases or of their fellows on a print, the newest first. A paper has few enough cases for
    /// one statement.
    pub(crate) async fn list_related_prints(
        &self,
        tenant: &Tenant,
        case_ids: &[Uuid],
    ) -> Result<Vec<StoredPrint>> {
        if case_ids.is_empty() {
            return Ok(Vec::new());
        }
        build_query!(
            &self.db,
            READ_PRINTS,
            |query| { push_related_prints!(query, tenant, case_ids) },
            |pool| query.build_query_as().fetch_all(pool).await
        )
    }
}

/// Takes the next number of a series that nobody has typed for a paper, printed or not.
async fn take_untyped_number(
    tx: &mut Tx,
    series: &mut LockedSeries<'_>,
    new: &NewPrint,
) -> Result<String> {
    const FIND_TYPED: &str = "
        select name
        from paper_values
        where tenant_id = $1 and value = $2 and name in ('invoice.number', 'proforma.number')
        limit 1";

    loop {
        let number = series.take_next_number(tx, new.print.date.year()).await?;
        let typed: Option<String> = on!(&mut *tx, |c| sqlx::query_scalar(FIND_TYPED)
            .bind(new.tenant.as_str())
            .bind(&number)
            .fetch_optional(&mut **c)
            .await)?;
        if typed.is_none() {
            return Ok(number);
        }
    }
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
