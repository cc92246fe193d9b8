//! Inspection bodies: one row each, changed under a row lock. A suspension marks the reports of its period.

use std::collections::{BTreeSet, HashMap};

use serde::{Deserialize, Serialize};
use serde_json::json;
use sqlx::types::Json;
use tongguan_rpc::Invalid;
use tongguan_storage::{
    self as storage, IdempotentRequest, Tx, build_query, chunks, execute, locking, on, transaction,
};
use tongguan_vocabulary::{FieldFault, Tenant};
use uuid::Uuid;

use super::anomalies::NewAnomaly;
use super::body_locks::{lock_inspection_body, lock_inspection_body_in_all_tenants};
use super::{ChangeContext, Store, anomalies, append_event, parse_column, reviews};
use crate::domain::anomaly::{AnomalyKind, SuspiciousPattern};
use crate::domain::inspection_body::{Accreditation, InspectionBody, Suspension};
use crate::domain::signing_key::SigningPublicKey;
use crate::domain::verdict::Verdict;
use crate::error::Error;

/// A change of a body.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) enum InspectionBodyChange {
    /// New values for the given fields.
    Amend {
        name: Option<String>,
        accreditations: Option<Vec<Accreditation>>,
        keys: Option<Vec<SigningPublicKey>>,
        /// Days in which the body tests again only items that did not pass.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        retest_days: Option<u16>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        admitted_by_authority: Option<bool>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        invited_by: Option<String>,
    },
    /// A suspension, or the end of one.
    Suspend(Suspension),
    /// The suspension with this first day was a mistake, for this reason.
    TakeBackSuspension(Suspension),
}

impl Store {
    /// Stores a new body; fails if the tenant already has this organisation.
    pub(crate) async fn register_inspection_body(
        &self,
        idempotency: &IdempotentRequest,
        context: &ChangeContext,
        body: &InspectionBody,
    ) -> Result<InspectionBody, Error> {
        const INSERT: &str = "\
            insert into bodies (tenant_id, id, organisation, version, pass_run, document) \
            values ($1, $2, $3, $4, 0, $5) \
            on conflict (tenant_id, organisation) do nothing";

        transaction!(self.db, |tx| {
            if let Some(response) = idempotency.replay(tx).await? {
                return Ok(response);
            }

            // Copy the suspensions that an authority ordered for this organisation in other tenants, so that it cannot
            // escape them by registering again.
            let mut body = body.clone();
            if !context.tenant.is_sandbox() {
                let records = lock_inspection_body_in_all_tenants(tx, &body.organisation).await?;
                let ordered = records
                    .iter()
                    .flat_map(|record| record.document.authority_suspensions());
                body.suspensions = ordered.cloned().collect();
                body.suspensions.sort_by_key(|suspension| suspension.from);
                body.suspensions.dedup_by_key(|suspension| suspension.from);
            }

            let inserted = execute!(&mut *tx, |connection| sqlx::query(INSERT)
                .bind(context.tenant.as_str())
                .bind(body.id)
                .bind(&body.organisation)
                .bind(body.version)
                .bind(Json(&body))
                .execute(&mut **connection))?;
            if inserted == 0 {
                return Err(Error::BodyTaken(body.organisation.clone()));
            }

            let payload = json!({ "body": body.id });
            append_event(tx, context, body.id, "BODY_REGISTERED", payload).await?;
            idempotency.store_response(tx, &body).await?;
            Ok(body)
        })
    }

