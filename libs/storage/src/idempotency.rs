//! Idempotency: the same key and body get the same answer, byte for byte, for the life of the resource.

use aws_lc_rs::digest::{SHA256, digest};
use serde::Serialize;
use serde::de::DeserializeOwned;
use time::OffsetDateTime;
use tongguan_vocabulary::{ReplayFlag, Tenant};

use crate::packed::unpack;
use crate::{
    Database, Dictionary, Error, Instant, PACKED_PLACEHOLDER, Result, Tx, execute, fault_injection,
    on,
};

mod many;

/// One request with its idempotency key. An empty key means that the request is not idempotent.
#[derive(Debug, Clone)]
pub struct IdempotentRequest {
    tenant: Tenant,
    method: &'static str,
    key: String,
    hash: Vec<u8>,
    at: OffsetDateTime,
    /// The flag of the call that sent this request.
    replay_flag: Option<ReplayFlag>,
}

/// Minimum length in bytes of an answer that is packed; a shorter one would not shrink.
const MIN_PACKED_BYTES: usize = 200;

/// Converts a response into the values of the columns `response` and `packed`. Only a long response is compressed.
fn encode_response(response: &str) -> Result<(&str, Option<Vec<u8>>)> {
    if response.len() < MIN_PACKED_BYTES {
        return Ok((response, None));
    }
    let packed = crate::packed::pack(Dictionary::General, response.as_bytes())?;
    Ok((PACKED_PLACEHOLDER, Some(packed)))
}

const READ_STORED: &str = "select key, hash, response, packed from idempotency where tenant_id = $1 and method = $2 and key = $3";

impl IdempotentRequest {
    /// Identifies a request by its tenant, method, `request_id` and canonical bytes (without the key).
    pub fn new(
        tenant: &Tenant,
        method: &'static str,
        request_id: &str,
        canonical_request: &[u8],
        at: OffsetDateTime,
    ) -> Self {
        Self {
            tenant: tenant.clone(),
            method,
            key: request_id.to_owned(),
            hash: digest(&SHA256, canonical_request).as_ref().to_vec(),
            at,
            replay_flag: ReplayFlag::current(),
        }
    }

    /// Tenant, method and key; `None` if the request is not idempotent.
    pub fn key(&self) -> Option<(&str, &'static str, &str)> {
        let has_key = !self.key.is_empty();
        has_key.then(|| (self.tenant.as_str(), self.method, self.key.as_str()))
    }

    /// Claims the key in `tx`, or returns the answer of the first request with this key.
    ///
    /// A concurrent request with the same key waits here until the first commits or fails.
    pub async fn replay<T: DeserializeOwned>(&self, tx: &mut Tx) -> Result<Option<T>> {
        if self.key.is_empty() || self.try_insert_key(tx, "").await? {
            return Ok(None);
        }
        self.read_stored_response(tx).await.map(Some)
    }

    /// Stores this request's idempotency key together with `answer`, before the work is done in the same transaction. Returns
    /// `None` if the request is new or has no key, and the stored answer if it is a repeat.
    pub async fn claim<T>(&self, tx: &mut Tx, answer: &T) -> Result<Option<T>>
    where
        T: Serialize + DeserializeOwned,
    {
        if self.key.is_empty()
            || self
                .try_insert_key(tx, &serialise_response(answer)?)
                .await?
        {
            return Ok(None);
        }
        self.read_stored_response(tx).await.map(Some)
    }

    /// Deletes the idempotency key that this transaction has just stored. Used when the request is refused, so that it can be
    /// sent again with the same key.
    pub async fn release_key(&self, tx: &mut Tx) -> Result<()> {
        if self.key.is_empty() {
            return Ok(());
        }

        const DELETE_KEY: &str =
            "delete from idempotency where tenant_id = $1 and method = $2 and key = $3";
        execute!(&mut *tx, |connection| sqlx::query(DELETE_KEY)
            .bind(self.tenant.as_str())
            .bind(self.method)
            .bind(&self.key)
            .execute(&mut **connection))?;
        Ok(())
    }

    /// Inserts the idempotency key with a response, unless the key exists. Returns true if it was inserted.
    async fn try_insert_key(&self, tx: &mut Tx, response: &str) -> Result<bool> {
        const CLAIM: &str = "insert into idempotency (tenant_id, method, key, hash, response, packed, created_at) \
                             values ($1, $2, $3, $4, $5, $6, $7) on conflict (tenant_id, method, key) do nothing";
        // A deliberate bug that only test builds can switch on.
        if fault_injection::is_enabled("forgotten-request") {
            return Ok(true);
        }

        let (text, packed) = encode_response(response)?;
        let claimed = execute!(&mut *tx, |connection| sqlx::query(CLAIM)
            .bind(self.tenant.as_str())
            .bind(self.method)
            .bind(&self.key)
            .bind(&self.hash)
            .bind(text)
            .bind(packed.as_deref())
            .bind(Instant(self.at))
            .execute(&mut **connection))?;
        Ok(claimed == 1)
    }

