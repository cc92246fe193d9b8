//! SQL of publications: one person proposes, another confirms.

use std::slice;

use time::OffsetDateTime;
use tongguan_storage::{
    self as storage, IdempotentRequest, Instant, Tx, execute, on, outbox, transaction,
};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::{Store, StoredPack, insert_packs};
use crate::domain::Publication;
use crate::error::Error;

/// Name of the event stream of publications.
const STREAM: &str = "packs";

#[derive(sqlx::FromRow)]
struct PublicationRow {
    id: Uuid,
    market: String,
    version: String,
    digest: String,
    yaml: String,
    proposed_by: String,
    confirmed_by: String,
    effective_at: Instant,
    emergency: bool,
    reason: String,
    impact_report: String,
    created_at: Instant,
}

impl From<PublicationRow> for Publication {
    fn from(row: PublicationRow) -> Self {
        Self {
            id: row.id,
            market: row.market,
            version: row.version,
            digest: row.digest,
            yaml: row.yaml,
            proposed_by: row.proposed_by,
            confirmed_by: row.confirmed_by,
            effective_at: row.effective_at.0,
            emergency: row.emergency,
            reason: row.reason,
            impact_report: row.impact_report,
            created_at: row.created_at.0,
        }
    }
}

impl Store {
    /// All publications, sorted by effective time.
    pub(crate) async fn list_publications(&self) -> Result<Vec<Publication>, storage::Error> {
        const SQL: &str = "
            select id, market, version, digest, yaml, proposed_by, confirmed_by, effective_at, emergency, reason,
                impact_report, created_at
            from publications
            order by effective_at, created_at";

        let rows: Vec<PublicationRow> =
            on!(&self.db, |pool| sqlx::query_as(SQL).fetch_all(pool).await)?;
        Ok(rows.into_iter().map(Publication::from).collect())
    }

    /// Counts the publications that two editors have signed.
    pub(crate) async fn count_confirmed_publications(&self) -> Result<u64, storage::Error> {
        const SQL: &str = "select count(*) from publications where confirmed_by <> ''";

        let count: i64 = on!(&self.db, |pool| sqlx::query_scalar(SQL)
            .fetch_one(pool)
            .await)?;
        Ok(count.unsigned_abs())
    }

    pub(crate) async fn has_lost_data(&self) -> Result<bool, storage::Error> {
        storage::losses::has_any(&self.db).await
    }

    /// Counts proposals and confirmations. A publication changes in no other way.
    pub(crate) async fn count_signatures(&self) -> Result<usize, storage::Error> {
        const SQL: &str = "select count(*) + count(nullif(confirmed_by, '')) from publications";

        let count: i64 = on!(&self.db, |pool| sqlx::query_scalar(SQL)
            .fetch_one(pool)
            .await)?;
        Ok(count as usize)
    }

    /// All stored versions of a market's pack, newest first, as publications without an author and text. A version compiled with
    /// different layers appears several times.
    pub(crate) async fn list_stored_versions(
        &self,
        market: &str,
    ) -> Result<Vec<Publication>, storage::Error> {
        // They count as confirmed, because they came with the program.
        const SQL: &str = "
            select $2 as id, market, version, digest, '' as yaml, '' as proposed_by, '-' as confirmed_by,
                stored_at as effective_at, false as emergency, '' as reason, '' as impact_report, stored_at as created_at
            from packs
            where market = $1
            order by stored_at desc, digest";

        let rows: Vec<PublicationRow> = on!(&self.db, |pool| sqlx::query_as(SQL)
            .bind(market)
            .bind(Uuid::nil())
            .fetch_all(pool)
            .await)?;
        Ok(rows.into_iter().map(Publication::from).collect())
    }

