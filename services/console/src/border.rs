//! Certificates at the border: the gateway's findings, and the signal that they give to an officer.

use serde::Deserialize;
use tongguan_answer::headline::read_headline;
use tongguan_api::clearance::v1::{
    BorderAlert, CertificateCheck, Comparison, Verdict, Verification, comparison,
};
use tongguan_language::headline::{Headline, HeadlineKind};

use crate::locale::Locale;
use crate::texts::text;

/// The instruction that a border officer gets for a car, ordered from release to stop.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum BorderSignal {
    Release,
    /// No objection so far, but the officer must check something first.
    CheckFirst,
    Stop,
}

/// The large first line of an answer at the border.
pub(crate) struct Banner {
    pub(crate) signal: BorderSignal,
    pub(crate) heading: &'static str,
    /// What the certificate calls itself, as far as the heading does not say it. Empty if no signature is valid.
    pub(crate) headline: String,
    is_headed_by_title: bool,
}

impl Banner {
    /// Unless an authority may stand behind a good certificate, its title takes the place of the signal, and nothing is green.
    pub(crate) fn new(
        signal: BorderSignal,
        is_good: bool,
        kind: Option<HeadlineKind>,
        locale: &Locale,
    ) -> Self {
        let language = locale.language;
        match kind {
            Some(kind) if is_good && signal != BorderSignal::Stop && !kind.allows_release() => {
                Self {
                    signal: BorderSignal::CheckFirst,
                    heading: kind.title(language),
                    headline: kind.meaning(language).to_owned(),
                    is_headed_by_title: true,
                }
            }
            _ => Self {
                signal,
                heading: signal.label(locale),
                headline: kind.map(|kind| kind.describe(language)).unwrap_or_default(),
                is_headed_by_title: false,
            },
        }
    }

    /// Style classes.
    pub(crate) fn classes(&self) -> &'static str {
        if self.is_headed_by_title {
            "need titled"
        } else {
            self.signal.code()
        }
    }

    pub(crate) fn symbol(&self) -> &'static str {
        if self.is_headed_by_title {
            "!"
        } else {
            self.signal.symbol()
        }
    }
}

/// What pages show of a signed record. The record is no message of the API, and a newer issuer may have added fields.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
pub(crate) struct SignedCertificateRecord {
    pub(crate) vehicle: CertifiedVehicle,
    pub(crate) destination: String,
    pub(crate) exporter: String,
    pub(crate) expires_at: String,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
pub(crate) struct CertifiedVehicle {
    pub(crate) vin: String,
    pub(crate) make: String,
    pub(crate) model: String,
    pub(crate) colour: String,
    pub(crate) engine_tail: String,
    pub(crate) battery_tail: String,
    /// SHA-256 of the car's photograph.
    pub(crate) photograph: String,
}

/// Helpers with which the templates display a [`CertificateCheck`].
pub(crate) trait CertificateCheckExt {
    /// True if the officer may call this API method now.
    fn allows_call(&self, rpc: &str) -> bool;
}

impl CertificateCheckExt for CertificateCheck {
    fn allows_call(&self, rpc: &str) -> bool {
        self.next.iter().any(|next| next == rpc)
    }
}

/// Helpers with which the templates display a [`Comparison`] between certificate and car.
pub(crate) trait ComparisonExt {
    fn to_signal(&self) -> BorderSignal;

    fn result_symbol(&self) -> &'static str;
}

impl ComparisonExt for Comparison {
    fn to_signal(&self) -> BorderSignal {
        match self.result() {
            comparison::Result::PersonCompares => BorderSignal::CheckFirst,
            _ if self.agrees => BorderSignal::Release,
            _ => BorderSignal::Stop,
        }
    }

    fn result_symbol(&self) -> &'static str {
        match self.to_signal() {
            BorderSignal::Stop => "≠",
            signal => signal.symbol(),
        }
    }
}

/// Helpers with which the templates display a [`Verification`].
pub(crate) trait VerificationExt {
    fn parse_record(&self) -> SignedCertificateRecord;

    /// `None` unless the certificate is genuine.
    fn to_headline(&self) -> Option<Headline>;

    /// Names of the alerts. One that this version does not know is shown as unspecified, so that it is not lost. Those that a
    /// warning explains are left out.
    fn alert_names(&self) -> impl Iterator<Item = &'static str>;

    /// `Release` if the VIN and all other compared values agree.
    fn signal_of_car(&self) -> BorderSignal;

    /// `Release` needs a valid certificate and an agreeing VIN on the car. An outage gives `CheckFirst`. A verdict that this
    /// version does not know gives `Stop`.
    fn to_signal(&self) -> BorderSignal;
}

