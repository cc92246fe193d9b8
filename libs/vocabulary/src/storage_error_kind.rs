//! Kinds of storage failures, shared by layers that do not depend on each other.

/// A failure that a store reports; `libs/rpc` maps it to a gRPC code.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StorageErrorKind {
    /// Not reachable now; a retry can help.
    Unavailable,
    /// Another writer caused a conflict, or the same request is still running.
    Contended,
    /// An idempotency key was used again with a different request body.
    KeyReused,
    /// A unique value exists already.
    Taken,
    /// A text of the caller cannot be stored or looked up.
    InvalidText,
    /// A stream no longer has the event after which a reader continues.
    PositionLost,
    /// An internal fault, such as a row that can not be decoded.
    Internal,
}
