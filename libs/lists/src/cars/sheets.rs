//! Reads several sheets as one list. Each keeps its own columns and units; their cells are shown under common headings.

use std::collections::VecDeque;

use tongguan_language::text;
use tongguan_vocabulary::is_placeholder_vin;

use crate::cars::list::{ColumnMeaning, List};
use crate::cars::row::CarRow;
use crate::error::ListError;
use crate::limits::MAX_COLUMNS;
use crate::values::value::Value;

pub(crate) struct JoinedSheets {
    /// The headings of all sheets, and last one for the name of the sheet.
    pub(crate) headings: Vec<String>,
    /// The meanings of the columns that the first sheet lacks.
    pub(crate) added_meanings: Vec<ColumnMeaning>,
    first: SheetLayout,
    later: VecDeque<(SheetLayout, List)>,
}

impl JoinedSheets {
    pub(super) fn into_later_lists(self) -> impl Iterator<Item = List> {
        self.later.into_iter().map(|(_, list)| list)
    }
}

struct SheetLayout {
    name: String,
    /// The position of each of its columns among the common headings.
    positions: Vec<usize>,
}

impl SheetLayout {
    /// Adds the headings of a sheet to the `common` ones, unless they are there.
    fn new(name: String, headings: &[String], common: &mut Vec<String>) -> Self {
        let mut positions = Vec::new();
        for heading in headings {
            let known = (0..common.len())
                .find(|index| common[*index] == *heading && !positions.contains(index));
            positions.push(known.unwrap_or(common.len()));
            if known.is_none() {
                common.push(heading.clone());
            }
        }
        Self { name, positions }
    }

    fn place_row(&self, mut row: CarRow, width: usize) -> CarRow {
        let mut cells = vec![String::new(); width];
        for (position, text) in self.positions.iter().zip(row.written) {
            cells[*position] = text;
        }
        cells[width - 1].clone_from(&self.name);
        row.written = cells;

        // The line alone does not tell the cars of two sheets apart.
        if row.get("key").is_none() && (row.vin().is_empty() || is_placeholder_vin(row.vin())) {
            row.set("key", Value::Text(format!("{}!{}", self.name, row.line)));
        }
        for fault in row.faults.iter_mut().chain(&mut row.warnings) {
            fault.reason = format!("{} ({})", fault.reason, self.name);
        }
        row
    }
}

impl List {
    /// Continues the list of the sheet `name` with those of other sheets.
    pub(super) fn append_sheets(
        &mut self,
        name: String,
        others: Vec<(String, Self)>,
    ) -> Result<(), ListError> {
        let mut headings = Vec::new();
        let first = SheetLayout::new(name, self.headings(), &mut headings);
        let mut added_meanings = Vec::new();
        let mut later = VecDeque::new();

        for (name, list) in others {
            let known_columns = headings.len();
            let layout = SheetLayout::new(name, list.headings(), &mut headings);
            if headings.len() >= MAX_COLUMNS {
                return Err(ListError::Wide);
            }
            added_meanings.extend(list.column_meanings().filter_map(|meaning| {
                let index = *layout.positions.get(meaning.index)?;
                (index >= known_columns).then_some(ColumnMeaning { index, ..meaning })
            }));
            self.lines += list.lines;
            later.push_back((layout, list));
        }

        headings.push(text!(self.language(), "lists-place-sheet").to_owned());
        self.sheets = Some(JoinedSheets {
            headings,
            added_meanings,
            first,
            later,
        });
        Ok(())
    }

    pub(super) fn next_car_of_any_sheet(&mut self) -> Result<Option<CarRow>, ListError> {
        let own_row = self.next_car()?;
        let Some(sheets) = &mut self.sheets else {
            return Ok(own_row);
        };
        let width = sheets.headings.len();
        if let Some(row) = own_row {
            return Ok(Some(sheets.first.place_row(row, width)));
        }

        while let Some((layout, list)) = sheets.later.front_mut() {
            if let Some(row) = list.next_car()? {
                return Ok(Some(layout.place_row(row, width)));
            }
            self.notes
                .append_sheet(&layout.name, std::mem::take(&mut list.notes));
            sheets.later.pop_front();
        }
        Ok(None)
    }
}
