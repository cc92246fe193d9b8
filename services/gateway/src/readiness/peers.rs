//! The calls to other services that a readiness check needs, which return the gateway's own types.

mod batch;
mod encoded;
mod short_answers;
mod verdict_cache;

use std::time::Duration;

use bytes::Bytes;
use http::uri::PathAndQuery;
use time::OffsetDateTime;
use tongguan_access::Identity;
use tongguan_answer::CarAnswer;
use tongguan_api::destinations::v1 as destinations;
use tongguan_api::destinations::v1::destination_rules_client::DestinationRulesClient;
use tongguan_api::maintenance::v1 as maintenance;
use tongguan_api::maintenance::v1::maintenance_lookup_client::MaintenanceLookupClient;
use tongguan_api::registry::v1 as registry;
use tongguan_api::registry::v1::vehicle_registry_client::VehicleRegistryClient;
use tongguan_language::Language;
use tongguan_rpc::wire;
use tongguan_rpc::{Channel, PeerError};
use tongguan_vocabulary::{CN_EXPORT, ClockOffset, Tenant, Vin, evidence};
use tonic::Request;
use tonic::client::Grpc;
use tonic_prost::ProstCodec;

pub(crate) use self::encoded::{EncodedCarAnswer, encode_facts, prohibit_export};
use self::encoded::{RulesRequest, RulesResponse};
pub(crate) use self::short_answers::{BatchRuleResult, CarToEvaluate};
use self::verdict_cache::VerdictCache;
pub(crate) use self::verdict_cache::{RulesAnswer, RulesQuery};
use crate::peers::{Peers, call_with_timeout, fetch_rule_versions};
use crate::readiness::domain::{self, RuleDetailLevel};
use crate::rule_versions::RuleVersions;

/// Maximum size in bytes of an answer of the rules: 64 markets with every rule in two languages.
const MAX_RESPONSE_BYTES: usize = 32 * 1024 * 1024;

/// The verdict of the rules for one market.
pub(crate) type Verdict = domain::MarketVerdict<Bytes>;
/// A car as listed, with its consent as the maintenance lookup accepts it.
pub(crate) type Listing = domain::CarListing<maintenance::Consent>;
/// The answer for one car, with the full verdicts of the rules.
pub(crate) type CarReadiness = domain::Readiness<Bytes, EncodedCarAnswer>;

/// A seller's cost sheet, as the rules accept it.
pub(crate) type CostSheet = tongguan_api::common::v1::CostSheet;

/// The maintenance records of a car, and the time at which they were fetched.
pub(crate) type MaintenanceHistory = (evidence::Maintenance, Option<OffsetDateTime>);

/// Calls the other services, as the gateway and for one tenant.
#[derive(Clone)]
pub(crate) struct PeerClients {
    peers: Peers,
    identity: Identity,
    verdict_cache: VerdictCache,
}

impl PeerClients {
    pub(crate) fn new(peers: Peers, identity: Identity) -> Self {
        Self {
            peers,
            identity,
            verdict_cache: VerdictCache::new(),
        }
    }

    /// How far the tenant's clock is ahead; only a sandbox can move its clock.
    pub(crate) fn clock_offset(&self, tenant: &Tenant) -> ClockOffset {
        self.identity.shift(tenant)
    }

    pub(crate) async fn get_vehicle(
        &self,
        tenant: &Tenant,
        vin: Vin,
        timeout: Duration,
    ) -> Result<Option<evidence::Vehicle>, PeerError> {
        let message = registry::GetVehicleRequest {
            vin: vin.to_string(),
            as_of: None,
            tenant: String::new(),
        };

        let mut client = VehicleRegistryClient::new(self.peers.registry.clone());
        let call = client.get_vehicle(self.request_with_timeout(tenant, message, timeout));
        match call_with_timeout("registry", timeout, call).await {
            Ok(response) => Ok(Some(tongguan_cars::evidence::convert_vehicle(response))),
            Err(error) if error.is_not_found() => Ok(None),
            Err(error) => Err(error),
        }
    }

    /// Returns the inspection and the findings that a decision would use.
    pub(crate) async fn find_inspection(
        &self,
        tenant: &Tenant,
        vin: Vin,
        timeout: Duration,
    ) -> Result<Option<evidence::InspectionHistory>, PeerError> {
        let mut inspections = self.find_inspections(tenant, &[vin], timeout).await?;
        Ok(inspections.remove(&vin))
    }

    /// Asks the maintenance service for a car's repair records. The request includes the odometer readings in `gathered`, and
    /// the owner's consent from the listing.
    pub(crate) async fn look_up_maintenance_history(
        &self,
        tenant: &Tenant,
        listing: &Listing,
        gathered: &evidence::GatheredEvidence,
        timeout: Duration,
    ) -> Result<MaintenanceHistory, PeerError> {
        let mut message = tongguan_cars::evidence::build_history_request(gathered);
        message.vin = listing.vin.map_or_default(|vin| vin.to_string());
        message.consent.clone_from(&listing.consent);
        message.purpose = maintenance::Purpose::Sale.into();
        // The service must stop waiting for its own source in time to answer.
        message.wait = Some(timeout.mul_f64(0.8).into());
        if !listing.plate.is_empty() {
            message.plate.clone_from(&listing.plate);
        }

        let mut client = MaintenanceLookupClient::new(self.peers.maintenance.clone());
        let call = client.lookup_history(self.request_with_timeout(tenant, message, timeout));
        let history = call_with_timeout("maintenance", timeout, call).await?;

        let fetched = history.fetched_at.as_ref().and_then(wire::instant);
        Ok((tongguan_cars::evidence::convert_history(history), fetched))
    }

