//! Selects the documents that count: available, issued before the event that they must precede, and still valid when needed.

use tongguan_facts::Fact;

use super::code::{CompiledExpressions, DocumentId};
use crate::day;
use crate::events::VOYAGE;
use crate::facts::{Document, Facts};
use crate::slot::Slot;

impl CompiledExpressions {
    /// Whether a document is available, was issued in time and does not expire before it is needed.
    pub(crate) fn has_valid_document(&self, facts: &Facts, id: DocumentId) -> bool {
        facts
            .documents_with_id(id)
            .any(|document| self.accepts_document(facts, document))
    }

    /// The available document with this id: the newest that counts or, if none does, the newest.
    pub(crate) fn newest_document_preferring_valid<'a>(
        &self,
        facts: &'a Facts,
        id: DocumentId,
    ) -> Option<&'a Document> {
        facts
            .documents_with_id(id)
            .max_by_key(|document| self.accepts_document(facts, document))
    }

    /// Whether a document counts for this trip: it was issued in time and does not expire too early.
    fn accepts_document(&self, facts: &Facts, document: &Document) -> bool {
        let has_no_date_to_check = self.issued_before.is_empty() && document.expires.is_none();
        has_no_date_to_check || self.has_valid_dates(facts, document)
    }

    /// Whether a document was issued in time and lasts long enough. Not inlined, so that packs and documents without such
    /// dates pay nothing for the check.
    #[cold]
    #[inline(never)]
    fn has_valid_dates(&self, facts: &Facts, document: &Document) -> bool {
        self.missed_deadline_event(facts, document).is_none()
            && !self.expires_too_early(facts, document)
    }

    /// Checks a document that must be issued before a trip event, such as a permit before loading. Returns that event if
    /// the document counts as late; `None` if it is in time or has no such deadline.
    pub(crate) fn missed_deadline_event(&self, facts: &Facts, document: &Document) -> Option<Fact> {
        let (_, event) = self
            .issued_before
            .iter()
            .find(|(id, _)| *id == document.id)?;
        let mut dated_steps = event_and_later_steps(*event).filter(|step| facts.is_known(*step));

        let is_late = match document.latest_possible_issue_day().map(day::interval) {
            // The event has a date: the document is late unless its last possible issue day is on or before the first
            // possible day of the event.
            Some(issued) if facts.is_known(*event) => issued.hi > facts.slot(*event).lo,
            // The event has no date: the document is late only if it was surely issued after a later step of the voyage.
            Some(issued) => dated_steps.any(|step| issued.lo > facts.slot(step).hi),
            // The document has no date: it is late as soon as the event or a later step has one, unless it is assumed to
            // be in time.
            None => !document.assumed_in_time && dated_steps.next().is_some(),
        };
        is_late.then_some(*event)
    }

    /// Whether a document expires before the trip event on which it must still be valid, such as the arrival. A document
    /// without an expiry date never does.
    fn expires_too_early(&self, facts: &Facts, document: &Document) -> bool {
        let Some((event, last_day)) = self.required_event_and_expiry_day(document) else {
            return false;
        };

        if facts.is_known(event) {
            // With vague dates, the worst case counts: the earliest possible expiry against the latest possible event.
            return last_day.lo < facts.slot(event).hi;
        }

        // The event has no date: the document fails only if it surely expires before an earlier step.
        let mut dated_steps = event_and_earlier_steps(event).filter(|step| facts.is_known(*step));
        dated_steps.any(|step| last_day.hi < facts.slot(step).lo)
    }

    /// The event on which a document must still be valid, and the document's last day, if it has one.
    fn required_event_and_expiry_day(&self, document: &Document) -> Option<(Fact, Slot)> {
        let last_day = document.expires.filter(|_| !document.ignores_expiry)?;
        let (_, event) = self.valid_on.iter().find(|(id, _)| *id == document.id)?;
        Some((*event, day::interval(last_day)))
    }

    /// The last days of all available documents, each with the event on which the document must still be valid.
    pub(crate) fn required_events_and_expiry_days(
        &self,
        facts: &Facts,
    ) -> impl Iterator<Item = (Fact, Slot)> {
        facts
            .documents()
            .iter()
            .filter_map(move |document| self.required_event_and_expiry_day(document))
    }
}

/// The event itself, followed by the steps of the voyage that come after it. An event before the voyage, such as the
/// contract, is followed by all steps.
pub(super) fn event_and_later_steps(event: Fact) -> impl Iterator<Item = Fact> {
    let position = VOYAGE.iter().position(|step| *step == event);
    let later = &VOYAGE[position.map_or(0, |position| position + 1)..];
    std::iter::once(event).chain(later.iter().copied())
}

/// The event itself, the application for the export licence, and the steps of the voyage that come before the event.
pub(super) fn event_and_earlier_steps(event: Fact) -> impl Iterator<Item = Fact> {
    let position = VOYAGE.iter().position(|step| *step == event);
    let earlier = &VOYAGE[..position.unwrap_or(0)];
    [event, Fact::ApplicationDate]
        .into_iter()
        .chain(earlier.iter().copied())
}
