//! Use cases of a case: open, attach documents, reconcile, withdraw and read.

pub(crate) mod callers;
mod compliance;
pub(crate) mod document_files;
pub(crate) mod findings;
pub(crate) mod judge;
mod mandates;
mod misplaced_cases;
pub(crate) mod no_authority;
mod officer_accesses;
pub(crate) mod requests;
pub(crate) mod rights;
mod rule_texts;
pub(crate) mod scan_pages;
pub(crate) mod scan_readings;
pub(crate) mod timeline;
mod unused_files;

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use tokio::sync::Notify;
use tongguan_access::Caller;
use tongguan_rpc::{PageToken, Tasks};
use tongguan_storage::StreamWatch;
use tongguan_vocabulary::{Clock, Country, FieldFault, Ids, StreamCursor, Vin};
use uuid::Uuid;

use crate::cases::error::CaseError;
use crate::cases::store::events::EventRow;
use crate::cases::store::exports::ExportGate;
use crate::cases::store::list::CaseFilter;
use crate::cases::store::write::withdraw_unless_in_batch;
use crate::cases::store::{AuditEvent, CaseStore, ChangeContext};
use crate::config::Config;
use crate::domain::cases::case::{
    DeclaredFacts, Exporter, MAX_FACTS_OF_CAR, Trip, has_room_for_facts,
};
use crate::domain::cases::reconcile::{Reconciliation, reconcile_sources};
use crate::domain::cases::{Case, Document, DocumentKind, checks, facts};
use crate::error::Error;
use crate::peers::PeerClients;
use callers::Callers;
use requests::{AttachDocumentRequest, OpenCaseRequest, WithdrawCaseRequest};
use rights::{
    agent_credit_code, ensure_exporter_of_record, ensure_may_prepare_for, ensure_visible,
    needs_mandate, redact_reconciliation, visible_exporter,
};

const DEFAULT_PAGE_SIZE: u32 = 50;
const MAX_PAGE_SIZE: u32 = 1_000;

/// One page of a list, and the token of the next page.
pub(crate) struct Page<T> {
    pub(crate) items: Vec<T>,
    pub(crate) next: String,
}

/// The data of a new case.
#[derive(Debug, Clone, Serialize)]
pub(crate) struct NewCaseData {
    pub(crate) vin: Vin,
    pub(crate) destination: Country,
    pub(crate) exporter: Exporter,
    pub(crate) trip: Trip,
    pub(crate) declared: DeclaredFacts,
    /// The exporter's mandate, if an agent prepares the case.
    pub(crate) mandate: Option<Document>,
    #[serde(skip_serializing_if = "String::is_empty")]
    pub(crate) reference: String,
}

/// The response that is stored to answer a repeated AttachDocument request: the document. Earlier versions stored the whole case.
#[derive(Serialize, Deserialize)]
#[serde(untagged)]
enum AttachDocumentResponse {
    Case(Box<Case>),
    Document(Box<Option<Document>>),
}

impl AttachDocumentResponse {
    fn into_document(self) -> Option<Document> {
        match self {
            Self::Case(case) => case.documents.into_iter().next_back(),
            Self::Document(document) => *document,
        }
    }
}

/// Fails if the facts in this field of a request would give a car too many.
pub(crate) fn ensure_room_for_facts(
    field: &str,
    stored: &DeclaredFacts,
    added: &DeclaredFacts,
) -> Result<(), Error> {
    if has_room_for_facts(stored, added) {
        return Ok(());
    }
    let description = format!("would give the car more than {MAX_FACTS_OF_CAR} facts");
    Err(Error::invalid_field(
        field,
        FieldFault::limit_reached(MAX_FACTS_OF_CAR, description),
    ))
}

