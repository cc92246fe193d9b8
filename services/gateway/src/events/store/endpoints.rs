//! SQL of webhook endpoints and their signing keys.

use sqlx::types::Json;
use time::OffsetDateTime;
use tongguan_storage::{self as storage, IdempotentRequest, Instant, Tx, execute, on, transaction};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::EventStore;
use crate::Error;
use crate::events::domain::{
    Endpoint, EndpointState, EventReader, KeyRotation, MAX_ENDPOINTS, SignatureScheme, SigningKey,
};
use crate::store::parse_tenant;

/// Selects endpoints; the argument adds the table and the conditions.
macro_rules! select_endpoints {
    ($from:literal) => {
        concat!(
            "select id, url, kind_prefixes, note, state, sees_vins, signatures, signing_keys, delivered_through,
                 failing_since, not_before, created_at, coalesce(exporter, '') as exporter, owner_kind, created_by ",
            $from
        )
    };
}

/// The result of encrypting all signing keys under a new key.
pub(crate) struct ReencryptionCounts {
    pub(crate) changed_endpoints: u64,
    /// Active keys that no configured key decrypts.
    pub(crate) unreadable_keys: u64,
}

#[derive(sqlx::FromRow)]
struct EndpointRow {
    id: Uuid,
    url: String,
    kind_prefixes: Json<Vec<String>>,
    note: String,
    state: String,
    sees_vins: bool,
    signatures: Json<Vec<SignatureScheme>>,
    signing_keys: Json<Vec<SigningKey>>,
    delivered_through: i64,
    failing_since: Option<Instant>,
    not_before: Option<Instant>,
    created_at: Instant,
    exporter: String,
    owner_kind: Option<String>,
    created_by: String,
}

impl TryFrom<EndpointRow> for Endpoint {
    type Error = storage::Error;

    fn try_from(row: EndpointRow) -> Result<Self, storage::Error> {
        let state = EndpointState::from_name(&row.state)
            .ok_or_else(|| storage::Error::corrupt("webhook_endpoints.state", &row.state))?;
        // Earlier versions stored the prefixes with the spaces around them.
        let Json(stored_prefixes) = row.kind_prefixes;
        let prefixes = stored_prefixes
            .iter()
            .map(|prefix| prefix.trim().to_owned());

        Ok(Self {
            id: row.id,
            url: row.url,
            kind_prefixes: prefixes.collect(),
            note: row.note,
            state,
            sees_vins: row.sees_vins,
            signatures: row.signatures.0,
            keys: row.signing_keys.0,
            delivered_through: row.delivered_through as u64,
            failing_since: row.failing_since.map(|at| at.0),
            not_before: row.not_before.map(|at| at.0),
            created: row.created_at.0,
            owner: EventReader::from_stored_columns(row.owner_kind.as_deref(), row.exporter),
            created_by: row.created_by,
        })
    }
}

impl EventStore {
    /// Stores a new endpoint. A repeated request returns the endpoint of the first one.
    pub(crate) async fn create_endpoint(
        &self,
        request: &IdempotentRequest,
        tenant: &Tenant,
        endpoint: &Endpoint,
    ) -> Result<Endpoint, Error> {
        const COUNT: &str =
            "select count(id) from webhook_endpoints where tenant_id = $1 and state <> 'deleted'";
        const INSERT: &str = "insert into webhook_endpoints (tenant_id, id, url, kind_prefixes, note, state, sees_vins,
                signing_keys, delivered_through, failing_since, created_at, exporter, signatures, owner_kind, created_by)
            values ($1, $2, $3, $4, $5, $6, $7, $8, 0, null, $9, $10, $11, $12, $13)";