    /// Returns the verdicts of China's rule pack and of each market's pack, China's first. Each market is judged as the end of
    /// the trip. The rules record nothing, because this is a query and not a decision.
    pub(crate) async fn evaluate_rules(
        &self,
        query: RulesQuery,
        costs: Option<&CostSheet>,
        timeout: Duration,
    ) -> Result<RulesAnswer, PeerError> {
        // With the tag of a cached answer, the rules send nothing unless their packs have changed. Prices are never cached.
        let cached = match costs {
            Some(_) => None,
            None => self.verdict_cache.find(&query).await,
        };
        let message = RulesRequest {
            facts: query.facts.clone(),
            markets: markets_with_china_export_first(&query.markets),
            unrecorded: true,
            skip_ways: true,
            toward_each: true,
            all_rules: query.options.rule_detail == RuleDetailLevel::All,
            brief: query.options.rule_detail == RuleDetailLevel::IdsOnly,
            short: Some(destinations::ShortQuestion {
                language: language_code(query.options.language),
                vin_model_year: query.vin_model_year,
                wmi: query.wmi.clone(),
                only: query.options.short,
                costs: costs.cloned(),
            }),
            unless_packs: cached
                .as_ref()
                .map_or_default(|cached| cached.packs_tag.clone()),
            ..Default::default()
        };

        let response = self.call_evaluate(&query.tenant, message, timeout).await?;
        if let Some(cached) = cached.filter(|cached| cached.is_confirmed_by(&response)) {
            return Ok(cached.rules_answer.clone());
        }

        // Unless only the short answer was wanted, there must be a verdict for each market and one for China.
        let has_short_answer = query.options.short && response.answer.is_some();
        if !has_short_answer && response.verdicts.len() != query.markets.len() + 1 {
            return Err(PeerError::Incomplete {
                peer: "destinations",
                what: "a verdict for each market",
            });
        }

        if costs.is_some() {
            return Ok(RulesAnswer::from_response(response));
        }
        Ok(self
            .verdict_cache
            .convert_and_cache_if_repeated(query, response)
            .await)
    }

    /// Adds sentences to short answers that have only codes.
    pub(crate) async fn translate_answers_to_text(
        &self,
        tenant: &Tenant,
        answers: Vec<CarAnswer>,
        target_language: Language,
        timeout: Duration,
    ) -> Result<Vec<CarAnswer>, PeerError> {
        let count = answers.len();
        let message = destinations::RenderAnswersRequest {
            answers,
            language: language_code(Some(target_language)),
        };

        let mut client = self.rules_client();
        let request = self.request_with_timeout(tenant, message, timeout);
        let rendered =
            call_with_timeout("destinations", timeout, client.render_answers(request)).await?;

        if rendered.answers.len() == count {
            return Ok(rendered.answers);
        }
        Err(PeerError::Incomplete {
            peer: "destinations",
            what: "words for each answer",
        })
    }

    pub(crate) async fn fetch_rule_versions(
        &self,
        tenant: &Tenant,
        timeout: Duration,
    ) -> Result<RuleVersions, PeerError> {
        fetch_rule_versions(&self.peers, &self.identity, tenant, timeout).await
    }

    fn rules_client(&self) -> DestinationRulesClient<Channel> {
        DestinationRulesClient::new(self.peers.destinations.clone())
            .max_decoding_message_size(MAX_RESPONSE_BYTES)
    }

    async fn call_evaluate(
        &self,
        tenant: &Tenant,
        message: RulesRequest,
        timeout: Duration,
    ) -> Result<RulesResponse, PeerError> {
        let path = PathAndQuery::from_static("/tongguan.destinations.v1.DestinationRules/Evaluate");
        let request = self.request_with_timeout(tenant, message, timeout);
        let mut client = Grpc::new(self.peers.destinations.clone())
            .max_decoding_message_size(MAX_RESPONSE_BYTES);

        let call = async {
            client.ready().await?;
            client.unary(request, path, ProstCodec::default()).await
        };
        // Each future around this one would copy it.
        let response: RulesResponse =
            call_with_timeout("destinations", timeout, Box::pin(call)).await?;
        if !response.has_readable_verdicts() {
            return Err(PeerError::Incomplete {
                peer: "destinations",
                what: "readable verdicts",
            });
        }
        Ok(response)
    }

    fn request_with_timeout<M>(
        &self,
        tenant: &Tenant,
        message: M,
        timeout: Duration,
    ) -> Request<M> {
        let mut request = self.identity.request(tenant, message);
        request.set_timeout(timeout);
        request
    }
}

/// Adds China's own rules before those of the markets.
fn markets_with_china_export_first(markets: &[String]) -> Vec<String> {
    let china = std::iter::once(CN_EXPORT.to_owned());
    china.chain(markets.iter().cloned()).collect()
}

/// Returns the code of a language; empty if codes are enough.
fn language_code(language: Option<Language>) -> String {
    language.map_or("", Language::code).to_owned()
}
