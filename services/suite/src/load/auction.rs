//! Auction day: marketplaces check whether each listing may leave, with a peak when the hammer falls.

use std::time::{Duration, Instant};

use tongguan_access::Role as Actor;
use tongguan_api::gateway::v1 as gateway;
use tongguan_api::gateway::v1::export_readiness_client::ExportReadinessClient;
use tongguan_api::registry::v1 as registry;
use tongguan_api::registry::v1::vehicle_registry_client::VehicleRegistryClient;
use tongguan_rpc::Channel;
use tonic::Code;

use super::fleet::Fleet;
use super::open_loop::{self, CallSchedule};
use super::target::{LoadTarget, total_cpu};
use super::variation::vary_facts;
use super::{
    Baseline, LoadError, ProgressCallback, ScenarioResult, mint_token, preparation_error,
    response_or_code, service_channel,
};
use crate::client::{long_request, with_bearer};

/// Vehicles per message.
const VEHICLES_PER_MESSAGE: u32 = 200;
/// Time limit for a useful answer; a later one comes after the bid.
const LATENCY_LIMIT: Duration = Duration::from_millis(500);
/// Minimum number of calls over which the cost of a bare call is measured.
const BASELINE_CALLS: u32 = 2_000;
/// CPU time is counted in ticks of 10 ms, so a shorter measurement would be inaccurate.
const MIN_BASELINE_TIME: Duration = Duration::from_millis(500);

/// Registers `listing_count` cars, then checks them according to the schedule.
pub async fn run_auction_scenario(
    target: &LoadTarget,
    fleet: &Fleet,
    listing_count: u32,
    schedule: &CallSchedule,
    progress: ProgressCallback<'_>,
) -> Result<ScenarioResult, LoadError> {
    let registry = service_channel(target, "tongguan.registry.v1.VehicleRegistry")?;
    let readiness = service_channel(target, "tongguan.gateway.v1.ExportReadiness")?;
    let token = mint_token(target, Actor::MarketplaceAgent)?;
    let vins = register_listings(
        &registry,
        &token,
        fleet,
        listing_count.max(1),
        CarFacts::OfSample,
    )
    .await?;
    let baseline = measure_cpu_per_trivial_call(target, &registry, &token, &vins[0]).await?;

    let client = ExportReadinessClient::new(readiness);
    let usage_before = target.current_usage();
    let check_listing = |number: u32| {
        let mut client = client.clone();
        let vin = vins[number as usize % vins.len()].clone();
        let request = gateway::CheckReadinessRequest {
            listing: Some(gateway::Listing {
                vin,
                ..Default::default()
            }),
            markets: ["KZ", "AE", "RU"].map(str::to_owned).to_vec(),
            ..Default::default()
        };
        let request = with_bearer(&token, request);
        async move {
            let readiness = response_or_code(client.check_readiness(request).await)?;
            let has_all_sources = readiness.unreachable.is_empty();
            if has_all_sources {
                Ok(())
            } else {
                Err(Code::Unavailable)
            }
        }
    };
    let calls =
        open_loop::send_scheduled_calls(schedule, LATENCY_LIMIT, progress, check_listing).await?;

    let processes = target.usage_since(&usage_before);
    let call_count: u64 = calls.answers.values().sum();
    let cpu_per_call = total_cpu(&processes).div_f64(call_count.max(1) as f64);
    let description = "CPU of a call that needs no other service (DecodeVin)";
    Ok(calls.into_scenario_result(
        processes,
        Baseline::new(description, baseline, cpu_per_call),
    ))
}

/// Cars with the same facts share their verdicts in the gateway's cache.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum CarFacts {
    OfSample,
    Varied,
}

/// Registers the cars of the scenario, and returns their VINs.
pub(super) async fn register_listings(
    registry: &Channel,
    token: &str,
    fleet: &Fleet,
    listing_count: u32,
    facts: CarFacts,
) -> Result<Vec<String>, LoadError> {
    let mut client = VehicleRegistryClient::new(registry.clone());
    let mut vins = Vec::with_capacity(listing_count as usize);

    for first in (0..listing_count).step_by(VEHICLES_PER_MESSAGE as usize) {
        let numbers = first..listing_count.min(first + VEHICLES_PER_MESSAGE);
        let cars: Vec<_> = numbers
            .map(|number| {
                let mut car = fleet.generate_car(fleet.model_index_for_group(number), number);
                if facts == CarFacts::Varied {
                    vary_facts(&mut car, number);
                }
                car
            })
            .collect();
        vins.extend(cars.iter().map(|car| car.vehicle.vin.clone()));

        let request = registry::BatchRegisterVehiclesRequest {
            request_id: format!("listed-{first}"),
            vehicles: cars.into_iter().map(|car| car.vehicle).collect(),
            known: Vec::new(),
        };
        client
            .batch_register_vehicles(long_request(token, request))
            .await
            .map_err(preparation_error)?;
    }
    Ok(vins)
}

/// CPU time of a call through the same channel that needs no database and no peer.
async fn measure_cpu_per_trivial_call(
    target: &LoadTarget,
    registry: &Channel,
    token: &str,
    vin: &str,
) -> Result<Duration, LoadError> {
    let mut client = VehicleRegistryClient::new(registry.clone());
    let usage_before = target.current_usage();
    let started_at = Instant::now();
    let mut calls = 0;

    while calls < BASELINE_CALLS || started_at.elapsed() < MIN_BASELINE_TIME {
        let request = registry::DecodeVinRequest {
            text: vin.to_owned(),
            ..Default::default()
        };
        client
            .decode_vin(with_bearer(token, request))
            .await
            .map_err(preparation_error)?;
        calls += 1;
    }
    Ok(total_cpu(&target.usage_since(&usage_before)).div_f64(f64::from(calls)))
}
