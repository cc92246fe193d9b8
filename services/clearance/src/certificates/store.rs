//! Certificates: issued together with their case, then reserved and used once.
//!
//! Rows in state `PREPARED` or `DISCARDED` come from an earlier version that issued in several commits. They were never issued.

mod basis;
mod corrections;
mod find;
pub(crate) mod issue;
mod late_exit;
mod list_prefixes;
pub(crate) mod log;
mod lost_indexes;
pub(crate) mod moves;
mod settled;
#[cfg(test)]
pub(crate) mod tests;

use std::borrow::Cow;

use serde::{Deserialize, Serialize};
use serde_json::Value;
use sqlx::types::Json;
use time::OffsetDateTime;
use tongguan_certificate::{Certificate, Digest};
use tongguan_storage::{
    self as storage, Column, Database, IdempotentRequest, Instant, PushRows as _, Result, Tx,
    build_query, chunks_for_bulk_insert, execute, on,
};
use tongguan_vocabulary::{PartialDate, Tenant, day_in_china};
use uuid::Uuid;

pub(crate) use self::basis::PackedBasis;
use crate::cases::store::case::{TrackedCase, lock_case};
use crate::cases::store::claim::CaseClaim;
use crate::cases::store::restored_copy::ensure_released;
use crate::cases::store::write::write_case;
use crate::cases::store::{AuditEvent, CaseStore, ChangeContext, SavedCertificate, answer_once};
use crate::certificates::error::CertificateError;
use crate::domain::cases::Case;
use crate::domain::cases::current_judgement::CurrentJudgement;
use crate::domain::certificates::car::{Arrival, BorderRecord, CarComparison};
use crate::domain::certificates::caveats::Caveats;
use crate::domain::certificates::certificate::CertificateState;
use crate::error::Error;
use crate::failpoints::transaction;

const SELECT_CERTIFICATE: &str = "
    select body, cose, basis
    from certificates
    where tenant_id = $1 and id = $2 and state not in ('PREPARED', 'DISCARDED')";

/// An issued certificate with its record.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct IssuedCertificate {
    pub(crate) id: Uuid,
    pub(crate) case: Uuid,
    #[serde(rename = "life")]
    pub(crate) state: CertificateState,
    pub(crate) record: Value,
    pub(crate) issued_at: OffsetDateTime,
    pub(crate) expires_at: OffsetDateTime,
    pub(crate) status_index: u32,
    pub(crate) log_index: u64,
    pub(crate) simulated: bool,
    /// The COSE envelope with the log proof.
    pub(crate) cose: Vec<u8>,
    /// The result of customs' last comparison with a car.
    #[serde(default, skip_serializing_if = "is_default")]
    pub(crate) car: CarComparison,
    /// The record of its presentation on arrival.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) arrival: Option<Arrival>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub(crate) border: BorderRecord,
    /// It has its own column. `None` if version 0.7.0 or earlier issued the certificate.
    #[serde(skip)]
    pub(crate) basis: Option<PackedBasis>,
}

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

impl IssuedCertificate {
    /// Returns a copy for the `body` column, without the COSE envelope and the record that it contains.
    fn to_stored_body(&self) -> Self {
        Self {
            record: Value::Null,
            cose: Vec::new(),
            ..self.clone()
        }
    }

    /// True until it is used or has ended.
    fn is_live(&self) -> bool {
        self.state.is_usable() || matches!(self.state, CertificateState::Suspended { .. })
    }

    /// True if an authority found the car to differ, and nobody has ended that.
    pub(crate) fn has_difference_of_authority(&self) -> bool {
        let difference = self.border.open_difference(&self.car);
        difference.is_some_and(|difference| !difference.seen_by_authority.is_empty())
    }

    /// The arrival of the car, unless it was taken back.
    pub(crate) fn recorded_arrival(&self) -> Option<&Arrival> {
        self.arrival
            .as_ref()
            .filter(|arrival| arrival.is_on_record())
    }

