//! Converts the messages of accounts to and from proto.

use time::Date;
use tongguan_access::Role;
use tongguan_api::gateway::v1 as pb;
use tongguan_api::inspection::v1::InspectionBody;
use tongguan_rpc::{Invalid, Violations, wire};
use tongguan_vocabulary::FieldFault;
use uuid::Uuid;

use crate::SignInConfig;
use crate::accounts::domain::{
    Account, Invitation, InvitationKind, LinkDisposal, Organisation, normalise_login,
    normalise_password,
};
use crate::accounts::service::{Credentials, InvitationRequest, Session};

const MIN_LOGIN_CHARS: usize = 2;
const MAX_LOGIN_CHARS: usize = 64;
/// OWASP's minimum for a password without a second factor.
const MIN_PASSWORD_CHARS: usize = 15;
const MAX_PASSWORD_CHARS: usize = 128;
const MAX_COMPANY_NAME_CHARS: usize = 200;
const MAX_NOTE_CHARS: usize = 100;

pub(crate) fn parse_set_up_request(
    request: &pb::SetUpRequest,
) -> Result<(Organisation, Credentials), Invalid> {
    let mut violations = Violations::default();
    let company = Organisation {
        name: violations.text(
            "company_name",
            &request.company_name,
            MAX_COMPANY_NAME_CHARS,
        ),
        code: violations.credit_code("company_code", &request.company_code),
    };
    let credentials = parse_new_credentials(&mut violations, &request.login, &request.password);

    violations.finish()?;
    Ok((company, credentials))
}

pub(crate) fn parse_accept_invitation_request(
    request: &pb::AcceptInvitationRequest,
    today: Date,
) -> Result<Credentials, Invalid> {
    let mut violations = Violations::default();
    if let Some(body) = &request.body {
        check_accreditations_are_current(&mut violations, body, today);
    }
    let credentials = parse_new_credentials(&mut violations, &request.login, &request.password);

    violations.finish()?;
    Ok(credentials)
}

pub(crate) fn parse_sign_in_request(request: &pb::SignInRequest) -> Result<Credentials, Invalid> {
    let mut violations = Violations::default();
    let credentials = parse_sign_in_credentials(&mut violations, &request.login, &request.password);

    violations.finish()?;
    Ok(credentials)
}

/// Returns the current credentials and the new password.
pub(crate) fn parse_change_password_request(
    request: pb::ChangePasswordRequest,
) -> Result<(Credentials, String), Invalid> {
    let mut violations = Violations::default();
    let credentials = parse_sign_in_credentials(&mut violations, &request.login, &request.password);
    check_new_password(&mut violations, "new_password", &request.new_password);

    violations.finish()?;
    Ok((credentials, request.new_password))
}

/// Returns the new password.
pub(crate) fn parse_new_password_from_reset_request(
    request: &pb::ResetPasswordRequest,
) -> Result<String, Invalid> {
    let mut violations = Violations::default();
    check_new_password(&mut violations, "password", &request.password);

    violations.finish()?;
    Ok(request.password.clone())
}

pub(crate) fn parse_invitation_request(
    request: pb::CreateInvitationRequest,
) -> Result<InvitationRequest, Invalid> {
    let mut violations = Violations::default();
    let roles = parse_roles(&mut violations, &request.roles);
    let note = violations.optional_text("note", &request.note, MAX_NOTE_CHARS);

    if !request.inspection_body.is_empty() {
        violations.credit_code("inspection_body", &request.inspection_body);
        let is_inspector = roles.contains(&Role::InspectionBody);
        violations.check(is_inspector, "inspection_body", || {
            FieldFault::contradictory("must be given together with the role inspection_body")
        });
    }

    violations.finish()?;
    Ok(InvitationRequest {
        roles,
        note,
        inspection_body: request.inspection_body,
    })
}

pub(crate) fn parse_roles_request(
    request: &pb::SetAccountRolesRequest,
) -> Result<(Uuid, Vec<Role>), Invalid> {
    let mut violations = Violations::default();
    let id = violations.parse("account", &request.account);
    let roles = parse_roles(&mut violations, &request.roles);

    Ok((violations.finish_with(id)?, roles))
}

pub(crate) fn encode_sign_in_policy(config: SignInConfig) -> pb::SignInPolicy {
    pb::SignInPolicy {
        idle_minutes: config.idle_minutes,
    }
}

pub(crate) fn parse_corrected_code(code: &str) -> Result<&str, Invalid> {
    let mut violations = Violations::default();
    violations.check(
        tongguan_vocabulary::is_credit_code(code),
        "company_code",
        || {
            FieldFault::wrong_check_character(
                "is not a unified social credit code with a matching check character",
            )
        },
    );
    violations.finish_with(Some(code))
}

pub(crate) fn parse_link_disposal(withdraw_links: bool) -> LinkDisposal {
    if withdraw_links {
        LinkDisposal::Withdraw
    } else {
        LinkDisposal::HandOver
    }
}

pub(crate) fn parse_id(field: &str, text: &str) -> Result<Uuid, Invalid> {
    let mut violations = Violations::default();
    let id = violations.parse(field, text);
    violations.finish_with(id)
}

