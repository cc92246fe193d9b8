//! Converts a cell to a value of its field's type.

use tongguan_language::{Language, text};
use tongguan_vocabulary::PartialDate;

use crate::values::cell_error::CellError;
use crate::values::date::{self, DateOrder};
use crate::values::fact_fields::parse_fact_from_words;
use crate::values::kind::FieldKind;
use crate::values::number;
use crate::values::spelling::normalize;
use crate::values::units::{BareUnit, DISTANCE, MILE, PLAIN, Quantity, Unit, UnitEvidence, VOLUME};
use crate::values::words::{
    COLOUR, NO, NO_RESTRICTION_WORDS, SALE_STATES, Words, YES, country_code_from_name,
};
use crate::values::written::{
    clean_cell, is_blank_value, parse_vin, reject_rounded_number, restore_document_number,
};

/// A smaller bare reading of an odometer may count thousands or ten thousands.
pub(crate) const MIN_SURE_DISTANCE: f64 = 300.0;
/// A column that counts thousands stays below this number, even for trucks.
pub(crate) const MAX_THOUSANDS_OF_DISTANCE: f64 = 1_000.0;

/// Value of a cell.
#[derive(Debug, Clone, PartialEq)]
pub enum Value {
    /// Text, or a code of the API without the prefix of its enum.
    Text(String),
    /// A number in the API's unit.
    Number(f64),
    /// Yes or no.
    Truth(bool),
    /// A day, a month or a year.
    Date(PartialDate),
    /// An odometer reading.
    Odometer {
        /// The reading.
        value: u32,
        /// True if it counts miles.
        miles: bool,
    },
    /// What is known about a set of the rule schema, such as the kinds of damage.
    Members(SetMembers),
}

impl Value {
    /// An odometer reading in kilometres; `None` for other values.
    pub(crate) fn kilometres(&self) -> Option<u32> {
        let Self::Odometer { value, miles } = self else {
            return None;
        };
        let factor = if *miles { MILE } else { 1.0 };
        Some((f64::from(*value) * factor).round() as u32)
    }
}

/// The words that are in a set, and those that are not.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct SetMembers {
    /// Words that are in the set.
    pub has: Vec<&'static str>,
    /// Words that are not in the set.
    pub not: Vec<&'static str>,
    /// True if no other word is in the set.
    pub is_complete: bool,
}

impl SetMembers {
    /// Records that a word is in the set, even if it was ruled out before.
    pub(crate) fn include(&mut self, word: &'static str) {
        self.not.retain(|excluded| *excluded != word);
        if !self.has.contains(&word) {
            self.has.push(word);
        }
    }

    /// Rules a word out, unless it is known to be in the set.
    pub(crate) fn exclude(&mut self, word: &'static str) {
        if !self.has.contains(&word) && !self.not.contains(&word) {
            self.not.push(word);
        }
    }
}

/// Settings of the column that apply to its cells.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct ColumnFormat {
    /// The unit that the heading or the caller names.
    pub(crate) unit: Option<Unit>,
    pub(crate) bare_unit: BareUnit,
    /// True if the caller has set `unit`.
    pub(crate) is_unit_set: bool,
    pub(crate) order: Option<DateOrder>,
    /// True if the file uses decimal commas, as in 110,5.
    pub(crate) has_decimal_comma: bool,
    /// True if date serial numbers, such as 44698, use Excel's 1900 date system.
    pub(crate) uses_1900_dates: bool,
    /// True if a long number in a column of dates is a Unix timestamp, as in JSON feeds.
    pub(crate) has_timestamps: bool,
}

