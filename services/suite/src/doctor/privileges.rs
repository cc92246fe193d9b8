//! Checks that processes and identity providers have no more rights than they need.

use tongguan_access::Scopes;
use tongguan_language::Language;
use tongguan_runtime::Installation as _;
use tongguan_runtime::issuers::IssuerConfig;
use tongguan_runtime::lost_data::keys::find_missing_token_key;
use tongguan_runtime::providers::can_grant_supervising_role;
use tongguan_runtime::{format_error_chain, read_identity};

use super::keys::{check_issuer_key, check_secret_file};
use super::{Finding, Severity};
use crate::texts::text;
use crate::{Role, Settings};

/// Checks the key with which a process of these roles signs: the issuer's, or that of its own identity.
pub(super) fn check_signing_key(
    settings: &Settings,
    roles: &[Role],
    language: Language,
) -> Vec<Finding> {
    let Some(path) = settings.identity_file() else {
        let mut findings = vec![match find_missing_token_key(settings, roles) {
            Some(key) => Finding::problem(
                text!(language, "cli-doctor-token-key"),
                text!(
                    language,
                    "cli-doctor-lost-token-key",
                    file = key.file.display().to_string(),
                    remedy = key.remedy.in_language(language)
                ),
            ),
            None => check_issuer_key(&settings.issuer_key(), language),
        }];
        findings.extend(advise_against_shared_issuer_key(roles, language));
        return findings;
    };

    let part = text!(language, "cli-doctor-identity");
    let mut findings = vec![match read_identity(path, roles) {
        Ok(_) => check_secret_file(part, path, language),
        Err(error) => Finding::problem(part, format_error_chain(&error)),
    }];

    let issuer_key = settings.issuer_key();
    if findings[0].severity == Severity::Good && issuer_key.exists() {
        let message = text!(
            language,
            "cli-doctor-needless-key",
            path = issuer_key.display().to_string()
        );
        findings.push(Finding::notice(
            text!(language, "cli-doctor-shared-key"),
            message,
        ));
    }
    findings
}

/// Tells a process that issues no tokens how to do without the issuer's key.
fn advise_against_shared_issuer_key(roles: &[Role], language: Language) -> Option<Finding> {
    if roles.is_empty() || roles.contains(&Role::Gateway) {
        return None;
    }

    let names: Vec<&str> = roles.iter().map(|role| role.name()).collect();
    let message = text!(
        language,
        "cli-doctor-signs-any-token",
        roles = names.join(" ")
    );
    Some(Finding::notice(
        text!(language, "cli-doctor-shared-key"),
        message,
    ))
}

/// Reports identity providers that can create an authority's officer for others, or can grant scopes.
pub(super) fn check_provider_rights(settings: &Settings, language: Language) -> Vec<Finding> {
    let mut findings = Vec::new();
    for issuer in &settings.access.issuers {
        // The check of the provider's keys reports unusable limits.
        let Ok(limits) = issuer.limits() else {
            continue;
        };
        let part = text!(language, "cli-doctor-rights", name = &issuer.name);

        if can_grant_supervising_role(&limits.roles)
            && serves_authorities_and_other_tenants(settings, issuer)
        {
            let message = text!(language, "cli-doctor-names-officers");
            findings.push(Finding::notice(part.as_str(), message));
        }

        if limits.grantable_scopes != Scopes::default() {
            let message = text!(
                language,
                "cli-doctor-grants-scopes",
                scopes = issuer.grantable_scopes.join(", ")
            );
            findings.push(Finding::notice(part.as_str(), message));
        }
    }
    findings
}

/// True if the provider may issue tokens both for an authority's tenant and for another tenant.
fn serves_authorities_and_other_tenants(settings: &Settings, issuer: &IssuerConfig) -> bool {
    let authorities = settings.list_authority_tenants();
    let is_authority = |tenant: &String| {
        authorities
            .iter()
            .any(|authority| authority.as_str() == tenant)
    };

    let tenants = &issuer.tenants;
    tenants.iter().any(is_authority) && !tenants.iter().all(is_authority)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn process_that_holds_the_shared_issuer_key_is_advised_to_use_its_own_identity() {
        let advice =
            advise_against_shared_issuer_key(&[Role::Clearance], Language::English).unwrap();

        assert_eq!(advice.severity, Severity::Notice);
        assert!(advice.message.contains("tongguan identity clearance --out"));
        assert_eq!(
            advise_against_shared_issuer_key(&Role::ALL, Language::English),
            None
        );
    }

    #[test]
    fn identity_provider_that_issues_tokens_for_both_officers_and_exporters_is_reported() {
        let is_reported = |tenants: &[&str], roles: &[&str]| {
            let mut settings = Settings::default();
            settings.access.issuers = vec![IssuerConfig {
                tenants: tenants.iter().map(ToString::to_string).collect(),
                roles: roles.iter().map(ToString::to_string).collect(),
                ..IssuerConfig::default()
            }];
            !check_provider_rights(&settings, Language::English).is_empty()
        };

        assert!(is_reported(&["*", "commerce"], &[]));
        assert!(is_reported(&["acme", "customs"], &["customs_officer"]));
        assert!(!is_reported(&[], &[]));
        assert!(!is_reported(&["acme"], &[]));
        assert!(!is_reported(&["commerce", "customs"], &[]));
    }
}
