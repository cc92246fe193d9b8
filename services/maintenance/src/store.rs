//! SQL of the maintenance lookup: answers of sources, durable lookups, and erasure.

mod insert_answers;
mod key_rotation;
mod latest_answers;
mod lookups;
pub(crate) mod orders;
mod purges;
mod stored_answers;

use std::sync::Arc;

use sqlx::types::Json;
use time::OffsetDateTime;
use tongguan_rpc::Tasks;
use tongguan_storage::lease::LeaseTerms;
use tongguan_storage::{
    self as storage, Database, Dictionary, IdempotentRequest, Instant, Reader, RecordColumns,
    Writer, execute, on, packed, transaction,
};
use tongguan_vocabulary::{Tenant, Vin, latest_credible_end};
use uuid::Uuid;

use crate::domain::history::SourceResponse;
use crate::domain::lookup::{Lookup, LookupRequest, LookupState, MAX_RETRY_WAIT};
use crate::domain::outcome::Outcome;
use crate::domain::provider::IDLE_ORDER_LIFETIME;
use crate::error::Error;

use self::insert_answers::{AnswerBatchWriter, NewAnswer};
pub use self::key_rotation::can_decrypt_raw_answers;
use self::latest_answers::{LatestAnswerBatchReader, LatestAnswerRequest};
use self::lookups::{
    EpochChange, append_event, find_lookup_with_same_request, insert_lookup, read_lookup,
    select_lookups, update_lookup_if_epoch_matches,
};
use self::purges::vehicle_hash;

/// Outbox stream with the events of all lookups.
pub(crate) const STREAM: &str = "lookups";
/// Outbox stream with an event for each answer that has new records.
pub(crate) const ANSWER_STREAM: &str = "answers";

#[derive(Clone)]
pub(crate) struct Store {
    db: Database,
    writer: Writer<AnswerBatchWriter>,
    reader: Reader<LatestAnswerBatchReader>,
}

/// Identifies the answers of one source about one vehicle of a tenant.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct SourceAnswerKey {
    pub(crate) tenant: Tenant,
    pub(crate) vin: Vin,
    pub(crate) source: String,
}

/// A lookup that this worker has claimed; every write checks the epoch.
#[derive(Debug, Clone)]
pub(crate) struct ClaimedLookup {
    pub(crate) tenant: Tenant,
    pub(crate) lookup: Lookup,
    /// Fencing token: it grows with each claim and with a cancellation, so that a worker with an older claim cannot write.
    pub(crate) epoch: i64,
}

/// Number of rows that a purge erased.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub(crate) struct PurgeCounts {
    pub(crate) answers: u64,
    pub(crate) lookups: u64,
}

/// Number of rows erased at the end of their retention period.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(crate) struct ExpiredRowCounts {
    pub(crate) raw: u64,
    pub(crate) answers: u64,
    pub(crate) lookups: u64,
}

#[derive(sqlx::FromRow)]
struct LookupRow {
    tenant_id: String,
    id: Uuid,
    request: Json<LookupRequest>,
    party: String,
    state: String,
    outcome: String,
    failures: Json<Vec<SourceResponse>>,
    attempts: i64,
    next_attempt_at: Instant,
    deadline_at: Instant,
    created_at: Instant,
    updated_at: Instant,
    epoch: i64,
}

impl TryFrom<LookupRow> for ClaimedLookup {
    type Error = storage::Error;

    fn try_from(row: LookupRow) -> Result<Self, storage::Error> {
        let state = LookupState::from_name(&row.state)
            .ok_or_else(|| storage::Error::corrupt("lookups.state", &row.state))?;
        let tenant = row
            .tenant_id
            .parse()
            .map_err(|error| storage::Error::corrupt("lookups.tenant_id", error))?;

        Ok(Self {
            tenant,
            epoch: row.epoch,
            lookup: Lookup {
                id: row.id,
                request: row.request.0,
                party: row.party,
                state,
                outcome: Outcome::from_name(&row.outcome),
                failures: row.failures.0,
                attempts: u32::try_from(row.attempts).unwrap_or(u32::MAX),
                next_attempt_at: row.next_attempt_at.0,
                deadline_at: row.deadline_at.0,
                created_at: row.created_at.0,
                updated_at: row.updated_at.0,
            },
        })
    }
}

