//! Writes of a single vehicle: register, change, amend.

use tongguan_access::Caller;
use tongguan_rpc::Invalid;
use tongguan_storage::IdempotentRequest;
use tongguan_vocabulary::Vin;

use super::{ChangeMetadata, ChangeRequest, Service, View};
use crate::domain::{Change, Details, Owner, Refusal, Vehicle};
use crate::error::Error;
use crate::store::{ChangeCommand, Key, Outcome, OwnerRecord, Registration, Row, fingerprint};

/// The vehicle and the metadata of an amendment, the names of the amended fields, and their encoded values.
pub(crate) type Amendment = (Vin, ChangeMetadata, Vec<String>, Vec<u8>);

impl Service {
    /// Registers a vehicle; with `validate_only` it stores nothing.
    pub(crate) async fn register(
        &self,
        caller: &Caller,
        (request_id, details, owner, validate_only): (String, Details, Option<Owner>, bool),
    ) -> Result<View, Error> {
        let entry = self.entry(caller, &ChangeMetadata::default());
        let (vin, at) = (details.vin, entry.at);
        let (vehicle, _) = Vehicle::register(details, at)?;
        if validate_only {
            return match self.store.find(&caller.tenant, vin, None).await? {
                Some(_) => Err(Error::VinTaken(vin)),
                None => Ok(self.view(vehicle, at)),
            };
        }
        let fresh = self.world.ids.next();
        let record = self
            .store
            .owner_record(&caller.tenant, owner, fresh)
            .await?;
        let content = (&vehicle.details, fingerprint(record.as_ref()));
        let once = self.once(caller, "RegisterVehicle", &request_id, &content);
        let row = Row::new(self.store.form, 0, entry.event, vehicle.clone(), record)?;
        let registration = Registration {
            entry,
            key: Key::One(once),
            rows: vec![row],
        };
        let registered = self.store.register(registration).await?;
        if registered.outcomes.first() != Some(&Outcome::Stored) {
            return Err(Error::VinTaken(vin));
        }
        let vehicle = if registered.replayed || registered.version > 1 {
            let version = registered.version;
            let answered = self.store.version(&caller.tenant, vin, version).await?;
            answered.ok_or(Error::VehicleNotFound(vin))?
        } else {
            vehicle
        };
        let at = vehicle.updated_at;
        Ok(self.view(vehicle, at))
    }

    /// Applies a change to a vehicle. If the request names an owner, the vault stores the owner.
    pub(crate) async fn change(
        &self,
        caller: &Caller,
        method: &'static str,
        (vin, metadata, change): ChangeRequest,
        owner: Option<Owner>,
    ) -> Result<View, Error> {
        let fresh = self.world.ids.next();
        let record = self
            .store
            .owner_record(&caller.tenant, owner, fresh)
            .await?;
        let content = (vin, &change, fingerprint(record.as_ref()));
        let once = self.once(caller, method, &metadata.request_id, &content);
        // The request to undo a transfer may name the seller, who is not the owner.
        let record = record.filter(|_| !matches!(change, Change::UndoTransfer(_)));
        self.alter(caller, once, vin, metadata, change, record)
            .await
    }

    /// Records an odometer reading. A reading refused because it is lower than an earlier one is kept as disputed evidence.
    pub(crate) async fn read_meter(
        &self,
        caller: &Caller,
        request: ChangeRequest,
    ) -> Result<View, Error> {
        let method = "RecordOdometer";
        let (vin, _, change) = request.clone();
        let read = self.change(caller, method, request, None).await;
        if let (
            Err(Error::Refused(Refusal::OdometerWentBack { .. })),
            Change::Odometer { reading, .. },
        ) = (&read, change)
        {
            let known = self.store.find(&caller.tenant, vin, None).await?;
            if known.is_some_and(|vehicle| !vehicle.disputes(&reading)) {
                let disputed = Change::Dispute { reading };
                let disputed = (vin, ChangeMetadata::default(), disputed);
                self.change(caller, method, disputed, None).await?;
            }
        }
        read
    }

    /// Amends a vehicle; needs the current etag. `amended` replaces fields of the stored details with the encoded values.
    pub(crate) async fn amend(
        &self,
        caller: &Caller,
        (vin, metadata, fields, values): Amendment,
        amended: impl FnOnce(Details, &[String], &[u8]) -> Result<Details, Invalid>,
    ) -> Result<View, Error> {
        let content = (&values, &fields, &metadata.etag);
        let once = self.once(caller, "UpdateVehicle", &metadata.request_id, &content);
        let before = self.store.find(&caller.tenant, vin, None).await?;
        let before = before.ok_or(Error::VehicleNotFound(vin))?;
        let is_latest = before.etag() == metadata.etag;
        let details = match amended(before.details.clone(), &fields, &values) {
            Ok(amended) => Box::new(amended),
            Err(invalid) if is_latest => return Err(invalid.into()),
            // The vehicle changed since the caller read it. `alter` then replays an earlier answer or refuses the etag.
            Err(_) => Box::new(before.details),
        };
        let change = Change::Amend { details, fields };
        self.alter(caller, once, vin, metadata, change, None).await
    }

    async fn alter(
        &self,
        caller: &Caller,
        once: IdempotentRequest,
        vin: Vin,
        metadata: ChangeMetadata,
        change: Change,
        owner: Option<OwnerRecord>,
    ) -> Result<View, Error> {
        let command = ChangeCommand {
            once,
            entry: self.entry(caller, &metadata),
            vin,
            etag: metadata.etag,
            change: change.identified(self.world.ids.next()),
            permissions: caller.into(),
            owner,
            other_event: self.world.ids.next(),
        };
        let vehicle = self.store.change(command).await?;
        let at = vehicle.updated_at;
        Ok(self.view(vehicle, at))
    }
}
