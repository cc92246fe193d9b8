//! Accounts through the public API, with each role in a process of its own.

mod policy;
mod program;
mod rights;

use std::collections::BTreeMap;

use reqwest::Method;
use serde_json::{Value, json};
use time::Duration;
use tongguan::{Role, Settings};
use tongguan_access::{Grant, Role as Actor};
use tongguan_gateway::OperatorAccounts;
use tongguan_testkit::databases::postgres_url;
use tongguan_vocabulary::{ClockAndIds, Ids};

use crate::databases::Engine;
use crate::dossiers::TempFolder;
use crate::split_suite::SplitSuite;
use crate::test_server::CALL_TIMEOUT;

const COMPANY_CODE: &str = "91654004MA8TGD002K";
const COMPANY_NAME: &str = "新疆霍城丝途汽车进出口有限公司";
const BODY_CODE: &str = "91654004MA8TGD012L";
const PASSWORD: &str = " 一句很长的口令 passphrase ";
const NEW_PASSWORD: &str = "another long passphrase";

/// The body of a success, or the reason of a refusal.
type ApiResult = Result<Value, String>;

/// An installation that nobody has set up yet.
struct Installation {
    folder: TempFolder,
    roles: SplitSuite,
    operator: OperatorAccounts,
    http: reqwest::Client,
}

impl Installation {
    async fn start(engine: Engine) -> Self {
        let folder = TempFolder::fresh();
        let mut urls = BTreeMap::new();
        for role in Role::ALL {
            let url = match engine {
                Engine::Sqlite => folder.sqlite_url(role),
                Engine::Postgres => postgres_url().await,
            };
            urls.insert(role, url);
        }
        let database_url = async |role: Role| urls[&role].clone();
        let mut settings = Settings::in_folder(&folder.0);
        settings.gateway.service.webhook_private_addresses = true;
        let roles = Box::pin(SplitSuite::start_with(settings, &[], database_url)).await;

        let config = tongguan_storage::Config {
            url: urls[&Role::Gateway].clone(),
            ..tongguan_storage::Config::default()
        };
        let database = tongguan_storage::connect(&config).await.unwrap();
        let world = ClockAndIds {
            clock: roles.clock.clone(),
            ids: Ids::random(),
        };

        Self {
            folder,
            roles,
            operator: OperatorAccounts::new(database, world),
            http: reqwest::Client::builder()
                .pool_max_idle_per_host(0)
                .build()
                .unwrap(),
        }
    }

    async fn stop(self) {
        self.roles.stop().await;
        self.folder.remove();
    }

    async fn send(&self, method: Method, bearer: &str, path: &str, body: String) -> ApiResult {
        let url = format!("{}{path}", self.roles.address);
        let request = self
            .http
            .request(method, url)
            .bearer_auth(bearer)
            .header("grpc-timeout", CALL_TIMEOUT)
            .body(body);
        let response = request.send().await.unwrap();

        let is_success = response.status().is_success();
        let json: Value = response.json().await.unwrap();
        if is_success {
            return Ok(json);
        }

        let mut details = json["details"].as_array().into_iter().flatten();
        let reason = details.find_map(|detail| detail["reason"].as_str());
        Err(reason.map_or_else(|| json.to_string(), str::to_owned))
    }

    async fn get(&self, bearer: &str, path: &str) -> ApiResult {
        self.send(Method::GET, bearer, path, String::new()).await
    }

    async fn post(&self, bearer: &str, path: &str, body: Value) -> ApiResult {
        self.send(Method::POST, bearer, path, body.to_string())
            .await
    }

    async fn set_up_secret(&self) -> Option<String> {
        let tenant = "company".parse().unwrap();
        self.operator.create_set_up_secret(tenant).await.unwrap()
    }

    async fn try_set_up(&self, secret: &str, login: &str) -> ApiResult {
        let body = json!({
            "secret": secret, "companyCode": COMPANY_CODE, "companyName": COMPANY_NAME, "login": login, "password": PASSWORD,
        });
        self.post("", "/v1/accounts:setUp", body).await
    }

    /// Sets the installation up for the administrator `boss`.
    async fn set_up(&self) -> Person {
        let secret = self.set_up_secret().await.unwrap();
        Person::of(self.try_set_up(&secret, "boss").await)
    }

