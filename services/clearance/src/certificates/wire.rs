//! Converts certificates from and to protobuf.

mod alerts;
mod background;
mod border;
pub(crate) mod declaration;
mod exits;
mod next_step;
mod verified;
pub(crate) mod warnings;

use time::{Duration, OffsetDateTime};
use tongguan_api::clearance::v1 as pb;
use tongguan_border::wire::{encode_comparisons, identify_car};
use tongguan_border::{NextCall, decide_at_border};
use tongguan_certificate::{Certificate, SignedCheckpoint, TrustBundle};
use tongguan_rpc::{Invalid, Violations, tag_trace, wire};
use tongguan_vocabulary::FieldFault;
use uuid::Uuid;

use crate::certificates::issuer::SignedStatusList;
use crate::certificates::service::check::CustomsCheckResult;
use crate::certificates::service::requests::{
    AmendRequest, CheckRequest, ConsumeRequest, ReleaseRequest, ReserveRequest,
};
use crate::certificates::service::{Certificates, CustomsInput};
use crate::certificates::store::IssuedCertificate;
use crate::domain::certificates::certificate::{CertificateState, Reservation};
use crate::domain::licences::OfficialNumbers;
use crate::licences::wire::encode_number_warnings;
use crate::wire::numbers::decode_declaration_number;
use crate::wire::{
    MAX_REASON_CHARS, decode_override_reason, decode_reason, decode_request_id, decode_uuid,
};
use verified::decode_observed_values;

pub(crate) use alerts::decode_country;
pub(crate) use background::{encode_background, encode_headline};
pub(crate) use border::{
    decode_arrival_to_take_back, decode_certificate_filter, decode_declaration_correction,
    decode_import_report, decode_undo_use, encode_found_certificates,
};
pub(crate) use exits::{decode_exit, decode_exit_correction, decode_exit_to_take_back};
pub(crate) use verified::{
    decode_arrival, decode_manifest, decode_verify_request, encode_manifest, encode_verification,
};

const MAX_CUSTOMS_OFFICE_CHARS: usize = 35;
const MAX_UNIQUE_CONSIGNMENT_REFERENCE_CHARS: usize = 35;

pub(crate) fn decode_certificate_id(text: &str) -> Result<Uuid, Invalid> {
    let mut violations = Violations::default();
    let id = decode_traced_certificate_id(&mut violations, text);
    violations.finish().map(|()| id)
}

/// Decodes the certificate id and adds it to the trace, so that traces can be found by certificate.
pub(crate) fn decode_traced_certificate_id(violations: &mut Violations, text: &str) -> Uuid {
    let id = decode_uuid(violations, "certificate_id", text);
    tag_trace("tongguan.certificate_id", id);
    id
}

pub(crate) fn decode_check_request(
    message: pb::CheckCertificateRequest,
) -> Result<CheckRequest, Invalid> {
    let mut violations = Violations::default();
    let id = decode_traced_certificate_id(&mut violations, &message.certificate_id);
    let seen = decode_observed_values(&mut violations, message.seen);
    violations.finish()?;
    Ok(CheckRequest {
        certificate_id: id,
        seen,
        accepts_test: message.accept_test,
    })
}

pub(crate) fn decode_reserve_request(
    message: pb::ReserveCertificateRequest,
) -> Result<ReserveRequest, Invalid> {
    let mut violations = Violations::default();
    let request_id = decode_request_id(&mut violations, message.request_id);
    let certificate_id = decode_traced_certificate_id(&mut violations, &message.certificate_id);
    let movement = decode_declaration_number(&mut violations, "movement", &message.movement);

    let duration = decode_hold(&mut violations, message.hold);
    let override_reason = decode_override_reason(&mut violations, &message.override_reason);
    let input = CustomsInput {
        seen: decode_observed_values(&mut violations, message.seen),
        override_reason,
        customs_office: violations.optional_text(
            "customs_office",
            &message.customs_office,
            MAX_CUSTOMS_OFFICE_CHARS,
        ),
        consignment: violations.optional_text(
            "unique_consignment_reference",
            &message.unique_consignment_reference,
            MAX_UNIQUE_CONSIGNMENT_REFERENCE_CHARS,
        ),
    };

    violations.finish()?;
    Ok(ReserveRequest {
        accepts_test: message.accept_test,
        request_id,
        certificate_id,
        movement,
        duration,
        input,
    })
}

