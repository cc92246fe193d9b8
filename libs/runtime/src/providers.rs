//! Which identity provider may name the officers of an authority.

use tongguan_access::{Issuer, Role};
use tongguan_vocabulary::Tenant;

/// The roles that act on, or read, the data of every exporter when they belong to an authority's tenant.
const SUPERVISING_ROLES: [Role; 3] = [Role::LicenceOfficer, Role::CustomsOfficer, Role::Auditor];

/// True if a provider that is limited to these roles can issue tokens for officers or auditors. An empty list means all roles.
pub fn can_grant_supervising_role(roles: &[Role]) -> bool {
    roles.is_empty() || SUPERVISING_ROLES.iter().any(|role| roles.contains(role))
}

/// Closes an authority's tenant to every identity provider that is not limited to listed tenants, if two or more providers
/// could issue tokens for that authority's officers. If only one could, it is taken to be the operator's own and keeps that
/// right.
pub(crate) fn reserve_authority_tenants(providers: &mut [Issuer], authorities: &[Tenant]) {
    for authority in authorities {
        let can_name_officers = |provider: &&Issuer| {
            can_grant_supervising_role(&provider.limits.roles)
                && (provider.tenants.is_empty() || provider.tenants.contains(authority))
        };
        if providers.iter().filter(can_name_officers).count() < 2 {
            continue;
        }

        for provider in providers.iter_mut() {
            if provider.tenants.is_empty() {
                provider.limits.closed_tenants.push(authority.clone());
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::issuers::{IssuerConfig, KeySetRefresher};

    /// Returns for each provider, given by its tenants, whether the tenant `commerce` is closed to it.
    fn is_closed(tenant_lists: &[&[&str]]) -> Vec<bool> {
        let to_provider = |tenants: &&[&str]| {
            let config = IssuerConfig {
                name: "https://id.example".to_owned(),
                keys_url: "https://id.example/keys".to_owned(),
                tenants: tenants.iter().map(ToString::to_string).collect(),
                ..IssuerConfig::default()
            };
            KeySetRefresher::new(&config).unwrap().0
        };
        let mut providers: Vec<Issuer> = tenant_lists.iter().map(to_provider).collect();

        reserve_authority_tenants(&mut providers, &tongguan_access::default_authorities());

        let commerce: Tenant = "commerce".parse().unwrap();
        providers
            .iter()
            .map(|provider| provider.limits.closed_tenants.contains(&commerce))
            .collect()
    }

    #[test]
    fn provider_without_tenant_list_may_issue_authority_tokens_only_if_no_other_provider_can() {
        assert_eq!(is_closed(&[&[]]), [false]);
        assert_eq!(is_closed(&[&[], &["acme"]]), [false, false]);
        assert_eq!(is_closed(&[&[], &["commerce"]]), [true, false]);
        assert_eq!(is_closed(&[&[], &[]]), [true, true]);
    }
}
