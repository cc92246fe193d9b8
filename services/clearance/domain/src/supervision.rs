//! What people may decide about a case, and what follows for its car.
//!
//! Officers inside an exporter's tenant act for the exporter. They can stop a car and settle an open question. They never lift a
//! legal ban, and never undo what an authority did.

mod deciding_officers;
mod settlement;

pub use settlement::{SettlementChange, reopen_entry, settle_entry};

use std::collections::BTreeSet;

use time::OffsetDateTime;
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use self::deciding_officers::DecidingOfficers;
use crate::cases::authorities::Authorities;
use crate::cases::case::{Case, OverrideProposal, PermissionObstacle};
use crate::cases::decision::DecisionOutcome;
use crate::cases::judgement::{Judgement, StaleJudgement};
use crate::cases::state_chart::{Event, IllegalTransition, State};
use crate::cases::stop_order::{StopOrder, StopOrderKind};
use crate::certificates::approved::ApprovedStepError;
use crate::certificates::certificate::{CertificateRefusal, CertificateState};

/// An officer. A subject identifies a person only within one office.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Officer {
    /// The subject of the officer's token.
    pub subject: String,
    /// The tenant of that token.
    pub office: Tenant,
}

/// One call of an officer.
#[derive(Debug, Clone)]
pub struct OfficerAction {
    /// Who calls.
    pub officer: Officer,
    /// The tenant of the case.
    pub tenant: Tenant,
    /// The authorities of the installation.
    pub authorities: Authorities,
    /// The officer's reason.
    pub reason: String,
    /// Time of the call.
    pub at: OffsetDateTime,
    /// The id of the decision, if the call makes one.
    pub decision: Uuid,
}

/// The data outside a case that an officer's decision reads or changes.
#[derive(Debug, Clone, Default)]
pub struct DecisionContext {
    /// The stop orders of the car, in all tenants. A call adds stop orders, or lifts them.
    pub stops: Vec<StopOrder>,
    /// The subjects who opened or submitted the case, or attached a document.
    pub preparers: BTreeSet<String>,
    /// SHA-256 of the current documents whose file is stored, so that an officer can open it.
    pub stored_files: BTreeSet<String>,
    /// The judgement of the car just before the call. A call that stops a car needs none.
    pub judgement: Option<Judgement>,
    /// The settlement that a call makes or takes back.
    pub settlement: Option<SettlementChange>,
}

impl DecisionContext {
    /// Returns true if a file was uploaded whose hash is not among `known_files`. A document without an uploaded file does not
    /// count.
    fn has_stored_file_besides(&self, known_files: &BTreeSet<String>) -> bool {
        !self.stored_files.is_subset(known_files)
    }

    /// Lifts the pending proposals to refuse the car of this case, because an authority has now decided about it.
    fn settle_proposed_refusals(&mut self, tenant: &Tenant, case: &Case, at: OffsetDateTime) {
        for stop in &mut self.stops {
            if stop.is_proposal && stop.to_blocker(tenant, case.vin).is_some() {
                stop.lifted_at = Some(at);
            }
        }
    }
}

/// The result of an officer's call.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum OfficerActionOutcome {
    /// One officer decided.
    Decided,
    /// An override waits for the second person.
    Proposed,
    /// Two people decided, for these reasons.
    Overridden(String),
    /// The suspended certificate is valid again, for this reason.
    Reinstated(String),
    /// The certificate is revoked.
    Revoked,
}

