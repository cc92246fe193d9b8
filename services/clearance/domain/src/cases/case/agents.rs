//! The agent of a case. A mandate is the agent's own word until the exporter attaches or confirms
//! it.

use serde::{Deserialize, Serialize};
use uuid::Uuid;

use super::Case;
use crate::cases::document::{Document, DocumentKind};
use crate::cases::mandate::{agent_of, find_faults_of_mandate, find_period};

/// Most revoked agents that a case remembers. The oldest revocation gives way.
const MAX_REVOKED_AGENTS: usize = 100;

/// The agent of a case, and the mandates that wait. The mandate in force is one of the case's
/// documents.
#[derive(Debug, Clone, PartialEq)]
pub struct Mandates {
    pub(super) agent: Option<String>,
    pub(super) history: MandateHistory,
    pub(super) waiting: Vec<Document>,
}

/// How the agent of a case got its mandate. A mandate that an earlier release stored has the
/// default, and counts as confirmed.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct MandateHistory {
    is_opened_by_agent: bool,
    is_unconfirmed: bool,
    revoked_agents: Vec<String>,
    revision: u32,
}

impl MandateHistory {
    pub(super) fn is_empty(&self) -> bool {
        *self == Self::default()
    }
}

impl Default for Mandates {
    fn default() -> Self {
        Self {
            agent: Some(String::new()),
            history: MandateHistory::default(),
            waiting: Vec::new(),
        }
    }
}

impl Mandates {
    /// Credit code of the agent that handles the case; empty if there is none. `None` if version
    /// 0.1.0 stored the case.
    pub fn recorded_agent(&self) -> Option<&str> {
        self.agent.as_deref()
    }

    /// Mandates that wait for the exporter's confirmation, one for each agent. They are no
    /// documents of the case yet.
    pub fn waiting(&self) -> &[Document] {
        &self.waiting
    }

    /// True if the agent opened the case, so that it may renew its mandate itself.
    pub fn is_opened_by_agent(&self) -> bool {
        self.history.is_opened_by_agent
    }

    /// True while only the agent's word stands behind its mandate.
    pub fn is_unconfirmed(&self) -> bool {
        self.history.is_unconfirmed
    }

    /// Agents whose rights the exporter has revoked, the latest last.
    pub fn revoked_agents(&self) -> &[String] {
        &self.history.revoked_agents
    }

    /// Marks a change that the registry must learn. The registry orders changes by the version of
    /// the case.
    pub fn revision(&self) -> u32 {
        self.history.revision
    }

    /// True if the case has or had an agent.
    pub fn has_had_agent(&self) -> bool {
        self.recorded_agent().is_some_and(|agent| !agent.is_empty()) || !self.history.is_empty()
    }

    /// Removes the waiting mandates of all but this agent, from a case that is shown to it.
    pub fn hide_waiting_except(&mut self, agent: Option<&str>) {
        self.waiting
            .retain(|waiting| Some(agent_of(waiting)) == agent);
    }

    /// Reduces them to what the car's other cases may read.
    pub(in crate::cases) fn into_history(self) -> Self {
        Self {
            agent: self.agent,
            ..Self::default()
        }
    }
}

/// How far a mandate holds.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MandateState {
    /// For the case and its vehicle.
    Confirmed,
    /// Only for the case, which the agent opened.
    OwnCase,
    /// Not at all, until the exporter confirms it.
    Waiting,
}

impl Case {
    /// The credit code of the agent that handles the case; empty if there is none.
    pub fn agent_code(&self) -> &str {
        self.mandates.agent.as_deref().unwrap_or_default()
    }

    /// The mandate of the case's agent: the newest one, unless it was revoked.
    pub fn mandate_in_force(&self) -> Option<&Document> {
        let agent = self.agent_code();
        self.latest_document(DocumentKind::Mandate)
            .filter(|document| !agent.is_empty() && agent_of(document) == agent)
    }

    /// The mandate that lets the agent change the exporter's vehicle during its period: confirmed,
    /// and without a fault.
    pub fn mandate_for_vehicle(&self) -> Option<&Document> {
        let document = self.mandate_in_force()?;
        let (_, last_day) = find_period(document)?;

        let faults =
            find_faults_of_mandate(document, &self.exporter.code, self.agent_code(), last_day);
        (faults.is_empty() && !self.mandates.history.is_unconfirmed).then_some(document)
    }

