//! The gRPC methods of `ExportTrade`, which trade and buyers' links serve: each decodes its request, runs a use case and
//! encodes the result.

mod updates;

use std::sync::Arc;

use futures::TryFutureExt as _;
use tongguan_access::{Caller, caller};
use tongguan_api::clearance::v1 as pb;
use tongguan_api::clearance::v1::export_trade_server::ExportTrade;
use tonic::{Request, Response};
use uuid::Uuid;

use crate::buyer_links::service::{BuyerLinks, generate_secret};
use crate::buyer_links::{rpc as buyer_links, wire as link_wire};
use crate::cases::service::callers::RecordId;
use crate::error::Error;
use crate::licences::wire::encode_batch;
use crate::papers::service::Papers;
use crate::papers::wire::encode_reviewed_batch;
use crate::rpc::repeats::{RepeatableWrite, RunningWrites};
use crate::sales::service::Sales;
use crate::sales::wire as sales;
use crate::trade::service::Trade;
use crate::trade::wire::{cars, contracts, decode_page, requests};
use crate::wire::RpcResult;
use crate::wire::decode_id;

/// The gRPC server of `ExportTrade`.
pub(crate) struct TradeHandlers {
    pub(crate) service: Arc<Trade>,
    pub(crate) buyer_links: Arc<BuyerLinks>,
    pub(crate) papers: Arc<Papers>,
    pub(crate) sales: Arc<Sales>,
    pub(crate) running: RunningWrites,
}

impl TradeHandlers {
    async fn begin_write(
        &self,
        caller: &Caller,
        request_id: &str,
        request: &impl prost::Name,
    ) -> Result<RepeatableWrite, Error> {
        self.running
            .begin(&self.service.callers, caller, request_id, request)
            .await
    }

    async fn read_batch(&self, caller: &Caller, id: Uuid) -> Result<pb::LicenceBatch, Error> {
        let batch = self
            .service
            .licences
            .get_visible_part_of_batch(caller, id)
            .await?;
        Ok(encode_batch(batch, &self.service.clock))
    }

    async fn respond_with_car(&self, caller: &Caller, id: Uuid) -> RpcResult<pb::Car> {
        let mut car = self.service.get_car(caller, id).await?;
        self.papers
            .add_sales(caller, std::slice::from_mut(&mut car))
            .await?;
        Box::pin(self.papers.review_papers_of_car(caller, &mut car)).await;
        Ok(Response::new(cars::encode_car(car, true)))
    }
}

#[tonic::async_trait]
impl ExportTrade for TradeHandlers {
    async fn save_company(
        &self,
        request: Request<pb::SaveCompanyRequest>,
    ) -> RpcResult<pb::Company> {
        let caller = caller(&request)?;
        let request = request.into_inner();

        let saved = updates::save_company(&self.service, &caller, &request).await?;
        Ok(Response::new(saved.into()))
    }

    async fn get_company(&self, request: Request<pb::GetCompanyRequest>) -> RpcResult<pb::Company> {
        let caller = caller(&request)?;

        let company = self
            .service
            .get_company(&caller, &request.get_ref().code)
            .await?;
        Ok(Response::new(company.into()))
    }

    async fn create_contract(
        &self,
        request: Request<pb::CreateContractRequest>,
    ) -> RpcResult<pb::Contract> {
        let caller = caller(&request)?;
        let (request_id, terms) = contracts::decode_create_contract(request.into_inner())?;

        let contract = self
            .service
            .create_contract(&caller, &request_id, terms)
            .await?;
        Ok(Response::new(contract.into()))
    }

    async fn update_contract(
        &self,
        request: Request<pb::UpdateContractRequest>,
    ) -> RpcResult<pb::Contract> {
        let caller = caller(&request)?;
        let request = request.into_inner();
        let write = self
            .begin_write(&caller, &request.request_id, &request)
            .await?;
        let id = decode_id("contract_id", &request.contract_id);

        let update = updates::update_contract(&self.service, &caller, &request);
        let mut updated = None;
        let work = update.map_ok(|result| updated = Some(result));
        write.run_once(Box::pin(work)).await?;
        let (contract, warnings) = match updated {
            Some(result) => result,
            None => (self.service.get_contract(&caller, id?).await?, Vec::new()),
        };
        Ok(Response::new(pb::Contract {
            warnings: cars::encode_sale_warnings(warnings),
            ..contract.into()
        }))
    }