/// Decodes how long a reservation lasts.
fn decode_hold(violations: &mut Violations, hold: Option<pbjson_types::Duration>) -> Duration {
    const MAX_RESERVATION: Duration = Duration::hours(72);

    let duration = hold.map_or(Duration::DAY, |hold| {
        Duration::seconds(hold.seconds).saturating_add(Duration::nanoseconds(hold.nanos.into()))
    });
    violations.check(
        duration > Duration::ZERO && duration <= MAX_RESERVATION,
        "hold",
        || FieldFault::out_of_range("1s", "72h", "must be more than 0 and at most 72 hours"),
    );
    duration
}

pub(crate) fn decode_consume_request(
    message: pb::ConsumeCertificateRequest,
) -> Result<ConsumeRequest, Invalid> {
    let mut violations = Violations::default();
    let request_id = decode_request_id(&mut violations, message.request_id);
    let id = decode_traced_certificate_id(&mut violations, &message.certificate_id);
    let reservation = decode_uuid(&mut violations, "reservation_id", &message.reservation_id);
    let input = CustomsInput {
        override_reason: violations.optional_text(
            "override_reason",
            &message.override_reason,
            MAX_REASON_CHARS,
        ),
        seen: decode_observed_values(&mut violations, message.seen),
        ..CustomsInput::default()
    };
    violations.finish()?;
    Ok(ConsumeRequest {
        accepts_test: message.accept_test,
        request_id,
        certificate_id: id,
        reservation_id: reservation,
        input,
    })
}

pub(crate) fn decode_release_request(
    message: pb::ReleaseReservationRequest,
) -> Result<ReleaseRequest, Invalid> {
    let mut violations = Violations::default();
    let request_id = decode_request_id(&mut violations, message.request_id);
    let id = decode_traced_certificate_id(&mut violations, &message.certificate_id);
    let reservation = decode_uuid(&mut violations, "reservation_id", &message.reservation_id);
    let reason = violations.optional_text("reason", &message.reason, MAX_REASON_CHARS);
    violations.finish()?;
    Ok(ReleaseRequest {
        request_id,
        certificate_id: id,
        reservation_id: reservation,
        reason,
    })
}

pub(crate) fn decode_amend_request(
    message: pb::AmendCertificateRequest,
) -> Result<AmendRequest, Invalid> {
    let mut violations = Violations::default();
    let request_id = decode_request_id(&mut violations, message.request_id);
    let id = decode_traced_certificate_id(&mut violations, &message.certificate_id);
    let reason = decode_reason(&mut violations, &message.reason, 10);
    let valid_until = violations.optional_day("valid_until", message.valid_until);
    violations.finish()?;
    Ok(AmendRequest {
        request_id,
        certificate_id: id,
        reason,
        valid_until,
    })
}

impl From<IssuedCertificate> for pb::Certificate {
    fn from(mut issued: IssuedCertificate) -> Self {
        let cose = std::mem::take(&mut issued.cose);
        let parsed = Certificate::from_cose(&cose).ok();
        let qr_text = parsed.and_then(|certificate| certificate.to_qr_text().ok());
        Self {
            qr_text: qr_text.unwrap_or_default(),
            cose: cose.into(),
            ..encode_without_envelope(issued)
        }
    }
}

/// Encodes a certificate without its COSE form and QR text.
pub(crate) fn encode_without_envelope(issued: IssuedCertificate) -> pb::Certificate {
    let state = encode_state(&issued.state);
    let reason = match &issued.state {
        CertificateState::Suspended { reason, .. } | CertificateState::Revoked { reason, .. } => {
            reason.clone()
        }
        _ => String::new(),
    };
    let (superseded_by, reservation) = match &issued.state {
        CertificateState::Superseded { by } => (by.to_string(), None),
        CertificateState::Reserved { reservation } => (
            String::new(),
            Some(encode_reservation(issued.id, reservation)),
        ),
        _ => (String::new(), None),
    };

    pb::Certificate {
        certificate_id: issued.id.to_string(),
        case_id: issued.case.to_string(),
        state: state.into(),
        car: next_step::encode_stored_car(&issued.record),
        record_json: issued.record.to_string(),
        issue_time: Some(wire::timestamp(issued.issued_at)),
        expire_time: Some(wire::timestamp(issued.expires_at)),
        log_index: issued.log_index,
        status_index: issued.status_index,
        superseded_by,
        simulated: issued.simulated,
        reservation,
        reason,
        ..Default::default()
    }
}

