//! Reads the reports on cars across tenants, for many callers with one query.

use std::collections::HashMap;

use futures::future::try_join_all;
use tongguan_storage::{self as storage, Column, Database, Lookup, PushRows as _, build_query};
use tongguan_vocabulary::{Tenant, Vin};

use super::inspections::InspectionRow;
use super::{AskingTenant, Store, parse_column, push_comparable_tenants_condition};
use crate::domain::car_findings::TenantInspection;
use crate::domain::inspection::Inspection;

/// Finds the reports on a car in all tenants that a tenant is compared with. Each caller decodes
/// its own.
pub(crate) struct ReportBatchReader;

#[derive(sqlx::FromRow)]
pub(crate) struct ReportRow {
    key_index: i64,
    unordered: bool,
    #[sqlx(flatten)]
    inspection: InspectionRow,
}

/// What the reports say about some cars. Each map leaves out the cars without an entry.
pub(crate) struct ReportsOnCars {
    /// The summary of the inspection that counts: the tenant's current one with the latest test. Of
    /// two on one day the later stored one counts, because a repair in the morning is tested in the
    /// afternoon.
    pub(crate) newest: HashMap<Vin, Inspection>,
    /// All reports on a car, the latest test first, unless its only report stands and passed without
    /// a remark. That is so for nearly all cars.
    pub(crate) with_remarks: HashMap<Vin, Vec<TenantInspection>>,
}

impl Lookup for ReportBatchReader {
    type Key = (Tenant, Vin);
    type Row = Vec<ReportRow>;

    async fn read(
        &self,
        database: &Database,
        keys: &[(Tenant, Vin)],
    ) -> storage::Result<Vec<(usize, Vec<ReportRow>)>> {
        const SELECT: &str = ")
            select k.key_index, i.unordered, i.tenant_id, i.state, i.verdict, i.superseded_by,
                i.reason, i.under_review, i.version, i.updated_at, i.findings_dismissed_because,
                i.packed, case when i.packed is null then i.document end as document
            from k
            join inspections i on i.vin = k.vin
            where ";
        const ORDER: &str = " order by i.performed desc, i.id desc";

        let mut by_key: HashMap<usize, Vec<ReportRow>> = HashMap::new();
        let mut offset = 0;
        for chunk in storage::chunks(keys) {
            let rows: Vec<ReportRow> = build_query!(
                database,
                "with k (tenant_id, vin, key_index) as (",
                |query| {
                    query.push_rows(vec![
                        Column::text(chunk.iter().map(|(tenant, _)| tenant.as_str())),
                        Column::text(chunk.iter().map(|(_, vin)| vin.as_str())),
                        Column::int((offset..).take(chunk.len())),
                    ]);
                    query.push(SELECT);
                    push_comparable_tenants_condition(
                        &mut query,
                        "i",
                        AskingTenant::Column("k.tenant_id"),
                    );
                    query.push(ORDER);
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;

            offset += chunk.len() as i64;
            for row in rows {
                by_key.entry(row.key_index as usize).or_default().push(row);
            }
        }

        Ok(by_key.into_iter().collect())
    }
}

impl Store {
    /// The reports on these cars in all tenants that `tenant` is compared with.
    pub(crate) async fn find_reports_on_cars(
        &self,
        tenant: &Tenant,
        vins: &[Vin],
    ) -> storage::Result<ReportsOnCars> {
        let rows_of_cars = self.read_report_rows(tenant, vins).await?;

        let mut newest = HashMap::new();
        for (vin, rows) in &rows_of_cars {
            if let Some(row) = rows.iter().find(|row| row.counts_for(tenant)) {
                newest.insert(*vin, row.inspection.clone().into_summary()?);
            }
        }

        Ok(ReportsOnCars {
            newest,
            with_remarks: decode_reports_with_remarks(rows_of_cars)?,
        })
    }

    /// Only [`ReportsOnCars::with_remarks`], for which most cars need no report decoded.
    pub(crate) async fn find_reports_with_remarks(
        &self,
        tenant: &Tenant,
        vins: &[Vin],
    ) -> storage::Result<HashMap<Vin, Vec<TenantInspection>>> {
        decode_reports_with_remarks(self.read_report_rows(tenant, vins).await?)
    }

    /// Leaves out the cars without a report.
    async fn read_report_rows(
        &self,
        tenant: &Tenant,
        vins: &[Vin],
    ) -> storage::Result<Vec<(Vin, Vec<ReportRow>)>> {
        let lookups = vins
            .iter()
            .map(|vin| self.reader.find((tenant.clone(), *vin)));
        let rows_of_cars = try_join_all(lookups).await?;

        let found = vins.iter().zip(rows_of_cars);
        Ok(found
            .filter_map(|(vin, rows)| Some((*vin, rows?)))
            .collect())
    }
}

fn decode_reports_with_remarks(
    rows_of_cars: Vec<(Vin, Vec<ReportRow>)>,
) -> storage::Result<HashMap<Vin, Vec<TenantInspection>>> {
    rows_of_cars
        .into_iter()
        .filter(|(_, rows)| !matches!(rows.as_slice(), [row] if row.inspection.is_current_pass()))
        .map(|(vin, rows)| {
            let reports = rows.into_iter().map(ReportRow::decode);
            Ok((vin, reports.collect::<storage::Result<_>>()?))
        })
        .collect()
}

impl ReportRow {
    fn counts_for(&self, tenant: &Tenant) -> bool {
        self.inspection.tenant_id == tenant.as_str()
            && self.inspection.is_current()
            && !self.unordered
    }

    fn decode(self) -> storage::Result<TenantInspection> {
        Ok(TenantInspection {
            tenant: parse_column("inspections.tenant_id", &self.inspection.tenant_id)?,
            inspection: self.inspection.try_into()?,
        })
    }
}
