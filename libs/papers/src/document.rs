//! A filled template: what the PDF and the workbook show. The names of its fields are part of the stored format of a
//! [`FinishedPaper`](crate::FinishedPaper).

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::record::Photograph;
use crate::template::Letterhead;
use crate::text::{Languages, Text};

/// A template with all values filled in, ready to be written as a PDF or a workbook.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct FilledDocument {
    pub(crate) title: Text,
    pub(crate) letterhead: Option<Letterhead>,
    pub(crate) is_landscape: bool,
    pub(crate) parts: Vec<DocumentPart>,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) enum DocumentPart {
    Heading(Text),
    Paragraph(Text),
    Warning(Text),
    Fields(Vec<FilledField>),
    Table(FilledTable),
    /// Only inspection reports have photographs, and no copy of them is stored.
    #[serde(skip)]
    Photographs(Arc<[Photograph]>),
    Signature(Vec<FilledField>),
    Seals(Vec<FilledField>),
    NewPage,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct FilledField {
    pub(crate) label: Text,
    pub(crate) value: Text,
    pub(crate) is_wide: bool,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct FilledTable {
    pub(crate) columns: Vec<FilledColumn>,
    pub(crate) row_count: usize,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct FilledColumn {
    pub(crate) label: Text,
    pub(crate) cells: Vec<Text>,
    /// The cell in the row of totals; empty if the column has none.
    pub(crate) total: Text,
    pub(crate) is_numeric: bool,
}

impl FilledTable {
    pub(crate) fn has_totals(&self) -> bool {
        self.columns.iter().any(|column| !column.total.is_empty())
    }

    /// The texts of the last row. Its first cell has the label, unless that column has a total of its own.
    pub(crate) fn totals_row(&self, label: &Text) -> Vec<Text> {
        let mut totals: Vec<Text> = self
            .columns
            .iter()
            .map(|column| column.total.clone())
            .collect();
        if let Some(first) = totals.first_mut()
            && first.is_empty()
            && self.has_totals()
        {
            first.clone_from(label);
        }
        totals
    }
}

/// The lines that every page of a paper carries.
pub(crate) struct PageNotices {
    /// Says that the paper is a draft, or that it needs its seal; `None` if it is issued.
    pub(crate) status: Option<Text>,
    /// Says that the data is simulated, if it is.
    pub(crate) simulated: Option<Text>,
    /// The paper's number and revision, and the labelled print number, as far as it has them.
    pub(crate) numbers: Vec<String>,
}

impl FilledDocument {
    /// Leaves only the first language in the values of fields.
    pub(crate) fn drop_second_language_from_fields(&mut self, languages: Languages) {
        for part in &mut self.parts {
            if let DocumentPart::Fields(fields) = part {
                for field in fields {
                    field.value = languages.in_order(&field.value).0.into();
                }
            }
        }
    }

    /// Leaves only the first language in the rows of tables.
    pub(crate) fn drop_second_language_from_rows(&mut self, languages: Languages) {
        for part in &mut self.parts {
            if let DocumentPart::Table(table) = part {
                for cell in table
                    .columns
                    .iter_mut()
                    .flat_map(|column| &mut column.cells)
                {
                    *cell = languages.in_order(cell).0.into();
                }
            }
        }
    }

    /// Every text of the paper, in the order of the template.
    pub(crate) fn all_texts(&self) -> Vec<&Text> {
        let mut texts = vec![&self.title];
        texts.extend(self.letterhead.iter().flat_map(Letterhead::texts));
        for part in &self.parts {
            match part {
                DocumentPart::Heading(text)
                | DocumentPart::Paragraph(text)
                | DocumentPart::Warning(text) => {
                    texts.push(text);
                }
                DocumentPart::Fields(fields)
                | DocumentPart::Signature(fields)
                | DocumentPart::Seals(fields) => {
                    texts.extend(fields.iter().flat_map(|field| [&field.label, &field.value]));
                }
                DocumentPart::Table(table) => {
                    for column in &table.columns {
                        texts.push(&column.label);
                        texts.extend(&column.cells);
                        texts.push(&column.total);
                    }
                }
                DocumentPart::Photographs(photographs) => {
                    texts.extend(photographs.iter().map(|photograph| &photograph.caption));
                }
                DocumentPart::NewPage => {}
            }
        }
        texts
    }
}
