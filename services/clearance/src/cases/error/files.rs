//! The refusals of documents' files.

use tongguan_api::common::v1::ErrorReason;
use tongguan_files::media::FileRefusal;
use tongguan_rpc::Failure;
use tonic::Code;

use crate::error::{Error, FeatureError};

/// Why a call about a document's file is refused.
#[derive(Debug, thiserror::Error)]
pub(crate) enum FileError {
    /// The exporter has not stored a file with this hash, or the file was erased.
    #[error(
        "no file is stored under the SHA-256 {sha256}: the exporter can upload it with UploadDocumentFile"
    )]
    NotFound { sha256: String },
    /// An uploaded file is too large, does not match its hash, or is not of an accepted type.
    #[error("the file is not stored: {0}. A document may also be attached with its hash alone")]
    Refused(#[source] FileRefusal),
    /// The file may be sound, but the installation cannot take it now.
    #[error("the file is not stored: {0}. A document may also be attached with its hash alone")]
    NotAccepted(String),
    /// The caller sees the case, but does not decide about it.
    #[error("only the exporter, officers and the operator may open the file of a document")]
    Closed,
    /// The maximum number of uploads is in progress.
    #[error("too many files are being uploaded; try again in a second")]
    UploadsBusy,
}

impl FeatureError for FileError {}

impl Failure for FileError {
    fn code(&self) -> Code {
        match self {
            Self::NotFound { .. } => Code::NotFound,
            Self::Refused(_) => Code::InvalidArgument,
            Self::NotAccepted(_) => Code::FailedPrecondition,
            Self::Closed => Code::PermissionDenied,
            Self::UploadsBusy => Code::ResourceExhausted,
        }
    }

    fn reason(&self) -> ErrorReason {
        match self {
            Self::NotFound { .. } => ErrorReason::NotFound,
            Self::Refused(_) | Self::NotAccepted(_) => ErrorReason::EvidenceRefused,
            Self::Closed => ErrorReason::NotExporterOfRecord,
            Self::UploadsBusy => ErrorReason::QuotaExceeded,
        }
    }

    fn metadata(&self) -> Vec<(&'static str, String)> {
        match self {
            Self::Refused(refusal) => refusal.metadata(),
            Self::NotAccepted(reason) => vec![
                ("why", reason.clone()),
                ("file_fault", "NO_STORAGE".to_owned()),
            ],
            _ => Vec::new(),
        }
    }
}

impl From<FileRefusal> for Error {
    fn from(error: FileRefusal) -> Self {
        FileError::Refused(error).into()
    }
}
