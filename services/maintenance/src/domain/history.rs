//! Combines the answers of all sources into one history, with all facts needed to judge its reliability.

use std::collections::BTreeSet;
use std::sync::Arc;

use aws_lc_rs::digest::{Context, SHA256};
use serde::{Deserialize, Serialize};
use time::{Date, OffsetDateTime};
use tongguan_vocabulary::{PartialDate, Vin};
use uuid::Uuid;

use super::duplicates::mark_duplicate_records;
use super::findings::{Finding, HistoryChanges, add_reported_damage, collect_findings};
use super::odometer::{OdometerAnalysis, Reading, Timeline, analyse_timeline};
use super::other_car::{exclude_records_of_other_cars, exclude_visits_before_registration};
use super::outcome::{Freshness, Outcome, ResponseTtls};
use super::provider::{OrderState, ProviderAnswer, ReportedDamage};
use super::record::{RecordUsage, RepairRecord, counted_records};

/// Answer of one source at one time; the unit of cache and storage.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct SourceResponse {
    /// Our request id at the source.
    pub(crate) id: Uuid,
    pub(crate) source: String,
    pub(crate) outcome: Outcome,
    /// Reason in one sentence; never text of the source.
    pub(crate) detail: String,
    /// Wire profile and version.
    pub(crate) profile: String,
    pub(crate) simulated: bool,
    /// Hex SHA-256 of the raw answers; empty if there are none.
    pub(crate) raw_sha256: String,
    /// Consent under which the source was queried.
    pub(crate) consent: String,
    #[serde(with = "time::serde::timestamp::nanoseconds")]
    pub(crate) fetched_at: OffsetDateTime,
    /// Day up to which the source has data.
    pub(crate) as_of: Option<Date>,
    /// Number of rows received, unreadable rows included.
    pub(crate) rows: u32,
    pub(crate) unreadable: u32,
    /// Seconds to wait before the next request.
    pub(crate) retry_after: Option<u32>,
    pub(crate) records: Vec<RepairRecord>,
    pub(crate) changes: HistoryChanges,
    /// `None` if the source is no provider.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) provider: Option<ProviderAnswer>,
}

impl SourceResponse {
    /// Names what the answer says. It is the same whenever a source repeats its records.
    pub(crate) fn content_id(&self) -> String {
        const ID_BYTES: usize = 12;

        let keys = self.records.iter().map(|record| record.key.as_str());
        let damage = self.reported_damage().iter().map(|kind| kind.key());
        let mut hash = Context::new(&SHA256);
        for part in [self.source.as_str(), self.outcome.as_str()]
            .into_iter()
            .chain(keys.chain(damage).collect::<BTreeSet<_>>())
        {
            hash.update(part.as_bytes());
            hash.update(b"\n");
        }
        hex::encode(&hash.finish().as_ref()[..ID_BYTES])
    }

    /// True if it has a record, or reports damage.
    pub(crate) fn has_content(&self) -> bool {
        !self.records.is_empty() || !self.reported_damage().is_empty()
    }

    pub(crate) fn order(&self) -> Option<&OrderState> {
        self.provider.as_ref().map(|provider| &provider.order)
    }

    pub(crate) fn is_order_pending(&self) -> bool {
        self.order().is_some_and(|order| order.is_pending)
    }

    /// True for a failure whose outcome counts even if an older answer is stored. A lookup that has
    /// paid for a report must wait for it.
    pub(crate) fn overrules_older_answer(&self) -> bool {
        self.provider.is_some() || self.outcome == Outcome::Unsupported
    }

    pub(crate) fn is_paid(&self) -> bool {
        self.provider
            .as_ref()
            .is_some_and(|provider| provider.commercial)
    }

    pub(crate) fn reported_damage(&self) -> &[ReportedDamage] {
        self.order().map_or(&[], |order| &order.damage)
    }
}

/// A source's response with its current freshness, and a later attempt to refresh it if that failed.
#[derive(Debug, Clone)]
pub(crate) struct AnswerWithFreshness {
    pub(crate) answer: Arc<SourceResponse>,
    /// Freshness of the answer; `None` for a failure.
    pub(crate) freshness: Option<Freshness>,
    /// A later request that failed.
    pub(crate) refresh: Option<Arc<SourceResponse>>,
}

/// Facts about the vehicle from the caller.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct CallerSuppliedFacts {
    /// Plate; empty if not given.
    pub(crate) plate: String,
    pub(crate) readings: Vec<Reading>,
    pub(crate) first_registered: Option<PartialDate>,
    /// True for taxis, hire cars and goods vehicles.
    pub(crate) commercial: bool,
    pub(crate) imported: bool,
}

