//! Advice for a seller: the next day on which the charges change, and limits that the car is near.

use std::collections::BTreeSet;

use rust_decimal::Decimal;
use rust_decimal::prelude::ToPrimitive as _;
use time::{Date, Duration, Month};
use tongguan_vocabulary::add_months;

use crate::car::{Car, FormulaInput};
use crate::estimate::Estimate;
use crate::evaluate::EstimateScenario;
use crate::file::Text;
use crate::rates::Rates;
use crate::tariff::Tariff;

/// Changes further ahead do not matter to a sale.
const HORIZON_MONTHS: i32 = 24;

const MONTHS_PER_YEAR: i32 = 12;

/// The step from a limit to the least value beyond it.
const SMALLEST_STEP: Decimal = Decimal::from_parts(1, 0, 0, false, 3);

/// The next change of a car's charges.
#[derive(Debug, Clone)]
pub struct NextChange<'a> {
    /// The first day of a declaration with other amounts.
    pub day: Date,
    /// The estimate after the last step of this change, at the same exchange rates; `None` if the tables end before.
    pub estimate: Option<Estimate<'a>>,
}

/// A limit that the car is near, and that changes its charges.
#[derive(Debug, Clone)]
pub struct NearThreshold<'a> {
    /// The limit in words, such as "160 hp".
    pub name: &'a Text,
    /// Whether the car lies above the limit.
    pub is_above: bool,
    /// The estimate for the same car on the limit's other side.
    pub other_side: Estimate<'a>,
}

impl Tariff {
    /// Finds the first day after the declaration on which an amount of `current` changes.
    pub fn find_next_change<'a>(
        &'a self,
        car: &Car,
        rates: &'a Rates,
        current: &Estimate<'_>,
    ) -> Option<NextChange<'a>> {
        let estimate_on = |day| {
            EstimateScenario {
                day,
                ..self.scenario_for(car, rates)
            }
            .estimate()
            .ok()
            // The end of the tables is a change of its own, whatever the last known rates give.
            .filter(|later| later.rates_known_until == current.rates_known_until)
        };

        let mut days = self.days_on_which_amounts_may_change(car).into_iter();
        let mut change = days.find_map(|day| {
            let estimate = estimate_on(day);
            let is_unchanged = estimate
                .as_ref()
                .is_some_and(|estimate| estimate.has_same_amounts(current));
            (!is_unchanged).then_some(NextChange { day, estimate })
        })?;

        // One law switches on a birthday and another on the day after, and the birthday may be any day of a month.
        let vagueness = car
            .manufactured
            .as_ref()
            .map_or(Duration::ZERO, |days| *days.end() - *days.start());
        let last_step = change
            .day
            .saturating_add(vagueness.min(Duration::days(30)) + Duration::DAY);
        for later in days
            .take_while(|day| *day <= last_step)
            .map_while(estimate_on)
        {
            if let Some(estimate) = &mut change.estimate
                && !later.has_same_amounts(estimate)
            {
                *estimate = later;
            }
        }
        Some(change)
    }

    /// Finds the tariff limits, such as 160 hp, that the car is just above or just below. Each comes with an estimate for
    /// the same car on the other side of the limit. A limit that would not change the amounts of `current` is left out.
    pub fn find_near_thresholds<'a>(
        &'a self,
        car: &Car,
        rates: &'a Rates,
        current: &Estimate<'_>,
    ) -> Vec<NearThreshold<'a>> {
        let day = car.declared_on;
        let mut near = Vec::new();

        for threshold in &self.thresholds {
            // The distance is negative if the value is a range that includes the limit. The car is then on neither side.
            let value = car.read_input(threshold.input, day);
            let is_above = value.low > threshold.limit;
            let distance = if is_above {
                value.low - threshold.limit
            } else {
                threshold.limit - value.high
            };
            if distance < Decimal::ZERO || distance > threshold.within {
                continue;
            }

            let step = if threshold.input == FormulaInput::EngineCc {
                Decimal::ONE
            } else {
                SMALLEST_STEP
            };
            // The limit itself still belongs to the lower side.
            let other_value = if is_above {
                threshold.limit
            } else {
                threshold.limit + step
            };

            // To change the age, the day of manufacture is moved, so that the age in calendar years changes with it.
            let mut other_car = car.clone();
            if threshold.input == FormulaInput::Age {
                let made = manufacture_day_for_age(day, threshold.limit, !is_above);
                other_car.manufactured = Some(made..=made);
            }

            let scenario = EstimateScenario {
                tariff: self,
                rates,
                car: &other_car,
                day,
                changed_input: Some((threshold.input, other_value)),
                explains: true,
            };
            if let Ok(other_side) = scenario.estimate()
                && !other_side.has_same_amounts(current)
            {
                near.push(NearThreshold {
                    name: &threshold.name,
                    is_above,
                    other_side,
                });
            }
        }

        near
    }

    /// The days in the two years after the declaration on which a charge could change: each 1 January, each day on which
    /// the time since manufacture or registration reaches a full or half year, and the days that the tariff names.
    fn days_on_which_amounts_may_change(&self, car: &Car) -> BTreeSet<Date> {
        const MONTHS_PER_HALF_YEAR: usize = 6;

        let start = car.declared_on;
        let end = add_months(start, HORIZON_MONTHS);

        let mut limits = self.named_days.clone();
        limits.extend(self.last_day());
        let manufactured = car
            .manufactured
            .iter()
            .flat_map(|days| [*days.start(), *days.end()]);
        let registered = car.first_registered.filter(|_| self.reads_registration);
        for day in manufactured.chain(registered) {
            // Skip the years that lie well before the declaration.
            let first_age_months = (start.year() - day.year() - 1).max(0) * MONTHS_PER_YEAR;
            let birthdays = (first_age_months..)
                .step_by(MONTHS_PER_HALF_YEAR)
                .map(|months| add_months(day, months));
            limits.extend(birthdays.take_while(|birthday| *birthday < end));
        }

        // Some laws switch on the limit day and others on the day after, so both are included.
        let around_limits = limits
            .into_iter()
            .flat_map(|day| [Some(day), day.next_day()])
            .flatten();
        let new_years = (start.year()..=end.year())
            .filter_map(|year| Date::from_calendar_date(year, Month::January, 1).ok());

        around_limits
            .chain(new_years)
            .filter(|day| start < *day && *day <= end)
            .collect()
    }
}

/// The day of manufacture of a car that is exactly this many years old at its declaration, or one day older.
fn manufacture_day_for_age(
    declared_on: Date,
    age_in_years: Decimal,
    is_one_day_older: bool,
) -> Date {
    let months = age_in_years.saturating_mul(MONTHS_PER_YEAR.into()).to_i16();
    let anniversary = add_months(declared_on, -i32::from(months.unwrap_or(i16::MAX)));

    if is_one_day_older {
        anniversary.previous_day().unwrap_or(anniversary)
    } else {
        anniversary
    }
}
