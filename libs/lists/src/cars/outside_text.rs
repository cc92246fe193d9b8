//! Text outside the rows of a table: a banner, the name of the sheet, a line between the cars, or a footnote.

use std::sync::Arc;

use tongguan_language::{Language, text};

use crate::cars::draft::RowDraft;
use crate::cars::history::StatedRestrictions;
use crate::cars::row::abbreviate_cell;
use crate::cars::statements::Place;
use crate::formats::records::Record;
use crate::notes::ListNotes;
use crate::quotes::in_quotes;
use crate::values::descriptions::{
    SteeringMention, find_steering_mention, has_plain_steering_clause,
};
use crate::values::mentions::is_plain_clause;
use crate::values::money::find_unit_of_prices;
use crate::values::phrases::normalise_case;

const LEFT_HAND_DRIVE: &str = "LHD";

/// What texts outside the rows say about the cars to which they apply.
#[derive(Debug, Clone, Default)]
pub(crate) struct OutsideText {
    history: StatedRestrictions,
    /// The steering sides that they plainly state, each once.
    steering: Vec<Place>,
    /// The currencies that they state for the prices.
    pub(crate) price_units: Vec<Place>,
}

/// The text of a line, under the name of that line.
pub(crate) fn place_of_line(record: &Record, language: Language) -> Place {
    let cells: Vec<&str> = record.non_empty_cells().map(|(_, text)| text).collect();
    let name: Arc<str> = text!(language, "lists-place-line", line = record.line).into();
    Place {
        is_line: true,
        ..Place::new(&name, &cells.join("; "))
    }
}

impl OutsideText {
    /// Reads a text without asking about it. As it may speak of many cars or of none, only a text that says nothing else states
    /// a restriction.
    pub(crate) fn read(place: &Place) -> Self {
        let mut outside = Self::default();
        outside.history.read_remark(&place.column, &place.text);

        let text = normalise_case(&place.text);
        if outside.history.is_alarming() && !is_plain_clause(&text) {
            outside.history = StatedRestrictions::doubting(place);
        }

        match find_steering_mention(&text) {
            None => {}
            Some(SteeringMention::Side("LEFT")) if !has_plain_steering_clause(&text) => {}
            Some(SteeringMention::Side(side)) if has_plain_steering_clause(&text) => {
                let word = if side == "LEFT" {
                    LEFT_HAND_DRIVE
                } else {
                    "RHD"
                };
                outside.steering.push(Place::new(&place.column, word));
            }
            Some(_) => outside.history.record_unreadable_column(&place.column),
        }

        if place.is_line {
            outside.history.mark_as_line();
        }

        let unit = find_unit_of_prices(&place.text);
        outside
            .price_units
            .extend(unit.map(|unit| Place::new(&place.column, &unit)));
        outside
    }

    /// True if the text may change an answer.
    pub(crate) fn matters(&self) -> bool {
        self.history.is_alarming() || !self.steering.is_empty() || !self.price_units.is_empty()
    }

    /// Adds a text above the table, which counts for all cars. Returns false if it says nothing that matters.
    pub(crate) fn add_banner(&mut self, place: &Place, notes: &mut ListNotes) -> bool {
        let banner = Self::read(place);
        if banner.history.has_unreadable_column() {
            ask_about(place, notes);
        }
        self.add(banner, place, notes)
    }

    /// Adds a text below the last car. It may be about that car alone, so a restriction in it is only asked about.
    pub(crate) fn add_footnote(&mut self, place: &Place, notes: &mut ListNotes) {
        let mut footnote = Self::read(place);
        if footnote.history.is_alarming() {
            footnote.history = StatedRestrictions::doubting(place);
            ask_about(place, notes);
        } else {
            footnote.history = StatedRestrictions::default();
        }
        self.add(footnote, place, notes);
    }

    fn add(&mut self, other: Self, place: &Place, notes: &mut ListNotes) -> bool {
        if !other.matters() {
            return false;
        }

        if !other.history.has_unreadable_column() {
            let text = abbreviate_cell(&place.text);
            let note = text!(
                notes.language,
                "lists-note-text-for-all-cars",
                place = &*place.column,
                text = text
            );
            notes.add(&place.column, note);
        }
        self.history.extend(&other.history);
        add_new_texts(&mut self.steering, other.steering);
        add_new_texts(&mut self.price_units, other.price_units);
        true
    }

    /// A line between the cars does not show which of them it means. If it may bar a car, this asks about it, and returns a doubt
    /// for the cars beside it. A currency counts for the cars below.
    pub(crate) fn from_line_between_cars(place: &Place, notes: &mut ListNotes) -> Self {
        let line = Self::read(place);
        let mut section = Self {
            price_units: line.price_units,
            ..Self::default()
        };

        if line.history.is_alarming()
            || line
                .steering
                .iter()
                .any(|side| side.text != LEFT_HAND_DRIVE)
        {
            section.history = StatedRestrictions::doubting(place);
            ask_about(place, notes);
        } else if !section.price_units.is_empty() {
            let text = abbreviate_cell(&place.text);
            let note = text!(
                notes.language,
                "lists-note-text-for-cars-below",
                place = &*place.column,
                text = text
            );
            notes.add(&place.column, note);
        }
        section
    }

    /// Begins the next section. What its line does not speak about goes on, because the line may be a mere subheading.
    pub(crate) fn continue_with(&mut self, next: Self) {
        if next.history.is_alarming() {
            self.history = next.history;
        }
        if !next.price_units.is_empty() {
            self.price_units = next.price_units;
        }
    }

    /// Asks about a line of a sheet that is left out, if it may change an answer.
    pub(crate) fn ask_about_other_sheet(sheet: &str, record: &Record, notes: &mut ListNotes) {
        let place = place_of_line(record, notes.language);
        if Self::read(&place).matters() {
            notes.ask(&format!("text of sheet {sheet}"), |language| {
                let text = in_quotes(&abbreviate_cell(&place.text), language);
                text!(
                    language,
                    "lists-question-other-sheet",
                    name = sheet,
                    text = text
                )
            });
        }
    }

    /// Lets the texts count for a car.
    pub(crate) fn apply_to(&self, draft: &mut RowDraft) {
        draft.history.extend(&self.history);
        draft.free_texts.extend(self.steering.iter().cloned());
    }
}

fn add_new_texts(places: &mut Vec<Place>, others: Vec<Place>) {
    for other in others {
        if places.iter().all(|place| place.text != other.text) {
            places.push(other);
        }
    }
}

fn ask_about(place: &Place, notes: &mut ListNotes) {
    notes.ask(&format!("outside {}", place.column), |language| {
        let text = in_quotes(&abbreviate_cell(&place.text), language);
        text!(
            language,
            "lists-question-outside-text",
            place = &*place.column,
            text = text
        )
    });
}
