//! gRPC handlers: decode the request, call the service, encode the answer.

mod costs;
mod matrix;

use std::pin::Pin;

use futures::{Stream, StreamExt, stream};
use tongguan_access::caller;
use tongguan_answer::describe_rate_table;
use tongguan_api::destinations::v1 as pb;
use tongguan_api::destinations::v1::destination_rules_server::DestinationRules;
use tongguan_rpc::run_blocking;
use tonic::{Request, Response, Status, Streaming};

use crate::service::Service;
use crate::wire;

/// gRPC handlers of destination rules.
pub(crate) struct GrpcHandlers {
    pub(crate) service: Service,
}

type ResponseStream<T> = Pin<Box<dyn Stream<Item = Result<T, Status>> + Send>>;

#[tonic::async_trait]
impl DestinationRules for GrpcHandlers {
    async fn evaluate(
        &self,
        request: Request<pb::EvaluateRequest>,
    ) -> Result<Response<pb::EvaluateResponse>, Status> {
        let caller = caller(&request)?;
        let mut request = request.into_inner();
        let detail = wire::detail_level(&request);
        let pricing = match &mut request.short {
            Some(short) => {
                costs::read_pricing("short.costs", short.costs.take(), &short.language).await?
            }
            None => None,
        };

        let evaluation = self
            .service
            .evaluate(&caller, wire::decode_evaluate_request(request, pricing)?)
            .await?;

        let verdicts = evaluation
            .answers
            .into_iter()
            .map(|answer| wire::encode_verdict(answer, detail))
            .collect();
        Ok(Response::new(pb::EvaluateResponse {
            verdicts,
            packs_tag: evaluation.packs_tag,
            answer: evaluation.short,
        }))
    }

    async fn render_answers(
        &self,
        request: Request<pb::RenderAnswersRequest>,
    ) -> Result<Response<pb::RenderAnswersResponse>, Status> {
        caller(&request)?;
        let (answers, language) = wire::decode_render_request(request.into_inner())?;

        let answers = self.service.render_answers(answers, language).await?;
        Ok(Response::new(pb::RenderAnswersResponse { answers }))
    }

    async fn estimate_charges(
        &self,
        request: Request<pb::EstimateChargesRequest>,
    ) -> Result<Response<pb::EstimateChargesResponse>, Status> {
        caller(&request)?;
        let mut request = request.into_inner();
        let pricing = costs::read_pricing("costs", request.costs.take(), &request.language).await?;
        let request = wire::decode_estimate_request(request, pricing)?;

        Ok(Response::new(self.service.estimate_charges(request).await?))
    }

    async fn load_exchange_rates(
        &self,
        request: Request<pb::LoadExchangeRatesRequest>,
    ) -> Result<Response<pb::ExchangeRateTable>, Status> {
        let caller = caller(&request)?;
        let table = wire::decode_rate_file(request.get_ref())?;

        self.service
            .load_exchange_rates(&caller, &table, request.get_ref().accept_jumps)
            .await?;
        Ok(Response::new(describe_rate_table(&table)))
    }

    async fn list_exchange_rates(
        &self,
        request: Request<pb::ListExchangeRatesRequest>,
    ) -> Result<Response<pb::ListExchangeRatesResponse>, Status> {
        caller(&request)?;

        let rates = self.service.list_exchange_rates().await?;
        Ok(Response::new(pb::ListExchangeRatesResponse {
            tables: rates.tables.iter().map(describe_rate_table).collect(),
            reference: rates.reference.map(describe_rate_table),
        }))
    }

    async fn get_rule_versions(
        &self,
        request: Request<pb::GetRuleVersionsRequest>,
    ) -> Result<Response<pb::RuleVersions>, Status> {
        caller(&request)?;

        self.service.reload_publications().await?;
        let schedule = self.service.pack_schedule().await?;
        Ok(Response::new(wire::encode_rule_versions(
            &schedule,
            self.service.refresh_seconds(),
        )))
    }

    type EvaluateMatrixStream = ResponseStream<pb::EvaluateMatrixResponse>;

    async fn evaluate_matrix(
        &self,
        request: Request<Streaming<pb::EvaluateMatrixRequest>>,
    ) -> Result<Response<Self::EvaluateMatrixStream>, Status> {
        let caller = caller(&request)?;
        // A job counts as current from its start, so it must not get the rates of a few seconds before.
        self.service.reload_publications().await?;

        let parallel = self.service.matrix_parallelism();
        let initial_state = (
            request.into_inner(),
            Vec::new(),
            self.service.clone(),
            caller,
        );

        // Turn each incoming message into a future of its answer. `markets` is carried along, because a batch that names
        // none uses those of the batch before.
        let batches = stream::unfold(
            initial_state,
            |(mut messages, mut markets, service, caller)| async move {
                let message = messages.message().await.transpose()?;
                let batch = message.and_then(|message| {
                    Ok(wire::check_batch_and_inherit_markets(
                        message,
                        &mut markets,
                    )?)
                });
                let answer = matrix::evaluate_batch(service.clone(), caller.clone(), batch);
                Some((answer, (messages, markets, service, caller)))
            },
        );
        // `buffered` keeps the order and limits the batches in progress, so a slow caller also slows the evaluation.
        Ok(Response::new(batches.buffered(parallel).boxed()))
    }

