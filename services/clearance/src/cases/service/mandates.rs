//! Use cases of mandates: an agent attaches one, the exporter confirms or revokes it, and the registry learns of it.

use time::Date;
use tongguan_access::Caller;
use tongguan_storage::IdempotentRequest;
use tongguan_vocabulary::{Tenant, Vin};
use tracing::instrument;
use uuid::Uuid;

use super::Cases;
use super::requests::{ConfirmMandateRequest, RevokeMandateRequest};
use super::rights::{
    Relation, ensure_exporter_of_record, ensure_may_prepare_case, ensure_may_prepare_for,
    ensure_visible, needs_mandate,
};
use crate::cases::error::CaseError;
use crate::cases::store::AuditEvent;
use crate::cases::store::mandates::UnpublishedMandate;
use crate::domain::cases::{Case, Document, DocumentKind, Event};
use crate::error::Error;

/// Adds a document to a case, in place of the one that it `replaces`. An agent's mandate holds at once only on a case that the
/// agent opened. On any other it waits for the exporter.
pub(super) fn attach_or_propose(
    caller: &Caller,
    case: &mut Case,
    document: Document,
    replaces: Option<Uuid>,
    today: Date,
) -> Result<AuditEvent, Error> {
    let is_agent = needs_mandate(caller, &case.exporter.code);
    let is_agents_mandate = is_agent && document.kind == DocumentKind::Mandate;
    let is_own_case =
        case.mandates.is_opened_by_agent() && caller.party() == Some(case.agent_code());
    if is_agents_mandate && !is_own_case {
        return propose_mandate(caller, case, document, today);
    }

    if is_agents_mandate {
        ensure_may_prepare_for(caller, &case.exporter.code, Some(&document), today)?;
    } else {
        ensure_may_prepare_case(caller, case, today)?;
    }
    // Documents can change as long as the case can be submitted.
    case.ensure_allows(Event::Submit)?;

    if let Some(id) = replaces {
        // Removing the exporter's mandate would bring an earlier one back.
        let may_replace = |earlier: &Document| {
            earlier.kind != DocumentKind::Mandate || !is_agent || is_agents_mandate
        };
        let replaced = case
            .documents
            .iter_mut()
            .find(|earlier| earlier.id == id && earlier.is_current() && may_replace(earlier))
            .ok_or(CaseError::DocumentNotFound { id })?;
        replaced.replaced_by = Some(document.id);
    }

    let event = AuditEvent::with_reason("DOCUMENT_ATTACHED", &document.code);
    if is_agents_mandate {
        case.add_agents_own_mandate(document);
    } else {
        case.add_document(document);
    }
    Ok(event)
}

/// Keeps an agent's mandate for the exporter to confirm. No refusal tells a stranger whose case it is, or how far it has come.
fn propose_mandate(
    caller: &Caller,
    case: &mut Case,
    document: Document,
    today: Date,
) -> Result<AuditEvent, Error> {
    let exporter = &case.exporter.code;
    let terms = document.statements.mandate.as_ref();
    let names_exporter = terms.is_some_and(|terms| terms.exporter == *exporter);
    if !names_exporter && !Relation::to_case(caller, case).may_read() {
        return Err(CaseError::NotFound { id: case.id }.into());
    }
    ensure_may_prepare_for(caller, exporter, Some(&document), today)?;

    case.propose_mandate(document);
    let agent = caller.organisation.as_deref().unwrap_or_default();
    Ok(AuditEvent::with_reason("MANDATE_PROPOSED", agent))
}

impl Cases {
    /// Refuses an agent whom the exporter revoked on the car's last case, or it could block the VIN again and again.
    pub(super) async fn ensure_agent_is_not_revoked(
        &self,
        caller: &Caller,
        exporter: &str,
        vin: Vin,
    ) -> Result<(), Error> {
        let Some(agent) = caller
            .organisation
            .as_ref()
            .filter(|_| needs_mandate(caller, exporter))
        else {
            return Ok(());
        };

        let last_case = self
            .store
            .find_newest_case_of(&caller.tenant, exporter, vin)
            .await?;
        if last_case.is_some_and(|case| case.mandates.revoked_agents().contains(agent)) {
            let problem =
                "the exporter has revoked your mandate for this car: let it open the case"
                    .to_owned();
            return Err(CaseError::MandateMissing {
                problems: vec![problem],
            }
            .into());
        }
        Ok(())
    }