/// The use cases of a case, up to its submission, and the compliance status of its exporter.
#[derive(Clone)]
pub(crate) struct Cases {
    pub(crate) judge: Arc<judge::Judge>,
    pub(crate) store: CaseStore,
    pub(crate) callers: Arc<Callers>,
    pub(crate) peers: PeerClients,
    pub(crate) config: Arc<Config>,
    pub(crate) clock: Clock,
    pub(crate) ids: Ids,
    pub(crate) tasks: Tasks,
    /// Wakes the open watch streams.
    pub(crate) stream_watch: StreamWatch,
    /// Wakes the worker at once.
    pub(crate) wake_worker: Arc<Notify>,
    /// Signals that there may be a new tenant, whose peer streams must be followed.
    pub(crate) tenant_added: Arc<Notify>,
}

impl Cases {
    /// Opens a draft case for one car and destination. With `validate_only` it stores nothing, and only checks that the car was
    /// not exported and has no open case.
    pub(crate) async fn open_case(
        &self,
        caller: &Caller,
        request: OpenCaseRequest,
    ) -> Result<Case, Error> {
        let OpenCaseRequest {
            request_id,
            opening,
            validate_only,
        } = request;

        let today = self.clock.today_in_china();
        ensure_may_prepare_for(
            caller,
            &opening.exporter.code,
            opening.mandate.as_ref(),
            today,
        )?;

        let context = self.callers.change_context(caller);
        let idempotency =
            self.callers
                .idempotent_request(caller, "OpenCase", &request_id, &opening);

        // A repeated request gets its first answer, also if the mandate was revoked since.
        if let Err(refusal) = self
            .ensure_agent_is_not_revoked(caller, &opening.exporter.code, opening.vin)
            .await
        {
            let first_answer = self.store.find_stored_response(&idempotency).await?;
            return first_answer.ok_or(refusal);
        }

        let vin = opening.vin;
        let mut case = Case::open(
            self.ids.next(),
            vin,
            opening.destination,
            opening.exporter,
            opening.trip,
            opening.declared,
            context.at,
        );
        case.reference = opening.reference;
        if let Some(mandate) = opening.mandate {
            let mandate = self.set_document_metadata(&context, mandate);
            if needs_mandate(caller, &case.exporter.code) {
                case.add_agents_own_mandate(mandate);
            } else {
                case.add_document(mandate);
            }
        }

        if validate_only {
            let exported = self
                .store
                .find_exported_vehicles(&caller.tenant, &[vin], ExportGate::Decision)
                .await?;
            if exported.contains(&true) {
                return Err(CaseError::VehicleExported { vin }.into());
            }
            return match self.store.find_open_case(&caller.tenant, vin).await? {
                Some(_) => Err(CaseError::AlreadyOpen { vin }.into()),
                None => Ok(case),
            };
        }

        self.withdraw_cases_of_other_exporters(caller, &case.exporter.code, &[vin])
            .await?;

        let opened = self.store.open_case(&idempotency, &context, &case).await?;
        self.tenant_added.notify_one();
        if opened.mandate_for_vehicle().is_some() {
            self.publish_mandates_now(&caller.tenant, opened.id).await;
        }
        Ok(opened)
    }

    /// Gives a new document its id, time and author. Its kind is derived from its code, so that a sender cannot avoid a kind's
    /// checks by calling it `KIND_OTHER`.
    pub(crate) fn set_document_metadata(
        &self,
        context: &ChangeContext,
        document: Document,
    ) -> Document {
        Document {
            id: self.ids.next(),
            kind: DocumentKind::from_code(&document.code),
            attached_at: context.at,
            attached_by: context.actor.clone(),
            ..document
        }
    }

