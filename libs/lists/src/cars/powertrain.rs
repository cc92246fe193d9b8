//! Combines what columns, titles, the fuel and the displacement of a row say about its powertrain.

use tongguan_language::text;

use crate::cars::draft::RowDraft;
use crate::cars::row::ValueSource;
use crate::cars::statements::{Combined, Place, Statement, combine};
use crate::values::cell::Cell;
use crate::values::phrases::normalise_case;
use crate::values::powertrain::{HYBRID, NEW_ENERGY, TextLocation, read_powertrain};
use crate::values::value::{Value, find_code_for_text};
use crate::values::words::{FUEL, POWERTRAIN};

const FIELD: &str = "powertrain";

/// The powertrains that have a combustion engine.
const WITH_ENGINE: [&str; 5] = ["ICE", "MHEV", "HEV", "PHEV", "EREV"];

/// Where a word for a powertrain stands.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum PowertrainOrigin {
    /// In a cell about the drive, or in a line for all cars.
    Column,
    /// In a title or a description.
    Derived,
    Caller,
}

/// A word of a row that names a powertrain.
#[derive(Debug, Clone)]
pub(crate) struct PowertrainWord {
    code: &'static str,
    place: Place,
    origin: PowertrainOrigin,
}

impl PowertrainWord {
    fn new(cell: &Cell, place: Place, origin: PowertrainOrigin) -> Option<Self> {
        Some(Self {
            code: powertrain_code(cell)?,
            place,
            origin,
        })
    }

    /// Some words usually mean one kind, but are also used for others.
    fn to_statement(&self) -> Statement<&'static str> {
        let text = &self.place.text;
        let possible: &[&'static str] = match self.code {
            // A fuel or an engine size only shows that there is an engine.
            "ICE"
                if self.origin == PowertrainOrigin::Derived
                    || find_code_for_text(FUEL, text).is_some() =>
            {
                &WITH_ENGINE
            }
            // "Petrol and electricity".
            "HEV" if text.contains("油电") => &HYBRID.kinds,
            // Chinese papers count range extenders among the plug-in hybrids.
            "PHEV" => &["PHEV", "EREV"],
            _ => return Statement::exactly(self.code, self.place.clone()),
        };
        Statement::one_of(possible.iter().copied(), self.place.clone()).usually(Some(self.code))
    }
}

fn powertrain_code(cell: &Cell) -> Option<&'static str> {
    let is_code = |code: &&str| {
        &*cell.field == FIELD && matches!(&cell.value, Value::Text(text) if text == code)
    };
    POWERTRAIN.list.iter().map(|word| word.code).find(is_code)
}

/// The powertrain of a car that a dossier calls a hybrid without naming the kind: the kind that its model names, or else HEV,
/// because a dossier cannot leave it open. `None` for any other text.
pub fn powertrain_of_hybrid(text: &str, model: &str) -> Option<&'static str> {
    let read = |text: &str, location| read_powertrain(&normalise_case(text), location, false);
    if read(text, TextLocation::DriveColumn) != [HYBRID.to_cell()] {
        return None;
    }

    let place = Place::new(&FIELD.into(), text);
    let mut statements = vec![Statement::one_of(HYBRID.kinds, place.clone()).usually(Some("HEV"))];
    let named = read(model, TextLocation::Title)
        .iter()
        .find_map(powertrain_code);
    statements.extend(
        named
            .filter(|code| *code != "ICE")
            .map(|code| Statement::exactly(code, place)),
    );
    combine(&statements).value().copied()
}

