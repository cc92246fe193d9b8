//! Controls as a table: one row for each thing that the form is about.

use super::{Control, Form, Section};
use crate::address::Url;

/// What a row is about.
#[derive(Debug, Clone)]
pub(crate) struct GridRow {
    pub(crate) name: String,
    /// A number that tells rows of the same name apart, such as a VIN; may be empty.
    pub(crate) code: String,
    /// The address and the name of the file from which the row is filled in.
    pub(crate) file: Option<(Url, String)>,
}

/// One question, with a control for each row that is asked.
#[derive(Debug, Clone)]
pub(crate) struct GridColumn {
    pub(crate) label: String,
    pub(crate) hint: String,
    pub(crate) cells: Vec<Option<Control>>,
}

/// Where the controls of a section stand.
#[derive(Debug, Clone)]
pub(super) struct Grid {
    /// The label and the hint of each column.
    pub(super) headings: Vec<(String, String)>,
    /// Each row, with the position among the section's controls of what stands in each column.
    rows: Vec<(GridRow, Vec<Option<usize>>)>,
}

impl Grid {
    /// Each row, with the label of each column and its control.
    pub(super) fn rows<'a>(&'a self, controls: &'a [Control]) -> Vec<(&'a GridRow, Vec<Cell<'a>>)> {
        let cells = |positions: &[Option<usize>]| {
            let columns = self.headings.iter().zip(positions);
            columns
                .map(|((label, _), position)| {
                    (
                        label.as_str(),
                        position.and_then(|position| controls.get(position)),
                    )
                })
                .collect()
        };
        self.rows
            .iter()
            .map(|(row, positions)| (row, cells(positions)))
            .collect()
    }
}

type Cell<'a> = (&'a str, Option<&'a Control>);

impl Form {
    /// Adds a table, without the rows that have no control. The label of each control names its column and its row.
    pub(crate) fn grid_section(
        mut self,
        title: &str,
        rows: &[GridRow],
        mut columns: Vec<GridColumn>,
        is_folded: bool,
    ) -> Self {
        let mut controls = Vec::new();
        let mut placed_rows = Vec::new();

        for (index, row) in rows.iter().enumerate() {
            let mut positions = Vec::new();
            for column in &mut columns {
                let cell = column.cells.get_mut(index).and_then(Option::take);
                positions.push(cell.is_some().then_some(controls.len()));

                let label = format!("{} · {} {}", column.label, row.name, row.code);
                controls.extend(cell.map(|control| Control {
                    label: label.trim_end().to_owned(),
                    ..control
                }));
            }
            if positions.iter().any(Option::is_some) {
                placed_rows.push((row.clone(), positions));
            }
        }

        if !controls.is_empty() {
            let headings = columns
                .into_iter()
                .map(|column| (column.label, column.hint))
                .collect();
            self.sections.push(Section {
                title: title.to_owned(),
                controls,
                is_folded,
                grid: Some(Grid {
                    headings,
                    rows: placed_rows,
                }),
            });
        }
        self
    }
}
