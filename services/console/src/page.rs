//! Pages with their layout, error pages, redirects and cookies.

use std::borrow::Cow;

use askama::Template;
use axum::body::Body;
use http::{HeaderValue, Method, Response, StatusCode, header};
use tongguan_language::user_text::without_direction_controls;
use tongguan_rpc::MemoryExhausted;

use crate::address::{self, Address as _, Url};
use crate::api::{ApiError, ApiRefusal};
use crate::browser_request::{BrowserRequest, PAGE_FIELD, SESSION_COOKIE};
use crate::content::content_response;
use crate::form::{MAX_UPLOAD_BYTES, describe_size_limit};
use crate::locale::Locale;
use crate::navigation::{self, Section};
use crate::pages::selection::Portion;
use crate::session::random_secret;
use crate::texts::text;
use crate::user::User;

/// Data for the layout around every page.
pub(crate) struct Layout {
    pub(crate) locale: Locale,
    /// Absent if nobody is signed in.
    pub(crate) user: Option<User>,
    /// Open section of the console, such as `cars` or `cases`.
    pub(crate) part: &'static str,
    /// Page to return to after a change of language.
    pub(crate) return_path: String,
    /// Where a change of language sends the form `upload`; `None` if the page holds no upload.
    pub(crate) upload_target: Option<Url>,
    /// Random ID that the forms of this page send, see [`crate::pages::PageContext::post_idempotent_change`].
    pub(crate) form_id: String,
    pub(crate) portion: Option<Portion>,
    pub(crate) is_demo: bool,
}

impl Layout {
    pub(crate) fn new(request: &BrowserRequest, user: Option<User>, section: &'static str) -> Self {
        Self {
            locale: request.locale(),
            user,
            part: section,
            return_path: request.return_path.clone(),
            upload_target: None,
            portion: None,
            is_demo: request.is_demo,
            form_id: random_secret().unwrap_or_default(),
        }
    }

    /// True if the user may call methods of this scope.
    pub(crate) fn has_scope(&self, scope: &str) -> bool {
        self.user.as_ref().is_some_and(|user| user.has_scope(scope))
    }

    pub(crate) fn may_open_scans(&self) -> bool {
        self.user.as_ref().is_some_and(User::may_open_scans)
    }

    pub(crate) fn describe_upload_limit(&self) -> String {
        describe_size_limit(MAX_UPLOAD_BYTES, self.locale.language)
    }

    pub(crate) fn list_data_warnings(&self) -> Vec<&'static str> {
        self.user
            .iter()
            .flat_map(|user| user.list_data_warnings(&self.locale))
            .collect()
    }

    pub(crate) fn describe_backup(&self) -> Option<String> {
        self.user.as_ref()?.describe_backup(&self.locale)
    }

    /// Makes a change of language send the form `upload` of this page again, to this address.
    pub(crate) fn keeping_upload(mut self, target: impl Into<Url>) -> Self {
        self.upload_target = Some(target.into());
        self
    }

    /// Makes a change of language lead to this page.
    pub(crate) fn returning_to(mut self, page: impl Into<Url>) -> Self {
        self.return_path = page.into().to_string();
        self
    }

    /// The sections of the console that the user's role works in: those in the menu, and the others.
    pub(crate) fn sections(&self) -> (Vec<Section>, Vec<Section>) {
        self.user
            .as_ref()
            .map_or_default(|user| navigation::sections_for(user, self.locale.language))
            .into_iter()
            .partition(|section| section.is_in_menu)
    }
}

/// A page that explains an error.
#[derive(Template)]
#[template(path = "error.html")]
struct ErrorPage {
    layout: Layout,
    title: &'static str,
    refusal: ApiRefusal,
}

/// Renders a page as a response.
pub(crate) fn render_page(page: &impl Template) -> Response<Body> {
    match page.render() {
        // Only users' texts have direction controls, with which a name could make the warning beside it read backwards.
        Ok(mut text) => {
            if let Cow::Owned(cleaned) = without_direction_controls(&text) {
                text = cleaned;
            }
            content_response("text/html; charset=utf-8", text)
        }
        Err(error) => {
            tracing::error!(%error, "a page cannot be rendered");
            let mut response =
                content_response("text/plain; charset=utf-8", "the page cannot be shown\n");
            *response.status_mut() = StatusCode::INTERNAL_SERVER_ERROR;
            response
        }
    }
}

