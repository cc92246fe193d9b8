//! Signing in and out, and the refusal of changes that another site sends.

use http::Request;
use serde_json::json;
use tongguan_console::Config;

use crate::test_env;

#[tokio::test]
async fn link_signs_in_once_with_an_http_only_cookie() {
    let env = test_env(Config::default(), |_| (200, json!({})));
    let path = env
        .links
        .add(std::sync::Arc::new(|| "good".to_owned()))
        .unwrap();
    let first = env.send(Request::post(&path), "").await;
    assert_eq!((first.status, first.header("location")), (303, "/console"));
    let cookie = first.header("set-cookie");
    for part in ["HttpOnly", "SameSite=Lax", "Path=/"] {
        assert!(cookie.contains(part), "{cookie}");
    }
    assert!(!cookie.contains("good"), "the token can be read: {cookie}");
    let again = env.send(Request::post(&path), "").await;
    assert_eq!((again.status, again.header("set-cookie")), (403, ""));
}

#[tokio::test]
async fn cookies_of_other_applications_do_not_end_the_session() {
    let env = test_env(Config::default(), |_| (200, json!({})));
    let session = env.signed_in().await;
    let cookies = [
        "city=北京; ".as_bytes(),
        b"gbk=\xb1\xb1; flag; ",
        session.as_bytes(),
    ];

    let request = Request::get("/console/manifest").header("cookie", cookies.concat());
    let page = env.send(request, "").await;

    assert_eq!(page.status, 200);
    page.assert_shows(&["li.wei"]);
}

#[tokio::test]
async fn cookies_are_secure_behind_tls() {
    let config = Config {
        public_url: "https://console.example/".to_owned(),
        ..Config::default()
    };
    let env = test_env(config, |_| (200, json!({})));
    let form = Request::post("/console/sign-in").header("origin", "https://console.example");
    let answer = env.send(form, "token=good&next=%2F%2Fevil.example").await;
    assert_eq!(answer.header("location"), "/console");
    assert!(answer.header("set-cookie").contains("; Secure"));
}

#[tokio::test]
async fn wrong_token_signs_nobody_in() {
    let env = test_env(Config::default(), |_| (200, json!({})));
    let answer = env
        .send(Request::post("/console/sign-in"), "token=bad")
        .await;
    assert_eq!((answer.status, answer.header("set-cookie")), (403, ""));
    let answer = env
        .send(Request::get("/console/cases?state=READY"), "")
        .await;
    assert_eq!(
        answer.header("location"),
        "/console/sign-in?next=%2Fconsole%2Fcases%3Fstate%3DREADY"
    );
}

#[tokio::test]
async fn rate_limited_sign_in_is_not_reported_as_an_invalid_token() {
    let env = test_env(Config::default(), |_| (200, json!({})));
    let form = Request::post("/console/sign-in");
    let answer = env.send(form, "token=busy").await;
    assert_eq!(answer.status, 429);
    assert!(answer.text.contains("too many calls"), "{}", answer.text);
}

#[tokio::test]
async fn token_that_is_too_large_for_a_cookie_is_explained() {
    let env = test_env(Config::default(), |_| (200, json!({})));
    for (size, status) in [(3_000, 303), (3_100, 403)] {
        let mint = move || "a".repeat(size);
        let path = env.links.add(std::sync::Arc::new(mint)).unwrap();
        let answer = env.send(Request::post(path), "").await;
        assert_eq!(answer.status, status);
        assert_eq!(answer.header("set-cookie").is_empty(), status == 403);
        assert_eq!(answer.text.contains("larger than 3 kB"), status == 403);
    }
}