impl Store {
    /// Creates the store, and starts the tasks that write and read its answers.
    pub(crate) fn start(db: Database, tasks: &Tasks) -> Self {
        let (writer, committer) = Writer::new(&db, AnswerBatchWriter);
        let (reader, read_worker) = Reader::new(&db, LatestAnswerBatchReader);
        tasks.spawn_essential("maintenance writer", |alone| committer.serve(alone));
        tasks.spawn_essential("maintenance reader", |alone| read_worker.serve(alone));

        Self { db, writer, reader }
    }

    /// Encodes a response for storage. Returns its column values, and the source's raw bytes compressed but not yet
    /// encrypted.
    ///
    /// The response repeats most of the raw bytes, so they are compressed with its JSON text as the
    /// dictionary.
    pub(crate) fn encode_answer(
        answer: &SourceResponse,
        raw: &[u8],
    ) -> Result<(RecordColumns, Vec<u8>), storage::Error> {
        let text = packed::to_json(answer)?;
        let raw = packed::pack_with_base(text.as_bytes(), raw)?;
        let record = RecordColumns::encode_text(Dictionary::Repairs, &text)?;
        Ok((record, raw))
    }

    /// Stores a response with its encrypted raw bytes. Concurrent calls share a commit.
    ///
    /// `purge` is the vehicle's purge number that was read before the source was queried. Returns false, and stores
    /// nothing, if the vehicle was purged since then.
    pub(crate) async fn save_answer(
        &self,
        tenant: &Tenant,
        vin: &Vin,
        answer: Arc<SourceResponse>,
        (record, raw): (RecordColumns, Vec<u8>),
        purge: i64,
        is_announced: bool,
    ) -> Result<bool, storage::Error> {
        let new_answer = NewAnswer {
            tenant: tenant.clone(),
            vin: *vin,
            record,
            answer,
            raw,
            vehicle: vehicle_hash(tenant, vin),
            purge,
            is_announced,
        };
        self.writer.run(new_answer).await
    }

    /// The latest successful answer of a source, and the number of the vehicle's latest purge.
    pub(crate) async fn find_answer_and_purge_number(
        &self,
        tenant: &Tenant,
        vin: &Vin,
        source: &str,
        now: OffsetDateTime,
    ) -> Result<(Option<SourceResponse>, i64), storage::Error> {
        let key = SourceAnswerKey {
            tenant: tenant.clone(),
            vin: *vin,
            source: source.to_owned(),
        };
        let missing_row = || storage::Error::corrupt("answers", "the query returned no row");
        let row = self
            .reader
            .find(LatestAnswerRequest { key, now })
            .await?
            .ok_or_else(missing_row)?;
        Ok((row.decode_answer()?, row.purge))
    }

    /// Stores a lookup, or returns one with the same request that is open or got an answer after `reuse_after`.
    pub(crate) async fn start_lookup(
        &self,
        idempotency_key: &IdempotentRequest,
        tenant: &Tenant,
        lookup: &Lookup,
        reuse_after: OffsetDateTime,
        event_id: Uuid,
    ) -> Result<Lookup, Error> {
        transaction!(self.db, Error, |tx| {
            if let Some(id) = idempotency_key.replay::<Uuid>(tx).await? {
                return Ok(read_lookup(tx, tenant, id).await?.lookup);
            }

            if let Some(existing) =
                find_lookup_with_same_request(tx, tenant, lookup, reuse_after).await?
            {
                idempotency_key
                    .store_response(tx, &existing.lookup.id)
                    .await?;
                return Ok(existing.lookup);
            }

            insert_lookup(tx, tenant, lookup).await?;
            append_event(tx, tenant, lookup, "STARTED", event_id).await?;
            idempotency_key.store_response(tx, &lookup.id).await?;
            Ok(lookup.clone())
        })
    }

