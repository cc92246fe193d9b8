//! The administrator's page: accounts, open invitations, and the forms that invite.

use askama::Template;
use tongguan_api::gateway::v1::invitation::Kind;
use tongguan_api::gateway::v1::{
    Account, CreateInvitationRequest, CreatePasswordResetRequest, Invitation, ListAccountsRequest,
    ListInvitationsRequest, RemoveAccountRequest, RevokeInvitationRequest, SetAccountRolesRequest,
};
use tongguan_api::inspection::v1::{AdmittedBy, InspectionBody, ListBodiesRequest};

use super::{describe_roles, role_label};
use crate::address;
use crate::api::{ApiError, default_if_refused, field_error, not_found};
use crate::controls::{Control, Input};
use crate::page::{Layout, redirect_to, render_page};
use crate::pages::small_forms::SmallForm;
use crate::pages::{Page, PageContext, validate_id};
use crate::texts::{TEXTS, text};

const INSPECTOR_ROLE: &str = "inspection_body";
/// The role that the form for a colleague proposes.
const PROPOSED_ROLE: &str = "exporter";

#[derive(Template)]
#[template(path = "people.html")]
struct PeoplePage {
    layout: Layout,
    people: Vec<Person>,
    invitations: Vec<OpenInvitation>,
    /// Roles for the form that invites a colleague.
    roles: Vec<RoleChoice>,
    /// Bodies for which a further inspector can be invited.
    bodies: Vec<InspectionBody>,
    new_link: Option<NewInvitationLink>,
}

struct Person {
    id: String,
    login: String,
    organisation_name: String,
    role_names: String,
    is_self: bool,
    /// Empty for an inspector, whose role does not change.
    roles: Vec<RoleChoice>,
}

struct RoleChoice {
    code: String,
    label: String,
    hint: &'static str,
    is_chosen: bool,
}

struct OpenInvitation {
    id: String,
    title: String,
    note: String,
    expiry: String,
}

/// A link that was just created, and can be shown only now.
struct NewInvitationLink {
    title: String,
    url: String,
    instruction: String,
    /// True if other computers cannot open the link.
    is_local: bool,
}

pub(super) async fn show_people(_: address::People, context: PageContext) -> Page {
    Ok(render_page(&load_page(&context).await?))
}

/// Handles a form of the page of people, and shows the new invitation link or the refusal, if there is one.
pub(super) async fn handle_people_form(_: address::People, context: PageContext) -> Page {
    match send_account_action(&context).await {
        Ok(None) => Ok(redirect_to(address::People)),
        Ok(Some(invitation)) => Ok(render_page(&PeoplePage {
            new_link: Some(describe_link(&context, &invitation)),
            ..load_page(&context).await?
        })),
        Err(error) if context.request.field("action").starts_with("invite-") => {
            describe_invitation_form(&context).await?.show_error(
                &context,
                &context.request.fields,
                error,
            )
        }
        Err(error) => Err(error),
    }
}

/// Sends the action that the form names to the gateway: invite, reset a password, set roles, remove or revoke. Returns the
/// invitation if it created one.
async fn send_account_action(context: &PageContext) -> Result<Option<Invitation>, ApiError> {
    let request = &context.request;
    let gateway = &context.gateway;
    let id = validate_id(request.field("id"))?.to_owned();
    let withdraw_links = !request.field("withdraw_links").is_empty();

    match request.field("action") {
        "invite-colleague" => {
            let body = CreateInvitationRequest {
                roles: chosen_roles(context)?,
                note: request.field("note").to_owned(),
                ..Default::default()
            };
            gateway.call(&body).await.map(Some)
        }
        "invite-body" => {
            let body = CreateInvitationRequest {
                roles: vec![INSPECTOR_ROLE.to_owned()],
                note: request.field("note").to_owned(),
                inspection_body: request.field("body").to_owned(),
            };
            gateway.call(&body).await.map(Some)
        }
        "reset" => {
            let body = CreatePasswordResetRequest {
                account: id,
                withdraw_links,
            };
            gateway.call(&body).await.map(Some)
        }
        "roles" => {
            let body = SetAccountRolesRequest {
                account: id,
                roles: chosen_roles(context)?,
            };
            gateway.call(&body).await?;
            Ok(None)
        }
        "remove" => {
            let body = RemoveAccountRequest {
                account: id,
                withdraw_links,
            };
            gateway.call(&body).await?;
            Ok(None)
        }
        "revoke" => {
            let body = RevokeInvitationRequest { invitation: id };
            gateway.call(&body).await?;
            Ok(None)
        }
        _ => Err(not_found()),
    }
}

