//! Readiness jobs: accepts cars, checks them in the background, and returns the answers.

mod blocks;
mod lists;
mod parts;
mod reader;
mod rerun;

pub(crate) use reader::{JobResultReader, StoredResult};

use std::sync::Arc;
use std::time::Duration;

use futures::StreamExt as _;
use serde_json::Value;
use tokio::sync::Notify;
use tokio_util::sync::CancellationToken;
use tongguan_access::Caller;
use tongguan_rpc::Tasks;
use tongguan_storage::IdempotentRequest;
use tongguan_storage::lease::{Lease, TakeoverLimit};
use tongguan_vocabulary::{ClockAndIds, Tenant};
use uuid::Uuid;

use crate::Error;
use crate::idempotency::IdempotencyKey;
use crate::readiness::catalogues::CatalogueService;
use crate::readiness::domain::{AnswerOptions, CheckedRow, Job};
use crate::readiness::service::{CheckedCar, ReadinessService};
use crate::readiness::store::{ClaimedJob, JobStore, NewJob, RowToRetry};
use crate::readiness::wire::jobs as wire;
use crate::rights::owner_key;
use crate::store::release_lease;

/// Cars per round. A round must be far shorter than the lease.
const CARS_PER_ROUND: u32 = 128;
/// Time limit for each car of a job. Nobody waits for the answer, and a round of a busy hour still ends within the lease.
const CAR_TIMEOUT: Duration = Duration::from_secs(5);
/// Jobs that one process works on at the same time, so that a slow round of one job does not hold up the others.
const WORKERS: usize = 2;

/// The use cases of jobs. Cheap to clone.
#[derive(Clone)]
pub(crate) struct JobService {
    pub(crate) store: JobStore,
    pub(crate) service: ReadinessService,
    pub(crate) catalogues: CatalogueService,
    pub(crate) clock_and_ids: ClockAndIds,
    pub(crate) tasks: Tasks,
    /// Wakes the worker.
    pub(crate) wake: Arc<Notify>,
}

impl JobService {
    /// Stores a job that checks cars in the background, and wakes the worker. A repeated request returns the job of the first
    /// one.
    pub(crate) async fn start_job(
        &self,
        caller: &Caller,
        submission: wire::JobSubmission,
    ) -> Result<Job, Error> {
        let tenant = &caller.tenant;
        let now = self.clock_and_ids.clock.now();
        let request = submission
            .key
            .to_idempotent_request(caller, "StartReadinessJob", now);

        let database = self.store.database();
        let mut earlier_responses =
            IdempotentRequest::find_responses::<Job>(database, &[&request]).await?;
        if let Some(job) = earlier_responses.pop().flatten() {
            // A repeated request gets the first answer, even if the rules have dropped a market since then.
            return Ok(job?);
        }

        self.service
            .ensure_markets_have_rules(tenant, &submission.markets)
            .await?;

        let row_count = submission.rows.len() as u64;
        let own_markets = wire::storage_format::decode_own_markets(&submission.rows);
        let party = owner_key(caller);
        let job = Job {
            basis: self
                .fetch_basis(tenant, &party, &submission.markets, own_markets)
                .await,
            exporter: caller.limit_on_vehicles().map(str::to_owned),
            party,
            ..Job::start(
                self.clock_and_ids.ids.next(),
                submission.markets,
                row_count,
                submission.open,
                now,
            )
        };
        let new_job = NewJob {
            job: &job,
            list_details: None,
            cars: &submission.rows,
        };
        let job = self.store.insert_job(&request, tenant, new_job).await?;

        self.wake.notify_one();
        Ok(job)
    }

    pub(crate) async fn get_job(&self, caller: &Caller, id: Uuid) -> Result<Job, Error> {
        self.store
            .find_job(caller, id)
            .await?
            .ok_or(Error::JobNotFound(id))
    }

    pub(crate) async fn cancel_job(&self, caller: &Caller, id: Uuid) -> Result<Job, Error> {
        self.get_job(caller, id).await?;
        let now = self.clock_and_ids.clock.now();
        self.store.cancel_job(&caller.tenant, id, now).await
    }

    /// Retries the cars whose answer is incomplete because a service was unavailable.
    pub(crate) async fn retry_job(
        &self,
        caller: &Caller,
        key: &IdempotencyKey,
        id: Uuid,
    ) -> Result<Job, Error> {
        self.get_job(caller, id).await?;

        let now = self.clock_and_ids.clock.now();
        let request = key.to_idempotent_request(caller, "RetryReadinessJob", now);
        let job = self
            .store
            .schedule_job_retry(&request, &caller.tenant, id, now)
            .await?;

        self.wake.notify_one();
        Ok(job)
    }

    /// The service that checks the cars of a job: for its exporter, and with its owner's catalogue.
    async fn load_service_for_job(
        &self,
        tenant: &Tenant,
        job: &Job,
    ) -> Result<ReadinessService, Error> {
        let catalogue = self.catalogues.load_for_job(tenant, &job.party).await?;
        Ok(self
            .service
            .for_exporter(job.exporter.as_deref())
            .with_catalogue(catalogue))
    }

    /// Works on jobs until the process stops.
    pub(crate) async fn run_workers(self, stopping: CancellationToken) {
        let process = self.clock_and_ids.ids.next();
        let workers =
            (0..WORKERS).map(|number| self.run_worker(format!("{process}/{number}"), &stopping));
        futures::future::join_all(workers).await;
    }