impl RowDraft<'_> {
    /// Turns the value of the powertrain column into one statement among the others.
    pub(crate) fn take_powertrain_of_column(&mut self) {
        if let Some(value) = self.row.get(FIELD) {
            let cell = Cell::new(FIELD, value.clone());
            self.add_powertrain_word(&cell, self.place_of_field(FIELD), PowertrainOrigin::Column);
            self.row.remove(FIELD);
        }
    }

    pub(crate) fn add_powertrain_word(
        &mut self,
        cell: &Cell,
        place: Place,
        origin: PowertrainOrigin,
    ) {
        self.powertrains
            .extend(PowertrainWord::new(cell, place, origin));
    }

    /// Adds the powertrain that is stated for all cars, unless the row contradicts it. The caller's also yields to what the row
    /// usually means.
    pub(crate) fn add_default_powertrain(&mut self, cell: &Cell, text: &str, is_from_caller: bool) {
        if is_from_caller && self.combine_powertrains() != Combined::Open {
            return;
        }

        let origin = if is_from_caller {
            PowertrainOrigin::Caller
        } else {
            PowertrainOrigin::Column
        };
        self.add_powertrain_word(cell, Place::new(&self.row.heading(FIELD), text), origin);
        if matches!(self.combine_powertrains(), Combined::Conflict(..)) {
            self.powertrains.pop();
        }
    }

    /// True if what the row says so far means a battery car.
    pub(crate) fn is_battery_car(&self) -> bool {
        self.combine_powertrains().value() == Some(&"BEV")
    }

    fn combine_powertrains(&self) -> Combined<&'static str> {
        let mut statements = Vec::new();

        // Lists do mention it when a car is a hybrid, so a fuel usually means a combustion engine.
        if self.row.text("fuel").is_some_and(|fuel| fuel != "HYDROGEN") {
            statements.push(
                Statement::one_of(WITH_ENGINE, self.place_of_field("fuel")).usually(Some("ICE")),
            );
        }
        statements.extend(self.powertrains.iter().map(PowertrainWord::to_statement));
        for group in [HYBRID, NEW_ENERGY] {
            if self.row.get(group.flag) == Some(&Value::Truth(true)) {
                statements.push(Statement::one_of(
                    group.kinds,
                    self.place_of_field(group.flag),
                ));
            }
        }
        if matches!(self.row.get("engine_cc"), Some(Value::Number(cc)) if *cc > 0.0) {
            statements.push(Statement::one_of(
                WITH_ENGINE,
                self.place_of_field("engine_cc"),
            ));
        }

        // A cell that could not be read may say anything, so nothing is assumed beside it.
        match combine(&statements) {
            Combined::Usual(..)
                if self.has_unreadable_cell(FIELD) || self.has_unreadable_cell("fuel") =>
            {
                Combined::Open
            }
            Combined::Usual("ICE", _)
                if !self.plan.needs_vin && self.has_unread_powertrain_other_than("ICE") =>
            {
                Combined::Open
            }
            combined => combined,
        }
    }

    /// Writes the powertrain into the row, or asks for it.
    pub(crate) fn settle_powertrain(&mut self) {
        if !(self.plan.wants_field)(FIELD) {
            return;
        }

        match (
            self.combine_powertrains(),
            self.field_that_shows_a_trailer(),
        ) {
            (Combined::Stated(code, place), _) | (Combined::Usual(code, place), None) => {
                self.store_powertrain(code, &place);
            }
            (Combined::Conflict(first, second), _) => {
                self.remove_powertrain_groups();
                self.report_conflict(FIELD, &first, &second);
                self.remember_unread_cell(FIELD, second);
            }
            (_, Some(field)) => self.store_powertrain("NONE", &self.place_of_field(field)),
            (Combined::Open, None) => self.ask_for_kind_of_powertrain(),
        }
    }

    /// Stores the powertrain with its origin. `place` is the one that settled it.
    fn store_powertrain(&mut self, code: &'static str, place: &Place) {
        self.remove_powertrain_groups();
        self.row.set(FIELD, Value::Text(code.to_owned()));

        let is_named_by = |origin| {
            self.powertrains
                .iter()
                .any(|word| word.code == code && word.origin == origin)
        };
        if is_named_by(PowertrainOrigin::Column) {
            return;
        }
        if is_named_by(PowertrainOrigin::Caller) {
            let text = place.text.clone();
            return self.row.sources.push(ValueSource {
                field: FIELD.into(),
                column: None,
                text,
            });
        }

        if !is_named_by(PowertrainOrigin::Derived) && code == "ICE" {
            self.note_powertrain_from_fuel();
        }
        self.row.record_source(FIELD, &place.column, &place.text);
    }

    fn note_powertrain_from_fuel(&mut self) {
        let language = self.notes.language;
        let fuel = FUEL
            .list
            .iter()
            .find(|word| Some(word.code) == self.row.text("fuel"));
        if let Some(fuel) = fuel.filter(|_| !self.notes.has(FIELD)) {
            let fuel_name = fuel.name(language).unwrap_or(fuel.code);
            self.notes.add(
                FIELD,
                text!(
                    language,
                    "lists-note-powertrain-from-fuel",
                    fuel = fuel_name
                ),
            );
        }
    }

    fn remove_powertrain_groups(&mut self) {
        self.row.remove(HYBRID.flag);
        self.row.remove(NEW_ENERGY.flag);
    }

    fn ask_for_kind_of_powertrain(&mut self) {
        for flag in [HYBRID.flag, NEW_ENERGY.flag] {
            if let Some(ValueSource {
                column: Some(heading),
                text,
                ..
            }) = self.row.source(flag)
                && !self.notes.has(flag)
            {
                let note = text!(
                    self.notes.language,
                    "lists-note-open-powertrain",
                    heading = &**heading,
                    text = text
                );
                self.notes.add(flag, note);
            }
        }
    }
}
