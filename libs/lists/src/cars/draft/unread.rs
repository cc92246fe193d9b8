//! Keeps what a row leaves open, so that answers assume nothing in its place: unread cells, and a power without its unit.

use tongguan_language::text;
use tongguan_rules::Fact;

use super::RowDraft;
use crate::cars::row::abbreviate_cell;
use crate::cars::statements::Place;
use crate::columns::{Column, UnreadColumn};
use crate::quotes::in_quotes;
use crate::values::cell::Cell;
use crate::values::cell_error::CellError;
use crate::values::descriptions::{SteeringMention, find_steering_mention};
use crate::values::fields::{MOTOR_POWER, can_block_export, find_field};
use crate::values::mentions::{self, TextTopic};
use crate::values::money::PRICE;
use crate::values::parts::classify_drive;
use crate::values::phrases::normalise_case;
use crate::values::value::{Value, find_code_for_text};
use crate::values::wording::field_label;
use crate::values::words::STEERING;
use crate::values::written::{clean_cell, is_blank_value};

/// A motor's power without a unit. It is the vehicle's power only in a battery car.
const MOTOR_POWER_WITHOUT_UNIT: &str = "motor_power_without_unit";
/// Maximum length of a text fact in characters.
pub(crate) const MAX_FACT_CHARS: usize = 200;
/// Maximum number of characters of a heading in that fact.
const MAX_HEADING_CHARS: usize = 40;

/// A cell that was not read, and the field that it may state.
pub(super) struct UnreadCell {
    pub(super) field: Box<str>,
    pub(super) cell: Place,
    pub(super) has_several_values: bool,
}

/// The facts that answers assume or price, each with the fields that state it.
const DECIDING_FACTS: [(Fact, &[&str]); 7] = [
    (Fact::Steering, &["steering"]),
    (
        Fact::FirstRegistered,
        &["first_registered", Fact::EverRegistered.name()],
    ),
    (Fact::Manufactured, &["manufactured"]),
    (
        Fact::Category,
        &["category", "vehicle_type", Fact::Body.name()],
    ),
    (Fact::Powertrain, &["powertrain", "fuel", Fact::Fuel.name()]),
    (Fact::Price, &[PRICE, "value_usd"]),
    (
        Fact::PowerKw,
        &[
            "power_kw",
            Fact::PowerHp.name(),
            Fact::PowerWithoutUnit.name(),
        ],
    ),
];

