//! gRPC handlers: decode the request, call the service, encode the response.

mod import;

use std::sync::Arc;

use futures::stream::BoxStream;
use tokio::sync::Mutex;
use tongguan_access::caller;
use tongguan_api::registry::v1 as pb;
use tongguan_api::registry::v1::vehicle_registry_server::VehicleRegistry;
use tongguan_cars::DATA_LOST_HEADER;
use tongguan_rpc::Invalid;
use tongguan_vocabulary::StreamCursor;
use tonic::metadata::MetadataValue;
use tonic::{Request, Response, Status, Streaming};

use crate::service::{ChangeRequest, PageRequest, Service};
use crate::wire;

/// gRPC handlers of the registry.
pub(crate) struct GrpcHandlers {
    pub(crate) service: Service,
}

type ResponseStream<T> = BoxStream<'static, Result<T, Status>>;
type RpcResult<T> = Result<Response<T>, Status>;

#[expect(
    clippy::unnecessary_wraps,
    reason = "the last line of most methods below"
)]
fn respond<T>(value: impl Into<T>) -> RpcResult<T> {
    Ok(Response::new(value.into()))
}

impl GrpcHandlers {
    /// Handles an RPC that changes one vehicle and names no owner: decodes the request with `decode`, and applies the
    /// change.
    async fn decode_and_apply_change<R>(
        &self,
        request: Request<R>,
        method: &'static str,
        decode: fn(R) -> Result<ChangeRequest, Invalid>,
    ) -> RpcResult<pb::Vehicle> {
        let caller = caller(&request)?;
        let change = decode(request.into_inner())?;
        respond(
            self.service
                .change_vehicle(&caller, method, change, None)
                .await?,
        )
    }
}

#[tonic::async_trait]
impl VehicleRegistry for GrpcHandlers {
    async fn register_vehicle(
        &self,
        request: Request<pb::RegisterVehicleRequest>,
    ) -> RpcResult<pb::Vehicle> {
        let caller = caller(&request)?;
        let registration = wire::decode_registration(request.into_inner(), self.service.today())?;
        respond(self.service.register_vehicle(&caller, registration).await?)
    }

    async fn batch_register_vehicles(
        &self,
        request: Request<pb::BatchRegisterVehiclesRequest>,
    ) -> RpcResult<pb::BatchRegisterVehiclesResponse> {
        let caller = caller(&request)?;
        let (batch, invalid) =
            wire::decode_batch_registration(request.into_inner(), self.service.today())?;
        let outcomes = self.service.register_batch(&caller, batch).await?;
        respond(pb::BatchRegisterVehiclesResponse {
            results: invalid.encode_results(outcomes),
        })
    }

    type ImportVehiclesStream = ResponseStream<pb::ImportVehiclesResponse>;

    async fn import_vehicles(
        &self,
        request: Request<Streaming<pb::ImportVehiclesRequest>>,
    ) -> RpcResult<Self::ImportVehiclesStream> {
        let caller = caller(&request)?;
        let service = self.service.clone();
        let messages = request.into_inner();

        let responses = self.service.tasks.spawn_stream("import", |sender| {
            import::run_import(service, caller, messages, sender)
        });
        Ok(Response::new(responses))
    }

    async fn get_vehicle(&self, request: Request<pb::GetVehicleRequest>) -> RpcResult<pb::Vehicle> {
        let caller = caller(&request)?;
        let (query, as_of) = wire::decode_get_vehicle_request(&request.into_inner())?;
        respond(self.service.get_vehicle(&caller, query, as_of).await?)
    }

    async fn batch_get_vehicles(
        &self,
        request: Request<pb::BatchGetVehiclesRequest>,
    ) -> RpcResult<pb::BatchGetVehiclesResponse> {
        let caller = caller(&request)?;
        let only_listed = request.get_ref().only_listed;
        let requested = wire::decode_batch_get_request(request.into_inner())?;
        let lookups = self
            .service
            .get_vehicles(&caller, &requested.valid_vins(), only_listed)
            .await?;
        respond(pb::BatchGetVehiclesResponse {
            results: requested.encode_results(lookups),
        })
    }

    async fn list_vehicles(
        &self,
        request: Request<pb::ListVehiclesRequest>,
    ) -> RpcResult<pb::ListVehiclesResponse> {
        let caller = caller(&request)?;
        let request = request.into_inner();
        let (tenant, filter) = wire::decode_list_filter(&request)?;
        let page = PageRequest {
            token: &request.page_token,
            size: request.page_size,
        };

        let (vehicles, next_page_token) = self
            .service
            .list_vehicles(&caller, tenant, filter, page)
            .await?;
        respond(pb::ListVehiclesResponse {
            vehicles: vehicles.into_iter().map(Into::into).collect(),
            next_page_token,
        })
    }

