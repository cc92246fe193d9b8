//! Sign-in by a password, by a link that works once, or by a token; and sign-out.

pub(super) mod provider;

use askama::Template;
use axum::body::Body;
use http::{Response, StatusCode};
use tongguan_api::gateway::v1::{SignInRequest, SignOutRequest};

use super::accounts::request_session;
use crate::ConsoleState;
use crate::address::{self, Address as _, Url, safe_redirect_target};
use crate::api::ApiError;
use crate::browser_request::{BrowserRequest, SESSION_COOKIE};
use crate::content::content_response;
use crate::navigation::{is_exporter_or_agent, is_licensing_officer};
use crate::page::{Layout, redirect_to, render_error, render_page, set_host_cookie};
use crate::pages::PublicContext;
use crate::session::is_account_session;
use crate::texts::text;

/// Lifetime of the session cookie in hours.
const SESSION_HOURS: u32 = 12;
/// Maximum size of a cookie's name and value in bytes; browsers ignore a larger cookie.
const MAX_COOKIE_BYTES: usize = 4_096;

#[derive(Template)]
#[template(path = "sign_in.html")]
struct SignInPage {
    layout: Layout,
    openid: bool,
    next: Url,
    login: String,
    problem: String,
    /// Why the person must sign in again; may be empty.
    notice: &'static str,
}

#[derive(Template)]
#[template(path = "sign_in_link.html")]
struct SignInLinkPage {
    layout: Layout,
}

pub(super) async fn show_sign_in_page(_: address::SignIn, public: PublicContext) -> Response<Body> {
    render_sign_in_page(&public.console, &public.request, "")
}

/// Shows the sign-in page. `problem` says why the previous attempt failed.
pub(crate) fn render_sign_in_page(
    console: &ConsoleState,
    request: &BrowserRequest,
    problem: &str,
) -> Response<Body> {
    let mut response = render_page(&SignInPage {
        layout: Layout::new(request, None, ""),
        openid: console.openid.is_some(),
        next: safe_redirect_target(request.field("next")),
        login: request.field("login").to_owned(),
        problem: problem.to_owned(),
        notice: match request.field("ended") {
            "form" => text!(request.language, "console-session-ended-unsaved"),
            "page" => text!(request.language, "console-session-ended"),
            _ => "",
        },
    });
    if !problem.is_empty() {
        *response.status_mut() = StatusCode::FORBIDDEN;
    }
    response
}

/// Gives the browser this token or session, and redirects to a page. Explains a token that is too large for a cookie.
pub(super) async fn start_session(
    console: &ConsoleState,
    request: &BrowserRequest,
    token: &str,
    next: Url,
) -> Response<Body> {
    let cookie = console.sealer.encode_session(token);
    if request.name_host_cookie(SESSION_COOKIE).len() + cookie.len() > MAX_COOKIE_BYTES {
        return render_sign_in_page(
            console,
            request,
            text!(request.language, "console-token-large"),
        );
    }

    // The browser loses the session that it had, so nobody could end it later. If this fails, that session expires by itself.
    if request.token != token {
        let _ended = end_account_session(console, request).await;
    }

    let mut response = redirect_to(choose_first_page(console, request, token, next).await);
    set_host_cookie(
        &mut response,
        request,
        SESSION_COOKIE,
        &cookie,
        SESSION_HOURS,
    );
    response
}

/// A licence officer who asked for no particular page begins at the desk, and a customs officer at the border.
async fn choose_first_page(
    console: &ConsoleState,
    request: &BrowserRequest,
    token: &str,
    requested: Url,
) -> Url {
    if ["/", address::Home::ROUTE].contains(&requested.to_string().as_str())
        && let Ok(user) = console.api.client_for(request, token).get_caller().await
        && !is_exporter_or_agent(&user)
    {
        if is_licensing_officer(&user) {
            return address::Desk.into();
        }
        if user.is_granted("clearance.customs") {
            return address::Border.into();
        }
        if user.roles == ["integrator"] {
            return address::Integrator.into();
        }
    }
    requested
}

/// Answers the forms of the sign-in page.
pub(super) async fn handle_sign_in_form(
    _: address::SignIn,
    PublicContext { console, request }: PublicContext,
) -> Response<Body> {
    if request.all("token").next().is_some() {
        sign_in_with_token(&console, &request).await
    } else {
        sign_in_with_password(&console, &request).await
    }
}

