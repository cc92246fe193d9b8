//! Decisions by people: officers decide what the rules leave open, two people override the engine, and officers revoke.

use std::sync::Arc;

use tokio::sync::Notify;
use tongguan_access::Caller;
use tongguan_storage::IdempotentRequest;
use tongguan_vocabulary::{Clock, Ids, Tenant};
use uuid::Uuid;

use crate::cases::error::CaseError;
use crate::cases::service::callers::Callers;
use crate::cases::service::judge::Judge;
use crate::cases::store::{AuditEvent, CaseStore};
use crate::certificates::error::CertificateError;
use crate::certificates::service::requests::CertificateActionRequest;
use crate::certificates::store::IssuedCertificate;
use crate::domain::cases::{Case, DecisionOutcome, RecordId, State};
use crate::domain::certificates::certificate::CertificateState;
use crate::domain::supervision::{
    self as officers, DecisionContext, Officer, OfficerAction, OfficerActionError,
    OfficerActionOutcome, RevocationReason,
};
use crate::error::Error;
use crate::metrics;
use crate::supervision::error::SupervisionError;
use crate::supervision::store::SupervisionStore;

/// [`officers::decide_as_single_officer`] or [`officers::override_decision`].
type DecisionProcedure = fn(
    &mut Case,
    Option<&mut CertificateState>,
    &mut DecisionContext,
    &OfficerAction,
    DecisionOutcome,
) -> Result<OfficerActionOutcome, OfficerActionError>;

/// An officer's decision or override: READY, or else REFUSED.
pub(crate) struct OfficerDecisionRequest {
    pub(crate) request_id: String,
    pub(crate) case_id: Uuid,
    pub(crate) is_ready: bool,
    pub(crate) reason: String,
}

pub(crate) struct DropProposalRequest {
    pub(crate) request_id: String,
    pub(crate) case_id: Uuid,
    pub(crate) reason: String,
}

/// The use cases in which officers decide.
pub(crate) struct Officers {
    pub(crate) store: SupervisionStore,
    pub(crate) case_store: CaseStore,
    pub(crate) callers: Arc<Callers>,
    pub(crate) judge: Arc<Judge>,
    pub(crate) clock: Clock,
    pub(crate) ids: Ids,
    /// Wakes the worker at once.
    pub(crate) wake_worker: Arc<Notify>,
}

impl Officers {
    /// Records an officer's decision on a case that needs information, or whose certificate is suspended.
    pub(crate) async fn decide_case(
        &self,
        officer: &Caller,
        request: OfficerDecisionRequest,
    ) -> Result<Case, Error> {
        let id = request.case_id;
        let caller = &self
            .callers
            .switch_for_change(officer, RecordId::Case(id))
            .await?;
        let idempotency = self.callers.idempotent_request(
            caller,
            "DecideCase",
            &request.request_id,
            &(id, request.is_ready, &request.reason),
        );

        let procedure = officers::decide_as_single_officer;
        self.apply_officer_decision(officer, caller, idempotency, request, procedure)
            .await
    }

    /// Takes one officer's part in overriding a case's decision, which needs two people: the first call proposes the outcome, and
    /// a second officer's call confirms it.
    pub(crate) async fn override_decision(
        &self,
        officer: &Caller,
        request: OfficerDecisionRequest,
    ) -> Result<Case, Error> {
        let id = request.case_id;
        let caller = &self
            .callers
            .switch_for_change(officer, RecordId::Case(id))
            .await?;
        if !caller.person {
            return Err(CaseError::PersonRequired.into());
        }
        let hashed_fields = (id, request.is_ready, &request.reason, &caller.subject);
        let idempotency = self.callers.idempotent_request(
            caller,
            "OverrideDecision",
            &request.request_id,
            &hashed_fields,
        );

        let procedure = officers::override_decision;
        self.apply_officer_decision(officer, caller, idempotency, request, procedure)
            .await
    }

    /// Drops an override that waits for its second person.
    pub(crate) async fn drop_override_proposal(
        &self,
        caller: &Caller,
        request: DropProposalRequest,
    ) -> Result<Case, Error> {
        let DropProposalRequest {
            request_id,
            case_id,
            reason,
        } = request;
        if !caller.person {
            return Err(CaseError::PersonRequired.into());
        }

        let idempotency = self.callers.idempotent_request(
            caller,
            "DropOverrideProposal",
            &request_id,
            &(case_id, &reason),
        );
        let action = self.build_officer_action(caller, reason);
        let context = self.callers.change_context(caller);
        let decide =
            |case: &mut Case, _: Option<&mut CertificateState>, record: &mut DecisionContext| {
                if case.officer_answers.pending_override().is_none() {
                    return Err(SupervisionError::NoPendingOverride.into());
                }
                officers::drop_override_proposal(case, record, &action)?;
                Ok(AuditEvent::with_reason("OVERRIDE_DROPPED", &action.reason))
            };
        let case = self
            .store
            .decide_on_case(&idempotency, &context, case_id, &decide)
            .await?;

        self.wake_worker.notify_one();
        Ok(case)
    }

