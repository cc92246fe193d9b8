//! Inspections as rows: stored, read, listed, withdrawn and superseded.

use std::collections::HashMap;
use std::sync::Arc;

use serde_json::json;
use sqlx::types::Json;
use tongguan_storage::{
    self as storage, IdempotentRequest, Instant, Tx, build_query, chunks, execute, locking,
    transaction,
};
use tongguan_vocabulary::{PartialDate, Tenant, Vin};
use uuid::Uuid;

use super::intake::{Remembered, Submission};
use super::{Entry, Store, append_event, document, parsed, push_filter, taken_back};
use crate::domain::assess::Verdict;
use crate::domain::inspection::{Inspection, State};
use crate::error::Error;

/// Filter of a list.
#[derive(Debug, Clone, Default)]
pub(crate) struct InspectionFilter {
    pub(crate) vin: Option<Vin>,
    pub(crate) body: Option<Uuid>,
    pub(crate) state: Option<State>,
    pub(crate) verdict: Option<Verdict>,
    pub(crate) tested_from: Option<PartialDate>,
    pub(crate) tested_until: Option<PartialDate>,
    pub(crate) under_review: bool,
    pub(crate) usable_on: Option<PartialDate>,
}

/// Dates with four-digit years sort as text.
fn day(date: Option<PartialDate>) -> Option<String> {
    date.map(|date| date.to_string())
}

/// An inspection as its table holds it.
#[derive(sqlx::FromRow)]
pub(super) struct Row {
    document: Option<Json<Inspection>>,
    packed: Option<Vec<u8>>,
    state: String,
    verdict: String,
    superseded_by: Option<Uuid>,
    reason: String,
    under_review: bool,
    version: i64,
    updated_at: Instant,
}

/// Reads [`Row`]s; a condition follows.
pub(super) const SELECT: &str = "select case when packed is null then document end as document, packed, state, verdict, \
                                 superseded_by, reason, under_review, version, updated_at from inspections where ";

/// Authorities see all tenants except sandboxes.
pub(super) const EVERYBODY: &str = "tenant_id not like 'sandbox-%'";

impl Row {
    /// The inspection as it was first stored; later changes are in separate columns.
    pub(super) fn document(&mut self) -> storage::Result<Inspection> {
        self.decode(true)
    }

    fn decode(&mut self, whole: bool) -> storage::Result<Inspection> {
        let document = match &self.packed {
            Some(packed) => document::decode(packed, whole)?,
            None => self.document.take().map(|text| text.0),
        };
        document.ok_or_else(|| storage::Error::corrupt("inspections.document", "there is none"))
    }

    /// The inspection with its later changes. Without `whole`, it may lack what a brief inspection lacks.
    fn inspection(mut self, whole: bool) -> storage::Result<Inspection> {
        let document = self.decode(whole)?;
        let state = parsed("inspections.state", &self.state)?;
        let verdict: Verdict = parsed("inspections.verdict", &self.verdict)?;
        let judged = document.verdict;
        Ok(Inspection {
            state,
            verdict,
            confirmation_asked: judged.is_pass() && verdict == Verdict::Referred,
            superseded_by: self.superseded_by,
            reason: self.reason,
            under_review: self.under_review,
            version: self.version,
            updated_at: self.updated_at.0,
            ..document
        })
    }
}

impl TryFrom<Row> for Inspection {
    type Error = storage::Error;

    fn try_from(row: Row) -> Result<Self, Self::Error> {
        row.inspection(true)
    }
}

impl Store {
    /// Earlier answers to requests with these keys; `None` for new requests.
    pub(crate) async fn replayed(
        &self,
        tenant: &Tenant,
        asked: &[&IdempotentRequest],
    ) -> storage::Result<Vec<Option<Result<Inspection, Error>>>> {
        let before = IdempotentRequest::answers(&self.db, asked)
            .await?
            .into_iter();
        let before = before.map(|answer| answer.map(|answer| answer.map_err(Error::from)));
        self.recall(tenant, before.collect()).await
    }

    /// Stores judged reports in one commit and answers each. A report with `supersedes` replaces another in the same commit.
    /// Queued reports are stored even if the caller goes away.
    pub(crate) async fn submit(
        &self,
        tenant: &Tenant,
        submissions: Vec<Submission>,
    ) -> Result<Vec<Result<Inspection, Error>>, Error> {
        let inspections: Vec<Arc<Inspection>> = submissions
            .iter()
            .map(|submission| submission.judged.inspection.clone())
            .collect();
        let outcomes = self.writer.run(submissions).await?;
        let before = outcomes.into_iter().map(Result::transpose).collect();
        let answers = self
            .recall(tenant, before)
            .await?
            .into_iter()
            .zip(inspections);
        let answer = |(before, inspection): (Option<_>, _)| {
            before.unwrap_or_else(|| Ok(Arc::unwrap_or_clone(inspection)))
        };
        Ok(answers.map(answer).collect())
    }

