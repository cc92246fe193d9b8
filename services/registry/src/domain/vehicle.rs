//! A vehicle as a state machine without I/O: `vehicle + change → vehicle + what happened`, or a refusal.

mod odometer;
mod permissions;
mod provenance;

use serde::{Deserialize, Serialize};
use time::{Date, Duration, OffsetDateTime};
use tongguan_vocabulary::day_in_china;
use tongguan_vocabulary::evidence::DeclaredHistory;
use uuid::Uuid;

use super::change::{ChangeRefusal, VehicleChange};
use super::details::VehicleDetails;
use super::encumbrance::Encumbrance;
use super::identifier::{DuplicateIdentifier, VehicleIdentifier};
use super::odometer_reading::OdometerReading;
use super::provenance::Provenance;
use super::transfer::Transfer;

/// Longest validity of the temporary plate that a vehicle gets with its transfer.
pub(crate) const MAX_TEMPORARY_PLATE_VALIDITY: Duration = Duration::days(60);

/// State of a vehicle.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum VehicleState {
    Registered,
    /// Annotated 转让待出口 (transfer pending export).
    TransferPendingExport,
    Deregistered,
}

/// All data of a vehicle.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Vehicle {
    pub(crate) details: VehicleDetails,
    pub(crate) state: VehicleState,
    /// The transfer pending export, once annotated.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) transfer: Option<Transfer>,
    /// Encumbrances, including lifted ones.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) encumbrances: Vec<Encumbrance>,
    /// Police status letters in force.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) status_letters: Vec<char>,
    /// Time when the police status was read.
    #[serde(
        default,
        skip_serializing_if = "Option::is_none",
        with = "time::serde::rfc3339::option"
    )]
    pub(crate) status_at: Option<OffsetDateTime>,
    #[serde(default, skip_serializing_if = "DeclaredHistory::is_empty")]
    pub(crate) history: DeclaredHistory,
    /// Odometer readings by date.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) readings: Vec<OdometerReading>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) deregistered: Option<Date>,
    /// Identifiers that changed since registration, including ended ones; see [`Vehicle::identifier_history`].
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[serde(rename = "marks")]
    pub(crate) identifiers: Vec<VehicleIdentifier>,
    /// Identifiers that another vehicle of the tenant also has.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) shared: Vec<DuplicateIdentifier>,
    #[serde(default, skip_serializing_if = "Provenance::is_empty")]
    pub(crate) provenance: Provenance,
    /// Version, from 1, increased by one with each event.
    pub(crate) version: i64,
    /// When it was first stored.
    #[serde(with = "time::serde::rfc3339")]
    pub(crate) created_at: OffsetDateTime,
    /// When it last changed.
    #[serde(with = "time::serde::rfc3339")]
    pub(crate) updated_at: OffsetDateTime,
}

impl Vehicle {
    /// Registers a vehicle; also returns the name of the event.
    pub fn register(
        details: VehicleDetails,
        at: OffsetDateTime,
    ) -> Result<(Self, &'static str), ChangeRefusal> {
        check_is_exportable_vehicle_type(&details)?;

        let vehicle = Self {
            details,
            state: VehicleState::Registered,
            transfer: None,
            encumbrances: Vec::new(),
            status_letters: Vec::new(),
            status_at: None,
            history: DeclaredHistory::default(),
            readings: Vec::new(),
            deregistered: None,
            identifiers: Vec::new(),
            shared: Vec::new(),
            provenance: Provenance::default(),
            version: 1,
            created_at: at,
            updated_at: at,
        };
        Ok((vehicle, "REGISTERED"))
    }

    /// Registers a vehicle and applies changes that are already known, such as odometer readings and encumbrances, all as
    /// version 1. A reading that is lower than an earlier one is kept as disputed.
    pub(crate) fn register_with_known_changes(
        details: VehicleDetails,
        facts: &[VehicleChange],
        at: OffsetDateTime,
    ) -> Result<Self, ChangeRefusal> {
        let (mut vehicle, _) = Self::register(details, at)?;

        for change in facts {
            let applied = match (vehicle.apply(change, at), change) {
                (
                    Err(ChangeRefusal::OdometerWentBack { .. }),
                    VehicleChange::Odometer { reading, .. },
                ) => {
                    let reading = reading.clone();
                    vehicle.apply(&VehicleChange::Dispute { reading }, at)
                }
                (applied, _) => applied,
            };
            let (next, _event_kind) = applied?;
            vehicle = next;
        }

        vehicle.version = 1;
        Ok(vehicle)
    }

