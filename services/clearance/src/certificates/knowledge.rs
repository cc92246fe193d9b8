//! How far this process may trust the stored state of certificates. The worker keeps it current.

use std::collections::HashMap;
use std::sync::{PoisonError, RwLock, RwLockReadGuard, RwLockWriteGuard};
use std::time::Duration;

use tongguan_storage::process_mark::RememberedMark;
use tongguan_storage::{Database, count_opened_connections, losses};
use tongguan_vocabulary::Tenant;

use crate::cases::error::CaseError;
use crate::cases::store::restored_copy::is_held_after_loss;
use crate::error::Error;

/// For how long the followers of the peers are overdue.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct KnowledgeAges {
    /// Of the watcher of the rule packs, which serves all tenants.
    pub(crate) rules: Duration,
    /// Of each tenant's slowest follower. Tenants whose followers are on time are left out.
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

/// What the database said last about its losses.
#[derive(Clone, Copy, Default)]
pub(crate) struct Losses {
    /// True if the database went back in time, until the operator has acted.
    pub(crate) is_held: bool,
    /// True if clearance or a peer has lost data, until the operator acknowledges it.
    pub(crate) has_loss: bool,
    /// How many connections the process had opened before this was read.
    opened_connections: u64,
}

#[derive(Default)]
struct KnowledgeState {
    ages: KnowledgeAges,
    losses: Losses,
    mark: RememberedMark,
}

/// The age of what clearance knows about cars, and its losses.
pub(crate) struct Knowledge {
    database: Database,
    max_age: Option<Duration>,
    state: RwLock<KnowledgeState>,
}

impl Knowledge {
    pub(crate) fn new(database: Database, max_age: Option<Duration>) -> Self {
        Self {
            database,
            max_age,
            state: RwLock::default(),
        }
    }

    fn read(&self) -> RwLockReadGuard<'_, KnowledgeState> {
        self.state.read().unwrap_or_else(PoisonError::into_inner)
    }

    fn write(&self) -> RwLockWriteGuard<'_, KnowledgeState> {
        self.state.write().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn follow_mark(&self, mark: RememberedMark) {
        self.write().mark = mark;
    }

    pub(crate) fn set_ages(&self, ages: KnowledgeAges) {
        self.write().ages = ages;
    }

    /// True if a theft or a ban of any real car may have stayed unnoticed for too long.
    pub(crate) fn is_too_old(&self) -> bool {
        self.exceeds_bound(self.read().ages.greatest())
    }

    /// Like [`Knowledge::is_too_old`], for the cars of one tenant.
    pub(crate) fn is_too_old_for(&self, tenant: &Tenant) -> bool {
        let state = self.read();
        let of_tenant = state.ages.tenants.get(tenant).copied().unwrap_or_default();
        self.exceeds_bound(of_tenant.max(state.ages.rules))
    }

    fn exceeds_bound(&self, age: Duration) -> bool {
        self.max_age.is_some_and(|max_age| age > max_age)
    }

    /// Asks the database. The mark comes first, because a lost one is replaced only after the hold is stored.
    pub(crate) async fn read_hold_and_losses(&self) -> Result<Losses, Error> {
        let opened_connections = count_opened_connections();
        let mark = self.read().mark.clone();
        let losses = Losses {
            is_held: mark.is_lost(&self.database).await?
                || is_held_after_loss(&self.database).await?,
            has_loss: losses::has_any(&self.database).await?,
            opened_connections,
        };

        let mut state = self.write();
        if opened_connections >= state.losses.opened_connections {
            state.losses = losses;
        }
        Ok(losses)
    }

    /// Call this after reading the state of a certificate. It asks the database only if a new connection may have led to an older one.
    pub(crate) async fn find_losses(&self) -> Result<Losses, Error> {
        let last = self.read().losses;
        if last.opened_connections == count_opened_connections() {
            return Ok(last);
        }
        Box::pin(self.read_hold_and_losses()).await
    }

    /// Fails while a loss of clearance or of a peer may hide a theft, a ban or a use.
    pub(crate) async fn ensure_not_held(&self) -> Result<(), Error> {
        let holds = |losses: Losses| losses.is_held || losses.has_loss;

        // The operator may have acknowledged the loss a moment ago.
        if holds(self.find_losses().await?) && holds(Box::pin(self.read_hold_and_losses()).await?) {
            return Err(CaseError::HeldAfterLoss.into());
        }
        Ok(())
    }
}
