//! Takes in reports, alone or by the hundred: judges them, then stores them in one commit.

use std::sync::Arc;

use tongguan_access::Caller;
use tongguan_rpc::Violation;
use tongguan_storage::IdempotentRequest;
use tongguan_vocabulary::Vin;
use uuid::Uuid;

use super::callers::Callers;
use super::failed_inspection_bans::FailureBans;
use super::validation::ReportValidator;
use crate::domain::inspection::Inspection;
use crate::domain::notice::Notice;
use crate::domain::report::Report;
use crate::error::Error;
use crate::store::{JudgedReport, Store, Submission};

/// Most attempts to judge a report if its body or other inspections of the vehicle change meanwhile.
const MAX_ATTEMPTS: usize = 3;

/// A decoded request to submit an inspection report.
#[derive(Clone)]
pub(crate) struct SubmitRequest {
    pub(crate) request_id: String,
    /// The report, as far as it could be read.
    pub(crate) report: Report,
    /// The canonical report, which the body signs.
    pub(crate) canonical: Vec<u8>,
    /// The detached JWS; empty if the body did not sign.
    pub(crate) jws: String,
    /// Notices about typed numbers that were converted.
    pub(crate) conversion_notices: Vec<Notice>,
    /// Fields that could not be read, with their paths. A report with such fields is judged only to name the other errors.
    pub(crate) violations: Vec<Violation>,
    /// True for a dry run: nothing is stored, and no signature is needed.
    pub(crate) validate_only: bool,
    /// The current inspection that the report replaces, and why.
    pub(crate) replaces: Option<(Uuid, String)>,
}

/// Stores judged reports.
pub(crate) struct Intake {
    pub(super) store: Store,
    pub(super) callers: Arc<Callers>,
    pub(super) failure_bans: Arc<FailureBans>,
    pub(super) validator: Arc<ReportValidator>,
}

impl Intake {
    /// Judges and stores a report.
    pub(crate) async fn submit_report(
        &self,
        caller: &Caller,
        report: SubmitRequest,
    ) -> Result<Inspection, Error> {
        let mut results = self.submit_reports(caller, vec![report]).await?;
        let no_result =
            || tongguan_storage::Error::corrupt("writer", "no result for a submitted report");
        results.pop().unwrap_or_else(|| Err(no_result().into()))
    }

    /// Judges reports and stores the valid ones in one commit. Returns one result for each report, in order. A report is
    /// judged again if its body or its vehicle's inspections change before the commit.
    pub(crate) async fn submit_reports(
        &self,
        caller: &Caller,
        reports: Vec<SubmitRequest>,
    ) -> Result<Vec<Result<Inspection, Error>>, Error> {
        let idempotency: Vec<IdempotentRequest> = reports
            .iter()
            .map(|report| self.idempotency_key_for_submission(caller, report))
            .collect();

        // A repeated request is answered from the store, even if the registry is down.
        let lookups: Vec<&IdempotentRequest> = idempotency.iter().collect();
        let mut results = self
            .store
            .find_results_of_repeated_submissions(&caller.tenant, &lookups)
            .await?;

        for attempt in 1..=MAX_ATTEMPTS {
            // A report is pending while its entry in `results` is `None`.
            let pending: Vec<usize> = (0..reports.len())
                .filter(|index| results[*index].is_none())
                .collect();
            let pending_reports: Vec<_> = pending.iter().map(|index| &reports[*index]).collect();
            let judgements = self
                .validator
                .judge_reports(caller, &pending_reports)
                .await?;

            let mut indices = Vec::with_capacity(pending.len());
            let mut submissions = Vec::with_capacity(pending.len());
            for (index, judgement) in pending.into_iter().zip(judgements) {
                match judgement {
                    Err(error) => results[index] = Some(Err(error)),
                    Ok(judged) if reports[index].validate_only => {
                        results[index] = Some(Ok(dry_run_result(&judged)));
                    }
                    Ok(judged) => {
                        indices.push(index);
                        submissions.push(Submission {
                            idempotency: idempotency[index].clone(),
                            context: self.callers.new_change_context(caller),
                            judged,
                        });
                    }
                }
            }
            if submissions.is_empty() {
                break;
            }

            let outcomes = self.store_submissions(caller, submissions).await?;
            for (index, outcome) in indices.into_iter().zip(outcomes) {
                // A report whose data changed meanwhile stays pending, and is judged again.
                let is_outdated =
                    matches!(outcome, Err(Error::BodyChanged | Error::EarlierChanged));
                if attempt == MAX_ATTEMPTS || !is_outdated {
                    results[index] = Some(outcome);
                }
            }
        }

        Ok(results.into_iter().flatten().collect())
    }

    /// Stores judged reports in one commit, and updates the bans of their vehicles.
    async fn store_submissions(
        &self,
        caller: &Caller,
        submissions: Vec<Submission>,
    ) -> Result<Vec<Result<Inspection, Error>>, Error> {
        let outcomes = self
            .store
            .submit_reports(&caller.tenant, submissions)
            .await?;

        let vins: Vec<Vin> = outcomes
            .iter()
            .flatten()
            .map(|inspection| inspection.report.vehicle.vin)
            .collect();
        self.failure_bans
            .sync_failed_inspection_bans(&caller.tenant, &vins)
            .await;

        for inspection in outcomes.iter().flatten() {
            let verdict = inspection.verdict.as_str();
            tracing::info!(inspection = %inspection.id, verdict, "a report is stored");
        }
        Ok(outcomes)
    }

    /// Builds the idempotency key of a submission, with the content that a repeated request must match. A dry run gets an
    /// empty key.
    fn idempotency_key_for_submission(
        &self,
        caller: &Caller,
        request: &SubmitRequest,
    ) -> IdempotentRequest {
        if request.validate_only {
            return self
                .callers
                .idempotent_request(caller, "SubmitInspection", "", &());
        }

        // Releases before 2026.12 could not mark a 0 as measured. The marks are left out, so that a request repeated
        // across an upgrade still matches.
        let without_zeros = request.report.without_zeros();
        let report = without_zeros.as_ref().unwrap_or(&request.report);

        match &request.replaces {
            None => self.callers.idempotent_request(
                caller,
                "SubmitInspection",
                &request.request_id,
                &(report, &request.jws),
            ),
            Some((id, reason)) => {
                let content = (id, report, &request.jws, reason);
                self.callers.idempotent_request(
                    caller,
                    "SupersedeInspection",
                    &request.request_id,
                    &content,
                )
            }
        }
    }
}

/// The inspection as a dry run shows it: without an id, because nothing is stored.
fn dry_run_result(judged: &JudgedReport) -> Inspection {
    Inspection {
        id: Uuid::nil(),
        ..judged.inspection.as_ref().clone()
    }
}
