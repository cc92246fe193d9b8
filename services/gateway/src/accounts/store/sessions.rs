//! SQL of sessions, and of the attempts to start one.

use time::OffsetDateTime;
use tongguan_storage::{Instant, Tx, execute, locking, on, transaction};
use tongguan_vocabulary::latest_credible_end;

use super::AccountStore;
use super::account_row::{AccountRow, AccountWithPassword};
use crate::Error;
use crate::accounts::domain::{ATTEMPT_WINDOW, Account, AccountError, SESSION_LIFETIME};
use crate::secret::hash_secret;

const DELETE_ATTEMPTS: &str = "delete from sign_in_attempts where login_sha256 = $1";

/// A session as it is stored.
pub(crate) struct NewSession {
    pub(crate) secret_sha256: String,
    pub(crate) started_at: OffsetDateTime,
    pub(crate) expires_at: OffsetDateTime,
}

/// A session that has not expired.
pub(crate) struct OpenSession {
    pub(crate) account: Account,
    /// `None` if an earlier version started the session, until its next call.
    pub(crate) last_used_at: Option<OffsetDateTime>,
}

#[derive(sqlx::FromRow)]
struct SessionRow {
    #[sqlx(flatten)]
    account: AccountRow,
    last_used_at: Option<Instant>,
}

/// The recent attempts to sign in with one login.
#[derive(sqlx::FromRow)]
pub(crate) struct SignInAttempts {
    pub(crate) attempts: i64,
    /// When the count starts again.
    pub(crate) expires_at: Instant,
}

impl AccountStore {
    /// Counts an attempt to sign in, and returns the count with it.
    pub(crate) async fn record_sign_in_attempt(
        &self,
        login: &str,
        now: OffsetDateTime,
    ) -> Result<SignInAttempts, Error> {
        const DELETE_EXPIRED: &str =
            "delete from sign_in_attempts where expires_at <= $1 or expires_at > $2";
        const COUNT: &str = "insert into sign_in_attempts (login_sha256, attempts, expires_at)
            values ($1, 1, $2)
            on conflict (login_sha256) do update set attempts = sign_in_attempts.attempts + 1
            returning attempts, expires_at";

        let login_sha256 = hash_secret(login);

        transaction!(self.db, Error, |tx| {
            execute!(&mut *tx, |connection| sqlx::query(DELETE_EXPIRED)
                .bind(Instant(now))
                .bind(Instant(latest_credible_end(now, ATTEMPT_WINDOW)))
                .execute(&mut **connection))?;

            let attempts: SignInAttempts = on!(&mut *tx, |connection| sqlx::query_as(COUNT)
                .bind(&login_sha256)
                .bind(Instant(now + ATTEMPT_WINDOW))
                .fetch_one(&mut **connection)
                .await)?;
            Ok(attempts)
        })
    }

    pub(crate) async fn reset_sign_in_attempts(&self, login: &str) -> Result<(), Error> {
        execute!(&self.db, |pool| sqlx::query(DELETE_ATTEMPTS)
            .bind(hash_secret(login))
            .execute(pool))?;
        Ok(())
    }

    /// Starts a session, unless the password was changed or the account removed while the password was verified.
    pub(crate) async fn start_session(
        &self,
        verified: &AccountWithPassword,
        session: &NewSession,
        now: OffsetDateTime,
    ) -> Result<(), Error> {
        const DELETE_EXPIRED: &str = "delete from sessions where expires_at <= $1";

        execute!(&self.db, |pool| sqlx::query(DELETE_EXPIRED)
            .bind(Instant(now))
            .execute(pool))?;

        transaction!(self.db, Error, |tx| {
            let sql = locking!(tx, "select password_hash from accounts where id = $1");
            let password_hash: String = on!(&mut *tx, |connection| sqlx::query_scalar(sql)
                .bind(verified.account.id)
                .fetch_one(&mut **connection)
                .await)?;
            if password_hash != verified.password_hash {
                return Err(AccountError::WrongPassword.into());
            }

            insert_session(tx, &verified.account, session).await
        })
    }

    pub(crate) async fn find_session(
        &self,
        secret_sha256: &str,
        now: OffsetDateTime,
    ) -> Result<Option<OpenSession>, Error> {
        const SQL: &str =
            "select a.id, a.login, a.password_hash, a.membership, a.created_at, s.last_used_at
            from sessions s
            join accounts a on a.id = s.account_id
            where s.secret_sha256 = $1 and s.expires_at > $2 and s.expires_at <= $3 and a.removed_at is null";

        let row: Option<SessionRow> = on!(&self.db, |pool| sqlx::query_as(SQL)
            .bind(secret_sha256)
            .bind(Instant(now))
            .bind(Instant(latest_credible_end(now, SESSION_LIFETIME)))
            .fetch_optional(pool)
            .await)?;
        Ok(row.map(|row| OpenSession {
            account: row.account.into(),
            last_used_at: row.last_used_at.map(|instant| instant.0),
        }))
    }

    pub(crate) async fn record_session_use(
        &self,
        secret_sha256: &str,
        now: OffsetDateTime,
    ) -> Result<(), Error> {
        const SQL: &str = "update sessions set last_used_at = $2 where secret_sha256 = $1";

        execute!(&self.db, |pool| sqlx::query(SQL)
            .bind(secret_sha256)
            .bind(Instant(now))
            .execute(pool))?;
        Ok(())
    }

    pub(crate) async fn delete_session(&self, secret_sha256: &str) -> Result<(), Error> {
        const SQL: &str = "delete from sessions where secret_sha256 = $1";

        execute!(&self.db, |pool| sqlx::query(SQL)
            .bind(secret_sha256)
            .execute(pool))?;
        Ok(())
    }
}

/// Stores a session, and resets the count of sign-in attempts for the account's login.
pub(super) async fn insert_session(
    tx: &mut Tx,
    account: &Account,
    session: &NewSession,
) -> Result<(), Error> {
    const INSERT: &str = "insert into sessions (secret_sha256, account_id, expires_at, last_used_at) values ($1, $2, $3, $4)";

    execute!(&mut *tx, |connection| sqlx::query(INSERT)
        .bind(&session.secret_sha256)
        .bind(account.id)
        .bind(Instant(session.expires_at))
        .bind(Instant(session.started_at))
        .execute(&mut **connection))?;

    execute!(&mut *tx, |connection| sqlx::query(DELETE_ATTEMPTS)
        .bind(hash_secret(&account.login))
        .execute(&mut **connection))?;
    Ok(())
}

pub(super) async fn delete_sessions_of(tx: &mut Tx, account: &Account) -> Result<(), Error> {
    const SQL: &str = "delete from sessions where account_id = $1";

    execute!(&mut *tx, |connection| sqlx::query(SQL)
        .bind(account.id)
        .execute(&mut **connection))?;
    Ok(())
}

#[cfg(test)]
mod tests {
    use tongguan_storage::Database;
    use tongguan_testkit::noon;

    use super::*;

    tongguan_testkit::on_every_database! { crate::migrations();
        attempts_under_a_clock_that_was_ahead_lock_nobody_out,
    }

    async fn attempts_under_a_clock_that_was_ahead_lock_nobody_out(db: Database) {
        let store = AccountStore::new(db);
        store
            .record_sign_in_attempt("li.wei", noon() + time::Duration::days(365))
            .await
            .unwrap();

        let count = store
            .record_sign_in_attempt("li.wei", noon())
            .await
            .unwrap();

        assert_eq!(
            (count.attempts, count.expires_at.0),
            (1, noon() + ATTEMPT_WINDOW)
        );
    }
}
