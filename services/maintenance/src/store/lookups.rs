//! SQL statements on durable lookups that run in the caller's transaction.

use serde_json::json;
use sqlx::types::Json;
use time::OffsetDateTime;
use tongguan_storage::{self as storage, Instant, Tx, execute, on, outbox};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::{ClaimedLookup, LookupRow, STREAM};
use crate::domain::lookup::Lookup;
use crate::domain::outcome::Outcome;
use crate::error::Error;

/// Builds a select statement for lookups; the argument adds the table and conditions.
macro_rules! select_lookups {
    ($from:literal) => {
        concat!(
            "select tenant_id, id, request, state, outcome, failures, attempts, next_attempt_at, deadline_at, created_at, \
             updated_at, epoch, party ",
            $from
        )
    };
}
pub(super) use select_lookups;

pub(super) async fn read_lookup(
    tx: &mut Tx,
    tenant: &Tenant,
    id: Uuid,
) -> Result<ClaimedLookup, Error> {
    const SQL: &str = select_lookups!("from lookups where tenant_id = $1 and id = $2");
    let row: Option<LookupRow> = on!(&mut *tx, |connection| sqlx::query_as(SQL)
        .bind(tenant.as_str())
        .bind(id)
        .fetch_optional(&mut **connection)
        .await)?;
    let row = row.ok_or(Error::LookupNotFound(id))?;
    Ok(ClaimedLookup::try_from(row)?)
}

/// Finds a lookup with the same vehicle, purpose and consent that is open, or got an answer after `reuse_after`. A refused
/// request can thus be corrected and started again.
pub(super) async fn find_lookup_with_same_request(
    tx: &mut Tx,
    tenant: &Tenant,
    lookup: &Lookup,
    reuse_after: OffsetDateTime,
) -> Result<Option<ClaimedLookup>, storage::Error> {
    const SQL: &str = select_lookups!(
        "from lookups
        where tenant_id = $1 and vin = $2 and purpose = $3 and consent = $4
            and (state in ('RUNNING', 'PARKED') or (outcome in ('FOUND', 'FOUND_PARTIAL', 'NO_RECORD') and updated_at > $5 and updated_at <= $6))
        order by created_at desc
        limit 1"
    );

    let request = &lookup.request;
    let row: Option<LookupRow> = on!(&mut *tx, |connection| sqlx::query_as(SQL)
        .bind(tenant.as_str())
        .bind(request.vin.as_str())
        .bind(request.purpose.as_str())
        .bind(&request.consent.id)
        .bind(Instant(reuse_after))
        .bind(Instant(tongguan_vocabulary::latest_credible_end(
            lookup.created_at,
            time::Duration::ZERO
        )))
        .fetch_optional(&mut **connection)
        .await)?;
    row.map(ClaimedLookup::try_from).transpose()
}

/// Stores a new lookup. Its lease has already ended, so that any worker can claim it.
pub(super) async fn insert_lookup(
    tx: &mut Tx,
    tenant: &Tenant,
    lookup: &Lookup,
) -> Result<(), storage::Error> {
    const SQL: &str = "
        insert into lookups (tenant_id, id, vin, purpose, consent, request, state, outcome, failures, attempts,
            next_attempt_at, deadline_at, created_at, updated_at, owner, lease_until, epoch, party)
        values ($1, $2, $3, $4, $5, $6, $7, '', $8, 0, $9, $10, $11, $11, '', $12, 0, $13)";

    let request = &lookup.request;
    execute!(&mut *tx, |connection| sqlx::query(SQL)
        .bind(tenant.as_str())
        .bind(lookup.id)
        .bind(request.vin.as_str())
        .bind(request.purpose.as_str())
        .bind(&request.consent.id)
        .bind(Json(request))
        .bind(lookup.state.as_str())
        .bind(Json(&lookup.failures))
        .bind(Instant(lookup.next_attempt_at))
        .bind(Instant(lookup.deadline_at))
        .bind(Instant(lookup.created_at))
        .bind(Instant(OffsetDateTime::UNIX_EPOCH))
        .bind(&lookup.party)
        .execute(&mut **connection))?;
    Ok(())
}

/// What an update does to the epoch, which is the lookup's fencing token.
#[derive(Clone, Copy)]
pub(super) enum EpochChange {
    Keep,
    /// A worker that has claimed the lookup can then no longer write.
    Increase,
}

/// Writes state and progress, and releases the lease. Returns false, and writes nothing, if the epoch is no longer `epoch`.
pub(super) async fn update_lookup_if_epoch_matches(
    tx: &mut Tx,
    tenant: &Tenant,
    lookup: &Lookup,
    epoch: i64,
    epoch_change: EpochChange,
) -> Result<bool, storage::Error> {
    const SQL: &str = "
        update lookups
        set state = $4, outcome = $5, failures = $6, attempts = $7, next_attempt_at = $8, updated_at = $9,
            lease_until = $10, epoch = epoch + $11
        where tenant_id = $1 and id = $2 and epoch = $3";

    let epoch_increment: i64 = match epoch_change {
        EpochChange::Keep => 0,
        EpochChange::Increase => 1,
    };
    let changed_rows = execute!(&mut *tx, |connection| sqlx::query(SQL)
        .bind(tenant.as_str())
        .bind(lookup.id)
        .bind(epoch)
        .bind(lookup.state.as_str())
        .bind(lookup.outcome.map_or("", Outcome::as_str))
        .bind(Json(&lookup.failures))
        .bind(i64::from(lookup.attempts))
        .bind(Instant(lookup.next_attempt_at))
        .bind(Instant(lookup.updated_at))
        .bind(Instant(OffsetDateTime::UNIX_EPOCH))
        .bind(epoch_increment)
        .execute(&mut **connection))?;
    Ok(changed_rows == 1)
}

/// Adds an event about a lookup to the outbox.
pub(super) async fn append_event(
    tx: &mut Tx,
    tenant: &Tenant,
    lookup: &Lookup,
    kind: &str,
    id: Uuid,
) -> Result<(), storage::Error> {
    let event = outbox::Event {
        id,
        tenant: tenant.clone(),
        stream: STREAM,
        aggregate: lookup.id.to_string(),
        kind: kind.to_owned(),
        payload: json!({
            "outcome": lookup.outcome.map(Outcome::as_str),
            "attempts": lookup.attempts,
            "purpose": lookup.request.purpose.as_str(),
        }),
        at: lookup.updated_at,
    };
    outbox::append(tx, &event).await?;
    Ok(())
}
