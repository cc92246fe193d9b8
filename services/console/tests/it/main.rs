//! The console with a gateway whose answers the test defines.
#![expect(clippy::unwrap_used, reason = "a failed setup should stop the test")]

mod border;
mod cases;
mod charges;
mod days;
mod exporter;
mod findings;
mod forms;
mod integrator;
mod lists;
mod openid;
mod overview;
mod pages;
mod routing;
mod rules;
mod session;
mod shipping;
mod yard;

use std::sync::{Arc, Mutex};

use bytes::Bytes;
use http::{HeaderMap, Request, Response};
use http_body_util::{BodyExt as _, Full};
use serde_json::{Value, json};
use tongguan_console::{Config, Console, Links};
use tongguan_rpc::{Body, Channel};
use tower::ServiceExt as _;

/// Calls that reached the gateway: method and path, the bearer token, the body.
type Calls = Arc<Mutex<Vec<(String, String, Value)>>>;

/// A text that would run as a script in a page that does not escape it.
pub(crate) const SCRIPT_INJECTION: &str = "\"><script>alert(1)</script>";

/// A console with its gateway.
pub(crate) struct TestEnv {
    pub(crate) console: Console,
    pub(crate) links: Links,
    pub(crate) calls: Calls,
}

/// An answer as a browser gets it.
pub(crate) struct BrowserResponse {
    pub(crate) status: u16,
    pub(crate) headers: HeaderMap,
    pub(crate) text: String,
}

impl BrowserResponse {
    pub(crate) fn header(&self, name: &str) -> &str {
        self.headers
            .get(name)
            .map_or("", |value| value.to_str().unwrap())
    }

    #[track_caller]
    pub(crate) fn assert_shows(&self, parts: &[&str]) {
        for part in parts {
            assert!(self.text.contains(part), "{part}: {}", self.text);
        }
    }

    /// The cookie that was set, as a browser sends it back.
    pub(crate) fn cookie(&self) -> String {
        self.header("set-cookie")
            .split(';')
            .next()
            .unwrap()
            .to_owned()
    }
}

/// Returns a console whose gateway knows the tokens `good` and `customs`, refuses `busy` for now, and answers all other calls with
/// `gateway_response`.
pub(crate) fn test_env(config: Config, gateway_response: fn(&str) -> (u16, Value)) -> TestEnv {
    let calls = Calls::default();
    let seen = Arc::clone(&calls);
    let gateway = tower::service_fn(move |request: Request<Body>| {
        let seen = Arc::clone(&seen);
        async move {
            let (parts, body) = request.into_parts();
            let body = body.collect().await?.to_bytes();
            let call = format!("{} {}", parts.method, parts.uri);
            let bearer = parts.headers.get("authorization");
            let bearer = bearer
                .map_or("", |bearer| bearer.to_str().unwrap())
                .to_owned();
            let (status, json) = match (call.as_str(), bearer.as_str()) {
                ("GET /v1/caller", "Bearer good") => {
                    let scopes = ["*.read", "clearance.submit", "gateway.write"];
                    (200, caller(&scopes))
                }
                ("GET /v1/caller", "Bearer clerk") => (
                    200,
                    caller(&["*.read", "clearance.submit", "clearance.write"]),
                ),
                ("GET /v1/caller", "Bearer customs") => {
                    (200, caller(&["*.read", "clearance.customs"]))
                }
                ("GET /v1/caller", "Bearer reviewer") => {
                    (200, caller(&["*.read", "inspection.supervise"]))
                }
                ("GET /v1/caller", "Bearer busy") => (429, json!({ "message": "too many calls" })),
                ("GET /v1/caller", _) => (401, json!({ "code": 16, "message": "no" })),
                _ => gateway_response(&call),
            };
            let body = serde_json::from_slice(&body).unwrap_or_default();
            seen.lock().unwrap().push((call, bearer, body));
            let mut response = Response::new(Body::new(Full::<Bytes>::from(json.to_string())));
            *response.status_mut() = status.try_into().unwrap();
            Ok(response)
        }
    });
    let links = Links::default();
    let gateway = Channel::from_service(gateway);
    TestEnv {
        console: Console::new(config, gateway, links.clone(), false).unwrap(),
        links,
        calls,
    }
}

fn caller(scopes: &[&str]) -> Value {
    json!({
        "tenant": "acme", "subject": "li.wei", "organisation": "", "person": true, "roles": ["exporter"],
        "scopes": scopes, "time": "2026-03-02T04:00:00Z", "today": "2026-03-02",
    })
}

impl TestEnv {
    pub(crate) async fn send(
        &self,
        request: http::request::Builder,
        body: &str,
    ) -> BrowserResponse {
        let request = request.header("host", "console.example:7070");
        let body = Body::new(Full::<Bytes>::from(body.to_owned()));
        let Ok(answer) = self
            .console
            .clone()
            .oneshot(request.body(body).unwrap())
            .await;
        let (parts, body) = answer.into_parts();
        let text = body.collect().await.unwrap().to_bytes();
        BrowserResponse {
            status: parts.status.as_u16(),
            headers: parts.headers,
            text: String::from_utf8_lossy(&text).into_owned(),
        }
    }

    /// Sends a form of the type `multipart/form-data`, with texts and files by field name. Its capitals and its `filename*` are
    /// allowed, though no browser sends them.
    pub(crate) async fn send_form(
        &self,
        request: http::request::Builder,
        texts: &[(&str, &str)],
        files: &[(&str, &str)],
    ) -> BrowserResponse {
        let part = |(name, content): &(&str, &str), file: &str| {
            format!(
                "--part\r\ncontent-disposition: form-data; Name=\"{name}\"{file}\r\n\r\n{content}\r\n"
            )
        };
        let texts = texts.iter().map(|text| part(text, ""));
        let files = files
            .iter()
            .map(|file| part(file, "; filename*=UTF-8''file"));
        let body = texts.chain(files).collect::<String>() + "--part--\r\n";
        let request = request.header("content-type", "Multipart/Form-Data; Boundary=part");
        self.send(request, &body).await
    }

    /// Opens a page as the person with the good token.
    pub(crate) async fn open(&self, path: &str) -> BrowserResponse {
        let cookie = self.signed_in().await;
        self.send(Request::get(path).header("cookie", cookie), "")
            .await
    }

    /// Opens a page in a language, as the person with the good token.
    pub(crate) async fn open_in(&self, language: &str, path: &str) -> BrowserResponse {
        let request = Request::get(path)
            .header("cookie", self.signed_in().await)
            .header("accept-language", language);
        self.send(request, "").await
    }

    /// The body of the last call to the gateway whose method and path end like this.
    pub(crate) fn last_body(&self, call_end: &str) -> Value {
        let calls = self.calls.lock().unwrap();
        let (_, _, body) = calls
            .iter()
            .rfind(|(call, ..)| call.ends_with(call_end))
            .unwrap();
        body.clone()
    }

    pub(crate) async fn signed_in(&self) -> String {
        self.signed_in_with("good").await
    }

    /// Signs in with a token, and returns the session's cookie.
    pub(crate) async fn signed_in_with(&self, token: &'static str) -> String {
        let path = self.links.add(Arc::new(move || token.to_owned())).unwrap();
        self.send(Request::post(path), "").await.cookie()
    }
}
