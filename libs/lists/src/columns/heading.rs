//! Recognises the field and the unit that a heading names.

use std::collections::HashMap;
use std::sync::LazyLock;

use tongguan_rules::FACTS;
use tongguan_vocabulary::half_width;

use crate::columns::feed_headings::FEED_HEADINGS;
use crate::values::date::DateOrder;
use crate::values::fact_fields::{self, ALL_FIELDS};
use crate::values::fields::{HeadingConfidence, HeadingName};
use crate::values::kind::FieldKind;
use crate::values::money::find_currency;
use crate::values::phrases::normalise_case;
use crate::values::spelling::{is_chinese, normalize};
use crate::values::units::Unit;
use crate::values::words::NEUTRAL_SUFFIXES;

/// Meaning of a heading.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) enum HeadingMatch {
    /// A field, by its index in [`ALL_FIELDS`].
    Field(FieldNamedByHeading),
    /// A field with an addition that may change its meaning, such as 颜色(内饰).
    Doubtful(&'static str),
    Unknown,
}

/// A field that a heading names.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct FieldNamedByHeading {
    pub(crate) index: usize,
    pub(crate) confidence: HeadingConfidence,
    /// The unit that the heading names.
    pub(crate) unit: Option<Unit>,
    /// The order of day and month that the heading names.
    pub(crate) order: Option<DateOrder>,
}

/// The field of each name. Of two fields with one name, the earlier one counts.
static NAMES: LazyLock<HashMap<String, FieldNamedByHeading>> = LazyLock::new(|| {
    let mut names = HashMap::new();
    let mut add = |index: usize, name: HeadingName| {
        names
            .entry(normalize(name.text))
            .or_insert(FieldNamedByHeading {
                index,
                confidence: name.confidence,
                unit: name
                    .unit
                    .and_then(|name| find_unit(ALL_FIELDS[index].kind, name)),
                order: None,
            });
    };

    let first_fact = ALL_FIELDS.len() - FACTS.len();
    for (index, field) in ALL_FIELDS[..first_fact].iter().enumerate() {
        field.headings().for_each(|name| add(index, name));
    }
    for (index, def) in (first_fact..).zip(FACTS) {
        let listed = fact_fields::list_field_for_fact(def.name).and_then(|listed| {
            ALL_FIELDS
                .iter()
                .position(|field| field.name == listed.name)
        });
        for name in fact_fields::fact_headings(def.fact) {
            add(listed.unwrap_or(index), name);
        }
    }
    for (field, headings) in FEED_HEADINGS {
        if let Some(index) = ALL_FIELDS.iter().position(|known| known.name == field) {
            headings
                .split('|')
                .for_each(|name| add(index, HeadingName::parse(name)));
        }
    }
    names
});

/// Words before and after a name that feeds add, as in `carBrand`, `fuel_type_name` and `title_ru`.
const PREFIXES: [&str; 5] = ["car", "vehicle", "auto", "车辆", "汽车"];
const SUFFIXES: [&str; 12] = [
    "name",
    "original",
    "text",
    "value",
    "zh",
    "cn",
    "en",
    "ru",
    "名称",
    "автомобиля",
    "авто",
    "тс",
];

/// Length of the longest of these names, in bytes.
static MAX_NAME_BYTES: LazyLock<usize> =
    LazyLock::new(|| NAMES.keys().map(String::len).max().unwrap_or_default());

/// Finds the field that a heading names, with its unit and date order. A known name beside an unknown addition is doubtful.
pub(crate) fn parse_heading(heading: &str) -> HeadingMatch {
    // Only its capitals and brackets tell the code of the lek from the English word.
    let heading = &heading.replace("(ALL)", "(lek)");
    let normalized_heading = normalize(heading);
    if let Some(field) = find_field_by_heading(&normalized_heading) {
        return HeadingMatch::Field(field);
    }

    // Each part is read separately, as in 车辆识别代号/车架号, 品牌 Brand or 颜色（必填）.
    let mut matched: Option<FieldNamedByHeading> = None;
    let mut additions = Vec::new();
    for part in split_heading_into_parts(heading) {
        match (find_field_by_heading(&part), &mut matched) {
            (Some(field), None) => matched = Some(field),
            (Some(field), Some(earlier)) if field.index == earlier.index => {
                earlier.confidence = earlier.confidence.max(field.confidence);
                earlier.unit = earlier.unit.or(field.unit);
            }
            _ => additions.push(part),
        }
    }
    let Some(mut matched) = matched else {
        return find_field_ignoring_prefix_or_suffix(&normalized_heading)
            .map_or(HeadingMatch::Unknown, HeadingMatch::Field);
    };

    matched.order = DateOrder::from_heading(&normalized_heading);
    let field = &ALL_FIELDS[matched.index];
    // The word "unit" may announce one, as in 售价（单位：万元）. Alone it names a column of units.
    if additions
        .iter()
        .any(|addition| find_unit(field.kind, addition).is_some())
    {
        additions.retain(|addition| !matches!(addition.as_str(), "单位" | "unit"));
    }

    // Every other part must be a unit or a harmless word such as "required". A VIN column is a VIN column whatever is
    // added.
    let mut added_unit: Option<Unit> = None;
    for addition in additions {
        if let Some(unit) = find_unit(field.kind, &addition) {
            // "Power (kW/hp)" does not say which of the two a single number has.
            if added_unit.is_some_and(|earlier| !earlier.is_same_as(unit)) {
                return HeadingMatch::Doubtful(field.name);
            }
            added_unit = Some(unit);
        } else if !is_neutral_suffix(&addition) && !matches!(field.kind, FieldKind::Vin) {
            return HeadingMatch::Doubtful(field.name);
        }
    }
    matched.unit = added_unit.or(matched.unit);
    HeadingMatch::Field(matched)
}

