//! Reads the reports of a car across tenants, and stores an authority's dismissal of their findings.

use std::collections::HashMap;

use serde_json::json;
use tongguan_storage::{
    self as storage, Column, IdempotentRequest, Instant, PushRows as _, Tx, build_query, chunks,
    execute, outbox, transaction,
};
use tongguan_vocabulary::{Tenant, Vin};
use uuid::Uuid;

use super::inspections::{InspectionRow, SELECT_INSPECTIONS, lock_inspection};
use super::{ChangeContext, Store, new_event, parse_column, push_comparable_tenants_condition};
use crate::domain::car_findings::TenantInspection;
use crate::domain::inspection::Inspection;
use crate::error::Error;

/// The event that tells a tenant to judge a car again.
const FINDINGS_CHANGED: &str = "FINDINGS_CHANGED";

#[derive(sqlx::FromRow)]
struct TenantReportRow {
    tenant_id: String,
    id: Uuid,
}

impl Store {
    /// All reports on these cars in all tenants that `tenant` is compared with, the latest test first. Leaves out the
    /// cars whose only report stands and passed without a remark, which are nearly all.
    pub(crate) async fn find_reports_on_cars_with_remarks(
        &self,
        tenant: &Tenant,
        vins: &[Vin],
    ) -> storage::Result<HashMap<Vin, Vec<TenantInspection>>> {
        let vins = self.select_cars_with_remarks(vins).await?;

        let mut by_vin: HashMap<Vin, Vec<TenantInspection>> = HashMap::new();
        for chunk in chunks(&vins) {
            let rows: Vec<InspectionRow> = build_query!(
                &self.db,
                SELECT_INSPECTIONS,
                |query| {
                    push_comparable_tenants_condition(&mut query, "inspections", tenant);
                    query.push(" and vin in (");
                    storage::push_list(&mut query, chunk.iter().map(String::as_str));
                    query.push(" order by performed desc, id desc");
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;

            for row in rows {
                let tenant = parse_column("inspections.tenant_id", &row.tenant_id)?;
                let inspection = Inspection::try_from(row)?;
                let of_car = by_vin.entry(inspection.report.vehicle.vin).or_default();
                of_car.push(TenantInspection { tenant, inspection });
            }
        }
        Ok(by_vin)
    }

    /// The VINs among these with several reports in any tenants, or with one that did not simply pass or was taken back.
    async fn select_cars_with_remarks(&self, vins: &[Vin]) -> storage::Result<Vec<String>> {
        const WITH: &str = "with cars (vin) as (";
        // The subquery counts, because PostgreSQL would turn `exists` into a join, and read all reports until it has statistics.
        const SELECT: &str = ")
            select cars.vin
            from cars
            where 1 < (select sum(case when i.verdict = 'passed' and i.state = 'current' then 1 else 2 end)
                       from inspections i
                       where i.vin = cars.vin)";

        let mut remarked = Vec::new();
        for chunk in chunks(vins) {
            let found: Vec<String> = build_query!(
                &self.db,
                WITH,
                |query| {
                    let vins = Column::text(chunk.iter().map(Vin::as_str));
                    query.push_rows(vec![vins]).push(SELECT);
                },
                |pool| query.build_query_scalar().fetch_all(pool).await
            )?;
            remarked.extend(found);
        }

        remarked.sort_unstable();
        remarked.dedup();
        Ok(remarked)
    }

    /// Records that the findings of an inspection no longer belong to its car.
    pub(crate) async fn dismiss_findings(
        &self,
        idempotency: &IdempotentRequest,
        context: &ChangeContext,
        id: Uuid,
        reason: &str,
        undo: bool,
    ) -> Result<Inspection, Error> {
        const SAVE: &str = "\
            update inspections \
            set findings_dismissed_because = $3, version = $4, updated_at = $5 \
            where tenant_id = $1 and id = $2";

        transaction!(self.db, |tx| {
            if let Some(response) = idempotency.replay(tx).await? {
                return Ok::<_, Error>(response);
            }

            let mut inspection =
                Inspection::try_from(lock_inspection(tx, &context.tenant, id).await?)?;
            let dismissed_because = if undo { "" } else { reason };
            dismissed_because.clone_into(&mut inspection.findings_dismissed_because);
            inspection.version += 1;
            inspection.updated_at = context.at;

            execute!(&mut *tx, |connection| sqlx::query(SAVE)
                .bind(context.tenant.as_str())
                .bind(id)
                .bind(dismissed_because)
                .bind(inspection.version)
                .bind(Instant(inspection.updated_at))
                .execute(&mut **connection))?;

            let payload = json!({ "vin": inspection.report.vehicle.vin, "reason": reason });
            let mut events = events_for_other_tenants(tx, context, &inspection).await?;
            events.push(new_event(context, id, FINDINGS_CHANGED, payload));
            outbox::append_all(tx, &events).await?;
            idempotency.store_response(tx, &inspection).await?;
            Ok::<_, Error>(inspection)
        })
    }
}

/// If a report with a lasting finding has changed, builds an event for each other tenant that had the car inspected. The event
/// names a report of that tenant, so that it reveals nothing about this one.
pub(super) async fn events_for_other_tenants(
    tx: &mut Tx,
    context: &ChangeContext,
    changed: &Inspection,
) -> storage::Result<Vec<outbox::Event>> {
    if !changed.has_lasting_finding() {
        return Ok(Vec::new());
    }

    let vin = changed.report.vehicle.vin;
    let mut reports: Vec<TenantReportRow> = build_query!(
        &mut *tx,
        "select tenant_id, id from inspections where ",
        |query| {
            push_comparable_tenants_condition(&mut query, "inspections", &context.tenant);
            query.push(" and vin = ").push_bind(vin.as_str());
            query
                .push(" and tenant_id <> ")
                .push_bind(context.tenant.as_str());
            query.push(" order by tenant_id, id desc");
        },
        |connection| query.build_query_as().fetch_all(&mut **connection).await
    )?;
    reports.dedup_by(|next, first| next.tenant_id == first.tenant_id);

    reports
        .into_iter()
        .map(|report| {
            Ok(outbox::Event {
                tenant: parse_column("inspections.tenant_id", &report.tenant_id)?,
                ..new_event(context, report.id, FINDINGS_CHANGED, json!({ "vin": vin }))
            })
        })
        .collect()
}
