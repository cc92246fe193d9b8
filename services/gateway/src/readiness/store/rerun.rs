//! SQL that copies the cars of a stored job into a new one.

use sqlx::types::Json;
use tongguan_storage::{IdempotentRequest, Instant, execute, on, transaction};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::JobStore;
use crate::Error;
use crate::readiness::domain::Job;

impl JobStore {
    /// Stores `job` with the owner, the list and the cars of the job `source`.
    pub(crate) async fn insert_copy_of_job(
        &self,
        request: &IdempotentRequest,
        tenant: &Tenant,
        source: Uuid,
        job: &Job,
    ) -> Result<Job, Error> {
        const COPY_JOB: &str = "insert into readiness_jobs (
                tenant_id, id, markets, state, open, row_count, done_count, refused_count, created_at, updated_at,
                exporter, names_party, packed, list_origin, list_details, own_exporter, basis, may_lack_company
            )
            select tenant_id, $3, markets, $4, false, row_count, 0, 0, $5, $5,
                coalesce(nullif($8, ''), exporter), names_party, packed, list_origin, list_details, $6, $7, false
            from readiness_jobs
            where tenant_id = $1 and id = $2";
        const COPY_BLOCKS: &str =
            "insert into readiness_blocks (tenant_id, job_id, first_row, row_count, listings)
            select tenant_id, $3, first_row, row_count, listings
            from readiness_blocks
            where tenant_id = $1 and job_id = $2
            returning row_count";
        const COPY_ROWS: &str =
            "insert into readiness_rows (tenant_id, job_id, row_number, listing)
            select tenant_id, $3, row_number, listing
            from readiness_rows
            where tenant_id = $1 and job_id = $2
            returning 1";

        let copy_cars = if job.packed { COPY_BLOCKS } else { COPY_ROWS };

        transaction!(self.db, Error, |tx| {
            if let Some(replayed) = request.replay(tx).await? {
                return Ok(replayed);
            }

            let copied_jobs = execute!(&mut *tx, |connection| sqlx::query(COPY_JOB)
                .bind(tenant.as_str())
                .bind(source)
                .bind(job.id)
                .bind(job.state.as_str())
                .bind(Instant(job.created))
                .bind(&job.exporter)
                .bind(job.basis.as_ref().map(Json))
                .bind(&job.party)
                .execute(&mut **connection))?;
            let car_counts: Vec<i32> = on!(&mut *tx, |connection| sqlx::query_scalar(copy_cars)
                .bind(tenant.as_str())
                .bind(source)
                .bind(job.id)
                .fetch_all(&mut **connection)
                .await)?;

            // Retention deletes a job in several steps, and may have begun.
            let copied_cars: u64 = car_counts.iter().map(|count| *count as u64).sum();
            if copied_jobs == 0 || copied_cars != job.rows {
                return Err(Error::JobNotFound(source));
            }

            self.append_event_if_job_ended(tx, tenant, job).await?;
            request.store_response(tx, job).await?;
            Ok(job.clone())
        })
    }
}
