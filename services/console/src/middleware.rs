//! The steps before and after a handler: refuse forged requests, read the form, identify the user, and render errors.

use std::sync::Arc;

use axum::body::Body;
use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use http::{HeaderValue, Method, StatusCode, Uri, header};

use crate::address::{self, Address as _};
use crate::api::{ApiError, refusal_error};
use crate::browser_request::BrowserRequest;
use crate::content::content_response;
use crate::navigation::shows_waiting_review;
use crate::page::render_error;
use crate::pages::language::remember_language;
use crate::pages::{PageContext, PublicContext, is_review_waiting, render_sign_in_page};
use crate::texts::text;
use crate::user::User;
use crate::{ConsoleState, form};

/// A longer address is not sent as a referrer, because two of them would not fit into the head of a request.
const MAX_REFERRER_BYTES: usize = 1_500;

/// The address as the browser sent it, before [`normalize_path`].
#[derive(Clone)]
struct SentUri(Uri);

/// Prepares a request for the router: empty segments of its path do not count, and `/` is the start page.
pub(crate) fn normalize_path(mut request: Request) -> Request {
    let sent = request.uri().clone();
    let segments: Vec<&str> = sent
        .path()
        .split('/')
        .filter(|segment| !segment.is_empty())
        .collect();
    let path = if segments.is_empty() {
        address::Home.to_string()
    } else {
        format!("/{}", segments.join("/"))
    };

    if let Ok(uri) = path.parse() {
        *request.uri_mut() = uri;
    }
    request.extensions_mut().insert(SentUri(sent));
    request
}

/// Gives every handler its [`PublicContext`], unless the request is forged or its form is too large.
pub(crate) async fn read_browser_request(
    State(console): State<Arc<ConsoleState>>,
    request: Request,
    next: Next,
) -> Response {
    let (mut parts, body) = request.into_parts();
    if let Some(SentUri(uri)) = parts.extensions.remove() {
        parts.uri = uri;
    }
    let request = BrowserRequest::new(&console, &parts);
    let is_https = request.is_https();
    let has_long_address = parts
        .uri
        .query()
        .is_some_and(|query| query.len() > MAX_REFERRER_BYTES);

    let mut response =
        check_and_handle(console, request, Request::from_parts(parts, body), next).await;
    if is_https {
        // One year. Subdomains are left out, because they may belong to others.
        response.headers_mut().insert(
            header::STRICT_TRANSPORT_SECURITY,
            HeaderValue::from_static("max-age=31536000"),
        );
    }
    if has_long_address {
        response.headers_mut().insert(
            header::REFERRER_POLICY,
            HeaderValue::from_static("strict-origin"),
        );
    }
    response
}

async fn check_and_handle(
    console: Arc<ConsoleState>,
    mut request: BrowserRequest,
    http_request: Request,
    next: Next,
) -> Response {
    let (mut parts, mut body) = http_request.into_parts();
    if request.is_cross_site_request() {
        let message = text!(request.language, "console-cross-site-form");
        return render_error(&request, None, refusal_error(403, message));
    }

    // The handler reads a form with files, because it knows their maximum size.
    let has_plain_form = request.method == Method::POST && !form::has_files(&request);
    if has_plain_form && !request.read_form(std::mem::take(&mut body)).await {
        let message = text!(request.language, "console-too-large");
        return render_error(&request, None, refusal_error(413, message));
    }

    let request = Arc::new(request);
    parts.extensions.insert(PublicContext {
        console,
        request: Arc::clone(&request),
    });
    let response = next.run(Request::from_parts(parts, body)).await;

    let mut response = render_pending_error(response, &request, None);
    if let Some(language) = request.chosen_language() {
        remember_language(&mut response, &request, language);
    }
    response
}

/// Gives the handlers behind it their [`PageContext`]; nobody reaches them without a session.
pub(crate) async fn require_session(
    public: PublicContext,
    mut request: Request,
    next: Next,
) -> Response {
    with_session(public, |context| {
        request.extensions_mut().insert(context);
        next.run(request)
    })
    .await
}

/// Shows a page to the signed-in user, and sends anybody else to the sign-in page.
pub(crate) async fn with_session<F: Future<Output: IntoResponse>>(
    public: PublicContext,
    show_page: impl FnOnce(PageContext) -> F,
) -> Response {
    let request = Arc::clone(&public.request);
    if !matches!(request.method, Method::GET | Method::HEAD | Method::POST) {
        let mut response = content_response("text/plain; charset=utf-8", "use GET or POST\n");
        *response.status_mut() = StatusCode::METHOD_NOT_ALLOWED;
        return response;
    }

    let is_start_page = request.path == "/" || request.path == address::Home::ROUTE;
    let user = match public.identify_user().await {
        Ok(Some(user)) => user,
        Ok(None) if is_start_page => return render_sign_in_page(&public.console, &request, ""),
        Ok(None) => return render_error(&request, None, ApiError::Unauthenticated),
        Err(error) => return render_error(&request, None, error),
    };

    let mut context = PageContext::new(public, user.clone());
    if request.method == Method::GET && shows_waiting_review(&user, &request.path) {
        context.user.is_review_waiting = Box::pin(is_review_waiting(&context)).await;
    }

    let response = show_page(context).await.into_response();
    render_pending_error(response, &request, Some(user))
}

/// An error page needs the request and the user. So the response only carries the error, and the middleware renders it.
impl IntoResponse for ApiError {
    fn into_response(self) -> Response {
        let mut response = Response::new(Body::empty());
        *response.status_mut() = StatusCode::INTERNAL_SERVER_ERROR;
        response.extensions_mut().insert(self);
        response
    }
}

/// Replaces a response that carries an error with the page for that error.
fn render_pending_error(
    mut response: Response,
    request: &BrowserRequest,
    user: Option<User>,
) -> Response {
    match response.extensions_mut().remove::<ApiError>() {
        Some(error) => render_error(request, user, error),
        None => response,
    }
}
