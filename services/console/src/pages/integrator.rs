//! Pages for integrators: API keys and test VINs of the sandbox, webhook endpoints, the event log.

use askama::Template;
use futures::future::try_join;
use serde_json::{Map, Value};
use tongguan_api::gateway::v1::{
    ApiKey, CreateApiKeyRequest, CreateEndpointRequest, DeleteEndpointRequest, Endpoint, Event,
    ListApiKeysRequest, ListEndpointsRequest, ListEventsRequest, ListEventsResponse,
    ListMagicVinsRequest, MagicVin, RevokeApiKeyRequest, RotateSecretRequest, SendTestEventRequest,
    endpoint,
};

use super::{Page, PageContext, validate_id};
use crate::address;
use crate::api::ApiError;
use crate::page::{Layout, redirect_to, render_page};
use crate::texts::text;

/// Range of event numbers that a page covers. An exporter sees only its own events in this range.
const PAGE_SIZE: u64 = 200;
/// Range of event numbers if the page shows only one kind.
const WIDE_PAGE: u64 = 1_000;

#[derive(Template)]
#[template(path = "integrator.html")]
struct IntegratorPage {
    layout: Layout,
    /// Absent if the tenant is no sandbox.
    sandbox: Option<Sandbox>,
    endpoints: Vec<Endpoint>,
    /// A new key or endpoint with its secrets, which are shown only once.
    new_secrets: Option<NewSecrets>,
}

#[derive(Default)]
struct Sandbox {
    keys: Vec<ApiKey>,
    vins: Vec<MagicVin>,
}

/// The secrets of a new key or endpoint.
struct NewSecrets {
    label: String,
    secrets: Vec<String>,
}

/// Helpers with which the templates display an [`Endpoint`].
pub(crate) trait EndpointExt {
    fn css_class(&self) -> &'static str;
}

impl EndpointExt for Endpoint {
    fn css_class(&self) -> &'static str {
        if self.state() == endpoint::State::Active {
            "yes"
        } else {
            "no"
        }
    }
}

/// The endpoints that are not deleted.
pub(super) async fn fetch_webhook_endpoints(
    context: &PageContext,
) -> Result<Vec<Endpoint>, ApiError> {
    let query = ListEndpointsRequest {
        page_size: 100,
        ..Default::default()
    };
    let mut endpoints = context.gateway.call(&query).await?.endpoints;
    endpoints.retain(|endpoint| endpoint.state() != endpoint::State::Deleted);
    Ok(endpoints)
}

async fn fetch_sandbox(context: &PageContext) -> Result<Option<Sandbox>, ApiError> {
    if !context.user.tenant.starts_with("sandbox-") || !context.user.has_scope("sandbox.read") {
        return Ok(None);
    }

    let (keys, vins) = try_join(
        context.gateway.call(&ListApiKeysRequest {}),
        context.gateway.call(&ListMagicVinsRequest {}),
    )
    .await?;
    Ok(Some(Sandbox {
        keys: keys.keys,
        vins: vins.vins,
    }))
}

pub(super) async fn show_keys_and_endpoints(_: address::Integrator, context: PageContext) -> Page {
    show_integrator_page(&context, None).await
}

/// Shows the page, with a new key or endpoint if one was created.
async fn show_integrator_page(context: &PageContext, new_secrets: Option<NewSecrets>) -> Page {
    let (sandbox, endpoints) =
        try_join(fetch_sandbox(context), fetch_webhook_endpoints(context)).await?;
    Ok(render_page(&IntegratorPage {
        layout: context.layout("integrator"),
        sandbox,
        endpoints,
        new_secrets,
    }))
}

/// Creates an API key and shows its secret once.
pub(super) async fn create_api_key(_: address::ApiKeys, context: PageContext) -> Page {
    let request = &context.request;
    let body = CreateApiKeyRequest {
        label: request.field("label").to_owned(),
        roles: request
            .all("role")
            .filter(|role| !role.is_empty())
            .map(str::to_owned)
            .collect(),
        ..Default::default()
    };
    let key = context.post_idempotent_change(&body).await?;

    let new_secrets = NewSecrets {
        label: key.label,
        secrets: vec![key.secret],
    };
    show_integrator_page(&context, Some(new_secrets)).await
}

pub(super) async fn revoke_api_key(
    address::RevokeApiKey(key): address::RevokeApiKey,
    context: PageContext,
) -> Page {
    let request = RevokeApiKeyRequest {
        key: validate_id(&key)?.to_owned(),
    };
    context.gateway.call(&request).await?;
    Ok(redirect_to(address::Integrator))
}

/// Creates a webhook endpoint and shows the keys that verify its messages.
pub(super) async fn create_webhook_endpoint(_: address::Endpoints, context: PageContext) -> Page {
    let request = &context.request;
    let kinds = request
        .field("kinds")
        .split([' ', ','])
        .filter(|kind| !kind.is_empty());

    let mut signatures = vec![endpoint::Signature::V1a.into()];
    if !request.field("shared").is_empty() {
        signatures.push(endpoint::Signature::V1.into());
    }

    let body = CreateEndpointRequest {
        url: request.field("url").to_owned(),
        note: request.field("note").to_owned(),
        kind_prefixes: kinds.map(str::to_owned).collect(),
        signatures,
        ..Default::default()
    };
    let endpoint = context.post_idempotent_change(&body).await?;
    show_integrator_page(&context, Some(endpoint_secrets(endpoint))).await
}

