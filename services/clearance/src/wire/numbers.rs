//! Decodes the numbers that authorities give out. Every call that stores one takes it from here.

use tongguan_rpc::Violations;
use tongguan_vocabulary::{
    FieldFault, half_width, is_declaration_number, is_deregistration_number, is_licence_number,
    remove_digit_grouping,
};

pub(crate) const MAX_NUMBER_CHARS: usize = 64;
const MAX_DOCUMENT_CHARS: usize = 100;

pub(crate) fn decode_licence_number(violations: &mut Violations, typed: &str) -> String {
    const FIELD: &str = "licence_number";

    let number = violations.text(FIELD, typed, MAX_NUMBER_CHARS);
    let number = number
        .chars()
        .map(half_width)
        .collect::<String>()
        .to_ascii_uppercase();
    violations.check(
        number.is_empty() || is_licence_number(&number),
        FIELD,
        || {
            FieldFault::wrong_format(
                "26-65-123456",
                "is not a licence number such as 26-65-123456",
            )
        },
    );
    number
}

/// Returns the 18 digits plainly, however they were typed. Otherwise one declaration would have
/// several numbers.
pub(crate) fn decode_declaration_number(
    violations: &mut Violations,
    field: &str,
    typed: &str,
) -> String {
    let typed = violations.text(field, typed, MAX_NUMBER_CHARS);
    let number = remove_digit_grouping(&typed);
    violations.check(
        typed.is_empty() || is_declaration_number(&number),
        field,
        || FieldFault::wrong_digit_count(18, "is not the 18 digits of a customs declaration"),
    );
    number
}

pub(crate) fn decode_deregistration_number(violations: &mut Violations, typed: &str) -> String {
    const FIELD: &str = "document";

    let number = violations.text(FIELD, typed, MAX_DOCUMENT_CHARS);
    violations.check(
        number.is_empty() || is_deregistration_number(&number),
        FIELD,
        || {
            FieldFault::wrong_format(
                "ZX20260001",
                "is not a document number: it has at least 6 characters, with digits",
            )
        },
    );
    number
}
