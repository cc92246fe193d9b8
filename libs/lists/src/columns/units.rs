//! Finds the unit or the currency of the bare numbers in each column.
//!
//! A cell's own unit always counts. For a bare number, the first of these sources that names a unit counts: the caller's setting
//! or the heading, a column of units, the other cells of the column, another column of the same quantity, the values of the
//! whole column, and a convention that is never wrong in practice. If none does, the unit stays open and the reader asks.

use std::ops::RangeInclusive;

use tongguan_language::{Language, text};
use tongguan_rules::Fact;

use super::{Column, Columns, FIT_SAMPLE};
use crate::columns::heading::{self};
use crate::columns::plan::ReadPlan;
use crate::formats::records::Record;
use crate::notes::ListNotes;
use crate::proposed_setting::ProposedSetting;
use crate::values::fields::MOTOR_POWER;
use crate::values::kind::FieldKind;
use crate::values::money::{MIN_PRICE, PRICE, find_currency, is_price_of_car};
use crate::values::number::{self, is_bare_number};
use crate::values::phrases::normalise_case;
use crate::values::spelling::{is_chinese, normalize};
use crate::values::units::{
    AMOUNT, BareUnit, HORSEPOWER, PLAIN, POWER, Quantity, Unit, UnitEvidence, VOLUME, WHOLE,
};
use crate::values::value::{MAX_THOUSANDS_OF_DISTANCE, MIN_SURE_DISTANCE};
use crate::values::written::{clean_cell, is_blank_value};

/// Two statements of one quantity agree within this share. It covers rounding, and the two kinds of horsepower.
const TOLERANCE: f64 = 0.025;

/// A column that counts ten thousands of kilometres stays below this number.
const MAX_TEN_THOUSANDS_OF_DISTANCE: f64 = 100.0;

// The fields that are named like their facts.
const POWER_30_MIN: &str = Fact::Power30MinKw.name();
const POWER_HP: &str = Fact::PowerHp.name();
const PAYLOAD: &str = Fact::PayloadKg.name();
const VEHICLE_LENGTH: &str = Fact::LengthMm.name();
const GROUND_CLEARANCE: &str = Fact::GroundClearanceMm.name();

/// The units that a bare number of a field can have, the API's first, and the values that vehicles have in the API's unit.
/// A displacement is judged cell by cell, because litres and cubic centimetres never overlap.
fn possible_units(field: &str) -> Option<(&'static [&'static str], RangeInclusive<f64>)> {
    Some(match field {
        "power_kw" | MOTOR_POWER | POWER_30_MIN => (&["kw", "hp", "w"], 3.0..=1_500.0),
        "odometer" => (&["km", "miles", "万公里", "thousandkm"], 0.0..=5_000_000.0),
        "gross_mass_kg" | "curb_mass_kg" | PAYLOAD => (&["kg", "t", "lb"], 100.0..=100_000.0),
        VEHICLE_LENGTH => (&["mm", "cm", "m"], 2_000.0..=19_000.0),
        GROUND_CLEARANCE => (&["mm", "cm"], 60.0..=590.0),
        _ => return None,
    })
}

impl Columns {
    /// Settles the unit of the bare numbers in each column whose heading names none, and proposes a likely unit for a column
    /// that stays open.
    pub(super) fn find_units(&mut self, plan: ReadPlan, records: &[Record], notes: &mut ListNotes) {
        self.attach_unit_columns(records);

        for position in 0..self.recognised.len() {
            let column = &self.recognised[position];
            let bare_unit = if is_price_of_car(&column.field) {
                column.find_bare_currency(records, self)
            } else {
                self.find_bare_unit(plan, column, records)
            };

            let column = &mut self.recognised[position];
            column.format.bare_unit = bare_unit.unwrap_or(column.format.bare_unit);
            if let Some(unit) = column.likely_unit(records, notes.language) {
                notes.propose(ProposedSetting::set_unit(
                    &column.heading,
                    unit,
                    notes.language,
                ));
            }
        }
    }

