//! What the places of a file say about one fact of a car, and the one function that combines them.
//!
//! A statement limits the fact to some values. `¥` allows yuan and yen, and a column that says JPY narrows that to yen. Statements
//! that leave no value conflict, and none of them wins.

use std::sync::Arc;

/// A text of the file, with the heading or the name of its place.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Place {
    pub(crate) column: Arc<str>,
    pub(crate) text: String,
    /// True for a line outside the table.
    pub(crate) is_line: bool,
}

impl Place {
    pub(crate) fn new(column: &Arc<str>, text: &str) -> Self {
        Self {
            column: column.clone(),
            text: text.to_owned(),
            is_line: false,
        }
    }
}

/// What one place says about a fact.
#[derive(Debug, Clone)]
pub(crate) struct Statement<T> {
    /// The values that it allows; `None` allows all.
    possible: Option<Vec<T>>,
    /// The value that it means unless another statement rules that out.
    usual: Option<T>,
    pub(crate) place: Place,
}

impl<T> Statement<T> {
    pub(crate) fn exactly(value: T, place: Place) -> Self {
        Self::one_of([value], place)
    }

    pub(crate) fn one_of(values: impl IntoIterator<Item = T>, place: Place) -> Self {
        Self {
            possible: Some(values.into_iter().collect()),
            usual: None,
            place,
        }
    }

    /// A default or a convention, which rules nothing out.
    pub(crate) fn suggesting(value: T, place: Place) -> Self {
        Self {
            possible: None,
            usual: Some(value),
            place,
        }
    }

    #[must_use]
    pub(crate) fn usually(self, value: Option<T>) -> Self {
        Self {
            usual: value,
            ..self
        }
    }
}

/// What several statements say together.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Combined<T> {
    /// They leave only this value. The place is the one that settled it.
    Stated(T, Place),
    /// They leave several values, and this place usually means that one.
    Usual(T, Place),
    /// They leave several values, or there are none.
    Open,
    Conflict(Place, Place),
}

impl<T> Combined<T> {
    pub(crate) fn value(&self) -> Option<&T> {
        match self {
            Self::Stated(value, _) | Self::Usual(value, _) => Some(value),
            Self::Open | Self::Conflict(..) => None,
        }
    }
}

/// Combines the statements about a fact. Their order matters only among usual values, of which the first possible one counts.
pub(crate) fn combine<T: Clone + PartialEq>(statements: &[Statement<T>]) -> Combined<T> {
    // The values that remain, and the place that narrowed them last.
    let mut narrowed: Option<(Vec<&T>, &Place)> = None;

    for statement in statements {
        let Some(possible) = &statement.possible else {
            continue;
        };
        let Some((remaining, place)) = &mut narrowed else {
            narrowed = Some((possible.iter().collect(), &statement.place));
            continue;
        };

        let count = remaining.len();
        remaining.retain(|value| possible.contains(value));
        if remaining.is_empty() {
            return Combined::Conflict((*place).clone(), statement.place.clone());
        }
        if remaining.len() < count {
            *place = &statement.place;
        }
    }

    if let Some((remaining, place)) = &narrowed
        && let [value] = remaining[..]
    {
        return Combined::Stated(value.clone(), (*place).clone());
    }

    let is_possible = |value: &&T| {
        narrowed
            .as_ref()
            .is_none_or(|(remaining, _)| remaining.contains(value))
    };
    statements
        .iter()
        .find_map(|statement| {
            let value = statement.usual.as_ref().filter(is_possible)?;
            Some(Combined::Usual(value.clone(), statement.place.clone()))
        })
        .unwrap_or(Combined::Open)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn place(text: &str) -> Place {
        Place::new(&"column".into(), text)
    }

    fn yuan_or_yen() -> Statement<&'static str> {
        Statement::one_of(["CNY", "JPY"], place("¥")).usually(Some("CNY"))
    }

    #[test]
    fn statements_narrow_each_other_in_any_order() {
        let code = Statement::exactly("JPY", place("JPY"));

        for statements in [[yuan_or_yen(), code.clone()], [code, yuan_or_yen()]] {
            assert_eq!(combine(&statements), Combined::Stated("JPY", place("JPY")));
        }
    }

    #[test]
    fn suggestion_counts_only_if_it_is_possible() {
        let dollars = Statement::suggesting("USD", place("default"));

        assert_eq!(
            combine(&[dollars, yuan_or_yen()]),
            Combined::Usual("CNY", place("¥"))
        );
    }

    #[test]
    fn statements_that_leave_no_value_conflict() {
        let euros = Statement::exactly("EUR", place("EUR"));

        assert_eq!(
            combine(&[yuan_or_yen(), euros]),
            Combined::Conflict(place("¥"), place("EUR"))
        );
    }
}
