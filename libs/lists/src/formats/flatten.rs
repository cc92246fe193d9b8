//! Flattens an object to cells. A nested value gets its path as its heading, such as `engine.volume`.

use serde_json::{Map, Value};

/// Maximum length of a path in bytes. No heading is longer.
pub(crate) const MAX_PATH_LENGTH: usize = 300;
/// The member that holds the text of an XML element which has attributes or children too.
pub(crate) const OWN_TEXT: &str = "#text";
/// Names under which an object states its number.
const VALUE_NAMES: [&str; 2] = ["value", "amount"];
/// Names under which an object states the unit of its number.
pub(crate) const UNIT_NAMES: [&str; 8] = [
    "unit",
    "units",
    "uom",
    "unitCode",
    "unitText",
    "currency",
    "currencyCode",
    "currencyId",
];
/// Names under which a pair of a name and a value states its name.
pub(crate) const PAIR_NAMES: [&str; 3] = ["name", "key", "label"];

/// Codes of UN/CEFACT Recommendation 20, each with a name of its unit that the reader knows.
const UNIT_CODES: [(&str, &str); 17] = [
    ("KMT", "km"),
    ("SMI", "mi"),
    ("CMQ", "cc"),
    ("MLT", "ml"),
    ("LTR", "l"),
    ("KWT", "kW"),
    ("BHP", "bhp"),
    ("N12", "PS"),
    ("HJ", "PS"),
    ("KWH", "kWh"),
    ("KGM", "kg"),
    ("TNE", "t"),
    ("LBR", "lb"),
    ("MMT", "mm"),
    ("CMT", "cm"),
    ("MTR", "m"),
    ("C62", ""),
];

/// The cells of an object, each with its path.
pub(crate) fn flatten_object(object: &Map<String, Value>) -> Vec<(String, String)> {
    FlatObject::new(object, Lists::Included).cells
}

/// The paths of an object, without those of the objects in its lists.
pub(crate) fn paths_outside_lists(object: &Map<String, Value>) -> Vec<String> {
    let cells = FlatObject::new(object, Lists::Skipped).cells;
    cells.into_iter().map(|(path, _)| path).collect()
}

/// What becomes of the objects in a list.
#[derive(PartialEq, Eq)]
enum Lists {
    Included,
    Skipped,
}

/// The cells of an object while they are collected.
struct FlatObject {
    cells: Vec<(String, String)>,
    lists: Lists,
}

impl FlatObject {
    fn new(object: &Map<String, Value>, lists: Lists) -> Self {
        let mut flat = Self {
            cells: Vec::new(),
            lists,
        };
        flat.add_members(None, object);
        flat
    }

    fn add_members(&mut self, parent: Option<&str>, members: &Map<String, Value>) {
        for (name, member) in members {
            let path = match parent {
                _ if is_annotation(name) => continue,
                None => name.clone(),
                Some(parent) if name == OWN_TEXT => parent.to_owned(),
                Some(parent) => format!("{parent}.{name}"),
            };
            self.add_value(path, member);
        }
    }

    /// Adds the cells of a value, and descends into objects and arrays.
    fn add_value(&mut self, path: String, value: &Value) {
        if path.len() > MAX_PATH_LENGTH {
            return;
        }

        // The text stays a cell too, because a heading or a setting may name it.
        if let Some(inner) = value.as_str().and_then(parse_embedded_json) {
            self.add_value(path.clone(), &inner);
        }

        match (json_to_cell_text(value), value) {
            (Some(text), _) => self.cells.push((path, text)),
            (None, Value::Object(members)) => self.add_members(Some(&path), members),
            (None, Value::Array(list)) => {
                for item in list {
                    self.add_list_item(&path, item);
                }
            }
            (None, _) => {}
        }
    }

    /// Feeds list the specifications of a car as pairs of a name and a value. Each pair becomes a column of its own.
    fn add_list_item(&mut self, list_path: &str, item: &Value) {
        let name = PAIR_NAMES.iter().find_map(|key| item.get(key)?.as_str());

        if let Some((name, value)) = name.zip(item.get("value")) {
            let with_unit = item.as_object().and_then(value_with_unit).map(Value::from);
            self.add_value(
                format!("{list_path}.{name}"),
                with_unit.as_ref().unwrap_or(value),
            );
        } else if self.lists == Lists::Included {
            self.add_value(format!("{list_path}[]"), item);
        }
    }
}