        transaction!(self.db, Error, |tx| {
            // Only the id is stored as the answer, because signing keys must not be copied there.
            if let Some(id) = request.replay::<Uuid>(tx).await? {
                return lock_endpoint(tx, tenant, id).await;
            }

            let count: i64 = on!(&mut *tx, |connection| sqlx::query_scalar(COUNT)
                .bind(tenant.as_str())
                .fetch_one(&mut **connection)
                .await)?;
            if count as usize >= MAX_ENDPOINTS {
                return Err(Error::TooManyEndpoints);
            }

            execute!(&mut *tx, |connection| sqlx::query(INSERT)
                .bind(tenant.as_str())
                .bind(endpoint.id)
                .bind(&endpoint.url)
                .bind(Json(&endpoint.kind_prefixes))
                .bind(&endpoint.note)
                .bind(endpoint.state.as_str())
                .bind(endpoint.sees_vins)
                .bind(Json(&endpoint.keys))
                .bind(Instant(endpoint.created))
                .bind(endpoint.owner.party_credit_code())
                .bind(Json(&endpoint.signatures))
                .bind(endpoint.owner.kind_name())
                .bind(&endpoint.created_by)
                .execute(&mut **connection))?;
            request.store_response(tx, &endpoint.id).await?;
            Ok(endpoint.clone())
        })
    }

    /// Returns the webhook endpoints that the reader may see, oldest first, after the id `after`. The tenant's own staff (an
    /// empty credit code) see all; a party sees its own. Endpoints whose owner an older version did not record are visible to
    /// every party that could have created them.
    pub(crate) async fn list_endpoints(
        &self,
        tenant: &Tenant,
        reader: &EventReader,
        after: Option<Uuid>,
        limit: u32,
    ) -> Result<Vec<Endpoint>, Error> {
        const SQL: &str = select_endpoints!(
            "from webhook_endpoints
             where tenant_id = $1
               and id > $2
               and state <> 'deleted'
                and ($4 = ''
                    or exporter = $4
                    or ($5 <> 'guest' and exporter is null)
                    or ($5 = 'agent' and exporter = '' and owner_kind is null))
             order by id
             limit $3"
        );

        let rows: Vec<EndpointRow> = on!(&self.db, |pool| sqlx::query_as(SQL)
            .bind(tenant.as_str())
            .bind(after.unwrap_or_default())
            .bind(i64::from(limit))
            .bind(reader.party_credit_code())
            .bind(reader.kind_name())
            .fetch_all(pool)
            .await)?;
        Ok(rows
            .into_iter()
            .map(Endpoint::try_from)
            .collect::<Result<_, _>>()?)
    }

    /// Returns an endpoint that is not deleted.
    pub(crate) async fn get_endpoint(&self, tenant: &Tenant, id: Uuid) -> Result<Endpoint, Error> {
        const SQL: &str = select_endpoints!(
            "from webhook_endpoints where tenant_id = $1 and id = $2 and state <> 'deleted'"
        );

        let row: Option<EndpointRow> = on!(&self.db, |pool| sqlx::query_as(SQL)
            .bind(tenant.as_str())
            .bind(id)
            .fetch_optional(pool)
            .await)?;
        let row = row.ok_or(Error::EndpointNotFound(id))?;
        Ok(row.try_into()?)
    }

    /// True if the reader may see a webhook endpoint, given by its own id or by that of one of its deliveries. The tenant's own
    /// staff (an empty credit code) see all; a party sees its own, and those from older versions that recorded no owner.
    /// Deleted endpoints count too.
    pub(crate) async fn is_endpoint_visible(
        &self,
        tenant: &Tenant,
        reader: &EventReader,
        endpoint_or_delivery_id: Uuid,
    ) -> Result<bool, Error> {
        const SQL: &str = "select id
            from webhook_endpoints
            where tenant_id = $1
              and (id = $2 or id = (select endpoint_id from webhook_deliveries where tenant_id = $1 and id = $2))
                and ($3 = ''
                    or exporter = $3
                    or ($4 <> 'guest' and exporter is null)
                    or ($4 = 'agent' and exporter = '' and owner_kind is null))";

        let visible: Option<Uuid> = on!(&self.db, |pool| sqlx::query_scalar(SQL)
            .bind(tenant.as_str())
            .bind(endpoint_or_delivery_id)
            .bind(reader.party_credit_code())
            .bind(reader.kind_name())
            .fetch_optional(pool)
            .await)?;
        Ok(visible.is_some())
    }

    /// Returns the signing keys of all tenants' endpoints, for the start of the process only.
    pub(crate) async fn list_signing_keys_by_endpoint(
        &self,
    ) -> Result<Vec<(Uuid, Vec<SigningKey>)>, Error> {
        const SQL: &str = "select id, signing_keys from webhook_endpoints where state <> 'deleted'";

        let rows: Vec<(Uuid, Json<Vec<SigningKey>>)> =
            on!(&self.db, |pool| sqlx::query_as(SQL).fetch_all(pool).await)?;
        Ok(rows.into_iter().map(|(id, keys)| (id, keys.0)).collect())
    }

    /// Passes each private signing key with its endpoint's id to `reencrypt`, and stores the new ciphertext if it returns one.
    /// A key for which it fails stays unchanged, and counts as unreadable unless it has expired.
    pub(crate) async fn reencrypt_signing_keys(
        &self,
        now: OffsetDateTime,
        reencrypt: impl Fn(Uuid, &str) -> Result<Option<String>, storage::Error> + Send + Sync,
    ) -> Result<ReencryptionCounts, Error> {
        const SQL: &str = "select tenant_id, id from webhook_endpoints where state <> 'deleted'";

        let rows: Vec<(String, Uuid)> =
            on!(&self.db, |pool| sqlx::query_as(SQL).fetch_all(pool).await)?;

        let mut changed_endpoints = 0;
        let mut unreadable_keys = 0;
        for (tenant, id) in rows {
            let tenant = parse_tenant("webhook_endpoints.tenant_id", &tenant)?;
            let outcome: Result<(bool, u64), Error> = transaction!(self.db, Error, |tx| {
                let mut endpoint = lock_endpoint(tx, &tenant, id).await?;
                let mut changed = false;
                let mut failed = 0;
                for key in &mut endpoint.keys {
                    match reencrypt(id, &key.private) {
                        Ok(Some(reencrypted)) => {
                            key.private = reencrypted;
                            changed = true;
                        }
                        Err(_) if key.is_active_at(now) => failed += 1,
                        Ok(None) | Err(_) => {}
                    }
                }

                if changed {
                    update_endpoint(tx, &tenant, &endpoint).await?;
                }
                Ok((changed, failed))
            });

            let (changed, failed) = outcome?;
            changed_endpoints += u64::from(changed);
            unreadable_keys += failed;
        }

        Ok(ReencryptionCounts {
            changed_endpoints,
            unreadable_keys,
        })
    }

    /// Deletes an endpoint and dead-letters its waiting messages. A repeated call returns the same.
    pub(crate) async fn delete_endpoint(
        &self,
        tenant: &Tenant,
        id: Uuid,
    ) -> Result<Endpoint, Error> {
        transaction!(self.db, Error, |tx| {
            let mut endpoint = lock_endpoint(tx, tenant, id).await?;
            endpoint.state = EndpointState::Deleted;
            // The private halves are no longer needed.
            endpoint.keys.clear();

            dead_letter_pending_deliveries(tx, tenant, id, "the endpoint was deleted").await?;
            update_endpoint(tx, tenant, &endpoint).await?;
            Ok(endpoint)
        })
    }

    /// Adds a new signing key in first place.
    pub(crate) async fn rotate_signing_key(
        &self,
        request: &IdempotentRequest,
        tenant: &Tenant,
        new_key: &SigningKey,
        rotation: &KeyRotation,
        now: OffsetDateTime,
    ) -> Result<Endpoint, Error> {
        let id = rotation.endpoint;
        transaction!(self.db, Error, |tx| {
            let replayed = request.replay::<Uuid>(tx).await?;
            let mut endpoint = lock_endpoint(tx, tenant, id).await?;
            if endpoint.state == EndpointState::Deleted {
                return Err(Error::EndpointNotFound(id));
            }

            if replayed.is_none() {
                endpoint.rotate_keys(new_key.clone(), rotation, now);
                update_endpoint(tx, tenant, &endpoint).await?;
                request.store_response(tx, &id).await?;
            }
            Ok(endpoint)
        })
    }
}

