//! Corrects the numbers of licence, exit and deregistration, and takes mistaken reports back.

use tongguan_access::Caller;
use tongguan_vocabulary::FieldFault;
use uuid::Uuid;

use super::{CarResult, Trade};
use crate::cases::service::rights::ensure_exporter_of_record;
use crate::certificates::service::requests::CorrectDeclarationRequest;
use crate::domain::cases::case::PermissionObstacle;
use crate::domain::cases::sources::ExportStep;
use crate::domain::cases::{Case, State};
use crate::domain::certificates::certificate::CertificateRefusal;
use crate::domain::licences::Batch;
use crate::error::Error;

/// The certificate of a case whose licence has another number, unless the case has ended without an export.
fn certificate_with_other_licence(case: &Case, number: &str) -> Option<Uuid> {
    let has_ended = matches!(case.state, State::Invalidated | State::Expired);
    let has_other_number = case.licence.as_ref()?.number != number;
    case.certificate()
        .filter(|_| has_other_number && !has_ended)
}

impl Trade {
    pub(crate) async fn correct_reported_licence(
        &self,
        caller: &Caller,
        id: Uuid,
        number: &str,
    ) -> Result<Batch, Error> {
        self.ensure_reported_own_licence(caller, id).await?;
        self.correct_licence_number(caller, id, number).await
    }

    pub(crate) async fn ensure_reported_own_licence(
        &self,
        caller: &Caller,
        id: Uuid,
    ) -> Result<(), Error> {
        self.ensure_reports_own_steps(caller, "licence")?;
        let batch = self.licences.get_batch(caller, id).await?;
        ensure_exporter_of_record(caller, &batch.exporter)
    }

    /// Corrects the number in the batch, and then reissues each certificate that has another one. So a repeated request completes
    /// an interrupted one.
    #[tracing::instrument(skip_all)]
    pub(crate) async fn correct_licence_number(
        &self,
        caller: &Caller,
        id: Uuid,
        number: &str,
    ) -> Result<Batch, Error> {
        let batch = self.licences.get_batch(caller, id).await?;

        for case in self.read_cases_of_batch(caller, &batch).await? {
            self.ensure_may_correct_licence(caller, &case)?;
            if let Some(certificate) = certificate_with_other_licence(&case, number) {
                self.certificates
                    .ensure_can_be_reissued(caller, certificate)
                    .await?;
            }
        }
        let batch = self
            .licences
            .replace_licence_number(caller, id, number)
            .await?;

        // The worker may have certified more cases meanwhile.
        for case in self.read_cases_of_batch(caller, &batch).await? {
            if let Some(certificate) = certificate_with_other_licence(&case, number) {
                self.certificates
                    .reissue_with_licence_number(caller, certificate, number)
                    .await?;
            }
        }
        Ok(batch)
    }

    pub(crate) async fn read_cases_of_batch(
        &self,
        caller: &Caller,
        batch: &Batch,
    ) -> Result<Vec<Case>, Error> {
        let ids: Vec<Uuid> = batch.lines.iter().map(|line| line.case).collect();
        let mut cases = self
            .case_store
            .find_cases_without_documents(&caller.tenant, &ids)
            .await?;

        // A case that has ended still shows who recorded the licence.
        cases.retain(|case| case.batch == Some(batch.id) || case.state.is_terminal());
        Ok(cases)
    }

    /// What an authority's licence names, only that authority changes.
    pub(crate) fn ensure_may_correct_licence(
        &self,
        caller: &Caller,
        case: &Case,
    ) -> Result<(), Error> {
        let office = case
            .licence
            .as_ref()
            .and_then(|licence| licence.office.as_ref());
        let is_licensing_authority = self
            .callers
            .authorities()
            .is_authority(caller.home_tenant())
            && office.is_none_or(|office| office == caller.home_tenant());

        if case.by_authority.contains(&ExportStep::Licence) && !is_licensing_authority {
            let matter = "correcting the licence that an authority recorded".to_owned();
            return Err(PermissionObstacle::AuthorityRequired { matter }.into());
        }
        Ok(())
    }

    /// A person who has both roles acts as the exporter wherever that suffices.
    pub(crate) fn takes_licence_back_as_officer(&self, caller: &Caller) -> bool {
        let reports_own_steps = caller.office.is_none()
            && caller.scopes.allows("clearance.submit")
            && self.reports_own_steps(&caller.tenant);
        caller.scopes.allows("clearance.licence") && !reports_own_steps
    }

