//! Operations of the OpenAPI document: one for each REST binding in the API contract.

use prost_reflect::{FieldDescriptor, Kind, MessageDescriptor};
use serde_json::{Map, Value, json};

use super::super::examples::example_request;
use super::schema;
use crate::edge::catalogue::{ApiMethod, HttpBinding, catalogue, proto_comment};
use crate::edge::descriptors::{is_required, is_well_known_protobuf_type};
use crate::edge::failure::error_response_schema;
use crate::edge::rest::message::to_camel_case;

/// Returns the operations of all methods by path and HTTP method, sorted within each package.
pub(super) fn operations_by_path() -> Map<String, Value> {
    let mut bindings: Vec<(&ApiMethod, &HttpBinding)> = catalogue()
        .methods
        .iter()
        .flat_map(|method| method.bindings.iter().map(move |binding| (method, binding)))
        .collect();
    bindings.sort_by_key(|&(method, binding)| {
        let package = method.service.strip_suffix(method.service_name.as_str());
        (package, &binding.template, &binding.verb)
    });

    let mut paths = Map::new();
    for (method, binding) in bindings {
        let path = openapi_path_for_binding(binding);
        let item = paths.entry(path).or_insert_with(|| json!({}));
        item[binding.verb.to_ascii_lowercase()] = build_operation(method, binding);
    }
    paths
}

/// Returns the path of a binding in the document. OpenAPI forbids two paths that differ only in the names of their variables,
/// such as `{vin}` and `{vehicle.vin}`, so such bindings share the shorter one.
fn openapi_path_for_binding(binding: &HttpBinding) -> String {
    shortest_equivalent_template(binding)
        .split_inclusive(['{', '}'])
        .map(|part| match part.strip_suffix('}') {
            Some(variable) => path_parameter_name(variable) + "}",
            None => part.to_owned(),
        })
        .collect()
}

/// Returns the shortest of all path templates that differ from this binding's only in the names of their variables.
fn shortest_equivalent_template(binding: &HttpBinding) -> &str {
    catalogue()
        .methods
        .iter()
        .flat_map(|method| &method.bindings)
        .filter(|other| {
            other.matches_path(&binding.template) && binding.matches_path(&other.template)
        })
        .map(|other| other.template.as_str())
        .min_by_key(|template| (template.len(), *template))
        .unwrap_or(&binding.template)
}

/// Renames a path variable such as `listing.vin` to `listingVin`, because a dot is legal but breaks tools. Only the document has
/// the new name; clients send the same path.
fn path_parameter_name(name: &str) -> String {
    to_camel_case(name, &['.', '_'])
}

/// Builds the OpenAPI operation for one REST binding of a method. Members that do not apply are left out.
fn build_operation(method: &ApiMethod, binding: &HttpBinding) -> Value {
    let index = method
        .bindings
        .iter()
        .position(|other| std::ptr::eq(other, binding));
    // Operation ids must be unique, so a method's further bindings are numbered from 2.
    let suffix = match index {
        None | Some(0) => String::new(),
        Some(index) => format!("_{}", index + 1),
    };
    let parameters = build_parameters(method, binding);
    let body = || {
        json!({ "required": true, "content": { "application/json": {
            "schema": schema_reference(&method.input),
            "example": example_request(&method.input),
        }}})
    };

    let mut operation = json!({
        "operationId": format!("{}_{}{suffix}", method.service_name, method.name),
        "parameters": Some(parameters).filter(|parameters| !parameters.is_empty()),
        "requestBody": binding.has_body.then(body),
        "responses": build_responses(method),
        "tags": [method.service_name],
        "summary": method.first_comment_sentence(),
        "description": format!("{} Scope: `{}`. {}", method.comment, method.scope, method.usage.description),
        "security": (method.scope == "public").then(|| json!([])),
        "x-scope": method.scope,
        "x-grpc": format!("{}/{}", method.service, method.name),
    });

    if let Some(members) = operation.as_object_mut() {
        members.retain(|_, value| !value.is_null());
    }
    operation
}

fn schema_reference(message: &MessageDescriptor) -> Value {
    json!({ "$ref": format!("#/components/schemas/{}", message.full_name()) })
}

