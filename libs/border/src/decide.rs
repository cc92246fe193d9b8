//! The decision about one car, and the call that follows from it.

use tongguan_api::clearance::v1::{Side, Verdict};
use tongguan_language::headline::HeadlineKind;

use crate::decision::{Decision, StatedReason};
use crate::facts::{BorderFacts, CarMatch, IssuerReach, Occasion, Progress};
use crate::reason::{Reason, Severity};

/// The method that a customs system calls next.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[expect(missing_docs, reason = "each has the name of its method")]
pub enum NextCall {
    VerifyCertificate,
    CheckCertificate,
    ReserveCertificate,
    ConsumeCertificate,
    ReleaseReservation,
    RecordExit,
    RecordArrival,
    ReportImport,
}

impl NextCall {
    /// The name of the method.
    pub const fn name(self) -> &'static str {
        match self {
            Self::VerifyCertificate => "VerifyCertificate",
            Self::CheckCertificate => "CheckCertificate",
            Self::ReserveCertificate => "ReserveCertificate",
            Self::ConsumeCertificate => "ConsumeCertificate",
            Self::ReleaseReservation => "ReleaseReservation",
            Self::RecordExit => "RecordExit",
            Self::RecordArrival => "RecordArrival",
            Self::ReportImport => "ReportImport",
        }
    }
}

/// Decides whether a car may pass, and which call a customs system makes next.
pub fn decide_at_border(facts: &BorderFacts) -> (Decision, Option<NextCall>) {
    let of_verdict = find_reason_of_verdict(facts);
    let mut reasons = facts.remarks.clone();
    reasons.extend(of_verdict);
    reasons.extend(find_reason_of_headline(facts));

    // Nobody need compare a car that cannot pass anyway.
    let may_pass = reasons
        .iter()
        .all(|reason| reason.severity() < Severity::Stop);
    reasons.extend(match (facts.car, facts.occasion) {
        (CarMatch::Other, _) if facts.remarks.contains(&Reason::VinMistyped) => None,
        (CarMatch::Other, _) => Some(Reason::OtherCar),
        (CarMatch::Unconfirmed, _)
            if !may_pass || facts.headline.is_none() && of_verdict.is_some() =>
        {
            None
        }
        (CarMatch::Unconfirmed, Occasion::Manifest) => Some(Reason::VinNotListed),
        (CarMatch::Unconfirmed, _) => Some(Reason::CarNotCompared),
        (CarMatch::Same, _) => None,
    });
    reasons.extend(match facts.issuer {
        IssuerReach::NotAsked if of_verdict.is_none() => Some(Reason::FindingsNotSeen),
        IssuerReach::Silent if of_verdict.is_none() => Some(Reason::IssuerSilent),
        _ => None,
    });

    let decision = reasons.into_iter().collect();
    let next_call = choose_next_call(facts, &decision);
    (decision, next_call)
}

/// `None` for a good verdict, and for one that a remark has caused and explains better.
fn find_reason_of_verdict(facts: &BorderFacts) -> Option<Reason> {
    let has = |reason| facts.remarks.contains(&reason);
    Some(match facts.verdict {
        Verdict::Valid | Verdict::Exported => return None,
        Verdict::Revoked if has(Reason::ReportedStolen) => Reason::ReportedStolen,
        Verdict::OtherCar if has(Reason::VinMistyped) => Reason::VinMistyped,
        Verdict::CouldNotCheck if has(Reason::TheftNotChecked) => Reason::TheftNotChecked,

        Verdict::Used => match (facts.side, facts.progress) {
            // A ship whose manifest states no side carries cars that customs has cleared.
            (Side::Unspecified, Progress::OnItsWay) => return None,
            (Side::Import, Progress::ArrivalTakenBack) => Reason::ArrivalTakenBack,
            (Side::Import, _) => Reason::Arrived,
            _ => Reason::Used,
        },
        Verdict::Malformed | Verdict::UnknownIssuer | Verdict::NotLogged => Reason::NotGenuine,
        Verdict::CouldNotCheck | Verdict::StaleStatus => Reason::NotChecked,
        Verdict::Revoked => Reason::Revoked,
        Verdict::OtherCar => Reason::OtherCar,
        Verdict::Expired => Reason::Expired,
        Verdict::Superseded => Reason::Superseded,
        Verdict::Reserved => Reason::Reserved,
        Verdict::NotExported => Reason::NotExported,
        Verdict::Unspecified => Reason::UnknownAnswer,
    })
}

fn find_reason_of_headline(facts: &BorderFacts) -> Option<Reason> {
    match facts.headline? {
        HeadlineKind::Test if facts.accepts_test => Some(Reason::TestCertificate),
        HeadlineKind::Test => Some(Reason::TestRefused),
        HeadlineKind::NoAuthorityKnown => Some(Reason::NoAuthorityKnown),
        HeadlineKind::ExportersStatement => Some(Reason::ExportersStatement),
        HeadlineKind::PartlyRecorded => Some(Reason::PartlyRecorded),
        HeadlineKind::Revoked | HeadlineKind::Suspended => Some(Reason::Revoked),
        HeadlineKind::NotSeen | HeadlineKind::RecordedByAuthority => None,
    }
}

/// Only a note or a doubt gets a call that takes the car on.
fn choose_next_call(facts: &BorderFacts, decision: &Decision) -> Option<NextCall> {
    let gravest = decision.reasons().first().and_then(StatedReason::known);

    match (gravest, facts.progress) {
        _ if decision.severity() <= Severity::Doubt => choose_onward_call(facts, decision),
        (Some(Reason::Used), Progress::AwaitsExit) if !decision.has(Reason::MissesLastDay) => {
            Some(NextCall::RecordExit)
        }
        (Some(Reason::Used | Reason::Arrived), Progress::AwaitsImportReport) => {
            Some(NextCall::ReportImport)
        }
        (Some(Reason::ReservedForOtherDeclaration), Progress::OwnReservation) => {
            Some(NextCall::ReleaseReservation)
        }
        (Some(Reason::OpenDifference), _) if facts.side == Side::Export => {
            Some(NextCall::CheckCertificate)
        }
        (
            Some(
                Reason::VinMistyped
                | Reason::NotChecked
                | Reason::TheftNotChecked
                | Reason::DataLost,
            ),
            _,
        ) => Some(NextCall::VerifyCertificate),
        _ => None,
    }
}

fn choose_onward_call(facts: &BorderFacts, decision: &Decision) -> Option<NextCall> {
    match (facts.occasion, facts.side, facts.progress) {
        (Occasion::Manifest, ..) => None,
        (Occasion::Verification, ..) if decision.has(Reason::CarNotCompared) => {
            Some(NextCall::VerifyCertificate)
        }
        (_, Side::Import, _) => Some(NextCall::RecordArrival),
        (.., Progress::OwnReservation) => Some(NextCall::ConsumeCertificate),
        _ => Some(NextCall::ReserveCertificate),
    }
}
