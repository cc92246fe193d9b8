//! SQL of open invitations.

use sqlx::types::Json;
use time::OffsetDateTime;
use tongguan_access::Role;
use tongguan_storage::{self as storage, Instant, Tx, execute, on, transaction};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::AccountStore;
use crate::Error;
use crate::accounts::domain::{
    Account, AccountError, Invitation, InvitationKind, MAX_ACCOUNTS, Membership,
};

#[derive(sqlx::FromRow)]
struct InvitationRow {
    id: Uuid,
    kind: String,
    membership: Json<Membership>,
    login: String,
    note: String,
    created_by: String,
    expires_at: Instant,
}

impl InvitationRow {
    fn into_invitation(self) -> Result<Invitation, Error> {
        let kind = InvitationKind::parse(&self.kind)
            .ok_or_else(|| storage::Error::corrupt("invitations.kind", &self.kind))?;

        Ok(Invitation {
            id: self.id,
            kind,
            membership: self.membership.0,
            login: self.login,
            note: self.note,
            created_by: self.created_by,
            expires_at: self.expires_at.0,
        })
    }
}

impl AccountStore {
    /// Stores an invitation. A password reset replaces earlier ones of its account.
    pub(crate) async fn create_invitation(
        &self,
        invitation: &Invitation,
        secret_sha256: &str,
        now: OffsetDateTime,
    ) -> Result<(), Error> {
        const DELETE_EXPIRED: &str = "delete from invitations where expires_at <= $1";
        const COUNT: &str = "select count(id) from invitations where tenant_id = $1 and kind in ('colleague', 'inspector')";
        const INSERT: &str = "insert into invitations (id, tenant_id, secret_sha256, kind, membership, login, note, created_by, expires_at)
            values ($1, $2, $3, $4, $5, $6, $7, $8, $9)";

        let tenant = invitation.membership.tenant.as_str();

        transaction!(self.db, Error, |tx| {
            execute!(&mut *tx, |connection| sqlx::query(DELETE_EXPIRED)
                .bind(Instant(now))
                .execute(&mut **connection))?;

            if invitation.kind == InvitationKind::PasswordReset {
                delete_password_resets(tx, &invitation.login).await?;
            } else {
                let count: i64 = on!(&mut *tx, |connection| sqlx::query_scalar(COUNT)
                    .bind(tenant)
                    .fetch_one(&mut **connection)
                    .await)?;
                if count >= MAX_ACCOUNTS {
                    return Err(AccountError::TooManyAccounts.into());
                }
            }

            execute!(&mut *tx, |connection| sqlx::query(INSERT)
                .bind(invitation.id)
                .bind(tenant)
                .bind(secret_sha256)
                .bind(invitation.kind.as_str())
                .bind(Json(&invitation.membership))
                .bind(&invitation.login)
                .bind(&invitation.note)
                .bind(&invitation.created_by)
                .bind(Instant(invitation.expires_at))
                .execute(&mut **connection))?;
            Ok(())
        })
    }

    pub(crate) async fn find_invitation(
        &self,
        secret_sha256: &str,
        now: OffsetDateTime,
    ) -> Result<Option<Invitation>, Error> {
        const SQL: &str = "select id, kind, membership, login, note, created_by, expires_at
            from invitations
            where secret_sha256 = $1 and expires_at > $2";

        let row: Option<InvitationRow> = on!(&self.db, |pool| sqlx::query_as(SQL)
            .bind(secret_sha256)
            .bind(Instant(now))
            .fetch_optional(pool)
            .await)?;
        let invitation = row.map(InvitationRow::into_invitation).transpose()?;
        Ok(invitation.filter(|invitation| {
            invitation.expires_at
                <= tongguan_vocabulary::latest_credible_end(now, invitation.kind.lifetime())
        }))
    }

    /// True while the operator has not acknowledged that the installation began empty, although backups exist.
    pub(crate) async fn began_empty(&self) -> Result<bool, Error> {
        let losses = tongguan_storage::losses::list(&self.db).await?;
        Ok(losses
            .iter()
            .any(|loss| loss.service == tongguan_storage::losses::ALL_SERVICES))
    }

    /// Lists the open invitations of a tenant's administrators, newest first.
    pub(crate) async fn list_invitations(
        &self,
        tenant: &Tenant,
        now: OffsetDateTime,
    ) -> Result<Vec<Invitation>, Error> {
        const SQL: &str = "select id, kind, membership, login, note, created_by, expires_at
            from invitations
            where tenant_id = $1 and expires_at > $2 and kind <> 'set_up'
            order by id desc";

        let rows: Vec<InvitationRow> = on!(&self.db, |pool| sqlx::query_as(SQL)
            .bind(tenant.as_str())
            .bind(Instant(now))
            .fetch_all(pool)
            .await)?;
        rows.into_iter()
            .map(InvitationRow::into_invitation)
            .collect()
    }

    pub(crate) async fn delete_invitation(&self, id: Uuid) -> Result<(), Error> {
        const SQL: &str = "delete from invitations where id = $1";

        execute!(&self.db, |pool| sqlx::query(SQL).bind(id).execute(pool))?;
        Ok(())
    }
}

/// Uses up an invitation by deleting it; fails if another request has done so first. All set-up links are deleted too, because
/// each start of the program creates one and none may outlive the first account.
pub(super) async fn consume_invitation(tx: &mut Tx, invitation: &Invitation) -> Result<(), Error> {
    const DELETE_SET_UPS: &str = "delete from invitations where kind = 'set_up'";
    const DELETE: &str = "delete from invitations where id = $1";

    let deleted_set_ups = execute!(&mut *tx, |connection| sqlx::query(DELETE_SET_UPS)
        .execute(&mut **connection))?;
    let deleted = if invitation.kind == InvitationKind::SetUp {
        deleted_set_ups
    } else {
        execute!(&mut *tx, |connection| sqlx::query(DELETE)
            .bind(invitation.id)
            .execute(&mut **connection))?
    };

    if deleted == 0 {
        return Err(AccountError::InvitationInvalid.into());
    }
    Ok(())
}

/// Deletes the invitations that this person has made. Another company's token may have the same subject, so only the
/// operator's reach beyond the own company.
pub(super) async fn delete_invitations_made_by(
    tx: &mut Tx,
    account: &Account,
) -> Result<(), Error> {
    const SQL: &str = "delete from invitations
        where tenant_id = $1 and created_by = $2 and ($3 = '' or membership -> 'company' ->> 'code' = $3)";

    let membership = &account.membership;
    let is_operator = membership.roles.contains(&Role::Operator);
    let company = if is_operator {
        ""
    } else {
        &membership.company.code
    };

    execute!(&mut *tx, |connection| sqlx::query(SQL)
        .bind(membership.tenant.as_str())
        .bind(&account.login)
        .bind(company)
        .execute(&mut **connection))?;
    Ok(())
}

pub(super) async fn delete_password_resets(tx: &mut Tx, login: &str) -> Result<(), Error> {
    const SQL: &str = "delete from invitations where kind = 'password_reset' and login = $1";

    execute!(&mut *tx, |connection| sqlx::query(SQL)
        .bind(login)
        .execute(&mut **connection))?;
    Ok(())
}
