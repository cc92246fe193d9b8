//! Anomalies: stored in the transaction that detects them, and listed with their reviews.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use tongguan_access::Reach;

use sqlx::types::Json;
use time::OffsetDateTime;
use tongguan_storage::{self as storage, Instant, Tx, build_query, chunks};
use tongguan_vocabulary::{Tenant, Vin};
use uuid::Uuid;

use super::anomaly_row::{ANOMALY_COLUMNS, AnomalyRow};
use super::{ChangeContext, Store, push_optional_filter, reviews};
use crate::domain::anomaly::{Anomaly, AnomalyKind, SuspiciousPattern};
use crate::domain::inspection::Inspection;
use crate::domain::review::ReviewState;

/// Filter of a list.
#[derive(Debug, Clone, Default)]
pub(crate) struct AnomalyFilter {
    pub(crate) kind: Option<AnomalyKind>,
    pub(crate) inspection: Option<Uuid>,
    pub(crate) body: Option<Uuid>,
    pub(crate) vin: Option<Vin>,
    pub(crate) standing: Option<ReviewState>,
    pub(crate) found_from: Option<OffsetDateTime>,
    pub(crate) found_until: Option<OffsetDateTime>,
    /// Only anomalies that keep their report from counting while they are open.
    pub(crate) only_blocking: bool,
}

#[derive(sqlx::FromRow)]
struct ListedAnomalyRow {
    #[sqlx(try_from = "String")]
    tenant_id: Tenant,
    #[sqlx(flatten)]
    anomaly: AnomalyRow,
}

/// All tenants except sandboxes. The subquery lets the database use the indexes that begin with the tenant.
const ALL_REAL_TENANTS: &str =
    "tenant_id in (select tenant_id from bodies where tenant_id not like 'sandbox-%')";

impl Store {
    /// Anomalies that match the filter, with their reviews: the latest first, starting before the id `before`.
    pub(crate) async fn list_anomalies(
        &self,
        reach: Reach<'_>,
        filter: &AnomalyFilter,
        before: Option<Uuid>,
        limit: u32,
    ) -> storage::Result<Vec<Anomaly>> {
        let rows: Vec<ListedAnomalyRow> = build_query!(
            &self.db,
            "select tenant_id, ",
            |query| {
                query.push(ANOMALY_COLUMNS).push(" from anomalies where ");
                match reach {
                    Reach::Tenant(tenant) => query.push("tenant_id = ").push_bind(tenant.as_str()),
                    Reach::Nationwide => query.push(ALL_REAL_TENANTS),
                };

                if filter.only_blocking {
                    query.push(" and (holds or coalesce(newer_kind, kind) = ");
                    query
                        .push_bind(AnomalyKind::ItemsReferred.as_str())
                        .push(")");
                }
                push_optional_filter(&mut query, " and id < ", before);
                push_optional_filter(&mut query, " and inspection_id = ", filter.inspection);
                push_optional_filter(&mut query, " and body_id = ", filter.body);
                let kind = filter.kind.map(AnomalyKind::as_str);
                push_optional_filter(&mut query, " and coalesce(newer_kind, kind) = ", kind);
                let vin = filter.vin.as_ref().map(Vin::as_str);
                push_optional_filter(&mut query, " and vin = ", vin);
                let standing = filter.standing.map(ReviewState::as_str);
                push_optional_filter(&mut query, " and standing = ", standing);
                push_optional_filter(
                    &mut query,
                    " and found_at >= ",
                    filter.found_from.map(Instant),
                );
                push_optional_filter(
                    &mut query,
                    " and found_at < ",
                    filter.found_until.map(Instant),
                );

                query
                    .push(" order by id desc limit ")
                    .push_bind(i64::from(limit));
            },
            |pool| query.build_query_as().fetch_all(pool).await
        )?;

        let mut by_tenant: BTreeMap<Tenant, Vec<Anomaly>> = BTreeMap::new();
        for row in rows {
            by_tenant
                .entry(row.tenant_id)
                .or_default()
                .push(row.anomaly.try_into()?);
        }

        let mut anomalies = Vec::new();
        for (tenant, mut of_tenant) in by_tenant {
            reviews::attach_reviews(&self.db, &tenant, &mut of_tenant).await?;
            anomalies.append(&mut of_tenant);
        }
        anomalies.sort_by_key(|anomaly| Reverse(anomaly.id));
        Ok(anomalies)
    }
}

/// A pattern with the inspection that shows it.
pub(super) struct NewAnomaly {
    pub(super) inspection: Uuid,
    pub(super) body: Uuid,
    pub(super) vin: String,
    pub(super) pattern: SuspiciousPattern,
}

impl NewAnomaly {
    pub(super) fn from_pattern(inspection: &Inspection, pattern: SuspiciousPattern) -> Self {
        Self {
            inspection: inspection.id,
            body: inspection.report.body,
            vin: inspection.report.vehicle.vin.to_string(),
            pattern,
        }
    }
}

/// Stores detected patterns.
pub(super) async fn insert_anomalies(
    tx: &mut Tx,
    context: &ChangeContext,
    anomalies: &[NewAnomaly],
) -> storage::Result<()> {
    for chunk in chunks(anomalies) {
        build_query!(
            &mut *tx,
            "insert into anomalies (tenant_id, id, kind, inspection_id, body_id, vin, related, explanation, found_at, \
             figures, evidence, standing, holds) ",
            |query| {
                query.push_values(chunk, |mut row, anomaly| {
                    let pattern = &anomaly.pattern;
                    row.push_bind(context.tenant.as_str())
                        .push_bind(context.ids.next())
                        .push_bind(pattern.kind.as_str())
                        .push_bind(anomaly.inspection)
                        .push_bind(anomaly.body)
                        .push_bind(anomaly.vin.as_str())
                        .push_bind(Json(&pattern.related))
                        .push_bind(pattern.explanation.as_str())
                        .push_bind(Instant(context.at))
                        .push_bind(Json(&pattern.figures))
                        .push_bind(Json(&pattern.evidence))
                        .push_bind(ReviewState::Open.as_str())
                        .push_bind(pattern.requires_review);
                });
            }
        )?;
    }
    Ok(())
}
