//! Who the buyer is. Names are compared once, when a contract is saved; from then on, records go by the buyer's id.

use std::fmt;

use serde::{Deserialize, Serialize};
use tongguan_certificate::Digest;
use tongguan_vocabulary::Country;
use uuid::Uuid;

use crate::cases::text::normalise_text;

/// The identity of a buyer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct BuyerId(pub Uuid);

impl BuyerId {
    /// The id of a buyer who is first entered under this name; `None` for an empty name. Records of earlier versions have only
    /// the name, and get the same id. Spaces and letter case do not count.
    pub fn from_name(name: &str) -> Option<Self> {
        let digest = Digest::of(normalise_text(name).as_bytes());
        let bytes = *digest.0.first_chunk()?;
        (!name.is_empty()).then(|| Self(uuid::Builder::from_custom_bytes(bytes).into_uuid()))
    }
}

impl fmt::Display for BuyerId {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(formatter)
    }
}

/// The buyer under a contract.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Buyer {
    /// Name.
    pub name: String,
    /// Address.
    pub address: String,
    /// Country of the buyer (贸易国); `None` means the destination.
    pub country: Option<Country>,
    /// A value of the fact `importer.kind`; empty if not stated.
    pub kind: String,
    /// A value of the fact `importer.purpose`; empty if not stated.
    pub purpose: String,
    /// Tax number in the buyer's country; `None` if the client knows no such field.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tax_number: Option<String>,
    /// Read it with [`Buyer::id`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub kept_id: Option<BuyerId>,
}

impl Buyer {
    /// The buyer's id.
    pub fn id(&self) -> Option<BuyerId> {
        self.kept_id.or_else(|| BuyerId::from_name(&self.name))
    }

    /// Gives this buyer its id as it replaces the `stored` one. If the exporter has not said whether both are the same, their
    /// names decide.
    pub fn identify(&mut self, stored: &Self, is_same: Option<bool>, unused_id: Uuid) {
        let has_same_name = is_same_spelling(&self.name, &stored.name);
        if is_same.unwrap_or(has_same_name) {
            self.kept_id = stored.id();
            self.tax_number = self.tax_number.take().or_else(|| stored.tax_number.clone());
        } else if has_same_name || self.id() == stored.id() {
            self.kept_id = Some(BuyerId(unused_id));
        }
    }

    /// Takes the name, the address and the tax number of the same buyer as they are spelt today.
    pub fn correct_from(&mut self, today: &Self) {
        self.kept_id = self.id();
        self.name.clone_from(&today.name);
        self.address.clone_from(&today.address);
        self.tax_number.clone_from(&today.tax_number);
    }
}

/// True if two names differ at most in spaces and letter case.
pub fn is_same_spelling(first: &str, second: &str) -> bool {
    normalise_text(first) == normalise_text(second)
}
