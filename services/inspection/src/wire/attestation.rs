//! Converts what an inspector attests of the registration certificate, and the body that issued a report.

use tongguan_api::common::v1 as common;
use tongguan_api::inspection::v1 as pb;
use tongguan_rpc::{Violations, convert_enum, wire};
use tongguan_vocabulary::evidence::{AdmittedBy, IssuingBody};
use tongguan_vocabulary::{FieldFault, PartialDate};

use crate::domain::attestation::{AttestedRegistration, SteeringSide};

/// Use nature letters of GA/T 24.
const USE_NATURES: &str = "ABCDEFGHIJKLMNOPQRSTU";

convert_enum!(SteeringSide, common::Steering { Left Right });

/// Decodes the attested values. A message without values counts as absent, so that the canonical report has one form.
pub(super) fn decode_registration(
    violations: &mut Violations,
    attested: Option<pb::RegistrationAttestation>,
    tested_on: Option<time::Date>,
) -> Option<AttestedRegistration> {
    let attested = attested.filter(|message| *message != pb::RegistrationAttestation::default())?;

    let mut past_date = |name: &str, date| -> Option<PartialDate> {
        let field = format!("report.registration.{name}");
        let date = violations.optional_date(&field, date)?;
        if let Some(day) = tested_on.filter(|day| date.first() > *day) {
            violations.add(
                field,
                FieldFault::too_late(day, format!("{date} is after the day of the test")),
            );
        }
        Some(date)
    };
    let first_registered = past_date("first_registered", attested.first_registered);
    let manufactured = past_date("manufactured", attested.manufactured);

    let use_nature = attested.use_nature;
    let is_letter = use_nature.len() <= 1 && USE_NATURES.contains(&use_nature);
    violations.check(is_letter, "report.registration.use_nature", || {
        FieldFault::wrong_format(
            "A",
            "must be one letter of GA/T 24, from A to U, such as A (non-operating)",
        )
    });

    Some(AttestedRegistration {
        first_registered,
        manufactured,
        use_nature,
        steering: violations
            .optional_enumeration("report.registration.steering", attested.steering),
    })
}

impl From<AttestedRegistration> for pb::RegistrationAttestation {
    fn from(registration: AttestedRegistration) -> Self {
        Self {
            first_registered: registration.first_registered.map(wire::date),
            manufactured: registration.manufactured.map(wire::date),
            use_nature: registration.use_nature,
            steering: registration.steering.map_or(0, Into::into),
        }
    }
}

pub(super) fn encode_admitted_by(by_authority: bool) -> i32 {
    if by_authority {
        pb::AdmittedBy::Authority.into()
    } else {
        pb::AdmittedBy::OwnTenant.into()
    }
}

pub(super) fn encode_issuing_body(body: IssuingBody) -> pb::IssuingBody {
    pb::IssuingBody {
        admitted_by_authority: body.is_admitted_by_authority(),
        name: body.name,
        organisation: body.organisation,
        admitted_by: encode_admitted_by(body.admitted_by == AdmittedBy::Authority),
    }
}
