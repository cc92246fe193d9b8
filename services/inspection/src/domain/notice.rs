//! Notices: remarks on a stored report that a person should read.

use serde::{Deserialize, Serialize};

named_enum! {
    /// What a notice is about.
    NoticeCode {
        BatteryIdMissing "BATTERY_ID_MISSING",
        BodyIsStricter "BODY_IS_STRICTER",
        EvidenceNotStored "EVIDENCE_NOT_STORED",
        ItemCannotBeAbsent "ITEM_CANNOT_BE_ABSENT",
        NotOrderedByHolder "NOT_ORDERED_BY_HOLDER",
        NumberConverted "NUMBER_CONVERTED",
        RegistrationDiffers "REGISTRATION_DIFFERS",
        ShotsMissing "SHOTS_MISSING",
        VehicleMismatch "VEHICLE_MISMATCH",
        VerdictMismatch "VERDICT_MISMATCH",
    }
}

/// A notice for a person.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Notice {
    /// The name of a [`NoticeCode`]. It is stored as text, so that reports with codes of other releases can be read.
    pub(crate) code: String,
    /// One sentence.
    pub(crate) message: String,
}

impl Notice {
    pub(crate) fn new(code: NoticeCode, message: impl Into<String>) -> Self {
        Self {
            code: code.as_str().to_owned(),
            message: message.into(),
        }
    }

    /// True if the notice names a contradiction for which the report is referred to a person.
    pub(crate) fn causes_referral(&self) -> bool {
        matches!(
            self.code.parse(),
            Ok(NoticeCode::VehicleMismatch
                | NoticeCode::VerdictMismatch
                | NoticeCode::BodyIsStricter)
        )
    }
}
