//! Reviews of anomalies: only ever added; the inspection is updated in the same commit.

use std::collections::BTreeMap;

use serde_json::json;
use tongguan_storage::{
    self as storage, Database, IdempotentRequest, Instant, Tx, build_query, chunks, execute, on,
    transaction,
};
use tongguan_vocabulary::{PartialDate, Tenant, day_in_china};
use uuid::Uuid;

use super::anomaly_row::{ANOMALY_COLUMNS, AnomalyRow};
use super::{ChangeContext, Store, append_event, body_locks, parse_column, referrals};
use crate::domain::anomaly::{Anomaly, AnomalyKind};
use crate::domain::inspection_body::Suspension;
use crate::domain::review::{Review, ReviewState, SYSTEM_REVIEWER};
use crate::error::Error;

#[derive(sqlx::FromRow)]
struct ReviewRow {
    anomaly_id: Uuid,
    verdict: String,
    reviewer: String,
    reason: String,
    reviewed_at: Instant,
}

/// Anomalies that put an inspection under review, as a subquery on the inspections `i`.
const ANOMALIES_UNDER_REVIEW: &str = "\
    select 1 \
    from anomalies a \
    where a.tenant_id = i.tenant_id and a.inspection_id = i.id \
        and (a.standing = 'confirmed' or (a.standing = 'open' and (a.holds or a.kind = 'body_suspended')))";

impl Store {
    /// The inspection that a tenant's anomaly is about.
    pub(crate) async fn inspection_of_anomaly(
        &self,
        tenant: &Tenant,
        id: Uuid,
    ) -> storage::Result<Option<Uuid>> {
        const READ: &str = "select inspection_id from anomalies where tenant_id = $1 and id = $2";
        Ok(on!(&self.db, |pool| sqlx::query_scalar(READ)
            .bind(tenant.as_str())
            .bind(id)
            .fetch_optional(pool)
            .await)?)
    }

    /// Stores a reviewer's decision on an anomaly, and updates the verdict and review flag of its inspection. Refuses a
    /// decision that does not change the anomaly's state.
    pub(crate) async fn review_anomaly(
        &self,
        idempotency: &IdempotentRequest,
        context: &ChangeContext,
        id: Uuid,
        verdict: ReviewState,
        reason: &str,
    ) -> Result<Anomaly, Error> {
        transaction!(self.db, Error, |tx| {
            if let Some(response) = idempotency.replay(tx).await? {
                return Ok(response);
            }

            let mut anomaly = lock_anomaly(tx, &context.tenant, id).await?;
            check_reviewer_does_not_overrule_authority(tx, context, &anomaly).await?;
            if anomaly.review_state == verdict {
                return Err(Error::AlreadyReviewed {
                    id,
                    state: verdict.as_str(),
                    legal: verdict.allowed_transitions(),
                });
            }

            anomaly.reviews = read_reviews(tx, &context.tenant, id).await?;
            let review = Review {
                verdict,
                reviewer: context.actor.clone(),
                reason: reason.to_owned(),
                at: context.at,
            };
            add_review_to_anomalies(tx, context, &[id], &review).await?;
            if context.by_authority {
                mark_anomalies_owned_by_authority(tx, &context.tenant, &[id]).await?;
            }
            anomaly.review_state = verdict;
            anomaly.reviews.push(review);

            if anomaly.seen.kind == AnomalyKind::ItemsReferred {
                referrals::update_verdict_after_review(tx, context, anomaly.inspection, verdict)
                    .await?;
            }
            let under_review = refresh_under_review_flag(tx, context, anomaly.inspection).await?;

            let payload = json!({
                "anomaly": id,
                "kind": anomaly.seen.kind,
                "inspection": anomaly.inspection,
                "vin": anomaly.vin,
                "body": anomaly.body,
                "verdict": verdict,
                "under_review": under_review,
            });
            append_event(tx, context, anomaly.inspection, "ANOMALY_RESOLVED", payload).await?;
            idempotency.store_response(tx, &anomaly).await?;
            Ok(anomaly)
        })
    }

