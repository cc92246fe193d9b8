//! The gRPC handlers of readiness checks and jobs: decode → service → encode.

mod lists;
mod results;
mod single_check;

use std::pin::Pin;
use std::time::Duration;

use futures::{Stream, StreamExt as _};
use tongguan_access::{Caller, caller};
use tongguan_api::common::v1::Operation;
use tongguan_api::gateway::v1 as pb;
use tongguan_api::gateway::v1::export_readiness_server::ExportReadiness;
use tongguan_language::Language;
use tongguan_rpc::Tasks;
use tonic::{Request, Response, Status, Streaming};

pub(crate) use self::single_check::ReadinessServer;
use crate::Error;
use crate::readiness::jobs::JobService;
use crate::readiness::service::{CheckedCar, ReadinessService, count_readiness};
use crate::readiness::wire::{self, prices};

type ResponseStream<T> = Pin<Box<dyn Stream<Item = Result<T, Status>> + Send>>;

/// Returns the preferred language in the caller's header.
fn preferred_language<M>(request: &Request<M>) -> Option<Language> {
    let header = request.metadata().get("accept-language")?;
    Language::from_accept_language(header.to_str().ok()?)
}

pub(crate) struct ReadinessHandlers {
    pub(crate) service: ReadinessService,
    pub(crate) jobs: JobService,
    pub(crate) tasks: Tasks,
}

impl ReadinessHandlers {
    /// The service that checks cars while the caller waits. The caller's catalogue may take a part of that time to load.
    async fn load_service_for_caller(
        &self,
        caller: &Caller,
        wait: Option<Duration>,
    ) -> ReadinessService {
        const CATALOGUE_SHARE: f64 = 0.25;

        let wait = wait.unwrap_or(self.service.default_timeout);
        let limit = tongguan_rpc::remaining().map_or(wait, |remaining| wait.min(remaining));
        let catalogue = self
            .jobs
            .catalogues
            .find_for_check(caller, limit.mul_f64(CATALOGUE_SHARE))
            .await;
        self.service
            .for_exporter(caller.limit_on_vehicles())
            .with_catalogue(catalogue)
    }
}

#[tonic::async_trait]
impl ExportReadiness for ReadinessHandlers {
    /// Calls of this method reach [`ReadinessServer`], which sends the same message without decoding it.
    async fn check_readiness(
        &self,
        request: Request<pb::CheckReadinessRequest>,
    ) -> Result<Response<pb::Readiness>, Status> {
        Ok(Response::new(wire::readiness::decode_parts(
            self.check_one_car(request).await?.get_ref(),
        )?))
    }

    type StreamReadinessStream = ResponseStream<pb::ReadinessRow>;

    async fn stream_readiness(
        &self,
        request: Request<pb::StreamReadinessRequest>,
    ) -> Result<Response<Self::StreamReadinessStream>, Status> {
        let caller = caller(&request)?;
        let language = preferred_language(&request);
        let mut request = request.into_inner();
        let costs = request.costs.take();
        let query = wire::parse_stream_request(request, language)?;

        let options = query.options;
        let mut costs = prices::check_cost_sheet(costs, options.language).await?;
        let service = self
            .load_service_for_caller(&caller, query.wait)
            .await
            .with_costs(costs.sheet);
        let answers = service.check_cars(
            caller.tenant.clone(),
            query.cars,
            query.markets,
            query.wait,
            options,
        );
        let rows = answers.map(move |CheckedCar { index, key, answer }| {
            count_readiness("readiness", &caller.tenant, &answer);
            let mut row = wire::encode_readiness_row(index as u64, key, answer);
            if options.short {
                row.readiness = row.readiness.map(wire::to_short_readiness);
            }
            row = wire::replace_oversized_row_with_error(row);
            prices::add_cost_warnings(&mut row, costs.warnings.drain(..));
            Ok(row)
        });
        Ok(Response::new(rows.boxed()))
    }