    /// The unit of a physical quantity; `None` if the file shows no more than the heading does.
    fn find_bare_unit(
        &self,
        plan: ReadPlan,
        column: &Column,
        records: &[Record],
    ) -> Option<BareUnit> {
        let quantity = column
            .kind
            .quantity()
            .filter(|_| column.format.unit.is_none())?;
        let (names, plausible) = possible_units(&column.field)?;
        let units: Vec<Unit> = names
            .iter()
            .filter_map(|name| quantity.find_unit(name))
            .collect();
        let numbers = column.bare_numbers(records);
        let is_odometer = matches!(column.kind, FieldKind::Odometer);

        // Beside 4.5万公里, a bare 3 is doubtful, and a bare 52000 counts kilometres.
        let of_other_cells = column.unit_of_other_cells(records, quantity);
        let counts_multiples = |unit: Unit| unit.factor >= 1_000.0;
        if let Some(unit) = of_other_cells.filter(|unit| !counts_multiples(*unit)) {
            return Some(BareUnit::Inferred(unit, UnitEvidence::OtherCells));
        }
        if let Some(unit) = self.unit_shown_by_other_columns(column, records, &units) {
            return Some(BareUnit::Inferred(unit, UnitEvidence::OtherColumn));
        }

        if is_odometer {
            // No instrument counts thousands, so small readings of an "odometer" are those of new cars.
            let are_small = !heading::heading_has_stem(&column.heading, "odometer")
                && numbers.iter().any(|number| *number < MIN_SURE_DISTANCE)
                && numbers
                    .iter()
                    .all(|number| *number < MAX_THOUSANDS_OF_DISTANCE);
            let has_decimals = numbers
                .iter()
                .any(|number| number.fract() != 0.0 && *number < MIN_SURE_DISTANCE);
            // No odometer shows 4.35 km, and Chinese lists count ten thousands. A reading that is to be stored is not guessed.
            let counts_ten_thousands = has_decimals
                && !plan.needs_vin
                && numbers
                    .iter()
                    .all(|number| *number < MAX_TEN_THOUSANDS_OF_DISTANCE)
                && (column.heading.contains(is_chinese) || describe_chinese_cars(records));
            if let Some(unit) = quantity
                .find_unit("万公里")
                .filter(|_| counts_ten_thousands)
            {
                return Some(BareUnit::Inferred(unit, UnitEvidence::Values));
            }
            if are_small || has_decimals || of_other_cells.is_some() {
                return Some(BareUnit::Open);
            }
            if column.heading.is_ascii() && self.suggests_miles(records) {
                return Some(BareUnit::KilometresOrMiles);
            }
        }

        let fits = |unit: &&Unit| {
            numbers
                .iter()
                .all(|number| plausible.contains(&(number * unit.factor)))
        };
        if let [unit] = units.iter().filter(fits).collect::<Vec<_>>()[..]
            && *unit != units[0]
        {
            return Some(BareUnit::Inferred(*unit, UnitEvidence::Values));
        }

        // Miles and pounds are thinkable only under an English heading, so only there is the default worth a note.
        let is_default_worth_a_note = column.heading.is_ascii()
            && column.format.bare_unit == BareUnit::Api
            && matches!(units[0].name, "km" | "kg");
        is_default_worth_a_note.then_some(BareUnit::Inferred(units[0], UnitEvidence::Convention))
    }

    /// True if a heading names a currency other than the yuan, or the list seems to come from another country.
    fn suggest_other_currency(&self, records: &[Record]) -> bool {
        let names_other_currency = |name: &String| {
            heading::find_currency_in_heading(name).is_some_and(|(code, _)| code != "CNY")
        };
        let counts_miles = |column: &Column| column.format.unit.is_some_and(Unit::counts_miles);
        let has_cyrillic_cells = records
            .iter()
            .take(FIT_SAMPLE)
            .flat_map(Record::cells)
            .any(|text| text.contains(|letter| matches!(letter, 'а'..='я')));

        self.written.iter().any(names_other_currency)
            || self.recognised.iter().any(counts_miles)
            || has_cyrillic_cells
            || self.suggests_miles(records)
    }

    /// True if the list seems to be American or British: by its headings, or by the country in a column that is left out.
    fn suggests_miles(&self, records: &[Record]) -> bool {
        const COUNTRIES: [&str; 6] = ["us", "usa", "unitedstates", "uk", "gb", "unitedkingdom"];

        let sample = &records[..records.len().min(FIT_SAMPLE)];
        let names_such_country = |index: usize| {
            let naming = sample
                .iter()
                .filter(|record| COUNTRIES.contains(&normalize(record.get(index)).as_str()));
            2 * naming.count() > sample.len()
        };

        self.written
            .iter()
            .any(|name| heading::heading_has_stem(name, "mpg|titlestatus"))
            || self
                .unknown
                .iter()
                .any(|(index, _)| names_such_country(*index))
    }

