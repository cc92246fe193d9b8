//! How far this process may trust the stored state of certificates. The worker keeps it current.

use std::collections::HashMap;
use std::sync::{PoisonError, RwLock, RwLockReadGuard, RwLockWriteGuard};
use std::time::Duration;

use tongguan_vocabulary::Tenant;

use crate::error::Error;

/// For how long the followers of the peers are overdue.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct KnowledgeAges {
    /// Of the watcher of the rule packs, which serves all tenants.
    pub(crate) rules: Duration,
    /// Of each tenant's slower follower. Tenants whose followers are on time are left out.
    pub(crate) tenants: HashMap<Tenant, Duration>,
}

impl KnowledgeAges {
    /// The greatest age outside the sandboxes.
    pub(crate) fn greatest(&self) -> Duration {
        let real = self
            .tenants
            .iter()
            .filter(|(tenant, _)| !tenant.is_sandbox());
        real.map(|(_, age)| *age).fold(self.rules, Duration::max)
    }
}

#[derive(Default)]
pub(crate) struct KnowledgeState {
    pub(crate) ages: KnowledgeAges,
    /// True if the database went back in time, until the operator has acted.
    pub(crate) is_held: bool,
    /// True if clearance or a peer has lost data, until the operator acknowledges it.
    pub(crate) has_loss: bool,
}

/// The age of what clearance knows about cars, and its losses.
pub(crate) struct Knowledge {
    max_age: Option<Duration>,
    state: RwLock<KnowledgeState>,
}

impl Knowledge {
    pub(crate) fn new(max_age: Option<Duration>) -> Self {
        Self {
            max_age,
            state: RwLock::default(),
        }
    }

    pub(crate) fn read(&self) -> RwLockReadGuard<'_, KnowledgeState> {
        self.state.read().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn write(&self) -> RwLockWriteGuard<'_, KnowledgeState> {
        self.state.write().unwrap_or_else(PoisonError::into_inner)
    }

    /// True if a theft or a ban of any real car may have stayed unnoticed for too long.
    pub(crate) fn is_too_old(&self) -> bool {
        self.max_age
            .is_some_and(|max_age| self.read().ages.greatest() > max_age)
    }

    /// Like [`Knowledge::is_too_old`], for the cars of one tenant.
    pub(crate) fn is_too_old_for(&self, tenant: &Tenant) -> bool {
        let state = self.read();
        let of_tenant = state.ages.tenants.get(tenant).copied().unwrap_or_default();
        self.max_age
            .is_some_and(|max_age| of_tenant.max(state.ages.rules) > max_age)
    }

    pub(crate) fn ensure_not_held(&self) -> Result<(), Error> {
        if self.read().is_held {
            return Err(Error::HeldAfterLoss);
        }
        Ok(())
    }
}
