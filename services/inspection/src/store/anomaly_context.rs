//! Reads the stored reports that new ones are compared with, to detect anomalies.

mod similar_photos;

use std::collections::{BTreeSet, HashMap};

use time::OffsetDateTime;
use tongguan_storage::{self as storage, Instant, Tx, build_query, chunks};
use tongguan_vocabulary::{Odometer, PartialDate, Tenant, Vin};
use uuid::Uuid;

use super::retractions::{self, RetractedFailures};
use super::submission::{JudgedReport, Submission};
use super::{AskingTenant, parse_column, push_comparable_tenants_condition};
use crate::domain::anomaly::{
    AnomalyDetectionContext, OdometerReading, RelatedInspection, SimilarPhotoPair,
};
use crate::domain::picture::HashedPhoto;
use crate::domain::verdict::Verdict;

/// Most other reports that one explanation names.
const MAX_MATCHES: i64 = 20;
/// Most tests that are compared for one inspector and day.
const MAX_TESTS_PER_DAY: i64 = 500;
/// Subqueries in one statement, each with its own limit.
const SUBQUERIES_PER_STATEMENT: usize = 16;

/// The tests of one inspector of one body on one day.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct InspectorDay<'a> {
    body: Uuid,
    date: PartialDate,
    inspector: &'a str,
}

impl<'a> InspectorDay<'a> {
    fn from_report(judged: &'a JudgedReport) -> Self {
        let report = &judged.inspection.report;
        Self {
            body: report.body,
            date: report.date,
            inspector: &report.inspector,
        }
    }
}

/// A photograph, and the report that uses it.
type PhotoWithInspection<'a> = (&'a HashedPhoto, RelatedInspection);

/// Reports of other vehicles with the same hash, by that hash and the VIN of the new report.
type ReportsByHash = HashMap<(String, Vin), Vec<RelatedInspection>>;

/// The stored inspections that the reports of one commit are compared with, read once for all of them. Each report is added
/// after it is stored, so that the next ones are also compared with it.
pub(super) struct RelatedInspectionCache<'a> {
    days: HashMap<InspectorDay<'a>, Vec<RelatedInspection>>,
    readings: HashMap<Vin, Vec<OdometerReading>>,
    retractions: RetractedFailures,
    /// Matches by the fingerprint of the measured values.
    values: ReportsByHash,
    /// Matches by the hash of evidence.
    uses: ReportsByHash,
    /// Photographs of other vehicles that share a band with the photograph of this hash.
    similar_photos: HashMap<(String, Vin), Vec<SimilarPhotoPair>>,
    inserted: ReportsInSameCommit<'a>,
}

/// Reports stored earlier in this commit.
#[derive(Default)]
struct ReportsInSameCommit<'a> {
    values: HashMap<&'a str, Vec<RelatedInspection>>,
    uses: HashMap<&'a str, Vec<RelatedInspection>>,
    bands: HashMap<(i32, i32), Vec<PhotoWithInspection<'a>>>,
}

/// A table in which reports of several vehicles can have the same hash.
#[derive(Clone, Copy)]
struct HashColumnSource {
    table: &'static str,
    hash_column: &'static str,
    /// The column with the id of the inspection.
    id_column: &'static str,
}

const FINGERPRINTS: HashColumnSource = HashColumnSource {
    table: "inspections",
    hash_column: "fingerprint",
    id_column: "id",
};
const EVIDENCE_USES: HashColumnSource = HashColumnSource {
    table: "evidence_uses",
    hash_column: "sha256",
    id_column: "inspection_id",
};

