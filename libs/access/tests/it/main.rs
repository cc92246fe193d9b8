//! Tests every method of the API with every known kind of bad credential.
#![expect(
    clippy::unwrap_used,
    reason = "a failed set-up step should fail the test at that line"
)]

mod bad;
mod identities;
mod outside;
mod scopes;
mod watch;

use std::convert::Infallible;

use aws_lc_rs::rand::SystemRandom;
use aws_lc_rs::signature::{ECDSA_P256_SHA256_FIXED_SIGNING, EcdsaKeyPair};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD as B64;
use serde_json::{Value, json};
use time::OffsetDateTime;
use time::macros::datetime;
use tongguan_access::{
    Access, ClaimNames, Grant, Identity, Issuer, IssuerLimits, Jwks, Refusal, Requirement, Role,
    caller, generate_key, method_requirement,
};
use tongguan_vocabulary::{Clock, Tenant};
use tonic::{Code, Status, body::Body};
use tonic_types::StatusExt as _;
use tower::{Service as _, service_fn};

const NOON: OffsetDateTime = datetime!(2026-03-02 04:00 UTC);
const OUTSIDE: &str = "https://id.example.org";

struct TestEnv {
    clock: Clock,
    own: Vec<u8>,
    outside: Vec<u8>,
    access: Access,
}

fn test_env() -> TestEnv {
    let clock = Clock::fixed(NOON);
    let own = generate_key().unwrap();
    let outside = generate_key().unwrap();
    let keys = Jwks::parse(&jwks_of(&outside)).unwrap();
    let issuer = Issuer {
        name: OUTSIDE.into(),
        keys,
        tenants: vec![tenant("acme")],
        claims: ClaimNames::default(),
        limits: IssuerLimits::default(),
    };
    let access = Access::trusting(&own, vec![issuer], clock.clone()).unwrap();
    TestEnv {
        clock,
        own,
        outside,
        access,
    }
}

fn tenant(name: &str) -> Tenant {
    name.parse().unwrap()
}

fn jwks_of(key: &[u8]) -> String {
    Access::embedded(key, Clock::fixed(NOON))
        .unwrap()
        .own_jwks()
}

fn kid_of(key: &[u8]) -> String {
    let set: Value = serde_json::from_str(&jwks_of(key)).unwrap();
    set["keys"][0]["kid"].as_str().unwrap().to_owned()
}

fn sign(key: &[u8], header: &str, claims: &str) -> String {
    let message = format!("{}.{}", B64.encode(header), B64.encode(claims));
    let pair = EcdsaKeyPair::from_pkcs8(&ECDSA_P256_SHA256_FIXED_SIGNING, key).unwrap();
    let signature = pair.sign(&SystemRandom::new(), message.as_bytes()).unwrap();
    format!("{message}.{}", B64.encode(signature.as_ref()))
}

fn header(kid: &str) -> String {
    json!({"alg": "ES256", "kid": kid, "typ": "JWT"}).to_string()
}

fn claims() -> Value {
    let now = NOON.unix_timestamp();
    json!({"iss": "tongguan", "aud": "tongguan", "exp": now + 600, "nbf": now, "sub": "li", "tenant": "acme", "roles": ["operator"]})
}

fn claims_with(name: &str, value: Value) -> String {
    let mut claims = claims();
    claims[name] = value;
    claims.to_string()
}

fn claims_without(name: &str) -> String {
    let mut claims = claims();
    claims.as_object_mut().unwrap().remove(name);
    claims.to_string()
}

fn all_method_paths() -> Vec<String> {
    let pool = tongguan_api::descriptors();
    let paths_of = |service: prost_reflect::ServiceDescriptor| {
        service
            .methods()
            .map(|method| format!("/{}/{}", service.full_name(), method.name()))
            .collect::<Vec<_>>()
    };
    pool.services()
        .filter(|service| service.package_name().starts_with("tongguan."))
        .flat_map(paths_of)
        .collect()
}

/// Calls a server that answers everything, through the guard; returns the caller who was let in.
async fn call_through_guard(
    access: &Access,
    path: &str,
    credentials: &[&str],
) -> Result<Option<String>, Status> {
    let open = service_fn(|request: http::Request<()>| async move {
        let subject = caller(&tonic::Request::from_http(request))
            .ok()
            .map(|caller| caller.subject.clone());
        let mut response = http::Response::new(Body::empty());
        response.extensions_mut().insert(subject);
        Ok::<_, Infallible>(response)
    });

    let boxed = tower::ServiceExt::boxed(open);
    let mut request = http::Request::post(path).body(()).unwrap();
    for value in credentials {
        request
            .headers_mut()
            .append("authorization", value.parse().unwrap());
    }

    let response = access.guard(boxed).call(request).await.unwrap();
    match Status::from_header_map(response.headers()) {
        Some(status) => Err(status),
        None => Ok(response
            .extensions()
            .get::<Option<String>>()
            .cloned()
            .flatten()),
    }
}

