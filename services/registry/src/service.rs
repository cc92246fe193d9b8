//! Use cases of the registry: reads, and code shared by all writes.

mod bulk;
mod owners;
mod writes;

use std::sync::Arc;

use serde::Serialize;
use time::OffsetDateTime;
use tongguan_access::Caller;
use tongguan_rpc::{PageToken, Tasks};
use tongguan_storage::{IdempotentRequest, StreamWatch};
use tongguan_vocabulary::{PartialDate, Vin, World, day_in_china};

use crate::domain::{
    Change, Decoded, MakerRow, Mark, Notice, Permissions, Prohibition, SUPERVISE, Scrapping,
    ScrappingTable, Vehicle, decode, notices,
};
use crate::error::Error;
use crate::store::{Entry, Event, Filter, Store};

pub(crate) use bulk::{Batch, Imported, NewVehicle, RowAnswer};
pub(crate) use owners::OwnerRead;
pub(crate) use writes::Amendment;

/// A vehicle with the data derived from it.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct View {
    pub(crate) vehicle: Vehicle,
    pub(crate) prohibitions: Vec<Prohibition>,
    pub(crate) scrapping: Scrapping,
    pub(crate) notices: Vec<Notice>,
    pub(crate) identities: Vec<Mark>,
}

/// Idempotency key, expected etag, reason and document of a change.
#[derive(Debug, Clone, Default)]
pub(crate) struct ChangeMetadata {
    pub(crate) request_id: String,
    pub(crate) etag: String,
    pub(crate) reason: String,
    pub(crate) document: String,
}

/// The vehicle, the metadata and the change of a request.
pub(crate) type ChangeRequest = (Vin, ChangeMetadata, Change);

impl From<&Caller> for Permissions {
    fn from(caller: &Caller) -> Self {
        Self {
            exporter: caller.single_exporter().map(str::to_owned),
            supervises: caller.scopes.allows(SUPERVISE),
        }
    }
}

/// The registry.
#[derive(Clone)]
pub(crate) struct Service {
    store: Store,
    /// Wakes watching clients when events are added.
    pub(crate) growth: StreamWatch,
    world: World,
    pub(crate) tasks: Tasks,
    scrapping: Arc<ScrappingTable>,
    makers: Arc<Vec<MakerRow>>,
}

impl Service {
    pub(crate) fn new(
        store: Store,
        growth: StreamWatch,
        world: World,
        tasks: Tasks,
    ) -> Result<Self, Error> {
        let damaged = |table| move |source| Error::Table { table, source };
        let scrapping = serde_json::from_str(include_str!("../data/scrapping.json"))
            .map_err(damaged("scrapping.json"))?;
        let makers =
            serde_json::from_str(include_str!("../data/wmi.json")).map_err(damaged("wmi.json"))?;
        Ok(Self {
            store,
            growth,
            world,
            tasks,
            scrapping: Arc::new(scrapping),
            makers: Arc::new(makers),
        })
    }

    /// Reads a vehicle, now or as it was known at `as_of`.
    pub(crate) async fn get(
        &self,
        caller: &Caller,
        vin: Vin,
        as_of: Option<OffsetDateTime>,
    ) -> Result<View, Error> {
        let found = self.store.find(&caller.tenant, vin, as_of).await?;
        let at = as_of.unwrap_or_else(|| self.world.clock.now());
        found
            .map(|vehicle| self.view(vehicle, at))
            .ok_or(Error::VehicleNotFound(vin))
    }

    /// Reads many vehicles, with one result per VIN in order.
    pub(crate) async fn get_all(
        &self,
        caller: &Caller,
        vins: &[Vin],
    ) -> Result<Vec<Result<View, Error>>, Error> {
        let found = self.store.find_all(&caller.tenant, vins).await?;
        let found: std::collections::HashMap<Vin, Vehicle> = found
            .into_iter()
            .map(|vehicle| (vehicle.details.vin, vehicle))
            .collect();
        let now = self.world.clock.now();
        let answer = |vin: &Vin| match found.get(vin) {
            Some(vehicle) => Ok(self.view(vehicle.clone(), now)),
            None => Err(Error::VehicleNotFound(*vin)),
        };
        Ok(vins.iter().map(answer).collect())
    }

