//! What the operator does with the gateway's database and without a token: start the set-up, and let a person back in.

use tongguan_access::Role;
use tongguan_storage::Database;
use tongguan_vocabulary::{ClockAndIds, Tenant};

use super::{new_invitation, new_password_reset_invitation, store_invitation_with_new_secret};
use crate::Error;
use crate::accounts::domain::{
    FIRST_ACCOUNT_ROLES, InvitationKind, Membership, Organisation, normalise_login,
};
use crate::accounts::store::AccountStore;

/// Stands for the operator as the author of an invitation. No login has a space.
const OPERATOR: &str = "command line";

/// Lets the operator of the installation set up accounts and reset passwords from the command line, without a token.
pub struct OperatorAccounts {
    store: AccountStore,
    clock_and_ids: ClockAndIds,
}

impl OperatorAccounts {
    /// Takes the gateway's database.
    pub fn new(database: Database, clock_and_ids: ClockAndIds) -> Self {
        Self {
            store: AccountStore::new(database),
            clock_and_ids,
        }
    }

    /// True once the installation has its first account.
    pub async fn is_set_up(&self) -> Result<bool, Error> {
        self.store.has_accounts().await
    }

    /// Returns a new secret for the set-up of a company in this tenant; `None` if the installation has accounts already.
    pub async fn create_set_up_secret(&self, tenant: Tenant) -> Result<Option<String>, Error> {
        if self.is_set_up().await? {
            return Ok(None);
        }

        let membership = Membership {
            tenant,
            roles: FIRST_ACCOUNT_ROLES.to_vec(),
            organisation: Organisation::default(),
            company: Organisation::default(),
            region: None,
            is_invited_by_officer: false,
        };
        let invitation = new_invitation(
            &self.clock_and_ids,
            InvitationKind::SetUp,
            membership,
            OPERATOR,
        );

        let secret =
            store_invitation_with_new_secret(&self.store, &self.clock_and_ids, &invitation).await?;
        Ok(Some(secret))
    }

    /// Returns a new secret with which a person chooses a password; `None` if no account has this login.
    pub async fn create_reset_secret(&self, login: &str) -> Result<Option<String>, Error> {
        let login = normalise_login(login);
        let Some(stored) = self.store.find_account_by_login(&login).await? else {
            return Ok(None);
        };

        let invitation =
            new_password_reset_invitation(&self.clock_and_ids, stored.account, OPERATOR);
        let secret =
            store_invitation_with_new_secret(&self.store, &self.clock_and_ids, &invitation).await?;
        Ok(Some(secret))
    }

    /// Returns the logins of the administrators of all tenants.
    pub async fn list_administrators(&self) -> Result<Vec<String>, Error> {
        let accounts = self.store.list_accounts(None).await?;

        Ok(accounts
            .into_iter()
            .filter(|account| account.membership.roles.contains(&Role::AccountAdmin))
            .map(|account| account.login)
            .collect())
    }
}