#[tokio::test]
async fn protected_methods_refuse_invalid_credentials() {
    let env = test_env();
    let credentials = bad::invalid_credentials(&env);
    assert!(credentials.len() >= 20);

    for path in all_method_paths() {
        for (name, credential) in &credentials {
            let response = call_through_guard(&env.access, &path, &[credential]).await;
            if method_requirement(&path) == Some(&Requirement::Nothing) {
                assert_eq!(response.unwrap(), None, "{path} took a caller from: {name}");
                continue;
            }

            let status = response.expect_err(name);
            assert_eq!(
                status.code(),
                Code::Unauthenticated,
                "{path}: {name}: {}",
                status.message()
            );
            let info = status.get_details_error_info().unwrap();
            assert_eq!(
                (info.reason.as_str(), info.domain.as_str()),
                ("UNAUTHENTICATED", "tongguan"),
                "{name}"
            );
        }
    }
}

#[tokio::test]
async fn every_method_accepts_its_own_scope_and_refuses_all_others() {
    let env = test_env();
    for path in all_method_paths() {
        let Some(Requirement::Scope(scope)) = method_requirement(&path) else {
            assert_eq!(
                method_requirement(&path),
                Some(&Requirement::Nothing),
                "{path} has no policy"
            );
            continue;
        };

        let token = |scope: &str| {
            format!(
                "Bearer {}",
                env.access
                    .mint_token(&Grant::new(tenant("acme"), "li").scope(scope))
            )
        };
        assert_eq!(
            call_through_guard(&env.access, &path, &[&token(scope)])
                .await
                .unwrap()
                .as_deref(),
            Some("li"),
            "{path}"
        );

        let status = call_through_guard(&env.access, &path, &[&token("other.verb")])
            .await
            .unwrap_err();
        assert_eq!(status.code(), Code::PermissionDenied);
        let info = status.get_details_error_info().unwrap();
        assert_eq!(info.reason, "SCOPE_MISSING");
        assert_eq!(info.metadata.get("scope"), Some(scope));
    }
}

#[tokio::test]
async fn unknown_method_is_unimplemented_even_for_an_operator() {
    let env = test_env();
    let token = format!(
        "Bearer {}",
        env.access
            .mint_token(&Grant::new(tenant("acme"), "root").role(Role::Operator))
    );

    for path in [
        "/tongguan.registry.v1.VehicleRegistry/Nothing",
        "/a.b/C",
        "/",
        "//",
        "/tongguan.registry.v1.VehicleRegistry/getvehicle",
    ] {
        let status = call_through_guard(&env.access, path, &[&token])
            .await
            .unwrap_err();
        assert_eq!(status.code(), Code::Unimplemented, "{path}");
    }
}

#[tokio::test]
async fn two_authorization_headers_are_refused() {
    let env = test_env();
    let token = format!(
        "Bearer {}",
        env.access
            .mint_token(&Grant::new(tenant("acme"), "li").role(Role::Operator))
    );
    let status = call_through_guard(&env.access, &all_method_paths()[0], &[&token, &token])
        .await
        .unwrap_err();
    assert_eq!(status.code(), Code::Unauthenticated);
}

#[tokio::test]
async fn key_rotation_accepts_the_new_key_and_refuses_the_old() {
    let env = test_env();
    let outside = |key: &[u8]| {
        let mut claims = claims();
        claims["iss"] = json!(OUTSIDE);
        claims["aud"] = json!(["tongguan", "other"]);
        sign(key, &header(&kid_of(key)), &claims.to_string())
    };

    let keys = Jwks::parse(&jwks_of(&env.outside)).unwrap();
    let issuer = Issuer {
        name: OUTSIDE.into(),
        keys: keys.clone(),
        tenants: Vec::new(),
        claims: ClaimNames::default(),
        limits: IssuerLimits::default(),
    };
    let access = Access::trusting(&env.own, vec![issuer], env.clock.clone()).unwrap();
    let old = outside(&env.outside);
    assert_eq!(access.verify(&old).unwrap().subject, "li");

    let (new_key, forged_key) = (generate_key().unwrap(), generate_key().unwrap());
    for key in [&new_key, &new_key, &forged_key] {
        assert_eq!(
            access.verify(&outside(key)),
            Err(Refusal::NoKeys(OUTSIDE.into()))
        );
    }
    assert!(
        keys.take_refresh_request(),
        "a key that is not here is asked for"
    );
    keys.replace(&jwks_of(&new_key)).unwrap();
    assert_eq!(access.verify(&outside(&new_key)).unwrap().subject, "li");
    assert_eq!(
        access.verify(&outside(&forged_key)),
        Err(Refusal::Signature)
    );
    assert_eq!(
        access.verify(&old),
        Err(Refusal::Signature),
        "a withdrawn key is forgotten, remembered tokens too"
    );
}