/// Finds the field that a heading names, either exactly or with a unit after or before it, as in `powerkw` and `usdprice`.
/// For the second case, each way of splitting the heading in two is tried.
fn find_field_by_heading(normalized_heading: &str) -> Option<FieldNamedByHeading> {
    if let Some(named) = NAMES.get(normalized_heading) {
        return Some(*named);
    }

    let with_unit = |name: &str, unit_name: &str| {
        let named = NAMES.get(name)?;
        Some(FieldNamedByHeading {
            unit: Some(find_unit(ALL_FIELDS[named.index].kind, unit_name)?),
            ..*named
        })
    };
    let mut splits = normalized_heading
        .char_indices()
        .skip(1)
        .take_while(|(position, _)| position <= &*MAX_NAME_BYTES)
        .map(|(position, _)| normalized_heading.split_at(position));

    let unit_after_name = splits
        .clone()
        .find_map(|(name, unit)| with_unit(name, unit));
    // A single letter before a name is rarely a unit.
    unit_after_name.or_else(|| {
        splits.find_map(|(unit, name)| with_unit(name, unit).filter(|_| unit.chars().count() > 1))
    })
}

/// Finds a field by its name with a word before or after it.
fn find_field_ignoring_prefix_or_suffix(normalized_heading: &str) -> Option<FieldNamedByHeading> {
    let prefixed = PREFIXES
        .iter()
        .filter_map(|prefix| normalized_heading.strip_prefix(prefix));
    let suffixed = SUFFIXES
        .iter()
        .filter_map(|suffix| normalized_heading.strip_suffix(suffix));

    let named = prefixed.chain(suffixed).find_map(find_field_by_heading)?;
    Some(FieldNamedByHeading {
        confidence: HeadingConfidence::Guess,
        ..named
    })
}

/// The unit in any part of a heading, or in its last words: `Leistung (PS)`, `fobNanshaUsd`, `run_thousand_km`.
pub(crate) fn find_unit_in_heading(kind: FieldKind, heading: &str) -> Option<Unit> {
    const MAX_UNIT_WORDS: usize = 5;

    kind.quantity()?;
    let words = split_heading_into_words(heading);
    let endings = (words.len().saturating_sub(MAX_UNIT_WORDS)..words.len())
        .map(|start| words[start..].concat());

    endings
        .chain(split_heading_into_parts(heading))
        .find_map(|name| find_unit(kind, &name))
}

/// The currency that any word of a heading names, and that word.
pub(crate) fn find_currency_in_heading(heading: &str) -> Option<(&'static str, &'static str)> {
    let of_words = || {
        let words = split_heading_into_words(heading);
        words.iter().find_map(|word| find_currency(word))
    };
    find_currency(&normalise_case(heading)).or_else(of_words)
}

/// True if a heading has one of these stems, which are separated by `|`. A short Latin stem must be a whole word.
pub(crate) fn heading_has_stem(heading: &str, stems: &str) -> bool {
    const MIN_LATIN_STEM: usize = 5;

    let words = split_heading_into_words(heading);
    let joined = words.concat();
    stems.split('|').any(|stem| {
        if stem.is_ascii() && stem.len() < MIN_LATIN_STEM {
            words.iter().any(|word| word == stem)
        } else {
            joined.contains(stem)
        }
    })
}

/// Splits a heading at punctuation and inside camelCase, and writes its words as [`normalize`] does. Each Chinese character is a
/// word.
fn split_heading_into_words(heading: &str) -> Vec<String> {
    let mut words: Vec<String> = Vec::new();
    let mut previous = None;

    for character in heading.chars() {
        let letters = normalize(character.encode_utf8(&mut [0; 4]));
        let continues_word = previous.is_some_and(|previous: char| {
            let starts_camel_word = previous.is_lowercase() && character.is_uppercase();
            !(starts_camel_word || is_chinese(previous) || is_chinese(character))
        });
        previous = (!letters.is_empty()).then_some(character);

        match words.last_mut() {
            Some(word) if continues_word => word.push_str(&letters),
            _ if letters.is_empty() => {}
            _ => words.push(letters),
        }
    }
    words
}

