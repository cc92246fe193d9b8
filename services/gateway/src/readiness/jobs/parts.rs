//! Adds further cars to a job, and tells a repeated part from a new one that names no row.

use serde_json::Value;
use tongguan_access::Caller;
use tongguan_vocabulary::Tenant;

use super::JobService;
use crate::Error;
use crate::idempotency::IdempotencyKey;
use crate::readiness::domain::{Job, JobUploadPart};

/// A job after a part was added.
pub(crate) struct AddedPart {
    pub(crate) job: Job,
    /// The rows that were skipped as repeated, although the job has other data there.
    pub(crate) differing_rows: Vec<u64>,
}

impl JobService {
    /// Adds a further uploaded part of the car list to a job that the caller may see.
    pub(crate) async fn add_cars_to_job(
        &self,
        caller: &Caller,
        key: &IdempotencyKey,
        mut part: JobUploadPart,
    ) -> Result<AddedPart, Error> {
        let tenant = &caller.tenant;
        let stored = self.get_job(caller, part.job).await?;
        let differing_rows = self.place_part(tenant, &stored, &mut part).await?;
        let basis = self.find_basis_for_cars(tenant, stored, &part.rows).await;

        let now = self.clock_and_ids.clock.now();
        let request = key.to_idempotent_request(caller, "AddToReadinessJob", now);
        let job = self
            .store
            .add_job_part(&request, tenant, &part, basis.as_ref(), now)
            .await?;

        self.wake.notify_one();
        Ok(AddedPart {
            job,
            differing_rows,
        })
    }

    /// Finds the place of a part that begins with row 0, which is also the value of an omitted row. Returns the rows that the part
    /// repeats with other data.
    async fn place_part(
        &self,
        tenant: &Tenant,
        job: &Job,
        part: &mut JobUploadPart,
    ) -> Result<Vec<u64>, Error> {
        let Some(mut first) = part.first.filter(|first| *first < job.rows) else {
            return Ok(Vec::new());
        };
        let sent: Vec<Value> = part
            .rows
            .iter()
            .map(|row| self.store.to_json(row))
            .collect();
        let count = sent.len() as u64;
        let mut stored = self
            .store
            .read_listings(tenant, job, first..first + count)
            .await?;

        let repeats_any = |stored: &[Value]| sent.iter().zip(stored).any(is_same_car);
        if first == 0 && count > 0 && !repeats_any(&stored) {
            // The part may have been appended before, and its response lost.
            let last_rows = job.rows.saturating_sub(count)..job.rows;
            let last = self
                .store
                .read_listings(tenant, job, last_rows.clone())
                .await?;

            if last.len() == sent.len() && sent.iter().zip(&last).all(is_same_car) {
                (first, stored) = (last_rows.start, last);
                part.first = Some(first);
            } else if job.open {
                part.first = None;
                return Ok(Vec::new());
            }
        }

        let rows = (first..).zip(sent.iter().zip(&stored));
        Ok(rows
            .filter_map(|(row, (sent, stored))| (sent != stored).then_some(row))
            .collect())
    }
}

/// Cars are told apart by their keys, else by their VINs, else by all their data.
fn is_same_car((sent, stored): (&Value, &Value)) -> bool {
    ["key", "vin"]
        .into_iter()
        .find_map(|field| Some(sent.get(field)? == &stored[field]))
        .unwrap_or_else(|| sent == stored)
}
