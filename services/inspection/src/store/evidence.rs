//! Which evidence is stored here, its perceptual hash, and which reports use it.

use std::collections::HashMap;

use tongguan_storage::{
    self as storage, Instant, Tx, build_query, chunks, execute, on, transaction,
};
use tongguan_vocabulary::{Tenant, Vin};
use uuid::Uuid;

use super::{ChangeContext, Store};
use crate::domain::evidence::MediaType;
use crate::domain::inspection::Inspection;
use crate::domain::picture::PerceptualHash;
use crate::error::Error;

/// Stored evidence.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct StoredEvidence {
    pub(crate) sha256: String,
    /// Size in bytes.
    pub(crate) size: u64,
    pub(crate) media: MediaType,
    /// True if the evidence was already stored.
    pub(crate) already_stored: bool,
}

/// A report that shows a file.
#[derive(sqlx::FromRow)]
pub(crate) struct EvidenceUse {
    pub(crate) inspection_id: Uuid,
    pub(crate) body_id: Uuid,
    #[sqlx(try_from = "String")]
    pub(crate) vin: Vin,
}

impl Store {
    /// The latest reports that show a file, of the body that showed it first. Any other body can name its hash.
    pub(crate) async fn find_uses_by_first_body(
        &self,
        tenant: &Tenant,
        sha256: &str,
    ) -> storage::Result<Vec<EvidenceUse>> {
        const READ: &str = "\
            with uses as ( \
                select u.inspection_id, i.body_id, u.vin \
                from evidence_uses u \
                join inspections i on i.tenant_id = u.tenant_id and i.id = u.inspection_id \
                where u.tenant_id = $1 and u.sha256 = $2) \
            select inspection_id, body_id, vin \
            from uses \
            where body_id = (select body_id from uses order by inspection_id limit 1) \
            order by inspection_id desc \
            limit 5000";

        on!(&self.db, |pool| sqlx::query_as(READ)
            .bind(tenant.as_str())
            .bind(sha256)
            .fetch_all(pool)
            .await)
    }

    /// The first inspection outside the sandboxes that shows this file, and whose tenant has stored it.
    pub(crate) async fn find_first_inspection_with_file(
        &self,
        sha256: &str,
    ) -> storage::Result<Option<Uuid>> {
        const READ: &str = "
            select u.inspection_id
            from evidence_uses u
            join evidence e on e.tenant_id = u.tenant_id and e.sha256 = u.sha256
            where u.sha256 = $1 and u.tenant_id not like 'sandbox-%'
            order by u.inspection_id
            limit 1";

        on!(&self.db, |pool| sqlx::query_scalar(READ)
            .bind(sha256)
            .fetch_optional(pool)
            .await)
    }

    /// Records an uploaded file and indexes its perceptual hash. Recording the same file again changes nothing.
    pub(crate) async fn record_evidence(
        &self,
        context: &ChangeContext,
        sha256: &str,
        media: MediaType,
        size: u64,
        perceptual_hash: Option<PerceptualHash>,
    ) -> Result<StoredEvidence, Error> {
        const INSERT: &str = "\
            insert into evidence (tenant_id, sha256, media_type, size, uploaded_by, uploaded_at, look) \
            values ($1, $2, $3, $4, $5, $6, $7) \
            on conflict (tenant_id, sha256) do nothing";

        transaction!(self.db, |tx| {
            let inserted = execute!(&mut *tx, |connection| sqlx::query(INSERT)
                .bind(context.tenant.as_str())
                .bind(sha256)
                .bind(media.as_str())
                .bind(i64::try_from(size).unwrap_or(i64::MAX))
                .bind(&context.actor)
                .bind(Instant(context.at))
                .bind(perceptual_hash.map(|perceptual_hash| perceptual_hash.as_bytes().to_vec()))
                .execute(&mut **connection))?;

            if let Some(perceptual_hash) = perceptual_hash.filter(|_| inserted == 1) {
                index_perceptual_hash(tx, &context.tenant, sha256, &perceptual_hash).await?;
            }

            Ok::<_, Error>(StoredEvidence {
                sha256: sha256.to_owned(),
                size,
                media,
                already_stored: inserted == 0,
            })
        })
    }

