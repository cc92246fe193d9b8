//! The value of a condition, which missing facts can leave open.

use std::ops::Not;

use crate::causes::UncertaintyCauses;

/// Yes, no, or open for these reasons.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Truth {
    True,
    False,
    Open(UncertaintyCauses),
}

impl Truth {
    /// The reasons why the value is open; none if it is decided.
    pub(crate) fn causes(self) -> UncertaintyCauses {
        match self {
            Self::True | Self::False => UncertaintyCauses::NONE,
            Self::Open(causes) => causes,
        }
    }

    /// Logical "and". `other` is evaluated only if it can matter.
    pub(crate) fn and(self, other: impl FnOnce() -> Self) -> Self {
        match self {
            Self::True => other(),
            Self::False => Self::False,
            Self::Open(causes) => match other() {
                Self::False => Self::False,
                other => Self::Open(causes | other.causes()),
            },
        }
    }

    /// Logical "or". `other` is evaluated only if it can matter.
    pub(crate) fn or(self, other: impl FnOnce() -> Self) -> Self {
        !(!self).and(|| !other())
    }

    /// The value if either of two applies, and `causes` leave open which one.
    pub(crate) fn either(self, other: Self, causes: UncertaintyCauses) -> Self {
        match (self, other) {
            (Self::True, Self::True) | (Self::False, Self::False) => self,
            _ => Self::Open(self.causes() | other.causes() | causes),
        }
    }
}

impl From<bool> for Truth {
    fn from(is_true: bool) -> Self {
        if is_true { Self::True } else { Self::False }
    }
}

impl Not for Truth {
    type Output = Self;

    fn not(self) -> Self {
        match self {
            Self::True => Self::False,
            Self::False => Self::True,
            Self::Open(_) => self,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const FIRST: UncertaintyCauses = UncertaintyCauses::from_note(0);
    const SECOND: UncertaintyCauses = UncertaintyCauses::from_note(1);

    #[test]
    fn open_operand_is_no_cause_if_the_other_operand_decides() {
        let open = Truth::Open(FIRST);

        assert_eq!(open.and(|| Truth::False), Truth::False);
        assert_eq!(open.or(|| Truth::True), Truth::True);
        assert_eq!(Truth::False.and(|| open), Truth::False);
        assert_eq!(Truth::True.or(|| open), Truth::True);
    }

    #[test]
    fn open_result_has_the_causes_of_all_open_operands() {
        let open = Truth::Open(FIRST);
        let both_open = Truth::Open(FIRST | SECOND);

        assert_eq!(open.and(|| Truth::True), open);
        assert_eq!(Truth::False.or(|| open), open);
        assert_eq!(open.and(|| Truth::Open(SECOND)), both_open);
        assert_eq!(open.or(|| Truth::Open(SECOND)), both_open);
        assert_eq!(open.either(Truth::True, SECOND), both_open);
    }

    #[test]
    fn readings_that_agree_are_decided() {
        assert_eq!(Truth::True.either(Truth::True, FIRST), Truth::True);
        assert_eq!(Truth::True.either(Truth::False, FIRST), Truth::Open(FIRST));
    }
}
