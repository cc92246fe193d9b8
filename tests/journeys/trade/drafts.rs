//! A call drafts a sales contract once, however many of its prints it compares.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use tracing::span::{Attributes, Id, Record};
use tracing::{Event, Metadata};

use super::office::Office;
use super::{TempFolder, own_installation};

/// Counts the spans in which a paper is drafted.
#[derive(Clone, Default)]
struct DraftCounter(Arc<AtomicUsize>);

impl DraftCounter {
    fn take(&self) -> usize {
        self.0.swap(0, Ordering::Relaxed)
    }
}

// A `Registry` cannot serve one thread only, because the threads of SQLite close its spans.
impl tracing::Subscriber for DraftCounter {
    fn enabled(&self, metadata: &Metadata<'_>) -> bool {
        metadata.name() == "draft_paper"
    }

    fn new_span(&self, span: &Attributes<'_>) -> Id {
        if self.enabled(span.metadata()) {
            self.0.fetch_add(1, Ordering::Relaxed);
        }
        Id::from_u64(1)
    }

    fn record(&self, _: &Id, _: &Record<'_>) {}
    fn record_follows_from(&self, _: &Id, _: &Id) {}
    fn event(&self, _: &Event<'_>) {}
    fn enter(&self, _: &Id) {}
    fn exit(&self, _: &Id) {}
}

// The server runs on the test's own thread, so the counter sees its spans and no others.
#[tokio::test]
async fn car_and_list_of_papers_draft_a_contract_with_several_prints_once() {
    let drafts = DraftCounter::default();
    let _guard = tracing::subscriber::set_default(drafts.clone());
    let folder = TempFolder::fresh();
    let office = Office::open_for_contracts(own_installation(&folder)).await;
    let [first, second, _] = office.prepare_cars().await;
    office.print_contract().await;
    office.send_signed_contract().await;
    let batch = office.submit_and_batch(&first).await;
    office.report_licence(&batch, super::yard::LICENCE).await;
    office.set_price(&second, "7000").await;
    office.print_contract().await;
    office.send_signed_contract().await;
    office.set_price(&second, "6000").await;
    // The threads of other tests may have cached that nobody listens to the span.
    tracing::callsite::rebuild_interest_cache();
    drafts.take();

    for path in [
        format!("/v1/cars/{first}"),
        format!("/v1/cars/{second}"),
        format!("/v1/papers?contractId={}", office.contract_id),
    ] {
        office.get(&path).await;
        assert_eq!(drafts.take(), 1, "{path}");
    }
    office.server.stop().await;
    folder.remove();
}
