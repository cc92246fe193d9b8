//! What officers have decided about a case, beyond the decision itself.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;
use tongguan_vocabulary::Tenant;

use crate::cases::decision::DecisionOutcome;

/// An override: two people decide against the engine.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OverrideProposal {
    /// Requested outcome.
    pub outcome: DecisionOutcome,
    /// Reason.
    pub reason: String,
    /// First person.
    pub proposed_by: String,
    /// Tenant of the first person; `None` in overrides stored before this field existed.
    #[serde(default)]
    pub proposed_at_office: Option<Tenant>,
    /// When proposed.
    pub proposed_at: OffsetDateTime,
    /// Second person and time of confirmation; `None` while waiting.
    pub confirmed: Option<(String, OffsetDateTime)>,
}

/// Officers' answers in one case.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct OfficerAnswers {
    pub(super) override_proposal: Option<OverrideProposal>,
    pub(super) waived_blockers: BTreeSet<String>,
    pub(super) is_self_settled: bool,
    pub(super) accepted_change: Option<String>,
    pub(super) settled_questions: BTreeSet<String>,
}

impl OfficerAnswers {
    /// The last override, confirmed or not.
    pub fn override_proposal(&self) -> Option<&OverrideProposal> {
        self.override_proposal.as_ref()
    }

    /// The override that waits for its second person.
    pub fn pending_override(&self) -> Option<&OverrideProposal> {
        self.override_proposal()
            .filter(|proposal| proposal.confirmed.is_none())
    }

    /// Ids of the blockers that officers have waived for this case.
    pub fn waived_blockers(&self) -> &BTreeSet<String> {
        &self.waived_blockers
    }

    /// True if one officer of the tenant, without a second person, settled an entry of the car's
    /// history or accepted its damage.
    pub fn is_self_settled(&self) -> bool {
        self.is_self_settled
    }

    /// The late change that officers accepted when they reinstated the certificate.
    pub fn accepted_change(&self) -> Option<&str> {
        self.accepted_change.as_deref()
    }

    /// The open questions that officers settled when they reinstated the certificate.
    pub fn settled_questions(&self) -> &BTreeSet<String> {
        &self.settled_questions
    }

    /// Records the proposal of an override, or its confirmation.
    pub fn record_override(&mut self, proposal: OverrideProposal) {
        self.override_proposal = Some(proposal);
    }

    pub(crate) fn drop_override(&mut self) {
        self.override_proposal = None;
    }

    pub(super) fn drop_pending_override(&mut self) {
        self.override_proposal
            .take_if(|proposal| proposal.confirmed.is_none());
    }

    /// Returns false if the blocker was waived before.
    pub(crate) fn waive_blocker(&mut self, id: String) -> bool {
        self.waived_blockers.insert(id)
    }

    pub(crate) fn end_waiver(&mut self, id: &str) {
        self.waived_blockers.remove(id);
    }

    /// Records that one officer of the tenant has settled something alone.
    pub(crate) fn record_self_settlement(&mut self) {
        self.is_self_settled = true;
    }

    /// At a submission, only the settlements in the car's history count.
    pub(crate) fn restart_self_settlement(&mut self, has_settlement_by_tenant: bool) {
        self.is_self_settled = has_settlement_by_tenant;
    }

    /// Records the answers with which officers reinstate a certificate.
    pub(crate) fn record_reinstatement(
        &mut self,
        change: Option<String>,
        questions: BTreeSet<String>,
    ) {
        self.accepted_change = change;
        self.settled_questions = questions;
    }

    pub(super) fn reopen_question(&mut self, question: &str) {
        self.settled_questions.remove(question);
        self.accepted_change.take_if(|change| change == question);
    }

    /// A new submission gets a new decision. The waivers stay.
    pub(super) fn forget_answers_to_decision(&mut self) {
        self.accepted_change = None;
        self.settled_questions.clear();
        self.override_proposal = None;
    }

    /// Reduces them to what the car's other cases may read. The waivers waive nothing there, but
    /// show who has won a dispute about the car. A proposed refusal is also a stop order, which
    /// follows the car by itself.
    pub(in crate::cases) fn into_history(self) -> Self {
        Self {
            waived_blockers: self.waived_blockers,
            ..Self::default()
        }
    }
}
