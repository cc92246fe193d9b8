//! What a certificate does not say itself: the requirements that its car has still to meet, and its caveats.

use tongguan_certificate::Condition;
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::Certificates;
use crate::cases::domain::current_judgement::is_condition;
use crate::cases::domain::evidence::RuleReason;
use crate::cases::domain::{Case, State};
use crate::certificates::domain::caveats::Caveats;
use crate::certificates::store::IssuedCertificate;
use crate::error::Error;

impl Certificates {
    /// The conditions of the case with this id under today's rules. A decision stores only codes, so this may ask the destinations
    /// service for the texts.
    pub(super) async fn read_conditions(
        &self,
        tenant: &Tenant,
        case_id: Uuid,
    ) -> Result<Vec<Condition>, Error> {
        if let Some(current) = self
            .case_store
            .find_current_judgement(tenant, case_id)
            .await?
        {
            return Ok(current.conditions.iter().map(to_condition).collect());
        }

        let case = self.case_store.find_case(tenant, case_id).await?;
        let Some(mut decision) = case.and_then(|case| case.decision) else {
            return Ok(Vec::new());
        };
        decision.reasons.retain(|reason| is_condition(&reason.rule));
        self.cases.add_rule_texts(tenant, &mut decision).await;
        Ok(decision
            .reasons
            .iter()
            .map(|reason| to_condition(&reason.rule))
            .collect())
    }

    /// Reads the warnings about a certificate that its state does not show.
    pub(crate) async fn read_caveats(
        &self,
        tenant: &Tenant,
        issued: &IssuedCertificate,
    ) -> Result<Caveats, Error> {
        let Some(case) = self
            .case_store
            .find_cases_without_documents(tenant, &[issued.case])
            .await?
            .pop()
        else {
            return Ok(Caveats::default());
        };
        let current = self
            .case_store
            .find_current_judgement(tenant, case.id)
            .await?;

        let mut licence_used_for = String::new();
        if let (State::Certified, Some(batch)) = (case.state, case.batch) {
            let batch = self.licence_store.find_batch(tenant, batch).await?;
            licence_used_for = batch.map(|batch| batch.declaration).unwrap_or_default();
        }
        Ok(issued.list_caveats(&case, current.as_ref(), licence_used_for))
    }

    /// The caveats of the certificate of a case; none if it has no certificate.
    pub(crate) async fn read_caveats_of_case(
        &self,
        tenant: &Tenant,
        case: &Case,
    ) -> Result<Caveats, Error> {
        let Some(id) = case.certificate else {
            return Ok(Caveats::default());
        };
        match self.store.find_certificate(tenant, id).await? {
            Some(issued) => {
                self.read_caveats(tenant, &self.with_expiry_applied(issued))
                    .await
            }
            None => Ok(Caveats::default()),
        }
    }
}

/// The text of a rule without the facts in brackets at its end.
fn to_condition(rule: &RuleReason) -> Condition {
    Condition {
        en: rule.english_without_facts().to_owned(),
        zh: rule.chinese_without_facts().to_owned(),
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
