//! An officer ends an entry of a car's history.

use tongguan_access::Caller;
use tongguan_rpc::PeerError;
use uuid::Uuid;

use super::officers::Officers;
use crate::cases::domain::Case;
use crate::cases::domain::car_history::timeline::SETTLED;
use crate::cases::service::timeline::Timeline;
use crate::cases::store::AuditEvent;
use crate::certificates::domain::certificate::CertificateState;
use crate::error::Error;
use crate::supervision::domain::{DecisionContext, settle_entry};

pub(crate) struct SettlementRequest {
    pub(crate) request_id: String,
    pub(crate) case_id: Uuid,
    pub(crate) entry_id: String,
    pub(crate) reason: String,
}

impl Officers {
    /// `timeline` is that of the request's case, as the caller sees it.
    #[tracing::instrument(skip_all)]
    pub(crate) async fn settle_entry(
        &self,
        caller: &Caller,
        request: SettlementRequest,
        timeline: &Timeline,
    ) -> Result<Case, Error> {
        let SettlementRequest {
            request_id,
            case_id,
            entry_id,
            reason,
        } = request;
        if !caller.person {
            return Err(Error::PersonRequired);
        }
        if let Some(&peer) = timeline.unreachable.first() {
            return Err(PeerError::Unavailable { peer }.into());
        }

        let idempotency = self.callers.idempotent_request(
            caller,
            "SettleHistoryEntry",
            &request_id,
            &(case_id, &entry_id, &reason),
        );
        let action = self.build_officer_action(caller, reason);
        let decide =
            |case: &mut Case, _: Option<&mut CertificateState>, record: &mut DecisionContext| {
                let entry = timeline
                    .entries
                    .iter()
                    .find(|entry| entry.id == entry_id && !entry.is_settled)
                    .ok_or(Error::NoOpenEntry)?;
                settle_entry(case, record, &action, entry)?;
                Ok(AuditEvent::with_reason(SETTLED, &action.reason))
            };

        let case = self
            .store
            .decide_on_case(
                &idempotency,
                &self.callers.change_context(caller),
                case_id,
                &decide,
            )
            .await?;
        self.wake_worker.notify_one();
        Ok(case)
    }
}
