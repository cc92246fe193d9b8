//! Evaluates the formulas and lines of a tariff for one car, one day and one route.

use rust_decimal::Decimal;
use time::Date;

use crate::bounds::is_identical;
use crate::calculation::Calculation;
use crate::car::{Car, FormulaInput};
use crate::causes::UncertaintyCauses;
use crate::file::{CurrencyChoice, Unit};
use crate::formula::{Comparison, Condition, Formula};
use crate::money::Currency;
use crate::quantity::UncertainNumber;
use crate::rates::{RateTable, Rates};
use crate::table::look_up_column_range;
use crate::tariff::{ChargeCase, LineDefinition, NamedDefinition, Tariff};
use crate::truth::Truth;
use crate::vehicle_class::VehicleClass;

const ONE_PERCENT: UncertainNumber =
    UncertainNumber::exactly(Decimal::from_parts(1, 0, 0, false, 2));

/// Everything that an estimate depends on, except the route.
#[derive(Clone, Copy)]
pub(crate) struct EstimateScenario<'a, 'car> {
    pub(crate) tariff: &'a Tariff,
    pub(crate) rates: &'a Rates,
    pub(crate) car: &'car Car,
    pub(crate) day: Date,
    /// An input with another value than the car's, to try the other side of a threshold.
    pub(crate) changed_input: Option<(FormulaInput, Decimal)>,
    /// False if only the amounts are wanted: no terms, notes or other routes.
    pub(crate) explains: bool,
}

impl EstimateScenario<'_, '_> {
    /// The day on which the last charge falls due.
    pub(crate) fn last_due_day(self) -> Date {
        self.tariff
            .line_definitions()
            .find_map(|(_, line)| self.later_due_day(line))
            .unwrap_or(self.day)
    }

    /// The day on which a charge falls due, if that is after the declaration.
    pub(crate) fn later_due_day(self, line: &LineDefinition) -> Option<Date> {
        self.car
            .registered_on
            .filter(|day| line.is_due_at_registration && *day > self.day)
    }
}

/// A figure with its currency, if it is money.
#[derive(Clone, Copy)]
struct QuantityWithCurrency {
    quantity: UncertainNumber,
    currency: Option<Currency>,
}

/// Other formulas read a charge that is not due as zero.
const NOT_DUE: QuantityWithCurrency = QuantityWithCurrency {
    quantity: UncertainNumber::ZERO,
    currency: None,
};

/// Whether the caller supplied this value of an input. A missing input reads as a range without an upper end.
fn is_supplied(input_value: UncertainNumber) -> bool {
    input_value.to_amount().high.is_some()
}

/// A line that may be due.
pub(crate) struct EvaluatedLine<'a> {
    pub(crate) quantity: UncertainNumber,
    pub(crate) currency: Currency,
    pub(crate) terms: Vec<Calculation<'a>>,
    pub(crate) notes: UncertaintyCauses,
}

/// Evaluates the formulas of a tariff for one scenario and one customs procedure, and remembers each named result.
pub(crate) struct FormulaEvaluator<'a, 'car> {
    scenario: EstimateScenario<'a, 'car>,
    pub(crate) local_currency: Currency,
    /// The class whose cases the vehicle pays.
    class: VehicleClass,
    pub(crate) route: usize,
    /// The definitions that were evaluated so far.
    figures: Vec<Option<QuantityWithCurrency>>,
    /// The sums of money among them that were converted into the destination's currency so far.
    converted_figures: Vec<Option<UncertainNumber>>,
    /// The named conditions that were evaluated so far.
    truths: Vec<Option<Truth>>,
    /// The car's age, once a formula has read it. Many do, and counting it is slow.
    age: Option<UncertainNumber>,
    /// The tables that converted something.
    pub(crate) used_rates: Vec<&'a RateTable>,
    /// The foreign currencies that could not be converted.
    pub(crate) missing_rates: Vec<Currency>,
}

