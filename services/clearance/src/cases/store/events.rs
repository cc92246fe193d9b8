//! Events of cases, in commit order.

use std::collections::HashMap;

use tongguan_storage::{
    self as storage, Column, Instant, On, PushRows as _, Result, build_query, on, outbox,
};
use tongguan_vocabulary::{StreamPosition, Tenant};
use uuid::Uuid;

use super::{CaseStore, STREAM};
use crate::domain::cases::Case;

/// Begins a query with the keys of audit lines. [`LINES_ON_SQLITE`] or [`LINES_ON_POSTGRES`] follows the rows.
pub(super) const WITH_KEYS: &str = "with k (tenant_id, case_id, version) as (";

/// Reads the audit line of the key `k`, which comes from `$keys` or from an outer query.
macro_rules! select_line {
    ($keys:literal) => {
        concat!(
            "
            select e.case_id, e.version, e.kind, e.state, e.actor, e.reason, e.recorded_at, c.exporter,
                   coalesce(c.body ->> 'agent', '') as agent, coalesce(c.body ->> 'reference', '') as reference
            from ",
            $keys,
            " case_events e
            cross join cases c
            where e.tenant_id = k.tenant_id and e.case_id = k.case_id and e.version = k.version
              and c.tenant_id = k.tenant_id and c.id = k.case_id"
        )
    };
}

// SQLite reads the tables of a `cross join` in the written order.
const LINES_ON_SQLITE: &str = concat!(")", select_line!("k cross join"));

// `limit` makes PostgreSQL look up each key. With a plain join it reads all events until it has statistics.
pub(super) const LINES_ON_POSTGRES: &str = concat!(
    ") select line.* from k cross join lateral (",
    select_line!(""),
    " limit 1) as line"
);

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
    /// Empty if the event left the certificate as it was.
    #[sqlx(default)]
    pub(crate) certificate_state: String,
    /// Empty unless the event is for an office.
    #[sqlx(default)]
    pub(crate) vin: String,
    /// The number of the export declaration; empty unless the event is for an office.
    #[sqlx(default)]
    pub(crate) declaration: String,
}

impl EventRow {
    /// Adds the fields that only the outbox event has, and removes those that its reader may not see.
    fn apply_payload(&mut self, event: &outbox::StoredEvent) {
        let field = |name: &str| event.payload[name].as_str().unwrap_or_default();
        field("certificate").clone_into(&mut self.certificate);
        field("certificate_state").clone_into(&mut self.certificate_state);
        field("vin").clone_into(&mut self.vin);
        field("declaration").clone_into(&mut self.declaration);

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
    /// Lists the events of one case after a version, oldest first.
    pub(crate) async fn list_events_of_case(
        &self,
        tenant: &Tenant,
        case: &Case,
        after: i64,
        limit: u32,
    ) -> Result<Vec<EventRow>> {
        const READ: &str = "
            select case_id, version, kind, state, actor, reason, recorded_at, $5 as exporter, $6 as agent, $7 as reference
            from case_events
            where tenant_id = $1 and case_id = $2 and version > $3
            order by version
            limit $4";

        Ok(on!(&self.db, |pool| sqlx::query_as(READ)
            .bind(tenant.as_str())
            .bind(case.id)
            .bind(after)
            .bind(i64::from(limit))
            .bind(&case.exporter.code)
            .bind(case.agent_code())
            .bind(&case.reference)
            .fetch_all(pool)
            .await)?)
    }

    /// Returns events of all cases after a position, each with its own.
    pub(crate) async fn read_events(
        &self,
        tenant: &Tenant,
        after: StreamPosition,
        limit: u32,
    ) -> Result<Vec<(StreamPosition, EventRow)>> {
        let events = outbox::read_following(&self.db, tenant, STREAM, after, limit).await?;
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

        let select_lines = match self.db {
            On::Sqlite(_) => LINES_ON_SQLITE,
            On::Postgres(_) => LINES_ON_POSTGRES,
        };
        let mut lines: HashMap<(Uuid, i64), EventRow> = HashMap::with_capacity(keys.len());
        for chunk in storage::chunks(&keys) {
            let rows: Vec<EventRow> = build_query!(
                &self.db,
                WITH_KEYS,
                |query| {
                    let columns = vec![
                        Column::text(chunk.iter().map(|key| key.owner)),
                        Column::Uuid(chunk.iter().map(|key| key.case_id).collect()),
                        Column::int(chunk.iter().map(|key| key.version)),
                    ];
                    query.push_rows(columns).push(select_lines);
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
                Ok((event.position(), line))
            })
            .collect()
    }
}
