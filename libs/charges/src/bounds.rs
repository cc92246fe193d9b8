//! Arithmetic on the ends of ranges, where one large number stands for "no limit".

use std::cmp::Ordering;

use rust_decimal::Decimal;

/// Stands for "no limit": 2^80, which is beyond any sum of money and still leaves room to add.
pub(crate) const UNBOUNDED: Decimal = Decimal::from_parts(0, 0, 1 << 16, false, 0);

/// Ten to the power of each scale that a [`Decimal`] can have.
const POWERS_OF_TEN: [i128; Decimal::MAX_SCALE as usize + 1] = {
    let mut powers = [1; _];
    let mut exponent = 1;
    while exponent < powers.len() {
        powers[exponent] = powers[exponent - 1] * 10;
        exponent += 1;
    }
    powers
};

/// Compares two numbers by their digits at a common scale. [`Decimal::cmp`] takes several times as long for the 28 digits
/// that a conversion of currencies leaves.
pub(crate) fn compare(left: Decimal, right: Decimal) -> Ordering {
    // Digits that overflow lie beyond those of every `Decimal`, so saturating keeps the order.
    let shift = |number: Decimal, places: u32| {
        number
            .mantissa()
            .saturating_mul(POWERS_OF_TEN[places as usize])
    };

    match left.scale().cmp(&right.scale()) {
        Ordering::Equal => left.mantissa().cmp(&right.mantissa()),
        Ordering::Less => shift(left, right.scale() - left.scale()).cmp(&right.mantissa()),
        Ordering::Greater => left
            .mantissa()
            .cmp(&shift(right, left.scale() - right.scale())),
    }
}

/// True if two numbers have the same sign, digits and scale.
pub(crate) fn is_identical(left: Decimal, right: Decimal) -> bool {
    left.serialize() == right.serialize()
}

/// Rounds to a whole number, halves away from zero. Like [`compare`], it spares [`Decimal`] a step for each digit.
pub(crate) fn round_to_whole(number: Decimal) -> Decimal {
    if number.scale() == 0 && number.is_sign_positive() {
        return number;
    }

    let divisor = POWERS_OF_TEN[number.scale() as usize];
    let half = divisor / 2 * number.mantissa().signum();
    Decimal::from_i128_with_scale((number.mantissa() + half) / divisor, 0)
}

pub(crate) fn smaller(left: Decimal, right: Decimal) -> Decimal {
    if compare(left, right).is_gt() {
        right
    } else {
        left
    }
}

pub(crate) fn larger(left: Decimal, right: Decimal) -> Decimal {
    if compare(left, right).is_lt() {
        right
    } else {
        left
    }
}

/// True for the number that stands for "no limit", with either sign. [`clamp_bound`] writes it in only one way.
pub(crate) fn is_unbounded(bound: Decimal) -> bool {
    is_identical(bound.abs(), UNBOUNDED)
}

/// Keeps an end of a range within the numbers that stand for "no limit".
pub(crate) fn clamp_bound(bound: Decimal) -> Decimal {
    // The digits of a `Decimal` are below 2^96, so with five decimals it is below 2^80.
    let is_clearly_bounded = bound.scale() >= 5 || bound.mantissa().abs() < UNBOUNDED.mantissa();
    if is_clearly_bounded || bound.abs() < UNBOUNDED {
        return bound;
    }
    signed_infinity(bound.is_sign_negative())
}

/// The number that stands for "no limit", with this sign.
fn signed_infinity(is_negative: bool) -> Decimal {
    if is_negative { -UNBOUNDED } else { UNBOUNDED }
}

/// Adds two ends of ranges. An unlimited end stays unlimited.
pub(crate) fn add_bounds(left: Decimal, right: Decimal) -> Decimal {
    if is_unbounded(left) {
        left
    } else if is_unbounded(right) {
        right
    } else {
        clamp_bound(left + right)
    }
}

/// Multiplies two ends of ranges. Zero times anything is zero; an overflow is unlimited.
pub(crate) fn multiply_bounds(left: Decimal, right: Decimal) -> Decimal {
    if left.is_zero() || right.is_zero() {
        return Decimal::ZERO;
    }

    let unlimited = signed_infinity(left.is_sign_negative() != right.is_sign_negative());
    if is_unbounded(left) || is_unbounded(right) {
        return unlimited;
    }
    left.checked_mul(right).map_or(unlimited, clamp_bound)
}

/// Divides an end of a range by a positive end. A limited number divided by an unlimited one is zero.
pub(crate) fn divide_bounds(dividend: Decimal, divisor: Decimal) -> Decimal {
    if is_unbounded(dividend) {
        dividend
    } else if is_unbounded(divisor) {
        Decimal::ZERO
    } else {
        dividend
            .checked_div(divisor)
            .map_or(signed_infinity(dividend.is_sign_negative()), clamp_bound)
    }
}

#[cfg(test)]
mod tests {
    use rust_decimal::RoundingStrategy;

    use super::*;

    #[test]
    fn shortcuts_agree_with_decimal_at_every_scale() {
        let limit = UNBOUNDED.mantissa();
        let digits = [
            0,
            1,
            4,
            5,
            10,
            15,
            25_000,
            limit - 1,
            limit,
            limit + 1,
            limit * 10_000,
            Decimal::MAX.mantissa(),
        ];
        let numbers: Vec<Decimal> = digits
            .into_iter()
            .flat_map(|digits| {
                [0, 1, 4, 5, 7, 19, 28]
                    .map(move |scale| Decimal::from_i128_with_scale(digits, scale))
            })
            .flat_map(|number| [number, -number])
            .collect();

        for &number in &numbers {
            assert_eq!(
                is_unbounded(clamp_bound(number)),
                number.abs() >= UNBOUNDED,
                "{number}"
            );
            assert_eq!(clamp_bound(number), number.clamp(-UNBOUNDED, UNBOUNDED));
            assert_eq!(
                round_to_whole(number),
                number.round_dp_with_strategy(0, RoundingStrategy::MidpointAwayFromZero)
            );
            for &other in &numbers {
                assert_eq!(
                    compare(number, other),
                    number.cmp(&other),
                    "{number} and {other}"
                );
            }
        }
    }
}