/// Why a call was rejected. The caller must then discard its copy of the case.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum OfficerActionError {
    /// The state chart has no such step.
    #[error(transparent)]
    Illegal(#[from] IllegalTransition),
    /// These people may not permit this export.
    #[error(transparent)]
    Objection(#[from] PermissionObstacle),
    /// The certificate does not allow the step.
    #[error(transparent)]
    Certificate(#[from] CertificateRefusal),
    /// The certificate cannot be reinstated.
    #[error(transparent)]
    Reinstatement(#[from] ApprovedStepError),
    /// The case changed after its car was judged.
    #[error(transparent)]
    Stale(#[from] StaleJudgement),
    /// The person who proposed the override tried to confirm it.
    #[error("a second person must confirm; {0} proposed it")]
    SamePerson(String),
    /// The pending override has another outcome.
    #[error("the pending override has another outcome")]
    OverrideDiffers,
}

/// Why a certificate is revoked.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RevocationReason {
    /// The car must not leave.
    Stop,
    /// The car must not leave, or should not have left. An export stays on record.
    StopAlsoAfterUse,
    /// Only the certificate is wrong. A new case for the car is decided as usual.
    ClericalError,
}

/// Records one officer's decision on a case that needs information. If the case's certificate is suspended, a permission
/// reinstates it instead, and any other outcome revokes it.
pub fn decide_as_single_officer(
    case: &mut Case,
    certificate: Option<&mut CertificateState>,
    context: &mut DecisionContext,
    action: &OfficerAction,
    outcome: DecisionOutcome,
) -> Result<OfficerActionOutcome, OfficerActionError> {
    let deciders = DecidingOfficers::single(action);

    if let Some(certificate_state) =
        certificate.filter(|certificate_state| is_suspended(certificate_state))
    {
        return if outcome == DecisionOutcome::Ready {
            deciders.reinstate_certificate(case, certificate_state, context, &action.reason)
        } else {
            revoke_certificate(
                case,
                certificate_state,
                context,
                action,
                RevocationReason::Stop,
            )
        };
    }

    deciders.replace_decision(case, context, outcome, &action.reason)?;
    Ok(OfficerActionOutcome::Decided)
}

/// Handles one officer's call in a four-eyes override. The first call records a proposal. A second officer who asks for the same
/// outcome confirms it, which replaces the decision or reinstates a suspended certificate.
pub fn override_decision(
    case: &mut Case,
    certificate: Option<&mut CertificateState>,
    context: &mut DecisionContext,
    action: &OfficerAction,
    outcome: DecisionOutcome,
) -> Result<OfficerActionOutcome, OfficerActionError> {
    let certificate_to_reinstate = certificate.filter(|certificate_state| {
        is_suspended(certificate_state) && outcome == DecisionOutcome::Ready
    });
    let ensure_allowed = |deciders: &DecidingOfficers<'_>| match certificate_to_reinstate {
        Some(_) => deciders.check_may_reinstate(case, context),
        None => deciders.check_may_decide(case, context, outcome),
    };
    // Pairing the officer with themselves tests whether two officers of this office could decide at all. If not, fail before
    // proposing.
    ensure_allowed(&DecidingOfficers::pair(action, action.officer.clone()))?;

    let Some(pending) = case.officer_answers.pending_override().cloned() else {
        return Ok(propose_override(case, context, action, outcome));
    };
    let office = pending.proposed_at_office.as_ref();
    if pending.proposed_by == action.officer.subject
        && office.is_none_or(|office| *office == action.officer.office)
    {
        return Err(OfficerActionError::SamePerson(pending.proposed_by));
    }

    let proposer = Officer {
        subject: pending.proposed_by.clone(),
        office: office.unwrap_or(&action.tenant).clone(),
    };
    let outranks_proposer = action.authorities.is_authority(&action.officer.office)
        && !action.authorities.is_authority(&proposer.office);
    let has_other_outcome = pending.outcome != outcome;
    if has_other_outcome && !outranks_proposer {
        return Err(OfficerActionError::OverrideDiffers);
    }

    // This call replaces the pending proposal with its own if an authority wants another outcome, or if the first officer may not
    // take part in the decision.
    let deciders = DecidingOfficers::pair(action, proposer);
    if has_other_outcome || ensure_allowed(&deciders).is_err() {
        return Ok(propose_override(case, context, action, outcome));
    }

    let reasons = format!("{} · {}", pending.reason, action.reason);
    let result = if let Some(certificate_state) = certificate_to_reinstate {
        deciders.reinstate_certificate(case, certificate_state, context, &reasons)?
    } else {
        deciders.replace_decision(case, context, outcome, &reasons)?;
        OfficerActionOutcome::Overridden(reasons)
    };
    case.officer_answers.record_override(OverrideProposal {
        confirmed: Some((action.officer.subject.clone(), action.at)),
        ..pending
    });
    Ok(result)
}

/// Drops the pending override of a case, and with it the note against the car that an authority's proposal made.
pub fn drop_override_proposal(
    case: &mut Case,
    context: &mut DecisionContext,
    action: &OfficerAction,
) -> Result<(), OfficerActionError> {
    if action.authorities.find_proposed_outcome(case).is_some() {
        if !action.authorities.is_authority(&action.officer.office) {
            let matter = "an authority has proposed this override".to_owned();
            return Err(PermissionObstacle::AuthorityRequired { matter }.into());
        }
        for stop in context
            .stops
            .iter_mut()
            .filter(|stop| stop.is_proposal && stop.case == case.id)
        {
            stop.lifted_at.get_or_insert(action.at);
        }
    }

    case.officer_answers.drop_override();
    Ok(())
}

/// Revokes the certificate of a case, and puts a stop order on the car unless the revocation only corrects a clerical error.
pub fn revoke_certificate(
    case: &mut Case,
    certificate_state: &mut CertificateState,
    context: &mut DecisionContext,
    action: &OfficerAction,
    revocation: RevocationReason,
) -> Result<OfficerActionOutcome, OfficerActionError> {
    let by_authority = action.authorities.is_authority(&action.officer.office);
    let is_stopped_by_authority = context.stops.iter().any(|stop| {
        stop.case == case.id && stop.by_authority && stop.is_in_force() && !stop.is_proposal
    });

    let is_used = matches!(certificate_state, CertificateState::Used { .. });
    let has_left = certificate_state.used_at().is_some();
    let keeps_export = revocation == RevocationReason::StopAlsoAfterUse;
    let may_annul = action
        .authorities
        .may_annul_export(&action.officer.office, &action.tenant);

    // The exporter's own officers must not forestall an authority by revoking first.
    let only_adds_stop_order = (case.state.is_closed() || has_left && !is_used)
        && by_authority
        && revocation != RevocationReason::ClericalError
        && !is_stopped_by_authority;

    if is_used && keeps_export {
        if !by_authority && case.may_have_left_by_authority() {
            return Err(CertificateRefusal::RecordedByAuthority.into());
        }
        *certificate_state = certificate_state.revoke_after_use(&action.reason, action.at);
    } else if has_left && may_annul && !keeps_export && case.annul_export() {
        *certificate_state = CertificateState::revoked(&action.reason, action.at);
    } else if is_used {
        return Err(CertificateRefusal::RevokedOnlyAfterUse.into());
    } else if only_adds_stop_order && case.state == State::Expired {
        // The case stays as it ended, but no late exit can use its certificate.
        if case.certificate().is_some() {
            case.record_revocation();
            *certificate_state = certificate_state.revoke(&action.reason, action.at)?;
        }
    } else if !only_adds_stop_order {
        *certificate_state = certificate_state.revoke(&action.reason, action.at)?;
        case.apply_event(Event::Invalidate)?;
    }

    // A clerical error gets a stop order that is lifted at once. With none, the revocation would be taken for one of an earlier
    // release, and a stop order would be derived from it.
    context.stops.push(StopOrder {
        lifted_at: (revocation == RevocationReason::ClericalError).then_some(action.at),
        ..StopOrder::new(&action.tenant, case, StopOrderKind::Revoked, by_authority)
    });
    Ok(OfficerActionOutcome::Revoked)
}

fn is_suspended(certificate_state: &CertificateState) -> bool {
    matches!(certificate_state, CertificateState::Suspended { .. })
}

/// Records the first officer's part of an override.
fn propose_override(
    case: &mut Case,
    context: &mut DecisionContext,
    action: &OfficerAction,
    outcome: DecisionOutcome,
) -> OfficerActionOutcome {
    // The exporter can withdraw the case before a second officer confirms, so an authority's proposal is noted against the car.
    if outcome != DecisionOutcome::Ready && action.authorities.is_authority(&action.officer.office)
    {
        context.stops.push(StopOrder {
            is_proposal: true,
            ..StopOrder::new(&action.tenant, case, StopOrderKind::Refused, true)
        });
    }

    case.officer_answers.record_override(OverrideProposal {
        outcome,
        reason: action.reason.clone(),
        proposed_by: action.officer.subject.clone(),
        proposed_at_office: Some(action.officer.office.clone()),
        proposed_at: action.at,
        confirmed: None,
    });
    OfficerActionOutcome::Proposed
}
