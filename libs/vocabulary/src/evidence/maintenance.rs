//! The maintenance history of a vehicle, and the facts that it states.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use time::Date;
use tongguan_facts::Fact;

use super::facts::FactCollector;
use super::{FactMap, FindingKind, Notice, OdometerDrop};

const EXPIRED: &str = "expired";
const LIKELY_ROLLBACK: &str = "likely_rollback";

/// The maintenance history.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Maintenance {
    /// Outcome of the look-up as a value of the fact schema, such as `found` or `no_record`.
    pub outcome: String,
    /// `fresh`, `stale` or `expired`; empty if there is no history.
    pub freshness: String,
    /// True if a simulator answered.
    pub simulated: bool,
    /// Odometer verdict as a value of the fact schema; empty if there is none.
    pub odometer_verdict: String,
    /// Reason in English and Chinese if the readings allow no verdict.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub no_verdict_because: Option<[String; 2]>,
    /// Two readings that show that the odometer value went down.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub went_back: Option<Box<OdometerDrop>>,
    /// Minimum true distance, kilometres.
    pub minimum_true_km: Option<u32>,
    /// Signs of structural repair.
    pub structural: bool,
    /// Signs of flood.
    pub flood: bool,
    /// Signs of fire.
    pub fire: bool,
    /// Number of records that count.
    pub records: u32,
    /// Findings from the records; `hard` marks serious ones.
    pub findings: Vec<Notice>,
    /// Seconds until a new look-up is useful.
    pub retry_after: Option<u64>,
    /// Name of the provider that was asked. Empty if the source is no provider.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub provider: String,
    /// True if that provider charges for its reports.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub commercial: bool,
    /// True if a report is ordered and not ready yet. The other fields are then of an older one.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub order_pending: bool,
    /// Ids of the sources that answered, such as `shanghai`.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub sources: String,
    /// The day in China of the oldest answer used.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub answered_on: Option<Date>,
    /// The content ids of the stored answers that this evidence covers.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub answers: BTreeSet<String>,
}

impl Maintenance {
    /// A history that only has an outcome, for a look-up without data.
    pub fn unanswered(outcome: &str) -> Self {
        Self {
            outcome: outcome.to_owned(),
            ..Self::default()
        }
    }

    /// True if the look-up is unfinished, or failed for a temporary reason. An outage is not an answer.
    pub fn is_outage(&self) -> bool {
        self.order_pending
            || matches!(
                self.outcome.as_str(),
                "upstream_down" | "off_hours" | "quota" | "auth_pending"
            )
    }

    /// The grave damage that the records show.
    pub fn list_damage(&self) -> impl Iterator<Item = FindingKind> + use<> {
        let is_total_loss = self
            .findings
            .iter()
            .any(|finding| finding.code == "TOTAL_LOSS");
        [
            (self.flood, FindingKind::Flood),
            (self.fire, FindingKind::Fire),
            (self.structural, FindingKind::StructuralDamage),
            (is_total_loss, FindingKind::TotalLoss),
        ]
        .into_iter()
        .filter_map(|(is_shown, kind)| is_shown.then_some(kind))
    }

    fn has_found_records(&self) -> bool {
        matches!(self.outcome.as_str(), "found" | "found_partial")
    }

