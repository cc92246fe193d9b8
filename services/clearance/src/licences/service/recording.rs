//! Records the official licence of a batch.

use time::Date;
use tongguan_access::Caller;
use tongguan_vocabulary::{FieldFault, Tenant};
use uuid::Uuid;

use super::lapsed_papers::describe_recording;
use super::requests::RecordLicenceRequest;
use super::{Licences, ensure_state, find_unready_cases};
use crate::cases::store::AuditEvent;
use crate::domain::cases::authorities::Authorities;
use crate::domain::cases::{Case, DecisionOutcome, State};
use crate::domain::licences::amendment::check_licence_covers_trip;
use crate::domain::licences::{Batch, BatchState, RecordedLicence};
use crate::error::Error;
use crate::licences::error::LicenceError;
use crate::licences::store::BatchChange;

impl Licences {
    /// Records the official licence. Its cases become LICENSED, and the worker certifies them.
    pub(crate) async fn record_licence(
        &self,
        caller: &Caller,
        request: RecordLicenceRequest,
    ) -> Result<Batch, Error> {
        let RecordLicenceRequest {
            request_id,
            batch_id: id,
            record,
            submits_open_batch,
            read_submission,
            override_reason,
        } = request;

        // Only the exporter submits a batch, never an authority's officer who acts in its tenant.
        let may_submit =
            caller.office.is_none() && caller.require_scope("clearance.submit").is_ok();
        let submission = if submits_open_batch && may_submit {
            Some(
                self.check_submission_with_licence(caller, id, record.issued)
                    .await?,
            )
        } else {
            None
        };
        let context = self.callers.change_context(caller);
        let idempotency =
            self.callers
                .idempotent_request(caller, "RecordLicence", &request_id, &(id, &record));

        let today = self.clock.today_in_china();
        let awaiting = self
            .find_cases_awaiting_licence(&context.tenant, id)
            .await?;
        let date_problems = if record.issued < today {
            self.find_problems_on_day_of_issue(&context.tenant, &awaiting, record.issued)
                .await?
        } else {
            Vec::new()
        };
        let new_problems = self
            .find_problems_since_application(&context.tenant, &awaiting)
            .await?;
        let lapsed_papers = self
            .list_lapsed_papers(&context.tenant, &awaiting, today)
            .await?;
        // A simulated licence has no official number.
        let objection = if record.simulated {
            None
        } else {
            self.vouch_for_licence_number(caller, id, &record.number)
                .await?
        };

        let authorities = self.callers.authorities();
        let is_authority = authorities.is_authority(caller.home_tenant());
        let submit = |batch: &mut Batch, cases: &mut [Case]| match &submission {
            Some(submission) if batch.state == BatchState::Open => submission.submit(batch, cases),
            _ => Ok(None),
        };
        let license = |batch: &mut Batch, cases: &mut [Case]| {
            ensure_state(batch, BatchState::Submitted, "RecordLicence")?;
            // Many clients keep a time only to the millisecond.
            let is_as_read = |read_at: time::OffsetDateTime| {
                batch.submitted_at.is_some_and(|submitted_at| {
                    (submitted_at - read_at).abs() < time::Duration::MILLISECOND
                })
            };
            if !read_submission.is_none_or(is_as_read) {
                return Err(Error::ChangedMeanwhile {
                    record: "the application".to_owned(),
                });
            }
            if let Some(objection) = &objection {
                return Err(objection.clone().into());
            }

            // A licence can cover the cars that remain after officers have refused others.
            let departed = batch.list_departed_cases(cases);
            if record.quantity as usize + departed.len() == batch.lines.len() {
                batch.remove_lines(&departed);
                ensure_state(batch, BatchState::Submitted, "RecordLicence")?;
            }

            let licence = record.to_licence();

            let is_backdating_allowed = date_problems.is_empty();
            let mut problems =
                find_licence_problems(batch, cases, &licence, is_backdating_allowed, today);
            // Other officers only report a licence that exists already. The car's certificate is then withheld.
            if is_authority {
                problems.extend(find_pending_refusals(batch, cases, &authorities));
            }
            problems.extend(date_problems.iter().cloned());
            problems.extend(new_problems.iter().cloned());
            if !problems.is_empty() {
                return Err(LicenceError::LicenceRule { problems }.into());
            }

            let history = describe_recording(&record.number, &lapsed_papers, &override_reason)?;

            for case in cases.iter_mut().filter(|case| case.batch == Some(id)) {
                licence.grant_to(case, context.office.clone())?;
            }

            batch.state = BatchState::Licensed;
            batch.licence = Some(licence);
            Ok(Some(AuditEvent::with_reason("LICENSED", &history)))
        };
        let with_submission: [BatchChange<'_>; 2] = [&submit, &license];
        let steps = if submission.is_some() {
            &with_submission[..]
        } else {
            &with_submission[1..]
        };

        let batch = self
            .store
            .change_batch_in_steps(&idempotency, &context, id, &[], steps)
            .await?;
        self.wake_worker.notify_one();
        Ok(batch)
    }

    /// The reasons why a case cannot join a batch that has its licence, apart from those that the batch itself finds.
    pub(crate) async fn find_obstacles_to_joining(
        &self,
        tenant: &Tenant,
        batch: &Batch,
        case: &Case,
    ) -> Result<Vec<FieldFault>, Error> {
        let today = self.clock.today_in_china();
        let joined = [Case {
            batch: Some(batch.id),
            ..case.clone()
        }];
        let mut problems = find_pending_refusals(batch, &joined, &self.callers.authorities());

        if case.state == State::Ready {
            problems.extend(
                self.find_submission_problems(tenant, &[case.id], today)
                    .await?,
            );
            problems.extend(
                self.find_problems_since_application(tenant, std::slice::from_ref(case))
                    .await?,
            );
        }
        Ok(problems)
    }

    /// Reads the cases of a batch, without their documents. Returns none if the batch is licensed or cancelled.
    async fn find_cases_awaiting_licence(
        &self,
        tenant: &Tenant,
        batch_id: Uuid,
    ) -> Result<Vec<Case>, Error> {
        let batch = self.store.find_batch(tenant, batch_id).await?;
        let ids: Vec<Uuid> = batch
            .iter()
            .filter(|batch| matches!(batch.state, BatchState::Open | BatchState::Submitted))
            .flat_map(|batch| &batch.lines)
            .map(|line| line.case)
            .collect();

        let mut cases = self
            .case_store
            .find_cases_without_documents(tenant, &ids)
            .await?;
        cases.retain(|case| case.batch == Some(batch_id));
        Ok(cases)
    }

    /// Returns the problems of a licence that was issued before its batch was submitted here. The application was then made by
    /// the day of issue, so the cases must have been ready on that day.
    async fn find_problems_on_day_of_issue(
        &self,
        tenant: &Tenant,
        cases: &[Case],
        issued_on: Date,
    ) -> Result<Vec<FieldFault>, Error> {
        let was_submitted_after_issue = |case: &Case| {
            case.applied_on
                .is_none_or(|applied_on| applied_on > issued_on)
        };
        if !cases.iter().any(was_submitted_after_issue) {
            return Ok(Vec::new());
        }

        let remaining: Vec<Uuid> = cases.iter().map(|case| case.id).collect();
        self.find_submission_problems(tenant, &remaining, issued_on)
            .await
    }
}

/// Checks a licence against its batch and the batch's cases.
///
/// A licence may be dated before its batch was submitted here, if the cases were ready on that day. Only if they were not does the
/// day of submission count as its earliest allowed date.
fn find_licence_problems(
    batch: &Batch,
    cases: &[Case],
    licence: &RecordedLicence,
    is_backdating_allowed: bool,
    today: Date,
) -> Vec<FieldFault> {
    let in_batch = || cases.iter().filter(|case| case.batch == Some(batch.id));
    let applied = in_batch()
        .find_map(|case| case.applied_on)
        .filter(|_| !is_backdating_allowed);

    let mut problems = batch.find_licence_problems(licence, applied, today);
    problems.extend(find_unready_cases(batch, cases));
    problems.extend(in_batch().filter_map(|case| check_licence_covers_trip(case, licence)));
    problems
}

/// Returns a problem for each car that an authority's officer has proposed to refuse. Such a car would get no certificate.
fn find_pending_refusals(
    batch: &Batch,
    cases: &[Case],
    authorities: &Authorities,
) -> Vec<FieldFault> {
    cases
        .iter()
        .filter(|case| case.batch == Some(batch.id))
        .filter(|case| authorities.find_proposed_outcome(case) == Some(DecisionOutcome::Refused))
        .map(|case| {
            FieldFault::car_not_ready(
                case.vin.ending(),
                format!(
                    "an authority has proposed to refuse case {}: \
                 its officers must confirm or drop that first",
                    case.id
                ),
            )
        })
        .collect()
}
