//! Finds the licence of a declaration, and judges its cars.

use std::sync::Arc;

use time::OffsetDateTime;
use tongguan_access::Caller;
use tongguan_border::Reason;
use tongguan_vocabulary::{Tenant, Vin};
use uuid::Uuid;

use super::ExportDeclaration;
use super::lines::NamedCar;
use crate::certificates::service::Certificates;
use crate::certificates::service::standing::CertifiedCar;
use crate::certificates::store::IssuedCertificate;
use crate::certificates::store::moves::take_last_certificate;
use crate::domain::cases::Case;
use crate::domain::licences::Batch;
use crate::error::Error;
use crate::licences::error::LicenceError;

/// A licence, with its cars as they stand.
pub(super) struct JudgedLicence {
    pub(super) batch: Batch,
    /// The cars that have a certificate under this licence.
    pub(super) cars: Vec<CertifiedCar>,
    /// Set if another licence has cars under the declaration's number.
    pub(super) conflict_with_other_licence: Option<Reason>,
}

impl JudgedLicence {
    pub(super) fn find_car(&self, vin: Vin) -> Option<&CertifiedCar> {
        self.cars.iter().find(|car| car.case.vin == vin)
    }

    /// The same judgements with newer records. A car that was not judged is left out.
    pub(super) fn with_records(
        &self,
        batch: Batch,
        records: impl IntoIterator<Item = (Case, IssuedCertificate)>,
        now: OffsetDateTime,
    ) -> Result<Self, Error> {
        let mut cars = Vec::with_capacity(self.cars.len());
        for (case, issued) in records {
            let judged = self.cars.iter().find(|car| car.case.id == case.id);
            if let Some(judged) = judged.filter(|_| is_under_licence(&batch, &case, &issued)) {
                cars.push(judged.with_records(case, issued, now)?);
            }
        }
        Ok(Self {
            batch,
            cars,
            conflict_with_other_licence: self.conflict_with_other_licence,
        })
    }
}

/// A case that has left the licence keeps its line, and may have a certificate under another one.
fn is_under_licence(batch: &Batch, case: &Case, issued: &IssuedCertificate) -> bool {
    case.batch
        .map_or(!issued.state.is_usable(), |id| id == batch.id)
}

impl Certificates {
    /// Finds the licence among those that the caller reaches. The inner error says why there is not
    /// exactly one.
    pub(super) async fn choose_licence(
        &self,
        caller: &Caller,
        declaration: &ExportDeclaration,
        cars: &[NamedCar],
    ) -> Result<Result<Batch, Reason>, Error> {
        let is_authority = caller.is_authority_officer(&self.config.authorities);
        let scope = (!is_authority).then_some(&caller.tenant);

        let found = self
            .licence_store
            .find_licences(scope, &declaration.licence_number)
            .await?;
        let mut batches: Vec<Batch> = found
            .into_iter()
            .map(|(_, batch)| batch)
            .filter(|batch| {
                caller.can_see_party(&batch.exporter)
                    && self
                        .callers
                        .ensure_officer_acts_for(caller, &batch.exporter)
                        .is_ok()
            })
            .collect();

        // Numbers can repeat across tenants.
        prefer(&mut batches, |batch| batch.exporter == declaration.exporter);
        prefer(&mut batches, |batch| {
            batch
                .lines
                .iter()
                .any(|line| cars.iter().any(|car| car.vin == Some(line.vin)))
        });
        if batches.len() > 1 && cars.is_empty() {
            let mut moved = Vec::new();
            for state in ["RESERVED", "USED"] {
                moved.extend(
                    self.store
                        .list_credible_moves(&caller.tenant, &declaration.number, state)
                        .await?,
                );
            }
            prefer(&mut batches, |batch| {
                batch
                    .lines
                    .iter()
                    .any(|line| moved.iter().any(|issued| issued.case == line.case))
            });
        }

        Ok(match batches.pop() {
            Some(batch) if batches.is_empty() => Ok(batch),
            Some(_) => Err(Reason::LicenceAmbiguous),
            None => Err(Reason::LicenceUnknown),
        })
    }

    /// Judges the cars of a licence together, and stores the suspensions that this finds.
    pub(super) async fn judge_licence(
        self: &Arc<Self>,
        caller: &Caller,
        batch: Batch,
        number: &str,
    ) -> Result<JudgedLicence, Error> {
        let tenant = &caller.tenant;
        let records = self.read_cars_of_licence(tenant, &batch).await?;
        let mut cars: Vec<CertifiedCar> = records
            .into_iter()
            .map(|(case, issued)| CertifiedCar::new(case, issued, None))
            .collect();
        self.add_evidence(tenant, &mut cars).await;

        Ok(JudgedLicence {
            cars: self.judge_for_customs(caller, cars).await?,
            conflict_with_other_licence: self
                .find_conflict_with_other_licence(tenant, &batch, number)
                .await?,
            batch,
        })
    }

    /// The licence after a change, with the judgements from before it.
    pub(super) async fn read_licence_again(
        &self,
        tenant: &Tenant,
        judged: &JudgedLicence,
    ) -> Result<JudgedLicence, Error> {
        let id = judged.batch.id;
        let batch = self.licence_store.find_batch(tenant, id).await?;
        let batch = batch.ok_or(LicenceError::BatchNotFound { id })?;

        let records = self.read_cars_of_licence(tenant, &batch).await?;
        judged.with_records(batch, records, self.clock.now())
    }

    async fn read_cars_of_licence(
        &self,
        tenant: &Tenant,
        batch: &Batch,
    ) -> Result<Vec<(Case, IssuedCertificate)>, Error> {
        let ids: Vec<Uuid> = batch.lines.iter().map(|line| line.case).collect();
        let cases = self.case_store.find_cases(tenant, &ids).await?;
        let mut certificates = self.store.list_certificates_of(&cases).await?;

        Ok(cases
            .into_iter()
            .filter_map(|case| {
                let issued =
                    self.with_expiry_applied(take_last_certificate(&mut certificates, &case)?);
                is_under_licence(batch, &case, &issued).then_some((case, issued))
            })
            .collect())
    }
}

/// Keeps the batches that match, unless none does.
fn prefer(batches: &mut Vec<Batch>, matches: impl Fn(&Batch) -> bool) {
    if batches.iter().any(&matches) {
        batches.retain(matches);
    }
}
