//! Interval arithmetic that remembers why a figure is a range.
//!
//! Each operation returns a range that contains the result for all numbers in its operands' ranges.

use std::ops::{Add, Div, Mul, Sub};

use rust_decimal::Decimal;

use crate::bounds::{
    UNBOUNDED, add_bounds, clamp_bound, compare, divide_bounds, is_identical, is_unbounded, larger,
    multiply_bounds, smaller,
};
use crate::causes::UncertaintyCauses;
use crate::money::Amount;
use crate::truth::Truth;

/// A figure of a calculation: a range, and the reasons for its width.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct UncertainNumber {
    pub(crate) low: Decimal,
    pub(crate) high: Decimal,
    pub(crate) causes: UncertaintyCauses,
    /// Whether the figure grows with the invoice, which customs may replace by a value of its own.
    pub(crate) follows_invoice: bool,
}

impl UncertainNumber {
    pub(crate) const ZERO: Self = Self::exactly(Decimal::ZERO);

    pub(crate) const fn exactly(number: Decimal) -> Self {
        Self {
            low: number,
            high: number,
            causes: UncertaintyCauses::NONE,
            follows_invoice: false,
        }
    }

    /// Any number from zero upwards.
    pub(crate) const fn unknown(causes: UncertaintyCauses) -> Self {
        Self {
            high: UNBOUNDED,
            causes,
            ..Self::ZERO
        }
    }

    /// The range from `low` to `high`. The causes are dropped if both are equal.
    pub(crate) fn between(low: Decimal, high: Decimal, causes: UncertaintyCauses) -> Self {
        if is_identical(low, high) || compare(low, high).is_eq() {
            return Self::exactly(low);
        }

        Self {
            low,
            high,
            causes,
            follows_invoice: false,
        }
    }

    pub(crate) fn from_amount(amount: Amount, causes: UncertaintyCauses) -> Self {
        Self::between(
            clamp_bound(amount.low),
            amount.high.map_or(UNBOUNDED, clamp_bound),
            causes,
        )
    }

    /// The range without its causes. An unlimited upper end becomes `None`.
    pub(crate) fn to_amount(self) -> Amount {
        Amount {
            low: self.low,
            high: (!is_unbounded(self.high)).then_some(self.high),
        }
    }

    pub(crate) fn is_zero(self) -> bool {
        self.low.is_zero() && self.high.is_zero()
    }

    /// True if the range holds only one number. The constructors give such a range the same digits at both ends.
    pub(crate) fn is_exact(self) -> bool {
        is_identical(self.low, self.high)
    }

    /// Adds reasons for the range's width. An exact figure needs none.
    pub(crate) fn with_causes(mut self, causes: UncertaintyCauses) -> Self {
        if causes != UncertaintyCauses::NONE && !self.is_exact() {
            self.causes |= causes;
        }
        self
    }

    /// The smallest range that contains both.
    pub(crate) fn enclosing_range(self, other: Self) -> Self {
        self.result_range(
            other,
            smaller(self.low, other.low),
            larger(self.high, other.high),
        )
    }

    /// The range of the smaller of two figures.
    pub(crate) fn min(self, other: Self) -> Self {
        self.result_range(
            other,
            smaller(self.low, other.low),
            smaller(self.high, other.high),
        )
    }

    /// The range of the greater of two figures.
    pub(crate) fn max(self, other: Self) -> Self {
        self.result_range(
            other,
            larger(self.low, other.low),
            larger(self.high, other.high),
        )
    }

    pub(crate) fn round_up(self) -> Self {
        self.result_range(self, self.low.ceil(), self.high.ceil())
    }

    pub(crate) fn round_down(self) -> Self {
        self.result_range(self, self.low.floor(), self.high.floor())
    }

    /// Compares two ranges. The result is open if they overlap.
    pub(crate) fn is_less_than(self, other: Self) -> Truth {
        if compare(self.high, other.low).is_lt() {
            Truth::True
        } else if compare(self.low, other.high).is_ge() {
            Truth::False
        } else {
            Truth::Open(self.causes | other.causes)
        }
    }

