//! The ages at which a tariff's charges can change, so that a search over days estimates each band of age only once.

use std::collections::BTreeSet;

use rust_decimal::Decimal;
use time::Date;

use crate::car::{FormulaInput, age_in_years};
use crate::formula::Formula;
use crate::table::Table;

/// How the formulas of a tariff use `age`. The compiler reports each use.
#[derive(Debug, Clone, Default)]
pub(crate) struct AgeLimits {
    limits: BTreeSet<Decimal>,
    uses: usize,
    /// The uses that only compare the age with limits. Any other may give each day its own charges.
    comparisons: usize,
}

/// Two cars that differ only in their day of manufacture pay the same if they have the same band.
#[derive(PartialEq, Eq)]
pub(crate) struct AgeBand {
    /// This covers `calendar_age`.
    year_of_manufacture: i32,
    limits_passed: usize,
    is_at_limit: bool,
}

impl AgeLimits {
    pub(crate) fn record_use(&mut self, input: FormulaInput) {
        self.uses += usize::from(input == FormulaInput::Age);
    }

    pub(crate) fn record_comparison(&mut self, operands: &[Formula; 2]) {
        if let [Formula::Input(FormulaInput::Age), Formula::Number(limit)] = operands {
            self.limits.insert(*limit);
            self.comparisons += 1;
        }
    }

    pub(crate) fn record_table(&mut self, table: &Table) {
        if let Some(Formula::Input(FormulaInput::Age)) = table.keys.first() {
            self.limits
                .extend(table.bands.iter().filter_map(|band| band.limit));
            self.comparisons += 1;
        }
    }

    /// `None` if the tariff computes with the age.
    pub(crate) fn find_band(&self, manufactured: Date, due_on: Date) -> Option<AgeBand> {
        let age = age_in_years(manufactured, due_on);
        (self.uses == self.comparisons).then(|| AgeBand {
            year_of_manufacture: manufactured.year(),
            limits_passed: self.limits.range(..age).count(),
            is_at_limit: self.limits.contains(&age),
        })
    }
}