/// Conversion of a cell, reported once per column.
#[derive(Debug, Clone, PartialEq)]
pub(crate) enum CellConversion {
    /// The value was converted from this unit.
    FromUnit(&'static str),
    /// Litres were assumed for a displacement such as 1.6.
    Litres,
    /// A serial number was read as this day, in Excel's 1900 date system.
    SerialDate(String),
    /// A Unix timestamp was read as this day in China.
    Timestamp(PartialDate),
    /// A bare number was read in this unit, for this reason.
    InferredUnit(&'static str, UnitEvidence),
}

impl CellConversion {
    /// The note for a column, with the first converted cell as an example. `unit_setting` would name another unit.
    pub(crate) fn describe(
        &self,
        heading: &str,
        cell: &str,
        kind: FieldKind,
        language: Language,
        unit_setting: &str,
    ) -> String {
        let target = kind.quantity().map_or("", |quantity| quantity.api_unit());

        match self {
            Self::FromUnit(unit) => {
                text!(
                    language,
                    "lists-note-converted",
                    heading = heading,
                    unit = unit_label(unit, target),
                    target = target
                )
            }
            Self::Litres => text!(
                language,
                "lists-note-litres",
                heading = heading,
                text = cell
            ),
            Self::SerialDate(day) => text!(
                language,
                "lists-note-serial-date",
                heading = heading,
                text = cell,
                day = day
            ),
            Self::Timestamp(day) => text!(
                language,
                "lists-note-timestamp",
                heading = heading,
                text = cell,
                day = day.to_string()
            ),
            Self::InferredUnit(unit, UnitEvidence::OtherCells) => text!(
                language,
                "lists-note-unit-of-other-cells",
                heading = heading,
                text = cell,
                unit = unit_label(unit, target)
            ),
            Self::InferredUnit(unit, UnitEvidence::OtherColumn) => text!(
                language,
                "lists-note-unit-of-other-column",
                heading = heading,
                text = cell,
                unit = unit_label(unit, target)
            ),
            Self::InferredUnit(unit, UnitEvidence::Values) => text!(
                language,
                "lists-note-unit-of-values",
                heading = heading,
                text = cell,
                unit = unit_label(unit, target)
            ),
            Self::InferredUnit(unit, UnitEvidence::Convention) => text!(
                language,
                "lists-note-usual-unit",
                setting = unit_setting,
                heading = heading,
                text = cell,
                unit = unit_label(unit, target)
            ),
        }
    }
}

/// A name from the table of units as people write it.
fn unit_label(name: &'static str, api_unit: &str) -> &'static str {
    match name {
        "t" if api_unit == "cc" => "l",
        "kw" => "kW",
        "квт" => "кВт",
        "лс" | "лошадиныхсил" | "лошадиныесилы" | "лошадиныхсилах" => {
            "л. с."
        }
        "кубсм" => "куб. см",
        "тыскм" | "тысячкм" => "тыс. км",
        "kkm" | "tkm" | "thousandkm" | "1000km" | "000km" => "1000 km",
        "wkm" | "wankm" | "10kkm" | "10000km" => "10000 km",
        "kmi" | "kmiles" | "thousandmiles" => "1000 mi",
        other => other,
    }
}

/// A value, and how it was converted.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct ParsedValue {
    pub(crate) value: Value,
    pub(crate) conversion: Option<CellConversion>,
}

impl From<Value> for ParsedValue {
    fn from(value: Value) -> Self {
        Self {
            value,
            conversion: None,
        }
    }
}

/// Reads a cell that [`clean_cell`] has processed; `None` if it contains no information.
pub(crate) fn parse_cell(
    kind: FieldKind,
    text: &str,
    format: ColumnFormat,
) -> Result<Option<ParsedValue>, CellError> {
    if text.is_empty() {
        return Ok(None);
    }
    if is_spreadsheet_error(text) {
        return Err(CellError::SpreadsheetError);
    }

    let is_placeholder = || is_blank_value(text);
    match kind {
        FieldKind::Any => parse_value(kind, text, format).map(Some),
        // These types look for a word of the field first: NA is a country, and 无 means no.
        FieldKind::Truth
        | FieldKind::Word(_)
        | FieldKind::Letters(_)
        | FieldKind::OneOf(_)
        | FieldKind::Fact(_) => match parse_value(kind, text, format) {
            Err(_) if is_placeholder() => Ok(None),
            result => result.map(Some),
        },
        _ if is_placeholder() => Ok(None),
        _ => parse_value(kind, text, format).map(Some),
    }
}

/// True for #REF!, #N/A, #DIV/0! and the like.
fn is_spreadsheet_error(text: &str) -> bool {
    text.strip_prefix('#').is_some_and(|name| {
        name.trim_end_matches(['!', '?'])
            .chars()
            .all(|letter| matches!(letter, 'A'..='Z' | '/' | '0'))
    })
}

/// Parses a text that is not blank as a value of this type.
fn parse_value(
    kind: FieldKind,
    text: &str,
    format: ColumnFormat,
) -> Result<ParsedValue, CellError> {
    if format.unit.is_none()
        && let BareUnit::Inferred(unit, evidence) = format.bare_unit
        && number::is_bare_number(text)
    {
        let format = ColumnFormat {
            unit: Some(unit),
            ..format
        };
        return Ok(ParsedValue {
            conversion: Some(CellConversion::InferredUnit(unit.name, evidence)),
            ..parse_value(kind, text, format)?
        });
    }

    let value = match kind {
        FieldKind::Date => return parse_date_cell(text, format),
        FieldKind::Number(quantity) => return parse_quantity(text, quantity, format),
        FieldKind::Odometer => return parse_odometer(text, format),
        FieldKind::Vin => Value::Text(parse_vin(text)?),
        FieldKind::Text => Value::Text(reject_rounded_number(text)?.to_owned()),
        FieldKind::Code => Value::Text(restore_document_number(text)?.to_owned()),
        FieldKind::Digits => {
            let is_separator =
                |letter: char| letter.is_whitespace() || matches!(letter, '.' | ',' | '-');
            Value::Text(restore_document_number(text)?.replace(is_separator, ""))
        }
        FieldKind::Capitals => Value::Text(restore_document_number(text)?.to_ascii_uppercase()),
        FieldKind::Truth => Value::Truth(parse_yes_or_no(text).ok_or(CellError::NoYesOrNo)?),
        FieldKind::Word(words) => {
            Value::Text(find_code_for_text(words, text).ok_or(CellError::UnknownWord { words })?)
        }
        FieldKind::Letters(words) => {
            Value::Text(find_letter_codes(words, text).ok_or(CellError::UnknownWord { words })?)
        }
        FieldKind::OneOf(words) => {
            Value::Text(match_allowed_word(words, text).ok_or(CellError::NotInList { words })?)
        }
        FieldKind::Fact(fact) => {
            parse_fact_from_words(fact, text)?.ok_or(CellError::NotInList {
                words: fact.kind().words(),
            })?
        }
        FieldKind::Any => parse_with_detected_type(text, format),
    };
    Ok(value.into())
}

/// Parses a date, and also a Unix timestamp or an Excel serial number if the column's format allows it.
fn parse_date_cell(text: &str, format: ColumnFormat) -> Result<ParsedValue, CellError> {
    if format.has_timestamps
        && let Some(day) = date::parse_unix_timestamp_as_day_in_china(text)
    {
        return Ok(ParsedValue {
            value: Value::Date(day),
            conversion: Some(CellConversion::Timestamp(day)),
        });
    }

    match date::parse_date(text, format.order) {
        Err(CellError::SerialDate { day }) if format.uses_1900_dates => Ok(ParsedValue {
            value: Value::Date(day.parse().map_err(|_| CellError::NoDate)?),
            conversion: Some(CellConversion::SerialDate(day)),
        }),
        date => Ok(Value::Date(date?).into()),
    }
}

/// Parses a number, and converts it to the API's unit.
fn parse_quantity(
    text: &str,
    quantity: Quantity,
    format: ColumnFormat,
) -> Result<ParsedValue, CellError> {
    // A displacement of 1.6 means litres, because no engine has so few cubic centimetres.
    if format.unit.is_none()
        && quantity == VOLUME
        && let Ok(litres) = text.replace(',', ".").parse::<f64>()
        && (0.3..20.0).contains(&litres)
    {
        return Ok(ParsedValue {
            value: Value::Number((litres * 1_000.0).round()),
            // 1,498 is the same in litres and in cubic centimetres.
            conversion: text
                .split_once(',')
                .is_none_or(|(_, decimals)| decimals.len() != 3)
                .then_some(CellConversion::Litres),
        });
    }

    let number = number::parse_number(text, quantity, format.unit, format.has_decimal_comma)?;
    // Zero is the same in every unit. The currency of an amount is settled with the whole row.
    let has_no_unit = format.unit.or(number.own_unit).is_none() && number.value > 0.0;
    if has_no_unit && format.bare_unit == BareUnit::Open && !quantity.is_money {
        return Err(CellError::AmbiguousPower {
            number: number.value,
        });
    }

    Ok(ParsedValue {
        value: Value::Number(number.value),
        conversion: number.unit.map(|unit| CellConversion::FromUnit(unit.name)),
    })
}

/// Reads a single value outside a table, such as a text in JSON; `None` if it contains no information.
/// The error names the problem and the allowed values.
pub fn read_value(
    kind: FieldKind,
    text: &str,
    language: Language,
) -> Result<Option<Value>, String> {
    let parsed =
        parse_cell(kind, &clean_cell(text), ColumnFormat::default()).map_err(
            |error| match error {
                // Without a table, no heading can name the order of day and month.
                CellError::AmbiguousDate {
                    day_first,
                    month_first,
                } => text!(
                    language,
                    "lists-cell-ambiguous-date-without-heading",
                    day_first = day_first,
                    month_first = month_first
                ),
                other => other.describe(language),
            },
        )?;
    Ok(parsed.map(|parsed| parsed.value))
}

/// Reads a word for yes or no in any of the three languages.
pub(crate) fn parse_yes_or_no(text: &str) -> Option<bool> {
    let normalized = normalize(text);
    if YES.contains(&normalized) {
        Some(true)
    } else {
        NO.contains(&normalized).then_some(false)
    }
}

/// The code for a text, which is the code itself, the code with the enum's prefix, or a word for it.
pub(crate) fn find_code_for_text(word_table: &Words, text: &str) -> Option<String> {
    let upper = text.trim().to_ascii_uppercase();
    let short = upper.strip_prefix(word_table.prefix).unwrap_or(&upper);
    if let Some(code) = word_table.code_for_word(&normalize(short)) {
        return Some(code.to_owned());
    }

    let unlisted_code = |text: &str| (word_table.is_unlisted_code)(text).then(|| text.to_owned());
    unlisted_code(short)
        .or_else(|| unlisted_code(&text.to_ascii_lowercase()))
        .or_else(|| country_code_from_name(word_table, text))
}

/// The one-letter codes for a text that names one or several values, joined: `AJ` for "white/black".
fn find_letter_codes(words: &Words, text: &str) -> Option<String> {
    let code_of = |part: &str| {
        let part = part.trim();
        find_code_for_text(words, part)
            .or_else(|| find_code_for_text(words, part.trim_end_matches('色')))
    };
    let shade = |part: &str| find_base_colour(part).filter(|_| words.name == COLOUR.name);
    let code_or_shade = |part: &str| code_of(part).or_else(|| shade(part));
    let parts = text.split(['/', '、', '+', '-', ',']);

    // A short text may be a row of letter codes, such as "AJ". Words such as "clean", "OK" or "beige" must not be read
    // that way.
    let max_codes = if words.name == COLOUR.name { 3 } else { 4 };
    let normalized_text = normalize(text);
    let is_ordinary_word = text.is_ascii()
        && (text.len() > max_codes
            || text.len() > 2 && text.contains(char::is_lowercase)
            || NO_RESTRICTION_WORDS.contains(&normalized_text)
            || SALE_STATES.contains(&normalized_text)
            || parse_yes_or_no(text).is_some()
            || is_blank_value(text));
    let by_letter = || {
        let letters = text.trim_end_matches('色').chars();
        letters.map(|letter| code_of(&letter.to_string())).collect()
    };

    // Try the whole text, then its parts between separators, then letter by letter.
    let codes: String = code_of(text)
        .or_else(|| parts.map(code_or_shade).collect())
        .or_else(|| (!is_ordinary_word).then(by_letter).flatten())?;

    // Two words can give the same code, as silver and grey do.
    let mut distinct: Vec<char> = codes.chars().collect();
    distinct.dedup();
    Some(distinct.into_iter().collect())
}

/// The code of the colour at the end of a manufacturer's name for it, such as "polar white".
fn find_base_colour(text: &str) -> Option<String> {
    let text = text.trim().trim_end_matches('色');
    // Split into words or, for a text without spaces such as Chinese, into characters.
    let separator = if text.contains(' ') { " " } else { "" };
    let parts: Vec<&str> = text
        .split(separator)
        .filter(|part| !part.is_empty())
        .collect();
    let (last, name) = parts.split_last()?;

    let has_several_colours = name
        .iter()
        .any(|part| find_code_for_text(COLOUR, part).is_some());
    // A single Latin letter is a code, not a colour in words.
    if has_several_colours || last.len() <= 1 {
        return None;
    }
    find_code_for_text(COLOUR, last)
}

/// The word of a closed list that a text means.
pub(crate) fn match_allowed_word(allowed_words: &[&str], text: &str) -> Option<String> {
    let normalized_text = normalize(text);
    let is_same = |word: &&&str| {
        // TRADING is enough for KIND_TRADING.
        let short = word
            .split_once('_')
            .filter(|(prefix, _)| **prefix == prefix.to_ascii_uppercase());
        normalize(word) == normalized_text
            || short.is_some_and(|(_, short)| normalize(short) == normalized_text)
    };
    allowed_words
        .iter()
        .find(is_same)
        .map(|word| (*word).to_owned())
}

/// Parses an odometer reading. A small number without a unit is refused as ambiguous, because Chinese lists often count ten
/// thousands of kilometres.
fn parse_odometer(text: &str, format: ColumnFormat) -> Result<ParsedValue, CellError> {
    let distance = number::parse_number(text, DISTANCE, format.unit, format.has_decimal_comma);

    let has_no_unit = format.unit.is_none()
        && text
            .bytes()
            .all(|byte| byte.is_ascii_digit() || matches!(byte, b'.' | b','));
    // A decimal such as 4.52 is suspect, and so is any small number in a column whose unit is open.
    let may_count_ten_thousands = match &distance {
        Ok(distance) => {
            format.bare_unit == BareUnit::Open
                && (1.0..MAX_THOUSANDS_OF_DISTANCE).contains(&distance.value)
        }
        Err(error) => matches!(
            error,
            CellError::NotWhole | CellError::AmbiguousNumber { .. }
        ),
    };
    if has_no_unit && may_count_ten_thousands {
        return Err(CellError::AmbiguousDistance);
    }

    let distance = distance?;
    let is_bare = format.unit.or(distance.own_unit).is_none() && distance.value > 0.0;
    if is_bare && format.bare_unit == BareUnit::KilometresOrMiles {
        return Err(CellError::KilometresOrMiles);
    }

    // A reading in miles stays in miles.
    let miles = distance.unit.is_some_and(Unit::counts_miles);
    let reading = if miles {
        (distance.value / MILE).round()
    } else {
        distance.value
    };
    let converted_unit = distance.unit.filter(|_| !miles);

    Ok(ParsedValue {
        value: Value::Odometer {
            value: reading as u32,
            miles,
        },
        conversion: converted_unit.map(|unit| CellConversion::FromUnit(unit.name)),
    })
}

/// Detects the type from the text: yes or no, a number, a date or text.
fn parse_with_detected_type(text: &str, format: ColumnFormat) -> Value {
    match text.to_ascii_lowercase().as_str() {
        "true" | "是" => return Value::Truth(true),
        "false" | "否" => return Value::Truth(false),
        _ => {}
    }

    // A text as short as "2024-7" is more likely a document number than a date.
    let may_be_date = text.len() > 6 && text.contains(['-', '/', '年', '.']);
    if may_be_date && let Ok(date) = date::parse_date(text, format.order) {
        return Value::Date(date);
    }

    let is_identifier = text.starts_with('0') && !text.starts_with("0.") && text != "0";
    match number::parse_number(text, PLAIN, None, format.has_decimal_comma) {
        Ok(number) if !is_identifier => Value::Number(number.value),
        _ => Value::Text(text.to_owned()),
    }
}

/// True if two values can describe the same car: numbers within a tolerance, dates that overlap, or equal values.
pub(crate) fn values_agree(first: &Value, second: &Value) -> bool {
    /// Numbers of two columns agree within this share, because sites round 1,451 cc to 1.5 litres.
    const TOLERANCE: f64 = 0.05;

    let are_near =
        |first: f64, second: f64| (first - second).abs() <= TOLERANCE * first.max(second);
    match (first, second) {
        // Small gaps get no percentage tolerance, or the years 2019 and 2020 would agree.
        (Value::Number(first), Value::Number(second)) if (first - second).abs() < 3.0 => {
            (first - second).abs() < 1.0
        }
        (Value::Number(first), Value::Number(second)) => are_near(*first, *second),
        (Value::Date(first), Value::Date(second)) => first.overlaps(*second),
        _ => match (first.kilometres(), second.kilometres()) {
            (Some(first), Some(second)) => are_near(first.into(), second.into()),
            _ => first == second,
        },
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::values::fields::find_field;

    fn parse_field(name: &str, text: &str) -> Option<Value> {
        let kind = find_field(name).unwrap().kind;
        let parsed = parse_cell(kind, &clean_cell(text), ColumnFormat::default()).ok()??;
        Some(parsed.value)
    }

    #[test]
    fn words_of_three_languages_give_the_same_code() {
        for (name, words, code) in [
            (
                "fuel",
                &[
                    "汽油",
                    "petrol",
                    "PETROL",
                    "FUEL_PETROL",
                    "Бензин",
                    "Petrol.",
                ][..],
                "PETROL",
            ),
            ("steering", &["左", "左舵", "LHD", "left", "слева"], "LEFT"),
            ("colour", &["银灰", "灰色", "Silver", "B", "серый"], "B"),
            ("colour", &["极地白", "极地白色", "Polar White"], "A"),
            ("colour", &["白黑色", "白/黑", "AJ", "white/black"], "AJ"),
            (
                "powertrain",
                &["纯电动", "BEV", "ｂｅｖ", "electric"],
                "BEV",
            ),
            ("vehicle_type", &["小型轿车", "轿车", "k33", "K33"], "K33"),
            ("use_nature", &["非营运", "a"], "A"),
            (
                "emission_stage",
                &["国VI", "国六", "China 6", "china.6"],
                "china.6",
            ),
            (
                "destination",
                &["哈萨克斯坦", "Kazakhstan", "kz", "Казахстан"],
                "KZ",
            ),
            (
                "vin",
                &["lsvtge 018n0001030", "ＬＳＶＴＧＥ018Ｎ0001030"],
                "LSVTGE018N0001030",
            ),
            (
                "certificate_number",
                &["=\"0012\"", "'0012", "0012"],
                "0012",
            ),
        ] {
            for word in words {
                assert_eq!(
                    parse_field(name, word),
                    Some(Value::Text(code.into())),
                    "{name} {word}"
                );
            }
        }

        for word in ["FALSE", "否", "no", "无", "0", "нет"] {
            assert_eq!(
                parse_field("imported", word),
                Some(Value::Truth(false)),
                "{word}"
            );
        }

        for nothing in ["无", "—", "n/a", "/", "нет данных"] {
            assert_eq!(parse_field("engine_number", nothing), None, "{nothing}");
        }
    }

    #[test]
    fn litres_are_converted_and_miles_are_kept() {
        assert_eq!(
            parse_field("engine_cc", "1.6"),
            Some(Value::Number(1_600.0))
        );
        assert_eq!(
            parse_field("engine_cc", "1.5T"),
            Some(Value::Number(1_500.0))
        );

        let miles = Value::Odometer {
            value: 41_200,
            miles: true,
        };
        assert_eq!(parse_field("odometer", "41,200 miles"), Some(miles));

        let text = parse_cell(FieldKind::Odometer, "4.52", ColumnFormat::default());
        assert!(
            matches!(text, Err(CellError::AmbiguousDistance)),
            "{text:?}"
        );
    }

    #[test]
    fn mistyped_vin_is_refused_with_a_suggestion() {
        let refused =
            parse_cell(FieldKind::Vin, "LSVTGEO18NOOO1O3O", ColumnFormat::default()).unwrap_err();
        assert!(
            matches!(refused, CellError::VinCharacter { likely: Some(vin), .. } if vin == "LSVTGE018N0001030")
        );
        assert!(crate::values::written::has_wrong_check_digit(
            "LSVTGE015N0001001"
        ));
        assert!(!crate::values::written::has_wrong_check_digit(
            "WVWZZZ1JZXW000010"
        ));
    }

    #[test]
    fn cell_damaged_by_a_spreadsheet_is_refused() {
        for (name, text) in [
            ("engine_number", "1.23E+59"),
            ("certificate_number", "310012345678.0"),
            ("brand", "#N/A"),
            ("seats", "#REF!"),
            ("fuel", "water"),
        ] {
            let kind = find_field(name).unwrap().kind;
            assert!(
                parse_cell(kind, text, ColumnFormat::default()).is_err(),
                "{name} {text}"
            );
        }
    }
}
