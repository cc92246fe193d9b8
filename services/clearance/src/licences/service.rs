//! Use cases of licence batches: create, add cases, submit, cancel and read.

mod correction;
mod lapsed_papers;
mod numbers;
mod recording;
mod removal;
pub(crate) mod requests;
mod returning;
mod submission_check;

use std::sync::Arc;

use tokio::sync::Notify;
use tongguan_access::Caller;
use tongguan_storage::IdempotentRequest;
use tongguan_vocabulary::{Clock, FieldFault, Ids};
use uuid::Uuid;

use crate::cases::error::CaseError;
use crate::cases::service::callers::Callers;
use crate::cases::service::judge::Judge;
use crate::cases::service::rights::{ensure_exporter_of_record, ensure_visible};
use crate::cases::store::{AuditEvent, CaseStore};
use crate::domain::cases::{Case, State};
use crate::domain::licences::{Batch, BatchState};
use crate::error::Error;
use crate::licences::error::LicenceError;
use crate::licences::store::LicenceStore;
use crate::licences::store::{ensure_state, illegal_step_error};
use requests::{AddToBatchRequest, BatchStepRequest, NewBatch};

/// The use cases of licence batches.
pub(crate) struct Licences {
    pub(crate) store: LicenceStore,
    pub(crate) case_store: CaseStore,
    pub(crate) callers: Arc<Callers>,
    pub(crate) judge: Arc<Judge>,
    pub(crate) clock: Clock,
    pub(crate) ids: Ids,
    /// Wakes the worker at once.
    pub(crate) wake_worker: Arc<Notify>,
}

impl Licences {
    /// Creates an open licence batch for the caller's company, with its first cases.
    pub(crate) async fn create_batch(
        &self,
        caller: &Caller,
        request_id: &str,
        request: NewBatch,
    ) -> Result<Batch, Error> {
        let exporter =
            caller
                .organisation
                .clone()
                .ok_or_else(|| CaseError::NotExporterOfRecord {
                    exporter: "of the batch".to_owned(),
                })?;
        let context = self.callers.change_context(caller);

        let batch = Batch::open(
            self.ids.next(),
            exporter,
            request.commodity_code,
            request.destination,
            request.cases.len() as u32,
            context.at,
        );

        let idempotency = self.key_of_formed_batch(caller, request_id, batch.id);
        let cases = request.cases;
        let change = |batch: &mut Batch, cases: &mut [Case]| {
            add_visible_cases_to_batch(caller, batch, cases)
        };

        self.store
            .create_batch(&idempotency, &context, &batch, &cases, &change)
            .await
    }

    /// The batch as it was created, if an earlier call with this request id created it.
    pub(crate) async fn find_formed_batch(
        &self,
        caller: &Caller,
        request_id: &str,
        batch_id: Uuid,
    ) -> Result<Option<Batch>, Error> {
        let key = self.key_of_formed_batch(caller, request_id, batch_id);
        Ok(key.find_answer(&self.case_store.db).await?)
    }

    fn key_of_formed_batch(
        &self,
        caller: &Caller,
        request_id: &str,
        batch_id: Uuid,
    ) -> IdempotentRequest {
        self.callers
            .idempotent_part(caller, "FormLicenceBatch", request_id, batch_id)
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

        let change = |batch: &mut Batch, batch_cases: &mut [Case]| {
            ensure_own_batch(caller, batch)?;
            ensure_state(batch, BatchState::Open, "AddToLicenceBatch")?;
            batch.drop_schedule_lines_of_departed_cases(batch_cases);

            // `batch_cases` also contains the cases that are already in the batch.
            let mut added: Vec<Case> = batch_cases
                .iter()
                .filter(|case| case_ids.contains(&case.id))
                .cloned()
                .collect();
            batch.make_room_for(&added);
            let event = add_visible_cases_to_batch(caller, batch, &mut added)?;

            for case in added {
                if let Some(outdated) = batch_cases.iter_mut().find(|other| other.id == case.id) {
                    *outdated = case;
                }
            }
            Ok(event)
        };

        self.store
            .change_batch(&idempotency, &context, batch_id, &case_ids, &change)
            .await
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

        let submit = |batch: &mut Batch, cases: &mut [Case]| submission.submit(batch, cases);

        self.store
            .change_batch(&idempotency, &context, batch_id, &[], &submit)
            .await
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

    /// Cancels a batch that has no licence yet, and frees its cases for another one.
    pub(crate) async fn cancel_batch(
        &self,
        caller: &Caller,
        request: BatchStepRequest,
    ) -> Result<Batch, Error> {
        let BatchStepRequest {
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

        let change = |batch: &mut Batch, cases: &mut [Case]| {
            ensure_own_batch(caller, batch)?;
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

        self.store
            .change_batch(&idempotency, &context, batch_id, &[], &change)
            .await
    }

    /// Reads a licence batch. It counts as not found if the caller may not see its exporter, or is an agent that handles none of
    /// its cases.
    pub(crate) async fn get_batch(&self, caller: &Caller, id: Uuid) -> Result<Batch, Error> {
        let batch = self
            .store
            .find_batch(&caller.tenant, id)
            .await?
            .ok_or(LicenceError::BatchNotFound { id })?;

        let cases = batch.lines.iter().map(|line| line.case).collect();
        if !self
            .callers
            .may_read_record(caller, &batch.exporter, cases)
            .await?
        {
            return Err(LicenceError::BatchNotFound { id }.into());
        }
        Ok(batch)
    }

    /// Like [`Licences::get_batch`]. An agent gets only the lines of the cases that it handles, and no text about others.
    pub(crate) async fn get_visible_part_of_batch(
        &self,
        caller: &Caller,
        id: Uuid,
    ) -> Result<Batch, Error> {
        let mut batch = self.get_batch(caller, id).await?;
        let line_count = batch.lines.len();
        batch.lines = self
            .callers
            .retain_visible_to_agent(caller, batch.lines, |line| line.case)
            .await?;

        // A return takes the lines of refused cars away, so even an agent who has all that remain may not have had them all.
        // Version 0.4.0 did not count them.
        if !caller.can_see_party(&batch.exporter)
            && let Some(returned) = &mut batch.returned
            && (returned.line_count == 0 || batch.lines.len() < line_count.max(returned.line_count))
        {
            returned.reason.clear();
        }
        if batch.lines.len() < line_count {
            batch.cancelled_because.clear();
        }
        Ok(batch)
    }
}

/// Fails unless the caller is the batch's exporter of record. Other exporters in the same tenant get NotFound.
fn ensure_own_batch(caller: &Caller, batch: &Batch) -> Result<(), Error> {
    if !caller.can_see_party(&batch.exporter) {
        return Err(LicenceError::BatchNotFound { id: batch.id }.into());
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
        return Err(CaseError::NotFound { id: hidden.id }.into());
    }

    batch
        .add_cases(cases)
        .map_err(|problems| LicenceError::BatchRule { problems })?;
    for case in cases.iter_mut() {
        case.batch = Some(batch.id);
    }
    Ok(Some(AuditEvent::with_reason(
        "BATCHED",
        &batch.id.to_string(),
    )))
}

/// Returns a problem for each case of the schedule that is no longer READY or no longer in the batch.
fn find_unready_cases(batch: &Batch, cases: &[Case]) -> Vec<FieldFault> {
    cases
        .iter()
        .filter(|case| batch.lines.iter().any(|line| line.case == case.id))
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
            FieldFault::car_not_ready(
                case.vin.ending(),
                format!("case {} is {now}: {remedy}", case.id),
            )
        })
        .collect()
}
