//! The failures of the issuer.

use std::time::Duration;

use tongguan_api::common::v1::ErrorReason;
use tongguan_certificate as certificate;
use tongguan_rpc::Failure;
use tonic::Code;

use crate::error::{Error, FeatureError};

/// Why the issuer of certificates cannot start, or cannot sign.
#[derive(Debug, thiserror::Error)]
pub enum IssuerError {
    /// The issuer failed.
    #[error("the certificate issuer failed")]
    Signing(#[source] certificate::Error),
    /// A key file cannot be read or written.
    #[error("the issuer's key {file} cannot be read or written")]
    Key {
        /// Its path.
        file: String,
        /// Why.
        source: std::io::Error,
    },
    /// Too many signatures already wait for the signing token.
    #[error("the signing token is busy: {waiting} signatures are waiting")]
    SignerBusy {
        /// Number of waiting signatures.
        waiting: usize,
    },
    /// Key files are missing, and the caller does not create them.
    #[error("the issuer's key files are missing: {}", .files.join(", "))]
    KeysMissing {
        /// Their paths.
        files: Vec<String>,
    },
    /// The configured status list size differs from the size used by issued certificates.
    #[error(
        "status_list_size is {requested}, but issued certificates use status lists of size {stored}: set it back"
    )]
    ListSize {
        /// The size used by issued certificates.
        stored: u32,
        /// The configured size.
        requested: u32,
    },
    /// No configured root key has signed the stored trust bundle.
    #[error(
        "the stored trust bundle is signed by another root key, which earlier certificates need: restore that key, or add \
         its public key to `former_roots`"
    )]
    RootChanged,
    /// The public address of the status lists cannot be written into certificates.
    #[error(
        "clearance.service.status_list_address is {address:?}: write the gateway's public address, such as \
         https://clearance.example.org, in at most {max_bytes} ASCII characters and without a query"
    )]
    StatusListAddress {
        /// The configured address.
        address: String,
        /// The greatest length.
        max_bytes: usize,
    },
    /// The issuer's name cannot be part of the log's name.
    #[error(
        "clearance.service.issuer is {0:?}: use at most 60 ASCII characters without a space or a plus sign, such as clearance.example.org"
    )]
    Name(String),
    /// Fewer witnesses than the quorum cosigned the log since the start.
    #[error("the log's checkpoint is not cosigned by enough witnesses yet")]
    NotCosigned,
    /// The stored log is damaged or does not match its last signed checkpoint. The service then does not start.
    #[error("the stored transparency log does not match its last signed checkpoint")]
    LogDamaged,
    /// A witness saw a log that the stored log does not continue: an old copy was restored, or the log forked. The service then
    /// does not start and signs nothing.
    #[error(
        "witness {witness} saw {seen} entries in this log, but the stored log has {stored} and does not continue them"
    )]
    WitnessDisagrees {
        /// The name of the witness.
        witness: String,
        /// Number of entries that the witness saw.
        seen: u64,
        /// Number of entries in the store.
        stored: u64,
    },
    /// A witness disagreed while this process ran. The process signs, reserves and uses nothing until an operator intervenes.
    #[error("certificates cannot be issued, reserved or used until an operator intervenes: {why}")]
    Barred {
        /// The difference that the witness found.
        why: String,
    },
}

impl FeatureError for IssuerError {}

impl Failure for IssuerError {
    fn code(&self) -> Code {
        match self {
            Self::Signing(certificate::Error::SignerUnavailable(_))
            | Self::SignerBusy { .. }
            | Self::NotCosigned => Code::Unavailable,
            Self::Signing(_)
            | Self::Key { .. }
            | Self::KeysMissing { .. }
            | Self::ListSize { .. }
            | Self::RootChanged
            | Self::StatusListAddress { .. }
            | Self::Name(_)
            | Self::LogDamaged
            | Self::WitnessDisagrees { .. } => Code::Internal,
            Self::Barred { .. } => Code::FailedPrecondition,
        }
    }

    fn reason(&self) -> ErrorReason {
        match self {
            Self::Signing(_)
            | Self::Key { .. }
            | Self::KeysMissing { .. }
            | Self::ListSize { .. }
            | Self::RootChanged
            | Self::StatusListAddress { .. }
            | Self::Name(_)
            | Self::LogDamaged
            | Self::WitnessDisagrees { .. } => ErrorReason::Internal,
            Self::SignerBusy { .. } => ErrorReason::Overloaded,
            Self::NotCosigned => ErrorReason::PeerUnavailable,
            Self::Barred { .. } => ErrorReason::LogBarred,
        }
    }

    fn retry_after(&self) -> Option<Duration> {
        matches!(self, Self::SignerBusy { .. }).then_some(Duration::from_secs(1))
    }
}

impl From<certificate::Error> for Error {
    fn from(error: certificate::Error) -> Self {
        IssuerError::Signing(error).into()
    }
}