    /// Reads the response of the first request with this key. Fails if that request had another content.
    async fn read_stored_response<T: DeserializeOwned>(&self, tx: &mut Tx) -> Result<T> {
        let stored: StoredResponse = on!(&mut *tx, |connection| sqlx::query_as(READ_STORED)
            .bind(self.tenant.as_str())
            .bind(self.method)
            .bind(&self.key)
            .fetch_one(&mut **connection)
            .await)?;
        decode_response_if_same_request(self, &stored)
    }

    /// The answer that [`Self::save_answer`] stored. Fails if the key was used for another request.
    pub async fn find_answer<T: DeserializeOwned>(&self, database: &Database) -> Result<Option<T>> {
        if self.key.is_empty() {
            return Ok(None);
        }
        let stored: Option<StoredResponse> = on!(database, |pool| sqlx::query_as(READ_STORED)
            .bind(self.tenant.as_str())
            .bind(self.method)
            .bind(&self.key)
            .fetch_optional(pool)
            .await)?;
        stored
            .map(|stored| decode_response_if_same_request(self, &stored))
            .transpose()
    }

    /// Stores the answer of work that takes several transactions. `merge` gets the answer that is stored already, if there is one.
    pub async fn save_answer<T>(
        &self,
        database: &Database,
        merge: impl Fn(Option<T>) -> T + Sync,
    ) -> Result<T>
    where
        T: Serialize + DeserializeOwned + Send + Sync,
    {
        if self.key.is_empty() {
            return Ok(merge(None));
        }
        crate::transaction!(database, |tx| {
            let answer = merge(self.replay(tx).await?);
            self.store_response(tx, &answer).await.map(|()| answer)
        })
    }

    /// Returns the committed answer of the request with this key, whatever its content was. `None` if there is no such request.
    pub async fn find_response<T: DeserializeOwned>(
        database: &Database,
        tenant: &Tenant,
        method: &str,
        key: &str,
    ) -> Result<Option<T>> {
        const READ: &str = "select response, packed from idempotency where tenant_id = $1 and method = $2 and key = $3";
        let stored: Option<(String, Option<Vec<u8>>)> = on!(database, |pool| sqlx::query_as(READ)
            .bind(tenant.as_str())
            .bind(method)
            .bind(key)
            .fetch_optional(pool)
            .await)?;

        stored
            .map(|(text, packed)| decode_response(&text, packed.as_deref()))
            .transpose()
    }

    /// Stores the answer in the transaction that made it.
    pub async fn store_response<T: Serialize>(&self, tx: &mut Tx, answer: &T) -> Result<()> {
        if self.key.is_empty() {
            return Ok(());
        }

        let response = serialise_response(answer)?;
        let (text, packed) = encode_response(&response)?;
        const STORE: &str = "update idempotency set response = $4, packed = $5 where tenant_id = $1 and method = $2 and key = $3";
        execute!(&mut *tx, |connection| sqlx::query(STORE)
            .bind(self.tenant.as_str())
            .bind(self.method)
            .bind(&self.key)
            .bind(text)
            .bind(packed.as_deref())
            .execute(&mut **connection))?;
        Ok(())
    }
}

/// A row of the table `idempotency`.
#[derive(sqlx::FromRow)]
struct StoredResponse {
    key: String,
    /// The hash of the request.
    hash: Vec<u8>,
    response: String,
    packed: Option<Vec<u8>>,
}

/// Returns the stored response. Fails if the key was used for another request.
fn decode_response_if_same_request<T: DeserializeOwned>(
    request: &IdempotentRequest,
    stored: &StoredResponse,
) -> Result<T> {
    // Test builds can skip this comparison on purpose, to show that the crash tests notice it.
    if stored.hash != request.hash && !fault_injection::is_enabled("any-body") {
        return Err(Error::KeyReused);
    }

    if let Some(flag) = &request.replay_flag {
        flag.raise();
    }
    decode_response(&stored.response, stored.packed.as_deref())
}

/// Decodes an answer from the column that holds it.
fn decode_response<T: DeserializeOwned>(text: &str, packed: Option<&[u8]>) -> Result<T> {
    let answer = match packed {
        Some(packed) => serde_json::from_slice(&unpack(packed)?),
        None => serde_json::from_str(text),
    };
    answer.map_err(|error| Error::corrupt("idempotency.response", error))
}

fn serialise_response<T: Serialize>(answer: &T) -> Result<String> {
    serde_json::to_string(answer).map_err(|error| Error::corrupt("idempotency.response", error))
}
