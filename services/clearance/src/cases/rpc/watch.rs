//! Streams case events: reads batches from the store, one after the other, as fast as the caller reads.

use std::sync::Arc;

use futures::{StreamExt, stream};
use tongguan_access::Caller;
use tongguan_api::clearance::v1 as pb;
use tongguan_vocabulary::StreamCursor;
use tonic::{Response, Status};

use crate::cases::service::Cases;
use crate::cases::service::rights::Relation;
use crate::cases::wire;
use crate::wire::decode_id;
use crate::wire::{ResponseStream, RpcResult};

/// Streams the case events that the caller may see, from a resume token on, until the client leaves or the process stops.
pub(crate) async fn watch_cases(
    service: Arc<Cases>,
    caller: Arc<Caller>,
    request: pb::WatchCasesRequest,
) -> RpcResult<ResponseStream<pb::CaseEvent>> {
    let start = StreamCursor {
        token: request.resume_token,
        event_id: request.resume_event_id,
    };
    // A bad token or id is refused before the stream begins.
    service.read_case_events(&caller, &start).await?;
    let case_filter = if request.case_id.is_empty() {
        None
    } else {
        Some(decode_id("case_id", &request.case_id)?)
    };

    let stopping = service.wait_for_shutdown();
    let watcher = caller.clone();
    let changes = service.stream_watch.subscribe(&caller.tenant);
    let batches = stream::try_unfold((start, changes), move |(cursor, mut changes)| {
        let service = service.clone();
        let caller = caller.clone();
        async move {
            loop {
                changes.mark_unchanged();
                let events = service.read_case_events(&caller, &cursor).await?;
                if let Some((last, _)) = events.last() {
                    let next = last.clone();
                    return Ok::<_, Status>(Some((events, (next, changes))));
                }
                if changes.changed().await.is_err() {
                    return Ok(None);
                }
            }
        }
    });

    let events = batches.flat_map(move |batch| match batch {
        Ok(events) => {
            let responses: Vec<_> = events
                .into_iter()
                .filter(|(_, event)| case_filter.is_none_or(|id| id == event.case_id))
                .filter(|(_, event)| {
                    Relation::to_parties(&watcher, &event.exporter, &event.agent).may_read()
                })
                .map(|(cursor, event)| Ok(wire::encode_event(event, cursor)))
                .collect();
            stream::iter(responses)
        }
        Err(status) => stream::iter(vec![Err(status)]),
    });
    Ok(Response::new(events.take_until(stopping).boxed()))
}