    async fn sign_in(&self, login: &str, password: &str) -> ApiResult {
        let body = json!({ "login": login, "password": password });
        self.post("", "/v1/sessions:signIn", body).await
    }

    /// Creates an invitation, and returns its secret.
    async fn invite(&self, bearer: &str, request: Value) -> Result<String, String> {
        let invitation = self.post(bearer, "/v1/invitations", request).await?;
        Ok(text_of(&invitation["secret"]))
    }

    async fn accept(&self, secret: &str, login: &str, body: Value) -> ApiResult {
        let request =
            json!({ "secret": secret, "login": login, "password": PASSWORD, "body": body });
        self.post("", "/v1/invitations:accept", request).await
    }

    async fn add_colleague(&self, administrator: &Person, login: &str, roles: &[&str]) -> Person {
        let secret = self
            .invite(&administrator.session, json!({ "roles": roles }))
            .await;
        Person::of(self.accept(&secret.unwrap(), login, json!({})).await)
    }

    /// Calls a method on another person's account, such as `remove`.
    async fn manage(&self, bearer: &str, person: &Person, method: &str, body: Value) -> ApiResult {
        let path = format!("/v1/accounts/{}:{method}", person.account);
        self.post(bearer, &path, body).await
    }

    async fn is_signed_in(&self, person: &Person) -> bool {
        match self.get(&person.session, "/v1/caller").await {
            Ok(_) => true,
            Err(reason) => {
                assert_eq!(reason, "UNAUTHENTICATED");
                false
            }
        }
    }

    fn token(&self, tenant: &str, role: Actor) -> String {
        let grant = Grant::new(tenant.parse().unwrap(), "token")
            .role(role)
            .organisation(COMPANY_CODE);
        self.roles.suite.access.mint_token(&grant.person())
    }
}

/// A person who has signed in.
struct Person {
    account: String,
    session: String,
}

impl Person {
    #[track_caller]
    fn of(session: ApiResult) -> Self {
        let session = session.unwrap();
        Self {
            account: text_of(&session["account"]["account"]),
            session: text_of(&session["secret"]),
        }
    }
}

fn text_of(value: &Value) -> String {
    value.as_str().unwrap().to_owned()
}

fn inspection_body(code: &str) -> Value {
    json!({
        "name": "通达机动车检测有限公司",
        "organisation": code,
        "accreditations": [{
            "scheme": "SCHEME_CMA",
            "number": "CMA-1",
            "validFrom": { "year": 2024, "month": 1, "day": 1 },
            "validUntil": { "year": 2030, "month": 1, "day": 1 },
            "scopes": [{ "standard": "WM/T 8-2022", "categories": ["VEHICLE_CATEGORY_M1"] }],
        }],
    })
}

/// Runs a journey on an installation that nobody has set up yet.
async fn on_new_installation(engine: Engine, journey: impl AsyncFnOnce(&Installation)) {
    let installation = Installation::start(engine).await;
    Box::pin(journey(&installation)).await;
    installation.stop().await;
}

on_both_databases! { crate::accounts::on_new_installation;
    set_up_link_works_only_once_and_marks_its_tenant_as_having_no_authority,
    guessing_a_password_is_throttled_until_the_window_ends_or_a_reset,
    sessions_end_at_sign_out_password_change_removal_and_expiry,
    administrator_can_grant_and_manage_only_the_roles_it_holds,
    invited_inspector_can_register_an_inspection_body_but_not_take_over_another,
    company_code_is_corrected_only_by_an_administrator_of_the_whole_tenant,
}

