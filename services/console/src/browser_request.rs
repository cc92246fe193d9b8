//! A request to the console: its path, fields, language and session.

use axum::body::Body;
use http::request::Parts;
use http::uri::PathAndQuery;
use http::{HeaderMap, Method, Uri, header};
use http_body_util::{BodyExt as _, Limited};

use crate::address::{self, Address as _, safe_redirect_target};
use crate::locale::{Language, Locale};
use crate::{ConsoleState, Peer};

/// The cookie that holds the session.
pub(crate) const SESSION_COOKIE: &str = "tongguan_session";
/// Browsers accept a cookie with this prefix only over HTTPS and from its own host, never from a neighbouring subdomain.
const HOST_PREFIX: &str = "__Host-";
/// The cookie that remembers the chosen language.
pub(crate) const LANGUAGE_COOKIE: &str = "tongguan_language";
/// The parameter with which a form changes the language while it is sent.
pub(crate) const LANGUAGE_PARAMETER: &str = "to_language";

/// The hidden field with the address of the page that has the form.
pub(crate) const PAGE_FIELD: &str = "from_page";
/// The cookie in which `console.js` reports the offset of the browser's clock from UTC, in minutes.
const ZONE_COOKIE: &str = "tongguan_zone";

/// Hosts by which a browser reaches only its own computer.
const LOCAL_HOSTS: [&str; 3] = ["://127.", "://localhost", "://[::1]"];

/// Maximum size of a form without a file, in bytes.
const MAX_FORM_BYTES: usize = 64 << 10;
/// The same for a form that has a row for each of 200 cars, or the clauses of a contract.
const MAX_LONG_FORM_BYTES: usize = 2 << 20;

/// The language in the cookie, or else the one in `Accept-Language`.
pub(crate) fn preferred_language(headers: &HeaderMap) -> Language {
    let cookie_language =
        cookie(headers, LANGUAGE_COOKIE).and_then(|code| code.parse::<Language>().ok());
    let header_language = headers
        .get(header::ACCEPT_LANGUAGE)
        .and_then(|tags| Language::from_accept_language(tags.to_str().ok()?));
    cookie_language.or(header_language).unwrap_or_default()
}

/// A parsed request of a browser.
#[derive(Clone)]
pub(crate) struct BrowserRequest {
    pub(crate) method: Method,
    pub(crate) path: String,
    /// Path and query of this page, or of the page with the submitted form, used to return to it.
    pub(crate) return_path: String,
    /// Fields of the query; the form's fields are added once the form is read.
    pub(crate) fields: Vec<(String, String)>,
    pub(crate) language: Language,
    /// The user's token; empty if nobody is signed in.
    pub(crate) token: String,
    /// Origin that the browser opened, such as `https://console.example`.
    pub(crate) origin: String,
    pub(crate) headers: HeaderMap,
    /// Address of the browser.
    pub(crate) peer: Option<Peer>,
    pub(crate) is_demo: bool,
}

impl BrowserRequest {
    /// Reads the query, the session token and the language from a request's head.
    pub(crate) fn new(console: &ConsoleState, parts: &Parts) -> Self {
        let query = parts.uri.query().unwrap_or_default();
        let headers = parts.headers.clone();

        let return_path = match query {
            _ if parts.method == Method::POST => referring_page(&headers),
            "" => parts.uri.path().to_owned(),
            query => format!("{}?{query}", parts.uri.path()),
        };

        let mut request = Self {
            method: parts.method.clone(),
            path: parts.uri.path().to_owned(),
            return_path,
            fields: address::unpack_cars(parse_fields(query.as_bytes())),
            language: preferred_language(&headers),
            token: String::new(),
            origin: public_origin(console, parts),
            peer: parts.extensions.get().cloned(),
            headers,
            is_demo: console.config.is_demo,
        };

        request.language = request.chosen_language().unwrap_or(request.language);
        request.token = request
            .host_cookie(SESSION_COOKIE)
            .and_then(|value| console.sealer.decode_session(value))
            .unwrap_or_default();
        request
    }

    /// The language to which this request changes.
    pub(crate) fn chosen_language(&self) -> Option<Language> {
        self.field(LANGUAGE_PARAMETER).parse().ok()
    }

    /// The user's language, with the formatting that depends on it.
    pub(crate) fn locale(&self) -> Locale {
        let minutes = self.cookie(ZONE_COOKIE).and_then(|text| text.parse().ok());
        Locale::new(self.language).with_utc_offset(minutes)
    }

    /// Trimmed value of a query or form field; empty if the field is absent.
    pub(crate) fn field(&self, name: &str) -> &str {
        self.all(name).next().unwrap_or_default()
    }

    /// Value of a form field as it was typed, for passwords.
    pub(crate) fn untrimmed_field(&self, name: &str) -> &str {
        let field = self.fields.iter().find(|(field, _)| field == name);
        field.map_or("", |(_, value)| value)
    }

