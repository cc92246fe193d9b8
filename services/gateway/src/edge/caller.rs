//! `GET /v1/caller`: the identity and the permissions of the caller, for programs that show only what is allowed.

use std::sync::Arc;

use http::request::Parts;
use http::{Method, Response, header};
use http_body_util::Full;
use serde::Serialize;
use serde_json::{Value, json};
use time::format_description::well_known::Rfc3339;
use tongguan_access::{Access, Caller, Role};
use tongguan_rpc::Body;
use tongguan_vocabulary::{Clock, day_in_china};
use tonic::Status;

use super::failure::error_response_schema;
use super::response::{response_with_content_type, with_header};
use crate::accounts::domain::Account;

pub(crate) const PATH: &str = "/v1/caller";

/// What the gateway's process knows about the safety of its data.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct InstallationStatus {
    /// True for a restored copy that the operator has not released.
    pub restored_copy: bool,
    /// True while a loss of data is not acknowledged.
    pub data_loss: bool,
    /// True while expiry and deletion wait, because the machine's clock has jumped ahead.
    pub clock_jumped: bool,
    /// `None` if the process makes no backups.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub backup: Option<BackupStatus>,
}

/// The state of the automatic backups.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct BackupStatus {
    /// Time of the last good copy, RFC 3339; empty if there is none.
    pub last_time: String,
    /// True if the last attempt made no copy.
    pub skipped: bool,
    /// True if no other place is configured for the copies.
    pub beside_data: bool,
}

/// True if a request asks for its own caller.
pub(super) fn is_get_caller_request(parts: &Parts) -> bool {
    parts.method == Method::GET && parts.uri.path() == PATH
}

/// Returns the caller of a request that needs this scope.
pub(super) fn authenticate_with_scope(
    access: &Access,
    parts: &Parts,
    scope: &str,
) -> Result<Arc<Caller>, Status> {
    let caller = access.authenticate(&parts.headers)?;
    caller.require_scope(scope)?;
    Ok(caller)
}

/// Returns the caller of a valid token. `time` is the clock for the caller's requests, because a sandbox has its own.
pub(super) fn describe_caller(
    access: &Access,
    clock: &Clock,
    mut installation: InstallationStatus,
    parts: &Parts,
) -> Result<Response<Body>, Status> {
    let caller = access.authenticate(&parts.headers)?;
    let time = clock.now() + access.shift(&caller.tenant).duration();
    let today = day_in_china(time);

    let account = parts.extensions.get::<Account>();
    let organisation_name = account.map(|account| account.membership.organisation.name.as_str());

    let mut json = json!({
        "tenant": caller.tenant.as_str(),
        "subject": caller.subject,
        "organisation": caller.organisation.as_deref().unwrap_or_default(),
        "organisationName": organisation_name.unwrap_or_default(),
        "account": account.is_some(),
        "person": caller.person,
        "roles": caller.roles.iter().map(|role| role.as_str()).collect::<Vec<_>>(),
        "scopes": caller.scopes.iter().collect::<Vec<_>>(),
        "time": time.format(&Rfc3339).unwrap_or_default(),
        "today": today.to_string(),
    });

    if !caller.scopes.allows("accounts.manage") {
        installation.backup = None;
    }
    if installation != InstallationStatus::default() {
        json["installation"] = json!(installation);
    }
    Ok(uncached_json_response(&json))
}

/// Returns a JSON response that no cache stores.
pub(super) fn uncached_json_response(json: &Value) -> Response<Body> {
    let body = Body::new(Full::from(json.to_string()));
    let response = response_with_content_type("application/json", body);
    with_header(response, header::CACHE_CONTROL, "no-store")
}

/// OpenAPI entry of the path, which is not a method of a service.
pub(crate) fn openapi_path_item() -> Value {
    let text = |description: &str| json!({ "type": "string", "description": description });
    let texts = |description: &str| json!({ "type": "array", "items": { "type": "string" }, "description": description });
    let roles: Vec<&str> = Role::ALL.iter().map(|role| role.as_str()).collect();

    json!({ "get": {
        "operationId": "getCaller",
        "tags": ["ExportReadiness"],
        "summary": "Reads who the caller is.",
        "description": "Answers what the token or API key of the request stands for. Needs a valid token and no scope.",
        "x-scope": "any",
        "responses": {
            "200": { "description": "The caller.", "content": { "application/json": { "schema": {
                "type": "object",
                "required": ["tenant", "subject", "organisation", "person", "roles", "scopes", "time", "today"],
                "properties": {
                    "tenant": text("The tenant whose data the caller works on."),
                    "subject": text("The caller's name at its issuer."),
                    "organisation": text("Unified social credit code of its organisation; empty where the token names none."),
                    "organisationName": text("Name of that organisation; empty unless the caller has an account."),
                    "account": { "type": "boolean", "description": "Whether the caller has signed in with a password." },
                    "person": { "type": "boolean", "description": "Whether the caller is a natural person." },
                    "roles": texts(&format!("Of {}.", roles.join(", "))),
                    "scopes": texts("What it may do, such as `clearance.read`; `*` stands for any service or any verb."),
                    "time": text("The instant by which its requests are judged; a sandbox has a clock of its own."),
                    "today": text("The same as a day in China, YYYY-MM-DD."),
                    "installation": {
                        "type": "object",
                        "description": "The state of the installation's data, if there is anything to say: `restoredCopy`, `clockJumped`, and for administrators `dataLoss` and `backup`.",
                    },
                },
            }}}},
            "default": error_response_schema(),
        },
    }})
}