    /// Changes a body under a row lock.
    pub(crate) async fn change_inspection_body(
        &self,
        idempotency: &IdempotentRequest,
        context: &ChangeContext,
        id: Uuid,
        etag: Option<String>,
        change: &InspectionBodyChange,
    ) -> Result<InspectionBody, Error> {
        transaction!(self.db, |tx| {
            if let Some(response) = idempotency.replay(tx).await? {
                return Ok(response);
            }

            let mut body = lock_inspection_body(tx, &context.tenant, id).await?;
            if let Some(sent_etag) = etag.clone().filter(|etag| *etag != body.etag()) {
                return Err(Error::EtagMismatch {
                    requested: sent_etag,
                    current: body.etag(),
                });
            }

            match change {
                InspectionBodyChange::Amend {
                    name,
                    accreditations,
                    keys,
                    retest_days,
                    admitted_by_authority,
                    invited_by,
                } => {
                    if !context.by_authority && body.admitted_by_authority {
                        return Err(Error::RecordedByAuthority("admitted this body"));
                    }
                    if !context.by_authority && *admitted_by_authority == Some(true) {
                        return Err(Error::NotAnAuthority);
                    }

                    body.admitted_by_authority =
                        admitted_by_authority.unwrap_or(body.admitted_by_authority);
                    body.name = name.clone().unwrap_or(body.name);
                    body.invited_by = invited_by.clone().unwrap_or(body.invited_by);
                    body.accreditations = accreditations.clone().unwrap_or(body.accreditations);
                    body.keys = keys.clone().unwrap_or(body.keys);
                    body.retest_days = retest_days.unwrap_or(body.retest_days);
                    body.increment_version(context.at);
                    save_inspection_body(tx, &context.tenant, &body).await?;
                    append_event(tx, context, id, "BODY_UPDATED", json!({ "body": id })).await?;
                }
                InspectionBodyChange::Suspend(suspension) => {
                    let order = Suspension {
                        by_authority: context.by_authority,
                        ..suspension.clone()
                    };
                    for (context, mut record) in
                        lock_records_for_suspension(tx, context, body, suspension).await?
                    {
                        suspend_inspection_body(tx, &context, &mut record, &order).await?;
                    }
                    body = lock_inspection_body(tx, &context.tenant, id).await?;
                }
                InspectionBodyChange::TakeBackSuspension(suspension) => {
                    ensure_has_suspension(&body, suspension)?;
                    for (context, mut record) in
                        lock_records_for_suspension(tx, context, body, suspension).await?
                    {
                        take_back_suspension(tx, &context, &mut record, suspension).await?;
                    }
                    body = lock_inspection_body(tx, &context.tenant, id).await?;
                }
            }

            idempotency.store_response(tx, &body).await?;
            Ok(body)
        })
    }

    pub(crate) async fn find_inspection_bodies(
        &self,
        tenant: &Tenant,
        ids: &[Uuid],
    ) -> storage::Result<Vec<InspectionBody>> {
        let mut bodies = Vec::with_capacity(ids.len());
        for chunk in chunks(ids) {
            let rows: Vec<Json<InspectionBody>> = build_query!(
                &self.db,
                "select document from bodies where tenant_id = ",
                |query| {
                    query.push_bind(tenant.as_str()).push(" and id in (");
                    storage::push_list(&mut query, chunk.iter().copied());
                },
                |pool| query.build_query_scalar().fetch_all(pool).await
            )?;
            bodies.extend(rows.into_iter().map(|row| row.0));
        }
        Ok(bodies)
    }

    /// The tenant that has a body, unless it is a sandbox.
    pub(crate) async fn tenant_of_inspection_body(
        &self,
        id: Uuid,
    ) -> storage::Result<Option<Tenant>> {
        const READ: &str = "\
            select tenant_id \
            from bodies \
            where id = $1 and tenant_id not like 'sandbox-%'";

        let name: Option<String> = on!(&self.db, |pool| sqlx::query_scalar(READ)
            .bind(id)
            .fetch_optional(pool)
            .await)?;
        name.map(|name| parse_column("bodies.tenant_id", &name))
            .transpose()
    }

    /// Bodies after a given id, in the order of ids; only of one organisation if given. Without a tenant: all except sandboxes.
    pub(crate) async fn list_inspection_bodies(
        &self,
        tenant: Option<&Tenant>,
        organisation: &str,
        after: Uuid,
        limit: u32,
    ) -> storage::Result<Vec<InspectionBody>> {
        const READ: &str = "\
            select document \
            from bodies \
            where (tenant_id = $1 or ($1 = '' and tenant_id not like 'sandbox-%')) and id > $2 and ($3 = '' \
                or organisation = $3) \
            order by id \
            limit $4";
        let rows: Vec<Json<InspectionBody>> = on!(&self.db, |pool| sqlx::query_scalar(READ)
            .bind(tenant.map_or("", Tenant::as_str))
            .bind(after)
            .bind(organisation)
            .bind(i64::from(limit))
            .fetch_all(pool)
            .await)?;
        Ok(rows.into_iter().map(|row| row.0).collect())
    }
}

