//! The estimate: lines, their total, and what would make it more exact.

use time::Date;

use crate::calculation::Calculation;
use crate::car::Car;
use crate::car_fact::CarFact;
use crate::causes::UncertaintyCauses;
use crate::evaluate::{EstimateScenario, FormulaEvaluator};
use crate::file::{Day, Text};
use crate::money::{Amount, Currency};
use crate::rates::{RateTable, Rates};
use crate::tariff::{CustomsRoute, Tariff};
use crate::truth::Truth;

/// The reason why a tariff says nothing about a car.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum NoEstimateReason {
    /// The tariff is for other vehicles, such as passenger cars and not trucks.
    #[error("the tariff does not cover this kind of vehicle")]
    VehicleNotCovered,
    /// The day of the declaration lies before the tables.
    #[error("the tariff's tables do not cover this day")]
    DayNotCovered,
    /// The tariff has no such route, or the importer may not use it.
    #[error("the route is not open to this import")]
    RouteNotOpen,
}

/// The basis of a total.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EstimateBasis {
    /// The law fixes the total from the car's data alone.
    Exact,
    /// The total holds if customs accepts the invoice.
    InvoiceValue,
    /// A fact is missing, or sources conflict.
    Range,
    /// An exchange rate or a figure of the tariff is missing.
    NotKnown,
}

/// The estimated charges of one car in one market. It is never an assessment.
#[derive(Debug, Clone)]
pub struct Estimate<'a> {
    /// The day of the declaration.
    pub day: Date,
    /// The last day of the tariff, if the declaration is later. The amounts then follow the last known rates.
    pub rates_known_until: Option<Date>,
    /// The currency of the total.
    pub currency: Currency,
    /// The sum of `lines`; `None` if the basis is [`EstimateBasis::NotKnown`].
    pub total: Option<Amount>,
    /// The basis of the total.
    pub basis: EstimateBasis,
    /// The charges that may be due at import.
    pub lines: Vec<ChargeRow<'a>>,
    /// Charges that are named beside the total, because they have no figure or fall due later.
    pub outside_total: Vec<ChargeRow<'a>>,
    /// The facts that would narrow the amounts.
    pub missing_facts: Vec<CarFact>,
    /// The currencies whose exchange rate is missing.
    pub missing_rates: Vec<Currency>,
    /// The exchange rates that were used.
    pub used_rates: Vec<&'a RateTable>,
    /// Conflicts of sources, assumptions and conditions that touch this car.
    pub notes: Vec<&'a Text>,
    /// The customs procedure, if the tariff tells several apart.
    pub route: Option<&'a CustomsRoute>,
    /// The estimates for the other procedures that are open to this import. None is cheaper at its upper end.
    pub other_routes: Vec<Self>,
}

/// One charge.
#[derive(Debug, Clone)]
pub struct ChargeRow<'a> {
    /// Its id in the tariff, such as `duty`.
    pub id: &'a str,
    /// Its name.
    pub name: &'a Text,
    /// The amount in whole units of `currency`.
    pub amount: Amount,
    /// The amount before it was rounded.
    pub unrounded: Amount,
    /// The destination's currency; without an exchange rate, the one in which the line is computed.
    pub currency: Currency,
    /// True if the tariff lacks the figure, so that nothing is known about the amount.
    pub lacks_figure: bool,
    /// How the amount is computed: one term, or several if the facts leave open which applies.
    pub terms: Vec<Calculation<'a>>,
}

impl<'a> Estimate<'a> {
    /// The total, if it counts every charge and has an upper end. Only such totals can be compared.
    pub fn whole_total(&self) -> Option<Amount> {
        self.total.filter(|total| total.high.is_some())
    }

    /// Whether two estimates charge the same amounts. Lines that are zero do not count.
    pub fn has_same_amounts(&self, other: &Estimate<'_>) -> bool {
        self.due_amounts().eq(other.due_amounts())
    }

    fn due_amounts(&self) -> impl Iterator<Item = (Amount, Currency)> {
        let lines = self.lines.iter().filter(|line| {
            line.amount
                .as_exact()
                .is_none_or(|amount| !amount.is_zero())
        });
        lines.map(|line| (line.amount, line.currency))
    }

