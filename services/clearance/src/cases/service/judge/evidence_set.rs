//! The evidence gathered for a case, and the decision that follows from it.

use std::sync::OnceLock;

use serde::Serialize;
use serde::de::DeserializeOwned;
use tongguan_certificate::Digest;
use tongguan_vocabulary::Tenant;

use super::Judge;
use crate::domain::cases::case::VehicleSummary;
use crate::domain::cases::compliance::ComplianceStatus;
use crate::domain::cases::correction::Correction;
use crate::domain::cases::decision::{
    self, Decision, DecisionInput, ENGINE, EvidenceParticulars, EvidenceReference,
    RulePackReference,
};
use crate::domain::cases::evidence::{
    FactMap, GatheredEvidence, InspectionHistory, MaintenanceEvidence, MarketVerdict,
    RulesEvaluation, VehicleEvidence,
};
use crate::domain::cases::journal::StepKind;
use crate::domain::cases::reconcile::Reconciliation;
use crate::domain::cases::sources::derive_fact_sources;
use crate::domain::cases::verdict::EvidenceOrigin;
use crate::domain::cases::{Case, checks, facts, sandbox};
use crate::error::Error;

/// The result of one step.
pub(crate) enum StepOutput {
    Vehicle(Box<Option<VehicleEvidence>>),
    Inspection(Box<InspectionHistory>),
    Maintenance(Box<Option<MaintenanceEvidence>>),
    Reconciliation(Reconciliation),
    Rules(RulesEvaluation),
}

impl StepOutput {
    pub(crate) fn parse(kind: StepKind, output: &str) -> Result<Self, Error> {
        Ok(match kind {
            StepKind::Registry => Self::Vehicle(parse_json(output)?),
            StepKind::Inspection => Self::Inspection(parse_json(output)?),
            StepKind::Maintenance => Self::Maintenance(parse_json(output)?),
            StepKind::Reconciliation => Self::Reconciliation(parse_json(output)?),
            StepKind::Rules => Self::Rules(parse_json(output)?),
        })
    }
}

/// All evidence gathered for one submission of a case.
#[derive(Clone, Default)]
pub(crate) struct EvidenceSet {
    /// The recorded compliance status of the exporter; set only when a case is re-evaluated.
    pub(crate) compliance: Option<ComplianceStatus>,
    /// Values that changed since the decision; set only when a case is re-evaluated.
    pub(crate) corrections: Vec<Correction>,
    pub(crate) gathered: GatheredEvidence,
    pub(crate) reconciliation: Reconciliation,
    pub(crate) facts: FactMap,
    pub(crate) judgement: Option<RulesEvaluation>,
    pub(crate) json_cache: SerialisedParts,
}

/// Parts of an [`EvidenceSet`] as JSON. Several inputs contain the same parts, so each part is serialised only once.
#[derive(Clone, Default)]
pub(crate) struct SerialisedParts {
    outputs: [OnceLock<String>; StepKind::ALL.len()],
    facts: OnceLock<String>,
}

impl EvidenceSet {
    /// Stores the output of one gathering step. The reconciliation is the last step before the rules, so with it the facts are
    /// built.
    pub(crate) fn add_output(&mut self, output: StepOutput, case: &Case) {
        match output {
            StepOutput::Vehicle(vehicle) => self.gathered.vehicle = *vehicle,
            StepOutput::Inspection(history) => {
                self.gathered.set_inspection_history(*history);
                case.add_paper_report(&mut self.gathered);
            }
            StepOutput::Maintenance(records) => self.gathered.maintenance = *records,
            StepOutput::Reconciliation(reconciliation) => {
                self.reconciliation = reconciliation;
                self.facts = facts::build_facts(case, &self.gathered, &self.reconciliation);
            }
            StepOutput::Rules(judgement) => self.judgement = Some(judgement),
        }
    }

    /// The output of a finished step as JSON, as the journal stores it.
    pub(crate) fn output_json(&self, kind: StepKind) -> &str {
        self.json_cache.outputs[kind as usize].get_or_init(|| match kind {
            StepKind::Registry => to_json(&self.gathered.vehicle),
            StepKind::Inspection => to_json(&self.gathered.inspection_history()),
            StepKind::Maintenance => to_json(&self.gathered.maintenance),
            StepKind::Reconciliation => to_json(&self.reconciliation),
            StepKind::Rules => to_json(&self.judgement),
        })
    }

