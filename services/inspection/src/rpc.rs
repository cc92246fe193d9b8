//! gRPC handlers: decode the request, call the service, encode the response.

mod papers;

use futures::stream::BoxStream;
use tongguan_access::{Caller, Refusal, caller};
use tongguan_api::inspection::v1 as pb;
use tongguan_api::inspection::v1::inspection_intake_server::InspectionIntake;
use tongguan_cars::DATA_LOST_HEADER;
use tongguan_rpc::Invalid;
use tongguan_vocabulary::StreamCursor;
use tonic::metadata::MetadataValue;
use tonic::{Request, Response, Status, Streaming};

use crate::error::Error;
use crate::service::{CallerWithToken, DraftRow, Service};
use crate::wire;

/// gRPC server of the inspection intake.
pub(crate) struct GrpcHandlers {
    pub(crate) service: Service,
}

type RpcResult<T> = Result<Response<T>, Status>;

#[expect(
    clippy::unnecessary_wraps,
    reason = "the last line of every method below"
)]
fn respond<T>(value: impl Into<T>) -> RpcResult<T> {
    Ok(Response::new(value.into()))
}

/// Takes the authenticated caller and its `authorization` header from a request.
fn authenticated_reader<M>(request: &Request<M>) -> Result<CallerWithToken, Status> {
    let header = request.metadata().get("authorization").cloned();
    Ok(CallerWithToken {
        caller: caller(request)?,
        authorization: header.ok_or(Refusal::NoToken)?.into(),
    })
}

impl GrpcHandlers {
    /// Encodes a draft together with the errors that would prevent its submission, which a dry run finds.
    async fn validate_and_encode_draft(
        &self,
        caller: &Caller,
        draft: DraftRow,
    ) -> Result<pb::InspectionDraft, Error> {
        // A draft that was submitted already has nothing left to check.
        let missing = if draft.inspection_id.is_some() {
            Vec::new()
        } else {
            match wire::draft_to_submission(&draft, String::new(), true) {
                Ok(report) => {
                    self.service
                        .drafts
                        .find_errors_by_dry_run(caller, report)
                        .await
                }
                Err(Error::Invalid(Invalid(violations))) => violations,
                Err(error) => return Err(error),
            }
        };
        Ok(wire::encode_draft(&draft, missing))
    }
}

#[tonic::async_trait]
impl InspectionIntake for GrpcHandlers {
    async fn register_body(
        &self,
        request: Request<pb::RegisterBodyRequest>,
    ) -> RpcResult<pb::InspectionBody> {
        let caller = caller(&request)?;
        let (request_id, new_body) = wire::decode_new_inspection_body(request.into_inner())?;
        respond(
            self.service
                .bodies
                .register_inspection_body(&caller, &request_id, new_body)
                .await?,
        )
    }

    async fn update_body(
        &self,
        request: Request<pb::UpdateBodyRequest>,
    ) -> RpcResult<pb::InspectionBody> {
        let caller = caller(&request)?;
        let change = wire::decode_inspection_body_update(request.into_inner())?;
        respond(
            self.service
                .bodies
                .change_inspection_body(&caller, change)
                .await?,
        )
    }

    async fn suspend_body(
        &self,
        request: Request<pb::SuspendBodyRequest>,
    ) -> RpcResult<pb::InspectionBody> {
        let caller = caller(&request)?;
        let change = wire::decode_suspension(request.into_inner())?;
        respond(
            self.service
                .bodies
                .change_inspection_body(&caller, change)
                .await?,
        )
    }

    async fn get_body(
        &self,
        request: Request<pb::GetBodyRequest>,
    ) -> RpcResult<pb::InspectionBody> {
        let caller = caller(&request)?;
        let id = wire::decode_id(&request.into_inner().id)?;
        respond(
            self.service
                .bodies
                .get_visible_inspection_body(&caller, id)
                .await?,
        )
    }

    async fn list_bodies(
        &self,
        request: Request<pb::ListBodiesRequest>,
    ) -> RpcResult<pb::ListBodiesResponse> {
        let caller = caller(&request)?;
        let request = request.into_inner();

        let (bodies, next_page_token) = self
            .service
            .bodies
            .list_inspection_bodies(
                &caller,
                &request.organisation,
                &request.page_token,
                request.page_size,
            )
            .await?;
        respond(pb::ListBodiesResponse {
            bodies: bodies.into_iter().map(Into::into).collect(),
            next_page_token,
        })
    }

