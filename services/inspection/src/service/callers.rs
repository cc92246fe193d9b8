//! The context of a change: its tenant, its author and its idempotency key.

use std::sync::Arc;

use serde::Serialize;
use tongguan_access::Caller;
use tongguan_storage::IdempotentRequest;
use tongguan_vocabulary::ClockAndIds;

use crate::config::Config;
use crate::store::ChangeContext;

/// Says in whose name and when a change is made.
pub(crate) struct Callers {
    pub(super) config: Arc<Config>,
    pub(super) clock_and_ids: ClockAndIds,
}

impl Callers {
    /// Records who makes a change, in which tenant, and when.
    pub(super) fn new_change_context(&self, caller: &Caller) -> ChangeContext {
        ChangeContext {
            tenant: caller.tenant.clone(),
            actor: caller.subject.clone(),
            by_authority: caller.is_authority_officer(&self.config.authorities),
            at: self.clock_and_ids.clock.now(),
            ids: self.clock_and_ids.ids.clone(),
        }
    }

    /// Builds the idempotency key of a request, with a fingerprint of its `body` to detect a key that is reused for other
    /// content.
    pub(super) fn idempotent_request(
        &self,
        caller: &Caller,
        method: &'static str,
        request_id: &str,
        body: &impl Serialize,
    ) -> IdempotentRequest {
        // Only a request with a key is compared with an earlier one.
        let canonical = if request_id.is_empty() {
            Vec::new()
        } else {
            serde_json::to_vec(body).unwrap_or_default()
        };
        IdempotentRequest::new(
            &caller.tenant,
            method,
            request_id,
            &canonical,
            self.clock_and_ids.clock.now(),
        )
    }
}