impl<'a> RelatedInspectionCache<'a> {
    /// Reads everything that anomaly detection compares the new reports with: the inspectors' other tests of the day,
    /// earlier odometer readings, withdrawn failures, and equal measurements, files or photographs.
    pub(super) async fn read(
        tx: &mut Tx,
        tenant: &Tenant,
        reports: &[&'a Submission],
    ) -> storage::Result<Self> {
        let mut inspector_days = BTreeSet::new();
        let mut vins = BTreeSet::new();
        let mut fingerprints = BTreeSet::new();
        let mut evidence_hashes = BTreeSet::new();
        let mut photos = Vec::new();

        for Submission { judged, .. } in reports {
            let report = &judged.inspection.report;
            let vin = report.vehicle.vin;
            inspector_days.insert(InspectorDay::from_report(judged));
            vins.insert(vin);
            fingerprints.extend(
                judged
                    .fingerprint
                    .as_deref()
                    .map(|fingerprint| (fingerprint, vin)),
            );
            evidence_hashes.extend(
                report
                    .evidence
                    .iter()
                    .map(|evidence| (evidence.sha256.as_str(), vin)),
            );
            photos.extend(judged.photos.iter().map(|photo| (photo, vin)));
        }

        Ok(Self {
            days: read_tests_by_inspector_and_day(tx, tenant, inspector_days).await?,
            retractions: retractions::find_retracted_failures(tx, tenant, &vins).await?,
            readings: read_odometer_readings(tx, tenant, vins).await?,
            values: find_reports_with_same_hash(tx, tenant, FINGERPRINTS, fingerprints).await?,
            uses: find_reports_with_same_hash(tx, tenant, EVIDENCE_USES, evidence_hashes).await?,
            similar_photos: similar_photos::find_similar_photos(tx, tenant, &photos).await?,
            inserted: ReportsInSameCommit::default(),
        })
    }

    /// Collects what one report is compared with, from the database and from earlier reports of the same commit.
    /// `passes_in_a_row` is its inspection body's current streak of passed reports.
    pub(super) fn detection_context_for(
        &self,
        judged: &JudgedReport,
        passes_in_a_row: u32,
    ) -> AnomalyDetectionContext {
        let report = &judged.inspection.report;
        let vin = report.vehicle.vin;
        // The reports with this hash: those in the database, and those stored earlier in this commit.
        let all_matches = |stored: &ReportsByHash,
                           inserted: &HashMap<&str, Vec<RelatedInspection>>,
                           hash: &str| {
            let stored = stored.get(&(hash.to_owned(), vin)).into_iter().flatten();
            let inserted = inserted.get(hash).into_iter().flatten();
            stored.chain(inserted).cloned().collect::<Vec<_>>()
        };

        let inspected_readings = self.readings.get(&vin).into_iter().flatten().copied();
        let registered_readings = judged
            .readings
            .iter()
            .map(|&(day, odometer)| OdometerReading {
                day,
                odometer,
                inspection: None,
            });
        let mut context = AnomalyDetectionContext {
            same_day: self
                .days
                .get(&InspectorDay::from_report(judged))
                .cloned()
                .unwrap_or_default(),
            document_hashes: judged.document_hashes.clone(),
            readings: inspected_readings.chain(registered_readings).collect(),
            passes_in_a_row,
            ..AnomalyDetectionContext::default()
        };

        // Withdrawn failures are suspicious only if the new report does not fail too.
        if judged.inspection.verdict != Verdict::Failed {
            context.retracted_failures = self.retractions.get(&vin).cloned().unwrap_or_default();
        }

        if let Some(fingerprint) = &judged.fingerprint {
            context.same_values = all_matches(&self.values, &self.inserted.values, fingerprint);
        }
        for evidence in &report.evidence {
            for other in all_matches(&self.uses, &self.inserted.uses, &evidence.sha256) {
                context.same_evidence.push((evidence.sha256.clone(), other));
            }
        }

        // Candidates for look-alikes share a band (a part of the perceptual hash) with one of this report's photographs.
        for mine in &judged.photos {
            let stored = self
                .similar_photos
                .get(&(mine.sha256.clone(), vin))
                .into_iter()
                .flatten()
                .cloned();
            let inserted = mine
                .perceptual_hash
                .search_index_bands()
                .filter_map(|band| self.inserted.bands.get(&band))
                .flatten()
                .map(|(theirs, other)| SimilarPhotoPair {
                    mine: mine.clone(),
                    theirs: (*theirs).clone(),
                    other: other.clone(),
                });
            context.similar_photos.extend(stored.chain(inserted));
        }

        context
    }

    /// Adds a stored report, so that the reports after it see it.
    pub(super) fn add_report(&mut self, judged: &'a JudgedReport) {
        let report = &judged.inspection.report;
        let other = RelatedInspection {
            id: judged.inspection.id,
            vin: report.vehicle.vin,
            started_at: report.times.map(|(start, _)| start),
            in_other_tenant: false,
        };

        if let Some(odometer) = report.vehicle.odometer {
            let reading = OdometerReading {
                day: report.date,
                odometer,
                inspection: Some(other.id),
            };
            self.readings.entry(other.vin).or_default().push(reading);
        }

        if let Some(fingerprint) = &judged.fingerprint {
            let equal = self.inserted.values.entry(fingerprint).or_default();
            equal.push(other.clone());
        }
        for evidence in &report.evidence {
            let uses = self.inserted.uses.entry(&evidence.sha256).or_default();
            uses.push(other.clone());
        }

        for photo in &judged.photos {
            for band in photo.perceptual_hash.search_index_bands() {
                let photos = self.inserted.bands.entry(band).or_default();
                photos.push((photo, other.clone()));
            }
        }

        self.days
            .entry(InspectorDay::from_report(judged))
            .or_default()
            .push(other);
    }
}

fn decode_related_inspection(
    id: Uuid,
    vin: &str,
    started_at: Option<Instant>,
) -> storage::Result<RelatedInspection> {
    Ok(RelatedInspection {
        id,
        vin: parse_column("inspections.vin", vin)?,
        started_at: started_at.map(OffsetDateTime::from),
        in_other_tenant: false,
    })
}

/// A test by one of the inspectors of the new reports.
#[derive(sqlx::FromRow)]
struct SameDayTestRow {
    /// Index of the subquery that found the row.
    subquery: i32,
    id: Uuid,
    vin: String,
    started_at: Option<Instant>,
}

#[derive(sqlx::FromRow)]
struct OdometerReadingRow {
    id: Uuid,
    vin: String,
    performed: String,
    odometer_km: i64,
}

/// A report of any tenant that has the same hash as a new one.
#[derive(sqlx::FromRow)]
struct MatchingReportRow {
    /// Index of the subquery that found the row.
    subquery: i32,
    id: Uuid,
    vin: String,
    tenant_id: String,
}

impl MatchingReportRow {
    fn decode(&self, viewer: &Tenant) -> storage::Result<RelatedInspection> {
        Ok(RelatedInspection {
            in_other_tenant: self.tenant_id != viewer.as_str(),
            ..decode_related_inspection(self.id, &self.vin, None)?
        })
    }
}

/// Reads the current tests of each inspector on the given day. One statement joins a limited subquery for each inspector
/// and day.
async fn read_tests_by_inspector_and_day<'a>(
    tx: &mut Tx,
    tenant: &Tenant,
    days: BTreeSet<InspectorDay<'a>>,
) -> storage::Result<HashMap<InspectorDay<'a>, Vec<RelatedInspection>>> {
    let days: Vec<InspectorDay> = days.into_iter().collect();
    let mut tests: HashMap<InspectorDay, Vec<RelatedInspection>> =
        HashMap::with_capacity(days.len());

    for chunk in days.chunks(SUBQUERIES_PER_STATEMENT).flat_map(chunks) {
        let rows: Vec<SameDayTestRow> = build_query!(
            &mut *tx,
            "",
            |query| {
                for (index, day) in chunk.iter().enumerate() {
                    query.push(if index == 0 { "" } else { " union all " });
                    query.push(format!(
                        "select * from (select {index} as subquery, id, vin, started_at from inspections where tenant_id = "
                    ));
                    query.push_bind(tenant.as_str());
                    query.push(" and body_id = ").push_bind(day.body);
                    query
                        .push(" and performed = ")
                        .push_bind(day.date.to_string());
                    query.push(" and inspector = ").push_bind(day.inspector);
                    // The limit is not bound, because SQLite would then prepare the statement again each time.
                    query.push(" and state = 'current' order by id desc");
                    query.push(format!(" limit {MAX_TESTS_PER_DAY}) as day_{index}"));
                }
            },
            |connection| query.build_query_as().fetch_all(&mut **connection).await
        )?;

        for row in rows {
            let test = decode_related_inspection(row.id, &row.vin, row.started_at)?;
            tests
                .entry(chunk[row.subquery as usize])
                .or_default()
                .push(test);
        }
    }

    Ok(tests)
}

