//! Identifiers: plates, engine numbers, battery ids and stamped VINs.

use serde::{Deserialize, Deserializer, Serialize};
use tongguan_vocabulary::{PartialDate, Vin, half_width};

/// Kind of number that identifies a vehicle or one of its components.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum IdentifierKind {
    /// Plate (号牌).
    Plate,
    /// Engine or motor number.
    Engine,
    /// Traction battery id.
    Battery,
    /// VIN stamped on the body.
    StampedVin,
}

impl IdentifierKind {
    pub(super) const ALL: [Self; 4] = [Self::Plate, Self::Engine, Self::Battery, Self::StampedVin];

    /// Plural name, for notices.
    pub(super) fn plural_name(self) -> &'static str {
        match self {
            Self::Plate => "plates",
            Self::Engine => "engine numbers",
            Self::Battery => "battery ids",
            Self::StampedVin => "stamped VINs",
        }
    }
}

/// A plate or component number, and the period in which the vehicle had it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct VehicleIdentifier {
    pub(crate) kind: IdentifierKind,
    #[serde(deserialize_with = "deserialize_identifier")]
    pub(crate) value: String,
    /// First day, if known.
    pub(crate) since: Option<PartialDate>,
    /// Last day; `None` while the identifier is current.
    pub(crate) until: Option<PartialDate>,
    /// Document that shows the identifier.
    pub(crate) document: String,
}

impl VehicleIdentifier {
    pub(super) fn is_current_of_kind(&self, kind: IdentifierKind) -> bool {
        self.kind == kind && self.until.is_none()
    }
}

/// Normalises a stamped, printed or painted number: half-width capitals without spaces.
pub(crate) fn normalise_identifier(text: &str) -> String {
    text.chars()
        .filter(|character| !character.is_whitespace())
        .map(half_width)
        .flat_map(char::to_uppercase)
        .collect()
}

/// Reads a stored identifier and normalises it, because earlier versions stored identifiers as typed.
pub(super) fn deserialize_identifier<'de, D: Deserializer<'de>>(
    text: D,
) -> Result<String, D::Error> {
    String::deserialize(text).map(|text| normalise_identifier(&text))
}

/// An identifier that this vehicle and another one of the tenant both have; neither is deregistered.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct DuplicateIdentifier {
    /// Engine or battery.
    pub(crate) kind: IdentifierKind,
    #[serde(deserialize_with = "deserialize_identifier")]
    pub(crate) value: String,
    /// The other vehicle that was found; more vehicles can have the identifier.
    #[serde(rename = "with")]
    pub(crate) other_vin: Vin,
    /// True if a party that does not hold this vehicle entered the identifier for the other one.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) by_stranger: bool,
}