    /// Builds the result of an operation on two figures: the range from `low` to `high`, with the causes of both.
    fn result_range(self, other: Self, low: Decimal, high: Decimal) -> Self {
        Self {
            follows_invoice: (self.follows_invoice || other.follows_invoice) && !high.is_zero(),
            ..Self::between(low, high, self.causes | other.causes)
        }
    }
}

impl Add for UncertainNumber {
    type Output = Self;

    fn add(self, other: Self) -> Self {
        let low = add_bounds(self.low, other.low);
        if self.is_exact() && other.is_exact() {
            return self.result_range(other, low, low);
        }
        self.result_range(other, low, add_bounds(self.high, other.high))
    }
}

impl Sub for UncertainNumber {
    type Output = Self;

    fn sub(self, other: Self) -> Self {
        self.result_range(
            other,
            add_bounds(self.low, -other.high),
            add_bounds(self.high, -other.low),
        )
    }
}

impl Mul for UncertainNumber {
    type Output = Self;

    fn mul(self, other: Self) -> Self {
        let low = multiply_bounds(self.low, other.low);
        if self.is_exact() && other.is_exact() {
            return self.result_range(other, low, low);
        }

        let high = multiply_bounds(self.high, other.high);
        if self.low.is_sign_positive() && other.low.is_sign_positive() {
            return self.result_range(other, low, high);
        }

        // With a negative factor, any pair of ends can give the smallest or the largest product.
        let other_products = [
            high,
            multiply_bounds(self.low, other.high),
            multiply_bounds(self.high, other.low),
        ];
        self.result_range(
            other,
            other_products.into_iter().fold(low, smaller),
            other_products.into_iter().fold(low, larger),
        )
    }
}

impl Div for UncertainNumber {
    type Output = Self;

    fn div(self, divisor: Self) -> Self {
        if divisor.low.is_zero() || divisor.low.is_sign_negative() {
            return Self::unknown(self.causes | divisor.causes | UncertaintyCauses::NO_DATA);
        }

        // A larger divisor moves a quotient towards zero.
        let low = if self.low.is_sign_negative() {
            divide_bounds(self.low, divisor.low)
        } else {
            divide_bounds(self.low, divisor.high)
        };
        let high = if self.is_exact() && divisor.is_exact() {
            low
        } else if self.high.is_sign_negative() {
            divide_bounds(self.high, divisor.high)
        } else {
            divide_bounds(self.high, divisor.low)
        };
        self.result_range(divisor, low, high)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Every range whose ends are among these numbers.
    fn ranges_between(ends: &[i32]) -> Vec<UncertainNumber> {
        let range = |low: i32, high: i32| {
            UncertainNumber::between(low.into(), high.into(), UncertaintyCauses::NO_DATA)
        };
        ends.iter()
            .flat_map(|low| ends.iter().map(move |high| (*low, *high)))
            .filter(|(low, high)| low <= high)
            .map(|(low, high)| range(low, high))
            .collect()
    }

    /// The smallest and the largest result of an operation on the ends of two ranges.
    fn extreme_results(
        left: UncertainNumber,
        right: UncertainNumber,
        operation: fn(Decimal, Decimal) -> Decimal,
    ) -> (Decimal, Decimal) {
        let mut results = [
            operation(left.low, right.low),
            operation(left.low, right.high),
            operation(left.high, right.low),
            operation(left.high, right.high),
        ];
        results.sort();
        (results[0], results[3])
    }

    #[test]
    fn products_and_quotients_span_those_of_the_ends_for_every_sign() {
        let ranges = ranges_between(&[-7, -2, 0, 3, 5]);

        for &left in &ranges {
            for &right in &ranges {
                let product = left * right;
                assert_eq!(
                    (product.low, product.high),
                    extreme_results(left, right, Decimal::mul)
                );
            }
            for divisor in ranges_between(&[1, 4]) {
                let quotient = left / divisor;
                assert_eq!(
                    (quotient.low, quotient.high),
                    extreme_results(left, divisor, Decimal::div)
                );
            }
        }
    }
}
