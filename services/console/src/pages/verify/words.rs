//! Chooses the plain answers about a certificate. `answer.js` does the same for what a device knows without network.

use tongguan_api::clearance::v1::{BorderAlert, Side, Verdict, Verification};
use tongguan_language::Message;
use tongguan_language::headline::HeadlineKind;

use crate::border::{BorderSignal, VerificationExt as _};
use crate::texts::message;

pub(super) struct AnswerWords {
    pub(super) signal: BorderSignal,
    pub(super) heading: Message,
    pub(super) genuine: Message,
    pub(super) car: Message,
    pub(super) action: Message,
}

impl AnswerWords {
    /// A question mark would put the word "genuine" in doubt.
    pub(super) fn symbol(&self) -> &'static str {
        match self.signal {
            BorderSignal::CheckFirst => "!",
            signal => signal.symbol(),
        }
    }

    /// `kind` is `None` unless the certificate is genuine.
    pub(super) fn choose(verification: &Verification, kind: Option<HeadlineKind>) -> Self {
        let signal = verification.to_signal();
        let has_reservations = kind.is_some_and(|kind| !kind.allows_release())
            || !verification.car_findings.is_empty();
        let (heading, action) = choose_heading_and_action(verification, kind);

        Self {
            signal: if has_reservations {
                signal.max(BorderSignal::CheckFirst)
            } else {
                signal
            },
            heading,
            genuine: match (kind, signal) {
                (Some(_), _) => message!("verify-genuine-yes"),
                (None, BorderSignal::Stop) => message!("verify-genuine-no"),
                (None, _) => message!("verify-genuine-unknown"),
            },
            car: match verification.signal_of_car() {
                BorderSignal::Release => message!("verify-car-same"),
                BorderSignal::CheckFirst => message!("verify-car-unconfirmed"),
                BorderSignal::Stop => message!("verify-car-other"),
            },
            action,
        }
    }
}

fn choose_heading_and_action(
    verification: &Verification,
    kind: Option<HeadlineKind>,
) -> (Message, Message) {
    let is_same_car = verification.signal_of_car() == BorderSignal::Release;
    let has_open_difference = verification
        .alerts()
        .any(|alert| alert == BorderAlert::OpenDifference);
    match verification.verdict() {
        Verdict::Malformed | Verdict::UnknownIssuer | Verdict::NotLogged => (
            message!("verify-heading-not-genuine"),
            message!("verify-action-rescan"),
        ),
        Verdict::Unspecified => (
            message!("verify-heading-unchecked"),
            message!("verify-action-stop"),
        ),
        Verdict::CouldNotCheck if kind.is_none() => (
            message!("verify-heading-unchecked"),
            message!("verify-action-again"),
        ),
        Verdict::CouldNotCheck | Verdict::StaleStatus => (
            message!("verify-heading-status-unknown"),
            message!("verify-action-again"),
        ),
        Verdict::Revoked | Verdict::Expired | Verdict::Superseded => (
            message!("verify-heading-revoked"),
            message!("verify-action-stop"),
        ),
        Verdict::OtherCar => (
            message!("verify-heading-other-car"),
            message!("verify-action-other-car"),
        ),
        Verdict::Used
            if verification.side() == Side::Import && is_arrival_taken_back(verification) =>
        {
            (
                message!("verify-heading-used"),
                message!("verify-action-arrival-taken-back"),
            )
        }
        Verdict::Used if verification.side() == Side::Import => (
            message!("verify-heading-used"),
            message!("verify-action-arrived"),
        ),
        Verdict::Used => (
            message!("verify-heading-used"),
            message!("verify-action-left"),
        ),
        Verdict::Reserved => (
            message!("verify-heading-not-valid"),
            message!("verify-action-reserved"),
        ),
        Verdict::NotExported => (
            message!("verify-heading-not-valid"),
            message!("verify-action-stop"),
        ),
        Verdict::Valid | Verdict::Exported => {
            let heading = if !verification.warnings.is_empty() {
                message!("verify-heading-warning")
            } else if is_same_car {
                message!("verify-heading-same-car")
            } else {
                message!("verify-heading-compare")
            };
            let action = match kind {
                Some(HeadlineKind::Test) => message!("verify-action-test"),
                _ if has_open_difference => message!("verify-action-difference"),
                _ if !verification.alerts.is_empty() => message!("verify-action-alert"),
                _ if !is_same_car => message!("verify-action-compare"),
                _ if !verification.warnings.is_empty() => message!("verify-action-warning"),
                Some(kind) if !kind.allows_release() => message!("verify-action-own-word"),
                _ if !verification.car_findings.is_empty() => message!("verify-action-findings"),
                _ => message!("verify-action-release"),
            };
            (heading, action)
        }
    }
}

fn is_arrival_taken_back(verification: &Verification) -> bool {
    let export = verification.export.as_ref();
    export.is_some_and(|export| export.arrival_take_back_time.is_some())
}
