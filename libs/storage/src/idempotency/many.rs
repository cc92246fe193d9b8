//! Idempotency of many requests at once, with many keys per statement.

use std::collections::{BTreeMap, HashMap, HashSet};

use serde::Serialize;
use serde::de::DeserializeOwned;

use super::{
    IdempotentRequest, StoredResponse, decode_response_if_same_request, serialise_response,
};
use crate::{Database, Error, Instant, Result, Tx, build_query, chunks, push_list};

impl IdempotentRequest {
    /// Claims the idempotency keys of many requests in `tx`, and stores each one's response in advance; no two keys may be
    /// equal.
    ///
    /// Returns for each request `None` if its key was new, the earlier response if the request is a repeat, or an error if its
    /// key was used for another request.
    pub async fn claim_all<T>(tx: &mut Tx, claims: &[(&Self, T)]) -> Result<Vec<Result<Option<T>>>>
    where
        T: Serialize + DeserializeOwned,
    {
        const CLAIM: &str =
            "insert into idempotency (tenant_id, method, key, hash, response, packed, created_at) ";

        let mut rows = Vec::with_capacity(claims.len());
        for (request, answer) in claims {
            if let Some(full_key) = request.key() {
                let response = serialise_response(answer)?;
                let (text, packed) = super::encode_response(&response)?;
                rows.push((full_key, *request, text.to_owned(), packed));
            }
        }
        // Sorted in the order of the index, so that two writers never wait for each other.
        rows.sort_unstable_by_key(|(full_key, ..)| *full_key);

        let mut claimed: HashSet<(String, String, String)> = HashSet::with_capacity(rows.len());
        for chunk in chunks(&rows) {
            let newly_claimed: Vec<(String, String, String)> = build_query!(
                &mut *tx,
                CLAIM,
                |query| {
                    query.push_values(chunk, |mut row, (full_key, request, text, packed)| {
                        let (tenant, method, key) = *full_key;
                        row.push_bind(tenant)
                            .push_bind(method)
                            .push_bind(key)
                            .push_bind(request.hash.as_slice())
                            .push_bind(text.as_str())
                            .push_bind(packed.as_deref())
                            .push_bind(Instant(request.at));
                    });
                    query.push(" on conflict (tenant_id, method, key) do nothing returning tenant_id, method, key");
                },
                |connection| query.build_query_as().fetch_all(&mut **connection).await
            )?;
            claimed.extend(newly_claimed);
        }

        let mut answers = Vec::with_capacity(claims.len());
        for (request, _) in claims {
            // A request without an idempotency key always counts as new.
            let newly_claimed = request.key().is_none_or(|(tenant, method, key)| {
                claimed.contains(&(tenant.to_owned(), method.to_owned(), key.to_owned()))
            });
            if newly_claimed {
                answers.push(Ok(None));
                continue;
            }
            // A reused key fails only its own request. Any other error fails the whole batch.
            answers.push(match request.read_stored_response(tx).await {
                Err(error) if !matches!(error, Error::KeyReused) => return Err(error),
                answered => answered.map(Some),
            });
        }
        Ok(answers)
    }

    /// Returns the committed answers of earlier requests with these keys, without claiming any key. `None` for a request whose
    /// key is new.
    pub async fn find_responses<T: DeserializeOwned>(
        database: &Database,
        requests: &[&Self],
    ) -> Result<Vec<Option<Result<T>>>> {
        // Group the keys by tenant and method, so that one query reads many of them.
        let mut keys_by_method: BTreeMap<_, Vec<&str>> = BTreeMap::new();
        for (tenant, method, key) in requests.iter().filter_map(|request| request.key()) {
            keys_by_method
                .entry((tenant, method))
                .or_default()
                .push(key);
        }

        let mut stored_by_method: HashMap<_, HashMap<String, StoredResponse>> = HashMap::new();
        for ((tenant, method), keys) in keys_by_method {
            let stored_by_key = stored_by_method.entry((tenant, method)).or_default();
            for chunk in chunks(&keys) {
                let rows: Vec<StoredResponse> = build_query!(
                    database,
                    "select key, hash, response, packed from idempotency where tenant_id = ",
                    |query| {
                        query.push_bind(tenant).push(" and method = ");
                        query.push_bind(method).push(" and key in (");
                        push_list(&mut query, chunk.iter().copied());
                    },
                    |pool| query.build_query_as().fetch_all(pool).await
                )?;
                stored_by_key.extend(rows.into_iter().map(|row| (row.key.clone(), row)));
            }
        }

        // Match the stored rows to the requests, in the order of the requests.
        let find_response = |request: &&Self| {
            let (tenant, method, key) = request.key()?;
            let stored = stored_by_method.get(&(tenant, method))?.get(key)?;
            Some(decode_response_if_same_request(request, stored))
        };
        Ok(requests.iter().map(find_response).collect())
    }
}
