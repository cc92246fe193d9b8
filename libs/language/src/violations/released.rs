//! The fallback for violations without a code: those of replicas up to version 0.3.0, and those that they stored.
//!
//! This table is frozen. A new description needs a kind, not a pattern.

use std::collections::HashMap;

use tongguan_vocabulary::ViolationKind;

/// The English forms and their kinds; the first form that matches counts.
///
/// `{name}` captures an argument, and `{}` skips any text. `{count}`, `{min}` and `{max}` only match numbers.
#[rustfmt::skip]
const MESSAGE_PATTERNS: &[(&str, ViolationKind)] = &[
    ("is required", ViolationKind::Required),
    ("is the first of further faults{}", ViolationKind::FurtherFaults),
    ("are required", ViolationKind::Required),
    ("must be given together with {other}", ViolationKind::RequiredWith),
    ("has {count} characters{} at most {max} are {}", ViolationKind::TooLong),
    ("has more than {max} characters", ViolationKind::TooLong),
    ("is longer than {max} characters", ViolationKind::TooLong),
    ("has {count} characters, at least {min} are required", ViolationKind::TooShort),
    ("must have at least {min} characters", ViolationKind::TooShort),
    ("has {count} bytes{} at most {max} are {}", ViolationKind::TooManyBytes),
    ("has more than {max} bytes{}", ViolationKind::TooManyBytes),
    ("is longer than {max} bytes", ViolationKind::TooManyBytes),
    ("has {} at most {max} are {}", ViolationKind::TooMany),
    ("holds {} at most {max} are {}", ViolationKind::TooMany),
    ("has more than {max} {}", ViolationKind::TooMany),
    ("has {count} {}; {min} to {max} are {}", ViolationKind::WrongCount),
    ("has {count} {}, {min} to {max} are {}", ViolationKind::WrongCount),
    ("{}is outside {min} to {max}", ViolationKind::OutOfRange),
    ("is not between {min} and {max}", ViolationKind::OutOfRange),
    ("is more than {max}", ViolationKind::TooLarge),
    ("is {}; use at most {max}", ViolationKind::TooLarge),
    ("is {}; at most {max} is allowed", ViolationKind::TooLarge),
    ("is negative", ViolationKind::Negative),
    ("is {}, below 0", ViolationKind::Negative),
    ("is not a number", ViolationKind::NotANumber),
    ("is {}, which is no number{}", ViolationKind::NotANumber),
    ("has control characters", ViolationKind::ControlCharacters),
    ("{}is not a known value", ViolationKind::UnknownValue),
    ("is no field{}", ViolationKind::UnknownField),
    ("{}is given twice", ViolationKind::Duplicate),
    ("is there twice, in two spellings", ViolationKind::Duplicate),
    ("a VIN has 17 characters, this has {count}", ViolationKind::VinLength),
    ("{value} at position {position} is not in the VIN alphabet{}", ViolationKind::VinCharacter),
    ("{value} at position {position} is a Cyrillic letter{}", ViolationKind::VinCyrillic),
    ("is a placeholder, not the VIN of a vehicle", ViolationKind::VinPlaceholder),
    ("is not a unified social credit code{}", ViolationKind::InvalidCreditCode),
    ("{value} is not a two-letter country code{}", ViolationKind::InvalidCountry),
    ("may have only letters, digits and . _ - @ +", ViolationKind::LoginCharacters),
    ("is easy to guess{}", ViolationKind::PasswordGuessable),
    ("a company cannot be its own inspection body{}", ViolationKind::BodyIsCompany),
    ("is not a price{}", ViolationKind::InvalidPrice),
    ("cannot change while the contract has cars", ViolationKind::ContractHasCars),
    ("is required until the car is inspected", ViolationKind::NotInspected),
    ("is not ten digits", ViolationKind::InvalidCommodityCode),
    ("is not 64 {}hexadecimal digits", ViolationKind::InvalidSha256),
    ("is not a SHA-256 of 64 {}", ViolationKind::InvalidSha256),
    ("{value} is not a date of the form {}", ViolationKind::InvalidDate),
    ("{value} is not in the calendar", ViolationKind::NoSuchDay),
    ("{value} must be known to the day", ViolationKind::DayNeeded),
    ("{value} is in the future: today in China is {today}", ViolationKind::InFuture),
    ("{value} is in the past: today in China is {today}", ViolationKind::InPast),
    ("{value} is after the first registration {other}", ViolationKind::AfterRegistration),
    ("{value} is before the date of issue {other}", ViolationKind::TooEarly),
    ("{value} is before the start {other}", ViolationKind::TooEarly),
    ("{value} is before the test of {other}", ViolationKind::TooEarly),
    ("is not a valid timestamp", ViolationKind::InvalidTimestamp),
    ("differs from the registry", ViolationKind::DiffersFromRegistry),
    ("is established by evidence and cannot be declared", ViolationKind::NotDeclarable),
    ("the licence was already used for declaration {}", ViolationKind::OtherDeclaration),
    ("{item} at {position} is missing: {}", ViolationKind::ItemMissing),
    ("{item} is missing: {}", ViolationKind::ItemMissing),
];

