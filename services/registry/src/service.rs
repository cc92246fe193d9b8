//! Use cases of the registry, and code that they share.

mod backfill;
mod bulk;
mod callers;
mod export_bans;
mod owners;
mod reads;
mod views;
mod writes;

use std::sync::Arc;

use serde::Serialize;
use tongguan_access::Caller;
use tongguan_rpc::Tasks;
use tongguan_storage::{IdempotentRequest, StreamWatch};
use tongguan_vocabulary::{ClockAndIds, PartialDate, Tenant, Vin};

use crate::config::Config;
use crate::domain::{DecodedVin, ManufacturerEntry, ScrappingTable, VehicleChange, decode_vin};
use crate::error::Error;
use crate::store::{ChangeContext, Store};

pub(crate) use crate::store::CaseMandate;
pub(crate) use bulk::{BatchRequest, BulkRegistrationResult, NewVehicle, RowResult};
pub(crate) use callers::OfficerAccessPage;
pub(crate) use owners::{ErasureRequest, OwnerAccessResult};
pub(crate) use reads::{PageRequest, VehicleQuery, VinLookupResult};
pub(crate) use views::{ExportBanView, VehicleView};
pub(crate) use writes::{Amendment, ChangeResult, RegisterRequest};

/// Idempotency key, expected etag, reason and document of a change.
#[derive(Debug, Clone, Default)]
pub(crate) struct ChangeMetadata {
    pub(crate) request_id: String,
    pub(crate) etag: String,
    pub(crate) reason: String,
    pub(crate) document: String,
}

/// A request to change one vehicle.
pub(crate) struct ChangeRequest {
    pub(crate) vin: Vin,
    pub(crate) metadata: ChangeMetadata,
    pub(crate) change: VehicleChange,
}

/// The registry.
#[derive(Clone)]
pub(crate) struct Service {
    store: Store,
    /// Wakes watching clients when events are added.
    pub(crate) stream_watch: StreamWatch,
    clock_and_ids: ClockAndIds,
    pub(crate) tasks: Tasks,
    scrapping: Arc<ScrappingTable>,
    makers: Arc<Vec<ManufacturerEntry>>,
    authorities: Arc<[Tenant]>,
    outside_registers: Arc<[Tenant]>,
}

impl Service {
    pub(crate) fn new(
        config: &Config,
        store: Store,
        stream_watch: StreamWatch,
        clock_and_ids: ClockAndIds,
        tasks: Tasks,
    ) -> Result<Self, Error> {
        let damaged = |table| move |source| Error::Table { table, source };
        let scrapping = serde_json::from_str(include_str!("../data/scrapping.json"))
            .map_err(damaged("scrapping.json"))?;
        let makers =
            serde_json::from_str(include_str!("../data/wmi.json")).map_err(damaged("wmi.json"))?;

        Ok(Self {
            store,
            stream_watch,
            clock_and_ids,
            tasks,
            scrapping: Arc::new(scrapping),
            makers: Arc::new(makers),
            authorities: config.authorities.as_slice().into(),
            outside_registers: config.outside_registers.as_slice().into(),
        })
    }

    /// Decodes a VIN.
    pub(crate) fn decode_vin(
        &self,
        text: &str,
        first_registered: Option<PartialDate>,
    ) -> DecodedVin {
        decode_vin(text, first_registered, &self.makers, self.today())
    }

    /// Today in China.
    pub(crate) fn today(&self) -> time::Date {
        self.clock_and_ids.clock.today_in_china()
    }

    fn new_change_context(&self, caller: &Caller, metadata: &ChangeMetadata) -> ChangeContext {
        ChangeContext {
            tenant: caller.tenant.clone(),
            actor: caller.subject.clone(),
            party: self.writing_party_of(caller),
            reason: metadata.reason.clone(),
            document: metadata.document.clone(),
            at: self.clock_and_ids.clock.now(),
            event: self.clock_and_ids.ids.next(),
        }
    }

    fn idempotent_request(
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
            self.clock_and_ids.clock.now(),
        )
    }
}