    /// Applies a change that happens at `at`. Returns the next version of the vehicle, and the name of the event.
    pub(crate) fn apply(
        &self,
        change: &VehicleChange,
        at: OffsetDateTime,
    ) -> Result<(Self, &'static str), ChangeRefusal> {
        let undoes_deregistration = matches!(change, VehicleChange::UndoDeregistration { .. });
        if self.state == VehicleState::Deregistered && !undoes_deregistration {
            return Err(ChangeRefusal::Deregistered);
        }
        self.apply_even_if_deregistered(change, at)
    }

    /// Applies a change without refusing a deregistered vehicle. Returns the next version and the name of its event.
    pub(crate) fn apply_even_if_deregistered(
        &self,
        change: &VehicleChange,
        at: OffsetDateTime,
    ) -> Result<(Self, &'static str), ChangeRefusal> {
        let today = day_in_china(at);
        let mut next = self.clone();
        let event_kind = match change {
            VehicleChange::Amend { details, .. } => {
                next.amend_details(details, today)?;
                "AMENDED"
            }
            VehicleChange::TransferPendingExport(transfer) => {
                next.record_transfer(transfer)?;
                "TRANSFER_PENDING_EXPORT_RECORDED"
            }
            VehicleChange::Encumber(encumbrance) => {
                next.encumbrances.push(Encumbrance {
                    // Until the day on which it is lifted, an encumbrance is in force.
                    lifted: encumbrance.lifted.filter(|day| *day <= today),
                    ..encumbrance.clone()
                });
                "ENCUMBRANCE_RECORDED"
            }
            VehicleChange::Lift { id, date } => {
                check_not_future(*date, today)?;
                next.lift_encumbrance(*id, *date, today)?;
                "ENCUMBRANCE_LIFTED"
            }
            VehicleChange::Status(letters) => {
                next.status_letters.clone_from(letters);
                next.status_at = Some(at);
                "STATUS_RECORDED"
            }
            VehicleChange::History(history) => {
                next.history.clone_from(history);
                "HISTORY_RECORDED"
            }
            VehicleChange::Odometer {
                reading,
                lower_because,
            } => {
                next.record_odometer_reading(reading, lower_because)?;
                "ODOMETER_RECORDED"
            }
            VehicleChange::Dispute { reading } => {
                next.insert_reading_by_date(OdometerReading {
                    disputed: true,
                    ..reading.clone()
                });
                "ODOMETER_DISPUTED"
            }
            VehicleChange::Identify {
                mark: identifier,
                replaces,
            } => {
                next.record_identifier(identifier, replaces)?;
                "IDENTITY_RECORDED"
            }
            VehicleChange::Contradict {
                marks: identifiers,
                by_stranger,
            } => {
                if *by_stranger {
                    next.provenance.is_contradicted_by_stranger = true;
                } else {
                    next.identifiers.extend_from_slice(identifiers);
                }
                "IDENTITY_CONTRADICTED"
            }
            VehicleChange::Share(shared) => {
                next.shared.push(shared.clone());
                "IDENTITY_SHARED"
            }
            VehicleChange::Unshare { kind, value } => {
                next.shared
                    .retain(|shared| shared.kind != *kind || shared.value != *value);
                "IDENTITY_SHARED_NO_MORE"
            }
            VehicleChange::Deregister { date, .. } => {
                check_not_before_registration(&next.details, *date)?;
                check_not_future(*date, today)?;
                next.surrender_plates(*date);
                next.state = VehicleState::Deregistered;
                next.deregistered = Some(*date);
                "DEREGISTERED"
            }
            VehicleChange::UndoTransfer(transfer) => {
                next.undo_transfer(transfer)?;
                "TRANSFER_PENDING_EXPORT_UNDONE"
            }
            VehicleChange::UndoDeregistration { date } => {
                next.undo_deregistration(*date)?;
                "DEREGISTRATION_UNDONE"
            }
            VehicleChange::BarEntered(_) => "BAR_ENTERED",
            VehicleChange::BarLifted(_) => "BAR_LIFTED",
        };

        next.remove_resolved_duplicate_identifiers();
        next.version += 1;
        next.updated_at = at;
        Ok((next, event_kind))
    }

