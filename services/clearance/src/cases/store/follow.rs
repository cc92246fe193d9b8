//! Stored positions in the peers' event streams, and marks on cases that need re-evaluation.

use std::collections::BTreeMap;

use tongguan_storage::lease::{self, Lease};
use tongguan_storage::{
    self as storage, Column, Database, PushRows as _, Result, Tx, WriteLock as _, build_query,
    execute, on,
};
use tongguan_vocabulary::{StreamCursor, Tenant, Vin};
use uuid::Uuid;

use super::case_keys::key_columns;
use super::claim::CaseClaim;
use super::work::WorkQueue;
use super::{CaseStore, ISSUER};
use crate::domain::cases::Case;
use crate::domain::cases::peer_events::{AffectedCases, PeerEventStream};
use crate::failpoints::{transaction, with_fail_points};

/// Prefix of the market name under which the digest of its rule pack is stored as a position.
const PACK_FEED_PREFIX: &str = "pack/";

/// The feed under which the watcher of the rule packs confirms. Its position is the number of confirmed publications.
pub(crate) const RULES_FEED: &str = "rules";
/// Begins the owner of each follower's lease. Without it, a replica of 0.7.0 would not notice that
/// the follower stands still.
pub(crate) const CONFIRMING_OWNER: &str = "confirming/";

/// How often a follower has confirmed that it missed nothing.
#[derive(sqlx::FromRow)]
pub(crate) struct FollowerRow {
    pub(crate) tenant_id: String,
    pub(crate) feed: String,
    pub(crate) confirmations: i64,
}

impl WorkQueue {
    /// Confirms that a follower has stored every event of its open stream.
    pub(crate) async fn confirm_stream(
        &self,
        tenant: &Tenant,
        feed: PeerEventStream,
    ) -> Result<()> {
        const CONFIRM: &str = "
            insert into followed (tenant_id, feed, position)
            values ($1, $2, '')
            on conflict (tenant_id, feed) do update
            set confirmations = followed.confirmations + 1";
        execute!(&self.db, |pool| sqlx::query(CONFIRM)
            .bind(tenant.as_str())
            .bind(feed.name())
            .execute(pool))
        .map(drop)
    }

    /// The confirmations of the followers of all tenants, and of the watcher of the rule packs.
    pub(crate) async fn list_confirmations(&self) -> Result<Vec<FollowerRow>> {
        const READ: &str =
            "select tenant_id, feed, confirmations from followed where feed not like 'pack/%'";
        on!(&self.db, |pool| sqlx::query_as(READ).fetch_all(pool).await)
    }

    /// The number of confirmed publications of rule packs that was last seen.
    pub(crate) async fn read_publication_count(&self) -> Result<u64> {
        const READ: &str = "select position from followed where tenant_id = $1 and feed = $2";
        let count: Option<String> = on!(&self.db, |pool| sqlx::query_scalar(READ)
            .bind(ISSUER)
            .bind(RULES_FEED)
            .fetch_optional(pool)
            .await)?;
        Ok(count
            .and_then(|count| count.parse().ok())
            .unwrap_or_default())
    }

    /// The database, for leases.
    pub(crate) fn database(&self) -> &Database {
        &self.db
    }

    /// How far a stream was read.
    pub(crate) async fn read_cursor(
        &self,
        tenant: &Tenant,
        feed: PeerEventStream,
    ) -> Result<StreamCursor> {
        const READ: &str =
            "select position, last_event from followed where tenant_id = $1 and feed = $2";
        let row: Option<(String, String)> = on!(&self.db, |pool| sqlx::query_as(READ)
            .bind(tenant.as_str())
            .bind(feed.name())
            .fetch_optional(pool)
            .await)?;
        let (token, last_event) = row.unwrap_or_default();
        Ok(StreamCursor::from_stored(token, &last_event))
    }

    /// The last known digests of the rule packs, by market.
    pub(crate) async fn read_pack_digests(&self) -> Result<BTreeMap<String, String>> {
        const READ: &str = "select feed, position from followed where tenant_id = $1";
        let rows: Vec<(String, String)> = on!(&self.db, |pool| sqlx::query_as(READ)
            .bind(ISSUER)
            .fetch_all(pool)
            .await)?;
        Ok(rows
            .into_iter()
            .filter_map(|(feed, digest): (String, String)| {
                Some((feed.strip_prefix(PACK_FEED_PREFIX)?.to_owned(), digest))
            })
            .collect())
    }

