//! Decodes odometer readings and encodes their analysis.

use tongguan_api::maintenance::v1 as pb;
use tongguan_language::{Language, Message, message, text};
use tongguan_rpc::{Violations, wire as shared};
use tongguan_vocabulary::{FieldFault, PartialDate};

use crate::domain::odometer::{
    FaultExplanation, HighMileageWarning, JudgedReading, NoVerdictReason, OdometerAnalysis,
    OdometerValue, Reading, Timeline, Verdict,
};
use crate::error::Error;

const MAX_PARTY_CHARS: usize = 100;
const MAX_DOCUMENT_CHARS: usize = 100;

/// Maximum number of readings in one request.
const MAX_READINGS: usize = 500;

/// Decodes the readings, and the day of the analysis if given.
pub(crate) fn decode_timeline(
    message: pb::AnalyseOdometerRequest,
) -> Result<(Timeline, Option<time::Date>), Error> {
    let mut violations = Violations::default();
    let readings = decode_readings(&mut violations, "readings", message.readings, MAX_READINGS);
    let first_registered = violations.optional_date("first_registered", message.first_registered);
    let as_of = violations.optional_day("as_of", message.as_of);
    violations.finish()?;

    let timeline = Timeline {
        readings,
        first_registered,
        // A placeholder: without a day, the service sets today.
        as_of: as_of.unwrap_or(time::Date::MIN),
        commercial: message.commercial,
        imported: message.imported,
        stale: false,
    };
    Ok((timeline, as_of))
}

/// Decodes at most `max` readings and notes every invalid field.
pub(crate) fn decode_readings(
    violations: &mut Violations,
    field: &str,
    messages: Vec<pb::Reading>,
    max: usize,
) -> Vec<Reading> {
    let count = messages.len();
    violations.check(count <= max, field, || {
        FieldFault::too_many(max, format!("has {count}, at most {max} are taken"))
    });

    messages
        .into_iter()
        .take(max)
        .enumerate()
        .filter_map(|(index, message)| {
            decode_reading(violations, &format!("{field}[{index}]"), message)
        })
        .collect()
}

fn decode_reading(
    violations: &mut Violations,
    field: &str,
    message: pb::Reading,
) -> Option<Reading> {
    let field_path = |name: &str| format!("{field}.{name}");
    let source = violations.enumeration(&field_path("source"), message.source);
    let date = violations.day(&field_path("date"), message.date);
    let party = violations.optional_text(&field_path("party"), &message.party, MAX_PARTY_CHARS);
    let document = violations.optional_text(
        &field_path("document"),
        &message.document,
        MAX_DOCUMENT_CHARS,
    );

    let meter = match pb::reading::Result::try_from(message.result) {
        Ok(pb::reading::Result::Unreadable) => Some(OdometerValue::Unreadable),
        Ok(pb::reading::Result::NoOdometer) => Some(OdometerValue::Absent),
        Ok(_) => violations
            .required(&field_path("odometer"), message.odometer)
            .and_then(|odometer| match shared::parse_odometer(&odometer) {
                Ok(odometer) => Some(OdometerValue::Shows(odometer)),
                Err(error) => {
                    violations.add(field_path("odometer"), error);
                    None
                }
            }),
        Err(_) => {
            violations.add(
                field_path("result"),
                FieldFault::unknown_value("is not a known value"),
            );
            None
        }
    };

    Some(Reading {
        meter: meter?,
        date: date?,
        source: source?,
        party,
        document,
        replaced: message.meter_replaced,
        other_car: false,
        rounded_to: 0,
    })
}

fn encode_reading(reading: &Reading) -> pb::Reading {
    let (odometer, result) = match reading.meter {
        OdometerValue::Shows(odometer) => {
            (Some(shared::odometer(odometer)), pb::reading::Result::Read)
        }
        OdometerValue::Unreadable => (None, pb::reading::Result::Unreadable),
        OdometerValue::Absent => (None, pb::reading::Result::NoOdometer),
    };
    pb::Reading {
        odometer,
        date: Some(shared::date(PartialDate::from(reading.date))),
        source: reading.source.into(),
        party: reading.party.clone(),
        document: reading.document.clone(),
        result: result.into(),
        meter_replaced: reading.replaced,
    }
}

pub(crate) fn encode_analysis(
    analysis: &OdometerAnalysis,
    readings: &[Reading],
) -> pb::OdometerAnalysis {
    use pb::odometer_analysis::Verdict as V;
    // The reason says why there is no verdict, so it is 0 (unspecified) for all others.
    let (verdict, reason) = match analysis.verdict {
        Verdict::Consistent => (V::Consistent, 0),
        Verdict::OneReading => (V::InconsistentOneReading, 0),
        Verdict::Rollback => (V::LikelyRollback, 0),
        Verdict::MeterReplaced => (V::MeterReplaced, 0),
        Verdict::Unknown(reason) => (V::NoVerdict, i32::from(reason)),
    };

    let pace = |pace: &HighMileageWarning| pb::PaceWarning {
        from: Some(shared::date(pace.from.into())),
        to: Some(shared::date(pace.to.into())),
        km_per_day: pace.km_per_day,
        usual_km_per_day: pace.usual,
    };

    pb::OdometerAnalysis {
        verdict: verdict.into(),
        reason,
        confidence: analysis.confidence,
        minimum_true_km: analysis.minimum_true_km,
        last_shown_km: analysis.last_shown_km,
        missing_km: analysis.missing_km,
        readings: readings
            .iter()
            .zip(&analysis.judged)
            .map(|(reading, judged)| encode_judged_reading(reading, judged))
            .collect(),
        pace_warnings: analysis.pace.iter().map(pace).collect(),
        summary: summarise_analysis(analysis, Language::English),
        summary_zh: summarise_analysis(analysis, Language::Chinese),
    }
}

