//! Searches uploaded pictures for QR codes within a budget of memory and time, because anybody may upload one.

mod decode;

use std::time::{Duration, Instant};

use tokio::sync::{Semaphore, SemaphorePermit};
use tongguan_certificate::qr;

/// After this time the search begins no further attempt. Most photographs are read in the first one.
const SEARCH_TIME: Duration = Duration::from_secs(5);

/// How long an upload waits for a worker.
pub(crate) const MAX_WAIT: Duration = Duration::from_secs(15);

/// One permit for each file that may be read at the same time.
pub(crate) static WORKERS: Semaphore = Semaphore::const_new(2);

/// Why no certificate can be read.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum ScanError {
    /// The picture shows no readable code.
    NoCode,
    /// The picture shows the codes of several certificates.
    Several,
    /// Decoding the picture would take too much memory.
    TooLarge,
    /// Other pictures keep all workers busy.
    Busy,
}

/// Runs blocking work. The work keeps its permit until it ends, also if the client has disconnected by then.
pub(crate) async fn run_blocking_with_permit<T: Send + 'static>(
    worker: SemaphorePermit<'static>,
    work: impl FnOnce() -> T + Send + 'static,
) -> Option<T> {
    let task = tokio::task::spawn_blocking(move || {
        let _worker = worker;
        work()
    });
    task.await.ok()
}

/// Returns the texts of the codes in a picture.
pub(crate) fn find_qr_codes(file: &[u8]) -> Result<Vec<String>, ScanError> {
    let picture = decode::to_grey(file)?;

    let deadline = Instant::now() + SEARCH_TIME;
    let has_time = || Instant::now() < deadline;
    qr::read_untrusted_grey(picture.width, picture.pixels, &has_time).map_err(|_| ScanError::NoCode)
}

#[cfg(test)]
mod tests {
    use futures::FutureExt as _;

    use super::*;

    #[tokio::test]
    async fn decoding_keeps_its_worker_permit_after_the_client_disconnects() {
        static WORKER: Semaphore = Semaphore::const_new(1);
        let (finish, finished) = std::sync::mpsc::channel::<()>();
        let worker = WORKER.acquire().await.unwrap();

        let abandoned = run_blocking_with_permit(worker, move || finished.recv()).now_or_never();

        assert_eq!(abandoned, None);
        assert_eq!(WORKER.available_permits(), 0);
        finish.send(()).unwrap();
        drop(WORKER.acquire().await.unwrap());
    }
}
