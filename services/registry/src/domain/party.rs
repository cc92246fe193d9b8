//! The organisations inside a tenant, and their roles.

use serde::{Deserialize, Serialize};
use tongguan_access::NO_COMPANY;

/// An organisation inside a tenant.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Party {
    /// Unified social credit code.
    pub(crate) code: String,
    pub(crate) role: PartyRole,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum PartyRole {
    Exporter,
    Agent,
    InspectionBody,
}

impl PartyRole {
    /// Value of the column `party_role`.
    pub(crate) fn as_str(self) -> &'static str {
        match self {
            Self::Exporter => "Exporter",
            Self::Agent => "Agent",
            Self::InspectionBody => "InspectionBody",
        }
    }
}

impl Party {
    /// True for an exporter or an agent whose token names no company. Such a party is never stored.
    pub(crate) fn lacks_company(&self) -> bool {
        self.code == NO_COMPANY
    }
}
