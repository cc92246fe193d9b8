//! Checks the cases of a batch once more, before it is submitted or licensed.

use time::{Date, OffsetDateTime};
use tongguan_access::Caller;
use tongguan_vocabulary::{FieldFault, Tenant, Vin};
use uuid::Uuid;

use super::{Licences, ensure_own_batch, ensure_state, find_unready_cases};
use crate::cases::domain::evidence::VehicleEvidence;
use crate::cases::domain::{Case, State};
use crate::cases::service::judge::judging::Purpose;
use crate::cases::service::judge::reevaluation::Reevaluation;
use crate::cases::store::AuditEvent;
use crate::cases::store::exports::ExportGate;
use crate::error::Error;
use crate::licences::domain::{Batch, BatchState, LicenceScheduleLine};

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
            return Err(Error::BatchRule { problems });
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

    /// Reasons why these cases cannot be submitted on this date. A vehicle may have left meanwhile. The rules are evaluated again
    /// for cases decided for another date or trip, or whose exporter's compliance status changed.
    pub(crate) async fn find_submission_problems(
        &self,
        tenant: &Tenant,
        cases: &[Uuid],
        day: Date,
    ) -> Result<Vec<FieldFault>, Error> {
        let cases = self
            .case_store
            .find_cases_without_documents(tenant, cases)
            .await?;
        let vins: Vec<Vin> = cases.iter().map(|case| case.vin).collect();
        let exported = self
            .case_store
            .find_exported_vehicles(tenant, &vins, ExportGate::Certificate)
            .await?;

        let mut problems = Vec::new();
        for (case, is_exported) in cases.iter().zip(exported) {
            if is_exported {
                let reason = Error::VehicleExported { vin: case.vin };
                problems.push(FieldFault::car_not_ready(
                    case.vin.ending(),
                    format!("case {} is not READY on {day}: {reason}", case.id),
                ));
            }
        }

        let case_refs: Vec<&Case> = cases.iter().collect();
        let compliance_statuses = self
            .case_store
            .find_compliance_of_cases(tenant, &case_refs)
            .await?;
        let terms = self.judge.sales.find_terms(tenant, &case_refs).await?;
        let changed: Vec<Uuid> = cases
            .into_iter()
            .zip(compliance_statuses.into_iter().zip(terms))
            .filter(|(case, (compliance, terms))| {
                case.application_date() != Some(day)
                    || case.has_unjudged_trip
                    || case.compliance != *compliance
                    || case.admitted_bars != terms.admitted_bars
            })
            .map(|(case, _)| case.id)
            .collect();
        if changed.is_empty() {
            return Ok(problems);
        }

        let mut changed = self.case_store.find_cases(tenant, &changed).await?;
        for case in &mut changed {
            case.applied_on = Some(day);
        }

        let case_refs: Vec<&Case> = changed.iter().collect();
        let (current, in_force) = self
            .judge
            .read_current_evidence(tenant, &case_refs, Purpose::Review)
            .await?;
        let results = self
            .judge
            .compute_reevaluations(tenant, &case_refs, current, &in_force, day)
            .await;
        for (case, result) in changed.iter().zip(results) {
            if let Reevaluation::Invalid(change) = result? {
                let reason = change.reason;
                problems.push(FieldFault::car_not_ready(
                    case.vin.ending(),
                    format!("case {} is not READY on {day}: {reason}", case.id),
                ));
            }
        }
        Ok(problems)
    }

    /// Returns one problem for each READY case whose car the registry has banned since the decision, for example as stolen.
    ///
    /// Returns nothing while the registry is down: the final check before the certificate asks it again.
    pub(crate) async fn find_newly_banned_cars(
        &self,
        tenant: &Tenant,
        schedule: &[LicenceScheduleLine],
        day: Date,
    ) -> Result<Vec<FieldFault>, Error> {
        if schedule.is_empty() {
            return Ok(Vec::new());
        }

        let vins: Vec<Vin> = schedule.iter().map(|line| line.vin).collect();
        let Ok(vehicles) = self.peers.get_vehicles(tenant, &vins).await else {
            return Ok(Vec::new());
        };

        let mut problems = Vec::new();
        for (line, vehicle) in schedule.iter().zip(&vehicles) {
            // Few cars have an entry, so few are judged here. All are judged before their certificates.
            if !vehicle.as_ref().is_some_and(has_restricting_registry_entry) {
                continue;
            }
            let case = self.case_store.find_case(tenant, line.case).await?;
            let Some(case) = case.filter(|case| case.state == State::Ready) else {
                continue;
            };

            let ban = match self.judge.judge_for_action(tenant, &case, day).await {
                Err(Error::Peer(_outage)) => None,
                judgement => judgement?.find_ban(),
            };
            problems.extend(ban.map(|ban| {
                FieldFault::car_not_ready(
                    case.vin.ending(),
                    format!(
                        "case {} may no longer leave: {ban}; cancel the batch and form another",
                        case.id
                    ),
                )
            }));
        }
        Ok(problems)
    }
}

/// Returns true if the registry has any entry that could forbid the export.
fn has_restricting_registry_entry(vehicle: &VehicleEvidence) -> bool {
    !vehicle.prohibitions.is_empty()
        || !vehicle.encumbrances.is_empty()
        || !vehicle.export_bans.is_empty()
        || vehicle.deregistered.is_some()
}
