//! Commits reports, one or hundreds, with the same statements and many rows in each.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use serde_json::json;
use tongguan_storage::{
    self as storage, Answers, Form, Group, IdempotentRequest, Instant, Record, Tx, build_query,
    chunks, execute, outbox, savepoint,
};
use tongguan_vocabulary::{Odometer, PartialDate, Tenant, Vin};
use uuid::Uuid;

use super::anomalies::NewAnomaly;
use super::anomaly_context::ContextCache;
use super::inspections::retire;
use super::retests::{Versions, versions};
use super::{Entry, anomalies, bodies, document, evidence, new_event, taken_back};
use crate::domain::anomaly::{Pattern, Thresholds, detect};
use crate::domain::inspection::Inspection;
use crate::domain::picture::PerceptualHash;
use crate::error::Error;

/// Last day of use for a report that states none.
const NO_END: &str = "9999-12-31";

/// A judged report to store.
pub(crate) struct JudgedReport {
    /// The inspection with its new id.
    pub(crate) inspection: Arc<Inspection>,
    /// The inspection as its columns hold it, created before the writer's turn.
    pub(crate) document: Record,
    pub(crate) fingerprint: Option<String>,
    /// Version of the body when its accreditation was checked.
    pub(crate) body_version: i64,
    /// Versions of the vehicle's inspections when a retest was judged; `None` if it uses no results of an earlier one.
    pub(crate) inspection_versions: Option<Versions>,
    /// Patterns detected while the report was judged.
    pub(crate) patterns: Vec<Pattern>,
    /// Odometer readings of the registry.
    pub(crate) readings: Vec<(PartialDate, Odometer)>,
    /// SHA-256 and perceptual hash of each photograph of the report that is stored here.
    pub(crate) looks: Vec<(String, PerceptualHash)>,
    /// Hashes of the report's evidence that does not show the vehicle.
    pub(crate) papers: Vec<String>,
    pub(crate) thresholds: Thresholds,
    /// Why the report replaces another one.
    pub(crate) reason: String,
}

/// A report to commit.
pub(crate) struct Submission {
    pub(crate) once: IdempotentRequest,
    pub(crate) entry: Entry,
    pub(crate) judged: JudgedReport,
}

impl Submission {
    fn body(&self) -> Uuid {
        self.judged.inspection.report.body
    }
}

/// Content that `IdempotentRequest` remembers of a stored report.
#[derive(Serialize, Deserialize)]
#[serde(untagged)]
pub(crate) enum Remembered {
    /// Id of the inspection: its document never changes, and is the answer.
    Id(Uuid),
    /// The whole inspection, as older versions remembered it.
    Whole(Box<Inspection>),
}

/// Result of a report; `None` if it is now stored as judged.
pub(crate) type Outcome = Result<Option<Remembered>, Error>;

/// Commits groups of reports.
pub(crate) struct Intake {
    pub(super) form: Form,
}

impl Group for Intake {
    type Command = Vec<Submission>;
    type Answer = Vec<Outcome>;
    type Error = Error;

    fn weight(submissions: &Vec<Submission>) -> usize {
        // Rows for the inspection, its event, the body's run and the key, then one for each piece of evidence.
        let rows = |one: &Submission| 4 + one.judged.inspection.report.evidence.len();
        submissions.iter().map(rows).sum()
    }

    async fn run(&self, tx: &mut Tx, commands: &[Vec<Submission>]) -> Answers<Vec<Outcome>, Error> {
        let mut of: BTreeMap<&str, Vec<(usize, &Submission)>> = BTreeMap::new();
        for (place, submission) in commands.iter().flatten().enumerate() {
            let tenant = submission.entry.tenant.as_str();
            of.entry(tenant).or_default().push((place, submission));
        }
        let mut outcomes = BTreeMap::new();
        let mut events = Vec::new();
        for reports in of.into_values() {
            let mut rest = &reports[..];
            while !rest.is_empty() {
                let (now, later) = rest.split_at(together(rest));
                let submissions: Vec<&Submission> = now.iter().map(|(_, one)| *one).collect();
                let came = match submissions[..] {
                    [one] if one.judged.inspection.supersedes.is_some() => {
                        vec![supersede(tx, self.form, one, &mut events).await?]
                    }
                    _ => store(tx, self.form, &submissions, &mut events).await?,
                };
                let places = now.iter().map(|(place, _)| *place);
                outcomes.extend(places.zip(came));
                rest = later;
            }
        }
        // All events are numbered together, in the order in which the reports were stored.
        outbox::append_all(tx, &events).await?;
        let mut outcomes = outcomes.into_values();
        let answer =
            |command: &Vec<Submission>| Ok(outcomes.by_ref().take(command.len()).collect());
        Ok(commands.iter().map(answer).collect())
    }
}