    /// The fields in which the car differed and has not agreed since, also if an officer has accepted that.
    pub(crate) fn list_differing_fields(&self) -> Vec<String> {
        self.car
            .differs
            .union(&self.border.refused_for)
            .cloned()
            .collect()
    }

    /// Lists the warnings about this certificate that its state does not show. The state must be as
    /// of now.
    pub(crate) fn list_caveats(
        &self,
        case: &Case,
        current: Option<&CurrentJudgement>,
        licence_used_for: String,
    ) -> Caveats {
        // A certificate that has ended says enough by its state.
        let used_on = self.state.used_at().map(day_in_china);
        let is_unused = self.is_live();
        if !is_unused && used_on.is_none() {
            return Caveats::default();
        }

        let earlier_last_day = current
            .and_then(|current| current.ship_by)
            .filter(|day| Some(*day) < case.certificate_last_day());
        let planned = current
            .and_then(|current| current.departure)
            .map(PartialDate::first);
        let departure = case
            .way_out
            .exit()
            .map(|exit| exit.date)
            .or(used_on.max(planned));
        let misses_last_day = earlier_last_day
            .zip(departure)
            .is_some_and(|(last_day, departure)| last_day < departure);

        // The reason of a reservation that has ended does not count for the next one.
        let mut car = self.car.clone();
        if self.state == CertificateState::Live {
            car.overridden.clear();
        }

        // A reservation says on which declaration the car leaves.
        let (licence_used_for, is_reserved_for_other_declaration) = match &self.state {
            CertificateState::Reserved { reservation } => {
                let is_other =
                    !licence_used_for.is_empty() && licence_used_for != reservation.movement;
                (String::new(), is_other)
            }
            _ => (licence_used_for, false),
        };

        Caveats {
            is_reserved_for_other_declaration,
            is_banned_after_use: used_on.is_some()
                && case.way_out.exit().is_none()
                && case.is_barred(),
            difference: self.border.open_difference(&car),
            licence_used_for,
            earlier_last_day: earlier_last_day.filter(|_| is_unused || misses_last_day),
            misses_last_day,
        }
    }

    /// Takes over what an authority saw with the certificate that this one replaces. The patterns have no `..`, so a new field does
    /// not compile until somebody has said whether it follows the car.
    ///
    /// An authority that amends a value ends the difference in it. `amended_record` is the new record if an authority amends.
    fn inherit_differences(&mut self, replaced: &Self, amended_record: Option<&Value>) {
        let Self {
            car,
            record,
            border:
                BorderRecord {
                    is_disputed_by_authority,
                    refused_for,
                    readings,
                    ended_differences,
                    is_moved_by_authority: _,
                    other_countries: _,
                },
            id: _,
            case: _,
            state: _,
            issued_at: _,
            expires_at: _,
            status_index: _,
            log_index: _,
            simulated: _,
            cose: _,
            arrival: _,
            basis: _,
        } = replaced;
        let still_differs = |field: &&String| {
            amended_record
                .is_none_or(|amended| amended["vehicle"][*field] == record["vehicle"][*field])
        };

        self.border.readings.clone_from(readings);
        self.border.ended_differences = *ended_differences;
        self.border.refused_for = refused_for.iter().filter(still_differs).cloned().collect();
        if *is_disputed_by_authority && !car.is_accepted() {
            self.car.differs = car.differs.iter().filter(still_differs).cloned().collect();
            self.border.is_disputed_by_authority = !self.car.has_no_difference();
        }
    }
}

/// A signed certificate that is not in the log yet. `issued` still lacks the record, the log index and the proof.
#[derive(Debug, Clone)]
pub(crate) struct SignedCertificate {
    pub(crate) issued: IssuedCertificate,
    pub(crate) certificate: Certificate,
    /// Its leaf hash, once it is in the log.
    pub(crate) leaf: Option<Digest>,
}