async fn set_up_link_works_only_once_and_marks_its_tenant_as_having_no_authority(
    installation: &Installation,
) {
    let first_link = installation.set_up_secret().await.unwrap();
    let second_link = installation.set_up_secret().await.unwrap();
    assert_eq!(
        installation
            .try_set_up("guessed", "boss")
            .await
            .unwrap_err(),
        "INVITATION_INVALID"
    );
    assert_eq!(
        installation
            .try_set_up(&first_link, "service:gateway")
            .await
            .unwrap_err(),
        "INVALID_FIELDS"
    );
    assert_eq!(
        installation
            .accept(&first_link, "boss", json!({}))
            .await
            .unwrap_err(),
        "INVITATION_INVALID"
    );

    let (first, second) = tokio::join!(
        installation.try_set_up(&first_link, "Boss"),
        installation.try_set_up(&second_link, "rival"),
    );

    let (winner, loser) = if first.is_ok() {
        (first, second)
    } else {
        (second, first)
    };
    assert_eq!(loser.unwrap_err(), "INVITATION_INVALID");
    assert_eq!(installation.set_up_secret().await, None);

    let session = Person::of(winner).session;
    let caller = installation.get(&session, "/v1/caller").await.unwrap();
    assert_eq!(caller["organisation"], COMPANY_CODE);
    assert_eq!(caller["organisationName"], COMPANY_NAME);

    let company = json!({ "company": { "code": COMPANY_CODE, "name": COMPANY_NAME } });
    let own = installation
        .post(&session, "/v1/company:save", company.clone())
        .await;
    assert_eq!(own.unwrap()["reportsOwnSteps"], true);

    let neighbour = installation.token("neighbour", Actor::Exporter);
    let other = installation
        .post(&neighbour, "/v1/company:save", company)
        .await;
    assert_ne!(other.unwrap()["reportsOwnSteps"], true);
}

async fn guessing_a_password_is_throttled_until_the_window_ends_or_a_reset(
    installation: &Installation,
) {
    let boss = installation.set_up().await;
    let clerk = installation
        .add_colleague(&boss, "clerk", &["exporter"])
        .await;

    // An unknown login is answered like a known one.
    for login in ["boss", "clerk", "nobody"] {
        for _ in 0..10 {
            let guess = installation.sign_in(login, "a wrong guess").await;
            assert_eq!(guess.unwrap_err(), "WRONG_PASSWORD", "{login}");
        }

        let guess = installation.sign_in(login, "a wrong guess").await;
        assert_eq!(guess.unwrap_err(), "TOO_MANY_ATTEMPTS", "{login}");
    }
    assert_eq!(
        installation.sign_in("BOSS", PASSWORD).await.unwrap_err(),
        "TOO_MANY_ATTEMPTS"
    );

    let reset = installation
        .manage(&boss.session, &clerk, "createPasswordReset", json!({}))
        .await;
    let request = json!({ "secret": reset.unwrap()["secret"], "password": NEW_PASSWORD });
    installation
        .post("", "/v1/accounts:resetPassword", request.clone())
        .await
        .unwrap();
    let repeated = installation
        .post("", "/v1/accounts:resetPassword", request)
        .await;

    assert_eq!(repeated.unwrap_err(), "INVITATION_INVALID");
    assert!(!installation.is_signed_in(&clerk).await);
    assert_eq!(
        installation.sign_in("clerk", PASSWORD).await.unwrap_err(),
        "WRONG_PASSWORD"
    );
    installation.sign_in("clerk", NEW_PASSWORD).await.unwrap();

    installation.roles.clock.advance(Duration::minutes(15));
    installation.sign_in("BOSS", PASSWORD).await.unwrap();
}

async fn sessions_end_at_sign_out_password_change_removal_and_expiry(installation: &Installation) {
    let boss = installation.set_up().await;
    let at_desk = installation
        .add_colleague(&boss, "deputy", &["exporter", "account_admin"])
        .await;
    let on_phone = Person::of(installation.sign_in("deputy", PASSWORD).await);
    assert!(installation.is_signed_in(&on_phone).await);

    let sign_out = json!({ "secret": on_phone.session });
    installation
        .post("", "/v1/sessions:signOut", sign_out)
        .await
        .unwrap();
    assert!(!installation.is_signed_in(&on_phone).await);
    assert!(installation.is_signed_in(&at_desk).await);

    let change = json!({ "login": "deputy", "password": PASSWORD, "newPassword": NEW_PASSWORD });
    let deputy = Person::of(
        installation
            .post("", "/v1/accounts:changePassword", change)
            .await,
    );
    assert!(!installation.is_signed_in(&at_desk).await);

    let back_door = installation
        .invite(&deputy.session, json!({ "roles": ["exporter"] }))
        .await
        .unwrap();
    installation
        .manage(&boss.session, &deputy, "remove", json!({}))
        .await
        .unwrap();
    assert!(!installation.is_signed_in(&deputy).await);
    assert_eq!(
        installation
            .sign_in("deputy", NEW_PASSWORD)
            .await
            .unwrap_err(),
        "WRONG_PASSWORD"
    );
    assert_eq!(
        installation
            .accept(&back_door, "again", json!({}))
            .await
            .unwrap_err(),
        "INVITATION_INVALID"
    );

    let secret = installation
        .invite(&boss.session, json!({ "roles": ["exporter"] }))
        .await
        .unwrap();
    assert_eq!(
        installation
            .accept(&secret, "Deputy", json!({}))
            .await
            .unwrap_err(),
        "LOGIN_TAKEN"
    );

    installation.roles.clock.advance(Duration::hours(12));
    assert!(!installation.is_signed_in(&boss).await);
    installation.roles.clock.advance(Duration::days(7));
    assert_eq!(
        installation
            .accept(&secret, "late", json!({}))
            .await
            .unwrap_err(),
        "INVITATION_INVALID"
    );
}

