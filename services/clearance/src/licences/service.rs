//! Use cases of licence batches: create, add cases, submit, record the licence and cancel.

mod correction;
mod removal;
pub(crate) mod requests;
mod submission_check;

use std::sync::Arc;

use time::Date;
use tokio::sync::Notify;
use tongguan_access::Caller;
use tongguan_rpc::Tasks;
use tongguan_vocabulary::{Clock, Ids, Tenant, latest_licence_end_date};
use uuid::Uuid;

use crate::cases::domain::case::{Licence, PermissionObstacle};
use crate::cases::domain::{Case, Event, State, checks};
use crate::cases::service::callers::Callers;
use crate::cases::service::judge::Judge;
use crate::cases::service::rights::{ensure_exporter_of_record, ensure_visible};
use crate::cases::store::{AuditEvent, CaseStore};
use crate::error::Error;
use crate::licences::domain::{Batch, BatchState, LicenceScheduleLine, RecordedLicence};
use crate::licences::store::{BatchChange, LicenceStore};
use crate::peers::PeerClients;
use requests::{
    AddToBatchRequest, CancelBatchRequest, LicenceInput, NewBatch, RecordLicenceRequest,
};

/// The use cases of licence batches.
pub(crate) struct Licences {
    pub(crate) store: LicenceStore,
    pub(crate) case_store: CaseStore,
    pub(crate) callers: Arc<Callers>,
    pub(crate) judge: Arc<Judge>,
    pub(crate) peers: PeerClients,
    pub(crate) clock: Clock,
    pub(crate) ids: Ids,
    pub(crate) tasks: Tasks,
    /// Wakes the worker at once.
    pub(crate) wake_worker: Arc<Notify>,
}

impl Licences {
    /// Creates an open licence batch for the caller's company, with its first cases.
    pub(crate) async fn create_batch(
        &self,
        caller: &Caller,
        (request_id, request): (String, NewBatch),
    ) -> Result<Batch, Error> {
        let exporter = caller
            .organisation
            .clone()
            .ok_or_else(|| Error::NotExporterOfRecord {
                exporter: "of the batch".to_owned(),
            })?;
        let context = self.callers.change_context(caller);
        let idempotency =
            self.callers
                .idempotent_request(caller, "CreateLicenceBatch", &request_id, &request);

        let batch = Batch::open(
            self.ids.next(),
            exporter,
            request.commodity_code,
            request.destination,
            request.declared_quantity,
            context.at,
        );

        let store = self.store.clone();
        let cases = request.cases;
        let caller = caller.clone();
        let created = async move {
            let change = |batch: &mut Batch, cases: &mut [Case]| {
                add_visible_cases_to_batch(&caller, batch, cases)
            };
            store
                .create_batch(&idempotency, &context, &batch, &cases, &change)
                .await
        };

        self.tasks.run_to_completion(created).await
    }

    /// Adds cases to an open licence batch of the caller. If one of them cannot join, none is added.
    pub(crate) async fn add_to_batch(
        &self,
        caller: &Caller,
        request: AddToBatchRequest,
    ) -> Result<Batch, Error> {
        let AddToBatchRequest {
            request_id,
            batch_id,
            case_ids,
        } = request;

        let context = self.callers.change_context(caller);
        let idempotency = self.callers.idempotent_request(
            caller,
            "AddToLicenceBatch",
            &request_id,
            &(batch_id, &case_ids),
        );

        let store = self.store.clone();
        let caller = caller.clone();
        let adding = async move {
            let added_ids = case_ids.clone();
            let change = |batch: &mut Batch, batch_cases: &mut [Case]| {
                ensure_own_batch(&caller, batch)?;
                ensure_state(batch, BatchState::Open, "AddToLicenceBatch")?;
                batch.drop_schedule_lines_of_departed_cases(batch_cases);

                // `batch_cases` also contains the cases that are already in the batch.
                let mut added: Vec<Case> = batch_cases
                    .iter()
                    .filter(|case| added_ids.contains(&case.id))
                    .cloned()
                    .collect();
                let event = add_visible_cases_to_batch(&caller, batch, &mut added)?;

                for case in added {
                    if let Some(outdated) = batch_cases.iter_mut().find(|other| other.id == case.id)
                    {
                        *outdated = case;
                    }
                }
                Ok(event)
            };
            store
                .change_batch(&idempotency, &context, batch_id, &case_ids, &change)
                .await
        };

        self.tasks.run_to_completion(adding).await
    }

