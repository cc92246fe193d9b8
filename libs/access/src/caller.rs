//! The caller of a request, as the guard stored it there.

use std::borrow::Cow;
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use tongguan_vocabulary::Tenant;
use tonic::{Request, Status};

use crate::{Refusal, Role};

/// The verb of scopes that only our own services have, such as `registry.peer`. No wildcard covers it.
pub(crate) const PEER: &str = "peer";

/// The [party](Caller::party) of an exporter or an agent whose token names no company. No company
/// has this code, so such a caller reaches only what belongs to none.
pub const NO_COMPANY: &str = "-";

/// The caller, as a verified token describes it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Caller {
    /// The tenant whose data the caller works on.
    pub tenant: Tenant,
    /// The caller's name at its issuer, such as `li.wei` or `service:clearance`.
    pub subject: String,
    /// The unified social credit code of the organisation the caller acts for.
    pub organisation: Option<String>,
    /// The roles in the token.
    pub roles: Vec<Role>,
    /// The caller's permissions: the scopes of its roles and of the token.
    pub scopes: Scopes,
    /// The scopes that the token claims. Its issuer's limits or its own `scope` claim may withhold some; they only explain a refusal.
    pub claimed_scopes: Scopes,
    /// True if the subject is a natural person, as two-person steps require.
    pub person: bool,
    /// The party that acts for the subject, if there is one (RFC 8693, `act`); see [`Caller::actor`].
    pub delegate: Option<Delegate>,
    /// The caller's country (ISO 3166-1 alpha-2) according to its issuer. Data shown to a caller abroad leaves China.
    pub region: Option<String>,
    /// The authority of an officer who works on another tenant's data: see [`Caller::acting_in_tenant`].
    pub office: Option<Tenant>,
}

/// The party that acts for the subject of a token (RFC 8693, 4.1). A nested actor is only history and is ignored.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Delegate {
    /// The actor's name at the issuer.
    #[serde(rename = "sub")]
    pub subject: String,
    /// The unified social credit code of the actor's own organisation.
    #[serde(rename = "org", default, skip_serializing_if = "Option::is_none")]
    pub organisation: Option<String>,
}

/// The tenants whose records a caller reads. Within a tenant, [`Caller::party`] can limit it further.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Reach<'a> {
    /// Every tenant except the sandboxes.
    Nationwide,
    /// This tenant alone.
    Tenant(&'a Tenant),
}

impl<'a> Reach<'a> {
    /// True if the caller reads beyond its own tenant. The service must then record what it read.
    pub fn is_nationwide(self) -> bool {
        self == Self::Nationwide
    }

    /// The tenant to which a query must be limited, if any.
    pub fn only_tenant(self) -> Option<&'a Tenant> {
        match self {
            Self::Nationwide => None,
            Self::Tenant(tenant) => Some(tenant),
        }
    }
}

impl Caller {
    /// A caller without roles, scopes or an organisation.
    pub fn new(tenant: Tenant, subject: impl Into<String>) -> Self {
        Self {
            tenant,
            subject: subject.into(),
            organisation: None,
            roles: Vec::new(),
            scopes: Scopes::default(),
            claimed_scopes: Scopes::default(),
            person: false,
            delegate: None,
            region: None,
            office: None,
        }
    }

    /// Returns this officer of an authority as a caller who works on another tenant's data. Reservations that the officer makes
    /// there belong to the organisation in the token, or to the authority if the token has none.
    #[must_use]
    pub fn acting_in_tenant(&self, data_owner: Tenant) -> Self {
        let mut caller = self.clone();
        let authority = std::mem::replace(&mut caller.tenant, data_owner);
        caller
            .organisation
            .get_or_insert_with(|| authority.to_string());
        caller.office = Some(authority);
        caller
    }

    /// The name of the acting party: the delegate, or the subject itself.
    pub fn actor(&self) -> &str {
        self.delegate
            .as_ref()
            .map_or(&self.subject, |delegate| &delegate.subject)
    }