    async fn get_contract(
        &self,
        request: Request<pb::GetContractRequest>,
    ) -> RpcResult<pb::Contract> {
        let caller = caller(&request)?;
        let id = decode_id("contract_id", &request.get_ref().contract_id)?;

        let mut contract = pb::Contract::from(self.service.get_contract(&caller, id).await?);
        if request.get_ref().with_totals {
            let totals = self.service.total_contract(&caller.tenant, id).await?;
            contract.totals = Some(totals.into());
        }
        Ok(Response::new(contract))
    }

    async fn list_contracts(
        &self,
        request: Request<pb::ListContractsRequest>,
    ) -> RpcResult<pb::ListContractsResponse> {
        let caller = caller(&request)?;
        let request = request.into_inner();
        let page = decode_page(request.page_token, request.page_size);

        let listed = self.service.list_contracts(&caller, page).await?;
        let ids: Vec<_> = listed.items.iter().map(|view| view.contract.id).collect();
        let mut response = pb::ListContractsResponse::from(listed);
        if request.with_totals {
            let mut totals = self.service.total_contracts(&caller.tenant, &ids).await?;
            for (contract, id) in response.contracts.iter_mut().zip(&ids) {
                contract.totals = Some(totals.remove(id).unwrap_or_default().into());
            }
        }
        Ok(Response::new(response))
    }

    async fn batch_add_cars(
        &self,
        request: Request<pb::BatchAddCarsRequest>,
    ) -> RpcResult<pb::CarResults> {
        let caller = caller(&request)?;
        let request = request.into_inner();
        let write = self
            .begin_write(&caller, &request.request_id, &request)
            .await?;
        let sent_vins: Vec<String> = request.cars.iter().map(|car| car.vin.clone()).collect();
        let (contract, mut new_cars) = requests::decode_add_cars(request)?;

        let open = write.skip_finished(&mut new_cars).await?;
        let work = self.service.add_cars(&caller, contract, new_cars);
        let response = open.run(Box::pin(work), cars::encode_results).await?;
        Ok(Response::new(cars::with_sent_vins(response, sent_vins)))
    }

    async fn batch_update_cars(
        &self,
        request: Request<pb::BatchUpdateCarsRequest>,
    ) -> RpcResult<pb::CarResults> {
        let caller = caller(&request)?;
        let request = request.into_inner();
        let write = self
            .begin_write(&caller, &request.request_id, &request)
            .await?;
        let mut updates = requests::decode_car_updates(request)?;

        let open = write.skip_finished(&mut updates).await?;
        let work = self.service.update_cars(&caller, updates);
        Ok(Response::new(
            open.run(Box::pin(work), cars::encode_results).await?,
        ))
    }

    async fn batch_attach_scans(
        &self,
        request: Request<pb::BatchAttachScansRequest>,
    ) -> RpcResult<pb::CarResults> {
        let caller = caller(&request)?;
        let request = request.into_inner();
        let write = self
            .begin_write(&caller, &request.request_id, &request)
            .await?;
        let scans = requests::decode_scans(&request)?;

        let work = self
            .service
            .attach_scans(&caller, scans)
            .map_ok(cars::encode_results);
        Ok(Response::new(write.run_as_whole(Box::pin(work)).await?))
    }

    async fn batch_request_inspections(
        &self,
        request: Request<pb::BatchRequestInspectionsRequest>,
    ) -> RpcResult<pb::CarResults> {
        let caller = caller(&request)?;
        let request = request.into_inner();
        let write = self
            .begin_write(&caller, &request.request_id, &request)
            .await?;
        let mut booking = requests::decode_booking(&request)?;

        let open = write.skip_finished(&mut booking.case_ids).await?;
        let work = self.service.request_inspections(&caller, booking);
        Ok(Response::new(
            open.run(Box::pin(work), cars::encode_results).await?,
        ))
    }

    async fn batch_submit_cars(
        &self,
        request: Request<pb::BatchSubmitCarsRequest>,
    ) -> RpcResult<pb::CarResults> {
        let caller = caller(&request)?;
        let request = request.into_inner();
        let write = self
            .begin_write(&caller, &request.request_id, &request)
            .await?;
        let mut ids = requests::decode_case_ids(&request.case_ids)?;

        let open = write.skip_finished(&mut ids).await?;
        let work = self.service.submit_cars(&caller, &request.request_id, ids);
        Ok(Response::new(
            open.run(Box::pin(work), cars::encode_results).await?,
        ))
    }

