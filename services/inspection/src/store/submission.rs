//! Reports on their way into the store.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use tongguan_storage::{IdempotentRequest, RecordColumns};
use tongguan_vocabulary::{Odometer, PartialDate};
use uuid::Uuid;

use super::ChangeContext;
use super::retests::InspectionVersions;
use crate::domain::anomaly::{AnomalyThresholds, SuspiciousPattern};
use crate::domain::inspection::Inspection;
use crate::domain::picture::HashedPhoto;

/// A report that is judged and ready to store, with the data that anomaly detection needs in the commit.
pub(crate) struct JudgedReport {
    /// The inspection with its new id.
    pub(crate) inspection: Arc<Inspection>,
    /// The inspection as its columns hold it, created before the write lock is taken.
    pub(crate) document: RecordColumns,
    pub(crate) fingerprint: Option<String>,
    /// Version of the body when its accreditation was checked.
    pub(crate) body_version: i64,
    /// Versions of the vehicle's inspections when the report was judged; `None` if its verdict rests on none of them.
    pub(crate) inspection_versions: Option<InspectionVersions>,
    /// Patterns detected while the report was judged.
    pub(crate) patterns: Vec<SuspiciousPattern>,
    /// Odometer readings of the registry.
    pub(crate) readings: Vec<(PartialDate, Odometer)>,
    /// The photographs of the report that are stored here.
    pub(crate) photos: Vec<HashedPhoto>,
    /// Hashes of the report's evidence that does not show the vehicle.
    pub(crate) document_hashes: Vec<String>,
    pub(crate) thresholds: AnomalyThresholds,
    /// Why the report replaces another one.
    pub(crate) reason: String,
}

/// A judged report with its idempotency key and its sender, queued for a commit.
pub(crate) struct Submission {
    pub(crate) idempotency: IdempotentRequest,
    pub(crate) context: ChangeContext,
    pub(crate) judged: JudgedReport,
}

impl Submission {
    pub(super) fn inspection_body_id(&self) -> Uuid {
        self.judged.inspection.report.body
    }
}

/// The response that is stored with the idempotency key of a report.
#[derive(Serialize, Deserialize)]
#[serde(untagged)]
pub(crate) enum IdempotentResponse {
    /// Id of the inspection: its document never changes, and is the answer.
    Id(Uuid),
    /// The whole inspection, as older versions remembered it.
    Whole(Box<Inspection>),
}