    /// The exporter's unified social credit code (its company number), if the caller acts for that exporter alone. `None` for
    /// callers who work for several exporters or supervise them, and for tokens without an organisation.
    pub fn own_exporter_code(&self) -> Option<&str> {
        let multi_exporter_roles = [
            Role::MarketplaceAgent,
            Role::LicenceOfficer,
            Role::CustomsOfficer,
            Role::Operator,
        ];

        let is_single_exporter = self.has_role(Role::Exporter)
            && !multi_exporter_roles.iter().any(|role| self.has_role(*role));
        self.organisation.as_deref().filter(|_| is_single_exporter)
    }

    /// Returns the organisation to whose data this caller is restricted, as its unified social credit code (company number).
    /// `None` means no restriction within the tenant. With several roles, the first check below that matches decides.
    pub fn party(&self) -> Option<&str> {
        if self.is_officer() || self.has_role(Role::Operator) {
            return None;
        }

        let organisation = self.organisation.as_deref();
        if self.has_role(Role::Exporter) {
            return Some(organisation.unwrap_or(NO_COMPANY));
        }
        if self.has_role(Role::Auditor) {
            return None;
        }
        if self.has_role(Role::MarketplaceAgent) {
            return Some(organisation.unwrap_or(NO_COMPANY));
        }

        // An inspection body is always restricted: to its own subject name, if its token names no organisation.
        self.has_role(Role::InspectionBody)
            .then(|| organisation.unwrap_or(&self.subject))
    }

    /// True for an exporter or an agent whose token names no company.
    pub fn lacks_company(&self) -> bool {
        self.party() == Some(NO_COMPANY)
    }

    /// The exporter beside whose vehicles the caller reads only those that no exporter holds. `None`
    /// if the caller may look up any vehicle of its tenant.
    pub fn limit_on_vehicles(&self) -> Option<&str> {
        self.own_exporter_code()
            .or(self.lacks_company().then_some(NO_COMPANY))
    }

    /// True if the caller's [party](Self::party) is an inspection body. A body may have any credit code, so that code never
    /// makes it the exporter or the agent of a record.
    pub fn is_inspection_body(&self) -> bool {
        let trades = self.has_role(Role::Exporter) || self.has_role(Role::MarketplaceAgent);
        self.party().is_some() && !trades
    }

    /// True if the caller may see the data of this exporter or agent.
    pub fn can_see_party(&self, party: &str) -> bool {
        self.party().is_none_or(|own| own == party) && !self.is_inspection_body()
    }

    /// The tenant in the caller's token, also while the caller works on another tenant's data.
    pub fn home_tenant(&self) -> &Tenant {
        self.office.as_ref().unwrap_or(&self.tenant)
    }

    /// True for a licence or customs officer of any tenant. Officers in an exporter's tenant act for the exporter.
    pub fn is_officer(&self) -> bool {
        self.has_role(Role::LicenceOfficer) || self.has_role(Role::CustomsOfficer)
    }

    /// True for an officer of one of these authorities.
    pub fn is_authority_officer(&self, authorities: &[Tenant]) -> bool {
        let home = self.home_tenant();
        self.is_officer() && authorities.contains(home) && !home.is_sandbox()
    }

    /// How far the caller reads, in every service. Officers and auditors of these authorities read nationwide, until they
    /// [act in one tenant](Self::acting_in_tenant).
    pub fn reach(&self, authorities: &[Tenant]) -> Reach<'_> {
        let supervises = self.is_officer() || self.has_role(Role::Auditor);
        let is_at_authority = self.office.is_none()
            && authorities.contains(&self.tenant)
            && !self.tenant.is_sandbox();

