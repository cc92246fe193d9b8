//! SQL of the audit log and of the data shown abroad; one transaction stores many entries.

use std::collections::BTreeMap;
use std::ops::Range;

use tongguan_storage::{
    self as storage, Column, Database, PushRows as _, Tx, build_query, chunks_for_bulk_insert,
    execute, on, transaction,
};
use tongguan_vocabulary::{StreamCursor, Tenant, day_in_china};

use crate::Error;
use crate::audit::domain::{AuditRecord, HashChainEntry, TenantAuditRecord};
use crate::hash_chain::GENESIS_HASH;
use crate::store::read_cursor;
use crate::unix_micros::from_unix_micros;

/// Data shown to callers of one country in a year on one legal basis.
#[derive(sqlx::FromRow)]
pub(crate) struct DisclosureCount {
    pub(crate) region: String,
    /// Name of the legal basis; empty if the callers named none.
    pub(crate) basis: String,
    pub(crate) answers: i64,
    pub(crate) subjects: i64,
    pub(crate) vin_fields: i64,
    pub(crate) personal_fields: i64,
    pub(crate) without_purpose: i64,
}

#[derive(sqlx::FromRow)]
struct AuditEntryRow {
    sequence: i64,
    body: String,
    previous_sha256: String,
    sha256: String,
}

/// The tables of the audit log and of the data shown abroad.
#[derive(Clone)]
pub(crate) struct AuditStore {
    db: Database,
}

impl AuditStore {
    pub(crate) fn new(db: Database) -> Self {
        Self { db }
    }

    /// Appends entries to the hash chains of their tenants, in the given order, and counts the data shown abroad.
    pub(crate) async fn append_audit_records(
        &self,
        records: &[TenantAuditRecord],
    ) -> Result<(), Error> {
        let mut by_tenant: BTreeMap<&Tenant, Vec<&AuditRecord>> = BTreeMap::new();
        for (tenant, record) in records {
            by_tenant.entry(tenant).or_default().push(record);
        }

        transaction!(self.db, Error, |tx| {
            // The order of the tenants is fixed, so that two writers cannot deadlock.
            for (tenant, records) in &by_tenant {
                append_to_chain(tx, tenant, records).await?;
                for record in records
                    .iter()
                    .filter(|record| record.is_cross_border_disclosure())
                {
                    add_to_disclosure_counts(tx, tenant, record).await?;
                }
            }
            Ok(())
        })
    }

    /// Adds the vehicles that a running stream has sent abroad to the yearly counts, without writing an audit entry.
    pub(crate) async fn add_disclosure_counts_without_entry(
        &self,
        tenant: &Tenant,
        record: &AuditRecord,
    ) -> Result<(), Error> {
        transaction!(self.db, Error, |tx| {
            // Appending no records just locks the tenant's log, which guards the counts too.
            append_to_chain(tx, tenant, &[]).await?;
            add_to_disclosure_counts(tx, tenant, record).await
        })
    }

    /// Returns the cursor that [`Self::import_officer_accesses`] stored for a feed; empty at its beginning.
    pub(crate) async fn read_import_cursor(
        &self,
        tenant: &Tenant,
        feed: &str,
    ) -> Result<StreamCursor, Error> {
        read_cursor(&self.db, tenant, feed).await
    }

    /// Appends calls by government officers to the tenant's audit log, and advances the feed's cursor from the start of
    /// `cursor_range` to its end. Does nothing if the cursor is no longer at the start, because then another reader has
    /// imported them.
    pub(crate) async fn import_officer_accesses(
        &self,
        tenant: &Tenant,
        feed: &str,
        cursor_range: Range<u64>,
        last_micros: i64,
        accesses: &[AuditRecord],
    ) -> Result<(), Error> {
        const ADVANCE: &str = "insert into event_feeds (tenant_id, feed, resume_token, last_event)
            values ($1, $2, $3, $5)
            on conflict (tenant_id, feed) do update set resume_token = excluded.resume_token, last_event = excluded.last_event
            where event_feeds.resume_token = $4";

        let accesses: Vec<&AuditRecord> = accesses.iter().collect();
        // An access has no id, so the time of the last one stands for it.
        let cursor = StreamCursor {
            token: cursor_range.end.to_string(),
            event_id: last_micros.to_string(),
        };
        transaction!(self.db, Error, |tx| {
            let moved = execute!(&mut *tx, |connection| sqlx::query(ADVANCE)
                .bind(tenant.as_str())
                .bind(feed)
                .bind(&cursor.token)
                .bind(cursor_range.start.to_string())
                .bind(cursor.to_last_event())
                .execute(&mut **connection))?;
            if moved == 1 && !accesses.is_empty() {
                append_to_chain(tx, tenant, &accesses).await?;
            }
            Ok(())
        })
    }

