//! Errors of destination rules, and the gRPC status of each.

use time::{Date, OffsetDateTime};
use tongguan_api::common::v1::ErrorReason;
use tongguan_rpc::{Failure, Invalid, PageTokenError, Violation, storage_error_code, violation};
use tongguan_storage as storage;
use tongguan_vocabulary::{FieldFault, Tenant};
use tonic::{Code, Status};

use crate::domain::PackProblem;

/// Why the service refused a request.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// There is no pack for this market.
    #[error("there is no market {market:?}")]
    MarketUnknown {
        /// Requested market.
        market: String,
        /// Similar codes that exist.
        nearest: Vec<String>,
    },
    /// No pack has this digest.
    #[error("there is no pack with digest {0}")]
    PackUnknown(String),
    /// The tenant has no such decision.
    #[error("there is no decision {0}")]
    DecisionUnknown(String),
    /// Stored by another version of the program, in a format that this version cannot read.
    #[error(
        "{what} was stored by another version of the program, and this version cannot read it: {why}"
    )]
    Unreadable {
        /// A pack or a decision.
        what: String,
        /// Why it cannot be read.
        why: String,
    },
    /// The pack, or a pack that extends it, does not load.
    #[error("the pack has {} problem{}", .0.len(), if .0.len() == 1 { "" } else { "s" })]
    PackRefused(Vec<PackProblem>),
    /// The version is not higher than the current one.
    #[error("version {given} of {market} does not come after {now}")]
    VersionNotRising {
        /// Market of the pack.
        market: String,
        /// The version that is in force or scheduled.
        now: String,
        /// The version in the request.
        given: String,
    },
    /// The version would take effect before one that is already scheduled.
    #[error(
        "version {given} of {market} would take effect before the version that is already scheduled; only an emergency publication can do that"
    )]
    EffectiveNotRising {
        /// Market of the pack.
        market: String,
        /// The version in the request.
        given: String,
    },
    /// The notice period is too short.
    #[error("the effective time is too early; the earliest possible time is {0}")]
    NoticeTooShort(OffsetDateTime),
    /// There is no impact report for exactly this pack.
    #[error(
        "the impact report is missing or belongs to another pack; run the simulation for the pack with digest {0}"
    )]
    ImpactReportMissing(String),
    /// The impact report covers no recorded decision, although some exist.
    #[error(
        "the impact report covers none of the recorded decisions about {0}; run the simulation again"
    )]
    ImpactReportEmpty(String),
    /// The pack would delete changes of a scheduled version.
    #[error(
        "version {given} of {market} lacks changes that version {scheduled} brings on {from}: {}. Take these rules over from it, or name {scheduled} in `takes_back`", .rules.join(", ")
    )]
    ScheduledChangeLost {
        /// Market of the pack.
        market: String,
        /// The version in the request.
        given: String,
        /// The scheduled version.
        scheduled: String,
        /// Its first day.
        from: Date,
        /// The rules it changes.
        rules: Vec<String>,
    },
    /// The person who proposed the pack cannot confirm it.
    #[error("{0} proposed this pack and cannot confirm it")]
    SecondPersonRequired(String),
    /// Only people may propose and confirm a pack.
    #[error(
        "a pack is proposed and confirmed by people, not by systems; send the token of a person"
    )]
    PersonRequired,
    /// This tenant cannot publish packs.
    #[error(
        "{0} cannot publish packs or exchange rates, which apply to every tenant; only the tenants in `editors` can"
    )]
    TenantMayNotPublish(Tenant),
    /// A bank's file has rates that are far from those in use.
    #[error("rates are far from those in use ({0}); if they are right, set accept_jumps")]
    RatesJump(String),
    /// The request has invalid fields.
    #[error(transparent)]
    Invalid(#[from] Invalid),
    /// A page token is invalid.
    #[error(transparent)]
    Page(#[from] PageTokenError),
    /// The database failed.
    #[error(transparent)]
    Storage(#[from] storage::Error),
}

impl Error {
    /// The gRPC code and the machine-readable reason of the error. A rule of publishing that is not met is a failed
    /// precondition.
    fn code_and_reason(&self) -> (Code, ErrorReason) {
        let reason = match self {
            Self::MarketUnknown { .. } => return (Code::NotFound, ErrorReason::MarketUnknown),
            Self::PackUnknown(_) => return (Code::NotFound, ErrorReason::PackUnknown),
            Self::DecisionUnknown(_) => return (Code::NotFound, ErrorReason::NotFound),
            Self::PackRefused(_) => return (Code::InvalidArgument, ErrorReason::PackRefused),
            Self::Invalid(_) => return (Code::InvalidArgument, ErrorReason::InvalidFields),
            Self::Page(_) => return (Code::InvalidArgument, ErrorReason::PageTokenInvalid),
            Self::TenantMayNotPublish(_) => {
                return (Code::PermissionDenied, ErrorReason::TenantMayNotPublish);
            }
            Self::PersonRequired => {
                return (Code::PermissionDenied, ErrorReason::SecondPersonRequired);
            }
            Self::Storage(error) => return storage_error_code(error.failure_kind()),
            Self::Unreadable { .. } => ErrorReason::NotImplemented,
            Self::VersionNotRising { .. } | Self::EffectiveNotRising { .. } => {
                ErrorReason::PackVersionNotRising
            }
            Self::RatesJump(_) => ErrorReason::RatesJump,
            Self::NoticeTooShort(_) => ErrorReason::NoticeTooShort,
            Self::ImpactReportMissing(_) => ErrorReason::ImpactReportMissing,
            Self::ImpactReportEmpty(_) => ErrorReason::ImpactReportEmpty,
            Self::ScheduledChangeLost { .. } => ErrorReason::ScheduledChangeLost,
            Self::SecondPersonRequired(_) => ErrorReason::SecondPersonRequired,
        };
        (Code::FailedPrecondition, reason)
    }
}

impl Failure for Error {
    fn code(&self) -> Code {
        self.code_and_reason().0
    }

    fn reason(&self) -> ErrorReason {
        self.code_and_reason().1
    }

    fn metadata(&self) -> Vec<(&'static str, String)> {
        match self {
            Self::MarketUnknown { market, nearest } => {
                vec![("market", market.clone()), ("nearest", nearest.join(","))]
            }
            Self::VersionNotRising { market, now, .. } => {
                vec![("market", market.clone()), ("now", now.clone())]
            }
            Self::ScheduledChangeLost {
                market,
                scheduled,
                rules,
                ..
            } => vec![
                ("market", market.clone()),
                ("scheduled", scheduled.clone()),
                ("rules", rules.join(",")),
            ],
            Self::RatesJump(jumps) => vec![("jumps", jumps.clone())],
            Self::NoticeTooShort(earliest) => {
                vec![("earliest", earliest.unix_timestamp().to_string())]
            }
            _ => Vec::new(),
        }
    }

    fn violations(&self) -> Vec<Violation> {
        match self {
            Self::Invalid(invalid) => invalid.violations(),
            Self::PackRefused(problems) => problems
                .iter()
                .map(|error| {
                    violation(
                        format!("yaml:{}:{}", error.problem.line, error.problem.column),
                        FieldFault::file_content(format!(
                            "{} {}: {}",
                            error.market, error.problem.path, error.problem.message
                        )),
                    )
                })
                .collect(),
            _ => Vec::new(),
        }
    }
}

impl From<Error> for Status {
    fn from(error: Error) -> Self {
        tongguan_rpc::status(&error)
    }
}
