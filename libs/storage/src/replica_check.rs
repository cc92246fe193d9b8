//! Keeps every read on the primary. A standby can lack a theft report or a ban for any length of time.

use std::collections::BTreeSet;
use std::sync::{Mutex, MutexGuard, PoisonError};

use sqlx::{Executor as _, Row as _};
use sqlx_postgres::{PgConnectOptions, PgConnection};

/// A proxy sends this to where it sends writes.
const ASK_AS_WRITER: &str = "show transaction_read_only";
/// A proxy treats this as an ordinary read. It would keep `pg_is_in_recovery()` on the primary,
/// because that function is volatile.
const ASK_AS_READER: &str = "select current_setting('transaction_read_only')";
/// A proxy may choose a host for each statement.
const READS_OF_NEW_CONNECTION: usize = 8;

const STANDBY: &str = "the host is a standby";
const SPLITS_READS: &str = "the address sends reads to a standby, as a proxy that splits reads from writes does: \
                            use the primary's own endpoint, and start the service again";

/// The hosts at which this process has seen reads go to a standby. It never trusts them again,
/// because no number of good reads proves anything about the next.
static SPLITTING_HOSTS: Mutex<BTreeSet<String>> = Mutex::new(BTreeSet::new());

fn lock_splitting_hosts() -> MutexGuard<'static, BTreeSet<String>> {
    SPLITTING_HOSTS
        .lock()
        .unwrap_or_else(PoisonError::into_inner)
}

/// Checks the connections to the hosts of one address.
pub(crate) struct ReplicaCheck {
    hosts: Vec<String>,
}

impl ReplicaCheck {
    pub(crate) fn new(hosts: &[PgConnectOptions]) -> Self {
        let describe = |host: &PgConnectOptions| {
            let options = host.get_options().unwrap_or_default();
            format!("{}:{} {options}", host.get_host(), host.get_port())
        };
        Self {
            hosts: hosts.iter().map(describe).collect(),
        }
    }

    /// Fails if any connection to this address has sent a read to a standby, and a write elsewhere.
    pub(crate) fn ensure_reads_were_never_split(&self) -> sqlx::Result<()> {
        let splitting = lock_splitting_hosts();
        if self.hosts.iter().any(|host| splitting.contains(host)) {
            return Err(refusal(SPLITS_READS));
        }
        Ok(())
    }

    /// Fails unless the writes and the reads of a new connection go to a host that accepts writes.
    pub(crate) async fn check_new_connection(
        &self,
        connection: &mut PgConnection,
    ) -> sqlx::Result<()> {
        self.ensure_reads_were_never_split()?;
        for _ in 0..READS_OF_NEW_CONNECTION {
            self.check_one_read(connection).await?;
        }
        Ok(())
    }

    /// Fails if a read of this connection goes to a standby.
    pub(crate) async fn check_one_read(&self, connection: &mut PgConnection) -> sqlx::Result<()> {
        if !is_read_only(connection, ASK_AS_READER).await? {
            return Ok(());
        }
        if is_read_only(connection, ASK_AS_WRITER).await? {
            return Err(refusal(STANDBY));
        }

        // A standby may have been promoted between the two statements, so only a later read counts.
        for _ in 0..READS_OF_NEW_CONNECTION {
            if is_read_only(connection, ASK_AS_READER).await? {
                lock_splitting_hosts().extend(self.hosts.iter().cloned());
                return Err(refusal(SPLITS_READS));
            }
        }
        Err(refusal(STANDBY))
    }
}

/// The statement is not prepared, so that a pooler which loses prepared statements is named by its own check.
async fn is_read_only(
    connection: &mut PgConnection,
    statement: &'static str,
) -> sqlx::Result<bool> {
    let row = connection.fetch_one(statement).await?;
    Ok(row.try_get::<&str, _>(0)? == "on")
}

fn refusal(cause: &'static str) -> sqlx::Error {
    sqlx::Error::Io(std::io::Error::other(cause))
}
