//! Queries for supervision: open movements and statistics.

use tongguan_storage::{Result, on};
use uuid::Uuid;

use super::{SupervisionScope, SupervisionStore};
use crate::cases::store::owning_tenant::{RecordOwner, tenant_filter};

/// A vehicle that left, with its deadline for the deregistration.
#[derive(Debug, Clone, sqlx::FromRow)]
pub(crate) struct PendingDeregistration {
    pub(crate) tenant_id: String,
    pub(crate) id: Uuid,
    pub(crate) vin: String,
    pub(crate) exporter: String,
    pub(crate) exited: Option<String>,
    pub(crate) deregister_by: Option<String>,
}

#[derive(Debug, Clone, sqlx::FromRow)]
pub(crate) struct CaseGroup {
    pub(crate) month: String,
    pub(crate) destination: String,
    pub(crate) category: String,
    pub(crate) powertrain: String,
    pub(crate) state: String,
    pub(crate) cases: i64,
    pub(crate) certified: i64,
    pub(crate) value_usd: i64,
    pub(crate) without_value: i64,
    pub(crate) young: i64,
    pub(crate) aged: i64,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct CaseStatistics {
    pub(crate) groups: Vec<CaseGroup>,
    pub(crate) refusals: Vec<(String, i64)>,
    /// Seconds from first submission to certificate, sorted.
    pub(crate) clearing_seconds: Vec<i64>,
}

impl SupervisionStore {
    /// Lists exported cars that are not yet deregistered in China, earliest deadline first. `after` is the deadline and id of the
    /// previous page's last entry, and an empty `due_until` sets no limit.
    pub(crate) async fn list_open_movements(
        &self,
        scope: SupervisionScope<'_>,
        due_until: &str,
        after: (&str, Uuid),
        limit: u32,
    ) -> Result<Vec<PendingDeregistration>> {
        macro_rules! read {
            ($tenant_filter:literal) => {
                concat!(
                    "select tenant_id, id, vin, exporter, exited, deregister_by from cases where ",
                    $tenant_filter,
                    " and deregister_by is not null and deregistered is null \
                     and ($2 = '' or exporter = $2) and ($3 = '' or deregister_by <= $3) \
                     and (deregister_by > $4 or (deregister_by = $4 and id > $5)) order by deregister_by, id limit $6"
                )
            };
        }

        // Each variant has its own index.
        let select = match scope.tenant {
            Some(_) => read!("tenant_id = $1"),
            None => read!("$1 = '' and tenant_id not like 'sandbox-%'"),
        };

        on!(&self.db, |pool| sqlx::query_as(select)
            .bind(scope.tenant())
            .bind(scope.exporter)
            .bind(due_until)
            .bind(after.0)
            .bind(after.1)
            .bind(i64::from(limit))
            .fetch_all(pool)
            .await)
    }

    /// Every exporter that has a case outside the sandboxes.
    pub(crate) async fn list_all_owners(&self) -> Result<Vec<RecordOwner>> {
        const READ: &str =
            "select distinct tenant_id, exporter from cases where tenant_id not like 'sandbox-%'";
        on!(&self.db, |pool| sqlx::query_as(READ).fetch_all(pool).await)
    }

    /// Figures of cases opened between two months, both included. An empty month sets no limit.
    pub(crate) async fn read_statistics(
        &self,
        scope: SupervisionScope<'_>,
        from: &str,
        until: &str,
    ) -> Result<CaseStatistics> {
        macro_rules! of_cases {
            ($from:literal, $of:literal, $behind:literal) => {
                concat!(
                    $from,
                    " where ",
                    $of,
                    "tenant_id in (select f.tenant_id from followed f where f.feed = 'vehicles' and ",
                    tenant_filter!("f."),
                    ") and ($2 = '' or exporter = $2) and ($3 = '' or month >= $3) and ($4 = '' or month <= $4) ",
                    $behind
                )
            };
        }

        const GROUPS: &str = of_cases!(
            "select month, destination, category, powertrain, state, count(id) as cases, \
             count(clearing_seconds) as certified, cast(sum(value_usd) as bigint) as value_usd, \
             count(case when value_usd = 0 then 1 end) as without_value, \
             cast(sum(case when days_registered <= 180 then 1 else 0 end) as bigint) as young, \
             count(days_registered) as aged from cases",
            "",
            "group by month, destination, category, powertrain, state \
             order by month, destination, category, powertrain, state"
        );
        const REFUSALS: &str = of_cases!(
            "select r.rule_id, count(r.case_id) as refused from case_refusals r \
             join cases c on c.tenant_id = r.tenant_id and c.id = r.case_id",
            "r.",
            "group by r.rule_id order by refused desc, r.rule_id"
        );
        const CLEARING: &str = of_cases!(
            "select clearing_seconds from cases",
            "",
            "and clearing_seconds is not null order by clearing_seconds"
        );

        macro_rules! read {
            ($fetch:ident, $read:ident) => {
                on!(&self.db, |pool| sqlx::$fetch($read)
                    .bind(scope.tenant())
                    .bind(scope.exporter)
                    .bind(from)
                    .bind(until)
                    .fetch_all(pool)
                    .await)?
            };
        }

        Ok(CaseStatistics {
            groups: read!(query_as, GROUPS),
            refusals: read!(query_as, REFUSALS),
            clearing_seconds: read!(query_scalar, CLEARING),
        })
    }
}