    /// Evidence among these SHA-256 hashes whose bytes are stored here, with its perceptual hash.
    pub(crate) async fn find_stored_evidence(
        &self,
        tenant: &Tenant,
        hashes: &[&str],
    ) -> storage::Result<HashMap<String, Option<PerceptualHash>>> {
        let mut stored = HashMap::new();

        for chunk in chunks(hashes) {
            let rows: Vec<(String, Option<Vec<u8>>)> = build_query!(
                &self.db,
                "select sha256, look from evidence where tenant_id = ",
                |query| {
                    query.push_bind(tenant.as_str()).push(" and sha256 in (");
                    storage::push_list(&mut query, chunk.iter().copied());
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;

            for (hash, bits) in rows {
                stored.insert(
                    hash,
                    bits.as_deref().map(parse_perceptual_hash).transpose()?,
                );
            }
        }
        Ok(stored)
    }
}

/// Parses the column `look`, which holds a perceptual hash.
pub(super) fn parse_perceptual_hash(bits: &[u8]) -> storage::Result<PerceptualHash> {
    PerceptualHash::from_bytes(bits)
        .ok_or_else(|| storage::Error::corrupt("evidence.look", "not 100 bits"))
}

/// Adds a picture to the index, by the bands of its perceptual hash.
async fn index_perceptual_hash(
    tx: &mut Tx,
    tenant: &Tenant,
    sha256: &str,
    perceptual_hash: &PerceptualHash,
) -> storage::Result<()> {
    let bands: Vec<(i32, i32)> = perceptual_hash.search_index_bands().collect();
    build_query!(
        &mut *tx,
        "insert into evidence_bands (tenant_id, band, value, sha256) ",
        |query| {
            query.push_values(&bands, |mut row, (band, value)| {
                row.push_bind(tenant.as_str())
                    .push_bind(*band)
                    .push_bind(*value)
                    .push_bind(sha256);
            });
        }
    )
    .map(drop)
}

/// A row of `evidence_uses`. The fields are in the order of its index.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct EvidenceUseRow<'a> {
    sha256: &'a str,
    inspection: Uuid,
    vin: Vin,
}

/// Records which reports use which evidence.
pub(super) async fn insert_evidence_uses(
    tx: &mut Tx,
    tenant: &Tenant,
    inspections: &[&Inspection],
) -> storage::Result<()> {
    let mut uses = Vec::new();
    for inspection in inspections {
        uses.extend(
            inspection
                .report
                .evidence
                .iter()
                .map(|evidence| EvidenceUseRow {
                    sha256: &evidence.sha256,
                    inspection: inspection.id,
                    vin: inspection.report.vehicle.vin,
                }),
        );
    }
    // Sorted like the index, so that neighbours are written together.
    uses.sort_unstable();

    for chunk in chunks(&uses) {
        build_query!(
            &mut *tx,
            "insert into evidence_uses (tenant_id, sha256, inspection_id, vin) ",
            |query| {
                query.push_values(chunk, |mut row, usage| {
                    row.push_bind(tenant.as_str())
                        .push_bind(usage.sha256)
                        .push_bind(usage.inspection)
                        .push_bind(usage.vin.as_str());
                });
            }
        )?;
    }
    Ok(())
}

/// The SHA-256 of the evidence of all tenants.
pub(crate) async fn list_evidence_digests(
    database: &tongguan_storage::Database,
) -> tongguan_storage::Result<Vec<String>> {
    const READ: &str = "select distinct sha256 from evidence";
    on!(database, |pool| sqlx::query_scalar(READ)
        .fetch_all(pool)
        .await)
}