    /// The one unit in which the bare numbers of a column agree with what the same rows state elsewhere.
    fn unit_shown_by_other_columns(
        &self,
        column: &Column,
        records: &[Record],
        units: &[Unit],
    ) -> Option<Unit> {
        let comparisons: Vec<(f64, Vec<f64>)> = records
            .iter()
            .filter_map(|record| Some((column.bare_number(record)?, record)))
            .take(FIT_SAMPLE)
            .map(|(number, record)| (number, self.values_stated_elsewhere(column, record)))
            .filter(|(_, stated)| !stated.is_empty())
            .collect();

        let agrees_in_most_rows = |unit: &&Unit| {
            let agreeing = comparisons.iter().filter(|(number, stated)| {
                stated
                    .iter()
                    .any(|value| (number * unit.factor - value).abs() <= TOLERANCE * value)
            });
            2 * agreeing.count() > comparisons.len()
        };
        match units.iter().filter(agrees_in_most_rows).collect::<Vec<_>>()[..] {
            [unit] => Some(*unit),
            _ => None,
        }
    }

    /// The values of a column's quantity that other cells of a row state with a unit, in the API's unit: in a column of the
    /// same field, in a title, or in the description of the engine.
    fn values_stated_elsewhere(&self, column: &Column, record: &Record) -> Vec<f64> {
        let Some(quantity) = column.kind.quantity() else {
            return Vec::new();
        };

        let mut values = Vec::new();
        for other in self
            .recognised
            .iter()
            .filter(|other| other.index != column.index)
        {
            let factor = match &*other.field {
                POWER_HP if &*column.field == "power_kw" => Some(HORSEPOWER),
                field if field == &*column.field => other.format.unit.map(|unit| unit.factor),
                "title" | "model" | "engine_cc" | "remarks" => None,
                _ => continue,
            };
            match factor.zip(other.bare_number(record)) {
                Some((factor, number)) => values.push(factor * number),
                None => values.extend(number::find_numbers_with_unit(
                    record.get(other.index),
                    quantity,
                )),
            }
        }
        values
    }
}

impl Column {
    /// Takes the unit from the last word of a name such as `power_kw`. People put litres under `engine_cc` too.
    pub(super) fn find_unit_in_own_heading(&mut self) {
        if self.format.unit.is_none()
            && self.kind.quantity() != Some(VOLUME)
            && possible_units(&self.field).is_some()
        {
            self.format.unit = heading::find_unit_in_heading(self.kind, &self.heading);
        }
    }

    /// Leaves the unit of a power and the currency of a price open, unless the heading has a convention: Chinese lists give
    /// prices in yuan, papers give the rated, net and 30-minute power in kW, and FOB prices are in US dollars.
    pub(super) fn doubt_bare_numbers(&mut self) {
        let is_chinese_heading = self.heading.contains(is_chinese);
        let by_convention = |unit| BareUnit::Inferred(unit, UnitEvidence::Convention);

        if self.kind.quantity() == Some(POWER) && self.format.unit.is_none() {
            let is_usually_kw = heading::heading_has_stem(&self.heading, "额定|净功率")
                || &*self.field == POWER_30_MIN;
            let kilowatts = POWER.find_unit("kw").filter(|_| is_usually_kw);
            self.format.bare_unit = kilowatts.map_or(BareUnit::Open, by_convention);
        } else if is_price_of_car(&self.field)
            && heading::find_currency_in_heading(&self.heading).is_none()
        {
            let is_implied = |unit: &mut Unit| {
                unit.currency.is_some()
                    && heading::find_unit_in_heading(self.kind, &self.heading).is_none()
            };
            self.format.bare_unit = match self.format.unit.take_if(is_implied) {
                Some(dollars) => by_convention(dollars),
                None if is_chinese_heading => BareUnit::Api,
                None => BareUnit::Open,
            };
        }
    }

    /// The currency of prices that name none; `None` if the file shows no more than the heading does.
    fn find_bare_currency(&self, records: &[Record], columns: &Columns) -> Option<BareUnit> {
        let priced = records
            .iter()
            .filter(|record| !is_blank_value(&clean_cell(record.get(self.index))));
        let currencies = priced.map(|record| {
            let mut texts = std::iter::once(clean_cell(record.get(self.index)))
                .chain(self.unit_cells(record).map(|(_, text)| text));
            let code = texts.find_map(|text| Some(find_currency(&normalise_case(&text))?.0))?;
            AMOUNT.find_unit(&normalize(code))
        });
        let currencies: Vec<Option<Unit>> = currencies.collect();
        if let Some(unit) = find_unit_of_most_cells(&currencies) {
            return Some(BareUnit::Inferred(unit, UnitEvidence::OtherCells));
        }

        let has_other_currency = currencies
            .iter()
            .flatten()
            .any(|unit| unit.currency != Some("CNY"));
        if has_other_currency && self.format.bare_unit == BareUnit::Api {
            return Some(BareUnit::Open);
        }

        // No car costs 7.2, and the sellers of cars with Chinese names count ten thousands.
        let numbers = self.bare_numbers(records);
        if self.format.bare_unit == BareUnit::Open
            && self.format.unit.is_none()
            && !has_other_currency
            && numbers.iter().any(|price| price.fract() != 0.0)
            && numbers.iter().all(|price| *price < MIN_PRICE)
            && describe_chinese_cars(records)
            && !columns.suggest_other_currency(records)
        {
            return Some(BareUnit::Inferred(
                AMOUNT.find_unit("万元")?,
                UnitEvidence::Values,
            ));
        }

        let is_yuan = !has_other_currency
            && match columns.detect_language() {
                Language::Chinese => true,
                Language::English => {
                    self.format.unit.is_none()
                        && !columns.suggest_other_currency(records)
                        && self.has_size_of_yuan(records)
                }
                _ => false,
            };
        (self.format.bare_unit == BareUnit::Open && is_yuan).then_some(BareUnit::Api)
    }

