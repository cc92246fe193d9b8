//! Use cases of administrators: invite, change roles, remove, reset a password.

use tongguan_access::{Caller, Role};
use tracing::instrument;
use uuid::Uuid;

use super::{
    AccountService, new_invitation, new_password_reset_invitation, store_invitation_with_new_secret,
};
use crate::accounts::domain::{
    Account, AccountError, Invitation, InvitationKind, LinkDisposal, Membership, Organisation,
    ensure_grantable, grantable_roles,
};
use crate::{Error, rights};

/// The requested properties of an invitation.
pub(crate) struct InvitationRequest {
    pub(crate) roles: Vec<Role>,
    pub(crate) note: String,
    /// Credit code of a registered inspection body; empty for a colleague or a new body.
    pub(crate) inspection_body: String,
}

impl AccountService {
    /// Returns the accounts that the caller manages, and the roles that it may give.
    pub(crate) async fn list_accounts_and_grantable_roles(
        &self,
        caller: &Caller,
    ) -> Result<(Vec<Account>, Vec<Role>), Error> {
        let mut accounts = self.store.list_accounts(Some(&caller.tenant)).await?;
        accounts.retain(|account| account.membership.is_visible_to(caller));
        Ok((accounts, grantable_roles(caller)))
    }

    pub(crate) async fn list_invitations(&self, caller: &Caller) -> Result<Vec<Invitation>, Error> {
        let now = self.clock_and_ids.clock.now();
        let mut invitations = self.store.list_invitations(&caller.tenant, now).await?;
        invitations.retain(|invitation| invitation.membership.is_visible_to(caller));
        Ok(invitations)
    }

    /// Creates an invitation, and returns it with its secret.
    #[instrument(skip_all)]
    pub(crate) async fn create_invitation(
        &self,
        caller: &Caller,
        request: InvitationRequest,
    ) -> Result<(Invitation, String), Error> {
        ensure_grantable(caller, &request.roles)?;

        let company = self.find_callers_company(caller).await?;
        // An inspector of a body that is not registered yet names that body when accepting the invitation.
        let (kind, organisation) = if !request.roles.contains(&Role::InspectionBody) {
            (InvitationKind::Colleague, company.clone())
        } else if request.inspection_body.is_empty() {
            (InvitationKind::Inspector, Organisation::default())
        } else {
            let body = self
                .find_body_that_caller_staffs(caller, &request.inspection_body)
                .await?;
            (InvitationKind::Inspector, body)
        };

        let membership = Membership {
            tenant: caller.tenant.clone(),
            roles: request.roles,
            organisation,
            company,
            region: caller.region.clone(),
            is_invited_by_officer: kind == InvitationKind::Inspector
                && rights::supervises_bodies(caller),
        };
        let invitation = Invitation {
            note: request.note,
            ..new_invitation(&self.clock_and_ids, kind, membership, &caller.subject)
        };

        let secret =
            store_invitation_with_new_secret(&self.store, &self.clock_and_ids, &invitation).await?;
        Ok((invitation, secret))
    }

    pub(crate) async fn revoke_invitation(
        &self,
        caller: &Caller,
        id: Uuid,
    ) -> Result<Invitation, Error> {
        let invitation = self
            .list_invitations(caller)
            .await?
            .into_iter()
            .find(|invitation| invitation.id == id)
            .ok_or(AccountError::NotFound)?;

        self.store.delete_invitation(id).await?;
        Ok(invitation)
    }

    /// Replaces the roles of another person's account. Nobody becomes an inspector this way, and an inspector gets no other
    /// role.
    #[instrument(skip_all)]
    pub(crate) async fn set_roles(
        &self,
        caller: &Caller,
        account_id: Uuid,
        roles: Vec<Role>,
    ) -> Result<Account, Error> {
        let mut account = self.find_managed_account(caller, account_id).await?;
        ensure_not_own_account(caller, &account)?;
        if account.membership.is_inspector() || roles.contains(&Role::InspectionBody) {
            return Err(AccountError::InspectorRole.into());
        }
        ensure_grantable(caller, &roles)?;

        let before = account.clone();
        account.membership.roles = roles;
        let now = self.clock_and_ids.clock.now();
        self.store.update_membership(&before, &account, now).await?;
        Ok(account)
    }

