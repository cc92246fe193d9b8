//! The types of expressions while they are checked.

use tongguan_facts::{Fact, Kind};

use crate::emission::Stage;

use super::code::NumberRef;

/// The type of an integer expression.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) enum ValueType {
    Int,
    /// In thousandths.
    Number,
    Date,
    Code(&'static [&'static str]),
    Country,
    Text,
}

impl ValueType {
    /// The type of a fact as a value; `None` for flags, sets and stages, which have tests of their own.
    pub(super) fn from_kind(kind: Kind) -> Option<Self> {
        match kind {
            Kind::Int(..) => Some(Self::Int),
            Kind::Number(..) => Some(Self::Number),
            Kind::Date => Some(Self::Date),
            Kind::Code(words) => Some(Self::Code(words)),
            Kind::Country => Some(Self::Country),
            Kind::Text => Some(Self::Text),
            Kind::Flag | Kind::Set(_) | Kind::Stage(_) => None,
        }
    }

    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Int => "whole number",
            Self::Number => "number",
            Self::Date => "date",
            Self::Code(_) => "code",
            Self::Country => "country",
            Self::Text => "text",
        }
    }

    pub(super) fn is_numeric(self) -> bool {
        matches!(self, Self::Int | Self::Number)
    }
}

/// The result of checking a value expression.
#[derive(Debug, Clone, PartialEq)]
pub(super) enum CheckedValue {
    Num(NumberRef, ValueType),
    Literal(String),
    Set(Fact),
    Documents,
    /// `vehicle.emission_standard`; the other side of the comparison determines the family.
    AnyStage,
    StageFact(Fact),
    Stage(Stage),
}

impl CheckedValue {
    pub(super) fn name(&self) -> &'static str {
        match self {
            Self::Num(_, value_type) => value_type.name(),
            Self::Literal(_) => "string",
            Self::Set(_) => "set of codes",
            Self::Documents => "set of documents",
            Self::AnyStage | Self::StageFact(_) | Self::Stage(_) => "stage",
        }
    }
}
