//! Converts the variables of the path and the parameters of the query to JSON fields.

use percent_encoding::percent_decode_str;
use prost_reflect::{FieldDescriptor, Kind, MessageDescriptor};
use serde_json::{Map, Value, json};
use tongguan_rpc::{Invalid, Violations};
use tongguan_vocabulary::FieldFault;

use super::super::catalogue::FACTS;
use super::message::find_field_by_json_or_proto_name;
use crate::Error;

/// Enough for the 200 ids or VINs of a page of cars, with the other filters.
const MAX_PARAMETERS: usize = 256;
/// Maximum size in bytes of all names in a query.
const MAX_NAME_BYTES: usize = 4 * 1024;
/// Maximum size of a query in bytes.
const MAX_QUERY_BYTES: usize = 16 * 1024;
/// Maximum number of nested messages in the name of a parameter.
const MAX_DEPTH: usize = 30;

/// Adds the parameters of a query to the fields of a body. A parameter replaces the field that it names.
pub(super) fn apply_query_parameters(
    fields: &mut Map<String, Value>,
    message_type: &MessageDescriptor,
    query: &str,
) -> Result<(), Error> {
    if query.len() > MAX_QUERY_BYTES {
        return Err(invalid_field(
            "query",
            FieldFault::too_many_bytes(
                MAX_QUERY_BYTES,
                format!("is longer than {MAX_QUERY_BYTES} bytes"),
            ),
        ));
    }
    if !has_valid_percent_escapes(query) {
        return Err(invalid_field(
            "query",
            FieldFault::malformed("has a wrong percent-encoding"),
        ));
    }

    let mut overrides = Map::new();
    let mut violations = Violations::default();
    for (name, texts) in group_query_values_by_name(query)? {
        let name = normalise_parameter_name(message_type, name);
        if name.matches('.').count() > MAX_DEPTH {
            return Err(Error::TooDeep);
        }
        let is_consistent =
            try_set_nested_field(&mut overrides, message_type, &name, &name, &texts);
        violations.check(is_consistent, &name, || {
            FieldFault::contradictory("contradicts another parameter")
        });
    }
    violations.finish()?;

    merge_overrides_into_fields(fields, message_type, overrides)
}

/// Returns the name of a parameter in the form `listing.facts.vehicle.seats`. Clients that are generated from the OpenAPI document
/// send a fact as `listing.facts[vehicle.seats]`, or under its bare name.
fn normalise_parameter_name(message: &MessageDescriptor, name: String) -> String {
    if name.contains("facts[") && name.ends_with(']') {
        return name.replace('[', ".").replace(']', "");
    }

    let is_fact = || {
        FACTS
            .lines()
            .any(|line| line.split('|').next() == Some(name.as_str()))
    };
    if name.contains('.')
        && find_field_by_json_or_proto_name(message, "listing").is_some()
        && is_fact()
    {
        return format!("listing.facts.{name}");
    }
    name
}

/// Returns each name of a query with all its values, in the order of the query.
fn group_query_values_by_name(query: &str) -> Result<Vec<(String, Vec<String>)>, Error> {
    let mut groups: Vec<(String, Vec<String>)> = Vec::new();
    let mut name_bytes = 0;

    for (index, (name, text)) in form_urlencoded::parse(query.as_bytes()).enumerate() {
        name_bytes += name.len();
        if index >= MAX_PARAMETERS || name_bytes > MAX_NAME_BYTES {
            let description = format!(
                "has more than {MAX_PARAMETERS} parameters, or more than {MAX_NAME_BYTES} bytes of names"
            );
            return Err(invalid_field(
                "query",
                FieldFault::too_many(MAX_PARAMETERS, description),
            ));
        }

        match groups.iter_mut().find(|(group, _)| *group == name) {
            Some((_, texts)) => texts.push(text.into_owned()),
            None => groups.push((name.into_owned(), vec![text.into_owned()])),
        }
    }

    Ok(groups)
}

/// Adds the variables of a path, which replace the fields of body and query.
pub(super) fn apply_path_variables<'a>(
    fields: &mut Map<String, Value>,
    message: &MessageDescriptor,
    variables: impl Iterator<Item = (&'a str, &'a str)>,
) -> Result<(), Error> {
    let mut overrides = Map::new();
    let mut violations = Violations::default();
    for (name, text) in variables {
        violations.check(has_valid_percent_escapes(text), name, || {
            FieldFault::malformed("has a wrong percent-encoding")
        });
        let text = percent_decode_str(text).decode_utf8_lossy().into_owned();
        try_set_nested_field(&mut overrides, message, name, name, &[text]);
    }
    violations.finish()?;

    merge_overrides_into_fields(fields, message, overrides)
}

