//! gRPC handlers: decode the request, call the service, encode the response.

use std::sync::Arc;

use futures::stream::BoxStream;
use tongguan_access::caller;
use tongguan_api::common::v1::Operation;
use tongguan_api::maintenance::v1 as pb;
use tongguan_api::maintenance::v1::maintenance_lookup_server::MaintenanceLookup;
use tongguan_cars::DATA_LOST_HEADER;
use tongguan_rpc::{Tasks, Violations};
use tongguan_storage::StreamWatch;
use tongguan_vocabulary::StreamCursor;
use tonic::metadata::MetadataValue;
use tonic::{Request, Response, Status};

use crate::service::Service;
use crate::wire;

pub(crate) struct GrpcHandlers {
    pub(crate) service: Arc<Service>,
    /// Wakes the followers of answers.
    pub(crate) answer_watch: StreamWatch,
    pub(crate) tasks: Tasks,
}

#[tonic::async_trait]
impl MaintenanceLookup for GrpcHandlers {
    async fn lookup_history(
        &self,
        request: Request<pb::LookupHistoryRequest>,
    ) -> Result<Response<pb::History>, Status> {
        let caller = caller(&request)?;
        let details = !request.get_ref().skip_details;
        let request = wire::decode_lookup_request(request.into_inner())?;

        let result = self
            .service
            .look_up_history(&caller, request, details)
            .await?;
        Ok(Response::new(wire::history::encode_history(result)))
    }

    async fn start_lookup(
        &self,
        request: Request<pb::StartLookupRequest>,
    ) -> Result<Response<Operation>, Status> {
        let caller = caller(&request)?;
        let request = wire::decode_start_request(request.into_inner())?;

        let lookup = self.service.start_lookup(&caller, request).await?;
        Ok(Response::new(wire::operation::encode_operation(&lookup)))
    }

    async fn get_lookup(
        &self,
        request: Request<pb::GetLookupRequest>,
    ) -> Result<Response<pb::Lookup>, Status> {
        let caller = caller(&request)?;
        let id = wire::decode_lookup_id(&request.into_inner().lookup)?;

        let (lookup, result) = self.service.get_lookup(&caller, id).await?;
        Ok(Response::new(wire::operation::encode_lookup(
            &lookup, result,
        )))
    }

    async fn cancel_lookup(
        &self,
        request: Request<pb::CancelLookupRequest>,
    ) -> Result<Response<Operation>, Status> {
        let caller = caller(&request)?;
        let id = wire::decode_lookup_id(&request.into_inner().lookup)?;

        let lookup = self.service.cancel_lookup(&caller, id).await?;
        Ok(Response::new(wire::operation::encode_operation(&lookup)))
    }

    async fn list_sources(
        &self,
        request: Request<pb::ListSourcesRequest>,
    ) -> Result<Response<pb::ListSourcesResponse>, Status> {
        caller(&request)?;
        let request = request.into_inner();

        let (sources, next_page_token) = self
            .service
            .list_sources(&request.page_token, request.page_size)?;
        Ok(Response::new(pb::ListSourcesResponse {
            sources: sources
                .into_iter()
                .map(wire::sources::encode_source)
                .collect(),
            next_page_token,
        }))
    }

    async fn get_source_health(
        &self,
        request: Request<pb::GetSourceHealthRequest>,
    ) -> Result<Response<pb::SourceHealth>, Status> {
        caller(&request)?;

        let status = self
            .service
            .source_status(&request.into_inner().source)
            .await?;
        Ok(Response::new(wire::sources::encode_health(&status)))
    }

    async fn analyse_odometer(
        &self,
        request: Request<pb::AnalyseOdometerRequest>,
    ) -> Result<Response<pb::OdometerAnalysis>, Status> {
        caller(&request)?;
        let (timeline, as_of) = wire::odometer::decode_timeline(request.into_inner())?;

        let (timeline, analysis) = self.service.analyse_odometer(timeline, as_of);
        Ok(Response::new(wire::odometer::encode_analysis(
            &analysis,
            &timeline.readings,
        )))
    }

    async fn purge_history(
        &self,
        request: Request<pb::PurgeHistoryRequest>,
    ) -> Result<Response<pb::PurgeHistoryResponse>, Status> {
        let caller = caller(&request)?;
        let request = wire::decode_purge_request(request.into_inner())?;

        let purged = self.service.purge_history(&caller, &request).await?;
        Ok(Response::new(pb::PurgeHistoryResponse {
            answers: purged.answers,
            lookups: purged.lookups,
        }))
    }

    async fn batch_find_answers(
        &self,
        request: Request<pb::BatchFindAnswersRequest>,
    ) -> Result<Response<pb::BatchFindAnswersResponse>, Status> {
        let caller = caller(&request)?;
        let vins = wire::decode_vins(request.get_ref())?;

        let found = self.service.find_content_ids(&caller, &vins).await?;
        let results = found
            .into_iter()
            .map(|content_ids| pb::StoredAnswers { content_ids })
            .collect();
        Ok(Response::new(pb::BatchFindAnswersResponse { results }))
    }

    async fn read_stored_histories(
        &self,
        request: Request<pb::ReadStoredHistoriesRequest>,
    ) -> Result<Response<pb::ReadStoredHistoriesResponse>, Status> {
        let caller = caller(&request)?;
        let request = request.into_inner();
        let lookup = wire::decode_inner_lookup(request.lookup, Violations::default())?;

        let stored = self
            .service
            .read_stored_histories(&caller, &lookup, &request.known_content_ids)
            .await?;
        let histories = stored
            .into_iter()
            .map(wire::history::encode_history)
            .collect();
        Ok(Response::new(pb::ReadStoredHistoriesResponse { histories }))
    }

    type WatchAnswersStream = BoxStream<'static, Result<pb::AnswerEvent, Status>>;

    async fn watch_answers(
        &self,
        request: Request<pb::WatchAnswersRequest>,
    ) -> Result<Response<Self::WatchAnswersStream>, Status> {
        let caller = caller(&request)?;
        let cursor = StreamCursor {
            token: request.into_inner().resume_token,
            ..StreamCursor::default()
        };
        // Refuses an invalid token before the stream begins.
        self.service.read_answer_events(&caller, &cursor).await?;

        let wakeups = self.answer_watch.subscribe(&caller.tenant);
        let service = self.service.clone();
        let read_events = move |cursor: StreamCursor| {
            let (service, caller) = (service.clone(), caller.clone());
            async move { Ok(service.read_answer_events(&caller, &cursor).await?) }
        };
        let events =
            self.tasks
                .follow_events(wakeups, cursor, read_events, wire::encode_answer_event);

        let mut response = Response::new(events);
        if self.service.has_lost_data().await? {
            response
                .metadata_mut()
                .insert(DATA_LOST_HEADER, MetadataValue::from_static("true"));
        }
        Ok(response)
    }
}
