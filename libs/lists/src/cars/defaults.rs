//! Values that a file or a caller states once for all cars.

use tongguan_language::{Language, text};
use tongguan_rules::Fact;

use crate::cars::draft::{RowDraft, StatedAmount};
use crate::cars::history::StatedRestrictions;
use crate::cars::row::{CarRow, CellFault};
use crate::columns::options::StatedDefault;
use crate::columns::plan::ReadPlan;
use crate::notes::ListNotes;
use crate::values::cell::Cell;
use crate::values::wording::{describe_value, field_label};
use crate::values::written::clean_cell;

/// Values for all cars: from above the headings, from another sheet, or from the caller.
#[derive(Debug, Clone, Default)]
pub(crate) struct ListDefault {
    pub(crate) cells: Vec<Cell>,
    pub(crate) amounts: Vec<StatedAmount>,
    pub(crate) history: StatedRestrictions,
    /// The value as it was written.
    pub(crate) text: String,
    /// Why the value cannot be read.
    pub(crate) fault: Option<CellFault>,
}

impl ListDefault {
    /// Parses a value that is stated for all cars, by reading it like the only cell of a row.
    pub(crate) fn read(
        plan: ReadPlan,
        stated_default: &StatedDefault,
        notes: &mut ListNotes,
    ) -> Self {
        let mut draft = RowDraft::new(plan, CarRow::default(), notes);
        draft.read_cell(&stated_default.column, &clean_cell(&stated_default.text));

        let RowDraft {
            row,
            related,
            history,
            amounts,
            ..
        } = draft;
        let related = related.into_iter().map(|related| related.cell);
        Self {
            cells: row.cells.into_iter().chain(related).collect(),
            amounts,
            history,
            text: stated_default.text.clone(),
            fault: row.faults.into_iter().chain(row.warnings).next(),
        }
    }
}

/// The note that a value holds for all cars. A field that an option names by its code gets its label.
pub(crate) fn describe_default(stated: &StatedDefault, language: Language) -> String {
    let StatedDefault { line, column, text } = stated;
    let fact = Fact::from_name(&column.heading);
    let is_code = *line == 0
        && column.heading.is_ascii()
        && (fact.is_some() || language != Language::English);

    let heading = if is_code {
        field_label(&column.field, language)
    } else {
        column.heading.to_string()
    };
    let value = match fact {
        Some(fact) => describe_value(fact, &text.as_str().into(), language),
        None => text.clone(),
    };
    text!(
        language,
        "lists-note-value-for-all-cars",
        heading = heading,
        text = value
    )
}
