//! After a restore, only a company knows which invoice numbers it has sent out since the backup. So each one is asked once, also
//! one that the backup lacks. Until it has answered, its series are held: they give no number.

use sqlx::types::Json;
use time::{Duration, OffsetDateTime};
use tongguan_storage::{Database, Result, Tx, execute, on};
use tongguan_vocabulary::{Tenant, day_in_china};

use super::TradeStore;
use crate::cases::store::ISSUER;
use crate::cases::store::restored_copy::{READ_COUNTER, clear_counter, read_counter, set_counter};
use crate::domain::trade::Company;
use crate::domain::trade::number_series::{NumberSeries, SeriesPosition};

/// The counter with the time of the last restore.
const RESTORED_AT: &str = "restored_at";
/// A company that is entered within this time of a restore may be one that the backup lacks.
const REENTRY_PERIOD: Duration = Duration::days(30);

/// One of a company's two series of numbers.
#[derive(Debug, Clone, Copy)]
pub(crate) enum SeriesKind {
    Invoice,
    Proforma,
}

impl SeriesKind {
    pub(crate) const ALL: [Self; 2] = [Self::Invoice, Self::Proforma];

    /// The series that numbers this kind of paper.
    pub(crate) fn for_paper(kind: tongguan_papers::Kind) -> Self {
        match kind {
            tongguan_papers::Kind::ProformaInvoice => Self::Proforma,
            _ => Self::Invoice,
        }
    }

    /// Like [`TradeStore::is_series_held`], in the transaction that takes a number.
    pub(crate) async fn is_held(
        self,
        tx: &mut Tx,
        tenant: &Tenant,
        exporter: &str,
    ) -> Result<bool> {
        let hold: Option<i64> = on!(&mut *tx, |connection| sqlx::query_scalar(READ_COUNTER)
            .bind(tenant.as_str())
            .bind(self.name_hold(exporter))
            .fetch_optional(&mut **connection)
            .await)?;
        Ok(hold.is_some())
    }

    /// The series of this kind that a company has set.
    pub(crate) fn find_in(self, company: &Company) -> Option<&NumberSeries> {
        match self {
            Self::Invoice => company.invoice_series.as_ref(),
            Self::Proforma => company.proforma_series.as_ref(),
        }
    }

    /// The name of the counter that holds an exporter's series.
    fn name_hold(self, exporter: &str) -> String {
        match self {
            Self::Invoice => format!("invoice_numbers_held/{exporter}"),
            Self::Proforma => format!("proforma_numbers_held/{exporter}"),
        }
    }
}

/// The numbers with which this database would go on for one company.
#[derive(Debug, Clone)]
pub struct NextNumbers {
    /// The name of the company.
    pub company: String,
    /// The number of its next invoice, such as `INV-{year}-0002`.
    pub invoice: String,
    /// The same for pro forma invoices.
    pub proforma: String,
}

/// Lets every company confirm its next numbers, and returns them.
pub async fn ask_for_next_numbers(
    database: &Database,
    now: OffsetDateTime,
) -> Result<Vec<NextNumbers>> {
    const COUNT_RESTORE: &str = "
        insert into counters (tenant_id, name, next)
        values ($1, 'restores', 1)
        on conflict (tenant_id, name) do update set next = counters.next + 1";
    const COMPANIES: &str = "select tenant_id, body from companies order by tenant_id, code";

    execute!(database, |pool| sqlx::query(COUNT_RESTORE)
        .bind(ISSUER)
        .execute(pool))?;
    clear_counter(database, ISSUER, RESTORED_AT).await?;
    set_counter(database, ISSUER, RESTORED_AT, now.unix_timestamp()).await?;
    let companies: Vec<(String, Json<Company>)> = on!(database, |pool| sqlx::query_as(COMPANIES)
        .fetch_all(pool)
        .await)?;

    let mut numbers = Vec::with_capacity(companies.len());
    for (tenant, company) in companies {
        for kind in SeriesKind::ALL {
            set_counter(database, &tenant, &kind.name_hold(&company.code), 1).await?;
        }
        numbers.push(read_next_numbers(database, &tenant, &company, now).await?);
    }
    Ok(numbers)
}

