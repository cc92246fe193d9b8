//! Event streams of the other services for the event log, without personal data such as actors, reasons or documents.

use futures::stream::BoxStream;
use futures::{StreamExt as _, TryStreamExt as _};
use serde_json::{Map, Value};
use time::OffsetDateTime;
use tongguan_access::Identity;
use tongguan_api::clearance::v1 as clearance;
use tongguan_api::clearance::v1::export_clearance_client::ExportClearanceClient;
use tongguan_api::registry::v1 as registry;
use tongguan_api::registry::v1::vehicle_registry_client::VehicleRegistryClient;
use tongguan_rpc::{PeerError, wire};
use tongguan_vocabulary::{StreamCursor, Tenant};

use crate::events::domain::{EventFeed, FeedEvent};
use crate::peers::Peers;

/// Opens the event streams of clearance and the registry.
#[derive(Clone)]
pub(crate) struct FeedClients {
    pub(crate) peers: Peers,
    pub(crate) identity: Identity,
}

impl FeedClients {
    /// Returns the events of the tenant's cases or vehicles after a resume token.
    pub(crate) async fn open_event_feed(
        &self,
        tenant: &Tenant,
        feed: EventFeed,
        after: StreamCursor,
    ) -> Result<BoxStream<'static, Result<FeedEvent, PeerError>>, PeerError> {
        match feed {
            EventFeed::Cases => {
                let to_error = |status| PeerError::from_status("clearance", &status);
                let message = clearance::WatchCasesRequest {
                    resume_token: after.token,
                    resume_event_id: after.event_id,
                    ..Default::default()
                };
                let request = self.identity.request(tenant, message);

                let mut client = ExportClearanceClient::new(self.peers.clearance.clone());
                let events = client.watch_cases(request).await.map_err(to_error)?;
                Ok(events
                    .into_inner()
                    .map_ok(decode_case_event)
                    .map_err(to_error)
                    .boxed())
            }
            EventFeed::Vehicles => {
                let to_error = |status| PeerError::from_status("registry", &status);
                let message = registry::WatchVehiclesRequest {
                    resume_token: after.token,
                    resume_event_id: after.event_id,
                };
                let request = self.identity.request(tenant, message);

                let mut client = VehicleRegistryClient::new(self.peers.registry.clone());
                let events = client.watch_vehicles(request).await.map_err(to_error)?;
                Ok(events
                    .into_inner()
                    .map_ok(decode_vehicle_event)
                    .map_err(to_error)
                    .boxed())
            }
            // The gateway writes these events itself.
            EventFeed::Jobs | EventFeed::Rules | EventFeed::Charges => {
                Ok(futures::stream::empty().boxed())
            }
        }
    }
}

fn decode_case_event(event: clearance::CaseEvent) -> FeedEvent {
    let mut data = Map::new();
    let state = event.state().as_str_name();
    data.insert("state".to_owned(), Value::from(state));
    data.insert("version".to_owned(), Value::from(event.version));
    if !event.certificate_id.is_empty() {
        // Holders of a certificate recognise its events by the id of the certificate.
        data.insert(
            "certificate".to_owned(),
            Value::from(event.certificate_id.as_str()),
        );
    }
    if event.certificate_state() != clearance::certificate::State::Unspecified {
        let state = event.certificate_state().as_str_name();
        data.insert("certificate_state".to_owned(), Value::from(state));
    }
    for (name, text) in [
        ("reference", event.reference),
        ("vin", event.vin),
        ("declaration", event.declaration_number),
    ] {
        if !text.is_empty() {
            data.insert(name.to_owned(), Value::from(text));
        }
    }

    FeedEvent {
        feed: EventFeed::Cases,
        version: event.version,
        kind: format!("case.{}", event.kind.to_lowercase()),
        subject: format!("cases/{}", event.case_id),
        at: truncate_to_micros(event.record_time.as_ref()),
        data,
        exporter: event.exporter,
        agent: event.agent,
        cursor: StreamCursor {
            token: event.resume_token,
            event_id: event.event_id,
        },
    }
}

fn decode_vehicle_event(event: registry::VehicleEvent) -> FeedEvent {
    let mut data = Map::new();
    data.insert("version".to_owned(), Value::from(event.version));
    data.insert("vin".to_owned(), Value::from(event.vin.as_str()));

    FeedEvent {
        feed: EventFeed::Vehicles,
        version: event.version,
        kind: format!("vehicle.{}", event.kind.to_lowercase()),
        subject: format!("vehicles/{}", event.vin),
        at: truncate_to_micros(event.record_time.as_ref()),
        data,
        exporter: event.exporter,
        agent: event.agent,
        cursor: StreamCursor {
            token: event.resume_token,
            event_id: event.event_id,
        },
    }
}

/// Rounds down to the microsecond, which is the precision of the database and of the event hash.
fn truncate_to_micros(time: Option<&pbjson_types::Timestamp>) -> OffsetDateTime {
    let at = time
        .and_then(wire::instant)
        .unwrap_or(OffsetDateTime::UNIX_EPOCH);
    at.truncate_to_microsecond()
}
