//! Searches uploaded pictures for QR codes within a budget of memory and time, because anybody may upload one.

mod decode;

use std::time::{Duration, Instant};

use tokio::sync::Semaphore;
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

/// Returns the texts of the codes in a picture.
pub(crate) fn find_qr_codes(file: &[u8]) -> Result<Vec<String>, ScanError> {
    let picture = decode::to_grey(file)?;

    let deadline = Instant::now() + SEARCH_TIME;
    let has_time = || Instant::now() < deadline;
    qr::read_untrusted_grey(picture.width, picture.pixels, &has_time).map_err(|_| ScanError::NoCode)
}
