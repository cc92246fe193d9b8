//! Batch calls to the other services, each about many cars.

use std::collections::{HashMap, HashSet};
use std::time::Duration;

use futures::TryFutureExt as _;
use futures::future::join_all;
use tongguan_api::clearance::v1::BatchFindExitsRequest;
use tongguan_api::clearance::v1::export_clearance_client::ExportClearanceClient;
use tongguan_api::destinations::v1 as destinations;
use tongguan_api::inspection::v1 as inspection;
use tongguan_api::inspection::v1::inspection_intake_client::InspectionIntakeClient;
use tongguan_api::registry::v1 as registry;
use tongguan_api::registry::v1::vehicle_registry_client::VehicleRegistryClient;
use tongguan_rpc::PeerError;
use tongguan_vocabulary::{Tenant, Vin, evidence};
use tonic::Response;

use super::encoded::{RulesRequest, encode_facts, read_verdict};
use super::short_answers::{BatchRuleResult, CarToEvaluate, ShortRequest, fetch_short_answers};
use super::{CostSheet, MAX_RESPONSE_BYTES, PeerClients, Verdict, markets_with_china_export_first};
use crate::peers::call_with_timeout;
use crate::readiness::domain::Facts;

/// Cars per message to the rules, which judge several messages in parallel.
const CARS_PER_MESSAGE: usize = 64;

impl PeerClients {
    /// Returns the vehicles that the registry knows, for at most 1,000 VINs.
    pub(crate) async fn get_vehicles(
        &self,
        tenant: &Tenant,
        vins: &[Vin],
        timeout: Duration,
    ) -> Result<HashMap<Vin, evidence::Vehicle>, PeerError> {
        if vins.is_empty() {
            return Ok(HashMap::new());
        }

        let request = registry::BatchGetVehiclesRequest {
            vins: vins.iter().map(ToString::to_string).collect(),
            only_listed: false,
        };
        let mut client = VehicleRegistryClient::new(self.peers.registry.clone())
            .max_decoding_message_size(MAX_RESPONSE_BYTES);
        let call = client.batch_get_vehicles(self.request_with_timeout(tenant, request, timeout));
        let response = call_with_timeout("registry", timeout, call).await?;

        Ok(vins
            .iter()
            .zip(response.results)
            .filter_map(|(vin, result)| {
                Some((
                    *vin,
                    tongguan_cars::evidence::convert_vehicle(result.vehicle?),
                ))
            })
            .collect())
    }

    /// Returns the inspections and findings that decisions would use, for at most 500 VINs.
    pub(crate) async fn find_inspections(
        &self,
        tenant: &Tenant,
        vins: &[Vin],
        timeout: Duration,
    ) -> Result<HashMap<Vin, evidence::InspectionHistory>, PeerError> {
        if vins.is_empty() {
            return Ok(HashMap::new());
        }

        let request = inspection::BatchFindInspectionsRequest {
            vins: vins.iter().map(ToString::to_string).collect(),
        };
        let mut client = InspectionIntakeClient::new(self.peers.inspection.clone())
            .max_decoding_message_size(MAX_RESPONSE_BYTES);
        let call =
            client.batch_find_inspections(self.request_with_timeout(tenant, request, timeout));
        let response = call_with_timeout("inspection", timeout, call).await?;
        if response.results.len() != vins.len() {
            return Err(PeerError::Incomplete {
                peer: "inspection",
                what: "a result for each vehicle",
            });
        }

        Ok(vins
            .iter()
            .zip(response.results)
            .map(|(vin, result)| {
                (
                    *vin,
                    tongguan_cars::evidence::convert_inspection_history(result),
                )
            })
            .collect())
    }

    /// Returns those of at most 1,000 vehicles that have left China.
    pub(crate) async fn find_exits(
        &self,
        tenant: &Tenant,
        vins: &[Vin],
        timeout: Duration,
    ) -> Result<HashSet<Vin>, PeerError> {
        if vins.is_empty() {
            return Ok(HashSet::new());
        }

        let vins = vins.iter().map(ToString::to_string).collect();
        let request = self.request_with_timeout(tenant, BatchFindExitsRequest { vins }, timeout);
        let mut client = ExportClearanceClient::new(self.peers.clearance.clone());

        match call_with_timeout("clearance", timeout, client.batch_find_exits(request)).await {
            Ok(response) => Ok(response
                .vins
                .iter()
                .filter_map(|vin| vin.parse().ok())
                .collect()),
            Err(error) if error.is_not_installed() => Ok(HashSet::new()),
            Err(error) => Err(error),
        }
    }

    /// Returns the answer of the rules for each car. It is `None` if the rules refuse the car.
    pub(crate) async fn evaluate_cars_for_markets(
        &self,
        tenant: &Tenant,
        cars: Vec<CarToEvaluate>,
        markets: &[String],
        costs: Option<&CostSheet>,
        timeout: Duration,
    ) -> Result<Vec<Option<BatchRuleResult>>, PeerError> {
        let count = cars.len();
        let mut items = cars.into_iter().peekable();
        let mut batches = Vec::with_capacity(count.div_ceil(CARS_PER_MESSAGE));
        while items.peek().is_some() {
            batches.push(ShortRequest {
                items: items.by_ref().take(CARS_PER_MESSAGE).collect(),
                markets: markets_with_china_export_first(markets),
                short: true,
                costs: costs.cloned(),
            });
        }

        let request = self.request_with_timeout(tenant, futures::stream::iter(batches), timeout);
        let call =
            fetch_short_answers(self.peers.destinations.clone(), request).map_ok(Response::new);
        let rows = call_with_timeout("destinations", timeout, call).await?;

        if rows.len() == count {
            return Ok(rows);
        }
        Err(PeerError::Incomplete {
            peer: "destinations",
            what: "a row for each car",
        })
    }

    /// Fails if the rules do not know one of these markets. Other errors, such as an outage, are ignored.
    pub(crate) async fn ensure_markets_have_rules(
        &self,
        tenant: &Tenant,
        markets: &[String],
        timeout: Duration,
    ) -> Result<(), PeerError> {
        let calls =
            markets.iter().cloned().map(|market| {
                let request = self.request_with_timeout(
                    tenant,
                    destinations::GetMarketRequest { market },
                    timeout,
                );
                let mut client = self.rules_client();
                async move {
                    call_with_timeout("destinations", timeout, client.get_market(request)).await
                }
            });

        join_all(calls)
            .await
            .into_iter()
            .filter_map(Result::err)
            .find(PeerError::is_not_found)
            .map_or(Ok(()), Err)
    }

    /// Evaluates a car again with the exact versions of the rule packs that `pack_digests` name. Returns China's verdict first,
    /// then one for each market.
    pub(crate) async fn evaluate_with_pinned_rule_packs(
        &self,
        tenant: &Tenant,
        facts: &Facts,
        markets: &[String],
        pack_digests: Vec<String>,
        timeout: Duration,
    ) -> Result<Vec<Verdict>, PeerError> {
        let message = RulesRequest {
            facts: encode_facts(facts),
            markets: markets_with_china_export_first(markets),
            pack_digests,
            unrecorded: true,
            skip_ways: true,
            toward_each: true,
            brief: true,
            ..Default::default()
        };

        let response = self.call_evaluate(tenant, message, timeout).await?;

        Ok(response.verdicts.into_iter().map(read_verdict).collect())
    }
}
