//! Two companies in one tenant: an administrator acts only in its own, and what a person created ends with the account.

use serde_json::{Value, json};
use tongguan_access::{Grant, Role};

use super::{
    ApiResult, BODY_CODE, COMPANY_CODE, Installation, NEW_PASSWORD, Person, inspection_body,
    text_of,
};

/// A sandbox, because only sandboxes have API keys.
const TENANT: &str = "sandbox-market";
const RIVAL_CODE: &str = "91310000MA1FL0AB1X";
const ADMINISTRATOR: [Role; 2] = [Role::Exporter, Role::AccountAdmin];

on_both_databases! { crate::accounts::on_new_installation;
    each_method_acts_only_in_the_administrators_company_and_region,
    only_the_company_that_invited_a_body_gives_access_in_its_name,
    invitations_keys_and_webhooks_end_with_their_creator,
    buyers_links_are_handed_over_or_withdrawn,
    agent_with_the_role_of_an_integrator_reaches_webhooks_but_no_case,
    namesake_in_another_company_ends_nothing,
    nobody_reaches_other_companies_by_giving_fewer_roles,
    body_with_an_exporters_code_sees_nothing_of_that_exporter,
}

fn grant(subject: &str, roles: &[Role], company: &str) -> Grant {
    let mut grant = Grant::new(TENANT.parse().unwrap(), subject)
        .organisation(company)
        .person();
    grant.roles = roles.to_vec();
    grant
}

impl Installation {
    fn mint(&self, grant: &Grant) -> String {
        self.roles.suite.access.mint_token(grant)
    }

    fn administrator_of(&self, company: &str) -> String {
        self.mint(&grant("admin", &ADMINISTRATOR, company))
    }

    async fn add_person(&self, administrator: &str, login: &str, roles: &[&str]) -> Person {
        let secret = self.invite(administrator, json!({ "roles": roles })).await;
        Person::of(self.accept(&secret.unwrap(), login, json!({})).await)
    }

    /// Invites an inspector, who registers a new body with this credit code.
    async fn add_body(&self, administrator: &str, login: &str, code: &str) -> Person {
        let request = json!({ "roles": ["inspection_body"] });
        let secret = self.invite(administrator, request).await.unwrap();
        Person::of(self.accept(&secret, login, inspection_body(code)).await)
    }

    async fn invite_to_body(&self, administrator: &str, code: &str) -> Result<String, String> {
        let request = json!({ "roles": ["inspection_body"], "inspectionBody": code });
        self.invite(administrator, request).await
    }

    async fn create_webhook(&self, bearer: &str) -> Value {
        // Only test events are sent, and the gateway's own port refuses them.
        let url = format!("{}/hook", self.roles.address);
        let request = json!({ "url": url, "kindPrefixes": ["case.exited"] });
        let created = self.post(bearer, "/v1/webhooks/endpoints", request).await;
        created.unwrap()
    }

    async fn create_key(&self, bearer: &str) -> Value {
        let request = json!({ "label": "test", "roles": ["exporter"] });
        let created = self.post(bearer, "/v1/sandbox/apiKeys", request).await;
        created.unwrap()
    }

    /// The entry of a list that equals `record` in the field `id`; null if there is none.
    async fn find_listed(&self, bearer: &str, path: &str, id: &str, record: &Value) -> Value {
        let response = self.get(bearer, path).await.unwrap();
        let lists = response.as_object().unwrap().values();

        let mut entries = lists.filter_map(Value::as_array).flatten();
        let entry = entries.find(|entry| entry[id] == record[id]);
        entry.cloned().unwrap_or_default()
    }

    async fn read_webhook(&self, bearer: &str, webhook: &Value) -> Value {
        self.find_listed(bearer, "/v1/webhooks/endpoints", "id", webhook)
            .await
    }

    async fn read_key(&self, bearer: &str, key: &Value) -> Value {
        self.find_listed(bearer, "/v1/sandbox/apiKeys", "key", key)
            .await
    }

    /// Opens a case of the company, and returns its id.
    async fn open_case(&self, bearer: &str) -> String {
        let request = json!({
            "vin": "LSVTGD014N0000001",
            "destination": "KZ",
            "exporter": { "code": COMPANY_CODE, "name": "丝途", "kind": "KIND_TRADING" },
            "trip": {},
        });
        text_of(&self.post(bearer, "/v1/cases", request).await.unwrap()["caseId"])
    }
}

