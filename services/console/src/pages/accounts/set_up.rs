//! The first page of a new installation: my company, my account.

use tongguan_api::clearance::v1::{Company, GetCompanyRequest, SaveCompanyRequest};
use tongguan_api::gateway::v1::invitation::Kind;
use tongguan_api::gateway::v1::{Session, SetUpRequest};

use super::{
    FormPage, add_session_error_to_form, credit_code_control, is_form_submission,
    look_up_invitation, new_account_controls, read_valid_form, render_invalid_link,
    request_session,
};
use crate::ConsoleState;
use crate::address;
use crate::api::ApiError;
use crate::browser_request::BrowserRequest;
use crate::controls::{Control, Form};
use crate::page::{Layout, redirect_to};
use crate::pages::language::remember_language;
use crate::pages::{Page, PublicContext, sign_in};
use crate::texts::text;

/// Shows or handles the first form of a new installation, which creates the company and its first account.
pub(super) async fn handle_set_up_form(
    address::SetUp(secret): address::SetUp,
    PublicContext { console, request }: PublicContext,
) -> Page {
    // The printed link names the language of the terminal.
    if let Ok(language) = request.field("lang").parse() {
        let mut response = redirect_to(address::SetUp(&secret));
        remember_language(&mut response, &request, language);
        return Ok(response);
    }

    let language = request.language;
    let invitation = look_up_invitation(&console, &request, &secret).await?;
    let Some(invitation) = invitation.filter(|invitation| invitation.kind() == Kind::SetUp) else {
        let message = text!(language, "accounts-set-up-link-invalid");
        return Ok(render_invalid_link(&request, message));
    };

    let company = [
        Control::text("company_name", text!(language, "accounts-company-name")).required(),
        credit_code_control(language, "company_code"),
    ];
    let mut form = Form::new(language)
        .section(text!(language, "accounts-my-company"), company)
        .section(
            text!(language, "accounts-my-account"),
            new_account_controls(language),
        );

    if is_form_submission(&request) && read_valid_form(&mut form, &request) {
        let body = SetUpRequest {
            secret,
            password: request.untrimmed_field("password").to_owned(),
            ..form.to_request()?
        };
        match request_session(&console, &request, &body).await {
            Ok(session) => {
                // The account exists now. If the company could not be stored, its own page asks for it again.
                let next = match save_company(&console, &request, &session).await {
                    Ok(()) => address::Home.into(),
                    Err(_) => address::Company.into(),
                };
                return Ok(sign_in::start_session(&console, &request, &session.secret, next).await);
            }
            Err(error) => add_session_error_to_form(&mut form, language, error),
        }
    }

    let page = FormPage {
        layout: Layout::new(&request, None, ""),
        title: text!(language, "accounts-set-up"),
        warning: invitation
            .has_earlier_backups
            .then(|| text!(language, "accounts-set-up-earlier-backups")),
        introduction: vec![text!(language, "accounts-set-up-intro").to_owned()],
        form,
        remark: text!(language, "accounts-set-up-no-authority"),
        button: text!(language, "accounts-set-up-submit"),
    };
    Ok(page.into_response())
}

/// Stores the company of the first account, unless the tenant has it from before the set-up.
async fn save_company(
    console: &ConsoleState,
    request: &BrowserRequest,
    session: &Session,
) -> Result<(), ApiError> {
    let gateway = console.api.client_for(request, &session.secret);
    // Only "not found" leads on; an existing company or any other error ends here.
    match gateway.call(&GetCompanyRequest::default()).await {
        Err(ApiError::Refused(refusal)) if refusal.status == 404 => {}
        stored => return stored.map(drop),
    }

    let account = session.account.clone().unwrap_or_default();
    let company = Company {
        code: account.organisation,
        name: account.organisation_name,
        ..Default::default()
    };
    let body = SaveCompanyRequest {
        company: Some(company),
        ..Default::default()
    };
    gateway.call(&body).await?;
    Ok(())
}
