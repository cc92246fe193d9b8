//! Finds the cars whose ban "failed inspection" in the registry differs from their inspections.
//!
//! The difference is read from the inspections themselves, so it also covers reports that an earlier release stored.

use tongguan_storage::{self as storage, build_query, execute, transaction};
use tongguan_vocabulary::{Tenant, Vin};

use super::Store;

/// Most cars in one result, which is the most that the registry takes in one call.
const MAX_CARS: i64 = 500;

/// The state that the export ban "failed inspection" of a car should have in the registry.
#[derive(Debug, sqlx::FromRow)]
pub(crate) struct FailedInspectionBan {
    pub(crate) tenant_id: String,
    pub(crate) vin: String,
    /// Number of failed inspections; 0 if the inspection that counts passed. A further failure enters the ban again, also if an
    /// authority had lifted it.
    failures: i64,
}

impl FailedInspectionBan {
    pub(crate) fn is_lifted(&self) -> bool {
        self.failures == 0
    }
}

/// The cars to look at.
#[derive(Clone, Copy)]
pub(crate) enum CarSelection<'a> {
    All,
    /// At most one [chunk](storage::chunks) of VINs.
    Of(&'a Tenant, &'a [Vin]),
}

impl Store {
    /// Finds the cars whose ban, as their inspections imply it, differs from what the registry was last told; sorted by
    /// tenant. A withdrawn failure stands until the car passes, and a pass under review does not count.
    pub(crate) async fn find_bans_not_sent_to_registry(
        &self,
        cars: CarSelection<'_>,
    ) -> storage::Result<Vec<FailedInspectionBan>> {
        // For each car that ever failed: its number of failures, or 0 if its newest current inspection passed. The second
        // part keeps the cars for which that number is not the one last sent (`failure_bars`).
        const EXPECTED_BANS: &str = "select w.tenant_id, w.vin, w.failures from ( \
                              select f.tenant_id, f.vin, case when ( \
                                  select n.verdict in ('passed', 'passed_with_warnings') and not n.under_review \
                                  from inspections n \
                                  where n.tenant_id = f.tenant_id and n.vin = f.vin and n.state = 'current' and not n.unordered \
                                  order by n.performed desc, n.id desc limit 1 \
                              ) then 0 else f.failures end as failures \
                              from (select tenant_id, vin, count(vin) as failures from inspections where verdict = 'failed' and not unordered";
        const ONLY_UNREPORTED: &str = " group by tenant_id, vin) as f) as w \
                              left join failure_bars told on told.tenant_id = w.tenant_id and told.vin = w.vin \
                              where w.failures <> coalesce(told.failures, 0) \
                              order by w.tenant_id, w.vin limit ";

        build_query!(
            &self.db,
            EXPECTED_BANS,
            |query| {
                if let CarSelection::Of(tenant, vins) = cars {
                    query.push(" and tenant_id = ").push_bind(tenant.as_str());
                    query.push(" and vin in (");
                    storage::push_list(&mut query, vins.iter().map(Vin::as_str));
                }
                query.push(ONLY_UNREPORTED).push(MAX_CARS);
            },
            |pool| query.build_query_as().fetch_all(pool).await
        )
    }

    /// Records that the registry has these states.
    pub(crate) async fn mark_bans_sent_to_registry(
        &self,
        bans: &[FailedInspectionBan],
    ) -> storage::Result<()> {
        const SAVE: &str = "\
            insert into failure_bars (tenant_id, vin, failures) \
            values ($1, $2, $3) \
            on conflict (tenant_id, vin) do update set failures = excluded.failures";

        transaction!(self.db, storage::Error, |tx| {
            for ban in bans {
                execute!(&mut *tx, |connection| sqlx::query(SAVE)
                    .bind(&ban.tenant_id)
                    .bind(&ban.vin)
                    .bind(ban.failures)
                    .execute(&mut **connection))?;
            }
            Ok(())
        })
    }
}
