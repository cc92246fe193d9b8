//! Finds stored reports with values that may not be stated: older clients sent 0 for a missing value.
//!
//! Each report is read once, in small steps beside the daily work. If one process stops, another continues. The search never
//! ends, because processes of the version before may still store such reports while replicas are replaced.

use std::sync::Arc;
use std::time::Duration;

use tongguan_rpc::Tasks;
use tongguan_storage::lease::{self, Lease};
use tongguan_vocabulary::{ClockAndIds, Tenant};
use uuid::Uuid;

use crate::domain::anomaly::{SuspiciousPattern, detect_zeros_that_may_be_missing_values};
use crate::domain::catalogue::CatalogueVersions;
use crate::domain::inspection::Inspection;
use crate::domain::review::SYSTEM_REVIEWER;
use crate::error::Error;
use crate::store::{ChangeContext, Store};

const LEASE_NAME: &str = "inspection/referrals";
/// How long the lease holds without renewal.
const LEASE_DURATION: time::Duration = time::Duration::seconds(60);
/// Reports read in one step.
const PAGE_SIZE: u32 = 100;
/// Pause between two rounds.
const SCAN_INTERVAL: Duration = Duration::from_mins(10);
/// Ids are created before reports are stored, so a round starts this long before the end of the last one.
const OVERLAP_MS: u128 = 120_000;

/// Refers stored reports with ambiguous zeros to a person.
pub(crate) struct Referrals {
    pub(super) store: Store,
    pub(super) catalogues: Arc<CatalogueVersions>,
    pub(super) clock_and_ids: ClockAndIds,
    pub(super) tasks: Tasks,
}

impl Referrals {
    /// Searches stored reports for zeros that may stand for missing values, at intervals, until the process stops.
    pub(crate) async fn scan_periodically_for_ambiguous_zeros(self: Arc<Self>) {
        let stopping = self.tasks.stopping();
        let owner = self.clock_and_ids.ids.next().to_string();
        let rounds = async {
            while !stopping.is_cancelled() {
                if let Err(error) = self.scan_new_reports_for_zeros(&owner).await {
                    tracing::warn!(%error, "stored reports could not be checked for missing values; the next round tries again");
                }
                tokio::time::sleep(SCAN_INTERVAL).await;
            }
        };
        stopping.run_until_cancelled(rounds).await;
    }

    /// Checks, tenant by tenant, the reports that were stored since the last round.
    async fn scan_new_reports_for_zeros(&self, lease_owner: &str) -> Result<(), Error> {
        let mut next_tenant = self.store.find_next_tenant_with_inspections("").await?;
        while let Some(tenant) = next_tenant {
            let mut cursor =
                move_cursor_back_in_time(self.store.read_zero_scan_cursor(&tenant).await?);
            while let Some(last) = self
                .scan_page_of_reports(lease_owner, &tenant, cursor)
                .await?
            {
                cursor = last;
            }
            next_tenant = self
                .store
                .find_next_tenant_with_inspections(tenant.as_str())
                .await?;
        }

        // Releasing the lease needs a claim on it; if another process holds it, there is nothing to release.
        if let Some(claimed) = self.claim_scan_lease(lease_owner).await? {
            let now = self.clock_and_ids.clock.now();
            lease::release(&self.store.db, &claimed, now).await?;
        }
        Ok(())
    }

    /// Checks the next page of passed reports, and asks their bodies to confirm ambiguous zeros. Returns the id of the last
    /// report; `None` if none is left, or another process holds the lease.
    async fn scan_page_of_reports(
        &self,
        lease_owner: &str,
        tenant: &Tenant,
        after: Uuid,
    ) -> Result<Option<Uuid>, Error> {
        let page = self
            .store
            .list_passed_inspections_after(tenant, after, PAGE_SIZE)
            .await?;
        let Some(last) = page.last().map(|inspection| inspection.id) else {
            return Ok(None);
        };
        let Some(claimed) = self.claim_scan_lease(lease_owner).await? else {
            return Ok(None);
        };

        let unconfirmed_reports: Vec<(Inspection, SuspiciousPattern)> = page
            .into_iter()
            .filter_map(|inspection| {
                let catalogue = self
                    .catalogues
                    .find_version(&inspection.assessment.catalogue)?;
                let pattern = detect_zeros_that_may_be_missing_values(catalogue, &inspection)?;
                Some((inspection, pattern))
            })
            .collect();

        let context = ChangeContext {
            tenant: tenant.clone(),
            actor: SYSTEM_REVIEWER.to_owned(),
            by_authority: false,
            at: self.clock_and_ids.clock.now(),
            ids: self.clock_and_ids.ids.clone(),
        };
        let still_leased = self
            .store
            .refer_reports_and_save_cursor(&claimed, &context, &unconfirmed_reports, last)
            .await?;
        Ok(still_leased.then_some(last))
    }

    async fn claim_scan_lease(&self, owner: &str) -> Result<Option<Lease>, Error> {
        let now = self.clock_and_ids.clock.now();
        Ok(lease::claim(&self.store.db, LEASE_NAME, owner, now, LEASE_DURATION).await?)
    }
}

/// Moves a scan's cursor, a report id, back by [`OVERLAP_MS`], so that reports that were stored late are not missed. The
/// first 48 bits of such an id (a version 7 UUID) are its time in milliseconds.
fn move_cursor_back_in_time(id: Uuid) -> Uuid {
    const BITS_AFTER_TIMESTAMP: u32 = 80;
    Uuid::from_u128(
        id.as_u128()
            .saturating_sub(OVERLAP_MS << BITS_AFTER_TIMESTAMP),
    )
}