    async fn batch_renew_cars(
        &self,
        request: Request<pb::BatchRenewCarsRequest>,
    ) -> RpcResult<pb::CarResults> {
        let caller = caller(&request)?;
        let request = request.into_inner();
        let write = self
            .begin_write(&caller, &request.request_id, &request)
            .await?;
        let mut ids = requests::decode_case_ids(&request.case_ids)?;

        let open = write.skip_finished(&mut ids).await?;
        let work = self
            .sales
            .renew_cars(&caller, ids, request.revoke_certificate);
        Ok(Response::new(
            open.run(Box::pin(work), cars::encode_results).await?,
        ))
    }

    async fn batch_move_cars(
        &self,
        request: Request<pb::BatchMoveCarsRequest>,
    ) -> RpcResult<pb::CarResults> {
        let caller = caller(&request)?;
        let request = request.into_inner();
        let write = self
            .begin_write(&caller, &request.request_id, &request)
            .await?;
        let (mut moves, contract) = sales::decode_car_moves(&request)?;

        let open = write.skip_finished(&mut moves).await?;
        let work = self
            .sales
            .move_cars(&caller, moves, contract, request.revoke_certificate);
        Ok(Response::new(
            open.run(Box::pin(work), cars::encode_results).await?,
        ))
    }

    async fn batch_cancel_sales(
        &self,
        request: Request<pb::BatchCancelSalesRequest>,
    ) -> RpcResult<pb::CarResults> {
        let caller = caller(&request)?;
        let ids = requests::decode_case_ids(&request.get_ref().case_ids)?;

        let results = self.sales.cancel_sales(&caller, ids).await?;
        Ok(Response::new(cars::encode_results(results)))
    }

    async fn batch_erase_buyers(
        &self,
        request: Request<pb::BatchEraseBuyersRequest>,
    ) -> RpcResult<pb::CarResults> {
        let caller = caller(&request)?;
        let (ids, buyer) = sales::decode_erasure(request.get_ref())?;
        let results = self.sales.erase_buyers(&caller, &ids, buyer).await?;
        Ok(Response::new(cars::encode_results(results)))
    }

    async fn correct_car_vin(
        &self,
        request: Request<pb::CorrectCarVinRequest>,
    ) -> RpcResult<pb::Car> {
        let caller = caller(&request)?;
        let request = request.into_inner();
        let write = self
            .begin_write(&caller, &request.request_id, &request)
            .await?;
        let (id, vin) = sales::decode_vin_correction(&request)?;

        let work = self
            .sales
            .correct_vin(&caller, id, vin, request.revoke_certificate);
        let new_id = write.run_once(Box::pin(work)).await?;
        self.respond_with_car(&caller, new_id).await
    }

    async fn remove_car_document(
        &self,
        request: Request<pb::RemoveCarDocumentRequest>,
    ) -> RpcResult<pb::Car> {
        let caller = caller(&request)?;
        let request = request.into_inner();
        let write = self
            .begin_write(&caller, &request.request_id, &request)
            .await?;
        let id = decode_id("case_id", &request.case_id)?;
        let document = decode_id("document_id", &request.document_id)?;

        let work = self.service.remove_document(&caller, id, document);
        write.run_once(Box::pin(work)).await?;
        self.respond_with_car(&caller, id).await
    }

    async fn remove_from_licence_batch(
        &self,
        request: Request<pb::RemoveFromLicenceBatchRequest>,
    ) -> RpcResult<pb::LicenceBatch> {
        let caller = caller(&request)?;
        let request = request.into_inner();
        let write = self
            .begin_write(&caller, &request.request_id, &request)
            .await?;
        let id = decode_id("batch_id", &request.batch_id)?;
        let cases = requests::decode_case_ids(&request.case_ids)?;

        let work = self
            .service
            .licences
            .remove_from_own_batch(&caller, id, cases);
        write.run_once(Box::pin(work.map_ok(drop))).await?;
        Ok(Response::new(self.read_batch(&caller, id).await?))
    }

    async fn replace_company_code(
        &self,
        request: Request<pb::ReplaceCompanyCodeRequest>,
    ) -> RpcResult<pb::ReplaceCompanyCodeResponse> {
        let caller = caller(&request)?;
        let request = request.into_inner();
        requests::check_company_codes(&request)?;

        self.sales
            .replace_company_code(&caller, &request.old_code, &request.company_code)
            .await?;
        Ok(Response::new(pb::ReplaceCompanyCodeResponse {}))
    }