#[tokio::test]
async fn error_page_links_return_to_the_page_of_the_failed_form() {
    let env = test_env(Config::default(), |_| (503, json!({ "code": 14 })));
    let cookie = env.signed_in().await;
    let post = |from: &str| {
        let form = Request::post("/console/batches/b-1/submit");
        form.header("referer", format!("http://console.example:7070{from}"))
    };
    let form = post("/console/cases?state=READY").header("cookie", &cookie);
    let page = env.send(form, "").await.text;
    assert!(
        page.contains("class=\"button\" href=\"/console/cases?state=READY\""),
        "{page}"
    );
    assert!(
        page.contains("next=%2Fconsole%2Fcases%3Fstate%3DREADY"),
        "{page}"
    );
    let unknown = post("/v1/cases").header("cookie", &cookie);
    let page = env.send(unknown, "").await.text;
    assert!(
        page.contains("class=\"button\" href=\"/console\""),
        "{page}"
    );
    let expired = env.send(post("/console/cases"), "").await;
    assert_eq!(
        expired.header("location"),
        "/console/sign-in?next=%2Fconsole%2Fcases"
    );
}

#[tokio::test]
async fn cross_site_post_is_refused() {
    let env = test_env(Config::default(), |_| (200, json!({ "batchId": "b-1" })));
    let cookie = env.signed_in().await;
    env.calls.lock().unwrap().clear();
    let post = || Request::post("/console/batches/b-1/submit").header("cookie", &cookie);
    for forged in [
        post().header("sec-fetch-site", "cross-site"),
        post().header("sec-fetch-site", "same-site"),
        post().header("origin", "http://evil.example"),
        post().header("origin", "null"),
    ] {
        assert_eq!(env.send(forged, "").await.status, 403);
    }
    assert!(env.calls.lock().unwrap().is_empty());
    for own in [
        post().header("sec-fetch-site", "same-origin"),
        post().header("origin", "http://console.example:7070"),
    ] {
        assert_eq!(env.send(own, "").await.status, 303);
    }
    let calls = env.calls.lock().unwrap();
    let sent = calls
        .iter()
        .filter(|(call, ..)| call == "POST /v1/licenceBatches/b-1:submit");
    assert_eq!(sent.count(), 2);
}

fn console_at(public_url: &str) -> crate::TestEnv {
    let config = Config {
        public_url: public_url.to_owned(),
        ..Config::default()
    };
    test_env(config, |_| (200, json!({})))
}

#[tokio::test]
async fn console_adds_hsts_and_the_cookie_prefix_only_over_https() {
    for (url, name, hsts) in [
        (
            "https://console.example",
            "__Host-tongguan_session=",
            "max-age=31536000",
        ),
        ("http://console.example", "tongguan_session=", ""),
    ] {
        let env = console_at(url);

        let signed_in = env
            .send(Request::post("/console/sign-in"), "token=good")
            .await;
        let page = env.open("/console/manifest").await;

        assert!(
            signed_in.cookie().starts_with(name),
            "{}",
            signed_in.cookie()
        );
        assert_eq!(signed_in.header("strict-transport-security"), hsts);
        assert_eq!(
            (page.status, page.header("strict-transport-security")),
            (200, hsts)
        );
    }
}

#[tokio::test]
async fn cookie_without_the_prefix_does_not_count_over_https() {
    let env = console_at("https://console.example");
    let prefixed = env.signed_in().await;
    let unprefixed = prefixed.trim_start_matches("__Host-");
    let open_with = async |cookie: &str| {
        let request = Request::get("/console/manifest").header("cookie", cookie);
        env.send(request, "").await.status
    };

    assert_eq!(open_with(unprefixed).await, 303);
    assert_eq!(open_with(&prefixed).await, 200);
}

#[tokio::test]
async fn sign_in_page_says_that_the_session_ended_and_that_a_form_was_not_saved() {
    let env = test_env(Config::default(), |_| (200, json!({})));
    let cookie = env.signed_in_with("expired").await;

    for (method, notice) in [("GET", "Your session has ended"), ("POST", "was not saved")] {
        let request = Request::builder().method(method).uri("/console/manifest");
        let redirect = env.send(request.header("cookie", &cookie), "").await;

        let page = env
            .send(Request::get(redirect.header("location")), "")
            .await;
        page.assert_shows(&[notice]);
    }
}
