//! Claims: a worker leases cases, and its writes fail once another worker has claimed them.

use time::{Duration, OffsetDateTime};
use tongguan_storage::lease::LeaseTerms;
use tongguan_storage::{self as storage, Instant, On, Result, build_query, execute, on};
use tongguan_vocabulary::{ClockOffset, Tenant, latest_credible_end};
use uuid::Uuid;

use super::work::WorkQueue;
use crate::failpoints::{transaction, with_fail_points};

/// Maximum number of cases per claim.
pub(crate) const MAX_CLAIMS: u32 = 256;

/// A case claimed by a worker. Every write of the worker checks this epoch.
#[derive(Debug, Clone)]
pub(crate) struct CaseClaim {
    pub(crate) tenant: Tenant,
    pub(crate) id: Uuid,
    pub(crate) epoch: i64,
    /// Number of re-evaluations requested before the claim.
    pub(crate) reevaluations_requested: i64,
    /// True if a requested re-evaluation is pending.
    pub(crate) reevaluation_pending: bool,
    /// The span of the case's submission, if its trace was recorded.
    pub(crate) traceparent: Option<String>,
}

#[derive(sqlx::FromRow)]
struct ClaimedRow {
    tenant_id: String,
    case_id: Uuid,
    epoch: i64,
    #[sqlx(rename = "asked")]
    reevaluations_requested: i64,
    #[sqlx(rename = "looked")]
    reevaluations_done: i64,
    traceparent: Option<String>,
}

impl ClaimedRow {
    fn into_claim(self) -> Result<CaseClaim> {
        Ok(CaseClaim {
            tenant: self
                .tenant_id
                .parse()
                .map_err(|error| storage::Error::corrupt("case_work.tenant_id", error))?,
            id: self.case_id,
            epoch: self.epoch,
            reevaluations_requested: self.reevaluations_requested,
            reevaluation_pending: self.reevaluations_requested > self.reevaluations_done,
            traceparent: self.traceparent,
        })
    }
}

/// Which unclaimed cases a worker takes.
#[derive(Debug, Clone, Copy)]
pub(crate) enum ClaimFilter<'a> {
    /// Cases of all tenants that are due.
    Due,
    /// Cases of a sandbox that are due by its own clock.
    DueInSandbox(&'a Tenant, ClockOffset),
    /// Cases with a pending re-evaluation.
    ReevaluationPending,
}

impl WorkQueue {
    /// Claims cases that are due or have a pending re-evaluation. One statement takes the leases and raises the epochs. So a
    /// worker that was paused past its lease can write nothing.
    pub(crate) async fn claim_due_cases(
        &self,
        owner: &str,
        terms: LeaseTerms,
    ) -> Result<Vec<CaseClaim>> {
        let mut claims = self.claim_cases(owner, terms, ClaimFilter::Due).await?;

        match self
            .claim_cases(owner, terms, ClaimFilter::ReevaluationPending)
            .await
        {
            Ok(pending) => claims.extend(pending),
            Err(error) if claims.is_empty() => return Err(error),
            Err(error) => tracing::warn!(%error, "cases to re-evaluate could not be claimed yet"),
        }
        Ok(claims)
    }

    /// Number of cases that are due and not claimed.
    pub(crate) async fn count_due_cases(&self, now: OffsetDateTime) -> Result<u64> {
        const DUE: &str = "
            select count(case_id)
            from case_work
            where due_at is not null
              and due_at <= $1
              and (lease_until is null or lease_until < $1)";
        let due: i64 = on!(&self.db, |pool| sqlx::query_scalar(DUE)
            .bind(Instant(now))
            .fetch_one(pool)
            .await)?;
        Ok(due as u64)
    }

    /// Makes a tenant's waiting cases due if they were last changed after `tenant_now`, and so by a clock that was ahead. Returns
    /// their number.
    pub(crate) async fn retry_waiting_cases(
        &self,
        tenant: &Tenant,
        tenant_now: OffsetDateTime,
        now: OffsetDateTime,
    ) -> Result<u64> {
        const MAKE_DUE: &str = "
            update case_work
            set due_at = $3, lease_owner = null, lease_until = null
            where tenant_id = $1
              and due_at > $2
              and (
                select c.updated_at > $2 and c.state in ('SUBMITTED', 'GATHERING', 'PARKED', 'LICENSED')
                from cases c
                where c.tenant_id = case_work.tenant_id and c.id = case_work.case_id
              )";
        execute!(&self.db, |pool| sqlx::query(MAKE_DUE)
            .bind(tenant.as_str())
            .bind(Instant(latest_credible_end(tenant_now, Duration::ZERO)))
            .bind(Instant(now))
            .execute(pool))
    }

