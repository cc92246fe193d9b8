//! SQL of readiness jobs: their cars, their answers, and the event at their end.

mod blocks;
mod catalogues;
pub(crate) mod compression;
mod job_row;
mod queue;
mod rerun;
mod retries;

pub(crate) use self::blocks::CheckedBlock;
pub(crate) use catalogues::{CatalogueStore, PackedModels};
pub(crate) use queue::ClaimedJob;
pub(crate) use retries::RowToRetry;

use serde_json::{Map, Value};
use sqlx::QueryBuilder;
use sqlx::types::Json;
use time::OffsetDateTime;
use tongguan_access::Caller;
use tongguan_storage::lease::Lease;
use tongguan_storage::{
    self as storage, Database, IdempotentRequest, Instant, Tx, execute, on, transaction,
};
use tongguan_vocabulary::{StreamCursor, Tenant};
use uuid::Uuid;

use self::job_row::{
    JobRow, lock_job, lock_running_job, parse_stored_listing_or_null, select_jobs, update_job,
};
use crate::Error;
use crate::events::domain::{EventFeed, FeedEvent};
use crate::events::store::EventStore;
use crate::readiness::domain::{
    CheckedRow, Job, JobBasis, JobState, JobUploadPart, ParsedListDetails,
};
use crate::rights::owner_key;
use crate::store::parse_tenant;
use crate::unix_micros::to_unix_micros;

/// Rows per statement. With four bind parameters each, they stay below SQLite's limit.
const ROWS_PER_INSERT: usize = 500;
/// Maximum number of rows that one transaction deletes, because other writers wait for it.
const MAX_DELETED_ROWS: i64 = 1_000;
/// The same for packed jobs, whose rows take a hundredth of the space.
const MAX_DELETED_PACKED_ROWS: i64 = 20_000;

/// A job to store, with its first cars.
#[derive(Clone, Copy)]
pub(crate) struct NewJob<'a> {
    pub(crate) job: &'a Job,
    pub(crate) list_details: Option<&'a ParsedListDetails>,
    pub(crate) cars: &'a [Vec<u8>],
}

/// A car of a job that is not packed, with its answer.
#[derive(sqlx::FromRow)]
pub(crate) struct AnsweredRow {
    /// The listing as JSON text, which may be damaged.
    pub(crate) listing: String,
    pub(crate) answer: Json<Value>,
}

/// The tables of readiness jobs.
#[derive(Clone)]
pub(crate) struct JobStore {
    db: Database,
    /// Appends the event of a job's end, in the job's transaction.
    events: EventStore,
    /// Converts an encoded car to the JSON of jobs that are not packed. The store does not know the wire format.
    listing_json: fn(&[u8]) -> Value,
}

impl JobStore {
    pub(crate) fn new(events: EventStore, listing_json: fn(&[u8]) -> Value) -> Self {
        Self {
            db: events.database().clone(),
            events,
            listing_json,
        }
    }

    /// The database, for the worker's lease.
    pub(crate) fn database(&self) -> &Database {
        &self.db
    }

    /// Stores a new job with its first cars.
    pub(crate) async fn insert_job(
        &self,
        request: &IdempotentRequest,
        tenant: &Tenant,
        new_job: NewJob<'_>,
    ) -> Result<Job, Error> {
        const INSERT: &str = "insert into readiness_jobs (
                                  tenant_id, id, markets, state, open, row_count, done_count, refused_count,
                                  created_at, updated_at, exporter, names_party, packed, list_origin, list_details,
                                  own_exporter, basis, may_lack_company
                              )
                              values ($1, $2, $3, $4, $5, $6, 0, 0, $7, $8, $9, true, $10, $11, $12, $13, $14, false)";

        let job = new_job.job;

