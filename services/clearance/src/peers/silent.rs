//! Lets a long job, such as a ship's manifest, wait only once for a peer that does not answer.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use tongguan_rpc::PeerError;
use tonic::Status;

tokio::task_local! {
    static SILENT_PEERS: SilentPeers;
}

/// The outages that one job has met, by peer.
#[derive(Clone, Default)]
pub(crate) struct SilentPeers(Arc<Mutex<BTreeMap<&'static str, PeerError>>>);

impl SilentPeers {
    /// Runs a part of the job.
    pub(crate) async fn scope<T>(self, work: impl Future<Output = T>) -> T {
        SILENT_PEERS.scope(self, work).await
    }

    fn lock(&self) -> MutexGuard<'_, BTreeMap<&'static str, PeerError>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Makes a call, unless its job has met an outage of this peer already.
pub(super) async fn call_unless_silent<T>(
    peer: &'static str,
    call: impl Future<Output = Result<T, Status>>,
) -> Result<T, PeerError> {
    let silent = SILENT_PEERS.try_with(SilentPeers::clone).ok();
    if let Some(outage) = silent
        .as_ref()
        .and_then(|silent| silent.lock().get(peer).cloned())
    {
        return Err(outage);
    }

    let result = call.await.map_err(super::map_peer_error(peer));
    if let (Some(silent), Err(error)) = (&silent, &result)
        && error.is_outage()
    {
        silent.lock().insert(peer, error.clone());
    }
    result
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn job_asks_a_silent_peer_only_once() {
        let ask = async |peer| call_unless_silent(peer, async { Ok(()) }).await.is_ok();
        let job = SilentPeers::default();

        let failing =
            call_unless_silent::<()>("registry", async { Err(Status::deadline_exceeded("")) });
        assert!(job.clone().scope(failing).await.unwrap_err().is_outage());

        assert!(!job.clone().scope(ask("registry")).await);
        assert!(job.scope(ask("inspection")).await);
        assert!(ask("registry").await);
    }
}
