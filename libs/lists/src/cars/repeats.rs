//! Rows that have the key or the VIN of another row.

use std::collections::{HashMap, HashSet};

use tongguan_language::text;
use tongguan_rules::Fact;
use tongguan_vocabulary::is_placeholder_vin;

use crate::cars::history::{UNREAD_COLUMN, stated_set_members, synchronise_police_status_fields};
use crate::cars::list::List;
use crate::cars::row::CarRow;
use crate::cars::sheets::JoinedSheets;
use crate::formats::markup::markup_to_text;
use crate::formats::records::Record;
use crate::limits::MAX_ROWS;
use crate::notes::ListNotes;
use crate::quotes::in_quotes;
use crate::values::cell::Cell;
use crate::values::fields::can_block_export;
use crate::values::value::Value;
use crate::values::written::{clean_cell, parse_vin};

/// Most notes about repeated keys, and about repeated VINs.
const MAX_NOTES: usize = 20;

#[derive(Default)]
pub(crate) struct Repeats {
    keys: Identifiers,
    vins: Identifiers,
    /// The restrictions that the rows so far state for each VIN.
    restrictions: HashMap<Box<str>, Vec<Cell>>,
}

#[derive(Default)]
struct Identifiers {
    lines: HashMap<Box<str>, u64>,
    repeats: usize,
}

impl Identifiers {
    /// The first line with this identifier, for a limited number of repeats.
    fn find_earlier_line(&mut self, text: &str, line: u64) -> Option<u64> {
        if text.is_empty() || is_placeholder_vin(text) {
            return None;
        }
        let Some(first) = self.lines.get(text) else {
            self.lines.insert(text.into(), line);
            return None;
        };

        self.repeats += 1;
        (self.repeats <= MAX_NOTES).then_some(*first)
    }
}

impl Repeats {
    /// A caller who stores answers by key would lose one of two rows, and the rows of one VIN may contradict each other.
    pub(super) fn note_identifiers(&mut self, row: &CarRow, notes: &mut ListNotes) {
        let (language, line) = (notes.language, row.line);
        let key = row.text("key").unwrap_or_default();
        if self.keys.find_earlier_line(key, line).is_some() {
            notes.add(
                &format!("repeated key {key}"),
                text!(
                    language,
                    "lists-note-repeated-key",
                    line = line,
                    key = in_quotes(key, language)
                ),
            );
        }
        if let Some(earlier) = self.vins.find_earlier_line(row.vin(), line) {
            notes.add(
                &format!("repeated vin {}", row.vin()),
                text!(
                    language,
                    "lists-note-repeated-vin",
                    line = line,
                    earlier = earlier
                ),
            );
        }
    }

    /// Gives each row the restrictions that any of these rows, or one that was shared before, states for its VIN.
    pub(super) fn share_restrictions(&mut self, rows: &mut [CarRow]) {
        for row in rows
            .iter()
            .filter(|row| !row.vin().is_empty() && !is_placeholder_vin(row.vin()))
        {
            for cell in row.cells.iter().filter(|cell| affirms_restriction(cell)) {
                let known = self.restrictions.entry(row.vin().into()).or_default();
                match (
                    known
                        .iter_mut()
                        .find(|known| known.field == cell.field)
                        .map(|known| &mut known.value),
                    &cell.value,
                ) {
                    (Some(Value::Members(union)), Value::Members(members)) => {
                        for word in &members.has {
                            union.include(word);
                        }
                    }
                    (Some(_), _) => {}
                    (None, _) => known.push(cell.clone()),
                }
            }
        }

        for row in rows {
            for cell in self.restrictions.get(row.vin()).into_iter().flatten() {
                add_restriction(row, cell);
            }
        }
    }
}

impl List {
    /// True if rows of this list may have to share their restrictions.
    pub(super) fn may_repeat_vins(&self) -> bool {
        !self.plan.needs_vin && self.column_meanings().any(|column| column.field == "vin")
    }

    /// Collects the restrictions of each row that repeats a VIN. Of all other rows, only the VIN is read.
    pub(super) fn survey_repeated_vins(mut self) -> Repeats {
        let later_sheets = self
            .sheets
            .take()
            .into_iter()
            .flat_map(JoinedSheets::into_later_lists);
        let mut vins = HashSet::new();
        let mut repeats = Repeats::default();
        let mut rows = 0;

        for mut list in std::iter::once(self).chain(later_sheets) {
            // An error is reported when the list is read for its cars.
            while rows < MAX_ROWS
                && let Ok(Some(record)) = list.next_record_of_car()
            {
                rows += 1;
                let record = list.fill_from_row_above(record);
                if list.read_vin(&record).is_some_and(|vin| !vins.insert(vin)) {
                    repeats.share_restrictions(&mut [list.read_row(&record)]);
                }
                list.previous = Some(record);
            }
        }
        repeats
    }

    fn read_vin(&self, record: &Record) -> Option<String> {
        self.columns
            .recognised
            .iter()
            .filter(|column| &*column.field == "vin")
            .find_map(|column| {
                parse_vin(&clean_cell(&markup_to_text(record.get(column.index)))).ok()
            })
            .filter(|vin| !is_placeholder_vin(vin))
    }
}

fn affirms_restriction(cell: &Cell) -> bool {
    let can_bar = || {
        can_block_export(&cell.field)
            || matches!(
                Fact::from_name(&cell.field),
                Some(Fact::OdometerTampered | Fact::PreviousUse)
            )
    };
    match &cell.value {
        Value::Truth(true) => can_bar(),
        Value::Members(members) => !members.has.is_empty() && can_bar(),
        _ => &*cell.field == UNREAD_COLUMN,
    }
}

fn add_restriction(row: &mut CarRow, cell: &Cell) {
    let value = match &cell.value {
        Value::Members(members) => {
            let mut union = stated_set_members(row, &cell.field);
            for word in &members.has {
                union.include(word);
            }
            Value::Members(union)
        }
        Value::Text(_) if row.get(&cell.field).is_some() => return,
        value => value.clone(),
    };
    row.set(&cell.field, value);
    synchronise_police_status_fields(row);
}
