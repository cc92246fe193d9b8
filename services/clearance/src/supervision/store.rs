//! Queries for supervision, for all tenants or for one; cars are counted only in indexes, because their rows are large.

pub(crate) mod figures;
mod officers;
mod subscriptions;
#[cfg(test)]
mod tests;
pub(crate) mod zero_km;

use sqlx::types::Json;
use tongguan_storage::{
    Column, Database, Instant, Packed, PushRows as _, Result, build_query, chunks, decode_record,
    on,
};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use crate::cases::store::CaseStore;
use crate::cases::store::owning_tenant::{RecordOwner, tenant_filter};
use crate::domain::cases::Document;

/// The limits of a supervision query.
#[derive(Debug, Clone, Copy)]
pub(crate) struct SupervisionScope<'a> {
    /// `None` means all tenants except sandboxes.
    pub(crate) tenant: Option<&'a Tenant>,
    /// One exporter; empty for all.
    pub(crate) exporter: &'a str,
}

impl SupervisionScope<'_> {
    pub(super) fn tenant(&self) -> &str {
        self.tenant.map_or("", Tenant::as_str)
    }
}

/// Cars of one destination, make, powertrain and age.
#[derive(Debug, Clone, PartialEq, Eq, sqlx::FromRow)]
pub(crate) struct ExportCount {
    pub(crate) destination: String,
    pub(crate) make: Option<String>,
    pub(crate) powertrain: String,
    pub(crate) age_years: Option<i64>,
    pub(crate) cars: i64,
    pub(crate) young: i64,
    pub(crate) value_usd: i64,
    pub(crate) cars_without_value: i64,
}

/// A car whose licence was applied for soon after its first registration, with the documents of its case.
#[derive(Debug, sqlx::FromRow)]
pub(crate) struct RecentlyRegisteredCar {
    pub(crate) tenant_id: String,
    pub(crate) id: Uuid,
    pub(crate) vin: String,
    pub(crate) exporter: String,
    pub(crate) exporter_name: Option<String>,
    pub(crate) destination: String,
    pub(crate) make: Option<String>,
    pub(crate) state: String,
    pub(crate) days_registered: i64,
    #[sqlx(rename = "papers")]
    documents: Option<Json<Vec<Document>>>,
    papers_packed: Option<Packed<Vec<Document>>>,
}

impl RecentlyRegisteredCar {
    /// Takes the documents of the car's case.
    pub(crate) fn take_documents(&mut self) -> Vec<Document> {
        decode_record(self.documents.take(), self.papers_packed.take()).unwrap_or_default()
    }
}

/// The proposal or the confirmation of an override, from the audit trail.
#[derive(Debug, sqlx::FromRow)]
pub(crate) struct OverrideAuditLine {
    pub(crate) tenant_id: String,
    pub(crate) case_id: Uuid,
    pub(crate) version: i64,
    pub(crate) kind: String,
    pub(crate) state: String,
    pub(crate) actor: String,
    pub(crate) reason: String,
    pub(crate) recorded_at: Instant,
    pub(crate) vin: String,
    pub(crate) exporter: String,
    pub(crate) destination: String,
    /// True if an override of the case waits for its second person. Only the case itself says so.
    #[sqlx(skip)]
    pub(crate) is_pending: bool,
}

/// Counts of an exporter's cars with used certificates, by the state of their deregistration.
#[derive(Debug, Clone, sqlx::FromRow)]
pub(crate) struct DeregistrationCounts {
    pub(crate) exporter: String,
    pub(crate) cars: i64,
    pub(crate) young: i64,
    pub(crate) open: i64,
    pub(crate) overdue: i64,
    pub(crate) in_time: i64,
    pub(crate) late: i64,
}

/// The SQL of figures, subscriptions and officers' decisions.
#[derive(Clone)]
pub(crate) struct SupervisionStore {
    db: Database,
}

impl SupervisionStore {
    pub(crate) fn new(case_store: &CaseStore) -> Self {
        Self {
            db: case_store.db.clone(),
        }
    }

    /// Counts the cars that left between two days, both included.
    pub(crate) async fn count_exports(
        &self,
        scope: SupervisionScope<'_>,
        (from, until): (&str, &str),
    ) -> Result<Vec<ExportCount>> {
        // A year has 1461 / 4 days.
        const READ: &str = concat!(
            "select destination, make, powertrain, cast((days_registered + 1) * 4 / 1461 as bigint) as age_years, \
             count(exited) as cars, cast(sum(case when days_registered <= 180 then 1 else 0 end) as bigint) as young, \
             cast(sum(value_usd) as bigint) as value_usd, \
             count(case when value_usd = 0 then 1 end) as cars_without_value from cases \
             where exited is not null and exited >= $3 and exited <= $4 and ($2 = '' or exporter = $2) and ",
            tenant_filter!(""),
            " group by destination, make, powertrain, age_years"
        );

        on!(&self.db, |pool| sqlx::query_as(READ)
            .bind(scope.tenant())
            .bind(scope.exporter)
            .bind(from)
            .bind(until)
            .fetch_all(pool)
            .await)
    }

    /// Owners whose cars left between two days, except sandboxes.
    pub(crate) async fn list_owners_of_exports(
        &self,
        (from, until): (&str, &str),
        exporter: &str,
    ) -> Result<Vec<RecordOwner>> {
        const READ: &str = "
            select distinct tenant_id, exporter
            from cases
            where exited is not null
              and exited >= $1
              and exited <= $2
              and ($3 = '' or exporter = $3)
              and tenant_id not like 'sandbox-%'";
        on!(&self.db, |pool| sqlx::query_as(READ)
            .bind(from)
            .bind(until)
            .bind(exporter)
            .fetch_all(pool)
            .await)
    }