/// The unit that a text names, if the field's numbers can have it.
pub(crate) fn find_unit(kind: FieldKind, normalized_unit_name: &str) -> Option<Unit> {
    kind.quantity()?.find_unit(normalized_unit_name)
}

/// Splits a heading at brackets, slashes and line breaks, and between Chinese and other letters.
fn split_heading_into_parts(heading: &str) -> Vec<String> {
    let mut parts = Vec::new();
    let mut part = String::new();
    // Whether the letters of the current part are Chinese; `None` before its first letter.
    let mut is_chinese_part = None;

    for character in heading.chars().map(half_width) {
        if "()[]【】/,、:;\n\r|".contains(character) {
            parts.push(normalize(&std::mem::take(&mut part)));
            is_chinese_part = None;
            continue;
        }

        if character.is_alphabetic() {
            let is_chinese_letter = is_chinese(character);
            // The script changes here.
            if is_chinese_part == Some(!is_chinese_letter) {
                parts.push(normalize(&std::mem::take(&mut part)));
            }
            is_chinese_part = Some(is_chinese_letter);
        }
        part.push(character);
    }

    parts.push(normalize(&part));
    parts.retain(|part| !part.is_empty());
    parts
}

/// True for an addition to a heading that does not change the meaning of the column, such as "required" or an example.
fn is_neutral_suffix(part: &str) -> bool {
    let is_example = ["如", "例", "示例", "eg", "example", "например"]
        .iter()
        .any(|word| part.starts_with(word));
    let is_length = part
        .chars()
        .all(|character| character.is_ascii_digit() || character == '位');

    NEUTRAL_SUFFIXES.contains(part) || is_example || is_length
}

/// True for a heading that names a field, even doubtfully.
pub(crate) fn is_known_heading(text: &str) -> bool {
    parse_heading(text) != HeadingMatch::Unknown
}

#[cfg(test)]
mod tests {
    use super::*;

    fn field_and_unit(heading: &str) -> Option<(&'static str, Option<&'static str>)> {
        match parse_heading(heading) {
            HeadingMatch::Field(named) => Some((
                ALL_FIELDS[named.index].name,
                named.unit.map(|unit| unit.name),
            )),
            _ => None,
        }
    }

    #[test]
    fn heading_is_recognised_with_its_unit_in_three_languages() {
        for (heading, name, unit) in [
            ("车辆识别代号/车架号", "vin", None),
            ("*车架号（17位）", "vin", None),
            ("功率(马力)", "power_kw", Some("马力")),
            ("Power, kW", "power_kw", None),
            ("POWER_KW", "power_kw", None),
            ("Мощность, л.с.", "power_kw", Some("лс")),
            ("排量/L", "engine_cc", Some("l")),
            ("表显里程（万公里）", "odometer", Some("万公里")),
            ("Mileage [miles]", "odometer", Some("miles")),
            ("Объем двигателя", "engine_cc", None),
            ("品牌 Brand", "brand", None),
            ("总质量(kg) Gross mass", "gross_mass_kg", Some("kg")),
            ("usdPrice", "trip.price", Some("USD")),
            ("mileageInMiles", "odometer", Some("miles")),
            ("Мощность в л. с.", "power_kw", Some("лс")),
            ("售价（单位：万元）", "trip.price", Some("万")),
            ("firstRegistered", "first_registered", None),
            ("颜色（必填）", "colour", None),
        ] {
            assert_eq!(field_and_unit(heading), Some((name, unit)), "{heading}");
        }
    }

    #[test]
    fn heading_with_extra_words_is_not_recognised_with_certainty() {
        assert_eq!(
            parse_heading("颜色(内饰)"),
            HeadingMatch::Doubtful("colour")
        );
        assert_eq!(
            parse_heading("功率(磅)"),
            HeadingMatch::Doubtful("power_kw")
        );
        for unknown in [
            "内饰颜色",
            "序号",
            "客户",
            "Salesperson",
            "2026年3月库存表",
            "",
            "5",
        ] {
            assert_eq!(parse_heading(unknown), HeadingMatch::Unknown, "{unknown}");
        }
        // Trying every part of a long cell as a name would take minutes.
        assert_eq!(parse_heading(&"x".repeat(1_000_000)), HeadingMatch::Unknown);
    }

    #[test]
    fn heading_can_state_the_order_of_day_and_month() {
        let HeadingMatch::Field(named) = parse_heading("First registration (DD/MM/YYYY)") else {
            panic!("not recognised");
        };
        assert_eq!(named.order, Some(DateOrder::DayFirst));
    }
}
