//! Copies a database as of one moment, with the engine's own tools.
//!
//! SQLite uses `vacuum into`, which reads one snapshot while writers continue. PostgreSQL uses `pg_dump` and `pg_restore`, found
//! on the path. The password is passed in the environment, never in arguments that `ps` shows.

use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use percent_encoding::percent_decode_str;

use crate::database::close;
use crate::postgres_url::split_by_host;
use crate::{Config, Database, connect};

/// Why a backup or a restore failed.
#[derive(Debug, thiserror::Error)]
pub enum BackupError {
    /// The database can not be used.
    #[error("the database cannot be used")]
    Database(#[from] crate::Error),
    /// The engine's program can not be started.
    #[error("{0} cannot be started; is PostgreSQL's client installed?")]
    Start(&'static str, #[source] io::Error),
    /// The engine's program failed, with this error output.
    #[error("{0} failed: {1}")]
    Failed(&'static str, String),
    /// The restore would overwrite existing data.
    #[error("{0} is not empty")]
    NotEmpty(String),
    /// A file can not be used.
    #[error("{0} cannot be used")]
    File(String, #[source] io::Error),
}

/// File extension of a backup, which has the engine's own format.
pub fn file_extension(config: &Config) -> &'static str {
    if config.is_postgres() { "dump" } else { "db" }
}

/// Writes a copy of the database, as of one moment, into a new file.
pub async fn back_up(config: &Config, target: &Path) -> Result<(), BackupError> {
    if config.is_postgres() {
        let target = target.display().to_string();
        return run_postgres_tool(
            "pg_dump",
            &config.url,
            &["--format=custom", "--no-owner", "--file", &target],
        );
    }

    let file = config.sqlite_file().ok_or(crate::Error::Address)?;
    match connect(config).await {
        Ok(database) => vacuum_into(&database, target).await,
        // SQLite reads no database without creating this file, which a read-only folder prevents. While the file is missing, no
        // process has the database open.
        Err(_) if !add_ending(&file, "-shm").exists() => {
            back_up_closed_database(&file, target).await
        }
        Err(error) => Err(error.into()),
    }
}

/// Writes a snapshot of a SQLite database into a new file, and closes the database.
async fn vacuum_into(database: &Database, target: &Path) -> Result<(), BackupError> {
    let target = target.display().to_string();
    let result = crate::on!(database, |pool| sqlx::query("vacuum into $1")
        .bind(&target)
        .execute(pool)
        .await
        .map(drop));
    close(database).await;
    Ok(result?)
}

/// Backs up a SQLite database that cannot be opened in its place, by way of a copy of its files beside `target`.
async fn back_up_closed_database(file: &Path, target: &Path) -> Result<(), BackupError> {
    let working_copy = add_ending(target, ".source");
    for ending in ["", "-wal"] {
        let (from, to) = (add_ending(file, ending), add_ending(&working_copy, ending));
        if from.exists() {
            // `fs::copy` would make the copy read-only too.
            File::open(&from)
                .and_then(|mut original| io::copy(&mut original, &mut File::create(&to)?))
                .map_err(|error| BackupError::File(from.display().to_string(), error))?;
        }
    }

    vacuum_into(&connect(&Config::file(&working_copy)).await?, target).await?;
    for ending in ["", "-wal", "-shm"] {
        let _absent = fs::remove_file(add_ending(&working_copy, ending));
    }
    Ok(())
}

fn add_ending(file: &Path, ending: &str) -> PathBuf {
    let mut name = file.as_os_str().to_owned();
    name.push(ending);
    name.into()
}

/// Fails if the target of a restore already exists (SQLite) or has tables (PostgreSQL).
pub async fn ensure_empty(config: &Config) -> Result<(), BackupError> {
    if config.is_postgres() {
        const TABLES: &str = "select cast(count(table_name) as bigint) from information_schema.tables \
                              where table_schema = current_schema()";

        let database = connect(config).await?;
        let tables: i64 = crate::on!(&database, |pool| sqlx::query_scalar(TABLES)
            .fetch_one(pool)
            .await)?;
        close(&database).await;

        if tables > 0 {
            return Err(BackupError::NotEmpty("the database".to_owned()));
        }
    } else {
        let path = config.sqlite_file().ok_or(crate::Error::Address)?;
        // SQLite would replay the log of an earlier database into the restored one.
        let files = ["", "-wal", "-journal"].map(|ending| add_ending(&path, ending));
        if let Some(file) = files.into_iter().find(|file| file.exists()) {
            return Err(BackupError::NotEmpty(file.display().to_string()));
        }
    }
    Ok(())
}

/// Restores a backup into an empty database. If that is interrupted, the database stays empty.
pub async fn restore(backup: &Path, config: &Config) -> Result<(), BackupError> {
    ensure_empty(config).await?;
    if config.is_postgres() {
        let backup = backup.display().to_string();
        return run_postgres_tool(
            "pg_restore",
            &config.url,
            &[
                "--no-owner",
                "--exit-on-error",
                "--single-transaction",
                &backup,
            ],
        );
    }

    let path = config.sqlite_file().ok_or(crate::Error::Address)?;
    let failed = |error| BackupError::File(path.display().to_string(), error);
    if let Some(folder) = path.parent() {
        fs::create_dir_all(folder).map_err(failed)?;
    }

    crate::durable::copy_atomically(backup, &path).map_err(failed)
}

/// Runs one of PostgreSQL's own programs against a database.
fn run_postgres_tool(
    program: &'static str,
    url: &str,
    arguments: &[&str],
) -> Result<(), BackupError> {
    let Output { status, stderr, .. } = build_command(program, url, arguments)
        .output()
        .map_err(|error| BackupError::Start(program, error))?;

    if status.success() {
        return Ok(());
    }
    let message = String::from_utf8_lossy(&stderr).trim().to_owned();
    Err(BackupError::Failed(program, message))
}

/// Builds the command line of a PostgreSQL tool. The password goes into the environment, because `ps` shows arguments.
fn build_command(program: &str, url: &str, arguments: &[&str]) -> Command {
    let has_several_hosts = split_by_host(url).len() > 1;
    let (url, password) = remove_password(url);

    let mut command = Command::new(program);
    command.args(arguments).arg("--dbname").arg(url);
    if has_several_hosts {
        // Otherwise libpq takes the first host that answers. A standby accepts no restore, and can lack the latest commits.
        command.env("PGTARGETSESSIONATTRS", "read-write");
    }
    if let Some(password) = password {
        command.env("PGPASSWORD", password);
    }
    command
}

/// Returns the address without its password, and the decoded password (percent-encoding, RFC 3986). A password in the query
/// takes precedence over the one before the host, as in sqlx.
fn remove_password(url: &str) -> (String, Option<String>) {
    let (address, query) = url.split_once('?').unwrap_or((url, ""));
    let (mut without_password, mut password) = match split_password(address) {
        Some((without_password, password)) => (without_password, Some(percent_decode(password))),
        None => (address.to_owned(), None),
    };

    let mut separator = '?';
    for parameter in query.split('&').filter(|parameter| !parameter.is_empty()) {
        if let Some(text) = parameter.strip_prefix("password=") {
            password = Some(percent_decode(&text.replace('+', " ")));
        } else {
            without_password.push(separator);
            without_password.push_str(parameter);
            separator = '&';
        }
    }

    (without_password, password)
}

/// Separates the password of `scheme://user:password@host/name` from the rest.
fn split_password(address: &str) -> Option<(String, &str)> {
    let (scheme, rest) = address.split_once("://")?;
    let end = rest.find('/').unwrap_or(rest.len());
    let (user, host) = rest[..end].rsplit_once('@')?;
    let (name, password) = user.split_once(':')?;
    Some((
        format!("{scheme}://{name}@{host}{}", &rest[end..]),
        password,
    ))
}

fn percent_decode(text: &str) -> String {
    percent_decode_str(text).decode_utf8_lossy().into_owned()
}

#[cfg(test)]
mod tests {
    use tongguan_vocabulary::Ids;

    use super::*;

    #[test]
    fn password_is_removed_from_the_url() {
        let (url, password) = remove_password("postgres://me:p%40ss%2@host:5432/db?options=-cx");
        assert_eq!(url, "postgres://me@host:5432/db?options=-cx");
        assert_eq!(password.as_deref(), Some("p@ss%2"));

        for (url, bare, password) in [
            ("postgres://me@host/db", "postgres://me@host/db", None),
            (
                "postgres://me@host/db?sslmode=require&password=p%40s+s&options=-cx",
                "postgres://me@host/db?sslmode=require&options=-cx",
                Some("p@s s"),
            ),
            (
                "postgres://me:old@host?password=new",
                "postgres://me@host",
                Some("new"),
            ),
        ] {
            let split = remove_password(url);
            assert_eq!((split.0.as_str(), split.1.as_deref()), (bare, password));
        }
    }

    #[test]
    fn backup_connects_to_the_primary_if_the_url_names_several_hosts() {
        let requires_primary = |url| {
            let command = build_command("pg_dump", url, &[]);
            let mut set = command.get_envs();
            set.any(|(name, value)| {
                name == "PGTARGETSESSIONATTRS" && value.is_some_and(|value| value == "read-write")
            })
        };

        assert!(requires_primary(
            "postgres://me:a@one:5432,two:5432/db?sslmode=verify-full"
        ));
        // The operator may name a standby on purpose.
        assert!(!requires_primary("postgres://me:a,b@one/db"));
    }

    #[tokio::test]
    async fn restore_is_refused_if_a_stale_write_ahead_log_exists() {
        let name = format!("tongguan-vacant-{}.db", Ids::random().next());
        let file = std::env::temp_dir().join(name);
        let config = Config::file(&file);
        ensure_empty(&config).await.unwrap();

        let log = format!("{}-wal", file.display());
        fs::write(&log, "pages").unwrap();
        let refused = ensure_empty(&config).await;
        fs::remove_file(&log).unwrap();
        assert!(matches!(refused, Err(BackupError::NotEmpty(there)) if there == log));
    }
}