fn chosen_roles(context: &PageContext) -> Result<Vec<String>, ApiError> {
    let roles: Vec<String> = context
        .request
        .all("role")
        .filter(|role| !role.is_empty())
        .map(str::to_owned)
        .collect();
    if roles.is_empty() {
        let message = text!(context.request.language, "accounts-choose-role");
        return Err(field_error("role", message));
    }
    Ok(roles)
}

/// Reads the accounts, the open invitations and the inspection bodies that the tenant itself admitted, for the page of people.
async fn load_page(context: &PageContext) -> Result<PeoplePage, ApiError> {
    let gateway = &context.gateway;
    let listed = gateway.call(&ListAccountsRequest {}).await?;
    let invitations = gateway.call(&ListInvitationsRequest {}).await?.invitations;

    let query = ListBodiesRequest {
        page_size: 1_000,
        ..Default::default()
    };
    let mut bodies = default_if_refused(gateway.call(&query).await)?.bodies;
    bodies.retain(|body| {
        let is_another_companys =
            !body.invited_by.is_empty() && body.invited_by != context.user.organisation;
        body.admitted_by() != AdmittedBy::Authority && !is_another_companys
    });

    let grantable = &listed.grantable_roles;
    Ok(PeoplePage {
        layout: context.layout("people"),
        people: listed
            .accounts
            .iter()
            .map(|account| describe_person(context, account, grantable))
            .collect(),
        invitations: invitations
            .iter()
            .map(|invitation| describe_open_invitation(context, invitation))
            .collect(),
        roles: role_choices(context, grantable, &[PROPOSED_ROLE.to_owned()]),
        bodies,
        new_link: None,
    })
}

fn describe_person(context: &PageContext, account: &Account, grantable: &[String]) -> Person {
    let is_inspector = account.roles.iter().any(|role| role == INSPECTOR_ROLE);
    let offered_roles: &[String] = if is_inspector { &[] } else { grantable };

    Person {
        id: account.account.clone(),
        login: account.login.clone(),
        organisation_name: account.organisation_name.clone(),
        role_names: describe_roles(context.request.language, &account.roles),
        is_self: account.login == context.user.subject,
        roles: role_choices(context, offered_roles, &account.roles),
    }
}

/// One checkbox for each offered role, ticked if it is among the chosen ones.
fn role_choices(context: &PageContext, offered: &[String], chosen: &[String]) -> Vec<RoleChoice> {
    let language = context.request.language;

    offered
        .iter()
        .map(|role| RoleChoice {
            code: role.clone(),
            label: role_label(language, role).to_owned(),
            hint: TEXTS
                .for_code("accounts-role-hint", role)
                .map_or("", |hint| hint.text(language)),
            is_chosen: chosen.contains(role),
        })
        .collect()
}

fn describe_open_invitation(context: &PageContext, invitation: &Invitation) -> OpenInvitation {
    let locale = context.request.locale();
    let time = locale.format_timestamp(invitation.expire_time.as_ref());

    OpenInvitation {
        id: invitation.invitation.clone(),
        title: invitation_title(context, invitation),
        note: invitation.note.clone(),
        expiry: text!(locale.language, "accounts-expires", time = time),
    }
}

fn describe_link(context: &PageContext, invitation: &Invitation) -> NewInvitationLink {
    let locale = context.request.locale();
    let origin = &context.request.origin;
    let time = locale.format_timestamp(invitation.expire_time.as_ref());

    NewInvitationLink {
        title: invitation_title(context, invitation),
        url: format!("{origin}{}", address::Invitation(&invitation.secret)),
        instruction: text!(locale.language, "accounts-link-created", time = time),
        is_local: context.request.is_local(),
    }
}

fn invitation_title(context: &PageContext, invitation: &Invitation) -> String {
    let language = context.request.language;
    if invitation.kind() == Kind::PasswordReset {
        return text!(
            language,
            "accounts-reset-for",
            login = invitation.login.as_str()
        );
    }

    let roles = describe_roles(language, &invitation.roles);
    text!(language, "accounts-invitation-as", roles = roles)
}

async fn describe_invitation_form(context: &PageContext) -> Result<SmallForm, ApiError> {
    let language = context.request.language;
    let mut controls = vec![Control::text("note", text!(language, "accounts-note"))];

    if context.request.field("action") == "invite-colleague" {
        let roles = context
            .gateway
            .call(&ListAccountsRequest {})
            .await?
            .grantable_roles;
        let choices = roles.iter().map(|role| (role, role_label(language, role)));
        controls.insert(
            0,
            Control::new(Input::Checkboxes, "role", text!(language, "accounts-roles"))
                .with_choices(choices)
                .concerning("roles"),
        );
    }
    Ok(SmallForm::new(
        text!(language, "accounts-create-link"),
        controls,
    ))
}
