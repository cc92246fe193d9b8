//! The compiled forms of formulas and conditions. Authors write both in CEL, as they write the conditions of rules.

use rust_decimal::Decimal;

use crate::car::{FlagInput, FormulaInput};
use crate::causes::UncertaintyCauses;
use crate::quantity::UncertainNumber;

/// The syntax tree of a formula that gives a number, with every name resolved to an index.
#[derive(Debug, Clone)]
pub(crate) enum Formula {
    Number(Decimal),
    /// `unknown`: the tariff does not have this figure.
    Unknown,
    Input(FormulaInput),
    /// A named value or a line, by its index among the tariff's definitions.
    Definition(usize),
    Lookup {
        table: usize,
        column: usize,
    },
    Unary(fn(UncertainNumber) -> UncertainNumber, Box<Self>),
    Binary(BinaryFunction, Box<[Self; 2]>),
    /// `condition ? then : otherwise`
    Conditional(Box<Condition>, Box<[Self; 2]>),
    /// `either(first, second, "note")`: two readings, and the note that explains them.
    Either(Box<[Self; 2]>, UncertaintyCauses),
    /// `at_least(floor, "note")`: no source limits the figure.
    AtLeast(Box<Self>, UncertaintyCauses),
    /// `given(input, substitute)`: the input if it is known. Otherwise the substitute, and the input is asked for.
    Given(FormulaInput, Box<Self>),
}

/// An arithmetic operator, `min` or `max`.
pub(crate) type BinaryFunction = fn(UncertainNumber, UncertainNumber) -> UncertainNumber;

/// The syntax tree of a formula that gives yes or no.
#[derive(Debug, Clone)]
pub(crate) enum Condition {
    Constant(bool),
    Flag(FlagInput),
    /// Whether the route with this index is being estimated.
    Route(usize),
    /// A named condition, by its index among the tariff's conditions.
    Named(usize),
    /// `stated(input)`: whether the input is known.
    Stated(FormulaInput),
    Comparison(Comparison, Box<[Formula; 2]>),
    Not(Box<Self>),
    And(Box<[Self; 2]>),
    Or(Box<[Self; 2]>),
    /// `condition ? then : otherwise`
    Conditional(Box<Self>, Box<[Self; 2]>),
    /// `either(first, second, "note")`: two readings, and the note that explains them.
    Either(Box<[Self; 2]>, UncertaintyCauses),
}

/// An operator that compares two numbers.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Comparison {
    Less,
    LessOrEqual,
    Greater,
    GreaterOrEqual,
}
