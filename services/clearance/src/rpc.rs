//! The gRPC methods of `ExportClearance`, which several features serve: each decodes its request, runs a use case and encodes
//! the result.

pub(crate) mod repeats;
pub(crate) mod trade;

use tongguan_access::caller;
use tongguan_api::clearance::v1 as pb;
use tongguan_api::clearance::v1::export_clearance_server::ExportClearance;
use tongguan_cars::evidence::{encode_car_readings, encode_findings};
use tonic::{Request, Response};

use crate::cases::rpc::{document_files, watch};
use crate::cases::service::callers::RecordId;
use crate::cases::service::findings::Disclosure;
use crate::cases::wire::{
    encode_case, encode_compliance_status, encode_document, encode_reconciliation,
};
use crate::certificates::rpc::verification;
use crate::certificates::wire::declaration;
use crate::certificates::wire::warnings::encode_as_warning;
use crate::papers::wire::encode_reviewed_batch;
use crate::services::Services;
use crate::trade::wire::application::encode_application;
use crate::trade::wire::scan_comparison::decode_match_request;
use crate::wire::{ResponseStream, RpcResult, decode_id};
use crate::{cases, certificates, licences, supervision};

/// Implements the server from two lists of methods: those of a known caller, and those that need no token. Each method has an
/// expression for its response, which can use the names between the bars.
///
/// `of Case(case_id)` lets an authority call the method for any exporter, and records the look. The caller then reads in the tenant
/// that owns the record which this field of the request names. Without it, a caller finds only the records of its own tenant.
/// `changes Case(case_id)` does the same for an officer's change, and refuses the officer of another company.
macro_rules! methods {
    (
        |$services:ident, $caller:ident, $request:ident| {
            $($method:ident($input:ty) $(of $record:ident($id_field:ident))? $(changes $changed:ident($changed_id:ident))?
                -> $output:ty => $response:expr;)+
        }
        |$public_services:ident, $public_request:ident| {
            $($public_method:ident($public_input:ty) -> $public_output:ty => $public_response:expr;)+
        }
    ) => {
        #[tonic::async_trait]
        impl ExportClearance for Services {
            type WatchCasesStream = ResponseStream<pb::CaseEvent>;

            type ReadDocumentFileStream = ResponseStream<pb::ReadDocumentFileResponse>;

            async fn upload_document_file(
                &self,
                request: Request<tonic::Streaming<pb::UploadDocumentFileRequest>>,
            ) -> RpcResult<pb::DocumentFile> {
                let caller = caller(&request)?;
                document_files::upload_file(&self.files, &caller, request.into_inner()).await
            }

            async fn read_document_file(
                &self,
                request: Request<pb::ReadDocumentFileRequest>,
            ) -> RpcResult<Self::ReadDocumentFileStream> {
                let caller = caller(&request)?;
                document_files::read_file(&self.files, &caller, request.get_ref()).await
            }

            async fn watch_cases(
                &self,
                request: Request<pb::WatchCasesRequest>,
            ) -> RpcResult<Self::WatchCasesStream> {
                let caller = caller(&request)?;
                watch::watch_cases(self.cases.clone(), caller, request.into_inner()).await
            }

            async fn verify_certificate(
                &self,
                request: Request<pb::VerifyCertificateRequest>,
            ) -> RpcResult<pb::Verification> {
                let caller = caller(&request).ok();
                let warning = verification::find_token_warning(&request);
                let response = verification::verify_certificate(&self.verifications, caller.as_deref(), warning, request.into_inner()).await?;
                Ok(Response::new(response))
            }

            async fn verify_manifest(
                &self,
                request: Request<pb::VerifyManifestRequest>,
            ) -> RpcResult<pb::ManifestVerification> {
                let caller = caller(&request).ok();
                let warning = verification::find_token_warning(&request);
                let response = verification::verify_manifest(&self.verifications, caller.as_deref(), warning, request.into_inner()).await?;
                Ok(Response::new(response))
            }

            $(
                async fn $method(&self, request: Request<$input>) -> RpcResult<$output> {
                    let $services = self;
                    let $caller = &caller(&request)?;
                    let $request = request.into_inner();
                    $(
                        // The request's decoder reports a malformed id, together with the other invalid fields.
                        let record = RecordId::$record($request.$id_field.parse().unwrap_or_default());
                        let method = <$input as prost::Name>::NAME.trim_end_matches("Request");
                        let $caller = &self.callers.switch_for_reading($caller, method, record).await?;
                    )?
                    $(
                        let record = RecordId::$changed($request.$changed_id.parse().unwrap_or_default());
                        let $caller = &self.callers.switch_for_change($caller, record).await?;
                    )?
                    let response = $response;
                    Ok(Response::new(response.into()))
                }
            )+

            $(
                async fn $public_method(&self, request: Request<$public_input>) -> RpcResult<$public_output> {
                    let $public_services = self;
                    let $public_request = request.into_inner();
                    // Some of these methods use neither.
                    let _ = (&$public_services, &$public_request);
                    let response = $public_response;
                    Ok(Response::new(response.into()))
                }
            )+
        }
    };
}

