//! Encodes histories.

use bytes::Bytes;
use time::OffsetDateTime;
use tongguan_api::maintenance::v1 as pb;
use tongguan_language::Language;
use tongguan_rpc::wire as shared;
use tongguan_vocabulary::day_in_china;

use super::odometer;
use crate::domain::findings::{Finding, FindingCode};
use crate::domain::history::AnswerWithFreshness;
use crate::domain::record::{RepairJob, RepairRecord, ReplacedPart};
use crate::recalls::RecallLookupResult;
use crate::service::LookupResult;

pub(crate) fn encode_history(result: LookupResult) -> pb::History {
    let history = &result.view.history;
    let age = history.fetched_at.map(|at| result.now - at);
    let encode_each = if result.details {
        encode_record
    } else {
        encode_record_without_content
    };

    pb::History {
        vin: result.request.vin.as_str().to_owned(),
        outcome: history.outcome.into(),
        freshness: history.freshness.map_or(0, Into::into),
        fetched_at: history.fetched_at.map(shared::timestamp),
        age: age.map(|age| encode_seconds(age.whole_seconds())),
        cached: result.cached,
        simulated: history.sources.iter().any(|source| source.answer.simulated),
        sources: history.sources.iter().map(encode_source_answer).collect(),
        records: history.records.iter().map(encode_each).collect(),
        coverage: history.coverage.map(|coverage| pb::CoverageWindow {
            first: Some(shared::date(coverage.first.into())),
            last: Some(shared::date(coverage.last.into())),
            longest_gap_days: coverage.longest_gap_days,
        }),
        completeness: Some(pb::Completeness {
            score: history.completeness.score,
            reasons: history.completeness.reasons.clone(),
        }),
        odometer: Some(odometer::encode_analysis(
            &history.analysis,
            &history.readings,
        )),
        findings: history.findings.iter().map(encode_finding).collect(),
        consent: result.request.consent.id,
        purpose: result.request.purpose.into(),
        retry_after: history
            .retry_after
            .map(|wait| encode_seconds(i64::from(wait))),
        recalls: result
            .recalls
            .map(|recalls| self::encode_recalls(&recalls, result.now)),
    }
}

fn encode_recalls(recalls: &RecallLookupResult, now: OffsetDateTime) -> pb::Recalls {
    let today = day_in_china(now);
    let open = recalls.open.iter().map(|recall| {
        let announced = recall.announcement_day();
        let days = announced.map(|day| (today - day).whole_days().max(0) as u32);
        pb::Recall {
            number: to_single_line(&recall.number),
            maker: to_single_line(&recall.maker),
            component: to_single_line(&recall.component),
            hazard: to_single_line(&recall.hazard),
            remedy: to_single_line(&recall.remedy),
            announced: announced.map(|day| shared::date(day.into())),
            open_days: days,
        }
    });

    pb::Recalls {
        outcome: recalls.outcome.into(),
        open: open.collect(),
        fetched_at: recalls.age.map(|age| shared::timestamp(now - age)),
        age: recalls.age.map(|age| encode_seconds(age.whole_seconds())),
        simulated: recalls.simulated,
        detail: recalls.detail.to_owned(),
    }
}

/// Puts a text of the source on one line of limited length.
fn to_single_line(text: &str) -> String {
    const MAX_CHARS: usize = 500;
    let text = text.split(char::is_control).collect::<Vec<_>>().join(" ");
    text.trim().chars().take(MAX_CHARS).collect()
}

pub(crate) fn encode_seconds(seconds: i64) -> pbjson_types::Duration {
    pbjson_types::Duration { seconds, nanos: 0 }
}