        if supervises && is_at_authority {
            Reach::Nationwide
        } else {
            Reach::Tenant(&self.tenant)
        }
    }

    /// The company on whose cars alone this officer acts, if its token names an enterprise. `None` for an officer of an authority
    /// or of a public office, and for the person who runs the tenant: its operator, or an exporter with both officers' roles, as
    /// the set-up makes one.
    pub fn company_of_officer(&self, authorities: &[Tenant]) -> Option<&str> {
        // The first character of a credit code names the register that issued it (GB 32100-2015).
        const ENTERPRISE: char = '9';

        let runs_tenant = self.has_role(Role::Operator)
            || [Role::Exporter, Role::LicenceOfficer, Role::CustomsOfficer]
                .into_iter()
                .all(|role| self.has_role(role));
        if !self.is_officer() || runs_tenant || self.is_authority_officer(authorities) {
            return None;
        }
        self.organisation
            .as_deref()
            .filter(|code| code.starts_with(ENTERPRISE))
    }

    /// True if the caller is one of our own services, and may call the named service as its peer.
    pub fn may_call_as_peer_service(&self, service: &str) -> bool {
        self.scopes.allows(&format!("{service}.{PEER}"))
    }

    /// Prefixes an idempotency key with the caller's organisation, so that two organisations of one tenant can use the same
    /// key. An empty key stays empty.
    pub fn scoped_request_id<'a>(&self, request_id: &'a str) -> Cow<'a, str> {
        match &self.organisation {
            // The separator is safe, because no `request_id` contains a control character.
            Some(organisation) if !request_id.is_empty() => {
                Cow::Owned(format!("{organisation}\n{request_id}"))
            }
            _ => Cow::Borrowed(request_id),
        }
    }

    /// Fails unless the caller has this scope.
    pub fn require_scope(&self, scope: &str) -> Result<(), Refusal> {
        if self.scopes.allows(scope) {
            return Ok(());
        }

        let scope = scope.to_owned();
        Err(if self.claimed_scopes.allows(&scope) {
            Refusal::ScopeWithheld { scope }
        } else {
            Refusal::ScopeMissing { scope }
        })
    }

    /// True if the token has this role.
    pub fn has_role(&self, role: Role) -> bool {
        self.roles.contains(&role)
    }
}

/// A set of scopes such as `registry.read`; `*` stands for any service or any verb.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Scopes(Vec<String>);

impl Scopes {
    /// True if one of the scopes covers the needed one.
    pub fn allows(&self, needed: &str) -> bool {
        self.0.iter().any(|granted| scope_covers(granted, needed))
    }

    /// Removes every scope that covers a denied one, wildcards included.
    #[must_use]
    pub fn without(mut self, denied: &[&str]) -> Self {
        self.0
            .retain(|granted| !denied.iter().any(|needed| scope_covers(granted, needed)));
        self
    }

    /// The scopes as granted, wildcards included.
    pub fn iter(&self) -> impl Iterator<Item = &str> {
        self.0.iter().map(String::as_str)
    }
}

impl<T: Into<String>> FromIterator<T> for Scopes {
    fn from_iter<I: IntoIterator<Item = T>>(scopes: I) -> Self {
        Self(scopes.into_iter().map(Into::into).collect())
    }
}

/// True if a granted scope includes the needed one. Both have the form `service.verb`, and the granted one may use `*` for
/// either part. A scope for calls between services (`registry.peer`) must be granted exactly.
fn scope_covers(granted: &str, needed: &str) -> bool {
    let (Some((granted_service, granted_verb)), Some((service, verb))) =
        (granted.split_once('.'), needed.split_once('.'))
    else {
        return false;
    };
    if verb == PEER {
        return granted == needed;
    }

    (granted_service == "*" || granted_service == service)
        && (granted_verb == "*" || granted_verb == verb)
}

/// Returns the caller of a request that passed a guard. Fails with `UNAUTHENTICATED` if there is none, which happens on public
/// methods.
pub fn caller<T>(request: &Request<T>) -> Result<Arc<Caller>, Status> {
    request
        .extensions()
        .get::<Arc<Caller>>()
        .cloned()
        .ok_or_else(|| Refusal::NoToken.into())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn scope_wildcard_matches_one_segment_but_never_service_only_scopes() {
        let table = [
            ("registry.read", "registry.read", true),
            ("registry.read", "registry.write", false),
            ("registry.*", "registry.write", true),
            ("*.read", "clearance.read", true),
            ("*.read", "clearance.write", false),
            ("*.*", "anything.at_all", true),
            ("*.*", "registry.peer", false),
            ("*.peer", "registry.peer", false),
            ("registry.*", "registry.peer", false),
            ("registry.peer", "registry.peer", true),
            ("*", "registry.read", false),
            ("registry", "registry.read", false),
            ("registry.read", "public", false),
            ("registry.re", "registry.read", false),
            ("", "", false),
        ];

        for (granted, needed, expected) in table {
            assert_eq!(
                [granted].into_iter().collect::<Scopes>().allows(needed),
                expected,
                "{granted} for {needed}"
            );
        }
    }
}
