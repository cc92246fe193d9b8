//! The decisions of one call, ready for the group commit.

use std::sync::Arc;

use tongguan_storage::{self as storage, Dictionary, RecordColumns};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::NewDecision;

/// Decisions of one call.
pub(crate) struct DecisionBatch {
    pub(super) tenant: Tenant,
    /// The export case that they are about.
    pub(super) case: Option<Uuid>,
    pub(super) decisions: Vec<NewDecision>,
    /// The encoded facts of each decision, in the same order.
    pub(super) facts: Vec<Arc<RecordColumns>>,
}

impl DecisionBatch {
    /// Encodes the facts of the decisions for storage. This happens before the commit, so that the write lock is not held
    /// meanwhile.
    pub(super) fn encode(
        tenant: Tenant,
        case: Option<Uuid>,
        decisions: Vec<NewDecision>,
    ) -> Result<Self, storage::Error> {
        // The decisions about one car share its facts, so these are packed once.
        let cars = decisions
            .chunk_by(|previous, next| previous.record.facts.get() == next.record.facts.get());

        let mut facts = Vec::with_capacity(decisions.len());
        for car_decisions in cars {
            let text = car_decisions[0].record.facts.get();
            let columns = Arc::new(RecordColumns::encode_text(Dictionary::Decision, text)?);
            facts.extend(std::iter::repeat_n(columns, car_decisions.len()));
        }

        Ok(Self {
            tenant,
            case,
            decisions,
            facts,
        })
    }
}