fn encode_source_answer(source: &AnswerWithFreshness) -> pb::SourceAnswer {
    let answer = &source.answer;
    let newest = source.latest_attempt();
    let provider = answer.provider.as_ref();

    pb::SourceAnswer {
        content_id: source.freshness.map_or_default(|_| answer.content_id()),
        source: answer.source.clone(),
        outcome: answer.outcome.into(),
        freshness: source.freshness.map_or(0, Into::into),
        refresh_outcome: source
            .refresh
            .as_ref()
            .map_or(0, |refresh| refresh.outcome.into()),
        detail: newest.detail.clone(),
        profile: answer.profile.clone(),
        raw_sha256: hex::decode(&answer.raw_sha256).map_or_default(Bytes::from),
        upstream_request_id: answer.id.to_string(),
        consent: answer.consent.clone(),
        fetched_at: Some(shared::timestamp(answer.fetched_at)),
        as_of: answer.as_of.map(|day| shared::date(day.into())),
        rows: answer.rows,
        unreadable_rows: answer.unreadable,
        simulated: answer.simulated,
        retry_after: newest
            .retry_after
            .filter(|_| newest.outcome.is_temporary_failure())
            .map(|wait| encode_seconds(i64::from(wait))),
        order_pending: newest.is_order_pending(),
        provider: provider.map_or_else(String::new, |provider| provider.name.clone()),
        commercial: answer.is_paid(),
        order_number: [newest, answer]
            .iter()
            .filter_map(|response| response.order())
            .map(|order| order.number.clone())
            .find(|number| !number.is_empty())
            .unwrap_or_default(),
    }
}

/// Encodes only whether a record counts, for callers that asked to skip the details.
fn encode_record_without_content(record: &RepairRecord) -> pb::RepairRecord {
    pb::RepairRecord {
        standing: record.usage.into(),
        ..Default::default()
    }
}

fn encode_record(record: &RepairRecord) -> pb::RepairRecord {
    let job = |job: &RepairJob| pb::RepairJob {
        name: job.name.clone(),
        hours: job.hours,
    };
    let part = |part: &ReplacedPart| pb::RepairPart {
        name: part.name.clone(),
        code: part.code.clone(),
        quantity: part.quantity,
    };
    let origin = |(field, wire, text): &(String, String, String)| pb::FieldOrigin {
        field: field.clone(),
        wire: wire.clone(),
        text: text.clone(),
    };

    pb::RepairRecord {
        key: record.key.clone(),
        source: record.source.clone(),
        shop: record.shop.clone(),
        shop_code: record.shop_code.clone(),
        headquarters: record.headquarters,
        list_number: record.list_number.clone(),
        intake: record.intake.map(|day| shared::date(day.into())),
        settled: record.settled.map(|day| shared::date(day.into())),
        odometer: record.odometer.map(shared::odometer),
        fault: record.fault.clone(),
        jobs: record.jobs.iter().map(job).collect(),
        parts: record.parts.iter().map(part).collect(),
        standing: record.usage.into(),
        standing_codes: record.standing_codes.clone(),
        folded_into: record.folded_into.clone(),
        quality_codes: record.quality.clone(),
        origins: record.origins.iter().map(origin).collect(),
    }
}

fn encode_finding(finding: &Finding) -> pb::Finding {
    use pb::finding::Code as C;
    let code = match finding.code {
        FindingCode::OdometerRollback => C::OdometerRollback,
        FindingCode::OdometerOneReading => C::OdometerOneReading,
        FindingCode::MeterReplaced => C::MeterReplaced,
        FindingCode::HistoryGap => C::HistoryGap,
        FindingCode::StructuralRepair => C::StructuralRepair,
        FindingCode::FloodRepair => C::FloodRepair,
        FindingCode::FireRepair => C::FireRepair,
        FindingCode::TotalLoss => C::TotalLoss,
        FindingCode::UnclearDamage => C::UnclearDamage,
        FindingCode::AirbagRepair => C::AirbagRepair,
        FindingCode::TractionBatteryReplaced => C::TractionBatteryReplaced,
        FindingCode::EngineReplaced => C::EngineReplaced,
        FindingCode::RecordChanged => C::RecordChanged,
        FindingCode::RecordVanished => C::RecordVanished,
        FindingCode::NewCarPattern => C::NewCarPattern,
        FindingCode::OtherCarRows | FindingCode::OtherPlateRows => C::OtherCarRows,
        FindingCode::CommercialUse => C::CommercialUse,
        FindingCode::UnusualPace => C::UnusualPace,
    };

    let message = finding.code.message();
    pb::Finding {
        code: code.into(),
        severity: finding.code.severity().into(),
        text: message.text(Language::English).to_owned(),
        text_zh: message.text(Language::Chinese).to_owned(),
        records: finding.records.clone(),
        words: finding.words.clone(),
    }
}