#[tokio::test]
async fn call_gets_unavailable_until_the_token_issuers_keys_are_fetched() {
    let env = test_env();
    let issuer = Issuer {
        name: OUTSIDE.into(),
        keys: Jwks::empty(),
        tenants: Vec::new(),
        claims: ClaimNames::default(),
        limits: IssuerLimits::default(),
    };
    let access = Access::trusting(&env.own, vec![issuer], env.clock.clone()).unwrap();
    let header = header(&kid_of(&env.outside));

    for (issuer, code, reason) in [
        (OUTSIDE, Code::Unavailable, "PEER_UNAVAILABLE"),
        (
            "https://other.example",
            Code::Unauthenticated,
            "UNAUTHENTICATED",
        ),
    ] {
        let token = sign(&env.outside, &header, &claims_with("iss", json!(issuer)));
        let refused = call_through_guard(
            &access,
            &all_method_paths()[0],
            &[&format!("Bearer {token}")],
        )
        .await;
        let status = refused.unwrap_err();
        let info = status.get_details_error_info().unwrap();
        assert_eq!((status.code(), info.reason.as_str()), (code, reason));
        let retry = status.get_details_retry_info().is_some();
        assert_eq!(retry, code == Code::Unavailable);
    }
}

#[tokio::test]
async fn token_identifies_its_holder_until_it_expires() {
    let env = test_env();
    let grant = Grant::new(tenant("acme"), "li.wei")
        .role(Role::Exporter)
        .scope("extra.verb")
        .organisation("91330000TEST000001")
        .person();

    let token = env.access.mint_token(&grant);
    let holder = env.access.verify(&token).unwrap();
    assert_eq!(
        (
            holder.tenant.as_str(),
            holder.subject.as_str(),
            holder.person
        ),
        ("acme", "li.wei", true)
    );
    assert_eq!(holder.organisation.as_deref(), Some("91330000TEST000001"));
    assert!(
        holder.has_role(Role::Exporter)
            && holder.scopes.allows("extra.verb")
            && holder.scopes.allows("registry.read")
    );

    env.clock.advance(time::Duration::seconds(3629));
    assert!(
        env.access.verify(&token).is_ok(),
        "clocks may differ a little"
    );
    env.clock.advance(time::Duration::seconds(1));
    assert_eq!(
        env.access.verify(&token),
        Err(Refusal::Expired),
        "also from the cache"
    );
}

#[test]
fn a_service_calls_its_peers_with_its_own_scopes_and_renews_its_token() {
    let env = test_env();
    let identity = Identity::new(&env.access, "clearance", &["registry.read"]);
    let token = |name: &str| {
        let request = identity.request(&tenant(name), ());
        let value = request
            .metadata()
            .get("authorization")
            .unwrap()
            .to_str()
            .unwrap()
            .to_owned();
        value.strip_prefix("Bearer ").unwrap().to_owned()
    };

    let first = token("acme");
    let holder = env.access.verify(&first).unwrap();
    assert_eq!(
        (holder.subject.as_str(), holder.tenant.as_str()),
        ("service:clearance", "acme")
    );
    assert!(holder.scopes.allows("registry.read") && !holder.scopes.allows("registry.write"));

    assert_eq!(token("acme"), first, "kept");
    assert_eq!(
        env.access.verify(&token("other")).unwrap().tenant.as_str(),
        "other"
    );

    env.clock.advance(time::Duration::seconds(211));
    assert_ne!(token("acme"), first, "renewed before it ends");
}

#[test]
fn key_set_refuses_keys_with_an_unsafe_or_ambiguous_algorithm() {
    let good: Value = serde_json::from_str(&jwks_of(&generate_key().unwrap())).unwrap();
    let good = good["keys"][0].clone();
    let altered = |name: &str, value: Value| {
        let mut key = good.clone();
        key[name] = value;
        key
    };

    let refused = [
        json!({"kty": "oct", "k": "c2VjcmV0", "kid": "a", "alg": "HS256"}),
        json!({"kty": "RSA", "n": "AQAB", "e": "AQAB", "kid": "short", "alg": "RS256"}),
        altered("use", json!("enc")),
        altered("alg", json!("RS256")),
        altered("crv", json!("P-384")),
        altered("kid", json!("")),
        altered("kid", Value::Null),
    ];

    for key in refused {
        assert!(
            Jwks::parse(&json!({"keys": [key]}).to_string()).is_err(),
            "{key}"
        );
    }

    assert!(
        Jwks::parse(&json!({"keys": [good, good]}).to_string()).is_err(),
        "one kid, two keys"
    );
    assert!(Jwks::parse("nothing").is_err());
    assert!(Access::embedded(b"not a key", Clock::fixed(NOON)).is_err());
}

