//! The authorities of an installation, and the bans that only their officers can lift.

use tongguan_vocabulary::Tenant;

use super::car_history::CarHistory;
use super::car_history::timeline::HistoryEntry;
use super::case::Case;
use super::decision::{ChangeAfterDecision, DecisionOutcome, ENGINE};
use super::ground::Ground;

/// The authorities of an installation.
#[derive(Debug, Clone)]
pub struct Authorities {
    /// Their tenants.
    pub tenants: Vec<Tenant>,
    /// True if the operator has declared that no authority works here.
    pub declared_absent: bool,
    /// Tenants whose set-up has declared the same for themselves.
    pub absent_for: Vec<Tenant>,
}

impl Authorities {
    /// Returns true if this tenant is an authority.
    pub fn is_authority(&self, office: &Tenant) -> bool {
        self.tenants.contains(office) && !office.is_sandbox()
    }

    /// The outcome that an authority's officer has proposed for this case, while it waits for the second person.
    pub fn find_proposed_outcome(&self, case: &Case) -> Option<DecisionOutcome> {
        let proposal = case.officer_answers.pending_override()?;
        self.is_authority(proposal.proposed_at_office.as_ref()?)
            .then_some(proposal.outcome)
    }

    /// Returns true if officers of `office` may take back an export that `tenant` recorded itself.
    pub fn may_annul_export(&self, office: &Tenant, tenant: &Tenant) -> bool {
        self.is_authority(office) && !self.is_authority(tenant)
    }

    /// Returns true if an officer of `office` may settle this entry for a case of `tenant`.
    pub fn may_settle(&self, office: &Tenant, tenant: &Tenant, entry: &HistoryEntry) -> bool {
        if self.is_authority(office) {
            entry.can_be_settled_by_authority()
        } else {
            !self.has_authority_for(tenant) && entry.can_be_settled_by_company()
        }
    }

    /// Returns true if an officer of `office` may take the settlements of this entry back.
    pub fn may_reopen(&self, office: &Tenant, history: &CarHistory, entry: &HistoryEntry) -> bool {
        let has_settlement = history.list_settlements(&entry.id).next().is_some();
        let may_undo = self.is_authority(office) || !history.is_settled_by_authority(&entry.id);
        entry.is_settled
            && has_settlement
            && may_undo
            && self.may_settle(office, &history.tenant, entry)
    }

    /// Returns true if an authority exists that can decide this tenant's cases. A sandbox never has one.
    pub fn has_authority_for(&self, tenant: &Tenant) -> bool {
        let is_absent = self.declared_absent || self.absent_for.contains(tenant);
        !is_absent && !self.tenants.is_empty() && !tenant.is_sandbox()
    }
}

/// Earlier releases let the exporter's own officers override a legal ban. If that happened to this case and it has no certificate
/// yet, returns the change that invalidates its decision.
pub fn find_ban_overridden_without_authority(
    case: &Case,
    tenant: &Tenant,
    authorities: &Authorities,
) -> Option<ChangeAfterDecision> {
    let decision = case.decision.as_ref()?;
    // Only earlier releases stored an officer's decision without a `decider`.
    let is_by_officers_of_earlier_release =
        decision.decided_by != ENGINE && decision.decider.is_none();
    if case.certificate().is_some()
        || !is_by_officers_of_earlier_release
        || !decision.has_legal_ban()
    {
        return None;
    }

    // The first release did not record the proposer's office, only the authorities that acted on the case.
    let proposing_office = case
        .officer_answers
        .override_proposal()
        .filter(|_| decision.by_override)
        .and_then(|overridden| overridden.proposed_at_office.as_ref());
    let is_by_authority = match proposing_office {
        Some(office) => authorities.is_authority(office),
        None => authorities.is_authority(tenant) || !case.offices.is_empty(),
    };

    (!is_by_authority).then(|| ChangeAfterDecision::export_ban(Ground::BanOverridden))
}