    async fn start_readiness_job(
        &self,
        request: Request<pb::StartReadinessJobRequest>,
    ) -> Result<Response<Operation>, Status> {
        let caller = caller(&request)?;
        let submission = wire::jobs::parse_start_request(request.into_inner())?;
        let job = self.jobs.start_job(&caller, submission).await?;
        Ok(Response::new(wire::jobs::encode_operation(&job)))
    }

    async fn add_to_readiness_job(
        &self,
        request: Request<pb::AddToReadinessJobRequest>,
    ) -> Result<Response<pb::ReadinessJob>, Status> {
        let caller = caller(&request)?;
        let (key, part) = wire::jobs::parse_add_cars_request(request.into_inner())?;
        let added = self.jobs.add_cars_to_job(&caller, &key, part).await?;
        Ok(Response::new(pb::ReadinessJob {
            differing_rows: added.differing_rows,
            ..wire::jobs::encode_job(added.job)
        }))
    }

    async fn get_readiness_job(
        &self,
        request: Request<pb::GetReadinessJobRequest>,
    ) -> Result<Response<pb::ReadinessJob>, Status> {
        let caller = caller(&request)?;
        let id = wire::jobs::parse_job_id(&request.into_inner().job)?;
        let job = self.jobs.get_job(&caller, id).await?;
        let details = self
            .jobs
            .store
            .read_uploaded_list_details(&caller.tenant, &job)
            .await?;
        let current = self.jobs.fetch_current_basis(&caller.tenant).await;
        Ok(Response::new(wire::jobs::encode_job_with_details(
            job,
            details,
            current.as_ref(),
        )))
    }

    async fn check_list(
        &self,
        request: Request<Streaming<pb::CheckListRequest>>,
    ) -> Result<Response<pb::ReadinessJob>, Status> {
        let caller = caller(&request)?;
        let language = preferred_language(&request);
        let upload = lists::receive_list_upload(request.into_inner(), language).await?;

        // A job whose caller goes away must still get all its cars, or it would never end.
        let jobs = self.jobs.clone();
        let start_job = async move {
            let job = jobs.start_job_from_uploaded_list(&caller, upload).await?;
            let details = jobs
                .store
                .read_uploaded_list_details(&caller.tenant, &job)
                .await?;
            Ok::<_, Error>(wire::jobs::encode_job_with_details(job, details, None))
        };
        Ok(Response::new(
            self.tasks.run_to_completion(start_job).await?,
        ))
    }

    async fn list_readiness_jobs(
        &self,
        request: Request<pb::ListReadinessJobsRequest>,
    ) -> Result<Response<pb::ListReadinessJobsResponse>, Status> {
        let caller = caller(&request)?;
        let page = wire::jobs::parse_list_request(&caller, request.get_ref())?;
        let jobs = self
            .jobs
            .store
            .list_jobs(&caller, page.after, page.fetch_limit)
            .await?;
        let current = self.jobs.fetch_current_basis(&caller.tenant).await;
        Ok(Response::new(wire::jobs::encode_job_page(
            &page,
            jobs,
            current.as_ref(),
        )))
    }

    async fn upload_model_catalogue(
        &self,
        request: Request<Streaming<pb::UploadModelCatalogueRequest>>,
    ) -> Result<Response<pb::ModelCatalogue>, Status> {
        let caller = caller(&request)?;
        let language = preferred_language(&request);
        let upload = lists::receive_catalogue_upload(request.into_inner(), language).await?;

        // A large file that was read to its end is stored, even if its caller's time has run out.
        let catalogues = self.jobs.catalogues.clone();
        let store = async move { catalogues.upload_catalogue(&caller, upload).await };
        let summary = self.tasks.run_to_completion(store).await?;
        Ok(Response::new(wire::catalogues::encode_summary(summary)))
    }

    async fn get_model_catalogue(
        &self,
        request: Request<pb::GetModelCatalogueRequest>,
    ) -> Result<Response<pb::ModelCatalogue>, Status> {
        let caller = caller(&request)?;
        let catalogue = self.jobs.catalogues.describe_catalogue(&caller).await?;
        Ok(Response::new(wire::catalogues::encode_own_catalogue(
            catalogue,
        )))
    }

