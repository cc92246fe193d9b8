//! The number of an export declaration (报关单号), which has 18 digits.
//!
//! Releases up to 0.7.0 stored any text as the number.

use tongguan_vocabulary::{is_declaration_number, remove_digit_grouping};

/// True for digits that are too few or too many for a declaration.
pub fn is_mistyped(number: &str) -> bool {
    number.bytes().all(|byte| byte.is_ascii_digit()) && !is_declaration_number(number)
}

/// True if `number` is evidently what was meant by `recorded`: that one is mistyped, or has the same digits in groups.
pub fn is_correction_of(number: &str, recorded: &str) -> bool {
    is_declaration_number(number)
        && (is_mistyped(recorded) || remove_digit_grouping(recorded) == number)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_mistyped_or_grouped_number_is_corrected() {
        const NUMBER: &str = "940220260000000003";

        assert!(is_correction_of(NUMBER, "123"));
        assert!(is_correction_of(NUMBER, "9402 2026 0000 0000 03"));
        assert!(!is_correction_of(NUMBER, "940220260000000004"));
        assert!(!is_correction_of(NUMBER, "D-1"));
        assert!(!is_correction_of("1234", "123"));
    }
}