    pub(crate) async fn find_lookup(&self, tenant: &Tenant, id: Uuid) -> Result<Lookup, Error> {
        const SQL: &str = select_lookups!("from lookups where tenant_id = $1 and id = $2");
        let row: Option<LookupRow> = on!(&self.db, |pool| sqlx::query_as(SQL)
            .bind(tenant.as_str())
            .bind(id)
            .fetch_optional(pool)
            .await)?;
        let row = row.ok_or(Error::LookupNotFound(id))?;
        Ok(ClaimedLookup::try_from(row)?.lookup)
    }

    /// Cancels an unfinished lookup. A lookup that is already cancelled stays unchanged.
    pub(crate) async fn cancel_lookup(
        &self,
        tenant: &Tenant,
        id: Uuid,
        now: OffsetDateTime,
        event_id: Uuid,
    ) -> Result<Lookup, Error> {
        transaction!(self.db, Error, |tx| {
            loop {
                let existing = read_lookup(tx, tenant, id).await?;
                let mut lookup = existing.lookup;
                match lookup.state {
                    LookupState::Cancelled => return Ok(lookup),
                    state if state.is_done() => {
                        return Err(Error::OperationDone(state.as_str()));
                    }
                    _ => {}
                }

                lookup.state = LookupState::Cancelled;
                lookup.updated_at = now;
                // The epoch is the lookup's version. Raising it makes a worker's pending write fail. If a worker raised it
                // since the read above, nothing is written and the loop tries again.
                if update_lookup_if_epoch_matches(
                    tx,
                    tenant,
                    &lookup,
                    existing.epoch,
                    EpochChange::Increase,
                )
                .await?
                {
                    append_event(tx, tenant, &lookup, "CANCELLED", event_id).await?;
                    return Ok(lookup);
                }
            }
        })
    }

    /// Reserves at most `limit` lookups that are due for the worker `owner`. Each claim raises the
    /// lookup's `epoch`, so that a worker with an older claim can no longer write.
    ///
    /// A retry that lies further ahead than it can was stored under a wrong clock, and delays nothing.
    pub(crate) async fn claim_due_lookups(
        &self,
        owner: &str,
        terms: LeaseTerms,
        limit: u32,
    ) -> Result<Vec<ClaimedLookup>, storage::Error> {
        const DUE: &str = select_lookups!(
            "from lookups
            where state in ('RUNNING', 'PARKED')
              and (state = 'RUNNING' or next_attempt_at <= $1 or next_attempt_at > $3)
              and (lease_until < $1 or lease_until > $4)
            order by next_attempt_at
            limit $2"
        );
        const CLAIM: &str = "
            update lookups
            set owner = $4, lease_until = $5, epoch = epoch + 1
            where tenant_id = $1 and id = $2 and epoch = $3";

        let rows: Vec<LookupRow> = on!(&self.db, |pool| sqlx::query_as(DUE)
            .bind(Instant(terms.now))
            .bind(i64::from(limit))
            .bind(Instant(latest_credible_end(terms.now, MAX_RETRY_WAIT)))
            .bind(Instant(terms.latest_respected_end))
            .fetch_all(pool)
            .await)?;

        let mut claimed = Vec::new();
        for row in rows {
            let mut candidate = ClaimedLookup::try_from(row)?;
            let updated = execute!(&self.db, |pool| sqlx::query(CLAIM)
                .bind(candidate.tenant.as_str())
                .bind(candidate.lookup.id)
                .bind(candidate.epoch)
                .bind(owner)
                .bind(Instant(terms.until))
                .execute(pool))?;
            // No row changes if another worker claimed the lookup first.
            if updated == 1 {
                candidate.epoch += 1;
                claimed.push(candidate);
            }
        }
        Ok(claimed)
    }