    /// The largest charge in each currency, judged by the lower end of its range. Charges that may be zero are left out.
    /// The currency of the destination comes first.
    pub fn largest_lines(&self) -> Vec<&ChargeRow<'a>> {
        let mut largest: Vec<&ChargeRow<'a>> = Vec::new();

        for line in self.lines.iter().filter(|line| !line.amount.low.is_zero()) {
            match largest
                .iter_mut()
                .find(|other| other.currency == line.currency)
            {
                Some(other) if other.amount.low < line.amount.low => *other = line,
                Some(_) => {}
                None => largest.push(line),
            }
        }

        largest.sort_by_key(|line| line.currency != self.currency);
        largest
    }
}

impl Tariff {
    /// Estimates the charges of a car on the day of its declaration.
    pub fn estimate<'a>(
        &'a self,
        car: &Car,
        rates: &'a Rates,
    ) -> Result<Estimate<'a>, NoEstimateReason> {
        self.scenario_for(car, rates).estimate()
    }

    /// Like [`Self::estimate`], but faster, because it leaves out terms, notes and the other routes.
    pub fn estimate_amounts<'a>(
        &'a self,
        car: &Car,
        rates: &'a Rates,
    ) -> Result<Estimate<'a>, NoEstimateReason> {
        let scenario = EstimateScenario {
            explains: false,
            ..self.scenario_for(car, rates)
        };
        scenario.estimate()
    }

    /// The scenario of this car as it is, on the day of its declaration.
    pub(crate) fn scenario_for<'a, 'car>(
        &'a self,
        car: &'car Car,
        rates: &'a Rates,
    ) -> EstimateScenario<'a, 'car> {
        EstimateScenario {
            tariff: self,
            rates,
            car,
            day: car.declared_on,
            changed_input: None,
            explains: true,
        }
    }
}