    /// Proposes a publication, or confirms the one that another person proposed.
    ///
    /// `requested` is the requested publication, and `pack` its text. A confirmation keeps the id of the proposal and takes the
    /// later effective time, but none before `notice_ends_at` unless both people declare an emergency.
    pub(crate) async fn sign_publication(
        &self,
        tenant: &Tenant,
        idempotency_key: &IdempotentRequest,
        requested: &Publication,
        notice_ends_at: OffsetDateTime,
        pack: &StoredPack,
        event_id: Uuid,
    ) -> Result<Publication, Error> {
        let at = requested.created_at;
        transaction!(self.db, |tx| {
            if let Some(replayed) = idempotency_key.replay(tx).await? {
                return Ok(replayed);
            }

            let signed = match find_publication(tx, &requested.digest).await? {
                None => {
                    insert_publication(tx, tenant, requested).await?;
                    requested.clone()
                }
                // Nothing changes, so there is no event either.
                Some(existing) if !existing.confirmed_by.is_empty() => {
                    idempotency_key.store_response(tx, &existing).await?;
                    return Ok(existing);
                }
                Some(existing) if existing.proposed_by == requested.proposed_by => {
                    return Err(Error::SecondPersonRequired(existing.proposed_by));
                }
                Some(existing) => {
                    confirm_publication(tx, existing, requested, notice_ends_at).await?
                }
            };
            insert_packs(tx, slice::from_ref(pack), at).await?;

            let kind = if signed.confirmed_by.is_empty() {
                "PACK_PROPOSED"
            } else {
                "PACK_CONFIRMED"
            };
            append_publication_event(tx, tenant, &signed, kind, event_id, at).await?;
            idempotency_key.store_response(tx, &signed).await?;
            Ok(signed)
        })
    }
}

/// The publication of the pack with this digest, if somebody has proposed it.
async fn find_publication(
    tx: &mut Tx,
    digest: &str,
) -> Result<Option<Publication>, storage::Error> {
    const SQL: &str = "
        select id, market, version, digest, yaml, proposed_by, confirmed_by, effective_at, emergency, reason,
            impact_report, created_at
        from publications
        where digest = $1";

    let row: Option<PublicationRow> = on!(&mut *tx, |connection| sqlx::query_as(SQL)
        .bind(digest)
        .fetch_optional(&mut **connection)
        .await)?;
    Ok(row.map(Publication::from))
}

/// Stores a proposal that nobody has confirmed yet.
async fn insert_publication(
    tx: &mut Tx,
    tenant: &Tenant,
    requested: &Publication,
) -> Result<(), storage::Error> {
    const SQL: &str = "
        insert into publications (id, tenant_id, market, version, digest, yaml, proposed_by, confirmed_by,
            effective_at, emergency, reason, impact_report, created_at)
        values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13)";

    execute!(&mut *tx, |connection| sqlx::query(SQL)
        .bind(requested.id)
        .bind(tenant.as_str())
        .bind(&requested.market)
        .bind(&requested.version)
        .bind(&requested.digest)
        .bind(&requested.yaml)
        .bind(&requested.proposed_by)
        .bind(&requested.confirmed_by)
        .bind(Instant(requested.effective_at))
        .bind(requested.emergency)
        .bind(&requested.reason)
        .bind(&requested.impact_report)
        .bind(Instant(requested.created_at))
        .execute(&mut **connection))?;
    Ok(())
}

/// Adds the second signature to a proposal. It takes effect at the later of the two requested times, but not before the
/// notice period ends, unless both people declare an emergency.
async fn confirm_publication(
    tx: &mut Tx,
    existing: Publication,
    requested: &Publication,
    notice_ends_at: OffsetDateTime,
) -> Result<Publication, storage::Error> {
    const SQL: &str = "
        update publications
        set confirmed_by = $2, effective_at = $3, emergency = $4
        where id = $1 and confirmed_by = ''";

    let later = existing.effective_at.max(requested.effective_at);
    // The notice period is skipped only if both people request it.
    let emergency = existing.emergency && requested.emergency;
    let confirmed = Publication {
        confirmed_by: requested.proposed_by.clone(),
        effective_at: if emergency {
            later
        } else {
            later.max(notice_ends_at)
        },
        emergency,
        ..existing
    };

    execute!(&mut *tx, |connection| sqlx::query(SQL)
        .bind(confirmed.id)
        .bind(&confirmed.confirmed_by)
        .bind(Instant(confirmed.effective_at))
        .bind(confirmed.emergency)
        .execute(&mut **connection))?;
    Ok(confirmed)
}

/// Appends the event of a proposal or a confirmation to the outbox, in the same transaction.
async fn append_publication_event(
    tx: &mut Tx,
    tenant: &Tenant,
    publication: &Publication,
    event_kind: &str,
    event_id: Uuid,
    at: OffsetDateTime,
) -> Result<(), storage::Error> {
    let payload = serde_json::json!({
        "market": publication.market,
        "version": publication.version,
        "digest": publication.digest,
        "effective_at": publication.effective_at.unix_timestamp(),
        "emergency": publication.emergency,
    });

    let event = outbox::Event {
        id: event_id,
        tenant: tenant.clone(),
        stream: STREAM,
        aggregate: publication.market.clone(),
        kind: event_kind.to_owned(),
        payload,
        at,
    };
    outbox::append(tx, &event).await?;
    Ok(())
}
