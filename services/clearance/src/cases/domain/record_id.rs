//! Names a record whose owning tenant is looked up.

use uuid::Uuid;

/// The id of a case, a batch or a certificate.
#[derive(Debug, Clone, Copy)]
pub(crate) enum RecordId {
    Case(Uuid),
    Batch(Uuid),
    Certificate(Uuid),
}