async fn administrator_can_grant_and_manage_only_the_roles_it_holds(installation: &Installation) {
    let boss = installation.set_up().await;
    let deputy = installation
        .add_colleague(&boss, "deputy", &["exporter", "account_admin"])
        .await;

    for (person, role) in [
        (&boss, "operator"),
        (&boss, "rule_editor"),
        (&deputy, "licence_officer"),
        (&deputy, "auditor"),
    ] {
        let refused = installation
            .invite(&person.session, json!({ "roles": [role] }))
            .await;
        assert_eq!(refused.unwrap_err(), "ROLE_NOT_GRANTABLE", "{role}");
    }

    let stranger = installation.token("neighbour", Actor::Operator);
    for method in ["remove", "createPasswordReset"] {
        let by_deputy = installation
            .manage(&deputy.session, &boss, method, json!({}))
            .await;
        assert_eq!(by_deputy.unwrap_err(), "ROLE_NOT_GRANTABLE");
        let by_stranger = installation
            .manage(&stranger, &boss, method, json!({}))
            .await;
        assert_eq!(by_stranger.unwrap_err(), "NOT_FOUND");
    }
    let by_self = installation
        .manage(&boss.session, &boss, "remove", json!({}))
        .await;
    assert_eq!(by_self.unwrap_err(), "OWN_ACCOUNT");

    let listed = installation
        .get(&deputy.session, "/v1/accounts")
        .await
        .unwrap();
    assert_eq!(listed["accounts"].as_array().unwrap().len(), 2);
    installation
        .manage(
            &boss.session,
            &deputy,
            "setRoles",
            json!({ "roles": ["exporter"] }),
        )
        .await
        .unwrap();
    assert_eq!(
        installation
            .get(&deputy.session, "/v1/accounts")
            .await
            .unwrap_err(),
        "SCOPE_MISSING"
    );

    let secret = installation
        .invite(&boss.session, json!({ "roles": ["auditor"] }))
        .await
        .unwrap();
    let open = installation
        .get(&boss.session, "/v1/invitations")
        .await
        .unwrap();
    assert!(!open.to_string().contains(&secret));
    let revoke = format!(
        "/v1/invitations/{}:revoke",
        text_of(&open["invitations"][0]["invitation"])
    );
    installation
        .post(&boss.session, &revoke, json!({}))
        .await
        .unwrap();
    assert_eq!(
        installation
            .accept(&secret, "late", json!({}))
            .await
            .unwrap_err(),
        "INVITATION_INVALID"
    );
}

