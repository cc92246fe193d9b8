//! Converts between the gateway's JSON and the generated messages of the API.
//!
//! The gateway may be newer than the console. So, as in binary protobuf, an unknown field is skipped and an unknown enum value
//! becomes an unknown number. The `Deserialize` of the generated messages refuses both, and most messages do not have one.

use prost::Name;
use prost_reflect::{DeserializeOptions, DynamicMessage, Kind, MessageDescriptor};
use serde::de::Error;
use serde_json::{Map, Value};

use super::ApiError;
use super::refusal_error;

/// Stands for an enum value that this version does not know. No enum of the API has a negative value.
const UNKNOWN_ENUM_NUMBER: i32 = -1;

/// Writes a request as proto3 JSON, which leaves out the fields that have their default value.
pub(super) fn request_to_json<M: Name>(request: &M) -> Result<Value, ApiError> {
    encoded_to_json(&M::full_name(), &request.encode_to_vec())
}

fn encoded_to_json(message_name: &str, encoded: &[u8]) -> Result<Value, ApiError> {
    let descriptor = find_descriptor(message_name).map_err(invalid_request)?;
    let message = DynamicMessage::decode(descriptor, encoded).map_err(invalid_request)?;
    let mut json = serde_json::to_value(message).map_err(invalid_request)?;

    // The entries of a map come in random order, but equal requests must give equal idempotency keys.
    json.sort_all_objects();
    Ok(json)
}

/// Reads a request from the values of a form. A value for which the request has no field is an error, so that none is lost.
pub(crate) fn request_from_json<M: Name + Default>(json: Value) -> Result<M, ApiError> {
    let descriptor = find_descriptor(&M::full_name()).map_err(invalid_request)?;
    let message = DynamicMessage::deserialize(descriptor, json).map_err(invalid_request)?;
    message.transcode_to().map_err(invalid_request)
}

fn find_descriptor(message_name: &str) -> serde_json::Result<MessageDescriptor> {
    tongguan_api::descriptors()
        .get_message_by_name(message_name)
        .ok_or_else(|| Error::custom(format!("the API has no message {message_name}")))
}

fn invalid_request(error: impl ToString) -> ApiError {
    refusal_error(400, &error.to_string())
}

/// Converts facts to the `Struct` in which requests carry them.
pub(crate) fn to_struct(facts: Map<String, Value>) -> pbjson_types::Struct {
    let fields = facts
        .into_iter()
        .map(|(name, value)| (name, to_struct_value(value)));
    pbjson_types::Struct {
        fields: fields.collect(),
    }
}

fn to_struct_value(value: Value) -> pbjson_types::Value {
    use pbjson_types::value::Kind;

    let kind = match value {
        Value::Null => Kind::NullValue(0),
        Value::Bool(flag) => Kind::BoolValue(flag),
        Value::Number(number) => Kind::NumberValue(number.as_f64().unwrap_or_default()),
        Value::String(text) => Kind::StringValue(text),
        Value::Array(values) => Kind::ListValue(pbjson_types::ListValue {
            values: values.into_iter().map(to_struct_value).collect(),
        }),
        Value::Object(fields) => Kind::StructValue(to_struct(fields)),
    };
    pbjson_types::Value { kind: Some(kind) }
}

/// Reads a response, also one of a newer gateway.
pub(super) fn response_from_json<M: Name + Default>(json: Value) -> serde_json::Result<M> {
    json_to_dynamic_message(&M::full_name(), json)?
        .transcode_to()
        .map_err(Error::custom)
}

fn json_to_dynamic_message(
    message_name: &str,
    mut json: Value,
) -> serde_json::Result<DynamicMessage> {
    let descriptor = find_descriptor(message_name)?;

    // prost-reflect would drop unknown values from lists without a trace.
    replace_unknown_enum_values(&descriptor, &mut json);

    let options = DeserializeOptions::new().deny_unknown_fields(false);
    DynamicMessage::deserialize_with_options(descriptor, json, &options)
}

