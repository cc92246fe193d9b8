//! Stores what customs does with one certificate, or with those of a whole licence, and finds
//! reserved and used certificates.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use sqlx::types::Json;
use tongguan_storage::{IdempotentRequest, Result, Tx, build_query, on, push_list};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::find::{READ_ISSUED_OF_CASES, by_declaration};
use super::{
    CertificateChange, CertificateStore, IssuedCertificate, IssuedCertificateRow,
    is_reservation_or_use, lock_case_and_certificate, save_certificate,
};
use crate::cases::store::case::{AuditEntry, TrackedCase, lock_whole_cases};
use crate::cases::store::case_write::CaseWrite;
use crate::cases::store::restored_copy::ensure_released;
use crate::cases::store::write::write_cases;
use crate::cases::store::{AuditEvent, ChangeContext, answer_once};
use crate::domain::cases::Case;
use crate::domain::licences::{Batch, MAX_VEHICLES};
use crate::error::Error;
use crate::licences::store::{read_batch, record_customs_clearance};

/// A locked case with its certificate, whose state is as of the change.
pub(crate) struct LockedCar {
    tracked: TrackedCase,
    issued: IssuedCertificate,
    state_before: &'static str,
    /// `None` until the car is changed.
    event: Option<AuditEvent>,
}

impl LockedCar {
    fn new(tracked: TrackedCase, mut issued: IssuedCertificate, context: &ChangeContext) -> Self {
        issued.state = issued.state.as_of(context.at, issued.expires_at);
        Self {
            tracked,
            state_before: issued.state.as_str(),
            issued,
            event: None,
        }
    }

    pub(crate) fn case(&self) -> &Case {
        &self.tracked.case
    }

    pub(crate) fn issued(&self) -> &IssuedCertificate {
        &self.issued
    }

    /// Changes the car. The store then writes it with the event that `change` returns.
    pub(crate) fn change(
        &mut self,
        change: impl FnOnce(&mut IssuedCertificate, &mut Case) -> Result<AuditEvent, Error>,
    ) -> Result<(), Error> {
        self.event = Some(change(&mut self.issued, &mut self.tracked.case)?);
        Ok(())
    }
}

/// A change to the cars of a licence that have certificates. It may run again after a conflict.
pub(crate) type LicenceChange<'a> =
    &'a (dyn Fn(&Batch, &mut [LockedCar]) -> Result<(), Error> + Send + Sync);

/// The stored answer of a change to a licence's cars. It holds nothing, because a stored decision
/// could say yes to a car that has been stopped since.
#[derive(Serialize, Deserialize)]
pub(crate) struct LicenceChanged {
    /// False if an earlier request with the same key has made the change.
    #[serde(skip)]
    pub(crate) is_first_request: bool,
}

impl CertificateStore {
    /// Changes a certificate and its case together.
    pub(crate) async fn change_certificate(
        &self,
        idempotency: &IdempotentRequest,
        context: &ChangeContext,
        id: Uuid,
        change: CertificateChange<'_>,
    ) -> Result<IssuedCertificate, Error> {
        answer_once!("certificate", self.db, idempotency, |tx| {
            let (tracked, issued) = lock_case_and_certificate(tx, &context.tenant, id).await?;
            let mut car = LockedCar::new(tracked, issued, context);
            car.change(change)?;
            save_changed_cars(tx, context, std::slice::from_mut(&mut car)).await?;
            car.issued
        })
    }

    /// Changes the certificates and cases of a licence, all or none. Like the use of one
    /// certificate, it locks cases before their batch.
    pub(crate) async fn change_certificates(
        &self,
        idempotency: &IdempotentRequest,
        context: &ChangeContext,
        batch: &Batch,
        change: LicenceChange<'_>,
    ) -> Result<LicenceChanged, Error> {
        let list_cases =
            |batch: &Batch| -> Vec<Uuid> { batch.lines.iter().map(|line| line.case).collect() };

        answer_once!("certificate", self.db, idempotency, |tx| {
            let cases = lock_whole_cases(tx, &context.tenant, &list_cases(batch)).await?;
            let locked = read_batch(tx, &context.tenant, batch.id, true).await?;
            let locked = locked
                .filter(|locked| {
                    locked.licence == batch.licence && list_cases(locked) == list_cases(batch)
                })
                .ok_or_else(|| Error::ChangedMeanwhile {
                    record: "the licence".to_owned(),
                })?;

            let mut cars = add_certificates(tx, context, cases).await?;
            change(&locked, &mut cars)?;
            save_changed_cars(tx, context, &mut cars).await?;
            LicenceChanged {
                is_first_request: true,
            }
        })
    }

