//! Parses numbers as inspectors type them and instruments print them: `61,5`, `2,5 kN`, `1 250`.

use tongguan_vocabulary::{FieldFault, half_width};

use super::item_verdict::format_number;
use super::unit;

/// A number as an inspector typed it, with its unit.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct EnteredNumber {
    pub(crate) value: f64,
    /// Unit after the number; empty if there is none.
    pub(crate) unit: String,
}

/// True for characters between thousands, other than points and commas.
fn is_digit_group_separator(character: char) -> bool {
    matches!(
        character,
        ' ' | '\u{a0}' | '\u{202f}' | '\u{2009}' | '\'' | '\u{2019}'
    )
}

/// Parses a number as an inspector typed it, such as `2,5 kN`. The error says what is wrong and what to write instead.
pub(crate) fn parse_entered_number(text: &str) -> Result<EnteredNumber, FieldFault> {
    let normalise_character = |letter: char| match half_width(letter) {
        '\u{2010}'..='\u{2015}' | '\u{2212}' => '-',
        other => other,
    };
    let text: String = text.trim().chars().map(normalise_character).collect();

    let (digits, unit) = split_off_unit(&text);
    let Some(value) = parse_number_with_separators(digits.trim_matches(is_digit_group_separator))?
    else {
        return Err(FieldFault::not_a_number(format!(
            "{text:?} is no number: write one such as 61.5"
        )));
    };
    if !unit.is_empty() && !unit::is_known_unit(unit) {
        return Err(FieldFault::wrong_unit(format!(
            "{unit:?} is not a known unit"
        )));
    }

    Ok(EnteredNumber {
        value,
        unit: unit.trim().to_owned(),
    })
}

/// Splits a typed text into its number and the unit after it.
fn split_off_unit(text: &str) -> (&str, &str) {
    // `1/m` is the only unit that begins with a digit.
    if let Some(digits) = text.strip_suffix("1/m")
        && digits.ends_with(is_digit_group_separator)
    {
        return (digits, "1/m");
    }

    let is_numeric = |character: char| {
        character.is_ascii_digit()
            || "+-.,".contains(character)
            || is_digit_group_separator(character)
    };
    let unit_start = text.find(|character| !is_numeric(character));
    text.split_at(unit_start.unwrap_or(text.len()))
}

/// Parses a number that may have a sign, thousands separators and a decimal point or comma. Returns `None` if the text is
/// no number, and an error if it is ambiguous, as `1,250` is.
fn parse_number_with_separators(text: &str) -> Result<Option<f64>, FieldFault> {
    let (sign, unsigned) = match text.strip_prefix('-') {
        Some(rest) => (-1.0, rest),
        None => (1.0, text.strip_prefix('+').unwrap_or(text)),
    };
    if unsigned.contains(['-', '+']) {
        return Ok(None);
    }

    let text = unsigned.replace(is_digit_group_separator, " ");
    let (whole, fraction) = split_at_decimal_separator(&text);
    let Some(value) = parse_decimal(whole, fraction) else {
        return Ok(None);
    };

    // One comma before three digits is a decimal comma in Moscow, and separates thousands in Shanghai.
    let is_ambiguous = text.matches(',').count() == 1 && has_thousands_groups(&text, ',');
    if is_ambiguous {
        return Err(FieldFault::ambiguous_number(
            &text,
            format!(
                "{text:?} can be {whole}{fraction} or {value}: write the one that is meant, without a comma"
            ),
        ));
    }

    // Adding zero turns -0 into 0.
    Ok(Some(sign * value + 0.0))
}

/// Splits a number into its whole part and its fraction. The last point or comma is the decimal separator, unless the same
/// character occurs again: then it separates thousands.
fn split_at_decimal_separator(text: &str) -> (&str, &str) {
    let last_separator = text
        .chars()
        .rfind(|character| matches!(character, '.' | ','));
    last_separator
        .filter(|&separator| text.matches(separator).count() == 1)
        .and_then(|separator| text.split_once(separator))
        .unwrap_or((text, ""))
}