/// Stops the endpoints of `owner` that one of these subjects created. Their messages are kept, so that a colleague can take
/// an endpoint over and lose nothing. An empty `owner` stands for the whole tenant.
pub(crate) async fn stop_endpoints_created_by(
    tx: &mut Tx,
    tenant: &Tenant,
    owner: &str,
    creators: &[String],
) -> Result<(), Error> {
    const REASON: &str = "the account that created the endpoint was removed, reset or lost a role";

    for listed in list_active_endpoints(tx, tenant).await? {
        let is_owners = owner.is_empty() || listed.owner.party_credit_code() == owner;
        if !is_owners || !creators.contains(&listed.created_by) {
            continue;
        }

        let mut endpoint = lock_endpoint(tx, tenant, listed.id).await?;
        if endpoint.state == EndpointState::Active {
            endpoint.state = EndpointState::Failing;
            update_endpoint(tx, tenant, &endpoint).await?;
        }
        dead_letter_pending_deliveries(tx, tenant, endpoint.id, REASON).await?;
    }
    Ok(())
}

/// Returns the tenant's endpoints, in the transaction that stores the events.
pub(super) async fn list_active_endpoints(
    tx: &mut Tx,
    tenant: &Tenant,
) -> Result<Vec<Endpoint>, storage::Error> {
    const SQL: &str = select_endpoints!(
        "from webhook_endpoints where tenant_id = $1 and state <> 'deleted' order by id"
    );

    let rows: Vec<EndpointRow> = on!(&mut *tx, |connection| sqlx::query_as(SQL)
        .bind(tenant.as_str())
        .fetch_all(&mut **connection)
        .await)?;
    rows.into_iter().map(Endpoint::try_from).collect()
}

