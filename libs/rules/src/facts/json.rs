//! Reads facts from flat or nested JSON and reports all errors at once.

use serde_json::{Map, Value};
use tongguan_facts::{EMISSION_STANDARD, FACTS, Fact, Kind};
use tongguan_vocabulary::FieldFault;

use super::{Document, Facts, ValueError};
use crate::emission::Stage;
use crate::nearest::suggest_fact_name;

/// A fact that was refused.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{path}: {fault}")]
pub struct FactError {
    /// The dotted name as given.
    pub path: String,
    /// What is wrong with it.
    pub fault: FieldFault,
}

/// Maximum number of documents per vehicle.
const MAX_DOCUMENTS: usize = 256;

impl Facts {
    /// Reads `{"vehicle.first_registered": "2019-01", "documents": ["invoice"], …}`; objects may nest
    /// (`{"vehicle": {"seats": 5}}`), `null` means unknown, and a set takes a list (exactly these) or
    /// `{"has": […], "not": […]}` (the rest unknown). A document is a code or
    /// `{"code": …, "issued": date, "expires": date}`. Returns every fault, not only the first.
    pub fn from_json(value: &Value) -> Result<Self, Vec<FactError>> {
        let mut facts = Self::new();
        let mut errors = Vec::new();
        match value {
            Value::Object(object) => facts.read_json_object("", object, &mut errors),
            _ => errors.push(FactError {
                path: String::new(),
                fault: FieldFault::malformed("facts must be a JSON object"),
            }),
        }

        if errors.is_empty() {
            Ok(facts)
        } else {
            Err(errors)
        }
    }

    /// Reads each member of a JSON object as a fact below `prefix`, and descends into groups such as `vehicle`.
    fn read_json_object(
        &mut self,
        prefix: &str,
        object: &Map<String, Value>,
        errors: &mut Vec<FactError>,
    ) {
        for (key, value) in object {
            let path = if prefix.is_empty() {
                key.clone()
            } else {
                format!("{prefix}.{key}")
            };

            match value {
                Value::Object(inner) if is_fact_group(&path) => {
                    self.read_json_object(&path, inner, errors);
                }
                _ => {
                    if let Err(faults) = self.read_fact(&path, value) {
                        errors.extend(faults.into_iter().map(|fault| FactError {
                            path: path.clone(),
                            fault,
                        }));
                    }
                }
            }
        }
    }

    /// Sets the value of one dotted name: a fact, `documents`, or `vehicle.emission_standard`.
    ///
    /// Returns all errors of the value. Readers of other formats call this function for each name.
    pub fn read_fact(&mut self, path: &str, value: &Value) -> Result<(), Vec<FieldFault>> {
        match path {
            "documents" => self.read_documents(value),
            EMISSION_STANDARD => self.read_emission_stages(value),
            _ => match Fact::from_name(path) {
                Some(fact) => self
                    .set_json(fact, value)
                    .map_err(|error| vec![error.into()]),
                None => Err(vec![FieldFault::unknown_field(format!(
                    "is not a fact of the schema{}",
                    suggest_fact_name(path)
                ))]),
            },
        }
    }

    /// Sets one fact from a JSON value; `null` forgets it.
    pub fn set_json(&mut self, fact: Fact, value: &Value) -> Result<(), ValueError> {
        match (value, fact.kind()) {
            (Value::Null, _) => {
                self.forget(fact);
                Ok(())
            }
            (Value::Bool(flag), _) => self.set_flag(fact, *flag),
            (Value::Number(year), Kind::Date) => self.set_text(fact, &year.to_string()),
            (Value::Number(number), kind) => match (number.as_i64(), kind) {
                (Some(int), _) => self.set_int(fact, int),
                (None, Kind::Int(..)) => Err(super::type_error(kind, &number.to_string())),
                (None, _) => self.set_number(fact, number.as_f64().unwrap_or(f64::NAN)),
            },
            (Value::String(text), _) => self.set_text(fact, text),
            (Value::Array(list), _) => self.set_members(fact, &read_string_list(list)?),
            (Value::Object(bounds), Kind::Set(_))
                if bounds.keys().all(|key| key == "has" || key == "not") =>
            {
                let read_bound = |key: &str| match bounds.get(key) {
                    None | Some(Value::Null) => Ok(Vec::new()),
                    Some(Value::Array(list)) => read_string_list(list),
                    Some(single) => read_string_list(std::slice::from_ref(single)),
                };
                self.set_bounds(fact, &read_bound("has")?, &read_bound("not")?)
            }
            (Value::Object(_), kind) => Err(super::type_error(kind, "an object")),
        }
    }

