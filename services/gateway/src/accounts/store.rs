//! SQL of accounts.

mod account_row;
mod belongings;
mod invitations;
mod sessions;

pub(crate) use self::account_row::AccountWithPassword;
pub(crate) use self::sessions::NewSession;

use sqlx::types::Json;
use time::OffsetDateTime;
use tongguan_storage::{Database, Instant, execute, on, transaction};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use self::account_row::AccountRow;
use self::belongings::{end_keys_and_webhooks, loses_rights};
use self::invitations::{consume_invitation, delete_invitations_made_by, delete_password_resets};
use self::sessions::{delete_sessions_of, insert_session};
use crate::Error;
use crate::accounts::domain::{Account, AccountError, Invitation, MAX_ACCOUNTS};

/// The tables of accounts, invitations and sessions.
#[derive(Clone)]
pub(crate) struct AccountStore {
    db: Database,
}

impl AccountStore {
    pub(crate) fn new(db: Database) -> Self {
        Self { db }
    }

    /// True if an account exists or has existed, in any tenant.
    pub(crate) async fn has_accounts(&self) -> Result<bool, Error> {
        const SQL: &str = "select id from accounts limit 1";

        let id: Option<Uuid> = on!(&self.db, |pool| sqlx::query_scalar(SQL)
            .fetch_optional(pool)
            .await)?;
        Ok(id.is_some())
    }

    /// True if an account has this login, or had it before its removal.
    pub(crate) async fn is_login_taken(&self, login: &str) -> Result<bool, Error> {
        const SQL: &str = "select id from accounts where login = $1";

        let id: Option<Uuid> = on!(&self.db, |pool| sqlx::query_scalar(SQL)
            .bind(login)
            .fetch_optional(pool)
            .await)?;
        Ok(id.is_some())
    }

    pub(crate) async fn find_account_by_login(
        &self,
        login: &str,
    ) -> Result<Option<AccountWithPassword>, Error> {
        const SQL: &str = "select id, login, password_hash, membership, created_at
            from accounts
            where login = $1 and removed_at is null";

        let row: Option<AccountRow> = on!(&self.db, |pool| sqlx::query_as(SQL)
            .bind(login)
            .fetch_optional(pool)
            .await)?;
        Ok(row.map(|row| AccountWithPassword {
            password_hash: row.password_hash.clone(),
            account: row.into(),
        }))
    }

    pub(crate) async fn find_account(&self, id: Uuid) -> Result<Option<Account>, Error> {
        const SQL: &str = "select id, login, password_hash, membership, created_at
            from accounts
            where id = $1 and removed_at is null";

        let row: Option<AccountRow> = on!(&self.db, |pool| sqlx::query_as(SQL)
            .bind(id)
            .fetch_optional(pool)
            .await)?;
        Ok(row.map(Account::from))
    }

    /// Lists the accounts of a tenant, or of all tenants, by login.
    pub(crate) async fn list_accounts(
        &self,
        tenant: Option<&Tenant>,
    ) -> Result<Vec<Account>, Error> {
        const SQL: &str = "select id, login, password_hash, membership, created_at
            from accounts
            where tenant_id = coalesce($1, tenant_id) and removed_at is null
            order by login";

        let rows: Vec<AccountRow> = on!(&self.db, |pool| sqlx::query_as(SQL)
            .bind(tenant.map(Tenant::as_str))
            .fetch_all(pool)
            .await)?;
        Ok(rows.into_iter().map(Account::from).collect())
    }

    /// Returns the first account that an inspection body ever had in a tenant, also if it was removed.
    pub(crate) async fn find_first_inspector(
        &self,
        tenant: &Tenant,
        body: &str,
    ) -> Result<Option<Account>, Error> {
        const SQL: &str = "select id, login, password_hash, membership, created_at
            from accounts
            where tenant_id = $1 and membership -> 'organisation' ->> 'code' = $2
            order by created_at, id";

        let rows: Vec<AccountRow> = on!(&self.db, |pool| sqlx::query_as(SQL)
            .bind(tenant.as_str())
            .bind(body)
            .fetch_all(pool)
            .await)?;
        Ok(rows
            .into_iter()
            .map(Account::from)
            .find(|account| account.membership.is_inspector()))
    }