    /// The tenant that has an anomaly, unless it is a sandbox.
    pub(crate) async fn tenant_of_anomaly(&self, id: Uuid) -> storage::Result<Option<Tenant>> {
        const READ: &str = "\
            select tenant_id \
            from anomalies \
            where id = $1 and tenant_id not like 'sandbox-%'";

        let name: Option<String> = on!(&self.db, |pool| sqlx::query_scalar(READ)
            .bind(id)
            .fetch_optional(pool)
            .await)?;
        name.map(|name| parse_column("anomalies.tenant_id", &name))
            .transpose()
    }
}

/// Reads an anomaly without its reviews. The update changes nothing, but locks the row on both databases.
async fn lock_anomaly(tx: &mut Tx, tenant: &Tenant, id: Uuid) -> Result<Anomaly, Error> {
    let row: Option<AnomalyRow> = build_query!(
        &mut *tx,
        "update anomalies set standing = standing where tenant_id = ",
        |query| {
            query.push_bind(tenant.as_str());
            query.push(" and id = ").push_bind(id);
            query.push(" returning ").push(ANOMALY_COLUMNS);
        },
        |connection| query
            .build_query_as()
            .fetch_optional(&mut **connection)
            .await
    )?;

    Ok(row.ok_or(Error::AnomalyNotFound(id))?.try_into()?)
}

/// Refuses a tenant's own reviewer if an authority reviewed the anomaly, or ordered the suspension behind it.
async fn check_reviewer_does_not_overrule_authority(
    tx: &mut Tx,
    context: &ChangeContext,
    anomaly: &Anomaly,
) -> Result<(), Error> {
    const READ: &str = "\
        select by_authority \
        from anomalies \
        where tenant_id = $1 and id = $2";

    if context.by_authority {
        return Ok(());
    }

    let mut by_authority: bool = on!(&mut *tx, |connection| sqlx::query_scalar(READ)
        .bind(context.tenant.as_str())
        .bind(anomaly.id)
        .fetch_one(&mut **connection)
        .await)?;
    if anomaly.seen.kind == AnomalyKind::CorrectedInSuspension {
        let body = body_locks::lock_inspection_body(tx, &context.tenant, anomaly.body).await?;
        let corrected_on = day_in_china(anomaly.at);
        by_authority |= body
            .authority_suspensions()
            .any(|suspension| suspension.covers(corrected_on));
    }

    if by_authority {
        return Err(Error::RecordedByAuthority(
            "suspended the body or reviewed this anomaly",
        ));
    }
    Ok(())
}

/// Marks anomalies as an authority's matter, so that the tenant's own reviewers can no longer change them.
async fn mark_anomalies_owned_by_authority(
    tx: &mut Tx,
    tenant: &Tenant,
    ids: &[Uuid],
) -> storage::Result<()> {
    for chunk in chunks(ids) {
        build_query!(&mut *tx, "update anomalies set by_authority = ", |query| {
            query.push_bind(true).push(" where tenant_id = ");
            query.push_bind(tenant.as_str()).push(" and id in (");
            storage::push_list(&mut query, chunk.iter().copied());
        })?;
    }
    Ok(())
}

/// Loads the reviews of each anomaly.
pub(super) async fn attach_reviews(
    db: &Database,
    tenant: &Tenant,
    anomalies: &mut [Anomaly],
) -> storage::Result<()> {
    let anomaly_ids: Vec<Uuid> = anomalies.iter().map(|anomaly| anomaly.id).collect();
    let mut by_anomaly: BTreeMap<Uuid, Vec<Review>> = BTreeMap::new();

    for ids in chunks(&anomaly_ids) {
        let rows: Vec<ReviewRow> = build_query!(
            db,
            "select anomaly_id, verdict, reviewer, reason, reviewed_at from anomaly_reviews where tenant_id = ",
            |query| {
                query
                    .push_bind(tenant.as_str())
                    .push(" and anomaly_id in (");
                storage::push_list(&mut query, ids.iter().copied());
                query.push(" order by anomaly_id, number");
            },
            |pool| query.build_query_as().fetch_all(pool).await
        )?;
        for row in rows {
            by_anomaly
                .entry(row.anomaly_id)
                .or_default()
                .push(row.try_into()?);
        }
    }

    for anomaly in anomalies {
        anomaly.reviews = by_anomaly.remove(&anomaly.id).unwrap_or_default();
    }
    Ok(())
}

