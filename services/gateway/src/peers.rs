//! The channels to the other services, and what the features' clients of them share.

use std::time::Duration;

use tongguan_access::{Access, Identity};
use tongguan_api::destinations::v1 as destinations;
use tongguan_api::destinations::v1::destination_rules_client::DestinationRulesClient;
use tongguan_rpc::{Channel, PeerError};
use tongguan_vocabulary::Tenant;
use tonic::{Response, Status};

use crate::rule_versions::{ContentVersion, MarketVersions, RuleVersions, VersionSchedule};

/// The services that the gateway calls. Each is in this process or behind a socket.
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
    /// The export clearance.
    pub clearance: Channel,
}

/// Returns the identity with which the gateway reads from the other services.
pub(crate) fn reading_identity(access: &Access) -> Identity {
    let scopes = [
        "registry.read",
        "inspection.read",
        "maintenance.read",
        "destinations.read",
        "clearance.read",
    ];
    Identity::new(access, "gateway", &scopes)
}

/// Waits for the answer until the time is over, because a slow service must not delay the others.
pub(crate) async fn call_with_timeout<M>(
    peer: &'static str,
    timeout: Duration,
    call: impl Future<Output = Result<Response<M>, Status>>,
) -> Result<M, PeerError> {
    match tokio::time::timeout(timeout, call).await {
        Ok(response) => response
            .map(Response::into_inner)
            .map_err(|status| PeerError::from_status(peer, &status)),
        Err(_) => Err(PeerError::Unavailable { peer }),
    }
}

/// Asks destinations for the newest versions. They are the same for all tenants, except for a sandbox whose clock is ahead.
pub(crate) async fn fetch_rule_versions(
    peers: &Peers,
    identity: &Identity,
    tenant: &Tenant,
    timeout: Duration,
) -> Result<RuleVersions, PeerError> {
    let mut request = identity.request(tenant, destinations::GetRuleVersionsRequest {});
    request.set_timeout(timeout);
    let mut client = DestinationRulesClient::new(peers.destinations.clone());
    let response =
        call_with_timeout("destinations", timeout, client.get_rule_versions(request)).await?;
    if response.rates_digest.is_empty() {
        return Err(PeerError::Incomplete {
            peer: "destinations",
            what: "the versions of its rules",
        });
    }

    let markets = response.markets.into_iter().map(|market| {
        let versions = MarketVersions {
            rules: decode_schedule(market.rules.unwrap_or_default()),
            tariff: decode_schedule(market.tariff.unwrap_or_default()),
        };
        (market.market, versions)
    });
    Ok(RuleVersions {
        markets: markets.collect(),
        rates_digest: response.rates_digest,
        propagation_time: Duration::from_secs(response.refresh_seconds.into()),
    })
}

fn decode_schedule(versions: destinations::PackVersions) -> VersionSchedule {
    let decode = |pack: destinations::PackRef| ContentVersion {
        number: pack.version,
        digest: pack.digest,
    };

    VersionSchedule {
        in_force: versions.in_force.map(decode),
        scheduled: versions.scheduled.into_iter().map(decode).collect(),
    }
}
