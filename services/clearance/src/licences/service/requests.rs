//! The decoded requests about licence batches. `request_id` is the caller's idempotency key, and may be empty.

use serde::Serialize;
use time::Date;
use tongguan_vocabulary::{Country, latest_licence_end_date};
use uuid::Uuid;

use crate::domain::licences::RecordedLicence;

#[derive(Debug, Clone)]
pub(crate) struct NewBatch {
    pub(crate) commodity_code: String,
    pub(crate) destination: Country,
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

impl LicenceInput {
    pub(super) fn to_licence(&self) -> RecordedLicence {
        RecordedLicence {
            number: self.number.clone(),
            issuer: self.issuer.clone(),
            issued: self.issued,
            valid_until: self
                .valid_until
                .unwrap_or_else(|| latest_licence_end_date(self.issued)),
            quantity: self.quantity,
            simulated: self.simulated,
        }
    }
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
    /// The time of the submission that the officer read.
    pub(crate) read_submission: Option<time::OffsetDateTime>,
    /// Why the licence is recorded despite an ended report or a void paper; may be empty.
    pub(crate) override_reason: String,
}

/// The cancellation or the return of a batch.
pub(crate) struct BatchStepRequest {
    pub(crate) request_id: String,
    pub(crate) batch_id: Uuid,
    pub(crate) reason: String,
}
