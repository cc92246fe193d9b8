//! Pages of people with a password: set-up, invitations, the own password, and the list of people.

mod inspection_body;
mod invitation;
mod password;
mod people;
mod set_up;

use askama::Template;
use axum::body::Body;
use http::{Method, Response, StatusCode};
use tongguan_api::gateway::v1::{Invitation, LookUpInvitationRequest, Session};
use tongguan_api::rest::UnaryRequest;
use tongguan_language::Language;

use crate::ConsoleState;
use crate::address;
use crate::api::ApiError;
use crate::browser_request::BrowserRequest;
use crate::controls::Shape;
use crate::controls::{Control, Form, Input};
use crate::page::{Layout, render_page};
use crate::routes::Routes;
use crate::texts::{TEXTS, text};

/// A page with one form, which is sent to the page's own address.
#[derive(Template)]
#[template(path = "account_form.html")]
struct FormPage {
    layout: Layout,
    title: &'static str,
    warning: Option<&'static str>,
    /// Paragraphs above the form.
    introduction: Vec<String>,
    form: Form,
    /// A paragraph above the button; may be empty.
    remark: &'static str,
    button: &'static str,
}

impl FormPage {
    fn into_response(self) -> Response<Body> {
        let mut response = render_page(&self);
        if self.form.has_errors() {
            *response.status_mut() = StatusCode::BAD_REQUEST;
        }
        response
    }
}

/// A page that says one thing, and leads on.
#[derive(Template)]
#[template(path = "account_notice.html")]
pub(super) struct NoticePage {
    pub(super) layout: Layout,
    pub(super) title: &'static str,
    /// May be empty.
    pub(super) message: &'static str,
    pub(super) link: String,
    pub(super) link_label: &'static str,
}

/// Adds the pages behind secret links: the first set-up and invitations.
pub(super) fn add_public_routes(routes: Routes) -> Routes {
    routes
        .all_but_post(set_up::handle_set_up_form)
        .post(set_up::handle_set_up_form)
        .all_but_post(invitation::handle_invitation_link)
        .post(invitation::handle_invitation_link)
}

/// Adds the pages of signed-in users.
pub(super) fn add_routes(routes: Routes) -> Routes {
    routes
        .get_and_post(password::handle_password_form)
        .get(people::show_people)
        .post(people::handle_people_form)
}

fn is_form_submission(request: &BrowserRequest) -> bool {
    request.method == Method::POST
}

/// Returns the open invitation with this secret, if there is one.
async fn look_up_invitation(
    console: &ConsoleState,
    request: &BrowserRequest,
    secret: &str,
) -> Result<Option<Invitation>, ApiError> {
    let gateway = console.api.client_for(request, "");
    let body = LookUpInvitationRequest {
        secret: secret.to_owned(),
    };

    match gateway.call(&body).await {
        Ok(invitation) => Ok(Some(invitation)),
        Err(ApiError::Refused(refusal)) if refusal.status == 404 => Ok(None),
        Err(error) => Err(error),
    }
}

/// Renders the page with status 404 for a link that is unknown, used or expired.
fn render_invalid_link(request: &BrowserRequest, message: &'static str) -> Response<Body> {
    let mut response = render_page(&NoticePage {
        layout: Layout::new(request, None, ""),
        title: text!(request.language, "accounts-link-invalid"),
        message,
        link: address::Home.to_string(),
        link_label: text!(request.language, "console-to-start"),
    });
    *response.status_mut() = StatusCode::NOT_FOUND;
    response
}

/// The controls for the login and the password of a new account.
fn new_account_controls(language: Language) -> [Control; 2] {
    let login = Control::new(Input::Login, "login", text!(language, "accounts-login"))
        .concerning("LOGIN_TAKEN")
        .with_hint(text!(language, "accounts-login-hint"))
        .required();
    let label = text!(language, "accounts-password");

    [login, new_password_control(language, "password", label)]
}

fn new_password_control(language: Language, name: &str, label: &str) -> Control {
    Control::new(Input::NewPassword, name, label)
        .with_hint(text!(language, "accounts-password-hint"))
        .required()
}

fn credit_code_control(language: Language, name: &str) -> Control {
    Control::number(
        Shape::CreditCode,
        name,
        text!(language, "accounts-credit-code"),
    )
    .with_hint(text!(language, "accounts-credit-code-hint"))
    .required()
}

/// Reads a submitted form; false if the form now shows errors. A form trims its values, so passwords are read from the request.
fn read_valid_form(form: &mut Form, request: &BrowserRequest) -> bool {
    form.read_submitted_fields(&request.fields);
    form.check()
}

/// Posts credentials to a gateway method that returns a new session, such as sign-in or accepting an invitation.
pub(super) async fn request_session(
    console: &ConsoleState,
    request: &BrowserRequest,
    body: &impl UnaryRequest<Response = Session>,
) -> Result<Session, ApiError> {
    console.api.client_for(request, "").call(body).await
}

/// Shows in the form why the gateway started no session, so that nothing typed is lost.
fn add_session_error_to_form(form: &mut Form, language: Language, error: ApiError) {
    match error {
        ApiError::Refused(refusal) => form.show_refusal(refusal),
        ApiError::Unauthenticated => {
            form.add_error("password", text!(language, "accounts-password-wrong"));
        }
        ApiError::Unavailable | ApiError::OutcomeUnknown => {
            form.add_problem(text!(language, "accounts-try-later"));
        }
    }
}

/// The name of a role in words; its code if this version does not know it.
fn role_label(language: Language, role: &str) -> &str {
    TEXTS
        .for_code("accounts-role", role)
        .map_or(role, |message| message.text(language))
}

fn describe_roles(language: Language, roles: &[String]) -> String {
    let labels: Vec<&str> = roles
        .iter()
        .map(|role| role_label(language, role))
        .collect();
    labels.join(text!(language, "accounts-list-separator"))
}
