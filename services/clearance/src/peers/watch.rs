//! Event streams of the peers, and the rule packs in force.

use std::collections::BTreeMap;

use futures::stream::BoxStream;
use futures::{StreamExt as _, TryStreamExt as _};
use tongguan_api::destinations::v1 as destinations;
use tongguan_api::destinations::v1::destination_rules_client::DestinationRulesClient;
use tongguan_api::inspection::v1 as inspection;
use tongguan_api::inspection::v1::inspection_intake_client::InspectionIntakeClient;
use tongguan_api::maintenance::v1 as maintenance;
use tongguan_api::maintenance::v1::maintenance_lookup_client::MaintenanceLookupClient;
use tongguan_api::registry::v1 as registry;
use tongguan_api::registry::v1::vehicle_registry_client::VehicleRegistryClient;
use tongguan_cars::DATA_LOST_HEADER;
use tongguan_rpc::PeerError;
use tongguan_vocabulary::{StreamCursor, Tenant};

use super::{PeerClients, call_unless_silent, map_peer_error};
use crate::domain::cases::peer_events::{AffectedCases, PeerEventStream};

/// An event from a peer, and the cursor that resumes the stream after it.
pub(crate) struct PeerEvent {
    /// `None` if the event cannot affect any case yet.
    pub(crate) affected: Option<AffectedCases>,
    pub(crate) cursor: StreamCursor,
}

/// A market with its rule pack in force.
pub(crate) struct ActiveRulePack {
    pub(crate) market: String,
    pub(crate) digest: String,
    pub(crate) layers: Vec<String>,
    /// True if another version is confirmed for later. It judges the cars that arrive from then on.
    pub(crate) has_scheduled_version: bool,
}

/// The signs by which a loss of rule packs is noticed.
pub(crate) struct PublicationCount {
    /// How many publications were ever confirmed.
    pub(crate) confirmed: u64,
    /// True if the peer knows of a loss that is not acknowledged.
    pub(crate) has_lost_data: bool,
}

/// The events of a peer, from a position on.
pub(crate) struct OpenedStream {
    pub(crate) events: BoxStream<'static, Result<PeerEvent, PeerError>>,
    /// True if the peer has a loss on record that is not acknowledged.
    pub(crate) has_lost_data: bool,
}

impl PeerClients {
    /// Opens a peer's event stream after a resume token.
    pub(crate) async fn open_event_stream(
        &self,
        tenant: &Tenant,
        feed: PeerEventStream,
        after: StreamCursor,
    ) -> Result<OpenedStream, PeerError> {
        match feed {
            PeerEventStream::Vehicles => {
                let request = registry::WatchVehiclesRequest {
                    resume_token: after.token,
                    resume_event_id: after.event_id,
                };
                let mut client = VehicleRegistryClient::new(self.peers.registry.clone());
                let response = client
                    .watch_vehicles(self.identity.request(tenant, request))
                    .await
                    .map_err(map_peer_error("registry"))?;
                Ok(OpenedStream {
                    has_lost_data: response.metadata().contains_key(DATA_LOST_HEADER),
                    events: response
                        .into_inner()
                        .map_err(map_peer_error("registry"))
                        .map_ok(decode_vehicle_event)
                        .boxed(),
                })
            }
            PeerEventStream::Inspections => {
                let request = inspection::WatchInspectionsRequest {
                    resume_token: after.token,
                    resume_event_id: after.event_id,
                };
                let mut client = InspectionIntakeClient::new(self.peers.inspection.clone());
                let response = client
                    .watch_inspections(self.identity.request(tenant, request))
                    .await
                    .map_err(map_peer_error("inspection"))?;
                Ok(OpenedStream {
                    has_lost_data: response.metadata().contains_key(DATA_LOST_HEADER),
                    events: response
                        .into_inner()
                        .map_err(map_peer_error("inspection"))
                        .map_ok(decode_inspection_event)
                        .boxed(),
                })
            }
            PeerEventStream::Answers => {
                let request = maintenance::WatchAnswersRequest {
                    resume_token: after.token,
                };
                let mut client = MaintenanceLookupClient::new(self.peers.maintenance.clone());
                let response = client
                    .watch_answers(self.identity.request(tenant, request))
                    .await
                    .map_err(map_peer_error("maintenance"))?;
                Ok(OpenedStream {
                    has_lost_data: response.metadata().contains_key(DATA_LOST_HEADER),
                    events: response
                        .into_inner()
                        .map_err(map_peer_error("maintenance"))
                        .map_ok(decode_answer_event)
                        .boxed(),
                })
            }
        }
    }