    /// Marks the affected cases and stores the new stream position in one transaction. Returns the number of marked cases, or
    /// `None` if another process now holds the lease.
    pub(crate) async fn mark_affected_cases(
        &self,
        lease: &Lease,
        tenant: &Tenant,
        feed: PeerEventStream,
        cursor: &StreamCursor,
        affected: &[AffectedCases],
    ) -> Result<Option<u64>> {
        transaction!("follow", self.db, storage::Error, |tx| {
            if !lease::is_current(tx, lease).await? {
                return Ok(None);
            }

            let marked = mark_for_reevaluation(tx, tenant, affected).await?;
            save_resume_token(
                tx,
                tenant.as_str(),
                feed.name(),
                &cursor.token,
                &cursor.to_last_event(),
            )
            .await?;
            Ok(Some(marked))
        })
    }

    /// Like [`WorkQueue::mark_affected_cases`], for rule packs that changed: marks cases of all tenants and stores the new digests.
    pub(crate) async fn mark_affected_by_packs(
        &self,
        lease: &Lease,
        tenants: &[Tenant],
        packs: &[(&str, &str)],
        publication_count: u64,
        affected: &[AffectedCases],
    ) -> Result<Option<u64>> {
        transaction!("packs", self.db, storage::Error, |tx| {
            if !lease::is_current(tx, lease).await? {
                return Ok(None);
            }

            let mut marked = 0;
            for tenant in tenants {
                marked += mark_for_reevaluation(tx, tenant, affected).await?;
            }
            save_resume_token(tx, ISSUER, RULES_FEED, &publication_count.to_string(), "").await?;
            for (market, digest) in packs {
                save_resume_token(
                    tx,
                    ISSUER,
                    &format!("{PACK_FEED_PREFIX}{market}"),
                    digest,
                    "",
                )
                .await?;
            }
            Ok(Some(marked))
        })
    }

    /// Records that the claimed cases were re-evaluated, and releases the claims. Re-evaluations requested since the claim stay
    /// pending.
    pub(crate) async fn finish_reevaluations(&self, claims: &[CaseClaim]) -> Result<()> {
        const WITH: &str = "with v (tenant_id, case_id, requested, epoch) as (";
        const UPDATE: &str = ")
            update case_work
            set lease_owner = null,
                lease_until = null,
                looked = case when case_work.looked < v.requested then v.requested else case_work.looked end
            from v
            where case_work.tenant_id = v.tenant_id
              and case_work.case_id = v.case_id
              and case_work.epoch = v.epoch";

        let _write_lock = self.db.lock_for_writing().await;
        for chunk in storage::chunks(claims) {
            with_fail_points!(
                "looked",
                build_query!(
                    &self.db,
                    WITH,
                    |query| {
                        let mut columns =
                            key_columns(chunk.iter().map(|claim| (&claim.tenant, claim.id)));
                        columns.extend([
                            Column::int(chunk.iter().map(|claim| claim.reevaluations_requested)),
                            Column::int(chunk.iter().map(|claim| claim.epoch)),
                        ]);
                        query.push_rows(columns).push(UPDATE);
                    },
                    |pool| query.build().execute(pool).await.map(drop)
                )
            )?;
        }
        Ok(())
    }
}

impl CaseStore {
    /// True if something about the car has changed that the worker has not judged yet.
    pub(crate) async fn awaits_reevaluation(&self, tenant: &Tenant, id: Uuid) -> Result<bool> {
        const READ: &str =
            "select asked from case_work where tenant_id = $1 and case_id = $2 and asked > looked";
        let mark: Option<i64> = on!(&self.db, |pool| sqlx::query_scalar(READ)
            .bind(tenant.as_str())
            .bind(id)
            .fetch_optional(pool)
            .await)?;
        Ok(mark.is_some())
    }

    /// Like [`mark_for_reevaluation`], in a transaction of its own.
    pub(crate) async fn mark_cars_for_reevaluation(
        &self,
        tenant: &Tenant,
        vins: &[Vin],
    ) -> Result<()> {
        let cars: Vec<_> = vins
            .iter()
            .map(|vin| AffectedCases::Vin(vin.to_string()))
            .collect();
        storage::transaction!(self.db, storage::Error, |tx| {
            mark_for_reevaluation(tx, tenant, &cars).await.map(drop)
        })
    }
}