/// The repair records of a vehicle from all sources, with their analysis.
#[derive(Debug, Clone)]
pub(crate) struct MaintenanceHistory {
    pub(crate) outcome: Outcome,
    /// Worst freshness of the answers used.
    pub(crate) freshness: Option<Freshness>,
    /// When the oldest answer was fetched.
    pub(crate) fetched_at: Option<OffsetDateTime>,
    pub(crate) sources: Vec<AnswerWithFreshness>,
    /// All records, the oldest first.
    pub(crate) records: Vec<RepairRecord>,
    /// `None` if no counted record has a day.
    pub(crate) coverage: Option<CoveredPeriod>,
    pub(crate) completeness: CompletenessScore,
    pub(crate) analysis: OdometerAnalysis,
    /// The analysed readings, in the order of `analysis.judged`.
    pub(crate) readings: Vec<Reading>,
    pub(crate) findings: Vec<Finding>,
    /// Seconds to wait before the next request.
    pub(crate) retry_after: Option<u32>,
}

/// The period that the counted records cover.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct CoveredPeriod {
    pub(crate) first: Date,
    pub(crate) last: Date,
    pub(crate) longest_gap_days: u32,
}

/// How far a reader can rely on a history.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct CompletenessScore {
    /// From 0 to 1.
    pub(crate) score: f64,
    /// Why the score is below 1.
    pub(crate) reasons: Vec<String>,
}

impl AnswerWithFreshness {
    pub(crate) fn new(
        answer: Arc<SourceResponse>,
        refresh: Option<Arc<SourceResponse>>,
        ttl: &ResponseTtls,
        now: OffsetDateTime,
    ) -> Self {
        let freshness = answer
            .outcome
            .is_conclusive()
            .then(|| ttl.freshness(answer.outcome, answer.fetched_at, now));
        Self {
            answer,
            freshness,
            refresh,
        }
    }

    /// The latest answer, which may be a failure.
    pub(crate) fn latest_attempt(&self) -> &Arc<SourceResponse> {
        self.refresh.as_ref().unwrap_or(&self.answer)
    }

    /// The outcome that counts: that of the answer, unless it no longer speaks for the vehicle.
    fn effective_outcome(&self) -> Outcome {
        match &self.refresh {
            Some(refresh) if self.is_outdated() => refresh.outcome,
            None if self.is_outdated() => Outcome::UpstreamDown,
            _ => self.answer.outcome,
        }
    }

    /// True if the answer's findings still count against the vehicle, but it is no result.
    fn is_outdated(&self) -> bool {
        self.freshness == Some(Freshness::Expired)
            || self
                .refresh
                .as_ref()
                .is_some_and(|failure| failure.overrules_older_answer())
    }
}

/// Combines the responses of all sources into one history: excludes other cars' records and duplicates, analyses the
/// odometer, and collects findings. `today` is the date in China.
pub(crate) fn assemble_history(
    vin: &Vin,
    sources: Vec<AnswerWithFreshness>,
    caller_facts: &CallerSuppliedFacts,
    now: OffsetDateTime,
    today: Date,
) -> MaintenanceHistory {
    let mut records: Vec<RepairRecord> = sources
        .iter()
        .flat_map(|source| &source.answer.records)
        .cloned()
        .collect();
    exclude_visits_before_registration(&mut records, caller_facts.first_registered);
    exclude_records_of_other_cars(&mut records, vin, &caller_facts.plate);
    mark_duplicate_records(&mut records);
    records.sort_by(|a, b| (a.day(), &a.key).cmp(&(b.day(), &b.key)));

    let outcomes: Vec<Outcome> = sources
        .iter()
        .map(AnswerWithFreshness::effective_outcome)
        .collect();
    let has_usable_records = sources.iter().any(|source| {
        let current = source.freshness.is_some() && !source.is_outdated();
        current && source.answer.has_content()
    });
    let outcome = Outcome::combine(&outcomes, has_usable_records);
    let fetched_at = sources
        .iter()
        .filter(|source| source.freshness.is_some())
        .map(|source| source.answer.fetched_at)
        .min();
    let freshness = sources.iter().filter_map(|source| source.freshness).max();

    let readings: Vec<Reading> = records
        .iter()
        .filter(|record| record.usage != RecordUsage::Folded)
        .filter_map(RepairRecord::odometer_reading)
        .chain(caller_facts.readings.iter().cloned())
        .collect();
    let timeline = Timeline {
        readings,
        first_registered: caller_facts.first_registered,
        as_of: today,
        commercial: caller_facts.commercial,
        imported: caller_facts.imported,
        stale: freshness == Some(Freshness::Expired),
    };
    let analysis = analyse_timeline(&timeline);

    let coverage = find_covered_period(&records);
    let completeness = score_completeness(&sources, &records, coverage, now);

    let mut changes = HistoryChanges::default();
    for source in &sources {
        let answer_changes = &source.answer.changes;
        changes.changed.extend_from_slice(&answer_changes.changed);
        changes.vanished.extend_from_slice(&answer_changes.vanished);
    }
    let longest_gap_days = coverage.map_or(0, |coverage| coverage.longest_gap_days);
    let is_history_complete = matches!(outcome, Outcome::Found | Outcome::NoRecord);
    let mut findings = collect_findings(
        &records,
        &timeline,
        &analysis,
        &changes,
        longest_gap_days,
        is_history_complete,
    );
    for source in &sources {
        add_reported_damage(&mut findings, source.answer.reported_damage());
    }

    let retry_after = sources
        .iter()
        .map(AnswerWithFreshness::latest_attempt)
        .filter(|answer| answer.outcome.is_temporary_failure())
        .filter_map(|answer| answer.retry_after)
        .min();

    MaintenanceHistory {
        outcome,
        freshness,
        fetched_at,
        retry_after,
        records,
        coverage,
        completeness,
        analysis,
        readings: timeline.readings,
        findings,
        sources,
    }
}

