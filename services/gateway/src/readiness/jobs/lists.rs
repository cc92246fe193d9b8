//! Turns an uploaded car list into a job.

use tongguan_access::Caller;
use tongguan_rpc::run_blocking;
use tongguan_storage::IdempotentRequest;
use tongguan_vocabulary::Tenant;
use tracing::instrument;

use super::JobService;
use crate::Error;
use crate::idempotency::IdempotencyKey;
use crate::readiness::domain::{Job, JobUploadPart, UploadedListInfo};
use crate::readiness::store::NewJob;
use crate::readiness::wire::lists::reading::ParsedList;
use crate::readiness::wire::lists::{ListUpload, reading};
use crate::rights::owner_key;

impl JobService {
    /// Reads a list and starts its job. A repeated request finishes a job that a crash left without its last cars.
    #[instrument(skip_all)]
    pub(crate) async fn start_job_from_uploaded_list(
        &self,
        caller: &Caller,
        upload: ListUpload,
    ) -> Result<Job, Error> {
        let ListUpload {
            key,
            markets,
            name,
            options,
            file,
        } = upload;
        let tenant = &caller.tenant;
        let database = self.store.database();

        let now = self.clock_and_ids.clock.now();
        let request = key.to_idempotent_request(caller, "CheckList", now);
        let mut earlier_responses =
            IdempotentRequest::find_responses::<Job>(database, &[&request]).await?;
        // If this request was seen before, its job is returned, unless it is still open because a crash interrupted the
        // upload.
        match earlier_responses.pop().flatten().transpose()? {
            Some(started) => {
                let job = self.get_job(caller, started.id).await?;
                if !job.open {
                    return Ok(job);
                }
            }
            None => {
                self.service
                    .ensure_markets_have_rules(tenant, &markets)
                    .await?;
            }
        }

        let today = self.service.today_in_china().into();
        let mut list = run_blocking(move || reading::read_list(&file, &options, today)).await?;
        let unknown_markets = self.find_unknown_destinations(tenant, &list).await;

        let total = list.listings.count();
        let mut next_part = || {
            let mut part = list.listings.take_part()?;
            reading::replace_unknown_destinations_with_notes(
                &mut part,
                &unknown_markets,
                list.language,
            );
            Ok::<_, Error>(part)
        };

        let first_part = next_part()?;
        let id = self.clock_and_ids.ids.next();
        let more_parts_follow = first_part.len() < total;
        let own_markets = list.destinations.into_iter().collect();
        let party = owner_key(caller);
        let job = Job {
            basis: self
                .fetch_basis(tenant, &party, &markets, own_markets)
                .await,
            list: Some(UploadedListInfo {
                name,
                language: list.language.code().to_owned(),
            }),
            exporter: caller.limit_on_vehicles().map(str::to_owned),
            party,
            ..Job::start(id, markets, first_part.len() as u64, more_parts_follow, now)
        };
        let new_job = NewJob {
            job: &job,
            list_details: Some(&list.details),
            cars: &first_part,
        };
        let mut job = self.store.insert_job(&request, tenant, new_job).await?;
        self.wake.notify_one();

        // Parts need no idempotency key, because a job skips the rows that it has.
        let no_key = IdempotencyKey::default();
        let mut stored_rows = first_part.len();
        drop(first_part);
        while stored_rows < total {
            let rows = next_part()?;
            let first = Some(stored_rows as u64);
            stored_rows += rows.len();
            let part = JobUploadPart {
                job: job.id,
                first,
                rows,
                open: stored_rows < total,
            };
            job = self.add_cars_to_job(caller, &no_key, part).await?.job;
        }
        Ok(job)
    }

    /// The destinations that have no rule pack. Their cars are still checked for the other markets.
    async fn find_unknown_destinations(&self, tenant: &Tenant, list: &ParsedList) -> Vec<String> {
        let mut unknown = Vec::new();
        for destination in &list.destinations {
            let markets = std::slice::from_ref(destination);
            if self
                .service
                .ensure_markets_have_rules(tenant, markets)
                .await
                .is_err()
            {
                unknown.push(destination.clone());
            }
        }
        unknown
    }
}
