//! Translates the usual descriptions of wrong fields. A violation has no code, so its English form identifies it.

use tongguan_language::{Arguments, Language, Message, message};

/// The English forms and their messages; the first form that matches counts.
///
/// `{name}` captures a variable of the message, and `{}` skips any text. `{count}`, `{min}` and `{max}` only match numbers.
#[rustfmt::skip]
const MESSAGE_PATTERNS: &[(&str, Message)] = &[
    ("is required", message!("violation-required")),
    ("is the first of further faults{}", message!("violation-further-faults")),
    ("are required", message!("violation-required")),
    ("must be given together with {other}", message!("violation-required-with", other)),
    ("has {count} characters{} at most {max} are {}", message!("violation-too-long", max)),
    ("has more than {max} characters", message!("violation-too-long", max)),
    ("is longer than {max} characters", message!("violation-too-long", max)),
    ("has {count} characters, at least {min} are required", message!("violation-too-short", min)),
    ("must have at least {min} characters", message!("violation-too-short", min)),
    ("has {count} bytes{} at most {max} are {}", message!("violation-too-many-bytes", max)),
    ("has more than {max} bytes{}", message!("violation-too-many-bytes", max)),
    ("is longer than {max} bytes", message!("violation-too-many-bytes", max)),
    ("has {} at most {max} are {}", message!("violation-too-many", max)),
    ("holds {} at most {max} are {}", message!("violation-too-many", max)),
    ("has more than {max} {}", message!("violation-too-many", max)),
    ("has {count} {}; {min} to {max} are {}", message!("violation-count", count, min, max)),
    ("has {count} {}, {min} to {max} are {}", message!("violation-count", count, min, max)),
    ("{}is outside {min} to {max}", message!("violation-range", min, max)),
    ("is not between {min} and {max}", message!("violation-range", min, max)),
    ("is more than {max}", message!("violation-too-large", max)),
    ("is {}; use at most {max}", message!("violation-too-large", max)),
    ("is {}; at most {max} is allowed", message!("violation-too-large", max)),
    ("is negative", message!("violation-negative")),
    ("is {}, below 0", message!("violation-negative")),
    ("is not a number", message!("violation-not-a-number")),
    ("is {}, which is no number{}", message!("violation-not-a-number")),
    ("has control characters", message!("violation-control-characters")),
    ("{}is not a known value", message!("violation-unknown-value")),
    ("is no field{}", message!("violation-unknown-field")),
    ("{}is given twice", message!("violation-twice")),
    ("is there twice, in two spellings", message!("violation-twice")),
    ("a VIN has 17 characters, this has {count}", message!("violation-vin-length", count)),
    ("{value} at position {position} is not in the VIN alphabet{}", message!("violation-vin-character", value, position)),
    ("{value} at position {position} is a Cyrillic letter{}", message!("violation-vin-cyrillic", value, position)),
    ("is a placeholder, not the VIN of a vehicle", message!("violation-vin-placeholder")),
    ("is not a unified social credit code{}", message!("violation-credit-code")),
    ("{value} is not a two-letter country code{}", message!("violation-country", value)),
    ("may have only letters, digits and . _ - @ +", message!("violation-login-characters")),
    ("is easy to guess{}", message!("violation-password-guessable")),
    ("a company cannot be its own inspection body{}", message!("violation-body-is-company")),
    ("is not a price{}", message!("violation-price")),
    ("cannot change while the contract has cars", message!("violation-contract-has-cars")),
    ("is required until the car is inspected", message!("violation-not-inspected")),
    ("is not ten digits", message!("violation-commodity-code")),
    ("is not 64 {}hexadecimal digits", message!("violation-sha256")),
    ("is not a SHA-256 of 64 {}", message!("violation-sha256")),
    ("{value} is not a date of the form {}", message!("violation-date-form", value)),
    ("{value} is not in the calendar", message!("violation-no-such-day", value)),
    ("{value} must be known to the day", message!("violation-day-needed", value)),
    ("{value} is in the future: today in China is {today}", message!("violation-future", value, today)),
    ("{value} is in the past: today in China is {today}", message!("violation-past", value, today)),
    ("{value} is after the first registration {other}", message!("violation-after-registration", value, other)),
    ("{value} is before the date of issue {other}", message!("violation-too-early", value, other)),
    ("{value} is before the start {other}", message!("violation-too-early", value, other)),
    ("{value} is before the test of {other}", message!("violation-too-early", value, other)),
    ("is not a valid timestamp", message!("violation-timestamp")),
    ("differs from the registry", message!("violation-differs-from-registry")),
    ("is established by evidence and cannot be declared", message!("violation-not-declarable")),
];

/// Returns the description in this language; `None` if it has none of the usual forms.
pub(super) fn translate_violation(description: &str, language: Language) -> Option<String> {
    MESSAGE_PATTERNS.iter().find_map(|(pattern, message)| {
        let arguments = match_message_pattern(pattern, description)?;
        Some(message.format(language, &arguments))
    })
}

/// Matches a description against a pattern such as `has more than {max} characters`, and returns the values of its variables.
/// Each variable takes the text up to the words that follow it.
fn match_message_pattern<'a>(pattern: &'a str, description: &'a str) -> Option<Arguments<'a>> {
    let mut parts = pattern.split('{').peekable();
    let mut rest = description.strip_prefix(parts.next()?)?;

    let mut arguments = Arguments::new();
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
        match name {
            "min" | "max" => arguments.set(name, value.replace(',', "")),
            _ => arguments.set(name, value),
        }
        rest = after;
    }

    rest.is_empty().then_some(arguments)
}

fn is_number(text: &str) -> bool {
    text.replace(',', "").parse::<f64>().is_ok()
}

#[cfg(test)]
mod tests {
    use tongguan_api::common::v1::Fuel;
    use tongguan_api::google::r#type::Date;
    use tongguan_rpc::Violations;
    use tongguan_vocabulary::{Country, Vin};

    use super::*;

    #[test]
    fn messages_of_the_common_field_validators_are_translated() {
        let date = |year, month, day| Some(Date { year, month, day });
        let mut violations = Violations::default();
        violations.text("empty", "", 5);
        violations.text("long", "Volkswagen", 5);
        violations.text("broken", "a\nb", 5);
        violations.credit_code("code", "91");
        violations.enumeration::<Fuel>("fuel", 99);
        violations.day("month", date(2026, 3, 0));
        violations.day("february", date(2026, 2, 30));
        violations.day("year", date(1700, 1, 1));
        violations.parse::<Vin>("short", "LSV");
        violations.parse::<Vin>("letter", "LSVTGD014N000000O");
        violations.parse::<Country>("country", "Kenya");
        let violations = violations.finish().unwrap_err().0;

        let untranslated: Vec<_> = violations
            .iter()
            .filter(|violation| {
                translate_violation(&violation.description, Language::Russian).is_none()
            })
            .collect();

        assert_eq!(violations.len(), 11);
        assert!(untranslated.is_empty(), "{untranslated:?}");
    }

    #[test]
    fn every_message_pattern_captures_its_variables() {
        for (form, message) in MESSAGE_PATTERNS {
            for variable in message.variables() {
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
