//! The rights that tokens of an outside identity provider get.

use serde_json::{Value, json};
use tongguan_access::{Access, Caller, ClaimNames, Issuer, IssuerLimits, Jwks, Refusal, Role};
use tonic::Code;

use crate::{
    OUTSIDE, TestEnv, call_through_guard, claims, header, jwks_of, kid_of, sign, tenant, test_env,
};

fn provider(env: &TestEnv) -> Issuer {
    Issuer {
        name: OUTSIDE.into(),
        keys: Jwks::parse(&jwks_of(&env.outside)).unwrap(),
        tenants: vec![tenant("acme")],
        claims: ClaimNames::default(),
        limits: IssuerLimits::default(),
    }
}

fn access_trusting(env: &TestEnv, providers: Vec<Issuer>) -> Access {
    Access::trusting(&env.own, providers, env.clock.clone()).unwrap()
}

/// A token of the provider, with these claims besides the required ones.
fn token(env: &TestEnv, extra: &Value) -> String {
    let mut claims = claims();
    claims["iss"] = json!(OUTSIDE);
    for (name, value) in extra.as_object().unwrap() {
        claims[name] = value.clone();
    }
    sign(
        &env.outside,
        &header(&kid_of(&env.outside)),
        &claims.to_string(),
    )
}

fn verified_caller(env: &TestEnv, access: &Access, extra: &Value) -> Caller {
    Caller::clone(&access.verify(&token(env, extra)).unwrap())
}

#[tokio::test]
async fn scope_claim_gives_no_right_to_a_user_without_roles() {
    let env = test_env();
    let bearer = format!(
        "Bearer {}",
        token(
            &env,
            &json!({"roles": [], "scope": "openid *.* registry.read"})
        )
    );
    let method = "/tongguan.registry.v1.VehicleRegistry/GetVehicle";

    let refused = call_through_guard(&env.access, method, &[&bearer])
        .await
        .unwrap_err();

    assert_eq!(refused.code(), Code::PermissionDenied);
    assert!(refused.message().contains("grantable_scopes"), "{refused}");
}

#[test]
fn scope_claim_narrows_a_role_and_never_widens_it() {
    let env = test_env();
    let probes = [
        "registry.read",
        "registry.write",
        "clearance.read",
        "clearance.override",
    ];
    let whole_role = &probes[..3];
    let table: [(&str, &[&str]); 7] = [
        ("", whole_role),
        ("openid email User.Read api.read", whole_role),
        ("*.*", whole_role),
        ("clearance.override", whole_role),
        ("registry.read clearance.override", &["registry.read"]),
        ("registry.*", &["registry.read", "registry.write"]),
        ("*.read", &["registry.read", "clearance.read"]),
    ];

    for (scope, expected) in table {
        let caller = verified_caller(
            &env,
            &env.access,
            &json!({"roles": ["exporter"], "scope": scope}),
        );

        let allowed: Vec<_> = probes
            .into_iter()
            .filter(|probe| caller.scopes.allows(probe))
            .collect();
        assert_eq!(allowed, expected, "{scope:?}");
    }
}

#[test]
fn scope_claim_adds_only_scopes_that_the_operator_made_grantable() {
    let env = test_env();
    let mut provider = provider(&env);
    provider.limits.grantable_scopes = ["registry.*"].into_iter().collect();
    let access = access_trusting(&env, vec![provider]);
    let claims =
        json!({"roles": ["exporter"], "scope": "registry.erase registry.peer maintenance.purge"});

    let caller = verified_caller(&env, &access, &claims);

    assert!(caller.scopes.allows("registry.erase") && caller.scopes.allows("clearance.submit"));
    assert!(!caller.scopes.allows("maintenance.purge"));
    assert!(!caller.may_call_as_peer_service("registry"));
}

#[test]
fn claims_may_be_texts_and_lists_of_one_text() {
    let env = test_env();
    let code = "91120118MA8TGD001F";

    for (person, is_person) in [
        (json!("true"), true),
        (json!(["True"]), true),
        (json!("false"), false),
    ] {
        let claims = json!({"tenant": ["acme"], "org": [code], "person": person, "region": ["KZ"]});

        let caller = verified_caller(&env, &env.access, &claims);

        assert_eq!(caller.tenant, tenant("acme"));
        assert_eq!(caller.organisation.as_deref(), Some(code));
        assert_eq!(caller.region.as_deref(), Some("KZ"));
        assert_eq!(caller.person, is_person, "{person}");
    }
}

