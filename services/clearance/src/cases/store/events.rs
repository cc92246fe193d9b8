//! Events of cases, in commit order.

use std::collections::HashMap;

use tongguan_storage::{self as storage, Instant, Result, build_query, outbox};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::{CaseStore, STREAM};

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
    /// The agent who handles the case now; empty if there is none.
    pub(crate) agent: String,
    /// The certificate concerned; empty if there is none.
    #[sqlx(default)]
    pub(crate) certificate: String,
    /// The caller's own reference for the case; empty if there is none.
    #[sqlx(default)]
    pub(crate) reference: String,
}

impl EventRow {
    /// Adds the fields that only the outbox event has, and removes those that its reader may not see.
    fn apply_payload(&mut self, event: &outbox::StoredEvent) {
        let field = |name: &str| event.payload[name].as_str().unwrap_or_default();
        field("certificate").clone_into(&mut self.certificate);

        // Events of the compact format have no aggregate and no reference; the query read it from the case.
        if !event.aggregate.is_empty() {
            field("reference").clone_into(&mut self.reference);
        }

        // A foreign office that only subscribed does not learn who in China acted, and why.
        if event.payload["abroad"] == true {
            self.actor.clear();
            self.reason.clear();
            self.reference.clear();
            self.agent.clear();
        }
    }
}

/// The primary key of `case_events`.
struct AuditLineKey<'a> {
    owner: &'a str,
    case_id: Uuid,
    version: i64,
}

/// Finds the case id and version that identify the audit line behind an event. An event of the compact format has an empty
/// `case`; its id is the case's id plus the version, so the version is subtracted.
pub(crate) fn audit_line_key(
    event: Uuid,
    case: &str,
    payload: &serde_json::Value,
) -> Result<(Uuid, i64)> {
    // The payload is either an object with the version, or the bare version.
    let version = payload
        .get("version")
        .unwrap_or(payload)
        .as_u64()
        .unwrap_or_default();
    let case = match case {
        "" => Uuid::from_u128(event.as_u128().wrapping_sub(version.into())),
        named => Uuid::try_parse(named)
            .map_err(|error| storage::Error::corrupt("outbox.aggregate", error))?,
    };
    Ok((case, version as i64))
}

impl CaseStore {
    /// Returns events of all cases after a sequence number, each with its own number.
    pub(crate) async fn read_events(
        &self,
        tenant: &Tenant,
        after: i64,
        limit: u32,
    ) -> Result<Vec<(i64, EventRow)>> {
        const READ: &str = "
            select e.case_id, e.version, e.kind, e.state, e.actor, e.reason, e.recorded_at, c.exporter,
                   coalesce(c.body ->> 'agent', '') as agent, coalesce(c.body ->> 'reference', '') as reference
            from case_events e
            join cases c on c.tenant_id = e.tenant_id and c.id = e.case_id
            where (e.tenant_id, e.case_id, e.version) in (";

        let events = outbox::read_after(&self.db, tenant, STREAM, after, limit).await?;
        let mut keys = Vec::with_capacity(events.len());
        for event in &events {
            // Events for an authority name the case as `tenant/id`, because the case belongs to another tenant.
            let (owner, case) = event
                .aggregate
                .split_once('/')
                .unwrap_or((tenant.as_str(), event.aggregate.as_str()));
            let (case_id, version) = audit_line_key(event.id, case, &event.payload)?;
            keys.push(AuditLineKey {
                owner,
                case_id,
                version,
            });
        }

        let mut lines: HashMap<(Uuid, i64), EventRow> = HashMap::with_capacity(keys.len());
        for chunk in storage::chunks(&keys) {
            let rows: Vec<EventRow> = build_query!(
                &self.db,
                READ,
                |query| {
                    query.push_values(chunk, |mut row, key| {
                        row.push_bind(key.owner)
                            .push_bind(key.case_id)
                            .push_bind(key.version);
                    });
                    query.push(")");
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;
            lines.extend(
                rows.into_iter()
                    .map(|row| ((row.case_id, row.version), row)),
            );
        }

        events
            .iter()
            .zip(&keys)
            .map(|(event, key)| {
                let mut line = lines.remove(&(key.case_id, key.version)).ok_or_else(|| {
                    storage::Error::corrupt("case_events", "an event without its line")
                })?;
                line.apply_payload(event);
                Ok((event.seq, line))
            })
            .collect()
    }
}
