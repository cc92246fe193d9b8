//! Finds the assumption that matters most to a likely total, and the total if it is wrong.

use rust_decimal::Decimal;
use time::{Date, Month};
use tongguan_vocabulary::add_months;

use super::{Assumption, JUMP, TypicalCase, VariantEstimator, round_within};
use crate::age_limits::AgeBand;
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

/// The condition under which the other total is due.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Circumstance {
    /// The fact has this value or a lower one; a day is this or an earlier one.
    AtMost(Assumption),
    /// The fact has this value or a higher one.
    AtLeast(Assumption),
    /// The fact has this value.
    Value(Assumption),
    /// The cheapest case that this fact leaves open; without a fact, the cheapest reading of sources that differ.
    CheaperCase(Option<CarFact>),
}

/// The search for other totals around one figure.
pub(super) struct OtherTotalSearch<'a, 'case> {
    pub(super) estimator: VariantEstimator<'a>,
    pub(super) case: &'case TypicalCase<'a>,
    pub(super) figure: Decimal,
    pub(super) range: Amount,
}

impl OtherTotalSearch<'_, '_> {
    /// Moves each assumption towards its extremes until the total jumps, and returns the total that is farthest from the figure.
    pub(super) fn run(&self, stated: &Car) -> Option<OtherTotal> {
        let mut candidates = vec![OtherTotal {
            amount: self.case.estimate.total?.low,
            circumstance: Circumstance::CheaperCase(
                self.case.estimate.missing_facts.first().copied(),
            ),
        }];
        for assumption in &self.case.assumptions {
            let extremes = assumption.extremes(stated).into_iter().flatten();
            candidates
                .extend(extremes.filter_map(|extreme| self.move_towards(*assumption, extreme)));
        }

        let farthest = self
            .pick_farthest(candidates)
            .or_else(|| self.find_cheaper_variant(stated))?;

        Some(OtherTotal {
            amount: round_within(farthest.amount, self.range),
            ..farthest
        })
    }

    /// An assumption may matter only together with the cheaper reading of the sources. The lower end of the range will not do
    /// instead, because it can mix cases that exclude each other.
    fn find_cheaper_variant(&self, stated: &Car) -> Option<OtherTotal> {
        self.pick_farthest(self.case.list_extremes(stated).filter_map(|extreme| {
            Some(OtherTotal {
                amount: self.estimator.vary(self.case, extreme)?.estimate.total?.low,
                circumstance: Circumstance::CheaperCase(extreme.fact()),
            })
        }))
    }

    /// The first of the totals that lie farthest from the figure. One that could round to the figure does not count.
    fn pick_farthest(&self, totals: impl IntoIterator<Item = OtherTotal>) -> Option<OtherTotal> {
        let distance = |other: &OtherTotal| (other.amount - self.figure).abs();

        totals
            .into_iter()
            .filter(|other| {
                distance(other) > self.figure * Decimal::new(7, 2)
                    && self.range.contains(Amount::exactly(other.amount))
            })
            .min_by_key(|other| -distance(other))
    }

    fn move_towards(&self, typical: Assumption, extreme: Assumption) -> Option<OtherTotal> {
        match (typical, extreme) {
            (Assumption::Manufactured(from), Assumption::Manufactured(to)) => {
                self.walk_days(from, to)
            }
            (Assumption::EngineCc(from), Assumption::EngineCc(to)) => {
                self.bisect(Assumption::EngineCc, from, to, 0)
            }
            (Assumption::Power30MinKw(from), Assumption::Power30MinKw(to)) => {
                self.bisect(Assumption::Power30MinKw, from, to, 1)
            }
            // Nobody ships for nothing.
            (_, Assumption::FreightDollars(dollars)) if dollars.is_zero() => None,
            _ => self.total_with(extreme, Circumstance::Value),
        }
    }