impl TryFrom<ReviewRow> for Review {
    type Error = storage::Error;

    fn try_from(row: ReviewRow) -> Result<Self, Self::Error> {
        Ok(Self {
            verdict: parse_column("anomaly_reviews.verdict", &row.verdict)?,
            reviewer: row.reviewer,
            reason: row.reason,
            at: row.reviewed_at.0,
        })
    }
}

async fn read_reviews(tx: &mut Tx, tenant: &Tenant, id: Uuid) -> storage::Result<Vec<Review>> {
    const READ: &str = "\
        select anomaly_id, verdict, reviewer, reason, reviewed_at \
        from anomaly_reviews \
        where tenant_id = $1 and anomaly_id = $2 \
        order by number";
    let rows: Vec<ReviewRow> = on!(&mut *tx, |connection| sqlx::query_as(READ)
        .bind(tenant.as_str())
        .bind(id)
        .fetch_all(&mut **connection)
        .await)?;
    rows.into_iter().map(Review::try_from).collect()
}

/// Adds the same review to locked anomalies.
async fn add_review_to_anomalies(
    tx: &mut Tx,
    context: &ChangeContext,
    ids: &[Uuid],
    review: &Review,
) -> storage::Result<()> {
    const ADD: &str = "\
        insert into anomaly_reviews (tenant_id, anomaly_id, number, verdict, reviewer, reason, reviewed_at) \
        select $1, $2, coalesce(max(number), 0) + 1, $3, $4, $5, $6 \
        from anomaly_reviews \
        where tenant_id = $1 and anomaly_id = $2";
    const SET_STATE: &str = "\
        update anomalies \
        set standing = $3 \
        where tenant_id = $1 and id = $2";

    for id in ids {
        execute!(&mut *tx, |connection| sqlx::query(ADD)
            .bind(context.tenant.as_str())
            .bind(id)
            .bind(review.verdict.as_str())
            .bind(&review.reviewer)
            .bind(&review.reason)
            .bind(Instant(review.at))
            .execute(&mut **connection))?;
        execute!(&mut *tx, |connection| sqlx::query(SET_STATE)
            .bind(context.tenant.as_str())
            .bind(id)
            .bind(review.verdict.as_str())
            .execute(&mut **connection))?;
    }
    Ok(())
}

/// Recomputes from its anomalies whether an inspection is under review, and returns the result.
pub(super) async fn refresh_under_review_flag(
    tx: &mut Tx,
    context: &ChangeContext,
    id: Uuid,
) -> storage::Result<bool> {
    const READ: &str = "\
        select under_review \
        from inspections \
        where tenant_id = $1 and id = $2";

    refresh_under_review_flags(tx, context, "i.id", id).await?;
    on!(&mut *tx, |connection| sqlx::query_scalar(READ)
        .bind(context.tenant.as_str())
        .bind(id)
        .fetch_one(&mut **connection)
        .await)
}

/// Recomputes `under_review` for the inspections whose `column` equals `id`. Each change raises the inspection's version.
async fn refresh_under_review_flags(
    tx: &mut Tx,
    context: &ChangeContext,
    column: &str,
    id: Uuid,
) -> storage::Result<()> {
    for (under_review, condition) in [(true, "exists"), (false, "not exists")] {
        build_query!(
            &mut *tx,
            "update inspections as i set under_review = ",
            |query| {
                query
                    .push_bind(under_review)
                    .push(", version = version + 1, updated_at = ");
                query.push_bind(Instant(context.at));
                query
                    .push(" where i.tenant_id = ")
                    .push_bind(context.tenant.as_str());
                query.push(format!(" and {column} = ")).push_bind(id);
                query
                    .push(" and i.under_review = ")
                    .push_bind(!under_review);
                query.push(format!(" and {condition} ({ANOMALIES_UNDER_REVIEW})"));
            }
        )?;
    }
    Ok(())
}

/// An anomaly of a suspension, with the day of its test and its latest reviewer.
#[derive(sqlx::FromRow)]
struct SuspensionAnomaly {
    id: Uuid,
    /// True if it is about the day of a correction, and not about that of the test.
    is_of_correction: bool,
    found_at: Instant,
    performed: String,
    #[sqlx(rename = "standing")]
    review_state: String,
    by_authority: bool,
    reviewer: String,
}