/// The highest reading of each test day of these vehicles. A report that the holder did not order does not count.
async fn read_odometer_readings(
    tx: &mut Tx,
    tenant: &Tenant,
    vins: BTreeSet<Vin>,
) -> storage::Result<HashMap<Vin, Vec<OdometerReading>>> {
    let vins: Vec<Vin> = vins.into_iter().collect();
    let mut readings: HashMap<Vin, Vec<_>> = HashMap::new();

    for chunk in chunks(&vins) {
        let rows: Vec<OdometerReadingRow> = build_query!(
            &mut *tx,
            "select id, vin, performed, odometer_km from (select id, vin, performed, odometer_km, \
             row_number() over (partition by vin, performed order by odometer_km desc) as place from inspections where tenant_id = ",
            |query| {
                query.push_bind(tenant.as_str());
                query.push(" and state = 'current' and not unordered and odometer_km is not null and vin in (");
                storage::push_list(&mut query, chunk.iter().map(Vin::as_str));
                query.push(") as shown where place = 1");
            },
            |connection| query.build_query_as().fetch_all(&mut **connection).await
        )?;

        for row in rows {
            let day = parse_column("inspections.performed", &row.performed)?;
            let km = u32::try_from(row.odometer_km)
                .map_err(|error| storage::Error::corrupt("inspections.odometer_km", error))?;
            let vin = parse_column("inspections.vin", &row.vin)?;
            readings.entry(vin).or_default().push(OdometerReading {
                day,
                odometer: Odometer::km(km),
                inspection: Some(row.id),
            });
        }
    }

    Ok(readings)
}

