//! Decides a case from rule packs, documents and reconciliation: one outcome with reasons.
//!
//! A pure function: the same evidence gives the same decision. Outages never reach it, and an unknown fact is never a pass.

mod builder;
mod later_changes;
mod particulars;
mod withheld;

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use serde_json::Value;
use time::{Date, OffsetDateTime};
use tongguan_facts::Fact;
use tongguan_vocabulary::evidence::FindingKind;
use tongguan_vocabulary::evidence::known_set_members;
use tongguan_vocabulary::stored_text::split_named_value;
use uuid::Uuid;

use super::case::Case;
use super::checks;
use super::correction::Correction;
use super::evidence::{FactMap, GatheredEvidence, MissingFact, RulesEvaluation};
pub use super::reason::{Reason, ReasonSeverity};
use super::reconcile::Reconciliation;
use super::verdict::{EvidenceOrigin, MarketOutcome, RuleEffect, RuleVerdict};
use builder::DecisionBuilder;
pub use later_changes::ChangeAfterDecision;
pub(super) use later_changes::find_change_after_decision;
pub use particulars::EvidenceParticulars;

/// The decider, if no person decides.
pub const ENGINE: &str = "engine";

/// The version of the checks from which decisions consider blockers and corrections.
const BLOCKERS_SINCE: u32 = 3;

/// The registry does not know the vehicle.
pub(super) const NO_VEHICLE: &str = "REGISTRY-NO-VEHICLE";
/// No inspection of the vehicle exists.
pub(super) const NO_INSPECTION: &str = "INSPECTION-NONE";
/// The inspection waits for a reviewer.
pub(super) const UNDER_REVIEW: &str = "INSPECTION-UNDER-REVIEW";
/// A person must decide on the inspection.
const REFERRED: &str = "INSPECTION-REFERRED";

/// Outcome of a decision.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum DecisionOutcome {
    /// It may leave.
    Ready,
    /// It may not leave.
    Refused,
    /// Facts or documents are missing, or a person must look.
    NeedsInformation,
}

/// The capacity in which people decided.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum Decider {
    /// Officers of an authority.
    Authority,
    /// Officers of the exporter's tenant.
    ExporterOfficers,
    /// Two officers of the exporter's tenant, because the installation has no authority.
    InPlaceOfAuthority,
}

/// A document still to be produced.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RequestedDocument {
    /// Its code.
    pub code: String,
    /// Rules that ask for it.
    pub rules: Vec<String>,
    /// Who can produce it.
    pub who: String,
    /// True if the case cannot be READY without it.
    pub blocks: bool,
    /// Fault of the attached document; empty if there is none.
    pub problem: String,
}

/// A rule pack, identified by version and hash.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RulePackReference {
    /// Market.
    pub market: String,
    /// Version.
    pub version: String,
    /// SHA-256, hex.
    pub sha256: String,
}

/// A piece of evidence, identified by its hash.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct EvidenceReference {
    /// Where it comes from.
    pub kind: EvidenceOrigin,
    /// Its id.
    pub id: String,
    /// SHA-256 of what was read, hex.
    pub sha256: String,
}

/// A decision with all its inputs.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Decision {
    /// Identity.
    pub id: Uuid,
    /// Outcome.
    pub outcome: DecisionOutcome,
    /// Reasons, heaviest first.
    pub reasons: Vec<Reason>,
    /// Missing facts that would settle the decision.
    pub missing_facts: Vec<MissingFact>,
    /// Documents still to be produced.
    pub missing_documents: Vec<RequestedDocument>,
    /// Last shipping day on which the outcome still holds.
    pub ship_by: Option<Date>,
    /// Last day on which the rules allow the application for the licence.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub apply_by: Option<Date>,
    /// Rule packs used: China's first, then the market's.
    pub packs: Vec<RulePackReference>,
    /// Ids under which the rules service recorded its evaluations; empty in decisions made before these ids were stored.
    #[serde(default)]
    pub evaluations: Vec<String>,
    /// Version of the evaluator.
    pub engine: String,
    /// Version of the checks for contradictions; 0 for decisions made before the checks existed.
    #[serde(default)]
    pub checks: u32,
    /// Evidence used, identified by hash.
    pub evidence: Vec<EvidenceReference>,
    /// Facts used for the decision.
    pub facts: FactMap,
    /// The facts that are documented or attested; `None` in decisions made before this was stored.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[serde(rename = "backing")]
    pub fact_sources: Option<super::sources::FactSources>,
    /// Empty in decisions of version 0.7.0 and earlier.
    #[serde(default)]
    pub particulars: EvidenceParticulars,
    /// SHA-256 over packs, facts and reconciliation, hex.
    pub inputs_sha256: String,
    /// `engine`, or the officer's subject.
    pub decided_by: String,
    /// The capacity of the people who decided; `None` for the engine, and in decisions made before this was stored.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub decider: Option<Decider>,
    /// The officer's reason.
    pub officer_reason: String,
    /// Time of the decision.
    pub decided_at: OffsetDateTime,
    /// True if two people decided against the engine.
    pub by_override: bool,
    /// Verdict of the market's pack.
    pub market_verdict: MarketOutcome,
    /// Verdict of China's pack.
    pub china_verdict: MarketOutcome,
    /// Comparison of the documents.
    pub reconciliation: Reconciliation,
    /// True if any evidence came from a simulated authority.
    pub simulated: bool,
}

