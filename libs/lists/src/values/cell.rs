//! A value and its field.

use std::sync::Arc;

use tongguan_rules::Fact;

use crate::values::value::{SetMembers, Value};

/// A value and the field that it belongs to.
#[derive(Debug, Clone, PartialEq)]
pub struct Cell {
    /// The field's name.
    pub field: Arc<str>,
    /// Value of the cell.
    pub value: Value,
}

impl Cell {
    pub(crate) fn new(field: &str, value: Value) -> Self {
        Self {
            field: field.into(),
            value,
        }
    }

    /// A value that is a code or a word of a closed list.
    pub(crate) fn code(field: &str, code: &str) -> Self {
        Self::new(field, Value::Text(code.to_owned()))
    }

    /// States that a car is in commercial use of an unknown kind. The schema has no use nature for that, and the kinds have
    /// different service lives, so the cell only rules out private use.
    pub(crate) fn commercial_use_of_unknown_kind() -> Self {
        let mut uses = SetMembers::default();
        uses.exclude("private");
        Self::new(Fact::PreviousUse.name(), Value::Members(uses))
    }
}
