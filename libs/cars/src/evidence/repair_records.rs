//! Builds the look-up of repair records, and converts its result to evidence.

use tongguan_api::maintenance::v1 as maintenance;
use tongguan_rpc::wire::{self, enum_name, parse_odometer};
use tongguan_vocabulary::day_in_china;
use tongguan_vocabulary::evidence::{
    GatheredEvidence, Maintenance, Notice, OdometerDrop, Reading, Vehicle, find_odometer_drop,
    is_significantly_lower,
};

use super::convert_date;

/// The maximum number of readings in one look-up.
pub(super) const MAX_READINGS: usize = 200;
/// The party of a reading from the registry, in a look-up.
const REGISTRY_PARTY: &str = "registry";
/// The party of a reading from the exporter's printout, in a look-up.
pub const PRINTOUT_PARTY: &str = "printout";

/// Returns the outcome of a search for repair records as rules read it, in lower case, such as `no_record`. `unsupported` is
/// kept for a source that does not cover the car. If no source is configured at all, it becomes `not_authorised`.
fn history_lookup_outcome(history: &maintenance::History) -> String {
    use maintenance::Outcome;
    let outcome = match history.outcome() {
        Outcome::Unsupported if !has_configured_source(history) => Outcome::NotAuthorised,
        outcome => outcome,
    };
    enum_name(outcome.as_str_name(), "OUTCOME_").to_lowercase()
}

/// True if a configured source took part in the look-up.
pub fn has_configured_source(history: &maintenance::History) -> bool {
    history
        .sources
        .iter()
        .any(|source| !source.profile.is_empty())
}

/// Converts the maintenance service's repair history into the evidence that rules read: the odometer verdict, signs of damage,
/// and findings.
pub fn convert_history(history: maintenance::History) -> Maintenance {
    convert_history_without(history, |_| false)
}

/// Like [`convert_history`], but settled readings take no part in the two that contradict each
/// other. A typing error thus hides no other reading.
pub fn convert_history_without(
    mut history: maintenance::History,
    is_settled: impl Fn(&Reading) -> bool,
) -> Maintenance {
    use maintenance::finding::Code;
    use maintenance::odometer_analysis::Verdict;
    let mut odometer = history.odometer.take().unwrap_or_default();
    odometer.readings.retain(|judged| {
        let reading = judged
            .reading
            .as_ref()
            .and_then(convert_maintenance_reading);
        !reading.is_some_and(|reading| is_settled(&reading))
    });
    let has_finding = |code: Code| {
        history
            .findings
            .iter()
            .any(|finding| finding.code() == code)
    };
    let answers = || {
        let sources = history.sources.iter();
        sources.filter(|source| !source.content_id.is_empty())
    };
    let source_ids: Vec<&str> = answers().map(|answer| answer.source.as_str()).collect();
    let counted = history
        .records
        .iter()
        .filter(|record| record.standing() == maintenance::repair_record::Standing::Counted);

    Maintenance {
        outcome: history_lookup_outcome(&history),
        freshness: enum_name(history.freshness().as_str_name(), "FRESHNESS_").to_lowercase(),
        simulated: history.simulated,
        odometer_verdict: enum_name(odometer.verdict().as_str_name(), "VERDICT_").to_lowercase(),
        went_back: find_drop_in_analysis(&odometer).map(Box::new),
        minimum_true_km: odometer.minimum_true_km,
        no_verdict_because: (odometer.verdict() == Verdict::NoVerdict)
            .then_some([odometer.summary, odometer.summary_zh]),
        structural: has_finding(Code::StructuralRepair),
        flood: has_finding(Code::FloodRepair),
        fire: has_finding(Code::FireRepair),
        records: counted.count() as u32,
        findings: history
            .findings
            .iter()
            .map(|finding| Notice {
                code: enum_name(finding.code().as_str_name(), "CODE_"),
                is_hard_evidence: finding.severity() == maintenance::finding::Severity::Serious,
                message: finding.text.clone(),
            })
            .collect(),
        retry_after: history
            .retry_after
            .as_ref()
            .and_then(|wait| u64::try_from(wait.seconds).ok()),
        provider: name_providers(&history),
        commercial: history.sources.iter().any(|source| source.commercial),
        order_pending: history.sources.iter().any(|source| source.order_pending),
        sources: source_ids.join(", "),
        answered_on: history
            .fetched_at
            .as_ref()
            .and_then(wire::instant)
            .map(day_in_china),
        answers: answers().map(|answer| answer.content_id.clone()).collect(),
    }
}