fn build_responses(method: &ApiMethod) -> Value {
    let message = schema_reference(&method.output);
    let success = if method.server_streaming {
        json!({
            "description": "Server-streamed responses (a JSON array by default; NDJSON or SSE via Accept).",
            "content": {
                "application/json": { "schema": { "type": "array", "items": message } },
                "application/x-ndjson": { "schema": message },
                "text/event-stream": { "schema": message },
            },
        })
    } else {
        json!({
            "description": "Successful response.",
            "content": { "application/json": { "schema": message } },
        })
    };

    let mut error = error_response_schema();
    error["description"] = json!("An error, as a gRPC status mapped to an HTTP status.");
    json!({ "200": success, "default": error })
}

/// Returns the variables of the path, the fields in the query and the idempotency key.
fn build_parameters(method: &ApiMethod, binding: &HttpBinding) -> Vec<Value> {
    let mut parameters: Vec<Value> = binding
        .path_variables(shortest_equivalent_template(binding))
        .filter_map(|(name, variable)| {
            let field = find_nested_field(&method.input, name)?;
            Some(build_parameter(
                &path_parameter_name(variable.trim_matches(['{', '}'])),
                "path",
                true,
                &field,
            ))
        })
        .collect();

    if !binding.has_body {
        add_query_parameters(&mut parameters, &method.input, "", binding);
    }
    if method.idempotent && binding.verb != "GET" {
        parameters.push(json!({
            "name": "Idempotency-Key", "in": "header", "required": false,
            "schema": {"type": "string"}, "description": "Fills an empty `requestId`: the same key and body have one effect. The response to a repetition has the header `Idempotent-Replayed: true`.",
        }));
    }
    parameters
}

/// Returns the field of a path variable, such as `listing.vin`.
fn find_nested_field(message: &MessageDescriptor, name: &str) -> Option<FieldDescriptor> {
    match name.split_once('.') {
        Some((first, rest)) => {
            find_nested_field(message.get_field_by_name(first)?.kind().as_message()?, rest)
        }
        None => message.get_field_by_name(name),
    }
}

/// Adds the request fields that are not in the path. A query cannot hold maps and lists of messages.
fn add_query_parameters(
    parameters: &mut Vec<Value>,
    message: &MessageDescriptor,
    field_prefix: &str,
    binding: &HttpBinding,
) {
    for field in message.fields() {
        let name = format!("{field_prefix}{}", field.json_name());
        let variable = path_parameter_name(&name);
        if binding
            .path_variables(&binding.template)
            .any(|(path_variable, _)| path_parameter_name(path_variable) == variable)
        {
            continue;
        }

        match field.kind() {
            Kind::Message(facts) if facts.full_name() == "google.protobuf.Struct" => {
                let mut parameter = build_parameter(&name, "query", false, &field);
                parameter["style"] = json!("deepObject");
                parameter["explode"] = json!(true);
                parameters.push(parameter);
            }
            Kind::Message(inner) if !is_well_known_protobuf_type(&inner) => {
                if !field.is_list() && !field.is_map() {
                    add_query_parameters(parameters, &inner, &format!("{name}."), binding);
                }
            }
            _ => {
                let required = field_prefix.is_empty() && is_required(&field);
                parameters.push(build_parameter(&name, "query", required, &field));
            }
        }
    }
}

fn build_parameter(name: &str, location: &str, required: bool, field: &FieldDescriptor) -> Value {
    json!({
        "name": name,
        "in": location,
        "required": required,
        "schema": schema::field_schema(field),
        "description": proto_comment(&field.parent_message().parent_file(), field.path()),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_binding_has_an_operation_with_all_path_variables() {
        let mut operations = 0;
        for (path, item) in operations_by_path() {
            for operation in item.as_object().unwrap().values() {
                let parameters = operation["parameters"].as_array().into_iter().flatten();
                let variables = parameters.filter(|parameter| parameter["in"] == "path");
                assert_eq!(variables.count(), path.matches('{').count(), "{path}");
                operations += 1;
            }
        }
        let rules = catalogue()
            .methods
            .iter()
            .flat_map(|method| &method.bindings);
        assert_eq!(operations, rules.count());
    }
}
