//! SQL of the sandbox: how far its clock is ahead, and its API keys.

use sqlx::types::Json;
use time::OffsetDateTime;
use tongguan_storage::{
    self as storage, Database, IdempotentRequest, Instant, Tx, execute, on, transaction,
};
use tongguan_vocabulary::{ClockOffset, Tenant};
use uuid::Uuid;

use crate::Error;
use crate::sandbox::domain::{ApiKey, MAX_ACTIVE_KEYS};
use crate::store::parse_tenant;

/// Selects API keys; the argument adds the table and the conditions.
macro_rules! select_keys {
    ($from:literal) => {
        concat!(
            "select tenant_id, id, label, roles, organisation, secret_sha256, created_at, created_by, revoked_at ",
            $from
        )
    };
}

#[derive(sqlx::FromRow)]
struct ApiKeyRow {
    tenant_id: String,
    id: Uuid,
    label: String,
    roles: Json<Vec<String>>,
    organisation: Option<String>,
    secret_sha256: String,
    created_at: Instant,
    created_by: String,
    revoked_at: Option<Instant>,
}

impl TryFrom<ApiKeyRow> for ApiKey {
    type Error = storage::Error;

    fn try_from(row: ApiKeyRow) -> Result<Self, storage::Error> {
        Ok(Self {
            tenant: parse_tenant("api_keys.tenant_id", &row.tenant_id)?,
            id: row.id,
            label: row.label,
            roles: row.roles.0,
            organisation: row.organisation,
            secret_sha256: row.secret_sha256,
            created: row.created_at.0,
            created_by: row.created_by,
            revoked: row.revoked_at.map(|at| at.0),
        })
    }
}

/// The tables of clocks and API keys.
#[derive(Clone)]
pub(crate) struct SandboxStore {
    db: Database,
}

impl SandboxStore {
    pub(crate) fn new(db: Database) -> Self {
        Self { db }
    }

    /// Returns every sandbox whose clock is ahead, at the start of a process and to learn of changes by other replicas.
    pub(crate) async fn list_clock_offsets(&self) -> Result<Vec<(Tenant, ClockOffset)>, Error> {
        const SQL: &str = "select tenant_id, ahead_micros from sandbox_clocks order by tenant_id";

        let rows: Vec<(String, i64)> =
            on!(&self.db, |pool| sqlx::query_as(SQL).fetch_all(pool).await)?;

        rows.into_iter()
            .map(|(name, micros)| {
                let tenant = parse_tenant("sandbox_clocks.tenant_id", &name)?;
                Ok((tenant, ClockOffset::from_micros(micros)))
            })
            .collect()
    }

    /// Stores how far a sandbox's clock is ahead; fails if that would move it back. Returns `None` for a new request, and for a
    /// repeated one the time that the first one set.
    pub(crate) async fn advance_clock(
        &self,
        request: &IdempotentRequest,
        tenant: &Tenant,
        clock_offset: ClockOffset,
        now: OffsetDateTime,
    ) -> Result<Option<OffsetDateTime>, Error> {
        const SQL: &str = "insert into sandbox_clocks (tenant_id, ahead_micros, set_at)
            values ($1, $2, $3)
            on conflict (tenant_id) do update set ahead_micros = excluded.ahead_micros, set_at = excluded.set_at
            where sandbox_clocks.ahead_micros <= excluded.ahead_micros";

        transaction!(self.db, Error, |tx| {
            let replayed = request.claim(tx, &(now + clock_offset.duration())).await?;
            if replayed.is_some() {
                return Ok(replayed);
            }

            let rows = execute!(&mut *tx, |connection| sqlx::query(SQL)
                .bind(tenant.as_str())
                .bind(clock_offset.micros())
                .bind(Instant(now))
                .execute(&mut **connection))?;
            if rows == 0 {
                return Err(Error::ClockWentBack);
            }
            Ok(None)
        })
    }

    /// Resets a sandbox's clock and revokes its keys in one transaction. Returns `None`, or for a repeated request the time of the
    /// first one.
    pub(crate) async fn reset_sandbox(
        &self,
        request: &IdempotentRequest,
        tenant: &Tenant,
        now: OffsetDateTime,
    ) -> Result<Option<OffsetDateTime>, Error> {
        const DELETE_CLOCK: &str = "delete from sandbox_clocks where tenant_id = $1";
        const REVOKE_KEYS: &str =
            "update api_keys set revoked_at = $2 where tenant_id = $1 and revoked_at is null";

        transaction!(self.db, Error, |tx| {
            let replayed = request.claim(tx, &now).await?;
            if replayed.is_some() {
                return Ok(replayed);
            }

            execute!(&mut *tx, |connection| sqlx::query(DELETE_CLOCK)
                .bind(tenant.as_str())
                .execute(&mut **connection))?;
            execute!(&mut *tx, |connection| sqlx::query(REVOKE_KEYS)
                .bind(tenant.as_str())
                .bind(Instant(now))
                .execute(&mut **connection))?;
            Ok(None)
        })
    }

