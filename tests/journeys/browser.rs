//! A session of the console without a browser.

use reqwest::redirect::Policy;
use reqwest::{Client, Response};

pub(crate) struct Session {
    client: Client,
    origin: String,
    cookie: String,
    pub(crate) language: &'static str,
}

impl Session {
    pub(crate) async fn sign_in(origin: &str, token: &str) -> Self {
        let mut session = Self {
            client: Client::builder().redirect(Policy::none()).build().unwrap(),
            origin: origin.to_owned(),
            cookie: String::new(),
            language: "en",
        };

        let signed_in = session
            .post("/console/sign-in", &format!("token={token}"))
            .await;
        let cookie = signed_in.headers()["set-cookie"].to_str().unwrap();
        cookie
            .split(';')
            .next()
            .unwrap()
            .clone_into(&mut session.cookie);
        session
    }

    /// Does not follow a redirect.
    pub(crate) async fn get(&self, path: &str) -> Response {
        self.client
            .get(format!("{}{path}", self.origin))
            .header("cookie", &self.cookie)
            .header("accept-language", self.language)
            .send()
            .await
            .unwrap()
    }

    /// Sends a form whose fields are URL-encoded already.
    pub(crate) async fn post(&self, path: &str, fields: &str) -> Response {
        self.client
            .post(format!("{}{path}", self.origin))
            .header("cookie", &self.cookie)
            .header("accept-language", self.language)
            .header("content-type", "application/x-www-form-urlencoded")
            .body(fields.to_owned())
            .send()
            .await
            .unwrap()
    }
}
