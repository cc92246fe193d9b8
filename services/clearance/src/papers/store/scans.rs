//! The files that are scans of prints.

use std::collections::{BTreeMap, BTreeSet};

use time::OffsetDateTime;
use tongguan_papers::Kind;
use tongguan_storage::{self as storage, Instant, Result, build_query, chunks, execute, push_list};
use tongguan_vocabulary::Tenant;

use super::{PaperStore, PrintRow, READ_PRINTS, sort_newest_first};
use crate::domain::cases::Case;
use crate::domain::papers::scans::{AttachedPrints, find_document_for_paper, read_print_number};

/// A file, and a print whose scan it is.
#[derive(sqlx::FromRow)]
pub(super) struct PrintScan {
    pub(super) sha256: String,
    number: String,
    /// False if the print has got another scan since.
    pub(super) is_latest: bool,
}

impl PaperStore {
    pub(crate) async fn record_print_scan(
        &self,
        tenant: &Tenant,
        number: &str,
        sha256: &str,
        now: OffsetDateTime,
    ) -> Result<()> {
        // On PostgreSQL this locks the print, so that two scans at once both stay on record.
        const LOCK: &str = "
            update paper_prints
            set scanned_at = $4
            where number = $1 and tenant_id = $2 and (scan_sha256 is null or scan_sha256 <> $3)";
        const KEEP_EARLIER: &str = "
            insert into earlier_scans (tenant_id, sha256, number)
            select tenant_id, scan_sha256, number
            from paper_prints
            where number = $1 and tenant_id = $2 and scan_sha256 <> $3
            on conflict (tenant_id, sha256, number) do nothing";
        const SAVE: &str = "
            update paper_prints
            set scan_sha256 = $3
            where number = $1 and tenant_id = $2";

        storage::transaction!(self.db, storage::Error, |tx| {
            execute!(&mut *tx, |c| sqlx::query(LOCK)
                .bind(number)
                .bind(tenant.as_str())
                .bind(sha256)
                .bind(Instant(now))
                .execute(&mut **c))?;
            for statement in [KEEP_EARLIER, SAVE] {
                execute!(&mut *tx, |c| sqlx::query(statement)
                    .bind(number)
                    .bind(tenant.as_str())
                    .bind(sha256)
                    .execute(&mut **c))?;
            }
            Ok(())
        })
    }

    /// The prints of which these files are scans.
    pub(super) async fn find_scans(
        &self,
        tenant: &Tenant,
        hashes: &[&str],
    ) -> Result<Vec<PrintScan>> {
        const READ: &str = "
            select sha256, number, is_latest
            from (select tenant_id, scan_sha256 as sha256, number, true as is_latest from paper_prints
                  union all
                  select tenant_id, sha256, number, false from earlier_scans) scans
            where tenant_id = ";

        let mut scans: Vec<PrintScan> = Vec::new();
        for chunk in chunks(hashes) {
            scans.append(&mut build_query!(
                &self.db,
                READ,
                |query| {
                    query.push_bind(tenant.as_str()).push(" and sha256 in (");
                    push_list(&mut query, chunk.iter().copied());
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?);
        }
        Ok(scans)
    }

    /// Reads the prints of these kinds whose scans are documents of the cases. Makes one query if
    /// there is none.
    pub(crate) async fn read_attached_prints(
        &self,
        tenant: &Tenant,
        cases: &[&Case],
        kinds: &[Kind],
    ) -> Result<AttachedPrints> {
        const OF_SAME_PAPERS: &str = "
            and coalesce(p.body ->> 'first_print', p.number) in (
                select coalesce(body ->> 'first_print', number) from paper_prints where tenant_id = ";

        let mut documents = Vec::new();
        for kind in kinds {
            documents.extend(
                cases
                    .iter()
                    .filter_map(|case| find_document_for_paper(case, *kind)),
            );
        }
        let hashes: BTreeSet<&str> = documents
            .iter()
            .map(|document| document.sha256.as_str())
            .collect();
        let mut numbers_by_hash: BTreeMap<String, Vec<String>> = BTreeMap::new();
        for scan in self.find_scans(tenant, &Vec::from_iter(hashes)).await? {
            numbers_by_hash
                .entry(scan.sha256)
                .or_default()
                .push(scan.number);
        }

        let numbers: BTreeSet<&str> = numbers_by_hash
            .values()
            .flatten()
            .map(String::as_str)
            .chain(documents.into_iter().filter_map(read_print_number))
            .collect();
        let numbers = Vec::from_iter(numbers);
        let mut rows: Vec<PrintRow> = Vec::new();
        for chunk in chunks(&numbers) {
            rows.append(&mut build_query!(
                &self.db,
                READ_PRINTS,
                |query| {
                    query.push("p.tenant_id = ").push_bind(tenant.as_str());
                    query.push(OF_SAME_PAPERS).push_bind(tenant.as_str());
                    query.push(" and number in (");
                    push_list(&mut query, chunk.iter().copied());
                    query.push(")");
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?);
        }
        Ok(AttachedPrints::new(
            sort_newest_first(rows),
            numbers_by_hash,
        ))
    }
}