#[test]
fn claim_without_one_clear_value_refuses_the_token() {
    let env = test_env();

    for claims in [
        json!({"org": []}),
        json!({"org": [""]}),
        json!({"org": [null]}),
        json!({"org": ["91120118MA8TGD001F", "91120118MA8TGD011G"]}),
        json!({"person": "yes"}),
    ] {
        let outcome = env.access.verify(&token(&env, &claims));

        assert!(
            matches!(outcome, Err(Refusal::Claims(_))),
            "{claims}: {outcome:?}"
        );
    }
}

#[test]
fn officer_role_is_dropped_if_the_identity_provider_may_not_grant_it() {
    let env = test_env();
    let mut provider = provider(&env);
    provider.limits.roles = vec![Role::Exporter];
    let access = access_trusting(&env, vec![provider]);

    let caller = verified_caller(
        &env,
        &access,
        &json!({"roles": ["exporter", "licence_officer", "operator"]}),
    );

    assert_eq!(caller.roles, [Role::Exporter]);
    let scope = "clearance.override".to_owned();
    assert_eq!(
        caller.require_scope(&scope),
        Err(Refusal::ScopeWithheld { scope })
    );
}

#[test]
fn exporters_identity_provider_cannot_issue_government_officer_tokens() {
    let env = test_env();
    let authorities = [tenant("commerce")];
    let roles = ["licence_officer"];

    let own_officer = verified_caller(
        &env,
        &env.access,
        &json!({"roles": roles, "office": "commerce"}),
    );
    let posing = env
        .access
        .verify(&token(&env, &json!({"roles": roles, "tenant": "commerce"})));

    assert!(own_officer.is_officer() && !own_officer.is_authority_officer(&authorities));
    assert_eq!(posing, Err(Refusal::Tenant));
}

#[test]
fn identity_provider_cannot_issue_tokens_for_an_excluded_tenant() {
    let env = test_env();
    let mut provider = provider(&env);
    provider.tenants.clear();
    provider.limits.closed_tenants = vec![tenant("commerce")];
    let access = access_trusting(&env, vec![provider]);

    let caller = verified_caller(&env, &access, &json!({"tenant": "other"}));
    let posing = access.verify(&token(&env, &json!({"tenant": "commerce"})));

    assert_eq!(caller.tenant, tenant("other"));
    assert_eq!(posing, Err(Refusal::Tenant));
}

#[test]
fn identity_providers_sharing_a_key_are_distinguished_by_issuer_name() {
    let env = test_env();
    let second = Issuer {
        name: "https://id.example.org/second".into(),
        tenants: vec![tenant("other")],
        ..provider(&env)
    };
    let name = second.name.clone();
    let access = access_trusting(&env, vec![provider(&env), second]);

    let caller = verified_caller(&env, &access, &json!({"iss": name, "tenant": "other"}));
    let crossed = access.verify(&token(&env, &json!({"iss": name, "tenant": "acme"})));

    assert_eq!(caller.tenant, tenant("other"));
    assert_eq!(crossed, Err(Refusal::Tenant));
}

#[test]
fn token_may_have_roles_as_objects_scopes_as_a_list_and_an_empty_region() {
    let env = test_env();
    let claims = json!({"roles": [{"owner": "acme", "name": "exporter"}], "scope": ["openid", "registry.read"], "region": ""});

    let caller = verified_caller(&env, &env.access, &claims);

    assert_eq!(caller.roles, [Role::Exporter]);
    assert_eq!(caller.scopes.iter().collect::<Vec<_>>(), ["registry.read"]);
    assert_eq!(caller.region, None);
}

#[test]
fn callers_country_can_be_read_from_a_configured_claim() {
    let env = test_env();
    let mut provider = provider(&env);
    provider.claims.region = "country".into();
    let access = access_trusting(&env, vec![provider]);

    let caller = verified_caller(&env, &access, &json!({"region": "Coast", "country": "KE"}));

    assert_eq!(caller.region.as_deref(), Some("KE"));
}

#[test]
fn token_with_a_nul_character_in_a_name_is_refused() {
    let env = test_env();

    for claims in [
        json!({"sub": "li\0wei"}),
        json!({"org": "9131\0"}),
        json!({"act": {"sub": "agent\0"}}),
    ] {
        let refusal = env.access.verify(&token(&env, &claims)).unwrap_err();
        assert!(
            matches!(&refusal, Refusal::Claims(cause) if cause.contains("NUL")),
            "{claims}: {refusal}"
        );
    }
}