    /// Charges both rise and fall with age, so every day on which they can change is tried, the nearest first.
    fn walk_days(&self, from: Date, to: Date) -> Option<OtherTotal> {
        let side = if to < from {
            Circumstance::AtMost
        } else {
            Circumstance::AtLeast
        };
        let mut days = list_limit_days(self.case.car.declared_on, from.min(to), from.max(to));
        days.sort_by_key(|day| (*day - from).abs());

        // A day in the same band of age as the one before it has the same total.
        let mut last_bands = self.find_age_bands(from);
        let has_new_band = |day: &Date| {
            let previous = std::mem::replace(&mut last_bands, self.find_age_bands(*day));
            previous.is_none() || previous != last_bands
        };

        let mut small_changes = Vec::new();
        for total in days
            .into_iter()
            .filter(has_new_band)
            .filter_map(|day| self.total_with(Assumption::Manufactured(day), side))
        {
            if self.is_jump(total) {
                return Some(total);
            }
            small_changes.push(total);
        }
        self.pick_farthest(small_changes)
    }

    /// The bands of age at the declaration and at the registration, when charges fall due.
    fn find_age_bands(&self, manufactured: Date) -> Option<(AgeBand, Option<AgeBand>)> {
        let find_band = |due_on| {
            self.estimator
                .tariff
                .age_limits
                .find_band(manufactured, due_on)
        };
        Some((
            find_band(self.case.car.declared_on)?,
            self.case.car.registered_on.and_then(find_band),
        ))
    }

    /// Finds the nearest value, to so many decimals, at which the total jumps. Without a jump, the total at `far`.
    pub(super) fn bisect(
        &self,
        assume: fn(Decimal) -> Assumption,
        mut near: Decimal,
        mut far: Decimal,
        decimals: u32,
    ) -> Option<OtherTotal> {
        let at_extreme = self.total_with(assume(far), Circumstance::Value)?;
        if !self.is_jump(at_extreme) {
            return Some(at_extreme);
        }

        let side = if far < near {
            Circumstance::AtMost
        } else {
            Circumstance::AtLeast
        };
        loop {
            let middle = ((near + far) / Decimal::TWO).round_dp(decimals);
            if middle <= near.min(far) || middle >= near.max(far) {
                return self.total_with(assume(far), side);
            }

            if self.is_jump(self.total_with(assume(middle), side)?) {
                far = middle;
            } else {
                near = middle;
            }
        }
    }

    fn is_jump(&self, other: OtherTotal) -> bool {
        other.amount.max(self.figure) > other.amount.min(self.figure) * JUMP
    }

    fn total_with(
        &self,
        changed: Assumption,
        circumstance: fn(Assumption) -> Circumstance,
    ) -> Option<OtherTotal> {
        let variant = self.estimator.vary(self.case, changed)?;
        Some(OtherTotal {
            amount: variant.estimate.total?.high?,
            circumstance: circumstance(changed),
        })
    }
}

/// The days of manufacture in a period that lie at a limit of age: around each new year, and around each half year before
/// the declaration.
fn list_limit_days(declared_on: Date, first: Date, last: Date) -> Vec<Date> {
    /// No tariff tells older cars apart.
    const MAX_AGE_MONTHS: i32 = 40 * 12;

    let years_to_skip = (declared_on.year() - last.year() - 1).max(0);
    let half_years = (12 * years_to_skip..MAX_AGE_MONTHS)
        .step_by(6)
        .map(|months| add_months(declared_on, -months))
        .take_while(|day| *day >= first);
    let new_years = (first.year()..=last.year())
        .filter_map(|year| Date::from_calendar_date(year, Month::January, 1).ok());

    half_years
        .flat_map(|day| [day.previous_day(), Some(day), day.next_day()])
        .chain(new_years.flat_map(|day| [day.previous_day(), Some(day)]))
        .flatten()
        .filter(|day| (first..=last).contains(day))
        .collect()
}
