//! Encodes cases, events and the state chart as protobuf.

use std::fmt::Display;

use tongguan_api::clearance::v1 as pb;
use tongguan_api::common::v1::{ErrorReason, Problem};
use tongguan_rpc::wire;
use tongguan_vocabulary::StreamCursor;

use super::decisions::encode_decision;
use super::documents::encode_document;
use super::enums::{
    encode_correction_status, encode_decision_outcome, encode_expiry_limit, encode_exporter_kind,
    encode_step_outcome,
};
use crate::cases::service::Page;
use crate::cases::store::events::EventRow;
use crate::domain::cases::Document;
use crate::domain::cases::case::MandateState;
use crate::domain::cases::case::{Case, Exporter, OverrideProposal, RetryWait, Trip};
use crate::domain::cases::correction::Correction;
use crate::domain::cases::journal::JournalEntry;
use crate::domain::cases::mandate::agent_of;
use crate::domain::cases::state_chart::{State, TRANSITIONS, Transition};
use crate::wire::pages::page;
use crate::wire::{encode_day, encode_partial_date, text_or_empty};

/// Encodes a state, or the name of a stored one.
pub(crate) fn encode_state(state: impl Display) -> pb::CaseState {
    pb::CaseState::from_str_name(&format!("CASE_STATE_{state}"))
        .unwrap_or(pb::CaseState::Unspecified)
}

fn encode_transition(row: &Transition) -> pb::Transition {
    pb::Transition {
        from: encode_state(row.from).into(),
        event: row.event.to_string(),
        to: encode_state(row.to).into(),
        rpc: row.rpc.to_owned(),
        actor: row.actor.to_string(),
    }
}

pub(crate) fn encode_state_chart() -> pb::StateChart {
    let terminal = State::ALL.into_iter().filter(|state| state.is_terminal());
    pb::StateChart {
        transitions: TRANSITIONS.iter().map(encode_transition).collect(),
        terminal: terminal.map(|ended| encode_state(ended).into()).collect(),
    }
}

fn encode_mandate((state, document): (MandateState, &Document)) -> pb::CaseMandate {
    let state = match state {
        MandateState::Confirmed => pb::case_mandate::State::Confirmed,
        MandateState::OwnCase => pb::case_mandate::State::OwnCase,
        MandateState::Waiting => pb::case_mandate::State::Waiting,
    };
    pb::CaseMandate {
        agent_code: agent_of(document).to_owned(),
        state: state.into(),
        document: Some(encode_document(document.clone())),
    }
}

pub(crate) fn encode_case(case: Case) -> pb::Case {
    let next = case.allowed_next_steps().map(encode_transition).collect();
    let mandates = case.list_mandates().map(encode_mandate).collect();
    let suspended_because = text_or_empty(case.suspended_because());
    let certificate = case.certificate();
    let end = certificate
        .and(case.certificate_last_day())
        .map(|last_day| pb::CertificateEnd {
            last_day: encode_day(Some(last_day)),
            limit: case
                .certificate_limit()
                .map_or_default(encode_expiry_limit)
                .into(),
        });

    pb::Case {
        missed_last_day: case.missed_last_day().is_some(),
        odometer_history: Vec::new(),
        case_id: case.id.to_string(),
        vin: case.vin.to_string(),
        destination: case.destination.to_string(),
        exporter: Some(encode_exporter(case.exporter)),
        trip: Some(pb::Trip {
            application_date: encode_day(case.applied_on.or(case.trip.application_date)),
            ..encode_trip(case.trip)
        }),
        state: encode_state(case.state).into(),
        next,
        documents: case.documents.into_iter().map(encode_document).collect(),
        decision: case.decision.map(encode_decision),
        steps: case.steps.into_iter().map(encode_step).collect(),
        batch_id: text_or_empty(case.batch),
        licence_number: case.licence.map_or_default(|licence| licence.number),
        certificate_id: text_or_empty(certificate),
        certificate_used: case.way_out.is_certificate_used(),
        warnings: Vec::new(),
        exit_reported_afterwards: case.way_out.is_exit_reported_afterwards(),
        exited: encode_day(case.way_out.exit().map(|exit| exit.date)),
        deregister_by: encode_day(case.way_out.deregister_by()),
        deregistered: encode_day(case.way_out.deregistered()),
        retry_time: case
            .retry_wait
            .as_ref()
            .map(|parked| wire::timestamp(parked.retry_at)),
        parked_because: case.retry_wait.as_ref().map(encode_retry_wait),
        declared_facts: Some(wire::object(&case.declared)),
        etag: case.version.to_string(),
        version: case.version,
        create_time: Some(wire::timestamp(case.created_at)),
        update_time: Some(wire::timestamp(case.updated_at)),
        r#override: case
            .officer_answers
            .override_proposal()
            .cloned()
            .map(encode_override),
        suspended_because,
        inspection_to_confirm: case.inspection_to_confirm,
        car_findings: Vec::new(),
        certificate_end: end,
        mandates,
        reference: case.reference,
        corrections: case
            .corrections
            .into_iter()
            .map(encode_correction)
            .collect(),
    }
}

