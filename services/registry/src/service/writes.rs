//! Writes of a single vehicle: register, change, amend.

use tongguan_access::Caller;
use tongguan_rpc::Invalid;
use tongguan_storage::IdempotentRequest;
use tongguan_vocabulary::{Tenant, Vin};

use super::{ChangeMetadata, ChangeRequest, ExportBanView, Service, VehicleView};
use crate::domain::{ChangeRefusal, Owner, Vehicle, VehicleChange, VehicleDetails};
use crate::error::Error;
use crate::store::{
    ChangeCommand, ChangeOutcome, NewVehicleRow, OwnerRecord, Registration, RegistrationDedupKey,
    RowOutcome, owner_fingerprint,
};

/// A request to register one vehicle.
pub(crate) struct RegisterRequest {
    pub(crate) request_id: String,
    pub(crate) details: VehicleDetails,
    pub(crate) owner: Option<Owner>,
    pub(crate) validate_only: bool,
}

/// A request to amend fields of the registration certificate.
pub(crate) struct Amendment {
    pub(crate) vin: Vin,
    pub(crate) metadata: ChangeMetadata,
    /// Names of the amended fields.
    pub(crate) fields: Vec<String>,
    /// Their new values, as an encoded `VehicleDetails` message.
    pub(crate) values: Vec<u8>,
}

/// The result of a change.
pub(crate) enum ChangeResult {
    Vehicle(Box<VehicleView>),
    /// An authority restricted a VIN, and no tenant's record took the restriction.
    OnlyBars {
        vin: Vin,
        bars: Vec<ExportBanView>,
    },
}

/// A change that is ready for the store.
struct PreparedChange {
    method: &'static str,
    idempotency: IdempotentRequest,
    /// The tenant whose record changes.
    tenant: Tenant,
    request: ChangeRequest,
    owner: Option<OwnerRecord>,
}

impl Service {
    /// Registers a vehicle; with `validate_only` it stores nothing.
    pub(crate) async fn register_vehicle(
        &self,
        caller: &Caller,
        request: RegisterRequest,
    ) -> Result<VehicleView, Error> {
        let context = self.new_change_context(caller, &ChangeMetadata::default());
        let vin = request.details.vin;
        let (mut vehicle, _) = Vehicle::register(request.details, context.at)?;
        vehicle.set_registrant(&self.permissions_of(caller));

        if request.validate_only {
            return match self.store.find_vehicle(&caller.tenant, vin).await? {
                Some(_) => Err(Error::VinTaken(vin)),
                // Bans are left out, or an unlogged dry run could be used to look up those of anybody's car.
                None => Ok(self.build_view(vehicle, Vec::new(), context.at)),
            };
        }

        let new_person = self.clock_and_ids.ids.next();
        let record = self
            .store
            .prepare_owner_record(&caller.tenant, request.owner, new_person)
            .await?;
        let content = (&vehicle.details, owner_fingerprint(record.as_ref()));
        let idempotency =
            self.idempotent_request(caller, "RegisterVehicle", &request.request_id, &content);

        let row = NewVehicleRow::new(&context, 0, context.event, vehicle.clone(), record)?;
        let registration = Registration {
            context,
            key: RegistrationDedupKey::One(idempotency),
            rows: vec![row],
        };
        let registered = self.store.register_vehicles(registration).await?;
        if registered.outcomes.first() != Some(&RowOutcome::Stored) {
            return Err(Error::VinTaken(vin));
        }

        // Read the vehicle back if it may differ from the one in memory: for a repeated request, or if an alarm in the
        // same commit gave it a second version.
        let vehicle = if registered.replayed || registered.version > 1 {
            self.store
                .find_version(&caller.tenant, vin, registered.version)
                .await?
                .ok_or(Error::VehicleNotFound(vin))?
        } else {
            vehicle
        };
        let at = vehicle.updated_at;
        self.build_view_as_of(caller, &caller.tenant, vehicle, at)
            .await
    }

    /// Applies a change to a vehicle. If the request names an owner, the vault stores the owner.
    pub(crate) async fn change_vehicle(
        &self,
        caller: &Caller,
        method: &'static str,
        request: ChangeRequest,
        owner: Option<Owner>,
    ) -> Result<ChangeResult, Error> {
        let tenant = self.resolve_tenant_for_change(caller, request.vin).await?;

        let new_person = self.clock_and_ids.ids.next();
        let record = self
            .store
            .prepare_owner_record(&tenant, owner, new_person)
            .await?;
        let content = (
            request.vin,
            &request.change,
            owner_fingerprint(record.as_ref()),
        );
        let idempotency =
            self.idempotent_request(caller, method, &request.metadata.request_id, &content);

        // The request to undo a transfer may name the seller, who is not the owner.
        let owner = record.filter(|_| !matches!(request.change, VehicleChange::UndoTransfer(_)));
        let prepared = PreparedChange {
            method,
            idempotency,
            tenant,
            request,
            owner,
        };
        self.commit_change(caller, prepared).await
    }