    async fn get_catalogue(
        &self,
        request: Request<pb::GetCatalogueRequest>,
    ) -> RpcResult<pb::Catalogue> {
        let request = request.into_inner();
        let category = wire::decode_catalogue_request(&request)?;
        let (catalogue, standard) = self
            .service
            .standards
            .find_catalogue(&request.standard, &request.version)?;
        let versions = self.service.standards.catalogue_versions();
        respond(wire::encode_catalogue(
            catalogue, standard, versions, category,
        ))
    }

    async fn submit_inspection(
        &self,
        request: Request<pb::SubmitInspectionRequest>,
    ) -> RpcResult<pb::Inspection> {
        let caller = caller(&request)?;
        let (report, canonical_report) = wire::decode_submission(request.into_inner())?;
        let inspection = self.service.intake.submit_report(&caller, report).await?;
        respond(wire::encode_with_canonical_report(
            inspection,
            canonical_report,
        ))
    }

    async fn batch_submit_inspections(
        &self,
        request: Request<pb::BatchSubmitInspectionsRequest>,
    ) -> RpcResult<pb::BatchSubmitInspectionsResponse> {
        let caller = caller(&request)?;
        let (reports, batch) = wire::decode_report_batch(request.into_inner())?;
        let results = self.service.intake.submit_reports(&caller, reports).await?;
        respond(pb::BatchSubmitInspectionsResponse {
            results: batch.encode_results(results),
        })
    }

    async fn upload_evidence(
        &self,
        request: Request<Streaming<pb::UploadEvidenceRequest>>,
    ) -> RpcResult<pb::UploadEvidenceResponse> {
        let caller = caller(&request)?;
        let mut messages = request.into_inner();
        let header = wire::decode_upload_header(messages.message().await?)?;
        let mut upload = self.service.evidence.begin_upload(&caller, header).await?;

        while let Some(message) = messages.message().await? {
            upload.append(&wire::decode_chunk(message)?)?;
            self.service
                .evidence
                .save_upload_part(&caller, &mut upload, false)
                .await?;
        }

        respond(self.service.evidence.finish_upload(&caller, upload).await?)
    }

    async fn get_evidence_upload(
        &self,
        request: Request<pb::GetEvidenceUploadRequest>,
    ) -> RpcResult<pb::EvidenceUpload> {
        let caller = caller(&request)?;
        let sha256 = wire::decode_sha256(&request.into_inner().sha256)?;
        let progress = self
            .service
            .evidence
            .upload_progress(&caller, &sha256)
            .await?;
        respond(pb::EvidenceUpload {
            sha256,
            received: progress.received_bytes,
            stored: progress.is_stored,
        })
    }

    type ReadEvidenceStream = BoxStream<'static, Result<pb::ReadEvidenceResponse, Status>>;

    async fn read_evidence(
        &self,
        request: Request<pb::ReadEvidenceRequest>,
    ) -> RpcResult<Self::ReadEvidenceStream> {
        let reader = authenticated_reader(&request)?;
        let request = request.into_inner();
        let sha256 = wire::decode_sha256(&request.sha256)?;

        let file = self
            .service
            .evidence
            .read_evidence(&reader, sha256, request.display)
            .await?;
        respond(wire::encode_file_stream(file))
    }

    async fn get_inspection(
        &self,
        request: Request<pb::GetInspectionRequest>,
    ) -> RpcResult<pb::Inspection> {
        let reader = authenticated_reader(&request)?;
        let id = wire::decode_id(&request.into_inner().id)?;
        let inspection = self
            .service
            .supervision
            .get_visible_inspection(&reader, id)
            .await?;
        let findings = self
            .service
            .findings
            .read_findings_for_inspection(&reader.caller, &inspection)
            .await?;
        respond(pb::Inspection {
            verdict: wire::encode_verdict(&inspection, &findings),
            car_findings: tongguan_cars::evidence::encode_findings(findings),
            ..inspection.into()
        })
    }

    async fn batch_find_inspections(
        &self,
        request: Request<pb::BatchFindInspectionsRequest>,
    ) -> RpcResult<pb::BatchFindInspectionsResponse> {
        let reader = authenticated_reader(&request)?;
        let vins = wire::decode_vin_batch(request.into_inner())?;
        let histories = self
            .service
            .findings
            .find_inspection_histories(&reader, &vins.valid_vins())
            .await?;
        respond(pb::BatchFindInspectionsResponse {
            results: vins.encode_results(histories),
        })
    }