    /// Submits a full batch as the application for its licence. Fails unless every case is still READY when judged for today.
    pub(crate) async fn submit_batch(
        &self,
        caller: &Caller,
        (request_id, batch_id): (String, Uuid),
    ) -> Result<Batch, Error> {
        let context = self.callers.change_context(caller);
        let idempotency =
            self.callers
                .idempotent_request(caller, "SubmitLicenceBatch", &request_id, &batch_id);

        let today = self.clock.today_in_china();
        let submission = self.check_submission(caller, batch_id, today).await?;

        let store = self.store.clone();
        let submitting = async move {
            let submit = |batch: &mut Batch, cases: &mut [Case]| submission.submit(batch, cases);
            store
                .change_batch(&idempotency, &context, batch_id, &[], &submit)
                .await
        };

        self.tasks.run_to_completion(submitting).await
    }

    /// Copies the current trips of a batch's cases into its lines, on which its warnings rest.
    pub(crate) async fn update_shipments(&self, caller: &Caller, id: Uuid) -> Result<(), Error> {
        let context = self.callers.change_context(caller);
        let idempotency = self
            .callers
            .idempotent_request(caller, "UpdateContract", "", &());

        let update = |batch: &mut Batch, cases: &mut [Case]| {
            batch.update_shipments(cases);
            Ok(None)
        };
        self.store
            .change_batch(&idempotency, &context, id, &[], &update)
            .await?;
        Ok(())
    }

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
        let schedule = self
            .find_schedule_awaiting_licence(&context.tenant, id)
            .await?;
        let date_problems = if record.issued < today {
            self.find_problems_on_day_of_issue(&context.tenant, &schedule, record.issued)
                .await?
        } else {
            Vec::new()
        };
        let banned_cars = self
            .find_newly_banned_cars(&context.tenant, &schedule, today)
            .await?;
        let objection = self
            .check_licence_number_of_other_tenant(caller, id, &record)
            .await?;

        let store = self.store.clone();
        let recorded = async move {
            let submit = |batch: &mut Batch, cases: &mut [Case]| match &submission {
                Some(submission) if batch.state == BatchState::Open => {
                    submission.submit(batch, cases)
                }
                _ => Ok(None),
            };
            let license = |batch: &mut Batch, cases: &mut [Case]| {
                ensure_state(batch, BatchState::Submitted, "RecordLicence")?;
                if let Some(objection) = &objection {
                    return Err(objection.clone().into());
                }

                let licence = RecordedLicence {
                    number: record.number.clone(),
                    issuer: record.issuer.clone(),
                    issued: record.issued,
                    valid_until: record
                        .valid_until
                        .unwrap_or_else(|| latest_licence_end_date(record.issued)),
                    quantity: record.quantity,
                    simulated: record.simulated,
                };

                // A licence may be dated before its batch was submitted here, if the cases were ready on that day. Only if they
                // were not does the day of submission count as its earliest allowed date.
                let applied = cases
                    .first()
                    .and_then(|case| case.applied_on)
                    .filter(|_| !date_problems.is_empty());
                let mut problems = batch.find_licence_problems(&licence, applied, today);
                problems.extend(find_unready_cases(batch, cases));
                problems.extend(
                    cases
                        .iter()
                        .filter_map(|case| check_licence_covers_trip(case, &licence)),
                );
                problems.extend(date_problems.iter().cloned());
                problems.extend(banned_cars.iter().cloned());
                if !problems.is_empty() {
                    return Err(Error::LicenceRule { problems });
                }

                for case in cases.iter_mut() {
                    case.apply_event(Event::LicenceRecorded)?;
                    // The application cannot have been later than the licence.
                    case.applied_on = case.applied_on.min(Some(licence.issued));
                    case.licence = Some(Licence {
                        number: licence.number.clone(),
                        valid_until: licence.valid_until,
                        simulated: licence.simulated,
                        office: context.office.clone(),
                    });
                }

                batch.state = BatchState::Licensed;
                batch.licence = Some(licence);
                Ok(Some(AuditEvent::with_reason("LICENSED", &record.number)))
            };
            let with_submission: [BatchChange<'_>; 2] = [&submit, &license];
            let steps = if submission.is_some() {
                &with_submission[..]
            } else {
                &with_submission[1..]
            };
            store
                .change_batch_in_steps(&idempotency, &context, id, &[], steps)
                .await
        };

        let batch = self.tasks.run_to_completion(recorded).await?;
        self.wake_worker.notify_one();
        Ok(batch)
    }

