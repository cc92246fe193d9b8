//! The compliance status of exporters: recorded by authorities for all tenants, by other officers for their own tenant.

use std::collections::{BTreeMap, BTreeSet};

use sqlx::types::Json;
use tongguan_storage::{
    self as storage, IdempotentRequest, Result, build_query, chunks, execute, on,
};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::{CaseStore, follow};
use crate::domain::cases::Case;
use crate::domain::cases::compliance::{ClearedValues, ComplianceStatus, RecordedComplianceStatus};
use crate::domain::cases::peer_events::AffectedCases;

/// The realm of compliance statuses that authorities recorded.
const NATIONAL_SCOPE: &str = "";

impl CaseStore {
    /// Records a compliance status for one tenant, or with `None` for all, and marks the exporter's cases for re-evaluation. The
    /// status with the highest id counts.
    pub(crate) async fn record_compliance_status(
        &self,
        idempotency: &IdempotentRequest,
        id: Uuid,
        tenant: Option<&Tenant>,
        stated: &RecordedComplianceStatus,
        cleared: ClearedValues,
    ) -> Result<RecordedComplianceStatus> {
        const LATEST: &str = "
            select body
            from exporter_standings
            where realm = $1 and exporter = $2
            order by id desc
            limit 1";
        const SAVE: &str = "
            insert into exporter_standings (realm, exporter, id, body)
            values ($1, $2, $3, $4)";

        let affected = [AffectedCases::Exporter(stated.exporter.clone())];
        let realm = tenant.map_or(NATIONAL_SCOPE, Tenant::as_str);
        let mut tenants = self.followed_tenants().await?;
        // The cases to re-evaluate are those of the one tenant, or without one those of all tenants except sandboxes.
        tenants.retain(|other| tenant.map_or(!other.is_sandbox(), |tenant| tenant == other));

        storage::transaction!(self.db, storage::Error, |tx| {
            if let Some(answer) = idempotency.replay(tx).await? {
                return Ok(answer);
            }

            let earlier: Option<Json<RecordedComplianceStatus>> =
                on!(&mut *tx, |connection| sqlx::query_scalar(LATEST)
                    .bind(realm)
                    .bind(&stated.exporter)
                    .fetch_optional(&mut **connection)
                    .await)?;
            let mut recorded = stated.clone();
            if let Some(Json(earlier)) = earlier {
                recorded
                    .status
                    .keep_earlier_values(&earlier.status, cleared);
            }

            execute!(&mut *tx, |connection| sqlx::query(SAVE)
                .bind(realm)
                .bind(&recorded.exporter)
                .bind(id)
                .bind(Json(&recorded))
                .execute(&mut **connection))?;
            for tenant in &tenants {
                follow::mark_for_reevaluation(tx, tenant, &affected).await?;
            }

            idempotency.store_response(tx, &recorded).await?;
            Ok(recorded)
        })
    }

    /// The compliance status of an exporter that counts in a tenant.
    pub(crate) async fn find_compliance_status(
        &self,
        tenant: &Tenant,
        exporter: &str,
    ) -> Result<Option<RecordedComplianceStatus>> {
        Ok(self
            .find_compliance_statuses(tenant, &[exporter])
            .await?
            .remove(exporter))
    }

    /// The compliance status of each case's exporter that counts in a tenant, in order.
    pub(crate) async fn find_compliance_of_cases(
        &self,
        tenant: &Tenant,
        cases: &[&Case],
    ) -> Result<Vec<Option<ComplianceStatus>>> {
        let exporters: BTreeSet<&str> = cases
            .iter()
            .map(|case| case.exporter.code.as_str())
            .collect();
        let exporters: Vec<&str> = exporters.into_iter().collect();

        let recorded = self.find_compliance_statuses(tenant, &exporters).await?;
        let status_of = |case: &&Case| Some(recorded.get(&case.exporter.code)?.status.clone());
        Ok(cases.iter().map(status_of).collect())
    }

    /// The compliance statuses of exporters that count in a tenant, by exporter.
    pub(crate) async fn find_compliance_statuses(
        &self,
        tenant: &Tenant,
        exporters: &[&str],
    ) -> Result<BTreeMap<String, RecordedComplianceStatus>> {
        const READ: &str = "select body from exporter_standings where realm in (";

        // In a sandbox, statuses recorded by authorities do not count.
        let authorities = if tenant.is_sandbox() {
            tenant.as_str()
        } else {
            NATIONAL_SCOPE
        };

        let mut recorded = BTreeMap::new();
        for chunk in chunks(exporters) {
            let rows: Vec<Json<RecordedComplianceStatus>> = build_query!(
                &self.db,
                READ,
                |query| {
                    query.push_bind(authorities).push(", ");
                    query.push_bind(tenant.as_str()).push(") and exporter in (");
                    storage::push_list(&mut query, chunk.iter().copied());
                    // Later rows replace earlier ones: an authority's compliance status comes last, and of several the newest.
                    query.push(" order by realm desc, id");
                },
                |pool| query.build_query_scalar().fetch_all(pool).await
            )?;
            for Json(row) in rows {
                recorded.insert(row.exporter.clone(), row);
            }
        }
        Ok(recorded)
    }
}