    /// All trimmed values of this name.
    pub(crate) fn all<'a>(&'a self, name: &str) -> impl Iterator<Item = &'a str> {
        let named = self.fields.iter().filter(move |(field, _)| field == name);
        named.map(|(_, value)| value.trim())
    }

    /// The VIN that the user typed, without spaces and dashes.
    pub(crate) fn vin(&self) -> String {
        self.field("vin")
            .chars()
            .filter(|character| character.is_alphanumeric())
            .flat_map(char::to_uppercase)
            .collect()
    }

    /// A cookie's value.
    pub(crate) fn cookie(&self, name: &str) -> Option<&str> {
        cookie(&self.headers, name)
    }

    /// The value of a cookie that [`crate::page::set_host_cookie`] has set.
    pub(crate) fn host_cookie(&self, name: &str) -> Option<&str> {
        self.cookie(&self.name_host_cookie(name))
    }

    /// The name of a cookie that signs somebody in: over HTTPS, it has [`HOST_PREFIX`].
    pub(crate) fn name_host_cookie(&self, name: &str) -> String {
        let prefix = if self.is_https() { HOST_PREFIX } else { "" };
        format!("{prefix}{name}")
    }

    /// True if the browser uses HTTPS; cookies are then marked `Secure`.
    pub(crate) fn is_https(&self) -> bool {
        self.origin.starts_with("https:")
    }

    /// True if other computers cannot open links with this origin.
    pub(crate) fn is_local(&self) -> bool {
        LOCAL_HOSTS.iter().any(|host| self.origin.contains(host))
    }

    /// Reads a form without files. Returns false if the form is too large or incomplete.
    pub(crate) async fn read_form(&mut self, body: Body) -> bool {
        let is_grid = [address::CarDetails::ROUTE, address::PaperReports::ROUTE]
            .contains(&self.path.as_str());
        let limit = if is_grid || self.path.ends_with("/clauses") {
            MAX_LONG_FORM_BYTES
        } else {
            MAX_FORM_BYTES
        };
        let Ok(form) = Limited::new(body, limit).collect().await else {
            return false;
        };

        self.fields.extend(parse_fields(&form.to_bytes()));

        // The referrer lacks the page's address if that is long, or if the page itself answered a form.
        if !self.field(PAGE_FIELD).is_empty() {
            self.return_path = safe_redirect_target(self.field(PAGE_FIELD)).to_string();
        }
        true
    }

    /// True for a cross-site request forgery: a page of another site sent a change through the user's browser.
    pub(crate) fn is_cross_site_request(&self) -> bool {
        if matches!(self.method, Method::GET | Method::HEAD) {
            return false;
        }

        let header_bytes = |name: &str| self.headers.get(name).map(http::HeaderValue::as_bytes);
        match (header_bytes("sec-fetch-site"), header_bytes("origin")) {
            (Some(site), _) => !matches!(site, b"same-origin" | b"none"),
            // On plain HTTP, browsers send `Origin` but no `Sec-Fetch-Site`. Programs send neither and have no cookies.
            (None, Some(origin)) => origin != self.origin.as_bytes(),
            (None, None) => false,
        }
    }
}

fn parse_fields(text: &[u8]) -> Vec<(String, String)> {
    form_urlencoded::parse(text).into_owned().collect()
}

/// Finds a cookie. Other applications of the same host can set cookies with any bytes, so each one is decoded by itself.
fn cookie<'a>(headers: &'a HeaderMap, name: &str) -> Option<&'a str> {
    headers
        .get_all(header::COOKIE)
        .into_iter()
        .flat_map(|line| line.as_bytes().split(|byte| *byte == b';'))
        .filter_map(|cookie| str::from_utf8(cookie.trim_ascii()).ok()?.split_once('='))
        .find_map(|(cookie_name, value)| (cookie_name == name).then_some(value))
}

/// The console page on which a form was submitted, from the `Referer` header. The form's own target is often not a page that
/// can be shown.
fn referring_page(headers: &HeaderMap) -> String {
    let referrer = headers.get(header::REFERER);
    let referrer = referrer.and_then(|referrer| referrer.to_str().ok()?.parse::<Uri>().ok());
    let page = referrer.as_ref().and_then(Uri::path_and_query);
    safe_redirect_target(page.map_or("", PathAndQuery::as_str)).to_string()
}

/// Public origin: from the configuration, or else from the host that the browser sent.
fn public_origin(console: &ConsoleState, parts: &Parts) -> String {
    let public = console.config.public_url.trim_end_matches('/');
    if !public.is_empty() {
        return public.to_owned();
    }

    let host = parts
        .headers
        .get(header::HOST)
        .and_then(|host| host.to_str().ok())
        .or_else(|| parts.uri.authority().map(http::uri::Authority::as_str));
    let scheme = if console.tls { "https" } else { "http" };
    format!("{scheme}://{}", host.unwrap_or("localhost"))
}