/// Number of reports at the start that the same statements can store. A second report with the same key waits for the first.
/// A retest waits for all reports of its vehicle before it. A report that replaces another is stored alone, because a refusal
/// undoes its changes.
fn together(reports: &[(usize, &Submission)]) -> usize {
    let (mut keys, mut vins) = (HashSet::new(), HashSet::new());
    let mut head = 0;
    for (_, one) in reports {
        let inspection = &one.judged.inspection;
        let alone = inspection.supersedes.is_some();
        let again =
            !vins.insert(inspection.report.vehicle.vin) && one.judged.inspection_versions.is_some();
        if alone || again || one.once.key().is_some_and(|key| !keys.insert(key)) {
            break;
        }
        head += 1;
    }
    head.max(1)
}

/// Stores a report that replaces another one.
async fn supersede(
    tx: &mut Tx,
    form: Form,
    report: &Submission,
    events: &mut Vec<outbox::Event>,
) -> Result<Outcome, Error> {
    let stored = savepoint!(tx, Error, |tx| {
        let mut new_events = Vec::new();
        let came = store(tx, form, &[report], &mut new_events).await?.pop();
        let before = came.transpose()?.flatten();
        Ok::<_, Error>((before, new_events))
    })?;
    Ok(stored.map(|(before, new_events)| {
        events.extend(new_events);
        before
    }))
}

/// Stores reports of one tenant and returns the result of each.
async fn store(
    tx: &mut Tx,
    form: Form,
    reports: &[&Submission],
    events: &mut Vec<outbox::Event>,
) -> Result<Vec<Outcome>, Error> {
    let entry = &reports[0].entry;
    // Locks the bodies first, so that two writers for one body run one after the other.
    let mut bodies = bodies::runs(tx, &entry.tenant, reports.iter().map(|one| one.body())).await?;
    let mut outcomes = claim(tx, &entry.tenant, reports, &bodies).await?;
    let undecided = outcomes.iter().zip(reports);
    let open: Vec<&Submission> = undecided
        .filter_map(|(outcome, one)| outcome.is_none().then_some(*one))
        .collect();
    let mut replaced = Vec::new();
    for one in &open {
        replaced.extend(replace(tx, one, events).await?);
    }
    let mut contexts = ContextCache::read(tx, &entry.tenant, &open).await?;
    let stored = insert(tx, &open).await?;
    for old in &replaced {
        taken_back::review_affected(tx, entry, old).await?;
    }
    let mut found = Vec::new();
    for (outcome, one) in outcomes.iter_mut().zip(reports) {
        let inspection = &one.judged.inspection;
        if outcome.is_none() && stored.contains(&inspection.id) {
            let run = bodies.get_mut(&one.body());
            let passes = run.map_or(0, |run| run.count(inspection.verdict));
            let context = contexts.of(&one.judged, passes);
            contexts.add(&one.judged);
            let mut patterns = one.judged.patterns.clone();
            patterns.extend(detect(&inspection.report, &context, &one.judged.thresholds));
            events.push(submitted(one));
            // If the report is under review from the start, the answer is read from the table.
            let holds = patterns.iter().any(|pattern| pattern.holds);
            if holds {
                hold(tx, form, one).await?;
            }
            let patterns = patterns.into_iter();
            found.extend(patterns.map(|pattern| NewAnomaly::of(inspection, pattern)));
            *outcome = Some(Ok(holds.then_some(Remembered::Id(inspection.id))));
            continue;
        }
        let refused = outcome.get_or_insert_with(|| {
            Err(Error::ReportTaken(inspection.report.report_number.clone()))
        });
        // A refusal is not remembered, so the request can be repeated.
        if matches!(
            refused,
            Err(Error::BodyChanged | Error::EarlierChanged | Error::ReportTaken(_))
        ) {
            one.once.forget(tx).await?;
        }
    }
    let kept = open.into_iter().map(|one| &*one.judged.inspection);
    let kept: Vec<&Inspection> = kept.filter(|one| stored.contains(&one.id)).collect();
    evidence::use_all(tx, &entry.tenant, &kept).await?;
    anomalies::insert(tx, entry, &found).await?;
    bodies::save_runs(tx, &entry.tenant, &bodies).await?;
    Ok(outcomes.into_iter().flatten().collect())
}

