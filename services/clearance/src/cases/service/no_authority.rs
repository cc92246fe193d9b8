//! Tenants whose set-up has declared that no authority works for them.

use std::sync::{Arc, PoisonError, RwLock};
use std::time::Duration;

use tongguan_access::Caller;
use tongguan_vocabulary::Tenant;

use super::callers::Callers;
use crate::domain::cases::authorities::Authorities;
use crate::error::Error;

/// How often the declarations that other replicas stored are read.
const POLL_INTERVAL: Duration = Duration::from_secs(5);

/// This process's copy of the stored declarations. Clones share it.
#[derive(Clone, Default)]
pub(crate) struct TenantsWithoutAuthority(Arc<RwLock<Vec<Tenant>>>);

impl TenantsWithoutAuthority {
    pub(crate) fn to_vec(&self) -> Vec<Tenant> {
        let tenants = self.0.read().unwrap_or_else(PoisonError::into_inner);
        tenants.clone()
    }

    /// Adds those of the stored tenants that the list lacks. It removes none, because `stored` may have been read before the
    /// latest declaration.
    fn extend(&self, stored: Vec<Tenant>) {
        let mut tenants = self.0.write().unwrap_or_else(PoisonError::into_inner);
        for tenant in stored {
            if !tenants.contains(&tenant) {
                tenants.push(tenant);
            }
        }
    }
}

impl Callers {
    /// Records that no authority works for the caller's tenant, so that two of its own officers decide in an authority's place.
    pub(crate) async fn declare_no_authority(&self, caller: &Caller) -> Result<(), Error> {
        let now = self.clock.now();
        self.authority_store
            .declare_no_authority(&caller.tenant, now)
            .await?;
        self.load_tenants_without_authority().await
    }

    pub(crate) async fn load_tenants_without_authority(&self) -> Result<(), Error> {
        let stored = self
            .authority_store
            .list_tenants_without_authority()
            .await?;
        self.tenants_without_authority.extend(stored);
        Ok(())
    }

    /// Reads the declarations regularly, until the process stops.
    pub(crate) async fn poll_tenants_without_authority(self) {
        let stopping = self.tasks.stopping();

        // The timeout is the normal case: the interval has passed and the process is not stopping.
        while tokio::time::timeout(POLL_INTERVAL, stopping.cancelled())
            .await
            .is_err()
        {
            if let Err(error) = self.load_tenants_without_authority().await {
                tracing::debug!(%error, "cannot read the tenants without an authority; retrying");
            }
        }
    }

    pub(crate) fn authorities(&self) -> Authorities {
        Authorities {
            tenants: self.config.authorities.clone(),
            declared_absent: self.config.no_authority,
            absent_for: self.tenants_without_authority.to_vec(),
        }
    }
}