    /// Adds what another lookup of the car has found. One with fewer records takes nothing away.
    pub fn add_lookup(&mut self, mut other: Self) {
        // Invented records from a trial of the installation say nothing about a real car.
        if other.simulated && !self.simulated {
            return;
        }

        // "No record" replaces nothing, because a caller can ask a source that never saw the car.
        if other.has_found_records() && !self.has_found_records() && other.freshness != EXPIRED {
            std::mem::swap(self, &mut other);
            other.findings.retain(|finding| finding.is_hard_evidence);
        }

        self.flood |= other.flood;
        self.fire |= other.fire;
        self.structural |= other.structural;
        self.simulated |= other.simulated;
        self.answers.append(&mut other.answers);
        if other.records > self.records && other.answered_on >= self.answered_on {
            self.records = other.records;
            self.answered_on = other.answered_on;
            self.provider = other.provider;
            self.sources = other.sources;
        }

        if other.odometer_verdict == LIKELY_ROLLBACK && self.odometer_verdict != LIKELY_ROLLBACK {
            self.odometer_verdict = other.odometer_verdict;
            self.no_verdict_because = None;
        }
        self.minimum_true_km = self.minimum_true_km.max(other.minimum_true_km);
        self.went_back = self.went_back.take().or(other.went_back);

        for finding in other.findings {
            if self.findings.iter().all(|known| known.code != finding.code) {
                self.findings.push(finding);
            }
        }
    }

    /// The outcome, or `order_pending` while a report is ordered.
    pub fn latest_outcome(&self) -> &str {
        if self.order_pending {
            "order_pending"
        } else {
            &self.outcome
        }
    }

    /// Says in one sentence why the records are missing during an outage.
    pub fn describe_outage(&self) -> String {
        let provider = &self.provider;
        match self.latest_outcome() {
            outcome if provider.is_empty() => {
                format!("the maintenance records could not be read: {outcome}")
            }
            "order_pending" => format!("the report of {provider} is ordered and not ready yet"),
            "quota" => format!("a budget or limit for reports of {provider} is reached"),
            "off_hours" => format!("{provider} is closed at this hour"),
            _ => format!("{provider} gave no usable answer"),
        }
    }
}

/// Facts that the maintenance records state, by name. Expired records contribute only the damage they show, because they are too
/// old to clear a vehicle.
pub fn maintenance_facts(maintenance: &Maintenance) -> FactMap {
    let mut facts = FactCollector::default();
    let is_expired = maintenance.freshness == EXPIRED;
    if !is_expired {
        facts.set_text(Fact::LookupOutcome, &maintenance.outcome);
        facts.set_text(Fact::OdometerVerdict, &maintenance.odometer_verdict);
        facts.set_optional(Fact::MinimumTrueKm, maintenance.minimum_true_km);
    }

    // If a history was found, a missing sign of damage means `false`. Otherwise the fact stays unknown.
    let has_history = !is_expired && maintenance.has_found_records();
    for (fact, is_damaged) in [
        (Fact::StructuralDamage, maintenance.structural),
        (Fact::FloodOnRecord, maintenance.flood),
        (Fact::FireOnRecord, maintenance.fire),
    ] {
        if is_damaged || has_history {
            facts.set(fact, is_damaged);
        }
    }
    facts.0
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn further_lookup_adds_its_damage_and_takes_none_away() {
        let found = |records, flood| Maintenance {
            flood,
            records,
            ..Maintenance::unanswered("found")
        };
        let mut known = Maintenance::unanswered("unsupported");

        known.add_lookup(found(5, false));
        known.add_lookup(found(6, true));
        known.add_lookup(found(2, false));
        known.add_lookup(Maintenance::unanswered("no_record"));

        assert_eq!(known, found(6, true));
    }

    #[test]
    fn neither_simulated_records_nor_another_sources_silence_count_as_a_lookup() {
        let mut known = Maintenance::unanswered("unsupported");

        known.add_lookup(Maintenance::unanswered("no_record"));
        known.add_lookup(Maintenance {
            simulated: true,
            flood: true,
            ..Maintenance::unanswered("found")
        });

        assert_eq!(known, Maintenance::unanswered("unsupported"));
    }

    #[test]
    fn expired_repair_records_yield_no_facts_except_recorded_damage() {
        let facts = maintenance_facts(&Maintenance {
            outcome: "found".into(),
            freshness: "expired".into(),
            flood: true,
            ..Maintenance::default()
        });
        assert_eq!(facts["maintenance.flood"], true);
        assert!(!facts.contains_key("maintenance.fire"));
        assert!(!facts.contains_key("maintenance.outcome"));
    }
}
