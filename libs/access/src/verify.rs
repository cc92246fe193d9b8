//! Verifies tokens according to RFC 8725.
//! The key determines the algorithm and the issuer, every time claim is required, and `kid` serves only as a name.

use std::sync::{Arc, PoisonError};

use tongguan_vocabulary::{ClockOffset, Tenant};

use crate::claims::{CLOCK_AUDIENCE, Claims};
use crate::credential::Credential;
use crate::rights::Rights;
use crate::token::{Token, refusal_from_json_error};
use crate::{AUDIENCE, AccessState, Caller, Delegate, Issuer, Refusal, Role};

/// The index of our own issuer among the trusted ones.
const OWN_ISSUER_INDEX: usize = 0;
/// Allowed difference between clocks, in seconds.
const LEEWAY_SECONDS: i64 = 30;
/// Maximum number of cached tokens. The cache exists because checking a signature costs more than the rest of a call.
const MAX_CACHED_TOKENS: usize = 4096;

/// Scopes that a delegate never gets: apply for a licence (谁出口谁申领), decide, override, publish rules, manage accounts.
const NEVER_DELEGATED: [&str; 6] = [
    "accounts.manage",
    "clearance.submit",
    "clearance.decide",
    "clearance.licence",
    "clearance.override",
    "destinations.publish",
];

/// A verified token. The cache entry is valid until the token expires or its issuer's keys change.
#[derive(Clone)]
pub(crate) struct VerifiedToken {
    caller: Arc<Caller>,
    issuer: usize,
    generation: u64,
    nbf: i64,
    exp: i64,
}

/// Verifies a bearer token and returns its caller. The result is cached until the issuer's keys change; the validity period is
/// checked on every call.
pub(crate) fn verify_token(access: &AccessState, token: &str) -> Result<Arc<Caller>, Refusal> {
    let now = access.clock.now().unix_timestamp();
    let lock_cache = || {
        access
            .token_cache
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
    };

    let cached = lock_cache()
        .get(token)
        .filter(|cached| {
            access.issuers[cached.issuer].keys.key_set().generation == cached.generation
        })
        .cloned();
    if let Some(cached) = cached {
        check_validity_period(cached.nbf, cached.exp, now)?;
        return Ok(cached.caller);
    }

    let verified = verify_uncached(&access.issuers, token)?;
    check_validity_period(verified.nbf, verified.exp, now)?;
    let caller = Arc::clone(&verified.caller);

    let mut cache = lock_cache();
    if cache.len() >= MAX_CACHED_TOKENS {
        cache.retain(|_, old| check_validity_period(old.nbf, old.exp, now).is_ok());
        if cache.len() >= MAX_CACHED_TOKENS {
            cache.clear();
        }
    }
    cache.insert(token.to_owned(), verified);
    Ok(caller)
}

/// Fails if a token has expired or is not valid yet, with some leeway for clocks that differ. All times are Unix seconds.
fn check_validity_period(not_before: i64, expires_at: i64, now: i64) -> Result<(), Refusal> {
    if now >= expires_at.saturating_add(LEEWAY_SECONDS) {
        Err(Refusal::Expired)
    } else if now < not_before.saturating_sub(LEEWAY_SECONDS) {
        Err(Refusal::NotYetValid)
    } else {
        Ok(())
    }
}

/// The claims of a token with a valid signature.
struct SignedClaims {
    claims: Claims,
    /// The index of the issuer.
    issuer: usize,
    /// The generation of that issuer's keys.
    generation: u64,
    /// The credential of the service that signed the token, unless the issuer itself did.
    credential: Option<Credential>,
}

