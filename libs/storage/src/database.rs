//! Access to either engine: an enum of two pools, and macros that compile one body for both.

use std::path::{Path, PathBuf};
use std::str::FromStr;
use std::time::{Duration, Instant};

use percent_encoding::percent_decode_str;
use serde::{Deserialize, Serialize};
use sqlx::Transaction;
use sqlx_postgres::{PgPool, Postgres};
use sqlx_sqlite::SqlitePool;
use sqlx_sqlite::{SqliteConnectOptions, SqliteJournalMode, SqlitePoolOptions, SqliteSynchronous};

use crate::postgres_url::{ServerVerification, parse_hosts, server_verification};
use crate::query_builder::STATEMENT_CACHE_CAPACITY;
use crate::sqlite_write_lock::{ImmediateTransaction, close_write_connection};
use crate::{Error, Result, primary, with_statement_timeout};

/// A value for either engine.
#[derive(Debug, Clone)]
pub enum On<S, P> {
    /// SQLite, the embedded default.
    Sqlite(S),
    /// PostgreSQL, production.
    Postgres(P),
}

impl<S, P> On<S, P> {
    /// Returns the value for this engine.
    pub(crate) fn choose_by_engine<T>(&self, sqlite: T, postgres: T) -> T {
        match self {
            Self::Sqlite(_) => sqlite,
            Self::Postgres(_) => postgres,
        }
    }
}

/// A pool of either engine; cheap to clone.
pub type Database = On<SqlitePool, PgPool>;

/// A transaction of either engine.
pub type Tx = On<ImmediateTransaction, Transaction<'static, Postgres>>;

/// Runs one body on the engine of `$db`. The body ends in `.await` and returns sqlx's result; the macro returns [`Result`].
#[macro_export]
macro_rules! on {
    ($db:expr, |$connection:ident| $body:expr) => {
        match $db {
            $crate::On::Sqlite($connection) => $body.map_err($crate::Error::from),
            $crate::On::Postgres($connection) => $crate::with_statement_timeout(async { $body })
                .await
                .map_err($crate::Error::from),
        }
    };
}

/// Runs one statement without result rows on the engine of `$db`. The body ends in `.execute(…)`; the macro returns the number of
/// changed rows.
#[macro_export]
macro_rules! execute {
    ($db:expr, |$connection:ident| $body:expr) => {
        match $db {
            $crate::On::Sqlite($connection) => {
                let _turn = $crate::WriteLock::lock_for_writing(&*$connection).await;
                $body
                    .await
                    .map(|done| done.rows_affected())
                    .map_err($crate::Error::from)
            }
            $crate::On::Postgres($connection) => $crate::with_statement_timeout($body)
                .await
                .map(|done| done.rows_affected())
                .map_err($crate::Error::from),
        }
    };
}

/// Runs a transaction and commits it. Retries it after a conflict with another writer.
///
/// The body receives `$tx: &mut Tx`, must be safe to run again, and returns `Result<T, E>` with `E: Error +
/// From<storage::Error>`. An error rolls everything back. If the body returns early, name the error's type: `transaction!(db,
/// Error, |tx| { … })`. After such a body, `before_commit: …` names an expression to run once the body has succeeded.
#[macro_export]
macro_rules! transaction {
    ($db:expr, $error:ty, |$tx:ident| $body:block $(, before_commit: $hook:expr)?) => {
        $crate::transaction!($db, |$tx| {
            // In a block of its own, the body can return early.
            let outcome: ::std::result::Result<_, $error> = async { $body }.await;
            outcome $(.inspect(|_| $hook))?
        })
    };
    ($db:expr, |$tx:ident| $body:block) => {{
        let mut attempt: u32 = 0;
        loop {
            let outcome = async {
                let mut begun = $crate::begin(&$db).await?;
                let value = {
                    let $tx = &mut begun;
                    let run = async { $body };
                    run.await?
                };
                $crate::commit(begun).await?;
                Ok(value)
            };
            // Boxed, because the caller's future would otherwise contain the type of the whole transaction, which compiles
            // slowly.
            match $crate::boxed(outcome).await {
                Err(error) if attempt < 8 && $crate::is_contended(&error) => attempt += 1,
                finished => break finished,
            }
        }
    }};
}

