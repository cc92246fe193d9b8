//! The error that all features return. It names no feature: each has its refusals in its own
//! module `error`, together with their gRPC codes.

use std::time::Duration;

use tongguan_api::common::v1::ErrorReason;
use tongguan_rpc::{
    Failure, Invalid, PageTokenError, PeerError, Violation, storage_error_code, violation,
};
use tongguan_storage as storage;
use tongguan_vocabulary::FieldFault;
use tonic::{Code, Status};

/// An error of the clearance service.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// A feature's own error. [`Error::downcast_ref`] tells which.
    #[error(transparent)]
    Feature(Box<dyn FeatureError>),
    /// The request has invalid fields.
    #[error(transparent)]
    Invalid(#[from] Invalid),
    /// A page token or resume token is invalid.
    #[error(transparent)]
    Page(#[from] PageTokenError),
    /// Another call changed a record since it was read.
    #[error("another call has changed {record}: read it again, then repeat the call")]
    ChangedMeanwhile {
        /// The record, such as "the contract HY-1".
        record: String,
    },
    /// A call to a peer service failed.
    #[error(transparent)]
    Peer(#[from] PeerError),
    /// The store failed.
    #[error(transparent)]
    Storage(#[from] storage::Error),
    /// The bucket of documents cannot be used.
    #[error("the store of documents cannot be used")]
    Bucket(#[from] tongguan_files::StoreError),
    /// The configured verification page cannot be opened from a printed certificate.
    #[error(
        "clearance.service.verification_page is {page:?}; it must begin with https:// and have at most 200 characters"
    )]
    VerificationPage {
        /// The configured address.
        page: String,
    },
    /// The file with the manufacturers of the MIIT Announcement cannot be used.
    #[error("the list of manufacturers {path} cannot be read: {why}")]
    Manufacturers {
        /// Its path.
        path: String,
        /// The problem.
        why: String,
    },
}

/// The errors of one feature. They convert into an [`Error`].
pub trait FeatureError: Failure + Send + Sync + 'static {}

impl std::error::Error for Box<dyn FeatureError> {
    fn source(&self) -> Option<&(dyn std::error::Error + 'static)> {
        self.as_ref().source()
    }
}

impl<E: FeatureError> From<E> for Error {
    fn from(error: E) -> Self {
        Self::Feature(Box::new(error))
    }
}

impl Error {
    /// The feature's error, if it has the type `E`.
    pub fn downcast_ref<E: FeatureError>(&self) -> Option<&E> {
        let error: &dyn std::error::Error = self.as_feature_error()?;
        error.downcast_ref()
    }

    /// The error for one wrong field.
    pub(crate) fn invalid_field(field: &str, fault: FieldFault) -> Self {
        Self::Invalid(Invalid::of_field(field, fault))
    }

    fn as_feature_error(&self) -> Option<&dyn FeatureError> {
        match self {
            Self::Feature(error) => Some(error.as_ref()),
            _ => None,
        }
    }

    /// The gRPC code, and the reason in the public catalogue.
    fn code_and_reason(&self) -> (Code, ErrorReason) {
        match self {
            Self::Feature(error) => (error.code(), error.reason()),
            Self::Invalid(_) => (Code::InvalidArgument, ErrorReason::InvalidFields),
            Self::Page(_) => (Code::InvalidArgument, ErrorReason::PageTokenInvalid),
            Self::ChangedMeanwhile { .. } => (Code::Aborted, ErrorReason::EtagMismatch),
            Self::Peer(error) => (error.code(), error.reason()),
            Self::Storage(error) => storage_error_code(error.failure_kind()),
            Self::Bucket(_) => (Code::Unavailable, ErrorReason::StorageUnavailable),
            Self::VerificationPage { .. } | Self::Manufacturers { .. } => {
                (Code::Internal, ErrorReason::Internal)
            }
        }
    }
}

impl Failure for Error {
    fn code(&self) -> Code {
        self.code_and_reason().0
    }

    fn reason(&self) -> ErrorReason {
        self.code_and_reason().1
    }

    fn violations(&self) -> Vec<Violation> {
        match self {
            Self::Feature(error) => error.violations(),
            Self::Invalid(invalid) => invalid.violations(),
            _ => Vec::new(),
        }
    }

    fn retry_after(&self) -> Option<Duration> {
        match self {
            Self::Feature(error) => error.retry_after(),
            Self::Peer(error) => error.retry_after(),
            _ => None,
        }
    }

    fn legal_transitions(&self) -> Vec<String> {
        self.as_feature_error()
            .map_or_default(Failure::legal_transitions)
    }

    fn metadata(&self) -> Vec<(&'static str, String)> {
        match self {
            Self::Feature(error) => error.metadata(),
            Self::Peer(error) => error.metadata(),
            _ => Vec::new(),
        }
    }
}

impl From<Error> for Status {
    fn from(error: Error) -> Self {
        tongguan_rpc::status(&error)
    }
}

/// One violation of `field` for each of these sentences.
pub(crate) fn to_unmet_conditions(field: &str, problems: &[String]) -> Vec<Violation> {
    problems
        .iter()
        .map(|problem| violation(field, FieldFault::unmet_condition(problem)))
        .collect()
}
