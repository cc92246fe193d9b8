//! Rows that have the key or the VIN of another row.

use std::collections::HashMap;

use tongguan_language::text;
use tongguan_rules::Fact;
use tongguan_vocabulary::is_placeholder_vin;

use crate::cars::history::{UNREAD_COLUMN, stated_set_members, synchronise_police_status_fields};
use crate::cars::row::CarRow;
use crate::notes::ListNotes;
use crate::quotes::in_quotes;
use crate::values::cell::Cell;
use crate::values::fields::can_block_export;
use crate::values::value::Value;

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

    /// The rows of earlier blocks are answered already, so a new restriction for one of their VINs needs the user.
    pub(super) fn warn_of_late_restrictions(&self, rows: &[CarRow], notes: &mut ListNotes) {
        for row in rows
            .iter()
            .filter(|row| row.cells.iter().any(affirms_restriction))
        {
            let known = self
                .restrictions
                .get(row.vin())
                .map_or(&[][..], Vec::as_slice);
            if let Some(earlier) = self.vins.lines.get(row.vin())
                && row
                    .cells
                    .iter()
                    .any(|cell| affirms_restriction(cell) && !known.contains(cell))
            {
                notes.ask(&format!("late {}", row.vin()), |language| {
                    text!(
                        language,
                        "lists-question-late-restriction",
                        line = row.line,
                        earlier = *earlier
                    )
                });
            }
        }
    }

    /// Gives each row the restrictions that any of these rows, or an earlier one, states for its VIN.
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
