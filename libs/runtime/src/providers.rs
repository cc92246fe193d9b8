//! Which identity provider may name the officers of an authority.

use tongguan_access::{Issuer, Role};
use tongguan_vocabulary::Tenant;

use crate::issuers::IssuerConfig;

/// The roles that act on, or read, the data of every exporter when they belong to an authority's tenant.
const SUPERVISING_ROLES: [Role; 3] = [Role::LicenceOfficer, Role::CustomsOfficer, Role::Auditor];

/// True if a provider that is limited to these roles can issue tokens for officers or auditors. An empty list means all roles.
pub fn can_grant_supervising_role(roles: &[Role]) -> bool {
    roles.is_empty() || SUPERVISING_ROLES.iter().any(|role| roles.contains(role))
}

/// Closes to an identity provider each authority's tenant that its configuration does not name.
pub(crate) fn close_unnamed_authorities(
    provider: &mut Issuer,
    config: &IssuerConfig,
    authorities: &[Tenant],
) {
    let is_named =
        |authority: &Tenant| config.tenants.iter().any(|name| name == authority.as_str());

    provider.limits.closed_tenants = authorities
        .iter()
        .filter(|authority| !is_named(authority))
        .cloned()
        .collect();
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::issuers::KeySetRefresher;

    /// The tenants, of two authorities and an exporter, that a provider with this list reaches.
    fn list_reached_tenants(listed: &[&str]) -> Vec<&'static str> {
        let config = IssuerConfig {
            name: "https://id.example".to_owned(),
            keys_url: "https://id.example/keys".to_owned(),
            tenants: listed.iter().map(ToString::to_string).collect(),
            ..IssuerConfig::default()
        };
        let (mut provider, _) = KeySetRefresher::new(&config).unwrap();

        close_unnamed_authorities(
            &mut provider,
            &config,
            &tongguan_access::default_authorities(),
        );

        ["acme", "commerce", "customs"]
            .into_iter()
            .filter(|name| provider.may_name_tenant(&name.parse().unwrap()))
            .collect()
    }

    #[test]
    fn provider_reaches_an_authority_only_if_it_names_its_tenant() {
        assert_eq!(list_reached_tenants(&[]), ["acme"]);
        assert_eq!(list_reached_tenants(&["commerce"]), ["commerce"]);
        assert_eq!(list_reached_tenants(&["*", "customs"]), ["acme", "customs"]);
    }
}
