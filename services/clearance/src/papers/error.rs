//! The refusals and failures of papers.

use tongguan_api::common::v1::ErrorReason;
use tongguan_rpc::{Failure, Violation};
use tonic::Code;

use crate::error::{Error, FeatureError, to_unmet_conditions};

/// Why a paper is refused, or cannot be written.
#[derive(Debug, thiserror::Error)]
pub(crate) enum PaperError {
    /// No paper was printed under this number.
    #[error(
        "no paper was printed under the number {number}: print the paper with the exporter's own token"
    )]
    PrintNotFound { number: String },
    /// The print has no scan yet.
    #[error("no scan is attached to the print {number}")]
    PrintNotScanned { number: String },
    /// The record lacks values that a paper needs.
    #[error("the paper lacks values: {}", .missing.iter().map(|value| value.field.as_str()).collect::<Vec<_>>().join(", "))]
    Incomplete { missing: Vec<Violation> },
    /// The paper is not offered for these cars.
    #[error("the paper is not offered: {}", .problems.first().map_or("", String::as_str))]
    NotOffered { problems: Vec<String> },
    /// A value changed after the paper was printed.
    #[error("the paper is outdated, so print, seal and scan it again: {}", .problems.first().map_or("", String::as_str))]
    Outdated { problems: Vec<String> },
    /// A paper could not be written.
    #[error("the paper cannot be written")]
    Writing(#[source] tongguan_papers::Error),
    /// The operator's templates or tables of papers have a mistake.
    #[error("clearance.service.papers_folder cannot be used: {0}")]
    Folder(tongguan_papers::Error),
}

impl FeatureError for PaperError {}

impl Failure for PaperError {
    fn code(&self) -> Code {
        match self {
            Self::PrintNotFound { .. } | Self::PrintNotScanned { .. } => Code::NotFound,
            Self::Incomplete { .. } | Self::NotOffered { .. } | Self::Outdated { .. } => {
                Code::FailedPrecondition
            }
            Self::Writing(_) | Self::Folder(_) => Code::Internal,
        }
    }

    fn reason(&self) -> ErrorReason {
        match self {
            Self::PrintNotFound { .. } | Self::PrintNotScanned { .. } => ErrorReason::NotFound,
            Self::Incomplete { .. } => ErrorReason::PaperIncomplete,
            Self::NotOffered { .. } => ErrorReason::PaperNotOffered,
            Self::Outdated { .. } => ErrorReason::PaperOutdated,
            Self::Writing(_) | Self::Folder(_) => ErrorReason::Internal,
        }
    }

    fn violations(&self) -> Vec<Violation> {
        match self {
            Self::Incomplete { missing } => missing.clone(),
            Self::NotOffered { problems } => to_unmet_conditions("case_ids", problems),
            Self::Outdated { problems } => to_unmet_conditions("print_number", problems),
            _ => Vec::new(),
        }
    }
}

impl From<tongguan_papers::Error> for Error {
    fn from(error: tongguan_papers::Error) -> Self {
        PaperError::Writing(error).into()
    }
}
