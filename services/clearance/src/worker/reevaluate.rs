//! Judges permitted cases again after events.

use std::collections::BTreeMap;

use time::Date;
use tongguan_vocabulary::Tenant;

use super::Worker;
use crate::cases::error::CaseError;
use crate::cases::service::judge::current_evidence::{CurrentEvidence, PackDigests};
use crate::cases::service::judge::judging::{JudgedCase, Purpose};
use crate::cases::store::work::ClaimedCase;
use crate::domain::cases::judgement::CaseStamp;
use crate::domain::cases::{Case, State};
use crate::error::Error;

impl Worker {
    /// Re-evaluates cases of one tenant after events, stores their standings, and returns how many cases were processed.
    pub(super) async fn reevaluate_cases(
        &self,
        tenant: &Tenant,
        claimed: Vec<ClaimedCase>,
    ) -> usize {
        self.try_to_reevaluate(tenant, claimed).await.unwrap_or_else(|error| {
            tracing::warn!(%error, "cases could not be re-evaluated after events; they are tried again when their leases end");
            0
        })
    }

    async fn try_to_reevaluate(
        &self,
        tenant: &Tenant,
        claimed: Vec<ClaimedCase>,
    ) -> Result<usize, Error> {
        let time = self.case_store.guard_time(self.clock.now()).await?;
        let cases: Vec<&Case> = claimed.iter().map(|(_, tracked)| &tracked.case).collect();
        let (current, in_force) = self
            .judge
            .read_current_evidence(tenant, &cases, Purpose::Review)
            .await?;

        // Once a car has left, nothing but its deregistration affects its case.
        let mut results = Vec::with_capacity(claimed.len());
        let mut to_judge = Vec::with_capacity(claimed.len());
        for ((claim, tracked), evidence) in claimed.into_iter().zip(current) {
            let case = &tracked.case;
            if let Some(day) = case.find_deregistration_after_use(evidence.gathered()) {
                let result = self.handle_deregistration(&claim, case, day).await;
                results.push((claim, result));
            } else if case.state == State::Exited && !case.is_suspended() {
                results.push((claim, Ok(())));
            } else {
                to_judge.push(((claim, tracked), evidence));
            }
        }

        let judged_cases = self
            .judge_claimed_cases(tenant, to_judge, &in_force, time.today())
            .await;
        let cases: Vec<&Case> = judged_cases
            .iter()
            .map(|((_, tracked), _)| &tracked.case)
            .collect();
        let certificates = self
            .certificate_store
            .find_current_certificates(&cases)
            .await?;
        for ((claim, tracked), judged) in judged_cases {
            let certificate = certificates.get(&claim.id).map(|issued| &issued.state);
            let storing = async {
                self.store_standing(&claim, tracked, judged?, certificate, time)
                    .await
            };
            let result = storing.await.map(drop);
            results.push((claim, result));
        }

        let mut reevaluated = Vec::with_capacity(results.len());
        let mut processed = 0;
        for (claim, result) in results {
            match result {
                Ok(()) => reevaluated.push(claim),
                Err(error) => processed += self.finish_claim(&claim, Err(error)).await,
            }
        }
        self.queue.finish_reevaluations(&reevaluated).await?;
        Ok(processed + reevaluated.len())
    }

    /// Judges claimed cases of one tenant by the evidence that was just read. Leaves out cases that cannot be read now.
    ///
    /// For most cases, nothing has changed since the decision. Only the others are read completely and evaluated again.
    pub(super) async fn judge_claimed_cases(
        &self,
        tenant: &Tenant,
        claimed: Vec<(ClaimedCase, CurrentEvidence)>,
        in_force: &PackDigests,
        today: Date,
    ) -> Vec<(ClaimedCase, Result<JudgedCase, Error>)> {
        let mut results = Vec::with_capacity(claimed.len());
        let mut changed_claims = Vec::new();
        let mut changed_evidence = BTreeMap::new();
        for ((claim, tracked), current) in claimed {
            if let Some(judged) = current.judge_if_unchanged(tenant, &tracked.case, in_force, today)
            {
                results.push(((claim, tracked), Ok(judged)));
            } else {
                changed_evidence.insert(claim.id, (CaseStamp::of(&tracked.case), current));
                changed_claims.push(claim);
            }
        }

        if changed_claims.is_empty() {
            return results;
        }

        let reloaded = self.queue.load_claimed_cases(changed_claims).await.unwrap_or_else(|error| {
            tracing::warn!(%error, "cases could not be read to evaluate them again; they are tried again when their leases end");
            Vec::new()
        });

        let mut to_judge = Vec::with_capacity(reloaded.len());
        let mut evidence = Vec::with_capacity(reloaded.len());
        for (claim, tracked) in reloaded {
            match changed_evidence.remove(&claim.id) {
                Some((stamp, current)) if stamp.ensure_evidence_fits(&tracked.case).is_ok() => {
                    to_judge.push((claim, tracked));
                    evidence.push(current);
                }
                // The next claim reads the evidence again.
                _ => {
                    let changed = Error::from(CaseError::WriteConflict { id: claim.id });
                    results.push(((claim, tracked), Err(changed)));
                }
            }
        }

        let cases: Vec<&Case> = to_judge.iter().map(|(_, tracked)| &tracked.case).collect();
        let judged = self
            .judge
            .judge_for_review(tenant, &cases, &evidence, in_force, today)
            .await;
        results.extend(to_judge.into_iter().zip(judged));
        results
    }
}