    async fn list_cars(
        &self,
        request: Request<pb::ListCarsRequest>,
    ) -> RpcResult<pb::ListCarsResponse> {
        let caller = caller(&request)?;
        let with_invoices = request.get_ref().with_invoices;
        let query = requests::decode_car_query(request.into_inner())?;
        let with_tasks = query.options.with_tasks;

        let mut page = self.service.list_cars(&caller, query).await?;
        if with_invoices {
            self.papers.add_sales(&caller, &mut page.cars).await?;
        }
        Ok(Response::new(cars::encode_car_page(page, with_tasks)))
    }

    async fn get_car(&self, request: Request<pb::GetCarRequest>) -> RpcResult<pb::Car> {
        let caller = caller(&request)?;
        let id = decode_id("case_id", &request.get_ref().case_id)?;
        let caller = self
            .service
            .callers
            .switch_for_reading(&caller, "GetCar", RecordId::Case(id))
            .await?;

        self.respond_with_car(&caller, id).await
    }

    async fn list_inspection_orders(
        &self,
        request: Request<pb::ListInspectionOrdersRequest>,
    ) -> RpcResult<pb::ListInspectionOrdersResponse> {
        let caller = caller(&request)?;
        let request = request.into_inner();
        let page = decode_page(request.page_token, request.page_size);

        let orders = self.service.list_inspection_orders(&caller, page).await?;
        Ok(Response::new(orders.into()))
    }

    async fn form_licence_batches(
        &self,
        request: Request<pb::FormLicenceBatchesRequest>,
    ) -> RpcResult<pb::FormLicenceBatchesResponse> {
        let caller = caller(&request)?;
        let request = request.into_inner();
        let write = self
            .begin_write(&caller, &request.request_id, &request)
            .await?;
        let mut ids = requests::decode_case_ids(&request.case_ids)?;

        let open = write.skip_finished(&mut ids).await?;
        let mut batches = Vec::new();
        for id in open.earlier_batch_ids() {
            batches.push(self.read_batch(&caller, decode_id("batch_id", id)?).await?);
        }

        let formed = self
            .service
            .group_cars_into_batches(&caller, &request.request_id, ids)
            .await?;
        let mut formed = cars::encode_created_batches(formed, &self.service.clock);
        // A car that failed the first time may have been added to such a batch since.
        formed
            .batches
            .retain(|batch| !open.earlier_batch_ids().contains(&batch.batch_id));
        let results = open.finish(formed.results, &formed.batches).await?;
        batches.extend(formed.batches);
        Ok(Response::new(pb::FormLicenceBatchesResponse {
            batches,
            results,
        }))
    }

    async fn list_licence_batches(
        &self,
        request: Request<pb::ListLicenceBatchesRequest>,
    ) -> RpcResult<pb::ListLicenceBatchesResponse> {
        let caller = caller(&request)?;
        let request = request.into_inner();
        let state = requests::decode_batch_state_filter(request.state)?;
        let page = decode_page(request.page_token, request.page_size);

        let batches = self.service.list_batches(&caller, state, page).await?;
        Ok(Response::new(cars::encode_batch_page(
            batches,
            self.service.reports_own_steps(&caller.tenant),
            &self.service.clock,
        )))
    }

    async fn report_licence(
        &self,
        request: Request<pb::ReportLicenceRequest>,
    ) -> RpcResult<pb::LicenceBatch> {
        let caller = caller(&request)?;
        let report = requests::decode_licence_report(request.into_inner())?;

        let batch = self.service.report_licence(&caller, report).await?;
        let reviewed = self.papers.review_batch(&caller, batch).await;
        Ok(Response::new(encode_reviewed_batch(
            reviewed,
            &self.service.clock,
        )))
    }

    async fn batch_report_exits(
        &self,
        request: Request<pb::BatchReportExitsRequest>,
    ) -> RpcResult<pb::CarResults> {
        let caller = caller(&request)?;
        let request = request.into_inner();
        let write = self
            .begin_write(&caller, &request.request_id, &request)
            .await?;
        let (mut ids, exit) = requests::decode_exit_report(&request)?;

        let open = write.skip_finished(&mut ids).await?;
        let work = self.service.report_exits(&caller, ids, exit.clone());
        let encode = |results| cars::encode_exit_results(results, &exit.declaration);
        Ok(Response::new(open.run(Box::pin(work), encode).await?))
    }