    /// Returns at most `limit` audit entries after a sequence number. A `subject`, such as a VIN, selects the entries about it;
    /// an empty one selects all.
    pub(crate) async fn list_audit_entries(
        &self,
        tenant: &Tenant,
        after_sequence: u64,
        subject: &str,
        limit: u32,
    ) -> Result<Vec<HashChainEntry>, Error> {
        // `$3 = ''` is always true here; it lets both queries take the same parameters.
        const ALL: &str = "select sequence, body, previous_sha256, sha256
            from audit_entries
            where tenant_id = $1 and sequence > $2 and $3 = ''
            order by sequence
            limit $4";
        // Earlier versions stored a VIN as the caller wrote it.
        const BY_SUBJECT: &str = "select e.sequence, e.body, e.previous_sha256, e.sha256
            from audit_subjects s
            join audit_entries e on e.tenant_id = s.tenant_id and e.sequence = s.sequence
            where s.tenant_id = $1 and s.sequence > $2 and s.subject in ($3, lower($3))
            order by s.sequence
            limit $4";

        let sql = if subject.is_empty() { ALL } else { BY_SUBJECT };
        let rows: Vec<AuditEntryRow> = on!(&self.db, |pool| sqlx::query_as(sql)
            .bind(tenant.as_str())
            .bind(i64::try_from(after_sequence).unwrap_or(i64::MAX))
            .bind(subject)
            .bind(i64::from(limit))
            .fetch_all(pool)
            .await)?;

        Ok(rows
            .into_iter()
            .map(|row| HashChainEntry {
                sequence: row.sequence as u64,
                body: row.body,
                previous: row.previous_sha256,
                sha256: row.sha256,
            })
            .collect())
    }

    /// Returns the number and the hash of the last entry, as the head of the chain states them.
    pub(crate) async fn read_last_audit_sequence_and_hash(
        &self,
        tenant: &Tenant,
    ) -> Result<(u64, String), Error> {
        const SQL: &str = "select last_sequence, last_sha256 from audit_logs where tenant_id = $1";

        let head: Option<(i64, String)> = on!(&self.db, |pool| sqlx::query_as(SQL)
            .bind(tenant.as_str())
            .fetch_optional(pool)
            .await)?;
        let (sequence, sha256) = head.unwrap_or_else(|| (0, GENESIS_HASH.to_owned()));
        Ok((sequence as u64, sha256))
    }

    /// Returns the data shown abroad in a year by country and legal basis, and the number of distinct subjects. A given basis
    /// filters the list, but not the number of subjects.
    pub(crate) async fn read_yearly_disclosure_counts(
        &self,
        tenant: &Tenant,
        year: i32,
        legal_basis: &str,
    ) -> Result<(Vec<DisclosureCount>, u64), Error> {
        const SQL: &str = "select region, basis, cast(sum(answers) as bigint) as answers, count(subject) as subjects,
                cast(sum(vin_fields) as bigint) as vin_fields,
                cast(sum(personal_fields) as bigint) as personal_fields,
                cast(sum(without_purpose) as bigint) as without_purpose
            from disclosures
            where tenant_id = $1
              and year = $2
              and ($3 = '' or basis = $3)
            group by region, basis
            order by count(subject) desc, region, basis";
        const SUBJECTS: &str =
            "select count(distinct subject) from disclosures where tenant_id = $1 and year = $2";

        let counts: Vec<DisclosureCount> = on!(&self.db, |pool| sqlx::query_as(SQL)
            .bind(tenant.as_str())
            .bind(i64::from(year))
            .bind(legal_basis)
            .fetch_all(pool)
            .await)?;

        let subjects: i64 = on!(&self.db, |pool| sqlx::query_scalar(SUBJECTS)
            .bind(tenant.as_str())
            .bind(i64::from(year))
            .fetch_one(pool)
            .await)?;
        Ok((counts, subjects as u64))
    }
}

/// Locks the tenant's audit log, and appends the records so that each entry contains the hash of the one before.
async fn append_to_chain(
    tx: &mut Tx,
    tenant: &Tenant,
    records: &[&AuditRecord],
) -> Result<(), Error> {
    const LOCK_OR_CREATE: &str = "insert into audit_logs (tenant_id, last_sequence, last_sha256)
        values ($1, 0, $2)
        on conflict (tenant_id) do update set last_sequence = audit_logs.last_sequence";
    const READ: &str = "select last_sequence, last_sha256 from audit_logs where tenant_id = $1";
    const ADVANCE: &str =
        "update audit_logs set last_sequence = $2, last_sha256 = $3 where tenant_id = $1";

    // This write locks the row, so that numbers follow the order of commits.
    execute!(&mut *tx, |connection| sqlx::query(LOCK_OR_CREATE)
        .bind(tenant.as_str())
        .bind(GENESIS_HASH)
        .execute(&mut **connection))?;
    let (mut sequence, mut hash): (i64, String) = on!(&mut *tx, |connection| sqlx::query_as(READ)
        .bind(tenant.as_str())
        .fetch_one(&mut **connection)
        .await)?;

    let mut entries = Vec::with_capacity(records.len());
    let mut subjects = Vec::with_capacity(records.len());
    for record in records {
        sequence += 1;
        let body = serde_json::to_string(record)
            .map_err(|error| storage::Error::corrupt("audit_entries.body", error))?;
        let entry = HashChainEntry::new(tenant, sequence as u64, body, &hash);
        hash.clone_from(&entry.sha256);
        subjects.extend(record.subjects.iter().map(|subject| (subject, sequence)));
        entries.push((entry, record.micros));
    }

    insert_entries(tx, tenant, &entries).await?;
    insert_subject_index_rows(tx, tenant, &subjects).await?;
    execute!(&mut *tx, |connection| sqlx::query(ADVANCE)
        .bind(tenant.as_str())
        .bind(sequence)
        .bind(&hash)
        .execute(&mut **connection))?;
    Ok(())
}

