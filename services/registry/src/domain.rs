//! Business rules for vehicles, as pure synchronous functions.

mod change;
mod decode;
mod details;
mod duplicate_identifiers;
mod encumbrance;
mod export_ban;
mod identifier;
mod identity;
mod mandate;
mod notice;
mod odometer_reading;
mod other_tenants;
mod owner;
mod party;
mod police_status;
mod prohibition;
mod provenance;
mod rights;
mod scrapping;
mod transfer;
mod undo;
mod vehicle;

pub(crate) use change::{ChangeRefusal, DeregistrationReason, SUPERVISE_SCOPE, VehicleChange};
pub(crate) use decode::{
    DecodedVin, ManufacturerEntry, decode_vin, vin_notices, wrong_check_digit_alarm,
};
pub use details::VehicleDetails;
pub(crate) use encumbrance::{Encumbrance, EncumbranceKind};
pub(crate) use export_ban::{BanChange, BanOwner, ExportBan};
pub(crate) use identifier::{
    DuplicateIdentifier, IdentifierKind, VehicleIdentifier, normalise_identifier,
};
pub(crate) use mandate::MandateTerms;
pub(crate) use notice::Notice;
pub(crate) use odometer_reading::{OdometerReading, ReadingSource};
pub(crate) use other_tenants::{CrossTenantDuplicates, OtherTenantRecords};
pub(crate) use owner::{Owner, OwnerEntries};
pub(crate) use party::{Party, PartyRole};
pub(crate) use prohibition::ExportProhibition;
pub(crate) use provenance::{FieldCorrection, Provenance};
pub(crate) use rights::{AgentMandate, ChangeAuthor, Permissions, VehicleParties};
pub(crate) use scrapping::{ScrappingTable, ServiceLife};
pub(crate) use transfer::Transfer;
pub use vehicle::Vehicle;
pub(crate) use vehicle::{MAX_TEMPORARY_PLATE_VALIDITY, VehicleState};