    /// Stores a new key, unless the tenant has the maximum number of active keys. A repeated request returns the key of the first
    /// one.
    pub(crate) async fn create_api_key(
        &self,
        request: &IdempotentRequest,
        key: &ApiKey,
    ) -> Result<ApiKey, Error> {
        const COUNT: &str =
            "select count(id) from api_keys where tenant_id = $1 and revoked_at is null";
        const INSERT: &str = "insert into api_keys (tenant_id, id, label, roles, organisation, secret_sha256, created_at,
                created_by)
            values ($1, $2, $3, $4, $5, $6, $7, $8)";

        transaction!(self.db, Error, |tx| {
            if let Some(id) = request.replay::<Uuid>(tx).await? {
                return read_api_key(tx, &key.tenant, id).await;
            }

            let active_keys: i64 = on!(&mut *tx, |connection| sqlx::query_scalar(COUNT)
                .bind(key.tenant.as_str())
                .fetch_one(&mut **connection)
                .await)?;
            if active_keys as usize >= MAX_ACTIVE_KEYS {
                return Err(Error::TooManyKeys);
            }

            execute!(&mut *tx, |connection| sqlx::query(INSERT)
                .bind(key.tenant.as_str())
                .bind(key.id)
                .bind(&key.label)
                .bind(Json(&key.roles))
                .bind(&key.organisation)
                .bind(&key.secret_sha256)
                .bind(Instant(key.created))
                .bind(&key.created_by)
                .execute(&mut **connection))?;
            request.store_response(tx, &key.id).await?;
            Ok(key.clone())
        })
    }

    /// Returns the tenant's newest 100 keys, newest first.
    pub(crate) async fn list_api_keys(&self, tenant: &Tenant) -> Result<Vec<ApiKey>, Error> {
        const SQL: &str =
            select_keys!("from api_keys where tenant_id = $1 order by id desc limit 100");

        let rows: Vec<ApiKeyRow> = on!(&self.db, |pool| sqlx::query_as(SQL)
            .bind(tenant.as_str())
            .fetch_all(pool)
            .await)?;
        Ok(rows
            .into_iter()
            .map(ApiKey::try_from)
            .collect::<Result<_, _>>()?)
    }

    /// Revokes a key. A second call does not change the time of the first.
    pub(crate) async fn revoke_api_key(
        &self,
        tenant: &Tenant,
        id: Uuid,
        now: OffsetDateTime,
    ) -> Result<ApiKey, Error> {
        transaction!(self.db, Error, |tx| {
            mark_key_revoked(tx, tenant, id, now).await?;
            read_api_key(tx, tenant, id).await
        })
    }

    /// Returns a key by its id alone, because the key determines the tenant.
    pub(crate) async fn find_api_key(&self, id: Uuid) -> Result<Option<ApiKey>, Error> {
        const SQL: &str = select_keys!("from api_keys where id = $1");

        let row: Option<ApiKeyRow> = on!(&self.db, |pool| sqlx::query_as(SQL)
            .bind(id)
            .fetch_optional(pool)
            .await)?;
        Ok(row.map(ApiKey::try_from).transpose()?)
    }
}

/// Revokes the keys of an organisation that `creator` created, and those that were created with these keys. Returns the
/// subjects of them all.
pub(crate) async fn revoke_keys_created_by(
    tx: &mut Tx,
    tenant: &Tenant,
    organisation: Option<&str>,
    creator: &str,
    now: OffsetDateTime,
) -> Result<Vec<String>, Error> {
    // Ids begin with their time, so a key comes after the key that created it.
    const SQL: &str = select_keys!("from api_keys where tenant_id = $1 order by id");

    let rows: Vec<ApiKeyRow> = on!(&mut *tx, |connection| sqlx::query_as(SQL)
        .bind(tenant.as_str())
        .fetch_all(&mut **connection)
        .await)?;

    let mut subjects = Vec::new();
    for row in rows {
        let key = ApiKey::try_from(row)?;
        let is_creators = key.created_by == creator || subjects.contains(&key.created_by);
        if is_creators && key.organisation.as_deref() == organisation {
            mark_key_revoked(tx, tenant, key.id, now).await?;
            subjects.push(key.subject());
        }
    }
    Ok(subjects)
}

async fn mark_key_revoked(
    tx: &mut Tx,
    tenant: &Tenant,
    id: Uuid,
    now: OffsetDateTime,
) -> Result<(), Error> {
    const REVOKE: &str = "update api_keys
        set revoked_at = $3
        where tenant_id = $1 and id = $2 and revoked_at is null";

    execute!(&mut *tx, |connection| sqlx::query(REVOKE)
        .bind(tenant.as_str())
        .bind(id)
        .bind(Instant(now))
        .execute(&mut **connection))?;
    Ok(())
}

async fn read_api_key(tx: &mut Tx, tenant: &Tenant, id: Uuid) -> Result<ApiKey, Error> {
    const READ: &str = select_keys!("from api_keys where tenant_id = $1 and id = $2");

    let row: Option<ApiKeyRow> = on!(&mut *tx, |connection| sqlx::query_as(READ)
        .bind(tenant.as_str())
        .bind(id)
        .fetch_optional(&mut **connection)
        .await)?;
    Ok(row.ok_or(Error::KeyNotFound(id))?.try_into()?)
}