    async fn update_vehicle(
        &self,
        request: Request<pb::UpdateVehicleRequest>,
    ) -> RpcResult<pb::Vehicle> {
        let caller = caller(&request)?;
        let amendment = wire::decode_amendment(request.into_inner())?;
        let today = self.service.today();
        respond(
            self.service
                .amend_vehicle(&caller, amendment, |before, fields, values| {
                    wire::apply_amendment(before, fields, values, today)
                })
                .await?,
        )
    }

    async fn record_transfer_pending_export(
        &self,
        request: Request<pb::RecordTransferPendingExportRequest>,
    ) -> RpcResult<pb::Vehicle> {
        let caller = caller(&request)?;
        let (change, owner) = wire::decode_record_transfer_request(request.into_inner())?;
        let method = "RecordTransferPendingExport";
        respond(
            self.service
                .change_vehicle(&caller, method, change, owner)
                .await?,
        )
    }

    async fn record_encumbrance(
        &self,
        request: Request<pb::RecordEncumbranceRequest>,
    ) -> RpcResult<pb::Vehicle> {
        self.decode_and_apply_change(
            request,
            "RecordEncumbrance",
            wire::decode_record_encumbrance_request,
        )
        .await
    }

    async fn lift_encumbrance(
        &self,
        request: Request<pb::LiftEncumbranceRequest>,
    ) -> RpcResult<pb::Vehicle> {
        self.decode_and_apply_change(
            request,
            "LiftEncumbrance",
            wire::decode_lift_encumbrance_request,
        )
        .await
    }

    async fn record_status(
        &self,
        request: Request<pb::RecordStatusRequest>,
    ) -> RpcResult<pb::Vehicle> {
        self.decode_and_apply_change(request, "RecordStatus", wire::decode_record_status_request)
            .await
    }

    async fn record_history(
        &self,
        request: Request<pb::RecordHistoryRequest>,
    ) -> RpcResult<pb::Vehicle> {
        self.decode_and_apply_change(
            request,
            "RecordHistory",
            wire::decode_record_history_request,
        )
        .await
    }

    async fn record_odometer(
        &self,
        request: Request<pb::RecordOdometerRequest>,
    ) -> RpcResult<pb::Vehicle> {
        let caller = caller(&request)?;
        let change = wire::decode_record_odometer_request(request.into_inner())?;
        respond(self.service.record_odometer(&caller, change).await?)
    }

    async fn deregister_vehicle(
        &self,
        request: Request<pb::DeregisterVehicleRequest>,
    ) -> RpcResult<pb::Vehicle> {
        self.decode_and_apply_change(request, "DeregisterVehicle", wire::decode_deregistration)
            .await
    }

    async fn record_identity(
        &self,
        request: Request<pb::RecordIdentityRequest>,
    ) -> RpcResult<pb::Vehicle> {
        self.decode_and_apply_change(
            request,
            "RecordIdentity",
            wire::decode_record_identity_request,
        )
        .await
    }

    async fn read_owner(
        &self,
        request: Request<pb::ReadOwnerRequest>,
    ) -> RpcResult<pb::ReadOwnerResponse> {
        let caller = caller(&request)?;
        let (vin, purpose) = wire::decode_read_owner_request(&request.into_inner())?;
        respond(self.service.read_owner(&caller, vin, purpose).await?)
    }

    async fn erase_person(
        &self,
        request: Request<pb::ErasePersonRequest>,
    ) -> RpcResult<pb::ErasePersonResponse> {
        let caller = caller(&request)?;
        let erasure = wire::decode_erasure(&request.into_inner())?;
        let erased_at = self.service.erase_person(&caller, erasure).await?;
        respond(wire::encode_erasure_response(erased_at))
    }

    async fn list_owner_reads(
        &self,
        request: Request<pb::ListOwnerReadsRequest>,
    ) -> RpcResult<pb::ListOwnerReadsResponse> {
        let caller = caller(&request)?;
        let request = request.into_inner();
        let person = wire::decode_owner_reads_filter(&request)?;

        let (reads, next_page_token) = self
            .service
            .list_vault_accesses(&caller, person, &request.page_token, request.page_size)
            .await?;
        respond(pb::ListOwnerReadsResponse {
            reads: reads.into_iter().map(wire::encode_vault_access).collect(),
            next_page_token,
        })
    }

