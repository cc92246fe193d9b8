//! Corrections of mistakes: a mistyped declaration number, a use that did not take place, a licence of another batch.

use tongguan_storage::{
    IdempotentRequest, Result, Tx, build_query, chunks, push_list, transaction,
};
use tongguan_vocabulary::{FieldFault, Tenant, day_in_china};
use uuid::Uuid;

use super::{CaseAndCertificateChange, CertificateChange, CertificateStore, IssuedCertificate};
use crate::cases::store::case::{lock_case, lock_cases};
use crate::cases::store::write::write_case;
use crate::cases::store::{AuditEvent, ChangeContext, answer_once, follow};
use crate::certificates::error::CertificateError;
use crate::certificates::store as certificates;
use crate::domain::cases::Case;
use crate::domain::cases::peer_events::AffectedCases;
use crate::domain::certificates::certificate::CertificateRefusal;
use crate::domain::licences::{Batch, BatchState};
use crate::error::Error;
use crate::licences::error::LicenceError;
use crate::licences::store as batches;

impl CertificateStore {
    /// Corrects the declaration number on every certificate of the licence that has the same wrong number.
    pub(crate) async fn correct_declaration(
        &self,
        idempotency: &IdempotentRequest,
        context: &ChangeContext,
        id: Uuid,
        correct_number: &str,
        reason: &str,
        is_authority: bool,
    ) -> Result<IssuedCertificate, Error> {
        answer_once!("certificate", self.db, idempotency, |tx| {
            let not_found = || Error::from(CertificateError::NotFound { id });
            let tenant = &context.tenant;

            let requested = certificates::read_certificate(tx, tenant, id)
                .await?
                .ok_or_else(not_found)?;
            let certificate_state = requested.state.as_of(context.at, requested.expires_at);
            let recorded_number = certificate_state
                .declaration_number()
                .ok_or(CertificateRefusal::NotUsed)?
                .to_owned();
            if recorded_number == correct_number {
                let description = format!("{correct_number} is the number on record already");
                return Err(Error::invalid_field(
                    "declaration_number",
                    FieldFault::unchanged(description),
                ));
            }

            // One declaration covers the whole licence, so all its cases may carry the mistake.
            let case = lock_case(tx, tenant, requested.case).await?;
            let mut batch = match case.case.batch {
                Some(batch) => batches::read_batch(tx, tenant, batch, true).await?,
                None => None,
            };

            let mut cases = vec![requested.case];
            if let Some(batch) = &batch {
                cases.extend(batch.lines.iter().map(|line| line.case));
            }
            cases.sort_unstable();
            cases.dedup();

            let mut corrected = None;
            for mut tracked in lock_cases(tx, tenant, &cases, &[]).await? {
                // A case that left the licence still has a line in its batch.
                let licensed = tracked.case.batch == case.case.batch;
                let Some(certificate) = tracked.case.certificate().filter(|_| licensed) else {
                    continue;
                };

                let mut issued = certificates::read_certificate(tx, tenant, certificate)
                    .await?
                    .ok_or_else(not_found)?;
                issued.state = issued.state.as_of(context.at, issued.expires_at);
                if issued.state.declaration_number() != Some(&recorded_number) {
                    continue;
                }

                issued
                    .border
                    .ensure_may_change_reservation_or_use(is_authority)?;
                issued.state.correct_declaration_number(correct_number);
                tracked.case.correct_declaration_of_exit(correct_number);
                let saved = certificates::save_certificate(tx, context, &issued).await?;

                let description = format!("{recorded_number} is {correct_number}: {reason}");
                let event = AuditEvent::with_reason("DECLARATION_CORRECTED", &description)
                    .with_certificate(issued.id)
                    .with_saved(saved);
                write_case(tx, context, &mut tracked, event, None).await?;
                if issued.id == id {
                    corrected = Some(issued);
                }
            }

            if let Some(batch) = &mut batch
                && batch.declaration == recorded_number
            {
                correct_number.clone_into(&mut batch.declaration);
                batches::save_batch(tx, context, batch).await?;
            }
            corrected.ok_or_else(not_found)?
        })
    }

