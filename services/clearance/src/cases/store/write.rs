//! Writes many cases per statement: their rows, the workers' rows, audit lines and events.

use std::borrow::Cow;
use std::collections::BTreeSet;

use tongguan_storage::{
    self as storage, Column, Instant, On, PushRows as _, Result, Tx, build_query,
    chunks_for_bulk_insert,
};
use tongguan_vocabulary::FieldFault;
use uuid::Uuid;

use super::audit::{record_changes, sync_cases_awaiting_confirmation, sync_refusal_rule_ids};
use super::case::{AuditEntry, TrackedCase};
use super::case_body::pack_case;
use super::case_keys::{key_columns, nullable_text};
use super::case_parts::write_documents_steps_and_decisions;
use super::case_write::CaseWrite;
use super::claim::CaseClaim;
use super::file_owners::register_file_owners;
use super::mandates::note_changed_mandates;
use super::origins::origin_columns;
use super::sales::SaleIds;
use super::trace::trace_changes;
use super::watched_cars::sync_nearly_new_cars;
use super::work::ClaimAction;
use super::{AuditEvent, ChangeContext, month_in_china};
use crate::cases::error::CaseError;
use crate::domain::cases::Event;
use crate::domain::cases::{Case, State};
use crate::error::Error;

/// Writes a changed case: its rows, an audit line and an event. A worker keeps its claim.
pub(crate) async fn write_case(
    tx: &mut Tx,
    context: &ChangeContext,
    tracked: &mut TrackedCase,
    event: AuditEvent,
    claim: Option<&CaseClaim>,
) -> Result<(), Error> {
    let lines = [AuditEntry::new(&tracked.case, event)];
    let case_write = CaseWrite {
        claim: claim.map(|claim| (claim, ClaimAction::Keep)),
        ..CaseWrite::new(&context.tenant, tracked, &lines)
    };
    write_cases(tx, context, &mut [case_write]).await
}