    /// Reads remembered inspections by id.
    async fn recall(
        &self,
        tenant: &Tenant,
        before: Vec<Option<Result<Remembered, Error>>>,
    ) -> storage::Result<Vec<Option<Result<Inspection, Error>>>> {
        let ids = before.iter().filter_map(|answer| match answer {
            Some(Ok(Remembered::Id(id))) => Some(*id),
            _ => None,
        });
        let rows = self.rows(Some(tenant), &ids.collect::<Vec<_>>()).await?;
        let mut documents: HashMap<Uuid, Inspection> = HashMap::with_capacity(rows.len());
        for mut row in rows {
            let document = row.document()?;
            documents.insert(document.id, document);
        }
        let answer = |before: Option<Result<Remembered, Error>>| match before? {
            Ok(Remembered::Id(id)) => {
                let lost = || storage::Error::corrupt("idempotency.response", "no such inspection");
                Some(documents.get(&id).cloned().ok_or_else(|| lost().into()))
            }
            Ok(Remembered::Whole(inspection)) => Some(Ok(*inspection)),
            Err(error) => Some(Err(error)),
        };
        Ok(before.into_iter().map(answer).collect())
    }

    pub(crate) async fn withdraw(
        &self,
        once: &IdempotentRequest,
        entry: &Entry,
        id: Uuid,
        reason: &str,
    ) -> Result<Inspection, Error> {
        transaction!(self.db, |tx| {
            if let Some(answer) = once.replay(tx).await? {
                return Ok::<_, Error>(answer);
            }
            let after = retire(tx, entry, id, None, reason).await?;
            taken_back::review_affected(tx, entry, &after).await?;
            let payload = json!({ "inspection": id, "vin": after.report.vehicle.vin });
            append_event(tx, entry, id, "INSPECTION_WITHDRAWN", payload).await?;
            once.remember(tx, &after).await?;
            Ok::<_, Error>(after)
        })
    }