impl TradeStore {
    /// `None` if the company has confirmed its numbers since the last restore, or there was none.
    pub(crate) async fn find_unconfirmed_numbers(
        &self,
        tenant: &Tenant,
        company: &Company,
        now: OffsetDateTime,
    ) -> Result<Option<NextNumbers>> {
        const READ: &str = "
            select r.next
            from counters r
            where r.tenant_id = $1 and r.name = 'restores'
              and not exists (select 1 from counters c where c.tenant_id = $2 and c.name = $3 and c.next = r.next)";
        let restores: Option<i64> = on!(&self.db, |pool| sqlx::query_scalar(READ)
            .bind(ISSUER)
            .bind(tenant.as_str())
            .bind(name_confirmation(company))
            .fetch_optional(pool)
            .await)?;

        if restores.is_none() {
            return Ok(None);
        }
        read_next_numbers(&self.db, tenant.as_str(), company, now)
            .await
            .map(Some)
    }

    /// True if the series may have given numbers that this database lacks.
    pub(crate) async fn is_series_held(
        &self,
        tenant: &Tenant,
        exporter: &str,
        kind: SeriesKind,
    ) -> Result<bool> {
        let hold = read_counter(&self.db, tenant.as_str(), &kind.name_hold(exporter)).await?;
        Ok(hold.is_some())
    }

    /// Holds the series of a company that is entered soon after a restore.
    pub(crate) async fn hold_series_of_new_company(
        &self,
        tenant: &Tenant,
        code: &str,
        now: OffsetDateTime,
    ) -> Result<()> {
        let restored_at = read_counter(&self.db, ISSUER, RESTORED_AT).await?;
        if restored_at
            .is_some_and(|at| (now.unix_timestamp() - at).abs() < REENTRY_PERIOD.whole_seconds())
        {
            for kind in SeriesKind::ALL {
                set_counter(&self.db, tenant.as_str(), &kind.name_hold(code), 1).await?;
            }
        }
        Ok(())
    }

    /// Lets a series give numbers again.
    pub(crate) async fn release_series(
        &self,
        tenant: &Tenant,
        code: &str,
        kind: SeriesKind,
    ) -> Result<()> {
        clear_counter(&self.db, tenant.as_str(), &kind.name_hold(code))
            .await
            .map(drop)
    }

    pub(crate) async fn confirm_numbers(&self, tenant: &Tenant, company: &Company) -> Result<()> {
        const CONFIRM: &str = "
            insert into counters (tenant_id, name, next)
            select $2, $3, next from counters where tenant_id = $1 and name = 'restores'
            on conflict (tenant_id, name) do update set next = excluded.next";
        execute!(&self.db, |pool| sqlx::query(CONFIRM)
            .bind(ISSUER)
            .bind(tenant.as_str())
            .bind(name_confirmation(company))
            .execute(pool))
        .map(drop)
    }
}

fn name_confirmation(company: &Company) -> String {
    format!("numbers_confirmed/{}", company.code)
}

async fn read_next_numbers(
    database: &Database,
    tenant: &str,
    company: &Company,
    now: OffsetDateTime,
) -> Result<NextNumbers> {
    const READ: &str = "
        select prefix, counter
        from number_series
        where tenant_id = $1 and exporter = $2 and series = $3 and prefix is not null";

    let mut all_series = [
        company
            .invoice_series
            .clone()
            .unwrap_or_else(NumberSeries::usual_for_invoices),
        company
            .proforma_series
            .clone()
            .unwrap_or_else(NumberSeries::usual_for_proformas),
    ];
    for series in &mut all_series {
        let row: Option<(String, i64)> = on!(database, |pool| sqlx::query_as(READ)
            .bind(tenant)
            .bind(&company.code)
            .bind(series.as_str())
            .fetch_optional(pool)
            .await)?;
        let last = row.map(|(prefix, counter)| SeriesPosition { prefix, counter });
        *series = series.continued_after(last.as_ref(), day_in_china(now).year());
    }

    let [invoice, proforma] = all_series.map(|series| series.as_str().to_owned());
    Ok(NextNumbers {
        company: company.name.clone(),
        invoice,
        proforma,
    })
}
