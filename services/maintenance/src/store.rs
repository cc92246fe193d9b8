//! SQL of the maintenance lookup: answers of sources, durable lookups, and erasure.

mod insert_answers;
mod latest_answers;
mod lookups;
mod purges;
mod reseal;

use std::sync::Arc;

use sqlx::types::Json;
use time::OffsetDateTime;
use tongguan_rpc::Tasks;
use tongguan_storage::{
    self as storage, Database, Dictionary, Form, IdempotentRequest, Instant, Reader, Record,
    Writer, execute, on, packed, transaction,
};
use tongguan_vocabulary::{Tenant, Vin};
use uuid::Uuid;

use crate::domain::history::Answer;
use crate::domain::lookup::{Lookup, LookupRequest, State};
use crate::domain::outcome::Outcome;
use crate::error::Error;

use self::insert_answers::{InsertAnswers, NewAnswer};
use self::latest_answers::LatestAnswers;
use self::lookups::{append_event, find, find_same_request, insert, read, write};
use self::purges::vehicle_hash;

/// Outbox stream with the events of all lookups.
pub(crate) const STREAM: &str = "lookups";

#[derive(Clone)]
pub(crate) struct Store {
    db: Database,
    writer: Writer<InsertAnswers>,
    reader: Reader<LatestAnswers>,
    /// Storage format of new answers.
    form: Form,
}

/// A lookup that this worker has claimed; every write checks the epoch.
#[derive(Debug, Clone)]
pub(crate) struct Claimed {
    pub(crate) tenant: Tenant,
    pub(crate) lookup: Lookup,
    pub(crate) epoch: i64,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub(crate) struct Purged {
    pub(crate) answers: u64,
    pub(crate) lookups: u64,
}

/// Number of rows erased at the end of their retention period.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(crate) struct Erased {
    pub(crate) raw: u64,
    pub(crate) answers: u64,
    pub(crate) lookups: u64,
}

#[derive(sqlx::FromRow)]
struct LookupRow {
    tenant_id: String,
    id: Uuid,
    request: Json<LookupRequest>,
    state: String,
    outcome: String,
    failures: Json<Vec<Answer>>,
    attempts: i64,
    next_attempt_at: Instant,
    deadline_at: Instant,
    created_at: Instant,
    updated_at: Instant,
    epoch: i64,
}

impl TryFrom<LookupRow> for Claimed {
    type Error = storage::Error;

