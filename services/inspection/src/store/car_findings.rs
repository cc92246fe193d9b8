//! Stores an authority's dismissal of findings, and tells other tenants that findings have changed.

use serde_json::json;
use tongguan_storage::{
    self as storage, IdempotentRequest, Instant, Tx, build_query, execute, outbox, transaction,
};
use uuid::Uuid;

use super::inspections::lock_inspection;
use super::{
    AskingTenant, ChangeContext, Store, new_event, parse_column, push_comparable_tenants_condition,
};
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
            push_comparable_tenants_condition(
                &mut query,
                "inspections",
                AskingTenant::Bound(&context.tenant),
            );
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