    /// The input of a step as JSON. The journal contains its hash.
    pub(crate) fn input_json(&self, kind: StepKind, case: &Case) -> String {
        match kind {
            StepKind::Registry | StepKind::Inspection => to_json(&case.vin),
            StepKind::Maintenance => {
                json_array(&[&to_json(&case.vin), &self.gathered_evidence_json("null")])
            }
            StepKind::Reconciliation => json_array(&[
                &to_json(&case.documents),
                &to_json(&case.exporter),
                &to_json(&case.trip),
                &self.gathered_evidence_json(self.output_json(StepKind::Maintenance)),
            ]),
            StepKind::Rules => json_array(&[&to_json(&case.destination), self.facts_json()]),
        }
    }

    /// Returns [`GatheredEvidence`] as JSON, built from the cached step outputs and these maintenance records.
    fn gathered_evidence_json(&self, records: &str) -> String {
        let vehicle = self.output_json(StepKind::Registry);
        let inspection = self.output_json(StepKind::Inspection);
        format!(r#"{{"vehicle":{vehicle},"inspection":{inspection},"maintenance":{records}}}"#)
    }

    fn facts_json(&self) -> &str {
        self.json_cache.facts.get_or_init(|| to_json(&self.facts))
    }

    /// The data of the vehicle that the case stores for its licence schedule, certificate and statistics. `None` if the registry
    /// does not know the vehicle.
    pub(crate) fn vehicle_summary(&self) -> Option<VehicleSummary> {
        VehicleSummary::from_evidence(&self.gathered)
    }

    /// True if the repair records include a lookup that the decision does not cover.
    pub(crate) fn has_answers_unknown_to(&self, decision: &Decision) -> bool {
        let records = self.gathered.maintenance.as_ref();
        records.is_some_and(|records| !records.answers.is_subset(&decision.particulars.answers))
    }

    /// The rule packs of the judgement, with versions and digests.
    pub(crate) fn rule_pack_references(&self) -> Vec<RulePackReference> {
        rule_pack_references_of(self.judgement.as_ref())
    }

    /// The evidence behind the decision, with ids and digests.
    pub(crate) fn evidence_references(&self, case: &Case) -> Vec<EvidenceReference> {
        const REGISTRY_ID_DIGITS: usize = 16;
        const MAINTENANCE_ID_DIGITS: usize = 32;

        let reference = |kind, id, sha256| EvidenceReference { kind, id, sha256 };
        let step_digest = |kind: StepKind| {
            case.find_completed_step(kind)
                .map_or_default(|step| step.output_sha256.clone())
        };

        let mut references = Vec::new();
        if let Some(vehicle) = &self.gathered.vehicle {
            let sha256 = step_digest(StepKind::Registry);
            let digest_prefix = sha256.get(..REGISTRY_ID_DIGITS).unwrap_or_default();
            let id = format!("v{}-{digest_prefix}", vehicle.version);
            references.push(reference(EvidenceOrigin::Registry, id, sha256));
        }

        // A report on paper is among the documents.
        if let Some(inspection) = &self.gathered.inspection
            && !inspection.is_on_paper()
        {
            let id = inspection.id.clone();
            let sha256 = inspection.sha256.clone();
            references.push(reference(EvidenceOrigin::Inspection, id, sha256));
        }

        if self.gathered.maintenance.is_some() {
            let sha256 = step_digest(StepKind::Maintenance);
            let id = sha256
                .get(..MAINTENANCE_ID_DIGITS)
                .unwrap_or_default()
                .to_owned();
            references.push(reference(EvidenceOrigin::Maintenance, id, sha256));
        }

        for document in case.current_documents() {
            references.push(reference(
                EvidenceOrigin::Document,
                document.id.to_string(),
                document.sha256.clone(),
            ));
        }
        references
    }
}

impl Judge {
    /// Returns the decision that follows from the evidence, or `None` if the rules were not evaluated.
    pub(crate) fn build_decision(
        &self,
        tenant: &Tenant,
        case: &Case,
        evidence: EvidenceSet,
    ) -> Option<Decision> {
        let judgement = evidence.judgement.as_ref()?;
        let result = decision::decide_case(&DecisionInput {
            case,
            gathered: &evidence.gathered,
            reconciliation: &evidence.reconciliation,
            facts: &evidence.facts,
            judgement,
            checks: checks::VERSION,
        });
        let result = sandbox::apply_forced_outcome(tenant, case.vin, result);

        let verdicts = judgement.verdicts();
        let packs = evidence.rule_pack_references();
        // China's verdict comes first, and the destination's second.
        let outcome_of = |index: usize| {
            verdicts
                .get(index)
                .map_or_default(|verdict| verdict.outcome.clone())
        };

        let history = evidence.gathered.maintenance.as_ref();
        let inputs = json_array(&[
            &to_json(&packs),
            evidence.facts_json(),
            evidence.output_json(StepKind::Reconciliation),
            evidence.output_json(StepKind::Rules),
        ]);

        let mut fact_sources = derive_fact_sources(
            case,
            &evidence.gathered,
            &evidence.reconciliation,
            &evidence.facts,
        );
        fact_sources
            .documented
            .retain(|fact| !case.was_title_submitted_with_other_value(fact));

        Some(Decision {
            id: self.ids.next(),
            outcome: result.outcome,
            reasons: result.reasons,
            missing_facts: result.missing_facts,
            missing_documents: result.missing_documents,
            ship_by: result.ship_by,
            apply_by: result.apply_by,
            engine: verdicts
                .first()
                .map_or_default(|verdict| verdict.engine.clone()),
            checks: checks::VERSION,
            packs,
            evaluations: verdicts
                .iter()
                .map(|verdict| verdict.decision.clone())
                .collect(),
            evidence: evidence.evidence_references(case),
            fact_sources: Some(fact_sources),
            particulars: EvidenceParticulars::from_evidence(&evidence.gathered),
            facts: evidence.facts,
            inputs_sha256: Digest::of(inputs.as_bytes()).to_string(),
            decided_by: ENGINE.to_owned(),
            decider: None,
            officer_reason: String::new(),
            decided_at: self.clock.now(),
            by_override: false,
            china_verdict: outcome_of(0),
            market_verdict: outcome_of(1),
            reconciliation: evidence.reconciliation,
            simulated: tenant.is_sandbox() || history.is_some_and(|history| history.simulated),
        })
    }