/// One sentence with the verdict and, if it is known, the vehicle's minimum true mileage.
fn summarise_analysis(analysis: &OdometerAnalysis, language: Language) -> String {
    let missing_km = analysis.missing_km.unwrap_or(0).to_string();
    let verdict = match analysis.verdict {
        Verdict::Consistent => text!(language, "maintenance-odometer-consistent").to_owned(),
        Verdict::OneReading => text!(language, "maintenance-odometer-one-reading").to_owned(),
        Verdict::Rollback => text!(language, "maintenance-odometer-rollback", km = missing_km),
        Verdict::MeterReplaced => text!(language, "maintenance-odometer-replaced", km = missing_km),
        Verdict::Unknown(reason) => text!(
            language,
            "maintenance-odometer-no-verdict",
            reason = no_verdict_message(reason).text(language)
        ),
    };

    match analysis.minimum_true_km {
        Some(km) => text!(
            language,
            "maintenance-odometer-summary",
            verdict = verdict,
            km = km.to_string()
        ),
        None => verdict,
    }
}

fn no_verdict_message(reason: NoVerdictReason) -> Message {
    match reason {
        NoVerdictReason::TooFewReadings => message!("maintenance-odometer-too-few-readings"),
        NoVerdictReason::Imported => message!("maintenance-odometer-imported"),
        NoVerdictReason::LongGap => message!("maintenance-odometer-long-gap"),
        NoVerdictReason::LowTrustSources => message!("maintenance-odometer-low-trust-sources"),
        NoVerdictReason::WrongCarRows => message!("maintenance-odometer-wrong-car-rows"),
        NoVerdictReason::SourceStale => message!("maintenance-odometer-source-stale"),
        NoVerdictReason::Contradictory => message!("maintenance-odometer-contradictory"),
    }
}

fn encode_judged_reading(reading: &Reading, judged: &JudgedReading) -> pb::JudgedReading {
    pb::JudgedReading {
        reading: Some(encode_reading(reading)),
        standing: judged.usage.into(),
        explanations: judged.explanations.iter().map(encode_explanation).collect(),
        weight: (judged.weight * 1000.0).round() / 1000.0,
    }
}

fn encode_explanation(explanation: &FaultExplanation) -> pb::Explanation {
    pb::Explanation {
        kind: explanation.kind.into(),
        would_be_km: explanation.would_be_km,
        cost: explanation.cost,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::domain::odometer::analyse_timeline;
    use crate::domain::odometer::tests::half_yearly_readings;

    #[test]
    fn summary_states_verdict_and_minimum_mileage_in_english_and_chinese() {
        let timeline = half_yearly_readings(&[20_000, 30_000, 40_000]);

        let analysis = encode_analysis(&analyse_timeline(&timeline), &timeline.readings);

        assert_eq!(
            analysis.summary,
            "the readings hold together; the vehicle has run at least 40000 km"
        );
        assert_eq!(
            analysis.summary_zh,
            "里程读数前后一致；车辆实际行驶不少于40000公里"
        );
    }

    #[test]
    fn summary_without_readings_states_no_mileage() {
        let timeline = half_yearly_readings(&[]);

        let analysis = encode_analysis(&analyse_timeline(&timeline), &timeline.readings);

        assert!(
            analysis.summary.starts_with("no verdict"),
            "{}",
            analysis.summary
        );
        assert!(
            !analysis.summary.contains("at least"),
            "{}",
            analysis.summary
        );
        assert!(
            !analysis.summary_zh.contains("不少于"),
            "{}",
            analysis.summary_zh
        );
    }

    #[test]
    fn lower_reading_counts_as_a_contradiction_unless_it_was_only_rounded() {
        // The kilometres at each visit, the rounding of the last one, and the two readings that contradict each other.
        for (kms, rounded_to, expected) in [
            (&[20_000, 57_000, 50_000][..], 10_000, None),
            (&[20_000, 57_000, 50_000], 0, Some((57_000, 50_000))),
            (
                &[20_000, 55_000, 90_000, 125_000, 60_000, 66_000],
                0,
                Some((125_000, 60_000)),
            ),
        ] {
            let mut timeline = half_yearly_readings(kms);
            timeline.readings.last_mut().unwrap().rounded_to = rounded_to;
            // Consistent readings of an imported car give no verdict, because its history before the import is missing.
            for imported in [false, true] {
                timeline.imported = imported;
                let history = pb::History {
                    odometer: Some(encode_analysis(
                        &analyse_timeline(&timeline),
                        &timeline.readings,
                    )),
                    ..Default::default()
                };
                let contradiction = tongguan_cars::evidence::convert_history(history).went_back;
                let contradiction = contradiction
                    .map(|pair| (pair.before.odometer.to_km(), pair.now.odometer.to_km()));
                assert_eq!(contradiction, expected, "{kms:?}, imported: {imported}");
            }
        }
    }
}
