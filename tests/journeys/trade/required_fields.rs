//! The server refuses each field that the protos mark as required, when it is empty.

use std::collections::BTreeSet;

use bytes::{BufMut as _, Bytes};
use http_body_util::{BodyExt as _, Full};
use prost::Message as _;
use prost_reflect::{
    DynamicMessage, FieldDescriptor, Kind, MessageDescriptor, MethodDescriptor, Value,
};
use tongguan_access::{Grant, Role};
use tongguan_rpc::Body;
use tonic::Status;
use tonic_types::StatusExt as _;
use tower::ServiceExt as _;

use super::office::{EXPORTER, Office};
use super::{TempFolder, own_installation};

/// A request in which one marked field is empty, and whose messages on the way to it are present.
struct Probe {
    field: FieldDescriptor,
    /// As errors write it, such as `cars[0].vin`.
    path: String,
    /// False if the field is in a message that the request may leave out.
    is_always_required: bool,
    message: DynamicMessage,
}

fn is_marked(field: &FieldDescriptor) -> bool {
    let option = field
        .parent_pool()
        .get_extension_by_name("google.api.field_behavior");
    field.options().has_extension(&option.unwrap())
}

fn list_probes(descriptor: &MessageDescriptor) -> Vec<Probe> {
    let mut probes = Vec::new();
    for field in descriptor.fields() {
        if is_marked(&field) {
            probes.push(Probe {
                path: field.name().to_owned(),
                is_always_required: true,
                field: field.clone(),
                message: DynamicMessage::new(descriptor.clone()),
            });
        }

        let Kind::Message(inner) = field.kind() else {
            continue;
        };
        if field.is_map() || !inner.package_name().starts_with("tongguan.") {
            continue;
        }
        for probe in list_probes(&inner) {
            let value = Value::Message(probe.message);
            let (value, index) = if field.is_list() {
                (Value::List(vec![value]), "[0]")
            } else {
                (value, "")
            };
            let mut message = DynamicMessage::new(descriptor.clone());
            message.set_field(&field, value);
            probes.push(Probe {
                field: probe.field,
                is_always_required: probe.is_always_required && is_marked(&field),
                path: format!("{}{index}.{}", field.name(), probe.path),
                message,
            });
        }
    }
    probes
}

/// Adds what a few methods need before they look at the probe's field.
fn add_preconditions(probe: &mut Probe, method: &MethodDescriptor, office: &Office) {
    match (method.name(), probe.path.as_str()) {
        ("BatchAddCars", "cars[0].vin") => {
            let contract_id = Value::String(office.contract_id.clone());
            probe.message.set_field_by_name("contract_id", contract_id);
            // The result of a car names the field without the list.
            "vin".clone_into(&mut probe.path);
        }
        // Otherwise the stored values stand in for the empty ones.
        ("SaveCompany" | "UpdateContract", _) => {
            let field = method.input().get_field_by_name("update_mask").unwrap();
            let mask = probe
                .message
                .get_field_mut(&field)
                .as_message_mut()
                .unwrap();
            mask.set_field_by_name("paths", Value::List(vec![Value::String("*".to_owned())]));
        }
        ("UpdateBody", "update_mask") => {
            let body = probe
                .message
                .get_field_by_name("body")
                .unwrap()
                .into_owned();
            probe.message.set_field_by_name("body", body);
        }
        _ => {}
    }
}

/// The wrong fields that the server names, for the whole call or in the result of one car.
async fn find_wrong_fields(
    office: &Office,
    method: &MethodDescriptor,
    request: &DynamicMessage,
) -> Vec<String> {
    let mut frame = vec![0];
    frame.put_u32(request.encoded_len() as u32);
    request.encode(&mut frame).unwrap();

    let token = if method.parent_service().name() == "Sandbox" {
        let grant = Grant::new("sandbox-one".parse().unwrap(), "tester").role(Role::Operator);
        office.server.suite.access.mint_token(&grant)
    } else if method.name() == "ReadStoredHistories" {
        let grant = Grant::new("acme".parse().unwrap(), "service:clearance");
        office
            .server
            .suite
            .access
            .mint_token(&grant.scope("maintenance.peer"))
    } else {
        office.server.token_of(Role::Operator, EXPORTER)
    };
    let request = http::Request::post(format!(
        "/{}/{}",
        method.parent_service().full_name(),
        method.name()
    ))
    .header("content-type", "application/grpc")
    .header("authorization", format!("Bearer {token}"))
    .body(Body::new(Full::new(Bytes::from(frame))))
    .unwrap();
    let response = office
        .server
        .gateway
        .clone()
        .oneshot(request)
        .await
        .unwrap();

    if let Some(status) = Status::from_header_map(response.headers()) {
        let violations = status
            .get_details_bad_request()
            .map(|details| details.field_violations);
        return violations
            .into_iter()
            .flatten()
            .map(|violation| violation.field)
            .collect();
    }

    let body = response.into_body().collect().await.unwrap().to_bytes();
    let message =
        DynamicMessage::decode(method.output(), body.get(5..).unwrap_or_default()).unwrap();
    let json = serde_json::to_value(message).unwrap();
    let violations = json["results"][0]["problem"]["fieldViolations"].as_array();
    violations
        .into_iter()
        .flatten()
        .map(|violation| violation["field"].as_str().unwrap().to_owned())
        .collect()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn each_field_that_is_marked_as_required_is_refused_when_empty() {
    let folder = TempFolder::fresh();
    let office = Office::open(own_installation(&folder)).await;
    let pool = tongguan_api::descriptors();
    let recommended_for = pool
        .get_extension_by_name("tongguan.common.v1.recommended_for")
        .unwrap();

    let mut unproved: BTreeSet<String> = pool
        .all_messages()
        .flat_map(|message| message.fields().collect::<Vec<_>>())
        .filter(is_marked)
        .map(|field| field.full_name().to_owned())
        .collect();
    assert!(unproved.contains("tongguan.clearance.v1.Contract.currency"));

    let mut taken = Vec::new();
    let services = pool
        .services()
        .filter(|service| service.package_name().starts_with("tongguan."));
    for method in services.flat_map(|service| service.methods().collect::<Vec<_>>()) {
        for mut probe in list_probes(&method.input()) {
            add_preconditions(&mut probe, &method, &office);

            let wrong_fields = find_wrong_fields(&office, &method, &probe.message).await;

            let is_refused = wrong_fields.iter().any(|field| {
                *field == probe.path || field.starts_with(&format!("{}.", probe.path))
            });
            if is_refused {
                unproved.remove(probe.field.full_name());
            } else if probe.is_always_required && method.options().has_extension(&recommended_for) {
                taken.push(format!(
                    "{} {}: {wrong_fields:?}",
                    method.name(),
                    probe.path
                ));
            }
        }
    }

    assert!(
        taken.is_empty() && unproved.is_empty(),
        "{taken:#?} {unproved:#?}"
    );
    office.server.stop().await;
    folder.remove();
}
