//! The ways in which a call to the gateway fails.

use std::collections::BTreeMap;

use serde::Deserialize;
use tongguan_api::common::v1::FieldViolation;
use tongguan_rpc::assign_arguments;
use tongguan_vocabulary::ViolationKind;

/// Why a call to the gateway failed.
#[derive(Debug, Clone)]
pub(crate) enum ApiError {
    /// The gateway or a service behind it is unavailable, so nothing was decided.
    Unavailable,
    /// A change got no answer, so nobody knows whether it was made.
    OutcomeUnknown,
    /// The token is invalid or has expired.
    Unauthenticated,
    /// The gateway refused the request.
    Refused(ApiRefusal),
}

impl ApiError {
    /// The refusal, which the user can act on. Any other error ends the page.
    pub(crate) fn into_refusal(self) -> Result<ApiRefusal, Self> {
        match self {
            Self::Refused(refusal) => Ok(refusal),
            error => Err(error),
        }
    }

    /// True for a refusal with this reason.
    pub(crate) fn has_reason(&self, reason: &str) -> bool {
        matches!(self, Self::Refused(refusal) if refusal.reason == reason)
    }

    /// The error of a call that changes something: after an outage, nobody knows whether the change was made.
    pub(crate) fn for_change(self) -> Self {
        match self {
            Self::Unavailable => Self::OutcomeUnknown,
            error => error,
        }
    }
}

/// An error response of the API.
#[derive(Debug, Default, Clone)]
pub(crate) struct ApiRefusal {
    /// HTTP status.
    pub(crate) status: u16,
    /// The API's own sentence. It names the particulars, and is mostly English.
    pub(crate) message: String,
    /// The fault and its remedy, in the user's language; empty if the gateway sent no such text.
    pub(crate) localized_message: String,
    /// Reason from the API's catalogue, such as `INVALID_FIELDS`.
    pub(crate) reason: String,
    /// Invalid fields. `Locale::describe_fault` puts them into the user's words.
    pub(crate) fields: Vec<FieldViolation>,
    /// Values that belong to the reason, such as `oldest_cursor`.
    pub(crate) metadata: BTreeMap<String, String>,
}

impl ApiRefusal {
    /// Splits the refusal of a request with a list: a field such as `cars[3].price` belongs to the fourth row.
    pub(crate) fn split_by_row<Row>(mut self, rows: &[Row]) -> Vec<(Option<&Row>, Self)> {
        if self.fields.is_empty() {
            return vec![(None, self)];
        }

        std::mem::take(&mut self.fields)
            .into_iter()
            .map(|violation| {
                let row = violation
                    .field
                    .split(['[', ']'])
                    .nth(1)
                    .and_then(|index| rows.get(index.parse::<usize>().ok()?));
                (
                    row,
                    Self {
                        fields: vec![violation],
                        ..self.clone()
                    },
                )
            })
            .collect()
    }

    /// The sentence that the user reads first.
    pub(crate) fn headline(&self) -> &str {
        match self.localized_message.as_str() {
            "" => &self.message,
            localized => localized,
        }
    }

    /// The technical details of the refusal in one line, for support staff: its reason, the English message, and the invalid
    /// fields.
    pub(crate) fn technical_details(&self) -> String {
        let mut parts = vec![self.reason.clone()];
        if self.headline() != self.message {
            parts.push(self.message.clone());
        }
        for violation in &self.fields {
            parts.push(format!("{}: {}", violation.field, violation.description));
        }

        parts.retain(|part| !part.is_empty());
        parts.join(" · ")
    }

    /// Converts the gateway's JSON error (`google.rpc.Status`) into a refusal. Prefers the texts in the user's language.
    pub(super) fn from_status(http_status: u16, status: RpcStatus) -> Self {
        let mut refusal = Self {
            status: http_status,
            message: status.message,
            ..Self::default()
        };

        for detail in status.details {
            if refusal.reason.is_empty() {
                refusal.reason = detail.reason;
            }
            if !detail.locale.is_empty() {
                refusal.localized_message = detail.message;
            }
            refusal.metadata.extend(detail.metadata);

            for violation in detail.field_violations {
                // Only a newer gateway can translate a kind that this version does not know.
                let is_known = ViolationKind::from_code(&violation.reason).is_some();
                let translation = violation.localized_message.filter(|_| !is_known);
                refusal.fields.push(FieldViolation {
                    field: violation.field,
                    description: translation
                        .map_or(violation.description, |localized| localized.message),
                    reason: violation.reason,
                    ..Default::default()
                });
            }
        }

        refusal.metadata = assign_arguments(&mut refusal.fields, refusal.metadata)
            .into_iter()
            .collect();
        refusal
    }
}

/// While the console runs, its only own error is a lack of random numbers.
impl From<crate::Error> for ApiError {
    fn from(_: crate::Error) -> Self {
        Self::Unavailable
    }
}

/// `google.rpc.Status`. It and its details are not in `proto/`, so they have no generated messages.
#[derive(Deserialize, Default)]
#[serde(default)]
pub(super) struct RpcStatus {
    pub(super) message: String,
    details: Vec<ErrorDetail>,
}

/// The fields of `ErrorInfo`, `BadRequest` and `LocalizedMessage`.
#[derive(Deserialize, Default)]
#[serde(default, rename_all = "camelCase")]
struct ErrorDetail {
    reason: String,
    metadata: BTreeMap<String, String>,
    field_violations: Vec<JsonFieldViolation>,
    locale: String,
    message: String,
}

#[derive(Deserialize, Default)]
#[serde(default, rename_all = "camelCase")]
struct JsonFieldViolation {
    field: String,
    description: String,
    reason: String,
    localized_message: Option<LocalizedMessage>,
}

#[derive(Deserialize, Default)]
#[serde(default)]
struct LocalizedMessage {
    message: String,
}

/// Replaces a refusal by the default value, for a part of a page that the user may not see.
pub(crate) fn default_if_refused<T: Default>(response: Result<T, ApiError>) -> Result<T, ApiError> {
    match response {
        // A rate limit says nothing about what the user may see.
        Err(ApiError::Refused(refusal)) if refusal.status != 429 => Ok(T::default()),
        response => response,
    }
}

/// A refusal by the console itself.
pub(crate) fn refusal_error(status: u16, message: &str) -> ApiError {
    ApiError::Refused(ApiRefusal {
        status,
        message: message.to_owned(),
        ..ApiRefusal::default()
    })
}

/// A refusal of one field by the console itself.
pub(crate) fn field_error(field: &str, message: &str) -> ApiError {
    let violation = FieldViolation {
        field: field.to_owned(),
        description: message.to_owned(),
        ..Default::default()
    };
    ApiError::Refused(ApiRefusal {
        status: 400,
        fields: vec![violation],
        ..ApiRefusal::default()
    })
}

/// A refusal with status 404.
pub(crate) fn not_found() -> ApiError {
    ApiError::Refused(ApiRefusal {
        status: 404,
        ..ApiRefusal::default()
    })
}
