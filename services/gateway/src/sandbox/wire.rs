//! Converts the messages of the sandbox to and from proto.

use std::mem::take;

use time::OffsetDateTime;
use tongguan_access::Role;
use tongguan_api::gateway::v1 as pb;
use tongguan_rpc::{Invalid, Violations, wire};
use tongguan_vocabulary::FieldFault;
use uuid::Uuid;

use crate::idempotency::{IdempotencyKey, parse_idempotency_key};
use crate::sandbox::domain::{ApiKey, magic_vins};
use crate::sandbox::service::NewApiKey;

const MAX_LABEL_CHARS: usize = 100;

pub(crate) fn encode_magic_vins() -> pb::ListMagicVinsResponse {
    let vins = magic_vins().map(|magic| pb::MagicVin {
        vin: magic.vin.to_owned(),
        forces: magic.forces.to_owned(),
        description: magic.description.to_owned(),
    });
    pb::ListMagicVinsResponse {
        vins: vins.collect(),
    }
}

pub(crate) fn parse_set_clock_request(
    mut request: pb::SetClockRequest,
) -> Result<(IdempotencyKey, OffsetDateTime), Invalid> {
    let mut violations = Violations::default();
    let key = parse_idempotency_key(&mut violations, take(&mut request.request_id), &request);
    let time = request.time.as_ref().and_then(wire::instant);
    violations.check(time.is_some(), "time", || {
        FieldFault::required("is required: the new time of the clock")
    });
    Ok((key, violations.finish_with(time)?))
}

pub(crate) fn parse_reset_request(
    mut request: pb::ResetRequest,
) -> Result<IdempotencyKey, Invalid> {
    let mut violations = Violations::default();
    let key = parse_idempotency_key(&mut violations, take(&mut request.request_id), &request);
    violations.finish().map(|()| key)
}

pub(crate) fn encode_clock(time: OffsetDateTime) -> pb::SandboxClock {
    pb::SandboxClock {
        time: Some(wire::timestamp(time)),
    }
}

pub(crate) fn parse_create_key_request(
    mut request: pb::CreateApiKeyRequest,
) -> Result<(IdempotencyKey, NewApiKey), Invalid> {
    const MAX_ROLES: usize = 9;

    let mut violations = Violations::default();
    let key = parse_idempotency_key(&mut violations, take(&mut request.request_id), &request);
    let label = violations.optional_text("label", &request.label, MAX_LABEL_CHARS);

    let count = request.roles.len();
    violations.check((1..=MAX_ROLES).contains(&count), "roles", || {
        FieldFault::wrong_count(
            count,
            1,
            MAX_ROLES,
            format!("has {count} roles, must have 1 to {MAX_ROLES}"),
        )
    });
    let mut roles = Vec::new();
    for (index, role) in request.roles.iter().take(MAX_ROLES).enumerate() {
        roles.extend(violations.parse::<Role>(&format!("roles[{index}]"), role));
    }

    violations.finish()?;
    Ok((key, NewApiKey { label, roles }))
}

pub(crate) fn parse_api_key_id(request: &pb::RevokeApiKeyRequest) -> Result<Uuid, Invalid> {
    let mut violations = Violations::default();
    let id = violations.parse("key", &request.key);
    violations.finish_with(id)
}

pub(crate) fn encode_key_with_secret(api_key: ApiKey, secret: String) -> pb::ApiKey {
    pb::ApiKey {
        secret,
        ..encode_api_key(api_key)
    }
}

pub(crate) fn encode_api_keys(keys: Vec<ApiKey>) -> pb::ListApiKeysResponse {
    pb::ListApiKeysResponse {
        keys: keys.into_iter().map(encode_api_key).collect(),
    }
}

pub(crate) fn encode_api_key(key: ApiKey) -> pb::ApiKey {
    pb::ApiKey {
        key: key.id.to_string(),
        label: key.label,
        roles: key.roles,
        organisation: key.organisation.unwrap_or_default(),
        create_time: Some(wire::timestamp(key.created)),
        revoke_time: key.revoked.map(wire::timestamp),
        created_by: key.created_by,
        secret: String::new(),
    }
}