impl VerificationExt for Verification {
    fn parse_record(&self) -> SignedCertificateRecord {
        serde_json::from_str(&self.record_json).unwrap_or_default()
    }

    fn to_headline(&self) -> Option<Headline> {
        let is_genuine = !self.record_json.is_empty()
            && !matches!(self.verdict(), Verdict::NotLogged | Verdict::UnknownIssuer);
        let is_revoked = self.findings.iter().any(|code| code == "revoked");
        is_genuine
            .then(|| read_headline(self.headline.as_ref(), self.simulated).revoked_if(is_revoked))
    }

    fn alert_names(&self) -> impl Iterator<Item = &'static str> {
        self.alerts
            .iter()
            .map(|alert| BorderAlert::try_from(*alert).unwrap_or_default())
            .filter(|alert| {
                !matches!(
                    alert,
                    BorderAlert::OpenDifference | BorderAlert::MissesLastDay
                )
            })
            .map(|alert| alert.as_str_name())
    }

    fn signal_of_car(&self) -> BorderSignal {
        let has_vin = self
            .comparisons
            .iter()
            .any(|comparison| comparison.field == "vin");
        // Signals are ordered from release to stop, and the strictest one counts.
        let best_possible = if has_vin {
            BorderSignal::Release
        } else {
            BorderSignal::CheckFirst
        };
        self.comparisons
            .iter()
            .map(Comparison::to_signal)
            .fold(best_possible, BorderSignal::max)
    }

    fn to_signal(&self) -> BorderSignal {
        match BorderSignal::from(self.verdict()) {
            BorderSignal::Release if self.alerts.is_empty() && self.warnings.is_empty() => {
                self.signal_of_car()
            }
            BorderSignal::Release => self.signal_of_car().max(BorderSignal::CheckFirst),
            signal => signal,
        }
    }
}

/// Signal for a verdict alone, before the car is compared.
impl From<Verdict> for BorderSignal {
    fn from(verdict: Verdict) -> Self {
        match verdict {
            Verdict::Valid | Verdict::Exported => Self::Release,
            Verdict::CouldNotCheck | Verdict::StaleStatus => Self::CheckFirst,
            _ => Self::Stop,
        }
    }
}

impl BorderSignal {
    pub(crate) fn label(self, locale: &Locale) -> &'static str {
        match self {
            Self::Release => text!(locale.language, "console-signal-release"),
            Self::CheckFirst => text!(locale.language, "console-signal-check-first"),
            Self::Stop => text!(locale.language, "console-signal-stop"),
        }
    }

    /// Style class for the colour.
    pub(crate) const fn code(self) -> &'static str {
        match self {
            Self::Release => "yes",
            Self::CheckFirst => "need",
            Self::Stop => "no",
        }
    }

    pub(crate) const fn symbol(self) -> &'static str {
        match self {
            Self::Release => "✓",
            Self::CheckFirst => "?",
            Self::Stop => "✕",
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn car_is_released_only_with_a_valid_certificate_and_a_matching_vin() {
        let signal = |verdict: &str, compared: &[(&str, &str)]| {
            let compared: Vec<_> = compared
                .iter()
                .map(|(field, result)| json!({ "field": field, "result": result, "agrees": *result == "RESULT_AGREES" }))
                .collect();
            let answer = json!({ "verdict": verdict, "comparisons": compared });
            crate::api::message_from_json::<Verification>(answer).to_signal()
        };

        let vin = ("vin", "RESULT_AGREES");
        assert_eq!(signal("VERDICT_VALID", &[vin]), BorderSignal::Release);
        assert_eq!(signal("VERDICT_EXPORTED", &[vin]), BorderSignal::Release);
        assert_eq!(signal("VERDICT_VALID", &[]), BorderSignal::CheckFirst);
        assert_eq!(
            signal("VERDICT_VALID", &[("colour", "RESULT_AGREES")]),
            BorderSignal::CheckFirst
        );
        assert_eq!(
            signal(
                "VERDICT_VALID",
                &[vin, ("colour", "RESULT_PERSON_COMPARES")]
            ),
            BorderSignal::CheckFirst
        );
        assert_eq!(
            signal("VERDICT_VALID", &[("vin", "RESULT_DIFFERS")]),
            BorderSignal::Stop
        );
        assert_eq!(
            signal("VERDICT_COULD_NOT_CHECK", &[vin]),
            BorderSignal::CheckFirst
        );

        for verdict in [
            "VERDICT_REVOKED",
            "VERDICT_OTHER_CAR",
            "VERDICT_OF_A_LATER_VERSION",
            "",
        ] {
            assert_eq!(signal(verdict, &[vin]), BorderSignal::Stop, "{verdict}");
        }
    }
}