    async fn list_vehicle_events(
        &self,
        request: Request<pb::ListVehicleEventsRequest>,
    ) -> RpcResult<pb::ListVehicleEventsResponse> {
        let caller = caller(&request)?;
        let request = request.into_inner();
        let query = wire::decode_vehicle_query(&request.vin, &request.tenant)?;
        let page = PageRequest {
            token: &request.page_token,
            size: request.page_size,
        };

        let (events, next_page_token) = self
            .service
            .list_vehicle_events(&caller, query, page)
            .await?;
        respond(pb::ListVehicleEventsResponse {
            events: events
                .into_iter()
                .map(|event| wire::encode_event(event, StreamCursor::default()))
                .collect(),
            next_page_token,
        })
    }

    type WatchVehiclesStream = ResponseStream<pb::VehicleEvent>;

    async fn watch_vehicles(
        &self,
        request: Request<pb::WatchVehiclesRequest>,
    ) -> RpcResult<Self::WatchVehiclesStream> {
        let caller = caller(&request)?;
        let service = self.service.clone();
        let request = request.into_inner();
        let cursor = StreamCursor {
            token: request.resume_token,
            event_id: request.resume_event_id,
        };
        let skipped = Arc::new(Mutex::default());

        // Refuse an invalid token before the stream begins.
        service.read_new_events(&caller, &cursor, &skipped).await?;

        let wakeups = service.stream_watch.subscribe(&caller.tenant);
        let read_events = move |cursor: StreamCursor| {
            let service = service.clone();
            let caller = caller.clone();
            let skipped = skipped.clone();
            async move { Ok(service.read_new_events(&caller, &cursor, &skipped).await?) }
        };
        let events =
            self.service
                .tasks
                .follow_events(wakeups, cursor, read_events, wire::encode_event);

        let mut response = Response::new(events);
        if self.service.has_lost_data().await? {
            response
                .metadata_mut()
                .insert(DATA_LOST_HEADER, MetadataValue::from_static("true"));
        }
        Ok(response)
    }

    async fn enter_bar(&self, request: Request<pb::EnterBarRequest>) -> RpcResult<pb::VehicleBars> {
        let caller = caller(&request)?;
        let ban = wire::decode_impose_ban_request(request.into_inner())?;
        let vin = ban.vin;
        let bans = self
            .service
            .change_export_ban(&caller, "EnterBar", ban)
            .await?;
        respond(wire::encode_vehicle_bans(vin, bans))
    }

    async fn lift_bar(&self, request: Request<pb::LiftBarRequest>) -> RpcResult<pb::VehicleBars> {
        let caller = caller(&request)?;
        let ban = wire::decode_lift_ban_request(request.into_inner())?;
        let vin = ban.vin;
        let bans = self
            .service
            .change_export_ban(&caller, "LiftBar", ban)
            .await?;
        respond(wire::encode_vehicle_bans(vin, bans))
    }

    async fn record_bars(
        &self,
        request: Request<pb::RecordBarsRequest>,
    ) -> RpcResult<pb::RecordBarsResponse> {
        let caller = caller(&request)?;
        let bans = wire::decode_record_bans_request(request.get_ref())?;
        let changed = self.service.record_export_bans(&caller, bans).await?;
        respond(pb::RecordBarsResponse {
            changed: changed as u32,
        })
    }

    async fn record_mandate(
        &self,
        request: Request<pb::RecordMandateRequest>,
    ) -> RpcResult<pb::RecordMandateResponse> {
        let caller = caller(&request)?;
        let mandate = wire::decode_mandate(request.into_inner())?;
        self.service.record_mandate(&caller, mandate).await?;
        respond(pb::RecordMandateResponse {})
    }

    async fn list_bars(&self, request: Request<pb::ListBarsRequest>) -> RpcResult<pb::VehicleBars> {
        let caller = caller(&request)?;
        let vin = wire::parse_vin(&request.get_ref().vin)?;
        let bans = self.service.list_export_bans(&caller, vin).await?;
        respond(wire::encode_vehicle_bans(vin, bans))
    }

    async fn list_vehicle_visits(
        &self,
        request: Request<pb::ListVehicleVisitsRequest>,
    ) -> RpcResult<pb::ListVehicleVisitsResponse> {
        let caller = caller(&request)?;
        let pb::ListVehicleVisitsRequest { page_size, after } = request.into_inner();
        respond(
            self.service
                .list_officer_accesses(&caller, after, page_size)
                .await?,
        )
    }

    async fn decode_vin(
        &self,
        request: Request<pb::DecodeVinRequest>,
    ) -> RpcResult<pb::DecodeVinResponse> {
        caller(&request)?;
        let (text, first_registered) = wire::decode_vin_request(request.into_inner())?;
        respond(self.service.decode_vin(&text, first_registered))
    }
}