fn refusal_of(result: &ApiResult) -> &str {
    result.as_ref().err().map_or("", String::as_str)
}

async fn each_method_acts_only_in_the_administrators_company_and_region(
    installation: &Installation,
) {
    let own = installation.administrator_of(COMPANY_CODE);
    let rival = installation.administrator_of(RIVAL_CODE);
    let rivals_deputy = installation
        .add_person(&rival, "deputy", &["account_admin"])
        .await;
    let officer_roles = [Role::Exporter, Role::LicenceOfficer, Role::AccountAdmin];
    let mut abroad = grant("abroad", &ADMINISTRATOR, COMPANY_CODE);
    abroad.region = Some("KZ".to_owned());
    let administrators = [
        ("rival", rival, false),
        ("rival with no other role", rivals_deputy.session, false),
        (
            "rival's officer",
            installation.mint(&grant("officer", &officer_roles, RIVAL_CODE)),
            false,
        ),
        ("colleague abroad", installation.mint(&abroad), false),
        (
            "operator",
            installation.mint(&grant("operator", &[Role::Operator], RIVAL_CODE)),
            true,
        ),
        ("own", own.clone(), true),
    ];

    for (index, (name, bearer, may_act)) in administrators.iter().enumerate() {
        let login = format!("clerk{index}");
        let clerk = installation.add_person(&own, &login, &["exporter"]).await;
        let request = json!({ "roles": ["exporter"] });
        let invitation = installation
            .post(&own, "/v1/invitations", request.clone())
            .await
            .unwrap();
        let account = json!({ "account": clerk.account });

        let listed_account = installation
            .find_listed(bearer, "/v1/accounts", "account", &account)
            .await;
        let listed_invitation = installation
            .find_listed(bearer, "/v1/invitations", "invitation", &invitation)
            .await;
        assert_eq!(listed_account.is_object(), *may_act, "{name}");
        assert_eq!(listed_invitation.is_object(), *may_act, "{name}");

        let account_path = format!("/v1/accounts/{}", clerk.account);
        let invitation_path = format!("/v1/invitations/{}", text_of(&invitation["invitation"]));
        for (path, body) in [
            (format!("{invitation_path}:revoke"), json!({})),
            (format!("{account_path}:createPasswordReset"), json!({})),
            (format!("{account_path}:setRoles"), request),
            (format!("{account_path}:remove"), json!({})),
        ] {
            let result = installation.post(bearer, &path, body).await;

            let expected = if *may_act { "" } else { "NOT_FOUND" };
            assert_eq!(refusal_of(&result), expected, "{name}: {path}");
        }
    }
}

async fn only_the_company_that_invited_a_body_gives_access_in_its_name(
    installation: &Installation,
) {
    const PLATFORMS_BODY: &str = "91310000MA1K000001";
    const REFUSED: &str = "BODY_OF_ANOTHER_COMPANY";
    let own = installation.administrator_of(COMPANY_CODE);
    let rival = installation.administrator_of(RIVAL_CODE);
    let officer_roles = [Role::LicenceOfficer, Role::AccountAdmin];
    let officer = installation.mint(&grant("officer", &officer_roles, RIVAL_CODE));
    let registration = json!({ "body": inspection_body(PLATFORMS_BODY) });
    installation
        .post(&officer, "/v1/inspectionBodies", registration)
        .await
        .unwrap();
    let inspector = installation.add_body(&own, "zhang", BODY_CODE).await;
    installation
        .manage(&own, &inspector, "remove", json!({}))
        .await
        .unwrap();

    for (name, bearer, body, expected) in [
        ("rival", &rival, PLATFORMS_BODY, REFUSED),
        ("rival", &rival, BODY_CODE, REFUSED),
        ("own", &own, PLATFORMS_BODY, REFUSED),
        ("own", &own, BODY_CODE, ""),
        ("officer", &officer, PLATFORMS_BODY, ""),
        ("officer", &officer, BODY_CODE, REFUSED),
    ] {
        let refusal = installation.invite_to_body(bearer, body).await.err();

        assert_eq!(refusal.unwrap_or_default(), expected, "{name}: {body}");
    }

    // An account of the platform's body lends its company nothing.
    installation.roles.clock.advance(time::Duration::minutes(2));
    let secret = installation.invite_to_body(&officer, PLATFORMS_BODY).await;
    let guest = Person::of(
        installation
            .accept(&secret.unwrap(), "qian", json!({}))
            .await,
    );
    let reset = installation
        .manage(&rival, &guest, "createPasswordReset", json!({}))
        .await;
    assert_eq!(refusal_of(&reset), REFUSED);
}

