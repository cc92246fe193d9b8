//! Classifies database errors in one place; the engine's own text is logged and never sent to callers.

use std::io;
use std::iter::successors;

use sqlx::error::{BoxDynError, DatabaseError, ErrorKind};
use sqlx::migrate::MigrateError;
use tongguan_vocabulary::StorageErrorKind;

/// Why an operation of a store failed.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// The database cannot be used now.
    #[error("{}", describe_outage(.0))]
    Unavailable(#[source] sqlx::Error),
    /// Another writer caused a conflict; the transaction can be run again.
    #[error("concurrent writes caused a conflict; retry")]
    Contended(#[source] sqlx::Error),
    /// A unique constraint was violated.
    #[error("exists already")]
    Taken,
    /// The idempotency key was used before with another request body.
    #[error("the request id was used for another request")]
    KeyReused,
    /// The address fits neither engine. The message does not repeat the address, because it may hold a password.
    #[error(
        "the address of a database begins with sqlite: or postgres:, in small letters and without quotes; this one does not"
    )]
    Address,
    /// A stream no longer has the event after which a reader continues.
    #[error(
        "the stream lacks the event of this resume token, because its service has lost data: read it again from its beginning"
    )]
    PositionLost,
    /// The URL of a PostgreSQL database is invalid, or asks for a protection that this program cannot give.
    #[error("the URL of the database cannot be used: {0}")]
    Url(String),
    /// A file that the URL of a PostgreSQL database names cannot be read. It may still be mounted later.
    #[error("the file {} cannot be read, which {parameter} in the URL of the database names", path.display())]
    CertificateFile {
        /// The parameter, such as `sslrootcert`.
        parameter: &'static str,
        /// Its value.
        path: std::path::PathBuf,
        /// The cause.
        source: std::io::Error,
    },
    /// PostgreSQL refuses the login. The source is the server's message, which names the user.
    #[error("the database refused the user or password")]
    LoginRefused(#[source] BoxDynError),
    /// PostgreSQL has no database of this name. The source is the server's message, which names it.
    #[error("the server has no database of the name in the URL")]
    UnknownDatabase(#[source] BoxDynError),
    /// PostgreSQL refuses a text of the caller.
    #[error("a text of the request contains the character NUL (U+0000): remove it")]
    NulInText(#[source] sqlx::Error),
    /// A row can not be decoded: an internal fault.
    #[error("a stored row is damaged")]
    Corrupt {
        /// Table and column.
        place: &'static str,
        /// The problem.
        reason: String,
    },
    /// A key is unusable, or does not open the sealed bytes.
    #[error("{0}")]
    Key(&'static str),
    /// A key in the vault is wrapped under a master key that this process does not have.
    #[error(
        "the vault needs the master key {needed}, but this process has {known}: configure the missing key as an older \
         key until its data is rewrapped"
    )]
    MasterKey {
        /// Id of the master key that wrapped it.
        needed: String,
        /// Ids of the master keys that this process has.
        known: String,
    },
    /// A key file can not be read or created.
    #[error("the key file cannot be used")]
    KeyFile(#[source] std::io::Error),
    /// The server does not know a prepared statement, because a pooler has changed the session behind the connection.
    #[error(
        "a PostgreSQL pooler in transaction mode loses prepared statements: use its session mode, or PgBouncer \
         1.21 or later with max_prepared_statements"
    )]
    Pooled(#[source] sqlx::Error),
    /// Any other database error: an internal fault.
    #[error("internal database error")]
    Internal(#[source] sqlx::Error),
    /// The migration of the schema failed.
    #[error("the schema could not be migrated")]
    Migration(#[source] Box<MigrateError>),
}

/// The result of a store's operation.
pub type Result<T, E = Error> = std::result::Result<T, E>;

impl Error {
    /// Creates the error for a row that can not be decoded; `place` is `table.column`.
    ///
    /// Logs the place here, because callers do not see it. The reason is not logged: it can quote personal data of the row.
    pub fn corrupt(place: &'static str, reason: impl std::fmt::Display) -> Self {
        tracing::error!(place, "a stored row is damaged");
        Self::Corrupt {
            place,
            reason: reason.to_string(),
        }
    }

    /// True if no connection of the pool became free in time. From [`crate::ping`], it means that the database itself answers.
    pub fn is_pool_exhausted(&self) -> bool {
        matches!(self, Self::Unavailable(sqlx::Error::PoolTimedOut))
    }

    /// True if a unique constraint was violated.
    pub fn is_unique_violation(&self) -> bool {
        matches!(self, Self::Taken)
    }

    /// The kind of failure, in terms that all layers share.
    pub fn failure_kind(&self) -> StorageErrorKind {
        match self {
            Self::Unavailable(_) | Self::CertificateFile { .. } => StorageErrorKind::Unavailable,
            Self::NulInText(_) => StorageErrorKind::InvalidText,
            Self::Contended(_) => StorageErrorKind::Contended,
            Self::Taken => StorageErrorKind::Taken,
            Self::PositionLost => StorageErrorKind::PositionLost,
            Self::KeyReused => StorageErrorKind::KeyReused,
            _ => StorageErrorKind::Internal,
        }
    }
}

impl From<sqlx::Error> for Error {
    fn from(error: sqlx::Error) -> Self {
        match failure_kind(&error) {
            FailureClass::Taken => Self::Taken,
            FailureClass::Contended => Self::Contended(error),
            FailureClass::Unavailable => Self::Unavailable(error),
            FailureClass::Pooled => Self::Pooled(error),
            FailureClass::LoginRefused => Self::LoginRefused(server_message(&error).into()),
            FailureClass::UnknownDatabase => Self::UnknownDatabase(server_message(&error).into()),
            FailureClass::NulInText => Self::NulInText(error),
            FailureClass::Other => Self::Internal(error),
        }
    }
}

impl From<MigrateError> for Error {
    fn from(error: MigrateError) -> Self {
        match error {
            // A connection pooler that loses prepared statements can pass the check at start by chance, and fail only here.
            MigrateError::Execute(cause) | MigrateError::ExecuteMigration(cause, _)
                if matches!(failure_kind(&cause), FailureClass::Pooled) =>
            {
                Self::Pooled(cause)
            }
            error => Self::Migration(Box::new(error)),
        }
    }
}

/// True if the error, or a cause of it, is a conflict with another writer.
pub fn is_contended(error: &(dyn std::error::Error + 'static)) -> bool {
    matches!(classify_sqlx_cause(error), Some(FailureClass::Contended))
}

/// True if the error, or a cause of it, is that the store can not be reached.
pub(crate) fn is_outage(error: &(dyn std::error::Error + 'static)) -> bool {
    matches!(classify_sqlx_cause(error), Some(FailureClass::Unavailable))
}

/// Finds the database's own error below an error of this crate or of a service. Services wrap our errors transparently, which
/// hides them from the chain of causes. The database's own error is always in that chain.
fn classify_sqlx_cause(error: &(dyn std::error::Error + 'static)) -> Option<FailureClass> {
    successors(Some(error), |&error| error.source())
        .find_map(|error| error.downcast_ref::<sqlx::Error>())
        .map(failure_kind)
}

/// The message of the server alone. sqlx would add a line number of PostgreSQL's source code, which misleads an operator.
fn server_message(error: &sqlx::Error) -> String {
    error
        .as_database_error()
        .map_or_else(|| error.to_string(), |cause| cause.message().to_owned())
}

/// Says which kind of outage this is, because each has another remedy.
fn describe_outage(error: &sqlx::Error) -> &'static str {
    const DISK_FULL: &str = "the disk of the database is full";
    const UNREACHABLE: &str = "the database is not reachable";

    match error {
        sqlx::Error::Database(cause) => match &*cause.code().unwrap_or_default() {
            // PostgreSQL's disk_full, and SQLite's FULL.
            "53100" | "13" => DISK_FULL,
            // PostgreSQL's io_error, and SQLite's IOERR_WRITE, IOERR_FSYNC and IOERR_SHMSIZE.
            "58030" | "778" | "1034" | "4874" => {
                "the disk of the database cannot be written: it is full or damaged"
            }
            "53200" => "the database is out of memory",
            "53300" => "the database accepts no more connections",
            // SQLite's CANTOPEN.
            "14" => "the file of the database cannot be opened",
            _ => UNREACHABLE,
        },
        sqlx::Error::Io(cause) => match cause.kind() {
            io::ErrorKind::StorageFull | io::ErrorKind::QuotaExceeded => DISK_FULL,
            io::ErrorKind::NotFound => "a file that the address of the database names is missing",
            io::ErrorKind::ReadOnlyFilesystem => "the disk of the database is read-only",
            _ => describe_refused_certificate(&cause.to_string()).unwrap_or(UNREACHABLE),
        },
        sqlx::Error::Tls(_) => "the TLS connection to the database cannot be set up",
        _ => UNREACHABLE,
    }
}

/// Explains why rustls refused a server's certificate; libpq accepts some that it refuses. sqlx passes on only the text.
fn describe_refused_certificate(cause: &str) -> Option<&'static str> {
    let reason = cause.split_once("invalid peer certificate")?.1;

    Some(if reason.contains("UnsupportedCertVersion") {
        "the certificate of the database has version 1 of X.509: issue it again with a subjectAltName"
    } else if reason.contains("CaUsedAsEndEntity") {
        "the certificate of the database is that of an authority: issue it again with CA:FALSE"
    } else if reason.contains("not valid for name") || reason.contains("NotValidForName") {
        "the certificate of the database does not name this host in its subjectAltName; its common name does not count"
    } else {
        "the certificate of the database is not trusted: check its dates, and sslrootcert in the URL"
    })
}

/// The kinds of sqlx errors that [`Error`] distinguishes.
enum FailureClass {
    Taken,
    Contended,
    Unavailable,
    Pooled,
    LoginRefused,
    UnknownDatabase,
    NulInText,
    Other,
}

fn failure_kind(error: &sqlx::Error) -> FailureClass {
    match error {
        sqlx::Error::Database(cause) => classify_by_error_code(cause.as_ref()),
        sqlx::Error::Io(_)
        | sqlx::Error::Tls(_)
        | sqlx::Error::PoolTimedOut
        | sqlx::Error::PoolClosed
        | sqlx::Error::WorkerCrashed => FailureClass::Unavailable,
        _ => FailureClass::Other,
    }
}

/// Classifies an error by the engine's own code: a result code of SQLite, or a SQLSTATE of PostgreSQL.
fn classify_by_error_code(error: &(dyn DatabaseError + 'static)) -> FailureClass {
    if error.kind() == ErrorKind::UniqueViolation {
        return FailureClass::Taken;
    }

    let code = error.code().unwrap_or_default();
    // Only PostgreSQL has codes of five characters. SQLite reports extended codes, such as 778 for a failed write to the disk:
    // the last eight bits are the primary code.
    if code.len() < 5
        && let Ok(code) = code.parse::<u16>()
    {
        return match code & 0xff {
            // BUSY and LOCKED.
            5 | 6 => FailureClass::Contended,
            // IOERR, FULL and CANTOPEN.
            10 | 13 | 14 => FailureClass::Unavailable,
            _ => FailureClass::Other,
        };
    }

    match &*code {
        // Serialisation, deadlock, lock not available.
        "40001" | "40P01" | "55P03" => FailureClass::Contended,
        // A host that became a standby, a transaction that was open for too long, and an error of the disk.
        "25006" | "25P03" | "25P04" | "58030" => FailureClass::Unavailable,
        // A lost connection, a lack of resources such as disk space, and a session that the server ended.
        code if code.starts_with("08") || code.starts_with("53") || code.starts_with("57P") => {
            FailureClass::Unavailable
        }
        // A prepared statement that is not there, or is there already.
        "26000" | "42P05" => FailureClass::Pooled,
        // A wrong password, and a user that is unknown or that pg_hba.conf does not admit.
        "28P01" | "28000" => FailureClass::LoginRefused,
        "3D000" => FailureClass::UnknownDatabase,
        // NUL in `text` and in `jsonb`. Our strings are valid UTF-8, so nothing else has these codes.
        "22021" | "22P05" => FailureClass::NulInText,
        _ => FailureClass::Other,
    }
}

#[cfg(test)]
mod tests {
    use tongguan_testkit::log::Log;
    use tracing::subscriber::with_default;

    use super::*;

    /// A service's error, as every service has one.
    #[derive(Debug, thiserror::Error)]
    enum ServiceError {
        #[error(transparent)]
        Storage(#[from] Error),
    }

    /// An error of a database, with its code.
    #[derive(Debug, thiserror::Error)]
    #[error("code {0}")]
    struct DatabaseErrorWithCode(&'static str);

    impl DatabaseError for DatabaseErrorWithCode {
        fn message(&self) -> &'static str {
            "the engine's own text"
        }
        fn code(&self) -> Option<std::borrow::Cow<'_, str>> {
            Some(self.0.into())
        }
        fn as_error(&self) -> &(dyn std::error::Error + Send + Sync + 'static) {
            self
        }
        fn as_error_mut(&mut self) -> &mut (dyn std::error::Error + Send + Sync + 'static) {
            self
        }
        fn into_error(self: Box<Self>) -> Box<dyn std::error::Error + Send + Sync + 'static> {
            self
        }
        fn kind(&self) -> ErrorKind {
            ErrorKind::Other
        }
    }

    #[test]
    fn corrupt_row_is_logged_by_column_name_without_its_contents() {
        let events = Log::default();
        let error = with_default(events.clone(), || {
            Error::corrupt("vehicles.colour", "no colour is called zebra")
        });

        let log = events.take();
        assert!(log.contains("vehicles.colour"), "{log}");
        assert!(!log.contains("zebra"), "{log}");
        assert!(!ServiceError::from(error).to_string().contains("zebra"));
    }

    #[test]
    fn conflict_and_outage_are_detected_inside_service_errors() {
        let of = |error: sqlx::Error| ServiceError::from(Error::from(error));
        let coded = |code| of(sqlx::Error::Database(Box::new(DatabaseErrorWithCode(code))));

        // SQLite: BUSY, BUSY_SNAPSHOT, BUSY_TIMEOUT and LOCKED_SHAREDCACHE.
        for code in ["40001", "5", "517", "773", "262"] {
            let conflict = coded(code);
            assert!(is_contended(&conflict) && !is_outage(&conflict), "{code}");
        }

        // PostgreSQL: a lost connection, a shut-down, an idle session that was ended, a full disk and an error of the disk.
        // SQLite: IOERR_WRITE, FULL and CANTOPEN_FULLPATH.
        for code in [
            "08006", "57P01", "57P05", "53100", "58030", "778", "13", "782",
        ] {
            let outage = coded(code);
            assert!(is_outage(&outage) && !is_contended(&outage), "{code}");
        }

        let outage = of(sqlx::Error::PoolTimedOut);
        assert!(is_outage(&outage) && !is_contended(&outage));
    }

    #[test]
    fn refused_login_and_unknown_database_are_named_with_the_servers_message() {
        for (code, message) in [
            ("28P01", "the database refused the user or password"),
            ("28000", "the database refused the user or password"),
            ("3D000", "the server has no database of the name in the URL"),
        ] {
            let refusal = sqlx::Error::Database(Box::new(DatabaseErrorWithCode(code)));

            let error = Error::from(refusal);

            assert_eq!(error.to_string(), message);
            let cause = std::error::Error::source(&error).unwrap();
            assert_eq!(cause.to_string(), "the engine's own text");
        }
    }

    #[test]
    fn migration_error_names_a_pooler_that_loses_prepared_statements() {
        let lost = || sqlx::Error::Database(Box::new(DatabaseErrorWithCode("42P05")));
        for error in [
            MigrateError::Execute(lost()),
            MigrateError::ExecuteMigration(lost(), 101),
        ] {
            assert!(matches!(Error::from(error), Error::Pooled(_)));
        }
    }
}
