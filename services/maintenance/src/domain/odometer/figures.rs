//! Computes the figures beside the verdict: minimum and missing kilometres, confidence and pace.

use super::chain::days_between;
use super::mileage_drop::{MileageDrop, count_independent_sources};
use super::prepare::MileagePoint;
use super::{HighMileageWarning, LONG_GAP_DAYS, Timeline, Verdict};

/// What the readings prove about the vehicle's real mileage.
pub(super) struct MileageFigures {
    /// Kilometres that a rollback or a replacement removed.
    pub(super) missing_km: Option<u32>,
    pub(super) minimum_true_km: Option<u32>,
}

/// Computes the kilometres that a rollback or replacement removed, and the least that the vehicle has really run: its
/// highest trusted reading. `chain` holds the indices of the trusted readings, and `drop.high` those of the readings before
/// the drop.
pub(super) fn compute_mileage_figures(
    points: &[MileagePoint],
    chain: &[usize],
    drop: Option<&MileageDrop>,
    verdict: Verdict,
) -> MileageFigures {
    let highest =
        |positions: &[usize]| positions.iter().map(|index| points[*index].lowest_km).max();
    let trusted = highest(chain);

    match (drop, verdict) {
        (Some(drop), Verdict::Rollback) => MileageFigures {
            missing_km: Some(drop.missing_km),
            minimum_true_km: trusted.max(highest(&drop.high)),
        },
        (Some(drop), Verdict::MeterReplaced) => {
            // The kilometres of a documented second odometer are added to the first.
            MileageFigures {
                missing_km: Some(drop.missing_km),
                minimum_true_km: highest(&drop.high).map(|high| high + drop.km_since),
            }
        }
        _ => MileageFigures {
            missing_km: None,
            minimum_true_km: trusted,
        },
    }
}

/// Estimates how sure the verdict is, from 0 to 0.99. It grows with the number and reliability of the readings that support
/// it. `chain` holds the indices of the trusted readings, and `contradictions` of those that contradict them.
pub(super) fn estimate_confidence(
    points: &[MileagePoint],
    chain: &[usize],
    contradictions: &[usize],
    drop: Option<&MileageDrop>,
    verdict: Verdict,
    timeline: &Timeline,
) -> f64 {
    const SUPPORT_GROWTH: f64 = 0.7;
    const LONG_GAP_FACTOR: f64 = 0.8;
    /// Lowers the confidence of every verdict that rests on a contradiction.
    const CONTRADICTION_FACTOR: f64 = 0.9;
    const MAX_CONFIDENCE: f64 = 0.99;

    // The support approaches 1 as the weight of the trusted readings grows.
    let weight: f64 = chain.iter().map(|index| points[*index].weight).sum();
    let support = 1.0 - (-SUPPORT_GROWTH * weight).exp();

    let confidence = match verdict {
        Verdict::Unknown(_) => 0.0,
        Verdict::Consistent => {
            // A long time before the first reading lowers the confidence, because nobody looked at the odometer then.
            let days_unobserved = timeline
                .first_registered
                .zip(chain.first())
                .map_or(0, |(registered, first)| {
                    days_between(registered.first(), points[*first].date)
                });
            if days_unobserved > LONG_GAP_DAYS {
                support * LONG_GAP_FACTOR
            } else {
                support
            }
        }
        Verdict::OneReading => {
            // The more readings must be explained as typos, the less sure the verdict is.
            CONTRADICTION_FACTOR * support / f64::from(contradictions.len().max(1) as u32).sqrt()
        }
        Verdict::MeterReplaced => CONTRADICTION_FACTOR * support,
        Verdict::Rollback => drop.map_or(0.0, |drop| {
            // Each independent source on the weaker side of the drop about halves the doubt.
            let sources = count_independent_sources(points, &drop.high)
                .min(count_independent_sources(points, &drop.low))
                .max(1);
            1.0 - 0.5_f64.powf(f64::from(sources) * CONTRADICTION_FACTOR)
        }),
    };

    // Round to three decimals.
    (confidence.clamp(0.0, MAX_CONFIDENCE) * 1000.0).round() / 1000.0
}

/// Periods of at least 90 days with more than 300 km a day (commercial) or 150 km a day (private).
pub(super) fn find_high_mileage_periods(
    points: &[MileagePoint],
    chain: &[usize],
    commercial: bool,
) -> Vec<HighMileageWarning> {
    const COMMERCIAL_KM_PER_DAY: f64 = 300.0;
    const PRIVATE_KM_PER_DAY: f64 = 150.0;
    const MIN_DAYS: u32 = 90;

    let usual = if commercial {
        COMMERCIAL_KM_PER_DAY
    } else {
        PRIVATE_KM_PER_DAY
    };

    chain
        .windows(2)
        .filter_map(|pair| {
            let from = &points[pair[0]];
            let to = &points[pair[1]];
            let days = days_between(from.date, to.date);
            let km_per_day = f64::from(to.km - from.km) / f64::from(days.max(1));
            (days >= MIN_DAYS && km_per_day > usual).then_some(HighMileageWarning {
                from: from.date,
                to: to.date,
                km_per_day: (km_per_day * 10.0).round() / 10.0,
                usual,
            })
        })
        .collect()
}