/// Inserts audit entries, each given with its time in Unix microseconds.
async fn insert_entries(
    tx: &mut Tx,
    tenant: &Tenant,
    entries: &[(HashChainEntry, i64)],
) -> Result<(), storage::Error> {
    const INSERT: &str = "insert into audit_entries (tenant_id, sequence, answered_at, body, previous_sha256, sha256) ";

    for chunk in chunks_for_bulk_insert(tx, entries) {
        let rows = || chunk.iter().map(|(entry, _)| entry);
        build_query!(&mut *tx, INSERT, |insert| {
            insert.push_rows(vec![
                Column::text(chunk.iter().map(|_| tenant.as_str())),
                Column::int(rows().map(|entry| entry.sequence as i64)),
                Column::at(chunk.iter().map(|(_, micros)| from_unix_micros(*micros))),
                Column::text(rows().map(|entry| entry.body.as_str())),
                Column::text(rows().map(|entry| entry.previous.as_str())),
                Column::text(rows().map(|entry| entry.sha256.as_str())),
            ]);
        })?;
    }
    Ok(())
}

/// Indexes audit entries by subject. Each subject is given with the sequence number of its entry.
async fn insert_subject_index_rows(
    tx: &mut Tx,
    tenant: &Tenant,
    subjects: &[(&String, i64)],
) -> Result<(), storage::Error> {
    const INSERT: &str = "insert into audit_subjects (tenant_id, subject, sequence) ";

    for chunk in chunks_for_bulk_insert(tx, subjects) {
        build_query!(&mut *tx, INSERT, |insert| {
            insert.push_rows(vec![
                Column::text(chunk.iter().map(|_| tenant.as_str())),
                Column::text(chunk.iter().map(|(subject, _)| subject.as_str())),
                Column::int(chunk.iter().map(|(_, sequence)| *sequence)),
            ]);
            insert.push(" on conflict (tenant_id, subject, sequence) do nothing");
        })?;
    }
    Ok(())
}

/// The vehicles in a response, or else the names in its request. A response without either counts once, under an empty name.
fn disclosed_subjects(record: &AuditRecord) -> Vec<&str> {
    if !record.cars.is_empty() {
        record.cars.iter().map(String::as_str).collect()
    } else if !record.subjects.is_empty() {
        record.subjects.iter().map(String::as_str).collect()
    } else {
        vec![""]
    }
}

/// Adds one response to a caller abroad to the yearly counts, which have one row for each country, legal basis and subject
/// (usually a VIN).
async fn add_to_disclosure_counts(
    tx: &mut Tx,
    tenant: &Tenant,
    record: &AuditRecord,
) -> Result<(), Error> {
    const INSERT: &str =
        "insert into disclosures (tenant_id, year, region, basis, subject, answers, vin_fields,
            personal_fields, without_purpose) ";
    const ON_CONFLICT_ADD: &str = " on conflict (tenant_id, year, region, basis,
            subject) do update set answers = disclosures.answers + 1,
            vin_fields = disclosures.vin_fields + excluded.vin_fields,
            personal_fields = disclosures.personal_fields + excluded.personal_fields,
            without_purpose = disclosures.without_purpose + excluded.without_purpose";

    let year = day_in_china(from_unix_micros(record.micros)).year();
    let lacks_purpose = record.personal_fields > 0 && record.purpose.is_empty();
    let rows: Vec<(usize, &str)> = disclosed_subjects(record).into_iter().enumerate().collect();

    for chunk in chunks_for_bulk_insert(tx, &rows) {
        // The fields of a response are counted only once: with its first subject.
        let on_first_row = |count: u64| {
            Column::int(
                chunk
                    .iter()
                    .map(move |(index, _)| if *index == 0 { count as i64 } else { 0 }),
            )
        };
        build_query!(&mut *tx, INSERT, |insert| {
            insert.push_rows(vec![
                Column::text(chunk.iter().map(|_| tenant.as_str())),
                Column::int(chunk.iter().map(|_| i64::from(year))),
                Column::text(chunk.iter().map(|_| record.region.as_str())),
                Column::text(chunk.iter().map(|_| record.basis.as_str())),
                Column::text(chunk.iter().map(|(_, subject)| *subject)),
                Column::int(chunk.iter().map(|_| 1)),
                on_first_row(record.vin_fields),
                on_first_row(record.personal_fields),
                on_first_row(lacks_purpose.into()),
            ]);
            insert.push(ON_CONFLICT_ADD);
        })?;
    }
    Ok(())
}
