//! Converts messages of the other services to the gateway's own types.

use tongguan_api::destinations::v1 as destinations;
use tongguan_cars::evidence;

use super::Verdict;
use crate::readiness::domain::{ReadinessOutcome, ShippingDeadline};

pub(super) fn verdict_from_proto(verdict: destinations::MarketVerdict) -> Verdict {
    Verdict {
        outcome: outcome_from_proto(verdict.outcome()).unwrap_or(ReadinessOutcome::Undetermined),
        china_outcome: outcome_from_proto(verdict.china_outcome()),
        ship_by: evidence::ship_by(&verdict).map(|day| ShippingDeadline {
            day,
            event: verdict.ship_by_event.clone(),
        }),
        details: verdict,
    }
}

pub(super) fn outcome_from_proto(value: destinations::Outcome) -> Option<ReadinessOutcome> {
    ReadinessOutcome::try_from(i32::from(value)).ok()
}

/// Turns China's verdict into a prohibition, whatever its rules say.
pub(crate) fn prohibit_export(china: &mut Verdict) {
    *china = verdict_from_proto(destinations::MarketVerdict {
        market: std::mem::take(&mut china.details.market),
        pack: china.details.pack.take(),
        outcome: destinations::Outcome::Prohibited.into(),
        ..Default::default()
    });
}