/// Redirects the browser to another page of the console, which the browser reads with GET.
pub(crate) fn redirect_to(page: impl Into<Url>) -> Response<Body> {
    redirect_to_any_site(&page.into().to_string())
}

/// Like [`redirect_to`], for an address that may belong to another site.
pub(crate) fn redirect_to_any_site(location: &str) -> Response<Body> {
    let mut response = content_response("text/plain; charset=utf-8", "");
    *response.status_mut() = StatusCode::SEE_OTHER;
    let location =
        HeaderValue::try_from(location).unwrap_or(HeaderValue::from_static(address::Home::ROUTE));
    response.headers_mut().insert(header::LOCATION, location);
    response
}

/// Sets a cookie that scripts cannot read; an empty value deletes the cookie.
pub(crate) fn set_cookie(
    response: &mut Response<Body>,
    request: &BrowserRequest,
    name: &str,
    value: &str,
    lifetime_hours: u32,
) {
    set_cookie_for_path(response, request, "/", name, value, lifetime_hours);
}

/// Like [`set_cookie`], for a cookie that signs somebody in.
pub(crate) fn set_host_cookie(
    response: &mut Response<Body>,
    request: &BrowserRequest,
    name: &str,
    value: &str,
    lifetime_hours: u32,
) {
    let name = request.name_host_cookie(name);
    set_cookie(response, request, &name, value, lifetime_hours);
}

/// Like [`set_cookie`], for a cookie that the browser sends only to this path.
pub(crate) fn set_cookie_for_path(
    response: &mut Response<Body>,
    request: &BrowserRequest,
    path: &str,
    name: &str,
    value: &str,
    lifetime_hours: u32,
) {
    let seconds = if value.is_empty() {
        0
    } else {
        lifetime_hours * 3_600
    };
    let secure = if request.is_https() { "; Secure" } else { "" };
    let cookie =
        format!("{name}={value}; Path={path}; HttpOnly; SameSite=Lax; Max-Age={seconds}{secure}");
    if let Ok(cookie) = HeaderValue::try_from(cookie) {
        response.headers_mut().append(header::SET_COOKIE, cookie);
    }
}

/// Response for a failed call to the gateway. The page shows an outage as an outage, never as a verdict.
pub(crate) fn render_error(
    request: &BrowserRequest,
    user: Option<User>,
    error: ApiError,
) -> Response<Body> {
    let locale = &request.locale();
    let (status, title, refusal) = match error {
        ApiError::Unauthenticated => {
            let mut query = vec![("next", request.return_path.as_str())];
            // A browser drops an expired cookie, but only a signed-in user was shown a form that names its page.
            if !request.token.is_empty() || !request.field(PAGE_FIELD).is_empty() {
                let is_form = request.method == Method::POST;
                query.push(("ended", if is_form { "form" } else { "page" }));
            }

            let mut response = redirect_to(address::SignIn.with_query(&query));
            set_host_cookie(&mut response, request, SESSION_COOKIE, "", 0);
            return response;
        }
        ApiError::Unavailable => (
            StatusCode::BAD_GATEWAY,
            text!(locale.language, "console-unavailable"),
            ApiRefusal::default(),
        ),
        ApiError::OutcomeUnknown => (
            StatusCode::BAD_GATEWAY,
            text!(locale.language, "console-outcome-unknown"),
            ApiRefusal::default(),
        ),
        ApiError::Refused(mut refusal) => {
            locale.hide_technical_codes(&mut refusal);
            let status = StatusCode::from_u16(refusal.status).unwrap_or(StatusCode::BAD_REQUEST);
            let title = match refusal.status {
                403 => text!(locale.language, "console-forbidden"),
                404 => text!(locale.language, "console-not-found"),
                _ => text!(locale.language, "console-refused"),
            };
            (status, title, refusal)
        }
    };

    let is_overloaded = status == StatusCode::SERVICE_UNAVAILABLE || refusal.reason == "OVERLOADED";
    let layout = Layout::new(request, user, "");
    let mut response = render_page(&ErrorPage {
        layout,
        title,
        refusal,
    });
    *response.status_mut() = status;
    if is_overloaded {
        response.headers_mut().insert(
            http::header::RETRY_AFTER,
            MemoryExhausted::RETRY_DELAY.as_secs().into(),
        );
    }
    response
}