impl<'a, 'car> FormulaEvaluator<'a, 'car> {
    pub(crate) fn new(
        scenario: EstimateScenario<'a, 'car>,
        local_currency: Currency,
        class: VehicleClass,
        route_index: usize,
    ) -> Self {
        Self {
            scenario,
            local_currency,
            class,
            route: route_index,
            figures: vec![None; scenario.tariff.definitions.len()],
            converted_figures: vec![None; scenario.tariff.definitions.len()],
            truths: vec![None; scenario.tariff.conditions.len()],
            age: None,
            used_rates: Vec::new(),
            missing_rates: Vec::new(),
        }
    }

    /// Evaluates a formula to the range of its possible values, with all money converted into `currency`.
    fn evaluate(&mut self, formula: &Formula, currency: Currency) -> UncertainNumber {
        match formula {
            Formula::Number(number) => UncertainNumber::exactly(*number),
            Formula::Unknown => UncertainNumber::unknown(UncertaintyCauses::NO_DATA),
            Formula::Input(input) => self.read_input(*input, currency),
            Formula::Definition(index) => self.read_definition(*index, currency),
            Formula::Lookup { table, column } => self.evaluate_table_lookup(*table, *column),
            Formula::Unary(apply, operand) => apply(self.evaluate(operand, currency)),
            Formula::Binary(apply, operands) => apply(
                self.evaluate(&operands[0], currency),
                self.evaluate(&operands[1], currency),
            ),
            Formula::Conditional(condition, branches) => {
                match self.evaluate_condition(condition, currency) {
                    Truth::True => self.evaluate(&branches[0], currency),
                    Truth::False => self.evaluate(&branches[1], currency),
                    Truth::Open(causes) => self.evaluate_either_branch(branches, causes, currency),
                }
            }
            // The sources disagree, so the result covers both readings.
            Formula::Either(readings, note) => {
                self.evaluate_either_branch(readings, *note, currency)
            }
            // Adding an unknown amount, which is zero or more, removes the upper end.
            Formula::AtLeast(floor, note) => {
                self.evaluate(floor, currency) + UncertainNumber::unknown(*note)
            }
            // `given(freight, 500)` is a number: the input if it was supplied, otherwise the substitute.
            Formula::Given(input, substitute) => {
                let value = self.scenario.car.read_input(*input, self.scenario.day);
                if is_supplied(value) {
                    self.read_input(*input, currency)
                } else {
                    self.evaluate(substitute, currency)
                        .with_causes(value.causes)
                }
            }
        }
    }

    /// Evaluates two formulas of which either may apply for these reasons, and returns the range that covers both.
    fn evaluate_either_branch(
        &mut self,
        [first, second]: &[Formula; 2],
        causes: UncertaintyCauses,
        currency: Currency,
    ) -> UncertainNumber {
        self.evaluate(first, currency)
            .enclosing_range(self.evaluate(second, currency))
            .with_causes(causes)
    }

    /// Evaluates a condition. Money that it compares is converted into `currency`.
    pub(crate) fn evaluate_condition(
        &mut self,
        condition: &Condition,
        currency: Currency,
    ) -> Truth {
        match condition {
            Condition::Constant(is_true) => Truth::from(*is_true),
            Condition::Flag(flag) => self.scenario.car.read_flag(*flag),
            Condition::Route(route) => Truth::from(*route == self.route),
            Condition::Named(index) => self.evaluate_named_condition(*index),
            Condition::Stated(input) => {
                let value = self.scenario.car.read_input(*input, self.scenario.day);
                Truth::from(is_supplied(value))
            }
            Condition::Comparison(comparison, operands) => {
                let left = self.evaluate(&operands[0], currency);
                let right = self.evaluate(&operands[1], currency);
                match comparison {
                    Comparison::Less => left.is_less_than(right),
                    Comparison::LessOrEqual => !right.is_less_than(left),
                    Comparison::Greater => right.is_less_than(left),
                    Comparison::GreaterOrEqual => !left.is_less_than(right),
                }
            }
            Condition::Not(operand) => !self.evaluate_condition(operand, currency),
            Condition::And(operands) => self
                .evaluate_condition(&operands[0], currency)
                .and(|| self.evaluate_condition(&operands[1], currency)),
            Condition::Or(operands) => self
                .evaluate_condition(&operands[0], currency)
                .or(|| self.evaluate_condition(&operands[1], currency)),
            Condition::Conditional(condition, branches) => {
                match self.evaluate_condition(condition, currency) {
                    Truth::True => self.evaluate_condition(&branches[0], currency),
                    Truth::False => self.evaluate_condition(&branches[1], currency),
                    Truth::Open(causes) => {
                        self.evaluate_either_condition(branches, causes, currency)
                    }
                }
            }
            Condition::Either(readings, note) => {
                self.evaluate_either_condition(readings, *note, currency)
            }
        }
    }