/// Reads an endpoint, deleted or not, and locks its row.
pub(super) async fn lock_endpoint(
    tx: &mut Tx,
    tenant: &Tenant,
    id: Uuid,
) -> Result<Endpoint, Error> {
    const LOCK: &str =
        "update webhook_endpoints set state = state where tenant_id = $1 and id = $2";

    update_and_read_endpoint(LOCK, tx, tenant, id).await
}

/// Runs an `update` on an endpoint's row, and reads the row. In SQLite and PostgreSQL alike, the update locks it for the
/// transaction.
async fn update_and_read_endpoint(
    update_sql: &'static str,
    tx: &mut Tx,
    tenant: &Tenant,
    id: Uuid,
) -> Result<Endpoint, Error> {
    const READ: &str = select_endpoints!("from webhook_endpoints where tenant_id = $1 and id = $2");

    execute!(&mut *tx, |connection| sqlx::query(update_sql)
        .bind(tenant.as_str())
        .bind(id)
        .execute(&mut **connection))?;

    let row: Option<EndpointRow> = on!(&mut *tx, |connection| sqlx::query_as(READ)
        .bind(tenant.as_str())
        .bind(id)
        .fetch_optional(&mut **connection)
        .await)?;
    let row = row.ok_or(Error::EndpointNotFound(id))?;
    Ok(row.try_into()?)
}

/// Locks an endpoint and ends its pause, so that a message that a person requests is sent at once. That message can start a
/// stopped endpoint again, so its sender answers for such an endpoint from now on.
pub(super) async fn prepare_endpoint_for_sender(
    tx: &mut Tx,
    tenant: &Tenant,
    id: Uuid,
    sender: &str,
) -> Result<Endpoint, Error> {
    const SQL: &str =
        "update webhook_endpoints set not_before = null where tenant_id = $1 and id = $2";

    let mut endpoint = update_and_read_endpoint(SQL, tx, tenant, id).await?;
    if endpoint.state == EndpointState::Failing {
        sender.clone_into(&mut endpoint.created_by);
        update_endpoint(tx, tenant, &endpoint).await?;
    }
    Ok(endpoint)
}

/// Stores the parts of an endpoint that can change: its state, its keys, its delivery progress and its creator.
pub(super) async fn update_endpoint(
    tx: &mut Tx,
    tenant: &Tenant,
    endpoint: &Endpoint,
) -> Result<(), storage::Error> {
    const SQL: &str = "update webhook_endpoints
        set state = $3, signing_keys = $4, delivered_through = $5, failing_since = $6, not_before = $7,
            signatures = $8, created_by = $9
        where tenant_id = $1 and id = $2";

    execute!(&mut *tx, |connection| sqlx::query(SQL)
        .bind(tenant.as_str())
        .bind(endpoint.id)
        .bind(endpoint.state.as_str())
        .bind(Json(&endpoint.keys))
        .bind(endpoint.delivered_through as i64)
        .bind(endpoint.failing_since.map(Instant))
        .bind(endpoint.not_before.map(Instant))
        .bind(Json(&endpoint.signatures))
        .bind(&endpoint.created_by)
        .execute(&mut **connection))?;
    Ok(())
}

/// Marks all waiting messages of an endpoint as dead.
pub(super) async fn dead_letter_pending_deliveries(
    tx: &mut Tx,
    tenant: &Tenant,
    id: Uuid,
    reason: &str,
) -> Result<(), storage::Error> {
    const SQL: &str = "update webhook_deliveries
        set state = 'dead', last_failure = $3
        where tenant_id = $1 and endpoint_id = $2 and state = 'pending'";

    execute!(&mut *tx, |connection| sqlx::query(SQL)
        .bind(tenant.as_str())
        .bind(id)
        .bind(reason)
        .execute(&mut **connection))?;
    Ok(())
}
