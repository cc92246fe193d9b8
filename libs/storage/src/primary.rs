//! Finds the PostgreSQL host that accepts writes among several, and finds it again when it changes.
//!
//! sqlx connects to one host. An address may name more, as in libpq: `postgres://user:password@one:5432,two:5432/name`. Then a
//! background task keeps checking which of them accepts writes, and switches the pool to it. libpq's
//! `target_session_attrs=read-write` does the same for a single connection. This module does not choose the primary. The tool
//! that replaces a host (such as Patroni or CloudNativePG) must keep the old host from accepting writes.

use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use futures::future::{OptionFuture, join, select_all, select_ok};
use sqlx::pool::PoolConnectionMetadata;
use sqlx::{ConnectOptions, Connection as _, Executor as _, Transaction};
use sqlx_postgres::{PgConnectOptions, PgPoolOptions};
use sqlx_postgres::{PgConnection, PgPool, Postgres};

use crate::postgres_url::{
    ensure_tls_is_chosen, names_certificate, parse_hosts, with_current_certificates,
};
use crate::replica_check::ReplicaCheck;
use crate::statement_timeout::{is_statement_timeout, notify_host_switch};
use crate::{Config, Error, Result, with_statement_timeout};

/// Interval between checks that the current host still accepts writes.
const PRIMARY_CHECK_INTERVAL: Duration = Duration::from_millis(500);
/// Timeout for the answer of a host.
const HOST_TIMEOUT: Duration = Duration::from_secs(2);
/// Time for a connection to become free after its last statement, which may have been cancelled halfway.
const RELEASE_TIMEOUT: Duration = Duration::from_secs(5);
/// Interval between checks during that time whether the pool has switched to another host.
const RELEASE_CHECK_INTERVAL: Duration = Duration::from_millis(250);
/// A connection that was idle for longer is pinged before its use, because a proxy may have closed it.
const MAX_UNCHECKED_IDLE_TIME: Duration = Duration::from_millis(100);
/// Timeout of that ping. It leaves the caller time to open another connection.
const IDLE_PING_TIMEOUT: Duration = Duration::from_millis(1_500);
/// Timeout for finding out why there is no connection, because the caller has already waited for the pool.
const DIAGNOSIS_TIMEOUT: Duration = Duration::from_secs(1);

static OPENED_CONNECTIONS: AtomicU64 = AtomicU64::new(0);

/// How many connections the pools of this process have opened. Only a new one can lead to a database that went back in time.
pub fn count_opened_connections() -> u64 {
    OPENED_CONNECTIONS.load(Ordering::SeqCst)
}

/// Opens a pool. If the address names several hosts, the pool uses the one that accepts writes.
pub(crate) async fn connect(config: &Config) -> Result<PgPool> {
    ensure_tls_is_chosen(&config.url)?;
    let hosts: Vec<_> = parse_hosts(&config.url)?
        .into_iter()
        .map(|host| match &config.application_name {
            Some(name) if host.get_application_name().is_none() => host.application_name(name),
            _ => host,
        })
        .collect();

    let last_reset = LastPoolReset::default();
    let options = build_pool_options(&hosts, &last_reset, None)
        .max_connections(config.max_connections)
        .acquire_timeout(Duration::from_secs(3));

    let (host, primary) = if let [host] = hosts.as_slice() {
        (host.clone(), None)
    } else {
        let (host, primary) = find_primary(&hosts).await?;
        (host, Some(primary))
    };
    let pool = options.connect_lazy_with(host);

    // One task runs both, so that neither overwrites the options that the other has just set.
    let renewals =
        names_certificate(&config.url).then(|| follow_renewed_certificates(pool.clone()));
    let failovers =
        primary.map(|primary| follow_primary_failovers(pool.clone(), hosts, primary, last_reset));
    run_until_closed(&pool, async {
        join(OptionFuture::from(renewals), OptionFuture::from(failovers)).await;
    });
    Ok(pool)
}