/// Starts following the peers' streams with the first case of a tenant.
pub(crate) async fn subscribe_tenant_to_peers(tx: &mut Tx, tenant: &Tenant) -> Result<()> {
    const INSERT: &str = "
        insert into followed (tenant_id, feed, position)
        values ($1, $2, ''), ($1, $3, ''), ($1, $4, '')
        on conflict (tenant_id, feed) do nothing";
    let [vehicles, inspections, answers] = PeerEventStream::ALL.map(PeerEventStream::name);
    execute!(&mut *tx, |connection| sqlx::query(INSERT)
        .bind(tenant.as_str())
        .bind(vehicles)
        .bind(inspections)
        .bind(answers)
        .execute(&mut **connection))?;
    Ok(())
}

async fn save_resume_token(
    tx: &mut Tx,
    owner: &str,
    feed: &str,
    position: &str,
    last_event: &str,
) -> Result<()> {
    const SAVE: &str = "
        insert into followed (tenant_id, feed, position, last_event)
        values ($1, $2, $3, $4)
        on conflict (tenant_id, feed) do update
        set position = excluded.position, last_event = excluded.last_event, confirmations = followed.confirmations + 1";
    execute!(&mut *tx, |connection| sqlx::query(SAVE)
        .bind(owner)
        .bind(feed)
        .bind(position)
        .bind(last_event)
        .execute(&mut **connection))?;
    Ok(())
}

/// Marks cases for re-evaluation. This includes cases that still gather evidence, which may be older than the event.
pub(crate) async fn mark_for_reevaluation(
    tx: &mut Tx,
    tenant: &Tenant,
    affected: &[AffectedCases],
) -> Result<u64> {
    const MARK: &str = "update case_work set asked = asked + 1 where tenant_id = ";
    const CASES: &str = " and case_id in (select id from cases where tenant_id = ";
    // The state has its own subquery. Beside the VINs, it would keep SQLite from using their index.
    const ACTIVE_STATES: &str = ") and exists (select 1 from cases c where c.tenant_id = case_work.tenant_id and c.id = case_work.case_id \
                        and c.state in ('SUBMITTED', 'GATHERING', 'PARKED', 'READY', 'LICENSED', 'CERTIFIED', 'RESERVED'";
    // After the exit, only events of the vehicle itself matter: its deregistration.
    const EXITED_STATE: &str = ", 'EXITED'";
    const BY_VIN: &str = " and vin in (";

    let mut vins = Vec::new();
    let mut destinations = Vec::new();
    let mut exporters = Vec::new();
    for cases in affected {
        match cases {
            AffectedCases::Vin(vin) => vins.push(vin.as_str()),
            AffectedCases::Destination(market) => destinations.push(market.as_str()),
            AffectedCases::Exporter(code) => exporters.push(code.as_str()),
            AffectedCases::All => {}
        }
    }

    // One statement runs for each condition: its SQL, and the values of its list.
    let mut conditions: Vec<(&str, &[&str])> = Vec::new();
    for chunk in storage::chunks(&vins) {
        conditions.push((BY_VIN, chunk));
    }
    for chunk in storage::chunks(&destinations) {
        conditions.push((" and destination in (", chunk));
    }
    for chunk in storage::chunks(&exporters) {
        conditions.push((" and exporter in (", chunk));
    }
    if affected.contains(&AffectedCases::All) {
        conditions.push(("", &[]));
    }

    let mut marked_count = 0;
    for (condition, values) in conditions {
        marked_count += build_query!(&mut *tx, MARK, |query| {
            query.push_bind(tenant.as_str());
            query.push(CASES).push_bind(tenant.as_str()).push(condition);
            if !values.is_empty() {
                storage::push_list(&mut query, values.iter().copied());
            }
            query.push(ACTIVE_STATES);
            query.push(if condition == BY_VIN {
                EXITED_STATE
            } else {
                ""
            });
            query.push("))");
        })?;
    }
    Ok(marked_count)
}

/// Marks the car's other open cases for re-evaluation. Issuing locks the same rows before it reads the stop orders. So it either sees
/// the new stop order, or commits first and has its certificate suspended.
pub(crate) async fn mark_other_cases_for_reevaluation(tx: &mut Tx, case: &Case) -> Result<()> {
    const MARK: &str = "
        update case_work
        set asked = asked + 1
        where (tenant_id, case_id) in (
            select tenant_id, id
            from cases
            where vin = $1 and state <> 'DRAFT' and open_case and id <> $2)";
    execute!(&mut *tx, |connection| sqlx::query(MARK)
        .bind(case.vin.as_str())
        .bind(case.id)
        .execute(&mut **connection))?;
    Ok(())
}
