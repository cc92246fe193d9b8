//! Sign-in and sign-out at an OpenID Connect provider.

use axum::body::Body;
use http::{HeaderValue, Response, StatusCode, header};

use super::{MAX_COOKIE_BYTES, SESSION_HOURS, render_sign_in_page, start_session};
use crate::ConsoleState;
use crate::address::{self, Address as _, safe_redirect_target};
use crate::api::ApiError;
use crate::browser_request::BrowserRequest;
use crate::openid::{AuthorizationResponse, PendingSignIn, SignInError};
use crate::page::{
    Layout, redirect_to, redirect_to_any_site, render_error, render_page, set_cookie,
    set_cookie_for_path, set_host_cookie,
};
use crate::pages::PublicContext;
use crate::pages::accounts::NoticePage;
use crate::texts::text;

/// Cookie with the state of a sign-in that was started at the identity provider.
const PENDING_SIGN_IN_COOKIE: &str = "tongguan_openid";
/// Cookie that marks a session of the provider. It has the ID token, which only the sign-out needs.
const ID_TOKEN_COOKIE: &str = "tongguan_id_token";

/// Cookie that makes the provider ask for a password at the next sign-in, in case its own session has not ended.
const SIGNED_OUT_COOKIE: &str = "tongguan_signed_out";
/// Lifetime of that cookie in hours: one year.
const SIGNED_OUT_HOURS: u32 = 8_760;

/// Redirects the browser to the identity provider.
pub(in crate::pages) async fn redirect_to_provider(
    _: address::OpenId,
    PublicContext { console, request }: PublicContext,
) -> Response<Body> {
    let Some(openid) = &console.openid else {
        return render_sign_in_page(&console, &request, "");
    };

    let next = safe_redirect_target(request.field("next"));
    let must_log_in = request.cookie(SIGNED_OUT_COOKIE).is_some();

    match openid
        .begin_sign_in(&redirect_uri(&request), &next.to_string(), must_log_in)
        .await
    {
        Ok((address, pending)) => {
            let pending = serde_json::to_string(&pending).unwrap_or_default();
            let sealed = console
                .sealer
                .seal(PENDING_SIGN_IN_COOKIE, &pending)
                .unwrap_or_default();

            let mut response = redirect_to_any_site(&address);
            set_host_cookie(&mut response, &request, PENDING_SIGN_IN_COOKIE, &sealed, 1);
            response
        }
        Err(error) => render_failure(&console, &request, &error),
    }
}

/// Completes the sign-in when the browser returns from the identity provider.
pub(in crate::pages) async fn handle_provider_callback(
    _: address::OpenIdCallback,
    PublicContext { console, request }: PublicContext,
) -> Response<Body> {
    let Some(openid) = &console.openid else {
        return render_sign_in_page(&console, &request, "");
    };

    let pending = request
        .host_cookie(PENDING_SIGN_IN_COOKIE)
        .and_then(|sealed| console.sealer.open(PENDING_SIGN_IN_COOKIE, sealed))
        .and_then(|json| serde_json::from_str::<PendingSignIn>(&json).ok());
    let Some(pending) = pending else {
        return render_failure(&console, &request, &SignInError::NotStarted);
    };

    let authorization = AuthorizationResponse {
        state: request.field("state"),
        code: request.field("code"),
        error: request.field("error"),
        error_description: request.field("error_description"),
    };
    let tokens = match openid
        .complete_sign_in(&pending, &authorization, &redirect_uri(&request))
        .await
    {
        Ok(tokens) => tokens,
        Err(error) => return render_failure(&console, &request, &error),
    };

    // A provider can issue a token for another audience, or one that only it can read.
    let gateway = console.api.client_for(&request, &tokens.access_token);
    match gateway.get_caller().await {
        Ok(_) => {}
        Err(ApiError::Unauthenticated) => {
            let error = SignInError::TokenRefused(gateway.explain_refused_token().await);
            return render_failure(&console, &request, &error);
        }
        Err(error) => return render_error(&request, None, error),
    }

    let next = safe_redirect_target(&pending.next);
    let mut response = start_session(&console, &request, &tokens.access_token, next).await;
    if response.status() == StatusCode::SEE_OTHER {
        let id_token = seal_id_token(&console, &tokens.id_token);
        set_cookie_for_path(
            &mut response,
            &request,
            address::SignOut::ROUTE,
            ID_TOKEN_COOKIE,
            &id_token,
            SESSION_HOURS,
        );
        set_cookie(&mut response, &request, SIGNED_OUT_COOKIE, "", 0);
    }
    set_host_cookie(&mut response, &request, PENDING_SIGN_IN_COOKIE, "", 0);
    response
}

