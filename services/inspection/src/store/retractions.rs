//! Finds inspections that an officer must review, because another report of the vehicle was withdrawn, superseded or sent late.

use std::collections::{BTreeSet, HashMap};

use serde_json::json;
use tongguan_storage::{
    self as storage, IdempotentRequest, Tx, build_query, chunks, locking, outbox, transaction,
};
use tongguan_vocabulary::{PartialDate, Tenant, Vin};
use uuid::Uuid;

use super::anomalies::NewAnomaly;
use super::car_findings::events_for_other_tenants;
use super::inspections::{read_current_inspections, withdraw_or_supersede_inspection};
use super::{ChangeContext, Store, anomalies, new_event, parse_column, reviews};
use crate::domain::anomaly::{
    build_retracted_failures_pattern, build_reused_retracted_results_pattern,
    build_unmeasured_defect_pattern,
};
use crate::domain::inspection::{Inspection, InspectionState};
use crate::domain::verdict::Verdict;
use crate::error::Error;

/// Failed tests that were withdrawn or superseded, by vehicle.
pub(super) type RetractedFailures = HashMap<Vin, Vec<(PartialDate, Uuid)>>;

#[derive(sqlx::FromRow)]
struct FailedInspectionRow {
    id: Uuid,
    vin: String,
    performed: String,
    state: String,
}

/// Finds failed inspections of these vehicles that were withdrawn or superseded. Skips one if a current failure of the same
/// day or later exists: it was only corrected. The rows are locked, so that a concurrent withdrawal waits.
pub(super) async fn find_retracted_failures(
    tx: &mut Tx,
    tenant: &Tenant,
    vins: &BTreeSet<Vin>,
) -> storage::Result<RetractedFailures> {
    let vins: Vec<Vin> = vins.iter().copied().collect();
    let lock = locking!(tx, "");
    let mut failures = RetractedFailures::new();

    for chunk in chunks(&vins) {
        let rows: Vec<FailedInspectionRow> = build_query!(
            &mut *tx,
            "select id, vin, performed, state from inspections where tenant_id = ",
            |query| {
                query.push_bind(tenant.as_str());
                query.push(" and verdict = 'failed' and not unordered and vin in (");
                storage::push_list(&mut query, chunk.iter().map(Vin::as_str));
                query.push(" order by vin, id").push(lock);
            },
            |connection| query.build_query_as().fetch_all(&mut **connection).await
        )?;

        let (current_failures, retracted): (Vec<_>, Vec<_>) = rows
            .into_iter()
            .partition(|row| row.state == InspectionState::Current.as_str());
        for failure in retracted {
            // Dates with four-digit years sort as text.
            let is_replaced = current_failures
                .iter()
                .any(|other| other.vin == failure.vin && other.performed >= failure.performed);
            if is_replaced {
                continue;
            }

            let vin = parse_column("inspections.vin", &failure.vin)?;
            let day = parse_column("inspections.performed", &failure.performed)?;
            failures.entry(vin).or_default().push((day, failure.id));
        }
    }

    Ok(failures)
}

impl Store {
    /// Withdraws an inspection, and puts other inspections that benefit from the withdrawal under review.
    pub(crate) async fn withdraw_inspection(
        &self,
        idempotency: &IdempotentRequest,
        context: &ChangeContext,
        id: Uuid,
        reason: &str,
    ) -> Result<Inspection, Error> {
        transaction!(self.db, |tx| {
            if let Some(response) = idempotency.replay(tx).await? {
                return Ok::<_, Error>(response);
            }

            let withdrawn = withdraw_or_supersede_inspection(tx, context, id, None, reason).await?;
            flag_inspections_affected_by_retraction(tx, context, &withdrawn).await?;

            let payload = json!({ "inspection": id, "vin": withdrawn.report.vehicle.vin });
            let mut events = events_for_other_tenants(tx, context, &withdrawn).await?;
            events.push(new_event(context, id, "INSPECTION_WITHDRAWN", payload));
            outbox::append_all(tx, &events).await?;
            idempotency.store_response(tx, &withdrawn).await?;
            Ok::<_, Error>(withdrawn)
        })
    }
}

/// Puts inspections under review that profit from the withdrawal or replacement of `retracted`: a retest that reuses its
/// results, and an older pass that counts again because a failure is gone.
pub(super) async fn flag_inspections_affected_by_retraction(
    tx: &mut Tx,
    context: &ChangeContext,
    retracted: &Inspection,
) -> storage::Result<()> {
    let report = &retracted.report;
    let current = read_current_inspections(tx, &context.tenant, report.vehicle.vin).await?;
    let has_failed =
        |inspection: &Inspection| inspection.verdict == Verdict::Failed && !inspection.is_unordered;

    for (index, other) in current.iter().enumerate() {
        // The replacing report was checked when it was stored.
        if retracted.superseded_by == Some(other.id) {
            continue;
        }

        // The list starts with the newest inspection, which is the one that counts.
        let is_older = (other.report.date, other.id) < (report.date, retracted.id);
        let pattern = if other.reuses_results_of(retracted.id) {
            build_reused_retracted_results_pattern(report.date, retracted.id)
        } else if index == 0 && is_older && has_failed(retracted) && !has_failed(other) {
            build_retracted_failures_pattern(&[(report.date, retracted.id)])
        } else {
            continue;
        };

        anomalies::insert_anomalies(tx, context, &[NewAnomaly::from_pattern(other, pattern)])
            .await?;
        reviews::refresh_under_review_flag(tx, context, other.id).await?;
    }
    Ok(())
}

/// Puts the inspection that counts under review if it passed without measuring a value that failed in `late`, an older test that
/// has only just arrived.
pub(super) async fn flag_pass_without_figures(
    tx: &mut Tx,
    context: &ChangeContext,
    late: &Inspection,
) -> storage::Result<()> {
    if late.is_unordered || late.assessment.measured_defects().next().is_none() {
        return Ok(());
    }

    let current = read_current_inspections(tx, &context.tenant, late.report.vehicle.vin).await?;
    let Some(counting) = current.iter().find(|other| !other.is_unordered) else {
        return Ok(());
    };
    let results = &counting.assessment.items;
    let hides_defect = late.assessment.measured_defects().any(|defect| {
        !results.iter().any(|result| {
            result.item == defect.item
                && result.position == defect.position
                && result.value.is_some()
        })
    });

    if counting.verdict.is_pass() && counting.assessment.has_exempt_items() && hides_defect {
        let pattern = build_unmeasured_defect_pattern(late.report.date, late.id);
        anomalies::insert_anomalies(tx, context, &[NewAnomaly::from_pattern(counting, pattern)])
            .await?;
        reviews::refresh_under_review_flag(tx, context, counting.id).await?;
    }
    Ok(())
}
