//! The yearly values and the reliefs of a tariff, each with its last day and its source.
//!
//! Their dates stand beside their translations in `names`. Release 0.4.0 accepts any key there and nowhere else, so its replicas and
//! its readers of bundles still load such a tariff.

use serde::Deserialize;
use time::Date;

use crate::car::Car;
use crate::estimate::Estimate;
use crate::evaluate::FormulaEvaluator;
use crate::file::{Source, Text};
use crate::formula::Condition;
use crate::rates::Rates;
use crate::tariff::Tariff;
use crate::truth::Truth;

/// A value that holds only until a day.
#[derive(Debug, Clone)]
pub struct DatedValue {
    /// The id of its name.
    pub id: String,
    /// Its name.
    pub name: Text,
    /// The last day for which it is known.
    pub last_day: Date,
    /// The first day for which it is known only from a draft.
    pub draft_from: Option<Date>,
    /// The page to read again.
    pub source: Source,
    pub(crate) kind: DatedKind,
    /// True for the vehicles whose charges it changes.
    pub(crate) when: Condition,
}

#[derive(Debug, Clone, Copy, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum DatedKind {
    /// The formulas go on using it after its last day.
    Yearly,
    /// The formulas stop granting it after its last day.
    Relief,
}

/// The reason why a dated value makes a figure less certain.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Ageing {
    /// A relief ended on this day, and may have been extended since.
    ReliefEnded(Date),
    /// The value comes from a draft.
    Draft,
    /// The value is used after its last day.
    Outdated,
}

impl DatedValue {
    /// A yearly unit also prices the registration, which may fall due after the declaration.
    fn find_ageing(&self, declared_on: Date, last_due_day: Date) -> Option<Ageing> {
        match self.kind {
            DatedKind::Relief => {
                (declared_on > self.last_day).then_some(Ageing::ReliefEnded(self.last_day))
            }
            DatedKind::Yearly if last_due_day > self.last_day => Some(Ageing::Outdated),
            DatedKind::Yearly => (last_due_day >= self.draft_from?).then_some(Ageing::Draft),
        }
    }
}

impl Tariff {
    /// The yearly values and the reliefs, with those of the layers.
    pub fn dated_values(&self) -> &[DatedValue] {
        &self.dated_values
    }

    /// The drafts, outdated values and ended reliefs behind the estimate of a car.
    pub fn list_aged_values(
        &self,
        car: &Car,
        rates: &Rates,
        estimate: &Estimate<'_>,
    ) -> Vec<(Ageing, &DatedValue)> {
        let Some(class) = self.charged_class(car) else {
            return Vec::new();
        };
        let scenario = self.scenario_for(car, rates);
        let route = self
            .routes
            .iter()
            .position(|route| estimate.route.is_some_and(|taken| taken.id == route.id))
            .unwrap_or_default();

        let concerns_car = |value: &DatedValue| {
            let mut evaluator = FormulaEvaluator::new(scenario, estimate.currency, class, route);
            match evaluator.evaluate_condition(&value.when, estimate.currency) {
                Truth::True => true,
                Truth::False => false,
                // A car whose drive is unknown is not told of every relief for electric cars.
                Truth::Open(_) => matches!(value.kind, DatedKind::Yearly),
            }
        };
        self.dated_values
            .iter()
            .filter_map(|value| {
                Some((
                    value.find_ageing(estimate.day, scenario.last_due_day())?,
                    value,
                ))
            })
            .filter(|(_, value)| concerns_car(value))
            .collect()
    }
}