    async fn delete_model_catalogue(
        &self,
        request: Request<pb::DeleteModelCatalogueRequest>,
    ) -> Result<Response<pb::ModelCatalogue>, Status> {
        let caller = caller(&request)?;
        let key = wire::catalogues::parse_delete_request(request.into_inner())?;
        let catalogue = self.jobs.catalogues.delete_catalogue(&caller, &key).await?;
        Ok(Response::new(wire::catalogues::encode_own_catalogue(
            catalogue,
        )))
    }

    async fn list_facts(
        &self,
        _: Request<pb::ListFactsRequest>,
    ) -> Result<Response<pb::ListFactsResponse>, Status> {
        let facts = wire::lists::list_facts()?;
        Ok(Response::new(facts))
    }

    type ReadReadinessResultsStream = ResponseStream<pb::ReadinessRow>;

    async fn read_readiness_results(
        &self,
        request: Request<pb::ReadReadinessResultsRequest>,
    ) -> Result<Response<Self::ReadReadinessResultsStream>, Status> {
        let caller = caller(&request)?;
        let options = wire::jobs::parse_results_request(&request.into_inner())?;

        // A caller that limits the rows wants a preview, and gets the rows that are ready. Any other waits for all of them.
        if options.max_rows.is_none() {
            self.jobs
                .wait_until_uploaded_list_is_checked(&caller, options.job)
                .await?;
        }
        let reader = self.jobs.open_result_reader(&caller, options.job).await?;
        Ok(results::stream_results(reader, options, Vec::new()))
    }

    type PriceReadinessResultsStream = ResponseStream<pb::ReadinessRow>;

    async fn price_readiness_results(
        &self,
        request: Request<pb::PriceReadinessResultsRequest>,
    ) -> Result<Response<Self::PriceReadinessResultsStream>, Status> {
        let caller = caller(&request)?;
        let (mut options, costs) = wire::jobs::parse_price_request(request.into_inner())?;

        let reader = self.jobs.open_result_reader(&caller, options.job).await?;
        let language = options
            .language
            .or(reader.list_language())
            .unwrap_or_default();
        options.language = Some(language);
        let costs = prices::check_cost_sheet(Some(costs), options.language).await?;
        prices::check_purchase_price_is_read(&reader.read_list_details().await?, language)?;

        self.jobs
            .wait_until_uploaded_list_is_checked(&caller, options.job)
            .await?;
        // The job may have ended during the wait.
        let reader = self.jobs.open_result_reader(&caller, options.job).await?;
        Ok(results::stream_results(
            reader.with_costs(costs.sheet),
            options,
            costs.warnings,
        ))
    }

    async fn retry_readiness_job(
        &self,
        request: Request<pb::RetryReadinessJobRequest>,
    ) -> Result<Response<pb::ReadinessJob>, Status> {
        let caller = caller(&request)?;
        let (key, id) = wire::jobs::parse_retry_request(request.into_inner())?;
        let job = self.jobs.retry_job(&caller, &key, id).await?;
        Ok(Response::new(wire::jobs::encode_job(job)))
    }

    async fn rerun_readiness_job(
        &self,
        request: Request<pb::RerunReadinessJobRequest>,
    ) -> Result<Response<pb::ReadinessJob>, Status> {
        let caller = caller(&request)?;
        let (key, id) = wire::jobs::parse_rerun_request(request.into_inner())?;
        let job = self.jobs.rerun_job(&caller, &key, id).await?;
        Ok(Response::new(wire::jobs::encode_job(job)))
    }

    async fn cancel_readiness_job(
        &self,
        request: Request<pb::CancelReadinessJobRequest>,
    ) -> Result<Response<pb::ReadinessJob>, Status> {
        let caller = caller(&request)?;
        let id = wire::jobs::parse_job_id(&request.into_inner().job)?;
        let job = self.jobs.cancel_job(&caller, id).await?;
        Ok(Response::new(wire::jobs::encode_job(job)))
    }
}
