//! Pairs a column of units or currencies, such as `mileage_unit` or `priceCurrency`, with the column of its numbers.

use std::sync::Arc;

use super::{Column, Columns, FIT_SAMPLE};
use crate::columns::heading::{self, HeadingMatch};
use crate::formats::records::Record;
use crate::values::fact_fields::ALL_FIELDS;
use crate::values::fields::UNIT_COLUMN;
use crate::values::kind::FieldKind;
use crate::values::money::{CURRENCY, PRICE, PURCHASE_PRICE, is_price_of_car, names_rate};
use crate::values::phrases::normalise_case;
use crate::values::spelling::normalize;
use crate::values::written::{clean_cell, is_blank_value};

/// Words in the heading of such a column, as [`normalize`] writes them. A word comes before the shorter ones in it.
const UNIT_WORDS: &str = "unitofmeasure|unitcode|unittext|units|unit|uom|计量单位|单位|единицаизмерения|единицы|единица|едизм|\
                          currencycode|currencyid|idcurrency|currency|ccy|币种|货币|валюта|billingperiod|period|frequency";

impl Columns {
    /// Tells each column of numbers which column names its unit or its currency.
    pub(super) fn attach_unit_columns(&mut self, records: &[Record]) {
        for (index, heading) in self.written.clone().iter().enumerate() {
            let field = self
                .recognised
                .iter()
                .find(|column| column.index == index)
                .map(|column| column.field.clone());
            let is_currency = field.as_deref() == Some(CURRENCY);
            let may_name_units =
                is_currency || matches!(field.as_deref(), None | Some(UNIT_COLUMN));
            let subject =
                subject_of_unit_heading(heading).or(field.as_ref().map(|_| String::new()));
            let Some(subject) = subject.filter(|_| may_name_units && !self.is_set_aside(index))
            else {
                continue;
            };

            let mut owners = self.find_columns_named_by(&subject);
            let names_rates = || {
                records
                    .iter()
                    .take(FIT_SAMPLE)
                    .any(|record| names_rate(&normalise_case(record.get(index))))
            };
            if owners.is_empty() && (is_currency || field.is_some() && names_rates()) {
                owners = self.positions_of(Column::follows_currency_of_list);
            } else if subject.is_empty() {
                owners.extend(self.find_column_that_fits_units(index, records));
            }
            for position in &owners {
                self.recognised[*position]
                    .unit_columns
                    .push((index, heading.as_str().into()));
            }

            // The currency of the price is also that of the freight, so its column stays a column of currencies.
            let stays_currency = is_currency
                && owners
                    .iter()
                    .all(|position| is_price_of_car(&self.recognised[*position].field));
            if !owners.is_empty() && !stays_currency {
                self.mark_as_unit_column(index, heading);
            }
        }
    }

    fn positions_of(&self, is_wanted: impl Fn(&Column) -> bool) -> Vec<usize> {
        (0..self.recognised.len())
            .filter(|position| is_wanted(&self.recognised[*position]))
            .collect()
    }

    /// The columns of numbers that the rest of a unit's heading names: by their own heading, or else by their field.
    fn find_columns_named_by(&self, subject: &str) -> Vec<usize> {
        if subject.is_empty() {
            return Vec::new();
        }

        let by_heading = self.positions_of(|column| {
            let heading = normalize(&column.heading);
            let is_subject = heading
                .strip_prefix(subject)
                .is_some_and(|rest| ["", "value", "amount"].contains(&rest));
            is_subject && column.kind.quantity().is_some()
        });
        match heading::parse_heading(subject) {
            HeadingMatch::Field(named) if by_heading.is_empty() => self.positions_of(|column| {
                &*column.field == ALL_FIELDS[named.index].name && column.kind.quantity().is_some()
            }),
            _ => by_heading,
        }
    }

    /// For a column that is only headed "Unit": the nearest column whose numbers can have the units in its cells.
    fn find_column_that_fits_units(&self, unit_index: usize, records: &[Record]) -> Option<usize> {
        let names: Vec<String> = records
            .iter()
            .map(|record| record.get(unit_index))
            .filter(|text| !is_blank_value(text))
            .take(FIT_SAMPLE)
            .map(normalize)
            .collect();
        let fits = |column: &Column| {
            let known = names
                .iter()
                .filter(|name| heading::find_unit(column.kind, name).is_some());
            2 * known.count() > names.len()
        };

        // Of two neighbours, the left one counts.
        self.positions_of(fits).into_iter().min_by_key(|position| {
            let index = self.recognised[*position].index;
            (index.abs_diff(unit_index), index)
        })
    }

    fn mark_as_unit_column(&mut self, index: usize, heading: &str) {
        self.unknown.retain(|(unknown, _)| *unknown != index);
        self.doubtful.retain(|(doubtful, _)| *doubtful != index);

        let unit_column = Column {
            is_optional: true,
            ..Column::new(index, heading, UNIT_COLUMN, FieldKind::Text)
        };
        match self
            .recognised
            .iter_mut()
            .find(|column| column.index == index)
        {
            Some(column) => *column = unit_column,
            None => self.recognised.push(unit_column),
        }
    }
}

impl Column {
    /// True for a price that a banner or a column of currencies speaks about. A car is often bought in another currency than it is
    /// sold in, so the heading of a purchase price may name its own.
    pub(crate) fn follows_currency_of_list(&self) -> bool {
        match &*self.field {
            PURCHASE_PRICE => {
                self.format.unit.is_none()
                    && heading::find_currency_in_heading(&self.heading).is_none()
            }
            field => field == PRICE,
        }
    }

    /// The cells of a row that name the unit or the currency of this column, each after its heading.
    pub(crate) fn unit_cells(&self, record: &Record) -> impl Iterator<Item = (&Arc<str>, String)> {
        self.unit_columns
            .iter()
            .map(|(index, heading)| (heading, clean_cell(record.get(*index))))
            .filter(|(_, text)| !is_blank_value(text))
    }
}

/// What remains of a heading without its word for a unit: "mileage" for `mileageUnit`. `None` if it has no such word.
fn subject_of_unit_heading(heading: &str) -> Option<String> {
    let name = normalize(heading);
    UNIT_WORDS
        .split('|')
        .find_map(|word| name.strip_suffix(word).or_else(|| name.strip_prefix(word)))
        .map(str::to_owned)
}