fn encode_state(state: &CertificateState) -> pb::certificate::State {
    use pb::certificate::State;
    match state {
        CertificateState::Live => State::Live,
        CertificateState::Reserved { .. } => State::Reserved,
        CertificateState::Suspended { .. } => State::Suspended,
        CertificateState::Used { .. } => State::Used,
        CertificateState::Revoked { .. } => State::Revoked,
        CertificateState::Superseded { .. } => State::Superseded,
        CertificateState::Expired => State::Expired,
    }
}

fn encode_reservation(certificate: Uuid, reservation: &Reservation) -> pb::Reservation {
    pb::Reservation {
        reservation_id: reservation.id.to_string(),
        certificate_id: certificate.to_string(),
        holder: reservation.holder.clone(),
        movement: reservation.movement.clone(),
        warnings: encode_number_warnings(OfficialNumbers {
            declaration: &reservation.movement,
            ..OfficialNumbers::default()
        }),
        expire_time: Some(wire::timestamp(reservation.until)),
        create_time: Some(wire::timestamp(reservation.since)),
    }
}

impl From<IssuedCertificate> for pb::Reservation {
    fn from(issued: IssuedCertificate) -> Self {
        match &issued.state {
            CertificateState::Reserved { reservation } => {
                encode_reservation(issued.id, reservation)
            }
            _ => Self {
                certificate_id: issued.id.to_string(),
                ..Self::default()
            },
        }
    }
}

pub(crate) fn encode_check_result(checked: CustomsCheckResult) -> pb::CertificateCheck {
    let issued = checked.issued;
    let background = encode_background(checked.background.as_ref());
    let mut warnings = warnings::encode_caveats(&checked.caveats);
    warnings.extend(warnings::warn_of_mistyped_vin(&checked.comparisons));
    let comparisons = encode_comparisons(&checked.comparisons);
    let mut check = pb::CertificateCheck {
        car_identity: identify_car(&comparisons).into(),
        verdict: checked.facts.verdict.into(),
        differing_fields: issued.list_differing_fields(),
        override_reason: if checked.caveats.is_stopped() {
            String::new()
        } else {
            issued.car.overridden.clone()
        },
        comparisons,
        next: checked.next.iter().copied().map(str::to_owned).collect(),
        ..pb::CertificateCheck::default()
    };
    let certificate = pb::Certificate {
        headline: background.headline,
        sources: background.sources,
        demands: background.demands,
        conditions: background.conditions,
        warnings,
        ..encode_without_envelope(issued)
    };

    let (decision, next_call) = decide_at_border(&checked.facts);

    let allowed_call = next_call
        .map(NextCall::name)
        .filter(|call| checked.next.contains(call));
    allowed_call
        .unwrap_or_default()
        .clone_into(&mut check.next_call);
    check.decision = Some(background::encode_decision_about_car(
        &decision,
        checked.background.as_ref(),
    ));
    check.certificate = Some(certificate);
    check
}

pub(crate) fn encode_trust_bundle(service: &Certificates, bundle: &TrustBundle) -> pb::TrustBundle {
    let trust = bundle.trust();
    pb::TrustBundle {
        version: trust.version,
        bundle: bundle.as_bytes().to_vec().into(),
        expire_time: Some(wire::timestamp(OffsetDateTime::from(trust.expires_at))),
        simulated: service.issuer.simulated,
        root_key: service.issuer.root_key().as_bytes().to_vec().into(),
    }
}

impl From<&SignedStatusList> for pb::StatusList {
    fn from(published: &SignedStatusList) -> Self {
        let seconds = i64::try_from(published.ttl).unwrap_or(i64::MAX);
        Self {
            list: published.list.name().to_owned(),
            token: published.token.clone().into(),
            make_time: Some(wire::timestamp(published.signed_at)),
            time_to_live: Some(pbjson_types::Duration { seconds, nanos: 0 }),
            renewal_interval: Some(pbjson_types::Duration {
                seconds: published.renewal.whole_seconds(),
                nanos: 0,
            }),
        }
    }
}

pub(crate) fn encode_checkpoint(signed: &SignedCheckpoint) -> pb::Checkpoint {
    pb::Checkpoint {
        note: signed.note().to_owned(),
        size: signed.checkpoint().size,
        // The third line of the note's text (C2SP tlog-checkpoint).
        root_hash: signed.note().lines().nth(2).unwrap_or_default().to_owned(),
    }
}