/// A certificate's row. The envelope has its own column and contains the record. Older bodies contain both as well.
#[derive(sqlx::FromRow)]
pub(super) struct IssuedCertificateRow {
    body: Json<IssuedCertificate>,
    cose: Option<Vec<u8>>,
    basis: Option<Vec<u8>>,
}

impl IssuedCertificateRow {
    /// Puts the certificate together from its row: adds the signed envelope from its own column, and decodes the record from it
    /// if the body has none.
    pub(super) fn into_certificate(self) -> IssuedCertificate {
        let mut issued = self.body.0;
        issued.basis = self.basis.map(PackedBasis);
        if let Some(cose) = self.cose {
            issued.cose = cose;
        }

        if issued.record.is_null()
            && let Ok(certificate) = Certificate::from_cose(&issued.cose)
        {
            issued.record = record_as_json(&certificate);
        }
        issued
    }
}

pub(super) fn record_as_json(certificate: &Certificate) -> Value {
    serde_json::to_value(certificate.record()).unwrap_or_default()
}

pub(crate) type CertificateChange<'a> =
    &'a (dyn Fn(&mut IssuedCertificate, &mut Case) -> Result<AuditEvent, Error> + Send + Sync);

/// A change to a case and to its certificate, if it has one.
pub(crate) type CaseAndCertificateChange<'a> = &'a (
        dyn Fn(&mut Case, Option<&mut IssuedCertificate>) -> Result<AuditEvent, Error> + Send + Sync
    );

/// The SQL of certificates, which commit together with their cases.
#[derive(Clone)]
pub(crate) struct CertificateStore {
    db: Database,
    case_store: CaseStore,
}

impl CertificateStore {
    pub(crate) fn new(case_store: &CaseStore) -> Self {
        Self {
            db: case_store.db.clone(),
            case_store: case_store.clone(),
        }
    }

    /// Changes a case together with its live certificate, if it has one.
    pub(crate) async fn change_case_and_certificate(
        &self,
        idempotency: &IdempotentRequest,
        context: &ChangeContext,
        id: Uuid,
        change: CaseAndCertificateChange<'_>,
    ) -> Result<Case, Error> {
        answer_once!("exit", self.db, idempotency, |tx| {
            let mut tracked = lock_case(tx, &context.tenant, id).await?;
            let mut issued = match tracked.case.certificate() {
                Some(certificate) => read_certificate(tx, &context.tenant, certificate).await?,
                None => None,
            };
            if let Some(issued) = &mut issued {
                issued.state = issued.state.clone().as_of(context.at, issued.expires_at);
            }

            let before = issued.as_ref().map_or("", |issued| issued.state.as_str());
            let mut event = change(&mut tracked.case, issued.as_mut())?;
            if let Some(issued) = &issued {
                if is_reservation_or_use(before, &issued.state) {
                    ensure_released(tx).await?;
                }
                event = event.with_saved(save_certificate(tx, context, issued).await?);
            }
            write_case(tx, context, &mut tracked, event, None).await?;
            tracked.case
        })
    }

    /// Like [`CertificateStore::change_certificate`], for the worker. The change gets the state as it is stored, without expiry.
    pub(crate) async fn change_claimed_certificate(
        &self,
        claim: &CaseClaim,
        context: &ChangeContext,
        id: Uuid,
        change: CertificateChange<'_>,
    ) -> Result<(), Error> {
        transaction!("lapse", self.db, Error, |tx| {
            let mut tracked = lock_case(tx, &context.tenant, claim.id).await?;
            let mut issued = read_certificate(tx, &context.tenant, id)
                .await?
                .ok_or(CertificateError::NotFound { id })?;

            let event = change(&mut issued, &mut tracked.case)?;
            let event = event.with_saved(save_certificate(tx, context, &issued).await?);
            write_case(tx, context, &mut tracked, event, Some(claim)).await
        })
    }

