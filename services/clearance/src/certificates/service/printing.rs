//! Printed certificates: what they contain beside the signed record, such as conditions and a contact.

use serde_json::Value;
use tongguan_access::Caller;
use tongguan_certificate::{Certificate, Condition, PrintDetails, Sources};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::Certificates;
use crate::cases::domain::Decision;
use crate::cases::domain::case::ExpiryLimit;
use crate::cases::domain::evidence::{CarFinding, RuleReason};
use crate::cases::domain::verdict::RuleEffect;
use crate::cases::store::owning_tenant::RecordId;
use crate::certificates::store::IssuedCertificate;
use crate::error::Error;

impl Certificates {
    /// Returns the certificate as HTML and as PDF; each is empty if it was not requested.
    pub(crate) async fn render_html_and_pdf(
        &self,
        caller: &Caller,
        issued: &IssuedCertificate,
        sources: Option<Sources>,
        wants_html: bool,
        wants_pdf: bool,
    ) -> Result<(String, Vec<u8>), Error> {
        if !wants_html && !wants_pdf {
            return Ok((String::new(), Vec::new()));
        }

        let details = PrintDetails {
            sources,
            findings: self.read_findings_for_print(caller, issued).await?,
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

    /// The current findings about the car. They are printed also for a caller who may see the certificate without its case.
    async fn read_findings_for_print(
        &self,
        caller: &Caller,
        issued: &IssuedCertificate,
    ) -> Result<Vec<CarFinding>, Error> {
        let caller = self
            .callers
            .switch_to_owning_tenant(caller, RecordId::Certificate(issued.id))
            .await?;
        Ok(self.read_findings(&caller.tenant, issued.case).await)
    }

    /// The current findings about the car of a case. If the case cannot be read, they say that nothing was checked.
    pub(super) async fn read_findings(&self, tenant: &Tenant, case_id: Uuid) -> Vec<CarFinding> {
        let case = self
            .case_store
            .find_case(tenant, case_id)
            .await
            .unwrap_or_else(|error| {
                tracing::warn!(%error, "the findings about a certified car could not be read");
                None
            });
        match case {
            Some(case) => self.cases.read_findings(tenant, &case).await,
            None => vec![CarFinding::not_checked()],
        }
    }

    /// Collects the unsigned data that is printed beside a certificate: open conditions, odometer, the reason for its last day,
    /// and the issuer's contact.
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
        let odometer = decision.and_then(|decision| decision.facts.get("vehicle.odometer_km"));
        Ok(PrintDetails {
            conditions: decision.map(unmet_conditions).unwrap_or_default(),
            odometer_km: odometer.and_then(Value::as_f64).map(|km| km as u64),
            last_day_set_by: limit.map(ExpiryLimit::printed_label).unwrap_or_default(),
            contact: self.config.contact.clone(),
            verification_page: self.config.verification_page.clone(),
            ..PrintDetails::default()
        })
    }
}

/// Returns the requirements that still apply, in the words of the rules.
fn unmet_conditions(decision: &Decision) -> Vec<Condition> {
    decision
        .reasons
        .iter()
        .map(|reason| &reason.rule)
        .filter(|rule| rule.decisive && rule.effect == RuleEffect::Require)
        .map(to_condition)
        .collect()
}

/// The text of a rule without the facts in brackets at its end.
fn to_condition(rule: &RuleReason) -> Condition {
    let strip_facts = |text: &str, opening_bracket: &str, closing_bracket: char| {
        let without_facts = match text.rfind(opening_bracket) {
            Some(start) if text.ends_with(closing_bracket) => &text[..start],
            _ => text,
        };
        without_facts.trim_end().to_owned()
    };
    Condition {
        en: strip_facts(&rule.en, " [", ']'),
        zh: strip_facts(&rule.zh, "【", '】'),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn condition_text_omits_the_trailing_facts() {
        let rule = RuleReason {
            en: "Two [2] papers are needed. [mass: 2 t]".to_owned(),
            zh: "须有两份单证。【质量：2吨】".to_owned(),
            ..RuleReason::default()
        };
        let condition = to_condition(&rule);
        assert_eq!(condition.en, "Two [2] papers are needed.");
        assert_eq!(condition.zh, "须有两份单证。");
    }
}