    /// Returns an obstacle if another tenant has already recorded this licence number, because only an authority's officer may
    /// record it again. Without an authority two officers may: each call notes its officer in the batch, and the second one
    /// passes.
    async fn check_licence_number_of_other_tenant(
        &self,
        caller: &Caller,
        id: Uuid,
        record: &LicenceInput,
    ) -> Result<Option<PermissionObstacle>, Error> {
        let number = &record.number;
        let authorities = self.callers.authorities();
        // A simulated licence has no official number.
        if record.simulated
            || authorities.is_authority(caller.home_tenant())
            || !self
                .store
                .is_licence_number_used_elsewhere(&caller.tenant, number)
                .await?
        {
            return Ok(None);
        }

        let matter = format!("another tenant has recorded the licence number {number}");
        if authorities.has_authority_for(&caller.tenant) {
            return Ok(Some(PermissionObstacle::AuthorityRequired { matter }));
        }
        if !caller.person {
            return Err(Error::PersonRequired);
        }

        let note_officer = |batch: &mut Batch, _: &mut [Case]| {
            let officers = batch.vouched_numbers.entry(number.clone()).or_default();
            officers.insert(caller.subject.clone());
            Ok(None)
        };
        let idempotency = self
            .callers
            .idempotent_request(caller, "RecordLicence", "", &());
        let batch = self
            .store
            .change_batch(
                &idempotency,
                &self.callers.change_context(caller),
                id,
                &[],
                &note_officer,
            )
            .await?;

        let officers = batch.vouched_numbers.get(number);
        let is_confirmed = officers.is_some_and(|officers| officers.len() >= 2);
        Ok((!is_confirmed).then_some(PermissionObstacle::SecondRecordingRequired { matter }))
    }

    /// Reads the licence schedule of a batch. Returns no lines if the batch is licensed or cancelled.
    async fn find_schedule_awaiting_licence(
        &self,
        tenant: &Tenant,
        batch_id: Uuid,
    ) -> Result<Vec<LicenceScheduleLine>, Error> {
        let batch = self.store.find_batch(tenant, batch_id).await?;
        Ok(batch
            .filter(|batch| matches!(batch.state, BatchState::Open | BatchState::Submitted))
            .map(|batch| batch.lines)
            .unwrap_or_default())
    }

    /// Returns the problems of a licence that was issued before its batch was submitted here. The application was then made by
    /// the day of issue, so the cases must have been ready on that day.
    async fn find_problems_on_day_of_issue(
        &self,
        tenant: &Tenant,
        schedule: &[LicenceScheduleLine],
        issued_on: Date,
    ) -> Result<Vec<String>, Error> {
        let case_ids: Vec<Uuid> = schedule.iter().map(|line| line.case).collect();
        let cases = self
            .case_store
            .find_cases_without_documents(tenant, &case_ids)
            .await?;

        let was_submitted_after_issue = |case: &Case| {
            case.applied_on
                .is_none_or(|applied_on| applied_on > issued_on)
        };
        if !cases.iter().any(was_submitted_after_issue) {
            return Ok(Vec::new());
        }

        self.find_submission_problems(tenant, &case_ids, issued_on)
            .await
    }

    /// Cancels a batch that has no licence yet, and frees its cases for another one.
    pub(crate) async fn cancel_batch(
        &self,
        caller: &Caller,
        request: CancelBatchRequest,
    ) -> Result<Batch, Error> {
        let CancelBatchRequest {
            request_id,
            batch_id,
            reason,
        } = request;

        let context = self.callers.change_context(caller);
        let idempotency = self.callers.idempotent_request(
            caller,
            "CancelLicenceBatch",
            &request_id,
            &(batch_id, &reason),
        );

        let store = self.store.clone();
        let caller = caller.clone();
        let cancelling = async move {
            let change = |batch: &mut Batch, cases: &mut [Case]| {
                ensure_own_batch(&caller, batch)?;
                if !matches!(batch.state, BatchState::Open | BatchState::Submitted) {
                    return Err(illegal_step_error(batch, "CancelLicenceBatch"));
                }

                for case in cases.iter_mut().filter(|case| case.batch == Some(batch.id)) {
                    case.batch = None;
                    case.applied_on = None;
                }
                batch.state = BatchState::Cancelled;
                batch.cancelled_because.clone_from(&reason);
                Ok(Some(AuditEvent::with_reason("UNBATCHED", &reason)))
            };
            store
                .change_batch(&idempotency, &context, batch_id, &[], &change)
                .await
        };

        self.tasks.run_to_completion(cancelling).await
    }

