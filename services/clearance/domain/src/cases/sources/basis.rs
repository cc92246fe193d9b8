//! What a certificate rests on, beside its signed record.

use serde::{Deserialize, Serialize};
use serde_json::Value;
use time::OffsetDateTime;
use tongguan_certificate::{Record, Sources};
use tongguan_facts::Fact;

use super::certificate::facts_changed_since_decision;
use crate::cases::{Case, Decision};

/// The values and sources with which one certificate was issued.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Basis {
    /// The mileage; `None` if it is not known.
    pub odometer_km: Option<u64>,
    /// Who stands behind each fact, and who decided.
    pub(super) sources: Sources,
}

impl Basis {
    /// The basis of a certificate that rests on the evidence of this decision.
    pub fn from_decision(decision: &Decision) -> Self {
        let odometer = decision.facts.get(Fact::OdometerKm.name());
        Self {
            odometer_km: odometer.and_then(Value::as_f64).map(|km| km as u64),
            sources: decision.sources(),
        }
    }

    /// The basis of a certificate that has stored none: a first one, or one that version 0.7.0 or
    /// earlier amended. The decision does not vouch for what such an amendment changed. `None` if
    /// the case has no decision.
    pub fn derive(case: &Case, record: &Record) -> Option<Self> {
        let decision = case.decision.as_ref()?;
        let mut basis = Self::from_decision(decision);

        for fact in facts_changed_since_decision(&decision.facts, record) {
            demote_to_declared(&mut basis.sources, fact);
        }

        let issued_at = OffsetDateTime::from(record.issued_at);
        let is_amended = case.certified_at().is_some_and(|first| first < issued_at);
        let amended_km = case
            .vehicle
            .as_ref()
            .and_then(|vehicle| vehicle.odometer_km);
        if is_amended
            && let Some((decided_km, amended_km)) = basis.odometer_km.zip(amended_km)
            && decided_km != u64::from(amended_km)
        {
            basis.odometer_km = None;
            demote_to_declared(&mut basis.sources, Fact::OdometerKm.name());
        }
        Some(basis)
    }
}

impl Decision {
    /// Takes the evidence of `current`, which was made for the same car today. The outcome, its
    /// rule packs and who decided it stay.
    pub fn adopt_evidence_of(&mut self, current: Self) {
        self.facts = current.facts;
        self.fact_sources = current.fact_sources;
        self.evidence = current.evidence;
        self.reasons = current.reasons;
        self.simulated |= current.simulated;
    }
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
