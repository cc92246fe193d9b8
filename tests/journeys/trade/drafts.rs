//! A call drafts a sales contract once, however many of its prints it compares.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use tracing::span::{Attributes, Id};
use tracing_subscriber::Layer;
use tracing_subscriber::layer::{Context, SubscriberExt as _};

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

impl<S: tracing::Subscriber> Layer<S> for DraftCounter {
    fn on_new_span(&self, span: &Attributes<'_>, _: &Id, _: Context<'_, S>) {
        if span.metadata().name() == "draft_paper" {
            self.0.fetch_add(1, Ordering::Relaxed);
        }
    }
}

// The server runs on the test's own thread, so the counter sees its spans and no others.
#[tokio::test]
async fn car_and_list_of_papers_draft_a_contract_with_several_prints_once() {
    let drafts = DraftCounter::default();
    let _guard =
        tracing::subscriber::set_default(tracing_subscriber::registry().with(drafts.clone()));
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
