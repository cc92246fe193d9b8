//! Tables of bands: a row applies up to and including its limits.

use rust_decimal::Decimal;

use crate::bounds::compare;
use crate::causes::UncertaintyCauses;
use crate::file::CurrencyChoice;
use crate::formula::Formula;
use crate::quantity::UncertainNumber;

/// A table of rates, whose row is selected by one to three keys such as age and displacement.
#[derive(Debug, Clone)]
pub(crate) struct Table {
    pub(crate) keys: Vec<Formula>,
    pub(crate) currency: CurrencyChoice,
    pub(crate) bands: Vec<TableBand>,
}

/// The rows that share one limit of a key.
#[derive(Debug, Clone)]
pub(crate) struct TableBand {
    /// `None` for the last band, if it has no limit.
    pub(crate) limit: Option<Decimal>,
    /// The bands of the next key. The last key has `cells` instead.
    inner: Vec<TableBand>,
    /// A cell is `None` if its figure is not known.
    cells: Vec<Option<Decimal>>,
}

/// A row's limits do not lie above those of the row before it.
pub(crate) struct UnsortedRowError;

/// Appends a row, given by its upper limit for each key and its cells, to the nested bands of a table. Rows must come in
/// ascending order.
pub(crate) fn append_row(
    bands: &mut Vec<TableBand>,
    limits: &[Option<Decimal>],
    cells: &[Option<Decimal>],
) -> Result<(), UnsortedRowError> {
    let [limit, inner_limits @ ..] = limits else {
        return Err(UnsortedRowError);
    };

    if let Some(last) = bands.last_mut() {
        // The same limit as in the row before: the next key tells the two rows apart.
        if last.limit == *limit {
            return append_row(&mut last.inner, inner_limits, cells);
        }
        // `None` means "no limit": nothing may follow it, and it may follow anything.
        if last.limit.is_none() || limit.is_some() && *limit < last.limit {
            return Err(UnsortedRowError);
        }
    }

    let mut band = TableBand {
        limit: *limit,
        inner: Vec::new(),
        cells: Vec::new(),
    };
    if inner_limits.is_empty() {
        band.cells = cells.to_vec();
    } else {
        append_row(&mut band.inner, inner_limits, cells)?;
    }
    bands.push(band);

    Ok(())
}

/// Looks up one column of a table. The first key selects a band, and each further key a band inside it. A vague key can
/// select several bands; the result then covers the values of all of them.
pub(crate) fn look_up_column_range(
    bands: &[TableBand],
    keys: &[UncertainNumber],
    column_index: usize,
) -> UncertainNumber {
    let no_data = UncertainNumber::unknown(UncertaintyCauses::NO_DATA);
    let [key, inner_keys @ ..] = keys else {
        return no_data;
    };

    // The index of the first band whose upper limit is not below the value.
    let find_band = |value| {
        bands.partition_point(|band| {
            band.limit
                .is_some_and(|limit| compare(limit, value).is_lt())
        })
    };
    let first = find_band(key.low);
    let last = if key.is_exact() {
        first
    } else {
        find_band(key.high)
    };

    let read_band = |index| match bands.get(index) {
        None => no_data,
        Some(TableBand { cells, .. }) if inner_keys.is_empty() => {
            cells[column_index].map_or(no_data, UncertainNumber::exactly)
        }
        Some(TableBand { inner, .. }) => look_up_column_range(inner, inner_keys, column_index),
    };
    let range = (first + 1..=last)
        .map(read_band)
        .fold(read_band(first), UncertainNumber::enclosing_range);

    if first == last {
        range
    } else {
        range.with_causes(key.causes)
    }
}
