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
    pub(crate) fn anonymous(origin: &str) -> Self {
        Self {
            client: Client::builder().redirect(Policy::none()).build().unwrap(),
            origin: origin.to_owned(),
            cookie: String::new(),
            language: "en",
        }
    }

    pub(crate) async fn sign_in(origin: &str, token: &str) -> Self {
        let mut session = Self::anonymous(origin);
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
        self.post_body(path, "application/x-www-form-urlencoded", fields)
            .await
    }

    /// Sends a multipart form, and returns the page.
    pub(crate) async fn submit_form(&self, path: &str, fields: &[(&str, &str)]) -> String {
        let parts = fields.iter().map(|(name, value)| {
            format!("--part\r\ncontent-disposition: form-data; name=\"{name}\"\r\n\r\n{value}\r\n")
        });
        let body = parts.collect::<String>() + "--part--\r\n";
        let response = self
            .post_body(path, "multipart/form-data; boundary=part", &body)
            .await;
        response.text().await.unwrap()
    }

    pub(crate) async fn post_body(&self, path: &str, content_type: &str, body: &str) -> Response {
        self.client
            .post(format!("{}{path}", self.origin))
            .header("cookie", &self.cookie)
            .header("accept-language", self.language)
            .header("content-type", content_type)
            .body(body.to_owned())
            .send()
            .await
            .unwrap()
    }
}

/// The value of an attribute, as it stands in the text of a tag.
pub(crate) fn find_attribute<'a>(tag: &'a str, name: &str) -> Option<&'a str> {
    tag.split_once(&format!(" {name}=\""))?.1.split('"').next()
}

/// The names of the controls that a page marks as wrong.
pub(crate) fn list_invalid_fields(html: &str) -> Vec<&str> {
    html.split('<')
        .filter(|tag| tag.contains(" aria-invalid="))
        .filter_map(|tag| find_attribute(tag, "name"))
        .collect()
}
