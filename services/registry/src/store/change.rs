//! Applies a requested change to a vehicle, with the bans and alarms that follow from it.

use time::OffsetDateTime;
use tongguan_storage::{IdempotentRequest, Tx, Vault};
use tongguan_vocabulary::{Ids, Tenant, Vin, day_in_china};
use uuid::Uuid;

use super::versions::{lock_vehicle, read_version, store_follow_up_change, write_version};
use super::{
    ChangeContext, OfficerAccess, OwnerRecord, StoredChangeResponse, conflict_flags,
    duplicate_identifiers, earlier_vins, export_bans, officer_accesses, owners, parse_tenant,
};
use crate::domain::{
    BanChange, ChangeAuthor, ChangeRefusal, IdentifierKind, Permissions, Vehicle, VehicleChange,
    VehicleIdentifier, VehicleState,
};
use crate::error::Error;

/// A requested change.
pub(crate) struct ChangeCommand {
    pub(crate) idempotency: IdempotentRequest,
    pub(crate) context: ChangeContext,
    pub(crate) vin: Vin,
    /// Expected etag; empty if any version will do.
    pub(crate) etag: String,
    pub(crate) change: VehicleChange,
    pub(crate) permissions: Permissions,
    pub(crate) owner: Option<OwnerRecord>,
    /// Event id for another vehicle, if the change contradicts that vehicle.
    pub(crate) other_event: Uuid,
    /// The officer, if an authority or an outside register makes the change.
    pub(crate) officer: Option<OfficerAccess>,
}

/// Result of a change.
pub(crate) enum ChangeOutcome {
    /// The new version of a tenant's record.
    Record {
        tenant: Tenant,
        vehicle: Box<Vehicle>,
    },
    /// An authority's restriction changed only the register, because no tenant's record takes it.
    OnlyBars { at: OffsetDateTime },
}

/// A changed record, and what followed from the change in the register.
struct AppliedChange {
    vehicle: Vehicle,
    ban_changes: Vec<BanChange>,
}

/// Applies a change to a vehicle, or replays the result of an earlier request with the same idempotency key. An authority's
/// restriction applies in every tenant.
pub(super) async fn apply_change_command(
    vault: &Vault,
    ids: &Ids,
    tx: &mut Tx,
    command: &ChangeCommand,
) -> Result<ChangeOutcome, Error> {
    if let Some(stored_response) = command.idempotency.replay(tx).await? {
        return load_stored_response(tx, command, stored_response).await;
    }

    let changed = match &command.officer {
        Some(officer) if command.change.changes_status_or_encumbrance() => {
            apply_restriction_in_all_tenants(ids, tx, command, officer).await?
        }
        _ => change_vehicle_in_one_tenant(vault, ids, tx, command).await?,
    };

    // Store only what is needed to read the result again. An officer's change may be in another tenant, so that is stored
    // too.
    let stored_response = match &changed {
        ChangeOutcome::Record { vehicle, .. } if command.officer.is_none() => {
            StoredChangeResponse::Version(vehicle.version)
        }
        ChangeOutcome::Record { tenant, vehicle } => StoredChangeResponse::Elsewhere {
            tenant: tenant.to_string(),
            version: vehicle.version,
        },
        ChangeOutcome::OnlyBars { at } => StoredChangeResponse::OnlyBars { marked_at: *at },
    };
    command
        .idempotency
        .store_response(tx, &stored_response)
        .await?;
    Ok(changed)
}

/// The result of an earlier request with the same key.
async fn load_stored_response(
    tx: &mut Tx,
    command: &ChangeCommand,
    stored_response: StoredChangeResponse,
) -> Result<ChangeOutcome, Error> {
    let own_tenant = command.context.tenant.clone();
    let (tenant, version) = match stored_response {
        StoredChangeResponse::Version(version) => (own_tenant, version),
        StoredChangeResponse::Elsewhere { tenant, version } => (parse_tenant(&tenant)?, version),
        StoredChangeResponse::OnlyBars { marked_at } => {
            return Ok(ChangeOutcome::OnlyBars { at: marked_at });
        }
        StoredChangeResponse::Whole(vehicle) => {
            return Ok(ChangeOutcome::Record {
                tenant: own_tenant,
                vehicle,
            });
        }
    };

    let vehicle = read_version(tx, &tenant, command.vin, version)
        .await?
        .ok_or(Error::VehicleNotFound(command.vin))?;
    Ok(ChangeOutcome::Record {
        tenant,
        vehicle: Box::new(vehicle),
    })
}

/// Applies a change to one tenant's record, with its consequences: notifies other tenants of new bans, stores the owner,
/// and logs an officer's access.
async fn change_vehicle_in_one_tenant(
    vault: &Vault,
    ids: &Ids,
    tx: &mut Tx,
    command: &ChangeCommand,
) -> Result<ChangeOutcome, Error> {
    let context = &command.context;
    let vin = command.vin;
    let own_tenant = std::slice::from_ref(&context.tenant);

    let AppliedChange {
        vehicle,
        ban_changes,
    } = apply_change_to_tenant_record(ids, tx, context, command).await?;
    export_bans::notify_tenants_with_vin(ids, tx, context, vin, &ban_changes, own_tenant).await?;

    if let VehicleChange::Identify { mark, .. } = &command.change {
        raise_alarm_if_stamped_vin_is_taken(tx, command, mark).await?;
    }
    if let Some(record) = &command.owner {
        owners::insert_owner(vault, tx, context, vin, vehicle.version, record).await?;
    }
    if let Some(officer) = &command.officer {
        officer_accesses::record_officer_writes(ids, tx, officer, own_tenant, vin).await?;
    }

    Ok(ChangeOutcome::Record {
        tenant: context.tenant.clone(),
        vehicle: Box::new(vehicle),
    })
}

