//! Stop orders in the database. They are written in the commit of the decision that makes or lifts them.

use sqlx::types::Json;
use tongguan_storage::{
    self as storage, Instant, Result, Tx, build_query, chunks, execute, on, push_list,
};
use tongguan_vocabulary::{Tenant, Vin};
use uuid::Uuid;

use super::CaseStore;
use crate::domain::cases::authorities::Authorities;
use crate::domain::cases::stop_order::{self, PastDecision, StopOrder, StopOrderKind};
use crate::domain::cases::{Case, State};

const SELECT_STOPS: &str = "select body from stops where vin in (";

// The subquery counts, because PostgreSQL would turn `exists` into a join, and read all events until it has statistics.
pub(super) const SELECT_CASES_WITH_UNRECORDED_STOPS: &str = "
    select c.tenant_id, c.id as case_id
    from cases c
    where 0 < (
        select count(e.version)
        from case_events e
        where e.tenant_id = c.tenant_id
          and e.case_id = c.id
          and (e.kind = 'INVALIDATED' or e.kind in ('DECIDED_BY_OFFICER', 'OVERRIDDEN') and e.state = 'REFUSED')
          and not exists (select 1 from stops s where s.vin = c.vin and s.case_id = c.id and s.event = e.version)
      )
      and c.state <> 'DRAFT'
      and c.vin in (";

/// A stop order without a row, as its event shows it.
#[derive(sqlx::FromRow)]
struct LegacyStopOrder {
    #[sqlx(try_from = "String")]
    tenant_id: Tenant,
    case_id: Uuid,
}

#[derive(sqlx::FromRow)]
struct DecisionEvent {
    version: i64,
    kind: String,
    state: String,
    recorded_at: Instant,
}

impl CaseStore {
    /// The stop orders of these cars in all tenants, lifted ones included.
    pub(crate) async fn list_stop_orders(&self, vins: &[Vin]) -> Result<Vec<StopOrder>> {
        let mut stop_orders = Vec::new();
        for chunk in chunks(vins) {
            let rows: Vec<Json<StopOrder>> = build_query!(
                &self.db,
                SELECT_STOPS,
                |query| {
                    push_list(&mut query, chunk.iter().map(Vin::as_str));
                    query.push(" order by case_id, event");
                },
                |pool| query.build_query_scalar().fetch_all(pool).await
            )?;
            stop_orders.extend(rows.into_iter().map(|row| row.0));
        }
        Ok(stop_orders)
    }

    /// Creates the missing stop orders for refusals and revocations of these cars by an earlier release, which may still be
    /// running.
    pub(crate) async fn backfill_legacy_stop_orders(
        &self,
        vins: &[Vin],
        authorities: &Authorities,
    ) -> Result<()> {
        for chunk in chunks(vins) {
            let unrecorded: Vec<LegacyStopOrder> = build_query!(
                &self.db,
                SELECT_CASES_WITH_UNRECORDED_STOPS,
                |query| {
                    push_list(&mut query, chunk.iter().map(Vin::as_str));
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;

            for LegacyStopOrder { tenant_id, case_id } in unrecorded {
                let Some(case) = self.find_case(&tenant_id, case_id).await? else {
                    continue;
                };
                let decisions = self
                    .read_past_decisions(&tenant_id, &case, authorities)
                    .await?;
                let stop_orders =
                    stop_order::derive_legacy_stop_orders(&tenant_id, &case, &decisions);
                self.insert_stop_orders(&stop_orders).await?;
            }
        }
        Ok(())
    }

    async fn insert_stop_orders(&self, stop_orders: &[StopOrder]) -> Result<()> {
        storage::transaction!(self.db, storage::Error, |tx| {
            for stop_order in stop_orders {
                insert_stop_order(tx, stop_order).await?;
            }
            Ok::<(), storage::Error>(())
        })
    }

    /// Reconstructs the officers' decisions on a case from its audit trail.
    async fn read_past_decisions(
        &self,
        tenant: &Tenant,
        case: &Case,
        authorities: &Authorities,
    ) -> Result<Vec<PastDecision>> {
        const EVENTS: &str = "
            select version, kind, state, recorded_at
            from case_events
            where tenant_id = $1
              and case_id = $2
              and kind in ('DECIDED_BY_OFFICER', 'OVERRIDDEN', 'INVALIDATED')
            order by version";
        const ACCESS_IDS: &str = "
            select id
            from outbox
            where tenant_id = $1 and stream = 'authority_visits' and aggregate = $2";

        let events: Vec<DecisionEvent> = on!(&self.db, |pool| sqlx::query_as(EVENTS)
            .bind(tenant.as_str())
            .bind(case.id)
            .fetch_all(pool)
            .await)?;
        let access_ids: Vec<Uuid> = on!(&self.db, |pool| sqlx::query_scalar(ACCESS_IDS)
            .bind(tenant.as_str())
            .bind(case.id.to_string())
            .fetch_all(pool)
            .await)?;

        let decisions = events.into_iter().map(|event| {
            let number = event.version.unsigned_abs();
            // Each change by an authority left an access, whose id is the case's id plus the number of the event.
            let access_id = Uuid::from_u128(case.id.as_u128().wrapping_add(number.into()));
            PastDecision {
                event: number,
                stopped: match State::from_name(&event.state) {
                    Some(State::Refused) => Some(StopOrderKind::Refused),
                    Some(State::Invalidated) => Some(StopOrderKind::Revoked),
                    _ => None,
                },
                by_authority: authorities.is_authority(tenant) || access_ids.contains(&access_id),
                by_override: event.kind == "OVERRIDDEN",
                at: event.recorded_at.0,
            }
        });
        Ok(decisions.collect())
    }

    /// Returns up to 100 stop orders whose current state the registry's export bans do not show yet.
    pub(crate) async fn list_unpublished_stop_orders(&self) -> Result<Vec<StopOrder>> {
        const UNPUBLISHED: &str = "select body from stops where unpublished limit 100";
        let rows: Vec<Json<StopOrder>> = on!(&self.db, |pool| sqlx::query_scalar(UNPUBLISHED)
            .fetch_all(pool)
            .await)?;
        Ok(rows.into_iter().map(|row| row.0).collect())
    }

    /// Records that the register has this state of a stop order. If the stop order was lifted meanwhile, it is published again.
    pub(crate) async fn mark_stop_order_published(&self, stop_order: &StopOrder) -> Result<()> {
        const PUBLISHED: &str = "
            update stops
            set unpublished = (in_force <> $4)
            where vin = $1 and case_id = $2 and event = $3";
        execute!(&self.db, |pool| sqlx::query(PUBLISHED)
            .bind(stop_order.vin.as_str())
            .bind(stop_order.case)
            .bind(stop_order.event as i64)
            .bind(stop_order.is_in_force())
            .execute(pool))?;
        Ok(())
    }
}

/// Like [`CaseStore::list_stop_orders`], within a transaction.
pub(crate) async fn read_stop_orders(tx: &mut Tx, vins: &[Vin]) -> Result<Vec<StopOrder>> {
    let mut stop_orders = Vec::new();
    for chunk in chunks(vins) {
        let rows: Vec<Json<StopOrder>> = build_query!(
            &mut *tx,
            SELECT_STOPS,
            |query| {
                push_list(&mut query, chunk.iter().map(Vin::as_str));
            },
            |connection| query
                .build_query_scalar()
                .fetch_all(&mut **connection)
                .await
        )?;
        stop_orders.extend(rows.into_iter().map(|row| row.0));
    }
    Ok(stop_orders)
}

/// Stores a stop order unless it has a row. Returns true if it had none.
async fn insert_stop_order(tx: &mut Tx, stop_order: &StopOrder) -> Result<bool> {
    const INSERT: &str = "
        insert into stops (vin, tenant_id, case_id, event, in_force, unpublished, body)
        values ($1, $2, $3, $4, $5, $5, $6)
        on conflict (vin, case_id, event) do nothing";
    let inserted = execute!(&mut *tx, |connection| sqlx::query(INSERT)
        .bind(stop_order.vin.as_str())
        .bind(stop_order.tenant.as_str())
        .bind(stop_order.case)
        .bind(stop_order.event as i64)
        .bind(stop_order.is_in_force())
        .bind(Json(stop_order))
        .execute(&mut **connection))?;
    Ok(inserted == 1)
}

pub(crate) async fn save_stop_order(tx: &mut Tx, stop_order: &StopOrder) -> Result<()> {
    const UPDATE: &str = "
        update stops
        set in_force = $4, unpublished = true, body = $5
        where vin = $1 and case_id = $2 and event = $3";
    if insert_stop_order(tx, stop_order).await? {
        return Ok(());
    }

    execute!(&mut *tx, |connection| sqlx::query(UPDATE)
        .bind(stop_order.vin.as_str())
        .bind(stop_order.case)
        .bind(stop_order.event as i64)
        .bind(stop_order.is_in_force())
        .bind(Json(stop_order))
        .execute(&mut **connection))?;
    Ok(())
}