methods! {
    |services, caller, request| {
        open_case(pb::OpenCaseRequest) -> pb::Case =>
            encode_case(services.cases.open_case(caller, cases::wire::decode_open_case(request)?).await?);
        attach_document(pb::AttachDocumentRequest) -> pb::Document =>
            encode_document(services.cases.attach_document(caller, cases::wire::decode_attach_document(request)?).await?);
        confirm_mandate(pb::ConfirmMandateRequest) -> pb::Case => {
            let case = services.cases.confirm_mandate(caller, cases::wire::decode_confirm_mandate(request)?).await?;
            encode_case(services.cases.present_case(caller, case).await)
        };
        revoke_mandate(pb::RevokeMandateRequest) -> pb::Case => {
            let case = services.cases.revoke_mandate(caller, cases::wire::decode_revoke_mandate(request)?).await?;
            encode_case(services.cases.present_case(caller, case).await)
        };
        confirm_document_file(pb::ConfirmDocumentFileRequest) of Case(case_id) -> pb::DocumentFile => {
            let document_id = decode_id("document_id", &request.document_id)?;
            services.files.confirm_file(caller, decode_id("case_id", &request.case_id)?, document_id).await?
        };
        list_document_files(pb::ListDocumentFilesRequest) of Case(case_id) -> pb::ListDocumentFilesResponse => {
            let files = services.files.list_files(caller, decode_id("case_id", &request.case_id)?).await?;
            cases::wire::encode_file_list(files)
        };
        read_document_page(pb::ReadDocumentPageRequest) -> pb::DocumentPage => {
            let page = cases::wire::document_files::decode_page_request(request)?;
            let caller = services.callers.switch_to_owning_tenant(caller, RecordId::Case(page.case_id)).await?;
            services.files.show_page(&caller, page).await?
        };
        list_case_scans(pb::ListCaseScansRequest) of Case(case_id) -> pb::ScanList =>
            services.trade.list_scans(caller, &[decode_id("case_id", &request.case_id)?]).await?;
        list_batch_scans(pb::ListBatchScansRequest) of Batch(batch_id) -> pb::ScanList =>
            services.trade.list_batch_scans(caller, decode_id("batch_id", &request.batch_id)?).await?;
        match_scans(pb::MatchScansRequest) -> pb::MatchScansResponse => {
            let (ids, hashes) = decode_match_request(&request)?;
            let matches = services.trade.match_scans(caller, &ids, &hashes).await?;
            pb::MatchScansResponse { matches: matches.into_iter().map(Into::into).collect() }
        };
        list_unused_files(pb::ListUnusedFilesRequest) -> pb::ListUnusedFilesResponse => {
            let files = services.files.list_unused_files(caller, &cases::wire::decode_exporter_code(&request.exporter_code)?).await?;
            pb::ListUnusedFilesResponse { files: files.into_iter().map(Into::into).collect() }
        };
        erase_document_file(pb::EraseDocumentFileRequest) -> pb::DocumentFile => {
            let (id, reason) = cases::wire::decode_erasure(&caller.tenant, &request)?;
            services.files.erase_file(caller, id, reason).await?
        };
        reconcile_documents(pb::ReconcileDocumentsRequest) of Case(case_id) -> pb::Reconciliation =>
            encode_reconciliation(services.cases.reconcile_case(caller, decode_id("case_id", &request.case_id)?).await?);
        get_case(pb::GetCaseRequest) of Case(case_id) -> pb::Case => {
            let mut case = services.cases.get_case(caller, decode_id("case_id", &request.case_id)?).await?;
            let Disclosure { findings, readings } = if request.with_findings {
                services.cases.read_disclosure(&caller.tenant, &mut case).await?
            } else {
                Disclosure::default()
            };
            let warnings = certificates::wire::warnings::encode_caveats(&services.certificates.read_caveats_of_case(&caller.tenant, &case).await?);
            let case = services.cases.present_case(caller, case).await;
            pb::Case { warnings, car_findings: encode_findings(findings), odometer_history: encode_car_readings(readings), ..encode_case(case) }
        };
        list_case_events(pb::ListCaseEventsRequest) of Case(case_id) -> pb::ListCaseEventsResponse =>
            services.cases.list_case_events(caller, decode_id("case_id", &request.case_id)?, &request.page_token, request.page_size).await?;
        list_cases(pb::ListCasesRequest) -> pb::ListCasesResponse => {
            let filter = cases::wire::decode_case_filter(&request)?;
            let matching_ids = services.certificates.find_cases_by_licence_or_declaration(caller, &filter).await?;
            let mut page = services.cases.list_cases(
                caller, "ListCases", filter, matching_ids.as_deref(), &request.page_token, request.page_size,
            ).await?;
            page.items = services.cases.present_cases(caller, page.items).await;
            page
        };
        decide_case(pb::DecideCaseRequest) -> pb::Case => {
            let case = services.officers.decide_case(caller, supervision::wire::decode_decide_case(request)?).await?;
            encode_case(services.cases.present_case(caller, case).await)
        };
        override_decision(pb::OverrideDecisionRequest) -> pb::Case => {
            let case = services.officers.override_decision(caller, supervision::wire::decode_override(request)?).await?;
            encode_case(services.cases.present_case(caller, case).await)
        };
        drop_override_proposal(pb::DropOverrideProposalRequest) changes Case(case_id) -> pb::Case => {
            let case = services.officers.drop_override_proposal(caller, supervision::wire::decode_dropped_proposal(request)?).await?;
            encode_case(services.cases.present_case(caller, case).await)
        };
        get_car_history(pb::GetCarHistoryRequest) -> pb::CarHistory
            => services.cases.get_timeline(caller, decode_id("case_id", &request.case_id)?).await?;
        settle_history_entry(pb::SettleHistoryEntryRequest) changes Case(case_id) -> pb::Case => {
            let request = supervision::wire::decode_settlement(request)?;
            let timeline = services.cases.read_timeline(caller, request.case_id).await?;
            let case = services.officers.settle_or_reopen_entry(caller, request, &timeline).await?;
            encode_case(services.cases.present_case(caller, case).await)
        };
        reopen_history_entry(pb::ReopenHistoryEntryRequest) changes Case(case_id) -> pb::Case => {
            let request = supervision::wire::decode_reopening(request)?;
            let timeline = services.cases.read_timeline(caller, request.case_id).await?;
            let case = services.officers.settle_or_reopen_entry(caller, request, &timeline).await?;
            encode_case(services.cases.present_case(caller, case).await)
        };
        withdraw_case(pb::WithdrawCaseRequest) -> pb::Case => {
            let case = services.cases.withdraw_case(caller, cases::wire::decode_withdraw_case(request)?).await?;
            encode_case(services.cases.present_case(caller, case).await)
        };
        record_exit(pb::RecordExitRequest) changes Case(case_id) -> pb::Case => {
            let case = services.certificates.record_exit(caller, certificates::wire::decode_exit(request)?).await?;
            let conflicts = services.certificates.warn_after_exit(&caller.tenant, &case).await;
            let mut case = licences::wire::encode_case_with_warnings(services.cases.present_case(caller, case).await);
            case.warnings.extend(conflicts.into_iter().map(encode_as_warning));
            case
        };
        correct_exit(pb::CorrectExitRequest) changes Case(case_id) -> pb::Case => {
            let case = services.certificates.correct_exit(caller, certificates::wire::decode_exit_correction(request)?).await?;
            encode_case(services.cases.present_case(caller, case).await)
        };
        take_back_exit(pb::TakeBackExitRequest) changes Case(case_id) -> pb::Case => {
            let case = services.certificates.take_back_recorded_exit(caller, certificates::wire::decode_exit_to_take_back(request)?).await?;
            encode_case(services.cases.present_case(caller, case).await)
        };
        batch_find_exits(pb::BatchFindExitsRequest) -> pb::BatchFindExitsResponse => {
            let vins = services.cases.find_exits(caller, &cases::wire::decode_vins(&request.vins)?).await?;
            pb::BatchFindExitsResponse { vins: vins.iter().map(ToString::to_string).collect() }
        };

        add_to_licence_batch(pb::AddToLicenceBatchRequest) -> pb::LicenceBatch => {
            let batch = services.licences.add_to_batch(caller, licences::wire::decode_add_to_batch(request)?).await?;
            licences::wire::encode_batch(batch, &services.licences.clock)
        };
        submit_licence_batch(pb::SubmitLicenceBatchRequest) -> pb::LicenceBatch => {
            let batch = services.licences.submit_batch(caller, licences::wire::decode_submit_batch(request)?).await?;
            encode_reviewed_batch(services.papers.review_batch(caller, batch).await, &services.licences.clock)
        };
        record_licence(pb::RecordLicenceRequest) changes Batch(batch_id) -> pb::LicenceBatch => {
            let batch = services.licences.record_licence(caller, licences::wire::decode_record_licence(request)?).await?;
            encode_reviewed_batch(services.papers.review_batch(caller, batch).await, &services.licences.clock)
        };
        cancel_licence_batch(pb::CancelLicenceBatchRequest) -> pb::LicenceBatch => {
            let step = licences::wire::decode_batch_step(request.request_id, &request.batch_id, &request.reason)?;
            let batch = services.licences.cancel_batch(caller, step).await?;
            licences::wire::encode_batch(batch, &services.licences.clock)
        };
        return_licence_batch(pb::ReturnLicenceBatchRequest) changes Batch(batch_id) -> pb::LicenceBatch => {
            let step = licences::wire::decode_batch_step(request.request_id, &request.batch_id, &request.reason)?;
            let batch = services.licences.return_batch(caller, step).await?;
            licences::wire::encode_batch(batch, &services.licences.clock)
        };
        get_licence_application(pb::GetLicenceApplicationRequest) of Batch(batch_id) -> pb::LicenceApplication => {
            let mut application = services.trade.get_application(caller, decode_id("batch_id", &request.batch_id)?).await?;
            services.papers.add_warnings_to_application(caller, &mut application).await;
            encode_application(application, &services.licences.clock)
        };
        get_licence_batch(pb::GetLicenceBatchRequest) of Batch(batch_id) -> pb::LicenceBatch => {
            let batch = services.licences.get_visible_part_of_batch(caller, decode_id("batch_id", &request.batch_id)?).await?;
            encode_reviewed_batch(services.papers.review_batch(caller, batch).await, &services.licences.clock)
        };
        record_exporter_standing(pb::RecordExporterStandingRequest) -> pb::ExporterStanding =>
            encode_compliance_status(services.cases.record_compliance_status(caller, cases::wire::decode_compliance_request(request)?).await?);
        get_exporter_standing(pb::GetExporterStandingRequest) -> pb::ExporterStanding =>
            encode_compliance_status(services.cases.get_compliance_status(caller, cases::wire::decode_exporter_code(&request.exporter_code)?).await?);

        get_certificate(pb::GetCertificateRequest) of Certificate(certificate_id) -> pb::Certificate =>
            certificates::rpc::get_certificate(&services.certificates, caller, request, |code| services.trade.find_latin_name(&caller.tenant, code)).await?;
        list_certificates(pb::ListCertificatesRequest) -> pb::ListCertificatesResponse => {
            let filter = certificates::wire::decode_certificate_filter(&request)?;
            let page = services.certificates.find_certificates(caller, filter, &request.page_token, request.page_size).await?;
            certificates::wire::encode_found_certificates(page, services.certificates.is_office_abroad(caller))
        };
        check_certificate(pb::CheckCertificateRequest) -> pb::CertificateCheck => {
            // A check is always a look, and a change only if it compares the car.
            let record = RecordId::Certificate(request.certificate_id.parse().unwrap_or_default());
            services.callers.switch_for_reading(caller, "CheckCertificate", record).await?;
            let caller = &services.callers.switch_for_change(caller, record).await?;

            let result = services.certificates.check_certificate(caller, certificates::wire::decode_check_request(request)?).await?;
            let mut checked = certificates::wire::encode_check_result(result);
            checked.next.retain(|rpc| certificates::rpc::is_method_allowed(caller, rpc));
            checked
        };
        reserve_certificate(pb::ReserveCertificateRequest) changes Certificate(certificate_id) -> pb::Reservation => {
            let issued = services.certificates.reserve_certificate(caller, certificates::wire::decode_reserve_request(request)?).await?;
            let conflicts = services.certificates.warn_after_reservation(&caller.tenant, &issued).await;
            let mut reservation = pb::Reservation::from(issued);
            reservation.warnings.extend(conflicts.into_iter().map(encode_as_warning));
            reservation
        };
        consume_certificate(pb::ConsumeCertificateRequest) changes Certificate(certificate_id) -> pb::Certificate => {
            let used = services.certificates.consume_certificate(caller, certificates::wire::decode_consume_request(request)?).await?;
            pb::Certificate { next_call: "RecordExit".to_owned(), ..used.into() }
        };
        release_reservation(pb::ReleaseReservationRequest) changes Certificate(certificate_id) -> pb::Certificate =>
            services.certificates.release_reservation(caller, certificates::wire::decode_release_request(request)?).await?;
        amend_certificate(pb::AmendCertificateRequest) changes Certificate(certificate_id) -> pb::Certificate =>
            services.certificates.amend_certificate(caller, certificates::wire::decode_amend_request(request)?).await?;
        invalidate_certificate(pb::InvalidateCertificateRequest) changes Certificate(certificate_id) -> pb::Certificate => {
            let (request, revocation) = supervision::wire::decode_invalidate_request(request)?;
            services.officers.invalidate_certificate(caller, request, revocation).await?
        };
        correct_declaration(pb::CorrectDeclarationRequest) changes Certificate(certificate_id) -> pb::Certificate =>
            services.certificates.correct_declaration(caller, certificates::wire::decode_declaration_correction(request)?).await?;
        undo_use(pb::UndoUseRequest) changes Certificate(certificate_id) -> pb::Certificate =>
            services.certificates.undo_certificate_use(caller, certificates::wire::decode_undo_use(request)?).await?;
        get_declaration_data(pb::GetDeclarationDataRequest) of Certificate(certificate_id) -> pb::DeclarationData =>
            services.certificates.declaration_data(caller, certificates::wire::decode_certificate_id(&request.certificate_id)?).await?;
        record_arrival(pb::RecordArrivalRequest) -> pb::Export =>
            services.verifications.record_arrival(caller, certificates::wire::decode_arrival(request)?).await?;
        take_back_arrival(pb::TakeBackArrivalRequest) -> pb::Export => {
            let export = services.verifications.take_back_arrival(caller, certificates::wire::decode_arrival_to_take_back(request)?).await?;
            export.map_or_default(pb::Export::from)
        };
        report_import(pb::ReportImportRequest) -> pb::Export =>
            services.verifications.report_import(caller, certificates::wire::decode_import_report(request)?).await?;

        check_export_declaration(pb::CheckExportDeclarationRequest) -> pb::DeclarationStatus =>
            services.certificates.take_declaration_step(caller, declaration::decode_check(request)?).await?;
        reserve_export_declaration(pb::ReserveExportDeclarationRequest) -> pb::DeclarationStatus =>
            services.certificates.take_declaration_step(caller, declaration::decode_reservation(request)?).await?;
        clear_export_declaration(pb::ClearExportDeclarationRequest) -> pb::DeclarationStatus =>
            services.certificates.take_declaration_step(caller, declaration::decode_clearance(request)?).await?;
        cancel_export_reservation(pb::CancelExportReservationRequest) -> pb::DeclarationStatus =>
            services.certificates.take_declaration_step(caller, declaration::decode_cancellation(request)?).await?;
        record_declaration_exit(pb::RecordDeclarationExitRequest) -> pb::DeclarationStatus =>
            services.certificates.take_declaration_step(caller, declaration::decode_exit(request)?).await?;

        create_subscription(pb::CreateSubscriptionRequest) -> pb::Subscription =>
            services.supervision.create_subscription(caller, supervision::wire::decode_subscription(request)?).await?;
        list_subscriptions(pb::ListSubscriptionsRequest) -> pb::ListSubscriptionsResponse =>
            services.supervision.list_subscriptions(caller, &request.page_token, request.page_size).await?;
        delete_subscription(pb::DeleteSubscriptionRequest) -> pb::Subscription => {
            let id = decode_id("subscription_id", &request.subscription_id)?;
            supervision::wire::encode_deleted_subscription(id, services.supervision.delete_subscription(caller, id).await?)
        };

        list_open_movements(pb::ListOpenMovementsRequest) -> pb::ListOpenMovementsResponse =>
            services.supervision.list_open_movements(caller, &supervision::wire::decode_movement_query(request)?).await?;
        get_statistics(pb::GetStatisticsRequest) -> pb::Statistics =>
            services.supervision.get_statistics(caller, supervision::wire::decode_statistics_period(request)?).await?;
        list_export_figures(pb::ListExportFiguresRequest) -> pb::ListExportFiguresResponse => {
            let query = supervision::wire::decode_supervision_query(
                &request.month, &request.exporter_code, request.page_token, request.page_size,
            )?;
            services.supervision.list_export_figures(caller, &query).await?
        };
        list_young_cars(pb::ListYoungCarsRequest) -> pb::ListYoungCarsResponse => {
            let query = supervision::wire::decode_supervision_query(
                &request.month, &request.exporter_code, request.page_token, request.page_size,
            )?;
            services.supervision.list_recently_registered_cars(caller, &query).await?
        };
        list_zero_km_cars(pb::ListZeroKmCarsRequest) -> pb::ListZeroKmCarsResponse =>
            services.supervision.list_zero_km_cars(caller, &supervision::wire::decode_zero_km_cars_request(request)?).await?;
        list_zero_km_figures(pb::ListZeroKmFiguresRequest) -> pb::ListZeroKmFiguresResponse => {
            let (request, group) = supervision::wire::decode_zero_km_figures_request(request)?;
            services.supervision.list_zero_km_figures(caller, &request, group).await?
        };
        get_zero_km_shares(pb::GetZeroKmSharesRequest) -> pb::ZeroKmShares =>
            services.supervision.count_zero_km_shares(caller, &supervision::wire::decode_zero_km_shares_request(request)?).await?;
        list_overrides(pb::ListOverridesRequest) -> pb::ListOverridesResponse => {
            let query = supervision::wire::decode_supervision_query(
                &request.month, &request.exporter_code, request.page_token, request.page_size,
            )?;
            services.supervision.list_overrides(caller, &query).await?
        };
        list_exporter_records(pb::ListExporterRecordsRequest) -> pb::ListExporterRecordsResponse => {
            let query = supervision::wire::decode_supervision_query(
                "", &request.exporter_code, request.page_token, request.page_size,
            )?;
            services.supervision.list_exporter_records(caller, &query).await?
        };
        declare_no_authority(pb::DeclareNoAuthorityRequest) -> pb::DeclareNoAuthorityResponse => {
            let pb::DeclareNoAuthorityRequest {} = request;
            services.callers.declare_no_authority(caller).await?;
            pb::DeclareNoAuthorityResponse {}
        };
        list_authority_visits(pb::ListAuthorityVisitsRequest) -> pb::ListAuthorityVisitsResponse => {
            let accesses = services.supervision.list_officer_accesses(caller, request.after, request.page_size).await?;
            supervision::wire::encode_officer_accesses(accesses)
        };
    }

    |services, request| {
        get_state_chart(pb::GetStateChartRequest) -> pb::StateChart => cases::wire::encode_state_chart();
        get_trust_bundle(pb::GetTrustBundleRequest) -> pb::TrustBundle =>
            certificates::wire::encode_trust_bundle(&services.certificates, services.certificates.trust_bundle().await?.bundle());
        get_status_list(pb::GetStatusListRequest) -> pb::StatusList =>
            pb::StatusList::from(&*services.certificates.status_list(request.list).await?);
        get_checkpoint(pb::GetCheckpointRequest) -> pb::Checkpoint =>
            certificates::wire::encode_checkpoint(&services.certificates.log_checkpoint().await?);
        get_log_tile(pb::GetLogTileRequest) -> pb::LogTile =>
            pb::LogTile { content: services.certificates.read_log_tile(&request.path).await?.into() };
    }
}