impl InspectionBody {
    /// Opaque version that callers send back.
    pub(crate) fn etag(&self) -> String {
        format!("v{}", self.version)
    }
}

/// The number of a body's reports in a row without a failure or referral.
pub(super) struct PassStreak {
    /// Version of the body.
    pub(super) version: i64,
    passes: i64,
    /// The value of `passes` in the database.
    stored: i64,
}

impl PassStreak {
    /// Extends the streak with a passed report, or resets it with any other. Returns its new length.
    pub(super) fn record_verdict(&mut self, verdict: Verdict) -> u32 {
        self.passes = if verdict.is_pass() {
            self.passes + 1
        } else {
            0
        };
        u32::try_from(self.passes).unwrap_or(u32::MAX)
    }
}

#[derive(sqlx::FromRow)]
struct PassStreakRow {
    id: Uuid,
    version: i64,
    pass_run: i64,
}

/// Reads the streaks of these bodies and locks them until the commit.
pub(super) async fn lock_pass_streaks(
    tx: &mut Tx,
    tenant: &Tenant,
    ids: impl Iterator<Item = Uuid>,
) -> storage::Result<HashMap<Uuid, PassStreak>> {
    let ids: BTreeSet<Uuid> = ids.collect();
    let ids: Vec<Uuid> = ids.into_iter().collect();
    let lock = locking!(tx, "");
    let mut streaks = HashMap::with_capacity(ids.len());

    for chunk in chunks(&ids) {
        let rows: Vec<PassStreakRow> = build_query!(
            &mut *tx,
            "select id, version, pass_run from bodies where tenant_id = ",
            |query| {
                query.push_bind(tenant.as_str()).push(" and id in (");
                storage::push_list(&mut query, chunk.iter().copied());
                query.push(" order by id").push(lock);
            },
            |connection| query.build_query_as().fetch_all(&mut **connection).await
        )?;

        for row in rows {
            streaks.insert(
                row.id,
                PassStreak {
                    version: row.version,
                    passes: row.pass_run,
                    stored: row.pass_run,
                },
            );
        }
    }
    Ok(streaks)
}

/// Saves the streaks that changed.
pub(super) async fn save_pass_streaks(
    tx: &mut Tx,
    tenant: &Tenant,
    streaks: &HashMap<Uuid, PassStreak>,
) -> storage::Result<()> {
    const SAVE: &str = "\
        update bodies \
        set pass_run = $3 \
        where tenant_id = $1 and id = $2";
    for (id, streak) in streaks
        .iter()
        .filter(|(_, streak)| streak.passes != streak.stored)
    {
        execute!(&mut *tx, |connection| sqlx::query(SAVE)
            .bind(tenant.as_str())
            .bind(*id)
            .bind(streak.passes)
            .execute(&mut **connection))?;
    }
    Ok(())
}

/// The records of a body in which the caller may change this suspension, each with the context of
/// its tenant. For an authority these are the organisation's records in every tenant.
async fn lock_records_for_suspension(
    tx: &mut Tx,
    context: &ChangeContext,
    body: InspectionBody,
    suspension: &Suspension,
) -> Result<Vec<(ChangeContext, InspectionBody)>, Error> {
    if !context.by_authority {
        if body
            .authority_suspensions()
            .any(|ordered| ordered.from == suspension.from)
        {
            return Err(Error::RecordedByAuthority("ordered this suspension"));
        }
        return Ok(vec![(context.clone(), body)]);
    }

    let records = lock_inspection_body_in_all_tenants(tx, &body.organisation).await?;
    records
        .into_iter()
        .map(|record| {
            let context = ChangeContext {
                tenant: parse_column("bodies.tenant_id", &record.tenant_id)?,
                ..context.clone()
            };
            Ok((context, record.document.0))
        })
        .collect()
}

fn ensure_has_suspension(body: &InspectionBody, wanted: &Suspension) -> Result<(), Invalid> {
    let first_days: Vec<String> = body
        .suspensions
        .iter()
        .map(|suspension| suspension.from.to_string())
        .collect();
    if first_days.contains(&wanted.from.to_string()) {
        return Ok(());
    }

    let fault = if first_days.is_empty() {
        FieldFault::unchanged("the body has no suspension to take back")
    } else {
        FieldFault::not_one_of(&first_days)
    };
    Err(Invalid::of_field("suspension.from", fault))
}