/// Returns the statement that reads rows in `$tx` and locks them until the transaction ends.
///
/// `locking!(tx, "select a from t where id = $1")` adds `for update` on PostgreSQL. On SQLite the transaction, begun with
/// `immediate`, is the lock already, and an update of the row would only rewrite its pages. Returns `&'static str`. Lock several
/// rows in the same order everywhere.
#[macro_export]
macro_rules! locking {
    ($tx:expr, $read:literal) => {
        match &*$tx {
            $crate::On::Sqlite(_) => $read,
            $crate::On::Postgres(_) => concat!($read, " for update"),
        }
    };
}

/// Address and settings of a database.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Config {
    /// `sqlite://path/to/file.db`, `sqlite::memory:` or `postgres://user:password@host/database`. A PostgreSQL address may name
    /// several hosts, `one:5432,two:5432`: the pool uses the one that accepts writes, and follows it when it changes. Over a
    /// network add `?sslmode=verify-full`. For authorities of your own, also add `&sslrootcert=` with a PEM file or `system`.
    pub url: String,
    /// Maximum number of connections.
    pub max_connections: u32,
    /// True if PostgreSQL schemas are migrated at start; SQLite schemas always are.
    pub auto_migrate: bool,
    /// The name of PostgreSQL's sessions, unless the address has an `application_name`. The program sets it.
    #[serde(skip)]
    pub application_name: Option<String>,
}

impl Default for Config {
    fn default() -> Self {
        Self {
            url: String::new(),
            max_connections: 8,
            auto_migrate: false,
            application_name: None,
        }
    }
}

impl Config {
    /// The default settings with a SQLite file.
    pub fn file(path: &Path) -> Self {
        // In an address, these two characters begin an escape and the query.
        let path = path
            .display()
            .to_string()
            .replace('%', "%25")
            .replace('?', "%3F");
        Self {
            url: format!("sqlite://{path}"),
            ..Self::default()
        }
    }

    pub(crate) fn is_postgres(&self) -> bool {
        self.url.starts_with("postgres:") || self.url.starts_with("postgresql:")
    }

    /// Returns how the database server is verified before the password is sent to it. SQLite is always local.
    pub fn server_verification(&self) -> Result<ServerVerification> {
        if self.is_postgres() {
            server_verification(&self.url)
        } else {
            Ok(ServerVerification::Local)
        }
    }

    /// A PostgreSQL address without its password and its settings. It tells one database from another.
    pub fn describe_postgres_address(&self) -> Option<String> {
        let hosts = parse_hosts(&self.url).ok().filter(|_| self.is_postgres())?;
        let first = hosts.first()?;
        let servers: Vec<String> = hosts
            .iter()
            .map(|host| format!("{}:{}", host.get_host(), host.get_port()))
            .collect();

        // The options can choose a schema.
        let (name, options) = (
            first.get_database().unwrap_or_default(),
            first.get_options().unwrap_or_default(),
        );
        Some(
            format!(
                "{}@{}/{name} {options}",
                first.get_username(),
                servers.join(",")
            )
            .trim_end()
            .to_owned(),
        )
    }

    /// Path of the SQLite file, if the address names one.
    pub fn sqlite_file(&self) -> Option<PathBuf> {
        let path = self.url.strip_prefix("sqlite:")?;
        path.strip_prefix("//")
            .unwrap_or(path)
            .split('?')
            .next()
            .filter(|path| !path.contains(":memory:"))
            .map(|path| {
                percent_decode_str(path)
                    .decode_utf8_lossy()
                    .into_owned()
                    .into()
            })
    }

    /// Path of the SQLite file if it does not exist yet. The first connection creates it.
    pub fn missing_sqlite_file(&self) -> Option<PathBuf> {
        self.sqlite_file().filter(|path| !path.exists())
    }
}