    /// The rule packs in force, of every market.
    pub(crate) async fn packs_in_force(
        &self,
        tenant: &Tenant,
    ) -> Result<Vec<ActiveRulePack>, PeerError> {
        self.list_packs(tenant, false).await
    }

    /// The number of confirmed publications of rule packs.
    pub(crate) async fn count_publications(
        &self,
        tenant: &Tenant,
    ) -> Result<PublicationCount, PeerError> {
        let request = destinations::ListMarketsRequest {
            page_size: 1,
            skip_words: true,
            count_publications: true,
            ..Default::default()
        };
        let page = DestinationRulesClient::new(self.peers.destinations.clone())
            .list_markets(self.build_request(tenant, request, self.timeout))
            .await
            .map_err(map_peer_error("destinations"))?;
        let page = page.into_inner();
        Ok(PublicationCount {
            confirmed: page.confirmed_publications(),
            has_lost_data: page.has_lost_data,
        })
    }

    /// Lists the packs in force. With `bypass_cache`, also one that another replica of the peer published a moment ago.
    pub(crate) async fn list_packs(
        &self,
        tenant: &Tenant,
        bypass_cache: bool,
    ) -> Result<Vec<ActiveRulePack>, PeerError> {
        let mut client = DestinationRulesClient::new(self.peers.destinations.clone());
        let mut packs = Vec::new();
        let mut page_token = String::new();

        loop {
            let request = destinations::ListMarketsRequest {
                page_size: 200,
                page_token,
                skip_words: true,
                latest: bypass_cache,
                count_publications: false,
            };
            let call = client.list_markets(self.build_request(tenant, request, self.timeout));
            let page = call_unless_silent("destinations", call).await?.into_inner();

            packs.extend(page.markets.into_iter().map(|market| ActiveRulePack {
                has_scheduled_version: market.scheduled.is_some(),
                digest: market.pack.map_or_default(|pack| pack.digest),
                market: market.market,
                layers: market.layers,
            }));

            page_token = page.next_page_token;
            if page_token.is_empty() {
                return Ok(packs);
            }
        }
    }

    /// The digests of the rule pack versions that take effect later, joined into one text for each market.
    pub(crate) async fn scheduled_pack_digests_by_market(
        &self,
        tenant: &Tenant,
    ) -> Result<BTreeMap<String, String>, PeerError> {
        let mut client = DestinationRulesClient::new(self.peers.destinations.clone());
        let mut by_market: BTreeMap<String, String> = BTreeMap::new();
        let mut page_token = String::new();

        loop {
            let request = destinations::ListPublicationsRequest {
                state: destinations::PublicationState::Scheduled.into(),
                page_size: 200,
                page_token,
                ..Default::default()
            };
            let request = self.build_request(tenant, request, self.timeout);
            let page = client
                .list_publications(request)
                .await
                .map_err(map_peer_error("destinations"))?
                .into_inner();

            for pack in page
                .publications
                .into_iter()
                .filter_map(|publication| publication.pack)
            {
                let digests = by_market.entry(pack.market).or_default();
                digests.extend([" ", &pack.digest]);
            }

            page_token = page.next_page_token;
            if page_token.is_empty() {
                return Ok(by_market);
            }
        }
    }
}

/// Converts a registry event. A registration affects no case, because cases are decided only for registered vehicles.
fn decode_vehicle_event(event: registry::VehicleEvent) -> PeerEvent {
    PeerEvent {
        affected: (event.kind != "REGISTERED").then_some(AffectedCases::Vin(event.vin)),
        cursor: StreamCursor {
            token: event.resume_token,
            event_id: event.event_id,
        },
    }
}

/// Converts an inspection event. Events about an inspection body affect all cases, except the registration of a new body.
fn decode_inspection_event(event: inspection::InspectionEvent) -> PeerEvent {
    PeerEvent {
        affected: match (event.kind.as_str(), event.vin.is_empty()) {
            ("BODY_REGISTERED", _) => None,
            (_, true) => Some(AffectedCases::All),
            (_, false) => Some(AffectedCases::Vin(event.vin)),
        },
        cursor: StreamCursor {
            token: event.resume_token,
            event_id: event.event_id,
        },
    }
}

/// Converts an event of the maintenance service. An answer that was erased affects no case.
fn decode_answer_event(event: maintenance::AnswerEvent) -> PeerEvent {
    PeerEvent {
        affected: (!event.vin.is_empty()).then_some(AffectedCases::Vin(event.vin)),
        cursor: StreamCursor {
            token: event.resume_token,
            ..StreamCursor::default()
        },
    }
}
