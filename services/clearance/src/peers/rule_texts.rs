//! Adds rule texts to the reasons of a decision by evaluating its facts again with the same packs.

use std::collections::HashMap;

use tongguan_api::destinations::v1 as destinations;
use tongguan_rpc::{PeerError, wire};
use tongguan_vocabulary::Tenant;

use super::{PeerClients, map_peer_error};
use crate::domain::cases::decision::RulePackReference;
use crate::domain::cases::evidence::{FactMap, RuleReason};

impl PeerClients {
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
