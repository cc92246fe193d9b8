//! Authentication and authorisation: tokens, tenants, scopes, and a policy read from the proto descriptors.
//!
//! [`Access`] knows the trusted issuers and creates tokens of its own. [`Access::guard`] puts a deny-by-default layer around a
//! generated server. The layer checks the bearer token (RFC 8725) and compares the caller's scopes with the method's scope from
//! the descriptors. Then it stores a [`Caller`] in the request. A handler reads it with [`caller`]; a service calls its peers
//! through [`Identity`].
//!
//! This crate accesses no files and no network. Keys arrive as bytes ([`Access::embedded`]), and key sets of outside issuers as
//! text ([`Jwks`]). The code that fetches a key set replaces it in place.

mod authorities;
mod caller;
mod claims;
mod clock_offsets;
mod credential;
mod guard;
mod identity;
mod issuer;
mod keys;
mod outside;
mod policy;
mod priority;
mod refusal;
mod rights;
mod role;
mod token;
mod verify;

use std::collections::HashMap;
use std::sync::{Arc, Mutex};

use tongguan_vocabulary::Clock;

pub use authorities::{default_authorities, default_importing_authorities};
pub use caller::{Caller, Delegate, NO_COMPANY, Reach, Scopes, caller};
pub use clock_offsets::CLOCK_HEADER;
pub use credential::ServiceIdentity;
pub use guard::Guarded;
pub use identity::Identity;
pub use issuer::{Grant, generate_key};
pub use keys::{Jwks, KeyError};
pub use outside::{ClaimNames, UniqueKeysJson};
pub use policy::{Requirement, method_requirement, other_method_scope};
pub use priority::Priority;
pub use refusal::Refusal;
pub use rights::IssuerLimits;
pub use role::{Role, RoleError};

/// The audience of our own tokens, and the default audience for outside issuers.
pub const AUDIENCE: &str = "tongguan";

/// The issuer name in tokens that this suite creates.
pub const OWN_ISSUER: &str = "tongguan";

/// The trusted issuers and our own signing key. Cheap to clone; all clones share one cache.
#[derive(Clone)]
pub struct Access(Arc<AccessState>);

/// The keys, issuers and caches that all clones of an [`Access`] share.
struct AccessState {
    clock: Clock,
    /// The issuer's key, or the key of this process's own identity.
    signer: issuer::Signer,
    /// The public key of our own issuer as a JSON Web Key Set.
    own_jwks: String,
    issuers: Vec<Issuer>,
    token_cache: Mutex<HashMap<String, verify::VerifiedToken>>,
    clock_offsets: clock_offsets::ClockOffsetsByTenant,
}

/// A trusted issuer with its keys.
#[derive(Clone)]
pub struct Issuer {
    /// The exact `iss` claim of its tokens.
    pub name: String,
    /// Its public keys.
    pub keys: Jwks,
    /// The tenants that its tokens may name; empty means all. Set this for an issuer that belongs to one customer, or that
    /// customer could name any tenant.
    pub tenants: Vec<tongguan_vocabulary::Tenant>,
    /// The issuer's names for our claims.
    pub claims: ClaimNames,
    /// The roles and scopes that its tokens may have.
    pub limits: IssuerLimits,
}

impl Issuer {
    /// True if its tokens may name this tenant.
    pub fn may_name_tenant(&self, tenant: &tongguan_vocabulary::Tenant) -> bool {
        (self.tenants.is_empty() || self.tenants.contains(tenant))
            && !self.limits.closed_tenants.contains(tenant)
    }
}

impl Access {
    /// Trusts only our own issuer. Its ES256 key is given as PKCS#8 (DER), as [`generate_key`] returns it. The other processes of
    /// the installation need the same key, or an identity that was created with it.
    pub fn embedded(issuer_key_pkcs8: &[u8], clock: Clock) -> Result<Self, KeyError> {
        Self::trusting(issuer_key_pkcs8, Vec::new(), clock)
    }

    /// Like [`Access::embedded`], but also trusts these outside issuers.
    pub fn trusting(
        issuer_key_pkcs8: &[u8],
        outside_issuers: Vec<Issuer>,
        clock: Clock,
    ) -> Result<Self, KeyError> {
        let signer = issuer::Signer::new(issuer_key_pkcs8, None)?;
        let own_jwks = signer.jwks.clone();
        Self::with_signer(signer, own_jwks, outside_issuers, &clock)
    }

    /// Like [`Access::trusting`], for a process without the issuer's private key. It checks all tokens, and signs only the calls
    /// of its own services.
    pub fn with_identity(
        identity: &ServiceIdentity,
        outside_issuers: Vec<Issuer>,
        clock: &Clock,
    ) -> Result<Self, KeyError> {
        let own_jwks = identity.issuer_keys.clone();
        Self::with_signer(identity.signer()?, own_jwks, outside_issuers, clock)
    }

    /// Builds an `Access` that signs with `signer`, and trusts our own issuer's keys (`own_jwks`) and the outside issuers.
    fn with_signer(
        signer: issuer::Signer,
        own_jwks: String,
        outside_issuers: Vec<Issuer>,
        clock: &Clock,
    ) -> Result<Self, KeyError> {
        let own_issuer = Issuer {
            name: OWN_ISSUER.to_owned(),
            keys: Jwks::parse(&own_jwks)?,
            tenants: Vec::new(),
            claims: ClaimNames::default(),
            limits: IssuerLimits::default(),
        };

        let issuers = std::iter::once(own_issuer).chain(outside_issuers).collect();
        let token_cache = Mutex::default();
        Ok(Self(Arc::new(AccessState {
            // A sandbox's clock must not change the lifetime of tokens.
            clock: clock.without_offset(),
            signer,
            own_jwks,
            issuers,
            token_cache,
            clock_offsets: clock_offsets::ClockOffsetsByTenant::default(),
        })))
    }

    /// The public keys of our own issuer as a JSON Web Key Set (RFC 7517).
    pub fn own_jwks(&self) -> String {
        self.0.own_jwks.clone()
    }

    /// The issuer's private key, if this process holds it.
    fn issuer_signer(&self) -> Option<&issuer::Signer> {
        Some(&self.0.signer).filter(|signer| signer.jwks == self.0.own_jwks)
    }

    /// Creates a token (ES256) with the content of the grant. If signing fails, or this process lacks the issuer's key, the text
    /// is empty, and every guard refuses it.
    pub fn mint_token(&self, grant: &Grant) -> String {
        self.issuer_signer()
            .and_then(|signer| signer.sign_grant(grant, self.0.clock.now()))
            .unwrap_or_default()
    }

    /// Checks a bearer token and returns the caller.
    pub fn verify(&self, token: &str) -> Result<Arc<Caller>, Refusal> {
        verify::verify_token(&self.0, token)
    }

    /// Returns the caller of a request, from its only `authorization: Bearer …` header.
    pub fn authenticate(&self, headers: &http::HeaderMap) -> Result<Arc<Caller>, Refusal> {
        guard::bearer_token(headers).and_then(|token| self.verify(token))
    }

    /// Wraps a generated server. A call reaches the server only if its token has the method's scope, or if the method is public.
    /// Health and reflection are not wrapped.
    pub fn guard<S>(&self, server: S) -> Guarded<S> {
        Guarded {
            access: self.clone(),
            server,
        }
    }
}