/// Signs a user in with the login and password of the form, or shows the sign-in page with the reason.
async fn sign_in_with_password(console: &ConsoleState, request: &BrowserRequest) -> Response<Body> {
    let next = safe_redirect_target(request.field("next"));
    let wrong_password = text!(request.language, "refusal-wrong-password");
    let credentials = SignInRequest {
        login: request.field("login").to_owned(),
        password: request.untrimmed_field("password").to_owned(),
    };

    match request_session(console, request, &credentials).await {
        Ok(session) => start_session(console, request, &session.secret, next).await,
        Err(ApiError::Unauthenticated) => render_sign_in_page(console, request, wrong_password),
        Err(ApiError::Refused(refusal)) if !refusal.fields.is_empty() => {
            render_sign_in_page(console, request, wrong_password)
        }
        Err(ApiError::Refused(refusal)) if refusal.status == 429 => {
            let mut response = render_sign_in_page(console, request, refusal.headline());
            *response.status_mut() = StatusCode::TOO_MANY_REQUESTS;
            response
        }
        Err(error) => render_error(request, None, error),
    }
}

/// Signs a user in with a pasted token, if the gateway accepts it.
async fn sign_in_with_token(console: &ConsoleState, request: &BrowserRequest) -> Response<Body> {
    let token = request.field("token");
    let next = safe_redirect_target(request.field("next"));

    let gateway = console.api.client_for(request, token);
    match gateway.get_caller().await {
        Ok(_) => start_session(console, request, token, next).await,
        Err(ApiError::Unauthenticated) => render_sign_in_page(
            console,
            request,
            text!(request.language, "console-token-invalid"),
        ),
        Err(error) => render_error(request, None, error),
    }
}

/// Shows the button of a link that works once. Chat programs and mail scanners open links too, so opening it uses up nothing.
pub(super) async fn show_sign_in_link(
    address::SignInLink(code): address::SignInLink,
    PublicContext { console, request }: PublicContext,
) -> Response<Body> {
    if !console.links.is_open(&code) {
        return render_used_link(&console, &request);
    }

    render_page(&SignInLinkPage {
        layout: Layout::new(&request, None, ""),
    })
}

/// Signs a user in with a link that works once.
pub(super) async fn sign_in_with_link(
    address::SignInLink(code): address::SignInLink,
    PublicContext { console, request }: PublicContext,
) -> Response<Body> {
    match console.links.take(&code) {
        Some(token) => start_session(&console, &request, &token, address::Home.into()).await,
        None => render_used_link(&console, &request),
    }
}

fn render_used_link(console: &ConsoleState, request: &BrowserRequest) -> Response<Body> {
    // A signed-in user may open the old link again.
    if !request.token.is_empty() {
        return redirect_to(address::Home);
    }

    let problem = text!(request.language, "console-link-used");
    render_sign_in_page(console, request, problem)
}

/// Ends the session on the server or at the identity provider, and in the browser.
pub(super) async fn sign_out(
    _: address::SignOut,
    PublicContext { console, request }: PublicContext,
) -> Response<Body> {
    let mut response = if end_account_session(&console, &request).await.is_err() {
        let mut response = render_sign_in_page(
            &console,
            &request,
            text!(request.language, "accounts-sign-out-failed"),
        );
        *response.status_mut() = StatusCode::BAD_GATEWAY;
        response
    } else {
        provider::sign_out(&console, &request).await
    };

    set_host_cookie(&mut response, &request, SESSION_COOKIE, "", 0);
    response
}

/// Counts typing as a use of the session. The user learns of an ended one when the form is sent.
pub(super) async fn keep_session(_: address::KeepSession, public: PublicContext) -> Response<Body> {
    let _ended_or_unreachable = public.identify_user().await;
    content_response("text/plain; charset=utf-8", "")
}

/// Ends the browser's session in the gateway, if it is that of an account.
async fn end_account_session(
    console: &ConsoleState,
    request: &BrowserRequest,
) -> Result<(), ApiError> {
    if is_account_session(&request.token) {
        let gateway = console.api.client_for(request, "");
        let body = SignOutRequest {
            secret: request.token.clone(),
        };
        gateway.call(&body).await?;
    }
    Ok(())
}