/// A case in a list: without documents, steps and facts.
fn encode_listed_case(mut case: Case) -> pb::Case {
    let mandates = case.list_mandates().map(encode_mandate).collect();
    case.documents.clear();
    case.steps.clear();
    case.declared.clear();
    if let Some(decision) = &mut case.decision {
        decision.facts.clear();
    }
    pb::Case {
        mandates,
        ..encode_case(case)
    }
}

/// Encodes why a case is parked, as the problem "peer unavailable".
fn encode_retry_wait(parked: &RetryWait) -> Problem {
    Problem {
        code: tonic::Code::Unavailable as i32,
        reason: ErrorReason::PeerUnavailable.into(),
        message: format!("{} (attempt {})", parked.message, parked.attempts),
        metadata: parked.details.clone().into_iter().collect(),
        ..Problem::default()
    }
}

fn encode_exporter(exporter: Exporter) -> pb::Exporter {
    pb::Exporter {
        code: exporter.code,
        name: exporter.name,
        kind: encode_exporter_kind(exporter.kind).into(),
        filing_valid_until: encode_day(exporter.filing_valid_until),
    }
}

fn encode_trip(trip: Trip) -> pb::Trip {
    pb::Trip {
        application_date: encode_day(trip.application_date),
        contract_date: encode_partial_date(trip.contract_date),
        bill_of_lading: encode_partial_date(trip.bill_of_lading),
        departure: encode_partial_date(trip.departure),
        arrival: encode_partial_date(trip.arrival),
        declaration: encode_partial_date(trip.declaration),
        registration_at_destination: encode_partial_date(trip.registration_at_destination),
        entry_mode: trip.entry_mode,
        commodity_code: trip.commodity_code,
        value_usd: trip.value_usd,
        customs_office: trip.customs_office,
        unique_consignment_reference: trip.consignment,
    }
}

fn encode_step(step: JournalEntry) -> pb::Step {
    pb::Step {
        number: step.number,
        round: step.round,
        kind: step.kind.as_str().to_owned(),
        outcome: encode_step_outcome(step.outcome).into(),
        input_sha256: step.input_sha256,
        output_sha256: step.output_sha256,
        pinned: step.pinned,
        record_time: Some(wire::timestamp(step.at)),
    }
}

fn encode_correction(correction: Correction) -> pb::Correction {
    pb::Correction {
        fact: correction.fact,
        before: correction.before,
        after: correction.after,
        status: encode_correction_status(correction.status).into(),
        confirmed_by: correction.confirmed_by,
    }
}

fn encode_override(overridden: OverrideProposal) -> pb::Override {
    let (by, at) = overridden.confirmed.unzip();
    pb::Override {
        outcome: encode_decision_outcome(overridden.outcome).into(),
        reason: overridden.reason,
        proposed_by: overridden.proposed_by,
        propose_time: Some(wire::timestamp(overridden.proposed_at)),
        confirmed_by: by.unwrap_or_default(),
        confirm_time: at.map(wire::timestamp),
    }
}

pub(crate) fn encode_event(event: EventRow, cursor: StreamCursor) -> pb::CaseEvent {
    pb::CaseEvent {
        agent: Some(event.agent),
        case_id: event.case_id.to_string(),
        version: event.version.unsigned_abs(),
        kind: event.kind,
        state: encode_state(&event.state).into(),
        actor: event.actor,
        reason: event.reason,
        record_time: Some(wire::timestamp(event.recorded_at.0)),
        certificate_id: event.certificate,
        exporter: event.exporter,
        reference: event.reference,
        resume_token: cursor.token,
        event_id: cursor.event_id,
        certificate_state: pb::certificate::State::from_str_name(&format!(
            "STATE_{}",
            event.certificate_state
        ))
        .unwrap_or_default()
        .into(),
        vin: event.vin,
        declaration_number: event.declaration,
    }
}

page!(EventRow => ListCaseEventsResponse { events: |event| encode_event(event, StreamCursor::default()) });
page!(Case => ListCasesResponse { cases: encode_listed_case });
