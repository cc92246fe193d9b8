//! Converts JSON to messages by the descriptors of `proto/`, and reports all invalid values at once.

use std::borrow::Cow;

use std::collections::HashSet;
use std::fmt;

use prost_reflect::{DynamicMessage, FieldDescriptor, Kind, MessageDescriptor};
use serde_json::{Map, Value, json};
use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;
use tongguan_access::UniqueKeysJson;
use tongguan_rpc::{Invalid, Violations};
use tongguan_text::{Charset, UTF_8};
use tongguan_vocabulary::FieldFault;

use crate::Error;

/// The text of a JSON body. Windows programs write a byte-order mark before it.
pub(crate) fn decode_json_body(body: &[u8]) -> Result<Cow<'_, str>, Error> {
    let decoded = tongguan_text::decode(body, Charset::Stated(UTF_8));
    if decoded.has_errors {
        return Err(Error::NotJson("it must be in UTF-8".to_owned()));
    }
    Ok(decoded.text)
}

/// Reads the JSON object of a body. An empty body is an empty object.
pub(crate) fn parse_json_object(body: &[u8]) -> Result<Map<String, Value>, Error> {
    let body = decode_json_body(body)?;
    if body.is_empty() {
        return Ok(Map::new());
    }
    match serde_json::from_str(&body) {
        Ok(UniqueKeysJson(Value::Object(fields))) => Ok(fields),
        Ok(_) => Err(Error::NotJson("it must be an object".to_owned())),
        Err(error) => Err(Error::NotJson(error.to_string())),
    }
}

/// Converts JSON fields to a protobuf message. If that fails, each value is checked again by itself, which is slower, so that
/// the error names every invalid field.
pub(crate) fn json_to_dynamic_message(
    message_type: &MessageDescriptor,
    fields: Map<String, Value>,
) -> Result<DynamicMessage, Error> {
    let mut value = Value::Object(fields);
    let mut parse_error = String::new();

    if validate_and_normalise_json(message_type, &mut value, false).is_ok() {
        match DynamicMessage::deserialize(message_type.clone(), &value) {
            Ok(message) => return Ok(message),
            Err(error) => parse_error = error.to_string(),
        }
    }

    if parse_error.contains("recursion limit") {
        return Err(Error::TooDeep);
    }
    validate_and_normalise_json(message_type, &mut value, true)?;
    Err(Error::NotJson(parse_error))
}

/// Checks the message before it is read. `try_each_value` also parses each value alone, which is slower than all at once.
fn validate_and_normalise_json(
    message_type: &MessageDescriptor,
    value: &mut Value,
    try_each_value: bool,
) -> Result<(), Invalid> {
    let mut validator = JsonValidator {
        try_each_value,
        violations: Violations::default(),
    };
    validator.check_message(message_type, value, JsonPath::Start);
    validator.violations.finish()
}

pub(super) fn find_field_by_json_or_proto_name(
    message: &MessageDescriptor,
    name: &str,
) -> Option<FieldDescriptor> {
    message
        .get_field_by_json_name(name)
        .or_else(|| message.get_field_by_name(name))
}

/// Path of a value, such as `report.measurements[3].value`.
#[derive(Clone, Copy)]
enum JsonPath<'a> {
    Start,
    Field(&'a JsonPath<'a>, &'a str),
    Entry(&'a JsonPath<'a>, usize),
}

impl fmt::Display for JsonPath<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Start => Ok(()),
            Self::Field(Self::Start, name) => f.write_str(name),
            Self::Field(parent, name) => write!(f, "{parent}.{name}"),
            Self::Entry(list, index) => write!(f, "{list}[{index}]"),
        }
    }
}

struct JsonValidator {
    try_each_value: bool,
    violations: Violations,
}

