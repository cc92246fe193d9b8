//! Ensures that each vehicle leaves only once, whoever its exporter is; the states of the cases are the record.

use std::collections::{BTreeMap, BTreeSet};

use sqlx::types::Json;
use tongguan_storage::{
    self as storage, Column, On, PushRows as _, Result, Tx, build_query, chunks,
    chunks_for_bulk_insert, on, push_list,
};
use tongguan_vocabulary::{Tenant, Vin};
use uuid::Uuid;

use super::CaseStore;
use super::case::read_case;
use crate::cases::error::CaseError;
use crate::domain::cases::{Case, State, sandbox};
use crate::error::Error;

/// SQL list of the states in which a certificate is in force or was used. The text must match the index `cases_leaving`, or SQLite
/// does not use it.
macro_rules! certified {
    () => {
        "('CERTIFIED', 'RESERVED', 'EXITED', 'DEREGISTERED')"
    };
}

/// Reads the certified cases of vehicles; the list of VINs follows.
pub(super) const SELECT_CERTIFIED: &str = concat!(
    "select tenant_id, id, vin, state, body ->> 'certificate' as certificate from cases where state in ",
    certified!(),
    " and vin in ("
);

#[derive(Debug, sqlx::FromRow)]
pub(super) struct CertifiedCase {
    #[sqlx(try_from = "String")]
    pub(super) tenant_id: Tenant,
    pub(super) id: Uuid,
    #[sqlx(try_from = "String")]
    pub(super) vin: Vin,
    pub(super) state: String,
    pub(super) certificate: Option<String>,
}

/// The step of a case that asks whether its car has left.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ExportGate {
    /// Opening or submitting it. Another tenant's own word does not stop that, if an authority can decide between the two.
    Decision,
    /// Applying for its licence, or issuing its certificate. Every other certificate stops that.
    Certificate,
}

/// Another tenant's certified case that rests on that tenant's own word.
#[derive(Debug, Clone, Copy)]
pub(crate) struct DisputedExport {
    pub(crate) vin: Vin,
    pub(crate) case: Uuid,
    pub(crate) certificate: Uuid,
}

/// A case about to be certified.
#[derive(Debug, Clone, Copy)]
pub(crate) struct PendingExport<'a> {
    pub(crate) tenant: &'a Tenant,
    pub(crate) case: &'a Case,
    /// True if the certificate is simulated although the issuer is real. It then blocks no other case.
    pub(crate) is_isolated: bool,
}

impl<'a> PendingExport<'a> {
    /// Returns the realm in which the vehicle may leave only once: empty for all real tenants, otherwise its own tenant.
    fn realm(&self) -> &'a str {
        if self.is_isolated || self.tenant.is_sandbox() {
            self.tenant.as_str()
        } else {
            ""
        }
    }
}

impl CaseStore {
    /// Returns for each vehicle, in order, whether this tenant can no longer export it: it has left China already, or another
    /// tenant holds a certificate for it.
    pub(crate) async fn find_exported_vehicles(
        &self,
        tenant: &Tenant,
        vins: &[Vin],
        gate: ExportGate,
    ) -> Result<Vec<bool>> {
        // Few vehicles have a certified case. The others need no transaction, which on SQLite waits for every writer.
        if self.list_certified_cases(tenant, vins).await?.is_empty() {
            return Ok(vec![false; vins.len()]);
        }

        let vehicles: Vec<(&Tenant, Vin)> = vins.iter().map(|vin| (tenant, *vin)).collect();
        storage::transaction!(self.db, storage::Error, |tx| {
            self.check_already_exported(tx, &vehicles, gate).await
        })
    }