    /// An idle worker looks for work each second, because the jobs of other replicas do not wake it.
    async fn run_worker(&self, owner: String, stopping: &CancellationToken) {
        let mut last_tenant = None;
        let mut takeovers = TakeoverLimit::default();
        while !stopping.is_cancelled() {
            let made_progress = self
                .run_round(&owner, &mut last_tenant, &mut takeovers)
                .await
                .unwrap_or_else(|error| {
                    tracing::warn!(%error, "cannot process readiness jobs; retrying");
                    false
                });
            if !made_progress {
                tokio::select! {
                    () = self.wake.notified() => {}
                    () = tokio::time::sleep(Duration::from_secs(1)) => {}
                    () = stopping.cancelled() => {}
                }
            }
        }
    }

    /// Leases the job whose turn it is, and does one round of it. Returns false if there was nothing to do.
    async fn run_round(
        &self,
        owner: &str,
        last_tenant: &mut Option<Tenant>,
        takeovers: &mut TakeoverLimit,
    ) -> Result<bool, Error> {
        let clock = &self.clock_and_ids.clock;
        let Some(claimed) = self
            .store
            .claim_next_job(owner, last_tenant.as_ref(), takeovers, clock.now())
            .await?
        else {
            return Ok(false);
        };
        let tenant = last_tenant.insert(claimed.tenant.clone());
        let job_id = claimed.job.id;
        let lease_name = claimed.lease.name.clone();

        let result = self.check_next_cars(claimed, owner).await;
        if result.is_err()
            && let Err(error) = self.store.postpone_job(tenant, job_id, clock.now()).await
        {
            tracing::warn!(%error, job = %job_id, "cannot move a failed readiness job to the end of its queue");
        }
        release_lease(self.store.database(), &lease_name, owner, clock.now()).await;
        result
    }

    /// Checks the next cars of a job, or retries those left incomplete. Returns true if there were any.
    async fn check_next_cars(&self, claimed: ClaimedJob, lease_owner: &str) -> Result<bool, Error> {
        let ClaimedJob { tenant, job, lease } = claimed;
        if job.packed {
            return self
                .check_next_blocks(lease, lease_owner, &tenant, &job)
                .await;
        }
        // Every car has been checked once, so only retries remain.
        if job.done == job.rows {
            return self.retry_incomplete_rows(&lease, &tenant, &job).await;
        }

        let listings = self
            .store
            .list_json_listings(&tenant, &job, job.done, CARS_PER_ROUND)
            .await?;
        if listings.is_empty() {
            return self.cancel_damaged_job(&tenant, &job).await;
        }

        let answers = self
            .check_json_rows(&tenant, &job, (job.done..).zip(listings))
            .await?;
        let now = self.clock_and_ids.clock.now();
        self.store
            .store_answers(&lease, &tenant, &job, &answers, now)
            .await?;
        Ok(true)
    }

    /// Cancels a job whose next cars are missing from the database, since it would otherwise block all other jobs. Returns
    /// true, which tells the worker to go on without a pause.
    async fn cancel_damaged_job(&self, tenant: &Tenant, job: &Job) -> Result<bool, Error> {
        // Retention can delete cars of a job that waited too long.
        tracing::error!(job = %job.id, "a readiness job is cancelled, because the database has lost some of its cars");
        let now = self.clock_and_ids.clock.now();
        self.store.cancel_job(tenant, job.id, now).await?;
        Ok(true)
    }

    /// Checks again the cars whose answer is incomplete because a service was unavailable. Returns true if there were any.
    async fn retry_incomplete_rows(
        &self,
        lease: &Lease,
        tenant: &Tenant,
        job: &Job,
    ) -> Result<bool, Error> {
        let rows = self
            .store
            .list_rows_to_retry(tenant, job, CARS_PER_ROUND)
            .await?;
        let listings = rows.iter().map(|row| (row.number, row.listing.clone()));
        let answers = self.check_json_rows(tenant, job, listings).await?;
        let answers: Vec<(RowToRetry, CheckedRow)> = rows.into_iter().zip(answers).collect();

        let now = self.clock_and_ids.clock.now();
        self.store
            .store_retried_answers(lease, tenant, job, &answers, now)
            .await?;
        Ok(!answers.is_empty())
    }

    /// Checks cars that are stored as JSON, each given with its row number, by the clock of the tenant.
    async fn check_json_rows(
        &self,
        tenant: &Tenant,
        job: &Job,
        listings: impl Iterator<Item = (u64, Value)>,
    ) -> Result<Vec<CheckedRow>, Error> {
        let (row_numbers, listings): (Vec<u64>, Vec<Value>) = listings.unzip();

        let answers = self.load_service_for_job(tenant, job).await?.check_cars(
            tenant.clone(),
            listings
                .into_iter()
                .map(wire::parse_stored_json_listing)
                .collect(),
            job.markets.clone(),
            Some(CAR_TIMEOUT),
            AnswerOptions::FOR_JOBS,
        );

        let rows = answers
            .map(|CheckedCar { index, key, answer }| {
                wire::encode_checked_row_as_json(row_numbers[index], key, answer)
            })
            .collect::<Vec<_>>();
        Ok(self.service.clock_offset(tenant).scope(rows).await)
    }
}
