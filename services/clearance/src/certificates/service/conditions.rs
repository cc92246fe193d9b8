//! The requirements that a certified car has still to meet, in the words of the rules.

use tongguan_certificate::Condition;
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::Certificates;
use crate::cases::domain::evidence::RuleReason;
use crate::cases::domain::verdict::RuleEffect;
use crate::error::Error;

impl Certificates {
    /// The conditions of the case with this id. A decision stores only codes, so this asks the destinations service for the texts.
    pub(super) async fn read_conditions(
        &self,
        tenant: &Tenant,
        case_id: Uuid,
    ) -> Result<Vec<Condition>, Error> {
        let case = self.case_store.find_case(tenant, case_id).await?;
        let Some(mut decision) = case.and_then(|case| case.decision) else {
            return Ok(Vec::new());
        };

        decision
            .reasons
            .retain(|reason| reason.rule.decisive && reason.rule.effect == RuleEffect::Require);
        self.cases.add_rule_texts(tenant, &mut decision).await;
        Ok(decision
            .reasons
            .iter()
            .map(|reason| to_condition(&reason.rule))
            .collect())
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