    /// Uses up an invitation, and stores its account with a first session.
    pub(crate) async fn create_account(
        &self,
        invitation: &Invitation,
        new_account: &AccountWithPassword,
        session: &NewSession,
    ) -> Result<(), Error> {
        const COUNT: &str =
            "select count(id) from accounts where tenant_id = $1 and removed_at is null";
        const INSERT: &str = "insert into accounts (id, tenant_id, login, password_hash, membership, invited_by, created_at)
            values ($1, $2, $3, $4, $5, $6, $7)
            on conflict (login) do nothing";

        let account = &new_account.account;
        let tenant = account.membership.tenant.as_str();

        transaction!(self.db, Error, |tx| {
            consume_invitation(tx, invitation).await?;

            let count: i64 = on!(&mut *tx, |connection| sqlx::query_scalar(COUNT)
                .bind(tenant)
                .fetch_one(&mut **connection)
                .await)?;
            if count >= MAX_ACCOUNTS {
                return Err(AccountError::TooManyAccounts.into());
            }

            let inserted = execute!(&mut *tx, |connection| sqlx::query(INSERT)
                .bind(account.id)
                .bind(tenant)
                .bind(&account.login)
                .bind(&new_account.password_hash)
                .bind(Json(&account.membership))
                .bind(&invitation.created_by)
                .bind(Instant(account.created_at))
                .execute(&mut **connection))?;
            if inserted == 0 {
                return Err(AccountError::LoginTaken.into());
            }

            insert_session(tx, account, session).await
        })
    }

    /// Replaces a password, ends all sessions of its account, and starts a new one. A reset uses up its invitation, and ends
    /// what was created under the old password, which somebody else may have known.
    pub(crate) async fn replace_password(
        &self,
        account_with_old_hash: &AccountWithPassword,
        new_hash: &str,
        reset_invitation: Option<&Invitation>,
        session: &NewSession,
        now: OffsetDateTime,
    ) -> Result<(), Error> {
        const UPDATE: &str = "update accounts set password_hash = $3
            where id = $1 and password_hash = $2 and removed_at is null";

        let account = &account_with_old_hash.account;

        transaction!(self.db, Error, |tx| {
            if let Some(invitation) = reset_invitation {
                consume_invitation(tx, invitation).await?;
                delete_invitations_made_by(tx, account).await?;
                end_keys_and_webhooks(tx, account, now).await?;
            }

            let updated = execute!(&mut *tx, |connection| sqlx::query(UPDATE)
                .bind(account.id)
                .bind(&account_with_old_hash.password_hash)
                .bind(new_hash)
                .execute(&mut **connection))?;
            // The password was changed, or the account removed, since it was read.
            if updated == 0 {
                return Err(AccountError::WrongPassword.into());
            }

            delete_password_resets(tx, &account.login).await?;
            delete_sessions_of(tx, account).await?;
            insert_session(tx, account, session).await
        })
    }

    /// Stores the changed roles or organisation of an account. Also revokes its password reset links and the invitations that
    /// it created, because they were granted under the old rights. If it loses rights, its keys and webhooks end too.
    pub(crate) async fn update_membership(
        &self,
        before: &Account,
        account: &Account,
        now: OffsetDateTime,
    ) -> Result<(), Error> {
        const UPDATE: &str = "update accounts set membership = $2 where id = $1";

        transaction!(self.db, Error, |tx| {
            execute!(&mut *tx, |connection| sqlx::query(UPDATE)
                .bind(account.id)
                .bind(Json(&account.membership))
                .execute(&mut **connection))?;

            if loses_rights(before, account) {
                end_keys_and_webhooks(tx, before, now).await?;
            }
            delete_password_resets(tx, &account.login).await?;
            delete_invitations_made_by(tx, before).await
        })
    }

    /// Gives the accounts of one company its corrected credit code. Ends their invitations, keys and webhooks, which name the old one.
    pub(crate) async fn replace_company_code(
        &self,
        accounts: &[Account],
        code: &str,
        now: OffsetDateTime,
    ) -> Result<(), Error> {
        const UPDATE: &str = "update accounts set membership = $2 where id = $1";

        transaction!(self.db, Error, |tx| {
            for account in accounts {
                let mut membership = account.membership.clone();
                if !membership.is_inspector() {
                    code.clone_into(&mut membership.organisation.code);
                }
                code.clone_into(&mut membership.company.code);

                execute!(&mut *tx, |connection| sqlx::query(UPDATE)
                    .bind(account.id)
                    .bind(Json(&membership))
                    .execute(&mut **connection))?;
                delete_invitations_made_by(tx, account).await?;
                end_keys_and_webhooks(tx, account, now).await?;
            }
            Ok(())
        })
    }

    /// Removes an account with its password, sessions, invitations, keys and webhooks.
    pub(crate) async fn remove_account(
        &self,
        account: &Account,
        removed_by: &str,
        now: OffsetDateTime,
    ) -> Result<(), Error> {
        const UPDATE: &str =
            "update accounts set password_hash = '', removed_by = $2, removed_at = $3
            where id = $1 and removed_at is null";

        transaction!(self.db, Error, |tx| {
            execute!(&mut *tx, |connection| sqlx::query(UPDATE)
                .bind(account.id)
                .bind(removed_by)
                .bind(Instant(now))
                .execute(&mut **connection))?;

            delete_password_resets(tx, &account.login).await?;
            delete_invitations_made_by(tx, account).await?;
            end_keys_and_webhooks(tx, account, now).await?;
            delete_sessions_of(tx, account).await
        })
    }
}
