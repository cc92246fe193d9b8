//! Values of the registration certificate that an inspector attests, and the body that stands behind them.

use serde::{Deserialize, Serialize};
use tongguan_vocabulary::PartialDate;
use tongguan_vocabulary::evidence::{self, AdmittedBy, IssuingBody};

use super::inspection_body::InspectionBody;
use super::notice::{Notice, NoticeCode};

/// Side of the steering wheel.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum SteeringSide {
    Left,
    Right,
}

/// Values that an inspector read from the vehicle's registration certificate; `None` or empty where a value is not stated.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct AttestedRegistration {
    pub(crate) first_registered: Option<PartialDate>,
    pub(crate) manufactured: Option<PartialDate>,
    /// Use nature letter of GA/T 24.
    pub(crate) use_nature: String,
    pub(crate) steering: Option<SteeringSide>,
}

impl AttestedRegistration {
    /// Returns a notice that names the attested values which contradict the registry; `None` if all agree. The report is
    /// not refused, because the inspector may be right.
    pub(crate) fn compare_with_registry(&self, registered: &Self) -> Option<Notice> {
        let fields = self
            .to_evidence()
            .find_differences(&registered.to_evidence());
        if fields.is_empty() {
            return None;
        }

        let message = format!(
            "the attested values differ from the registry in {}; the exporter must correct the registry, or the body its report",
            fields.join(", ")
        );
        Some(Notice::new(NoticeCode::RegistrationDiffers, message))
    }

    fn to_evidence(&self) -> evidence::AttestedRegistration {
        let steering = match self.steering {
            Some(SteeringSide::Left) => "LHD",
            Some(SteeringSide::Right) => "RHD",
            None => "",
        };
        evidence::AttestedRegistration {
            first_registered: self.first_registered,
            manufactured: self.manufactured,
            use_nature: self.use_nature.clone(),
            steering: steering.to_owned(),
        }
    }
}

impl InspectionBody {
    /// Describes this inspection body as the issuer of a report. It counts as admitted by an authority only if the report
    /// is signed: the exporter's tenant issues the tokens, so a token proves nothing.
    pub(crate) fn to_issuing_body(&self, is_signed: bool) -> IssuingBody {
        IssuingBody {
            name: self.name.clone(),
            organisation: self.organisation.clone(),
            admitted_by: if self.admitted_by_authority && is_signed {
                AdmittedBy::Authority
            } else {
                AdmittedBy::OwnTenant
            },
            is_admitted_but_unsigned: self.admitted_by_authority && !is_signed,
        }
    }
}
