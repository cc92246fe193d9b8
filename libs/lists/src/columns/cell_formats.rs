//! Detects a line of units, the order of dates and the decimal mark of the columns.

use tongguan_language::text;

use super::{Column, Columns, FIT_SAMPLE, TableOrigin};
use crate::columns::heading;
use crate::columns::plan::ReadPlan;
use crate::columns::units::describe_chinese_cars;
use crate::formats::records::Record;
use crate::notes::ListNotes;
use crate::values::date::DateOrder;
use crate::values::kind::FieldKind;
use crate::values::number;
use crate::values::spelling::{is_chinese, normalize};
use crate::values::units::VOLUME;

impl Columns {
    /// Some tables have a line of units, such as "km" and "kW", below the headings. If `record` is such a line, sets the
    /// units of the columns and returns true.
    pub(crate) fn read_unit_line(&mut self, record: &Record) -> bool {
        let has_one_cell = record.non_empty_cells().nth(1).is_none();

        let mut units = Vec::new();
        for (index, text) in record.non_empty_cells() {
            let unit_name = normalize(text);
            let position = self
                .recognised
                .iter()
                .position(|column| column.index == index);
            let unit = position.and_then(|position| {
                heading::find_unit(self.recognised[position].kind, &unit_name)
            });
            // Any other text in a recognised column, or a lone text, shows that this is no line of units.
            if let Some(position_and_unit) = position.zip(unit) {
                units.push(position_and_unit);
            } else if !unit_name.is_empty() && (position.is_some() || has_one_cell) {
                return false;
            }
        }

        for (position, unit) in &units {
            self.recognised[*position].format.unit = Some(*unit);
        }
        !units.is_empty()
    }

    /// Detects from the first cars whether days come before months, whether the decimal mark is a comma, and the units of
    /// bare numbers.
    pub(crate) fn detect_formats(
        &mut self,
        plan: ReadPlan,
        records: &[Record],
        origin: TableOrigin,
        notes: &mut ListNotes,
    ) {
        let date_order = self.detect_date_order(records);
        let has_decimal_comma = matches!(origin, TableOrigin::Text)
            && self
                .cells_of_kind(records, |kind| kind.quantity().is_some())
                .any(number::has_decimal_comma);
        // A text does not show which Excel wrote it. Excel for Windows is by far the most common.
        let uses_1900_dates = matches!(
            origin,
            TableOrigin::Text
                | TableOrigin::Sheet {
                    uses_1900_dates: true
                }
        );

        for column in &mut self.recognised {
            column.format.has_decimal_comma = has_decimal_comma;
            column.format.uses_1900_dates = uses_1900_dates;
            column.format.has_timestamps = matches!(origin, TableOrigin::Json);
            column.format.order = column.format.order.or(date_order.map(|(order, _)| order));
        }
        // A value that is to be stored is not guessed.
        if !plan.needs_vin {
            self.attach_month_columns(records, notes);
            for column in &mut self.recognised {
                column.detect_thousands_points(records, origin, notes);
            }
        }
        self.find_units(plan, records, notes);

        if let Some((order, example)) = date_order {
            let note = match order {
                DateOrder::DayFirst => {
                    text!(notes.language, "lists-note-day-first", date = example)
                }
                DateOrder::MonthFirst => {
                    text!(notes.language, "lists-note-month-first", date = example)
                }
            };
            notes.add("order", note);
        }
    }

    /// The order of day and month on which all dates agree, with a date that shows it.
    fn detect_date_order<'a>(&self, records: &'a [Record]) -> Option<(DateOrder, &'a str)> {
        let mut orders = self
            .cells_of_kind(records, |kind| {
                matches!(kind, FieldKind::Date | FieldKind::Any)
            })
            .filter_map(|date| Some((DateOrder::infer_from_date(date)?, date)));

        let (first_order, example) = orders.next()?;
        orders
            .all(|(order, _)| order == first_order)
            .then_some((first_order, example))
    }

    /// The cells of all columns whose type `has_kind` accepts.
    fn cells_of_kind<'a>(
        &self,
        records: &'a [Record],
        has_kind: fn(FieldKind) -> bool,
    ) -> impl Iterator<Item = &'a str> {
        self.recognised
            .iter()
            .filter(move |column| has_kind(column.kind))
            .flat_map(move |column| records.iter().map(|record| record.get(column.index)))
    }
}

impl Column {
    /// Reads 41.000 as 41000 in a column of prices, distances or masses whose points all stand before three digits.
    fn detect_thousands_points(
        &mut self,
        records: &[Record],
        origin: TableOrigin,
        notes: &mut ListNotes,
    ) {
        // 4.125 may count ten thousands, and 1.840 tonnes.
        let counts_single_units = match self.format.unit {
            Some(unit) => unit.factor < 100.0,
            None => {
                !describe_chinese_cars(&records[..records.len().min(FIT_SAMPLE)])
                    && !self.heading.contains(is_chinese)
            }
        };
        let Some(quantity) = self
            .kind
            .quantity()
            .filter(|quantity| quantity.whole || quantity.is_money)
        else {
            return;
        };
        if !counts_single_units || self.format.has_decimal_comma || quantity == VOLUME {
            return;
        }

        let is_mark = |character: char| matches!(character, '.' | ',');
        let numbers: Vec<String> = self
            .non_blank_cells(records)
            .map(|text| {
                text.trim_matches(|edge: char| !edge.is_ascii_digit())
                    .to_owned()
            })
            .filter(|digits| digits.contains(is_mark))
            .collect();
        let have_multiples = self.non_blank_cells(records).any(|text| {
            number::parse_number(&text, quantity, None, false)
                .is_ok_and(|number| number.own_unit.is_some_and(|unit| unit.factor >= 100.0))
        });
        // Sheets and JSON store numbers, which never end in a zero after the point.
        let example = numbers.iter().find(|digits| {
            digits.ends_with('0')
                || matches!(origin, TableOrigin::Text) && self.format.unit.is_some()
        });

        if let Some(example) = example
            && !have_multiples
            && numbers
                .iter()
                .all(|digits| number::has_groups_of_three(digits, '.') && !digits.contains(','))
        {
            self.format.has_decimal_comma = true;
            let note = text!(
                notes.language,
                "lists-note-thousands-point",
                heading = &*self.heading,
                text = example
            );
            notes.add(&format!("{} points", self.heading), note);
        }
    }
}
