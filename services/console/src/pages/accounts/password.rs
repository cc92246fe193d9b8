//! The page on which people change their own password.

use tongguan_api::gateway::v1::ChangePasswordRequest;

use super::{
    FormPage, NoticePage, add_session_error_to_form, describe_roles, is_form_submission,
    new_password_control, read_valid_form, request_session,
};
use crate::address::{self, Address as _};
use crate::controls::{Control, Form, Input};
use crate::page::render_page;
use crate::pages::{Page, PageContext, sign_in};
use crate::texts::text;

/// Shows or handles the form with which users change their own password. A change starts a new session.
pub(super) async fn handle_password_form(_: address::Account, context: PageContext) -> Page {
    let request = &context.request;
    let language = request.language;

    if !context.user.account {
        return Ok(render_account_notice(
            &context,
            text!(language, "accounts-no-password"),
        ));
    }
    if !request.field("changed").is_empty() {
        return Ok(render_account_notice(
            &context,
            text!(language, "accounts-password-changed"),
        ));
    }

    let controls = [
        Control::new(
            Input::Password,
            "password",
            text!(language, "accounts-current-password"),
        )
        .required(),
        new_password_control(
            language,
            "new_password",
            text!(language, "accounts-new-password"),
        ),
    ];
    let mut form =
        Form::new(language).section(text!(language, "accounts-change-password"), controls);

    if is_form_submission(request) && read_valid_form(&mut form, request) {
        let body = ChangePasswordRequest {
            login: context.user.subject.clone(),
            password: request.untrimmed_field("password").to_owned(),
            new_password: request.untrimmed_field("new_password").to_owned(),
        };
        match request_session(&context.console, request, &body).await {
            Ok(session) => {
                let next = address::Account.with_query(&[("changed", "yes")]);
                return Ok(sign_in::start_session(
                    &context.console,
                    request,
                    &session.secret,
                    next,
                )
                .await);
            }
            Err(error) => add_session_error_to_form(&mut form, language, error),
        }
    }

    let roles = describe_roles(language, &context.user.roles);
    let page = FormPage {
        warning: None,
        layout: context.layout("account"),
        title: text!(language, "accounts-my-account"),
        introduction: vec![text!(language, "accounts-invited-as", roles = roles)],
        form,
        remark: text!(language, "accounts-password-effect"),
        button: text!(language, "accounts-change-password"),
    };
    Ok(page.into_response())
}

fn render_account_notice(context: &PageContext, message: &'static str) -> axum::response::Response {
    let language = context.request.language;
    render_page(&NoticePage {
        layout: context.layout("account"),
        title: text!(language, "accounts-my-account"),
        message,
        link: address::Home.to_string(),
        link_label: text!(language, "console-to-start"),
    })
}