async fn invitations_keys_and_webhooks_end_with_their_creator(installation: &Installation) {
    let boss = installation.administrator_of(COMPANY_CODE);
    let bosses_webhook = installation.create_webhook(&boss).await;

    for (method, body) in [
        ("remove", json!({})),
        ("createPasswordReset", json!({})),
        ("setRoles", json!({ "roles": ["account_admin"] })),
    ] {
        let login = method.to_lowercase();
        let deputy = installation
            .add_person(&boss, &login, &["exporter", "account_admin"])
            .await;
        let invitation = installation
            .invite(&deputy.session, json!({ "roles": ["exporter"] }))
            .await;
        let webhook = installation.create_webhook(&deputy.session).await;
        let key = installation.create_key(&deputy.session).await;
        let key_of_key = installation.create_key(&text_of(&key["secret"])).await;
        let webhook_of_key = installation
            .create_webhook(&text_of(&key_of_key["secret"]))
            .await;
        assert_eq!([&webhook["createdBy"], &key["createdBy"]], [&login; 2]);

        let response = installation.manage(&boss, &deputy, method, body).await;
        if let Some(secret) = response.unwrap().get("secret") {
            let request = json!({ "secret": secret, "password": NEW_PASSWORD });
            let reset = installation.post("", "/v1/accounts:resetPassword", request);
            reset.await.unwrap();
        }

        let accepted = installation
            .accept(&invitation.unwrap(), "late", json!({}))
            .await;
        assert_eq!(refusal_of(&accepted), "INVITATION_INVALID", "{method}");
        for key in [&key, &key_of_key] {
            let key = installation.read_key(&boss, key).await;
            assert!(key["revokeTime"].is_string(), "{method}: {key}");
        }
        for webhook in [&webhook, &webhook_of_key] {
            let webhook = installation.read_webhook(&boss, webhook).await;
            assert_eq!(webhook["state"], "STATE_FAILING", "{method}");
        }

        // A colleague takes the webhook over with a test event.
        let id = text_of(&webhook["id"]);
        let path = format!("/v1/webhooks/endpoints/{id}:sendTestEvent");
        installation.post(&boss, &path, json!({})).await.unwrap();
        let taken_over = installation.read_webhook(&boss, &webhook).await;
        assert_eq!(taken_over["createdBy"], "admin");

        // So does one who sends its backlog again.
        let id = text_of(&webhook_of_key["id"]);
        let path = format!("/v1/webhooks/endpoints/{id}:recoverSince");
        let since = json!({ "since": webhook_of_key["createTime"] });
        installation.post(&boss, &path, since).await.unwrap();
        let taken_over = installation.read_webhook(&boss, &webhook_of_key).await;
        assert_eq!(taken_over["createdBy"], "admin");
    }

    let untouched = installation.read_webhook(&boss, &bosses_webhook).await;
    assert_eq!(untouched["state"], "STATE_ACTIVE");
}

async fn buyers_links_are_handed_over_or_withdrawn(installation: &Installation) {
    let boss = installation.administrator_of(COMPANY_CODE);
    let path = format!(
        "/v1/cars/{}/buyerLinks",
        installation.open_case(&boss).await
    );

    for (login, method, withdraws) in [
        ("wang", "remove", false),
        ("zhao", "remove", true),
        ("qian", "createPasswordReset", true),
    ] {
        let clerk = installation.add_person(&boss, login, &["exporter"]).await;
        let link = installation.post(&clerk.session, &path, json!({})).await;

        let request = json!({ "withdrawLinks": withdraws });
        let response = installation.manage(&boss, &clerk, method, request).await;

        response.unwrap();
        let link = installation
            .find_listed(&boss, &path, "linkId", &link.unwrap())
            .await;
        assert_eq!(
            [&link["createdBy"], &link["handedOverTo"]],
            [login, "admin"]
        );
        assert_eq!(link["withdrawTime"].is_string(), withdraws, "{link}");
    }
}