impl Decision {
    /// Returns true if the decision was made for this application date.
    pub fn is_for_application_date(&self, day: Option<Date>) -> bool {
        let decided = self.facts.get(Fact::ApplicationDate.name());
        decided.and_then(Value::as_str) == day.map(|day| day.to_string()).as_deref()
    }

    /// Returns true if a rule prohibits the export, or the registry shows a prohibited situation.
    pub fn has_legal_ban(&self) -> bool {
        let situations = self.facts.get(Fact::Prohibitions.name());
        let has_situation =
            situations.is_some_and(|situations| !known_set_members(situations).is_empty());

        has_situation || self.is_prohibited()
    }

    /// Returns true if China's pack or the market's prohibits the export.
    pub fn is_prohibited(&self) -> bool {
        self.china_verdict == MarketOutcome::Prohibited
            || self.market_verdict == MarketOutcome::Prohibited
    }

    /// Returns true if China's rules gave no verdict, as when they refused a fact.
    pub fn is_unjudged(&self) -> bool {
        self.china_verdict == MarketOutcome::default()
    }

    /// Names what only an authority's officer may waive: an unmet legal requirement, or the fact that China's rules did not judge the
    /// case. `None` if there is no such matter.
    pub fn find_reason_needing_authority(&self) -> Option<String> {
        if self.is_unjudged() {
            return Some("China's rules did not judge this case".to_owned());
        }
        let requirement = self.reasons.iter().find(|reason| reason.needs_authority());
        requirement.map(|reason| reason.rule_id().to_owned())
    }

    /// The kinds of damage from inspection reports about which the decision asks an officer.
    pub fn list_inspected_damage(&self) -> BTreeSet<FindingKind> {
        self.reasons
            .iter()
            .filter(|reason| checks::is_inspected_damage(reason.rule_id()))
            .flat_map(|reason| &reason.rule.facts)
            .filter_map(|fact| split_named_value(fact))
            .map(|(_, code)| FindingKind::from_code(code))
            .collect()
    }

    /// Ids of the unmet requirements that a single officer cannot waive.
    pub fn requirements_one_officer_cannot_waive(&self) -> Vec<&str> {
        self.reasons
            .iter()
            .filter(|reason| reason.needs_two_officers())
            .map(Reason::rule_id)
            .collect()
    }
}

impl Reason {
    /// True for an unmet legal requirement of the licence, an impossible value and missing evidence.
    pub(super) fn needs_two_officers(&self) -> bool {
        let rule = &self.rule;
        let is_consistency_check = rule.rule.starts_with(checks::RULE_ID_PREFIX);
        let is_violated_requirement = (self.is_chinese_law() || is_consistency_check)
            && rule.verdict == RuleVerdict::Violated
            && rule.effect == RuleEffect::Require
            && rule.confidence == "high";

        self.severity == ReasonSeverity::NeedsInformation
            && (is_violated_requirement || self.is_missing_evidence())
    }

    /// True for an unmet legal requirement of the licence. A registered car and a usable inspection are among them, and so is a
    /// paper of which nothing but a hash was sent.
    pub(super) fn needs_authority(&self) -> bool {
        (self.is_chinese_law() || self.is_missing_evidence()) && self.needs_two_officers()
            || checks::is_about_missing_file(self.rule_id())
    }

