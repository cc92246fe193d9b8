//! A decision, and what every surface shows of it.

use std::cmp::Reverse;

use tongguan_api::clearance::v1 as pb;
use tongguan_language::{Language, text};

use crate::reason::{Reason, Severity};

/// The signal that tells the officer what to do with the car.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Signal {
    /// Nothing stands against the car.
    Release,
    /// A doubt, or something that is unsettled.
    CheckFirst,
    /// The car must not pass.
    Stop,
}

impl Signal {
    /// One or two words in capitals.
    pub fn label(self, language: Language) -> &'static str {
        match self {
            Self::Release => text!(language, "border-signal-release"),
            Self::CheckFirst => text!(language, "border-signal-check-first"),
            Self::Stop => text!(language, "border-signal-stop"),
        }
    }
}

impl Severity {
    /// The signal of a decision whose worst reason has this severity.
    pub fn signal(self) -> Signal {
        match self {
            Self::Note => Signal::Release,
            Self::Doubt | Self::Unsettled => Signal::CheckFirst,
            Self::Stop => Signal::Stop,
        }
    }

    /// The instruction for such a car, in a sentence.
    pub fn instruction(self, language: Language) -> &'static str {
        match self {
            Self::Note => text!(language, "border-action-note"),
            Self::Doubt => text!(language, "border-action-doubt"),
            Self::Unsettled => text!(language, "border-action-unsettled"),
            Self::Stop => text!(language, "border-action-stop"),
        }
    }
}

/// A reason of this version, or one that a newer issuer has sent.
#[derive(Debug, Clone, PartialEq)]
pub enum StatedReason {
    /// This version has its texts.
    Known(Reason),
    /// The issuer has sent its severity and texts.
    Newer(pb::BorderReason),
}

impl StatedReason {
    /// An unknown severity stops the car.
    pub fn severity(&self) -> Severity {
        match self {
            Self::Known(reason) => reason.severity(),
            Self::Newer(reason) => crate::wire::decode_severity(reason.severity()),
        }
    }

    /// `None` for the reason of a newer issuer.
    pub fn known(&self) -> Option<Reason> {
        match self {
            Self::Known(reason) => Some(*reason),
            Self::Newer(_) => None,
        }
    }

    /// Its sentence. The code stands in for one that the issuer did not send.
    pub fn text(&self, language: Language) -> &str {
        let reason = match self {
            Self::Known(reason) => return reason.text(language),
            Self::Newer(reason) => reason,
        };
        let translated = match language {
            Language::Chinese => &reason.text_zh,
            Language::Russian => &reason.text_ru,
            _ => &reason.text,
        };
        [translated, &reason.text]
            .into_iter()
            .find(|text| !text.is_empty())
            .unwrap_or(&reason.code)
    }
}

/// The decision about one car, or about a whole ship.
#[derive(Debug, Clone, PartialEq)]
pub struct Decision {
    reasons: Vec<StatedReason>,
}

impl FromIterator<StatedReason> for Decision {
    fn from_iter<I: IntoIterator<Item = StatedReason>>(stated: I) -> Self {
        let mut reasons = Vec::new();
        for reason in stated {
            if !reasons.contains(&reason) {
                reasons.push(reason);
            }
        }

        reasons.sort_by_key(|reason| (Reverse(reason.severity()), reason.known()));
        Self { reasons }
    }
}

impl FromIterator<Reason> for Decision {
    fn from_iter<I: IntoIterator<Item = Reason>>(reasons: I) -> Self {
        reasons.into_iter().map(StatedReason::Known).collect()
    }
}

impl Decision {
    /// Each reason once, the gravest first.
    pub fn reasons(&self) -> &[StatedReason] {
        &self.reasons
    }

    /// True if it has this reason.
    pub fn has(&self, reason: Reason) -> bool {
        self.reasons.contains(&StatedReason::Known(reason))
    }

    /// The severity of the gravest reason.
    pub fn severity(&self) -> Severity {
        self.reasons
            .first()
            .map_or(Severity::Note, StatedReason::severity)
    }

    /// The signal that tells the officer what to do with the car.
    pub fn signal(&self) -> Signal {
        self.severity().signal()
    }

    /// The sentences of the reasons that keep the car from a plain release. An accepted test
    /// certificate is named too, so that no surface shows its release without the word TEST.
    pub fn list_objections(&self, language: Language) -> Vec<&str> {
        let objections = self.reasons.iter().filter(|reason| {
            reason.severity() > Severity::Note || reason.known() == Some(Reason::TestCertificate)
        });
        objections.map(|reason| reason.text(language)).collect()
    }

    /// Adds the reasons of an issuer's decision that this version cannot find by itself.
    #[must_use]
    pub fn with_newer_reasons(self, of_issuer: &Self) -> Self {
        let newer = of_issuer.reasons.iter().filter(|reason| {
            reason
                .known()
                .is_none_or(|known| known == Reason::UnknownAnswer)
        });
        self.reasons.into_iter().chain(newer.cloned()).collect()
    }
}