    /// For the exporter that reported the licence, or for an officer who may correct it. `caller`
    /// must already act within the owning tenant.
    #[tracing::instrument(skip_all)]
    pub(crate) async fn take_back_licence(
        &self,
        caller: &Caller,
        id: Uuid,
        reason: &str,
    ) -> Result<Batch, Error> {
        let is_officer = self.takes_licence_back_as_officer(caller);
        if !is_officer {
            self.ensure_reported_own_licence(caller, id).await?;
        }

        let check = |case: &Case| {
            if is_officer {
                return self.ensure_may_correct_licence(caller, case);
            }
            if case.by_authority.contains(&ExportStep::Licence) {
                return Err(CertificateRefusal::RecordedByAuthority.into());
            }
            Ok(())
        };
        let batch = self
            .certificates
            .take_back_licence(caller, id, reason, &check)
            .await?;

        // Terms that were edited under the licence have not been judged yet.
        let ids: Vec<Uuid> = batch.lines.iter().map(|line| line.case).collect();
        self.apply_edited_terms(caller, &ids).await?;
        self.licences.get_batch(caller, id).await
    }

    #[tracing::instrument(skip_all)]
    pub(crate) async fn correct_reported_exit(
        &self,
        caller: &Caller,
        id: Uuid,
        number: String,
    ) -> Result<(), Error> {
        self.ensure_reports_own_steps(caller, "exit")?;
        let cars = self.read_requested_cars(caller, &[id]).await?;
        let case = &cars.get_as_exporter(id)?.case;

        let (exit, certificate_id) = case
            .way_out
            .exit()
            .zip(case.certificate())
            .ok_or(CertificateRefusal::NotUsed)?;
        if exit.declaration == number {
            return Ok(());
        }

        let request = CorrectDeclarationRequest {
            request_id: String::new(),
            certificate_id,
            correct_number: number,
            reason: "the exporter mistyped it".to_owned(),
        };
        self.certificates
            .correct_declaration(caller, request)
            .await?;
        Ok(())
    }

    #[tracing::instrument(skip_all)]
    pub(crate) async fn take_back_exits(
        &self,
        caller: &Caller,
        ids: Vec<Uuid>,
    ) -> Result<Vec<CarResult>, Error> {
        self.ensure_reports_own_steps(caller, "exit")?;
        let cars = self.read_requested_cars(caller, &ids).await?;

        let mut results = Vec::with_capacity(ids.len());
        for id in ids {
            let used = cars.get_as_exporter(id).map(|car| {
                car.case
                    .certificate()
                    .filter(|_| car.case.way_out.is_certificate_used())
            });
            let outcome = match used {
                Ok(Some(certificate)) => {
                    self.certificates
                        .take_back_reported_exit(caller, certificate)
                        .await
                }
                unused => unused.map(drop),
            };
            results.push(cars.build_result(id, outcome));
        }
        Ok(results)
    }

    #[tracing::instrument(skip_all)]
    pub(crate) async fn correct_deregistration(
        &self,
        caller: &Caller,
        id: Uuid,
        document: String,
    ) -> Result<(), Error> {
        let cars = self.read_requested_cars(caller, &[id]).await?;
        if cars
            .get_as_exporter(id)?
            .case
            .way_out
            .deregistration_document()
            == document
        {
            return Ok(());
        }
        self.certificates
            .correct_deregistration(caller, id, document)
            .await
    }

    #[tracing::instrument(skip_all)]
    pub(crate) async fn take_back_deregistrations(
        &self,
        caller: &Caller,
        ids: Vec<Uuid>,
    ) -> Result<Vec<CarResult>, Error> {
        let cars = self.read_requested_cars(caller, &ids).await?;
        let vehicles = self.read_vehicles(&caller.tenant, &cars.vins()).await?;
        let is_in_registry = |case: &Case| {
            vehicles
                .get(&case.vin)
                .is_some_and(|vehicle| vehicle.deregistered.is_some())
        };

        let mut results = Vec::with_capacity(ids.len());
        for id in ids {
            let outcome = match cars.get_as_exporter(id) {
                Ok(car) if car.case.way_out.deregistered().is_none() => Ok(()),
                // The worker would copy it from there again.
                Ok(car) if is_in_registry(&car.case) => Err(Error::invalid_field(
                    "case_ids",
                    FieldFault::car_deregistered(
                        "names a car that the registry has as deregistered: an officer undoes that first, with DeregisterVehicle",
                    ),
                )),
                Ok(_) => self.certificates.take_back_deregistration(caller, id).await,
                Err(error) => Err(error),
            };
            results.push(cars.build_result(id, outcome));
        }
        Ok(results)
    }
}