/// Names the providers behind a history: those that answered, or if no source did, those that were
/// asked.
fn name_providers(history: &maintenance::History) -> String {
    let has_answer = |source: &maintenance::SourceAnswer| {
        source.freshness() != maintenance::Freshness::Unspecified
    };
    let is_answered = history.sources.iter().any(has_answer);

    let names: Vec<&str> = history
        .sources
        .iter()
        .filter(|source| !is_answered || source.order_pending || has_answer(source))
        .filter(|source| !source.provider.is_empty())
        .map(|source| source.provider.as_str())
        .collect();
    names.join(", ")
}

/// Picks from the maintenance service's odometer analysis the two readings that best show that the odometer went back. `None`
/// if the analysis found no contradiction or a replaced meter, or if no reading is clearly lower than an earlier one.
fn find_drop_in_analysis(analysis: &maintenance::OdometerAnalysis) -> Option<OdometerDrop> {
    use maintenance::explanation::Kind;
    use maintenance::judged_reading::Standing;
    use maintenance::odometer_analysis::{Reason, Verdict};
    let contradictory = match analysis.verdict() {
        Verdict::Consistent | Verdict::MeterReplaced => false,
        // Every other reason, such as a long gap, is only given for readings without a contradiction.
        Verdict::NoVerdict => analysis.reason() == Reason::Contradictory,
        _ => true,
    };
    if !contradictory {
        return None;
    }

    // Collect this car's real readings, each with a flag that says whether a rollback is its likeliest explanation.
    let mut readings: Vec<(Reading, bool)> = Vec::with_capacity(analysis.readings.len());
    for judged_reading in &analysis.readings {
        if matches!(
            judged_reading.standing(),
            Standing::NotAReading | Standing::WrongCar
        ) {
            continue;
        }
        let likeliest_explanation = judged_reading
            .explanations
            .first()
            .map(maintenance::Explanation::kind);
        if let Some(reading) = judged_reading
            .reading
            .as_ref()
            .and_then(convert_maintenance_reading)
        {
            let is_rollback = likeliest_explanation == Some(Kind::Rollback);
            readings.push((reading, is_rollback));
        }
    }

    readings.sort_by_key(|(reading, _)| reading.date);
    if analysis.verdict() == Verdict::LikelyRollback {
        // Prefer two consecutive readings of which the analysis explains one as a rollback. It marks only one of them.
        for pair in readings.windows(2) {
            if let [(before, before_is_rollback), (now, now_is_rollback)] = pair
                && is_significantly_lower(now, before)
                && (*before_is_rollback || *now_is_rollback)
            {
                return Some(OdometerDrop {
                    before: before.clone(),
                    now: now.clone(),
                });
            }
        }
    }

    let readings: Vec<Reading> = readings.into_iter().map(|(reading, _)| reading).collect();
    let find_unless_refuted_by_others_than = |parties: &[&str]| {
        let of_other_parties: Vec<Reading> = analysis
            .readings
            .iter()
            .filter_map(|judged| judged.reading.as_ref())
            .filter(|reading| !parties.contains(&reading.party.as_str()))
            .filter_map(convert_maintenance_reading)
            .collect();
        find_odometer_drop(&readings, |reading| !of_other_parties.contains(reading))
    };

    // Nothing that the exporter typed refutes the looked-up records, and its entries in the registry refute no printout either.
    find_unless_refuted_by_others_than(&[REGISTRY_PARTY, PRINTOUT_PARTY])
        .or_else(|| find_unless_refuted_by_others_than(&[REGISTRY_PARTY]))
}

