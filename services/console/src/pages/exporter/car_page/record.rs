//! What the case of a car has on record: the last decision, differences between its documents, and its events.

use tongguan_api::clearance::v1::{
    Car, Case, CaseEvent, Difference, ListCaseEventsRequest, ReconcileDocumentsRequest,
};

use crate::api::{ApiError, default_if_refused};
use crate::documents::DocumentNames;
use crate::missing_facts::{FactField, list_fact_fields};
use crate::pages::PageContext;
use crate::reasons::ReasonCards;
use crate::rules::RuleIndex;

const MAX_EVENTS: usize = 10_000;

pub(super) struct CaseRecord {
    pub(super) reasons: ReasonCards,
    /// Missing facts that the exporter can state, and those that the rules could not read.
    pub(super) fields: Vec<FactField>,
    /// Documents that the user can attach, with their codes. The missing ones come first.
    pub(super) document_choices: Vec<(String, String)>,
    pub(super) differences: Vec<Difference>,
    pub(super) events: Vec<CaseEvent>,
    /// The English sentences of the decision.
    sentences: Vec<String>,
}

impl CaseRecord {
    pub(super) async fn fetch(
        context: &PageContext,
        case: &Case,
        names: &DocumentNames,
        rules: &RuleIndex,
    ) -> Result<Self, ApiError> {
        let locale = &context.request.locale();
        let decision = case.decision.clone().unwrap_or_default();

        let mut missing: Vec<_> = decision.missing_documents.iter().collect();
        missing.sort_by_key(|document| !document.blocks);
        let missing_codes = missing.iter().map(|document| document.code.as_str());

        let differences_query = ReconcileDocumentsRequest {
            case_id: case.case_id.clone(),
        };
        let events_query = ListCaseEventsRequest {
            case_id: case.case_id.clone(),
            page_size: 1_000,
            ..Default::default()
        };
        let (reconciliation, events) = futures::join!(
            context.gateway.call(&differences_query),
            context.gateway.list_across_pages(events_query, MAX_EVENTS),
        );

        Ok(Self {
            sentences: decision
                .reasons
                .iter()
                .map(|reason| reason.text_en.clone())
                .collect(),
            reasons: ReasonCards::new(&decision, locale, names, rules),
            fields: list_fact_fields(&decision, locale),
            document_choices: names.choices(missing_codes),
            differences: empty_if_unavailable(reconciliation)?.differences,
            events: empty_if_unavailable(events.map(|(events, _has_more)| events))?,
        })
    }

    /// True if a reason of the decision says what this difference would say.
    pub(super) fn is_reason(&self, difference: &Difference) -> bool {
        difference.kind.is_empty() && self.sentences.contains(&difference.message)
    }

    /// Places the changes of the price among the events.
    pub(super) fn with_price_changes(mut self, car: &Car) -> Self {
        self.events
            .extend(car.price_changes.iter().map(|change| CaseEvent {
                kind: "PRICE_CHANGED".to_owned(),
                reason: format!("{} → {}", change.old_price, change.new_price),
                actor: change.actor.clone(),
                record_time: change.change_time,
                ..Default::default()
            }));
        self.events
            .sort_by_key(|event| event.record_time.map(|time| (time.seconds, time.nanos)));
        self
    }
}

/// The page does without a list that is refused or does not come, for example from a service of an earlier release.
fn empty_if_unavailable<T: Default>(response: Result<T, ApiError>) -> Result<T, ApiError> {
    match response {
        Err(ApiError::Unavailable) => Ok(T::default()),
        response => default_if_refused(response),
    }
}