    async fn list_markets(
        &self,
        request: Request<pb::ListMarketsRequest>,
    ) -> Result<Response<pb::ListMarketsResponse>, Status> {
        caller(&request)?;
        let request = request.into_inner();

        if request.latest {
            self.service.reload_publications().await?;
        }
        let (markets, next_page_token) = self
            .service
            .list_markets(&request.page_token, request.page_size)
            .await?;

        let now = self.service.now();
        let encode_market = if request.skip_words {
            wire::encode_market_without_details
        } else {
            wire::encode_market
        };
        // The last page also lists the countries without rules.
        let without_rules = if next_page_token.is_empty() {
            self.service.list_markets_without_rules().await?
        } else {
            Vec::new()
        };

        let confirmed_publications = if request.count_publications {
            Some(self.service.count_confirmed_publications().await?)
        } else {
            None
        };

        let has_lost_data = request.count_publications && self.service.has_lost_data().await?;

        Ok(Response::new(pb::ListMarketsResponse {
            has_lost_data,
            confirmed_publications,
            without_rules: without_rules
                .iter()
                .map(|view| encode_market(view, now))
                .collect(),
            markets: markets
                .iter()
                .map(|view| encode_market(view, now))
                .collect(),
            next_page_token,
        }))
    }

    async fn get_market(
        &self,
        request: Request<pb::GetMarketRequest>,
    ) -> Result<Response<pb::Market>, Status> {
        caller(&request)?;
        let view = self
            .service
            .get_market(&request.into_inner().market)
            .await?;
        Ok(Response::new(wire::encode_market(
            &view,
            self.service.now(),
        )))
    }

    async fn list_rules(
        &self,
        request: Request<pb::ListRulesRequest>,
    ) -> Result<Response<pb::ListRulesResponse>, Status> {
        caller(&request)?;
        let request = request.into_inner();

        let (pack, (page, next_page_token)) = self
            .service
            .list_rules(
                &request.market,
                &request.category,
                &request.page_token,
                request.page_size,
            )
            .await?;
        Ok(Response::new(wire::encode_rule_page(
            &pack,
            &page,
            next_page_token,
        )))
    }

    async fn get_pack(
        &self,
        request: Request<pb::GetPackRequest>,
    ) -> Result<Response<pb::Pack>, Status> {
        caller(&request)?;
        let request = request.into_inner();

        let source = self
            .service
            .get_pack(&request.market, &request.digest)
            .await?;
        Ok(Response::new(wire::encode_pack(source, self.service.now())))
    }

    async fn validate_pack(
        &self,
        request: Request<pb::ValidatePackRequest>,
    ) -> Result<Response<pb::ValidatePackResponse>, Status> {
        caller(&request)?;

        let yaml = request.into_inner().yaml;
        wire::validate_pack_yaml_size(&yaml)?;
        let loaded = self.service.validate_pack(&yaml).await?;
        Ok(Response::new(wire::encode_validation_result(loaded)))
    }

    async fn publish_pack(
        &self,
        request: Request<pb::PublishPackRequest>,
    ) -> Result<Response<pb::Publication>, Status> {
        let caller = caller(&request)?;
        let request = wire::decode_publish_request(request.into_inner())?;

        let publication = self
            .service
            .publish_pack(
                &caller,
                &request.request_id,
                request.proposal,
                request.validate_only,
            )
            .await?;
        Ok(Response::new(wire::encode_publication(
            &publication,
            self.service.now(),
        )))
    }

    async fn list_publications(
        &self,
        request: Request<pb::ListPublicationsRequest>,
    ) -> Result<Response<pb::ListPublicationsResponse>, Status> {
        let caller = caller(&request)?;
        let request = request.into_inner();

        let (page, next_page_token) = self
            .service
            .list_publications(
                &caller,
                &request.market.to_ascii_uppercase(),
                wire::decode_state_filter(request.state),
                &request.page_token,
                request.page_size,
            )
            .await?;
        Ok(Response::new(wire::encode_publication_page(
            &page,
            next_page_token,
        )))
    }

    async fn simulate_pack(
        &self,
        request: Request<pb::SimulatePackRequest>,
    ) -> Result<Response<pb::ImpactReport>, Status> {
        let caller = caller(&request)?;
        let request = request.into_inner();
        let request = run_blocking(|| wire::decode_simulation(request)).await?;

        let report = self
            .service
            .simulate_pack(&caller, &request.yaml, request.vehicles)
            .await?;
        Ok(Response::new(wire::encode_impact_report(
            report,
            request.refused_rows,
        )))
    }

    async fn replay_decision(
        &self,
        request: Request<pb::ReplayDecisionRequest>,
    ) -> Result<Response<pb::ReplayDecisionResponse>, Status> {
        let caller = caller(&request)?;

        let replayed = self
            .service
            .replay_decision(&caller, &request.into_inner().decision)
            .await?;
        Ok(Response::new(wire::encode_replay(replayed)))
    }
}