    pub(crate) async fn find_certificate(
        &self,
        tenant: &Tenant,
        id: Uuid,
    ) -> Result<Option<IssuedCertificate>> {
        let row: Option<IssuedCertificateRow> =
            on!(&self.db, |pool| sqlx::query_as(SELECT_CERTIFICATE)
                .bind(tenant.as_str())
                .bind(id)
                .fetch_optional(pool)
                .await)?;
        let mut issued = row.map(IssuedCertificateRow::into_certificate);
        self.apply_settlements(issued.as_mut_slice()).await?;
        Ok(issued)
    }

    /// Like [`CertificateStore::change_certificate`], for notes such as an arrival: neither applies expiry to the state nor touches the
    /// batch.
    pub(crate) async fn change_certificate_notes(
        &self,
        idempotency: &IdempotentRequest,
        context: &ChangeContext,
        id: Uuid,
        change: CertificateChange<'_>,
    ) -> Result<IssuedCertificate, Error> {
        answer_once!("certificate", self.db, idempotency, |tx| {
            let (mut tracked, mut issued) =
                lock_case_and_certificate(tx, &context.tenant, id).await?;
            let event = change(&mut issued, &mut tracked.case)?;
            let event = event.with_saved(save_certificate(tx, context, &issued).await?);
            write_case(tx, context, &mut tracked, event, None).await?;
            issued
        })
    }

    /// Finds an issued certificate and its tenant for a caller who presents it. No other permission is needed, because the caller
    /// learns only its state and its export.
    pub(crate) async fn find_certificate_in_any_tenant(
        &self,
        id: Uuid,
    ) -> Result<Option<(Tenant, IssuedCertificate)>> {
        const FIND: &str = "
            select tenant_id, body, cose, basis
            from certificates
            where id = $1 and state not in ('PREPARED', 'DISCARDED')";

        #[derive(sqlx::FromRow)]
        struct OwnedRow {
            tenant_id: String,
            #[sqlx(flatten)]
            certificate: IssuedCertificateRow,
        }

        let row: Option<OwnedRow> = on!(&self.db, |pool| sqlx::query_as(FIND)
            .bind(id)
            .fetch_optional(pool)
            .await)?;
        let Some(row) = row else {
            return Ok(None);
        };

        let tenant = row
            .tenant_id
            .parse()
            .map_err(|error| storage::Error::corrupt("certificates.tenant_id", error))?;
        let mut issued = row.certificate.into_certificate();
        self.apply_settlements(std::slice::from_mut(&mut issued))
            .await?;
        Ok(Some((tenant, issued)))
    }
}

pub(crate) async fn read_certificate(
    tx: &mut Tx,
    tenant: &Tenant,
    id: Uuid,
) -> Result<Option<IssuedCertificate>> {
    let row: Option<IssuedCertificateRow> =
        on!(&mut *tx, |connection| sqlx::query_as(SELECT_CERTIFICATE)
            .bind(tenant.as_str())
            .bind(id)
            .fetch_optional(&mut **connection)
            .await)?;
    Ok(row.map(IssuedCertificateRow::into_certificate))
}

/// Locks the case of a certificate, and returns both. The certificate is read twice: once to find its case, and again under the
/// lock, because another caller may have changed it meanwhile.
pub(crate) async fn lock_case_and_certificate(
    tx: &mut Tx,
    tenant: &Tenant,
    id: Uuid,
) -> Result<(TrackedCase, IssuedCertificate), Error> {
    let missing = || Error::from(CertificateError::NotFound { id });
    let case = read_certificate(tx, tenant, id)
        .await?
        .ok_or_else(missing)?
        .case;
    let tracked = lock_case(tx, tenant, case).await?;
    let issued = read_certificate(tx, tenant, id)
        .await?
        .ok_or_else(missing)?;
    Ok((tracked, issued))
}