    /// Evaluates two conditions of which either may apply for these reasons.
    fn evaluate_either_condition(
        &mut self,
        [first, second]: &[Condition; 2],
        causes: UncertaintyCauses,
        currency: Currency,
    ) -> Truth {
        self.evaluate_condition(first, currency)
            .either(self.evaluate_condition(second, currency), causes)
    }

    /// The value of a named condition. Each is evaluated only once.
    fn evaluate_named_condition(&mut self, index: usize) -> Truth {
        if let Some(truth) = self.truths[index] {
            return truth;
        }

        let condition = &self.scenario.tariff.conditions[index];
        let truth = self.evaluate_condition(condition, self.local_currency);
        self.truths[index] = Some(truth);
        truth
    }

    /// The value of an input, converted into `currency` if it is money. The scenario may replace it to try the other side of
    /// a threshold.
    fn read_input(&mut self, input: FormulaInput, currency: Currency) -> UncertainNumber {
        let EstimateScenario {
            car,
            day,
            changed_input,
            ..
        } = self.scenario;

        match (input, changed_input) {
            (_, Some((changed, value))) if changed == input => UncertainNumber::exactly(value),
            (FormulaInput::Money(sum), _) => {
                let figure = QuantityWithCurrency {
                    quantity: car.read_input(input, day),
                    currency: car.stated_money(sum).map(|money| money.currency),
                };
                self.convert_or_unknown(figure, currency)
            }
            (FormulaInput::Age, _) => *self.age.get_or_insert_with(|| car.read_input(input, day)),
            _ => car.read_input(input, day),
        }
    }

    /// Evaluates the keys of a table, and returns the range of one column over the rows that they select.
    fn evaluate_table_lookup(
        &mut self,
        table_index: usize,
        column_index: usize,
    ) -> UncertainNumber {
        let table = &self.scenario.tariff.tables[table_index];
        let currency = self.resolve_currency(table.currency);

        // A table has at most three keys.
        let mut keys = [UncertainNumber::ZERO; 3];
        for (key, formula) in keys.iter_mut().zip(&table.keys) {
            *key = self.evaluate(formula, currency);
        }

        look_up_column_range(&table.bands, &keys[..table.keys.len()], column_index)
    }

    /// The value of a named value or line, converted into `currency` if it is money.
    fn read_definition(&mut self, definition_index: usize, currency: Currency) -> UncertainNumber {
        let figure = self.evaluate_definition(definition_index);

        if currency == self.local_currency
            && let Some(converted) = self.try_convert_definition(definition_index)
        {
            return converted;
        }
        self.convert_or_unknown(figure, currency)
    }

    /// Converts an evaluated sum into the destination's currency if there is a rate. Each is converted only once.
    pub(crate) fn try_convert_definition(
        &mut self,
        definition_index: usize,
    ) -> Option<UncertainNumber> {
        if self.converted_figures[definition_index].is_none() {
            let figure = self.figures[definition_index]?;
            self.converted_figures[definition_index] =
                self.try_convert_currency(figure.quantity, figure.currency?, self.local_currency);
        }
        self.converted_figures[definition_index]
    }

