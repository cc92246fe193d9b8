//! Reads an amount of money, with what its cell, its heading and the columns beside it say about scale and currency: `34.8`
//! under 报价(万), `$9,400`, `1 250 000 руб.`.

use std::sync::Arc;

use tongguan_language::text;

use super::RowDraft;
use crate::cars::statements::{Place, Statement};
use crate::columns::Column;
use crate::columns::heading::find_currency_in_heading;
use crate::values::cell_error::CellError;
use crate::values::fields::HeadingConfidence;
use crate::values::money::{
    MIN_PRICE, PRICE, PURCHASE_PRICE, currencies_sharing, find_currency,
    first_of_several_currencies, is_above_usual_prices, is_price_of_car, names_rate,
    to_currency_code,
};
use crate::values::number;
use crate::values::phrases::normalise_case;
use crate::values::spelling::{is_chinese, normalize};
use crate::values::title_prices::has_amount;
use crate::values::units::{AMOUNT, BareUnit, Unit, UnitEvidence};
use crate::values::value::Value;
use crate::values::written::is_blank_value;

/// Words that sellers write instead of a price, in the spelling of [`normalize`].
const NO_PRICE: [&str; 8] = [
    "0",
    "面议",
    "电议",
    "negotiable",
    "poa",
    "onrequest",
    "договорная",
    "позапросу",
];

const TEN_THOUSAND: f64 = 10_000.0;

/// An amount of a cell.
#[derive(Debug, Clone)]
pub(crate) struct StatedAmount {
    pub(crate) field: Arc<str>,
    pub(super) place: Place,
    pub(super) value: f64,
    /// What the cell, the heading and the columns of units say about the currency.
    pub(crate) currencies: Vec<Statement<String>>,
    /// What the rest of the file says about amounts that name no currency.
    pub(super) bare_unit: BareUnit,
    /// True for an amount such as 12.8万. Only yuan are counted so without being named.
    pub(super) counts_ten_thousands: bool,
    /// True if other places of the row speak about its unit.
    pub(super) has_unit_cells: bool,
    /// True under a heading such as 售价, whose price may not be that of the export.
    pub(super) is_asking_price: bool,
    /// True if the caller has stated it for all cars.
    pub(crate) is_default: bool,
}

/// What a sign, a word or a code says about the currency; `None` if the text names none.
fn read_currency_statement(place: &Place) -> Option<Statement<String>> {
    match find_currency(&normalise_case(&place.text)) {
        Some(currency) => Some(to_statement(currency, place.clone())),
        None => Some(Statement::exactly(
            to_currency_code(&place.text)?,
            place.clone(),
        )),
    }
}

fn to_statement((code, word): (&str, &str), place: Place) -> Statement<String> {
    match currencies_sharing(word) {
        Some(codes) => Statement::one_of(codes.iter().map(ToString::to_string), place)
            .usually(Some(code.to_owned())),
        None => Statement::exactly(code.to_owned(), place),
    }
}

/// What the heading, the line of units or the caller says about the currency of a column.
fn read_currency_of_column(column: &Column) -> Option<Statement<String>> {
    let place = Place::new(&column.heading, &column.heading);
    let of_unit = column.format.unit.and_then(|unit| unit.currency);

    match (find_currency_in_heading(&column.heading), of_unit) {
        (Some(currency), None) => Some(to_statement(currency, place)),
        (Some(currency), Some(code)) if currency.0 == code && !column.format.is_unit_set => {
            Some(to_statement(currency, place))
        }
        (_, code) => Some(Statement::exactly(code?.to_owned(), place)),
    }
}

/// The multiple that a text of a column of units names, such as 万 in 万元.
fn find_multiple(text: &str) -> Option<Unit> {
    AMOUNT
        .find_unit(&normalize(text))
        .filter(|unit| unit.factor.total_cmp(&1.0).is_ne())
}

