//! A dedicated connection to a store's database, for writers and readers that serve many callers.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use sqlx::Connection as _;
use sqlx_postgres::PgConnectOptions;

use crate::database::close;
use crate::primary::connect_single;
use crate::{Database, On};

/// The store's pool and, if possible, one dedicated connection to the same database.
pub(crate) struct DedicatedConnection {
    shared_pool: Database,
    dedicated: Mutex<Dedicated>,
}

struct Dedicated {
    pool: Option<Database>,
    /// The options of the store's pool when they were last copied.
    copied_options: Option<Arc<PgConnectOptions>>,
}

impl DedicatedConnection {
    /// Opens no dedicated connection for in-memory SQLite, which has only one connection to share.
    pub(crate) fn new(shared_pool: &Database) -> Self {
        Self {
            shared_pool: shared_pool.clone(),
            dedicated: Mutex::new(Dedicated {
                pool: single_connection_pool(shared_pool),
                copied_options: None,
            }),
        }
    }

    fn lock_dedicated(&self) -> MutexGuard<'_, Dedicated> {
        self.dedicated
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns the dedicated connection.
    pub(crate) fn database(&self) -> Database {
        let mut dedicated = self.lock_dedicated();
        dedicated.follow_options_of(&self.shared_pool);
        dedicated.pool.as_ref().unwrap_or(&self.shared_pool).clone()
    }

    /// Replaces the connection after an outage, because the old one may never answer. The new one uses the pool's current host.
    pub(crate) fn reconnect(&self) {
        if let On::Postgres(_) = self.shared_pool {
            self.lock_dedicated().pool = single_connection_pool(&self.shared_pool);
        }
    }

    pub(crate) async fn close(&self) {
        let dedicated = self.lock_dedicated().pool.take();
        if let Some(dedicated) = dedicated {
            close(&dedicated).await;
        }
    }
}

impl Dedicated {
    /// Follows the store's pool to another host, and to certificate files that were replaced.
    fn follow_options_of(&mut self, shared: &Database) {
        let (On::Postgres(shared_pool), Some(On::Postgres(own_pool))) = (shared, &self.pool) else {
            return;
        };
        let options = shared_pool.connect_options();
        let is_current = |copied| Arc::ptr_eq(copied, &options);
        if self.copied_options.as_ref().is_some_and(is_current) {
            return;
        }

        let own = own_pool.connect_options();
        if (own.get_host(), own.get_port()) == (options.get_host(), options.get_port()) {
            own_pool.set_connect_options(options.as_ref().clone());
        } else {
            self.pool = single_connection_pool(shared);
        }
        self.copied_options = Some(options);
    }
}

/// Creates a pool of one connection to the same database; `None` for in-memory SQLite.
pub(crate) fn single_connection_pool(database: &Database) -> Option<Database> {
    match database {
        On::Sqlite(pool) if pool.options().get_max_connections() > 1 => {
            let options = pool
                .options()
                .clone()
                .max_connections(1)
                // If the disk is full, SQLite itself rolls back, but sqlx still counts the transaction. No other transaction
                // could begin on such a connection.
                .before_acquire(|connection, _| {
                    let is_reusable = !connection.is_in_transaction();
                    Box::pin(async move { Ok(is_reusable) })
                });

            // Rows arrive in no order of their keys, so the cache must hold all index pages that a commit touches.
            let connect = pool.connect_options().as_ref().clone();
            let connect = connect.pragma("cache_size", "-32000");
            Some(On::Sqlite(options.connect_lazy_with(connect)))
        }
        On::Sqlite(_) => None,
        On::Postgres(pool) => {
            // Here rows are found only by their keys. For a table that it has not analysed yet, as during a first import,
            // PostgreSQL would choose to read the whole table.
            const BY_INDEX: &str = "set enable_seqscan = off";
            Some(On::Postgres(connect_single(pool, BY_INDEX)))
        }
    }
}

#[cfg(test)]
mod tests {
    use sqlx_postgres::PgPool;

    use super::*;

    fn options_of(connection: &DedicatedConnection) -> Arc<PgConnectOptions> {
        let On::Postgres(pool) = connection.database() else {
            panic!("the store's pool is one of PostgreSQL");
        };
        pool.connect_options()
    }

    #[tokio::test]
    #[ignore = "needs a PostgreSQL cluster: tests/run all starts one"]
    async fn dedicated_connection_refuses_a_host_that_takes_no_writes() {
        let url = tongguan_testkit::databases::postgres_database().await;
        let options: PgConnectOptions = url.parse().unwrap();
        let like_standby = options.options([("default_transaction_read_only", "on")]);
        let shared_pool = On::Postgres(PgPool::connect_lazy_with(like_standby));

        let dedicated = DedicatedConnection::new(&shared_pool).database();

        let read = crate::execute!(&dedicated, |pool| sqlx::query("select 1").execute(pool));
        assert!(
            matches!(read, Err(crate::Error::Unavailable(_))),
            "{read:?}"
        );
    }

    #[tokio::test]
    async fn options_are_copied_only_when_those_of_the_shared_pool_change() {
        let options = PgConnectOptions::new().host("127.0.0.1").port(1);
        let shared_pool = PgPool::connect_lazy_with(options.clone());
        let connection = DedicatedConnection::new(&On::Postgres(shared_pool.clone()));
        let first = options_of(&connection);

        let unchanged = options_of(&connection);
        shared_pool.set_connect_options(options.clone().application_name("renewed"));
        let renewed = options_of(&connection);
        shared_pool.set_connect_options(options.port(2));
        let moved = options_of(&connection);

        assert!(Arc::ptr_eq(&first, &unchanged));
        assert_eq!(renewed.get_application_name(), Some("renewed"));
        assert_eq!(moved.get_port(), 2);
    }
}
