//! Printed certificates: what they contain beside the signed record, such as conditions and a contact.

use serde_json::Value;
use tongguan_access::Caller;
use tongguan_certificate::{Certificate, PrintDetails};
use tongguan_facts::Fact;
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::Certificates;
use super::sources::Background;
use crate::cases::domain::case::ExpiryLimit;
use crate::cases::domain::evidence::CarFinding;
use crate::certificates::domain::certificate::CertificateState;
use crate::certificates::store::IssuedCertificate;
use crate::error::Error;

impl Certificates {
    /// Returns the certificate as HTML and as PDF; each is empty if it was not requested.
    pub(crate) async fn render_html_and_pdf(
        &self,
        caller: &Caller,
        issued: &IssuedCertificate,
        background: Option<&Background>,
        wants_html: bool,
        wants_pdf: bool,
    ) -> Result<(String, Vec<u8>), Error> {
        if !wants_html && !wants_pdf {
            return Ok((String::new(), Vec::new()));
        }

        let is_revoked = matches!(issued.state, CertificateState::Revoked { .. });
        let details = PrintDetails {
            headline: background
                .map(|background| background.headline.clone().revoked_if(is_revoked)),
            sources: background.map(|background| background.sources.clone()),
            conditions: self.read_conditions(&caller.tenant, issued.case).await?,
            // Findings are printed also for a caller who may see the certificate without its case.
            findings: self.read_findings(&caller.tenant, issued.case).await,
            ..self.read_print_details(caller, issued.case).await?
        };
        let certificate = Certificate::from_cose(&issued.cose)?;
        let html = wants_html
            .then(|| certificate.to_html(&details))
            .transpose()?;

        // Each PDF unpacks and subsets a font. This must not block the threads that serve calls.
        let pdf = if wants_pdf {
            let rendered = tokio::task::spawn_blocking(move || certificate.to_pdf(&details)).await;
            // The panic continues here, and the guard around the server turns it into INTERNAL.
            rendered.unwrap_or_else(|error| std::panic::resume_unwind(error.into_panic()))?
        } else {
            Vec::new()
        };
        Ok((html.unwrap_or_default(), pdf))
    }

    /// The current findings about the car of a case. If the case cannot be read, they say that nothing was checked.
    pub(super) async fn read_findings(&self, tenant: &Tenant, case_id: Uuid) -> Vec<CarFinding> {
        let reading = async {
            let mut case = self
                .case_store
                .find_case(tenant, case_id)
                .await?
                .ok_or(Error::CaseNotFound { id: case_id })?;
            let mut evidence = self.cases.read_available_evidence(tenant, case.vin).await;
            self.cases
                .disclose_findings(tenant, &mut case, &mut evidence)
                .await
        };
        Box::pin(reading).await.unwrap_or_else(|error| {
            tracing::warn!(%error, "the findings about a certified car could not be read");
            vec![CarFinding::not_checked()]
        })
    }

    /// Collects further data that is printed beside a certificate: odometer, the reason for its last day, and the issuer's contact.
    async fn read_print_details(
        &self,
        caller: &Caller,
        case: Uuid,
    ) -> Result<PrintDetails<'static>, Error> {
        let case = match self.cases.get_case(caller, case).await {
            Ok(case) => Some(self.cases.present_case(caller, case).await),
            // A caller may see a certificate without its case.
            Err(Error::CaseNotFound { .. }) => None,
            Err(error) => return Err(error),
        };

        let limit = case.as_ref().and_then(|case| case.certificate_limit);
        let decision = case.as_ref().and_then(|case| case.decision.as_ref());
        let odometer = decision.and_then(|decision| decision.facts.get(Fact::OdometerKm.name()));
        Ok(PrintDetails {
            odometer_km: odometer.and_then(Value::as_f64).map(|km| km as u64),
            last_day_set_by: limit.map(ExpiryLimit::printed_label).unwrap_or_default(),
            contact: self.config.contact.clone(),
            verification_page: self.config.verification_page.clone(),
            ..PrintDetails::default()
        })
    }
}
