//! Signs on separate threads, so that a slow token does not block other calls.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc::{SyncSender, sync_channel};
use std::thread;
use std::time::Duration;

use tokio::sync::oneshot;

use crate::certificates::error::IssuerError;
use crate::error::Error;

/// Maximum number of waiting signatures per key. Further signatures would come too late for their callers.
pub(super) const MAX_WAITING: usize = 64;
/// Timeout of a signature, longer than any working token needs.
const SIGNING_TIMEOUT: Duration = Duration::from_secs(10);

type SigningJob = Box<dyn FnOnce() + Send>;

/// A thread that runs the signing jobs of one key, in order.
#[derive(Clone)]
pub(super) struct SigningQueue {
    jobs: SyncSender<SigningJob>,
    waiting: Arc<AtomicUsize>,
    timeout: Duration,
}

impl SigningQueue {
    /// Starts the thread for the key with this name. It ends with the last handle to the queue.
    pub(super) fn start(name: &str) -> std::io::Result<Self> {
        let (jobs, receiver) = sync_channel::<SigningJob>(MAX_WAITING);
        let work = move || {
            for job in receiver {
                // A panic drops the job's answer channel, so only its own caller gets an error. The next job runs normally.
                let _panic = catch_unwind(AssertUnwindSafe(job));
            }
        };

        thread::Builder::new()
            .name(format!("sign {name}"))
            .spawn(work)?;
        Ok(Self {
            jobs,
            waiting: Arc::default(),
            timeout: SIGNING_TIMEOUT,
        })
    }

    /// Runs a job on the thread and waits for its result. Fails at once if the queue is full.
    pub(super) async fn run<T: Send + 'static>(
        &self,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> Result<T, Error> {
        let (sender, receiver) = oneshot::channel();
        let slot = QueueSlot::acquire(&self.waiting);
        let job = move || {
            let _slot = slot;
            // If the caller is gone, the token need not sign.
            if !sender.is_closed() {
                let _caller_left = sender.send(work());
            }
        };

        if self.jobs.try_send(Box::new(job)).is_err() {
            let waiting = self.waiting.load(Ordering::Relaxed);
            return Err(IssuerError::SignerBusy { waiting }.into());
        }

        if let Ok(Ok(result)) = tokio::time::timeout(self.timeout, receiver).await {
            return Ok(result);
        }
        let problem = format!("timeout: no signature within {:?}", self.timeout);
        Err(tongguan_certificate::Error::SignerUnavailable(problem).into())
    }
}

/// A slot in the queue, counted until it is dropped.
struct QueueSlot(Arc<AtomicUsize>);

impl QueueSlot {
    fn acquire(waiting: &Arc<AtomicUsize>) -> Self {
        waiting.fetch_add(1, Ordering::Relaxed);
        Self(waiting.clone())
    }
}

impl Drop for QueueSlot {
    fn drop(&mut self) {
        self.0.fetch_sub(1, Ordering::Relaxed);
    }
}

#[cfg(test)]
mod tests {
    use std::sync::mpsc::channel;

    use futures::FutureExt as _;
    use tongguan_rpc::Failure as _;
    use tonic::Code;

    use super::*;

    #[tokio::test]
    async fn slow_token_does_not_block_other_queues() {
        let queue = SigningQueue::start("slow").unwrap();
        let (permit, permission) = channel::<()>();
        let mut slow = Box::pin(queue.run(move || permission.recv().is_ok()));
        // The test has one thread. If the token blocked it, nothing below would run.
        assert!(slow.as_mut().now_or_never().is_none());
        let other = SigningQueue::start("quick").unwrap();
        assert_eq!(other.run(|| 7).await.unwrap(), 7);
        permit.send(()).unwrap();
        assert!(slow.await.unwrap());
    }

    #[tokio::test]
    async fn full_queue_rejects_jobs_until_there_is_room() {
        let queue = SigningQueue::start("full").unwrap();
        let (began, begun) = channel::<()>();
        let (permit, permission) = channel::<()>();
        let mut first = Box::pin(queue.run(move || {
            began.send(()).unwrap();
            permission.recv().is_ok()
        }));
        assert!(first.as_mut().now_or_never().is_none());
        begun.recv().unwrap();

        let mut waiting: Vec<_> = (0..MAX_WAITING)
            .map(|n| Box::pin(queue.run(move || n)))
            .collect();
        for call in &mut waiting {
            assert!(call.as_mut().now_or_never().is_none());
        }
        let refused = queue.run(|| 0).await.unwrap_err();
        assert_eq!(refused.code(), Code::Unavailable);
        assert!(refused.retry_after().is_some());

        // A cancelled request is not signed.
        let gone = waiting.pop();
        drop(gone);
        permit.send(()).unwrap();
        assert!(first.await.unwrap());
        for (n, call) in waiting.into_iter().enumerate() {
            assert_eq!(call.await.unwrap(), n);
        }
        assert_eq!(queue.run(|| 9).await.unwrap(), 9);
    }

    #[tokio::test]
    async fn signing_timeout_is_reported_as_unavailable() {
        let queue = SigningQueue {
            timeout: Duration::from_millis(20),
            ..SigningQueue::start("never").unwrap()
        };
        let (_go, permission) = channel::<()>();
        let late = queue
            .run(move || permission.recv().is_ok())
            .await
            .unwrap_err();
        assert_eq!(late.code(), Code::Unavailable);
    }

    #[tokio::test]
    async fn panicking_job_does_not_affect_the_next() {
        let queue = SigningQueue::start("faulty").unwrap();
        let failed = queue.run(|| -> u8 { panic!("a module that fails") }).await;
        assert_eq!(failed.unwrap_err().code(), Code::Unavailable);
        assert_eq!(queue.run(|| 9).await.unwrap(), 9);
    }
}