    fn try_from(row: LookupRow) -> Result<Self, storage::Error> {
        let state = State::from_name(&row.state)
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
    /// Opens the store, and starts the tasks that write and read its answers.
    pub(crate) async fn open(db: Database, tasks: &Tasks) -> Result<Self, storage::Error> {
        let form = Form::of(&db).await?;
        let (writer, committer) = Writer::new(&db, InsertAnswers);
        let (reader, read_worker) = Reader::new(&db, LatestAnswers);
        tasks.keep("maintenance writer", |alone| committer.serve(alone));
        tasks.keep("maintenance reader", |alone| read_worker.serve(alone));
        Ok(Self {
            db,
            writer,
            reader,
            form,
        })
    }

    /// Returns the column values of an answer, and the raw bytes of its source as they are to be encrypted.
    ///
    /// The answer repeats most of the raw bytes and is kept longer, so the compact format packs them against its JSON text.
    pub(crate) fn encode(
        &self,
        answer: &Answer,
        raw: &[u8],
    ) -> Result<(Record, Vec<u8>), storage::Error> {
        let text = packed::json(answer)?;
        let raw = match self.form {
            Form::First => raw.to_vec(),
            Form::Packed => packed::pack(Dictionary::General, raw)?,
            Form::Compact => packed::pack_against(text.as_bytes(), raw)?,
        };
        Ok((self.form.record_of_text(Dictionary::Repairs, &text)?, raw))
    }

    /// Stores an answer: its [encoded](Self::encode) record and encrypted raw bytes. Concurrent answers share a commit.
    ///
    /// `purge` is the number that [`find_answer`](Self::find_answer) returned before the request to the source began. Returns
    /// false, and stores nothing, if the vehicle was purged since then.
    pub(crate) async fn keep_answer(
        &self,
        tenant: &Tenant,
        vin: &Vin,
        answer: Arc<Answer>,
        (record, raw): (Record, Vec<u8>),
        purge: i64,
    ) -> Result<bool, storage::Error> {
        let new_answer = NewAnswer {
            tenant: tenant.clone(),
            vin: *vin,
            record,
            answer,
            raw,
            vehicle: vehicle_hash(tenant, vin),
            purge,
        };
        self.writer.run(new_answer).await
    }

    /// The latest successful answer of a source, and the number of the vehicle's latest purge.
    pub(crate) async fn find_answer(
        &self,
        tenant: &Tenant,
        vin: &Vin,
        source: &str,
    ) -> Result<(Option<Answer>, i64), storage::Error> {
        let key = (tenant.clone(), *vin, source.to_owned());
        let lost = || storage::Error::corrupt("answers", "the query returned no row");
        let row = self.reader.find(key).await?.ok_or_else(lost)?;
        Ok((row.answer()?, row.purge))
    }

    /// Stores a lookup, or returns one with the same request that is open or got an answer after `recent`.
    pub(crate) async fn start(
        &self,
        once: &IdempotentRequest,
        tenant: &Tenant,
        lookup: &Lookup,
        recent: OffsetDateTime,
        event: Uuid,
    ) -> Result<Lookup, Error> {
        transaction!(self.db, Error, |tx| {
            if let Some(id) = once.replay::<Uuid>(tx).await? {
                return Ok(find(tx, tenant, id).await?.lookup);
            }
            let same = find_same_request(tx, tenant, lookup, recent).await?;
            if let Some(known) = same {
                once.remember(tx, &known.lookup.id).await?;
                return Ok(known.lookup);
            }
            insert(tx, tenant, lookup).await?;
            append_event(tx, tenant, lookup, "STARTED", event).await?;
            once.remember(tx, &lookup.id).await?;
            Ok(lookup.clone())
        })
    }

    pub(crate) async fn find_lookup(&self, tenant: &Tenant, id: Uuid) -> Result<Lookup, Error> {
        const SQL: &str = read!("from lookups where tenant_id = $1 and id = $2");
        let row: Option<LookupRow> = on!(&self.db, |pool| sqlx::query_as(SQL)
            .bind(tenant.as_str())
            .bind(id)
            .fetch_optional(pool)
            .await)?;
        let row = row.ok_or(Error::LookupNotFound(id))?;
        Ok(Claimed::try_from(row)?.lookup)
    }

    /// Cancels an unfinished lookup. A lookup that is already cancelled stays unchanged.
    pub(crate) async fn cancel(
        &self,
        tenant: &Tenant,
        id: Uuid,
        now: OffsetDateTime,
        event: Uuid,
    ) -> Result<Lookup, Error> {
        transaction!(self.db, Error, |tx| {
            loop {
                let known = find(tx, tenant, id).await?;
                let mut lookup = known.lookup;
                match lookup.state {
                    State::Cancelled => return Ok(lookup),
                    state if state.is_done() => {
                        return Err(Error::OperationDone(state.as_str()));
                    }
                    _ => {}
                }
                lookup.state = State::Cancelled;
                lookup.updated_at = now;
                // A higher epoch makes the pending write of a worker fail. If a worker claimed the lookup since it was read,
                // the loop reads it again.
                if write(tx, tenant, &lookup, known.epoch, 1).await? == 1 {
                    append_event(tx, tenant, &lookup, "CANCELLED", event).await?;
                    return Ok(lookup);
                }
            }
        })
    }

    /// Claims at most `limit` due lookups for `owner` until `until`.
    pub(crate) async fn claim(
        &self,
        owner: &str,
        now: OffsetDateTime,
        until: OffsetDateTime,
        limit: u32,
    ) -> Result<Vec<Claimed>, storage::Error> {
        const DUE: &str = read!(
            "from lookups where state in ('RUNNING', 'PARKED') and next_attempt_at <= $1 and lease_until < $1 \
             order by next_attempt_at limit $2"
        );
        const CLAIM: &str = "update lookups set owner = $4, lease_until = $5, epoch = epoch + 1 where tenant_id = $1 and id = $2 and epoch = $3";
        let rows: Vec<LookupRow> = on!(&self.db, |pool| sqlx::query_as(DUE)
            .bind(Instant(now))
            .bind(i64::from(limit))
            .fetch_all(pool)
            .await)?;
        let mut claimed = Vec::new();
        for row in rows {
            let mut one = Claimed::try_from(row)?;
            let won = execute!(&self.db, |pool| sqlx::query(CLAIM)
                .bind(one.tenant.as_str())
                .bind(one.lookup.id)
                .bind(one.epoch)
                .bind(owner)
                .bind(Instant(until))
                .execute(pool))?;
            if won == 1 {
                one.epoch += 1;
                claimed.push(one);
            }
        }
        Ok(claimed)
    }

    /// Number of lookups that are due and not claimed.
    pub(crate) async fn due(&self, now: OffsetDateTime) -> Result<u64, storage::Error> {
        const DUE: &str = "select count(id) from lookups where state in ('RUNNING', 'PARKED') and next_attempt_at <= $1 and lease_until < $1";
        let due: i64 = on!(&self.db, |pool| sqlx::query_scalar(DUE)
            .bind(Instant(now))
            .fetch_one(pool)
            .await)?;
        Ok(due as u64)
    }

    /// Writes the result of an attempt, unless the lookup was cancelled or claimed by another worker meanwhile.
    pub(crate) async fn record_attempt(
        &self,
        claimed: &Claimed,
        lookup: &Lookup,
        event: Uuid,
    ) -> Result<bool, Error> {
        transaction!(self.db, Error, |tx| {
            if write(tx, &claimed.tenant, lookup, claimed.epoch, 0).await? == 0 {
                return Ok(false);
            }
            // Only a change of state sends an event, so a parked lookup is not reported with every attempt.
            if lookup.state != claimed.lookup.state {
                append_event(tx, &claimed.tenant, lookup, lookup.state.as_str(), event).await?;
            }
            Ok(true)
        })
    }

    /// Number of lookups of all tenants that wait for a source.
    pub(crate) async fn parked(&self, source: &str) -> Result<u64, storage::Error> {
        const SQL: &str = "select failures from lookups where state = 'PARKED' limit 10000";
        let rows: Vec<Json<Vec<Answer>>> = on!(&self.db, |pool| sqlx::query_scalar(SQL)
            .fetch_all(pool)
            .await)?;
        Ok(rows
            .iter()
            .filter(|failures| failures.iter().any(|answer| answer.source == source))
            .count() as u64)
    }

    /// Erases raw bytes fetched before `raw`, answers and finished lookups older than `whole`, and rows of the table `purges`
    /// older than `purges`.
    pub(crate) async fn erase_old(
        &self,
        raw: OffsetDateTime,
        whole: OffsetDateTime,
        purges: OffsetDateTime,
    ) -> Result<Erased, storage::Error> {
        const RAW: &str = "update answers set raw = null where fetched_at < $1 and raw is not null";
        const WHOLE: &str = "delete from answers where fetched_at < $1";
        const LOOKUPS: &str =
            "delete from lookups where updated_at < $1 and state not in ('RUNNING', 'PARKED')";
        const PURGES: &str = "delete from purges where purged_at < $1";
        let run = async |sql: &'static str, before: OffsetDateTime| {
            execute!(&self.db, |pool| sqlx::query(sql)
                .bind(Instant(before))
                .execute(pool))
        };
        run(PURGES, purges).await?;
        Ok(Erased {
            raw: run(RAW, raw).await?,
            answers: run(WHOLE, whole).await?,
            lookups: run(LOOKUPS, whole).await?,
        })
    }
}

#[cfg(test)]
mod tests;
