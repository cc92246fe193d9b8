//! Export bans: entries of the installation's register that say why a car must not leave.

use serde::{Deserialize, Serialize};

/// A ban that stands against a VIN.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExportBan {
    /// Id of the entry. A ban that is lifted and entered again gets a new id.
    pub id: String,
    /// Why the car must not leave.
    pub kind: BanKind,
    /// Who entered the ban.
    pub origin: BanOrigin,
    /// What the ban is about, such as the id of a case. Empty for another tenant's ban.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub reference: String,
}

/// Why a car must not leave.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum BanKind {
    /// The car is reported stolen.
    Stolen,
    /// The car is sealed or seized.
    Seized,
    /// The car is scrapped, or due for scrapping.
    Scrapped,
    /// The car failed an inspection, and has not passed one in that tenant since.
    FailedInspection,
    /// Officers refused the export.
    Refused,
    /// Officers revoked a certificate.
    Revoked,
    /// The car has already left China.
    Exported,
    /// An authority found false data or forged papers.
    FalseData,
}

impl BanKind {
    /// Every kind.
    pub const ALL: [Self; 8] = [
        Self::Stolen,
        Self::Seized,
        Self::Scrapped,
        Self::FailedInspection,
        Self::Refused,
        Self::Revoked,
        Self::Exported,
        Self::FalseData,
    ];

    /// The stable code, such as `FAILED_INSPECTION`.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Stolen => "STOLEN",
            Self::Seized => "SEIZED",
            Self::Scrapped => "SCRAPPED",
            Self::FailedInspection => "FAILED_INSPECTION",
            Self::Refused => "REFUSED",
            Self::Revoked => "REVOKED",
            Self::Exported => "EXPORTED",
            Self::FalseData => "FALSE_DATA",
        }
    }

    /// The kind with this code.
    pub fn from_code(code: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|kind| kind.as_str() == code)
    }
}

/// Who entered a ban, as one tenant sees it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum BanOrigin {
    /// The tenant itself.
    OwnTenant,
    /// Another tenant. Its word alone never refuses a car, so that nobody can ban a rival's car.
    AnotherTenant,
    /// An authority or an outside register.
    Authority,
}