    /// Reads a licence batch. It counts as not found if the caller may not see its exporter, or is an agent that handles none of
    /// its cases.
    pub(crate) async fn get_batch(&self, caller: &Caller, id: Uuid) -> Result<Batch, Error> {
        let batch = self
            .store
            .find_batch(&caller.tenant, id)
            .await?
            .ok_or(Error::BatchNotFound { id })?;

        let cases = batch.lines.iter().map(|line| line.case).collect();
        if !self
            .callers
            .may_read_record(caller, &batch.exporter, cases)
            .await?
        {
            return Err(Error::BatchNotFound { id });
        }
        Ok(batch)
    }

    /// Like [`Licences::get_batch`]. An agent gets only the lines of the cases that it handles.
    pub(crate) async fn get_visible_part_of_batch(
        &self,
        caller: &Caller,
        id: Uuid,
    ) -> Result<Batch, Error> {
        let mut batch = self.get_batch(caller, id).await?;
        batch.lines = self
            .callers
            .retain_visible_to_agent(caller, batch.lines, |line| line.case)
            .await?;
        Ok(batch)
    }
}

/// Fails unless the caller is the batch's exporter of record. Other exporters in the same tenant get NotFound.
fn ensure_own_batch(caller: &Caller, batch: &Batch) -> Result<(), Error> {
    if !caller.can_see_party(&batch.exporter) {
        return Err(Error::BatchNotFound { id: batch.id });
    }
    ensure_exporter_of_record(caller, &batch.exporter)
}

/// Adds the cases to the batch and links them to it, all or none. A case that the caller may not see counts as not found.
fn add_visible_cases_to_batch(
    caller: &Caller,
    batch: &mut Batch,
    cases: &mut [Case],
) -> Result<Option<AuditEvent>, Error> {
    if let Some(hidden) = cases
        .iter()
        .find(|case| ensure_visible(caller, case).is_err())
    {
        return Err(Error::CaseNotFound { id: hidden.id });
    }

    batch
        .add_cases(cases)
        .map_err(|problems| Error::BatchRule { problems })?;
    for case in cases.iter_mut() {
        case.batch = Some(batch.id);
    }
    Ok(Some(AuditEvent::with_reason(
        "BATCHED",
        &batch.id.to_string(),
    )))
}

/// Returns a problem for each case that is no longer READY or no longer in the batch.
fn find_unready_cases(batch: &Batch, cases: &[Case]) -> Vec<String> {
    cases
        .iter()
        .filter(|case| case.state != State::Ready || case.batch != Some(batch.id))
        .map(|case| {
            let now = match case.state {
                State::Ready => "no longer in the batch".to_owned(),
                state => format!("{state} now"),
            };
            let is_unbatched = case.state == State::Ready && case.batch.is_none();
            let remedy = match batch.state {
                BatchState::Open if is_unbatched => "add it again",
                BatchState::Open => "add another case in its place, or cancel the batch",
                _ => "cancel the batch and form another",
            };
            format!("case {} is {now}: {remedy}", case.id)
        })
        .collect()
}

/// Returns the problem if the licence ends too early for the planned trip of a case.
fn check_licence_covers_trip(case: &Case, licence: &RecordedLicence) -> Option<String> {
    let contradiction = checks::check_licence_covers_departure(&case.trip, licence.valid_until)?;
    Some(format!(
        "case {}: {}; give its contract a departure that fits, or cancel the batch and apply later",
        case.id, contradiction.en
    ))
}

fn ensure_state(batch: &Batch, state: BatchState, step: &'static str) -> Result<(), Error> {
    if batch.state == state {
        Ok(())
    } else {
        Err(illegal_step_error(batch, step))
    }
}

fn illegal_step_error(batch: &Batch, step: &'static str) -> Error {
    Error::BatchIllegal {
        state: batch.state.as_str(),
        step,
        legal: batch.state.allowed_rpcs(),
    }
}