/// Joins a whole part, which may be grouped in thousands, and a fraction. `None` if they are no number.
fn parse_decimal(whole: &str, fraction: &str) -> Option<f64> {
    let group_separator = whole.chars().find(|character| !character.is_ascii_digit());
    let is_whole_valid =
        group_separator.is_none_or(|separator| has_thousands_groups(whole, separator));
    let is_fraction_valid = fraction.bytes().all(|digit| digit.is_ascii_digit());
    let is_empty = whole.is_empty() && fraction.is_empty();
    if !is_whole_valid || !is_fraction_valid || is_empty {
        return None;
    }

    let digits: String = whole.chars().filter(char::is_ascii_digit).collect();
    // The final 0 keeps the text a number if the fraction is empty.
    format!("{digits}.{fraction}0").parse().ok()
}

/// True if `separator` separates thousands: one to three digits, then groups of three.
fn has_thousands_groups(text: &str, separator: char) -> bool {
    const GROUP_DIGITS: usize = 3;

    let has_only_digits = |group: &str| group.bytes().all(|digit| digit.is_ascii_digit());
    let mut groups = text.split(separator);
    let first_group = groups.next().unwrap_or_default();
    let is_first_group_valid = (1..=GROUP_DIGITS).contains(&first_group.len())
        && has_only_digits(first_group)
        && first_group != "0";

    is_first_group_valid
        && groups.all(|group| group.len() == GROUP_DIGITS && has_only_digits(group))
}

/// Tells the inspector how a typed text was read, such as `"2,5 kN" was read as 2.5 kN, which is 250 daN`. Returns `None`
/// if nothing had to be converted.
pub(crate) fn describe_conversion(
    text: &str,
    number: &EnteredNumber,
    form_unit: &str,
) -> Option<String> {
    let unit = if number.unit.is_empty() {
        form_unit
    } else {
        &number.unit
    };
    let normalised = format!("{} {unit}", number.value);
    let typed = text.trim();
    if typed == normalised || typed == number.value.to_string() {
        return None;
    }

    let in_form_unit = unit::convert(number.value, unit, form_unit)
        .filter(|_| unit != form_unit)
        .map_or_else(String::new, |value| {
            format!(", which is {} {form_unit}", format_number(value))
        });
    Some(format!("{typed:?} was read as {normalised}{in_form_unit}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn typed_numbers_are_parsed_with_their_units() {
        for (text, value, unit) in [
            ("61.5", 61.5, ""),
            ("61,5", 61.5, ""),
            (" ６１，５ ％", 61.5, "%"),
            ("2,5 kN", 2.5, "kN"),
            ("2.5kN", 2.5, "kN"),
            ("250daN", 250.0, "daN"),
            ("1 250", 1_250.0, ""),
            ("22'000 cd", 22_000.0, "cd"),
            ("1.250,5", 1_250.5, ""),
            ("1,250.5 N", 1_250.5, "N"),
            ("1,250,000", 1_250_000.0, ""),
            ("0,250", 0.25, ""),
            ("\u{2212}3,2 m/km", -3.2, "m/km"),
            ("0,4 1/m", 0.4, "1/m"),
            (",5", 0.5, ""),
            ("0", 0.0, ""),
            ("20 MΩ", 20.0, "MΩ"),
        ] {
            let unit = unit.to_owned();
            assert_eq!(
                parse_entered_number(text),
                Ok(EnteredNumber { value, unit }),
                "{text}"
            );
        }
    }

    #[test]
    fn ambiguous_or_invalid_number_is_refused_with_a_hint() {
        let refused = |text: &str| parse_entered_number(text).unwrap_err().description;
        assert_eq!(
            refused("1,250"),
            "\"1,250\" can be 1250 or 1.25: write the one that is meant, without a comma"
        );
        for text in [
            "", "ok", "1 25", "12 5", "1-2", "1,2,3", "..", "1.2.3", "--1",
        ] {
            assert!(refused(text).contains("is no number"), "{text}");
        }
        assert!(refused("3 furlong").contains("furlong"));
    }

    #[test]
    fn conversion_is_described_only_if_the_typed_text_needed_one() {
        let describe = |text: &str, form_unit: &str| {
            describe_conversion(text, &parse_entered_number(text).unwrap(), form_unit)
        };
        assert_eq!(describe("61.5", "%"), None);
        assert_eq!(describe("61.5 %", "%"), None);
        assert_eq!(
            describe("61,5", "%").unwrap(),
            "\"61,5\" was read as 61.5 %"
        );
        assert_eq!(
            describe("2,5 kN", "daN").unwrap(),
            "\"2,5 kN\" was read as 2.5 kN, which is 250 daN"
        );
    }
}
