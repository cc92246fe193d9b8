//! Names a record whose owning tenant is looked up.

use uuid::Uuid;

/// The id of a case, a batch or a certificate.
#[derive(Debug, Clone, Copy)]
pub enum RecordId {
    /// A case.
    Case(Uuid),
    /// A licence batch.
    Batch(Uuid),
    /// A certificate.
    Certificate(Uuid),
}