        transaction!(self.db, Error, |tx| {
            if let Some(replayed) = request.replay(tx).await? {
                return Ok(replayed);
            }

            execute!(&mut *tx, |connection| sqlx::query(INSERT)
                .bind(tenant.as_str())
                .bind(job.id)
                .bind(Json(&job.markets))
                .bind(job.state.as_str())
                .bind(job.open)
                .bind(job.rows as i64)
                .bind(Instant(job.created))
                .bind(Instant(job.updated))
                .bind(&new_job.job.party)
                .bind(job.packed)
                .bind(job.list.as_ref().map(Json))
                .bind(new_job.list_details.map(Json))
                .bind(&job.exporter)
                .bind(job.basis.as_ref().map(Json))
                .execute(&mut **connection))?;
            self.insert_job_rows(tx, tenant, job, 0, new_job.cars)
                .await?;

            self.append_event_if_job_ended(tx, tenant, job).await?;
            request.store_response(tx, job).await?;
            Ok(job.clone())
        })
    }

    /// Adds the cars of a part that the job does not have yet. `basis` covers the markets that these cars name.
    pub(crate) async fn add_job_part(
        &self,
        request: &IdempotentRequest,
        tenant: &Tenant,
        part: &JobUploadPart,
        basis: Option<&JobBasis>,
        now: OffsetDateTime,
    ) -> Result<Job, Error> {
        transaction!(self.db, Error, |tx| {
            if let Some(replayed) = request.replay(tx).await? {
                return Ok(replayed);
            }

            let stored_job = lock_job(tx, tenant, part.job)
                .await?
                .ok_or(Error::JobNotFound(part.job))?;
            let was_running = stored_job.state == JobState::Running;
            let first = part.first.unwrap_or(stored_job.rows);
            let (mut job, already_stored) =
                stored_job.add_uploaded_rows(first, part.rows.len() as u64, part.open, now)?;

            // A part that is sent again may overlap the cars that the job already has.
            let new_cars = part.rows.get(already_stored as usize..).unwrap_or_default();
            if !new_cars.is_empty() {
                job.basis = job
                    .basis
                    .zip(basis)
                    .map(|(stored, added)| stored.with_markets_of(added.clone()));
            }

            let first_new_row = first + already_stored;
            self.insert_job_rows(tx, tenant, &job, first_new_row, new_cars)
                .await?;
            update_job(tx, tenant, &job).await?;

            if was_running {
                self.append_event_if_job_ended(tx, tenant, &job).await?;
            }

            request.store_response(tx, &job).await?;
            Ok(job)
        })
    }

    /// Cancels a running job. A job that has already ended is returned unchanged.
    pub(crate) async fn cancel_job(
        &self,
        tenant: &Tenant,
        id: Uuid,
        now: OffsetDateTime,
    ) -> Result<Job, Error> {
        transaction!(self.db, Error, |tx| {
            let before = lock_job(tx, tenant, id)
                .await?
                .ok_or(Error::JobNotFound(id))?;
            if before.state != JobState::Running {
                return Ok(before);
            }

            let job = before.cancel(now);
            update_job(tx, tenant, &job).await?;
            self.append_event_if_job_ended(tx, tenant, &job).await?;
            Ok(job)
        })
    }

    /// Returns at most `limit` answers in order, beginning with row `first_row`.
    pub(crate) async fn read_answered_rows(
        &self,
        tenant: &Tenant,
        job_id: Uuid,
        first_row: u64,
        limit: u32,
    ) -> Result<Vec<AnsweredRow>, Error> {
        const SQL: &str = "select cast(listing as text) as listing, answer
                           from readiness_rows
                           where tenant_id = $1 and job_id = $2 and row_number >= $3 and answer is not null
                           order by row_number
                           limit $4";

        let rows = on!(&self.db, |pool| sqlx::query_as(SQL)
            .bind(tenant.as_str())
            .bind(job_id)
            .bind(i64::try_from(first_row).unwrap_or(i64::MAX))
            .bind(i64::from(limit))
            .fetch_all(pool)
            .await)?;
        Ok(rows)
    }

    /// Returns the cars in these rows of a job as JSON, however they are stored.
    pub(crate) async fn read_listings(
        &self,
        tenant: &Tenant,
        job: &Job,
        rows: std::ops::Range<u64>,
    ) -> Result<Vec<Value>, Error> {
        let count = rows.end.saturating_sub(rows.start) as usize;
        if !job.packed {
            return self
                .list_json_listings(tenant, job, rows.start, count as u32)
                .await;
        }

        let mut listings = Vec::with_capacity(count);
        while listings.len() < count {
            let next_row = rows.start + listings.len() as u64;
            let Some(block) = self
                .find_block_containing_row(tenant, job.id, next_row)
                .await?
            else {
                break;
            };
            let wanted = block
                .listings
                .iter()
                .skip((next_row - block.first) as usize);
            let remaining = count - listings.len();
            listings.extend(wanted.take(remaining).map(|listing| self.to_json(listing)));
        }
        Ok(listings)
    }

    /// An encoded car as [`Self::read_listings`] would return it.
    pub(crate) fn to_json(&self, listing: &[u8]) -> Value {
        (self.listing_json)(listing)
    }

    /// Returns cars of a job that is not packed, beginning with `first_row`.
    pub(crate) async fn list_json_listings(
        &self,
        tenant: &Tenant,
        job: &Job,
        first_row: u64,
        limit: u32,
    ) -> Result<Vec<Value>, Error> {
        const SQL: &str = "select cast(listing as text)
            from readiness_rows
            where tenant_id = $1 and job_id = $2 and row_number >= $3
            order by row_number
            limit $4";

        let rows: Vec<String> = on!(&self.db, |pool| sqlx::query_scalar(SQL)
            .bind(tenant.as_str())
            .bind(job.id)
            .bind(first_row as i64)
            .bind(i64::from(limit))
            .fetch_all(pool)
            .await)?;
        Ok(rows
            .iter()
            .map(|row| parse_stored_listing_or_null(row))
            .collect())
    }

    /// Stores the answers of the next rows, unless the lease is stale or the job ended meanwhile.
    pub(crate) async fn store_answers(
        &self,
        lease: &Lease,
        tenant: &Tenant,
        job: &Job,
        answers: &[CheckedRow],
        now: OffsetDateTime,
    ) -> Result<(), Error> {
        const UPDATE_ANSWER: &str = "update readiness_rows
            set answer = $4, incomplete = $5, tries = 1
            where tenant_id = $1 and job_id = $2 and row_number = $3";

        transaction!(self.db, Error, |tx| {
            let current = lock_running_job(tx, lease, tenant, job.id).await?;
            // `done` counts the answered rows. If it has changed, these answers were stored already.
            let Some(current) = current.filter(|current| current.done == job.done) else {
                return Ok(());
            };

            for (number, row) in (job.done..).zip(answers) {
                execute!(&mut *tx, |connection| sqlx::query(UPDATE_ANSWER)
                    .bind(tenant.as_str())
                    .bind(job.id)
                    .bind(number as i64)
                    .bind(Json(&row.answer))
                    .bind(row.incomplete)
                    .execute(&mut **connection))?;
            }

            let updated_job = current.record_checked_rows(answers, now);
            update_job(tx, tenant, &updated_job).await?;
            self.append_event_if_job_ended(tx, tenant, &updated_job)
                .await?;
            Ok(())
        })
    }

    /// Stores cars from row number `first_row` on: in compressed blocks if the job is packed, otherwise one table row for each.
    async fn insert_job_rows(
        &self,
        tx: &mut Tx,
        tenant: &Tenant,
        job: &Job,
        first_row: u64,
        encoded_listings: &[Vec<u8>],
    ) -> Result<(), storage::Error> {
        if job.packed {
            return blocks::insert_blocks(tx, tenant, job.id, first_row, encoded_listings).await;
        }

        for (chunk_index, rows) in encoded_listings.chunks(ROWS_PER_INSERT).enumerate() {
            let start = first_row + (chunk_index * ROWS_PER_INSERT) as u64;
            on!(&mut *tx, |connection| {
                let mut insert = QueryBuilder::new(
                    "insert into readiness_rows (tenant_id, job_id, row_number, listing) ",
                );
                insert.push_values((start..).zip(rows), |mut row, (number, listing)| {
                    row.push_bind(tenant.as_str())
                        .push_bind(job.id)
                        .push_bind(number as i64)
                        .push_bind(Json((self.listing_json)(listing)));
                });
                insert.build().execute(&mut **connection).await.map(|_| ())
            })?;
        }
        Ok(())
    }

    /// Takes one step in deleting the oldest job that has not changed since `before`: deletes a batch of its last cars, or the
    /// job itself once no cars are left. Returns false if no such job remains.
    pub(crate) async fn delete_old_job_rows(&self, before: OffsetDateTime) -> Result<bool, Error> {
        const OLDEST_JOB: &str = "select tenant_id, id
            from readiness_jobs
            where updated_at < $1
            order by updated_at
            limit 1";
        const LAST_ROW: &str =
            "select max(row_number) from readiness_rows where tenant_id = $1 and job_id = $2";
        const DELETE_ROWS: &str =
            "delete from readiness_rows where tenant_id = $1 and job_id = $2 and row_number > $3";
        const LAST_BLOCK: &str =
            "select max(first_row) from readiness_blocks where tenant_id = $1 and job_id = $2";
        const DELETE_BLOCKS: &str =
            "delete from readiness_blocks where tenant_id = $1 and job_id = $2 and first_row > $3";
        const DELETE_JOB: &str = "delete from readiness_jobs where tenant_id = $1 and id = $2";

        transaction!(self.db, Error, |tx| {
            let old: Option<(String, Uuid)> =
                on!(&mut *tx, |connection| sqlx::query_as(OLDEST_JOB)
                    .bind(Instant(before))
                    .fetch_optional(&mut **connection)
                    .await)?;
            let Some((tenant, id)) = old else {
                return Ok(false);
            };

            // A job stores its cars either as single rows or in compressed blocks.
            for (select_last_row, delete_after_row, max_rows) in [
                (LAST_ROW, DELETE_ROWS, MAX_DELETED_ROWS),
                (LAST_BLOCK, DELETE_BLOCKS, MAX_DELETED_PACKED_ROWS),
            ] {
                let last_row: Option<i64> =
                    on!(&mut *tx, |connection| sqlx::query_scalar(select_last_row)
                        .bind(&tenant)
                        .bind(id)
                        .fetch_one(&mut **connection)
                        .await)?;
                if let Some(last_row) = last_row {
                    execute!(&mut *tx, |connection| sqlx::query(delete_after_row)
                        .bind(&tenant)
                        .bind(id)
                        .bind(last_row - max_rows)
                        .execute(&mut **connection))?;
                    return Ok(true);
                }
            }

            // No cars are left.
            execute!(&mut *tx, |connection| sqlx::query(DELETE_JOB)
                .bind(&tenant)
                .bind(id)
                .execute(&mut **connection))?;
            Ok(true)
        })
    }

    /// Returns a job if the caller may see it: any job of the tenant for its own staff, and otherwise a job of the caller's
    /// organisation or one whose owner was never recorded.
    pub(crate) async fn find_job(&self, caller: &Caller, id: Uuid) -> Result<Option<Job>, Error> {
        // Earlier versions stored no owner: null at first, and later an empty text, without `names_party`, for callers who are
        // no exporters. `$4` is true for such a caller.
        const SQL: &str = select_jobs!(
            "where tenant_id = $1
               and id = $2
               and ($3 = ''
                    or exporter = $3
                    or exporter is null
                    or ($4 and exporter = '' and not names_party)
                    or ($5 and exporter = '' and may_lack_company))"
        );

        let row: Option<JobRow> = on!(&self.db, |pool| sqlx::query_as(SQL)
            .bind(caller.tenant.as_str())
            .bind(id)
            .bind(owner_key(caller))
            .bind(caller.limit_on_vehicles().is_none() && !caller.is_inspection_body())
            .bind(caller.lacks_company())
            .fetch_optional(pool)
            .await)?;
        Ok(row.map(Job::try_from).transpose()?)
    }

    /// Returns the caller's jobs that are older than the job `before`, newest first. Ids begin with their time.
    pub(crate) async fn list_jobs(
        &self,
        caller: &Caller,
        before: Option<Uuid>,
        limit: u32,
    ) -> Result<Vec<Job>, Error> {
        const SQL: &str = select_jobs!(
            "where tenant_id = $1
               and id < $2
               and ($3 = '' or exporter = $3 or ($5 and exporter = '' and may_lack_company))
             order by id desc
             limit $4"
        );

        let rows: Vec<JobRow> = on!(&self.db, |pool| sqlx::query_as(SQL)
            .bind(caller.tenant.as_str())
            .bind(before.unwrap_or(Uuid::max()))
            .bind(owner_key(caller))
            .bind(i64::from(limit))
            .bind(caller.lacks_company())
            .fetch_all(pool)
            .await)?;
        let jobs: Result<_, _> = rows.into_iter().map(Job::try_from).collect();
        Ok(jobs?)
    }

    /// Returns the headings and notes of a job's list; they are empty for a job without a list.
    pub(crate) async fn read_uploaded_list_details(
        &self,
        tenant: &Tenant,
        job: &Job,
    ) -> Result<ParsedListDetails, Error> {
        const SQL: &str = "select list_details
                           from readiness_jobs
                           where tenant_id = $1 and id = $2 and list_details is not null";

        if job.list.is_none() {
            return Ok(ParsedListDetails::default());
        }

        let details: Option<Json<ParsedListDetails>> =
            on!(&self.db, |pool| sqlx::query_scalar(SQL)
                .bind(tenant.as_str())
                .bind(job.id)
                .fetch_optional(pool)
                .await)?;
        Ok(details.map_or_default(|details| details.0))
    }

    /// Returns the car in this row of a job as proto3 JSON.
    pub(crate) async fn read_listing(
        &self,
        tenant: &Tenant,
        job: &Job,
        row: u32,
    ) -> Result<Option<Value>, Error> {
        const SELECT_JSON: &str = "select listing
            from readiness_rows
            where tenant_id = $1 and job_id = $2 and row_number = $3";

        if !job.packed {
            let listing: Option<Json<Value>> =
                on!(&self.db, |pool| sqlx::query_scalar(SELECT_JSON)
                    .bind(tenant.as_str())
                    .bind(job.id)
                    .bind(i64::from(row))
                    .fetch_optional(pool)
                    .await)?;
            return Ok(listing.map(|listing| listing.0));
        }

        let Some(block) = self
            .find_block_containing_row(tenant, job.id, row.into())
            .await?
        else {
            return Ok(None);
        };
        let index = (u64::from(row) - block.first) as usize;
        Ok(block
            .listings
            .get(index)
            .map(|listing| (self.listing_json)(listing)))
    }

    /// Appends the event about the end of a job, unless the job still runs. The caller makes sure that it had not ended before.
    async fn append_event_if_job_ended(
        &self,
        tx: &mut Tx,
        tenant: &Tenant,
        job: &Job,
    ) -> Result<(), storage::Error> {
        const SELECT_PARTY: &str =
            "select exporter from readiness_jobs where tenant_id = $1 and id = $2";

        if job.state == JobState::Running {
            return Ok(());
        }

        let exporter: Option<String> =
            on!(&mut *tx, |connection| sqlx::query_scalar(SELECT_PARTY)
                .bind(tenant.as_str())
                .bind(job.id)
                .fetch_one(&mut **connection)
                .await)?;

        let event = job_ended_event(job, exporter.unwrap_or_default());
        self.events.append_own_event(tx, tenant, &event).await
    }
}

/// The event that tells the job's party how the job ended. `party` is empty for a job of the whole tenant.
fn job_ended_event(job: &Job, party: String) -> FeedEvent {
    let counts = Map::from_iter([
        ("rows".to_owned(), Value::from(job.rows)),
        ("rows_refused".to_owned(), Value::from(job.refused)),
        ("rows_incomplete".to_owned(), Value::from(job.incomplete)),
    ]);

    // Every agent may read an event whose agent is `None`. That suits a job without a recorded owner, which an agent may have
    // started in an earlier version. An empty name admits no further agent.
    let agent = if party.is_empty() {
        None
    } else {
        Some(String::new())
    };

    FeedEvent {
        feed: EventFeed::Jobs,
        // A retried job ends again, so its events need different versions.
        version: to_unix_micros(job.updated) as u64,
        kind: format!("readiness_job.{}", job.state.as_str()),
        subject: format!("readinessJobs/{}", job.id),
        at: job.updated,
        data: counts,
        agent,
        exporter: party,
        cursor: StreamCursor::default(),
    }
}