/// The kind and the arguments of a description; `None` if it has none of the usual forms.
pub(super) fn recognise(description: &str) -> Option<(ViolationKind, HashMap<String, String>)> {
    MESSAGE_PATTERNS
        .iter()
        .find_map(|(pattern, kind)| Some((*kind, match_message_pattern(pattern, description)?)))
}

/// Matches a description against a pattern such as `has more than {max} characters`, and returns the values of its variables.
/// Each variable takes the text up to the words that follow it.
fn match_message_pattern(pattern: &str, description: &str) -> Option<HashMap<String, String>> {
    let mut parts = pattern.split('{').peekable();
    let mut rest = description.strip_prefix(parts.next()?)?;

    let mut arguments = HashMap::new();
    while let Some(part) = parts.next() {
        let (name, following_words) = part.split_once('}')?;
        let (value, after) = match parts.peek() {
            Some(_) => rest.split_once(following_words)?,
            None => (rest.strip_suffix(following_words)?, ""),
        };
        if matches!(name, "count" | "min" | "max") && !is_number(value) {
            return None;
        }

        // A comma between thousands would be a decimal comma in Russian.
        let value = match name {
            "min" | "max" => value.replace(',', ""),
            _ => value.to_owned(),
        };
        arguments.insert(name.to_owned(), value);
        rest = after;
    }

    rest.is_empty().then_some(arguments)
}

fn is_number(text: &str) -> bool {
    text.replace(',', "").parse::<f64>().is_ok()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Language;
    use crate::violations::{KnownViolation, find_message};

    fn translate_violation(description: &str, language: Language) -> Option<String> {
        KnownViolation::read("", &HashMap::new(), description)?.translate(language)
    }

    #[test]
    fn every_message_pattern_captures_its_variables() {
        for (form, kind) in MESSAGE_PATTERNS {
            for variable in find_message(*kind).unwrap().variables() {
                assert!(form.contains(&format!("{{{variable}}}")), "{form}");
            }
        }
    }

    #[test]
    fn translated_violation_keeps_its_numbers() {
        for (description, expected) in [
            (
                "has 41 characters; at most 40 are allowed",
                "内容过长，请缩短至 40 个字符以内。",
            ),
            (
                "holds 1200 VINs, at most 1,000 are taken",
                "条目过多，最多可提交 1000 条。",
            ),
            (
                "has 0 cases, 1 to 20 are allowed",
                "现有 0 条，请提交 1 至 20 条。",
            ),
        ] {
            let translation = translate_violation(description, Language::Chinese);

            assert_eq!(translation.as_deref(), Some(expected));
        }
    }

    #[test]
    fn description_that_only_resembles_a_pattern_is_not_translated() {
        for description in [
            "is required if `emergency` is set",
            "is more than a billion",
            "is not between 0 and 7 days",
            "",
        ] {
            assert_eq!(translate_violation(description, Language::Chinese), None);
        }
    }
}
