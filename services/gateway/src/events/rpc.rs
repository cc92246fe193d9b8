//! The gRPC handlers of events, as pages or as a live stream, and of the request log.

pub(crate) mod webhooks;

use std::time::Duration;

use futures::stream::BoxStream;
use tongguan_access::{Caller, caller};
use tongguan_api::gateway::v1 as pb;
use tongguan_api::gateway::v1::events_server::Events;
use tongguan_rpc::Tasks;
use tonic::{Request, Response, Status};

use crate::events::request_log::{RequestLogService, wire as request_wire};
use crate::events::service::EventLog;
use crate::events::wire;

/// True if the caller may see VINs in events, which requires access to the vehicles themselves.
fn may_see_vins(caller: &Caller) -> bool {
    caller.scopes.allows("registry.read")
}

pub(crate) struct EventHandlers {
    pub(crate) log: EventLog,
    pub(crate) requests: RequestLogService,
    pub(crate) tasks: Tasks,
}

#[tonic::async_trait]
impl Events for EventHandlers {
    async fn list_events(
        &self,
        request: Request<pb::ListEventsRequest>,
    ) -> Result<Response<pb::ListEventsResponse>, Status> {
        let caller = caller(&request)?;
        let query = wire::parse_list_request(request.into_inner())?;

        self.log.ensure_log_has_past_events(&caller.tenant).await?;
        let (page, next_sha256) = self
            .log
            .list_events(
                &caller,
                query.after,
                &query.after_sha256,
                &query.kind_prefix,
                query.limit,
            )
            .await?;
        Ok(Response::new(wire::encode_page(
            page,
            next_sha256,
            may_see_vins(&caller),
        )))
    }

    async fn list_requests(
        &self,
        request: Request<pb::ListRequestsRequest>,
    ) -> Result<Response<pb::ListRequestsResponse>, Status> {
        let caller = caller(&request)?;
        let (query, page) = request_wire::parse_list_request(&caller, request.get_ref())?;
        let requests = self.requests.list_requests(&caller.tenant, &query).await?;
        let page = request_wire::encode_page(&page, requests, may_see_vins(&caller));
        Ok(Response::new(page))
    }

    type WatchEventsStream = BoxStream<'static, Result<pb::Event, Status>>;

    async fn watch_events(
        &self,
        request: Request<pb::WatchEventsRequest>,
    ) -> Result<Response<Self::WatchEventsStream>, Status> {
        let caller = caller(&request)?;
        let mut query = wire::parse_watch_request(request.into_inner())?;
        self.log.ensure_log_exists(&caller.tenant).await?;

        // A stream of plain JSON cannot carry an error, so a bad cursor is refused before it begins.
        self.log
            .list_events(
                &caller,
                query.after,
                &query.after_sha256,
                &query.kind_prefix,
                1,
            )
            .await?;

        let log = self.log.clone();
        let events = self
            .tasks
            .spawn_stream("watch events", |sender| async move {
                let sees_vins = may_see_vins(&caller);
                let mut new_events = log.subscribe_to_new_events();
                while !sender.is_closed() {
                    new_events.mark_unchanged();
                    let (page, next_sha256) = match log
                        .list_events(
                            &caller,
                            query.after,
                            &query.after_sha256,
                            &query.kind_prefix,
                            query.limit,
                        )
                        .await
                    {
                        Ok(page) => page,
                        Err(error) => {
                            let _reader_gone = sender.send(Err(error.into())).await;
                            return;
                        }
                    };

                    (query.after, query.after_sha256) = (page.next_after, next_sha256);
                    for event in page.events {
                        let event = wire::encode_event(event, sees_vins);
                        if sender.send(Ok(event)).await.is_err() {
                            return;
                        }
                    }

                    if !page.has_more {
                        // Events of other replicas send no signal, so the log is polled each second.
                        let _new_events_or_timeout =
                            tokio::time::timeout(Duration::from_secs(1), new_events.changed())
                                .await;
                    }
                }
            });
        Ok(Response::new(events))
    }
}