    /// The value of a named value or line. Each is evaluated only once.
    fn evaluate_definition(&mut self, definition_index: usize) -> QuantityWithCurrency {
        if let Some(figure) = self.figures[definition_index] {
            return figure;
        }

        match &self.scenario.tariff.definitions[definition_index] {
            NamedDefinition::Value { formula, currency } => {
                let currency = currency.map(|choice| self.resolve_currency(choice));
                let quantity = self.evaluate(formula, currency.unwrap_or(self.local_currency));
                self.figures[definition_index] = Some(QuantityWithCurrency { quantity, currency });
            }
            NamedDefinition::Line(line) => {
                // This stores the amount in `self.figures`.
                self.evaluate_line(definition_index, line);
            }
        }

        self.figures[definition_index].unwrap_or(NOT_DUE)
    }

    /// Evaluates a charge. Its cases are tried in order until one surely applies, and the result covers every case that may
    /// apply. Returns `None` if none does.
    pub(crate) fn evaluate_line(
        &mut self,
        definition_index: usize,
        line: &'a LineDefinition,
    ) -> Option<EvaluatedLine<'a>> {
        if let Some(day) = self.scenario.later_due_day(line) {
            return self.evaluate_line_on(day, definition_index, line);
        }

        let mut result: Option<EvaluatedLine<'a>> = None;
        // The reasons why it is open which case applies.
        let mut undecided = UncertaintyCauses::NONE;
        let mut is_certainly_due = false;

        let class = self.class;
        for case in line
            .cases
            .iter()
            .filter(|case| case.classes.contains(&class))
        {
            let applies = self.evaluate_condition(&case.when, self.local_currency);
            if applies == Truth::False {
                continue;
            }

            let currency = self.resolve_currency(case.currency);
            let (quantity, term) = self.evaluate_case(case, currency);
            if let Some(line) = &mut result {
                let figure = QuantityWithCurrency {
                    quantity,
                    currency: Some(currency),
                };
                let converted = self.convert_or_unknown(figure, line.currency);
                line.quantity = line.quantity.enclosing_range(converted);
                line.notes |= case.note;
                line.terms.extend(term);
            } else {
                result = Some(EvaluatedLine {
                    quantity,
                    currency,
                    terms: Vec::from_iter(term),
                    notes: case.note,
                });
            }

            undecided |= applies.causes();
            is_certainly_due = applies == Truth::True;
            if is_certainly_due {
                break;
            }
        }

        let Some(mut line) = result else {
            self.figures[definition_index] = Some(NOT_DUE);
            return None;
        };
        // Possibly no case applies, and then nothing is due.
        if !is_certainly_due {
            line.quantity = line.quantity.enclosing_range(UncertainNumber::ZERO);
        }
        line.quantity = line.quantity.with_causes(undecided);