/// Finds reports of other vehicles, also in other tenants, that have one of these hashes. Each hash is paired with the VIN
/// of the new report, which is excluded.
async fn find_reports_with_same_hash(
    tx: &mut Tx,
    tenant: &Tenant,
    source: HashColumnSource,
    hashes: BTreeSet<(&str, Vin)>,
) -> storage::Result<ReportsByHash> {
    let HashColumnSource {
        table,
        hash_column,
        id_column,
    } = source;
    let existing = filter_existing_hashes(tx, tenant, source, hashes).await?;

    let mut matches = ReportsByHash::new();
    for chunk in existing.chunks(SUBQUERIES_PER_STATEMENT).flat_map(chunks) {
        let rows: Vec<MatchingReportRow> = build_query!(
            &mut *tx,
            "",
            |query| {
                for (index, (hash, vin)) in chunk.iter().enumerate() {
                    query.push(if index == 0 { "" } else { " union all " });
                    query.push(format!(
"select * from (select {index} as subquery, {id_column} as id, vin, tenant_id from {table} t where {hash_column} = "
));
                    query.push_bind(hash.as_str());
                    query.push(" and vin <> ").push_bind(vin.as_str());
                    query.push(" and ");
                    push_comparable_tenants_condition(&mut query, "t", AskingTenant::Bound(tenant));
                    query.push(format!(" order by {id_column} desc"));
                    query.push(format!(" limit {MAX_MATCHES}) as hash_{index}"));
                }
            },
            |connection| query.build_query_as().fetch_all(&mut **connection).await
        )?;

        for row in rows {
            let (hash, vin) = &chunk[row.subquery as usize];
            let key = (hash.clone(), parse_column("inspections.vin", vin)?);
            matches.entry(key).or_default().push(row.decode(tenant)?);
        }
    }

    Ok(matches)
}

/// Keeps the hashes that the table has, each with its VIN. Nearly every hash is new, so this saves most of the costly subqueries.
/// PostgreSQL answers this form from the index, whatever its statistics say.
async fn filter_existing_hashes(
    tx: &mut Tx,
    tenant: &Tenant,
    source: HashColumnSource,
    hashes: BTreeSet<(&str, Vin)>,
) -> storage::Result<Vec<(String, String)>> {
    let HashColumnSource {
        table,
        hash_column,
        id_column,
    } = source;
    let hashes: Vec<(&str, Vin)> = hashes.into_iter().collect();

    let mut existing = Vec::new();
    for chunk in chunks(&hashes) {
        let rows: Vec<(String, String)> = build_query!(
            &mut *tx,
            "with m (hash, vin) as (",
            |query| {
                query.push_values(chunk, |mut row, (hash, vin)| {
                    row.push_bind(*hash).push_bind(vin.as_str());
                });
                query.push(format!(
") select m.hash, m.vin from m where (select t.{id_column} from {table} t where t.{hash_column} = m.hash and "
));
                push_comparable_tenants_condition(&mut query, "t", AskingTenant::Bound(tenant));
                query.push(format!(" order by t.{id_column} limit 1) is not null"));
            },
            |connection| query.build_query_as().fetch_all(&mut **connection).await
        )?;
        existing.extend(rows);
    }

    Ok(existing)
}
