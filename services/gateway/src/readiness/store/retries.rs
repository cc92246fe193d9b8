//! The cars of a job whose answer is incomplete, and the answers of their further tries.

use serde_json::Value;
use sqlx::types::Json;
use time::OffsetDateTime;
use tongguan_storage::lease::Lease;
use tongguan_storage::{IdempotentRequest, execute, on, transaction};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::JobStore;
use super::job_row::{lock_job, lock_running_job, parse_stored_listing_or_null, update_job};
use crate::Error;
use crate::readiness::domain::{CheckedRow, Job, MAX_TRIES};

/// A car that is checked again.
pub(crate) struct RowToRetry {
    pub(crate) number: u64,
    pub(crate) listing: Value,
    /// Number of tries since the car was submitted or a retry was requested.
    pub(crate) tries: u32,
}

#[derive(sqlx::FromRow)]
struct IncompleteRow {
    row_number: i64,
    listing: String,
    tries: i32,
}

impl JobStore {
    /// Returns the cars of a job with an incomplete answer and tries left, fewest tries first.
    pub(crate) async fn list_rows_to_retry(
        &self,
        tenant: &Tenant,
        job: &Job,
        limit: u32,
    ) -> Result<Vec<RowToRetry>, Error> {
        const SQL: &str = "select row_number, cast(listing as text) as listing, tries
            from readiness_rows
            where tenant_id = $1 and job_id = $2 and incomplete = $3 and tries < $4
            order by tries, row_number
            limit $5";

        let rows: Vec<IncompleteRow> = on!(&self.db, |pool| sqlx::query_as(SQL)
            .bind(tenant.as_str())
            .bind(job.id)
            .bind(true)
            .bind(MAX_TRIES as i32)
            .bind(i64::from(limit))
            .fetch_all(pool)
            .await)?;

        Ok(rows
            .into_iter()
            .map(|row| RowToRetry {
                number: row.row_number as u64,
                listing: parse_stored_listing_or_null(&row.listing),
                tries: row.tries as u32,
            })
            .collect())
    }

    /// Stores the answers of retried cars, unless the lease is stale or the job ended meanwhile.
    pub(crate) async fn store_retried_answers(
        &self,
        lease: &Lease,
        tenant: &Tenant,
        job: &Job,
        answers: &[(RowToRetry, CheckedRow)],
        now: OffsetDateTime,
    ) -> Result<(), Error> {
        const UPDATE_ANSWER: &str = "update readiness_rows
            set answer = $4, incomplete = $5, tries = $6
            where tenant_id = $1 and job_id = $2 and row_number = $3";
        const FEWEST_TRIES: &str = "select min(tries)
            from readiness_rows
            where tenant_id = $1 and job_id = $2 and incomplete = $3";

        transaction!(self.db, Error, |tx| {
            let current = lock_running_job(tx, lease, tenant, job.id).await?;
            // Rows that another worker has answered meanwhile may need a retry of their own.
            let Some(current) = current.filter(|current| current.done == job.done) else {
                return Ok(());
            };

            for (retry_row, row) in answers {
                execute!(&mut *tx, |connection| sqlx::query(UPDATE_ANSWER)
                    .bind(tenant.as_str())
                    .bind(job.id)
                    .bind(retry_row.number as i64)
                    .bind(Json(&row.answer))
                    .bind(row.incomplete)
                    .bind(retry_row.tries as i32 + 1)
                    .execute(&mut **connection))?;
            }

            let fewest_tries: Option<i32> =
                on!(&mut *tx, |connection| sqlx::query_scalar(FEWEST_TRIES)
                    .bind(tenant.as_str())
                    .bind(job.id)
                    .bind(true)
                    .fetch_one(&mut **connection)
                    .await)?;
            let rows = answers.iter().map(|(_, row)| row);
            let updated_job =
                current.record_retried_rows(rows, fewest_tries.map(|tries| tries as u32), now);
            update_job(tx, tenant, &updated_job).await?;
            self.append_event_if_job_ended(tx, tenant, &updated_job)
                .await?;
            Ok(())
        })
    }

    /// Resets the number of tries for every car with an incomplete answer. A repeated request returns the job as the first one
    /// did.
    pub(crate) async fn schedule_job_retry(
        &self,
        request: &IdempotentRequest,
        tenant: &Tenant,
        id: Uuid,
        now: OffsetDateTime,
    ) -> Result<Job, Error> {
        const RESET_BLOCKS: &str = "update readiness_blocks
            set tries = 0
            where tenant_id = $1 and job_id = $2 and (incomplete_count > 0) = $3";
        const RESET_ROWS: &str = "update readiness_rows
            set tries = 0
            where tenant_id = $1 and job_id = $2 and incomplete = $3";

        transaction!(self.db, Error, |tx| {
            if let Some(replayed) = request.replay(tx).await? {
                return Ok(replayed);
            }

            let job = lock_job(tx, tenant, id)
                .await?
                .ok_or(Error::JobNotFound(id))?
                .schedule_retry(now)?;
            if job.retry_at.is_some() {
                let reset = if job.packed { RESET_BLOCKS } else { RESET_ROWS };
                execute!(&mut *tx, |connection| sqlx::query(reset)
                    .bind(tenant.as_str())
                    .bind(id)
                    .bind(true)
                    .execute(&mut **connection))?;
                update_job(tx, tenant, &job).await?;
            }

            request.store_response(tx, &job).await?;
            Ok(job)
        })
    }
}
