//! Schemas of messages in proto3 JSON, with the comments of the API contract.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use prost_reflect::{EnumDescriptor, FieldDescriptor, Kind, MessageDescriptor};
use serde_json::{Map, Value, json};

use crate::edge::catalogue::{catalogue, proto_comment};
use crate::edge::descriptors::{collect_nested_message_types, is_required};

/// Returns the schemas of all messages and enums in requests and responses, by full name.
pub(super) fn all_message_and_enum_schemas() -> Map<String, Value> {
    let mut requests = BTreeMap::new();
    let mut responses = BTreeMap::new();
    for method in catalogue().public_methods() {
        collect_nested_message_types(&method.input, &mut requests);
        collect_nested_message_types(&method.output, &mut responses);
    }

    let mut schemas = Map::new();
    let messages = requests.iter().chain(&responses);
    for (name, message) in messages.filter(|(_, message)| !message.is_map_entry()) {
        // Responses leave out empty fields. So only messages that are never part of a response have required fields.
        let is_request_only = !responses.contains_key(name);
        schemas.insert(name.clone(), message_schema(message, is_request_only));
        for field in message.fields() {
            if let Kind::Enum(kind) = field.kind() {
                schemas.insert(kind.full_name().to_owned(), enum_schema(&kind));
            }
        }
    }
    schemas
}

/// Returns the names of an enum's values; none if no method uses the enum.
pub(super) fn enum_value_names(enum_name: &str) -> Value {
    static SCHEMAS: LazyLock<Map<String, Value>> = LazyLock::new(all_message_and_enum_schemas);
    SCHEMAS
        .get(enum_name)
        .map_or_else(|| json!([]), |schema| schema["enum"].clone())
}

/// True if a path supplies this field of a request, so that the body need not have it.
fn is_in_path(field: &FieldDescriptor) -> bool {
    catalogue()
        .methods
        .iter()
        .filter(|method| method.input == *field.parent_message())
        .flat_map(|method| &method.bindings)
        .flat_map(|binding| binding.path_variables(&binding.template))
        .any(|(variable, _)| variable == field.name())
}

/// Returns the JSON schema of a message. Only a message that occurs in requests alone has required fields and forbids unknown
/// ones, because responses omit empty fields and may gain new ones.
fn message_schema(message: &MessageDescriptor, is_request_only: bool) -> Value {
    let mut properties = Map::new();
    let mut required_names = Vec::new();
    for field in message.fields() {
        let mut schema = field_schema(&field);
        let description = proto_comment(&field.parent_message().parent_file(), field.path());
        if !description.is_empty() && schema.get("$ref").is_none() {
            schema["description"] = json!(description);
        }
        if is_request_only && is_required(&field) && !is_in_path(&field) {
            required_names.push(json!(field.json_name()));
        }
        properties.insert(field.json_name().to_owned(), schema);
    }

    let mut schema = json!({"type": "object", "properties": properties});
    if is_request_only {
        schema["additionalProperties"] = json!(false);
    }
    let description = proto_comment(&message.parent_file(), message.path());
    if !description.is_empty() {
        schema["description"] = json!(description);
    }
    if !required_names.is_empty() {
        schema["required"] = Value::Array(required_names);
    }
    schema
}

fn enum_schema(kind: &EnumDescriptor) -> Value {
    let file = kind.parent_file();
    let names = kind.values().map(|value| value.name().to_owned());
    // A Markdown list, because tools read descriptions as Markdown.
    let meanings: Vec<String> = kind
        .values()
        .map(|value| {
            format!(
                "\n- `{}`: {}",
                value.name(),
                proto_comment(&file, value.path())
            )
        })
        .collect();

    json!({
        "type": "string",
        "description": format!("{}\n{}", proto_comment(&file, kind.path()), meanings.concat()),
        "enum": names.collect::<Vec<_>>(),
    })
}

/// Returns the schema of a field in proto3 JSON.
pub(super) fn field_schema(field: &FieldDescriptor) -> Value {
    if field.is_map()
        && let Kind::Message(entry) = field.kind()
    {
        let value = entry.map_entry_value_field();
        return json!({"type": "object", "additionalProperties": single_value_schema(&value)});
    }
    if field.is_list() {
        return json!({"type": "array", "items": single_value_schema(field)});
    }
    single_value_schema(field)
}

/// Returns the schema for one value of a field.
fn single_value_schema(field: &FieldDescriptor) -> Value {
    match field.kind() {
        Kind::Message(message) => match message.full_name() {
            "google.protobuf.Timestamp" => json!({
                "type": "string", "format": "date-time", "example": "2026-03-02T04:00:00Z",
            }),
            "google.protobuf.Duration" => json!({
                "type": "string", "pattern": "^-?[0-9]{1,12}(\\.[0-9]{1,9})?s$", "example": "2s",
            }),
            "google.protobuf.FieldMask" => {
                json!({"type": "string", "description": "Field names, separated by commas."})
            }
            "google.protobuf.Struct" => json!({"type": "object", "additionalProperties": true}),
            "google.protobuf.Value" => json!({}),
            name if name.starts_with("google.protobuf.") => json!({"type": "object"}),
            name => json!({"$ref": format!("#/components/schemas/{name}")}),
        },
        Kind::Enum(kind) => json!({"$ref": format!("#/components/schemas/{}", kind.full_name())}),
        Kind::String if field.name() == "request_id" => json!({"type": "string", "maxLength": 64}),
        // Even a VIN gets no pattern, because generated clients would then refuse one that is empty or written loosely.
        Kind::String => json!({"type": "string"}),
        Kind::Bytes => json!({
            "type": "string", "format": "byte", "contentEncoding": "base64", "pattern": "^[A-Za-z0-9+/]*={0,2}$",
        }),
        Kind::Bool => json!({"type": "boolean"}),
        Kind::Double => json!({"type": "number", "format": "double"}),
        Kind::Float => json!({"type": "number", "format": "float"}),
        Kind::Int32 | Kind::Sint32 | Kind::Sfixed32 => {
            integer_schema(i64::from(i32::MIN), i64::from(i32::MAX), "int32")
        }
        Kind::Uint32 | Kind::Fixed32 => integer_schema(0, i64::from(u32::MAX), "uint32"),
        // proto3 JSON writes 64-bit integers as strings, because a double cannot hold them.
        Kind::Int64 | Kind::Sint64 | Kind::Sfixed64 => {
            json!({"type": "string", "format": "int64", "pattern": "^-?[0-9]{1,19}$"})
        }
        Kind::Uint64 | Kind::Fixed64 => {
            json!({"type": "string", "format": "uint64", "pattern": "^[0-9]{1,20}$"})
        }
    }
}

fn integer_schema(minimum: i64, maximum: i64, format: &str) -> Value {
    json!({"type": "integer", "format": format, "minimum": minimum, "maximum": maximum})
}