/// The JSON inside a text, if it needs several cells.
pub(crate) fn parse_embedded_json(text: &str) -> Option<Value> {
    /// Parsed values take many times the memory of their text.
    const MAX_BYTES: usize = 64 << 10;

    if text.len() > MAX_BYTES || !text.trim_start().starts_with(['{', '[']) {
        return None;
    }
    let value: Value = serde_json::from_str(text).ok()?;
    let has_objects = match &value {
        Value::Array(items) => items.iter().all(Value::is_object),
        other => other.is_object(),
    };
    (has_objects && json_to_cell_text(&value).is_none()).then_some(value)
}

/// True if a name is one of `names`, in any letter case.
pub(crate) fn is_among(names: &[&str], name: &str) -> bool {
    names.iter().any(|known| known.eq_ignore_ascii_case(name))
}

/// The text that a table would have for a JSON value; `None` for a value that needs several cells.
pub(crate) fn json_to_cell_text(value: &Value) -> Option<String> {
    match value {
        Value::Null => Some(String::new()),
        Value::Bool(truth) => Some(truth.to_string()),
        Value::Number(number) => Some(number.to_string().trim_end_matches(".0").to_owned()),
        Value::String(text) => Some(text.clone()),
        Value::Array(list) if list.is_empty() => Some("[]".to_owned()),
        Value::Array(list) => {
            let words: Option<Vec<&str>> = list.iter().map(Value::as_str).collect();
            Some(words?.join(", "))
        }
        Value::Object(members) => single_value_object_to_text(members),
    }
}

/// The cell text for an object that stands for one value: a date, a number with its unit, or the bounds of a set. `None` for
/// other objects.
fn single_value_object_to_text(members: &Map<String, Value>) -> Option<String> {
    let names = || {
        let names = members.keys().map(String::as_str);
        names.filter(|name| !is_annotation(name))
    };
    let has_only =
        |allowed: &[&str]| names().next().is_some() && names().all(|name| allowed.contains(&name));

    if has_only(&["has", "not"]) {
        return serde_json::to_string(members).ok();
    }
    if has_only(&["@id", "@value", "@language"]) {
        return json_to_cell_text(members.get("@value").or(members.get("@id"))?);
    }
    // A number with a unit may have a label too.
    let has_unit = names().any(|name| is_among(&UNIT_NAMES, name));
    let is_part_of_number = |name: &str| {
        is_among(&VALUE_NAMES, name) || is_among(&UNIT_NAMES, name) || has_unit && name == "name"
    };
    if names().all(is_part_of_number) {
        return value_with_unit(members);
    }

    let part = |name: &str| {
        let part = members.get(name)?;
        part.as_u64().or_else(|| part.as_str()?.parse().ok())
    };
    match ["year", "month", "day"].map(|name| part(name).unwrap_or_default()) {
        [year, ..] if year == 0 || !has_only(&["year", "month", "day"]) => None,
        [year, 0, _] => Some(format!("{year:04}")),
        [year, month, 0] => Some(format!("{year:04}-{month:02}")),
        [year, month, day] => Some(format!("{year:04}-{month:02}-{day:02}")),
    }
}

/// The value of an object, followed by its unit or currency if it names one.
fn value_with_unit(members: &Map<String, Value>) -> Option<String> {
    let (_, value) = members
        .iter()
        .find(|(name, _)| is_among(&VALUE_NAMES, name))?;
    Some(append_unit(json_to_cell_text(value)?, members))
}

/// Appends each unit and currency that `members` name, unless the text is empty or ends with it.
pub(crate) fn append_unit(mut text: String, members: &Map<String, Value>) -> String {
    let units = members.iter().filter_map(|(name, unit)| {
        let unit = unit.as_str().filter(|_| is_among(&UNIT_NAMES, name))?;
        let unit = if name == "unitCode" {
            unit_of_code(unit)
        } else {
            unit.trim_start_matches("UNIT_")
        };
        // A code and its text name one unit.
        let is_repeated = name == "unitText" && members.contains_key("unitCode");
        (!unit.is_empty() && !is_repeated).then_some(unit)
    });

    for unit in units {
        if !text.is_empty() && !text.to_lowercase().ends_with(&unit.to_lowercase()) {
            text = format!("{text} {unit}");
        }
    }
    text
}

/// True for a member that describes the data, and not the car.
pub(crate) fn is_annotation(name: &str) -> bool {
    matches!(name, "@context" | "@type")
}

/// The unit that a `unitCode` stands for. An unknown code stays.
fn unit_of_code(code: &str) -> &str {
    UNIT_CODES
        .iter()
        .find(|(known, _)| known.eq_ignore_ascii_case(code))
        .map_or(code, |(_, unit)| unit)
}