#[tokio::test]
async fn keycloak_token_gets_the_rights_of_its_roles() {
    let env = test_env();
    let issuer = Issuer {
        name: "https://id.example.org/realms/trade".into(),
        keys: Jwks::parse(&jwks_of(&env.outside)).unwrap(),
        tenants: vec![tenant("acme")],
        claims: ClaimNames {
            roles: "realm_access.roles".into(),
            organisation: "credit_code".into(),
            ..ClaimNames::default()
        },
        limits: IssuerLimits::default(),
    };
    let access = Access::trusting(&env.own, vec![issuer], env.clock.clone()).unwrap();

    let now = NOON.unix_timestamp();
    let token_for = |audience: Value| {
        let claims = json!({
            "exp": now + 300, "iat": now, "jti": "onrtac:1", "iss": "https://id.example.org/realms/trade", "aud": audience,
            "sub": "f1c4", "typ": "Bearer", "azp": "desk", "realm_access": {"roles": ["offline_access", "exporter"]},
            "resource_access": {"account": {"roles": ["view-profile"]}}, "scope": "email profile",
            "credit_code": "91330000TEST000001",
        });
        let header =
            json!({"alg": "ES256", "typ": "application/at+jwt", "kid": kid_of(&env.outside)});
        sign(&env.outside, &header.to_string(), &claims.to_string())
    };

    let holder = access
        .verify(&token_for(json!(["account", "tongguan"])))
        .unwrap();
    assert_eq!(holder.tenant.as_str(), "acme");
    assert!(holder.has_role(Role::Exporter));
    assert_eq!(holder.organisation.as_deref(), Some("91330000TEST000001"));

    let refused = access.verify(&token_for(json!("account"))).unwrap_err();
    let expected = "the token's audience is `account`, but must include `tongguan`";
    assert!(refused.to_string().starts_with(expected), "{refused}");
}

/// The claims that Keycloak's mappers of the realm file add for a user.
fn claims_from_realm_mappers(attributes: &Value) -> Value {
    let realm = include_str!("../../../../deploy/keycloak-realm.json");
    let realm: Value = serde_json::from_str(realm).unwrap();
    let mut claims = json!({});
    for mapper in realm["clients"][0]["protocolMappers"].as_array().unwrap() {
        let config = |name: &str| mapper["config"][name].as_str().unwrap();
        match mapper["protocolMapper"].as_str().unwrap() {
            "oidc-audience-mapper" => {
                claims["aud"] = json!(["account", config("included.custom.audience")]);
            }
            "oidc-usermodel-attribute-mapper" => {
                claims[config("claim.name")] = attributes[config("user.attribute")].clone();
            }
            "oidc-hardcoded-claim-mapper" => {
                claims[config("claim.name")] = config("claim.value").parse().unwrap();
            }
            other => unreachable!("{other}"),
        }
    }
    claims
}

#[tokio::test]
async fn shipped_keycloak_realm_produces_accepted_tokens() {
    let env = test_env();
    let issuer = Issuer {
        name: OUTSIDE.into(),
        keys: Jwks::parse(&jwks_of(&env.outside)).unwrap(),
        tenants: vec![tenant("acme"), tenant("other")],
        claims: ClaimNames {
            roles: "realm_access.roles".into(),
            ..ClaimNames::default()
        },
        limits: IssuerLimits::default(),
    };
    let access = Access::trusting(&env.own, vec![issuer], env.clock.clone()).unwrap();

    let user = json!({"tenant": "acme", "credit_code": "91330000TEST000001"});
    let mut claims = claims_from_realm_mappers(&user);
    claims["iss"] = OUTSIDE.into();
    claims["sub"] = "f1c4".into();
    claims["exp"] = (NOON.unix_timestamp() + 300).into();
    claims["realm_access"] = json!({"roles": ["customs_officer"]});
    let header = header(&kid_of(&env.outside));
    let token = sign(&env.outside, &header, &claims.to_string());

    let holder = access.verify(&token).unwrap();
    assert!(holder.person && holder.has_role(Role::CustomsOfficer));
    assert_eq!(holder.tenant.as_str(), "acme");
    assert_eq!(holder.organisation.as_deref(), Some("91330000TEST000001"));
}
