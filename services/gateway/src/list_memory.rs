//! Bounds the memory for reading uploaded lists. Small and large lists have separate budgets, so that one large list keeps out
//! no small one.

use std::sync::{Arc, LazyLock, Mutex, PoisonError};

use bytes::Bytes;
use tongguan_lists::Upload;
use tongguan_meters::count_upload_refusal;
use tongguan_rpc::{MemoryBudget, MemoryReservation};

use crate::Error;
use crate::memory_limit::read_memory_limit;

static SMALL_LISTS: MemoryBudget = MemoryBudget::new(64 << 20);
/// A list that needs more is a large one.
const MAX_SMALL_LIST_BYTES: usize = 24 << 20;
static LARGE_LISTS: LazyLock<MemoryBudget> =
    LazyLock::new(|| MemoryBudget::new(CONTAINER_SHARE.unwrap_or(256 << 20)));

/// The memory that large lists must leave for the program, the files that arrive and the small lists.
const BYTES_FOR_OTHER_WORK: usize = 300 << 20;

/// The most that large lists may take in a container. Elsewhere, a list that is read alone may take what its file needs.
static CONTAINER_SHARE: LazyLock<Option<usize>> = LazyLock::new(|| {
    read_memory_limit().map(|limit| limit.saturating_sub(BYTES_FOR_OTHER_WORK).max(limit / 3))
});

/// The memory of one list. It is released when the last clone is dropped.
#[derive(Clone)]
pub(crate) struct ListMemory {
    max_bytes: usize,
    usage: Arc<Mutex<Usage>>,
}

struct Usage {
    requested_bytes: usize,
    reservation: MemoryReservation,
    is_large: bool,
}

impl ListMemory {
    pub(crate) fn new() -> Self {
        let usage = Usage {
            requested_bytes: 0,
            reservation: SMALL_LISTS.reservation(),
            is_large: false,
        };
        Self {
            max_bytes: CONTAINER_SHARE.unwrap_or(usize::MAX),
            usage: Arc::new(Mutex::new(usage)),
        }
    }

    /// Reserves more bytes. After an error, the list must be given up.
    pub(crate) fn reserve(&self, bytes: usize) -> Result<(), Error> {
        if self.try_reserve(bytes) {
            Ok(())
        } else {
            Err(self.refusal())
        }
    }

    fn try_reserve(&self, bytes: usize) -> bool {
        let mut usage = self.usage.lock().unwrap_or_else(PoisonError::into_inner);
        usage.requested_bytes = usage.requested_bytes.saturating_add(bytes);
        if usage.requested_bytes > self.max_bytes {
            return false;
        }

        let fits_its_kind = usage.is_large || usage.requested_bytes <= MAX_SMALL_LIST_BYTES;
        if fits_its_kind && usage.reservation.grow(bytes).is_ok() {
            return true;
        }

        // A small list that has grown, or found its budget full, moves to the large ones.
        let large = LARGE_LISTS.reservation();
        if usage.is_large || large.grow(usage.requested_bytes).is_err() {
            count_upload_refusal();
            return false;
        }
        usage.reservation = large;
        usage.is_large = true;
        true
    }

    /// Why the last reservation was refused.
    pub(crate) fn refusal(&self) -> Error {
        let usage = self.usage.lock().unwrap_or_else(PoisonError::into_inner);
        if usage.requested_bytes > self.max_bytes {
            Error::ListNeedsTooMuchMemory(self.max_bytes)
        } else {
            Error::UploadsBusy
        }
    }
}

/// An uploaded list, with the memory for reading it.
#[derive(Clone)]
pub(crate) struct ListFile {
    pub(crate) bytes: Bytes,
    pub(crate) memory: ListMemory,
}

impl Upload for ListFile {
    fn bytes(&self) -> &[u8] {
        &self.bytes
    }

    fn reserve_memory(&self, bytes: usize) -> bool {
        self.memory.try_reserve(bytes)
    }
}

#[cfg(test)]
mod tests {
    use tongguan_lists::{List, ListError, Options, ReadPlan};

    use super::*;

    #[test]
    fn list_that_takes_the_whole_budget_keeps_out_large_ones_but_no_small_one() {
        let large = ListMemory::new();
        large.reserve(30 << 20).unwrap();
        ListMemory::new().reserve(30 << 20).unwrap();
        large
            .reserve(CONTAINER_SHARE.unwrap_or(1 << 30) - (30 << 20))
            .unwrap();

        assert!(matches!(
            ListMemory::new().reserve(30 << 20),
            Err(Error::UploadsBusy)
        ));
        ListMemory::new().reserve(1 << 20).unwrap();

        drop(large);
        ListMemory::new().reserve(30 << 20).unwrap();
    }

    #[test]
    fn document_that_would_exceed_the_container_is_refused_but_its_lines_are_read() {
        let cars = vec![r#"{"make":"BYD","year":2022}"#; 5_000];
        let xml = "<car><make>BYD</make><year>2022</year></car>".repeat(5_000);
        let open = |text: String| {
            let memory = ListMemory {
                max_bytes: 1 << 20,
                ..ListMemory::new()
            };
            let file = ListFile {
                bytes: text.into(),
                memory: memory.clone(),
            };
            (
                List::open_upload(Arc::new(file), ReadPlan::LISTINGS, &Options::default()),
                memory,
            )
        };

        for document in [
            format!("[{}]", cars.join(",")),
            format!("<cars>{xml}</cars>"),
        ] {
            let (list, memory) = open(document);
            assert!(matches!(list, Err(ListError::NoMemory)));
            assert!(matches!(memory.refusal(), Error::ListNeedsTooMuchMemory(_)));
        }
        let (lines, _) = open(cars.join("\n"));
        assert_eq!(lines.unwrap().next().unwrap().unwrap().line, 1);
    }
}