async fn invited_inspector_can_register_an_inspection_body_but_not_take_over_another(
    installation: &Installation,
) {
    let boss = installation.set_up().await;
    let new_body = json!({ "roles": ["inspection_body"] });
    let secret = installation
        .invite(&boss.session, new_body.clone())
        .await
        .unwrap();

    let mut expired_body = inspection_body(BODY_CODE);
    expired_body["accreditations"][0]["validUntil"]["year"] = json!(2025);
    for wrong_body in [json!({}), inspection_body(COMPANY_CODE), expired_body] {
        assert_eq!(
            installation
                .accept(&secret, "zhang", wrong_body)
                .await
                .unwrap_err(),
            "INVALID_FIELDS"
        );
    }
    let inspector = Person::of(
        installation
            .accept(&secret, "zhang", inspection_body(BODY_CODE))
            .await,
    );

    let bodies = installation
        .get(&inspector.session, "/v1/inspectionBodies")
        .await
        .unwrap();
    assert_eq!(bodies["bodies"][0]["organisation"], BODY_CODE);
    assert_eq!(bodies["bodies"][0]["admittedBy"], "ADMITTED_BY_OWN_TENANT");

    // A further inspector of that body needs an invitation that names it.
    let secret = installation.invite(&boss.session, new_body).await.unwrap();
    let refused = installation
        .accept(&secret, "wang", inspection_body(BODY_CODE))
        .await;
    assert_eq!(refused.unwrap_err(), "BODY_REGISTERED");

    let same_body = json!({ "roles": ["inspection_body"], "inspectionBody": BODY_CODE });
    let secret = installation.invite(&boss.session, same_body).await.unwrap();
    let colleague = installation
        .accept(&secret, "wang", json!({}))
        .await
        .unwrap();
    assert_eq!(colleague["account"]["organisation"], BODY_CODE);

    // The exporter gives no access in the name of a body that an authority admitted.
    let official_code = "91310000MA1FL0AB1X";
    let officer = installation.token("commerce", Actor::LicenceOfficer);
    let admission = json!({ "requestId": "admit", "tenant": "company", "body": inspection_body(official_code) });
    installation
        .post(&officer, "/v1/inspectionBodies", admission)
        .await
        .unwrap();

    let official_body = json!({ "roles": ["inspection_body"], "inspectionBody": official_code });
    assert_eq!(
        installation
            .invite(&boss.session, official_body)
            .await
            .unwrap_err(),
        "BODY_OF_AUTHORITY"
    );
}

async fn company_code_is_corrected_only_by_an_administrator_of_the_whole_tenant(
    installation: &Installation,
) {
    const PATH: &str = "/v1/accounts:correctCompanyCode";
    const RIGHT_CODE: &str = "91654004MA8TGD022M";
    let boss = installation.set_up().await;
    let clerk = installation
        .add_colleague(&boss, "clerk", &["exporter", "account_admin"])
        .await;
    let company = json!({ "company": { "code": COMPANY_CODE, "name": COMPANY_NAME } });
    installation
        .post(&boss.session, "/v1/company:save", company)
        .await
        .unwrap();
    let contract = json!({ "contract": {
        "number": "HT-1", "date": { "year": 2026, "month": 2, "day": 5 }, "destination": "KZ", "currency": "USD",
        "buyer": { "name": "Alatau Motors LLP", "kind": "company" },
    } });
    installation
        .post(&boss.session, "/v1/contracts", contract)
        .await
        .unwrap();
    let invitation = installation
        .invite(&clerk.session, json!({ "roles": ["inspection_body"] }))
        .await;
    installation
        .accept(
            &invitation.unwrap(),
            "inspector",
            inspection_body(BODY_CODE),
        )
        .await
        .unwrap();

    for (person, code, reason) in [
        (&clerk, RIGHT_CODE, "ROLE_NOT_GRANTABLE"),
        (&boss, "91654004MA8TGD022K", "INVALID_FIELDS"),
        (&boss, BODY_CODE, "INVALID_FIELDS"),
    ] {
        let response = installation
            .post(&person.session, PATH, json!({ "companyCode": code }))
            .await;
        assert_eq!(response.unwrap_err(), reason, "{code}");
    }
    installation
        .post(&boss.session, PATH, json!({ "companyCode": RIGHT_CODE }))
        .await
        .unwrap();

    let company = installation
        .get(&clerk.session, "/v1/company")
        .await
        .unwrap();
    assert_eq!(company["code"], RIGHT_CODE);
    let contracts = installation.get(&clerk.session, "/v1/contracts").await;
    assert_eq!(contracts.unwrap()["contracts"][0]["number"], "HT-1");
    let bodies = installation
        .get(&boss.session, "/v1/inspectionBodies")
        .await
        .unwrap();
    assert_eq!(bodies["bodies"][0]["invitedBy"], RIGHT_CODE);
}
