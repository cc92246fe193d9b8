//! Notices that a PostgreSQL database went back in time, while a process serves it and at the next start.
//!
//! The process keeps its [`ProcessMark`] in memory, and in a small file in the data folder.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::{fs, io};

use tongguan_rpc::LogThrottle;
use tongguan_storage::marks::Mark;
use tongguan_storage::process_mark::{self, MarkState, ProcessMark, RememberedMark};
use tongguan_storage::{self as storage, Database, On, PgPool, durable};
use tongguan_vocabulary::Clock;

use super::clock::report_clock_offset;
use super::hold_and_record_loss;
use super::marker::path_in_data_folder;
use crate::program_version::{own_number, refuse_older_programs};
use crate::{Installation, Role};

const EXPLANATION: &str =
    "Tongguan notices by this file that the PostgreSQL database below went back in time.";
/// The file is written each time that the mark was raised this often.
const RAISES_PER_WRITE: u64 = 5;

/// The content of a marker's file.
struct Marker {
    address: String,
    /// The [`Mark::Identity`] of the database, by which a copy is recognised at any address.
    identity: i64,
    mark: ProcessMark,
}

impl Marker {
    fn read(path: &Path) -> Option<Self> {
        let text = fs::read_to_string(path).ok()?;
        let mut lines = text.lines().skip(1);
        Some(Self {
            address: lines.next()?.to_owned(),
            identity: lines.next()?.parse().ok()?,
            mark: ProcessMark {
                name: lines.next()?.to_owned(),
                number: lines.next()?.parse().ok()?,
            },
        })
    }

    fn write(&self, path: &Path) -> io::Result<()> {
        let Self {
            address,
            identity,
            mark,
        } = self;
        let text = format!(
            "{EXPLANATION}\n{address}\n{identity}\n{}\n{}\n",
            mark.name, mark.number
        );
        storage::private::create_folder(path.parent().unwrap_or(path))?;
        durable::replace(path, text.as_bytes())
    }
}

/// The marker of a role that has served a PostgreSQL database from this data folder.
pub(super) fn find_path(settings: &dyn Installation, role: Role) -> PathBuf {
    path_in_data_folder(settings, &format!("{role}-on-postgres"))
}

fn describe_address(settings: &dyn Installation, role: Role) -> String {
    settings
        .database(role)
        .describe_postgres_address()
        .unwrap_or_default()
}

/// True if the database is an older copy of the one that the marker was written for.
pub(super) async fn is_ahead_of(
    settings: &dyn Installation,
    role: Role,
    pool: &PgPool,
) -> storage::Result<bool> {
    let Some(marker) = Marker::read(&find_path(settings, role)) else {
        return Ok(false);
    };

    let state = marker.mark.compare(pool).await?;
    let is_copy = Mark::Identity.read(&On::Postgres(pool.clone())).await? == marker.identity;
    Ok(match state {
        MarkState::Kept => false,
        MarkState::Missing if !is_copy && marker.address != describe_address(settings, role) => {
            tracing::warn!(%role, before = marker.address, "the role has another database than before");
            false
        }
        MarkState::Lower | MarkState::Missing => true,
    })
}

/// Keeps the mark and the marker of one role current.
pub(crate) struct MarkKeeper {
    settings: Arc<dyn Installation>,
    role: Role,
    pool: PgPool,
    clock: Clock,
    mark: RememberedMark,
    identity: i64,
    refuses_older_programs: bool,
    write_warnings: LogThrottle,
    clock_warnings: LogThrottle,
}

impl MarkKeeper {
    /// `None` unless the database is PostgreSQL.
    pub(crate) fn new(
        settings: &Arc<dyn Installation>,
        role: Role,
        database: &Database,
        mark: RememberedMark,
        clock: &Clock,
    ) -> Option<Self> {
        let On::Postgres(pool) = database else {
            return None;
        };
        Some(Self {
            settings: Arc::clone(settings),
            role,
            pool: pool.clone(),
            clock: clock.clone(),
            mark,
            identity: 0,
            refuses_older_programs: false,
            write_warnings: LogThrottle::default(),
            clock_warnings: LogThrottle::default(),
        })
    }

    /// Never returns.
    pub(crate) async fn run(&mut self) {
        for round in 0..u64::MAX {
            self.advance(round.is_multiple_of(RAISES_PER_WRITE)).await;
            tokio::time::sleep(process_mark::INTERVAL).await;
        }
    }

    /// Makes every copy from before the stop recognisable.
    pub(crate) async fn finish(&mut self) {
        self.advance(true).await;
    }

    async fn advance(&mut self, writes_marker: bool) {
        // An error is an outage and never a loss. The health check reports it.
        if let Err(error) = self.raise_mark().await {
            tracing::debug!(%error, role = %self.role, "the mark of this process was not raised");
        }
        if let Err(error) = self.refuse_older_programs_once_none_runs().await {
            tracing::debug!(%error, role = %self.role, "the database is still open to older programs");
        }
        if writes_marker
            && let Err(error) = self.write_marker().await
            && self.write_warnings.should_log()
        {
            let path = find_path(&*self.settings, self.role);
            tracing::warn!(%error, path = %path.display(), "cannot write the marker of a database");
        }
    }

    /// An older replica must be able to restart for as long as the rolling upgrade lasts.
    async fn refuse_older_programs_once_none_runs(&mut self) -> storage::Result<()> {
        if !self.refuses_older_programs
            && process_mark::find_oldest_running_version(&self.pool).await? >= Some(own_number())
        {
            refuse_older_programs(&On::Postgres(self.pool.clone())).await?;
            self.refuses_older_programs = true;
        }
        Ok(())
    }

    async fn raise_mark(&mut self) -> storage::Result<()> {
        if let Some(mut mark) = self.mark.get() {
            let asked_at = self.clock.now();
            if let Some(database_time) = mark.raise(&self.pool).await? {
                self.mark.set(mark);
                if !self.clock.may_jump() {
                    report_clock_offset(
                        self.role,
                        asked_at..=self.clock.now(),
                        database_time,
                        &self.clock_warnings,
                    );
                }
                return Ok(());
            }

            if mark.compare(&self.pool).await? != MarkState::Kept {
                let database = On::Postgres(self.pool.clone());
                hold_and_record_loss(&*self.settings, self.role, &database, self.clock.now())
                    .await?;
            }
        }

        self.identity = process_mark::establish_identity(&self.pool).await?;
        self.mark
            .set(ProcessMark::create(&self.pool, own_number()).await?);
        Ok(())
    }

    async fn write_marker(&self) -> io::Result<()> {
        let Some(mark) = self.mark.get() else {
            return Ok(());
        };
        let marker = Marker {
            address: describe_address(&*self.settings, self.role),
            identity: self.identity,
            mark,
        };
        let path = find_path(&*self.settings, self.role);
        tokio::task::spawn_blocking(move || marker.write(&path)).await?
    }
}