    #[instrument(skip_all)]
    pub(crate) async fn remove_account(
        &self,
        caller: &Caller,
        id: Uuid,
        links: LinkDisposal,
    ) -> Result<Account, Error> {
        let account = self.find_managed_account(caller, id).await?;
        ensure_not_own_account(caller, &account)?;
        self.dispose_of_links(caller, &account, links).await?;

        let now = self.clock_and_ids.clock.now();
        self.store
            .remove_account(&account, &caller.subject, now)
            .await?;
        Ok(account)
    }

    /// Creates an invitation to choose a new password, and returns it with its secret.
    #[instrument(skip_all)]
    pub(crate) async fn create_password_reset(
        &self,
        caller: &Caller,
        id: Uuid,
        links: LinkDisposal,
    ) -> Result<(Invitation, String), Error> {
        let account = self.find_managed_account(caller, id).await?;
        // The administrator sees the link, so a reset gives access in the body's name as an invitation does.
        if account.membership.is_inspector() {
            let code = &account.membership.organisation.code;
            self.find_body_that_caller_staffs(caller, code).await?;
        }
        self.dispose_of_links(caller, &account, links).await?;

        let invitation =
            new_password_reset_invitation(&self.clock_and_ids, account, &caller.subject);
        let secret =
            store_invitation_with_new_secret(&self.store, &self.clock_and_ids, &invitation).await?;
        Ok((invitation, secret))
    }

    /// Hands a person's buyers' links over to the caller, or withdraws them. An outage of clearance must not keep a dismissed
    /// person signed in, so it fails only a withdrawal.
    async fn dispose_of_links(
        &self,
        caller: &Caller,
        account: &Account,
        disposal: LinkDisposal,
    ) -> Result<(), Error> {
        // An inspector creates no links.
        if account.membership.is_inspector() {
            return Ok(());
        }

        let outcome = self
            .peers
            .hand_over_buyer_links(account, &caller.subject, disposal)
            .await;
        match outcome {
            Err(error) if disposal == LinkDisposal::HandOver => {
                tracing::warn!(%error, "buyers' links could not be handed over; they still name their creator");
                Ok(())
            }
            outcome => outcome,
        }
    }

    /// Returns an inspection body in whose name the caller may give access: one that its company invited, or for an officer
    /// also one that no company invited.
    async fn find_body_that_caller_staffs(
        &self,
        caller: &Caller,
        code: &str,
    ) -> Result<Organisation, Error> {
        let tenant = &caller.tenant;
        let body = self
            .peers
            .find_self_registered_inspection_body(tenant, code)
            .await?;
        let first_inspector = self.store.find_first_inspector(tenant, code).await?;

        let company = caller.organisation.as_deref().unwrap_or_default();
        let is_own = body.is_invited_by(company, first_inspector.as_ref());
        let is_supervised = rights::supervises_bodies(caller)
            && (body.invited_by.is_empty() || caller.has_role(Role::Operator));
        if !is_own && !is_supervised {
            return Err(AccountError::BodyOfAnotherCompany.into());
        }
        Ok(body.organisation)
    }

    /// Returns an account that the caller may manage: the caller can see it, and may grant every role that it has.
    async fn find_managed_account(&self, caller: &Caller, id: Uuid) -> Result<Account, Error> {
        let account = self
            .store
            .find_account(id)
            .await?
            .filter(|account| account.membership.is_visible_to(caller))
            .ok_or(AccountError::NotFound)?;

        ensure_grantable(caller, &account.membership.roles)?;
        Ok(account)
    }

    /// Returns the caller's company. A token has only its code, so the name is taken from the accounts of that company.
    async fn find_callers_company(&self, caller: &Caller) -> Result<Organisation, Error> {
        let code = caller.organisation.clone().unwrap_or_default();
        let accounts = self.store.list_accounts(Some(&caller.tenant)).await?;

        let known = accounts
            .into_iter()
            .map(|account| account.membership.company)
            .find(|company| company.code == code);
        Ok(known.unwrap_or(Organisation {
            code,
            name: String::new(),
        }))
    }
}

/// Fails for the caller's own account, so that a company keeps at least one administrator.
fn ensure_not_own_account(caller: &Caller, account: &Account) -> Result<(), AccountError> {
    if account.login == caller.subject {
        return Err(AccountError::OwnAccount);
    }
    Ok(())
}
