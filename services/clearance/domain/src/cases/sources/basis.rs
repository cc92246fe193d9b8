//! What a certificate rests on, beside its signed record. All that shows a certificate reads this.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;
use tongguan_certificate::demands::{Demands, Inspection, Words};
use tongguan_certificate::sources::Party;
use tongguan_certificate::{Record, Sources};
use tongguan_facts::Fact;
use tongguan_vocabulary::PartialDate;

use super::Level;
use super::certificate::facts_changed_since_decision;
use super::demands::{DemandsInput, Mileage, find_odometer, state_demands};
use crate::cases::evidence::RuleReason;
use crate::cases::{Case, Decision};

/// The values and sources with which one certificate was issued.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Basis {
    /// Who stands behind each fact, and who decided.
    pub sources: Sources,
    /// How the car met the four demands.
    pub demands: Demands,
    /// The first registration for which `sources` holds.
    first_registered: Option<PartialDate>,
}

impl Basis {
    /// The basis of a certificate that is issued now. `decided` is the decision in force, and
    /// `evidence` the one that today's evidence would get.
    pub fn new(case: &Case, decided: &Decision, evidence: &Decision) -> Self {
        let sources = Sources {
            decided_by: decided.describe_decider(),
            ..evidence.sources()
        };
        let demands = state_demands(&DemandsInput {
            case,
            decided,
            evidence,
            sources: &sources,
            first_registered: find_first_registration(case),
            mileage: Mileage::read(case, evidence),
        });
        Self {
            sources,
            demands,
            first_registered: find_first_registration(case),
        }
    }

    /// The basis of a car that has no certificate yet. `None` if the case has no decision, or if
    /// another exporter holds the car.
    pub fn before_certificate(case: &Case) -> Option<Self> {
        let decision = case.decision.as_ref()?;
        (!case.is_about_strangers_car()).then(|| {
            Self::reconstruct(
                case,
                decision,
                decision.sources(),
                find_first_registration(case),
                Mileage::read(case, decision),
            )
        })
    }

    /// The basis of a certificate of version 0.7.0 or earlier, which has stored none. `None` if the
    /// case has no decision.
    pub fn derive(case: &Case, record: &Record) -> Option<Self> {
        let decision = case.decision.as_ref()?;
        let mut sources = decision.sources();
        for fact in facts_changed_since_decision(&decision.facts, record) {
            demote_to_declared(&mut sources, fact);
        }

        // Officers may have accepted another report before the amendment.
        let issued_at = OffsetDateTime::from(record.issued_at);
        let is_amended = case.certified_at().is_some_and(|first| first < issued_at);
        let is_report_unknown = is_amended && case.officer_answers.accepted_change().is_some();
        if is_report_unknown {
            let of_body: Vec<String> = sources
                .attested
                .iter()
                .filter(|attestation| attestation.party == Party::InspectionBody)
                .flat_map(|attestation| attestation.facts.clone())
                .collect();
            for fact in of_body {
                demote_to_declared(&mut sources, &fact);
            }
        }

        let first_registered = Some(record.vehicle.first_registration);
        let mut mileage = Mileage::read(case, decision);
        // The higher figure may be the very mistake that was amended.
        if is_amended && mileage.proven_km.is_some() {
            mileage = Mileage::default();
            demote_to_declared(&mut sources, Fact::OdometerKm.name());
        }
        let mut basis = Self::reconstruct(case, decision, sources, first_registered, mileage);
        if is_report_unknown {
            basis.demands.inspection = Inspection::NotKnown;
        }
        Some(basis)
    }

    /// A stored decision does not vouch for a value that the case has changed since.
    fn reconstruct(
        case: &Case,
        decision: &Decision,
        mut sources: Sources,
        first_registered: Option<PartialDate>,
        mut mileage: Mileage,
    ) -> Self {
        let decided_registration = decision.facts.get(Fact::FirstRegistered.name());
        if let Some((decided, current)) = decided_registration.zip(first_registered)
            && *decided != current.to_string()
        {
            demote_to_declared(&mut sources, Fact::FirstRegistered.name());
        }

        let is_changed = |km: &mut u32| find_odometer(case).is_some_and(|current| current != *km);
        if mileage.shown_km.take_if(is_changed).is_some() {
            demote_to_declared(&mut sources, Fact::OdometerKm.name());
        }

        let demands = state_demands(&DemandsInput {
            case,
            decided: decision,
            evidence: decision,
            sources: &sources,
            first_registered,
            mileage,
        });
        Self {
            sources,
            demands,
            first_registered,
        }
    }

    /// Names the requirements that the car has still to meet under today's rules.
    pub fn name_conditions(&mut self, conditions: &[RuleReason]) {
        let (of_china, of_market): (Vec<_>, Vec<_>) =
            conditions.iter().partition(|rule| rule.is_of_china());
        self.demands.conditions_of_china = list_names(&of_china);
        self.demands.destination.conditions = list_names(&of_market);
    }

    /// True if a party other than the exporter attested this very day.
    pub fn attests_first_registration(&self, day: Option<PartialDate>) -> bool {
        day == self.first_registered
            && self.sources.level_of(Fact::FirstRegistered.name()) == Some(Level::Attested)
    }
}

fn list_names(conditions: &[&RuleReason]) -> Vec<Words> {
    let mut names: Vec<Words> = Vec::new();
    for name in conditions.iter().map(|rule| rule.to_name()) {
        // Several rules can ask for the same document.
        if names.iter().all(|known| known.en != name.en) {
            names.push(name);
        }
    }
    names
}

fn find_first_registration(case: &Case) -> Option<PartialDate> {
    case.vehicle.as_ref()?.first_registered
}

/// Moves a fact from the documented or attested ones to those that only the exporter declared.
fn demote_to_declared(sources: &mut Sources, fact: &str) {
    sources.documented.retain(|name| name != fact);
    for attestation in &mut sources.attested {
        attestation.facts.retain(|name| name != fact);
    }
    sources
        .attested
        .retain(|attestation| !attestation.facts.is_empty());

    // The list is sorted. If the fact is not in it, the search returns the place to insert it.
    if let Err(index) = sources
        .declared
        .binary_search_by(|name| name.as_str().cmp(fact))
    {
        sources.declared.insert(index, fact.to_owned());
    }
}
