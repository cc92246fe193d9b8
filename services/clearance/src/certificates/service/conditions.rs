//! What a certificate does not say itself: the requirements that its car has still to meet, and its caveats.

use std::collections::BTreeMap;

use tongguan_certificate::Condition;
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::Certificates;
use crate::certificates::store::IssuedCertificate;
use crate::domain::cases::Case;
use crate::domain::cases::current_judgement::CurrentJudgement;
use crate::domain::cases::evidence::RuleReason;
use crate::domain::certificates::caveats::Caveats;
use crate::error::Error;

impl Certificates {
    /// The conditions of the current judgement, or else those of the decision. A decision stores
    /// only codes, so this may ask the destinations service for the texts.
    pub(super) async fn read_conditions(
        &self,
        tenant: &Tenant,
        case: &Case,
        current: Option<&CurrentJudgement>,
    ) -> Vec<RuleReason> {
        let of_decision = match &case.decision {
            Some(decision) => self.cases.read_conditions(tenant, decision).await,
            None => Vec::new(),
        };
        let Some(current) = current else {
            return of_decision;
        };

        // A stored judgement has no Russian.
        let mut conditions = current.conditions.clone();
        for condition in conditions.iter_mut().filter(|rule| rule.ru.is_empty()) {
            let english = condition.english_without_facts();
            if let Some(same) = of_decision
                .iter()
                .find(|rule| rule.english_without_facts() == english)
            {
                condition.ru.clone_from(&same.ru);
            }
        }
        conditions
    }

    /// For each case whose certificate is unused, the declaration that has used its licence; empty if none has.
    pub(crate) async fn find_used_licences(
        &self,
        tenant: &Tenant,
        cases: &[&Case],
    ) -> Result<BTreeMap<Uuid, String>, Error> {
        let mut by_batch: BTreeMap<Uuid, Vec<Uuid>> = BTreeMap::new();
        for case in cases {
            if let Some(batch) = case
                .batch
                .filter(|_| case.is_certified() && !case.way_out.is_certificate_used())
            {
                by_batch.entry(batch).or_default().push(case.id);
            }
        }

        let mut declarations = BTreeMap::new();
        for (id, case_ids) in by_batch {
            if let Some(batch) = self.licence_store.find_batch(tenant, id).await? {
                declarations.extend(
                    case_ids
                        .into_iter()
                        .map(|case| (case, batch.declaration.clone())),
                );
            }
        }
        Ok(declarations)
    }

    /// Reads the warnings about a certificate that its state does not show, as the worker last stored them.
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

        let mut used_licences = self.find_used_licences(tenant, &[&case]).await?;
        let licence_used_for = used_licences.remove(&case.id).unwrap_or_default();
        Ok(issued.list_caveats(&case, current.as_ref(), licence_used_for))
    }

    /// The caveats of the certificate of a case; none if it has no certificate.
    pub(crate) async fn read_caveats_of_case(
        &self,
        tenant: &Tenant,
        case: &Case,
    ) -> Result<Caveats, Error> {
        let Some(id) = case.certificate() else {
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
pub(crate) fn to_condition(rule: &RuleReason) -> Condition {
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