/// Claims the idempotency keys; `None` for reports that must be stored now.
async fn claim(
    tx: &mut Tx,
    tenant: &Tenant,
    reports: &[&Submission],
    bodies: &HashMap<Uuid, bodies::Run>,
) -> Result<Vec<Option<Outcome>>, Error> {
    let answer = |one: &Submission| Remembered::Id(one.judged.inspection.id);
    let claims: Vec<_> = reports.iter().map(|one| (&one.once, answer(one))).collect();
    let claimed = IdempotentRequest::claim_all(tx, &claims).await?;
    let retests = reports
        .iter()
        .filter(|one| one.judged.inspection_versions.is_some());
    let vins = retests.map(|one| one.judged.inspection.report.vehicle.vin);
    let vins: BTreeSet<Vin> = vins.collect();
    let versions = versions(tx, tenant, vins).await?;
    let outdated = |judged: &JudgedReport| {
        let report = &judged.inspection.report;
        let body = bodies.get(&report.body);
        if body.is_none_or(|body| body.version != judged.body_version) {
            return Some(Error::BodyChanged);
        }
        let before = judged.inspection_versions.as_ref()?;
        let now = versions.get(&report.vehicle.vin);
        (now != Some(before)).then_some(Error::EarlierChanged)
    };
    let claimed = claimed.into_iter().zip(reports);
    let outcomes = claimed.map(|(claim, one)| match claim {
        Ok(None) => outdated(&one.judged).map(Err),
        Ok(before) => Some(Ok(before)),
        Err(error) => Some(Err(error.into())),
    });
    Ok(outcomes.collect())
}

/// Supersedes the inspection that a report replaces, and returns that inspection.
async fn replace(
    tx: &mut Tx,
    one: &Submission,
    events: &mut Vec<outbox::Event>,
) -> Result<Option<Inspection>, Error> {
    let (entry, inspection) = (&one.entry, &one.judged.inspection);
    let Some(old) = inspection.supersedes else {
        return Ok(None);
    };
    let replaced = retire(tx, entry, old, Some(inspection.id), &one.judged.reason).await?;
    let payload = json!({ "inspection": old, "superseded_by": inspection.id, "vin": inspection.report.vehicle.vin });
    events.push(new_event(entry, old, "INSPECTION_SUPERSEDED", payload));
    Ok(Some(replaced))
}

/// Inserts inspections; returns the ids of those whose report number was free.
async fn insert(tx: &mut Tx, open: &[&Submission]) -> Result<HashSet<Uuid>, storage::Error> {
    const INSERT: &str = "insert into inspections (tenant_id, id, body_id, report_number, vin, performed, inspector, started_at, \
                          odometer_km, verdict, fingerprint, state, superseded_by, reason, under_review, version, document, packed, \
                          updated_at, usable_until) ";
    let mut stored = HashSet::with_capacity(open.len());
    for chunk in chunks(open) {
        let ids: Vec<Uuid> = build_query!(
            &mut *tx,
            INSERT,
            |query| {
                query.push_values(chunk, |mut row, one| {
                    let (judged, report) = (&one.judged, &one.judged.inspection.report);
                    let odometer = report.vehicle.odometer;
                    let until = report.valid_until.map(|until| until.to_string());
                    row.push_bind(one.entry.tenant.as_str())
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
                        .push("'current', null, ''")
                        .push_bind(false)
                        .push("1")
                        .push_bind(&judged.document.text)
                        .push_bind(judged.document.packed.as_deref())
                        .push_bind(Instant(one.entry.at))
                        .push_bind(until.unwrap_or_else(|| NO_END.to_owned()));
                });
                query.push(
                    " on conflict (tenant_id, body_id, report_number) do nothing returning id",
                );
            },
            |c| query.build_query_scalar().fetch_all(&mut **c).await
        )?;
        stored.extend(ids);
    }
    Ok(stored)
}

/// Puts an inspection under review in the commit that stores it.
async fn hold(tx: &mut Tx, form: Form, one: &Submission) -> storage::Result<()> {
    const HOLD: &str = "update inspections set under_review = $3, document = $4, packed = $5 where tenant_id = $1 and id = $2";
    let mut held = Inspection {
        under_review: true,
        ..one.judged.inspection.as_ref().clone()
    };
    let document = document::encode(form, &mut held)?;
    execute!(&mut *tx, |c| sqlx::query(HOLD)
        .bind(one.entry.tenant.as_str())
        .bind(held.id)
        .bind(true)
        .bind(&document.text)
        .bind(document.packed.as_deref())
        .execute(&mut **c))?;
    Ok(())
}

fn submitted(one: &Submission) -> outbox::Event {
    let inspection = &one.judged.inspection;
    // Watchers get only the VIN; everything else stands in the inspection's row.
    let payload = json!({ "vin": inspection.report.vehicle.vin });
    new_event(&one.entry, inspection.id, "INSPECTION_SUBMITTED", payload)
}
