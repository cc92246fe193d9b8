//! Derives who stands behind each fact of a decision. The level follows from who wrote the value; nobody sets it.

mod attested;
mod basis;
mod certificate;
mod demands;
mod documented;
mod headline;
#[cfg(test)]
mod tests;

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use tongguan_certificate::record::is_invisible_character;
use tongguan_certificate::sources::{
    AdmittedBy, Attestation, DecidedBy, Party, RECORDS_NOT_LOOKED_UP, REPORT_ON_PAPER,
};
pub use tongguan_certificate::sources::{Level, Sources};
use tongguan_facts::Fact;

use super::case::Case;
use super::decision::{Decider, Decision, ENGINE, Reason};
use super::evidence::{FactMap, GatheredEvidence};
use super::maintenance_printout::NOT_LOOKED_UP_REASON;
use super::paper_report::ON_PAPER_REASON;
use super::reconcile::Reconciliation;
pub use basis::Basis;
pub use certificate::{ExportStep, certificate_sources};
pub use headline::certificate_headline;

/// The fact that tells the rules which facts are documented or attested.
pub const DOCUMENTED_FACT: &str = Fact::Documented.name();
/// The fact that tells the rules which facts are attested.
pub const ATTESTED_FACT: &str = Fact::Attested.name();

/// The words by which a rule asks for a level, each with its fact.
const RULE_WORDS: [(&str, &str); 8] = [
    ("first_registered", Fact::FirstRegistered.name()),
    ("manufactured", Fact::Manufactured.name()),
    ("use_nature", Fact::UseNature.name()),
    ("steering", Fact::Steering.name()),
    ("odometer", Fact::OdometerKm.name()),
    ("battery_health", Fact::BatterySoh.name()),
    ("police_status", Fact::StatusLetters.name()),
    ("ownership", Fact::OwnerIsExporter.name()),
];

/// Facts that the service computes from other facts. They have no source of their own.
const COMPUTED_FACTS: [&str; 5] = [
    "documents",
    Fact::Reconciled.name(),
    Fact::ScheduleComplete.name(),
    DOCUMENTED_FACT,
    ATTESTED_FACT,
];

/// Which documents of a case had an uploaded file, and who recorded the exporter's compliance status, when the evidence was
/// gathered. The case stores it, so that a decision can be replayed after files were added or erased.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Provenance {
    /// Indexes in [`Case::documents`] of the documents whose file was stored, and can show something.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[serde(rename = "on_file")]
    pub uploaded_documents: Vec<usize>,
    /// When each of those files was uploaded, in microseconds since 1970. Empty if an earlier release gathered the evidence.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub upload_times: Vec<i64>,
    /// Indexes of the documents whose file is blank.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub blank_files: Vec<usize>,
    /// Indexes of the documents whose file is a paper as this program printed it.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub own_prints: Vec<usize>,
    /// Indexes of the documents whose file could not be looked into, and was not confirmed.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub unseen_files: Vec<usize>,
    /// True if an authority recorded the exporter's compliance status.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub standing_by_authority: bool,
    /// True if an authority works for the tenant, and the certificate would be no test.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub needs_files: bool,
}

impl Case {
    /// True if the case is judged by the rule that documents count only with their files.
    pub fn needs_files(&self) -> bool {
        self.decision_records
            .provenance()
            .is_some_and(|provenance| provenance.needs_files)
    }
}

impl Provenance {
    /// True if the document with this index has a stored file that cannot count.
    pub fn shows_nothing(&self, index: usize) -> bool {
        [&self.blank_files, &self.own_prints, &self.unseen_files]
            .iter()
            .any(|indexes| indexes.contains(&index))
    }

    /// True if the document with this index has a stored file.
    pub fn has_file(&self, index: usize) -> bool {
        self.uploaded_documents.contains(&index) || self.shows_nothing(index)
    }
}

/// The facts of a decision that are more than declared. Declared facts are not listed, which keeps the record small.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct FactSources {
    /// Documented facts, in ascending order.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub documented: Vec<String>,
    /// Attested facts, by party.
    pub attested: Vec<Attestation>,
    /// Fields on which the exporter's data agreed with another party, named as in a reconciliation.
    pub compared: Vec<String>,
}

impl FactSources {
    /// The level of a fact. A fact that is not known counts as declared.
    pub fn level_of(&self, fact: &str) -> Level {
        let contains = |facts: &[String]| facts.iter().any(|name| name == fact);

        if self.attested.iter().any(|party| contains(&party.facts)) {
            Level::Attested
        } else if contains(&self.documented) {
            Level::Documented
        } else {
            Level::Declared
        }
    }
}

