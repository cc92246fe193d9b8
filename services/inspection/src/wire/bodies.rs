//! Decodes requests about inspection bodies.

use tongguan_api::inspection::v1 as pb;
use tongguan_rpc::{Invalid, Violations};
use tongguan_vocabulary::{FieldFault, PartialDate};
use uuid::Uuid;

use super::{check_and_truncate_list, check_period, decode_request_id};
use crate::domain::inspection_body::{
    Accreditation, AccreditationScope, NewInspectionBody, Suspension,
};
use crate::domain::signing_key::{SigningPublicKey, parse_public_key};
use crate::domain::standard::normalise_standard_name;
use crate::domain::vehicle::Category;
use crate::service::InspectionBodyChangeRequest;
use crate::store::InspectionBodyChange;

const MAX_NAME_CHARS: usize = 200;
const MAX_ETAG_CHARS: usize = 40;
const MAX_REASON_CHARS: usize = 500;
const MAX_ID_CHARS: usize = 64;
const MAX_KEYS: usize = 10;
const MAX_NUMBER_CHARS: usize = 40;
const MAX_STANDARD_CHARS: usize = 40;

/// Fields that an update can change.
const UPDATABLE_FIELDS: [&str; 6] = [
    "name",
    "accreditations",
    "keys",
    "retest_days",
    "admitted_by",
    "invited_by",
];

/// Decodes a new body, with the idempotency key.
pub(crate) fn decode_new_inspection_body(
    message: pb::RegisterBodyRequest,
) -> Result<(String, NewInspectionBody), Invalid> {
    let mut violations = Violations::default();
    let key = decode_request_id(&mut violations, &message.request_id);
    let Some(body) = violations.required("body", message.body) else {
        return violations.finish_with(None);
    };

    let name = violations.text("body.name", &body.name, MAX_NAME_CHARS);
    let organisation = violations.credit_code("body.organisation", &body.organisation);
    let accreditations = decode_accreditations(&mut violations, body.accreditations);
    let keys = decode_signing_keys(&mut violations, body.keys);
    let retest_days = decode_retest_days(&mut violations, body.retest_days);
    let tenant = violations.optional_parse("tenant", &message.tenant);
    if !body.invited_by.is_empty() {
        violations.credit_code("body.invited_by", &body.invited_by);
    }
    violations.finish()?;

    let new_body = NewInspectionBody {
        name,
        organisation,
        accreditations,
        keys,
        retest_days,
        tenant,
        invited_by: body.invited_by,
    };
    Ok((key, new_body))
}

/// Decodes an update of a body.
pub(crate) fn decode_inspection_body_update(
    message: pb::UpdateBodyRequest,
) -> Result<InspectionBodyChangeRequest, Invalid> {
    let mut violations = Violations::default();
    let request_id = decode_request_id(&mut violations, &message.request_id);
    let Some(body) = violations.required("body", message.body) else {
        return violations.finish_with(None);
    };
    let id: Option<Uuid> = violations.parse("body.id", &body.id);
    let etag = violations.text("body.etag", &body.etag, MAX_ETAG_CHARS);

    let paths = message.update_mask.map_or_default(|mask| mask.paths);
    violations.check(!paths.is_empty(), "update_mask", FieldFault::missing);
    for path in &paths {
        if UPDATABLE_FIELDS.contains(&path.as_str()) {
            continue;
        }
        let message = format!(
            "{path} cannot be changed; allowed: {}",
            UPDATABLE_FIELDS.join(", ")
        );
        violations.add(
            "update_mask",
            FieldFault::not_a_choice(UPDATABLE_FIELDS.join(", "), message),
        );
    }

    let is_in_mask = |field: &str| paths.iter().any(|path| path == field);
    let change = InspectionBodyChange::Amend {
        admitted_by_authority: is_in_mask("admitted_by")
            .then(|| body.admitted_by == i32::from(pb::AdmittedBy::Authority)),
        invited_by: is_in_mask("invited_by").then(|| match body.invited_by.as_str() {
            "" => String::new(),
            code => violations.credit_code("body.invited_by", code),
        }),
        name: is_in_mask("name").then(|| violations.text("body.name", &body.name, MAX_NAME_CHARS)),
        accreditations: is_in_mask("accreditations")
            .then(|| decode_accreditations(&mut violations, body.accreditations)),
        keys: is_in_mask("keys").then(|| decode_signing_keys(&mut violations, body.keys)),
        retest_days: is_in_mask("retest_days")
            .then(|| decode_retest_days(&mut violations, body.retest_days)),
    };

    let id = violations.finish_with(id)?;
    Ok(InspectionBodyChangeRequest {
        request_id,
        id,
        etag: Some(etag),
        change,
    })
}

/// Decodes a suspension, which needs no etag.
pub(crate) fn decode_suspension(
    message: pb::SuspendBodyRequest,
) -> Result<InspectionBodyChangeRequest, Invalid> {
    let mut violations = Violations::default();
    let key = decode_request_id(&mut violations, &message.request_id);
    let id: Option<Uuid> = violations.parse("id", &message.id);
    let Some(period) = violations.required("suspension", message.suspension) else {
        return violations.finish_with(None);
    };

    let from = violations.day("suspension.from", period.from);
    let until = violations.optional_day("suspension.until", period.until);
    let reason = violations.text("suspension.reason", &period.reason, MAX_REASON_CHARS);
    check_period(&mut violations, "suspension.until", from, until);
    let (id, from) = violations.finish_with(id.zip(from))?;

    let suspension = Suspension {
        from: from.into(),
        until: until.map(PartialDate::from),
        reason,
        by_authority: false,
    };
    Ok(InspectionBodyChangeRequest {
        request_id: key,
        id,
        etag: None,
        change: if message.undo {
            InspectionBodyChange::TakeBackSuspension(suspension)
        } else {
            InspectionBodyChange::Suspend(suspension)
        },
    })
}