    /// Number of lookups that are due and not claimed.
    pub(crate) async fn count_due_lookups(
        &self,
        now: OffsetDateTime,
    ) -> Result<u64, storage::Error> {
        const DUE: &str = "
            select count(id)
            from lookups
            where state in ('RUNNING', 'PARKED') and next_attempt_at <= $1 and lease_until < $1";

        let due: i64 = on!(&self.db, |pool| sqlx::query_scalar(DUE)
            .bind(Instant(now))
            .fetch_one(pool)
            .await)?;
        Ok(due as u64)
    }

    /// Saves a lookup after an attempt. Returns false, and saves nothing, if it was cancelled or claimed by another worker
    /// meanwhile.
    pub(crate) async fn save_attempt_result(
        &self,
        claimed: &ClaimedLookup,
        lookup: &Lookup,
        event_id: Uuid,
    ) -> Result<bool, Error> {
        transaction!(self.db, Error, |tx| {
            let is_stored = update_lookup_if_epoch_matches(
                tx,
                &claimed.tenant,
                lookup,
                claimed.epoch,
                EpochChange::Keep,
            )
            .await?;
            if !is_stored {
                return Ok(false);
            }
            // Only a change of state sends an event, so a parked lookup is not reported with every attempt.
            if lookup.state != claimed.lookup.state {
                append_event(tx, &claimed.tenant, lookup, lookup.state.as_str(), event_id).await?;
            }
            Ok(true)
        })
    }

    /// Number of lookups of all tenants that wait for a source.
    pub(crate) async fn count_waiting_lookups(&self, source: &str) -> Result<u64, storage::Error> {
        const SQL: &str = "select failures from lookups where state = 'PARKED' limit 10000";
        let rows: Vec<Json<Vec<SourceResponse>>> = on!(&self.db, |pool| sqlx::query_scalar(SQL)
            .fetch_all(pool)
            .await)?;
        Ok(rows
            .iter()
            .filter(|failures| failures.iter().any(|answer| answer.source == source))
            .count() as u64)
    }

    /// The time by which data expire. After a jump of the clock, it is earlier than `now`.
    pub(crate) async fn trusted_time(
        &self,
        now: OffsetDateTime,
    ) -> Result<OffsetDateTime, storage::Error> {
        storage::clock_guard::trusted_time(&self.db, now).await
    }

    /// Erases old raw bytes, old answers and finished lookups, and old purges and orders.
    pub(crate) async fn erase_expired_data(
        &self,
        raw_before: OffsetDateTime,
        answers_before: OffsetDateTime,
        purges_before: OffsetDateTime,
    ) -> Result<ExpiredRowCounts, storage::Error> {
        const RAW: &str = "update answers set raw = null where fetched_at < $1 and raw is not null";
        const WHOLE: &str = "delete from answers where fetched_at < $1";
        const LOOKUPS: &str =
            "delete from lookups where updated_at < $1 and state not in ('RUNNING', 'PARKED')";
        const PURGES: &str = "delete from purges where purged_at < $1";
        const ORDERS: &str = "delete from orders where day_start < $1";
        const ORDER_COUNTS: &str = "delete from order_counts where day_start < $1";

        let erase = async |sql: &'static str, before: OffsetDateTime| {
            execute!(&self.db, |pool| sqlx::query(sql)
                .bind(Instant(before))
                .execute(pool))
        };

        erase(PURGES, purges_before).await?;
        erase(ORDERS, purges_before - IDLE_ORDER_LIFETIME).await?;
        erase(ORDER_COUNTS, purges_before - time::Duration::DAY).await?;
        Ok(ExpiredRowCounts {
            raw: erase(RAW, raw_before).await?,
            answers: erase(WHOLE, answers_before).await?,
            lookups: erase(LOOKUPS, answers_before).await?,
        })
    }
}

#[cfg(test)]
mod tests;
