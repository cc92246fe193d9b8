//! The decoded requests about cases. `request_id` is the caller's idempotency key, and may be empty.

use uuid::Uuid;

use super::NewCaseData;
use crate::domain::cases::Document;
use crate::domain::cases::compliance::{ClearedValues, ComplianceStatus};

/// Opens a case, or only checks that it can be opened.
pub(crate) struct OpenCaseRequest {
    pub(crate) request_id: String,
    pub(crate) opening: NewCaseData,
    pub(crate) validate_only: bool,
}

/// Attaches a document, which may replace an earlier one.
pub(crate) struct AttachDocumentRequest {
    pub(crate) request_id: String,
    pub(crate) case_id: Uuid,
    pub(crate) document: Document,
    pub(crate) replaces: Option<Uuid>,
}

pub(crate) struct WithdrawCaseRequest {
    pub(crate) request_id: String,
    pub(crate) case_id: Uuid,
    pub(crate) reason: String,
}

pub(crate) struct RecordComplianceRequest {
    pub(crate) request_id: String,
    pub(crate) exporter: String,
    pub(crate) status: ComplianceStatus,
    pub(crate) cleared: ClearedValues,
    pub(crate) reason: String,
}

pub(crate) struct ConfirmMandateRequest {
    pub(crate) request_id: String,
    pub(crate) case_id: Uuid,
    /// Id of the mandate's document.
    pub(crate) mandate: Uuid,
}

pub(crate) struct RevokeMandateRequest {
    pub(crate) request_id: String,
    pub(crate) case_id: Uuid,
    /// Credit code of the agent.
    pub(crate) agent: String,
}
