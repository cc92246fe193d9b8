//! Events of cases, in commit order.

use std::collections::HashMap;

use tongguan_storage::{self as storage, Instant, Result, build_query, outbox};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::{STREAM, Store};

/// One line of a case's history.
#[derive(Debug, Clone, sqlx::FromRow)]
pub(crate) struct EventRow {
    pub(crate) case_id: Uuid,
    pub(crate) version: i64,
    pub(crate) kind: String,
    pub(crate) state: String,
    pub(crate) actor: String,
    pub(crate) reason: String,
    pub(crate) recorded_at: Instant,
    pub(crate) exporter: String,
    /// The certificate concerned; empty if there is none.
    #[sqlx(default)]
    pub(crate) certificate: String,
    /// The caller's own reference for the case; empty if there is none.
    #[sqlx(default)]
    pub(crate) reference: String,
}

/// The case and the version of the audit line behind an event. If the event does not name the case, its id is the case's id plus
/// the version.
pub(super) fn audit_line(
    event: Uuid,
    case: &str,
    payload: &serde_json::Value,
) -> Result<(Uuid, i64)> {
    let version = payload.get("version").unwrap_or(payload);
    let version = version.as_u64().unwrap_or_default();
    let case = match case {
        "" => Uuid::from_u128(event.as_u128().wrapping_sub(version.into())),
        named => Uuid::try_parse(named)
            .map_err(|error| storage::Error::corrupt("outbox.aggregate", error))?,
    };
    Ok((case, version as i64))
}

impl Store {
    /// Returns events of all cases after a sequence number, each with its own number.
    pub(crate) async fn stream(
        &self,
        tenant: &Tenant,
        after: i64,
        limit: u32,
    ) -> Result<Vec<(i64, EventRow)>> {
        const READ: &str = "select e.case_id, e.version, e.kind, e.state, e.actor, e.reason, e.recorded_at, c.exporter, \
                            coalesce(c.body ->> 'reference', '') as reference \
                            from case_events e join cases c on c.tenant_id = e.tenant_id and c.id = e.case_id \
                            where (e.tenant_id, e.case_id, e.version) in (";
        let stored = outbox::after(&self.db, tenant, STREAM, after, limit).await?;
        let mut keys = Vec::with_capacity(stored.len());
        for event in &stored {
            // Events for an authority name the case as `tenant/id`, because the case belongs to another tenant.
            let (owner, case) = (event.aggregate.split_once('/'))
                .unwrap_or((tenant.as_str(), event.aggregate.as_str()));
            let (id, version) = audit_line(event.id, case, &event.payload)?;
            keys.push((owner, id, version));
        }
        let mut rows: HashMap<(Uuid, i64), EventRow> = HashMap::with_capacity(keys.len());
        for chunk in storage::chunks(&keys) {
            let found: Vec<EventRow> = build_query!(
                &self.db,
                READ,
                |query| {
                    query.push_values(chunk, |mut row, (owner, id, version)| {
                        row.push_bind(*owner).push_bind(*id).push_bind(*version);
                    });
                    query.push(")");
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;
            rows.extend(
                found
                    .into_iter()
                    .map(|row| ((row.case_id, row.version), row)),
            );
        }
        stored
            .iter()
            .zip(&keys)
            .map(|(event, (_, id, version))| {
                let lost = || storage::Error::corrupt("case_events", "an event without its line");
                let mut row = rows.remove(&(*id, *version)).ok_or_else(lost)?;
                let text = |name: &str| event.payload[name].as_str().unwrap_or_default();
                text("certificate").clone_into(&mut row.certificate);
                // Only events of the compact format lack the reference, and only its cases show it to queries.
                if !event.aggregate.is_empty() {
                    text("reference").clone_into(&mut row.reference);
                }
                // A foreign office that only subscribed does not learn who in China acted, and why.
                if event.payload["abroad"] == true {
                    row.actor.clear();
                    row.reason.clear();
                    row.reference.clear();
                }
                Ok((event.seq, row))
            })
            .collect()
    }
}
