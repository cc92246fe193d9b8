//! Reads the settings of a caller, and refuses those that cannot be right for any file.

use tongguan_language::{Language, text};
use tongguan_text::Encoding;

use crate::cars::defaults::ListDefault;
use crate::columns::options::{ColumnMapping, ColumnUnit, Options, StatedDefault};
use crate::columns::plan::ReadPlan;
use crate::columns::{Column, ColumnLookup};
use crate::notes::ListNotes;
use crate::quotes::in_quotes;
use crate::values::fields::HeadingConfidence;
use crate::values::spelling::normalize;

impl Options {
    /// The names of the settings.
    pub const NAMES: [&str; 6] = ["key", "column", "unit", "default", "sheets", "encoding"];

    /// Reads settings from pairs of a name and a value. The error lists every wrong setting.
    pub fn parse<N: AsRef<str>, V: AsRef<str>>(
        pairs: impl IntoIterator<Item = (N, V)>,
        language: Option<Language>,
    ) -> Result<Self, Vec<String>> {
        let mut options = Self {
            language,
            ..Self::default()
        };

        let mut problems = Vec::new();
        for (name, value) in pairs {
            let name = name.as_ref().trim();
            let value = value.as_ref().trim().replace('＝', "=");
            if let Err(problem) = options.apply_setting(name, &value) {
                problems.push(format!("{name} {value}: {problem}"));
            }
        }

        if problems.is_empty() {
            Ok(options)
        } else {
            Err(problems)
        }
    }

    /// Reads one setting a line, such as `unit 表显里程=万公里`.
    pub fn parse_lines(text: &str, language: Option<Language>) -> Result<Self, Vec<String>> {
        let pairs = text
            .lines()
            .map(|line| line.trim().trim_start_matches('-'))
            .filter(|line| !line.is_empty())
            .map(|line| line.split_once(char::is_whitespace).unwrap_or((line, "")));
        Self::parse(pairs, language)
    }

    /// Applies one setting, such as `unit` with the value `mileage=miles`. The error says what is wrong with it.
    fn apply_setting(&mut self, name: &str, value: &str) -> Result<(), String> {
        let language = self.language.unwrap_or_default();
        let syntax_hint =
            |example: &str| text!(language, "lists-setting-syntax", example = example);

        match name {
            // An empty field of a form states nothing.
            _ if value.is_empty() && Self::NAMES.contains(&name) => {}
            "key" => self.key = Some(value.to_owned()),
            "sheets" if value.eq_ignore_ascii_case("all") => self.reads_all_sheets = true,
            "sheets" => return Err(syntax_hint("sheets all")),
            "encoding" => {
                let encoding = Encoding::for_label_no_replacement(value.as_bytes());
                self.encoding = Some(
                    encoding.ok_or_else(|| syntax_hint("encoding GBK | windows-1251 | UTF-8"))?,
                );
            }
            "column" => {
                let (heading, target) = trim_non_empty_pair(value.rsplit_once('='))
                    .ok_or_else(|| syntax_hint("column HEADING=FIELD"))?;
                let is_ignored =
                    ["ignore", "忽略", "пропустить"].contains(&normalize(target).as_str());
                let target = (!is_ignored).then(|| find_target_column(target, language));
                self.mappings.push(ColumnMapping {
                    heading: heading.to_owned(),
                    normalized_heading: normalize(heading),
                    target: target.transpose()?,
                });
            }
            "unit" => {
                let (heading, unit) = trim_non_empty_pair(value.rsplit_once('='))
                    .ok_or_else(|| syntax_hint("unit HEADING=UNIT"))?;
                self.units.push(ColumnUnit {
                    heading: heading.to_owned(),
                    unit: unit.to_owned(),
                });
            }
            "default" => {
                let (field, text) = trim_non_empty_pair(value.split_once('='))
                    .ok_or_else(|| syntax_hint("default FIELD=VALUE"))?;
                self.defaults.push(read_default(field, text, language)?);
            }
            _ => return Err(syntax_hint(&Self::NAMES.join(" | "))),
        }
        Ok(())
    }
}

/// Trims the two sides of `left=right`; `None` if one is empty.
fn trim_non_empty_pair<'a>(sides: Option<(&'a str, &'a str)>) -> Option<(&'a str, &'a str)> {
    let (left, right) = sides?;
    let left = left.trim();
    let right = right.trim();
    (!left.is_empty() && !right.is_empty()).then_some((left, right))
}

/// The column for the name of a field or of a fact, or for any known heading.
fn find_target_column(name: &str, language: Language) -> Result<Column, String> {
    let options = Options::default();
    let mut column = ColumnLookup::new(ReadPlan::LISTINGS, &options)
        .find_column(0, name)
        .map_err(|_| {
            let examples = "vin, title, brand, model, first_registered, odometer, fuel, category, price, remarks, ignore";
            text!(language, "lists-setting-unknown-field", name = in_quotes(name, language), examples = examples)
        })?;
    column.confidence = HeadingConfidence::Stated;
    Ok(column)
}

/// Reads the setting `default FIELD=VALUE`, and refuses a value that the field cannot have.
fn read_default(field: &str, text: &str, language: Language) -> Result<StatedDefault, String> {
    let statement = StatedDefault {
        line: 0,
        column: find_target_column(field, language)?,
        text: text.to_owned(),
    };
    if matches!(&*statement.column.field, "vin" | "key" | "title") {
        let problem = text!(language, "lists-setting-no-default");
        return Err(problem.to_owned());
    }

    let mut notes = ListNotes::new(language);
    match ListDefault::read(ReadPlan::LISTINGS, &statement, &mut notes).fault {
        Some(fault) => Err(fault.to_string()),
        None => Ok(statement),
    }
}