    /// Confirms an agent's mandate, for the exporter.
    #[instrument(skip_all)]
    pub(crate) async fn confirm_mandate(
        &self,
        caller: &Caller,
        request: ConfirmMandateRequest,
    ) -> Result<Case, Error> {
        let ConfirmMandateRequest {
            request_id,
            case_id,
            mandate,
        } = request;
        let content = (case_id, mandate);
        let idempotency =
            self.callers
                .idempotent_request(caller, "ConfirmMandate", &request_id, &content);

        self.change_mandates(caller, idempotency, case_id, move |case| {
            if !case.confirm_mandate(mandate) {
                return Err(CaseError::DocumentNotFound { id: mandate }.into());
            }
            Ok(AuditEvent::with_reason(
                "MANDATE_CONFIRMED",
                case.agent_code(),
            ))
        })
        .await
    }

    /// Ends an agent's rights on a case and its vehicle, for the exporter.
    #[instrument(skip_all)]
    pub(crate) async fn revoke_mandate(
        &self,
        caller: &Caller,
        request: RevokeMandateRequest,
    ) -> Result<Case, Error> {
        let RevokeMandateRequest {
            request_id,
            case_id,
            agent,
        } = request;
        let content = (case_id, &agent);
        let idempotency =
            self.callers
                .idempotent_request(caller, "RevokeMandate", &request_id, &content);

        self.change_mandates(caller, idempotency, case_id, move |case| {
            case.revoke_mandate(&agent);
            Ok(AuditEvent::with_reason("MANDATE_REVOKED", &agent))
        })
        .await
    }

    /// Stores the exporter's change of a case's mandates, and tells the registry.
    async fn change_mandates(
        &self,
        caller: &Caller,
        idempotency: IdempotentRequest,
        id: Uuid,
        change: impl Fn(&mut Case) -> Result<AuditEvent, Error> + Send + Sync + 'static,
    ) -> Result<Case, Error> {
        let context = self.callers.change_context(caller);
        let checked_change = |case: &mut Case| {
            ensure_visible(caller, case)?;
            ensure_exporter_of_record(caller, &case.exporter.code)?;
            change(case)
        };
        let case = self
            .store
            .change_case(&idempotency, &context, id, &checked_change)
            .await?;

        self.publish_mandates_now(&caller.tenant, id).await;
        Ok(case)
    }

    /// Tells the registry of a case's mandates before the caller's next call. After a failure the worker does so.
    pub(crate) async fn publish_mandates_now(&self, tenant: &Tenant, id: Uuid) {
        let publishing = async {
            match self.store.find_unpublished_mandate(tenant, id).await? {
                Some(unpublished) => self.publish_mandates(&unpublished).await,
                None => Ok(()),
            }
        };
        if let Err(error) = publishing.await {
            tracing::warn!(%error, "the registry could not be told of a mandate; the worker tries again");
        }
    }

    /// Tells the registry of every change of a mandate that it has not received.
    pub(crate) async fn publish_all_mandates(&self) -> Result<(), Error> {
        loop {
            let page = self.store.list_unpublished_mandates().await?;
            if page.is_empty() {
                return Ok(());
            }
            for unpublished in &page {
                self.publish_mandates(unpublished).await?;
            }
        }
    }

    async fn publish_mandates(&self, unpublished: &UnpublishedMandate) -> Result<(), Error> {
        let tenant = &unpublished.tenant_id;
        if let Some(mut case) = self.store.find_case(tenant, unpublished.case_id).await? {
            if case.find_unrecorded_agent().is_some() {
                case = self.record_agent_of_old_case(tenant, case.id).await?;
            }
            if case.mandates.has_had_agent() {
                self.peers.publish_mandate(tenant, &case).await?;
            }
        }
        Ok(self.store.mark_mandate_published(unpublished).await?)
    }

    /// Notes the agent in a case of version 0.1.0, so that lists and events find it.
    async fn record_agent_of_old_case(&self, tenant: &Tenant, id: Uuid) -> Result<Case, Error> {
        let change = |case: &mut Case| {
            if let Some(agent) = case.find_unrecorded_agent() {
                case.appoint_agent(agent.to_owned());
            }
            Ok(AuditEvent::with_reason("MANDATE_KEPT", case.agent_code()))
        };

        let context = self.callers.system_context(tenant);
        self.store.change_case_unasked(&context, id, &change).await
    }
}
