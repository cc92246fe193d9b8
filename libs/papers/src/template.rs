//! The format of templates: a title and a list of blocks, whose texts have placeholders.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::text::Text;

/// The lists that a table can show.
pub(crate) const LISTS: [&str; 6] = [
    "cars",
    "cars_with_findings",
    "met_rules",
    "open_rules",
    "carrier_requirements",
    "items",
];

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Template {
    pub(crate) title: Text,
    /// True if Russian can take the place of English.
    #[serde(default)]
    pub(crate) russian: bool,
    /// True for a paper that is read abroad: English or Russian comes before the Chinese, and stands alone in the rows of tables.
    #[serde(default)]
    pub(crate) translation_first: bool,
    /// True if the paper is also offered as a workbook.
    #[serde(default)]
    pub(crate) workbook: bool,
    #[serde(default)]
    pub(crate) landscape: bool,
    pub(crate) letterhead: Option<Letterhead>,
    pub(crate) blocks: Vec<TemplateBlock>,
}

/// The issuer's name and address above the title.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Letterhead {
    pub(crate) name: Text,
    pub(crate) details: Text,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum TemplateBlock {
    Heading(Text),
    Paragraph(Text),
    /// A paragraph that stands out.
    Warning(Text),
    /// Labelled values, two in a row.
    Fields(Vec<Field>),
    Table(Table),
    /// The photographs under this heading.
    Photographs(Text),
    /// Labelled values at the right, with room for the seal.
    Signature(Vec<Field>),
    /// Parties beside each other, each with room for its seal.
    Seals(Vec<Field>),
    Clauses(Clauses),
    NewPage,
}

/// A long text under a heading. Each of its lines is a paragraph, followed by its translation.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Clauses {
    pub(crate) heading: Text,
    pub(crate) text: Text,
}

/// A labelled value, or a column of a table.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Field {
    /// Without a label, the field has that of its first value.
    pub(crate) label: Option<Text>,
    pub(crate) value: Text,
    /// Printed if a value is missing. The paper then does not lack it.
    pub(crate) otherwise: Option<Text>,
    /// True if the field takes a whole row.
    #[serde(default)]
    pub(crate) wide: bool,
    /// The last cell of a column.
    pub(crate) total: Option<Text>,
    /// Prints a choice as its stored value instead of its label, or as the text that this map has for the value.
    pub(crate) codes: Option<BTreeMap<String, Text>>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Table {
    /// One of [`LISTS`].
    pub(crate) rows: String,
    pub(crate) columns: Vec<Field>,
    /// Printed in place of a table without rows.
    pub(crate) if_empty: Option<Text>,
}

impl Template {
    /// Every text that can have placeholders.
    pub(crate) fn texts_with_placeholders(&self) -> impl Iterator<Item = &Text> {
        let in_letterhead = self.letterhead.iter().flat_map(Letterhead::texts);
        in_letterhead.chain(
            self.blocks
                .iter()
                .flat_map(TemplateBlock::texts_with_placeholders),
        )
    }
}

impl Letterhead {
    pub(crate) fn texts(&self) -> [&Text; 2] {
        [&self.name, &self.details]
    }
}

impl Field {
    /// Every text that can have placeholders.
    pub(crate) fn texts_with_placeholders(&self) -> impl Iterator<Item = &Text> {
        std::iter::once(&self.value)
            .chain(&self.label)
            .chain(&self.otherwise)
            .chain(&self.total)
    }
}

impl TemplateBlock {
    /// Every text that can have placeholders.
    pub(crate) fn texts_with_placeholders(&self) -> Vec<&Text> {
        match self {
            Self::Heading(text)
            | Self::Paragraph(text)
            | Self::Warning(text)
            | Self::Photographs(text) => vec![text],
            Self::Clauses(clauses) => vec![&clauses.heading, &clauses.text],
            Self::Fields(fields) | Self::Signature(fields) | Self::Seals(fields) => fields
                .iter()
                .flat_map(Field::texts_with_placeholders)
                .collect(),
            Self::Table(table) => table
                .columns
                .iter()
                .flat_map(Field::texts_with_placeholders)
                .chain(&table.if_empty)
                .collect(),
            Self::NewPage => Vec::new(),
        }
    }
}
