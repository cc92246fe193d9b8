//! Converts decisions, verdicts and comparisons to and from the API's messages.

use tongguan_api::clearance::v1 as pb;
use tongguan_api::clearance::v1::border_decision::Signal as PbSignal;
use tongguan_api::clearance::v1::border_reason::Severity as PbSeverity;
use tongguan_certificate::{Comparison, MatchResult, Verdict};
use tongguan_language::Language;

use crate::decide::decide_at_border;
use crate::decision::{Decision, Signal, StatedReason};
use crate::facts::BorderFacts;
use crate::reason::{Reason, Severity};

/// A decision with the three texts of each reason.
pub fn encode_decision(decision: &Decision) -> pb::BorderDecision {
    let mut message = encode_decision_without_texts(decision);
    for (encoded, reason) in message.reasons.iter_mut().zip(decision.reasons()) {
        reason.text(Language::English).clone_into(&mut encoded.text);
        reason
            .text(Language::Chinese)
            .clone_into(&mut encoded.text_zh);
        reason
            .text(Language::Russian)
            .clone_into(&mut encoded.text_ru);
    }
    message
}

/// For the lines of a manifest. With texts, 5,000 lines would pass the 4 MiB that gRPC clients accept by default.
pub fn encode_decision_without_texts(decision: &Decision) -> pb::BorderDecision {
    let encode_reason = |reason: &StatedReason| match reason {
        StatedReason::Known(reason) => pb::BorderReason {
            code: reason.code().to_owned(),
            severity: encode_severity(reason.severity()).into(),
            ..pb::BorderReason::default()
        },
        StatedReason::Newer(reason) => reason.clone(),
    };

    pb::BorderDecision {
        signal: encode_signal(decision.signal()).into(),
        reasons: decision.reasons().iter().map(encode_reason).collect(),
    }
}

/// Reads a decision. A signal that is unknown, or graver than its reasons, stops the car.
pub fn decode_decision(message: &pb::BorderDecision) -> Decision {
    let decode_reason = |stated: &pb::BorderReason| {
        Reason::from_code(&stated.code)
            .filter(|known| known.severity() == decode_severity(stated.severity()))
            .map_or_else(|| StatedReason::Newer(stated.clone()), StatedReason::Known)
    };
    let decision: Decision = message.reasons.iter().map(decode_reason).collect();

    let stated_signal = [Signal::Release, Signal::CheckFirst, Signal::Stop]
        .into_iter()
        .find(|signal| encode_signal(*signal) == message.signal());
    if stated_signal.is_some_and(|stated| stated <= decision.signal()) {
        return decision;
    }
    decision.with_newer_reasons(&Decision::from_iter([Reason::UnknownAnswer]))
}

/// The decision of a verification. For an issuer that sends none, it follows from the other fields.
pub fn read_decision(verification: &pb::Verification) -> Decision {
    verification.decision.as_ref().map_or_else(
        || decide_at_border(&BorderFacts::from_verification(verification)).0,
        decode_decision,
    )
}

fn encode_signal(signal: Signal) -> PbSignal {
    match signal {
        Signal::Release => PbSignal::Release,
        Signal::CheckFirst => PbSignal::CheckFirst,
        Signal::Stop => PbSignal::Stop,
    }
}

fn encode_severity(severity: Severity) -> PbSeverity {
    match severity {
        Severity::Note => PbSeverity::Note,
        Severity::Doubt => PbSeverity::Doubt,
        Severity::Unsettled => PbSeverity::Unsettled,
        Severity::Stop => PbSeverity::Stop,
    }
}

pub(crate) fn decode_severity(severity: PbSeverity) -> Severity {
    match severity {
        PbSeverity::Note => Severity::Note,
        PbSeverity::Doubt => Severity::Doubt,
        PbSeverity::Unsettled => Severity::Unsettled,
        PbSeverity::Stop | PbSeverity::Unspecified => Severity::Stop,
    }
}

/// The verdict of a report, as the API names it.
pub fn encode_verdict(verdict: Verdict) -> pb::Verdict {
    match verdict {
        Verdict::Valid => pb::Verdict::Valid,
        Verdict::Revoked => pb::Verdict::Revoked,
        Verdict::Expired => pb::Verdict::Expired,
        Verdict::Used => pb::Verdict::Used,
        Verdict::Reserved => pb::Verdict::Reserved,
        Verdict::Superseded => pb::Verdict::Superseded,
        Verdict::UnknownIssuer => pb::Verdict::UnknownIssuer,
        Verdict::NotLogged => pb::Verdict::NotLogged,
        Verdict::Malformed => pb::Verdict::Malformed,
        Verdict::StaleStatus => pb::Verdict::StaleStatus,
        Verdict::CouldNotCheck => pb::Verdict::CouldNotCheck,
        Verdict::OtherCar => pb::Verdict::OtherCar,
        Verdict::Exported => pb::Verdict::Exported,
        Verdict::NotExported => pb::Verdict::NotExported,
    }
}

/// The comparisons of a report, as the API has them.
pub fn encode_comparisons(compared: &[Comparison]) -> Vec<pb::Comparison> {
    use pb::comparison::Result as ComparisonResult;
    let encode_result = |result| match result {
        MatchResult::Agrees => ComparisonResult::Agrees,
        MatchResult::Differs => ComparisonResult::Differs,
        MatchResult::PersonCompares => ComparisonResult::PersonCompares,
    };
    compared
        .iter()
        .map(|comparison| pb::Comparison {
            field: comparison.field.to_owned(),
            certificate: comparison.certificate.clone(),
            seen: comparison.seen.clone(),
            result: encode_result(comparison.result).into(),
        })
        .collect()
}

/// Whether the compared values are those of the certified car.
pub fn identify_car(comparisons: &[pb::Comparison]) -> pb::CarIdentity {
    use pb::comparison::Result::{Agrees, PersonCompares};

    let results = || comparisons.iter().map(pb::Comparison::result);
    let has_vin = comparisons
        .iter()
        .any(|comparison| comparison.field == "vin");

    if results().any(|result| !matches!(result, Agrees | PersonCompares)) {
        pb::CarIdentity::Other
    } else if has_vin && results().all(|result| result == Agrees) {
        pb::CarIdentity::Same
    } else {
        pb::CarIdentity::Unconfirmed
    }
}