    /// The stored output of a step in the current round, if the step has one.
    pub(crate) async fn stored_step_output(
        &self,
        tenant: &Tenant,
        case: &Case,
        kind: StepKind,
    ) -> Result<Option<String>, Error> {
        if case.find_completed_step(kind).is_none() {
            return Ok(None);
        }
        Ok(self
            .store
            .find_step_output(tenant, case.id, case.round, kind)
            .await?)
    }
}

/// The rule packs of a judgement, with versions and digests.
fn rule_pack_references_of(judgement: Option<&RulesEvaluation>) -> Vec<RulePackReference> {
    let Some(RulesEvaluation::Verdicts(verdicts)) = judgement else {
        return Vec::new();
    };
    let to_reference = |verdict: &MarketVerdict| RulePackReference {
        market: verdict.market.clone(),
        version: verdict.version.clone(),
        sha256: verdict.digest.clone(),
    };
    verdicts.iter().map(to_reference).collect()
}

pub(super) fn to_json(value: &impl Serialize) -> String {
    // Plain data with text keys always serialises.
    tongguan_storage::packed::to_json(value).unwrap_or_default()
}

/// A JSON array of these JSON texts.
fn json_array(texts: &[&str]) -> String {
    format!("[{}]", texts.join(","))
}

fn parse_json<T: DeserializeOwned>(output: &str) -> Result<T, Error> {
    serde_json::from_str(output)
        .map_err(|error| tongguan_storage::Error::corrupt("case_steps.output", error).into())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::samples::sample_case;

    #[test]
    fn step_input_built_from_cached_json_equals_direct_serialisation() {
        let case = sample_case();
        let mut evidence = EvidenceSet::default();
        let vehicle = VehicleEvidence {
            brand: "比亚迪 \"汉\"".into(),
            ..VehicleEvidence::default()
        };
        evidence.add_output(StepOutput::Vehicle(Box::new(Some(vehicle))), &case);
        evidence.add_output(StepOutput::Inspection(Box::default()), &case);
        let input = evidence.input_json(StepKind::Maintenance, &case);
        assert_eq!(input, to_json(&(&case.vin, &evidence.gathered)));
        let records = MaintenanceEvidence::unanswered("no_record");
        evidence.add_output(StepOutput::Maintenance(Box::new(Some(records))), &case);
        let input = evidence.input_json(StepKind::Reconciliation, &case);
        let values = (
            &case.documents,
            &case.exporter,
            &case.trip,
            &evidence.gathered,
        );
        assert_eq!(input, to_json(&values));
        evidence.add_output(StepOutput::Reconciliation(Reconciliation::default()), &case);
        let input = evidence.input_json(StepKind::Rules, &case);
        assert_eq!(input, to_json(&(case.destination, &evidence.facts)));
    }
}
