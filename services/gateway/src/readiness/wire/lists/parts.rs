//! Keeps the listings of an uploaded list compressed until they are stored. Encoded, they take several times the file's size.

use std::collections::VecDeque;

use crate::Error;
use crate::list_memory::ListMemory;
use crate::readiness::store::compression::{compress_rows, decompress_rows};

/// Cars that one transaction stores. Other writers wait for it.
const CARS_PER_PART: usize = 5_000;

/// Encoded listings in the order of their file.
pub(crate) struct ListingParts {
    compressed: VecDeque<Vec<u8>>,
    last_part: Vec<Vec<u8>>,
    last_part_bytes: usize,
    largest_part_bytes: usize,
    count: usize,
    memory: ListMemory,
}

impl ListingParts {
    pub(super) fn new(memory: ListMemory) -> Self {
        Self {
            compressed: VecDeque::new(),
            last_part: Vec::new(),
            last_part_bytes: 0,
            largest_part_bytes: 0,
            count: 0,
            memory,
        }
    }

    /// The number of all listings that were added.
    pub(crate) fn count(&self) -> usize {
        self.count
    }

    pub(super) fn push(&mut self, listing: Vec<u8>) -> Result<(), Error> {
        if self.last_part.len() == CARS_PER_PART {
            let mut part = compress_rows(self.last_part.iter().map(Vec::as_slice))?;
            part.shrink_to_fit();
            self.memory.reserve(part.len())?;
            self.compressed.push_back(part);
            self.last_part.clear();
            self.last_part_bytes = 0;
        }

        // While a part is compressed or unpacked, it is in memory twice.
        self.last_part_bytes += listing.len();
        if self.last_part_bytes > self.largest_part_bytes {
            self.memory
                .reserve(2 * (self.last_part_bytes - self.largest_part_bytes))?;
            self.largest_part_bytes = self.last_part_bytes;
        }

        self.last_part.push(listing);
        self.count += 1;
        Ok(())
    }

    /// Removes the listings for the next transaction; none after the last.
    pub(crate) fn take_part(&mut self) -> Result<Vec<Vec<u8>>, Error> {
        match self.compressed.pop_front() {
            Some(part) => Ok(decompress_rows(&part)?),
            None => Ok(std::mem::take(&mut self.last_part)),
        }
    }
}