fn endpoint_secrets(endpoint: Endpoint) -> NewSecrets {
    let secrets = endpoint.public_keys.into_iter().chain([endpoint.secret]);
    NewSecrets {
        label: endpoint.url,
        secrets: secrets.filter(|secret| !secret.is_empty()).collect(),
    }
}

pub(super) async fn send_test_event(
    address::TestEndpoint(id): address::TestEndpoint,
    context: PageContext,
) -> Page {
    let request = SendTestEventRequest {
        endpoint: validate_id(&id)?.to_owned(),
        ..Default::default()
    };
    context.post_idempotent_change(&request).await?;
    Ok(redirect_to(address::Endpoint(id)))
}

/// Replaces an endpoint's secret, and shows the new one once.
pub(super) async fn rotate_secret(
    address::RotateEndpointSecret(id): address::RotateEndpointSecret,
    context: PageContext,
) -> Page {
    let request = RotateSecretRequest {
        endpoint: validate_id(&id)?.to_owned(),
        ..Default::default()
    };
    let endpoint = context.post_idempotent_change(&request).await?;
    show_integrator_page(&context, Some(endpoint_secrets(endpoint))).await
}

pub(super) async fn delete_endpoint(
    address::DeleteEndpoint(id): address::DeleteEndpoint,
    context: PageContext,
) -> Page {
    let request = DeleteEndpointRequest {
        endpoint: validate_id(&id)?.to_owned(),
        ..Default::default()
    };
    context.gateway.call(&request).await?;
    Ok(redirect_to(address::Integrator))
}

#[derive(Template)]
#[template(path = "events.html")]
struct EventsPage {
    layout: Layout,
    events: Vec<Event>,
    kind: String,
    /// Cursor of the page with older events; absent if there are none.
    earlier: Option<u64>,
    /// Cursor of the page with newer events; absent if there are none.
    later: Option<u64>,
}

/// Shows one page of the event log, newest first. A page covers a fixed range of sequence numbers after the cursor `after`;
/// without a cursor, it is the last range.
pub(super) async fn show_event_log(_: address::Events, context: PageContext) -> Page {
    let kind = context.request.field("kind");
    let size = if kind.is_empty() {
        PAGE_SIZE
    } else {
        WIDE_PAGE
    };
    let newest = fetch_newest_sequence(&context).await?;
    let requested_cursor = context.request.field("after").parse().unwrap_or(u64::MAX);
    let mut after = requested_cursor.min(newest.saturating_sub(size));

    let mut response = match fetch_events(&context, after, size).await {
        // The gateway no longer has these events, so start at the oldest one.
        Err(ApiError::Refused(refusal)) if refusal.metadata.contains_key("oldest_cursor") => {
            after = refusal.metadata["oldest_cursor"]
                .parse()
                .unwrap_or_default();
            fetch_events(&context, after, size).await?
        }
        result => result?,
    };

    let last = after + size;
    response.events.retain(|event| event.sequence <= last);
    response.events.reverse();

    let oldest = response.anchor_sequence;
    Ok(render_page(&EventsPage {
        layout: context.layout("integrator"),
        events: response.events,
        kind: kind.to_owned(),
        earlier: (after > oldest).then(|| after.saturating_sub(size).max(oldest)),
        later: (last < newest).then_some(last),
    }))
}

/// The data of an event, sorted by name.
fn event_data(event: &Event) -> Map<String, Value> {
    let mut data = serde_json::to_value(&event.data).unwrap_or_default();
    data.sort_all_objects();
    serde_json::from_value(data).unwrap_or_default()
}

/// Events after a number, of the kind that the user chose.
async fn fetch_events(
    context: &PageContext,
    after_sequence: u64,
    page_size: u64,
) -> Result<ListEventsResponse, ApiError> {
    let query = ListEventsRequest {
        after: after_sequence,
        page_size: page_size as i32,
        kind_prefix: context.request.field("kind").to_owned(),
        ..Default::default()
    };
    context.gateway.call(&query).await
}

/// Finds the sequence number of the newest event. The API has no call for it, so this sends a cursor far beyond the end and
/// reads the number from the refusal.
async fn fetch_newest_sequence(context: &PageContext) -> Result<u64, ApiError> {
    let query = ListEventsRequest {
        after: i64::MAX as u64,
        page_size: 1,
        ..Default::default()
    };
    match context.gateway.call(&query).await {
        Err(ApiError::Refused(refusal)) if refusal.metadata.contains_key("newest_cursor") => {
            let newest = refusal.metadata["newest_cursor"].parse::<u64>();
            Ok(newest.unwrap_or_default())
        }
        result => result.map(|_| 0),
    }
}