    /// The certificates that other tenants hold for these cars on their own word, if an authority works for this tenant.
    pub(crate) async fn find_disputed_exports(
        &self,
        tenant: &Tenant,
        vins: &[Vin],
    ) -> Result<Vec<DisputedExport>> {
        if self.list_certified_cases(tenant, vins).await?.is_empty() {
            return Ok(Vec::new());
        }

        storage::transaction!(self.db, storage::Error, |tx| {
            let names: Vec<&str> = vins.iter().map(Vin::as_str).collect();

            let mut disputed = Vec::new();
            for case in read_certified_cases(tx, &names).await? {
                if case.blocks_export_by(tenant)
                    && self.has_effective_certificate(tx, &case).await?
                    && self.is_open_to_dispute(tx, &case, tenant).await?
                    && let Some(certificate) = case.certificate_id()?
                {
                    disputed.push(DisputedExport {
                        vin: case.vin,
                        case: case.id,
                        certificate,
                    });
                }
            }
            Ok(disputed)
        })
    }

    /// True if this case is another tenant's, rests on that tenant's own word, and an authority can decide for `claimant`.
    async fn is_open_to_dispute(
        &self,
        tx: &mut Tx,
        case: &CertifiedCase,
        claimant: &Tenant,
    ) -> Result<bool> {
        const DECLARED_ABSENT: &str =
            "select tenant_id from tenants_without_authority where tenant_id = $1";

        let owner = &case.tenant_id;
        if owner == claimant || self.authorities.is_empty() || self.authorities.contains(owner) {
            return Ok(false);
        }

        let declared_absent: Option<String> =
            on!(&mut *tx, |connection| sqlx::query_scalar(DECLARED_ABSENT)
                .bind(claimant.as_str())
                .fetch_optional(&mut **connection)
                .await)?;
        let stored = read_case(tx, owner, case.id).await?;
        Ok(declared_absent.is_none() && stored.is_some_and(|case| case.rests_on_own_word()))
    }

    /// Returns the VINs whose vehicles have left China under a case of this tenant.
    pub(crate) async fn find_exits(&self, tenant: &Tenant, vins: &[Vin]) -> Result<Vec<Vin>> {
        let mut cases = self.list_certified_cases(tenant, vins).await?;
        cases.retain(|case| case.tenant_id == *tenant && case.blocks_export_by(tenant));
        if cases.is_empty() {
            return Ok(Vec::new());
        }

        storage::transaction!(self.db, storage::Error, |tx| {
            let mut exited = Vec::new();
            for case in &cases {
                if self.has_effective_certificate(tx, case).await? {
                    exited.push(case.vin);
                }
            }
            Ok(exited)
        })
    }