/// Applies an authority's police status or encumbrance to the register of bans, and to every tenant's record of the VIN.
/// Fails only if it concerns neither a record nor a ban.
async fn apply_restriction_in_all_tenants(
    ids: &Ids,
    tx: &mut Tx,
    command: &ChangeCommand,
    officer: &OfficerAccess,
) -> Result<ChangeOutcome, Error> {
    let vin = command.vin;
    let office_context = command.context.for_other_event(&officer.office, ids.next());

    let requested = command
        .change
        .ban_changes_if_made_by_authority(day_in_china(office_context.at));
    let imposes_ban = requested.iter().any(|ban| !ban.lifted);
    let mut ban_changes =
        export_bans::apply_ban_changes(ids, tx, &office_context, vin, requested).await?;

    let mut tenants_with_vin =
        conflict_flags::find_tenants_with_vin(tx, &officer.office, vin).await?;
    tenants_with_vin.sort_unstable();

    // Change each tenant's record. The caller gets its own tenant's if there is one, else the first. `failure` keeps the
    // most specific reason, in case nothing changes at all.
    let mut changed_tenants = Vec::new();
    let mut outcome = None;
    let mut failure = Error::VehicleNotFound(vin);
    for tenant in tenants_with_vin {
        let context = command.context.for_other_event(&tenant, ids.next());
        match apply_change_to_tenant_record(ids, tx, &context, command).await {
            Ok(applied) => {
                ban_changes.extend(applied.ban_changes);
                changed_tenants.push(tenant.clone());
                if outcome.is_none() || tenant == command.context.tenant {
                    let vehicle = Box::new(applied.vehicle);
                    outcome = Some(ChangeOutcome::Record { tenant, vehicle });
                }
            }
            // Only the records that existed when an encumbrance was recorded have it.
            Err(error @ Error::Refused(ChangeRefusal::NoEncumbrance { .. })) => {
                if matches!(failure, Error::VehicleNotFound(_)) {
                    failure = error;
                }
            }
            Err(error @ Error::Refused(ChangeRefusal::Lifted { .. })) => failure = error,
            Err(error) => return Err(error),
        }
    }

    if outcome.is_none() && !imposes_ban && ban_changes.is_empty() {
        return Err(failure);
    }

    let notified = export_bans::notify_tenants_with_vin(
        ids,
        tx,
        &office_context,
        vin,
        &ban_changes,
        &changed_tenants,
    )
    .await?;
    changed_tenants.extend(notified);
    officer_accesses::record_officer_writes(ids, tx, officer, &changed_tenants, vin).await?;

    Ok(outcome.unwrap_or(ChangeOutcome::OnlyBars {
        at: office_context.at,
    }))
}

/// Checks permissions and etag, and stores the next version of the vehicle in the context's tenant. Then updates the bans
/// and the duplicate alarms that follow from it.
async fn apply_change_to_tenant_record(
    ids: &Ids,
    tx: &mut Tx,
    context: &ChangeContext,
    command: &ChangeCommand,
) -> Result<AppliedChange, Error> {
    let vin = command.vin;
    let change = &command.change;
    let permissions = &command.permissions;

    let before = lock_vehicle(tx, &context.tenant, vin)
        .await?
        .ok_or(Error::VehicleNotFound(vin))?;

    if before.is_hidden_from_editor(permissions, change) {
        return Err(Error::VehicleNotFound(vin));
    }
    // Checked before the etag, whose refusal names the vehicle's version.
    before.check_may_change(permissions, change)?;
    if !command.etag.is_empty() && command.etag != before.etag() {
        return Err(Error::EtagMismatch {
            requested: command.etag.clone(),
            current: before.etag(),
        });
    }

    let editor = ChangeAuthor {
        permissions,
        actor: &context.actor,
        document: &context.document,
    };
    let (after, event_kind) = before.apply_change_if_permitted(editor, change, context.at)?;
    write_version(tx, context, &after, event_kind, change).await?;
    earlier_vins::remember_former_identifiers(tx, &context.tenant, &before, &after).await?;

    let requested = before.ban_changes_leading_to(&after, change);
    let ban_changes = export_bans::apply_ban_changes(ids, tx, context, vin, requested).await?;
    let vehicle =
        duplicate_identifiers::update_duplicate_alarms(ids, tx, context, &before, after).await?;
    Ok(AppliedChange {
        vehicle,
        ban_changes,
    })
}

/// If a newly stamped VIN is that of another registered vehicle, records a second identity on that vehicle, which raises an
/// alarm.
async fn raise_alarm_if_stamped_vin_is_taken(
    tx: &mut Tx,
    command: &ChangeCommand,
    identifier: &VehicleIdentifier,
) -> Result<(), Error> {
    let context = &command.context;
    if identifier.kind != IdentifierKind::StampedVin {
        return Ok(());
    }
    let Some(stamped_vin) = identifier
        .value
        .parse::<Vin>()
        .ok()
        .filter(|vin| *vin != command.vin)
    else {
        return Ok(());
    };

    // A deregistered vehicle takes no more changes, so nothing contradicts it.
    let other = lock_vehicle(tx, &context.tenant, stamped_vin).await?;
    let Some(other) = other.filter(|vehicle| vehicle.state != VehicleState::Deregistered) else {
        return Ok(());
    };

    let contradiction = VehicleChange::Contradict {
        by_stranger: other.is_foreign_to(context.party.as_ref()),
        marks: vec![VehicleIdentifier {
            value: command.vin.as_str().to_owned(),
            ..identifier.clone()
        }],
    };
    store_follow_up_change(tx, context, command.other_event, &other, &contradiction).await?;
    Ok(())
}