/// Returns the response to a sign-out. It leads to the provider's own sign-out, if the session began there.
pub(super) async fn sign_out(console: &ConsoleState, request: &BrowserRequest) -> Response<Body> {
    let mut response = redirect_to(address::Home);
    let Some(openid) = &console.openid else {
        return response;
    };

    if let Some(sealed) = request.cookie(ID_TOKEN_COOKIE) {
        let id_token = console
            .sealer
            .open(ID_TOKEN_COOKIE, sealed)
            .unwrap_or_default();
        match openid.sign_out_url(&id_token).await {
            Ok(Some(url)) => response = render_signed_out(request, url),
            Ok(None) => {}
            Err(error) => tracing::warn!(%error, "cannot sign out at the identity provider"),
        }
        set_cookie_for_path(
            &mut response,
            request,
            address::SignOut::ROUTE,
            ID_TOKEN_COOKIE,
            "",
            0,
        );
    }

    set_cookie(
        &mut response,
        request,
        SIGNED_OUT_COOKIE,
        "yes",
        SIGNED_OUT_HOURS,
    );
    response
}

/// A page that goes on to the provider at once. The content security policy lets no form be redirected to another site.
fn render_signed_out(request: &BrowserRequest, url: String) -> Response<Body> {
    let refresh = HeaderValue::try_from(format!("0; url={url}"));
    let mut response = render_page(&NoticePage {
        layout: Layout::new(request, None, ""),
        title: text!(request.language, "accounts-signed-out"),
        message: "",
        link: url,
        link_label: text!(request.language, "accounts-signed-out-provider"),
    });

    if let Ok(refresh) = refresh {
        response.headers_mut().insert(header::REFRESH, refresh);
    }
    response
}

/// Seals an ID token for its cookie. One that does not fit is left out; the provider then asks the user to confirm the sign-out.
fn seal_id_token(console: &ConsoleState, id_token: &str) -> String {
    let seal = |text: &str| console.sealer.seal(ID_TOKEN_COOKIE, text);

    seal(id_token)
        .filter(|sealed| ID_TOKEN_COOKIE.len() + sealed.len() <= MAX_COOKIE_BYTES)
        .or_else(|| seal(""))
        .unwrap_or_default()
}

fn redirect_uri(request: &BrowserRequest) -> String {
    format!("{}{}", request.origin, address::OpenIdCallback)
}

/// Logs why a sign-in at the identity provider failed, and shows the sign-in page with an explanation.
fn render_failure(
    console: &ConsoleState,
    request: &BrowserRequest,
    error: &SignInError,
) -> Response<Body> {
    tracing::warn!(%error, "a sign-in by OpenID Connect failed");

    let language = request.language;
    let problem = match error {
        SignInError::Refused { code, .. } if code == "access_denied" => {
            text!(language, "accounts-provider-denied").to_owned()
        }
        SignInError::Refused { code, .. } => {
            text!(language, "accounts-provider-error", code = code.as_str())
        }
        SignInError::TokenRefused(_) => {
            text!(language, "accounts-provider-token-refused").to_owned()
        }
        SignInError::NotStarted | SignInError::Failed(_) => {
            text!(language, "console-sign-in-failed").to_owned()
        }
    };
    render_sign_in_page(console, request, &problem)
}
