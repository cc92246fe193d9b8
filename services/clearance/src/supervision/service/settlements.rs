//! An officer ends an entry of a car's history, or takes that back.

use tongguan_access::Caller;
use tongguan_rpc::PeerError;
use uuid::Uuid;

use super::officers::Officers;
use crate::cases::error::CaseError;
use crate::cases::service::timeline::Timeline;
use crate::cases::store::AuditEvent;
use crate::domain::cases::Case;
use crate::domain::cases::car_history::timeline::{REOPENED, SETTLED};
use crate::domain::certificates::certificate::CertificateState;
use crate::domain::supervision::{DecisionContext, reopen_entry, settle_entry};
use crate::error::Error;
use crate::supervision::error::SupervisionError;

#[derive(Clone, Copy)]
pub(crate) enum EntryAction {
    Settle,
    Reopen,
}

pub(crate) struct SettlementRequest {
    pub(crate) action: EntryAction,
    pub(crate) request_id: String,
    pub(crate) case_id: Uuid,
    pub(crate) entry_id: String,
    pub(crate) reason: String,
}

impl Officers {
    /// `timeline` is that of the request's case, as the caller sees it.
    #[tracing::instrument(skip_all)]
    pub(crate) async fn settle_or_reopen_entry(
        &self,
        caller: &Caller,
        request: SettlementRequest,
        timeline: &Timeline,
    ) -> Result<Case, Error> {
        let SettlementRequest {
            action: entry_action,
            request_id,
            case_id,
            entry_id,
            reason,
        } = request;
        if !caller.person {
            return Err(CaseError::PersonRequired.into());
        }
        if let Some(&peer) = timeline.unreachable.first() {
            return Err(PeerError::Unavailable { peer }.into());
        }

        let method = match entry_action {
            EntryAction::Settle => "SettleHistoryEntry",
            EntryAction::Reopen => "ReopenHistoryEntry",
        };
        let idempotency = self.callers.idempotent_request(
            caller,
            method,
            &request_id,
            &(case_id, &entry_id, &reason),
        );
        let action = self.build_officer_action(caller, reason);
        let decide = |case: &mut Case,
                      _: Option<&mut CertificateState>,
                      record: &mut DecisionContext| {
            let history = &timeline.history;
            let entry = timeline.entries.iter().find(|entry| entry.id == entry_id);
            let event = match (entry_action, entry) {
                (EntryAction::Settle, Some(entry)) if !entry.is_settled => {
                    settle_entry(case, record, &action, history, entry)?;
                    SETTLED
                }
                (EntryAction::Reopen, Some(entry))
                    if entry.is_settled && history.list_settlements(&entry.id).next().is_some() =>
                {
                    reopen_entry(case, record, &action, history, entry)?;
                    REOPENED
                }
                (EntryAction::Settle, _) => return Err(SupervisionError::NoOpenEntry.into()),
                (EntryAction::Reopen, _) => return Err(SupervisionError::NoSettledEntry.into()),
            };
            Ok(AuditEvent::with_reason(event, &action.reason))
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
