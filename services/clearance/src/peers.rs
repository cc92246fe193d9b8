//! Client of the peer services, which converts their responses to clearance's own types.

mod export_bans;
mod level_facts;
mod mandates;
mod repair_records;
mod responses;
mod rule_texts;
mod silent;
mod trade;
mod watch;

use std::time::Duration;

use tongguan_access::{Access, Identity};
use tongguan_api::destinations::v1 as destinations;
use tongguan_api::destinations::v1::destination_rules_client::DestinationRulesClient;
use tongguan_api::inspection::v1 as inspection;
use tongguan_api::inspection::v1::inspection_intake_client::InspectionIntakeClient;
use tongguan_api::registry::v1 as registry;
use tongguan_api::registry::v1::vehicle_registry_client::VehicleRegistryClient;
use tongguan_cars::evidence;
use tongguan_rpc::{Channel, PeerError, wire};
use tongguan_vocabulary::{CN_EXPORT, Tenant, Vin};
use tonic::{Code, Request, Status};

pub(crate) use repair_records::CarToLookUp;
pub(crate) use silent::SilentPeers;
use silent::call_unless_silent;
pub(crate) use trade::ChargeEstimate;
pub(crate) use watch::{ActiveRulePack, PeerEvent};

use crate::config::Config;
use crate::domain::cases::Case;
use crate::domain::cases::evidence::{
    FactMap, InspectionHistory, MarketVerdict, RulesEvaluation, VehicleEvidence,
};
use crate::manufacturers::Manufacturers;

/// Largest response about many vehicles, bytes.
const MAX_RESPONSE_BYTES: usize = 16 * 1024 * 1024;

/// Channels to the peer services. Each service runs in this process or behind a socket.
#[derive(Clone)]
pub struct Peers {
    /// The vehicle registry.
    pub registry: Channel,
    /// The inspection intake.
    pub inspection: Channel,
    /// The maintenance lookup.
    pub maintenance: Channel,
    /// The destination rules.
    pub destinations: Channel,
}

/// Calls the peer services with clearance's own identity, for one tenant per call.
#[derive(Clone)]
pub(crate) struct PeerClients {
    peers: Peers,
    identity: Identity,
    timeout: Duration,
    maintenance_wait: Duration,
    manufacturers: Manufacturers,
    condition_texts: rule_texts::ConditionTexts,
}

impl PeerClients {
    pub(crate) fn new(
        config: &Config,
        manufacturers: Manufacturers,
        peers: Peers,
        access: &Access,
    ) -> Self {
        let scopes = [
            "registry.read",
            "inspection.read",
            "maintenance.read",
            "destinations.read",
        ];
        Self {
            peers,
            identity: Identity::new(access, "clearance", &scopes),
            timeout: Duration::from_millis(config.peer_timeout_ms),
            maintenance_wait: Duration::from_millis(config.maintenance_wait_ms.into()),
            manufacturers,
            condition_texts: rule_texts::ConditionTexts::default(),
        }
    }

    /// The identity of clearance, which also knows the clock offsets of sandboxes.
    pub(crate) fn identity(&self) -> &Identity {
        &self.identity
    }

    pub(crate) async fn get_vehicle(
        &self,
        tenant: &Tenant,
        vin: Vin,
    ) -> Result<Option<VehicleEvidence>, PeerError> {
        Ok(self.get_vehicles(tenant, &[vin]).await?.pop().flatten())
    }