/// An invited body must be able to report at once. The inspection intake checks everything else.
fn check_accreditations_are_current(
    violations: &mut Violations,
    body: &InspectionBody,
    today: Date,
) {
    let to_day = |date| wire::partial_date(date).ok()?.exact();

    for (index, accreditation) in body.accreditations.iter().enumerate() {
        let path = format!("body.accreditations[{index}]");

        if let Some(first_day) = accreditation.valid_from.as_ref().and_then(to_day) {
            violations.check(first_day <= today, &format!("{path}.valid_from"), || {
                FieldFault::after_today(first_day, today)
            });
        }
        if let Some(last_day) = accreditation.valid_until.as_ref().and_then(to_day) {
            violations.check(last_day >= today, &format!("{path}.valid_until"), || {
                FieldFault::in_past(
                    last_day,
                    today,
                    format!("{last_day} is in the past: today in China is {today}"),
                )
            });
        }
    }
}

/// Checks credentials that are to be verified. The rules for new ones do not apply, because they may change.
fn parse_sign_in_credentials(
    violations: &mut Violations,
    login: &str,
    password: &str,
) -> Credentials {
    let login = violations.text("login", &normalise_login(login), MAX_LOGIN_CHARS);
    violations.check(!password.is_empty(), "password", FieldFault::missing);
    check_max_length(violations, "password", password, MAX_PASSWORD_CHARS);

    Credentials {
        login,
        password: password.to_owned(),
    }
}

fn parse_new_credentials(violations: &mut Violations, login: &str, password: &str) -> Credentials {
    let login = normalise_login(login);
    check_min_length(violations, "login", &login, MIN_LOGIN_CHARS);
    check_max_length(violations, "login", &login, MAX_LOGIN_CHARS);

    // A colon is left out, because it marks the subjects of services and of API keys.
    let is_allowed = |character: char| character.is_alphanumeric() || "._-@+".contains(character);
    violations.check(login.chars().all(is_allowed), "login", || {
        FieldFault::login_characters("may have only letters, digits and . _ - @ +")
    });

    check_new_password(violations, "password", password);
    Credentials {
        login,
        password: password.to_owned(),
    }
}

fn check_new_password(violations: &mut Violations, field: &str, password: &str) {
    // An accent that was sent as a character of its own does not count towards the minimum.
    let normalised = normalise_password(password);
    let is_shorter = normalised.chars().count() < password.chars().count();
    let counted = if is_shorter { &normalised } else { password };

    check_min_length(violations, field, counted, MIN_PASSWORD_CHARS);
    check_max_length(violations, field, password, MAX_PASSWORD_CHARS);
}

fn check_min_length(violations: &mut Violations, field: &str, text: &str, min: usize) {
    violations.check(text.chars().count() >= min, field, || {
        FieldFault::too_short(min, format!("must have at least {min} characters"))
    });
}

fn check_max_length(violations: &mut Violations, field: &str, text: &str, max: usize) {
    violations.check(text.chars().count() <= max, field, || {
        FieldFault::too_long(max, format!("has more than {max} characters"))
    });
}

/// Returns the roles in their usual order, each once.
fn parse_roles(violations: &mut Violations, names: &[String]) -> Vec<Role> {
    let max = Role::ALL.len();
    violations.check(!names.is_empty(), "roles", || {
        FieldFault::required("are required")
    });
    violations.check(names.len() <= max, "roles", || {
        FieldFault::too_many(max, format!("has more than {max} roles"))
    });

    let mut roles: Vec<Role> = names
        .iter()
        .take(max)
        .enumerate()
        .filter_map(|(index, name)| violations.parse(&format!("roles[{index}]"), name))
        .collect();
    roles.sort_unstable();
    roles.dedup();
    roles
}

pub(crate) fn encode_roles(roles: &[Role]) -> Vec<String> {
    roles.iter().map(ToString::to_string).collect()
}

pub(crate) fn encode_account(account: Account) -> pb::Account {
    let membership = account.membership;
    pb::Account {
        account: account.id.to_string(),
        login: account.login,
        roles: encode_roles(&membership.roles),
        organisation: membership.organisation.code,
        organisation_name: membership.organisation.name,
        tenant: membership.tenant.to_string(),
        create_time: Some(wire::timestamp(account.created_at)),
    }
}

pub(crate) fn encode_session(session: Session) -> pb::Session {
    pb::Session {
        secret: session.secret,
        expire_time: Some(wire::timestamp(session.expires_at)),
        account: Some(encode_account(session.account)),
    }
}

pub(crate) fn encode_invitation(invitation: Invitation) -> pb::Invitation {
    let kind = match invitation.kind {
        InvitationKind::SetUp => pb::invitation::Kind::SetUp,
        InvitationKind::Colleague => pb::invitation::Kind::Colleague,
        InvitationKind::Inspector => pb::invitation::Kind::Inspector,
        InvitationKind::PasswordReset => pb::invitation::Kind::PasswordReset,
    };

    let membership = invitation.membership;
    pb::Invitation {
        invitation: invitation.id.to_string(),
        kind: kind.into(),
        roles: encode_roles(&membership.roles),
        organisation: membership.organisation.code,
        organisation_name: membership.organisation.name,
        company_name: membership.company.name,
        note: invitation.note,
        login: invitation.login,
        expire_time: Some(wire::timestamp(invitation.expires_at)),
        created_by: invitation.created_by,
        has_earlier_backups: false,
        secret: String::new(),
    }
}