/// Removes a suspension from one tenant's record of a body, and ends the reviews that it caused.
async fn take_back_suspension(
    tx: &mut Tx,
    context: &ChangeContext,
    body: &mut InspectionBody,
    mistaken: &Suspension,
) -> Result<(), Error> {
    if !body.take_back_suspension(mistaken.from, context.at) {
        return Ok(());
    }
    save_inspection_body(tx, &context.tenant, body).await?;
    let from = Some(mistaken.from);
    reviews::sync_anomalies_with_suspensions(tx, context, body.id, &body.suspensions, from).await?;

    let payload = json!({ "body": body.id, "suspension_taken_back": mistaken.from, "reason": mistaken.reason });
    append_event(tx, context, body.id, "BODY_UPDATED", payload).await
}

/// Suspends one tenant's record of a body, and puts the reports of the period under review.
async fn suspend_inspection_body(
    tx: &mut Tx,
    context: &ChangeContext,
    body: &mut InspectionBody,
    suspension: &Suspension,
) -> Result<(), Error> {
    body.suspend(suspension.clone(), context.at);
    save_inspection_body(tx, &context.tenant, body).await?;

    let covered = flag_reports_tested_during_suspension(tx, context, body, suspension).await?;
    let payload = json!({
        "body": body.id,
        "from": suspension.from,
        "until": suspension.until,
        "inspections_under_review": covered,
    });
    append_event(tx, context, body.id, "BODY_SUSPENDED", payload).await
}

async fn save_inspection_body(
    tx: &mut Tx,
    tenant: &Tenant,
    body: &InspectionBody,
) -> storage::Result<()> {
    const SAVE: &str = "\
        update bodies \
        set version = $3, document = $4 \
        where tenant_id = $1 and id = $2";
    execute!(&mut *tx, |connection| sqlx::query(SAVE)
        .bind(tenant.as_str())
        .bind(body.id)
        .bind(body.version)
        .bind(Json(body))
        .execute(&mut **connection))?;
    Ok(())
}

/// An inspection whose test date a suspension covers.
#[derive(sqlx::FromRow)]
struct InspectionDuringSuspension {
    id: Uuid,
    vin: String,
    has_anomaly: bool,
}

/// Adds an anomaly to each report that was tested during the `latest` suspension and has none for it yet. Then updates the
/// review state of all the body's reports. Returns how many reports the suspension covers.
async fn flag_reports_tested_during_suspension(
    tx: &mut Tx,
    context: &ChangeContext,
    body: &InspectionBody,
    latest: &Suspension,
) -> Result<u64, Error> {
    const COVERED: &str = "\
        select id, vin, exists (select 1 \
            from anomalies a \
            where a.tenant_id = i.tenant_id and a.inspection_id = i.id and a.kind = $5) as has_anomaly \
        from inspections i \
        where tenant_id = $1 and body_id = $2 and performed >= $3 and performed <= $4";

    let until = latest.until.map(|until| until.to_string());
    // Dates with four-digit years sort as text; 2199 is the last year that a date can have.
    let last = until.as_deref().unwrap_or("2199-12-31");
    let rows: Vec<InspectionDuringSuspension> =
        on!(&mut *tx, |connection| sqlx::query_as(COVERED)
            .bind(context.tenant.as_str())
            .bind(body.id)
            .bind(latest.from.to_string())
            .bind(last)
            .bind(AnomalyKind::BodySuspended.as_str())
            .fetch_all(&mut **connection)
            .await)?;

    let covered = rows.len() as u64;
    let until = until.as_deref().unwrap_or("further notice");
    let explanation = format!(
        "the body is suspended from {} until {until}, which holds the day of this test: {}",
        latest.from, latest.reason
    );
    let pattern = SuspiciousPattern::new(AnomalyKind::BodySuspended, explanation);

    let new_anomalies: Vec<_> = rows
        .into_iter()
        .filter(|row| !row.has_anomaly)
        .map(|row| NewAnomaly {
            inspection: row.id,
            body: body.id,
            vin: row.vin,
            pattern: pattern.clone(),
        })
        .collect();

    anomalies::insert_anomalies(tx, context, &new_anomalies).await?;
    reviews::sync_anomalies_with_suspensions(tx, context, body.id, &body.suspensions, None).await?;
    Ok(covered)
}
