//! Finds the assumption that matters most to a likely total, and the total if it is wrong.

use rust_decimal::Decimal;
use time::{Date, Duration};

use super::{Assumption, TypicalCase, VariantEstimator, round_within};
use crate::car::Car;
use crate::car_fact::CarFact;
use crate::money::Amount;

/// The total if one assumption is wrong.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct OtherTotal {
    /// The total, rounded like the likely one.
    pub amount: Decimal,
    /// When it is due.
    pub circumstance: Circumstance,
}

/// What holds instead of an assumption.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Circumstance {
    /// The car was made on this day or earlier.
    MadeBy(Date),
    /// The car was made on this day or later.
    MadeFrom(Date),
    /// The fact has this value.
    Value(Assumption),
    /// The cheapest case that this fact leaves open; without a fact, the cheapest reading of sources that differ.
    CheaperCase(Option<CarFact>),
}

impl VariantEstimator<'_> {
    /// Tries both extremes of each assumption, and returns the total within `range` that is farthest from `figure`.
    pub(super) fn find_other_total(
        self,
        stated: &Car,
        case: &TypicalCase<'_>,
        figure: Decimal,
        range: Amount,
    ) -> Option<OtherTotal> {
        let extremes = case
            .assumptions
            .iter()
            .filter_map(|assumption| assumption.extremes(stated))
            .flatten();
        let variants = extremes.filter_map(|extreme| {
            Some(OtherTotal {
                amount: self.estimate_with(case, extreme)?,
                circumstance: Circumstance::Value(extreme),
            })
        });
        let cheaper_case = OtherTotal {
            amount: case.estimate.total?.low,
            circumstance: Circumstance::CheaperCase(case.estimate.missing_facts.first().copied()),
        };

        let farthest = std::iter::once(cheaper_case)
            .chain(variants)
            .filter(|other| other.amount != figure && range.contains(Amount::exactly(other.amount)))
            .max_by_key(|other| (other.amount - figure).abs())?;

        let circumstance = match farthest.circumstance {
            Circumstance::Value(Assumption::Manufactured(day)) => {
                self.find_deciding_day(case, day, farthest.amount)?
            }
            circumstance => circumstance,
        };
        Some(OtherTotal {
            amount: round_within(farthest.amount, range),
            circumstance,
        })
    }

    /// Bisects between the assumed day of manufacture and an extreme one, for the nearest day that gives the extreme's total.
    fn find_deciding_day(
        self,
        case: &TypicalCase<'_>,
        extreme: Date,
        total: Decimal,
    ) -> Option<Circumstance> {
        let mut near = *case.car.manufactured.as_ref()?.start();
        let mut far = extreme;

        while (far - near).abs() > Duration::DAY {
            let middle = near + (far - near) / 2;
            if self.estimate_with(case, Assumption::Manufactured(middle)) == Some(total) {
                far = middle;
            } else {
                near = middle;
            }
        }

        Some(if far < near {
            Circumstance::MadeBy(far)
        } else {
            Circumstance::MadeFrom(far)
        })
    }

    /// The figure of the typical car with one value changed.
    fn estimate_with(self, case: &TypicalCase<'_>, changed: Assumption) -> Option<Decimal> {
        let mut car = case.car.clone();
        changed.apply(&mut car);

        let estimate = self.estimate(&car)?;
        self.assume_typical_values(car, estimate)
            .estimate
            .total?
            .high
    }
}