    /// Adds a document to a case that can still be submitted, and marks the one that it replaces.
    pub(crate) async fn attach_document(
        &self,
        caller: &Caller,
        request: AttachDocumentRequest,
    ) -> Result<Document, Error> {
        let AttachDocumentRequest {
            request_id,
            case_id: id,
            document,
            replaces,
        } = request;

        let context = self.callers.change_context(caller);
        // The service sets id and time, so they are not part of the request.
        let hashed_fields = (id, &document, replaces);
        let idempotency =
            self.callers
                .idempotent_request(caller, "AttachDocument", &request_id, &hashed_fields);
        let document = self.set_document_metadata(&context, document);

        let is_mandate_affected = document.kind == DocumentKind::Mandate || replaces.is_some();

        let today = self.clock.today_in_china();
        let change = |case: &mut Case| {
            mandates::attach_or_propose(caller, case, document.clone(), replaces, today)
        };
        let to_response = |_| AttachDocumentResponse::Document(Box::new(Some(document.clone())));
        let response = self
            .store
            .change_case_with_result(&idempotency, &context, id, &change, to_response)
            .await?;

        if is_mandate_affected {
            self.publish_mandates_now(&caller.tenant, id).await;
        }
        response
            .into_document()
            .ok_or_else(|| CaseError::DocumentNotFound { id }.into())
    }

    /// Previews the differences and contradictions between the documents, the case, the registry and the inspection, and stores
    /// nothing. A service that is down is named in the result and left out.
    pub(crate) async fn reconcile_case(
        &self,
        caller: &Caller,
        id: Uuid,
    ) -> Result<Reconciliation, Error> {
        let case = self.get_case(caller, id).await?;

        let evidence = self
            .judge
            .read_available_evidence_of(&caller.tenant, case.vin)
            .await;
        let mut gathered = evidence.gathered;
        let case = self
            .judge
            .add_paper_report(&caller.tenant, &case, &mut gathered)
            .await?
            .into_owned();
        let unreachable = evidence
            .unreachable
            .into_iter()
            .map(str::to_owned)
            .collect();
        let mut reconciliation = reconcile_sources(
            &case,
            gathered.vehicle.as_ref(),
            gathered.inspection.as_ref(),
        );
        let facts = facts::build_facts(&case, &gathered, &reconciliation);

        // The checks treat an unsubmitted case as submitted today.
        let today = self.clock.today_in_china();
        let case = Case {
            submitted_on: case.submitted_on.or(Some(today)),
            ..case
        };
        let mut contradictions =
            checks::find_contradictions(checks::VERSION, &case, &gathered, &facts);
        contradictions.retain(checks::Contradiction::is_difference_in_papers);
        reconciliation
            .differences
            .extend(contradictions.into_iter().map(Into::into));

        reconciliation.unreachable = unreachable;
        redact_reconciliation(caller, &mut reconciliation);
        Ok(reconciliation)
    }

    /// Withdraws a case for its exporter. A case in a licence batch cannot be withdrawn.
    pub(crate) async fn withdraw_case(
        &self,
        caller: &Caller,
        request: WithdrawCaseRequest,
    ) -> Result<Case, Error> {
        let WithdrawCaseRequest {
            request_id,
            case_id: id,
            reason,
        } = request;

        let context = self.callers.change_context(caller);
        let idempotency =
            self.callers
                .idempotent_request(caller, "WithdrawCase", &request_id, &(id, &reason));

        let change = |case: &mut Case| {
            ensure_visible(caller, case)?;
            ensure_exporter_of_record(caller, &case.exporter.code)?;
            withdraw_unless_in_batch(case)?;
            Ok(AuditEvent::with_reason("WITHDRAWN", &reason))
        };

        self.store
            .change_case(&idempotency, &context, id, &change)
            .await
    }

    pub(crate) async fn get_case(&self, caller: &Caller, id: Uuid) -> Result<Case, Error> {
        self.store
            .find_case(&caller.tenant, id)
            .await?
            .filter(|case| ensure_visible(caller, case).is_ok())
            .ok_or_else(|| CaseError::NotFound { id }.into())
    }

