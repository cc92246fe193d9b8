//! Tests the storage library on every database.
#![expect(
    clippy::unwrap_used,
    reason = "a failed step should fail the test at that line"
)]

mod closing;
mod examine;
mod files;
mod fixtures;
mod forms;
mod full;
mod idempotency;
mod locking;
mod migrate;
mod outbox;
mod rows;
mod session;
mod tls;
mod vault;
mod writer;
mod wrong_clock;