    /// Finds inspections by id: of the tenant, or of all tenants except sandboxes if none is given.
    pub(crate) async fn find_all<'a>(
        &self,
        tenant: impl Into<Option<&'a Tenant>>,
        ids: &[Uuid],
    ) -> storage::Result<Vec<Inspection>> {
        let rows = self.rows(tenant.into(), ids).await?;
        rows.into_iter().map(Inspection::try_from).collect()
    }

    async fn rows(&self, tenant: Option<&Tenant>, ids: &[Uuid]) -> storage::Result<Vec<Row>> {
        let mut rows = Vec::with_capacity(ids.len());
        for chunk in chunks(ids) {
            let some: Vec<Row> = build_query!(
                &self.db,
                SELECT,
                |query| {
                    match tenant {
                        Some(tenant) => query.push("tenant_id = ").push_bind(tenant.as_str()),
                        None => query.push(EVERYBODY),
                    };
                    query.push(" and id in (");
                    storage::push_list(&mut query, chunk.iter().copied());
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;
            rows.extend(some);
        }
        Ok(rows)
    }

    /// The inspection that counts for each vehicle: the current one with the latest test. Of two on one day the later stored
    /// one counts, because a repair in the morning is tested in the afternoon. The inspections are brief.
    pub(crate) async fn newest(
        &self,
        tenant: &Tenant,
        vins: &[Vin],
    ) -> storage::Result<HashMap<Vin, Inspection>> {
        let mut newest = HashMap::with_capacity(vins.len());
        for chunk in chunks(vins) {
            let rows: Vec<Row> = build_query!(
                &self.db,
                "select case when packed is null then document end as document, packed, state, verdict, superseded_by, reason, \
                 under_review, version, updated_at from (select document, packed, state, verdict, superseded_by, reason, under_review, version, updated_at, \
                 row_number() over (partition by vin order by performed desc, id desc) as place from inspections where tenant_id = ",
                |query| {
                    query.push_bind(tenant.as_str());
                    query.push(" and state = 'current' and vin in (");
                    storage::push_list(&mut query, chunk.iter().map(Vin::as_str));
                    query.push(") as ranked where place = 1");
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;
            for row in rows {
                let inspection = row.inspection(false)?.brief();
                newest.insert(inspection.report.vehicle.vin, inspection);
            }
        }
        Ok(newest)
    }

    /// All current inspections of each of these vehicles, the one that counts first.
    pub(crate) async fn all_current(
        &self,
        tenant: &Tenant,
        vins: &[Vin],
    ) -> storage::Result<HashMap<Vin, Vec<Inspection>>> {
        let mut found: HashMap<Vin, Vec<Inspection>> = HashMap::with_capacity(vins.len());
        for chunk in chunks(vins) {
            let rows: Vec<Row> = build_query!(
                &self.db,
                SELECT,
                |query| {
                    query.push("tenant_id = ").push_bind(tenant.as_str());
                    query.push(" and state = 'current' and vin in (");
                    storage::push_list(&mut query, chunk.iter().map(Vin::as_str));
                    query.push(" order by performed desc, id desc");
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;
            for row in rows {
                let inspection = Inspection::try_from(row)?;
                let of_vehicle = found.entry(inspection.report.vehicle.vin).or_default();
                of_vehicle.push(inspection);
            }
        }
        Ok(found)
    }

    /// Inspections that match the filter, the latest first, before the id `before`. Without a tenant: all except sandboxes.
    pub(crate) async fn list(
        &self,
        tenant: Option<&Tenant>,
        filter: &InspectionFilter,
        before: Option<Uuid>,
        limit: u32,
    ) -> storage::Result<Vec<Inspection>> {
        let rows: Vec<Row> = build_query!(
            &self.db,
            SELECT,
            |query| {
                match tenant {
                    Some(tenant) => query.push("tenant_id = ").push_bind(tenant.as_str()),
                    None => query.push(EVERYBODY),
                };
                push_filter(&mut query, " and id < ", before);
                push_filter(&mut query, " and body_id = ", filter.body);
                let vin = filter.vin.as_ref().map(Vin::as_str);
                push_filter(&mut query, " and vin = ", vin);
                let state = filter.state.map(State::as_str);
                push_filter(&mut query, " and state = ", state);
                let verdict = filter.verdict.map(Verdict::as_str);
                push_filter(&mut query, " and verdict = ", verdict);
                let (from, until) = (day(filter.tested_from), day(filter.tested_until));
                push_filter(&mut query, " and performed >= ", from);
                push_filter(&mut query, " and performed <= ", until);
                let usable = day(filter.usable_on);
                push_filter(&mut query, " and performed <= ", usable.as_deref());
                push_filter(&mut query, " and usable_until >= ", usable.as_deref());
                if filter.under_review {
                    query.push(" and under_review = ").push_bind(true);
                }
                query
                    .push(" order by id desc limit ")
                    .push_bind(i64::from(limit));
            },
            |pool| query.build_query_as().fetch_all(pool).await
        )?;
        rows.into_iter().map(Inspection::try_from).collect()
    }
}

/// Current inspections of a vehicle, the one that counts first.
pub(super) async fn current(
    tx: &mut Tx,
    tenant: &Tenant,
    vin: Vin,
) -> storage::Result<Vec<Inspection>> {
    let rows: Vec<Row> = build_query!(
        &mut *tx,
        SELECT,
        |query| {
            query.push("tenant_id = ").push_bind(tenant.as_str());
            query.push(" and vin = ").push_bind(vin.as_str());
            query.push(" and state = 'current' order by performed desc, id desc");
        },
        |c| query.build_query_as().fetch_all(&mut **c).await
    )?;
    rows.into_iter().map(Inspection::try_from).collect()
}

/// Reads an inspection and locks its row until the commit.
pub(super) async fn lock(tx: &mut Tx, tenant: &Tenant, id: Uuid) -> Result<Row, Error> {
    let lock = locking!(tx, "");
    let row: Option<Row> = build_query!(
        &mut *tx,
        SELECT,
        |query| {
            query.push("tenant_id = ").push_bind(tenant.as_str());
            query.push(" and id = ").push_bind(id).push(lock);
        },
        |c| query.build_query_as().fetch_optional(&mut **c).await
    )?;
    row.ok_or(Error::InspectionNotFound(id))
}

/// Withdraws or supersedes an inspection under a row lock.
pub(super) async fn retire(
    tx: &mut Tx,
    entry: &Entry,
    id: Uuid,
    replacement: Option<Uuid>,
    reason: &str,
) -> Result<Inspection, Error> {
    const SAVE: &str = "update inspections set state = $3, superseded_by = $4, reason = $5, version = $6, updated_at = $7 \
                        where tenant_id = $1 and id = $2";
    let mut inspection = Inspection::try_from(lock(tx, &entry.tenant, id).await?)?;
    let retired = inspection.retire(replacement, reason, entry.at);
    retired.map_err(|state| Error::NotCurrent {
        id,
        state: state.as_str(),
    })?;
    execute!(&mut *tx, |c| sqlx::query(SAVE)
        .bind(entry.tenant.as_str())
        .bind(id)
        .bind(inspection.state.as_str())
        .bind(inspection.superseded_by)
        .bind(&inspection.reason)
        .bind(inspection.version)
        .bind(Instant(inspection.updated_at))
        .execute(&mut **c))?;
    Ok(inspection)
}