async fn nobody_reaches_other_companies_by_giving_fewer_roles(installation: &Installation) {
    let roles = [
        Role::Exporter,
        Role::Integrator,
        Role::Auditor,
        Role::AccountAdmin,
    ];
    let administrator = installation.mint(&grant("admin", &roles, RIVAL_CODE));

    for (roles, refusal) in [
        (json!(["integrator"]), "ROLE_NOT_GRANTABLE"),
        (json!(["auditor", "account_admin"]), "ROLE_NOT_GRANTABLE"),
        (json!(["integrator", "exporter"]), ""),
    ] {
        let invitation = installation
            .post(&administrator, "/v1/invitations", json!({ "roles": roles }))
            .await;
        let request = json!({ "label": "test", "roles": roles });
        let key = installation
            .post(&administrator, "/v1/sandbox/apiKeys", request)
            .await;

        assert_eq!(
            [refusal_of(&invitation), refusal_of(&key)],
            [refusal; 2],
            "{roles}"
        );
    }
}

async fn agent_with_the_role_of_an_integrator_reaches_webhooks_but_no_case(
    installation: &Installation,
) {
    let own = installation.administrator_of(COMPANY_CODE);
    let case = format!("/v1/cases/{}", installation.open_case(&own).await);
    let webhook = installation.create_webhook(&own).await;
    let roles = [Role::MarketplaceAgent, Role::Integrator];

    let agent = installation.mint(&grant("agent", &roles, RIVAL_CODE));

    assert_eq!(
        refusal_of(&installation.get(&agent, &case).await),
        "NOT_FOUND"
    );
    assert_eq!(
        installation.read_webhook(&agent, &webhook).await["id"],
        webhook["id"]
    );
}

async fn namesake_in_another_company_ends_nothing(installation: &Installation) {
    let own = installation.mint(&grant("wang", &ADMINISTRATOR, COMPANY_CODE));
    let links = format!("/v1/cars/{}/buyerLinks", installation.open_case(&own).await);
    let link = installation.post(&own, &links, json!({})).await.unwrap();
    let webhook = installation.create_webhook(&own).await;
    let key = installation.create_key(&own).await;
    let invitation = installation
        .invite(&own, json!({ "roles": ["exporter"] }))
        .await;
    let rival = installation.administrator_of(RIVAL_CODE);
    let namesake = installation.add_person(&rival, "wang", &["exporter"]).await;

    let request = json!({ "withdrawLinks": true });
    let removed = installation.manage(&rival, &namesake, "remove", request);
    removed.await.unwrap();
    let revoke = format!("/v1/sandbox/apiKeys/{}:revoke", text_of(&key["key"]));
    let revoked = installation.post(&rival, &revoke, json!({})).await;

    assert_eq!(refusal_of(&revoked), "NOT_FOUND");
    assert!(installation.read_key(&rival, &key).await.is_null());
    assert!(installation.read_key(&own, &key).await["revokeTime"].is_null());
    let link = installation
        .find_listed(&own, &links, "linkId", &link)
        .await;
    assert_eq!(link["active"], true);
    let webhook = installation.read_webhook(&own, &webhook).await;
    assert_eq!(webhook["state"], "STATE_ACTIVE");
    let accepted = installation
        .accept(&invitation.unwrap(), "zhao", json!({}))
        .await;
    assert_eq!(refusal_of(&accepted), "");
}

async fn body_with_an_exporters_code_sees_nothing_of_that_exporter(installation: &Installation) {
    let own = installation.administrator_of(COMPANY_CODE);
    installation.open_case(&own).await;
    installation.create_webhook(&own).await;
    let job =
        json!({ "markets": ["KZ"], "listings": [{ "key": "1", "vin": "LSVTGD014N0000001" }] });
    installation
        .post(&own, "/v1/readinessJobs", job)
        .await
        .unwrap();
    let rival = installation.administrator_of(RIVAL_CODE);

    let impostor = installation.add_body(&rival, "zhang", COMPANY_CODE).await;

    for (path, list) in [
        ("/v1/events", "events"),
        ("/v1/webhooks/endpoints", "endpoints"),
        ("/v1/readinessJobs", "jobs"),
    ] {
        let count = async |bearer: &str| {
            let response = installation.get(bearer, path).await.unwrap();
            response[list].as_array().map_or(0, Vec::len)
        };
        assert_ne!(count(&own).await, 0, "{path}");
        assert_eq!(count(&impostor.session).await, 0, "{path}");
    }
}
