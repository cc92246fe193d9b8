//! Decides which job a worker takes next, and leases it for one round.

use time::{Duration, OffsetDateTime};
use tongguan_storage::lease::{self, Lease, TakeoverLimit};
use tongguan_storage::{Instant, execute, on, sqlx};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::job_row::{JobRow, select_jobs};
use super::{JobStore, parse_tenant};
use crate::Error;
use crate::readiness::domain::Job;
use crate::store::release_lease;

/// Validity of a lease without a renewal.
const LEASE_DURATION: Duration = Duration::seconds(60);
/// The name of a job's lease is this prefix and its id.
const JOB_LEASE_PREFIX: &str = "readiness-job/";
/// The retries of all jobs share one lease. A gateway of 0.7.0 takes it too, and would not notice
/// that another one has retried the same rows.
const RETRY_LEASE: &str = "readiness-jobs";

/// A job that one worker may work on.
pub(crate) struct ClaimedJob {
    pub(crate) tenant: Tenant,
    pub(crate) job: Job,
    pub(crate) lease: Lease,
}

#[derive(sqlx::FromRow)]
struct Candidate {
    tenant_id: String,
    id: Uuid,
    has_unchecked_rows: bool,
}

impl Candidate {
    fn lease_name(&self) -> String {
        if self.has_unchecked_rows {
            format!("{JOB_LEASE_PREFIX}{}", self.id)
        } else {
            RETRY_LEASE.to_owned()
        }
    }
}

impl JobStore {
    /// Leases a job that has work and no worker. Tenants take turns, beginning after `last_tenant`, and so do the jobs of each.
    pub(crate) async fn claim_next_job(
        &self,
        owner: &str,
        last_tenant: Option<&Tenant>,
        takeovers: &mut TakeoverLimit,
        now: OffsetDateTime,
    ) -> Result<Option<ClaimedJob>, Error> {
        let candidates = self.list_candidates(last_tenant, now).await?;
        if candidates.is_empty() {
            return Ok(None);
        }

        let terms = takeovers.next_terms(now, LEASE_DURATION);
        let taken = lease::list_held_by_others(&self.db, owner, terms).await?;
        for candidate in candidates {
            let name = candidate.lease_name();
            if taken.contains(&name) {
                continue;
            }
            let Some(lease) = self.claim_lease(&name, owner, now).await? else {
                continue;
            };

            // Another worker may have ended a round of this job since the candidates were listed.
            if let Some(job) = self.find_job_if_still_due(&candidate, now).await? {
                let tenant = parse_tenant("readiness_jobs.tenant_id", &candidate.tenant_id)?;
                return Ok(Some(ClaimedJob { tenant, job, lease }));
            }
            release_lease(&self.db, &name, owner, now).await;
        }
        Ok(None)
    }

    /// Takes or renews a lease; `None` if another worker holds it.
    pub(crate) async fn claim_lease(
        &self,
        name: &str,
        owner: &str,
        now: OffsetDateTime,
    ) -> Result<Option<Lease>, Error> {
        Ok(lease::claim(&self.db, name, owner, now, LEASE_DURATION).await?)
    }

    /// Lets the tenant's other jobs go first after a failed round, in case this job fails every time.
    pub(crate) async fn postpone_job(
        &self,
        tenant: &Tenant,
        id: Uuid,
        now: OffsetDateTime,
    ) -> Result<(), Error> {
        const SQL: &str = "update readiness_jobs
            set updated_at = $3
            where tenant_id = $1 and id = $2 and state = 'running'";

        execute!(&self.db, |pool| sqlx::query(SQL)
            .bind(tenant.as_str())
            .bind(id)
            .bind(Instant(now))
            .execute(pool))?;
        Ok(())
    }

    /// A worker that outlives its deleted lease does no harm, because answers are stored only for the job's next rows.
    pub(crate) async fn delete_ended_leases(&self, now: OffsetDateTime) -> Result<(), Error> {
        Ok(lease::delete_ended(&self.db, JOB_LEASE_PREFIX, now - LEASE_DURATION).await?)
    }

    /// Each tenant's job that has waited longest, then each tenant's second one, and so on.
    async fn list_candidates(
        &self,
        last_tenant: Option<&Tenant>,
        now: OffsetDateTime,
    ) -> Result<Vec<Candidate>, Error> {
        const SQL: &str = "select tenant_id, id, done_count < row_count as has_unchecked_rows
            from readiness_jobs
            where state = 'running' and (done_count < row_count or retry_at <= $1 or retry_at > $3)
            order by row_number() over (partition by tenant_id, done_count < row_count order by updated_at),
                tenant_id <= $2, tenant_id, updated_at
            limit 256";

        Ok(on!(&self.db, |pool| sqlx::query_as(SQL)
            .bind(Instant(now))
            .bind(last_tenant.map_or("", Tenant::as_str))
            .bind(Instant(Job::latest_retry_time(now)))
            .fetch_all(pool)
            .await)?)
    }

    async fn find_job_if_still_due(
        &self,
        candidate: &Candidate,
        now: OffsetDateTime,
    ) -> Result<Option<Job>, Error> {
        const SQL: &str = select_jobs!(
            "where tenant_id = $1 and id = $2 and state = 'running'
                and (done_count < row_count) = $3 and ($3 or retry_at <= $4 or retry_at > $5)"
        );

        let row: Option<JobRow> = on!(&self.db, |pool| sqlx::query_as(SQL)
            .bind(&candidate.tenant_id)
            .bind(candidate.id)
            .bind(candidate.has_unchecked_rows)
            .bind(Instant(now))
            .bind(Instant(Job::latest_retry_time(now)))
            .fetch_optional(pool)
            .await)?;
        Ok(row.map(Job::try_from).transpose()?)
    }
}