/// Converts a reading that the maintenance service compared.
fn convert_maintenance_reading(reading: &maintenance::Reading) -> Option<Reading> {
    Some(Reading::new(
        parse_odometer(reading.odometer.as_ref()?).ok()?,
        convert_date(reading.date),
        enum_name(reading.source().as_str_name(), "READING_SOURCE_"),
        reading.document.clone(),
    ))
}

/// Builds a look-up of maintenance records from known evidence: plate, first registration, and all readings of registry and
/// inspection. All callers thus send the same readings and get the same verdict. The caller must add the VIN, the consent, the
/// purpose and the waiting time.
pub fn build_history_request(gathered: &GatheredEvidence) -> maintenance::LookupHistoryRequest {
    let unknown = Vehicle::default();
    let vehicle = gathered.vehicle.as_ref().unwrap_or(&unknown);
    let registered = vehicle
        .readings
        .iter()
        .filter_map(|reading| to_request_reading(reading, REGISTRY_PARTY));
    let inspected = gathered.inspection.iter().filter_map(|inspection| {
        // The exporter typed a report on paper, as it typed the registry's readings.
        let party = if inspection.is_on_paper() {
            REGISTRY_PARTY
        } else {
            "inspection"
        };
        to_request_reading(&inspection.reading()?, party)
    });

    maintenance::LookupHistoryRequest {
        readings: downsample_odometer_readings(registered.chain(inspected).collect()),
        plate: vehicle.plate.clone(),
        first_registered: vehicle.first_registered.map(wire::date),
        // `A` is the registration code for private (non-operating) use.
        commercial: !matches!(vehicle.use_nature.as_str(), "A" | ""),
        imported: vehicle.imported,
        ..Default::default()
    }
}

/// Reduces readings, given oldest first, to the number that a look-up accepts. Keeps the newest ones and thins the older ones
/// evenly, so that an old rollback still shows.
pub fn downsample_odometer_readings(
    mut readings: Vec<maintenance::Reading>,
) -> Vec<maintenance::Reading> {
    const HALF: usize = MAX_READINGS / 2;
    let older = readings.len().saturating_sub(HALF);
    let newest = readings.split_off(older);
    readings
        .into_iter()
        .step_by(older.div_ceil(HALF).max(1))
        .chain(newest)
        .collect()
}

/// Converts an odometer reading for a request to the maintenance service. `reported_by` names the service that knows it. `None`
/// if its date is not known to the day.
fn to_request_reading(reading: &Reading, reported_by: &str) -> Option<maintenance::Reading> {
    let day = reading.date.filter(|date| date.exact().is_some())?;
    Some(maintenance::Reading {
        odometer: Some(wire::odometer(reading.odometer)),
        date: Some(wire::date(day)),
        source: to_reading_source(&reading.source).into(),
        party: reported_by.to_owned(),
        document: reading.document.chars().take(100).collect(),
        result: maintenance::reading::Result::Read.into(),
        meter_replaced: false,
    })
}

/// The maintenance service's name for the source of a reading.
pub fn to_reading_source(source: &str) -> maintenance::ReadingSource {
    use maintenance::ReadingSource;

    match source {
        "REGISTRATION" => ReadingSource::Registration,
        "INSPECTION" => ReadingSource::Inspection,
        "MAINTENANCE" | "SHOP" => ReadingSource::Shop,
        "HEADQUARTERS" => ReadingSource::Headquarters,
        "TELEMATICS" => ReadingSource::Telematics,
        _ => ReadingSource::Declared,
    }
}