        self.figures[definition_index] = Some(QuantityWithCurrency {
            quantity: line.quantity,
            currency: Some(line.currency),
        });
        Some(line)
    }

    /// Evaluates a charge for another day. That takes an evaluator of its own, because this one remembers ages and values.
    fn evaluate_line_on(
        &mut self,
        day: Date,
        definition_index: usize,
        line: &'a LineDefinition,
    ) -> Option<EvaluatedLine<'a>> {
        let scenario = EstimateScenario {
            day,
            ..self.scenario
        };
        let mut evaluator = Self {
            used_rates: std::mem::take(&mut self.used_rates),
            missing_rates: std::mem::take(&mut self.missing_rates),
            ..Self::new(scenario, self.local_currency, self.class, self.route)
        };

        let evaluated = evaluator.evaluate_line(definition_index, line);
        self.figures[definition_index] = evaluator.figures[definition_index];
        self.used_rates = evaluator.used_rates;
        self.missing_rates = evaluator.missing_rates;
        evaluated
    }

    /// Computes one case of a charge: base times rate plus a fixed amount, held between its minimum and maximum. Returns the
    /// amount and, if the scenario explains, how it was calculated.
    fn evaluate_case(
        &mut self,
        case: &'a ChargeCase,
        currency: Currency,
    ) -> (UncertainNumber, Option<Calculation<'a>>) {
        let base = self.evaluate(&case.base, currency);
        let mut evaluate_part =
            |part: Option<&Formula>| part.map(|formula| self.evaluate(formula, currency));
        let rate = evaluate_part(case.rate.as_ref());
        let plus = evaluate_part(case.plus.as_ref());
        let at_least = evaluate_part(case.at_least.as_ref());
        let at_most = evaluate_part(case.at_most.as_ref());

        let mut amount = match rate {
            Some(percent) if case.unit == Unit::Percent => base * (percent * ONE_PERCENT),
            Some(rate) => base * rate,
            None => base,
        };
        if let Some(plus) = plus {
            amount = amount + plus;
        }
        if let Some(floor) = at_least {
            amount = amount.max(floor);
        }
        if let Some(ceiling) = at_most {
            amount = amount.min(ceiling);
        }

        let term = self.scenario.explains.then(|| Calculation {
            unit: case.unit,
            currency,
            base: base.to_amount(),
            rate: rate.map(UncertainNumber::to_amount),
            plus: plus.map(UncertainNumber::to_amount),
            at_least: at_least.map(UncertainNumber::to_amount),
            at_most: at_most.map(UncertainNumber::to_amount),
            sources: &case.sources,
            confidence: case.confidence,
        });
        (amount, term)
    }

    /// The actual currency that a tariff's `local` or `invoice` stands for.
    fn resolve_currency(&self, choice: CurrencyChoice) -> Currency {
        let car = self.scenario.car;
        match choice {
            CurrencyChoice::Local => self.local_currency,
            CurrencyChoice::Invoice => car
                .customs_value
                .or(car.price)
                .map_or(self.local_currency, |money| money.currency),
            CurrencyChoice::Fixed(currency) => currency,
        }
    }

    /// Converts a figure into a currency. Without a rate nothing is known about the result.
    fn convert_or_unknown(
        &mut self,
        figure: QuantityWithCurrency,
        to: Currency,
    ) -> UncertainNumber {
        let Some(from) = figure.currency else {
            return figure.quantity;
        };

        // `MISSING_RATE` suppresses the total. A range that begins at zero does not need it: its lower end is zero in any
        // currency, so the total can still be given as "at least".
        let cause = if figure.quantity.low.is_zero() {
            UncertaintyCauses::NONE
        } else {
            UncertaintyCauses::MISSING_RATE
        };
        self.try_convert_currency(figure.quantity, from, to)
            .unwrap_or(UncertainNumber {
                follows_invoice: figure.quantity.follows_invoice,
                ..UncertainNumber::unknown(figure.quantity.causes | cause)
            })
    }

    /// Converts money if there is a rate, and records the rate that was used or missed.
    fn try_convert_currency(
        &mut self,
        quantity: UncertainNumber,
        from: Currency,
        to: Currency,
    ) -> Option<UncertainNumber> {
        if from == to || quantity.is_zero() {
            return Some(quantity);
        }

        let Some(rate) = self.scenario.rates.find_rate(from, to, self.local_currency) else {
            self.record_missing_rate(from);
            self.record_missing_rate(to);
            return None;
        };
        for table in std::iter::once(rate.table).chain(rate.second_table) {
            if !self
                .used_rates
                .iter()
                .any(|used| std::ptr::eq(*used, table))
            {
                self.used_rates.push(table);
            }
        }

        let in_base_currency = quantity * UncertainNumber::exactly(rate.from_price);
        if is_identical(rate.to_price, Decimal::ONE) {
            return Some(in_base_currency);
        }
        Some(in_base_currency / UncertainNumber::exactly(rate.to_price))
    }

    /// Records a foreign currency that no rate converts into the destination's, so that the estimate can ask for it.
    fn record_missing_rate(&mut self, currency: Currency) {
        let local = self.local_currency;
        let is_known = currency == local
            || self
                .scenario
                .rates
                .find_rate(currency, local, local)
                .is_some();
        if !is_known && !self.missing_rates.contains(&currency) {
            self.missing_rates.push(currency);
        }
    }
}