/// Checks the number of days in which a body allows partial retests.
fn decode_retest_days(violations: &mut Violations, days: u32) -> u16 {
    const MAX_DAYS: u16 = 90;
    let valid_days = u16::try_from(days).ok().filter(|days| *days <= MAX_DAYS);
    violations.check(valid_days.is_some(), "body.retest_days", || {
        FieldFault::too_large(
            MAX_DAYS,
            format!("is {days}; at most {MAX_DAYS} is allowed"),
        )
    });
    valid_days.unwrap_or_default()
}

/// Decodes the public keys of an inspection body; their ids must differ.
fn decode_signing_keys(
    violations: &mut Violations,
    messages: Vec<pb::BodyKey>,
) -> Vec<SigningPublicKey> {
    let messages = check_and_truncate_list(violations, "body.keys", messages, MAX_KEYS);

    let mut keys: Vec<SigningPublicKey> = Vec::new();
    for (index, message) in messages.into_iter().enumerate() {
        let path = format!("body.keys[{index}]");
        let Some(key) = decode_signing_key(violations, &path, message) else {
            continue;
        };

        let is_duplicate = keys.iter().any(|other| other.id == key.id);
        violations.check(!is_duplicate, &format!("{path}.id"), || {
            FieldFault::duplicate(format!("{:?} is given twice", key.id))
        });
        keys.push(key);
    }
    keys
}

/// Decodes one public key with its period of validity. `path` names it in violations.
fn decode_signing_key(
    violations: &mut Violations,
    path: &str,
    message: pb::BodyKey,
) -> Option<SigningPublicKey> {
    let id = violations.optional_text(&format!("{path}.id"), &message.id, MAX_ID_CHARS);
    let has_valid_id = id
        .bytes()
        .all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'.' | b'-' | b'_'));
    violations.check(has_valid_id, &format!("{path}.id"), || {
        FieldFault::wrong_characters(
            "A–Z a–z 0–9 . - _",
            "has other characters than letters, digits, dots, dashes and underscores",
        )
    });

    let public_key = parse_public_key(&message.public_key)
        .map_err(|reason| {
            violations.add(format!("{path}.public_key"), FieldFault::malformed(reason));
        })
        .ok();
    let from = violations.day(&format!("{path}.valid_from"), message.valid_from);
    let until = violations.optional_day(&format!("{path}.valid_until"), message.valid_until);
    check_period(violations, &format!("{path}.valid_until"), from, until);

    Some(SigningPublicKey::new(
        id,
        public_key?,
        from?.into(),
        until.map(PartialDate::from),
    ))
}

fn decode_accreditations(
    violations: &mut Violations,
    messages: Vec<pb::Accreditation>,
) -> Vec<Accreditation> {
    let count = messages.len();
    violations.check((1..=20).contains(&count), "body.accreditations", || {
        FieldFault::wrong_count(
            count,
            1,
            20,
            format!("has {count} entries; 1 to 20 are allowed"),
        )
    });
    messages
        .into_iter()
        .enumerate()
        .filter_map(|(index, message)| {
            decode_accreditation(
                violations,
                &format!("body.accreditations[{index}]"),
                message,
            )
        })
        .collect()
}

/// Decodes one accreditation with its period and scopes. `path` names it in violations.
fn decode_accreditation(
    violations: &mut Violations,
    path: &str,
    message: pb::Accreditation,
) -> Option<Accreditation> {
    const MAX_SCOPES: usize = 50;

    let scheme = violations.enumeration(&format!("{path}.scheme"), message.scheme);
    let number = violations.text(&format!("{path}.number"), &message.number, MAX_NUMBER_CHARS);
    let from = violations.day(&format!("{path}.valid_from"), message.valid_from);
    let until = violations.day(&format!("{path}.valid_until"), message.valid_until);
    check_period(violations, &format!("{path}.valid_until"), from, until);

    let count = message.scopes.len();
    violations.check(
        (1..=MAX_SCOPES).contains(&count),
        &format!("{path}.scopes"),
        || {
            FieldFault::wrong_count(
                count,
                1,
                MAX_SCOPES,
                format!("has {count} entries; 1 to {MAX_SCOPES} are allowed"),
            )
        },
    );

    let mut scopes = Vec::with_capacity(count);
    for (index, scope) in message.scopes.into_iter().enumerate() {
        let path = format!("{path}.scopes[{index}]");
        let standard = normalise_standard_name(&violations.text(
            &format!("{path}.standard"),
            &scope.standard,
            MAX_STANDARD_CHARS,
        ));
        violations.check(
            !scope.categories.is_empty(),
            &format!("{path}.categories"),
            || FieldFault::required("are required"),
        );
        let mut categories = Vec::new();
        for (index, value) in scope.categories.into_iter().enumerate() {
            let category: Option<Category> =
                violations.enumeration(&format!("{path}.categories[{index}]"), value);
            categories.extend(category);
        }
        scopes.push(AccreditationScope {
            standard,
            categories,
        });
    }

    Some(Accreditation {
        scheme: scheme?,
        number,
        valid_from: from?.into(),
        valid_until: until?.into(),
        scopes,
    })
}
