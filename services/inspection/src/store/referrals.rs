//! Referred reports: finds passed reports with unstated values, and updates verdicts after reviews.

use serde_json::json;
use tongguan_storage::lease::{self, Lease};
use tongguan_storage::{
    self as storage, Instant, Tx, build_query, execute, on, outbox, transaction,
};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::anomalies::NewAnomaly;
use super::inspections::{InspectionRow, SELECT_INSPECTIONS, lock_inspection};
use super::{ChangeContext, Store, anomalies, new_event, parse_column};
use crate::domain::anomaly::{SuspiciousPattern, verdict_after_review};
use crate::domain::inspection::Inspection;
use crate::domain::review::ReviewState;
use crate::error::Error;

impl Store {
    /// The first tenant after this name that has inspections.
    pub(crate) async fn find_next_tenant_with_inspections(
        &self,
        after: &str,
    ) -> storage::Result<Option<Tenant>> {
        const READ: &str = "select min(tenant_id) from inspections where tenant_id > $1";
        let name: Option<String> = on!(&self.db, |pool| sqlx::query_scalar(READ)
            .bind(after)
            .fetch_one(pool)
            .await)?;
        name.map(|name| parse_column("inspections.tenant_id", &name))
            .transpose()
    }

    /// The id of the tenant's last inspection that was checked for ambiguous zeros; nil if none was.
    pub(crate) async fn read_zero_scan_cursor(&self, tenant: &Tenant) -> storage::Result<Uuid> {
        const READ: &str = "select id from reports_read where tenant_id = $1";
        let id: Option<Uuid> = on!(&self.db, |pool| sqlx::query_scalar(READ)
            .bind(tenant.as_str())
            .fetch_optional(pool)
            .await)?;
        Ok(id.unwrap_or_default())
    }

    /// Current inspections that passed, after a given id, in the order of ids.
    pub(crate) async fn list_passed_inspections_after(
        &self,
        tenant: &Tenant,
        after: Uuid,
        limit: u32,
    ) -> storage::Result<Vec<Inspection>> {
        let rows: Vec<InspectionRow> = build_query!(
            &self.db,
            SELECT_INSPECTIONS,
            |query| {
                query.push("tenant_id = ").push_bind(tenant.as_str());
                query.push(" and id > ").push_bind(after);
                query.push(
                    " and state = 'current' and verdict in ('passed', 'passed_with_warnings') order by id limit ",
                );
                query.push_bind(i64::from(limit));
            },
            |pool| query.build_query_as().fetch_all(pool).await
        )?;
        rows.into_iter().map(Inspection::try_from).collect()
    }

    /// Refers these inspections so that their bodies confirm ambiguous zeros, and saves the position of the scan. Returns
    /// false, and changes nothing, if the lease was lost.
    pub(crate) async fn refer_reports_and_save_cursor(
        &self,
        scan_lease: &Lease,
        context: &ChangeContext,
        unconfirmed: &[(Inspection, SuspiciousPattern)],
        cursor: Uuid,
    ) -> Result<bool, Error> {
        const SAVE: &str = "\
            insert into reports_read (tenant_id, id) \
            values ($1, $2) \
            on conflict (tenant_id) do update set id = excluded.id";

        transaction!(self.db, Error, |tx| {
            if !lease::is_current(tx, scan_lease).await? {
                return Ok(false);
            }

            let mut new_anomalies = Vec::new();
            let mut events = Vec::new();
            for (inspection, pattern) in unconfirmed {
                let id = inspection.id;
                let report = &inspection.report;
                if !mark_inspection_referred(tx, context, id).await? {
                    continue;
                }
                let vin = report.vehicle.vin;
                let payload = json!({ "inspection": id, "vin": vin, "body": report.body });
                events.push(new_event(context, id, "CONFIRMATION_ASKED", payload));
                new_anomalies.push(NewAnomaly::from_pattern(inspection, pattern.clone()));
            }

            anomalies::insert_anomalies(tx, context, &new_anomalies).await?;
            outbox::append_all(tx, &events).await?;
            execute!(&mut *tx, |connection| sqlx::query(SAVE)
                .bind(context.tenant.as_str())
                .bind(cursor)
                .execute(&mut **connection))?;
            Ok(true)
        })
    }
}

/// Changes the verdict of a passed inspection to "referred". Returns false if it was referred before, or is no longer
/// current.
async fn mark_inspection_referred(
    tx: &mut Tx,
    context: &ChangeContext,
    id: Uuid,
) -> storage::Result<bool> {
    const REFER: &str = "\
        update inspections \
        set verdict = 'referred', version = version + 1, updated_at = $3 \
        where tenant_id = $1 and id = $2 and state = 'current' and verdict in ('passed', 'passed_with_warnings') \
            and not exists (select 1 \
            from anomalies a \
            where a.tenant_id = inspections.tenant_id and a.inspection_id = inspections.id \
                and coalesce(a.newer_kind, a.kind) = 'items_referred')";
    let rows = execute!(&mut *tx, |connection| sqlx::query(REFER)
        .bind(context.tenant.as_str())
        .bind(id)
        .bind(Instant(context.at))
        .execute(&mut **connection))?;
    Ok(rows == 1)
}

/// Updates the verdict of an inspection after the review of its referral.
pub(super) async fn update_verdict_after_review(
    tx: &mut Tx,
    context: &ChangeContext,
    id: Uuid,
    review_state: ReviewState,
) -> Result<(), Error> {
    const SAVE: &str = "\
        update inspections \
        set verdict = $3, version = version + 1, updated_at = $4 \
        where tenant_id = $1 and id = $2 and verdict <> $3";
    let original = lock_inspection(tx, &context.tenant, id)
        .await?
        .original_inspection()?;
    let verdict = verdict_after_review(original.verdict, review_state);
    execute!(&mut *tx, |connection| sqlx::query(SAVE)
        .bind(context.tenant.as_str())
        .bind(id)
        .bind(verdict.as_str())
        .bind(Instant(context.at))
        .execute(&mut **connection))?;
    Ok(())
}