/// Opens a pool of one connection to the current host of another pool. `setting` is a further
/// statement for each of its sessions.
pub(crate) fn connect_single(shared_pool: &PgPool, setting: &'static str) -> PgPool {
    let host = shared_pool.connect_options().as_ref().clone();

    build_pool_options(
        std::slice::from_ref(&host),
        &LastPoolReset::default(),
        Some(setting),
    )
    .max_connections(1)
    // Nobody else uses this connection, so a longer wait means that the host is silent.
    .acquire_timeout(Duration::from_secs(2))
    .connect_lazy_with(host)
}

/// The hooks of every pool. After a failover or a silent host, the pool is reset: the hooks then
/// discard every connection that was opened before.
fn build_pool_options(
    hosts: &[PgConnectOptions],
    last_reset: &LastPoolReset,
    setting: Option<&'static str>,
) -> PgPoolOptions {
    let when_new = Arc::new(ReplicaCheck::new(hosts));
    let before_use = (Arc::clone(&when_new), last_reset.clone());
    let after_use = last_reset.clone();

    PgPoolOptions::new()
        .test_before_acquire(false)
        .after_connect(move |connection, _| {
            let replicas = Arc::clone(&when_new);
            Box::pin(async move { prepare_connection(connection, &replicas, setting).await })
        })
        .before_acquire(move |connection, metadata| {
            let (replicas, last_reset) = before_use.clone();
            Box::pin(
                async move { Ok(is_usable(connection, metadata, &replicas, &last_reset).await) },
            )
        })
        .after_release(move |connection, metadata| {
            let last_reset = after_use.clone();
            Box::pin(async move { check_reusable(connection, metadata.age, &last_reset).await })
        })
}

/// Runs a task in the background until the pool is closed.
#[expect(
    clippy::disallowed_methods,
    reason = "the task ends when its pool is closed"
)]
fn run_until_closed(pool: &PgPool, task: impl Future<Output = ()> + Send + 'static) {
    let mut closed = pool.close_event();
    tokio::spawn(async move { closed.do_until(task).await });
}

/// Time when the pool last dropped all its connections, because it switched to another host, or a
/// host no longer answered.
#[derive(Clone, Default)]
struct LastPoolReset(Arc<Mutex<Option<Instant>>>);

impl LastPoolReset {
    fn lock(&self) -> MutexGuard<'_, Option<Instant>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Notes a reset now, so that the pool discards all connections that are open.
    fn record(&self) {
        *self.lock() = Some(Instant::now());
    }

    /// True if a connection of this age was opened after the last reset.
    fn precedes_connection(&self, connection_age: Duration) -> bool {
        self.lock()
            .is_none_or(|reset| connection_age <= reset.elapsed())
    }
}

/// Configures a new connection, or refuses it. In a managed failover, the one address can lead to a
/// standby for some seconds, and a connection stays where it went.
async fn prepare_connection(
    connection: &mut PgConnection,
    replicas: &ReplicaCheck,
    setting: Option<&'static str>,
) -> sqlx::Result<()> {
    OPENED_CONNECTIONS.fetch_add(1, Ordering::SeqCst);
    configure_session(connection, setting).await?;
    replicas.check_new_connection(connection).await
}

/// Checks a connection that leaves the pool. If it is not usable, the pool takes another.
async fn is_usable(
    connection: &mut PgConnection,
    metadata: PoolConnectionMetadata,
    replicas: &ReplicaCheck,
    last_reset: &LastPoolReset,
) -> bool {
    if !last_reset.precedes_connection(metadata.age)
        || replicas.ensure_reads_were_never_split().is_err()
    {
        return false;
    }
    if metadata.idle_for < MAX_UNCHECKED_IDLE_TIME {
        return true;
    }

    let reading = tokio::time::timeout(IDLE_PING_TIMEOUT, replicas.check_one_read(connection));
    let Ok(read) = reading.await else {
        // The other idle connections lead the same way.
        last_reset.record();
        return false;
    };
    read.is_ok()
}