/// The first and last day of the car's records, and the longest gap between two. The records must be sorted by day.
fn find_covered_period(records: &[RepairRecord]) -> Option<CoveredPeriod> {
    let days: Vec<Date> = counted_records(records)
        .filter_map(RepairRecord::day)
        .collect();
    let longest_gap_days = days
        .windows(2)
        .map(|pair| u32::try_from((pair[1] - pair[0]).whole_days()).unwrap_or(0))
        .max()
        .unwrap_or(0);

    Some(CoveredPeriod {
        first: *days.iter().min()?,
        last: *days.iter().max()?,
        longest_gap_days,
    })
}

/// Scores from 0 to 1 how far a reader can rely on the history: the share of sources that answered, minus 0.1 for each kind
/// of flaw. Each deduction is listed as a reason.
fn score_completeness(
    sources: &[AnswerWithFreshness],
    records: &[RepairRecord],
    coverage: Option<CoveredPeriod>,
    now: OffsetDateTime,
) -> CompletenessScore {
    const DEDUCTION_PER_FLAW: f64 = 0.1;

    let mut reasons = Vec::new();
    for source in sources {
        let outcome = source.effective_outcome();
        if !outcome.is_conclusive() {
            let source = &source.answer.source;
            let outcome = outcome.as_str();
            reasons.push(format!("source {source} gave no answer: {outcome}"));
        }
    }

    // So far, `reasons` has one entry for each source that did not answer.
    let answered = sources.len() - reasons.len();
    let mut score = answered as f64 / sources.len().max(1) as f64;
    let mut deduct_if = |applies: bool, reason: String| {
        if applies {
            score = (score - DEDUCTION_PER_FLAW).max(0.0);
            reasons.push(reason);
        }
    };

    let unreadable: u32 = sources.iter().map(|source| source.answer.unreadable).sum();
    deduct_if(
        unreadable > 0,
        format!("{unreadable} rows could not be read"),
    );

    let partial = sources
        .iter()
        .any(|source| source.answer.outcome == Outcome::FoundPartial);
    deduct_if(partial, "a source gave fewer rows than it holds".to_owned());

    let gap = coverage.map_or(0, |coverage| coverage.longest_gap_days);
    deduct_if(gap > 365, format!("{gap} days without a record"));

    let incomplete = counted_records(records)
        .filter(|record| record.day().is_none() || record.odometer.is_none())
        .count();
    deduct_if(
        incomplete > 0,
        format!("{incomplete} records lack the day or the odometer"),
    );

    let days_since_last = coverage.map_or(0, |coverage| (now.date() - coverage.last).whole_days());
    deduct_if(
        days_since_last > 365,
        format!("the last record is {days_since_last} days old"),
    );

    deduct_if(
        answered > 0 && records.is_empty(),
        "there is no record; that does not mean that nothing was ever repaired".to_owned(),
    );

    CompletenessScore {
        score: (score * 100.0).round() / 100.0,
        reasons,
    }
}

#[cfg(test)]
mod tests;