    /// Sets the emission stages from one text such as `euro.5`, or from a list of them.
    fn read_emission_stages(&mut self, value: &Value) -> Result<(), Vec<FieldFault>> {
        let list = match value {
            Value::Null => return Ok(()),
            Value::Array(list) => list.as_slice(),
            single => std::slice::from_ref(single),
        };

        let mut faults = Vec::new();
        for item in list {
            match item.as_str().map(Stage::parse) {
                Some(Ok(stage)) => self.set_stage(stage),
                Some(Err(error)) => {
                    faults.push(FieldFault::wrong_format("euro.5", error.to_string()));
                }
                None => faults.push(FieldFault::malformed(
                    "must be an emission stage or a list of them",
                )),
            }
        }

        if faults.is_empty() {
            Ok(())
        } else {
            Err(faults)
        }
    }

    /// Adds the documents of a JSON list, and returns a message for each invalid one.
    fn read_documents(&mut self, value: &Value) -> Result<(), Vec<FieldFault>> {
        let list = match value {
            Value::Null => return Ok(()),
            Value::Array(list) => list,
            _ => return Err(vec![FieldFault::malformed("must be a list of documents")]),
        };

        if list.len() > MAX_DOCUMENTS {
            return Err(vec![FieldFault::too_many(
                MAX_DOCUMENTS,
                format!(
                    "has {} documents; at most {MAX_DOCUMENTS} are allowed",
                    list.len()
                ),
            )]);
        }

        let mut faults = Vec::new();
        for item in list {
            match read_document(item) {
                Ok(document) => self.add_document(document),
                Err(fault) => faults.push(FieldFault::malformed(fault)),
            }
        }

        if faults.is_empty() {
            Ok(())
        } else {
            Err(faults)
        }
    }
}

/// Whether fact names exist below this one. Names have at most three parts, which bounds the recursion.
fn is_fact_group(path: &str) -> bool {
    let is_below = |name: &str| {
        name.strip_prefix(path)
            .is_some_and(|rest| rest.starts_with('.'))
    };
    FACTS.iter().any(|definition| is_below(definition.name))
}

/// The strings of a JSON list; an error if it holds anything else.
fn read_string_list(list: &[Value]) -> Result<Vec<&str>, ValueError> {
    list.iter()
        .map(|item| {
            item.as_str().ok_or_else(|| ValueError::Type {
                expected: "list of words",
                given: item.to_string(),
            })
        })
        .collect()
}

/// Reads a document from its code alone, or from an object with its code and its dates.
fn read_document(item: &Value) -> Result<Document, String> {
    if let Some(code) = item.as_str() {
        return parse_document_code(code);
    }

    let object = item
        .as_object()
        .ok_or("must be a document code or an object with a `code`")?;
    let code = object.get("code").and_then(Value::as_str);
    let mut document = parse_document_code(code.ok_or("a document needs a `code`")?)?;

    for (key, value) in object {
        let read_date = || -> Result<_, String> {
            let text = value
                .as_str()
                .ok_or_else(|| format!("{key} of {} must be a date", document.code))?;
            text.parse()
                .map(Some)
                .map_err(|error| format!("{key} of {}: {error}", document.code))
        };
        match key.as_str() {
            "code" => {}
            "issued" => document.issued = read_date()?,
            "seen" => document.seen = read_date()?,
            "expires" => document.expires = read_date()?,
            other => {
                return Err(format!(
                    "a document has no {other:?}; it has code, issued, seen and expires"
                ));
            }
        }
    }
    Ok(document)
}

/// Creates a document without dates, if its code is well formed.
fn parse_document_code(code: &str) -> Result<Document, String> {
    const MAX_CODE_BYTES: usize = 64;

    let is_allowed = |byte: u8| {
        byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-' || byte == b'_'
    };
    if (1..=MAX_CODE_BYTES).contains(&code.len()) && code.bytes().all(is_allowed) {
        Ok(Document::new(code.to_owned()))
    } else {
        Err(format!(
            "{code:?} is not a document code (lower case, digits and hyphens)"
        ))
    }
}