/// Applies the settings of each session. A database that only resembles PostgreSQL may not know them.
async fn configure_session(
    connection: &mut PgConnection,
    further_setting: Option<&'static str>,
) -> sqlx::Result<()> {
    const SETTINGS: [&str; 3] = [
        // Our statements are short, but compiling one takes half a second. PostgreSQL would do that even for a few rows, if it
        // has no statistics of a new table yet.
        "set jit = off",
        // If a client disappears without closing its connection, the server ends the session, so that no locks remain.
        "set idle_in_transaction_session_timeout = '60s'; set tcp_user_timeout = '20s'; set tcp_keepalives_idle = 10; \
         set tcp_keepalives_interval = 5; set tcp_keepalives_count = 3",
        // The server must end no idle connection: the pool closes those that it does not need.
        "set client_connection_check_interval = '5s'; set idle_session_timeout = 0",
    ];

    for setting in SETTINGS.into_iter().chain(further_setting) {
        match connection.execute(setting).await {
            // A server that refuses a setting is still usable. Only a broken connection is an error.
            Ok(_) | Err(sqlx::Error::Database(_)) => {}
            Err(lost) => return Err(lost),
        }
    }
    Ok(())
}

/// Pings a connection that returns to the pool; `Ok(true)` means that it can be reused, and an error discards it. If the ping
/// takes too long, the host counts as gone, and all open connections are discarded. sqlx's own ping has no timeout.
async fn check_reusable(
    connection: &mut PgConnection,
    connection_age: Duration,
    last_reset: &LastPoolReset,
) -> sqlx::Result<bool> {
    let started_at = Instant::now();
    let mut ping = std::pin::pin!(connection.ping());

    // Wait in short steps, and only as long as the pool has not been reset since this connection was opened.
    while last_reset.precedes_connection(connection_age + started_at.elapsed()) {
        if let Ok(result) = tokio::time::timeout(RELEASE_CHECK_INTERVAL, &mut ping).await {
            return result.map(|()| true);
        }
        if started_at.elapsed() > RELEASE_TIMEOUT {
            // Resets the pool, which also ends this loop.
            last_reset.record();
        }
    }
    Err(sqlx::Error::PoolTimedOut)
}

/// Checks that the pool's host answers and accepts writes.
pub(crate) async fn ping(pool: &PgPool) -> Result<()> {
    let query = retry_on_closed_connection(pool, || {
        sqlx::query_scalar::<_, String>("show transaction_read_only").fetch_one(pool)
    });
    match query.await {
        Ok(read_only) => ensure_writable(&read_only),
        Err(Error::Unavailable(sqlx::Error::PoolTimedOut)) => {
            Err(diagnose_pool_timeout(pool).await)
        }
        Err(error) => Err(error),
    }
}

/// Fails if a host reports that its transactions are read-only.
pub(crate) fn ensure_writable(read_only: &str) -> Result<()> {
    if read_only == "off" {
        return Ok(());
    }
    let standby = std::io::Error::other("the host is a standby");
    Err(Error::Unavailable(sqlx::Error::Io(standby)))
}

/// Begins a transaction.
pub(crate) async fn begin(pool: &PgPool) -> Result<Transaction<'static, Postgres>> {
    retry_on_closed_connection(pool, || pool.begin_with("begin")).await
}

/// Runs the first statement on a connection of the pool. The database may have closed connections meanwhile, as in a restart.
/// A statement on a closed connection was not run, so it is tried again on the next connection, at most once per connection.
async fn retry_on_closed_connection<T, F>(pool: &PgPool, statement: impl Fn() -> F) -> Result<T>
where
    F: Future<Output = sqlx::Result<T>>,
{
    let mut retries_left = pool.options().get_max_connections();
    loop {
        match with_statement_timeout(statement())
            .await
            .map_err(Error::from)
        {
            Err(Error::Unavailable(cause @ (sqlx::Error::Io(_) | sqlx::Error::Database(_))))
                if retries_left > 0 && !is_statement_timeout(&cause) =>
            {
                retries_left -= 1;
            }
            outcome => return outcome,
        }
    }
}

