//! The gRPC handlers of accounts.

use tongguan_access::caller;
use tongguan_api::gateway::v1 as pb;
use tongguan_api::gateway::v1::accounts_server::Accounts;
use tonic::{Request, Response, Status};

use crate::accounts::service::AccountService;
use crate::accounts::wire;

pub(crate) struct AccountHandlers {
    pub(crate) accounts: AccountService,
}

#[tonic::async_trait]
impl Accounts for AccountHandlers {
    async fn set_up(
        &self,
        request: Request<pb::SetUpRequest>,
    ) -> Result<Response<pb::Session>, Status> {
        let request = request.into_inner();
        let (company, credentials) = wire::parse_set_up_request(&request)?;
        let session = self
            .accounts
            .create_first_account(&request.secret, company, credentials)
            .await?;
        Ok(Response::new(wire::encode_session(session)))
    }

    async fn get_sign_in_policy(
        &self,
        _: Request<pb::GetSignInPolicyRequest>,
    ) -> Result<Response<pb::SignInPolicy>, Status> {
        let config = self.accounts.sign_in_config;
        Ok(Response::new(wire::encode_sign_in_policy(config)))
    }

    async fn sign_in(
        &self,
        request: Request<pb::SignInRequest>,
    ) -> Result<Response<pb::Session>, Status> {
        let credentials = wire::parse_sign_in_request(request.get_ref())?;
        let session = self.accounts.sign_in(credentials).await?;
        Ok(Response::new(wire::encode_session(session)))
    }

    async fn sign_out(
        &self,
        request: Request<pb::SignOutRequest>,
    ) -> Result<Response<pb::SignOutResponse>, Status> {
        self.accounts.sign_out(&request.get_ref().secret).await?;
        Ok(Response::new(pb::SignOutResponse {}))
    }

    async fn change_password(
        &self,
        request: Request<pb::ChangePasswordRequest>,
    ) -> Result<Response<pb::Session>, Status> {
        let (credentials, new_password) =
            wire::parse_change_password_request(request.into_inner())?;
        let session = self
            .accounts
            .change_password(credentials, new_password)
            .await?;
        Ok(Response::new(wire::encode_session(session)))
    }

    async fn list_accounts(
        &self,
        request: Request<pb::ListAccountsRequest>,
    ) -> Result<Response<pb::ListAccountsResponse>, Status> {
        let caller = caller(&request)?;
        let (accounts, grantable_roles) = self
            .accounts
            .list_accounts_and_grantable_roles(&caller)
            .await?;
        Ok(Response::new(pb::ListAccountsResponse {
            accounts: accounts.into_iter().map(wire::encode_account).collect(),
            grantable_roles: wire::encode_roles(&grantable_roles),
        }))
    }

    async fn set_account_roles(
        &self,
        request: Request<pb::SetAccountRolesRequest>,
    ) -> Result<Response<pb::Account>, Status> {
        let caller = caller(&request)?;
        let (id, roles) = wire::parse_roles_request(request.get_ref())?;
        let account = self.accounts.set_roles(&caller, id, roles).await?;
        Ok(Response::new(wire::encode_account(account)))
    }

    async fn remove_account(
        &self,
        request: Request<pb::RemoveAccountRequest>,
    ) -> Result<Response<pb::Account>, Status> {
        let caller = caller(&request)?;
        let id = wire::parse_id("account", &request.get_ref().account)?;
        let links = wire::parse_link_disposal(request.get_ref().withdraw_links);
        let account = self.accounts.remove_account(&caller, id, links).await?;
        Ok(Response::new(wire::encode_account(account)))
    }

    async fn correct_company_code(
        &self,
        request: Request<pb::CorrectCompanyCodeRequest>,
    ) -> Result<Response<pb::CorrectCompanyCodeResponse>, Status> {
        let caller = caller(&request)?;
        let code = wire::parse_corrected_code(&request.get_ref().company_code)?;
        self.accounts.correct_company_code(&caller, code).await?;
        Ok(Response::new(pb::CorrectCompanyCodeResponse {}))
    }

    async fn create_password_reset(
        &self,
        request: Request<pb::CreatePasswordResetRequest>,
    ) -> Result<Response<pb::Invitation>, Status> {
        let caller = caller(&request)?;
        let id = wire::parse_id("account", &request.get_ref().account)?;
        let links = wire::parse_link_disposal(request.get_ref().withdraw_links);
        let (invitation, secret) = self
            .accounts
            .create_password_reset(&caller, id, links)
            .await?;
        Ok(Response::new(pb::Invitation {
            secret,
            ..wire::encode_invitation(invitation)
        }))
    }

    async fn reset_password(
        &self,
        request: Request<pb::ResetPasswordRequest>,
    ) -> Result<Response<pb::Session>, Status> {
        let request = request.into_inner();
        let password = wire::parse_new_password_from_reset_request(&request)?;
        let session = self
            .accounts
            .reset_password(&request.secret, password)
            .await?;
        Ok(Response::new(wire::encode_session(session)))
    }

    async fn create_invitation(
        &self,
        request: Request<pb::CreateInvitationRequest>,
    ) -> Result<Response<pb::Invitation>, Status> {
        let caller = caller(&request)?;
        let new_invitation = wire::parse_invitation_request(request.into_inner())?;
        let (invitation, secret) = self
            .accounts
            .create_invitation(&caller, new_invitation)
            .await?;
        Ok(Response::new(pb::Invitation {
            secret,
            ..wire::encode_invitation(invitation)
        }))
    }

    async fn list_invitations(
        &self,
        request: Request<pb::ListInvitationsRequest>,
    ) -> Result<Response<pb::ListInvitationsResponse>, Status> {
        let caller = caller(&request)?;
        let invitations = self.accounts.list_invitations(&caller).await?;
        Ok(Response::new(pb::ListInvitationsResponse {
            invitations: invitations
                .into_iter()
                .map(wire::encode_invitation)
                .collect(),
        }))
    }

    async fn revoke_invitation(
        &self,
        request: Request<pb::RevokeInvitationRequest>,
    ) -> Result<Response<pb::Invitation>, Status> {
        let caller = caller(&request)?;
        let id = wire::parse_id("invitation", &request.get_ref().invitation)?;
        let invitation = self.accounts.revoke_invitation(&caller, id).await?;
        Ok(Response::new(wire::encode_invitation(invitation)))
    }

    async fn look_up_invitation(
        &self,
        request: Request<pb::LookUpInvitationRequest>,
    ) -> Result<Response<pb::Invitation>, Status> {
        let request = request.into_inner();
        let invitation = self.accounts.look_up_invitation(&request.secret).await?;

        // The note and the inviter's login are for administrators, not for the invited person.
        Ok(Response::new(pb::Invitation {
            note: String::new(),
            created_by: String::new(),
            has_earlier_backups: self.accounts.has_earlier_backups(&invitation).await?,
            ..wire::encode_invitation(invitation)
        }))
    }

    async fn accept_invitation(
        &self,
        request: Request<pb::AcceptInvitationRequest>,
    ) -> Result<Response<pb::Session>, Status> {
        let request = request.into_inner();
        let credentials = wire::parse_accept_invitation_request(
            &request,
            self.accounts.clock_and_ids.clock.today_in_china(),
        )?;
        let body = request.body.unwrap_or_default();

        let session = self
            .accounts
            .accept_invitation(&request.secret, credentials, body)
            .await?;
        Ok(Response::new(wire::encode_session(session)))
    }
}
