//! Finds certificates by the numbers on customs documents, and collects the data for a declaration.

use std::collections::HashMap;

use tongguan_access::Caller;
use uuid::Uuid;

use super::Certificates;
use crate::cases::service::Page;
use crate::cases::store::list::CaseFilter;
use crate::certificates::error::CertificateError;
use crate::certificates::store::IssuedCertificate;
use crate::domain::cases::Case;
use crate::error::Error;

/// A certificate, with what exporter and registry state about the car.
pub(crate) struct DeclarationData {
    pub(crate) issued: IssuedCertificate,
    pub(crate) case: Case,
    /// Mass of the empty car, kilograms.
    pub(crate) curb_mass_kg: Option<u32>,
}

impl Certificates {
    /// Lists the certificates of all cases that match the filter, newest case first.
    pub(crate) async fn find_certificates(
        &self,
        caller: &Caller,
        filter: CaseFilter,
        page_token: &str,
        page_size: i32,
    ) -> Result<Page<(Case, IssuedCertificate)>, Error> {
        let matching_ids = self
            .find_cases_by_licence_or_declaration(caller, &filter)
            .await?;
        let cases = self
            .cases
            .list_cases(
                caller,
                "ListCertificates",
                filter,
                matching_ids.as_deref(),
                page_token,
                page_size,
            )
            .await?;

        let mut by_case: HashMap<Uuid, Vec<IssuedCertificate>> = HashMap::new();
        for issued in self.store.list_certificates_of(&cases.items).await? {
            by_case
                .entry(issued.case)
                .or_default()
                .push(self.with_expiry_applied(issued));
        }

        let with_case = cases.items.into_iter().flat_map(|case| {
            let issued = by_case.remove(&case.id).unwrap_or_default();
            issued.into_iter().map(move |issued| (case.clone(), issued))
        });
        Ok(Page {
            items: with_case.collect(),
            next: cases.next,
        })
    }

    /// True for an office in a destination country, whose searches reach only its own tenant.
    pub(crate) fn is_office_abroad(&self, caller: &Caller) -> bool {
        self.config.importing_authorities.contains(&caller.tenant)
            && !self.callers.reach(caller).is_nationwide()
    }

    /// Finds cases by the filter's licence and declaration numbers; `None` if the filter has neither.
    pub(crate) async fn find_cases_by_licence_or_declaration(
        &self,
        caller: &Caller,
        filter: &CaseFilter,
    ) -> Result<Option<Vec<Uuid>>, Error> {
        let tenant = self.callers.reach(caller).only_tenant();

        let mut case_ids = None;
        if !filter.licence.is_empty() {
            case_ids = Some(
                self.licence_store
                    .find_cases_by_licence(tenant, &filter.licence)
                    .await?,
            );
        }
        if !filter.declaration.is_empty() {
            let mut declared = self
                .store
                .find_cases_by_declaration(tenant, &filter.declaration)
                .await?;
            if let Some(licensed) = &case_ids {
                declared.retain(|case| licensed.contains(case));
            }
            case_ids = Some(declared);
        }
        Ok(case_ids)
    }

    /// Returns the data that a customs declaration needs beside the certificate.
    pub(crate) async fn declaration_data(
        &self,
        caller: &Caller,
        id: Uuid,
    ) -> Result<DeclarationData, Error> {
        let issued = self.get_certificate(caller, id).await?;
        let case = self
            .case_store
            .find_case(&caller.tenant, issued.case)
            .await?
            .ok_or(CertificateError::NotFound { id })?;
        let vehicle = self.peers.get_vehicle(&caller.tenant, case.vin).await?;

        Ok(DeclarationData {
            curb_mass_kg: vehicle.and_then(|vehicle| vehicle.curb_mass_kg),
            issued,
            case,
        })
    }
}