/// Finds the issuer that signed a token, and returns the claims under our own names.
fn verify_and_read_claims(issuers: &[Issuer], token: &str) -> Result<SignedClaims, Refusal> {
    let token = Token::parse(token)?;
    if let Some(credential) = &token.header.tongguan_identity {
        return verify_service_signed_token(&issuers[OWN_ISSUER_INDEX], &token, credential);
    }

    // Issuers may share a `kid`, and even a key, as the tenants of Microsoft Entra do. Both key and name must match.
    let mut refusal = Refusal::Signature;
    for (index, issuer) in issuers.iter().enumerate() {
        let key_set = issuer.keys.key_set();
        match token.verify_signature(&key_set) {
            Ok(()) => {}
            Err(Refusal::Signature) => continue,
            Err(other) => {
                refusal = other;
                continue;
            }
        }

        let body: serde_json::Value = token.claims()?;
        if let Some(name) = body["iss"].as_str().filter(|name| *name != issuer.name) {
            refusal = Refusal::Issuer(name.to_owned());
            continue;
        }

        let claims = if index == OWN_ISSUER_INDEX {
            token.claims()?
        } else {
            let renamed = issuer
                .claims
                .normalise_claims(token.claims()?, &issuer.tenants);
            serde_json::from_value(renamed).map_err(|error| refusal_from_json_error(&error))?
        };
        return Ok(SignedClaims {
            claims,
            issuer: index,
            generation: key_set.generation,
            credential: None,
        });
    }

    // No issuer accepted the token. Its key may be new, so the issuers that lack it fetch their keys again.
    for issuer in issuers {
        if issuer.keys.key_set().find(&token.header.kid).is_none() {
            issuer.keys.request_refresh();
        }
    }
    Err(refusal_if_key_may_be_new(issuers, &token).unwrap_or(refusal))
}

/// Reads a token that a service has signed with its own key.
fn verify_service_signed_token(
    own_issuer: &Issuer,
    token: &Token<'_>,
    credential: &str,
) -> Result<SignedClaims, Refusal> {
    let credential = Credential::verify(credential, &own_issuer.keys)?;
    credential.verify_signature(token)?;

    Ok(SignedClaims {
        claims: token.claims()?,
        issuer: OWN_ISSUER_INDEX,
        generation: own_issuer.keys.key_set().generation,
        credential: Some(credential),
    })
}

/// Returns a temporary refusal if the token names an outside issuer whose keys must be fetched
/// first. Such a token may well be valid.
fn refusal_if_key_may_be_new(issuers: &[Issuer], token: &Token<'_>) -> Option<Refusal> {
    let own_keys = issuers[OWN_ISSUER_INDEX].keys.key_set();
    if own_keys.find(&token.header.kid).is_some() {
        return None;
    }

    let claims: serde_json::Value = token.claims().ok()?;
    let name = claims["iss"].as_str()?;

    issuers
        .iter()
        .skip(OWN_ISSUER_INDEX + 1)
        .any(|issuer| issuer.name == name && issuer.keys.may_be_new_key(&token.header.kid))
        .then(|| Refusal::NoKeys(name.to_owned()))
}

/// Verifies a signed token that states how far a sandbox's test clock is ahead, and returns that offset. `None` if the token is
/// invalid, has expired, or is for another tenant.
pub(crate) fn verify_clock_token(
    access: &AccessState,
    token: &str,
    tenant: &Tenant,
) -> Option<ClockOffset> {
    let now = access.clock.now().unix_timestamp();

    // Outside issuers must not set the time.
    let signed = verify_and_read_claims(access.issuers.get(..=OWN_ISSUER_INDEX)?, token).ok()?;
    // A service that signs with its own key may pass on a clock offset only if it calls other services at all.
    if signed
        .credential
        .is_some_and(|signer| !signer.calls_other_services())
    {
        return None;
    }

    let claims = signed.claims;
    let is_valid = check_validity_period(claims.nbf.0, claims.exp.0, now).is_ok()
        && claims.aud.contains(CLOCK_AUDIENCE)
        && claims.tenant == tenant.as_str();
    claims
        .ahead
        .filter(|_| is_valid)
        .map(ClockOffset::from_micros)
}

