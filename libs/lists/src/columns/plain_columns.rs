//! Corrects what headings say by what anybody sees in the values of a column.

use tongguan_language::text;
use tongguan_vocabulary::latin_and_chinese_names_of_make;

use super::column_guess::{Certainty, ColumnGuess, guess_column};
use super::{Column, ColumnLookup, Columns, lenient};
use crate::columns::heading::{
    find_currency_in_heading, find_unit, find_unit_in_heading, heading_has_stem,
};
use crate::formats::records::Record;
use crate::notes::ListNotes;
use crate::quotes::in_quotes;
use crate::values::fields::{HeadingConfidence, can_block_export};
use crate::values::kind::FieldKind;
use crate::values::makes::find_make;
use crate::values::money::PRICE;
use crate::values::spelling::normalize;
use crate::values::wording::field_label;
use crate::values::words::SALE_STATES;

/// Fields whose headings are everyday words, which sites also use for other things.
const LOOSELY_NAMED_FIELDS: [&str; 2] = ["category", "colour"];

/// Words with which a shop promotes a car, as [`normalize`] writes them.
const SHOP_LABELS: &str = "bestseller|bestsellers|bestselling|featured|popular|hot|hotsale|hotdeal|newarrival|newarrivals|recommended|specialoffer|sale|\
    热销|热卖|推荐|特价|精品|хит|хитпродаж|акция|новинка|популярное";

impl Columns {
    /// Leaves out each column of words that has no value of the field which its heading names, such as `category: "used"`.
    pub(super) fn leave_out_columns_of_other_kinds(&mut self, records: &[Record]) {
        for column in std::mem::take(&mut self.recognised) {
            if column.is_of_other_kind(records) {
                self.unknown
                    .push((column.index, column.heading.to_string()));
            } else {
                self.recognised.push(column);
            }
        }
    }

    /// True if the values of a column name cars, so that the list can be read without any known heading.
    pub(crate) fn values_name_cars(&self, records: &[Record]) -> bool {
        self.unknown
            .iter()
            .filter_map(|(index, heading)| guess_column(heading, records, *index))
            .any(|guess| guess.certainty == Certainty::Evident && guess.field == "title")
    }

    /// True if most titles in a column name another make than the column of makes.
    fn names_other_makes(&self, index: usize, records: &[Record]) -> bool {
        let Some(makes) = self.column_for_field("brand") else {
            return false;
        };
        let make_of = |text| find_make(text).and_then(latin_and_chinese_names_of_make);
        let differing = records
            .iter()
            .filter_map(|record| make_of(record.get(makes.index)).zip(make_of(record.get(index))))
            .filter(|(stated, named)| stated != named);

        2 * differing.count() > records.len()
    }

    /// Reads each column that is left out although it plainly has a field which the list lacks, and says so.
    pub(crate) fn read_plain_columns(
        &mut self,

        lookup: ColumnLookup,
        records: &[Record],
        notes: &mut ListNotes,
    ) {
        self.guess_new_columns(records);
        let plain: Vec<(usize, String, ColumnGuess)> = self
            .unknown
            .iter()
            .filter(|(_, heading)| !lookup.options.names_column(heading))
            .filter_map(|(index, heading)| {
                Some((
                    *index,
                    heading.clone(),
                    self.find_guess(*index)
                        .filter(|guess| guess.certainty > Certainty::Likely)?,
                ))
            })
            .collect();

        for (
            index,
            heading,
            ColumnGuess {
                field, certainty, ..
            },
        ) in &plain
        {
            // Of several titles, the first counts.
            let has_rival = if *field == "title" {
                self.states("model") || self.names_other_makes(*index, records)
            } else {
                plain.iter().any(|(other, _, guess)| {
                    other != index && guess.field == *field && !is_octane(guess)
                })
            };
            let column = lookup
                .find_column(*index, field)
                .ok()
                .filter(|_| !has_rival && !self.states(field));
            let Some(mut column) = column else { continue };

            column.heading = heading.as_str().into();
            column.is_optional = true;
            if *field == PRICE {
                let is_in_dollars = heading_has_stem(heading, "fob|cif|cfr")
                    && find_currency_in_heading(heading).is_none();
                column.format.unit =
                    find_unit_in_heading(column.kind, heading)
                        .or(find_unit(column.kind, "usd").filter(|_| is_in_dollars));
                column.doubt_bare_numbers();
            }
            self.unknown.retain(|(unknown, _)| unknown != index);
            self.recognised.push(column);

            let language = notes.language;
            let (quoted, field) = (in_quotes(heading, language), field_label(field, language));
            let setting = notes.setting("column", &format!("{heading}=ignore"));
            let note = match certainty {
                Certainty::Named => text!(
                    language,
                    "lists-note-read-by-heading",
                    heading = quoted,
                    field = field,
                    setting = setting
                ),
                _ => text!(
                    language,
                    "lists-note-read-by-values",
                    heading = quoted,
                    field = field,
                    setting = setting
                ),
            };
            notes.add(&format!("{heading} plain"), note);
        }
    }
}

impl Column {
    /// One unknown word may be a mistake, and an unknown word under a clear heading may be a value that decides an answer.
    fn is_of_other_kind(&self, records: &[Record]) -> bool {
        let has_words = matches!(
            self.kind,
            FieldKind::Word(_) | FieldKind::Letters(_) | FieldKind::Fact(_)
        );
        if !has_words || self.confidence == HeadingConfidence::Stated {
            return false;
        }

        let is_readable = |text: &String| {
            lenient::is_readable(self, text) || lenient::is_commercial_use(self, text)
        };
        let mut cells = Vec::new();
        for text in self.non_blank_cells(records) {
            if is_readable(&text) {
                return false;
            }
            cells.push(text);
        }

        let are_sale_states = cells.iter().map(|text| normalize(text)).all(|word| {
            SALE_STATES.contains(&word) || SHOP_LABELS.split('|').any(|label| label == word)
        });
        let is_loosely_named =
            LOOSELY_NAMED_FIELDS.contains(&&*self.field) && self.heading.is_ascii();
        !cells.is_empty()
            && (are_sale_states && !can_block_export(&self.field)
                || is_loosely_named && cells.len() > 1)
    }
}

/// A grade such as 92号 shows the fuel, but yields to a column that can also name a hybrid.
fn is_octane(guess: &ColumnGuess) -> bool {
    guess.field == "fuel"
        && guess
            .example
            .split(|letter: char| !letter.is_ascii_digit())
            .any(|digits| matches!(digits.parse(), Ok(80..=102)))
}
