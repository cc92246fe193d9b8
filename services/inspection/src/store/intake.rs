//! Commits reports, one or hundreds, with the same statements and many rows in each.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use serde_json::json;
use tongguan_storage::{
    self as storage, Answers, GroupCommit, IdempotentRequest, Instant, Tx, build_query, chunks,
    execute, outbox, savepoint,
};
use tongguan_vocabulary::{Tenant, Vin};
use uuid::Uuid;

use super::anomalies::NewAnomaly;
use super::anomaly_context::RelatedInspectionCache;
use super::car_findings::events_for_other_tenants;
use super::inspections::withdraw_or_supersede_inspection;
use super::retests::lock_inspection_versions;
use super::submission::{IdempotentResponse, JudgedReport, Submission};
use super::{anomalies, bodies, document, evidence, new_event, retractions};
use crate::domain::anomaly::detect_suspicious_patterns;
use crate::domain::inspection::Inspection;
use crate::error::Error;

/// Last day of use for a report that states none.
const NO_EXPIRY: &str = "9999-12-31";

/// Result of a report; `None` if it is now stored as judged.
pub(crate) type SubmitOutcome = Result<Option<IdempotentResponse>, Error>;

/// Commits groups of reports.
pub(crate) struct ReportWriter;

impl GroupCommit for ReportWriter {
    type Command = Vec<Submission>;
    type Answer = Vec<SubmitOutcome>;
    type Error = Error;

    fn weight(submissions: &Vec<Submission>) -> usize {
        // Rows for the inspection, its event, the body's run and the key, then one for each piece of evidence.
        let row_count =
            |submission: &Submission| 4 + submission.judged.inspection.report.evidence.len();
        submissions.iter().map(row_count).sum()
    }

    async fn run(
        &self,
        tx: &mut Tx,
        commands: &[Vec<Submission>],
    ) -> Answers<Vec<SubmitOutcome>, Error> {
        let mut by_tenant: BTreeMap<&str, Vec<(usize, &Submission)>> = BTreeMap::new();
        for (index, submission) in commands.iter().flatten().enumerate() {
            let tenant = submission.context.tenant.as_str();
            by_tenant
                .entry(tenant)
                .or_default()
                .push((index, submission));
        }

        let mut outcomes = BTreeMap::new();
        let mut events = Vec::new();
        for reports in by_tenant.into_values() {
            let mut remaining = &reports[..];
            while !remaining.is_empty() {
                let (batch, rest) = remaining.split_at(count_reports_storable_together(remaining));
                remaining = rest;

                let (indices, submissions): (Vec<usize>, Vec<&Submission>) =
                    batch.iter().copied().unzip();
                let batch_outcomes = match submissions[..] {
                    [correction] if correction.judged.inspection.supersedes.is_some() => {
                        vec![store_correction(tx, correction, &mut events).await?]
                    }
                    _ => store_batch(tx, &submissions, &mut events).await?,
                };
                outcomes.extend(indices.into_iter().zip(batch_outcomes));
            }
        }

        // All events are numbered together, in the order in which the reports were stored.
        outbox::append_all(tx, &events).await?;

        // The outcomes are sorted by the reports' original order. Give each command as many as it had reports.
        let mut outcomes = outcomes.into_values();
        Ok(commands
            .iter()
            .map(|command| Ok(outcomes.by_ref().take(command.len()).collect()))
            .collect())
    }
}

/// Counts the reports at the front of the queue that one set of SQL statements can store; at least one. The batch ends
/// before a repeated idempotency key, before a report whose verdict rests on others of a vehicle that is already in it, and
/// before a correction, which is stored alone because a refusal must undo its changes.
fn count_reports_storable_together(reports: &[(usize, &Submission)]) -> usize {
    let mut keys = HashSet::new();
    let mut vins = HashSet::new();
    let mut size = 0;

    for (_, submission) in reports {
        let Submission {
            idempotency,
            judged,
            ..
        } = submission;
        let is_correction = judged.inspection.supersedes.is_some();
        let repeats_vehicle = !vins.insert(judged.inspection.report.vehicle.vin);
        let rests_on_others = judged.inspection_versions.is_some();
        if is_correction
            || (repeats_vehicle && rests_on_others)
            || idempotency.key().is_some_and(|key| !keys.insert(key))
        {
            break;
        }
        size += 1;
    }

    size.max(1)
}

/// Stores a report that replaces another one. A savepoint undoes its changes if it is refused, without affecting the other
/// reports of the commit.
async fn store_correction(
    tx: &mut Tx,
    report: &Submission,
    events: &mut Vec<outbox::Event>,
) -> Result<SubmitOutcome, Error> {
    let stored = savepoint!(tx, Error, |tx| {
        let mut new_events = Vec::new();
        let outcome = store_batch(tx, &[report], &mut new_events).await?.pop();
        let stored_response = outcome.transpose()?.flatten();
        Ok::<_, Error>((stored_response, new_events))
    })?;

    Ok(stored.map(|(stored_response, new_events)| {
        events.extend(new_events);
        stored_response
    }))
}

