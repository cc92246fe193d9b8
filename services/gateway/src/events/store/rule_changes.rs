//! SQL of the announced versions of rules, tariffs and exchange rates.

use std::collections::HashMap;

use sqlx::types::Json;
use time::OffsetDateTime;
use tongguan_storage::{self as storage, Tx, execute, on, transaction};

use super::EventStore;
use crate::Error;
use crate::events::domain::{Announcement, RuleChange};
use crate::rule_versions::VersionSchedule;

#[derive(sqlx::FromRow)]
struct AnnouncementRow {
    topic: String,
    versions: Json<VersionSchedule>,
    change_count: i64,
}

impl EventStore {
    /// Returns the last announcement of each topic, by its name.
    pub(crate) async fn list_announcements(&self) -> Result<HashMap<String, Announcement>, Error> {
        const SQL: &str = "select topic, versions, change_count from announced_versions";

        let rows: Vec<AnnouncementRow> =
            on!(&self.db, |pool| sqlx::query_as(SQL).fetch_all(pool).await)?;
        let announcements = rows.into_iter().map(|row| {
            let announcement = Announcement {
                versions: row.versions.0,
                change_count: row.change_count as u64,
            };
            (row.topic, announcement)
        });
        Ok(announcements.collect())
    }

    /// Stores the versions that the installation sees first, without events.
    pub(crate) async fn store_first_versions(&self, changes: &[RuleChange]) -> Result<(), Error> {
        transaction!(self.db, Error, |tx| {
            for change in changes {
                store_versions(tx, change).await?;
            }
            Ok(())
        })
    }

    /// Appends the event about a change to the log of every tenant, unless another replica has done so.
    pub(crate) async fn announce_change(
        &self,
        change: &RuleChange,
        now: OffsetDateTime,
    ) -> Result<(), Error> {
        let tenants = self.tenants_with_event_log().await?;
        let event = change.to_event(now);

        transaction!(self.db, Error, |tx| {
            if store_versions(tx, change).await? {
                for tenant in &tenants {
                    self.append_own_event(tx, tenant, &event).await?;
                }
            }
            Ok(())
        })
    }
}

/// Returns false, and stores nothing, if the topic has had another announcement since the change was found.
async fn store_versions(tx: &mut Tx, change: &RuleChange) -> Result<bool, storage::Error> {
    const SQL: &str = "insert into announced_versions (topic, versions, change_count)
        values ($1, $2, $3)
        on conflict (topic) do update
        set versions = excluded.versions, change_count = excluded.change_count
        where announced_versions.change_count < excluded.change_count";

    let rows = execute!(&mut *tx, |connection| sqlx::query(SQL)
        .bind(change.topic.name())
        .bind(Json(&change.versions))
        .bind(change.number() as i64)
        .execute(&mut **connection))?;
    Ok(rows == 1)
}
