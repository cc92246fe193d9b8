//! Adds rule texts to the reasons of a decision by evaluating its facts again with the same packs.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};

use tongguan_api::destinations::v1 as destinations;
use tongguan_rpc::{PeerError, wire};
use tongguan_vocabulary::Tenant;

use super::{PeerClients, map_peer_error};
use crate::domain::cases::decision::{Decision, RulePackReference};
use crate::domain::cases::evidence::{FactMap, RuleReason};

/// The packs in force have some hundred requirements.
const MAX_CACHED_CONDITIONS: usize = 4_096;

/// Requirements with their texts, but without the values of any car. A pack with a given digest
/// never changes, so no entry gets outdated.
#[derive(Clone, Default)]
pub(super) struct ConditionTexts(Arc<Mutex<HashMap<ConditionKey, RuleReason>>>);

impl ConditionTexts {
    fn get(&self, key: &ConditionKey) -> Option<RuleReason> {
        let cached = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        cached.get(key).cloned()
    }

    fn insert(&self, key: ConditionKey, texts: RuleReason) {
        let mut cached = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if cached.len() >= MAX_CACHED_CONDITIONS {
            cached.clear();
        }
        cached.insert(key, texts);
    }
}

#[derive(PartialEq, Eq, Hash)]
struct ConditionKey {
    pack_digests: Vec<String>,
    rule: String,
    verdict: String,
    missing_documents: Vec<String>,
}

impl PeerClients {
    /// Like [`PeerClients::add_rule_texts`], for readers who are not shown the values that a rule
    /// read. It asks the rules service only for a requirement that this process has not seen.
    pub(crate) async fn add_condition_texts(
        &self,
        tenant: &Tenant,
        decision: &Decision,
        conditions: &mut [RuleReason],
    ) -> Result<(), PeerError> {
        let mut uncached = Vec::new();
        for condition in conditions.iter_mut().filter(|rule| rule.lacks_texts()) {
            let key = ConditionKey {
                pack_digests: decision
                    .packs
                    .iter()
                    .map(|pack| pack.sha256.clone())
                    .collect(),
                rule: condition.rule.clone(),
                verdict: condition.verdict.as_str().to_owned(),
                missing_documents: condition.missing_documents.clone(),
            };
            match self.condition_texts.get(&key) {
                Some(cached) => condition.copy_texts(cached),
                None => uncached.push((key, condition)),
            }
        }

        let reasons = uncached
            .iter_mut()
            .map(|(_, condition)| &mut **condition)
            .collect();
        self.add_rule_texts(tenant, &decision.facts, &decision.packs, reasons)
            .await?;

        for (key, condition) in uncached.into_iter().filter(|(_, rule)| !rule.lacks_texts()) {
            let for_every_car = RuleReason {
                en: condition.english_without_facts().to_owned(),
                zh: condition.chinese_without_facts().to_owned(),
                ru: condition.russian_without_facts().to_owned(),
                document_names: condition.document_names.clone(),
                ..RuleReason::default()
            };
            condition.copy_texts(for_every_car.clone());
            self.condition_texts.insert(key, for_every_car);
        }
        Ok(())
    }

    /// Fills in the texts of reasons that were stored as codes, by evaluating the facts again with the same versions of the rule
    /// packs. A reason that the packs do not return stays without text.
    pub(crate) async fn add_rule_texts(
        &self,
        tenant: &Tenant,
        facts: &FactMap,
        packs: &[RulePackReference],
        mut reasons: Vec<&mut RuleReason>,
    ) -> Result<(), PeerError> {
        // First ask for the usual reasons. Only if a text is still missing, ask for all rules: a newer evaluator may find that
        // rule met, and leave it out otherwise.
        for all_rules in [false, true] {
            reasons.retain(|reason| reason.lacks_texts());
            if reasons.is_empty() {
                break;
            }

            let build_message = || destinations::EvaluateRequest {
                facts: Some(wire::object(facts)),
                markets: packs.iter().map(|pack| pack.market.clone()).collect(),
                pack_digests: packs.iter().map(|pack| pack.sha256.clone()).collect(),
                unrecorded: true,
                skip_advice: true,
                all_rules,
                ..Default::default()
            };
            let verdicts = self
                .call_evaluate(tenant, build_message)
                .await
                .map_err(map_peer_error("destinations"))?;

            let mut with_texts: HashMap<String, RuleReason> = verdicts
                .into_iter()
                .flat_map(|verdict| verdict.reasons)
                .map(|reason| (reason.rule.clone(), reason))
                .collect();
            for reason in &mut reasons {
                if let Some(with_text) = with_texts.remove(&reason.rule) {
                    reason.copy_texts(with_text);
                }
            }
        }
        Ok(())
    }
}
