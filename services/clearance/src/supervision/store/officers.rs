//! Commits an officer's decision together with the case, its certificate and the stop orders of its car.

use tongguan_storage::{IdempotentRequest, Result, Tx, on};
use uuid::Uuid;

use super::SupervisionStore;
use crate::cases::store::case::lock_case;
use crate::cases::store::document_files::read_stored_hashes;
use crate::cases::store::follow::{mark_for_reevaluation, mark_other_cases_for_reevaluation};
use crate::cases::store::settlements::{insert_settlement, reopen_settlements};
use crate::cases::store::stop_orders::{read_stop_orders, save_stop_order};
use crate::cases::store::write::write_case;
use crate::cases::store::{AuditEvent, ChangeContext, answer_once};
use crate::certificates::error::CertificateError;
use crate::certificates::store::{
    IssuedCertificate, lock_case_and_certificate, read_certificate, save_certificate,
};
use crate::domain::cases::peer_events::AffectedCases;
use crate::domain::cases::{Case, sandbox};
use crate::domain::certificates::certificate::CertificateState;
use crate::domain::supervision::{
    DecisionContext, OfficerAction, RevocationReason, SettlementChange, revoke_certificate,
};
use crate::error::Error;

/// An officer's decision on a case. It must be pure, because it runs again after a conflict with another writer.
pub(crate) type OfficerDecision<'a> = &'a (
        dyn Fn(
    &mut Case,
    Option<&mut CertificateState>,
    &mut DecisionContext,
) -> Result<AuditEvent, Error>
            + Send
            + Sync
    );

impl SupervisionStore {
    /// Applies an officer's decision to a case, and stores it together with the certificate and the stop orders of the car.
    pub(crate) async fn decide_on_case(
        &self,
        idempotency: &IdempotentRequest,
        context: &ChangeContext,
        id: Uuid,
        decide: OfficerDecision<'_>,
    ) -> Result<Case, Error> {
        answer_once!("change", self.db, idempotency, |tx| {
            let mut tracked = lock_case(tx, &context.tenant, id).await?;
            let mut certificate = match tracked.case.certificate() {
                Some(certificate) => read_certificate(tx, &context.tenant, certificate).await?,
                None => None,
            };

            let event = self
                .apply_officer_decision(
                    tx,
                    context,
                    &mut tracked.case,
                    certificate.as_mut(),
                    decide,
                )
                .await?;
            write_case(tx, context, &mut tracked, event, None).await?;
            tracked.case
        })
    }

    /// Like [`SupervisionStore::decide_on_case`], for a call that names a certificate.
    pub(crate) async fn decide_on_certificate(
        &self,
        idempotency: &IdempotentRequest,
        context: &ChangeContext,
        id: Uuid,
        decide: OfficerDecision<'_>,
    ) -> Result<IssuedCertificate, Error> {
        answer_once!("certificate", self.db, idempotency, |tx| {
            let (mut tracked, mut certificate) =
                lock_case_and_certificate(tx, &context.tenant, id).await?;

            let event = self
                .apply_officer_decision(
                    tx,
                    context,
                    &mut tracked.case,
                    Some(&mut certificate),
                    decide,
                )
                .await?;
            write_case(tx, context, &mut tracked, event, None).await?;
            certificate
        })
    }

    /// Revokes a certificate that customs has neither reserved nor used, for its exporter. As after a clerical error, no stop
    /// follows, and what already stands against the car stays. The caller has locked the case, and saves it.
    pub(crate) async fn revoke_for_exporter(
        &self,
        tx: &mut Tx,
        context: &ChangeContext,
        case: &mut Case,
        id: Uuid,
        action: &OfficerAction,
    ) -> Result<AuditEvent, Error> {
        let revoke = |case: &mut Case,
                      state: Option<&mut CertificateState>,
                      record: &mut DecisionContext| {
            let state = state.ok_or(CertificateError::NotFound { id })?;
            // The case of an expired certificate is still open while the clock guard holds a jump.
            if !matches!(
                state,
                CertificateState::Suspended { .. } | CertificateState::Expired
            ) {
                state.ensure_live()?;
            }
            revoke_certificate(case, state, record, action, RevocationReason::ClericalError)?;
            Ok(AuditEvent::with_reason("INVALIDATED", &action.reason))
        };

        let mut certificate = read_certificate(tx, &context.tenant, id).await?;
        self.apply_officer_decision(tx, context, case, certificate.as_mut(), &revoke)
            .await
    }

    /// Runs `decide` with the car's stop orders and the case's preparers and stored files. Saves the certificate and changed stop
    /// orders; the caller saves the case.
    async fn apply_officer_decision(
        &self,
        tx: &mut Tx,
        context: &ChangeContext,
        case: &mut Case,
        certificate: Option<&mut IssuedCertificate>,
        decide: OfficerDecision<'_>,
    ) -> Result<AuditEvent, Error> {
        const PREPARERS: &str = "
            select distinct actor
            from case_events
            where tenant_id = $1
              and case_id = $2
              and kind in ('OPENED', 'SUBMITTED', 'DOCUMENT_ATTACHED', 'DOCUMENT_REMOVED')";

        let preparers: Vec<String> = on!(&mut *tx, |connection| sqlx::query_scalar(PREPARERS)
            .bind(context.tenant.as_str())
            .bind(case.id)
            .fetch_all(&mut **connection)
            .await)?;
        let stored_stops = read_stop_orders(tx, &[case.vin]).await?;
        let mut decision_context = DecisionContext {
            stops: stored_stops.clone(),
            preparers: preparers.into_iter().collect(),
            stored_files: read_stored_hashes(tx, &context.tenant, case).await?,
            judgement: None,
            settlement: None,
        };

        let event = if let Some(certificate) = certificate {
            certificate.state = certificate
                .state
                .clone()
                .as_of(context.at, certificate.expires_at);
            let event = decide(case, Some(&mut certificate.state), &mut decision_context)?;
            let saved = save_certificate(tx, context, certificate).await?;
            event.with_certificate(certificate.id).with_saved(saved)
        } else {
            decide(case, None, &mut decision_context)?
        };

        if let Some(change) = &decision_context.settlement {
            match change {
                SettlementChange::Settle(settlement) => {
                    insert_settlement(tx, &context.tenant, settlement).await?;
                }
                SettlementChange::Reopen {
                    reopening,
                    settlements,
                    exporters,
                } => {
                    reopen_settlements(tx, &context.tenant, reopening, settlements).await?;
                    mark_other_cases_for_reevaluation(tx, case).await?;
                    for (tenant, exporter) in exporters {
                        let cases = AffectedCases::Exporter(exporter.clone());
                        mark_for_reevaluation(tx, tenant, &[cases]).await?;
                    }
                }
            }
            mark_for_reevaluation(
                tx,
                &context.tenant,
                &[AffectedCases::Vin(case.vin.to_string())],
            )
            .await?;
        }

        // A sandbox's magic VINs stand for any number of cars.
        let is_real_car = sandbox::forced_state(&context.tenant, case.vin).is_none();
        if is_real_car && decision_context.stops != stored_stops {
            for stop_order in &decision_context.stops {
                if !stored_stops.contains(stop_order) {
                    save_stop_order(tx, stop_order).await?;
                }
            }
            mark_other_cases_for_reevaluation(tx, case).await?;
        }
        Ok(event)
    }
}
