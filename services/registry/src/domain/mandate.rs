//! An exporter's mandate for an agent, as clearance reports it for one case.

use serde::{Deserialize, Serialize};
use time::Date;

/// The agents that one case's exporter allows or forbids to change its vehicle.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct MandateTerms {
    pub(crate) exporter: String,
    /// Empty if no agent has a confirmed mandate.
    pub(crate) agent: String,
    pub(crate) valid_from: Option<Date>,
    pub(crate) valid_until: Option<Date>,
    pub(crate) revoked_agents: Vec<String>,
}

/// An exporter's word on one agent.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum MandateStatus {
    Revoked,
    InForce,
}

impl MandateTerms {
    /// The status of this agent on a day; `None` if the terms give it nothing and take nothing from it.
    pub(crate) fn status_of(&self, agent: &str, day: Date) -> Option<MandateStatus> {
        let is_valid = self.valid_from.is_none_or(|first| first <= day)
            && self.valid_until.is_some_and(|last| day <= last);
        if self.agent == agent && is_valid {
            return Some(MandateStatus::InForce);
        }

        let is_revoked = self.revoked_agents.iter().any(|revoked| revoked == agent);
        is_revoked.then_some(MandateStatus::Revoked)
    }
}