    /// The reserved and used certificates of these cases, without envelope and record.
    pub(crate) async fn list_moves_of_cases(
        &self,
        cases: &[Uuid],
    ) -> Result<Vec<IssuedCertificate>> {
        const READ: &str = "
            select body
            from certificates
            where state not in ('PREPARED', 'DISCARDED', 'LIVE', 'SUPERSEDED') and case_id in (";

        let bodies: Vec<Json<IssuedCertificate>> = build_query!(
            &self.db,
            READ,
            |query| {
                push_list(&mut query, cases.iter().copied());
            },
            |pool| query.build_query_scalar().fetch_all(pool).await
        )?;
        let certificates = bodies.into_iter().map(|body| body.0);
        Ok(certificates
            .filter(|issued| issued.state.declaration_number().is_some())
            .collect())
    }

    /// Certificates in this stored state under a declaration's number, without envelope and record:
    /// more than one licence has, if there are so many. Only the moves of an authority and those in
    /// `tenant` count, or any tenant could block a number.
    pub(crate) async fn list_credible_moves(
        &self,
        tenant: &Tenant,
        number: &str,
        state: &str,
    ) -> Result<Vec<IssuedCertificate>> {
        const READ: &str = concat!(
            "select body from certificates where ",
            by_declaration!(),
            " and state = $3 and (tenant_id = $4 or body -> 'border' ->> 'is_moved_by_authority' is not null) limit $5"
        );

        let scope = if tenant.is_sandbox() {
            tenant.as_str()
        } else {
            ""
        };
        let bodies: Vec<Json<IssuedCertificate>> = on!(&self.db, |pool| sqlx::query_scalar(READ)
            .bind(scope)
            .bind(number)
            .bind(state)
            .bind(tenant.as_str())
            .bind(2 * MAX_VEHICLES as i64 + 1)
            .fetch_all(pool)
            .await)?;
        Ok(bodies.into_iter().map(|body| body.0).collect())
    }
}

/// Takes out the certificate of a case. A case that has ended no longer names its last one.
pub(crate) fn take_last_certificate(
    certificates: &mut Vec<IssuedCertificate>,
    case: &Case,
) -> Option<IssuedCertificate> {
    let is_candidate = |issued: &IssuedCertificate| match case.certificate() {
        Some(id) => issued.id == id,
        None => issued.case == case.id && case.state.is_closed(),
    };
    let index = (0..certificates.len())
        .filter(|index| is_candidate(&certificates[*index]))
        .max_by_key(|index| {
            (
                certificates[*index].issued_at,
                certificates[*index].log_index,
            )
        })?;
    Some(certificates.swap_remove(index))
}

/// Reads the certificates of locked cases. A case without one is left out.
async fn add_certificates(
    tx: &mut Tx,
    context: &ChangeContext,
    cases: Vec<TrackedCase>,
) -> Result<Vec<LockedCar>> {
    let rows: Vec<IssuedCertificateRow> = build_query!(
        &mut *tx,
        READ_ISSUED_OF_CASES,
        |query| {
            push_list(&mut query, cases.iter().map(|tracked| tracked.case.id));
        },
        |connection| query.build_query_as().fetch_all(&mut **connection).await
    )?;

    let mut certificates: Vec<_> = rows
        .into_iter()
        .map(IssuedCertificateRow::into_certificate)
        .collect();
    let with_certificate = |tracked: TrackedCase| {
        let issued = take_last_certificate(&mut certificates, &tracked.case)?;
        Some(LockedCar::new(tracked, issued, context))
    };
    Ok(cases.into_iter().filter_map(with_certificate).collect())
}

/// Writes the changed cars, and notes in their batch the declaration that has cleared them.
async fn save_changed_cars(
    tx: &mut Tx,
    context: &ChangeContext,
    cars: &mut [LockedCar],
) -> Result<(), Error> {
    let mut changed: Vec<(AuditEvent, &mut LockedCar)> = cars
        .iter_mut()
        .filter_map(|car| Some((car.event.take()?, car)))
        .collect();
    if changed
        .iter()
        .any(|(_, car)| is_reservation_or_use(car.state_before, &car.issued.state))
    {
        ensure_released(tx).await?;
    }

    let clearances: BTreeSet<_> = changed
        .iter()
        .filter_map(|(_, car)| {
            let case = &car.tracked.case;
            Some((
                case.batch?,
                car.issued.state.declaration_number()?,
                case.way_out.is_certificate_used(),
            ))
        })
        .collect();
    for (batch, declaration, is_used) in clearances {
        record_customs_clearance(tx, context, batch, declaration, is_used).await?;
    }

    let mut lines = Vec::with_capacity(changed.len());
    for (event, car) in &changed {
        let saved = save_certificate(tx, context, &car.issued).await?;
        lines.push([AuditEntry::new(
            &car.tracked.case,
            event.clone().with_saved(saved),
        )]);
    }
    let mut writes: Vec<CaseWrite<'_>> = changed
        .iter_mut()
        .zip(&lines)
        .map(|((_, car), lines)| CaseWrite::new(&context.tenant, &mut car.tracked, lines))
        .collect();
    write_cases(tx, context, &mut writes).await
}