    /// These exporters in each tenant in which they have cars with used certificates, except sandboxes.
    pub(crate) async fn list_owners_by_exporter(
        &self,
        exporters: &[&str],
    ) -> Result<Vec<RecordOwner>> {
        const READ: &str = "
            select distinct tenant_id, exporter
            from cases
            where deregister_by is not null and tenant_id not like 'sandbox-%' and exporter in (";

        let mut owners = Vec::new();
        for chunk in chunks(exporters) {
            let rows: Vec<RecordOwner> = build_query!(
                &self.db,
                READ,
                |query| {
                    let codes = Column::text(chunk.iter().copied());
                    query.push_rows(vec![codes]).push(")");
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;
            owners.extend(rows);
        }
        Ok(owners)
    }

    /// Cars whose licence was applied for within 180 days of first registration, newest case first, before an id.
    pub(crate) async fn list_recently_registered_cars(
        &self,
        scope: SupervisionScope<'_>,
        month: &str,
        before: Uuid,
        limit: u32,
    ) -> Result<Vec<RecentlyRegisteredCar>> {
        const READ: &str = concat!(
            "select c.tenant_id, c.id, c.vin, c.exporter, c.body -> 'exporter' ->> 'name' as exporter_name, c.destination, \
             c.body -> 'vehicle' ->> 'brand' as make, c.state, c.days_registered, \
             case when p.packed is null then p.body end as papers, p.packed as papers_packed \
             from cases c left join case_papers p on p.tenant_id = c.tenant_id and p.case_id = c.id \
             where c.days_registered <= 180 and c.id < $4 and ($2 = '' or c.exporter = $2) and ($3 = '' or c.month = $3) and ",
            tenant_filter!("c."),
            " order by c.id desc limit $5"
        );

        on!(&self.db, |pool| sqlx::query_as(READ)
            .bind(scope.tenant())
            .bind(scope.exporter)
            .bind(month)
            .bind(before)
            .bind(i64::from(limit))
            .fetch_all(pool)
            .await)
    }

    /// Steps of overrides recorded since `from`, latest first, before a key of instant, case and version.
    pub(crate) async fn list_override_audit_lines(
        &self,
        scope: SupervisionScope<'_>,
        from: Instant,
        (until, case, version): (Instant, Uuid, i64),
        limit: u32,
    ) -> Result<Vec<OverrideAuditLine>> {
        // SQLite reads the tables of a `cross join` in the written order, so it starts with the index of overrides.
        const READ: &str = concat!(
            "select e.tenant_id, e.case_id, e.version, e.kind, e.state, e.actor, e.reason, e.recorded_at, c.vin, c.exporter, \
             c.destination from case_events e cross join cases c \
             where e.kind in ('OVERRIDE_PROPOSED', 'OVERRIDDEN') and e.recorded_at >= $3 \
             and (e.recorded_at, e.case_id, e.version) < ($4, $5, $6) and c.tenant_id = e.tenant_id and c.id = e.case_id \
             and ($2 = '' or c.exporter = $2) and ",
            tenant_filter!("e."),
            " order by e.recorded_at desc, e.case_id desc, e.version desc limit $7"
        );

        on!(&self.db, |pool| sqlx::query_as(READ)
            .bind(scope.tenant())
            .bind(scope.exporter)
            .bind(from)
            .bind(until)
            .bind(case)
            .bind(version)
            .bind(i64::from(limit))
            .fetch_all(pool)
            .await)
    }

    /// The deregistration counts of exporters, as of `today`.
    pub(crate) async fn count_deregistrations(
        &self,
        scope: SupervisionScope<'_>,
        today: &str,
    ) -> Result<Vec<DeregistrationCounts>> {
        macro_rules! closings {
            ($exporter:literal) => {
                concat!(
                    "select exporter, count(deregister_by) as cars, \
                     cast(sum(case when days_registered <= 180 then 1 else 0 end) as bigint) as young, \
                     cast(sum(case when deregistered is null then 1 else 0 end) as bigint) as open, \
                     cast(sum(case when deregistered is null and deregister_by < $3 then 1 else 0 end) as bigint) as overdue, \
                     cast(sum(case when deregistered <= deregister_by then 1 else 0 end) as bigint) as in_time, \
                     cast(sum(case when deregistered > deregister_by then 1 else 0 end) as bigint) as late \
                     from cases where deregister_by is not null and ",
                    $exporter,
                    " and ",
                    tenant_filter!(""),
                    " group by exporter"
                )
            };
        }

        let select = if scope.exporter.is_empty() {
            closings!("$2 = ''")
        } else {
            closings!("exporter = $2")
        };
        on!(&self.db, |pool| sqlx::query_as(select)
            .bind(scope.tenant())
            .bind(scope.exporter)
            .bind(today)
            .fetch_all(pool)
            .await)
    }

    /// The names of exporters with used certificates, each from one of their cases.
    pub(crate) async fn find_exporter_names(
        &self,
        exporters: &[&str],
    ) -> Result<Vec<(String, Option<String>)>> {
        const WITH: &str = "with v (exporter) as (";
        const SELECT: &str = ")
            select v.exporter,
                   (select c.body -> 'exporter' ->> 'name'
                    from cases c
                    where c.exporter = v.exporter and c.deregister_by is not null
                    limit 1)
            from v";

        let mut names = Vec::with_capacity(exporters.len());
        for chunk in chunks(exporters) {
            let rows: Vec<(String, Option<String>)> = build_query!(
                &self.db,
                WITH,
                |query| {
                    let codes = Column::text(chunk.iter().copied());
                    query.push_rows(vec![codes]).push(SELECT);
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;
            names.extend(rows);
        }
        Ok(names)
    }
}