    /// Vehicles as the registry knows them, in the order of `vins`.
    pub(crate) async fn get_vehicles(
        &self,
        tenant: &Tenant,
        vins: &[Vin],
    ) -> Result<Vec<Option<VehicleEvidence>>, PeerError> {
        let peer = "registry";
        let request = registry::BatchGetVehiclesRequest {
            vins: vins.iter().map(Vin::to_string).collect(),
            only_listed: false,
        };

        let mut client = VehicleRegistryClient::new(self.peers.registry.clone())
            .max_decoding_message_size(MAX_RESPONSE_BYTES);
        let call = client.batch_get_vehicles(self.build_request(tenant, request, self.timeout));
        let response = call_unless_silent(peer, call).await?;

        let results = response.into_inner().results.into_iter().map(|result| {
            match (result.vehicle, result.problem) {
                (Some(vehicle), _) => {
                    let mut vehicle = evidence::convert_vehicle(vehicle);
                    vehicle.manufacturer_listed =
                        self.manufacturers.is_listed(&vehicle.manufacturer);
                    Ok(Some(vehicle))
                }
                (None, Some(problem)) if Code::from_i32(problem.code) == Code::NotFound => Ok(None),
                _ => Err(PeerError::Unavailable { peer }),
            }
        });
        collect_one_result_per_vin(peer, vins, results)
    }

    /// The newest current inspection, and the findings about the car.
    pub(crate) async fn find_inspection(
        &self,
        tenant: &Tenant,
        vin: Vin,
    ) -> Result<InspectionHistory, PeerError> {
        Ok(self
            .find_inspections(tenant, &[vin])
            .await?
            .pop()
            .unwrap_or_default())
    }

    /// The newest current inspection of each vehicle and the findings about it, in the order of `vins`.
    pub(crate) async fn find_inspections(
        &self,
        tenant: &Tenant,
        vins: &[Vin],
    ) -> Result<Vec<InspectionHistory>, PeerError> {
        let peer = "inspection";
        let request = inspection::BatchFindInspectionsRequest {
            vins: vins.iter().map(Vin::to_string).collect(),
        };

        let mut client = InspectionIntakeClient::new(self.peers.inspection.clone())
            .max_decoding_message_size(MAX_RESPONSE_BYTES);
        let call = client.batch_find_inspections(self.build_request(tenant, request, self.timeout));
        let response = call_unless_silent(peer, call).await?;

        let results =
            response
                .into_inner()
                .results
                .into_iter()
                .map(|result| match result.problem {
                    None => Ok(evidence::convert_inspection_history(result)),
                    Some(_) => Err(PeerError::Unavailable { peer }),
                });
        collect_one_result_per_vin(peer, vins, results)
    }

    /// Evaluates the facts with the rule packs of China and the destination. The verdicts have codes, but no texts.
    pub(crate) async fn evaluate_case(
        &self,
        tenant: &Tenant,
        facts: &FactMap,
        case: &Case,
    ) -> Result<RulesEvaluation, PeerError> {
        let build_message = || destinations::EvaluateRequest {
            case_id: case.id.to_string(),
            skip_words: true,
            ..build_evaluate_request(facts, case)
        };
        self.request_evaluation(tenant, build_message).await
    }

    /// Evaluates facts only for a comparison: the rules service records no decision and sends no rule texts.
    pub(crate) async fn evaluate_without_recording(
        &self,
        tenant: &Tenant,
        facts: &FactMap,
        case: &Case,
    ) -> Result<RulesEvaluation, PeerError> {
        let build_message = || destinations::EvaluateRequest {
            skip_words: true,
            unrecorded: true,
            ..build_evaluate_request(facts, case)
        };
        self.request_evaluation(tenant, build_message).await
    }

    /// Evaluates facts with the named rule packs, which the answering replica may not have loaded yet. The rules service records
    /// no decision. With `all_rules`, the verdicts also name the rules that are met.
    pub(crate) async fn evaluate_with_packs(
        &self,
        tenant: &Tenant,
        facts: &FactMap,
        case: &Case,
        pack_digests: &[String],
        all_rules: bool,
    ) -> Result<RulesEvaluation, PeerError> {
        let build_message = || destinations::EvaluateRequest {
            pack_digests: pack_digests.to_vec(),
            all_rules,
            unrecorded: true,
            ..build_evaluate_request(facts, case)
        };
        self.request_evaluation(tenant, build_message).await
    }