    /// Lists the events of one case, oldest first.
    pub(crate) async fn list_case_events(
        &self,
        caller: &Caller,
        id: Uuid,
        page_token: &str,
        page_size: i32,
    ) -> Result<Page<EventRow>, Error> {
        let case = self.get_case(caller, id).await?;
        let tokens =
            PageToken::for_query(&[caller.tenant.as_str(), "ListCaseEvents", &id.to_string()]);
        let after = tokens
            .decode(page_token)?
            .and_then(|key| key.parse().ok())
            .unwrap_or(0);
        let size = PageToken::clamp_size(page_size, 100, 1_000);

        let mut events = self
            .store
            .list_events_of_case(&caller.tenant, &case, after, size + 1)
            .await?;
        for event in &mut events {
            rights::withhold_text_about_batch(
                caller,
                &event.exporter,
                &event.kind,
                &mut event.reason,
            );
        }
        let (items, next) = tokens.cut_page(events, size, |event| event.version.to_string());
        Ok(Page { items, next })
    }

    /// Lists cases, newest first. Officers of authorities get cases of every exporter: see [`CaseFilter::goes_beyond_queue`].
    ///
    /// `matching_ids` are the cases under the licence and declaration numbers of the filter, if it has any.
    pub(crate) async fn list_cases(
        &self,
        caller: &Caller,
        method: &str,
        filter: CaseFilter,
        matching_ids: Option<&[Uuid]>,
        page_token: &str,
        page_size: i32,
    ) -> Result<Page<Case>, Error> {
        let page_tokens =
            PageToken::for_query(&[caller.tenant.as_str(), method, &format!("{filter:?}")]);
        let before = page_tokens
            .decode(page_token)?
            .and_then(|key| Uuid::try_parse(&key).ok());
        let size = PageToken::clamp_size(page_size, DEFAULT_PAGE_SIZE, MAX_PAGE_SIZE);

        let filter = CaseFilter {
            exporter: visible_exporter(caller, &filter.exporter)?.to_owned(),
            agent: agent_credit_code(caller).map(str::to_owned),
            ..filter
        };
        let tenant = self.callers.reach(caller).only_tenant();

        let items = self
            .store
            .list_cases(tenant, &filter, matching_ids, before, size + 1)
            .await?;
        let (items, next) = page_tokens.cut_page(items, size, |case| case.id.to_string());

        if tenant.is_none() {
            let owners = self.store.list_owners(&items).await?;
            self.callers
                .record_list_access(caller, method, owners)
                .await?;
        }
        Ok(Page { items, next })
    }

    /// Returns the VINs whose vehicles have left China under a case of the caller's tenant.
    pub(crate) async fn find_exits(
        &self,
        caller: &Caller,
        vins: &[Vin],
    ) -> Result<Vec<Vin>, Error> {
        Ok(self.store.find_exits(&caller.tenant, vins).await?)
    }

    /// Returns events of all cases after a resume token, each with its own token.
    ///
    /// The query runs in a separate task. Otherwise a slow reader could hold a pool connection in a stream that nobody polls.
    pub(crate) async fn read_case_events(
        &self,
        caller: &Caller,
        after: &StreamCursor,
    ) -> Result<Vec<(StreamCursor, EventRow)>, Error> {
        const EVENTS_PER_READ: u32 = 100;

        let tokens = PageToken::for_query(&[caller.tenant.as_str(), "WatchCases"]);
        let after = tokens.decode_position(after)?;

        let store = self.store.clone();
        let tenant = caller.tenant.clone();
        let events = self
            .tasks
            .run_to_completion(
                async move { store.read_events(&tenant, after, EVENTS_PER_READ).await },
            )
            .await?;

        Ok(events
            .into_iter()
            .map(|(position, mut event)| {
                rights::withhold_text_about_batch(
                    caller,
                    &event.exporter,
                    &event.kind,
                    &mut event.reason,
                );
                // Webhooks pass no filter at the border, so an office abroad must not get these here.
                if !self.config.authorities.contains(&caller.tenant) {
                    event.vin.clear();
                    event.declaration.clear();
                }
                (tokens.encode_position(position), event)
            })
            .collect())
    }

    /// Completes when watch streams must end.
    pub(crate) fn wait_for_shutdown(&self) -> impl Future<Output = ()> + Send + 'static {
        self.tasks.stopping().cancelled_owned()
    }
}
