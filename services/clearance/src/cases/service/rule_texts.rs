//! Adds rule texts to decisions: reasons are stored as codes, and the rule packs of the decision contain the texts.

use futures::{FutureExt as _, StreamExt as _};
use serde_json::Value;
use tongguan_access::Caller;
use tongguan_vocabulary::Tenant;

use super::Cases;
use super::rights::redact_case;
use crate::domain::cases::Case;
use crate::domain::cases::current_judgement::list_conditions;
use crate::domain::cases::decision::Decision;
use crate::domain::cases::evidence::{FactMap, RuleReason};

/// Number of decisions processed concurrently.
const MAX_CONCURRENT: usize = 8;

impl Cases {
    /// Prepares a case for a response: adds the rule texts to its decision, and removes what the caller may not see.
    pub(crate) async fn present_case(&self, caller: &Caller, mut case: Case) -> Case {
        if let Some(decision) = &mut case.decision {
            self.add_rule_texts(&caller.tenant, decision).await;
        }
        redact_case(caller, &mut case);
        case
    }

    /// Like [`Cases::present_case`], for many cases.
    pub(crate) async fn present_cases(&self, caller: &Caller, cases: Vec<Case>) -> Vec<Case> {
        let mut lookups = Vec::with_capacity(cases.len());
        for case in cases {
            lookups.push(self.present_case(caller, case).boxed());
        }
        futures::stream::iter(lookups)
            .buffered(MAX_CONCURRENT)
            .collect()
            .await
    }

    /// The requirements that a decision left open, with texts that hold for every car.
    pub(crate) async fn read_conditions(
        &self,
        tenant: &Tenant,
        decision: &Decision,
    ) -> Vec<RuleReason> {
        let mut conditions: Vec<RuleReason> = list_conditions(&decision.reasons).cloned().collect();
        if let Err(error) = self
            .peers
            .add_condition_texts(tenant, decision, &mut conditions)
            .await
        {
            tracing::warn!(%error, decision = %decision.id, "the conditions of a decision are shown with rule codes only");
        }

        for condition in conditions.iter_mut().filter(|rule| rule.lacks_texts()) {
            explain_missing_text(condition, &decision.facts);
        }
        conditions
    }

    /// Adds the rule texts. If the packs are not available, each reason says so beside its codes.
    pub(crate) async fn add_rule_texts(&self, tenant: &Tenant, decision: &mut Decision) {
        let reasons_without_text: Vec<&mut RuleReason> = decision
            .reasons
            .iter_mut()
            .map(|reason| &mut reason.rule)
            .filter(|rule| rule.lacks_texts())
            .collect();
        if reasons_without_text.is_empty() {
            return;
        }

        if let Err(error) = self
            .peers
            .add_rule_texts(
                tenant,
                &decision.facts,
                &decision.packs,
                reasons_without_text,
            )
            .await
        {
            tracing::warn!(%error, decision = %decision.id, "the rule texts of a decision could not be read; it is shown with rule codes only");
        }

        for reason in &mut decision.reasons {
            if reason.rule.lacks_texts() {
                explain_missing_text(&mut reason.rule, &decision.facts);
            }
        }
    }
}

/// Says that the text of a rule is missing, and adds the values of its facts from the decision.
fn explain_missing_text(rule: &mut RuleReason, facts: &FactMap) {
    let id = &rule.rule;
    rule.en = format!("the text of rule {id} can not be read from its pack now: ask again later");
    rule.zh = format!("暂时无法从规则包读取规则{id}的文本，请稍后再查");
    for fact in &mut rule.facts {
        let value = match facts.get(fact.as_str()) {
            None | Some(Value::Null) => "?".to_owned(),
            Some(Value::String(text)) => text.clone(),
            Some(other) => other.to_string(),
        };
        *fact = format!("{fact} = {value}");
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reason_without_its_pack_explains_the_missing_text() {
        let mut rule = RuleReason {
            rule: "KE-AGE-1".to_owned(),
            verdict: "VIOLATED".into(),
            facts: vec!["trip.arrival".to_owned(), "vehicle.seats".to_owned()],
            ..RuleReason::default()
        };
        let facts = FactMap::from([("trip.arrival".to_owned(), Value::from("2026-05-01"))]);
        explain_missing_text(&mut rule, &facts);
        assert!(rule.en.contains("KE-AGE-1"), "{}", rule.en);
        assert!(rule.zh.contains("KE-AGE-1"), "{}", rule.zh);
        assert_eq!(
            rule.facts,
            ["trip.arrival = 2026-05-01", "vehicle.seats = ?"]
        );
        assert_eq!(rule.verdict.as_str(), "VIOLATED");
    }
}
