//! Reasons to refuse a call before it reaches its handler.

use std::collections::HashMap;
use std::time::Duration;

use tongguan_api::common::v1::ErrorReason;
use tonic::{Code, Status};
use tonic_types::{ErrorDetails, StatusExt as _};

use crate::{Role, Scopes};

/// Why a call is refused. The messages go to the caller and help to repair an integration. They reveal nothing about other
/// tenants or our keys.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum Refusal {
    /// There is no `authorization: Bearer …`, or more than one.
    #[error("send exactly one `authorization: Bearer …` header")]
    NoToken,
    /// The token is not three parts of base64url JSON, or too long.
    #[error(
        "the token is not a signed JSON Web Token of at most 6 KiB: send the issuer's token complete and without quotes; if you sent a session's secret or an API key, it has ended"
    )]
    Malformed,
    /// The token is well-formed but can not be used here.
    #[error("the token cannot be used: {0}")]
    Claims(String),
    /// The token's algorithm is not the one of its key.
    #[error("the token's algorithm does not match its key")]
    Algorithm,
    /// The key is unknown, or the signature is wrong.
    #[error("the token is not signed with a trusted key")]
    Signature,
    /// The issuer's keys were not fetched since the token's key was first seen, so nothing is known about the token.
    #[error("the token's key has not been fetched from its issuer {0:?} yet: retry later")]
    NoKeys(String),
    /// The issuer in the token does not own the key.
    #[error(
        "the token's key does not belong to the issuer {0:?}: check the names in [access] issuers"
    )]
    Issuer(String),
    /// The token is for another audience.
    #[error(
        "the token's audience is {found}, but must include `{required}`: change `aud` at the issuer"
    )]
    Audience {
        /// The audience in the token.
        found: String,
        /// The required audience.
        required: String,
    },
    /// The token has expired.
    #[error("the token has expired")]
    Expired,
    /// The token is not valid yet.
    #[error("the token is not valid yet")]
    NotYetValid,
    /// The tenant is missing, malformed, or not allowed for the issuer.
    #[error(
        "the token's tenant is invalid or not allowed for its issuer: see the issuer's `tenants` in [access] issuers"
    )]
    Tenant,
    /// The caller lacks the scope of the method.
    #[error(
        "the method needs the scope {scope}, which these roles have: {}",
        roles_with_scope(scope)
    )]
    ScopeMissing {
        /// The required scope.
        scope: String,
    },
    /// The token claims the scope of the method, but an outside issuer's token does not get it.
    #[error(
        "the method needs the scope {scope}, which this token names but does not grant. If the token's `scope` lists other rights, \
         ask for {scope} too. Otherwise the user needs one of these roles, and the issuer's `roles` in [access] issuers must allow it: {}. \
         The operator can also add the scope to the issuer's `grantable_scopes`",
        roles_with_scope(scope)
    )]
    ScopeWithheld {
        /// The required scope.
        scope: String,
    },
    /// The method is unknown, or has no scope in its proto file.
    #[error("this version does not have the method: check its name, or upgrade the server")]
    NoPolicy,
}

/// Lists the roles that have a scope, separated by commas, for an error message.
fn roles_with_scope(scope: &str) -> String {
    let has_scope = |role: &Role| {
        let scopes: Scopes = role.scopes().iter().copied().collect();
        scopes.allows(scope)
    };
    let names: Vec<&str> = Role::ALL
        .into_iter()
        .filter(has_scope)
        .map(Role::as_str)
        .collect();

    if names.is_empty() {
        return "none, because only the suite's own services call it".to_owned();
    }
    names.join(", ")
}

impl From<Refusal> for Status {
    fn from(refusal: Refusal) -> Self {
        let (code, reason) = match refusal {
            Refusal::NoPolicy => (Code::Unimplemented, ErrorReason::NotImplemented),
            Refusal::ScopeMissing { .. } | Refusal::ScopeWithheld { .. } => {
                (Code::PermissionDenied, ErrorReason::ScopeMissing)
            }
            Refusal::NoKeys(_) => (Code::Unavailable, ErrorReason::PeerUnavailable),
            _ => (Code::Unauthenticated, ErrorReason::Unauthenticated),
        };

        let reason = reason.as_str_name().trim_start_matches("ERROR_REASON_");
        let metadata = match &refusal {
            Refusal::ScopeMissing { scope } | Refusal::ScopeWithheld { scope } => HashMap::from([
                ("scope".to_owned(), scope.clone()),
                ("roles".to_owned(), roles_with_scope(scope)),
            ]),
            _ => HashMap::new(),
        };

        let mut details = ErrorDetails::with_error_info(reason, "tongguan", metadata);
        if code == Code::Unavailable {
            details.set_retry_info(Some(Duration::from_secs(5)));
        }
        Self::with_error_details(code, refusal.to_string(), details)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn missing_scope_error_lists_the_roles_that_have_it() {
        let scope = "registry.write".to_owned();
        let status = Status::from(Refusal::ScopeMissing { scope });
        let info = status.get_details_error_info().unwrap();
        let roles = "exporter, marketplace_agent, licence_officer, customs_officer, operator";
        assert_eq!(info.metadata["roles"], roles);
        assert!(status.message().ends_with(roles), "{}", status.message());
    }
}
