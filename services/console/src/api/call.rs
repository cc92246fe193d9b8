//! Distributes the fields of a request over the path, the query and the body of its REST call.

use std::marker::PhantomData;

use bytes::Bytes;
use serde_json::Value;
use tongguan_api::rest::{IdempotentRequest, RestRequest};
use tongguan_certificate::Digest;

use super::json::request_to_json;
use super::{ApiError, to_camel_case};
use crate::url_encoding::percent_encode;

/// A request in the form in which the gateway gets it.
pub(crate) struct RestCall<R> {
    path: String,
    /// The fields that the path does not carry; null if the method takes them as a query.
    pub(crate) body: Value,
    request: PhantomData<R>,
}

impl<R: RestRequest> RestCall<R> {
    pub(crate) fn new(request: &R) -> Result<Self, ApiError> {
        let mut fields = request_to_json(request)?;

        let mut path = fill_path(choose_template(R::PATHS, &fields), &mut fields);
        if !R::HAS_BODY {
            append_to_query(&mut path, "", &fields.take());
        }

        Ok(Self {
            path,
            body: fields,
            request: PhantomData,
        })
    }

    /// The path with its query.
    pub(super) fn path(&self) -> &str {
        &self.path
    }

    pub(super) fn encode_body(&self) -> Bytes {
        if R::HAS_BODY {
            self.body.to_string().into()
        } else {
            Bytes::new()
        }
    }
}

impl<R: IdempotentRequest> RestCall<R> {
    /// Adds a key that is the same whenever this form makes this call. Replicas of two releases must derive the same key.
    pub(crate) fn with_idempotency_key(mut self, form_id: &str) -> Self {
        let key = Digest::of(format!("{form_id} {} {}", self.path, self.body).as_bytes());
        self.body["requestId"] = key.to_string().into();
        self
    }
}

/// The first template whose variables all have a value, or else the first one.
fn choose_template<'a>(templates: &[&'a str], fields: &Value) -> &'a str {
    templates
        .iter()
        .find(|template| list_variables(template).all(|name| !find_field(fields, name).is_null()))
        .or(templates.first())
        .copied()
        .unwrap_or_default()
}

/// Replaces the variables of a template, and removes their fields. A nested message stays whole.
fn fill_path(template: &str, fields: &mut Value) -> String {
    let mut path = template.to_owned();
    for name in list_variables(template) {
        path = path.replace(
            &format!("{{{name}}}"),
            &encode_value(find_field(fields, name)),
        );
        if let Value::Object(fields) = fields {
            let json_name = to_camel_case(name);
            fields.retain(|field, _| *field != json_name);
        }
    }
    path
}

fn list_variables(template: &str) -> impl Iterator<Item = &str> {
    template.split(['{', '}']).skip(1).step_by(2)
}

/// The value of a field such as `case_id` or `vehicle.vin`; null if it is empty.
fn find_field<'a>(fields: &'a Value, name: &str) -> &'a Value {
    name.split('.')
        .fold(fields, |message, field| &message[to_camel_case(field)])
}

/// A list repeats its parameter, and a field of a nested message has a name such as `from.year`.
fn append_to_query(path: &mut String, name: &str, value: &Value) {
    match value {
        Value::Object(fields) => {
            for (field, value) in fields {
                append_to_query(
                    path,
                    format!("{name}.{field}").trim_start_matches('.'),
                    value,
                );
            }
        }
        Value::Array(elements) => {
            for element in elements {
                append_to_query(path, name, element);
            }
        }
        scalar => {
            let separator = if path.contains('?') { "&" } else { "?" };
            path.extend([separator, &percent_encode(name), "=", &encode_value(scalar)]);
        }
    }
}

fn encode_value(value: &Value) -> String {
    match value {
        Value::Null => String::new(),
        Value::String(text) => percent_encode(text),
        scalar => percent_encode(&scalar.to_string()),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;
    use tongguan_api::clearance::v1::{
        GetStatisticsRequest, ListCarsRequest, ListPapersRequest, RemoveCarDocumentRequest,
        WithdrawCaseRequest,
    };
    use tongguan_api::registry::v1::UpdateVehicleRequest;

    use super::*;
    use crate::api::message_from_json;

    fn call_of<R: RestRequest + Default>(request: Value) -> RestCall<R> {
        RestCall::new(&message_from_json(request)).unwrap()
    }

    #[test]
    fn idempotency_key_covers_the_form_the_path_and_the_other_fields() {
        let call = call_of::<WithdrawCaseRequest>(json!({ "caseId": "c-1", "reason": "sold" }));

        let body = call.with_idempotency_key("form-7").body;

        let key = Digest::of(br#"form-7 /v1/cases/c-1:withdraw {"reason":"sold"}"#);
        assert_eq!(
            body,
            json!({ "reason": "sold", "requestId": key.to_string() })
        );
    }

    #[test]
    fn text_in_a_path_cannot_select_another_method() {
        let call = call_of::<RemoveCarDocumentRequest>(
            json!({ "caseId": "{document_id}", "documentId": "../a:b?c" }),
        );

        assert_eq!(
            call.path(),
            "/v1/cars/%7Bdocument_id%7D/documents/..%2Fa%3Ab%3Fc:remove"
        );
        assert_eq!(call.encode_body(), "{}");
    }

    #[test]
    fn method_without_a_body_gets_its_fields_as_a_query() {
        let cars = call_of::<ListCarsRequest>(
            json!({ "vins": ["A", "B"], "query": "a&b", "stage": "STAGE_LICENSED" }),
        );
        let statistics = call_of::<GetStatisticsRequest>(json!({ "from": { "year": 2026 } }));

        assert_eq!(
            cars.path(),
            "/v1/cars?query=a%26b&stage=STAGE_LICENSED&vins=A&vins=B"
        );
        assert_eq!(cars.encode_body(), "");
        assert_eq!(statistics.path(), "/v1/statistics?from.year=2026");
    }

    #[test]
    fn additional_path_is_used_when_the_first_lacks_a_value() {
        let of_batch = call_of::<ListPapersRequest>(json!({ "batchId": "b-1" }));
        let of_cars = call_of::<ListPapersRequest>(json!({ "caseIds": ["c-1"] }));

        assert_eq!(of_batch.path(), "/v1/licenceBatches/b-1/papers");
        assert_eq!(of_cars.path(), "/v1/papers?caseIds=c-1");
    }

    #[test]
    fn nested_field_fills_the_path_and_stays_in_the_body() {
        let call = call_of::<UpdateVehicleRequest>(json!({ "vehicle": { "vin": "V" } }));

        assert_eq!(UpdateVehicleRequest::VERB, http::Method::PATCH);
        assert_eq!(call.path(), "/v1/vehicles/V");
        assert_eq!(call.body, json!({ "vehicle": { "vin": "V" } }));
    }
}
