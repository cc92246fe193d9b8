//! Copies mandates into the registry that a request could not copy, and those that an earlier release stored.

use std::sync::Arc;
use std::time::Duration;

use crate::cases::service::Cases;

/// A request copies its own change at once, so this only follows an outage, a filing in bulk or an upgrade.
const INTERVAL: Duration = Duration::from_secs(1);

/// Publishes changed mandates until the process stops.
pub(crate) async fn run_mandate_publisher(cases: Arc<Cases>) {
    let publishing = async {
        loop {
            if let Err(error) = cases.publish_all_mandates().await {
                tracing::warn!(%error, "mandates could not be copied into the registry; they are sent again");
            }
            tokio::time::sleep(INTERVAL).await;
        }
    };
    cases.tasks.stopping().run_until_cancelled(publishing).await;
}
