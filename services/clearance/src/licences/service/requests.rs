//! The decoded requests about licence batches. `request_id` is the caller's idempotency key, and may be empty.

use serde::Serialize;
use time::Date;
use tongguan_vocabulary::Country;
use uuid::Uuid;

#[derive(Debug, Clone, Serialize)]
pub(crate) struct NewBatch {
    pub(crate) commodity_code: String,
    pub(crate) destination: Country,
    pub(crate) declared_quantity: u32,
    pub(crate) cases: Vec<Uuid>,
}

/// The data on a licence document.
#[derive(Debug, Clone, Serialize)]
pub(crate) struct LicenceInput {
    pub(crate) number: String,
    pub(crate) issuer: String,
    pub(crate) issued: Date,
    pub(crate) valid_until: Option<Date>,
    pub(crate) quantity: u32,
    pub(crate) simulated: bool,
}

pub(crate) struct AddToBatchRequest {
    pub(crate) request_id: String,
    pub(crate) batch_id: Uuid,
    pub(crate) case_ids: Vec<Uuid>,
}

pub(crate) struct RecordLicenceRequest {
    pub(crate) request_id: String,
    pub(crate) batch_id: Uuid,
    pub(crate) record: LicenceInput,
    /// True if an open batch is submitted together with its licence.
    pub(crate) submits_open_batch: bool,
}

pub(crate) struct CancelBatchRequest {
    pub(crate) request_id: String,
    pub(crate) batch_id: Uuid,
    pub(crate) reason: String,
}