impl JsonValidator {
    /// Checks a JSON object against a message type, and records a violation for each unknown, repeated or invalid field.
    fn check_message(
        &mut self,
        message_type: &MessageDescriptor,
        value: &mut Value,
        path: JsonPath<'_>,
    ) {
        let Value::Object(fields) = value else {
            self.violations
                .add(path.to_string(), FieldFault::malformed("must be an object"));
            return;
        };

        let mut seen = HashSet::with_capacity(fields.len());
        for (name, value) in fields {
            let path = JsonPath::Field(&path, name);
            let Some(field) = find_field_by_json_or_proto_name(message_type, name) else {
                self.violations.add(
                    path.to_string(),
                    FieldFault::unknown_field(describe_unknown_field(message_type, name)),
                );
                continue;
            };
            if !seen.insert(field.number()) {
                self.violations.add(
                    path.to_string(),
                    FieldFault::duplicate("is there twice, in two spellings"),
                );
                continue;
            }

            match value {
                Value::Null => {}
                Value::Array(values) if field.is_list() => {
                    for (index, value) in values.iter_mut().enumerate() {
                        self.check_value(&field, value, JsonPath::Entry(&path, index));
                    }
                }
                _ if field.is_list() => self
                    .violations
                    .add(path.to_string(), FieldFault::malformed("must be a list")),
                value => self.check_value(&field, value, path),
            }
        }
    }

    /// Checks the JSON value of one field, or one element of a list. Spellings that clients commonly use are corrected in
    /// place.
    fn check_value(&mut self, field: &FieldDescriptor, value: &mut Value, path: JsonPath<'_>) {
        if let Kind::Message(message) = field.kind()
            && !field.is_map()
        {
            match message.full_name() {
                // Clients may send the names of the proto files, but the reader knows only their JSON spelling.
                "google.protobuf.FieldMask" => {
                    if let Value::String(paths) = value {
                        *paths = to_camel_case(paths, &['_']);
                    }
                }
                // The reader would accept an instant without an offset, which could be wrong by hours.
                "google.protobuf.Timestamp" => {
                    let instant = value
                        .as_str()
                        .map(|text| OffsetDateTime::parse(text, &Rfc3339));
                    if !matches!(instant, Some(Ok(_))) {
                        let example = "is not a timestamp such as 2026-03-02T04:00:00Z";
                        self.violations.add(
                            path.to_string(),
                            FieldFault::invalid_timestamp(format!("is {value}, which {example}")),
                        );
                    }
                    return;
                }
                // PHP writes an empty object as an empty list.
                "google.protobuf.Struct" if *value == json!([]) => *value = json!({}),
                name if name.starts_with("google.protobuf.") => {}
                _ => return self.check_message(&message, value, path),
            }
        }

        if self.try_each_value {
            // Parsing a message with only this field shows whether this value is the wrong one.
            let field_value = if field.is_list() {
                json!([value])
            } else {
                value.clone()
            };
            let message_with_field = json!({ field.name(): field_value });
            if let Err(error) =
                DynamicMessage::deserialize(field.parent_message().clone(), message_with_field)
            {
                self.violations.add(
                    path.to_string(),
                    describe_invalid_value(field, value, &error.to_string()),
                );
            }
        }
    }
}

/// Converts text to camel case. Each of the separators divides two words.
pub(crate) fn to_camel_case(text: &str, separators: &[char]) -> String {
    let mut words = text.split(separators);
    let first = words.next().unwrap_or_default().to_owned();
    words.fold(first, |text, word| {
        let mut letters = word.chars();
        let capital = letters.next().map(|letter| letter.to_ascii_uppercase());
        text + &capital.into_iter().chain(letters).collect::<String>()
    })
}

/// Says that a field does not exist, and suggests the nearest one if the name looks like a typing mistake.
fn describe_unknown_field(message: &MessageDescriptor, name: &str) -> String {
    const MAX_EDITS: usize = 2;

    let distance = |field: &FieldDescriptor| {
        let to_json_name = strsim::levenshtein(field.json_name(), name);
        let to_proto_name = strsim::levenshtein(field.name(), name);
        to_json_name.min(to_proto_name)
    };

    match message.fields().min_by_key(distance) {
        Some(nearest) if distance(&nearest) <= MAX_EDITS => {
            format!("is no field here; did you mean {}?", nearest.json_name())
        }
        _ => "is no field here".to_owned(),
    }
}