/// Stores reports of one tenant, detects and stores their anomalies, and returns the result of each. The caller appends the
/// `events`.
async fn store_batch(
    tx: &mut Tx,
    reports: &[&Submission],
    events: &mut Vec<outbox::Event>,
) -> Result<Vec<SubmitOutcome>, Error> {
    let context = &reports[0].context;

    // Locks the bodies first, so that two writers for one body run one after the other.
    let mut streaks = bodies::lock_pass_streaks(
        tx,
        &context.tenant,
        reports.iter().map(|report| report.inspection_body_id()),
    )
    .await?;
    // `None` marks the reports that are still to be stored.
    let mut outcomes =
        claim_keys_and_detect_conflicts(tx, &context.tenant, reports, &streaks).await?;
    let pending: Vec<&Submission> = outcomes
        .iter()
        .zip(reports)
        .filter_map(|(outcome, report)| outcome.is_none().then_some(*report))
        .collect();

    let mut replaced = Vec::new();
    for report in &pending {
        replaced.extend(supersede_replaced_inspection(tx, report, events).await?);
    }

    // The context is read before the insert, so that a report does not find itself.
    let mut contexts = RelatedInspectionCache::read(tx, &context.tenant, &pending).await?;
    let inserted_ids = insert_inspections(tx, &pending).await?;
    for inspection in &replaced {
        retractions::flag_inspections_affected_by_retraction(tx, context, inspection).await?;
    }

    let mut new_anomalies = Vec::new();
    for (outcome, report) in outcomes.iter_mut().zip(reports) {
        let judged = &report.judged;
        let inspection = &judged.inspection;

        // Skip a report that already has its outcome, or that was not inserted because its number is taken.
        if outcome.is_some() || !inserted_ids.contains(&inspection.id) {
            let result = outcome.get_or_insert_with(|| {
                Err(Error::ReportTaken(inspection.report.report_number.clone()))
            });
            // A refusal is not remembered, so the request can be repeated.
            if matches!(
                result,
                Err(Error::BodyChanged | Error::EarlierChanged | Error::ReportTaken(_))
            ) {
                report.idempotency.release_key(tx).await?;
            }
            continue;
        }

        let passes_in_a_row = streaks
            .get_mut(&report.inspection_body_id())
            .map_or(0, |streak| streak.record_verdict(inspection.verdict));
        let detection_context = contexts.detection_context_for(judged, passes_in_a_row);
        contexts.add_report(judged);
        let mut patterns = judged.patterns.clone();
        patterns.extend(detect_suspicious_patterns(
            &inspection.report,
            &detection_context,
            &judged.thresholds,
        ));
        retractions::flag_pass_without_figures(tx, context, inspection).await?;
        events.push(new_submitted_event(report));
        events.extend(events_for_other_tenants(tx, context, inspection).await?);

        // A report under review differs from the one that was judged, so its outcome names the id to read from the table.
        let is_under_review = patterns.iter().any(|pattern| pattern.requires_review);
        if is_under_review {
            put_inspection_under_review(tx, report).await?;
        }
        new_anomalies.extend(
            patterns
                .into_iter()
                .map(|pattern| NewAnomaly::from_pattern(inspection, pattern)),
        );
        *outcome = Some(Ok(
            is_under_review.then_some(IdempotentResponse::Id(inspection.id))
        ));
    }

    let inserted: Vec<&Inspection> = pending
        .into_iter()
        .map(|report| &*report.judged.inspection)
        .filter(|inspection| inserted_ids.contains(&inspection.id))
        .collect();
    evidence::insert_evidence_uses(tx, &context.tenant, &inserted).await?;
    anomalies::insert_anomalies(tx, context, &new_anomalies).await?;
    bodies::save_pass_streaks(tx, &context.tenant, &streaks).await?;

    Ok(outcomes.into_iter().flatten().collect())
}

/// Claims the idempotency key of each report. Returns `None` for a report that must be stored now. Otherwise returns its
/// final outcome: the response to an earlier request, or an error because the data changed since the report was judged.
async fn claim_keys_and_detect_conflicts(
    tx: &mut Tx,
    tenant: &Tenant,
    reports: &[&Submission],
    bodies: &HashMap<Uuid, bodies::PassStreak>,
) -> Result<Vec<Option<SubmitOutcome>>, Error> {
    let claims: Vec<_> = reports
        .iter()
        .map(|report| {
            (
                &report.idempotency,
                IdempotentResponse::Id(report.judged.inspection.id),
            )
        })
        .collect();
    let claimed = IdempotentRequest::claim_all(tx, &claims).await?;

    let retested_vins: BTreeSet<Vin> = reports
        .iter()
        .filter(|report| report.judged.inspection_versions.is_some())
        .map(|report| report.judged.inspection.report.vehicle.vin)
        .collect();
    let current_versions = lock_inspection_versions(tx, tenant, retested_vins).await?;

    // The error if the body, or other inspections on which the verdict rests, changed since the report was judged.
    let detect_change = |judged: &JudgedReport| {
        let report = &judged.inspection.report;
        if bodies
            .get(&report.body)
            .is_none_or(|body| body.version != judged.body_version)
        {
            return Some(Error::BodyChanged);
        }
        let judged_versions = judged.inspection_versions.as_ref()?;
        let is_unchanged = match current_versions.get(&report.vehicle.vin) {
            Some(current) => current == judged_versions,
            None => judged_versions.is_empty(),
        };
        (!is_unchanged).then_some(Error::EarlierChanged)
    };

    let outcomes = claimed
        .into_iter()
        .zip(reports)
        .map(|(claim, report)| match claim {
            Ok(None) => detect_change(&report.judged).map(Err),
            Ok(stored_response) => Some(Ok(stored_response)),
            Err(error) => Some(Err(error.into())),
        });
    Ok(outcomes.collect())
}