    /// Runs `procedure`, a single officer's decision or an override, on a case in one transaction, and wakes the worker.
    /// `caller` is the `officer` in the tenant of the case.
    async fn apply_officer_decision(
        &self,
        officer: &Caller,
        caller: &Caller,
        idempotency: IdempotentRequest,
        request: OfficerDecisionRequest,
        procedure: DecisionProcedure,
    ) -> Result<Case, Error> {
        let OfficerDecisionRequest {
            case_id: id,
            is_ready,
            reason,
            ..
        } = request;
        let action = self.build_officer_action(caller, reason);
        let outcome = if is_ready {
            DecisionOutcome::Ready
        } else {
            DecisionOutcome::Refused
        };

        let tenant = &caller.tenant;
        let mut judgement = None;
        if let Some(case) = self.case_store.find_case(tenant, id).await? {
            // Earlier releases stored no stop orders, so those of this car are first derived from its past decisions.
            self.case_store
                .backfill_legacy_stop_orders(&[case.vin], &action.authorities)
                .await?;

            if is_ready && awaits_permission(&case) {
                let today = self.clock.today_in_china();
                judgement = Some(self.judge.judge_for_action(tenant, &case, today).await?);
            }
        }

        let context = self.callers.change_context(caller);
        let decide = |case: &mut Case,
                      certificate_state: Option<&mut CertificateState>,
                      record: &mut DecisionContext| {
            record.judgement.clone_from(&judgement);
            let result = procedure(case, certificate_state, record, &action, outcome)?;
            Ok(build_audit_event(&result, &action))
        };
        let case = self
            .store
            .decide_on_case(&idempotency, &context, id, &decide)
            .await?;

        self.wake_worker.notify_one();
        metrics::record_officer_decision(&case);
        self.revoke_certificates_that_lost(officer, tenant, &case)
            .await?;
        Ok(case)
    }

    /// Revokes the certificates of other tenants against which an authority has just permitted this case, so that the car leaves
    /// once. Until then the case gets no certificate. After a failure, the same request or `InvalidateCertificate` completes it.
    async fn revoke_certificates_that_lost(
        &self,
        officer: &Caller,
        tenant: &Tenant,
        case: &Case,
    ) -> Result<(), Error> {
        if case.to_award_blocker().is_none() {
            return Ok(());
        }

        let disputed = self
            .case_store
            .find_disputed_exports(tenant, &[case.vin])
            .await?;
        for export in disputed
            .iter()
            .filter(|export| case.has_won_against(export.case))
        {
            let request = CertificateActionRequest {
                request_id: String::new(),
                certificate_id: export.certificate,
                reason: "an authority has permitted the export of this car by another exporter"
                    .to_owned(),
            };
            let caller = self
                .callers
                .switch_to_owning_tenant(officer, RecordId::Certificate(export.certificate))
                .await?;

            // The certificate is wrong, not the car, so no stop follows.
            self.invalidate_certificate(&caller, request, RevocationReason::ClericalError)
                .await?;
        }
        Ok(())
    }

    /// Revokes a certificate permanently. Unless it corrects a clerical error, this also puts a stop order on the car, which
    /// blocks its later cases.
    pub(crate) async fn invalidate_certificate(
        &self,
        caller: &Caller,
        request: CertificateActionRequest,
        revocation: RevocationReason,
    ) -> Result<IssuedCertificate, Error> {
        const METHOD: &str = "InvalidateCertificate";
        let CertificateActionRequest {
            request_id,
            certificate_id: id,
            reason,
        } = request;

        // A flag is hashed only if it is set, so that other requests keep the hash that earlier versions stored.
        let callers = &self.callers;
        let idempotency = match revocation {
            RevocationReason::Stop => {
                callers.idempotent_request(caller, METHOD, &request_id, &(id, &reason))
            }
            RevocationReason::ClericalError => {
                callers.idempotent_request(caller, METHOD, &request_id, &(id, &reason, true))
            }
            RevocationReason::StopAlsoAfterUse => {
                callers.idempotent_request(caller, METHOD, &request_id, &(id, &reason, "after_use"))
            }
        };

        let action = self.build_officer_action(caller, reason);
        let context = self.callers.change_context(caller);
        let decide = |case: &mut Case,
                      certificate_state: Option<&mut CertificateState>,
                      record: &mut DecisionContext| {
            let certificate_state = certificate_state.ok_or(CertificateError::NotFound { id })?;
            let result =
                officers::revoke_certificate(case, certificate_state, record, &action, revocation)?;
            Ok(build_audit_event(&result, &action))
        };
        let certificate = self
            .store
            .decide_on_certificate(&idempotency, &context, id, &decide)
            .await?;

        self.wake_worker.notify_one();
        Ok(certificate)
    }

    pub(crate) fn build_officer_action(&self, caller: &Caller, reason: String) -> OfficerAction {
        OfficerAction {
            officer: Officer {
                subject: caller.subject.clone(),
                office: caller.home_tenant().clone(),
            },
            tenant: caller.tenant.clone(),
            authorities: self.callers.authorities(),
            reason,
            at: self.clock.now(),
            decision: self.ids.next(),
        }
    }
}

/// True if officers can permit the export now. A repeated request finds the case permitted, and gets its stored answer.
fn awaits_permission(case: &Case) -> bool {
    match case.state {
        State::NeedsInformation | State::Refused => true,
        State::Certified => case.is_suspended(),
        _ => false,
    }
}

fn build_audit_event(result: &OfficerActionOutcome, action: &OfficerAction) -> AuditEvent {
    match result {
        OfficerActionOutcome::Decided => {
            AuditEvent::with_reason("DECIDED_BY_OFFICER", &action.reason)
        }
        OfficerActionOutcome::Proposed => {
            AuditEvent::with_reason("OVERRIDE_PROPOSED", &action.reason)
        }
        OfficerActionOutcome::Overridden(reasons) => AuditEvent::with_reason("OVERRIDDEN", reasons),
        OfficerActionOutcome::Reinstated(reason) => {
            AuditEvent::with_reason("CERTIFICATE_REINSTATED", reason)
        }
        OfficerActionOutcome::Revoked => AuditEvent::with_reason("INVALIDATED", &action.reason),
    }
}