/// Explains a wrong value to the person who typed it.
fn describe_invalid_value(field: &FieldDescriptor, value: &Value, parse_error: &str) -> FieldFault {
    const MAX_LISTED_VALUES: usize = 12;
    let is_numeric = !matches!(
        field.kind(),
        Kind::Message(_) | Kind::Enum(_) | Kind::String | Kind::Bytes | Kind::Bool
    );

    match (value, field.kind()) {
        (Value::String(typed), _) if is_numeric => {
            let with_decimal_point = typed.trim().replace([',', '，'], ".");
            if with_decimal_point.parse::<f64>().is_ok() && with_decimal_point != *typed {
                FieldFault::not_a_number(format!(
                    "is {value}, which is no number: write {with_decimal_point}"
                ))
            } else {
                FieldFault::not_a_number(format!("is {value}, which is no number"))
            }
        }
        (_, Kind::Enum(words)) if words.values().len() <= MAX_LISTED_VALUES => {
            let words: Vec<String> = words.values().map(|word| word.name().to_owned()).collect();
            let choices = words.join(", ");
            FieldFault::not_a_choice(&choices, format!("is {value}; it takes {choices}"))
        }
        (Value::String(_), Kind::Message(kind))
            if kind.full_name() == "google.protobuf.Duration" =>
        {
            FieldFault::wrong_format("2s", format!("is {value}, which is no duration such as 2s"))
        }
        (Value::Object(_) | Value::Array(_), _) => {
            FieldFault::malformed(format!("cannot be read: {parse_error}"))
        }
        (_, Kind::Enum(_)) => {
            FieldFault::unknown_value(format!("is {value}, which cannot be read: {parse_error}"))
        }
        _ => FieldFault::malformed(format!("is {value}, which cannot be read: {parse_error}")),
    }
}

#[cfg(test)]
mod tests {
    use tongguan_rpc::Failure as _;

    use super::*;
    use crate::edge::catalogue::catalogue;

    fn violations_of(path: &str, body: &Value) -> Vec<(String, String)> {
        let input = &catalogue().find_rest_method("POST", path).unwrap().input;
        let error = json_to_dynamic_message(
            input,
            parse_json_object(body.to_string().as_bytes()).unwrap(),
        )
        .unwrap_err();
        let violations = error.violations().into_iter();
        violations
            .map(|violation| (violation.field, violation.description))
            .collect()
    }

    #[test]
    fn every_invalid_value_is_reported_with_its_json_path() {
        let measured = |value: Value| json!({ "item": "brake.axle_ratio", "value": value });
        let body = json!({ "requst_id": "a", "report": { "measurements": [
            measured(json!(61.5)), measured(json!("62,5")), measured(json!("much")),
        ], "inspectedAt": "2026-12-20" }});

        let wrong = violations_of("/v1/inspections", &body);
        let places: Vec<&str> = wrong.iter().map(|(place, _)| place.as_str()).collect();

        assert_eq!(
            places[..3],
            [
                "requst_id",
                "report.measurements[1].value",
                "report.measurements[2].value"
            ],
            "{wrong:?}"
        );
        assert_eq!(wrong[0].1, "is no field here; did you mean requestId?");
        assert_eq!(wrong[1].1, "is \"62,5\", which is no number: write 62.5");
        assert_eq!(wrong[2].1, "is \"much\", which is no number");
    }

    #[test]
    fn empty_json_array_is_accepted_in_place_of_an_empty_facts_object() {
        let input = &catalogue()
            .find_rest_method("POST", "/v1/readinessJobs")
            .unwrap()
            .input;
        let body = br#"{"listings": [{"vin": "A", "facts": []}]}"#;
        assert!(json_to_dynamic_message(input, parse_json_object(body).unwrap()).is_ok());
        let body = br#"{"listings": [{"vin": "A", "facts": [1]}]}"#;
        let error = json_to_dynamic_message(input, parse_json_object(body).unwrap()).unwrap_err();
        assert_eq!(error.violations()[0].field, "listings[0].facts");
    }

    #[test]
    fn invalid_duration_is_reported_with_an_example() {
        let wrong = violations_of("/v1/readiness:check", &json!({ "wait": "2 s" }));
        let said = "is \"2 s\", which is no duration such as 2s".to_owned();
        assert_eq!(wrong, [("wait".to_owned(), said)]);
    }

    #[test]
    fn field_given_in_both_camel_and_snake_case_is_refused() {
        let twice = json!({ "requestId": "a", "request_id": "b" });
        assert_eq!(violations_of("/v1/inspections", &twice)[0].0, "request_id");
        let error = parse_json_object(br#"{"requestId": "a", "requestId": "b"}"#).unwrap_err();
        assert!(error.to_string().contains("requestId"), "{error}");
    }

    #[test]
    fn field_mask_accepts_proto_field_names() {
        let mask = "first_registered,vehicle.engine_number,colour";
        let json = "firstRegistered,vehicle.engineNumber,colour";
        assert_eq!(to_camel_case(mask, &['_']), json);
    }
}