/// Brings the anomalies of a body's suspensions in line with them. Dismisses an open anomaly whose day no
/// suspension covers any more. Reopens a dismissed one that is covered again, if the system dismissed it or an authority
/// now orders the suspension.
///
/// A report that was corrected during a suspension stays under review when that ends. It is freed
/// only if the suspension from the day `taken_back` was a mistake.
pub(super) async fn sync_anomalies_with_suspensions(
    tx: &mut Tx,
    context: &ChangeContext,
    body: Uuid,
    suspensions: &[Suspension],
    taken_back: Option<PartialDate>,
) -> storage::Result<()> {
    const READ: &str = "\
        select a.id, coalesce(a.newer_kind, a.kind) = $4 as is_of_correction, a.found_at, i.performed, \
            a.standing, a.by_authority, coalesce((select r.reviewer \
                from anomaly_reviews r \
                where r.tenant_id = a.tenant_id and r.anomaly_id = a.id \
                order by r.number desc \
                limit 1), '') as reviewer \
        from anomalies a \
        join inspections i on i.tenant_id = a.tenant_id and i.id = a.inspection_id \
        where a.tenant_id = $1 and a.body_id = $2 and coalesce(a.newer_kind, a.kind) in ($3, $4)";
    const LOCK: &str = "\
        update anomalies \
        set standing = standing \
        where tenant_id = $1 and body_id = $2 and coalesce(newer_kind, kind) in ($3, $4)";

    execute!(&mut *tx, |connection| sqlx::query(LOCK)
        .bind(context.tenant.as_str())
        .bind(body)
        .bind(AnomalyKind::BodySuspended.as_str())
        .bind(AnomalyKind::CorrectedInSuspension.as_str())
        .execute(&mut **connection))?;
    let rows: Vec<SuspensionAnomaly> = on!(&mut *tx, |connection| sqlx::query_as(READ)
        .bind(context.tenant.as_str())
        .bind(body)
        .bind(AnomalyKind::BodySuspended.as_str())
        .bind(AnomalyKind::CorrectedInSuspension.as_str())
        .fetch_all(&mut **connection)
        .await)?;

    let mut to_reopen = Vec::new();
    let mut to_dismiss = Vec::new();
    let mut newly_ordered = Vec::new();
    for row in rows {
        let day: PartialDate = if row.is_of_correction {
            day_in_china(row.found_at.0).into()
        } else {
            parse_column("inspections.performed", &row.performed)?
        };
        let covering = || {
            suspensions
                .iter()
                .filter(|suspension| suspension.covers(day.first()))
        };
        let covered = covering().next().is_some();

        let is_newly_ordered =
            !row.by_authority && covering().any(|suspension| suspension.by_authority);
        if is_newly_ordered {
            newly_ordered.push(row.id);
        }

        let may_reopen = row.reviewer == SYSTEM_REVIEWER || is_newly_ordered;
        let may_dismiss =
            !row.is_of_correction || taken_back.is_some_and(|from| from.first() <= day.first());
        if row.review_state == ReviewState::Open.as_str() && !covered && may_dismiss {
            to_dismiss.push(row.id);
        } else if row.review_state == ReviewState::Dismissed.as_str() && covered && may_reopen {
            to_reopen.push(row.id);
        }
    }
    mark_anomalies_owned_by_authority(tx, &context.tenant, &newly_ordered).await?;

    let system_review = |verdict: ReviewState, reason: &str| Review {
        verdict,
        reviewer: SYSTEM_REVIEWER.to_owned(),
        reason: reason.to_owned(),
        at: context.at,
    };

    let reason = "a suspension covers the day again";
    add_review_to_anomalies(
        tx,
        context,
        &to_reopen,
        &system_review(ReviewState::Open, reason),
    )
    .await?;
    let reason = "no suspension covers the day any more";
    add_review_to_anomalies(
        tx,
        context,
        &to_dismiss,
        &system_review(ReviewState::Dismissed, reason),
    )
    .await?;
    refresh_under_review_flags(tx, context, "i.body_id", body).await
}