    /// Replaces the details. After the transfer annotation the vehicle cannot get a plate any more.
    fn amend_details(&mut self, details: &VehicleDetails, on: Date) -> Result<(), ChangeRefusal> {
        if let Some(transfer) = &self.transfer {
            if !details.plate.is_empty() {
                return Err(ChangeRefusal::TransferPending {
                    since: transfer.date,
                });
            }
            check_not_before_registration(details, transfer.date)?;
        }

        check_is_exportable_vehicle_type(details)?;
        self.record_identifier_changes(details, on);
        self.details = details.clone();
        Ok(())
    }

    /// Records the transfer pending export. It is possible once, needs an exporter with a valid filing, and allows a temporary
    /// plate for at most 60 days.
    fn record_transfer(&mut self, transfer: &Transfer) -> Result<(), ChangeRefusal> {
        if let Some(existing) = &self.transfer {
            return Err(ChangeRefusal::TransferPending {
                since: existing.date,
            });
        }

        check_not_before_registration(&self.details, transfer.date)?;
        if transfer.filing_valid_until < transfer.date {
            return Err(ChangeRefusal::FilingEnded {
                until: transfer.filing_valid_until,
                date: transfer.date,
            });
        }
        if let Some(until) = transfer.temporary_plate_until
            && until - transfer.date > MAX_TEMPORARY_PLATE_VALIDITY
        {
            return Err(ChangeRefusal::PlateTooLong {
                from: transfer.date,
                until,
            });
        }

        self.state = VehicleState::TransferPendingExport;
        self.transfer = Some(transfer.clone());
        self.surrender_plates(transfer.date);
        Ok(())
    }

    /// Removes the plate, which is handed in with the transfer or at the latest with the deregistration.
    fn surrender_plates(&mut self, on: Date) {
        let unplated = VehicleDetails {
            plate: String::new(),
            ..self.details.clone()
        };
        self.record_identifier_changes(&unplated, on);
        self.details = unplated;
    }

    /// Marks an encumbrance as lifted on `date`. Refuses one that is unknown, already lifted, or began after that date.
    fn lift_encumbrance(&mut self, id: Uuid, date: Date, today: Date) -> Result<(), ChangeRefusal> {
        let encumbrance = self
            .encumbrances
            .iter_mut()
            .find(|encumbrance| encumbrance.id == id)
            .ok_or(ChangeRefusal::NoEncumbrance { id })?;
        if let Some(date) = encumbrance.lifted {
            return Err(ChangeRefusal::Lifted { date });
        }

        let since = encumbrance.since;
        // If the recorded start lies in the future, it is a mistake that no request can correct, so it must not prevent
        // the lifting.
        if date < since.first() && since.first() <= today {
            return Err(ChangeRefusal::BeforeEncumbrance { date, since });
        }

        encumbrance.lifted = Some(date);
        Ok(())
    }
}

/// Refuses three-wheelers (type N11) and low-speed goods vehicles (H5x), which announcement No. 6 of 2024 excludes from
/// used-car export.
fn check_is_exportable_vehicle_type(details: &VehicleDetails) -> Result<(), ChangeRefusal> {
    if details.vehicle_type.starts_with("H5") || details.vehicle_type == "N11" {
        return Err(ChangeRefusal::NotAUsedCar {
            code: details.vehicle_type.clone(),
        });
    }
    Ok(())
}

/// Refuses a day later than tomorrow. Tomorrow is accepted, because the caller's clock or time zone may be ahead.
fn check_not_future(date: Date, today: Date) -> Result<(), ChangeRefusal> {
    if date - today > Duration::DAY {
        return Err(ChangeRefusal::Future { date, today });
    }
    Ok(())
}

/// Refuses a day before the first registration. For a partial date, the first possible day counts.
fn check_not_before_registration(
    details: &VehicleDetails,
    date: Date,
) -> Result<(), ChangeRefusal> {
    let registered = details.first_registered;
    if date < registered.first() {
        return Err(ChangeRefusal::TooEarly { date, registered });
    }
    Ok(())
}

#[cfg(test)]
pub(crate) mod tests;
