//! What the router does with methods, unknown addresses, and forms that are too large.

use std::sync::Arc;

use http::Request;
use serde_json::json;
use tongguan_console::Config;

use crate::{TestEnv, test_env};

fn quiet_gateway() -> TestEnv {
    test_env(Config::default(), |_| (200, json!({})))
}

#[tokio::test]
async fn only_a_click_uses_up_a_sign_in_link_and_receives_its_session() {
    let env = quiet_gateway();
    let link = env.links.add(Arc::new(|| "good".to_owned())).unwrap();

    for (method, status) in [("HEAD", 200), ("GET", 200), ("OPTIONS", 405), ("PUT", 405)] {
        let preview = env
            .send(Request::builder().method(method).uri(&link), "")
            .await;
        assert_eq!(
            (preview.status, preview.header("set-cookie")),
            (status, ""),
            "{method}"
        );
    }
    let opened = env.send(Request::post(&link), "").await;

    assert_eq!(
        (opened.status, opened.header("location")),
        (303, "/console")
    );
    assert!(opened.cookie().starts_with("tongguan_session="));
}

#[tokio::test]
async fn head_records_no_print_of_a_paper() {
    const PAPER: &str = "/console/papers/file?format=pdf&kind=invoice&case=c-1";
    let env = quiet_gateway();
    let cookie = env.signed_in().await;
    let count_prints = || {
        let calls = env.calls.lock().unwrap();
        calls
            .iter()
            .filter(|(call, ..)| call == "POST /v1/papers:print")
            .count()
    };

    let head = env
        .send(Request::head(PAPER).header("cookie", cookie), "")
        .await;
    assert_eq!((head.status, count_prints()), (200, 0));

    let download = env.open(PAPER).await;
    assert_eq!((download.status, count_prints()), (200, 1));
}

#[tokio::test]
async fn head_has_the_status_and_type_of_get_without_its_body() {
    let env = quiet_gateway();
    let cookie = env.signed_in().await;

    for (path, status) in [
        ("/console/verify", 200),
        ("/console/manifest", 200),
        ("/console/nothing", 404),
    ] {
        let head = env
            .send(Request::head(path).header("cookie", &cookie), "")
            .await;

        assert_eq!((head.status, head.text.as_str()), (status, ""), "{path}");
        assert_eq!(head.header("content-type"), "text/html; charset=utf-8");
    }
}

#[tokio::test]
async fn empty_segments_of_a_path_do_not_count() {
    let env = quiet_gateway();

    for path in ["/console/manifest/", "/console//manifest"] {
        assert_eq!(env.open(path).await.status, 200, "{path}");
    }
}

#[tokio::test]
async fn unknown_address_asks_for_a_session_and_is_then_not_found() {
    let env = quiet_gateway();

    for path in [
        "/console/nothing",
        "/console/files/nothing.js",
        "/console/sign-out",
        "/console/cases/c-1/withdraw",
        "/console/cars/..%2Faccounts",
        "/console/cars/%FF",
    ] {
        let stranger = env.send(Request::get(path), "").await;
        let user = env.open(path).await;

        assert!(
            stranger
                .header("location")
                .starts_with("/console/sign-in?next="),
            "{path}"
        );
        assert_eq!((user.status, user.header("allow")), (404, ""), "{path}");
        user.assert_shows(&["li.wei"]);
    }
    let calls = env.calls.lock().unwrap();
    assert!(calls.iter().all(|(call, ..)| call == "GET /v1/caller"));
}

#[tokio::test]
async fn other_methods_reach_only_public_pages() {
    let env = quiet_gateway();

    for (path, status) in [
        ("/readyz", 200),
        ("/console", 405),
        ("/console/cases", 405),
        ("/console/nothing", 405),
    ] {
        assert_eq!(
            env.send(Request::options(path), "").await.status,
            status,
            "{path}"
        );
    }
}

#[tokio::test]
async fn form_without_files_is_limited_to_64_kib() {
    let env = quiet_gateway();

    for (size, status) in [(64 << 10, 303), ((64 << 10) + 1, 413)] {
        let answer = env
            .send(Request::post("/console/sign-out"), &"a".repeat(size))
            .await;

        assert_eq!(answer.status, status);
    }
}

#[tokio::test]
async fn every_address_that_a_script_names_has_a_route() {
    let env = quiet_gateway();
    let cookie = env.signed_in().await;
    let scripts = std::fs::read_dir("files").unwrap();
    let scripts: String = scripts
        .map(|file| std::fs::read_to_string(file.unwrap().path()).unwrap())
        .collect();
    // A text that ends with a slash is only the beginning of addresses.
    let paths: Vec<&str> = scripts
        .split('"')
        .filter(|text| text.starts_with("/console") && !text.ends_with('/'))
        .collect();

    assert!(paths.contains(&"/console/read"), "{paths:?}");
    for path in paths {
        let get = env.open(path).await;
        let post = env
            .send(Request::post(path).header("cookie", &cookie), "")
            .await;

        assert_ne!((get.status, post.status), (404, 404), "{path}");
    }
}