/// Determines which facts a third party attests and which an uploaded document shows. All other facts are only declared by the
/// exporter.
pub fn derive_fact_sources(
    case: &Case,
    gathered: &GatheredEvidence,
    reconciliation: &Reconciliation,
    facts: &FactMap,
) -> FactSources {
    // A fact that several parties attest is listed once, under the first of them.
    let mut listed = BTreeSet::new();
    let mut keep_new_facts = |names: &mut Vec<String>| {
        names.retain(|name| facts.contains_key(name) && listed.insert(name.clone()));
        names.sort_unstable();
    };

    let mut attested = attested::collect_attestations(case, gathered, facts);
    for attestation in &mut attested {
        keep_new_facts(&mut attestation.facts);
    }
    attested.retain(|attestation| !attestation.facts.is_empty());

    let mut documented = documented::documented_facts(case, gathered, reconciliation);
    keep_new_facts(&mut documented);

    FactSources {
        documented,
        attested,
        compared: attested::independently_confirmed_fields(case, gathered, reconciliation),
    }
}

/// Adds the facts `case.documented` and `case.attested`, which let a rule demand proof for a value. Cases from releases that
/// stored no provenance get neither.
pub(super) fn add_source_level_facts(
    facts: &mut FactMap,
    case: &Case,
    gathered: &GatheredEvidence,
    reconciliation: &Reconciliation,
) {
    if case.decision_records.provenance().is_none() {
        return;
    }

    let sources = derive_fact_sources(case, gathered, reconciliation, facts);
    for (name, min_level) in [
        (DOCUMENTED_FACT, Level::Documented),
        (ATTESTED_FACT, Level::Attested),
    ] {
        let supported_facts = RULE_WORDS
            .iter()
            .filter(|(_, fact)| sources.level_of(fact) >= min_level)
            .map(|(rule_name, _)| *rule_name)
            .collect();
        facts.insert(name.to_owned(), supported_facts);
    }
}

impl Decision {
    /// Sorts the facts of the decision by their support: only declared by the exporter, shown by an uploaded document, or
    /// attested by a third party. Also says who decided.
    pub fn sources(&self) -> Sources {
        const MAX_FACT_NAME_BYTES: usize = 64;

        let fact_sources = self
            .fact_sources
            .clone()
            .unwrap_or_else(|| self.reconstruct_fact_sources());

        // An officer can permit a case with a malformed fact name that the rules rejected, so empty and overlong names are left
        // out.
        let mut declared: Vec<String> = self
            .facts
            .keys()
            .filter(|name| !COMPUTED_FACTS.contains(&name.as_str()))
            .filter(|name| (1..=MAX_FACT_NAME_BYTES).contains(&name.len()))
            .filter(|name| fact_sources.level_of(name) == Level::Declared)
            .cloned()
            .collect();

        // If nobody looked up the maintenance records, one marker that says so replaces all their facts.
        let is_not_looked_up = |reason: &Reason| reason.rule_id() == NOT_LOOKED_UP_REASON;
        if self.reasons.iter().any(is_not_looked_up) {
            declared.retain(|name| !name.starts_with("maintenance."));
            declared.push(RECORDS_NOT_LOOKED_UP.to_owned());
        }
        if self.rests_on_paper_report() {
            declared.push(REPORT_ON_PAPER.to_owned());
        }
        declared.sort_unstable();

        Sources {
            declared,
            documented: fact_sources.documented,
            attested: fact_sources.attested,
            decided_by: self.describe_decider(),
            ..Sources::default()
        }
    }

    /// True if the exporter entered the inspection from a report on paper.
    pub fn rests_on_paper_report(&self) -> bool {
        self.reasons
            .iter()
            .any(|reason| reason.rule_id() == ON_PAPER_REASON)
    }

    /// The sources of a decision from a release that did not store them. Only the repair records can still be attributed.
    fn reconstruct_fact_sources(&self) -> FactSources {
        let lookup = tongguan_vocabulary::evidence::Maintenance {
            simulated: self.simulated,
            ..Default::default()
        };
        let records = attested::attested_by_repair_records(&self.facts, &lookup);
        FactSources {
            attested: records.into_iter().collect(),
            ..FactSources::default()
        }
    }

    fn describe_decider(&self) -> DecidedBy {
        match self.decider {
            Some(Decider::Authority) => DecidedBy::Authority,
            Some(Decider::ExporterOfficers) => DecidedBy::ExporterOfficers,
            Some(Decider::InPlaceOfAuthority) => DecidedBy::ExporterWithoutAuthority,
            None if self.decided_by == ENGINE => DecidedBy::Rules,
            None => DecidedBy::UnknownOfficers,
        }
    }
}

/// Builds the record that a party attests these facts. The party's name loses its invisible characters and is cut to 200 bytes.
fn build_attestation(
    party: Party,
    name: &str,
    admitted_by: AdmittedBy,
    facts: Vec<String>,
) -> Attestation {
    const MAX_NAME_BYTES: usize = 200;

    let visible: String = name
        .chars()
        .filter(|character| !is_invisible_character(*character))
        .collect();
    Attestation {
        party,
        name: visible[..visible.floor_char_boundary(MAX_NAME_BYTES)]
            .trim()
            .to_owned(),
        admitted_by,
        facts,
    }
}