impl<'a> EstimateScenario<'a, '_> {
    /// Estimates every open route, and returns the cheapest with the others attached.
    pub(crate) fn estimate(self) -> Result<Estimate<'a>, NoEstimateReason> {
        let (currency, class) = self
            .tariff
            .currency()
            .zip(self.tariff.charged_class(self.car))
            .ok_or(NoEstimateReason::VehicleNotCovered)?;
        if self
            .tariff
            .file
            .from
            .is_some_and(|Day(first)| self.day < first)
        {
            return Err(NoEstimateReason::DayNotCovered);
        }

        if self.tariff.routes.is_empty() {
            // Without routes, no formula reads the route index.
            return Ok(self.estimate_route(FormulaEvaluator::new(self, currency, class, 0)));
        }

        let mut estimates = Vec::with_capacity(self.tariff.routes.len());
        for (index, route) in self.tariff.routes.iter().enumerate() {
            let mut evaluator = FormulaEvaluator::new(self, currency, class, index);
            let is_open = evaluator.evaluate_condition(&route.when, currency);
            // A route that the caller chose is used unless it is surely closed; any other only if it is surely open.
            let is_taken = match &self.car.route {
                Some(id) => *id == route.id && is_open != Truth::False,
                None => is_open == Truth::True,
            };
            if is_taken {
                estimates.push(self.estimate_route(evaluator));
            }
        }

        // Totals with an upper end come first, and among them the lowest. The sort is stable, so routes without a total
        // keep the order of the tariff.
        estimates.sort_by_key(|estimate| {
            let high = estimate.total.and_then(|total| total.high);
            (high.is_none(), estimate.total.map(|total| total.low), high)
        });
        let mut estimates = estimates.into_iter();
        let mut cheapest = estimates.next().ok_or(NoEstimateReason::RouteNotOpen)?;
        if self.explains {
            cheapest.other_routes = estimates.collect();
        }

        Ok(cheapest)
    }

    /// Evaluates every line of the tariff for one customs procedure, and sums them up. The causes of uncertainty decide the
    /// basis of the total and name the missing facts.
    fn estimate_route(self, mut evaluator: FormulaEvaluator<'a, '_>) -> Estimate<'a> {
        let currency = evaluator.local_currency;
        let mut lines = Vec::with_capacity(self.tariff.lines.len());
        let mut outside_total = Vec::new();
        let mut causes = UncertaintyCauses::NONE;
        let mut notes = UncertaintyCauses::NONE;
        let mut follows_invoice = false;

        for (index, definition) in self.tariff.line_definitions() {
            let Some(evaluated) = evaluator.evaluate_line(index, definition) else {
                continue;
            };
            let converted = evaluator.try_convert_definition(index);
            let unrounded = converted.unwrap_or(evaluated.quantity).to_amount();
            let line = ChargeRow {
                id: &definition.id,
                name: &definition.name,
                amount: unrounded.round(),
                unrounded,
                currency: converted.map_or(evaluated.currency, |_| currency),
                lacks_figure: evaluated
                    .quantity
                    .causes
                    .contains(UncertaintyCauses::NO_DATA)
                    && unrounded.low.is_zero(),
                terms: evaluated.terms,
            };

            notes |= evaluated.notes;
            if definition.is_outside_total {
                outside_total.push(line);
                continue;
            }
            causes |= evaluated.quantity.causes;
            if converted.is_none() {
                causes |= UncertaintyCauses::MISSING_RATE;
            }
            follows_invoice |= evaluated.quantity.follows_invoice;
            lines.push(line);
        }

        let total = if causes.contains(UncertaintyCauses::NO_DATA) {
            None
        } else if !causes.contains(UncertaintyCauses::MISSING_RATE) {
            Some(lines.iter().map(|line| line.amount).sum::<Amount>())
        } else {
            self.lower_limit_without_all_rates(&lines, currency)
        };
        let basis = match total.map(Amount::as_exact) {
            None => EstimateBasis::NotKnown,
            Some(None) => EstimateBasis::Range,
            Some(Some(_)) if follows_invoice => EstimateBasis::InvoiceValue,
            Some(Some(_)) => EstimateBasis::Exact,
        };
        // Missing exchange rates are reported only if they may matter: if they prevent the total, or if it has no upper
        // end.
        let is_open_ended = total.is_some_and(|total| total.high.is_none());
        if !causes.contains(UncertaintyCauses::MISSING_RATE) && !is_open_ended {
            evaluator.missing_rates.clear();
        }

        Estimate {
            day: self.day,
            rates_known_until: self
                .tariff
                .last_day()
                .filter(|last| *last < self.last_due_day()),
            currency,
            total,
            basis,
            lines,
            outside_total,
            missing_facts: CarFact::ALL
                .into_iter()
                .filter(|fact| causes.contains(UncertaintyCauses::from_fact(*fact)))
                .collect(),
            missing_rates: evaluator.missing_rates,
            used_rates: evaluator.used_rates,
            notes: self.list_notes(causes | notes),
            route: self.tariff.routes.get(evaluator.route),
            other_routes: Vec::new(),
        }
    }

    /// The lines in the destination's currency as a lower limit, if the price has an exchange rate. `None` if a line in another
    /// currency may well be the largest: a duty rarely exceeds the price, but often a few fees.
    fn lower_limit_without_all_rates(
        self,
        lines: &[ChargeRow<'_>],
        currency: Currency,
    ) -> Option<Amount> {
        let price = self.car.price.filter(|price| price.currency != currency)?;
        let local_price = self.rates.convert(price, currency)?;

        let local_lines = lines.iter().filter(|line| line.currency == currency);
        let limit = Amount {
            low: local_lines.map(|line| line.amount.low).sum(),
            high: None,
        };
        let omits_no_line = lines.iter().all(|line| line.currency == currency);
        (omits_no_line || limit.low >= local_price).then_some(limit)
    }

    /// The tariff's notes that are among these causes of uncertainty.
    fn list_notes(self, causes: UncertaintyCauses) -> Vec<&'a Text> {
        if !self.explains {
            return Vec::new();
        }

        self.tariff
            .notes
            .iter()
            .enumerate()
            .filter(|(index, _)| causes.contains(UncertaintyCauses::from_note(*index)))
            .map(|(_, note)| note)
            .collect()
    }
}