impl RowDraft<'_> {
    /// Reads a cell of a column of currencies.
    pub(super) fn read_currency(&mut self, column: &Column, text: &str) {
        if is_blank_value(text) {
            return;
        }

        let of_unit = || Some(AMOUNT.find_unit(&normalize(text))?.currency?.to_owned());
        if let Some(code) = to_currency_code(text).or_else(of_unit) {
            self.merge_value(column, text, Value::Text(code));
        } else {
            let reason = text!(self.notes.language, "lists-cell-no-currency");
            self.report_unreadable_cell(column, text, reason.to_owned());
        }
    }

    /// Reads an amount, beside which other places name these `units`.
    pub(super) fn read_money(&mut self, column: &Column, text: &str, units: &[Place]) {
        // Zero says that the purchase price is missing, so that no cost sheet takes the sale price for it.
        if &*column.field == PURCHASE_PRICE {
            self.row.set(PURCHASE_PRICE, Value::Number(0.0));
            if text.is_empty() && !self.notes.has(PURCHASE_PRICE) {
                let note = text!(
                    self.notes.language,
                    "lists-note-empty-purchase-price",
                    line = self.row.line,
                    heading = &*column.heading
                );
                self.notes.add(PURCHASE_PRICE, note);
            }
        }

        let is_price = is_price_of_car(&column.field);
        if text.is_empty()
            || is_blank_value(text)
            || is_price && NO_PRICE.contains(&normalize(text).as_str())
        {
            return;
        }

        let first_amount = first_of_several_currencies(text);
        match self.parse_amount(column, first_amount.unwrap_or(text), units) {
            Ok(amount) => self.amounts.push(amount),
            Err(reason) => return self.report_unreadable_cell(column, text, reason),
        }

        if let Some(amount) = first_amount {
            let heading = &*column.heading;
            let note = text!(
                self.notes.language,
                "lists-note-first-currency",
                heading = heading,
                text = amount
            );
            self.notes.add(&format!("{heading} currencies"), note);
        }
    }

    /// Warns if the cell of the price is empty, but the title has an amount.
    pub(crate) fn warn_of_price_in_title(&mut self) {
        let lacks_price = self.row.headings.contains_key(PRICE)
            && self.amounts.iter().all(|amount| &*amount.field != PRICE)
            && !self.has_unreadable_cell(PRICE);

        if lacks_price && let Some(title) = self.row.text("title").filter(|title| has_amount(title))
        {
            let reason = text!(self.notes.language, "lists-cell-price-in-title");
            let warning = self.row.fault("title", title, reason);
            self.row.warnings.push(warning);
        }
    }

    /// The error is the reason for the user.
    fn parse_amount(
        &mut self,
        column: &Column,
        text: &str,
        units: &[Place],
    ) -> Result<StatedAmount, String> {
        let language = self.notes.language;
        let place = Place::new(&column.heading, text);
        let lower_case_text = normalise_case(text);
        if names_rate(&lower_case_text)
            || units
                .iter()
                .any(|unit| names_rate(&normalise_case(&unit.text)))
        {
            return Err(text!(language, "lists-cell-rate").to_owned());
        }

        let own_currency = find_currency(&lower_case_text);
        let digits = match own_currency {
            Some((_, word)) => lower_case_text.replace(word, "").replace('元', ""),
            None => lower_case_text,
        };
        let multiple_of_column = column
            .format
            .unit
            .filter(|unit| unit.factor.total_cmp(&1.0).is_ne())
            .or_else(|| units.iter().find_map(|unit| find_multiple(&unit.text)));
        let parse = |multiple| {
            number::parse_number(
                digits.trim_end_matches(['.', ' ']),
                AMOUNT,
                multiple,
                column.format.has_decimal_comma,
            )
        };

        // 1850 ₽ under "тыс. руб." counts thousands, but $9,400 under 报价(万) is complete.
        let number = match (own_currency, parse(multiple_of_column)) {
            (Some((code, _)), Ok(scaled)) if is_above_usual_prices(scaled.value, code) => {
                parse(None)
            }
            (Some(_), Err(_)) => parse(None),
            (_, scaled) => scaled,
        };
        let number = number.map_err(|error| match error {
            CellError::UnknownUnit { .. }
            | CellError::NoNumber { .. }
            | CellError::SeveralNumbers
                if number::has_several_numbers(&digits) =>
            {
                text!(language, "lists-cell-several-amounts").to_owned()
            }
            other => other.describe(language),
        })?;

        // The setting `unit` is for cells that name no currency, and replaces what other places say.
        let mut currencies =
            Vec::from_iter(own_currency.map(|currency| to_statement(currency, place.clone())));
        let is_set_by_caller = column.format.is_unit_set
            && column
                .format
                .unit
                .is_some_and(|unit| unit.currency.is_some());
        match read_currency_of_column(column) {
            Some(_)
                if is_set_by_caller
                    && own_currency
                        .is_some_and(|(_, word)| !may_mean(word, column.format.unit)) => {}
            statement => currencies.extend(statement),
        }
        if !is_set_by_caller {
            currencies.extend(units.iter().filter_map(read_currency_statement));
        }

        let mut amount = StatedAmount {
            field: column.field.clone(),
            place,
            value: number.value,
            currencies,
            bare_unit: column.format.bare_unit,
            counts_ten_thousands: number.unit.is_some_and(|unit| {
                unit.factor.total_cmp(&TEN_THOUSAND).is_eq() && !unit.name.starts_with('1')
            }),
            has_unit_cells: !units.is_empty(),
            is_asking_price: column.confidence < HeadingConfidence::Firm,
            is_default: false,
        };
        if is_price_of_car(&column.field) && amount.value < MIN_PRICE {
            let is_bare = number.unit.is_none() && amount.currencies.is_empty();
            self.scale_small_price(column, is_bare, &mut amount)?;
        }
        Ok(amount)
    }

    /// Reads a bare 23.5 under a Chinese heading as 235,000, because Chinese prices count ten thousands. Refuses any other
    /// price that is too small for a car.
    fn scale_small_price(
        &mut self,
        column: &Column,
        is_bare: bool,
        price: &mut StatedAmount,
    ) -> Result<(), String> {
        let language = self.notes.language;
        let heading = &*column.heading;
        let may_be_foreign = matches!(column.format.bare_unit, BareUnit::Inferred(unit, _) if unit.currency != Some("CNY"));
        // The note on the currency states this reading.
        let is_shown_by_values = matches!(
            column.format.bare_unit,
            BareUnit::Inferred(_, UnitEvidence::Values)
        );
        if !is_bare || !is_shown_by_values && (may_be_foreign || !heading.contains(is_chinese)) {
            return Err(text!(language, "lists-cell-price-too-low").to_owned());
        }

        let key = format!("{heading} ten thousands");
        if !is_shown_by_values && !self.notes.has(&key) {
            let note = text!(
                language,
                "lists-note-price-in-ten-thousands",
                heading = heading,
                text = &price.place.text
            );
            self.notes.add(&key, note);
        }
        price.value = (price.value * TEN_THOUSAND).round();
        price.counts_ten_thousands = true;
        Ok(())
    }
}

/// True if a shared sign or word can mean the currency of this unit.
fn may_mean(word: &str, unit: Option<Unit>) -> bool {
    currencies_sharing(word)
        .zip(unit.and_then(|unit| unit.currency))
        .is_some_and(|(codes, code)| codes.contains(&code))
}