/// Reads a message from the JSON that a test wrote.
#[cfg(test)]
pub(crate) fn message_from_json<M: Name + Default>(json: Value) -> M {
    response_from_json(json).unwrap()
}

/// Replaces each enum name that this version does not know with [`UNKNOWN_ENUM_NUMBER`], also in nested messages and lists.
fn replace_unknown_enum_values(descriptor: &MessageDescriptor, json: &mut Value) {
    let Value::Object(fields) = json else {
        return;
    };

    for (name, value) in fields {
        let Some(field) = descriptor.get_field_by_json_name(name) else {
            continue;
        };
        let elements = match value {
            Value::Array(elements) => elements.as_mut_slice(),
            element => std::slice::from_mut(element),
        };

        for element in elements {
            match (field.kind(), element.as_str()) {
                (Kind::Enum(values), Some(name)) if values.get_value_by_name(name).is_none() => {
                    *element = UNKNOWN_ENUM_NUMBER.into();
                }
                // Well-known types such as `Struct` have a JSON form of their own.
                (Kind::Message(message), _) if message.package_name() != "google.protobuf" => {
                    replace_unknown_enum_values(&message, element);
                }
                _ => {}
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;
    use tongguan_api::clearance::v1::{ManifestVerification, Verdict};
    use tongguan_api::destinations::v1::ListMarketsRequest;
    use tongguan_api::rest::PagedRequest as _;

    use super::*;

    #[test]
    fn unknown_field_is_skipped_and_unknown_enum_value_is_kept() {
        let line = json!({ "vin": "V", "newField": 1, "verdict": "VERDICT_NEW", "alerts": ["BORDER_ALERT_NEW"] });

        let manifest: ManifestVerification = message_from_json(json!({ "lines": [line] }));

        assert_eq!(manifest.lines[0].vin, "V");
        assert_eq!(manifest.lines[0].verdict(), Verdict::Unspecified);
        assert_eq!(manifest.lines[0].alerts, [UNKNOWN_ENUM_NUMBER]);
    }

    #[test]
    fn list_response_items_come_from_the_first_repeated_field() {
        let response = json!({ "markets": [{ "market": "KZ" }], "withoutRules": [{ "market": "QX" }], "nextPageToken": "2" });

        let (markets, next_page_token) =
            ListMarketsRequest::split_page(message_from_json(response));

        assert_eq!(markets.len(), 1);
        assert_eq!(markets[0].market, "KZ");
        assert_eq!(next_page_token, "2");
    }

    #[test]
    fn request_keeps_a_stated_no_or_zero_and_leaves_out_other_defaults() {
        let company = json!({ "name": "", "unrectifiedViolations": false, "appraisers": 0 });
        let request: tongguan_api::clearance::v1::SaveCompanyRequest =
            request_from_json(json!({ "company": company })).unwrap();

        let sent = request_to_json(&request).unwrap();

        assert_eq!(
            sent,
            json!({ "company": { "unrectifiedViolations": false, "appraisers": 0 } })
        );
    }

    #[test]
    fn facts_are_sent_whole_and_in_the_same_order_each_time() {
        let facts = json!({ "e": false, "d": [], "c": ["hail"], "b": 0, "a": "" });
        let request = tongguan_api::clearance::v1::OpenCaseRequest {
            declared_facts: facts.as_object().cloned().map(to_struct),
            ..Default::default()
        };

        let sent = request_to_json(&request).unwrap();

        assert_eq!(
            sent.to_string(),
            r#"{"declaredFacts":{"a":"","b":0.0,"c":["hail"],"d":[],"e":false}}"#
        );
    }

    #[test]
    fn form_value_without_a_field_in_the_request_is_refused() {
        let request = request_from_json::<tongguan_api::gateway::v1::SignInRequest>(
            json!({ "logon": "li.wei" }),
        );

        assert!(
            matches!(request, Err(ApiError::Refused(refusal)) if refusal.message.contains("logon"))
        );
    }
}
