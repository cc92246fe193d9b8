//! Printed certificates: what they contain beside the signed record, such as conditions and a contact.

use tongguan_access::Caller;
use tongguan_certificate::{Certificate, PrintDetails, RussianDetails};
use tongguan_language::Language;
use tongguan_rpc::run_blocking;
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::Certificates;
use super::conditions::to_condition;
use super::sources::Background;
use crate::cases::error::CaseError;
use crate::certificates::store::IssuedCertificate;
use crate::domain::cases::Case;
use crate::domain::cases::case::ExpiryLimit;
use crate::domain::cases::evidence::CarFinding;
use crate::domain::certificates::certificate::CertificateState;
use crate::error::Error;

fn warn_of_unread_findings(error: &Error) -> Vec<CarFinding> {
    tracing::warn!(%error, "the findings about a certified car could not be read");
    vec![CarFinding::not_checked()]
}

impl Certificates {
    /// Returns the certificate as HTML and as PDF; each is empty if it was not requested.
    pub(crate) async fn render_html_and_pdf(
        &self,
        caller: &Caller,
        issued: &IssuedCertificate,
        background: Option<&Background>,
        exporter_latin_name: String,
        wants_html: bool,
        wants_pdf: bool,
    ) -> Result<(String, Vec<u8>), Error> {
        if !wants_html && !wants_pdf {
            return Ok((String::new(), Vec::new()));
        }

        let case = match self.cases.get_case(caller, issued.case).await {
            Ok(case) => Some(case),
            // A caller may see a certificate without its case.
            Err(error) if let Some(CaseError::NotFound { .. }) = error.downcast_ref() => None,
            Err(error) => return Err(error),
        };
        let mut details = self
            .read_print_details(&caller.tenant, issued, case.as_ref(), background)
            .await?;
        details.exporter_latin_name = exporter_latin_name;

        let certificate = Certificate::from_cose(&issued.cose)?;
        let html = wants_html
            .then(|| certificate.to_html(&details))
            .transpose()?;
        let pdf = if wants_pdf {
            render_pdf(certificate, details).await?
        } else {
            Vec::new()
        };
        Ok((html.unwrap_or_default(), pdf))
    }

    /// The current findings about the car of a case. If the case cannot be read, they say that nothing was checked.
    pub(super) async fn read_findings(&self, tenant: &Tenant, case_id: Uuid) -> Vec<CarFinding> {
        let reading = async {
            let case = self.case_store.find_case(tenant, case_id).await?;
            let mut case = case.ok_or(CaseError::NotFound { id: case_id })?;
            self.cases.read_disclosure(tenant, &mut case).await
        };
        Box::pin(reading).await.map_or_else(
            |error| warn_of_unread_findings(&error),
            |disclosure| disclosure.findings,
        )
    }

    /// The PDF for a reader whose right is checked already, such as a buyer with a link.
    pub(crate) async fn print_for_case(
        &self,
        tenant: &Tenant,
        issued: &IssuedCertificate,
        case: &Case,
        exporter_latin_name: String,
    ) -> Result<Vec<u8>, Error> {
        let certificate = Certificate::from_cose(&issued.cose)?;
        let background = self.read_stored_background(tenant, case, issued).await?;
        let mut details = self
            .read_print_details(tenant, issued, Some(case), background.as_ref())
            .await?;
        details.exporter_latin_name = exporter_latin_name;
        render_pdf(certificate, details).await
    }

    /// Collects what is printed beside the signed record.
    async fn read_print_details(
        &self,
        tenant: &Tenant,
        issued: &IssuedCertificate,
        case: Option<&Case>,
        background: Option<&Background>,
    ) -> Result<PrintDetails<'static>, Error> {
        let is_revoked = matches!(issued.state, CertificateState::Revoked { .. });
        let is_suspended = matches!(issued.state, CertificateState::Suspended { .. });
        let limit = case.and_then(Case::certificate_limit);
        let rules = background.map_or(&[][..], |background| &background.conditions);
        let basis = background.map(|background| &background.basis);

        let destination = Certificate::from_cose(&issued.cose)?.record().destination;
        let reads_russian = Language::for_papers_to(destination.as_str()) == Language::Russian;
        let russian = reads_russian.then(|| RussianDetails {
            conditions: rules
                .iter()
                .map(|rule| rule.russian_without_facts().to_owned())
                .collect(),
            last_day_set_by: limit.map_or_default(ExpiryLimit::russian_label).to_owned(),
        });

        Ok(PrintDetails {
            headline: background.map(|background| {
                let headline = background.headline.clone();
                headline.revoked_if(is_revoked).suspended_if(is_suspended)
            }),
            sources: basis.map(|basis| basis.sources.clone()),
            demands: basis.map(|basis| basis.demands.clone()),
            conditions: rules.iter().map(to_condition).collect(),
            // Findings are printed also for a caller who may see the certificate without its case.
            findings: self.read_findings(tenant, issued.case).await,
            odometer_km: basis
                .and_then(|basis| basis.demands.usage.odometer_km)
                .map(u64::from),
            last_day_set_by: limit.map_or_default(ExpiryLimit::printed_label),
            contact: self.config.contact.clone(),
            verification_page: self.config.verification_page.clone(),
            photograph: None,
            exporter_name: background.map_or_default(|background| background.exporter_name.clone()),
            exporter_latin_name: String::new(),
            russian,
        })
    }
}

async fn render_pdf(
    certificate: Certificate,
    details: PrintDetails<'static>,
) -> Result<Vec<u8>, Error> {
    run_blocking(move || Ok(certificate.to_pdf(&details)?)).await
}
