//! The judgement of a case: its evidence, what is known about its car elsewhere, and what changed since its decision.

pub(crate) mod application;
pub(crate) mod car_history;
pub(crate) mod current_evidence;
pub(crate) mod evidence_set;
pub(crate) mod judging;
mod own_records;
mod paper_report;
pub(crate) mod reevaluation;
pub(crate) mod screening;

use std::sync::Arc;

use tokio::sync::Notify;
use tongguan_vocabulary::{Clock, Ids};

use super::callers::Callers;
use crate::cases::store::CaseStore;
use crate::cases::store::sale_records::SaleRecords;
use crate::peers::PeerClients;

/// Reads the evidence of cases and judges them. The caller stores the result.
pub(crate) struct Judge {
    pub(crate) store: CaseStore,
    pub(crate) sales: Box<dyn SaleRecords>,
    pub(crate) callers: Arc<Callers>,
    pub(crate) peers: PeerClients,
    pub(crate) clock: Clock,
    pub(crate) ids: Ids,
    /// Wakes the worker at once.
    pub(crate) wake_worker: Arc<Notify>,
}
