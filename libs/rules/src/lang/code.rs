//! The compiled form of expressions: flat, typed, without strings.
//!
//! A predicate is a sequence of [`Op`]s in prefix order, so its operands follow it in memory. `And` and `Or` contain their whole
//! length, so that the rest can be skipped. Lengths are relative, so that a finished predicate can be moved into another.

use tongguan_facts::Fact;

/// How two numbers are compared.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Relation {
    Eq,
    Ne,
    Lt,
    Le,
    Gt,
    Ge,
}

impl Relation {
    /// The values that stand in this relation to a constant. The constant is a range, because an emission stage has several
    /// variants.
    pub(crate) fn passing_range(self, constant_lo: i64, constant_hi: i64) -> PassingRange {
        let (lo, hi) = match self {
            Self::Eq | Self::Ne => (constant_lo, constant_hi),
            Self::Lt => (i64::MIN, constant_lo - 1),
            Self::Le => (i64::MIN, constant_hi),
            Self::Gt => (constant_hi + 1, i64::MAX),
            Self::Ge => (constant_lo, i64::MAX),
        };
        PassingRange {
            lo,
            hi,
            is_negated: self == Self::Ne,
        }
    }

    /// The relation with its sides swapped.
    pub(crate) fn with_sides_swapped(self) -> Self {
        match self {
            Self::Lt => Self::Gt,
            Self::Le => Self::Ge,
            Self::Gt => Self::Lt,
            Self::Ge => Self::Le,
            same => same,
        }
    }
}

/// The values that pass a comparison with a constant: those from `lo` to `hi`, both included, or all others if `is_negated`.
pub(crate) struct PassingRange {
    pub(crate) lo: i64,
    pub(crate) hi: i64,
    pub(crate) is_negated: bool,
}

/// How the time between two days is counted; see [`crate::day`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum TimeUnit {
    Years,
    Months,
    Days,
    CalendarYears,
    FiscalYears(u8),
}

/// A part of a day, or a day made from one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum DatePart {
    Year,
    StartOfYear,
    EndOfYear,
    StartOfMonth,
    EndOfMonth,
}

/// The unit by which a date is shifted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum DateShiftUnit {
    Days,
    Months,
}

/// Which quantifier a set predicate uses.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Quantifier {
    Any,
    All,
}

/// The index in [`Code::ops`] at which a predicate starts.
pub(crate) type OpPosition = u32;

/// The hash of a document code: see [`crate::text_id`].
pub(crate) type DocumentId = i64;

/// A reference to an integer expression in [`Code::numbers`].
pub(crate) type NumberRef = u32;

/// An integer expression; dates, counts, codes and numbers are all integers here.
#[derive(Debug, Clone, PartialEq)]
pub(crate) enum NumberNode {
    Const(i64, i64),
    Fact(Fact),
    Between(TimeUnit, NumberRef, NumberRef),
    Part(DatePart, NumberRef),
    Month(NumberRef),
    Shift(DateShiftUnit, NumberRef, i64),
    Scale(NumberRef, i64),
    Add(NumberRef, NumberRef),
    Sub(NumberRef, NumberRef),
    Mul(NumberRef, NumberRef),
    Min(NumberRef, NumberRef),
    Max(NumberRef, NumberRef),
    /// Condition (an index into the ops), then, else.
    Choose(u32, NumberRef, NumberRef),
    /// The issue date of a document.
    Issued(DocumentId),
    /// The last day of validity of a document.
    Expires(DocumentId),
}

/// A step of a predicate.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) enum Op {
    Const(bool),
    And(u32),
    Or(u32),
    Not,
    /// Condition, then and else follow. The numbers are the relative positions of else and of the end.
    Choose(u32, u32),
    /// Both operands follow.
    Same(bool),
    /// A fact within bounds, both included. Comparisons of a fact with a constant compile to this test.
    Within(Fact, i64, i64),
    /// An age within bounds, both included.
    Age(TimeUnit, Fact, Fact, i64, i64),
    Compare(Relation, NumberRef, NumberRef),
    /// A code in a list, which is given as bits of the word list.
    OneOf(Fact, u64),
    /// A fact in a list in [`Code::lists`].
    FactIn(Fact, u32, u32),
    /// Any number in a list in [`Code::lists`].
    InList(NumberRef, u32, u32),
    Members(Quantifier, Fact, i64),
    Empty(Fact),
    /// Documents in a list in [`Code::lists`].
    Documents(Quantifier, u32, u32),
    /// A text that begins with one of the texts in a range of [`Code::texts`].
    StartsWith(Fact, u32, u32),
    /// A stage within bounds. If the fact's own family has no stage, equivalences with other families
    /// apply.
    Stage(Fact, i32, i32, u32, u32),
}

/// A stage of another family that implies a stage of this family.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct EquivalentStage {
    /// The slot that must be at least `from`.
    pub(crate) fact: Fact,
    pub(crate) from: i64,
    /// The minimum stage of this family that is then implied.
    pub(crate) reaches: i64,
}

/// All expressions of a pack in a few flat tables.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct CompiledExpressions {
    pub(crate) ops: Vec<Op>,
    pub(crate) numbers: Vec<NumberNode>,
    pub(crate) lists: Vec<i64>,
    pub(crate) texts: Vec<Box<str>>,
    pub(crate) equivalent_stages: Vec<EquivalentStage>,
    /// Ids of documents with the events they must precede.
    pub(crate) issued_before: Vec<(DocumentId, Fact)>,
    /// Ids of documents with the events on which they must still be valid.
    pub(crate) valid_on: Vec<(DocumentId, Fact)>,
}

impl CompiledExpressions {
    /// Size in bytes.
    pub(crate) fn size_in_bytes(&self) -> usize {
        size_of_val(&*self.ops)
            + size_of_val(&*self.numbers)
            + size_of_val(&*self.lists)
            + size_of_val(&*self.texts)
            + size_of_val(&*self.equivalent_stages)
            + size_of_val(&*self.issued_before)
            + size_of_val(&*self.valid_on)
    }
}

/// Appends items to a table of [`CompiledExpressions`], and returns their range in it.
pub(crate) fn append_to_table<T>(
    table: &mut Vec<T>,
    items: impl IntoIterator<Item = T>,
) -> (u32, u32) {
    let start = table.len() as u32;
    table.extend(items);
    (start, table.len() as u32)
}