    fn is_missing_evidence(&self) -> bool {
        [NO_VEHICLE, NO_INSPECTION, UNDER_REVIEW].contains(&self.rule_id())
    }

    fn is_chinese_law(&self) -> bool {
        self.rule.is_of_china()
    }
}

/// Inputs of a decision.
#[derive(Debug, Clone, Copy)]
pub struct DecisionInput<'a> {
    /// The case as it was submitted.
    pub case: &'a Case,
    /// Evidence from the other services.
    pub gathered: &'a GatheredEvidence,
    /// Comparison of the documents.
    pub reconciliation: &'a Reconciliation,
    /// Facts sent to the rule packs.
    pub facts: &'a FactMap,
    /// Answers of the rule packs.
    pub judgement: &'a RulesEvaluation,
    /// Version of the checks to apply: the current one, or that of an older decision in a replay.
    pub checks: u32,
}

/// Result of a decision, before it gets an id and a time.
#[derive(Debug, Clone, PartialEq)]
pub struct DecisionResult {
    /// The outcome.
    pub outcome: DecisionOutcome,
    /// Reasons.
    pub reasons: Vec<Reason>,
    /// Missing facts that would settle the decision.
    pub missing_facts: Vec<MissingFact>,
    /// Documents still to be produced.
    pub missing_documents: Vec<RequestedDocument>,
    /// Last shipping day.
    pub ship_by: Option<Date>,
    /// Last day on which the rules allow the application for the licence.
    pub apply_by: Option<Date>,
}

/// Decides whether a car may leave: combines the evidence, the consistency checks, the verdicts of China's and the destination's
/// rules, and any blockers into one outcome with its reasons.
pub fn decide_case(input: &DecisionInput<'_>) -> DecisionResult {
    let mut builder = DecisionBuilder::default();
    builder.add_evidence_reasons(input);
    builder.add_contradictions(input);

    match input.judgement {
        RulesEvaluation::Verdicts(verdicts) => {
            for verdict in verdicts {
                builder.add_market_verdict(verdict, input);
            }
            // One verdict comes from China's export rules, and one from the destination's rules.
            let has_both_verdicts = verdicts.len() >= 2;
            builder.require_information_if(
                !has_both_verdicts,
                "RULES-INCOMPLETE",
                "not every pack that decides gave an answer",
                "并非每个规则包都给出结论",
            );
        }
        RulesEvaluation::Refused {
            code,
            message,
            fields,
        } => {
            let facts = fields.clone();
            builder.add_own_reason(
                ReasonSeverity::NeedsInformation,
                code,
                message,
                "规则引擎未接受所给事实",
                facts,
            );
        }
    }

    let mut result = builder.finish();
    let was_judged = matches!(input.judgement, RulesEvaluation::Verdicts(_));
    if input.gathered.vehicle.is_none()
        && was_judged
        && result.outcome == DecisionOutcome::NeedsInformation
    {
        // Ask for the vehicle first, because it answers most other questions. Facts that the rules refused stay reported.
        result
            .reasons
            .retain(|reason| reason.rule_id() == NO_VEHICLE);
        result.missing_facts.clear();
    }

    if input.checks >= BLOCKERS_SINCE {
        add_blockers_and_corrections(&mut result, input.case);
    }
    result
}

/// Adds the reasons from the case's export blockers and changed values to a result, and makes its outcome stricter where they
/// require it.
pub fn add_blockers_and_corrections(result: &mut DecisionResult, case: &Case) {
    let blockers = case
        .decision_records
        .blockers()
        .iter()
        .map(|blocker| blocker.to_reason(case));
    let corrections = case.corrections.iter().filter_map(Correction::to_reason);

    for reason in blockers.chain(corrections) {
        match (reason.severity, result.outcome) {
            (ReasonSeverity::Refuses, _) => result.outcome = DecisionOutcome::Refused,
            (ReasonSeverity::NeedsInformation, DecisionOutcome::Ready) => {
                result.outcome = DecisionOutcome::NeedsInformation;
            }
            _ => {}
        }
        if !result.reasons.contains(&reason) {
            result.reasons.push(reason);
        }
    }
    result.reasons.sort_by_key(|reason| reason.severity);
}

#[cfg(test)]
mod tests;