pub(super) fn invalid_field(field: impl Into<String>, fault: FieldFault) -> Error {
    Error::Invalid(Invalid::of_field(field, fault))
}

/// True if each percent escape has two hexadecimal digits, and the decoded text is UTF-8.
fn has_valid_percent_escapes(text: &str) -> bool {
    let mut escapes = text.as_bytes().split(|byte| *byte == b'%').skip(1);
    escapes.all(|rest| rest.len() >= 2 && rest[..2].iter().all(u8::is_ascii_hexdigit))
        && percent_decode_str(text).decode_utf8().is_ok()
}

/// Sets the JSON field at a dotted path such as `listing.vin` from the values of a URL parameter. Returns false on a conflict:
/// the field has a value already, or the path leads through a field that is no message.
fn try_set_nested_field(
    fields: &mut Map<String, Value>,
    message_type: &MessageDescriptor,
    full_parameter_name: &str,
    remaining_path: &str,
    values: &[String],
) -> bool {
    let (first, rest) = remaining_path
        .split_once('.')
        .map_or((remaining_path, None), |(first, rest)| (first, Some(rest)));
    // A free-form object, such as the facts of a car, has no declared fields and accepts any name.
    let is_free_form = message_type.full_name() == "google.protobuf.Struct";
    let field = find_field_by_json_or_proto_name(message_type, first).filter(|_| !is_free_form);
    if field.is_none() && !is_free_form {
        // An unknown field. The reader refuses it together with the other unknown fields.
        fields.insert(first.to_owned(), Value::Null);
        return true;
    }

    let kind = field.as_ref().map(FieldDescriptor::kind);
    let entry = fields.entry(field.as_ref().map_or(first, |field| field.json_name()));
    // At the last segment of the path, the value is stored. A repeated parameter or a list field gives an array.
    let Some(rest) = rest else {
        let typed = |text: &String| {
            kind.as_ref().map_or_else(
                || parse_fact_value(full_parameter_name, text),
                |kind| parse_field_value(kind, text),
            )
        };
        let value = match values {
            [text] if !field.is_some_and(|field| field.is_list()) => typed(text),
            values => values.iter().map(typed).collect(),
        };
        let vacant = matches!(entry, serde_json::map::Entry::Vacant(_));
        entry.or_insert(value);
        return vacant;
    };

    let inner = match &kind {
        Some(Kind::Message(inner)) => inner,
        Some(_) => return false,
        // Everything inside a free-form object is free-form too.
        None => message_type,
    };
    match entry.or_insert_with(|| json!({})) {
        Value::Object(nested) => {
            try_set_nested_field(nested, inner, full_parameter_name, rest, values)
        }
        _ => false,
    }
}

/// Replaces fields by those of `overrides`. If both have a message, only the fields in `overrides` are replaced.
fn merge_overrides_into_fields(
    fields: &mut Map<String, Value>,
    message_type: &MessageDescriptor,
    overrides: Map<String, Value>,
) -> Result<(), Error> {
    for (name, value) in overrides {
        let field = find_field_by_json_or_proto_name(message_type, &name);
        let proto_name = field.as_ref().map_or(name.as_str(), |field| field.name());
        let existing = fields.remove(&name).or_else(|| fields.remove(proto_name));

        let value = match (existing, value) {
            (Some(Value::Object(mut existing)), Value::Object(value)) => {
                let kind = field.as_ref().map(FieldDescriptor::kind);
                let inner = kind.as_ref().and_then(Kind::as_message);
                merge_overrides_into_fields(&mut existing, inner.unwrap_or(message_type), value)?;
                Value::Object(existing)
            }
            (Some(existing), Value::Object(_)) if !existing.is_null() => {
                let description = "must be an object, because the query names parts of it";
                return Err(invalid_field(name, FieldFault::malformed(description)));
            }
            (_, value) => value,
        };
        fields.insert(name, value);
    }
    Ok(())
}

