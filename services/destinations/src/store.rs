//! SQL of destination rules: packs by digest, publications, impact reports, decisions, exchange rates.

mod batch;
mod cases;
mod decisions;
mod exchange_rates;
mod publications;
mod sample;

use sqlx::types::{Json, JsonRawValue};
use time::OffsetDateTime;
use tongguan_rules::Record;
use tongguan_storage::{
    self as storage, Committer, Database, Instant, Packed, Tx, Writer, build_query, execute, on,
    transaction,
};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use crate::domain::ImpactReport;
use batch::DecisionBatch;
use decisions::DecisionGroupCommit;

/// Tenant id of all packs, because all tenants share them.
const SHARED_TENANT: &str = "house";
/// Rows per statement. With eight columns, this stays far below SQLite's limit of 32,766 bind parameters.
const PACKS_PER_INSERT: usize = 500;

/// A pack's text with the digests of the layers it was compiled with.
#[derive(sqlx::FromRow)]
pub(crate) struct StoredPack {
    pub(crate) digest: String,
    pub(crate) market: String,
    pub(crate) version: String,
    pub(crate) yaml: String,
    #[sqlx(json)]
    pub(crate) layers: Vec<String>,
}

/// A decision as recorded; `F` is the type of its facts.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Decision<F = serde_json::Value> {
    pub(crate) id: String,
    pub(crate) record: Record<F>,
    pub(crate) answer_digest: String,
    pub(crate) decided_at: OffsetDateTime,
}

/// A decision to store, with its facts as JSON text.
pub(crate) type NewDecision = Decision<Box<JsonRawValue>>;

/// A row of `decisions`. The facts are in `packed` if that is set, otherwise in `facts`.
#[derive(sqlx::FromRow)]
struct DecisionRow {
    id: String,
    market: String,
    digest: String,
    engine: String,
    facts: Json<serde_json::Value>,
    packed: Option<Packed<serde_json::Value>>,
    answer_digest: String,
    decided_at: Instant,
}

impl From<DecisionRow> for Decision {
    fn from(row: DecisionRow) -> Self {
        Self {
            id: row.id,
            record: Record {
                engine: row.engine,
                market: row.market,
                digest: row.digest,
                facts: row.packed.map_or(row.facts.0, |packed| packed.0),
            },
            answer_digest: row.answer_digest,
            decided_at: row.decided_at.0,
        }
    }
}

/// Access to the tables of destination rules.
#[derive(Clone)]
pub(crate) struct Store {
    db: Database,
    writer: Writer<DecisionGroupCommit>,
}

impl Store {
    /// Creates the store, and the background task that commits recorded decisions.
    pub(crate) fn new(db: Database) -> (Self, Committer<DecisionGroupCommit>) {
        let (writer, committer) = Writer::new(&db, DecisionGroupCommit);
        (Self { db, writer }, committer)
    }

    /// Stores packs that are not stored yet.
    pub(crate) async fn save_packs(
        &self,
        packs: &[StoredPack],
        at: OffsetDateTime,
    ) -> Result<(), storage::Error> {
        for chunk in packs.chunks(PACKS_PER_INSERT) {
            let result: Result<(), storage::Error> =
                transaction!(self.db, |tx| { insert_packs(tx, chunk, at).await });
            result?;
        }
        Ok(())
    }

    /// Finds the text of a pack, whatever its age.
    pub(crate) async fn find_pack(
        &self,
        digest: &str,
    ) -> Result<Option<StoredPack>, storage::Error> {
        const SQL: &str =
            "select digest, market, version, yaml, layers from packs where digest = $1";
        on!(&self.db, |pool| sqlx::query_as(SQL)
            .bind(digest)
            .fetch_optional(pool)
            .await)
    }