    /// Removes the licence from a batch, after `change` has taken it from each case. Does nothing if the batch has none.
    pub(crate) async fn take_back_licence(
        &self,
        context: &ChangeContext,
        id: Uuid,
        change: CaseAndCertificateChange<'_>,
    ) -> Result<Batch, Error> {
        let tenant = &context.tenant;

        transaction!(self.db, Error, |tx| {
            let mut batch = batches::read_batch(tx, tenant, id, true)
                .await?
                .ok_or(LicenceError::BatchNotFound { id })?;
            if batch.state != BatchState::Licensed {
                return Ok(batch);
            }

            let ids: Vec<Uuid> = batch.lines.iter().map(|line| line.case).collect();
            let mut cases = lock_cases(tx, tenant, &ids, &[]).await?;
            let mut dropped = ids.clone();

            // A case that has left the batch still shows who recorded the licence, and its history
            // names the correction too. One that is in another batch counts only if no other does.
            let is_in_other_batch = |case: &Case| case.batch.is_some_and(|other| other != id);
            if !cases.iter().all(|tracked| is_in_other_batch(&tracked.case)) {
                cases.retain(|tracked| !is_in_other_batch(&tracked.case));
            }

            for mut tracked in cases {
                let case = &mut tracked.case;
                let holds_licence = case.batch == Some(id);
                let mut issued = match case.certificate().filter(|_| holds_licence) {
                    Some(certificate) => {
                        certificates::read_certificate(tx, tenant, certificate).await?
                    }
                    None => None,
                };
                if let Some(issued) = &mut issued {
                    issued.state = issued.state.clone().as_of(context.at, issued.expires_at);
                }

                let mut event = change(case, issued.as_mut())?;
                if let Some(issued) = &issued {
                    event = event
                        .with_saved(certificates::save_certificate(tx, context, issued).await?);
                }
                if case.batch == Some(id) && !case.state.is_closed() {
                    dropped.retain(|dropped| *dropped != case.id);
                    // The day of the wrong licence may have moved that of the application.
                    case.applied_on = case.applied_on.max(batch.submitted_at.map(day_in_china));
                }
                write_case(tx, context, &mut tracked, event, None).await?;
            }

            batch.state = BatchState::Submitted;
            batch.licence = None;
            // With the line of a case that has left, no licence could be entered again.
            batch.remove_lines(&dropped);
            batches::save_batch(tx, context, &mut batch).await?;
            Ok(batch)
        })
    }

    /// Undoes the use of a certificate. If it was the only use under its licence, another declaration may clear the licence. The
    /// case is evaluated again, because changes of its evidence were only noted while the certificate counted as used.
    pub(crate) async fn undo_certificate_use(
        &self,
        idempotency: &IdempotentRequest,
        context: &ChangeContext,
        id: Uuid,
        change: CertificateChange<'_>,
    ) -> Result<IssuedCertificate, Error> {
        let tenant = &context.tenant;
        let copy = self.find_certificate(tenant, id).await?;
        let copy = copy.ok_or(CertificateError::NotFound { id })?;

        answer_once!("certificate", self.db, idempotency, |tx| {
            let (mut tracked, mut issued) =
                certificates::lock_case_and_certificate(tx, tenant, id).await?;
            issued.adopt_settlement(&copy);
            let event = change(&mut issued, &mut tracked.case)?;
            let event =
                event.with_saved(certificates::save_certificate(tx, context, &issued).await?);
            write_case(tx, context, &mut tracked, event, None).await?;

            let vehicle = AffectedCases::Vin(tracked.case.vin.to_string());
            follow::mark_for_reevaluation(tx, tenant, &[vehicle]).await?;

            if let Some(batch) = tracked.case.batch
                && let Some(mut batch) = batches::read_batch(tx, tenant, batch, true).await?
            {
                let cases: Vec<Uuid> = batch.lines.iter().map(|line| line.case).collect();
                if !is_any_certificate_used(tx, tenant, &cases, &batch.declaration).await? {
                    batch.declaration.clear();
                    batches::save_batch(tx, context, &mut batch).await?;
                }
            }

            issued
        })
    }
}

/// True if a certificate of one of the cases was used under this declaration. Cases that left the licence have another one.
async fn is_any_certificate_used(
    tx: &mut Tx,
    tenant: &Tenant,
    cases: &[Uuid],
    declaration: &str,
) -> Result<bool> {
    const READ: &str =
        "select id from certificates where state in ('USED', 'REVOKED') and tenant_id = ";

    for chunk in chunks(cases) {
        let used: Vec<Uuid> = build_query!(
            &mut *tx,
            READ,
            |query| {
                query.push_bind(tenant.as_str());
                query.push(" and body -> 'life' ->> 'movement' = ");
                query.push_bind(declaration).push(" and case_id in (");
                push_list(&mut query, chunk.iter().copied());
            },
            |connection| query
                .build_query_scalar()
                .fetch_all(&mut **connection)
                .await
        )?;
        if !used.is_empty() {
            return Ok(true);
        }
    }
    Ok(false)
}