/// Guesses the JSON type of a fact given in a URL: a number or a boolean if the text looks like one. Facts that are declared as
/// text or date always stay text, such as the car model `500`.
fn parse_fact_value(parameter_name: &str, text: &str) -> Value {
    let mut text_facts = FACTS.lines().filter_map(|line| {
        line.split_once("|text|")
            .or_else(|| line.split_once("|date|"))
    });
    let is_text = text_facts.any(|(name, _)| {
        parameter_name
            .strip_suffix(name)
            .is_some_and(|prefix| prefix.ends_with('.'))
    });

    match serde_json::from_str(text) {
        Ok(value @ (Value::Number(_) | Value::Bool(_))) if !is_text => value,
        _ => json!(text),
    }
}

/// Converts the text of a URL parameter to JSON for a field of this kind. Only booleans, enum numbers and free-form objects
/// need converting; proto3 JSON accepts other numbers as text.
fn parse_field_value(kind: &Kind, text: &str) -> Value {
    // Some generated clients send a free-form object as JSON.
    let is_free_form = kind
        .as_message()
        .is_some_and(|message| message.full_name() == "google.protobuf.Struct");
    if is_free_form && let Ok(object @ Value::Object(_)) = serde_json::from_str::<Value>(text) {
        return object;
    }

    let is_boolean = match kind {
        Kind::Bool => true,
        Kind::Message(message) => message.full_name() == "google.protobuf.BoolValue",
        _ => false,
    };

    match text.parse::<bool>() {
        Ok(flag) if is_boolean => json!(flag),
        _ => match (kind, text.parse::<i32>()) {
            (Kind::Enum(_), Ok(number)) => json!(number),
            _ => json!(text),
        },
    }
}

#[cfg(test)]
mod tests {
    use super::super::message::{json_to_dynamic_message, parse_json_object};
    use super::*;
    use crate::edge::catalogue::catalogue;

    /// Returns the message of a readiness check with this body and query.
    fn parse_request(body: &str, query: &str) -> Result<Value, Error> {
        let method = catalogue()
            .find_rest_method("POST", "/v1/readiness:check")
            .unwrap();
        let mut fields = parse_json_object(body.as_bytes())?;
        apply_query_parameters(&mut fields, &method.input, query)?;
        Ok(serde_json::to_value(json_to_dynamic_message(&method.input, fields)?).unwrap())
    }

    #[test]
    fn query_overrides_body_fields_at_any_depth() {
        let body = r#"{"listing": {"vin": "A", "key": "k"}, "markets": ["KE"]}"#;
        let json = parse_request(body, "listing.vin=B&markets=AE&markets=KG").unwrap();
        assert_eq!(
            json,
            json!({"listing": {"vin": "B", "key": "k"}, "markets": ["AE", "KG"]})
        );
    }

    #[test]
    fn facts_in_a_query_string_become_numbers_booleans_or_text() {
        let query = "listing.facts.vehicle.seats=5&listing.facts.vehicle.modified=false&listing.facts.vehicle.colour=A";
        let json = parse_request(
            r#"{"listing": {"facts": {"vehicle": {"doors": 4}}}}"#,
            query,
        )
        .unwrap();
        let vehicle = &json["listing"]["facts"]["vehicle"];
        assert_eq!(vehicle["seats"].as_f64(), Some(5.0));
        assert_eq!(vehicle["modified"], false);
        assert_eq!(vehicle["colour"], "A");
        assert_eq!(vehicle["doors"].as_f64(), Some(4.0), "the body has it");
    }

    #[test]
    fn numeric_looking_text_and_date_facts_stay_strings() {
        let query = "listing.facts.vehicle.model=500&listing.facts.vehicle.first_registered=2019";
        let json = parse_request("", query).unwrap();
        let facts = json!({"vehicle": {"model": "500", "first_registered": "2019"}});
        assert_eq!(json["listing"]["facts"], facts);
    }

    #[test]
    fn contradictory_parameters_are_refused() {
        for (body, query) in [
            ("", "request_id=a&requestId=b"),
            ("", "requestId=a&requestId=b"),
            ("", "requestId.part=a"),
            ("", "listing.facts.a=1&listing.facts.a.b=2"),
            ("", "listing.facts.a.b=2&listing.facts.a=1"),
            ("", "listing=a&listing.vin=b"),
            (r#"{"listing": {"facts": {"a": 1}}}"#, "listing.facts.a.b=2"),
            ("", "requestId=%FF"),
            ("", "requestId=%4"),
        ] {
            assert!(parse_request(body, query).is_err(), "{body} {query}");
        }
    }
}