    async fn list_inspections(
        &self,
        request: Request<pb::ListInspectionsRequest>,
    ) -> RpcResult<pb::ListInspectionsResponse> {
        let reader = authenticated_reader(&request)?;
        let request = request.into_inner();
        let filter = wire::decode_inspection_filter(&request)?;

        let (inspections, next_page_token) = self
            .service
            .inspections
            .list_inspections(&reader, &filter, &request.page_token, request.page_size)
            .await?;
        let findings = self
            .service
            .findings
            .list_findings_for_inspections(&reader.caller, &inspections)
            .await?;

        respond(pb::ListInspectionsResponse {
            inspections: inspections
                .into_iter()
                .zip(findings)
                .map(|(inspection, findings)| pb::Inspection {
                    verdict: wire::encode_verdict(&inspection, &findings),
                    ..inspection.into()
                })
                .collect(),
            next_page_token,
        })
    }

    async fn withdraw_inspection(
        &self,
        request: Request<pb::WithdrawInspectionRequest>,
    ) -> RpcResult<pb::Inspection> {
        let caller = caller(&request)?;
        let withdrawal = wire::decode_withdrawal(&request.into_inner())?;
        respond(
            self.service
                .inspections
                .withdraw_inspection(&caller, withdrawal)
                .await?,
        )
    }

    async fn dismiss_findings(
        &self,
        request: Request<pb::DismissFindingsRequest>,
    ) -> RpcResult<pb::Inspection> {
        let caller = caller(&request)?;
        let dismissal = wire::decode_dismissal(&request.into_inner())?;
        respond(
            self.service
                .findings
                .dismiss_findings(&caller, dismissal)
                .await?,
        )
    }

    async fn supersede_inspection(
        &self,
        request: Request<pb::SupersedeInspectionRequest>,
    ) -> RpcResult<pb::Inspection> {
        let caller = caller(&request)?;
        let report = wire::decode_correction(request.into_inner())?;
        respond(self.service.intake.submit_report(&caller, report).await?)
    }

    async fn resolve_anomaly(
        &self,
        request: Request<pb::ResolveAnomalyRequest>,
    ) -> RpcResult<pb::Anomaly> {
        let caller = caller(&request)?;
        let review = wire::decode_review(&request.into_inner())?;
        respond(
            self.service
                .anomalies
                .resolve_anomaly(&caller, review)
                .await?,
        )
    }

    type WatchInspectionsStream = BoxStream<'static, Result<pb::InspectionEvent, Status>>;

    async fn watch_inspections(
        &self,
        request: Request<pb::WatchInspectionsRequest>,
    ) -> RpcResult<Self::WatchInspectionsStream> {
        let reader = authenticated_reader(&request)?;
        let request = request.into_inner();
        let cursor = StreamCursor {
            token: request.resume_token,
            event_id: request.resume_event_id,
        };
        // Refuses an invalid token before the stream begins.
        self.service.events.read_events(&reader, &cursor).await?;

        let wakeups = self.service.stream_watch.subscribe(&reader.caller.tenant);
        let service = self.service.clone();
        let read_events = move |cursor: StreamCursor| {
            let service = service.clone();
            let reader = reader.clone();
            async move {
                service
                    .events
                    .read_events(&reader, &cursor)
                    .await
                    .map_err(Status::from)
            }
        };
        let events =
            self.service
                .tasks
                .follow_events(wakeups, cursor, read_events, wire::encode_event);

        let mut response = Response::new(events);
        if self.service.events.has_lost_data().await? {
            response
                .metadata_mut()
                .insert(DATA_LOST_HEADER, MetadataValue::from_static("true"));
        }
        Ok(response)
    }

    async fn list_anomalies(
        &self,
        request: Request<pb::ListAnomaliesRequest>,
    ) -> RpcResult<pb::ListAnomaliesResponse> {
        let reader = authenticated_reader(&request)?;
        let request = request.into_inner();
        let filter = wire::decode_anomaly_filter(&request)?;

        let (anomalies, next_page_token) = self
            .service
            .anomalies
            .list_anomalies(&reader, &filter, &request.page_token, request.page_size)
            .await?;
        respond(pb::ListAnomaliesResponse {
            anomalies: anomalies.into_iter().map(Into::into).collect(),
            next_page_token,
        })
    }