    /// Claims the cases that the filter selects. Skips damaged rows, and fails only if all are damaged.
    ///
    /// Leases follow the machine's clock, also in a sandbox.
    pub(crate) async fn claim_cases(
        &self,
        owner: &str,
        terms: LeaseTerms,
        filter: ClaimFilter<'_>,
    ) -> Result<Vec<CaseClaim>> {
        let now = terms.now;

        // A subquery reads the state row by row. With a join, PostgreSQL may start with all cases.
        const REEVALUATION_PENDING: &str = " and w.asked > w.looked and (select c.state from cases c where c.tenant_id = w.tenant_id and c.id = w.case_id) \
                            in ('READY', 'LICENSED', 'CERTIFIED', 'RESERVED', 'EXITED')";

        /// Appends a query for at most `$limit` free cases.
        macro_rules! push_free {
            ($query:ident, $limit:expr) => {{
                $query
                    .push("select w.tenant_id, w.case_id from case_work w where (w.lease_until is null or w.lease_until < ")
                    .push_bind(Instant(now))
                    .push(" or w.lease_until > ")
                    .push_bind(Instant(terms.latest_respected_end))
                    .push(")");
                match filter {
                    ClaimFilter::Due => $query
                        .push(" and w.due_at is not null and w.due_at <= ")
                        .push_bind(Instant(now))
                        .push(" order by w.due_at"),
                    ClaimFilter::DueInSandbox(tenant, offset) => $query
                        .push(" and w.tenant_id = ")
                        .push_bind(tenant.as_str())
                        .push(" and w.due_at is not null and w.due_at <= ")
                        .push_bind(Instant(now + offset.duration()))
                        .push(" order by w.due_at"),
                    ClaimFilter::ReevaluationPending => $query.push(REEVALUATION_PENDING),
                };
                // The limit is a literal, because PostgreSQL plans the query by the number of expected rows.
                $query.push(" limit ").push($limit)
            }};
        }

        // Usually no case is free. Then nothing is written.
        let free_case: Option<Uuid> = build_query!(
            &self.db,
            "select one.case_id from (",
            |query| {
                push_free!(query, 1_u32).push(") as one");
            },
            |pool| query.build_query_scalar().fetch_optional(pool).await
        )?;
        if free_case.is_none() {
            return Ok(Vec::new());
        }

        // Workers that claim at the same time pass over each other's rows, so each gets cases. On SQLite the transaction is the lock.
        let row_locks = match &self.db {
            On::Sqlite(_) => "",
            On::Postgres(_) => " for update of w skip locked",
        };

        // Without `materialized`, PostgreSQL may run the subquery repeatedly, and claim more cases than its limit.
        let claimed: Result<Vec<ClaimedRow>, _> =
            transaction!("claim", self.db, storage::Error, |tx| {
                build_query!(
                    &mut *tx,
                    "with free as materialized (",
                    |query| {
                        push_free!(query, MAX_CLAIMS).push(row_locks);
                        query.push(") update case_work set epoch = epoch + 1, lease_owner = ");
                        query.push_bind(owner).push(", lease_until = ");
                        query.push_bind(Instant(terms.until));
                        query.push(
                            " where (tenant_id, case_id) in (select tenant_id, case_id from free)",
                        );
                        query.push(
                            " returning tenant_id, case_id, epoch, asked, looked, traceparent",
                        );
                    },
                    |connection| query.build_query_as().fetch_all(&mut **connection).await
                )
            });

        // Decoded after the commit, so that a damaged row keeps its lease.
        let mut claims = Vec::new();
        let mut last_error = None;
        for row in claimed? {
            let case = row.case_id;
            match row.into_claim() {
                Ok(claim) => claims.push(claim),
                Err(error) => {
                    tracing::warn!(%error, %case, "a case could not be claimed, because its row is damaged");
                    last_error = Some(error);
                }
            }
        }

        match last_error {
            Some(error) if claims.is_empty() => Err(error),
            _ => Ok(claims),
        }
    }

    pub(crate) async fn release_claim(&self, claim: &CaseClaim) -> Result<()> {
        const RELEASE: &str = "
            update case_work
            set lease_owner = null, lease_until = null
            where tenant_id = $1 and case_id = $2 and epoch = $3";
        with_fail_points!(
            "release",
            execute!(&self.db, |pool| sqlx::query(RELEASE)
                .bind(claim.tenant.as_str())
                .bind(claim.id)
                .bind(claim.epoch)
                .execute(pool))
        )?;
        Ok(())
    }
}