/// True for a change that a restored copy may not make until it is released.
fn is_reservation_or_use(before: &str, after: &CertificateState) -> bool {
    after.as_str() != before
        && matches!(
            after,
            CertificateState::Reserved { .. } | CertificateState::Used { .. }
        )
}

/// Stores the changed state and notes of an issued certificate. Returns what the event of this change
/// says about it. Fails if its row does not exist.
pub(crate) async fn save_certificate(
    tx: &mut Tx,
    context: &ChangeContext,
    issued: &IssuedCertificate,
) -> Result<SavedCertificate, Error> {
    const SAVE: &str = "
        update certificates
        set state = $3, live = $4, version = version + 1, body = $5, cose = $6, updated_at = $7
        where tenant_id = $1 and id = $2 and state <> 'DISCARDED'";

    // Customs must learn which declaration a release or a revocation concerns.
    let declaration = match issued.state.declaration_number() {
        Some(number) => Some(number.to_owned()),
        None => read_certificate(tx, &context.tenant, issued.id)
            .await?
            .and_then(|stored| stored.state.declaration_number().map(str::to_owned)),
    };

    let rows = execute!(&mut *tx, |connection| sqlx::query(SAVE)
        .bind(context.tenant.as_str())
        .bind(issued.id)
        .bind(issued.state.as_str())
        .bind(issued.is_live())
        .bind(Json(issued.to_stored_body()))
        .bind(issued.cose.as_slice())
        .bind(Instant(context.at))
        .execute(&mut **connection))?;

    if rows == 1 {
        Ok(SavedCertificate {
            state: issued.state.as_str(),
            declaration,
        })
    } else {
        Err(CertificateError::NotFound { id: issued.id }.into())
    }
}

/// Inserts newly issued certificates as live and at version 1, many per statement.
pub(super) async fn insert_certificates(
    tx: &mut Tx,
    at: OffsetDateTime,
    certificates: &[(&Tenant, &SignedCertificate)],
) -> Result<()> {
    // `to_be_signed` stays empty, because the envelope contains the signed bytes.
    const INSERT: &str = "
        insert into certificates (tenant_id, id, case_id, state, live, version, body, to_be_signed, cose, status_index,
               created_at, updated_at, basis) ";
    for chunk in chunks_for_bulk_insert(tx, certificates) {
        let issued = || chunk.iter().map(|(_, signed)| &signed.issued);
        let bodies = serialise_certificates(chunk)?;

        build_query!(&mut *tx, INSERT, |query| {
            query.push_rows(vec![
                Column::text(chunk.iter().map(|(tenant, _)| tenant.as_str())),
                Column::Uuid(issued().map(|issued| issued.id).collect()),
                Column::Uuid(issued().map(|issued| issued.case).collect()),
                Column::text(issued().map(|issued| issued.state.as_str())),
                Column::Bool(issued().map(|_| true).collect()),
                Column::int(issued().map(|_| 1)),
                bodies,
                Column::Bytes(issued().map(|_| &[][..]).collect()),
                Column::Bytes(issued().map(|issued| issued.cose.as_slice()).collect()),
                Column::int(issued().map(|issued| issued.status_index.into())),
                Column::at(issued().map(|_| at)),
                Column::at(issued().map(|_| at)),
                Column::MaybeBytes(
                    issued()
                        .map(|issued| Some(issued.basis.clone()?.0))
                        .collect(),
                ),
            ]);
        })?;
    }
    Ok(())
}

/// Serialises certificates for the `body` column.
fn serialise_certificates(
    certificates: &[(&Tenant, &SignedCertificate)],
) -> Result<Column<'static>> {
    certificates
        .iter()
        .map(|(_, signed)| {
            let body = signed.issued.to_stored_body();
            serde_json::to_string(&body).map(Cow::Owned)
        })
        .collect::<Result<_, _>>()
        .map(Column::Json)
        .map_err(|error| storage::Error::corrupt("certificates.body", error))
}
