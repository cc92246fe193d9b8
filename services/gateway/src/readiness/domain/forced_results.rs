//! The results that the magic VINs of a sandbox force on a readiness check.

use tongguan_answer::{Answer, ForcedAnswer};
use tongguan_vocabulary::{Tenant, Vin};

use super::DataSource;
use crate::sandbox::domain::magic_vins;

/// The effect of a magic VIN on a readiness check.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum MagicVinEffect {
    /// These sources do not answer.
    Down(&'static [DataSource]),
    /// These sources answer without a record.
    NoRecord(&'static [DataSource]),
    /// Every market has this answer, and the outcome that fits it.
    Answer(Answer),
    /// Every market permits the car, but only until this many days from today.
    PermittedForDays(i64),
    /// The check waits for two fifths of its time limit before it begins.
    Slow,
    /// The check fails with this fault.
    Fault(SimulatedFault),
    /// The check is normal. The clearance service forces the state of a case.
    CaseState,
}

impl MagicVinEffect {
    pub(crate) fn to_forced_answer(self, today: time::Date) -> Option<ForcedAnswer> {
        match self {
            Self::Answer(answer) => Some(ForcedAnswer::Always(answer)),
            Self::PermittedForDays(days) => {
                Some(ForcedAnswer::YesUntil(today + time::Duration::days(days)))
            }
            _ => None,
        }
    }
}

/// Faults that a caller cannot cause by its request, but must handle.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SimulatedFault {
    /// The tenant's quota is used up.
    QuotaExceeded,
    /// Another service does not answer.
    PeerUnavailable,
    /// The database does not answer.
    StorageUnavailable,
    /// The deadline has passed.
    DeadlineExceeded,
    /// Too many calls arrive at once.
    Overloaded,
    /// The same request is still in progress.
    RequestInFlight,
    /// The gateway has an internal error.
    Internal,
}

/// Returns the result that a magic test VIN forces; `None` for an ordinary VIN, and outside of sandboxes.
pub(crate) fn effect_of_magic_vin(tenant: &Tenant, vin: Option<Vin>) -> Option<MagicVinEffect> {
    use DataSource::{Destinations, Inspection, Maintenance, Registry};

    let vin = vin.filter(|_| tenant.is_sandbox())?;
    let magic = magic_vins().find(|magic| magic.vin == vin.as_str())?;

    Some(match magic.forces {
        "REGISTRY_DOWN" => MagicVinEffect::Down(&[Registry]),
        "INSPECTION_DOWN" => MagicVinEffect::Down(&[Inspection]),
        "MAINTENANCE_UPSTREAM_DOWN" => MagicVinEffect::Down(&[Maintenance]),
        "RULES_DOWN" => MagicVinEffect::Down(&[Destinations]),
        "EVERYTHING_DOWN" => {
            MagicVinEffect::Down(&[Registry, Inspection, Maintenance, Destinations])
        }
        "NO_RECORD" => MagicVinEffect::NoRecord(&[Registry, Inspection, Maintenance]),
        "OUTCOME_PERMITTED" => MagicVinEffect::Answer(Answer::Yes),
        "OUTCOME_CONDITIONAL" => MagicVinEffect::Answer(Answer::YesIf),
        "OUTCOME_PROHIBITED" => MagicVinEffect::Answer(Answer::No),
        "OUTCOME_UNDETERMINED" => MagicVinEffect::Answer(Answer::NeedFact),
        "OUTCOME_PERMITTED_UNTIL" => MagicVinEffect::PermittedForDays(30),
        "SLOW" => MagicVinEffect::Slow,
        "ERROR_QUOTA_EXCEEDED" => MagicVinEffect::Fault(SimulatedFault::QuotaExceeded),
        "ERROR_PEER_UNAVAILABLE" => MagicVinEffect::Fault(SimulatedFault::PeerUnavailable),
        "ERROR_STORAGE_UNAVAILABLE" => MagicVinEffect::Fault(SimulatedFault::StorageUnavailable),
        "ERROR_DEADLINE_EXCEEDED" => MagicVinEffect::Fault(SimulatedFault::DeadlineExceeded),
        "ERROR_OVERLOADED" => MagicVinEffect::Fault(SimulatedFault::Overloaded),
        "ERROR_REQUEST_IN_FLIGHT" => MagicVinEffect::Fault(SimulatedFault::RequestInFlight),
        "ERROR_INTERNAL" => MagicVinEffect::Fault(SimulatedFault::Internal),
        "CASE_PARKED" | "CASE_NEEDS_INFORMATION" | "CASE_READY" | "CASE_REFUSED" => {
            MagicVinEffect::CaseState
        }
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sandbox::domain::MagicVin;
    use tongguan_vocabulary::CheckDigit;

    #[test]
    fn magic_vins_have_valid_check_digits_and_work_only_in_sandboxes() {
        let (sandbox, real) = ("sandbox-a".parse().unwrap(), "acme".parse().unwrap());

        for MagicVin { vin, forces, .. } in magic_vins() {
            let vin: Vin = vin.parse().unwrap();
            assert_eq!(vin.check_digit(), CheckDigit::Matches, "{vin}");
            assert!(
                effect_of_magic_vin(&sandbox, Some(vin)).is_some(),
                "{forces}"
            );
            assert_eq!(effect_of_magic_vin(&real, Some(vin)), None, "{vin}");
        }
    }
}
