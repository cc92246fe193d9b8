//! Changes of a registered vehicle, and the reasons for refusal.

use serde::Serialize;
use time::Date;
use tongguan_vocabulary::evidence::{BanKind, DeclaredHistory};
use tongguan_vocabulary::{Odometer, PartialDate};
use uuid::Uuid;

use super::details::VehicleDetails;
use super::encumbrance::Encumbrance;
use super::identifier::{DuplicateIdentifier, IdentifierKind, VehicleIdentifier};
use super::odometer_reading::OdometerReading;
use super::transfer::Transfer;

/// Scope that allows a caller to lift what keeps a vehicle in the country.
pub(crate) const SUPERVISE_SCOPE: &str = "registry.supervise";

/// Why a vehicle is deregistered.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "UPPERCASE")]
pub(crate) enum DeregistrationReason {
    Exported,
    Scrapped,
    Other,
}

impl DeregistrationReason {
    /// Parses the code that requests and stored events have.
    pub(crate) fn from_code(code: &str) -> Option<Self> {
        match code {
            "EXPORTED" => Some(Self::Exported),
            "SCRAPPED" => Some(Self::Scrapped),
            "OTHER" => Some(Self::Other),
            _ => None,
        }
    }
}

/// A change of a registered vehicle.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub(crate) enum VehicleChange {
    /// The registration certificate was amended.
    Amend {
        details: Box<VehicleDetails>,
        /// Names of the changed fields.
        fields: Vec<String>,
    },
    TransferPendingExport(Transfer),
    Encumber(Encumbrance),
    /// An encumbrance was lifted.
    Lift {
        id: Uuid,
        date: Date,
    },
    /// The police status was read.
    Status(Vec<char>),
    /// The holder has declared the past of the vehicle anew.
    History(DeclaredHistory),
    Odometer {
        reading: OdometerReading,
        /// Explanation for a reading lower than an earlier one.
        lower_because: String,
    },
    /// A reading was refused, because it is lower than an earlier one. It is stored as evidence.
    Dispute {
        reading: OdometerReading,
    },
    Identify {
        mark: VehicleIdentifier,
        /// Value of the identifier that it replaces; empty if none.
        replaces: String,
    },
    /// Another record of the same vehicle shows different current identifiers.
    Contradict {
        marks: Vec<VehicleIdentifier>,
        /// True if that record is of a party that does not hold the vehicle. The vehicle then keeps its identifiers.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        by_stranger: bool,
    },
    /// Another vehicle that is not deregistered has the same identifier.
    Share(DuplicateIdentifier),
    /// No other vehicle that is not deregistered has the identifier any more.
    Unshare {
        kind: IdentifierKind,
        value: String,
    },
    Deregister {
        date: Date,
        reason: DeregistrationReason,
    },
    /// The current transfer annotation was a mistake.
    UndoTransfer(Transfer),
    /// The deregistration of this date was a mistake.
    UndoDeregistration {
        date: Date,
    },
    /// The register has a new ban against the VIN. Only the version of the vehicle changes.
    BarEntered(BanKind),
    /// A ban against the VIN was lifted.
    BarLifted(BanKind),
}

impl VehicleChange {
    /// Sets the id of a new encumbrance. The id is generated after the request was hashed, so that a replay has the same hash.
    #[must_use]
    pub(crate) fn with_encumbrance_id(mut self, id: Uuid) -> Self {
        if let Self::Encumber(encumbrance) = &mut self {
            encumbrance.id = id;
        }
        self
    }
}

/// Why a change is refused.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ChangeRefusal {
    #[error("the vehicle is deregistered and takes no more changes")]
    Deregistered,
    #[error(
        "the vehicle has the annotation 转让待出口 (transfer pending export) since {since}: it takes no second annotation and no plate"
    )]
    TransferPending { since: Date },
    #[error(
        "the transfer or deregistration on {date} is before the first registration {registered}"
    )]
    TooEarly { date: Date, registered: PartialDate },
    #[error("the date {date} is in the future: today in China is {today}")]
    Future { date: Date, today: Date },
    #[error("the exporter's filing ended on {until}, before the transfer on {date}")]
    FilingEnded { until: Date, date: Date },
    #[error("a temporary plate is valid for at most 60 days, this one from {from} until {until}")]
    PlateTooLong { from: Date, until: Date },
    #[error("nothing to undo: the request must match the recorded transfer or deregistration")]
    NothingToUndo,
    #[error(
        "the vehicle is transferred to another exporter than the one in this token; an officer can undo a wrong transfer"
    )]
    AnotherExporters,
    #[error(
        "the vehicle belongs to another party; if you bought it, call RecordTransferPendingExport, or ask an officer to call it if the seller is an exporter"
    )]
    NotTheHolder,
    #[error(
        "an agent changes another party's vehicle only with a valid mandate on its case: ask the exporter to attach or confirm one"
    )]
    MandateMissing,
    /// `of` is what keeps the vehicle in the country.
    #[error(
        "only an officer can cancel {of}: the token needs the scope {}",
        SUPERVISE_SCOPE
    )]
    OfficersOnly { of: String },
    #[error("an authority recorded {what}, and only an authority changes it: ask the authority")]
    RecordedByAuthority { what: String },
    #[error("the vehicle has no encumbrance {id}")]
    NoEncumbrance { id: Uuid },
    #[error("the encumbrance was lifted on {date}")]
    Lifted { date: Date },
    #[error("the date {date} is before the start of the encumbrance, {since}")]
    BeforeEncumbrance { date: Date, since: PartialDate },
    #[error(
        "the odometer showed {before} on {on} and shows {now} now; the reading is kept as disputed: correct it, or say in lower_because why it is lower"
    )]
    OdometerWentBack {
        before: Odometer,
        on: Date,
        now: Odometer,
    },
    #[error("replaces must be one of the vehicle's current {}", .kind.plural_name())]
    IdentityNotLiving { kind: IdentifierKind },
    #[error(
        "vehicle type {code} is a three-wheeler or low-speed goods vehicle, outside the definition of a used car for export"
    )]
    NotAUsedCar { code: String },
}
