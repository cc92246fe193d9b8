//! The rules for passwords and sessions.

use serde_json::json;
use time::Duration;

use super::{
    ApiResult, COMPANY_CODE, COMPANY_NAME, Installation, NEW_PASSWORD, PASSWORD, Person, text_of,
};

const WEAK_PASSWORDS: [&str; 5] = [
    "1234567890",
    "kq7#Lm2!xZp9$w",
    "123456789012345",
    COMPANY_CODE,
    COMPANY_NAME,
];

on_both_databases! { crate::accounts::on_new_installation;
    weak_password_is_refused_wherever_one_is_chosen,
    idle_session_ends_after_an_hour,
}

async fn set_up(installation: &Installation, password: &str) -> ApiResult {
    let request = json!({
        "secret": installation.set_up_secret().await, "companyCode": COMPANY_CODE, "companyName": COMPANY_NAME,
        "login": "boss", "password": password,
    });
    installation.post("", "/v1/accounts:setUp", request).await
}

async fn weak_password_is_refused_wherever_one_is_chosen(installation: &Installation) {
    for password in WEAK_PASSWORDS {
        let refusal = set_up(installation, password).await;
        assert_eq!(refusal.unwrap_err(), "INVALID_FIELDS", "{password}");
    }
    let boss = Person::of(set_up(installation, PASSWORD).await);
    let invitation = installation
        .invite(&boss.session, json!({ "roles": ["exporter"] }))
        .await
        .unwrap();
    let clerk = installation
        .add_colleague(&boss, "clerk", &["exporter"])
        .await;
    let reset = installation
        .manage(&boss.session, &clerk, "createPasswordReset", json!({}))
        .await;
    let reset = text_of(&reset.unwrap()["secret"]);

    for (path, mut request, field) in [
        (
            "/v1/invitations:accept",
            json!({ "secret": invitation, "login": "deputy" }),
            "password",
        ),
        (
            "/v1/accounts:resetPassword",
            json!({ "secret": reset }),
            "password",
        ),
        (
            "/v1/accounts:changePassword",
            json!({ "login": "boss", "password": PASSWORD }),
            "newPassword",
        ),
    ] {
        // More often than a login may be tried.
        for password in WEAK_PASSWORDS.repeat(4) {
            request[field] = password.into();
            let refusal = installation.post("", path, request.clone()).await;
            assert_eq!(refusal.unwrap_err(), "INVALID_FIELDS", "{path}: {password}");
        }

        request[field] = NEW_PASSWORD.into();
        let person = Person::of(installation.post("", path, request).await);
        assert!(installation.is_signed_in(&person).await);
    }
}

async fn idle_session_ends_after_an_hour(installation: &Installation) {
    let at_work = Person::of(set_up(installation, PASSWORD).await);
    let forgotten = Person::of(installation.sign_in("boss", PASSWORD).await);
    let clock = &installation.roles.clock;

    for _ in 0..3 {
        clock.advance(Duration::minutes(59));
        assert!(installation.is_signed_in(&at_work).await);
    }
    assert!(!installation.is_signed_in(&forgotten).await);

    clock.advance(Duration::minutes(60));
    assert!(!installation.is_signed_in(&at_work).await);
}
