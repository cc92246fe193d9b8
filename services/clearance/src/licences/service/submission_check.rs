//! Checks the cases of a batch once more, before it is submitted or licensed.

use time::{Date, OffsetDateTime};
use tongguan_access::Caller;
use tongguan_vocabulary::{FieldFault, Tenant, Vin};
use uuid::Uuid;

use super::{Licences, ensure_own_batch, ensure_state, find_unready_cases};
use crate::cases::error::CaseError;
use crate::cases::service::judge::application::Application;
use crate::cases::store::AuditEvent;
use crate::cases::store::exports::ExportGate;
use crate::domain::cases::Case;
use crate::domain::licences::{Batch, BatchState};
use crate::error::Error;
use crate::licences::error::LicenceError;

/// The submission of a batch whose cases were judged for its day.
pub(super) struct CheckedSubmission {
    caller: Caller,
    at: OffsetDateTime,
    day: Date,
    case_ids: Vec<Uuid>,
    problems: Vec<FieldFault>,
}

impl CheckedSubmission {
    pub(super) fn submit(
        &self,
        batch: &mut Batch,
        cases: &mut [Case],
    ) -> Result<Option<AuditEvent>, Error> {
        ensure_own_batch(&self.caller, batch)?;
        ensure_state(batch, BatchState::Open, "SubmitLicenceBatch")?;

        let mut problems = Vec::from_iter(batch.find_submission_problem(&self.case_ids));
        problems.extend(find_unready_cases(batch, cases));
        problems.extend(self.problems.iter().cloned());
        if !problems.is_empty() {
            return Err(LicenceError::BatchRule { problems }.into());
        }

        for case in cases.iter_mut() {
            case.applied_on = Some(self.day);
        }
        batch.state = BatchState::Submitted;
        batch.submitted_at = Some(self.at);
        Ok(Some(AuditEvent::with_reason(
            "BATCH_SUBMITTED",
            &batch.id.to_string(),
        )))
    }
}

impl Licences {
    /// Judges the cases of an open batch for the day of its submission. That is the application for the licence, so cases that were
    /// decided for another date must be ready then.
    pub(super) async fn check_submission(
        &self,
        caller: &Caller,
        batch_id: Uuid,
        day: Date,
    ) -> Result<CheckedSubmission, Error> {
        let tenant = &caller.tenant;
        let case_ids: Vec<Uuid> = match self.store.find_batch(tenant, batch_id).await? {
            Some(batch) if batch.state == BatchState::Open => {
                ensure_own_batch(caller, &batch)?;
                batch.lines.iter().map(|line| line.case).collect()
            }
            _ => Vec::new(),
        };

        Ok(CheckedSubmission {
            problems: self
                .find_submission_problems(tenant, &case_ids, day)
                .await?,
            caller: caller.clone(),
            at: self.clock.now(),
            day,
            case_ids,
        })
    }

    /// A licence shows that its application was made by its day of issue. That day counts if the cars may no longer apply today.
    pub(super) async fn check_submission_with_licence(
        &self,
        caller: &Caller,
        batch_id: Uuid,
        issued_on: Date,
    ) -> Result<CheckedSubmission, Error> {
        let today = self.clock.today_in_china();
        let submission = self.check_submission(caller, batch_id, today).await?;
        if submission.problems.is_empty() || issued_on >= today {
            return Ok(submission);
        }
        self.check_submission(caller, batch_id, issued_on).await
    }

    /// Reasons why these cases cannot be applied for on this day. A vehicle may have left meanwhile.
    pub(crate) async fn find_submission_problems(
        &self,
        tenant: &Tenant,
        cases: &[Uuid],
        day: Date,
    ) -> Result<Vec<FieldFault>, Error> {
        let cases = self
            .case_store
            .find_cases_without_decisions(tenant, cases)
            .await?;
        let vins: Vec<Vin> = cases.iter().map(|case| case.vin).collect();
        let exported = self
            .case_store
            .find_exported_vehicles(tenant, &vins, ExportGate::Certificate)
            .await?;
        let not_ready = |case: &Case, reason: String| {
            let description = format!("case {} is not READY on {day}: {reason}", case.id);
            FieldFault::car_not_ready(case.vin.ending(), description)
        };

        let mut problems = Vec::new();
        for (case, _) in cases
            .iter()
            .zip(exported)
            .filter(|(_, is_exported)| *is_exported)
        {
            problems.push(not_ready(
                case,
                CaseError::VehicleExported { vin: case.vin }.to_string(),
            ));
        }

        let mut objected = Vec::new();
        for (case, judgement) in self
            .judge
            .judge_ready_cars(tenant, &cases, Application::On(day))
            .await?
        {
            if let Err(change) = judgement?.approve(&case) {
                let remedy = match case.trip.application_date {
                    Some(planned) if planned > day => format!("; it was decided for {planned}"),
                    _ if change.bans_export || day < self.clock.today_in_china() => String::new(),
                    _ => "; submit the case again for a new decision".to_owned(),
                };
                problems.push(not_ready(&case, format!("{}{remedy}", change.reason)));
                objected.push(case.vin);
            }
        }
        self.judge.request_reevaluation(tenant, objected).await;
        Ok(problems)
    }

    /// Returns one problem for each READY case against which something has stood since its application.
    pub(crate) async fn find_problems_since_application(
        &self,
        tenant: &Tenant,
        cases: &[Case],
    ) -> Result<Vec<FieldFault>, Error> {
        let mut problems = Vec::new();
        let mut objected = Vec::new();
        for (case, judgement) in self
            .judge
            .judge_ready_cars(tenant, cases, Application::Granted)
            .await?
        {
            let Err(change) = judgement?.approve(&case) else {
                continue;
            };

            let (state, remedy) = if change.bans_export {
                ("may no longer leave", "cancel the batch and form another")
            } else {
                (
                    "needs a new decision",
                    "submit it again, or record a licence for the other cars once it has left the batch",
                )
            };
            let description = format!("case {} {state}: {}; {remedy}", case.id, change.reason);
            problems.push(FieldFault::car_not_ready(case.vin.ending(), description));
            objected.push(case.vin);
        }
        self.judge.request_reevaluation(tenant, objected).await;
        Ok(problems)
    }
}