/// Opens a pool. Creates a missing SQLite file, and always sets full durability on SQLite.
pub async fn connect(config: &Config) -> Result<Database> {
    if config.is_postgres() {
        return primary::connect(config).await.map(On::Postgres);
    }
    let url = config.url.as_str();
    // sqlx would take any other address for the path of a file, and create that file.
    if !url.starts_with("sqlite:") {
        return Err(Error::Address);
    }

    let is_in_memory = url.contains(":memory:");
    let options = SqliteConnectOptions::from_str(url)?
        .create_if_missing(true)
        // Applies to new files. The larger records take 1 to 2 KiB, so a page of 4 KiB would waste the space of half a row.
        .page_size(8_192)
        .journal_mode(SqliteJournalMode::Wal)
        .synchronous(SqliteSynchronous::Full)
        // On macOS a plain `fsync` leaves the data in the disk's cache. Other systems ignore this.
        .pragma("fullfsync", "on")
        .foreign_keys(true)
        // Erased data must not stay in freed pages.
        .pragma("secure_delete", "on")
        // 8 MiB per connection: with the default of 2 MiB, a busy database reads its inner pages from the file again and again.
        .pragma("cache_size", "-8000")
        // Keeps the changed pages of a long statement in memory, not in a file.
        .pragma("temp_store", "memory")
        // Writes pages from the log to the file only after 64 MiB, so that a page that changes often is written once.
        .pragma("wal_autocheckpoint", "8000")
        // Rows that a statement reads ahead of its consumer. With fewer rows, the two threads wake each other all the time.
        .row_buffer_size(256)
        .statement_cache_capacity(STATEMENT_CACHE_CAPACITY)
        .busy_timeout(Duration::from_secs(5));

    if !is_in_memory && let Some(folder) = options.get_filename().parent() {
        crate::private::create_folder(folder)
            .map_err(|error| Error::Unavailable(sqlx::Error::Io(error)))?;
    }

    // An in-memory database exists only as long as its connection, so it gets exactly one, which is never closed.
    let pool = SqlitePoolOptions::new()
        .max_connections(if is_in_memory {
            1
        } else {
            config.max_connections.clamp(2, 8)
        })
        .min_connections(u32::from(is_in_memory))
        .idle_timeout(None)
        .max_lifetime(None)
        .acquire_timeout(Duration::from_secs(5))
        .test_before_acquire(false)
        .connect_with(options.clone())
        .await?;
    #[cfg(unix)]
    crate::private::close_database_to_others(options.get_filename());
    Ok(On::Sqlite(pool))
}

/// Begins a write transaction. On SQLite, competing writers queue instead of failing.
pub async fn begin(database: &Database) -> Result<Tx> {
    let started_at = Instant::now();
    let transaction = match database {
        On::Sqlite(pool) => On::Sqlite(ImmediateTransaction::begin(pool).await?),
        On::Postgres(pool) => On::Postgres(primary::begin(pool).await?),
    };

    tongguan_meters::BEGIN_DURATION.record(started_at.elapsed().as_secs_f64(), &[]);
    Ok(transaction)
}

/// Connection counts of a pool.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PoolUsage {
    /// Connections in use.
    pub used: u32,
    /// Open connections that are free.
    pub idle: u32,
    /// Maximum number of connections.
    pub max_connections: u32,
}

/// Returns the current connection counts of the database's pool.
pub fn pool_usage(database: &Database) -> PoolUsage {
    fn counts<D: sqlx::Database>(pool: &sqlx::Pool<D>) -> PoolUsage {
        let size = pool.size();
        let idle = size.min(pool.num_idle() as u32);
        PoolUsage {
            used: size - idle,
            idle,
            max_connections: pool.options().get_max_connections(),
        }
    }

    match database {
        On::Sqlite(pool) => counts(pool),
        On::Postgres(pool) => counts(pool),
    }
}

/// Closes all connections of the database's pool, and on SQLite the one that runs its transactions.
pub async fn close(database: &Database) {
    match database {
        On::Sqlite(pool) => {
            pool.close().await;
            close_write_connection(pool).await;
        }
        On::Postgres(pool) => pool.close().await,
    }
}

/// Commits a transaction.
pub async fn commit(tx: Tx) -> Result<()> {
    // Test builds can acknowledge a commit too early on purpose, to show that the crash tests notice it.
    #[cfg(feature = "fault-injection")]
    if crate::fault_injection::is_enabled("early-answer") {
        crate::fault_injection::run_delayed(commit_with_timeout(tx));
        return Ok(());
    }
    commit_with_timeout(tx).await
}

async fn commit_with_timeout(tx: Tx) -> Result<()> {
    match tx {
        On::Sqlite(tx) => tx.commit().await?,
        On::Postgres(tx) => with_statement_timeout(tx.commit()).await?,
    }
    Ok(())
}

/// Checks that the database answers and, on PostgreSQL, accepts writes.
pub async fn ping(database: &Database) -> Result<()> {
    match database {
        On::Sqlite(pool) => {
            sqlx::query("select 1").execute(pool).await?;
            Ok(())
        }
        On::Postgres(pool) => primary::ping(pool).await,
    }
}