    /// The mandate in force and those that wait.
    pub fn list_mandates(&self) -> impl Iterator<Item = (MandateState, &Document)> {
        let state = if self.mandates.history.is_unconfirmed {
            MandateState::OwnCase
        } else {
            MandateState::Confirmed
        };

        let in_force = self.mandate_in_force().map(|document| (state, document));
        let waiting = self.mandates.waiting.iter();
        in_force
            .into_iter()
            .chain(waiting.map(|document| (MandateState::Waiting, document)))
    }

    /// Adds a document on the exporter's side. A mandate makes its agent the case's.
    pub fn add_document(&mut self, document: Document) {
        let is_mandate = document.kind == DocumentKind::Mandate;
        let agent = agent_of(&document).to_owned();
        self.documents.push(document);

        if is_mandate {
            self.appoint_agent(agent);
        } else if !self.agent_code().is_empty() && self.mandate_in_force().is_none() {
            // The document has replaced the mandate.
            self.appoint_agent(String::new());
        }
    }

    /// Adds the mandate with which an agent opens its own case, or renews it there.
    pub fn add_agents_own_mandate(&mut self, document: Document) {
        self.add_document(document);
        self.mandates.history.is_opened_by_agent = true;
        self.mandates.history.is_unconfirmed = true;
    }

    /// Keeps an agent's mandate for the exporter to confirm, in place of an earlier one of that
    /// agent.
    pub fn propose_mandate(&mut self, document: Document) {
        self.mandates
            .waiting
            .retain(|waiting| agent_of(waiting) != agent_of(&document));
        self.mandates.waiting.push(document);
    }

    /// Confirms a waiting mandate, or the one in force. Returns false if the case has no such
    /// mandate.
    pub fn confirm_mandate(&mut self, id: Uuid) -> bool {
        if let Some(waiting) = self
            .mandates
            .waiting
            .iter()
            .find(|waiting| waiting.id == id)
        {
            self.add_document(waiting.clone());
            return true;
        }

        let is_in_force = self
            .mandate_in_force()
            .is_some_and(|mandate| mandate.id == id);
        if is_in_force {
            self.confirm_mandate_in_force();
        }
        is_in_force
    }

    /// Records that the exporter stands behind the mandate with which the agent opened the case.
    pub(super) fn confirm_mandate_in_force(&mut self) {
        if self.mandates.history.is_unconfirmed {
            self.mandates.history.is_unconfirmed = false;
            self.mandates.history.revision += 1;
        }
    }

    /// Ends all rights of an agent on the case and its vehicle, and drops its waiting mandate.
    pub fn revoke_mandate(&mut self, agent: &str) {
        if self.agent_code() == agent || self.find_unrecorded_agent() == Some(agent) {
            self.appoint_agent(String::new());
        }
        self.mandates
            .waiting
            .retain(|waiting| agent_of(waiting) != agent);

        let history = &mut self.mandates.history;
        history.revoked_agents.retain(|revoked| revoked != agent);
        history.revoked_agents.push(agent.to_owned());
        if history.revoked_agents.len() > MAX_REVOKED_AGENTS {
            history.revoked_agents.remove(0);
        }
        history.revision += 1;
    }

    /// The agent that the newest mandate of a case of version 0.1.0 names. That version did not
    /// note it in the case.
    pub fn find_unrecorded_agent(&self) -> Option<&str> {
        let mandate = self.latest_document(DocumentKind::Mandate)?;
        Some(agent_of(mandate)).filter(|agent| self.mandates.agent.is_none() && !agent.is_empty())
    }

    /// Makes an agent the case's with a confirmed mandate. An empty code leaves the case without
    /// one.
    pub fn appoint_agent(&mut self, agent: String) {
        let is_same_agent = self.agent_code() == agent;
        self.mandates
            .waiting
            .retain(|waiting| agent_of(waiting) != agent);

        let history = &mut self.mandates.history;
        history.is_opened_by_agent &= is_same_agent;
        history.is_unconfirmed = false;
        history.revoked_agents.retain(|revoked| *revoked != agent);
        history.revision += 1;
        self.mandates.agent = Some(agent);
    }
}

#[cfg(test)]
mod tests {
    use crate::cases::mandate::tests::valid_mandate;
    use crate::samples::sample_case;

    #[test]
    fn revocation_ends_a_mandate_whose_agent_the_case_has_not_noted_yet() {
        let mut case = sample_case();
        case.documents.push(valid_mandate());
        case.mandates.agent = None;
        let agent = case.find_unrecorded_agent().unwrap().to_owned();

        case.revoke_mandate(&agent);

        assert_eq!(case.find_unrecorded_agent(), None);
        assert_eq!(case.mandates.history.revoked_agents, [agent]);
    }
}