    /// Lists vehicles by VIN. Returns a page and the token of the next one.
    pub(crate) async fn list(
        &self,
        caller: &Caller,
        filter: Filter,
        page_token: &str,
        page_size: i32,
    ) -> Result<(Vec<View>, String), Error> {
        let tokens = PageToken::of(&[
            caller.tenant.as_str(),
            "ListVehicles",
            &format!("{filter:?}"),
        ]);
        let after = tokens.decode(page_token)?.unwrap_or_default();
        let size = PageToken::size(page_size, 50, 1_000);
        let read = self
            .store
            .list(&caller.tenant, &filter, &after, size + 1)
            .await?;
        let (vehicles, next) = tokens.page(read, size, |vehicle| vehicle.details.vin.into());
        let now = self.world.clock.now();
        let views = vehicles.into_iter().map(|vehicle| self.view(vehicle, now));
        Ok((views.collect(), next))
    }

    /// The history of a vehicle, oldest first: a page and the token of the next one.
    pub(crate) async fn history(
        &self,
        caller: &Caller,
        vin: Vin,
        page_token: &str,
        page_size: i32,
    ) -> Result<(Vec<Event>, String), Error> {
        self.get(caller, vin, None).await?;
        let tokens = PageToken::of(&[caller.tenant.as_str(), "ListVehicleEvents", vin.as_str()]);
        let after = tokens
            .decode(page_token)?
            .and_then(|key| key.parse().ok())
            .unwrap_or(0);
        let size = PageToken::size(page_size, 100, 1_000);
        let read = self
            .store
            .events(&caller.tenant, vin, after, size + 1)
            .await?;
        Ok(tokens.page(read, size, |event| event.version.to_string()))
    }

    /// Events of all vehicles after a resume token, each with its own token.
    pub(crate) async fn watch(
        &self,
        caller: &Caller,
        after: &str,
    ) -> Result<Vec<(String, Event)>, Error> {
        let tokens = PageToken::of(&[caller.tenant.as_str(), "WatchVehicles"]);
        let after = tokens
            .decode(after)?
            .and_then(|key| key.parse().ok())
            .unwrap_or(0);
        let events = self.store.stream(&caller.tenant, after, 100).await?;
        Ok(events
            .into_iter()
            .map(|(seq, event)| (tokens.encode(&seq.to_string()), event))
            .collect())
    }

    /// Decodes a VIN.
    pub(crate) fn decode(&self, text: &str, first_registered: Option<PartialDate>) -> Decoded {
        let today = self.world.clock.today_in_china();
        decode(text, first_registered, &self.makers, today)
    }

    /// Adds the derived data as of `at`. A write uses its own time, so that a replay returns the same bytes.
    fn view(&self, vehicle: Vehicle, at: OffsetDateTime) -> View {
        let day = day_in_china(at);
        let scrapping = self.scrapping.assess(&vehicle.details);
        let details = &vehicle.details;
        let mut notices = notices(details.vin, details.first_registered, &self.makers);
        notices.extend(vehicle.identity_notices());
        notices.extend(vehicle.shared_notices());
        View {
            prohibitions: vehicle.prohibitions(&scrapping, day),
            identities: vehicle.identities(),
            notices,
            scrapping,
            vehicle,
        }
    }

    fn entry(&self, caller: &Caller, metadata: &ChangeMetadata) -> Entry {
        Entry {
            tenant: caller.tenant.clone(),
            actor: caller.subject.clone(),
            reason: metadata.reason.clone(),
            document: metadata.document.clone(),
            at: self.world.clock.now(),
            event: self.world.ids.next(),
            form: self.store.form,
        }
    }

    fn once(
        &self,
        caller: &Caller,
        method: &'static str,
        request_id: &str,
        request: &impl Serialize,
    ) -> IdempotentRequest {
        // Serialising plain data to memory cannot fail; an empty text would only make the key stricter.
        let canonical = serde_json::to_vec(request).unwrap_or_default();
        IdempotentRequest::new(
            &caller.tenant,
            method,
            request_id,
            &canonical,
            self.world.clock.now(),
        )
    }
}