    async fn get_inspection_form(
        &self,
        request: Request<pb::GetInspectionFormRequest>,
    ) -> RpcResult<pb::InspectionForm> {
        let caller = caller(&request)?;
        let form_request = wire::decode_form_request(request.into_inner())?;
        respond(self.service.forms.build_form(&caller, form_request).await?)
    }

    async fn save_inspection_draft(
        &self,
        request: Request<pb::SaveInspectionDraftRequest>,
    ) -> RpcResult<pb::InspectionDraft> {
        let caller = caller(&request)?;
        let draft = wire::decode_draft(request.into_inner())?;
        let stored_draft = self.service.drafts.save_draft(&caller, draft).await?;
        respond(
            self.validate_and_encode_draft(&caller, stored_draft)
                .await?,
        )
    }

    async fn get_inspection_draft(
        &self,
        request: Request<pb::GetInspectionDraftRequest>,
    ) -> RpcResult<pb::InspectionDraft> {
        let caller = caller(&request)?;
        let id = wire::decode_id(&request.into_inner().id)?;
        let stored_draft = self.service.drafts.read_draft(&caller, id).await?;
        respond(
            self.validate_and_encode_draft(&caller, stored_draft)
                .await?,
        )
    }

    async fn list_inspection_drafts(
        &self,
        request: Request<pb::ListInspectionDraftsRequest>,
    ) -> RpcResult<pb::ListInspectionDraftsResponse> {
        let caller = caller(&request)?;
        let request = request.into_inner();
        let body = wire::decode_optional_id("body", &request.body)?;

        let (drafts, next_page_token) = self
            .service
            .drafts
            .list_drafts(&caller, body, &request.page_token, request.page_size)
            .await?;
        respond(pb::ListInspectionDraftsResponse {
            drafts: drafts
                .iter()
                .map(|draft| wire::encode_draft(draft, Vec::new()))
                .collect(),
            next_page_token,
        })
    }

    async fn submit_inspection_draft(
        &self,
        request: Request<pb::SubmitInspectionDraftRequest>,
    ) -> RpcResult<pb::Inspection> {
        let caller = caller(&request)?;
        let request = request.into_inner();
        let id = wire::decode_id(&request.id)?;

        // A draft that was submitted before returns its inspection, even if the draft has expired since.
        let draft = match self.service.drafts.read_draft(&caller, id).await {
            Err(Error::DraftNotFound(_)) => {
                return respond(
                    self.service
                        .drafts
                        .get_inspection_created_from_draft(&caller, id)
                        .await?,
                );
            }
            draft => draft?,
        };
        if let Some(inspection_id) = draft.inspection_id {
            return respond(
                self.service
                    .inspections
                    .get_inspection(&caller, inspection_id)
                    .await?,
            );
        }

        let report = wire::draft_to_submission(&draft, request.signature, false)?;
        respond(
            self.service
                .drafts
                .submit_draft(&caller, id, report)
                .await?,
        )
    }

    async fn read_vin_plate(
        &self,
        request: Request<pb::ReadVinPlateRequest>,
    ) -> RpcResult<pb::VinPlateReading> {
        let reader = authenticated_reader(&request)?;
        let (sha256, vin) = wire::decode_plate_request(&request.into_inner())?;
        respond(
            self.service
                .plates
                .read_vin_from_plate_photo(&reader, sha256, vin)
                .await?,
        )
    }

    async fn compare_inspections(
        &self,
        request: Request<pb::CompareInspectionsRequest>,
    ) -> RpcResult<pb::InspectionComparison> {
        let reader = authenticated_reader(&request)?;
        let (vin, ids) = wire::decode_comparison_request(&request.into_inner())?;
        let inspections = self
            .service
            .forms
            .find_inspections_to_compare(&reader, vin, &ids)
            .await?;
        let catalogue = self.service.forms.current_catalogue();
        respond(wire::encode_comparison(vin, inspections, catalogue))
    }

    async fn list_inspection_visits(
        &self,
        request: Request<pb::ListInspectionVisitsRequest>,
    ) -> RpcResult<pb::ListInspectionVisitsResponse> {
        let reader = authenticated_reader(&request)?;
        let request = request.into_inner();

        let (accesses, next_after) = self
            .service
            .supervision
            .list_officer_accesses(&reader, request.after, request.page_size)
            .await?;
        let latest_number = self
            .service
            .supervision
            .find_latest_access_number(&reader.caller.tenant)
            .await?;
        respond(wire::encode_officer_accesses(
            accesses,
            next_after,
            latest_number,
        ))
    }
}