impl RowDraft<'_> {
    /// Looks at a cell of a column that is left out. It may state the column's likely field, a steering side or a restriction.
    pub(crate) fn examine_unread_cell(&mut self, column: &mut UnreadColumn, text: &str) {
        let has_words = text.contains(char::is_alphabetic) && !text.contains("://");
        let may_matter = column.guess.is_some() || has_words && !column.is_known_as_harmless(text);
        if !may_matter || is_blank_value(text) {
            return;
        }

        let cell = Place::new(&column.heading, &clean_cell(text));
        let names_right_side = matches!(
            find_steering_mention(&normalise_case(text)),
            Some(SteeringMention::Side("RIGHT"))
        );
        let names_restriction = may_affirm_restriction(&cell.text);

        if let Some(guess) = &column.guess {
            self.remember_unread_cell(guess.field, cell.clone());
        }
        if names_restriction {
            self.doubt_car_because_of(&cell);
        }
        if names_right_side {
            self.remember_unread_cell("steering", cell);
        } else if !names_restriction {
            column.remember_as_harmless(text);
        }
    }

    /// Any of these cells may belong to any of these columns, so answers assume none of their facts.
    pub(crate) fn examine_slid_cells<'t>(
        &mut self,
        columns: &[Column],
        cells: impl Iterator<Item = &'t str>,
    ) {
        let text = cells.collect::<Vec<_>>().join("; ");
        let names_restriction = may_affirm_restriction(&text);

        for column in columns {
            self.remember_unread_cell(&column.field, Place::new(&column.heading, ""));
            if names_restriction
                || can_block_export(&column.field)
                || &*column.field == "use_nature"
            {
                self.history.record_unreadable_column(&column.heading);
            }
        }
    }

    /// Remembers a cell that may state a field, if answers depend on that field.
    pub(crate) fn remember_unread_cell(&mut self, field: &str, cell: Place) {
        if DECIDING_FACTS
            .iter()
            .any(|(_, fields)| fields.contains(&field))
        {
            self.unread.push(UnreadCell {
                field: field.into(),
                cell,
                has_several_values: false,
            });
        }
    }

    /// True if a cell that was not read may state the fuel or the powertrain.
    pub(crate) fn has_unread_drive(&self) -> bool {
        self.unread
            .iter()
            .any(|unread| ["powertrain", "fuel", Fact::Fuel.name()].contains(&&*unread.field))
    }

    /// True if a cell that was not read names another powertrain than this one.
    pub(crate) fn has_unread_powertrain_other_than(&self, code: &str) -> bool {
        self.unread
            .iter()
            .filter_map(|unread| classify_drive(&unread.cell.text))
            .any(|cell| &*cell.field == "powertrain" && cell != Cell::code("powertrain", code))
    }

    /// Keeps every answer about the car from being a plain yes, and asks about the cell's column.
    fn doubt_car_because_of(&mut self, cell: &Place) {
        self.history.record_unreadable_column(&cell.column);

        let [setting, other] = ["remarks", "ignore"].map(|field| {
            self.notes
                .setting("column", &format!("{}={field}", cell.column))
        });
        self.notes
            .ask(&format!("restriction {}", cell.column), |language| {
                text!(
                    language,
                    "lists-question-unread-restriction",
                    heading = in_quotes(&cell.column, language),
                    text = in_quotes(&abbreviate_cell(&cell.text), language),
                    setting = setting,
                    other = other
                )
            });
    }

    /// Keeps a power that may be in kW or in horsepower, so that charges hold for both, and asks for the unit. A vehicle that is
    /// to be stored gets no power.
    pub(super) fn keep_power_without_unit(
        &mut self,
        column: &Column,
        text: &str,
        error: &CellError,
    ) {
        let heading = &*column.heading;
        let [setting, other] =
            ["hp", "kW"].map(|unit| self.notes.setting("unit", &format!("{heading}={unit}")));
        self.notes.ask(&format!("unit {heading}"), |language| {
            text!(
                language,
                "lists-question-power-unit",
                heading = heading,
                text = text,
                setting = setting,
                other = other
            )
        });

        let field = match &*column.field {
            _ if self.plan.needs_vin => None,
            "power_kw" => Some(Fact::PowerWithoutUnit.name()),
            MOTOR_POWER => Some(MOTOR_POWER_WITHOUT_UNIT),
            _ => None,
        };
        if let (Some(field), CellError::AmbiguousPower { number }) = (field, error) {
            self.row.set(field, Value::Number(*number));
        } else {
            let warning = self.column_fault(column, text, error.describe(self.notes.language));
            self.row.warnings.push(warning);
        }
    }

    /// Keeps a power without a unit only if the row states the power in no other way.
    fn settle_power_without_unit(&mut self) {
        let fact = Fact::PowerWithoutUnit.name();
        let motor_power = self.row.get(MOTOR_POWER_WITHOUT_UNIT).cloned();
        self.row.remove(MOTOR_POWER_WITHOUT_UNIT);

        if self.has_value_for("power_kw") || self.has_value_for(Fact::PowerHp.name()) {
            self.row.remove(fact);
        } else if let Some(power) = motor_power
            && self.row.text("powertrain") == Some("BEV")
            && self.row.get(fact).is_none()
        {
            self.row.set(fact, power);
        }
    }

    /// Asks about each unread cell that may state a fact which the finished row lacks, and names these facts for the answer.
    pub(crate) fn write_unread_facts(&mut self) {
        self.settle_power_without_unit();

        let unread = std::mem::take(&mut self.unread);
        let mut open_facts = Vec::new();
        for (fact, fields) in DECIDING_FACTS {
            let Some(UnreadCell { cell, .. }) = unread
                .iter()
                .find(|unread| fields.contains(&&*unread.field))
            else {
                continue;
            };

            // A fuel that was read says nothing about a powertrain that was not.
            let stating_fields = if fact == Fact::Powertrain {
                &fields[..1]
            } else {
                fields
            };
            if !stating_fields
                .iter()
                .any(|field| self.has_value_or_guess_for(field))
            {
                self.ask_about_unread_cell(fact, cell);
                open_facts.push((fact, &*cell.column));
            } else if fact == Fact::Steering && self.contradicts_steering(&cell.text) {
                self.doubt_car_because_of(cell);
            }
        }

        // Such a cell leaves even a fact open that answers do not assume.
        for UnreadCell { field, cell, .. } in
            unread.iter().filter(|unread| unread.has_several_values)
        {
            if let Some(fact) = fact_of_field(field)
                && !self.has_value_for(field)
                && open_facts.len() < DECIDING_FACTS.len()
                && open_facts.iter().all(|(open, _)| *open != fact)
            {
                open_facts.push((fact, &*cell.column));
            }
        }

        // Decisions about a stored vehicle assume nothing anyway.
        if !open_facts.is_empty() && !self.plan.needs_vin {
            self.row.set(
                Fact::UnreadFacts.name(),
                Value::Text(format_unread_facts(&open_facts)),
            );
        }
    }

    /// True if a text names another steering side than the row has.
    fn contradicts_steering(&self, text: &str) -> bool {
        let side = match find_steering_mention(&normalise_case(text)) {
            Some(SteeringMention::Side(side)) => Some(side.to_owned()),
            _ => find_code_for_text(STEERING, text),
        };
        side.is_some_and(|side| self.row.text("steering") != Some(&side))
    }

    fn ask_about_unread_cell(&mut self, fact: Fact, cell: &Place) {
        // A column that is read has a note on each of its unreadable cells, and one note names all that slid.
        if self
            .row
            .headings
            .values()
            .any(|heading| *heading == cell.column)
            || cell.text.is_empty()
        {
            return;
        }

        let setting = self
            .notes
            .setting("column", &format!("{}=ignore", cell.column));
        self.notes
            .ask(&format!("unread {}", fact.name()), |language| {
                text!(
                    language,
                    "lists-question-unread-column",
                    heading = in_quotes(&cell.column, language),
                    field = field_label(fact.name(), language),
                    setting = setting
                )
            });
    }
}

fn fact_of_field(field: &str) -> Option<Fact> {
    match field {
        "odometer" => Some(Fact::OdometerKm),
        _ => Fact::from_name(field).or_else(|| Fact::from_name(find_field(field)?.fact)),
    }
}

fn may_affirm_restriction(text: &str) -> bool {
    mentions::find_mentions(text, TextTopic::Anything)
        .iter()
        .any(|mention| mention.polarity.is_not_denied())
}

/// Writes facts and headings as `vehicle.steering=Wheel;trip.price=Cost`, with headings so short that all fit into one text.
fn format_unread_facts(facts: &[(Fact, &str)]) -> String {
    let names_and_separators: usize = facts
        .iter()
        .map(|(fact, _)| fact.name().len() + "=;".len())
        .sum();
    let heading_chars =
        (MAX_FACT_CHARS.saturating_sub(names_and_separators) / facts.len()).min(MAX_HEADING_CHARS);

    let entries: Vec<String> = facts
        .iter()
        .map(|(fact, heading)| {
            let heading: String = heading
                .replace(';', ",")
                .chars()
                .take(heading_chars)
                .collect();
            format!("{}={heading}", fact.name())
        })
        .collect();
    entries.join(";")
}