    /// Records decisions and returns the time of each, in order. Decisions recorded before keep their first time. Concurrent
    /// calls share a commit.
    pub(crate) async fn record_decisions(
        &self,
        tenant: &Tenant,
        case: Option<Uuid>,
        decisions: Vec<NewDecision>,
    ) -> Result<Vec<OffsetDateTime>, storage::Error> {
        let batch = DecisionBatch::encode(tenant.clone(), case, decisions)?;
        self.writer.run(batch).await
    }

    /// A decision of the tenant.
    pub(crate) async fn find_decision(
        &self,
        tenant: &Tenant,
        id: &str,
    ) -> Result<Option<Decision>, storage::Error> {
        const SQL: &str = "
            select id, market, digest, engine, facts, packed, answer_digest, decided_at
            from decisions
            where tenant_id = $1 and id = $2";

        let row: Option<DecisionRow> = on!(&self.db, |pool| sqlx::query_as(SQL)
            .bind(tenant.as_str())
            .bind(id)
            .fetch_optional(pool)
            .await)?;
        Ok(row.map(Decision::from))
    }

    /// The tenant's latest decisions about a market that were made for no export case, newest first.
    pub(crate) async fn latest_decisions(
        &self,
        tenant: &Tenant,
        market: &str,
        limit: u32,
    ) -> Result<Vec<(Tenant, Decision)>, storage::Error> {
        const SQL: &str = "
            select id, market, digest, engine, facts, packed, answer_digest, decided_at
            from decisions
            where tenant_id = $1 and market = $2 and case_id is null
            order by decided_at desc, id
            limit $3";

        let rows: Vec<DecisionRow> = on!(&self.db, |pool| sqlx::query_as(SQL)
            .bind(tenant.as_str())
            .bind(market)
            .bind(i64::from(limit))
            .fetch_all(pool)
            .await)?;
        Ok(rows
            .into_iter()
            .map(|row| (tenant.clone(), row.into()))
            .collect())
    }

    /// Stores an impact report under the hash of its content.
    pub(crate) async fn save_impact_report(
        &self,
        tenant: &Tenant,
        report: &ImpactReport,
        at: OffsetDateTime,
    ) -> Result<(), storage::Error> {
        const SQL: &str = "
            insert into impact_reports (tenant_id, id, market, digest, report, created_at)
            values ($1, $2, $3, $4, $5, $6)
            on conflict (tenant_id, id) do nothing";

        execute!(&self.db, |pool| sqlx::query(SQL)
            .bind(tenant.as_str())
            .bind(report.id())
            .bind(&report.after.market)
            .bind(&report.after.digest)
            .bind(Json(report))
            .bind(Instant(at))
            .execute(pool))?;
        Ok(())
    }

    /// An impact report as it was shown.
    pub(crate) async fn find_impact_report(
        &self,
        tenant: &Tenant,
        id: &str,
    ) -> Result<Option<ImpactReport>, storage::Error> {
        const SQL: &str = "select report from impact_reports where tenant_id = $1 and id = $2";
        let stored: Option<Json<ImpactReport>> = on!(&self.db, |pool| sqlx::query_scalar(SQL)
            .bind(tenant.as_str())
            .bind(id)
            .fetch_optional(pool)
            .await)?;
        Ok(stored.map(|report| report.0))
    }
}

/// Inserts packs that are not stored yet.
async fn insert_packs(
    tx: &mut Tx,
    packs: &[StoredPack],
    at: OffsetDateTime,
) -> Result<(), storage::Error> {
    const INSERT: &str =
        "insert into packs (digest, tenant_id, market, version, yaml, layers, stored_at) ";
    build_query!(&mut *tx, INSERT, |query| {
        query.push_values(packs, |mut row, pack| {
            row.push_bind(&pack.digest)
                .push_bind(SHARED_TENANT)
                .push_bind(&pack.market)
                .push_bind(&pack.version)
                .push_bind(&pack.yaml)
                .push_bind(Json(&pack.layers))
                .push_bind(Instant(at));
        });
        query.push(" on conflict (digest) do nothing");
    })?;
    Ok(())
}
