//! The four outcomes in their order, and the state of each source.

use time::{Duration, OffsetDateTime};

/// Combined outcome of rules, mildest first. A ban on known facts outranks missing facts, which outrank conditions.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ReadinessOutcome {
    Permitted,
    Conditional,
    Undetermined,
    Prohibited,
}

/// A service that the gateway asks for data.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum DataSource {
    Registry,
    Inspection,
    Maintenance,
    Destinations,
    Clearance,
}

impl DataSource {
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Registry => "registry",
            Self::Inspection => "inspection",
            Self::Maintenance => "maintenance",
            Self::Destinations => "destinations",
            Self::Clearance => "clearance",
        }
    }
}

/// Result of asking a source.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum LookupStatus {
    Answered,
    NoRecord,
    NotAsked,
    Unreachable,
    Refused,
}

/// The result of asking one source, and the age of its data.
#[derive(Debug, Clone)]
pub(crate) struct SourceLookup {
    pub(crate) source: DataSource,
    pub(crate) state: LookupStatus,
    pub(crate) as_of: Option<OffsetDateTime>,
    pub(crate) age: Option<Duration>,
    pub(crate) simulated: bool,
    pub(crate) detail: String,
}

impl SourceLookup {
    /// Creates a state without data.
    pub(crate) fn without_data(
        source: DataSource,
        state: LookupStatus,
        detail: impl Into<String>,
    ) -> Self {
        Self {
            source,
            state,
            as_of: None,
            age: None,
            simulated: false,
            detail: detail.into(),
        }
    }

    /// Creates the state for an answer of our own registers, whose data is always current.
    pub(crate) fn with_live_data(
        source: DataSource,
        state: LookupStatus,
        now: OffsetDateTime,
    ) -> Self {
        Self {
            as_of: Some(now),
            age: Some(Duration::ZERO),
            ..Self::without_data(source, state, "")
        }
    }
}
