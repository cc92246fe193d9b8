//! Decodes officers' decisions and overrides.

use tongguan_api::clearance::v1 as pb;
use tongguan_rpc::{Invalid, Violations};
use tongguan_vocabulary::FieldFault;

use crate::cases::wire::enums::decode_decision_outcome;
use crate::certificates::service::requests::CertificateActionRequest;
use crate::certificates::wire::decode_traced_certificate_id;
use crate::domain::cases::DecisionOutcome;
use crate::domain::supervision::RevocationReason;
use crate::supervision::service::officers::{DropProposalRequest, OfficerDecisionRequest};
use crate::supervision::service::settlements::{EntryAction, SettlementRequest};
use crate::wire::{decode_reason, decode_request_id, decode_uuid};

pub(crate) fn decode_decide_case(
    message: pb::DecideCaseRequest,
) -> Result<OfficerDecisionRequest, Invalid> {
    let mut violations = Violations::default();
    let request_id = decode_request_id(&mut violations, message.request_id);
    let id = decode_uuid(&mut violations, "case_id", &message.case_id);
    let ready = decode_officer_outcome(&mut violations, message.outcome);
    let reason = decode_reason(&mut violations, &message.reason, 10);
    Ok(OfficerDecisionRequest {
        request_id,
        case_id: id,
        is_ready: violations.finish_with(ready)?,
        reason,
    })
}

pub(crate) fn decode_override(
    message: pb::OverrideDecisionRequest,
) -> Result<OfficerDecisionRequest, Invalid> {
    let mut violations = Violations::default();
    let request_id = decode_request_id(&mut violations, message.request_id);
    let id = decode_uuid(&mut violations, "case_id", &message.case_id);
    let ready = decode_officer_outcome(&mut violations, message.outcome);
    let reason = decode_reason(&mut violations, &message.reason, 20);
    Ok(OfficerDecisionRequest {
        request_id,
        case_id: id,
        is_ready: violations.finish_with(ready)?,
        reason,
    })
}

pub(crate) fn decode_dropped_proposal(
    message: pb::DropOverrideProposalRequest,
) -> Result<DropProposalRequest, Invalid> {
    let mut violations = Violations::default();
    let request = DropProposalRequest {
        request_id: decode_request_id(&mut violations, message.request_id),
        case_id: decode_uuid(&mut violations, "case_id", &message.case_id),
        reason: decode_reason(&mut violations, &message.reason, 1),
    };
    violations.finish()?;
    Ok(request)
}

pub(crate) fn decode_settlement(
    message: pb::SettleHistoryEntryRequest,
) -> Result<SettlementRequest, Invalid> {
    let mut violations = Violations::default();
    let request = SettlementRequest {
        action: EntryAction::Settle,
        request_id: decode_request_id(&mut violations, message.request_id),
        case_id: decode_uuid(&mut violations, "case_id", &message.case_id),
        entry_id: violations.text("entry_id", &message.entry_id, 100),
        reason: decode_reason(&mut violations, &message.reason, 10),
    };
    violations.finish()?;
    Ok(request)
}

pub(crate) fn decode_reopening(
    message: pb::ReopenHistoryEntryRequest,
) -> Result<SettlementRequest, Invalid> {
    let request = decode_settlement(pb::SettleHistoryEntryRequest {
        request_id: message.request_id,
        case_id: message.case_id,
        entry_id: message.entry_id,
        reason: message.reason,
    })?;
    Ok(SettlementRequest {
        action: EntryAction::Reopen,
        ..request
    })
}

/// Decodes a person's decision: true for READY, false for REFUSED.
fn decode_officer_outcome(violations: &mut Violations, outcome: i32) -> Option<bool> {
    match violations
        .enumeration("outcome", outcome)
        .and_then(decode_decision_outcome)?
    {
        DecisionOutcome::Ready => Some(true),
        DecisionOutcome::Refused => Some(false),
        DecisionOutcome::NeedsInformation => {
            violations.add(
                "outcome",
                FieldFault::not_a_choice("READY, REFUSED", "must be READY or REFUSED"),
            );
            None
        }
    }
}

pub(crate) fn decode_invalidate_request(
    message: pb::InvalidateCertificateRequest,
) -> Result<(CertificateActionRequest, RevocationReason), Invalid> {
    let mut violations = Violations::default();
    let request_id = decode_request_id(&mut violations, message.request_id);
    let id = decode_traced_certificate_id(&mut violations, &message.certificate_id);
    let reason = decode_reason(&mut violations, &message.reason, 10);
    violations.check(
        !(message.after_use && message.clerical_error),
        "after_use",
        || {
            FieldFault::contradictory(
                "cannot be set together with clerical_error: a car that has left gets no new certificate",
            )
        },
    );
    violations.finish()?;

    let revocation = if message.after_use {
        RevocationReason::StopAlsoAfterUse
    } else if message.clerical_error {
        RevocationReason::ClericalError
    } else {
        RevocationReason::Stop
    };
    let request = CertificateActionRequest {
        request_id,
        certificate_id: id,
        reason,
    };
    Ok((request, revocation))
}