    /// Calls the rules service. If it rejects the facts or the market, that is a result for the exporter to correct, not an
    /// error.
    async fn request_evaluation(
        &self,
        tenant: &Tenant,
        build_message: impl Fn() -> destinations::EvaluateRequest + Send + Sync,
    ) -> Result<RulesEvaluation, PeerError> {
        match self.call_evaluate(tenant, build_message).await {
            Ok(verdicts) => Ok(RulesEvaluation::Verdicts(verdicts)),
            Err(status)
                if matches!(
                    status.code(),
                    Code::InvalidArgument | Code::NotFound | Code::FailedPrecondition
                ) =>
            {
                Ok(responses::decode_refusal(&status))
            }
            Err(status) => Err(PeerError::from_status("destinations", &status)),
        }
    }

    /// Sends one Evaluate request. If an older rules service does not know the facts about source levels, retries without them.
    /// The message is then built again, which saves a copy of all facts in every other call.
    async fn call_evaluate(
        &self,
        tenant: &Tenant,
        build_message: impl Fn() -> destinations::EvaluateRequest + Send + Sync,
    ) -> Result<Vec<MarketVerdict>, Status> {
        let mut client = DestinationRulesClient::new(self.peers.destinations.clone());
        let mut response = client
            .evaluate(self.build_request(tenant, build_message(), self.timeout))
            .await;

        if response
            .as_ref()
            .is_err_and(level_facts::are_source_level_facts_rejected)
        {
            let request = level_facts::without_source_level_facts(build_message());
            response = client
                .evaluate(self.build_request(tenant, request, self.timeout))
                .await;
        }

        let verdicts = response?.into_inner().verdicts;
        Ok(verdicts
            .into_iter()
            .map(responses::decode_verdict)
            .collect())
    }

    fn build_request<M>(&self, tenant: &Tenant, message: M, timeout: Duration) -> Request<M> {
        let mut request = self.identity.request(tenant, message);
        request.set_timeout(timeout);
        request
    }
}

fn build_evaluate_request(facts: &FactMap, case: &Case) -> destinations::EvaluateRequest {
    destinations::EvaluateRequest {
        facts: Some(wire::object(facts)),
        markets: vec![CN_EXPORT.to_owned(), case.destination.to_string()],
        skip_ways: true,
        ..Default::default()
    }
}

/// Returns the peer's answer. If the call failed, adds the peer to `unreachable` and returns the default value.
pub(crate) fn default_on_outage<T: Default>(
    answer: Result<T, PeerError>,
    peer: &'static str,
    unreachable: &mut Vec<&'static str>,
) -> T {
    answer.unwrap_or_else(|error| {
        tracing::warn!(%error, peer, "a car is shown without the answer of a peer");
        if !unreachable.contains(&peer) {
            unreachable.push(peer);
        }
        T::default()
    })
}

fn map_peer_error(peer: &'static str) -> impl Fn(Status) -> PeerError {
    move |status| PeerError::from_status(peer, &status)
}

/// Returns one result per vehicle, or an error if any is missing.
fn collect_one_result_per_vin<T>(
    peer: &'static str,
    vins: &[Vin],
    results: impl Iterator<Item = Result<T, PeerError>>,
) -> Result<Vec<T>, PeerError> {
    let results: Vec<T> = results.collect::<Result<_, _>>()?;
    if results.len() == vins.len() {
        Ok(results)
    } else {
        let what = "an answer for each vehicle";
        Err(PeerError::Incomplete { peer, what })
    }
}

/// The error with which a licensed case waits while the database is held back.
pub(crate) fn hold_error(hold: &crate::Error) -> PeerError {
    issuer_refusal(hold.to_string())
}

/// The error with which a licensed case waits while its last day has passed only by a jump of the clock.
pub(crate) fn clock_jump_error() -> PeerError {
    issuer_refusal(
        "the computer's clock has jumped past this car's last day; check the date".to_owned(),
    )
}

fn issuer_refusal(message: String) -> PeerError {
    PeerError::Refused {
        peer: "issuer",
        code: Code::FailedPrecondition,
        reason: String::new(),
        message,
        details: Box::default(),
    }
}
