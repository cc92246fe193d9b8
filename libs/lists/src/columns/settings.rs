//! Applies the caller's settings to the columns, and proposes settings that the file lacks.

use tongguan_language::{Language, text};
use tongguan_rules::Fact;

use super::{Column, ColumnLookup, Columns};
use crate::columns::options::ColumnUnit;
use crate::columns::{heading, proposals};
use crate::error::ListError;
use crate::formats::records::Record;
use crate::proposed_setting::ProposedSetting;
use crate::values::cell_error::CellError;
use crate::values::kind::FieldKind;
use crate::values::spelling::normalize;

impl Columns {
    /// Applies the caller's key and units. Fails if a setting names no column of the file.
    pub(crate) fn apply_settings(
        &mut self,
        lookup: ColumnLookup,
        language: Language,
    ) -> Result<(), ListError> {
        let options = lookup.options;
        let mut problems: Vec<String> = options
            .mappings
            .iter()
            .filter(|mapping| self.index_of_heading(&mapping.heading).is_none())
            .map(|mapping| self.describe_unknown_column("column", &mapping.heading, language))
            .collect();

        self.set_aside = self
            .unknown
            .iter()
            .filter(|(_, heading)| options.names_column(heading))
            .map(|(index, _)| *index)
            .collect();

        if let Some(heading) = &options.key {
            match self.index_of_heading(heading) {
                Some(index) => self.set_key_column(index),
                None => problems.push(self.describe_unknown_column("key", heading, language)),
            }
        }

        for setting in &options.units {
            problems.extend(self.apply_unit(setting, lookup, language).err());
        }

        if problems.is_empty() {
            Ok(())
        } else {
            Err(ListError::Options { problems })
        }
    }

    /// The position of the column with this heading, without regard to case and punctuation.
    fn index_of_heading(&self, heading: &str) -> Option<usize> {
        let heading = normalize(heading);
        self.written
            .iter()
            .position(|written| normalize(written) == heading)
    }

    /// The error message for a setting that names no column of the file, with the headings that the file has.
    fn describe_unknown_column(&self, setting: &str, heading: &str, language: Language) -> String {
        const MAX_LISTED_HEADINGS: usize = 60;

        let headings = self.written[..self.written.len().min(MAX_LISTED_HEADINGS)].join(", ");
        text!(
            language,
            "lists-setting-unknown-column",
            name = setting,
            heading = heading,
            headings = headings
        )
    }

    /// Makes this column the only one that identifies the cars.
    fn set_key_column(&mut self, index: usize) {
        self.unknown.retain(|(unknown, _)| *unknown != index);
        self.recognised.retain(|column| &*column.field != "key");
        self.recognised.push(Column {
            is_optional: true,
            ..Column::new(index, &self.written[index], "key", FieldKind::Text)
        });
    }

    /// The position in `recognised` of the column that a setting names. The name is a heading of the file or, if the file has
    /// no such heading, any other name of the column's field: "odometer" finds a column headed "Mileage".
    fn position_of_named_column(&self, name: &str, lookup: ColumnLookup) -> Option<usize> {
        let mut columns = self.recognised.iter();
        if let Some(index) = self.index_of_heading(name) {
            return columns.position(|column| column.index == index);
        }

        // Only the field is needed, so the column index does not matter.
        let field = lookup.find_column(0, name).ok()?.field;
        columns.position(|column| column.field == field)
    }

    /// Applies a setting such as `unit Mileage=miles`: finds the column that it names, and sets the unit of its numbers.
    /// The error is a message for the user: no such column, or a unit that the column cannot have.
    fn apply_unit(
        &mut self,
        setting: &ColumnUnit,
        lookup: ColumnLookup,
        language: Language,
    ) -> Result<(), String> {
        let ColumnUnit { heading, unit } = setting;
        let Some(position) = self.position_of_named_column(heading, lookup) else {
            return Err(self.describe_unknown_column("unit", heading, language));
        };

        let column = &mut self.recognised[position];
        column.format.unit = heading::find_unit(column.kind, &normalize(unit));
        column.format.is_unit_set = true;
        if column.format.unit.is_some() {
            return Ok(());
        }

        // Either the column's numbers have other units, or it holds no numbers at all.
        let error = match column.kind.quantity() {
            Some(quantity) => CellError::UnknownUnit { quantity },
            None => CellError::NoNumber { whole: false },
        };
        Err(format!(
            "unit {heading}={unit}: {}",
            error.describe(language)
        ))
    }

    /// Proposes a key and a default that the list lacks.
    pub(crate) fn propose_key_and_defaults(
        &self,
        records: &[Record],
        language: Language,
    ) -> Vec<ProposedSetting> {
        let lacks = |fields: &[&str]| {
            fields
                .iter()
                .all(|field| self.column_for_field(field).is_none())
        };
        let mut proposals = Vec::new();

        let key_column = self
            .unknown
            .iter()
            .find(|(index, heading)| proposals::looks_like_key_column(heading, records, *index));
        if lacks(&["key", "vin"])
            && let Some((_, heading)) = key_column
        {
            proposals.push(ProposedSetting::use_as_key(heading, language));
        }
        if lacks(&["category", "vehicle_type", Fact::Body.name()])
            && !proposals::names_commercial_vehicles(records)
        {
            proposals.push(ProposedSetting::default_to_passenger_cars(language));
        }
        proposals
    }
}