    /// Reads every tenant's certified cases of these vehicles, without a transaction.
    async fn list_certified_cases(
        &self,
        tenant: &Tenant,
        vins: &[Vin],
    ) -> Result<Vec<CertifiedCase>> {
        // A sandbox's magic VINs may leave any number of times.
        let vins: Vec<&Vin> = vins
            .iter()
            .filter(|vin| sandbox::forced_state(tenant, **vin).is_none())
            .collect();

        let mut cases = Vec::new();
        for chunk in chunks(&vins) {
            let certified_cases: Vec<CertifiedCase> = build_query!(
                &self.db,
                SELECT_CERTIFIED,
                |query| {
                    push_list(&mut query, chunk.iter().map(|vin| vin.as_str()));
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;
            cases.extend(certified_cases);
        }
        Ok(cases)
    }

    /// Fails if a case for the vehicle may be neither opened nor submitted: see [`CaseStore::find_exported_vehicles`].
    pub(super) async fn ensure_not_exported(
        &self,
        tx: &mut Tx,
        tenant: &Tenant,
        vin: Vin,
    ) -> Result<(), Error> {
        if self
            .check_already_exported(tx, &[(tenant, vin)], ExportGate::Decision)
            .await?
            .contains(&true)
        {
            return Err(CaseError::VehicleExported { vin }.into());
        }
        Ok(())
    }

    /// Returns for each vehicle, in order, whether another certified case prevents its export.
    pub(crate) async fn check_already_exported(
        &self,
        tx: &mut Tx,
        vehicles: &[(&Tenant, Vin)],
        gate: ExportGate,
    ) -> Result<Vec<bool>> {
        let mut is_blocked = vec![false; vehicles.len()];
        // A sandbox's magic VINs may leave any number of times. Querying them would return a row for each export.
        let vins: Vec<&str> = vehicles
            .iter()
            .filter(|(tenant, vin)| sandbox::forced_state(tenant, *vin).is_none())
            .map(|(_, vin)| vin.as_str())
            .collect();

        for case in read_certified_cases(tx, &vins).await? {
            let is_blocked_by_case =
                |(tenant, vin): &(&Tenant, Vin)| *vin == case.vin && case.blocks_export_by(tenant);
            if !vehicles.iter().any(is_blocked_by_case)
                || !self.has_effective_certificate(tx, &case).await?
            {
                continue;
            }

            for (index, vehicle) in vehicles.iter().enumerate() {
                let (tenant, _) = vehicle;
                if is_blocked_by_case(vehicle)
                    && (gate == ExportGate::Certificate
                        || !self.is_open_to_dispute(tx, &case, tenant).await?)
                {
                    is_blocked[index] = true;
                }
            }
        }
        Ok(is_blocked)
    }

    /// Returns false if the case's certificate is simulated although the issuer is real, like those of an earlier pilot. In a
    /// sandbox all certificates are simulated, and all are effective.
    async fn has_effective_certificate(&self, tx: &mut Tx, case: &CertifiedCase) -> Result<bool> {
        const SIMULATED: &str = "
            select body -> 'simulated'
            from certificates
            where tenant_id = $1 and id = $2";

        let ignores_simulated = self.is_real_issuer && !case.tenant_id.is_sandbox();
        let Some(id) = case.certificate_id()?.filter(|_| ignores_simulated) else {
            return Ok(true);
        };

        let simulated: Option<Json<bool>> =
            on!(&mut *tx, |connection| sqlx::query_scalar(SIMULATED)
                .bind(case.tenant_id.as_str())
                .bind(id)
                .fetch_optional(&mut **connection)
                .await)?;
        Ok(!simulated.is_some_and(|simulated| simulated.0))
    }

    /// Certified cases whose vehicle also has another certified case that prevents their export.
    pub(crate) async fn find_double_exports(&self) -> Result<Vec<(String, Uuid)>> {
        const SHARED: &str = concat!(
            "select vin from cases where state in ",
            certified!(),
            " group by vin having count(*) > 1)"
        );

        storage::transaction!(self.db, storage::Error, |tx| {
            let certified_cases: Vec<CertifiedCase> = build_query!(
                &mut *tx,
                SELECT_CERTIFIED,
                |query| {
                    query.push(SHARED);
                },
                |connection| query.build_query_as().fetch_all(&mut **connection).await
            )?;

            let mut effective = Vec::new();
            for case in certified_cases {
                if self.has_effective_certificate(tx, &case).await? {
                    effective.push(case);
                }
            }

            let is_blocked = |case: &&CertifiedCase| {
                effective.iter().any(|other| {
                    other.id != case.id
                        && other.vin == case.vin
                        && other.blocks_export_by(&case.tenant_id)
                })
            };
            Ok(effective
                .iter()
                .filter(is_blocked)
                .map(|case| (case.tenant_id.to_string(), case.id))
                .collect())
        })
    }

    /// Locks the vehicles of cases that are about to be certified, and returns the ids of the cases whose vehicle has not been
    /// exported otherwise.
    ///
    /// On PostgreSQL, rows in `exports` are locked first, in one order, and a separate statement then reads the cases. A single
    /// statement that waited for a lock would see the other tables as they were before. On SQLite the transaction is the lock.
    pub(crate) async fn reserve_exports(
        &self,
        tx: &mut Tx,
        cases: &[PendingExport<'_>],
    ) -> Result<BTreeSet<Uuid>> {
        const LOCK: &str = "insert into exports (realm, vin, tenant_id, case_id) ";
        const ON_CONFLICT: &str =
            " on conflict (realm, vin) do update set vin = excluded.vin returning case_id";
        const UPDATE_OWNER: &str = "
            update exports
            set tenant_id = $3, case_id = $4
            where realm = $1 and vin = $2";

        // If two cases are for one vehicle, the first one wins.
        let mut candidates: BTreeMap<(&str, Vin), PendingExport<'_>> = BTreeMap::new();
        for case in cases {
            candidates
                .entry((case.realm(), case.case.vin))
                .or_insert(*case);
        }
        let candidates: Vec<PendingExport<'_>> = candidates.into_values().collect();

        let mut recorded_case_ids = BTreeSet::new();
        if let On::Postgres(_) = tx {
            for chunk in chunks_for_bulk_insert(tx, &candidates) {
                let ids: Vec<Uuid> = build_query!(
                    &mut *tx,
                    LOCK,
                    |query| {
                        query.push_rows(vec![
                            Column::text(chunk.iter().map(PendingExport::realm)),
                            Column::text(chunk.iter().map(|export| export.case.vin.as_str())),
                            Column::text(chunk.iter().map(|export| export.tenant.as_str())),
                            Column::Uuid(chunk.iter().map(|export| export.case.id).collect()),
                        ]);
                        query.push(ON_CONFLICT);
                    },
                    |connection| query
                        .build_query_scalar()
                        .fetch_all(&mut **connection)
                        .await
                )?;
                recorded_case_ids.extend(ids);
            }
        }

        let vehicles: Vec<(&Tenant, Vin)> = candidates
            .iter()
            .map(|export| (export.tenant, export.case.vin))
            .collect();
        let is_blocked = self
            .check_already_exported(tx, &vehicles, ExportGate::Certificate)
            .await?
            .into_iter();
        let allowed: Vec<&PendingExport<'_>> = candidates
            .iter()
            .zip(is_blocked)
            .filter(|(_, is_blocked)| !is_blocked)
            .map(|(export, _)| export)
            .collect();

        if let On::Postgres(connection) = tx {
            // Replicas from before migration 0107 read the case from this row.
            for export in allowed
                .iter()
                .filter(|export| !recorded_case_ids.contains(&export.case.id))
            {
                sqlx::query(UPDATE_OWNER)
                    .bind(export.realm())
                    .bind(export.case.vin.as_str())
                    .bind(export.tenant.as_str())
                    .bind(export.case.id)
                    .execute(&mut **connection)
                    .await?;
            }
        }

        Ok(allowed.into_iter().map(|export| export.case.id).collect())
    }
}

async fn read_certified_cases(tx: &mut Tx, vins: &[&str]) -> Result<Vec<CertifiedCase>> {
    let mut cases = Vec::new();
    for chunk in chunks_for_bulk_insert(tx, vins) {
        let certified_cases: Vec<CertifiedCase> = build_query!(
            &mut *tx,
            SELECT_CERTIFIED,
            |query| {
                let vins = Column::text(chunk.iter().copied());
                query.push_rows(vec![vins]).push(")");
            },
            |connection| query.build_query_as().fetch_all(&mut **connection).await
        )?;
        cases.extend(certified_cases);
    }
    Ok(cases)
}

impl CertifiedCase {
    fn certificate_id(&self) -> Result<Option<Uuid>> {
        let id = self.certificate.as_deref().map(Uuid::try_parse).transpose();
        id.map_err(|error| storage::Error::corrupt("cases.body.certificate", error))
    }

    /// True if this certified case prevents `tenant` from exporting the same vehicle. Another tenant's case does, unless either
    /// tenant is a sandbox. The tenant's own case does once the car has left.
    pub(super) fn blocks_export_by(&self, tenant: &Tenant) -> bool {
        if self.tenant_id != *tenant {
            return !self.tenant_id.is_sandbox() && !tenant.is_sandbox();
        }
        // The tenant's own case prevents nothing before its exit. A sandbox's magic VINs may leave any number of times.
        matches!(
            State::from_name(&self.state),
            Some(State::Exited | State::Deregistered)
        ) && sandbox::forced_state(tenant, self.vin).is_none()
    }
}
