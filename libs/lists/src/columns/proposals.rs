//! Proposes settings for what a file leaves open. The caller decides, because a wrong guess would give wrong answers.

use std::collections::HashSet;
use std::sync::LazyLock;

use tongguan_language::{Language, text};

use crate::columns::column_guess::guess_column;
use crate::columns::heading::heading_has_stem;
use crate::formats::records::Record;
use crate::proposed_setting::ProposedSetting;
use crate::quotes::in_quotes;
use crate::values::money::PRICE;
use crate::values::phrases::{PhraseMatcher, normalise_case};
use crate::values::spelling::normalize;
use crate::values::wording::field_label;

/// Stems of headings whose identifiers are not those of cars.
const OTHER_IDENTIFIERS: &str = "dealer|seller|shop|user|owner|city|region|brand|make|mark|model|series|spec|photo|image|phone|商家|店|用户|телефон";

/// The field that most cells of a column look like, whatever its heading.
pub(crate) fn guess_field_of_column(
    records: &[Record],
    column_index: usize,
) -> Option<&'static str> {
    guess_column("", records, column_index).map(|guess| guess.field)
}

/// True if a cell names a truck, a bus or a trailer, so that not all are passenger cars.
pub(crate) fn names_commercial_vehicles(records: &[Record]) -> bool {
    static WORDS: LazyLock<PhraseMatcher<()>> = LazyLock::new(|| {
        PhraseMatcher::new([(
            (),
            "货车|卡车|皮卡|轻卡|重卡|牵引车|自卸|挂车|大巴|中巴|truck|pickup|lorry|tipper|bus|minibus|semi-trailer|грузов*|самосвал*|тягач*|пикап*|автобус*|полуприцеп*",
        )])
    });

    records
        .iter()
        .flat_map(Record::cells)
        .any(|text| !WORDS.find(&normalise_case(text)).is_empty())
}

/// True if a column is named like an identifier and its cells differ.
pub(crate) fn looks_like_key_column(
    heading: &str,
    records: &[Record],
    column_index: usize,
) -> bool {
    let name = normalize(heading);
    let is_named = ["id", "编号", "номер"]
        .iter()
        .any(|end| name.ends_with(end));

    let mut seen = HashSet::new();
    is_named
        && !heading_has_stem(heading, OTHER_IDENTIFIERS)
        && records
            .iter()
            .map(|record| record.get(column_index))
            .all(|text| !text.is_empty() && seen.insert(text))
}

impl ProposedSetting {
    /// True if the setting reads a column as this fact, or gives the column of this fact its unit.
    pub fn gives_fact(&self, fact: &str) -> bool {
        match (self.name, self.value.rsplit_once('=')) {
            ("column", Some((_, heading))) | ("unit", Some((heading, _))) => {
                super::field_of_heading(heading) == Some(fact)
            }
            _ => false,
        }
    }

    /// Proposes to read the column with this heading as `field`, and quotes one of its cells.
    pub(crate) fn map_column(
        heading: &str,
        field: &str,
        example: &str,
        language: Language,
    ) -> Self {
        let example: String = example.chars().take(40).collect();
        // The names of these two fields would also settle the unit and the currency.
        let target = match field {
            "power_kw" => "power",
            PRICE => "price",
            other => other,
        };
        Self {
            name: "column",
            value: format!("{heading}={target}"),
            reason: text!(
                language,
                "lists-proposal-column",
                example = in_quotes(&example, language),
                field = field_label(field, language)
            ),
        }
    }

    /// Proposes a unit for the numbers in the column with this heading.
    pub(crate) fn set_unit(heading: &str, unit: &str, language: Language) -> Self {
        Self {
            name: "unit",
            value: format!("{heading}={unit}"),
            reason: text!(
                language,
                "lists-proposal-unit",
                heading = in_quotes(heading, language),
                unit = unit
            ),
        }
    }

    /// Proposes the column with this heading as the key that identifies each car.
    pub(crate) fn use_as_key(heading: &str, language: Language) -> Self {
        Self {
            name: "key",
            value: heading.to_owned(),
            reason: text!(
                language,
                "lists-proposal-key",
                heading = in_quotes(heading, language)
            ),
        }
    }

    /// Proposes the default that all cars are passenger cars.
    pub(crate) fn default_to_passenger_cars(language: Language) -> Self {
        let reason = text!(language, "lists-proposal-passenger-cars");
        Self {
            name: "default",
            value: "category=M1".to_owned(),
            reason: reason.to_owned(),
        }
    }
}
