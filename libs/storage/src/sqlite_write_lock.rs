//! A queue for the writers of a SQLite file, because SQLite accepts only one writer at a time.
//! A writer that finds the file busy would sleep for up to a tenth of a second, while others overtake it. In this queue, each
//! writer of the process continues as soon as possible.
//!
//! All transactions on a file use one connection, which the queue keeps. After a commit, every other connection would have to
//! read its pages again, and to prepare every statement.

use std::collections::HashMap;
use std::ops::{Deref, DerefMut};
use std::path::PathBuf;
use std::sync::{Arc, LazyLock, Mutex, PoisonError};

use sqlx::Transaction;
use sqlx_sqlite::{Sqlite, SqlitePool};
use sqlx_sqlite::{SqliteConnectOptions, SqliteConnection};
use tokio::sync::{Mutex as Queue, OwnedMutexGuard};

use crate::dedicated_connection::single_connection_pool;
use crate::{Database, On, Result};

/// One queue per file, shared by a store's pool and its writer's dedicated connection.
static QUEUES: LazyLock<Mutex<HashMap<PathBuf, WriteQueue>>> = LazyLock::new(Mutex::default);

type WriteQueue = Arc<Queue<Option<WriteConnection>>>;

/// The connection that runs a pool's transactions.
#[derive(Debug)]
pub struct WriteConnection {
    /// Options of the pool. They identify the pool, because another file may have the same name by now.
    pool_options: Arc<SqliteConnectOptions>,
    connection: SqlitePool,
}

impl WriteConnection {
    fn belongs_to(&self, pool: &SqlitePool) -> bool {
        Arc::ptr_eq(&self.pool_options, &pool.connect_options())
    }
}

/// The right to write to a SQLite file; it ends when this value is dropped.
pub type WriteLockGuard = OwnedMutexGuard<Option<WriteConnection>>;

/// A target on which statements run.
pub trait WriteLock {
    /// Waits until nobody else writes to the same SQLite file. Call this before a writing statement outside of a transaction.
    /// Inside a transaction, and on PostgreSQL, there is nothing to wait for.
    fn lock_for_writing(&self) -> impl Future<Output = Option<WriteLockGuard>> + Send;
}

/// Returns the queue of writers for a pool's SQLite file, and creates it on first use. Forgets queues that nobody uses.
fn queue_for(pool: &SqlitePool) -> WriteQueue {
    let options = pool.connect_options();
    let file = options.get_filename();
    let mut queues = QUEUES.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(queue) = queues.get(file) {
        return Arc::clone(queue);
    }

    queues.retain(|_, queue| Arc::strong_count(queue) > 1);
    Arc::clone(queues.entry(file.to_owned()).or_default())
}

/// Returns the connection on which a pool's write transactions run. The holder of the write lock opens it on first use, and
/// leaves it in the lock for the next writer. A pool of only one connection uses that one.
fn write_connection<'a>(guard: &'a mut WriteLockGuard, pool: &'a SqlitePool) -> &'a SqlitePool {
    let is_missing_or_of_another_pool =
        guard.as_ref().is_none_or(|cached| !cached.belongs_to(pool));
    if is_missing_or_of_another_pool {
        let Some(On::Sqlite(connection)) = single_connection_pool(&On::Sqlite(pool.clone())) else {
            return pool;
        };
        **guard = Some(WriteConnection {
            pool_options: pool.connect_options(),
            connection,
        });
    }
    guard.as_ref().map_or(pool, |cached| &cached.connection)
}

/// Closes the connection on which a pool's write transactions run, after the writers that are waiting for it.
pub(crate) async fn close_write_connection(pool: &SqlitePool) {
    // A pool of only one connection has no other, and need not wait.
    if pool.options().get_max_connections() == 1 {
        return;
    }

    let write_lock = queue_for(pool).lock_owned().await;
    if let Some(cached) = &*write_lock
        && cached.belongs_to(pool)
    {
        cached.connection.close().await;
    }
}

impl WriteLock for SqlitePool {
    async fn lock_for_writing(&self) -> Option<WriteLockGuard> {
        Some(queue_for(self).lock_owned().await)
    }
}

impl WriteLock for Database {
    async fn lock_for_writing(&self) -> Option<WriteLockGuard> {
        match self {
            On::Sqlite(pool) => pool.lock_for_writing().await,
            On::Postgres(_) => None,
        }
    }
}

/// A SQLite transaction, the only one on its file.
#[derive(Debug)]
pub struct ImmediateTransaction {
    // The first field, so that a rollback ends before the next writer's turn begins.
    transaction: Transaction<'static, Sqlite>,
    write_lock: WriteLockGuard,
}

impl ImmediateTransaction {
    /// Begins as a writer at once, so that the transaction can not lose to another writer later.
    pub(crate) async fn begin(pool: &SqlitePool) -> Result<Self> {
        let mut write_lock = queue_for(pool).lock_owned().await;
        let writing = write_connection(&mut write_lock, pool);
        let transaction = writing.begin_with("begin immediate").await?;
        Ok(Self {
            transaction,
            write_lock,
        })
    }

    pub(crate) async fn commit(self) -> Result<()> {
        self.transaction.commit().await?;
        drop(self.write_lock);
        Ok(())
    }
}

impl WriteLock for ImmediateTransaction {
    async fn lock_for_writing(&self) -> Option<WriteLockGuard> {
        None
    }
}

impl Deref for ImmediateTransaction {
    type Target = SqliteConnection;

    fn deref(&self) -> &SqliteConnection {
        &self.transaction
    }
}

impl DerefMut for ImmediateTransaction {
    fn deref_mut(&mut self) -> &mut SqliteConnection {
        &mut self.transaction
    }
}
