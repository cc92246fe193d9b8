//! Notes the rules on which a job rests, and runs a job again.

use std::collections::BTreeSet;

use tongguan_access::Caller;
use tongguan_vocabulary::{CN_EXPORT, Tenant};
use tracing::instrument;
use uuid::Uuid;

use super::JobService;
use crate::Error;
use crate::idempotency::IdempotencyKey;
use crate::readiness::domain::{CurrentBasis, Job, JobBasis, JobChangeError};
use crate::readiness::wire::jobs::storage_format::{decode_own_markets, listing_from_json};
use crate::rights::owner_key;

impl JobService {
    /// Starts a new job with the cars of a stored one. A repeated request returns the job of the first one.
    #[instrument(skip_all)]
    pub(crate) async fn rerun_job(
        &self,
        caller: &Caller,
        key: &IdempotencyKey,
        id: Uuid,
    ) -> Result<Job, Error> {
        let tenant = &caller.tenant;
        let source = self.get_job(caller, id).await?;
        if source.open {
            return Err(JobChangeError::Open.into());
        }

        let own_markets = match &source.basis {
            Some(basis) => basis.markets.keys().cloned().collect(),
            None => self.read_own_markets(tenant, source.clone()).await?,
        };
        let basis = self
            .fetch_basis(tenant, &source.party, &source.markets, own_markets)
            .await;

        let now = self.clock_and_ids.clock.now();
        let job = Job {
            packed: source.packed,
            list: source.list,
            // The caller must not learn about another exporter's cars, even if the tenant's staff started the job.
            exporter: caller
                .limit_on_vehicles()
                .map(str::to_owned)
                .or(source.exporter),
            party: if caller.lacks_company() {
                owner_key(caller)
            } else {
                source.party
            },
            basis,
            ..Job::start(
                self.clock_and_ids.ids.next(),
                source.markets,
                source.rows,
                false,
                now,
            )
        };
        let request = key.to_idempotent_request(caller, "RerunReadinessJob", now);
        let job = self
            .store
            .insert_copy_of_job(&request, tenant, id, &job)
            .await?;

        self.wake.notify_one();
        Ok(job)
    }

    /// The current versions; `None` if the rules do not answer, which must keep nobody from starting or reading a job.
    pub(crate) async fn fetch_current_basis(&self, tenant: &Tenant) -> Option<CurrentBasis> {
        const WAITING_SHARE: f64 = 0.5;

        let limit = self.service.default_timeout;
        let timeout = tongguan_rpc::remaining().map_or(limit, |remaining| {
            limit.min(remaining.mul_f64(WAITING_SHARE))
        });
        let rules = self
            .service
            .peers
            .fetch_rule_versions(tenant, timeout)
            .await;
        Some(CurrentBasis {
            rules: rules.ok()?,
            catalogues: self.catalogues.store.list_digests(tenant).await.ok()?,
        })
    }

    /// The current versions for China, the markets of a job, and those that its cars name for themselves.
    pub(super) async fn fetch_basis(
        &self,
        tenant: &Tenant,
        party: &str,
        job_markets: &[String],
        own_markets: BTreeSet<String>,
    ) -> Option<JobBasis> {
        let markets = own_markets
            .into_iter()
            .chain(job_markets.iter().cloned())
            .chain([CN_EXPORT.to_owned()])
            .collect();
        Some(JobBasis::new(
            self.fetch_current_basis(tenant).await?,
            party,
            &markets,
        ))
    }

    /// A basis that covers further cars of a job. The rules are asked only if one of these cars names a new market.
    pub(super) async fn find_basis_for_cars(
        &self,
        tenant: &Tenant,
        job: Job,
        listings: &[Vec<u8>],
    ) -> Option<JobBasis> {
        let stored = job.basis?;
        let own_markets = decode_own_markets(listings);
        if own_markets
            .iter()
            .all(|market| stored.markets.contains_key(market))
        {
            return Some(stored);
        }
        self.fetch_basis(tenant, &job.party, &[], own_markets).await
    }

    /// Reads all cars of a job, as the worker would, for the markets that they name for themselves.
    async fn read_own_markets(
        &self,
        tenant: &Tenant,
        mut job: Job,
    ) -> Result<BTreeSet<String>, Error> {
        const CARS_PER_READ: u32 = 5_000;

        let mut markets = BTreeSet::new();
        job.done = 0;
        loop {
            let listings: Vec<Vec<u8>> = if job.packed {
                let blocks = self
                    .store
                    .list_unchecked_blocks(tenant, &job, CARS_PER_READ.into())
                    .await?;
                blocks
                    .into_iter()
                    .flat_map(|block| block.listings)
                    .collect()
            } else {
                let rows = self
                    .store
                    .list_json_listings(tenant, &job, job.done, CARS_PER_READ)
                    .await?;
                rows.iter()
                    .map(|row| listing_from_json(&row.to_string()).unwrap_or_default())
                    .collect()
            };
            if listings.is_empty() {
                return Ok(markets);
            }

            job.done += listings.len() as u64;
            markets.extend(decode_own_markets(&listings));
        }
    }
}
