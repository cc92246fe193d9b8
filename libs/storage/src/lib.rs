//! Access to SQLite and PostgreSQL with one SQL text: idempotency, outbox, inbox, leases, group commit and the vault.
//!
//! Every store follows these rules of portable SQL:
//!
//! 1. Use `$1` placeholders and lower-case SQL. Each statement is a constant in the method that runs it.
//! 2. Use `on conflict (columns) do update set x = excluded.x`, never `on constraint name`.
//! 3. Name all columns, after `returning` too: on PostgreSQL a prepared `*` fails once the table gets another column.
//! 4. Build lists with [`build_query!`] and [`push_list`] after `… in (`, never with `= any($1)`, `unnest` or `json_each`. Insert
//!    bulk rows with [`push_rows`](PushRows) in [`chunks`] (SQLite accepts 32,766 binds, PostgreSQL 65,535).
//! 5. Write `cast(sum(x) as bigint)` and `count(column)`. Do not divide in SQL.
//! 6. Do not use `now()`: bind the time of the `Clock`.
//! 7. Store times as [`Instant`] (`timestamptz` on PostgreSQL, microsecond integer on SQLite).
//! 8. Use `strict` tables on SQLite. Ids are `blob`/`uuid`. JSON is `text`/`jsonb`, bound as `Json<T>` and never queried inside.
//! 9. Send hot and bulk writes through one [`Writer`] per store, and run all others in [`transaction!`]. On SQLite it uses `begin
//!    immediate`, because plain `begin` in WAL mode loses contended transactions. Run a single writing statement with
//!    [`execute!`], or after [`WriteLock::lock_for_writing`].
//! 10. SQLite uses WAL, `synchronous = full` and one file per service.
//! 11. In-memory SQLite uses one connection that is never closed.
//! 12. Errors are classified only in [`Error`].
//! 13. Test every method on both engines: a forgotten `.bind` is NULL on SQLite and an error on PostgreSQL.
//! 14. Lock a row with the read itself, through [`locking!`]. If the engines really differ elsewhere, write out the `match` on
//!     [`On`] with a comment, at most three times per service.
//! 15. On PostgreSQL, use no advisory locks of a session, no `LISTEN/NOTIFY` that must work, and no sequences whose gaps or order matter.

pub mod backup;
mod bulk_insert;
pub mod clock_guard;
mod database;
mod dedicated_connection;
pub mod durable;
pub mod erased_pages;
mod error;
pub mod examine;
#[doc(hidden)]
pub mod fault_injection;
mod idempotency;
mod instant;
pub mod invariants;
pub mod lease;
pub mod losses;
pub mod marks;
mod migrate;
pub mod outbox;
pub mod packed;
mod pooler;
mod postgres_url;
mod primary;
pub mod private;
pub mod probe;
pub mod process_mark;
mod query_builder;
mod reader;
mod record_columns;
pub mod records;
mod replica_check;
mod savepoint;
pub mod seal;
pub mod secret;
mod sqlite_write_lock;
mod statement_timeout;
mod stream_watch;
pub mod vault;
mod writer;

pub use bulk_insert::{Column, PushRows, chunks_for_bulk_insert};
pub use database::{
    Config, Database, On, PoolUsage, Tx, begin, close, commit, connect, ping, pool_usage,
};
pub use error::{Error, Result, is_contended};
pub use idempotency::IdempotentRequest;
pub use instant::Instant;
pub use migrate::{Migrations, has_schema, migrate};
pub use packed::{Dictionary, Packed, Parts};
pub use postgres_url::ServerVerification;
pub use primary::count_opened_connections;
pub use query_builder::{CHUNK, chunks, push_list};
pub use reader::{Lookup, ReadWorker, Reader};
pub use record_columns::{PACKED_PLACEHOLDER, RecordColumns, decode_record};
pub use savepoint::{
    release_or_roll_back, release_savepoint, roll_back_to_savepoint, set_savepoint,
};
pub use sqlite_write_lock::{ImmediateTransaction, WriteLock, WriteLockGuard};
#[doc(hidden)]
pub use sqlx;
pub use sqlx_postgres::{PgPool, Postgres};
pub use sqlx_sqlite::{Sqlite, SqlitePool};
pub use statement_timeout::{boxed, set_statement_timeout, with_statement_timeout};
pub use stream_watch::StreamWatch;
pub use vault::Vault;
pub use writer::{Answers, Committer, GroupCommit, Writer};
