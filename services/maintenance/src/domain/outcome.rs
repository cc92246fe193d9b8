//! The ten outcomes of a lookup, the freshness of answers, and how the outcomes of several sources combine.

use serde::{Deserialize, Serialize};
use time::{Duration, OffsetDateTime};

/// Outcome of a request to a source. The ten cases are never merged into fewer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum Outcome {
    /// All records that the source holds.
    Found,
    /// Some records; others are missing or unreadable.
    FoundPartial,
    /// The source confirms that it holds no record.
    NoRecord,
    /// The authorisation is missing, refused or revoked.
    NotAuthorised,
    /// A clerk is still checking the authorisation.
    AuthPending,
    /// The source does not serve this vehicle.
    Unsupported,
    /// The source is closed at this hour.
    OffHours,
    /// No answer, or an unusable one.
    UpstreamDown,
    /// The quota is used up.
    Quota,
    /// The request was rejected.
    BadInput,
}

impl Outcome {
    /// True if the source sent records, or confirmed that it holds none.
    pub(crate) fn is_conclusive(self) -> bool {
        matches!(self, Self::Found | Self::FoundPartial | Self::NoRecord)
    }

    /// True for a temporary failure: a later request can succeed.
    pub(crate) fn is_temporary_failure(self) -> bool {
        matches!(
            self,
            Self::AuthPending | Self::OffHours | Self::UpstreamDown | Self::Quota
        )
    }

    /// Stable name, as stored in the database.
    pub(crate) fn as_str(self) -> &'static str {
        match self {
            Self::Found => "FOUND",
            Self::FoundPartial => "FOUND_PARTIAL",
            Self::NoRecord => "NO_RECORD",
            Self::NotAuthorised => "NOT_AUTHORISED",
            Self::AuthPending => "AUTH_PENDING",
            Self::Unsupported => "UNSUPPORTED",
            Self::OffHours => "OFF_HOURS",
            Self::UpstreamDown => "UPSTREAM_DOWN",
            Self::Quota => "QUOTA",
            Self::BadInput => "BAD_INPUT",
        }
    }

    /// Reads the name that [`Outcome::as_str`] returns.
    pub(crate) fn from_name(name: &str) -> Option<Self> {
        Self::ALL
            .into_iter()
            .find(|outcome| outcome.as_str() == name)
    }

    /// All outcomes. If sources fail in different ways, the outcome that comes later in this list counts.
    pub(crate) const ALL: [Self; 10] = [
        Self::Found,
        Self::FoundPartial,
        Self::NoRecord,
        Self::Unsupported,
        Self::BadInput,
        Self::NotAuthorised,
        Self::AuthPending,
        Self::OffHours,
        Self::Quota,
        Self::UpstreamDown,
    ];

    /// Combines the outcomes of several sources; `any_record` is true if one of them gave a usable record. Without records,
    /// the worst outcome counts: so the result is `NoRecord` only if no source failed, because a source that failed may
    /// hold records. Without any source, the result is `NotAuthorised`.
    pub(crate) fn combine(outcomes: &[Self], any_record: bool) -> Self {
        if any_record {
            let is_complete = outcomes
                .iter()
                .all(|outcome| matches!(outcome, Self::Found | Self::NoRecord));
            return if is_complete {
                Self::Found
            } else {
                Self::FoundPartial
            };
        }

        let rank = |outcome: &Self| Self::ALL.iter().position(|listed| listed == outcome);
        match outcomes.iter().copied().max_by_key(rank) {
            None => Self::NotAuthorised,
            // The sources sent rows, but none was usable. That is neither a complete history nor proof that there is none.
            Some(Self::Found) => Self::FoundPartial,
            Some(worst) => worst,
        }
    }
}

/// Age class of an answer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) enum Freshness {
    Fresh,
    /// Older, but still usable with the label STALE.
    Stale,
    /// Too old to use.
    Expired,
}

/// How long answers stay fresh, depending on their outcome, and how long they stay usable.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct ResponseTtls {
    pub(crate) found: Duration,
    pub(crate) partial: Duration,
    pub(crate) no_record: Duration,
    pub(crate) refused: Duration,
    pub(crate) failed: Duration,
    /// For all outcomes. After its fresh period, an answer is labelled STALE.
    pub(crate) usable: Duration,
}

impl ResponseTtls {
    pub(crate) fn fresh_period(&self, outcome: Outcome) -> Duration {
        match outcome {
            Outcome::Found => self.found,
            Outcome::FoundPartial => self.partial,
            Outcome::NoRecord => self.no_record,
            Outcome::NotAuthorised | Outcome::Unsupported | Outcome::BadInput => self.refused,
            Outcome::AuthPending | Outcome::OffHours | Outcome::UpstreamDown | Outcome::Quota => {
                self.failed
            }
        }
    }

    /// Freshness of an answer that was fetched at `at`.
    pub(crate) fn freshness(
        &self,
        outcome: Outcome,
        at: OffsetDateTime,
        now: OffsetDateTime,
    ) -> Freshness {
        let age = now - at;
        if tongguan_vocabulary::is_from_future(at, now) {
            // Its true age is unknown.
            Freshness::Stale
        } else if age <= self.fresh_period(outcome) {
            Freshness::Fresh
        } else if age <= self.usable {
            Freshness::Stale
        } else {
            Freshness::Expired
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use Outcome::{
        AuthPending, Found, FoundPartial, NoRecord, NotAuthorised, Quota, Unsupported, UpstreamDown,
    };

    #[test]
    fn combined_outcome_is_no_record_only_if_every_source_says_so() {
        for (outcomes, records, combined) in [
            (&[NoRecord, NoRecord][..], false, NoRecord),
            (&[NoRecord, UpstreamDown], false, UpstreamDown),
            (&[NoRecord, Unsupported], false, Unsupported),
            (&[AuthPending, Quota], false, Quota),
            (&[Found, NoRecord], true, Found),
            (&[Found, UpstreamDown], true, FoundPartial),
            (&[FoundPartial], true, FoundPartial),
            (&[Found], false, FoundPartial),
            (&[], false, NotAuthorised),
        ] {
            assert_eq!(
                Outcome::combine(outcomes, records),
                combined,
                "{outcomes:?}"
            );
        }
    }

    #[test]
    fn outcome_names_round_trip() {
        for outcome in Outcome::ALL {
            assert_eq!(Outcome::from_name(outcome.as_str()), Some(outcome));
        }
    }
}
