//! Runs work that computes or waits for long away from the threads that serve calls.

use tokio::task::{JoinError, spawn_blocking};

/// Runs work on a thread of its own. A panic continues in the caller, and the guard around every
/// server turns it into INTERNAL.
pub async fn run_blocking<T: Send + 'static>(work: impl FnOnce() -> T + Send + 'static) -> T {
    match spawn_blocking(work)
        .await
        .map_err(JoinError::try_into_panic)
    {
        Ok(result) => result,
        Err(Ok(panic)) => std::panic::resume_unwind(panic),
        // The runtime is shutting down, and is about to drop the caller.
        Err(Err(_)) => std::future::pending().await,
    }
}

/// Runs work of which only a few may run at once. The work keeps its permit until it ends, also if
/// the caller has disconnected by then. A panic is an error, because a hostile file can cause one.
pub async fn run_blocking_with_permit<T: Send + 'static>(
    permit: impl Send + 'static,
    work: impl FnOnce() -> T + Send + 'static,
) -> Result<T, JoinError> {
    spawn_blocking(move || {
        let _permit = permit;
        work()
    })
    .await
}

#[cfg(test)]
mod tests {
    use futures::FutureExt as _;
    use tokio::sync::Semaphore;

    use super::*;

    #[tokio::test]
    async fn work_keeps_its_permit_after_the_caller_disconnects() {
        static WORKER: Semaphore = Semaphore::const_new(1);
        let (finish, finished) = std::sync::mpsc::channel::<()>();
        let permit = WORKER.acquire().await.unwrap();

        let abandoned = run_blocking_with_permit(permit, move || finished.recv()).now_or_never();

        assert!(abandoned.is_none());
        assert_eq!(WORKER.available_permits(), 0);
        finish.send(()).unwrap();
        drop(WORKER.acquire().await.unwrap());
    }
}