/// Verifies a token's signature, issuer and audience, and derives its caller. Does not check its validity period.
fn verify_uncached(issuers: &[Issuer], token: &str) -> Result<VerifiedToken, Refusal> {
    let signed = verify_and_read_claims(issuers, token)?;
    let issuer = &issuers[signed.issuer];
    let claims = match signed.credential {
        Some(credential) => credential.restrict_claims(signed.claims)?,
        None => signed.claims,
    };

    let required_audience = match issuer.claims.audience.as_str() {
        "" => AUDIENCE,
        audience => audience,
    };
    if !claims.aud.contains(required_audience) {
        return Err(Refusal::Audience {
            found: claims.aud.to_string(),
            required: required_audience.to_owned(),
        });
    }

    // The token may also contain roles of other systems; only ours count.
    let roles: Vec<Role> = claims
        .roles
        .iter()
        .filter_map(|role| role.parse().ok())
        .collect();
    let rights = if signed.issuer == OWN_ISSUER_INDEX {
        Rights::of_own_token(roles, &claims.scope)
    } else {
        Rights::of_outside_token(roles, &claims.scope, &issuer.limits)
    };

    Ok(VerifiedToken {
        caller: Arc::new(build_caller(&claims, rights, issuer)?),
        issuer: signed.issuer,
        generation: signed.generation,
        nbf: claims.nbf.0,
        exp: claims.exp.0,
    })
}

/// True if the subject, the organisation or the delegate of a token contains the character NUL. Services store these names, and
/// PostgreSQL refuses NUL in text.
fn has_nul_in_a_name(claims: &Claims) -> bool {
    let delegate = claims.act.as_ref();
    let names = [
        Some(&claims.sub),
        claims.org.as_ref(),
        delegate.map(|delegate| &delegate.subject),
        delegate.and_then(|delegate| delegate.organisation.as_ref()),
    ];
    names.into_iter().flatten().any(|name| name.contains('\0'))
}

/// Builds the caller from verified claims. Refuses a tenant that the issuer may not name, and malformed names. Takes from a
/// delegate the scopes that cannot be delegated.
fn build_caller(claims: &Claims, rights: Rights, issuer: &Issuer) -> Result<Caller, Refusal> {
    let tenant = claims.tenant.parse().map_err(|_| Refusal::Tenant)?;
    if !issuer.may_name_tenant(&tenant) {
        return Err(Refusal::Tenant);
    }

    let is_country_code =
        |code: &String| code.len() == 2 && code.bytes().all(|b| b.is_ascii_uppercase());
    let unusable = |cause: &str| Refusal::Claims(cause.to_owned());
    if claims
        .region
        .as_ref()
        .is_some_and(|code| !is_country_code(code))
    {
        return Err(unusable(
            "its `region` is not a country code of two capital letters: if the claim means something else, set the issuer's `region_claim`",
        ));
    }
    if claims.sub.is_empty() || claims.sub.len() > 256 {
        return Err(unusable("its `sub` is empty or longer than 256 bytes"));
    }

    if has_nul_in_a_name(claims) {
        return Err(unusable(
            "its `sub`, `org` or `act` contains the character NUL",
        ));
    }

    let mut scopes = rights.scopes;
    let mut claimed_scopes = rights.claimed;
    let delegate = match &claims.act {
        None => None,
        Some(actor) if actor.subject.is_empty() || actor.subject.len() > 256 => {
            return Err(unusable(
                "`sub` of its `act` is empty or longer than 256 bytes",
            ));
        }
        Some(actor) => {
            // A delegate may prepare a case, but only the exporter itself may submit it.
            scopes = scopes.without(&NEVER_DELEGATED);
            claimed_scopes = claimed_scopes.without(&NEVER_DELEGATED);
            Some(Delegate {
                subject: actor.subject.clone(),
                organisation: actor.organisation.clone().filter(|code| !code.is_empty()),
            })
        }
    };

    Ok(Caller {
        tenant,
        subject: claims.sub.clone(),
        organisation: claims.org.clone().filter(|code| !code.is_empty()),
        scopes,
        claimed_scopes,
        roles: rights.roles,
        // A delegate is not the person in the token. Otherwise one person could do both steps of a two-person rule.
        person: claims.person && delegate.is_none(),
        delegate,
        region: claims.region.clone(),
        office: None,
    })
}
