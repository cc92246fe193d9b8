//! The page behind an invitation: create an account, or choose a new password.

use tongguan_api::gateway::v1::invitation::Kind;
use tongguan_api::gateway::v1::{AcceptInvitationRequest, Invitation, ResetPasswordRequest};
use tongguan_language::Language;

use super::{
    FormPage, add_session_error_to_form, describe_roles, inspection_body, is_form_submission,
    look_up_invitation, new_account_controls, new_password_control, read_valid_form,
    render_invalid_link, request_session,
};
use crate::ConsoleState;
use crate::address;
use crate::browser_request::BrowserRequest;
use crate::controls::Form;
use crate::page::Layout;
use crate::pages::{Page, PublicContext, sign_in};
use crate::texts::text;

/// Shows or handles the form behind an invitation link, which creates an account or resets a password.
pub(super) async fn handle_invitation_link(
    address::Invitation(secret): address::Invitation,
    PublicContext { console, request }: PublicContext,
) -> Page {
    match look_up_invitation(&console, &request, &secret).await? {
        Some(invitation) if invitation.kind() == Kind::PasswordReset => {
            reset_password(&console, &request, &secret, &invitation).await
        }
        Some(invitation) if invitation.kind() != Kind::SetUp => {
            create_account(&console, &request, &secret, &invitation).await
        }
        _ => {
            let message = text!(request.language, "refusal-invitation-invalid");
            Ok(render_invalid_link(&request, message))
        }
    }
}

/// Shows the form with which an invited person creates an account, and signs them in once it is accepted. The first inspector
/// of a new inspection body also describes that body.
async fn create_account(
    console: &ConsoleState,
    request: &BrowserRequest,
    secret: &str,
    invitation: &Invitation,
) -> Page {
    let language = request.language;
    let is_new_body = invitation.kind() == Kind::Inspector && invitation.organisation.is_empty();

    let mut form = Form::new(language);
    if is_new_body {
        let title = text!(language, "accounts-my-body");
        form = form.section(title, inspection_body::controls(language));
    }
    form = form.section(
        text!(language, "accounts-my-account"),
        new_account_controls(language),
    );

    if is_form_submission(request) && read_valid_form(&mut form, request) {
        let body = AcceptInvitationRequest {
            secret: secret.to_owned(),
            login: form.value("login").to_owned(),
            password: request.untrimmed_field("password").to_owned(),
            body: is_new_body.then(|| inspection_body::read_body(&form)),
        };

        match request_session(console, request, &body).await {
            Ok(session) => {
                return Ok(sign_in::start_session(
                    console,
                    request,
                    &session.secret,
                    address::Home.into(),
                )
                .await);
            }
            Err(error) => add_session_error_to_form(&mut form, language, error),
        }
    }

    let page = FormPage {
        warning: None,
        layout: Layout::new(request, None, ""),
        title: text!(language, "accounts-invitation"),
        introduction: describe_invitation(language, invitation),
        form,
        remark: "",
        button: text!(language, "accounts-accept"),
    };
    Ok(page.into_response())
}

/// Says who invites, and as what.
fn describe_invitation(language: Language, invitation: &Invitation) -> Vec<String> {
    let mut paragraphs = Vec::new();

    let company = invitation.company_name.as_str();
    if !company.is_empty() {
        paragraphs.push(text!(language, "accounts-invited-by", company = company));
    }

    let body = invitation.organisation_name.as_str();
    if invitation.kind() == Kind::Inspector && !body.is_empty() {
        paragraphs.push(text!(language, "accounts-invited-for-body", body = body));
    } else {
        let roles = describe_roles(language, &invitation.roles);
        paragraphs.push(text!(language, "accounts-invited-as", roles = roles));
    }
    paragraphs
}

/// Shows the form for a new password behind a reset link, and signs the person in once it is accepted.
async fn reset_password(
    console: &ConsoleState,
    request: &BrowserRequest,
    secret: &str,
    invitation: &Invitation,
) -> Page {
    let language = request.language;
    let label = text!(language, "accounts-new-password");
    let mut form =
        Form::new(language).section("", [new_password_control(language, "password", label)]);

    if is_form_submission(request) && read_valid_form(&mut form, request) {
        let body = ResetPasswordRequest {
            secret: secret.to_owned(),
            password: request.untrimmed_field("password").to_owned(),
        };
        match request_session(console, request, &body).await {
            Ok(session) => {
                return Ok(sign_in::start_session(
                    console,
                    request,
                    &session.secret,
                    address::Home.into(),
                )
                .await);
            }
            Err(error) => add_session_error_to_form(&mut form, language, error),
        }
    }

    let login = invitation.login.as_str();
    let page = FormPage {
        warning: None,
        layout: Layout::new(request, None, ""),
        title: text!(language, "accounts-choose-password"),
        introduction: vec![text!(language, "accounts-reset-for", login = login)],
        form,
        remark: text!(language, "accounts-password-effect"),
        button: text!(language, "accounts-change-password"),
    };
    Ok(page.into_response())
}