    /// Records an odometer reading. A reading refused because it is lower than an earlier one is kept as disputed evidence.
    pub(crate) async fn record_odometer(
        &self,
        caller: &Caller,
        request: ChangeRequest,
    ) -> Result<ChangeResult, Error> {
        let method = "RecordOdometer";
        let vin = request.vin;
        let change = request.change.clone();
        let result = self.change_vehicle(caller, method, request, None).await;

        if let Err(Error::Refused(ChangeRefusal::OdometerWentBack { .. })) = &result
            && let VehicleChange::Odometer { reading, .. } = change
        {
            let tenant = self.resolve_tenant_for_change(caller, vin).await?;
            let stored = self.store.find_vehicle(&tenant, vin).await?;
            if stored.is_some_and(|stored| !stored.vehicle.has_disputed_reading(&reading)) {
                let dispute = ChangeRequest {
                    vin,
                    metadata: ChangeMetadata::default(),
                    change: VehicleChange::Dispute { reading },
                };
                self.change_vehicle(caller, method, dispute, None).await?;
            }
        }
        result
    }

    /// Amends a vehicle; needs the current etag. `apply_fields` replaces fields of the stored details with the encoded values.
    pub(crate) async fn amend_vehicle(
        &self,
        caller: &Caller,
        amendment: Amendment,
        apply_fields: impl FnOnce(VehicleDetails, &[String], &[u8]) -> Result<VehicleDetails, Invalid>,
    ) -> Result<ChangeResult, Error> {
        let Amendment {
            vin,
            metadata,
            fields,
            values,
        } = amendment;
        let method = "UpdateVehicle";
        let content = (&values, &fields, &metadata.etag);
        let idempotency = self.idempotent_request(caller, method, &metadata.request_id, &content);

        let tenant = self.resolve_tenant_for_change(caller, vin).await?;
        let stored = self.store.find_vehicle(&tenant, vin).await?;
        let before = stored.ok_or(Error::VehicleNotFound(vin))?.vehicle;

        let is_latest =
            before.etag() == metadata.etag && before.is_visible_to(&self.permissions_of(caller));
        let details = match apply_fields(before.details.clone(), &fields, &values) {
            Ok(amended) => Box::new(amended),
            Err(invalid) if is_latest => return Err(invalid.into()),
            // The error may come from applying the fields to the wrong version. Go on unchanged: the store then replays an
            // earlier answer, or refuses the etag or the caller.
            Err(_) => Box::new(before.details),
        };

        let prepared = PreparedChange {
            method,
            idempotency,
            tenant,
            request: ChangeRequest {
                vin,
                metadata,
                change: VehicleChange::Amend { details, fields },
            },
            owner: None,
        };
        self.commit_change(caller, prepared).await
    }

    /// Stores a prepared change, and returns the changed vehicle. If an authority restricted a VIN that no tenant has,
    /// returns only its bans.
    async fn commit_change(
        &self,
        caller: &Caller,
        prepared: PreparedChange,
    ) -> Result<ChangeResult, Error> {
        let ChangeRequest {
            vin,
            metadata,
            change,
        } = prepared.request;
        let permissions = self.load_permissions_to_act(caller, &[vin]).await?;
        let is_officer_access = permissions.author.is_independent();

        let mut context = self.new_change_context(caller, &metadata);
        context.tenant = prepared.tenant;
        let command = ChangeCommand {
            idempotency: prepared.idempotency,
            context,
            vin,
            etag: metadata.etag,
            change: change.with_encumbrance_id(self.clock_and_ids.ids.next()),
            permissions,
            owner: prepared.owner,
            other_event: self.clock_and_ids.ids.next(),
            officer: is_officer_access.then(|| self.new_officer_access(caller, prepared.method)),
        };

        match self.store.change_vehicle(command).await? {
            ChangeOutcome::Record { tenant, vehicle } => {
                let at = vehicle.updated_at;
                let view = self.build_view_as_of(caller, &tenant, *vehicle, at).await?;
                Ok(ChangeResult::Vehicle(Box::new(view)))
            }
            ChangeOutcome::OnlyBars { at } => {
                let bans = self
                    .find_redacted_export_bans(caller, &caller.tenant, vin, Some(at))
                    .await?;
                Ok(ChangeResult::OnlyBars { vin, bars: bans })
            }
        }
    }
}