/// Finds out why a pool had no connection in time. sqlx reports the same timeout for a host that refuses connections and for a
/// pool whose connections are all in use.
pub(crate) async fn diagnose_pool_timeout(pool: &PgPool) -> Error {
    let host = pool.connect_options();
    let replicas = ReplicaCheck::new(std::slice::from_ref(&host));
    let connecting = async {
        let mut connection = host.connect().await?;
        replicas.check_new_connection(&mut connection).await
    };

    let cause = match tokio::time::timeout(DIAGNOSIS_TIMEOUT, connecting).await {
        // A new connection works, so the host is fine and the pool was only busy.
        Ok(Ok(())) => return Error::Unavailable(sqlx::Error::PoolTimedOut),
        Ok(Err(sqlx::Error::Io(error))) => error.to_string(),
        Ok(Err(error)) => error.to_string(),
        Err(_) => "no answer".to_owned(),
    };

    let cause = format!("{}:{}: {cause}", host.get_host(), host.get_port());
    Error::Unavailable(sqlx::Error::Io(std::io::Error::other(cause)))
}

/// Lets the new connections of a pool use certificate files that were replaced.
async fn follow_renewed_certificates(pool: PgPool) {
    loop {
        tokio::time::sleep(PRIMARY_CHECK_INTERVAL).await;
        pool.set_connect_options(with_current_certificates(&pool.connect_options()));
    }
}

/// Switches the pool to the host that accepts writes.
async fn follow_primary_failovers(
    pool: PgPool,
    hosts: Vec<PgConnectOptions>,
    mut primary: PgConnection,
    last_reset: LastPoolReset,
) {
    loop {
        tokio::time::sleep(PRIMARY_CHECK_INTERVAL).await;
        if check_writable(&mut primary).await.is_ok() {
            continue;
        }

        let (host, connection) = wait_for_primary(&hosts).await;
        tracing::warn!(
            host = host.get_host(),
            port = host.get_port(),
            "the database now accepts writes on another host"
        );

        primary = connection;
        pool.set_connect_options(host);
        last_reset.record();
        notify_host_switch();
    }
}

/// Returns the first host that reports to accept writes, with a connection to it.
async fn find_primary(hosts: &[PgConnectOptions]) -> Result<(PgConnectOptions, PgConnection)> {
    let (primary, _slower) =
        select_ok(hosts.iter().map(|host| Box::pin(connect_if_primary(host)))).await?;
    Ok(primary)
}

/// Like [`find_primary`], but repeats until a host accepts writes. Each host is checked separately, so a silent one does not
/// delay the others.
async fn wait_for_primary(hosts: &[PgConnectOptions]) -> (PgConnectOptions, PgConnection) {
    let retry = async |host| {
        loop {
            match connect_if_primary(host).await {
                Ok(primary) => break primary,
                Err(_) => tokio::time::sleep(PRIMARY_CHECK_INTERVAL).await,
            }
        }
    };
    let (primary, ..) = select_all(hosts.iter().map(|host| Box::pin(retry(host)))).await;
    primary
}

/// Connects to a host. Fails if the host does not accept writes.
async fn connect_if_primary(host: &PgConnectOptions) -> Result<(PgConnectOptions, PgConnection)> {
    let host = with_current_certificates(host);
    let connecting = tokio::time::timeout(HOST_TIMEOUT, host.connect()).await;
    let mut connection = connecting.map_err(|_| sqlx::Error::PoolTimedOut)??;
    check_writable(&mut connection).await?;
    Ok((host, connection))
}

/// Fails if the host is a standby or does not answer in time.
async fn check_writable(connection: &mut PgConnection) -> Result<()> {
    let query = sqlx::query_scalar("show transaction_read_only").fetch_one(&mut *connection);
    let read_only: String = tokio::time::timeout(HOST_TIMEOUT, query)
        .await
        .map_err(|_| sqlx::Error::PoolTimedOut)??;
    ensure_writable(&read_only)
}