/// Writes cases as they are after their last change. Fails as a whole if one changed since it was read, or its claim is stale.
/// Callers with many cases therefore filter them with [`lock_cases_if_unchanged`] first.
pub(crate) async fn write_cases(
    tx: &mut Tx,
    context: &ChangeContext,
    writes: &mut [CaseWrite<'_>],
) -> Result<(), Error> {
    let Some(id) = writes.first().map(|write| write.tracked.case.id) else {
        return Ok(());
    };

    advance_versions(context, writes);
    if update_case_rows(tx, writes).await? != writes.len() as u64
        || !update_work_queue(tx, writes).await?
    {
        return Err(CaseError::WriteConflict { id }.into());
    }

    write_documents_steps_and_decisions(tx, writes).await?;
    note_changed_mandates(tx, writes).await?;
    trace_changes(tx, writes).await?;
    record_changes(tx, context, writes).await?;
    sync_nearly_new_cars(tx, writes).await?;

    let refused: Vec<_> = writes
        .iter()
        .filter(|write| write.tracked.refusals_changed())
        .map(|write| (write.tenant, &write.tracked.case))
        .collect();
    sync_refusal_rule_ids(tx, &refused).await?;

    let to_be_confirmed: Vec<_> = writes
        .iter()
        .filter(|write| write.tracked.inspection_to_confirm_changed())
        .map(|write| (write.tenant, &write.tracked.case))
        .collect();
    Ok(sync_cases_awaiting_confirmation(tx, &to_be_confirmed).await?)
}

/// Stores new cases with their audit lines. Removes from `writes` those that were not stored: a VIN has one open case per tenant
/// (I1). `sales` must have every case.
pub(crate) async fn insert_cases(
    tx: &mut Tx,
    context: &ChangeContext,
    writes: &mut Vec<CaseWrite<'_>>,
    sales: &SaleIds,
) -> Result<()> {
    const WORK: &str = "insert into case_work (tenant_id, case_id, due_at, epoch, asked, looked) ";

    advance_versions(context, writes);
    let stored = insert_case_rows(tx, writes, sales).await?;
    writes.retain(|write| stored.contains(&write.tracked.case.id));

    for chunk in chunks_for_bulk_insert(tx, writes) {
        build_query!(&mut *tx, WORK, |query| {
            let zero = Column::int(chunk.iter().map(|_| 0));
            let mut columns = due_time_columns(chunk.iter());
            columns.extend([zero.clone(), zero.clone(), zero]);
            query.push_rows(columns);
        })?;
    }

    write_documents_steps_and_decisions(tx, writes).await?;
    note_changed_mandates(tx, writes).await?;
    trace_changes(tx, writes).await?;

    let submitted: Vec<&Case> = writes
        .iter()
        .map(|write| &write.tracked.case)
        .filter(|case| case.state == State::Submitted)
        .collect();
    register_file_owners(tx, &context.tenant, &submitted).await?;

    // Events come last, because the tenant's other writers wait from here until the commit.
    record_changes(tx, context, writes).await
}

/// Withdraws a locked case. A case in a licence batch must leave that first; the caller then discards the change.
pub(crate) fn withdraw_unless_in_batch(case: &mut Case) -> Result<(), Error> {
    // The batch is read first, because withdrawing clears it.
    let batch = case.batch;
    case.apply_event(Event::Withdraw)?;

    let Some(batch) = batch else {
        return Ok(());
    };
    let problem = FieldFault::car_in_batch(
        case.vin.ending(),
        format!(
            "case {} is in licence batch {batch}: cancel that first",
            case.id
        ),
    );
    Err(CaseError::InBatch(problem).into())
}

/// Locks the rows of claimed cases. Returns those that did not change since they were read and whose claim is still the latest.
pub(crate) async fn lock_cases_if_unchanged(
    tx: &mut Tx,
    claimed: &[(&CaseClaim, &TrackedCase)],
) -> Result<BTreeSet<Uuid>> {
    const WITH: &str = "with v (tenant_id, case_id, version, epoch) as (";
    const FROM: &str = "
        from v
        join cases c on c.tenant_id = v.tenant_id and c.id = v.case_id and c.version = v.version
        join case_work w on w.tenant_id = c.tenant_id and w.case_id = c.id and w.epoch = v.epoch";

    // On SQLite the query returns one row, because each row wakes another thread. The transaction is the lock.
    let (select, lock) = match tx {
        On::Sqlite(_) => (") select group_concat(hex(c.id))", ""),
        On::Postgres(_) => (") select c.id::text", " order by c.id for update of c, w"),
    };

    let mut unchanged = BTreeSet::new();
    for chunk in chunks_for_bulk_insert(tx, claimed) {
        let rows: Vec<Option<String>> = build_query!(
            &mut *tx,
            WITH,
            |query| {
                let mut columns =
                    key_columns(chunk.iter().map(|(claim, _)| (&claim.tenant, claim.id)));
                columns.extend([
                    Column::int(
                        chunk
                            .iter()
                            .map(|(_, tracked)| tracked.stored.version as i64),
                    ),
                    Column::int(chunk.iter().map(|(claim, _)| claim.epoch)),
                ]);
                query.push_rows(columns).push(select).push(FROM).push(lock);
            },
            |connection| query
                .build_query_scalar()
                .fetch_all(&mut **connection)
                .await
        )?;

        for id in rows.iter().flatten().flat_map(|ids| ids.split(',')) {
            let id = Uuid::try_parse(id);
            unchanged.insert(id.map_err(|error| storage::Error::corrupt("cases.id", error))?);
        }
    }
    Ok(unchanged)
}

fn advance_versions(context: &ChangeContext, writes: &mut [CaseWrite<'_>]) {
    for write in writes {
        write.tracked.advance_version(write.lines.len(), context);
        // The worker is no author: it lifts a suspension only when its reason is gone.
        for line in write.lines.iter().filter(|_| write.claim.is_none()) {
            write
                .tracked
                .case
                .record_whether_authority_caused_step(line.event.kind, context.office.is_some());
        }
    }
}

async fn insert_case_rows(
    tx: &mut Tx,
    writes: &mut [CaseWrite<'_>],
    sales: &SaleIds,
) -> Result<BTreeSet<Uuid>> {
    const INSERT: &str = "
        insert into cases (tenant_id, id, vin, destination, exporter, state, open_case, version, body, created_at,
               updated_at, month, category, powertrain, value_usd, packed, sale_id) ";

    let mut bodies = writes
        .iter()
        .map(|write| pack_case(write.tracked))
        .collect::<Result<Vec<_>>>()?
        .into_iter();

    let mut stored = BTreeSet::new();
    for chunk in chunks_for_bulk_insert(tx, writes) {
        let cases = || chunk.iter().map(|write| &write.tracked.case);
        // A new case has no journal yet.
        let encoded = bodies.by_ref().take(chunk.len());
        let (texts, packed) = encoded
            .map(|body| (Cow::Owned(body.text), Some(body.packed)))
            .collect();

        let ids: Vec<Uuid> = build_query!(
            &mut *tx,
            INSERT,
            |query| {
                let empty_text = || Column::text(cases().map(|_| ""));
                let mut columns = key_columns(chunk.iter().map(CaseWrite::key));
                columns.extend([
                    Column::text(cases().map(|case| case.vin.as_str())),
                    Column::text(cases().map(|case| case.destination.as_str())),
                    Column::text(cases().map(|case| case.exporter.code.as_str())),
                    Column::text(cases().map(|case| case.state.as_str())),
                    Column::Bool(cases().map(|case| case.state.is_open()).collect()),
                    Column::int(cases().map(|case| case.version as i64)),
                    Column::Json(texts),
                    Column::at(cases().map(|case| case.created_at)),
                    Column::at(cases().map(|case| case.updated_at)),
                    nullable_text(cases().map(|case| Some(month_in_china(case.created_at)))),
                    empty_text(),
                    empty_text(),
                    Column::int(cases().map(|case| case.trip.value_usd as i64)),
                    Column::MaybeBytes(packed),
                    Column::Uuid(cases().map(|case| sales[&case.id]).collect()),
                ]);
                query.push_rows(columns);
                query.push(" on conflict do nothing returning id");
            },
            |connection| query
                .build_query_scalar()
                .fetch_all(&mut **connection)
                .await
        )?;
        stored.extend(ids);
    }
    Ok(stored)
}

async fn update_case_rows(tx: &mut Tx, writes: &mut [CaseWrite<'_>]) -> Result<u64> {
    const WITH: &str = "
        with v (tenant_id, id, stored_version, state, version, body, updated_at, category, powertrain, value_usd,
                days_registered, clearing_seconds, exited, deregistered, make, packed, journal_packed, maker, seller_code,
                seller_name, is_strangers_car";
    const INDEXED_COLUMNS: &str = ", exporter, open_case, deregister_by";
    const UPDATE: &str = ")
        update cases
        set state = v.state,
            version = v.version,
            body = v.body,
            updated_at = v.updated_at,
            category = v.category,
            powertrain = v.powertrain,
            value_usd = v.value_usd,
            days_registered = v.days_registered,
            clearing_seconds = v.clearing_seconds,
            exited = v.exited,
            deregistered = v.deregistered,
            make = v.make,
            maker = v.maker,
            seller_code = v.seller_code,
            seller_name = v.seller_name,
            is_strangers_car = v.is_strangers_car,
            packed = v.packed,
            journal_packed = coalesce(v.journal_packed, cases.journal_packed)";
    const SET_INDEXED_COLUMNS: &str =
        ", exporter = v.exporter, open_case = v.open_case, deregister_by = v.deregister_by";
    const FROM: &str = "
        from v
        where cases.tenant_id = v.tenant_id and cases.id = v.id and cases.version = v.stored_version";

    let indexed_columns_changed = writes
        .iter()
        .any(|write| write.tracked.indexed_columns_changed());
    let mut bodies = writes
        .iter()
        .map(|write| pack_case(write.tracked))
        .collect::<Result<Vec<_>>>()?
        .into_iter();

    let mut rows = 0;
    for chunk in chunks_for_bulk_insert(tx, writes) {
        let cases = || chunk.iter().map(|write| &write.tracked.case);
        let vehicles = || cases().map(|case| case.vehicle.as_ref());
        let encoded = bodies.by_ref().take(chunk.len());
        let (texts, packed, journals) = encoded
            .map(|body| (Cow::Owned(body.text), Some(body.packed), body.journal))
            .collect();

        rows += build_query!(&mut *tx, WITH, |query| {
            let mut columns = key_columns(chunk.iter().map(CaseWrite::key));
            columns.extend([
                Column::int(
                    chunk
                        .iter()
                        .map(|write| write.tracked.stored.version as i64),
                ),
                Column::text(cases().map(|case| case.state.as_str())),
                Column::int(cases().map(|case| case.version as i64)),
                Column::Json(texts),
                Column::at(cases().map(|case| case.updated_at)),
                Column::text(
                    vehicles()
                        .map(|vehicle| vehicle.map_or("", |vehicle| vehicle.category.as_str())),
                ),
                Column::text(
                    vehicles()
                        .map(|vehicle| vehicle.map_or("", |vehicle| vehicle.powertrain.as_str())),
                ),
                Column::int(cases().map(|case| case.trip.value_usd as i64)),
                Column::Int(cases().map(Case::days_since_first_registration).collect()),
                Column::Int(cases().map(seconds_to_certificate).collect()),
                nullable_text(
                    cases().map(|case| case.way_out.exit().map(|exit| exit.date.to_string())),
                ),
                nullable_text(
                    cases().map(|case| case.way_out.deregistered().map(|day| day.to_string())),
                ),
                nullable_text(
                    vehicles().map(|vehicle| vehicle.map(|vehicle| vehicle.brand.clone())),
                ),
                Column::MaybeBytes(packed),
                Column::MaybeBytes(journals),
            ]);
            columns.extend(origin_columns(cases()));

            if indexed_columns_changed {
                query.push(INDEXED_COLUMNS);
                columns.extend([
                    Column::text(cases().map(|case| case.exporter.code.as_str())),
                    Column::Bool(cases().map(|case| case.state.is_open()).collect()),
                    nullable_text(
                        cases().map(|case| case.way_out.deregister_by().map(|day| day.to_string())),
                    ),
                ]);
            }

            query.push(") as (").push_rows(columns).push(UPDATE);
            if indexed_columns_changed {
                query.push(SET_INDEXED_COLUMNS);
            }
            query.push(FROM);
        })?;
    }
    Ok(rows)
}

/// The keys of cases, and when workers must process them next.
fn due_time_columns<'a>(cases: impl Iterator<Item = &'a CaseWrite<'a>> + Clone) -> Vec<Column<'a>> {
    let due_times = cases
        .clone()
        .map(|write| write.tracked.case.next_processing_time().map(Instant))
        .collect();
    let mut columns = key_columns(cases.map(CaseWrite::key));
    columns.push(Column::At(due_times));
    columns
}

fn seconds_to_certificate(case: &Case) -> Option<i64> {
    let (from, to) = case.submitted_at.zip(case.certified_at())?;
    Some((to - from).whole_seconds())
}

/// Updates when workers must process the cases next. Returns false if a claim is stale.
async fn update_work_queue(tx: &mut Tx, writes: &[CaseWrite<'_>]) -> Result<bool> {
    let (claimed, mut unclaimed): (Vec<&CaseWrite<'_>>, Vec<_>) =
        writes.iter().partition(|write| write.claim.is_some());
    unclaimed.retain(|write| write.tracked.case.next_processing_time() != write.tracked.stored.due);

    let rows = reschedule_unclaimed_cases(tx, &unclaimed).await?
        + reschedule_claimed_cases(tx, &claimed).await?;
    Ok(rows == (unclaimed.len() + claimed.len()) as u64)
}

/// Sets the due times of cases that no worker writes. Returns the number of updated rows.
async fn reschedule_unclaimed_cases(tx: &mut Tx, writes: &[&CaseWrite<'_>]) -> Result<u64> {
    const WITH: &str = "with v (tenant_id, case_id, due_at) as (";
    const UPDATE: &str = ")
        update case_work
        set due_at = v.due_at
        from v
        where case_work.tenant_id = v.tenant_id and case_work.case_id = v.case_id";

    let mut rows = 0;
    for chunk in chunks_for_bulk_insert(tx, writes) {
        rows += build_query!(&mut *tx, WITH, |query| {
            query
                .push_rows(due_time_columns(chunk.iter().copied()))
                .push(UPDATE);
        })?;
    }
    Ok(rows)
}

/// Sets the due times of claimed cases, and keeps or releases each claim. Returns the number of claims that were not stale.
async fn reschedule_claimed_cases(tx: &mut Tx, writes: &[&CaseWrite<'_>]) -> Result<u64> {
    const WITH: &str = "with v (tenant_id, case_id, due_at, epoch, is_released, reevaluated) as (";
    const UPDATE: &str = ")
        update case_work
        set due_at = v.due_at,
            lease_owner = case when v.is_released then null else case_work.lease_owner end,
            lease_until = case when v.is_released then null else case_work.lease_until end,
            looked = case when case_work.looked < v.reevaluated then v.reevaluated else case_work.looked end
        from v
        where case_work.tenant_id = v.tenant_id
          and case_work.case_id = v.case_id
          and case_work.epoch = v.epoch";

    let mut rows = 0;
    for chunk in chunks_for_bulk_insert(tx, writes) {
        let claims = || chunk.iter().filter_map(|write| write.claim);
        let reevaluated = claims().map(|(claim, action)| match action {
            ClaimAction::Release { reevaluated: true } => claim.reevaluations_requested,
            ClaimAction::Release { reevaluated: false } | ClaimAction::Keep => 0,
        });
        let mut columns = due_time_columns(chunk.iter().copied());
        columns.extend([
            Column::int(claims().map(|(claim, _)| claim.epoch)),
            Column::Bool(
                claims()
                    .map(|(_, action)| action != ClaimAction::Keep)
                    .collect(),
            ),
            Column::int(reevaluated),
        ]);

        rows += build_query!(&mut *tx, WITH, |query| {
            query.push_rows(columns).push(UPDATE);
        })?;
    }
    Ok(rows)
}