    /// True if the middle price is usual for a used car in yuan. Prices in dollars are lower, and prices in roubles higher.
    fn has_size_of_yuan(&self, records: &[Record]) -> bool {
        const USUAL_YUAN: RangeInclusive<f64> = 30_000.0..=800_000.0;

        let mut prices = self.bare_numbers(records);
        prices.sort_by(f64::total_cmp);
        prices
            .get(prices.len() / 2)
            .is_some_and(|median| USUAL_YUAN.contains(median))
    }

    fn unit_of_other_cells(&self, records: &[Record], quantity: Quantity) -> Option<Unit> {
        let units: Vec<Option<Unit>> = self
            .non_blank_cells(records)
            .filter_map(|text| {
                number::parse_number(&text, quantity, None, self.format.has_decimal_comma).ok()
            })
            .map(|number| number.own_unit)
            .collect();
        find_unit_of_most_cells(&units)
    }

    /// The number in this column's cell, if it is above zero, and neither the cell nor a column of units names its unit.
    fn bare_number(&self, record: &Record) -> Option<f64> {
        let text = clean_cell(record.get(self.index));
        if !is_bare_number(&text) || self.unit_cells(record).next().is_some() {
            return None;
        }

        let parse = |quantity| {
            number::parse_number(&text, quantity, None, self.format.has_decimal_comma).ok()
        };
        let number = parse(PLAIN).or_else(|| parse(WHOLE))?.value;
        (number > 0.0).then_some(number)
    }

    fn bare_numbers(&self, records: &[Record]) -> Vec<f64> {
        records
            .iter()
            .filter_map(|record| self.bare_number(record))
            .collect()
    }

    /// The unit to propose for numbers that are not read without one; `None` if no unit is clearly the most likely.
    fn likely_unit(&self, records: &[Record], message_language: Language) -> Option<&'static str> {
        if self.format.bare_unit == BareUnit::KilometresOrMiles {
            return (!self.bare_numbers(records).is_empty()).then_some("miles");
        }

        let is_open = self.format.bare_unit == BareUnit::Open && self.format.unit.is_none();
        if !is_open {
            return None;
        }

        let numbers = self.bare_numbers(records);
        let smallest = numbers.iter().copied().reduce(f64::min)?;
        // The file decides the unit, whatever the language of the message: Chinese counts in ten thousands.
        let is_chinese_column = self.heading.contains(is_chinese)
            || self
                .non_blank_cells(records)
                .any(|text| text.contains('万'));

        match &*self.field {
            "odometer" if smallest >= MIN_SURE_DISTANCE => None,
            "odometer" if is_chinese_column || describe_chinese_cars(records) => Some("万公里"),
            "odometer" => Some(text!(message_language, "lists-unit-thousand-km")),
            PRICE
                if numbers.iter().all(|price| *price < MIN_PRICE)
                    && describe_chinese_cars(records) =>
            {
                Some("万元")
            }
            // "Мощность" (power), with either case of its first letter. Russian lists mean horsepower.
            "power_kw" if self.heading.contains("ощность") => Some("л.с."),
            _ => None,
        }
    }
}

pub(super) fn describe_chinese_cars(records: &[Record]) -> bool {
    records
        .iter()
        .flat_map(Record::cells)
        .any(|text| text.contains(is_chinese))
}

/// The unit that at least half of the cells name, if no cell names another one.
fn find_unit_of_most_cells(units_of_cells: &[Option<Unit>]) -> Option<Unit> {
    let named: Vec<Unit> = units_of_cells.iter().copied().flatten().collect();
    let unit = *named.first()?;

    let is_usual =
        2 * named.len() >= units_of_cells.len() && named.iter().all(|other| other.is_same_as(unit));
    is_usual.then_some(unit)
}