/// Supersedes the inspection that a report replaces, and returns that inspection.
async fn supersede_replaced_inspection(
    tx: &mut Tx,
    submission: &Submission,
    events: &mut Vec<outbox::Event>,
) -> Result<Option<Inspection>, Error> {
    let context = &submission.context;
    let inspection = &submission.judged.inspection;
    let Some(old) = inspection.supersedes else {
        return Ok(None);
    };

    let replaced = withdraw_or_supersede_inspection(
        tx,
        context,
        old,
        Some(inspection.id),
        &submission.judged.reason,
    )
    .await?;
    let payload = json!({ "inspection": old, "superseded_by": inspection.id, "vin": inspection.report.vehicle.vin });
    events.push(new_event(context, old, "INSPECTION_SUPERSEDED", payload));
    events.extend(events_for_other_tenants(tx, context, &replaced).await?);
    Ok(Some(replaced))
}

/// Inserts inspections; returns the ids of those whose report number was free.
async fn insert_inspections(
    tx: &mut Tx,
    submissions: &[&Submission],
) -> Result<HashSet<Uuid>, storage::Error> {
    const INSERT: &str = "\
        insert into inspections (tenant_id, id, body_id, report_number, vin, performed, inspector, started_at, \
            odometer_km, verdict, fingerprint, state, superseded_by, reason, under_review, version, document, packed, \
            updated_at, usable_until, unordered) ";

    let mut stored = HashSet::with_capacity(submissions.len());
    for chunk in chunks(submissions) {
        let ids: Vec<Uuid> = build_query!(
            &mut *tx,
            INSERT,
            |query| {
                query.push_values(chunk, |mut row, submission| {
                    let judged = &submission.judged;
                    let report = &judged.inspection.report;
                    let odometer = report.vehicle.odometer;
                    let until = report.valid_until.map(|until| until.to_string());

                    row.push_bind(submission.context.tenant.as_str())
                        .push_bind(judged.inspection.id)
                        .push_bind(report.body)
                        .push_bind(report.report_number.as_str())
                        .push_bind(report.vehicle.vin.as_str())
                        .push_bind(report.date.to_string())
                        .push_bind(report.inspector.as_str())
                        .push_bind(report.times.map(|(start, _)| Instant(start)))
                        .push_bind(odometer.map(|odometer| i64::from(odometer.to_km())))
                        .push_bind(judged.inspection.verdict.as_str())
                        .push_bind(judged.fingerprint.as_deref())
                        // The columns `state`, `superseded_by`, `reason`, `under_review` and `version` have fixed values
                        // at first.
                        .push("'current', null, ''")
                        .push_bind(false)
                        .push("1")
                        .push_bind(&judged.document.text)
                        .push_bind(judged.document.packed.as_slice())
                        .push_bind(Instant(submission.context.at))
                        .push_bind(until.unwrap_or_else(|| NO_EXPIRY.to_owned()))
                        .push_bind(judged.inspection.is_unordered);
                });
                query.push(
                    " on conflict (tenant_id, body_id, report_number) do nothing returning id",
                );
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

/// Puts an inspection under review in the commit that stores it.
async fn put_inspection_under_review(tx: &mut Tx, submission: &Submission) -> storage::Result<()> {
    const UPDATE: &str = "\
        update inspections \
        set under_review = $3, document = $4, packed = $5 \
        where tenant_id = $1 and id = $2";

    let mut inspection = Inspection {
        under_review: true,
        ..submission.judged.inspection.as_ref().clone()
    };
    let document = document::encode_inspection_columns(&mut inspection)?;

    execute!(&mut *tx, |connection| sqlx::query(UPDATE)
        .bind(submission.context.tenant.as_str())
        .bind(inspection.id)
        .bind(true)
        .bind(&document.text)
        .bind(document.packed.as_slice())
        .execute(&mut **connection))?;
    Ok(())
}

fn new_submitted_event(submission: &Submission) -> outbox::Event {
    let inspection = &submission.judged.inspection;
    // Watchers get only the VIN; everything else stands in the inspection's row.
    let payload = json!({ "vin": inspection.report.vehicle.vin });
    new_event(
        &submission.context,
        inspection.id,
        "INSPECTION_SUBMITTED",
        payload,
    )
}