    async fn batch_report_deregistrations(
        &self,
        request: Request<pb::BatchReportDeregistrationsRequest>,
    ) -> RpcResult<pb::CarResults> {
        let caller = caller(&request)?;
        let request = request.into_inner();
        let write = self
            .begin_write(&caller, &request.request_id, &request)
            .await?;
        let mut report = requests::decode_deregistration_report(&request)?;
        let document = report.document.clone();

        let open = write.skip_finished(&mut report.case_ids).await?;
        let work = self.service.report_deregistrations(&caller, report);
        let encode = |results| cars::encode_deregistration_results(results, &document);
        Ok(Response::new(open.run(Box::pin(work), encode).await?))
    }

    async fn correct_licence_number(
        &self,
        request: Request<pb::CorrectLicenceNumberRequest>,
    ) -> RpcResult<pb::LicenceBatch> {
        let caller = caller(&request)?;
        let request = request.into_inner();
        let write = self
            .begin_write(&caller, &request.request_id, &request)
            .await?;
        let (id, number) =
            requests::decode_licence_correction(&request.batch_id, &request.licence_number)?;
        let caller = self
            .service
            .callers
            .switch_for_change(&caller, RecordId::Batch(id))
            .await?;

        let work = self.service.correct_licence_number(&caller, id, &number);
        write.run_once(Box::pin(work.map_ok(drop))).await?;
        Ok(Response::new(self.read_batch(&caller, id).await?))
    }

    async fn correct_reported_licence(
        &self,
        request: Request<pb::CorrectReportedLicenceRequest>,
    ) -> RpcResult<pb::LicenceBatch> {
        let caller = caller(&request)?;
        let request = request.into_inner();
        let write = self
            .begin_write(&caller, &request.request_id, &request)
            .await?;
        let (id, number) =
            requests::decode_licence_correction(&request.batch_id, &request.licence_number)?;

        let work = self.service.correct_reported_licence(&caller, id, &number);
        write.run_once(Box::pin(work.map_ok(drop))).await?;
        Ok(Response::new(self.read_batch(&caller, id).await?))
    }

    async fn amend_licence(
        &self,
        request: Request<pb::AmendLicenceRequest>,
    ) -> RpcResult<pb::LicenceBatch> {
        let caller = caller(&request)?;
        let request = request.into_inner();
        let amendment =
            sales::decode_amendment(&request.batch_id, &request.cars, request.quantity)?;

        let caller = self
            .service
            .callers
            .switch_for_change(&caller, RecordId::Batch(amendment.batch_id))
            .await?;
        let batch = self.sales.amend_licence(&caller, &amendment).await?;
        Ok(Response::new(encode_batch(batch, &self.service.clock)))
    }

    async fn amend_reported_licence(
        &self,
        request: Request<pb::AmendReportedLicenceRequest>,
    ) -> RpcResult<pb::LicenceBatch> {
        let caller = caller(&request)?;
        let request = request.into_inner();
        let amendment =
            sales::decode_amendment(&request.batch_id, &request.cars, request.quantity)?;

        let batch = self
            .sales
            .amend_reported_licence(&caller, &amendment)
            .await?;
        Ok(Response::new(encode_batch(batch, &self.service.clock)))
    }

    async fn take_back_licence(
        &self,
        request: Request<pb::TakeBackLicenceRequest>,
    ) -> RpcResult<pb::LicenceBatch> {
        let caller = caller(&request)?;
        let request = request.into_inner();
        let write = self
            .begin_write(&caller, &request.request_id, &request)
            .await?;
        let id = decode_id("batch_id", &request.batch_id)?;

        let caller = self
            .service
            .callers
            .switch_for_change(&caller, RecordId::Batch(id))
            .await?;
        let is_officer = self.service.takes_licence_back_as_officer(&caller);
        let reason = requests::decode_reason_for_taking_back(&request.reason, is_officer)?;

        let work = self.service.take_back_licence(&caller, id, &reason);
        write.run_once(Box::pin(work.map_ok(drop))).await?;
        Ok(Response::new(self.read_batch(&caller, id).await?))
    }

    async fn correct_reported_exit(
        &self,
        request: Request<pb::CorrectReportedExitRequest>,
    ) -> RpcResult<pb::Car> {
        let caller = caller(&request)?;
        let request = request.into_inner();
        let write = self
            .begin_write(&caller, &request.request_id, &request)
            .await?;
        let (id, number) = requests::decode_exit_correction(&request)?;

        let work = self.service.correct_reported_exit(&caller, id, number);
        write.run_once(Box::pin(work)).await?;
        self.respond_with_car(&caller, id).await
    }

