//! Texts that hold several parts, and keep their released form because they are stored, hashed or part of the API.
//!
//! This module is their only parser. Anything new keeps its parts in fields.

use std::fmt::Display;

const EQUALS: &str = " = ";
const BEFORE: &str = " (before)";

/// Writes `name = value`: a fact of a reason, an assumption, or the code of a remark that is not rendered yet.
pub fn join_named_value(name: &str, value: impl Display) -> String {
    format!("{name}{EQUALS}{value}")
}

/// Reads `name = value`; `None` for a bare name.
pub fn split_named_value(text: &str) -> Option<(&str, &str)> {
    text.split_once(EQUALS)
}

/// The value of `name = value`; `None` if the text has another name.
pub fn read_value_of<'a>(name: &str, text: &'a str) -> Option<&'a str> {
    text.strip_prefix(name)?.strip_prefix(EQUALS)
}

/// A value that was changed after a submission, as the two facts of its reason.
#[derive(Debug, PartialEq, Eq)]
pub struct ChangedFact<'a> {
    /// The name of the fact.
    pub name: &'a str,
    /// The submitted value.
    pub before: &'a str,
    /// The current value.
    pub after: &'a str,
}

impl<'a> ChangedFact<'a> {
    /// The facts of its reason.
    pub fn to_facts(&self) -> Vec<String> {
        vec![
            join_named_value(&[self.name, BEFORE].concat(), self.before),
            join_named_value(self.name, self.after),
        ]
    }

    /// `None` for the facts of any other reason.
    pub fn from_facts(facts: &'a [String]) -> Option<Self> {
        let [before, after] = facts else { return None };
        let (name, after) = split_named_value(after)?;
        let before = read_value_of(&[name, BEFORE].concat(), before)?;
        Some(Self {
            name,
            before,
            after,
        })
    }
}

/// Writes `field: description`, for a field that a service refused.
pub fn join_refused_field(field: &str, description: &str) -> String {
    format!("{field}: {description}")
}

/// Reads `field: description`.
pub fn split_refused_field(text: &str) -> Option<(&str, &str)> {
    text.split_once(": ")
}

/// The brackets in which the facts of a car follow the text of a rule.
#[derive(Debug, Clone, Copy)]
pub struct FactBrackets {
    /// The opening bracket, with any space before it.
    pub opening: &'static str,
    /// The closing bracket, which ends the text.
    pub closing: char,
}

impl FactBrackets {
    /// The brackets of an English text.
    pub const ENGLISH: Self = Self {
        opening: " [",
        closing: ']',
    };
    /// The brackets of a Chinese text.
    pub const CHINESE: Self = Self {
        opening: "【",
        closing: '】',
    };

    /// The text of the rule alone.
    pub fn remove_facts(self, text: &str) -> &str {
        match text.rfind(self.opening) {
            Some(start) if text.ends_with(self.closing) => text[..start].trim_end(),
            _ => text.trim_end(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn changed_fact_keeps_its_released_form_whatever_its_values_hold() {
        let changed = ChangedFact {
            name: "vehicle.model",
            before: "A = B",
            after: "C (before) = D",
        };

        let facts = changed.to_facts();

        assert_eq!(
            facts,
            [
                "vehicle.model (before) = A = B",
                "vehicle.model = C (before) = D"
            ]
        );
        assert_eq!(ChangedFact::from_facts(&facts), Some(changed));
    }
}
