//! Announces changes of rules, tariffs and exchange rates. It polls, because a scheduled pack comes into force without a write.

use std::time::Duration;

use tokio_util::sync::CancellationToken;
use tongguan_vocabulary::{Clock, Tenant};

use crate::Error;
use crate::events::domain::find_rule_changes;
use crate::events::peers::FeedClients;
use crate::events::store::EventStore;
use crate::peers::fetch_rule_versions;

const POLL_INTERVAL: Duration = Duration::from_secs(2);
const CALL_TIMEOUT: Duration = Duration::from_secs(10);

/// Every replica runs one. The store lets only the first of them announce a change.
pub(crate) struct RuleChangeAnnouncer {
    pub(crate) store: EventStore,
    pub(crate) clients: FeedClients,
    pub(crate) clock: Clock,
}

impl RuleChangeAnnouncer {
    /// Runs until the process stops.
    pub(crate) async fn run(self, stopping: CancellationToken) {
        // A token must name a tenant. Any name but a sandbox's gets the same versions.
        let Ok(tenant) = "gateway".parse() else {
            return;
        };
        let mut is_failing = false;

        while !stopping.is_cancelled() {
            let result = self.announce_changes(&tenant, &stopping).await;
            match &result {
                Err(Error::Peer(error)) if error.is_not_installed() => return,
                Err(error) if !is_failing && !stopping.is_cancelled() => {
                    tracing::warn!(%error, "cannot announce changes of the rules; retrying");
                }
                _ => {}
            }
            is_failing = result.is_err();
            stopping
                .run_until_cancelled(tokio::time::sleep(POLL_INTERVAL))
                .await;
        }
    }

    async fn announce_changes(
        &self,
        tenant: &Tenant,
        stopping: &CancellationToken,
    ) -> Result<(), Error> {
        // In this order, the current versions are never older than the announced ones.
        let announced = self.store.list_announcements().await?;
        let FeedClients { peers, identity } = &self.clients;
        let fetch = fetch_rule_versions(peers, identity, tenant, CALL_TIMEOUT);
        let current = stopping
            .run_until_cancelled(fetch)
            .await
            .ok_or(Error::Interrupted)??;

        let is_first_sight = announced.is_empty();
        let propagation_time = current.propagation_time;
        let changes = find_rule_changes(announced, current);
        if changes.is_empty() {
            return Ok(());
        }
        if is_first_sight {
            return self.store.store_first_versions(&changes).await;
        }

        // A receiver asks again at once, and must get the new answer from every replica of destinations.
        let propagation = tokio::time::sleep(propagation_time);
        stopping
            .run_until_cancelled(propagation)
            .await
            .ok_or(Error::Interrupted)?;

        for change in &changes {
            self.store.announce_change(change, self.clock.now()).await?;
        }
        Ok(())
    }
}