    async fn batch_take_back_exits(
        &self,
        request: Request<pb::BatchTakeBackExitsRequest>,
    ) -> RpcResult<pb::CarResults> {
        let caller = caller(&request)?;
        let request = request.into_inner();
        let write = self
            .begin_write(&caller, &request.request_id, &request)
            .await?;
        let mut ids = requests::decode_case_ids(&request.case_ids)?;

        let open = write.skip_finished(&mut ids).await?;
        let work = self.service.take_back_exits(&caller, ids);
        Ok(Response::new(
            open.run(Box::pin(work), cars::encode_results).await?,
        ))
    }

    async fn correct_deregistration(
        &self,
        request: Request<pb::CorrectDeregistrationRequest>,
    ) -> RpcResult<pb::Car> {
        let caller = caller(&request)?;
        let request = request.into_inner();
        let write = self
            .begin_write(&caller, &request.request_id, &request)
            .await?;
        let (id, number) = requests::decode_deregistration_correction(&request)?;

        let work = self.service.correct_deregistration(&caller, id, number);
        write.run_once(Box::pin(work)).await?;
        self.respond_with_car(&caller, id).await
    }

    async fn batch_take_back_deregistrations(
        &self,
        request: Request<pb::BatchTakeBackDeregistrationsRequest>,
    ) -> RpcResult<pb::CarResults> {
        let caller = caller(&request)?;
        let request = request.into_inner();
        let write = self
            .begin_write(&caller, &request.request_id, &request)
            .await?;
        let mut ids = requests::decode_case_ids(&request.case_ids)?;

        let open = write.skip_finished(&mut ids).await?;
        let work = self.service.take_back_deregistrations(&caller, ids);
        Ok(Response::new(
            open.run(Box::pin(work), cars::encode_results).await?,
        ))
    }

    async fn create_buyer_link(
        &self,
        request: Request<pb::CreateBuyerLinkRequest>,
    ) -> RpcResult<pb::BuyerLink> {
        let caller = caller(&request)?;
        let request = request.into_inner();
        let write = self
            .begin_write(&caller, &request.request_id, &request)
            .await?;
        let new_link = link_wire::decode_new_link(&request)?;

        let links = &self.buyer_links;
        let car = links
            .read_car_for_new_link(&caller, new_link.case_id)
            .await?;
        let mut secret = write.run_once(async { generate_secret() }).await?;
        if !request.request_id.is_empty() {
            secret = links.derive_secret(&caller, &secret).await?;
        }
        let link = links
            .create_buyer_link(&caller, car, new_link, &secret)
            .await?;
        Ok(Response::new(pb::BuyerLink {
            secret,
            ..link_wire::encode_link(link, links.clock.now())
        }))
    }

    async fn list_buyer_links(
        &self,
        request: Request<pb::ListBuyerLinksRequest>,
    ) -> RpcResult<pb::ListBuyerLinksResponse> {
        buyer_links::list_buyer_links(&self.buyer_links, request).await
    }

    async fn preview_buyer_view(
        &self,
        request: Request<pb::PreviewBuyerViewRequest>,
    ) -> RpcResult<pb::BuyerView> {
        buyer_links::preview_buyer_view(&self.buyer_links, request).await
    }

    async fn withdraw_buyer_link(
        &self,
        request: Request<pb::WithdrawBuyerLinkRequest>,
    ) -> RpcResult<pb::BuyerLink> {
        buyer_links::withdraw_buyer_link(&self.buyer_links, request).await
    }

    async fn hand_over_buyer_links(
        &self,
        request: Request<pb::HandOverBuyerLinksRequest>,
    ) -> RpcResult<pb::HandOverBuyerLinksResponse> {
        buyer_links::hand_over_buyer_links(&self.buyer_links, request).await
    }

    async fn read_buyer_view(
        &self,
        request: Request<pb::ReadBuyerViewRequest>,
    ) -> RpcResult<pb::BuyerView> {
        buyer_links::read_buyer_view(&self.buyer_links, request).await
    }

    async fn download_buyer_file(
        &self,
        request: Request<pb::DownloadBuyerFileRequest>,
    ) -> RpcResult<pb::PaperFile> {
        buyer_links::download_buyer_file(&self.buyer_links, request).await
    }
}
